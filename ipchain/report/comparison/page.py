"""A comparison as a sheet: its answer, the cells side by side, what the runs cannot tell, and folds with the rest.

Cells stand in the order of the file everywhere. Nothing is ranked, and no cell is called better.

Not here: what is said of checks (`page_checks`) and of figures (`page_figures`), and the look (`page.sheet`).
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Final

from ipchain.answers.layout import Explained
from ipchain.names import SECOND
from ipchain.report.charts.svg import width_of
from ipchain.report.comparison import page_checks, page_figures
from ipchain.report.comparison.answer import answer_of
from ipchain.report.comparison.data import ComparisonShown
from ipchain.report.comparison.summary import ComparisonAnswer, ComparisonSummary
from ipchain.report.data.localized import authors_text
from ipchain.report.document.blocks import (
    Block,
    Bullets,
    Code,
    Command,
    Content,
    Facts,
    Finding,
    Grid,
    GridRow,
    Heading,
    Paragraph,
    Table,
)
from ipchain.report.page.frame import AskedShown, PageSection, Top
from ipchain.report.page.setting import transport_key
from ipchain.report.page.sheet import Sheet, sheet_page
from ipchain.report.page.verdict import territorial
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.translation import translated

_ENDED: Final[Mapping[str, str]] = {
    "interrupted": "comparison.interrupted",
    "budget": "comparison.budget",
    "failed": "comparison.failed",
}
_ON_SCREEN: Final = ("only", "method", "setting")
_MOST_PRINTED_ROWS: Final = 60
"""These folds, and longer ones, are printed only if the reader opens them."""

_SENTENCE_END: Final = re.compile(r"(?<=\.) (?=[A-Z])|(?<=\u3002)(?=.)")
_MOST_UNKNOWN: Final = 5
_LONGEST_HEADLINE: Final = 70
"""In heights of its letters: about two lines."""


def comparison_page(shown: ComparisonShown, language: Language) -> bytes:
    """The page in UTF-8: the same bytes for the same comparison."""
    return sheet_page(sheet_of(shown, language), language, shown.writer)


def sheet_of(shown: ComparisonShown, language: Language) -> Sheet:
    """What the page shows."""
    words, summary = Localizer(language), shown.summary
    answer, origin = answer_of(summary), summary.made_from
    # The differences that are left open come first, and may be many.
    open_ones, unknown = answer.unknown[:-_MOST_UNKNOWN], answer.unknown[-_MOST_UNKNOWN:]
    differences = (*_differences(summary, answer, words), *_headed("comparison.ask-unknown", open_ones, words))
    folds: tuple[tuple[str, str, Iterable[Block]], ...] = (
        ("differences", "compared.title-differences", differences),
        ("figures", "comparison.title-figures", page_figures.fold(shown, words)),
        ("only", "comparison.title-only", page_figures.only(shown, words)),
        ("checks", "comparison.title-checks", page_checks.fold(shown, words)),
        ("broken", "comparison.title-seeds", page_checks.broken(shown, words)),
        ("method", "comparison.title-measured", _method(shown, words)),
        ("setting", "setting.title", _setting(shown, words)),
        ("reproduce", "comparison.title-reproduce", _reproduce(shown, words)),
    )
    return Sheet(
        top=_top(summary, answer, words),
        tables=(*page_figures.plots(shown, words), _grid(shown, words)),
        notes=((words.say("comparison.ask-caution"), shown.cautions), (words.say("comparison.ask-unknown"), unknown)),
        folds=[_fold(name, words.say(title), blocks) for name, title, blocks in folds],
        foot=words.say("comparison.made-by", version=origin.ipchain),
        sheet_head=f"{origin.scenario} · {summary.runs_sha256[:16]}",
        version=origin.ipchain,
    )


def _fold(name: str, title: str, content: Iterable[Block]) -> PageSection:
    blocks = tuple(content)
    rows = sum(len(block.rows) for block in blocks if isinstance(block, Table))
    return PageSection(name, title, blocks, on_paper=name not in _ON_SCREEN and rows <= _MOST_PRINTED_ROWS)


def _top(summary: ComparisonSummary, answer: ComparisonAnswer, words: Localizer) -> Top:
    questions, said = {one.question.en for one in summary.questions}, iter(answer.sentences)
    asked, told = [], []
    for one in said:
        if one.en in questions:
            parts = tuple(LocalizedText(part) for part in _SENTENCE_END.split(words.said(next(said))))
            asked.append(AskedShown(Explained(one, parts, (), (), (), ()), "", ()))
        else:
            told.append(_without_doubt(words.said(one), summary, words))
    (first, doubt), *others = [("", ""), *told] if answer.sentences[0].en in questions else told
    lines = [(words.say("comparison.how-sure"), doubt)]
    lines += ((words.say("comparison.also"), words.sentences(*one)) for one in others)
    holding, total = sum(cell.verdict == "holds" for cell in summary.cells), len(summary.cells)
    if answer.register != "whole" or summary.verdict == "does-not-hold":
        lines.append((words.say("verdict.expected"), words.say("compared.met", count=holding, total=total)))
    lines.append((words.say("verdict.note"), words.sentences(*_remarks(summary, words))))
    return Top(
        tab=f"{answer.tab(words.language)} · {translated(summary.title, words.language)}",
        question=summary.title,
        answer=_headline(first),
        asked=asked,
        lines=[(label, text) for label, text in lines if text],
        is_alarm=answer.register != "whole",
        banner="" if summary.made_from.transport == "simulated" else words.say("page.live"),
    )


def _headline(said: str) -> tuple[str, ...]:
    """A long answer in two parts, of which the second is set smaller. The first has the clauses that fit."""
    ends = [*(found.end() for found in re.finditer(r"[:;] |[\uff1a\uff1b]", said)), len(said)]
    end = max((end for end in ends if width_of(said[:end], 1) <= _LONGEST_HEADLINE), default=ends[0])
    return tuple(filter(None, (said[:end].rstrip(), said[end:])))


def _without_doubt(said: str, summary: ComparisonSummary, words: Localizer) -> tuple[str, str]:
    """A sentence, and the remark at its end that it may be chance."""
    changes = (*(one.change for one in summary.only), *(one for told in summary.figures for one in told.differences))
    doubts = (words.say("compared.doubt", seeds=seeds) for seeds in sorted({one.pairs for one in changes}))
    doubt = next(filter(said.endswith, doubts), "")
    return said.removesuffix(doubt).rstrip(), doubt


def _remarks(summary: ComparisonSummary, words: Localizer) -> Iterator[str]:
    if summary.ended in _ENDED:
        yield words.say(_ENDED[summary.ended])
    if summary.left_over:
        yield words.say("comparison.left-over", count=summary.left_over, total=summary.runs + summary.left_over)
    if summary.strict:
        yield words.say("verdict.strict")
    yield from territorial(summary.note, words)


def _grid(shown: ComparisonShown, words: Localizer) -> Grid:
    summary = shown.summary
    figures, note = page_figures.columns(shown, words)
    columns = (*page_checks.columns(shown, words), *figures)
    rows = [
        GridRow(
            name,
            [results[cell] for _, results in columns],
            words.say("comparison.baseline") if cell == summary.baseline and len(summary.cells) > 1 else "",
        )
        for cell, name in page_figures.cell_names(summary, words).items()
    ]
    axes = words.say("comparison.rows", axes=" · ".join(axis.key for axis in summary.axes))
    return Grid("cells", words.say("comparison.title"), [one for one, _ in columns], rows, words.sentences(axes, note))


def _differences(summary: ComparisonSummary, answer: ComparisonAnswer, words: Localizer) -> Iterator[Block]:
    """The sentence of each pair of variants, unless it stands at the top."""
    told = [
        _without_doubt(words.said(one), summary, words) for one in answer.differences if one not in answer.sentences
    ]
    if told:
        yield Finding(words.say("comparison.differences-lead", count=len(told)))
    if sure := [said for said, doubt in told if not doubt]:
        yield Bullets(sure)
    yield from _headed("comparison.perhaps", [said for said, doubt in told if doubt], words)


def _headed(key: str, items: Sequence[Content], words: Localizer) -> tuple[Block, ...]:
    return (Heading(words.say(key)), Bullets(items)) if items else ()


def _method(shown: ComparisonShown, words: Localizer) -> tuple[Block, ...]:
    summary = shown.summary
    assumptions = (
        words.say("comparison.rests-interval", sure=words.share(Fraction(str(summary.confidence)))),
        *map(words.say, ("comparison.rests-seeds", "comparison.rests-test", "comparison.rests-bounds")),
        *_warm_up(summary, words),
        *map(words.say, ("comparison.rests-not-modelled", "comparison.rests-order")),
    )
    cells: dict[str, list[str]] = {}
    for cell, name in page_figures.cell_names(summary, words).items():
        cells.setdefault(words.said(shown.withstands[cell]), []).append(name)
    return (
        Finding(words.say("comparison.rests-unit")),
        Bullets(assumptions),
        Heading(words.say("comparison.head-withstands")),
        Facts([(page_checks.some(names, len(summary.cells), words), said) for said, names in cells.items()], "rows"),
    )


def _warm_up(summary: ComparisonSummary, words: Localizer) -> Iterator[str]:
    found = summary.warm_up
    if found.stated_us is not None:
        yield words.say("comparison.warm-up-stated", length=words.length(found.stated_us))
        return
    looked_for = found.settled + found.unsettled
    if not looked_for:
        yield words.say("comparison.warm-up-none")
    if found.settled:
        least, greatest = words.number(found.least_us // SECOND), words.number(found.greatest_us // SECOND)
        yield words.say("comparison.warm-up-found", least=least, greatest=greatest)
    if found.unsettled:
        yield words.say("comparison.warm-up-unsettled", count=found.unsettled, total=looked_for)


def _setting(shown: ComparisonShown, words: Localizer) -> tuple[Block, ...]:
    summary, origin = shown.summary, shown.summary.made_from
    facts = (
        *((words.say("comparison.fact-axis", axis=axis.key), words.list(axis.variants)) for axis in summary.axes),
        (words.say("page.fact-date"), words.date(date.fromisoformat(shown.calendar))),
        (words.say("page.fact-transport"), words.say(transport_key(origin.transport))),
        (words.say("page.fact-overrides"), " · ".join(origin.overrides)),
    )
    digests = (
        (words.say("comparison.hash-runs"), Code(summary.runs_sha256, "hash")),
        (words.say("comparison.hash-file"), Code(origin.scenario_sha256, "hash")),
        (words.say("comparison.hash-resolved"), Code(origin.resolved_sha256, "hash")),
    )
    files = (
        (Code("data/runs.csv"), words.say("comparison.file-runs")),
        (Code("data/expectations.csv"), words.say("comparison.file-expectations")),
        (Code("data/records.jsonl"), words.say("comparison.file-records")),
        (Code("summary.json"), words.say("comparison.file-summary")),
        (Code("scenario.resolved.yaml"), words.say("comparison.file-resolved")),
    )
    return (
        Finding(origin.scenario),
        Paragraph(summary.description and authors_text(summary.description)),
        Facts([fact for fact in facts if fact[1]], "facts"),
        Heading(words.say("comparison.hashes-caption")),
        Facts(digests, "rows"),
        Heading(words.say("comparison.files-caption")),
        Facts(files, "rows"),
    )


def _reproduce(shown: ComparisonShown, words: Localizer) -> tuple[Block, ...]:
    seeds = page_checks.seeds_named(shown.summary.made_from.seeds, words)
    played = words.say("comparison.played", runs=shown.summary.runs, seeds=seeds)
    return Finding(played), Command(shown.command, "reproduce-heading")
