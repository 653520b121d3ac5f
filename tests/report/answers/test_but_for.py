"""A slice of `causes.py`: a printed "but for" is true of its own file, and a planted mistake is found."""

import random
from dataclasses import replace

import pytest

from ipchain.report.answers import causes, replays
from tests.campaigns.causes import FILES, judged

pytestmark = pytest.mark.slow

QUICK = (
    "asia-cut-off",
    "basic-mark-falls",
    "court-order",
    "cross-office-transfer",
    "customs-asks",
    "day-of-receipt",
    "double-sale",
    "goods-at-customs",
    "late-refusal",
    "licence-before-the-sale",
    "licence-conflict",
    "lying-office",
    "part-of-a-mark",
    "recorded-use",
    "stolen-key",
    "two-of-five",
)


def wrong(name):
    return [what for _, what in judged(FILES[name]) if what]


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("name", random.Random(44).sample(QUICK, 6))
def test_every_line_is_true_of_its_own_file(name):
    lines = judged(FILES[name])
    assert "decides" in {cause.finding for cause, _ in lines}
    assert [what for _, what in lines if what] == []


def test_a_change_that_is_not_made_is_found(monkeypatch):
    monkeypatch.setattr(replays, "apply_change", lambda story, *_: story)
    assert wrong("recorded-use")


def test_a_replay_that_ends_too_soon_is_found(monkeypatch):
    run = replays.run
    monkeypatch.setattr(replays, "run", lambda story, **more: run(replace(story, steps=story.steps[:-2]), **more))
    assert wrong("recorded-use")


def test_a_difference_that_is_called_the_same_is_found(monkeypatch):
    monkeypatch.setattr(replays, "values_differ", lambda *_: False)
    assert wrong("recorded-use")


def test_a_right_value_in_wrong_words_is_found(monkeypatch):
    monkeypatch.setattr(causes, "state_counterfactual", lambda _: "the answer would be yes")
    assert wrong("recorded-use")
