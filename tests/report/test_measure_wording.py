"""The wording of the measures that sum up a run: consensus, interoperability and governance."""

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.report.shipped_runs import read_shipped_facts
from tests.support.report.tiles import read_tiles
from tests.support.wording.sentences import wording

IDLE = "ipchain: 1\ntitle: Idle\noffices: [EM, GB, JP, US]\nconsensus: hub\nduration: 3 s\n"
MOTIONS = """\
steps:
  - {id: first, propose: {at_office: EM, decision: suspend-office, office: US}}
  - vote: {proposal: first, ballots: {EM: yes, GB: yes, JP: yes}}
  - {id: second, propose: {at_office: EM, decision: expel-office, office: US}}
"""


def tiles_of(text):
    return read_tiles(RunFacts(run(ipchain.load(text).value)))


def join(tiles, *keys):
    return "; ".join(tiles[key] for key in keys if key in tiles)


def test_what_was_not_measured_is_never_zero():
    tiles = tiles_of(IDLE)
    assert join(tiles, "requests", "downtime", "leader_changes", "commit_latency") == (
        "No requests in this run; 0 s ledger downtime; 0 leader changes; not measured commit latency"
    )
    assert tiles["effective_share"].startswith("No cross-office acts")
    assert tiles["motions"] == "No motions in this run"


FILING = "  - {at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}\n"
ONE_FILING = IDLE.replace("3 s", "8 s") + "parties: [Ann, Bob]\nsteps:\n" + FILING
UNOBSERVED = f"{wording('tile-value.unobserved-fault')} {wording('tile-label.unobserved-fault')}"


@pytest.mark.parametrize(
    ("faults", "downtime"),
    [
        ("", "0 s ledger downtime"),
        ("{at: 3 s, for: 2 s, crash: EM}", "2 s ledger downtime"),
        ("{at: 500 ms, for: 2 s, crash: US}", "0 s ledger downtime; 2 s downtime of USPTO (worst office)"),
        ("{at: 3 s, crash: all}", "at least 5 s ledger downtime"),
    ],
)
def test_the_tiles_have_the_account_and_the_downtime(faults, downtime):
    tiles = tiles_of(f"{ONE_FILING}faults: [{faults}]\n")
    assert (tiles["requests"], join(tiles, "downtime", "office_downtime")) == ("1 of 1 committed", downtime)
    assert tiles["commit_latency"].endswith("(max)")


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("fault", "downtime"),
    [
        ("clog: {office: JP}", "0 s ledger downtime; 2 s downtime of JPO (worst office)"),
        ("partition: {isolate: JP}", "0 s ledger downtime; 2 s downtime of JPO (worst office)"),
        ("lose: {office: JP, share: 100 %}", "0 s ledger downtime; 2 s downtime of JPO (worst office)"),
        ("garble: {office: JP, share: 100 %}", "0 s ledger downtime; 2 s downtime of JPO (worst office)"),
        ("lose: {office: JP, share: 50 %}", UNOBSERVED),
    ],
)
def test_a_fault_between_requests_is_downtime_of_its_office_or_unobserved(fault, downtime):
    tiles = tiles_of(f"{ONE_FILING}faults: [{{at: 3 s, for: 2 s, {fault}}}]\n")
    assert join(tiles, "downtime", "office_downtime") == downtime


@pytest.mark.slow
def test_a_load_has_the_committed_beside_the_offered_load():
    load = "load: [{register: {kind: trade-mark}, rate: 4 / min, model: evenly-spaced}]"
    tiles = tiles_of(IDLE.replace("3 s", "90 s") + load)
    assert tiles["commit_latency"].endswith("(p95)")
    assert tiles["committed_load"].endswith("/s committed, of 0.267/s offered")


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("governance", "expected"),
    [
        ("{quota: 2/3}", "3 of 4 votes needed; 2 offices can block"),
        ("{quota: 100 %}", "4 of 4 votes needed; Each office can block"),
        ("{quota: 1/2, veto: [JP]}", "2 of 4 votes needed; JPO can block"),
        ("{quota: 1/2, quota_of: cast}", "1/2 of the votes cast needed; 3 offices can block"),
        ("{quota: 100 %, quota_of: cast}", "all votes cast needed; Each office can block"),
        (
            "{model: weighted, weights: {EM: 5, GB: 3, JP: 1, US: 1}, quota: 80 %}",
            "8 of 10 weighted votes needed; EUIPO and UKIPO can each block",
        ),
        ("{model: lead-office, lead: GB}", "the vote of UKIPO needed; UKIPO can block"),
        (
            "{decisions: {expel-office: {veto: [US]}}}",
            "3 of 4 votes needed by default; USPTO can block some decisions",
        ),
    ],
)
def test_the_tiles_state_the_rule_and_who_can_block(governance, expected):
    assert join(tiles_of(f"{IDLE}governance: {governance}\n"), "rule", "blockers") == expected


def test_motions_are_counted_and_a_changed_constitution_is_marked():
    assert join(tiles_of(IDLE.replace("3 s", "10 s") + MOTIONS), "rule", "blockers", "motions") == (
        "3 of 4 votes needed at first; 2 offices can block at first; 1 of 2 motions adopted, 1 undecided"
    )


@pytest.mark.slow
def test_an_unanswered_act_is_counted_beside_the_share_that_ignores_it():
    tiles = read_tiles(read_shipped_facts("stolen-signers"))
    assert join(tiles, "recognised", "unanswered") == "100 % acts recognised, of 1 answered; 1 act unanswered"


def test_a_crash_that_waits_for_its_moment_is_an_outage_only_from_then():
    fault = "{at: 0 s, for: 3 s, crash: {office: EM, when: after-persist}}"
    result = run(ipchain.load(f"{ONE_FILING.replace('hub', 'pbft')}faults: [{fault}]\n").value)
    (since_us, _), *_ = RunFacts(result).faults.service.find_downtime("EM").periods
    assert since_us >= SECOND


def test_a_tile_names_an_office_that_was_down_much_longer_than_the_ledger():
    faults = "faults: [{at: 3 s, for: 1 s, crash: EM}, {at: 2 s, for: 11 s, crash: US}]\n"
    tiles = tiles_of(ONE_FILING.replace("8 s", "15 s") + faults)
    assert join(tiles, "downtime", "office_downtime") == "1 s ledger downtime; 11 s downtime of USPTO (worst office)"
