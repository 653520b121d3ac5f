"""A slice of the recovery campaign, the faults that it must catch, and cases that it does not draw."""

import asyncio
import shutil
from functools import partial
from unittest.mock import patch

import pytest

from ipchain.cli.offices.filing import parse_action
from ipchain.foundation.names import DAY
from ipchain.node.control_client import connect
from ipchain.node.status_page import describe_health_problem
from ipchain.node.wire.last_heard import Recalled
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import Reason, WireError
from tests.campaigns import recoveries
from tests.campaigns.recoveries import Schedule, mosquitto, play_for_real, simulate
from tests.support.node.computers import VirtualProcess
from tests.support.requirements import require

pytestmark = pytest.mark.slow

LOSE_DISK = partial(Schedule.lose_disk, office="AU")
COPY = partial(Schedule.start_copy, office="EM", how="beside")
UNNOTICED_COPY = partial(Schedule.start_copy, office="EM", how="unnoticed")
RESTORE = partial(Schedule.restore, office="EM", how="backup")
FIRST_NUMBER = "ipchain.node.config.NodeConfig.first_number"
RESTART = "ipchain.office.recovery.restart.RestartProtocol."


@pytest.fixture
def broker(tmp_path):
    """Mosquitto, because it disconnects an office when a copy connects with the same certificate."""
    require("mosquitto")
    with mosquitto(tmp_path) as running:
        yield running


def test_a_filing_waits_for_an_office_that_starts_slowly(monkeypatch):
    real_run = VirtualProcess._run

    async def run_late(*arguments):
        await asyncio.sleep(5)
        await real_run(*arguments)

    async def incidents(schedule):
        assert sorted(schedule.acknowledged.values()) == sorted(schedule.offices)

    monkeypatch.setattr(VirtualProcess, "_run", run_late)
    simulate(0, incidents, "raft")


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("seed", range(0, 36, 7))
def test_every_model_and_every_order_of_incidents_loses_nothing(seed):
    assert simulate(seed).counts["repeated"]


async def restore_after_many_starts(schedule):
    """Each start adds up to an hour to the instance number. No chance restart makes up for a day."""
    await schedule.kill("EM")
    number = schedule.data("EM") / "life"
    number.write_text(str(int(number.read_text()) + DAY))
    schedule.start("EM")
    await schedule.settle()
    await RESTORE(schedule)


def test_real_processes_survive_a_copy_a_restore_and_a_lost_disk(broker):
    """EM files several times before it loses its disk. A single filing would hide numbering that starts again."""

    async def incidents(schedule):
        for incident in (COPY, restore_after_many_starts, partial(LOSE_DISK, office="EM")):
            await incident(schedule)
            await schedule.settle()

    assert asyncio.run(play_for_real(1, broker, incidents, "raft")).counts["repeated"]


async def roll_back(schedule, *, power_cut=True):
    """All offices restart, and one of them from a snapshot that lacks its last filing."""
    schedule.copy("EM", "snapshot")
    schedule.file("EM")
    await schedule.settle()
    await schedule.kill(*schedule.offices)
    for office in schedule.offices * power_cut:
        (schedule.data(office) / "last-heard").write_bytes(b"\xff" * 500)
    shutil.rmtree(schedule.data("EM"))
    schedule.data("snapshot").rename(schedule.data("EM"))
    await schedule.start_all()
    schedule.file("EM")


def test_a_rollback_is_found_although_all_peers_were_killed():
    async def incidents(schedule):
        await roll_back(schedule, power_cut=False)
        assert not (await schedule.settle())["EM"].may_vote

    simulate(0, incidents, "pbft")


async def forget_proposal(schedule):
    """All offices restart, and the primary from a snapshot that lacks its last, undecided proposal."""
    await schedule.kill("JP", "RU")
    schedule.copy("AU", "snapshot")
    schedule.file("AU")
    await asyncio.sleep(1)
    await schedule.kill("AU", "EM")
    shutil.rmtree(schedule.data("AU"))
    schedule.data("snapshot").rename(schedule.data("AU"))
    schedule.acknowledged.popitem()  # the snapshot has destroyed this filing
    await schedule.start_all()
    schedule.file("JP")


PLANTED = {
    "peers forget what they heard": (
        "ipchain.node.last_heard_file.LastHeardFile.write", lambda *_: None, forget_proposal, "pbft", "conflicting",
    ),
    "numbers from 1": (FIRST_NUMBER, lambda *_: 0, LOSE_DISK, "raft", "every acknowledged filing"),
    # The office signs the refused entries again, so this loses nothing.
    "one range for all starts": (FIRST_NUMBER, lambda *_: 1, LOSE_DISK, "raft", "number was used twice"),
    "no catching up": ("ipchain.node.node.Node.is_catching_up", False, roll_back, "raft", "entered twice"),
    "a hub orders at once": (
        "ipchain.office.recovery.new_store._CatchUpFirst", lambda seat, _, make, __: make(seat),
        LOSE_DISK, "hub", "never",
    ),
    "a copy does not wait": (RESTART + "_waits_for_original", lambda _: False, COPY, "raft", "voting process ended"),
    "a higher instance is ignored": (RESTART + "_superseded", lambda *_, **__: [], RESTORE, "raft", "EM is heard"),
    "both processes go on": (RESTART + "_stop", lambda *_: [], COPY, "raft", "one of two"),
    "quarantine keeps filings back": (
        "ipchain.node.quarantine.LearnerPort.broadcast", lambda *_: None, UNNOTICED_COPY, "raft", "acknowledged filing",
    ),
}  # fmt: skip


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(("name", "fault", "incident", "model", "finding"), PLANTED.values(), ids=PLANTED)
def test_a_planted_fault_is_caught(name, fault, incident, model, finding, monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 20)
    for seed in range(6):
        simulate(seed, incident, model)
        try:
            with patch(name, fault):
                simulate(seed, incident, model)
        except AssertionError as error:
            if finding not in str(error):
                raise
            return
    pytest.fail("no schedule noticed it")


def test_a_filing_that_the_ledger_once_refused_for_its_number_can_be_repeated(monkeypatch):
    monkeypatch.setattr(recoveries, "TIMEOUT_S", 20)
    monkeypatch.setattr(FIRST_NUMBER, lambda *_: 0)

    async def incidents(schedule):
        with pytest.raises(AssertionError, match="acknowledged filing"):
            await schedule.lose_disk("AU")
        monkeypatch.undo()
        await schedule.kill("AU")
        schedule.start("AU")
        for name, office in list(schedule.acknowledged.items()):
            await schedule.submit(office, name)
        await schedule.settle()

    with pytest.raises(AssertionError, match="number was used twice"):  # the refused entry stays on the ledger
        simulate(0, incidents, "raft")


def test_an_office_that_is_connected_but_rejected_says_so_until_it_is_heard_again():
    async def incidents(schedule):
        def deaf(opener, sender, *frame, honest=FrameOpener.open):
            return WireError(Reason.MUTED, sender) if sender == "EM" else honest(opener, sender, *frame)

        with patch.object(FrameOpener, "open", deaf):
            await asyncio.sleep(7)
            status = await schedule.status("EM")
            assert (status.hears, status.is_heard, status.unheard_by) == (True, False, ("AU", "JP", "RU"))
            assert "not heard" in describe_health_problem(status)
            assert not describe_health_problem(await schedule.status("AU"))
        await asyncio.sleep(3)
        assert not describe_health_problem(await schedule.status("EM"))
        assert [line["reason"] for line in schedule.log("EM") if "heard" in line["reason"]] == ["not-heard", "heard"]

    simulate(0, incidents, "pbft")


@pytest.mark.parametrize(
    "answer", [lambda life, _: Recalled(life, b"forged"), lambda life, shown: Recalled(life - 1, shown)]
)
def test_forged_and_outdated_answers_do_not_let_an_office_vote(answer):
    async def incidents(schedule):
        await schedule.kill("EM")
        with patch("ipchain.node.mqtt.port.Recalled", answer):
            schedule.start("EM")
            await asyncio.sleep(5)
            assert (await schedule.status("EM")).role == "asking"

    simulate(0, incidents, "hub")


def test_a_lost_disk_that_turns_up_again_does_not_silence_its_successor():
    async def incidents(schedule):
        old = schedule.consortium
        schedule.copy("EM", "EM-old")
        (schedule.data("EM-old") / "life").write_text(str(10**17))
        await schedule.lose_disk("EM")
        with patch.object(schedule, "consortium", old):
            schedule.start("EM-old")
        await asyncio.sleep(5)
        await schedule.kill("EM-old")
        await schedule.heard("EM")
        schedule.file("EM")

    simulate(0, incidents, "raft")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_a_new_store_does_not_answer_an_old_extension_again(model):
    async def incidents(schedule):
        mark = next(name for name, office in schedule.acknowledged.items() if office == "AU")
        async with connect(schedule.data("AU")) as client:
            await client.hand_in(recoveries.DAY, "extension", parse_action("extend", (f"right={mark}", "to=EM")))
        await asyncio.sleep(5)
        await schedule.lose_disk("EM")
        await asyncio.sleep(5)
        await schedule.kill("JP")
        assert [entry.office for entry in schedule.entries("JP") if entry.kind == "answer"] == ["EM"]

    simulate(0, incidents, model)
