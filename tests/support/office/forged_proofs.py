"""Random forgeries: a proof or certificate with one altered field must be rejected.

`believed(seed)` returns those that were accepted. Half of the seeds alter a Merkle path, half a certificate with a
quorum proof. The issuer is dishonest, so its own signature is always valid.
"""

from dataclasses import dataclass
from fractions import Fraction

from msgspec.structs import replace

from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.roster import Member, Membership
from ipchain.interop import certificate as proof
from ipchain.ledger.chain import Chain
from ipchain.ledger.merkle import compute_audit_path, compute_merkle_root, verify_audit_path
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)
from ipchain.simulator.virtual.world import SimulatedWorld

OFFICES = generate_office_codes(4)


def believed(seed):
    """The alterations that passed; also a right proof that was refused."""
    draw = RandomStream(seed, "forgeries")
    return _paths(draw) if seed % 2 else _certificates(draw)


# ---- paths --------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Shown:
    """A proof for a verifier that knows the root and the number of leaves."""

    leaf: bytes
    index: int
    count: int
    path: tuple[bytes, ...]


def _paths(draw):
    leaves = [
        bytes([draw.below(256)]) * draw.between(1, 40) + number.to_bytes(2) for number in range(draw.between(2, 40))
    ]
    index, head = draw.below(len(leaves)), compute_merkle_root(leaves)
    honest = Shown(leaves[index], index, len(leaves), compute_audit_path(leaves, index))
    wrong = [name for name, shown in _altered(honest, leaves).items() if _proves(shown, head)]
    return wrong if _proves(honest, head) else [*wrong, "refused although right"]


def _proves(shown, head):
    return verify_audit_path(shown.leaf, shown.index, shown.count, shown.path, head)


def _altered(honest, leaves):
    """Every way to alter this proof, by name."""
    index, path = honest.index, honest.path
    other = (index + 1) % len(leaves)
    made = {
        "another leaf": Shown(leaves[other], index, honest.count, path),
        "another place": Shown(honest.leaf, other, honest.count, path),
        "a path too short": Shown(honest.leaf, index, honest.count, path[:-1]),
        "a path too long": Shown(honest.leaf, index, honest.count, (*path, path[-1])),
    }
    sibling = index ^ 1
    if sibling < len(leaves):
        # Present two leaves as one leaf of a shorter list.
        pair = sorted((index, sibling))
        both = b"".join(compute_audit_path(leaves, at ^ 1)[0] for at in pair)
        made["a node for a leaf"] = Shown(both, index // 2, (honest.count + 1) // 2, path[1:])
    return made


# ---- certificates -------------------------------------------------------------------------------


def _world():
    """A short run. It is not cached, so that a planted bug cannot affect later tests."""
    load = build_filing_load(Fraction(8), OFFICES, 0, 2 * SECOND)
    settings = PbftSettings(block_interval_us=200 * MILLISECOND)
    world = SimulatedWorld(
        generate_scenario(
            settings, OFFICES, build_uniform_network(5 * MILLISECOND), seed=3, duration_us=4 * SECOND, load=(load,)
        )
    )
    world.run()
    return world


def _certificates(draw):
    world = _world()
    decisions = world.hosts[OFFICES[0]].office.decisions
    chain = decisions.chain
    filed = [height for height in range(1, chain.height + 1) if chain.get_block(height).batch.entries]
    height, other = draw.sample(filed, 2)
    quorum, elsewhere = (decisions.decision(at)[1] for at in (height, other))
    signer = world.hosts[draw.choose(OFFICES)].config.signer
    honest = proof.issue_certificate(
        chain.get_block(height), quorum, draw.below(len(chain.get_block(height).batch.entries)), signer
    )
    for office in OFFICES[:2]:
        voucher = world.hosts[office].office.certifier.vouch(height, honest.header.digest, honest.index)
        honest = honest.with_voucher(office, voucher)
    header = replace(honest.header, state_root=bytes(32))
    signature = signer.sign(proof.PURPOSE, header.digest)
    forged = {
        "one voucher too few": replace(honest, vouchers=honest.vouchers[:1]),
        "no quorum": replace(honest, proof=None),
        "the quorum of another block": replace(honest, proof=elsewhere),
        "one vote too few": replace(honest, proof=_signed_by(quorum, (0, 1))),
        "one vote as often as needed": replace(honest, proof=_signed_by(quorum, (0, 0, 0))),
    }
    wrong = [name for name, one in forged.items() if not _refusal(world, one, Chain())]
    if not _refusal(world, replace(honest, header=header, signature=signature), chain):
        wrong.append("another state than on one's own ledger")
    return [*wrong, "refused although right"] if _refusal(world, honest, chain) else wrong


def _signed_by(quorum, places):
    return replace(
        quorum,
        signers=tuple(quorum.signers[place] for place in places),
        signatures=tuple(quorum.signatures[place] for place in places),
    )


def _refusal(world, one, own):
    """Why a verifier with this ledger rejects it."""
    members = Membership(tuple(Member(code) for code in OFFICES))
    return proof.check_certificate(one, members, world.verifier, own, needs_quorum=True)
