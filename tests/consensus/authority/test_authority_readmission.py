"""An office that gave up a lap alone signs again, and cannot make the others change laps at will."""

from pathlib import Path

import pytest

import ipchain
from ipchain.consensus.authority.core import AuthorityCore
from ipchain.consensus.authority.messages import CatchUp, Status, TurnTimeout
from ipchain.consensus.authority.readmission import Readmission
from ipchain.consensus.authority.rotation import first_of, lap_of, last_of
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, Sent, VoteCast
from tests.support.consensus.stepped_cluster import Cluster

INPUTS = Path(__file__).parent / "inputs"
SETTINGS = AuthoritySettings(block_interval_us=0, block_size=1)


def start_cluster():
    """Start the offices AA to AE. AA has the first turn."""
    cluster = Cluster(5, lambda context: AuthorityCore(context, SETTINGS)).start()
    cluster.deliver()
    return cluster


def give_up_alone(cluster, office):
    """Cut the office off until it gives up, and then let it forget its entry, so that the ledger is idle."""
    cluster.file(office)
    cluster.pass_time(5 * SECOND, lambda sender, receiver, _message: office not in {sender, receiver})
    cluster.crash(office)
    cluster.start(office)
    assert cluster.places[office].role == "waiting"


def list_waiting(cluster):
    return [office for office, place in cluster.places.items() if place.up and place.core.status.leader is None]


def collect_kinds(cluster, for_us):
    kinds = set()

    def record(_sender, _receiver, message):
        kinds.add(type(message))
        return True

    cluster.pass_time(for_us, record)
    return kinds


def file_and_list_signers(cluster):
    first_height = cluster.places["AB"].ledger.height
    for _ in range(4):
        cluster.file()
        cluster.deliver()
    return sorted({batch.proposer for batch in cluster.places["AB"].ledger.batches[first_height:]})


def find_lap(cluster):
    return lap_of(cluster.places["AB"].core.status.round)


def test_an_idle_ledger_readmits_an_office_and_falls_quiet():
    cluster = start_cluster()
    give_up_alone(cluster, "AD")
    cluster.pass_time(2 * SECOND)

    assert (list_waiting(cluster), find_lap(cluster)) == ([], 1)
    assert collect_kinds(cluster, 20 * SECOND) == {Status}
    assert file_and_list_signers(cluster) == list(cluster.offices)
    assert not any(place.core._replica.penalties for place in cluster.places.values())


def test_an_office_is_readmitted_each_time_within_the_pause():
    cluster = start_cluster()
    for _ in range(5):
        office = "AE" if cluster.places["AD"].role == "leader" else "AD"
        give_up_alone(cluster, office)
        cluster.pass_time(7 * SECOND)
        assert list_waiting(cluster) == []
        assert file_and_list_signers(cluster) == list(cluster.offices)


def test_an_idle_ledger_readmits_an_office_although_the_signer_in_turn_is_down():
    cluster = start_cluster()
    cluster.crash("AA")
    give_up_alone(cluster, "AD")
    cluster.pass_time(15 * SECOND)

    assert list_waiting(cluster) == []
    assert collect_kinds(cluster, 20 * SECOND) == {Status}


def test_one_office_suffices_to_readmit_another_among_those_of_an_earlier_release(monkeypatch):
    """Only AB knows of readmissions. It waits for its turn, because the others would not follow it before."""
    note_request = Readmission.note_request
    monkeypatch.setattr(Readmission, "note_request", lambda self: self._replica.me == "AB" and note_request(self))
    cluster = start_cluster()
    give_up_alone(cluster, "AD")
    cluster.pass_time(30 * SECOND)
    assert list_waiting(cluster) == ["AD"]

    assert file_and_list_signers(cluster) == list(cluster.offices)
    assert list_waiting(cluster) == []


@pytest.mark.parametrize(("has_load", "expected_s"), [(False, [0, 10, 30]), (True, [0, 10, 20, 30, 40])])
def test_an_office_that_gives_up_every_lap_at_once_ends_few_of_them(has_load, expected_s):
    cluster = start_cluster()
    own_turns = set()
    for _ in range(25):
        if cluster.places["AB"].core.status.leader == "AE":
            own_turns.add(cluster.now)  # any signer can end a lap in its own turn
        give_up = TurnTimeout(0, last_of(find_lap(cluster)), 0, bytes(32))
        for office in ("AA", "AB", "AC", "AD") * 2:
            cluster.give(office, "AE", give_up)
        if has_load:
            cluster.file()
        cluster.pass_time(2 * SECOND)

    times = {at for at, _, event in cluster.events if type(event) is VoteCast and event.phase == "give-up"}
    assert sorted(at // SECOND for at in times - own_turns) == expected_s
    assert len(cluster.entries("AB")) == 25 * has_load


def test_an_office_that_is_behind_does_not_judge_the_first_signer_by_its_own_chain():
    """AB signed the last block that AE has, so AB seems barred from opening lap 1."""
    cluster = start_cluster()
    cluster.file()
    cluster.deliver(lambda sender, receiver, _message: (sender, receiver) != ("AC", "AE"))
    assert cluster.places["AE"].core._replica.chain.blocks[-1].header.signer == "AB"

    cluster.give("AE", "AC", Status(first_of(1) + 5, first_of(1) + 6, last_of(0), 7, asks=False))
    cluster.fire("AE", "catch-up")

    assert cluster.seen(VoteCast, "AE") == []
    assert CatchUp in {type(message) for _, _, message in cluster.in_flight}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["lap-given-up-alone", "lap-given-up-at-a-restart"])
def test_all_offices_sign_equally_after_a_cut_or_a_restart(name):
    result = ipchain.run(ipchain.load(INPUTS / f"{name}.ipchain.yaml"))
    blocks = [block for at, block in result.trace.only(BlockCommitted) if at > 40 * SECOND and block.office == "QM"]
    counts = [sum(block.proposer == office for block in blocks) for office in result.scenario.offices]

    result.assert_holds()
    assert max(counts) - min(counts) <= 1 < min(counts)


@pytest.mark.slow
def test_an_idle_network_is_quiet_after_an_office_has_caught_up():
    result = ipchain.run(ipchain.load(INPUTS / "authority-lap.ipchain.yaml"))

    result.assert_holds()
    assert not [at for at, sent in result.trace.only(Sent) if sent.kind == "TurnTimeout" and at > 50 * SECOND]


@pytest.mark.slow
@pytest.mark.parametrize("fault", [{"partition": {"isolate": "QN"}}, {"crash": "QN"}], ids=["cut", "crash"])
@pytest.mark.parametrize("starts_s", [(3,), (3, 18, 33)])
def test_an_office_that_was_absent_is_not_penalised_like_a_slow_one(starts_s, fault):
    back_s = starts_s[-1] + 7
    scenario = {
        "duration": f"{back_s + 25} s",
        "offices": 4,
        "consensus": "authority",
        "network": {"delay": "30 ms"},
        "load": {"rate": "20 / min", "at_offices": ["QM"], "arrivals": "evenly-spaced"},
        "faults": [{"at": f"{start_s} s", "for": "7 s", **fault} for start_s in starts_s],
    }
    blocks = ipchain.run(ipchain.load(scenario)).trace.only(BlockCommitted)
    signers = [block.proposer for at, block in blocks if at > (back_s + 6) * SECOND and block.office == "QM"]

    assert "QN" in signers[:4]
