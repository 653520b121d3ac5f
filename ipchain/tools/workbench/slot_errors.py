"""Rewords a scenario's error for the workbench's form, which shows sentences with input fields ("slots"), not YAML.

The loader's messages speak of keys and lines, and its suggestions quote YAML. Here a key becomes the label of its
slot, and a suggestion that can only be followed in the YAML is dropped. The page maps the position to a slot.
A message without a translation is replaced by the title of its error code.
"""

import re
from typing import Final

from msgspec import Struct

from ipchain.problems import Problem
from ipchain.scenario.describing.error_pages import load_error_pages
from ipchain.sentences.catalogue import Language, find_template, get_template
from ipchain.sentences.localized import LocalizedText, in_every_language, with_translations
from ipchain.sentences.sentence import Section, Sentence, translate
from ipchain.sentences.translation import translate_message

_MAX_SUGGESTIONS: Final = 3
_SENTENCE_ENDS: Final = ".?\N{IDEOGRAPHIC FULL STOP}\N{FULLWIDTH QUESTION MARK}"
_FILE_NAME: Final = re.compile(r"\S+\.[A-Za-z]")
_QUOTED_KEY: Final = re.compile(r"'([a-z_]+)(?:'|: )")
_ENCODING_CHOICE: Final = re.compile(r"^'encoding: ([\w-]+)' gives '(.*)'", re.MULTILINE)
_REFERS_TO_YAML: Final = re.compile(
    r"'[^']*(?:: |[{\[])|\blines? \d|--[a-z]|\bipchain [a-z]|YAML|\bfolder\b|\bids?\b|^Known here"
)
"""Matches a piece of YAML, a line, a flag, a command, a folder or ids, none of which the form shows."""

say: Final = Section("workbench")


class SlotError(Struct, frozen=True, rename="camel"):
    """An error as the page shows it. `line` is 0 if it is in another file; the page offers to add the `keys`.

    `message` and `suggestion` appear at the slot; `in_text` is the loader's wording, shown beside the YAML.
    `encodings` are those to choose from for a register, each with names as it reads them.
    `is_unused` says that the value has no effect, so that the page can remove it. `missing_file` is the name of a file
    that the user has yet to drop on the page.
    """

    code: str
    line: int
    column: int
    length: int
    message: LocalizedText
    suggestion: LocalizedText
    in_text: LocalizedText
    keys: tuple[str, ...]
    encodings: tuple[tuple[str, str], ...] = ()
    is_unused: bool = False
    missing_file: str = ""


def build_slot_error(problem: Problem, file: str) -> SlotError:
    """Reword a problem for the form. `file` is the path of the scenario being edited."""
    suggestions = [text for text in problem.clauses[1:] if not _REFERS_TO_YAML.search(text)]
    code_title = with_translations(load_error_pages()[problem.code].title)
    return SlotError(
        code=problem.code,
        line=problem.line if problem.file == file else 0,
        column=problem.column,
        length=problem.length,
        message=_word_for_slot(code_title, problem.message),
        suggestion=_word_for_slot(say("check-marked"), *suggestions[:_MAX_SUGGESTIONS]),
        in_text=translate_or_keep_english(code_title, *problem.clauses),
        keys=() if problem.is_fixed_elsewhere else _list_quoted_keys(f"{problem.message} {problem.note}"),
        encodings=tuple(_ENCODING_CHOICE.findall("\n".join(problem.advice))),
        is_unused=problem.is_unused,
        missing_file=problem.subject if problem.code == "E103" else "",
    )


def _list_quoted_keys(message: str) -> tuple[str, ...]:
    return tuple(dict.fromkeys(_QUOTED_KEY.findall(message)))


def build_error_without_slot(message: str) -> SlotError:
    """Build the error for a mistake that has no position in the text, such as a wrong file name."""
    text = translate_or_keep_english(say("not-played"), message)
    return SlotError("", 0, 0, 0, text, LocalizedText(en=""), text, ())


def translate_or_keep_english(fallback: Sentence | LocalizedText, *clauses: str) -> LocalizedText:
    """Translate the clauses into sentences, keeping the English of any that has no translation.

    If the first clause has no translation, `fallback` comes before it.
    """

    def write(language: Language) -> str:
        translations = {clause: translate_message(clause, language) for clause in clauses if clause}
        lead = "" if translations.get(clauses[0]) else translate(fallback, language)
        texts = [
            translation or say("in-english", text=clause).text(language) for clause, translation in translations.items()
        ]
        return _join_as_sentences(language, lead, *texts)

    return in_every_language(write)


def _word_for_slot(fallback: Sentence | LocalizedText, *clauses: str) -> LocalizedText:
    """Return the clauses that have a translation, with labels in place of keys; `fallback` if none has."""

    def write(language: Language) -> str:
        if not clauses:
            return ""
        translations = (translate_message(clause, language) for clause in clauses)
        texts = [_replace_keys_by_labels(translation, language) for translation in translations if translation]
        if not texts:
            texts = [translate(fallback, language)]
        return _join_as_sentences(language, *texts)

    return in_every_language(write)


def _replace_keys_by_labels(message: str, language: Language) -> str:
    def format_label(quoted_key: re.Match[str]) -> str:
        key = quoted_key[1]
        label = _find_label(key, language)
        return say("label", text=label).text(language) if label else f"'{key.replace('_', ' ')}'"

    return re.sub(r"(?:the keys? )?'([a-z_]+)'", format_label, message)


def _find_label(key: str, language: Language) -> str | None:
    labels = (find_template(language, section, key) for section in ("word-slot", "workbench-names"))
    return next(filter(None, labels), None)


def _join_as_sentences(language: Language, *clauses: str) -> str:
    full_stop = say("full-stop").text(language)
    sentences = []
    for clause in filter(None, clauses):
        ending = "" if clause[-1] in _SENTENCE_ENDS else full_stop
        first_letter = clause[0] if _FILE_NAME.match(clause) else clause[0].upper()
        sentences.append(first_letter + clause[1:] + ending)
    return get_template(language, "language", "space").join(sentences)
