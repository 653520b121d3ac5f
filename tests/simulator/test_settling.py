"""The automatic warm-up follows from the scenarios, and covers nothing but undisturbed load."""

import pytest

from ipchain import load_text
from ipchain.analysis.metrics.warm_up import NoSteadyState, SteadyState, choose_warm_up, find_steady_state
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, Trace

LOAD = "  - {register: {kind: trade-mark}, share: equal, rate: 1 / s%s}\n"
FILING = (
    "parties: [Ann]\nsteps:\n  - {id: filing, %sregister: {right: a, kind: trade-mark, at_office: QM, owner: Ann}}\n"
)


def build_scenario(more="", load=""):
    return load_text(f"ipchain: 1\ntitle: Warm-up\noffices: 4\nduration: 200 s\nload:\n{LOAD % load}{more}").value


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("more", "load", "warm_up_s"),
    [
        ("", "", 20),
        ("", ", from: 30 s, until: 130 s", 40),
        ("", ", until: 49 s", 0),
        ("", ", changes: [{at: 80 s, rate: 2 / s}]", 8),
        ("", ", changes: [{at: 80 s, rate: 2 / s, ramp: yes}]", 0),
        (LOAD % ", from: 10 s, until: 20 s", "", 0),
        (LOAD % ", from: 60 s", "", 6),
        (FILING % "", "", 0),
        (FILING % "at: 3 s, ", "", 0),
        (FILING % "at: 70 s, " + "faults: [{after: filing, for: 1 s, crash: QN}]\n", "", 7),
        ("faults: [{at: 49 s, for: 1 s, crash: QN}]\n", "", 0),
        ("faults: [{at: 90 s, for: 1 s, crash: QN}]\n", "", 9),
        ("faults: [{chaos: {count: 2, between: [60 s, 100 s]}}]\n", "", 6),
        ("motions: {rate: 1 / min, until: 60 s}\ngovernance: {voting_period: 20 s}\n", "", 0),
    ],
)
def test_the_warm_up_is_a_tenth_of_the_undisturbed_load(more, load, warm_up_s):
    assert choose_warm_up([build_scenario(more, load)]) == warm_up_s * SECOND


def test_all_cells_share_the_shortest_warm_up():
    assert choose_warm_up([build_scenario(), build_scenario(load=", until: 60 s")]) == 6 * SECOND
    assert (
        choose_warm_up([build_scenario(), load_text("ipchain: 1\ntitle: Warm-up\noffices: 4\nduration: 200 s").value])
        == 0
    )


def build_trace(entries_per_second):
    trace = Trace()
    moments = (second * SECOND + index for second, count in enumerate(entries_per_second) for index in range(count))
    for number, moment in enumerate(moments):
        entry = EntryExecuted(
            office="QM", height=number, index=0, entry=f"e{number}", body=b"", signature=b"", signer="QM",
            reference=f"r{number}", verb="register", right="", kind="", outcome="committed", reason="",
            status_before="", status_after="", owners=(), changed=(),
        )  # fmt: skip
        trace.record(moment, entry)
    return trace


@pytest.mark.slow
def test_the_steady_state_is_tested_on_the_undisturbed_load_alone():
    growing_after_the_fault = build_trace([3, 2] * 35 + list(range(130)))
    faulty = build_scenario("faults: [{at: 70 s, for: 1 s, crash: QN}]\n")
    assert find_steady_state(faulty, growing_after_the_fault) == SteadyState(0, 70)
    assert find_steady_state(build_scenario(), growing_after_the_fault) == NoSteadyState(200, is_too_short=False)


def test_less_than_fifty_seconds_of_load_are_too_short_to_test():
    steady_state = find_steady_state(build_scenario(load=", until: 49 s"), build_trace([3, 2] * 100))
    assert steady_state == NoSteadyState(49, is_too_short=True)
