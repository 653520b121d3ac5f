"""Writes the configuration of a NATS server as an MQTT broker, from the template in `nodes/broker`.

The topic `a/b` is the subject `a.b`, and the wildcards `+` and `#` are `*` and `>`. A user is a certificate's subject.
NATS has no permission patterns, so every office is listed.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from string import Template
from typing import Final

from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.broker.address import AUTHORITY_FILE, CERTIFICATE_FILE, KEY_FILE, write_private
from ipchain.node.broker.plan import BrokerPlan, credentials_of, format_config_path, is_barred
from ipchain.node.broker.program import BrokerProgram
from ipchain.scenario.files import find_shipped_folder

READY_LOG_TEXT: Final = "Server is ready"
"""What the server logs once it is listening."""

_CONFIGURATION: Final = "nats.conf"
_ACCESS_SECTION: Final = "# ---- access control ----"


def configure(program: BrokerProgram, plan: BrokerPlan, folder: Path, port: int) -> tuple[str | Path, ...]:
    """Write the server's configuration into the folder, and return the command that starts it."""
    if plan.neighbours:
        raise UsageError("only Mosquitto fetches from other brokers; install it, or let all offices share one broker")
    template = (find_shipped_folder("nodes") / "broker" / _CONFIGURATION).read_text(encoding="utf-8")
    if not plan.secured:
        template = template.partition(_ACCESS_SECTION)[0]
    configuration = Template(template).substitute(
        store=json.dumps(format_config_path(folder / "store")),
        listen=json.dumps(f"[{plan.address}]:{port}" if ":" in plan.address else f"{plan.address}:{port}"),
        tls=_format_tls_block(folder) if plan.secured else "",
        users="\n".join(_format_users(plan, folder)) if plan.secured else "",
    )
    write_private(folder / _CONFIGURATION, configuration.encode())
    return program.path, "-c", folder / _CONFIGURATION


def _format_tls_block(folder: Path) -> str:
    folder_path = format_config_path(folder)
    files = {"cert_file": CERTIFICATE_FILE, "key_file": KEY_FILE, "ca_file": AUTHORITY_FILE}
    options = ", ".join(f"{option}: {json.dumps(f'{folder_path}/{name}')}" for option, name in files.items())
    return f"tls {{ {options}, verify_and_map: true }}"


def _format_users(plan: BrokerPlan, folder: Path) -> Iterator[str]:
    from ipchain.node.broker.certificates import read_installed_subject, read_issued_subject  # noqa: PLC0415 - slow; only for TLS

    authority = folder.parent / "authority"
    for office in plan.client_names:
        if is_barred(folder.parent, office):
            continue
        if authority.exists():
            subject = read_issued_subject(authority, office)
        else:  # It is stored offline.
            subject = read_installed_subject(credentials_of(folder.parent, office).folder, office, broker=folder)
        yield _format_user(plan.network, office, subject)


def _format_user(network: str, office: OfficeId, subject: str) -> str:
    # `to/EM/#` also means the topic `to/EM` itself, which is a subject of its own here.
    writes = [f"{network}.from.{office}.>", f"{network}.to.*.{office}"]
    reads = [f"{network}.from.*.all", f"{network}.to.{office}", f"{network}.to.{office}.>"]
    permissions = f"publish: {{ allow: {json.dumps(writes)} }}, subscribe: {{ allow: {json.dumps(reads)} }}"
    return f"    {{ user: {json.dumps(subject)}, permissions: {{ {permissions} }} }}"
