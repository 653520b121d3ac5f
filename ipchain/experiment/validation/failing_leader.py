"""Count the messages that a leader crash causes, in the two published ways."""

from collections import Counter
from collections.abc import Callable
from typing import Final

from ipchain.consensus.core import Message
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, SECOND

_LINE: Final = Lines(40 * MILLISECOND)
_CRASH_US: Final = 2 * SECOND
_HOURLY_US: Final = 3600 * SECOND


def at_a_failure(model: str, members: int) -> int:
    """Count the message kinds that occur only after a leader failure, once per receiver."""
    sound, broken = (_with_leader(model, members, crashes=crashes).said for crashes in (False, True))
    return sum(count for kind, count in broken.items() if kind not in sound)


def until_the_next_decision(model: str, members: int, weigh: Callable[[Message], int]) -> int:
    """The total weight of all messages from the crash until the next entry is decided everywhere.

    Catch-up requests count. Periodic status messages do not occur, because their interval is an hour here.
    """
    before: Counter[str] = Counter()
    running = _with_leader(model, members, weigh, before, crashes=True)
    return (running.said - before).total()


def _with_leader(
    model: str,
    members: int,
    weigh: Callable[[Message], int] = lambda _message: 1,
    before: Counter[str] | None = None,
    *,
    crashes: bool,
) -> Running:
    changes = {} if before is None else {"status_interval_us": _HOURLY_US}
    running = Running(usual(model, **changes), members, _LINE, weigh=weigh)
    if crashes:
        running.crash(_CRASH_US, running.places[0])
    if before is not None:
        running.world.scheduler.at(_CRASH_US, lambda _now: before.update(running.said))
    running.file(1 * SECOND, 1)
    running.file(3 * SECOND, 2)
    running.run(12 * SECOND)
    return running
