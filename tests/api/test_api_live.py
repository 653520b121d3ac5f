"""A live run from Python, also where an event loop runs already."""

import asyncio
from concurrent.futures import Future

import pytest

import ipchain
from tests.support.api.shared_runs import small


@pytest.mark.slow
def test_a_live_run_works_in_a_notebook_whose_loop_is_running(tmp_path):
    async def cell():
        return ipchain.run(small(tmp_path), transport="memory", speed="max")

    live = asyncio.run(cell())

    assert live.verdict == "holds"
    assert live.trace_hash == ""
    assert "--transport memory --speed max" in live.reproduce


def test_a_live_run_that_is_interrupted_in_a_notebook_keeps_what_it_has(tmp_path, monkeypatch):
    """The notebook's thread waits and gets the interrupt; the run has a thread of its own."""
    wait = Future.result

    def interrupted(self, timeout=None):
        monkeypatch.setattr(Future, "result", wait)
        raise KeyboardInterrupt

    async def cell():
        monkeypatch.setattr(Future, "result", interrupted)
        return ipchain.run(small(tmp_path), transport="memory")

    assert asyncio.run(cell()).ended == "interrupted"
