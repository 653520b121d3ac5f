"""Lets a test name a sentence by its key and facts, so that the catalogue can reword it.

Give each fact as it should be printed: `wording("observed.too-early", end="2 min")`.
"""

import re

from ipchain.sentences.catalogue import _read_sections, get_template, load_section
from ipchain.sentences.sentence import PLACEHOLDER, format_argument

_ANY_TEXT = re.compile("(.*?)")


def wording(key, language="en", /, **facts):
    """The whole sentence."""
    return PLACEHOLDER.sub(lambda place: _format_fact(facts[place[1]], place[2]), _template(key, language, facts))


def as_sentence(clause):
    """The English clause with a capital letter and a full stop. A pattern gives a pattern."""
    if isinstance(clause, re.Pattern):
        return pattern("answer.sentence", clause=clause)
    return wording("answer.sentence", clause=capitalize(clause))


def as_clause(sentence):
    """The English sentence as a part of another: without its capital letter and full stop."""
    return sentence[0].lower() + sentence[1:].removesuffix(".")


def capitalize(clause):
    return _format_fact(clause, "capital")


def pattern(key, language="en", /, **facts):
    """A regular expression for the sentence. A fact may itself be a pattern; one that is not given matches any text.

    The first letter matches in either case, because a clause may begin a sentence.
    """
    first, *rest = PLACEHOLDER.split(_template(key, language, facts))
    source = re.escape(first)
    for name, spec, after in zip(rest[::3], rest[1::3], rest[2::3], strict=True):
        source += _match_fact(facts.get(name, _ANY_TEXT), spec) + re.escape(after)
    if language == "zh":  # the space beside a fact is dropped between Chinese characters
        source = re.sub(r"\\ (?!\?)", r"\\ ?", source)
    return re.compile(re.sub(r"^[a-z]", lambda letter: f"[{letter[0]}{letter[0].upper()}]", source))


def any_pattern(keys, language="en", /, **facts):
    """A regular expression for any of these sentences."""
    alternatives = "|".join(pattern(key, language, **facts).pattern for key in keys)
    return re.compile(f"(?:{alternatives})")


def mentions(message, *facts):
    """Whether a message that has no key names these facts, in this order and as whole words, however it is wrapped."""
    rest = " ".join(message.split())
    for fact in facts:
        match = re.search(rf"(?<!\w){re.escape(fact)}(?!\w)", rest)
        if match is None:
            return False
        rest = rest[match.end() :]
    return True


def _match_fact(fact, spec):
    return fact.pattern if isinstance(fact, re.Pattern) else re.escape(_format_fact(fact, spec))


def _format_fact(fact, spec):
    """Apply the two formats that belong to the template's grammar: a capital letter, and singular or plural."""
    is_plural_choice = isinstance(fact, int) and "|" in (spec or "")
    if is_plural_choice or spec == "capital":
        return format_argument(fact, spec, "en")
    return str(fact)


def _template(key, language, facts):
    text = get_template(language, *key.split(".", 1))
    assert set(facts) <= {name for name, _ in PLACEHOLDER.findall(text)}, (text, facts)
    return text


def with_grounds(answer, language="en"):
    """The sentences of a run's answer, and the grounds of each question."""
    grounds = (ground for one in answer.questions for ground in one.because)
    return " ".join(one.in_language(language) for one in (*answer.sentences, *grounds))


def load_catalogue(language):
    """All templates of a language by `section.key`, without fallback to English."""
    return {
        f"{name}.{key}": text for name in _read_sections(language) for key, text in load_section(language, name).items()
    }
