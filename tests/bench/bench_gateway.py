"""Final filings a second over HTTP and over the control socket, and the time of a read among few and many rights.

    python -m tests.bench.bench_gateway --clients 32 160 --filings 2000 --rounds 5 --rights 100000 --block-ms 20

Three Raft offices. The two ways take turns in one run, and each client waits until its filing is final.
So few clients measure how many blocks a filing waits for, and many how much work it takes.
With the usual block interval of 1000 ms, both ways only wait for the next block.
"""

import argparse
import asyncio
import json
import re
import statistics
import tempfile
import time
from datetime import UTC, datetime
from itertools import count, islice
from pathlib import Path

from ipchain.node.control_client import RequestRefused
from tests.support.node.gateway_harness import API, TOKEN, gateway_of
from tests.support.node.node_network import mark, open_network

OFFICES = ("AU", "EM", "RU")
DAY = datetime.now(UTC).date()
NUMBERS = count()
XML = {"Accept": "application/xml"}


async def over_socket(network, numbers):
    async with network.client("EM") as client:
        for number in numbers:
            await client.hand_in(DAY, f"order-{number}", mark(number))
            assert (await client.read_filing(f"order-{number}", 30)).outcome == "final"


async def over_http(gateway, numbers):
    reader, writer = await asyncio.open_connection("127.0.0.1", gateway.port)
    for number in numbers:
        act = mark(number)
        body = json.dumps({name: getattr(act, name) for name in ("right", "kind", "owner", "words", "nice_classes")})
        writer.write(
            f"POST {API}/acts/register HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {TOKEN}\r\nPrefer: wait=30"
            f"\r\nIdempotency-Key: order-{number}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
        )
        length = re.search(rb"content-length: (\d+)", await reader.readuntil(b"\r\n\r\n"))
        assert json.loads(await reader.readexactly(int(length[1])))["state"] == "final"
    writer.close()


async def per_second(way, through, clients, filings):
    numbers, start = islice(NUMBERS, filings), time.perf_counter()
    await asyncio.gather(*(way(through, numbers) for _ in range(clients)))
    return filings / (time.perf_counter() - start)


async def fill(network, rights):
    """File until the ledger has so many rights."""

    async def one(client, number):
        while True:
            try:
                await client.hand_in(DAY, f"order-{number}", mark(number))
                if (entry := await client.read_filing(f"order-{number}", 30)) and entry.outcome == "final":
                    return
            except RequestRefused:
                await asyncio.sleep(1)

    async with network.client("EM") as client:
        last = 0
        while last < rights - 1:
            numbers = list(islice(NUMBERS, 250))
            await asyncio.gather(*(one(client, number) for number in numbers))
            last = numbers[-1]


def read_ms(gateway, rights):
    asked = {
        "one right": (f"{API}/rights/mark-{rights // 2}", {}),
        "one right as ST.96": (f"{API}/rights/mark-{rights // 2}", XML),
        "the first page": (f"{API}/rights", {}),
        "a late page": (f"{API}/rights?offset={rights - 400}", {}),
        "a late page as ST.96": (f"{API}/rights?offset={rights - 400}", XML),
        "the HTML page": ("/", {}),
        "a search on the HTML page": (f"/?q=mark-{rights - 1}", {}),
        "a search that finds nothing": (f"{API}/rights?q=nothing", {}),
    }
    took = {name: [] for name in asked}
    for _ in range(25):
        for name, (path, headers) in asked.items():
            start = time.perf_counter()
            assert gateway.ask("GET", path, None, headers).status == 200
            took[name].append(1000 * (time.perf_counter() - start))
    return {name: statistics.median(times) for name, times in took.items()}


def main(clients, filings, rounds, rights, block_ms):
    raft = f"{{model: raft, block_interval: {block_ms} ms}}"
    with tempfile.TemporaryDirectory() as scratch, open_network(Path(scratch), OFFICES, raft) as network:
        for office in OFFICES:
            network.start(office)
        with gateway_of(network, "EM", "--rate", 100_000) as gateway:
            asyncio.run(fill(network, 1000))
            few, ways = read_ms(gateway, 1000), ((over_socket, network), (over_http, gateway))
            for at_once in clients:
                rates = [[asyncio.run(per_second(*way, at_once, filings)) for way in ways] for _ in range(rounds)]
                socket, http = map(statistics.median, zip(*rates, strict=True))
                said = f"socket {socket:.0f}, HTTP {http:.0f}, {http / socket:.2f} of it"
                print(f"final filings a second, {at_once} clients: {said}", flush=True)
            if not rights:
                return
            asyncio.run(fill(network, rights))
            for name, many in read_ms(gateway, rights).items():
                print(f"{name}: {few[name]:.2f} ms among 1,000, {many:.2f} ms among {rights:,}, {many / few[name]:.2f}")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clients", type=int, nargs="+", default=[32, 160])
    for flag, default in {"filings": 2000, "rounds": 5, "rights": 100_000, "block-ms": 20}.items():
        parser.add_argument(f"--{flag}", type=int, default=default)
    main(**vars(parser.parse_args()))
