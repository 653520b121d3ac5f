"""The arguments of `ipchain compare`. Its implementation is loaded once they are parsed."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, Force, OutputOptions, RunsFolder, flag
from ipchain.report.run_lookup import DEFAULT_RUNS
from ipchain.scenario.driver.gc_pause import gc_paused


def compare(
    *runs: Annotated[Path, Parameter(help="Runs, or one comparison, by folder or name.")],
    baseline: Annotated[
        str, flag("--baseline", help="The cell the others are compared with, or each cell's counterpart: offices=four.")
    ] = "",
    metrics: Annotated[str, flag("--metrics", help="The metrics to compare: commit_latency.p95,throughput.")] = "",
    out: Annotated[Path | None, flag("--out", help="Also write the summary into this new folder.")] = None,
    lang: Annotated[str, flag("--lang", help="The language of the answers: en or zh.")] = "",
    force: Force = False,
    runs_folder: RunsFolder = DEFAULT_RUNS,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Compare stored runs with confidence intervals, or analyse a stored comparison again.

    Two single runs begin with the answers that differ.
    """
    with gc_paused():
        from ipchain.cli.results.compare import compare_stored  # noqa: PLC0415 - not for --help

    return compare_stored(
        runs,
        baseline=baseline,
        metrics=metrics,
        out=out,
        lang=lang,
        force=force,
        runs_folder=runs_folder,
        output=output,
    )
