"""The building blocks of an answer, from the catalogue's sections `answer` and `legal_clause`.

A clause begins in lower case and has no full stop; `as_sentence` gives it both.
"""

from collections.abc import Iterable
from datetime import date
from typing import Final

from ipchain.names import SECOND, Micros
from ipchain.sentences.catalogue import Language
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.reasons import OF_REQUESTS, OF_VOTES, of_step
from ipchain.sentences.sentence import Section, Sentence, translate

answer_clause: Final = Section("answer")
question_clause: Final = Section("ask")
"""Questions, and the words for the values of their answers."""

legal_clause: Final = Section("law")
"""The clauses that make a legal claim. `tests/answers/legal_model.py` must have a check for each."""

_OF_THEIR_OWN_DAY: Final = ("priority-", "law-priority", "asked-", "deposit-")
"""Legal clauses that tell of an event. All others speak of the last day of the run."""

MOST_LISTED: Final = 8
"""A longer list ends with "and 5 more"."""

_COMMON_WORDS: Final = frozenset(
    {
        "A",
        "After",
        "An",
        "Another",
        "At",
        "Both",
        "By",
        "Dealings",
        "Every",
        "Fewer",
        "Here",
        "In",
        "It",
        "No",
        "Nobody",
    }
    | {"For", "Nothing", "Only", "Sooner", "The", "This", "Too", "Whether", "While", "Within"}
)


def make_literal_clause(text: str | LocalizedText) -> Sentence:
    """A text as a clause, on one line."""
    return answer_clause("plain", text=" ".join(text.split()) if isinstance(text, str) else text)


def join_with_and(items: Iterable[Sentence]) -> Sentence:
    """`a, b and c`."""
    every = tuple(items)
    if len(every) > MOST_LISTED:
        return answer_clause("list-and-more", items=every[: MOST_LISTED - 2], count=len(every) - MOST_LISTED + 2)
    return answer_clause("list", items=every)


def join_clauses(clauses: Iterable[Sentence | None]) -> Sentence:
    """`a; b; c`, without those that are None."""
    return answer_clause("clauses", clauses=tuple(filter(None, clauses)))


def dated(clause: Sentence, on: date, key: str = "as-of") -> Sentence:
    """The clause with the day of which it speaks, if it makes a legal claim."""
    return (
        answer_clause(key, clause=clause, day=format_date(on), iso=on.isoformat())
        if makes_legal_claim(clause)
        else clause
    )


def makes_legal_claim(fact: object) -> bool:
    """True for a clause, or any of several, that states the law as of the last day of the run."""
    if isinstance(fact, tuple):
        return any(map(makes_legal_claim, fact))
    if not isinstance(fact, Sentence):
        return False
    if fact.section == legal_clause.name:
        return not fact.key.startswith(_OF_THEIR_OWN_DAY)
    return any(map(makes_legal_claim, fact.facts.values()))


def as_sentence(clause: Sentence, key: str = "sentence") -> LocalizedText:
    """The clause with a capital and a full stop, or as a `question`. A name such as `eBay` keeps its spelling."""
    said = answer_clause(key, clause=clause)

    def write(language: Language) -> str:
        text = said.text(language)
        return text[0].upper() + text[1:] if text.partition(" ")[0].islower() else text

    return in_every_language(write)


def as_clause(said: str | LocalizedText) -> Sentence:
    """A sentence without its full stop, and in lower case if it begins with a common word and not with a name."""

    def write(language: Language) -> str:
        text = translate(said, language).rstrip(".\N{IDEOGRAPHIC FULL STOP}")
        return text[:1].lower() + text[1:] if text.partition(" ")[0].rstrip(",") in _COMMON_WORDS else text

    return make_literal_clause(in_every_language(write))


def reason(code: str, verb: str = "") -> Sentence:
    """Why something was refused; the code itself where it has no sentence."""
    said = of_step(code, verb) or OF_VOTES.get(code) or OF_REQUESTS.get(code)
    return make_literal_clause(code) if said is None else as_clause(said)


def format_date(on: date) -> Sentence:
    """`12 July 2026`."""
    return Section("language")("date", day=on.day, month=on.month, year=on.year)


def round_duration(time_us: Micros, *, up: bool = False) -> Micros:
    """Two digits below 10 s, whole seconds above. A bound is rounded `up`, so that it stays true."""
    unit = min(SECOND, int(10 ** max(0, len(str(time_us)) - 2)))
    return (time_us + (unit - 1 if up else unit // 2)) // unit * unit
