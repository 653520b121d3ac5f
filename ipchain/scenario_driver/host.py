"""What those outside the offices ask of the host that plays a scenario.

`Stage` is all that steps, ballots and load know of a host. Questions and answers are values, so that an office may
as well live in another process.

Not here: what faults need (`breakable`).
"""

from collections.abc import Callable, Sequence
from datetime import date
from typing import Protocol

from ipchain.consensus.core import CoreStatus
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Micros, OfficeId
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.queries import Answer, Question
from ipchain.office.state import Request
from ipchain.scenario.faults import Boundary, DiskTrouble
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.network import DirectedLink
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import Event

# What faults ask of the host that plays a scenario: offices that stop, disks that fill up, lines that fail.
#
# Not here: which fault it is, and when (`faults`).


class FaultInjector(Protocol):
    """What only a simulation can break: there disks, processors and the order of deeds are its own."""

    def break_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> None:
        """From now on the disk is ill in this way."""
        ...

    def repair_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> int:
        """The disk is well again; returns how often the illness struck. An office that it stopped stays down."""
        ...

    def disk_struck(self, office: OfficeId, how: DiskTrouble) -> int:
        """How often the illness has struck so far."""
        ...

    def set_crash_point(self, office: OfficeId, at: Boundary) -> None:
        """The office stops the next time that it comes to this point."""
        ...

    def clear_crash_point(self, office: OfficeId) -> bool:
        """It stops there no more; returns whether it did."""
        ...

    def slow_down(self, office: OfficeId, each_us: Micros) -> int:
        """Every message keeps the office busy for so much longer. Returns how many were held up since the last call."""
        ...


class FaultTarget(Protocol):
    """The host of one run, as faults see it: offices that stop, lines that fail."""

    @property
    def scenario(self) -> Scenario:
        """What is played."""
        ...

    @property
    def fault_injector(self) -> FaultInjector | None:
        """None where offices are real: then no such fault is played (`scenario.simulated_only`)."""
        ...

    def record(self, now: Micros, event: Event) -> None:
        """Leave an event in the trace."""
        ...

    def at(self, moment: Micros, action: Callable[[Micros], None]) -> None:
        """Do this then."""
        ...

    def status(self, office: OfficeId) -> CoreStatus | None:
        """What the office's core is doing; None while it is down."""
        ...

    def crash(self, now: Micros, office: OfficeId) -> None:
        """Memory and unsynced records are gone, the disk is kept. One that is down already stays down."""
        ...

    def restart(self, now: Micros, office: OfficeId) -> None:
        """Up again, from its disk."""
        ...

    def pause(self, now: Micros, office: OfficeId) -> None:
        """Freeze it, running or not."""
        ...

    def resume(self, now: Micros, office: OfficeId) -> None:
        """Let it go on with what waited."""
        ...

    def fill_disk(self, now: Micros, office: OfficeId) -> None:
        """Nothing more can be written: the office stops at its next record, like at a crash."""
        ...

    def make_room(self, now: Micros, office: OfficeId) -> None:
        """It can be written again. An office that stopped for want of room stays down until `restart`."""
        ...

    def set_clock(self, now: Micros, office: OfficeId, errors: Sequence[ClockError]) -> None:
        """From now on the office's clock has these errors; none: it is right."""
        ...

    def set_links(self, links: Sequence[DirectedLink]) -> None:
        """From now on these lanes are in force, one for every ordered pair."""
        ...

    def drop_on_closed_links(self, now: Micros) -> None:
        """Messages under way on lanes that are not open never arrive; each leaves a `Lost`."""
        ...

    def stop_broker(self, now: Micros) -> None:
        """Every lane is cut. A host with a real broker kills it."""
        ...

    def start_broker(self, now: Micros) -> None:
        """The lanes are open again; a real broker starts again, and the offices find it."""
        ...


Action = Callable[[Micros], None]
"""What to do at a moment. It is told the moment at which it is done, which may be later than the one it was due."""


class StopRun(Exception):
    """Raised by a progress callback to end the run early; `why` is the word in RunEnded."""

    def __init__(self, why: str) -> None:
        super().__init__(why)
        self.why = why


Calendar = Callable[[Micros], date]
"""The legal date at a moment of the run."""

Taken = Callable[[Micros, bool], None]
"""Told when an office has looked at what was handed in: whether it took it in. Never called when a crash came first."""

Answered = Callable[[Micros, Answer | None], None]
"""Told the answer; None when the office was lost before it could give one."""


class DriverHost(FaultTarget, Protocol):
    """A world as the driver sees it: what faults need, and what clients need."""

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""
        ...

    def is_free(self, office: OfficeId) -> bool:
        """True when it could answer at once: up, not frozen, and not waiting for its disk."""
        ...

    def knows(self, office: OfficeId, reference: str) -> bool:
        """True when the office is known to have taken in a request under this reference, and not to have lost it."""
        ...

    def submit(
        self,
        now: Micros,
        office: OfficeId,
        reference: str,
        request: Request | ConfidentialRequest,
        on: Calendar,
        taken: Taken,
    ) -> None:
        """Give a request to an office that is up; `on` is the legal calendar by which the entry is dated.

        The host has the text of a `Confided` one sealed before the office takes it.
        """
        ...

    def ring(self, office: OfficeId, role: KeyRole) -> KeyRing:
        """The event or consensus keys that the office holds, up or not; asked where the scenario changes keys."""
        ...

    def pass_on(self, now: Micros, office: OfficeId, entry: SignedTransaction) -> None:
        """Give an office that is up an entry that somebody else signed."""
        ...

    def ask(self, now: Micros, office: OfficeId, question: Question, answered: Answered) -> None:
        """Put a question to an office that is free."""
        ...
