"""`at_end`: checks a right in the offices' copies, or whether an office is running, at the end of the run.

A right's status at an office is its state in that office's own register. If that register has no part of the right,
every register in the office's copy counts. Licensees are compared as a set. So it is with classes, pledgees, lost
challenges and owners in law; where the law leaves one of these unknown, the expectation is not tested.
The last day is that of each office's own register; at least one of them must have the right.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.checkers.timeline import Timeline
from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    TimedEvent,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.names import Micros, OfficeId
from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.sections.expectations import AtEnd, Expectation
from ipchain.trace import Event, ItemsShown, LastDayShown, LedgerShown, RegisterShown, RunEnded


class AtEndChecker:
    """Compares the final state with the expectation. A stopped office shows no register."""

    __slots__ = (
        "_check",
        "_expectation",
        "_items",
        "_last_days",
        "_ledgers",
        "_names",
        "_registers",
        "_timeline",
        "id",
    )
    watches: Final[tuple[type[Event], ...]] = (LedgerShown, RegisterShown, ItemsShown, LastDayShown, RunEnded)

    def __init__(self, expectation: Expectation, names: Names) -> None:
        assert isinstance(expectation.check, AtEnd)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._names = names
        self._timeline = Timeline()
        self._ledgers: dict[OfficeId, tuple[Micros, LedgerShown]] = {}
        self._registers: dict[OfficeId, tuple[Micros, RegisterShown]] = {}
        self._items: dict[OfficeId, ItemsShown] = {}
        self._last_days: dict[OfficeId, str] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the final state."""
        if type(event) is RegisterShown:
            if event.right == self._check.right:
                self._registers[event.office] = (now, event)
        elif type(event) is ItemsShown:
            if event.right == self._check.right:
                self._items[event.office] = event
        elif type(event) is LastDayShown:
            if event.right == self._check.right:
                self._last_days[event.office] = event.day or "unknown"
        elif type(event) is LedgerShown:
            self._ledgers[event.office] = (now, event)
        else:
            self._timeline.observe(now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare the final state with the expected one."""
        answer = self._of_office(end) if self._check.office is not None else self._of_right(end)
        return verdict_on(self._expectation, answer)

    def _of_office(self, end: Micros) -> CheckResult:
        office, wanted = self._check.office, self._check.state
        assert office is not None
        shown = self._ledgers.get(office)
        if shown is None or not self._timeline.completed:
            return self._cut_short(end)
        state = "up" if shown[1].up else "stopped"
        observed = observation_sentence("observed:at_end.state", office=office, state=state)
        if state == wanted:
            return CheckResult(Finding.HOLDS, observed, offices=(office,), evidence=(shown,))
        return CheckResult(Finding.DOES_NOT_HOLD, observed, 1, end, (office,), (shown,))

    def _of_right(self, end: Micros) -> CheckResult:
        check = self._check
        if not self._timeline.completed or not self._ledgers:
            return self._cut_short(end)
        stopped = tuple(office for office in check.at_offices if self._is_stopped(office))
        if len(stopped) == len(check.at_offices):
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        wrong: list[OfficeId] = []
        evidence: list[TimedEvent] = []
        said: list[str] = []
        unknown: set[OfficeId] = set()
        for office in check.at_offices:
            if office in stopped:
                continue
            shown = self._registers.get(office)
            differences = self._differences(office, None if shown is None else shown[1])
            if shown is not None and check.asks_for_items:
                items = self._items.get(office)
                differences += tuple(self._other_items(items, unknown)) if items else ()
                unknown.update(() if items else (office,))
            if shown is not None and check.last_day is not None:
                differences += tuple(self._other_last_day(shown[1], unknown))
            if differences:
                wrong.append(office)
                said.append(observation_sentence("observed:at_end.office", office=office, what=differences))
                if shown is not None:
                    evidence.append(shown)
        checks = len(check.at_offices) - len(stopped)
        if wrong:
            observed = observation_sentence("observed:at_end.offices", offices=tuple(said))
            return CheckResult(Finding.DOES_NOT_HOLD, observed, checks, end, tuple(wrong), tuple(evidence[:3]))
        if stopped:
            return untested(observation_sentence("observed:at_end.stopped", offices=stopped))
        if unknown:
            return untested(observation_sentence("at_end.unknown", offices=tuple(sorted(unknown))))
        return CheckResult(Finding.HOLDS, observation_sentence("observed:at_end.right", checks=checks), checks)

    def _differences(self, office: OfficeId, shown: RegisterShown | None) -> tuple[str, ...]:
        """Where this office's copy differs from the expectation."""
        check = self._check
        if shown is None:
            return (observation_sentence("at_end.no-entry", right=check.right),)
        found: list[str] = []
        if check.owner is not None and shown.owners != ((check.owner, 1, 1),):
            found.append(observation_sentence("at_end.owner", owners=tuple(self._owner(*one) for one in shown.owners)))
        if check.licensees is not None and sorted(shown.licensees) != sorted(check.licensees):
            found.append(
                observation_sentence("at_end.licensees", licensees=tuple(map(self._names.party, shown.licensees)))
            )
        if check.status is not None:
            states = dict(shown.statuses)
            looked_at = {office: states[office]} if office in states else states
            if not looked_at or set(looked_at.values()) != {check.status}:
                found.append(
                    observation_sentence(
                        "at_end.status", states=tuple(f"{at} {state}" for at, state in looked_at.items())
                    )
                )
        return tuple(found)

    def _other_items(self, shown: ItemsShown, unknown: set[OfficeId]) -> Iterator[str]:
        """Where a copy differs in what came with the edition 2027-01. Adds to `unknown` whose law does not say."""
        check, classes = self._check, dict(shown.classes)
        registers = {shown.office} if shown.office in classes else set(classes)
        if check.owner_in_law is not None:
            # The International Bureau has no law of its own on this, and looks at all registers.
            in_law = [row for row in shown.owners_in_law if row[0] in registers] or shown.owners_in_law
            unknown.update((register for register, owners in in_law if not owners) if in_law else registers)
            for register, owners in in_law:
                if owners and owners != ((check.owner_in_law, 1, 1),):
                    yield observation_sentence(
                        "at_end.owner-in-law", register=register, owners=tuple(self._owner(*one) for one in owners)
                    )
        for register in sorted(registers) if check.classes is not None else ():
            if set(classes[register]) != set(check.classes or ()):
                kept = classes[register]
                yield (
                    observation_sentence("at_end.classes", register=register, classes=kept)
                    if kept
                    else observation_sentence("at_end.no-class", register=register)
                )
        if check.pledgees is not None:
            pledges = [
                (at, holder, rank)
                for at, _, sort, holder, rank in shown.interests
                if at in registers and sort == "pledge"
            ]
            holders, unranked = (
                tuple(dict.fromkeys(holder for _, holder, _ in pledges)),
                {at for at, _, rank in pledges if not rank},
            )
            if unranked and len(holders) > 1 and set(holders) == set(check.pledgees):
                unknown.update(unranked)
            elif holders != check.pledgees:
                yield observation_sentence("at_end.pledgees", parties=tuple(map(self._names.party, holders)))
        if check.lost_from is not None:
            days = {
                at: day for at, *_, result, _, day in shown.challenges if at in registers and result.endswith("upheld")
            }
            unknown.update(at for at, day in days.items() if not day)
            if not days:
                yield observation_sentence("at_end.none-upheld")
            elif set(days.values()) - {"", check.lost_from.isoformat()}:
                yield observation_sentence("at_end.lost-from", days=tuple(filter(None, days.values())))

    def _other_last_day(self, shown: RegisterShown, unknown: set[OfficeId]) -> Iterator[str]:
        """How the last day in an office's own register differs. An older law shows none."""
        registers, day = dict(shown.statuses), self._last_days.get(shown.office)
        if registers.keys().isdisjoint(self._check.at_offices):
            yield observation_sentence("at_end.no-entry", right=shown.right)
        elif shown.office in registers and day != str(self._check.last_day):
            if day in {None, "unknown"}:
                unknown.add(shown.office)
            else:
                yield observation_sentence("at_end.last-day", day=day)

    def _owner(self, party: str, part: int, whole: int) -> str:
        """The owner's name as `required` has it, with the share if it is less than the whole."""
        name = self._names.party(party)
        return name if part == whole else f"{name} {part}/{whole}"

    def _is_stopped(self, office: OfficeId) -> bool:
        shown = self._ledgers.get(office)
        return shown is None or not shown[1].up

    def _cut_short(self, end: Micros) -> CheckResult:
        return untested(observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end))
