"""Arranges an answer in the order that all report formats share: a failure, then each question with its explanation.

A run stored by a release before 0.3.0 has no questions. Its sentences take the place of the failure.
"""

from typing import Final

from msgspec import Struct

from ipchain.answers.model import Answer, Asked
from ipchain.sentences.clauses import as_sentence, join_with_and, make_literal_clause, question_clause
from ipchain.sentences.localized import LocalizedText, in_every_language

GROUNDS_SHOWN: Final = 2

Texts = tuple[LocalizedText, ...]


class QuestionLayout(Struct, frozen=True):
    """One question, ready for display.

    `answer` ends with the run's caveat, if it has one and this is the last question. `because` has the first grounds
    and the steps that the answer rests on; `further` has the other grounds, which are collapsed. `but_for` has the
    tested changes, except those that leave the answer as it is, which are in `same`.
    """

    question: LocalizedText
    answer: Texts
    because: Texts
    further: Texts
    but_for: Texts
    same: Texts

    def lines(self) -> list[tuple[LocalizedText, Texts]]:
        """List the sections that are not empty, each with its label."""
        sections = {"label-because": self.because, "label-but-for": self.but_for, "label-same": self.same}
        return [(_format_label(key), texts) for key, texts in sections.items() if texts]

    def fold(self) -> LocalizedText:
        """Return the label of the control that expands `further`."""
        return question_clause("further-grounds", count=len(self.further)).stored()


class Layout(Struct, frozen=True):
    """An answer, ready for display.

    `opening` describes a failure of the register. `law` is None unless the run has no questions. `remarks` leaves out
    those that already appear as a ground.
    """

    opening: Texts
    questions: tuple[QuestionLayout, ...]
    law: LocalizedText | None
    remarks: Texts


def lay_out_answer(answer: Answer) -> Layout:
    """Arrange an answer for display."""
    if not answer.questions:
        return Layout(answer.sentences, (), answer.law, answer.remarks)

    # `sentences` has the opening, then two sentences for each question, then the caveat.
    questions_start = answer.sentences.index(answer.questions[0].question)
    questions_end = questions_start + 2 * len(answer.questions)
    opening = answer.sentences[:questions_start]
    caveat = answer.sentences[questions_end:]
    last_question = answer.questions[-1]
    questions = tuple(
        lay_out_question(question, caveat if question is last_question else ()) for question in answer.questions
    )

    # Compare the endings, because a remark may begin with a date that the same ground lacks.
    visible_grounds = tuple(ground.en.lower() for question in questions for ground in question.because)
    remarks = tuple(remark for remark in answer.remarks if not remark.en.lower().endswith(visible_grounds))
    return Layout(opening, questions, None, remarks)


def _format_label(key: str) -> LocalizedText:
    return in_every_language(lambda language: question_clause(key).text(language).capitalize())


def lay_out_question(answered: Asked, caveat: Texts = ()) -> QuestionLayout:
    """Arrange one answered question for display."""
    visible_grounds = answered.because[:GROUNDS_SHOWN]
    if answered.steps:
        steps = join_with_and(map(make_literal_clause, answered.steps))
        visible_grounds = (*visible_grounds, as_sentence(question_clause("rests-on", steps=steps)))

    return QuestionLayout(
        question=answered.question,
        answer=(answered.answer, *caveat),
        because=visible_grounds,
        further=answered.because[GROUNDS_SHOWN:],
        but_for=tuple(cause.said for cause in answered.but_for if cause.finding != "same"),
        same=tuple(cause.said for cause in answered.but_for if cause.finding == "same"),
    )
