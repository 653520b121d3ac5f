"""Clients that no broker of ours may let in, and how each comes by its certificate."""

import shutil
import ssl
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from ipchain.node.broker.address import AUTHORITY_FILE, Credentials
from ipchain.node.broker.certificates import CERTIFICATE_LIFETIME, CertificateAuthority


@dataclass(frozen=True)
class NoCertificate:
    """Uses TLS and trusts the network's authority, but has no client certificate."""

    folder: Path

    def context(self):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(self.folder / AUTHORITY_FILE)
        return context


def none(network, _folder):
    return NoCertificate(network / "authority")


def self_signed(network, folder):
    """A self-signed certificate with the name EM."""
    CertificateAuthority.create(folder, "EM")
    shutil.copy(folder / AUTHORITY_FILE, folder / "certificate.pem")
    return _trusting(network, folder)


def of_another_authority(network, folder):
    """Everything is right, the network's name included, but for who signed it."""
    CertificateAuthority.create(folder / "authority", "demo").issue_for_office(folder / "EM", "EM")
    return _trusting(network, folder / "EM")


def expired(network, folder):
    CertificateAuthority(network / "authority").issue_for_office(
        folder, "EM", datetime.now(UTC) - CERTIFICATE_LIFETIME - timedelta(days=1)
    )
    return Credentials(folder)


def of_the_broker(network, _folder):
    """Of the right authority, but for another role."""
    return Credentials(network / "broker")


def _trusting(network, folder):
    shutil.copy(network / "authority" / AUTHORITY_FILE, folder / AUTHORITY_FILE)
    return Credentials(folder)


OUTSIDERS = {
    none: "it asks for a certificate",
    self_signed: "from another authority",
    of_another_authority: "from another authority",
    expired: "has expired",
    of_the_broker: "not an office's",
}
"""Each with the cause that `probe` must report."""
