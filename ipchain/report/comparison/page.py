"""Builds the HTML page of a comparison: its answer, a grid of the cells, caveats, and collapsible sections of details.

A cell is one combination of variants. Cells always appear in the order of the scenario file: nothing is ranked, and no
cell is called better.

`page_checks` builds the parts on checks, `page_figures` those on metrics, and `page.sheet` does the layout.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from typing import Final

from ipchain.answers.layout import QuestionLayout
from ipchain.metrics.bootstrap import ORDER_STATISTICS
from ipchain.report.charts.svg import estimate_text_width
from ipchain.report.comparison import page_checks, page_figures
from ipchain.report.comparison.answer import build_comparison_answer
from ipchain.report.comparison.data import ComparisonPageData
from ipchain.report.comparison.interval_methods import BOOTSTRAP, describe_student_t, find_interval_methods
from ipchain.report.comparison.legal_content import has_legal_results
from ipchain.report.comparison.overview import build_answer_columns, describe_column_estimators, select_column_metrics
from ipchain.report.comparison.qualifications import build_request_columns, describe_qualifications
from ipchain.report.comparison.summary import ComparisonAnswer, ComparisonSummary
from ipchain.report.comparison.variants import VariantNamer
from ipchain.report.comparison.wording import describe_holm_families, describe_outlier_rule, describe_window
from ipchain.report.data.localized import wrap_author_text
from ipchain.report.document.blocks import (
    Block,
    BulletList,
    Code,
    ComparisonGrid,
    Content,
    DescriptionList,
    GridRow,
    Heading,
    Paragraph,
    SectionFinding,
    ShellCommand,
    Table,
)
from ipchain.report.page.frame import HeaderQuestion, PageHeader, PageSection
from ipchain.report.page.setting import choose_transport_key
from ipchain.report.page.sheet import SheetPage, render_sheet_page
from ipchain.report.page.verdict import choose_banner, translate_territorial_note
from ipchain.report.page.words import Localizer
from ipchain.scenario.reading.translation import respell_override
from ipchain.sentences.catalogue import Language
from ipchain.sentences.translation import translate_text

_EARLY_END_KEYS: Final[Mapping[str, str]] = {
    "interrupted": "comparison.interrupted",
    "budget": "comparison.budget",
    "failed": "comparison.failed",
}

# These sections, and those with more rows than this, are printed only if the reader has opened them.
_SCREEN_ONLY_SECTIONS: Final = ("only", "method", "setting")
_MAX_PRINTED_ROWS: Final = 60

_CLAUSE_END: Final = re.compile(r"[:;] |[\uff1a\uff1b]")
_MAX_VISIBLE_CAVEATS: Final = 5
_MAX_HEADLINE_WIDTH_EM: Final = 70
"""About two lines."""


def render_comparison_page(page_data: ComparisonPageData, language: Language) -> bytes:
    """Render the page in UTF-8. The same comparison always gives the same bytes."""
    return render_sheet_page(build_comparison_sheet(page_data, language), language, page_data.writer)


def build_comparison_sheet(page_data: ComparisonPageData, language: Language) -> SheetPage:
    """Build the content of the page in one language."""
    words = Localizer(language)
    summary = page_data.summary
    origin = summary.made_from
    answer = build_comparison_answer(summary)

    # The caveats begin with the inconclusive differences, which may be many. Those move to the differences' section.
    caveats = answer.list_further_caveats()
    overflow_caveats = caveats[:-_MAX_VISIBLE_CAVEATS]
    visible_caveats = caveats[-_MAX_VISIBLE_CAVEATS:]
    difference_blocks = (
        *_build_difference_blocks(summary, answer, words),
        *_build_titled_list("comparison.ask-unknown", overflow_caveats, words),
    )

    has_intervals = bool(find_interval_methods(summary.figures))
    metrics_title_key = "comparison.title-figures" if has_intervals else "comparison.title-figures-without-intervals"

    sections: tuple[tuple[str, str, Iterable[Block]], ...] = (
        ("differences", "compared.title-differences", difference_blocks),
        ("figures", metrics_title_key, page_figures.build_metric_section(page_data, words)),
        ("only", "comparison.title-only", page_figures.build_single_axis_section(page_data, words)),
        ("checks", "comparison.title-checks", page_checks.build_check_section(page_data, words)),
        ("broken", "comparison.title-seeds", page_checks.build_failed_runs_section(page_data, words)),
        ("method", "comparison.title-measured", _build_method_blocks(page_data, words)),
        ("setting", "setting.title", _build_setting_blocks(page_data, words)),
        ("reproduce", "comparison.title-reproduce", _build_reproduce_blocks(page_data, words)),
    )
    return SheetPage(
        header=_build_header(summary, answer, words),
        tables=(_build_grid(page_data, words), *page_figures.draw_plots(page_data, words)),
        notes=(
            (words.say("comparison.ask-caution"), page_data.cautions),
            (words.say("comparison.ask-unknown"), visible_caveats),
        ),
        collapsed_sections=[_build_section(name, words.say(title_key), blocks) for name, title_key, blocks in sections],
        footer=words.say("comparison.made-by", version=origin.ipchain),
        print_header=f"{origin.scenario} · {summary.runs_sha256[:16]}",
        version=origin.ipchain,
    )


def _build_section(name: str, title: str, content: Iterable[Block]) -> PageSection:
    blocks = tuple(content)
    row_count = sum(len(block.rows) for block in blocks if isinstance(block, Table))
    is_printed = name not in _SCREEN_ONLY_SECTIONS and row_count <= _MAX_PRINTED_ROWS
    return PageSection(name, title, blocks, on_paper=is_printed)


def _build_header(summary: ComparisonSummary, answer: ComparisonAnswer, words: Localizer) -> PageHeader:
    """Build the top of the page: the headline, the questions with their answers, and labelled lines below them."""
    question_texts = {question.question.en for question in summary.questions}
    answered_questions = []
    statements = []
    sentences = iter(answer.sentences)
    for sentence in sentences:
        if sentence.en in question_texts:
            reply = next(sentences)  # each question is followed by its answer
            answered_questions.append(HeaderQuestion(QuestionLayout(sentence, (reply,), (), (), (), ()), "", ()))
        else:
            statements.append(words.said(sentence))

    # An answer that opens with a question has no headline.
    headline = "" if answer.sentences[0].en in question_texts else statements.pop(0)

    lines = [(words.say("comparison.also"), statement) for statement in statements]
    if answer.caveat:
        lines.append((words.say("comparison.how-sure"), words.said(answer.caveat)))
    if answer.register != "whole" or summary.verdict == "does-not-hold":
        passing_count = sum(cell.verdict == "holds" for cell in summary.cells)
        expectations_met = words.say("compared.met", count=passing_count, total=len(summary.cells))
        lines.append((words.say("verdict.expected"), expectations_met))
    lines.append((words.say("verdict.note"), words.sentences(*_list_notes(summary, words))))

    return PageHeader(
        tab=f"{answer.tab(words.language)} · {translate_text(summary.title, words.language)}",
        question=summary.title,
        answer=_split_headline(headline),
        asked=answered_questions,
        lines=[(label, text) for label, text in lines if text],
        is_alarm=answer.register != "whole",
        banner=choose_banner(summary.note, words, is_live=summary.made_from.transport != "simulated"),
    )


def _split_headline(headline: str) -> tuple[str, ...]:
    """Split a long headline after the last clause that fits. The second part is set in smaller type."""
    clause_ends = [match.end() for match in _CLAUSE_END.finditer(headline)]
    clause_ends.append(len(headline))
    fitting_ends = [end for end in clause_ends if estimate_text_width(headline[:end], 1) <= _MAX_HEADLINE_WIDTH_EM]
    split_at = max(fitting_ends, default=clause_ends[0])
    parts = (headline[:split_at].rstrip(), headline[split_at:])
    return tuple(part for part in parts if part)


def _list_notes(summary: ComparisonSummary, words: Localizer) -> Iterator[str]:
    if summary.ended in _EARLY_END_KEYS:
        yield words.say(_EARLY_END_KEYS[summary.ended])
    if summary.left_over:
        yield words.say("comparison.left-over", count=summary.left_over, total=summary.runs + summary.left_over)
    if summary.strict:
        yield words.say("verdict.strict")
    yield from translate_territorial_note(summary.note, words)
    if has_legal_results(summary):
        yield words.say("legal-notes.unchecked")


def _build_grid(page_data: ComparisonPageData, words: Localizer) -> ComparisonGrid:
    """Build the overview grid, with a row for each cell and columns for the questions, metrics and checks."""
    summary = page_data.summary
    has_load = any(cell.offered_load is not None for cell in summary.cells)
    columns = (
        *build_answer_columns(summary, words),
        *page_figures.build_metric_columns(page_data, words),
        *(build_request_columns(summary, words) if has_load else ()),
        *page_checks.build_check_columns(page_data, words),
    )
    headings = [heading for heading, _ in columns]

    rows = []
    for cell, display_name in page_figures.build_cell_display_names(summary, words).items():
        is_baseline = summary.is_baseline(cell) and len(summary.cells) > 1
        remark = words.say("comparison.baseline") if is_baseline else ""
        rows.append(GridRow(display_name, [results[cell] for _, results in columns], remark))

    has_rings = any(field.bar and field.bar.run_values for row in rows for field in row.results)
    legend = ""
    if has_rings:
        estimator_note = describe_column_estimators(summary, select_column_metrics(summary), words)
        legend = words.sentences(estimator_note, words.say("comparison.bars"))
    qualifications = describe_qualifications(summary, select_column_metrics(summary), words)
    note = words.sentences(legend, qualifications, *page_figures.describe_metrics_without_column(summary, words))
    return ComparisonGrid("cells", VariantNamer(summary, words).name_options(), headings, rows, note)


def _build_difference_blocks(summary: ComparisonSummary, answer: ComparisonAnswer, words: Localizer) -> Iterator[Block]:
    """List the differences that the header does not show. Those that may be chance get a list of their own."""
    differences = [difference for difference in answer.differences if difference not in answer.sentences]
    if differences:
        yield SectionFinding(words.say("comparison.differences-lead", count=len(differences)))

    firm_statements = [words.said(difference) for difference in differences if difference not in answer.tentative]
    tentative_statements = [words.said(difference) for difference in differences if difference in answer.tentative]
    if firm_statements:
        yield BulletList(firm_statements)
    yield from _build_titled_list("comparison.perhaps", tentative_statements, words)
    if families_note := describe_holm_families(summary, words):
        yield Paragraph(families_note, "note")


def _build_titled_list(title_key: str, items: Sequence[Content], words: Localizer) -> tuple[Block, ...]:
    return (Heading(words.say(title_key)), BulletList(items)) if items else ()


def _build_method_blocks(page_data: ComparisonPageData, words: Localizer) -> tuple[Block, ...]:
    """Explain the statistical assumptions, and which faults the consensus model of each cell tolerates."""
    summary = page_data.summary
    assumptions = (
        *_describe_interval_methods(summary, words),
        *map(words.say, ("comparison.rests-seeds", "comparison.rests-test", "comparison.rests-bounds")),
        *describe_window(summary, words),
        *map(words.say, ("comparison.rests-not-modelled", "comparison.rests-order")),
    )

    cells_by_tolerance: dict[str, list[str]] = {}
    for cell, display_name in page_figures.build_cell_display_names(summary, words).items():
        cells_by_tolerance.setdefault(words.said(page_data.withstands[cell]), []).append(display_name)
    tolerance_rows = [
        (page_checks.list_cell_names(names, len(summary.cells), words), tolerance)
        for tolerance, names in cells_by_tolerance.items()
    ]

    return (
        SectionFinding(words.say("comparison.rests-unit")),
        BulletList(assumptions),
        Heading(words.say("comparison.head-withstands")),
        DescriptionList(tolerance_rows, "rows"),
    )


def _describe_interval_methods(summary: ComparisonSummary, words: Localizer) -> Iterator[str]:
    methods = find_interval_methods(summary.figures, summary.only)
    confidence = words.format_percentage(Fraction(str(summary.confidence)))
    if ORDER_STATISTICS in methods:
        yield words.say("comparison.rests-median", sure=confidence)
    if assumption := describe_student_t(methods, summary.confidence, words):
        yield assumption
    if BOOTSTRAP in methods:
        yield words.say("comparison.rests-interval", sure=confidence)
    if outlier_rule := describe_outlier_rule(summary.figures, words):
        yield outlier_rule


def _build_setting_blocks(page_data: ComparisonPageData, words: Localizer) -> tuple[Block, ...]:
    """Describe the scenario and its axes, and list the comparison's hashes and files."""
    summary = page_data.summary
    origin = summary.made_from
    facts = (
        *((words.say("comparison.fact-axis", axis=axis.key), words.join_list(axis.variants)) for axis in summary.axes),
        (words.say("page.fact-date"), words.format_date(date.fromisoformat(page_data.calendar))),
        (words.say("page.fact-transport"), words.say(choose_transport_key(origin.transport))),
        (words.say("page.fact-overrides"), " · ".join(map(respell_override, origin.overrides))),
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
        SectionFinding(origin.scenario),
        Paragraph(summary.description and wrap_author_text(summary.description)),
        DescriptionList([(label, value) for label, value in facts if value], "facts"),
        Heading(words.say("comparison.hashes-caption")),
        DescriptionList(digests, "rows"),
        Heading(words.say("comparison.files-caption")),
        DescriptionList(files, "rows"),
    )


def _build_reproduce_blocks(page_data: ComparisonPageData, words: Localizer) -> tuple[Block, ...]:
    seeds = page_checks.list_seeds(page_data.summary.made_from.seeds, words)
    finding = words.say("comparison.played", runs=page_data.summary.runs, seeds=seeds)
    return SectionFinding(finding), ShellCommand(page_data.command, "reproduce-heading")
