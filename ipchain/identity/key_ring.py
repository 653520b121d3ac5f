"""The signing keys that an office holds.

The host adds and removes keys; the office signs with the one that is valid on the ledger. The ring survives a crash.

Not here: which key is valid (`ipchain.ledger.key_registry`), and key files (`ipchain.node.keys`).
"""

from collections.abc import Callable, Collection

from ipchain.identity.keys import Signer


class KeyRing:
    """Signers by public key. None stands for the initial key, which entries do not name.

    `every` signs for any other key; the replay of a recording uses it because it has no real keys.
    """

    __slots__ = ("_every", "_signers", "_watch")

    def __init__(self, first: Signer | None, every: Signer | None = None) -> None:
        self._signers: dict[bytes | None, Signer] = {} if first is None else {None: first}
        self._every = every
        self._watch: Callable[[Signer], Signer] | None = None

    def signer_for(self, named: bytes | None) -> Signer | None:
        """Return the signer of this key; None if the office does not hold it or `named` is empty."""
        signer = None if named == b"" else self._signers.get(named, self._every)
        return signer if signer is None or self._watch is None else self._watch(signer)

    def watched(self, watch: Callable[[Signer], Signer]) -> "KeyRing":
        """Return a live view of this ring that wraps each signer with `watch`."""
        seen = KeyRing(None, self._every)
        seen._signers, seen._watch = self._signers, watch
        return seen

    def put(self, key: bytes, signer: Signer) -> None:
        """Add a key."""
        self._signers[key] = signer

    def unknown_to(self, ledger: Collection[bytes]) -> Signer | None:
        """Return the signer of a key that is not on the ledger yet, if there is one."""
        return next((signer for key, signer in self._signers.items() if key is not None and key not in ledger), None)

    def lose(self) -> None:
        """Remove all keys, as after a loss or theft."""
        self._signers.clear()
