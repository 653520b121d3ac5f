"""`ipchain compare`: compare stored runs, or analyse a stored comparison again."""

import shlex
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import OutputOptions
from ipchain.cli.running.comparisons import find_comparison_exit_code
from ipchain.errors import UsageError
from ipchain.foundation.suggestions import did_you_mean
from ipchain.problems import InvalidValue
from ipchain.report.answers.what_changed import WhatChanged, what_changed
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.data import gather_comparison
from ipchain.report.comparison.folder import read_comparison, write_analysis
from ipchain.report.comparison.interval_methods import describe_student_t, find_interval_methods
from ipchain.report.comparison.side_by_side import compare_stored_runs, format_cell_verdict_lines, with_printed_names
from ipchain.report.comparison.terminal.details import format_details, format_metric_tables
from ipchain.report.comparison.terminal.output import (
    format_comparison,
    format_disclaimer,
    format_omissions,
    format_register_warning,
    format_tolerated_failure,
    format_verdict,
)
from ipchain.report.comparison.terminal.view import ComparisonView
from ipchain.report.data.stored import restore_facts
from ipchain.report.document.blocks import HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, TerminalRenderer, find_terminal_width, wrap_at_indentation
from ipchain.report.page.words import Localizer
from ipchain.report.result_folder import DamagedRun, is_comparison
from ipchain.report.run_folder import read_run, read_summary
from ipchain.report.run_lookup import find_run_folder
from ipchain.report.stored_differences import describe_stored_differences
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.reading.translation import translate_setting
from ipchain.scenario.sections.comparison import Compared, add_qualifying_shares
from ipchain.sentences.catalogue import ENGLISH, Language, language_or_english, parse_language
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import encode_json_file
from ipchain.simulator.comparisons.comparison import Comparison
from ipchain.simulator.comparisons.estimates import describe_how_to_measure, list_metric_names, parse_metric
from ipchain.simulator.comparisons.swept import find_cell_settings, match_value

_ARGUMENTS_HINT: Final = "name folders of runs, or the folder of one comparison"
_MAX_CHANGES_LISTED: Final = 8
_say: Final = Section("what-changed")


def compare_stored(
    runs: Sequence[Path],
    *,
    baseline: str,
    metrics: str,
    out: Path | None,
    lang: str,
    force: bool,
    runs_folder: Path,
    output: OutputOptions,
) -> Exit:
    """Compare stored runs with confidence intervals, or analyse a stored comparison again."""
    language = parse_language(lang) if lang else None
    if not runs:
        raise UsageError(f"say what to compare: {_ARGUMENTS_HINT}\nMore: ipchain compare --help")
    runs = tuple(find_run_folder(run, runs_folder) for run in runs)
    if len(runs) == 1 and is_comparison(runs[0]):
        return _reanalyse_comparison(runs[0], baseline, metrics, out, language, output, force=force)
    if any(is_comparison(run) for run in runs):
        raise UsageError(f"a comparison stands by itself; {_ARGUMENTS_HINT}")
    if out is not None:
        raise UsageError("--out is for comparisons; for single runs use --json")

    summaries = [read_summary(run) for run in runs]
    table = compare_stored_runs(summaries, baseline, lambda available: _parse_metrics(metrics, available))
    terminal = _open_terminal(output)
    if len(runs) == 2 and (output.json or not output.quiet):
        is_baseline_first = table.baseline == table.cells[0].name
        changes, lines = _find_changes(runs if is_baseline_first else runs[::-1], language, output)
        table = replace(table, what_changed=changes)
        terminal.print_blocks(() if output.quiet else (*map(wrap_at_indentation, lines), BLANK))

    if not output.quiet:
        printed_table = with_printed_names(table, summaries)
        terminal.print_blocks(format_cell_verdict_lines(printed_table))
        terminal.print_blocks(format_metric_tables(printed_table.metrics, printed_table.baseline))
        if assumption := describe_student_t(find_interval_methods(table.metrics), table.confidence, Localizer(ENGLISH)):
            terminal.print_blocks([HangingLine("  ", StyledText(assumption, "faint"))])
    if output.json:
        print_json(encode_json_file(table))
    return Exit.SUCCESS


def _open_terminal(output: OutputOptions) -> TerminalRenderer:
    stream = sys.stderr if output.json else sys.stdout
    return TerminalRenderer(stream, colour=False, width=find_terminal_width(stream))


def _find_changes(
    folders: Sequence[Path], language: Language | None, output: OutputOptions
) -> tuple[WhatChanged | None, list[str]]:
    """Return what changed from the first run to the second, and the lines that describe it.

    The changes are None if a run is damaged or has no trace. That is no error, because comparing the metrics needs
    only the summaries.
    """
    max_changes = None if output.verbose else _MAX_CHANGES_LISTED
    facts = []
    try:
        for folder in folders:
            with gc_paused():
                run_facts = restore_facts(read_run(folder))
            if run_facts is None:
                return None, _describe_without_trace(folders, folder, language or ENGLISH, max_changes)
            facts.append(run_facts)
    except DamagedRun as error:
        return None, [_say("damaged", why=str(error)).text(language or ENGLISH)]

    changes = what_changed(*facts)
    language = language or language_or_english(facts[1].scenario.language)
    return changes, _add_heading(folders, changes.lines(language, max_changes), language)


def _describe_without_trace(
    folders: Sequence[Path], untraced_folder: Path, language: Language, max_changes: int | None
) -> list[str]:
    differences = describe_stored_differences(folders[0], folders[1], language, max_changes)
    note = Section("summaries")("no-trace", run=str(untraced_folder)).text(language)
    return _add_heading(folders, (*differences, note), language)


def _add_heading(folders: Sequence[Path], lines: Iterable[str], language: Language) -> list[str]:
    heading = _say("head", before=str(folders[0]), now=str(folders[1])).text(language)
    return [heading, *(f"  {line}" for line in lines)]


def _reanalyse_comparison(
    folder: Path,
    baseline: str,
    metrics: str,
    out: Path | None,
    language: Language | None,
    output: OutputOptions,
    *,
    force: bool,
) -> Exit:
    comparison = read_comparison(folder)
    print_warnings(comparison.scenario.warnings)
    language = language or language_or_english(comparison.scenario.language)
    selected_baseline = _parse_baseline(baseline, comparison) if baseline else None
    selected_metrics = _parse_metrics(metrics, list_metric_names(comparison.runs)) or None
    summary = summarize_comparison(comparison, metrics=selected_metrics, baseline=selected_baseline)

    terminal = _open_terminal(output)
    if not output.quiet:
        view = ComparisonView(gather_comparison(comparison, summary, ""), language, terminal.width)
        terminal.print_blocks(format_comparison(view, str(folder / "scenario.yaml"), verbose=output.verbose))
        terminal.print_blocks(format_details(view, with_results=bool(output.verbose)))
        terminal.print_blocks((*format_disclaimer(view), *format_tolerated_failure(view)))
        terminal.print_blocks((*format_omissions(view), format_verdict(view, None)))
    if out is not None:
        command = ["ipchain", "compare", str(folder)]
        if baseline:
            command += ["--baseline", baseline]
        if metrics:
            command += ["--metrics", metrics]
        write_analysis(comparison, summary, out, shlex.join(command), force=force)
        terminal.print_blocks([Paragraph(f"  written to {out}")])
    terminal.print_blocks(format_register_warning(summary, language, is_quiet=output.quiet))
    if output.json:
        print_json(encode_json_file(summary))
    return find_comparison_exit_code(summary)


def _parse_baseline(baseline: str, comparison: Comparison) -> str | dict[str, str]:
    """Parse `--baseline`: the name of a cell, or values such as `offices=four,network.delay=10ms`."""
    if baseline in comparison.cells:
        return baseline
    if "=" not in baseline:
        hint = _suggest_name(baseline, list(comparison.cells), "cells")
        raise UsageError(f"--baseline {baseline}: there is no such cell; {hint}")

    choices = [choice.partition("=") for choice in baseline.split(",")]
    names = [translate_setting(name.strip()) for name, _, _ in choices]
    settings = find_cell_settings(comparison.scenario, comparison.cells, names).values()
    axes = list(next(iter(settings)))
    variants = {}
    for axis, (_, _, text) in zip(names, choices, strict=True):
        if axis not in axes:
            raise UsageError(f"--baseline {baseline}: there is no axis '{axis}'; {_suggest_name(axis, axes, 'axes')}")
        if axis in variants:
            raise UsageError(f"--baseline {baseline}: name one variant of '{axis}'")
        known_variants = list(dict.fromkeys(values[axis] for values in settings))
        variant = match_value(text, known_variants)
        if variant is None:
            hint = _suggest_name(text.strip(), known_variants, "variants")
            raise UsageError(f"--baseline {baseline}: no cell has '{text.strip()}'; {hint}")
        variants[axis] = variant

    if not comparison.find_baselines(variants):
        raise UsageError(f"--baseline {baseline}: no two cells differ in that alone; name another baseline")
    return variants


def _suggest_name(name: str, known_names: Sequence[str], label: str) -> str:
    return did_you_mean(name, known_names) or f"{label}: {', '.join(known_names)}"


def _parse_metrics(metrics: str, available: Sequence[str]) -> tuple[Compared, ...]:
    """Parse `--metrics`, given the names of the metrics that the runs have. Empty if it names none."""
    selected: dict[Compared, None] = {}
    for text in filter(None, (part.strip() for part in metrics.split(","))):
        metric = parse_metric(text, available)
        if isinstance(metric, InvalidValue):
            raise UsageError(f"--metrics {text}: {metric.message}; {metric.note or _suggest_metrics(text, available)}")
        if metric.name not in available:
            name = metric.name
            hint = (
                describe_how_to_measure(metric)
                or did_you_mean(name, list(available))
                or _suggest_metrics(text, available)
            )
            raise UsageError(f"--metrics {text}: no run here has {name}; {hint}")
        selected[metric] = None
    return tuple(metric for metric in add_qualifying_shares(list(selected)) if metric.name in available)


def _suggest_metrics(text: str, available: Sequence[str]) -> str:
    """List the available statistics of the named metric, or else all metrics of these runs."""
    available = list(available)
    metric = text.partition(".")[0]
    statistics = [name for name in available if name.partition(".")[0] == metric]
    if statistics:
        return f"there is {', '.join(statistics)}"
    metric_names = dict.fromkeys(name.partition(".")[0] for name in available)
    return f"these runs have {', '.join(metric_names)}"
