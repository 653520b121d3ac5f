"""An answer in two parts: the word, name or day that it comes to, and the rest of it."""

import re
from typing import Final, NamedTuple

from ipchain.sentences.catalogue import ENGLISH, Language, template
from ipchain.sentences.clauses import answer_clause, as_sentence, join_clauses, make_literal_clause, question_clause
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section, Sentence

_short: Final = Section("short")
_COLON: Final = re.compile(": |\N{FULLWIDTH COLON}")
_STOP: Final = re.compile("[.\N{IDEOGRAPHIC FULL STOP}]$")
_OF_A_PART: Final = frozenset({"for-classes", "at-offices"})
"""These hold for a part of the right, and say nothing without the other parts."""


class Short(NamedTuple):
    """`answer` has a capital and no full stop. `reason` is a sentence; None if the answer says no more."""

    answer: LocalizedText
    reason: LocalizedText | None


def short_of(answer: Sentence) -> Short:
    """The parts of the clause that a `Reply` has as its answer."""
    head, *rest = _parts(answer)
    return Short(heading(head), as_sentence(join_clauses(rest)) if rest else None)


def heading(clause: Sentence) -> LocalizedText:
    """The clause with a capital, and without a full stop."""
    said = as_sentence(clause)
    return in_every_language(lambda language: _STOP.sub("", said.in_language(language)))


def _parts(said: Sentence) -> tuple[Sentence, ...]:
    facts, what = said.facts, said.facts.get("what")
    if said.key == "clauses" and isinstance(clauses := facts["clauses"], tuple) and clauses:
        return (said,) if clauses[0].key in _OF_A_PART else (*_parts(clauses[0]), *clauses[1:])
    if said.key == "owner-apart" and facts["in_law"] == answer_clause("unverified", what=facts["owners"]):
        return _parts(answer_clause("unverified", what=question_clause("owner-alike", owners=facts["owners"])))
    if said.key == "unverified" and isinstance(what, Sentence):
        head, *rest = _parts(what)
        return answer_clause("unverified", what=head), *rest
    if said.section != question_clause.name or said.key in _OF_A_PART:
        return (said,)
    if said.key in _short:
        return _short(said.key, **facts), _short(f"{said.key}-rest", **facts)
    if not _COLON.search(template(ENGLISH, said.section, said.key)):
        return (said,)

    def side(place: int) -> Sentence:
        def write(language: Language) -> str:
            return _COLON.split(said.text(language), maxsplit=1)[place]

        return make_literal_clause(in_every_language(write))

    return side(0), side(-1)
