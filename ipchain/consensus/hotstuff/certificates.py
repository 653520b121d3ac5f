"""Verification of certificates and commit proofs (HotStuff paper, section 4.2 and algorithm 4).

Verifying needs only the list of members; light clients call `verify_commit_proof` on a block's proof. The functions
check the structure first, so malformed input cannot make them raise.

Not here: the effects of a certificate (`chaining`, `pacemaker`).
"""

from functools import lru_cache
from typing import Final

from ipchain.consensus.hotstuff.committee import Committee, committee_name
from ipchain.consensus.hotstuff.messages import LARGEST, CommitProof, Node, QuorumCertificate, TimeoutCertificate
from ipchain.consensus.hotstuff.statements import PURPOSE, timeout_statement, vote_statement
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, Height, OfficeId
from ipchain.identity.keys import Verifier
from ipchain.identity.roster import Membership

BEFORE_ALL: Final[Digest] = digest_of(("ipchain", "hotstuff", "the root before the first node"))
"""The digest of the node at height 0."""


def beginning_of(epoch: int, view: int, node: Digest) -> QuorumCertificate:
    """The unsigned certificate of the decided node on which an epoch's first proposal builds."""
    return QuorumCertificate(epoch, view, node, (), ())


def quorum_certificate_holds(
    certificate: QuorumCertificate, membership: Membership, committee: Digest, verifier: Verifier
) -> bool:
    """Return whether a quorum of distinct members voted for this node. `committee` is the digest in their votes."""
    view, signers = certificate.view, tuple(certificate.signers)
    return (
        0 <= view <= LARGEST
        and len(certificate.node) == 32
        and len(certificate.signatures) == len(signers)
        and _are_quorum(signers, membership)
        and not verifier.forged(
            PURPOSE, vote_statement(committee, view, certificate.node), signers, certificate.signatures
        )
    )


def timeout_certificate_holds(certificate: TimeoutCertificate, committee: Committee, verifier: Verifier) -> bool:
    """Return whether a quorum timed out this view, and `high` is the highest certificate they knew.

    The caller must verify `high` itself.
    """
    view, certified = certificate.view, certificate.certified
    if not (is_number(view) and all(map(is_number, certified))):
        return False
    return (
        _are_quorum(tuple(certificate.signers), committee.membership)
        and len(certificate.signers) == len(certified) == len(certificate.signatures)
        and certificate.high.view == max(certified)
        and all(
            verifier.verify(office, PURPOSE, timeout_statement(committee.name, view, high_view), signature)
            for office, high_view, signature in zip(certificate.signers, certified, certificate.signatures, strict=True)
        )
    )


def verify_commit_proof(
    proof: CommitProof, height: Height, batch: Digest, membership: Membership, verifier: Verifier
) -> bool:
    """True when these members made exactly this batch final at this height."""
    nodes, certificate = proof.nodes, proof.certificate
    if proof.chain not in {2, 3} or len(nodes) < proof.chain or not all(node.is_well_formed for node in nodes):
        return False
    tip = nodes[-1]
    return (
        (nodes[0].height, nodes[0].batch) == (height, batch)
        and all(_follows(nodes[index], nodes[index + 1]) for index in range(len(nodes) - 1))
        and tip.view - nodes[-proof.chain].view == proof.chain - 1
        and (certificate.epoch, certificate.view, certificate.node) == (tip.epoch, tip.view, tip.name)
        and quorum_certificate_holds(
            certificate, membership, committee_name(membership, proof.chain), verifier.about(height)
        )
    )


def _follows(parent: Node, child: Node) -> bool:
    return (
        child.parent == parent.name
        and child.height == parent.height + 1
        and child.view > parent.view
        and child.epoch == parent.epoch
    )


@lru_cache(maxsize=16)  # all offices check the signers of one certificate at about the same time
def _are_quorum(signers: tuple[OfficeId, ...], membership: Membership) -> bool:
    """True if these are a quorum of members, in ascending order and without duplicates."""
    return len(signers) >= byzantine_quorum(len(membership.offices)) and membership.are_distinct(signers)


def is_number(number: int) -> bool:
    """True if the number is in the range that can be encoded."""
    return 0 <= number <= LARGEST
