"""The simulated world as steps, load and faults see it.

Not here: what it does when asked (`world`), and what is asked (`ipchain.scenario_driver`).
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from ipchain.consensus.core import CoreStatus, Effect
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Micros, OfficeId
from ipchain.office.confidential_request import ConfidentialRequest, sealed
from ipchain.office.messages import Relay
from ipchain.office.state import Request
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Answered, Calendar, Question, Taken, answer
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.simulation.fault_injector import SimulatedFaultInjector
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.scheduler import Entry
from ipchain.simulation.service_queue import ServiceQueue
from ipchain.trace import Event, Lost

if TYPE_CHECKING:
    from ipchain.simulation.world import SimulatedWorld


class StagedWorld:
    """`staging.stage.Stage` and `staging.breakable.Breakable` in virtual time."""

    __slots__ = ("_world", "scenario")

    def __init__(self, world: "SimulatedWorld") -> None:
        self._world = world
        self.scenario: Final[Scenario] = world.scenario

    def record(self, now: Micros, event: Event) -> None:
        """Leave an event in the trace."""
        self._world.trace.record(now, event)

    def at(self, moment: Micros, action: Action) -> None:
        """Do this then, after what was scheduled for the same moment before."""
        self._world.scheduler.at(moment, action)

    # ---- staging.stage.Stage ---------------------------------------------------------------------

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        return self._world.hosts[office].office is not None

    def is_free(self, office: OfficeId) -> bool:
        """True when the next input can be given to the office at once."""
        return self._world.hosts[office].is_free

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True when it took in a request under this reference and did not lose it."""
        host = self._world.hosts[office]
        return host.office is not None and host.office.knows(reference)

    def hand_in(
        self,
        now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        on: Calendar,
        taken: Taken,
    ) -> None:
        """The office takes it at once, or when it is free."""
        host, cipher = self._world.hosts[office], self._world.ciphers[office]

        def give(then: Micros) -> Sequence[Effect]:
            assert host.front is not None
            assert host.office is not None
            filed = sealed(request, reference, cipher) if isinstance(request, ConfidentialRequest) else request
            effects = host.front.hand_in(host.reads(then), on(then), reference, filed)
            taken(then, host.office.knows(reference))
            return effects

        self._world.feed(now, host, give)

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """On the office's desk."""
        return self._world.ring(office, role)

    def pass_on(self, now: Micros, office: OfficeId, entry: SignedTransaction) -> None:
        """The office hears it like what another one relays."""
        host = self._world.hosts[office]

        def give(then: Micros) -> Sequence[Effect]:
            assert host.office is not None
            return host.office.receive(host.reads(then), office, Relay((entry,)))

        self._world.feed(now, host, give)

    def ask(self, now: Micros, office: OfficeId, question: Question, answered: Answered) -> None:
        """Answered at once."""
        host = self._world.hosts[office]
        assert host.office is not None
        answered(now, answer(host.office, self._world.ciphers[office], question))

    # ---- staging.breakable.Breakable ----------------------------------------------------------------

    @property
    def innards(self) -> SimulatedFaultInjector:
        """All that is inside the offices."""
        return SimulatedFaultInjector(self._world)

    def status(self, office: OfficeId) -> CoreStatus | None:
        """What the office's core is doing; None while it is down."""
        host = self._world.hosts[office]
        return None if host.office is None else host.office.status

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Memory and unsynced records are gone."""
        self._world.crash(now, self._world.hosts[office])

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Up again, from its disk."""
        self._world.open(now, self._world.hosts[office])

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Freeze it."""
        self._world.pause(now, self._world.hosts[office])

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Let it go on."""
        self._world.resume(now, self._world.hosts[office])

    def fill_disk(self, _now: Micros, office: OfficeId) -> None:
        """Its next record stops it."""
        self._world.hosts[office].disk.is_full = True

    def make_room(self, _now: Micros, office: OfficeId) -> None:
        """Records are kept again."""
        self._world.hosts[office].disk.is_full = False

    def set_clock(self, now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """The office reads the time off this clock."""
        self._world.set_clock(now, self._world.hosts[office], errors)

    def behave(self, now: Micros, office: OfficeId, behaviours: tuple[str, ...]) -> None:
        """It lies in these ways, also after a restart."""
        self._world.behave(now, self._world.hosts[office], behaviours)

    def use(self, lanes: Sequence[DirectedLink]) -> None:
        """From now on these lanes are in force."""
        self._world.network.replace(lanes)

    def lose_cut_off(self, now: Micros) -> None:
        """Take what is on closed lanes out of the clock."""
        network, trace = self._world.network, self._world.trace

        def cut_off(entry: Entry) -> bool:
            _time, host, sender, _message = entry
            return isinstance(host, OfficeHost | ServiceQueue) and not network.lane(sender, host.office_id).is_open

        for _time, host, sender, message in self._world.scheduler.remove(cut_off):
            trace.record_message(now, Lost(sender, host.office_id, type(message).__name__, "partition"))
        if self._world.reopening is not None:
            self._world.reopening.lose_cut_off(now)

    def stop_broker(self, now: Micros) -> None:
        """There is none: the lanes that were cut are all there is."""

    def start_broker(self, now: Micros) -> None:
        """There is none."""
