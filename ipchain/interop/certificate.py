"""Certificates: proof of one entry that can be checked offline.

A certificate holds the entry, its Merkle path, the block header, the proof that the consortium decided the block (where
the model has one), and the issuer's signature over the header. The check needs only the roster.

What it proves depends on the model. With a quorum's signatures (PBFT), no single office could have forged it. Without
them (Raft), it depends on the issuer's honesty; a verifier that holds the same height compares the headers.

Not here: non-inclusion, headers of other ledgers.
"""

from functools import partial

from msgspec import Struct

from ipchain.consensus.catalogue import proves
from ipchain.consensus.core import Proof
from ipchain.encoding import size_bytes
from ipchain.errors import EncodingError
from ipchain.identity.keys import Signer, Verifier
from ipchain.identity.roster import Membership
from ipchain.ledger.block import Block, Header, batch_digest
from ipchain.ledger.chain import Chain
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.ledger.merkle import is_member, membership_path
from ipchain.ledger.transaction import SignedTransaction, is_signed_by_its_office
from ipchain.names import Digest, Micros, OfficeId

PURPOSE = "certificate"

ISSUER_UNKNOWN = "issuer-not-a-member"
ISSUER_NOT_SIGNED = "issuer-signature-wrong"
ENTRY_NOT_SIGNED = "entry-signature-wrong"
NOT_IN_BLOCK = "entry-not-in-block"
BATCH_NOT_IN_HEADER = "batch-not-in-header"
NOT_DECIDED = "no-quorum-for-this-block"
OTHER_LEDGER = "differs-from-own-ledger"


class Certificate(Struct, frozen=True, array_like=True, tag=6):
    """One entry with its proof. `proposer` and `proposed_at` complete what the batch's digest covers."""

    issuer: OfficeId
    header: Header
    proposer: OfficeId
    proposed_at: Micros
    entry: SignedTransaction
    index: int
    path: tuple[Digest, ...]
    proof: Struct | None
    signature: bytes

    @property
    def size_bytes(self) -> int:
        """How long the certificate is as canonical bytes."""
        return size_bytes(self)


def issue(block: Block, proof: Proof | None, index: int, signer: Signer) -> Certificate:
    """The certificate of the entry at `index` of this block, signed by the issuing office."""
    bodies = [entry.body for entry in block.batch.entries]
    return Certificate(
        issuer=signer.office,
        header=block.header,
        proposer=block.batch.proposer,
        proposed_at=block.batch.proposed_at,
        entry=block.batch.entries[index],
        index=index,
        path=membership_path(bodies, index),
        proof=proof,
        signature=signer.sign(PURPOSE, block.header.digest),
    )


def check(
    certificate: Certificate,
    members: Membership,
    verifier: Verifier,
    own: Chain,
    *,
    needs_quorum: bool,
    issuers: Membership | None = None,
    keys: KeyRegistry | None = None,
) -> str:
    """The reason code for which the certificate is invalid; empty when it is valid.

    `members` decided the block; `issuers` are today's members, if they differ. `needs_quorum`: the model has proofs, so
    a certificate must carry one. `keys` says which event key was valid at which height.
    """
    header = certificate.header
    if certificate.issuer not in (issuers or members):
        return ISSUER_UNKNOWN
    vouches = verifier.verify if keys is None else partial(keys.vouches, verifier)
    if not vouches(certificate.issuer, PURPOSE, header.digest, certificate.signature):
        return ISSUER_NOT_SIGNED
    # An entry is checked with the key of its time; the issuer's signature above needs the current key.
    then = verifier.about(header.height)
    try:
        if not is_signed_by_its_office(certificate.entry, then):
            return ENTRY_NOT_SIGNED
        if keys is not None and keys.fault(certificate.entry.content, header.height):
            return ENTRY_NOT_SIGNED
    except EncodingError:
        return ENTRY_NOT_SIGNED
    if not is_member(
        certificate.entry.body, certificate.index, header.entry_count, certificate.path, header.entries_root
    ):
        return NOT_IN_BLOCK
    if batch_digest(certificate.proposer, certificate.proposed_at, header.entries_root) != header.batch:
        return BATCH_NOT_IN_HEADER
    if needs_quorum and not proves(certificate.proof, header.height, header.batch, members, then):
        return NOT_DECIDED
    if header.height <= own.height and own.at(header.height).header.digest != header.digest:
        return OTHER_LEDGER
    return ""
