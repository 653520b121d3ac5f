"""The estimate of `ipchain check` beside what real runs take. Exits with 1 if a figure is off by more than 3 times.

python -m tests.bench.bench_estimate              # about two minutes; Linux
python -m tests.bench.bench_estimate --work       # also what the estimate counts, to set its prices again
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from ipchain.scenario.checking.estimate import RunCostEstimate, estimate_run_cost, estimate_work
from ipchain.scenario.loader import load

MOST = 3
SIX = "[EM, JP, US, AU, GB, CH]"


def text(model, offices, duration, rate, more=""):
    acts = f"{{register: {{kind: trade-mark}}, rate: {rate}, share: equal{more}}}"
    return f"consensus: {model}\noffices: {offices}\nduration: {duration}\nload: [{acts}]\n"


CASES = {
    "Raft, 6 offices, 3 idle hours": text("raft", SIX, "3 h", "137 / day"),
    "PBFT, 40 offices, 1 idle hour": text("pbft", 40, "1 h", "137 / day"),
    "Raft, 6 offices, 20 days, skipping": text("raft", SIX, "480 h", "137 / day") + "skip_quiet: yes\n",
    "HotStuff, 6 offices, 10 days, skipping": text("hotstuff", SIX, "240 h", "137 / day") + "skip_quiet: yes\n",
    "Tendermint, 16 offices, 600 filings": text("tendermint", 16, "10 min", "1 / s"),
    "Authority, 16 offices, 600 filings": text("authority", 16, "10 min", "1 / s"),
    "Hub, 6 offices, 12,000 mixed acts": text(
        "hub", SIX, "2 min", "100 / s", f", mix: {{register: 5, extend: 3, assign: 1, license: 1}}, to: {SIX}"
    ),
    "Raft, 115 offices, 1,000 filings": text("raft", 115, "20 s", "50 / s"),
}


def measured(file, runs):
    command = [sys.executable, "-m", "ipchain", "run", file, "--allow-large", "--trace", "all", "--runs", runs, "-q"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, used = os.wait4(process.pid, 0)
    assert status == 0, file.read_text()
    disk_bytes = sum(one.stat().st_size for one in (runs / "latest").rglob("*") if one.is_file())
    return RunCostEstimate(int((used.ru_utime + used.ru_stime) * 10**6), used.ru_maxrss * 1024, disk_bytes)


def main():
    print("| Run | Measured | Estimate |\n| --- | --- | --- |")
    worst = 1
    for name, keys in CASES.items():
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "case.ipchain.yaml")
            file.write_text(f"ipchain: 1\ntitle: Estimate\n{keys}")
            scenario = load(file, allow_large=True)
            real, guess = measured(file, Path(folder, "runs")), estimate_run_cost(scenario)
        print(f"| {name} | {real} | {guess} |", flush=True)
        if "--work" in sys.argv:
            print([*real], [*map(round, estimate_work(scenario, scenario.duration_us))])
        worst = max(worst, *(max(one / other, other / one) for one, other in zip(real, guess, strict=True)))
    print(f"\nThe worst figure is off by a factor of {worst:.1f}.")
    sys.exit(worst > MOST)


if __name__ == "__main__":
    main()
