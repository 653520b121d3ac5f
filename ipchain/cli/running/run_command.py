"""The arguments of `ipchain run`. Its implementation is loaded once they are parsed."""

from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions
from ipchain.cli.running.run_options import OUTPUT, SCENARIO, FileFlags, RunFlags, SelectionFlags
from ipchain.scenario.driver.gc_pause import gc_paused

_CHOICE: Final = SelectionFlags()
_RUN_FLAGS: Final = RunFlags()
_FILE_FLAGS: Final = FileFlags()


def run(
    *scenarios: Annotated[
        str,
        Parameter(
            help="Scenario files, folders, or names from 'ipchain list examples'; or an archive or a run, such as "
            "latest, to repeat.",
            group=SCENARIO,
        ),
    ],
    choice: SelectionFlags = _CHOICE,
    flags: RunFlags = _RUN_FLAGS,
    output: Annotated[OutputOptions, Parameter(group=OUTPUT)] = DEFAULT_OUTPUT,
    files: FileFlags = _FILE_FLAGS,
) -> Exit:
    """Run scenarios, check their expectations and save the results."""
    if flags.watch:
        with gc_paused():
            from ipchain.cli.running.watch import watch_scenarios  # noqa: PLC0415 - not for --help

        return watch_scenarios(scenarios, choice=choice, flags=flags, output=output, files=files)

    with gc_paused():
        from ipchain.cli.running.run import run_scenarios  # noqa: PLC0415 - not for --help

    return run_scenarios(scenarios, choice=choice, flags=flags, output=output, files=files)
