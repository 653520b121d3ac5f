"""Run each cell of the harmonisation table as a file of its own: `python -m tests.campaigns.harmonisation_cells`.

The table comes from runs that hold many rights at once. Here each cell's scenario is run alone, through the public
interface, with and without the secret assignment. Its amendment must be enough, and no proper part of it.
Office codes as arguments select rows.
"""

import re
import sys
from itertools import combinations

import ipchain
from ipchain.tools.findings.harmonisation.scenarios import DEALING_STEP, RIVAL_STEP, list_table_offices
from ipchain.tools.findings.harmonisation.search import compute_table
from ipchain.tools.findings.harmonisation.texts import localize_table

ASSUMPTIONS = re.compile(r"^assume:\n  \w+: \{(.*)\}\n", re.MULTILINE)
LETTERS = {"counts_as_recordal": "A", "transfer.effect": "B", "exclusive_licence_effect": "C"}


def list_cells(offices):
    rows = localize_table(compute_table(offices), "en").rows
    return [cell for row in rows for cell in row.cells if cell]


def read_assumptions(text):
    match = ASSUMPTIONS.search(text)
    return match[1].split(", ") if match else []


def keep_assumptions(text, assumptions):
    """Rewrite the file with only these of its assumptions."""
    return ASSUMPTIONS.sub(lambda match: match[0].replace(match[1], ", ".join(assumptions)) * bool(assumptions), text)


def judge(text, office):
    """Return "enough", "not enough" or "not known"."""
    answers = set()
    for addition in ("", f"switched_off: [{RIVAL_STEP}]\n"):
        run = ipchain.run(ipchain.load_text(text + addition))
        assert run.verdict == "holds", run.verdict
        as_of = re.search(r"as_of: ([\d-]+)", text)[1]
        answer = run.ask("legal_effect", DEALING_STEP, at_office=office, as_of=as_of).value[office]
        if answer == "no-effect":
            return "not enough"
        answers.add(answer)
    return "enough" if answers == {"in-effect"} else "not known"


def find_faults(cell):
    """Yield what the cell claims and its own file does not bear out."""
    office = cell.name[:2].upper()
    assumptions = read_assumptions(cell.scenario)
    if cell.category in {"clause", "more", "none"}:
        letters = [letter for name, letter in LETTERS.items() if any(name in text for text in assumptions)]
        if cell.label.strip("✓ *") != (" + ".join(letters) or "none"):
            yield f"{cell.name}: the cell shows {cell.label}, but its file assumes {assumptions}"

    expected = {"unknown": "not known", "not-found": "not enough"}.get(cell.category, "enough")
    if (found := judge(cell.scenario, office)) != expected:
        yield f"{cell.name}: its file is {found}"
    for size in range(len(assumptions)):
        for part in combinations(assumptions, size):
            if (found := judge(keep_assumptions(cell.scenario, part), office)) != "not enough":
                yield f"{cell.name}: the part {part} is {found}"


def main(offices):
    cells = list_cells(offices or list_table_offices())
    faults = [fault for cell in cells for fault in find_faults(cell)]
    print(*faults, f"{len(cells)} cells, {len(faults)} faults", sep="\n")
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
