"""docs/reference/acts.md matches the life-cycle tables. Run this file to write them into the page."""

import re

from ipchain.rights.actions import VERBS
from ipchain.rights.life_cycles.lifecycle import Event, State, build_dealing_rows
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Kind
from tests.support.paths import ROOT

PAGE = ROOT / "docs/reference/acts.md"
TEXT = PAGE.read_text(encoding="utf-8")
GENERATED = re.compile(r"(?<=<!-- generated -->\n).*(?=<!-- end -->)", re.DOTALL)
DEALINGS = {Event.CORRECT, Event.USE, *(row.event for row in build_dealing_rows(State.FILED))}


def rows_of(kind):
    """The states, the event and the next state of each row; equal rows of several states and modes are one."""
    modes = {}
    for mode, cycle in LIFE_CYCLE_TABLES[kind].items():
        for row in cycle.rows:
            if row.event not in DEALINGS:
                modes.setdefault(row, []).append(mode.value)
    merged = {}
    for row, found in modes.items():
        where = "" if len(found) == len(LIFE_CYCLE_TABLES[kind]) else f" ({', '.join(found)})"
        states = merged.setdefault((f"{row.event.value} ({row.category})", row.next_state.value), [])
        states.append(f"{row.state.value or 'none'}{where}")
    return [(", ".join(states), *step) for step, states in merged.items()]


def life_cycles():
    mark, design = rows_of(Kind.TRADE_MARK), rows_of(Kind.DESIGN)
    assert [row[1] for row in design] == [row[1] for row in mark], "a design needs a table of its own"
    tables = {
        "Trade mark": mark,
        "Design, where it differs from a trade mark": [row for row in design if row not in mark],
        "Patent": rows_of(Kind.PATENT),
    }
    lines = []
    for title, rows in tables.items():
        lines += [
            f"### {title}",
            "",
            "State (mode) | Event | Next state",
            "--- | --- | ---",
            *map(" | ".join, rows),
            "",
        ]
    return "\n".join(lines) + "\n"


def test_the_document_shows_every_row_of_every_table_and_no_other():
    assert GENERATED.search(TEXT)[0] == life_cycles(), "run 'make docs'"


def test_the_document_names_every_verb():
    for verb in VERBS:
        assert f"`{verb}`" in TEXT


if __name__ == "__main__":
    PAGE.write_text(GENERATED.sub(life_cycles(), TEXT), encoding="utf-8")
