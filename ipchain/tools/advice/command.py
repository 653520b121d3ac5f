"""`ipchain advise`: recommend a configuration for the requirements in a needs file.

It writes a one-page report, and a scenario for each configuration that it excludes.
"""

import shlex
import sys
from pathlib import Path

from msgspec.structs import replace

from ipchain.cli.deadline import treat_termination_as_interrupt
from ipchain.cli.diagnostics import print_problems
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import OutputOptions, check_jobs, check_seed
from ipchain.cli.results.report import try_open_in_browser
from ipchain.cli.running.comparisons import build_cache_path, open_progress_display, print_tool_conclusion
from ipchain.cli.running.printer import RunPrinter, print_kept_edits
from ipchain.problems import ScenarioError
from ipchain.report.comparison.folder import save_comparison
from ipchain.report.folder import PAGE, prepare_runs_folder, update_latest_link
from ipchain.report.provenance import Stopwatch
from ipchain.sentences.catalogue import language_or_english, parse_language
from ipchain.sentences.visible_text import encode_json_file
from ipchain.simulator.comparisons.finished_runs import RunCache
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.tools.advice import search
from ipchain.tools.advice.conclusion import AdviceConclusion, conclude_with_advice
from ipchain.tools.advice.needs.reading import examine_needs


def recommend_configuration(
    file: str,
    *,
    seed: int | None,
    jobs: int | None,
    scheduler: str,
    fresh: bool,
    runs: Path,
    lang: str,
    open_it: bool,
    output: OutputOptions,
) -> Exit:
    """Recommend a configuration for the needs of a consortium."""
    language = parse_language(lang) if lang else None
    check_jobs(jobs, scheduler)
    check_seed(seed)
    needs, problems = examine_needs(file)
    if needs is None:
        raise ScenarioError(problems)
    print_problems(problems, form="text")
    prepare_runs_folder(runs)

    printer = RunPrinter(output, alone=False)
    stopwatch = Stopwatch()
    cache = RunCache(build_cache_path(needs.name, runs))
    progress_display = open_progress_display(printer, "advising", language or language_or_english(needs.language))
    with treat_termination_as_interrupt(), progress_display as on_progress:
        result = search.advise(
            needs if seed is None else replace(needs, seed=seed),
            where=WorkerPool(jobs, scheduler or None),
            cache=cache,
            fresh=fresh,
            progress=on_progress,
        )
    cache.prune()

    invocation = stopwatch.build_invocation("ipchain", *sys.argv[1:])
    seed_option = () if seed is None else ("--seed", str(seed))
    rerun_command = shlex.join(["ipchain", "advise", file, *seed_option])
    saved = save_comparison(
        result.build_comparison(), runs, invocation, rerun_command, language=language, conclude=conclude_with_advice
    )
    folder = saved.folder
    print_kept_edits(folder, saved.outcome)
    update_latest_link(runs, folder.name)

    exit_code = print_tool_conclusion(AdviceConclusion(result.advice), folder, language, printer)
    if output.json:
        print_json(encode_json_file(result.advice))
    if open_it:
        try_open_in_browser(folder / PAGE)
    return exit_code
