"""Sentences say only what the run shows. The files in `answers/` are stories that once got a wrong one."""

import ast
import json
import re
from collections import Counter
from functools import cache
from pathlib import Path

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.problems import ScenarioError
from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.replies import reply_to
from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.records.ruling import Refused
from ipchain.scenario.checking.left_out import LAW_SIMPLIFICATIONS, describe_law_simplifications
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import examine, load, parse
from ipchain.scenario.loading.questions import build_question
from ipchain.scenario.loading.stored import load_stored
from ipchain.scenario.sections.questions import QUESTION_SLOTS
from ipchain.sentences.catalogue import load_section
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers import answer_model, answer_reader, legal_model
from tests.support.answers.drawn_stories import played, story_of
from tests.support.answers.legal_properties import (
    MISTAKES,
    WRONG_ANSWERS,
    WRONG_WORDS,
    falsehoods_in,
    falsehoods_of,
    finds,
)
from tests.support.wording.sentences import pattern, wording

FOLDER = Path(__file__).with_name("stories")
FOUND_BY = {
    1: ("settles", "holder_name", "outcome", "always", "noticed", "as-of-ignored", "day-misprinted"),
    2: ("no-for-yes-in-chinese", "licensees", "portfolio"),
    3: ("confidential",),
    4: ("legal_effect",),
    5: ("status", "priority_date"),
    7: ("decision", "power"),
    8: ("metric",),
    12: ("owed",),
    30: ("owner",),
}
"""The first seed that finds each planted mistake, as `legal_sentences.py --planted` prints it."""
SEEDS = (*range(1, 9), 37, 39, 62, 64, 74, 75, 282, 303, 492, 1166)
"""Those after 8 each found a mistake, in an answer or in the model."""


def path_of(name):
    return str(FOLDER / f"{name}.ipchain.yaml")


@cache
def result_of(name):
    return run(load(path_of(name)))


def answer_to(result):
    assert list(falsehoods_in(result, Counter())) == []
    return build_answer(RunFacts(result))


def reply(result, **question):
    return reply_to(RunFacts(result), build_question(question, result.scenario))


def all_of(answer):
    """Everything that is printed."""
    grounds = (ground for one in answer.questions for ground in one.because)
    lines = (text for line in answer.steps for text in (line.became, *line.rules))
    return " ".join(one.en for one in (*answer.sentences, *grounds, *answer.remarks, *lines, *answer.left_out))


def lines_of(answer):
    return {line.step: line.became.en for line in answer.steps}


def story(*steps, **more):
    """Ann's mark at EUIPO, and then these steps."""
    filing = {
        "right": "nova",
        "kind": "trade-mark",
        "at_office": "EM",
        "owner": "ann",
        "words": "NOVA",
        "nice_classes": [9, 25],
    }
    return {
        "title": "Is it so?",
        "offices": ["EM", "DE", "CN", "IB"],
        "parties": {one: {"name": one.title(), "home": "EM"} for one in ("ann", "bob", "cem")},
        "duration": "1 min",
        "steps": [{"id": "file", "at": "2 s", "register": filing}, *steps],
        **more,
    }


def act(name, verb, at_office="EM", **details):
    return {
        "id": name,
        verb: {"right": "nova", "at_office": at_office, **{key.rstrip("_"): one for key, one in details.items()}},
    }


def licence(name="licence", from_="ann", to="bob", **details):
    return act(name, "license", from_=from_, to=to, **{"territory": ["EM"], **details})


def sale(name="sale", from_="ann", to="bob", **details):
    return act(name, "assign", from_=from_, to=to, **details)


def filing(name="later", at_office="CN", owner="ann", words="NOVA", kind="trade-mark", **details):
    details = {"right": name, "kind": kind, "at_office": at_office, "owner": owner, "words": words, **details}
    return {"id": name, "register": details}


# ---- drawn stories -------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(29)
@pytest.mark.parametrize(
    "seed",
    [
        *SEEDS,
        pytest.param(5221, id="a thief sells while the office is down"),
        pytest.param(5518, id="a pledge is recorded at WIPO"),
        pytest.param(5775, id="a right is sold while a designation is unanswered"),
        pytest.param(6189, id="an office stops before it has divided its part"),
        pytest.param(6662, id="two marks have the same owners in another order"),
        pytest.param(70007, id="a bare no rests on an unverified rule"),
    ],
)
def test_the_model_contradicts_no_claim_on_a_drawn_story(seed):
    seen = Counter()
    assert list(falsehoods_of(seed, seen)) == []
    assert seen["judged", "outcome"]


def test_every_legal_key_has_a_check():
    assert legal_model.CHECKS.keys() == load_section("en", "law").keys()


@pytest.mark.slow
@pytest.mark.parametrize("module", [legal_model, answer_model, answer_reader], ids=lambda module: module.__name__)
def test_the_model_imports_neither_rules_nor_reports(module):
    tree = ast.parse(Path(module.__file__).read_text(encoding="utf-8"))
    names = {node.module for node in ast.walk(tree) if isinstance(node, ast.ImportFrom)}
    assert {name for name in names if name.startswith("ipchain")} <= {"ipchain.sentences.sentence"}


def test_every_kind_of_question_has_a_judge_and_a_planted_mistake():
    assert answer_model.JUDGES.keys() == WRONG_ANSWERS.keys() == QUESTION_SLOTS.keys()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(18, "owed")
@pytest.mark.parametrize("name", WRONG_ANSWERS | WRONG_WORDS)
def test_a_planted_mistake_in_an_answer_is_found(name):
    (seed,) = (seed for seed, names in FOUND_BY.items() if name in names)
    with (WRONG_ANSWERS | WRONG_WORDS)[name]():
        assert finds(name, seed)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("name", MISTAKES)
def test_a_planted_mistake_is_found(name):
    shown_by = {"stale-answer": "stale-certificate-valid", "effect-at-wipo": "central-attack", "no-day": "unfreeze"}
    result = result_of(shown_by.get(name, name))
    with MISTAKES[name]():
        assert list(falsehoods_in(result, Counter()))


# ---- the stories that got a wrong answer ---------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("name", "said"),
    [
        (
            "licence-after-its-term",
            pattern(
                "law-effects.licence-ended",
                act=wording("law-effects.the-license"),
                places="the EU",
                on="1 January 2027",
            ),
        ),
        ("licence-of-expired-mark", pattern("law-effects.ended-with-right", places="the EU")),
        ("forged-sale-has-effect", pattern("law-effects.signed-by-thief")),
    ],
)
def test_what_has_ended_or_was_forged_has_no_effect(name, said):
    result = result_of(name)
    answer = answer_to(result)
    (step,) = (one.id for one in result.scenario.steps if one.verb in {"assign", "license"})
    assert said.search(answer.law.en)
    assert reply(result, legal_effect=step).value == {"EM": "contested" if "forged" in name else "ended"}
    (shown,) = collect_run_data(result).legal.acts
    assert shown.effective_offices == ()


@pytest.mark.slow
def test_designations_fall_with_the_basic_mark_and_wipo_has_no_territory():
    result = result_of("central-attack")
    answer = answer_to(result)
    assert result.finding is Finding.DOES_NOT_HOLD
    (asked,) = answer.questions
    assert asked.value == {office: {"is": "no", "day": "2026-01-01", "classes": []} for office in ("DE", "JP", "AU")}
    ground = wording("clauses.dependency")
    assert any(ground[1:] in one.en and "Art. 6(3)" in one.en for one in asked.because)
    assert wording("law.line-fall", count=2, places="Japan and Australia") in lines_of(answer)["cancel"]
    assert "WIPO" not in answer.law.en


@pytest.mark.slow
def test_the_register_of_a_stopped_office_is_read_from_the_longest_copy():
    result = result_of("no-filing-was-entered")
    answer_to(result)
    assert reply(result, status="lamp").value["JP"]["is"] == "yes"


@pytest.mark.slow
def test_a_certificate_and_a_query_say_what_they_show_and_that_the_office_was_behind():
    result = result_of("stale-certificate-valid")
    lines, shown = lines_of(answer_to(result)), render_run_page(collect_run_data(result), "en").decode()
    behind = wording("law.asked-behind", office="CNIPA", count=1)
    assert lines["cert"].startswith(f"{wording('law.asked-issued', owners='Aurora')}; {behind}")
    assert pattern("law.asked-outdated", day="1 January 2026").match(lines["v"])
    owner = wording("law.asked-owner", owners="Aurora")
    state = wording("law.asked-state", state="published", offices="EUIPO")
    assert lines["q"].startswith(wording("answer.line-answered", reply=f"{owner}; {state}; {behind}"))
    assert [line for line in (lines["cert"], lines["v"], lines["q"]) if line not in shown] == []


@pytest.mark.slow
def test_two_ledgers_with_two_owners_say_so_whatever_is_asked():
    result = result_of("two-owners-two-ledgers")
    answer, owner = answer_to(result), reply(result, owner=result.scenario.steps[0].right)
    europe = wording("law.owner-on", owners="Volga Trading", ledger="europe")
    east = wording("law.owner-on", owners="Aurora Foods", ledger="east")
    disagreement = pattern("law.ledgers-disagree", right="AURORA", owners=f"{europe} and {east}")
    told = all_of(answer)
    assert disagreement.search(told)
    assert disagreement.search(owner.grounds[0])
    assert {one for title in owner.value.values() for one in title["in_law"].values()} == {"contested"}
    exclusive_licence = wording("answer.act-exclusive-licence", right="AURORA", to="Carpathia")
    from_seller = wording("answer.crossed-from-seller", act=exclusive_licence, party="Aurora Foods")
    assert wording("answer.crossed-entered", office="Rospatent", act=from_seller) in told
    licence = wording("answer.act-licence", right="AURORA", to="Carpathia")
    from_buyer = wording("answer.crossed-from-buyer", act=licence, party="Volga Trading")
    assert wording("answer.crossed-refused", office="Rospatent", act=from_buyer) in told
    assert "contested" in lines_of(answer)["lic"]


@pytest.mark.slow
def test_no_title_gets_a_yes():
    question, said = (one.en for one in answer_to(result_of("yes-after-new-title")).sentences)
    assert (question[:8], said[:15]) == ("Who owns", "Birch Interiors")


@pytest.mark.slow
def test_a_liar_without_an_occasion_proves_nothing():
    result = result_of("yes-though-nobody-lied")
    answer = build_answer(RunFacts(result))
    assert result.finding is Finding.NOT_TESTED
    assert answer.law.en.startswith("The 3 honest offices")
    assert pattern("observed.strikes.never-led", offices="QX").search(answer.sentences[-1].en)


@pytest.mark.slow
def test_a_frozen_mark_is_sold_after_unfreeze():
    result = result_of("unfreeze")
    assert result.ok
    answer_to(result)
    right = result.scenario.steps[0].right
    told = reply(result, owner=right)
    assert told.answer.startswith("Buyer Ltd")
    assert all(owners == told.value[right]["record"] for owners in told.value[right]["in_law"].values())
    assert told.value[right]["in_law"]


@pytest.mark.slow
def test_upheld_without_an_opposition_gets_advice_and_the_answer_says_that_the_patent_ended():
    assert [one.code for one in examine(path_of("upheld-ends-patent"))[1]] == ["W640"]
    (asked,) = answer_to(result_of("upheld-ends-patent")).questions
    status = pattern("ask.full-never-in-force-by", subject="the patent", end="refused", state="discontinued")
    assert pattern("ask.verdict", verdict="no", what=status).match(asked.answer.en)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("office", "later"),
    [
        ("EM", [sale(at_office="IB", to="cem", territory=["DE"]), {"jump": "11 years"}]),
        ("GB", [act("end", "surrender", "GB", consent=["bob"]), sale(to="cem", part_of=[9])]),
    ],
)
def test_a_division_keeps_no_act_alive_at_an_office_where_it_has_no_part(office, later):
    steps = act("abroad", "extend", to=["IB", "DE", "GB"]), licence(territory=[office]), *later
    expect = [{"at_end": {"right": "nova/2", "owner": "cem"}}]
    result = played(story(*steps, offices=["EM", "DE", "GB", "IB"], expect=expect))

    answer_to(result)
    assert reply(result, legal_effect="licence").value == {office: "ended"}
    assert [one.has_effect for one in legal_model.Model(result).of("EffectShown") if one.act == "licence"] == ["no"]


# ---- what drawn stories seldom reach -------------------------------------------------------------


TOO_LATE = wording("reasons.priority-too-late").lower().removesuffix(".")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("steps", "step", "said"),
    [
        (
            [licence(part_of=[9]), {"jump": "1 year"}, act("less", "surrender", part_of=[9], consent=["bob"])],
            "licence",
            wording("law.line-right-ended", places="the EU", day="31 December 2026"),
        ),
        (
            [{"jump": "7 months"}, filing(priority_of="nova")],
            "later",
            wording("law.line-priority-lost", reason=TOO_LATE, day="1 August 2026"),
        ),
        (
            [filing("rival", owner="bob", nice_classes=[9]), act("abroad", "extend", to=["CN"])],
            "abroad",
            wording("law.line-classes-lost", count=1, classes=9, office="CNIPA"),
        ),
        (
            [act("pledge", "pledge", from_="ann", to="bob"), {"jump": "1 year"}, act("paid", "discharge", by="bob")],
            "pledge",
            wording("law.line-act-ended", places="the EU", day="31 December 2026"),
        ),
        (
            [
                act("abroad", "extend", to=["DE"]),
                {"jump": "1 year"},
                sale(),
                sale("first", to="cem", signed="2026-06-01"),
            ],
            "first",
            "; ".join(
                [
                    wording("law.line-claim"),
                    wording(
                        "answer.rule",
                        words=wording("law-statements.transfer-effect", value=wording("law-values.effect-third_party")),
                        sources="EUTMR Art. 27(1)",
                    ),
                    wording("law.line-effect-yes", places="Germany"),
                ]
            ),
        ),
    ],
)
def test_a_step_line_tells_what_the_law_made_of_the_step(steps, step, said):
    assert said in lines_of(answer_to(played(story(*steps))))[step]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("steps", "said"),
    [
        (
            [act("one", "oppose", by="bob"), act("two", "oppose", by="cem")],
            pattern(
                "law.challenge-pending",
                challenge=pattern("answer.challenge-of-opposition", party="Bob", right="NOVA", office="EUIPO"),
            ),
        ),
        ([{"jump": "1 year"}, act("late", "oppose", by="bob")], pattern("answer.last-day", day="1 April 2026")),
        ([{"jump": "10 years"}, act("again", "renew")], re.compile("until 1 January 2046")),
        (
            [
                filing(),
                {"jump": "7 years"},
                act("late", "challenge", "CN", right="later", by="bob", ground="invalidity"),
            ],
            pattern("answer.absolute-open", office="CNIPA"),
        ),
        ([{"jump": "121 months"}], pattern("law.term-in-grace", day="1 January 2036", last="1 July 2036")),
        ([{"jump": "11 years"}], pattern("law.term-not-renewed", day="1 January 2036", last="1 July 2036")),
        (
            [
                {"jump": "1 month"},
                filing("rival", owner="bob", nice_classes=[9]),
                filing(priority_of="nova", nice_classes=[9]),
            ],
            pattern("ask.full-from-day-counts", day="1 January 2026", where=" in China"),
        ),
        (
            [
                {"jump": "1 year"},
                licence(),
                {"jump": "6 years"},
                act("attack", "challenge", by="cem", ground="non-use"),
                {"jump": "1 year"},
                act("verdict", "decide", upheld=True),
            ],
            pattern("law.line-right-ended", places="the EU", day="31 December 2032"),
        ),
        ([{"jump": "11 years"}, act("late", "renew")], pattern("answer.last-day", day="1 July 2036")),
        (
            [
                filing(at_office="DE", kind="patent"),
                {"jump": "4 years"},
                act("late", "extend", "DE", right="later", to=["CN"]),
            ],
            pattern("answer.last-day", day="1 September 2028"),
        ),
        (
            [licence(), {"jump": "11 years"}],
            pattern("law-effects.ended-with-right", places="the EU", on="2 January 2036"),
        ),
        (
            [
                act("abroad", "extend", to=["CN"]),
                {"jump": "1 year"},
                act("end", "surrender"),
                filing(transforms="nova"),
            ],
            pattern(
                "ask.full-from-day-kept", day="1 January 2026", where=" in China", kept=wording("ask.kept-registration")
            ),
        ),
    ],
)
def test_an_answer_names_the_days_that_decided_it(steps, said):
    told = all_of(answer_to(played(story(*steps))))
    assert said.search(told)
    assert "holidays" not in told


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("day", "is_marked"), [("88 days", False), ("91 days", True)])
@pytest.mark.parametrize("confidence", ["verified", "unverified"])
def test_a_step_that_only_an_unverified_weekend_keeps_in_time_is_marked(day, is_marked, confidence):
    """The three months from 2 February 2026 end on a Saturday."""
    fact = json.dumps({"EM": {"calendar.weekend": ["saturday and sunday", "Invented", "2026-01-01", confidence, ""]}})
    steps = {"jump": day}, act("attack", "oppose", by="bob")
    answer = answer_to(played(story(*steps, calendar="2026-02-02", law=f"{NEWEST_EDITION} {fact}")))
    assert lines_of(answer)["attack"] == wording("answer.line-status", state="opposed")
    said = pattern("answer.moved-by-weekend", office=wording("answer.unverified", what="EUIPO"), day="4 May 2026")
    assert bool(said.search(all_of(answer))) == (is_marked and confidence == "unverified")


@pytest.mark.slow
def test_the_model_confirms_which_office_has_lost_its_copy_of_a_deposit():
    deposit = filing(at_office="DE") | {"confidential": {"to": ["DE", "EM"], "text": "Drawings", "erasable": "yes"}}
    store_loss = {"at": "20 s", "new-store": {"at_office": "DE"}}
    result = played(story(deposit, store_loss, ask={"confidential": "later"}))

    assert wording("law.deposit-not-held", offices="DPMA") in all_of(answer_to(result))


@pytest.mark.slow
def test_the_model_confirms_where_a_query_does_not_know_the_status(monkeypatch):
    steps = act("abroad", "extend", to=["KE"], route="direct"), act("search", "query") | {"at": "30 s"}
    result = played(story(*steps, offices=["EM", "DE", "KE"]))
    assert (
        wording("law.asked-unknown", offices=wording("law-grounds.office-of", place="Kenya"))
        in lines_of(answer_to(result))["search"]
    )

    monkeypatch.setattr("ipchain.report.answers.queries._find_states", lambda *_: {"EM": "unknown"})
    assert any(falsehood.startswith("asked-unknown") for falsehood in falsehoods_in(result, Counter()))


@pytest.mark.slow
def test_a_refusal_says_whose_consent_is_missing():
    steps = act("loan", "pledge", from_="ann", to="cem"), licence(), act("end", "surrender")
    answer = answer_to(played(story(*steps)))
    surrender = wording("answer.act-surrender", right="NOVA")
    assert wording("law.consent-lacking", claim=surrender, parties="Cem") in lines_of(answer)["end"]
    assert "Bob" not in lines_of(answer)["end"]


@pytest.mark.slow
def test_an_answer_begins_with_the_owner_beside_a_claim_and_with_the_classes_that_are_left():
    rivals = story({"jump": "1 year"}, sale(), sale("first", to="cem", signed="2026-06-01"))
    answer = answer_to(played(rivals))
    assert answer.questions[0].value["nova"]["record"] == {"bob": "1/1"}
    assert wording("law.line-claim") in lines_of(answer)["first"]
    clash = story(filing("rival", owner="bob", nice_classes=[9]), filing(nice_classes=[9, 25]))
    assert pattern("ask.only-classes", classes=25, count=1).search(answer_to(played(clash)).text())


@pytest.mark.slow
def test_goods_that_were_sold_are_answered_for_too():
    steps = YEAR, sale(part_of=[9]), {"jump": "9 years"}, act("again", "renew", right="nova/2"), YEAR
    result = played(story(*steps))
    answer_to(result)
    said = reply(result, status="nova").answer
    assert said.startswith("for class 25: no")
    assert "for class 9: yes, until 1 January 2046" in said


@pytest.mark.slow
def test_a_mark_whose_term_ended_under_a_challenge_is_not_said_to_be_in_force():
    result = played(
        story(filing(at_office="DE"), act("attack", "oppose", "DE", right="later", by="bob"), {"jump": "12 years"})
    )
    assert answer_to(result).questions[0].value["DE"] == {"is": "unknown", "day": "2036-01-01", "classes": []}


@pytest.mark.slow
def test_what_the_buyer_from_a_thief_grants_is_contested_and_the_check_of_its_effect_knows():
    theft = [{"at": "1 s", "key": {"office": "DE", "event": "stolen"}}]
    steps = (
        act("abroad", "extend", to=["DE"], route="direct"),
        sale(at_office="DE") | {"signed_by": "thief"},
        licence(from_="bob", to="cem"),
    )
    result = played(story(*steps, faults=theft, expect=[{"legal_effect": {"of": "licence", "unknown_in": ["EM"]}}]))
    assert wording("law.line-contested", why=wording("law.title-contested")) in lines_of(answer_to(result))["licence"]
    assert result.verdicts[0].finding is Finding.HOLDS


@pytest.mark.slow
def test_an_ended_licence_fails_its_check():
    expect = [{"legal_effect": {"of": "licence", "in": ["EM"]}}]
    result = played(story(licence(term="1 year"), {"jump": "2 years"}, expect=expect))
    answer = answer_to(result)
    assert result.finding is Finding.DOES_NOT_HOLD
    assert answer.questions[0].value == {"EM": "ended"}
    assert "since 1 January 2027" in answer.law.en
    assert not any("legal_effect" in one.en for one in answer.left_out)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("faults", "outcome"), [([], "outdated"), ([{"at": "10 s", "partition": {"isolate": "CN"}}], "valid")]
)
def test_a_certificate_is_checked_against_the_step_before_unless_the_office_is_cut_off(faults, outcome):
    customs = {"id": "customs", "verify": {"certificate_of": "paper", "at_office": "CN"}}
    steps = act("paper", "certify"), act("end", "surrender") | {"at": "20 s"}, customs
    result = played(story(*steps, faults=faults, consensus={"model": "raft", "first_leader": "EM"}))
    assert RunFacts(result).requests.get_step_outcome("customs") == outcome
    is_unaware = wording("answer.line-unaware", office="CNIPA") in lines_of(answer_to(result))["customs"]
    assert is_unaware == (outcome == "valid")


@pytest.mark.parametrize(
    ("step", "remedy"),
    [
        (act("abroad", "extend", to=["CN"], route="priority"), "priority_of"),
        (act("abroad", "extend", to=["CN"], route="transformation"), "transforms"),
        (act("attack", "challenge", by="bob", ground="absolute"), "absolute: yes"),
        (act("attack", "challenge", by="bob", ground="title", absolute="yes"), "remove it"),
    ],
)
def test_a_word_of_lawyers_in_the_wrong_place_gets_its_remedy(step, remedy):
    scenario, problems = parse(json.dumps({"ipchain": 1, **story(step)}), "story")
    assert scenario is None
    assert remedy in str(ScenarioError(problems))


@pytest.mark.slow
def test_an_order_of_a_court_counts_in_the_replay():
    offices = {"EM": {}, "DE": {}, "QP": {"name": "Court", "near": "EM", "role": "court"}}
    result = played(story(licence(), act("order", "freeze", "QP"), sale(), offices=offices))
    assert RunFacts(result).requests.step_results["sale"].reason == "frozen"
    answer_to(result)
    assert reply(result, legal_effect="licence").value == {"EM": "in-effect"}


@pytest.mark.slow
def test_the_load_counts_in_the_replay_where_it_moves_the_day_of_a_step_that_waited():
    steps = (
        licence(term="1 year") | {"at": "11 s"},
        {"at": "13 s", "jump": "1 month"},
        {"at": "40 s", "jump": "2 years"},
    )
    load = [{"register": {"kind": "trade-mark"}, "rate": "1 / s", "at_offices": ["DE"]}]
    result = played(story(*steps, load=load, faults=[{"at": "10 s", "for": "15 s", "partition": {"isolate": "EM"}}]))
    assert lines_of(answer_to(result))["licence"].startswith(
        "on the ledger; ended in the EU (last day: 31 January 2027)"
    )


def test_a_run_that_cannot_be_judged_again_gets_no_legal_claim(monkeypatch):
    result = played(story(licence()))
    monkeypatch.setattr(
        "ipchain.rights.dealings.dealing._check_recordable", lambda *_: Refused("licence-not-recordable")
    )
    assert build_answer(RunFacts(result)).law.en == wording("answer.law-not-known").capitalize() + "."


# ---- what the model leaves out -------------------------------------------------------------------

YEAR = {"jump": "1 year"}
EXTENDED = act("abroad", "extend", to=["CN"])
ROSE = act("rose", "register", "DE", right="later", kind="variety", owner="ann")
PATENT = filing(at_office="DE", kind="patent")


def failing(step, because, outcome="refused"):
    return {"expect": [{"outcome": {"step": step, "is": outcome, "because": because}}]}


TOUCHING = {
    "duties": story(filing(kind="patent"), YEAR),
    "general-effect": story(ROSE, licence(right="later", at_office="DE", territory=["DE"])),
    "holidays": story(
        {"jump": "184 days"}, filing("late", priority_of="nova"), **failing("late", "priority-too-late", "committed")
    ),
    "conversion": story(act("end", "refuse"), filing(at_office="DE")),
    "intent-to-use": story(filing(at_office="US"), sale(right="later", at_office="US"), offices=["EM", "US"]),
    "seniority": story(filing(at_office="DE", words="LUNA"), YEAR, filing("again", "EM", right="eu", words="LUNA")),
    "divisions": story(PATENT, YEAR, filing("again", "DE", right="child", kind="patent")),
    "appeals": story(act("end", "refuse"), act("late", "grant"), **failing("late", "life-cycle")),
    "intervening-rights": story({"jump": "10 years 7 months"}, filing(owner="bob"), act("back", "restore")),
    "older-law": story(sale(), calendar="2010-01-05", expect=[{"outcome": {"step": "sale", "is": "committed"}}]),
    "enforcement": story(
        act("loan", "pledge", to="cem", **{"from": "ann"}), sale("late", from_="cem"), **failing("late", "not-owner")
    ),
    "establishment": story(
        EXTENDED,
        sale("late"),
        parties={"ann": {"name": "Ann", "home": "DE"}, "bob": {"name": "Bob", "home": "AR"}},
        **failing("late", "not-entitled"),
    ),
    "further-processing": story(
        PATENT,
        {"jump": "34 months"},
        act("late", "extend", "DE", right="later", to=["CN"]),
        **failing("late", "route-closed"),
    ),
    "longer-opposition": story(
        filing(at_office="US"),
        {"jump": "2 months"},
        act("late", "oppose", "US", right="later", by="bob"),
        offices=["EM", "US"],
        **failing("late", "window-closed"),
    ),
    "similar-marks": story(filing(owner="bob", words="NOVO")),
    "international-register": story(act("abroad", "extend", to=["CN"], route="direct"), act("end", "surrender", "IB")),
    "paris-membership": story(
        filing("first", "KE", words="LUNA"), filing(words="LUNA", priority_of="first"), offices=["EM", "CN", "KE"]
    ),
    "lost-title": story(licence(), act("claim", "challenge", by="cem", ground="title")),
    "good-faith": story(licence(), act("claim", "challenge", by="cem", ground="title")),
    "wrong-owner": story(act("end", "surrender"), act("fix", "correct", owner="bob")),
    "rival-goods": story(sale(part_of=[9]), sale("again", to="cem", part_of=[9])),
    "release": story(licence() | {"confidential": {"to": ["EM"], "text": "fee"}}, YEAR),
    "settings": story({"propose": {"at_office": "EM", "decision": "upgrade", "version": "2"}}),
    "ledgers": story(
        EXTENDED,
        sale(),
        ledgers={"west": {"offices": ["EM", "DE"]}, "east": {"offices": ["CN", "IB"]}},
        links=[{"between": ["west", "east"]}],
    ),
    "periods": story(YEAR, act("renewal", "renew")),
    "priority": story(filing(priority_of="nova")),
    "dependency": story(EXTENDED, act("end", "surrender")),
    "routes": story(EXTENDED, YEAR),
    "partial-refusal": story(filing(owner="bob", nice_classes=[9]), EXTENDED),
    "opponents": story(act("one", "oppose", by="bob"), act("two", "oppose", by="cem")),
    "consent": story(sale(share="1/2"), licence(to="cem")),
    "rank": story(sale(), sale("again", to="cem")),
    "checked-effects": story(licence(), YEAR, expect=[{"legal_effect": {"of": "licence", "in": ["EM"]}}]),
}


CURRENT_OMISSIONS = [row.key for row in LAW_SIMPLIFICATIONS if row.implementing_clause is None and row.key != "ledgers"]
FORMER_OMISSIONS = [row.key for row in LAW_SIMPLIFICATIONS if row.key not in CURRENT_OMISSIONS]


@pytest.mark.slow
@pytest.mark.parametrize("key", CURRENT_OMISSIONS)
def test_an_omission_is_told_before_and_after_a_run_that_touches_it(key):
    result, said = played(TOUCHING[key]), load_section("en", "left-out")[key]
    answer = build_answer(RunFacts(result))
    assert any(said in one for one in describe_law_simplifications(result.scenario))
    assert any(said in one.en for one in answer.left_out)


@pytest.mark.slow
@pytest.mark.parametrize("key", FORMER_OMISSIONS)
def test_an_omission_of_an_older_edition_is_told_only_for_a_stored_scenario(key):
    def is_told(edition):
        lines = (f"{name}: {json.dumps(value)}\n" for name, value in TOUCHING[key].items())
        text = f"ipchain: 1\nlaw: {edition}\n{''.join(lines)}".encode()
        notes = describe_law_simplifications(load_stored(ScenarioText("story", "story", text)))
        return any(load_section("en", "left-out")[key] in note for note in notes)

    assert is_told("2027-01" if key in {"general-effect", "lost-title"} else "2026-12")
    assert not is_told(NEWEST_EDITION)


@pytest.mark.slow
def test_fees_are_left_out_only_where_the_answer_is_about_them():
    def notes(**check):
        return len(list(describe_law_simplifications(played(story(PATENT, YEAR, expect=[{"at_end": check}])).scenario)))

    assert notes(right="later", status="examination") == 1
    assert notes(right="later", owner="ann") == notes(right="nova", status="registered") == 0


def test_a_work_has_no_fees_to_leave_out():
    work = act("novel", "register", "DE", right="later", kind="work", owner="ann")
    assert not any(
        '"later"' in one for one in describe_law_simplifications(played(story(work, {"jump": "7 years"})).scenario)
    )


@pytest.mark.slow
def test_a_royalty_on_a_variety_that_nobody_grants_says_so():
    paid = licence(right="later", at_office="DE", territory=["DE"], royalty={"amount": "9 EUR", "every": "1 year"})
    stories = story(ROSE, paid), story(ROSE, act("grant", "grant", "DE", right="later"), paid)
    remarks = (" ".join(note.en for note in answer_to(played(one)).remarks) for one in stories)
    assert [bool(pattern("answer.awaits-grant").search(one)) for one in remarks] == [True, False]


@pytest.mark.slow
def test_a_kind_that_the_office_does_not_keep_names_the_files_that_have_it():
    answer = answer_to(played(story(act("tea", "register", right="later", kind="gi", owner="ann"))))
    assert pattern("answer.kind-elsewhere", codes="IN").search(answer.remarks[0].en.replace("Of", "of"))


@pytest.mark.slow
def test_a_plain_story_touches_no_omission():
    assert (
        list(describe_law_simplifications(played(story(EXTENDED, sale(), licence(from_="bob", to="cem"))).scenario))
        == []
    )


def test_some_drawn_stories_have_each_fault():
    stories = [story_of(seed) for seed in SEEDS]
    assert {"key", "crash", "partition"} <= {key for one in stories for fault in one["faults"] for key in fault}
