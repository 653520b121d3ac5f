"""Every row of every table, walked through the register itself; and the tables' own checks, with planted faults."""

from datetime import date
from itertools import product

import pytest
from msgspec.structs import replace

from ipchain.errors import InvariantViolation
from ipchain.rights.actions import (
    Challenge,
    Correct,
    Decide,
    Extend,
    Freeze,
    Oppose,
    Pay,
    Pledge,
    Renew,
    Restore,
    Surrender,
    Unfreeze,
    Use,
)
from ipchain.rights.life_cycles.lifecycle import (
    CATEGORIES,
    DATE_DRIVEN_EVENTS,
    PHASE,
    Event,
    LifeCycle,
    Phase,
    Role,
    State,
    TransitionRow,
)
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Confidence, Fact, Kind, OppositionMode, Term
from tests.support.rights.rights_harness import RightsHarness, filing, licence, profile, refusal, sale

CASES = tuple(product((Kind.TRADE_MARK, Kind.PATENT, Kind.DESIGN), OppositionMode))
OPENING = {Event.FILE, Event.PUBLISH, Event.GRANT, Event.EXAMINE}
REASONS_WITHOUT_A_ROW = {
    "life-cycle", "window-closed", "opposition-not-offered", "nothing-to-decide", "already-challenged",
}  # fmt: skip
MONTHLY = {"due": (Term(months=1),), "every": Term(months=1), "runs_from": "filing", "grace": Term()}
ROWS = [
    pytest.param(kind, mode, row, id=f"{kind.value}-{mode.value}-{row.state.value or 'none'}-{row.event.value}")
    for kind, mode in CASES
    for row in LIFE_CYCLE_TABLES[kind][mode].rows
]


def harness_for(kind, mode, *, window, grace):
    """One office under test, and a second one that an extension can name."""
    law = {"window": Term(months=3) if window else None, "grace": Term(months=6) if grace else None}
    profiles = (profile("EM", mode, **law, renewable=True), profile("RU", mode))
    fee = {
        f"registers.{kind.value}.duties.annual-fee.{key}": Fact(
            value, "Invented", date(2026, 1, 1), Confidence.UNVERIFIED
        )
        for key, value in MONTHLY.items()
    }
    return RightsHarness(*(replace(one, facts=one.facts | fee) for one in profiles))


def can_happen(row, *, window, grace):
    """Whether the profile of `harness_for` lets this row be used."""
    if row.event in {Event.OPPOSITION_PERIOD_PASSED, Event.DISMISS}:
        return window
    if row.state is State.PUBLISHED and row.event is Event.DECIDE_FOR:
        return not window
    if row.event is Event.RENEWAL_MISSED:
        return grace
    if row.event is Event.TERM_PASSED:
        return not grace
    return True


def path_to(cycle, state, **law):
    """The shortest way through the table from the opened state."""
    paths = {cycle.initial_state: ()}
    front = [cycle.initial_state]
    while front:
        here = front.pop(0)
        for row in cycle.rows:
            if (
                row.state is here
                and row.next_state not in paths
                and row.event not in {Event.DUTY_MISSED, Event.RESTORE}
                and can_happen(row, **law)
            ):
                paths[row.next_state] = (*paths[here], row)
                front.append(row.next_state)
    return paths.get(state)


def act_for(harness, event):
    """The entry that brings the event about at EM."""
    return {
        Event.OPPOSE: lambda: Oppose("mark", "carpathia", "an older mark"),
        Event.DECIDE_FOR: lambda: Decide("mark", upheld=False, grounds=""),
        Event.DECIDE_AGAINST: lambda: Decide("mark", upheld=True, grounds=""),
        Event.RENEW: lambda: Renew("mark"),
        Event.RESTORE: lambda: Restore("mark"),
        Event.SURRENDER: lambda: Surrender("mark", "aurora"),
        Event.EXTEND: lambda: Extend("mark", ("RU",), "direct"),
        Event.ASSIGN: lambda: sale("aurora", "borealis"),
        Event.LICENSE: lambda: licence("aurora", "daintree", ("EM",)),
        Event.CORRECT: lambda: Correct("mark", newest_of_em(harness), "", "", "a remark"),
        Event.FREEZE: lambda: Freeze("mark", "a court", "an order"),
        Event.UNFREEZE: lambda: Unfreeze("mark", "a court", "order lifted"),
        Event.CHALLENGE: lambda: Challenge("mark", "carpathia", "title"),
        Event.DISMISS: lambda: Decide("mark", upheld=False, grounds=""),
        Event.CANCEL: lambda: Decide("mark", upheld=True, grounds="", challenge="attack"),
        Event.LIMIT: lambda: Decide("mark", upheld=False, grounds="", challenge="attack"),
        Event.USE: lambda: Use("mark", "aurora"),
        Event.ENCUMBER: lambda: Pledge("mark", "aurora", "bank"),
        Event.DUTY_MISSED: lambda: Pay("mark", "annual-fee"),  # a fee can be missed only once an entry names it
    }[event]()


def newest_of_em(harness):
    return next(entry.entry.hex() for entry in reversed(harness.view().history) if entry.office == "EM")


def bring_about(harness, row):
    """Let the row's event happen: by an entry, or by moving the calendar to the day it is due."""
    if row.event is Event.DUTY_MISSED:
        harness.must("EM", act_for(harness, row.event))
        harness.today = harness.registers.right("mark").find_part("EM", harness.today).lapse.day
        return
    part = harness.registers.right("mark").find_part("EM", harness.today)
    if row.event in DATE_DRIVEN_EVENTS:
        harness.today = {
            Event.OPPOSITION_PERIOD_PASSED: part.opposable_until,
            Event.RENEWAL_MISSED: part.expires_on,
            Event.TERM_PASSED: part.expires_on,
            Event.GRACE_PASSED: part.grace_until,
        }[row.event]
        return
    if row.state is State.OPPOSED and row.event is Event.DECIDE_FOR and part.opposable_until:
        harness.today = part.opposable_until  # an earlier decision only dismisses this opposition
    if row.event is Event.UNFREEZE:
        harness.must("EM", Freeze("mark", "a court", "an order"))
    if row.event in {Event.CANCEL, Event.LIMIT}:
        harness.reference = "attack"
        harness.must("EM", Challenge("mark", "borealis", "invalidity" if row.event is Event.CANCEL else "title"))
    receipt = harness.must("EM", act_for(harness, row.event))
    assert receipt.status_before == row.state.value
    assert receipt.status_after == row.next_state.value
    assert receipt.changed_registers == ("EM",)


def brought_to(kind, mode, state, *needed):
    """A harness whose right is in this state, under a law that allows the needed rows."""
    declined = LIFE_CYCLE_TABLES[kind][mode].find_row(State.NONE, Event.DECLINE).next_state
    if state is declined and path_to(LIFE_CYCLE_TABLES[kind][mode], state, window=True, grace=True) is None:
        harness = harness_for(kind, mode, window=True, grace=True)
        harness.must("RU", filing(kind=kind.value))
        harness.must("RU", Extend("mark", ("EM",)))
        harness.must("EM", refusal())
        return harness
    for window, grace in product((True, False), repeat=2):
        law = {"window": window, "grace": grace}
        path = path_to(LIFE_CYCLE_TABLES[kind][mode], state, **law)
        if path is not None and all(can_happen(row, **law) for row in needed):
            harness = harness_for(kind, mode, **law)
            harness.file(kind=kind.value)
            for step in path:
                bring_about(harness, step)
            assert harness.status() == state.value
            return harness
    raise AssertionError(f"no way to {state}")


def lapsed(kind, mode, row):
    """A harness whose right has lapsed from the state to which this row restores it."""
    cycle, law = LIFE_CYCLE_TABLES[kind][mode], {"window": row.next_state is State.PUBLISHED, "grace": False}
    missed = next(
        one
        for one in (
            cycle.find_row(row.next_state, Event.DUTY_MISSED),
            cycle.find_row(row.next_state, Event.TERM_PASSED),
        )
        if one and one.next_state is row.state
    )
    harness = harness_for(kind, mode, **law)
    harness.file(kind=kind.value)
    for step in (*path_to(cycle, row.next_state, **law), missed):
        bring_about(harness, step)
    return harness


@pytest.mark.sampled(64)
@pytest.mark.parametrize(("kind", "mode", "row"), ROWS)
def test_a_row_of_a_table_is_what_the_register_does(kind, mode, row):
    cycle = LIFE_CYCLE_TABLES[kind][mode]
    if row.event is Event.DECLINE:
        harness = harness_for(kind, mode, window=True, grace=True)
        harness.file(kind=kind.value)
        harness.must("EM", Extend("mark", ("RU",)))
        harness.must("RU", refusal())
        assert harness.status("RU") == row.next_state.value
    elif row.event in OPENING:
        harness = harness_for(kind, mode, window=True, grace=True)
        assert harness.do("EM", filing(kind=kind.value)).status_after == cycle.initial_state.value
        assert row.event in cycle.opening_events
    else:
        harness = lapsed(kind, mode, row) if row.event is Event.RESTORE else brought_to(kind, mode, row.state, row)
        bring_about(harness, row)
        assert harness.status() == row.next_state.value


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(("kind", "mode"), CASES, ids=lambda word: word.value)
def test_an_act_without_a_row_is_refused_and_changes_nothing(kind, mode):
    cycle = LIFE_CYCLE_TABLES[kind][mode]
    # The same `Decide` brings about all of these, so it can have a row although one of them has none.
    decisions = {Event.DISMISS, Event.CANCEL, Event.LIMIT}
    left_out = {*DATE_DRIVEN_EVENTS, *OPENING, *decisions, Event.DECLINE, Event.UNFREEZE, Event.RESTORE}
    entered = [event for event in Event if event not in left_out]
    refused = 0
    for state in cycle.list_states():
        if state in {State.NONE, State.FILED}:
            continue
        harness = brought_to(kind, mode, state)
        for event in entered:
            if cycle.find_row(state, event) is None:
                assert harness.refused("EM", act_for(harness, event)) in REASONS_WITHOUT_A_ROW, (state, event)
                refused += 1
    assert refused > 20


@pytest.mark.parametrize(("kind", "mode"), CASES, ids=lambda word: word.value)
def test_nothing_but_a_correction_or_a_restoration_follows_an_end(kind, mode):
    cycle = LIFE_CYCLE_TABLES[kind][mode]
    events = [e for e in Event if e not in {*DATE_DRIVEN_EVENTS, *OPENING, Event.DECLINE, Event.CORRECT, Event.RESTORE}]
    for state, event in product(cycle.list_states(), events):
        if PHASE[state] is Phase.ENDED:
            assert cycle.find_row(state, event) is None


OPENED = {
    (Kind.TRADE_MARK, OppositionMode.PRE): "published",
    (Kind.TRADE_MARK, OppositionMode.POST): "registered",
    (Kind.TRADE_MARK, OppositionMode.NONE): "registered",
    (Kind.DESIGN, OppositionMode.PRE): "published",
    (Kind.DESIGN, OppositionMode.POST): "registered",
    (Kind.DESIGN, OppositionMode.NONE): "registered",
    (Kind.PATENT, OppositionMode.PRE): "examination",
    (Kind.PATENT, OppositionMode.POST): "examination",
    (Kind.PATENT, OppositionMode.NONE): "examination",
}


@pytest.mark.parametrize(("kind", "mode"), CASES, ids=lambda word: word.value)
def test_a_filing_opens_where_its_opposition_mode_says(kind, mode):
    assert LIFE_CYCLE_TABLES[kind][mode].initial_state.value == OPENED[kind, mode]


def test_opposition_is_possible_exactly_where_the_mode_offers_it():
    opposable = {
        (kind, mode): {row.state.value for row in LIFE_CYCLE_TABLES[kind][mode].rows if row.event is Event.OPPOSE}
        for kind, mode in CASES
    }
    assert opposable == {
        (Kind.TRADE_MARK, OppositionMode.PRE): {"published"},
        (Kind.TRADE_MARK, OppositionMode.POST): {"registered"},
        (Kind.TRADE_MARK, OppositionMode.NONE): set(),
        (Kind.PATENT, OppositionMode.PRE): {"examination"},
        (Kind.PATENT, OppositionMode.POST): {"in-force"},
        (Kind.PATENT, OppositionMode.NONE): set(),
        (Kind.DESIGN, OppositionMode.PRE): {"published"},
        (Kind.DESIGN, OppositionMode.POST): {"registered"},
        (Kind.DESIGN, OppositionMode.NONE): set(),
    }


CATEGORY_BY_PHASES = {
    (Phase.ABSENT, Phase.PENDING): "A",
    (Phase.ABSENT, Phase.ENDED): "B",
    (Phase.PENDING, Phase.ENDED): "B",
    (Phase.PENDING, Phase.PROTECTED): "F",
    (Phase.PROTECTED, Phase.ENDED): "H",
}


@pytest.mark.parametrize(("kind", "mode"), CASES, ids=lambda word: word.value)
def test_the_category_letter_fits_what_the_row_does(kind, mode):
    """WIPO ST.27 categories by their effect: A files, B discontinues, F grants, H ceases."""
    for row in LIFE_CYCLE_TABLES[kind][mode].rows:
        expected = CATEGORY_BY_PHASES.get((PHASE[row.state], PHASE[row.next_state]))
        if expected:
            assert row.category == expected, row
        else:
            assert row.category in set(CATEGORIES) - {"A", "B", "F", "H"}, row
        assert row.source, row


def test_every_kind_of_right_has_a_table_for_every_mode():
    assert set(LIFE_CYCLE_TABLES) == set(Kind)
    assert all(set(tables) == set(OppositionMode) for tables in LIFE_CYCLE_TABLES.values())


FILE = TransitionRow(State.NONE, Event.FILE, State.FILED, Role.APPLICANT, "A", "a test")
GRANT = TransitionRow(State.FILED, Event.GRANT, State.REGISTERED, Role.OFFICE, "F", "a test")
GIVE_UP = TransitionRow(State.REGISTERED, Event.SURRENDER, State.SURRENDERED, Role.OWNER, "H", "a test")


def test_a_sound_table_passes_its_own_check():
    cycle = LifeCycle("sound", (Event.FILE, Event.GRANT), (FILE, GRANT, GIVE_UP))
    assert cycle.initial_state is State.REGISTERED
    assert cycle.list_states() == (State.NONE, State.FILED, State.REGISTERED, State.SURRENDERED)
    assert cycle.find_row(State.FILED, Event.SURRENDER) is None


def test_an_ambiguous_row_is_found():
    other = TransitionRow(State.REGISTERED, Event.SURRENDER, State.EXPIRED, Role.OWNER, "H", "a test")
    with pytest.raises(InvariantViolation, match="no-ambiguous-row"):
        LifeCycle("planted", (Event.FILE,), (FILE, GRANT, GIVE_UP, other))


def test_a_state_out_of_reach_is_found():
    stray = TransitionRow(State.OPPOSED, Event.DECIDE_FOR, State.REGISTERED, Role.OFFICE, "F", "a test")
    with pytest.raises(InvariantViolation, match="every-state-reachable"):
        LifeCycle("planted", (Event.FILE,), (FILE, GRANT, stray))


def test_a_way_back_from_an_end_is_found():
    revived = TransitionRow(State.SURRENDERED, Event.RENEW, State.REGISTERED, Role.OWNER, "U", "a test")
    with pytest.raises(InvariantViolation, match="only-corrections-after-the-end"):
        LifeCycle("planted", (Event.FILE,), (FILE, GRANT, GIVE_UP, revived))


def test_an_opening_that_is_not_in_the_table_is_found():
    with pytest.raises(InvariantViolation, match="opening-in-the-table"):
        LifeCycle("planted", (Event.FILE, Event.EXAMINE), (FILE, GRANT))


def test_a_letter_that_is_no_category_is_found():
    with pytest.raises(InvariantViolation, match="category-known"):
        LifeCycle(
            "planted", (Event.FILE,), (TransitionRow(State.NONE, Event.FILE, State.FILED, Role.OFFICE, "?", "a test"),)
        )
