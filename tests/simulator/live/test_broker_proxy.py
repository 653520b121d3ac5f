"""The proxy between an office and a real broker."""

import asyncio

import pytest

from ipchain.consensus.raft.messages import PreVote
from ipchain.node.broker.errors import BrokerProblem
from ipchain.node.broker.probe import ProbeConnection
from ipchain.node.broker.server import running_broker
from ipchain.node.wire.sealing import FrameSealer
from ipchain.simulator.live.processes.broker_proxy import LOOPBACK, BrokerEndpoint, BrokerProxy, build_endpoint
from tests.support.node.wire_harness import INSTANCE, WireHarness
from tests.support.requirements import BROKERS, require


class Crossing:
    """Takes down what leaves and what comes."""

    def __init__(self):
        self.went = []

    def on_published(self, *what):
        self.went.append(("left", *what))

    def on_forwarded(self, *what):
        self.went.append(("came", *what))


@pytest.fixture(scope="module", params=BROKERS)
def broker(request, tmp_path_factory):
    require(request.param)
    with running_broker(tmp_path_factory.mktemp("broker"), "run", ("AU", "US"), make=request.param) as running:
        yield running


def frame(to=None):
    wire = WireHarness("raft")
    return FrameSealer(wire.consortium, wire.keys["AU"], INSTANCE).seal(PreVote(1, 0, 0), to)


def test_what_an_office_says_goes_to_the_broker_and_waits_for_its_moment_at_the_other_end(broker):
    emulator, said = Crossing(), frame()

    def talk(port, other_port):
        with (
            ProbeConnection(LOOPBACK, port, None, "AU") as speaker,
            ProbeConnection(LOOPBACK, other_port, None, "US") as listener,
        ):
            assert listener.subscribe("run/from/AU/all")
            assert listener.subscribe("run/to/US/US")
            speaker.publish("run/from/AU/all", said)
            speaker.publish("run/to/US/US", b"to itself, which waits for nothing")
            return listener.receive()

    async def scene():
        speaks, hears = (
            BrokerProxy(office, BrokerEndpoint(broker.host, broker.port), emulator) for office in ("AU", "US")
        )
        try:
            return await asyncio.to_thread(talk, await speaks.open(), await hears.open())
        finally:
            await speaks.close()
            await hears.close()

    assert asyncio.run(scene()) == ("run/to/US/US", b"to itself, which waits for nothing")
    assert emulator.went[0] == ("left", "AU", None, said)
    assert ("came", "US", "run/from/AU/all", said) in emulator.went


@pytest.mark.slow
@pytest.mark.usefixtures("each_broker")
def test_a_proxy_refuses_the_certificate_of_another_office(tmp_path):
    def comes_in(port, credentials):
        try:
            ProbeConnection(LOOPBACK, port, credentials).close()
        except OSError, BrokerProblem:
            return False
        return True

    async def scene(broker):
        proxy = BrokerProxy("AU", build_endpoint(broker, "AU"), Crossing())
        port = await proxy.open()
        try:
            shown = (broker.tls_for("AU"), broker.tls_for("US"), None)
            return [await asyncio.to_thread(comes_in, port, one) for one in shown]
        finally:
            await proxy.close()

    with running_broker(tmp_path, "run", ("AU", "US"), secured=True) as broker:
        assert asyncio.run(scene(broker)) == [True, False, False]


def test_a_shut_proxy_refuses_connections_and_reopens_on_the_same_port(broker):
    async def scene():
        proxy = BrokerProxy("AU", BrokerEndpoint(broker.host, broker.port), Crossing())
        port = await proxy.open()
        proxy.disconnect_all()
        with pytest.raises(ConnectionRefusedError):
            await asyncio.open_connection(LOOPBACK, port)
        assert await proxy.open() == port
        await asyncio.to_thread(lambda: ProbeConnection(LOOPBACK, port, None, "AU").close())
        await proxy.close()

    asyncio.run(scene())
