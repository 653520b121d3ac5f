"""`ipchain node propose`, `vote` and `motions`: change the members of a running network by a vote.

The office checks each motion and ballot before it is submitted (`node.membership`). `cli.offices.law` votes on the law.
"""

import asyncio
import shlex
from collections.abc import Awaitable, Callable, Iterator, Mapping
from datetime import UTC, datetime
from itertools import count
from pathlib import Path
from typing import Annotated, Final, Literal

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
    parse_office_code,
    resolve_data_folder,
    run_exchange,
    wait_for_epoch,
    warn_unless_current,
)
from ipchain.cli.options import Json, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import DAY, OfficeId
from ipchain.foundation.suggestions import did_you_mean
from ipchain.governance.motions import (
    AdmitOffice,
    Ballot,
    ExpelOffice,
    Motion,
    ReadmitOffice,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.periods import NO_DATES
from ipchain.governance.voting_record import MAX_VOTING_PERIOD_US
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import GovernanceReply, MotionInfo
from ipchain.node.keys.cards import read_card
from ipchain.node.local_network.state import format_status_advice
from ipchain.node.newcomers import build_admission
from ipchain.node.presence import format_data_option
from ipchain.rights.office_law.clauses import NEW_OFFICES
from ipchain.rights.office_law.law import parse_law_version
from ipchain.sentences.reasons import VOTE_REASONS
from ipchain.sentences.visible_text import escape_controls

VOTING_PERIOD_DAYS: Final = 30

_Change = AdmitOffice | ExpelOffice | SuspendOffice | ReadmitOffice
_CHANGES: Final[Mapping[str, type[_Change]]] = {
    "admit": AdmitOffice,
    "expel": ExpelOffice,
    "suspend": SuspendOffice,
    "readmit": ReadmitOffice,
}
_POLL_S: Final = 0.1


class _ActRefused(Exception):
    """The office's checks, or the ledger, refused a motion or ballot."""


def propose(
    office: Running,
    change: Annotated[Literal["admit", "expel", "suspend", "readmit"], Parameter(help="What to decide.")],
    target: Annotated[str, Parameter(help="The code of the office that the motion concerns.")],
    /,
    *,
    days: Annotated[int, flag("--days", help="How long the vote is open.", whole=True)] = VOTING_PERIOD_DAYS,
    card: Annotated[
        Path | None, flag("--card", help="To admit an office that was unknown at founding: its public key file.")
    ] = None,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Propose to admit, expel, suspend or readmit an office, and vote for it.

    Exit code 1: refused; 3: not committed or not in effect yet; 4: the office is down, or its copy is stale.
    """
    if not 0 < days * DAY <= MAX_VOTING_PERIOD_US:
        raise UsageError(f"--days must be from 1 to {MAX_VOTING_PERIOD_US // DAY}")
    content = _CHANGES[change](parse_office_code(target))
    if card is not None:
        newcomer = read_card(card)
        if content != AdmitOffice(newcomer.office):
            raise UsageError(f"{card} has the keys of {newcomer.office}; it goes only with 'admit {newcomer.office}'")
        content = build_admission(newcomer.office, newcomer.keys)

    data_folder = resolve_data_folder(office, folder, data)

    async def open_and_vote(client: ControlClient) -> str:
        if card is not None and not NEW_OFFICES.is_in_version((await client.law()).law):
            raise _ActRefused(
                f"admitting an office that was unknown at founding needs law {NEW_OFFICES.first_edition}. Upgrade "
                f"all offices, then run 'ipchain node law {office} --propose{format_data_option(office, data_folder)}'"
            )
        governance = await client.read_governance()
        # Another member, or an interrupted command, may have opened this motion.
        same_motions = (info for info in governance.motions if info.motion.content == content)
        open_motion = next((info for info in same_motions if info.status == "open"), None)
        if open_motion is not None:
            name = open_motion.motion.name
        else:
            used_names = {info.motion.name for info in governance.motions}
            name = next(name for number in count(1) if (name := f"{change}-{target}-{number}") not in used_names)
            await _check_and_enter(client, Motion(name, content, days * DAY), harmless_reason="motion-exists")

        info = _find_motion(await client.read_governance(), name)
        lacks_support = info.status == "open" and info.ballots.get(OfficeId(office)) != "yes"
        if lacks_support or office in info.awaited:
            try:
                await _check_and_enter(client, Ballot(name, "yes"), harmless_reason="voted-before")
            except _ActRefused as refusal:
                raise _ActRefused(f"{name} is open, but {office} has not voted for it: {refusal}") from None
        return name

    return _govern(office, data_folder, open_and_vote)


def vote(
    office: Running,
    motion: Annotated[str, Parameter(help="The name of the motion, as 'ipchain node motions' lists it.")],
    choice: Annotated[Literal["yes", "no", "abstain"], Parameter(help="The ballot, which is final.")],
    /,
    *,
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Vote on a motion.

    Exit code 1: refused; 3: not committed or not in effect yet; 4: the office is down, or its copy is stale.
    """
    data_folder = resolve_data_folder(office, folder, data)

    async def cast_ballot(client: ControlClient) -> str:
        info = _find_motion(await client.read_governance(), motion)
        if _is_about_law(info.motion):
            command = f"ipchain node law {office} --vote {choice}{format_data_option(office, data_folder)}"
            raise UsageError(f"'{motion}' changes the law, which every office must support; run '{command}'")
        if info.ballots.get(OfficeId(office)) != choice:
            await _check_and_enter(client, Ballot(motion, choice))
        return motion

    return _govern(office, data_folder, cast_ballot)


def motions(office: Running, /, *, folder: Folder = None, data: Data = None, json: Json = False) -> Exit:
    """List the members of a running network, and its motions with their ballots."""
    data_folder = resolve_data_folder(office, folder, data)

    async def exchange() -> GovernanceReply:
        async with connect_when_ready(data_folder) as client:
            warn_unless_current(await check_office(client, office, data_folder))
            async with asyncio.timeout(TIMEOUT_S):
                return await client.read_governance()

    try:
        governance = run_exchange(office, exchange())
    except TimeoutError:
        advice = format_status_advice(data_folder)
        raise ComputerError(f"{office} has not answered for {TIMEOUT_S} s; see {advice}") from None

    if json:
        report = {
            **_group_offices(governance),
            "blocks_to_epoch": governance.blocks_to_epoch,
            "motions": list(map(_build_motion_report, governance.motions)),
        }
        print_json(msgspec.json.encode(report))
    else:
        motion_lines = [line for info in governance.motions for line in _describe_motion(info)]
        print(*map(escape_controls, (*_describe_offices(governance), *(motion_lines or ["no motions"]))), sep="\n")
    return Exit.SUCCESS


async def _enter(client: ControlClient, act: Motion | Ballot) -> str:
    """Submit a motion or ballot, and wait for its block. Return the code of a refusal, or an empty string."""
    now = datetime.now(UTC)
    reference = f"governance/{now.isoformat()}"
    receipt = await client.hand_in(now.date(), reference, act)
    if not receipt.is_in:
        raise ComputerError(f"the office refused the entry ({receipt.refusal}): it lacks its event key, or has no room")

    while True:
        entry = await client.read_filing(reference, TIMEOUT_S)
        if entry is not None and entry.outcome != "pending":
            return entry.reason
        await asyncio.sleep(_POLL_S)


async def _check_and_enter(client: ControlClient, act: Motion | Ballot, harmless_reason: str = "") -> None:
    """Enter the act unless the office objects. `harmless_reason` means that a simultaneous entry has done the same."""
    if obstacle := (await client.read_governance(act)).obstacle:
        raise _ActRefused(obstacle)
    reason = await _enter(client, act)
    if reason not in {"", harmless_reason}:
        raise _ActRefused(VOTE_REASONS.get(reason, reason))


def _govern(office: str, data_folder: Path, act_on_motion: Callable[[ControlClient], Awaitable[str]]) -> Exit:
    """Run a command's exchange at a current office, and print the motion whose name it returns."""

    async def exchange() -> Exit:
        async with connect_when_ready(data_folder) as client:
            await check_office(client, office, data_folder)
            await client.wait_until_current()
            async with asyncio.timeout(TIMEOUT_S):
                name = await act_on_motion(client)
            governance = await wait_for_epoch(client)
            if office not in governance.members and not governance.blocks_to_epoch:
                async with asyncio.timeout(TIMEOUT_S):
                    await _wait_for_a_member(client)

        info = _find_motion(governance, name)
        lines = [*_describe_motion(info), *_describe_offices(governance)]
        if info.status == "open":
            lines.append(f"To vote: ipchain node vote OFFICE {shlex.quote(name)} yes --folder ITS-FOLDER")
        print(*map(escape_controls, lines), sep="\n")
        return Exit.NOT_TESTED if governance.blocks_to_epoch else Exit.SUCCESS

    try:
        return run_exchange(office, exchange())
    except _ActRefused as refusal:
        print(escape_controls(f"refused: {refusal}"))
        return Exit.FAILURE
    except TimeoutError:
        advice = f"see {format_status_advice(data_folder)}. It does no harm to repeat the command."
        print(escape_controls(f"Nothing was committed within {TIMEOUT_S} s; {advice}"))
        return Exit.NOT_TESTED


async def _wait_for_a_member(client: ControlClient) -> None:
    """Wait until a member has all blocks of this office, which has just been expelled.

    The office can decide its last blocks before it has sent its own votes on them, and the members may need these.
    """
    own_height = (await client.standing()).height
    while True:
        heights = [member.height for member in (await client.members()).members if member.height is not None]
        if not heights or max(heights) >= own_height:
            return
        await asyncio.sleep(_POLL_S)


def _find_motion(governance: GovernanceReply, name: str) -> MotionInfo:
    motions_by_name = {info.motion.name: info for info in governance.motions}
    if name not in motions_by_name:
        hint = did_you_mean(name, motions_by_name) or "'ipchain node motions' lists them"
        raise UsageError(f"there is no motion '{name}'; {hint}")
    return motions_by_name[name]


def _is_about_law(motion: Motion) -> bool:
    return isinstance(motion.content, Upgrade) and bool(parse_law_version(motion.content.version))


def _group_offices(governance: GovernanceReply) -> dict[str, list[OfficeId]]:
    return {
        "members": sorted(governance.members),
        "suspended": [office for office in governance.suspended if office in governance.members],
        "observers": sorted(governance.observers),
    }


def _describe_offices(governance: GovernanceReply) -> list[str]:
    lines = [f"{label}: {', '.join(offices)}" for label, offices in _group_offices(governance).items() if offices]
    if governance.blocks_to_epoch:
        lines.append(f"blocks until the last change takes effect in consensus: {governance.blocks_to_epoch:,}")
    return lines


def _build_motion_report(info: MotionInfo) -> dict[str, object]:
    return {
        "name": info.motion.name,
        "decision": info.motion.kind,
        "office": getattr(info.motion.content, "office", None),
        "proposer": info.proposer,
        "status": info.status,
        "ballots": info.ballots,
        "awaited": info.awaited,
        "last_day": NO_DATES.find_day(info.closes_at - 1),
    }


def _describe_motion(info: MotionInfo) -> Iterator[str]:
    subject = f"{info.motion.kind} {getattr(info.motion.content, 'office', '')}".rstrip()
    ballots = ", ".join(f"{office} {choice}" for office, choice in info.ballots.items())
    yield f"{info.motion.name}: {info.status} ({subject}, proposed by {info.proposer})"
    yield f"  ballots: {ballots or 'none'}"
    if info.status == "open":
        yield f"  awaited: {', '.join(info.awaited)}, until {NO_DATES.find_day(info.closes_at - 1)}"
