"""An office that does not answer its launcher is late from the moment at which it was asked."""

import asyncio
from pathlib import Path
from types import SimpleNamespace

from ipchain.consensus.core import CoreStatus
from ipchain.live.processes.remote_office import RemoteOffice


class SlowControl:
    """Answers when it is let."""

    def __init__(self):
        self.may_answer = asyncio.Event()

    async def standing(self):
        await self.may_answer.wait()


def test_an_office_owes_an_answer_until_it_gives_it_unless_it_was_frozen_meanwhile():
    async def ask():
        layout = SimpleNamespace(data_of=Path)
        remote = RemoteOffice("EM", layout, None, None, now=None, record=None, failed=None)
        remote.status = CoreStatus("follower", 0, None, 0)
        control = SlowControl()
        remote._control.set_result(control)
        assert remote.unanswered_since is None

        answer = asyncio.create_task(remote.answers(70))
        await asyncio.sleep(0)
        assert remote.unanswered_since == 70
        remote.pause()
        assert remote.unanswered_since is None
        remote.resume()

        second = asyncio.create_task(remote.answers(90))
        await asyncio.sleep(0)
        assert remote.unanswered_since == 90
        control.may_answer.set()
        assert [await answer, await second] == [False, True]
        assert remote.unanswered_since is None

    asyncio.run(ask())
