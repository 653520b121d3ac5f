"""Reads a passphrase from the terminal, a file descriptor or a private file.

Never from the command line, which every user can list. Child processes inherit environment variables and crash reports
quote them, so that source needs an option marked as insecure.
"""

import getpass
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.user_files import note_input
from ipchain.identity.secret import Secret
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.storage.disk import describe_exposure


def forbid_core_dumps() -> None:
    """Disable core dumps for this process and its children.

    Python cannot wipe keys from memory. Swap and hibernation are up to the administrator.
    """
    import resource  # noqa: PLC0415 - Windows lacks it, and imports this package for public keys

    _, hard_limit = resource.getrlimit(resource.RLIMIT_CORE)
    resource.setrlimit(resource.RLIMIT_CORE, (0, hard_limit))


MAX_PASSPHRASE_BYTES: Final = 1_024


def prompt_for_passphrase(*, new: bool = False) -> Secret:
    """Prompt for a passphrase without echo; twice for a new one. Raises UsageError."""
    if sys.stdin is None or not sys.stdin.isatty():
        raise UsageError("there is no terminal to ask for a passphrase; use '--passphrase-file FILE'")
    try:
        passphrase = getpass.getpass("Passphrase: ")
        if new and getpass.getpass("The same again: ") != passphrase:
            raise UsageError("the two passphrases differ; nothing was written")
    except EOFError:
        raise UsageError("no passphrase was given; nothing was done") from None
    return _parse_passphrase(passphrase.encode(), "the passphrase")


def read_passphrase_file(path: Path) -> Secret:
    """Read the first line of a file with mode 0600 or less. Raises KeyRefused."""
    note_input(path)
    try:
        if exposed := describe_exposure(path):
            raise KeyRefused("exposed", path, "others may know this passphrase", exposed)
        descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_CLOEXEC)
    except FileNotFoundError:
        raise KeyRefused("absent", path, "there is no such file", "write the passphrase into it, mode 0600") from None
    except OSError as error:
        raise ComputerError(f"{path} cannot be read: {error.strerror}") from None
    with os.fdopen(descriptor, "rb") as file:
        content = file.read(MAX_PASSPHRASE_BYTES + 1)
    return _parse_passphrase(content, str(path))


def read_passphrase_descriptor(descriptor: int) -> Secret:
    """Read a descriptor until the parent process closes its end, and return the first line."""
    try:
        content = b""
        while len(content) <= MAX_PASSPHRASE_BYTES and (part := os.read(descriptor, MAX_PASSPHRASE_BYTES)):
            content += part
    except OSError as error:
        raise ComputerError(f"the passphrase cannot be read from descriptor {descriptor}: {error.strerror}") from None
    return _parse_passphrase(content, f"descriptor {descriptor}")


def read_passphrase_variable(name: str, environment: Mapping[str, str]) -> Secret:
    """Read the passphrase from an environment variable. For tests only."""
    if name not in environment:
        raise UsageError(f"there is no environment variable {name}")
    return _parse_passphrase(environment[name].encode(), f"the variable {name}")


def _parse_passphrase(content: bytes, source: str) -> Secret:
    if len(content) > MAX_PASSPHRASE_BYTES:
        raise UsageError(f"{source} holds more than {MAX_PASSPHRASE_BYTES:,} bytes; a passphrase is one line")
    line = content.split(b"\n", 1)[0].removesuffix(b"\r")
    if not line:
        raise UsageError(f"{source} is empty; a passphrase has at least one character")
    return Secret(line)
