"""The shipped scenario on members who come and go, played: consensus follows what the offices decide."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.consensus.catalogue import next_epoch_of
from ipchain.foundation.trace import DecisionEnacted, QuorumReached, SteppedDown, VotersChanged
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow


def scenario(model):
    return load("members-change", overrides=(f"consensus.protocol={model}",))


def played(model):
    result = run(scenario(model))
    assert {verdict.finding for verdict in result.verdicts} <= {Finding.HOLDS, Finding.NOT_TESTED}
    return [event for _, event in result.trace]


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("model", ["raft", "pbft", "hotstuff", "tendermint", "authority"])
def test_who_was_expelled_decides_nothing_until_it_is_admitted_again(model):
    """Norland is expelled and readmitted. No quorum may count it in between."""
    events = played(model)
    heights = {
        event.motion: event.height for event in events if type(event) is DecisionEnacted and event.concerns == "QN"
    }
    begins = next_epoch_of(scenario(model).consensus.settings)  # for a decision in force from the block after it
    out, back = (begins(heights[motion] - 1) for motion in ("expel-norland", "norland-returns"))
    counted = {event.height for event in events if type(event) is QuorumReached and "QN" in event.members}
    assert min(counted) < out
    assert max(counted) >= back
    assert not counted & set(range(out + 1, back))


def test_raft_leads_over_in_two_steps_and_the_leader_that_leaves_hands_over():
    events = played("raft")
    steps = [
        (event.voters, event.outgoing) for event in events if type(event) is VotersChanged and event.office == "QM"
    ]
    first, second, third, last = ("QM", "QN", "QP", "QS"), ("QM", "QN", "QP", "QR", "QS"), ("QM", "QP", "QR", "QS"), (
        "QM", "QN", "QR", "QS",
    )  # fmt: skip
    assert steps == [
        (second, first), (second, ()), (third, second), (third, ()), (second, third), (second, ()), (last, second),
        (last, ()),
    ]  # fmt: skip
    assert [event.why for event in events if type(event) is SteppedDown] == ["no-member-any-more"]
