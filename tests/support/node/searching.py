"""Search files for secrets, raw and in common encodings."""

import sqlite3
from base64 import b32encode, b64encode, urlsafe_b64encode
from contextlib import closing
from json import dumps
from pathlib import Path
from typing import NamedTuple

_EMPTY_BYTES = 512


class Hit(NamedTuple):
    """A secret that was found: whose, in which file, and how it was written there."""

    name: str
    place: str
    encoding: str


def aligned(secret, encode, bits):
    """What is left of the secret in a longer text in base64 or base32, for each place at which it can begin."""
    together = {6: 3, 5: 5}[bits]
    for before in range(together):
        text = encode(bytes(before) + secret).rstrip(b"=")
        yield text[-(-8 * before // bits) : 8 * (before + len(secret)) // bits]


def encodings(secret):
    """Every way to write these bytes that is looked for, by name."""
    text = secret.decode("utf-8", "replace")
    as_text = {dumps(text)[1:-1].encode(), ascii(text)[1:-1].encode()} if text.encode() == secret else set()
    numbers = [str(byte) for byte in secret]
    return {
        "raw": {secret},
        "hex": {secret.hex().encode(), secret.hex().upper().encode()},
        "base64": {*aligned(secret, b64encode, 6), *aligned(secret, urlsafe_b64encode, 6)},
        "base32": {*aligned(secret, b32encode, 5), *(one.lower() for one in aligned(secret, b32encode, 5))},
        "decimal": {sign.join(numbers).encode() for sign in (", ", ",", " ")},
        "escaped": {
            repr(secret)[2:-1].encode(),
            "".join(f"\\x{byte:02x}" for byte in secret).encode(),
            "".join(f"\\u{byte:04x}" for byte in secret).encode(),
        }
        | as_text,
    }


def hits_in(content, place, secrets):
    """Which of these secrets the content has. `secrets` by name."""
    for name, secret in secrets.items():
        for encoding, patterns in encodings(secret).items():
            if any(pattern in content for pattern in patterns):
                yield Hit(name, place, encoding)


def whole(path):
    """A file without long stretches of zeros; of a database also every value, which its pages may cut in two."""
    content = path.read_bytes().replace(bytes(_EMPTY_BYTES), b"")
    if not content.startswith(b"SQLite format 3"):
        return content
    with closing(sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True)) as database:
        tables = [name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        rows = [row for name in tables for row in database.execute(f'SELECT * FROM "{name}"')]
    values = [value if isinstance(value, bytes) else str(value).encode() for row in rows for value in row]
    return b"\n".join([content, *values])


def files_below(*folders):
    """Every regular file, by its path as text."""
    return {
        str(path): whole(path)
        for folder in folders
        for path in sorted(Path(folder).rglob("*"))
        if path.is_file() and not path.is_symlink()
    }


def search(contents, secrets):
    """All hits in contents by place."""
    return [hit for place, content in contents.items() for hit in hits_in(content, place, secrets)]


def having(folder, *needles):
    """The files below a folder that contain one of these byte strings."""
    files = (path for path in folder.rglob("*") if path.is_file())
    return {str(path.relative_to(folder)) for path in files if any(one in path.read_bytes() for one in needles)}
