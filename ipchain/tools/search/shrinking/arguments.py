"""The arguments of `ipchain shrink`. Its implementation is loaded once they are parsed."""

from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions, flag
from ipchain.foundation.choices import Signatures
from ipchain.scenario.driver.gc_pause import gc_paused

REGRESSIONS: Final = Path("regressions")


def shrink_scenario(
    file: Annotated[str, Parameter(help="A failing scenario, by its name or file.")],
    /,
    *,
    seed: Annotated[int | None, flag("--seed", help="Use this seed instead of the scenario's.", whole=True)] = None,
    check: Annotated[str, flag("--check", help="The check that must keep failing. Default: the first to fail.")] = "",
    time_budget: Annotated[str, flag("--time-budget", help="Stop after this wall-clock time: 2min.")] = "2min",
    jobs: Annotated[int | None, flag("--jobs", help="Parallel processes. Default: one per CPU.", whole=True)] = None,
    signatures: Annotated[
        Signatures, flag("--signatures", help="Simulated signatures (ideal, the default) or real ones (ed25519).")
    ] = "ideal",
    folder: Annotated[Path, flag("--folder", help="The folder for the shrunk scenario.")] = REGRESSIONS,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Reduce a failing scenario to the smallest file that breaks the same check."""
    with gc_paused():
        from ipchain.tools.search.shrinking.command import shrink_and_save  # noqa: PLC0415 - not for --help

    return shrink_and_save(
        file,
        seed=seed,
        check=check,
        time_budget=time_budget,
        jobs=jobs,
        signatures=signatures,
        folder=folder,
        output=output,
    )
