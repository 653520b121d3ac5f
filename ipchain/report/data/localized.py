"""Builds the texts that a report stores in every language."""

from collections.abc import Callable

from ipchain.scenario.completing.display_names import DisplayNames
from ipchain.scenario.completing.run_names import build_display_names
from ipchain.scenario.model import Scenario
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import translate


def localize_sentence(sentence: str) -> LocalizedText:
    """Translate a sentence of the catalogue into every language."""
    return in_every_language(lambda language: translate(sentence, language))


def localize_with_names(scenario: Scenario, write: Callable[[DisplayNames], str]) -> LocalizedText:
    """Call `write` once per language, with the names that the offices have in it."""
    return in_every_language(lambda language: write(build_display_names(scenario, language)))


def wrap_author_text(text: str) -> LocalizedText:
    """Put a text of the scenario's author on one line, and use it untranslated for every language."""
    return in_every_language(lambda _: " ".join(text.split()), own=True)
