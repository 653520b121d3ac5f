"""Limits whose verdict misled: on sparse percentiles, on bursts, on outcomes that ended, and under unclear labels."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from tests.support.wording.sentences import pattern

HOLDS, FAILS, NOT_TESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED

pytestmark = pytest.mark.slow


def judge(text, *limits, timing=""):
    """Run the scenario, and return the verdict on each limit."""
    checks = ", ".join(f"{{limit: {{{limit}}}{timing}}}" for limit in limits)
    result = ipchain.run(ipchain.load_text(f"ipchain: 1\ntitle: Limits\n{text}\nexpect: [{checks}]"))
    return [verdict for verdict in result.verdicts if not verdict.built_in]


def list_findings(text, *limits, timing=""):
    return [verdict.finding for verdict in judge(text, *limits, timing=timing)]


# ---- a percentile with too few samples -----------------------------------------------------------

P99 = "metric: commit_latency, stat: p99"
ONE_MINUTE = """\
offices: [EM, GB, JP, US, KR]
consensus: raft
duration: 60 s
load: {rate: 2/s}
faults: [{at: 10 s, for: 15 s, crash: leader}]"""
STEADY = """\
offices: [EM, GB, JP, US]
consensus: {model: raft, first_leader: EM}
duration: 12 s
load: {rate: 1/s}
"""


def test_a_sparse_percentile_holds_only_if_every_sample_is_within_the_limit():
    bounds = ("below: 20 s", "between: [1 ms, 20 s]", "below: 10 s", "at_least: 1 s")
    verdicts = judge(ONE_MINUTE, *(f"{P99}, {bound}" for bound in bounds))

    assert [verdict.finding for verdict in verdicts] == [HOLDS, HOLDS, NOT_TESTED, NOT_TESTED]
    assert pattern("observed.limit.every-sample", bound="below 20 s", stat="p99").fullmatch(verdicts[0].observed)


def test_a_stuck_request_never_passes_unless_a_filter_leaves_it_out():
    text = STEADY + "faults: [{id: outage, at: 8 s, crash: US}]"
    limits = ("below: 1 min", "above: 1 ms", "below: 1 min, at_office: GB", "below: 1 min, except_hit_by: outage")
    verdicts = judge(text, *(f"{P99}, {limit}" for limit in limits))

    assert [verdict.finding for verdict in verdicts] == [NOT_TESTED, NOT_TESTED, HOLDS, HOLDS]
    assert pattern("observed.limit.few-and-unfinished").search(verdicts[0].observed)


def test_a_sparse_baseline_counts_with_its_least_favourable_sample():
    text = STEADY + "faults: [{id: outage, at: 6 s, for: 3 s, crash: US}]"
    limits = (f"{P99}, at_office: GB, at_most: {share} % of before" for share in (100_000, 100))

    assert list_findings(text, *limits, timing=", during: outage") == [HOLDS, NOT_TESTED]


def test_unobserved_downtime_is_no_sample_within_the_limit():
    text = "offices: [EM, GB, JP, US]\nconsensus: pbft\nduration: 8 s\nfaults: [{at: 2 s, for: 4 s, crash: leader}]"
    limits = (f"metric: downtime.p99, below: {bound}" for bound in ("3 s", "5 s"))

    assert list_findings(text, *limits) == [NOT_TESTED, HOLDS]


# ---- bursts --------------------------------------------------------------------------------------

BURST = """\
offices: [EM, GB, JP, US]
duration: 30 s
load: {rate: 25/s, arrivals: evenly-spaced, from: 5 s, until: 7 s}
"""


def test_a_burst_that_is_committed_at_once_is_no_overload():
    limits = (f"metric: {metric}, exactly: 100/s" for metric in ("offered_load", "committed_load", "throughput"))
    assert list_findings(BURST, *limits, "metric: throughput, at_office: US, exactly: 100/s") == [HOLDS] * 4


def test_a_burst_beyond_the_capacity_is_committed_at_that_capacity():
    text = BURST + "consensus: {model: hub, block_size: 10, block_interval: 1 s}"
    assert list_findings(text, "metric: committed_load, between: [9/s, 12/s]") == [HOLDS]


def test_a_warm_up_does_not_let_more_be_committed_than_was_offered():
    text = BURST.replace("7 s", "9 s") + "measure: {warm_up: 7 s}"
    metrics = ipchain.run(ipchain.load_text(f"ipchain: 1\ntitle: Burst\n{text}")).metrics

    assert metrics["committed_load"].mean == metrics["offered_load"].mean == 100


# ---- outcomes ------------------------------------------------------------------------------------

SALE = """\
offices: {US: {}, JP: {recordal_time: 20 days}, EM: {recordal_time: 10 days}}
parties: [Ann, Bob]
recordal: each-office
steps:
  - {at: 2026-01-05, register: {right: r1, kind: trade-mark, at_office: US, owner: Ann}}
  - extend: {right: r1, at_office: US, to: [JP, EM], route: direct}
  - {at: 2026-09-01, assign: {right: r1, at_office: US, from: Ann, to: Bob}}
"""


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    "later_step",
    [
        "",
        "  - {at: 2027-01-10, surrender: {right: r1, at_office: JP}}",
        "  - {at: 2040-01-10, register: {right: r2, kind: trade-mark, at_office: US, owner: Ann}}",
    ],
    ids=["none", "surrender", "expiry"],
)
def test_a_later_event_rewrites_no_outcome(later_step):
    limits = (
        "metric: days_to_effect, of: assign, exactly: 20 days",
        "metric: effective_share, exactly: 100 %",
        "metric: holder_requests, of: extend, exactly: 2",
    )
    assert list_findings(SALE + later_step, *limits) == [HOLDS] * 3


def test_a_recordal_still_counts_after_its_territory_is_sold_on():
    resale = "  - {at: 2027-01-10, assign: {right: r1, at_office: JP, from: Bob, to: Ann, territory: [JP]}}\n"
    text = SALE.replace("2026-09-01,", "2026-09-01, id: sale,") + resale
    expectation = "expect: [{legal_effect: {of: sale, in: [US, JP, EM]}}]"

    assert ipchain.run(ipchain.load_text(f"ipchain: 1\ntitle: Resale\n{text}{expectation}")).ok


ONLY_A_REFUSAL = """\
offices: [US, JP, EM]
consensus: hub
parties: [Ann]
steps:
  - register: {right: r1, kind: trade-mark, at_office: US, owner: Ann}
  - surrender: {right: r1, at_office: US}
  - extend: {right: r1, at_office: US, to: [JP, EM], route: direct}
"""


def test_a_run_whose_only_act_is_rightly_refused_keeps_its_numbers():
    metrics = ipchain.run(ipchain.load_text(f"ipchain: 1\n{ONLY_A_REFUSAL}")).metrics

    assert (metrics["effective_share"].mean, metrics["effective_share"].samples) == (0, 0)
    assert metrics["unknown_effect_share"].mean == 0
    assert metrics["holder_requests"].total == 2


def test_a_rightly_refused_act_fails_no_limit_on_a_share():
    limits = ("effective_share, at_least: 100 %", "effective_share, exactly: 0 %", "holder_requests, at_most: 2")
    verdicts = judge(ONLY_A_REFUSAL, *(f"metric: {limit}" for limit in limits))

    assert [verdict.finding for verdict in verdicts] == [NOT_TESTED, HOLDS, HOLDS]
    assert pattern("observed.limit.rightly-refused").fullmatch(verdicts[0].observed)


# ---- labels --------------------------------------------------------------------------------------


def test_the_time_without_a_leader_says_that_the_first_election_counts():
    (verdict,) = judge("offices: [EM, GB, JP, US]\nduration: 20 s", "metric: time_without_leader, below: 1 s")

    assert verdict.finding is FAILS
    assert pattern("observed.limit.with-first-election").fullmatch(verdict.observed)


def test_the_deadlines_met_say_that_only_timely_requests_count():
    text = """\
offices: [EM, GB, JP, US]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-05, register: {right: r1, kind: trade-mark, at_office: JP, owner: Ann}}
  - {at: 2026-03-02, register: {right: r2, kind: trade-mark, at_office: GB, owner: Ann, priority_of: r1}}
  - {at: 2026-09-01, register: {right: r3, kind: trade-mark, at_office: EM, owner: Ann, priority_of: r1}}"""
    (verdict,) = judge(text, "metric: deadlines_met, at_least: 100 %")

    assert verdict.finding is HOLDS
    assert pattern("observed.limit.only-timely").fullmatch(verdict.observed)
