"""Do fuzz schedules keep each office's requests in the order of their submission?

    python -m tests.campaigns.office_order 970000-970099 [PROTOCOL ...]     # 100 seeds for each of six protocols

The oracle compares when clients submitted requests with where the office's own replica executed them. It reads no entry
number, so unlike the invariant `office-order` it also sees overtaking before acceptance and among entries signed again.

A request that is "not ready" may be passed: it awaits endorsements, or it is a disclosure, which has an entry only once
the office has the text. The former is never passed by a request on its right, nor a filing by another filing.
"""

import sys
from collections import Counter, defaultdict
from typing import NamedTuple, get_args

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import EntryExecuted, EntrySkipped, Requested
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.scenario.completing.guarantees import find_acts_needing_endorsement, find_byzantine_offices
from ipchain.scenario.sections.expectations import decides_verdict
from ipchain.simulator.runner import run_without_metrics
from ipchain.tools.search.fuzz.campaign import schedule_of
from ipchain.tools.search.fuzz.tuning import ModelName

VOID_REASONS = {*KEY_FAULTS, "number-used", "reference-used"}
COLUMNS = ("schedules", "violations", "other alarms", "requests", "overtaken", "not ready", "with a skip")


class Overtaking(NamedTuple):
    """`is_allowed` if the request was not ready."""

    request: Requested
    overtaker: Requested
    is_allowed: bool


def list_executed_requests(result):
    """Return, by honest office, each executed request with its position on the ledger, in the order of submission."""
    positions = {}
    for _, entry in result.trace.only(EntryExecuted):
        is_void = entry.outcome == "repeated" or entry.reason in VOID_REASONS
        if entry.office == entry.signer and not is_void and entry.kind != "key" and entry.verb != "refound":
            positions[entry.office, entry.reference] = (entry.height, entry.index)  # a refounding may replace it

    byzantine = find_byzantine_offices(result.scenario)
    forged = {step.id for step in result.scenario.steps if step.by_thief}
    requests = defaultdict(list)
    for _, request in result.trace.only(Requested):
        position = positions.pop((request.office, request.request), None)
        if position and request.office not in byzantine and request.request not in forged:
            requests[request.office].append((request, position))
    return requests


def find_overtakings(result):
    """Return the requests that a later one of the same office precedes on the ledger."""
    endorsed_acts = find_acts_needing_endorsement(result.scenario)
    overtakings = []
    for requests in list_executed_requests(result).values():
        endorsed_positions = {}
        for index, (request, position) in enumerate(requests):
            if request.verb in endorsed_acts:
                endorsed_positions[request.right] = position
            overtakers = [later for later, later_position in requests[index + 1 :] if later_position < position]
            if overtakers:
                has_rival = any(
                    later.right == request.right or later.verb == request.verb == "register" for later in overtakers
                )
                first_position = min(later_position for _, later_position in requests[index + 1 :])
                awaited_endorsements = first_position < endorsed_positions.get(request.right, (0, 0))
                is_allowed = request.verb == "hand-out" or (awaited_endorsements and not has_rival)
                overtakings.append(Overtaking(request, overtakers[0], is_allowed))
    return overtakings


def check_schedule(protocol, seed):
    """Run one schedule, print what is wrong with it, and return its counts by column."""
    result = run_without_metrics(schedule_of(protocol, seed), signatures="ideal")
    counts = Counter(schedules=1, requests=sum(map(len, list_executed_requests(result).values())))
    counts["with a skip"] = int(any(result.trace.only(EntrySkipped)))
    for verdict in result.verdicts:
        if verdict.finding is not Finding.DOES_NOT_HOLD:
            continue
        if verdict.id == "office-order" or decides_verdict(verdict.severity):
            counts["violations" if verdict.id == "office-order" else "other alarms"] += 1
            print(f"  {protocol} {seed}: {verdict.id}: {verdict.observed}")
    for request, overtaker, is_allowed in find_overtakings(result):
        counts["not ready" if is_allowed else "overtaken"] += 1
        if not is_allowed:
            print(f"  {protocol} {seed}: {request} is overtaken by {overtaker}")
    return counts


def print_counts(title, counts):
    print(f"{title}: " + ", ".join(f"{column} {counts[column]}" for column in COLUMNS), flush=True)


def main():
    first, last = map(int, sys.argv[1].split("-"))
    totals = Counter()
    for protocol in sys.argv[2:] or get_args(ModelName):
        counts = sum((check_schedule(protocol, seed) for seed in range(first, last + 1)), Counter())
        print_counts(protocol, counts)
        totals += counts
    print_counts("total", totals)
    return int(any(totals[column] for column in ("violations", "other alarms", "overtaken")))


if __name__ == "__main__":
    sys.exit(main())
