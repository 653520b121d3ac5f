"""`ipchain.run` and its asynchronous form `ipchain.arun`.

Both work while an event loop runs, as in a notebook. `arun` uses a worker thread; cancelling it stops the run.
"""

import asyncio
import sys
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from fractions import Fraction
from pathlib import Path
from threading import Event
from typing import Literal, get_args

from ipchain.api.arguments import parse_speed, require_int, require_one_of
from ipchain.api.handover import NO_PLUGINS, PluginArguments, PluginSources
from ipchain.api.result import Result
from ipchain.api.scenario import Scenario, load, with_handed
from ipchain.experiment import runner
from ipchain.experiment.runner import Progress, Signatures
from ipchain.experiment.transports import Transport
from ipchain.names import Micros
from ipchain.report import progress as progress_output
from ipchain.report.provenance import Stopwatch
from ipchain.scenario import model

ScenarioInput = Scenario | model.Scenario | str | Path | Mapping[str, object]
"""A loaded scenario, or anything that `load` accepts."""

Speed = Fraction | float | Literal["max"]
"""The speed of a live run, as a multiple of real time."""

RunProgress = bool | Callable[[Progress], None] | None
"""True prints progress; a function is called about 200 times per run."""


class _Abandoned(Exception):
    """The awaiting task was cancelled."""


def run(
    scenario: ScenarioInput,
    *,
    seed: int | None = None,
    signatures: Signatures = "ideal",
    strict: bool = False,
    progress: RunProgress = None,
    wall_time_us: Micros | None = None,
    keep_messages: bool = True,
    transport: Transport = "simulated",
    speed: Speed = 1,
    allow_code: bool = False,
    models: PluginSources = (),
    checks: PluginSources = (),
    metrics: PluginSources = (),
    governance: PluginSources = (),
    loads: PluginSources = (),
    delays: PluginSources = (),
    liars: PluginSources = (),
    voters: PluginSources = (),
) -> Result:
    """Run the scenario and evaluate its checks. Blocks; also works in a notebook. Writes nothing to disk.

    `strict` treats `should` as `must`. `wall_time_us` limits the real time; None means the scenario's budget. Without
    `keep_messages` there are no message events and no message metrics. A live `transport` runs at `speed` times real
    time, or `max`. `allow_code` and the plugins in `models`, `checks` and so on are as in `load`.

    Raises ScenarioError before the run starts, UsageError for a comparison or an invalid argument, and
    InvariantViolation for a bug in ipchain.
    """
    loaded = asked_of(
        scenario,
        allow_code=allow_code,
        handed=PluginArguments(models, checks, metrics, governance, loads, delays, liars, voters),
    )
    stopwatch = Stopwatch()
    with _open_progress_display(progress) as on_progress:
        result = runner.run(
            loaded.value,
            seed=None if seed is None else require_int(seed, "a seed"),
            signatures=require_one_of(signatures, "signatures", get_args(Signatures)),
            strict=bool(strict),
            progress=on_progress,
            wall_time_us=None if wall_time_us is None else int(wall_time_us),
            keep_messages=bool(keep_messages),
            transport=require_one_of(transport, "transport", get_args(Transport)),
            speed="max" if speed == "max" else parse_speed(speed),
        )
    command = f"ipchain.run({loaded.name!r}, seed={result.seed})"
    return Result(result, stopwatch.build_invocation(command), allow_large=loaded.allow_large)


async def arun(
    scenario: ScenarioInput,
    *,
    seed: int | None = None,
    signatures: Signatures = "ideal",
    strict: bool = False,
    progress: RunProgress = None,
    wall_time_us: Micros | None = None,
    keep_messages: bool = True,
    transport: Transport = "simulated",
    speed: Speed = 1,
    allow_code: bool = False,
    models: PluginSources = (),
    checks: PluginSources = (),
    metrics: PluginSources = (),
    governance: PluginSources = (),
    loads: PluginSources = (),
    delays: PluginSources = (),
    liars: PluginSources = (),
    voters: PluginSources = (),
) -> Result:
    """Call `run` in a worker thread, so that the caller's event loop is not blocked."""
    stop = Event()

    def run_in_thread() -> Result:
        with _open_progress_display(progress) as on_progress:
            return run(
                scenario,
                seed=seed,
                signatures=signatures,
                strict=strict,
                progress=_make_cancellable(stop, on_progress),
                wall_time_us=wall_time_us,
                keep_messages=keep_messages,
                transport=transport,
                speed=speed,
                allow_code=allow_code,
                models=models,
                checks=checks,
                metrics=metrics,
                governance=governance,
                loads=loads,
                delays=delays,
                liars=liars,
                voters=voters,
            )

    future = asyncio.get_running_loop().run_in_executor(None, run_in_thread)
    try:
        return await asyncio.shield(future)
    except asyncio.CancelledError:
        stop.set()
        raise


def asked_of(scenario: ScenarioInput, *, allow_code: bool = False, handed: PluginArguments = NO_PLUGINS) -> Scenario:
    """Load the scenario if necessary, and add the plugins. Raises ScenarioError, UsageError and ComputerError."""
    match scenario:
        case Scenario():
            return with_handed(scenario, handed, allow_code=allow_code)
        case model.Scenario():
            return with_handed(Scenario(scenario), handed, allow_code=allow_code)
        case _:
            return load(scenario, allow_code=allow_code, **handed._asdict())


def _make_cancellable(stop: Event, on_progress: Callable[[Progress], None] | None) -> Callable[[Progress], None]:
    """Wrap the progress callback so that it aborts the run once `stop` is set."""

    def report_progress(progress: Progress) -> None:
        if stop.is_set():
            raise _Abandoned
        if on_progress is not None:
            on_progress(progress)

    return report_progress


def _open_progress_display(progress: RunProgress) -> AbstractContextManager[Callable[[Progress], None] | None]:
    if callable(progress):
        return nullcontext(progress)
    if not progress:
        return nullcontext(None)
    display = progress_output.show_run_bar if sys.stdout.isatty() else progress_output.show_run_lines
    return display(sys.stdout, "running")
