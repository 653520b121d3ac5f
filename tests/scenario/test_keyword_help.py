"""A user who writes the field's ordinary word is led to the keyword, and `explain` says what each keyword means."""

import re

import pytest

from ipchain.problems import render
from ipchain.scenario.describing.explain import explain_word
from ipchain.scenario.loader import parse


@pytest.mark.parametrize(
    ("line", "keyword"),
    [
        ("dated_by: ledger", "order"),
        ("dated_by: {model: confirmation}", "order"),
    ],
)
def test_an_ordinary_word_leads_to_the_keyword(line, keyword):
    _, problems = parse(f"ipchain: 1\ntitle: Words\noffices: 3\nduration: 5 s\n{line}\n", "words")
    assert f"did you mean '{keyword}'" in render(problems)


@pytest.mark.parametrize(("key", "keyword"), [("dated_by", "receipt"), ("dated_by", "order"), ("severity", "should")])
def test_a_key_is_explained_with_the_meaning_of_each_value(key, keyword):
    assert re.search(rf"\n    ({key}: )?{keyword}  +\w", explain_word(key))
