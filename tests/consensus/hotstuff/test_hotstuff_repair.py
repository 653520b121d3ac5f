"""Catch-up: missing nodes are fetched page by page, and a silent leader costs one timeout."""

from dataclasses import replace

import pytest

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.catalogue import core_factory
from ipchain.consensus.core import Send, SetTimer
from ipchain.consensus.hotstuff.certificates import BEFORE_ALL, beginning_of
from ipchain.consensus.hotstuff.messages import (
    CatchUp,
    CommitProof,
    Decided,
    Proposal,
    Status,
    TimeoutCertificate,
    Vote,
)
from ipchain.consensus.hotstuff.settings import CATCH_UP, catch_up_wait_us
from tests.support.consensus.hotstuff_network import MS, OFFICES, QUICK, Net, said


def grown_without(net, absent, windows):
    """Two certified nodes for each leader's window, none of them final; this member hears of none."""
    net.groups = [{office} for office in net.offices]
    others = [index for index in range(4) if index != absent]
    high = beginning_of(0, 0, BEFORE_ALL)
    for window in range(windows):
        for turn in (1, 2):
            view = QUICK.leader_window * window + turn
            over = (net.timeout_certificate(view - 1, [high] * 3),) if window and turn == 1 else ()
            entries = (1,) if view == 1 else ()
            proposal = net.proposal(window % 4, view, 2 * window + turn, high, *entries, timeouts=over)
            for index in others:
                net.give(net.offices[index], net.offices[window % 4], proposal)
            high = net.certificate(view, proposal.node.name, others)
    net.groups = None


@pytest.mark.parametrize("pages", [1, 3])
def test_a_branch_of_any_length_is_fetched_by_an_office_that_missed_it(pages):
    """Without the laggard's vote nothing more is decided, so decisions cannot help it out."""
    net = Net(4, QUICK, check_safety=False).start()
    grown_without(net, 3, windows=pages * PAGE // 2)
    assert len(net.replica(0).tree) == pages * PAGE + 1
    net.crash(net.offices[2])
    net.submit(2)

    assert net.run(20_000 * MS, until=lambda: net.all_done(1, 2, among=(net.offices[0], net.offices[3])))
    assert net.counts["CatchUp"] <= 2 * pages + 2
    assert net.counts["Proposal"] < 3 * (pages + 1) * PAGE


@pytest.mark.parametrize("variant", ["three-chain", "two-chain"])
@pytest.mark.parametrize("members", [4, 7])
def test_with_f_offices_down_every_entry_is_decided_under_the_shortest_windows(members, variant):
    """Had a new leader begun in every view, four members with one silent would decide nothing."""
    net = Net(members, replace(QUICK, variant=variant))
    down = net.offices[1 : 1 + (members - 1) // 3]
    up = [office for office in net.offices if office not in down]
    net.start(*up)
    for number in range(1, 9):
        net.submit(number)
        assert net.run(10_000 * MS, until=lambda number=number: net.all_done(number, among=up)), number


def test_a_silent_leader_costs_one_wait_and_not_one_for_each_of_its_views():
    net = Net(4, replace(QUICK, leader_window=1_000))
    up = net.offices[1:]
    net.start(*up)
    net.submit(1)

    assert net.run(2 * QUICK.pacemaker_timeout_us, until=lambda: net.all_done(1, among=up))


def test_a_liar_that_gives_up_view_after_view_leads_no_office_into_them():
    """An office that followed it would give up a silent leader's window one view at a time."""
    net = Net(4, QUICK, check_safety=False, fate=lambda *_: ()).start()
    third = net.offices[3]
    net.give(third, net.offices[0], net.timeout(0, 4, beginning_of(0, 0, BEFORE_ALL)))
    for view in (1, 2, 3):
        net.give(third, net.offices[2], net.timeout(2, view, beginning_of(0, 0, BEFORE_ALL)))
        assert net.replica(3).safety.gave_up == 0
    net.give(third, net.offices[2], net.timeout(2, 4, beginning_of(0, 0, BEFORE_ALL)))
    assert net.replica(3).safety.gave_up == 4


def test_an_office_that_missed_that_leader_after_leader_was_given_up_waits_as_long_as_the_others():
    """With a shorter timeout it would abandon a leader that needs its vote for a quorum."""
    net = Net(4, QUICK, check_safety=False, fate=lambda *_: ()).start()
    high = beginning_of(0, 0, BEFORE_ALL)
    for view in (4, 8, 12, 16, 20):
        net.give(net.offices[0], net.offices[1], net.timeout_certificate(view, [high] * 3))
    net.give(net.offices[3], net.offices[1], net.timeout_certificate(20, [high] * 3))

    saw_all, saw_one = (net.replica(index) for index in (0, 3))
    assert saw_all.view == saw_one.view == 21
    assert saw_all.failures - 1 <= saw_one.failures <= saw_all.failures


def test_a_replica_that_completes_a_timeout_certificate_broadcasts_its_own_timeout():
    """Its peers need that TIMEOUT for their certificates if the next leader is down."""
    net = Net(4, QUICK, check_safety=False, fate=lambda *_: ()).start()
    high = beginning_of(0, 0, BEFORE_ALL)
    for index in (0, 2):
        net.give(net.offices[3], net.offices[index], net.timeout(index, 4, high))

    assert net.replica(3).view == 5
    receivers = {receiver for *_, receiver, message in net.sent if message == net.timeout(3, 4, high)}
    assert receivers == set(net.offices[:3])


def test_an_office_that_was_away_for_long_fetches_page_after_page_of_decisions():
    net = Net(4, QUICK).start()
    last = net.offices[3]
    net.submit(1)
    net.run(300 * MS)
    net.crash(last)
    many = range(2, PAGE + 6)
    for number in many:
        net.submit(number)
        net.run(100 * MS)
    net.start(last)

    assert net.run(5_000 * MS, until=lambda: net.all_done(*many))
    assert net.ledger(last) == net.ledger(net.offices[0])[: net.heights()[3]]


# ---- whom to ask, and what is told ---------------------------------------------------------------


def apart(*numbers):
    """Four offices that hear only what a test tells them."""
    return Net(4, QUICK, check_safety=False, fate=lambda *_: ()).start().submit(*numbers)


def test_an_office_that_claims_more_than_it_gives_is_believed_no_longer_and_the_next_one_is_asked():
    net = apart()
    net.run(100 * MS)
    for liar in net.offices[:2]:
        net.give(net.offices[3], liar, Status(9, 8, 7, asks=False))
    net.run(5_000 * MS)

    assert [receiver for *_, receiver, message in net.sent if type(message) is CatchUp] == list(net.offices[:2])


def test_the_timer_of_an_earlier_gap_fetches_no_proposal_that_may_have_been_overtaken():
    net = Net(4, QUICK, check_safety=False, fate=lambda *_: ())
    net.make_core = lambda context: core_factory(QUICK)(replace(context, reordering_us=5 * MS))
    office = net.offices[3]
    net.start(office).give(office, net.offices[0], Status(2, 1, 0, asks=False))
    net.now = net.places[office].timers[CATCH_UP] - MS
    net.give(office, net.offices[0], net.certificate(1, bytes(range(32))))

    assert list(net.fire(office, CATCH_UP)) == [SetTimer(CATCH_UP, 5 * MS)]
    assert len(said(net.fire(office, CATCH_UP), CatchUp)) == 1


def test_an_office_that_is_asked_from_a_later_view_asks_back():
    net = apart()
    net.run(100 * MS)
    effects = net.give(net.offices[3], net.offices[2], Status(5, 0, 0, asks=True))

    assert [(effect.to, type(effect.message)) for effect in effects if isinstance(effect, Send)] == [
        (net.offices[2], CatchUp)
    ]


def test_a_laggard_is_shown_why_the_leader_was_given_up():
    net = apart()
    given_up = net.timeout_certificate(4, [net.replica(2).high] * 3)
    net.give(net.offices[2], net.offices[1], given_up)
    (shown,) = said(net.give(net.offices[2], net.offices[3], CatchUp(1, 0, 1)), TimeoutCertificate)
    net.give(net.offices[3], net.offices[2], shown)

    assert (net.replica(3).view, net.replica(3).leader) == (5, net.offices[1])


def over_a_gap(net):
    """A node of the first leader; and one of the second on it, proposed after everybody gave the first one up."""
    first = net.proposal(0, 1, 1, beginning_of(0, 0, BEFORE_ALL), 1)
    known = net.certificate(1, first.node.name)
    return first, net.timeout_certificate(4, [known] * 3)


def test_proposals_that_overtake_one_another_turn_no_view_back():
    """The later one proves its view by the certificate of the earlier one, which then comes with a TC long past."""
    net = apart()
    first, given_up = over_a_gap(net)
    second = net.proposal(1, 5, 2, given_up.high, 2, timeouts=(given_up,))
    third = net.proposal(1, 6, 3, net.certificate(5, second.node.name), 3)
    effects = ()
    for proposal in (first, third, second):
        effects = net.give(net.offices[3], net.offices[1], proposal)

    assert net.replica(3).view == 6
    assert [vote.node for vote in said(effects, Vote)] == [third.node.name]


def test_a_certificate_that_only_a_stored_timeout_holds_survives_a_crash():
    net = apart(2)
    office = net.offices[3]
    _, given_up = over_a_gap(net)
    net.give(office, net.offices[0], given_up)
    assert net.run(5_000 * MS, until=lambda: net.replica(3).safety.gave_up)
    net.crash(office)
    net.start(office)

    assert (net.replica(3).view, net.replica(3).high) == (5, given_up.high)


def test_a_leader_that_comes_back_proposes_the_same_again_as_soon_as_it_has_the_parent():
    """It never voted for the parent, so the crash took that node away; its own proposal is durable."""
    net = apart(2)
    leader = net.offices[1]
    first, given_up = over_a_gap(net)
    net.give(leader, net.offices[0], given_up)
    (proposal,) = said(net.give(leader, net.offices[0], first), Proposal)
    before = len(net.sent)
    net.crash(leader)
    net.start(leader)
    assert Proposal not in {type(message) for *_, message in net.sent[before:]}

    net.give(leader, net.offices[0], first)
    asked = net.give(leader, net.offices[2], Status(5, 1, 0, asks=True))
    assert said(asked, Proposal) == [proposal]
    for index in (2, 3):
        net.give(leader, net.offices[index], net.vote(index, 5, proposal.node.name))
    assert net.replica(1).high.node == proposal.node.name


# ---- an office that returns needs no timer to catch up --------------------------------------------

SLOW_REPAIR = replace(QUICK, status_interval_us=5_000 * MS, leader_window=1_000)
REPAIR_WAIT_US = catch_up_wait_us(SLOW_REPAIR)


def fall_behind(missed, entries, *, fault="crash"):
    """The last office misses this many decisions, while the others work on `entries`.

    Execution takes no time here, so decisions are delayed instead: an office executes them after the proposals arrive.
    """
    net = Net(4, SLOW_REPAIR, fate=lambda _sender, _to, message: (15 * MS if type(message) is Decided else 10 * MS,))
    net.start().submit(1)
    net.run(200 * MS)
    if fault == "crash":
        net.crash(net.offices[3])
    else:
        net.groups = [set(net.offices[:3]), {net.offices[3]}]
    height = net.replica(0).executed + missed
    net.submit(*range(2, entries + 2), to=net.offices[:3])
    assert net.run(5_000 * MS, until=lambda: net.replica(0).executed == height)
    return net


@pytest.mark.parametrize("fault", ["crash", "partition"])
@pytest.mark.parametrize("missed", [5, PAGE + 5])
def test_an_office_that_returns_to_a_busy_network_votes_before_its_request_times_out(missed, fault):
    """The proposals that follow the last fetched decision wait as orphans until it is executed."""
    net = fall_behind(missed, entries=missed + 30, fault=fault)
    missed_view = net.replica(0).view
    net.groups = None
    if fault == "crash":
        net.start(net.offices[3])

    assert net.run(REPAIR_WAIT_US // 4, until=lambda: net.replica(3).safety.voted_view > missed_view)
    assert net.counts["CatchUp"] == missed // PAGE + 1


@pytest.mark.parametrize("missed", [3, PAGE - 2, PAGE - 1, PAGE, PAGE + 1])
def test_an_office_that_restarts_in_an_idle_network_has_the_whole_branch_at_once(missed):
    """Nothing is in flight that it could wait for, and the uncommitted nodes may lie beyond the end of a page."""
    net = fall_behind(missed, entries=missed - 2)
    net.run(200 * MS)
    net.start(net.offices[3])

    branch = net.replica(0).tree.nodes.keys()
    assert net.run(REPAIR_WAIT_US // 4, until=lambda: net.replica(3).tree.nodes.keys() == branch)


def test_a_restart_lets_a_false_status_cause_only_one_request_without_waiting():
    net = apart(1)
    net.run(10 * MS)
    leader, peer = net.offices[:2]
    net.crash(leader)
    net.start(leader)
    ahead, level = Status(9, 8, 7, asks=False), Status(1, 0, 0, asks=True)

    requests = [said(net.give(leader, peer, status), CatchUp) for status in (ahead, level, ahead)]

    assert [len(messages) for messages in requests] == [1, 0, 0]
    assert net.replica(0).view == 1


def test_a_waiting_proposal_gets_no_vote_if_its_fetched_parent_has_ended_the_epoch():
    net = Net(5, QUICK, check_safety=False, fate=lambda *_: (), joins=lambda *_: OFFICES[1:5]).start()
    leader, laggard = net.offices[0], net.offices[4]
    high, proposals = beginning_of(0, 0, BEFORE_ALL), []
    for view in (1, 2, 3, 4):
        proposals.append(net.proposal(0, view, view, high, view))
        high = net.certificate(view, proposals[-1].node.name, range(4))
    for proposal in proposals[1:]:
        net.give(laggard, leader, proposal)
    proof = CommitProof(3, tuple(proposal.node for proposal in proposals[:3]), proposals[3].justify)
    net.give(laggard, leader, Decided(1, proposals[0].batch, proof))
    net.run(10 * MS)

    assert (net.replica(4).executed, net.replica(4).committee.epoch) == (1, 1)
    assert net.counts["Vote"] == 0
