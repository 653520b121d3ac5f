"""Key changes: old decisions stay verifiable under the old keys, which are invalid for new ones."""

from datetime import date
from fractions import Fraction

import pytest
from msgspec.structs import replace

from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.key_history import apply_key_change, build_initial_key_history
from ipchain.identity.office_signer import OfficeSigner, PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.roster import Member, Membership
from ipchain.identity.secret import Secret
from ipchain.interop.certificate import ISSUER_NOT_SIGNED, PURPOSE, check_certificate, sign_voucher
from ipchain.ledger.block import Batch
from ipchain.ledger.chain import Chain
from ipchain.ledger.transaction import Transaction, sign
from ipchain.office.mempool import NEW, NOT_SIGNED, Mempool
from ipchain.rights.actions import decode_action
from ipchain.simulator.generated_scenarios import (
    build_filing_load,
    build_uniform_network,
    generate_office_codes,
    generate_scenario,
)
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.consensus.pbft_network import MS, OFFICES, Net

NETWORK = "test"
CONSENSUS, EVENT, RECOVERY, READING = KeyRole


def secret(office, role, number=0):
    return Secret(f"{office}/{role.value}/{number}".encode().ljust(32, b"."))


def signers(offices, number=0):
    """Each office's signer with its first keys, or with a later generation."""
    return {
        office: OfficeSigner(office, NETWORK, secret(office, CONSENSUS, number), secret(office, EVENT, number))
        for office in offices
    }


def public_key(office, role, number=0):
    return OfficeSigner(office, NETWORK, secret(office, role, number), Secret(b"x" * 32)).get_public_key(CONSENSUS)


def beginning(offices):
    return build_initial_key_history(
        NETWORK, {office: PublicKeys(*(public_key(office, role) for role in KeyRole)) for office in offices}
    )


def all_renewed(offices, after):
    """Every office signs with its second keys from the block after this one on."""
    history = beginning(offices)
    for office in offices:
        for role in (CONSENSUS, EVENT):
            change = RotateKey(office, role, public_key(office, role), public_key(office, role, 1))
            by_old, by_new = (sign_key_change(change, NETWORK, office, secret(office, role, one)) for one in (0, 1))
            history, reason = apply_key_change(history, SignedKeyChange(change, by_old, by_new), after, after + 1)
            assert reason == ""
    return history


def opened(net, verifier, signers):
    """All offices stop, and have these keys when they start."""
    for office, node in net.places.items():
        net.crash(office)
        if node.pending is not None:
            node.pending._verifier = verifier
    net.verifier, net.signers = verifier, signers


@pytest.fixture
def renewed():
    """Three of four offices decided six blocks under the old keys; then all got new ones."""
    members = OFFICES[:4]
    net = Net()
    opened(net, beginning(members).verifier_at(0), signers(members))
    net.start(*members[:3]).submit(*range(1, 7), to=members[:3])
    assert net.run(10_000 * MS, until=lambda: net.heights() == [6, 6, 6, 0])
    opened(net, all_renewed(members, after=6).verifier_at(7), signers(members, 1))
    return net


def test_a_laggard_believes_what_was_decided_before_the_keys_changed(renewed):
    renewed.start().submit(7, 8, 9)

    assert renewed.run(60_000 * MS, until=lambda: renewed.heights() == [9] * 4)


@pytest.mark.slow
def test_an_office_that_still_signs_with_its_old_key_is_not_counted(renewed):
    """Three others are a quorum; with one of them away, nothing is decided by the help of an old key."""
    first, *_, last = renewed.offices
    renewed.signers[last] = signers([last])[last]
    renewed.start(*renewed.offices[1:]).submit(7, to=renewed.offices[1:])
    assert not renewed.run(10_000 * MS, until=lambda: max(renewed.heights()) > 6)
    assert "bad-signature" in renewed.reasons()

    renewed.start(first)
    assert renewed.run(60_000 * MS, until=lambda: renewed.heights()[:3] == [7] * 3)


def test_a_view_of_before_the_keys_changed_is_left_when_somebody_is_missing():
    """A NEW-VIEW under the old keys convinces no laggard; the next one, under the new keys, does."""
    members = OFFICES[:5]
    net = Net(5)
    opened(net, beginning(members).verifier_at(0), signers(members))
    net.start(*members[1:]).submit(1, 2, to=members[1:])
    assert net.run(60_000 * MS, until=lambda: net.heights() == [0, 2, 2, 2, 2])
    assert net.replica(1).view > 0

    opened(net, all_renewed(members, after=2).verifier_at(3), signers(members, 1))
    net.start().submit(3)
    assert net.run(60_000 * MS, until=lambda: net.heights() == [3] * 5)
    net.crash(members[4])
    net.submit(4, to=members[:4])
    assert net.run(120_000 * MS, until=lambda: net.heights()[:4] == [4] * 4)


def test_a_thief_enters_nothing_with_a_replaced_event_key():
    """Neither at an office that is asked, nor through a dishonest one that proposes."""
    office = OFFICES[0]
    verifier = all_renewed([office], after=6).verifier_at(7)
    pool = Mempool(OFFICES[1], verifier)
    old, new = (
        sign(Transaction(office, 9, 739_000, "r", "note", b""), signers([office], number)[office]) for number in (0, 1)
    )

    assert [pool.admit(0, old), pool.admit(0, new)] == [NOT_SIGNED, NEW]
    assert not pool.acceptable(Batch(office, 0, (old,)), 7)
    assert pool.acceptable(Batch(office, 0, (old,)), 6), "as an office sees it that fetches an old block"


# ---- certificates, and whole runs -----------------------------------------------------------------


def played(model, monkeypatch=None):
    """A short run of four offices; with a monkeypatch each has the keys of a real office."""
    offices = generate_office_codes(4)
    if monkeypatch is not None:
        pair = signers(offices), beginning(offices).verifier_at(0)
        monkeypatch.setattr("ipchain.simulator.virtual.world.build_signers_and_verifier", lambda *_: pair)
    settings = {"raft": RaftSettings(), "pbft": PbftSettings()}[model]
    load = (build_filing_load(Fraction(2), offices, 0, 3 * SECOND),)
    network = build_uniform_network(20 * MILLISECOND)
    made = SimulatedWorld(generate_scenario(settings, offices, network, seed=3, duration_us=15 * SECOND, load=load))
    made.run()
    return made


@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_offices_with_several_keys_each_leave_the_same_ledger_as_with_ideal_signatures(model, monkeypatch):
    real = played(model, monkeypatch)
    monkeypatch.undo()
    ideal = played(model)

    assert real.hosts["X00"].office.height >= 3
    assert real.hosts["X00"].office.head == ideal.hosts["X00"].office.head


@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_an_old_entry_is_certified_under_the_new_keys(model, monkeypatch):
    """The entry and its quorum keep the keys they were signed with; the issuer signs with the key of today."""
    office = played(model, monkeypatch).hosts["X01"].office
    offices = generate_office_codes(4)
    entry = next(entry.content for block in office.decisions.chain for entry in block.batch.entries)
    old = office.certifier.certify(decode_action(entry.kind, entry.payload).right, date(2026, 1, 1))
    renewed = signers(offices, 1)
    new = replace(old, signature=renewed["X01"].sign(PURPOSE, old.header.digest))
    for one in ("X01", "X02"):
        new = new.with_voucher(one, sign_voucher(old.header.digest, old.index, renewed[one]))
    old = old.with_voucher("X02", sign_voucher(old.header.digest, old.index, signers(offices, 0)["X02"]))
    members = Membership(tuple(Member(one) for one in offices))
    needs_quorum = model == "pbft"

    def reason(certificate, verifier):
        return check_certificate(certificate, members, verifier, Chain(), needs_quorum=needs_quorum)

    before, after = beginning(offices).verifier_at(0), all_renewed(offices, office.height).verifier_at(99)
    assert [reason(old, before), reason(new, before)] == ["", ISSUER_NOT_SIGNED]
    assert [reason(old, after), reason(new, after)] == [ISSUER_NOT_SIGNED, ""]
