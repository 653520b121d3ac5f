"""What a live office reports at the end of a run, for the expectations."""

import asyncio
from datetime import UTC, datetime

import pytest
from msgspec.structs import replace

from ipchain.foundation.trace import HoldingsShown, RegisterShown
from ipchain.node.broker.server import running_broker
from ipchain.rights.actions import Assign
from ipchain.scenario.loader import parse
from tests.support.node.node_network import NETWORK, NodeNetwork, mark

DAY = datetime.now(UTC).date()
SCENARIO = """\
ipchain: 1
title: A class is sold
offices: [EM]
parties: [aurora, borealis]
steps:
  - register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, nice_classes: [9, 30]}
  - assign: {right: aurora-mark, at_office: EM, from: aurora, to: borealis, part_of: [30]}
expect:
  - at_end: {right: aurora-mark/2, owner: borealis}
"""


@pytest.mark.slow
def test_an_office_reports_the_divisions_of_a_right(tmp_path):
    filing = replace(mark(1), right="aurora-mark", nice_classes=(9, 30))
    sale = Assign("aurora-mark", "aurora", "borealis", 1, 1, (30,), ())

    async def run_office(network):
        async with network.run_in_process("EM"), network.client("EM") as client:
            for reference, request in (("filing", filing), ("sale", sale)):
                await client.hand_in(DAY, reference, request)
                assert await client.read_filing(reference, wait_s=20)
            return await client.show_end(DAY)

    scenario, problems = parse(SCENARIO, "live")
    assert scenario is not None, problems
    with running_broker(tmp_path / "network", NETWORK, ("EM",)) as broker:
        events = asyncio.run(run_office(NodeNetwork(tmp_path, broker, scenario)))

    owners = {event.right: event.owners[0][0] for event in events if isinstance(event, RegisterShown)}
    assert owners == {"aurora-mark": "aurora", "aurora-mark/2": "borealis"}
    assert any(isinstance(event, HoldingsShown) for event in events)
