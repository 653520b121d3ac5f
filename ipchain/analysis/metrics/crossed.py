"""Finds crossed entries: those whose outcome differs because an update ("news") from another ledger had not arrived.

Each entry is judged again on a reference ledger: a single ledger that has all offices, and every item of a shared
record as its keeper had it at that moment. No entry is undone there either. Before the law edition 2027-01 the trace
has no items, so the reference ledger keeps only what it would have entered itself.

The background load is not judged, nor are refusals that only a link between ledgers can give (`title-elsewhere`).
"""

from collections.abc import Callable, Iterable
from datetime import date
from functools import partial
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.analysis.metrics.legal_calendar import build_legal_calendar
from ipchain.analysis.metrics.news import ChangePropagation
from ipchain.analysis.metrics.replayed_registers import BARRING_REASONS
from ipchain.foundation.names import Digest, Height, Micros, OfficeId, RightId
from ipchain.foundation.trace import (
    CalendarJumped,
    DecisionEnacted,
    EntryExecuted,
    Event,
    ItemsKept,
    OnLedger,
    PacketSent,
    PacketTaken,
    ProofCarried,
    StepDecided,
)
from ipchain.interop.exchange import FORMAL_REFUSALS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import VERBS, License
from ipchain.rights.linked_ledgers import crossing, requests
from ipchain.rights.linked_ledgers.record_items import decode_items, list_deposits_in
from ipchain.rights.linked_ledgers.shared_record import SharedRecord
from ipchain.rights.office_law.calendar import compute_latest_legal_date
from ipchain.rights.office_law.reasons import LINK_REASONS
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import AcceptedWithoutRight, Entered, Refused, RuleContext, Ruling
from ipchain.rights.register import Registers
from ipchain.rights.view import EntryAt, Owners
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.data.law_editions import load_adopted_profiles
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Move, Recognise, Step

_NON_LEGAL_REASONS: Final = frozenset({*LINK_REASONS, *FORMAL_REFUSALS, *BARRING_REASONS, "number-taken"}) - {
    "order-of-court"
}

_MISSING_DATA_REASONS: Final = frozenset({"unknown-right", "entry-unknown", "unknown-deposit"})
"""Refusals that only show what the reference ledger lacks: data from the load or an import, or an entry it refused."""

PROPAGATION_EVENTS: Final = (OnLedger, CalendarJumped, StepDecided, ProofCarried)
"""The events that `PropagationEffects` reads."""

_Judge = Callable[[], Ruling | AcceptedWithoutRight]


class JudgedOutcome(Struct, frozen=True):
    """The outcome of a request.

    `status` is `committed`, `pending` or `refused`; `reason` codes a refusal or a failed claim.

    A recorded assignment also has the resulting `owners`, because it may transfer the whole right or split off a part.
    """

    status: str
    reason: str = ""
    owners: Owners = ()


class CrossedEntry(Struct, frozen=True):
    """A request that was judged at `office` before an update from another ledger was known there.

    `reference` identifies the request, and `update_reference` the one that caused the update. `reference_outcome` is
    the outcome on the reference ledger. `arrived_at` is when the update came; None if it never did.
    """

    reference: str
    right: str
    ledger: str
    office: OfficeId
    at: Micros
    outcome: JudgedOutcome
    reference_outcome: JudgedOutcome
    update_reference: str
    update_ledger: str
    arrived_at: Micros | None = None


class _AppliedRequest(Struct, frozen=True):
    """A request that changed a right on `ledger`, and that right before the change."""

    ledger: str
    reference: str
    right_id: RightId
    right_before: Right | None


class PropagationEffects:
    """The effects of the delay with which updates travel between the ledgers of a run.

    `compared_entries` has the time and office of every entry that was compared with the reference ledger.
    """

    def __init__(self, scenario: Scenario, records: Iterable[tuple[Micros, Event]]) -> None:
        records = [record for record in records if isinstance(record[1], PROPAGATION_EVENTS)]
        self.propagation: Final = ChangePropagation(scenario)
        self.compared_entries: Final[list[tuple[Micros, OfficeId]]] = []
        self._scenario = scenario
        self._start = find_latest_start_date(scenario)
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._reference = Registers(dict(self._profiles), {}, courts=scenario.courts)
        jumps = [(now, event) for now, event in records if type(event) is CalendarJumped]
        self._calendar = build_legal_calendar(scenario.calendar, jumps)
        self._licence_step_of = {
            step.id: step.act.entry_of for step in scenario.steps if isinstance(step.act, Recognise)
        }
        """By step that asks for the recognition of a licence: the step that first recorded that licence."""
        self._unsent_moves = {step.id: step for step in scenario.steps if isinstance(step.act, Move)}
        self._ledger_dates: dict[str, date] = {}
        self._carried_at: dict[tuple[str, str], Micros] = {}
        self._shared_records: dict[str, SharedRecord] = {}
        self._applied_requests: dict[str, list[_AppliedRequest]] = {}
        self._licences: dict[str, tuple[License, Right, Digest]] = {}
        """By reference: a recorded licence, the right as it was then, and the licence's entry."""
        self._sent_packets: dict[str, PacketSent] = {}
        self._ambiguous_ids: set[str] = set()
        """The ids under which two ledgers have filed different rights."""
        self._crossed_entries: list[tuple[CrossedEntry, RightId]] = []

        for now, event in records:
            self.propagation.observe(now, event)
            if type(event) is OnLedger and getattr(event.seen, "right", "") not in self._ambiguous_ids:
                self._observe(now, event.ledger, event.seen)
            elif type(event) is ProofCarried:
                self._carried_at[event.ledger, event.reference] = now
            elif type(event) is StepDecided:
                step = self._unsent_moves.pop(event.step, None)
                if step is not None:
                    self._check_refused_move(now, step, event.reason)

        self.crossed_entries: Final = tuple(
            replace(
                entry,
                arrived_at=self._find_arrival(entry.update_ledger, right_id, entry.update_reference, entry.ledger),
            )
            for entry, right_id in self._crossed_entries
        )

    def _observe(self, now: Micros, ledger: str, event: Event) -> None:
        # A proof bears the date on which it was submitted, although the calendar may have jumped since.
        carried_at = self._carried_at.get((ledger, getattr(event, "reference", "")))
        if carried_at is not None or type(event) is PacketTaken:
            self._ledger_dates[ledger] = self._find_date_before(carried_at or now, ledger)

        if type(event) is EntryExecuted and event.verb in VERBS and event.outcome != "repeated":
            self._check_entry(now, ledger, event)
        elif type(event) is PacketSent:
            self._sent_packets[event.packet] = event
            self._unsent_moves.pop(event.reference.partition("/to/")[0], None)
        elif type(event) is PacketTaken:
            is_known = event.packet in self._sent_packets and self._reference.right(RightId(event.right))
            if is_known and event.reason not in _NON_LEGAL_REASONS:
                self._check_packet(now, ledger, self._sent_packets[event.packet], event)
        elif type(event) is ItemsKept:
            self._apply_items(event)
        elif type(event) is DecisionEnacted and not event.obstacle:
            offices = next(candidate.offices for candidate in self._scenario.ledgers if candidate.name == ledger)
            if adopted := load_adopted_profiles(event.concerns, offices):
                self._profiles |= adopted
                self._reference.change_law(dict(self._profiles))

    def _find_date_before(self, moment: Micros, ledger: str) -> date:
        """Return the ledger's date after an entry that was signed just before this moment."""
        return max(self._ledger_dates.get(ledger, date.min), self._calendar.date_at(max(0, moment - 1)))

    def _apply_items(self, event: ItemsKept) -> None:
        """Give the reference ledger the items that their keeper wrote, whatever it would have written itself."""
        right_id = RightId(event.right)
        current_right = self._reference.right(right_id)
        items = decode_items(event.items)
        for deposit in list_deposits_in(right_id, items):
            self._reference.deposits.put(deposit)
            if not deposit.right:
                return

        record = self._shared_records.setdefault(right_id, SharedRecord(""))
        newer_items = [item for item in items if record.is_newer_version(item)]
        right = record.merge(right_id, newer_items, current_right, self._reference.regions)
        history = right.history or (_build_position(event.height, "", ""),)
        self._reference.put_right(replace(right, cross_ledger=None, history=history))

    # ---- entries and packets ---------------------------------------------------------------------

    def _check_entry(self, now: Micros, ledger: str, event: EntryExecuted) -> None:
        """Compare the outcome of an executed entry with its outcome on the reference ledger."""
        if event.reason in BARRING_REASONS:
            return

        parsed = parse_entry(SignedTransaction(event.body, event.signature))
        latest_ordinal = date.max.toordinal() if self._start is None else compute_latest_legal_date(self._start, now)
        entry_date = date.fromordinal(max(1, min(parsed.legal_date, latest_ordinal)))
        today = max(self._ledger_dates.get(ledger, date.min), entry_date)
        self._ledger_dates[ledger] = today

        right_before = self._reference.right(RightId(event.right))
        is_final = event.outcome == "committed"
        if event.verb == "register" and is_final and right_before is not None:
            self._ambiguous_ids.add(event.right)
            return

        position = _build_position(event.height, event.entry, event.signer)
        judge = partial(self._reference.dry_run, parsed, position, today)
        names = (event.right, getattr(parsed.action, "transforms", ""), getattr(parsed.action, "priority_of", ""))
        right_ids = [RightId(name) for name in names if name]
        is_assignment = event.verb == "assign" and is_final
        outcome = JudgedOutcome(event.outcome, event.reason, event.owners if is_assignment else ())
        self._compare(now, ledger, event.reference, event.signer, outcome, judge, right_ids)

        if isinstance(parsed.action, License) and is_final and right_before is not None:
            self._licences[event.reference] = parsed.action, right_before, parsed.entry

    def _check_packet(self, now: Micros, ledger: str, sent: PacketSent, taken: PacketTaken) -> None:
        """Compare the outcome of a packet from another ledger with its outcome on the reference ledger."""
        if taken.kind not in {"extension", "licence", "title"} or taken.to_office not in self._profiles:
            return

        right_id = RightId(taken.right)
        reference = sent.reference.partition("/to/")[0]
        self._reference.begin_day(self._ledger_dates[ledger])
        position = _build_position(taken.height, taken.entry, taken.to_office)
        judge = partial(self._judge_packet, right_id, reference, sent, position)
        outcome = JudgedOutcome("refused" if taken.reason else "committed", taken.reason)
        self._compare(now, ledger, reference, taken.to_office, outcome, judge, [right_id])

    def _check_refused_move(self, now: Micros, step: Step, reason: str) -> None:
        """Check a step that moves a title to another ledger, and that its own ledger refused."""
        move = step.act
        assert isinstance(move, Move), step

        def judge() -> Ruling:
            right = self._reference.right(move.right)
            case = self._reference.build_rule_context(move.at_office, _build_position(Height(0), "", ""))
            if right is None:
                return Refused("unknown-right")
            refusal = requests.check_title_departure(right, move.to_office, case)
            return Refused(refusal) if refusal else Entered(right)

        self._reference.begin_day(self._find_date_before(now, step.ledger))
        self._compare(now, step.ledger, step.id, move.at_office, JudgedOutcome("refused", reason), judge, [move.right])

    def _judge_packet(self, right_id: RightId, reference: str, sent: PacketSent, position: EntryAt) -> Ruling:
        """Judge a packet as the answer, licence or assignment that it would be on a single ledger."""
        right = self._reference.right(right_id)
        case = self._reference.build_rule_context(sent.to_office, position)
        assert right is not None, right_id

        if sent.kind == "licence":
            original = self._licences.get(self._licence_step_of.get(reference, ""))
            ruling = Refused("entry-unknown") if original is None else _judge_recognition(*original, right, case)
        elif sent.kind == "title":
            ruling = requests.judge_title_arrival(right, case, self._reference).ruling
        else:
            if not right.find_designation(sent.to_office):  # an older edition of the law records no designation
                right = replace(
                    right, pending_designations=(*right.pending_designations, Designation(sent.to_office, case.today))
                )
            ruling = requests.judge_request("extension", right, None, None, case, self._reference).ruling
        return Refused(ruling.reason) if ruling.reason else ruling

    def _compare(
        self,
        now: Micros,
        ledger: str,
        reference: str,
        office: OfficeId,
        outcome: JudgedOutcome,
        judge: _Judge,
        right_ids: list[RightId],
    ) -> None:
        """Judge a request on the reference ledger, note it if it is crossed, and apply it there.

        `right_ids` are its own right, followed by the other rights that it reads.
        """
        right_id = right_ids[0]
        ruling = judge()
        right_before = self._reference.right(right_id)
        expected = _build_outcome(ruling, outcome)
        self.compared_entries.append((now, office))

        if _differs_in_law(outcome, expected):
            update = self._cause(ledger, judge, expected, right_ids)
            if update is not None:
                entry = CrossedEntry(
                    reference, right_id, ledger, office, now, outcome, expected, update.reference, update.ledger
                )
                self._crossed_entries.append((entry, update.right_id))

        is_accepted = outcome.status != "refused"
        if is_accepted or (right_before is not None and right_before.find_designation(office)):
            undivided_id = right_id.partition("/")[0]
            request = _AppliedRequest(ledger, reference, right_id, right_before)
            self._applied_requests.setdefault(undivided_id, []).append(request)
        if not is_accepted:
            return

        if not isinstance(ruling, Refused) and ruling.deposit:
            self._reference.deposits.put(ruling.deposit)
        if isinstance(ruling, Entered):
            for right in filter(None, (ruling.right, ruling.divided_right, *ruling.released_rights)):
                self._reference.put_right(replace(right, cross_ledger=None))

    def _cause(
        self, ledger: str, judge: _Judge, expected: JudgedOutcome, right_ids: list[RightId]
    ) -> _AppliedRequest | None:
        """Find the request of another ledger that explains the difference, among those this ledger has not received.

        That is the last one without which the outcome changes, or else the first. None if all have been received.
        """
        unreceived = []
        for right_id in right_ids:
            for request in self._applied_requests.get(right_id.partition("/")[0], ()):
                if request.ledger == ledger:
                    continue
                if self._find_arrival(request.ledger, request.right_id, request.reference, ledger) is None:
                    unreceived.append(request)

        for request in reversed(unreceived):
            if request.right_before is None:
                continue
            current_right = self._reference.right(request.right_id)
            if current_right is None:
                continue
            self._reference.put_right(request.right_before)
            outcome_without = _build_outcome(judge(), expected)
            self._reference.put_right(current_right)
            if outcome_without != expected:
                return request
        return unreceived[0] if unreceived else None

    def _find_arrival(self, sender: str, right_id: str, reference: str, ledger: str) -> Micros | None:
        """Return when `ledger` received what a request wrote on the ledger `sender`; None if it has not."""
        changes = self.propagation.changes
        change = changes.get((sender, right_id, reference))
        if change is None:
            # What a request wrote before its right was shared travels with the first items of the right.
            of_right = (change for change in changes.values() if (change.ledger, change.right) == (sender, right_id))
            change = next(of_right, None)
        return None if change is None else self.propagation.find_arrival_time(change, ledger)


def _differs_in_law(outcome: JudgedOutcome, expected: JudgedOutcome) -> bool:
    """Return whether an outcome differs from that on the reference ledger for a reason of law."""
    if outcome == expected:
        return False
    if outcome.reason == "unknown-right" and expected.reason == "no-part-here":
        return False  # both say that the office does not have the right
    if expected.reason in _MISSING_DATA_REASONS:
        return False
    return _NON_LEGAL_REASONS.isdisjoint((outcome.reason, expected.reason))


def _judge_recognition(
    original: License, original_right: Right, entry: Digest, right: Right, case: RuleContext
) -> Ruling:
    """Judge the recordal of a licence in a further register, by the owners at the time of its first recordal."""
    recorded_licence = next((licence for licence in right.licences if licence.entry == entry), None)
    if recorded_licence is None:
        return Refused("entry-unknown")
    return requests.judge_recognition(
        original, crossing.build_licence_terms(recorded_licence), original_right.title, right, case
    ).ruling


def _build_outcome(ruling: Ruling | AcceptedWithoutRight, compared_with: JudgedOutcome) -> JudgedOutcome:
    """Turn a ruling into an outcome. It includes the owners if the outcome to compare it with has any."""
    if isinstance(ruling, Refused):
        return JudgedOutcome("refused", ruling.reason)
    if isinstance(ruling, AcceptedWithoutRight):
        return JudgedOutcome("committed")
    return JudgedOutcome(
        ruling.outcome, ruling.reason, ruling.right.title.list_owners() if compared_with.owners else ()
    )


def _build_position(height: Height, entry: str, office: str) -> EntryAt:
    return EntryAt(height, 0, Digest(bytes.fromhex(entry)), OfficeId(office))
