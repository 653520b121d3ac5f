"""`ipchain node` ends when it is told to, whatever it is doing."""

import asyncio
import os
import signal

from ipchain.cli.offices.node_run import _StopOnSignal


class Office:
    def __init__(self):
        self.stopped = 0

    def stop(self):
        self.stopped += 1


def test_a_word_to_end_that_comes_between_two_offices_reaches_the_second():
    """A store that was set back is opened again; who ends the office then means the next one too."""
    first, second = Office(), Office()

    async def play():
        ending = _StopOnSignal()
        ending(first)
        os.kill(os.getpid(), signal.SIGTERM)
        await asyncio.sleep(0.01)
        assert (first.stopped, second.stopped) == (1, 0)
        ending(second)
        assert second.stopped == 1

    asyncio.run(play())
