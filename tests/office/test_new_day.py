"""An entry that waits counts from the day on which its block is made, although nobody else files."""

import re
from datetime import date
from itertools import product

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.interoperability import Interoperability
from ipchain.api.result import reading_of
from ipchain.foundation.trace import EntryExecuted, StepDecided
from ipchain.office.new_day import NEW_DAY
from ipchain.office.office import Office
from ipchain.scenario.files import find_scenario

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
HUB = "{model: hub, first_leader: EM}"
MARK = "kind: trade-mark, owner: a, words: NOVA, nice_classes: [9]"
FIRST = f"register: {{right: m, at_office: EM, {MARK}}}"
CLAIM = f"register: {{right: n, at_office: CH, priority_of: m, {MARK}}}"
CUT = "{at: 10 s, for: 10 s, partition: {isolate: CH}}"


def played(tmp_path, *steps, faults=CUT, model=HUB, more="dated_by: order", offices="[EM, DE, FR, CH]", **options):
    """By default the first steps are over before the fault, which holds up `late` while the calendar moves."""
    path = tmp_path / "day.ipchain.yaml"
    head = (
        f"ipchain: 1\ntitle: x\ncalendar: 2026-01-13\nduration: 50 s\nconsensus: {model}\noffices: {offices}\n{more}\n"
    )
    listed = "".join(f"  - {step}\n" for step in steps)
    path.write_text(
        f"{head}parties: {{a: {{name: A, home: DE}}, b: {{name: B, home: DE}}}}\nfaults: [{faults}]\nsteps:\n{listed}"
    )
    result = ipchain.run(path, **options)
    assert not [one for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD]
    return result


def claim(handed_in="2026-07-10", ordered="2026-07-14"):
    return FIRST, f"jump: {handed_in}", f"{{id: late, at: 12 s, {CLAIM}}}", f"{{at: 15 s, jump: {ordered}}}"


def reason(result) -> str:
    (decided,) = (one for _, one in result.trace.only(StepDecided) if one.step == "late")
    return decided.reason


def notes(result) -> set[str]:
    return {one.reference for _, one in result.trace.only(EntryExecuted) if one.verb == NEW_DAY}


PAUSED = "{at: 10 s, for: 10 s, pause: EM}, {at: 10 s, for: 10 s, pause: DE}"
FAULTS = {"cut": CUT, "skewed": CUT + ", {at: 0 s, skew: {office: EM, by: -3 s}}"}
STALLS = {"paused": PAUSED, "crashed": PAUSED.replace("pause", "crash")}


# Under Tendermint the proposer changes with each block, so one that runs makes the block in time.
@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("model", "fault"), [*product(MODELS, FAULTS), *product(sorted({*MODELS} - {"tendermint"}), STALLS)]
)
def test_a_claim_that_is_ordered_after_its_last_day_is_late(model, fault, tmp_path):
    faults = (FAULTS | STALLS)[fault]
    model = f"{{model: {model}, first_leader: EM}}"
    assert reason(played(tmp_path, *claim(), faults=faults, model=model)) == "priority-too-late"


@pytest.mark.slow
def test_a_block_that_was_made_in_time_keeps_its_day_however_late_it_is_final(tmp_path):
    result = played(tmp_path, *claim(), faults=PAUSED, model="{model: pbft, first_leader: CH}")
    assert reason(result) == ""
    facts = reading_of(result)[1]
    (measured,) = Interoperability(facts.scenario, list(result.trace.compact)).claims
    assert measured.final_on == facts.law.priority_claims[0].judged_on == date(2026, 7, 10)


@pytest.mark.slow
def test_a_block_of_one_entry_has_room_for_the_note(tmp_path):
    for model in MODELS:
        small = f"{{model: {model}, first_leader: EM, block_size: 1}}"
        assert reason(played(tmp_path, *claim(), model=small)) == "priority-too-late"


def test_without_notes_the_claim_would_be_in_time(tmp_path, monkeypatch):
    monkeypatch.setattr(Office, "_note_for", lambda *_: None)
    assert reason(played(tmp_path, *claim())) == ""


def test_a_claim_that_is_ordered_on_its_last_day_is_in_time(tmp_path):
    assert reason(played(tmp_path, *claim(ordered="2026-07-13"))) == ""


def test_a_hub_that_starts_again_dates_its_own_waiting_entry(tmp_path):
    steps = FIRST.replace("EM", "CH"), "jump: 2026-07-10", f"{{at: 11 s, {FIRST.replace(': m', ': k')}}}"
    late = f"{{id: late, at: 12 s, {CLAIM.replace('CH', 'EM')}}}", "{at: 15 s, jump: 2026-07-14}"
    faults, model = "{at: 13 s, for: 7 s, crash: EM}", "{model: hub, first_leader: EM, block_interval: 5 s}"
    assert reason(played(tmp_path, *steps, *late, faults=faults, model=model)) == "priority-too-late"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "act", "after", "why"),
    [
        ("2036-07-10", "renew: {right: m, at_office: CH}", "2036-07-15", "life-cycle"),
        ("2026-04-10", "oppose: {right: m, at_office: CH, by: b}", "2026-04-14", "window-closed"),
    ],
)
def test_other_periods_end_in_the_same_way(before, act, after, why, tmp_path):
    steps = FIRST.replace("EM", "CH"), f"jump: {before}", f"{{id: late, at: 12 s, {act}}}"
    assert reason(played(tmp_path, *steps)) == ""
    assert reason(played(tmp_path, *steps, f"{{at: 15 s, jump: {after}}}")) == why


@pytest.mark.slow
@pytest.mark.parametrize(
    ("dated_by", "ordered", "why"),
    [
        ("receipt", "2026-07-24", ""),
        ("receipt", "2026-07-25", "priority-too-late"),
        ("{model: receipt, at_most: 3 days}", "2026-07-14", "receipt-too-old"),
    ],
)
def test_a_receipt_is_kept_until_its_limit_and_needs_no_note_till_then(dated_by, ordered, why, tmp_path):
    result = played(tmp_path, *claim(ordered=ordered), more=f"dated_by: {dated_by}")
    assert (reason(result), bool(notes(result))) == (why, bool(why))


def test_nothing_is_noted_while_nothing_waits(tmp_path):
    assert not notes(played(tmp_path, FIRST, "jump: 2026-07-14", CLAIM))


@pytest.mark.slow
def test_a_jump_of_another_ledger_counts(tmp_path):
    ledgers = "dated_by: order\nledgers: {east: {offices: [JP, KR]}, west: {offices: [EM, CH]}}"
    assert (
        reason(played(tmp_path, *claim(), model="raft", more=ledgers, offices="[JP, KR, EM, CH]"))
        == "priority-too-late"
    )


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("transport", ["memory", pytest.param("mqtt", marks=pytest.mark.slow)])
def test_live_offices_note_the_day(transport, tmp_path):
    result = played(tmp_path, *claim(), offices="[EM, CH]", transport=transport, speed=4)
    assert reason(result) == "priority-too-late"


@pytest.mark.slow
def test_the_late_claim_of_priority_race_stays_late_without_the_everyday_filing(tmp_path):
    text, count = re.subn(r"  - id: everyday-filing\n(?:    .*\n)+", "", find_scenario("priority-race").raw.decode())
    (tmp_path / "race.ipchain.yaml").write_text(text)
    assert (count, ipchain.run(tmp_path / "race.ipchain.yaml").verdict) == (1, "holds")
