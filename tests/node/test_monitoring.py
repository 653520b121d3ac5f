"""What the health check, the metrics and the log of a running office say about its peers and its store."""

import asyncio
import json
import shutil
from contextlib import AsyncExitStack
from datetime import UTC, datetime

import pytest

from ipchain.node.control_client import RequestRefused
from ipchain.node.storage.backup_file import inspect_backup
from tests.support.node.node_network import mark, open_network, until

pytestmark = pytest.mark.slow

DAY = datetime.now(UTC).date()


def request(network, office, path):
    code, _, body = network.running[office].status_page.build_response(f"GET {path} HTTP/1.1\r\nHost: localhost\r\n")
    return code, body


def read_gauges(network, office):
    lines = (line.rpartition(" ") for line in request(network, office, "/metrics")[1].splitlines())
    return {name.removeprefix("ipchain_"): int(value) for name, _, value in lines if not name.startswith("#")}


def list_log_lines(network, office, reason):
    return [line for line in map(json.loads, network.lines[office]) if line["reason"] == reason]


async def wait_until(holds):
    async def check():
        return holds()

    await until(check)


async def wait_until_healthy(network, *offices):
    await wait_until(lambda: all(request(network, office, "/health")[0] == 200 for office in offices))


async def commit(network, office, number):
    async with network.client(office) as client:
        await client.hand_in(DAY, f"filing-{number}", mark(number))
        while (await client.read_filing(f"filing-{number}", 30)).outcome == "pending":
            pass


def test_the_loss_of_the_leader_shows_in_the_gauges_and_the_log(tmp_path):
    async def run(network):
        async with AsyncExitStack() as stack:
            for office in network.offices:
                await stack.enter_async_context(network.run_in_process(office))
            await wait_until_healthy(network, *network.offices)
            await commit(network, "EM", 1)
            leader = network.running["EM"].office.status.leader
            peer, other = (office for office in network.offices if office != leader)
            up, height = f'peer_up{{peer="{leader}"}}', f'peer_height{{peer="{leader}"}}'
            await wait_until(lambda: read_gauges(network, peer)[height] > 0)
            await wait_until(lambda: len(list_log_lines(network, peer, "peer-up")) >= 2)
            assert read_gauges(network, peer).items() >= {(up, 1), ("voters_up", 3), ("spare_voters", 1)}

            network.running[leader].stop()
            await wait_until(lambda: leader in [line["peer"] for line in list_log_lines(network, peer, "peer-lost")])
            assert read_gauges(network, peer).items() >= {(up, 0), ("voters_up", 2), ("spare_voters", 0)}
            await wait_until(lambda: sum(read_gauges(network, office)["is_leader"] for office in (peer, other)) == 1)
            await wait_until(
                lambda: {peer, other} & {line["leader"] for line in list_log_lines(network, peer, "leader-changed")}
            )

    with open_network(tmp_path, ("AU", "EM", "RU")) as network:
        asyncio.run(run(network))


def test_an_office_in_quarantine_does_not_count_for_the_quorum_of_a_healthy_office(tmp_path):
    async def run(network):
        async with AsyncExitStack() as stack:
            for office in ("EE", "EM"):
                await stack.enter_async_context(network.run_in_process(office))
            async with network.run_in_process("IT"):
                async with network.run_in_process("LT"):
                    await wait_until_healthy(network, *network.offices)
                    await commit(network, "LT", 1)
                (network.data("LT") / "safety.w").unlink()
                await stack.enter_async_context(network.run_in_process("LT"))
                await wait_until(lambda: network.running["LT"].build_status(0).freshness.is_current)
                await wait_until_healthy(network, "EM")

            await wait_until(lambda: not read_gauges(network, "EM")['peer_up{peer="IT"}'])
            gauges = read_gauges(network, "EM")
            assert gauges.items() >= {('peer_up{peer="LT"}', 1), ("voters_up", 2), ("spare_voters", -1)}
            assert request(network, "EM", "/health")[0] == 503
            assert network.running["EM"].build_status(0).freshness.reason == "no-quorum"

            async with network.run_in_process("IT"):
                await wait_until_healthy(network, "EM")

    with open_network(tmp_path, ("EE", "EM", "IT", "LT"), "pbft") as network:
        asyncio.run(run(network))


def test_an_office_whose_store_is_deleted_is_unhealthy_refuses_filings_and_can_still_be_backed_up(tmp_path):
    async def run(network):
        data = network.data("EM")
        async with network.run_in_process("EM"), network.client("EM") as client:
            await wait_until_healthy(network, "EM")
            await commit(network, "EM", 1)

            # A copy in its place is another file, and the file itself may return.
            (data / "safety.w").rename(tmp_path / "moved")
            shutil.copy(tmp_path / "moved", data / "safety.w")
            assert request(network, "EM", "/health")[0] == 503
            (tmp_path / "moved").rename(data / "safety.w")
            await commit(network, "EM", 2)
            assert request(network, "EM", "/health")[0] == 200

            for path in data.glob("ledger.db*"):
                path.unlink()
            code, body = request(network, "EM", "/health")
            assert (code, "ledger.db" in body, read_gauges(network, "EM")["store_present"]) == (503, True, 0)
            with pytest.raises(RequestRefused, match="deleted"):
                await client.hand_in(DAY, "unsafe", mark(3))
            await client.copy(tmp_path / "rescued.db")
            assert inspect_backup(tmp_path / "rescued.db").height == (await client.standing()).height

            shutil.rmtree(data)
            await wait_until(lambda: "safety.w" in str(list_log_lines(network, "EM", "store-missing")))
            assert request(network, "EM", "/health")[0] == 503

    with open_network(tmp_path, ("EM",)) as network:
        asyncio.run(run(network))
