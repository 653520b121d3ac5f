"""The arguments of `ipchain ask`. Its implementation is loaded once they are parsed."""

from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions, RunsFolder, flag
from ipchain.report.run_lookup import DEFAULT_RUNS
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.sections.questions import QUESTION_SLOTS

_KIND_NAMES: Final = ", ".join(QUESTION_SLOTS)


def ask(
    run: Annotated[Path, Parameter(help="The folder of a run, or its name, such as latest.")],
    kind: Annotated[str, Parameter(help=f"{_KIND_NAMES}. Without it, the questions are listed.")] = "",
    value: Annotated[
        str, Parameter(help="The right, step, party, invariant or metric. Without it, those of this kind are listed.")
    ] = "",
    /,
    *,
    at_office: Annotated[str, flag("--at-office", help="Only at this office.")] = "",
    as_of: Annotated[
        str, flag("--as-of", help="The day: 2046-03-01. Nothing is added to the ledger after the run.")
    ] = "",
    right: Annotated[str, flag("--right", help="With owed: only for this right.")] = "",
    deal: Annotated[str, flag("--deal", help="With outcome: a deal in place of a step.")] = "",
    stat: Annotated[str, flag("--stat", help="With metric: the statistic, such as max or p95.")] = "",
    except_hit_by: Annotated[
        str, flag("--except-hit-by", help="With metric: without the requests at the offices that this fault hit.")
    ] = "",
    of: Annotated[str, flag("--of", help="With metric: only the requests or transactions with this verb.")] = "",
    but_for: Annotated[
        Sequence[str],
        flag("--but-for", help="Rerun without this step or fault, or with a changed setting. Repeatable."),
        Parameter(consume_multiple=True),
    ] = (),
    why: Annotated[bool, flag("--why", help="Search for the steps, faults and settings that decide.")] = False,
    lang: Annotated[str, flag("--lang", help="The language of the answer: en or zh.")] = "",
    runs: RunsFolder = DEFAULT_RUNS,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Put a question to a stored run, or list the questions that it can answer."""
    with gc_paused():
        from ipchain.cli.results.ask import ask_stored_run  # noqa: PLC0415 - not for --help

    return ask_stored_run(
        run,
        kind,
        value,
        at_office=at_office,
        as_of=as_of,
        right=right,
        deal=deal,
        stat=stat,
        except_hit_by=except_hit_by,
        of=of,
        but_for=but_for,
        why=why,
        lang=lang,
        runs=runs,
        output=output,
    )
