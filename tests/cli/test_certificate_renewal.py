"""TLS certificates with real brokers: the warning, `ipchain network renew`, and the cause of a refusal."""

import json
import shutil
from datetime import UTC, datetime, timedelta

import pytest

from ipchain.node.broker import certificates
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.errors import BrokerUnreachable, ConnectFailed
from ipchain.node.broker.expiry import read_expiry
from ipchain.node.broker.probe import ProbeConnection, probe
from ipchain.node.local_network.state import read_state
from tests.support.cli.commands import ONE_OFFICE, TWO_OFFICES, ipchain, write
from tests.support.requirements import require
from tests.support.wording.sentences import mentions

pytestmark = pytest.mark.slow

EM = "network/offices/EM/credentials"
NO_START = ("--no-start", "--port", "18883")


@pytest.fixture(params=["mosquitto", "nats"])
def program(request):
    require(request.param)
    return request.param


@pytest.fixture
def network(tmp_path):
    write(tmp_path, small=TWO_OFFICES)
    yield lambda *arguments: ipchain("network", *arguments, cwd=tmp_path)
    ipchain("network", "down", cwd=tmp_path)


def up(network, *arguments, **lifetimes):
    with pytest.MonkeyPatch.context() as patch:
        for name, lasts in lifetimes.items():
            patch.setattr(certificates, name, lasts)
        return network("up", "small.ipchain.yaml", *arguments)


def port_of(folder):
    return read_state(folder / "network").regions[0].port


def connect(folder, credentials=EM, host="127.0.0.1", office="EM"):
    probe(host, port_of(folder), "small", office, Credentials(folder / credentials))


@pytest.mark.parametrize(("days", "warns"), [(61, False), (60, True)])
@pytest.mark.usefixtures("forked_offices")
def test_the_warning_begins_sixty_days_ahead(network, tmp_path, days, warns):
    write(tmp_path, small=ONE_OFFICE)
    up(network, "--offices", CERTIFICATE_LIFETIME=timedelta(days=days))
    status = network("status", "--quiet")

    assert (status.code, "ipchain network renew" in status.out) == (0, warns)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("ending", ["CERTIFICATE_LIFETIME", "AUTHORITY_LIFETIME"])
def test_renewal_breaks_no_connection_and_revocation_covers_old_and_new(network, tmp_path, program, ending):
    up(network, "--program", program, **{ending: timedelta(days=10)})
    assert json.loads(network("status", "--json").out)["warnings"]
    shutil.copytree(tmp_path / EM, tmp_path / "old")
    with ProbeConnection("127.0.0.1", port_of(tmp_path), Credentials(tmp_path / EM)) as connection:
        connection.subscribe("small/to/EM/EM")
        renewed = network("renew")
        assert (renewed.code, "broker uses" in renewed.out) == (0, True), renewed
        connection.publish("small/to/EM/EM", b"still here")
        assert connection.receive()[1] == b"still here"

    assert json.loads(network("status", "--json").out)["warnings"] == []
    assert (read_expiry(tmp_path / EM).at - datetime.now(UTC)).days == 824
    assert (tmp_path / EM / "key.pem").read_bytes() == (tmp_path / "old/key.pem").read_bytes()
    shutil.copytree(tmp_path / EM, tmp_path / "new")
    for credentials in ("old", "new"):
        connect(tmp_path, credentials)
    assert network("revoke", "EM").code == network("renew").code == 0
    connect(tmp_path)
    for credentials in ("old", "new"):
        with pytest.raises(ConnectFailed, match=r"revoked|does not know"):
            connect(tmp_path, credentials)


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("ending", ["CERTIFICATE_LIFETIME", "AUTHORITY_LIFETIME"])
@pytest.mark.usefixtures("forked_offices")
def test_expired_certificates_are_named_and_can_still_be_renewed(network, tmp_path, program, ending):
    write(tmp_path, small=ONE_OFFICE)
    up(network, "--program", program, **{ending: timedelta(minutes=-1)})
    with pytest.raises(BrokerUnreachable, match=r"certificates expired on .* 'ipchain network renew --folder"):
        connect(tmp_path)
    assert "expired" in json.loads(network("status", "--json").out)["brokers"][0]["reason"]

    assert network("renew").code == network("up", "--offices").code == 0
    assert network("status").code == 0


def test_bridged_brokers_find_each_other_with_renewed_certificates(network, tmp_path):
    require("mosquitto")
    up(network, "--region", "AU", "--program", "mosquitto", CERTIFICATE_LIFETIME=timedelta(minutes=-1))
    assert network("renew").code == 0
    far = read_state(tmp_path / "network").get_office_broker_address("AU")
    with (
        ProbeConnection(far.host, far.port, Credentials(tmp_path / EM.replace("EM", "AU"))) as au,
        ProbeConnection(far.host, port_of(tmp_path), Credentials(tmp_path / EM)) as em,
    ):
        au.subscribe("small/from/EM/all")
        em.subscribe("small/from/AU/all")
        assert reaches(em, "EM", au)
        assert reaches(au, "AU", em)


def reaches(sender, office, receiver):
    receiver.set_timeout(0.2)
    for _ in range(100):
        sender.publish(f"small/from/{office}/all", b"hello")
        try:
            return receiver.receive()[1] == b"hello"
        except TimeoutError:
            continue
    return False


def test_a_clock_that_is_behind_is_named_and_waited_for(network, tmp_path, program):
    up(network, "--program", program, _CLOCK_SKEW=timedelta(days=-1))
    with pytest.raises(BrokerUnreachable, match=r"not valid yet.*set the clock"):
        connect(tmp_path)


def test_certificates_made_under_a_clock_that_was_ahead_work_after_a_renewal(network, tmp_path, program):
    up(network, "--program", program, _CLOCK_SKEW=timedelta(days=-30))

    assert network("renew").code == 0
    connect(tmp_path)


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("home", ["broker", "operator"])
def test_a_renewal_whose_result_would_not_work_fails_and_names_the_folder(network, tmp_path, program, home):
    up(network, "--program", program)
    (key,) = (path for path in (tmp_path / "network").rglob("key.pem") if home in path.parts[-3:])
    key.write_bytes((tmp_path / "network/authority/key.pem").read_bytes())

    renewal = network("renew")

    assert renewal.code != 0
    assert mentions(renewal.err, "certificate", home, "fit", "key.pem")
    assert "Renewed" not in renewal.out


@pytest.mark.parametrize("command", [["renew"], ["revoke", "EM"]])
@pytest.mark.parametrize("copy", ["old copy", "another network"])
def test_an_authority_that_would_undo_the_network_changes_nothing(network, tmp_path, command, copy):
    up(network, *NO_START)
    authority, kept = tmp_path / "network/authority", tmp_path / "kept"
    if copy == "old copy":
        shutil.copytree(authority, kept)
        assert network("revoke", "EM").code == 0
    else:
        certificates.CertificateAuthority.create(kept, "small")
    shutil.rmtree(authority)
    kept.rename(authority)
    before = {path: path.read_bytes() for path in tmp_path.rglob("*.pem")}

    refused = network(*command)

    assert refused.code != 0
    assert copy in " ".join(refused.err.split())
    assert {path: path.read_bytes() for path in before} == before


def test_a_revocation_under_an_authority_that_is_not_valid_yet_asks_for_a_renewal(network):
    up(network, *NO_START, _CLOCK_SKEW=timedelta(days=-30))

    assert "not valid today" in " ".join(network("revoke", "EM").err.split())
    assert [network(*command).code for command in (["renew"], ["revoke", "EM"])] == [0, 0]


def test_an_interrupted_revocation_is_not_undone_by_a_renewal(network, tmp_path):
    up(network, *NO_START)
    certificates.CertificateAuthority(tmp_path / "network/authority").revoke("EM")

    assert "is revoked" in " ".join(network("renew").err.split())
    assert [network(*command).code for command in (["revoke", "EM"], ["renew"])] == [0, 0]


def test_a_name_that_the_certificate_lacks_is_not_called_another_network(network, tmp_path):
    up(network)
    with pytest.raises(ConnectFailed, match="certificate is for another name"):
        connect(tmp_path, host="127.1")


def test_only_the_owner_can_read_the_files_of_a_broker(network, tmp_path, program):
    up(network, "--program", program)
    modes = {path.name: path.stat().st_mode & 0o777 for path in (tmp_path / "network/broker").glob("*.*")}

    assert f"{program}.conf" in modes
    assert set(modes.values()) == {0o600}


@pytest.mark.sampled_in_ci(2)
def test_a_revocation_without_a_new_certificate_lasts_until_one_is_issued(network, tmp_path, program):
    up(network, "--program", program)
    for _ in range(2):
        assert network("revoke", "EM", "--no-reissue").code == 0
    assert [network(command).code for command in ("renew", "down")] == [0, 0]
    (tmp_path / "network/authority").rename(tmp_path / "offline")
    restarted = network("up")
    assert (restarted.code, "node EM" in restarted.out, "node AU" in restarted.out) == (0, False, True), restarted
    connect(tmp_path, EM.replace("EM", "AU"), office="AU")
    with pytest.raises(ConnectFailed, match=r"revoked|does not know"):
        connect(tmp_path)

    (tmp_path / "offline").rename(tmp_path / "network/authority")
    assert network("revoke", "EM").code == network("renew").code == 0
    connect(tmp_path)
