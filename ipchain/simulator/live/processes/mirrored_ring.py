"""The run's copy of the key ring of an office process.

A scenario changes an office's keys as its administrator would. The run keeps the list of these changes, and every
process of the office replays it, so the keys survive a crash.
"""

from collections.abc import Callable
from itertools import count
from typing import Final

from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Signer
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys.event_keys import ALL_LOST
from ipchain.scenario.driver.office_keys import derive_public_key, derive_secret_key
from ipchain.scenario.model import Scenario


class MirroredRing(KeyRing):
    """A key ring that logs its changes and calls `on_change` after each.

    `changes` is in the form that `event_keys.replay_changes` takes.
    """

    __slots__ = ("_office", "_on_change", "_role", "_scenario", "changes")

    def __init__(
        self, scenario: Scenario, first_signer: Signer, role: KeyRole, on_change: Callable[[], object]
    ) -> None:
        super().__init__(first_signer)
        self.changes: Final[list[bytes]] = []
        self._scenario = scenario
        self._office = first_signer.office
        self._role = role
        self._on_change = on_change

    def add_key(self, key: bytes, signer: Signer) -> None:
        """Add a key. Its secret is derived from the seed, like all keys of a scenario."""
        super().add_key(key, signer)
        owner = (self._scenario, self._office, self._role)
        key_number = next(candidate for candidate in count(1) if derive_public_key(*owner, candidate) == key)
        self.changes.append(derive_secret_key(*owner, key_number).expose())
        self._on_change()

    def remove_all_keys(self) -> None:
        """Remove all keys."""
        super().remove_all_keys()
        self.changes.append(ALL_LOST)
        self._on_change()
