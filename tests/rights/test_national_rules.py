"""Rules that only some offices have: a bug in each breaks an invariant, because the second reading states it too."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import StepDecided
from ipchain.rights.dealings import interests
from ipchain.rights.legal_effects.ranking import RankingLaw
from ipchain.rights.office_law.law import KindLaw
from ipchain.rights.records import parts
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.mutants.mutant import edited

MARK = "register CN kind: trade-mark, owner: Ann, words: NOVA, nice_classes: [9]"
PATENT = "register {} kind: patent, owner: Ann"

STORIES = {
    "older-period": [f"2026-12-22 {MARK}", "2027-03-22 oppose CN by: Cy"],
    "shorter-period": [f"2027-01-11 {MARK}", "2027-03-12 oppose CN by: Cy => window-closed"],
    "term-after-opposition": [
        f"2027-07-20 {MARK}",
        "2027-09-01 oppose CN by: Cy",
        "2028-09-15 decide CN upheld: no",
        "2036-10-01 renew CN",
    ],
    "second-pledge": [
        f"2026-03-10 {PATENT.format('CN')}",
        "2027-01-15 pledge CN from: Ann, to: Bob",  # a pledge of the application is void, and bars no other
        "2028-06-13 grant CN",
        "2029-01-15 pledge CN from: Ann, to: Bob",
        "2029-06-15 pledge CN from: Ann, to: Cy, consent: [Bob] => already-pledged",
        "2029-07-16 discharge CN by: Bob",
        "2029-08-15 pledge CN from: Ann, to: Cy",
    ],
    "later-licensee": [
        f"2026-03-10 {PATENT.format('US')}",
        "2029-08-01 license US from: Ann, to: Cy, territory: [US]",
        "2029-10-01 assign US from: Ann, to: Bob, signed: 2029-01-15",
    ],
}

PLANTED_BUGS = {
    "the-reform-reaches-back": ("older-period", KindLaw.find_opposition_length, "if older_window else", "if 0 else"),
    "the-reform-is-missed": (
        "shorter-period",
        parts._compute_opposition_end,
        "length(published_on)",
        "length(date.min)",
    ),
    "the-decision-starts-the-term": ("term-after-opposition", parts.apply_event, "if is_backdated", "if False"),
    "consent-allows-a-second-pledge": ("second-pledge", interests.pledge, '== "barred"', "is None"),
    "the-licensee-is-protected": ("later-licensee", RankingLaw.cite_unprotected_licensee, "is False", "is True"),
}


def run_story(steps):
    """A step is `DAY VERB OFFICE DETAILS`, and may end in `=> reason`."""
    lines = [
        f"ipchain: 1\ntitle: Rules\nconsensus: hub\noffices: [{steps[0].split()[2]}]\nparties: [Ann, Bob, Cy]\nsteps:"
    ]
    for step in steps:
        day, verb, office, *details = step.partition(" => ")[0].split(" ", 3)
        lines.append(f"  - {{at: {day}, {verb}: {{right: nova, at_office: {office}, {''.join(details)}}}}}")
    lines.append("expect: [{always: register-rules}, {always: due-dates}]")
    scenario, problems = parse("\n".join(lines), "story")
    assert scenario is not None, [problem.message for problem in problems]
    return run(scenario)


def list_failed_checks(result):
    return [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("steps", STORIES.values(), ids=STORIES)
def test_both_readings_agree(steps):
    result = run_story(steps)
    reasons = [event.reason for _, event in result.trace.only(StepDecided) if event.reason]
    assert reasons == [step.partition(" => ")[2] for step in steps if " => " in step]
    assert list_failed_checks(result) == []


@pytest.mark.parametrize(("story", "function", "right", "wrong"), PLANTED_BUGS.values(), ids=PLANTED_BUGS)
def test_a_planted_bug_breaks_an_invariant(story, function, right, wrong, monkeypatch):
    edited(function, right, wrong)(monkeypatch)
    assert list_failed_checks(run_story(STORIES[story]))
