"""Who comes in, on real Mosquitto and a real NATS server."""

import time

import pytest

from ipchain.node.broker import process
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.certificates import CertificateAuthority
from ipchain.node.broker.errors import BrokerProblem, ConnectFailed
from ipchain.node.broker.probe import SLOW_US, probe
from ipchain.node.broker.program import Make
from ipchain.node.broker.server import running_broker
from tests.support.node.broker_outsiders import OUTSIDERS
from tests.support.requirements import BROKERS, require


@pytest.fixture(scope="module", params=BROKERS)
def network(request, tmp_path_factory):
    """A secured broker with its folder."""
    require(request.param)
    folder = tmp_path_factory.mktemp("network")
    with running_broker(folder, "demo", ("EM", "RU"), secured=True, make=request.param) as broker:
        yield folder, broker


@pytest.mark.sampled(10)
@pytest.mark.parametrize("outsider", OUTSIDERS, ids=lambda outsider: outsider.__name__)
def test_an_outsider_is_refused_and_told_why(network, outsider, tmp_path):
    folder, broker = network

    with pytest.raises(ConnectFailed) as refusal:
        probe(broker.host, broker.port, "demo", "EM", outsider(folder, tmp_path))

    assert OUTSIDERS[outsider] in refusal.value.reason


def test_who_speaks_no_tls_is_refused(network):
    _, broker = network

    with pytest.raises(ConnectFailed, match="may ask for certificates"):
        probe(broker.host, broker.port, "demo", "EM", None)


def test_an_office_of_the_network_is_let_in(network):
    _, broker = network

    probe(broker.host, broker.port, "demo", "EM", broker.tls_for("EM"))


def test_an_office_does_not_talk_to_a_broker_of_another_network(network, tmp_path):
    _, broker = network
    CertificateAuthority.create(tmp_path / "authority", "demo").issue_for_office(tmp_path / "EM", "EM")

    with pytest.raises(ConnectFailed, match="it is another network's broker"):
        probe(broker.host, broker.port, "demo", "EM", Credentials(tmp_path / "EM"))


def test_a_key_that_others_can_read_is_not_used(network):
    folder, _ = network
    key = folder / "offices" / "RU" / "credentials" / "key.pem"
    key.chmod(0o640)
    try:
        with pytest.raises(BrokerProblem, match=r"can be read by others \(mode 0640\); run: chmod 600"):
            Credentials(key.parent).context()
    finally:
        key.chmod(0o600)


def test_every_private_key_is_for_its_owner_alone(network):
    folder, _ = network
    keys = sorted(folder.rglob("key.pem"))

    assert len(keys) == 5, "authority, broker, operator and two offices"
    assert {key.stat().st_mode & 0o777 for key in keys} == {0o600}


def test_an_office_that_the_broker_passes_nothing_on_for_is_told(network):
    """A wrong name of the network: one broker says no, the other says yes and stays silent."""
    _, broker = network

    with pytest.raises(ConnectFailed, match="forwards nothing for EM in other"):
        probe(broker.host, broker.port, "other", "EM", broker.tls_for("EM"), timeout_s=0.3)


@pytest.mark.slow
def test_a_broker_that_holds_small_packets_back_is_seen(tmp_path):
    """Only the planted fault is timed: a slow computer cannot make it faster."""
    mosquitto = require("mosquitto")
    with running_broker(tmp_path, "demo", ("EM",), make=Make.MOSQUITTO) as broker:
        broker.stop()
        configuration = tmp_path / "broker" / "mosquitto.conf"
        planted = configuration.read_text().replace("set_tcp_nodelay true", "set_tcp_nodelay false")
        configuration.write_text(planted)
        slow = process.start([mosquitto, "-c", configuration], tmp_path / "log")
        while " running" not in (tmp_path / "log").read_text():
            time.sleep(0.01)
        try:
            assert "set_tcp_nodelay false" in planted
            assert probe(broker.host, broker.port, "demo", "EM", None) > SLOW_US
        finally:
            process.end(slow)


@pytest.mark.slow
@pytest.mark.parametrize("lost", ["key.pem", "authority.pem", "revoked.pem"])
@pytest.mark.parametrize("harm", ["gone", "damaged"])
def test_a_damaged_authority_says_what_to_do(lost, harm, tmp_path):
    CertificateAuthority.create(tmp_path, "demo")
    if harm == "gone":
        (tmp_path / lost).unlink()
    else:
        (tmp_path / lost).write_bytes(b"-----BEGIN NONSENSE-----\n")

    with pytest.raises(BrokerProblem, match="restore it from a backup"):
        CertificateAuthority(tmp_path)
