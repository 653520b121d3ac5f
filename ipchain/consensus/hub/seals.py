"""Signing and verification of the hub's seal.

Source: RFC 3161, section 2.2: the receiver of a token checks the signature and the stamped data.

Not here: which office is the hub. The caller compares it with the office in the seal.
"""

from typing import Final

from ipchain.consensus.hub.messages import OrderedBatch, Seal
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, Height, OfficeId
from ipchain.identity.keys import Signer, Verifier
from ipchain.identity.roster import Membership
from ipchain.ledger.block import Batch

PURPOSE: Final = "hub"


def statement(height: Height, batch: Digest) -> bytes:
    """The bytes that the hub signs: a batch digest and its height."""
    return encode(("ordered", height, batch))


def ordered(height: Height, batch: Batch, signer: Signer) -> OrderedBatch:
    """Seal the batch at this height, and return the decision."""
    signature = signer.sign(PURPOSE, statement(height, batch.digest))
    return OrderedBatch(batch, Seal(height, batch.digest, signer.office, signature))


def seal_holds(seal: Seal, height: Height, batch: Digest, membership: Membership, verifier: Verifier) -> bool:
    """Return whether the office named in the seal is a member, and sealed this batch at this height."""
    return (
        seal.height == height
        and seal.digest == batch
        and seal.hub in membership
        and verifier.about(height).verify(seal.hub, PURPOSE, statement(height, batch), seal.signature)
    )


def sealed_by(seal: Seal) -> tuple[OfficeId, ...]:
    """The office that signed the seal."""
    return (seal.hub,)
