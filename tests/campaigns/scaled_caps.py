"""Multiply all page and rate caps by ten, and report the metrics of comparisons that change by over 10 %.

    python -m tests.campaigns.scaled_caps [WORD_OR_FILE ...] [--plant MODULE:NAME=VALUE ...]

It runs the first and last cell of each shipped comparison whose name has one of the words, or of all, with its first
seed. A change is excused if the run with the usual caps names a cap. `--plant` replaces a cap's usual value.

Each side runs in a new process, which changes the caps in the source as it is imported. That also reaches default
arguments, imported names and derived constants.
"""

import argparse
import ast
import json
import subprocess
import sys
from fractions import Fraction
from importlib import import_module
from importlib.machinery import SourceFileLoader
from pathlib import Path
from unittest.mock import patch

from tests.support.paths import ROOT

FACTOR = 10
TOLERANCE = Fraction(1, 10)

CAPS = (
    "consensus.anti_entropy:PAGE",
    "consensus.authority.fork_choice:MAX_ORPHANS",
    "consensus.fetch_window:INITIAL_PAGES",
    "consensus.fetch_window:MAX_OPEN_BYTES",
    "consensus.fetch_window:MAX_OPEN_PAGES",
    "consensus.hotstuff.tree:MOST_ORPHANS",
    "consensus.pbft.catch_up:_FIRST_PAGES_PER_MEMBER",
    "consensus.pbft.normal_case:EARLY_PER_MEMBER",
    "consensus.pbft.request_bodies:MOST_PER_SEQUENCE",
    "consensus.pbft.view_changer:MOST_PER_MEMBER",
    "consensus.raft.settings:max_early_appends",
    "consensus.raft.settings:max_in_flight_bytes",
    "consensus.raft.settings:max_ledger_readers",
    "consensus.raft.settings:max_uncommitted_bytes",
    "consensus.tendermint.catch_up:EARLY_PER_MEMBER",
    "consensus.tendermint.votes:ROUNDS_KEPT",
    "interop.inbox:MAX_LATEST_ITEMS",
    "interop.link_end:MAX_ITEMS_PER_VIEW",
    "interop.registry:MAX_RECORDS_PER_PACKET",
    "office.backlog:_MAX_WINDOW_BLOCKS",
    "office.backlog:_MIN_WINDOW_BLOCKS",
    "office.backlog:_MIN_WINDOW_ENTRIES",
    "office.equivocation_detector:MAX_NOTES_PER_MESSAGE",
    "office.equivocation_detector:MAX_STORED_NOTES",
    "office.mempool:BATCH_BYTES",
    "office.mempool:CAPACITY",
    "office.mempool:MAX_EARLY_ENTRIES",
    "office.parked_entries:MAX_PARKED_ENTRIES",
    "office.relay:MAX_RELAYED_ENTRIES",
    "office.send_queue:MAX_QUEUED_BYTES",
)
"""Constants, and defaults of settings that no key of a scenario changes."""


class UnusableCap(Exception):
    """A listed cap does not exist, or changing it has no effect."""


def find_source(module):
    return ROOT / "ipchain" / f"{module.replace('.', '/')}.py"


def scale_caps(tree, values_by_name, factor):
    """Multiply these assignments of a module. A value other than None first replaces the one in the source."""
    for name, value in values_by_name.items():
        assignments = [
            node
            for node in ast.walk(tree)
            if isinstance(node, ast.Assign | ast.AnnAssign)
            and ast.unparse(node.targets[0] if isinstance(node, ast.Assign) else node.target) == name
        ]
        if len(assignments) != 1:
            raise UnusableCap(f"{name} is assigned {len(assignments)} times")
        (assignment,) = assignments
        usual_value = assignment.value if value is None else ast.Constant(value)
        assignment.value = ast.BinOp(usual_value, ast.Mult(), ast.Constant(factor))
    return ast.fix_missing_locations(tree)


def import_scaled(caps, factor):
    """Import the modules of these caps with scaled values, and return the values that the program then has."""
    edits_by_path = {}
    for cap, value in caps.items():
        module, name = cap.split(":")
        edits_by_path.setdefault(find_source(module), {})[name] = value
    get_code = SourceFileLoader.get_code

    def get_scaled_code(loader, fullname):
        path = Path(loader.path).resolve()
        if path not in edits_by_path:
            return get_code(loader, fullname)
        tree = scale_caps(ast.parse(path.read_bytes()), edits_by_path[path], factor)
        return compile(tree, path, "exec", dont_inherit=True)

    values = {}
    with patch.object(SourceFileLoader, "get_code", get_scaled_code):
        for cap in caps:
            module_name, name = cap.split(":")
            module = import_module(f"ipchain.{module_name}")
            values[cap] = getattr(module if name.isupper() else module.RaftSettings(), name)
    return values


def check_caps_exist(caps):
    """Raise UnusableCap unless each cap is assigned once, and its package reads it."""
    for cap in caps:
        module, name = cap.split(":")
        source = find_source(module)
        if not source.is_file():
            raise UnusableCap(f"{cap} has no module")
        scale_caps(ast.parse(source.read_bytes()), {name: None}, 1)
        texts = (path.read_text(encoding="utf-8") for path in (source, *source.parent.rglob("*.py")))
        if not any(name in text and reads_name(text, name) for text in texts):
            raise UnusableCap(f"nothing reads {cap}")


def reads_name(text, name):
    nodes = (node for node in ast.walk(ast.parse(text)) if isinstance(getattr(node, "ctx", None), ast.Load))
    return any(name in {getattr(node, "id", ""), getattr(node, "attr", "")} for node in nodes)


def measure_cells(name):
    """Run the first and last cell, and return the metrics of each, with the cap that it names."""
    from ipchain.scenario.loader import load
    from ipchain.simulator.comparisons.comparison import compare
    from ipchain.simulator.comparisons.workers import WorkerPool

    scenario = load(name)
    plan = scenario.compare
    choices = list(dict.fromkeys((plan.cells[0].choice, plan.cells[-1].choice)))
    comparison = compare(scenario, cells=choices, seeds=plan.seeds[:1], where=WorkerPool(1, None))

    cells = {}
    for run in comparison.runs:
        metrics = {metric.name: run.figures.get(metric.name) for metric in plan.figures}
        assert run.is_whole, f"{name}, {run.cell} did not finish"
        assert any(metrics.values()) or not metrics, f"{name}, {run.cell} measured nothing"
        cells[f"{name}, {run.cell}"] = {"metrics": metrics, "named_cap": find_named_cap(run)}
    return cells


def find_named_cap(run):
    """Return the cap that a run names. Blocks that are full by `block_size` follow from the scenario."""
    if run.bottleneck and run.bottleneck.resource == "blocks" and "KiB" in str(run.bottleneck.name):
        return "the bytes of a block"
    return "the mempool" if run.refused_load and run.refused_load.code == "mempool-full" else ""


def run_side(names, caps, factor):
    request = json.dumps([names, caps, factor])
    return json.loads(subprocess.check_output((sys.executable, "-m", __spec__.name, "--side", request)))


def has_changed(usual, scaled):
    if usual is None or scaled is None:
        return usual != scaled
    return abs(Fraction(scaled) - Fraction(usual)) > TOLERANCE * abs(Fraction(usual))


def format_value(value):
    return "not measured" if value is None else f"{float(Fraction(value)):.4g}"


def find_changes(names, planted=None):
    """Return the number of metrics compared, and each change with the cap that excuses it, if any."""
    caps = dict.fromkeys(CAPS) | (planted or {})
    check_caps_exist(caps)
    usual_caps, usual_cells = run_side(names, caps, 1)
    scaled_caps, scaled_cells = run_side(names, caps, FACTOR)
    for cap, value in usual_caps.items():
        if scaled_caps[cap] <= value:
            raise UnusableCap(f"{cap} is {scaled_caps[cap]} after scaling, and was {value}")

    changes = []
    for cell, usual in usual_cells.items():
        for metric, usual_value in usual["metrics"].items():
            scaled_value = scaled_cells[cell]["metrics"][metric]
            if has_changed(usual_value, scaled_value):
                change = f"{cell}: {metric} {format_value(usual_value)} -> {format_value(scaled_value)}"
                changes.append((change, usual["named_cap"]))
    return sum(len(cell["metrics"]) for cell in usual_cells.values()), changes


def select_comparisons(words):
    from ipchain.scenario.files import list_shipped_scenarios

    shipped = [name for name, file in list_shipped_scenarios() if b"\ncompare:" in file.read_bytes()]
    names = []
    for word in words or ("",):
        matches = [word] if Path(word).is_file() else [name for name in shipped if word in name]
        if not matches:
            sys.exit(f"no shipped comparison has '{word}' in its name")
        names += matches
    return list(dict.fromkeys(names))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--plant", nargs="+", default=[], metavar="MODULE:NAME=VALUE")
    parser.add_argument("--side", help=argparse.SUPPRESS)
    arguments = parser.parse_args()

    if arguments.side:
        names, caps, factor = json.loads(arguments.side)
        values = import_scaled(caps, factor)
        print(json.dumps([values, {cell: row for name in names for cell, row in measure_cells(name).items()}]))
        return False

    planted = {cap: int(value) for cap, value in (text.split("=") for text in arguments.plant)}
    has_faults = False
    for name in select_comparisons(arguments.words):
        metric_count, changes = find_changes([name], planted)
        print(f"{name}: {metric_count} metrics, {len(changes)} changed", flush=True)
        for change, named_cap in changes:
            print(f"  {change}", f"(the run names {named_cap})" if named_cap else "FAULT", flush=True)
            has_faults |= not named_cap
    return has_faults


if __name__ == "__main__":
    sys.exit(main())
