"""Writes and reads the folder of a comparison.

    summary.json  summary.md  report.html  junit.xml  scenario.yaml  scenario.resolved.yaml  provenance.json
    data/runs.csv  data/expectations.csv  data/records.jsonl     every run, as tables and as stored records
    data/comparison.json                                         the data of the page
    data/cells.svg  data/plot-1.svg                              its pictures
    raft+equal/scenario.resolved.yaml                            one folder for each cell
    raft+equal/seed-07/ ...                                      runs that were requested with --trace
    data/advice.json  exclusions/  choice.yaml                   only if its trials answer a needs file

A resumed comparison replaces the one that was interrupted or ran out of budget. One with more cells or seeds replaces a
subset of itself. A subset never replaces a complete comparison.

The records and the scenario suffice to analyse the comparison again, with another baseline or other figures.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from pathlib import Path, PurePath
from typing import Final, Literal

import msgspec

from ipchain.errors import UsageError
from ipchain.experiment.advice.advice import Advice
from ipchain.experiment.advice.search import advice_in
from ipchain.experiment.comparisons.comparison import Comparison, again
from ipchain.experiment.comparisons.finished_runs import DamagedRecord, FinishedRun, line_of, read_line
from ipchain.report.advice.sheet import advice_files
from ipchain.report.comparison.advised import advised_junit, advised_summary
from ipchain.report.comparison.build_summary import comparison_summary
from ipchain.report.comparison.data import ComparisonShown, gather_comparison
from ipchain.report.comparison.junit import comparison_junit
from ipchain.report.comparison.markdown import comparison_sheet
from ipchain.report.comparison.page import sheet_of
from ipchain.report.comparison.summary import ComparedFrom, ComparisonSummary
from ipchain.report.comparison.tables import comparison_tables
from ipchain.report.folder import PAGE, SUMMARY, Contents, Outcome, PlaceTaken, write_at, write_new
from ipchain.report.folder_names import place_for
from ipchain.report.outcomes import encode_cell_verdicts
from ipchain.report.page.sheet import sheet_figures, sheet_page
from ipchain.report.provenance import Invocation, with_provenance
from ipchain.report.result_folder import ResultFolder, peek, pieces
from ipchain.report.run_files import scenario_files
from ipchain.report.run_folder import old_readings
from ipchain.report.tables import as_csv
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_stored
from ipchain.sentences.catalogue import Language
from ipchain.sentences.visible_text import as_json

RECORDS: Final = "data/records.jsonl"
SHOWN: Final = "data/comparison.json"
"""The data of the page."""


@dataclass(frozen=True, slots=True)
class FiledComparison:
    """A saved comparison."""

    folder: Path
    outcome: Outcome
    summary: ComparisonSummary
    advice: Advice | None = None


def file_comparison(
    comparison: Comparison,
    runs: Path,
    invocation: Invocation,
    reproduce: str,
    kept: Path | None = None,
    language: Language | None = None,
    stored: Mapping[str, Advice] | None = None,
) -> FiledComparison:
    """Write the comparison's folder below `runs`, whole or not at all.

    `kept` holds the folders of single runs that belong into it, as `<cell>/seed-<seed>`. `language` is that of the
    page; None: the scenario's. `stored` is advice by the hash of its runs or by `encode_cell_verdicts`; it stands if
    this version would ask for other runs. Raises ComputerError.
    """
    first = comparison_summary(comparison)
    stored = stored or {}
    advice = advice_in(comparison) or stored.get(first.runs_sha256) or stored.get(encode_cell_verdicts(first))
    if advice is not None:
        first = advised_summary(first, advice)
    while True:
        place = place_for(runs, comparison.scenario.name, None, partial(_replaces, first))
        summary = msgspec.structs.replace(first, beside=place.passed[-1].name if place.passed else "")
        shown = gather_comparison(comparison, summary, reproduce, _kept_runs(comparison, kept), language)
        contents = with_provenance(
            _files(comparison, shown, kept, advice), invocation, comparison.scenario, summary.runs_sha256
        )
        try:
            return FiledComparison(place.folder, write_at(place, contents), summary, advice)
        except PlaceTaken:
            continue


def junit_of(summary: ComparisonSummary, advice: Advice | None, file: str, reproduce: str) -> bytes:
    """The JUnit file of a comparison, or of the advice that it gives."""
    if advice is None:
        return comparison_junit(summary, file, reproduce)
    return advised_junit(summary, advice, file, reproduce)


def write_analysis(comparison: Comparison, summary: ComparisonSummary, folder: Path, command: str) -> None:
    """Write a new analysis, with other figures or another baseline, into its own folder.

    Raises UsageError if the folder exists, ComputerError if writing fails.
    """
    contents = _result_files(gather_comparison(comparison, summary, command))
    try:
        write_new(folder, contents)
    except PlaceTaken as error:
        raise UsageError(f"{folder} is there already; name a new folder") from error


def is_comparison(folder: Path) -> bool:
    """True for the folder of a comparison, whole or damaged: its records, or its summary, say so."""
    return (folder / RECORDS).is_file() or peek(folder, SUMMARY, _StoredSummary) is not None


def read_comparison(folder: Path) -> Comparison:
    """The comparison that lies in a folder. Raises UsageError for a folder that holds none, or a damaged one."""
    stored = ResultFolder(folder)
    summary, lines = stored.json(SUMMARY, ComparisonSummary), stored.read(RECORDS, bytes.splitlines)
    source, resolved_yaml = stored.read("scenario.yaml", bytes), stored.read("scenario.resolved.yaml", bytes)
    try:
        runs = tuple(read_line(line, f"{folder / RECORDS}:{number}")[1] for number, line in enumerate(lines, 1))
    except DamagedRecord as error:
        raise UsageError(f"{error.place} is damaged ({error.why}); run the comparison again") from error
    origin = summary.made_from
    overrides = (*origin.overrides, *old_readings(stored))
    text = ScenarioText(origin.scenario, origin.scenario, source, stored.inputs(), overrides, allow_large=True)
    text = msgspec.structs.replace(text, stored_registers=stored.stored_registers())
    return again(
        load_stored(text, resolved_yaml),
        runs,
        cells=origin.cells,
        seeds=origin.seeds,
        signatures=origin.signatures,
        transport=origin.transport,
        strict=summary.strict,
        ended=summary.ended,
    )


class _StoredSummary(msgspec.Struct):
    schema: Literal["ipchain.comparison/1"]
    made_from: ComparedFrom
    runs_sha256: str
    left_over: int


def _replaces(new: ComparisonSummary, folder: Path) -> bool:
    """True if the folder holds the same comparison, or a subset of it."""
    kept = peek(folder, SUMMARY, _StoredSummary)
    if kept is None:
        return False
    ours, theirs = new.made_from, kept.made_from
    less = msgspec.structs.replace(ours, cells=theirs.cells, seeds=theirs.seeds)
    if less != theirs or not set(theirs.cells) <= set(ours.cells) or not set(theirs.seeds) <= set(ours.seeds):
        return False
    more = set(theirs.cells) < set(ours.cells) or set(theirs.seeds) < set(ours.seeds)
    return kept.left_over > 0 or (new.left_over == 0 and (more or kept.runs_sha256 == new.runs_sha256))


def _kept_runs(comparison: Comparison, kept: Path | None) -> set[tuple[str, int]]:
    if kept is None:
        return set()
    return {(run.cell, run.seed) for run in comparison.runs if (kept / run.cell / f"seed-{run.seed:02d}").is_dir()}


def _result_files(shown: ComparisonShown) -> Contents:
    """The files with the results: summaries, page and page data."""
    sheet = sheet_of(shown, shown.language)
    yield PAGE, (sheet_page(sheet, shown.language, shown.writer),)
    for name, figure in sheet_figures(sheet, shown.language):
        yield f"data/{name}", (figure,)
    yield SUMMARY, (as_json(shown.summary),)
    yield "summary.md", (comparison_sheet(shown.summary, shown.command).encode(),)
    yield SHOWN, (as_json(shown, indented=False),)


def _advice_files(shown: ComparisonShown, advice: Advice) -> Contents:
    """The same for advice, whose sheet is the page."""
    yield from ((name, (content,)) for name, content in advice_files(advice, shown.language))
    yield SUMMARY, (as_json(shown.summary),)
    yield SHOWN, (as_json(shown, indented=False),)


def _files(comparison: Comparison, shown: ComparisonShown, kept: Path | None, advice: Advice | None) -> Contents:
    scenario = comparison.scenario
    file = PurePath(scenario.path).name
    yield from _result_files(shown) if advice is None else _advice_files(shown, advice)
    yield "junit.xml", (junit_of(shown.summary, advice, file, shown.command),)
    yield from scenario_files(scenario, dump_resolved_yaml(scenario).encode())
    for table in comparison_tables(comparison):
        yield f"data/{table.name}.csv", (as_csv(table),)
    yield RECORDS, (_record(run) for run in comparison.runs)
    for name, cell in comparison.cells.items():
        yield f"{name}/scenario.resolved.yaml", (dump_resolved_yaml(cell).encode(),)
    if kept is not None:
        for path in sorted(path for path in kept.rglob("*") if path.is_file()):
            yield path.relative_to(kept).as_posix(), pieces(path)


def _record(run: FinishedRun) -> bytes:
    return line_of(f"{run.cell}/{run.seed}", run)
