"""Builds the top of a comparison's page: the verdict, the answer, and the remarks on how certain it is.

The answer has statements, such as a failure of the ledger, and a reply to each question of the scenario. If the page is
"narrowed", the replies cover only the cells (combinations of variants) that `focus` chose.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Final

from ipchain.report.answers.layout import QuestionLayout
from ipchain.report.charts.svg import estimate_text_width
from ipchain.report.comparison.answer import write_statements
from ipchain.report.comparison.data import ComparisonPageData
from ipchain.report.comparison.focus import FocusNamer
from ipchain.report.comparison.legal_content import has_legal_results
from ipchain.report.comparison.metric_questions import (
    asks_for_whole_metric,
    has_numeric_answer,
    write_metric_clause,
)
from ipchain.report.comparison.overview import REGISTER_STATE_KEYS
from ipchain.report.comparison.page_answer_grids import describe_case_facts
from ipchain.report.comparison.page_tables import is_narrowed
from ipchain.report.comparison.questions import answer_question_over_runs
from ipchain.report.comparison.summary import ComparisonAnswer, ComparisonSummary
from ipchain.report.comparison.wording import describe_untested_invariants
from ipchain.report.page.frame import PageHeader, VerdictBar
from ipchain.report.page.verdict import choose_banner, translate_territorial_note
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import format_argument
from ipchain.sentences.translation import translate_text

_EARLY_END_KEYS: Final[Mapping[str, str]] = {
    "interrupted": "comparison.interrupted",
    "budget": "comparison.budget",
    "failed": "comparison.failed",
}
_CLAUSE_END: Final = re.compile(r"[:;] |[\uff1a\uff1b]")
_MAX_HEADLINE_WIDTH_EM: Final = 110
"""About two lines."""


def build_header(page_data: ComparisonPageData, answer: ComparisonAnswer, words: Localizer) -> tuple[PageHeader, str]:
    """Build the header, and the paragraph of remarks that follows it. A failure takes the headline."""
    summary = page_data.summary
    statements = list(write_statements(summary, words))
    replies = [_localize_reply(page_data, index) for index in range(len(summary.questions))]

    has_failed = summary.verdict == "does-not-hold" or answer.register != "whole"
    headline = ""
    if statements and (has_failed or not replies):
        headline = statements.pop(0)
    elif replies and asks_for_whole_metric(summary.questions[0]) and has_numeric_answer(summary.questions[0]):
        _, first_reply = replies.pop(0)
        headline = words.localize(first_reply)  # it names its metric, and needs no question

    header = PageHeader(
        tab=f"{answer.tab(words.language)} · {translate_text(summary.title, words.language)}",
        question=summary.title,
        answer=_split_headline(headline),
        questions=[QuestionLayout(question, (reply,), (), (), (), ()) for question, reply in replies],
        is_alarm=has_failed,
        banner=choose_banner(summary.note, words, is_live=summary.made_from.transport != "simulated"),
        verdict=_build_verdict_bar(summary, answer, words),
        warnings=summary.warnings,
    )
    caveat = words.localize(answer.caveat) if answer.caveat else ""
    remarks = (
        describe_case_facts(page_data, words),
        *_answer_at_far_end(page_data, words),
        *statements,
        caveat,
        *_list_notices(summary, words),
    )
    return header, words.sentences(*remarks)


def _localize_reply(page_data: ComparisonPageData, index: int) -> tuple[LocalizedText, LocalizedText]:
    """Return a question and its reply, in every language."""
    question = page_data.summary.questions[index]

    def write_reply(language: Language) -> str:
        if is_narrowed(page_data):
            return _answer_in_focus(page_data, index, Localizer(language))
        return answer_question_over_runs(question, page_data.summary, Localizer(language))

    return in_every_language(question.question.in_language), in_every_language(write_reply)


def _answer_in_focus(page_data: ComparisonPageData, index: int, words: Localizer, *, is_far: bool = False) -> str:
    """Answer a question for the focused cells, or for their counterparts at the far end of the sweep."""
    focus = page_data.focus
    assert focus is not None
    cells = focus.far_cells if is_far else focus.cells
    namer = FocusNamer(focus, page_data.summary, words)
    summary = namer.narrow_summary(cells)
    if not has_numeric_answer(summary.questions[index]):
        clause = words.say("comparison.no-value")
    else:
        clause = write_metric_clause(summary.questions[index], summary, words)
    where = words.say("compared.with", variants=namer.describe_fixed_settings(cells[0]))
    return words.say("compared.here", where=where, what=clause)


def _answer_at_far_end(page_data: ComparisonPageData, words: Localizer) -> Iterator[str]:
    """Answer the first question for the other end of the sweep, such as the largest number of offices."""
    if page_data.summary.questions and is_narrowed(page_data):
        yield _answer_in_focus(page_data, 0, words, is_far=True)


def _build_verdict_bar(summary: ComparisonSummary, answer: ComparisonAnswer, words: Localizer) -> VerdictBar:
    passing_count = sum(cell.verdict == "holds" for cell in summary.cells)
    counts = words.say("compared.met", count=passing_count, total=len(summary.cells))
    size = words.say("comparison.size", options=len(summary.cells), seeds=len(summary.made_from.seeds))
    identity = f"{summary.made_from.scenario} · {size}"

    if summary.verdict == "does-not-hold":
        return VerdictBar("failed", words.say("comparison.stamp-failed"), counts, identity)
    if answer.register != "whole":
        label = format_argument(words.say(REGISTER_STATE_KEYS[answer.register]), "capital", words.language)
        return VerdictBar("failed", label, counts, identity)
    if summary.verdict != "holds":
        return VerdictBar("undecided", words.say("comparison.stamp-untested"), counts, identity)

    if suspended_count := sum(bool(cell.suspended_by) for cell in summary.cells):
        counts = words.say("comparison.suspended-count", count=suspended_count, total=len(summary.cells))
    elif not any(result.failed for check in summary.checks for result in check.cells):
        counts = words.say("comparison.none-failed", runs=summary.runs)
    if untested := describe_untested_invariants(summary, words.language):
        counts = words.sentences(counts, untested)
    return VerdictBar("holds", words.say("comparison.stamp-holds"), counts, identity)


def _split_headline(headline: str) -> tuple[str, ...]:
    """Split a long headline after the last clause that fits. The second part is set in smaller type."""
    clause_ends = [match.end() for match in _CLAUSE_END.finditer(headline)]
    clause_ends.append(len(headline))
    fitting_ends = [end for end in clause_ends if estimate_text_width(headline[:end], 1) <= _MAX_HEADLINE_WIDTH_EM]
    split_at = max(fitting_ends, default=clause_ends[0])
    parts = (headline[:split_at].rstrip(), headline[split_at:])
    return tuple(part for part in parts if part)


def _list_notices(summary: ComparisonSummary, words: Localizer) -> Iterator[str]:
    if summary.ended in _EARLY_END_KEYS:
        yield words.say(_EARLY_END_KEYS[summary.ended])
    if summary.left_over:
        yield words.say("comparison.left-over", count=summary.left_over, total=summary.runs + summary.left_over)
    if summary.strict:
        yield words.say("verdict.strict")
    yield from translate_territorial_note(summary.note, words)
    if has_legal_results(summary):
        yield words.say("legal-notes.unchecked")
