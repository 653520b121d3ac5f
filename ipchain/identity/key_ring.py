"""The event keys that an office holds: its first one, and those that came later.

Whoever runs the office puts keys on the ring and takes lost ones off; the office signs with the one that the ledger has
for it. The ring outlives a crash, as files do.

Not here: which key counts (`ipchain.ledger.key_registry`), key files (`ipchain.node.keys`).
"""

from collections.abc import Callable, Collection

from ipchain.identity.keys import Signer


class KeyRing:
    """Hands by public key; None stands for the first one, which entries do not name.

    `every`: who signs with every other key, where a recorded life is lived again without any.
    """

    __slots__ = ("_every", "_signers", "_watch")

    def __init__(self, first: Signer | None, every: Signer | None = None) -> None:
        self._signers: dict[bytes | None, Signer] = {} if first is None else {None: first}
        self._every = every
        self._watch: Callable[[Signer], Signer] | None = None

    def signer_for(self, named: bytes | None) -> Signer | None:
        """Who signs with this key; None when the office does not hold it, or is said to have none (an empty name)."""
        signer = None if named == b"" else self._signers.get(named, self._every)
        return signer if signer is None or self._watch is None else self._watch(signer)

    def watched(self, watch: Callable[[Signer], Signer]) -> "KeyRing":
        """The same keys, also those that come later, with every hand watched."""
        seen = KeyRing(None, self._every)
        seen._signers, seen._watch = self._signers, watch
        return seen

    def put(self, key: bytes, signer: Signer) -> None:
        """The office has this key from now on."""
        self._signers[key] = signer

    def unknown_to(self, ledger: Collection[bytes]) -> Signer | None:
        """Who signs with a key that waits for the ledger to have it; None when none does."""
        return next((signer for key, signer in self._signers.items() if key is not None and key not in ledger), None)

    def lose(self) -> None:
        """All of them are gone. Others may have them now."""
        self._signers.clear()
