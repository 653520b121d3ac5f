"""One office of an in-process live run, across crashes and pauses.

Each start builds a new `AsyncOfficeHost` and `Office` from the durable records.
"""

from collections import deque
from collections.abc import Callable, Sequence
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Event
from ipchain.node.clock import RunClock
from ipchain.node.host import AsyncOfficeHost, Submitted
from ipchain.node.input_handlers import choose_wrapper, find_twin, wrap_office
from ipchain.node.record_writer import MemoryWriter
from ipchain.node.recording import Recorder
from ipchain.office.config import OfficeConfig
from ipchain.office.office import Office
from ipchain.office.queries import Answer
from ipchain.scenario.driver.host import OnAnswer
from ipchain.scenario.driver.office_clock import ClockError
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.in_process.links import MAX_QUEUED_MESSAGES, InProcessLinks, MemoryPort

BuildSubmission = Callable[[Micros], tuple[Submitted, Callable[[Micros], None]]]
"""Builds a submission, dated when the office takes it, and the callback that acknowledges it."""


class LiveOffice:
    """The disk and the current host of one office. `start_number` counts its starts.

    `record` adds an event to the trace. `on_timer` gets the due time and the actual time of each timer that fires.
    """

    def __init__(
        self,
        office_id: OfficeId,
        links: InProcessLinks,
        writer: MemoryWriter,
        clock: RunClock,
        *,
        record: Callable[[Micros, Event], None],
        on_failure: Callable[[BaseException], None],
        on_timer: Callable[[Micros, Micros], None],
    ) -> None:
        self.office_id: Final = office_id
        self.writer: Final = writer
        self.start_number = 0
        self.is_paused = False
        self._clock_errors: Sequence[ClockError] = ()
        self._behaviours: tuple[str, ...] = ()
        self._links = links
        self._clock = clock
        self._record = record
        self._on_failure = on_failure
        self._on_timer = on_timer
        self._port = MemoryPort(office_id, links)
        self._host: AsyncOfficeHost | None = None
        self._deferred_requests: deque[BuildSubmission] = deque()
        """Requests submitted during a pause."""
        self._held_answers: deque[OnAnswer] = deque()
        """The receivers of the answers that wait for the disk, oldest first."""

    @property
    def office(self) -> Office | None:
        """The office; None while it is down."""
        return None if self._host is None else self._host.office

    @property
    def twin(self) -> Office | None:
        """The second copy of a Byzantine office, while two run side by side."""
        return None if self._host is None else find_twin(self._host.input_handler)

    @property
    def is_free(self) -> bool:
        """True if the office is up and not paused."""
        return self._host is not None and not self.is_paused

    @property
    def pending_input_count(self) -> int:
        """The number of waiting inputs."""
        return (
            len(self._port.receive_queue)
            + len(self._deferred_requests)
            + (0 if self._host is None else self._host.pending_input_count)
        )

    def open(self, scenario: Scenario, office_config: OfficeConfig, recorder: Recorder | None = None) -> Office:
        """Build the office and its host. `recorder` records their inputs for a replay."""
        if recorder is not None:
            office_config = recorder.wrap_keys(office_config)
        office = Office(office_config)
        wrapper = choose_wrapper(scenario, is_scenario_run=True)
        self._port = MemoryPort(self.office_id, self._links)
        self._host = AsyncOfficeHost(
            office,
            self._port,
            self.writer,
            self._clock,
            leave=self._record,
            failed=self._on_failure,
            recorder=recorder,
            rang=self._on_timer,
            timer_holder=self._links.connect(self.office_id, office.is_committed),
            input_handler=wrap_office(wrapper, scenario, office_config, office),
        )
        if self._clock_errors:
            self._host.set_clock_errors(self._clock.now(), self._clock_errors)
        if self.is_paused:
            self._host.pause()
        return office

    def start(self) -> None:
        """Start the office that `open` has built."""
        if self._host is not None:
            self._host.start()
        if self._behaviours:
            self.set_behaviours(self._behaviours)

    def crash(self) -> int:
        """Stop the office and return the number of unsynced records that it loses."""
        if self._host is None:
            return 0
        lost_records = self._host.unsynced_record_count
        self._host.stop()
        self._host = None
        self._links.disconnect(self.office_id)
        self.writer.crash()
        self._deferred_requests.clear()
        while self._held_answers:
            self._held_answers.popleft()(self._clock.now(), None)
        return lost_records

    def set_clock(self, now: Micros, errors: Sequence[ClockError]) -> None:
        """Give the office's clock these errors. They survive a restart."""
        self._clock_errors = errors
        if self._host is not None:
            self._host.set_clock_errors(now, errors)

    def set_behaviours(self, behaviours: tuple[str, ...]) -> None:
        """Give the office these Byzantine behaviours. They survive a restart."""
        self._behaviours = behaviours
        if self._host is not None:
            is_set = self._host.set_behaviours(behaviours)
            assert is_set, behaviours

    def pause(self) -> None:
        """Pause the office and its disk."""
        self.is_paused = True
        self.writer.pause()
        if self._host is not None:
            self._host.pause()

    def resume(self, now: Micros) -> None:
        """Resume the office with the inputs that waited."""
        self.is_paused = False
        if self._host is not None:
            self._host.resume()
        self.writer.resume()
        while self._deferred_requests:
            self.submit(now, self._deferred_requests.popleft())

    def receive(self, sender: OfficeId, message: Message) -> bool:
        """Queue a message. Return False if the office is down or its queue is full."""
        if self._host is None or len(self._port.receive_queue) >= MAX_QUEUED_MESSAGES:
            return False
        self._port.receive_queue.append((sender, message))
        self._host.wake()
        return True

    def answer_when_durable(self, reply: Answer, answered: OnAnswer) -> None:
        """Give a running office's answer once all that it knows is durable, or None if it crashes first."""
        assert self._host is not None
        self._held_answers.append(answered)
        self._host.call_when_durable(lambda now: self._held_answers.popleft()(now, reply))

    def submit(self, now: Micros, request: BuildSubmission) -> None:
        """Submit a request. A paused office takes and dates it when it resumes."""
        if self.is_paused:
            self._deferred_requests.append(request)
        elif self._host is not None:
            self._host.submit(*request(now))
