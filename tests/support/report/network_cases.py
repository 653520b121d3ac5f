"""Runs that show each case of the network view."""

from functools import cache

import ipchain
from ipchain.api.result import reading_of
from ipchain.report.data.run import collect_run_data
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.simulator.runner import run
from tests.support.report.shipped_runs import collect_shipped_data, run_shipped

FILING = "{id: filing, at: 2 s, register: {right: nova, kind: trade-mark, words: NOVA, at_office: JP, owner: Ann}}"
SALE = "{id: sale, at: %s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}"
LOAD = "load: [{register: {kind: trade-mark}, rate: %s, share: equal}]"
CRASH = "{id: outage, at: 6 s, for: 8 s, crash: leader}"
TWENTY = "[EM, RU, AU, JP, KR, CN, GB, CA, BR, SG, IN, US, CH, DE, FR, IT, ES, SE, NO, MX]"


def write_scenario(
    consensus="pbft",
    offices="[EM, GB, JP, US]",
    duration="22 s",
    steps=(FILING, SALE % "7 s"),
    faults=(CRASH,),
    more="",
):
    return (
        f"ipchain: 1\ntitle: A network\nparties: [Ann, Bob]\nconsensus: {consensus}\noffices: {offices}\n"
        + (f"duration: {duration}\n" if duration else "")
        + f"steps: [{', '.join(steps)}]\nfaults: [{', '.join(faults)}]\n{more}\n"
    )


TEXTS = {
    **{model: write_scenario(model) for model in ("pbft", "raft", "hotstuff", "tendermint", "authority", "hub")},
    "under-load": write_scenario(
        "{model: pbft, first_leader: QM}",
        "{QM: {name: Examplia, near: EM}, GB: {}, JP: {}, US: {}}",
        duration="80 s",
        steps=(FILING, SALE % "48 s"),
        faults=(
            "{id: attack, at: 6 s, for: 12 s, byzantine: {office: QM, behaviour: equivocate}}",
            "{id: outage, at: 25 s, for: 8 s, crash: leader}",
            "{id: split, at: 45 s, for: 15 s, partition: [[QM, GB], [JP, US]]}",
        ),
        more=LOAD % "3 / s" + "\nexpect: [{id: fast, limit: {metric: commit_latency, stat: p95, below: 5 s}}]",
    ),
    "twenty": write_scenario("raft", TWENTY, more=LOAD % "2 / s"),
    "many-down": write_scenario(
        "raft", TWENTY, faults=("{at: 6 s, for: 8 s, crash: [RU, AU, KR, CN, GB, CA, BR, SG, IN]}",)
    ),
    "rotation": write_scenario(
        "tendermint", duration="140 s", more="load: {rate: 1 / s, model: evenly-spaced, at_offices: [JP]}"
    ),
    "stalled": write_scenario(faults=("{at: 6 s, crash: [EM, GB]}", "{at: 3 s, for: 2 s, pause: US}")),
    "many-steps": write_scenario(
        "raft",
        steps=[
            f"{{at: {2 + index / 10} s, register: {{right: r{index}, kind: trade-mark, at_office: JP, owner: Ann}}}}"
            for index in range(110)
        ],
    ),
    "dated": write_scenario(
        duration="",
        steps=(FILING.replace("2 s", "2026-03-02"), SALE % "2026-07-13"),
        faults=("{at: 2026-07-12, for: 3 days, crash: leader}",),
    ),
    "year": write_scenario(
        "raft",
        duration="365 days",
        steps=(FILING, SALE % "200 days"),
        faults=("{at: 100 days, for: 1 min, crash: leader}",),
        more=LOAD % "12 / year" + "\nskip_quiet: true",
    ),
}


@cache
def run_case(name):
    """Return the result, summary and page data of a case above, or of a shipped scenario."""
    if name in TEXTS:
        return run_scenario(ipchain.load(TEXTS[name], allow_large=True).value)
    summary, facts = reading_of(run_shipped(name))
    return facts.result, summary, collect_shipped_data(name)


def run_scenario(scenario, **options):
    result = run(scenario, **options)
    summary = summarise(result, collect_run_inputs(result, b""), None)
    return result, summary, collect_run_data(result, summary)
