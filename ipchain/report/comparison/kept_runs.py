"""Keeps selected runs of a comparison in full, by running them again and storing them below their cell's folder.

Running again is cheaper than keeping every run, works when other machines ran the comparison, and checks that the same
seed gives the same trace.
"""

import shutil
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from ipchain.errors import ComputerError, InvariantViolation
from ipchain.foundation.plugins.mistakes import PluginError, make_nondeterminism_error
from ipchain.foundation.user_files import translate_os_errors
from ipchain.report.folder import OTHER_RUNS_FOLDER, prepare_runs_folder
from ipchain.report.provenance import Stopwatch
from ipchain.report.run_files import write_run_folder
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.cells import load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.sections.cells import CellCoordinates
from ipchain.sentences.catalogue import Language
from ipchain.simulator.comparisons.comparison import Comparison
from ipchain.simulator.runner import run


@dataclass(frozen=True, slots=True)
class RerunJob:
    """A run to repeat and keep, as plain values for a worker. All cells share the `staging_folder`."""

    text: ScenarioText
    cell_coordinates: CellCoordinates
    cell: str
    seed: int
    trace_sha256: str
    signatures: str
    strict: bool
    command: tuple[str, ...]
    language: Language | None
    staging_folder: Path


def plan_rerun_jobs(
    comparison: Comparison,
    runs: Iterable[tuple[str, int]],
    staging_folder: Path,
    command: tuple[str, ...],
    language: Language | None,
) -> tuple[RerunJob, ...]:
    """Build a job for each of the `runs`, which are given as cell name and seed."""
    finished_runs = {(run.cell, run.seed): run for run in comparison.runs}
    text = to_scenario_text(comparison.scenario, allow_large=True)
    return tuple(
        RerunJob(
            text,
            comparison.cells[cell].cell,
            cell,
            seed,
            finished_runs[cell, seed].trace_sha256,
            comparison.signatures,
            comparison.strict,
            command,
            language,
            staging_folder,
        )
        for cell, seed in runs
    )


def rerun_and_store(job: RerunJob) -> None:
    """Repeat the run and store it as `<staging_folder>/<cell>/seed-<seed>`.

    Raises InvariantViolation or PluginError if the trace differs, ComputerError if writing fails, or KeyboardInterrupt.
    """
    cell_folder = job.staging_folder / job.cell
    with translate_os_errors(job.staging_folder, OTHER_RUNS_FOLDER):
        job.staging_folder.mkdir(0o700, parents=True, exist_ok=True)  # the comparison's folder may be private
    prepare_runs_folder(cell_folder)

    stopwatch = Stopwatch()
    scenario = replace(load_cell(job.text, job.cell_coordinates), seed=job.seed)
    result = run(scenario, signatures="ed25519" if job.signatures == "ed25519" else "ideal", strict=job.strict)
    if result.is_interrupted:  # its trace is cut short, and says nothing about determinism
        raise KeyboardInterrupt
    if result.digest != job.trace_sha256 and scenario.plugins:
        hint = "if a file or an environment variable that they read has changed, run again with --fresh"
        raise PluginError(f"{make_nondeterminism_error(job.seed)}; {hint}")
    if result.digest != job.trace_sha256:
        invariant = "run.same-seed-same-trace"
        raise InvariantViolation(invariant, cell=job.cell, seed=job.seed, before=job.trace_sha256, now=result.digest)

    invocation = stopwatch.build_invocation(*job.command)
    saved_run = write_run_folder(result, cell_folder, invocation, keep_trace=True, language=job.language)
    try:
        saved_run.folder.rename(cell_folder / f"seed-{job.seed:02d}")
    except OSError as error:
        raise ComputerError(f"cannot keep a run in {cell_folder}: {error.strerror}") from error


def remove_staging_folder(staging_folder: Path) -> None:
    """Remove the staging folder after its runs were stored with the comparison."""
    shutil.rmtree(staging_folder, ignore_errors=True)
