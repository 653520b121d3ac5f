"""Ten times the size must take at most twelve times the processor time. Exits with 1 if a case takes more.

    python -m tests.bench.bench_growth                   # all cases; about four minutes
    python -m tests.bench.bench_growth licences page

A case is timed from the loaded scenario to its written folder. `page` times only the page and its data, and
`designations` extensions as in the Madrid System. The two sizes take turns, and the least time counts. `restarts` is
only measured, because it is quadratic by design.
"""

import argparse
import gc
import sys
import tempfile
import time
from datetime import date, timedelta
from pathlib import Path

from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.report.provenance import Stopwatch
from ipchain.report.run_files import write_run_folder
from ipchain.scenario.data.offices import ALL_INVENTED_CODES
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run

MOST = 12
FIRST_DAY = date(2026, 2, 1)


def on_one_right(verb):
    """A load of one filing, and then so many acts on it."""

    def text(count):
        timing = f"rate: 10 / s, model: evenly-spaced, from: 3 s, until: {3 + count // 10} s"
        acts = f"{{register: {{kind: trade-mark}}, at_offices: [EM], {timing}, mix: {{register: 1, {verb}: 1000000}}}}"
        return f"duration: {10 + count // 10} s\noffices: [EM, JP, US]\nload: [{acts}]"

    return text


def in_steps(*acts, at="EM", gap_ms=100):
    """A filing, and then these acts in turn, as steps. An act can use its `{number}`, a past `{day}` and a party
    `p{number}` of its own.
    """

    def text(count):
        first = f"register: {{right: r, kind: trade-mark, at_office: {at}, owner: a, words: NOVA, nice_classes: [9]}}"
        steps = [f"  - {{at: 3 s, {first}}}", "  - {at: 6 s, jump: 3 years}"]
        for number in range(count):
            act = acts[number % len(acts)].replace("{number}", str(number))
            act = act.replace("{day}", str(FIRST_DAY + timedelta(number)))
            steps.append(f"  - {{at: {8000 + gap_ms * number} ms, {act}}}")
        names = ["a", "b", *(f"p{number}" for number in range(count) if "p{number}" in "".join(acts))]
        parties = "parties:" + "".join(f"\n  {name}: {{name: Firm {name}, home: EM}}" for name in names)
        return f"duration: {15 + count * gap_ms // 1000} s\noffices: [{at}, JP, US]\n{parties}\nsteps:\n" + "\n".join(
            steps
        )

    return text


def at_two_offices(settings, *acts):
    """The same, under these settings, for a right that is extended to a second office."""
    extension = "  - {at: 4 s, extend: {right: r, at_office: EM, to: [JP]}}\n"
    grant = "  - {at: 5 s, grant: {right: r, at_office: JP}}\n"
    steps = in_steps(*acts)
    return lambda count: f"{settings}\n" + steps(count).replace("  - {at: 6 s,", extension + grant + "  - {at: 6 s,")


def licence(terms, office="EM"):
    return f"license: {{right: r, at_office: {office}, from: a, {terms}}}"


def repeat_fault(fault, length_s):
    """Build a light load under this fault, which lasts `length_s` and returns after as long again."""

    def text(count):
        load = "{register: {kind: trade-mark}, rate: 10 / min, at_offices: all}"
        period_s = 2 * length_s
        faults = "\n".join(
            f"  - {{at: {5 + period_s * number} s, for: {length_s} s, {fault}}}" for number in range(count)
        )
        return f"duration: {15 + period_s * count} s\noffices: [EM, GB, JP]\nload: [{load}]\nfaults:\n{faults}"

    return text


def sales_among_pauses(count):
    """Assignments, while one office is down throughout and another pauses again and again."""
    timing = f"rate: 1 / s, model: evenly-spaced, from: 3 s, until: {3 + 2 * count} s"
    load = f"{{register: {{kind: trade-mark}}, at_offices: [EM], {timing}, mix: {{register: 1, assign: 1}}}}"
    pauses = "".join(f"\n  - {{at: {5 + 2 * number} s, for: 100 ms, pause: JP}}" for number in range(count))
    settings = f"duration: {15 + 2 * count} s\noffices: [EM, GB, JP, US]\nconsensus: {{model: hub, first_leader: EM}}"
    return f"{settings}\nload: [{load}]\nfaults:\n  - {{at: 2 s, crash: US}}{pauses}"


def drawn_motions(count):
    motions = f"{{rate: 1 / s, arrivals: evenly-spaced, until: {count} s}}"
    return f"duration: {20 + count} s\noffices: [EM, JP, US]\ngovernance: {{voting_period: 5 s}}\nmotions: {motions}"


def amendments(count):
    """Motions that each change the constitution, and are all adopted."""
    steps = []
    for number in range(count):
        change = f"{{at_office: EM, decision: change-weight, office: JP, weight: {2 + number % 2}}}"
        ballots = f"{{proposal: m{number}, ballots: {{EM: yes, JP: yes, US: yes}}}}"
        steps += [f"  - {{id: m{number}, at: {3 + 3 * number} s, propose: {change}}}", f"  - vote: {ballots}"]
    settings = "offices: [EM, JP, US]\ngovernance: {model: weighted, weights: {EM: 1, JP: 1, US: 1}}"
    return f"duration: {15 + 3 * count} s\n{settings}\nsteps:\n" + "\n".join(steps)


def many_offices(count):
    acts = "{register: {kind: trade-mark}, rate: 50 / s, share: equal, from: 3 s, until: 13 s}"
    return f"duration: 25 s\noffices: {count}\nload: [{acts}]"


def designations(count):
    codes = ALL_INVENTED_CODES[:count]
    where = f"at_offices: [{', '.join(codes[:10])}], to: [{', '.join(codes)}]"
    timing = "rate: 50 / s, share: equal, from: 3 s, until: 23 s"
    acts = f"{{register: {{kind: trade-mark}}, {timing}, mix: {{register: 1, extend: 7}}, {where}}}"
    return f"duration: 30 s\noffices: {count}\nload: [{acts}]"


CASES = {
    "licences": (on_one_right("license"), 200),
    "sales": (on_one_right("assign"), 200),
    "renewals": (on_one_right("renew"), 200),
    "licence-steps": (in_steps("license: {right: r, at_office: EM, from: a, to: b, territory: [EM]}"), 100),
    "named-licences": (
        in_steps("license: {right: r, at_office: EM, from: a, to: b, territory: [EM], contract: c{number}}"),
        100,
    ),
    "forwarded-licences": (at_two_offices("recordal: forwarded", licence("to: b, territory: [EM, JP]")), 100),
    "exclusive-licences": (
        in_steps(
            licence("to: p{number}, territory: [CH], exclusive: yes, term: 1 day", "CH"),
            "jump: 1 day",
            at="CH",
            gap_ms=1000,
        ),
        200,
    ),
    "refused-exclusive-licences": (
        in_steps(licence("to: p{number}, territory: [CH], exclusive: yes", "CH"), at="CH"),
        100,
    ),
    "ended-licences": (
        in_steps(licence("to: b, territory: [EM]"), "end-licence: {right: r, at_office: EM, licensee: b}"),
        200,
    ),
    "dated-licences": (
        at_two_offices("", *(licence("to: b, territory: [EM, JP], signed: {day}", office) for office in ("EM", "JP"))),
        100,
    ),
    "licences-at-each-office": (at_two_offices("recordal: each-office", licence("to: b, territory: [EM, JP]")), 100),
    "own-register-licences": (
        at_two_offices(
            "registers: cross-checked",
            licence("to: b, territory: [EM], signed: {day}"),
            licence("to: b, territory: [EM]"),
        ),
        100,
    ),
    "uses": (in_steps("use: {right: r, at_office: EM, by: a}"), 100),
    "corrections": (in_steps("correct: {right: r, at_office: EM, grounds: slip {number}}"), 100),
    "pledges": (
        in_steps("pledge: {right: r, at_office: EM, from: a, to: b}", "discharge: {right: r, at_office: EM, by: b}"),
        100,
    ),
    "refusals": (in_steps("assign: {right: r, at_office: EM, from: b, to: a}"), 120),
    "refusals-among-changes": (
        in_steps(
            "correct: {right: r, at_office: EM, grounds: slip {number}}",
            "assign: {right: r, at_office: EM, from: b, to: a}",
        ),
        120,
    ),
    "motions": (drawn_motions, 30),
    "amendments": (amendments, 15),
    "partitions": (repeat_fault("partition: [[EM, GB], [JP]]", 1), 150),
    "sales-among-pauses": (sales_among_pauses, 100),
    "restarts": (repeat_fault("crash: JP", 2), 50),
    "page": (many_offices, 12),
    "designations": (designations, 12),
}
"""The scenario for a size, and the smaller size: acts on one right, faults, or offices."""

UNBOUNDED_CASES = {"restarts"}
"""Measured, but not held to the bound: every restart replays the whole ledger."""


def loaded(name, size, folder):
    file = Path(folder, f"{name}-{size}.ipchain.yaml")
    file.write_text(f"ipchain: 1\ntitle: {name}\n{CASES[name][0](size)}\n")
    return load(file, allow_large=True)


def seconds(name, scenario):
    gc.collect()
    return run_and_write(name, scenario)


def run_and_write(name, scenario):
    """Return the seconds of processor time."""
    began = time.process_time()
    result = run(scenario)
    assert result.ok, result
    if name == "page":
        began = time.process_time()
        render_run_page(collect_run_data(result), "en")
    else:
        with tempfile.TemporaryDirectory() as runs:
            write_run_folder(result, Path(runs), Stopwatch().build_invocation(), keep_trace=True)
    return time.process_time() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=", ".join(CASES))
    parser.add_argument("--rounds", type=int, default=2)
    chosen = parser.parse_args()
    if not set(chosen.cases) <= set(CASES) or chosen.rounds < 1:
        parser.error(f"cases are {', '.join(CASES)}; rounds are 1 or more")
    print("| Case | Size | Time | At ten times the size | Ratio |\n| --- | --- | --- | --- | --- |")
    exceeds_bound = False
    for name in chosen.cases or CASES:
        size = CASES[name][1]
        with tempfile.TemporaryDirectory() as folder:
            pair = [loaded(name, one, folder) for one in (size, 10 * size)]
        seconds(name, pair[0])  # imports and tables
        rounds = [[seconds(name, one) for one in pair] for _ in range(chosen.rounds)]
        small, large = map(min, zip(*rounds, strict=True))
        ratio = large / small
        exceeds_bound |= ratio > MOST and name not in UNBOUNDED_CASES
        print(f"| {name} | {size} | {small:.2f} s | {large:.2f} s | {ratio:.1f} |", flush=True)
    sys.exit(exceeds_bound)


if __name__ == "__main__":
    main()
