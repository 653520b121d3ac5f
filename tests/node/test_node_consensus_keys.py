"""Real offices change the keys of their votes while they run; three of four have to agree, so a missing vote shows."""

import asyncio
import json

import pytest

from ipchain.node.control_client import connect
from tests.support.node.key_commands import files, rotate, typed
from tests.support.node.node_network import open_network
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
