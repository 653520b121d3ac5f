"""Templates, assets and escaping, shared by the pages of runs and comparisons.

Three guards apply to every page. Autoescape turns markup into text. `finalize` escapes control characters, direction
marks and invisible characters. The content security policy allows only our style and script, by hash, so the page
cannot send anything.
"""

import hashlib
from base64 import b64encode
from dataclasses import dataclass
from functools import cache
from importlib.resources import files

from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape

from ipchain.report.data.localized import LocalizedText
from ipchain.report.page.words import Words
from ipchain.report.visible_text import visible_text


@dataclass(frozen=True, slots=True)
class Part:
    """A section as the frame needs it."""

    id: str
    title: str
    body: Markup
    folds: bool
    is_open: bool


def policy(style: str, script: str) -> str:
    """The content security policy: nothing is loaded, and only this very style and this very script count.

    Source: Content Security Policy Level 3, section 6.
    """
    return (
        f"default-src 'none'; style-src '{_hash(style)}'; script-src '{_hash(script)}'; "
        "base-uri 'none'; form-action 'none'"
    )


def said_in(sentence: LocalizedText, language: str, words: Words) -> Markup:
    """A text of the run as HTML, marked if it fell back to English. `language` is the author's."""
    if sentence.own:
        return own_in(sentence.en, language, words)
    text = visible_text(words.said(sentence))
    return escape(text) if sentence.is_in(words.language) else Markup('<span lang="en">{}</span>').format(text)


def own_in(text: str, language: str, words: Words) -> Markup:
    """Text of the scenario's author, isolated so that its writing direction cannot affect ours."""
    line = visible_text(" ".join(text.split()))
    if language == words.language:
        return Markup('<bdi class="own">{}</bdi>').format(line)
    return Markup('<bdi class="own" lang="{}">{}</bdi>').format(language, line)


@cache
def environment() -> Environment:
    """The templates."""
    return Environment(
        loader=PackageLoader("ipchain.report.page"),
        autoescape=True,
        undefined=StrictUndefined,
        finalize=_shown,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )


def style_with(names: tuple[str, ...], line: str) -> str:
    """These styles, with the line that stands at the head of every printed sheet."""
    escaped = "".join(
        letter if letter.isascii() and letter.isalnum() else f"\\{ord(letter):06x}" for letter in visible_text(line)
    )
    return f'{asset(names)}@page{{@top-left{{content:"{escaped}"}}}}\n'


@cache
def asset(names: tuple[str, ...]) -> str:
    """Concatenate these asset files."""
    folder = files("ipchain.report")
    return "".join(folder.joinpath(*name.split("/")).read_text(encoding="utf-8") for name in names)


def _shown(value: object) -> object:
    """Escape invisible characters in text; pass `Markup` through."""
    if isinstance(value, str) and not isinstance(value, Markup):
        return visible_text(value)
    return value


def _hash(text: str) -> str:
    return f"sha256-{b64encode(hashlib.sha256(text.encode()).digest()).decode()}"
