"""A comparison on a terminal: the answer, the cells, what differs and what is not known; tables on request."""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from ipchain.answers.model import RegisterState
from ipchain.experiment.plan import PlannedComparison
from ipchain.names import Micros
from ipchain.report.comparison.answer import answer_of, registers_of
from ipchain.report.comparison.summary import CheckTold, ComparisonSummary, FigureTold
from ipchain.report.comparison.wording import (
    assumptions,
    cells_told,
    count_of,
    difference_row,
    figure_row,
    verdict_word,
)
from ipchain.report.document.blocks import Block, Paragraph, Table
from ipchain.report.document.terminal import BLANK, Tone, labelled
from ipchain.report.markdown import VERDICTS
from ipchain.report.summary import VerdictWord
from ipchain.report.terminal import TONES
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import wall
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

say: Final = Section("terminal")

_ENDED = {
    "interrupted": say("comparison-interrupted"),
    "budget": say("comparison-budget"),
    "failed": say("comparison-failed"),
}


def header(planned: PlannedComparison, version: str, how: str) -> Paragraph:
    """What is compared. `how` its runs are played: simulated, or live."""
    parts = [
        f"ipchain {version}",
        how,
        planned.scenario.name,
        format_count(len(planned.cells), "cell"),
        format_count(len(planned.seeds), "seed"),
        format_count(planned.runs, "run"),
        *planned.selection.overrides,
    ]
    return Paragraph(" · ".join(parts), "strong")


def answer_lines(summary: ComparisonSummary) -> Iterator[Block]:
    """The first lines: what the runs showed. Questions and their answers have a line each."""
    answer, questions = answer_of(summary), {one.question.en for one in summary.questions}
    for place, said in enumerate([one.en for one in answer.sentences] if questions else [answer.text()]):
        yield Paragraph(said, "" if said in questions else "strong" if place or answer.register == "whole" else "bad")


def comparison_lines(
    summary: ComparisonSummary, *, made: int, took_us: Micros, verbose: int, tables: bool = False
) -> Iterator[Block]:
    """Cells, checks and differences. `made` runs were played now, the others were there already."""
    there = summary.runs - made
    text = f"  played    {format_count(made, 'run')} in {wall(took_us)}"
    yield Paragraph(f"{text}, {there} were there already" if there else text, "faint")
    yield BLANK
    yield from _cells(summary)
    yield BLANK
    yield from _checks(summary, verbose=verbose)
    if tables or verbose:
        yield from figure_lines(summary.figures, summary.baseline, summary.confidence)
    for sentence in assumptions(summary) if tables or verbose else dict.fromkeys(c.caution for c in summary.cells):
        yield Paragraph(f"  {sentence}", "faint")
    yield Paragraph(f"  {summary.note}", "faint")
    if summary.ended in _ENDED:
        yield Paragraph(f"  {_ENDED[summary.ended]}", "doubt")
    yield BLANK
    answer = answer_of(summary)
    yield from (Paragraph(f"  {one.en}") for one in answer.differences if one not in answer.sentences)
    if answer.unknown:
        yield Paragraph("  " + say("not-known"), "doubt")
    yield from (Paragraph(f"    {one.en}") for one in answer.unknown)
    if summary.figures and not (tables or verbose):
        yield Paragraph("  " + say("more-tables"), "faint")
    yield BLANK


def figure_lines(figures: Iterable[FigureTold], baseline: str, confidence: float) -> Iterator[Block]:
    """Every figure with a row for each cell, and the differences to the baseline below."""
    for figure in figures:
        yield labelled(f"  {figure.name}", "strong", "", f"  {figure.definition}")
        sure = f"{100 * confidence:g} % interval"
        head = ("cell", "runs", "mean", sure, "median", "least to greatest")
        yield Table(head, [figure_row(figure, cell) for cell in figure.cells])
        if figure.differences:
            less = (f"less {baseline}", "pairs", "difference", sure, "p, adjusted")
            yield Table(less, [difference_row(figure, one) for one in figure.differences])
        yield BLANK


def conclusion(summary: ComparisonSummary, folder: Path, reproduce: str, code: int) -> Iterator[Block]:
    """The last lines: the verdict over all cells, where to read on, how to do it again."""
    left = f"; {summary.left_over} of {summary.left_over + summary.runs} runs never made" if summary.left_over else ""
    said = f"  {cells_told(summary)}{left} · {folder / 'report.html'}"
    word, tone = _word(summary.verdict, answer_of(summary).register)
    yield labelled(f"  {word:<14}", tone, said)
    yield Paragraph(f"  Reproduce: {reproduce}        exit {code}")


def broken_line(summary: ComparisonSummary) -> tuple[Block, ...]:
    """The very last line of a command, if the register did not stay whole: the exit code may be 0 all the same."""
    answer = answer_of(summary)
    if answer.register == "whole":
        return ()
    said = f"  {summary.made_from.scenario}: {answer.sentences[0].en}"
    return (labelled(f"  {answer.register.upper():<14}", "bad", said),)


def _word(verdict: VerdictWord, register: RegisterState) -> tuple[str, Tone]:
    """A broken register is never shown as success, even if the file expected it."""
    return verdict_word(verdict, register), TONES[verdict] if register == "whole" else "bad"


def _cells(summary: ComparisonSummary) -> Iterator[Block]:
    registers = registers_of(summary)
    width = max(len(cell.name) for cell in summary.cells)
    for cell in summary.cells:
        total = cell.runs + cell.left_over
        word, tone = _word(cell.verdict, registers[cell.name])
        mark = "  baseline" if cell.name == summary.baseline else ""
        runs = "run holds" if total == 1 else "runs hold"
        if registers[cell.name] != "whole":
            runs = say("runs-meet", total=total)
        text = f"  {escape_controls(cell.name):<{width}}  {cell.holding} of {total} {runs}"
        left = f", {cell.left_over} never played" if cell.left_over else ""
        broken = summary.broken_in(cell)
        but = "; " + say("broke", checks=", ".join(broken)) if broken else ""
        but += "; " + say("runs-stalled", count=cell.stalled) if cell.stalled else ""
        but += "; " + say("runs-overloaded", count=cell.overload.runs) if cell.overload else ""
        yield labelled(f"  {word:<14}", tone, f"{text}{left}{but}", mark)


def _checks(summary: ComparisonSummary, *, verbose: int) -> Iterator[Block]:
    """What does not hold or was not tested, cell by cell; the rest by number."""
    silent = waiting = 0
    for check in summary.checks:
        if not verbose and _only_waits(check):
            waiting += 1
            continue
        shown = [part for part in check.cells if verbose or part.verdict != "holds"]
        if check.built_in and not verbose:
            shown = [part for part in shown if part.verdict == "does-not-hold" or part.left_over or part.untested]
        if not shown:
            silent += check.verdict == "holds"
            continue
        yield from _check(check, whole=len(shown) == len(check.cells))
        for part in shown:
            word = f"    {VERDICTS[part.verdict]:<14}"
            yield labelled(word, TONES[part.verdict], f"  {part.cell}: {count_of(check, part)}")
            if part.example:
                yield Paragraph(f"                    {part.example}", "faint")
    if waiting:
        text = f"  {format_count(waiting, 'check')}: nothing broke, and runs were never played"
        yield labelled("  NOT TESTED    ", "doubt", "", text)
    if silent:
        other = "other " if any(map(summary.broken_in, summary.cells)) else ""
        yield labelled("  HOLDS         ", "good", "", f"  {format_count(silent, other + 'check')} in every cell")
    yield BLANK


def _only_waits(check: CheckTold) -> bool:
    """True if the only gaps are runs that were never made."""
    return any(part.left_over for part in check.cells) and not any(part.broke or part.untested for part in check.cells)


def _check(check: CheckTold, *, whole: bool) -> Iterator[Block]:
    mark = " (should)" if not check.needed else ""
    runs = f", in {check.runs} of its runs" if check.runs != "all" else ""
    line = f"  line {check.line}" if check.line else ""
    tone = TONES[check.verdict] if whole else ""
    yield labelled(f"  {check.id}{mark}", tone, f"  {check.required}{runs}", line)
