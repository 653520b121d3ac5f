"""The paper's timeouts, on as few host timers as possible.

Timeouts are rescheduled at every height and rarely expire. So a host timer that is due too early keeps running, and is
set again for the rest when it fires; only one that would be late is reset at once. If the clock jumps, a timeout is
wrong by at most its own length, and one with its own timer stays exact.
Source: arXiv 1807.04938, section 3.1 and lines 21, 35, 48.
"""

from typing import Final

from ipchain.consensus.core import Effect, SetTimer
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.foundation.names import Micros

PROPOSE: Final = "propose"
PREVOTE: Final = "prevote"
PRECOMMIT: Final = "precommit"
BLOCK: Final = "block"
REPAIR: Final = "repair"
CATCH_UP: Final = "catch-up"
NEXT: Final = "next"
BODY: Final = "body"


class Timeouts:
    """The scheduled timeouts, and the times at which the host's timers fire."""

    __slots__ = ("_due", "_fires_at")

    def __init__(self) -> None:
        self._due: dict[str, tuple[Micros, Micros]] = {}
        """Deadline and length of each timeout; the length is 0 if the host's timer was set for exactly this one."""
        self._fires_at: dict[str, Micros] = {}

    def schedule(self, timer: str, now: Micros, after_us: Micros, out: list[Effect]) -> None:
        """Schedule a timeout, replacing its earlier deadline."""
        due = now + after_us
        fires_at = self._fires_at.get(timer)
        if fires_at is not None and now <= fires_at <= due:
            self._due[timer] = (due, after_us)
            return
        self._due[timer] = (due, 0)
        self._fires_at[timer] = due
        out.append(SetTimer(timer, after_us))

    def forget(self, *timers: str) -> None:
        """Cancel these timeouts."""
        for timer in timers:
            self._due.pop(timer, None)

    def is_set(self, timer: str) -> bool:
        """True if this timeout is scheduled."""
        return timer in self._due

    def on_timer(self, timer: str, now: Micros, out: list[Effect]) -> bool:
        """Handle a host timer. Returns True if its timeout is due; otherwise sets it again for the rest."""
        self._fires_at.pop(timer, None)
        if timer not in self._due:
            return False
        due, after_us = self._due[timer]
        left_us = min(due - now, after_us)
        if left_us > 0:
            self.schedule(timer, now, left_us, out)
            return False
        del self._due[timer]
        return True


def propose_wait_us(round_: int, settings: TendermintSettings) -> Micros:
    """timeoutPropose(round), line 21."""
    return settings.propose_timeout_us + round_ * settings.timeout_step_us


def vote_wait_us(round_: int, settings: TendermintSettings) -> Micros:
    """timeoutPrevote(round) and timeoutPrecommit(round), lines 35 and 48."""
    return settings.vote_timeout_us + round_ * settings.timeout_step_us


def repair_wait_us(repeats: int, settings: TendermintSettings) -> Micros:
    """The time without progress before asking for a retransmission. It doubles, to spare slow links."""
    if not repeats:
        return settings.vote_timeout_us
    max_wait_us = max(settings.vote_timeout_us, settings.status_interval_us)
    return min(settings.vote_timeout_us << min(repeats, 40), max_wait_us)


def catch_up_wait_us(settings: TendermintSettings) -> Micros:
    """Return the timeout of a catch-up request, after which another member is asked."""
    return max(1, settings.status_interval_us // 5)
