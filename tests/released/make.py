"""Write the folder of a release, with the code of that release: `PYTHONPATH=CHECKOUT python make.py COMMIT [PART...]`.

Add the commit to `LAWS` in `trace_hashes.py` first. This needs Mosquitto, and Node.js with the workbench's packages.

- `scenarios`: `scenarios.tar.xz`, the shipped scenarios and cases.
- `hashes`: `hashes.txt`, their trace hashes and those of drawn schedules.
- `names`: `names.json`, the public names, as far as no earlier release has the same row.
- `pickles`: `pickles.json.xz`, what users can pickle.
- `samples`: `samples.tar.xz`, one small sample of everything else that users store.
- `link`: `link.json`, a link of the workbench.

An edition that is frozen before its release is added to `PINNED`, and has only `scenarios` and `hashes`. Its cases
include drawn stories as files, since the newest draw may still change.

A folder is never written again. An earlier one has the samples that its release could write.
"""

import asyncio
import json
import lzma
import pickle
import shutil
import subprocess
import sys
import tarfile
from base64 import b64encode
from contextlib import chdir, suppress
from itertools import count, islice, takewhile
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest import mock

import pickled
import public_names
from trace_hashes import LAWS, RELEASED, played, scenario_files

import ipchain
from ipchain.cli.app import main
from ipchain.errors import IpchainError
from ipchain.experiment.fuzz.campaign import schedule_of
from ipchain.experiment.fuzz.schedule import drawn_story
from ipchain.node.broker.server import running_broker
from ipchain.node.control_client import connect
from ipchain.scenario.describing.writer import resolved
from ipchain.version import PACKAGE
from ipchain.workbench.calls import Workbench

CHECKOUT = PACKAGE.parent
MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
OFFICES = ("EM", "JP", "PL", "US")
BASE = """\
ipchain: 1
title: A design is filed in Poland
duration: 10 s
offices: [EM, JP, PL, US]
parties:
  ann: {name: Ann (invented), home: PL}
  bob: {name: Bob (invented), home: JP}
steps:
  - {id: filing, at: 3 s, register: {right: chair, kind: design, at_office: PL, owner: ann}}
expect:
  - {id: filed, outcome: {step: filing, is: final}}
"""
LEDGERS = """\
ipchain: 1
title: A title moves to another ledger, and is sold there
duration: 20 s
offices: [EM, EE, LT, JP, KR, SG]
ledgers:
  west: {offices: [EM, EE, LT]}
  east: {offices: [JP, KR, SG]}
links:
  - {id: bridge, between: [west, east], proof: members}
parties:
  ann: {name: Ann (invented), home: EM}
  bob: {name: Bob (invented), home: JP}
steps:
  - {id: filing, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann}}
  - {id: hand-over, at: 6 s, move: {right: mark, at_office: EM, to_office: JP}}
  - {id: sale, at: 15 s, assign: {right: mark, at_office: JP, from: ann, to: bob}}
expect:
  - {id: sold, outcome: {step: sale, is: final}}
"""
HOLDINGS = """\
ipchain: 1
title: An old mark is sold
calendar: 2026-03-02
duration: 10 s
offices: [EM, EE, MT]
parties:
  aurora: {name: Aurora Foods (invented), home: MT}
  bob: {name: Bob (invented), home: EE}
holdings:
  MT: {files: register.csv, unreadable: skip}
steps:
  - {id: sale, at: 5 s, assign: {right: MT-40101, at_office: MT, from: aurora, to: bob}}
expect:
  - {id: sold, outcome: {step: sale, is: final}}
"""
NEEDS = """\
title: Do three offices need a ledger?
filings: {EM: 3000000, EP: 900000, MT: 0}
needs: {down: 1, wait_in_trouble: 10 s}
"""
COMMANDS = (
    "node file PL register right=chair kind=design owner=ann --folder pbft/offices/PL",
    "node file JP register right=mark kind=trade-mark owner=ann words=AURORA nice_classes=29 --folder pbft/offices/JP",
    "node file JP assign right=mark assignor=ann assignee=bob --folder pbft/offices/JP",
    "contents deposit JP recipe recipe.txt --by ann --code 7A3F --out for-ann.json --folder pbft/offices/JP",
    "certify pbft/offices/JP --right mark --out certificates",
    "node backup JP pbft/backup.db --folder pbft/offices/JP",
)


def run(command):
    sys.argv = ["ipchain", *command.split()]  # runs record it
    assert main() == 0, command


def portable(member):
    """Leave out certificates, which expire, broker settings, which hold paths, the 16 MiB of `reserve`, and pages."""
    left_out = {"authority", "credentials", "operator", "broker", "reserve", "latest", "report.html", "README.md"}
    if set(Path(member.name).parts[1:]) & left_out:
        return None
    member.uid = member.gid = member.mtime = 0
    member.uname = member.gname = ""
    return member


def pack(target, paths):
    with tarfile.open(target, "w:xz") as archive:
        for path in sorted(paths):
            archive.add(path, path.name, filter=portable)


def write_scenarios(folder):
    cases = Path(shutil.copytree(CHECKOUT / "cases", "cases"))
    if folder.name not in LAWS:
        (cases / "drawn").mkdir()
        for story in map(drawn_story, range(1, 101)):
            (cases / f"drawn/{story.name}.ipchain.yaml").write_text(resolved(story))
    pack(folder / "scenarios.tar.xz", [cases, CHECKOUT / "scenarios"])


def runs_of(file):
    """A case as it is written; a comparison cell by cell; any other scenario under each model that it allows."""
    scenario = ipchain.load(file)
    if file.parts[-3] == "cases":
        yield scenario.value.consensus.model, scenario.value.seed
    elif scenario.compares:
        yield from ((cell, 1) for cell in scenario.cells)
    else:
        for model in MODELS:
            with suppress(IpchainError):
                scenario.set("consensus.model", model)
                yield model, 1


def has_story(model, seed):
    return any(party.id == "holder" for party in schedule_of(model, seed, draw=3).parties)


def drawn_runs():
    for model in MODELS:
        seeds = (seed for seed in count(1) if has_story(model, seed))
        yield from (("story", model, seed) for seed in islice(seeds, 200 if model == "hub" else 10))
    for draw, models, last in ((1, MODELS, 3), (2, MODELS, 3), (3, (*MODELS, "ledgers"), 10)):
        yield from ((f"draw-{draw}", model, seed) for model in models for seed in range(1, last + 1))


def write_hashes(folder):
    files = scenario_files(folder.name, Path.cwd())
    runs = [(name, *run) for name, file in files.items() for run in runs_of(file)]
    runs += drawn_runs() if folder.name in LAWS else ()
    lines = [" ".join(map(str, (*run, found))) for run, found in played(runs, files, folder.name, processes=2)]
    (folder / "hashes.txt").write_text("\n".join((f"# Trace hashes of {folder.name}.", *lines, "")))


def write_names(folder):
    earlier = {json.dumps(row) for one in takewhile(folder.name.__ne__, LAWS) for row in public_names.released(one)}
    rows = [row for row in map(json.dumps, public_names.rows()) if row not in earlier]
    (folder / "names.json").write_text("[\n" + ",\n".join(rows) + "\n]\n")


def write_pickles(folder):
    objects = pickled.objects().items()
    stored = {kind: (b64encode(pickle.dumps(one)).decode(), pickled.facts(kind, one)) for kind, one in objects}
    (folder / "pickles.json.xz").write_bytes(lzma.compress(json.dumps(stored).encode()))


def write_runs():
    texts = {"sale": pickled.SCENARIO, "two": pickled.SCENARIO + pickled.COMPARED}
    shutil.copy(CHECKOUT / "scenarios/use-cases/office-joins.csv", "register.csv")
    for name, text in (texts | {"ledgers": LEDGERS, "holdings": HOLDINGS}).items():
        Path(f"{name}.ipchain.yaml").write_text(text)
        run(f"run {name}.ipchain.yaml --jobs 1" + " --trace all" * (name != "two"))
    run("archive runs/holdings-1 --out study.zip --author Nobody")
    Path("three.needs.yaml").write_text(NEEDS)
    run("advise three.needs.yaml --jobs 1 --runs advice")


def write_columns():
    """The names of the columns of every exported table, in order."""
    columns = {}
    for name in ("sale-1", "holdings-1", "two"):
        with TemporaryDirectory() as folder:
            run(f"export runs/{name} --out {folder}")
            columns[name] = {file.name: file.read_text().splitlines()[0].split(",") for file in Path(folder).iterdir()}
    Path("columns.json").write_text(json.dumps(columns, sort_keys=True))


def write_lock():
    words = "pytest -q -p no:cacheprovider --rootdir . sale.ipchain.yaml --ipchain-update-lock"
    subprocess.run([sys.executable, "-m", *words.split()], check=True)


async def wait_for_offices():
    for office in OFFICES:
        async with connect(Path("pbft/offices", office, "data"), patience_s=120) as client:
            await client.standing()


def write_network():
    Path("pbft.ipchain.yaml").write_text(f"{BASE}consensus: pbft\n")
    Path("recipe.txt").write_text("Fire the glaze twice.\n")
    run("network up pbft.ipchain.yaml --folder pbft --no-start --port 8883")
    with running_broker(Path("pbft"), "pbft", OFFICES, secured=True) as broker:
        nodes = []
        try:
            for office in OFFICES:
                home = f"pbft/offices/{office}"
                new = "" if Path(home, "data").exists() else "--new"
                words = f"node {office} --consortium pbft/consortium.yaml --broker {broker.address} --folder {home}"
                words += f" --test-keys --record pbft/recordings {new}"
                nodes.append(subprocess.Popen([sys.executable, "-m", "ipchain", *words.split()]))
            asyncio.run(wait_for_offices())
            for command in COMMANDS:
                run(command)
        finally:
            for node in nodes:
                node.terminate()
            for node in nodes:
                node.wait()
    run("replay pbft/recordings")


def write_samples(folder):
    with mock.patch("platform.platform", return_value="Linux"):
        write_runs()
    write_columns()
    write_lock()
    write_network()
    pack(folder / "samples.tar.xz", Path().iterdir())


def write_link(folder):
    name, text = "a design", f"{BASE}law: {LAWS[folder.name]}\n"
    esbuild = RELEASED.parents[1] / "workbench/node_modules/.bin/esbuild"
    source = CHECKOUT / "workbench/src/link.ts"
    subprocess.run([esbuild, source, "--bundle", "--format=esm", "--outfile=link.mjs"], check=True)
    script = f"""
        import {{ linkTo }} from "./link.mjs";
        globalThis.location = {{ href: "https://example.org/" }};
        console.log(await linkTo(...{json.dumps([name, text])}));
    """
    link = subprocess.check_output(["node", "--input-type=module", "--eval", script], text=True).strip()
    stored = {"link": link, "name": name, "text": text, "hash": Workbench().play(name, text, {}).answer.trace_hash}
    (folder / "link.json").write_text(json.dumps(stored, indent=2) + "\n")


PARTS = {
    "scenarios": write_scenarios,
    "hashes": write_hashes,
    "names": write_names,
    "pickles": write_pickles,
    "samples": write_samples,
    "link": write_link,
}

if __name__ == "__main__":
    release, *parts = sys.argv[1:]
    (RELEASED / release).mkdir(exist_ok=True)
    for part in parts or PARTS:
        with TemporaryDirectory() as scratch, chdir(scratch):
            PARTS[part](RELEASED / release)
