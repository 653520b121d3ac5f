"""`network up SCENARIO` restarts a folder that a release made, with the settings that are stored in it."""

from dataclasses import fields
from pathlib import Path

import pytest

from ipchain.cli.app import main
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import KIB, RaftSettings
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.node.keys import read_consortium
from ipchain.node.local_network.folder import build_test_consortium
from ipchain.scenario.loader import load, parse
from tests.support.released.releases import LAWS, NEWEST, RELEASED, unpack

LATER_DEFAULTS = {
    "pbft": (PbftSettings, {"view_change_timeout_us": 9 * SECOND, "block_size": 70}),
    "raft": (RaftSettings, {"election_timeout_us": (3 * SECOND, 5 * SECOND), "pre_vote": False}),
}


def open_samples(release, folder, monkeypatch):
    unpack(RELEASED / release / "samples.tar.xz", folder)
    monkeypatch.chdir(folder)


def plant_defaults(model, monkeypatch):
    """Change defaults of a model's settings, as a later version might."""
    settings_class, defaults = LATER_DEFAULTS[model]
    for field in fields(settings_class):
        monkeypatch.setattr(field, "default", defaults.get(field.name, field.default))
    values = tuple(field.default for field in fields(settings_class))
    monkeypatch.setattr(settings_class.__init__, "__defaults__", values)


def bring_up(model):
    return main(f"network up {model}.ipchain.yaml --folder {model} --no-start".split())


def write_consensus(model, text):
    file = Path(f"{model}.ipchain.yaml")
    kept_lines = [line for line in file.read_text().splitlines() if not line.startswith(("consensus:", "governance:"))]
    file.write_text("\n".join([*kept_lines, text, ""]))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(8, f"{NEWEST}-pbft")
@pytest.mark.parametrize(("release", "model"), [*((release, "pbft") for release in LAWS), ("e59e4f6", "raft")])
def test_a_network_restarts_with_its_stored_settings_after_a_default_has_changed(release, model, tmp_path, monkeypatch):
    open_samples(release, tmp_path, monkeypatch)
    file = Path(model, "consortium.yaml")
    before = read_consortium(file)
    plant_defaults(model, monkeypatch)
    assert load(f"{model}.ipchain.yaml").consensus != before.scenario.consensus

    assert bring_up(model) == 0
    after = read_consortium(file)
    assert (after.fingerprint, after.scenario.consensus) == (before.fingerprint, before.scenario.consensus)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("release", LAWS)
def test_a_network_restarts_with_its_scenario_reworded_to_names(release, tmp_path, monkeypatch):
    open_samples(release, tmp_path, monkeypatch)
    before = read_consortium(Path("pbft", "consortium.yaml"))
    file = Path("pbft.ipchain.yaml")
    text = file.read_text()
    for old, new in {"consensus: pbft": "consensus: {protocol: pbft}", "is: final": "is: committed"}.items():
        assert old in text
        text = text.replace(old, new)
    file.write_text(text)

    assert bring_up("pbft") == 0
    assert read_consortium(Path("pbft", "consortium.yaml")).fingerprint == before.fingerprint


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("first", "second", "is_same"),
    [
        ("consensus: pbft", "consensus: {model: pbft, block_size: 500}", True),
        ("consensus: pbft", "consensus: {model: pbft, block_size: 70}", False),
        ("consensus: pbft", "consensus: {model: pbft, relay_window: 1 s}", False),
        ("consensus: pbft", "consensus: hotstuff", False),
        ("consensus: pbft", "", False),
        ("consensus: pbft", "consensus: pbft\ngovernance: {quota: 3/4}", False),
        ("consensus: {model: pbft, block_size: 9}", "consensus: pbft", False),
    ],
)
def test_a_setting_that_either_file_states_must_agree(first, second, is_same, tmp_path, monkeypatch, capfd):
    open_samples(NEWEST, tmp_path, monkeypatch)
    Path("pbft/consortium.yaml").unlink()
    write_consensus("pbft", first)
    assert bring_up("pbft") == 0
    before = read_consortium(Path("pbft/consortium.yaml"))
    plant_defaults("pbft", monkeypatch)
    write_consensus("pbft", second)

    assert bring_up("pbft") == (0 if is_same else 2)
    names_existing_members = ", ".join(before.members) in " ".join(capfd.readouterr().err.split())
    assert names_existing_members != is_same
    assert read_consortium(Path("pbft/consortium.yaml")).fingerprint == before.fingerprint


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings",
    [
        "governance: {model: two-chamber, weights: {OFFICE: 3, US: 1}}",
        "consensus: {model: hub, members: [OFFICE]}\ngovernance: {members: all}",
    ],
    ids=["chambers", "hub"],
)
def test_a_setting_that_is_stored_under_another_key_must_agree(settings, tmp_path, monkeypatch, capfd):
    monkeypatch.chdir(tmp_path)
    scenario = f"ipchain: 1\ntitle: Derived\noffices: [EM, JP, US]\nduration: 1 min\n{settings}\n"
    scenario += "load: [{register: {kind: patent}, rate: 1 / s}]\n"
    exit_codes = []
    for office in ("EM", "EM", "JP"):
        Path("derived.ipchain.yaml").write_text(scenario.replace("OFFICE", office))
        exit_codes.append(main(["network", "up", "derived.ipchain.yaml", "--port", "8883", "--no-start"]))

    assert exit_codes == [0, 0, 2]
    assert "has another consortium already" in capfd.readouterr().err


@pytest.mark.slow
def test_a_tendermint_network_of_0_8_0_keeps_its_fingerprint_and_its_equal_weights(tmp_path):
    """`ipchain network up` of 0.8.0 wrote the file from this scenario, and ignored the weights under `governance`."""
    text = (
        "ipchain: 1\noffices: [EM, GB, JP, US]\nconsensus: {protocol: tendermint, voting_power: weights}\n"
        "governance: {model: weighted, weights: {EM: 4, GB: 3, JP: 3, US: 3}}\n"
    )
    scenario, _ = parse(text, "weights")
    file = tmp_path / "consortium.yaml"
    file.write_bytes((RELEASED / "733657130" / "tendermint-consortium.yaml").read_bytes())

    stored = read_consortium(file)
    restarted = build_test_consortium(tmp_path, "weights", scenario)
    founded = build_test_consortium(tmp_path / "new", "weights", scenario)

    assert stored.fingerprint == "008c 27ea 7b73 a31c"
    assert stored.scenario.powers == restarted.scenario.powers == (1, 1, 1, 1)
    assert founded.scenario.powers == (4, 3, 3, 3)


def test_the_defaults_that_a_consortium_file_leaves_out_are_as_in_the_releases():
    """Stored files rely on them. To change one, write it always, and give files without it the old value."""
    consensus = load("cable-cut", overrides=("consensus=raft",)).consensus
    raft = consensus.settings

    assert (consensus.relay_window_us, consensus.relay_to, consensus.resend_timeout_us) == (
        50 * MILLISECOND,
        "all",
        None,
    )
    assert (raft.commit_notice, raft.leader_returns, raft.first_leader) == (True, False, None)
    assert (raft.max_append_bytes, raft.max_in_flight_entries, raft.kept_entries) == (192 * KIB, 256, 1000)
    assert PbftSettings().rotate_after is None
