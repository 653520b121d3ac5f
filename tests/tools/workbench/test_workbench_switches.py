"""Rows, hints and edits, as the story screen asks for them."""

import json

import pytest

import ipchain
from ipchain.errors import UsageError
from ipchain.scenario.files import find_scenario
from ipchain.tools.workbench.calls import Workbench

PLEDGE = """\
ipchain: 1
title: Pledge
offices: [DE]
parties: {ann: {name: Ann, home: DE}, bob: {name: Bob, home: DE}, bank: {name: Bank, home: DE}}
duration: 20 s
steps:
  - {id: filing, register: {right: mark, kind: trade-mark, owner: ann, at_office: DE, words: KEEL}}
  - {id: pledge, pledge: {right: mark, at_office: DE, from: ann, to: bank}}
  - {id: sale, assign: {right: mark, at_office: DE, from: ann, to: bob}}
  - {id: other, register: {right: other, kind: trade-mark, owner: ann, at_office: DE, words: MAST}}
ask: {owner: mark}
"""


class Page:
    def __init__(self, text):
        self.workbench, self.text = Workbench(), text

    def call(self, method, **arguments):
        return json.loads(self.workbench.call(method, json.dumps({"name": "x", "text": self.text, **arguments}), {}))

    def answer(self):
        reply = self.call("play")
        assert reply["problems"] == []
        return reply["answer"]

    def question(self):
        return self.answer()["questions"][0]

    def findings(self, *switches):
        return [self.call("hint", switch=one)["finding"] for one in switches]


def shipped(name):
    return find_scenario(name).raw.decode()


@pytest.mark.slow
def test_either_switch_saves_the_priority_and_the_command_line_agrees():
    page = Page(shipped("priority-race"))
    answer, hint = page.answer(), page.call("hint", switch="japan-cut-off")
    rows = {row["switch"]: row for row in answer["rows"]}

    assert answer["switches"][:2] == ["japan-cut-off", "dated_by"]
    assert answer["listedChanges"] == ["japan-cut-off", "dated_by", "central=AU"]
    assert "three-days" in rows.keys() - set(answer["switches"]), "a jump has a row, but no switch"
    assert [*rows].index("japan-cut-off") + 1 == [*rows].index("mark-at-jp")
    assert (rows["mark-at-jp"]["date"], rows["mark-at-jp"]["path"]) == ("2026-07-13", ["steps", 5])
    assert "16 July" in rows["mark-at-jp"]["outcome"]["en"]
    assert (rows["mark-at-em"]["outcome"], rows["patent-at-jp"]["touches"]) == (None, False)
    assert (hint["finding"], json.loads(hint["value"])["claim"]) == ("decides", "counts")
    assert hint["name"]["zh"] + hint["then"]["zh"] == hint["said"]["zh"]

    page.text += "switched_off: [japan-cut-off]\n"
    assert page.question()["short"] == hint["short"]
    assert page.findings("dated_by") == ["same"]

    page.text = page.text.replace("[japan-cut-off]", "[japan-cut-off, dated_by]")
    result = ipchain.run(ipchain.load_text(page.text, "x"))
    assert (page.answer()["traceHash"], page.answer()["expectations"]["state"]) == (result.trace_hash, "fail")
    assert json.loads(page.question()["value"]) == result.answer.questions[0].value == json.loads(hint["value"])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("name", "change"), [("double-sale", "first-sale.received_on"), ("day-of-receipt", "backdated.received_on")]
)
def test_a_change_that_the_file_lists_has_the_hint_that_the_command_line_prints(name, change):
    page = Page(shipped(name))
    hint = page.call("hint", switch=change)
    cause = next(cause for cause in ipchain.run(name).answer.questions[0].but_for if cause.change == change)

    assert page.answer()["listedChanges"][0] == change
    assert (hint["finding"], hint["said"]["en"], hint["said"]["zh"]) == ("decides", cause.said.en, cause.said.zh)


@pytest.mark.slow
def test_a_jump_that_the_file_has_switched_off_keeps_its_switch():
    text = PLEDGE.replace("  - {id: sale,", "  - {id: wait, jump: 1 year}\n  - {id: sale,")

    assert "wait" not in Page(text).answer()["switches"]
    assert "wait" in Page(f"{text}switched_off: [wait]\n").answer()["switches"]


@pytest.mark.slow
def test_only_an_expectation_that_names_a_switched_off_step_is_set_aside():
    expect = "[{outcome: {step: sale, is: committed}}, {always: agreement}]"
    lines = Page(f"{PLEDGE}expect: {expect}\nswitched_off: [sale]\n").answer()["expectations"]["lines"]

    assert [(line["index"], line["verdict"]) for line in lines] == [(0, "set-aside"), (1, "holds")]


@pytest.mark.slow
def test_a_court_undoes_the_forged_sale():
    before = shipped("stolen-key")
    steps = (
        "  - {id: claim, challenge: {right: aurora-mark, at_office: QM, by: aurora, ground: title}}\n"
        "  - {id: ruling, decide: {challenge: claim, at_office: QM, upheld: yes}}\n"
    )
    page = Page(before.replace("\nfaults:", f"\n{steps}faults:"))

    assert page.question()["short"]["en"].startswith("Aurora Foods")
    assert page.findings("ruling") == ["decides"]
    assert page.call("changed", earlier=before)["lines"]
    assert Page(before).question()["short"]["en"].startswith("Nightly Trade")


@pytest.mark.slow
def test_a_pledge_outlasts_the_sale():
    page = Page(PLEDGE)
    question = page.question()

    assert (question["short"]["en"], json.loads(question["value"])["mark"]["burdens"][0][1]) == ("Bob", "bank")
    assert "Bank" in question["reason"]["en"]
    assert [(one["switch"], one["number"]) for one in question["restsOn"]] == [("filing", 1), ("sale", 3)]
    assert page.findings("filing", "pledge", "sale", "other") == ["differs", "decides", "decides", "same"]


@pytest.mark.slow
def test_an_office_can_be_cut_off_for_good_although_an_expectation_waits_for_the_end_of_the_cut():
    text = shipped("cable-cut").replace("    for: 2 min\n", "").replace("20 / min", "1 / min")
    answer = Page(text).answer()
    verdicts = [one["verdict"] for one in answer["expectations"]["lines"]]

    assert verdicts.count("set-aside") == 1
    assert [one["index"] for one in answer["expectations"]["lines"]] == list(range(len(verdicts)))
    assert {row["switch"]: row["tone"] for row in answer["rows"]}["second-sale"] == "open"


@pytest.mark.slow
@pytest.mark.parametrize("separator", ["\n  - ", ", "])
def test_only_the_expectations_that_do_not_fit_are_set_aside(separator):
    checks = (
        "{outcome: {step: gone, is: final}}",
        "{outcome: {step: sale, is: final}}",
        "{outcome: {step: sale, is: final}, within: 1 h}",
        "{nonsense: 1}",
        "{outcome: {step: sale, is: refused}}",
    )
    written = separator.join(checks)
    answer = Page(PLEDGE + (f"expect: [{written}]\n" if separator == ", " else f"expect:\n  - {written}\n")).answer()

    verdicts = [one["verdict"] for one in answer["expectations"]["lines"]]
    assert verdicts == ["set-aside", "holds", "set-aside", "set-aside", "fails"]


@pytest.mark.slow
def test_an_expectation_of_the_file_that_a_story_extends_does_not_stop_it():
    base = {"base.yaml": f"{PLEDGE}expect: [{{outcome: {{step: sale, is: final}}, within: 15 s}}]\n".encode()}
    answer = Workbench().play("x", "extends: base.yaml\nduration: 10 s\n", base).answer

    assert [one.verdict for one in answer.expectations.lines] == ["set-aside"]
    assert {row.path for row in answer.rows} == {()}


def test_a_mistake_in_the_story_is_still_a_problem_and_the_only_one():
    text = PLEDGE.replace("to: bob", "to: nobody") + "expect: [{outcome: {step: gone, is: final}}]\n"

    assert [(one["code"], one["line"]) for one in Page(text).call("play")["problems"]] == [("E402", 9)]


@pytest.mark.slow
def test_a_switch_or_a_question_of_nothing_is_left_out_with_a_warning():
    text = PLEDGE.replace("{owner: mark}", "[{owner: mark}, {outcome: lost}]") + "switched_off: [gone, sale]\n"
    answer = Page(text).answer()

    assert [one["short"]["en"] for one in answer["questions"]] == ["Ann"]
    assert [(one["path"], one["isSkipped"]) for one in answer["warnings"]] == [
        (["ask", 1], True),
        (["switched_off", 0], True),
    ]
    assert [word in one["text"]["en"] for word, one in zip(("lost", "gone"), answer["warnings"], strict=True)] == [
        True,
        True,
    ]


@pytest.mark.slow
def test_rows_that_are_off_keep_their_place_and_can_be_switched_on():
    page = Page(PLEDGE + "switched_off: [filing]\n")
    rows = [(row["switch"], row["state"], row["offWith"]) for row in page.answer()["rows"]]

    assert rows == [
        ("filing", "off", ""),
        ("pledge", "with", "filing"),
        ("sale", "with", "filing"),
        ("other", "on", ""),
    ]
    assert page.call("hint", switch="filing")["short"]["en"] == "Bob"


@pytest.mark.slow
def test_the_step_that_is_asked_about_cannot_be_switched_off_and_its_row_says_so():
    page = Page(PLEDGE.replace("{owner: mark}", "{outcome: sale}"))
    hint = page.call("hint", switch="filing")

    assert (hint["finding"], hint["differs"], hint["short"]) == ("unplayable", False, None)
    assert "Bob" in hint["said"]["en"]
    with pytest.raises(UsageError):
        page.findings("nothing")


@pytest.mark.slow
def test_a_comparison_has_rows_and_hints_for_what_does_not_vary():
    more = "consensus: pbft\ndated_by: order\nvariants: {consensus: {a: raft, b: hub}}\n"
    page = Page(PLEDGE.replace("[DE]", "[DE, FR, IT]") + more + "compare: {axes: {consensus: [a, b]}, seeds: 1-1}\n")

    assert page.answer()["switches"] == ["dated_by", "filing", "pledge", "sale", "other"]
    assert page.findings("sale", "other") == ["differs", "same"]


LATE_RECORDAL = """\
ipchain: 1
title: A recordal during an outage
offices: [DE, GB, JP]
parties: [Ann, Bob]
dated_by: order
steps:
  - {id: filing, at: 2026-01-05 10:00, register: {right: luna, kind: trade-mark, owner: Ann, at_office: GB}}
  - {id: sale, at: 2027-04-01 10:00, assign: {right: luna, at_office: GB, from: Ann, to: Bob}}
faults:
  - {id: outage, at: 2027-03-31, until: 2027-04-03, partition: {isolate: GB}}
ask: {legal_effect: {of: sale, at_office: GB}}
"""


@pytest.mark.slow
def test_a_switch_that_moves_only_the_date_is_not_shown_as_without_effect():
    page = Page(LATE_RECORDAL)
    page.answer()
    hint = page.call("hint", switch="dated_by")

    assert hint["finding"] == "differs"
    assert hint["said"]["en"].endswith("from 1 April 2027 (in this run: 3 April 2027).")

    page.text += "switched_off: [dated_by]\n"
    assert page.findings("outage") == ["same"]
