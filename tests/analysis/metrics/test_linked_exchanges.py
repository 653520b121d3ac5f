"""Pass rates and the hits of relay faults come from one list of the packets between ledgers."""

import pytest

from ipchain.interop.layers import DELIVERED_LATE, NOT_DELIVERED, Layer
from ipchain.report.link_summary import measure_links
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.missed_faults import list_missed_faults
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.named_metrics import measure_interoperability
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

SCENARIO = """\
ipchain: 1
title: Two ledgers
offices: {{EM: {{}}, GB: {{}}, JP: {{}}, US: {{review: {review}}}}}
parties: [Ann, Bob]
duration: 40 s
ledgers:
  west: {{offices: [JP, GB], consensus: hub}}
  east: {{offices: [US, EM], consensus: hub}}
links: [{{id: bridge, between: [west, east]{link}}}]
steps:
  - {{id: filing, at: 1 s, register: {{right: nova, kind: trade-mark, at_office: JP, owner: Ann, nice_classes: [9]}}}}
  - {{id: abroad, at: 4 s, extend: {{right: nova, at_office: JP, to: [US, GB]}}}}
"""
SALE = "  - {id: sale, at: 20 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}\n"


def write_scenario(rest="", *, review="0 s", link=""):
    return SCENARIO.format(review=review, link=link) + rest


def run_linked(rest="", **settings):
    scenario, problems = parse(write_scenario(rest, **settings), "linked.ipchain.yaml")
    assert scenario is not None, problems
    return run(scenario, measured=False)


def silence(period):
    return f"faults:\n  - {{id: silence, {period}, relay: {{link: bridge, what: silent}}}}\n"


def list_stops(result):
    """By ledger: the exchanges that failed."""
    return {name: measure_interoperability(part).layers.stop_counts for name, part in result.parts.items()}


def count_technical_passes(result):
    there, _ = measure_links(RunFacts(result))
    return there.layers[0].passed, there.layers[0].reached


@pytest.mark.parametrize("review", ["0 s", "15 s"])
def test_a_designation_that_the_other_ledger_accepts_passes_on_both(review):
    result = run_linked(review=review)
    assert list_stops(result) == {"west": {}, "east": {}}
    assert [part.interoperability.layers.exchange_count for part in result.parts.values()] == [2, 1]
    assert result.parts["east"].interoperability.layers.by_office["US"][0].passed == 1
    assert count_technical_passes(result) == (1, 1)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("period", "reason"), [("at: 3 s", NOT_DELIVERED), ("at: 3 s, for: 15 s", DELIVERED_LATE)])
def test_a_designation_that_the_relayers_hold_up_fails_on_both_ledgers_and_on_the_link(period, reason):
    result = run_linked(silence(period))
    stops = {(Layer.TECHNICAL, reason): 1}
    assert list_stops(result) == {"west": stops, "east": stops}
    assert count_technical_passes(result) == (0, 1)


def test_a_designation_that_the_other_ledger_refuses_fails_the_legal_layer():
    rival = "{right: rival, words: nova, kind: trade-mark, at_office: US, owner: Bob, nice_classes: [9]}"
    text = write_scenario().replace("steps:\n", f"steps:\n  - {{at: 500 ms, register: {rival}}}\n")
    scenario, _ = parse(text.replace("right: nova, kind", "right: nova, words: nova, kind"), "rival.ipchain.yaml")
    stops = list_stops(run(scenario, measured=False))
    assert [layer for layer, _ in stops["west"]] == [layer for layer, _ in stops["east"]] == [Layer.LEGAL]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("steps", "link", "missed"),
    [(SALE, "", ()), ("", ", heard_within: 40 s", ()), ("", "", ("silence",))],
    ids=["news", "heartbeats", "nothing"],
)
def test_silent_relayers_hit_the_packets_that_a_ledger_sends_by_itself(steps, link, missed):
    result = run_linked(steps + silence("at: 15 s, for: 15 s"), link=link)
    assert list_missed_faults(RunFacts(result)) == missed


def test_silent_relayers_miss_a_change_of_signers_that_they_have_already_delivered():
    rotation = "  - {at: 8 s, rotate-key: {at_office: JP}}\n"
    early, late = (run_linked(rotation + silence(f"at: {start}, for: 5 s")) for start in ("7500 ms", "25 s"))
    assert list_missed_faults(RunFacts(early)) == ()
    assert list_missed_faults(RunFacts(late)) == ("silence",)
