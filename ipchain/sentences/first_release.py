"""Unpickle the sentences that the first release stored. `ipchain.old_names` redirects their class names here."""

from collections.abc import Mapping
from dataclasses import dataclass
from fractions import Fraction

from msgspec import convert

from ipchain.sentences import amounts
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Sentence


@dataclass(frozen=True, slots=True)
class Amount:
    """The old form of `amounts.Amount`. Pickle sets its fields after creating it, which a struct does not allow."""

    value: Fraction
    unit: amounts.Unit


def observed(english: str, key: str, facts: Mapping[str, object]) -> Sentence:
    """Convert an old sentence, which had no section, to a `Sentence` of the section `observed`."""
    return Sentence(english, "observed", key, {name: _convert_fact(fact) for name, fact in facts.items()})


def said(*fields: str | bool) -> LocalizedText:
    """Convert an old stored text, whose fields were positional, to a `LocalizedText`."""
    return convert(dict(zip(("en", "zh", "own"), fields, strict=True)), LocalizedText)


def _convert_fact(fact: object) -> object:
    if isinstance(fact, Amount):
        return amounts.Amount(fact.value, fact.unit)
    return tuple(map(_convert_fact, fact)) if isinstance(fact, tuple) else fact
