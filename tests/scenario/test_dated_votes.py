"""Motions, ballots, upgrades and membership in scenarios with dates."""

from html import unescape

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.cli.app import main
from ipchain.foundation.names import DAY, HOUR, MINUTE
from ipchain.scenario.describing.vote_forecast import describe_ballots, describe_constitution, forecast_votes
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.scenario.dated_vote_files import find_error, load, write

UPGRADE = "propose: {at_office: EM, decision: upgrade, version: schema 2}"
MOTION = f"id: motion, at: 2026-03-02 10:00, {UPGRADE}"
ALL_YES = "vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes}}"
ONE_YES = "vote: {proposal: motion, ballots: {EM: yes}}"
FILING = "id: filing, register: {right: nova, kind: trade-mark, at_office: DE, owner: Ann}"


def list_outcomes(text):
    """Run a scenario in which every check must hold. Return the outcome of each step with its day."""
    result = run(load(text), seed=1)
    assert [verdict for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    results = RunFacts(result).requests.step_results
    return {step_id: f"{step.reason or step.outcome} {step.decided_on}" for step_id, step in results.items()}


def get_periods(text):
    return [step.act.voting_period_us for step in load(text).steps if step.verb == "propose"]


def list_deadlines(text):
    """The end of each vote in ledger time, which counts from the midnight before the first step."""
    return [poll.closes_at for poll in forecast_votes(load(text)).polls]


# ---- periods ---------------------------------------------------------------------------------------


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("day", "period", "days"),
    [
        ("2026-03-02", "3 months", 92),
        ("2026-01-31", "1 month", 28),
        ("2027-06-01", "1 year", 366),
        ("2026-03-02", "2 weeks", 14),
        ("2026-03-02", "30 days", 30),
    ],
)
def test_months_count_on_the_calendar_from_the_day_of_the_proposal(day, period, days):
    text = write(f"id: motion, at: {day} 10:00, {UPGRADE[:-1]}, voting_period: {period}}}")

    assert list_deadlines(text) == [(days + 1) * DAY]
    assert parse(text, "vote")[1] == ()


def test_the_months_of_a_rule_count_from_the_day_on_which_an_earlier_vote_ends():
    rules = "{voting_period: 1 month, decisions: {expel-office: {voting_period: 2 months}}}"
    expulsion = "propose: {at_office: EM, decision: expel-office, office: DE}"
    text = write(MOTION, ONE_YES, expulsion, governance=rules)

    assert list_deadlines(text) == [32 * DAY, 94 * DAY]  # through 2 April, and from 3 April through 3 June
    assert describe_constitution(load(text))[0].endswith("votes can be cast for 1 month.")


def test_without_a_stated_period_a_motion_stays_open_through_its_last_ballot():
    text = write(MOTION, f"at: 2026-03-10 10:00, {ONE_YES}", f"at: 2026-03-20 10:00, {ALL_YES.replace('EM', 'DE')}")

    assert get_periods(text) == [18 * DAY + 2 * MINUTE]
    assert describe_ballots(load(text))[0].endswith(": adopted.")


def test_a_ballot_that_waits_for_another_vote_keeps_its_motion_open():
    other = "id: other, propose: {at_office: EM, decision: expel-office, office: DE, voting_period: 30 days}"
    text = write(MOTION, other, ONE_YES.replace("motion", "other"), ALL_YES)

    assert get_periods(text) == [30 * DAY + 14 * HOUR + 2 * MINUTE, 30 * DAY]


@pytest.mark.parametrize("rules", ["{voting_period: 2 min}", "{decisions: {upgrade: {voting_period: 2 min}}}"])
def test_a_stated_period_is_kept_even_if_it_equals_the_default(rules):
    assert get_periods(write(MOTION, f"at: 2026-03-20, {ALL_YES}", governance=rules)) == [0]


@pytest.mark.parametrize("period", ["30 days", "3 months"])
def test_a_long_vote_without_dates_is_refused_with_advice_to_write_dates(period):
    error = find_error(write(f"id: motion, {UPGRADE}", governance=f"{{voting_period: {period}}}"))

    assert error.code == "E604"
    assert "dates" in error.note


@pytest.mark.parametrize(
    ("period", "code"), [("1 month 3 days", "E305"), ("1.5 months", "E305"), ("200 years", "E302")]
)
def test_an_impossible_period_is_refused(period, code):
    assert find_error(write(MOTION, governance=f"{{voting_period: {period}}}")).code == code


def write_chain(periods):
    steps = []
    for index, days in enumerate(periods):
        steps.append(f"id: m{index}, {UPGRADE[:-1]}, voting_period: {days} days}}")
        steps.append(ONE_YES.replace("motion", f"m{index}"))
    return write(MOTION, *steps)


@pytest.mark.slow
def test_a_chain_of_votes_with_one_period_has_one_window_for_each():
    assert len(load(write_chain([30] * 12)).clock.windows) == 1 + 12


@pytest.mark.slow
def test_a_chain_of_votes_with_too_many_possible_deadlines_is_refused():
    assert find_error(write_chain(2**power for power in range(13))).code == "E604"


# ---- runs ------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("period", "day", "english", "chinese"),
    [
        ("10 min", "2026-09-20", "lapsed on 2 March 2026", "于2026年3月2日期满"),
        ("30 days", "2026-03-20", "was adopted on 20 March 2026", "于2026年3月20日获得通过"),
        ("30 days", "2026-04-02", "lapsed on 1 April 2026", "于2026年4月1日期满"),
    ],
)
def test_the_answer_names_the_day_of_the_decision(period, day, english, chinese):
    text = write(MOTION, f"at: {day} 10:00, {ALL_YES}", governance=f"{{voting_period: {period}}}")
    answer = ipchain.run(ipchain.load_text(text)).answer.questions[0].answer

    assert english in answer.en
    assert chinese in answer.zh.replace(" ", "")


@pytest.mark.slow
def test_the_filing_of_an_outdated_office_is_confirmed_on_the_day_of_its_upgrade():
    upgrade = "at: 2026-07-01 10:00, upgrade: {office: DE, version: schema 2}"
    text = write(MOTION, ALL_YES, f"at: 2026-04-01 10:00, {FILING}", upgrade)

    assert list_outcomes(text)["filing"] == "committed 2026-07-01"


@pytest.mark.slow
def test_the_period_of_an_outdated_office_s_motion_begins_with_its_upgrade():
    second = "id: second, at: 2026-04-01, propose: {at_office: DE, decision: expel-office, office: JP}"
    vote = f"id: vote, {ONE_YES.replace('motion', 'second')}"
    upgrade = "at: 2026-07-01, upgrade: {office: DE, version: schema 2}"
    text = write(MOTION, ALL_YES, second, vote, upgrade, governance="{voting_period: 10 days}")

    assert list_outcomes(text)["vote"] == "lapsed 2026-07-12"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_an_office_that_is_admitted_at_the_deadline_files_on_that_day(model):
    admission = "id: motion, at: 2026-03-02 10:00, propose: {at_office: EM, decision: admit-office, office: DE}"
    text = write(
        admission,
        f"id: vote, at: 2026-03-20, {ONE_YES}",
        FILING,
        f"id: late, at: 2026-06-10, {ONE_YES.replace('EM: yes', 'GB: no')}",
        offices="[EM, GB, JP, FR, DE]",
        consensus=f"{{model: {model}, members: [EM, GB, JP, FR]}}",
        governance="{voting_period: 3 months, quota_of: cast}",
        expect="[{decision: {proposal: motion, is: adopted}}, {power: {veto_players: none}}]",
    )

    assert list_outcomes(text) == {
        "motion": "committed 2026-03-02",
        "vote": "adopted 2026-06-03",
        "filing": "committed 2026-06-03",
        "late": "too-late 2026-06-10",
    }
    assert str(load(text).clock.windows[-1].begins.date()) == "2026-06-10"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("fault", "day"),
    [
        ("at: 2026-03-01, until: 2026-03-05, partition: {isolate: EM}", "2026-04-05"),
        ("at: 2026-03-10, until: 2026-03-12, crash: [EM, GB, JP, DE]", "2026-04-02"),
        ("at: 2026-03-10, until: 2026-05-01, crash: GB", "2026-04-02"),
        ("at: 2026-03-01, skew: {office: leader, by: -50 s}", "2026-04-02"),
    ],
)
def test_a_period_counts_from_the_day_on_which_the_motion_reaches_the_ledger(fault, day):
    text = write(MOTION, f"id: vote, {ONE_YES}", governance="{voting_period: 30 days}", faults=f"[{{{fault}}}]")

    assert list_outcomes(text)["vote"] == f"lapsed {day}"


@pytest.mark.slow
def test_a_deadline_without_a_quorum_is_still_the_day_of_the_decision():
    fault = "[{at: 2026-03-30, until: 2026-04-05, crash: [EM, GB, JP]}]"
    text = write(MOTION, f"id: vote, {ONE_YES}", governance="{voting_period: 30 days}", faults=fault)

    assert list_outcomes(text)["vote"] == "lapsed 2026-04-05"
    assert "lapsed on 1 April" in ipchain.run(ipchain.load_text(text)).answer.questions[0].answer.en


@pytest.mark.slow
def test_a_changed_rule_gives_later_motions_its_period():
    proposal = "propose: {at_office: EM, decision: change-rules, becomes: {voting_period: 1 month}}"
    change = f"id: change, at: 2026-02-02 10:00, {proposal}"
    text = write(change, ALL_YES.replace("motion", "change"), MOTION, f"id: vote, {ONE_YES}")

    assert list_outcomes(text)["vote"] == "lapsed 2026-04-03"


@pytest.mark.slow
@pytest.mark.parametrize(("day", "outcome"), [("2026-03-02", "adopted"), ("2026-03-12", "no-vote")])
def test_the_chair_rotates_in_the_days_between_dates(day, outcome):
    first = "at: 2026-03-01 10:00, register: {right: nova, kind: trade-mark, at_office: DE, owner: Ann}"
    motion = f"id: motion, at: {day}, {UPGRADE}"
    text = write(first, motion, f"id: vote, {ONE_YES}", governance="{model: rotating-chair, turn: 10 days}")

    assert list_outcomes(text)["vote"] == f"{outcome} {day}"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_a_vote_of_three_months_takes_at_most_twice_the_events_of_three_minutes(model):
    minutes, months = (
        run(load(write(MOTION, ONE_YES, consensus=model, governance=f"{{voting_period: {period}}}")), seed=1)
        for period in ("3 min", "3 months")
    )

    assert RunFacts(months).motions.by_id["motion"].decided.ended == "time"
    assert len(months.trace) <= 2 * len(minutes.trace)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("options", [(), ("--transport", "memory", "--speed", "max")])
def test_a_stored_run_reports_the_true_days(options, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    expect = "[{decision: {proposal: motion, is: lapsed}}]"
    (tmp_path / "vote.ipchain.yaml").write_text(
        write(MOTION, ONE_YES, governance="{voting_period: 3 months}", expect=expect)
    )

    assert main(["run", "vote.ipchain.yaml", *options]) == 0
    (report,) = tmp_path.glob("runs/vote-*/report.html")
    report.unlink()
    assert main(["report", str(report.parent)]) == 0

    page = unescape(report.read_text())
    assert "lapsed on 2 June 2026" in page
    assert "2026-06-03 00:00" in page
    assert ">3 months<" in page


@pytest.mark.slow
def test_the_decision_time_includes_the_days_between_dates():
    result = run(load(write(MOTION, f"at: 2026-03-20 10:00, {ALL_YES}")), seed=1)
    decision_time = next(measurement for measurement in result.measurements if measurement.name == "decision_time")

    assert 18 * DAY < decision_time.value < 18 * DAY + MINUTE


@pytest.mark.parametrize(
    ("becomes", "purpose"),
    [
        ("{notice_period: 1 year}", "change the notice period"),
        ("{rule: majority, veto: none}", "change the required majority and the right of veto"),
        ("{voting_period: 1 month, min_voting_period: 7 days}", "the voting period and the minimum voting period"),
        ("{participation_quorum: 60 %}", "change the participation quorum"),
        ("{rule: majority}", "change the voting rule for all decisions"),
    ],
)
def test_the_caption_of_an_amendment_names_what_it_changes(becomes, purpose):
    motion = f"id: motion, at: 2027-03-01, propose: {{at_office: EM, decision: change-rules, becomes: {becomes}}}"

    assert load(write(motion)).steps[-1].label.endswith(purpose)
