"""One office in virtual time: its inbox, timers and disk, and whether it runs, waits, is frozen or is down.

The host keeps the contract of `consensus.core`: one input at a time, effects in their order, nothing after a
`Persist` before the record is durable. While the disk works, or while the office is paused, inputs wait.
The scheduler calls `receive`, which is the office's own method as long as the office is free: a vote that
changes nothing costs no more than that call.
"""

from collections import deque
from collections.abc import Callable, Sequence

from ipchain.consensus.core import NOTHING, Effect, Message
from ipchain.names import Micros, OfficeId
from ipchain.office.office import Office
from ipchain.scenario.faults import Boundary
from ipchain.scenario_driver.network import Network
from ipchain.scenario_driver.office_clock import OfficeClock
from ipchain.scenario_driver.office_setup import Speaker
from ipchain.simulation.crash_point import Deeds
from ipchain.simulation.disk import Disk
from ipchain.simulation.scheduler import Scheduler
from ipchain.simulation.service_queue import Receiver
from ipchain.trace import Lost, Trace

Input = Callable[[Micros], Sequence[Effect]]
"""Something to ask the office, once it is free."""


class OfficeHost:
    """The surroundings of one office. `life` counts its starts: what belongs to an earlier life is void."""

    __slots__ = (
        "behaviours", "busy", "clock", "disk", "front", "fuse", "inbox", "is_paused", "life", "office", "office_id",
        "peer_ids", "peers", "receive", "suspended", "timers", "trace",
    )  # fmt: skip

    def __init__(self, office_id: OfficeId, trace: Trace, disk: Disk) -> None:
        self.office_id = office_id
        self.trace = trace
        self.disk = disk
        self.office: Office | None = None
        self.front: Speaker | None = None
        """Who hears and speaks for the office: itself, or what is wrapped around it where somebody lies."""
        self.behaviours: tuple[str, ...] = ()
        """How it lies at the moment; a restart changes nothing about that."""
        self.peers: tuple[Receiver, ...] = ()
        self.peer_ids: tuple[OfficeId, ...] = ()
        self.inbox: deque[Input] = deque()
        self.timers: dict[str, int] = {}
        self.life = 0
        self.busy = False
        self.clock: OfficeClock | None = None
        """None while it is right, and was since the office started."""
        self.fuse: Boundary | None = None
        """Where it will stop (`fuse`)."""
        self.is_paused = False
        self.suspended: tuple[Deeds, int] | None = None
        self.receive: Callable[[Micros, OfficeId, Message], Sequence[Effect]] = self._drop

    def reads(self, now: Micros) -> Micros:
        """What the office takes for this moment."""
        return now if self.clock is None else self.clock.reads(now)

    @property
    def is_up(self) -> bool:
        """False between a crash and the restart."""
        return self.office is not None

    @property
    def is_free(self) -> bool:
        """True when the next input can be given to the office at once."""
        return self.office is not None and not self.busy and not self.is_paused

    def settle(self) -> None:
        """Point `receive` at what the present state asks for. Call it after every change of state."""
        if self.office is None:
            self.receive = self._drop
        elif self.busy or self.is_paused:
            self.receive = self._keep
        elif self.clock is not None:
            self.receive = self._misdated
        else:
            self.receive = self._speaker().receive

    def _misdated(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        return self._speaker().receive(self.reads(now), sender, message)

    def _keep(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        self.inbox.append(lambda now: self._misdated(now, sender, message))
        return NOTHING

    def _drop(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        self.trace.record_message(now, Lost(sender, self.office_id, type(message).__name__, "stopped"))
        return NOTHING

    def _speaker(self) -> Speaker:
        assert self.front is not None
        return self.front


# Messages that arrive with other bytes than were sent: the receiver refuses them, and nothing else happens.
#
# Not here: which lanes garble (`staging.broken_lines`), why the receiver refuses (`runtime.wire.noise`).


Noise = Callable[[Micros, OfficeId, OfficeId, Message], str]
"""Why this message, changed, is refused: the moment, who sent it, who receives it."""


class GarbledLinks:
    """The lines of a scenario that garbles messages."""

    def __init__(self, noise: Noise, network: Network, scheduler: Scheduler, trace: Trace) -> None:
        self._noise = noise
        self._network = network
        self._scheduler = scheduler
        self._trace = trace

    def take(self, arrival: Micros, sender: OfficeId, receiver: OfficeId, message: Message) -> bool:
        """True when this copy is changed on its way: then it leaves a `Lost` at its arrival."""
        if not self._network.garbles(sender, receiver):
            return False

        def refuse(now: Micros) -> None:
            self._noise(now, sender, receiver, message)
            self._trace.record_message(now, Lost(sender, receiver, type(message).__name__, "garbled"))

        self._scheduler.at(arrival, refuse)
        return True
