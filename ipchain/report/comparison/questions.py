"""The questions of a comparison: the short answer of each run, and the answer over all runs in words.

Cells that give the same values stand together. Figures are ranges over the runs, along the axes that move them.
"""

import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from statistics import fmean
from typing import Final

from ipchain.answers.replies import asked, reply_to
from ipchain.experiment.comparisons.finished_runs import Replied
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.comparison.summary import ComparisonSummary, QuestionTold, ReplyInCell
from ipchain.report.comparison.variants import MOST_NAMED, Variants
from ipchain.report.comparison.wording import amount_range, runs_told
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.sentence import format_fact

_APART: Final = 0.1
_SHARES_APART: Final = 0.01
_MOST_GROUPS: Final = MOST_NAMED + 2


def short_reply(run: RunFacts, question: Question) -> Replied:
    """What one run answers, without grounds and waits. Workers are handed this function."""
    reply = reply_to(run, question)
    is_bare = reply.value == "yes" or question.kind == "always"
    told = asked(question, reply)
    answer = question_clause(reply.value) if is_bare else reply.answer
    return Replied(kind=told.kind, slots=told.slots, question=told.question, value=reply.value, answer=answer.stored())


def answer_to(question: QuestionTold, summary: ComparisonSummary, words: Localizer) -> str:
    """One or more sentences."""
    variants = Variants(summary, words)
    replies: dict[str, list[ReplyInCell]] = {}
    for reply in question.replies:
        replies.setdefault(reply.cell, []).append(reply)
    same = (one for one in summary.questions if (one.kind, one.slots) == (question.kind, question.slots))
    answering = {reply.cell for one in same for reply in one.replies}
    others = [cell.name for cell in summary.cells if cell.runs and cell.name not in answering]
    not_asked = words.say("compared.not-asked", where=variants.where(others)) if others else ""
    if question.unit and any(isinstance(one.value, int | float) for one in question.replies):
        return words.sentences(_of_figures(replies, question.unit, summary, variants, words), not_asked)
    return words.sentences(*_of_values(replies, variants, words), not_asked)


def _of_values(replies: Mapping[str, Sequence[ReplyInCell]], variants: Variants, words: Localizer) -> Iterator[str]:
    said = _wordings([one for some in replies.values() for one in some], variants, words)
    groups = _grouped(replies, lambda cell: frozenset(said[_key(one)] for one in replies[cell]))
    groups.sort(key=lambda cells: not variants.have_one_name(cells))
    told: list[str] = []
    for cells in groups if len(groups) <= _MOST_GROUPS else groups[:MOST_NAMED]:
        where = variants.beside(cells, told)
        counts = Counter(said[_key(one)] for cell in cells for one in replies[cell] for _ in one.seeds)
        shares = [(answer, runs_told(count, counts.total(), words)) for answer, count in counts.most_common()]
        (answer, runs), *others = shares
        word, _, why = answer.partition(words.say("compared.colon"))
        if others:
            each = tuple(words.say("compared.so-often", answer=answer, runs=runs) for answer, runs in shares)
            yield words.say("compared.by-seed", where=where, answers=format_fact(each, "s", words.language))
        elif word in {words.say("ask.yes"), words.say("ask.no")}:
            why = why and words.say("compared.colon") + why
            yield words.say("compared.yes-or-no", where=where, word=word, runs=runs, why=why)
        else:
            yield words.say("compared.alike", where=where, answer=answer, runs=runs)
        told += cells
    if len(told) < len(replies):
        yield words.say("compared.answer-otherwise", count=len(replies) - len(told))


def _wordings(replies: Sequence[ReplyInCell], variants: Variants, words: Localizer) -> dict[str, str]:
    """By value. The reason for a no is told only if all runs give the same."""
    found = {}
    for key in dict.fromkeys(map(_key, replies)):
        alike = [one for one in replies if _key(one) == key]
        texts = list(dict.fromkeys(words.said(one.answer) for one in alike))
        found[key] = (
            words.say("ask.no") if texts[1:] and alike[0].value == "no" else variants.either(texts, "compared.or-else")
        )
    return found


def _key(reply: ReplyInCell) -> str:
    return json.dumps(reply.value, sort_keys=True)


def _of_figures(
    replies: Mapping[str, Sequence[ReplyInCell]],
    unit: str,
    summary: ComparisonSummary,
    variants: Variants,
    words: Localizer,
) -> str:
    values = {
        cell: [one.value for one in some if isinstance(one.value, int | float) for _ in one.seeds]
        for cell, some in replies.items()
    }
    runs = {cell: sum(len(one.seeds) for one in some) for cell, some in replies.items()}
    choices = {cell.name: cell.choice for cell in summary.cells}

    def by(axes: Sequence[str]) -> list[list[str]]:
        return _grouped(values, lambda cell: tuple(choices[cell][axis] for axis in axes))

    def are_alike(cells: Sequence[str]) -> bool:
        means = [fmean(values[cell]) for cell in cells if values[cell]]
        if len(means) < len(cells):
            return not means
        return max(means) - min(means) <= (_SHARES_APART if unit == "share" else _APART * abs(max(means)))

    def span(cells: Sequence[str]) -> str:
        found, total = [value for cell in cells for value in values[cell]], sum(runs[cell] for cell in cells)
        if not found:
            return words.say("ask.unknown")
        said = amount_range(min(found), max(found), unit, words)
        return said if len(found) == total else words.say("compared.in-some", what=said, count=len(found), total=total)

    axes = [axis.key for axis in summary.axes]
    for axis in reversed(axes):
        fewer = [one for one in axes if one != axis]
        axes = fewer if all(map(are_alike, by(fewer))) else axes
    spans = {cell: span(cells) for cells in by(axes) for cell in cells}
    groups = _grouped(values, spans.__getitem__)
    named = [(span(cells), variants.where(cells)) for cells in groups]
    if len(groups) > _MOST_GROUPS:
        ranked = sorted((cells for cells in groups if values[cells[0]]), key=lambda cells: fmean(values[cells[0]]))
        ends = [*ranked[:1], *ranked[1:][-1:]]
        rest = [cell for cells in groups if cells not in ends for cell in cells]
        named = [(span(cells), variants.where(cells)) for cells in ends]
        named.append((span(rest), words.say("compared.other-cells", count=len(rest))))
    amounts = tuple(words.say("compared.amount-under", amount=amount, where=where) for amount, where in named)
    return words.say("compared.ranges", amounts=format_fact(amounts, "s", words.language), runs=sum(runs.values()))


def _grouped(cells: Iterable[str], key: Callable[[str], object]) -> list[list[str]]:
    groups: dict[object, list[str]] = {}
    for cell in cells:
        groups.setdefault(key(cell), []).append(cell)
    return list(groups.values())
