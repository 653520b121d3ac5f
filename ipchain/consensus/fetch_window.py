"""The window of catch-up requests that an office keeps open.

A peer answers each request with one page of decisions, however small they are. The asking office therefore pipelines
its requests, so that the link or its own speed limits catch-up, not the round trip. The window starts small and
doubles every round trip, as in TCP's slow start (RFC 5681), until responses queue up or it reaches its size in bytes.

Not here: the choice of the peer, and the verification of decisions; each protocol defines them.
"""

from collections import deque
from typing import Final, NamedTuple

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.core import History
from ipchain.foundation.names import Height, Micros

MAX_OPEN_PAGES: Final = 16
MAX_OPEN_BYTES: Final = 4 * 1024 * 1024
"""Half of the messages and bytes that a deployed office queues for one peer. One page is always allowed."""

INITIAL_PAGES: Final = 4
"""Enough for a short outage in one round trip, and little enough for a link whose speed is not known yet."""

UNKNOWN_HEIGHT: Final[Height] = 2**53
"""The height of a peer that sends no status. It is asked for one page first, because it usually has nothing new."""

_MAX_TIMEOUT_FACTOR: Final = 4
"""Slow responses lengthen the timeout up to this factor, so that a faulty peer cannot stall catch-up."""


class _Request(NamedTuple):
    first: Height
    sent_at: Micros


class FetchWindow:
    """Decides which pages to request. `restart` and `advance` return the first height of each."""

    __slots__ = (
        "_base_timeout_us",
        "_fastest_us",
        "_has_completed_page",
        "_history",
        "_latest_restart",
        "_requests",
        "_size_pages",
        "_waits_until",
        "timeout_us",
    )

    def __init__(self, history: History, timeout_us: Micros) -> None:
        self._history = history
        self._base_timeout_us = timeout_us
        self.timeout_us = timeout_us
        """How long to wait for the next page. Read-only."""
        self._requests: deque[_Request] = deque()
        self._size_pages = 1
        self._fastest_us: Micros | None = None
        self._has_completed_page = False
        self._latest_restart = _Request(0, 0)
        self._waits_until: Micros = -1
        """A restart up to this time follows a timeout; a later one begins a new catch-up."""

    @property
    def is_pipelining(self) -> bool:
        """Whether several pages are on their way."""
        return len(self._requests) > 1

    def covers(self, height: Height) -> bool:
        """Return whether this height is in a page that is requested and not complete."""
        return bool(self._requests) and self._requests[0].first <= height < self._requests[-1].first + PAGE

    def is_page_complete(self, reached: Height) -> bool:
        """Return whether the oldest open page ends at or below the height that the office has reached."""
        return bool(self._requests) and reached >= self._requests[0].first + PAGE - 1

    def close(self) -> None:
        """Forget the open requests."""
        self._requests.clear()

    def restart(self, now: Micros, first: Height, peer_height: Height) -> list[Height]:
        """Request everything from `first` on, at the start or after a timeout. `peer_height` is what the peer has."""
        if now > self._waits_until and peer_height != UNKNOWN_HEIGHT:
            self._set_size(INITIAL_PAGES if peer_height >= first + PAGE else 1)
            self.timeout_us = self._base_timeout_us
        elif not self._has_completed_page:
            self._size_pages = 1
            self.timeout_us = self._base_timeout_us
        self._has_completed_page = False
        self._fastest_us = None

        # A response to a repeated request may answer the one before, if the round trip exceeds the timeout.
        sent_at = self._latest_restart.sent_at if first == self._latest_restart.first else now
        self._latest_restart = _Request(first, now)
        self._requests = deque([_Request(first, sent_at)])
        return [first, *self._fill(now, peer_height)]

    def advance(self, now: Micros, reached: Height, peer_height: Height) -> list[Height]:
        """Replace the complete pages with further requests. At least one stays open: the peer may have more by now."""
        while self.is_page_complete(reached):
            self._resize(max(0, now - self._requests.popleft().sent_at))
        self._has_completed_page = True

        if self._requests:
            return self._fill(now, peer_height)
        self._requests.append(_Request(reached + 1, now))
        return [reached + 1, *self._fill(now, peer_height)]

    def _fill(self, now: Micros, peer_height: Height) -> list[Height]:
        self._waits_until = now + 2 * self.timeout_us
        first_heights = []
        while len(self._requests) < self._size_pages and self._requests[-1].first + PAGE <= peer_height:
            first = self._requests[-1].first + PAGE
            self._requests.append(_Request(first, now))
            first_heights.append(first)
        return first_heights

    def _resize(self, response_us: Micros) -> None:
        """Adapt the timeout and the size to a page that took this long. A page that waited in a queue shrinks it."""
        max_timeout_us = _MAX_TIMEOUT_FACTOR * self._base_timeout_us
        self.timeout_us = min(max(self._base_timeout_us, 2 * response_us), max_timeout_us)
        self._fastest_us = response_us if self._fastest_us is None else min(self._fastest_us, response_us)

        unqueued_us = min(max(2 * self._fastest_us, self._base_timeout_us // 4), max_timeout_us)
        self._set_size(max(INITIAL_PAGES, self._size_pages + 1) if response_us <= unqueued_us else self._size_pages - 1)

    def _set_size(self, size_pages: int) -> None:
        if size_pages > 1:
            size_pages = min(size_pages, MAX_OPEN_PAGES, MAX_OPEN_BYTES // self._measure_latest_page())
        self._size_pages = max(1, size_pages)

    def _measure_latest_page(self) -> int:
        """Measure the entries of the newest page of the ledger in bytes; at least 1."""
        history = self._history
        heights = range(max(1, history.height - PAGE + 1), history.height + 1)
        return max(1, sum(history.decision(height)[0].entries_bytes for height in heights))
