"""Build the index for the front page's search, from the glossary and the text of the shipped files.

Nothing is run and nothing is listed by hand: a file is found by its own words, and by the keys that it uses.
`src/finder.ts` reads the result.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, Final

from msgspec import Struct

from ipchain.scenario.files import list_shipped_cases, list_shipped_needs, list_shipped_scenarios
from ipchain.scenario.reading.repair import parse_with_repairs
from ipchain.scenario.reading.translation import translate_tree
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.yaml.tree import MapNode
from ipchain.sentences.catalogue import ENGLISH, LANGUAGES, get_template, load_section
from ipchain.sentences.glossary import load_glossary
from ipchain.sentences.translation import translate_text
from ipchain.tools.advice.needs.reading import NEEDS_FILE

NOT_MODELLED: Final = "not modelled"
"""The glossary's area for a topic that the simulator does not cover."""

_CAPTION_KEYS: Final = frozenset({"label", "why", "grounds"})
_NAMING_KEYS: Final = frozenset({"title", "description", "id", "parties", "offices", "words", "text", "labels"})
"""Their values are the author's names and texts, and so no words of the format."""
_SECTIONS_OF_VALUES: Final = {
    "tags": "word-tag",
    "kind": "word-kind",
    "decision": "word-decision",
    "ground": "word-ground",
}
"""By key, the catalogue's section that names its values."""
_MAX_FILES_PER_SENTENCE: Final = 10
"""A sentence in more descriptions, such as the disclaimer, tells no file from another."""
_SENTENCE_END: Final = re.compile(r"(?<=\. )|(?<=\u3002)")


class ShippedFile(Struct, frozen=True):
    """A scenario, a needs file or a worked case, with its YAML as plain values and ids."""

    name: str
    kind: str
    text: str
    data: dict[str, Any]


def build_search_index() -> dict[str, object]:
    """Build `SITE.search`."""
    files = [*_read_files("question", (*list_shipped_scenarios(), *list_shipped_needs())), *_read_cases()]
    descriptions = [_split_sentences(file.data.get("description", "")) for file in files]
    file_counts = Counter(sentence for sentences in descriptions for sentence in sentences)

    documents = []
    for file, sentences in zip(files, descriptions, strict=True):
        keys = sorted(set(_iter_format_keys(file.data)))
        documents.append(
            {
                "name": file.name,
                "kind": file.kind,
                "title": " ".join(_list_translations(file.data["title"])),
                "labels": " ".join(dict.fromkeys((*file.data.get("tags", ()), *_iter_labels(keys)))),
                "description": " ".join(text for text in sentences if file_counts[text] <= _MAX_FILES_PER_SENTENCE),
                "details": " ".join(
                    text for caption in _iter_captions(file.data) for text in _list_translations(caption)
                ),
                "keys": _keep_keys_of_glossary(_list_named_keys(file)),
                "offices": _list_offices(file),
            }
        )

    stop_words = [word for code in LANGUAGES for word in get_template(code, "workbench-front", "stop-words").split()]
    return {"terms": _list_terms(), "stopWords": stop_words, "documents": documents}


def list_cases() -> list[dict[str, str]]:
    """List the worked cases for `SITE.cases`. A case's description has its answer, and then the source."""
    return [
        {
            "name": case.name,
            "title": case.data["title"],
            "answer": " ".join(case.data["description"].partition("Source: ")[0].split()),
            "text": case.text,
        }
        for case in _read_cases()
    ]


def _read_cases() -> Iterator[ShippedFile]:
    """Read the cases that the browser can run: it has no other file for one to extend."""
    return (case for case in _read_files("case", list_shipped_cases()) if "extends" not in case.data)


def _read_files(kind: str, files: Iterable[tuple[str, Any]]) -> Iterator[ShippedFile]:
    for path, file in files:
        raw = file.read_bytes()
        tree = parse_with_repairs(raw, path, allow_large=True).tree
        assert isinstance(tree, MapNode), path
        tree = translate_tree(tree, NEEDS_FILE if tree.get("filings") else TOP_LEVEL_KEYS)
        data = {entry.key.text: strip_positions(entry.value) for entry in tree.entries}
        yield ShippedFile(path.rpartition("/")[2], kind, raw.decode(), data)


def _list_offices(file: ShippedFile) -> list[str]:
    offices = file.data.get("offices") or file.data.get("filings")
    return list(offices) if isinstance(offices, list | dict) else []


def _list_translations(text: str) -> list[str]:
    return list(dict.fromkeys(" ".join(translate_text(text, language).split()) for language in LANGUAGES))


def _split_sentences(description: str) -> list[str]:
    return [part.strip() for text in _list_translations(description) for part in _SENTENCE_END.split(text)]


def _iter_format_keys(data: object, parent_key: str = "") -> Iterator[str]:
    """Yield each key at any depth, and `key=value` for each plain value."""
    if isinstance(data, dict):
        for key in data.keys() - _NAMING_KEYS - _CAPTION_KEYS:
            yield key
            yield from _iter_format_keys(data[key], key)
    elif isinstance(data, list):
        for item in data:
            yield from _iter_format_keys(item, parent_key)
    else:
        yield f"{parent_key}={data}"


def _list_named_keys(file: ShippedFile) -> list[str]:
    """List the file's keys by their names, as the glossary has them, however the file spells them."""
    tree = parse_with_repairs(file.text.encode(), file.name, allow_large=True).tree
    assert isinstance(tree, MapNode), file.name
    return sorted(set(_iter_format_keys(strip_positions(translate_tree(tree)))))


def _keep_keys_of_glossary(keys: Iterable[str]) -> list[str]:
    known_keys = {key for row in load_glossary() for key in row.format_keys}
    return [key for key in keys if key in known_keys]


def _iter_labels(keys: Iterable[str]) -> Iterator[str]:
    """Yield the names of the acts, faults, tags and kinds among these keys, in every language."""
    for key in keys:
        name, _, value = key.partition("=")
        section = _SECTIONS_OF_VALUES.get(name) if value else "workbench-names"
        if section:
            yield from filter(None, (load_section(language, section).get(value or name) for language in LANGUAGES))


def _iter_captions(data: object) -> Iterator[str]:
    if isinstance(data, list):
        for item in data:
            yield from _iter_captions(item)
    elif isinstance(data, dict):
        for key, value in data.items():
            if key in _CAPTION_KEYS and isinstance(value, str):
                yield value
            else:
                yield from _iter_captions(value)


def _list_terms() -> list[dict[str, object]]:
    terms = []
    for translations in zip(*map(load_glossary, LANGUAGES), strict=True):
        rows = dict(zip(LANGUAGES, translations, strict=True))
        english = rows[ENGLISH]
        terms.append(
            {
                "key": english.key,
                "term": {language: row.term for language, row in rows.items()},
                "meaning": {language: row.meaning.replace("`", "") for language, row in rows.items()},
                "area": {language: row.area for language, row in rows.items()},
                "isModelled": english.area != NOT_MODELLED,
                "synonyms": [synonym for row in translations for synonym in row.synonyms],
                "keys": english.format_keys,
                "related": english.related,
            }
        )
    return terms
