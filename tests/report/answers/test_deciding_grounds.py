"""`because` names what decides (notice, consent, a restoration) with its article, on one ledger as on several."""

import re

import pytest

import ipchain
from ipchain.scenario.files import find_shipped_folder
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

LICENCE = pattern("answer.act-licence")
PLEDGE = pattern("answer.act-pledge")


def run_case(name, *replacements):
    text = (find_shipped_folder("cases") / f"{name}.ipchain.yaml").read_text(encoding="utf-8")
    for old, new in replacements:
        assert old in text
        text = text.replace(old, new)
    return ipchain.run(ipchain.load_text(text))


def list_grounds(question):
    return [ground.en for ground in question.because]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("case", "fact", "citation"),
    [
        ("interests/em-second-buyer-knew", pattern("ask.had-notice", party="Umbra"), "(EUTMR Art. 27(1))"),
        (
            "interests/gb-second-buyer-unaware",
            pattern("ask.had-no-notice", party="Umbra"),
            "(Trade Marks Act 1994 s. 25(3))",
        ),
        ("interests/us-second-buyer-had-notice", pattern("ask.had-notice", party="Umbra"), "(35 U.S.C. § 261)"),
        (
            "interests/em-buyer-knew-of-licence",
            pattern("ask.had-notice", party="Borealis", act=LICENCE),
            "(EUTMR Art. 27(1))",
        ),
        ("interests/ch-two-pledges", pattern("ask.had-no-notice", party="Umbra", act=PLEDGE), "19(2))"),
        (
            "interests/stale-licensor-em",
            pattern("ask.had-no-notice", party="Borealis", act=LICENCE),
            "(EUTMR Art. 27(1))",
        ),
        ("interests/fr-co-owner", pattern("ask.consented", parties="Lumen"), "(CPI Art. L. 613-29(d))"),
        ("interests/kr-surrender-licensed", pattern("ask.consented", parties="Vesta"), "(Trademark Act Art. 102(1))"),
        ("interests/madrid-buyer-not-entitled", pattern("clauses.entitlement"), "Madrid Protocol Arts. 2(1), 9"),
        (
            "restoration/us-patent-restored",
            pattern("ask.right-restored", office="USPTO", day="9 June 2037"),
            "(37 C.F.R. § 1.378)",
        ),
        (
            "routes/madrid-five-years",
            pattern("ask.outlives-basic-mark", day="10 March 2031"),
            "(Madrid Protocol Art. 6(3))",
        ),
        (
            "routes/madrid-basic-mark-loses-a-class",
            pattern("ask.classes-lost-with-basic-mark"),
            "(Madrid Protocol Art. 6(3))",
        ),
        (
            "routes/us-transformation-after-expiry",
            pattern("clauses.transformation"),
            "(Madrid Protocol Art. 9quinquies)",
        ),
    ],
)
def test_the_deciding_fact_is_named_with_its_article(case, fact, citation):
    grounds = list_grounds(run_case(case).answer.questions[0])
    assert any(fact.search(ground) and citation in ground for ground in grounds), grounds


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("case", "replacements"),
    [
        ("us-first-buyer-in-time", ()),
        ("de-first-contract-wins", ()),
        ("us-first-buyer-in-time", [("to: umbra}", "to: umbra, notice_of: first}")]),
    ],
)
def test_notice_is_not_named_where_it_makes_no_difference(case, replacements):
    grounds = list_grounds(run_case(f"interests/{case}", *replacements).answer.questions[0])
    assert grounds
    assert not any(re.search("notice|knew of|know of", ground) for ground in grounds), grounds


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("case", "change", "finding", "words"),
    [
        ("em-second-buyer-knew", "second.notice_of", "decides", "Had Umbra not known of"),
        ("gb-second-buyer-unaware", "second.notice_of=first", "decides", "Had Umbra known of"),
        ("de-first-contract-wins", "second.notice_of=first", "same", "Had Umbra known of"),
    ],
)
def test_the_search_for_causes_adds_and_removes_notice(case, change, finding, words):
    causes = {cause.change: cause for cause in run_case(f"interests/{case}").ask("owner", "nova", why=True).but_for}
    assert causes[change].finding == finding
    assert causes[change].said.en.startswith(words)


def test_a_consent_is_told_apart_from_the_refused_attempt_without_it():
    grounds = list_grounds(run_case("interests/kr-surrender-licensed").answer.questions[0])
    (consent,) = (ground for ground in grounds if pattern("ask.consented").search(ground))
    assert "was refused" in grounds[0]
    assert pattern("ask.consented", day="1 March 2027").search(consent)


def test_a_licence_that_loses_to_a_buyer_cites_no_rule_of_the_model():
    answer = run_case("interests/stale-licensor-em").answer
    line = answer.steps[-1].became.en
    assert "EUTMR Art. 27(1)" in line
    texts = (line, *list_grounds(answer.questions[0]))
    assert not any(wording("answer.rule-of-the-model") in text for text in texts)


def test_a_restored_priority_is_explained_by_its_restoration():
    grounds = list_grounds(run_case("restoration/ep-priority-restored").ask("priority_date", "drill-ep"))
    assert pattern("ask.priority-restored", office="EPO", day="15 March 2027").search(grounds[0])
    assert "(EPC Rule 136(1))" in grounds[0]
    assert not any(pattern("clauses.priority").search(ground) for ground in grounds)


STORY = """\
ipchain: 1
title: Refused abroad
calendar: 2026-01-13
offices: [DE, CH, NO, {office}, SG, MA]
parties: {{ann: {{name: Ann, home: DE}}, bob: {{name: Bob, home: DE}}}}
steps:
{steps}
"""
LINKED = """\
ledgers: {{west: {{offices: [DE, CH, NO]}}, east: {{offices: [{office}, SG, MA]}}}}
links: [{{between: [west, east]}}]
"""
EARLIER_MARK = """\
  - register: {right: old, kind: trade-mark, at_office: JP, owner: bob, words: NOVA, nice_classes: [9]}
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: ann, words: NOVA, nice_classes: [9]}
  - {id: refused, extend: {right: nova, at_office: DE, to: [JP]}}"""
LATE_PHASE = """\
  - register: {right: pump, kind: patent, at_office: DE, owner: ann}
  - jump: 2028-08-01
  - {id: refused, extend: {right: pump, at_office: DE, to: [US, NO]}}"""


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("office", "steps", "citation"),
    [
        ("JP", EARLIER_MARK, "(Trademark Act Art. 15)"),
        ("US", LATE_PHASE, "PCT Art. 22"),
    ],
)
def test_a_refusal_on_a_linked_ledger_cites_the_same_rule_as_on_one(office, steps, citation):
    story = STORY.format(office=office, steps=steps)
    on_one, on_two = (
        [rule.en for rule in ipchain.run(ipchain.load_text(text)).answer.steps[-1].rules]
        for text in (story, story + LINKED.format(office=office))
    )
    assert citation in on_one[0]
    assert on_two == on_one


MOVE = EARLIER_MARK.replace("extend:", "move:").replace("to: [JP]", "to_office: JP")
RECOGNITION = """\
  - register: {right: pump, kind: patent, at_office: CH, owner: ann}
  - extend: {right: pump, at_office: CH, to: [JP]}
  - {id: licence, license: {right: pump, at_office: CH, from: ann, to: bob, territory: [JP]}}
  - recognise: {entry_of: licence, at_office: JP}"""


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("steps", "citation"), [(MOVE, "Trademark Act Art. 15"), (RECOGNITION, "Patent Act Arts. 27")])
def test_a_refused_move_or_recognition_cites_the_law_of_the_receiver(steps, citation):
    story = STORY.format(office="JP", steps=steps) + LINKED.format(office="JP")
    assert citation in ipchain.run(ipchain.load_text(story)).answer.steps[-1].became.en


def test_a_refused_designation_has_the_reason_of_the_designated_office():
    (statement,) = run_case("periods/ca-madrid-refusal-in-time").answer.statements
    refusal = pattern(
        "ask.full-no-because", fails=pattern("ask.fails-did-extend"), why=pattern("law-refusals.earlier-mark")
    )
    assert refusal.match(statement.answer.en)
