"""Builds the texts that a report stores in every language."""

from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import translate


def localize_sentence(sentence: str) -> LocalizedText:
    """Translate a sentence of the catalogue into every language."""
    return in_every_language(lambda language: translate(sentence, language))


def wrap_author_text(text: str) -> LocalizedText:
    """Put a text of the scenario's author on one line, and use it untranslated for every language."""
    return in_every_language(lambda _: " ".join(text.split()), own=True)
