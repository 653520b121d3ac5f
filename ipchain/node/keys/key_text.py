"""Text forms that cards, key changes and the consortium file share.

A public key is 64 hexadecimal digits under the name of its role. It must be a valid Ed25519 point: libsodium refuses
points of small order, for which signatures can be forged.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from ipchain.errors import ComputerError
from ipchain.foundation.names import OfficeId
from ipchain.foundation.text_files import decode_text
from ipchain.foundation.user_files import note_input
from ipchain.identity.did import parse_did
from ipchain.identity.keys import is_public_key
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.problems import InvalidValue, Problem, truncate
from ipchain.scenario.yaml.forms import Form
from ipchain.scenario.yaml.guard import MAX_DATA_FILE_BYTES
from ipchain.scenario.yaml.tree import Node, read_tree

ROLES: Final = tuple(role.value for role in KeyRole)

_LINE_END: Final = re.compile(r"\r*\n|\r")
_PUBLIC_KEY: Final = re.compile(r"[0-9a-f]{64}", re.ASCII)


def format_key_lines(keys: PublicKeys) -> Iterator[str]:
    """Yield one line for each role, such as `event: 5f0a...`."""
    for role in KeyRole:
        yield f"{role.value}: {keys.get_key(role).hex()}"


def parse_public_keys(form: Form, seen: dict[bytes, str]) -> PublicKeys | None:
    """Parse the keys of one office. Return None after reporting a missing or invalid key.

    `seen` has every key of the file so far, with its location: one key never has two roles or two owners.
    """
    keys_by_role = {role: form.value(role.value, parse_public_key) for role in KeyRole}
    earlier_problem_count = len(form.problems)
    for role, key in keys_by_role.items():
        entry = form.node.get_entry(role.value)
        if entry is None or key is None:
            continue
        location = f"{form.description} as '{role.value}'"
        first_location = seen.setdefault(key, location)
        if first_location != location:
            message = f"this key is already used in {first_location}"
            form.problems.append(
                Problem("E206", entry.value.spot, message, "each office has a key of its own for each role")
            )

    valid_keys = [key for key in keys_by_role.values() if key is not None]
    if len(valid_keys) != len(keys_by_role) or len(form.problems) != earlier_problem_count:
        return None
    return PublicKeys(*valid_keys)


def parse_office_did(text: str) -> tuple[str, OfficeId] | InvalidValue:
    """Parse a DID into its network and office."""
    return parse_did(text) or InvalidValue(
        "E206", f"'{truncate(text)}' names no office", "write 'did:ipchain:NETWORK:EM'"
    )


def parse_public_key(text: str) -> bytes | InvalidValue:
    """Parse a valid Ed25519 public key of 32 bytes."""
    if _PUBLIC_KEY.fullmatch(text) is None:
        message = f"'{truncate(text, 20)}' is not a public key"
        return InvalidValue("E206", message, "copy the 64 digits (0-9, a-f) from the office's card")
    key = bytes.fromhex(text)
    if not is_public_key(key):
        return InvalidValue("E206", f"'{truncate(text, 20)}' is not a valid Ed25519 key", "copy it once more")
    return key


def read_bounded(path: Path) -> bytes:
    """Read a file, but only enough for the YAML size limit to refuse it in any encoding. Raises ComputerError."""
    note_input(path)
    try:
        with path.open("rb") as file:
            return file.read(4 * (MAX_DATA_FILE_BYTES + 2))
    except OSError as error:
        raise ComputerError(f"{path} cannot be read: {error.strerror}") from error


def parse_yaml_tree(raw: bytes, name: str) -> Node:
    """Parse YAML in any usual encoding, also with an e-mail's line ends and quoting. Raises ScenarioError."""
    lines = _LINE_END.split(decode_text(raw, "cp1252"))
    while any(lines) and all(line.startswith(">") for line in lines if line):
        lines = [line[1:].removeprefix(" ") for line in lines]
    return read_tree("\n".join(lines).encode(), name)


def parse_format_version(text: str) -> int | InvalidValue:
    """Parse the version of a file format. Only version 1 exists."""
    return (
        1 if text == "1" else InvalidValue("E302", f"'{truncate(text)}' is no format this version reads", "write '1'")
    )
