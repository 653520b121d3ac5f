"""An operator types each command that a message advises, in a network that is not in the default folder.

Advice on key files is run in `test_key_change_commands`, on a renewal in `test_repairs`, and on damaged deposits in
`test_deposit_checks`.
"""

import json
import shutil
import time
from datetime import timedelta

import pytest

from ipchain.node.broker import certificates
from ipchain.node.broker.expiry import RENEWAL_ADVICE
from ipchain.node.keys.consortium import encode_consortium
from ipchain.node.local_network.folder import build_test_consortium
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

    def files(self, right):
        return self.at("EM", "node file", "register", f"right={right}", "kind=design", "owner=ann")

    def waits_for_one_height(self):
        latest = time.monotonic() + PATIENCE_S
        while True:
            offices = json.loads(self.types("network", "status", *THERE, "--json"))["offices"]
            if len({one["height"] for one in offices.values()}) == 1:
                return
            assert time.monotonic() < latest
            time.sleep(0.05)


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


@pytest.mark.usefixtures("forked_offices")
def test_advice_on_a_certificate_a_law_and_a_deposit(operator):
    found_under_an_older_law(operator)
    operator.types("network", "up", SCENARIO, *THERE, "--offices")
    operator.files("lamp")
    operator.follows(operator.types("certify", home("EM"), "--right", "lamp"), "verify")

    (operator.cwd / "text").write_text("a recipe")
    deposit = ("EM", "contents deposit", "recipe", "text", "--by", "ann", "--to", "AU", "--out", "proof.json")
    shown = operator.follows(operator.at(*deposit, code=2), "node law")
    early = operator.at("EM", "node law", "--vote", "yes", code=2)
    proposed, _ = (operator.follows(one, "node law") for one in (shown, early))
    operator.waits_for_one_height()
    operator.follows(proposed, "node law", OFFICE="AU", ITS_FOLDER=home("AU"))
    operator.waits_for_one_height()
    operator.at(*deposit)
    operator.waits_for_one_height()

    read = ("AU", "contents read", "recipe", "--entered-by", "EM")
    operator.follows(operator.at(*read, code=1), "contents verify", FILE="proof.json")
    assert "a recipe" in operator.at(*read)
    shutil.copy(operator.cwd / CONSORTIUM, operator.cwd)
    operator.follows((operator.cwd / "proof.json").read_text().replace('"', "\n"), "contents verify", FILE="proof.json")
    operator.follows(operator.at("EM", "node file", "erase", code=2), "contents erase")
