"""Record live runs of the shipped scenarios and replay them. Every effect must be identical.

    python -m tests.campaigns.replays 50
    python -m tests.campaigns.replays 10 --transport mqtt --minutes 3

Scenarios, models and seeds rotate. By default every fifth run uses processes and a broker. Lateness does not matter,
because an office is a function of its inputs. Prints one line per run.
"""

import argparse
import sys
from collections.abc import Iterator
from fractions import Fraction
from functools import cache, partial
from itertools import count, islice
from pathlib import Path
from tempfile import TemporaryDirectory

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MINUTE
from ipchain.node.recording import SUFFIX
from ipchain.node.replay import RecordingReplayResult, replay
from ipchain.problems import ScenarioError
from ipchain.scenario.driver.host import StopRun
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.world import InProcessWorld
from ipchain.simulator.live.processes.world import ProcessWorld

FASTER = Fraction(10)
"""The speed of runs with processes."""


@cache
def _names_on_one_ledger() -> list[str]:
    return [name for name, _ in list_shipped_scenarios() if not load(name).ledgers]


def plays() -> Iterator[Scenario]:
    """Every shipped scenario that can be played live, under every model that it allows, each time with another seed."""
    names = _names_on_one_ledger()
    for seed in count(1):
        for place, name in enumerate(names):
            model = tuple(MODELS)[(place + seed) % len(MODELS)]
            try:
                scenario = load(name, overrides=(f"consensus.protocol={model}", f"seed={seed}"))
            except ScenarioError:
                continue  # a model with which this one makes no sense
            if scenario.compare is None and not any(fault.is_simulated_only for fault in scenario.faults):
                yield scenario


def lives_of(scenario: Scenario, transport: str, folder: Path, minutes: int) -> list[RecordingReplayResult]:
    """Run live for at most this long, and replay every recording."""

    def enough(now: int) -> None:
        if now >= minutes * MINUTE:
            raise StopRun("completed")

    world: InProcessWorld | ProcessWorld
    if transport == "memory":
        world = InProcessWorld(scenario, new_loop=partial(RunTimeLoop, skipping=True), recordings=folder)
    else:
        world = ProcessWorld(scenario, speed=FASTER, recordings=folder)
    world.run(enough)
    return [replay(path) for path in sorted(folder.glob(f"*{SUFFIX}"))]


def main() -> int:
    """0 when every effect was as recorded."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("runs", type=int, nargs="?", default=50)
    parser.add_argument("--transport", choices=("memory", "mqtt"))
    parser.add_argument("--minutes", type=int, default=2, help="of each scenario at most")
    chosen = parser.parse_args()
    different = 0
    for number, scenario in enumerate(islice(plays(), chosen.runs), 1):
        transport = chosen.transport or ("memory" if number % 5 else "mqtt")
        with TemporaryDirectory() as folder:
            lives = lives_of(scenario, transport, Path(folder), chosen.minutes)
        differences = [life for life in lives if life.difference is not None]
        different += bool(differences) or not lives
        print(
            f"{'differs' if differences else 'same':<8} {scenario.name:<24} {scenario.consensus.protocol:<11} "
            f"seed {scenario.seed:<3} {transport:<7} {len(lives):>3} lives, "
            f"{sum(life.input_count for life in lives):>7,} inputs, "
            f"{sum(life.effect_count for life in lives):>8,} effects",
            flush=True,
        )
        for life in differences:
            print(f"         {life.header.office}, life {life.header.start_number}: {life.difference}")
    return min(different, 1)


if __name__ == "__main__":
    sys.exit(main())
