"""Progress timeouts with exponential backoff.

Source: HotStuff paper, section 4.4: timeouts grow until all replicas wait long enough for the same leader.

Not here: what counts as progress, and what follows a timeout; each protocol defines that.
"""

from enum import Enum

from ipchain.foundation.names import Micros


class TimeoutStep(Enum):
    """What to do after a while without progress."""

    WAIT = "wait"
    ASK = "ask"
    GIVE_UP = "give-up"


def backoff_us(first_us: Micros, cap_us: Micros, failures: int) -> Micros:
    """Return `first_us`, multiplied by 1.5 for each failure, up to the cap."""
    wait_us = first_us
    for _ in range(failures):
        if wait_us >= cap_us:
            break
        wait_us += wait_us // 2
    return min(wait_us, cap_us)


def compute_ask_time(wait_us: Micros, healthy_wait_us: Micros) -> Micros:
    """Return how long into a timeout an office asks its peers to retransmit, so that one loss causes no leader change.

    That is half the timeout, or later if healthy messages take longer, but always before the timeout ends.
    """
    return max(wait_us // 2, min(healthy_wait_us, wait_us - wait_us // 16 - 1))


def next_step(
    waited_us: Micros, wait_us: Micros, *, asked: bool, healthy_wait_us: Micros = 0
) -> tuple[TimeoutStep, Micros]:
    """Return the action after `waited_us` without progress, and the time until the next check."""
    if waited_us >= wait_us:
        return TimeoutStep.GIVE_UP, 0
    ask_us = compute_ask_time(wait_us, healthy_wait_us)
    if waited_us >= ask_us:
        return (TimeoutStep.WAIT if asked else TimeoutStep.ASK), wait_us - waited_us
    return TimeoutStep.WAIT, ask_us - waited_us
