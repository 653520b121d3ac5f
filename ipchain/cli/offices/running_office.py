"""Options and error handling of the commands that use a running office's control socket."""

import asyncio
import sys
import time
from collections.abc import AsyncIterator, Coroutine
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Annotated, Any, Final

from cyclopts import Parameter

from ipchain.cli.options import flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.control_client import ControlClient, Listener, OfficeGone, OfficeOutdated, RequestRefused, connect
from ipchain.node.control_messages import GovernanceReply, NodeStatus
from ipchain.node.freshness import NotCurrent
from ipchain.node.presence import is_present
from ipchain.node.storage.disk import check_access
from ipchain.problems import InvalidValue, Position, Problem, Source
from ipchain.scenario.data.offices import is_office_code, report_unknown_office
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.sentences.visible_text import escape_controls

TIMEOUT_S: Final = 30
"""How long to wait for an office's reply."""

_GRACE_S: Final = 1
"""How long an office that has just been started may take to mark itself as present."""

_POLL_S: Final = 0.1
_USAGE_REASONS: Final = frozenset({"date", "request"})


Running = Annotated[str, Parameter(help="The code of an office that runs on this computer.")]
Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE if left out.")]
Data = Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")]


def parse_office_code(text: str) -> OfficeId:
    """Parse an office code. Raises UsageError for an unknown one, with the same advice as for a scenario file."""
    if not is_office_code(text):
        report = ProblemReport()
        report_unknown_office(text, Position(Source.of("command line", text), 1, 1), report)
        raise to_usage_error(report.problems[0])
    return OfficeId(text)


def to_usage_error(problem: InvalidValue | Problem) -> UsageError:
    """Convert a problem that the scenario reader found in a value into a command-line error."""
    return UsageError("; ".join(filter(None, (problem.message, problem.note, *problem.advice))))


def resolve_data_folder(office: str, folder: Path | None, data: Path | None) -> Path:
    """Return the office's data folder, which holds its control socket."""
    return data or (folder or Path("network") / "offices" / office) / "data"


@asynccontextmanager
async def connect_when_ready(data: Path, listener: Listener | None = None) -> AsyncIterator[ControlClient]:
    """Connect to the office, and wait for as long as it is starting. Raises OfficeGone or ComputerError."""
    check_access(data)
    has_waited = False
    async with AsyncExitStack() as stack:
        client = None
        while client is None:
            try:
                client = await stack.enter_async_context(connect(data, listener, patience_s=_GRACE_S))
            except OfficeGone:
                if not is_present(data):
                    raise
                if not has_waited:
                    print(escape_controls(f"waiting: the office in {data} is still starting"), file=sys.stderr)
                has_waited = True
        yield client


async def wait_until_set_or_gone(client: ControlClient, event: asyncio.Event, timeout_s: float) -> None:
    """Wait until the event is set, the office stops, or the timeout expires."""
    waiters = [asyncio.ensure_future(trigger.wait()) for trigger in (event, client.gone)]
    await asyncio.wait(waiters, timeout=timeout_s, return_when=asyncio.FIRST_COMPLETED)
    for waiter in waiters:
        waiter.cancel()


def run_exchange[Result](office: str, exchange: Coroutine[Any, Any, Result]) -> Result:
    """Run an exchange with the office. Raises ComputerError or UsageError if it is down or refuses."""
    try:
        return asyncio.run(exchange)
    except OfficeGone as error:
        parse_office_code(office)  # a mistyped code gets its own error
        raise ComputerError(f"{error}; start {office}, or name its folder with --folder") from error
    except RequestRefused as error:
        error_type = UsageError if error.reason in _USAGE_REASONS else ComputerError
        raise error_type(f"{office} refused: {error}") from error


async def check_office(
    client: ControlClient, office: str, data_folder: Path, *, require_current: bool = False
) -> NodeStatus:
    """Return the office's status. Raises UsageError if another office runs here, TimeoutError without a reply.

    With `require_current`, raises NotCurrent unless its copy of the ledger is current.
    """
    async with asyncio.timeout(TIMEOUT_S):
        status = await client.standing()
    if status.office != OfficeId(office):
        raise UsageError(f"the office in {data_folder} is {status.office}, not {office}")
    if status.is_outdated:
        raise OfficeOutdated
    if require_current and not status.freshness.is_current:
        raise NotCurrent(office, status.freshness)
    return status


async def wait_for_epoch(client: ControlClient) -> GovernanceReply:
    """Wait until a change of validators or their keys applies, because the old quorum is needed until then.

    Give up if no block is committed for `TIMEOUT_S`.
    """
    blocks_left = 0
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        async with asyncio.timeout(TIMEOUT_S):
            governance = await client.read_governance()
        if governance.blocks_to_epoch != blocks_left:
            blocks_left = governance.blocks_to_epoch
            deadline = time.monotonic() + TIMEOUT_S
        if not blocks_left or time.monotonic() > deadline:
            return governance
        await asyncio.sleep(_POLL_S)


def warn_unless_current(status: NodeStatus) -> None:
    """Warn on standard error if the office's copy of the ledger is not current."""
    if not status.freshness.is_current:
        print(escape_controls(f"warning: {status.freshness.describe(status.office)}"), file=sys.stderr)
