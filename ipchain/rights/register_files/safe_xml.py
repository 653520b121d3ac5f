"""Parse untrusted XML: no entity is expanded, no default attribute is added, and no other file or URL is read.

A document type declaration without entities is allowed, because the USPTO's files have one. Namespaces are not
resolved; a prefix stays part of the name.
"""

import codecs
import re
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Final
from xml.parsers import expat

from ipchain.problems import truncate
from ipchain.rights.register_files.records import MAX_RECORDS, UnreadableRegister, check_limit, check_record_count

MAX_NESTING_DEPTH: Final = 64
_MAX_TAG_BYTES: Final = 4 << 20
_CHUNK_BYTES: Final = 1 << 20
_MAX_NAMES: Final = 10_000
_DECLARED_ENCODING: Final = re.compile(rb"""<\?xml[^>]{0,100}encoding=["']([\w-]{1,30})""")
_EXPAT_ENCODINGS: Final = frozenset({"utf-8", "utf-16", "iso-8859-1", "us-ascii"})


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
    """Parse the file `name`, and call the handlers for each tag and text. Raises UnreadableRegister.

    `on_start` must limit the nesting depth. `on_chunk` sees each chunk of the input before it is parsed.
    """
    if raw[:2].isspace() or raw[:2] == b"\n<":
        lines_above += raw.count(b"\n", 0, raw.find(b"<"))
        raw = raw.lstrip()
    declaration = _DECLARED_ENCODING.match(raw)
    encoding = declaration[1].decode().lower() if declaration else "utf-8"
    transcode_from = None if encoding in _EXPAT_ENCODINGS else encoding
    parser = expat.ParserCreate("utf-8" if transcode_from else None)

    def refuse_entity(entity: str, *_: object) -> None:
        line = lines_above + parser.CurrentLineNumber
        message = f"{name}, line {line}: the XML declares an entity of its own, '{truncate(entity)}'"
        raise UnreadableRegister(message, "entities can read other files or fill the memory; write the text itself")

    parser.EntityDeclHandler = parser.SkippedEntityHandler = refuse_entity
    parser.specified_attributes = parser.buffer_text = True
    parser.StartElementHandler = on_start
    parser.EndElementHandler = on_end
    parser.CharacterDataHandler = on_text

    offset = 0
    try:
        for chunk in _split_into_chunks(name, raw, transcode_from):
            on_chunk(chunk)
            parser.Parse(chunk, False)
            if offset - parser.CurrentByteIndex > _MAX_TAG_BYTES:
                raise UnreadableRegister(f"{name} has a tag of more than 4 MiB", "export the register again")
            if offset > _MAX_TAG_BYTES:
                check_limit(name, len(parser.intern or ()), _MAX_NAMES, "names of elements and attributes")
            offset += len(chunk)
        parser.Parse(b"", True)
    except expat.ExpatError as error:
        message = f"{name}, line {lines_above + error.lineno}: the XML is damaged ({expat.ErrorString(error.code)})"
        raise UnreadableRegister(message, "export it again; a file that was cut off lacks records") from None
    except (ValueError, LookupError):
        raise UnreadableRegister(f"{name} names an encoding that it does not have", "save it as UTF-8") from None


def check_record_elements(name: str, raw: bytes, record_tag: str, depth: int) -> None:
    """Refuse a file with too many elements at the path of its first record. That is faster than reading them."""
    if sum(raw.count(f"<{record_tag}{end}".encode()) for end in "> \r\n") <= MAX_RECORDS:
        return
    open_tags: list[str] = []
    counts: Counter[tuple[str, ...]] = Counter()

    def start(tag: str, _attributes: dict[str, str]) -> None:
        open_tags.append(tag)
        if len(open_tags) > MAX_NESTING_DEPTH:
            raise build_too_deep_error(name)
        if tag == record_tag and len(open_tags) == depth:
            counts[tuple(open_tags)] += 1
            check_record_count(next(iter(counts.values())))

    for document, lines_above in split_xml_documents(raw):
        parse_xml(name, document, start, lambda _: open_tags.pop(), None, lines_above=lines_above)


def build_too_deep_error(name: str) -> UnreadableRegister:
    """Build the error for a file that nests its elements too deeply."""
    return UnreadableRegister(f"{name} nests elements more than {MAX_NESTING_DEPTH} deep", "export the register again")


def _split_into_chunks(name: str, raw: bytes, encoding: str | None) -> Iterator[bytes]:
    """Yield the input in chunks. If an `encoding` is given, which expat does not support, convert them to UTF-8."""
    chunks = (raw[offset : offset + _CHUNK_BYTES] for offset in range(0, len(raw), _CHUNK_BYTES))
    if encoding is None:
        yield from chunks
        return
    try:
        if "puny" in encoding or "idna" in encoding:  # these codecs take quadratic time
            raise LookupError(encoding)  # noqa: TRY301
        b"<".decode(encoding, "ignore")  # refuses codecs that are not for text
        yield from (text.encode() for text in codecs.iterdecode(chunks, encoding))
    except (LookupError, UnicodeError):
        raise UnreadableRegister(f"{name} is not the {encoding} text that it says", "save it as UTF-8") from None
