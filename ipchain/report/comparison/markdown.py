"""`summary.md` of a comparison: the same as on the terminal, for an e-mail or a pull request."""

from collections.abc import Iterator
from typing import Final

from ipchain.answers.model import RegisterState
from ipchain.report.comparison.answer import answer_of, registers_of
from ipchain.report.comparison.summary import CellTold, ComparisonSummary
from ipchain.report.comparison.wording import (
    assumptions,
    cells_told,
    change,
    count_of,
    difference_row,
    figure_row,
    interval,
    verdict_word,
)
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Bullets,
    Code,
    Command,
    Heading,
    Lines,
    Paragraph,
    Strong,
    Table,
    Verbatim,
)
from ipchain.report.document.markdown import as_markdown
from ipchain.report.markdown import VERDICTS
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")


def comparison_sheet(summary: ComparisonSummary, reproduce: str) -> str:
    """The comparison as Markdown, one sentence per line."""
    return as_markdown(_blocks(summary, reproduce))


def _blocks(summary: ComparisonSummary, reproduce: str) -> Iterator[Block]:
    answer, registers, origin = answer_of(summary), registers_of(summary), summary.made_from
    yield Heading(summary.title, level=1)
    yield Lines([Strong(sentence.en) for sentence in answer.sentences])
    verdict = Strong(verdict_word(summary.verdict, answer.register)), f": {cells_told(summary)}."
    left_over = say("left-over", count=summary.left_over, total=summary.left_over + summary.runs)
    yield Lines((verdict, Verbatim(summary.note), Verbatim(left_over) if summary.left_over else ""))
    yield Paragraph(AuthorText(summary.description))
    for title, sentences in (("What differs", answer.differences), ("What is not known yet", answer.unknown)):
        if sentences:
            yield Heading(title, level=2)
            yield Bullets([sentence.en for sentence in sentences])
    yield Heading("Cells", level=2)
    rows = [
        (
            cell.name,
            _verdict(summary, cell, registers[cell.name]),
            f"{cell.holding} of {cell.runs + cell.left_over}",
            cell.promise,
        )
        for cell in summary.cells
    ]
    yield Table(("Cell", "Verdict", "Runs that hold", "What the model withstands"), rows)
    yield Heading("Checks", level=2)
    counts = [
        (
            f"{VERDICTS[part.verdict]}{'' if check.needed else ' (should)'}",
            check.id,
            part.cell,
            count_of(check, part),
            check.required,
        )
        for check in summary.checks
        for part in check.cells
    ]
    yield Table(("Verdict", "Check", "Cell", "Observed", "Required"), counts)
    yield from _figures(summary)
    yield Heading("What these figures rest on", level=2)
    yield Bullets(tuple(assumptions(summary)))
    yield Heading("How to reproduce this comparison", level=2)
    yield Command(reproduce)
    hashes = ("runs ", Code(summary.runs_sha256)), ("scenario file ", Code(origin.scenario_sha256))
    yield Bullets((f"ipchain {origin.ipchain}", *hashes))


def _verdict(summary: ComparisonSummary, cell: CellTold, register: RegisterState) -> str:
    broken = summary.broken_in(cell)
    but = "; " + say("broke", checks=", ".join(broken)) if broken else ""
    return f"{verdict_word(cell.verdict, register)}{but}"


def _figures(summary: ComparisonSummary) -> Iterator[Block]:
    sure = f"{100 * summary.confidence:g} % interval"
    for figure in summary.figures:
        yield Heading(figure.name, level=2)
        yield Paragraph(figure.definition)
        rows = [
            (*figure_row(figure, cell), "" if cell.more_runs is None else str(cell.more_runs)) for cell in figure.cells
        ]
        yield Table(("Cell", "Runs", "Mean", sure, "Median", "Least to greatest", "More runs for 5 %"), rows)
        if figure.differences:
            differences = [difference_row(figure, one) for one in figure.differences]
            yield Table((f"Less {summary.baseline}", "Pairs", "Difference", sure, "p, adjusted"), differences)
        changes = [
            (
                f"{one.axis}: {one.before} to {one.after}",
                ", ".join(one.same.values()),
                "" if one.change.mean.value is None else change(one.change.mean.value, figure.unit),
                interval(one.change.mean, figure.unit, signed=True),
            )
            for one in summary.only
            if one.figure == figure.name
        ]
        if changes:
            yield Table(("When only this changes", "and this stays", "Change", sure), changes)
