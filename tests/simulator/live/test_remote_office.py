"""An office that does not answer a ping counts as late from the time of the ping."""

import asyncio
from pathlib import Path
from types import SimpleNamespace

from ipchain.consensus.core import CoreStatus
from ipchain.simulator.live.processes.remote_office import RemoteOffice


class SlowControl:
    """Answers when it is let."""

    def __init__(self):
        self.may_answer = asyncio.Event()

    async def standing(self):
        await self.may_answer.wait()


def test_a_ping_is_pending_until_the_office_answers_or_is_paused():
    async def ask():
        layout = SimpleNamespace(get_data_folder=Path)
        remote = RemoteOffice("EM", layout, None, None, now=None, record=None, failed=None)
        remote.status = CoreStatus("follower", 0, None, 0)
        control = SlowControl()
        remote._control.set_result(control)
        assert remote.unanswered_since is None

        answer = asyncio.create_task(remote.ping(70))
        await asyncio.sleep(0)
        assert remote.unanswered_since == 70
        remote.pause()
        assert remote.unanswered_since is None
        remote.resume()

        second = asyncio.create_task(remote.ping(90))
        await asyncio.sleep(0)
        assert remote.unanswered_since == 90
        control.may_answer.set()
        assert [await answer, await second] == [False, True]
        assert remote.unanswered_since is None

    asyncio.run(ask())
