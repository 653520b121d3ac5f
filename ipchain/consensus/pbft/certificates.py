"""Verification of certificates (PBFT paper, sections 4.2 and 4.3).

Verifying needs only the list of members; light clients call `verify_commit_certificate` on a block's proof. The
functions check the structure first, so malformed input cannot make them raise. A sequence number is a block height, and
a certificate is checked with the keys of that height or later.

Not here: membership (`committee`, `epochs`).
"""

from collections.abc import Sequence
from functools import lru_cache

from ipchain.consensus.core import History
from ipchain.consensus.pbft.committee import Committee
from ipchain.consensus.pbft.messages import LARGEST, CheckpointCertificate, CommitCertificate, PreparedCertificate
from ipchain.consensus.pbft.statements import (
    COMMIT,
    PRE_PREPARE,
    PREPARE,
    PURPOSE,
    checkpoint_statement,
    vote_statement,
)
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, Height, OfficeId
from ipchain.identity.keys import Verifier, forged_one_by_one
from ipchain.identity.roster import Membership


@lru_cache(maxsize=1024)  # replicas in one process compute the same digests
def next_state_digest(previous: Digest, sequence: int, batch: Digest) -> Digest:
    """The state digest after executing one more batch: equal digests mean equal ledgers."""
    return digest_of((previous, sequence, batch))


def state_digest_at(history: History, base: CheckpointCertificate, height: Height) -> Digest:
    """Compute the ledger's state digest at a height. `base` is a checkpoint of that ledger at or below the height."""
    digest = base.digest
    for sequence in range(base.sequence + 1, height + 1):
        batch, _ = history.decision(sequence)
        digest = next_state_digest(digest, sequence, batch.digest)
    return digest


def proves_decision(
    proof: CommitCertificate, height: Height, batch: Digest, membership: Membership, verifier: Verifier
) -> bool:
    """True when these members decided this batch at this height; the sequence of a decision is its height."""
    return proof.sequence == height and verify_commit_certificate(proof, batch, membership, verifier)


def verify_commit_certificate(
    certificate: CommitCertificate, batch_digest: Digest, membership: Membership, verifier: Verifier
) -> bool:
    """True when a quorum of these members committed exactly this batch at the certificate's sequence."""
    return certificate.digest == batch_digest and commit_certificate_holds(certificate, Committee(membership), verifier)


def commit_certificate_holds(certificate: CommitCertificate, committee: Committee, verifier: Verifier) -> bool:
    """True when distinct members, a quorum of them, signed this COMMIT."""
    if not (_is_number(certificate.view) and _is_number(certificate.sequence) and len(certificate.digest) == 32):
        return False
    return are_distinct_members(certificate.signers, committee.quorum, committee) and _all_signed(
        certificate.signers,
        certificate.signatures,
        vote_statement(COMMIT, certificate.view, certificate.sequence, certificate.digest),
        verifier.about(certificate.sequence),
    )


def prepared_certificate_holds(
    certificate: PreparedCertificate, committee: Committee, verifier: Verifier, keys_at: Height | None = None
) -> bool:
    """True when the view's primary proposed this digest and a quorum, the primary included, agreed (section 4.2).

    The keys are those of its sequence, or of the height `keys_at`.
    """
    view, sequence, digest = certificate.view, certificate.sequence, certificate.digest
    if not (committee.has_view(view) and _is_number(sequence) and len(digest) == 32):
        return False
    primary = committee.primary_of(view)
    verifier = verifier.about(sequence if keys_at is None else keys_at)
    # The primary's vote is its PRE-PREPARE; a PREPARE of its own would count it twice.
    return (
        primary not in certificate.signers
        and are_distinct_members(certificate.signers, committee.prepares_needed, committee)
        and verifier.verify(
            primary, PURPOSE, vote_statement(PRE_PREPARE, view, sequence, digest), certificate.pre_prepare
        )
        and _all_signed(
            certificate.signers, certificate.signatures, vote_statement(PREPARE, view, sequence, digest), verifier
        )
    )


def checkpoint_certificate_holds(certificate: CheckpointCertificate, committee: Committee, verifier: Verifier) -> bool:
    """True when a quorum signed this CHECKPOINT, or when it is the one the epoch starts from (section 4.3)."""
    if certificate == committee.beginning:
        return True
    if not (_is_number(certificate.sequence) and certificate.sequence >= 1 and len(certificate.digest) == 32):
        return False
    return are_distinct_members(certificate.signers, committee.quorum, committee) and _all_signed(
        certificate.signers,
        certificate.signatures,
        checkpoint_statement(committee.epoch, certificate.sequence, certificate.digest),
        verifier.about(certificate.sequence),
    )


def are_distinct_members(signers: Sequence[OfficeId], at_least: int, committee: Committee) -> bool:
    """True if these are enough members, in ascending order and without duplicates."""
    return len(signers) >= at_least and committee.membership.are_distinct(signers)


def _all_signed(signers: Sequence[OfficeId], signatures: Sequence[bytes], statement: bytes, verifier: Verifier) -> bool:
    if len(signers) != len(signatures):
        return False
    return not verifier.forged(PURPOSE, statement, signers, signatures)


def _is_number(number: int) -> bool:
    return 0 <= number <= LARGEST


class CachingVerifier:
    """A verifier with a cache of between `most` and 2 * `most` valid signatures.

    The certificates of one view change repeat the same signatures many times.
    """

    __slots__ = ("_inner", "_most", "_new", "_old")

    def __init__(self, inner: Verifier, most: int = 16_384) -> None:
        self._inner = inner
        self._most = most
        self._new: set[tuple[OfficeId, str, bytes, bytes]] = set()
        self._old: set[tuple[OfficeId, str, bytes, bytes]] = set()

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True when this office signed exactly this statement for this purpose. Never raises."""
        key = (office, purpose, statement, signature)
        if key in self._new:
            return True
        if key not in self._old and not self._inner.verify(office, purpose, statement, signature):
            return False
        if len(self._new) >= self._most:
            self._old = self._new
            self._new = set()
        self._new.add(key)
        return True

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        """Verify one by one, unless all signatures are cached."""
        count = len(offices)
        if self._new.issuperset(zip(offices, (purpose,) * count, (statement,) * count, signatures, strict=True)):
            return ()
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> Verifier:
        """Return this verifier if no key has changed since that height, else an uncached one."""
        inner = self._inner.about(height)
        return self if inner is self._inner else inner
