"""`ipchain advise`: recommend a configuration for the requirements in a needs file.

It writes a one-page report, and a scenario for each configuration that it excludes.
"""

import shlex
import sys
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter
from msgspec.structs import replace

from ipchain.cli.comparisons import cache_path, print_advice, progress_display
from ipchain.cli.deadline import terminated_like_interrupted
from ipchain.cli.diagnostics import print_problems
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, RunsFolder, check_jobs, check_seed, flag
from ipchain.cli.printer import Printer
from ipchain.cli.report import Lang, Open, try_to_show
from ipchain.experiment.advice import search
from ipchain.experiment.comparisons.finished_runs import RunCache
from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.problems import ScenarioError
from ipchain.report.comparison.folder import file_comparison
from ipchain.report.folder import PAGE, point_latest, ready
from ipchain.report.provenance import Stopwatch
from ipchain.scenario.needs.reading import examine_needs
from ipchain.sentences.catalogue import language_of
from ipchain.sentences.visible_text import as_json


def advise(
    file: Annotated[str, Parameter(help="A needs file (*.needs.yaml), or a name of 'ipchain list needs'.")],
    /,
    *,
    seed: Annotated[int | None, flag("--seed", help="The first seed, instead of the file's.", whole=True)] = None,
    jobs: Annotated[int | None, flag("--jobs", help="Runs at the same time; else all processors.", whole=True)] = None,
    scheduler: Annotated[str, flag("--scheduler", help="Play on the Dask cluster of this address.")] = "",
    fresh: Annotated[bool, flag("--fresh", help="Ignore the cached runs.")] = False,
    runs: RunsFolder = Path("runs"),
    lang: Lang = "",
    open_it: Open = False,
    output: Output = PLAIN,
) -> Exit:
    """Recommend a configuration for the needs of a consortium."""
    language = language_of(lang) if lang else None
    check_jobs(jobs, scheduler)
    check_seed(seed)
    needs, problems = examine_needs(file)
    if needs is None:
        raise ScenarioError(problems)
    print_problems(problems, form="text")
    ready(runs)

    printer = Printer(output, alone=False)
    stopwatch = Stopwatch()
    with terminated_like_interrupted(), progress_display(printer, "advising") as on_progress:
        result = search.advise(
            needs if seed is None else replace(needs, seed=seed),
            where=WorkerPool(jobs, scheduler or None),
            cache=RunCache(cache_path(needs.name, needs.source, runs)),
            fresh=fresh,
            progress=on_progress,
        )

    invocation = stopwatch.invocation("ipchain", *sys.argv[1:])
    seed_option = () if seed is None else ("--seed", str(seed))
    rerun_command = shlex.join(["ipchain", "advise", file, *seed_option])
    folder = file_comparison(result.comparison(), runs, invocation, rerun_command, language=language).folder
    point_latest(runs, folder.name)

    exit_code = print_advice(result.advice, folder, language, printer)
    if output.json:
        print_json(as_json(result.advice))
    if open_it:
        try_to_show(folder / PAGE)
    return exit_code
