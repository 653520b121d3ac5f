"""The live world of one process as steps, load and faults see it.

Not here: what it does when asked (`world`), and what is asked (`ipchain.scenario_driver`).
"""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from ipchain.consensus.core import CoreStatus
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Micros, OfficeId
from ipchain.node.host import Submitted
from ipchain.office.confidential_request import ConfidentialRequest, sealed
from ipchain.office.messages import Relay
from ipchain.office.state import Request
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Answered, Calendar, Question, Taken, answer
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import Event

if TYPE_CHECKING:
    from ipchain.live.in_process.world import InProcessWorld


class StagedLive:
    """`staging.world.Stage` and `staging.breakable.Breakable` in real time."""

    __slots__ = ("_world", "scenario")

    def __init__(self, world: "InProcessWorld") -> None:
        self._world = world
        self.scenario: Final[Scenario] = world.scenario

    def record(self, now: Micros, event: Event) -> None:
        """Leave an event in the trace."""
        self._world.record(now, event)

    def at(self, moment: Micros, action: Action) -> None:
        """Do this then, after what was planned for the same moment before."""
        self._world.agenda.put(moment, action)

    # ---- staging.stage.Stage ---------------------------------------------------------------------

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        return self._world.seats[office].office is not None

    def is_free(self, office: OfficeId) -> bool:
        """True when it could answer at once."""
        return self._world.seats[office].is_free

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True when it took in a request under this reference and did not lose it."""
        there = self._world.seats[office].office
        return there is not None and there.knows(reference)

    def hand_in(
        self,
        now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        on: Calendar,
        taken: Taken,
    ) -> None:
        """The office takes it in its next turn, and says so when it is durable."""
        cipher = self._world.ciphers[office]
        filed = sealed(request, reference, cipher) if isinstance(request, ConfidentialRequest) else request

        def told(then: Micros) -> None:
            taken(then, self.knows(office, reference))

        self._world.seats[office].file(now, lambda when: (Submitted(on(when).toordinal(), reference, filed), told))

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """On the office's desk."""
        return self._world.ring(office, role)

    def pass_on(self, _now: Micros, office: OfficeId, entry: SignedTransaction) -> None:
        """The office hears it like what another one relays."""
        self._world.seats[office].hear(office, Relay((entry,)))

    def ask(self, now: Micros, office: OfficeId, question: Question, answered: Answered) -> None:
        """Answered at once."""
        there = self._world.seats[office].office
        answered(now, None if there is None else answer(there, self._world.ciphers[office], question))

    # ---- staging.breakable.Breakable ----------------------------------------------------------------

    @property
    def fault_injector(self) -> None:
        """Nobody breaks this computer's own."""
        return

    def status(self, office: OfficeId) -> CoreStatus | None:
        """What the office's core is doing; None while it is down."""
        there = self._world.seats[office].office
        return None if there is None else there.status

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Memory and unsynced records are gone."""
        self._world.crash(now, office)

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Up again, from its disk."""
        self._world.open(now, office)

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Freeze it."""
        self._world.pause(now, office)

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Let it go on."""
        self._world.resume(now, office)

    def fill_disk(self, _now: Micros, office: OfficeId) -> None:
        """Its next record stops it."""
        self._world.fill_disk(office)

    def make_room(self, _now: Micros, office: OfficeId) -> None:
        """Records are kept again."""
        self._world.seats[office].keeper.when_full = None

    def set_clock(self, now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """The office reads the time off this clock."""
        self._world.seats[office].set_clock(now, errors)

    def set_links(self, links: Sequence[DirectedLink]) -> None:
        """From now on these lanes are in force."""
        self._world.lines.network.replace(links)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on closed lanes never arrive."""
        self._world.lines.drop_on_closed_links(now)

    def stop_broker(self, now: Micros) -> None:
        """There is none: the lanes that were cut are all there is."""

    def start_broker(self, now: Micros) -> None:
        """There is none."""
