"""Bytes that must not leak: the seed of a signing key, or a passphrase.

A `Secret` hides its value when printed or formatted, cannot be pickled, copied or hashed, and compares in constant
time. PyNaCl's own keys reveal their bytes in `str` and in a pickle, so they stay inside the signers of `keys`. Python
cannot wipe memory reliably, so a secret is read once and lives in a single object.

Not here: generating secrets and storing them on disk (`ipchain.node.keys`).
"""

from hmac import compare_digest
from typing import NoReturn


class Secret:
    """Secret bytes, readable only through `expose`."""

    __slots__ = ("_value",)
    # Dictionary lookups do not take constant time.
    __hash__ = None  # type: ignore[assignment]

    def __init__(self, value: bytes) -> None:
        self._value = value

    def expose(self) -> bytes:
        """Return the bytes for a cipher or signer. Never store or display them."""
        return self._value

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Secret) and compare_digest(self._value, other._value)

    def __repr__(self) -> str:
        return "Secret(not shown)"

    def __format__(self, spec: str) -> str:
        return repr(self)

    def __bytes__(self) -> NoReturn:
        raise TypeError("a secret becomes bytes by 'expose' alone")

    def __reduce__(self) -> NoReturn:
        raise TypeError("a secret is never pickled or copied")
