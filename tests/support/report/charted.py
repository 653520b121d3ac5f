"""Runs whose charts the tests look at: one with a partition, one with a crash, one with nothing in it."""

from dataclasses import replace
from functools import cache

from ipchain.report.charts.lag import draw_lag_in_entries, draw_lag_in_time
from ipchain.report.charts.latency import draw_latency_breakdown, draw_latency_distribution
from ipchain.report.charts.leaders import draw_leadership_shares
from ipchain.report.charts.space_time import draw_space_time
from ipchain.report.charts.throughput import draw_throughput
from ipchain.report.data.lag import gather_lag
from ipchain.report.data.latency import gather_latency
from ipchain.report.data.leaders import gather_leaders
from ipchain.report.data.messages import gather_messages
from ipchain.report.data.throughput import gather_throughput
from ipchain.report.page.words import Localizer
from ipchain.scenario.loader import load, parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

SPLIT = """\
ipchain: 1
title: One office is cut off while filings arrive
seed: 11
duration: 40 s
offices: [EM, RU, AU]
consensus: raft
network: {delay: 20 ms, jitter: 10 %}
load:
  - id: filings
    register: {kind: trade-mark}
    rate: 2 / s
    from: 3 s
    until: 36 s
faults:
  - id: cut
    at: 10 s
    for: 12 s
    partition: [[EM, RU], [AU]]
"""
CRASH = SPLIT.replace("    partition: [[EM, RU], [AU]]", "    crash: leader").replace("id: cut", "id: stop")
EMPTY = """\
ipchain: 1
title: Nothing is asked
seed: 3
duration: 12 s
offices: [EM, RU, AU]
consensus: raft
"""
MANY = """\
ipchain: 1
title: Sixteen offices
seed: 5
duration: 40 s
offices: [EM, RU, AU, JP, KR, CN, GB, CA, BR, SG, IN, US, CH, DE, FR, IT]
consensus: pbft
load:
  - id: filings
    register: {kind: trade-mark}
    rate: 20 / min
faults:
  - id: cut
    at: 5 s
    for: 5 s
    partition: {isolate: AU}
"""
TEXTS = {"split": SPLIT, "crash": CRASH, "empty": EMPTY, "many": MANY}


def scenario(name):
    made, problems = parse(TEXTS[name], f"{name}.ipchain.yaml")
    assert made is not None, problems
    return replace(made, name=name)


@cache
def result(name, keep_messages=True):
    return run(scenario(name) if name in TEXTS else load(name), keep_messages=keep_messages)


def charts(played, words):
    """Every chart of a run."""
    latency, lag, leaders = (
        gather_latency(RunFacts(played)),
        gather_lag(RunFacts(played)),
        gather_leaders(RunFacts(played)),
    )
    return (
        draw_lag_in_entries(lag, words),
        draw_lag_in_time(lag, words),
        draw_latency_distribution(latency, words),
        draw_latency_breakdown(latency, words),
        draw_throughput(gather_throughput(RunFacts(played)), words),
        draw_leadership_shares(leaders, words),
        draw_space_time(gather_messages(RunFacts(played)), words),
    )


@cache
def charts_of(name, language="en"):
    return charts(result(name), Localizer(language))
