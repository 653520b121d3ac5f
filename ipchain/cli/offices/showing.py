"""`ipchain node show`: print a right as it stands in a running office's copy of the registers.

Not here: the outcome of individual entries, which is in the log and the trace.
"""

import asyncio
from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import Annotated

import msgspec
from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.offices.running_office import (
    TIMEOUT_S,
    Data,
    Folder,
    Running,
    check_office,
    connect_when_ready,
    resolve_data_folder,
    run_exchange,
)
from ipchain.cli.options import Json, RequireCurrent, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import RightId
from ipchain.node.control_messages import RegisterEntryInfo, RightTold
from ipchain.node.freshness import NOT_REPORTED, Freshness
from ipchain.node.local_network.state import format_status_advice
from ipchain.problems import truncate
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.calendar import day_after
from ipchain.rights.records.items import Deposited
from ipchain.rights.view import LicenceView, RightView
from ipchain.sentences.amounts import format_count
from ipchain.sentences.sentence import Count, Section
from ipchain.sentences.visible_text import escape_controls


def show(
    office: Running,
    right: Annotated[str, Parameter(help="The name of the right, such as mark-1.")],
    /,
    *,
    on: Annotated[date | None, flag("--on", help="A future legal date; today when left out.")] = None,
    folder: Folder = None,
    data: Data = None,
    json: Json = False,
    require_current: RequireCurrent = False,
) -> Exit:
    """Show what a running office's registers say of a right: its state at each office, owners, licences, deposits.

    Exit code 1: no right of this name is on its ledger.
    """
    data_folder = resolve_data_folder(office, folder, data)
    day = on or datetime.now(UTC).date()
    try:
        right.encode()
    except UnicodeEncodeError:
        raise UsageError(f"'{truncate(right)}' cannot be read; write a text") from None

    async def ask() -> Exit:
        async with connect_when_ready(data_folder) as client:
            status = await check_office(client, office, data_folder, require_current=require_current)
            async with asyncio.timeout(TIMEOUT_S):
                response = await client.read(RightId(right), day)
        if on is not None and on < response.on:
            raise UsageError(f"--on {on} is over: the registers stand at {response.on}, and cannot show earlier dates")
        if json:
            print_json(format_right_as_json(response, status.freshness))
        else:
            print("\n".join(map(escape_controls, _describe_response(office, right, response, status.freshness))))
        return Exit.SUCCESS if response.view is not None else Exit.FAILURE

    try:
        return run_exchange(office, ask())
    except TimeoutError:
        raise ComputerError(
            f"{office} has not answered for {TIMEOUT_S} s; see {format_status_advice(data_folder)}"
        ) from None


def _describe_response(office: str, right: str, response: RightTold, freshness: Freshness) -> Iterator[str]:
    if response.view is None:
        yield f"{office} knows no right '{right}'; its ledger has {_format_block_count(response)}"
    else:
        yield from _describe_right(response.view, response)
        yield f"  by the copy of {office}, which has {_format_block_count(response)}; simulated law, no legal effect"
    yield str(freshness.describe(office))


def format_right_as_json(response: RightTold, freshness: Freshness = NOT_REPORTED) -> bytes:
    """Encode the reply."""
    document = {"on": response.on, "height": response.height, "right": response.view, "entries": response.entries}
    return msgspec.json.encode({**document, "divisions": response.divisions, "freshness": freshness})


def _format_block_count(response: RightTold) -> str:
    return format_count(Count(response.height), "block")


def _format_classes(classes: tuple[int, ...]) -> str:
    noun = "class" if len(classes) == 1 else "classes"
    return f"{noun} {', '.join(map(str, classes))}"


def _describe_right(view: RightView, response: RightTold) -> Iterator[str]:
    """Yield the lines that describe the right, with the most frequently needed facts first."""
    words = f" '{view.words}'" if view.words else ""
    classes = f", {_format_classes(view.nice_classes)}" if view.nice_classes else ""
    yield f"{view.right}: {view.kind.value}{words}{classes}, on {response.on}"
    yield from (f"  {line}" for line in _describe_registers(view, response))
    for office in view.awaiting:
        yield f"  {office}  has not answered yet"
    yield f"  owned by {', '.join(format_owner(*owner) for owner in view.owners)}"
    if response.divisions:
        yield f"  split off, and not shown here: {', '.join(response.divisions)}"
    yield from (f"  {line}" for line in _describe_names_and_corrections(view))
    for licence in view.licences:
        yield f"  {_describe_licence(licence)}"
    yield from (f"  {line}" for line in _describe_other_items(view))
    for deposit in view.deposits:
        yield f"  {deposit.office}  {'; '.join(_describe_deposit(deposit, response.on))}"
    entry_count = format_count(len(view.history), "entry", "entries")
    yield f"  {entry_count}, the newest by {view.newest_entry.office} in block {view.newest_entry.height}"


def _describe_registers(view: RightView, response: RightTold) -> Iterator[str]:
    """Yield the status in each register, and then each office at which the owners in law are not known."""
    status_reasons = dict(view.unknown_statuses)
    for entry in response.entries:
        if reason := status_reasons.get(entry.office):
            yield f"{entry.office}  status not known. {Section('legal')(reason)}"
            yield f"{entry.office}  last on the ledger: {entry.state} since {entry.since}"
        else:
            yield f"{entry.office}  {'; '.join(_describe_state_and_dates(entry, view, response.on))}"

    owner_reasons = {office: "" for office, owners in view.owners_in_law if owners is None} | dict(view.outside_scope)
    for office, reason in owner_reasons.items():
        is_new_reason = reason and reason != status_reasons.get(office)
        yield f"{office}  owner in law not known" + (f". {Section('legal')(reason)}" if is_new_reason else "")


def _describe_names_and_corrections(view: RightView) -> Iterator[str]:
    for office, party, name in view.changed_names:
        yield f"{office}  has {party} under the new name {name}"
    for correction in view.owner_corrections:
        owners = f"from {correction.wrong_owner} to {correction.owner}"
        yield f"{correction.office}  corrected the owner {owners} on {correction.day}, as from the original entry"
    for sort, grantee in view.contested_grants:
        yield f"the {sort} to {grantee} is contested: it derives from a wrongly recorded owner"


def _describe_other_items(view: RightView) -> Iterator[str]:
    """Yield a line for each difference in owners or classes at an office, each interest and each challenge."""
    for office, owners in view.owners_in_law:
        if owners is not None and sorted(owners) != sorted(view.owners):
            yield f"{office}  owned in law by {', '.join(format_owner(*owner) for owner in owners)}"
    for office, classes in view.classes:
        if classes and classes != view.nice_classes:
            yield f"{office}  keeps only {_format_classes(classes)}"
    for interest, rank in view.interests:
        rank_note = f", rank {rank}" if rank else ""
        yield f"{interest.office}  {interest.sort} for {interest.holder}{rank_note}"
    for challenge in view.challenges:
        request = f"{challenge.ground} by {challenge.by} ({challenge.reference})"
        yield f"{challenge.office}  {request}, asked on {challenge.asked_on}: {challenge.result}"


def _describe_deposit(deposit: Deposited, on: date) -> Iterator[str]:
    """Yield what was deposited, who holds it, and the dates of its publication and erasure."""
    depositor = f" of {deposit.by}" if deposit.by else ""
    yield f"{deposit.kind}{depositor} ({deposit.reference}), deposited on {deposit.day}"
    yield f"given to {', '.join(deposit.holders)}"
    if deposit.published_on is not None:
        yield f"published on {deposit.published_on}"
    elif deposit.release_on is not None and not deposit.is_erased(on):
        yield f"can be published from {deposit.release_on}"
    if deposit.erased_on is not None:
        yield f"{'erased' if deposit.is_erased(on) else 'to be erased'} on {deposit.erased_on}"


def _describe_state_and_dates(entry: RegisterEntryInfo, view: RightView, on: date) -> Iterator[str]:
    """Yield the right's state in one register, and the dates that its holder needs to know."""
    phase = PHASE[State(entry.state)]
    state = dict(view.shown_statuses).get(entry.office, entry.state)
    yield f"{state} since {entry.since}" if entry.since else state
    where = "here " if entry.office == view.origin else ""
    yield f"filed {where}on {entry.filed_on}" if entry.filed_on else "filing date not known"
    if entry.opposable_until is not None and on <= entry.opposable_until and phase is not Phase.ENDED:
        yield f"can be opposed until {entry.opposable_until}"
    if entry.expires_on is not None and phase is Phase.PROTECTED and state != "granted":
        yield f"paid until {entry.expires_on}"
    if entry.grace_until is not None and entry.state == State.IN_GRACE.value:
        yield f"can be renewed until {entry.grace_until}"
    if entry.last_day is not None and phase is Phase.ENDED:
        yield f"without effect since {day_after(entry.last_day)}"
    if entry.office in view.frozen_at:
        yield "subject to a freezing order"


def format_owner(party: str, numerator: int, denominator: int) -> str:
    """Format an owner's name, followed by the share unless the owner holds the whole right."""
    return party if numerator == denominator else f"{party} ({numerator}/{denominator})"


def _describe_licence_period(licence: LicenceView) -> str:
    if licence.begins and licence.until and licence.until < licence.begins:
        return f"granted and ended on {licence.begins}"
    start = licence.begins or "an unknown day"
    return f"{start} until {licence.until}" if licence.until else f"since {start}"


def _describe_licence(licence: LicenceView) -> str:
    kind = "exclusive licence" if licence.exclusive else "licence"
    period = _describe_licence_period(licence)
    force_note = "" if licence.in_force else ", not in force"
    conflict_note = f"; collides with the earlier {', '.join(map(str, licence.conflicts))}" if licence.conflicts else ""
    territory = ", ".join(licence.territory)
    parties = f"from {licence.licensor} to {licence.licensee}"
    return f"{kind} {licence.number} {parties} in {territory}, {period}{force_note}{conflict_note}"
