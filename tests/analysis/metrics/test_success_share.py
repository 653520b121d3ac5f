"""`success_share` counts every office's preference, and agrees with exact values."""

from fractions import Fraction
from itertools import product
from math import ceil, prod

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BallotTaken, MotionDecided
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.sentences.catalogue import load_section
from ipchain.tools.findings.file import load_shipped_findings

OFFICES = ("QM", "QN", "QO", "QP", "QQ")
PATTERNS = list(product((False, True), repeat=len(OFFICES)))


def has_weighted_majority(pattern):
    return sum(weight for weight, is_yes in zip((5, 3, 1, 1, 1), pattern, strict=True) if is_yes) >= 8


IS_ADOPTED = {
    "majority": lambda pattern: sum(pattern) >= 3,
    "two-thirds": lambda pattern: sum(pattern) >= 4,
    "unanimity": all,
    "weighted": has_weighted_majority,
    "two-chamber": lambda pattern: sum(pattern) >= 4 and has_weighted_majority(pattern),
    "lead": lambda pattern: pattern[0],
}
"""The constitutions of the study, written without the product's counting."""


def compute_exact_success(constitution, office, support):
    index = OFFICES.index(office)
    successes = (pattern for pattern in PATTERNS if IS_ADOPTED[constitution](pattern) == pattern[index])
    return sum(prod(support if is_yes else 1 - support for is_yes in pattern) for pattern in successes)


def run(*lines):
    header = ("ipchain: 1", "title: Success", "consensus: {protocol: hub, block_interval: 100 ms}")
    return ipchain.run(ipchain.load_text("\n".join((*header, *lines))))


def run_motions(governance, voters, count=12):
    motions = f"motions: {{rate: {count} / s, arrivals: evenly-spaced, until: 1 s}}"
    governance = f"governance: {{voting_period: 2 s, {governance}}}"
    return run("offices: 5", "duration: 5 s", motions, governance, f"voters: {{{voters}}}")


def list_events(result, kind):
    return [event for _, event in result.trace.compact if type(event) is kind]


def test_the_exact_values_are_those_of_the_manual():
    wide, even = Fraction(4, 5), Fraction(1, 2)
    small = [float(100 * compute_exact_success(constitution, "QO", wide)) for constitution in IS_ADOPTED]
    largest = [float(100 * compute_exact_success(constitution, "QM", wide)) for constitution in IS_ADOPTED]

    assert small == [81.44, 77.344, 52.768, 66.592, 69.152, 68]
    assert largest == [81.44, 77.344, 52.768, 92.192, 85.536, 100]
    assert compute_exact_success("unanimity", "QO", even) == Fraction(17, 32)
    assert compute_exact_success("lead", "QO", even) == Fraction(1, 2)


def test_the_finding_states_the_harm_of_an_imposed_motion_at_which_unanimity_is_better():
    support = Fraction(4, 5)
    missed_under_unanimity = 1 - compute_exact_success("unanimity", "QO", support)  # it imposes none
    missed_without_a_vote = imposed_without_a_vote = (1 - compute_exact_success("lead", "QO", support)) / 2
    factor = (missed_under_unanimity - missed_without_a_vote) / imposed_without_a_vote

    (finding,) = (finding for finding in load_shipped_findings().findings if finding.id == "who-gains")
    assert factor == Fraction("1.952")
    assert finding.by_formula == {"harm_factor": str(ceil(factor))}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("constitution", "governance"), [("unanimity", "unanimity"), ("lead", "{model: lead-office, lead: QM}")]
)
def test_a_motion_for_each_pattern_of_ballots_gives_exactly_raes_index(constitution, governance):
    """Under a lead office, the ballots of all others are refused."""
    steps = []
    for number, pattern in enumerate(PATTERNS):
        choices = ("yes" if is_yes else "no" for is_yes in pattern)
        ballots = ", ".join(f"{office}: {choice}" for office, choice in zip(OFFICES, choices, strict=True))
        steps.append(f"{{id: m{number}, at: 1 s, propose: {{at_office: QM, decision: upgrade, version: v{number}}}}}")
        steps.append(f"{{at: 3 s, vote: {{proposal: m{number}, ballots: {{{ballots}}}}}}}")
    result = run("offices: 5", "duration: 6 s", f"governance: {governance}", f"steps: [{', '.join(steps)}]")

    expected = {office: compute_exact_success(constitution, office, Fraction(1, 2)) for office in OFFICES}
    assert result.metrics["success_share"].detail == pytest.approx(expected)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("governance", "absence"),
    [
        ("model: lead-office, lead: QM", ""),
        ("rule: majority", "turnout: 50 %, abstain: 30 %,"),
        ("model: weighted, weights: {QM: 2, QN: 1}", "turnout: 0 %,"),
    ],
)
def test_an_office_that_casts_no_ballot_prefers_what_it_would_have_voted(governance, absence):
    """Under a quorum of all offices every ballot is accepted, so that run reveals the preferences."""
    preferences = "support: 60 %, blocs: {south: {offices: [QP, QQ], support: 30 %, cohesion: 70 %}}"
    full_vote = run_motions("quota_of: cast, participation_quorum: 100 %", preferences)
    choices = {(ballot.motion, ballot.voter): ballot.choice for ballot in list_events(full_vote, BallotTaken)}
    assert len(choices) == 12 * len(OFFICES)

    result = run_motions(governance, absence + preferences)
    results = {
        event.motion: "yes" if event.outcome == "adopted" else "no" for event in list_events(result, MotionDecided)
    }
    expected = {
        office: Fraction(sum(choices[motion, office] == results[motion] for motion in results), 12)
        for office in OFFICES
    }
    assert result.metrics["success_share"].detail == pytest.approx(expected)


@pytest.mark.slow
def test_the_ballot_of_a_voter_plugin_counts_even_if_it_arrives_too_late(tmp_path):
    (tmp_path / "voters.py").write_text(
        "from ipchain.extend import Vote\n\n"
        "def late_no(motion):\n    return Vote('no', 1_850_000) if motion.office == 'QQ' else 'yes'\n"
    )
    path = tmp_path / "late.ipchain.yaml"
    path.write_text(
        "ipchain: 1\ntitle: Late\noffices: 5\nduration: 5 s\nconsensus: {protocol: hub, block_interval: 0 s}\n"
        "governance: {rule: majority, voting_period: 2 s}\nnetwork: {delay: 100 ms, jitter: 0 ms}\n"
        "motions: {rate: 2 / s, arrivals: evenly-spaced, until: 1 s}\n"
        "voters: {model: 'voters.py:late_no'}\n"
    )
    metrics = ipchain.run(ipchain.load(path, allow_code=True)).metrics

    assert "QQ" not in metrics["losing_share"].detail
    assert metrics["success_share"].detail == {**dict.fromkeys(OFFICES, 1), "QQ": 0}


@pytest.mark.slow
def test_a_limit_is_not_tested_while_open_motions_could_change_it():
    result = run(
        "offices: 3",
        "duration: 6 s",
        "steps:",
        "  - {id: first, at: 1 s, propose: {at_office: QM, decision: upgrade, version: a}}",
        "  - {at: 2 s, vote: {proposal: first, ballots: {QM: yes, QN: yes, QO: yes}}}",
        "  - {at: 3 s, propose: {at_office: QM, decision: upgrade, version: b}}",
        "expect:",
        "  - {id: all, limit: {metric: success_share, at_least: 100 %}}",
        "  - {id: half, limit: {metric: success_share, at_least: 50 %}}",
    )
    verdicts = {verdict.id: verdict.finding.value for verdict in result.verdicts}
    assert (verdicts["all"], verdicts["half"]) == ("NOT TESTED", "HOLDS")


@pytest.mark.slow
def test_the_ballot_of_an_expelled_office_counts_only_as_its_preference():
    result = run(
        "offices: 4",
        "duration: 12 s",
        "governance: {rule: majority, voting_period: 8 s}",
        "steps:",
        "  - {id: open, at: 1 s, propose: {at_office: QM, decision: suspend-office, office: QN}}",
        "  - {at: 2 s, vote: {proposal: open, ballots: {QP: no}}}",
        "  - {id: expel, at: 3 s, propose: {at_office: QM, decision: expel-office, office: QP}}",
        "  - {at: 4 s, vote: {proposal: expel, ballots: {QM: yes, QN: yes, QO: yes}}}",
        "  - {at: 6 s, vote: {proposal: open, ballots: {QM: yes, QO: yes}}}",
    )
    assert result.metrics["participation"].min == pytest.approx(2 / 3)
    assert "QP" not in result.metrics["losing_share"].detail
    assert result.metrics["success_share"].detail["QP"] == 0


# ---- metrics that count something else than their short names suggest ------------------------------


@pytest.mark.slow
def test_a_dictator_never_loses_but_the_others_never_succeed():
    result = run_motions("model: lead-office, lead: QM", "support: 0 %, offices: {QM: {support: 100 %}}", count=3)

    assert result.metrics["losing_share"].detail == {"QM": 0}
    assert result.metrics["participation"].value == 1
    assert result.metrics["success_share"].value == 0
    assert result.metrics["banzhaf"].value == 1


@pytest.mark.slow
def test_turnout_counts_votes_whereas_the_quorum_counts_offices():
    result = run(
        "offices: [EM, GB, JP, US]",
        "governance: {model: weighted, weights: {EM: 97, GB: 1, JP: 1, US: 1}, participation_quorum: 1/2}",
        "steps:",
        "  - {id: m, at: 5 s, propose: {at_office: EM, decision: suspend-office, office: US}}",
        "  - {at: 20 s, vote: {proposal: m, ballots: {EM: yes}}}",
    )
    assert result.metrics["participation"].value == pytest.approx(0.97)
    assert result.metrics["deadlock_rate"].value == 1


@pytest.mark.slow
def test_the_decision_time_lasts_until_the_proposer_is_back():
    result = run(
        "offices: [GB, EM, JP, US]",
        "steps:",
        "  - {id: m, at: 5 s, propose: {at_office: EM, decision: suspend-office, office: US}}",
        "  - {at: 20 s, vote: {proposal: m, ballots: {GB: yes, JP: yes, US: yes}}}",
        "faults: [{at: 10 s, for: 200 s, crash: EM}]",
    )
    assert 205 * SECOND <= result.metrics["decision_time"].value < 215 * SECOND


@pytest.mark.parametrize(
    ("metric", "counted"),
    [("losing_share", "voting office"), ("participation", "in votes"), ("decision_time", "proposer")],
)
def test_every_label_says_whom_the_metric_counts(metric, counted):
    labels = (*ALL_METRICS[metric].list_display_names(), load_section("en", "required")[f"metric-{metric}"])
    assert [label for label in labels if counted not in label] == []
