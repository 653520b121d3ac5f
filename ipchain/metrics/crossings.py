"""The exchanges of a run ("crossings"), and the layer of interoperability that stopped each, if any.

A crossing is one of:
- a request, at the office where it is submitted;
- a designation, at each office that an extension names and that must answer it;
- a certificate, at an office that did not issue it;
- a motion, ballot or closing, at the office that submits it.

A request is delivered when its own office executes or answers it; a designation when the designated office executes the
extension. Delivery after more than 10 s fails the technical layer, whatever the outcome. An undelivered crossing
younger than 10 s is left out. An answer to a designation that takes longer than the review time plus 10 s fails the
organisational layer. The reason of a refusal decides its layer (`interop.layers`).

The semantic layer also checks that the office can record the shares of several owners, and that a certified status
means the same at the checking office. If that is unknown, the layer is unjudged, not passed.
"""

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct, field

from ipchain.errors import EncodingError
from ipchain.governance.motions import VERBS as GOVERNANCE_VERBS
from ipchain.interop import layers
from ipchain.interop.layers import HARMLESS, Family, Handed, Layer, layer_of
from ipchain.interop.office_pairs import Partner, partner
from ipchain.interop.record_form import Held
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.metrics.requests import IN_TIME_US, TAKES_EFFECT
from ipchain.names import Digest, Micros, OfficeId
from ipchain.office.obligations import answer_reference
from ipchain.rights.actions import VERBS, Answer, Extend, decode_action
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.data.standards import Standards
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Certify, Verify
from ipchain.trace import (
    NEVER,
    AdmissionRefused,
    CertificateChecked,
    EntryExecuted,
    Event,
    Lost,
    QuietSkipped,
    Rejected,
    Requested,
    Sent,
    StepDecided,
)
from ipchain.trace.packed_messages import PackedMessages

Sort = Literal["request", "designation", "certificate", "motion"]

_KINDS: Final = {kind.value: kind for kind in Kind}


class Crossing(Struct, frozen=True):
    """One exchange with `receiver`. `why` is the code that stopped it, or empty.

    `request` is the reference of the request or entry. `sender` is the sending office, or the receiver itself for a
    party's request.
    """

    sort: Sort
    request: str
    verb: str
    sender: OfficeId
    receiver: OfficeId
    handed: Handed
    why: str = ""


class _Extension(Struct):
    """An extension that took effect, and when each office executed it."""

    event: EntryExecuted
    to: tuple[OfficeId, ...]
    known: dict[OfficeId, Micros] = field(default_factory=dict)


class _Run:
    """What the trace says of requests, extensions, answers, certificates and motions."""

    def __init__(self, records: Iterable[tuple[Micros, Event]]) -> None:
        self.asked: dict[tuple[OfficeId, str], Requested] = {}
        self.decided: dict[tuple[OfficeId, str], tuple[Micros, EntryExecuted]] = {}
        self.steps: dict[str, tuple[Micros, StepDecided]] = {}
        self.extensions: dict[str, _Extension] = {}
        self.motions: list[EntryExecuted] = []
        self.statuses: dict[tuple[str, OfficeId], tuple[str, str]] = {}
        """By right and register: the kind of the right, and its status there so far."""
        self.at_check: dict[str, Mapping[tuple[str, OfficeId], tuple[str, str]]] = {}
        """By step that checked a certificate: what the registers showed of that right at that moment."""
        self.end: Micros = 0
        for now, event in records:
            self.end = now
            if type(event) is EntryExecuted:
                self._executed(now, event)
            elif type(event) is Requested:
                self.asked.setdefault((event.office, event.request), event)
            elif type(event) is StepDecided:
                self.steps[event.step] = (now, event)
            elif type(event) is CertificateChecked:
                self.at_check[event.step] = {
                    place: shown for place, shown in self.statuses.items() if place[0] == event.right
                }

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        if event.outcome == "repeated" or event.reason in KEY_FAULTS:
            return  # an entry under a key that has ended is signed again
        if event.verb == "extend" and event.outcome in TAKES_EFFECT:
            extension = self.extensions.get(event.entry)
            if extension is None:
                extension = self.extensions[event.entry] = _Extension(event, _designated(event))
            extension.known.setdefault(event.office, now)
        if event.office != event.signer:
            return
        if event.verb in GOVERNANCE_VERBS:
            self.motions.append(event)
            return
        self.decided.setdefault((event.signer, event.reference), (now, event))
        if event.outcome in TAKES_EFFECT:
            self.statuses[event.right, event.register] = (event.kind, event.status_after)


def crossings(
    scenario: Scenario, records: Iterable[tuple[Micros, Event]], standards: Standards
) -> tuple[Crossing, ...]:
    """All crossings of a run: requests in order, then designations, certificates and motions."""
    run = _Run(records)
    partners = _Partners(scenario, standards)
    return (
        *_requests(run),
        *_designations(run, scenario, partners),
        *_certificates(run, scenario, partners),
        *_motions(run),
    )


# ---- requests -----------------------------------------------------------------------------------


def _requests(run: _Run) -> Iterator[Crossing]:
    for (office, request), asked in run.asked.items():
        if asked.verb in VERBS:
            told = run.decided.get((office, request))
            answer = None if told is None else (told[0], told[1].reason)
        elif asked.verb in {"certify", "query"}:
            told_step = run.steps.get(request)
            answer = None if told_step is None else (told_step[0], told_step[1].reason)
        else:
            continue
        stop = _stop_of(answer, asked.due, run.end, Family.RIGHTS)
        if stop is not None:
            yield _crossing("request", request, asked.verb, office, office, stop)


_Stop = tuple[Layer | None, str]
"""The layer that stopped a crossing and the reason code; (None, "") if it passed."""


def _stop_of(answer: tuple[Micros, str] | None, since: Micros, end: Micros, *families: Family) -> _Stop | None:
    """Judge a crossing that began at `since` by its answer; None if it is too early to tell."""
    if answer is None:
        if end - since < IN_TIME_US:
            return None
        return Layer.TECHNICAL, layers.NOT_DELIVERED
    now, reason = answer
    if now - since > IN_TIME_US:
        return Layer.TECHNICAL, layers.DELIVERED_LATE
    return (layer_of(reason, *families), reason) if reason else (None, "")


# ---- designations -------------------------------------------------------------------------------


def _designations(run: _Run, scenario: Scenario, partners: "_Partners") -> Iterator[Crossing]:
    review_us = {office.code: office.review_us for office in scenario.offices}
    for entry, extension in run.extensions.items():
        event = extension.event
        for office in extension.to:
            reference = answer_reference(Digest(bytes.fromhex(entry)), office)
            stop = _designation(run, extension, office, reference, review_us.get(office, 0))
            if stop is None:
                continue
            unjudged: frozenset[Layer] = frozenset()
            if stop[0] is not Layer.TECHNICAL and stop[0] is not Layer.SEMANTIC and len(event.owners) > 1:
                held = partners.of(office, event.kind).side.form.places["owner_shares"].held
                if held is Held.NO:
                    stop = (Layer.SEMANTIC, layers.NO_PLACE)
                elif held is Held.UNKNOWN:
                    unjudged = frozenset({Layer.SEMANTIC})
            yield _crossing("designation", reference, "answer", event.signer, office, stop, unjudged)


def _designation(run: _Run, extension: _Extension, office: OfficeId, reference: str, review_us: Micros) -> _Stop | None:
    since, known = min(extension.known.values()), extension.known.get(office)
    if known is None:
        return None if run.end - since < IN_TIME_US else (Layer.TECHNICAL, layers.NOT_DELIVERED)
    if known - since > IN_TIME_US:
        return Layer.TECHNICAL, layers.DELIVERED_LATE
    in_time_us = review_us + IN_TIME_US
    told = run.decided.get((office, reference))
    if told is None:
        return None if run.end - known < in_time_us else (Layer.ORGANISATIONAL, layers.NOT_ANSWERED)
    now, entry = told
    reason = entry.reason or _refusal(entry)
    stop = (layer_of(reason, Family.RIGHTS), reason) if reason else (None, "")
    late = now - known > in_time_us
    return (Layer.ORGANISATIONAL, layers.ANSWERED_LATE) if late and stop[0] in {None, Layer.LEGAL} else stop


def _designated(event: EntryExecuted) -> tuple[OfficeId, ...]:
    action = _action(event)
    return action.to if isinstance(action, Extend) else ()


def _refusal(event: EntryExecuted) -> str:
    """Why the office refuses the right; empty when it takes it."""
    action = _action(event)
    return action.reason if isinstance(action, Answer) and not action.accept else ""


def _action(event: EntryExecuted) -> object:
    try:
        content = SignedTransaction(event.body, event.signature).content
        return decode_action(content.kind, content.payload)
    except EncodingError:
        return None


# ---- certificates -------------------------------------------------------------------------------


def _certificates(run: _Run, scenario: Scenario, partners: "_Partners") -> Iterator[Crossing]:
    issuers = {step.id: step.act.at_office for step in scenario.steps if isinstance(step.act, Certify)}
    for step in scenario.steps:
        if not isinstance(step.act, Verify):
            continue
        issuer, checker = issuers.get(step.act.certificate_of), step.act.at_office
        asked = run.asked.get((checker, step.id))
        if issuer is None or issuer == checker or asked is None:
            continue
        told = run.steps.get(step.id)
        # An outdated certificate was read and understood: that is the answer, and no obstacle.
        answer = None if told is None else (told[0], "" if told[1].outcome == "outdated" else told[1].reason)
        stop = _stop_of(answer, asked.due, run.end, Family.CERTIFICATE, Family.RIGHTS)
        if stop is None:
            continue
        unjudged: frozenset[Layer] = frozenset()
        shown = run.at_check.get(step.id, {}).get((asked.right, issuer))
        if shown is not None and stop[0] is not Layer.TECHNICAL:
            read_as = partners.reading(issuer, checker, *shown)
            if read_as is None:
                unjudged = frozenset({Layer.SEMANTIC})
            elif read_as:
                stop = (Layer.SEMANTIC, read_as)
        yield _crossing("certificate", step.id, step.verb, issuer, checker, stop, unjudged)


class _Partners:
    """The offices of the run as partners of an exchange, by kind of right; each worked out once."""

    def __init__(self, scenario: Scenario, standards: Standards) -> None:
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._standards = standards
        self._known: dict[tuple[OfficeId, str], Partner] = {}

    def of(self, office: OfficeId, kind: str) -> Partner:
        known = self._known.get((office, kind))
        if known is None:
            known = partner(self._profiles[office], _KINDS[kind], self._standards.model, self._standards.table)
            self._known[office, kind] = known
        return known

    def reading(self, issuer: OfficeId, checker: OfficeId, kind: str, status: str) -> str | None:
        """Why the checking office misreads this status; empty if it reads it correctly, None if that is unknown."""
        meant = self.of(issuer, kind).side.codes.word(status)
        if meant is None:
            return None
        there = self.of(checker, kind).side.codes
        if status not in there.codes:
            return layers.NO_CODE
        understood = there.word(status)
        if understood is None:
            return None
        return "" if understood is meant else layers.READ_OTHERWISE


# ---- motions ------------------------------------------------------------------------------------


def _motions(run: _Run) -> Iterator[Crossing]:
    for event in run.motions:
        reason = event.reason
        stop: _Stop = (layer_of(reason, Family.GOVERNANCE, Family.RIGHTS), reason) if reason else (None, "")
        yield _crossing("motion", event.reference, event.verb, event.signer, event.signer, stop)


def _crossing(
    sort: Sort,
    request: str,
    verb: str,
    sender: OfficeId,
    receiver: OfficeId,
    stop: _Stop,
    unjudged: frozenset[Layer] = frozenset(),
) -> Crossing:
    layer, why = stop
    return Crossing(sort, request, verb, sender, receiver, Handed(layer, unjudged), why)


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


def deliveries(records: Iterable[tuple[Micros, Event]]) -> Deliveries:
    """The messages of a run."""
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
            refused += event.reason not in HARMLESS
    return Deliveries(sent, lost, min(refused, sent - lost))
