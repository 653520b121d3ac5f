"""Real offices change the keys of their votes while they run; three of four have to agree, so a missing vote shows."""

import asyncio
import json
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest

from ipchain.cli.app import main
from ipchain.node.control_client import connect
from tests.support.node.forked_command import Forked
from tests.support.node.key_commands import files, rotate, typed
from tests.support.node.linked_network import wait_for
from tests.support.node.node_network import PATIENCE_S, open_network, until
from tests.support.node.printed_advice import advised
from tests.support.wording.sentences import mentions

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "KR", "RU")


@pytest.fixture(params=["tendermint", "hotstuff"])
def four(tmp_path, request):
    with open_network(tmp_path, OFFICES, request.param) as network:
        for office in OFFICES:
            network.start(office, "--record", tmp_path / "lives")
        yield network


@pytest.mark.sampled_in_ci(2)
def test_an_office_votes_with_its_new_key_also_after_a_kill_and_the_file_takes_it_in(four):
    first = json.loads((four.folder / "keys/EM/consensus.key.json").read_bytes())["public_key"]
    files(four, 1)
    said = rotate(four, role="consensus")
    assert said.returncode == 0, said.stderr
    assert f"{first[:12]}… of EM counts" in said.stdout
    four.kill("EM")
    files(four, 2, "AU")
    four.start("EM")
    four.kill("RU")
    files(four, 3)

    for office in ("AU", "EM", "KR"):
        four.kill(office)
    assert typed(four, "replay", "lives").returncode == 0
    (change,) = four.folder.glob("EM-consensus-after-*.yaml")
    said = typed(four, "consortium", "renew", "consortium.yaml", change, "--after", change.stem.split("-")[-1])
    assert said.returncode == 0, said.stderr
    for office in ("AU", "EM", "KR"):
        four.start(office)
    files(four, 4)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("four", "is_revoked"), [("tendermint", True), ("hotstuff", False), ("pbft", False)], indirect=["four"]
)
def test_an_office_that_was_down_while_its_lost_or_revoked_key_was_replaced_comes_back(four, is_revoked):
    """Its own ledger does not say yet under which key the others hear it; under PBFT they are an epoch ahead."""
    files(four, 1)
    if is_revoked:
        words = "node revoke EM consensus --consortium consortium.yaml --recovery keys/EM --test-keys"
        said = typed(four, *words.split(), "--at-window", four.data("AU"))
        assert said.returncode == 0, said.stderr
    four.kill("EM")
    said = rotate(four, "EM", "AU", "--recovery", four.folder / "keys/EM", role="consensus")
    assert said.returncode == 0, said.stderr
    for number in (2, 3, 4):
        files(four, number, "AU")
    four.start("EM")
    files(four, 5)
    four.kill("RU")
    files(four, 6)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("window", ["EM", "AU"])
@pytest.mark.parametrize("four", ["tendermint"], indirect=True)
def test_a_key_that_has_voted_since_the_ledger_set_it_gets_no_empty_store_from_the_file(four, window):
    files(four, 1)
    said = rotate(four, "EM", window, "--recovery", four.folder / "keys/EM", role="consensus")
    assert said.returncode == 0, said.stderr
    if window != "EM":
        four.kill("EM")
        four.start("EM")
    files(four, 2)
    for office in OFFICES:
        four.kill(office)
    (change,) = four.folder.glob("EM-consensus-after-*.yaml")
    said = typed(four, "consortium", "renew", "consortium.yaml", change, "--after", change.stem.split("-")[-1])
    assert said.returncode == 0, said.stderr
    four.data("EM").rename(four.folder / "old-data")

    assert four.start("EM").wait(30) == 2
    assert any(mentions(line, "EM", "store", "this key", str(four.data("EM"))) for line in four.log("EM").splitlines())


async def fetch_height(network, office):
    async with connect(network.data(office)) as client:
        return (await client.standing()).height


@pytest.mark.parametrize("four", ["{protocol: pbft, checkpoint_interval: 32}"], indirect=True)
def test_the_command_returns_once_the_ledger_has_the_last_block_of_the_old_key(four):
    """A restart before then would leave no quorum for the blocks that the renewed consortium file presumes."""
    files(four, 1)
    four.kill("EM")
    result = rotate(four, "EM", "AU", "--recovery", four.folder / "keys/EM", role="consensus")

    assert asyncio.run(fetch_height(four, "AU")) == 64
    assert result.returncode == 0, result.stderr

    # Whoever repeats the command, as after exit code 3, may not have seen the block, and needs the file too.
    change = (four.folder / "EM-consensus-after-64.yaml").rename(four.folder / "pending.yaml")
    assert typed(four, "node", "enter", change, "--at-window", four.data("AU")).returncode == 0
    assert (four.folder / "EM-consensus-after-64.yaml").read_bytes() == change.read_bytes()


@pytest.mark.parametrize("four", ["{protocol: pbft, checkpoint_interval: 1000}"], indirect=True)
def test_a_recovered_key_is_recorded_although_the_wait_for_its_epoch_is_interrupted(four):
    files(four, 1)
    four.kill("EM")
    words = "node rotate EM consensus --consortium consortium.yaml --keys keys/EM --recovery keys/EM --test-keys"
    with (four.folder / "rotate.log").open("wb") as log:
        command = Forked(*words.split(), "--at-window", four.data("AU"), cwd=four.folder, stdout=log, stderr=log)
    wait_for((four.folder / "EM-consensus-after-2000.yaml").exists)
    command.send_signal(signal.SIGINT)

    assert command.wait(PATIENCE_S) != 0
    assert "Traceback" not in four.log("rotate")
    assert (four.folder / "keys/EM/consensus.entered").exists()


@pytest.mark.parametrize("four", ["{protocol: pbft, checkpoint_interval: 1000}"], indirect=True)
def test_a_change_whose_epoch_does_not_begin_is_no_success(four, monkeypatch, capsys):
    change = four.folder / "EM-consensus-after-2000.yaml"

    async def is_committed():
        return change.exists()

    def stop_blocks():
        asyncio.run(until(is_committed))
        four.kill("RU")

    files(four, 1)
    four.kill("EM")
    monkeypatch.chdir(four.folder)
    words = "node rotate EM consensus --consortium consortium.yaml --keys keys/EM --recovery keys/EM --test-keys"
    assert typed(four, *words.split()).returncode == 0

    monkeypatch.setattr("ipchain.cli.offices.running_office.TIMEOUT_S", 2)
    with ThreadPoolExecutor(1) as pool:
        pool.submit(stop_blocks)
        assert main(["node", "enter", "EM-consensus-change.yaml", "--at-window", str(four.data("AU"))]) == 3
    assert main(advised(capsys.readouterr().out, "node enter")) == 3
