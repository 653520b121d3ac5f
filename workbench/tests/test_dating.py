"""A scenario with jumps keeps its answer when it is given dates, and a fault then lasts as long as it says."""

from functools import cache

import msgspec
import pytest

from ipchain.scenario.files import find_scenario
from ipchain.tools.workbench.calls import Workbench
from tests.support.workbench.in_node import call_in_node
from tests.support.workbench.sweeps import broad

IMPORTS = """import { canTakeDates, countFaultDays, withDates } from "./dating";
import { drop, parseValues, put } from "./text";"""
CONVERT = """({ text, rows, lengths }) => {
  if (!canTakeDates(parseValues(text), rows)) return null;
  const dated = withDates(text, rows);
  const edits = lengths.map((length) => put(drop(dated, ["faults", 0, "until"]), ["faults", 0, "for"], length));
  return { dated, edits, days: countFaultDays(parseValues(text), rows, 0) };
}"""


@cache
def answer_to(text):
    reply = Workbench().play("mine", text, {})
    assert reply.problems == ()
    return reply.answer


def convert(name, *lengths):
    text = find_scenario(name).raw.decode()
    answer = answer_to(text)
    argument = {"text": text, "rows": msgspec.to_builtins(answer.rows), "lengths": lengths}
    return answer, call_in_node(IMPORTS, CONVERT, argument)


@pytest.mark.parametrize(
    "name",
    [
        "priority-race",
        *map(broad, ("day-of-receipt", "asia-cut-off", "late-refusal", "part-of-a-mark", "two-registers")),
    ],
)
def test_dates_change_neither_the_answer_nor_the_day_or_outcome_of_a_step(name):
    before, converted = convert(name)
    after = answer_to(converted["dated"])

    def list_steps(answer):
        return {row.switch: (row.date, row.tone) for row in answer.rows if row.kind == "step" and row.date}

    assert after.questions[0].value == before.questions[0].value
    assert list_steps(after) == list_steps(before)


def test_dates_keep_the_wait_for_a_late_upgrade():
    before, converted = convert("late-upgrade")

    assert answer_to(converted["dated"]).questions[0].short.en == before.questions[0].short.en


def test_an_outage_of_a_day_or_a_minute_costs_no_priority():
    before, converted = convert("priority-race", "1 day", "1 min", "3 days")
    answers = [answer_to(text) for text in converted["edits"]]
    filing = next(row for row in answers[0].rows if row.switch == "mark-at-jp")

    assert converted["days"] == 3
    assert ["15 January 2026" in answer.questions[0].short.en for answer in answers] == [True, True, False]
    assert "14 July" in filing.outcome.en
    assert answers[2].questions[0].value == before.questions[0].value


def test_a_scenario_with_load_keeps_its_times():
    text = find_scenario("day-of-receipt").raw.decode()
    rows = msgspec.to_builtins(answer_to(text).rows)
    with_load = text + "load: [{register: {kind: trade-mark}, rate: 1 / min}]\n"

    assert call_in_node(IMPORTS, CONVERT, {"text": with_load, "rows": rows, "lengths": []}) is None
