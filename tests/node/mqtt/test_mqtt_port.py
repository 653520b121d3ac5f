"""The line between offices over a real broker: what arrives, what is lost, and what ends it."""

import asyncio
import socket
import time
from collections import Counter
from contextlib import asynccontextmanager, suppress
from functools import partial

import pytest
from aiomqtt import MqttError

from ipchain.consensus.raft.messages import AppendEntries, Entry, Heartbeat, HeartbeatReply
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier
from ipchain.identity.roster import Member, Membership
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.broker.address import BrokerAddress
from ipchain.node.broker.probe import ProbeConnection
from ipchain.node.broker.program import Make
from ipchain.node.broker.server import running_broker
from ipchain.node.mqtt import connection, echo, pacing
from ipchain.node.mqtt import port as port_module
from ipchain.node.mqtt.connection import MAX_OUTBOX_FRAMES, BrokerLogin, Outbox, build_topics, create_mqtt_client
from ipchain.node.mqtt.echo import FAIL_AFTER_ECHOES, EchoMonitor, NotAuthorised
from ipchain.node.mqtt.port import KeyElsewhere, MqttPort
from ipchain.node.task_group import cancel_and_wait
from ipchain.node.wire.limits import BAD_SIGNATURES, MAX_FRAME_BYTES, MUTE_US
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.sealing import FrameSealer
from ipchain.office.messages import Relay
from tests.support.node.node_network import PATIENCE_S, until
from tests.support.requirements import BROKERS, require

NETWORK = "line"
OFFICES = ("AU", "EM", "RU")
SIGNERS = {office: Ed25519Signer(office, NETWORK, office.encode() * 16) for office in OFFICES}
VERIFIER = Ed25519Verifier(NETWORK, {office: signer.public_key for office, signer in SIGNERS.items()})
MEMBERS = Membership(tuple(Member(office) for office in OFFICES))
CONSORTIUM = Consortium(NETWORK, "raft", 1, {1: EpochMembers(MEMBERS, VERIFIER)})


class Notes:
    """A port owner that records every call."""

    def __init__(self):
        self.notes = Counter()
        self.spoken = []
        self.heard_from = []
        self.news = asyncio.Event()

    def wake(self):
        self.news.set()

    def now(self):
        return time.monotonic_ns() // 1000

    def is_committed(self, entry):
        return False

    def get_current_view(self):
        return 0

    def get_encoded_record_count(self):
        return 1

    def on_connected(self):
        pass

    def handle_node_message(self, peer, message):
        self.notes["aside"] += 1

    def on_message_sent(self, kind, header, receivers):
        self.spoken.append((kind, header.instance, header.sequence, receivers))

    def on_message_received(self, envelope):
        self.heard_from.append((envelope.sender, envelope.instance, envelope.sequence))

    def note(self, reason, /, **facts):
        self.notes[reason] += 1


@pytest.fixture(params=BROKERS)
def broker(request, tmp_path):
    require(request.param)
    with running_broker(tmp_path, NETWORK, OFFICES, make=request.param) as running:
        yield running


@asynccontextmanager
async def line(broker, office, instance=1, status=None, **login):
    """A port that is connected; ended afterwards, whatever has become of it."""
    notes = Notes()
    port = MqttPort(BrokerLogin(broker.address, **login), CONSORTIUM, SIGNERS[office], instance, notes, status)
    port.notes = notes
    port.life = asyncio.create_task(port.run())
    await until(lambda: connected(port))
    try:
        yield port
    finally:
        await cancel_and_wait([port.life])


async def connected(port):
    return port.is_connected or port.life.done()


async def next_of(port):
    async with asyncio.timeout(PATIENCE_S):
        while (heard := port.take_message()) is None:
            port.notes.news.clear()
            await port.notes.news.wait()
    return heard


@pytest.mark.slow
def test_a_word_to_all_and_a_word_to_one_arrive_with_their_sender(broker):
    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em, line(broker, "RU") as ru:
            au.broadcast(Heartbeat(1, 1, 0, 0))
            assert await next_of(em) == await next_of(ru) == ("AU", Heartbeat(1, 1, 0, 0))
            em.send("AU", HeartbeatReply(1, 1, 0, 0))
            assert await next_of(au) == ("EM", HeartbeatReply(1, 1, 0, 0))
            assert ru.take_message() is None
            (kind, *known, receivers) = au.notes.spoken[0]
            assert (kind, receivers) == ("Heartbeat", ("EM", "RU"))
            assert em.notes.heard_from == [("AU", *known)]

    asyncio.run(play())


@pytest.mark.slow
def test_what_is_said_in_one_turn_is_one_publish_and_keeps_its_order(broker, monkeypatch):
    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            publishes = Counter()
            arrived = em._open
            monkeypatch.setattr(
                em, "_open", lambda topic, raw, **kept: (publishes.update([topic]), arrived(topic, raw, **kept))
            )
            for beat in range(100):
                au.broadcast(Heartbeat(1, beat, 0, 0))
            heard = [(await next_of(em))[1].beat for _ in range(100)]
            assert heard == list(range(100))
            assert publishes[f"{NETWORK}/from/AU/all"] == 1

    asyncio.run(play())


@pytest.mark.slow
def test_a_lost_broker_is_found_again_and_what_waited_is_said(broker):
    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            await asyncio.to_thread(broker.kill)
            await until(lambda: apart(au, em))
            au.broadcast(Heartbeat(1, 7, 0, 0))
            await asyncio.to_thread(broker.start)
            await until(lambda: connected(em))
            # A peer that subscribes late misses the message; protocols retransmit.
            while em.take_message() is None:
                au.broadcast(Heartbeat(1, 8, 0, 0))
                with suppress(TimeoutError):
                    async with asyncio.timeout(0.1):
                        await em.notes.news.wait()
            assert au.connection_count >= 2
            assert au.notes.notes["connection-lost"]

    async def apart(*ports):
        return not any(port.is_connected for port in ports)

    asyncio.run(play())


@pytest.mark.slow
def test_the_older_of_two_processes_with_one_key_stops(broker):
    async def play():
        async with line(broker, "AU", instance=1) as older, line(broker, "AU", instance=2) as newer:
            with pytest.raises(KeyElsewhere, match="another process runs as AU"):
                await asyncio.wait_for(asyncio.shield(older.life), PATIENCE_S)
            assert not newer.life.done()

    asyncio.run(play())


@pytest.mark.slow
@pytest.mark.usefixtures("each_broker")
def test_a_forbidden_topic_is_found_by_its_silence(tmp_path, monkeypatch):
    """The broker says nothing of it: no error for the subscription, none for the publish."""
    monkeypatch.setattr(echo, "TIMEOUT_S", 0.02)

    async def play(broker):
        elsewhere = Consortium("elsewhere", "raft", 1, {1: EpochMembers(MEMBERS, VERIFIER)})
        login = BrokerLogin(broker.address, broker.tls_for("AU"))
        notes = Notes()
        with pytest.raises(NotAuthorised, match="elsewhere/from/AU/all"):
            await asyncio.wait_for(MqttPort(login, elsewhere, SIGNERS["AU"], 1, notes).run(), PATIENCE_S)
        assert notes.notes["connected"]
        assert notes.notes["not-authorised"]

    with running_broker(tmp_path, NETWORK, OFFICES, secured=True) as broker:
        asyncio.run(play(broker))


def test_an_office_that_hears_its_own_words_late_is_not_taken_for_a_forbidden_one(monkeypatch):
    """Each of them comes back only after the next was said."""
    monkeypatch.setattr(echo, "TIMEOUT_S", 0.001)
    said = []

    class SlowClient:
        async def subscribe(self, topic):
            pass

        async def unsubscribe(self, topic):
            said.append("heard under the first topic")
            raise MqttError("enough")

        async def publish(self, topic, word, **_):
            said.append(word)
            if len(said) > FAIL_AFTER_ECHOES // 2:
                asyncio.get_running_loop().call_soon(ear.matches, said[-2])

    topics = build_topics(NETWORK, "AU", OFFICES)
    ear = EchoMonitor(topics, topics.direct_topics["AU"], FrameSealer(CONSORTIUM, SIGNERS["AU"], 1), Notes())
    with pytest.raises(MqttError, match="enough"):
        asyncio.run(ear.run(SlowClient()))
    assert said[-1] == "heard under the first topic"


@pytest.mark.slow
def test_two_processes_with_one_certificate_throw_each_other_out_and_say_so(tmp_path, monkeypatch):
    """The broker binds the name of a connection to the certificate, so the newer one always wins."""
    require("mosquitto")
    monkeypatch.setattr(port_module, "LONGEST_WAIT_S", port_module.SHORTEST_WAIT_S)

    async def play(broker):
        async with (
            line(broker, "AU", instance=1, credentials=broker.tls_for("AU")) as one,
            line(broker, "AU", instance=2, credentials=broker.tls_for("AU")) as other,
        ):
            await until(lambda: contested(one, other))

    async def contested(*ports):
        return any(port.notes.notes["connection-contested"] for port in ports)

    with running_broker(tmp_path, NETWORK, OFFICES, secured=True, make=Make.MOSQUITTO) as broker:
        asyncio.run(play(broker))


@pytest.mark.slow
def test_garbage_and_what_the_broker_kept_are_counted_and_change_nothing(broker):
    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            await asyncio.to_thread(shout, f"{NETWORK}/from/EM/all", b"no frame", f"{NETWORK}/to/AU/QQ", b"x")
            await until(lambda: has_counted(au))
            em.broadcast(Heartbeat(1, 1, 0, 0))
            assert await next_of(au) == ("EM", Heartbeat(1, 1, 0, 0))

    async def has_counted(port):
        return port.rejected_frame_counts["length", "EM"] == 1 and port.ignored_publish_counts["topic"] == 1

    def shout(*said):
        with ProbeConnection(broker.host, broker.port, None) as outsider:
            for topic, raw in zip(said[::2], said[1::2], strict=True):
                outsider.publish(topic, raw)

    asyncio.run(play())


@pytest.mark.slow
def test_a_relay_that_is_too_long_goes_in_parts(broker):
    entries = tuple(SignedTransaction(bytes(60_000 + number), b"s" * 64) for number in range(8))

    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            au.broadcast(Relay(entries))
            heard = []
            while len(heard) < len(entries):
                heard += (await next_of(em))[1].entries
            assert tuple(heard) == entries
            assert not au.unsendable_counts

    asyncio.run(play())


@pytest.mark.slow
def test_entries_relayed_in_one_turn_go_as_one_message(broker):
    entries = tuple(SignedTransaction(b"%d" % number, b"s" * 64) for number in range(5))

    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            for entry in entries:
                au.broadcast(Relay((entry,)))
            au.broadcast(Relay(entries[:2]))
            assert await next_of(em) == ("AU", Relay(entries))

    asyncio.run(play())


@pytest.mark.slow
def test_entries_that_a_leader_orders_in_the_same_turn_are_not_relayed_too(broker):
    entries = tuple(SignedTransaction(b"%d" % number, b"s" * 64) for number in range(3))
    ordered = AppendEntries(1, 0, 0, (Entry(1, Batch("AU", 0, entries[:2])),), 0)

    async def play():
        async with line(broker, "AU") as au, line(broker, "EM") as em:
            for entry in entries:
                au.broadcast(Relay((entry,)))
            au.broadcast(ordered)
            assert [await next_of(em), await next_of(em)] == [("AU", ordered), ("AU", Relay(entries[2:]))]
            au.broadcast(Relay(entries[:1]))
            assert await next_of(em) == ("AU", Relay(entries[:1])), "later it is offered again"

    asyncio.run(play())


def test_an_outbox_loses_its_oldest_and_keeps_each_publish_within_the_limit():
    async def play():
        outbox = Outbox()
        for number in range(MAX_OUTBOX_FRAMES + 5):
            outbox.put("a", b"%05d" % number)
        assert outbox.dropped_count == 5
        assert (await outbox.take())[1].startswith(b"00005")
        for _ in range(3):
            outbox.put("long", bytes(MAX_FRAME_BYTES // 2))
        outbox.put("short", b"x")
        taken = [await outbox.take() for _ in range(3)]
        assert [(topic, len(raw)) for topic, raw in taken] == [
            ("long", MAX_FRAME_BYTES),
            ("short", 1),
            ("long", MAX_FRAME_BYTES // 2),
        ]

    asyncio.run(play())


@pytest.mark.slow
def test_on_a_slow_link_a_heartbeat_overtakes_a_large_append(broker, monkeypatch):
    """EM measures its link as slow. RU does not, and receives both in their order."""
    monkeypatch.setattr(echo, "SLOW_US", 0)
    entry = SignedTransaction(bytes(150_000), b"s" * 64)
    append = AppendEntries(1, 0, 0, (Entry(1, Batch("AU", 0, (entry,))),), 0)

    async def play():
        async with line(broker, "AU") as au, line(broker, "RU") as ru, line(broker, "EM", status=bytes) as em:
            em.send("AU", HeartbeatReply(1, 1, 0, 0))
            await next_of(au)
            au.broadcast(append)
            au.broadcast(Heartbeat(1, 2, 0, 1))
            assert [(await next_of(em))[1] for _ in range(2)] == [Heartbeat(1, 2, 0, 1), append]
            assert [(await next_of(ru))[1] for _ in range(2)] == [append, Heartbeat(1, 2, 0, 1)]
            assert em.notes.notes["slow-line"] == 1
            assert [receivers for kind, *_, receivers in au.notes.spoken if kind == "AppendEntries"] == [
                ("EM",),
                ("RU",),
            ]

    asyncio.run(play())


def test_messages_that_were_queued_before_the_instance_was_raised_are_not_signed_with_the_new_one():
    notes = Notes()
    port = MqttPort(BrokerLogin(BrokerAddress("127.0.0.1", 0, secured=False)), CONSORTIUM, SIGNERS["AU"], 1, notes)
    port.pacer.receive(0, "EM", pacing.HEADER.pack(pacing.MAGIC, pacing.SLOW, 0, 0, 0))
    first, second = (AppendEntries(1, index, 1, (Entry(1, Batch("AU", 0, ())),), 0) for index in (1, 2))
    port.send("EM", first)
    port.send("EM", second)
    frame_bytes = len(FrameSealer(CONSORTIUM, SIGNERS["AU"], 1).seal(first))
    ack = pacing.HEADER.pack(pacing.MAGIC, pacing.ACK, 0, 0, frame_bytes)

    port.set_instance(2)
    port.pacer.receive(notes.now(), "EM", ack)
    assert [instance for _, instance, *_ in notes.spoken] == [1]

    port.send("EM", first)
    assert [instance for _, instance, *_ in notes.spoken] == [1, 2]


def test_a_peer_is_muted_by_the_clock_of_the_office():
    """In a live run that is the run's clock, so that its speed does not lengthen the mute."""
    notes = Notes()
    port = MqttPort(BrokerLogin(BrokerAddress("127.0.0.1", 0, secured=False)), CONSORTIUM, SIGNERS["AU"], 1, notes)
    sealer = FrameSealer(CONSORTIUM, SIGNERS["EM"], 1)

    def receive(at, flipped_bits):
        notes.now = lambda: at
        frame = sealer.seal(Heartbeat(1, 1, 0, 0))
        port._on_publish(f"{NETWORK}/from/EM/all", frame[:-1] + bytes([frame[-1] ^ flipped_bits]), False)
        return port.take_message()

    for _ in range(BAD_SIGNATURES):
        receive(0, 1)

    assert receive(MUTE_US - 1, 0) is None
    assert receive(MUTE_US, 0) == ("EM", Heartbeat(1, 1, 0, 0))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
def test_a_port_keeps_trying_however_long_its_broker_is_down(broker, monkeypatch):
    """The delay doubles with each attempt, and 2 ** 1024 does not fit a float."""
    monkeypatch.setattr(port_module, "SHORTEST_WAIT_S", 0.0)

    async def play():
        async with line(broker, "AU") as au:
            await asyncio.to_thread(broker.kill)
            await until(lambda: has_tried(au))
            await asyncio.to_thread(broker.start)
            await until(lambda: connected(au))
            assert au.is_connected

    async def has_tried(port):
        return port.notes.notes["no-connection"] > 1030 or port.life.done()

    asyncio.run(play())


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["cancelled while it dials", "cancelled while it waits", "timed out"])
def test_a_connection_that_is_given_up_is_closed(monkeypatch, ending):
    """Left open, it would keep its will at a broker that answers late, and end only when it is collected."""
    if ending == "timed out":
        monkeypatch.setattr(connection, "TIMEOUT_S", 0.01)

    async def play(silent_broker):
        client = create_mqtt_client(BrokerLogin(BrokerAddress(*silent_broker.getsockname(), secured=False)), print)
        entering = asyncio.create_task(client.__aenter__())
        await asyncio.sleep(0)
        with silent_broker.accept()[0] as line:  # blocks the loop, so that the client still dials
            line.setblocking(False)
            receive = partial(asyncio.get_running_loop().sock_recv, line, 1000)
            if ending == "cancelled while it waits":
                assert await receive()
            if ending != "timed out":
                entering.cancel()
            with pytest.raises(MqttError if ending == "timed out" else asyncio.CancelledError):
                await entering
            async with asyncio.timeout(PATIENCE_S):
                while await receive():
                    pass

    with socket.create_server(("127.0.0.1", 0)) as silent_broker:
        asyncio.run(play(silent_broker))
