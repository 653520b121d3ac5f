"""The randomised election timer (Raft paper, 5.2).

Every message from the leader restarts the timeout, which is uniform between the lowest and the highest value. Setting a
timer and drawing a number for each message would be expensive. So the timer first runs for the lowest timeout, and is
extended if the leader was heard meanwhile. The random part is drawn only after a full lowest timeout of silence.
Campaigns start with exactly the distribution of the plain timer.

Not here: what follows the timeout (`election`).
"""

from typing import Final

from ipchain.consensus.core import CancelTimer, Effect, SetTimer
from ipchain.errors import InvariantViolation
from ipchain.foundation.names import Micros
from ipchain.foundation.random_streams import RandomStream

ELECTION: Final = "election"

_OFF, _LOWEST, _DRAWN = 0, 1, 2


class ElectionTimer:
    """The election timer of one office. `since` is the time of its last restart."""

    __slots__ = ("_highest_us", "_lowest_us", "_stage", "_stream", "since")

    def __init__(self, timeout_us: tuple[Micros, Micros], stream: RandomStream) -> None:
        self._lowest_us, self._highest_us = timeout_us
        self._stream = stream
        self._stage = _OFF
        self.since: Micros = 0

    def restart(self, now: Micros, effects: list[Effect]) -> None:
        """Restart the timeout."""
        self.since = now
        if self._stage != _LOWEST:
            self._stage = _LOWEST
            effects.append(SetTimer(ELECTION, self._lowest_us))

    def stop(self, effects: list[Effect]) -> None:
        """Stop the timer, because this office leads."""
        self._stage = _OFF
        effects.append(CancelTimer(ELECTION))

    def is_over(self, now: Micros, effects: list[Effect]) -> bool:
        """Handle the fired timer. Return True if the randomised timeout has passed; otherwise set the timer again."""
        if self._stage == _OFF:
            raise InvariantViolation("raft.election-timer-runs", now=now)
        silent_us = now - self.since
        if self._stage == _LOWEST:
            if silent_us < self._lowest_us:
                effects.append(SetTimer(ELECTION, self._lowest_us - silent_us))
                return False
            wait_us = self._stream.between(self._lowest_us, self._highest_us)
            if silent_us < wait_us:
                self._stage = _DRAWN
                effects.append(SetTimer(ELECTION, wait_us - silent_us))
                return False
        self._stage = _OFF
        return True
