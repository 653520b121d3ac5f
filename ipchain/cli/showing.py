"""`ipchain node show`: what a running office's copy of the registers says of a right.

Not here: what became of single entries, which the log and the trace tell.
"""

import asyncio
from collections.abc import Iterator
from datetime import UTC, date, datetime
from typing import Annotated

import msgspec
from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Json, flag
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
from ipchain.errors import ComputerError, UsageError
from ipchain.names import RightId
from ipchain.node.control_messages import EntryTold, RightTold
from ipchain.node.local_network.state import status_advice
from ipchain.problems import truncate
from ipchain.rights.items import Deposited
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.rights.view import LicenceView, RightView
from ipchain.sentences.amounts import format_count
from ipchain.sentences.sentence import Count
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
) -> Exit:
    """Show what a running office's registers say of a right: its state at each office, owners, licences, deposits.

    Exit code 1: no right of this name is on its ledger.
    """
    place = data_of(office, folder, data)
    day = on or datetime.now(UTC).date()
    try:
        right.encode()
    except UnicodeEncodeError:
        raise UsageError(f"'{truncate(right)}' cannot be read; write a text") from None

    async def ask() -> Exit:
        async with connect_when_ready(place) as client:
            await check_office(client, office, place)
            async with asyncio.timeout(TIMEOUT_S):
                read = await client.read(RightId(right), day)
        if on is not None and on < read.on:
            raise UsageError(f"--on {on} is over: the registers stand at {read.on}, and cannot show earlier dates")
        if json:
            shown = {"on": read.on, "height": read.height, "right": read.view, "entries": read.entries}
            print_json(msgspec.json.encode(shown))
        elif read.view is None:
            print(escape_controls(f"{office} knows no right '{right}'; its ledger has {_blocks(read)}"))
        else:
            print("\n".join(escape_controls(line) for line in _lines(read.view, read)))
            print(
                escape_controls(f"  by the copy of {office}, which has {_blocks(read)}; simulated law, no legal effect")
            )
        return Exit.HELD if read.view is not None else Exit.NOT_HELD

    try:
        return answered(office, ask())
    except TimeoutError:
        raise ComputerError(f"{office} has not answered for {TIMEOUT_S} s; see {status_advice(place)}") from None


def _blocks(read: RightTold) -> str:
    return format_count(Count(read.height), "block")


def _lines(view: RightView, read: RightTold) -> Iterator[str]:
    """The right in words, the most asked for first."""
    named = f" '{view.words}'" if view.words else ""
    classes = f", classes {', '.join(map(str, view.nice_classes))}" if view.nice_classes else ""
    yield f"{view.right}: {view.kind.value}{named}{classes}, on {read.on}"
    for entry in read.entries:
        yield f"  {entry.office}  {'; '.join(_days(entry, view, read.on))}"
    for office in view.awaiting:
        yield f"  {office}  has not answered yet"
    yield f"  owned by {', '.join(share(*owner) for owner in view.owners)}"
    for licence in view.licences:
        yield f"  {_licence(licence)}"
    yield from (f"  {line}" for line in _items(view))
    for deposit in view.deposits:
        yield f"  {deposit.office}  {'; '.join(_deposit(deposit, read.on))}"
    entries = format_count(len(view.history), "entry", "entries")
    yield f"  {entries}, the newest by {view.newest_entry.office} in block {view.newest_entry.height}"


def _items(view: RightView) -> Iterator[str]:
    """What the registers keep besides owners and licences, where there is any."""
    for office, owners in view.owners_in_law:
        if owners is not None and sorted(owners) != sorted(view.owners):
            yield f"{office}  owned in law by {', '.join(share(*owner) for owner in owners)}"
    for office, classes in view.classes:
        if classes and classes != view.nice_classes:
            yield f"{office}  keeps only classes {', '.join(map(str, classes))}"
    for interest, rank in view.interests:
        yield f"{interest.office}  {interest.sort} for {interest.holder}{f', rank {rank}' if rank else ''}"
    for one in view.challenges:
        yield f"{one.office}  {one.ground} by {one.by} ({one.reference}), asked on {one.asked_on}: {one.result}"


def _deposit(one: Deposited, on: date) -> Iterator[str]:
    """What was deposited, who was given it, and its days."""
    yield f"{one.kind}{one.by and ' of '}{one.by} ({one.reference}), deposited on {one.day}"
    yield f"given to {', '.join(one.holders)}"
    if one.published_on is not None:
        yield f"published on {one.published_on}"
    elif one.release_on is not None and not one.is_erased(on):
        yield f"can be published from {one.release_on}"
    if one.erased_on is not None:
        yield f"{'erased' if one.is_erased(on) else 'to be erased'} on {one.erased_on}"


def _days(entry: EntryTold, view: RightView, on: date) -> Iterator[str]:
    """The state in one register, and the days that a holder has to know."""
    phase = PHASE[State(entry.state)]
    yield f"{entry.state} since {entry.since}"
    yield f"filed {'here ' if entry.office == view.origin else ''}on {entry.filed_on}"
    if entry.opposable_until is not None and on < entry.opposable_until and phase is not Phase.ENDED:
        yield f"can be opposed until {entry.opposable_until}"
    if entry.expires_on is not None and phase is Phase.PROTECTED:
        yield f"paid until {entry.expires_on}"
    if entry.office in view.frozen_at:
        yield "dealings are stopped"


def share(party: str, numerator: int, denominator: int) -> str:
    """An owner, with the share where that is not the whole."""
    return party if numerator == denominator else f"{party} ({numerator}/{denominator})"


def _licence(licence: LicenceView) -> str:
    kind = "exclusive licence" if licence.exclusive else "licence"
    when = f"{licence.begins} until {licence.until}" if licence.until else f"since {licence.begins}"
    force = "" if licence.in_force else ", not in force"
    clash = f"; collides with the earlier {', '.join(map(str, licence.conflicts))}" if licence.conflicts else ""
    where = ", ".join(licence.territory)
    parties = f"from {licence.licensor} to {licence.licensee}"
    return f"{kind} {licence.number} {parties} in {where}, {when}{force}{clash}"
