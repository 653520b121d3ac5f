"""Timers allow for idle time, the block interval and planned rotations, and still replace a leader that has failed."""

from itertools import pairwise

import pytest

import ipchain
from ipchain.consensus.backoff import TimeoutStep, next_step
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import LeaderChosen, Sent

OFFICES = ["EM", "GB", "JP", "US"]
ROTATING_OR_BFT = ("pbft", "hotstuff", "tendermint", "authority")
NO_LEADER_CHANGE = [{"limit": {"metric": "leader_changes", "exactly": 0}}, {"always": "steady-leader"}]


def run(**keys):
    return ipchain.run(ipchain.load({"offices": OFFICES, **keys}))


def build_load(rate, until, **keys):
    return {"rate": rate, "share": "equal", "until": until, **keys}


def build_filing(at, name="nova", office="EM"):
    return {
        "id": name,
        "at": at,
        "register": {"right": name, "kind": "trade-mark", "at_office": office, "owner": "Ann"},
    }


def test_an_office_asks_for_retransmission_only_after_the_healthy_wait_and_before_its_timeout():
    assert next_step(500, 1000, asked=False, healthy_wait_us=700) == (TimeoutStep.WAIT, 200)
    assert next_step(700, 1000, asked=False, healthy_wait_us=700) == (TimeoutStep.ASK, 300)
    assert next_step(999, 1000, asked=False, healthy_wait_us=5000) == (TimeoutStep.ASK, 1)


HEALTHY_SCENARIOS = {
    "hotstuff-after-idle": {
        "consensus": "hotstuff",
        "network": {"delay": "350 ms"},
        "duration": "10 min",
        "load": build_load("2/min", "9 min"),
    },
    "hotstuff-block-interval": {
        "consensus": {"protocol": "hotstuff", "block_interval": "3 s"},
        "duration": "3 min",
        "load": build_load("1/s", "160 s"),
    },
    "hotstuff-handover": {
        "consensus": "hotstuff",
        "network": {"delay": "600 ms"},
        "duration": "40 s",
        "load": build_load("1/s", "30 s"),
    },
    "pbft-block-interval": {
        "consensus": {"protocol": "pbft", "block_interval": "10 s"},
        "duration": "90 s",
        "load": build_load("1/s", "80 s"),
    },
    "pbft-interval-above-age-limit": {
        "consensus": {"protocol": "pbft", "block_interval": "90 s"},
        "duration": "280 s",
        "load": build_load("6/min", "180 s"),
    },
    "pbft-rotation": {
        "consensus": {"protocol": "pbft", "rotate_after": 5},
        "duration": "70 s",
        "load": build_load("2/s", "60 s"),
    },
    "authority-turn-1000": {
        "offices": 12,
        "consensus": {"protocol": "authority", "block_interval": "0 s"},
        "duration": "200 s",
        "load": build_load("1/s", "190 s", arrivals="evenly-spaced"),
    },
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HEALTHY_SCENARIOS)
def test_a_healthy_network_keeps_its_leaders(name):
    result = run(**HEALTHY_SCENARIOS[name], expect=[*NO_LEADER_CHANGE, {"always": "messages-keep-rules"}])
    result.assert_holds()
    assert result.request_counts.pending == 0


@pytest.mark.slow
def test_rotating_primaries_keep_the_block_interval():
    consensus = {"protocol": "pbft", "rotate_after": 1, "block_interval": "5 s"}
    result = run(consensus=consensus, duration="30 s", load=build_load("1/s", "20 s"), expect=NO_LEADER_CHANGE)
    result.assert_holds()
    proposed_at = [now for now, event in result.trace.only(Sent) if event.kind == "PrePrepare"]
    assert len(proposed_at) >= 4
    assert min(later - earlier for earlier, later in pairwise(proposed_at)) >= 5 * SECOND


@pytest.mark.slow
def test_a_crash_of_the_next_primary_makes_a_rotation_a_leader_change():
    result = run(
        consensus={"protocol": "pbft", "rotate_after": 1},
        duration="20 s",
        parties=["Ann"],
        steps=[build_filing("2 s")],
        faults=[{"at": "1 s", "crash": "GB"}],
    )
    assert [event.office for _, event in result.trace.only(LeaderChosen)] == ["EM", "JP"]
    assert result.metrics["leader_changes"].total == 1


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ROTATING_OR_BFT)
def test_a_leader_that_crashes_during_the_block_interval_is_replaced_one_timeout_after_it(protocol):
    """The interval ends at about 22 s, and the longest default timeout is 4 s."""
    run(
        consensus={"protocol": protocol, "block_interval": "20 s"},
        duration="35 s",
        parties=["Ann"],
        steps=[build_filing("2 s", "first"), build_filing("6 s", office="JP")],
        faults=[{"at": "5 s", "crash": "leader"}],
        expect=[{"outcome": {"step": "nova", "is": "committed"}, "within": "22 s"}],
    ).assert_holds()


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ROTATING_OR_BFT)
def test_an_office_that_restarts_during_the_block_interval_waits_for_its_end(protocol):
    result = run(
        consensus={"protocol": protocol, "block_interval": "30 s"},
        duration="40 s",
        parties=["Ann"],
        steps=[build_filing("2 s", "first"), build_filing("8 s", office="JP")],
        faults=[{"at": "5 s", "for": "1 s", "crash": "JP"}],
    )
    kinds = {event.kind for _, event in result.trace.only(Sent)}
    assert not kinds & {"ViewChange", "Timeout", "TurnTimeout"}
    assert result.request_counts.pending == 0


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("protocol", ROTATING_OR_BFT)
@pytest.mark.parametrize("healed_at_s", [80, 107])
@pytest.mark.parametrize(
    "partition",
    [[["EM", "GB"], ["JP", "US"]], {"from": ["EM", "GB"], "to": ["JP", "US"]}],
    ids=["even-split", "one-way"],
)
def test_the_ledger_resumes_once_the_offices_hear_each_other_again(protocol, healed_at_s, partition):
    run(
        consensus=protocol,
        duration=f"{healed_at_s + 15} s",
        parties=["Ann"],
        load=build_load("30 / min", "20 s", arrivals="evenly-spaced"),
        steps=[build_filing(f"{healed_at_s + 1} s")],
        faults=[{"at": "10 s", "for": f"{healed_at_s - 10} s", "partition": partition}],
        expect=[{"outcome": {"step": "nova", "is": "committed"}, "within": "10 s"}],
    ).assert_holds()
