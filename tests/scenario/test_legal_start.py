"""The latest date that the start of a run can stand for: with every jump made, whatever their order."""

from datetime import date

import pytest

from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.loader import parse
from tests.support.scenario.small_scenario import whole


def parsed(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario


@pytest.mark.parametrize(
    ("jumps", "latest"),
    [
        ([], date(2026, 1, 1)),
        (["30 days"], date(2026, 1, 31)),
        (["1 month", "1 year"], date(2027, 2, 2)),
        (["999 years"] * 9, date.max),
    ],
)
def test_every_jump_counts(jumps, latest):
    steps = "".join(f"\n  - {{id: j{number}, at: {number} s, jump: {by}}}" for number, by in enumerate(jumps, 1))
    text = whole(f"offices: [EM, RU, AU, JP]\nconsensus: {{model: pbft}}\n{f'steps:{steps}' if steps else ''}")
    assert find_latest_start_date(parsed(text)) == latest


def test_a_model_that_trusts_its_members_believes_every_date():
    assert find_latest_start_date(parsed(whole("consensus: {model: raft}"))) is None
