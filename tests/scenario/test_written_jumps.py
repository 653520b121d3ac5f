"""Voting periods, notices and dates of entry into force count the days of a written `jump`."""

from datetime import date

import pytest

from ipchain.foundation.trace import CalendarJumped
from ipchain.governance.periods import LedgerCalendar
from ipchain.scenario.checking.step_dates import find_voting_days
from ipchain.scenario.describing.vote_forecast import forecast_votes
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loading.stored import load_stored
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.scenario.dated_vote_files import find_error, load, write

RULES = "{rule: majority, voting_period: 30 days, notice_period: 6 months}"
AMENDMENT = "at_office: EM, decision: change-rules, becomes: {rule: unanimity}"
MOTION = f"id: motion, at: 2027-03-01, propose: {{{AMENDMENT}}}"
DATED_MOTION = f"id: motion, at: 2027-03-01, propose: {{{AMENDMENT}, in_force_from: 2027-12-01}}"
NOTICE = "at: 2027-03-05, withdraw: {office: DE}"
THREE_YES = "ballots: {EM: yes, GB: yes, JP: yes}"
ADOPTION = f"at: 2027-03-05, vote: {{proposal: motion, {THREE_YES}}}"
UNDATED_MOTION = f"id: motion, propose: {{{AMENDMENT}}}"
BALLOTS = f"id: ballots, vote: {{proposal: motion, {THREE_YES}}}"


@pytest.mark.sampled(3)
@pytest.mark.parametrize("jump", ["jump: 1 year", "jump: 2028-03-05", "jump: 1 month"])
def test_a_notice_period_counts_the_days_of_a_written_jump(jump):
    scenario = load(write(MOTION, NOTICE, jump, governance=RULES))

    (notice,) = forecast_votes(scenario).notices
    assert LedgerCalendar(find_voting_days(scenario)).find_day(notice.due_at) == date(2027, 9, 6)
    assert find_voting_days(load(dump_resolved_yaml(scenario))) == find_voting_days(scenario)


@pytest.mark.slow
def test_a_date_of_entry_into_force_within_a_written_jump_is_awaited():
    def propose_and_vote(name):
        proposal = f"id: {name}, propose: {{at_office: EM, decision: change-rules, becomes: {{veto: [EM]}}}}"
        return proposal, f"id: {name}-vote, vote: {{proposal: {name}, ballots: {{EM: yes, GB: yes, JP: yes, DE: no}}}}"

    steps = (DATED_MOTION, ADOPTION, *propose_and_vote("before"), "jump: 1 year", *propose_and_vote("later"))
    results = RunFacts(run(load(write(*steps, governance=RULES)), seed=1)).requests.step_results

    assert (results["before-vote"].outcome, results["later-vote"].outcome) == ("adopted", "rejected")


def test_a_jump_cannot_be_kept_out_of_a_notice_period():
    error = find_error(write(MOTION, NOTICE, "jump: 2028-03-05, uses_voting_time: no", governance=RULES))

    assert error.code == "E209"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("motion", [MOTION, UNDATED_MOTION], ids=["dated", "undated"])
@pytest.mark.parametrize(
    ("jumps", "governance", "status"),
    [
        (["jump: 2 months"], RULES, "lapsed"),
        (["jump: 2027-05-01"], RULES, "lapsed"),
        (["jump: 20 days", "jump: 20 days"], RULES, "lapsed"),
        (["jump: 20 days"], RULES, "adopted"),
        (["jump: 2 months, uses_voting_time: no"], "{voting_period: 1 min}", "adopted"),
        (["jump: 2 months"], "{voting_period: 1 min}", "lapsed"),
        (["jump: 2 months"], "majority", "adopted"),
    ],
)
def test_a_vote_after_a_jump_is_late_if_the_stated_period_has_passed(motion, jumps, governance, status):
    scenario = load(write(motion, *jumps, BALLOTS, governance=governance))
    stored = load_stored(ScenarioText("vote", "vote", dump_resolved_yaml(scenario).encode()))

    outcome = RunFacts(run(scenario, seed=1)).requests.step_results["ballots"].outcome

    assert (outcome == "adopted") == (status == "adopted")
    for version in (scenario, stored, load(dump_resolved_yaml(scenario))):
        assert [poll.status for poll in forecast_votes(version).polls] == [status]


@pytest.mark.slow
def test_a_jump_that_stops_at_a_deadline_still_has_its_length():
    result = run(load(write(MOTION, "jump: 2 months", BALLOTS, governance=RULES)), seed=1)

    days = [event.to for _, event in RunFacts(result).events.select(CalendarJumped)]

    assert days[-2:] == ["2027-04-01", "2027-05-01"]


def test_a_jump_elsewhere_does_not_lengthen_the_default_period():
    scenario = load(write(UNDATED_MOTION, f"at: 3 min, {BALLOTS}", "jump: 1 year"))

    assert [poll.status for poll in forecast_votes(scenario).polls] == ["lapsed"]


@pytest.mark.slow
def test_a_jump_without_the_key_used_no_voting_time_in_a_stored_run():
    text = dump_resolved_yaml(load(write(UNDATED_MOTION, "jump: 2 months", BALLOTS, governance="{voting_period: 9 s}")))
    older_text = "".join(line for line in text.splitlines(keepends=True) if "uses_voting_time" not in line)

    stored = load_stored(ScenarioText("vote", "vote", older_text.encode()))

    assert [poll.status for poll in forecast_votes(stored).polls] == ["adopted"]
    assert [poll.status for poll in forecast_votes(load(older_text)).polls] == ["lapsed"]


def test_a_notice_period_needs_no_dates_beside_a_jump():
    scenario = load(write("withdraw: {office: DE}", "jump: 1 year", governance=RULES, ask="[]"))

    (amendment,) = forecast_votes(scenario).amendments
    assert amendment.after.members == ("EM", "GB", "JP")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("governance", "is_late"), [("majority", False), (RULES, True), ("{voting_period: 90 days}", False)]
)
def test_a_vote_across_a_jump_on_one_of_several_ledgers_is_forecast_as_it_runs(governance, is_late):
    ledgers = f"{{west: {{offices: [EM, GB, JP], governance: {governance}}}, east: {{offices: [DE], consensus: hub}}}}"
    scenario = load(write(UNDATED_MOTION, "jump: 2 months", BALLOTS, ledgers=ledgers))

    outcome = RunFacts(run(scenario, seed=1)).requests.step_results["ballots"].outcome

    assert (outcome != "adopted") == is_late
    assert {warning.code for warning in scenario.warnings} == ({"W612"} if is_late else set())


def test_a_jump_does_not_overtake_a_motion_that_waits_for_another_ledger():
    ledgers = "{west: {offices: [EM, GB, JP]}, east: {offices: [DE], consensus: hub}}"
    filing = "register: {right: nova, kind: trade-mark, at_office: DE, owner: Ann}"

    assert load(write(filing, UNDATED_MOTION, "jump: 1 month", BALLOTS, ledgers=ledgers)).warnings == ()
