"""A host in virtual time around a scripted office."""

import asyncio
from functools import partial

from ipchain.consensus.core import NOTHING, Broadcast, Persist
from ipchain.node.clock import RunClock
from ipchain.node.host import AsyncOfficeHost
from ipchain.node.record_writer import MemoryWriter
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop

no_time = partial(RunTimeLoop, skipping=True, free_work=True)
"""A loop whose time jumps where it would sleep, and whose work takes none."""


def played(scene):
    """Run this coroutine function on such a loop."""
    with asyncio.Runner(loop_factory=no_time) as runner:
        return runner.run(scene())


class ScriptedOffice:
    """An office with scripted effects, selected by the name of the input or by the message."""

    def __init__(self, **answers):
        self._answers = answers
        self.took = []

    def _take(self, now, name):
        self.took.append((now, name))
        answer = self._answers.get(name, NOTHING)
        if isinstance(answer, Exception):
            raise answer
        return answer

    def start(self, now):
        return self._take(now, "start")

    def receive(self, now, _sender, message):
        return self._take(now, message)

    def timeout(self, now, timer):
        return self._take(now, timer)

    def submit(self, now, _on, reference, _request):
        return self._take(now, reference)


class HostHarness:
    """One host with its port, its disk, and what was seen of it outside. Use it inside `played`."""

    def __init__(self, office, *, sync_us=1000, writer=None, **host):
        loop = asyncio.get_running_loop()
        self.clock = RunClock.starting_now(reading=loop.now_ns)
        self.writer = writer or MemoryWriter(self.clock, sync_us)
        self.office = office
        self.heard = []
        self.outside = []
        """What left, with its moment: messages, events, answers."""
        self.failures = []
        self.host = AsyncOfficeHost(
            office, self, self.writer, self.clock, leave=self._left, failed=self.failures.append, **host
        )

    def _left(self, now, event):
        self.outside.append((now, event))

    def send(self, _to, message):
        self._left(self.clock.now(), message)

    def broadcast(self, message):
        self._left(self.clock.now(), message)

    def take_message(self):
        return self.heard.pop(0) if self.heard else None

    def hear(self, *messages):
        self.heard += [("XX", message) for message in messages]
        self.host.wake()

    @property
    def said(self):
        return [word for _, word in self.outside]


async def wait_us(length):
    await asyncio.sleep(length / 1_000_000)


def kept_then_said(*names):
    """Effects: a record, then a message of the same name, for each."""
    return tuple(effect for name in names for effect in (Persist(f"record-{name}"), Broadcast(name)))
