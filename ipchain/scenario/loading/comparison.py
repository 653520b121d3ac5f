"""Build the cells of a comparison, and report the problems of each."""

from collections.abc import Sequence
from dataclasses import replace

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import (
    Problem,
    has_errors,
)
from ipchain.scenario.builder import build_scenario, read_referenced_file
from ipchain.scenario.checking.advice import advise_on_comparison, advise_on_scenario
from ipchain.scenario.checking.estimate import advise_on_budget
from ipchain.scenario.checking.long_faults import advise_on_long_faults
from ipchain.scenario.checking.metric_parts import check_compared_metrics
from ipchain.scenario.checking.references import check_comparison
from ipchain.scenario.checking.unused_settings import Option, mark_unused_seed
from ipchain.scenario.checking.unused_variants import check_varied_changes, find_unused_variants
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.files import (
    ScenarioSource,
)
from ipchain.scenario.loading.trees import read_tree
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.modes.table import find_problems
from ipchain.scenario.modes.uses import (
    drop_continuous_metrics,
    find_compared_metric_uses,
    find_file_uses,
    find_full_trace_uses,
)
from ipchain.scenario.plugins.section import list_plugins
from ipchain.scenario.reading.dates import has_bare_dates, has_dates
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.cells import (
    CellCoordinates,
    build_cell_tree,
    list_cells_for_unused_variants,
    varies_faults,
)
from ipchain.scenario.sections.comparison import (
    Compared,
    ComparisonPlan,
    add_qualifying_shares,
    check_comparison_size,
    check_expectation_cells,
    get_cell_limit,
    parse_comparison,
)
from ipchain.scenario.yaml.tree import MapNode


def build_comparison(
    tree: MapNode,
    top: ParsedMapping,
    source: ScenarioSource,
    overrides: tuple[str, ...],
    report: ProblemReport,
    *,
    allow_large: bool,
) -> tuple[Scenario | None, list[Option]]:
    """Build the baseline, which carries the comparison plan, and all cells with the baseline's cell first.

    Report the problems of every cell, and of every variant that no cell uses.
    """
    check_comparison(top, report)
    mode_problems = find_problems(find_file_uses(top), "comparison")
    report.problems.extend(mark_unused_seed(problem, top) for problem in mode_problems)
    advise_on_comparison(top, report)
    plan = parse_comparison(top, report)
    if plan is None:
        return None, []
    plan = _add_plugin_metrics(plan, top)

    check_expectation_cells(top, plan, report)
    compare_section = top.get_mapping("compare") or top
    if needs_file := compare_section.get_scalar("needs"):
        read_referenced_file(needs_file, source, report)
    if not allow_large:
        check_comparison_size(plan, compare_section, report)
    check_varied_changes(tree, plan, overrides, report)
    report.problems.extend(find_unused_variants(tree, plan))

    max_cells = None if allow_large else get_cell_limit(plan)
    planned_coordinates = [cell.choice for cell in plan.cells[:max_cells]]
    unused_variant_coordinates = list_cells_for_unused_variants(tree, plan.baseline.choice, planned_coordinates)
    already_reported = {(problem.code, problem.place) for problem in report.problems}
    cell_names_by_problem: dict[Problem, list[str]] = {}
    baseline: Scenario | None = None
    options: list[Option] = []
    for coordinates in (*planned_coordinates, *unused_variant_coordinates):
        cell_report = ProblemReport()
        option = build_cell(tree, coordinates, source, cell_report, allow_large=allow_large)
        cell_name = "+".join(variant for _, variant in coordinates)
        for problem in cell_report.problems:
            cell_names_by_problem.setdefault(problem, []).append(cell_name)
        if option is None:
            continue
        if coordinates == plan.baseline.choice:
            baseline = replace(option.scenario, compare=plan, cell=())
            options.insert(0, option)
        elif coordinates in planned_coordinates:
            options.append(option)
    cells = [option.scenario for option in options]

    for problem, cell_names in cell_names_by_problem.items():
        if (problem.code, problem.place) not in already_reported:
            report.problems.append(_name_affected_cells(problem, cell_names, len(planned_coordinates)))
    if any(cell.clock.is_dated for cell in cells):
        if not source.code_access.is_stored:  # version 0.4.0 stored default metrics that need continuous time
            report.problems.extend(find_problems(find_compared_metric_uses(compare_section), "dated"))
        baseline = baseline and replace(baseline, compare=drop_continuous_metrics(plan))
    if not has_errors(report.problems):  # an invalid fault would seem to be missing
        check_compared_metrics(compare_section, [*map(restore_switched_off, cells)], report)
    return baseline, options


def compare_qualifying_shares(scenario: Scenario) -> Scenario:
    """Also compare the shares that a listed, plotted or asked metric of cross-office transactions needs beside it."""
    plan = scenario.compare
    if plan is None:
        return scenario
    plotted = [axis for plot in plan.plots for axis in (plot.x, plot.y) if isinstance(axis, Compared)]
    questions = [question for question in list_questions(scenario) if question.kind == "metric"]
    asked = [Compared(question.name, "", of=question.verb, at_office=question.at_office) for question in questions]
    return replace(scenario, compare=replace(plan, figures=add_qualifying_shares(plan.figures, (*plotted, *asked))))


def _add_plugin_metrics(plan: ComparisonPlan, top: ParsedMapping) -> ComparisonPlan:
    """Also compare the mean of each metric plugin that the plan does not list."""
    listed_metrics = {compared.metric for compared in plan.figures}
    plugin_metrics = [
        Compared(plugin.name, "mean")
        for plugin in list_plugins(top)
        if plugin.kind == "metric" and plugin.name not in listed_metrics
    ]
    return replace(plan, figures=(*plan.figures, *plugin_metrics))


def build_cell(
    tree: MapNode, coordinates: CellCoordinates, source: ScenarioSource, report: ProblemReport, *, allow_large: bool
) -> Option | None:
    """Build the scenario of one cell. Return None if its tree cannot be read."""
    cell_tree = build_cell_tree(tree, coordinates)
    top = read_tree(cell_tree, source.code_access, report, is_dated=has_dates(tree), is_bare=has_bare_dates(tree))
    if top is None:
        return None
    scenario = build_scenario(top, source, report, allow_large=allow_large)
    # Whether `seed` was meant depends on `compare`, which a cell lacks.
    uses = [use for use in find_file_uses(top) if use.feature != "seed"]
    report.problems.extend(find_problems((*uses, *find_full_trace_uses(top, scenario)), "comparison"))
    # The wall time of a comparison covers all its runs; each run gets the default budget.
    budget = Budget(events=scenario.budget.events, lateness_us=scenario.budget.lateness_us)
    scenario = replace(scenario, cell=coordinates, budget=budget, compares_faults=varies_faults(tree, coordinates))
    if scenario.skip_quiet is None and scenario.skips_quiet_time and not scenario.clock.is_dated:
        scenario = replace(scenario, skip_quiet=False)  # cells are compared on their traffic, which a skip only samples

    variant = dict(coordinates).get("consensus")
    models = ((variant, scenario.consensus),) if variant is not None else ()
    advise_on_scenario(top, restore_switched_off(scenario), models, report)
    advise_on_long_faults(top, scenario, report)
    advise_on_budget(top, scenario, report)
    return Option(top, scenario)


def _name_affected_cells(problem: Problem, cell_names: Sequence[str], cell_count: int) -> Problem:
    """Add the names of the affected cells to an error that does not occur in all of them."""
    if len(cell_names) >= cell_count or problem.severity == "advice":
        return problem
    noun = "cell" if len(cell_names) == 1 else "cells"
    return replace(problem, advice=(*problem.advice, f"In the {noun} {format_short_list(cell_names)}."))


def restore_switched_off(scenario: Scenario) -> Scenario:
    """Restore the steps, faults and loads that are switched off, because questions and advice may name them."""
    if scenario.written is None:
        return scenario
    return replace(
        scenario.written,
        overrides=scenario.overrides,
        beside=scenario.beside,
        cell=scenario.cell,
        compare=scenario.compare,
    )
