"""How an office speaks in the protocol: with the consensus key that its ledger has for it, and not at all without one.

An office whose key was revoked, and who has no other yet, keeps its seat and hears everything: so the others need as
many votes as before. Nothing that it would say could be believed, so nothing of it leaves. With a new key it goes on
like one whose line was cut: at once it may ask for what it missed, and from the next epoch on it votes.

Not here: which key counts (`ipchain.ledger.consensus_signer`), and keys of entries (`submissions`).
"""

from collections.abc import Mapping, Sequence
from typing import Final

from ipchain.consensus.catalogue import MODELS, proves
from ipchain.consensus.core import (
    NOTHING,
    Broadcast,
    CoreStatus,
    Effect,
    Message,
    Observe,
    Proof,
    Receive,
    Send,
    with_fast_path,
)
from ipchain.consensus.message_table import field_of
from ipchain.consensus.safety_kernel import HaltingCore
from ipchain.identity.keys import Signer, Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.identity.roster import Roster
from ipchain.ledger.block import Batch
from ipchain.ledger.consensus_signer import UNSIGNED, ConsensusSigner, ConsensusVerifier, KeysUsed
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig
from ipchain.office.state import KeyChangeApplied, Occurrence
from ipchain.trace import VotesCounted

_MESSAGE_KINDS: Final = {kind: kind for model in MODELS.values() for kind, kind in model.message_table.words.items()}


class ConsensusKeys:
    """Hand and eye of one office in the protocol. Where no consensus key can change they are those of its desk."""

    __slots__ = ("_first", "_signer", "keys", "signer", "verifier")

    def __init__(self, config: OfficeConfig, keys: KeyRegistry) -> None:
        ring = config.consensus_ring
        self._first = config.verifier
        self.keys = keys
        self._signer = None if ring is None else ConsensusSigner(config.me, ring, keys)
        self.signer: Signer = self._signer or config.signer
        self.verifier: Verifier = config.verifier if ring is None else ConsensusVerifier(config.verifier, keys)

    def of(self, core: HaltingCore) -> "HaltingCore | KeyedCore":
        """The core, heard only while the office has a key."""
        return core if self._signer is None else KeyedCore(core, self)

    def votes_counted(self, height: Height, batch: Batch, proof: Proof | None, roster: Roster) -> Sequence[Effect]:
        """With which keys the votes were made that decided a block; told as soon as one has changed."""
        if not self.keys.consensus_key_changed_at:
            return NOTHING
        seen = KeysUsed(self._first, self.keys)
        if not proves(proof, height, batch.digest, roster.at(height - 1), seen):
            return NOTHING
        keys = tuple((office, key.hex()) for office, key in sorted(seen.seen.items()))
        return (Observe(VotesCounted(self.signer.office, height, keys)),)

    def without_unsigned(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        """What is left of this when nobody would believe the office."""
        if self._signer is None or self._signer.has_key:
            return effects
        waits = self._signer.newest() is not None
        return [
            effect
            for effect in effects
            if not isinstance(effect, Send | Broadcast) or (waits and not _is_unsigned(effect.message))
        ]


def _is_unsigned(message: Message) -> bool:
    """True for a vote, or whatever else needs a signature, that has none."""
    kind = _MESSAGE_KINDS.get(type(message))
    return kind is not None and bool(kind.signature) and field_of(message, kind.signature) == UNSIGNED


class KeyedCore:
    """A core whose messages leave only while its office has a key."""

    __slots__ = ("_consensus_keys", "_core")

    def __init__(self, core: HaltingCore, consensus_keys: ConsensusKeys) -> None:
        self._core = core
        self._consensus_keys = consensus_keys

    def start(self, now: Micros) -> Sequence[Effect]:
        """The office is up."""
        return self._consensus_keys.without_unsigned(self._core.start(now))

    def request(self, now: Micros) -> Sequence[Effect]:
        """The mempool gained work, or the ledger other members."""
        return self._consensus_keys.without_unsigned(self._core.request(now))

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """A message came."""
        effects = self._core.receive(now, sender, message)
        return self._consensus_keys.without_unsigned(effects) if effects else NOTHING

    def fast_path(self, fallback: Receive) -> Receive:
        """The core's own: it says nothing."""
        return with_fast_path(self._core, fallback)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out."""
        return self._consensus_keys.without_unsigned(self._core.timeout(now, timer))

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """The core's."""
        return self._consensus_keys.without_unsigned(self._core.confirm(now, reference))

    @property
    def status(self) -> CoreStatus:
        """The core's."""
        return self._core.status


def changed_consensus_keys(happened: Sequence[Occurrence], keys: KeyRegistry) -> Mapping[OfficeId, bytes]:
    """The consensus keys that a block has changed, as they are from the next epoch on; empty for none."""
    return {
        one.change.office: keys.consensus_key(one.change.office, one.from_height) or b""
        for one in happened
        if isinstance(one, KeyChangeApplied) and one.change.role is KeyRole.CONSENSUS
    }
