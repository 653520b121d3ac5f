"""Tendermint's messages and certificates.

Every vote is signed, so a quorum of votes is a verifiable certificate. Decoding enforces the limits in the types; the
core checks them again.
Source: arXiv 1807.04938, Algorithm 1. Catch-up, which the paper leaves to gossip, is our design.

Not here: evidence as a transaction, blocks in parts.
"""

from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.foundation.names import Digest, OfficeId, Signature
from ipchain.ledger.block import Batch

LARGEST: Final = 2**53
"""No height or round of a run is larger."""

MOST_MEMBERS: Final = 1024

NIL: Final = Digest(bytes(32))
"""The digest in a nil vote. No batch has it."""

Count = Annotated[int, Meta(ge=0, le=LARGEST)]
DigestField = Annotated[Digest, Meta(min_length=32, max_length=32)]
SignatureField = Annotated[Signature, Meta(min_length=64, max_length=64)]
Signers = Annotated[tuple[OfficeId, ...], Meta(max_length=MOST_MEMBERS)]
Signatures = Annotated[tuple[SignatureField, ...], Meta(max_length=MOST_MEMBERS)]

# ---- certificates: one statement, signed by a quorum --------------------------------------------
# Signers are distinct and sorted by code; `signatures` has the same order.


class Polka(Struct, frozen=True, array_like=True, gc=False, tag=93):
    """PREVOTE signatures of a quorum for one value. Also a message: it tells others of a valid value."""

    height: Count
    round: Count
    digest: DigestField
    signers: Signers
    signatures: Signatures


class CommitCertificate(Struct, frozen=True, array_like=True, gc=False, tag=94):
    """PRECOMMIT signatures of a quorum in one round: the proof of a decision."""

    height: Count
    round: Count
    digest: DigestField
    signers: Signers
    signatures: Signatures


# ---- Algorithm 1 --------------------------------------------------------------------------------


class Proposal(Struct, frozen=True, array_like=True, gc=False, tag=90):
    """PROPOSAL(height, round, v, validRound). `shown` is the polka of the valid round, or nothing for a fresh value.

    The signature is over height, round, valid round and digest.
    """

    height: Count
    round: Count
    digest: DigestField
    signature: SignatureField
    batch: Batch
    shown: Annotated[tuple[Polka, ...], Meta(max_length=1)]

    @property
    def polka(self) -> Polka | None:
        """The proof that a quorum prevoted for this value before; None for a fresh one."""
        return self.shown[0] if self.shown else None

    @property
    def valid_round(self) -> int:
        """The round in which a quorum prevoted for this value; -1 for a fresh one."""
        return self.shown[0].round if self.shown else -1


class Prevote(Struct, frozen=True, array_like=True, gc=False, tag=91):
    """PREVOTE(height, round, id(v)), or NIL in place of the id."""

    height: Count
    round: Count
    digest: DigestField
    signature: SignatureField


class Precommit(Struct, frozen=True, array_like=True, gc=False, tag=92):
    """PRECOMMIT(height, round, id(v)), or NIL in place of the id."""

    height: Count
    round: Count
    digest: DigestField
    signature: SignatureField


Vote = Prevote | Precommit

# ---- repair: what was missed --------------------------------------------------------------------


class Status(Struct, frozen=True, array_like=True, gc=False, tag=95):
    """The sender's height and round. `asks` is True if it is stalled and wants a retransmission.

    `knows` is True if it has the round's proposal, so that peers need not send the body.
    """

    height: Count
    round: Count
    knows: bool
    asks: bool


class CatchUp(Struct, frozen=True, array_like=True, gc=False, tag=96):
    """Requests the decisions from `first` on."""

    first: Count


class Decided(Struct, frozen=True, array_like=True, gc=False, tag=97):
    """A decision with its proof, whatever the round it was made in."""

    height: Count
    batch: Batch
    certificate: CommitCertificate


class BlockRequest(Struct, frozen=True, array_like=True, gc=False, tag=98):
    """The sender knows that a quorum voted for this digest, and lacks the body."""

    height: Count
    digest: DigestField


class BlockResponse(Struct, frozen=True, array_like=True, gc=False, tag=99):
    """The requested body."""

    height: Count
    batch: Batch
