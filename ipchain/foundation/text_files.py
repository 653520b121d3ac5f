"""Decodes a text file in whatever encoding a mail program, editor or shell saved it."""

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


def detect_encoding(raw: bytes) -> str:
    """Detect the encoding from a byte order mark, or from a zero byte in a first character of UTF-16; else empty."""
    for mark, encoding in BYTE_ORDER_MARKS:
        if raw.startswith(mark):
            return encoding
    if raw[1:2] == b"\0":
        return "utf-16-le"
    return "utf-16-be" if raw[:1] == b"\0" else ""


def decode_text(raw: bytes, otherwise: str = "utf-8") -> str:
    """Decode in the detected encoding, else as UTF-8, else as `otherwise`. Invalid bytes become U+FFFD."""
    detected = detect_encoding(raw)
    try:
        return raw.decode(detected or "utf-8").removeprefix("\ufeff")
    except UnicodeDecodeError:
        return raw.decode(detected or otherwise, errors="replace").removeprefix("\ufeff")
