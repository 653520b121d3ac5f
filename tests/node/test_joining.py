"""A slice of the campaign `joining`, and what else a newcomer meets on real offices.

`test_rolling_upgrade` plants the bugs that `find_faults` must find.
"""

import shutil
from unittest.mock import patch

import pytest

from tests.campaigns.joining import FOUNDERS, run_joining, start_growing_network
from tests.campaigns.rolling_upgrade import wait_for
from tests.support.paths import ROOT
from tests.support.wording.sentences import mentions, wording

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("forked_starts")]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("model", "founders", "options"),
    [
        ("raft", FOUNDERS[:1], {"up_options": "--program nats"}),
        ("raft", FOUNDERS[:1], {"is_full_member": True}),
        ("pbft", FOUNDERS, {"is_late": True}),
    ],
    ids=["through nats", "as full members", "a founder has the old file"],
)
def test_two_offices_join_under_load(model, founders, options, tmp_path):
    _, faults = run_joining(tmp_path, model, founders, **options)
    assert faults == []


def test_a_leader_with_the_old_file_is_named_as_the_reason_why_a_candidate_lacks_blocks(tmp_path):
    settings = "first_leader: EM, leader_returns: yes"
    with start_growing_network(tmp_path, "raft", ("EM", "LT", "MT"), settings=settings) as growing:
        growing.run("node file EM register right=kept kind=trade-mark owner=ann")
        card = growing.add("PT")
        growing.restart_in_turn(["LT", "MT"])
        gateways = list(growing.network.gateways.values())
        wait_for(lambda: all(gateway.fetch_status().get("leader") == "EM" for gateway in gateways), "the leader")
        growing.network.restart_office("PT", ROOT)

        remedy = wording("health.candidate-unheard", peers="EM", office="PT")
        wait_for(lambda: remedy in (tmp_path / "PT.log").read_text(), "the warning")
        assert remedy in " ".join(growing.run("network status").stdout.split())
        refusal = growing.run(f"node propose LT admit PT --card {card}", 1).stdout
        assert mentions(refusal, "restart", "consortium file", "PT")

        growing.restart_in_turn(["EM"])
        growing.run_until_success("node show PT kept")


def check_candidate_is_refused(growing, card):
    home = "network/offices/PT"
    places = f"--consortium network/consortium.yaml --keys {home}/keys --at-window {home}/data"
    assert "not admitted yet" in growing.run(f"node rotate PT event {places} --test-keys", 4).stderr
    assert "--card" in growing.run("node propose EM admit PT", 1).stdout
    assert "admit PT" in growing.run(f"node propose EM expel PT --card {card}", 2).stderr

    growing.run_until_success("node show PT kept")
    refusal = growing.run(f"certify {home} --right kept", 4).stderr
    assert "PT is not admitted yet" in refusal
    assert "ask a member" in refusal
    assert not list(growing.network.folder.glob("PT-kept.*"))
    assert growing.network.gateways["PT"].get("/certificates/kept").code == (503, "not-admitted")


def check_newcomer_exports_and_replays(growing):
    """Stop PT, whose recording reaches across its admission."""
    network = growing.network
    assert '"PT"' in network.gateways["EM"].get("/openapi.json").text
    growing.run("node export PT --out exported")
    assert any("KELVA" in path.read_text() for path in (network.folder / "exported").rglob("*.*"))

    network.processes["PT"].terminate()
    network.processes["PT"].wait()
    (recording,) = (path for path in (network.folder / "recordings").rglob("*") if path.is_file())
    growing.run(f"replay {recording}")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("backed_up", ["EM", "PT"], ids=["before the admission", "only the newcomer"])
def test_a_network_grows_and_is_restored_from_one_backup(backed_up, tmp_path):
    file = "network/consortium.yaml"
    with start_growing_network(tmp_path, "raft", ["EM"], settings="block_interval: 100 ms") as growing:
        network = growing.network
        growing.run("node file EM register right=kept kind=trade-mark owner=ann")
        growing.run("node backup EM EM.db")
        card = growing.add("PT")
        assert "restart every office" in growing.run(f"node propose EM admit PT --card {card}", 1).stdout
        growing.restart_in_turn(["EM"])
        growing.start_candidate("PT")
        check_candidate_is_refused(growing, card)
        with patch.object(network, "key_option", "--test-keys --record recordings"):
            growing.restart_in_turn(["PT"])
        growing.hold_vote("admit PT", ["EM"], f"--card {card}")
        growing.run_until_success("node import PT marks.csv")
        growing.run("node backup PT PT.db")
        check_newcomer_exports_and_replays(growing)

        for office in ("EM", "PT"):
            network.processes[office].kill()
            network.processes[office].wait()
            shutil.rmtree(tmp_path / f"network/offices/{office}/data")
            keys = f"network/offices/{office}/keys"
            growing.run(
                f"node rotate {office} consensus --keys {keys} --recovery {keys} --consortium {file} --test-keys"
            )
        recover = f"consortium recover {file} {backed_up}.db EM-consensus-change.yaml"
        assert "missing: PT" in growing.run(recover, 2).stderr
        growing.run(f"{recover} PT-consensus-change.yaml")
        growing.run(f"node restore {backed_up} {backed_up}.db --consortium {file}")
        del network.processes["PT" if backed_up == "EM" else "EM"]  # so that it starts with --new

        growing.restart_in_turn(["EM", "PT"])
        if backed_up == "EM":
            growing.hold_vote("admit PT", ["EM"], f"--card {card}")
        growing.run_until_success("node import PT marks.csv")
        growing.run_until_success("node file EM register right=later kind=trade-mark owner=ann --reference later")
        growing.restart_in_turn(["EM", "PT"])
        growing.run_until_success("certify network/offices/PT --right PT-900071 --force")
        growing.run("consortium keys EM --out current.keys.json")
        growing.run("verify PT-PT-900071.certificate.txt --keys current.keys.json")
        growing.run("node show PT kept")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("model", "founders"), [("raft", FOUNDERS[:1]), ("hotstuff", FOUNDERS)])
def test_a_candidate_that_has_changed_a_key_starts_over_with_a_new_card(model, founders, tmp_path):
    file = "network/consortium.yaml"
    home = "network/offices/PT"
    with start_growing_network(tmp_path, model, founders) as growing:
        network = growing.network
        growing.add("PT")
        growing.run(
            f"node rotate PT consensus --keys {home}/keys --recovery {home}/keys --consortium {file} --test-keys"
        )
        growing.run(f"consortium renew {file} PT-consensus-change.yaml --after 0")
        growing.restart_in_turn(founders)
        growing.start_candidate("PT")
        growing.run_until_success("node file EM register right=kept kind=trade-mark owner=ann --reference kept")
        growing.run_until_success("node show PT kept")
        candidate = network.processes.pop("PT")  # so that it starts with --new
        candidate.kill()
        candidate.wait()
        for folder in ("keys", "data"):
            shutil.rmtree(tmp_path / home / folder)

        card = growing.add("PT", "--force")
        growing.restart_in_turn(founders)
        growing.start_candidate("PT")
        growing.hold_vote("admit PT", founders, f"--card {card}")
        growing.run_until_success("node import PT marks.csv")
        growing.restart_in_turn([*founders, "PT"])
        growing.run_until_success("node file PT register right=later kind=trade-mark owner=ann --reference later")
        growing.run_until_success("certify network/offices/PT --right kept --force")
