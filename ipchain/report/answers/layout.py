"""Arranges an answer in the order that all report formats share: a failure, then each question with its explanation.

If a stored run has no questions, its sentences take the place of the failure.
"""

from collections.abc import Container, Iterable

from msgspec import Struct

from ipchain.report.answers.model import Answer, Asked, PortfolioRow, list_reported_answers, split_sentences
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.localized import LocalizedText, in_every_language

Texts = tuple[LocalizedText, ...]


class QuestionLayout(Struct, frozen=True):
    """One question, ready for display."""

    question: LocalizedText
    """The question. Empty if the answer is a statement that stands alone."""
    answer: Texts
    """The answer. After the last question, the run's caveat follows it, such as that the run ended early."""
    main_grounds: Texts
    """The grounds that are shown first, and the events that the but-for results refer to."""
    further: Texts
    """The other grounds, which are collapsed."""
    but_for_results: Texts
    """What the answer would be with each tested change, except the `immaterial_changes`."""
    immaterial_changes: Texts
    """The tested changes that leave the answer as it is."""
    parts: Texts = ()
    """The answer split into items. If there are any, they are shown as a list in place of its first text."""
    grounds_label: str = "label-because"
    """The key of the label above the main grounds."""
    portfolio: tuple[PortfolioRow, ...] = ()
    """The rights of a portfolio."""
    holdings_yaml: str = ""
    """The key `holdings` that would unite the matches of a portfolio."""

    @property
    def running_text(self) -> Texts:
        """The texts of `answer` that `parts` do not replace."""
        return self.answer[1:] if self.parts else self.answer

    def lines(self) -> list[tuple[LocalizedText, Texts]]:
        """List the sections that are not empty, each with its label."""
        sections = {
            self.grounds_label: self.main_grounds,
            "label-but-for": self.but_for_results,
            "label-same": self.immaterial_changes,
        }
        return [(_format_label(key), texts) for key, texts in sections.items() if texts]

    def fold(self) -> LocalizedText:
        """Return the label of the control that expands `further`."""
        return question_clause("further-grounds", count=len(self.further)).localize()


class AnswerLayout(Struct, frozen=True):
    """An answer, ready for display."""

    failure_texts: Texts
    """The description of a failure of the ledger. Empty if there was none."""
    questions: tuple[QuestionLayout, ...]
    legal_ground: LocalizedText | None
    """The legal ground of a stored run that has no questions. Otherwise None."""
    remarks: Texts
    """The remarks on the run, without those that already appear as a main ground."""
    omissions: Texts
    """The points of law that the simulator ignores."""
    minor_notes: Texts = ()
    """The less relevant notes, which are collapsed."""


def lay_out_answer(answer: Answer, *, with_minor_notes: bool = False) -> AnswerLayout:
    """Arrange an answer for display. With `with_minor_notes`, those stand among the others and are not collapsed."""
    if not answer.questions:
        return AnswerLayout(answer.sentences, (), answer.law, answer.remarks, answer.left_out)

    opening, caveat = split_sentences(answer)
    reported_answers = list_reported_answers(answer)
    last_question = reported_answers[-1]
    minor_notes = () if with_minor_notes else answer.minor_notes
    questions = tuple(
        lay_out_question(question, caveat if question is last_question else (), minor_notes)
        for question in reported_answers
    )

    # Compare the endings, because a remark may begin with a date that the same ground lacks.
    visible_grounds = tuple(ground.en.lower() for question in questions for ground in question.main_grounds)
    repetitions = {remark for remark in answer.remarks if remark.en.lower().endswith(visible_grounds)}
    return AnswerLayout(
        failure_texts=opening,
        questions=questions,
        legal_ground=None,
        remarks=_exclude(answer.remarks, {*repetitions, *minor_notes}),
        omissions=_exclude(answer.left_out, minor_notes),
        minor_notes=_exclude(minor_notes, repetitions),
    )


def _exclude(texts: Iterable[LocalizedText], excluded: Container[LocalizedText]) -> Texts:
    return tuple(text for text in texts if text not in excluded)


def _format_label(key: str) -> LocalizedText:
    return in_every_language(lambda language: question_clause(key).text(language).capitalize())


def lay_out_question(answered: Asked, caveat: Texts = (), minor_notes: Texts = ()) -> QuestionLayout:
    """Arrange one answered question for display."""
    main_grounds = [ground for position, ground in enumerate(answered.because) if position in answered.main_grounds]
    causes = [cause for cause in answered.but_for if cause.said not in minor_notes]
    events = (cause.event for cause in causes if cause.event)
    immaterial = [cause for cause in causes if cause.finding == "same" and not cause.changes_details]
    return QuestionLayout(
        question=answered.question,
        answer=(answered.answer, *caveat),
        main_grounds=tuple(dict.fromkeys((*main_grounds, *events))),
        further=_exclude(answered.because, main_grounds),
        but_for_results=tuple(cause.said for cause in causes if cause not in immaterial),
        immaterial_changes=tuple(cause.said for cause in immaterial),
        parts=answered.parts,
        # The grounds of a metric say what it counts, not what caused its value.
        grounds_label="label-basis" if answered.kind == "metric" else "label-because",
        portfolio=answered.portfolio,
        holdings_yaml=answered.holdings_yaml,
    )
