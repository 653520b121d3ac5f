"""`ipchain node vouch` and `ipchain consortium keys`: get a voucher or the public keys from a running office.

A voucher is an office's confirmation that a certificate's entry took effect. `ipchain verify` needs the keys.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    check_office,
    connect_when_ready,
    resolve_data_folder,
    run_exchange,
    warn_unless_current,
)
from ipchain.cli.options import Force, RequireCurrent, flag
from ipchain.cli.results.verify import EXITS
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.user_files import Output, write_files
from ipchain.interop.certificate_file import UnreadableCertificate, format_certificate, read_certificate
from ipchain.interop.consortium_keys import SUFFIX, parse_keys_file
from ipchain.node.certifying import add_member_voucher
from ipchain.node.control_client import ControlClient
from ipchain.report.verification import compute_keys_fingerprint, read_limited_bytes, verify_certificate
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
    content = read_limited_bytes(file)
    try:
        certificate = read_certificate(content)
    except UnreadableCertificate:
        raise UsageError(verify_certificate(content, None).headline) from None

    async def exchange() -> Exit:
        async with _connect_to_office(office, resolve_data_folder(office, folder, data)) as client:
            keys_file = await client.keys_file()
            text = format_certificate(await add_member_voucher(client, certificate, parse_keys_file(keys_file)))
        write_files({Output(file, may_replace_input=True): text}, force=True)
        verification = verify_certificate(text, keys_file)
        print(escape_controls(f"added the voucher of {office} to {file}"))
        print(verification.headline)
        return EXITS[verification.verdict]

    return run_exchange(office, exchange())


def keys(
    office: Running,
    /,
    *,
    out: Annotated[Path | None, flag("--out", "-o", help="The file to write; NETWORK.keys.json if left out.")] = None,
    force: Force = False,
    require_current: RequireCurrent = False,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Write the members and public keys that a running office knows, for 'ipchain verify'."""
    from ipchain.report.certificate_files import is_earlier_keys_file  # noqa: PLC0415 - not for --help

    async def exchange() -> Exit:
        data_folder = resolve_data_folder(office, folder, data)
        async with _connect_to_office(office, data_folder, require_current=require_current) as client:
            text = await client.keys_file()
        consortium_keys = parse_keys_file(text)
        path = out or Path(consortium_keys.network + SUFFIX)
        output = Output(path, "another file with --out", partial(is_earlier_keys_file, consortium_keys))
        write_files({output: text}, force=force)
        fingerprint = compute_keys_fingerprint(consortium_keys)
        print(escape_controls(f"made {path}, as of block {consortium_keys.height}; its fingerprint is {fingerprint}"))
        return Exit.SUCCESS

    return run_exchange(office, exchange())


@asynccontextmanager
async def _connect_to_office(
    office: str, data_folder: Path, *, require_current: bool = False
) -> AsyncIterator[ControlClient]:
    try:
        async with connect_when_ready(data_folder) as client, asyncio.timeout(TIMEOUT_S):
            warn_unless_current(await check_office(client, office, data_folder, require_current=require_current))
            yield client
    except TimeoutError as error:
        raise ComputerError(f"{office} did not answer within {TIMEOUT_S} s") from error
