"""Keeps selected runs of a comparison in full: runs them again and stores them below their cell.

Running again is cheaper than keeping every run, works when other machines made the comparison, and checks that the same
seed gives the same trace.
"""

import shutil
from collections.abc import Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from ipchain.errors import ComputerError, InvariantViolation
from ipchain.experiment.comparisons.comparison import Comparison
from ipchain.experiment.runner import run
from ipchain.report.folder import ready
from ipchain.report.provenance import Stopwatch
from ipchain.report.run_files import file_run
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import cell_of, text_of
from ipchain.scenario.sections.comparison import CellCoordinates
from ipchain.sentences.catalogue import Language


@dataclass(frozen=True, slots=True)
class Wanted:
    """A run to keep, as plain values for a worker. `stage` is the staging folder of all cells."""

    text: ScenarioText
    choice: CellCoordinates
    cell: str
    seed: int
    trace_sha256: str
    signatures: str
    strict: bool
    command: tuple[str, ...]
    language: Language | None
    stage: Path


def wanted(
    comparison: Comparison,
    runs: Iterable[tuple[str, int]],
    stage: Path,
    command: tuple[str, ...],
    language: Language | None,
) -> tuple[Wanted, ...]:
    """The jobs for these runs, given by cell and seed."""
    by_name = {(run.cell, run.seed): run for run in comparison.runs}
    text = text_of(comparison.scenario, allow_large=True)
    return tuple(
        Wanted(
            text,
            comparison.cells[cell].cell,
            cell,
            seed,
            by_name[cell, seed].trace_sha256,
            comparison.signatures,
            comparison.strict,
            command,
            language,
            stage,
        )
        for cell, seed in runs
    )


def keep(work: Wanted) -> None:
    """Repeat the run and store it as `<stage>/<cell>/seed-<seed>`.

    Raises InvariantViolation if the trace differs, ComputerError if writing fails.
    """
    below = work.stage / work.cell
    ready(below)
    stopwatch = Stopwatch()
    scenario = replace(cell_of(work.text, work.choice), seed=work.seed)
    result = run(scenario, signatures="ed25519" if work.signatures == "ed25519" else "ideal", strict=work.strict)
    if result.digest != work.trace_sha256:
        told = "run.same-seed-same-trace"
        raise InvariantViolation(told, cell=work.cell, seed=work.seed, before=work.trace_sha256, now=result.digest)
    filed = file_run(result, below, stopwatch.invocation(*work.command), keep_trace=True, language=work.language)
    try:
        filed.folder.rename(below / f"seed-{work.seed:02d}")
    except OSError as error:
        raise ComputerError(f"cannot keep a run in {below}: {error.strerror}") from error


def gone(stage: Path) -> None:
    """Remove the staging folder after its runs were stored with the comparison."""
    shutil.rmtree(stage, ignore_errors=True)
