"""How many commands a second our offices enter, beside PySyncObj and etcd in the same run. `make throughput`

    python -m tests.bench.bench_throughput --quick           a smoke of some seconds
    python -m tests.bench.bench_throughput --only mqtt etcd  systems whose name holds one of these words
    python -m tests.bench.bench_throughput --kills 15        nothing but the time without a leader

Every system gets commands of 300 bytes from one client that has so many under way at any time, and each command is
answered when it is entered for good. Systems are started anew for every round, and rounds are interleaved: a shared
computer is not the same from one minute to the next. Ratios are medians of the ratios within one round, so they may be
compared; figures of two computers may not. docs/evidence/performance.md says how the systems differ.
"""

import argparse
import os
import statistics
import sys
import time
from functools import partial
from pathlib import Path
from typing import NamedTuple

from ipchain.errors import ComputerError
from ipchain.node.broker.program import find_program
from tests.bench.other_systems import etcd, missing_etcd, missing_pysyncobj, pysyncobj
from tests.bench.own_offices import in_one_process, over_broker

WINDOWS = (1, 64, 1000)
ROUNDS = 5
MINUTES = 7.5
"""No round begins that would probably end later."""

SECONDS = 0.4
"""Of one measurement; a slow system is measured for longer (`closed_loop`)."""

TICKS = os.sysconf("SC_CLK_TCK")


class System(NamedTuple):
    """A row. `start(size)` gives a context with `drive` and `pids`; `missing` says how to get what is not there."""

    name: str
    start: object
    missing: str = ""


class Rival(NamedTuple):
    """A goal: `ours` beside `theirs` at these windows, at least `least` of it."""

    ours: str
    theirs: str
    windows: tuple
    least: float


BARE = "raft, core alone, memory"
DURABLE = "raft, mqtt, durable, signed"
DEFAULT, TUNED, ETCD = "PySyncObj, default", "PySyncObj, tuned", "etcd, durable"
RIVALS = (
    Rival(BARE, DEFAULT, (64, 1000), 1.0),
    Rival(BARE, TUNED, (64, 1000), 0.5),
    Rival(DURABLE, ETCD, (64,), 0.3),
)


def missing_broker():
    """How to get one, or nothing when it is there."""
    try:
        find_program()
    except ComputerError as error:
        return str(error)
    return ""


def offices_of(model, *, apart=False):
    """Our rows for one protocol; `apart` also shows what signatures and disks cost each by itself."""
    memory, mqtt, broker = partial(in_one_process, model), partial(over_broker, model), missing_broker()
    return (
        System(f"{model}, core alone, memory", partial(memory, bare=True)),
        System(f"{model}, offices, memory", memory),
        System(f"{model}, mqtt", partial(mqtt, durable=False, signed=False), broker),
        *(
            (
                System(f"{model}, mqtt, signed", partial(mqtt, durable=False), broker),
                System(f"{model}, mqtt, durable", partial(mqtt, signed=False), broker),
            )
            if apart
            else ()
        ),
        System(f"{model}, mqtt, durable, signed", mqtt, broker),
    )


def tables():
    """Sizes with their systems, in the order of the rows."""
    others = (
        System(DEFAULT, partial(pysyncobj, how="default"), missing_pysyncobj()),
        System(TUNED, partial(pysyncobj, how="tuned"), missing_pysyncobj()),
        System(ETCD, etcd, missing_etcd()),
    )
    return {3: (*offices_of("raft", apart=True), *others), 5: (*offices_of("raft"), *others), 4: offices_of("pbft")}


def cpu_s(pids):
    """Processor time these processes, and this one, have had."""
    return time.process_time() + sum(map(cpu_of, pids))


def cpu_of(pid):
    """Processor time that another process has had."""
    words = Path(f"/proc/{pid}/stat").read_text("utf-8", "replace").rsplit(")", 1)[1].split()
    return (int(words[11]) + int(words[12])) / TICKS


def measure(system, size, windows, seconds):
    """Start a system and measure each window once."""
    seen = {}
    with system.start(size=size) as running:
        for window in windows:
            before = cpu_s(running.pids)
            one = running.drive(window, seconds)
            seen[window] = one._replace(cpu_s=cpu_s(running.pids) - before)
    return seen


def say(words):
    """Print progress on a terminal."""
    if sys.stderr.isatty():
        print(f"\r\033[K{words}", end="", file=sys.stderr, flush=True)


def show(size, seen, windows, base):
    """The table of one size; `base` is the system that the others are ratios to."""
    for window in windows:
        under_way = "1 command" if window == 1 else f"{window:,} commands"
        print(f"\n{size} offices, {under_way} under way")
        print(f"  {'':30} {'a second':>10} {'median':>11} {'95 %':>11} {'processor':>12}   of {base}")
        for name, rounds in seen.items():
            ones = [one[window] for one in rounds]
            rate, median, late = (
                statistics.median(getattr(one, of) for one in ones) for of in ("per_second", "median_ms", "p95_ms")
            )
            cpu_us = 1e6 * sum(one.cpu_s for one in ones) / sum(one.commands for one in ones)
            ratio = ratio_of(rounds, seen[base], window)
            print(f"  {name:30} {rate:10,.0f} {median:8,.1f} ms {late:8,.1f} ms {cpu_us:9,.0f} us   {ratio:.2f}")


def ratio_of(ours, theirs, window):
    """The median of the ratios within a round."""
    pairs = zip(ours, theirs, strict=True)
    return statistics.median(one[window].per_second / other[window].per_second for one, other in pairs)


def goals(size, seen, windows):
    """Print each goal with its result."""
    for rival in RIVALS:
        if rival.ours in seen and rival.theirs in seen:
            for window in (one for one in rival.windows if one in windows):
                ratio = ratio_of(seen[rival.ours], seen[rival.theirs], window)
                word = "reached" if ratio >= rival.least else "MISSED"
                print(
                    f"  {word:8} {size} offices, {window:5,} under way: {rival.ours} is {ratio:.2f} of {rival.theirs}"
                    f" (goal {rival.least})"
                )


def without_leader(system):
    """Seconds in which nothing is entered after the leader was killed."""
    with system.start(size=3) as running:
        return running.seconds_without_leader()


def only_failover(systems, kills):
    """Every system loses its leader so many times, one after the other."""
    waits = {system.name: [] for system in systems}
    for done in range(kills):
        for system in systems:
            say(f"kill {done + 1} of {kills}: {system.name}")
            waits[system.name].append(without_leader(system))
    say("")
    show_failover(waits)
    print(f"\nmedians of {kills} kills")


def show_failover(waits):
    """The table, and the goal where both are there."""
    print("\n3 offices, the leader is killed: until the next command is entered")
    for name, ones in waits.items():
        print(f"  {name:30} {statistics.median(ones):8.2f} s   ({min(ones):.2f} to {max(ones):.2f})")
    if DURABLE in waits and ETCD in waits:
        ours, theirs = statistics.median(waits[DURABLE]), statistics.median(waits[ETCD])
        word = "reached" if ours <= theirs else "MISSED"
        print(f"\n  {word:8} failover takes {ours / theirs:.2f} of etcd's time (goal: at most 1)")


def wanted(sizes, words):
    """The systems to measure, by size. Says which are not there, and how to get them."""
    there, absent = {}, {}
    for size, systems in sizes.items():
        chosen = [one for one in systems if not words or any(word in one.name for word in words)]
        absent |= {one.name: one.missing for one in chosen if one.missing}
        present = tuple(one for one in chosen if not one.missing)
        if present:
            there[size] = present
    for name, how in absent.items():
        print(f"not measured: {name} ({how})")
    return there


def main():
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="3 offices, one short round, 64 under way")
    parser.add_argument("--only", nargs="+", metavar="WORD", help="systems whose name holds one of these")
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--minutes", type=float, default=MINUTES, help="no round begins that would end later")
    parser.add_argument("--kills", type=int, metavar="N", help="only kill leaders, so many of each system")
    chosen = parser.parse_args()
    sizes, rounds, windows, seconds = tables(), chosen.rounds, WINDOWS, SECONDS
    if chosen.quick:
        sizes, rounds, windows, seconds = {3: sizes[3]}, 1, (64,), 0.1
    there = wanted(sizes, chosen.only)
    if not there:
        sys.exit("nothing to measure")
    killed = [] if chosen.quick else [one for one in there.get(3, ()) if one.name in {DURABLE, ETCD}]
    if chosen.kills:
        only_failover(killed, chosen.kills)
        return
    seen = {size: {system.name: [] for system in systems} for size, systems in there.items()}
    waits = {system.name: [] for system in killed}
    begun, done = time.monotonic(), 0
    while done < rounds and (time.monotonic() - begun) * (done + 1) <= 60 * chosen.minutes * max(1, done):
        done += 1
        for size, systems in there.items():
            for system in systems:
                say(f"round {done} of {rounds}, {size} offices: {system.name}")
                seen[size][system.name].append(measure(system, size, windows, seconds))
        for system in killed:
            say(f"round {done} of {rounds}, leader killed: {system.name}")
            waits[system.name].append(without_leader(system))
    say("")
    for size, ones in seen.items():
        show(size, ones, windows, next((name for name in (ETCD, TUNED) if name in ones), next(iter(ones))))
    if waits:
        show_failover(waits)
    for size, ones in seen.items():
        goals(size, ones, windows)
    print(f"\nmedians of {done} round{'s' * (done > 1)}, {time.monotonic() - begun:.0f} s in all")
    if done < rounds:
        print(f"{rounds} rounds were wanted: this computer was too slow or too busy for them")


if __name__ == "__main__":
    main()
