"""Checks that every right follows its life cycle in every register.

- An entry finds the state that the previous entry left, or one that the calendar alone led to.
- A refused or repeated entry changes no state.
- All offices show the same state at the same ledger position.
- Every transition has a row in the life-cycle table of the office's law (`rights.lifecycle`).

Since the edition 2027-01, an entry that was received before an earlier one finds the state of its own day, and a
designation also moves without an entry of its office: by silence, with a renewal elsewhere, or with its basis.

Due dates and entitlement are not checked here.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Final

from ipchain.checkers.second_reading.duties import as_renewal
from ipchain.checkers.second_reading.record import ENDED, FALLEN, LIVE, OPPOSED, OVER, RUN_OUT, WIPO, EntryContext
from ipchain.checkers.second_reading.tracker import Reader, Tracker
from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.names import Micros, OfficeId
from ipchain.office.state import NON_RIGHT_VERBS
from ipchain.rights import clauses
from ipchain.rights.actions import (
    DEPOSIT_VERBS,
    IMPORT,
    Assign,
    Challenge,
    Decide,
    Extend,
    Holding,
    Import,
    Oppose,
    Refuse,
    Renew,
    Surrender,
)
from ipchain.rights.law import TABLES, OfficeLaw, laws_of, table_for_imports
from ipchain.rights.legal_profile import Kind, LegalProfile, OppositionMode
from ipchain.rights.lifecycle import BY_DATE, LifeCycle, State
from ipchain.rights.lifecycle import Event as Transition
from ipchain.scenario.data.law_editions import adopted_profiles
from ipchain.trace import DecisionEnacted, EntryExecuted

TRANSITIONS: Final[Mapping[str, tuple[Transition, ...]]] = {
    "extend": (Transition.EXTEND,),
    "assign": (Transition.ASSIGN,),
    "record": (Transition.ASSIGN,),
    "license": (Transition.LICENSE,),
    "renew": (Transition.RENEW,),
    "surrender": (Transition.SURRENDER,),
    "oppose": (Transition.OPPOSE,),
    "decide": (Transition.DECIDE_FOR, Transition.DECIDE_AGAINST, Transition.GRANT),
    "correct": (Transition.CORRECT,),
    "freeze": (Transition.FREEZE,),
    "unfreeze": (Transition.UNFREEZE,),
    "hand-over": (Transition.LICENSE,),
    "challenge": (Transition.CHALLENGE,),
    "grant": (Transition.DECIDE_FOR,),
    "refuse": (Transition.DECIDE_AGAINST,),
    "use": (Transition.USE,),
    **dict.fromkeys(("pledge", "seize", "insolvency", "discharge"), (Transition.ENCUMBER,)),
    "end-licence": (Transition.LICENSE,),
    "pay": (Transition.CORRECT,),
    "death": (Transition.LICENSE,),
    "restore": (Transition.RESTORE,),
    "advertise": (Transition.DECIDE_FOR,),
    **dict.fromkeys(sorted(DEPOSIT_VERBS), ()),
}
"""The transitions that each verb may cause. Those that open a part are in `_moves`."""

_RENEWED: Final = frozenset(("registered", "in-force", "in-grace", "expired", "ceased"))

_STATES: Final = {state.value: state for state in State}
_KINDS: Final = tuple(Kind)

_TABLE_WHERE_NOT_KEPT: Final = OppositionMode.NONE
"""An office that keeps no such right can only decline it; every table has that row."""


class LifeCycles:
    """Finds the table for an entry: that of the law in force when the right entered its register."""

    def __init__(self, profiles: Mapping[OfficeId, LegalProfile]) -> None:
        self._offices = tuple(profiles)
        self._by_height = {0: _cycles(profiles)}
        self._opened: dict[tuple[str, OfficeId], LifeCycle] = {}
        """The tables of the parts that were opened after a change of law, or imported."""

    def enact(self, event: DecisionEnacted) -> None:
        """Follow a decision that changes the law."""
        if event.kind == "upgrade" and (profiles := adopted_profiles(event.concerns, self._offices)):
            self._by_height[event.height] = _cycles(profiles)

    def import_right(self, event: EntryExecuted, holding: Holding) -> LifeCycle | None:
        """Return the table of an existing right that this entry brings, and keep it for the right."""
        since = max(height for height in self._by_height if height <= event.height)
        filed = self._by_height[since].get((event.register, holding.kind))
        if filed is not None:
            self._opened[holding.right, event.register] = table_for_imports(filed)
        return self._opened.get((holding.right, event.register))

    def of(self, event: EntryExecuted) -> LifeCycle | None:
        """Return the table. Call it for the entries of a right in ledger order."""
        first = self._by_height[0].get((event.register, event.kind))
        if (len(self._by_height) == 1 and not self._opened) or first is None:
            return first
        # `X/2` is split off `X` and inherits its parts.
        part = (event.right.partition("/")[0], event.register)
        if event.status_after and not event.status_before and part[0] == event.right:
            since = max(height for height in self._by_height if height <= event.height)
            self._opened[part] = self._by_height[since][event.register, event.kind]
        return self._opened.get(part, first)


class LifeCycleRespected(Reader):
    """States follow the tables. Built from the offices' legal profiles."""

    name: Final = "life-cycle"
    compares_offices = True

    def __init__(self, profiles: Mapping[OfficeId, LegalProfile]) -> None:
        super().__init__(Tracker(profiles), DecisionEnacted)
        self._cycles = LifeCycles(profiles)

    def enacted(self, event: DecisionEnacted) -> None:
        """Follow a change of law."""
        self._cycles.enact(event)

    def before(self, now: Micros, case: EntryContext) -> None:
        """Judge the states that an entry shows."""
        self.tally.checks += 1
        event = case.event
        if event.verb in NON_RIGHT_VERBS:
            # Motions and keys have no life cycle, and a motion may share its name with a right.
            broken = "life-cycle.no-table" if case.state or event.status_after else ""
        elif event.verb == IMPORT:
            broken = self._imported(case)
        else:
            broken = _why_broken(case, self._cycles.of(event))
        if broken:
            self._violation(now, event, broken, _left(case))

    def compare(self, now: Micros, event: EntryExecuted, first: tuple[Micros, EntryExecuted]) -> None:
        """Every office shows the same states."""
        self.tally.checks += 1
        earlier = first[1]
        is_same = earlier.status_after == event.status_after and earlier.outcome == event.outcome
        if not is_same or earlier.status_before != event.status_before:
            self._violation(now, event, "life-cycle.differ", earlier.status_after, first)

    def _imported(self, case: EntryContext) -> str:
        """An existing right enters a register once, in a state of its table."""
        broken = ""
        for holding in case.act.holdings if isinstance(case.act, Import) and case.is_taken else ():
            cycle = self._cycles.import_right(case.event, holding)
            if case.book.record(holding.right).shown.get(case.office):
                broken = "life-cycle.gap"
            elif cycle is None or _STATES.get(holding.state) not in cycle.imported:
                broken = "life-cycle.no-row"
        return broken

    def _violation(
        self, now: Micros, event: EntryExecuted, key: str, left: str, *earlier: tuple[Micros, EntryExecuted]
    ) -> None:
        facts = {"office": event.office, "register": event.register, "right": event.right, "verb": event.verb}
        facts |= {"outcome": event.outcome, "left": left, "before": event.status_before, "after": event.status_after}
        self.tally.break_(now, key, (event.office,), (*earlier, (now, event)), at=now, **facts)


def _why_broken(case: EntryContext, cycle: LifeCycle | None) -> str:
    """The key of the violation; empty if the table allows the entry."""
    event, before, after = case.event, case.state, case.event.status_after
    verb = "answer" if case.opens_part else "renew" if isinstance(as_renewal(case.act), Renew) else event.verb
    waits = case.family.has_stated_days or bool(getattr(case.act, "awaits", ()))
    cycle = table_for_imports(cycle) if cycle and waits else cycle
    if not (_follows(case, cycle) or (cycle and (_is_from_before(case, cycle) or _follows_basis(case)))):
        return "life-cycle.gap"
    if not case.is_taken:
        is_still = before == after or (cycle is not None and after in by_the_calendar(cycle, before))
        return "" if is_still else "life-cycle.moved-without-effect"
    if _needs_no_row(case, verb) or (waits and verb in {"register", "answer"} and after == "filed"):
        return ""
    if cycle is None:
        return "life-cycle.no-table"
    happenings = TRANSITIONS.get(verb, ())
    if verb != "register" and case.book.has(clauses.CHALLENGES):
        happenings = _happenings(case, happenings)
        if verb == "answer" and before in OVER:
            before = ""  # An office whose part has ended was designated again.
    # Where a right was divided, the answer of another office opens its part in the state of the old one.
    inherits = verb == "answer" and not before and after and case.record.parent
    return "" if inherits or (before, after) in _moves(cycle, verb, happenings) else "life-cycle.no-row"


# ---- the state that an entry finds --------------------------------------------------------------


def _left(case: EntryContext) -> str:
    return case.record.shown.get(case.office, "")


def _is_designated(case: EntryContext) -> bool:
    return case.office in case.family.designated


def _fallen(case: EntryContext) -> frozenset[str]:
    """How a designation ends with its basis. With a filing at WIPO that waits for its grant, it is also refused."""
    return ENDED if case.family.has_stated_days and WIPO in case.record.shown else FALLEN


def _reached(case: EntryContext, cycle: LifeCycle, state: str) -> tuple[str, ...]:
    """This state, and those that dates alone can lead this right to."""
    return by_the_calendar(cycle, state, may_lapse=case.family.has_duties)


def _follows(case: EntryContext, cycle: LifeCycle | None) -> bool:
    """True if the entry found the previous state, or one that the calendar led to."""
    record, left = case.record, _left(case)
    if left == case.state or (not left and record.parent) or (not case.state and case.office in record.sold_at):
        return True
    return cycle is not None and case.state in _reached(case, cycle, left)


def _is_from_before(case: EntryContext, cycle: LifeCycle) -> bool:
    """True if the entry counts from an earlier day, and dates alone lead from its state to the last one."""
    if not (case.is_backdated and case.book.has(clauses.RECEIPT)):
        return False
    if _is_designated(case) and (_left(case) in _fallen(case) or not case.state or case.office in case.record.asked):
        return True
    return _left(case) in _reached(case, cycle, case.state)


def _follows_basis(case: EntryContext) -> bool:
    """True if silence, a renewal or the end of its basis can have brought a designation into this state."""
    record, left, before = case.record, _left(case), case.state
    if not _is_designated(case):
        return False
    if not left or case.office in record.asked:
        return before in _RENEWED or before in _fallen(case)
    is_dated_back = before in FALLEN if left == "expired" else left == "cancelled" and bool(before)
    if is_dated_back and record.abroad and case.office in record.abroad.unheard - record.fell_by_entry:
        return True  # the basis had ended, or was renewed, on a day that this ledger has passed
    if case.family.is_restored and left in {"expired", *FALLEN} and case.office not in record.fell_by_entry:
        return True  # it stands again with its basis
    if before in _fallen(case):  # a grant that comes after the term dates the end of the basis back
        return left not in OVER or (left == "expired" and case.family.has_stated_days)
    return case.family.is_renewed and {left, before} <= _RENEWED


# ---- the state that it leaves -------------------------------------------------------------------


def _needs_no_row(case: EntryContext, verb: str) -> bool:
    """True for an accepted entry that does not concern the life of its register's part."""
    act, before, after = case.act, case.state, case.event.status_after
    if verb == "answer":
        return _is_designated(case) and (before == after if before else after in _fallen(case))
    if isinstance(act, Assign):
        return case.office in act.territory and bool(before) and not after  # the part has left with the sale
    if isinstance(act, Extend):  # `due-dates` checks that the international registration lives
        is_subsequent = case.family.designated and act.route != "direct" and case.event.kind == "trade-mark"
        return bool(is_subsequent) and before == after
    if verb == "renew":
        return bool(case.family.designated) and before == after
    if verb in {"restore", "advertise"}:
        return before == after and before in LIVE  # a priority is restored, or a registration published
    if verb == "pay":
        return not before and not after  # a royalty stays with its register when that part is sold
    return (verb in BORDER_VERBS or verb in DEPOSIT_VERBS) and before == after


def _happenings(case: EntryContext, usual: tuple[Transition, ...]) -> tuple[Transition, ...]:
    """The transitions that this entry may cause since the edition 2027-01, where its ground and scope matter."""
    act, decided = case.act, case.decided
    ground = act.ground if isinstance(act, Challenge) else decided.first.ground if decided else ""
    if case.state in RUN_OUT and ground in {"invalidity", "non-use"}:
        return (Transition.CORRECT,)  # the day of the end may still be put back
    if isinstance(act, Surrender) and case.event.outcome == "pending":
        return (Transition.LIMIT,) if any(one.ground == "non-use" for one in case.pending) else ()
    if isinstance(act, Oppose) or (isinstance(act, Challenge) and ground == "opposition"):
        return (Transition.CHALLENGE,) if case.state in OPPOSED else (Transition.OPPOSE,)
    if decided is None or not isinstance(act, Decide):
        if isinstance(act, Refuse) and _is_designated(case):
            usual = (*usual, Transition.CANCEL)  # an office that registers at once may still refuse
        is_partial = isinstance(act, Surrender | Refuse | Decide) and act.part_of
        return (*usual, Transition.LIMIT) if is_partial else usual
    if ground != "opposition":
        ends, goes_on = Transition.LIMIT if ground == "title" else Transition.CANCEL, [Transition.LIMIT]
    else:
        ends = Transition.DECIDE_AGAINST
        goes_on = [Transition.LIMIT] if decided.is_still_opposed else [Transition.DECIDE_FOR, Transition.DISMISS]
    return (
        *(() if decided.first.surrendered is None else (Transition.SURRENDER,)),
        *((ends,) if act.upheld else ()),
        *(goes_on if decided.may_be_partial or not act.upheld else ()),
    )


@lru_cache(maxsize=256)
def by_the_calendar(cycle: LifeCycle, word: str, *, may_lapse: bool = False) -> tuple[str, ...]:
    """This state and those that dates alone lead to. An unknown state leads nowhere."""
    try:
        reached = [State(word)]
    except ValueError:
        return (word,)
    for state in reached:
        for happening in (*BY_DATE, Transition.DUTY_MISSED) if may_lapse else BY_DATE:
            row = cycle.row(state, happening)
            if row is not None and row.to not in reached:
                reached.append(row.to)
    return tuple(state.value for state in reached)


def _cycles(profiles: Mapping[OfficeId, LegalProfile]) -> dict[tuple[OfficeId, str], LifeCycle]:
    return {(office, kind.value): _cycle(law, kind) for office, law in laws_of(profiles).items() for kind in _KINDS}


def _cycle(office: OfficeLaw, kind: Kind) -> LifeCycle:
    law = office.kinds.get(kind)
    return law.cycle if law is not None else TABLES[kind][_TABLE_WHERE_NOT_KEPT]


@lru_cache(maxsize=256)
def _moves(cycle: LifeCycle, verb: str, happenings: tuple[Transition, ...]) -> frozenset[tuple[str, str]]:
    """Every (before, after) that an act under this verb may show, dates between the two included."""
    if verb in {"register", "answer", "take", "open"}:
        # The term of an extension runs from the request, so a late answer may find it over.
        opened = set(by_the_calendar(cycle, cycle.opened.value)) if verb != "register" else {cycle.opened.value}
        declined = cycle.row(State.NONE, Transition.DECLINE)
        if verb == "answer" and declined is not None:
            opened.add(declined.to.value)
        return frozenset((State.NONE.value, after) for after in opened)
    moves: set[tuple[str, str]] = set()
    for state in cycle.states():
        for reached in by_the_calendar(cycle, state.value):
            for happening in happenings:
                row = cycle.row(State(reached), happening)
                if row is not None and verb in {"decide", "grant", "death", "restore", "advertise"}:
                    # The term goes on during an examination or a challenge, and may be over when that ends.
                    moves.update((state.value, after) for after in by_the_calendar(cycle, row.to.value))
                elif row is not None:
                    moves.add((state.value, row.to.value))
    return frozenset(moves)
