"""The text of a file that a person has passed on, in whatever encoding a mail program, editor or shell saved it."""

import codecs
from typing import Final

# UTF-32 comes first, because its mark begins with that of UTF-16.
BYTE_ORDER_MARKS: Final = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
    (codecs.BOM_UTF8, "utf-8"),
)


def encoding_shown(raw: bytes) -> str:
    """The encoding that a byte order mark shows, or the zero in a first character of UTF-16; else empty."""
    unmarked = "utf-16-le" if raw[1:2] == b"\0" else "utf-16-be" if raw[:1] == b"\0" else ""
    return next((encoding for mark, encoding in BYTE_ORDER_MARKS if raw.startswith(mark)), unmarked)


def text_in(raw: bytes, otherwise: str = "utf-8") -> str:
    """The text in the encoding that it shows, else in UTF-8, else in `otherwise`. Bytes that fit none become U+FFFD."""
    shown = encoding_shown(raw)
    try:
        return raw.decode(shown or "utf-8").removeprefix("\ufeff")
    except UnicodeDecodeError:
        return raw.decode(shown or otherwise, errors="replace").removeprefix("\ufeff")
