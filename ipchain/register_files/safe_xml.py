"""Parse untrusted XML: no entity is expanded, no default attribute is added, and no other file or URL is read.

A document type declaration without entities is allowed, because the USPTO's files have one. Namespaces are not
resolved; a prefix stays part of the name.
"""

import re
from collections.abc import Callable, Iterator
from typing import Final
from xml.parsers import expat

from ipchain.problems import truncate
from ipchain.register_files.records import UnreadableRegister, check_limit

MAX_NESTING_DEPTH: Final = 64
_MAX_TAG_BYTES: Final = 4 << 20
_CHUNK_BYTES: Final = 1 << 20
_MAX_NAMES: Final = 10_000


def is_xml(raw: bytes) -> bool:
    """Return whether the text begins with a tag, in UTF-8 or UTF-16."""
    return re.match(rb"[\xef\xbb\xbf\xff\xfe\s]*<[?!A-Za-z]", raw[:400].replace(b"\0", b"")) is not None


def split_xml_documents(raw: bytes) -> Iterator[tuple[bytes, int]]:
    """Yield each XML document in a file with the number of lines above it. The USPTO's weekly files hold many."""
    after_first_tag = raw.find(b"<") + 1
    start = 0
    lines_above = 0
    while True:
        end = raw.find(b"\n<?xml ", max(start, after_first_tag)) + 1
        if end == 0:
            break
        yield raw[start:end], lines_above
        lines_above += raw.count(b"\n", start, end)
        start = end
    yield raw[start:], lines_above


def parse_xml(
    name: str,
    raw: bytes,
    on_start: Callable[[str, dict[str, str]], None],
    on_end: Callable[[str], object],
    on_text: Callable[[str], None] | None,
    on_chunk: Callable[[bytes], None] = lambda _: None,
    *,
    lines_above: int = 0,
) -> None:
    """Parse the Unicode file `name`, and call the handlers for each tag and text. Raises UnreadableRegister.

    `on_start` must limit the nesting depth. `on_chunk` sees each chunk of the input before it is parsed.
    """
    if raw[:2].isspace() or raw[:2] == b"\n<":
        lines_above += raw.count(b"\n", 0, raw.find(b"<"))
        raw = raw.lstrip()
    parser = expat.ParserCreate("utf-8")  # overrules the declaration, but not the first bytes of UTF-16

    def refuse_entity(entity: str, *_: object) -> None:
        line = lines_above + parser.CurrentLineNumber
        message = f"{name}, line {line}: the XML declares an entity of its own, '{truncate(entity)}'"
        raise UnreadableRegister(message, "entities can read other files or fill the memory; write the text itself")

    parser.EntityDeclHandler = parser.SkippedEntityHandler = refuse_entity
    parser.specified_attributes = parser.buffer_text = True
    parser.StartElementHandler = on_start
    parser.EndElementHandler = on_end
    parser.CharacterDataHandler = on_text

    try:
        for offset in range(0, len(raw), _CHUNK_BYTES):
            chunk = raw[offset : offset + _CHUNK_BYTES]
            on_chunk(chunk)
            parser.Parse(chunk, False)
            if offset - parser.CurrentByteIndex > _MAX_TAG_BYTES:
                raise UnreadableRegister(f"{name} has a tag of more than 4 MiB", "export the register again")
            if offset > _MAX_TAG_BYTES:
                check_limit(name, len(parser.intern or ()), _MAX_NAMES, "names of elements and attributes")
        parser.Parse(b"", True)
    except expat.ExpatError as error:
        message = f"{name}, line {lines_above + error.lineno}: the XML is damaged ({expat.ErrorString(error.code)})"
        raise UnreadableRegister(message, "export it again; a file that was cut off lacks records") from None


def build_too_deep_error(name: str) -> UnreadableRegister:
    """Build the error for a file that nests its elements too deeply."""
    return UnreadableRegister(f"{name} nests elements more than {MAX_NESTING_DEPTH} deep", "export the register again")
