"""Merges the events of several processes into one trace, ordered by time.

The processes share the computer's clock, but their reports arrive with different delays. Each event therefore waits for
earlier ones. An event that arrives later still, as from a paused office, gets the time of the last event in the trace.
The scenario driver cannot wait, so immediate listeners see events as they arrive.
"""

from heapq import heappop, heappush
from typing import Final

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event, Listeners, Lost, Sent, Trace


class EventMerger:
    """Holds each event for `delay_us` before it enters the trace."""

    __slots__ = ("_heap", "_immediate_listeners", "_last_event_at", "_serial", "_trace", "delay_us")

    def __init__(self, trace: Trace, immediate_listeners: Listeners, delay_us: Micros) -> None:
        self._trace: Final = trace
        self._immediate_listeners = dict(immediate_listeners)
        self.delay_us = delay_us
        self._heap: list[tuple[Micros, int, Event]] = []
        self._serial = 0
        self._last_event_at: Micros = 0

    def listen(self, immediate_listeners: Listeners) -> None:
        """Add listeners that see events as they arrive."""
        for kind, listeners in immediate_listeners.items():
            self._immediate_listeners[kind] = (*self._immediate_listeners.get(kind, ()), *listeners)

    def add(self, moment: Micros, event: Event) -> None:
        """Add an event. Events with equal times keep their order of arrival."""
        self._serial += 1
        heappush(self._heap, (moment, self._serial, event))
        for listener in self._immediate_listeners.get(type(event), ()):
            listener(moment, event)

    def flush(self, now: Micros) -> None:
        """Record the events that have waited long enough."""
        self._flush_until(now - self.delay_us)

    def close(self) -> Micros:
        """Record all remaining events and return the time of the last one."""
        if self._heap:
            self._flush_until(max(moment for moment, _, _ in self._heap))
        return self._last_event_at

    def _flush_until(self, until: Micros) -> None:
        while self._heap and self._heap[0][0] <= until:
            moment, _, event = heappop(self._heap)
            self._last_event_at = max(self._last_event_at, moment)
            if isinstance(event, Sent | Lost):
                self._trace.record_message(self._last_event_at, event)
            else:
                self._trace.record(self._last_event_at, event)
