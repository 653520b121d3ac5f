"""Clients file over HTTP and repeat on doubt, while the gateway and its office are killed in turns.

    python tests/campaign/gateway_kills.py --filings 2000 --clients 16 --kills 5

Every acknowledged filing must be on the ledger exactly once, and a follower must miss no block.
"""

import argparse
import random
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.client import HTTPException
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).parents[1] / "node"))

from gateway_harness import blocks_in, gateway_of, mark_named
from node_network import PATIENCE_S, open_network


class Seen(NamedTuple):
    """`acknowledged` is the first answer for each key, and `ledger` the blocks by another office."""

    acknowledged: dict
    followed: list
    ledger: list
    doubts: int


def play(folder, filings, clients, kills, model="raft", seed=0):
    offices = ("AU", "EM", "RU") if model in {"raft", "hub"} else ("AU", "EM", "JP", "RU")
    acknowledged, followed, doubts, is_over = {}, [], [], threading.Event()
    dice = random.Random(seed)

    def file(number):
        """Half of the clients leave with 202, and never ask again."""
        key, latest = f"order-{number}", time.monotonic() + PATIENCE_S
        while time.monotonic() < latest:
            with suppress(OSError, HTTPException):
                answer = gateway.file(key, "register", mark_named(f"mark-{number}"), wait_s=number % 2 * 5)
                if answer.status in {200, 202}:
                    acknowledged[key] = answer.json
                    return
                assert answer.status in {429, 503}, answer
            doubts.append(key)
            time.sleep(0.1)
        raise AssertionError(f"{key} was never acknowledged")

    def follow():
        while not is_over.is_set():
            last = {"Last-Event-ID": str(followed[-1]["height"] if followed else 0)}
            with suppress(OSError, HTTPException), gateway.stream(headers=last) as stream:
                for block in blocks_in(stream):
                    followed.append(block)  # noqa: PERF402 - the stream may break
            time.sleep(0.1)

    def wait_for(holds):
        latest = time.monotonic() + PATIENCE_S
        while not holds() and time.monotonic() < latest:
            time.sleep(0.005)

    with open_network(folder, offices, model) as network, ThreadPoolExecutor(clients) as pool:
        for office in offices:
            network.start(office)
        with gateway_of(network, "EM") as gateway, gateway_of(network, "RU") as witness:
            threading.Thread(target=follow, daemon=True).start()
            try:
                filed = pool.map(file, range(filings))
                victims = dice.sample(["gateway", "office"] * kills, 2 * kills)
                for turn, victim in enumerate(victims, 1):
                    due = turn * filings // (len(victims) + 1)
                    wait_for(lambda due=due: len(acknowledged) >= due)
                    network.kill(gateway.name if victim == "gateway" else "EM")
                    gateway.start() if victim == "gateway" else network.start("EM")
                list(filed)
                gateway.until_healthy()
                wait_for(lambda: gateway.get("/status").json["waiting"] == 0)
                height, ledger = gateway.get("/status").json["height"], []
                while len(ledger) < height:
                    ledger += witness.get(f"/blocks?from={len(ledger) + 1}", {"Prefer": "wait=5"}).json["items"]
                wait_for(lambda: len(followed) >= height)
            finally:
                is_over.set()
    return Seen(acknowledged, followed[:height], ledger[:height], len(doubts))


def faults(seen):
    entries = [one for block in seen.ledger for one in block["entries"] if one["state"] != "repeated"]
    counts, found = Counter(one["reference"] for one in entries), []
    for key, told in seen.acknowledged.items():
        if counts[key] != 1:
            found.append(f"{key} is entered {counts[key]} times")
        elif told["state"] != "pending" and told not in entries:
            found.append(f"{key} is not entered as it was told")
    found += [f"{one['reference']} is refused" for one in entries if one["state"] != "final"]
    return found + ["the follower has other blocks than the ledger"] * (seen.followed != seen.ledger)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name, default in {"filings": 2000, "clients": 16, "kills": 5, "model": "raft", "seed": 0}.items():
        parser.add_argument(f"--{name}", type=type(default), default=default)
    with tempfile.TemporaryDirectory() as scratch:
        result = play(Path(scratch), **vars(parser.parse_args()))
    wrong = faults(result)
    print(f"{len(result.acknowledged):,} acknowledged, {result.doubts:,} repeats on doubt, ", end="")
    print(f"{len(result.followed):,} of {len(result.ledger):,} blocks followed, {len(wrong)} faults", *wrong, sep="\n")
    sys.exit(bool(wrong))
