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
from ipchain.api.scenario import Scenario, load, log_warnings, with_handed
from ipchain.foundation.names import Micros
from ipchain.report import progress as progress_output
from ipchain.report.provenance import Stopwatch
from ipchain.report.scenario_warnings import find_transport_warnings
from ipchain.scenario import model
from ipchain.scenario.loader import load_for_real_time
from ipchain.scenario.loading.stored import load_under_newest_law
from ipchain.simulator import runner
from ipchain.simulator.runner import Progress, Signatures
from ipchain.simulator.transports import Transport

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
    """Run one scenario, evaluate its checks and measure its metrics.

    The call blocks, also works in a notebook, and saves nothing; `Result.save` does that. A failed check raises no
    exception: read `Result.verdict`, or call `Result.assert_holds`.

    Args:
        scenario: A `Scenario`, or anything that `load` accepts: a path, the name of a shipped scenario, a dictionary or
            YAML text.
        seed: The random seed, an integer from 0. `None` keeps the scenario's.
        signatures: `"ideal"` models unforgeable signatures without computing them; `"ed25519"` signs and verifies with
            real key pairs, which is slower. The MQTT transports always use Ed25519.
        strict: Treat optional checks (`should`) as required.
        progress: `True` prints progress. A function is called with a `Progress` about 200 times, and more often in a
            long run.
        wall_time_us: The limit on real time, in microseconds. A run that exceeds it stops, and its `ended` is
            `"budget"`. `None` uses the scenario's `budget.wall_time`.
        keep_messages: Keep the events `Sent` and `Lost`. `False` saves memory, but leaves no message metrics.
        transport: `"simulated"` runs in virtual time, and the same seed repeats the run exactly. The others run in real
            time and are not repeatable: `"memory"` runs the nodes as asyncio tasks, `"mqtt"` as processes with an MQTT
            broker, and `"mqtts"` adds TLS.
        speed: The scenario seconds per real second of a live run, above 0. `"max"` skips idle time, and works only with
            `"memory"`. A simulation ignores the speed.
        allow_code: Allow the Python files that the scenario names to run, without a sandbox. Plugins that you pass as
            arguments need no permission.
        models: Consensus protocols of your own. This and the following plugins take the forms that `load` describes.
        checks: Checks of your own.
        metrics: Metrics of your own.
        governance: Governance rules.
        loads: Load models.
        delays: Network delay models.
        liars: Byzantine behaviours.
        voters: Voter models.

    Returns:
        The verdict, answer, metrics and tables of the run.

    Raises:
        ScenarioError: The scenario is invalid; nothing was run.
        UsageError: An argument is invalid, or the scenario is a comparison and needs `compare`.
        PluginError: A plugin raised an exception or broke its interface.
        InvariantViolation: ipchain itself has a bug. A violation by the simulated system is a verdict instead.

    Example:
        >>> result = ipchain.run("cable-cut", seed=42)
        >>> result.verdict
        'holds'
        >>> latency_ms = result.metrics["commit_latency"].median / 1000
    """
    loaded = asked_of(
        scenario,
        allow_code=allow_code,
        handed=PluginArguments(models, checks, metrics, governance, loads, delays, liars, voters),
    )
    transport = require_one_of(transport, "transport", get_args(Transport))
    log_warnings(find_transport_warnings(loaded.value, transport))

    is_real_time = transport != "simulated" and speed != "max"

    stopwatch = Stopwatch()
    with _open_progress_display(progress) as on_progress:
        result = runner.run(
            load_for_real_time(loaded.value) if is_real_time else loaded.value,
            seed=None if seed is None else require_int(seed, "a seed"),
            signatures=require_one_of(signatures, "signatures", get_args(Signatures)),
            strict=bool(strict),
            progress=on_progress,
            wall_time_us=None if wall_time_us is None else int(wall_time_us),
            keep_messages=bool(keep_messages),
            transport=transport,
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
    """Run one scenario in a worker thread, so that the asyncio event loop is not blocked.

    Cancelling the awaiting task stops the run. The arguments, result and exceptions are those of `run`.

    Args:
        scenario: A `Scenario`, or anything that `load` accepts.
        seed: The random seed, an integer from 0. `None` keeps the scenario's.
        signatures: `"ideal"` or `"ed25519"`.
        strict: Treat optional checks (`should`) as required.
        progress: `True` prints progress. A function is called with a `Progress`, in the worker thread.
        wall_time_us: The limit on real time, in microseconds. `None` uses the scenario's `budget.wall_time`.
        keep_messages: Keep the events `Sent` and `Lost`, which the message metrics need.
        transport: `"simulated"`, `"memory"`, `"mqtt"` or `"mqtts"`.
        speed: The scenario seconds per real second of a live run, or `"max"`.
        allow_code: Allow the Python files that the scenario names to run.
        models: Consensus protocols of your own. This and the following plugins take the forms that `load` describes.
        checks: Checks of your own.
        metrics: Metrics of your own.
        governance: Governance rules.
        loads: Load models.
        delays: Network delay models.
        liars: Byzantine behaviours.
        voters: Voter models.

    Example:
        >>> result = await ipchain.arun("cable-cut", seed=42)  # doctest: +SKIP
    """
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
    if not isinstance(scenario, Scenario | model.Scenario):
        return load(scenario, allow_code=allow_code, **handed._asdict())
    loaded = scenario if isinstance(scenario, Scenario) else Scenario(scenario)
    value = load_under_newest_law(loaded.value)
    if value is not loaded.value:  # it comes from a stored comparison
        loaded = Scenario(value, allow_large=loaded.allow_large, seeds=loaded.seeds if loaded.compares else ())
    return with_handed(loaded, handed, allow_code=allow_code)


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
