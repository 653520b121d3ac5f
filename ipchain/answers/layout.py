"""The first lines of a run in the order that every writer keeps: a failure, then each question with what explains it.

A run of a release before 0.3.0 has no questions. Its sentences stand in the place of a failure.
"""

from typing import Final

from msgspec import Struct

from ipchain.answers.model import Answer, Asked
from ipchain.sentences.clauses import as_sentence, join_with_and, make_literal_clause, question_clause
from ipchain.sentences.localized import LocalizedText, in_every_language

GROUNDS_SHOWN: Final = 2

Texts = tuple[LocalizedText, ...]


class Explained(Struct, frozen=True):
    """One question as it is shown. The last `answer` is followed by the caveat of the run, if there is one.

    `because` has the first grounds and the steps, and `further` the grounds that unfold.
    """

    question: LocalizedText
    answer: Texts
    because: Texts
    further: Texts
    but_for: Texts
    same: Texts

    def lines(self) -> list[tuple[LocalizedText, Texts]]:
        """What is shown under each label, if anything is."""
        every = {"label-because": self.because, "label-but-for": self.but_for, "label-same": self.same}
        return [(_label(key), texts) for key, texts in every.items() if texts]

    def fold(self) -> LocalizedText:
        """The words that unfold `further`."""
        return question_clause("further-grounds", count=len(self.further)).stored()


class Layout(Struct, frozen=True):
    """`law` is None unless the run has no questions. `remarks` are those that are not shown as a ground."""

    opening: Texts
    questions: tuple[Explained, ...]
    law: LocalizedText | None
    remarks: Texts


def layout_of(answer: Answer) -> Layout:
    """The first lines of an answer."""
    if not answer.questions:
        return Layout(answer.sentences, (), answer.law, answer.remarks)
    first, last = answer.sentences.index(answer.questions[0].question), answer.questions[-1]
    opening, caveat = answer.sentences[:first], answer.sentences[first + 2 * len(answer.questions) :]
    questions = tuple(explained(one, caveat if one is last else ()) for one in answer.questions)
    # A remark may begin with its day.
    shown = tuple(ground.en.lower() for one in questions for ground in one.because)
    return Layout(opening, questions, None, tuple(one for one in answer.remarks if not one.en.lower().endswith(shown)))


def _label(key: str) -> LocalizedText:
    return in_every_language(lambda language: question_clause(key).text(language).capitalize())


def explained(asked: Asked, caveat: Texts = ()) -> Explained:
    """One question as it is shown."""
    grounds = asked.because
    steps = (
        (as_sentence(question_clause("rests-on", steps=join_with_and(map(make_literal_clause, asked.steps)))),)
        if asked.steps
        else ()
    )
    return Explained(
        question=asked.question,
        answer=(asked.answer, *caveat),
        because=(*grounds[:GROUNDS_SHOWN], *steps),
        further=grounds[GROUNDS_SHOWN:],
        but_for=tuple(one.said for one in asked.but_for if one.finding != "same"),
        same=tuple(one.said for one in asked.but_for if one.finding == "same"),
    )
