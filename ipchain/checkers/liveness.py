"""After the last fault the registers agree again, and everything asked for is decided.

The statement, exactly. T is the moment the last fault ended; in a run without faults, 60 s before its end.
H is the greatest height committed anywhere by T. Within 60 s after T every office that is not stopped holds
the ledger up to H, and every request that was due by T at such an office is executed there. Work goes on from
then: every request due after T, and 60 s or more before the end, is executed within 60 s of being due. An
office that halted itself never gets there; one in quarantine is asked for nothing. Not tested: a fault that never
ended, a run that ended within 60 s after T, and one in which nothing was asked or committed by T. Who writes the
guarantee down may give another time.

Where blocks are small, requests queue up while a fault lasts, and the queue needs time of its own. So a request also
gets the whole seconds that blocks need for those that were asked before it and still waited at T, or when it was due.
One whose time is not over at the end is not judged.

Offices that hold as many blocks do not agree when the blocks are others.

Not here: how long it took (`measure`), and that ledgers are one at every moment (`ledgers`).
"""

from bisect import bisect_right
from fractions import Fraction
from typing import Final

from ipchain.checkers.timeline import Heights, Quarantine
from ipchain.checkers.verdict import CheckCount, Record, say
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.names import MINUTE, SECOND, Height, Micros, OfficeId
from ipchain.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    OfficeHalted,
    OfficeStarted,
    OfficeStopped,
    Requested,
    StepDecided,
    StoreOpened,
)

BOUND_US: Final = MINUTE
"""How long the offices may take. Source: docs/scenario-format.md, built-in guarantees."""

ENTERS_NOTHING: Final = frozenset(("certify", "verify", "disclose", "query"))
"""Verbs that an office answers from its own copy: they never stand on the ledger."""

Question = tuple[OfficeId, str]
"""A request: the office it was handed in at, and its reference."""


class RegistersAgreeAfterFaults:
    """Every running office reaches in time what was committed, and decides what was asked.

    `entry_us` is how long blocks need for one entry when many wait (`scenario.capacity`).
    """

    __slots__ = (
        "_apart", "_asked", "_blocks", "_bound_us", "_decided_at", "_done", "_entry_us", "_faults", "_halted",
        "_heights", "_on_ledger", "_quarantine", "_quiet_since", "_refused", "_stopped", "tally",
    )  # fmt: skip
    name: Final = "registers-agree-after-faults"
    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted,
        EntryExecuted,
        FaultBegan,
        FaultEnded,
        OfficeHalted,
        OfficeStarted,
        OfficeStopped,
        Requested,
        StoreOpened,
        StepDecided,
    )

    def __init__(self, bound_us: Micros = BOUND_US, entry_us: Fraction = Fraction(0)) -> None:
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
        self._halted: dict[OfficeId, Record] = {}
        self._asked: dict[Question, Record] = {}
        self._done: dict[Question, Micros] = {}
        self._on_ledger: dict[Question, Height] = {}
        self._refused: dict[str, Micros] = {}
        """Steps that were refused; of a thief, so that nothing of it need reach the ledger."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note how far everybody is; the judgement comes at the end."""
        if type(event) is EntryExecuted:
            if event.reason in KEY_FAULTS:
                return  # its office signs it again; a thief cannot
            question = (event.signer, event.reference)
            if event.office == event.signer:
                self._done.setdefault(question, now)
            if question not in self._on_ledger:
                self._on_ledger[question] = event.height
                self._decided_at.append(now)
        elif type(event) is BlockCommitted:
            self._heights.observe(now, event)
            first = self._blocks.setdefault(event.height, event)
            if first.block != event.block and self._apart is None:
                self._apart = (first, event)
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
        elif type(event) is StoreOpened:
            self._quarantine.observe(event)
        elif type(event) is OfficeStarted:
            self._quarantine.observe(event)
            self._stopped.pop(event.office, None)
            self._heights.observe(now, event)
        elif type(event) is OfficeStopped:
            self._stopped[event.office] = now
        elif type(event) is OfficeHalted:
            self._halted.setdefault(event.office, (now, event))

    def close(self, end: Micros) -> None:
        """Judge heights and requests at the bound."""
        tally = self.tally
        since = end - self._bound_us if self._quiet_since is None else self._quiet_since
        if self._faults:
            tally.untested = say("agree.fault-in-force", faults=tuple(self._faults))
            return
        if since < 0 or since + self._bound_us > end:
            tally.untested = say("agree.too-short", since=max(since, 0), end=end, bound=self._bound_us)
            return
        height = self._heights.greatest_at(since)
        asked = self._to_judge(since, end)
        running = [office for office in self._heights.offices if self._is_at_work(office)]
        tally.checks = len(running) * (height > 0) + len(asked)
        if not tally.checks:
            tally.untested = say("agree.nothing-asked")
            return
        key = "agree.without-fault" if self._quiet_since is None else "agree.held"
        tally.held = say(key, checks=tally.checks, bound=self._bound_us)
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
        for question, from_us, until_us in asked:
            if self._is_late(question, until_us):
                record = self._asked[question]
                due = record[0]
                key, moments = ("agree.undecided", {"since": since}) if due <= since else ("agree.stalled", {})
                tally.break_(
                    until_us,
                    key,
                    (question[0],),
                    (record,),
                    office=question[0],
                    request=question[1],
                    due=due,
                    **moments,
                    bound=until_us - from_us,
                )

    def _to_judge(self, since: Micros, end: Micros) -> list[tuple[Question, Micros, Micros]]:
        """The requests that had their time, or needed less: from when on it counts, and until when it lasts."""
        asked_at = sorted(at for at, _ in self._asked.values())
        found: list[tuple[Question, Micros, Micros]] = []
        for question, (due, _) in self._asked.items():
            from_us = max(due, since)
            before = bisect_right(asked_at, due) - 1 - bisect_right(self._decided_at, from_us)
            queue_us = int(max(0, before) * self._entry_us) // SECOND * SECOND
            until_us = from_us + self._bound_us + queue_us
            if until_us - queue_us <= end and (until_us <= end or not self._is_late(question, end)):
                found.append((question, from_us, until_us))
        return found

    def _is_late(self, question: Question, bound: Micros) -> bool:
        """Whether it was not executed by then. An office that got the entry back from its disk has executed it."""
        office, request = question
        if office in self._halted or not self._is_at_work(office):
            return False
        done = self._done.get(question)
        if done is not None and done <= bound:
            return False
        height = self._on_ledger.get(question)
        if height is None and self._refused.get(request, bound + 1) <= bound:
            return False
        return height is None or self._heights.of_office(office, bound) < height

    def _is_at_work(self, office: OfficeId) -> bool:
        return office not in self._stopped and office not in self._quarantine
