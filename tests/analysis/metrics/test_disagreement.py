"""Calibrates `disagreement_time`: every expected value follows from the scenario's settings, never from a run.

The hub EM commits a request as it arrives, and its block reaches each other office after one delay.
"""

from functools import cache
from typing import NamedTuple

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics import disagreement, title_changes
from ipchain.analysis.metrics.committed_blocks import CommittedBlocks
from ipchain.analysis.metrics.disagreement import Disagreements, measure_disagreements
from ipchain.foundation.names import DAY, SECOND
from ipchain.foundation.names import MILLISECOND as MS
from ipchain.foundation.run_clock import CONTINUOUS
from ipchain.foundation.trace import (
    BlockCommitted,
    EntriesRepeated,
    EntryExecuted,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
)
from tests.support.mutants.mutant import edited

pytestmark = pytest.mark.slow

DELAY_US = 10 * MS
BASE = """\
ipchain: 1
title: Disagreement
offices: [EM, JP, US, DE]
parties: [ann, ben, cem]
consensus: {model: hub, first_leader: EM, block_interval: 0 s}
network: {profile: ideal, delay: 10 ms, jitter: 0 ms, disk: 0 ms}
"""
FILES = {
    "marks.csv": "Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Country,Nice classes\n"
    "1,NOVA,Registered,2025-01-06,2025-08-19,2035-01-06,Nova Foods,DE,30\n"
}


def format_list(key, *items):
    return f"{key}=[{', '.join(items)}]"


def format_steps(*acts, office="EM"):
    """Format a filing at 2 s, and then these steps."""
    filing = f"at: 2 s, register: {{right: nova, kind: trade-mark, at_office: {office}, owner: ann, nice_classes: [9]}}"
    return format_list("steps", *(f"{{{act}}}" for act in (filing, *acts)))


SALE = "at: 5 s, assign: {right: nova, at_office: EM, from: ann, to: ben}"
RESALE = "at: 6 s, assign: {right: nova, at_office: EM, from: ben, to: cem}"
LICENCE = "at: 4 s, license: {right: nova, at_office: EM, from: ann, to: ben, territory: [EM]}"
CLAIM = "id: claim, at: 4 s, challenge: {right: nova, at_office: DE, by: ben, ground: title}"
HOLDINGS = ("holdings={DE: marks.csv}", "parties.ann={name: Nova Foods, home: DE}")
SOLD = format_steps(SALE)
FAR_US = "network.links=[{between: [EM, US], delay: 300 ms}]"
US_CUT_OFF = "{at: 4 s, partition: {isolate: [US]}}"


class Case(NamedTuple):
    overrides: tuple[str, ...]
    finished: tuple[int, ...] = ()
    lower_bounds: tuple[int, ...] = ()


def cut_off_with(fault, **expected):
    """The assignment at 5 s never reaches US, which also has this fault."""
    return Case((SOLD, format_list("faults", US_CUT_OFF, fault)), **expected)


CASES = {
    "a filing": Case((format_steps(),)),
    "a refused assignment": Case((format_steps(RESALE),)),
    "an assignment": Case((SOLD,), (DELAY_US,)),
    "a distant office": Case((SOLD, FAR_US), (300 * MS,)),
    "a short trace": Case((SOLD, FAR_US, "trace=short"), (300 * MS,)),
    "two assignments apart": Case((format_steps(SALE, RESALE), FAR_US), (300 * MS,)),
    "two overlapping assignments": Case((format_steps(SALE, RESALE.replace("6 s", "5200 ms")), FAR_US), (500 * MS,)),
    "a licence": Case((format_steps(LICENCE),), (DELAY_US,)),
    "the end of a licence": Case(
        (
            format_steps(LICENCE, "at: 8 s, end_licence: {right: nova, at_office: EM, licensee: ben}"),
            "faults=[{at: 7 s, partition: {isolate: [US]}}]",
        ),
        lower_bounds=(12 * SECOND,),
    ),
    "a title restored": Case(
        (format_steps(CLAIM, "at: 6 s, decide: {challenge: claim, at_office: DE, upheld: yes}", office="DE"),),
        (DELAY_US,),
    ),
    "a claim rejected": Case(
        (format_steps(CLAIM, "at: 6 s, decide: {challenge: claim, at_office: DE, upheld: no}", office="DE"),)
    ),
    "an import": Case(HOLDINGS),
    "an imported right's owner corrected": Case(
        (*HOLDINGS, "steps=[{at: 5 s, correct: {right: DE-1, at_office: DE, owner: ben, in_place_of: ann}}]"),
        (DELAY_US,),
    ),
    "a partition to the end": Case((SOLD, format_list("faults", US_CUT_OFF)), lower_bounds=(15 * SECOND,)),
    "a crash": cut_off_with("{at: 8 s, crash: US}", finished=(3 * SECOND,)),
    "a restart": cut_off_with("{at: 8 s, for: 5 s, crash: US}", lower_bounds=(7 * SECOND,)),
    "a pause": cut_off_with("{at: 14 s, for: 4 s, pause: US}", lower_bounds=(9 * SECOND,)),
    "a pause to the end": cut_off_with("{at: 9 s, pause: US}", finished=(4 * SECOND,)),
    "the others crash": cut_off_with("{at: 7 s, crash: [EM, JP, DE]}", finished=(2 * SECOND,)),
    "a store lost": Case(
        (
            SOLD,
            "network.disk=1 ms",
            format_list("faults", US_CUT_OFF, "{at: 8 s, for: 1 s, disk: {office: US, what: lost}}"),
        ),
        (4 * SECOND - MS,),  # the hub stores the request and its block in one sync
    ),
    "an observer": Case((SOLD, FAR_US, "consensus.validators=[EM, JP, DE]", "consensus.protocol=raft"), (300 * MS,)),
}


@cache
def run(*overrides, text=BASE + "duration: 20 s\n"):
    return ipchain.run(ipchain.load_text(text, files=FILES, overrides=overrides))


def measure(result):
    finished, lower_bounds = measure_disagreements(result.trace.compact, result.scenario.value.clock)
    return tuple(finished), tuple(lower_bounds)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", CASES)
def test_the_metric_has_the_value_that_follows_from_the_settings(name):
    overrides, finished, lower_bounds = CASES[name]
    result = run(*overrides)
    assert measure(result) == (finished, lower_bounds)

    (metric,) = (metric for metric in result.measurements if metric.name == "disagreement_time")
    assert metric.value == max((*finished, *lower_bounds), default=None)
    assert (metric.unfinished, "max" in metric.lower_bounds) == (len(lower_bounds), bool(lower_bounds))


TRACKER = disagreement._Tracker
PLANTED_BUGS = {
    "a refused assignment": edited(title_changes._iter_changes, " or entry.outcome not in EFFECTIVE_OUTCOMES", ""),
    "a filing": edited(title_changes._iter_changes, "get(title, entry.owners)", "get(title)"),
    "a licence": edited(title_changes._iter_changes, "entry.verb in _CHANGING_VERBS or ", ""),
    "a title restored": edited(title_changes._iter_changes, " or entry.owners != previous_owners", ""),
    "an imported right's owner corrected": edited(title_changes._iter_changes, " or _corrects_owner(entry)", ""),
    "two overlapping assignments": edited(TRACKER._compare, ".setdefault(right, now)", "[right] = now"),
    "a crash": edited(TRACKER.change_state, "self._started &= ~bit", "pass"),
    "a pause to the end": edited(TRACKER.change_state, "self._paused |= bit", "pass"),
    "a pause": edited(TRACKER._measure_longest, "max(self._longest_us[right], ", "max(0, "),
    "a partition to the end": edited(
        TRACKER.close, "Disagreements(finished, lower_bounds)", "Disagreements(lower_bounds)"
    ),
}


@pytest.mark.parametrize("name", PLANTED_BUGS)
def test_a_calibration_fails_if_its_bug_is_planted(monkeypatch, name):
    overrides, finished, lower_bounds = CASES[name]
    result = run(*overrides)
    assert measure(result) == (finished, lower_bounds)
    PLANTED_BUGS[name](monkeypatch)
    assert measure(result) != (finished, lower_bounds)


@pytest.mark.parametrize(("bound", "finding"), [("10 s", Finding.DOES_NOT_HOLD), ("1 h", Finding.NOT_TESTED)])
def test_an_open_disagreement_never_lets_a_limit_pass(bound, finding):
    limit = f"expect=[{{id: soon, limit: {{metric: disagreement_time, at_most: {bound}}}}}]"
    result = run(*CASES["a partition to the end"].overrides, limit)
    assert [check.finding for check in result.verdicts if check.id == "soon"] == [finding]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff", "tendermint", "authority"])
def test_an_isolated_office_shows_the_former_owner_until_the_end(protocol):
    sale = SALE.replace("5 s", "12 s")
    faults = "faults=[{at: 10 s, partition: {isolate: [US]}}]"
    result = run(format_steps(sale), faults, f"consensus={{model: {protocol}, first_leader: EM}}", "duration=100 s")
    finished, (longest_us,) = measure(result)
    first_commit_us = next(at for at, event in result.trace if type(event) is EntryExecuted and event.verb == "assign")
    assert (finished, longest_us) == ((), 100 * SECOND - first_commit_us)
    assert 80 * SECOND < longest_us < 88 * SECOND


def test_a_fork_with_two_owners_is_a_disagreement_although_the_heights_are_equal():
    """The first assignment is requested at 5.7 s, in a run of a minute."""
    result = ipchain.run("lying-office")
    finished, (longest_us,) = measure(result)
    assert finished == ()
    assert 53 * SECOND < longest_us < 54_300 * MS


def test_a_rollback_by_all_offices_is_no_disagreement():
    faults = "faults=[{at: 4 s, until: 9 s, disk: {office: all, what: rolled-back}}, {at: 9 s, for: 2 s, crash: all}]"
    use = "at: 15 s, use: {right: nova, at_office: EM, by: ann}"
    result = run(format_steps(SALE, use), faults, "network.disk=1 ms")
    assert len(CommittedBlocks(result.trace.compact).list_leaves()) == 2
    assert measure(result) == ((DELAY_US + 1 * MS,), ())  # an office stores a block before it reports it


def test_a_non_validator_counts():
    settings = ("consensus.protocol=raft", "consensus.validators=[EM, JP, DE]", "governance.members=all")
    result = run(SOLD, *settings, format_list("faults", US_CUT_OFF))
    # The leader commits after a round trip to a follower.
    assert measure(result) == ((), (15 * SECOND - 2 * DELAY_US,))


def test_an_expelled_office_that_still_reads_does_not_disagree():
    motion = "id: out, at: 3 s, propose: {at_office: EM, decision: expel-office, office: US}"
    ballots = "at: 4 s, vote: {proposal: out, ballots: {EM: yes, JP: yes, DE: yes}}"
    assert measure(run(format_steps(motion, ballots, SALE))) == ((DELAY_US,), ())


def test_the_time_between_dates_counts():
    steps = format_steps(SALE.replace("5 s", "2026-03-02")).replace("2 s", "2026-01-13")
    faults = "faults=[{at: 2026-02-02, until: 2026-04-01, partition: {isolate: [US]}}]"
    (longest_us,), lower_bounds = measure(run(steps, faults, text=BASE))
    assert (round(longest_us / DAY), lower_bounds) == (30, ())


LEDGERS = """\
ipchain: 1
title: Two ledgers
duration: 1 min
offices: [EM, DE, JP, US]
parties: [ann, ben, cem]
network: {profile: ideal, delay: 10 ms, jitter: 0 ms, disk: 0 ms}
ledgers:
  west: {offices: [EM, DE], consensus: {model: hub, first_leader: EM, block_interval: 0 s}}
  east: {offices: [JP, US], consensus: {model: hub, first_leader: JP, block_interval: 0 s}}
links: [{between: [west, east]}]
"""
EXTENSION = "at: 4 s, extend: {right: nova, at_office: EM, to: [JP]}"
FOREIGN_LICENCE = "id: licence, at: 20 s, license: {right: nova, at_office: EM, from: ann, to: ben, territory: [JP]}"
RECOGNITION = "at: 30 s, recognise: {entry_of: licence, at_office: JP}"


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("acts", "expected"),
    [
        ((), ()),
        ((SALE.replace("5 s", "20 s"),), (DELAY_US,)),
        ((FOREIGN_LICENCE,), (DELAY_US,)),
        ((FOREIGN_LICENCE, RECOGNITION), (DELAY_US,)),
    ],
)
def test_a_change_counts_on_the_ledger_at_which_it_arrives(acts, expected):
    result = run(format_steps(EXTENSION, *acts), text=LEDGERS)
    assert measure(result.parts["east"]) == (expected, ())


# ---- synthetic traces ----------------------------------------------------------------------------


def commit(office, block, previous, height):
    return BlockCommitted(office, height, block, previous, "", "", office, (), 0, ())


def assign(office, height):
    owners = (("ben", 1, 1),)
    return EntryExecuted(
        office, height, 0, "sale", b"", b"", "EM", "sale", "assign", "nova", "trade-mark", "committed",
        "", "", "", owners, (),
    )  # fmt: skip


def measure_by_hand(*records):
    starts = [(0, OfficeStarted(office, 0, "genesis", again=False)) for office in ("EM", "JP")]
    return measure_disagreements([*starts, *records], CONTINUOUS)


def test_branches_agree_once_both_have_the_change_even_in_a_short_trace():
    found = measure_by_hand(
        (1, commit("EM", "a1", "genesis", 1)),
        (1, assign("EM", 1)),
        (8, commit("JP", "b1", "genesis", 1)),
        (8, EntriesRepeated("JP", 1, 0, 1)),
    )
    assert found == Disagreements([7], [])


def test_an_office_has_the_blocks_that_it_stored_but_never_reported():
    found = measure_by_hand(
        (1, commit("EM", "a1", "genesis", 1)), (1, assign("EM", 1)), (5, OfficeStarted("JP", 1, "a1", again=True))
    )
    assert found == Disagreements([4], [])


@pytest.mark.parametrize(("height", "head"), [(0, "genesis"), (1, "a1")])
def test_an_office_that_restarts_without_the_change_disagrees_again(monkeypatch, height, head):
    records = [(1, commit(office, "a1", "genesis", 1)) for office in ("EM", "JP")]
    for office in ("EM", "JP"):
        records += [(2, commit(office, "a2", "a1", 2)), (2, assign(office, 2))]
    records += [(5, OfficeStarted("JP", height, head, again=True)), (9, commit("JP", "a2", "a1", 2))]
    assert measure_by_hand(*records) == Disagreements([4], [])

    edited(TRACKER.move, "^=", "|=")(monkeypatch)
    assert measure_by_hand(*records) == Disagreements([0], [])


def test_the_end_of_a_pause_does_not_revive_a_halted_office():
    found = measure_by_hand(
        (1, commit("EM", "a1", "genesis", 1)),
        (1, assign("EM", 1)),
        (3, OfficeHalted("JP", "")),
        (9, OfficeResumed("JP", 0)),
    )
    assert found == Disagreements([2], [])


def test_a_pause_costs_nothing_for_the_changes_on_which_the_running_offices_agree(monkeypatch):
    """US is down throughout, so no change ever reaches all offices."""
    count = 100
    records = [(0, OfficeStarted("US", 0, "b0", again=False)), (0, OfficeStopped("US", 0))]
    for height in range(1, count + 1):
        for office in ("EM", "JP"):
            sale = replace(assign(office, height), entry=f"sale-{height}")
            records += [(height, commit(office, f"b{height}", f"b{height - 1}", height)), (height, sale)]
        records += [(height, OfficePaused("JP")), (height, OfficeResumed("JP", 0))]

    compared_changes = []
    compare = TRACKER._compare

    def record_and_compare(tracker, now, changes):
        compared_changes.extend(changes)
        compare(tracker, now, changes)

    monkeypatch.setattr(TRACKER, "_compare", record_and_compare)
    assert measure_by_hand(*records) == Disagreements([0], [])
    assert len(compared_changes) == 2 * count  # once for each office that applies it
