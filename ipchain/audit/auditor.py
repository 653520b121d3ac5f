"""The base of every auditor: the current input, the running timers, and the checks that all protocols share.

A rule says what an office may do, or what it must do. For the first kind an auditor counts every message that the core
may have used; for the second only those of honest offices that it had to keep. Auditors spell out quorums themselves,
so that they do not share the core's mistakes. They say what a signature must mean, and leave its bytes to the protocol.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Effect, Message, Observe, Record
from ipchain.encoding import digest_of
from ipchain.errors import EncodingError
from ipchain.identity.roster import Membership
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import is_signed_by_its_office
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import Event, Rejected


class BrokenRule(Exception):
    """The core broke the rule of this name."""


def require(holds: object, rule: str) -> None:
    """Raises BrokenRule unless the condition holds. Code that runs for every input raises it itself, to save a call."""
    if not holds:
        raise BrokenRule(rule)


@dataclass(frozen=True, slots=True)
class Circumstances:
    """What an auditor knows and its office does not: who lies at any time, and whether every clock is right."""

    liars: frozenset[OfficeId]
    clocks_are_right: bool


def weak(members: Membership) -> int:
    """So many members include an honest one."""
    return (len(members) - 1) // 3 + 1


def quorum(members: Membership) -> int:
    """Two sets of so many members share an honest one."""
    count = len(members.offices)
    return (count + (count - 1) // 3 + 2) // 2


class Auditor:
    """One life of one core, from a start to the next crash.

    For each input, `audited_core` sets the attributes that describe it and calls `begin`. Then it passes the effects in
    order to `stored`, `sent`, `committed` and `observed`, and calls `finish`. `restore` gets the recovered records.
    """

    purpose = ""
    """The domain of the protocol's signatures."""

    __slots__ = (
        "_statements", "clock_went_back", "context", "effects", "has_rules", "height", "is_start", "liars", "me",
        "message", "now", "outbox", "reference", "sender", "timer", "timer_us", "timers",
    )  # fmt: skip

    def __init__(self, context: CoreContext, circumstances: Circumstances) -> None:
        self.context = context
        self.me = context.me
        self.liars = circumstances.liars
        self.height: Height = context.history.height
        self.now: Micros = 0
        self.clock_went_back = False
        self.sender = context.me
        self.message: Message | None = None
        self.timer = ""
        self.timer_us: Micros = 0
        """For how long the expired timer was set."""
        self.reference = ""
        """The read that the input starts."""
        self.has_rules = True
        """False while a user's protocol has declared nothing. Its audit has not begun then."""
        self.is_start = False
        self.effects: Sequence[Effect] = ()
        self.outbox: list[tuple[OfficeId | None, Message]] = []
        """The messages of this input so far; a broadcast has no receiver."""
        self.timers: dict[str, Micros] = {}
        self._statements: dict[str, list[type]] = {}
        """The types of the fields of each kind of statement that it has met."""

    def restore(self, record: Record) -> None:
        """Apply a durable record."""
        raise NotImplementedError

    def begin(self) -> None:
        """Take note of the input."""
        raise NotImplementedError

    def stored(self, record: Record) -> None:
        """Check a record, before `restore` applies it."""
        raise NotImplementedError

    def sent(self, to: OfficeId | None, message: Message) -> None:
        """Check a message."""
        raise NotImplementedError

    def committed(self, commit: Commit) -> None:
        """Check a decision. `height` is already its height."""
        raise NotImplementedError

    def observed(self, event: Event) -> None:
        """Check an event."""

    def finish(self, status: CoreStatus) -> None:
        """Check that the core did what the input demanded."""
        raise NotImplementedError

    @property
    def has_refused(self) -> bool:
        """True if the core rejected a message during this input."""
        return any(type(effect) is Observe and type(effect.event) is Rejected for effect in self.effects)

    @property
    def has_work(self) -> bool:
        """True while an entry waits in the mempool."""
        return self.context.pending.oldest_since() is not None

    def has_waited(self, since: Micros, wait_us: Micros) -> bool:
        """True if so much time has passed, or if the office's clock cannot tell."""
        return self.now - since >= wait_us or self.clock_went_back

    def has_sent(self, *kinds: type[Message]) -> bool:
        """True if this input led to such a message."""
        for _, message in self.outbox:  # noqa: SIM110 - `any` takes three times as long
            if type(message) in kinds:
                return True
        return False

    def bytes_of(self, kind: str, *fields: Any) -> bytes:
        """What the protocol signs for a statement of this kind."""
        raise NotImplementedError

    def _signed_bytes(self, kind: str, *fields: Any) -> bytes:
        """The protocol's bytes. For the first statement of each kind, check that no other statement has them."""
        signed = self.bytes_of(kind, *fields)
        if kind not in self._statements:
            types = [type(one) for one in fields]
            others = [(other, *fields) for other, known in self._statements.items() if known == types]
            for place, one in enumerate(fields):
                if isinstance(one, int | bytes):
                    changed = one + 1 if isinstance(one, int) else digest_of(one)
                    others.append((kind, *fields[:place], changed, *fields[place + 1 :]))
            self._statements[kind] = types
            require(all(self.bytes_of(*other) != signed for other in others), "signature-has-one-meaning")
        return signed

    def is_signed(self, office: OfficeId, statement: tuple[Any, ...], signature: bytes) -> bool:
        """True if the office signed this statement."""
        return self.context.verifier.verify(office, self.purpose, self._signed_bytes(*statement), signature)

    def are_signed(
        self,
        members: Membership,
        statement: tuple[Any, ...],
        signers: Sequence[OfficeId],
        signatures: Sequence[bytes],
    ) -> bool:
        """True if these are distinct members, and each signed this statement."""
        return len(members.seat_of.keys() & signers) == len(signers) == len(
            signatures
        ) and not self.context.verifier.forged(self.purpose, self._signed_bytes(*statement), signers, signatures)

    def is_sound(self, batch: Batch, digest: bytes, block_size: int) -> bool:
        """True if the batch has this digest and fits a block, and no liar has forged an entry of it."""
        if batch.digest != digest or len(batch.entries) > block_size:
            return False
        try:
            return not self.liars or all(is_signed_by_its_office(one, self.context.verifier) for one in batch.entries)
        except EncodingError:
            return False
