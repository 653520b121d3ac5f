"""The second reading finds planted faults in restoration, priority, entitlement and terms, in stories that hold."""

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.maintenance import restoration
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import KindLaw, OfficeLaw
from ipchain.rights.records.right import Right
from ipchain.rights.replica import executor, rule_queries
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

STORY = """\
ipchain: 1
title: A story
calendar: {calendar}
consensus: hub
offices: [DE, EM, GB, US]
parties: {{ann: {{name: Ann, home: DE}}, vic: {{name: Vic, home: VE}}}}
expect: [{{id: due-dates, always: due-dates}}]
steps:
"""


def filed(office, kind="trade-mark", right="m", more="words: ALPHA"):
    return f"register: {{right: {right}, kind: {kind}, at_office: {office}, owner: ann, {more}}}"


def act(verb, office, more="", right="m"):
    return f"{verb}: {{right: {right}, at_office: {office}, {more}}}"


def any_day(patch):
    patch.setattr(restoration, "_check_time_limit", lambda *_: None)


def never_expires(patch):
    restored = restoration._reinstate_part
    patch.setattr(
        restoration, "_reinstate_part", lambda *about: replace(restored(*about), expires_on=None, grace_until=None)
    )


def without(clause):
    has = OfficeLaw.has
    return lambda patch: patch.setattr(OfficeLaw, "has", lambda law, one: one is not clause and has(law, one))


def unread(field):
    def misread(entry, read=executor.parse_entry):
        parsed = read(entry)
        has_field = hasattr(parsed.action, field)
        return replace(parsed, action=replace(parsed.action, **{field: ()})) if has_field else parsed

    return lambda patch: patch.setattr(executor, "parse_entry", misread)


CLAIM = "words: ALPHA, priority_of: m"
PLANTED = {
    "restored eight years late": (any_day, "restoration-too-late", filed("GB"), "jump: 19 years", act("restore", "GB")),
    "restored for ever": (
        never_expires, "the status", filed("GB"), "jump: 129 months", act("restore", "GB"), "jump: 30 years",
    ),
    "priority restored late": (
        any_day, "restoration-too-late",
        filed("DE", "patent"), "jump: 15 months", filed("GB", "patent", "n", CLAIM), act("restore", "GB", right="n"),
    ),
    "lapse from the last day": (
        lambda patch: patch.setattr(Right, "find_end_date", lambda _, part: part.status_history[-1].since),
        "the last day",
        filed("GB", "patent", more="fees: played"), act("grant", "GB"), "jump: 6 years",
    ),
    "published at once": (
        unread("awaits"), "nothing-to-advertise", filed("EM"), "jump: 1 year", act("advertise", "EM"),
    ),
    "registered at once": (unread("awaits"), "its time limits", filed("DE"), "jump: 1 year", act("grant", "DE")),
    "priority of a second application": (
        without(clauses.FIRST_APPLICATION), "priority-not-first",
        filed("GB", "patent", "old"), "jump: 2 years", filed("DE", "patent"), filed("US", "patent", "n", CLAIM),
    ),
    "priority of one that replaces a claimed one": (
        lambda patch: patch.setattr(rule_queries.RuleQueries, "has_given_priority", lambda *_: False),
        "priority-not-first",
        filed("DE", "patent", "old"), filed("GB", "patent", "other", "words: BETA, priority_of: old"),
        act("refuse", "DE", right="old"), "jump: 1 month", filed("DE", "patent"), filed("US", "patent", "n", CLAIM),
    ),
    "sold to an outsider": (
        unread("homes"), "not-entitled",
        filed("DE"), act("extend", "DE", "to: [GB]"), act("assign", "DE", "from: ann, to: vic"),
    ),
    "a basic design": (
        without(clauses.NO_BASIC_DESIGN), "the status",
        filed("GB", "design"), "jump: 2 days", act("extend", "GB", "to: [EM]"),
        f"{{received_on: 2026-01-14, {act('surrender', 'GB')}}}",
    ),
    "today's term for an old design": (
        lambda patch: patch.setattr(KindLaw, "apply_transitional_law", lambda law, *_: law), "the last day",
        filed("US", "design"),
    ),
}  # fmt: skip


def alarms(steps, calendar):
    scenario, problems = parse(STORY.format(calendar=calendar) + "".join(f"  - {one}\n" for one in steps), "story")
    assert scenario is not None, problems
    verdicts = [one for one in run(scenario, measured=False).verdicts if one.id in {"due-dates", "register-rules"}]
    assert Finding.NOT_TESTED not in {one.finding for one in verdicts}
    return " ".join(one.observed for one in verdicts if one.finding is Finding.DOES_NOT_HOLD)


@pytest.mark.sampled(8)
@pytest.mark.parametrize("fault", PLANTED)
def test_a_planted_fault_is_found(fault, monkeypatch):
    plant, said, *steps = PLANTED[fault]
    calendar = "2012-01-10" if "old design" in fault else "2026-01-13"
    assert alarms(steps, calendar) == ""
    plant(monkeypatch)
    assert said in alarms(steps, calendar)


def test_a_design_that_expired_keeps_its_last_day_when_another_office_has_found_it_invalid():
    attack = act("challenge", "DE", "by: vic, ground: invalidity")
    steps = (filed("DE", "design"), act("extend", "DE", "to: [GB], route: direct"), attack)
    assert alarms((*steps, act("decide", "DE", "upheld: yes"), "jump: 7 years"), "2026-01-13") == ""
