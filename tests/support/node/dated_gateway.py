"""Start offices behind a gateway, and file registrations through it."""

import asyncio
import io
import json
from contextlib import redirect_stdout
from datetime import date

from ipchain.cli.offices.filing import parse_action, submit_request
from tests.support.node.node_network import until


def file(network, office, words, on, reference=None, *, as_json=True):
    """The reply of `ipchain node file`."""
    verb, *details = words.split()
    with redirect_stdout(io.StringIO()) as output:
        action = parse_action(verb, tuple(details))
        submit_request(office, network.data(office), action, reference, date.fromisoformat(on), json=as_json)
    return json.loads(output.getvalue()) if as_json else output.getvalue()


def registration(name):
    return f"register right={name} kind=trade-mark owner=ann"


async def until_healthy(network):
    for office in network.offices:
        async with network.client(office) as client:

            async def is_ready(client=client):
                status = await client.standing()
                return status.may_vote and status.role not in {"", "asking"}

            await until(is_ready)


def start(network):
    for office in network.offices:
        network.start(office)
    asyncio.run(until_healthy(network))
