"""Bring the files of a register into Unicode, so that no reader needs to know of code pages.

The same bytes are valid in several code pages, so the user names the encoding, after seeing names in each usual one.
"""

import re
from contextlib import suppress
from typing import Final

from ipchain.foundation.text_files import decode_text
from ipchain.register_files.delimited import BINARY_SIGNATURES
from ipchain.register_files.records import USUAL_ENCODINGS, UnreadableRegister

_XML_CODE_PAGE: Final = re.compile(rb"""\s*+<\?xml[^>]{0,100}encoding=["'](?!(?i:utf|puny|idna))([\w-]{1,30})""")
"""Python's codecs for host names take quadratic time."""
_SAMPLE_BYTES: Final = 1 << 20
_SHORT_VALUE: Final = re.compile(rb'[^\0-\x1f,;|"<>]{1,60}')


def convert_to_unicode(name: str, raw: bytes, encoding: str) -> bytes:
    """Convert a text that is not Unicode from `encoding` to UTF-8. Raises UnreadableRegister.

    XML is in the encoding that it declares. A file that is no text is left for its reader to refuse.
    """
    if raw.startswith(tuple(BINARY_SIGNATURES)):
        return raw
    if declaration := _XML_CODE_PAGE.match(raw):
        with suppress(LookupError, UnicodeError):
            return raw.decode(declaration[1].decode()).encode()
    with suppress(UnicodeDecodeError):
        decode_text(raw, errors="strict")
        return raw

    try:
        return decode_text(raw, encoding or "utf-8", "strict").encode()
    except UnicodeDecodeError as error:
        offset = error.start  # the error holds a copy of the file, so it is released first

    samples = _sample_encodings(raw, offset)
    remedy = "save it as UTF-8, or name the encoding that gives the right names" if samples else "save it as UTF-8"
    choices = tuple(f"'encoding: {choice}' gives '{', '.join(names)}'" for choice, names in samples.items())
    raise UnreadableRegister(f"{name} is not {encoding or 'Unicode'} text at byte {offset:,}", remedy, choices)


def _sample_encodings(raw: bytes, offset: int) -> dict[str, tuple[str, ...]]:
    """Map each usual encoding that can decode the file to a few values near `offset` that tell the encodings apart."""
    samples: dict[str, tuple[str, ...]] = {}
    for encoding in USUAL_ENCODINGS:
        with suppress(UnicodeDecodeError):
            decode_text(raw, encoding, "strict")
            samples[encoding] = ()

    header, _, rows = raw[max(0, offset - _SAMPLE_BYTES) : offset + _SAMPLE_BYTES].partition(b"\n")
    values = (value.strip() for value in _SHORT_VALUE.findall(b"\n".join((rows, header))) if not value.isascii())
    for value in dict.fromkeys(values):
        longer = {encoding: (*names, value.decode(encoding, "replace")) for encoding, names in samples.items()}
        if len(set(longer.values())) > len(set(samples.values()) - {()}):
            samples = longer
    return samples
