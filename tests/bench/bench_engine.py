"""How fast the simulator is under each model, as ratios to a bare loop timed in the same run. `make bench` prints them.

    make bench                      # six models, 4 to 128 offices, full load; some minutes
    make bench SMOKE=--quick        # the same table from one short round each
    python tests/bench/bench_engine.py --models pbft,raft --sizes 16,64 --load full,light
    python tests/bench/bench_engine.py --part shares

The bare loop is one heapq that samples a delay and delivers the same messages: the same broadcasts at the same
moments to the same number of receivers, the delay from the same table, and nothing else. The simulator does
the same through the real offices: consensus, ledger, register, every guarantee checked, every message in the
trace digest. Each round measures one right after the other, so that other work on the computer meets both. Figures
are medians; ratios of one run may be compared, seconds of two machines may not.

The ratio depends on how much is under way, because a heap gets slower as it grows and the simulator's calendar
does not. There are two loads: `full`, all filings within one second, so that the pipeline is as full as the
protocol lets it be; and `light`, 50 filings a second, where what an office does once per decision weighs most.
A model with few messages for a decision has a low ratio for the same reason: every office executes every decision,
which the bare loop does not.
Times are of the processor, not of the clock; other work on the machine still shows, through memory that is shared.
"""

import argparse
import gc
import heapq
import json
import resource
import signal
import statistics
import subprocess
import sys
import time
from collections import Counter
from dataclasses import fields
from fractions import Fraction
from types import FrameType

from ipchain.checkers.judge import checkers_for, overall, watcher
from ipchain.checkers.verdict import Finding
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.generated_scenarios import filings, generated_scenario, office_codes, uniform_network
from ipchain.experiment.runner import run
from ipchain.names import MILLISECOND, SECOND
from ipchain.random_streams import RandomStream
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.distributions import exponential, normal
from ipchain.simulation.world import SimulatedWorld
from ipchain.trace import BlockCommitted, Requested, Sent

DELAY_US = 250 * MILLISECOND
SPREAD_US = 50 * MILLISECOND
LIGHT_PER_SECOND = 50

DECISIONS = {
    "raft": {4: 1000, 16: 500, 64: 60, 128: 16},
    "pbft": {4: 1000, 16: 1000, 64: 50, 128: 12},
    "hotstuff": {4: 1000, 16: 500, 64: 60, 128: 16},
    "tendermint": {4: 1000, 16: 300, 64: 30, 128: 8},
    "authority": {4: 1000, 16: 300, 64: 16, 128: 4},
    "hub": {4: 2000, 16: 1000, 64: 200, 128: 60},
}
"""How many in one run, by the number of offices: so many that it takes a second or two."""

SEQUENTIAL_US = 1100 * MILLISECOND
"""No model needs longer for a decision that has to wait for the one before."""


def patient(model: str) -> dict[str, object]:
    """Settings without leader timeouts under full load, and without periodic status messages."""
    kind = MODELS[model].settings
    minute = 60 * SECOND
    names = [one for one in fields(kind) if "timeout" in one.name or one.name == "status_interval_us"]
    return {one.name: (minute, 2 * minute) if isinstance(one.default, tuple) else minute for one in names}


def consortium(
    model: str, members: int, decisions: int, per_second: int, *, seed: int = 1, ends_us: int | None = None
) -> Scenario:
    """So many offices deciding about so many filings one by one, delays N(250, 50) ms, disk at no cost."""
    offices = office_codes(members)
    rate = Fraction(per_second)
    until = int(decisions / rate * SECOND)
    settings = MODELS[model].settings(block_interval_us=0, block_size=1, first_leader=offices[0], **patient(model))
    return generated_scenario(
        settings,
        offices,
        uniform_network(DELAY_US, jitter_us=SPREAD_US),
        seed=seed,
        duration_us=ends_us or until + 90 * SECOND + decisions * SEQUENTIAL_US,
        load=(filings(rate, offices, 0, until),),
    )


def simulate(scenario: Scenario) -> tuple[float, SimulatedWorld, bool]:
    """Seconds, the world afterwards, and whether every guarantee held."""
    checkers = []

    def watch(verifier):
        checkers.extend(checkers_for(scenario, verifier))
        return (watcher(checkers),)

    world = SimulatedWorld(scenario, watchers=watch, keep_messages=True)
    gc.collect()  # as before the bare loop: neither side pays for what ran before
    started = time.process_time()
    world.run()
    world.trace.digest()
    seconds = time.process_time() - started
    verdicts = [checker.verdict(scenario.duration_us) for checker in checkers]
    return seconds, world, overall(verdicts) is Finding.HOLDS


def bare_loop(broadcasts: list[tuple[int, int]]) -> tuple[float, int]:
    """Seconds and deliveries of one heapq that samples a delay and delivers the same messages."""
    table = [DELAY_US + (SPREAD_US * number >> 16) for number in normal()]
    chance = RandomStream(1, "bare")
    delivered = 0
    received = [0] * 256
    heap: list[tuple[int, int, int, str]] = []
    push, pop = heapq.heappush, heapq.heappop
    serial = 0
    gc.collect()
    gc.disable()
    started = time.process_time()
    for moment, receivers in broadcasts:
        while heap and heap[0][0] <= moment:
            _time, _serial, receiver, _message = pop(heap)
            received[receiver] += 1
            delivered += 1
        for receiver, number in enumerate(chance.take16(receivers)):
            serial += 1
            push(heap, (moment + table[number], serial, receiver, "message"))
    while heap:
        _time, _serial, receiver, _message = pop(heap)
        received[receiver] += 1
        delivered += 1
    seconds = time.process_time() - started
    gc.enable()
    return seconds, delivered


def measure(model: str, members: int, decisions: int, rounds: int, load_name: str) -> dict[str, object]:
    """The figures of one model and size. Peak memory is that of the process, so every size has one of its own."""
    per_second = decisions if load_name == "full" else LIGHT_PER_SECOND
    warm_up()
    _, world, _ = simulate(consortium(model, members, decisions, per_second))
    last_us = max(now for now, event in world.trace if type(event) is BlockCommitted)
    # Messages after the last decision do not count.
    scenario = consortium(model, members, decisions, per_second, ends_us=last_us + SECOND)
    ratios, rates = [], []
    for _ in range(rounds):
        seconds, world, held = simulate(scenario)
        assert held, "a guarantee did not hold: the figures would mean nothing"
        broadcasts = [(now, len(event.receivers)) for now, event in world.trace if type(event) is Sent]
        messages = sum(receivers for _, receivers in broadcasts)
        decided = len({event.height for _, event in world.trace if type(event) is BlockCommitted and event.entries})
        asked = sum(type(event) is Requested for _, event in world.trace)
        assert decided == asked, f"{decided} of {asked} filings were decided in time"
        bare_seconds, delivered = bare_loop(broadcasts)
        assert delivered == messages, (delivered, messages)
        rates.append((messages / seconds, decided / seconds, messages / bare_seconds))
        ratios.append(bare_seconds / seconds)
        del world
    ours, decisions_per_second, bare = (statistics.median(column) for column in zip(*rates, strict=True))
    return {
        "model": model,
        "members": members,
        "load": load_name,
        "decisions": decided,
        "messages_per_second": ours,
        "decisions_per_second": decisions_per_second,
        "bare_messages_per_second": bare,
        "ratio": statistics.median(ratios),
        "lowest": min(ratios),
        "highest": max(ratios),
        "peak_mb": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024,
    }


def warm_up() -> None:
    """Tables that a process computes once: neither side pays for them."""
    normal()
    exponential()


def shares(model: str, members: int, decisions: int) -> None:
    """Print where the time goes, by the package whose line runs, from a sample every few milliseconds.

    Time inside the standard library or a compiled function counts for the package that called it.
    """
    warm_up()
    seen: Counter[str] = Counter()

    def sample(_signal: int, frame: FrameType | None) -> None:
        while frame is not None:
            _, inside, path = frame.f_code.co_filename.rpartition("/ipchain/")
            if inside:
                seen["/".join(path.split("/")[:2] if path.startswith("consensus/") else path.split("/")[:1])] += 1
                return
            frame = frame.f_back

    signal.signal(signal.SIGPROF, sample)
    signal.setitimer(signal.ITIMER_PROF, 0.001, 0.001)
    simulate(consortium(model, members, decisions, decisions))
    signal.setitimer(signal.ITIMER_PROF, 0)
    whole = seen.total()
    told = ", ".join(f"{name} {100 * count / whole:.0f} %" for name, count in seen.most_common() if 50 * count > whole)
    print(f"{model} n={members:<4} share of time ({whole} samples): {told}", flush=True)


def scenario_speed(name: str) -> None:
    """Print simulated : real time of a shipped scenario, judged and measured like any run."""
    warm_up()
    scenario = load(name)
    seconds = []
    for _ in range(3):
        started = time.process_time()
        run(scenario)
        seconds.append(time.process_time() - started)
    real = statistics.median(seconds)
    simulated = scenario.duration_us / SECOND
    print(f"{name}: {simulated:,.0f} s simulated in {real:.2f} s, {simulated / real:,.0f} : 1", flush=True)


def version_time() -> None:
    """Print how long the command line needs to say its version: the time of a start."""
    seconds = []
    for _ in range(5):
        started = time.perf_counter()
        subprocess.run([sys.executable, "-m", "ipchain", "--version"], check=True, capture_output=True)
        seconds.append(time.perf_counter() - started)
    print(f"ipchain --version: {min(seconds):.3f} s (best of 5)", flush=True)


HEAD = (
    "| Model | Offices | Load | Messages a second | Decisions a second | Ratio to the bare loop | Lowest to highest |"
)


def row(found: dict[str, object]) -> str:
    """One line of the table."""
    few = int(found["decisions_per_second"] < 10)
    what = f"| {found['model']} | {found['members']} | {found['load']} "
    rates = f"| {found['messages_per_second']:,.0f} | {found['decisions_per_second']:,.{few}f} "
    return f"{what}{rates}| {found['ratio']:.2f} | {found['lowest']:.2f} to {found['highest']:.2f} |"


def table(models: list[str], sizes: list[int], loads: list[str], rounds: int, per_cent: int) -> None:
    """Print a table in Markdown, each line as soon as it is measured."""
    print(f"Python {sys.version.split()[0]}; medians of {rounds}\n\n{HEAD}\n|{' --- |' * 7}", flush=True)
    for model in models:
        for members in sizes:
            decisions = max(4, DECISIONS[model][members] * per_cent // 100)
            for load_name in loads:
                cell = (model, str(members), str(decisions), str(rounds), load_name)
                print(row(json.loads(again("--cell", *cell))), flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--models", default=",".join(MODELS))
    parser.add_argument("--sizes", default="4,16,64,128", help="how many offices")
    parser.add_argument("--load", default="full", help="full, light or both: full,light")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--quick", action="store_true", help="one round each, of a tenth of the decisions")
    parser.add_argument("--part", choices=("shares", "scenario", "version"), help="another figure instead of the table")
    parser.add_argument("--cell", nargs=5, help=argparse.SUPPRESS)
    chosen = parser.parse_args()
    models, sizes = chosen.models.split(","), [int(size) for size in chosen.sizes.split(",")]
    if chosen.cell:
        model, members, decisions, rounds, load_name = chosen.cell
        print(json.dumps(measure(model, int(members), int(decisions), int(rounds), load_name)))
    elif chosen.part == "shares":
        for model in models:
            for members in sizes:
                shares(model, members, DECISIONS[model][members])
    elif chosen.part == "scenario":
        scenario_speed("cable-cut")
    elif chosen.part == "version":
        version_time()
    else:
        table(models, sizes, chosen.load.split(","), 1 if chosen.quick else chosen.rounds, 10 if chosen.quick else 100)
        print(flush=True)
        for part in ("scenario", "version") if models == [*MODELS] and not chosen.quick else ():
            print(again("--part", part), end="", flush=True)


def again(*arguments: str) -> str:
    """The output of this script in a new process."""
    return subprocess.run([sys.executable, __file__, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


if __name__ == "__main__":
    main()
