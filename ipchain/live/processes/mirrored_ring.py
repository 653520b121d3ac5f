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
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.office_keys import public_half, secret_of


class MirroredRing(KeyRing):
    """It calls `changed` after each change. `changes` is what `event_keys.replay_changes` takes."""

    __slots__ = ("_changed", "_office", "_role", "_scenario", "changes")

    def __init__(self, scenario: Scenario, first: Signer, role: KeyRole, changed: Callable[[], object]) -> None:
        super().__init__(first)
        self.changes: Final[list[bytes]] = []
        self._scenario = scenario
        self._office = first.office
        self._role = role
        self._changed = changed

    def put(self, key: bytes, signer: Signer) -> None:
        """Add a key. It follows from the seed, like all keys of a scenario."""
        super().put(key, signer)
        owner = (self._scenario, self._office, self._role)
        number = next(one for one in count(1) if public_half(*owner, one) == key)
        self.changes.append(secret_of(*owner, number).expose())
        self._changed()

    def lose(self) -> None:
        """Remove all keys."""
        super().lose()
        self.changes.append(ALL_LOST)
        self._changed()
