"""Play any two shipped scenarios of one ledger on one clock: each must leave the digest that it leaves alone.

    python tests/campaign/one_clock.py
    python tests/campaign/one_clock.py --only healthy cable-cut

A comparison takes part with its baseline.
"""

import argparse
import sys
from dataclasses import replace
from itertools import combinations_with_replacement

from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.scenario.model import Budget
from ipchain.simulator.transports import build_noise
from ipchain.simulator.virtual.scheduler import Scheduler
from ipchain.simulator.virtual.world import SimulatedWorld


def digests(*scenarios):
    """The digest of each scenario, when all share one clock."""
    clock = Scheduler() if len(scenarios) > 1 else None
    worlds = [SimulatedWorld(one, scheduler=clock, keep_messages=False, noise=build_noise(one)) for one in scenarios]
    for step in (SimulatedWorld.begin, SimulatedWorld.run_to_end, SimulatedWorld.end):
        for world in worlds:
            step(world)
    return [world.trace.digest() for world in worlds]


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--only", nargs="+", metavar="NAME")
    loaded = map(load, read.parse_args().only or [name for name, _ in list_shipped_scenarios()])
    scenarios = {one.name: replace(expand_random_faults(one), budget=Budget()) for one in loaded if not one.ledgers}
    alone = {name: digests(one)[0] for name, one in scenarios.items()}
    pairs, bad = list(combinations_with_replacement(scenarios, 2)), 0
    for pair in pairs:
        if digests(*(scenarios[name] for name in pair)) != [alone[name] for name in pair]:
            bad += 1
            print(*pair, "differ on one clock", flush=True)
    print(f"{len(scenarios)} scenarios, {len(pairs)} pairs, {bad} with another digest")
    return bool(bad)


if __name__ == "__main__":
    sys.exit(main())
