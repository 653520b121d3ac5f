"""A new instance of any protocol on top of an existing ledger.

After a refounding the members begin consensus anew: no term, vote or lock of the old members counts. The core sees an
empty ledger and counts its blocks from 1. This module adds `base`, the height at which it began, to all that leaves the
core, and subtracts it from all that the core reads. Messages and proofs keep the core's own heights.

Source: our design.
Not here: keeping the messages of the two instances apart (`ipchain.simulator.virtual.refounding`).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from msgspec import Struct
from msgspec.structs import replace as with_fields

from ipchain.consensus.core import (
    NOTHING,
    Commit,
    Confirms,
    Core,
    CoreContext,
    CoreStatus,
    Effect,
    History,
    Message,
    Observe,
    Pending,
    Proof,
)
from ipchain.foundation.names import Height, Micros, OfficeId, Signature
from ipchain.foundation.trace import (
    CheckpointStable,
    Contradicted,
    CopyConfirmed,
    Event,
    NodeProposed,
    QuorumReached,
    VoteCast,
    VotersChanged,
)
from ipchain.identity.keys import Signer, Verifier
from ipchain.ledger.block import Batch

_HEIGHT_FIELDS: Final[Mapping[type[Event], str]] = {
    VoteCast: "sequence",
    Contradicted: "sequence",
    CheckpointStable: "sequence",
    QuorumReached: "height",
    NodeProposed: "height",
    CopyConfirmed: "height",
    VotersChanged: "from_height",
}


def renumbered(event: Event, offset: int) -> Event:
    """Return the event with its height shifted by `offset`. An election's sequence 0 is not a height, and stays."""
    name = _HEIGHT_FIELDS.get(type(event))
    if name is None or (name == "sequence" and not getattr(event, name)):
        return event
    return with_fields(event, **{name: getattr(event, name) + offset})


class RenumberedCore:
    """Runs the core that `make_core` builds on top of block `base`. The roster of `context` counts from there too."""

    def __init__(self, context: CoreContext, base: Height, make_core: Callable[[CoreContext], Core]) -> None:
        self._base = base
        self._core = make_core(
            replace(
                context,
                pending=_Pending(context.pending, base),
                history=_History(context.history, base),
                signer=_Signer(context.signer, base),
                verifier=RenumberedVerifier(context.verifier, base),
            )
        )

    def start(self, now: Micros) -> Sequence[Effect]:
        """Start the core."""
        return self._moved(self._core.start(now))

    def request(self, now: Micros) -> Sequence[Effect]:
        """Tell the core of new entries."""
        return self._moved(self._core.request(now))

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a message."""
        return self._moved(self._core.receive(now, sender, message))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Handle an expired timer."""
        return self._moved(self._core.timeout(now, timer))

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """Start a linearizable read, if the core has them."""
        return self._moved(self._core.confirm(now, reference)) if isinstance(self._core, Confirms) else NOTHING

    @property
    def status(self) -> CoreStatus:
        """The core's status, with the height of the ledger."""
        status = self._core.status
        return with_fields(status, committed=status.committed + self._base)

    def _moved(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        return [self._move(effect) for effect in effects]

    def _move(self, effect: Effect) -> Effect:
        if type(effect) is Commit:
            return Commit(effect.height + self._base, effect.batch, effect.proof)
        return Observe(renumbered(effect.event, self._base)) if type(effect) is Observe else effect


class RenumberedVerifier(Struct, frozen=True):
    """Verifies with the keys of the ledger's block, when asked about a height of the core."""

    keys: Verifier
    base: Height

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """As `Verifier.verify`."""
        return self.keys.verify(office, purpose, statement, signature)

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """As `Verifier.forged`."""
        return self.keys.forged(purpose, statement, offices, signatures)

    def about(self, height: Height) -> Verifier:
        """Return the verifier for this height of the core: this one, unless the keys have changed."""
        keys_at_height = self.keys.about(height + self.base)
        return self if keys_at_height is self.keys else RenumberedVerifier(keys_at_height, self.base)


class _Signer(Struct, frozen=True):
    key: Signer
    base: Height

    @property
    def office(self) -> OfficeId:
        return self.key.office

    def sign(self, purpose: str, statement: bytes) -> Signature:
        return self.key.sign(purpose, statement)

    def about(self, height: Height) -> Signer:
        return _Signer(self.key.about(height + self.base), self.base)


class _History(Struct, frozen=True):
    ledger: History
    base: Height

    @property
    def height(self) -> Height:
        return self.ledger.height - self.base

    def decision(self, height: Height) -> tuple[Batch, Proof | None]:
        return self.ledger.decision(height + self.base)


class _Pending:
    def __init__(self, mempool: Pending, base: Height) -> None:
        self._mempool = mempool
        self._base = base

    def next_batch(self, now: Micros, limit: int) -> Batch | None:
        return self._mempool.next_batch(now, limit)

    def hand_out(self, batch: Batch) -> None:
        self._mempool.hand_out(batch)

    def take_back(self) -> None:
        self._mempool.take_back()

    def adopt(self, batch: Batch) -> None:
        self._mempool.adopt(batch)

    def oldest_since(self) -> Micros | None:
        return self._mempool.oldest_since()

    def acceptable(self, batch: Batch, height: Height) -> bool:
        return self._mempool.acceptable(batch, height + self._base)
