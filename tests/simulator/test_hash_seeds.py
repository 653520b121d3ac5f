"""Same scenario, same seed, same digest, whatever order Python's sets have today."""

import json
import os
import subprocess
import sys

import pytest

import ipchain
from tests.support.paths import ROOT

PLAYED = (
    ("healthy", "raft"),
    ("leader-crash", "pbft"),
    ("healthy", "pbft"),
    ("leader-crash", "raft"),
    ("cable-cut", "raft"),  # three offices are too few for PBFT
    ("two-votes", "raft"),
    ("two-votes", "pbft"),
)

PLAY = f"import json, sys; from {__name__} import play; print(json.dumps(play(json.loads(sys.argv[1]))))"


def play(runs):
    digests = []
    for name, model in runs:
        result = ipchain.run(ipchain.load(name, overrides=(f"consensus.protocol={model}",)))
        digests.append([result.digest, len(result.trace), result.finding.value])
    return {"digests": digests, "order": list(set(map(str, range(50))))}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("runs", [PLAYED[:1], PLAYED[1:]], ids=["first", "others"])
def test_shipped_scenarios_give_the_same_digest_under_two_hash_seeds(runs):
    other_seed = "0" if os.environ.get("PYTHONHASHSEED") == "12345" else "12345"
    environment = {**os.environ, "PYTHONHASHSEED": other_seed}
    command = [sys.executable, "-c", PLAY, json.dumps(runs)]

    here = play(runs)
    there = json.loads(subprocess.check_output(command, env=environment, cwd=ROOT, timeout=240))

    assert here["order"] != there["order"], "the two processes really do iterate sets differently"
    assert len(here["digests"]) == len(runs)
    assert here["digests"] == there["digests"]
