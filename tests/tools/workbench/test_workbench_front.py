"""What the build gives the front page, "Start your own" and the certificate page."""

import json
import re
import runpy
from pathlib import Path
from string import Template

import pytest
import yaml

import ipchain
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.files import list_shipped_needs, list_shipped_scenarios
from ipchain.sentences.catalogue import LANGUAGES, load_section
from ipchain.sentences.translation import load_translations
from ipchain.tools.workbench.calls import Workbench
from ipchain.tools.workbench.description import describe_format

FRONT = runpy.run_path(str(Path(ipchain.__file__).parents[1] / "workbench" / "front.py"))
STARTERS = FRONT["starters"]()
OFF = re.compile(r"^switched_off: \[(.*)\]\n", re.MULTILINE)
WHATEVER_THE_LAW = {
    "owed",
    "outcome",
    "confidential",
    "decision",
    "power",
    "always",
    "metric",
    "noticed",
    "holder-name",
    "licensees",
}


def filled(key, office):
    second, third, fourth = [code for code in ("EM", "GB", "JP", "US") if code != office][:3]
    return Template(STARTERS[key]).substitute(
        title="Mine", name="SAFARI", office=office, second=second, third=third, fourth=fourth
    )


def answer(text):
    return ipchain.run(ipchain.load_text(text, "mine")).answer


@pytest.mark.slow
def test_each_kind_of_question_has_a_story_and_a_sentence_with_its_blanks():
    kinds = {ipchain.load_text(filled(key, "DE"), "mine").value.ask[0].kind for key in STARTERS}
    asked = next(key["shape"] for key in describe_format()["scenario"] if key["key"] == "ask")

    assert kinds == {word["key"] for word in next(form for form in asked["forms"] if form["is"] == "choice")["words"]}
    for language in LANGUAGES:
        for key, text in STARTERS.items():
            blanks = set(re.findall(r"\[(\w+)\]", load_section(language, "workbench-front")[f"start-{key}"]))
            assert "office" in blanks, key
            assert bool(blanks & {"mark", "patent"}) == ("$name" in text), key
            assert "day" not in blanks or "as_of" in text, key
            title = load_section(language, "workbench-front").get(f"started-{key}")
            assert (set(re.findall(r"\[(\w+)\]", title)) if title else blanks) == blanks - {"day"}, key


@pytest.mark.slow
@pytest.mark.sampled_in_ci(68)
@pytest.mark.parametrize("office", ["DE", "CN", "GB", "GE"])
@pytest.mark.parametrize("key", STARTERS)
def test_a_story_answers_its_question_and_says_where_the_law_is_unknown(key, office):
    found = answer(filled(key, office))
    asked = found.questions[0]
    is_known = office in list_offices_with_file() or key in WHATEVER_THE_LAW

    assert (found.register == "whole") == (key != "noticed")
    assert asked.value is not None
    assert ("not known" not in asked.answer.en.lower()) == is_known
    assert [one.en for one in (asked.answer, *asked.because) if re.search(r"(^| )\.$", one.en)] == []
    assert [line.step for line in found.steps if line.tone == "refused" and line.step not in asked.steps] == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("key", [key for key, text in STARTERS.items() if OFF.search(text)])
def test_every_step_that_is_off_can_be_switched_on_and_one_of_them_matters(key):
    text = filled(key, "DE")
    off = OFF.search(text)[1].split(", ")
    rests = (", ".join(other for other in off if other != one) for one in off)
    answers = [answer(OFF.sub(rest and f"switched_off: [{rest}]\n", text)) for rest in rests]

    first = answer(text).sentences

    assert any(one.sentences != first for one in answers) == (key not in {"owner", "legal-effect"})


@pytest.mark.slow
def test_every_starter_has_a_description_with_its_chinese():
    descriptions = {yaml.safe_load(filled(key, "DE"))["description"] for key in STARTERS}

    assert len(descriptions) == len(STARTERS)
    assert descriptions - load_translations("zh").keys() == set()


@pytest.mark.slow
def test_a_german_mark_ends_after_ten_years():
    assert answer(filled("status", "DE")).questions[0].value["DE"] == {"is": "no", "day": "2036-01-15", "classes": []}


@pytest.mark.slow
def test_a_mark_at_an_office_without_marks_is_refused_in_the_first_ground():
    (question,) = Workbench().play("mine", filled("status", "EP"), {}).answer.questions

    assert "refused" in question.grounds[question.main_grounds[0]].en


@pytest.mark.slow
def test_the_portfolio_names_its_mark_although_the_law_is_unknown():
    (question,) = Workbench().play("mine", filled("portfolio", "KE"), {}).answer.questions

    assert "SAFARI" in " ".join(sentence.en for sentence in question.answer)


@pytest.mark.slow
def test_the_offices_say_whose_law_is_on_file_and_none_is_a_former_state():
    offices = describe_format()["offices"]

    assert {code for code, one in offices.items() if one["hasLaw"]} == set(list_offices_with_file())
    assert "germany" in offices["DE"]["knownAs"]
    assert offices.keys() & {"DD", "SU", "YU", "CS"} == set()


def test_every_shipped_question_stands_in_a_stream():
    names = [name for name, _ in (*list_shipped_scenarios(), *list_shipped_needs())]
    streams = FRONT["streams"](names)

    assert len(streams) == len(names)
    assert set(streams.values()) == {"regulation", "governance", "technical-standards", "use-cases"}
    assert [streams[name] for name in ("priority-outage", "office-joins", "three-offices", "healthy")] == [
        *("regulation", "technical-standards", "governance", "technical-standards")
    ]


def test_the_example_certificate_holds_and_the_forged_one_does_not():
    files = {key: text.encode() for key, text in FRONT["certificates"]().items()}
    checked = (Workbench().verify({"certificate": files[key], "keys": files["keys"]}) for key in ("example", "forged"))

    assert [one.verdict for one in checked] == ["demonstration", "not-genuine"]


@pytest.mark.slow
def test_advice_names_the_candidate_of_each_run():
    told = []

    Workbench(lambda *standing: told.append(standing)).play(
        "mine", "filings: {DE: 9, FR: 9, IT: 9}\nneeds: {down: 1}\n", {}
    )

    names = [json.loads(trial) for _, _, trial in told]
    assert load_section("en", "advice")["name-raft"] in [one["en"] for one in names]
    assert len({one["zh"] for one in names}) > 1
