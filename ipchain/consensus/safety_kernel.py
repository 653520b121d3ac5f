"""One hand per office for everything it promises in a protocol: it never signs two answers to one question.

A *question* is what an office may answer only once: in this term (a view, a round), in this phase, for this height.
Its answer is the statement it signs. The kernel holds the office's key for the protocol, remembers every answer, and
lets one leave only when a durable record stands behind it. What a record promises is said by one function of the
protocol, which is asked when the record is written and again when it is read after a crash: so an office that comes
back knows exactly what it is bound to.

    signature = kernel.sign(view, PREPARE, sequence, statement)     # another statement than before: WouldEquivocate
    kernel.persist(Accepted(proposal), out)                            # durable before everything later in `out`
    kernel.require_durable(view, PREPARE, sequence)                           # no record behind it: WouldEquivocate

`sign` may come before `keep`, because a record may hold the signature itself. A term that was left never comes back.
A kernel that refuses has found a mistake of ours, or a disk that was tampered with. `Halting` then silences the office,
and the others go on without it.

Source: the safety rules of Diem and the private validator of CometBFT, which keep this apart from the protocol for the
same reason: whatever else is wrong, this part is small enough to be right.
Bounded: answers of one term, for heights that are not closed.

Not here: what a correct office should answer (each protocol's rules), and offices that lost their records
(`ipchain.node.quarantine`).
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Final, Generic, NamedTuple, TypeVar

from ipchain.consensus.core import (
    NOTHING,
    CancelTimer,
    Confirms,
    Core,
    CoreStatus,
    Effect,
    Message,
    Observe,
    Persist,
    Receive,
    Record,
    with_fast_path,
)
from ipchain.errors import InvariantViolation
from ipchain.identity.keys import Signer
from ipchain.names import Micros, OfficeId, Signature
from ipchain.trace import OfficeHalted

# An office that finds that it would go on wrongly stops for good, and others can tell it from one that lies.
#
# Whence: R. Schlichting and F. Schneider, "Fail-Stop Processors", ACM TOCS 1(3), 1983.
#
# Not here: what makes an office stop; each protocol, and the safety kernel, say so.


def drop_effects_after_halt(out: list[Effect], timers: Iterable[str]) -> None:
    """A halted office says nothing more: whatever was to follow its last word is dropped, and no timer rings again."""
    last = next(at for at, one in enumerate(out) if isinstance(one, Observe) and isinstance(one.event, OfficeHalted))
    out[last + 1 :] = (CancelTimer(timer) for timer in timers)


TermT = TypeVar("TermT", int, tuple[int, int])
"""What only grows: a view, a term, or (height, round) where rounds begin anew with each height."""

WHOLE_TERM: Final = 0
"""The height of a question that concerns the term as such, such as leaving it."""


class Answer(NamedTuple):
    """One answer that a record binds the office to. Without a statement: to say nothing at all."""

    phase: str
    height: int
    statement: bytes


class Promise(NamedTuple, Generic[TermT]):
    """What a record says about its office: it gave up every lower term, and in this one it stands by these answers."""

    term: TermT
    answers: tuple[Answer, ...]


class WouldEquivocate(InvariantViolation):
    """The office was about to contradict itself, or to promise what it could forget."""


class SafetyKernel(Generic[TermT]):
    """The answers of one office in one protocol. `promises` says what a record binds to; None: to nothing."""

    __slots__ = ("_answers", "_closed", "_kept", "_promises", "_purpose", "_term", "signer")

    def __init__(
        self, signer: Signer, purpose: str, first_term: TermT, promises: Callable[[Record], Promise[TermT] | None]
    ) -> None:
        self.signer = signer
        """Whose signatures count for what is asked now."""
        self._purpose = purpose
        self._promises: Callable[[Record], Promise[TermT] | None] = promises
        self._term: TermT = first_term
        self._closed = 0
        self._answers: dict[tuple[TermT, str, int], bytes] = {}
        self._kept: set[tuple[TermT, str, int]] = set()

    def sign(self, term: TermT, phase: str, height: int, statement: bytes) -> Signature:
        """The office's signature on its answer; for the same question the same one again.

        Raises WouldEquivocate for another answer than before, a term that was left, or a height that is closed.
        """
        if term < self._term or (term == self._term and WHOLE_TERM < height <= self._closed):
            raise WouldEquivocate(
                "safety.question-is-open", term=term, phase=phase, height=height, left=self._term, closed=self._closed
            )
        self._bind((term, phase, height), statement)
        # Ed25519 signs equal bytes alike, so remembering the statement is remembering the signature.
        return self.signer.sign(self._purpose, statement)

    def attest(self, statement: bytes) -> Signature:
        """The signature on a fact that follows from the durable ledger and leaves the office no choice."""
        return self.signer.sign(self._purpose, statement)

    def persist(self, record: Record, out: list[Effect]) -> None:
        """Make a record durable before whatever comes later in `out`. Raises WouldEquivocate as `sign` does."""
        self.replay(record)
        out.append(Persist(record))

    def replay(self, record: Record) -> None:
        """A record that is durable, or about to be: the office is bound to what it says."""
        promise = self._promises(record)
        if promise is None:
            return
        term, answers = promise
        if term != self._term:
            if term < self._term:
                raise WouldEquivocate("safety.terms-only-grow", left=self._term, record=record)
            self._begin(term)
        for phase, height, statement in answers:
            question = (term, phase, height)
            self._bind(question, statement)
            self._kept.add(question)

    def require_durable(self, term: TermT, phase: str, height: int) -> None:
        """The answer is about to leave. Raises WouldEquivocate when no record holds it: a crash would forget it."""
        if (term, phase, height) not in self._kept:
            raise WouldEquivocate("safety.answer-is-durable", term=term, phase=phase, height=height)

    def close(self, height: int) -> None:
        """Everything up to this height is settled: forget the answers, and give no more in this term."""
        settled = [question for question in self._answers if WHOLE_TERM < question[2] <= height]
        for question in settled:
            del self._answers[question]
            self._kept.discard(question)
            self._closed = max(self._closed, question[2])

    def __len__(self) -> int:
        return len(self._answers)

    def _bind(self, question: tuple[TermT, str, int], statement: bytes) -> None:
        held = self._answers.setdefault(question, statement)
        if held != statement:
            raise WouldEquivocate("safety.one-answer", question=question, given=held, wanted=statement)

    def _begin(self, term: TermT) -> None:
        """Lower terms are over. An answer may have been signed for this one, by the record that begins it."""
        self._term = term
        self._closed = 0
        self._answers = {question: said for question, said in self._answers.items() if question[0] >= term}
        self._kept.clear()


class HaltingCore:
    """A core that stops for good, and says why, when its kernel refuses. What it wanted to do then is not done."""

    __slots__ = ("_core", "_halted", "_me")

    def __init__(self, me: OfficeId, core: Core) -> None:
        self._me = me
        self._core = core
        self._halted = False

    def start(self, now: Micros) -> Sequence[Effect]:
        """The office is up."""
        return self._unless_halted(self._core.start, now)

    def request(self, now: Micros) -> Sequence[Effect]:
        """The mempool gained work."""
        return self._unless_halted(self._core.request, now)

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """A message came. Written out, because it is called most."""
        if self._halted:
            return NOTHING
        try:
            return self._core.receive(now, sender, message)
        except WouldEquivocate as refusal:
            return self._halt(refusal)

    def fast_path(self, fallback: Receive) -> Receive:
        """The core's own. A halted one may go on counting votes: nothing follows from that."""
        return with_fast_path(self._core, fallback)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out."""
        return self._unless_halted(self._core.timeout, now, timer)

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """The core's; one that cannot find out never confirms anything."""
        core = self._core
        return self._unless_halted(core.confirm, now, reference) if isinstance(core, Confirms) else NOTHING

    @property
    def status(self) -> CoreStatus:
        """The core's; a halted one follows nobody."""
        status = self._core.status
        return CoreStatus("halted", status.round, None, status.committed) if self._halted else status

    def _unless_halted(self, ask: Callable[..., Sequence[Effect]], *about: object) -> Sequence[Effect]:
        if self._halted:
            return NOTHING
        try:
            return ask(*about)
        except WouldEquivocate as refusal:
            return self._halt(refusal)

    def _halt(self, refusal: WouldEquivocate) -> Sequence[Effect]:
        self._halted = True
        return (Observe(OfficeHalted(self._me, f"it was about to contradict itself: {refusal}")),)
