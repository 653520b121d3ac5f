"""Write the folder of a release, with the code of that release.

    PYTHONPATH=CHECKOUT python -P tests/support/other_checkout.py tests.released.make COMMIT [PART...]

Add the commit to `LAWS` in `tests/support/released/releases.py` first.
This needs Mosquitto, and Node.js with the packages of CHECKOUT's workbench.

- `scenarios`: `scenarios.tar.xz`, the shipped scenarios and cases.
- `exit-codes`: `exit-codes.json`, what `ipchain run --strict` returns for each of them.
- `names`: `names.json`, the public names and gateway routes, as far as no earlier release has the same row.
- `types`: `types.json.xz`, the members of the Python names. Both parts take only the Python names of the manual.
- `pickles`: `pickles.json.xz`, what users can pickle.
- `samples`: `samples.tar.xz`, one small sample of everything else that users store or write.
- `link`: `link.json`, a link of the workbench.
- `draws`, only if named: `draws.json.xz`, the schedules of the numbered draws of `ipchain fuzz`.

Then put a scenario into the folder's `clauses/` for each new clause that no case exercises, run `make_ledgers.py`, and
add the outcomes with `pytest tests/released/test_released_outcomes.py --rewrite`.

A folder is never written again. An earlier one has the samples that its release could write.
"""

import asyncio
import json
import lzma
import pickle
import shutil
import subprocess
import sys
from base64 import b64encode
from contextlib import chdir
from itertools import takewhile
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest import mock

from ipchain.cli.app import main
from ipchain.node.broker.server import running_broker
from ipchain.node.control_client import connect
from ipchain.version import PACKAGE
from ipchain.workbench.calls import Workbench
from tests.support.released import draws, exit_codes, pickled, public_names, public_types
from tests.support.released.manual_names import describe_documented_types, read_manual
from tests.support.released.releases import LAWS, RELEASED, find_scenarios, pack, unpack

CHECKOUT = PACKAGE.parent
LEFT_OUT = (
    "authority",
    "credentials",
    "operator",
    "broker",
    "reserve",
    "latest",
    "location",
    "report.html",
    "README.md",
    "__pycache__",
)
"""Certificates expire, `broker` and `location` describe the computer, `reserve` has 16 MiB, and pages are derived."""

LARGE_PICKLES = ("events", "page")
"""A table and a text, larger than all other pickles together. The releases up to 0.4.0 have samples of both."""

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
PROCESSED = (RELEASED / "7d862bf3/clauses/processed.ipchain.yaml").read_text(encoding="utf-8")
ASSUMED_LAW = """\
ipchain: 1
title: A mark is sold in Kenya, under rules that the user states
duration: 10 s
offices: [EM, JP, KE]
parties:
  ann: {name: Ann (invented), home: KE}
  bob: {name: Bob (invented), home: JP}
steps:
  - {id: filing, at: 3 s, register: {right: mark, kind: trade-mark, at_office: KE, owner: ann}}
  - {id: sale, at: 6 s, assign: {right: mark, at_office: KE, from: ann, to: bob}}
ask: {legal_effect: sale}
"""
ASSUMPTION = "assume: {KE: {transfer.effect: {value: declaratory, source: An invented statute}}}\n"
NEEDS = """\
title: Do three offices need a ledger?
filings: {EM: 3000000, EP: 900000, MT: 0}
needs: {down: 1, wait_in_trouble: 10 s}
"""
REGISTER = """\
<gazette>
  <entry serial="30100001">
    <sign>KELVOR</sign><stage>In force</stage><lodged>03/02/2020</lodged><until>03/02/2030</until>
    <goods><class>9</class><class>42</class></goods>
    <party role="holder"><name>Aurora Foods</name></party><party role="agent"><name>Fenbre</name></party>
  </entry>
  <entry serial="30100002">
    <sign>LUNJOR</sign><stage>With the examiner</stage><lodged>01/02/2026</lodged>
    <goods><class>25</class></goods>
    <party role="holder"><name>Drumil GmbH + Aurora Foods</name></party>
  </entry>
</gazette>
"""
MAPPING = """\
records: entry
kind: trade-mark
dates: day-first
owner_separator: +
columns:
  number: ./@serial
  words: sign
  status: stage
  filed: lodged
  expires: until
  classes: goods/class
  owner: party[@role=holder]/name
statuses: {In force: registered, With the examiner: examination}
"""
IMPORT = "import gazette.xml --office DE --calendar 2026-03-02 --mapping gazette.mapping.yaml --json"
IMPORT_REGISTER = "import register.csv --office MT --calendar 2026-03-02"
IMPORT_TABLE = "import table.csv --office MT --calendar 2026-03-02 --json"
BRIDGE_PLUGIN = """\
import sys

from ipchain.extend import ReadingBridge


class Own(ReadingBridge):
    command = (sys.executable, "-S", "version_1.py")
    patience_s = 300
"""
BRIDGE_PROGRAM = """\
# Speaks version 1 of the bridge protocol only, and requires every documented field.
import json
import sys

from bridge_child import Node

FIELDS = {
    "start": {"me", "members", "first", "records", "forget"},
    "receive": {"sender", "data"},
    "timeout": {"name"},
    "propose": {"data"},
    "read": {"name"},
}
nodes = {}
for line in map(json.loads, sys.stdin):
    answer = {"n": line["n"]}
    if line["do"] == "hello":
        assert line["version"] == 1, line
    else:
        assert FIELDS[line["do"]] | {"node", "now", "seed"} <= line.keys(), line
        if line["do"] == "start":
            nodes[line["node"]] = Node(line)
        node = nodes[line["node"]]
        leads = node.me == node.leader
        answer |= {"effects": list(node.handle(line)), "leader": node.leader, "accepts": leads}
        answer |= {"role": "leader" if leads else "follower", "round": 1}
    print(json.dumps(answer), flush=True)
"""
BRIDGE_SCENARIO = """\
ipchain: 1
title: A program behind the bridge orders a filing, answers a read and survives a crash
duration: 12 s
offices: [EM, JP, PL]
consensus: own.py:Own
parties:
  ann: {name: Ann (invented), home: PL}
steps:
  - {id: filing, at: 2 s, register: {right: chair, kind: design, at_office: PL, owner: ann}}
  - {id: read, at: 8 s, query: {right: chair, at_office: EM, latest: yes}}
faults:
  - {at: 4 s, for: 2 s, crash: PL}
expect:
  - {id: filed, outcome: {step: filing, is: final}}
  - {id: found, outcome: {step: read, is: answered}}
"""
COMMANDS = (
    "node file PL register right=chair kind=design owner=ann --folder pbft/offices/PL",
    "node file JP register right=mark kind=trade-mark owner=ann words=AURORA nice_classes=29 --folder pbft/offices/JP",
    "node file JP assign right=mark assignor=ann assignee=bob --folder pbft/offices/JP",
    "contents deposit JP recipe recipe.txt --by ann --code 7A3F --out for-ann.json --folder pbft/offices/JP",
    "certify pbft/offices/JP --right mark --out certificates",
    "node backup JP pbft/backup.db --folder pbft/offices/JP",
)


def run(command, exit_code=0):
    sys.argv = ["ipchain", *command.split()]  # runs record it
    assert main() == exit_code, command


def write_scenarios(folder):
    pack(folder / "scenarios.tar.xz", [CHECKOUT / "cases", CHECKOUT / "scenarios"], LEFT_OUT)


def write_exit_codes(folder):
    unpack(folder / "scenarios.tar.xz", Path())
    codes = {name: exit_codes.run_strictly(file) for name, file in find_scenarios(Path()).items()}
    (folder / exit_codes.FILE_NAME).write_text(json.dumps(codes, indent=0) + "\n")


def write_names(folder):
    earlier = {json.dumps(row) for one in takewhile(folder.name.__ne__, LAWS) for row in public_names.released(one)}
    rows = [row for row in map(json.dumps, public_names.rows()) if row not in earlier]
    (folder / "names.json").write_text("[\n" + ",\n".join(rows) + "\n]\n")


def write_types(folder):
    public_types.write_types(folder, describe_documented_types(read_manual()))


def write_pickles(folder):
    objects = [(kind, value) for kind, value in pickled.objects().items() if kind not in LARGE_PICKLES]
    stored = {kind: (b64encode(pickle.dumps(one)).decode(), pickled.facts(kind, one)) for kind, one in objects}
    (folder / "pickles.json.xz").write_bytes(lzma.compress(json.dumps(stored).encode()))


def write_runs():
    texts = {"sale": pickled.SCENARIO, "two": pickled.SCENARIO + pickled.COMPARED}
    shutil.copy(CHECKOUT / "scenarios/use-cases/office-joins.csv", "register.csv")
    for name, text in (texts | {"ledgers": LEDGERS, "holdings": HOLDINGS, "processed": PROCESSED}).items():
        Path(f"{name}.ipchain.yaml").write_text(text)
        trace = "none" if name in {"two", "processed"} else "all"  # their events would fill the archive
        run(f"run {name}.ipchain.yaml --jobs 1 --trace {trace}")
    run("certify processed.ipchain.yaml --out processed")
    run("archive runs/holdings-1 --out study.zip --author Nobody")
    Path("three.needs.yaml").write_text(NEEDS)
    run("advise three.needs.yaml --jobs 1 --runs advice")


def write_mapping():
    """Write a register with invented records, its mapping file, and what `ipchain import` reads from them."""
    Path("gazette.xml").write_text(REGISTER)
    Path("gazette.mapping.yaml").write_text(MAPPING)
    reading = public_names.printed(*IMPORT.split())
    Path("gazette.reading.json").write_text(json.dumps({"command": IMPORT, "reading": reading}, indent=1))


def write_table():
    """Write a table, correct its refused row as a user would, and store what `ipchain import` reads from it."""
    run(f"{IMPORT_REGISTER} --write-table table.csv", exit_code=1)  # one row is unreadable on purpose
    table = Path("table.csv")
    table.write_bytes(table.read_bytes().replace(b",See paper file,", b",registered,"))
    reading = public_names.printed(*IMPORT_TABLE.split())
    Path("table.reading.json").write_text(json.dumps({"command": IMPORT_TABLE, "reading": reading}, indent=1))


def write_office_file():
    """Save stated rules as the workbench does, and run a scenario that names the saved file."""
    answer = Workbench().play("assumed", ASSUMED_LAW + ASSUMPTION, {}).answer
    Path("KE.yaml").write_text(answer.law.office_files["KE"], encoding="utf-8")
    Path("assumed.ipchain.yaml").write_text(ASSUMED_LAW + "assume: {KE: KE.yaml}\n")
    run("run assumed.ipchain.yaml")


def write_bridge():
    shutil.copy(next(CHECKOUT.glob("tests/**/bridge_child.py")), ".")
    Path("version_1.py").write_text(BRIDGE_PROGRAM)
    Path("own.py").write_text(BRIDGE_PLUGIN)
    Path("bridge.ipchain.yaml").write_text(BRIDGE_SCENARIO)
    with TemporaryDirectory() as runs:
        run(f"run bridge.ipchain.yaml --allow-code --runs {runs}")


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
    write_runs()
    write_office_file()
    write_mapping()
    write_table()
    write_bridge()
    write_columns()
    write_lock()
    write_network()
    pack(folder / "samples.tar.xz", Path().iterdir(), LEFT_OUT)


def write_link(folder):
    name, text = "a design", f"{BASE}law: {LAWS[folder.name]}\n"
    esbuild = CHECKOUT / "workbench/node_modules/.bin/esbuild"
    source = CHECKOUT / "workbench/src/link.ts"
    subprocess.run([esbuild, source, "--bundle", "--format=esm", "--outfile=link.mjs"], check=True)
    script = f"""
        import {{ buildLink }} from "./link.mjs";
        globalThis.location = {{ href: "https://example.org/" }};
        console.log(await buildLink(...{json.dumps([name, text])}));
    """
    link = subprocess.check_output(["node", "--input-type=module", "--eval", script], text=True).strip()
    stored = {"link": link, "name": name, "text": text}
    (folder / "link.json").write_text(json.dumps(stored, indent=2) + "\n")


def write_draws(folder):
    schedules = {}
    for draw in draws.DRAWS:
        schedules |= {name: draws.generate(*arguments) for name, arguments in draws.list_schedules(draw).items()}
    (folder / "draws.json.xz").write_bytes(
        lzma.compress(json.dumps(schedules).encode(), preset=9 | lzma.PRESET_EXTREME)
    )


PARTS = {
    "scenarios": write_scenarios,
    "exit-codes": write_exit_codes,
    "names": write_names,
    "types": write_types,
    "pickles": write_pickles,
    "samples": write_samples,
    "link": write_link,
    "draws": write_draws,
}

if __name__ == "__main__":
    release, *parts = sys.argv[1:]
    (RELEASED / release).mkdir(exist_ok=True)
    for part in parts or [part for part in PARTS if part != "draws"]:
        with TemporaryDirectory() as scratch, chdir(scratch), mock.patch("platform.platform", return_value="Linux"):
            PARTS[part](RELEASED / release)
