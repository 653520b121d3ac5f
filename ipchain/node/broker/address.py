"""A broker's address, and the TLS credentials that a client connects with.

Credentials identify the connection only. A thief can read traffic and disturb it, but cannot act as the office, which
signs its messages with other keys.

Not here: issuing credentials (`certificates`).
"""

import os
import ssl
import stat
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

from ipchain.errors import UsageError
from ipchain.foundation.text_files import decode_text
from ipchain.node.broker.errors import BrokerProblem
from ipchain.node.storage.disk import format_chown_advice

_DEFAULT_PORTS: Final = {"mqtts": 8883, "mqtt": 1883}
"""URL schemes with their default ports (IANA)."""


@dataclass(frozen=True, slots=True)
class BrokerAddress:
    """`mqtts://broker.example:8883` (`secured`: TLS with client certificates), or `mqtt://127.0.0.1:1883`."""

    host: str
    port: int
    secured: bool

    def __str__(self) -> str:
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{'mqtts' if self.secured else 'mqtt'}://{host}:{self.port}"


def parse_broker_address(text: str) -> BrokerAddress:
    """Parse an address. Raises UsageError, also for a remote broker without TLS."""
    example = "write for example mqtts://broker.example:8883"
    try:
        parts = urlsplit(text if "://" in text else f"mqtts://{text}")
        port = parts.port
        (parts.hostname or "").encode("idna")  # refuses empty and overlong labels
    except ValueError as error:
        raise UsageError(f'"{text}" is no broker\'s address ({error}); {example}') from error
    if (
        parts.scheme not in _DEFAULT_PORTS
        or not parts.hostname
        or parts.path
        or parts.query
        or parts.username is not None
    ):
        raise UsageError(f'"{text}" is no broker\'s address; {example}')
    address = BrokerAddress(parts.hostname, port or _DEFAULT_PORTS[parts.scheme], secured=parts.scheme == "mqtts")
    if not address.secured and not is_loopback(address.host):
        raise UsageError(f"{address} would be open to everybody on the way; use mqtts://, or a broker on this computer")
    return address


def is_loopback(host: str) -> bool:
    """Whether the host is a loopback address or `localhost`. Names are not resolved."""
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


AUTHORITY_FILE: Final = "authority.pem"
CERTIFICATE_FILE: Final = "certificate.pem"
KEY_FILE: Final = "key.pem"

_GROUP_AND_OTHER_BITS: Final = 0o077


@dataclass(frozen=True, slots=True)
class Credentials:
    """The folder that holds `authority.pem`, `certificate.pem` and `key.pem`."""

    folder: Path

    def context(self) -> ssl.SSLContext:
        """Create a client context: TLS 1.2 or later, only this authority, host name checked.

        Raises BrokerProblem if a file is missing or damaged, or if other users can read the key.
        """
        return self._create_context(ssl.PROTOCOL_TLS_CLIENT)

    def context_of_broker(self) -> ssl.SSLContext:
        """Create a server context that requires a client certificate of this authority. Raises BrokerProblem."""
        context = self._create_context(ssl.PROTOCOL_TLS_SERVER)
        context.verify_mode = ssl.CERT_REQUIRED
        return context

    def _create_context(self, side: int) -> ssl.SSLContext:
        key = self.folder / KEY_FILE
        try:
            if key.stat().st_mode & _GROUP_AND_OTHER_BITS:
                mode = stat.S_IMODE(key.stat().st_mode)
                raise BrokerProblem(f"{key} can be read by others (mode {mode:04o}); run: chmod 600 {key}")
            context = ssl.SSLContext(side)
            context.minimum_version = ssl.TLSVersion.TLSv1_2
            with _as_pem(self.folder / AUTHORITY_FILE) as authority:
                context.load_verify_locations(authority)
            with _as_pem(self.folder / CERTIFICATE_FILE) as certificate, _as_pem(key) as private_key:
                context.load_cert_chain(certificate, private_key)
        except ssl.SSLError as error:
            raise BrokerProblem(
                f"the files in {self.folder} are damaged or do not belong together ({error.reason or error}); "
                "take all three again from where the network was made"
            ) from error
        except PermissionError as error:
            raise BrokerProblem(
                f"cannot read the credentials in {self.folder}; {format_chown_advice(self.folder)}"
            ) from error
        except OSError as error:
            raise BrokerProblem(
                f"cannot read the broker's credentials in {self.folder}: {error.strerror or error}; "
                f"it has to hold {AUTHORITY_FILE}, {CERTIFICATE_FILE} and {KEY_FILE}"
            ) from error
        return context


def read_pem(path: Path) -> bytes:
    """Read a PEM file and normalise its encoding and line ends, so that TLS libraries accept it. Raises OSError."""
    return "".join(f"{line.strip()}\n" for line in decode_text(path.read_bytes()).splitlines() if line.strip()).encode()


@contextmanager
def _as_pem(path: Path) -> Iterator[str]:
    """Yield the file's name, or that of a pipe from which its normalised content can be read once.

    `ssl` takes a key from a file only, and a temporary file would leave a copy of the key on the disk.
    """
    if (pem := read_pem(path)) == path.read_bytes():
        yield str(path)
        return
    read_end, write_end = os.pipe()
    # A thread, because the content may exceed the pipe's buffer.
    writer = threading.Thread(target=_write_and_close, args=(write_end, pem))
    writer.start()
    try:
        yield f"/dev/fd/{read_end}"
    finally:
        os.close(read_end)
        writer.join()


def _write_and_close(descriptor: int, content: bytes) -> None:
    # The reader stops early at a damaged file, and reports that itself.
    with suppress(BrokenPipeError), os.fdopen(descriptor, "wb") as pipe:
        pipe.write(content)


def write_private(path: Path, content: bytes) -> None:
    """Replace a file atomically, with mode 0600 from the start. It belongs to the folder's owner, also under root."""
    temporary = path.with_name(f".{path.name}.new")
    temporary.unlink(missing_ok=True)
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, 0o600)
    with os.fdopen(descriptor, "wb") as file:
        folder = path.parent.stat()
        if os.geteuid() == 0 != folder.st_uid:
            os.fchown(descriptor, folder.st_uid, folder.st_gid)
        file.write(content)
        file.flush()
        os.fsync(descriptor)
    temporary.replace(path)
