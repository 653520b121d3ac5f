"""A line to a broker, spoken by hand: the few packets of MQTT 3.1.1 that it takes to find out how things stand.

Offices talk through a client library. It hides what matters here: why a broker refuses, and how long the broker alone
takes. So this is blocking, at quality of service 0, and knows nothing of reconnecting. Section numbers are those of
the OASIS standard of 29 October 2014.

Not here: what is asked over it (`knocking`).
"""

import socket
import ssl
import time
from statistics import median_low
from typing import Final, Self

from ipchain.errors import invariant
from ipchain.names import OfficeId
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.errors import NoEntry, NoMembers

PATIENCE_S: Final = 20
"""For every answer, unless `wait_at_most` says otherwise."""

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
    """The broker answered the greeting with this code (3.2.2.3) instead of 0."""

    def __init__(self, code: int) -> None:
        super().__init__(f"return code {code}")
        self.code = code


class ProbeConnection:
    """One connection. Raises OSError, of which ssl.SSLError is one, whenever something is in the way."""

    def __init__(self, host: str, port: int, credentials: Credentials | None, client_id: str = "") -> None:
        """Connect and greet. Without a client id the broker makes one up (3.1.3.1)."""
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

    def wait_at_most(self, patience_s: float) -> None:
        """From now on, for every answer."""
        self._socket.settimeout(patience_s)

    def acknowledge_late(self) -> None:
        """Have the next packet acknowledged as in a conversation: late, in the hope of an answer to go with it.

        At its beginning, and after a pause, Linux acknowledges at once, which hides a broker that waits for it.
        """
        if hasattr(socket, "TCP_QUICKACK"):
            self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 0)

    def subscribe(self, topics: str) -> bool:
        """Ask for these topics; whether the broker says yes. It may say yes and deliver nothing."""
        self._send(_SUBSCRIBE, (1).to_bytes(2) + _text(topics) + b"\x00")
        return self._receive(_SUBACK)[2] != _REFUSED

    def publish(self, topic: str, *payloads: bytes) -> None:
        """Hand messages over, all in one piece; nobody says what becomes of them."""
        self._write(b"".join(_packet(_PUBLISH, _text(topic) + payload) for payload in payloads))

    def hear(self) -> tuple[str, bytes]:
        """The next message: its topic and payload. Raises TimeoutError when there is none for a while."""
        body = self._receive(_PUBLISH)
        end = 2 + int.from_bytes(body[:2])
        return body[2:end].decode(), body[end:]

    def close(self) -> None:
        """Say goodbye, so that the broker need not wonder."""
        try:
            self._send(_DISCONNECT, b"")
        except OSError:
            pass  # It has gone before us, which comes to the same.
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
    line = socket.create_connection((host, port), PATIENCE_S)
    line.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if context is None:
        return line
    # Here the broker looks at our certificate first. Under TLS 1.3 we would believe ourselves connected, and its
    # refusal would be lost as soon as we speak.
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    try:
        return context.wrap_socket(line, server_hostname=host)
    except BaseException:
        line.close()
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


# Whether the broker lets this office in, and if not, why not; whether it passes messages on, and how fast.
#
# A client library only says that time ran out. So an office knocks once before it connects: a short connection made by
# hand (`line`), on which every refusal gets its words.
#
# On it the office says two things at once to itself, on the one topic where nobody else listens. A broker that holds
# small packets back until the last one is acknowledged takes 40 ms for the second (Nagle's algorithm, RFC 896, against
# delayed acknowledgements, RFC 1122 4.2.3.2). Every round of votes would pay that.
#
# Knocking takes the place of a connection the office already has. It blocks; from a coroutine use `asyncio.to_thread`.
#
# Not here: whether the office may speak to all; it finds out by hearing its own first words.


SLOW_US: Final = 20_000
"""A round above this is worth a warning: no broker on a local network needs it."""

_ROUNDS: Final = 5
_ECHO_PATIENCE_S: Final = 10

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
    patience_s: float = _ECHO_PATIENCE_S,
) -> int:
    """Be let in and say something; the microseconds until two messages are back. Raises NoEntry with a remedy.

    `patience_s`: how long what was said may take to come back.
    """
    came_in = False
    try:
        with ProbeConnection(host, port, credentials, client_id=office) as line:
            came_in = True
            line.wait_at_most(patience_s)
            return _round_us(line, f"{network}/to/{office}/{office}")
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
        raise NoMembers(host, port, office, reason) from None
    except NotAccepted as error:
        reason = f"it does not know this office ({error}); is {office} a member of the network?"
    except ConnectionError:
        reason = _hung_up(credentials)
    except TimeoutError:
        reason = (
            f"it passes nothing on for {office} in {network}; is that the network's name, and the office a member?"
            if came_in
            else f"no answer within {PATIENCE_S} s; is a firewall between here and there?"
        )
    except OSError as error:
        reason = f"{error.strerror or error}; is there a way from here to there?"
    raise NoEntry(host, port, office, reason)


def _round_us(line: ProbeConnection, topic: str) -> int:
    if not line.subscribe(topic):
        raise TimeoutError("the broker said no, and will deliver nothing")
    took = []
    for _ in range(_ROUNDS):
        line.acknowledge_late()
        began = time.monotonic_ns()
        # In one piece: sent apart, the second could carry the acknowledgement that a slow broker waits for.
        line.publish(topic, b"", b"")
        line.hear()
        line.hear()
        took.append((time.monotonic_ns() - began) // 1000)
    return median_low(took)


def _alert(reason: str, credentials: Credentials | None) -> str:
    known = next((words for alert, words in _ALERTS.items() if reason.endswith(alert)), None)
    return known or f"{_hung_up(credentials)} (TLS: {reason})"


def _hung_up(credentials: Credentials | None) -> str:
    if credentials is None:
        return "it hung up at once; it may ask for certificates, so name the folder with the office's credentials"
    return "it hung up at once; does it speak TLS on this port? Its log says more"
