"""Readmission of an office that gave up a lap alone, for example while it was cut off.

It cannot withdraw its TurnTimeout, on which a later lap may rest, so it can sign again only in a new lap. When it
repeats the TurnTimeout, the office in turn gives up too. All others then follow, because their next signer will never
sign. A minority that joined by itself would only shut itself out.
Source: our design. An additional TurnTimeout never affects safety.

Not here: the lap change itself (`lap_change`).
"""

from typing import Final

from ipchain.consensus.authority.replica import Replica
from ipchain.foundation.names import Height, Micros, OfficeId

PAUSE_TIMEOUTS: Final = 5
"""The minimum time between two readmissions, in turn timeouts. It doubles with each one until a block is decided."""

_SILENT_STATUS_INTERVALS: Final = 2
"""An office that sends no status for so many intervals is probably down."""


class Readmission:
    """Decides when this office ends a working lap, so rarely that a faulty member cannot stall the ledger."""

    __slots__ = ("_accepted_at", "_heard", "_height", "_lap", "_pause_us", "_replica", "_requested_lap")

    def __init__(self, replica: Replica) -> None:
        self._replica = replica
        self._requested_lap: int | None = None
        self._heard: set[OfficeId] = set()
        """The members whose status has arrived since the last accepted request."""
        # The lap, time and ledger height of that request, and the pause after it.
        self._lap = -1
        self._accepted_at: Micros = 0
        self._height: Height = -1
        self._pause_us: Micros = 0

    @property
    def is_due(self) -> bool:
        """True if the current lap is to end for an office that gave it up."""
        return self._lap == self._replica.lap

    def note_request(self) -> None:
        """Note that a member has repeated its TurnTimeout for the current lap."""
        self._requested_lap = self._replica.lap

    def note_status(self, sender: OfficeId) -> None:
        """Note that a member is up."""
        self._heard.add(sender)

    def should_end_lap(self, now: Micros) -> bool:
        """Return whether a readmission is due, and this office is in turn or the one in turn is silent."""
        replica = self._replica
        if self._requested_lap == replica.lap:
            self._requested_lap = None
            self._consider_request(now)
        if not self.is_due or replica.is_behind:
            return False
        if replica.in_turn == replica.me:
            return True
        # On an idle ledger, no timeout replaces a signer that is down.
        silence_us = _SILENT_STATUS_INTERVALS * replica.settings.status_interval_us
        return replica.in_turn not in self._heard and now - self._accepted_at >= silence_us

    def _consider_request(self, now: Micros) -> None:
        """Accept the request unless the last one was too recent. A refused request is repeated by its sender."""
        replica = self._replica
        min_pause_us = PAUSE_TIMEOUTS * replica.settings.turn_timeout_us
        has_decided = replica.executed > self._height
        pause_us = min(self._pause_us, min_pause_us) if has_decided else self._pause_us
        if self.is_due or self._accepted_at <= now < self._accepted_at + pause_us:
            return

        self._lap = replica.lap
        self._accepted_at = now
        self._height = replica.executed
        self._pause_us = min_pause_us if has_decided else 2 * pause_us
        self._heard.clear()
