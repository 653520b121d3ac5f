"""Find the office that each `byzantine: {office: leader}` strikes, before the run that is judged.

Checkers and metrics must know from the first event on which offices they cannot trust. A simulation is deterministic,
so a trial run up to the last such fault shows who leads.
"""

import sys
from collections.abc import Callable
from contextlib import redirect_stdout
from io import StringIO

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event, FaultBegan, RunEnded
from ipchain.scenario.byzantine_leaders import list_leader_faults, with_struck_leaders
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.driver.office_setup import Signatures
from ipchain.scenario.model import Scenario
from ipchain.simulator.transports import build_worlds


def resolve_byzantine_leaders(
    scenario: Scenario, signatures: Signatures, is_over_budget: Callable[[], bool]
) -> Scenario:
    """Return the scenario with the office that each Byzantine fault on `leader` strikes under its seed.

    The trial run ends early once it `is_over_budget`. Raises KeyboardInterrupt.
    """
    pending_ids = {fault.id for fault in list_leader_faults(scenario)}
    scenario = with_struck_leaders(scenario, ())  # forget the leaders of another seed
    starts: list[FaultBegan] = []

    def record_start(_now: Micros, event: Event) -> None:
        assert isinstance(event, FaultBegan)
        starts.append(event)
        pending_ids.discard(event.fault)

    def stop_when_known(_now: Micros) -> None:
        if not pending_ids or is_over_budget():
            raise StopRun("budget")

    # The judged run repeats what a plugin prints. After an exception there is none, so the output is shown then.
    plugin_output = StringIO()
    try:
        with redirect_stdout(plugin_output):
            trial, worlds = build_worlds(
                "simulated", scenario, watchers=lambda *_: (), signatures=signatures, keep_messages=False, speed="max"
            )
            for world in worlds.values():
                world.listen({FaultBegan: (record_start,)})
            trial.run(stop_when_known)
    except Exception:
        sys.stdout.write(plugin_output.getvalue())
        raise

    _, last_event = trial.trace.compact[-1]
    if last_event == RunEnded("interrupted"):
        raise KeyboardInterrupt
    return with_struck_leaders(scenario, starts)
