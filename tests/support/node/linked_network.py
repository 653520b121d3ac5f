"""Real offices and gateways on loopback, each office behind a link to the broker that a test can slow down or cut."""

import json
import socket
import threading
import time
from contextlib import ExitStack, closing, contextmanager, suppress
from http.client import HTTPConnection
from typing import NamedTuple

from ipchain.node.broker.held_port import ReservedPort
from tests.support.node.gateway_harness import gateway_of
from tests.support.node.node_network import PATIENCE_S, NodeNetwork, open_network

LOOPBACK = "127.0.0.1"


class BrokerLink:
    """A TCP relay. `bits_per_s` limits each direction (0: no limit). During a cut, data waits as in a real network."""

    def __init__(self, broker_port):
        self.bits_per_s = 0
        self._is_up = threading.Event()
        self._is_up.set()
        self._broker_port = broker_port
        self._listener = socket.create_server((LOOPBACK, 0))
        self._sockets = [self._listener]
        self.port = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self):
        self._is_up.clear()

    def heal(self):
        self.bits_per_s = 0
        self._is_up.set()

    def close(self):
        self.heal()
        for connection in self._sockets:
            with suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)
            connection.close()

    def _accept(self):
        with suppress(OSError):
            while True:
                office, _ = self._listener.accept()
                self._sockets.append(office)
                broker = socket.create_connection((LOOPBACK, self._broker_port))
                self._sockets.append(broker)
                for source, sink in ((office, broker), (broker, office)):
                    sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self._copy, args=(source, sink), daemon=True).start()

    def _copy(self, source, sink):
        with suppress(OSError):
            while data := source.recv(2800 if self.bits_per_s else 65536):
                self._is_up.wait()
                if rate := self.bits_per_s:
                    time.sleep(8 * len(data) / rate)
                sink.sendall(data)
        self._is_up.wait()
        with suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


class LinkedNetwork(NamedTuple):
    """`links`, `gateways` and `status_ports` are by office."""

    network: NodeNetwork
    links: dict
    gateways: dict
    status_ports: dict

    def fetch_health(self, office):
        """Return the status code of the office's own `/health`, and the reason."""
        with closing(HTTPConnection(LOOPBACK, self.status_ports[office], timeout=PATIENCE_S)) as connection:
            connection.request("GET", "/health")
            response = connection.getresponse()
            return response.status, json.load(response)["why"]

    def list_log_reasons(self, office):
        lines = self.network.log(office).splitlines()
        return [json.loads(line)["reason"] for line in lines if line.startswith("{") and line.endswith("}")]


@contextmanager
def open_linked_network(folder, offices, model, *, with_gateways=None, slow_links=()):
    """Start the offices, and wait until those with gateways (by default all) are healthy.

    `slow_links` has pairs of an office and the bits per second of its link.
    """
    with ExitStack() as stack:
        network = stack.enter_context(open_network(folder, offices, model))
        links = {office: stack.enter_context(closing(BrokerLink(network.broker.port))) for office in offices}
        for office, bits_per_s in slow_links:
            links[office].bits_per_s = bits_per_s

        ports = {office: stack.enter_context(ReservedPort(LOOPBACK)).number for office in offices}
        for office in offices:
            address = str(network.broker.address).replace(f":{network.broker.port}", f":{links[office].port}")
            network.start(office, "--status-port", ports[office], broker=address)
        gateways = {office: stack.enter_context(gateway_of(network, office)) for office in with_gateways or offices}
        yield LinkedNetwork(network, links, gateways, ports)


def wait_for(condition):
    """Poll until the condition returns a true value, and return that."""
    deadline = time.monotonic() + PATIENCE_S
    while not (value := condition()):
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.1)
    return value
