"""The group commit of a simulated office, as `node.host` does it for a real one.

One group of records is synced at a time. Meanwhile the office handles further inputs, and their records form the next
group. An output is held until all records before it are durable, even those of earlier inputs.

Not here: when a sync ends, and carrying out the outputs (`office_host`).
"""

from collections import deque
from collections.abc import Iterator

from ipchain.consensus.core import Record
from ipchain.foundation.names import Micros
from ipchain.simulator.virtual.crash_point import HostEffect
from ipchain.simulator.virtual.disk import Disk


class GroupCommit:
    """The records of one office that are not durable yet, and the outputs that wait for them."""

    __slots__ = ("_sync_began_at", "held_outputs", "syncing_outputs", "unwritten_records")

    def __init__(self) -> None:
        self.unwritten_records: list[Record] = []
        """The next group. It is only in memory, so a crash cannot tear it."""
        self.held_outputs: deque[HostEffect] | None = None
        """The outputs of the newest group, which a new output must join. None while all records are durable."""
        self.syncing_outputs: deque[HostEffect] | None = None
        """The outputs that the running sync releases. None while the disk is idle."""
        self._sync_began_at: Micros = 0

    def add_record(self, record: Record) -> deque[HostEffect]:
        """Add a record to the next group, and return that group's outputs."""
        if self.held_outputs is None or not self.unwritten_records:
            self.held_outputs = deque()
        self.unwritten_records.append(record)
        return self.held_outputs

    def write(self, now: Micros, disk: Disk) -> bool:
        """Write the next group to the disk's cache, unless it must wait. Return whether a new sync begins.

        Records of the moment at which a sync began join it, because a node writes after it has read all its inputs.
        """
        if self.syncing_outputs is not None and now != self._sync_began_at:
            return False
        for record in self.unwritten_records:
            disk.write(record)
        self.unwritten_records.clear()

        if self.syncing_outputs is None:
            self.syncing_outputs = self.held_outputs
            self._sync_began_at = now
            return True
        self.syncing_outputs += self.held_outputs or ()
        self.held_outputs = self.syncing_outputs
        return False

    def release_outputs(self) -> Iterator[HostEffect]:
        """Take the outputs of the sync that has ended, in order. One that is added meanwhile comes after them."""
        while self.syncing_outputs:
            yield self.syncing_outputs.popleft()
        self.syncing_outputs = None
        if not self.unwritten_records:
            self.held_outputs = None

    def discard(self) -> list[HostEffect]:
        """Drop both groups, and return the outputs that are lost with them."""
        lost_outputs = [*(self.syncing_outputs or ())]
        if self.unwritten_records:
            lost_outputs += self.held_outputs or ()
        self.unwritten_records.clear()
        self.held_outputs = self.syncing_outputs = None
        return lost_outputs
