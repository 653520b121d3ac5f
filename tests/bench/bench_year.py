"""Processor time, memory and disk of a year of six offices with `skip_quiet`, and its costs beside the forecast.

python tests/bench/bench_year.py          50,000 trade marks under Raft, with the report
"""

import json
import resource
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.experiment.runner import run
from ipchain.metrics.yearly import forecast

from ipchain.scenario.loader import parse

STORY = "ipchain: 1\ntitle: A year\noffices: [EM, JP, US, AU, GB, CH]\nconsensus: raft\nexpect: [always: same-ledger]\n"
LOAD = "load: [{register: {kind: trade-mark}, share: equal, rate: %s}]\n"


def measured(more):
    scenario, _ = parse(STORY + "measure: {warm_up: 10 s}\n" + more, "year")
    return {one.name: one for one in run(scenario).measurements}


def main():
    with TemporaryDirectory() as work:
        file = Path(work, "year.ipchain.yaml")
        file.write_text(STORY + LOAD % "137 / day" + "duration: 365 days\nskip_quiet: yes\n", encoding="utf-8")
        subprocess.run([sys.executable, "-m", "ipchain", "run", file, "--allow-large", "--runs", work], check=True)
        disk = sum(one.stat().st_size for one in Path(work).rglob("*") if one.is_file())
        summary = json.loads(next(Path(work).glob("*/summary.json")).read_bytes())
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(
        f"{used.ru_utime + used.ru_stime:.0f} s, {used.ru_maxrss / 1e3:.0f} MB of memory, {disk / 1e6:.0f} MB of disk"
    )
    busy = measured(LOAD % "6 / min, model: evenly-spaced" + "duration: 410 s")
    year = forecast(measured("duration: 110 s"), busy, 137 * 365)
    for name in ("storage", "traffic"):
        played = next(one["detail"] for one in summary["metrics"] if one["name"] == f"office_{name}")
        for office, amount in played.items():
            print(f"{name} of {office}: {amount / 1e6:,.1f} MB, forecast {year[office][name].total / 1e6:,.1f} MB")


if __name__ == "__main__":
    main()
