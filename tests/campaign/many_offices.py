"""Measure processor time and peak memory of `ipchain run`, report included, with many offices under each model.

python tests/campaign/many_offices.py [OFFICES [MODEL ...]]
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
SCENARIO = """\
ipchain: 1
title: Many offices register one mark
duration: {seconds} s
offices: {offices}
consensus: {model}
parties: {{aurora: {{name: Aurora Foods (invented), home: QM}}}}
steps:
  - at: 3 s
    register: {{right: aurora, kind: trade-mark, at_office: QN, owner: aurora, words: AURORA, nice_classes: [29]}}
expect: [{{always: same-ledger}}, {{limit: {{metric: time_to_everywhere, stat: max, below: {seconds} s}}}}]
"""


def main(offices=128, *models):
    failed = 0
    for model in models or MODELS:
        # Under `authority` half of the offices must sign, one after the other.
        seconds = 10 + int(offices) * (model == "authority")
        with TemporaryDirectory() as folder:
            Path(folder, "many.ipchain.yaml").write_text(SCENARIO.format(offices=offices, model=model, seconds=seconds))
            command = [sys.executable, "-m", "ipchain", "run", "many", "--quiet"]
            with subprocess.Popen(command, cwd=folder) as process:
                _, status, usage = os.wait4(process.pid, 0)
            verdict = json.loads(Path(folder, "runs/latest/summary.json").read_bytes())["verdict"]
        megabytes = usage.ru_maxrss / (1 << 20 if sys.platform == "darwin" else 1 << 10)
        print(f"{model:11} {usage.ru_utime + usage.ru_stime:6.1f} s {megabytes:5.0f} MB  {verdict}", flush=True)
        failed |= status != 0
    return failed


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
