"""The restart state machine, input by input."""

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.office.recovery import restart
from ipchain.office.recovery.diagnosis import StoreFindings, diagnose
from ipchain.office.recovery.record_chain import DamagedRecord
from ipchain.office.recovery.restart import (
    AskLastHeard,
    AskRecord,
    Deployment,
    ExitProcess,
    RaiseInstance,
    ReopenStore,
    RestartState,
    StartOffice,
)

PEERS = ("AU", "JP", "RU")
EARLIER, FOREIGN, CURRENT, HIGHER = 10, 15, 20, 10**9


def started(model="pbft", facts=None, **deployment):
    """An office with 6 records."""
    machine = restart.RestartProtocol(
        PEERS, MODELS[model], diagnose(facts or StoreFindings()), 6, records_at_once=1,
        deployment=Deployment((EARLIER, CURRENT), **deployment),
    )  # fmt: skip
    machine.start()
    return machine


def confirm(machine, peers=PEERS):
    return [output for peer in peers for output in machine.handle_last_heard(peer, 6, EARLIER)]


def wait(machine, ticks):
    return [output for _ in range(ticks) for output in machine.handle_timeout()]


def test_an_office_starts_as_soon_as_all_peers_have_answered():
    machine = started()
    assert confirm(machine, PEERS[:2]) == []
    assert StartOffice() in confirm(machine, PEERS[2:])


def test_enough_answers_suffice_after_a_timeout_and_fewer_never():
    machine = started()
    assert StartOffice() not in confirm(machine, ["AU"]) + wait(machine, 50) + confirm(machine, ["JP"])
    assert StartOffice() in wait(machine, 1)
    assert StartOffice() not in confirm(machine, ["RU"]) + wait(machine, 5)


@pytest.mark.parametrize("is_late", [False, True])
@pytest.mark.parametrize(
    ("records", "instance", "is_lost"),
    [(7, EARLIER, True), (6, EARLIER, False), (7, CURRENT, False), (5, FOREIGN, True), (None, FOREIGN, False)],
)
def test_which_messages_prove_that_the_store_is_out_of_date(records, instance, is_lost, is_late):
    machine = started()
    if is_late:
        assert StartOffice() in confirm(machine, PEERS[:2]) + wait(machine, 1)
    outputs = machine.handle_last_heard("RU", records, instance)
    assert [type(output) for output in outputs] == [restart.QuarantineStore] * is_lost


def test_a_peer_that_has_just_started_is_asked_at_once_but_only_once():
    machine = started()
    confirm(machine, ["JP"])
    assert [machine.handle_peer_query(peer) for peer in ("AU", "AU", "JP")] == [[AskLastHeard("AU")], [], []]


@pytest.mark.parametrize(("records", "instance"), [(None, 0), (None, EARLIER), (6, CURRENT)])
def test_without_a_witness_only_peers_count_that_remember_an_earlier_start(records, instance):
    """One of four PBFT members may lie, so two of the other three must confirm."""
    machine = started(facts=StoreFindings(witness_state="damaged"))
    confirm(machine, ["AU"])
    assert [machine.handle_last_heard("JP", records, instance) for _ in range(2)] == [
        [restart.ReportUnconfirmed("JP")],
        [],
    ]
    wait(machine, 5)
    assert machine.state is RestartState.CONFIRMING
    assert confirm(machine, ["RU"]) + wait(machine, 1) == [ReopenStore(rewrite_witness=True)]


def test_without_a_witness_a_rollback_is_found_too():
    (output,) = started(facts=StoreFindings(witness_state="damaged")).handle_last_heard("AU", 7, EARLIER)
    assert (output.peer, output.remembered_record_count) == ("AU", 7)


def damaged(*digests):
    faults = tuple(DamagedRecord(place, 0, digest, b"", b"") for place, digest in enumerate(digests, 1))
    return started(facts=StoreFindings(witness_position=6, last_position=6, faults=faults))


def test_damaged_records_are_requested_one_at_a_time_from_one_peer_after_another():
    machine = damaged(b"a", b"b")
    assert [one for one in wait(machine, 2) if isinstance(one, AskRecord)] == [AskRecord(p, 1, b"a") for p in PEERS[1:]]
    assert machine.handle_record_written(1) == [AskRecord("RU", 2, b"b")]
    assert machine.handle_record_written(2) == [ReopenStore()]


def test_no_record_is_requested_if_a_hash_is_lost():
    assert not any(isinstance(output, AskRecord) for output in wait(damaged(b"a", None), 3))


@pytest.mark.parametrize("facts", [StoreFindings(), StoreFindings(is_restored_backup=True)], ids=["valid", "restored"])
def test_a_start_goes_above_an_old_instance_but_gives_way_to_a_running_one(facts):
    machine = started(facts=facts)
    assert machine.handle_last_heard("AU", 6, HIGHER) == [RaiseInstance("AU", HIGHER)]
    assert machine.handle_instance_raised((EARLIER, CURRENT, HIGHER + 1)) == [AskLastHeard(peer) for peer in PEERS]
    confirm(machine, ["AU"])
    assert machine.handle_last_heard("AU", None, 2 * HIGHER) == [ExitProcess()]


def test_an_objection_ends_a_process_that_no_peer_has_answered_yet():
    assert started().handle_last_heard("AU", None, CURRENT + restart.OBJECTION_STEP) == [ExitProcess()]


def test_a_voter_asks_again_after_a_rival_that_did_not_vote_and_ends_after_one_that_did():
    machine = started()
    confirm(machine)
    assert machine.handle_last_heard("AU", None, HIGHER) == [RaiseInstance("AU", HIGHER, is_objection=True)]
    machine.handle_instance_raised((EARLIER, CURRENT, HIGHER + 1))
    assert StartOffice() not in wait(machine, 3)
    assert StartOffice() in confirm(machine)
    assert machine.handle_last_heard("AU", 6, 2 * HIGHER) == [ExitProcess()]


@pytest.mark.parametrize(("is_copy", "voter"), [(True, EARLIER), (False, FOREIGN)])
def test_an_office_that_may_have_a_running_twin_waits_and_asks_a_second_time(is_copy, voter):
    machine = started(may_be_copy=is_copy)
    machine.record_peer_status("AU", 0, voter)
    assert StartOffice() not in confirm(machine) + wait(machine, restart.COPY_TICKS + 3)
    machine.record_peer_status("AU", 0, voter)
    assert StartOffice() in confirm(machine)


def test_an_office_is_heard_only_while_enough_peers_answer():
    machine = started()
    confirm(machine)
    wait(machine, restart.UNHEARD_TICKS)
    confirm(machine, ["AU"])
    assert (machine.is_heard, machine.unheard_by) == (False, ("JP", "RU"))
    confirm(machine, ["JP"])
    assert machine.is_heard


@pytest.mark.parametrize(("model", "needed"), [("raft", 10**9), ("pbft", 8)])
def test_requests_wait_for_the_highest_block_that_an_honest_peer_has(model, needed):
    machine = started(model, known_height=3)
    for peer, height in zip(PEERS, (7, 10**9, 8), strict=True):
        machine.record_peer_status(peer, height, EARLIER)
    confirm(machine)
    assert machine.needed_height == needed


def test_a_hub_that_is_behind_a_follower_was_rolled_back():
    machine = started("hub", known_height=3, decides_alone=True)
    machine.record_peer_status("AU", 4, 0)
    assert [type(output) for output in machine.handle_last_heard("AU", None)] == [restart.QuarantineStore]


@pytest.mark.parametrize(
    ("protocol", "members", "answers"),
    [("raft", 1, 0), ("raft", 2, 1), ("raft", 3, 1), ("raft", 5, 2), ("pbft", 1, 0), ("pbft", 4, 2), ("pbft", 7, 3)],
)
def test_how_many_answers_are_enough(protocol, members, answers):
    assert MODELS[protocol].restart_quorum(members) == answers


def test_only_members_count_for_the_answers_that_a_start_needs():
    machine = started("raft")
    machine.set_members(("AU", "EM"))
    assert StartOffice() not in confirm(machine, ["JP", "RU"]) + wait(machine, 10)

    machine = started("raft")
    machine.set_members(("AU", "EM"))
    wait(machine, 10)
    assert StartOffice() in confirm(machine, ["AU"]) + wait(machine, 1)
    assert (machine.is_heard, machine.unheard_by) == (True, ("JP", "RU"))
