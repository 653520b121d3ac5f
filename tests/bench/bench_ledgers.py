"""Messages per processor second of five linked ledgers of seven offices, against one such ledger with as many.

    python tests/bench/bench_ledgers.py
    python tests/bench/bench_ledgers.py --model pbft

The one ledger runs five times as long under the same load. The five have four links with two relayers each, and a
mark crosses every link. Both are judged and keep their messages, as in `ipchain run`. The best of the rounds counts.
"""

import argparse
import time

from ipchain.experiment.runner import run

from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.data.offices import INVENTED_CODES, list_offices_with_file
from ipchain.scenario.loader import parse

LEDGERS, OFFICES, SECONDS = 5, 7, 60


def scenario_of(ledgers, model):
    codes = [*(code for code in list_offices_with_file() if code != "EP"), *INVENTED_CODES][: ledgers * OFFICES]
    seats = [codes[first::ledgers] for first in range(ledgers)]
    lines = [
        "ipchain: 1",
        "title: Benchmark",
        f"duration: {SECONDS * LEDGERS // ledgers} s",
        f"consensus: {model}",
        "network: {delay: 20 ms}",
        "parties: {ann: {name: Ann, home: EM}}",
        "offices:",
        *(f"  {code}: {{name: {code}, near: EM}}" if code in INVENTED_CODES else f"  {code}: {{}}" for code in codes),
        "load:",
        *(
            f"  - {{register: {{kind: trade-mark}}, rate: 1 per second, at_offices: [{', '.join(one)}]}}"
            for one in seats
        ),
        "steps:",
        f"  - {{at: 5 s, register: {{right: mark, kind: trade-mark, at_office: {seats[0][0]}, owner: ann}}}}",
    ]
    if ledgers > 1:
        hops = range(ledgers - 1)
        lines += [f"  - extend: {{right: mark, at_office: {seats[n][0]}, to: [{seats[n + 1][0]}]}}" for n in hops]
        lines += ["ledgers:", *(f"  ledger-{n}: {{offices: [{', '.join(one)}]}}" for n, one in enumerate(seats))]
        lines += ["links:", *(f"  - between: [ledger-{n}, ledger-{n + 1}]" for n in hops)]
    scenario, problems = parse("\n".join(lines), "benchmark")
    assert scenario is not None, [one.text() for one in problems]
    return scenario


def rate_of(scenario):
    """Messages, and messages per processor second."""
    began = time.process_time()
    result = run(scenario, measured=False)
    took = time.process_time() - began
    assert result.ok, result
    messages = sum(result.trace.counts.values())
    return messages, messages / took


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--model", choices=tuple(MODELS), default="raft")
    read.add_argument("--rounds", type=int, default=5)
    asked = read.parse_args()
    scenarios = [scenario_of(ledgers, asked.model) for ledgers in (1, LEDGERS)]
    rounds = [[rate_of(scenario) for scenario in scenarios] for _ in range(asked.rounds)]
    one, five = (max(column) for column in zip(*rounds, strict=True))
    for name, (messages, rate) in (("one ledger", one), ("five ledgers", five)):
        print(f"{name:14}{messages:>10,} messages{rate:>10,.0f} per second")
    print(f"{asked.model}: five ledgers reach {five[1] / one[1]:.2f} of one")


if __name__ == "__main__":
    main()
