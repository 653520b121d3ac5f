"""Checks that the local offices are connected, know a leader and keep up.

An election or a block in transit is normal. An office that looks unhealthy is therefore polled for a while, and must
reach the greatest height seen at the beginning.
"""

import time
from collections.abc import Callable, Mapping
from typing import Final

from ipchain.names import OfficeId
from ipchain.node.control_messages import NodeStatus
from ipchain.node.status_page import ailment

TIMEOUT_S: Final = 15
_POLL_S: Final = 0.2

Statuses = Mapping[OfficeId, NodeStatus | None]


def check_health(ask: Callable[[], Statuses], timeout_s: float = TIMEOUT_S) -> tuple[Statuses, dict[OfficeId, str]]:
    """The last status of every office, and the problem of each one that answers; empty if it is healthy."""
    statuses = ask()
    goal = max((one.height for one in statuses.values() if one is not None), default=0)
    deadline = time.monotonic() + timeout_s
    while True:
        problems = {office: ailment(one) or _behind(one, goal) for office, one in statuses.items() if one is not None}
        # Do not wait for an office that has no connection.
        may_pass = any(problems[office] and one.hears for office, one in statuses.items() if one is not None)
        if not may_pass or time.monotonic() > deadline:
            return statuses, problems
        time.sleep(_POLL_S)
        statuses = ask()


def _behind(one: NodeStatus, goal: int) -> str:
    return f"it stays behind the others, who are at {goal}" if one.height < goal else ""
