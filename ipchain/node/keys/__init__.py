"""The identity of a real office: its secret key files, and the consortium file with all public keys.

Read `consortium` first.

    card = make_keys(folder, "pacific", office, passphrase)              # once for each office
    consortium = build_consortium("pacific", scenario, {card.office: card.keys for card in cards})
    write_consortium(path, consortium)                                   # one file, copied to every office

    consortium = read_consortium(path)                                   # at every start
    signer = open_signer(folder, consortium, office, passphrase)
    cipher = open_cipher(folder, consortium, office, passphrase)

`make_keys(..., None)` creates unprotected test keys for one computer; `test_keys=True` opens them.

Not here: which key signs what (`ipchain.identity.purposes`), TLS certificates (`node.broker`).
"""

from importlib import import_module
from typing import TYPE_CHECKING

from ipchain.node.keys.cards import Card, read_card
from ipchain.node.keys.consortium import (
    ConsortiumFile,
    build_consortium,
    read_consortium,
    renew_consortium,
    write_consortium,
)
from ipchain.node.keys.errors import KeyRefused

if TYPE_CHECKING:
    from ipchain.node.keys.key_store import make_keys, open_cipher, open_signer

__all__ = [
    "Card",
    "ConsortiumFile",
    "KeyRefused",
    "build_consortium",
    "make_keys",
    "open_cipher",
    "open_signer",
    "read_card",
    "read_consortium",
    "renew_consortium",
    "write_consortium",
]


def __getattr__(name: str) -> object:
    """Import the secret-key functions on first use: a certificate verifier must run without their libraries."""
    if name not in __all__:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"{__name__}.key_store"), name)
