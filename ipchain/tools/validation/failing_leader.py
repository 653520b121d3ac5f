"""Counts the messages that a leader crash causes, in the two ways that the literature uses."""

from collections import Counter
from collections.abc import Callable
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import Lines

_LINKS: Final = Lines(40 * MILLISECOND)
_CRASH_US: Final = 2 * SECOND
_HOURLY_US: Final = 3600 * SECOND


def count_failover_messages(model: str, members: int) -> int:
    """Count the messages of those types that occur only after a leader failure, once per receiver."""
    counts_without_crash = _run_cluster(model, members, crashes=False).said
    counts_with_crash = _run_cluster(model, members, crashes=True).said
    return sum(count for kind, count in counts_with_crash.items() if kind not in counts_without_crash)


def weigh_messages_until_decision(model: str, members: int, weigh: Callable[[Message], int]) -> int:
    """Sum the weights of all messages from the crash until the next entry is decided everywhere.

    Catch-up requests count. Periodic status messages do not occur, because their interval is set to an hour.
    """
    counts_before_crash: Counter[str] = Counter()
    cluster = _run_cluster(model, members, weigh, counts_before_crash, crashes=True)
    return (cluster.said - counts_before_crash).total()


def _run_cluster(
    model: str,
    members: int,
    weigh: Callable[[Message], int] = lambda _message: 1,
    counts_before_crash: Counter[str] | None = None,
    *,
    crashes: bool,
) -> Running:
    """Run two decisions, with a leader crash between them if `crashes`.

    If `counts_before_crash` is given, it is filled with the message counts at the time of the crash.
    """
    changes = {} if counts_before_crash is None else {"status_interval_us": _HOURLY_US}
    cluster = Running(usual(model, **changes), members, _LINKS, weigh=weigh)
    if crashes:
        cluster.crash(_CRASH_US, cluster.places[0])
    if counts_before_crash is not None:
        cluster.world.scheduler.at(_CRASH_US, lambda _now: counts_before_crash.update(cluster.said))
    cluster.file(1 * SECOND, 1)
    cluster.file(3 * SECOND, 2)
    cluster.run(12 * SECOND)
    return cluster
