"""Parse XML from strangers: no entity is expanded, no attribute is added, and no other file or address is read.

A document type without entities is allowed, because the USPTO's files have one. Namespaces are not resolved; a prefix
stays part of the name.
"""

import codecs
import re
from collections.abc import Callable, Iterator
from typing import Final
from xml.parsers import expat

from ipchain.problems import truncate
from ipchain.register_files.records import UnreadableRegister

DEEPEST: Final = 64
_LONGEST_TAG_BYTES: Final = 4 << 20
_PIECE_BYTES: Final = 1 << 20
_DECLARED: Final = re.compile(rb"""<\?xml[^>]{0,100}encoding=["']([\w-]{1,30})""")
_OF_EXPAT: Final = frozenset({"utf-8", "utf-16", "iso-8859-1", "us-ascii"})


def is_xml(raw: bytes) -> bool:
    """True if the text begins with a tag, in UTF-8 or UTF-16."""
    return re.match(rb"[\xef\xbb\xbf\xff\xfe\s]*<[?!A-Za-z]", raw[:400].replace(b"\0", b"")) is not None


def documents_in(raw: bytes) -> Iterator[tuple[bytes, int]]:
    """Each with the number of lines above it. The USPTO's weekly files are many documents in a row."""
    first = raw.find(b"<") + 1
    at = lines = 0
    while (end := raw.find(b"\n<?xml ", max(at, first)) + 1) > 0:
        yield raw[at:end], lines
        at, lines = end, lines + raw.count(b"\n", at, end)
    yield raw[at:], lines


def parse_xml(
    name: str,
    raw: bytes,
    start: Callable[[str, dict[str, str]], None],
    end: Callable[[str], None],
    text: Callable[[str], None],
    before: Callable[[bytes], None] = lambda _: None,
    *,
    lines_above: int = 0,
) -> None:
    """Call the handlers for each tag and text. Raises UnreadableRegister.

    `start` must limit the depth. `before` sees each piece of the text before it is parsed.
    """
    if raw[:2].isspace() or raw[:2] == b"\n<":
        raw, lines_above = raw.lstrip(), lines_above + raw.count(b"\n", 0, raw.find(b"<"))
    declared = _DECLARED.match(raw)
    encoding = declared[1].decode().lower() if declared else "utf-8"
    foreign = None if encoding in _OF_EXPAT else encoding
    parser, at = expat.ParserCreate(foreign and "utf-8"), 0

    def refuse(entity: str, *_: object) -> None:
        line = lines_above + parser.CurrentLineNumber
        said = f"{name}, line {line}: the XML has an entity of its own, '{truncate(entity)}'"
        raise UnreadableRegister(said, "entities can read other files or fill the memory; write the text itself")

    parser.EntityDeclHandler = parser.SkippedEntityHandler = refuse
    parser.specified_attributes = parser.buffer_text = True
    parser.StartElementHandler, parser.EndElementHandler, parser.CharacterDataHandler = start, end, text
    try:
        for piece in _pieces(name, raw, foreign):
            before(piece)
            parser.Parse(piece, False)
            if at - parser.CurrentByteIndex > _LONGEST_TAG_BYTES:
                raise UnreadableRegister(f"{name} has a tag of more than 4 MiB", "export the register again")
            if at > _LONGEST_TAG_BYTES and len(parser.intern or ()) > _MOST_NAMES:
                raise UnreadableRegister(f"{name} has too many kinds of element", "export the register again")
            at += len(piece)
        parser.Parse(b"", True)
    except expat.ExpatError as error:
        said = f"{name}, line {lines_above + error.lineno}: the XML is damaged ({expat.ErrorString(error.code)})"
        raise UnreadableRegister(said, "export it again; a file that was cut off lacks records") from None
    except (ValueError, LookupError):
        raise UnreadableRegister(f"{name} names an encoding that it does not have", "save it as UTF-8") from None


_MOST_NAMES: Final = 10_000


def too_deep(name: str) -> UnreadableRegister:
    """The error for elements nested beyond `DEEPEST`."""
    return UnreadableRegister(f"{name} nests elements more than {DEEPEST} deep", "export the register again")


def _pieces(name: str, raw: bytes, encoding: str | None) -> Iterator[bytes]:
    """The text in pieces. One in an `encoding` that expat lacks becomes UTF-8."""
    pieces = (raw[at : at + _PIECE_BYTES] for at in range(0, len(raw), _PIECE_BYTES))
    if encoding is None:
        yield from pieces
        return
    try:
        if "puny" in encoding or "idna" in encoding:  # their time is quadratic
            raise LookupError(encoding)  # noqa: TRY301
        b"<".decode(encoding, "ignore")  # refuses codecs that are not for text
        yield from (text.encode() for text in codecs.iterdecode(pieces, encoding))
    except (LookupError, UnicodeError):
        raise UnreadableRegister(f"{name} is not the {encoding} text that it says", "save it as UTF-8") from None
