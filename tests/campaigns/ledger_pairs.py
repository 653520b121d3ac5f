"""Play `two-registers` as written under all 36 pairs of consensus models.

    python -m tests.campaigns.ledger_pairs

Each pair is one `ipchain run` in a process of its own, with its folder and pages. The last line has the processor time
of such a command.
"""

import resource
import statistics
import subprocess
import sys
import tempfile
import time
from itertools import product

from ipchain.consensus.catalogue import MODELS

PAIRS = tuple(product(MODELS, repeat=2))


def overrides(register, platform):
    return f"ledgers.register.consensus={register}", f"ledgers.platform.consensus={platform}"


def _used_s():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def main():
    bad, processor, wall = 0, [], []
    with tempfile.TemporaryDirectory() as runs:
        for pair in PAIRS:
            sets = [word for text in overrides(*pair) for word in ("--set", text)]
            command = (sys.executable, "-m", "ipchain", "run", "two-registers", "--runs", runs, *sets)
            before, began = _used_s(), time.monotonic()
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            processor.append(_used_s() - before)
            wall.append(time.monotonic() - began)
            bad += done.returncode != 0
            said = "holds" if done.returncode == 0 else f"exit {done.returncode}\n{done.stdout}{done.stderr}"
            print(f"{pair[0]:12}{pair[1]:12}{processor[-1]:.1f} s  {said}", flush=True)
    print(
        f"{len(PAIRS)} pairs, {bad} that do not hold; processor time: median {statistics.median(processor):.1f} s, "
        f"most {max(processor):.1f} s; wall time: median {statistics.median(wall):.1f} s"
    )
    return bool(bad)


if __name__ == "__main__":
    sys.exit(main())
