"""No expectation holds without an observation of its subject in its window, and answers say why a subject is absent."""

import pytest

from ipchain.analysis.checkers.verdict import CheckResult, Finding, build_verdict
from ipchain.report.answers.replies import localize_reply, reply_to
from ipchain.scenario.loader import parse
from ipchain.sentences.sentence import iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

HOLDS, BROKEN, UNTESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED

FILING = """\
ipchain: 1
title: A mark in Japan
offices: [EM, GB, JP, US]
parties: [Ann, Bob, Cy]
duration: 60 s
steps:
  - {id: filing, at: 3 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
"""
SALE = FILING + "  - {id: sale, at: 20 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}\n"
NO_QUORUM = "faults: [{id: outage, at: 10 s, crash: [EM, GB]}]\n"


def write_licence(licensor):
    return (
        f"  - {{id: licence, at: 20 s, license: {{right: nova, at_office: JP, from: {licensor}, to: Bob,\n"
        "      territory: [JP], royalty: {amount: 1000 USD, every: 1 year}},\n"
        "      confidential: {to: [GB], text: Terms}}\n"
    )


def write_expectations(expectations):
    return "expect:\n" + "".join(f"  - {{{expectation}}}\n" for expectation in expectations)


def simulate(text):
    scenario, problems = parse(text, "observed")
    assert scenario is not None, problems
    return run(scenario, measured=False)


def assert_verdicts(text, expected):
    """`expected` maps each expectation to its finding or, if it is not tested, to the key of the reason."""
    verdicts = [verdict for verdict in simulate(text + write_expectations(expected)).verdicts if not verdict.built_in]
    actual = [verdict.observed.key if verdict.finding is UNTESTED else verdict.finding for verdict in verdicts]
    assert dict(zip(expected, actual, strict=True)) == expected
    assert all(verdict.observed.text("zh") != verdict.observed for verdict in verdicts)


@pytest.mark.parametrize(
    ("expectation", "code"),
    [
        ("settles: {right: nova, days: {}}", "E206"),
        ("legal_effect: {of: sale, gap_days: {}}", "E206"),
    ],
)
def test_an_empty_selection_is_an_error(expectation, code):
    _, problems = parse(SALE + write_expectations([expectation]), "observed")
    assert [problem.code for problem in problems if problem.severity == "error"] == [code]


def test_an_amount_owed_is_not_observed_in_a_window():
    assert_verdicts(SALE, {"owed: {by: Bob, to: Ann, exactly: 0 USD}, during: sale": "owed.no-window"})


def test_only_a_limit_holds_without_an_evaluation():
    checks = ["settles: {right: nova, open_at: [JP]}", "limit: {metric: leader_changes, at_most: 0}"]
    scenario, _ = parse(FILING + write_expectations(checks), "observed")
    findings = [build_verdict(expectation, CheckResult(HOLDS, "", 0)).finding for expectation in scenario.expect]
    assert findings == [UNTESTED, HOLDS]


@pytest.mark.slow
def test_eventually_is_not_judged_before_a_permanent_fault():
    assert_verdicts(
        SALE + "faults: [{id: cut, at: 10 s, partition: {isolate: US}}]\n",
        {
            "eventually: {converged: all}": "eventually.behind",
            "eventually: {converged: all}, after: cut starts": "eventually.behind",
            "eventually: {converged: all}, after: cut ends": "never-ended",
            "eventually: {converged: [EM, GB, JP]}": HOLDS,
            "eventually: {entry: filing}": HOLDS,
            "eventually: {entry: sale}": BROKEN,
            "eventually: {leader: any}": HOLDS,
        },
    )


@pytest.mark.slow
def test_what_was_over_before_the_window_is_not_tested():
    assert_verdicts(
        SALE + "faults: [{id: outage, at: 30 s, for: 10 s, crash: all}]\n",
        {
            "outcome: {step: sale, is: final}, after: outage ends": "before-window",
            "outcome: {step: sale, is: final}, after: outage starts, within: 20 s": "before-window",
            "outcome: {step: sale, is: refused}, after: outage ends": BROKEN,
            "outcome: {step: sale, is: final}, after: filing ends": HOLDS,
            "eventually: {entry: sale}, after: outage ends": "before-window",
            "eventually: {entry: sale}, after: sale ends": HOLDS,
            "eventually: {converged: all}, after: outage ends": HOLDS,
        },
    )


@pytest.mark.slow
def test_a_selected_office_needs_its_own_part_of_the_right():
    assert_verdicts(
        FILING,
        {
            "at_end: {right: nova, status: registered, at_offices: [US]}": "at_end.no-part",
            "at_end: {right: nova, status: registered, at_offices: [JP, US]}": "at_end.no-part",
            "at_end: {right: nova, pledgees: [], at_offices: [US]}": "at_end.no-part",
            "at_end: {right: nova, owner_in_law: Ann, at_offices: [US]}": "at_end.no-part",
            "at_end: {right: nova, holder_name: Ann, at_offices: [US]}": "at_end.no-part",
            "at_end: {right: nova, last_day: 2036-01-01, at_offices: [JP, US]}": "at_end.no-part",
            "at_end: {right: nova, status: registered, at_offices: [JP]}": HOLDS,
            "at_end: {right: nova, status: registered}": HOLDS,
            "at_end: {right: nova, owner: Ann, at_offices: [US]}": HOLDS,
        },
    )


@pytest.mark.slow
def test_nothing_holds_of_a_pending_licence():
    assert_verdicts(
        FILING + write_licence("Ann") + NO_QUORUM,
        {
            "owed: {by: Bob, to: Ann, exactly: 0 USD}": "owed.undecided",
            "legal_effect: {of: licence, not_in: [JP]}": "legal_effect.nobody-spoke",
            "confidential: {of: licence, read_by: []}": "confidential.nobody-else",
        },
    )


@pytest.mark.slow
def test_a_debt_of_zero_needs_an_account():
    assert_verdicts(
        FILING + write_licence("Cy"),
        {
            "owed: {by: Bob, to: Cy, exactly: 0 USD}": "owed.no-account",
            "owed: {by: Ann, to: US, exactly: 0 USD}": "owed.no-account",
        },
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("licensor", "proposer", "faults", "reason"),
    [("Ann", "JP", NO_QUORUM, "subject-pending"), ("Cy", "", "", "subject-refused")],
    ids=["pending", "refused"],
)
def test_every_kind_of_question_says_that_its_subject_is_pending_or_refused(licensor, proposer, faults, reason):
    text = FILING + write_licence(licensor)
    questions = ["owed: Bob", "confidential: licence", "noticed: licence"]
    if proposer:
        text += (
            f"  - {{id: motion, at: 25 s, propose: {{at_office: {proposer}, decision: expel-office, office: US}}}}\n"
        )
        questions += ["legal_effect: licence", "decision: motion", "power: motion"]
    result = simulate(f"{text}{faults}ask: [{', '.join(f'{{{question}}}' for question in questions)}]\n")

    facts = RunFacts(result)
    assert len(result.scenario.ask) == len(questions)
    for question in result.scenario.ask:
        reply = reply_to(facts, question)
        keys = {clause.key for clause in iter_clauses(reply.answer)}
        assert reason in keys, question
        assert "nothing-played" not in keys
        answer = localize_reply(question, reply).answer
        assert answer.in_language("zh") != answer.en
