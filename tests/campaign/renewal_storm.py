"""Renewals that are all due on one day, with the leader stopping: time, memory, and rights lapsed by delay.

python tests/campaign/renewal_storm.py --count 10000

It plays the shipped `renewal-storm` with a quarter of the rights and with all, each in a process of its own.
It fails if a right lapses under `dated_by: receipt`, if none does under `order`, or if the cost is not linear.
"""

import argparse
import multiprocessing
import resource
import sys
from time import process_time

import ipchain
from ipchain.analysis.checkers.verdict import Finding

MOST_GROWTH = 1.5
"""The processor time of one renewal may be so many times that in the smaller storm."""


def played(count, dated_by, seed):
    """The three offices receive all renewals within one second, as in the shipped scenario."""
    changes = {"load.marks.rate": f"{count // 3} / s", "load.marks.renewals.count": count, "dated_by": dated_by}
    scenario = ipchain.load("renewal-storm", overrides=[f"{key}={value}" for key, value in changes.items()])
    began = process_time()
    result = ipchain.run(scenario, seed=seed)
    seconds = process_time() - began
    lapsed = next(one for one in result.measurements if one.name == "lapsed_by_delay")
    is_whole = lapsed.samples == count and all(
        one.finding is not Finding.DOES_NOT_HOLD for one in result.verdicts if one.id != "marks-lapse"
    )
    return int(lapsed.value), seconds, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024, is_whole


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--count", type=int, default=10_000)
    parser.add_argument("--seed", type=int, default=1)
    asked, misses = parser.parse_args(), []
    for dated_by in ("order", "receipt"):
        costs = []
        for count in (asked.count // 4, asked.count):
            with multiprocessing.get_context("spawn").Pool(1) as process:
                lapsed, seconds, megabytes, is_whole = process.apply(played, (count, dated_by, asked.seed))
            print(f"{count:,} renewals by {dated_by}: {lapsed:,} lapsed by delay, {seconds:.1f} s, {megabytes} MB")
            costs.append(seconds / count)
            if not is_whole or bool(lapsed) != (dated_by == "order"):
                misses.append(f"{count:,} by {dated_by}")
        if costs[1] > MOST_GROWTH * costs[0]:
            misses.append(f"the cost by {dated_by}")
    print(f"missed: {', '.join(misses)}" if misses else "as required")
    return bool(misses)


if __name__ == "__main__":
    sys.exit(main())
