"""A deployed office keeps the order of its requests while it gathers endorsements, and across restarts."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import date

import pytest
from msgspec.structs import replace

from ipchain.interop.certificate import NOT_PROVEN, OTHER_LEDGER, issue_certificate
from ipchain.node import endorsing
from ipchain.node.control_client import RequestRefused
from ipchain.node.keys import open_signer
from ipchain.node.status_page import collect_node_metrics, format_prometheus
from ipchain.office.confidential_request import confidential_request
from ipchain.office.queries import CertificateCheck, VoucherQuery
from ipchain.report.page.story import classify_outcome
from ipchain.rights.actions import Assign, Processed, encode_action
from tests.support.node.gateway_harness import BEARER, gateway_of
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until
from tests.support.wording.sentences import wording

TODAY = date(2026, 3, 2)

pytestmark = [pytest.mark.slow, pytest.mark.asyncio]

OFFICES = ("AU", "EM", "RU")


def sale(seller, buyer, right="mark-1"):
    return Assign(right, seller, buyer, 1, 1, (), ())


async def send(client, reference, request):
    """Return the task that awaits the response, once the office has received the request."""
    response = asyncio.create_task(client.hand_in(TODAY, reference, request))
    await asyncio.sleep(0)
    await client.standing()
    return response


async def read_outcomes(client, references):
    """Return each reference with its outcome, in the order of the ledger."""
    filings = {reference: await client.read_filing(reference, PATIENCE_S) for reference in references}
    ordered_references = sorted(filings, key=lambda reference: (filings[reference].height, filings[reference].index))
    return [(reference, filings[reference].outcome) for reference in ordered_references]


@asynccontextmanager
async def without_third_endorser(folder):
    with open_network(folder, OFFICES, more="governance: {endorse: {register: 3}}") as network:
        async with network.run_in_process("AU"), network.run_in_process("EM"), network.client("EM") as client:
            assert (await client.hand_in(TODAY, "caught-up", sale("aurora", "bob", "other"))).is_in
            yield network, client


async def test_only_requests_on_the_same_right_wait_for_endorsements(tmp_path, monkeypatch):
    monkeypatch.setattr(endorsing, "TIMEOUT_TICKS", PATIENCE_S)
    verb, action = encode_action(sale("cy", "di"))
    requests = {
        "filing": confidential_request(mark(1), ("AU",), "terms"),
        "plain": sale("aurora", "bob"),
        "confidential": confidential_request(sale("bob", "cy"), ("AU",), "price"),
        "processed": Processed(verb=verb, action=action, day=TODAY.toordinal()),
        "together": replace(sale("aurora", "bob", "mark-2"), together=("mark-1",)),
        "behind-together": sale("aurora", "bob", "mark-2"),
    }
    async with without_third_endorser(tmp_path) as (network, client):
        responses = [await send(client, reference, request) for reference, request in requests.items()]
        retry = await send(client, "plain", requests["plain"])
        assert (await client.hand_in(TODAY, "unrelated", sale("aurora", "bob", "other"))).is_in
        assert not any(response.done() for response in responses)

        async with network.run_in_process("RU"):
            await asyncio.gather(*responses)
            assert (await retry).was_in
            outcomes = await read_outcomes(client, requests)
    assert outcomes == list(zip(requests, ["final"] * 4 + ["refused"] * 2, strict=True))


async def test_a_request_that_is_never_accepted_blocks_no_other(tmp_path, monkeypatch):
    monkeypatch.setattr(endorsing, "TIMEOUT_TICKS", PATIENCE_S)
    async with without_third_endorser(tmp_path) as (_, client):
        filing = await send(client, "filing", mark(1))
        keyless = await send(client, "keyless", confidential_request(mark(1), ("JP",), "terms"))
        assert (await client.hand_in(TODAY, "long", mark(1, "x" * 200_000))).refusal == "too-long"
        assert keyless.exception().reason == "request"

        successor = await send(client, "sale", sale("aurora", "bob"))
        monkeypatch.setattr(endorsing, "TIMEOUT_TICKS", 1)
        with pytest.raises(RequestRefused) as refusal:
            await filing
        assert refusal.value.reason == "not-endorsed"
        assert (await successor).is_in


async def file_until_skipped(client):
    """File a mark and two sales. Return the first block that skips the second."""
    await client.hand_in(TODAY, "filing", mark(1))
    height = (await client.read_filing("filing", PATIENCE_S)).height
    await client.hand_in(TODAY, "first", sale("aurora", "bob"))
    await client.hand_in(TODAY, "second", sale("bob", "cy"))
    while True:
        height += 1
        (block,) = (await client.read_blocks(height, 1, PATIENCE_S)).blocks
        if block.skipped_indexes:
            return block


async def check_deferred_counts(network, client):
    """The first sale is censored, the second is skipped, and those of later starts are held."""

    async def has_skipped():
        return (await client.standing()).skipped

    def read_gateway():
        with gateway_of(network, "EM") as gateway:
            return gateway.get("/status", BEARER).json, gateway.ask("GET", "/").text

    await until(has_skipped)
    status, page = await asyncio.to_thread(read_gateway)
    assert [status[count] for count in ("waiting", "held", "parked", "skipped")] == [4, 2, 0, 1]
    assert wording("network.deferred", held=2, parked=0, skipped=1) in page
    metrics = collect_node_metrics(await client.standing(), network.running["EM"].port, {}, has_room=True)
    assert "\nipchain_held_entries 2\n" in format_prometheus(metrics)


@pytest.mark.parametrize("model", ["raft", pytest.param("pbft", marks=pytest.mark.broad)])
async def test_sales_keep_their_order_across_two_restarts(tmp_path, censored, model):
    peers = ("AU", "RU") if model == "raft" else ("AU", "JP", "RU")
    with open_network(tmp_path, (*peers, "EM"), model) as network:
        async with AsyncExitStack() as running:
            for peer in peers:
                await running.enter_async_context(network.run_in_process(peer))
            async with network.run_in_process("EM"), network.client("EM") as client:
                await file_until_skipped(client)
            async with network.run_in_process("EM"), network.client("EM") as client:
                assert (await client.hand_in(TODAY, "third", sale("cy", "di"))).is_pending
            async with network.run_in_process("EM"), network.client("EM") as client:
                assert (await client.hand_in(TODAY, "fourth", sale("di", "ed"))).is_pending
                await check_deferred_counts(network, client)
                censored.clear()
                references = ("first", "second", "third", "fourth")
                assert await read_outcomes(client, references) == [(reference, "final") for reference in references]


@pytest.mark.usefixtures("censored")
async def test_a_skipped_entry_is_neither_acknowledged_nor_certified(tmp_path):
    with open_network(tmp_path, ("EM",)) as network:
        async with network.run_in_process("EM") as node, network.client("EM") as client:
            block = await file_until_skipped(client)
            height = block.header.height
            (index,) = block.skipped_indexes

            retry = await client.hand_in(TODAY, "second", sale("bob", "cy"))
            assert (retry.is_pending, retry.height) == (True, 0)
            assert (await client.read_filing("second")).outcome == "pending"
            assert not (await client.ask(VoucherQuery(height, block.header.digest, index))).voucher
            assert node.office.certifier.certify("mark-1", TODAY).entry.content.reference == "filing"

            signer = open_signer(tmp_path / "keys/EM", network.consortium, "EM", None, test_keys=True)
            stored_block = node.office.decisions.chain.get_block(height)
            for vouches, reason in ((False, NOT_PROVEN), (True, OTHER_LEDGER)):
                certificate = issue_certificate(stored_block, None, index, signer, vouches=vouches)
                assert (await client.ask(CertificateCheck(certificate))).reason == reason

        network.start("EM")  # another process, which replays the store and censors nothing
        with gateway_of(network, "EM") as gateway:
            filing = gateway.get("/filings/second", {**BEARER, "Prefer": "wait=60"}).json
            early_block = gateway.get(f"/blocks?from={height}").json["items"][0]
            last_block = gateway.get(f"/blocks?from={filing['block']}").json["items"][0]
            page = gateway.ask("GET", "/").text

    assert (filing["state"], filing["block"] > height) == ("final", True)
    assert (early_block["skipped"], "skipped" in last_block) == ([index], False)
    assert early_block["entries"][index] == filing | {"state": "pending", "block": None, "entry": None, "on": None}
    assert wording(classify_outcome("skipped")[0]) in page
