"""An operator types each command that a message advises, in a network that is not in the default folder.

Advice on key files is run in `test_key_change_commands`, on a renewal in `test_repairs`, and on damaged deposits in
`test_deposit_checks`.
"""

import asyncio
import json
import shutil
import time
from datetime import timedelta

import pytest

from ipchain.node.broker import certificates, process
from ipchain.node.broker.expiry import RENEWAL_ADVICE
from ipchain.node.keys.consortium import encode_consortium
from ipchain.node.local_network.folder import build_test_consortium
from ipchain.node.local_network.state import read_state
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.stored import load_stored
from tests.support.cli.commands import TWO_OFFICES, ipchain, write
from tests.support.node.forked_command import Forked
from tests.support.node.node_network import PATIENCE_S
from tests.support.node.printed_advice import advised

pytestmark = pytest.mark.slow

FOLDER = "our network"
THERE = ("--folder", FOLDER)
CONSORTIUM = f"{FOLDER}/consortium.yaml"
SCENARIO = "pair.ipchain.yaml"


def home(office):
    return f"{FOLDER}/offices/{office}"


class Operator:
    def __init__(self, cwd):
        self.cwd = cwd

    def types(self, *words, code=0):
        said = ipchain(*words, cwd=self.cwd)
        assert said.code == code, (words, said)
        return said.all

    def at(self, office, command, *words, code=0):
        return self.types(*command.split(), office, *words, "--folder", home(office), code=code)

    def follows(self, message, start, code=0, **placeholders):
        return self.types(*advised(message, start, **placeholders), code=code)

    def files(self, right, code=0):
        return self.at("EM", "node file", "register", f"right={right}", "kind=design", "owner=ann", code=code)

    def kills(self, name):
        process.end(read_state(self.cwd / FOLDER).processes[name])

    def common_height(self):
        latest = time.monotonic() + PATIENCE_S
        while True:
            offices = json.loads(self.types("network", "status", *THERE, "--json"))["offices"]
            if len(heights := {one["height"] for one in offices.values()}) == 1:
                return heights.pop()
            assert time.monotonic() < latest


@pytest.fixture
def operator(tmp_path):
    pair = TWO_OFFICES.replace("model: raft", "model: raft\n  block_interval: 20 ms")
    write(tmp_path, pair=pair)
    yield Operator(tmp_path)
    for state in tmp_path.glob("*/network.json"):
        ipchain("network", "down", "--folder", state.parent, cwd=tmp_path)


def test_advice_on_the_broker_and_its_certificates(operator, monkeypatch):
    missing = [operator.types("network", verb, *THERE, code=2) for verb in ("status", "up")]
    with monkeypatch.context() as patch:
        patch.setattr(certificates, "CERTIFICATE_LIFETIME", timedelta(days=1))
        up, _ = (operator.follows(one, "network up", SCENARIO=SCENARIO) for one in missing)
    operator.follows(operator.follows(up, "network status", code=1), "network renew")  # no office runs yet
    assert "warning" not in operator.follows(up, "network status", code=1)

    certificates.CertificateAuthority(operator.cwd / FOLDER / "authority").revoke(
        "EM"
    )  # a revocation that was interrupted
    operator.follows(operator.types("network", "renew", *THERE, code=4), "network revoke")
    operator.follows(RENEWAL_ADVICE, "network renew", NETWORK=FOLDER)

    for change in (("--no-start",), ("--address", "localhost")):
        operator.follows(operator.types("network", "up", *THERE, *change, code=2), "network down")
        operator.follows(operator.follows(up, "network status", code=1), "network up")
    with (operator.cwd / "log").open("wb") as log:
        offices = [
            Forked(*advised(up, f"node {one}"), cwd=operator.cwd, stdout=log, stderr=log) for one in ("AU", "EM")
        ]
    try:
        latest = time.monotonic() + PATIENCE_S
        while (operator.cwd / "log").read_text().count('"connected"') < 2:
            assert time.monotonic() < latest
            time.sleep(0.05)
        operator.files("lamp")
    finally:
        for one in offices:
            one.kill()
            one.wait(PATIENCE_S)


def found_under_an_older_law(operator):
    """Write the consortium file that an earlier release would have left."""
    text = (operator.cwd / SCENARIO).read_bytes() + b"law: 2026-12\n"
    consortium = build_test_consortium(operator.cwd / FOLDER, "pair", load_stored(ScenarioText("pair", "pair", text)))
    (operator.cwd / CONSORTIUM).write_bytes(encode_consortium(consortium))


def test_advice_to_the_operator_of_running_offices(operator, monkeypatch):
    found_under_an_older_law(operator)
    up = operator.types("network", "up", SCENARIO, *THERE, "--gateways")
    operator.files("lamp")
    operator.follows(operator.types("certify", home("EM"), "--right", "lamp"), "verify")
    adopt_a_law_and_pass_a_deposit_on(operator)
    go_on_after_an_outage(operator, monkeypatch)
    operator.at("AU", "node backup", "AU.db")
    height = operator.common_height()
    down = operator.follows(up, "network down")
    replace_a_lost_store(operator, height)
    assert "Gateway of AU: http" in operator.follows(down, "network up")
    operator.files("after-the-loss")

    at_em = ("--consortium", CONSORTIUM, "--at-window", f"{home('EM')}/data", "--test-keys")
    said = operator.types("node", "revoke", "AU", "event", *at_em)
    operator.follows(said, "node agree", OFFICE="EM", ITS_KEYS=f"{home('EM')}/keys", ITS_DATA=f"{home('EM')}/data")
    operator.follows(said, "node enter")


def adopt_a_law_and_pass_a_deposit_on(operator):
    (operator.cwd / "text").write_text("a recipe")
    deposit = ("EM", "contents deposit", "recipe", "text", "--by", "ann", "--to", "AU", "--out", "proof.json")
    shown = operator.follows(operator.at(*deposit, code=2), "node law")
    early = operator.at("EM", "node law", "--vote", "yes", code=2)
    proposed, _ = (operator.follows(one, "node law") for one in (shown, early))
    operator.common_height()
    operator.follows(proposed, "node law", OFFICE="AU", ITS_FOLDER=home("AU"))
    operator.common_height()
    operator.at(*deposit)
    operator.common_height()

    read = ("AU", "contents read", "recipe", "--entered-by", "EM")
    operator.follows(operator.at(*read, code=1), "contents verify", FILE="proof.json")
    assert "a recipe" in operator.at(*read)
    shutil.copy(operator.cwd / CONSORTIUM, operator.cwd)
    operator.follows((operator.cwd / "proof.json").read_text().replace('"', "\n"), "contents verify", FILE="proof.json")
    operator.follows(operator.at("EM", "node file", "erase", code=2), "contents erase")


def go_on_after_an_outage(operator, monkeypatch):
    operator.kills("AU")
    operator.kills("gateway-AU")
    places = ("--consortium", CONSORTIUM, "--keys", f"{home('EM')}/keys", "--at-window", f"{home('EM')}/data")
    with monkeypatch.context() as patch:
        patch.setattr("ipchain.cli.offices.network.TIMEOUT_S", 0)
        for module in ("filing", "key_changes"):
            patch.setattr(f"ipchain.cli.offices.{module}.wait_until_set_or_gone", lambda *_: asyncio.sleep(0))
        filed = operator.files("meanwhile", code=3)
        pending = operator.types("node", "rotate", "EM", "event", *places, "--test-keys", code=3)
        status, _ = (operator.follows(one, "network status", code=1) for one in (filed, pending))
    operator.follows(status, "network up")
    operator.follows(pending, "node enter")


def replace_a_lost_store(operator, height):
    shutil.rmtree(data := operator.cwd / home("AU") / "data")
    restored = operator.at("AU", "node restore", "AU.db", "--consortium", CONSORTIUM)
    rotated = operator.follows(restored, "node rotate", FOLDER=f"{home('AU')}/keys")
    operator.follows(rotated, "consortium renew", CONSORTIUM=CONSORTIUM, BLOCK=height)
    shutil.rmtree(data)
