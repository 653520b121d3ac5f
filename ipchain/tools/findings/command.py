"""`ipchain findings`: print the findings of the shipped scenarios, verify them by rerunning, or write the briefing."""

import sys
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Final

import msgspec

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import OutputOptions
from ipchain.cli.results.report import open_in_browser
from ipchain.cli.running.printer import RunPrinter
from ipchain.errors import UsageError
from ipchain.foundation.user_files import Output, check_outputs, recognise, write_files
from ipchain.problems import truncate
from ipchain.report.document.blocks import Paragraph
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import parse_language
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.findings.briefing import render_briefing
from ipchain.tools.findings.check import CheckedValue, check_findings, check_variations
from ipchain.tools.findings.file import HARMONISATION, HARMONISATION_NUMBER, Finding, load_shipped_findings
from ipchain.tools.findings.harmonisation.command import describe_table, describe_table_file, save_table
from ipchain.tools.findings.harmonisation.search import HarmonisationTable, compute_shipped_table
from ipchain.tools.findings.harmonisation.texts import localize_table
from ipchain.tools.findings.runs import list_commands
from ipchain.tools.findings.shown import LocalizedFinding, localize_findings
from ipchain.tools.findings.terminal import describe_findings

_say: Final = Section("terminal")
_MAX_VARIATIONS: Final = 200
"""All runs are loaded before the first begins, so that a mistake in the file shows at once."""
_is_briefing: Final = recognise(r"(?s)\A<!doctype html>.* · ipchain</title>.*<article id=")


def present_findings(
    which: Sequence[str],
    *,
    checks: bool,
    variation_count: int | None,
    briefing_file: Path | None,
    table_folder: Path | None,
    lang: str,
    open_it: bool,
    force: bool,
    output: OutputOptions,
) -> Exit:
    """Print what the shipped scenarios show, verify it by rerunning them, or write the briefing."""
    language = parse_language(lang)
    selected = _select_findings(which)
    is_table_named = not _list_table_names().isdisjoint(which)
    is_verifying = checks or variation_count is not None
    if is_verifying and is_table_named:
        option = "--check" if checks else "--vary"
        raise UsageError(f"the harmonisation table is computed from runs whenever it is shown; leave out {option}")
    if variation_count is not None and not 1 <= variation_count <= _MAX_VARIATIONS:
        raise UsageError(f"--vary takes a number from 1 to {_MAX_VARIATIONS}, such as 20")
    if briefing_file is not None and which:
        raise UsageError("the briefing has its own selection of findings; leave out the numbers")
    if briefing_file is not None and briefing_file.suffix.lower() not in {".html", ".htm"}:
        name = truncate(briefing_file.stem or "briefing")
        raise UsageError(f"the briefing is an HTML file; name it {name}.html, and print it from a browser for a PDF")
    if open_it and briefing_file is None:
        raise UsageError("--open needs a file to open; add --briefing briefing.html")
    table_file = describe_table_file(table_folder) if table_folder else None
    briefing = None
    if briefing_file is not None:
        briefing = Output(briefing_file, "another file with --briefing", _is_briefing, creates_folder=False)
    check_outputs(filter(None, (table_file, briefing)), force=force)

    terminal = RunPrinter(output, alone=True).terminal
    localized = localize_findings(language)
    if is_verifying:
        announce = partial(_announce_runs, output=output)
        results = check_findings(list(selected.values()), announce) if checks else []
        if variation_count:
            results += check_variations(list(selected.values()), variation_count, announce)
        if output.json:
            print_json(msgspec.json.encode(results))
        terminal.print_blocks(_describe_checks(results, selected, quiet=output.quiet))
        if not all(result.holds for result in results):
            return Exit.FAILURE

    if table_folder is not None:
        save_table(_compute_table(output), language, table_folder, force=force)
        terminal.print_blocks([] if output.quiet else [Paragraph(escape_controls(str(table_folder)))])

    if briefing is not None:
        write_files({briefing: render_briefing(language, table=_compute_table(output))}, force=force)
        terminal.print_blocks([] if output.quiet else [Paragraph(escape_controls(str(briefing.path)))])
        if open_it:
            open_in_browser(briefing.path)
    if is_verifying or briefing_file is not None or table_folder is not None:
        return Exit.SUCCESS

    table = localize_table(_compute_table(output), language) if is_table_named else None
    if output.json:
        texts = (text for stream in localized.streams for text in stream.findings if text.number in selected)
        objects: list[object] = [_build_json_object(text, selected[text.number]) for text in texts]
        print_json(msgspec.json.encode([*objects, table] if table else objects))
    elif not output.quiet:
        with_values = bool(which or output.verbose)
        terminal.print_blocks(
            describe_findings(localized, selected, language, is_full_list=not which, with_values=with_values)
        )
        if not which:
            terminal.print_blocks([Paragraph(_say("findings-more"), "faint")])
        if table:
            terminal.print_blocks(describe_table(table, language, with_cells=bool(output.verbose)))
        terminal.print_blocks([Paragraph(Localizer(language).say("finding.simulated"), "faint")])
    return Exit.SUCCESS


def _list_table_names() -> set[str]:
    return {HARMONISATION, str(HARMONISATION_NUMBER)}


def _compute_table(output: OutputOptions) -> HarmonisationTable:
    if not output.quiet:
        print(_say("findings-computing"), file=sys.stderr, flush=True)
    return compute_shipped_table()


def _select_findings(names: Sequence[str]) -> dict[int, Finding]:
    """Return the file's findings with these numbers or ids, keyed by number. Without names, return all."""
    shipped = load_shipped_findings()
    all_findings = {shipped.numbers[finding.id]: finding for finding in shipped.findings}
    if not names:
        return all_findings

    numbers_by_name = {name: number for number, finding in all_findings.items() for name in (str(number), finding.id)}
    names = [name for name in names if name not in _list_table_names()]
    for name in names:
        if name not in numbers_by_name:
            ids = ", ".join((*(finding.id for finding in all_findings.values()), HARMONISATION))
            raise UsageError(f"there is no finding '{truncate(name)}'; name 1 to {shipped.total}, or one of {ids}")

    numbers = sorted(numbers_by_name[name] for name in names)
    return {number: all_findings[number] for number in numbers}


def _announce_runs(run_count: int, output: OutputOptions) -> None:
    if not output.quiet:
        print(_say("findings-playing", count=run_count), file=sys.stderr, flush=True)


def _describe_checks(
    results: Sequence[CheckedValue], selected: dict[int, Finding], *, quiet: bool
) -> Iterator[Paragraph]:
    numbers_by_id = {finding.id: number for number, finding in selected.items()}
    failures = [result for result in results if not result.holds]
    for failure in failures:
        number = numbers_by_id[failure.finding]
        yield Paragraph(
            _say("findings-contradiction", number=number, name=failure.name, stated=failure.stated, found=failure.found)
        )
        if failure.command:
            yield Paragraph(f"  {failure.command}", "faint")

    if failures:
        yield Paragraph(_say("findings-contradicted", wrong=len(failures), count=len(results)), "bad")
    elif not quiet:
        yield Paragraph(_say("findings-borne-out", count=len(results)), "good")


def _build_json_object(text: LocalizedFinding, finding: Finding) -> dict[str, object]:
    commands = [command for runs in finding.runs for command in list_commands(runs)]
    return {
        **msgspec.structs.asdict(text),
        "stream": finding.stream,
        "values": finding.stated_values,
        "commands": commands,
    }
