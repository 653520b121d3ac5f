"""An office that does not answer its launcher is late from the moment at which it was asked."""

import asyncio
from pathlib import Path
from types import SimpleNamespace

from ipchain.consensus.core import CoreStatus
from ipchain.live.processes.remote_office import RemoteOffice


class SlowWindow:
    """Answers when it is let."""

    def __init__(self):
        self.may_answer = asyncio.Event()

    async def standing(self):
        await self.may_answer.wait()


def test_an_office_owes_an_answer_until_it_gives_it_unless_it_was_frozen_meanwhile():
    async def ask():
        household = SimpleNamespace(data_of=Path)
        post = RemoteOffice("EM", household, None, None, now=None, happens=None, failed=None)
        post.status = CoreStatus("follower", 0, None, 0)
        window = SlowWindow()
        post._window.set_result(window)
        assert post.owes_since is None

        answer = asyncio.create_task(post.answers(70))
        await asyncio.sleep(0)
        assert post.owes_since == 70
        post.freeze()
        assert post.owes_since is None
        post.thaw()

        second = asyncio.create_task(post.answers(90))
        await asyncio.sleep(0)
        assert post.owes_since == 90
        window.may_answer.set()
        assert [await answer, await second] == [False, True]
        assert post.owes_since is None

    asyncio.run(ask())
