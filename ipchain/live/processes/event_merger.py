"""From what many processes tell to one trace, in the order of moments.

All processes of a computer share its clock, so the moments of their events compare. They are told a little later, each
by its own way. So an event waits here for those that may still come with an earlier moment, and enters the trace in its
place. One that comes later than that, as from an office that was frozen in the middle of a word, counts from the
moment at which it was told.

Steps and faults cannot wait: `at_once` names those who see events as they come.

Not here: who tells (`remote`), who judges (`ipchain.checkers`).
"""

from heapq import heappop, heappush
from typing import Final

from ipchain.names import Micros
from ipchain.trace import Event, Listeners, Lost, Sent, Trace


class EventMerger:
    """The events of one run on their way into its trace. `delay_us`: so long one waits for earlier ones."""

    __slots__ = ("_at_once", "_flushed", "_serial", "_trace", "_waiting", "delay_us")

    def __init__(self, trace: Trace, at_once: Listeners, delay_us: Micros) -> None:
        self._trace: Final = trace
        self._at_once = at_once
        self.delay_us = delay_us
        self._waiting: list[tuple[Micros, int, Event]] = []
        self._serial = 0
        self._flushed: Micros = 0

    def add(self, at: Micros, event: Event) -> None:
        """This happened then; of events of one moment, the one that was told first stands first."""
        self._serial += 1
        heappush(self._waiting, (at, self._serial, event))
        for see in self._at_once.get(type(event), ()):
            see(at, event)

    def flush(self, now: Micros) -> None:
        """Let into the trace what has waited long enough."""
        self._flush(now - self.delay_us)

    def close(self) -> Micros:
        """Nobody tells anything any more: let in the rest. Returns the moment of the last event."""
        if self._waiting:
            self._flush(max(at for at, _, _ in self._waiting))
        return self._flushed

    def _flush(self, until: Micros) -> None:
        while self._waiting and self._waiting[0][0] <= until:
            at, _, event = heappop(self._waiting)
            self._flushed = max(self._flushed, at)
            if isinstance(event, Sent | Lost):
                self._trace.record_message(self._flushed, event)
            else:
                self._trace.record(self._flushed, event)
