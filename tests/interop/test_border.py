"""The border between two ledgers: what is believed, what is answered, and what survives a restart."""

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import (
    MembersBelieved,
    MembersListed,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofRefused,
)
from ipchain.governance.motions import AdmitOffice, ExpelOffice, SuspendOffice, Upgrade
from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.key_history import build_initial_key_history
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Ed25519Signer, derive_simulated_seed
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.interop.link import format_signers_version, parse_signers_version
from ipchain.interop.packets import Reply, SendPacket, SettlePacket, Signers, TakePacket
from ipchain.interop.proofs import SignatureCollector, build_submission
from ipchain.ledger import merkle
from ipchain.office.queries import LinkQuery, ProofQuery
from ipchain.office.state import decode_request, encode_request
from tests.support.interop.linked_ledgers import (
    CODES,
    E1,
    E2,
    EAST,
    EXPIRES_US,
    W1,
    W2,
    W3,
    W4,
    WEST,
    Ledger,
    carry,
    cross,
    extension,
    filing,
    join,
    pair,
    proof_of,
    recognition,
    sale,
)

HEARTBEAT = SendPacket("bridge", "heartbeat")
NEWCOMER = CODES[8]


def sent(**link):
    west, east = pair(**link)
    assert west.do(W1, extension()) == "committed"
    return west, east, proof_of(west, east)


def another_story(ledger, proof, item, offices):
    """A list that has only this item, signed by dishonest members."""
    head = replace(proof.head, size=1, root=merkle.compute_merkle_root([encode(item)]))
    return ledger.vouch(replace(proof, head=head, item=item, path=()), offices)


def test_a_crossing_is_three_entries_about_one_packet():
    west, east = pair()

    assert cross(west, east, W1, extension()) == "committed"

    left, taken, settled = west.last(PacketSent), east.last(PacketTaken), west.last(PacketSettled)
    assert left.packet == taken.packet == settled.packet
    assert (left.office, taken.office, taken.reason, settled.reason) == (W1, E1, "", "")
    assert (taken.signers, settled.signers) == (WEST[:3], EAST[:3])
    assert left.expires_at == left.ledger_time + EXPIRES_US
    assert (east.view().missing, west.view().missing) == (1, 1)


def test_a_border_that_is_not_used_leaves_every_block_as_it_was():
    linked, _ = pair()
    alone = Ledger("west", WEST).start()
    alone.do(W1, filing())
    for ledger in (linked, alone):
        ledger.do(W1, sale())
        ledger.decide(SuspendOffice(W4))

    assert linked.first.head == alone.first.head
    assert linked.events == alone.events


def test_without_links_the_three_verbs_are_unreadable():
    assert Ledger("west", WEST).start().do(W1, HEARTBEAT) == "unreadable"


def test_a_refused_send_is_not_on_the_list_and_nobody_signs_for_it():
    west, _ = pair()

    assert west.do(W2, extension()) == "no-part-here"
    assert west.do(W1, extension(link="ferry")) == "unknown-link"
    assert west.view().size == 0
    assert {west.ask(office, ProofQuery("bridge", 0, 0)).reason for office in WEST} == {"not-listed"}
    assert west.ask(W1, ProofQuery("ferry", 0, 0)).reason == west.ask(W1, LinkQuery("ferry")).reason == "unknown-link"


def test_a_record_that_would_not_fit_an_entry_is_not_sent():
    west, _ = pair()
    west.do(W1, filing("long", words="A" * 17_000))

    assert west.do(W1, extension(right="long")) == "packet-too-long"
    assert west.view().size == 0


FORGERIES = {
    "proof-unreadable": lambda _, proof: TakePacket("bridge", encode(proof)[:-1]),
    "unknown-link": lambda _, proof: TakePacket("ferry", encode(proof)),
    "other-link": lambda west, proof: TakePacket("bridge", encode(west.vouch(with_head(proof, link="ferry"), WEST))),
    "members-unknown": lambda west, proof: build_submission(west.vouch(with_head(proof, epoch=1), WEST)),
    "too-few-signatures": lambda _, proof: build_submission(replace(proof, signatures=proof.signatures[:1] * 3)),
    "signature-wrong": lambda _, proof: build_submission(with_head(proof, time=0)),
    "not-on-the-list": lambda _, proof: build_submission(replace(proof, item=replace(proof.item, to_office=E2))),
}


def with_head(proof, **fields):
    return replace(proof, head=replace(proof.head, **fields))


@pytest.mark.sampled(7)
@pytest.mark.parametrize("reason", FORGERIES)
def test_a_false_proof_is_refused_with_its_reason_and_spends_nothing(reason):
    west, east, proof = sent()

    assert east.do(E1, FORGERIES[reason](west, proof)) == reason
    assert east.last(ProofRefused).reason == reason
    assert (east.view().size, east.right()) == (0, None)
    assert east.do(E1, build_submission(proof)) == "committed"


def test_one_signature_too_few_is_refused_and_so_is_an_observer_in_its_place():
    west, east, proof = sent(west=Ledger("west", WEST, observers=(NEWCOMER,)))

    assert east.do(E1, build_submission(west.vouch(proof, (W1, W2)))) == "too-few-signatures"
    assert east.do(E1, build_submission(west.vouch(proof, (W1, W2, NEWCOMER)))) == "members-unknown"
    assert west.ask(NEWCOMER, ProofQuery("bridge", 0, 0)).reason == "not-a-signer"


def test_a_packet_is_no_answer():
    _, east, proof = sent()

    assert east.do(E1, SettlePacket("bridge", encode(proof))) == "proof-unreadable"


def test_a_proof_of_a_second_link_between_the_same_ledgers_is_refused():
    west, east = Ledger("west", WEST), Ledger("east", EAST)
    join(west, east, "ferry")
    _, _, proof = sent(west=west, east=east)

    assert east.do(E1, TakePacket("ferry", encode(proof))) == "other-link"


def test_offices_on_two_ledgers_have_one_key_and_their_word_for_one_does_not_count_for_the_other():
    west, east, proof = sent(west=Ledger("west", WEST, real=True), east=Ledger("east", (*WEST[1:], E1), real=True))
    assert west.signers[W2].public_key == east.signers[W2].public_key

    assert west.do(W1, build_submission(proof)) == "other-link"
    assert east.do(E1, build_submission(east.vouch(proof, WEST[1:]))) == "signature-wrong"
    assert east.do(E1, build_submission(west.vouch(proof, WEST[1:]))) == "committed"


def test_a_packet_and_its_answer_count_once_whoever_signed_and_whoever_hands_them_in():
    west, east, proof = sent()
    first = east.signed(E1, build_submission(proof))

    assert east.block(first, east.signed(E2, build_submission(west.vouch(proof, WEST[1:]))), first) == [
        "committed",
        "taken-before",
        "repeated",
    ]
    assert east.view().size == 1
    assert [carry(east, west), carry(east, west)] == ["committed", "taken-before"]


def test_packets_may_come_in_any_order():
    west, east = pair()
    for _ in range(5):
        west.do(W1, HEARTBEAT)

    assert [carry(west, east, number) for number in (3, 0, 3, 1)] == [
        "committed",
        "committed",
        "taken-before",
        "committed",
    ]
    assert (east.view().missing, east.view().entered) == (2, (3,))


@pytest.mark.parametrize(("before_us", "reason"), [(1, ""), (0, "too-late")])
def test_expiry_counts_by_the_receivers_ledger_time_and_too_late_is_an_answer(before_us, reason):
    west, east, proof = sent()
    east.now = proof.item.expires_at - before_us - 1000

    assert east.do(E1, build_submission(proof)) == (reason or "committed")
    assert carry(east, west) == "committed"
    assert west.last(PacketSettled).reason == reason
    assert west.do(W1, extension()) == ("committed" if reason else "already-extended")


def test_the_sender_concludes_nothing_from_silence():
    west, east, _ = sent()
    west.now += 100 * EXPIRES_US

    assert west.do(W1, extension()) == "already-extended"
    assert [carry(west, east), carry(east, west)] == ["committed", "committed"]


def test_an_answer_to_a_packet_that_never_left_settles_nothing():
    west, east, _ = sent()
    carry(west, east)
    false = another_story(east, proof_of(east, west), Reply(0, 0, bytes(32), ""), EAST)

    assert west.do(W1, build_submission(false)) == "unknown-packet"


def test_a_suspended_office_hands_nothing_in_and_its_register_takes_nothing():
    _, east, proof = sent()
    east.decide(SuspendOffice(E1))

    assert east.do(E1, build_submission(proof)) == "office-suspended"
    assert east.view().size == 0
    assert east.do(E2, build_submission(proof)) == "office-suspended"
    assert east.view().items[0].reason == "office-suspended"


@pytest.mark.slow
def test_a_restart_at_any_moment_changes_nothing():
    def played(restart):
        west, east = pair(west=Ledger("west", WEST, observers=(NEWCOMER,)))
        steps = (
            lambda: west.do(W1, extension()),
            lambda: west.decide(AdmitOffice(NEWCOMER)),
            *(lambda number=number: carry(west, east, number) for number in (1, 0, 0)),
            *(lambda: carry(east, west),) * 2,
            lambda: cross(west, east, W1, recognition(west)),
        )
        said = []
        for step in steps:
            said.append(step())
            if restart:
                west.start()
                east.start()
        return said, west.events, east.events, west.view(), east.view()

    assert played(restart=True) == played(restart=False)
    assert played(restart=True)[0][2:] == [
        "committed",
        "committed",
        "taken-before",
        "committed",
        "taken-before",
        "committed",
    ]


def test_a_collector_leaves_out_what_a_dishonest_member_says():
    west, east, proof = sent()
    collector = SignatureCollector(east.links["bridge"], east.view().believed)
    lies = (
        replace(proof, signatures=((W4, bytes(64)),)),
        another_story(west, proof, replace(proof.item, to_office=E2), (W4,)),
        replace(west.vouch(proof, (W4,)), item=replace(proof.item, to_office=E2)),
    )
    honest = [west.ask(office, ProofQuery("bridge", 0, 0)).proof for office in (W1, W1, W2, W3)]

    assert [collector.add(one) for one in (*honest[:3], *lies, honest[3])] == [None] * 6 + [proof]


def test_requests_of_the_border_cross_a_control_socket():
    for request in (extension(), TakePacket("bridge", b"x"), SettlePacket("bridge", b"y")):
        assert decode_request(*encode_request(request)) == request


def test_a_growing_list_has_the_roots_and_paths_of_the_whole_one():
    log, leaves = merkle.MerkleLog(), [bytes([number]) for number in range(35)]
    for leaf in leaves:
        log.append(leaf)

    for size in range(1, 36):
        assert log.compute_root(size) == merkle.compute_merkle_root(leaves[:size])
        assert all(
            log.compute_audit_path(index, size) == merkle.compute_audit_path(leaves[:size], index)
            for index in range(size)
        )


class TestMembersChange:
    def test_five_changes_in_silence_are_followed_in_order_and_then_an_old_packet_needs_the_new_members(self):
        west, east, old = sent(west=Ledger("west", WEST, observers=CODES[8:]))
        for change in (*map(AdmitOffice, CODES[8:]), ExpelOffice(W4), ExpelOffice(W3), AdmitOffice(W4)):
            west.decide(change)
        assert west.last(MembersListed).epoch == 5

        assert proof_of(west, east, 2) is None, "outgoing members sign nothing after their handover"
        assert east.do(E1, build_submission(proof_of(west, east, 2, epoch=1))) == "members-unknown"
        assert [carry(west, east, number) for number in range(1, 6)] == ["committed"] * 5
        assert east.last(MembersBelieved).members == (W1, W2, W4, *CODES[8:])
        assert east.do(E1, build_submission(old)) == "old-members"
        new = proof_of(west, east, 0)
        assert east.do(E1, build_submission(west.vouch(new, (W1, W2, W3, W4)))) == "members-unknown"
        assert east.do(E1, build_submission(new)) == "committed"

    def test_a_replaced_event_key_is_believed_no_longer(self):
        def secret(office, role):
            return Secret(derive_simulated_seed(1, office if role is KeyRole.EVENT else f"{office}/{role.value}"))

        def signer(seed):
            return Ed25519Signer(W2, "simulated/west", seed.expose())

        keys = {code: PublicKeys(*(signer(secret(code, role)).public_key for role in KeyRole)) for code in WEST}
        west = Ledger("west", WEST, real=True, keys=build_initial_key_history("simulated/west", keys))
        new = Secret(derive_simulated_seed(2, W2))
        west.rings[W2] = KeyRing(west.signers[W2])
        west.rings[W2].add_key(signer(new).public_key, signer(new))
        _, east, _ = sent(west=west)
        change = RotateKey(W2, KeyRole.EVENT, keys[W2].event, signer(new).public_key)
        signatures = (sign_key_change(change, west.network, W2, one) for one in (secret(W2, KeyRole.EVENT), new))

        assert west.do(W2, to_key_act(SignedKeyChange(change, *signatures))) == "committed"
        assert carry(west, east) == "committed"
        proof = proof_of(west, east, 0)
        assert W2 in proof.signers
        assert east.do(E1, build_submission(west.vouch(proof, proof.signers))) == "signature-wrong"
        assert east.do(E1, build_submission(proof)) == "committed"

    def test_notaries_are_not_concerned(self):
        west, east = pair(notaries=2)
        west.decide(ExpelOffice(W4))

        assert cross(west, east, W1, extension()) == "committed"
        assert (east.last(PacketTaken).number, east.last(PacketTaken).signers) == (0, (W1, W2))
        assert west.ask(W4, ProofQuery("bridge", 0, 0)).reason == "not-a-signer"


class TestSleeping:
    def test_a_link_that_heard_nothing_sleeps_until_a_motion_names_the_members(self):
        west, east, old = sent(max_proof_age_us=30 * SECOND)
        west.decide(ExpelOffice(W4))
        east.now = 30 * SECOND

        assert east.do(E1, build_submission(old)) == "link-asleep"
        assert carry(west, east) == east.do(E1, HEARTBEAT) == "link-asleep"
        east.decide(Upgrade(format_signers_version("bridge", 1, (W1, W2, W3))))
        assert (east.view().state, east.last(MembersBelieved).signers) == ("open", ())
        assert east.do(E1, build_submission(old)) == "old-members"
        assert [carry(west, east, 0), carry(west, east, 1)] == ["committed", "committed"]
        assert (east.view().believed.epoch, east.view().missing) == (1, 2)

    def test_heartbeats_keep_both_ends_awake(self):
        west, east = pair(max_proof_age_us=30 * SECOND)
        for seconds in (20, 40, 60):
            west.now = east.now = seconds * SECOND
            assert cross(west, east, W1, HEARTBEAT) == "committed"

    def test_old_proofs_do_not_keep_a_link_awake(self):
        west, east, _ = sent(max_proof_age_us=30 * SECOND)
        west.do(W1, HEARTBEAT)
        east.now = 25 * SECOND
        assert carry(west, east, 0) == "committed"
        east.now = 31 * SECOND

        assert carry(west, east, 1) == "link-asleep"

    def test_a_time_in_the_future_does_not_either(self):
        west, east, proof = sent(max_proof_age_us=30 * SECOND)
        assert east.do(E1, build_submission(west.vouch(with_head(proof, time=10**15), WEST))) == "committed"
        east.now = 31 * SECOND

        assert east.do(E1, HEARTBEAT) == "link-asleep"

    def test_a_motion_names_offices_and_changed_keys(self):
        keys = (("EE", bytes(32)), ("MT", b""))

        assert parse_signers_version(format_signers_version("a", 2, ("MT", "EE", "EM"), keys)) == (
            "a",
            Signers(2, ("EE", "EM", "MT"), keys),
        )
        assert parse_signers_version("link a epoch 2") is parse_signers_version("law 2026-12") is None


class TestTwoStories:
    def test_the_second_story_stops_the_link_until_a_motion(self):
        west, east, proof = sent()
        false = another_story(west, proof, replace(proof.item, to_office=E2), WEST[1:])
        west.do(W1, HEARTBEAT)

        assert [east.do(E1, build_submission(one)) for one in (false, proof)] == ["committed", "two-stories"]
        east.start()
        assert carry(west, east) == east.do(E1, HEARTBEAT) == "link-stopped"
        east.decide(Upgrade(format_signers_version("bridge", 0, (W1,))))
        assert [carry(west, east, 0), carry(west, east, 1)] == ["taken-before", "committed"]

    def test_too_few_liars_cannot_stop_a_link(self):
        west, east, proof = sent()
        false = another_story(west, proof, replace(proof.item, to_office=E2), (W3, W4))

        assert [east.do(E1, build_submission(one)) for one in (proof, false)] == ["committed", "too-few-signatures"]
        assert east.view().state == "open"

    def test_two_answers_to_one_packet_are_two_stories(self):
        west, east, _ = sent()
        carry(west, east)
        first = proof_of(east, west)
        second = replace(first.item, number=1, reason="too-late")
        leaves = [encode(first.item), encode(second)]
        head = replace(first.head, size=2, root=merkle.compute_merkle_root(leaves))
        false = east.vouch(replace(first, head=head, item=second, path=merkle.compute_audit_path(leaves, 1)), EAST)

        assert [west.do(W1, build_submission(one)) for one in (first, false)] == ["committed", "two-stories"]
