"""The harmonisation table in `ipchain findings`: as lines for the terminal, and as files."""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from ipchain.cli.messages import print_message
from ipchain.foundation.user_files import Output, recognise, write_files, write_with_backup
from ipchain.report.document.blocks import Paragraph
from ipchain.report.document.terminal import BLANK
from ipchain.report.page.words import Localizer
from ipchain.scenario.describing.portable import make_portable
from ipchain.sentences.catalogue import Language
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.findings.harmonisation.search import HarmonisationTable
from ipchain.tools.findings.harmonisation.texts import (
    LocalizedCell,
    LocalizedTable,
    encode_table_as_tsv,
    localize_table,
)
from ipchain.tools.findings.terminal import INDENT, align_columns

_ALTERNATIVE: Final = "another folder with --table"


def describe_table_file(folder: Path) -> Output:
    """Describe the TSV file in this folder, which is created if its parent exists."""
    is_own = recognise(r"\A(Office\tTerritory|主管局\t法域)\t")
    has_parent = folder.parent.is_dir()
    return Output(folder / "harmonisation.tsv", _ALTERNATIVE, is_own, follows_link=False, creates_folder=has_parent)


def save_table(table: HarmonisationTable, language: Language, folder: Path, *, force: bool = False) -> None:
    """Write the TSV file, and the scenario of each cell. A scenario that differs is kept under another name."""
    write_files({describe_table_file(folder): encode_table_as_tsv(table, language)}, force=force)
    for cell in _list_cells(localize_table(table, language)):
        output = Output(folder / f"{cell.name}.ipchain.yaml", _ALTERNATIVE, follows_link=False)
        if note := write_with_backup(output, make_portable(cell.scenario).encode()):
            print_message(escape_controls(note))


def describe_table(table: LocalizedTable, language: Language, *, with_cells: bool) -> Iterator[Paragraph]:
    """Yield the finding. `with_cells` adds each cell's rules and trials, and lists the unverified rules."""
    words = Localizer(language)
    yield Paragraph(f"{table.number:2}. {words.sentences(table.question, table.headline)}", "strong")
    yield from (Paragraph(f"{INDENT}{table.definition}"), BLANK)

    legend_rows = []
    for entry in table.legend:
        first_line, *other_lines = entry.lines
        legend_rows.append((str(entry.count), entry.label, first_line))
        legend_rows += (("", "", line) for line in other_lines)
    yield from (*map(Paragraph, align_columns(legend_rows)), BLANK)

    yield from _format_grid(table)
    yield from (Paragraph(f"{INDENT}{table.key}", "faint"), Paragraph(f"{INDENT}{table.method}", "faint"), BLANK)

    for note in (table.madrid, table.risks, table.unverified):
        yield from (Paragraph(f"{INDENT}{note.title}", "strong"), Paragraph(f"{INDENT}{note.text}"))
    if with_cells:
        yield from (Paragraph(f"{INDENT}  {rule}") for rule in table.unverified_rules)
    yield from (Paragraph(f"{INDENT}{table.caveat}", "doubt"), BLANK)

    if with_cells:
        for cell in _list_cells(table):
            yield from _describe_cell(cell)
    else:
        yield Paragraph(words.say("harmonisation.more"), "faint")


def _format_grid(table: LocalizedTable) -> Iterator[Paragraph]:
    """Yield a row for each territory, below two heading rows: the kinds of right, and the dealings of each kind."""
    kind_headings = [""]
    dealing_headings = [""]
    for kind in table.kinds:
        for dealing in table.dealings:
            kind_headings.append(kind if dealing == table.dealings[0] else "")
            dealing_headings.append(dealing)
    headings = [tuple(kind_headings), tuple(dealing_headings)]

    rows = []
    for row in table.rows:
        labels = [cell.label if cell else "\N{EN DASH}" for cell in row.cells]
        rows.append((row.territory, *labels))

    for index, line in enumerate(align_columns([*headings, *rows])):
        yield Paragraph(line, "faint" if index < len(headings) else "")


def _list_cells(table: LocalizedTable) -> list[LocalizedCell]:
    return [cell for row in table.rows for cell in row.cells if cell]


def _describe_cell(cell: LocalizedCell) -> Iterator[Paragraph]:
    yield Paragraph(f"{INDENT}{cell.title} ({cell.name})  {cell.label}", "strong")
    for rule in cell.rules:
        yield Paragraph(f"{INDENT}{rule.text}{'*' if rule.doubt else ''}")
    yield from map(Paragraph, align_columns([(trial.label, trial.outcome) for trial in cell.trials]))
    yield from (Paragraph(f"{INDENT}{line}") for line in (cell.missing, cell.madrid) if line)
    yield BLANK
