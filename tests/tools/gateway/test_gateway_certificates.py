"""A certificate waits only for the vouchers that it needs, and the response says what an incomplete one lacks."""

import asyncio
import signal
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path

import pytest

from ipchain.interop.certificate_file import read_certificate
from ipchain.interop.consortium_keys import MissingVouchers, check_certificate_file, find_missing_vouchers
from ipchain.node import certifying
from ipchain.report.verification import verify_certificate
from tests.support.node.certified_at_offices import OFFICES, filed_everywhere
from tests.support.node.gateway_harness import API, BEARER, gateway_of
from tests.support.node.key_commands import DAY
from tests.support.node.node_network import PATIENCE_S, open_network
from tests.support.wording.sentences import mentions, wording

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def network(tmp_path_factory):
    with open_network(tmp_path_factory.mktemp("pbft"), OFFICES, "pbft") as running:
        for office in OFFICES:
            running.start(office)
        asyncio.run(filed_everywhere(running, 1))
        yield running


@contextmanager
def frozen(network, *offices):
    for office in offices:
        network.processes[office].send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for office in offices:
            network.processes[office].send_signal(signal.SIGCONT)


def request(folder):
    return asyncio.run(asyncio.wait_for(certifying.request_certificate(folder, "mark-1"), PATIENCE_S))


def test_members_that_hang_are_not_awaited_once_enough_have_vouched(network, monkeypatch):
    monkeypatch.setattr(certifying, "_NEEDED_VOUCHER_TIMEOUT_S", 10 * PATIENCE_S)
    with frozen(network, "AU", "JP"):
        file, keys = request(network.data("EM"))

    assert [office for office, _ in file.certificate.vouchers] == ["EM", "RU"]
    assert check_certificate_file(file, keys) == ""


def test_a_certificate_is_incomplete_if_every_other_member_hangs(network, monkeypatch):
    monkeypatch.setattr(certifying, "_NEEDED_VOUCHER_TIMEOUT_S", 0.2)
    with frozen(network, "AU", "JP", "RU"):
        file, keys = request(network.data("EM"))

    assert find_missing_vouchers(file, keys) == MissingVouchers(1, ("AU", "JP", "RU"))


def test_members_are_found_from_the_issuers_own_folder(network, monkeypatch):
    monkeypatch.chdir(network.data("EM"))
    assert check_certificate_file(*request(Path())) == ""


def test_an_extract_is_dated_no_earlier_than_the_ledger(network):
    async def fetch():
        async with network.client("EM") as client:
            return await client.certificate_file("mark-1", DAY - timedelta(days=9))

    assert read_certificate(asyncio.run(fetch())).extract.day >= DAY.toordinal()


def test_the_response_says_which_vouchers_are_missing_until_a_member_adds_one(network):
    # Under another name the issuer has no neighbours, as on a computer of its own.
    (network.folder / "alone").symlink_to(network.data("EM"))
    with gateway_of(network, "EM", data=network.folder / "alone") as issuer, gateway_of(network, "JP") as member:
        incomplete = issuer.get("/certificates/mark-1")
        complete = member.ask("POST", f"{API}/vouchers", incomplete.text, BEARER)
        keys = member.get("/keys").text.encode()
        operation = issuer.get("/openapi.json").json["paths"][f"{API}/certificates/{{right}}"]["get"]

    documented = [name for name in operation["responses"]["2XX"]["headers"] if "Freshness" not in name]
    assert (incomplete.status, complete.status) == (200, 200)
    assert [incomplete.headers[name] for name in documented] == ["not-proven", "outcome-not-proven", "1", "AU, JP, RU"]
    assert [complete.headers[name] for name in documented] == ["genuine", None, None, None]
    assert mentions(incomplete.text.splitlines()[-1], wording("verification.missing-members", count=1), "AU, JP and RU")
    assert complete.text.endswith("-----END IPCHAIN CERTIFICATE-----\n")
    verdicts = [verify_certificate(response.text.encode(), keys).verdict for response in (incomplete, complete)]
    assert verdicts == ["not-proven", "genuine"]
