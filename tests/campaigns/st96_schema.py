"""Export the registers of the shipped scenarios and of drawn stories, check them against the schema, and import them.

    python -m tests.campaigns.st96_schema SCHEMAS [--stories 200] [--cases] [--no-scenarios]

SCHEMAS is the folder ST96XMLSchema_V6_0_Flattened of WIPO. The script needs lxml.
Exit code 1: a file is not valid or has a status that the schema does not list, or a right comes back otherwise than
the export's list says.
"""

import argparse
import sys
from collections import Counter
from pathlib import Path

from lxml import etree

import ipchain
from ipchain.rights.office_law.law import build_office_laws
from ipchain.scenario.files import list_shipped_cases, list_shipped_scenarios
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.rights.st96_round_trip import drawn_story, round_trip


def played(names):
    """Of a comparison, its first cell."""
    for name in names:
        loaded = ipchain.load(name)
        scenario = (next(iter(loaded.cells.values())) if loaded.compares else loaded).value
        day, extracts, parties, unknown = RunFacts(run(scenario)).law.registers
        if unknown:
            print(f"{name}: not exported: {unknown}")
        yield (
            name,
            (extracts, day, parties, build_office_laws({office.code: office.legal for office in scenario.offices})),
        )


def drawn(count):
    for seed in range(count):
        harness = drawn_story(seed)
        day = max(harness.today, harness.registers.today)
        yield (
            f"story {seed}",
            (
                list(harness.registers.build_extracts(harness.profiles, day)),
                day,
                {},
                build_office_laws(harness.profiles),
            ),
        )


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("schemas", type=Path)
    parser.add_argument("--stories", type=int, default=200)
    parser.add_argument("--cases", action="store_true", help="the casebook too")
    parser.add_argument("--no-scenarios", action="store_true")
    asked = parser.parse_args()
    schemas = {
        root: etree.XMLSchema(file=str(asked.schemas / f"{root}_V6_0.xsd"))
        for root in ("TrademarkTransaction", "DesignTransaction", "PatentLegalStatusData")
    }
    # The schema allows any status of a mark, and lists none for one that has expired, or ended somehow.
    path = "//*[@name='MarkCurrentStatusCategoryType']//@value"
    statuses = {"Expired", "Application ended", "Registration ended"}
    statuses.update(etree.parse(asked.schemas / "TrademarkTransaction_V6_0.xsd").xpath(path))
    groups = {
        "scenarios": played(name for name, _ in list_shipped_scenarios() if not asked.no_scenarios),
        "cases": played(name for name, _ in list_shipped_cases() if asked.cases),
        "stories": drawn(asked.stories),
    }
    failures = 0
    for group, registers in groups.items():
        total, met = Counter(), Counter()
        for name, register in registers:
            files, wrong, seen = round_trip(*register)
            total.update(runs=1, files=len(files), rights=len(register[0]), different=len(wrong), invalid=0)
            met += seen
            for file in files:
                document = etree.fromstring(file.content)
                schema = schemas[etree.QName(document).localname]
                written = [one.text for one in document.iter("{*}MarkCurrentStatusCode")]
                wrong += [f"{file.name}: the schema does not list '{one}'" for one in set(written) - statuses]
                met.update(written)
                if not schema.validate(document):
                    total["invalid"] += 1
                    wrong.append(f"{file.name}: {schema.error_log[0].message}")
            for line in wrong[: max(0, min(2, 20 - failures))]:
                print(f"{name}: {line}")
            failures += bool(wrong)
        if total:
            print(f"{group}: {dict(total)}\n  {dict(met.most_common())}")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
