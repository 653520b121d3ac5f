"""Where the time of a window of 64 commands goes while offices make Raft over a broker, durable and signed.

    python tests/bench/stages.py             # 3 offices
    chrt -r 1 python tests/bench/stages.py 5 # as root, where the computer has other work to do

Every process notes when something begins or is done. From one window to the next the first note of each kind counts,
so of the followers the quicker one. The notes themselves take a few hundredths of the time.
"""

import os
import statistics
import sys
import tempfile
import time
from unittest.mock import patch

from bench_throughput import cpu_of
from own_offices import over_broker

from ipchain.node.control_connections import ControlConnection
from ipchain.node.mqtt.port import MqttPort
from ipchain.node.record_writer import StoreWriter

WINDOW = 64
SECONDS = 2
FEW_BYTES = 2_000
"""Whatever is longer carries the commands of a window."""

STAGES = {
    "requests": "the leader signs the requests and orders them in a block",
    "requests durable": "its disk: requests and log",
    "heard": "the broker carries the block",
    "log": "a follower opens it",
    "log durable": "its disk: log",
    "block": "the answer comes back, and the leader executes the block",
    "block durable": "its disk: the block",
    "asked": "the client is told, and asks again",
}
"""What ends with each note, in their order."""


class Notes:
    """All processes write into one file; whole lines do not mix."""

    def __init__(self, file):
        self._file = file

    def add(self, kind):
        os.write(self._file.fileno(), f"{time.perf_counter()} {kind}\n".encode())

    def windows(self):
        """For each window, when the first note of each kind was made."""
        self._file.seek(0)
        notes = sorted((float(at), kind) for at, kind in (line.split(maxsplit=1) for line in self._file))
        one = {}
        for at, kind in notes:
            if kind.strip() == "requests":
                if len(one) == len(STAGES):
                    yield one, at
                one = {}
            one.setdefault(kind.strip(), at)


def watched(notes):
    """Patches that let the offices take notes."""
    write, arrived, asked = StoreWriter.write, MqttPort._on_publish, ControlConnection.data_received

    def noting_write(self, records, kept):
        kinds = {type(record).__name__ for record in records}
        kind = "requests" if "SubmissionRecord" in kinds else "log" if "LogRecord" in kinds else "block"

        def done(error):
            notes.add(f"{kind} durable")
            kept(error)

        notes.add(kind)
        write(self, records, done)

    def noting_arrived(self, topic, publish, was_kept):
        if len(publish) > FEW_BYTES:
            notes.add("heard")
        arrived(self, topic, publish, was_kept)

    def noting_asked(self, data):
        if len(data) > FEW_BYTES:
            notes.add("asked")
        asked(self, data)

    return (
        patch.object(StoreWriter, "write", noting_write),
        patch.object(MqttPort, "_on_publish", noting_arrived),
        patch.object(ControlConnection, "data_received", noting_asked),
    )


def main():
    """Measure and print."""
    size = int(sys.argv[1]) if len(sys.argv) > 1 else 3
    with tempfile.TemporaryFile("r+", encoding="utf-8") as file:
        notes = Notes(file)
        one, two, three = watched(notes)
        with one, two, three, over_broker("raft", size) as offices:
            offices.drive(WINDOW, SECONDS / 10)
            before = [time.process_time(), *map(cpu_of, offices.pids)]
            seen = offices.drive(WINDOW, SECONDS)
            after = [time.process_time(), *map(cpu_of, offices.pids)]
        windows = list(notes.windows())
    names = ("client", "leader", *("follower",) * (size - 1), "broker")
    print(f"{size} offices, {WINDOW} commands under way: {seen.per_second:,.0f} a second\n\nprocessor for one command")
    for name, begun, ended in zip(names, before, after, strict=True):
        print(f"  {name:60} {1e6 * (ended - begun) / seen.commands:6.0f} us")
    print(f"\nmedians of {len(windows)} windows")
    order = list(STAGES)
    for kind, words in STAGES.items():
        if kind == "requests":
            taken = [end - noted["asked"] for noted, end in windows]
        else:
            taken = [noted[kind] - noted[order[order.index(kind) - 1]] for noted, _ in windows]
        print(f"  {words:60} {1e3 * statistics.median(taken):6.1f} ms")


if __name__ == "__main__":
    main()
