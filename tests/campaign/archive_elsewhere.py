"""Make an archive with this checkout, and reproduce it with a wheel in a new virtual environment.

    python tests/campaign/archive_elsewhere.py [OTHER_PYTHON]

The second side has only the archive, the libraries that it lists, another hash seed, time zone and locale.
"""

import os
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

ROOT = Path(__file__).parents[2]
COMPARISON = """\
ipchain: 1
title: Raft and PBFT
offices: [EM, JP, AU, US]
duration: 20 s
variants: {consensus: {raft: raft, pbft: pbft}}
compare: {axes: {consensus: [raft, pbft]}, seeds: 1-3}
load: [{register: {kind: trade-mark}, rate: 1 / s, until: 10 s}]
expect: [{always: same-ledger}]
"""


def main(python):
    with tempfile.TemporaryDirectory() as scratch:
        here, there = Path(scratch, "here"), Path(scratch, "there")
        here.mkdir()
        there.mkdir()
        (here / "two.ipchain.yaml").write_text(COMPARISON)
        ours = (sys.executable, "-m", "ipchain")
        subprocess.run([*ours, "run", "cable-cut", "two-registers", "two", "-q", "--jobs", "1"], cwd=here, check=True)
        subprocess.run([*ours, "archive", "runs", "--out", there / "study.zip"], cwd=here, check=True)
        subprocess.run([sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", here], cwd=ROOT, check=True)
        with zipfile.ZipFile(there / "study.zip") as archive:
            archive.extract("requirements.txt", here)
        subprocess.run([python, "-m", "venv", "--without-pip", there / "env"], check=True)
        theirs = there / "env/bin/python"
        wanted = ("-q", "--no-compile", "-r", here / "requirements.txt", *here.glob("*.whl"))
        subprocess.run([sys.executable, "-m", "pip", "--python", theirs, "install", *wanted], check=True)
        clean = {"PATH": os.defpath, "PYTHONHASHSEED": "77", "TZ": "Asia/Tokyo", "LC_ALL": "C"}
        subprocess.run([theirs, "-m", "ipchain", "--version"], cwd=there, env=clean, check=True)
        words = [theirs, "-m", "ipchain", "run", "study.zip", "-q", "--jobs", "1"]
        done = subprocess.run(words, cwd=there, env=clean, check=False)
        print(f"exit {done.returncode}")
        return done.returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else sys.executable))
