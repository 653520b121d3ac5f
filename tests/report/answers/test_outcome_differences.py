"""A difference between a stored run and its repetition is worded in the reader's language."""

import re
from itertools import chain
from typing import get_args

import pytest

from ipchain.report.answers.model import OutcomeDifference
from ipchain.report.outcomes import ABSENT
from ipchain.report.summary import RunVerdictName
from ipchain.scenario.sections.steps.step import OUTCOMES_BY_VERB
from ipchain.simulator import runner
from ipchain.simulator.comparisons import comparison


@pytest.mark.parametrize(
    ("kind", "before", "now", "english_words", "chinese_words"),
    [
        ("verdict", "does-not-hold", "holds", ("failed", "holds"), ("未通过", "符合")),
        ("check", "not-tested", "holds", ("not-tested", "holds"), ("未检验", "符合")),
        ("step", "committed", "refused (not-owner)", ("committed", "refused"), ("已确认", "被拒绝 (not-owner)")),
        ("step", "undecided", "absent", ("undecided", "absent"), ("无结果", "不存在")),
        ("ended", "completed", "budget", ("completed", "budget"), ("完成", "超出预算")),
    ],
)
def test_verdicts_and_step_outcomes_are_translated(kind, before, now, english_words, chinese_words):
    difference = OutcomeDifference(kind, "", before, now)

    assert all(word in difference.text("en") for word in english_words)
    assert all(word in difference.text("zh") for word in chinese_words)


@pytest.mark.parametrize(
    ("kind", "outcomes"),
    [
        ("verdict", get_args(RunVerdictName)),
        ("ended", (*get_args(runner.Ended), *get_args(comparison.Ended))),
        ("step", tuple(chain.from_iterable(OUTCOMES_BY_VERB.values()))),
    ],
)
def test_no_outcome_stays_english(kind, outcomes):
    lines = {OutcomeDifference(kind, "", outcome, ABSENT).text("zh") for outcome in outcomes}
    assert lines
    assert not [line for line in lines if re.search("[a-z]", line)]
