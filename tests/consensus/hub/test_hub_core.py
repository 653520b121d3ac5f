"""One office orders, the others copy: what each side says, keeps, refuses and fetches.

Section numbers are those of RFC 3161 (time-stamp protocol).
"""

import pytest

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.core import Broadcast, Commit, Observe, Persist, Send, with_fast_path
from ipchain.consensus.hub import refusals
from ipchain.consensus.hub.core import core_for, hub_of, learner_core
from ipchain.consensus.hub.follower import ASK
from ipchain.consensus.hub.messages import LARGEST, Ack, Fetch, HubHeartbeat, OrderedBatch, Seal
from ipchain.consensus.hub.orderer import BATCH, REMIND
from ipchain.consensus.hub.seals import PURPOSE, ordered, seal_holds, sealed_by, statement
from ipchain.consensus.hub.settings import HubSettings
from ipchain.errors import InvariantViolation
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import Contradicted, LeaderChosen
from ipchain.identity.roster import Member
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from tests.support.consensus.stepped_cluster import Cluster

AT_ONCE = HubSettings(block_interval_us=0, block_size=1)


def cluster(size=4, settings=AT_ONCE, make_core=None):
    """A started hub, AA, and its members."""
    make_core = make_core or (lambda context: core_for(context, settings))
    made = Cluster(size, make_core)
    made.start()
    made.deliver()
    return made


def decision(made, height, entry=None, *, hub="AA"):
    """What the hub would say at this height."""
    batch = Batch("AA", height, (entry or made.entry(),))
    return ordered(height, batch, made.notary.create_signer(hub))


# ---- ordering -----------------------------------------------------------------------------------


def test_what_is_filed_anywhere_is_on_every_ledger_after_one_message_of_the_hub():
    made = cluster()
    entry = made.file()
    said = made.deliver()

    assert [made.entries(office) for office in made.offices] == [[entry.digest]] * 4
    assert [type(message) for _, _, message in said] == [OrderedBatch] * 3 + [Ack] * 3


def test_a_token_is_signed_by_the_authority_alone_and_names_what_was_stamped():
    """RFC 3161, section 2.2: the requester checks the signature, and that the token is about its own data."""
    made = cluster()
    made.file()
    made.deliver()
    batch, seal = made.places["AC"].ledger.decision(1)
    members = made.roster.at(0)

    assert sealed_by(seal) == ("AA",)
    assert seal_holds(seal, 1, batch.digest, members, made.notary)
    assert not seal_holds(seal, 2, batch.digest, members, made.notary)
    assert not seal_holds(seal, 1, bytes(32), members, made.notary)
    stranger = Seal(1, batch.digest, "ZZ", seal.signature)
    assert not seal_holds(stranger, 1, batch.digest, members, made.notary)
    forged = Seal(1, batch.digest, "AB", seal.signature)
    assert not seal_holds(forged, 1, batch.digest, members, made.notary)


def test_a_decision_is_durable_before_anybody_hears_of_it():
    made = cluster()
    hub = made.places["AA"]
    hub.pending.admit(0, made.entry())
    effects = hub.core.request(0)
    kinds = [type(effect) for effect in effects]

    assert kinds.index(Persist) < kinds.index(Commit) < kinds.index(Broadcast)
    for until in (kinds.index(Persist) + 1, kinds.index(Commit) + 1):
        made.carry_out("AA", effects, until=until)
        made.start("AA")
        made.file("AA")
        made.deliver()
        assert [made.ledger(office) for office in made.offices] == [made.ledger("AA")] * 4
        effects = ()


def test_a_hub_whose_ledger_lost_what_it_said_does_not_go_on():
    made = cluster()
    made.file()
    made.file()
    hub = made.places["AA"]
    whole = list(hub.ledger.decisions)
    hub.ledger.decisions[:] = whole[:0]
    with pytest.raises(InvariantViolation, match=r"hub\.ledger-covers-its-word"):
        made.start("AA")
    hub.ledger.decisions[:] = whole[::-1]
    with pytest.raises(InvariantViolation, match=r"hub\.ledger-is-its-word"):
        made.start("AA")


def test_a_hub_with_a_block_interval_puts_what_came_meanwhile_into_one_block():
    made = cluster(settings=HubSettings(block_interval_us=SECOND))
    for _ in range(3):
        made.file()
    made.deliver()
    assert made.heights() == [1] * 4

    made.pass_time(SECOND)
    assert made.heights() == [2] * 4
    assert len(made.entries("AB")) == 3
    made.pass_time(3 * SECOND)
    assert made.places["AA"].timers == {}


def test_a_hub_without_work_says_nothing():
    made = cluster()
    for office in ("AA", "AB"):
        assert with_fast_path(made.places[office].core, made.give) == made.give

    assert made.places["AA"].core.request(5) == ()
    assert made.places["AB"].core.request(5) == ()
    made.places["AA"].timers[BATCH] = 0
    assert made.fire("AA", BATCH) == ()


def test_a_lone_hub_decides_for_itself():
    made = cluster(size=1)
    made.file()

    assert made.heights() == [1]
    made.pass_time(3 * SECOND)
    assert made.places["AA"].timers == {}


def test_the_hub_is_the_named_office_or_the_first_seat():
    founders = cluster().roster.at(0)

    assert hub_of(founders, AT_ONCE) == "AA"
    assert hub_of(founders, HubSettings(first_leader="AC")) == "AC"
    with pytest.raises(InvariantViolation, match=r"hub\.is-a-member"):
        hub_of(founders, HubSettings(first_leader="ZZ"))


def test_everybody_knows_who_leads():
    made = cluster()

    assert [event.office for event in made.seen(LeaderChosen)] == ["AA"]
    assert [made.places[office].core.status.leader for office in made.offices] == ["AA"] * 4
    assert [made.places[office].core.status.role for office in made.offices] == ["leader"] + ["follower"] * 3


# ---- the lesson ---------------------------------------------------------------------------------


def test_while_the_hub_is_down_nothing_is_decided_and_afterwards_everything_goes_on():
    made = cluster()
    made.file()
    made.deliver()
    made.crash("AA")
    entry = made.file()
    made.pass_time(60 * SECOND)
    assert made.heights() == [1] * 4

    made.start("AA")
    made.file("AA", entry=entry)  # the office that filed says it again until it is on the ledger
    made.deliver()
    assert made.heights() == [2] * 4
    assert made.entries("AD")[-1] == entry.digest


def test_a_hub_that_lies_is_caught_by_an_office_that_heard_both_messages_and_stopped_by_no_office():
    made = cluster()
    first, second = decision(made, 1), decision(made, 1)
    made.give("AB", "AA", first)
    made.give("AB", "AC", second)
    made.give("AC", "AA", second)

    (evidence,) = made.seen(Contradicted)
    assert (evidence.office, evidence.against, evidence.sequence) == ("AB", "AA", 1)
    assert made.ledger("AB") != made.ledger("AC")


# ---- repair -------------------------------------------------------------------------------------


def test_what_was_lost_on_its_way_is_fetched_after_a_reminder():
    made = cluster()
    made.file()
    made.deliver(lambda _sender, receiver, _message: receiver != "AC")
    assert made.heights() == [1, 1, 0, 1]

    made.pass_time(3 * SECOND)
    assert made.heights() == [1] * 4
    assert [made.places[office].timers for office in made.offices] == [{}] * 4


def test_a_reminder_goes_to_those_who_were_silent_only():
    made = cluster()
    made.file()
    made.deliver(lambda _sender, receiver, _message: receiver != "AC")

    reminded = made.fire("AA", REMIND)
    assert [effect.to for effect in reminded if type(effect) is Send] == ["AC"]


def test_a_lost_acknowledgement_is_said_again():
    made = cluster()
    made.file()
    made.deliver(lambda _sender, _receiver, message: type(message) is not Ack)
    made.pass_time(2 * SECOND)

    assert made.places["AA"].timers == {}


def test_decisions_that_overtake_one_another_are_taken_in_their_order():
    made = cluster()
    made.fire("AB", ASK)
    first, second = decision(made, 1), decision(made, 2)
    made.give("AB", "AA", second)
    assert made.heights()[1] == 0
    assert ASK in made.places["AB"].timers

    made.give("AB", "AA", first)
    assert made.heights()[1] == 2
    assert made.fire("AB", ASK) == ()


def test_a_member_that_was_away_fetches_page_after_page():
    made = cluster()
    made.crash("AD")
    for _ in range(2 * PAGE + 5):
        made.file()
        made.deliver()
    made.start("AD")
    made.deliver()

    assert made.heights() == [2 * PAGE + 5] * 4


def test_another_member_helps_while_the_hub_is_down():
    made = cluster()
    for _ in range(2):
        made.file()
    made.deliver(lambda _sender, receiver, message: receiver != "AC" or message.seal.height == 2)
    made.crash("AA")
    made.pass_time(10 * SECOND)

    assert made.heights() == [2] * 4


def test_a_hub_that_comes_back_asks_everybody_how_far_they_are():
    made = cluster()
    made.file()
    made.deliver(lambda _sender, _receiver, _message: False)
    made.crash("AA")
    made.start("AA")
    made.deliver()
    made.pass_time(2 * SECOND)

    assert made.heights() == [1] * 4


# ---- refusals -----------------------------------------------------------------------------------


def bad_decisions(made):
    good = decision(made, 1)
    other = decision(made, 1)
    unsigned = SignedTransaction(made.entry().body, bytes(64))
    return {
        refusals.MALFORMED: decision(made, LARGEST + 1),
        refusals.NOT_THE_HUB: decision(made, 1, hub="AC"),
        refusals.WRONG_DIGEST: OrderedBatch(other.batch, good.seal),
        refusals.BAD_SIGNATURE: OrderedBatch(good.batch, Seal(1, good.batch.digest, "AA", bytes(64))),
        refusals.UNACCEPTABLE: decision(made, 1, unsigned),
        refusals.NOT_WANTED: decision(made, 2 * PAGE + 1),
    }


@pytest.mark.parametrize("reason", sorted(bad_decisions(cluster())))
def test_a_decision_that_is_not_to_be_believed_is_refused_with_its_reason(reason):
    made = cluster()
    made.give("AB", "AA", bad_decisions(made)[reason])

    assert made.reasons() == [reason]
    assert made.heights() == [0] * 4


@pytest.mark.parametrize(
    ("receiver", "sender", "message", "reason"),
    [
        ("AA", "ZZ", Ack(0), refusals.STRANGER),
        ("AA", "AA", Ack(0), refusals.STRANGER),
        ("AA", "AB", Ack(1), refusals.BEYOND_LEDGER),
        ("AA", "AB", Fetch(0), refusals.MALFORMED),
        ("AA", "AB", HubHeartbeat(0), refusals.UNKNOWN_KIND),
        ("AB", "ZZ", Fetch(1), refusals.STRANGER),
        ("AB", "AB", Fetch(1), refusals.STRANGER),
        ("AB", "AC", Fetch(0), refusals.MALFORMED),
        ("AB", "AC", HubHeartbeat(1), refusals.NOT_THE_HUB),
        ("AB", "AA", HubHeartbeat(-1), refusals.MALFORMED),
        ("AB", "AC", Ack(1), refusals.UNKNOWN_KIND),
    ],
)
def test_a_message_out_of_place_is_refused_with_its_reason(receiver, sender, message, reason):
    made = cluster()
    effects = made.give(receiver, sender, message)

    assert made.reasons() == [reason]
    assert [type(effect) for effect in effects] == [Observe]


def test_every_reason_code_is_covered():
    said = {
        *bad_decisions(cluster()),
        refusals.STRANGER,
        refusals.BEYOND_LEDGER,
        refusals.UNKNOWN_KIND,
    }

    assert said == refusals.ALL


# ---- an office that forgot its words ------------------------------------------------------------


def test_a_learner_copies_everything_and_says_nothing_that_counts():
    made = cluster()
    for _ in range(PAGE + 3):
        made.file()
        made.deliver()
    made.crash("AD")
    made.places["AD"].ledger.decisions.clear()
    made.make_core = learner_core
    made.start("AD")
    said = made.deliver()

    assert made.heights() == [PAGE + 3] * 4
    assert made.places["AD"].core.status.role == "quarantined"
    assert {type(message) for sender, _, message in said if sender == "AD"} == {Fetch}
    made.give("AD", "AB", OrderedBatch(*made.places["AB"].ledger.decision(1)))
    assert made.places["AD"].timers.keys() == {ASK}


def test_a_hub_that_forgot_its_messages_orders_nothing_and_learns_from_the_others():
    made = cluster()
    made.file()
    made.deliver()
    made.crash("AA")
    made.places["AA"].ledger.decisions.clear()
    made.make_core = learner_core
    made.start("AA")
    made.file()
    made.pass_time(10 * SECOND)

    assert made.heights() == [1] * 4


def test_a_lone_office_that_forgot_has_no_office_to_ask():
    made = cluster(size=1, make_core=learner_core)

    assert made.places["AA"].timers == {}


# ---- what rests on what -------------------------------------------------------------------------


def test_a_seal_counts_for_nothing_else():
    made = cluster()
    hand = made.notary.create_signer("AA")
    batch = Batch("AA", 1, (made.entry(),))
    for_another_purpose = Seal(1, batch.digest, "AA", hand.sign("transaction", statement(1, batch.digest)))

    assert PURPOSE != "transaction"
    assert not seal_holds(for_another_purpose, 1, batch.digest, made.roster.at(0), made.notary)


def test_members_are_those_of_the_height_at_hand():
    made = cluster()
    made.file()
    made.deliver()
    made.roster.change_membership(1, type(made.roster.at(0))((Member("AA"), Member("AB"))))
    made.give("AA", "AC", Ack(1))

    assert made.reasons() == [refusals.STRANGER]


@pytest.mark.parametrize("wrong", [{"block_interval_us": -1}, {"block_size": 0}, {"reminder_us": 3}])
def test_settings_that_make_no_sense_are_refused(wrong):
    with pytest.raises(InvariantViolation):
        HubSettings(**wrong)
