"""`ipchain node vouch` and `ipchain consortium keys`: what a running office gives to holders and verifiers."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, flag
from ipchain.cli.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    answered,
    check_office,
    connect_when_ready,
    data_of,
)
from ipchain.cli.scenarios import write_files
from ipchain.cli.verify import EXITS
from ipchain.errors import ComputerError, UsageError
from ipchain.interop.certificate_file import NotRead, certificate_text, read_certificate
from ipchain.interop.consortium_keys import SUFFIX, read_keys
from ipchain.node.certifying import with_voucher_of
from ipchain.node.control_client import ControlClient
from ipchain.report.verification import bytes_of, fingerprint_of, verify_certificate
from ipchain.sentences.visible_text import escape_controls


def vouch(
    office: Running,
    file: Annotated[Path, Parameter(help="The certificate file; the voucher is added to it.")],
    /,
    *,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Confirm that the entry of a certificate took effect. Exit code 3 while further members must do so."""
    raw = bytes_of(file)
    try:
        shown = read_certificate(raw)
    except NotRead:
        raise UsageError(verify_certificate(raw, None).headline) from None

    async def exchange() -> Exit:
        async with _office(office, data_of(office, folder, data)) as client:
            known = await client.keys_file()
            text = certificate_text(await with_voucher_of(client, shown, read_keys(known)))
        write_files({file: text}, force=True)
        found = verify_certificate(text, known)
        print(escape_controls(f"added the voucher of {office} to {file}"))
        print(found.headline)
        return EXITS[found.verdict]

    return answered(office, exchange())


def keys(
    office: Running,
    /,
    *,
    out: Annotated[Path | None, flag("--out", "-o", help="The file to write; NETWORK.keys.json if left out.")] = None,
    force: Force = False,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Write the members and public keys that a running office knows, for 'ipchain verify'."""

    async def exchange() -> Exit:
        async with _office(office, data_of(office, folder, data)) as client:
            text = await client.keys_file()
        known = read_keys(text)
        path = out or Path(known.network + SUFFIX)
        write_files({path: text}, force=force)
        print(escape_controls(f"made {path}, as of block {known.height}; its fingerprint is {fingerprint_of(known)}"))
        return Exit.HELD

    return answered(office, exchange())


@asynccontextmanager
async def _office(office: str, place: Path) -> AsyncIterator[ControlClient]:
    try:
        async with connect_when_ready(place) as client, asyncio.timeout(TIMEOUT_S):
            await check_office(client, office, place)
            yield client
    except TimeoutError as error:
        raise ComputerError(f"{office} did not answer within {TIMEOUT_S} s") from error
