"""Apply the theft, loss or replacement of an event key on the identity registry to the office's other ledgers.

An office uses the same event key on all its ledgers. This module only moves the secret keys, as the office's
administrator or a thief would. A ledger learns by packet which key is valid.
"""

from collections.abc import Mapping
from itertools import count

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Event, FaultBegan, KeyChanged, Listeners
from ipchain.identity.keys import Ed25519Signer
from ipchain.identity.purposes import KeyRole
from ipchain.scenario.driver.driver import ScenarioDriver
from ipchain.scenario.driver.host import DriverHost
from ipchain.scenario.driver.office_keys import derive_public_key, derive_secret_key, format_simulated_network
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import KeyFault


class SharedKeys:
    """Observes the registry's key events, and repeats them on the other ledgers."""

    def __init__(
        self, scenario: Scenario, worlds: Mapping[str, DriverHost], drivers: Mapping[str, ScenarioDriver]
    ) -> None:
        self._scenario = scenario
        self._other_ledgers = [(world, drivers[name]) for name, world in worlds.items() if name != scenario.registry]
        self._key_faults = {
            fault.id: fault.what
            for fault in scenario.faults
            if isinstance(fault.what, KeyFault) and fault.what.role is KeyRole.EVENT
        }
        self._newest_keys: dict[OfficeId, bytes] = {}
        self._installed_keys: set[bytes] = set()

    @property
    def listeners(self) -> Listeners:
        """The events to observe."""
        return dict.fromkeys((FaultBegan, KeyChanged), (self._observe,))

    def _observe(self, _now: Micros, event: Event) -> None:
        if type(event) is KeyChanged and event.role == KeyRole.EVENT.value and event.new:
            self._install_key(event.owner, bytes.fromhex(event.new))
        elif type(event) is FaultBegan and event.fault in self._key_faults:
            fault = self._key_faults[event.fault]
            for world, driver in self._list_other_ledgers_of(fault.office):
                if fault.event == "stolen":
                    driver.steal_key(fault.office, self._newest_keys.get(fault.office))
                elif fault.event == "lost":
                    world.get_key_ring(fault.office, KeyRole.EVENT).remove_all_keys()

    def _install_key(self, office: OfficeId, key: bytes) -> None:
        """Put the secret of this public key into the office's key ring on each of its other ledgers."""
        if key in self._installed_keys:
            return  # every office of the registry reports the change
        self._installed_keys.add(key)
        self._newest_keys[office] = key

        key_number = next(
            number for number in count(1) if derive_public_key(self._scenario, office, KeyRole.EVENT, number) == key
        )
        secret = derive_secret_key(self._scenario, office, KeyRole.EVENT, key_number).expose()
        for world, _ in self._list_other_ledgers_of(office):
            signer = Ed25519Signer(office, format_simulated_network(world.scenario), secret)
            world.get_key_ring(office, KeyRole.EVENT).add_key(key, signer)

    def _list_other_ledgers_of(self, office: OfficeId) -> list[tuple[DriverHost, ScenarioDriver]]:
        ledgers = []
        for world, driver in self._other_ledgers:
            if any(member.code == office for member in world.scenario.offices):
                ledgers.append((world, driver))
        return ledgers
