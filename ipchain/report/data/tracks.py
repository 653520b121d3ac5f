"""What each office shows over a run: the owner or status of a right, an act's effect, a ballot, its own condition.

A track lists the changes at one office. A change has a legal date and a time of the run, because dates that lie inside
a jump of the calendar share one time.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from operator import itemgetter
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct

from ipchain.answers.effects import standing
from ipchain.answers.rights import has_ended
from ipchain.experiment.facts.run_facts import Executed, RunFacts
from ipchain.experiment.facts.split import Split
from ipchain.names import DAY, SECOND, Micros, OfficeId
from ipchain.report.data.rights import Owners
from ipchain.report.timeline.conditions import OfficeConditions, Pair, find_affected_links
from ipchain.trace import (
    BlockCommitted,
    EffectShown,
    EntryExecuted,
    Refounded,
)

When = tuple[date, Micros]

SubjectKind = Literal["owner", "status", "effect", "ballot", "ledger", "leader"]

AT_ONCE: Final[Micros] = 5 * SECOND
"""A request that takes longer waits, and an office that lacks an older entry is behind."""

_MOST_REIGNS: Final = 40

_OF_EFFECT: Final = {"in-effect": "effect", "no-effect": "no-effect"}


class Change(Struct, frozen=True, array_like=True):
    """From `when` on, an office shows this."""

    when: When
    code: Annotated[str, Meta(description="a state, effect, choice, ledger or condition; empty: nothing")]
    owners: Owners = ()


Track = tuple[Change, ...]


class Subject(Struct, frozen=True):
    """One thing that every office shows in its own way."""

    kind: SubjectKind
    name: Annotated[str, Meta(description="the right, or the step of the act or motion")]
    tracks: dict[str, Track]


class Lines(Struct, frozen=True):
    """The lines that one fault cuts or, without `is_cut`, disturbs."""

    since_us: Micros
    until_us: Micros | None
    is_cut: bool
    pairs: tuple[Pair, ...]

    def is_on(self, moment: Micros) -> bool:
        """True while the fault is in force."""
        return self.since_us <= moment and (self.until_us is None or moment < self.until_us)


def change_at(track: Track, when: When) -> Change | None:
    """The change that is in force."""
    place = bisect_right(track, when, key=lambda change: change.when)
    return track[place - 1] if place else None


class Tracks:
    """Builds the tracks of a run on demand. With several ledgers, those of rights cover all, and the others one."""

    def __init__(self, run: RunFacts) -> None:
        self.run = run
        self.offices = tuple(run.profiles)
        self.calendar = run.calendar
        self.start = self.when(0)
        self.is_calendar = run.day != self.start[0]
        self.decided: dict[str, When] = {
            step: (one.decided_on, one.decided_us)
            for step, one in run.results.items()
            if one.decided_on is not None and one.decided_us is not None
        }

    def when(self, moment: Micros) -> When:
        """A time of the run with its date. A jump follows what causes it, so at its time the old date counts."""
        return self.calendar.on(moment - 1) if moment else self.calendar.marks[0][1], moment

    def reached(self, day: date) -> When:
        """When the calendar reached this date, or jumped over it."""
        marks = self.calendar.marks
        day = max(day, marks[0][1])
        place = bisect_right(marks, day, key=lambda mark: mark[1])
        since, first = marks[place - 1]
        moment = max(since, (since // DAY + (day - first).days) * DAY)
        return day, min(moment, self.run.end_us if place == len(marks) else marks[place][0])

    def _executions(self, right: str) -> Sequence[Executed]:
        if self.run.parts:
            return [record for record in self.run.events(EntryExecuted) if record[1].right == right]
        return self.run.executions.get(right, ())

    def owner(self, right: str) -> Subject:
        """Who owns the right in each office's copy of the ledger, until it has ended everywhere."""
        executions = self._executions(right)
        changes = list(self._owners(executions))
        ends = [track[-1] for track in _by_office(self._states(right)).values()]
        if ends and all(has_ended(one.code) for one in ends):
            end = max(ends, key=lambda one: one.when)
            # An office that is behind learns of an ending entry later, or never.
            entry = next((one.entry for at, one in executions if self.when(at) == end.when), None)
            learnt = {one.office: max(end.when, self.when(at)) for at, one in executions if one.entry == entry}
            since = learnt or {office: end.when for office, _ in changes}
            changes = [(office, one) for office, one in changes if office not in since or one.when < since[office]]
            changes += [(office, Change(when, end.code)) for office, when in since.items()]
        return Subject("owner", right, _by_office(changes))

    def _owners(self, executions: Sequence[Executed]) -> Iterator[tuple[OfficeId, Change]]:
        """A copy that loses an entry, by a rewrite or a refounding, shows the owners before it again."""
        run = self.run
        held: dict[OfficeId, list[EntryExecuted]] = {}
        changes: list[tuple[Micros, EntryExecuted | tuple[OfficeId, set[str]]]] = [*executions]
        for ledger in run.parts.values() or (run,):
            entries = {one.entry for _, one in executions} & ledger.taken_back.keys()
            changes += [
                (ledger.taken_back[one], (office, {one})) for one in sorted(entries) for office in ledger.profiles
            ]
            for at, event in ledger.events(Refounded):
                changes.append((at, (event.office, {one.entry for one in ledger.held.lost(event.step)})))
        for at, what in sorted(changes, key=itemgetter(0)):
            office = what[0] if isinstance(what, tuple) else what.office
            before = held.get(office, [])
            if isinstance(what, tuple):
                held[office] = [one for one in before if one.entry not in what[1]]
            elif what.owners and (not before or before[-1].owners != what.owners):
                held[office] = [*before, what]
            if held.get(office):
                last = held[office][-1]
                is_flawed = last.entry in run.contested or last.reference in run.flaws
                yield office, Change(self.when(at), "contested" if is_flawed else "owner", last.owners)
            elif before:
                yield office, Change(self.when(at), "gone")

    def status(self, rights: Sequence[str]) -> Subject:
        """State and owner in each office's own register, of the first of these rights that it has."""
        tracks: dict[str, Track] = {}
        for right in reversed(rights):
            owners = self.owner(right).tracks
            for office, states in _by_office(self._states(right)).items():
                tracks[office] = _by_office((office, one) for one in _with_owners(states, owners.get(office, ())))[
                    office
                ]
            for office, waiting in self._waiting_filings(right):
                if not (track := tracks.get(office, ())) or waiting.when < track[0].when:
                    tracks[office] = (waiting, *track)
        return Subject("status", rights[0], tracks)

    def _waiting_filings(self, right: str) -> Iterator[tuple[str, Change]]:
        run = self.run
        for step in run.steps_on(right):
            request = run.requests.get(step.id) if step.verb == "register" else None
            if request and run.ruling(step.id) != "refused" and run.waited(request) > AT_ONCE:
                yield step.office, Change((self.calendar.on(request.due_us), request.due_us), "filing-waits")

    def _states(self, right: str) -> Iterator[tuple[str, Change]]:
        executions = self._executions(right)
        for life in self.run.law.lives(right):
            own = [(self.when(at), one) for at, one in executions if one.signer == life.office]
            entered = {(when[0], one.status_after): when for when, one in reversed(own)}
            latest = own[0][0] if own else self.start
            for state, since in life.stays:
                day = date.fromisoformat(since)
                latest = max(latest, entered.get((day, state)) or self.reached(day))
                yield life.office, Change(latest, state)

    def effect(self, step: str, rows: Sequence[EffectShown]) -> Subject:
        """Whether the act binds others at each office; before that, the state of the right there."""
        entered, tracks = self.decided.get(step) or self.start, _by_office(self._states(rows[0].right))
        ends: dict[str, Change] = {self.run.steps[step].office or rows[0].recorded_at: Change(entered, "recorded")}
        for row in rows:
            since = date.fromisoformat(row.since) if row.since and self.is_calendar else entered[0]
            when = self.decided.get(row.act, entered)
            when = when if since == when[0] else self.reached(since)
            if over := dict(row.facts).get("on"):
                when = max(entered, self.reached(date.fromisoformat(over)))
            ends[row.office] = Change(when, _OF_EFFECT.get(standing(row), f"{standing(row)}-effect"))
        for office, end in ends.items():
            tracks[office] = (*(change for change in tracks.get(office, ()) if change.when < end.when), end)
        return Subject("effect", step, tracks)

    def ballot(self, motion: str) -> Subject:
        """Each office's ballot on the motion."""
        taken = (one for one in self.run.ballots if one.motion == motion and one.choice)
        changes = ((one.voter, Change(self.when(one.at_us), one.choice)) for one in taken)
        return Subject("ballot", motion, _by_office(changes))

    def ledger(self, split: Split) -> Subject:
        """The side of each honest office, from its first block at or above the height of the split."""
        changes, blocks = [], self.run.trace.only(BlockCommitted)
        reached = {
            block.office: at
            for at, block in reversed(blocks)
            if type(block) is BlockCommitted and block.height >= split.height
        }
        for number, side in enumerate(split.sides, 1):
            for office in side.offices:
                since = self.when(reached.get(office, split.at_us))
                changes += [(office, Change(self.start, "whole")), (office, Change(since, str(number)))]
        return Subject("ledger", "", _by_office(changes))

    def leader(self) -> Subject:
        """Where requests wait, and else who leads, unless the lead changes hands more often than a bar can show."""
        run, reigns = self.run, self.run.leadership.reigns
        spans = [(one.office, "leads", one.since, one.until) for one in (reigns if len(reigns) <= _MOST_REIGNS else ())]
        slow = (one for one in run.requests.values() if run.waited(one) > AT_ONCE)
        spans += [(one.office, "waits", one.due_us, one.decided_us) for one in slow]
        edges = sorted(
            (at, office, code, more)
            for office, code, since, until in spans
            for at, more in ((since, 1), (until, -1))
            if at is not None and at < run.end_us
        )
        changes = [(office, Change(self.start, "works")) for office in self.offices]
        open_spans = Counter[tuple[str, str]]()
        for at, office, code, more in edges:
            open_spans[office, code] += more
            shown = next((one for one in ("waits", "leads") if open_spans[office, one] > 0), "works")
            changes.append((office, Change(self.when(at), shown)))
        return Subject("leader", "", _by_office(changes))

    def lines(self) -> tuple[Lines, ...]:
        """The faults of lines that struck."""
        lines = []
        for span in self.run.faults:
            is_cut, pairs = find_affected_links(span.fault, span.targets, self.offices)
            if pairs:
                lines.append(Lines(span.from_us, span.ended_us, is_cut, pairs))
        return tuple(lines)

    def conditions(self) -> dict[str, Track]:
        """What is wrong with each office."""
        conditions = OfficeConditions(self.run.scenario)
        changes = [(office, Change(self.start, conditions.find_condition(office))) for office in self.offices]
        for at, event in self.run.trace.only(*conditions.watches):
            conditions.observe(event)
            when = self.when(at)
            changes += [(office, Change(when, conditions.find_condition(office))) for office in self.offices]
        return _by_office(changes)


def _with_owners(states: Track, owners: Track) -> Iterator[Change]:
    """The states, each with the owners of its time. An office that was behind shows the first owners that it got."""
    for when in sorted({one.when for one in (*states, *owners)}):
        if state := change_at(states, when):
            owner = change_at(owners, when) or next(iter(owners), state)
            code = "contested" if owner.code == "contested" and not has_ended(state.code) else state.code
            yield Change(when, code, () if has_ended(state.code) else owner.owners)


def _by_office(changes: Iterable[tuple[str, Change]]) -> dict[str, Track]:
    """The tracks, without changes that change nothing. Of changes at one moment, the last counts."""
    tracks: dict[str, list[Change]] = {}
    for office, change in changes:
        track = tracks.setdefault(office, [])
        if track and track[-1].when == change.when:
            track.pop()
        if (change.code, change.owners) != ((track[-1].code, track[-1].owners) if track else ("", ())):
            track.append(change)
    return {office: tuple(track) for office, track in tracks.items() if track}
