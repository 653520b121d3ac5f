"""One sentence gives plain text, HTML and the stored form, in every language."""

import pickle

import pytest
from markupsafe import Markup

from ipchain.errors import InvariantViolation
from ipchain.sentences.amounts import format_count
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.reasons import REGISTER_REASONS, VOTE_REASONS
from ipchain.sentences.sentence import Count, Section
from tests.support.wording.sentences import wording

answer, language = Section("answer"), Section("language")


def test_nested_sentences_and_stored_texts_follow_the_language():
    said = answer("list", items=(language("checks", count=1), LocalizedText(en="France", zh="法国")))
    assert said == said.text() == "1 check and France"
    assert said.text("zh").startswith(wording("language.checks", "zh", count=1))
    assert said.text("zh").endswith("法国")
    assert said.localize() == LocalizedText(en=str(said), zh=said.text("zh"))
    assert pickle.loads(pickle.dumps(said)).localize() == said.localize()


@pytest.mark.parametrize("code", ["en", "zh"])
def test_html_escapes_all_but_markup_at_any_depth(code):
    inner = answer("list", items=("<b>", Markup("<i>x</i>"), LocalizedText(en="R&D")))
    html = answer("clauses", clauses=(inner, '"{items}"')).html(code)
    assert isinstance(html, Markup)
    assert [piece for piece in ("&lt;b&gt;", "<i>x</i>", "R&amp;D", "&#34;{items}&#34;") if piece not in html] == []


def test_plurals_and_thousands():
    assert [language("checks", count=count) for count in (0, 1, 1234, Count(1234))] == [
        "0 checks",
        "1 check",
        "1234 checks",
        "1,234 checks",
    ]
    assert [format_count(1, "run"), format_count(0, "run"), format_count(2, "entry", "entries")] == [
        "1 run",
        "0 runs",
        "2 entries",
    ]


def test_a_missing_fact_is_a_bug():
    with pytest.raises(InvariantViolation, match=r"sentences\.fact-given"):
        language("checks")


def test_a_section_without_facts_is_a_mapping():
    assert REGISTER_REASONS["too-late"] != VOTE_REASONS["too-late"]
    assert REGISTER_REASONS.get("no-vote") is None
    assert "no-vote" in VOTE_REASONS


@pytest.mark.parametrize(("name", "sentence"), [("Kestrel, Inc.", "Kestrel, Inc."), ("Kestrel AG", "Kestrel AG.")])
def test_the_full_stop_of_an_abbreviation_ends_the_sentence(name, sentence):
    assert answer("sentence", clause=name) == answer("sentence", clause=name).html("en") == sentence
