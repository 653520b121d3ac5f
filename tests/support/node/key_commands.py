"""Commands and filings for the tests of key changes at running offices."""

import asyncio
from datetime import UTC, datetime

from ipchain.node.control_client import connect
from ipchain.office.queries import RightQuery
from tests.support.node.forked_command import run_forked
from tests.support.node.node_network import PATIENCE_S, mark, until

DAY = datetime.now(UTC).date()


def typed(network, *words):
    """Run an ipchain command in the network's folder."""
    return run_forked(*words, cwd=network.folder, timeout=PATIENCE_S)


def rotate(network, office="EM", at="EM", *words, role="event"):
    """Replace a key through the control socket of a running office."""
    return typed(
        network, "node", "rotate", office, role, "--consortium", network.folder / "consortium.yaml",
        "--keys", network.folder / "keys" / office, "--at-window", network.data(at), "--test-keys", *words,
    )  # fmt: skip


def files(network, number, at="EM"):
    """The office enters a mark, and the network's first office has it."""
    asyncio.run(_filed(network, number, at))


async def _filed(network, number, at):
    async def is_there():
        async with connect(network.data(network.offices[0]), patience_s=PATIENCE_S) as first:
            return not (await first.ask(RightQuery(f"mark-{number}", DAY))).reason

    async with connect(network.data(at), patience_s=PATIENCE_S) as office:
        assert (await office.hand_in(DAY, f"request-{number}", mark(number))).is_in
    await until(is_there)
