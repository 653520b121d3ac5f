"""Same scenario, same seed, same digest, whatever order Python's sets have today."""

import json
import os
import subprocess
import sys

import pytest

PLAYED = (
    ("leader-crash", "pbft"),
    ("healthy", "raft"),
    ("healthy", "pbft"),
    ("leader-crash", "raft"),
    ("cable-cut", "raft"),  # three offices are too few for PBFT
    ("two-votes", "raft"),
    ("two-votes", "pbft"),
)

PLAY = """\
import json
import sys
import ipchain

told = {}
for name, model in json.loads(sys.argv[1]):
    result = ipchain.run(ipchain.load(name, overrides=(f"consensus.protocol={model}",)))
    told[f"{name} {model}"] = [result.digest, len(result.trace), result.finding.value]
print(json.dumps({"digests": told, "order": list({"EM", "RU", "AU", "JP", "US", "KR"})}))
"""


def played(hash_seed, runs):
    run = subprocess.run(
        [sys.executable, "-c", PLAY, json.dumps(runs)],
        env={**os.environ, "PYTHONHASHSEED": hash_seed},
        capture_output=True,
        text=True,
        check=True,
        timeout=240,
    )
    return json.loads(run.stdout)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("runs", [PLAYED[:2], PLAYED[2:]], ids=["first", "others"])
def test_shipped_scenarios_give_the_same_digest_under_two_hash_seeds(runs):
    one, other = played("0", runs), played("12345", runs)

    assert one["order"] != other["order"], "the two processes really do iterate sets differently"
    assert len(one["digests"]) == len(runs)
    assert one["digests"] == other["digests"]
