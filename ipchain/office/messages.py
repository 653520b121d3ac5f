"""The messages and records of an office that are not part of the consensus protocol."""

from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Digest
from ipchain.ledger.block import Batch, Header
from ipchain.ledger.transaction import SignedTransaction


class Relay(Struct, frozen=True, array_like=True, tag=10):
    """Uncommitted entries, sent to all members because any of them may become the leader."""

    entries: tuple[SignedTransaction, ...]


class RelayProbe(Struct, frozen=True, array_like=True, tag=19):
    """The digests of entries that have waited for long. Each also stands for the entries just before it."""

    digests: tuple[Digest, ...]


class RelayWanted(Struct, frozen=True, array_like=True, tag=530):
    """The digests of a `RelayProbe` whose entries the sender lacks. A peer that has them all does not answer."""

    digests: tuple[Digest, ...]


RELAY_MESSAGES: Final = frozenset({Relay, RelayProbe, RelayWanted})
"""The types of the messages that take entries to the mempools."""


class ReadBarrier(Struct, frozen=True, array_like=True, tag=11):
    """A request to confirm that the office's copy has all committed blocks. It creates no entry."""


class BlockRecord(Struct, frozen=True, array_like=True, tag=110, gc=False):
    """A committed block and its proof."""

    header: Header
    batch: Batch
    proof: Struct | None


class SubmissionRecord(Struct, frozen=True, array_like=True, tag=111, gc=False):
    """An entry that this office signed. It must survive a crash, and its number is never reused."""

    entry: SignedTransaction
