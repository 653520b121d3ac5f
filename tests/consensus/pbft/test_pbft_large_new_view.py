"""A NEW-VIEW that exceeds a frame is abbreviated and reassembled."""

import pytest

from ipchain.consensus.pbft import message_sizes, refusals
from ipchain.consensus.pbft import messages as m
from ipchain.consensus.pbft.message_sizes import abbreviate_if_large, largest_checkpoint_interval, signatures_in
from ipchain.foundation.encoding import digest_of
from tests.support.consensus.pbft_network import MS, Net
from tests.support.consensus.pbft_schedule import drawn_run


@pytest.fixture
def always_in_brief(monkeypatch):
    monkeypatch.setattr(message_sizes, "MOST_SIGNATURES", 0)


def three_changes(net, *prepared):
    return tuple(net.view_change(index, 1, *prepared) for index in (0, 1, 2))


def test_it_names_the_view_changes_by_digest_only_when_it_is_large(monkeypatch):
    net = Net(4)
    digest = net.batch(1).digest
    whole = net.new_view(1, three_changes(net, net.prepared_certificate(0, 1, digest, (1, 2))), ((1, digest),))

    assert signatures_in(whole) == 3 * (1 + 0 + 3) + 1 + 1
    assert abbreviate_if_large(whole) is whole
    monkeypatch.setattr(message_sizes, "MOST_SIGNATURES", signatures_in(whole) - 1)
    names = tuple(digest_of(change) for change in whole.view_changes)
    assert abbreviate_if_large(whole) == m.NewViewDigests(1, names, whole.carried, whole.signature)
    assert abbreviate_if_large(whole.view_changes[0]) is whole.view_changes[0]


def test_the_window_shrinks_only_where_many_members_sign():
    assert [min(128, largest_checkpoint_interval(members)) for members in (4, 16, 17, 31, 64, 600)] == [
        128, 128, 125, 76, 38, 4,
    ]  # fmt: skip


def test_an_office_that_holds_the_view_changes_enters_without_asking(always_in_brief):
    net = Net(4).start()
    net.crash(net.offices[0])
    net.submit(1)
    assert net.run(5_000 * MS, until=lambda: net.all_done(1, among=net.offices[1:]))
    assert net.counts["NewViewDigests"] > 0
    assert net.counts["NewView"] == net.counts["ViewChangeFetch"] == 0


def test_a_missing_view_change_is_asked_of_an_office_that_showed_the_new_view(always_in_brief):
    net = Net(4)
    deaf = net.offices[3]
    net.fate = lambda sender, receiver, message: (
        () if type(message) is m.ViewChange and receiver == deaf and sender == net.offices[2] else (10 * MS,)
    )
    net.start()
    net.crash(net.offices[0])
    net.submit(1)
    assert net.run(5_000 * MS, until=lambda: net.all_done(1, among=net.offices[1:]))
    assert (net.counts["ViewChangeFetch"], net.counts["ViewChangeFetchReply"]) == (1, 1)


def test_what_is_given_must_be_sound_and_wanted():
    net = Net(4, check_safety=False).start()
    me, liar = net.offices[3], net.offices[1]
    changes = three_changes(net)
    net.give(me, liar, m.NewViewDigests(1, tuple(map(digest_of, changes)), (), b""))
    assert net.sent[-1][3] == m.ViewChangeFetch(1, tuple(map(digest_of, changes)))

    thin = net.view_change(1, 1, net.prepared_certificate(0, 1, net.batch(1).digest, (2,)))
    net.give(me, liar, m.ViewChangeFetchReply(thin))
    assert net.reasons(me) == [refusals.BAD_VIEW_CHANGE]
    net.give(me, liar, m.ViewChangeFetchReply(net.view_change(0, 2)))
    assert net.reasons(me)[1:] == [refusals.NOT_WANTED]
    for change in changes:
        net.give(me, liar, m.ViewChangeFetchReply(change))
    assert net.reasons(me)[2:] == [refusals.BAD_SIGNATURE], "put together, it is judged like any other"
    assert net.replica(3).view == 0


def test_a_second_message_of_one_member_replaces_its_first_and_no_other():
    net = Net(4, check_safety=False).start()
    me, liar, primary = net.offices[3], net.offices[2], net.offices[1]
    changes = three_changes(net)
    whole = net.new_view(1, changes, ())
    names = tuple(map(digest_of, changes))
    brief = m.NewViewDigests(1, names, (), whole.signature)
    net.give(me, primary, brief)
    net.give(me, primary, m.ViewChangeFetchReply(changes[0]))
    net.give(me, liar, m.NewViewDigests(9, names, (), b""))
    net.give(me, primary, brief)
    assert net.sent[-1][3] == m.ViewChangeFetch(1, names[1:]), "what was given is kept"
    for change in changes[1:]:
        net.give(me, primary, m.ViewChangeFetchReply(change))
    assert (net.replica(3).view, net.replica(3).active) == (1, True)
    assert net.give(me, liar, brief) == ()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("members", [4, 7])
def test_drawn_schedules_hold_when_every_new_view_travels_in_brief(always_in_brief, members):
    asked = 0
    for seed in range(15 if members == 4 else 5):
        net, done, _ = drawn_run(seed, members)
        assert done, seed
        assert net.counts["NewView"] == 0
        asked += net.counts["ViewChangeFetchReply"]
    assert asked > 0
