"""Running offices issue a certificate, and an outsider checks it."""

import asyncio

import pytest

import ipchain
from ipchain.interop.consortium_keys import check_certificate_file, parse_keys_file
from ipchain.node import certifying
from tests.support.node.certified_at_offices import OFFICES, filed_everywhere, play
from tests.support.node.key_commands import rotate, typed
from tests.support.node.node_network import open_network

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def network(tmp_path_factory):
    with open_network(tmp_path_factory.mktemp("raft"), OFFICES) as running:
        for office in OFFICES:
            running.start(office)
        asyncio.run(filed_everywhere(running, 1))
        yield running


def keys_of(network, office):
    said = typed(network, "consortium", "keys", office, "--data", network.data(office), "--force")
    assert said.returncode == 0, said.stderr
    return network.folder / "pacific.keys.json"


def test_a_certificate_of_running_offices_is_genuine_also_when_they_are_gone(tmp_path):
    assert ipchain.verify(*play(tmp_path, "pbft")).is_proof


def test_a_certificate_is_issued_again_if_its_issuer_changes_the_key_while_members_vouch(network, monkeypatch):
    asks, changes = certifying.add_member_voucher, []

    async def with_a_change(*arguments):
        if not changes:
            changes.append(rotate(network).returncode)
        return await asks(*arguments)

    monkeypatch.setattr(certifying, "add_member_voucher", with_a_change)
    file, keys = asyncio.run(certifying.request_certificate(network.data("EM"), "mark-1"))
    today = parse_keys_file(keys_of(network, "EM").read_bytes())

    assert (changes, check_certificate_file(file, today), keys.keys) == ([0], "", today.keys)


def test_an_unknown_right_is_told_from_other_mistakes(network):
    with pytest.raises(certifying.NothingToCertify, match="mark-9"):
        asyncio.run(certifying.request_certificate(network.data("EM"), "mark-9"))
