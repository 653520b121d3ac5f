"""One node of PySyncObj as a program, for `bench_throughput`: its own address, then its partners'.

    python -m tests.bench.pysyncobj_node default|tuned leads|follows SELF PARTNER...

The node that leads reads a window and seconds from its input, one measurement a line, and answers with JSON.
"""

import json
import sys
import threading
import time

from pysyncobj import SyncObj, SyncObjConf, replicated

from tests.bench.closed_loop import ClosedLoop

TUNED = {
    # Entries leave at most this often; the default of 0.1 s is what limits a small window.
    "appendEntriesPeriod": 0.001,
    "autoTickPeriod": 0.001,
    "appendEntriesBatchSizeBytes": 2**18,
    "sendBufferSize": 2**20,
    "recvBufferSize": 2**20,
}
SOON = {"connectionRetryTime": 0.1}
"""Nodes start one after the other; by default they would look for one another again only after 5 s."""

LATER = {"raftMinTimeout": 30.0, "raftMaxTimeout": 31.0, "connectionTimeout": 60.0}
"""Followers have a longer first election timeout, so the node with the client leads."""

PATIENCE_S = 60


class Register(SyncObj):
    """Keeps the newest command, and how many there were."""

    def __init__(self, me, partners, conf):
        super().__init__(me, partners, conf=conf)
        self.count = 0
        self.newest = b""

    @replicated
    def enter(self, command):
        """One command."""
        self.count += 1
        self.newest = command
        return self.count


def main(how, role, me, partners):
    """Run until the input ends."""
    settings = SOON | (TUNED if how == "tuned" else {})
    if role == "follows":
        settings |= LATER
    node = Register(me, partners, SyncObjConf(**settings))
    if role == "follows":
        sys.stdin.read()
        return
    latest = time.monotonic() + PATIENCE_S
    while not (node.isReady() and node._isLeader()):
        if time.monotonic() > latest:
            raise TimeoutError("the node with the client does not lead")
        time.sleep(0.01)
    print("ready", flush=True)
    command = bytes(range(256)) + bytes(44)
    for line in sys.stdin:
        window, seconds = line.split()
        over = threading.Event()

        def submit(told):
            def answered(_result, error):
                if error:
                    raise RuntimeError(f"PySyncObj refused a command with code {error}")
                told()

            node.enter(command, callback=answered)

        loop = ClosedLoop(int(window), float(seconds), submit, over.set)
        loop.begin()
        if not over.wait(PATIENCE_S):
            raise TimeoutError("PySyncObj did not answer within a minute")
        print(json.dumps(loop.measured), flush=True)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], sys.argv[3], sys.argv[4:])
