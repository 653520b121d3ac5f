"""Those who ask: the steps of the scenario and the filings of its background load.

A request is due at a moment, whether or not its office can take it: its delay counts from then. An office that
is down takes it when it is up again; a request whose office lost it in a crash is handed in again under the
same reference, which an office takes in once. A step is decided when its entry is executed at its own
office; an extension when every designated office has answered there; ballots as `ballots` says.
"""

from dataclasses import dataclass, field
from datetime import date
from typing import Final

from ipchain.errors import invariant
from ipchain.governance.motions import Ballot
from ipchain.interop.certificate import Certificate
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import transaction_of
from ipchain.names import Digest, Micros, OfficeId
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.obligations import answer_reference
from ipchain.office.queries import Answer as Reply
from ipchain.office.queries import CertificateCheck, CertificateQuery, Question, RightQuery
from ipchain.office.state import Inquiry, Request
from ipchain.rights.actions import Answer, decode_action
from ipchain.scenario.guarantees import changes_keys
from ipchain.scenario.steps import (
    Certify,
    Disclose,
    Extend,
    Jump,
    Propose,
    Query,
    RotateKey,
    Step,
    Verify,
    Vote,
    deals_of,
    request_of,
)
from ipchain.scenario_driver.client_retries import ClientRetries
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.load import plan_load
from ipchain.scenario_driver.office_keys import OfficeKeys
from ipchain.scenario_driver.queries import RETRY_AFTER_US, Disclosure, Verdicts, ask
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.trace import (
    CalendarJumped,
    CertificateChecked,
    CertificateIssued,
    CopyConfirmed,
    DealAnnounced,
    EntryExecuted,
    Event,
    Listeners,
    MotionDecided,
    MotionOpened,
    OfficeStarted,
    Requested,
    RightRead,
    StepDecided,
)

# The ballots of a `vote` step, each handed in at its own office, and when the step is over.
#
# It ends with the motion's result as soon as one of the voting offices knows it and every ballot was executed at its
# own office; or, once the time to vote is over, without the ballots that are still missing, such as those of an
# office that is down. It is refused when none of its ballots was taken.
#
# Not here: handing in (`clients`), and what a ballot does (`ipchain.governance`).


TAKEN: Final = "taken"
WAITING: Final = "waiting"

StepResult = tuple[str, str, tuple[tuple[OfficeId, str], ...]]
"""How a step ended: the result word, the reason code of a refusal, and what became of each ballot."""


@dataclass(slots=True)
class VoteStep:
    """One `vote` step under way. `outcomes` are known by office: `taken`, or the reason code of the refusal."""

    step: Step
    act: Vote
    outcomes: dict[OfficeId, str] = field(default_factory=dict)
    accepted: set[OfficeId] = field(default_factory=set)
    has_deadline_check: bool = False
    """True once somebody will look again when the time to vote is over."""

    @property
    def voters(self) -> tuple[OfficeId, ...]:
        """The offices that vote in this step, in the order of the file."""
        return tuple(office for office, _ in self.act.ballots)

    def accept(self, office: OfficeId) -> bool:
        """The office has taken the ballot in; True when all have."""
        self.accepted.add(office)
        return len(self.accepted) == len(self.act.ballots)

    def executed(self, event: EntryExecuted) -> None:
        """A ballot was executed at its own office."""
        self.outcomes[event.signer] = event.reason if event.outcome == "refused" else TAKEN

    def result(self, motion: "MotionStatus", now: Micros) -> StepResult | None:
        """How the step ended; None while it goes on."""
        complete = len(self.outcomes) == len(self.act.ballots)
        taken = TAKEN in self.outcomes.values()
        if not taken:
            return ("refused", self.outcomes[self.voters[0]], self._by_office()) if complete else None
        outcome = next((motion.known[office] for office in self.voters if office in motion.known), "")
        if outcome and (complete or now >= motion.closes_at):
            return outcome, "", self._by_office()
        return None

    def _by_office(self) -> tuple[tuple[OfficeId, str], ...]:
        return tuple((office, self.outcomes.get(office, WAITING)) for office in self.voters)


@dataclass(slots=True)
class MotionStatus:
    """A motion as those outside see it: until when one can vote, and which offices know what became of it."""

    closes_at: Micros = 0
    known: dict[OfficeId, str] = field(default_factory=dict)

    def observe(self, event: MotionOpened | MotionDecided) -> None:
        """It was opened, or decided, at one office."""
        if isinstance(event, MotionOpened):
            self.closes_at = event.closes_at
        else:
            self.known[event.office] = event.outcome


@dataclass(slots=True)
class Extension:
    """An extension on the ledger, and what the designated offices have answered so far."""

    step: Step
    act: Extend
    answers: dict[OfficeId, str] = field(default_factory=dict)


class Clients:
    """Everybody outside the offices. Its host starts it with `plan` and shows it what it listens for."""

    def __init__(self, world: DriverHost, calendar: RunCalendar) -> None:
        self._world = world
        scenario = world.scenario
        self._steps = {step.id: step for step in scenario.steps}
        self._dependents: dict[tuple[str, str], list[Step]] = {}
        for step in scenario.steps:
            if step.after is not None:
                self._dependents.setdefault((step.after, step.reaches), []).append(step)
        self._milestones: set[tuple[str, str]] = set()
        self._open: dict[OfficeId, dict[str, Request | ConfidentialRequest]] = {
            office.code: {} for office in scenario.offices
        }
        self._certificates: dict[str, Certificate] = {}
        self._awaited: dict[str, tuple[Extension, OfficeId]] = {}
        self._motions: dict[str, MotionStatus] = {}
        self._votes: dict[str, VoteStep] = {}
        """By step, those that are under way."""
        self._calendar = calendar
        self._keys = OfficeKeys(world, self) if changes_keys(scenario) else None
        self._retries = ClientRetries(world, self.legal_date)

    def plan(self) -> None:
        """Say which steps are one deal, and schedule what has a moment of its own."""
        for deal, steps in deals_of(self._world.scenario.steps).items():
            self._world.record(0, DealAnnounced(deal, steps))
        for step in self._world.scenario.steps:
            if step.at_us is not None:
                self._due_at(step.at_us, step)
            elif step.after is None:
                self._due_at(0, step)
        for load in self._world.scenario.load:
            plan_load(self._world, load, self.submit)

    def legal_date(self, now: Micros) -> date:
        """The legal date at this moment."""
        return self._calendar.legal_date(now)

    @property
    def listeners(self) -> Listeners:
        """The events it wants to see."""
        own: Listeners = dict.fromkeys(
            (EntryExecuted, OfficeStarted, MotionOpened, MotionDecided, CopyConfirmed), (self.observe,)
        )
        parts = [own, self._retries.listeners, *([self._keys.listeners] if self._keys is not None else [])]
        kinds = dict.fromkeys(kind for part in parts for kind in part)
        return {kind: tuple(see for part in parts for see in part.get(kind, ())) for kind in kinds}

    def close(self, now: Micros) -> None:
        """The run is over; somebody may still insist."""
        self._retries.close(now)

    def observe(self, now: Micros, event: Event) -> None:
        """Notice what offices execute, and which come back."""
        if type(event) is EntryExecuted:
            if event.office == event.signer:
                self._executed(now, event)
            elif event.verb == "answer":
                self._answered(now, event)
        elif type(event) is OfficeStarted and event.again:
            self._world.at(now, lambda then: self._resubmit_lost(then, event.office))
        elif type(event) is CopyConfirmed:
            if self._open[event.office].pop(event.reference, None) is not None:
                self._world.at(now, lambda then: self._query(then, self._steps[event.reference]))
        elif isinstance(event, MotionOpened | MotionDecided):
            self._motion(event.motion).observe(event)
            self._check_votes(now, event.motion)

    # ---- steps -----------------------------------------------------------------------------------

    def _due_at(self, due: Micros, step: Step) -> None:
        self._world.at(due, lambda now: self._due(now, step, due))

    def _due(self, now: Micros, step: Step, due: Micros) -> None:
        act = step.act
        if isinstance(act, Jump):
            self._calendar.jump(act.by)
            self._world.record(now, CalendarJumped(step.id, self.legal_date(now).isoformat()))
            self.decide(now, step, "jumped")
            return
        if isinstance(act, Vote):
            self._vote(now, step, act, due)
            return
        right = self._right_of(step)
        self._world.record(now, Requested(step.id, True, act.at_office, step.verb, right, due))
        self._reached(now, step.id, "submitted")
        if isinstance(act, Query) and act.latest:
            self.submit(now, act.at_office, step.id, Inquiry())
        elif isinstance(act, Certify | Verify | Query):
            self._query(now, step)
        elif isinstance(act, Disclose):
            self._disclose(now, step, act)
        elif isinstance(act, RotateKey):
            assert self._keys is not None, step
            self.submit(now, act.at_office, step.id, self._keys.rotation(act.at_office, act.role))
        elif self._keys is not None and step.by_thief:
            forged = request_of(step, act)
            assert not isinstance(forged, ConfidentialRequest), "a thief encloses no text"
            self._keys.forge(now, step, act.at_office, forged)
        else:
            self.submit(now, act.at_office, step.id, request_of(step, act))

    def _right_of(self, step: Step) -> str:
        """The right, or the motion, that the step is about."""
        act = step.act
        if isinstance(act, Verify):
            return self._right_of(self._steps[act.certificate_of])
        if isinstance(act, Disclose):
            return self._right_of(self._steps[act.contents_of])
        if isinstance(act, Propose):
            return step.id
        if isinstance(act, Vote):
            return act.proposal
        return "" if isinstance(act, Jump | RotateKey) else act.right

    def _query(self, now: Micros, step: Step) -> None:
        """A request that enters nothing: answered by one office from its own copy, when it is up."""
        act = step.act
        assert isinstance(act, Certify | Verify | Query)

        def question(then: Micros) -> Question | None:
            made = self._question(then, act)
            if made is None:
                self.decide(then, step, "refused", "no-certificate")
            return made

        ask(self._world, now, act.at_office, question, lambda then, reply: self._answer(then, step, reply))

    def _disclose(self, now: Micros, step: Step, act: Disclose) -> None:
        """An office that may read confidential contents shows them to others."""
        entered = self._steps[act.contents_of].act
        assert not isinstance(entered, Jump | Vote), act

        def ended(then: Micros, outcome: str, reason: str, by_office: Verdicts) -> None:
            self.decide(then, step, outcome, reason, by_office)

        Disclosure(self._world, act, entered.at_office, ended).begin(now)

    def _question(self, now: Micros, act: Certify | Verify | Query) -> Question | None:
        """What the step asks; None for the check of a certificate that was never issued."""
        if isinstance(act, Certify):
            return CertificateQuery(act.right, self.legal_date(now))
        if isinstance(act, Query):
            return RightQuery(act.right, self.legal_date(now))
        certificate = self._certificates.get(act.certificate_of)
        return None if certificate is None else CertificateCheck(certificate)

    def _answer(self, now: Micros, step: Step, reply: Reply) -> None:
        act, reason = step.act, reply.reason
        if isinstance(act, Verify):
            self._world.record(
                now, CertificateChecked(step.id, act.at_office, self._right_of(step), not reason, reason)
            )
            self.decide(now, step, "invalid" if reason else "valid", reason)
            return
        if isinstance(act, Query) and act.latest:
            self._world.record(now, RightRead(step.id, act.at_office, act.right, reply.newest_entry))
        if reason:
            self.decide(now, step, "refused", reason)
        elif isinstance(act, Certify):
            self._issued(now, step, act, reply.certificate)
        else:
            self.decide(now, step, "answered")

    def _issued(self, now: Micros, step: Step, act: Certify, certificate: Certificate | None) -> None:
        assert certificate is not None
        self._certificates[step.id] = certificate
        self._world.record(
            now,
            CertificateIssued(
                step.id,
                act.at_office,
                act.right,
                certificate.entry.digest.hex(),
                certificate.header.height,
                certificate.size_bytes,
            ),
        )
        self.decide(now, step, "issued")

    def decide(
        self,
        now: Micros,
        step: Step,
        outcome: str,
        reason: str = "",
        by_office: tuple[tuple[OfficeId, str], ...] = (),
    ) -> None:
        """The step has ended, and what waits for it is due."""
        self._world.record(now, StepDecided(step.id, outcome, reason, by_office))
        self._reached(now, step.id, "final")

    def _reached(self, now: Micros, step_id: str, milestone: str) -> None:
        """What waits for this mark is due now: once, although a request that was lost is taken in again."""
        if (step_id, milestone) in self._milestones:
            return
        self._milestones.add((step_id, milestone))
        for dependent in self._dependents.get((step_id, milestone), ()):
            self._due_at(now, dependent)

    # ---- ballots ---------------------------------------------------------------------------------

    def _vote(self, now: Micros, step: Step, act: Vote, due: Micros) -> None:
        """Every office hands in its own ballot, all at the same moment."""
        self._votes[step.id] = VoteStep(step, act)
        for office, _ in act.ballots:
            self._world.record(now, Requested(step.id, True, office, step.verb, act.proposal, due))
        self._reached(now, step.id, "submitted")
        for office, choice in act.ballots:
            self.submit(now, office, step.id, Ballot(act.proposal, choice))

    def _motion(self, name: str) -> MotionStatus:
        return self._motions.setdefault(name, MotionStatus())

    def _check_votes(self, now: Micros, motion: str) -> None:
        """Decide the steps whose ballots on this motion have come to their end; look again when its time is over."""
        seen = self._motion(motion)
        for ballots in [one for one in self._votes.values() if one.act.proposal == motion]:
            result = ballots.result(seen, now)
            if result is not None:
                del self._votes[ballots.step.id]
                self.decide(now, ballots.step, *result)
            elif seen.known and now < seen.closes_at and not ballots.has_deadline_check:
                ballots.has_deadline_check = True
                self._world.at(seen.closes_at, lambda then: self._check_votes(then, motion))

    # ---- handing in ------------------------------------------------------------------------------

    def submit(self, now: Micros, office: OfficeId, reference: str, request: Request | ConfidentialRequest) -> None:
        """Give a request to its office. It stays open until executed, and is given again when it was lost."""
        if reference not in self._open[office]:
            self._retries.filed(office, reference, request)
        self._open[office][reference] = request
        if not self._world.is_up(office):
            return

        def taken(then: Micros, is_in: bool) -> None:  # noqa: FBT001 - the answer itself
            if is_in:
                self._world.at(then, lambda later: self._accepted(later, office, reference))
            else:
                self._world.at(then + RETRY_AFTER_US, lambda later: self._resubmit(later, office, reference))

        self._world.submit(now, office, reference, request, self.legal_date, taken)

    def _accepted(self, now: Micros, office_id: OfficeId, reference: str) -> None:
        ballots = self._votes.get(reference)
        if reference in self._steps and (ballots is None or ballots.accept(office_id)):
            self._reached(now, reference, "accepted")

    def _resubmit(self, now: Micros, office_id: OfficeId, reference: str) -> None:
        request = self._open[office_id].get(reference)
        if request is not None:
            self.submit(now, office_id, reference, request)

    def _resubmit_lost(self, now: Micros, office_id: OfficeId) -> None:
        """An office is back: whatever it does not know of is handed in again."""
        for reference, request in tuple(self._open[office_id].items()):
            if self._world.is_up(office_id) and not self._world.knows(office_id, reference):
                self.submit(now, office_id, reference, request)

    # ---- what came of it -------------------------------------------------------------------------

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        if event.outcome == "repeated" or event.reason in KEY_FAULTS:
            return  # an entry under a key that ended meanwhile: its office signs it again
        if self._open[event.office].pop(event.reference, None) is None:
            return
        step = self._steps.get(event.reference)
        if step is None:
            return
        if isinstance(step.act, Extend) and event.outcome != "refused":
            extension = Extension(step, step.act)
            for office in step.act.to:
                self._awaited[answer_reference(Digest(bytes.fromhex(event.entry)), office)] = (extension, office)
            return
        ballots = self._votes.get(step.id)
        if ballots is not None:
            ballots.executed(event)
            self._check_votes(now, ballots.act.proposal)
        elif not isinstance(step.act, Vote):
            self.decide(now, step, event.outcome, event.reason)

    def _answered(self, now: Micros, event: EntryExecuted) -> None:
        """An answer to an extension was executed somewhere; it counts when it is at the office that asked."""
        awaited = self._awaited.get(event.reference)
        if awaited is None:
            return
        extension, designated = awaited
        if extension.act.at_office != event.office:
            return
        content = transaction_of(event.body)
        answer = decode_action(content.kind, content.payload)
        invariant(isinstance(answer, Answer), "clients.answer-is-an-answer", reference=event.reference)
        accepted = isinstance(answer, Answer) and answer.accept and event.outcome != "refused"
        extension.answers[designated] = "accepted" if accepted else "refused"
        if len(extension.answers) == len(extension.act.to):
            words = set(extension.answers.values())
            outcome = words.pop() if len(words) == 1 else "partly"
            self.decide(now, extension.step, outcome, "", tuple(sorted(extension.answers.items())))
