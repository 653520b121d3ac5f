"""What offices did over a real broker, done again from a recording: every effect is the same."""

import asyncio
import errno
import os
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from functools import partial

import pytest

from ipchain.cli.app import main
from ipchain.node.recording import SUFFIX
from ipchain.node.replay import replay
from ipchain.scenario.driver import office_setup as furnishing
from ipchain.scenario.loader import load
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.world import InProcessWorld
from tests.support.node.node_network import mark, open_network, until

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()
OFFICES = {"raft": ("AU", "EM", "RU"), "pbft": ("AU", "EM", "JP", "RU")}


def recorded(folder, model):
    """Recordings by name, of several offices, one of which was restarted."""

    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in network.offices[1:]:
                await tasks.enter_async_context(network.run_in_process(office, recordings_folder=folder / "lives"))
            em = await tasks.enter_async_context(network.client("EM"))
            for life in range(2):
                async with network.run_in_process("AU", recordings_folder=folder / "lives"):
                    for number in range(5):
                        await em.hand_in(DAY, f"{life}-{number}", mark(10 * life + number))
                    await until(lambda: all_stand_alike(network))

    async def all_stand_alike(network):
        heads = set()
        for office in network.offices:
            async with network.client(office) as client:
                standing = await client.standing()
                heads.add((standing.head, standing.waiting))
        return len(heads) == 1 and heads.pop()[1] == 0

    with open_network(folder, OFFICES[model], model) as network:
        asyncio.run(play(network))
    return sorted((folder / "lives").glob(f"*{SUFFIX}"))


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", OFFICES)
def test_every_recorded_life_is_lived_again_effect_by_effect(model, tmp_path, monkeypatch, capfd):
    tasks = recorded(tmp_path, model)
    assert len(tasks) == len(OFFICES[model]) + 1

    again = [replay(life) for life in tasks]
    assert [played.difference for played in again] == [None] * len(tasks)
    assert sum(played.input_count for played in again) > 10
    assert all(played.effect_count for played in again)
    assert main(["replay", str(tmp_path / "lives")]) == 0

    # Imitates another version of the code, which retransmits much sooner.
    monkeypatch.setattr(furnishing, "RETRANSMIT_AFTER_US", 1)
    assert main(["replay", str(tmp_path / "lives")]) == 1
    said = capfd.readouterr().out
    assert "SetTimer(timer='office:relay'" in said
    assert "has changed since" not in said
    monkeypatch.setattr("ipchain.cli.offices.replay.code_sha256", lambda: "other")
    assert main(["replay", str(tmp_path / "lives")]) == 1
    assert "has changed since" in capfd.readouterr().out


def test_a_life_in_which_the_key_was_stolen_and_replaced_is_lived_again(tmp_path):
    """Between the revocation and the new key the office had none, and that is no secret that a replay would need."""
    loop = partial(RunTimeLoop, skipping=True)
    InProcessWorld(load("stolen-key", overrides=("consensus.protocol=raft",)), recordings=tmp_path, new_loop=loop).run()

    tasks = sorted(tmp_path.glob(f"*{SUFFIX}"))
    assert [replay(life).difference for life in tasks] == [None] * 4


@pytest.fixture(scope="module")
def recording(tmp_path_factory):
    return recorded(tmp_path_factory.mktemp("recorded"), "raft")[0]


def test_a_recording_that_was_changed_is_refused_with_its_place(recording, tmp_path, capfd):
    life = recording.copy_into(tmp_path)
    whole = life.read_bytes()
    for what, where in ((b"heard", "at input"), (b"rang", "at input"), (b"consensus:", "in its header")):
        damaged = bytearray(whole)
        damaged[whole.rindex(what) + len(what) + 2] ^= 0x01
        life.write_bytes(damaged)

        assert main(["replay", str(life)]) == 2
        assert f"is damaged {where}" in capfd.readouterr().err


def test_an_office_outlives_its_recording(tmp_path, monkeypatch):
    """The disk with the recording is full; that of the office is not."""
    write = os.write

    def full(file, raw):
        if any(os.path.samestat(os.fstat(file), path.stat()) for path in tmp_path.glob(f"lives/*{SUFFIX}")):
            raise OSError(errno.ENOSPC, "No space left on device")
        return write(file, raw)

    async def play(network):
        async with network.run_in_process("EM", recordings_folder=tmp_path / "lives"), network.client("EM") as em:
            await em.hand_in(DAY, "before", mark(1))
            monkeypatch.setattr("ipchain.node.recording.os.write", full)
            assert (await em.hand_in(DAY, "after", mark(2))).is_in
            monkeypatch.undo()

    with open_network(tmp_path, ("EM",)) as network:
        asyncio.run(play(network))
        assert sum("recording-ended" in line for line in network.lines["EM"]) == 1
    (life,) = (tmp_path / "lives").glob(f"*{SUFFIX}")
    assert replay(life).input_count > 0
    assert replay(life).difference is None


def test_a_recording_that_was_cut_off_is_replayed_as_far_as_it_goes(recording, tmp_path):
    life = recording.copy_into(tmp_path)
    whole = replay(life)
    life.write_bytes(life.read_bytes()[:-7])

    played = replay(life)
    assert played.difference is None
    assert played.input_count == whole.input_count - 1


def test_what_is_no_recording_is_told_so(tmp_path, capfd):
    (tmp_path / f"EM{SUFFIX}").write_bytes(b"hello")

    assert main(["replay", str(tmp_path)]) == 2
    assert "no recording" in capfd.readouterr().err
    assert main(["replay", str(tmp_path / "nowhere")]) == 2
    (tmp_path / f"EM{SUFFIX}").unlink()
    assert main(["replay", str(tmp_path)]) == 5


@pytest.mark.asyncio
async def test_a_recording_replays_after_the_office_has_signed_a_certificate(tmp_path):
    with open_network(tmp_path, ("EM",), "raft") as network:
        async with network.run_in_process("EM", recordings_folder=tmp_path / "lives"), network.client("EM") as client:
            for number in (1, 2):
                await client.hand_in(DAY, str(number), mark(number))
                await until(partial(has_committed_all, client))
                assert await client.certificate_file(f"mark-{number}", DAY)

    (recording,) = (tmp_path / "lives").iterdir()
    assert replay(recording).difference is None


async def has_committed_all(client):
    return (await client.standing()).waiting == 0
