"""Merges the events of several processes into one trace, ordered by time.

The processes share the computer's clock, but their reports arrive with different delays. Each event therefore waits for
earlier ones. An event that arrives later still, as from a paused office, gets the time of the last event in the trace.
The driver cannot wait: the listeners `at_once` see events as they arrive.
"""

from heapq import heappop, heappush
from typing import Final

from ipchain.names import Micros
from ipchain.trace import Event, Listeners, Lost, Sent, Trace


class EventMerger:
    """Holds each event for `delay_us` before it enters the trace."""

    __slots__ = ("_at_once", "_flushed", "_serial", "_trace", "_waiting", "delay_us")

    def __init__(self, trace: Trace, at_once: Listeners, delay_us: Micros) -> None:
        self._trace: Final = trace
        self._at_once = dict(at_once)
        self.delay_us = delay_us
        self._waiting: list[tuple[Micros, int, Event]] = []
        self._serial = 0
        self._flushed: Micros = 0

    def listen(self, at_once: Listeners) -> None:
        """Add listeners that see events as they arrive."""
        for kind, listeners in at_once.items():
            self._at_once[kind] = (*self._at_once.get(kind, ()), *listeners)

    def add(self, at: Micros, event: Event) -> None:
        """Add an event. Events with equal times keep their order of arrival."""
        self._serial += 1
        heappush(self._waiting, (at, self._serial, event))
        for see in self._at_once.get(type(event), ()):
            see(at, event)

    def flush(self, now: Micros) -> None:
        """Record the events that have waited long enough."""
        self._flush(now - self.delay_us)

    def close(self) -> Micros:
        """Record all remaining events and return the time of the last one."""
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
