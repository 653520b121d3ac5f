"""The fast path handles votes exactly as the replica would, and passes on all other messages."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.consensus.core import NOTHING
from ipchain.consensus.pbft.messages import Commit, Prepare
from ipchain.foundation.names import OfficeId
from tests.support.consensus.pbft_network import Net

MEMBERS = 7
ME = 3
KINDS = ("pre-prepare", "prepare", "commit")
STRANGER = OfficeId("ZZ")

spoken = st.tuples(
    st.sampled_from(KINDS),
    st.integers(0, MEMBERS),  # the index of the sender; one past the last is a stranger
    st.sampled_from((0, 0, 0, 0, 1)),  # the view
    st.sampled_from((1, 1, 1, 2, 9_999)),  # the sequence; the last lies outside the window
    st.sampled_from((0, 0, 0, 0, 1)),  # which of two batches
)


def told(net, kind, index, view, sequence, which):
    """The sender and its message; a non-member copies a member's message."""
    batch = net.batch(which + 1)
    sender = net.offices[index] if index < MEMBERS else STRANGER
    index %= MEMBERS
    if kind == "pre-prepare":
        return sender, net.pre_prepare(index, view, sequence, batch)
    return sender, getattr(net, kind)(index, view, sequence, batch.digest)


def memory_of(replica):
    return {
        sequence: (
            slot.digest, tuple(slot.prepares), tuple(slot.commits), slot.prepare_count, slot.commit_count,
            slot.prepared, slot.decided,
        )
        for sequence, slot in replica.slots.by_sequence.items()
    }  # fmt: skip


@pytest.mark.slow
@settings(max_examples=200, deadline=None)
@given(st.lists(spoken, min_size=1, max_size=40))
def test_with_and_without_a_fast_path_a_replica_answers_and_remembers_the_same(story):
    fast, plain = Net(MEMBERS), Net(MEMBERS)
    for net in (fast, plain):
        net.start(net.offices[ME])
    office = fast.offices[ME]
    plain.receivers[office] = plain.places[office].core.receive
    for words in [("pre-prepare", 0, 0, 1, 0), *story]:
        answers = []
        for net in (fast, plain):
            sender, message = told(net, *words)
            answers.append(tuple(net.receivers[office](net.now, sender, message)))
        assert answers[0] == answers[1], words
        assert memory_of(fast.replica(ME)) == memory_of(plain.replica(ME)), words


@pytest.mark.parametrize(("kind", "handled"), [("prepare", Prepare), ("commit", Commit)])
def test_of_the_votes_of_a_quorum_only_the_last_gets_through(kind, handled):
    net = Net(MEMBERS)
    net.start(net.offices[ME])
    office = net.offices[ME]
    net.give(office, net.offices[0], net.pre_prepare(0, 0, 1, net.batch(1)))
    replica = net.replica(ME)
    through = []
    receive = net.core(ME).fast_path(lambda _now, _sender, message: through.append(message) or NOTHING)
    needed = replica.committee.prepares_needed if kind == "prepare" else replica.committee.quorum
    own = 1 if kind == "prepare" else 0
    voters = [index for index in range(1, MEMBERS) if index != ME]
    for index in voters:
        receive(0, net.offices[index], getattr(net, kind)(index, 0, 1, net.batch(1).digest))

    assert len(voters) >= needed - own
    assert [type(message) for message in through] == [handled] * (len(voters) - (needed - own) + 1)
    assert all(vote is None for vote in (replica.slots.by_sequence[1].commits if kind == "prepare" else ()))
