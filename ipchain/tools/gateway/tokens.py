"""The tokens of a gateway: its main token, and the named ones, which a file in the office's folder lists.

That file has only hashes. A token is 256 random bits, so plain SHA-256 protects it as well as a password hash would.
"""

import fcntl
import hashlib
import os
import re
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta, Struct
from nacl.bindings import randombytes

from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.suggestions import did_you_mean
from ipchain.foundation.text_files import decode_text
from ipchain.node.local_network.gateways import TOKEN_FILE
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk, describe_exposure, find_other_owner
from ipchain.problems import truncate

TOKENS_FILE: Final = "gateway-tokens.json"
MAIN_TOKEN_NAME: Final = TOKEN_FILE
"""The name under which the log shows the token of `--token-file`."""

_NAME_PATTERN: Final = r"\A[A-Za-z0-9][A-Za-z0-9._@-]{0,63}\Z"

TokenScope = Literal["read", "file"]
"""`read` allows GET and HEAD, and `file` every request."""


class NamedToken(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of the file."""

    name: Annotated[str, Meta(pattern=_NAME_PATTERN)]
    scope: TokenScope
    sha256: Annotated[str, Meta(pattern=r"\A[0-9a-f]{64}\Z")]


class AcceptedTokens:
    """The tokens that a gateway accepts: its main token, which may file, and the named ones."""

    def __init__(self, main_token: str) -> None:
        self._main_token = NamedToken(MAIN_TOKEN_NAME, "file", _hash_token(main_token.encode()))
        self._by_hash: Mapping[str, NamedToken] = {self._main_token.sha256: self._main_token}

    def load(self, folder: Path) -> int:
        """Replace the named tokens by those of the file, and count them. Safe to call from any thread.

        Raises UsageError or ComputerError, and then changes nothing.
        """
        named_tokens = read_tokens(folder)
        self._by_hash = {token.sha256: token for token in (*named_tokens, self._main_token)}
        return len(named_tokens)

    def find(self, secret: bytes) -> NamedToken | None:
        """Find the token that a client has sent. The time of a lookup by hash reveals nothing about a secret."""
        return self._by_hash.get(_hash_token(secret))


def _hash_token(secret: bytes) -> str:
    return hashlib.sha256(secret).hexdigest()


def load_or_create_token(file: Path) -> str:
    """Read the token from a private file, creating the file if it is missing. Raises UsageError, ComputerError."""
    try:
        if not file.exists():
            put_file(FolderOnDisk(file.parent), file.name, f"{randombytes(32).hex()}\n".encode())
        if problem := describe_exposure(file):
            raise UsageError(problem)
        token = decode_text(file.read_bytes()).strip()
    except OSError as error:
        raise ComputerError(f"cannot use {file}: {error.strerror or error}; name another --token-file") from error
    if not re.fullmatch("[!-~]{16,1000}", token):
        raise UsageError(f"{file} is no token; write 16 or more letters and digits, or delete it to get a new one")
    return token


def read_tokens(folder: Path) -> tuple[NamedToken, ...]:
    """Read the named tokens; there are none without the file. Raises UsageError, ComputerError."""
    file = folder / TOKENS_FILE
    try:
        if problem := describe_exposure(file):
            raise UsageError(problem)
        return msgspec.json.decode(file.read_bytes(), type=tuple[NamedToken, ...])
    except FileNotFoundError:
        return ()
    except OSError as error:
        raise ComputerError(f"cannot read {file}: {error.strerror or error}") from error
    except ValueError as error:
        raise UsageError(f"{file} is damaged ({error}); correct it, or delete it and create new tokens") from None


def create_token(folder: Path, name: str, scope: TokenScope) -> str:
    """Add a token to the file, and return its secret. Raises UsageError, ComputerError."""
    if not re.match(_NAME_PATTERN, name):
        raise UsageError(f"'{truncate(name)}' is no name for a token; use up to 64 letters, digits and . _ @ -")
    if name == MAIN_TOKEN_NAME:
        raise UsageError(f"'{name}' is the name of the gateway's main token; choose another")

    secret = randombytes(32).hex()
    with _edit_tokens(folder) as tokens:
        if any(token.name == name for token in tokens):
            raise UsageError(f"there is already a token '{name}'; revoke it, or choose another name")
        tokens.append(NamedToken(name, scope, _hash_token(secret.encode())))
    return secret


def revoke_token(folder: Path, name: str) -> None:
    """Remove a token from the file. Raises UsageError, ComputerError."""
    if name == MAIN_TOKEN_NAME:
        raise UsageError(
            f"'{name}' is the gateway's main token; to replace it, delete its file and restart the gateway"
        )

    with _edit_tokens(folder) as tokens:
        names = [token.name for token in tokens]
        if name not in names:
            hint = did_you_mean(name, names) or f"tokens: {', '.join(names) or 'none'}"
            raise UsageError(f"there is no token '{truncate(name)}'; {hint}")
        tokens[:] = [token for token in tokens if token.name != name]


@contextmanager
def _edit_tokens(folder: Path) -> Iterator[list[NamedToken]]:
    """Yield the tokens and store the changed list. A lock keeps a concurrent edit from undoing a revocation."""
    try:
        if owner := find_other_owner(folder):  # the gateway could not read a file of this user
            raise UsageError(f"{folder} belongs to user {owner}; repeat this after 'sudo -u {owner}'")
        with ExitStack() as stack:
            lock = os.open(folder / f"{TOKENS_FILE}.lock", os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            stack.callback(os.close, lock)
            fcntl.flock(lock, fcntl.LOCK_EX)

            tokens = list(read_tokens(folder))
            yield tokens
            put_file(FolderOnDisk(folder), TOKENS_FILE, msgspec.json.format(msgspec.json.encode(tokens)) + b"\n")
    except OSError as error:
        raise ComputerError(f"cannot write {folder / TOKENS_FILE}: {error.strerror or error}") from error
