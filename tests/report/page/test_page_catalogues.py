"""`Localizer` formats sentences, times and numbers, and the glossary has the words of its page."""

import re
from datetime import date
from fractions import Fraction

import pytest
from markupsafe import Markup

from ipchain.errors import InvariantViolation, UsageError
from ipchain.report.page.glossary import build_glossary
from ipchain.report.page.words import Localizer, cite_english_title
from ipchain.sentences.catalogue import load_section, parse_language
from ipchain.sentences.glossary import load_glossary


def test_a_missing_key_a_missing_fact_and_a_needless_fact_are_bugs_of_ours():
    words = Localizer("en")
    for attempt in (
        lambda: words.say("page.nowhere"),
        lambda: words.say("page.length", time="1:00"),
        lambda: words.say("page.skip", name="x"),
    ):
        with pytest.raises(InvariantViolation):
            attempt()


def test_a_fact_that_looks_like_a_place_to_fill_in_stays_as_it_is():
    assert (
        Localizer("en").say("page.tab", verdict="{title}", title="{verdict} {{ 7 * 7 }}")
        == "{title}: {verdict} {{ 7 * 7 }}"
    )


def test_a_fact_that_is_markup_of_ours_makes_the_sentence_markup_and_everything_else_text():
    said = Localizer("en").say("page.tab", verdict=cite_english_title("<b> & \u202eco"), title="<i>x</i>")
    assert isinstance(said, Markup)
    assert said == '<cite lang="en">&lt;b&gt; &amp; \\u202eco</cite>: &lt;i&gt;x&lt;/i&gt;'
    assert not isinstance(Localizer("en").say("page.tab", verdict="<b>", title="x"), Markup)


@pytest.mark.parametrize("wrong", ["", "EN", "fr", "zh-Hans", "en "])
def test_an_unknown_language_is_refused_with_the_known_ones(wrong):
    with pytest.raises(UsageError, match=r"languages: en \(English\), zh \(中文\)"):
        parse_language(wrong)


@pytest.mark.parametrize(
    ("length_us", "english", "chinese"),
    [
        (0, "0 s", "0 秒"),
        (385_873, "0.386 s", "0.386 秒"),
        (2_000_000, "2 s", "2 秒"),
        (42_540_000, "42.5 s", "42.5 秒"),
        (60_000_000, "1 min", "1 分钟"),
        (82_000_000, "1 min 22 s", "1 分 22 秒"),
    ],
)
def test_lengths_of_time_are_as_exact_as_they_are_useful(length_us, english, chinese):
    assert (Localizer("en").length(length_us), Localizer("zh").length(length_us)) == (english, chinese)


def test_numbers_shares_dates_and_lists_are_written_as_the_language_writes_them():
    english, chinese = Localizer("en"), Localizer("zh")
    assert (english.number(12345), english.number(Fraction(1, 3)), english.number(2.5e6)) == (
        "12,345",
        "0.3333",
        "2,500,000",
    )
    assert (english.format_percentage(Fraction(1, 3)), chinese.format_percentage(Fraction(1, 3))) == (
        "33.3\N{NO-BREAK SPACE}%",
        "33.3%",
    )
    assert (english.format_date(date(2026, 1, 9)), chinese.format_date(date(2026, 1, 9))) == (
        "9 January 2026",
        "2026年1月9日",
    )
    assert (english.join_list(["EM", "RU"]), chinese.join_list(["EM", "RU"])) == ("EM, RU", "EM、RU")
    assert english.format_precise_time(150_367_776) == "2:30.367"


def test_the_chinese_glossary_has_a_row_for_every_row_of_the_english_one():
    assert list(load_section("zh", "terms")) == list(load_section("en", "terms"))
    for row in load_glossary("zh"):
        assert re.search(r"[\u4e00-\u9fff]", row.meaning)


def test_the_glossary_of_a_page_holds_the_words_on_it_and_no_others():
    english = [row[0] for row in build_glossary("The ledgers of this consortium; nobody was unpatented.", "en").rows]
    assert english == ["consortium", "ledger"]
    assert [row[0] for row in build_glossary("商标转让", "zh").rows] == ["转让", "商标"]


def test_a_false_friend_shows_every_meaning_with_its_area():
    ((term, *meanings),) = build_glossary("block", "en").rows
    assert term == "block"
    assert [area.text for area, *_ in meanings] == ["ledger", "governance", "network"]
