"""Certificates from running offices under each model, with every byte changed; and from every shipped scenario.

    python tests/campaign/certificates.py [MODEL ...] [--scenarios COUNT]

Of a scenario, the last right that a step names is certified at the end.
The exit code is 1 if a changed certificate passes, or one of a scenario is called not genuine.
"""

import argparse
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

sys.path.insert(0, str(Path(__file__).parents[1] / "node"))

from certified_at_offices import play

from ipchain.errors import UsageError
from ipchain.interop.certificate_file import format_certificate
from ipchain.interop.consortium_keys import format_keys_file
from ipchain.node.keys import read_consortium
from ipchain.report.verification import verify_certificate
from ipchain.scenario.driver.known_keys import export_initial_keys
from ipchain.scenario.loader import load
from ipchain.simulator.certificates import export_certificates

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
SCENARIOS = Path(__file__).parents[2] / "scenarios"


def misses_at_offices(model):
    with TemporaryDirectory() as folder:
        text, _ = play(Path(folder), model)
        consortium = read_consortium(Path(folder) / "consortium.yaml")
    keys = format_keys_file(export_initial_keys(consortium.key_history, consortium.scenario))
    assert verify_certificate(text, keys).is_proof
    changed = [text[:at] + bytes([text[at] ^ bit]) + text[at + 1 :] for at in range(len(text)) for bit in (1, 4)]
    passed = sum(not verify_certificate(one, keys).reason for one in changed)
    print(f"{model}: genuine, {len(text):,} bytes; {passed} of {len(changed):,} changed files pass", flush=True)
    return passed


def misses_in_scenarios(count):
    answers = Counter()
    paths = sorted(path for path in SCENARIOS.rglob("*.ipchain.yaml") if path.parent.name != "large")
    for path in paths[:: max(1, len(paths) // count)] if count else ():
        scenario = load(path)
        rights = [step.right for step in scenario.steps if getattr(step.act, "right", "")]
        try:
            taken = export_certificates(scenario, rights[-1]) if rights else []
        except UsageError as error:
            taken = []
            print(f"{scenario.name}: {error}")
        for one in taken:
            found = verify_certificate(format_certificate(one.file), format_keys_file(one.keys))
            answers[found.verdict] += 1
            if found.reason:
                print(f"{scenario.name}: {found.text('en').splitlines()[0]}")
            assert found.text("zh") != found.text("en")
    print(f"scenarios: {dict(answers)}")
    return answers["not-genuine"] + answers["unreadable"]


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("models", nargs="*", default=MODELS)
    parser.add_argument("--scenarios", type=int, default=1_000)
    asked = parser.parse_args()
    sys.exit(bool(sum(map(misses_at_offices, asked.models)) + misses_in_scenarios(asked.scenarios)))
