"""Every refusal names its rule, and its day where one decides."""

import html
import json
import re
from datetime import date

import pytest

import ipchain
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, day_before, find_earliest_start
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.office_law.reasons import CLAUSE_BY_REASON
from ipchain.sentences.catalogue import LANGUAGES, find_template
from tests.support.rights.office_stories import PATENT, claiming, law_without, text_of
from tests.support.rights.rights_stories import act, filed
from tests.support.wording.sentences import pattern, with_grounds, wording

CLAUSES = [one for one in vars(clauses).values() if isinstance(one, clauses.Clause)]


def test_every_clause_has_a_name_of_its_own_an_edition_and_its_words():
    assert len({one.name for one in CLAUSES}) == len(CLAUSES)
    # The open edition may have no clause yet.
    assert {one.first_edition for one in CLAUSES} | {clauses.NEWEST_EDITION} == set(clauses.EDITIONS)
    assert [
        one.name for one in CLAUSES for language in LANGUAGES if not find_template(language, "clauses", one.name)
    ] == []
    assert all(one in CLAUSES for one in CLAUSE_BY_REASON.values())


@pytest.mark.parametrize("length", [Term(months=6), Term(years=1), Term(days=30)])
def test_the_first_day_of_a_window_is_the_first_from_which_its_length_reaches_the_end(length):
    for end in map(date.fromordinal, range(date(2027, 12, 1).toordinal(), date(2029, 4, 1).toordinal())):
        opens = find_earliest_start(end, length)
        assert add_term(day_before(opens), length) < end <= add_term(opens, length)


def last_line(offices, steps, language="en", **other):
    result = ipchain.run(ipchain.load_text(text_of(offices, steps, **other)), keep_messages=False)
    return result.answer.steps[-1].became.in_language(language)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offices", "steps", "said"),
    [
        (
            "GB",
            [filed("GB"), "jump: 2036-10-15", act("renew", office="GB")],
            ["Trade Marks Act 1994 ss. 42(1), 43(3)", "deadline: 14 July 2036"],  # the 13th is a Sunday
        ),
        ("GB", [filed("GB"), "jump: 2030-01-15", act("renew", office="GB")], ["earliest date: 13 July 2035"]),
        (
            "GB",
            [filed("GB"), "jump: 2037-01-15", act("assign", "from: a, to: b", "GB")],
            [
                wording("law-statements.protection-term", value="10 years"),
                "s. 42(1)",
                wording("answer.right-last-day", day="13 January 2036"),
            ],
        ),
        (
            "GB",
            [PATENT, act("grant", office="GB"), "jump: 2030-09-03", act("pay", "for: annual-fee", "GB")],
            [wording("answer.last-day", day="31 July 2030")],
        ),
        (
            "EM",
            [filed("EM"), "jump: 2026-06-02", act("oppose", "by: b", "EM")],
            ["Art. 46", wording("answer.last-day", day="13 April 2026")],
        ),
        (
            "EM",
            [filed("EM"), "jump: 2028-01-11", act("challenge", "by: b, ground: non-use", "EM")],
            ["Art. 58", wording("answer.first-day", day="15 April 2031")],
        ),
        (
            "DE, EM",
            [filed(), "jump: 2026-08-04", claiming("m")],
            ["Paris Convention Art. 4", wording("answer.last-day", day="13 July 2026")],
        ),
        (
            "DE, US",
            [filed(kind="patent"), "jump: 2029-01-09", act("extend", "to: [US]")],
            ["PCT Art. 22", wording("answer.last-day", day="13 July 2028")],
        ),
        (
            "DE, US, EP",
            [filed(kind="patent"), "jump: 2028-08-01", act("extend", "to: [US, EP]")],
            ["refused by USPTO", "PCT Art. 22", wording("answer.last-day", day="13 July 2028")],
        ),
        (
            "DE, CH",
            [filed(), act("extend", "to: [CH]"), act("surrender"), act("assign", "from: a, to: b", "CH")],
            ["Madrid Protocol Art. 6(3)"],
        ),
        (
            "DE",
            [filed(), act("assign", "from: b, to: v")],
            [wording("clauses.title"), wording("answer.rule-of-the-model")],
        ),
    ],
)
def test_a_refusal_tells_its_rule_its_article_and_its_day(offices, steps, said):
    line = last_line(offices, steps)
    assert [one for one in said if one not in line] == [], line


@pytest.mark.slow
def test_the_grounds_are_told_in_chinese_too():
    line = last_line("GB", [filed("GB"), "jump: 2036-10-15", act("renew", office="GB")], "zh")
    assert re.search(r"规则.*ss. 42\(1\), 43.*2036", line), line


@pytest.mark.slow
@pytest.mark.parametrize("key", ["term", "grace"])
@pytest.mark.parametrize("confidence", ["verified", "unverified"])
def test_a_last_day_is_unverified_if_any_fact_that_it_read_is(key, confidence):
    value = {"term": "10 years", "grace": "6 months"}[key]
    fact = {f"registers.trade-mark.protection.{key}": [value, "Invented", "2026-01-01", confidence, ""]}
    steps = [filed("GB"), "jump: 2036-10-15", act("renew", office="GB")]
    text = text_of("GB", steps, law=f"{clauses.NEWEST_EDITION} {json.dumps({'GB': fact})}")
    answer = ipchain.run(ipchain.load_text(text), keep_messages=False).answer
    ground = next(one.en for one in answer.questions[0].because if "14 July 2036" in one.en and "grace" in one.en)
    assert ("UK law (legal basis unverified)" in ground) == (confidence == "unverified"), ground
    assert ("UKIPO (legal basis unverified)" in with_grounds(answer)) == (confidence == "unverified")
    assert wording("law-refusals.life-cycle-renew", right="ALPHA", last="14 July 2036") in with_grounds(answer)


@pytest.mark.slow
def test_an_end_whose_day_is_unknown_says_so():
    law = law_without("GB", "registers.patent.duties.annual-fee.counts_from")
    text = text_of("GB", [PATENT, act("grant", office="GB"), "jump: 2031-03-03"], law=law)
    answer = ipchain.run(ipchain.load_text(text), keep_messages=False).answer
    assert pattern("answer.at-the-latest").search(answer.text("en"))


@pytest.mark.slow
def test_a_restored_priority_is_not_told_as_lost_and_a_late_restoration_has_its_page():
    steps = [filed("GB", kind="patent"), "jump: 2027-02-12", claiming("m", "US", kind="patent")]
    steps += [act("restore", office="US", right="n")] * 2
    result = ipchain.run(ipchain.load_text(text_of("GB, US", steps)), keep_messages=False)
    assert "restored later" in result.answer.steps[2].became.en
    assert not re.search("(?i)without priority|priority is lost|lost its priority", with_grounds(result.answer))
    assert wording("clauses.restoration") in html.unescape(result.report().html)
