"""From a scenario's text to the tree that is read: its base file, overrides, switches, plugins and dates."""

from functools import lru_cache, partial

from ipchain.problems import (
    OVERRIDE_SOURCE,
    Position,
    Source,
)
from ipchain.scenario.builder import read_referenced_file
from ipchain.scenario.changes import Edit
from ipchain.scenario.checking.limits import check_written_sizes
from ipchain.scenario.completing.candidates import add_candidates
from ipchain.scenario.data.office_count import with_counted_offices
from ipchain.scenario.files import (
    CodeAccess,
    ScenarioSource,
    ScenarioText,
    make_source_from_text,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.plugins.naming import resolve_plugins
from ipchain.scenario.reading.assumed_paths import flatten_assumptions
from ipchain.scenario.reading.bare_dates import read_as_days, read_as_jumps
from ipchain.scenario.reading.corrections import apply_corrections
from ipchain.scenario.reading.dates import has_dates, has_exact_dates, hide_dates, resolve_dates
from ipchain.scenario.reading.editions import apply_newest_edition, is_generated
from ipchain.scenario.reading.guesses import apply_guesses
from ipchain.scenario.reading.implied_keys import add_implied_keys
from ipchain.scenario.reading.ledger_sections import merge_ledger_sections
from ipchain.scenario.reading.message_kinds import list_named_plugins, translate_message_kinds
from ipchain.scenario.reading.migration import migrate
from ipchain.scenario.reading.overrides import apply_overrides, merge_over_base
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport
from ipchain.scenario.reading.reader import read_typed_values
from ipchain.scenario.reading.repair import parse_with_repairs
from ipchain.scenario.reading.sweeps import expand_sweeps
from ipchain.scenario.sections.cells import (
    build_cell_tree,
)
from ipchain.scenario.sections.step_expectations import move_step_expectations
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.switches import (
    remove_switched_off_settings,
)
from ipchain.scenario.yaml.tree import MapNode, Node, ScalarNode


def to_scenario_text(scenario: Scenario, *, allow_large: bool = False) -> ScenarioText:
    """Collect the inputs that the scenario was loaded from, so that it can be loaded again."""
    return ScenarioText(
        scenario.name,
        scenario.path,
        scenario.source,
        scenario.beside,
        scenario.overrides,
        allow_large,
        scenario.code,
        stored_registers=scenario.stored_registers,
        reader_release=scenario.reader_release,
    )


def parse_written_tree(scenario: Scenario) -> MapNode:
    """Parse the scenario's file again, with its base file and overrides, keeping the settings that are switched off.

    The tree is empty if the scenario was not read from its `source`.
    """
    source = make_source_from_text(to_scenario_text(scenario))
    tree = _parse_and_merge(source, scenario.overrides, ProblemReport(), allow_large=True)
    tree = tree and _read_bare_dates(tree, ProblemReport(), as_days=scenario.clock.is_dated)
    if isinstance(tree, MapNode):
        return tree
    return MapNode(Position(Source(scenario.path, ()), 1, 1), ())


@lru_cache(maxsize=1)
def parse_variants(text: ScenarioText) -> Node | None:
    """Parse the `variants` of a text, including those of its base file and its sweeps. All cells need the same."""
    tree = _parse_and_merge(make_source_from_text(text), text.overrides, ProblemReport(), allow_large=True)
    return add_implied_keys(tree, ProblemReport()).get("variants") if isinstance(tree, MapNode) else None


def parse_cell_tree(cell: Scenario) -> MapNode:
    """Parse the tree of a cell again. The sections of its ledgers are as written."""
    source = make_source_from_text(to_scenario_text(cell))
    tree = prepare_tree(source, cell.overrides, ProblemReport(), allow_large=True, as_days=cell.clock.is_dated)
    assert isinstance(tree, MapNode), cell.name
    return build_cell_tree(tree, cell.cell)


def read_cell_files(scenario: Scenario) -> list[ParsedMapping]:
    """Read the scenario's file again, once for each cell of a comparison.

    The list is empty if the scenario was not read from its `source`.
    """
    report = ProblemReport()
    source = make_source_from_text(to_scenario_text(scenario))
    tree = prepare_tree(source, scenario.overrides, report, allow_large=True, as_days=scenario.clock.is_dated)
    if not isinstance(tree, MapNode):
        return []

    choices = [scenario.cell] if scenario.compare is None else [cell.choice for cell in scenario.compare.cells]
    cell_trees = (build_cell_tree(tree, choice) for choice in choices)
    cell_files = (read_tree(cell_tree, scenario.code, report, is_dated=has_dates(tree)) for cell_tree in cell_trees)
    return [top for top in cell_files if top is not None]


def prepare_tree(
    source: ScenarioSource,
    overrides: tuple[str, ...],
    report: ProblemReport,
    *,
    allow_large: bool,
    as_days: bool,
    edit: Edit | None = None,
) -> Node | None:
    """Parse the file, then apply its switches and the edit, and resolve its plugins.

    Without `as_days`, bare dates become jumps. Return None if the file cannot be parsed or a plugin cannot be loaded.
    """
    tree = _parse_and_merge(source, overrides, report, allow_large=allow_large)
    if isinstance(tree, MapNode):
        tree = _read_bare_dates(tree, report, as_days=as_days)
    if isinstance(tree, MapNode):
        tree = apply_guesses(remove_switched_off_settings(tree), report)
    if tree is not None and not as_days:
        tree = read_as_jumps(tree)  # a guess may have uncovered more dates
    if isinstance(tree, MapNode):
        tree = add_implied_keys(tree, report)  # before the edit, which must change only what it names
    if tree is not None and edit is not None:
        tree = edit(tree, report)
        if source.code_access.older_editions != "keep":
            tree = apply_newest_edition(tree, report, may_drop=lambda _: False)
    if isinstance(tree, MapNode):
        tree = resolve_plugins(with_counted_offices(tree), source, report)
        return tree and translate_message_kinds(tree, list_named_plugins(tree))
    return tree


def read_tree(
    tree: Node | None, code: CodeAccess, report: ProblemReport, *, is_dated: bool = False, is_bare: bool = False
) -> ParsedMapping | None:
    """Resolve the dates in the tree of a file or cell, and read its values. Return None if that fails.

    `is_dated` says that the file has dates, although they are bare, or this cell or edit of it has none.
    `is_bare` says that all dates of the file are bare, so that they can also be jumps.
    """
    if isinstance(tree, MapNode) and tree.get("compare") is None:
        tree = add_candidates(merge_ledger_sections(move_step_expectations(tree), report), code)
    if isinstance(tree, MapNode) and (is_dated or has_exact_dates(tree)):
        tree = hide_dates(tree) if tree.get("compare") is not None else resolve_dates(tree, report, is_bare=is_bare)
    return None if tree is None else read_typed_values(tree, TOP_LEVEL_KEYS, report)


def may_drop_edition(code: CodeAccess, source: Source) -> bool:
    """Return whether a file or override is stored data, and so runs under the newest law whichever it names."""
    if source.name == OVERRIDE_SOURCE:
        return code.is_stored
    return code.older_editions == "drop" or is_generated(source)


def _read_bare_dates(tree: Node, report: ProblemReport, *, as_days: bool) -> Node:
    return read_as_days(tree, report) if as_days else read_as_jumps(tree)


def _parse_and_merge(
    source: ScenarioSource, overrides: tuple[str, ...], report: ProblemReport, *, allow_large: bool
) -> Node | None:
    """Parse the file, merge it with its base file and the overrides, correct its spelling, and expand its sweeps."""
    tree, problems, repairs, _ = parse_with_repairs(source.raw, source.path, allow_large=allow_large)
    report.problems.extend((*repairs, *problems))
    if tree is None:
        return None

    tree = flatten_assumptions(tree)
    base = None
    if isinstance(tree, MapNode) and isinstance(base_name := tree.get("extends"), ScalarNode):
        base = _parse_base(base_name, source, report, allow_large=allow_large)
        if base is None:
            # Without its base, a file would only get misleading errors about missing keys.
            return None
        tree = merge_over_base(base, tree, report)
    tree = apply_overrides(tree, overrides, report)
    if isinstance(tree, MapNode) and not check_written_sizes(tree, report, allow_large=allow_large):
        return None
    is_stored = source.code_access.older_editions != "refuse" or is_generated(tree.spot.source)
    tree = migrate(apply_corrections(tree, report), report, is_stored=is_stored)
    tree = expand_sweeps(tree, report, allow_large=allow_large)
    if source.code_access.older_editions == "keep":
        return tree
    return apply_newest_edition(tree, report, partial(may_drop_edition, source.code_access), base)


def _parse_base(
    base_name: ScalarNode, source: ScenarioSource, report: ProblemReport, *, allow_large: bool
) -> MapNode | None:
    """Parse the scenario that a file extends. Return None if it cannot be read."""
    raw = read_referenced_file(ParsedScalar(base_name.spot, base_name.text, "path", base_name.text), source, report)
    if raw is None:
        return None
    base, problems, repairs, _ = parse_with_repairs(raw, base_name.text, allow_large=allow_large)
    report.problems.extend((*repairs, *problems))
    base = base and flatten_assumptions(base)
    if not isinstance(base, MapNode):
        if not problems:
            report.add("E103", base_name.spot, f"'{base_name.text}' is no scenario", "name a file with keys and values")
        return None

    if nested_extends := base.get_entry("extends"):
        message = f"'{base_name.text}' extends another scenario itself; one level is allowed"
        report.add("E103", base_name.spot, message, f"see its line {nested_extends.key.spot.line}")
    return base
