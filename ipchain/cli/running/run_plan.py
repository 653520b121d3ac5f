"""`ipchain run --dry-run`: print the planned runs, their timelines and their estimated cost."""

from collections.abc import Sequence

import msgspec

from ipchain.analysis.metrics.warm_up import choose_warm_up
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.running.printer import describe_transport
from ipchain.cli.running.run_outcomes import RunBatch, RunSettings
from ipchain.foundation.names import Micros
from ipchain.report.scenario_warnings import collect_warnings
from ipchain.scenario.checking.estimate import (
    RunCostEstimate,
    estimate_comparison_cost,
    estimate_run_cost,
    format_rough_time,
    sum_sequential_costs,
)
from ipchain.scenario.loader import load_for_real_time
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import describe_tolerance_by_ledger, format_consensus_models
from ipchain.scenario.sections.comparison import describe_comparison
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import format_run_extent, format_run_time
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator.live.settling import may_settle
from ipchain.simulator.plan import PlannedComparison, PlannedRun


def print_plan(batches: Sequence[RunBatch], *, as_json: bool) -> Exit:
    """Print every run, the timeline of each scenario once, and the estimated cost."""
    if as_json:
        rows = [_build_run_row(run, scenario, batch.settings) for batch in batches for run, scenario in batch.runs]
        rows += (_build_comparison_row(planned, batch.settings) for batch in batches for planned in batch.comparisons)
        print_json(msgspec.json.format(msgspec.json.encode(rows), indent=2))
        return Exit.SUCCESS

    described_scenarios: set[str] = set()
    for batch in batches:
        for run, scenario in batch.runs:
            if run.scenario not in described_scenarios:
                described_scenarios.add(run.scenario)
                _print_run_plan(run, _adapt_to_speed(scenario, batch.settings), batch.settings)
            print(f"  seed {run.seed}")
    comparisons = [comparison for batch in batches for comparison in batch.comparisons]
    for comparison in comparisons:
        _print_comparison_plan(comparison)

    _print_costs(batches)
    run_count = sum(len(batch.runs) for batch in batches) + sum(
        len(comparison.cells) * len(comparison.seeds) for comparison in comparisons
    )
    runs_folder = batches[0].settings.runs_folder
    saved_runs = format_count(run_count, "run")
    if any(batch.runs and batch.settings.save == "failures" for batch in batches):
        saved_runs = f"At most {saved_runs}"
    print(escape_controls(f"{saved_runs} would be kept below {runs_folder}. Nothing was run."))
    return Exit.SUCCESS


def _print_run_plan(run: PlannedRun, scenario: Scenario, settings: RunSettings) -> None:
    print(escape_controls(f"{scenario.title} ({run.scenario})"))
    print(f"  {describe_tolerance_by_ledger(scenario)}")
    length = format_run_time(scenario.duration_us, scenario.clock)
    if scenario.clock.is_dated:
        length = format_run_extent(scenario.duration_us, scenario.duration_us, scenario.clock)
    mode = "simulated" if settings.transport == "simulated" else "live"
    print(f"  {len(scenario.expect)} expectations, {length} {mode}")
    _print_timeline(scenario)


def _print_costs(batches: Sequence[RunBatch]) -> None:
    """Print the cost of the runs on each transport. A stored run is repeated on its own."""
    costs_by_transport: dict[str, list[RunCostEstimate]] = {}
    settling_transports = set()
    for batch in batches:
        transport = describe_transport(batch.settings)
        costs = costs_by_transport.setdefault(transport, [])
        scenarios = [_adapt_to_speed(scenario, batch.settings) for _, scenario in batch.runs]
        scenarios += (comparison.scenario for comparison in batch.comparisons)
        if batch.settings.speed != "max" and any(map(may_settle, scenarios)):
            settling_transports.add(transport)
        costs += (_estimate_run(scenario, batch.settings) for _, scenario in batch.runs)
        costs += (_estimate_comparison(comparison, batch.settings) for comparison in batch.comparisons)

    for transport, costs in costs_by_transport.items():
        total = sum_sequential_costs(costs)
        if transport == "simulated":
            print(f"Simulated on one processor, this needs roughly {total}.")
        else:  # the estimates of memory and disk know nothing of processes and stores
            bound = "up to about" if transport in settling_transports else "at least"
            print(f"Run one after another, {transport}, this needs {bound} {format_rough_time(total.time_us)}.")


def _print_comparison_plan(comparison: PlannedComparison) -> None:
    scenario = comparison.scenario
    print(escape_controls(f"{scenario.title} ({comparison.name_or_path})"))
    plan = comparison.plan
    if plan.warm_up_us is None:
        plan = msgspec.structs.replace(plan, warm_up_us=choose_warm_up(load_all_cells(scenario, allow_large=True)))
    for line in describe_comparison(plan):
        print(escape_controls(f"  {line}"))
    print(f"  now: {format_count(len(comparison.cells), 'cell')}, {format_count(len(comparison.seeds), 'seed')}")
    _print_timeline(scenario)


def _print_timeline(scenario: Scenario) -> None:
    from ipchain.scenario.describing.explain import format_timeline  # noqa: PLC0415 - only for --dry-run

    for line in format_timeline(scenario):
        print(escape_controls(f"  {line}"))


def _adapt_to_speed(scenario: Scenario, settings: RunSettings) -> Scenario:
    if settings.transport == "simulated" or settings.speed == "max":
        return scenario
    return load_for_real_time(scenario)


def _add_real_time(cost: RunCostEstimate, duration_us: Micros, settings: RunSettings) -> RunCostEstimate:
    """Raise the estimated time to the real time that live runs of this total duration take."""
    if settings.transport == "simulated" or settings.speed == "max":
        return cost
    return cost._replace(time_us=max(cost.time_us, round(duration_us / settings.speed)))


def _estimate_run(scenario: Scenario, settings: RunSettings) -> RunCostEstimate:
    scenario = _adapt_to_speed(scenario, settings)
    return _add_real_time(estimate_run_cost(scenario), scenario.duration_us, settings)


def _estimate_comparison(comparison: PlannedComparison, settings: RunSettings) -> RunCostEstimate:
    cells = comparison.load_cells()
    seed_count = len(comparison.seeds)
    cost = estimate_comparison_cost(cells, seed_count, keeps_all_traces=settings.keep_trace == "all")
    return _add_real_time(cost, seed_count * sum(cell.duration_us for cell in cells), settings)


def _build_comparison_row(comparison: PlannedComparison, settings: RunSettings) -> dict[str, object]:
    return {
        "scenario": comparison.name_or_path,
        "name": comparison.scenario.name,
        "cells": [cell.name for cell in comparison.cells],
        "seeds": list(comparison.seeds),
        "overrides": list(comparison.selection.overrides),
        "baseline": comparison.plan.baseline.name,
        "metrics": [metric.name for metric in comparison.plan.figures],
        "estimate": _estimate_comparison(comparison, settings)._asdict(),
        "warnings": collect_warnings(comparison.scenario, settings.transport),
    }


def _build_run_row(run: PlannedRun, scenario: Scenario, settings: RunSettings) -> dict[str, object]:
    office_codes = [office.code for office in scenario.offices]
    step_ids = [step.id for step in scenario.steps]
    fault_ids = [fault.id for fault in scenario.faults]
    expectation_ids = [expectation.id for expectation in scenario.expect]
    return {
        "scenario": run.scenario,
        "name": scenario.name,
        "seed": run.seed,
        "overrides": list(run.overrides),
        "protocol": format_consensus_models(scenario),
        "offices": office_codes,
        "duration_us": scenario.duration_us,
        "steps": step_ids,
        "faults": fault_ids,
        "expect": expectation_ids,
        "estimate": _estimate_run(scenario, settings)._asdict(),
        "warnings": collect_warnings(scenario, settings.transport),
    }
