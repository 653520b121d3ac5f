"""The options of `ipchain run`. The help lists them by group, and within a group in the order of this file."""

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final, Literal

from cyclopts import Group, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import AllowLarge, RunsFolder, flag
from ipchain.foundation.choices import Signatures, Transport

if TYPE_CHECKING:
    from ipchain.cli.running.run_outcomes import FinishedComparison, RunOutcome

SCENARIO: Final = Group("Scenario", sort_key=0)
OUTPUT: Final = Group("Output", sort_key=1)
_LIVE: Final = Group("Live runs", sort_key=2)
_SEVERAL: Final = Group("Several runs and comparisons", sort_key=3)
_CI: Final = Group("CI", sort_key=4)


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class SelectionFlags:
    """Flags that select runs."""

    overrides: Annotated[
        tuple[str, ...],
        flag(
            "--set",
            group=SCENARIO,
            metavar="KEY=VALUE",
            help="Override a setting, such as consensus.protocol=pbft. Repeatable.",
        ),
    ] = ()
    seed: Annotated[
        int | None,
        flag("--seed", group=SCENARIO, metavar="N", whole=True, help="Use this random seed instead of the scenario's."),
    ] = None
    seeds: Annotated[
        str, flag("--seeds", group=_SEVERAL, metavar="RANGE", help="Run once per seed: 1-30, or 1-10,42.")
    ] = ""
    scenario_names: Annotated[
        tuple[str, ...], flag("--only", group=_SEVERAL, metavar="NAME", help="Run only the scenarios with these names.")
    ] = ()
    tags: Annotated[
        tuple[str, ...], flag("--tag", group=_SEVERAL, metavar="TAG", help="Run only scenarios with one of these tags.")
    ] = ()
    cell_filters: Annotated[
        tuple[str, ...],
        flag(
            "--where",
            group=_SEVERAL,
            metavar="AXIS=VALUE",
            help="Run only these cells of a comparison, such as consensus=raft. Repeatable.",
        ),
    ] = ()
    allow_large: Annotated[AllowLarge, Parameter(group=SCENARIO)] = False


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class RunFlags:
    """Flags for running and checking."""

    signatures: Annotated[
        Signatures,
        flag("--signatures", group=SCENARIO, metavar="KIND", help="Simulated signatures (the default) or real ones."),
    ] = "ideal"
    searches_causes: Annotated[
        bool,
        flag("--why", group=SCENARIO, help="Find what decided the answer, by rerunning with one change at a time."),
    ] = False
    watch: Annotated[
        bool, flag("--watch", group=SCENARIO, help="Run again whenever the scenario or a file that it names is saved.")
    ] = False
    dry_run: Annotated[bool, flag("--dry-run", group=SCENARIO, help="Print the plan and run nothing.")] = False

    transport: Annotated[
        Transport,
        flag(
            "--transport",
            group=_LIVE,
            metavar="KIND",
            help="Run live instead of simulated: asyncio nodes in one process (memory), or one process per office "
            "(mqtt; mqtts adds TLS).",
        ),
    ] = "simulated"
    speed: Annotated[
        str, flag("--speed", group=_LIVE, metavar="FACTOR", help="Speed relative to real time: 10, 0.5 or max.")
    ] = ""

    jobs: Annotated[
        int | None,
        flag("--jobs", group=_SEVERAL, metavar="N", whole=True, help="Parallel runs. Default: one per CPU; 1 if live."),
    ] = None
    time_budget: Annotated[
        str,
        flag("--time-budget", group=_SEVERAL, metavar="TIME", help="Stop after this wall-clock time, such as 5min."),
    ] = ""
    fresh: Annotated[bool, flag("--fresh", group=_SEVERAL, help="Ignore the cached runs of a comparison.")] = False
    scheduler: Annotated[
        str,
        flag(
            "--scheduler",
            group=_SEVERAL,
            metavar="URL",
            help="Run comparisons on a Dask cluster, such as tcp://host:8786.",
        ),
    ] = ""

    strict: Annotated[
        bool,
        flag(
            "--strict",
            group=_CI,
            help="Require optional ('should') checks too, and treat most warnings as errors.",
        ),
    ] = False
    fail_fast: Annotated[bool, flag("--fail-fast", group=_CI, help="Stop at the first run that does not pass.")] = False
    exit_zero: Annotated[
        bool, flag("--exit-zero", group=_CI, help="Exit 0 whatever the verdict; 2, 4 and 70 remain.")
    ] = False

    def should_stop_after(self, result: RunOutcome | FinishedComparison) -> bool:
        """Return whether this result stops all further runs: an interruption, or a failure under `--fail-fast`."""
        return result.exit_code is Exit.INTERRUPTED or (self.fail_fast and result.exit_code is not Exit.SUCCESS)


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class FileFlags:
    """Flags for the files to write."""

    open_page: Annotated[
        bool,
        flag(
            "--open",
            group=OUTPUT,
            help="Open the HTML report in a browser. Of several runs: the first that fails, else the last.",
        ),
    ] = False
    lang: Annotated[
        str, flag("--lang", group=OUTPUT, metavar="CODE", help="Report language: en or zh. Default: the scenario's.")
    ] = ""
    runs_folder: Annotated[RunsFolder, Parameter(group=OUTPUT)] = Path("runs")
    save: Annotated[
        Literal["all", "failures"],
        flag(
            "--save",
            group=OUTPUT,
            metavar="WHICH",
            help="Which runs get a folder and a report. With failures, a run that passes gets none, and is faster.",
        ),
        Parameter(env_var="IPCHAIN_SAVE_RUNS"),  # IPCHAIN_SAVE names a file for `explore`
    ] = "all"
    trace: Annotated[
        Literal["all", "failures", "none"] | None,
        flag(
            "--trace",
            group=OUTPUT,
            metavar="WHICH",
            help="Which runs keep their event trace. Default: all; failures in CI and in comparisons.",
        ),
    ] = None

    junit: Annotated[Path | None, flag("--junit", group=_CI, help="Write a JUnit XML report to this file.")] = None
    summary_md: Annotated[
        Path | None, flag("--summary-md", group=_CI, help="Write a Markdown summary to this file.")
    ] = None
    force: Annotated[
        bool, flag("--force", group=_CI, help="Let --junit and --summary-md replace files that ipchain did not write.")
    ] = False
