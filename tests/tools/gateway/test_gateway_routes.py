"""A gateway process in front of a real office: answers, tokens, limits and the page."""

import asyncio
import json
import re
import signal
import socket
from base64 import b64encode
from contextlib import ExitStack
from datetime import UTC, datetime
from html import unescape
from http.client import HTTPResponse
from itertools import islice
from urllib.parse import quote
from xml.etree import ElementTree as ET

import pytest

from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.listening import raise_open_file_limit
from ipchain.office.confidential_request import confidential_request, deposit_request
from ipchain.office.obligations import format_answer_reference
from ipchain.rights.replica.packed_store import MIN_UNPACKED_RIGHTS
from ipchain.tools.gateway.link import OfficeConnection, wait_for_blocks
from ipchain.tools.gateway.page import MAX_SEARCH_RESULTS
from ipchain.tools.gateway.server import MAX_CONNECTIONS, MAX_HEAD_BYTES, MAX_OPEN, Gateway
from ipchain.tools.gateway.tokens import AcceptedTokens
from ipchain.tools.gateway.write_log import WriteLog
from ipchain.version import VERSION
from tests.support.node.gateway_harness import (
    API,
    BEARER,
    TOKEN,
    Answer,
    RunningGateway,
    blocks_in,
    gateway_of,
    mark_named,
)
from tests.support.node.linked_network import wait_for
from tests.support.node.node_network import mark, open_network

XML = {"Accept": "application/xml"}


@pytest.fixture(scope="module")
def gateway(tmp_path_factory):
    with open_network(
        tmp_path_factory.mktemp("gateway"), ("US",), "{protocol: raft, block_interval: 100 ms}"
    ) as network:
        network.start("US")
        with gateway_of(network, "US") as running:
            yield running
        lines = {
            re.sub(r"process \d+", "", line)
            for line in network.log(running.name).splitlines()
            if '"reference"' not in line
        }
        assert len(lines) == 1, "besides its writes, it logs its address, and no error"


@pytest.mark.slow
def test_a_key_with_another_date_is_refused_and_a_retry_without_a_date_is_a_repeat(gateway):
    queries = ("?on=2026-03-02", "?on=2026-03-02", "", "?on=2026-03-03", f"?on={datetime.now(UTC).date()}")
    answers = [gateway.file("dated", f"register{query}", mark_named("dated")) for query in queries]
    assert [answer.status for answer in answers] == [200, 200, 200, 409, 409]
    assert answers[-1].code == (409, "key-reused")


@pytest.mark.slow
def test_a_restart_of_office_and_gateway_changes_no_answer(gateway):
    def answers():
        return [
            gateway.file("once", "register", mark_named("first")),
            gateway.file("once", "register", mark_named("second")),
            gateway.file("twice", "register", mark_named("first")),
            *map(gateway.get, ("/filings/once", "/filings/twice", "/filings/never", "/rights/second")),
        ]

    before = answers()
    assert [one.status for one in before] == [200, 409, 200, 200, 200, 404, 404]
    assert [one.json["state"] for one in before[3:5]] == ["final", "refused"]
    gateway.network.kill("US")
    assert gateway.file("down", "register", mark_named("third")).code == (503, "office-gone")
    assert 'class="alarm"' in gateway.ask("GET", "/").text
    gateway.kill()
    gateway.network.start("US")
    gateway.start()
    gateway.until_healthy()
    assert [one.text for one in answers()] == [one.text for one in before]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_page_shows_the_versions_of_members_and_gateway(gateway, language):
    members, _, footer = gateway.ask("GET", f"/?lang={language}").text.partition("<footer>")

    assert f">{VERSION}<" in members.partition('id="members-live"')[2]
    assert f"ipchain {VERSION}" in footer


@pytest.mark.slow
def test_the_page_finds_every_match_page_by_page_whatever_its_accents_and_shows_licensees(gateway):
    names = [f"paged-{number:02}" for number in range(2 * MAX_SEARCH_RESULTS)]
    for name in names:
        gateway.file(name, "register", mark_named(name, owner="Société Générale"), wait_s=0)
    gateway.file("unpaged", "register", mark_named("unpaged"))
    licence = {"right": names[0], "licensor": "Société Générale", "licensee": "Lumen Ltd", "territory": ["US"]}
    assert gateway.file("licensed", "license", licence).json["state"] == "final"

    pages, links = [], ["?q=societe"]
    while links:
        results = gateway.ask("GET", f"/{unescape(links[0])}").text.partition('id="search"')[2]
        pages.append(results.partition("</section>")[0])
        links = re.findall(r'href="(.*?)"', pages[-1])

    assert [re.findall(r"paged-\d+", page) for page in pages] == [
        names[:MAX_SEARCH_RESULTS],
        names[MAX_SEARCH_RESULTS:],
    ]
    assert "Lumen Ltd (US)" in pages[0]

    gateway.file("stroked", "register", mark_named("stroked", owner="Søren of Łódź"))
    gateway.file("chinese", "register", mark_named("chinese", owner="华为"))
    for number in range(2 * MIN_UNPACKED_RIGHTS):  # older rights are packed, and searched as bytes
        gateway.file(f"newer-{number}", "register", mark_named(f"newer-{number}"), wait_s=0)
    gateway.file("newest", "register", mark_named("newest"))
    assert [right["right"] for right in gateway.get("/rights?q=GENERALE").json["items"]] == names
    for text, expected in (("soren", ["stroked"]), ("LODZ", ["stroked"]), ("华为", ["chinese"]), ("华威", [])):
        assert [right["right"] for right in gateway.get(f"/rights?q={quote(text)}").json["items"]] == expected


@pytest.mark.slow
@pytest.mark.parametrize(("query", "status"), [("utm_source=mail", 200), ("offset=x", 400)])
def test_the_page_stays_a_page_with_a_wrong_parameter(gateway, query, status):
    response = gateway.ask("GET", f"/?q=lamp&{query}")

    assert (response.status, 'value="lamp"' in response.text) == (status, True)


@pytest.mark.slow
def test_without_its_office_the_page_keeps_its_search_and_language_and_no_path_is_shown(gateway):
    gateway.network.kill("US")
    try:
        page = gateway.ask("GET", "/?q=lamp&lang=zh").text
        problem = gateway.get("/status").text
    finally:
        gateway.network.start("US")
        gateway.until_healthy()

    assert ('value="lamp"' in page, "US 没有响应" in page, 'lang="en"' in page) == (True, True, False)
    assert str(gateway.network.folder) not in page + problem


@pytest.mark.slow
def test_a_gateway_with_the_folder_of_another_office_shows_no_path(gateway):
    with ReservedPort("127.0.0.1") as port:
        misplaced = RunningGateway(gateway.network, "EM", port.number, (), gateway.network.data("US"))
        misplaced.start()
        try:
            wait_for(lambda: "The gateway of EM" in gateway.network.log(misplaced.name))
            response = misplaced.get("/status")
        finally:
            misplaced.kill()

    assert response.code == (503, "office-gone")
    assert str(gateway.network.folder) not in response.text
    assert "--folder" in response.json["remedy"]


@pytest.mark.slow
def test_the_page_says_in_its_language_why_an_office_without_peers_is_unhealthy(tmp_path):
    with open_network(tmp_path, ("US", "EM", "JP")) as network:
        network.start("US")
        network.start("EM")
        with gateway_of(network, "US") as gateway:
            network.kill("EM")
            wait_for(lambda: gateway.get("/health").status == 503)
            page = gateway.ask("GET", "/?lang=zh").text
            assert gateway.get("/status").json["ailment"].startswith("it ")

    assert ("US 状态异常" in page, 'lang="en"' in page) == (True, False)


@pytest.mark.slow
def test_rights_are_shown_listed_and_searched_also_as_st96(gateway):
    for name, kind in (("lamp/1", "trade-mark"), ("lamp 二", "patent"), ("lamp?3", "trade-mark")):
        assert gateway.file(f"k{name.encode().hex()}", "register", mark_named(name, kind=kind)).json["state"] == "final"
    assert gateway.get("/rights/lamp%20%E4%BA%8C").json["owners"] == [{"party": "ann", "share": "1/1"}]
    found, after = [], f"{API}/rights?q=LAMP&limit=2"
    while after:
        page = gateway.ask("GET", after).json
        found, after = [*found, [one["right"] for one in page["items"]]], page["next"]
    assert found[:2] == [["lamp/1", "lamp 二"], ["lamp?3"]]
    assert "lamp/1" in "".join(ET.fromstring(gateway.get("/rights/lamp/1", XML).text).itertext())
    assert "lamp?3" in gateway.get("/rights?q=lamp&kind=trade-mark", XML).text
    assert gateway.get("/rights?q=lamp", XML).code == (406, "several-kinds")
    assert gateway.get("/rights?q=nothing", XML).status == 204


@pytest.mark.slow
def test_a_right_with_a_line_break_in_its_name_is_found(gateway):
    gateway.file("broken", "register", mark_named("two\nlines"))
    assert gateway.get("/rights/two%0Alines").json["right"] == "two\nlines"
    assert gateway.get("/certificates/two%0Alines").status == 200


@pytest.mark.slow
def test_a_stream_begins_at_a_height_and_goes_on_with_new_blocks(gateway):
    height = gateway.file("early", "register", mark_named("early")).json["block"]
    with gateway.stream("?from=1") as whole, gateway.stream() as new:
        gateway.file("late", "register", mark_named("late"))
        assert [one["height"] for one in islice(blocks_in(whole), height + 1)] == list(range(1, height + 2))
        assert [one["reference"] for one in next(blocks_in(new))["entries"]] == ["late"]


@pytest.mark.slow
def test_a_certificate_is_given_and_vouched_for(gateway):
    gateway.file("certified", "register", mark_named("certified"))
    text = gateway.get("/certificates/certified").text
    assert gateway.ask("POST", f"{API}/vouchers", text, BEARER).status == 200
    assert gateway.ask("POST", f"{API}/vouchers", text[:200], BEARER).code == (409, "not-vouched")
    assert gateway.get("/certificates/none").code == (404, "no-certificate")


@pytest.mark.slow
def test_no_write_passes_without_the_token(gateway):
    writes = [path for path, methods in gateway.get("/openapi.json").json["paths"].items() if "post" in methods]
    basic = f"Basic {b64encode(f'any:{TOKEN}'.encode()).decode()}"
    for shown in ("", "Bearer", "Bearer wrong", f"Bearer {TOKEN}x", "Bearer é", basic):
        headers = {"Idempotency-Key": "stranger", "Authorization": shown}
        assert {gateway.ask("POST", path, '{"right": "first"}', headers).code for path in writes} == {(401, "token")}
    assert (len(writes) > 25, gateway.get("/filings/stranger").status) == (True, 404)


@pytest.mark.slow
def test_requests_without_a_token_do_not_use_up_the_rate_of_others(gateway):
    async def statuses(*shown):
        link, sent = OfficeConnection("US", gateway.network.data("US")), []
        tokens = AcceptedTokens(gateway.network.folder / "token", gateway.network.folder, print)
        application = Gateway(link, tokens, WriteLog(print), 2, reads_need_token=True)

        async def send(message):
            sent.append(message.get("status"))

        for token in shown:
            headers = [(b"host", b"localhost"), (b"authorization", f"Bearer {token}".encode())]
            scope = {"type": "http", "method": "GET", "path": f"{API}/status", "query_string": b"", "headers": headers}
            await application(scope, None, send)
        await link.close()
        return list(filter(None, sent))

    first, *others, last = asyncio.run(statuses(*["none"] * 200, TOKEN))
    assert (first, set(others), last) == (401, {401, 429}, 200)


@pytest.mark.slow
def test_mistakes_get_a_code_and_leave_the_key_free(gateway):
    assert gateway.file("free", "register", mark_named("m", kind="trademark")).code == (400, "invalid")
    assert gateway.file("free", "extend", {"right": "m", "to": ["EM"]}).code == (400, "invalid")
    assert gateway.file("free", "register", mark_named("m", words="x" * 40_000)).code == (413, "too-long")
    assert gateway.file("k" * 128, "register", mark_named("m", words="x" * 32_700)).code == (413, "too-long")
    assert gateway.file("free", "register?on=9999-01-01", mark_named("m")).code == (409, "date")
    assert {gateway.file("free", verb, {}).code for verb in ("erase", "vote", "stop")} == {(404, "unknown-act")}
    assert gateway.file("no key", "register", mark_named("m")).code == (400, "parameter")
    assert {gateway.get(f"/rights?{one}").code for one in ("limit=0", "limt=1", "q=a&q=b")} == {(400, "parameter")}
    assert gateway.get("/acts/renew").code == (405, "no-route")
    assert gateway.file("free", "register", mark_named("m")).json["state"] == "final"


@pytest.mark.slow
@pytest.mark.parametrize("address", ["/rights/my mark", "/rights?q=商标"])
def test_an_address_that_is_not_encoded_gets_an_error_of_the_usual_form(gateway, address):
    with socket.create_connection(("127.0.0.1", gateway.port), 60) as connection, HTTPResponse(connection) as answer:
        connection.sendall(f"GET {API}{address} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
        answer.begin()
        assert Answer(answer.status, answer.headers, answer.read().decode()).code == (400, "not-http")


@pytest.mark.slow
def test_preferences_may_come_in_several_lines(gateway):
    headers = {**BEARER, "Idempotency-Key": "lines", "prefer": "respond-async", "Prefer": "wait=30"}
    assert gateway.ask("POST", f"{API}/acts/register", json.dumps(mark_named("lines")), headers).status == 200


@pytest.mark.slow
def test_a_filing_that_offers_http2_keeps_its_body(gateway):
    headers = {**BEARER, "Idempotency-Key": "offer", "Prefer": "wait=30", "Connection": "Upgrade", "Upgrade": "h2c"}
    with gateway.connection() as connection:
        for _ in range(2):
            connection.request("POST", f"{API}/acts/register", json.dumps(mark_named("offer")), headers)
            assert json.load(connection.getresponse())["state"] == "final"


@pytest.mark.slow
def test_address_and_headers_have_a_limit(gateway):
    assert gateway.get(f"/rights?q={'x' * (MAX_HEAD_BYTES - 1000)}").status == 200
    assert gateway.get(f"/rights?q={'x' * MAX_HEAD_BYTES}").code == (431, "too-long")


def test_a_fault_of_the_gateway_has_the_usual_form_and_is_raised_for_the_log(tmp_path, monkeypatch):
    sent, link = [], OfficeConnection("US", tmp_path)

    async def send(message):
        sent.append(message)

    monkeypatch.setattr(link, "get_client", lambda: 1 / 0)
    scope = {"type": "http", "method": "GET", "path": "/", "query_string": b"", "headers": [(b"host", b"localhost")]}
    tokens = AcceptedTokens(tmp_path / "token", tmp_path, print)
    with pytest.raises(ZeroDivisionError):
        asyncio.run(Gateway(link, tokens, WriteLog(print), 2, reads_need_token=False)(scope, None, send))
    assert (sent[0]["status"], b'"code":"fault"' in sent[1]["body"]) == (500, True)


@pytest.mark.slow
def test_open_streams_and_silent_connections_shut_nobody_out(gateway):
    raise_open_file_limit()
    with ExitStack() as held:
        streams = [held.enter_context(gateway.stream("", BEARER)) for _ in range(MAX_OPEN["streams"] + 1)]
        assert [one.status for one in streams] == [*[200] * MAX_OPEN["streams"], 429]
        address = ("127.0.0.1", gateway.port)
        silent = [held.enter_context(socket.create_connection(address, 60)) for _ in range(MAX_CONNECTIONS)]
        assert gateway.file("crowded", "register", mark_named("crowded")).status == 200
        assert (silent[0].recv(1), next(blocks_in(streams[0]))["entries"][0]["right"]) == (b"", "crowded")


@pytest.mark.slow
@pytest.mark.parametrize("office_hangs", [False, True])
def test_abandoned_requests_free_their_slots(gateway, office_hangs):
    office = gateway.network.processes["US"]
    headers = {**BEARER, "Prefer": "wait=30"}
    try:
        if office_hangs:
            office.send_signal(signal.SIGSTOP)
        for _ in range(MAX_OPEN["requests"] // 10 + 2):
            with ExitStack() as connections:
                for _ in range(10):
                    connections.enter_context(gateway.connection()).request("GET", f"{API}/blocks", None, headers)
                # This is admitted after the polls, and needs no office.
                assert gateway.get("/no-such-route", BEARER).status == 404
    finally:
        office.send_signal(signal.SIGCONT)

    name = f"after-abandoned-{office_hangs}"
    assert gateway.file(name, "register", mark_named(name)).json["state"] == "final"


@pytest.mark.slow
def test_a_long_poll_waits_at_the_office_one_second_at_a_time(gateway):
    async def poll():
        async with gateway.network.client("US") as office:
            next_height = (await office.read_blocks(0, 0)).height + 1
            read_blocks, waits = office.read_blocks, []

            async def file_before_second_read(first, count, wait_s):
                waits.append(wait_s)
                if len(waits) == 2:
                    await asyncio.to_thread(gateway.file, "awaited", "register", mark_named("awaited"))
                return await read_blocks(first, count, wait_s)

            office.read_blocks = file_before_second_read
            page = await wait_for_blocks(office, next_height, 1, 30)
            return waits, len(page.blocks)

    gateway.file("earlier", "register", mark_named("earlier"))  # after this, no other block is under way
    assert asyncio.run(poll()) == ([1, 1], 1)


@pytest.mark.slow
def test_a_stream_opens_while_the_office_is_down_and_continues_when_it_is_back(gateway):
    height = gateway.file("before-crash", "register", mark_named("before-crash")).json["block"]
    gateway.network.kill("US")
    with ExitStack() as streams:
        try:
            resumed = streams.enter_context(gateway.stream(headers={"Last-Event-ID": str(height - 1)}))
            new = streams.enter_context(gateway.stream())
        finally:
            gateway.network.start("US")
            gateway.until_healthy()
        assert (resumed.status, new.status) == (200, 200)
        assert next(blocks_in(resumed))["height"] == height

        next(line for line in new if line.startswith(b"id:"))
        gateway.file("after-crash", "register", mark_named("after-crash"))
        references = (entry["reference"] for block in blocks_in(new) for entry in block["entries"])
        assert "after-crash" in references


@pytest.mark.slow
@pytest.mark.parametrize("key", ['"q83vEjRWeJA+Zw=="', "/a//b+8=", "-_8AAQ", "+" * 128], ids=range(4))
def test_an_idempotency_key_may_be_base64(gateway, key):
    first = gateway.file(key, "register", mark_named(f"base64 {key}"))

    assert (first.json["state"], first.json["reference"]) == ("final", key.strip('"'))
    assert gateway.ask("GET", first.headers["Location"]).json == first.json
    assert gateway.file(key.strip('"'), "register", mark_named(f"base64 {key}")).json == first.json
    assert gateway.file(key, "register", mark_named("another")).code == (409, "key-reused")
    assert gateway.get(f"/certificates/{quote(f'base64 {key}', safe='')}").status == 200


@pytest.mark.slow
@pytest.mark.parametrize("key", ["=", "a=b", "a/../b", '"a', 'a"', '""', "+" * 129], ids=range(7))
def test_other_idempotency_keys_are_refused(gateway, key):
    assert gateway.file(key, "register", mark_named("m")).code == (400, "parameter")


@pytest.mark.slow
@pytest.mark.parametrize("key", [format_answer_reference(bytes(32), "US"), "close/motion/1", "key/US/00"])
def test_a_key_does_not_use_up_a_reference_of_the_office_itself(gateway, key):
    first = gateway.file(key, "register", mark_named(key))

    assert (first.json["state"], first.json["reference"]) == ("final", key.replace("/", "%2F"))
    assert gateway.ask("GET", first.headers["Location"]).json == first.json
    assert gateway.file(key, "register", mark_named(key)).json == first.json
    assert gateway.file(key, "register", mark_named("another")).code == (409, "key-reused")


@pytest.mark.slow
def test_a_right_has_its_number_and_its_owners_in_law(gateway):
    gateway.file("numbered", "register", mark_named("numbered", number="018999777"))
    right = gateway.get("/rights/numbered").json

    assert (right["number"], right["registers"][0]["number"]) == ("018999777", "018999777")
    assert right["owners_in_law"] == [{"office": "US", "owners": [{"party": "ann", "share": "1/1"}]}]
    assert gateway.get("/rights?q=018999777").json["items"] == [right]


@pytest.mark.slow
@pytest.mark.parametrize(("header", "prefix"), [("/em", "/em"), ("/a/b%20c/", "/a/b%20c"), ("/", ""), ("", "")])
def test_links_start_with_the_prefix_of_a_proxy(gateway, header, prefix):
    headers = {**BEARER, "X-Forwarded-Prefix": header}
    gateway.file("prefix-1", "register", mark_named("prefix-1"))
    filing_headers = {**headers, "Idempotency-Key": "prefix-2", "Prefer": "wait=30"}
    filed = gateway.ask("POST", f"{API}/acts/register", json.dumps(mark_named("prefix-2")), filing_headers)
    rights = gateway.get("/rights?limit=1", headers)

    assert filed.headers["Location"] == f"{prefix}{API}/filings/prefix-2"
    assert rights.json["next"] == f"{prefix}{API}/rights?limit=1&offset=1"
    assert rights.headers["Link"] == f'<{rights.json["next"]}>; rel="next"'
    assert gateway.get("/blocks?from=1&limit=1", headers).json["next"] == f"{prefix}{API}/blocks?from=2&limit=1"
    assert gateway.get("/openapi.json", headers).json["servers"] == [{"url": prefix or "/"}]
    for path in ("/no-such-route", "/rights/no-such-right"):
        assert f" {prefix}{API}/" in gateway.get(path, headers).json["remedy"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "prefix",
    [
        "em",
        "//other.example",
        "https://other.example",
        "/\\other",
        "/a/../b",
        "/%2e%2E",
        "/a?b",
        "/a#b",
        "/a b",
        "/a>",
        "/a,/b",
        "/%",
        "/é",
    ],
)
def test_a_prefix_that_is_not_a_path_is_refused(gateway, prefix):
    assert gateway.get("/rights", {"X-Forwarded-Prefix": prefix}).code == (400, "parameter")


@pytest.mark.slow
def test_the_openapi_document_says_that_every_route_needs_a_token(gateway):
    paths = gateway.get("/openapi.json").json["paths"]
    operations = [operation for methods in paths.values() for operation in methods.values()]

    assert all(operation["security"] == [{"token": []}] for operation in operations)


@pytest.mark.slow
def test_a_filed_name_stays_text_and_no_confidential_text_is_shown(gateway):
    async def confide():
        async with gateway.network.client("US") as client:
            for number, make in enumerate((confidential_request, deposit_request)):
                await client.hand_in(datetime.now(UTC).date(), f"text-{number}", make(mark(number), ["US"], "hush"))
                assert (await client.read_filing(f"text-{number}", 30)).outcome == "final"

    asyncio.run(confide())
    name = '"><img src=x>'
    gateway.file("markup", "register", mark_named(name, owner=name, words=name))
    pages = [gateway.ask("GET", f"/?lang={code}&q=%22%3E%3Cimg").text for code in ("en", "zh")]
    assert [(one.count("&lt;img src=x&gt;"), "<img" in one) for one in pages] == [(6, False)] * 2
    paths = ("/blocks?from=1", "/rights", "/filings/text-0", "/filings/text-1", "/certificates/mark-0")
    assert not any("hush" in text for text in (*pages, *(gateway.get(path).text for path in paths)))
