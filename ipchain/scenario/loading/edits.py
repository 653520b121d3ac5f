"""Load a scenario again after an edit, as `but_for` needs it."""

from functools import partial

from ipchain.problems import (
    ScenarioError,
    has_errors,
)
from ipchain.scenario.builder import build_scenario
from ipchain.scenario.changes import Edit
from ipchain.scenario.checking.limits import check_size_limits
from ipchain.scenario.completing.candidates import add_candidates
from ipchain.scenario.files import (
    CodeAccess,
    make_source_from_text,
)
from ipchain.scenario.loading.trees import prepare_tree, read_tree, to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.bare_dates import read_as_jumps
from ipchain.scenario.reading.corrections import apply_corrections
from ipchain.scenario.reading.ledger_sections import merge_ledger_sections
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.cells import (
    CellCoordinates,
    build_cell_tree,
)
from ipchain.scenario.sections.step_expectations import move_step_expectations
from ipchain.scenario.yaml.tree import MapNode, Node


def reread(scenario: Scenario, edit: Edit | None = None) -> Scenario:
    """Load a scenario or cell again after an edit, without its questions and expectations. Raises ScenarioError."""
    source = make_source_from_text(to_scenario_text(scenario))
    report = ProblemReport()
    coordinates = scenario.cell if scenario.compare is None else scenario.compare.baseline.choice
    edit_cell = partial(_edit_cell_tree, coordinates, edit, scenario.code, is_dated=scenario.clock.is_dated)
    tree = prepare_tree(
        source, scenario.overrides, report, allow_large=True, as_days=scenario.clock.is_dated, edit=edit_cell
    )
    top = read_tree(tree, scenario.code, report, is_dated=scenario.clock.is_dated)
    if top is None:
        raise ScenarioError(report.problems)

    edited_scenario = build_scenario(top, source, report, allow_large=True)
    if edit is not None and not _exceeds_size_limits(top, scenario):
        check_size_limits(top, edited_scenario, report)
    if has_errors(report.problems):
        raise ScenarioError(report.problems)
    return edited_scenario


def _exceeds_size_limits(top: ParsedMapping, scenario: Scenario) -> bool:
    """Return whether a loaded scenario exceeds the size limits, which means that the user has lifted them."""
    report = ProblemReport()
    check_size_limits(top, scenario, report)
    return has_errors(report.problems)


def _edit_cell_tree(
    coordinates: CellCoordinates,
    edit: Edit | None,
    code: CodeAccess,
    tree: Node,
    report: ProblemReport,
    *,
    is_dated: bool,
) -> Node:
    """Select one cell of the tree, remove its questions and expectations, and apply the edit."""
    assert isinstance(tree, MapNode), tree
    cell_tree = build_cell_tree(tree, coordinates) if coordinates else move_step_expectations(tree)
    cell_tree = merge_ledger_sections(cell_tree, report)
    entries = add_candidates(cell_tree, code).entries  # before the edit, which must not change who takes part
    remaining_entries = tuple(entry for entry in entries if entry.key.text not in {"ask", "expect"})
    stripped_tree = MapNode(tree.spot, remaining_entries)
    if edit is None:
        return stripped_tree
    edited_tree = apply_corrections(edit(stripped_tree, report), report, is_dated=is_dated)
    return edited_tree if is_dated else read_as_jumps(edited_tree)
