"""The worked cases of `cases/`: each names its source, tells its days truly, and gets its answer."""

import json
import re
from datetime import date, timedelta

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.foundation.trace import EntryExecuted
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.reasons import REASONS
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.files import find_scenario, list_shipped_cases, list_shipped_scenarios
from ipchain.sentences.catalogue import load_section
from tests.support.answers.output_readings import Readings

CASES = {name.rpartition("/")[2]: file.read_text(encoding="utf-8") for name, file in list_shipped_cases()}
DAY = re.compile(r"(?:calendar: (\S+)|jump: (\d+) days?\}?) +# (\w+day)(?: (\S+))?$", re.MULTILINE)
OF_TIME = re.compile(r"too-late|too-early|window-|route-closed|life-cycle|longest-term|term-beyond")
TOLD_DAY = re.compile(r"(earliest date|deadline|last day of protection): \d+ \w+ \d{4}")


def lacks(text):
    """What a text lacks to be a case."""
    needed = {
        "a question": r"^title: .*\?\"?$",
        "a source": r"^ +Source: \S",
        "an expectation": r"^expect:\n +- ",
    }
    return [what for what, pattern in needed.items() if not re.search(pattern, text, re.MULTILINE)]


def wrong_days(text):
    """The comments that name another day than the calendar has reached."""
    today, wrong = None, []
    for found in DAY.finditer(text):
        start, days, weekday, said = found.groups()
        today = date.fromisoformat(start) if start else today + timedelta(int(days))
        if weekday != f"{today:%A}" or said not in {None, str(today)}:
            wrong.append(found[0])
    return wrong


def refusals(result):
    """The line of each step that a register refused, wholly or in part, or whose claim of priority failed."""
    if not any(one.reason or one.verb == "answer" for _, one in result.trace.only(EntryExecuted)):
        return []
    lines = (line.became.en for line in result.answer.steps)
    return [line for line in lines if set(re.findall(r"(?:refused[^:;]*|lost): ([a-z-]+)", line)) & set(REASONS)]


def without_grounds(lines):
    """Those that do not name their rule, or their day where the reason is one of time.

    A right that was void from the outset has no last day.
    """
    needs_day = (line for line in lines if OF_TIME.search(line) and "from the outset" not in line)
    undated = {line for line in needs_day if not TOLD_DAY.search(line)}
    return [line for line in lines if "rule: " not in line or line in undated]


def played(text, folder):
    file = folder / "case.ipchain.yaml"
    file.write_text(text, encoding="utf-8")
    return ipchain.run(file, strict=True, keep_messages=False)


@pytest.fixture(scope="module", params=CASES)
def result(request):
    """One run of each case, for all tests of it."""
    return ipchain.run(request.param, strict=True, keep_messages=False)


def check_note_on_what_is_not_modelled(result, topic, capsys):
    note = load_section("en", "left-out")[topic]
    assert any(note in text.en for text in result.answer.left_out)
    assert main(["explain", find_scenario(result.scenario.name).path]) == 0
    assert note in capsys.readouterr().out


@pytest.mark.slow
def test_a_case_is_complete_and_gets_its_answer(result, capsys):
    text = CASES[result.scenario.name]
    assert lacks(text) == []
    assert wrong_days(text) == []
    assert result.verdict == "holds", result
    assert without_grounds(refusals(result)) == []
    assert result.answer.questions
    assert all(one.question.en.endswith("?") and one.answer.zh.endswith("。") for one in result.answer.questions)
    if match := re.search(r"Not modelled: (\S+)", text):
        check_note_on_what_is_not_modelled(result, match[1], capsys)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(116)
def test_no_output_of_a_case_contradicts_the_answer(result):
    if not any(step.right for step in result.scenario.value.whole.steps):
        pytest.skip("it names no right")

    assert Readings(result).list_contradictions() == []


@pytest.mark.slow
def test_a_right_that_was_sold_for_one_office_names_both_owners():
    (asked,) = ipchain.run("sold-for-one-member", keep_messages=False).answer.questions
    assert {name: one["record"] for name, one in asked.value.items()} == {
        "nova": {"alder": "1/1"},
        "nova/2": {"birch": "1/1"},
    }
    for said in (asked.answer.en, asked.answer.zh):
        assert ("Alder" in said, "Birch" in said) == (True, True)
    assert asked.answer.en.index("Alder") < asked.answer.en.index("Switzerland") < asked.answer.en.index("Birch")


def test_a_refusal_without_its_rule_or_its_day_is_found():
    (line,) = refusals(ipchain.run("oppose-late", keep_messages=False))
    for damaged in (line.partition("; rule")[0], line.partition("; deadline")[0]):
        assert without_grounds([damaged]) == [damaged]


def test_a_case_without_a_source_or_with_a_wrong_day_is_found():
    text = CASES["oppose-last-day"]
    assert lacks(re.sub(r"Source: .*", "", text)) == ["a source"]
    assert wrong_days(text.replace("90 days", "97 days")) == ["jump: 97 days  # Monday 2026-04-13"]


@pytest.mark.sampled(6)
@pytest.mark.parametrize(
    ("name", "office", "path", "value"),
    [
        ("ch-opposition-saturday", "CH", "calendar.weekend", "sunday"),
        ("cn-mark-last-day", "CN", "registers.trade-mark.protection.ends", "anniversary"),
        ("ep-national-phase", "EP", "pct.national_phase", "30 months"),
        ("ch-non-use", "CH", "registers.trade-mark.challenges.non-use.runs_from", "registration"),
        ("ch-co-owner", "CH", "registers.patent.consent.assign.co_owners", "yes"),
        ("ca-first-to-record", "CA", "registers.patent.rank.knowledge_counts", "yes"),
    ],
)
def test_a_case_fails_under_a_wrong_fact(tmp_path, name, office, path, value):
    planted = json.dumps({office: {path: [value, "Invented", "2026-01-01", "unverified", ""]}})
    text = f"{CASES[name]}law: '{NEWEST_EDITION} {planted}'\n"
    assert played(text, tmp_path).verdict == "does-not-hold"


def test_no_name_stands_twice_among_cases_and_scenarios():
    names = [name.rpartition("/")[2] for name, _ in (*list_shipped_cases(), *list_shipped_scenarios(with_large=True))]
    assert len(names) == len(set(names))


@pytest.mark.slow
def test_the_list_gives_question_office_and_source(capsys):
    assert main(["list", "cases", "--json"]) == 0
    rows = {row["name"]: row for row in json.loads(capsys.readouterr().out)}
    assert len(rows) == len(CASES)
    assert all(row["source"] for row in rows.values())
    assert {row["office"] for row in rows.values()} - set(list_offices_with_file()) == {"KE"}  # a case on unknown law
    assert len({row["office"] for row in rows.values()}) >= 12
    row = rows["periods/priority-sunday"]
    assert (row["question"][:13], row["office"], row["source"]) == (
        "Does priority",
        "JP",
        "Paris Convention Art. 4C(3)",
    )


@pytest.mark.slow
def test_a_case_can_be_copied_and_a_file_of_its_name_wins(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert find_scenario("seizure").path == "interests/seizure"
    assert main(["scenarios", "copy", "seizure"]) == 0
    assert find_scenario("seizure").path == "seizure.ipchain.yaml"
