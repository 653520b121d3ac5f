"""`ipchain node import`: enter the existing rights of a register's files at a running office.

The files are read as by `ipchain import`, under the law of the ledger. `node.register_import` sends the entries.
"""

import asyncio
import shlex
import sys
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    check_office,
    connect_when_ready,
    parse_office_code,
    resolve_data_folder,
    run_exchange,
)
from ipchain.cli.options import flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.node.control_client import OfficeGone
from ipchain.node.local_network.state import format_status_advice
from ipchain.node.register_import import NOT_DESIGNATED, LiveImport
from ipchain.office.import_entries import build_designated_part
from ipchain.register_files.records import ImportResult, ParsedRight
from ipchain.register_files.row_counts import describe_skipped
from ipchain.rights.actions import Holding, Particulars
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import build_office_laws
from ipchain.scenario.completing.imported_names import convert_records, describe_omissions, name_imported_right
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.sentences.reasons import REGISTER_REASONS
from ipchain.sentences.visible_text import escape_controls

_RESUME_ADVICE: Final = "Repeat the command to resume: nothing is entered twice."


def import_register(
    office: Running,
    /,
    *files: Annotated[str, Parameter(help="The tables, XML or JSON files, archives or folders of one register.")],
    mapping: Annotated[
        str, flag("--mapping", help="A mapping file, a shipped one, or plain for a written table.")
    ] = "",
    encoding: Annotated[str, flag("--encoding", help="Of text that is not Unicode, such as windows-1251.")] = "",
    skip_unreadable: Annotated[
        bool, flag("--skip-unreadable", help="Import the other records if some cannot be read.")
    ] = False,
    origin: Annotated[
        str, flag("--origin", help="The files are this office's: enter the parts that they designate here.")
    ] = "",
    per_entry: Annotated[
        int | None, flag("--per-entry", help="The most rights in one entry; as many as fit by default.", whole=True)
    ] = None,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Enter the existing rights of a register at a running office. Repeat the command to resume it.

    Exit code 1: rights were refused; 2: nothing was submitted; 3: not all are committed yet; 4: the office stopped.
    """
    if not files:
        raise UsageError(f"name the files of a register: ipchain node import {office} marks.csv")
    if per_entry is not None and per_entry < 1:
        raise UsageError("an entry holds at least one right; write --per-entry 1 or more")
    me = OfficeId(office)
    source = parse_office_code(origin) if origin else me
    data_folder = resolve_data_folder(office, folder, data)

    async def exchange() -> Exit:
        async with connect_when_ready(data_folder) as client:
            await check_office(client, office, data_folder)
            await client.wait_until_current()
            async with asyncio.timeout(TIMEOUT_S):
                law = (await client.law()).law
                governance = await client.read_governance()
                registers = (await client.standing()).registers
            if me in governance.suspended:
                standing = "is suspended" if me in governance.members else "is not a member"
                print(f"refused: {office} {standing}, so it cannot import")
                return Exit.FAILURE
            if source not in registers:
                raise UsageError(f"{source} is not in this network; write one of {', '.join(sorted(registers))}")

            holdings, particulars = _read_rights(
                files, mapping, encoding, source, law, registers, skips=skip_unreadable
            )
            designated = sorted({code for holding in holdings for code in holding.territory})
            if source != me:
                holdings = tuple(build_designated_part(holding) for holding in holdings if me in holding.territory)
                particulars, designated = {}, []

            live_import = LiveImport(client, particulars, _ProgressPrinter(len(holdings)), TIMEOUT_S)
            try:
                await live_import.run(holdings, per_entry, None if source == me else me)
            except OfficeGone:
                raise ComputerError(f"{office} stopped during the import. Start it. {_RESUME_ADVICE}") from None

        _print_result(live_import, source)
        if designated:
            command = f"ipchain node import OFFICE FILES --origin {office}"
            print(f"Designated offices enter their own parts ({', '.join(designated)}): {command}")
        return Exit.FAILURE if live_import.refusals else Exit.SUCCESS

    try:
        return run_exchange(office, exchange())
    except TimeoutError:
        advice = f"see {format_status_advice(data_folder)}. {_RESUME_ADVICE}"
        print(escape_controls(f"An entry was not committed within {TIMEOUT_S} s; {advice}"))
        return Exit.NOT_TESTED
    except KeyboardInterrupt:
        print(_RESUME_ADVICE, file=sys.stderr)
        raise


def _read_rights(
    files: Sequence[str],
    mapping: str,
    encoding: str,
    office: OfficeId,
    law: str,
    registers: Sequence[OfficeId],
    *,
    skips: bool,
) -> tuple[tuple[Holding, ...], Mapping[RightId, Particulars]]:
    """Read an office's register, as that office enters it on a ledger with this law and these registers."""
    from ipchain.cli.authoring.import_preview import read_register_files  # noqa: PLC0415 - not for the start of an office

    laws = build_office_laws(load_profiles_under(law, registers))
    reading = read_register_files(files, mapping, encoding, laws[office], datetime.now(UTC).date())
    preview = shlex.join(("ipchain", "import", *files, "--office", office))
    for option, value in (("--mapping", mapping), ("--encoding", encoding)):
        if value:
            preview += f" {option} {shlex.quote(value)}"
    _check_reading(reading, preview, skips=skips)
    if not laws[office].has(clauses.UNDATED_TERM) and any(map(_lacks_facts, reading.imported)):
        remedy = f"add them, or let the members vote for the law {clauses.UNDATED_TERM.first_edition} first"
        raise UsageError(f"the law {law} would invent missing filing dates, causes of ends or exclusivity; {remedy}")

    records = {name_imported_right(office, record): record for record in reading.imported}
    peers = set(registers) - {office}
    for note in describe_omissions(office, reading.imported, laws, peers):
        print(escape_controls(f"warning: {note}"), file=sys.stderr)
    holdings, particulars = convert_records(office, records, {}, PartyId, laws, peers)
    return holdings, {details.right: details for details in particulars}


def _lacks_facts(record: ParsedRight) -> bool:
    is_end_unexplained = record.kind in {"trade-mark", "design"} and record.state in {"discontinued", "ceased"}
    return not record.filed or is_end_unexplained or any(licence.exclusive is None for licence in record.licences)


def _check_reading(reading: ImportResult, preview_command: str, *, skips: bool) -> None:
    """Raise UsageError for records that cannot be read, unless they may be skipped. Warn of assumptions."""
    if reading.refused:
        total = len(reading.refused) + len(reading.imported)
        problem = f"{len(reading.refused):,} of {total:,} records cannot be read; see '{preview_command}'"
        if not reading.imported:
            raise UsageError(problem)
        if not skips:
            raise UsageError(f"{problem}, and correct them or add --skip-unreadable")
        print(escape_controls(f"warning: {problem}"), file=sys.stderr)
    for note in reading.notes:
        print(escape_controls(f"warning: {note}"), file=sys.stderr)
    if reading.has_rows_left_out:
        for line in (*describe_skipped(item for item in reading.skipped if not item.may_hold_data), reading.row_counts):
            print(escape_controls(str(line)), file=sys.stderr)


class _ProgressPrinter:
    """Prints a line for each further tenth of the rights."""

    def __init__(self, total: int) -> None:
        self._total = total
        self._printed_tenths = 0

    def __call__(self, live_import: LiveImport) -> None:
        done = live_import.entered_count + live_import.present_count + len(live_import.refusals)
        if done < self._total and 10 * done // self._total > self._printed_tenths:
            self._printed_tenths = 10 * done // self._total
            print(f"{done:,} of {self._total:,} rights", file=sys.stderr, flush=True)


def _print_result(live_import: LiveImport, origin: OfficeId) -> None:
    print(f"entered: {live_import.entered_count:,}")
    print(f"already in the register: {live_import.present_count:,}")
    print(f"refused: {len(live_import.refusals):,}")
    for right, reason in sorted(live_import.refusals.items()):
        if reason == NOT_DESIGNATED:
            explanation = f"The ledger has no such designation; {origin} must import the right first."
        else:
            explanation = f"{REGISTER_REASONS.get(reason, reason)} ({reason})"
        print(escape_controls(f"  {right}: {explanation}"))
