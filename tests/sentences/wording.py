"""Lets a test name a sentence by its key and facts, so that the catalogue can reword it.

Give each fact as it should be printed: `wording("observed.too-early", end="2 min")`.
"""

import re

from ipchain.sentences.catalogue import get_template
from ipchain.sentences.sentence import PLACEHOLDER


def wording(key, language="en", /, **facts):
    """The whole sentence."""
    return PLACEHOLDER.sub(lambda place: str(facts[place[1]]), _template(key, language, facts))


def pattern(key, language="en", /, **facts):
    """A regular expression for the sentence. A fact that is not given matches any text."""
    first, *rest = PLACEHOLDER.split(_template(key, language, facts))
    source = re.escape(first)
    for name, after in zip(rest[::3], rest[2::3], strict=True):
        source += (re.escape(str(facts[name])) if name in facts else "(.*?)") + re.escape(after)
    return re.compile(source)


def _template(key, language, facts):
    text = get_template(language, *key.split(".", 1))
    assert set(facts) <= {name for name, _ in PLACEHOLDER.findall(text)}, (text, facts)
    return text


def with_grounds(answer, language="en"):
    """The sentences of a run's answer, and the grounds of each question."""
    grounds = (ground for one in answer.questions for ground in one.because)
    return " ".join(one.in_language(language) for one in (*answer.sentences, *grounds))
