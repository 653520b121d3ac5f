"""Export the registers of every shipped scenario and case outside `large/`, import them, and compare the rights.

    python -m tests.campaigns.export_import [--cache FOLDER]

Each format is imported on a new ledger. Of a comparison, the first cell is run.
Exit code 1: a right differs in a field that docs/reference/mappings.md does not list.
"""

import argparse
import pickle
import sys
from collections import Counter
from pathlib import Path

import ipchain
from ipchain.scenario.files import list_shipped_cases, list_shipped_scenarios
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.rights.register_round_trip import FORMATS, compare_after_export


def simulate(name):
    """Return the arguments of `compare_after_export` for the registers at the end of a run."""
    loaded = ipchain.load(name)
    scenario = (next(iter(loaded.cells.values())) if loaded.compares else loaded).value
    day, extracts, parties, omitted = RunFacts(run(scenario)).law.registers
    if omitted:
        print(f"{name}: not exported: {omitted}")
    return list(extracts), day, parties, {office.code: office.legal for office in scenario.offices}


def load_registers(name, cache):
    if cache is None:
        return simulate(name)
    path = cache / f"{name.replace('/', '.')}.pickle"
    if not path.exists():
        path.write_bytes(pickle.dumps(simulate(name)))
    return pickle.loads(path.read_bytes())


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cache", type=Path, help="an existing folder that keeps the registers for the next campaign")
    cache = parser.parse_args().cache
    counts = Counter()
    for name, _ in (*list_shipped_cases(), *list_shipped_scenarios()):
        registers = load_registers(name, cache)
        counts.update(files=1, rights=len(registers[0]))
        for file_format in FORMATS:
            differences = list(compare_after_export(*registers, file_format))
            counts[f"differences in {file_format}"] += len(differences)
            for line in differences[:2]:
                print(f"{name}, {file_format}: {line}")
    print(", ".join(f"{label}: {count:,}" for label, count in counts.items()))
    return int(any(counts[f"differences in {file_format}"] for file_format in FORMATS))


if __name__ == "__main__":
    sys.exit(main())
