"""Compares what simulated offices pay with a long run, and with real offices over Mosquitto.

    python -m tests.campaigns.office_costs forecast --seeds 1-3    a year's forecast against 4 hours at the real rate
    python -m tests.campaigns.office_costs real --seeds 1          idle, small filings and large ones; 12 minutes

Real traffic is every byte of MQTT between an office and the broker. Real storage is the size of its database.
Each line has the office at which the simulation is furthest off. The exit code is 1 if one is beyond its bound.
"""

import argparse
import shutil
import sqlite3
import sys
from collections import Counter
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import ipchain
from ipchain.analysis.metrics.yearly import forecast
from ipchain.foundation.names import HOUR, SECOND, YEAR
from ipchain.node.broker.program import Make, find_program
from ipchain.node.storage.quarantine_marks import DATABASE_FILE, WAL_FILE
from ipchain.simulator.live.processes import world
from ipchain.simulator.live.processes.broker_proxy import BrokerProxy
from ipchain.simulator.runner import run

MODELS = ("hub", "raft", "authority", "pbft", "tendermint", "hotstuff")
FILINGS = {"EM": 160_000, "IT": 50_000, "PL": 15_000, "LT": 2_000, "EE": 1_200, "MT": 800}
COSTS = {"send": "29 us", "receive": "91 us", "receive_byte": "17 ns", "sign": "27 us", "verify": "73 us"}
FORECAST_BOUND = 0.1
REAL_BOUNDS = {"traffic": 0.1, "storage": 0.25}
REAL_LOADS = {"idle": None, "small filings": ("8 / s", "1 B"), "filings of 2 KB": ("2 / s", "2 KB")}
WARM_UP_S = 7
"""Between two of the offices' periodic messages, as the ends of the runs are."""

UNUSED_PAGES = 3
"""The schema, the owner, and on average half of the last page of each table."""


def scenario_of(model, offices, seconds, loads, seed, **more):
    file = {
        "ipchain": 1,
        "title": "What each office pays",
        "seed": seed,
        "offices": list(offices),
        "duration": f"{WARM_UP_S + seconds} s",
        "consensus": {"model": model, "first_leader": "EM"},
        "measure": {"warm_up": f"{WARM_UP_S} s"},
        **more,
    }
    span = {"register": {"kind": "trade-mark"}, "from": f"{WARM_UP_S} s", "until": f"{WARM_UP_S + seconds - 3} s"}
    return ipchain.load(file | ({"load": [span | load for load in loads]} if loads else {})).value


def measured(scenario):
    return {one.name: one for one in run(scenario).measurements}


def furthest(simulated, true):
    """The office with the greatest relative error, and that error."""
    errors = {office: simulated[office] / true[office] - 1 for office in true}
    return max(errors.items(), key=lambda one: abs(one[1]))


def forecast_errors(model, seed, seconds=4 * HOUR // SECOND):
    """By resource. The forecast is for the filings that the long run happened to get."""

    def played(seconds, times, seed, arrivals="poisson"):
        loads = [
            {"at_offices": [office], "rate": f"{round(count * times)} / year", "size": "2 KB", "model": arrivals}
            for office, count in FILINGS.items()
            if times
        ]
        return measured(scenario_of(model, FILINGS, seconds, loads, seed, costs=COSTS))

    one_in_ten_seconds = YEAR / (10 * SECOND) / sum(FILINGS.values())
    idle, busy = played(100, 0, seed), played(400, one_in_ten_seconds, seed, "evenly-spaced")
    long = played(seconds, 1, seed + 1_000)
    year = forecast(idle, busy, round(long["throughput"].value * YEAR / SECOND))
    return {
        name: furthest({office: year[office][name].total for office in year}, long[f"{name}_per_year"].detail)
        for name in year["EM"]
    }


def database_bytes(folder):
    """Of a copy, because opening a database moves its log."""
    with TemporaryDirectory() as aside:
        for name in (DATABASE_FILE, WAL_FILE):
            if (folder / name).exists():
                shutil.copyfile(folder / name, Path(aside, name))
        with closing(sqlite3.connect(Path(aside, DATABASE_FILE))) as database:
            (pages,), (size,) = (database.execute(f"PRAGMA page_{what}").fetchone() for what in ("count", "size"))
    return (pages - UNUSED_PAGES) * size


def real_costs(scenario):
    """By resource and office. No figure comes from a metric."""
    paid = {"traffic": Counter(), "storage": {}}

    class CountingProxy(BrokerProxy):
        def count(self, packet):
            if played.has_started and scenario.warm_up_us <= played._run.now() < scenario.duration_us:
                paid["traffic"][self.office] += len(packet.header) + len(packet.body)

        def handle_office_packet(self, packet):
            self.count(packet)
            return super().handle_office_packet(packet)

        def handle_broker_packet(self, packet, connection):
            self.count(packet)
            super().handle_broker_packet(packet, connection)

    class MeasuredWorld(world.ProcessWorld):
        has_started = False

        def start(self):
            self.has_started = True
            super().start()

        async def close(self):
            await super().close()
            paid["storage"] = {
                office: database_bytes(remote.data_folder) for office, remote in self.remote_offices.items()
            }

    played = MeasuredWorld(scenario)
    with patch.object(world, "BrokerProxy", CountingProxy):
        played.run()
    return paid


def real_errors(model, seed, load, seconds=30):
    """By resource. An idle store is smaller than the pages in which it grows, so it is not compared."""
    loads = [{"rate": load[0], "size": load[1], "share": "equal"}] if load else []
    scenario = scenario_of(model, tuple(FILINGS)[:4], seconds, loads, seed)
    simulated, real = measured(scenario), real_costs(scenario)
    return {
        name: furthest(simulated[f"office_{name}"].detail, real[name])
        for name in (REAL_BOUNDS if load else ("traffic",))
    }


def report(what, errors, bounds):
    """Print a line; True if all are within their bounds."""
    is_within = all(abs(error) <= bounds.get(name, FORECAST_BOUND) for name, (_, error) in errors.items())
    figures = "  ".join(f"{name} {float(error):+6.1%} at {office}" for name, (office, error) in errors.items())
    print(f"{what:38}{figures}{'' if is_within else '  MISSED'}", flush=True)
    return is_within


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("part", choices=("forecast", "real"))
    parser.add_argument("--seeds", default="1")
    parser.add_argument("--models", nargs="+", default=MODELS, choices=MODELS)
    arguments = parser.parse_args()
    first, _, last = arguments.seeds.partition("-")
    if arguments.part == "real":
        find_program(Make.MOSQUITTO)  # a run would take another broker instead
    within = []
    for seed in range(int(first), int(last or first) + 1):
        for model in arguments.models:
            if arguments.part == "forecast":
                within.append(report(f"{model}, seed {seed}", forecast_errors(model, seed), {}))
                continue
            for name, load in REAL_LOADS.items():
                within.append(report(f"{model}, seed {seed}, {name}", real_errors(model, seed, load), REAL_BOUNDS))
    print(f"{sum(within)} of {len(within)} within their bounds")
    return 0 if all(within) else 1


if __name__ == "__main__":
    sys.exit(main())
