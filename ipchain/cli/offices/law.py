"""`ipchain node law`: show the law in force on a running ledger, propose the installed law, and vote on a proposal.

A law is passed around as text: the name of an edition, with any corrections to it.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import Annotated, Final, Literal, NamedTuple

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.node_motions import VOTING_PERIOD_DAYS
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
from ipchain.cli.options import flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import DAY, OfficeId
from ipchain.governance.motions import Ballot, Motion, Upgrade
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import LawMotion, LawStatus
from ipchain.node.local_network.state import format_status_advice
from ipchain.node.presence import format_data_option
from ipchain.rights.office_law.clauses import EDITIONS, NEWEST_EDITION, OLDER_EDITIONS, list_later_clauses
from ipchain.scenario.data.law_editions import (
    InvalidLaw,
    UnknownEdition,
    compare_laws,
    format_installed_law,
    get_edition,
    load_profiles_under,
    parse_corrections,
)
from ipchain.sentences.amounts import format_count
from ipchain.sentences.visible_text import escape_controls

_POLL_S: Final = 0.05


class Corrections(NamedTuple):
    """How many rules and legal facts the newest edition adds or corrects."""

    rules: int = 0
    facts: int = 0


def count_corrections(edition: str, offices: Sequence[OfficeId]) -> Corrections:
    """Count what a ledger of these offices lacks under this edition. Nothing, unless it is an older edition."""
    if edition not in OLDER_EDITIONS:
        return Corrections()
    fact_count = 0
    for office in offices:
        with suppress(InvalidLaw):  # an office whose law came from its user's own file
            fact_count += len(list(compare_laws(edition, NEWEST_EDITION, [office])))
    return Corrections(len(list_later_clauses(edition)), fact_count)


def describe_corrections(corrections: Corrections) -> str:
    """Say how many corrections await a vote."""
    counts = f"{format_count(corrections.rules, 'rule')}, {format_count(corrections.facts, 'fact')}"
    return f"Corrections that await a vote: {counts if any(corrections) else 'none'}"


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
    data_folder = resolve_data_folder(office, folder, data)
    command = f"ipchain node law {office}{format_data_option(office, data_folder)}"

    async def exchange() -> Exit:
        async with connect_when_ready(data_folder) as client:
            office_status = await check_office(client, office, data_folder)
            warn_unless_current(office_status)
            offices = office_status.registers
            async with asyncio.timeout(TIMEOUT_S):
                status = await client.law()
                installed = format_installed_law(offices)
                if propose and status.law != installed:
                    _check_offices_support(installed, status, offices)
                    status = await _propose(client, status, installed, OfficeId(office), command)
                elif vote:
                    status = await _vote(client, status, OfficeId(office), vote, offices, command)
            _print_status(status, installed, command, offices, new_facts=new_facts)
            return Exit.SUCCESS

    try:
        return run_exchange(office, exchange())
    except TimeoutError:
        raise ComputerError(
            f"nothing was committed within {TIMEOUT_S} s; see {format_status_advice(data_folder)}, then repeat"
        ) from None


def _check_offices_support(law_text: str, status: LawStatus, offices: Sequence[OfficeId]) -> None:
    """Raise unless every office runs a version of ipchain that can apply the law.

    One that cannot would stop when the law is adopted. A member that is down must therefore be checked too.
    An observer may be down, because it is admitted only once it follows the ledger.
    """
    load_profiles_under(law_text, offices)
    for office in offices:
        edition_count = status.editions.get(office)
        if edition_count is None and office in status.members and office not in status.keyless:
            raise ComputerError(
                f"{office} is down, so its version is unknown; start it, or revoke its consensus key if it has left"
            )
        if edition_count is not None and get_edition(law_text) not in EDITIONS[:edition_count]:
            raise ComputerError(
                f"{office} runs a version of ipchain without law {get_edition(law_text)}; upgrade it first"
            )


async def _propose(
    client: ControlClient, status: LawStatus, law_text: str, office: OfficeId, command: str
) -> LawStatus:
    """Open a motion for the law, unless one is open already, and vote for it."""
    if office not in status.members:
        raise UsageError(f"{office} is no member, so it cannot propose")
    if status.motion is None or status.motion.status != "open":
        name = status.free_name
        proposal = Motion(name, Upgrade(f"law {law_text}"), max(VOTING_PERIOD_DAYS * DAY, status.min_period_us))
        status = await _submit(client, proposal, lambda motion: motion.name == name)

    assert status.motion is not None
    if status.motion.law != law_text:
        raise UsageError(f"another proposal is open; see it with '{command}', and vote on it first")
    if office not in status.motion.awaited:
        return status
    return await _submit(client, Ballot(status.motion.name, "yes"), lambda motion: office not in motion.awaited)


async def _vote(
    client: ControlClient, status: LawStatus, voter: OfficeId, choice: str, offices: Sequence[OfficeId], command: str
) -> LawStatus:
    motion = status.motion
    if motion is None:
        raise UsageError(f"no law is proposed; begin with '{command} --propose'")
    if motion.ballots.get(voter) == choice:
        return status
    if voter in motion.ballots:
        raise UsageError(f"{voter} has voted already")
    if not motion.awaited:
        raise UsageError("the vote on this proposal has ended")
    if voter not in motion.awaited:
        raise UsageError(f"{voter} has no vote on this proposal")
    if choice == "yes" and motion.status == "open":
        _check_offices_support(motion.law, status, offices)
    return await _submit(
        client, Ballot(motion.name, choice), lambda updated_motion: voter not in updated_motion.awaited
    )


async def _submit(client: ControlClient, act: Motion | Ballot, is_done: Callable[[LawMotion], bool]) -> LawStatus:
    """Submit a motion or ballot, and poll the ledger until `is_done` accepts the state of the motion."""
    now = datetime.now(UTC)
    receipt = await client.hand_in(now.date(), f"law/{now.isoformat()}", act)
    if not receipt.is_in:
        raise ComputerError("the office refused the entry: it lacks its event key, or the corrections exceed 32 KiB")

    while True:
        status = await client.law()
        if status.motion is not None and is_done(status.motion):
            return status
        await asyncio.sleep(_POLL_S)


def _print_status(
    status: LawStatus, installed: str, command: str, offices: Sequence[OfficeId], *, new_facts: bool
) -> None:
    lines = [f"In force from block {status.since}: {_describe_law(status.law)}"]
    motion = status.motion
    if get_edition(status.law) in OLDER_EDITIONS:
        lines.append(describe_corrections(count_corrections(get_edition(status.law), offices)))
    if motion is not None:
        ballots = ", ".join(f"{office} {choice}" for office, choice in motion.ballots.items())
        lines.append(f"Proposal of {_describe_law(motion.law)}: {motion.status} ({ballots or 'no votes'})")
    if motion is not None and motion.status == "open":
        lines += _describe_changes(status.law, motion.law, offices, new_facts=new_facts)
        lines.append(f"Waiting for {', '.join(motion.awaited)}: ipchain node law OFFICE --vote yes --folder ITS-FOLDER")
    elif installed != status.law:
        lines.append(f"Installed here: {_describe_law(installed)}")
        lines += _describe_changes(status.law, installed, offices, new_facts=new_facts)
        lines.append(f"To adopt it: {command} --propose")

    for line in lines:
        print(escape_controls(line))


def _describe_changes(old_law: str, new_law: str, offices: Sequence[OfficeId], *, new_facts: bool) -> list[str]:
    """Describe the differences between two laws.

    An edition adds hundreds of facts, so those are only counted, unless `new_facts` is set. Corrections are all listed.
    """
    try:
        fact_changes = list(compare_laws(old_law, new_law, offices))
        corrections = {office: parse_corrections(new_law, office) for office in offices}
    except (InvalidLaw, UnknownEdition) as error:
        return [f"  {error}"]

    lines: list[str] = []
    added_counts: Counter[OfficeId] = Counter()
    for change in fact_changes:
        if new_facts or change.before or change.path in corrections[change.office]:
            old_value = change.before or "not stated"
            new_value = change.after or "not stated"
            lines.append(f"  {change.office} {change.path}: {old_value} -> {new_value}")
        else:
            added_counts[change.office] += 1

    if added_counts:
        counts = ", ".join(f"{office} {count}" for office, count in added_counts.items())
        lines.append(f"  New facts: {counts} (--new-facts lists them)")
    if list_later_clauses(get_edition(old_law)) != list_later_clauses(get_edition(new_law)):
        lines.append("  The rules change too: see docs/reference/editions.md")
    return lines


def _describe_law(law_text: str) -> str:
    return f"law {law_text}" if law_text == get_edition(law_text) else f"law {get_edition(law_text)} with corrections"
