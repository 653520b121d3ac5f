"""Run this version and an earlier one in one network, through a rolling upgrade and a change of law.

    python tests/campaign/two_versions.py CHECKOUT [--models raft pbft]

The other version must be one without editions of the law, such as the first release. Needs Mosquitto. For each model:

1. On the other version's consortium file, both versions reach the same block after filings that the new law would
   judge differently.
2. New law cannot be proposed while the other version runs, nor while that office is down. They still agree.
3. After its upgrade the law is adopted. The other version then ends on that store and on a new consortium file.
4. On a snapshot from before the upgrade, the other version is in quarantine and cut off, and holds no different block.
"""

import argparse
import asyncio
import io
import os
import shutil
import subprocess
import sys
import time
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.cli.app import main
from ipchain.consensus.catalogue import MODELS
from ipchain.node.broker.server import running_broker
from ipchain.node.control_client import connect

OFFICES = ("EM", "JP", "PL", "US")
TIMEOUT_S = 120


def command(words, exit_code=0):
    output = io.StringIO()
    with redirect_stdout(output), redirect_stderr(output):
        code = main(words.split())
    assert code == exit_code, (words, output.getvalue())
    return output.getvalue()


def at(office, verb, words, exit_code=0):
    return command(f"node {verb} {office} {words}", exit_code)


def ask(office, question):
    async def exchange():
        async with connect(Path("network/offices", office, "data"), patience_s=TIMEOUT_S) as client:
            return await getattr(client, question)()

    return asyncio.run(exchange())


def until(holds, what):
    deadline = time.monotonic() + TIMEOUT_S
    while not holds():
        assert time.monotonic() < deadline, what
        time.sleep(0.2)


def agree(offices=OFFICES):
    until(lambda: len({ask(office, "standing").head for office in offices}) == 1, f"{offices} do not agree")


def upgrade(other, start, stop):
    for office in OFFICES:
        start(office, other if office == "US" else None)
    agree()
    at("PL", "file", "register right=chair kind=design owner=ann")
    for owner in ("ann", "bob"):
        at("JP", "file", f"register right={owner} kind=trade-mark owner={owner} words=NOVA nice_classes=9")
    at("US", "file", "register right=mark kind=trade-mark owner=ann")
    agree()
    assert "US runs a version" in at("EM", "law", "--propose", 4)

    stop("US")
    until(lambda: "US" not in ask("EM", "law").editions, "US is not seen to be down")
    assert "US is down" in at("EM", "law", "--propose", 4)
    data = Path("network/offices/US/data")
    shutil.copytree(data, "snapshot")
    start("US", other)
    at("PL", "file", "register right=stool kind=design owner=ann")
    agree()

    stop("US")
    start("US", None)
    for office in OFFICES[:3]:
        until(lambda office=office: ask(office, "law").editions.get("US"), "US is not seen to be upgraded")
        at(office, "law", "--propose")
    since = ask("PL", "law").since
    at("US", "file", "register right=lamp kind=trade-mark owner=ann")
    at("PL", "file", "register right=table kind=design owner=ann")
    assert "challenged" in at("PL", "file", "oppose right=table by=bob")
    agree()
    stop("US")
    assert start("US", other).wait(TIMEOUT_S) != 0
    assert "replays-to-the-recorded-state" in Path("US.log").read_text()
    command("network up mixed.ipchain.yaml --no-start --port 8883 --folder new")
    assert start("US", other, "new").wait(TIMEOUT_S) == 2
    assert "unknown key 'law'" in Path("US.log").read_text()

    shutil.copy(data / "life", "snapshot")  # with a lower start number, no peer would even read its frames
    shutil.rmtree(data)
    Path("snapshot").rename(data)
    start("US", other)
    until(lambda: "peer-outdated" in Path("EM.log").read_text(), "US is not reported")
    until(lambda: not ask("US", "standing").may_vote, "US is not in quarantine")
    time.sleep(3)
    assert ask("US", "standing").height < since - 1, "US executed the decision"


def started(checkout, words, **options):
    """The command of this version, or of the one in `checkout`."""
    environment = os.environ | ({"PYTHONPATH": str(checkout)} if checkout else {})
    return subprocess.Popen([sys.executable, "-m", "ipchain", *words.split()], env=environment, **options)


def play(other, model):
    Path("mixed.ipchain.yaml").write_text(
        f"ipchain: 1\ntitle: Mixed\nduration: 1 min\noffices: [EM, JP, PL, US]\nconsensus: {model}\n"
    )
    assert not started(other, "network up mixed.ipchain.yaml --no-start --port 8883", stdout=subprocess.DEVNULL).wait()
    nodes = {}

    def start(office, checkout, folder="network"):
        new = "" if Path("network/offices", office, "data").exists() else "--new"
        words = f"node {office} --consortium {folder}/consortium.yaml --broker {broker.address} --test-keys {new}"
        with Path(f"{office}.log").open("w") as log:
            nodes[office] = started(checkout, words, stdout=log, stderr=log)
        return nodes[office]

    def stop(office):
        nodes[office].terminate()
        nodes[office].wait(TIMEOUT_S)

    with running_broker(Path("broker"), "mixed", OFFICES) as broker:
        try:
            upgrade(other, start, stop)
        except BaseException:
            print(*(log.read_text()[-1000:] for log in Path().glob("*.log")), sep="\n")
            raise
        finally:
            for office in nodes:
                stop(office)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", type=Path, help="a checkout of the other version")
    parser.add_argument("--models", nargs="+", choices=list(MODELS), default=list(MODELS))
    asked = parser.parse_args()
    checkout = asked.checkout.absolute()
    for model in asked.models:
        with TemporaryDirectory() as folder, chdir(folder):
            play(checkout, model)
        print(f"{model}: all four steps hold", flush=True)
