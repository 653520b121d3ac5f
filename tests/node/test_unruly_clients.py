"""No client of an office can stop it."""

import asyncio
import json
import os
import resource
import socket
import threading
from contextlib import ExitStack, asynccontextmanager, suppress
from datetime import UTC, date, datetime
from types import SimpleNamespace

import pytest
from msgspec import Struct

from ipchain.cli.app import main
from ipchain.foundation.trace import OfficeStarted
from ipchain.node import control_connections, control_readings, control_server, log
from ipchain.node.control_client import ControlClient, OfficeGone, OfficeOutdated, RequestRefused, connect
from ipchain.node.control_connections import REQUESTS_PER_TURN, THROTTLE_BYTES
from ipchain.node.control_messages import (
    BackUpStore,
    BlocksReply,
    Done,
    FileReply,
    ReadBlocks,
    StatusQuery,
    Subscribe,
    encode_frame,
    short_address,
)
from ipchain.node.control_server import SOCKET_NAME, ControlServer
from ipchain.node.log import Log, LogStream
from ipchain.node.node import Node
from ipchain.node.storage.errors import RecordDamaged
from ipchain.office.confidential_request import deposit_request
from ipchain.office.queries import ContentsQuery
from ipchain.rights.actions import Deposit, Erase
from ipchain.rights.office_law.legal_profile import Term
from tests.support.node.node_network import PATIENCE_S, mark, open_network, until
from tests.support.requirements import needs_linux

DAY = datetime.now(UTC).date()
pytestmark = pytest.mark.asyncio


@pytest.fixture
def alone(tmp_path):
    with open_network(tmp_path, ("EM",)) as network:
        yield network


@asynccontextmanager
async def serving(folder, reply_bytes=0):
    """A control socket whose node answers `StatusQuery` with so many bytes, and lists what happens to it."""
    node = SimpleNamespace(calls=[], notes=[], failures=[])
    node.build_status = lambda call: node.calls.append(call) or FileReply(call, bytes(reply_bytes))
    node.note, node.fail = lambda reason, **_: node.notes.append(reason), node.failures.append
    server = ControlServer(node, folder)
    await server.open()
    with ExitStack() as sockets:
        node.connect = lambda: sockets.enter_context(connected(folder))
        yield server, node
    await server.close()


def connected(folder):
    client = socket.socket(socket.AF_UNIX)
    # Tests send before the server's loop runs, and macOS buffers only 8 KiB by default.
    client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 17)
    with short_address(folder / SOCKET_NAME) as address:
        client.connect(address)
    return client


def is_open(client):
    with suppress(BlockingIOError, ConnectionResetError):
        while client.recv(1 << 16, socket.MSG_DONTWAIT):
            pass
        return False
    return True


async def turns(count=50):
    for _ in range(count):
        await asyncio.sleep(0)


async def deposit(client, reference, **terms):
    await client.hand_in(DAY, reference, deposit_request(Deposit("", "ann", "document"), (), "a text", **terms))
    await until_reason(client, reference, "")


async def until_reason(client, reference, reason):
    async def says():
        return (await client.ask(ContentsQuery("EM", reference))).reason == reason

    await until(says)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    "asks", [b"", encode_frame(StatusQuery(1)), encode_frame(Subscribe(1, messages=True)), b"\0\0"]
)
@needs_linux("prlimit")
async def test_leaked_connections_leave_an_office_its_files(alone, asks):
    process = alone.start("EM", "--status-port", "0")
    resource.prlimit(process.pid, resource.RLIMIT_NOFILE, (128, 128))
    async with alone.client("EM") as em:
        await deposit(em, "one")
    port = next(line["port"] for line in map(json.loads, alone.log("EM").splitlines()) if "port" in line)
    with ExitStack() as leaked:
        for _ in range(200):
            leaked.enter_context(socket.create_connection(("127.0.0.1", port)))
            with suppress(ConnectionError):
                leaked.enter_context(connected(alone.data("EM"))).send(asks)
        async with alone.client("EM") as em:
            await em.hand_in(DAY, "erase", Erase("", "EM", "one"))
            await until_reason(em, "one", "erased")
    assert process.poll() is None
    assert "client-dropped" in {json.loads(line)["reason"] for line in alone.log("EM").splitlines()}


async def test_at_the_limit_those_that_never_asked_go_first_and_followers_last(tmp_path, monkeypatch):
    monkeypatch.setattr(control_connections, "MAX_CLIENTS", 8)
    monkeypatch.setattr(os, "sysconf", {"SC_OPEN_MAX": 1024}.get)  # macOS allows 256 files, which lowers the limit
    async with serving(tmp_path) as (_, node):
        follower, asker = node.connect(), node.connect()
        follower.send(encode_frame(Subscribe(1, messages=False)))
        asker.send(encode_frame(StatusQuery(1)))
        await turns()
        idle = [node.connect() for _ in range(20)]
        await turns()
        assert [is_open(one) for one in (follower, asker, *idle)] == [True] * 2 + [False] * 14 + [True] * 6


async def test_a_flood_is_served_in_turns_and_in_order_and_delays_no_other_client(tmp_path):
    async with serving(tmp_path) as (_, node):
        flood, other = node.connect(), node.connect()
        await turns()
        flood.sendall(b"".join(encode_frame(StatusQuery(call)) for call in range(1, 2_001)))
        flood.shutdown(socket.SHUT_WR)
        other.send(encode_frame(StatusQuery(0)))
        while (served := len(node.calls)) < 2_001:
            await turns(1)
            assert len(node.calls) - served <= REQUESTS_PER_TURN
        await turns()
        assert node.calls.index(0) <= 1
        assert [call for call in node.calls if call] == list(range(1, 2_001))
        reader, writer = await asyncio.open_unix_connection(sock=flood)
        last_reply = encode_frame(FileReply(2_000, b""))
        assert (await reader.read()).endswith(last_reply)
        writer.close()
        await writer.wait_closed()


async def test_the_requests_of_a_client_that_does_not_read_wait_until_it_does(tmp_path):
    async with serving(tmp_path, THROTTLE_BYTES // 16) as (_, node):
        client = node.connect()
        client.sendall(encode_frame(StatusQuery(1)) * 400)
        await turns(500)
        assert len(node.calls) < 200
        client.sendall(encode_frame(StatusQuery(2)))
        while len(node.calls) < 401:
            assert is_open(client)
            await turns(1)
        assert node.calls == [1] * 400 + [2]


@pytest.mark.slow
async def test_followers_that_do_not_read_share_one_limit(tmp_path, monkeypatch):
    monkeypatch.setattr(control_connections, "MAX_UNREAD_BYTES", 8 * THROTTLE_BYTES)
    async with serving(tmp_path) as (server, node):
        reader, *stuck = followers = [node.connect() for _ in range(5)]
        for one in followers:
            one.send(encode_frame(Subscribe(1, messages=False)))
        await turns()
        for _ in range(200):
            server.publish_event(0, OfficeStarted("EM", 0, "0" * (THROTTLE_BYTES // 16), False))
            for _ in range(16):  # macOS passes on at most 8 KiB in a turn
                await turns(1)
                assert is_open(reader)
            assert sum(one.unread_bytes for one in server._clients.connected) < 9 * THROTTLE_BYTES
        assert node.notes == ["client-dropped"] * len(stuck)


async def test_a_bug_in_an_answer_ends_the_connection_and_only_a_fault_of_the_store_the_office(tmp_path):
    damage = RecordDamaged(1, None)

    def damaged(_call):
        raise damage

    async with serving(tmp_path) as (_, node):
        node.build_status = lambda call: call // 0
        async with connect(tmp_path) as client:
            with pytest.raises(RequestRefused, match="ZeroDivisionError"):
                await client.standing()
        assert (node.notes, node.failures) == (["request-failed"], [])
        node.build_status = damaged
        node.connect().send(encode_frame(StatusQuery(1)))
        await turns()
        assert node.failures == [damage]


async def test_a_request_that_the_office_does_not_know_is_put_down_to_its_release(tmp_path):
    class Later(Struct, array_like=True, tag=9_999):
        call: int

    async with serving(tmp_path), connect(tmp_path) as client:
        for _ in range(2):
            with pytest.raises(OfficeOutdated, match="older"):
                await client._ask(Later, Done)


@pytest.mark.slow
async def test_odd_requests_and_clients_that_vanish_change_nothing(alone, monkeypatch):
    async with alone.run_in_process("EM"), alone.client("EM") as em:
        await deposit(em, "one", erase_after=Term(5, 0, 0))
        for path in ("", "/", "nul\0/x", str(alone.folder / "consortium.yaml" / "x"), str(alone.folder / ("x" * 300))):
            with pytest.raises(RequestRefused):
                await em._ask(lambda call, path=path: BackUpStore(call, path or str(alone.folder)), Done)
        await em.show_end(date.max)
        for last_words in (
            encode_frame(BackUpStore(1, str(alone.folder / "copy.db"))),
            encode_frame(StatusQuery(1)) * 500,
            b"\0\0\1\0half",
        ):
            with connected(alone.data("EM")) as client:
                client.sendall(last_words)
        await turns()
        assert (await em.ask(ContentsQuery("EM", "one"))).disclosed

        monkeypatch.setattr(control_server, "MAX_POSTPONED", 2)
        with monkeypatch.context() as patch:
            patch.setattr(Node, "is_catching_up", True)
            *waiting, third = (asyncio.ensure_future(em.hand_in(DAY, f"{one}", mark(one))) for one in range(3))
            with pytest.raises(RequestRefused) as refused:
                await third
        alone.running["EM"].control_server.submit_postponed()
        assert refused.value.reason == "overloaded"
        assert all(one.is_in for one in await asyncio.gather(*waiting))


@pytest.mark.slow
async def test_a_reader_that_wakes_up_learns_how_many_lines_it_lost(monkeypatch):
    monkeypatch.setattr(log, "MAX_QUEUED_TEXTS", 3)
    written, awake = [], threading.Event()
    monkeypatch.setattr(
        log, "os", SimpleNamespace(write=lambda _, raw: awake.wait() and (written.append(raw) or len(raw)))
    )
    stream = LogStream(-1)
    lines = Log("EM", stream.write)
    for _ in range(10):
        lines.note("heard")
    awake.set()
    stream._last_written.wait(PATIENCE_S)
    lines.note("stopped")
    stream._last_written.wait(PATIENCE_S)
    *kept, last = map(json.loads, written)
    assert (len(kept) <= 4, len(kept) + last["lost_before"]) == (True, 10)


@pytest.mark.slow
async def test_only_so_many_requests_wait_for_a_block(alone, monkeypatch):
    monkeypatch.setattr(control_readings, "MAX_WAITING", 2)
    async with alone.run_in_process("EM"), alone.client("EM") as em:
        for number in range(2):
            await deposit(em, f"before-{number}")
            height = (await em.standing()).height + 1
            *waiting, third = (
                asyncio.ensure_future(em._ask(lambda call, at=at: ReadBlocks(call, at, 1, 60_000), BlocksReply))
                for at in (height, height, height + 1_000)
            )
            assert (await asyncio.wait_for(third, 30)).blocks == ()
            await deposit(em, f"after-{number}")
            assert all(one.blocks for one in await asyncio.gather(*waiting))


@pytest.mark.slow
async def test_the_advice_after_an_office_died_during_an_erasure_works(alone, monkeypatch, capsys):
    hand_in = ControlClient.hand_in

    async def unanswered(*request, **options):
        await hand_in(*request, **options)
        raise OfficeGone

    words = ["contents", "erase", "EM", "one", "--data", str(alone.data("EM"))]
    async with alone.run_in_process("EM"), alone.client("EM") as em:
        await deposit(em, "one")
        with monkeypatch.context() as patch:
            patch.setattr(ControlClient, "hand_in", unanswered)
            assert await asyncio.to_thread(main, words) == 4
        advice = capsys.readouterr().err
        await until_reason(em, "one", "erased")
        assert ("again" in advice, "--" in advice, await asyncio.to_thread(main, words)) == (True, False, 0)
