"""Power cuts after which three real offices start before their broker can be reached.

    python -m tests.campaigns.broker_outages 50

A round kills the offices and Mosquitto, cuts the way to the broker, starts the offices, and restores the way once all
have failed to connect. Then a filing at each office must become final at all, and so must every filing that was
acknowledged before a kill.

The script moves itself into network and mount namespaces of its own, so no packet or name query leaves it. Offices are
forked, which saves their imports. It needs Linux with `unshare` and `ip`.
"""

import argparse
import asyncio
import multiprocessing
import os
import subprocess
import sys
import tempfile
import time
from contextlib import AsyncExitStack, chdir
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from statistics import median

if __name__ == "__main__" and "--isolated" not in sys.argv:
    os.execvp("unshare", ["unshare", "-rnm", sys.executable, *sys.argv, "--isolated"])

import ipchain.cli.offices.node  # noqa: F401 - once, before the forks
from ipchain.cli.app import main as command
from ipchain.identity.secret import Secret
from ipchain.node.broker.plan import BrokerPlan
from ipchain.node.broker.program import Make, find_program
from ipchain.node.broker.server import RunningBroker, issue_credentials
from ipchain.node.control_client import connect
from ipchain.node.keys import build_consortium, make_keys, write_consortium
from ipchain.node.keys.key_file import MIN_COST
from ipchain.rights.actions import Register
from ipchain.scenario.loader import load

OFFICES = ("AU", "EM", "RU")
NAME, ADDRESS, PORT = "broker.invalid", "192.0.2.1", 8883
PASSPHRASE = "correct horse battery staple"
TIMEOUT_S = 120
RESOLVE, ASSIGN = f"echo {ADDRESS} {NAME} > hosts", f"ip address add {ADDRESS}/32 dev lo"
UNASSIGN = ASSIGN.replace(" add ", " del ")
OUTAGES = (
    # What the log must name, the command that causes it, and the one that ends it.
    ("Network is unreachable", f"{UNASSIGN}; ip link set lo down", f"ip link set lo up; {ASSIGN}"),
    ("does not resolve", ": > hosts; ip link set lo down", f"ip link set lo up; {RESOLVE}"),
    ("No route to host", f"{UNASSIGN}; ip route add unreachable {ADDRESS}", f"ip route del {ADDRESS}; {ASSIGN}"),
    ("nothing listens", ":", ":"),
    ("no answer", "tc qdisc add dev lo root pfifo limit 0", "tc qdisc del dev lo root"),
)


def shell(commands):
    subprocess.run(["/bin/sh", "-ec", f"PATH=$PATH:/usr/sbin:/sbin; {commands}"], check=True)


def home(office):
    return Path("network/offices") / office


def run_office(office):
    with Path(f"{office}.log").open("a") as log:
        os.dup2(log.fileno(), sys.stderr.fileno())
    os.environ["PASSPHRASE"] = PASSPHRASE
    new = [] if (home(office) / "data").exists() else ["--new"]
    options = f"--consortium consortium.yaml --broker {NAME}:{PORT} --insecure-passphrase-env PASSPHRASE"
    sys.exit(command(["node", office, *options.split(), *new]))


def wait_for_log(office, process, text):
    deadline = time.monotonic() + TIMEOUT_S
    while text not in (log := Path(f"{office}.log").read_text()):
        assert process.is_alive(), log
        assert time.monotonic() < deadline, log
        time.sleep(0.05)


async def file_and_verify(acknowledged):
    """Returns the seconds until a new filing of every office was final at every office."""
    began, today = time.monotonic(), datetime.now(UTC).date()
    async with asyncio.timeout(TIMEOUT_S), AsyncExitStack() as stack:
        clients = [await stack.enter_async_context(connect(home(one) / "data", patience_s=30)) for one in OFFICES]

        async def file_everywhere():
            for client in clients:
                right = f"mark-{len(acknowledged)}"
                mark = Register(right, "trade-mark", "ann", "", (), (), "", (), "")
                assert (await client.hand_in(today, right, mark)).is_in
                acknowledged.append(right)

        async def until_final(rights):
            for client in clients:
                for right in rights:
                    while (await client.read(right, today)).view is None:  # noqa: ASYNC110 - another process
                        await asyncio.sleep(0.1)

        await file_everywhere()
        await until_final(acknowledged[-len(OFFICES) :])
        took = time.monotonic() - began
        await until_final(acknowledged)
        verified = len(acknowledged)
        await file_everywhere()  # the next power cut comes before these are final
        return took, verified


def play(rounds, longest_outage_s):
    shell(f"{RESOLVE}; mount --bind hosts /etc/hosts; ip link set lo up; {ASSIGN}")
    shell("printf 'passwd: files\\nhosts: files\\n' > nsswitch; mount --bind nsswitch /etc/nsswitch.conf")
    secret = Secret(PASSPHRASE.encode())
    members = {one: make_keys(home(one) / "keys", "pacific", one, secret, MIN_COST).keys for one in OFFICES}
    write_consortium(Path("consortium.yaml"), build_consortium("pacific", load("cable-cut"), members))
    plan = BrokerPlan("pacific", OFFICES, ADDRESS)
    issue_credentials(Path("network"), plan, NAME)
    broker, acknowledged = RunningBroker(find_program(Make.MOSQUITTO), plan, Path("network"), PORT), []
    for number in range(rounds):
        cause, cut, restore = OUTAGES[number % len(OUTAGES)]
        shell(cut)
        offices = {one: multiprocessing.get_context("fork").Process(target=run_office, args=(one,)) for one in OFFICES}
        for office, process in offices.items():
            Path(f"{office}.log").write_text("")
            process.start()
        try:
            for office, process in offices.items():
                wait_for_log(office, process, cause)
            time.sleep(Random(number).uniform(0, longest_outage_s))
            shell(restore)
            broker.start()
            took, verified = asyncio.run(file_and_verify(acknowledged))
        finally:
            for process in offices.values():
                process.kill()
                process.join()
            broker.kill()
        print(f"{cause}: all heard after {took:.1f} s; {verified} filings verified", flush=True)
        yield took


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rounds", type=int)
    parser.add_argument("--outage", type=float, default=5, help="the longest further wait for the broker, in seconds")
    parser.add_argument("--within", type=float, default=10, help="seconds in which every office must be heard")
    parser.add_argument("--isolated", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    assert not subprocess.getoutput("PATH=$PATH:/usr/sbin:/sbin ip -o address"), "not in a new network namespace"
    os.environ["LOGNAME"] = "root"  # Mosquitto must not switch to a user that the namespace lacks
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        times = list(play(options.rounds, options.outage))
    print(f"{len(times)} outages, none lost a filing; heard after {median(times):.1f} s, at most {max(times):.1f} s")
    return int(max(times) > options.within)


if __name__ == "__main__":
    sys.exit(main())
