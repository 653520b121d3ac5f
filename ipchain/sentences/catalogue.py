"""Read the languages of this package. Each is a folder `<code>/` of TOML files, or one file `<code>.toml`.

A file consists of `[section]` tables of templates. A section is parsed when it is first used, so a command pays only
for the sentences it shows. A key that a language lacks falls back to English.
"""

import re
from collections.abc import Mapping
from functools import cache
from importlib.resources import files
from importlib.resources.abc import Traversable
from typing import Final

import msgspec

from ipchain.errors import InvariantViolation, UsageError
from ipchain.foundation.folder_search import list_resources

Language = str
"""The code of a language: the name of its folder, or of its file without `.toml`."""

ENGLISH: Final = "en"

_PACKAGE: Final = files("ipchain.sentences")
_CODES: Final = {
    entry.name.removesuffix(".toml")
    for entry in _PACKAGE.iterdir()
    if re.fullmatch(r"[a-z]\w+\.toml", entry.name) or (entry / "language.toml").is_file()
}

LANGUAGES: Final = (ENGLISH, *sorted(_CODES - {ENGLISH}))
"""Every language that has a file or folder, English first."""

_HEADING: Final = re.compile(r"\n\[([a-z-]+)\]")
_ROW: Final = re.compile(r"\n[^#\n]")
_PLAIN_ROW: Final = re.compile(
    r"""\n(?:([\w.:+-]+)|"([^"\\\n]+)") = (?:"((?:[^"\\\0-\x1f]++|\\["\\u])*)"|'([^'\n]*)')(?=\n|$)"""
)
"""A key and one line of text in double or single quotes, with only escapes that mean the same in JSON."""
_PLAIN_TABLE: Final = re.compile(r'\n([\w-]+) = \{ ((?:\w+ = "[^"\\\n]*"(?:, )?)+) \}(?=\n|$)')
_TABLE_FIELD: Final = re.compile(r'\w+ = "[^"]*"')


def parse_language(code: str) -> Language:
    """Validate a language code that a user gave. Raise UsageError if the language has no file."""
    if code not in LANGUAGES:
        available = ", ".join(
            f"{language} ({load_section(language, 'language').get('name', language)})" for language in LANGUAGES
        )
        raise UsageError(f"there is no language '{code}'; languages: {available}")
    return code


def language_or_english(code: str) -> Language:
    """Return this language if it has a file, else English."""
    return code if code in LANGUAGES else ENGLISH


def get_language_tag(language: Language) -> str:
    """Return the BCP 47 tag for HTML's `lang` attribute."""
    return load_section(language, "language").get("tag", language)


def find_template(language: Language, section_name: str, key: str) -> str | None:
    """Find the template for a key in this language, else in English. Return None if neither has it."""
    text = load_section(language, section_name).get(key)
    return load_section(ENGLISH, section_name).get(key) if text is None else text


def get_template(language: Language, section_name: str, key: str) -> str:
    """Return the template for a key that must exist, in this language or else in English."""
    text = find_template(language, section_name, key)
    if text is None:
        raise InvariantViolation("sentences.key-known", section=section_name, key=key)
    return text


def translate_word(language: Language, kind: str, code: str) -> str:
    """Translate a word of a closed list, such as `registered` of the kind `state`. Return an unknown code as it is."""
    return find_template(language, f"word-{kind}", code) or code


@cache
def load_section(language: Language, name: str) -> Mapping[str, str]:
    """Load the templates of one section, without fallback to English. An inline table gives keys `row.field`."""
    source = _read_sections(language).get(name, "")
    # Most sections have only plain rows. tomllib takes ten times as long, and every command would pay for that.
    flat_source = _PLAIN_TABLE.sub(_flatten_table, source)
    plain_rows = _PLAIN_ROW.findall(flat_source)
    if len(plain_rows) == len(_ROW.findall(flat_source)):
        return {
            bare_key or quoted_key: _unescape(double_quoted) or single_quoted
            for bare_key, quoted_key, double_quoted, single_quoted in plain_rows
        }

    import tomllib  # noqa: PLC0415

    templates: dict[str, str] = {}
    for key, value in tomllib.loads(source).items():
        if isinstance(value, dict):
            templates.update({f"{key}.{field}": text for field, text in value.items()})
        else:
            templates[key] = value
    return templates


def _flatten_table(table: re.Match[str]) -> str:
    return "".join(f"\n{table[1]}.{field}" for field in _TABLE_FIELD.findall(table[2]))


def _unescape(text: str) -> str:
    return msgspec.json.decode(f'"{text}"', type=str) if "\\" in text else text


def read_language_text(parent: Traversable, language: Language, suffix: str) -> str:
    """Read the files in a language's folder below `parent`, then its single file. Empty if it has neither."""
    folder = parent / language
    entries = list_resources(folder) if folder.is_dir() else []
    entries.append(parent / f"{language}{suffix}")
    return "\n".join(
        entry.read_text(encoding="utf-8-sig") for entry in entries if entry.name.endswith(suffix) and entry.is_file()
    )


@cache
def _read_sections(language: Language) -> Mapping[str, str]:
    """Read a language, and return the unparsed text of each section by its name."""
    _, *parts = _HEADING.split("\n" + read_language_text(_PACKAGE, language, ".toml"))
    return dict(zip(parts[::2], parts[1::2], strict=True))
