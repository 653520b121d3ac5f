"""Real offices behind slow links to their broker: how long does a burst of filings take, and is a leader replaced?

    python -m tests.campaigns.slow_lines --model pbft --kbit 1000 --filings 30 --bytes 20000

A proxy limits each direction of a link, and queues the rest as a router does. An office that does not lead submits the
filings. The least time is that in which a slow link carries them twice, as it would to a third office without flow
control: relayed, and in blocks. Exit code 1 if a filing does not become final at every office, or the leader of
Raft or PBFT changes.
"""

import argparse
import asyncio
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import AsyncExitStack, suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from ipchain.foundation.trace import EntryExecuted, LeaderChosen
from ipchain.node.control_client import connect
from ipchain.node.control_messages import Happened, Spoke, unpacked
from ipchain.node.local_network.state import require_state
from ipchain.node.task_group import run_until_one_ends
from ipchain.rights.actions import Register

SUSPICIONS = {"PreVote", "RequestVote", "ViewChange", "Timeout", "TurnTimeout"}
SEGMENT_BYTES = 1400


async def forward(reader, writer, bytes_per_s):
    free_at = 0
    while segment := await reader.read(SEGMENT_BYTES):
        # Oversleeping is made up for, so that a busy computer does not lower the rate.
        free_at = max(free_at, time.monotonic() - 0.02) + len(segment) / bytes_per_s
        await asyncio.sleep(free_at - time.monotonic())
        writer.write(segment)


async def slow_link(port, bytes_per_s, from_office, to_office):
    from_broker, to_broker = await asyncio.open_connection("127.0.0.1", port)
    with suppress(ConnectionError, asyncio.CancelledError):
        await run_until_one_ends(
            forward(from_office, to_broker, bytes_per_s), forward(from_broker, to_office, bytes_per_s)
        )
    to_office.close()
    to_broker.close()


async def run_burst(folder, options):
    """Return the leader changes, the calls for an election, the filings final everywhere, and the seconds taken."""
    state = require_state(folder / "network")
    port, sent, final = state.regions[0].port, Counter(), Counter()
    led_rounds = set()

    def count(office, notification):
        if isinstance(notification, Spoke):
            sent[notification.kind] += 1
        elif isinstance(notification, Happened):
            event = unpacked(notification.event)
            final[office] += isinstance(event, EntryExecuted)
            if isinstance(event, LeaderChosen):
                led_rounds.add(event.round)

    async with AsyncExitStack() as stack:
        proxy = await asyncio.start_server(partial(slow_link, port, options.kbit * 125), "127.0.0.1", 0)
        stack.callback(proxy.close)
        for office in state.offices:
            is_slow = options.slow == "all" or office in options.slow.split(",")
            has_other_python = options.python_at == "all" or office in options.python_at.split(",")
            python = options.python if has_other_python else sys.executable
            process = await asyncio.create_subprocess_exec(
                python, "-m", "ipchain", "node", office, "--consortium", "network/consortium.yaml", "--new",
                "--test-keys", "--broker", f"127.0.0.1:{proxy.sockets[0].getsockname()[1] if is_slow else port}",
                cwd=folder, stderr=None if options.verbose else subprocess.DEVNULL,
            )  # fmt: skip
            stack.push_async_callback(process.wait)
            stack.callback(process.kill)
        clients = [
            await stack.enter_async_context(
                connect(folder / "network/offices" / office / "data", partial(count, office), patience_s=120)
            )
            for office in state.offices
        ]
        for client in clients:
            await client.follow(messages=True)

        async def file(client, numbers):
            today, began = datetime.now(UTC).date(), time.monotonic()
            patents = [Register(f"p-{n}", "patent", "ann", "x" * options.bytes, (), (), "", (), "") for n in numbers]
            await asyncio.gather(*(client.hand_in(today, patent.right, patent) for patent in patents))
            while True:
                everywhere, took = min(final[office] for office in state.offices), time.monotonic() - began
                if everywhere >= numbers.stop or took > options.seconds:
                    return everywhere - numbers.start, took
                await asyncio.sleep(0.05)

        await file(clients[-1], range(1))  # the network has a leader
        leader = (await clients[-1].standing()).leader
        sent.clear()
        led_rounds.clear()
        filer = clients[-2] if leader == state.offices[-1] else clients[-1]
        done, took = await file(filer, range(1, options.filings + 1))
        if options.verbose:
            print(leader, dict(sent), dict(final))
        return len(led_rounds), sum(sent[kind] for kind in SUSPICIONS), done, took


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--model", default="raft")
    parser.add_argument("--slow", default="all", help="offices with a slow link, such as AU,RU")
    parser.add_argument("--kbit", type=int, default=256)
    parser.add_argument("--filings", type=int, default=300)
    parser.add_argument("--bytes", type=int, default=1000, help="of text in each filing")
    parser.add_argument("--seconds", type=int, default=150)
    parser.add_argument("--python", default=sys.executable, help="runs the offices; to compare versions")
    parser.add_argument("--python-at", default="all", help="the offices that --python runs, for a mixed network")
    parser.add_argument("--verbose", action="store_true")
    options = parser.parse_args()
    offices = "AU, JP, RU" if options.model in {"raft", "hub"} else "AU, GB, JP, RU"
    with tempfile.TemporaryDirectory() as name:
        Path(name, "slow.ipchain.yaml").write_text(
            f"ipchain: 1\ntitle: Slow links\noffices: [{offices}]\nconsensus: {options.model}\nduration: 10 min\n"
            "load: [{id: filings, register: {kind: patent}, rate: 1 / s}]\n"
        )
        network = [options.python, "-m", "ipchain", "network"]
        subprocess.run([*network, "up", "slow.ipchain.yaml"], cwd=name, check=True, stdout=subprocess.DEVNULL)
        try:
            leader_changes, calls, done, took = asyncio.run(run_burst(Path(name), options))
        finally:
            subprocess.run([*network, "down"], cwd=name, check=True, stdout=subprocess.DEVNULL)
    least_s = 2 * options.filings * options.bytes / (options.kbit * 125)
    print(
        f"{options.model}: {done} of {options.filings} filings final in {took:.1f} s, "
        f"{took / least_s:.2f} times the least of {least_s:.1f} s; "
        f"{leader_changes} leader changes, {calls} calls for an election"
    )
    has_fixed_leader = options.model in {"raft", "pbft"}
    return int(done < options.filings or (has_fixed_leader and leader_changes > 0))


if __name__ == "__main__":
    sys.exit(main())
