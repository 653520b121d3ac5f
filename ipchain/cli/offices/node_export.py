"""`ipchain node export`: export the register of a running office, from its own copy of the ledger."""

import asyncio
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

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
from ipchain.cli.options import DEFAULT_OUTPUT, Force, OutputOptions, RequireCurrent, flag
from ipchain.cli.results.export import ExportFormatOption, write_export
from ipchain.errors import ComputerError
from ipchain.node.local_network.state import format_status_advice
from ipchain.rights.legal_effects.extracts import RegisterExtract


def export(
    office: Running,
    /,
    *,
    out: Annotated[Path, flag("--out", help="The folder to write into.")],
    to: ExportFormatOption = "csv",
    force: Force = False,
    folder: Folder = None,
    data: Data = None,
    require_current: RequireCurrent = False,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Write a running office's register as WIPO ST.96, or as tables of rights, licences and other interests."""
    from ipchain.report.export import build_st96_export, build_table_export  # noqa: PLC0415 - not for --help
    from ipchain.report.register_tables import REGISTER_TABLE_BUILDERS  # noqa: PLC0415

    data_folder = resolve_data_folder(office, folder, data)
    today = datetime.now(UTC).date()

    async def export_register() -> Exit:
        extracts: list[RegisterExtract] = []
        async with connect_when_ready(data_folder) as client:
            status = await check_office(client, office, data_folder, require_current=require_current)
            page = None
            while page is None or page.extracts:
                async with asyncio.timeout(TIMEOUT_S):
                    page = await client.read_register(today, is_first=page is None)
                extracts += page.extracts

        if to == "st96":
            files = build_st96_export(extracts, page.on, {})
        else:
            files = build_table_export((build_table(extracts, {}) for build_table in REGISTER_TABLE_BUILDERS), to)
        write_export(files, out, output, force=force, command=f"node export {office}")
        warn_unless_current(status)
        return Exit.SUCCESS

    try:
        return run_exchange(office, export_register())
    except TimeoutError:
        raise ComputerError(
            f"{office} has not answered for {TIMEOUT_S} s; see {format_status_advice(data_folder)}"
        ) from None
