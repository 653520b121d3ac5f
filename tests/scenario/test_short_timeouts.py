"""The warning about a timeout that is too short for the protocol's message delays."""

import json

import pytest

from ipchain.cli.app import main
from ipchain.cli.exit_codes import Exit
from ipchain.problems import SHORT_TIMEOUT_CODE
from ipchain.scenario.loader import examine

STEADY = {"delay": "300 ms", "jitter": "0 %", "disk": "0 ms"}


def write_scenario(folder, consensus, network):
    path = folder / "timeouts.ipchain.yaml"
    content = {"ipchain": 1, "title": "Timeouts", "offices": ["EM", "GB", "JP", "US"], "duration": "1 s"}
    path.write_text(json.dumps(content | {"consensus": consensus, "network": network}))
    return path


def find_warning(folder, consensus, network):
    scenario, problems = examine(write_scenario(folder, consensus, network))
    assert scenario is not None, problems
    return next((problem for problem in problems if problem.code == SHORT_TIMEOUT_CODE), None)


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("protocol", "key", "delay_count"),
    [
        ("pbft", "view_change_timeout", 4),
        ("hotstuff", "pacemaker_timeout", 2),
        ("tendermint", "propose_timeout", 2),
        ("authority", "turn_timeout", 2),
    ],
)
def test_a_timeout_must_exceed_the_message_delays_of_its_protocol(tmp_path, protocol, key, delay_count):
    wait_ms = 300 * delay_count
    warning = find_warning(tmp_path, {"protocol": protocol, key: f"{wait_ms} ms"}, STEADY)
    assert f"'{key}: " in warning.advice[-1]
    assert find_warning(tmp_path, {"protocol": protocol, key: f"{wait_ms + 1} ms"}, STEADY) is None


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    "cause",
    [{"jitter": "20 %"}, {"disk": "50 ms"}, {"processing": "50 ms"}, {"handling": "80 ms"}, {"bandwidth": "64 kbit/s"}],
    ids=str,
)
def test_every_part_of_a_message_delay_counts(tmp_path, cause):
    consensus = {"protocol": "hotstuff", "pacemaker_timeout": "750 ms"}
    assert find_warning(tmp_path, consensus, STEADY | cause) is not None


def test_raft_waits_for_a_majority_and_not_for_the_farthest_office(tmp_path):
    far_links = [{"between": [office, "US"], "delay": "490 ms"} for office in ("EM", "GB", "JP")]
    assert find_warning(tmp_path, "raft", {"delay": "50 ms", "disk": "20 ms", "links": far_links}) is None
    assert find_warning(tmp_path, "raft", {"delay": "490 ms", "disk": "20 ms"}) is not None


@pytest.mark.slow
@pytest.mark.parametrize("verb", ["check", "run"])
def test_the_warning_does_not_fail_strict(tmp_path, monkeypatch, capsys, verb):
    monkeypatch.chdir(tmp_path)
    path = write_scenario(tmp_path, {"protocol": "pbft", "view_change_timeout": "1 s"}, STEADY)
    assert main([verb, str(path), "--strict"]) != Exit.USAGE_ERROR
    assert SHORT_TIMEOUT_CODE in "".join(capsys.readouterr())
