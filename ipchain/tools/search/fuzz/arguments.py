"""The arguments of `ipchain fuzz`. Its implementation is loaded once they are parsed."""

from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.tools.search.fuzz.options import FuzzOptions

_DEFAULT_OPTIONS: Final = FuzzOptions()


def fuzz(
    target: Annotated[
        str, Parameter(help="A protocol (raft, my.py:Class), 'ledgers', 'law', 'law-epc', or a scenario.")
    ],
    *,
    search: FuzzOptions = _DEFAULT_OPTIONS,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Run random fault schedules and look for violations."""
    with gc_paused():
        from ipchain.tools.search.fuzz.command import run_campaign  # noqa: PLC0415 - not for --help

    return run_campaign(target, search=search, output=output)
