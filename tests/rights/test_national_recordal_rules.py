"""Unrecorded exclusive licences in Japan and Korea, licences in Singapore, and the day from which a recordal counts."""

import pytest

import ipchain
from ipchain.report.answers.deciding_facts import find_notice_grounds
from ipchain.report.answers.later_assignees import judge_later_assignees
from ipchain.simulator.facts.run_facts import RunFacts

pytestmark = pytest.mark.slow

EXCLUSIVE = "license: {right: pump, at_office: GB, from: Alder, to: Cedar, territory: [GB, HERE], exclusive: yes}"
LICENCE = f"id: licence, {EXCLUSIVE}"
SALE = "id: sale, assign: {right: pump, at_office: HERE, from: Alder, to: Birch}"


def run_story(office, kind, *steps, settings=""):
    """Run the steps, a month apart from 1 March 2028, on a right that is in force in the UK and at the office."""
    text = f"""
ipchain: 1
title: A recordal
offices: [GB, HERE]
parties: [Alder, Birch, Cedar, Dogwood]
calendar: 2027-01-13
{settings}
steps:
  - register: {{right: pump, kind: {kind}, at_office: GB, owner: Alder, words: PUMP}}
  - extend: {{right: pump, at_office: GB, to: [HERE], route: direct}}
  - jump: 2028-02-01
"""
    if kind == "patent":
        text += "  - grant: {right: pump, at_office: GB}\n  - grant: {right: pump, at_office: HERE}\n"
    text += "".join(f"  - jump: 1 month\n  - {{{step}}}\n" for step in steps)
    return run_text(text.replace("HERE", office))


def run_text(text):
    result = ipchain.run(ipchain.load_text(text))
    result.assert_holds()
    return RunFacts(result._played)


def get_effect(run, step, office):
    (effect,) = (row for row in run.law.effects[step] if row.office == office)
    return effect


@pytest.mark.parametrize(
    ("office", "kind", "reason", "binding"),
    [
        ("JP", "patent", "binds-as-non-exclusive", "bound"),
        ("JP", "design", "binds-as-non-exclusive", "bound"),
        ("JP", "trade-mark", "valid-as-non-exclusive", "free"),
        ("KR", "patent", "valid-as-non-exclusive", "free"),
    ],
)
def test_an_unrecorded_exclusive_licence_binds_a_buyer_as_a_non_exclusive_one_would(office, kind, reason, binding):
    run = run_story(office, kind, LICENCE, SALE)

    effect = get_effect(run, "licence", office)
    (ruling,) = judge_later_assignees(run, run.steps["licence"], [effect])
    assert (effect.has_effect, effect.validity, effect.reason) == ("no", "between-parties", reason)
    assert ruling.binding == binding


@pytest.mark.parametrize(("signed", "binds"), [("2028-02-15", True), ("2028-03-15", False)])
def test_a_licence_that_is_refused_after_a_sale_binds_the_buyer_only_if_it_is_older(signed, binds):
    late_licence = LICENCE.replace("at_office: GB", f"at_office: JP, signed: {signed}")
    effect = get_effect(run_story("JP", "patent", SALE, late_licence), "licence", "JP")

    assert effect.has_effect == "no"
    assert (effect.reason == "binds-as-non-exclusive") is binds


def test_a_recorded_exclusive_licence_is_subject_only_to_an_earlier_unrecorded_one():
    rival = "id: rival, license: {right: pump, at_office: JP, from: Alder, to: Birch, territory: [JP], exclusive: yes}"
    earlier = run_story("JP", "patent", LICENCE, rival)
    later = run_story("JP", "patent", rival, LICENCE)

    assert get_effect(earlier, "licence", "JP").reason == "binds-as-non-exclusive"
    assert get_effect(earlier, "rival", "JP").reason == "licence-subject-to-rival"
    assert get_effect(later, "licence", "JP").reason == "licence-outranked"


def test_an_unrecorded_exclusive_licence_excludes_nobody_but_carries_a_sub_licence():
    run = run_story(
        "JP",
        "patent",
        LICENCE.replace("exclusive: yes", "exclusive: yes, sublicence: yes"),
        "id: sub, license: {right: pump, at_office: GB, from: Cedar, to: Dogwood, territory: [GB, JP]}",
        "id: rival, license: {right: pump, at_office: GB, from: Alder, to: Birch, territory: [GB, JP]}",
    )

    assert [get_effect(run, step, "JP").reason for step in ("sub", "rival")] == ["by-contract"] * 2


def test_singapore_has_one_rule_on_notice_for_licences_and_another_for_assignments():
    run = run_story("SG", "trade-mark", LICENCE, SALE)

    facts = [find_notice_grounds(run, "SG", run.steps[step]).stated_facts[0] for step in ("licence", "sale")]
    assert [fact.article for fact in facts] == ["Trade Marks Act 1998 s. 42(5)", "Trade Marks Act 1998 s. 39(3)"]


def test_an_assumed_rule_on_notice_also_replaces_that_for_licences():
    assumption = "assume: {SG: {registers.trade-mark.rank.knowledge_counts: no}}"
    run = run_story("SG", "trade-mark", LICENCE, SALE, settings=assumption)

    assert [fact.value for fact in find_notice_grounds(run, "SG", run.steps["licence"]).stated_facts] == [False]


@pytest.mark.parametrize(
    ("office", "licence_from", "sale_from"),
    [("BR", "2028-06-01", "2028-06-02"), ("SG", "2028-06-01", "2028-03-02"), ("MT", "2028-03-01", "2028-03-02")],
)
def test_a_recordal_that_takes_months_counts_from_the_day_that_the_law_names(office, licence_from, sale_from):
    text = """
ipchain: 1
title: A recordal
offices: {HERE: {recordal_time: 3 months}}
parties: [Alder, Birch, Cedar]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: HERE, owner: Alder, words: NOVA}}
  - {id: licence, at: 2028-03-01, license: {right: nova, at_office: HERE, from: Alder, to: Cedar, territory: [HERE]}}
  - {id: sale, at: 2028-03-02, assign: {right: nova, at_office: HERE, from: Alder, to: Birch, share: 50 %}}
ask: {legal_effect: {of: sale, as_of: 2028-04-01}}
"""
    result = ipchain.run(ipchain.load_text(text.replace("HERE", office)))
    run = RunFacts(result._played)

    assert [get_effect(run, step, office).since for step in ("licence", "sale")] == [licence_from, sale_from]
    assert result.answer.questions[0].value == {office: "in-effect" if sale_from < "2028-04-01" else "no-effect"}
