"""Escape control characters and direction marks in a user's text, so that they are displayed and have no effect.

A title in a scenario file may carry terminal escapes, line breaks or marks that turn the reading direction;
printed as they are, they could forge a verdict line or a log entry. Every text of a user passes here before
it reaches a terminal, a Markdown file or an XML file.
Source: Unicode Technical Report 36, section 3; CVE-2021-42574 ("Trojan Source") for the direction marks.

Escaping for HTML pages is done elsewhere.
"""

import re
from typing import Final

import msgspec

_DIRECTION_MARKS: Final = (0x061C, 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2066, 0x206A))
_INVISIBLE: Final = (
    *(0x00AD, 0x034F, 0x17B4, 0x17B5, 0x200B, 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF),
    *range(0x2060, 0x2065),
    *range(0x206A, 0x2070),
    *range(0xFFF0, 0xFFFC),
    *range(0x1BCA0, 0x1BCA4),
    *range(0x1D173, 0x1D17B),
)
"""Characters that Unicode lets a program ignore, except the joiners and variation selectors that scripts need.

The soft hyphen is one: two names that differ by it look alike.
"""
_FILLERS: Final = (0x115F, 0x1160, 0x180E, 0x3164, 0xFFA0)
"""Blank letters: a name made of them looks empty, or like another name."""
_TAGS: Final = range(0xE0000, 0xE0080)
"""An invisible copy of ASCII, in which text can be hidden (Unicode 16, section 23.9)."""
_CONTROLS: Final = (*range(0x20), *range(0x7F, 0xA0))
_SURROGATES: Final = range(0xD800, 0xE000)


def _escape(code: int) -> str:
    if code >= 0x10000:
        return f"\\U{code:08x}"
    if code >= 0x100:
        return f"\\u{code:04x}"
    short_escapes = {0x09: r"\t", 0x0A: r"\n", 0x0D: r"\r"}
    return short_escapes.get(code) or f"\\x{code:02x}"


_HIDDEN: Final = (*_CONTROLS, *_DIRECTION_MARKS, *_INVISIBLE, *_FILLERS, *_TAGS, *_SURROGATES)
_ESCAPES: Final = {code: _escape(code) for code in _HIDDEN}


def _escape_for_json(code: int) -> str:
    """Escape a code point as JSON does: beyond the first plane as two surrogates (RFC 8259, section 7)."""
    if code < 0x10000:
        return f"\\u{code:04x}"
    high, low = divmod(code - 0x10000, 0x400)
    return f"\\u{0xD800 + high:04x}\\u{0xDC00 + low:04x}"


# A line feed stays: between the values of a document it is layout, and inside a string JSON has escaped it already.
_JSON_ESCAPES: Final = {code: _escape_for_json(code) for code in _ESCAPES if code >= 0x7F and code not in _SURROGATES}

_HIGH_BYTES: Final = re.compile(rb"[\x7f-\xff][\x7f-\xff]*")
"""Not written with `+`, which `re` searches for more slowly."""

_MARKDOWN_ESCAPES: Final = {code: f"\\{chr(code)}" for code in b"\\`*_{}[]<>#|~!&"}


def escape_controls(text: str) -> str:
    """Escape every control character and direction mark, which also puts the text on one line."""
    if type(text) is str and text.isascii() and text.isprintable():  # most text, and much faster to tell
        return text
    return text.translate(_ESCAPES)


def escape_markdown(text: str) -> str:
    """Escape the text so that Markdown shows it literally and on one line, with no link, table cell or tag."""
    return escape_controls(text).translate(_MARKDOWN_ESCAPES)


def escape_json_controls(document: bytes) -> bytes:
    r"""Replace the control characters and direction marks of a JSON document by `\u` escapes of the same meaning."""
    return _HIGH_BYTES.sub(lambda match: match[0].decode().translate(_JSON_ESCAPES).encode(), document)


def encode_json_file(value: object, *, indented: bool = True) -> bytes:
    """Encode a value as a JSON file: UTF-8, with controls and direction marks escaped, and a final line feed."""
    document = msgspec.json.encode(value)
    return escape_json_controls(msgspec.json.format(document, indent=2) if indented else document) + b"\n"
