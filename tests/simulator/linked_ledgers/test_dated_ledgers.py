"""Several ledgers in a scenario with dates: packets, locks and heartbeats count the days that the run omits."""

from datetime import date

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.identities import measure_registry
from ipchain.analysis.metrics.packets import measure_links
from ipchain.foundation.names import DAY, HOUR, MINUTE
from ipchain.foundation.trace import CalendarJumped, TitleShown
from ipchain.report import link_summary, registry_summary
from ipchain.report.answers.compose import build_answer
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse
from ipchain.scenario.reading.repair import rewrite_with_fixes
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.workbench.slot_errors import build_slot_error
from tests.support.interop.two_ledgers import EXTENDED, LICENSED, SHOWN, outcomes, steps, text_of

NAME = "dated-ledgers"
FILED = "{id: file, at: 2026-07-01 09:00, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann}}"
SOLD = "{id: sale, at: 2026-07-14 12:00, assign: {right: mark, at_office: EM, from: ann, to: ben}}"
RECOGNISED = "{id: recordal, recognise: {entry_of: sale, at_office: JP}}"
MOVED = "{id: out, at: 2026-07-14 12:00, move: {right: mark, at_office: EM, to_office: JP}}"
SMALL = ("offices: [EM, MT, JP, KR]", "ledgers: {west: {offices: [EM, MT]}, east: {offices: [JP, KR]}}")


def write(*pieces):
    return text_of(*pieces).replace("duration: 40 s\n", "")


def load(*pieces):
    scenario, problems = parse(write(*pieces), NAME)
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario


def list_problems(*pieces):
    return parse(write(*pieces), NAME)[1]


def run_dated(*pieces):
    return RunFacts(run(load(*SMALL, *pieces), keep_messages=False))


def link(settings):
    return f"links: [{{id: bridge, between: [west, east], {settings}}}]"


def silence(until, at="2026-07-13"):
    return f"faults: [{{at: {at}, until: {until}, relay: {{link: bridge, what: silent}}}}]"


def vote(name, at, motion, *voters):
    ballots = ", ".join(f"{office}: yes" for office in voters)
    return (
        f"{{id: {name}, at: {at}, propose: {{at_office: {voters[0]}, {motion}}}}}",
        f"{{vote: {{proposal: {name}, ballots: {{{ballots}}}}}}}",
    )


def measure_longest(facts, metric):
    measurements = measure_links(facts.scenario, facts.trace.compact)
    return next(measurement.stats["max"] for measurement in measurements if measurement.name == metric)


def list_broken(facts):
    return [verdict for verdict in facts.result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]


def list_keepers(facts):
    return [event.ledger for _, event in facts.events.select(TitleShown) if event.title == "here"]


def join_remarks(facts):
    return " ".join(remark.en for remark in build_answer(facts).remarks)


@pytest.mark.slow
def test_an_assignment_crosses_a_link_that_is_down_for_two_days():
    facts = run_dated(steps(FILED, EXTENDED, SOLD, RECOGNISED), silence("2026-07-15"))

    recordal = facts.requests.step_results["recordal"]
    assert (recordal.outcome, recordal.decided_on, list_broken(facts)) == ("committed", date(2026, 7, 15), [])
    assert 12 * HOUR < measure_longest(facts, "news_time") < 12 * HOUR + MINUTE
    assert "14 July 2026, 12:00 was delayed for 12 h" in join_remarks(facts)

    new_days = ["2026-07-12", "2026-07-13", "2026-07-14", "2026-07-15"]
    for ledger in (facts, *facts.ledgers.values()):
        assert [event.to for _, event in ledger.trace.only(CalendarJumped)] == new_days


@pytest.mark.slow
def test_the_recognition_of_an_assignment_is_read_as_its_recordal_once_it_is_known():
    written = steps(FILED, EXTENDED, SOLD, RECOGNISED)
    corrected = written.replace("recognise: {entry_of: sale", "reaches: known, record: {right: mark")

    assert load(written).steps == load(corrected).steps
    problems = list_problems(written)
    assert [problem.code for problem in problems] == ["W607"]
    fixed, remaining_problems = parse(rewrite_with_fixes(write(written).encode(), NAME, problems).decode(), NAME)
    assert (fixed.steps, remaining_problems) == (load(corrected).steps, ())


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("expires", "outcome"), [("2 min", ("refused", "too-late")), ("2 days", ("refused", "too-late")),
                             ("3 days", ("committed", ""))]
)  # fmt: skip
def test_a_packet_expires_by_the_calendar(expires, outcome):
    licensed = LICENSED.replace("{id: licence,", "{id: licence, at: 2026-07-14 12:00,")

    facts = run_dated(link(f"expires: {expires}"), steps(FILED, EXTENDED, licensed, SHOWN), silence("2026-07-17"))

    assert (outcomes(facts.result)["show"], list_broken(facts)) == (outcome, [])
    crossing_us = measure_longest(facts, "crossing_time")
    assert 60 * HOUR < crossing_us < 60 * HOUR + MINUTE
    outbound, _ = link_summary.measure_links(facts)
    assert 30 * HOUR < sum(outbound.crossing_us.values()) < 30 * HOUR + MINUTE  # the mean of two packets


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("west_returns", "reclaimed_on"), [(None, date(2026, 7, 20)), (16, date(2026, 7, 22))])
def test_a_hash_lock_of_three_days_is_reclaimed_six_days_after_it_was_made(west_returns, reclaimed_on):
    faults = silence("2026-08-01")
    if west_returns:
        faults = f"{faults[:-1]}, {{at: 2026-07-14, until: 2026-07-{west_returns} 09:00, crash: all, ledger: west}}]"

    facts = run_dated(link("proof: hash-lock, expires: 3 days"), steps(FILED, MOVED), faults)

    move = facts.requests.step_results["out"]
    assert (move.outcome, move.reason, move.decided_on) == ("refused", "too-late", reclaimed_on)
    assert (list_keepers(facts), list_broken(facts)) == (["west"], [])
    assert 6 * DAY <= measure_longest(facts, "transit_time") < 6 * DAY + MINUTE


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("until", "is_asleep"), [("2026-07-25", True), ("2026-07-15", False)])
def test_a_link_with_heartbeats_sleeps_only_after_a_silence_that_is_too_long(until, is_asleep):
    extended = EXTENDED.replace("{id: extend,", "{id: extend, at: 2026-07-30,")

    facts = run_dated(link("heard_within: 8 days"), steps(FILED, extended), silence(until))

    assert facts.requests.step_results["extend"].outcome == ("" if is_asleep else "accepted")
    assert ("19 July 2026, 00:00" in join_remarks(facts)) == is_asleep  # eight days after the last heartbeat
    assert not list_broken(facts)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("day", "keepers"), [("2026-07-16", []), ("2026-07-18", ["west"])])
def test_a_title_is_released_only_after_the_day_on_which_its_packet_expires(day, keepers):
    release = vote("release", day, "decision: upgrade, releases: out", "EM", "MT")
    pieces = (
        link("expires: 3 days"),
        steps(FILED, MOVED, *release),
        "faults: [{at: 2026-07-13, crash: all, ledger: east}]",
    )

    facts = run_dated(*pieces)

    assert list_keepers(facts) == keepers
    warnings = [problem.text() for problem in list_problems(*SMALL, *pieces) if problem.code == "W620"]
    assert ["2026-07-17 12:00" in warning for warning in warnings] == ([] if keepers else [True])
    assert ("until 17 July 2026, 12:00" in join_remarks(facts)) == (not keepers)


@pytest.mark.slow
def test_a_decision_after_weeks_of_voting_is_followed_by_the_other_ledger():
    pieces = (
        link("follows: {east: [upgrade]}"),
        steps(
            "{id: motion, at: 2026-03-02 09:00, propose: {at_office: EM, decision: upgrade, version: two}}",
            "{at: 2026-03-20, vote: {proposal: motion, ballots: {EM: yes, MT: yes}}}",
            "{id: follow, recognise: {decision_of: motion, at_office: JP}}",
        ),
    )

    follow = run_dated(*pieces).requests.step_results["follow"]

    assert (follow.outcome, follow.decided_on) == ("committed", date(2026, 3, 20))
    assert [problem.code for problem in list_problems(*SMALL, *pieces)] == ["W611"]  # none about a late ballot


@pytest.mark.slow
def test_a_revocation_takes_the_days_for_which_the_link_of_the_registry_is_down():
    scenario = load(
        "offices: [EM, MT, JP]",
        "ledgers: {west: {offices: [EM, MT, JP], role: registry}, east: {offices: [EM, MT, JP]}}",
        steps(FILED.replace("{id: file,", "{id: file, ledger: east,")),
        "faults:",
        "  - {at: 2026-07-10, until: 2026-07-14, key: {office: JP, event: stolen}}",
        "  - {at: 2026-07-13, until: 2026-07-17, relay: {link: bridge, what: silent}}",
    )

    result = run(scenario, keep_messages=False)

    revocation_time, *_ = measure_registry(scenario, result.trace.compact)
    (revocation,) = registry_summary.measure_registry(result).revocations
    for delay_us in (revocation_time.stats["max"], revocation.entries_after_us["east"]):
        assert abs(delay_us - 3 * DAY) < MINUTE


@pytest.mark.slow
def test_too_many_heartbeats_are_refused_with_a_limit_that_works():
    pieces = (steps(FILED, SOLD),)

    (problem,) = list_problems(link("heard_within: 1 min"), *pieces)

    assert (problem.code, "'4 h'" in problem.text()) == ("E604", True)
    assert not list_problems(link("heard_within: 4 h"), *pieces)


def test_a_mistake_in_a_dated_step_brings_no_error_about_the_length_of_the_run():
    late_sale = SOLD.replace("2026-07-14", "2026-12-14").replace("at_office: EM", "at_office: US")

    assert "E604" not in [problem.code for problem in list_problems(steps(FILED, late_sale))]


def test_a_relay_fault_of_days_without_dates_is_pointed_to_dates():
    _, (problem,) = parse(text_of("faults: [{at: 9 s, for: 2 days, relay: {link: bridge, what: silent}}]"), "plain")

    assert "give the steps and faults dates" in build_slot_error(problem, "plain").suggestion.en


@pytest.mark.slow
def test_the_resolved_file_has_the_same_windows_and_ledgers():
    settings = "proof: hash-lock, expires: 3 days, heard_within: 8 days"
    scenario = load(link(settings), steps(FILED, MOVED), "faults: [{at: 2026-07-13, crash: all, ledger: east}]")

    resolved, problems = parse(dump_resolved_yaml(scenario), "resolved")

    assert resolved is not None, [problem.text() for problem in problems]
    assert (resolved.clock, resolved.duration_us) == (scenario.clock, scenario.duration_us)
    assert [fault.ledger for fault in resolved.faults] == ["east"]
