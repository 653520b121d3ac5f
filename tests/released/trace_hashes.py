"""Play the runs that `tests/released/<commit>/hashes.txt` lists again, and print those with another trace hash.

    python tests/released/trace_hashes.py                                   all runs of all editions
    python tests/released/trace_hashes.py 02b1c81b --only cases             the casebook under 2027-01
    python tests/released/trace_hashes.py 02b1c81b --only story --every 10  a tenth of the drawn stories
    python tests/released/trace_hashes.py --only cable-cut healthy

A line has a name, a consensus model, a seed and the hash. A comparison has the name of a cell in place of the model.
The name is that of a file in the release's `scenarios.tar.xz`, which is played under the law and settings of that
release; or `draw-N` for a schedule of `ipchain fuzz --draw N`; or `story` for one of draw 3 that has a story of law.
`--only` takes these names, and the folders of the files. Runs that changed on purpose stand in `hashes.changed.txt`.

This file imports only what users import, so that it also plays other versions: put another checkout in PYTHONPATH.
"""

import argparse
import sys
import tarfile
from contextlib import suppress
from functools import partial
from multiprocessing import Pool
from pathlib import Path
from tempfile import TemporaryDirectory

import ipchain
from ipchain.errors import IpchainError

RELEASED = Path(__file__).parent
LAWS = {"e59e4f6": "2026-11", "1de8584b": "2026-12", "02b1c81b": "2027-01"}
"""The releases, oldest first, each with the edition that it gave to a file without `law`."""

PINNED = LAWS | {"2027-02": "2027-02"}
"""The folders with hashes. An edition that is frozen before its release gives the folder its name."""

DRAWS = {"draw-1": 1, "draw-2": 2, "draw-3": 3, "story": 3}


def unpack(archive, folder):
    with tarfile.open(archive) as opened:
        opened.extraction_filter = lambda member, _: member  # keeps the modes, which offices check
        opened.extractall(folder)


def scenario_files(release, folder):
    """The scenarios and cases of a release by their names, unpacked into this folder."""
    unpack(RELEASED / release / "scenarios.tar.xz", folder)
    files = sorted(Path(folder).glob("*/*/*.ipchain.yaml"))
    return {file.name.partition(".")[0]: file for file in files if file.parent.name != "large"}


def as_released(scenario, release):
    """The scenario with the defaults of a release. The first one itself knows none of these keys."""
    if release != "e59e4f6":
        return scenario.set("law", PINNED[release])
    variant = dict(scenario.value.cell).get("consensus")
    consensus = f"variants.consensus.{variant}" if variant else "consensus"
    for key, value in (("law", "2026-11"), (f"{consensus}.commit_notice", "no"), (f"{consensus}.relay_window", "0 s")):
        with suppress(IpchainError):
            scenario = scenario.set(key, value)
    return scenario


def trace_hash(run, files, release):
    """The hash of this run; where it raises an error, the error."""
    name, variant, seed = run
    try:
        if name in DRAWS:
            from ipchain.experiment.fuzz.campaign import play, schedule_of

            return play(schedule_of(variant, int(seed), draw=DRAWS[name])).digest
        scenario = ipchain.load(files[name])
        chosen = scenario.cells[variant] if scenario.compares else scenario.set("consensus.model", variant)
        return ipchain.run(as_released(chosen, release), seed=int(seed), keep_messages=False).trace_hash
    except Exception as error:  # noqa: BLE001 - the other runs are still to be compared
        first_line, _, _ = str(error).partition("\n")
        return f"{type(error).__name__}: {first_line}"


def listed(release):
    """The hashes of a release by name, model and seed."""
    files = (RELEASED / release / name for name in ("hashes.txt", "hashes.changed.txt"))
    lines = [line for file in files if file.exists() for line in file.read_text(encoding="utf-8").splitlines()]
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {(name, variant, seed): known for name, variant, seed, known in rows}


def played(runs, files, release, processes):
    """Each run with its hash."""
    with Pool(processes) as pool:
        yield from zip(runs, pool.imap(partial(trace_hash, files=files, release=release), runs), strict=True)


def main(words=None):
    read = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    read.add_argument("release", nargs="?", choices=PINNED, help="only the runs of this release")
    read.add_argument("--only", nargs="+", metavar="NAME", help="names, or folders such as cases and periods")
    read.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth of these runs")
    read.add_argument("--processes", type=int, default=2)
    asked = read.parse_args(words)

    count = different = 0
    for release in [asked.release] if asked.release else PINNED:
        with TemporaryDirectory() as folder:
            files, known = scenario_files(release, folder), listed(release)
            folders = {name: file.parts[-3:-1] for name, file in files.items()}
            runs = [run for run in known if not asked.only or {run[0], *folders.get(run[0], ())} & {*asked.only}]
            for run, found in played(runs[:: asked.every], files, release, asked.processes):
                count += 1
                if found != known[run]:
                    different += 1
                    print(release, *run, f"was {known[run]}, is {found}", flush=True)
    print(f"{count} runs, {different} with another hash")
    return bool(different or not count)


if __name__ == "__main__":
    sys.exit(main())
