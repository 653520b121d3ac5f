"""Failpoints: named places where a test kills a node with SIGKILL.

There is one before and one after each kind of record, message, reply and start step. The names are derived from the
types, so none is missing. Only a node with test keys accepts a failpoint, and other nodes do not run this code.

Not here: failures inside the store, whose own tests cut the power at every disk call.
"""

import asyncio
import os
import signal
from collections.abc import Sequence
from functools import partial
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message, Record
from ipchain.consensus.plugin_core import PluginRecord
from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.host import Port
from ipchain.node.record_writer import OnWritten, RecordWriter
from ipchain.node.wire.kinds import KINDS as MESSAGES
from ipchain.node.wire.node_messages import NODE_MESSAGES
from ipchain.office.recovery.record_kinds import RECORD_KINDS as RECORDS

STEP_FAILPOINTS: Final = ("open-store", "count-life", "begin", "answer")
"""The steps that are neither records nor messages."""


def list_failpoints(*protocols: str) -> tuple[str, ...]:
    """List the names of the failpoints of these protocols."""
    other_packages = tuple(f"ipchain.consensus.{model}." for model in MODELS if model not in protocols)
    records = (kind for kind in RECORDS if not kind.__module__.startswith(other_packages) and kind is not PluginRecord)
    messages = (
        kind.message for kind in MESSAGES if kind.protocol in {None, *protocols} and kind.message not in NODE_MESSAGES
    )
    steps = (
        *STEP_FAILPOINTS,
        *(f"keep-{kind.__name__}" for kind in records),
        *(f"say-{kind.__name__}" for kind in messages),
    )
    return tuple(f"{side}-{step}" for step in steps for side in ("before", "after"))


FAILPOINT_NAMES: Final = list_failpoints(*MODELS)
"""The names of all failpoints."""

_SEND_DELAY_S: Final = 0.02
"""How long the event loop gets to send a message before the process is killed."""


class Failpoint:
    """A failpoint with an optional count: `before-keep-HardState` or `before-keep-HardState:3`.

    Raises UsageError for an unknown name.
    """

    def __init__(self, text: str) -> None:
        self._name, _, times = text.partition(":")
        if self._name not in FAILPOINT_NAMES or not (times or "0").isdecimal():
            raise UsageError(f"there is no place '{text}' to fail at; there are: {', '.join(FAILPOINT_NAMES)}")
        self._passes_left = int(times or "0")

    def reach(self, place: str) -> None:
        """Kill the process if this is the failpoint and its count is reached."""
        if self._is_due(place):
            die()

    def reach_after_output(self, place: str) -> None:
        """Like `reach`, after pending output has been sent."""
        if self._is_due(place):
            asyncio.get_running_loop().call_later(_SEND_DELAY_S, die)

    def _is_due(self, place: str) -> bool:
        if place != self._name:
            return False
        self._passes_left -= 1
        return self._passes_left < 0


def die() -> None:
    """Kill this process with SIGKILL."""
    os.kill(os.getpid(), signal.SIGKILL)


class FailpointWriter:
    """Dies before or after a kind of record is durable."""

    def __init__(self, writer: RecordWriter, failpoint: Failpoint) -> None:
        self._writer = writer
        self._failpoint = failpoint

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Write the records, unless the failpoint kills the process."""
        kinds = [type(record).__name__ for record in records]
        for kind in kinds:
            self._failpoint.reach(f"before-keep-{kind}")
        self._writer.write(records, partial(self._written, kinds, written))

    def _written(self, kinds: Sequence[str], written: OnWritten, error: BaseException | None) -> None:
        for kind in kinds:
            self._failpoint.reach(f"after-keep-{kind}")
        written(error)


class FailpointPort:
    """Dies before or after a kind of message leaves."""

    def __init__(self, port: Port, failpoint: Failpoint) -> None:
        self._port = port
        self._failpoint = failpoint

    def send(self, to: OfficeId, message: Message) -> None:
        """Send to one member, unless the failpoint kills the process."""
        self._failpoint.reach(f"before-say-{type(message).__name__}")
        self._port.send(to, message)
        self._failpoint.reach_after_output(f"after-say-{type(message).__name__}")

    def broadcast(self, message: Message) -> None:
        """Send to all other members, unless the failpoint kills the process."""
        self._failpoint.reach(f"before-say-{type(message).__name__}")
        self._port.broadcast(message)
        self._failpoint.reach_after_output(f"after-say-{type(message).__name__}")

    def take_message(self) -> tuple[OfficeId, Message] | None:
        """Return the oldest waiting message."""
        return self._port.take_message()
