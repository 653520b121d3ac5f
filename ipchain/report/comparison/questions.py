"""Answers a scenario's questions in a comparison: briefly for each run, and in sentences over all runs.

Cells (combinations of variants) that give the same answers are described together. A metric is given as its range over
the runs, broken down by the axes that affect it.
"""

import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from statistics import fmean
from typing import Final

from ipchain.answers.replies import localize_reply, reply_to
from ipchain.experiment.comparisons.finished_runs import Replied
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.comparison.summary import ComparisonSummary, QuestionTold, ReplyInCell
from ipchain.report.comparison.variants import MAX_LISTED_NAMES, VariantNamer
from ipchain.report.comparison.wording import describe_run_share, format_amount_range
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.sentence import format_argument

# Cells whose means differ by no more than this are described together.
_RELATIVE_TOLERANCE: Final = 0.1
_SHARE_TOLERANCE: Final = 0.01

_MAX_GROUPS: Final = MAX_LISTED_NAMES + 2

_RepliesByCell = Mapping[str, Sequence[ReplyInCell]]


def build_short_reply(run: RunFacts, question: Question) -> Replied:
    """Answer a question for one run, without the legal grounds and waiting times. Workers call this function."""
    reply = reply_to(run, question)
    needs_no_explanation = reply.value == "yes" or question.kind == "always"
    record = localize_reply(question, reply)
    answer = question_clause(reply.value) if needs_no_explanation else reply.answer
    return Replied(
        kind=record.kind, slots=record.slots, question=record.question, value=reply.value, answer=answer.localize()
    )


def answer_question_over_runs(question: QuestionTold, summary: ComparisonSummary, words: Localizer) -> str:
    """Answer a question over all runs of a comparison, in one or more sentences."""
    variants = VariantNamer(summary, words)
    replies_by_cell: dict[str, list[ReplyInCell]] = {}
    for reply in question.replies:
        replies_by_cell.setdefault(reply.cell, []).append(reply)

    unasked_cells = _find_unasked_cells(question, summary)
    unasked_note = (
        words.say("compared.not-asked", where=variants.describe_cells(unasked_cells)) if unasked_cells else ""
    )
    if question.unit and any(isinstance(reply.value, int | float) for reply in question.replies):
        ranges = _describe_metric_ranges(replies_by_cell, question.unit, summary, variants, words)
        return words.sentences(ranges, unasked_note)
    return words.sentences(*_describe_answers(replies_by_cell, variants, words), unasked_note)


def _find_unasked_cells(question: QuestionTold, summary: ComparisonSummary) -> list[str]:
    """Find the cells that have runs, but no reply to this question in any wording."""
    answering_cells: set[str] = set()
    for candidate in summary.questions:
        if (candidate.kind, candidate.slots) == (question.kind, question.slots):
            answering_cells.update(reply.cell for reply in candidate.replies)
    return [cell.name for cell in summary.cells if cell.runs and cell.name not in answering_cells]


def _describe_answers(replies_by_cell: _RepliesByCell, variants: VariantNamer, words: Localizer) -> Iterator[str]:
    """Yield a sentence for each group of cells that gave the same answers. Surplus groups are only counted."""
    all_replies = [reply for replies in replies_by_cell.values() for reply in replies]
    text_by_value = _word_each_value(all_replies, variants, words)

    def list_answers(cell: str) -> list[str]:
        """List the answer of each run of the cell."""
        return [text_by_value[_encode_value(reply)] for reply in replies_by_cell[cell] for _ in reply.seeds]

    def find_distinct_answers(cell: str) -> frozenset[str]:
        return frozenset(text_by_value[_encode_value(reply)] for reply in replies_by_cell[cell])

    groups = _group_cells(replies_by_cell, find_distinct_answers)
    groups.sort(key=lambda cells: not variants.have_one_name(cells))
    if len(groups) > _MAX_GROUPS:
        groups = groups[:MAX_LISTED_NAMES]

    described_cells: list[str] = []
    for cells in groups:
        run_counts = Counter(answer for cell in cells for answer in list_answers(cell))
        yield _describe_group(variants.describe_further_cells(cells, described_cells), run_counts, words)
        described_cells += cells

    if len(described_cells) < len(replies_by_cell):
        yield words.say("compared.answer-otherwise", count=len(replies_by_cell) - len(described_cells))


def _describe_group(where: str, run_counts: Counter[str], words: Localizer) -> str:
    """Say what the runs of a group of cells answered, given the number of runs for each answer."""
    answers = [
        (answer, describe_run_share(count, run_counts.total(), words)) for answer, count in run_counts.most_common()
    ]
    if len(answers) > 1:
        clauses = tuple(words.say("compared.so-often", answer=answer, runs=runs) for answer, runs in answers)
        return words.say("compared.by-seed", where=where, answers=format_argument(clauses, "s", words.language))

    answer, runs = answers[0]
    colon = words.say("compared.colon")
    opening, _, reason = answer.partition(colon)
    if opening in {words.say("ask.yes"), words.say("ask.no")}:
        reason_clause = colon + reason if reason else ""
        return words.say("compared.yes-or-no", where=where, word=opening, runs=runs, why=reason_clause)
    return words.say("compared.alike", where=where, answer=answer, runs=runs)


def _word_each_value(replies: Sequence[ReplyInCell], variants: VariantNamer, words: Localizer) -> dict[str, str]:
    """Choose one text for each distinct value. A "no" keeps its reason only if all runs give the same reason."""
    text_by_value = {}
    for value_key in dict.fromkeys(map(_encode_value, replies)):
        equal_replies = [reply for reply in replies if _encode_value(reply) == value_key]
        texts = list(dict.fromkeys(words.said(reply.answer) for reply in equal_replies))
        if len(texts) > 1 and equal_replies[0].value == "no":
            text_by_value[value_key] = words.say("ask.no")
        else:
            text_by_value[value_key] = variants.join_with_or(texts, "compared.or-else")
    return text_by_value


def _encode_value(reply: ReplyInCell) -> str:
    """Encode a reply's value as JSON, so that it can be a dictionary key."""
    return json.dumps(reply.value, sort_keys=True)


def _describe_metric_ranges(
    replies_by_cell: _RepliesByCell, unit: str, summary: ComparisonSummary, variants: VariantNamer, words: Localizer
) -> str:
    """Give the range of a metric for each group of similar cells. Of many groups, name the lowest and the highest."""
    values_by_cell = {cell: _list_numeric_values(replies) for cell, replies in replies_by_cell.items()}
    run_counts = {cell: sum(len(reply.seeds) for reply in replies) for cell, replies in replies_by_cell.items()}

    def format_range(cells: Sequence[str]) -> str:
        values = [value for cell in cells for value in values_by_cell[cell]]
        if not values:
            return words.say("ask.unknown")
        value_range = format_amount_range(min(values), max(values), unit, words)
        run_count = sum(run_counts[cell] for cell in cells)
        if len(values) == run_count:
            return value_range
        return words.say("compared.in-some", what=value_range, count=len(values), total=run_count)

    # Groups whose ranges read the same are merged.
    range_by_cell: dict[str, str] = {}
    for cells in _group_by_relevant_axes(values_by_cell, unit, summary):
        range_by_cell |= dict.fromkeys(cells, format_range(cells))
    groups = _group_cells(values_by_cell, range_by_cell.__getitem__)

    if len(groups) > _MAX_GROUPS:
        extreme_groups = _find_extreme_groups(groups, values_by_cell)
        other_cells = [cell for cells in groups if cells not in extreme_groups for cell in cells]
        ranges = [(format_range(cells), variants.describe_cells(cells)) for cells in extreme_groups]
        ranges.append((format_range(other_cells), words.say("compared.other-cells", count=len(other_cells))))
    else:
        ranges = [(format_range(cells), variants.describe_cells(cells)) for cells in groups]

    clauses = tuple(words.say("compared.amount-under", amount=amount, where=where) for amount, where in ranges)
    amounts = format_argument(clauses, "s", words.language)
    return words.say("compared.ranges", amounts=amounts, runs=sum(run_counts.values()))


def _list_numeric_values(replies: Sequence[ReplyInCell]) -> list[float]:
    """List the value of each run that answered with a number."""
    return [reply.value for reply in replies if isinstance(reply.value, int | float) for _ in reply.seeds]


def _group_by_relevant_axes(
    values_by_cell: Mapping[str, Sequence[float]], unit: str, summary: ComparisonSummary
) -> list[list[str]]:
    """Group cells by the axes that affect a metric. An axis is dropped, last first, if the groups stay similar."""
    choices = {cell.name: cell.choice for cell in summary.cells}

    def group_by(axes: Sequence[str]) -> list[list[str]]:
        return _group_cells(values_by_cell, lambda cell: tuple(choices[cell][axis] for axis in axes))

    relevant_axes = [axis.key for axis in summary.axes]
    for axis in reversed(summary.axes):
        remaining_axes = [key for key in relevant_axes if key != axis.key]
        if all(_have_similar_means(cells, values_by_cell, unit) for cells in group_by(remaining_axes)):
            relevant_axes = remaining_axes
    return group_by(relevant_axes)


def _have_similar_means(cells: Sequence[str], values_by_cell: Mapping[str, Sequence[float]], unit: str) -> bool:
    """Return whether the cells' means lie within the tolerance. If any cell has no values, all must have none."""
    means = [fmean(values_by_cell[cell]) for cell in cells if values_by_cell[cell]]
    if len(means) < len(cells):
        return not means
    tolerance = _SHARE_TOLERANCE if unit == "share" else _RELATIVE_TOLERANCE * abs(max(means))
    return max(means) - min(means) <= tolerance


def _find_extreme_groups(groups: list[list[str]], values_by_cell: Mapping[str, Sequence[float]]) -> list[list[str]]:
    """Find the lowest and the highest group, judging each by the mean of its first cell."""
    measured_groups = [cells for cells in groups if values_by_cell[cells[0]]]
    measured_groups.sort(key=lambda cells: fmean(values_by_cell[cells[0]]))
    if len(measured_groups) <= 2:
        return measured_groups
    return [measured_groups[0], measured_groups[-1]]


def _group_cells(cells: Iterable[str], key: Callable[[str], object]) -> list[list[str]]:
    groups: dict[object, list[str]] = {}
    for cell in cells:
        groups.setdefault(key(cell), []).append(cell)
    return list(groups.values())
