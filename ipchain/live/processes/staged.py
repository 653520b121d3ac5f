"""The offices that are processes, as steps, load and faults see them.

Whoever asks an office here asks a process through its window; the answer comes when it comes. What must be known at
once, whether an office is up and who leads, is what the offices last told.

Not here: the offices themselves (`post`), and what is asked (`ipchain.scenario_driver`).
"""

from collections.abc import Coroutine, Sequence
from typing import TYPE_CHECKING, Final

from ipchain.consensus.core import CoreStatus
from ipchain.errors import InvariantViolation
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Micros, OfficeId
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.state import Request
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Answered, Calendar, Question, Taken
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import Event, OfficePaused, OfficeResumed

if TYPE_CHECKING:
    from ipchain.live.processes.world import ProcessWorld


class StagedProcesses:
    """`staging.world.Stage` and `staging.breakable.Breakable` over a broker."""

    __slots__ = ("_world", "scenario")

    def __init__(self, world: "ProcessWorld") -> None:
        self._world = world
        self.scenario: Final[Scenario] = world.scenario

    def record(self, now: Micros, event: Event) -> None:
        """Leave an event in the trace."""
        self._world.gathering.take(now, event)

    def at(self, moment: Micros, action: Action) -> None:
        """Do this then, after what was planned for the same moment before."""
        self._world.agenda.put(moment, action)

    # ---- staging.stage.Stage ---------------------------------------------------------------------

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        return self._world.posts[office].status is not None

    def is_free(self, office: OfficeId) -> bool:
        """True when it can answer: up, and not frozen."""
        post = self._world.posts[office]
        return post.status is not None and post.goes.is_set()

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True when it said that it took in a request under this reference, and that this is durable."""
        return reference in self._world.posts[office].known

    def hand_in(
        self,
        _now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        on: Calendar,
        taken: Taken,
    ) -> None:
        """The office says when it is durable. A frozen one takes it, and dates it, when it goes on."""
        post, clock = self._world.posts[office], self._world.clock

        async def file() -> None:
            await post.goes.wait()
            window = await post.window()
            try:
                said = await window.hand_in(on(clock.now()), reference, request)
            except OfficeGone:
                return  # whoever filed will ask again when the office is back
            except RequestRefused:
                taken(clock.now(), False)
                return
            if said.is_in:
                post.known.add(reference)
            taken(clock.now(), said.is_in)

        self._do(file())

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """A process keeps its keys to itself; `experiment.transports` lets no such scenario come here."""
        raise InvariantViolation("processes.keep-their-keys", office=office, role=role.value)

    def pass_on(self, _now: Micros, office: OfficeId, _entry: SignedTransaction) -> None:
        """Nobody but a member reaches the wire."""
        raise InvariantViolation("processes.hear-members-alone", office=office)

    def ask(self, _now: Micros, office: OfficeId, question: Question, answered: Answered) -> None:
        """Answered by the office's own copy."""
        post, clock = self._world.posts[office], self._world.clock

        async def put() -> None:
            try:
                reply = await (await post.window()).ask(question)
            except (OfficeGone, RequestRefused):
                answered(clock.now(), None)
            else:
                answered(clock.now(), reply)

        self._do(put())

    # ---- staging.breakable.Breakable ----------------------------------------------------------------

    @property
    def fault_injector(self) -> None:
        """Nobody breaks this computer's own."""
        return

    def status(self, office: OfficeId) -> CoreStatus | None:
        """What the office last told of its core; None while it is down."""
        return self._world.posts[office].status

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Kill its process."""
        self._world.posts[office].kill(now)

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Let its successor begin."""
        self._do(self._world.let_begin(now, office))

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Freeze its process."""
        self._world.posts[office].freeze()
        self.record(now, OfficePaused(office))

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Let its process go on."""
        # What waits for it lies in the buffers of the system, uncounted.
        self.record(now, OfficeResumed(office, 0))
        self._world.posts[office].thaw()

    def fill_disk(self, _now: Micros, office: OfficeId) -> None:
        """The system lets its process write to no file."""
        self._world.posts[office].fill_disk()

    def make_room(self, _now: Micros, office: OfficeId) -> None:
        """It may write again, if it lives."""
        self._world.posts[office].make_room()

    def set_clock(self, _now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """Tell its process, and every later one."""
        self._do(self._world.posts[office].set_clock(errors))

    def set_links(self, links: Sequence[DirectedLink]) -> None:
        """From now on these lanes are in force."""
        self._world.crossing.network.replace(links)

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on closed lanes never arrive."""
        self._world.crossing.drop_on_closed_links(now)

    def stop_broker(self, _now: Micros) -> None:
        """Kill the real one, with everything that it had not passed on."""
        self._world.lose_broker()

    def start_broker(self, _now: Micros) -> None:
        """Start it again; the offices find it by themselves."""
        self._do(self._world.regain_broker())

    def _do(self, deed: Coroutine[None, None, None]) -> None:
        self._world.do(deed)
