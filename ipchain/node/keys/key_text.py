"""Text forms that cards, key changes and the consortium file share.

A public key is 64 hexadecimal digits under the name of its role. It must be a valid Ed25519 point: libsodium refuses
points of small order, for which signatures can be forged.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from nacl.bindings import crypto_core_ed25519_is_valid_point

from ipchain.errors import ComputerError
from ipchain.identity.did import parts_of
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.names import OfficeId
from ipchain.problems import InvalidValue, Problem, truncate
from ipchain.scenario.yaml.forms import Form
from ipchain.scenario.yaml.guard import MOST_BYTES
from ipchain.scenario.yaml.tree import Node, read_tree
from ipchain.text_files import text_in

ROLES: Final = tuple(role.value for role in KeyRole)

_LINE_END: Final = re.compile(r"\r*\n|\r")
_PUBLIC_KEY: Final = re.compile(r"[0-9a-f]{64}", re.ASCII)


def key_lines(keys: PublicKeys) -> Iterator[str]:
    """`event: 5f0a...`, one line for each role."""
    for role in KeyRole:
        yield f"{role.value}: {keys.of(role).hex()}"


def public_keys(form: Form, seen: dict[bytes, str]) -> PublicKeys | None:
    """The keys of one office; None if one is missing or wrong, which is noted.

    `seen` has every key of the file so far, with its place: one key never has two roles or two owners.
    """
    read = {role: form.value(role.value, public_key) for role in KeyRole}
    before = len(form.problems)
    for role, key in read.items():
        entry = form.node.entry(role.value)
        here = f"{form.what} as '{role.value}'"
        if entry is not None and key is not None and (first := seen.setdefault(key, here)) != here:
            said = f"this key is already used in {first}"
            form.problems.append(
                Problem("E206", entry.value.spot, said, "each office has a key of its own for each role")
            )
    known = [key for key in read.values() if key is not None]
    return PublicKeys(*known) if len(known) == len(read) and len(form.problems) == before else None


def did(text: str) -> tuple[str, OfficeId] | InvalidValue:
    """Network and office."""
    return parts_of(text) or InvalidValue(
        "E206", f"'{truncate(text)}' names no office", "write 'did:ipchain:NETWORK:EM'"
    )


def public_key(text: str) -> bytes | InvalidValue:
    """32 bytes that Ed25519 can check signatures with."""
    if _PUBLIC_KEY.fullmatch(text) is None:
        said = f"'{truncate(text, 20)}' is not a public key"
        return InvalidValue("E206", said, "copy the 64 digits (0-9, a-f) from the office's card")
    key = bytes.fromhex(text)
    if not crypto_core_ed25519_is_valid_point(key):
        return InvalidValue("E206", f"'{truncate(text, 20)}' is not a valid Ed25519 key", "copy it once more")
    return key


def text_of(path: Path) -> bytes:
    """More bytes than the guard allows in any encoding, at most; it refuses them then. Raises ComputerError."""
    try:
        with path.open("rb") as file:
            return file.read(4 * (MOST_BYTES + 2))
    except OSError as error:
        raise ComputerError(f"{path} cannot be read: {error.strerror}") from error


def tree_in(raw: bytes, name: str) -> Node:
    """The YAML of a file in any usual encoding, also with a mail's line ends and quoting. Raises ScenarioError."""
    lines = _LINE_END.split(text_in(raw, "cp1252"))
    while any(lines) and all(line.startswith(">") for line in lines if line):
        lines = [line[1:].removeprefix(" ") for line in lines]
    return read_tree("\n".join(lines).encode(), name)


def format_one(text: str) -> int | InvalidValue:
    """The first version of a format is the only one so far."""
    return (
        1 if text == "1" else InvalidValue("E302", f"'{truncate(text)}' is no format this version reads", "write '1'")
    )
