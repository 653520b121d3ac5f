"""What the client of the throughput benchmark counts."""

from collections import deque

import pytest

from tests.bench.closed_loop import FEWEST, ClosedLoop
from tests.bench.etcd_client import fields, put


@pytest.mark.parametrize("window", [1, 7, 64])
def test_so_many_commands_are_under_way_until_it_ends_and_every_answer_is_counted(window):
    waiting, ended, most, given = deque(), [], 0, 0

    def submit(told):
        nonlocal given
        given += 1
        waiting.append(told)

    loop = ClosedLoop(window, 0.001, submit, lambda: ended.append(True))
    loop.begin()
    while waiting:
        most = max(most, len(waiting))
        waiting.popleft()()

    assert most == window
    assert ended == [True]
    assert loop.measured.commands == given >= max(FEWEST, window)
    assert 0 <= loop.measured.median_ms <= loop.measured.p95_ms


def test_a_request_to_etcd_reads_back_as_it_was_written():
    assert fields(put(b"key", bytes(300))) == {1: b"key", 2: bytes(300)}
