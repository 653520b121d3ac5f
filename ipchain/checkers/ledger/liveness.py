"""Checks that after the last fault the registers agree again and every request is decided.

Let T be the end of the last fault, or 60 s before the end of a run without faults. Let H be the greatest height
committed anywhere by T.

- Within 60 s after T, every running office holds the same blocks up to H, and has executed every request that was due
  there by T.
- Every request due after T, and at least 60 s before the end, is executed within 60 s.

An office that halted itself fails the check. An office in quarantine is exempt. A scenario may set another bound than
60 s. The check is not tested if a fault never ended, the run ended within 60 s after T, or nothing was requested or
committed by T.

With small blocks, requests queue up during a fault. A request therefore also gets the whole seconds that blocks need
for the requests ahead of it at T, or at its due time. A request whose deadline is after the end is not judged.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Collection, Iterator
from fractions import Fraction
from typing import Final

from ipchain.checkers.timeline import Heights, Quarantine
from ipchain.checkers.verdict import CheckCount, Handlers, TimedEvent, observation_sentence
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.names import MINUTE, SECOND, Height, Micros, OfficeId
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    OfficeHalted,
    OfficeStarted,
    OfficeStopped,
    OfficeUpgraded,
    Refounded,
    Requested,
    SchemaUnread,
    StepDecided,
    StoreOpened,
)
from ipchain.trace.copies import Copies
from ipchain.trace.events import NEW_STORE

BOUND_US: Final = MINUTE
"""How long the offices may take. Source: docs/scenario-format.md, built-in guarantees."""

Question = tuple[OfficeId, str]
"""A request: the office that received it, and its reference."""


class RegistersAgreeAfterFaults:
    """Every running office reaches in time what was committed, and decides what was asked.

    `entry_us` is how long blocks need for one entry when many wait (`scenario.capacity`). `forged` are the steps of
    a thief, who hands an entry in once: no office owes a decision on one that was lost.
    """

    __slots__ = (
        "_apart", "_asked", "_blocks", "_bound_us", "_decided_at", "_done", "_entry_us", "_faults", "_forged",
        "_halted", "_heights", "_on_ledger", "_quarantine", "_quiet_since", "_refused", "_stopped", "tally",
    )  # fmt: skip
    name: Final = "registers-agree-after-faults"
    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted,
        EntryExecuted,
        Copies,  # they tell nothing new here: an office reports its own entries in full
        FaultBegan,
        FaultEnded,
        OfficeHalted,
        OfficeStarted,
        OfficeStopped,
        Requested,
        StoreOpened,
        StepDecided,
        SchemaUnread,
        OfficeUpgraded,
        Refounded,
    )

    def __init__(
        self, bound_us: Micros = BOUND_US, entry_us: Fraction = Fraction(0), forged: Collection[str] = ()
    ) -> None:
        self._forged = forged
        self.tally = CheckCount()
        self._bound_us = bound_us
        self._entry_us = entry_us
        self._decided_at: list[Micros] = []
        """When each entry was executed first, in order."""
        self._faults: dict[str, Micros] = {}
        self._quiet_since: Micros | None = None
        self._heights = Heights()
        self._blocks: dict[Height, BlockCommitted] = {}
        """The block that was shown first at each height."""
        self._apart: tuple[BlockCommitted, BlockCommitted] | None = None
        """The first two that differ at one height."""
        self._quarantine = Quarantine()
        self._stopped: dict[OfficeId, Micros] = {}
        self._halted: dict[OfficeId, TimedEvent] = {}
        self._asked: dict[Question, TimedEvent] = {}
        self._done: defaultdict[OfficeId, dict[str, Micros]] = defaultdict(dict)
        self._on_ledger: defaultdict[OfficeId, dict[str, Height]] = defaultdict(dict)
        """Like `_done`, by the office that received the request, then by its reference."""
        self._refused: dict[str, Micros] = {}
        """Refused steps. A thief's refused step need not reach the ledger."""

    @property
    def handlers(self) -> Handlers:
        """Not stored: that cycle would keep the checker's tables in memory while a long run's report is written."""
        return {EntryExecuted: self._on_entry, BlockCommitted: self._on_block}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the progress of each office; `close` judges it."""
        if type(event) is EntryExecuted:
            self._on_entry(now, event)
        elif type(event) is BlockCommitted:
            self._on_block(now, event)
        elif type(event) is Requested:
            if event.verb not in ENTERS_NOTHING:
                self._asked[event.office, event.request] = (now, event)
        elif type(event) is StepDecided:
            if event.outcome == "refused":
                self._refused[event.step] = now
        elif type(event) is FaultBegan:
            self._faults[event.fault] = now
        elif type(event) is FaultEnded:
            self._faults.pop(event.fault, None)
            self._quiet_since = now
        elif isinstance(event, SchemaUnread | OfficeUpgraded | Refounded):
            self._on_setting(now, event)
        elif type(event) is StoreOpened:
            self._quarantine.observe(event)
            if event.row == NEW_STORE:
                self._quiet_since = now  # the loss of a store lasts until it is replaced
        elif type(event) is OfficeStarted:
            self._quarantine.observe(event)
            self._stopped.pop(event.office, None)
            self._heights.observe(now, event)
        elif type(event) is OfficeStopped:
            self._stopped[event.office] = now
        elif type(event) is OfficeHalted:
            self._halted.setdefault(event.office, (now, event))

    def _on_setting(self, now: Micros, event: SchemaUnread | OfficeUpgraded | Refounded) -> None:
        """An office that is late counts as a fault until its upgrade, and a refounding as the end of one."""
        late = f"upgrade {event.office}"
        if type(event) is SchemaUnread:
            self._faults[late] = now
        elif type(event) is Refounded or self._faults.pop(late, None) is not None:
            self._quiet_since = now

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.reason in KEY_FAULTS:
            return  # its office signs it again; a thief cannot
        if event.office == event.signer:
            self._done[event.signer].setdefault(event.reference, now)
        on_ledger = self._on_ledger[event.signer]
        if event.reference not in on_ledger:
            on_ledger[event.reference] = event.height
            self._decided_at.append(now)

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        self._heights.observe(now, event)
        first = self._blocks.setdefault(event.height, event)
        if first.block != event.block and self._apart is None:
            self._apart = (first, event)

    def close(self, end: Micros) -> None:
        """Judge heights and requests at the bound."""
        tally = self.tally
        since = end - self._bound_us if self._quiet_since is None else self._quiet_since
        if self._faults:
            tally.untested = observation_sentence("agree.fault-in-force", faults=tuple(self._faults))
            return
        if since < 0 or since + self._bound_us > end:
            tally.untested = observation_sentence("agree.too-short", since=max(since, 0), end=end, bound=self._bound_us)
            return
        height = self._heights.greatest_at(since)
        judged, late = 0, []
        for question, from_us, until_us in self._to_judge(since, end):
            judged += 1
            if self._is_late(question, until_us):
                late.append((question, from_us, until_us))
        running = [office for office in self._heights.offices if self._is_serving(office)]
        tally.checks = len(running) * (height > 0) + judged
        if not tally.checks:
            tally.untested = observation_sentence("agree.nothing-asked")
            return
        key = "agree.without-fault" if self._quiet_since is None else "agree.held"
        tally.held = observation_sentence(key, checks=tally.checks, bound=self._bound_us)
        bound = since + self._bound_us
        if self._apart is not None:
            first, other = self._apart
            offices = (first.office, other.office)
            tally.break_(bound, "agree.apart", offices, (), holders=offices, height=first.height)
        for office, (at, event) in sorted(self._halted.items()):
            tally.break_(bound, "agree.halted", (office,), ((at, event),), office=office, halted_at=at)
        for office in running:
            held = self._heights.of_office(office, bound)
            if held < height:
                tally.break_(
                    bound,
                    "agree.behind",
                    (office,),
                    (),
                    office=office,
                    held=held,
                    height=height,
                    since=since,
                    bound=self._bound_us,
                )
        for question, from_us, until_us in late:
            record = self._asked[question]
            due = record[0]
            key, facts = self._why_undecided(due, since)
            tally.break_(
                until_us,
                key,
                (question[0],),
                (record,),
                office=question[0],
                request=question[1],
                due=due,
                **facts,
                bound=until_us - from_us,
            )

    def _why_undecided(self, due: Micros, since: Micros) -> tuple[str, dict[str, object]]:
        if self._quarantine.offices:
            return "agree.without-vote", {"since": max(due, since), "silent": self._quarantine.offices}
        return ("agree.undecided", {"since": since}) if due <= since else ("agree.stalled", {})

    def _to_judge(self, since: Micros, end: Micros) -> Iterator[tuple[Question, Micros, Micros]]:
        """The requests that were executed or whose deadline passed, each with its start time and deadline."""
        asked_at = sorted(at for at, _ in self._asked.values())
        numerator, denominator = self._entry_us.as_integer_ratio()
        for question, (due, _) in self._asked.items():
            from_us = max(due, since)
            before = bisect_right(asked_at, due) - 1 - bisect_right(self._decided_at, from_us)
            queue_us = max(0, before) * numerator // (denominator * SECOND) * SECOND
            until_us = from_us + self._bound_us + queue_us
            if until_us - queue_us <= end and (until_us <= end or not self._is_late(question, end)):
                yield question, from_us, until_us

    def _is_late(self, question: Question, bound: Micros) -> bool:
        """Whether it was not executed by then. An office that got the entry back from its disk has executed it."""
        office, request = question
        if office in self._halted or not self._is_serving(office):
            return False
        done = self._done[office].get(request)
        if done is not None and done <= bound:
            return False
        height = self._on_ledger[office].get(request)
        if height is None and (request in self._forged or self._refused.get(request, bound + 1) <= bound):
            return False
        return height is None or self._heights.of_office(office, bound) < height

    def _is_serving(self, office: OfficeId) -> bool:
        return office not in self._stopped and office not in self._quarantine
