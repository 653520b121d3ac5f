"""Offices take turns to sign: whose turn it is, what is final, what becomes of forks, what is refused."""

from fractions import Fraction

import pytest

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.authority import deciding, refusals, rotation
from ipchain.consensus.authority.core import AuthorityCore
from ipchain.consensus.authority.finality import builders_of, built_holds
from ipchain.consensus.authority.fork_choice import MAX_ORPHANS
from ipchain.consensus.authority.messages import (
    LARGEST,
    CatchUp,
    Decided,
    FinalityProof,
    ForwardedTimeout,
    Header,
    SignedBlock,
    Status,
    TurnTimeout,
)
from ipchain.consensus.authority.model import AUTHORITY, AuthorityLearner
from ipchain.consensus.authority.rotation import Committee, committee_name
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.authority.statements import PURPOSE, SIGN, sign_statement
from ipchain.consensus.core import Broadcast, Persist, with_fast_path
from ipchain.errors import InvariantViolation
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import Contradicted, OfficeHalted, Rejected, VoteCast
from ipchain.identity.roster import Member, Membership
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from tests.support.consensus.stepped_cluster import Cluster

AT_ONCE = AuthoritySettings(block_interval_us=0, block_size=1)
EVERYBODY = AuthoritySettings(block_interval_us=0, block_size=1, spacing=Fraction(1))


def cluster(size=3, settings=AT_ONCE, notary=None):
    """Offices AA, AB, ...; AA has the first turn."""
    made = Cluster(size, lambda context: AuthorityCore(context, settings), notary).start()
    made.deliver()
    return made


def signers(made, office="AA"):
    """Who signed the blocks on an office's ledger."""
    return [batch.proposer for batch, _ in made.places[office].ledger.decisions]


def without(*offices):
    """Nothing passes to or from these offices."""
    return lambda sender, receiver, _message: sender not in offices and receiver not in offices


# ---- turns --------------------------------------------------------------------------------------


def test_a_block_is_final_when_more_than_half_have_built_on_it():
    made = cluster(5)
    entry = made.file()
    said = made.deliver()

    assert [made.entries(office) for office in made.offices] == [[entry.digest]] * 5
    assert [(sender, type(message)) for sender, receiver, message in said if receiver == "AE"] == [
        ("AA", SignedBlock),
        ("AB", SignedBlock),
        ("AC", SignedBlock),
    ]
    _, proof = made.places["AE"].ledger.decision(1)
    assert builders_of(proof) == ("AA", "AB", "AC")


def test_the_offices_take_turns_and_fall_silent_when_everything_is_final():
    made = cluster(3)
    for _ in range(9):
        made.file()
        made.deliver()

    assert signers(made)[:9] == ["AA", "AB", "AC"] * 3
    assert made.deliver() == []


def test_no_block_takes_a_fast_path_since_each_changes_whose_turn_it_is():
    core = cluster().places["AB"].core

    assert with_fast_path(core, core.receive) == core.receive


def test_an_office_signs_again_only_after_the_stated_share_has_signed():
    """MultiChain white paper: of ten at 0.3, one that signed either of the last two blocks is barred."""
    offices = tuple(Member(f"A{letter}") for letter in "ABCDEFGHIJ")
    committee = Committee(Membership(offices), 0, Fraction(3, 10), None)

    assert committee.barred_for == 2
    away = {"AC", "AD", "AE", "AF", "AG", "AH", "AI", "AJ"}
    assert committee.next_signer("AB", {"AC"}, ("AA", "AB")) == "AD"
    # All available offices are barred, so the chain waits for one that is away.
    assert committee.next_signer("AB", away, ("AA", "AB")) == "AC"
    assert Committee(Membership(offices), 0, Fraction(1), "AJ").barred_for == 9
    assert Committee(Membership(offices), 0, Fraction(0), "AJ").first_signer(0) == "AJ"


@pytest.mark.parametrize(("settings", "decided"), [(AT_ONCE, True), (EVERYBODY, False)])
def test_the_spacing_decides_how_many_may_be_away(settings, decided):
    made = cluster(3, settings)
    made.crash("AC")
    entries = [made.file() for _ in range(4)]
    made.pass_time(60 * SECOND)
    assert (len(made.entries("AA")) == 4) is decided

    made.start("AC")
    made.file("AC", entry=entries[-1])
    made.pass_time(60 * SECOND)
    assert [len(made.entries(office)) for office in made.offices] == [4] * 3


def test_a_silent_office_is_passed_over_and_taken_in_again_when_it_returns():
    made = cluster(3)
    made.crash("AA")
    made.file()
    made.pass_time(10 * SECOND)
    assert made.heights()[1:] == [1, 1]
    for _ in range(4):
        made.file()
        made.deliver()
    assert "AA" not in signers(made, "AB")

    made.start("AA")
    made.pass_time(10 * SECOND)
    for _ in range(4):
        made.file()
        made.deliver()
    assert "AA" in signers(made, "AB")
    assert made.ledger("AA") == made.ledger("AB") == made.ledger("AC")


def test_an_office_that_is_alone_decides_for_itself():
    made = cluster(1)
    for _ in range(3):
        made.file()
    made.pass_time(SECOND)

    assert len(made.entries("AA")) == 3


def test_an_office_that_was_silent_when_a_lap_was_given_up_is_not_waited_for_long():
    """AA has the first turn and AB begins the next lap; both are down."""
    made = cluster(5)
    made.crash("AA")
    made.crash("AB")
    made.file()
    made.pass_time(AT_ONCE.turn_timeout_us * 7 // 4)

    assert made.heights()[2:] == [1, 1, 1]


def test_offices_that_doubt_different_ones_do_not_sign_in_turns_for_ever():
    """Blocks must become final though AA skips AB and AC, and AD skips AE. Two signers of five are too few."""
    made = cluster(5)
    for office in made.offices:
        made.fire(office, "status")
    made.deliver()
    made.places["AA"].core._replica.penalties = {"AB": (2, 99), "AC": (2, 99)}
    made.places["AD"].core._replica.penalties = {"AE": (2, 99)}
    made.file()
    made.deliver()

    assert len(set(signed(made))) == 3
    assert len(signed(made)) < 8
    assert made.heights() == [1] * 5


def test_an_office_that_is_doubted_says_once_in_a_lap_that_it_is_there():
    """Every block skips AE, which reports back only once."""
    made = cluster(5)
    for office in made.offices:
        made.fire(office, "status")
    made.deliver()
    for office in made.offices:
        made.places[office].core._replica.penalties = {"AE": (2, 99)}
    said = []
    for _ in range(4):
        made.file()
        said += made.deliver()

    assert "AE" not in signers(made)
    assert [type(message) for sender, receiver, message in said if (sender, receiver) == ("AE", "AA")] == [Status]


def test_what_comes_within_the_block_interval_goes_into_one_block():
    made = cluster(3, AuthoritySettings(block_interval_us=SECOND))
    for _ in range(4):
        made.file()
        made.deliver()
    assert len(made.entries("AA")) == 1

    made.pass_time(2 * SECOND)
    sizes = [len(batch.entries) for batch, _ in made.places["AA"].ledger.decisions]
    assert [size for size in sizes if size] == [1, 3]


def test_a_clock_that_is_set_back_delays_the_next_block_by_one_interval_and_no_more():
    made = cluster(1, AuthoritySettings(block_interval_us=SECOND))
    made.now = 100 * SECOND
    made.file()
    made.now = 0
    made.file()

    made.pass_time(SECOND - 1)
    assert made.heights() == [1]
    made.pass_time(1)
    assert made.heights() == [2]


def test_laps_that_end_by_themselves_hand_over_without_a_message(monkeypatch):
    monkeypatch.setattr(rotation, "LAP", 4)
    made = cluster(3)
    for _ in range(12):
        made.file()
        made.deliver()

    assert len(made.entries("AA")) == 12
    assert not made.seen(Rejected)


# ---- forks --------------------------------------------------------------------------------------


def test_a_block_of_the_smaller_side_dies_and_its_entries_are_signed_again():
    made = cluster(5)
    made.file(*made.offices)
    lonely = made.deliver(without("AB", "AC", "AD", "AE"))
    assert {type(message) for _, _, message in lonely} == {SignedBlock}

    made.pass_time(20 * SECOND, without("AA"))
    assert made.heights()[0] == 0
    assert made.heights()[1] >= 1
    dead = made.places["AA"].core._replica.chain.head
    made.pass_time(20 * SECOND)
    assert made.ledger("AA") == made.ledger("AB")
    assert len(made.entries("AA")) == 1
    assert dead not in {proof.headers[0].name for _, proof in made.places["AA"].ledger.decisions}


def test_what_was_in_a_dead_block_is_signed_again_also_when_its_office_learns_only_the_decision():
    """The entry must not wait until its office, the only one that may sign, has another entry."""
    made = cluster(3, EVERYBODY)
    entry = made.file("AA")
    made.in_flight.clear()
    made.file("AB", "AC")
    made.pass_time(20 * SECOND, without("AA"))
    assert made.heights() == [0, 1, 1]
    assert signed(made) == ["AA", "AB", "AC"]

    made.file("AB", "AC", entry=entry)
    made.pass_time(60 * SECOND)
    assert entry.digest in made.entries("AB")


def test_what_one_office_knows_to_be_final_stays_so_when_the_others_give_the_lap_up():
    """AB alone has seen that AA's block is final, and is gone. AA and AC must come to the same."""
    made = cluster(3)
    entry = made.file()
    made.deliver(lambda _sender, receiver, _message: receiver == "AB")
    assert made.heights() == [0, 1, 0]
    final = made.ledger("AB")[0]

    made.crash("AB")
    other = made.file("AC")
    made.pass_time(60 * SECOND)
    assert made.ledger("AA")[0] == made.ledger("AC")[0] == final
    assert made.entries("AC") == [entry.digest, other.digest]


def test_a_block_that_only_one_office_holds_keeps_no_office_waiting_for_it():
    """AB must go on, although it requests the block from AA over a link that loses nearly every message."""
    made = cluster(5)
    made.file("AA")
    made.in_flight.clear()
    made.file("AB", "AC", "AD")
    give_up(made, "AA", "AC", "AD")
    made.deliver(lambda _s, _r, message: type(message) is TurnTimeout)
    assert signed(made) == ["AA", "AB"]


def test_a_block_that_may_be_final_is_waited_for():
    """The block is final only at AE, which is down. AC opens the next lap without it, and learns that AB has it."""
    made = cluster(5)
    made.file("AB", "AD", "AE")
    give_up(made, "AB", "AD", "AE")
    made.deliver(
        lambda s, receiver, message: receiver not in {"AA", "AC"} and (s != "AE" or type(message) is TurnTimeout)
    )
    assert made.heights() == [0, 0, 0, 0, 1]
    made.crash("AE")

    made.file("AA", "AB", "AC")
    give_up(made, "AA", "AB", "AC")
    give_up(made, "AA", "AC")
    made.deliver(lambda _s, receiver, message: receiver != "AD" and type(message) is TurnTimeout)
    assert made.places["AC"].core.status.round == 2_001
    assert "AC" not in signed(made)
    made.pass_time(60 * SECOND, without("AD"))
    assert made.ledger("AC")[0] == made.ledger("AE")[0]


def give_up(made, *offices):
    """Let these offices time out."""
    for office in offices:
        made.now += 30 * SECOND
        made.places[office].timers.setdefault("turn", made.now)
        made.fire(office, "turn")


def test_blocks_of_two_laps_do_not_add_up_to_more_than_half():
    """The trap of counting over any chain (figure 8 of the Raft paper shows the same one)."""
    made = cluster(3)
    block = Batch("AA", 0, (made.entry(),))
    first = header(made, 1, 1, "AA", block, parent=None)
    second = header(made, 2, 1_001, "AB", Batch("AB", 0, ()), parent=first)
    third = header(made, 3, 1_002, "AC", Batch("AC", 0, ()), parent=second)
    members = made.roster.at(0)

    assert not built_holds(FinalityProof((first, second)), 1, block.digest, members, made.notary)
    assert built_holds(FinalityProof((first, second, third)), 1, block.digest, members, made.notary)


def count_over_any_chain(headers, needed):
    """Rolling finality without laps, as Aura counts."""
    signed = [len({header.signer for header in headers[: place + 1]}) for place in range(len(headers))]
    return next((place for place, count in enumerate(signed) if count >= needed), None)


@pytest.mark.parametrize("planted", [False, True])
def test_counting_over_any_chain_would_let_a_final_block_die(monkeypatch, planted):
    """AA's block reaches nobody; AB begins the next lap beside it; AC finds AA's block and builds on it.

    Now two of three have built on AA's block, and AB's is later all the same: without AC, AA goes over to it.
    """
    if planted:
        monkeypatch.setattr(deciding, "made_final_by", count_over_any_chain)
    made = cluster(3)
    made.file("AA")
    made.in_flight.clear()
    made.file("AB", "AC")
    give_up(made, "AB", "AC")
    made.deliver(lambda _s, _r, message: type(message) is TurnTimeout)
    assert signed(made) == ["AA", "AB"]
    give_up(made, "AA", "AC")
    made.pass_time(
        SECOND, lambda sender, receiver, message: sender == "AA" or (receiver, type(message)) == ("AA", CatchUp)
    )
    assert signed(made) == ["AA", "AB", "AC"]
    made.crash("AC")
    made.in_flight.clear()
    made.pass_time(60 * SECOND)

    assert made.heights()[0] == made.heights()[1] > 0
    decided = made.ledger("AC")
    assert (decided != made.ledger("AA")[: len(decided)]) is planted


def signed(made):
    """Who signed a block, in the order of time."""
    return [event.office for event in made.seen(VoteCast) if event.phase == SIGN]


# ---- what is durable ----------------------------------------------------------------------------


def test_a_block_is_durable_with_all_it_rests_on_before_anybody_hears_of_it():
    made = cluster(3)
    made.places["AA"].pending.admit(0, made.entry())
    effects = made.places["AA"].core.request(0)
    kinds = [type(effect) for effect in effects]
    assert kinds.index(Persist) < kinds.index(Broadcast)

    made.carry_out("AA", effects, until=kinds.index(Persist) + 1)
    made.start("AA")
    made.pass_time(20 * SECOND)
    assert len(made.entries("AB")) == 1
    assert not made.seen(OfficeHalted)
    assert not made.seen(Contradicted)


def test_an_office_that_gave_up_a_lap_keeps_to_it_after_a_crash():
    made = cluster(3)
    made.file("AB")
    give_up(made, "AB")
    made.in_flight.clear()
    made.crash("AB")
    made.start("AB")

    assert made.places["AB"].core.status.role == "waiting"
    said = [message for sender, _, message in made.in_flight if sender == "AB" and type(message) is TurnTimeout]
    assert said[0] == TurnTimeout(0, 1_000, 0, said[0].head)


def test_a_disk_that_holds_something_else_is_refused():
    made = cluster(3)
    made.file()
    made.deliver()
    place = made.places["AB"]
    place.records.append(Status(0, 1, 0, 0, asks=False))
    with pytest.raises(InvariantViolation, match=r"authority\.record-is-known"):
        made.start("AB")
    place.ledger.decisions[0] = (place.ledger.decisions[0][0], None)
    with pytest.raises(InvariantViolation, match=r"authority\.ledger-is-proven"):
        made.start("AB")


# ---- members ------------------------------------------------------------------------------------


def test_members_who_were_decided_sit_from_the_next_height_on():
    made = cluster(4)
    everyone = made.roster.at(0)
    made.file()
    made.deliver(lambda _s, _r, _m: made.heights() != [1] * 4 or bool(made.in_flight))
    made.roster.change_membership(max(made.heights()), everyone.with_members(("AA", "AB", "AC")))
    height = made.places["AA"].ledger.height
    for _ in range(3):
        made.file()
        made.pass_time(2 * SECOND)

    assert "AD" not in signers(made)[height:]
    decisions = made.places["AA"].ledger.decisions
    theirs = next(place for place, (_, proof) in enumerate(decisions, 1) if proof.headers[0].epoch == 1)
    assert theirs == AUTHORITY.next_epoch(AT_ONCE, height)
    assert made.ledger("AD") == made.ledger("AA")
    assert made.places["AD"].core.status.role == "follower"
    made.crash("AB")
    made.start("AB")
    made.file()
    made.pass_time(10 * SECOND)
    assert len(made.entries("AB")) == 5

    # AC still signs in the old epoch, and gets no status request.
    batch, proof = made.places["AA"].ledger.decision(1)
    made.give("AA", "AC", SignedBlock(proof.headers[0], batch))
    assert made.reasons()[-1] == refusals.OTHER_EPOCH
    assert made.in_flight == []

    # It gives up a lap of theirs: it is told where the others are.
    made.give("AA", "AC", TurnTimeout(0, 1_000, 0, bytes(32)))
    assert [(receiver, type(message)) for _, receiver, message in made.in_flight] == [("AC", Status)]


def test_an_office_that_returns_right_after_the_members_changed_sits_among_the_new_ones():
    made = cluster(3)
    made.file()
    made.deliver()
    made.crash("AB")
    made.roster.change_membership(1, made.roster.at(0).with_members(("AA", "AB")))
    made.start("AB")
    made.places["AA"].core.request(made.now)
    made.file()
    made.pass_time(20 * SECOND)

    assert made.places["AB"].ledger.height > 1
    assert made.ledger("AB") == made.ledger("AA") == made.ledger("AC")
    _, proof = made.places["AB"].ledger.decision(2)
    assert builders_of(proof) == ("AA", "AB")


# ---- repair -------------------------------------------------------------------------------------


def test_an_office_that_was_away_for_long_fetches_page_after_page():
    made = cluster(3)
    made.crash("AC")
    for _ in range(PAGE + 5):
        made.file()
        made.pass_time(SECOND)
    made.start("AC")
    made.pass_time(20 * SECOND)

    assert made.ledger("AC") == made.ledger("AA")
    assert len(made.entries("AC")) == PAGE + 5


def test_a_learner_follows_proven_decisions_and_signs_nothing():
    made = cluster(3)
    for _ in range(3):
        made.file()
        made.deliver()
    made.crash("AC")
    made.places["AC"].ledger.decisions.clear()
    made.make_core = AuthorityLearner
    made.start("AC")
    said = made.deliver()

    assert made.ledger("AC") == made.ledger("AA")
    assert {type(message) for sender, _, message in said if sender == "AC"} == {CatchUp}
    made.give("AC", "AB", CatchUp(1))
    assert {type(message) for _, _, message in made.in_flight} == {Decided}


def test_a_learner_without_peers_asks_nobody_and_sets_no_timer():
    made = Cluster(1, AuthorityLearner).start()

    assert (made.places["AA"].role, made.in_flight, made.places["AA"].timers) == ("quarantined", [], {})


def test_an_office_whose_ledger_the_others_do_not_share_stops():
    made = cluster(3)
    other = cluster(3, notary=made.notary)
    other.entry()
    for network in (made, other, other):
        network.file()
        network.deliver()
    made.give("AA", "AB", Status(LARGEST, LARGEST, 0, LARGEST, asks=False))
    made.pass_time(SECOND, lambda *_: False)
    batch, proof = other.places["AB"].ledger.decision(2)
    made.give("AA", "AB", Decided(2, batch, proof))

    assert [event.office for event in made.seen(OfficeHalted)] == ["AA"]
    assert made.places["AA"].core.status.role == "halted"
    assert made.places["AA"].core.request(0) == made.give("AA", "AB", CatchUp(1)) == ()
    assert made.places["AA"].core.timeout(0, "turn") == ()


# ---- what is refused ----------------------------------------------------------------------------


def header(made, height, turn, signer, batch, *, parent, epoch=0, away=()):
    """A header as this office would sign it."""
    root = made.places["AA"].core._replica.chain.root
    about = (epoch, height, turn, parent.name if parent else root, batch.digest, away)
    statement = sign_statement(committee_name(made.roster.at(0)), *about)
    return Header(*about, signer, made.notary.create_signer(signer).sign(PURPOSE, statement))


def bad_blocks(made):
    """By reason: a block that must not be taken in."""
    good = Batch("AA", 0, (made.entry(),))
    unsigned = Batch("AA", 0, (SignedTransaction(b"nothing", bytes(64)),))
    large = Batch("AA", 0, (made.entry(), made.entry()))

    def block(batch, *, turn=1, height=1, signer="AA", **more):
        return SignedBlock(header(made, height, turn, signer, batch, parent=None, **more), batch)

    sound = block(good).header
    forged = Header(0, 1, 1, sound.parent, sound.batch, (), "AA", bytes(64))
    return {
        refusals.MALFORMED: SignedBlock(Header(0, 1, 0, b"", sound.batch, (), "AA", bytes(64)), good),
        refusals.OTHER_EPOCH: block(good, epoch=1),
        refusals.WRONG_DIGEST: SignedBlock(sound, large),
        refusals.WRONG_SIZE: block(large),
        refusals.WRONG_TIME: block(Batch("AA", 3_600_000_000, ())),
        refusals.BAD_SIGNATURE: SignedBlock(forged, good),
        refusals.UNACCEPTABLE: block(unsigned),
        refusals.OUT_OF_TURN: block(Batch("AB", 0, ()), signer="AB"),
    }


@pytest.mark.parametrize("reason", sorted(bad_blocks(cluster())))
def test_a_block_that_is_not_to_be_taken_in_is_refused_with_its_reason(reason):
    made = cluster()
    made.give("AC", "AB", bad_blocks(made)[reason])

    assert made.reasons() == [reason]
    assert made.places["AC"].core._replica.chain.turn == 0


def test_blocks_that_hang_in_the_air_are_kept_in_a_bounded_number():
    made = cluster()
    parent = header(made, 1, 1, "AA", Batch("AA", 0, ()), parent=None)
    for turn in range(2, MAX_ORPHANS + 10):
        batch = Batch("AA", 0, ())
        parent = header(made, turn, turn, "AA", batch, parent=parent)
        made.give("AC", "AA", SignedBlock(parent, batch))

    chain = made.places["AC"].core._replica.chain
    assert len(chain) == MAX_ORPHANS
    assert chain.in_turn(2) is None
    assert chain.in_turn(MAX_ORPHANS + 9) is not None


def test_a_second_block_of_one_turn_is_evidence():
    made = cluster()
    blocks = [Batch("AA", 0, (made.entry(),)) for _ in range(2)]
    for batch in blocks:
        made.give("AC", "AA", SignedBlock(header(made, 1, 1, "AA", batch, parent=None), batch))

    assert made.reasons() == [refusals.SECOND_BLOCK]
    (evidence,) = made.seen(Contradicted)
    assert (evidence.against, evidence.round) == ("AA", 1)

    # Somebody else in AA's turn is no contradiction of AA.
    other = Batch("AB", 0, ())
    made.give("AC", "AB", SignedBlock(header(made, 1, 1, "AB", other, parent=None), other))
    assert made.reasons() == [refusals.SECOND_BLOCK] * 2
    assert len(made.seen(Contradicted)) == 1


def test_messages_that_make_no_sense_are_refused():
    made = cluster()
    made.file()
    made.deliver()
    batch, proof = made.places["AA"].ledger.decision(1)
    cut = FinalityProof(proof.headers[:1])
    made.give("AB", "AC", Decided(1, batch, proof))
    assert made.reasons() == []  # it came twice, which is no offence
    for message, reason in (
        (FinalityProof(()), refusals.UNKNOWN_KIND),
        (Status(LARGEST + 1, 0, 0, 0, asks=False), refusals.MALFORMED),
        (TurnTimeout(0, LARGEST + 1, 0, bytes(32)), refusals.MALFORMED),
        (ForwardedTimeout("AA", TurnTimeout(0, LARGEST + 1, 0, bytes(32))), refusals.MALFORMED),
        (TurnTimeout(7, 1, 0, bytes(32)), refusals.OTHER_EPOCH),
        (CatchUp(0), refusals.MALFORMED),
        (Decided(LARGEST, batch, proof), refusals.NOT_WANTED),
    ):
        earlier = made.reasons()
        made.give("AB", "AC", message)
        assert made.reasons() == [*earlier, reason]
    made.give("AB", "ZZ", CatchUp(1))
    assert made.reasons()[-1] == refusals.STRANGER

    made.crash("AC")
    made.places["AC"].ledger.decisions.clear()
    made.places["AC"].records.clear()
    made.start("AC")
    made.give("AC", "AA", Status(LARGEST, LARGEST, 0, 1, asks=False))
    made.in_flight.clear()
    made.pass_time(SECOND, lambda *_: False)
    for wrong, reason in (
        (Decided(1, batch, cut), refusals.BAD_PROOF),
        (Decided(1, Batch("ZZ", 0, ()), proof), refusals.WRONG_DIGEST),
    ):
        made.give("AC", "AA", wrong)
        assert made.reasons()[-1] == reason
    assert {*made.reasons(), *bad_blocks(made), refusals.SECOND_BLOCK} == refusals.ALL


def test_a_proof_proves_its_own_decision_and_nothing_else():
    made = cluster(5)
    made.file()
    made.deliver()
    batch, proof = made.places["AE"].ledger.decision(1)
    members = made.roster.at(0)
    first, second, third = proof.headers

    assert built_holds(proof, 1, batch.digest, members, made.notary)
    assert not built_holds(proof, 2, batch.digest, members, made.notary)
    assert not built_holds(proof, 1, bytes(32), members, made.notary)
    assert not built_holds(proof, 1, batch.digest, members.with_members(("AA", "AB", "AC")), made.notary)
    for headers in ((), (first, second), (first, third), (first, second, second)):
        assert not built_holds(FinalityProof(headers), 1, batch.digest, members, made.notary)


@pytest.mark.parametrize(
    "wrong",
    [
        {"spacing": Fraction(2)},
        {"turn_timeout_us": 3},
        {"turn_timeout_us": 20 * SECOND},
        {"block_interval_us": -1},
        {"block_size": 0},
        {"status_interval_us": 4},
    ],
)
def test_settings_that_make_no_sense_are_refused(wrong):
    with pytest.raises(InvariantViolation):
        AuthoritySettings(**wrong)


def test_finding_the_next_signer_stops_at_the_first_available_office():
    class Counted(list):
        lookups = 0

        def __getitem__(self, _part):
            return self

        def __contains__(self, office):
            self.lookups += 1
            return super().__contains__(office)

    committee = cluster(10).places["AA"].core._replica.committee
    recent = Counted(["AA", "AB"])

    assert committee.next_signer("AB", ("AC",), recent) == "AD"
    assert recent.lookups == 2
