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
from datetime import UTC, datetime
from statistics import median_low
from typing import Final, Self

from ipchain.errors import invariant
from ipchain.foundation.names import OfficeId
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.errors import BrokerUnreachable, ConnectFailed
from ipchain.node.broker.expiry import RENEWAL_ADVICE, CertificateExpiry, read_expiry, read_peer_expiry

TIMEOUT_S: Final = 20
"""The timeout for every reply, unless `set_timeout` changes it."""

_CONNECT_TIMEOUT_S: Final = 4
"""Short, because a starting office waits for it, and a computer that is off does not answer."""

_CONNECT: Final = 0x10
_CONNACK: Final = 0x20
_PUBLISH: Final = 0x30
_SUBSCRIBE: Final = 0x82
_SUBACK: Final = 0x90
_DISCONNECT: Final = 0xE0

_REFUSED: Final = 0x80
_SERVER_UNAVAILABLE: Final = 3
_CLEAN_SESSION: Final = 0x02
_KEEP_ALIVE_S: Final = 60


class HungUp(ConnectionError):
    """The other side closed the connection."""


class NotAccepted(ConnectionError):
    """The broker refused the connection: CONNACK had this return code (3.2.2.3) instead of 0."""

    def __init__(self, code: int) -> None:
        super().__init__(f"return code {code}")
        self.code = code


class ProbeConnection:
    """One connection at QoS 0. Every failure is an OSError, which includes ssl.SSLError."""

    def __init__(self, host: str, port: int, credentials: Credentials | None, client_id: str = "") -> None:
        """Connect and send CONNECT. Without a client id the broker assigns one (3.1.3.1)."""
        self.was_retained = False
        """Whether the broker had stored the last message received (3.3.1.3)."""
        self._socket = _open_socket(host, port, credentials)
        try:
            encoded_id = _encode_string(client_id)
            self._send(
                _CONNECT, _encode_string("MQTT") + bytes((4, _CLEAN_SESSION)) + _KEEP_ALIVE_S.to_bytes(2) + encoded_id
            )
            _check_return_code(self._receive(_CONNACK)[1])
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

    def read_broker_expiry(self) -> CertificateExpiry | None:
        """Return when the broker's certificate expires; None without TLS."""
        return read_peer_expiry(self._socket) if isinstance(self._socket, ssl.SSLSocket) else None

    def delay_next_ack(self) -> None:
        """Delay the next TCP acknowledgement, as on a busy connection.

        On a new or idle connection Linux acknowledges at once, which would hide Nagle's algorithm at the broker.
        """
        if hasattr(socket, "TCP_QUICKACK"):
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 0)

    def subscribe(self, topics: str) -> bool:
        """Subscribe, and return whether the broker accepts. It may accept and still deliver nothing."""
        self._send(_SUBSCRIBE, (1).to_bytes(2) + _encode_string(topics) + b"\x00")
        return self._receive(_SUBACK)[2] != _REFUSED

    def publish(self, topic: str, *payloads: bytes) -> None:
        """Publish messages in one write, without acknowledgement."""
        self._write(b"".join(_encode_packet(_PUBLISH, _encode_string(topic) + payload) for payload in payloads))

    def receive(self) -> tuple[str, bytes]:
        """Receive the next message's topic and payload. Raises TimeoutError if none arrives in time."""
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
        self._write(_encode_packet(kind, body))

    def _write(self, packets: bytes) -> None:
        try:
            self._socket.sendall(packets)
        except ssl.SSLEOFError as error:
            raise HungUp("the broker ended the connection") from error

    def _receive(self, kind: int) -> bytes:
        """Receive the body of the next packet of this kind, skipping others."""
        while True:
            header = self._read_exactly(1)[0]
            length = shift = 0
            while True:
                (digit,) = self._read_exactly(1)
                length |= (digit & 0x7F) << shift
                shift += 7
                if digit < _REFUSED:
                    break
            body = self._read_exactly(length)
            if header & 0xF0 == kind & 0xF0:
                self.was_retained = bool(header & 1)
                return body

    def _read_exactly(self, count: int) -> bytes:
        received = bytearray()
        while len(received) < count:
            part = self._socket.recv(count - len(received))
            if not part:
                raise HungUp("the broker ended the connection")
            received += part
        return bytes(received)


def _open_socket(host: str, port: int, credentials: Credentials | None) -> socket.socket:
    context = credentials.context() if credentials else None
    connection = socket.create_connection((host, port), _CONNECT_TIMEOUT_S)
    connection.settimeout(TIMEOUT_S)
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


def _check_return_code(code: int) -> None:
    if code:
        raise NotAccepted(code)


def _encode_packet(kind: int, body: bytes) -> bytes:
    return bytes((kind,)) + _encode_length(len(body)) + body


def _encode_string(text: str) -> bytes:
    """Encode a string (1.5.3): two bytes of length, then UTF-8."""
    content = text.encode()
    return len(content).to_bytes(2) + content


def _encode_length(count: int) -> bytes:
    """Encode a length (2.2.3): seven bits per byte, the lowest first; the eighth says that more follow."""
    invariant(0 <= count < 1 << 28, "broker.packet-has-a-length", count=count)
    digits = bytearray()
    while count > 0x7F:
        digits.append(count & 0x7F | 0x80)
        count >>= 7
    return bytes((*digits, count))


SLOW_US: Final = 20_000
"""A round trip above this deserves a warning: no broker on a local network takes so long."""

NOT_LISTENING: Final = "nothing listens there; start the broker, or correct the port"

_ROUNDS: Final = 5
_ECHO_TIMEOUT_S: Final = 10

_ALERTS: Final = {
    "CERTIFICATE_REQUIRED": "it asks for a certificate; name the folder with the office's credentials",
    "HANDSHAKE_FAILURE": "it asks for a certificate; name the folder with the office's credentials",
    "UNKNOWN_CA": "this certificate is from another authority; take the one this network's authority has issued",
    "CERTIFICATE_EXPIRED": f"this certificate has expired; {RENEWAL_ADVICE}, and copy the new one here",
    "CERTIFICATE_REVOKED": "this certificate was revoked; ask the network's operator for a new one",
    "UNSUPPORTED_CERTIFICATE": "this certificate is not an office's; take the one in the office's own folder",
}
"""By OpenSSL's name for the broker's TLS alert, what it means for an office."""


_NOT_YET_VALID, _EXPIRED = 9, 10
_WRONG_NAME: Final = (62, 64)
"""OpenSSL's X509_V_ERR codes."""


def probe(
    host: str,
    port: int,
    network: str,
    office: OfficeId,
    credentials: Credentials | None,
    timeout_s: float = _ECHO_TIMEOUT_S,
) -> int:
    """Connect, and return the round-trip time of two messages in microseconds. Raises ConnectFailed with a remedy.

    `timeout_s` limits the wait for these messages.
    """
    is_accepted = False
    try:
        with ProbeConnection(host, port, credentials, client_id=office) as connection:
            is_accepted = True
            connection.set_timeout(timeout_s)
            return _measure_round_trip_us(connection, f"{network}/to/{office}/{office}")
    except OSError as error:
        if not is_accepted:
            error_type, reason = _diagnose(error, credentials)
        elif isinstance(error, TimeoutError):
            error_type = ConnectFailed
            reason = f"it forwards nothing for {office} in {network}; check the network's name and its members"
        else:
            error_type, reason = BrokerUnreachable, "it closed the connection"
    raise error_type(host, port, office, reason)


def _diagnose(error: OSError, credentials: Credentials | None) -> tuple[type[ConnectFailed], str]:
    """Find the cause of a failed connection. Only an explicit refusal is permanent; any other may be transient."""
    match error:
        case ssl.SSLCertVerificationError() if credentials is not None:
            return _diagnose_certificate(error, credentials)
        case ssl.SSLError() if (error.reason or "").endswith("BAD_CERTIFICATE"):
            # Also the answer of a broker whose clock was reset by a power cut.
            return BrokerUnreachable, "this certificate is not an office's, or the broker's clock is behind"
        case ssl.SSLError() if explanations := [
            text for alert, text in _ALERTS.items() if alert in (error.reason or "")
        ]:
            return ConnectFailed, explanations[0]
        case NotAccepted() if error.code != _SERVER_UNAVAILABLE:
            return ConnectFailed, f"it does not know this office ({error}); is the office a member of the network?"
        case socket.gaierror():
            return BrokerUnreachable, "the name does not resolve; check its spelling and the name server"
        case ConnectionRefusedError():
            return BrokerUnreachable, NOT_LISTENING
        case ConnectionError() if credentials is None:
            return ConnectFailed, "it closed the connection; it may ask for certificates, so use mqtts://"
        case ssl.SSLError() | ConnectionError():
            return BrokerUnreachable, f"it closed the connection ({error}); it is restarting, or this port has no TLS"
        case TimeoutError():
            return BrokerUnreachable, "no answer; its computer is off, or a firewall blocks the port"
        case _:
            return BrokerUnreachable, f"{error.strerror or error}; its computer is off, or the network is down"


def _diagnose_certificate(
    error: ssl.SSLCertVerificationError, credentials: Credentials
) -> tuple[type[ConnectFailed], str]:
    clock = f"this computer's date is {datetime.now(UTC):%Y-%m-%d}"
    if error.verify_code == _NOT_YET_VALID:
        return BrokerUnreachable, f"its certificate is not valid yet, because {clock}; set the clock"
    if error.verify_code == _EXPIRED:
        if (local_expiry := read_expiry(credentials.folder)).has_passed:
            return (
                BrokerUnreachable,
                f"the certificates {local_expiry} ({clock}); {RENEWAL_ADVICE}, and copy the new ones here",
            )
        return BrokerUnreachable, f"the broker's certificate has expired ({clock}); {RENEWAL_ADVICE}"
    if error.verify_code in _WRONG_NAME:
        return ConnectFailed, "its certificate is for another name; use the --address given to 'ipchain network up'"
    return ConnectFailed, f"it is another network's broker ({error.verify_message})"


def _measure_round_trip_us(connection: ProbeConnection, topic: str) -> int:
    if not connection.subscribe(topic):
        raise TimeoutError("the broker said no, and will deliver nothing")
    round_trips_us = []
    for _ in range(_ROUNDS):
        connection.delay_next_ack()
        started_ns = time.monotonic_ns()
        # In one piece: sent apart, the second could carry the acknowledgement that a slow broker waits for.
        connection.publish(topic, b"", b"")
        connection.receive()
        connection.receive()
        round_trips_us.append((time.monotonic_ns() - started_ns) // 1000)
    return median_low(round_trips_us)
