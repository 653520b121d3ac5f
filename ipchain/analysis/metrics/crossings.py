"""Lists the exchanges of a run ("crossings"), and the layer of interoperability that stopped each, if any.

An exchange between offices is one of:
- a designation, at each office that an extension names and that must answer it;
- a request that rests on another office's entry: a priority claim, or a dealing in a right that was filed there;
- a certificate, at an office that did not issue it;
- a motion, ballot or closing, which goes to all other members and counts at the office that submits it;
- a request to another ledger, which travels as a packet (`metrics.packets`) and counts on both ledgers.

Any other request is domestic. It is listed too, but can fail only the technical layer.

A request, motion or ballot is delivered when its own office executes or answers it; a designation when the designated
office executes the extension. Delivery after more than 10 s fails the technical layer, whatever the outcome. An
undelivered crossing younger than 10 s is left out. An answer to a designation that takes longer than the review time
plus 10 s fails the organisational layer. The reason of a refusal decides its layer (`interop.layers`).

The semantic layer also checks that the office can record the shares of several owners, and that a certified status
means the same at the checking office. If that is unknown, the layer is unjudged, not passed.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct, field

from ipchain.analysis.metrics.exchange_limits import PASSED, Stop, judge_exchange, judge_refusal
from ipchain.analysis.metrics.ordinary_latency import LONG_WAIT_US
from ipchain.analysis.metrics.packets import PacketJourneys
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.errors import EncodingError
from ipchain.foundation.names import Digest, Micros, OfficeId
from ipchain.foundation.trace import (
    NEVER,
    AdmissionRefused,
    CertificateChecked,
    EntryExecuted,
    Event,
    Lost,
    OnLedger,
    QuietSkipped,
    Rejected,
    Requested,
    Sent,
    StepDecided,
)
from ipchain.foundation.trace.packed_messages import PackedMessages
from ipchain.governance.motions import VERBS as GOVERNANCE_VERBS
from ipchain.interop import layers
from ipchain.interop.layers import HARMLESS_REASONS, LAYER_OF, ExchangeOutcome, Layer, ReasonFamily
from ipchain.interop.office_pairs import ExchangePartner, build_partner
from ipchain.interop.record_form import FieldSupport
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.obligations import format_answer_reference
from ipchain.rights.actions import DEPOSIT_VERBS, VERBS, Answer, Extend, decode_action
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.scenario.data.standards import Standards
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Certify, Register, Verify

CrossingKind = Literal["request", "designation", "certificate", "motion", "packet"]

_KINDS: Final = {kind.value: kind for kind in Kind}
_DEALING_VERBS: Final = frozenset({"assign", "license", "record"})


class Crossing(Struct, frozen=True):
    """One exchange with `receiver`. `outcome` is its result by layer; `reason` is the code that stopped it, or empty.

    `request` is the reference of the request or entry. `sender` is the sending office, or the receiver itself for a
    domestic request or a motion. `is_domestic` is true if no other office takes part.
    """

    kind: CrossingKind
    request: str
    verb: str
    sender: OfficeId
    receiver: OfficeId
    outcome: ExchangeOutcome
    reason: str = ""
    is_domestic: bool = False


class _Extension(Struct):
    """An extension that took effect, with the time at which each office executed it."""

    event: EntryExecuted
    designated_offices: tuple[OfficeId, ...]
    executed_at: dict[OfficeId, Micros] = field(default_factory=dict)


class _TraceIndex:
    """The requests, extensions, answers, certificates and motions in a trace."""

    def __init__(self, records: Iterable[tuple[Micros, Event]]) -> None:
        self.requests: dict[tuple[OfficeId, str], Requested] = {}
        """By office and reference: each request."""
        self.executions: dict[tuple[OfficeId, str], tuple[Micros, EntryExecuted]] = {}
        """By office and reference: when that office executed its own entry."""
        self.steps: dict[str, tuple[Micros, StepDecided]] = {}
        self.extensions: dict[str, _Extension] = {}
        self.motions: dict[str, tuple[Micros, EntryExecuted]] = {}
        """By digest: when an office first executed its own motion, ballot or closing."""
        self.statuses: dict[tuple[str, OfficeId], tuple[str, str]] = {}
        """By right and register: the kind of the right, and its status there so far."""
        self.statuses_at_check: dict[str, Mapping[tuple[str, OfficeId], tuple[str, str]]] = {}
        """By step that checked a certificate: the `statuses` of its right at that moment."""
        self.origins: dict[str, OfficeId] = {}
        """By right: the office at which it was filed."""
        self.assignment_offices: dict[tuple[OfficeId, str], OfficeId] = {}
        """By office and reference of a `record`: the office that entered the latest assignment before it."""
        self._latest_assignment_offices: dict[str, OfficeId] = {}
        self.end: Micros = 0

        for now, event in records:
            self.end = now
            if type(event) is EntryExecuted:
                self._add_entry(now, event)
            elif type(event) is Requested:
                self._add_request(event)
            elif type(event) is StepDecided:
                self.steps[event.step] = (now, event)
            elif type(event) is CertificateChecked:
                self.statuses_at_check[event.step] = {
                    key: status for key, status in self.statuses.items() if key[0] == event.right
                }

    def _add_request(self, request: Requested) -> None:
        key = (request.office, request.request)
        self.requests.setdefault(key, request)
        if request.verb == "record" and request.right in self._latest_assignment_offices:
            self.assignment_offices.setdefault(key, self._latest_assignment_offices[request.right])

    def _add_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.outcome == "repeated" or event.reason in KEY_FAULTS:
            return  # an entry under a key that has ended is signed again
        if event.verb == "register" and event.outcome in EFFECTIVE_OUTCOMES:
            self.origins[event.right] = event.signer
        if event.verb == "assign" and event.outcome in EFFECTIVE_OUTCOMES:
            self._latest_assignment_offices[event.right] = event.signer
        if event.verb == "extend" and event.outcome in EFFECTIVE_OUTCOMES:
            extension = self.extensions.get(event.entry)
            if extension is None:
                extension = self.extensions[event.entry] = _Extension(event, _read_designated_offices(event))
            extension.executed_at.setdefault(event.office, now)
        if event.office != event.signer:
            return
        if event.verb in GOVERNANCE_VERBS:
            self.motions.setdefault(event.entry, (now, event))
        elif event.outcome in EFFECTIVE_OUTCOMES:
            self.statuses[event.right, event.register] = (event.kind, event.status_after)
        self.executions.setdefault((event.signer, event.reference), (now, event))

    def find_answer_to(self, request: Requested) -> tuple[Micros, str] | None:
        """Find when a request for an entry was decided, and the reason of a refusal. None if it never was."""
        if execution := self.executions.get((request.office, request.request)):
            executed_at, entry = execution
            return executed_at, entry.reason
        if request.request in self.steps:
            decided_at, decision = self.steps[request.request]
            if decision.reason in LAYER_OF[ReasonFamily.RIGHTS]:  # refused before it reached the ledger, like a thief's
                return decided_at, decision.reason
        return None

    def is_refused_without_entry(self, request: Requested) -> bool:
        """Return whether the step was refused before it reached the ledger, like a disclosure with a wrong code."""
        if (request.office, request.request) in self.executions or request.request not in self.steps:
            return False
        _, decision = self.steps[request.request]
        return decision.outcome == "refused"


def list_crossings(
    scenario: Scenario,
    records: Iterable[tuple[Micros, Event]],
    standards: Standards,
    link_records: Sequence[tuple[Micros, Event]] = (),
) -> tuple[Crossing, ...]:
    """List all crossings of a ledger: requests in order, then designations, packets, certificates and motions.

    `link_records` is the trace between the ledgers, if there are several.
    """
    trace = _TraceIndex(records)
    partners = _Partners(scenario.whole, standards)
    return (
        *_list_requests(trace, scenario, link_records),
        *_list_designations(trace, scenario, partners),
        *_list_packets(link_records, scenario, partners),
        *_list_certificates(trace, scenario, partners),
        *_list_motions(trace, is_domestic=len(scenario.offices) == 1),
    )


# ---- requests -----------------------------------------------------------------------------------


def _list_requests(
    trace: _TraceIndex, scenario: Scenario, link_records: Sequence[tuple[Micros, Event]]
) -> Iterator[Crossing]:
    origins = _find_origins_on_all_ledgers(link_records) | trace.origins
    first_filings = {step.id: step.act.priority_of for step in scenario.steps if isinstance(step.act, Register)}
    for (office, reference), request in trace.requests.items():
        if request.verb in DEPOSIT_VERBS and trace.is_refused_without_entry(request):
            continue
        if request.verb in VERBS or request.verb in DEPOSIT_VERBS:
            answer = trace.find_answer_to(request)
        elif request.verb in {"certify", "query"}:
            decision = trace.steps.get(reference)
            answer = None if decision is None else (decision[0], decision[1].reason)
        else:
            continue
        stop = _judge_answer(answer, request.due, trace.end, ReasonFamily.RIGHTS)
        if stop is None:
            continue

        underlying_right = request.right if request.verb in _DEALING_VERBS else first_filings.get(reference)
        sender = office
        if underlying_right:
            sender = trace.assignment_offices.get((office, reference)) or origins.get(underlying_right, office)
        is_domestic = sender == office
        if is_domestic and stop[0] is not Layer.TECHNICAL:
            stop = PASSED
        yield _build_crossing("request", reference, request.verb, sender, office, stop, is_domestic=is_domestic)


def _find_origins_on_all_ledgers(link_records: Sequence[tuple[Micros, Event]]) -> dict[str, OfficeId]:
    """Find the office at which each right was filed."""
    entries = (event.seen for _, event in link_records if type(event) is OnLedger)
    return {
        entry.right: entry.signer
        for entry in entries
        if type(entry) is EntryExecuted and entry.verb == "register" and entry.outcome in EFFECTIVE_OUTCOMES
    }


def _judge_answer(
    answer: tuple[Micros, str] | None, since: Micros, end: Micros, *families: ReasonFamily
) -> Stop | None:
    """Judge a crossing that began at `since` by the time and reason of its answer; None if it is too early to tell."""
    if answer is None:
        if end - since < LONG_WAIT_US:
            return None
        return Layer.TECHNICAL, layers.NOT_DELIVERED
    answered_at, reason = answer
    if answered_at - since > LONG_WAIT_US:
        return Layer.TECHNICAL, layers.DELIVERED_LATE
    return PASSED if reason == ALREADY_RECORDED else judge_refusal(reason, *families)


# ---- designations -------------------------------------------------------------------------------


def _list_designations(trace: _TraceIndex, scenario: Scenario, partners: _Partners) -> Iterator[Crossing]:
    review_us = {office.code: office.review_us for office in scenario.offices}
    for entry, extension in trace.extensions.items():
        event = extension.event
        sent_at = min(extension.executed_at.values())
        for office in extension.designated_offices:
            if office not in review_us:
                continue  # it is on another ledger
            reference = format_answer_reference(Digest(bytes.fromhex(entry)), office)
            answer = _find_answer(trace, office, reference)
            stop = judge_exchange(sent_at, extension.executed_at.get(office), answer, review_us[office], trace.end)
            if stop is not None:
                stop, unjudged = _judge_shares(stop, event, office, partners)
                yield _build_crossing("designation", reference, "answer", event.signer, office, stop, unjudged)


def _list_packets(
    link_records: Sequence[tuple[Micros, Event]], scenario: Scenario, partners: _Partners
) -> Iterator[Crossing]:
    """List the designations and other requests that this ledger sent to another, or that another sent to it."""
    links = {link.id: link for link in scenario.whole.links}
    extensions = {
        (event.seen.right, event.seen.reference): event.seen
        for _, event in link_records
        if type(event) is OnLedger and type(event.seen) is EntryExecuted and event.seen.verb == "extend"
    }
    journeys = PacketJourneys(link_records)
    for journey in journeys:
        packet = journey.sent
        if scenario.ledger not in links[packet.link].between:
            continue
        stop = journey.judge(scenario.whole, journeys.end)
        if stop is None:
            continue
        if packet.kind != "extension":
            yield _build_crossing("packet", packet.reference, packet.kind, packet.from_office, packet.to_office, stop)
            continue

        unjudged: frozenset[Layer] = frozenset()
        if extension := extensions.get((packet.right, packet.reference.removesuffix(f"/to/{packet.to_office}"))):
            stop, unjudged = _judge_shares(stop, extension, packet.to_office, partners)
        yield _build_crossing(
            "designation", packet.reference, "answer", packet.from_office, packet.to_office, stop, unjudged
        )


def _find_answer(trace: _TraceIndex, office: OfficeId, reference: str) -> tuple[Micros, str] | None:
    """Find when the office answered a designation, and its reason for a refusal. None if it has not answered."""
    execution = trace.executions.get((office, reference))
    if execution is None:
        return None
    answered_at, entry = execution
    return answered_at, entry.reason or _read_refusal(entry)


def _judge_shares(
    stop: Stop, extension: EntryExecuted, office: OfficeId, partners: _Partners
) -> tuple[Stop, frozenset[Layer]]:
    """Stop a designation at an office that cannot record the shares of its owners. Also return the unjudged layers."""
    stopped_at, _ = stop
    if stopped_at in {Layer.TECHNICAL, Layer.SEMANTIC} or len(extension.owners) <= 1:
        return stop, frozenset()

    records_shares = partners.get(office, extension.kind).side.form.fields["owner_shares"].support
    if records_shares is FieldSupport.NO:
        return (Layer.SEMANTIC, layers.NO_FIELD_IN_FORM), frozenset()
    if records_shares is FieldSupport.UNKNOWN:
        return stop, frozenset({Layer.SEMANTIC})
    return stop, frozenset()


def _read_designated_offices(event: EntryExecuted) -> tuple[OfficeId, ...]:
    action = _decode_action(event)
    return action.to if isinstance(action, Extend) else ()


def _read_refusal(event: EntryExecuted) -> str:
    """Return the reason for which the office's answer refuses protection; empty if it accepts."""
    action = _decode_action(event)
    return action.reason if isinstance(action, Answer) and not action.accept else ""


def _decode_action(event: EntryExecuted) -> object:
    try:
        content = SignedTransaction(event.body, event.signature).content
        return decode_action(content.kind, content.payload)
    except EncodingError:
        return None


# ---- certificates -------------------------------------------------------------------------------


def _list_certificates(trace: _TraceIndex, scenario: Scenario, partners: _Partners) -> Iterator[Crossing]:
    issuers = {step.id: step.act.at_office for step in scenario.whole.steps if isinstance(step.act, Certify)}
    for step in scenario.steps:
        if not isinstance(step.act, Verify):
            continue
        issuer = issuers.get(step.act.certificate_of)
        checker = step.act.at_office
        request = trace.requests.get((checker, step.id))
        if issuer is None or issuer == checker or request is None:
            continue

        answer = None
        if step.id in trace.steps:
            decided_at, decision = trace.steps[step.id]
            # An outdated certificate was read and understood, so no layer stopped it.
            answer = (decided_at, "" if decision.outcome == "outdated" else decision.reason)
        stop = _judge_answer(answer, request.due, trace.end, ReasonFamily.CERTIFICATE, ReasonFamily.RIGHTS)
        if stop is None:
            continue

        unjudged: frozenset[Layer] = frozenset()
        kind_and_status = trace.statuses_at_check.get(step.id, {}).get((request.right, issuer))
        is_rejected_by_all = stop == PASSED and answer is not None and bool(answer[1])
        if kind_and_status is not None and stop[0] is not Layer.TECHNICAL and not is_rejected_by_all:
            misreading = partners.find_misreading(issuer, checker, *kind_and_status)
            if misreading is None:
                unjudged = frozenset({Layer.SEMANTIC})
            elif misreading:
                stop = (Layer.SEMANTIC, misreading)
        yield _build_crossing("certificate", step.id, step.verb, issuer, checker, stop, unjudged)


class _Partners:
    """The record forms and status codes of the run's offices, by kind of right. Each is computed once."""

    def __init__(self, scenario: Scenario, standards: Standards) -> None:
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._standards = standards
        self._cache: dict[tuple[OfficeId, str], ExchangePartner] = {}

    def get(self, office: OfficeId, kind: str) -> ExchangePartner:
        cached = self._cache.get((office, kind))
        if cached is None:
            cached = build_partner(self._profiles[office], _KINDS[kind], self._standards.model, self._standards.table)
            self._cache[office, kind] = cached
        return cached

    def find_misreading(self, issuer: OfficeId, checker: OfficeId, kind: str, status: str) -> str | None:
        """Return why the checking office misreads this status; empty if it reads it correctly, None if unknown."""
        issuer_meaning = self.get(issuer, kind).side.codes.get_common_status(status)
        if issuer_meaning is None:
            return None
        checker_codes = self.get(checker, kind).side.codes
        if status not in checker_codes.codes:
            return layers.NO_STATUS_CODE
        checker_meaning = checker_codes.get_common_status(status)
        if checker_meaning is None:
            return None
        return "" if checker_meaning is issuer_meaning else layers.STATUS_MISREAD


# ---- motions ------------------------------------------------------------------------------------


def _list_motions(trace: _TraceIndex, *, is_domestic: bool) -> Iterator[Crossing]:
    """List the motions, ballots and closings that their office executed, and then those that it never did."""
    for executed_at, event in trace.motions.values():
        request = trace.requests.get((event.signer, event.reference))
        due_at = executed_at if request is None else request.due  # an office closes a vote without a request
        answer = (executed_at, event.reason)
        if stop := _judge_answer(answer, due_at, trace.end, ReasonFamily.GOVERNANCE, ReasonFamily.RIGHTS):
            office = event.signer
            yield _build_crossing("motion", event.reference, event.verb, office, office, stop, is_domestic=is_domestic)

    for (office, reference), request in trace.requests.items():
        if request.verb not in GOVERNANCE_VERBS or (office, reference) in trace.executions:
            continue
        if stop := _judge_answer(trace.find_answer_to(request), request.due, trace.end, ReasonFamily.RIGHTS):
            yield _build_crossing("motion", reference, request.verb, office, office, stop, is_domestic=is_domestic)


def _build_crossing(
    sort: CrossingKind,
    request: str,
    verb: str,
    sender: OfficeId,
    receiver: OfficeId,
    stop: Stop,
    unjudged: frozenset[Layer] = frozenset(),
    *,
    is_domestic: bool = False,
) -> Crossing:
    layer, reason = stop
    return Crossing(sort, request, verb, sender, receiver, ExchangeOutcome(layer, unjudged), reason, is_domestic)


# ---- messages -----------------------------------------------------------------------------------


class Deliveries(Struct, frozen=True):
    """Counts of messages, once per receiver: `sent`, `lost` in flight, and `refused` as invalid.

    Invalid means unreadable, unsigned or against the protocol; late, early or repeated messages pass. Offices
    retransmit, so a lost message is not a lost request. A run that kept no messages has no counts.
    """

    sent: int
    lost: int
    refused: int

    @property
    def passed(self) -> int:
        """The messages that arrived and were valid."""
        return self.sent - self.lost - self.refused

    @property
    def rate(self) -> Fraction | None:
        """The share that passed; None if no message is on record."""
        return Fraction(self.passed, self.sent) if self.sent else None


def count_deliveries(records: Iterable[tuple[Micros, Event]]) -> Deliveries:
    """Count the messages of a run that were sent, lost and refused."""
    sent = lost = refused = 0
    for now, event in records:
        if type(event) is QuietSkipped:
            sent += sum(event.part_of(now, copies) for _, _, copies, _ in event.sent)
            lost += event.part_of(now, event.lost)
        elif type(event) is Sent:
            sent += len(event.receivers)
            lost += event.arrivals.count(NEVER)
        elif type(event) is PackedMessages:
            sent += event.copies
            lost += event.lost
        elif type(event) is Lost:
            lost += 1
        elif type(event) is Rejected or type(event) is AdmissionRefused:
            refused += event.reason not in HARMLESS_REASONS
    return Deliveries(sent, lost, min(refused, sent - lost))
