"""Probes a broker: whether it accepts this office, why not, and how fast it forwards.

The client library reports most failures as a timeout. The probe therefore uses a minimal blocking MQTT 3.1.1 client
(section numbers: OASIS standard of 29 October 2014). From a coroutine, use `asyncio.to_thread`. A probe disconnects any
connection with the same certificate.

It sends two messages at once to the office's own topic. A broker without TCP_NODELAY takes 40 ms for the second
(Nagle's algorithm, RFC 896, against delayed acknowledgements, RFC 1122 4.2.3.2), and would add that to every vote.

Not here: whether the office may broadcast (`mqtt.echo`).
"""

import socket
import ssl
import time
from statistics import median_low
from typing import Final, Self

from ipchain.errors import invariant
from ipchain.names import OfficeId
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.errors import BrokerUnreachable, ConnectFailed

TIMEOUT_S: Final = 20
"""For every reply, unless `set_timeout` changes it."""

_CONNECT: Final = 0x10
_CONNACK: Final = 0x20
_PUBLISH: Final = 0x30
_SUBSCRIBE: Final = 0x82
_SUBACK: Final = 0x90
_DISCONNECT: Final = 0xE0

_REFUSED: Final = 0x80
_CLEAN_SESSION: Final = 0x02
_KEEP_ALIVE_S: Final = 60


class HungUp(ConnectionError):
    """The other side ended the connection."""


class NotAccepted(ConnectionError):
    """CONNACK had this return code (3.2.2.3) instead of 0."""

    def __init__(self, code: int) -> None:
        super().__init__(f"return code {code}")
        self.code = code


class ProbeConnection:
    """One connection at QoS 0. Every failure is an OSError, which includes ssl.SSLError."""

    def __init__(self, host: str, port: int, credentials: Credentials | None, client_id: str = "") -> None:
        """Connect and send CONNECT. Without a client id the broker assigns one (3.1.3.1)."""
        self._socket = _connection(host, port, credentials)
        try:
            name = _text(client_id)
            self._send(_CONNECT, _text("MQTT") + bytes((4, _CLEAN_SESSION)) + _KEEP_ALIVE_S.to_bytes(2) + name)
            _check(self._receive(_CONNACK)[1])
        except BaseException:
            self._socket.close()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def set_timeout(self, timeout_s: float) -> None:
        """Set the timeout for all later replies."""
        self._socket.settimeout(timeout_s)

    def acknowledge_late(self) -> None:
        """Delay the next TCP acknowledgement, as on a busy connection.

        On a new or idle connection Linux acknowledges at once, which would hide Nagle's algorithm at the broker.
        """
        if hasattr(socket, "TCP_QUICKACK"):
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 0)

    def subscribe(self, topics: str) -> bool:
        """Subscribe, and return whether the broker accepts. It may accept and still deliver nothing."""
        self._send(_SUBSCRIBE, (1).to_bytes(2) + _text(topics) + b"\x00")
        return self._receive(_SUBACK)[2] != _REFUSED

    def publish(self, topic: str, *payloads: bytes) -> None:
        """Publish messages in one write, without acknowledgement."""
        self._write(b"".join(_packet(_PUBLISH, _text(topic) + payload) for payload in payloads))

    def receive(self) -> tuple[str, bytes]:
        """The next message: its topic and payload. Raises TimeoutError when there is none for a while."""
        body = self._receive(_PUBLISH)
        end = 2 + int.from_bytes(body[:2])
        return body[2:end].decode(), body[end:]

    def close(self) -> None:
        """Disconnect cleanly."""
        try:
            self._send(_DISCONNECT, b"")
        except OSError:
            pass  # The broker has already closed the connection.
        finally:
            self._socket.close()

    def _send(self, kind: int, body: bytes) -> None:
        self._write(_packet(kind, body))

    def _write(self, packets: bytes) -> None:
        try:
            self._socket.sendall(packets)
        except ssl.SSLEOFError as error:
            raise HungUp("the broker ended the connection") from error

    def _receive(self, kind: int) -> bytes:
        """The body of the next packet of this kind; others are passed over."""
        while True:
            first = self._exactly(1)[0]
            length = shift = 0
            while True:
                (digit,) = self._exactly(1)
                length |= (digit & 0x7F) << shift
                shift += 7
                if digit < _REFUSED:
                    break
            body = self._exactly(length)
            if first & 0xF0 == kind & 0xF0:
                return body

    def _exactly(self, count: int) -> bytes:
        received = bytearray()
        while len(received) < count:
            part = self._socket.recv(count - len(received))
            if not part:
                raise HungUp("the broker ended the connection")
            received += part
        return bytes(received)


def _connection(host: str, port: int, credentials: Credentials | None) -> socket.socket:
    context = credentials.context() if credentials else None
    connection = socket.create_connection((host, port), TIMEOUT_S)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if context is None:
        return connection
    # Under TLS 1.2 the broker checks our certificate during the handshake. Under TLS 1.3 the handshake would succeed,
    # and our first write would lose its alert.
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    try:
        return context.wrap_socket(connection, server_hostname=host)
    except BaseException:
        connection.close()
        raise


def _check(code: int) -> None:
    if code:
        raise NotAccepted(code)


def _packet(kind: int, body: bytes) -> bytes:
    return bytes((kind,)) + _length(len(body)) + body


def _text(text: str) -> bytes:
    """1.5.3: two bytes of length, then UTF-8."""
    content = text.encode()
    return len(content).to_bytes(2) + content


def _length(count: int) -> bytes:
    """2.2.3: seven bits to a byte, the lowest first, the eighth saying that more follows."""
    invariant(0 <= count < 1 << 28, "broker.packet-has-a-length", count=count)
    digits = bytearray()
    while count > 0x7F:
        digits.append(count & 0x7F | 0x80)
        count >>= 7
    return bytes((*digits, count))


SLOW_US: Final = 20_000
"""A round above this is worth a warning: no broker on a local network needs it."""

_ROUNDS: Final = 5
_ECHO_TIMEOUT_S: Final = 10

_ALERTS: Final = {
    "CERTIFICATE_REQUIRED": "it asks for a certificate; name the folder with the office's credentials",
    "HANDSHAKE_FAILURE": "it asks for a certificate; name the folder with the office's credentials",
    "UNKNOWN_CA": "this certificate is from another authority; take the one this network's authority has issued",
    "CERTIFICATE_EXPIRED": "this certificate has expired; ask the network's operator for a new one",
    "CERTIFICATE_REVOKED": "this certificate was revoked; ask the network's operator for a new one",
    "UNSUPPORTED_CERTIFICATE": "this certificate is not an office's; take the one in the office's own folder",
    "BAD_CERTIFICATE": "this certificate is not an office's; take the one in the office's own folder",
}
"""What OpenSSL calls a broker's refusal, and what it means for an office."""


def probe(
    host: str,
    port: int,
    network: str,
    office: OfficeId,
    credentials: Credentials | None,
    timeout_s: float = _ECHO_TIMEOUT_S,
) -> int:
    """Connect, and return the round-trip time of two messages in microseconds. Raises NoEntry with a remedy.

    `timeout_s` limits the wait for these messages.
    """
    is_accepted = False
    try:
        with ProbeConnection(host, port, credentials, client_id=office) as connection:
            is_accepted = True
            connection.set_timeout(timeout_s)
            return _round_us(connection, f"{network}/to/{office}/{office}")
    except ssl.SSLCertVerificationError as error:
        reason = (
            f"its own certificate does not fit ({error.verify_message}); "
            "it is another network's broker, or it was reached under a name its certificate does not have"
        )
    except ssl.SSLError as error:
        reason = _alert(error.reason or str(error), credentials)
    except socket.gaierror:
        reason = "nobody knows that name; is it spelt right?"
    except ConnectionRefusedError:
        reason = "nobody listens there; start the broker, or name the port it really has"
        raise BrokerUnreachable(host, port, office, reason) from None
    except NotAccepted as error:
        reason = f"it does not know this office ({error}); is {office} a member of the network?"
    except ConnectionError:
        reason = _hung_up(credentials)
    except TimeoutError:
        reason = (
            f"it passes nothing on for {office} in {network}; is that the network's name, and the office a member?"
            if is_accepted
            else f"no answer within {TIMEOUT_S} s; is a firewall between here and there?"
        )
    except OSError as error:
        reason = f"{error.strerror or error}; is there a way from here to there?"
    raise ConnectFailed(host, port, office, reason)


def _round_us(connection: ProbeConnection, topic: str) -> int:
    if not connection.subscribe(topic):
        raise TimeoutError("the broker said no, and will deliver nothing")
    took = []
    for _ in range(_ROUNDS):
        connection.acknowledge_late()
        began = time.monotonic_ns()
        # In one piece: sent apart, the second could carry the acknowledgement that a slow broker waits for.
        connection.publish(topic, b"", b"")
        connection.receive()
        connection.receive()
        took.append((time.monotonic_ns() - began) // 1000)
    return median_low(took)


def _alert(reason: str, credentials: Credentials | None) -> str:
    known = next((message for alert, message in _ALERTS.items() if reason.endswith(alert)), None)
    return known or f"{_hung_up(credentials)} (TLS: {reason})"


def _hung_up(credentials: Credentials | None) -> str:
    if credentials is None:
        return "it hung up at once; it may ask for certificates, so name the folder with the office's credentials"
    return "it hung up at once; does it speak TLS on this port? Its log says more"
