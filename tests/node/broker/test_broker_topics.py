"""What an office can do to others through the broker: nothing. On real Mosquitto and a real NATS server.

A broker does not say that it dropped a message, so every test lets a permitted one follow on the same connection: when
that has come, whatever went before it has come or never will.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest

from ipchain.node.broker.probe import HungUp, ProbeConnection
from ipchain.node.broker.server import running_broker
from tests.support.requirements import BROKERS, require

OFFICES = ("EM", "RU", "AU")
LARGEST_FRAME_BYTES = 262_144


@pytest.fixture(scope="module", params=BROKERS)
def broker(request, tmp_path_factory):
    require(request.param)
    with running_broker(tmp_path_factory.mktemp("net"), "demo", OFFICES, secured=True, make=request.param) as broker:
        yield broker


def line(broker, office, client_id=""):
    return ProbeConnection(broker.host, broker.port, broker.tls_for(office), client_id)


def heard_until_done(reader):
    """What the reader hears before the message that says that all is said."""
    heard = []
    while (message := reader.receive())[1] != b"done":
        heard.append(message[0])
    return heard


def say_and_listen(office, payload):
    office.publish("demo/from/EM/all", payload)
    office.receive()


@pytest.mark.slow
def test_offices_speak_to_all_and_to_one(broker):
    with line(broker, "EM") as em, line(broker, "RU") as ru, line(broker, "AU") as au:
        for office, reader in (("EM", em), ("RU", ru), ("AU", au)):
            assert reader.subscribe("demo/from/+/all")
            assert reader.subscribe(f"demo/to/{office}/#")

        em.publish("demo/to/RU/EM", b"for RU alone")
        em.publish("demo/from/EM/all", b"done")

        assert heard_until_done(ru) == ["demo/to/RU/EM"]
        assert heard_until_done(au) == []
        assert heard_until_done(em) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "topic",
    [
        "demo/from/RU/all",  # in another's name to all
        "demo/to/AU/RU",  # in another's name to one
        "demo/from/all",
        "demo/to/AU",  # in nobody's name
        "demo/to/AU/EM/more",
        "other/from/EM/all",  # in another network
        "$SYS/broker/version",
    ],
)
def test_nobody_speaks_where_it_may_not(broker, topic):
    with line(broker, "EM") as em, line(broker, "AU") as au:
        assert au.subscribe("demo/from/+/all")
        assert au.subscribe("demo/to/AU/#")

        em.publish(topic, b"forged")
        em.publish("demo/to/AU/EM", b"done")

        assert heard_until_done(au) == []


@pytest.mark.sampled(16)
@pytest.mark.parametrize(
    "topics", ["demo/to/RU/#", "demo/to/RU/EM", "demo/to/+/EM", "demo/to/#", "demo/#", "#", "+/+/+/+", "demo/from/EM/#"]
)
def test_nobody_reads_what_is_for_another(broker, topics):
    with line(broker, "EM") as em, line(broker, "AU") as au:
        au.subscribe(topics)  # the broker may say yes to this and still deliver nothing
        assert au.subscribe("demo/to/AU/#")

        em.publish("demo/to/RU/EM", b"for RU alone")
        em.publish("demo/from/EM/draft", b"for nobody yet")
        em.publish("demo/to/AU/EM", b"done")

        assert heard_until_done(au) == []


@pytest.mark.slow
def test_nobody_takes_over_the_connection_of_another(broker):
    """With Mosquitto the name in the certificate is the client id; a NATS server makes up one that nobody can guess."""
    with line(broker, "EM") as em, line(broker, "AU", client_id="EM") as au, line(broker, "AU", client_id="EM"):
        assert em.subscribe("demo/from/+/all")
        em.publish("demo/from/EM/all", b"done")

        assert heard_until_done(em) == []
        with pytest.raises(HungUp):
            au.receive()  # but a second connection of the same office replaces the first


@pytest.mark.slow
def test_the_largest_frame_passes_and_a_larger_packet_ends_the_connection(broker):
    with line(broker, "EM") as em, line(broker, "AU") as au, line(broker, "RU") as ru:
        assert ru.subscribe("demo/from/+/all")

        em.publish("demo/from/EM/all", bytes(LARGEST_FRAME_BYTES))
        assert ru.receive() == ("demo/from/EM/all", bytes(LARGEST_FRAME_BYTES))

        # In its own thread: Python 3.14 raises the error of a failed TLS write again on the thread's next connection.
        with ThreadPoolExecutor() as thread, pytest.raises(ConnectionError):
            thread.submit(say_and_listen, em, bytes(2 * LARGEST_FRAME_BYTES)).result()
        au.publish("demo/from/AU/all", b"done")
        assert heard_until_done(ru) == []
