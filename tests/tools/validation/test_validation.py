"""The quick slice of the published measurements holds, and fails with planted bugs.

Where possible, independent scripts recompute the published figures.
"""

from functools import partial
from io import StringIO
from itertools import count
from math import comb

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.hotstuff.catch_up import CatchUpSession
from ipchain.consensus.pbft import committee
from ipchain.consensus.raft import leading, rules
from ipchain.foundation.names import SECOND
from ipchain.report import progress as now_and_then
from ipchain.tools.validation import (
    message_counts,
    partial_lines,
    raft_wan,
    random_lines,
    resilience,
    small_lies,
    split_votes,
)
from ipchain.tools.validation.authenticators import count_authenticators, fit_exponent
from ipchain.tools.validation.catalogue import MEASUREMENTS, rerun
from ipchain.tools.validation.failing_leader import weigh_messages_until_decision
from ipchain.tools.validation.report import build_validation_progress
from ipchain.tools.validation.rows import (
    Progress,
    ValidationResult,
    compare_between,
    compare_equal,
    compare_near,
    map_in_parallel,
)
from tests.support.mutants.mutant import put
from tests.support.paths import ROOT
from tests.support.simulator.election_oracle import average
from tests.support.simulator.latency_oracle import expected


@pytest.mark.slow
@pytest.mark.sampled_in_ci(15)
@pytest.mark.parametrize("name", MEASUREMENTS)
def test_the_quick_slice_holds_wherever_there_is_a_protocol_to_measure(name):
    found = rerun(MEASUREMENTS[name], "quick")

    assert found.rows
    assert [row for row in found.rows if row.finding is Finding.DOES_NOT_HOLD] == []


def test_every_measurement_names_its_source_and_its_conditions():
    for name, one in MEASUREMENTS.items():
        assert name == one.name
        assert len(one.source) > 20
        assert len(one.conditions) > 20


# ---- the rows -----------------------------------------------------------------------------------


def test_a_row_holds_up_to_its_bound_and_not_beyond():
    assert [compare_near("", 200, ours, "ms", 10).finding for ours in (180, 220, 221)] == [
        Finding.HOLDS,
        Finding.HOLDS,
        Finding.DOES_NOT_HOLD,
    ]
    assert compare_between("", 5, 6.1, "%", (4, 6), "").finding is Finding.DOES_NOT_HOLD
    assert compare_equal("", 24, 25).finding is Finding.DOES_NOT_HOLD
    assert compare_near("", 200, 150, "ms", 10).deviation == -0.25
    assert compare_equal("", "stalls", "stalls").deviation is None


def test_a_measurement_holds_when_it_has_rows_and_none_breaks():
    one, held, broken = MEASUREMENTS["V1"], compare_equal("", 1, 1), compare_equal("", 1, 2)

    assert ValidationResult(one, (held, held)).finding is Finding.HOLDS
    assert ValidationResult(one, (held, broken)).finding is Finding.DOES_NOT_HOLD
    assert ValidationResult(one, ()).finding is Finding.NOT_TESTED


@pytest.mark.slow
@pytest.mark.parametrize("extent", ["quick", "whole"])
def test_cases_come_back_in_their_order_with_any_workers(extent):
    assert list(map_in_parallel(abs, (-3, 2, -1), extent)) == [(-3, 3), (2, 2), (-1, 1)]


def test_a_long_measurement_says_now_and_then_how_far_it_is(monkeypatch):
    clock = count(0, 15 * SECOND * 1000)
    monkeypatch.setattr(now_and_then.time, "monotonic_ns", lambda: next(clock))
    said = StringIO()
    look = build_validation_progress(said, MEASUREMENTS["V14"])
    look(compare_equal("", 0, 0))
    look(Progress(3, 64))

    assert said.getvalue() == "    V14  1 value after 15 s\n    V14  1 value, 3 of 64 parts of the next after 30 s\n"


# ---- the published figures, worked out again ------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(("down", "logs"), [(0, "equal"), (1, "equal"), (0, "different"), (1, "different")])
def test_an_independent_script_finds_the_published_election_times(down, logs):
    """It does not wait to see whether a leader stays, which costs it some time where logs differ."""
    published = raft_wan.PUBLISHED[down, logs][1]

    assert average(2000, down, logs == "different") == pytest.approx(published, rel=0.02 if logs == "equal" else 0.05)


@pytest.mark.parametrize("case", split_votes.PUBLISHED)
def test_the_closed_form_gives_the_published_share_of_split_votes(case):
    members, down, line = case
    live, length = members - down, line / 100
    needed = live - members // 2 + 1
    share = sum(comb(live, k) * length**k * (1 - length) ** (live - k) for k in range(needed - 1, live + 1))

    assert 100 * share == pytest.approx(split_votes.PUBLISHED[case], abs=0.051)


@pytest.mark.parametrize("model", MODELS)
def test_the_catalogue_promises_the_published_number_of_messages(model):
    for members, published in message_counts.PUBLISHED.get(model, {}).items():
        assert MODELS[model].messages(members) == published


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("case", [("N(250, 50)", 4, 1), ("5 + Exp(45)", 7, 0)])
def test_order_statistics_give_the_published_times_to_a_decision(case):
    name, members, down = case
    line = random_lines.LINKS[name]
    shape = (line.shape, line.mean_us / 1000, line.spread_us / 1000)

    for (model, who), published in zip(random_lines.COLUMNS, random_lines.PUBLISHED[case], strict=True):
        place = ("first", "quorum", "client").index(who)
        found = expected(model, shape, members, down, 3000)[place]
        assert found == pytest.approx(published, rel=0.04)


# ---- what others may measure ----------------------------------------------------------------------


@pytest.mark.slow
def test_the_examples_for_measurements_of_ones_own_run_and_give_sensible_figures():
    text = (ROOT / "docs/evidence/validation.md").read_text("utf-8")
    found: dict[str, object] = {}
    for block in text.split("```python\n")[1:]:
        exec(block.partition("```")[0], found)

    assert 160 < found["median_ms"] < 260
    assert found["messages"] == 84
    assert 25_000 < min(found["first_us"]) < 50_000
    assert 1_000_000 < found["waited_us"] < 5_000_000


# ---- planted faults -------------------------------------------------------------------------------


@pytest.mark.slow
def test_questions_of_everybody_to_everybody_make_a_failing_hotstuff_leader_too_dear_to_pass(monkeypatch):
    def grows():
        weigh = partial(count_authenticators, threshold=True)
        return fit_exponent(
            (16, 64), [weigh_messages_until_decision("hotstuff", members, weigh) for members in (16, 64)]
        )

    assert grows() < 1.1
    monkeypatch.setattr(CatchUpSession, "ask_leaders", CatchUpSession.ask)
    assert grows() > 1.4


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("measurement", "plant", "labels"),
    [
        pytest.param(
            split_votes,
            put(rules, "is_quorum", lambda seats, voters: seats.bit_count() >= voters.simple_quorum - 1),
            ["5 servers, 1 down, latency 20 % of the range"],
            id="a majority one too small splits too few votes",
        ),
        pytest.param(
            raft_wan,
            put(rules, "log_is_current", lambda *_: True),
            ["0 of 5 down, different logs: median", "0 of 5 down, different logs: mean"],
            id="votes for shorter logs elect too quickly",
        ),
        pytest.param(
            random_lines,
            put(committee, "byzantine_quorum", lambda members: 2 * members // 3),
            [f"N(250, 50) ms, 4 offices, 1 down: pbft, {observer}" for observer in ("first", "quorum", "client")],
            id="two thirds rounded down decide too early",
        ),
    ],
)
def test_a_planted_bug_fails_the_rows_that_it_affects(measurement, plant, labels, monkeypatch):
    plant(monkeypatch)

    assert {row.label for row in measurement.rerun("quick") if row.finding is Finding.DOES_NOT_HOLD} == set(labels)


@pytest.mark.slow
def test_a_quorum_of_2f_and_1_forks_the_ledger_of_six_offices_without_any_liar(monkeypatch):
    """Two halves of three decide apart: 2f + 1 is a quorum for n = 3f + 1 only."""
    assert resilience.run_with_twins(("pbft", 6, 0)) == "one ledger"

    monkeypatch.setattr(committee, "byzantine_quorum", lambda size: 2 * ((size - 1) // 3) + 1)
    assert resilience.run_with_twins(("pbft", 6, 0)) == "two ledgers"


@pytest.mark.slow
def test_small_lies_find_a_quorum_of_2f_more_often_than_any_lies_do(monkeypatch):
    """The published finding about where to look for such faults."""
    monkeypatch.setattr(committee, "byzantine_quorum", lambda members: 2 * ((members - 1) // 3))

    small, arbitrary = (sum(small_lies.has_fork(seed, 1, 1, scope) for seed in range(60)) for scope in ("small", "any"))
    assert small > arbitrary


@pytest.mark.slow
def test_a_leader_that_never_steps_down_stalls_where_the_published_one_makes_room(monkeypatch):
    assert partial_lines.run_case("raft", "quorum lost", {})[0] == "goes on"

    monkeypatch.setattr(leading, "check_quorum", lambda *_: None)
    assert partial_lines.run_case("raft", "quorum lost", {})[0] == "stalls"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("seed", [1, 4, 15])
def test_authority_opens_a_lap_while_the_only_connected_office_is_barred(seed, monkeypatch):
    assert partial_lines.run_case("authority", "constrained election", {}, seed)[0] == "goes on"

    monkeypatch.setattr(LapChange, "forward_give_ups", lambda *_: None)
    assert partial_lines.run_case("authority", "constrained election", {}, seed)[0] == "stalls"
