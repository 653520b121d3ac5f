"""`ipchain node law`: show the law of a running ledger, propose the installed one, and vote on it."""

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import Annotated, Final, Literal

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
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
from ipchain.governance.motions import Ballot, Motion, Upgrade
from ipchain.names import DAY, OfficeId
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import LawMotion, LawStatus
from ipchain.node.local_network.state import status_advice
from ipchain.node.presence import data_option
from ipchain.rights.clauses import EDITIONS
from ipchain.scenario.data.law_editions import (
    InvalidLaw,
    UnknownEdition,
    changes,
    corrections_in,
    edition_of,
    installed_law,
    profiles_under,
)
from ipchain.sentences.visible_text import escape_controls

OPEN_DAYS: Final = 30
_POLL_S: Final = 0.05


def law(
    office: Running,
    /,
    *,
    propose: Annotated[bool, flag("--propose", help="Propose the installed law, and vote for it.")] = False,
    vote: Annotated[Literal["yes", "no", "abstain"] | None, flag("--vote", help="Vote on the open proposal.")] = None,
    new_facts: Annotated[bool, flag("--new-facts", help="Also list the facts that a new edition adds.")] = False,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Show the law of the ledger, or change it by a vote of the members."""
    if propose and vote:
        raise UsageError("--propose includes a yes vote; leave out --vote")
    place = data_of(office, folder, data)
    command = f"ipchain node law {office}{data_option(office, place)}"

    async def exchange() -> Exit:
        async with connect_when_ready(place) as client:
            offices = (await check_office(client, office, place)).registers
            async with asyncio.timeout(TIMEOUT_S):
                status, installed = await client.law(), installed_law(offices)
                if propose and status.law != installed:
                    _check_ready(installed, status, offices)
                    status = await _propose(client, status, installed, OfficeId(office), command)
                elif vote:
                    status = await _vote(client, status, OfficeId(office), vote, offices, command)
            _show(status, installed, command, offices, new_facts=new_facts)
            return Exit.HELD

    try:
        return answered(office, exchange())
    except TimeoutError:
        raise ComputerError(
            f"nothing was final within {TIMEOUT_S} s; see {status_advice(place)}, then repeat"
        ) from None


def _check_ready(text: str, status: LawStatus, offices: Sequence[OfficeId]) -> None:
    """Raise unless every office can apply the law.

    The first release would ignore the decision, and no peer can make it stop. So an office that is down counts too.
    """
    profiles_under(text, offices)
    for office in offices:
        known = status.editions.get(office)
        if known is None and office not in status.keyless:
            raise ComputerError(
                f"{office} is down, so its version is unknown; start it, or revoke its consensus key if it has left"
            )
        if known is not None and edition_of(text) not in EDITIONS[:known]:
            raise ComputerError(f"{office} runs a version of ipchain without law {edition_of(text)}; upgrade it first")


async def _propose(client: ControlClient, status: LawStatus, text: str, me: OfficeId, command: str) -> LawStatus:
    if me not in status.members:
        raise UsageError(f"{me} is no member, so it cannot propose")
    if status.motion is None or status.motion.status != "open":
        name = status.free_name
        status = await _submit(
            client, Motion(name, Upgrade(f"law {text}"), OPEN_DAYS * DAY), lambda one: one.name == name
        )
    assert status.motion is not None
    if status.motion.law != text:
        raise UsageError(f"another proposal is open; see it with '{command}', and vote on it first")
    if me not in status.motion.awaited:
        return status
    return await _submit(client, Ballot(status.motion.name, "yes"), lambda one: me not in one.awaited)


async def _vote(
    client: ControlClient, status: LawStatus, me: OfficeId, choice: str, offices: Sequence[OfficeId], command: str
) -> LawStatus:
    motion = status.motion
    if motion is None:
        raise UsageError(f"no law is proposed; begin with '{command} --propose'")
    if motion.status != "open" or motion.ballots.get(me) == choice:
        return status
    if me not in motion.awaited:
        raise UsageError(f"{me} has voted already" if me in motion.ballots else f"{me} has no vote on this proposal")
    if choice == "yes":
        _check_ready(motion.law, status, offices)
    return await _submit(client, Ballot(motion.name, choice), lambda one: me not in one.awaited)


async def _submit(client: ControlClient, act: Motion | Ballot, is_done: Callable[[LawMotion], bool]) -> LawStatus:
    """Submit an act and wait until the ledger shows it."""
    now = datetime.now(UTC)
    if not (await client.hand_in(now.date(), f"law/{now.isoformat()}", act)).is_in:
        raise ComputerError("the office refused the entry: it lacks its event key, or the corrections exceed 32 KiB")
    while True:
        status = await client.law()
        if status.motion is not None and is_done(status.motion):
            return status
        await asyncio.sleep(_POLL_S)


def _show(status: LawStatus, installed: str, command: str, offices: Sequence[OfficeId], *, new_facts: bool) -> None:
    lines, motion = [f"In force from block {status.since}: {_named(status.law)}"], status.motion
    if motion is not None:
        ballots = ", ".join(f"{office} {choice}" for office, choice in motion.ballots.items())
        lines.append(f"Proposal of {_named(motion.law)}: {motion.status} ({ballots or 'no votes'})")
    if motion is not None and motion.status == "open":
        lines += _changes(status.law, motion.law, offices, new_facts=new_facts)
        lines.append(f"Waiting for {', '.join(motion.awaited)}: ipchain node law OFFICE --vote yes --folder ITS-FOLDER")
    elif installed != status.law:
        lines.append(f"Installed here: {_named(installed)}")
        lines += _changes(status.law, installed, offices, new_facts=new_facts)
        lines.append(f"To adopt it: {command} --propose")
    for line in lines:
        print(escape_controls(line))


def _changes(before: str, after: str, offices: Sequence[OfficeId], *, new_facts: bool) -> list[str]:
    """An edition adds hundreds of facts, so those are only counted, unless `new_facts`. Corrections are all listed."""
    try:
        found = list(changes(before, after, offices))
        corrected = {office: corrections_in(after, office) for office in offices}
    except (InvalidLaw, UnknownEdition) as error:
        return [f"  {error}"]
    lines: list[str] = []
    added: Counter[OfficeId] = Counter()
    for one in found:
        if new_facts or one.before or one.path in corrected[one.office]:
            lines.append(f"  {one.office} {one.path}: {one.before or 'not stated'} -> {one.after or 'not stated'}")
        else:
            added[one.office] += 1
    if added:
        counts = ", ".join(f"{office} {count}" for office, count in added.items())
        lines.append(f"  New facts: {counts} (--new-facts lists them)")
    if edition_of(before) != edition_of(after):
        lines.append("  The rules change too: see 'Editions of the law' in docs/rights.md")
    return lines


def _named(text: str) -> str:
    return f"law {text}" if text == edition_of(text) else f"law {edition_of(text)} with corrections"
