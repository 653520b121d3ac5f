"""Check the flags and the transport of `ipchain run` against the planned runs."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ipchain.cli.running.run_options import FileFlags, RunFlags
from ipchain.cli.running.run_outcomes import RunBatch
from ipchain.problems import Problem, in_order
from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.modes.table import Mode, Use, build_flag_use, find_problems
from ipchain.simulator.transports import check_transport


def check_flags(batches: Sequence[RunBatch], flags: RunFlags, files: FileFlags) -> tuple[Problem, ...]:
    """Return a warning for each flag that some planned run ignores. Raises UsageError if one refuses a flag."""
    has_single_runs = any(batch.runs for batch in batches)
    warnings: list[Problem] = []
    for batch in batches:
        uses_by_mode: dict[Mode, list[Use]] = {}
        if batch.runs:
            uses_by_mode["single run"] = list(_find_single_run_uses(flags))
        if batch.comparisons:
            uses_by_mode["comparison"] = list(_find_comparison_uses(flags, files, has_single_runs=has_single_runs))

        if files.save == "failures":
            for uses in uses_by_mode.values():
                uses.append(build_flag_use("--save.stored" if batch.compare_with_stored else "--save", "--save"))

        for mode, uses in uses_by_mode.items():
            warnings += find_problems(uses, mode)
            if batch.settings.transport != "simulated":
                warnings += find_problems(uses, "live")
    return in_order(warnings)


def check_live_runs(batches: Sequence[RunBatch]) -> None:
    """Raise ScenarioError or UsageError, before anything starts, if the transport refuses one of the planned runs."""
    for batch in batches:
        if batch.settings.transport == "simulated":
            continue
        runs = [(scenario, run.seed) for run, scenario in batch.runs]
        for comparison in batch.comparisons:
            runs += ((cell, seed) for cell in comparison.load_cells() for seed in comparison.seeds)
        for scenario, seed in runs:
            check_transport(expand_random_faults(replace(scenario, seed=seed)), batch.settings.transport)


def _find_single_run_uses(flags: RunFlags) -> Iterator[Use]:
    if flags.searches_causes:
        # Without --transport, only the repetition of a stored run can be live.
        yield build_flag_use("--why.stored" if flags.transport == "simulated" else "--why", "--why")
    if flags.scheduler:
        yield build_flag_use("--scheduler", "--scheduler")


def _find_comparison_uses(flags: RunFlags, files: FileFlags, *, has_single_runs: bool) -> Iterator[Use]:
    if flags.searches_causes:
        yield build_flag_use("--why.mixed" if has_single_runs else "--why", "--why")
    if flags.scheduler:
        yield build_flag_use("--scheduler.comparison", "--scheduler")
    if files.trace in {"all", "failures"}:
        yield build_flag_use("--trace.comparison", "--trace")
