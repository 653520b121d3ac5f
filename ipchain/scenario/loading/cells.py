"""Load the scenarios of a comparison's cells, to run them."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import cache, lru_cache

from ipchain.problems import (
    Problem,
    ScenarioError,
    has_errors,
    in_order,
)
from ipchain.scenario.checking.advice import advise_on_comparison
from ipchain.scenario.checking.questions import parse_questions
from ipchain.scenario.files import (
    NO_CODE,
    ScenarioText,
    make_source_from_text,
)
from ipchain.scenario.loading.comparison import build_cell, restore_switched_off
from ipchain.scenario.loading.edits import reread
from ipchain.scenario.loading.source import examine_source, normalise_overrides
from ipchain.scenario.loading.trees import prepare_tree, read_tree, to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.binding import KeyGroup
from ipchain.scenario.reading.dates import has_bare_dates
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.reading.reader import read_typed_values
from ipchain.scenario.sections.cells import (
    CellCoordinates,
)
from ipchain.scenario.sections.questions import ASK, QUESTION, list_question_blocks
from ipchain.scenario.switches import (
    attach_questions,
)
from ipchain.scenario.yaml.tree import MapNode, Node


def load_all_cells(scenario: Scenario, *, allow_large: bool = False) -> tuple[Scenario, ...]:
    """Load the scenario of every cell, in the order of the comparison. Without one, return only the scenario."""
    if scenario.compare is None:
        return (scenario,)
    return load_cells(
        to_scenario_text(scenario, allow_large=allow_large), [cell.choice for cell in scenario.compare.cells]
    )


def load_cell(text: ScenarioText, choice: CellCoordinates) -> Scenario:
    """Load the scenario of one cell of a comparison. Raises ScenarioError."""
    return load_cells(text, [choice])[0]


def load_cells(text: ScenarioText, choices: Iterable[CellCoordinates]) -> tuple[Scenario, ...]:
    """Load the scenarios of these cells, parsing the text only once. Raises ScenarioError."""
    cells = tuple(map(_make_cell_loader(text), choices))
    if any(cell.plugins for cell in cells):
        # Loading registers the plugins, so it must be repeated: another text may take their names in between.
        _make_cell_loader.cache_clear()
    return cells


@lru_cache(maxsize=1)
def _make_cell_loader(text: ScenarioText) -> Callable[[CellCoordinates], Scenario]:
    """Parse the text, and return a function that loads one of its cells.

    Both are cached, because running a comparison and writing its files load the same cells several times.
    """
    source = make_source_from_text(text)
    text_report = ProblemReport()
    tree = prepare_tree(source, text.overrides, text_report, allow_large=text.allow_large, as_days=True)
    if isinstance(tree, MapNode) and has_bare_dates(tree) and _has_date_obstacle(text):
        text_report = ProblemReport()
        tree = prepare_tree(source, text.overrides, text_report, allow_large=text.allow_large, as_days=False)
    question_blocks = _read_question_blocks(tree)
    comparison_warnings = _find_comparison_warnings(tree)

    @cache
    def load_cached_cell(coordinates: CellCoordinates) -> Scenario:
        report = ProblemReport([*text_report.problems])
        if not isinstance(tree, MapNode):
            raise ScenarioError(report.problems)
        option = build_cell(tree, coordinates, source, report, allow_large=text.allow_large)
        if option is None or has_errors(report.problems):
            raise ScenarioError(report.problems)

        cell = option.scenario
        cell = replace(cell, overrides=normalise_overrides(text.overrides, cell), beside=text.referenced_files)
        questions = parse_questions(question_blocks, [restore_switched_off(cell)], reread, ProblemReport())
        return replace(attach_questions(cell, questions), warnings=in_order((*comparison_warnings, *report.problems)))

    return load_cached_cell


def _find_comparison_warnings(tree: Node | None) -> list[Problem]:
    """Find the warnings on a comparison as a whole, which building one of its cells does not give."""
    report = ProblemReport()
    top = read_tree(tree, NO_CODE, ProblemReport())
    if top is not None:
        advise_on_comparison(top, report)
    return report.problems


def _has_date_obstacle(text: ScenarioText) -> bool:
    """Return whether the bare dates of this file are jumps. One cell can decide that for all."""
    scenario, _ = examine_source(make_source_from_text(text), text.overrides, allow_large=text.allow_large)
    return scenario is not None and bool(scenario.date_obstacle)


def _read_question_blocks(tree: Node | None) -> list[ParsedMapping]:
    """Read the questions under `ask`. The list is empty if any of them is invalid."""
    entry = tree.get_entry(ASK.name) if isinstance(tree, MapNode) else None
    if entry is None:
        return []

    report = ProblemReport()
    top = read_typed_values(MapNode(entry.key.spot, (entry,)), KeyGroup(QUESTION.name, (ASK,)), report)
    if top is None or has_errors(report.problems):
        return []
    return list_question_blocks(top)
