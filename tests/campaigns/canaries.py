"""Enter secret texts (canaries) and search for them in six encodings. `make canaries` runs it.

    python -m tests.campaigns.canaries 50

Two networks run over a real broker:

- Separate nodes, with keys under a passphrase. A proxy records all broker traffic. The search covers that traffic, data
  folders, key files, recordings, logs and events. It looks for confidential texts, secret keys and passphrases.
- `ipchain run --transport mqtt`, with all its files and output.

As a positive control, a public word is entered beside each text and must be found in every place.
"""

import argparse
import asyncio
import os
import random
import socket
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, suppress
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.foundation.encoding import encode
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.broker.server import running_broker
from ipchain.node.control_client import connect
from ipchain.node.keys import build_consortium, make_keys, write_consortium
from ipchain.node.keys.key_file import MIN_COST
from ipchain.node.keys.key_store import open_key
from ipchain.office.confidential_request import confidential_request
from ipchain.office.queries import ContentsQuery, RightQuery
from ipchain.rights.actions import Register
from ipchain.scenario.loader import parse
from tests.support.node.searching import files_below, search

OFFICES = ("AU", "EM", "GB", "RU")
READERS = ("AU", "EM")
NETWORK = "canaries"
DAY = datetime.now(UTC).date()
PATIENCE_S = 120
VARIABLE = "CANARY_PASSPHRASE"

STORY = """\
ipchain: 1
title: Texts that nobody may find
seed: 1
offices: [{offices}]
consensus: {{model: raft, block_interval: 100 ms}}
duration: {seconds} s
network: {{profile: lan}}
parties:
  aurora: {{name: Aurora Foods (invented), home: AU}}
steps:
"""

STEP = """\
  - id: entry-{number}
    at: {at} ms
    register: {{right: right-{number}, kind: trade-mark, at_office: {office}, owner: aurora, words: {control}}}
    confidential: {{to: [AU, EM], text: "{text}"}}
"""


def drawn(count, kind):
    """Unique words with a non-ASCII letter, which programs tend to escape."""
    dice = random.Random(f"{kind}/{time.time_ns()}")
    return [f"{kind}-{dice.getrandbits(96):024x}-{'ö' if kind == 'text' else 'o'}-{number}" for number in range(count)]


class Tap:
    """A proxy that records every byte."""

    def __init__(self, port):
        self.kept = {"to the broker": bytearray(), "from the broker": bytearray()}
        self._server = port
        self._listening = socket.create_server(("127.0.0.1", 0))
        self.port = self._listening.getsockname()[1]
        threading.Thread(target=self._serve, daemon=True).start()

    def _serve(self):
        with suppress(OSError):  # closed
            while True:
                client, _ = self._listening.accept()
                threading.Thread(target=self._attend, args=(client,), daemon=True).start()

    def _attend(self, client):
        with client, suppress(OSError), socket.create_connection(("127.0.0.1", self._server)) as server:
            for end in (client, server):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            back = threading.Thread(target=_pass_on, args=(server, client, self.kept["from the broker"]), daemon=True)
            back.start()
            _pass_on(client, server, self.kept["to the broker"])
            back.join()

    def close(self):
        with suppress(OSError):
            self._listening.shutdown(socket.SHUT_RDWR)  # wakes the thread that waits for a connection
        self._listening.close()


def _pass_on(one, other, kept):
    with suppress(OSError):
        while passed := one.recv(65_536):
            kept += passed
            other.sendall(passed)
    for end in (one, other):
        with suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)


class Offices:
    """A network of offices with keys under a passphrase, each a process. What they leave lies below `folder`."""

    def __init__(self, folder, control):
        scenario, problems = parse(
            STORY.format(offices=", ".join(OFFICES), seconds=60).replace("steps:\n", ""), "canaries"
        )
        assert scenario is not None, problems
        # The log names this folder, so the control is found there too.
        self.folder = folder / control
        self.folder.mkdir()
        self.passphrases = dict(zip(OFFICES, drawn(len(OFFICES), "passphrase"), strict=True))
        self._processes = {}
        cards = {}
        for office, words in self.passphrases.items():
            cards[office] = make_keys(
                self.folder / "keys" / office, NETWORK, office, Secret(words.encode()), MIN_COST
            ).keys
        write_consortium(self.folder / "consortium.yaml", build_consortium(NETWORK, scenario, cards))

    def secrets(self):
        """Every secret key and passphrase, by name."""
        found = {f"passphrase of {office}": words.encode() for office, words in self.passphrases.items()}
        for office, words in self.passphrases.items():
            for role in KeyRole:
                key = open_key(self.folder / "keys" / office, NETWORK, office, role, Secret(words.encode()))
                found[f"{role.value} key of {office}"] = key.expose()
        return found

    def data(self, office):
        return self.folder / "data" / office

    def start(self, office, port):
        command = [
            sys.executable, "-m", "ipchain", "node", office, "--consortium", self.folder / "consortium.yaml",
            "--keys", self.folder / "keys" / office, "--data", self.data(office), "--record", self.folder / "lives",
            "--broker", f"mqtt://127.0.0.1:{port}", "--insecure-passphrase-env", VARIABLE,
            *(() if self.data(office).exists() else ("--new",)),
        ]  # fmt: skip
        environment = {**os.environ, VARIABLE: self.passphrases[office]}
        with (self.folder / f"{office}.log").open("ab") as log:
            self._processes[office] = subprocess.Popen(command, stdout=log, stderr=log, env=environment)

    def kill(self, office):
        self._processes[office].kill()
        self._processes[office].wait(PATIENCE_S)

    def end(self):
        for process in self._processes.values():
            process.terminate()
        for process in self._processes.values():
            process.wait(PATIENCE_S)


async def until(holds):
    """Poll until the condition holds or the time is up."""
    latest = time.monotonic() + PATIENCE_S
    while not await holds():
        assert time.monotonic() < latest, "it never came"
        await asyncio.sleep(0.05)


async def enter(offices, texts, controls, port):
    """Every text at some office; then one is killed and comes back. Returns what a reader read, and all events."""
    told = []
    for number, (text, control) in enumerate(zip(texts, controls, strict=True)):
        filing = Register(f"right-{number}", "trade-mark", "aurora", control, (30,), (), "", (), "")
        async with connect(offices.data(OFFICES[number % len(OFFICES)]), patience_s=PATIENCE_S) as office:
            said = await office.hand_in(DAY, f"entry-{number}", confidential_request(filing, READERS, text))
            assert said.is_in
    offices.kill("AU")
    offices.start("AU", port)
    async with connect(offices.data("AU"), told.append, patience_s=PATIENCE_S) as reader:
        await until(lambda: _has(reader, f"right-{len(texts) - 1}"))
        read = []
        for number in range(len(texts)):
            await until(lambda right=f"right-{number}": _has(reader, right))
            answer = await reader.ask(ContentsQuery(OFFICES[number % len(OFFICES)], f"entry-{number}"))
            read.append(answer.disclosed.opening.text if answer.disclosed else answer.reason)
        shown = await reader.show_end(DAY)
    return read, b"".join(encode(event) for event in shown) + b"".join(encode(one) for one in told)


async def _has(office, right):
    return not (await office.ask(RightQuery(right, DAY))).reason


def judged(contents, secrets, controls, read):
    """What is wrong: a secret that was found, a place without its control, a text that its reader could not read."""
    faults = [f"found: {hit.name}, {hit.encoding}, in {hit.place}" for hit in search(contents, secrets)]
    for group, words in controls.items():
        here = {place: content for place, content in contents.items() if group in place}
        there = {hit.name for hit in search(here, {word: word.encode() for word in words})}
        faults += [f"the search is blind: no {word} in {group}" for word in words if word not in there]
    return faults + [f"a reader could not read: {one}" for one in read]


def of_offices(count):
    """The problems found with separate nodes, and how much was searched."""
    texts, words = drawn(count, "text"), drawn(count, "control")
    (folder_word,) = drawn(1, "folder")
    with TemporaryDirectory(prefix="canaries-") as room, ExitStack() as ends:
        broker = ends.enter_context(running_broker(Path(room) / "broker", NETWORK, OFFICES))
        tap = Tap(broker.port)
        ends.callback(tap.close)
        offices = Offices(Path(room), folder_word)
        for office in OFFICES:
            offices.start(office, tap.port)
        try:
            read, events = asyncio.run(enter(offices, texts, words, tap.port))
        finally:
            offices.end()
        secrets = {f"text {number}": text.encode() for number, text in enumerate(texts)} | offices.secrets()
        contents = files_below(offices.folder, Path(room) / "broker")
        contents |= {f"tap/{way}": bytes(kept) for way, kept in tap.kept.items()} | {"events": events}
        controls = {
            **dict.fromkeys(("tap/to the broker", "tap/from the broker", "/lives/"), words),
            **{f"/data/{office}/": words for office in OFFICES},
            **{f"{office}.log": [folder_word] for office in OFFICES},
            "events": [f"right-{number}" for number in range(count)],
            "consortium.yaml": [NETWORK],
            "/keys/": [f"did:ipchain:{NETWORK}:{office}" for office in OFFICES],
        }
        unread = [text for text, said in zip(texts, read, strict=True) if said != text]
        return judged(contents, secrets, controls, unread), sum(map(len, contents.values())), len(secrets)


def of_a_run(count, transport="mqtt"):
    """The problems found with `ipchain run`, and how much was searched. The scenario file is excluded."""
    texts, words = drawn(count, "text"), drawn(count, "control")
    seconds = 8 + count // 5
    story = STORY.format(offices=", ".join(OFFICES), seconds=seconds)
    for number, (text, control) in enumerate(zip(texts, words, strict=True)):
        office = OFFICES[number % len(OFFICES)]
        story += STEP.format(number=number, at=1_000 + 100 * number, office=office, control=control, text=text)
    story += "expect:\n"
    story += "".join(f"  - confidential: {{of: entry-{number}, read_by: [AU, EM]}}\n" for number in range(count))
    with TemporaryDirectory(prefix="canaries-") as room:
        file = Path(room) / "story.ipchain.yaml"
        file.write_text(story, encoding="utf-8")
        said = subprocess.run(
            [sys.executable, "-m", "ipchain", "run", file, "--transport", transport, "--runs", Path(room) / "runs",
             "--trace", "all", "-v"],
            capture_output=True, check=False,
        )  # fmt: skip
        contents = files_below(Path(room) / "runs") | {"said": said.stdout + said.stderr}
    secrets = {f"text {number}": text.encode() for number, text in enumerate(texts)}
    places = ("events.jsonl", "/ledger/", "scenario.yaml", "scenario.resolved.yaml", "report.html")
    controls = {**dict.fromkeys(places, words), "said": ["canaries"]}
    # 3: the computer was too late to judge by time, which hides nothing.
    unread = [] if said.returncode in {0, 3} else [f"exit {said.returncode}: {said.stdout.decode()[-2_000:]}"]
    return judged(contents, secrets, controls, unread), sum(map(len, contents.values())), len(secrets)


def main():
    """0 when no canary was found, and every control."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("texts", type=int, nargs="?", default=50)
    count = parser.parse_args().texts
    failed = False
    for name, play in (("offices of their own", of_offices), ("a run", of_a_run)):
        began = time.monotonic()
        faults, size, secrets = play(count)
        failed = failed or bool(faults)
        print(f"{name}: {secrets} secrets, {size:,} bytes, {time.monotonic() - began:.0f} s: {len(faults)} faults")
        for fault in faults[:20]:
            print(f"  {fault}")
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
