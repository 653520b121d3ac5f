"""`ipchain findings`: print what the shipped scenarios show, check it by playing, or write the briefing."""

import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, flag
from ipchain.cli.printer import Printer
from ipchain.cli.report import show
from ipchain.errors import UsageError
from ipchain.problems import truncate
from ipchain.report.document.blocks import Paragraph
from ipchain.report.document.terminal import BLANK
from ipchain.report.findings.briefing import briefing
from ipchain.report.findings.check import Checked, check, command_of
from ipchain.report.findings.file import Finding, shipped_findings
from ipchain.report.findings.shown import FindingShown, Shown, shown
from ipchain.report.folder import on_this_computer
from ipchain.report.page.words import Localizer
from ipchain.scenario.yaml.writing import one_line
from ipchain.sentences.catalogue import ENGLISH, Language, language_of
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

_say: Final = Section("terminal")


def findings(
    *which: Annotated[str, Parameter(help="Only these, by number or id, with their values and commands.")],
    checks: Annotated[
        bool, flag("--check", help="Play the runs, and compare every value with them. Takes about a minute.")
    ] = False,
    briefing_file: Annotated[
        Path | None, flag("--briefing", help="Write the briefing, two pages of A4, to this HTML file.")
    ] = None,
    lang: Annotated[str, flag("--lang", help="The language: en or zh.")] = ENGLISH,
    open_it: Annotated[bool, flag("--open", help="Open the briefing when it is written.")] = False,
    output: Output = PLAIN,
) -> Exit:
    """Print what the shipped scenarios show, check it by playing, or write the briefing."""
    language, chosen = language_of(lang), _chosen(which)
    if briefing_file is not None and which:
        raise UsageError("the briefing has all findings; leave out the numbers")
    if briefing_file is not None and briefing_file.suffix.lower() not in {".html", ".htm"}:
        name = truncate(briefing_file.stem or "briefing")
        raise UsageError(f"the briefing is an HTML file; name it {name}.html, and print it from a browser for a PDF")
    if open_it and briefing_file is None:
        raise UsageError("--open needs a file to open; add --briefing briefing.html")
    terminal, told = Printer(output, alone=True).terminal, shown(language)
    if checks:
        checked = check(list(chosen.values()), lambda runs: _announce(runs, output))
        if output.json:
            print_json(msgspec.json.encode(checked))
        terminal.draw(_check_lines(checked, chosen, quiet=output.quiet))
        if not all(one.holds for one in checked):
            return Exit.NOT_HELD
    if briefing_file is not None:
        with on_this_computer(briefing_file, "another file with --briefing"):
            briefing_file.write_bytes(briefing(language))
        terminal.draw([] if output.quiet else [Paragraph(escape_controls(str(briefing_file)))])
        if open_it:
            show(briefing_file)
    elif output.json and not checks:
        listed = (one for stream in told.streams for one in stream.findings if one.number in chosen)
        print_json(msgspec.json.encode([_as_data(one, chosen[one.number]) for one in listed]))
    elif not (checks or output.quiet):
        terminal.draw(_lines(told, chosen, language, is_whole=not which, has_values=bool(which or output.verbose)))
    return Exit.HELD


def _chosen(which: Sequence[str]) -> dict[int, Finding]:
    """By their numbers."""
    every = dict(enumerate(shipped_findings().findings, 1))
    numbers = {name: number for number, one in every.items() for name in (str(number), one.id)}
    for name in which:
        if name not in numbers:
            ids = ", ".join(one.id for one in every.values())
            raise UsageError(f"there is no finding '{truncate(name)}'; name 1 to {len(every)}, or one of {ids}")
    return {number: every[number] for number in sorted(map(numbers.__getitem__, which))} or every


def _announce(runs: int, output: Output) -> None:
    if not output.quiet:
        print(_say("findings-playing", count=runs), file=sys.stderr, flush=True)


def _check_lines(checked: Sequence[Checked], chosen: dict[int, Finding], *, quiet: bool) -> Iterator[Paragraph]:
    numbers = {one.id: number for number, one in chosen.items()}
    wrong = [one for one in checked if not one.holds]
    for one in wrong:
        number = numbers[one.finding]
        said = _say("findings-contradiction", number=number, name=one.name, stated=one.stated, found=one.found)
        yield Paragraph(said)
        if one.command:
            yield Paragraph(f"  {one.command}", "faint")
    if wrong:
        yield Paragraph(_say("findings-contradicted", wrong=len(wrong), count=len(checked)), "bad")
    elif not quiet:
        yield Paragraph(_say("findings-borne-out", count=len(checked)), "good")


def _lines(
    told: Shown, chosen: dict[int, Finding], language: Language, *, is_whole: bool, has_values: bool
) -> Iterator[Paragraph]:
    say = Localizer(language).say

    def labelled(key: str, text: str) -> Paragraph:
        return Paragraph(f"    {say(f'finding.{key}')}{say('language.space')}{text}")

    for stream in told.streams:
        if is_whole:
            yield Paragraph(stream.name, "faint")
        for one in (one for one in stream.findings if one.number in chosen):
            yield Paragraph(f"{one.number:2}. {one.claim}", "strong")
            yield Paragraph(f"    {one.evidence}")
            yield labelled("limit", one.limit)
            yield labelled("decide", one.decide)
            yield from (
                _value_lines(chosen[one.number]) if has_values else [labelled("scenarios", ", ".join(one.scenarios))]
            )
            yield BLANK
    if is_whole:
        yield Paragraph(told.not_shown_title, "strong")
        yield from (Paragraph(f"    {one}") for one in told.not_shown)
        yield from (BLANK, Paragraph(_say("findings-more"), "faint"))
    yield Paragraph(say("finding.simulated"), "faint")


def _value_lines(finding: Finding) -> Iterator[Paragraph]:
    """Each command, and below it the values that its runs give, as the file writes them."""
    for runs in finding.runs:
        yield Paragraph(f"    $ {command_of(runs)}")
        for name, value in runs.values.items():
            written = msgspec.to_builtins(value).items()
            how = {key: "true" if part is True else part for key, part in written if key != "is"}
            yield Paragraph(f"        {name} = {value.stated}   {one_line(how)}", "faint")
    for name, ratio in finding.ratios.items():
        yield Paragraph(f"    {name} = {ratio.stated}   {ratio.of} / {ratio.to}", "faint")


def _as_data(one: FindingShown, finding: Finding) -> dict[str, object]:
    commands = [command_of(runs) for runs in finding.runs]
    return {**msgspec.structs.asdict(one), "stream": finding.stream, "values": finding.stated, "commands": commands}
