"""Options and error handling of the commands that use a running office's control socket."""

import asyncio
from collections.abc import Coroutine
from pathlib import Path
from typing import Annotated, Any, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId
from ipchain.node.control_client import ControlClient, OfficeGone, RequestRefused
from ipchain.scenario.offices import INVENTED_CODES, known_codes
from ipchain.scenario.yaml.problems import shortened

TIMEOUT_S: Final = 30
"""For an office's reply."""

_USAGE_REASONS: Final = frozenset({"date", "request"})

Running = Annotated[str, Parameter(help="The code of an office that runs on this computer.")]
Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE if left out.")]
Data = Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")]


def data_of(office: str, folder: Path | None, data: Path | None) -> Path:
    """The office's data folder, which has its control socket."""
    return data or (folder or Path("network") / "offices" / office) / "data"


def answered(office: str, exchange: Coroutine[Any, Any, Exit]) -> Exit:
    """Run an exchange with the office. Raises ComputerError or UsageError if it is down or refuses."""
    try:
        return asyncio.run(exchange)
    except OfficeGone as error:
        if office not in (*known_codes(), *INVENTED_CODES):
            raise UsageError(f"there is no office code '{shortened(office)}'; see 'ipchain list offices'") from None
        raise ComputerError(f"{error}; start {office}, or name its folder with --folder") from error
    except RequestRefused as error:
        kind = UsageError if error.reason in _USAGE_REASONS else ComputerError
        raise kind(f"{office} said no: {error}") from error


async def check_office(client: ControlClient, office: str, place: Path) -> None:
    """Raise UsageError if another office runs in this folder, TimeoutError if it does not answer."""
    async with asyncio.timeout(TIMEOUT_S):
        runs = (await client.standing()).office
    if runs != OfficeId(office):
        raise UsageError(f"in {place} runs {runs}, not {office}")
