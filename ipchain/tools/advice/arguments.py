"""The arguments of `ipchain advise`. Its implementation is loaded once they are parsed."""

from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions, RunsFolder, flag
from ipchain.cli.results.report import Lang, Open
from ipchain.scenario.driver.gc_pause import gc_paused


def advise(
    file: Annotated[str, Parameter(help="A needs file (*.needs.yaml), or a name of 'ipchain list needs'.")],
    /,
    *,
    seed: Annotated[int | None, flag("--seed", help="The first seed, instead of the file's.", whole=True)] = None,
    jobs: Annotated[int | None, flag("--jobs", help="Parallel runs. Default: one per CPU.", whole=True)] = None,
    scheduler: Annotated[str, flag("--scheduler", help="Run on the Dask cluster at this address.")] = "",
    fresh: Annotated[bool, flag("--fresh", help="Ignore the cached runs.")] = False,
    runs: RunsFolder = Path("runs"),
    lang: Lang = "",
    open_it: Open = False,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Recommend a configuration for the needs of a consortium."""
    with gc_paused():
        from ipchain.tools.advice.command import recommend_configuration  # noqa: PLC0415 - not for --help

    return recommend_configuration(
        file,
        seed=seed,
        jobs=jobs,
        scheduler=scheduler,
        fresh=fresh,
        runs=runs,
        lang=lang,
        open_it=open_it,
        output=output,
    )
