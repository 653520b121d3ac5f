"""An overloaded office first refuses requests, then drops its queued messages."""

import asyncio
import json
from contextlib import AsyncExitStack
from datetime import UTC, datetime

import pytest

from ipchain.foundation.names import SECOND
from ipchain.node import node as inside
from ipchain.node.mqtt import port as overload
from ipchain.node.mqtt.port import LoadShedding, OverloadDetector
from ipchain.node.wire import inbox
from ipchain.office.queries import RightQuery
from tests.support.node.node_network import mark, open_network, until

DAY = datetime.now(UTC).date()


def test_only_what_lasts_is_relieved_and_what_waits_is_let_go_once_in_a_while():
    one = OverloadDetector()
    seen = [one.update(now * SECOND // 2, is_half_full=now != 3) for now in range(14)]
    none, less, go = LoadShedding
    assert seen == [none] * 8 + [less] * 4 + [go, less]
    assert one.update(8 * SECOND, is_half_full=True) is go
    assert one.update(9 * SECOND, is_half_full=False) is none


@pytest.mark.slow
def test_an_office_that_was_too_slow_fetches_what_the_others_decided(tmp_path, monkeypatch):
    """The queue limit is lowered to sixteen messages, and the time limit to almost nothing."""
    monkeypatch.setattr(inbox, "MAX_QUEUED", 16)
    monkeypatch.setattr(overload, "OVERLOAD_STEP_US", 1)
    monkeypatch.setattr(inside, "BACKLOG_CHECK_EVERY_S", 0.02)

    async def play(network):
        async with AsyncExitStack() as tasks:
            for office in network.offices:
                await tasks.enter_async_context(network.run_in_process(office))
            em, ru = [await tasks.enter_async_context(network.client(office)) for office in ("EM", "RU")]
            slow = network.running["RU"]
            await em.hand_in(DAY, "first", mark(0))
            await until(lambda: has(ru, 0))
            slow.host.pause()
            number = 0
            while "let-go" not in reasons(network):
                number += 1
                await em.hand_in(DAY, f"request-{number}", mark(number))
                assert number < 1000
            slow.host.resume()
            await until(lambda: has(ru, number))
            await until(takes_work)
            slow.port._overload.shedding = LoadShedding.REFUSE_REQUESTS
            assert slow.find_refusal()[0] == "overloaded"

    async def has(client, number):
        return not (await client.ask(RightQuery(f"mark-{number}", DAY))).reason

    async def takes_work():
        return network.running["RU"].find_refusal() is None

    def reasons(network):
        return [json.loads(line)["reason"] for line in network.lines["RU"]]

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(play(network))
        said = reasons(network)
        assert said.index("overloaded") < said.index("let-go")
