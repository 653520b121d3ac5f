"""Rights that lapsed by delay, and royalties for the time after a right.

A right has lapsed by delay if it has ended by the calendar, although a renewal or a fee was handed in on a day on which
the register would have taken it. One that still waits, and can count from its day of receipt, is not counted yet.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from functools import cached_property, partial
from typing import Final

from msgspec.structs import replace

from ipchain.metrics.legal_calendar import legal_calendar
from ipchain.metrics.metric import BulkFold, Folds, MakeRule, SampleFilter, ValueAndCount, bind_to_fold
from ipchain.metrics.replayed_registers import WATCHED, replay
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.names import Digest, Height, Micros, OfficeId, RightId
from ipchain.rights import clauses
from ipchain.rights.actions import Action, Renew
from ipchain.rights.calendar import add_term
from ipchain.rights.items import ROYALTY
from ipchain.rights.judge import judge
from ipchain.rights.legal_profile import USUAL_LIMIT
from ipchain.rights.lifecycle import State
from ipchain.rights.register import Registers
from ipchain.rights.ruling import Entered
from ipchain.rights.view import EntryAt
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of
from ipchain.scenario.sections.steps import WORDS, Pay, Step
from ipchain.trace import CalendarJumped, DutyShown, EntryExecuted, Event, Requested, RunEnded

_VERBS: Final = frozenset({"renew", "pay"})


class Upkeep(BulkFold):
    """The requests that keep a right alive, and what it takes to replay the ledger."""

    watches: Final[tuple[type[Event], ...]] = (Requested, CalendarJumped, RunEnded, *WATCHED)

    def __init__(self) -> None:
        self.scenario: Scenario | None = None
        self._records: list[tuple[Micros, Event]] = []
        self._seen: set[str] = set()
        self._asked: dict[tuple[OfficeId, str], Requested] = {}
        self._outcomes: dict[tuple[OfficeId, str], str] = {}

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Keep one copy of each entry."""
        for record in records:
            event = record[1]
            if type(event) is Requested:
                if event.verb in _VERBS:
                    self._asked.setdefault((event.office, event.request), event)
            elif type(event) is not EntryExecuted:
                self._records.append(record)
            elif event.entry not in self._seen:
                self._seen.add(event.entry)
                self._records.append(record)
                self._outcomes.setdefault((event.signer, event.reference), event.outcome)

    @cached_property
    def parts(self) -> Mapping[tuple[OfficeId, str], tuple[Micros, bool]]:
        """By office and right: when a request for it was due, and whether it lapsed by delay."""
        assert self.scenario is not None
        steps = {step.id: step for step in self.scenario.steps}
        asked = [one for one in self._asked.values() if _keeps_alive(steps.get(one.request))]
        found = {(one.office, one.right): (one.due, False) for one in asked}
        failed = [one for one in asked if self._outcomes.get((one.office, one.request)) not in TAKES_EFFECT]
        return found | {(one.office, one.right): (one.due, True) for one in self._too_late(failed, steps)}

    def _too_late(self, failed: Sequence[Requested], steps: Mapping[str, Step]) -> Iterator[Requested]:
        scenario = self.scenario
        if not failed or scenario is None:
            return
        profiles = {office.code: office.legal for office in scenario.offices}
        run = replay(self._records, profiles, latest_start(scenario), scenario.courts, neighbours_of(scenario))
        for _ in run:
            pass
        calendar = legal_calendar(scenario.calendar, self._records)
        last_day = max(calendar.on(self._records[-1][0]), run.registers.today)
        for one in failed:
            step, law = steps.get(one.request), profiles[one.office]
            day = (step.received_on if step else None) or calendar.on(one.due)
            waits = (one.office, one.request) not in self._outcomes and law.has(clauses.DUTIES)
            if (
                waits
                and law.dated_by.model == "receipt"
                and add_term(day, law.dated_by.at_most or USUAL_LIMIT) >= last_day
            ):
                continue
            action_of = WORDS[step.verb].action if step else None
            action = action_of(step.act) if step and action_of else Renew(RightId(one.right))
            if _has_run_out(run.registers, one, last_day) and _was_in_time(run.registers, one.office, action, day):
                yield one


def _keeps_alive(step: Step | None) -> bool:
    return step is None or not isinstance(step.act, Pay) or step.act.duty != ROYALTY


def _has_run_out(registers: Registers, asked: Requested, on: date) -> bool:
    """At the office that renews an international registration, its designations count too."""
    right = registers.right(RightId(asked.right))
    if right is None:
        return False
    is_keeper = right.international is not None and right.international.keeper == asked.office
    parts = (one for one in right.parts_on(on) if one.office == asked.office or (is_keeper and one.shares_term))
    return any(
        part.has_lapsed or (part.state in {State.EXPIRED, State.CEASED} and (part.expires_on or date.max) <= on)
        for part in parts
    )


def _was_in_time(registers: Registers, office: OfficeId, action: Action, day: date) -> bool:
    right = registers.right(action.right)
    assert right is not None, action
    registers.put(right.before(day))
    case = replace(registers.case(office, EntryAt(Height(0), 0, Digest(b""), office)), today=day)
    return isinstance(judge(action, case), Entered)


def lapsed_by_delay(upkeep: Upkeep, _stat: str, cut: SampleFilter) -> ValueAndCount:
    """Of the rights for which a renewal or a fee was handed in."""
    lapsed = [
        is_lapsed
        for (office, _), (due, is_lapsed) in upkeep.parts.items()
        if cut.office in {None, office} and cut.covers(due)
    ]
    return Fraction(sum(lapsed)) if lapsed else None, len(lapsed)


def _lapses(folds: Folds) -> Callable[[str, SampleFilter], ValueAndCount]:
    """A run that renews nothing does not pay for the fold. Callers of `measure` may pass less than a scenario."""
    scenario = folds.scenario
    if not isinstance(scenario, Scenario) or not (
        any(one.verb in _VERBS for one in scenario.steps) or any(one.renews for one in scenario.load)
    ):
        return lambda _stat, _cut: (None, 0)
    upkeep = folds.of(Upkeep)
    upkeep.scenario = scenario
    return partial(lapsed_by_delay, upkeep)


class Royalties(BulkFold):
    """The royalties that offices show at the end."""

    __slots__ = ("shown",)
    watches: Final[tuple[type[Event], ...]] = (DutyShown,)

    def __init__(self) -> None:
        self.shown: list[DutyShown] = []

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Keep each royalty."""
        self.shown += (event for _, event in records if type(event) is DutyShown and event.duty == ROYALTY)


def charged_after_end(royalties: Royalties, _stat: str, cut: SampleFilter) -> ValueAndCount:
    """A part of an instalment counts as one."""
    counts = [-(-one.after_end // (one.amount or 1)) for one in royalties.shown if cut.office in {None, one.office}]
    return Fraction(sum(counts)) if counts else None, len(counts)


RULES: Final[Mapping[str, MakeRule]] = {
    "lapsed_by_delay": _lapses,
    "charged_after_end": bind_to_fold(Royalties, charged_after_end),
}
