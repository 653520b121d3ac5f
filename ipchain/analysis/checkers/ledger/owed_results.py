"""Finds the results that offices owe besides the entries of their clients' requests, and when each was due.

- A query, a certificate and the check of a certificate are due at once.
- The answer to a designation is due after the office's review, also if it came over a link.
- The closing of a vote, or of a decision that waits for its date, is due at each member in its turn.

Not here: how long a result may take (`liveness`).
"""

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, try_decode_action
from ipchain.analysis.checkers.ledger.progress import NOT_YET, TrackedRequest
from ipchain.analysis.checkers.timeline import HeightTracker
from ipchain.analysis.metrics.ordinary_latency import estimate_ordinary_latency
from ipchain.analysis.metrics.quorum import Conditions, Phase
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    CalendarJumped,
    DecisionEnacted,
    DecisionScheduled,
    EntryExecuted,
    Event,
    MotionDecided,
    MotionOpened,
    OfficeStarted,
    PacketHeld,
    PacketTaken,
    RegisterShown,
    Requested,
    StepDecided,
)
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.office.obligations import CLOSE_TURN_US, MAX_CLOSE_RETRY_US, SUSPENDED
from ipchain.rights.actions import Extend
from ipchain.scenario.checking.step_dates import find_voting_days
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Certify, Query, Verify


class _Designation(Struct, gc=False):
    """An office's duty to answer. A division that takes over the office's part at once needs no answer."""

    office: OfficeId
    right: str
    designated_at: Micros
    height: Height
    is_certain: bool
    settled_at: Micros = NOT_YET
    answer_height: Height = 0


class _Deadline(Struct, gc=False):
    """The ledger time `due_at` at which a motion needs a block. `proposer` is the first to close it, if it is known."""

    motion: str
    known_at: Micros
    due_at: Micros
    proposer: OfficeId | None
    retry_at: Micros = 0
    settled_at: Micros = NOT_YET


class OwedResults:
    """Follows reads, designations and motions. Feed it the events of honest offices, and each entry only once."""

    watches: Final[tuple[type[Event], ...]] = (
        CalendarJumped, DecisionEnacted, DecisionScheduled, EntryExecuted, MotionDecided, MotionOpened, OfficeStarted,
        PacketHeld, PacketTaken, RegisterShown, Requested, StepDecided,
    )  # fmt: skip

    def __init__(self, scenario: Scenario) -> None:
        self._scenario = scenario
        self._voting_days = find_voting_days(scenario)
        self._read_acts = {
            step.id: step.act for step in scenario.steps if isinstance(step.act, Query | Certify | Verify)
        }
        self._reads: dict[str, TrackedRequest] = {}
        self._designations: list[_Designation] = []
        self._unanswered: dict[str, dict[OfficeId, _Designation]] = {}
        self._reviewed_packets: dict[str, _Designation] = {}
        self._divisions: set[str] = set()
        self._votes: dict[str, _Deadline] = {}
        self._waiting_decisions: dict[str, _Deadline] = {}
        self._jumps: list[tuple[Micros, date]] = [(0, date.min)]
        self._started_at: dict[OfficeId, Micros] = {}

    # ---- events ----------------------------------------------------------------------------------

    def observe(self, now: Micros, event: Event) -> None:
        """Note an event other than an entry."""
        match event:
            case Requested() if event.request in self._read_acts:
                self._reads[event.request] = TrackedRequest(now, event)
            case StepDecided() if read := self._reads.get(event.step):
                read.committed_at = min(read.committed_at, now)
            case PacketHeld() if event.packet not in self._reviewed_packets:
                review = _Designation(event.to_office, event.right, now, event.height, is_certain=True)
                self._reviewed_packets[event.packet] = review
            case PacketTaken() if held := self._reviewed_packets.get(event.packet):
                held.settled_at = min(held.settled_at, now)
                held.answer_height = event.height
            case MotionOpened():
                self._votes.setdefault(event.motion, _Deadline(event.motion, now, event.closes_at, event.proposer))
            case DecisionScheduled():
                self._waiting_decisions.setdefault(event.motion, _Deadline(event.motion, now, event.due_at, None))
            case MotionDecided() if deadline := self._votes.get(event.motion):
                deadline.settled_at = min(deadline.settled_at, now)
            case DecisionEnacted() if deadline := self._waiting_decisions.get(event.motion):
                deadline.settled_at = min(deadline.settled_at, now)
            case CalendarJumped():
                self._jumps.append((now, date.fromisoformat(event.to)))
            case OfficeStarted():
                self._started_at[event.office] = now
            case RegisterShown():
                for office, designation in self._unanswered.get(event.right, {}).items():
                    designation.is_certain |= event.office == office and office not in dict(event.statuses)
            case _:
                pass

    def observe_entry(self, now: Micros, event: EntryExecuted) -> None:
        """Note the designations that an entry makes or settles, and a closing that came too early."""
        if event.verb == "answer":
            self._note_answer(now, event)
        elif event.verb == "close":
            if deadline := self._waiting_decisions.get(event.right) or self._votes.get(event.right):
                deadline.retry_at = now + MAX_CLOSE_RETRY_US
        elif event.outcome in EFFECTIVE_OUTCOMES:
            if self._unanswered:
                self._settle_without_answer(now, event)
            if event.verb == "extend" or event.holdings:
                self._note_designations(now, event)

    def _note_designations(self, now: Micros, event: EntryExecuted) -> None:
        action = try_decode_action(event.body)
        offices = action.to if isinstance(action, Extend) else ()
        designations = [_Designation(office, event.right, now, event.height, is_certain=True) for office in offices]

        new_divisions = {name for name in event.rights if "/" in name} - self._divisions
        self._divisions |= new_divisions
        designations += (
            _Designation(holding.office, holding.right, now, event.height, is_certain=False)
            for holding in event.holdings
            if holding.right in new_divisions
        )

        for designation in designations:
            unanswered = self._unanswered.setdefault(designation.right, {})
            if designation.office not in unanswered:
                unanswered[designation.office] = designation
                self._designations.append(designation)

    def _note_answer(self, now: Micros, event: EntryExecuted) -> None:
        if event.reason in KEY_FAULTS or event.reason == SUSPENDED or event.outcome == "repeated":
            return  # the office must answer again
        if designation := self._unanswered.get(event.right, {}).pop(event.signer, None):
            designation.is_certain = True
            designation.settled_at = now
            designation.answer_height = event.height

    def _settle_without_answer(self, now: Micros, event: EntryExecuted) -> None:
        """End the designations that a written right has lost, or that may have become protected by silence."""
        last_jump_at, _ = self._jumps[-1]
        held = {(holding.right, holding.office) for holding in event.holdings}
        for right in event.rights or (event.right,):
            unanswered = self._unanswered.get(right, {})
            for office, designation in list(unanswered.items()):
                if (event.holdings and (right, office) not in held) or last_jump_at >= designation.designated_at:
                    unanswered.pop(office).settled_at = now

    # ---- results ---------------------------------------------------------------------------------

    def list_requests(self, phases: Sequence[Phase], heights: HeightTracker) -> list[TrackedRequest]:
        """List each result that fell due, as a request that was submitted then."""
        requests = (*self._iter_reads(phases), *self._iter_answers(phases, heights), *self._iter_closings(phases))
        return [request for request in requests if request.submitted_at < min(request.committed_at, phases[-1].until)]

    def _iter_reads(self, phases: Sequence[Phase]) -> Iterator[TrackedRequest]:
        """Yield the reads. A certificate waits for the vouchers of validators, which need their keys."""
        keyless = _list_phases_without(phases, lambda conditions: not conditions.key_faulted)
        for step, read in self._reads.items():
            obstacles = keyless if isinstance(self._read_acts[step], Certify) else ()
            due_at = _postpone(read.submitted_at, read.committed_at, obstacles)
            yield TrackedRequest(due_at, read.event, read.committed_at)

    def _iter_answers(self, phases: Sequence[Phase], heights: HeightTracker) -> Iterator[TrackedRequest]:
        """Yield the answers. A review begins anew when the office is back from a fault or a suspension."""
        reviews_us = {office.code: office.review_us for office in self._scenario.offices}
        designations = [designation for designation in self._designations if designation.is_certain]
        designations += self._reviewed_packets.values()
        offices = {designation.office for designation in designations}.intersection(reviews_us)
        obstacles = {office: _list_phases_without(phases, partial(_can_write, office)) for office in offices}
        for designation in designations:
            office = designation.office
            known_at = heights.find_time_reached(office, designation.height, designation.designated_at)
            if office not in offices or known_at is None:
                continue
            review_began_at = _postpone(known_at, designation.settled_at, obstacles[office])
            due_at = max(review_began_at, self._started_at.get(office, 0)) + reviews_us[office]
            event = Requested(f"answer/{designation.right}", False, office, "answer", designation.right, due_at)
            yield TrackedRequest(due_at, event, designation.settled_at, designation.answer_height)

    def _iter_closings(self, phases: Sequence[Phase]) -> Iterator[TrackedRequest]:
        """Yield the closings. Members take turns in the order of their codes, from the proposer on."""
        offices = sorted(office.code for office in self._scenario.offices)
        for deadline in (*self._votes.values(), *self._waiting_decisions.values()):
            expired_at = max(self._find_expiry(deadline), deadline.retry_at)
            if expired_at >= min(deadline.settled_at, phases[-1].until):
                continue

            turn_us = max(CLOSE_TURN_US, estimate_ordinary_latency(self._scenario))
            for index, office in enumerate(offices):
                turns = (index - offices.index(deadline.proposer)) % len(offices) if deadline.proposer else len(offices)
                obstacles = _list_phases_without(phases, partial(_can_write, office))
                due_at = _postpone(expired_at, deadline.settled_at, obstacles) + turns * turn_us
                event = Requested(f"close/{deadline.motion}", False, office, "close", deadline.motion, due_at)
                yield TrackedRequest(due_at, event, deadline.settled_at)

    def _find_expiry(self, deadline: _Deadline) -> Micros:
        """Find when the run reached the deadline, by its clock or by a jump that uses voting time."""
        due_at = self._scenario.clock.from_ledger_time(deadline.due_at)
        times = (max(jumped_at, due_at - self._voting_days.measure_until(day)) for jumped_at, day in self._jumps)
        return max(min(times), deadline.known_at)


def _can_write(office: OfficeId, conditions: Conditions) -> bool:
    is_sound = office in conditions.healthy or office in conditions.core - conditions.key_faulted
    return is_sound and office in conditions.writers


def _list_phases_without(phases: Sequence[Phase], is_met: Callable[[Conditions], bool]) -> list[Phase]:
    return [phase for phase in phases if not is_met(phase.conditions)]


def _postpone(due_at: Micros, settled_at: Micros, obstacles: Sequence[Phase]) -> Micros:
    """Postpone a due time to the end of the last obstacle that began before the result."""
    return max((due_at, *(phase.until for phase in obstacles if phase.since < settled_at)))
