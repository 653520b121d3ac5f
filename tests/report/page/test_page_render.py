"""The page is deterministic, works without scripts, and loads nothing."""

import hashlib
import re
from base64 import b64encode
from html.parser import HTMLParser
from itertools import pairwise

import msgspec
import pytest

from ipchain.report.data import messages
from ipchain.report.data.run import RunData, collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.report.page.sections import SECTIONS, SECTIONS_FOR, choose_sections
from ipchain.sentences.reasons import REGISTER_REASONS
from ipchain.sentences.visible_text import encode_json_file
from tests.support.report.page_reader import dossier, html
from tests.support.report.results import result
from tests.support.wording.sentences import wording

VOID = {
    "meta",
    "link",
    "br",
    "hr",
    "img",
    "input",
    "path",
    "circle",
    "rect",
    "line",
    "polyline",
    "polygon",
    "use",
    "wbr",
}
ALL = [(name, language) for name in ("holding", "failing", "untested") for language in ("en", "zh")]


class Outline(HTMLParser):
    """Every element with its attributes, and whether they nest."""

    def __init__(self, text):
        super().__init__(convert_charrefs=True)
        self.elements, self.open, self.torn = [], [], []
        self.feed(text)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.elements.append((tag, dict(attrs), tuple(self.open)))
        if tag not in VOID:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.elements.append((tag, dict(attrs), tuple(self.open)))

    def handle_endtag(self, tag):
        if tag in VOID:
            return
        if not self.open or self.open.pop() != tag:
            self.torn.append((tag, self.getpos()))


@pytest.fixture(scope="module", params=ALL, ids="-".join)
def outline(request):
    return Outline(html(*request.param, "researcher").decode())


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
def test_every_element_is_closed_where_it_was_opened(outline):
    assert outline.torn == []
    assert outline.open == []


@pytest.mark.slow
def test_no_two_elements_share_an_id(outline):
    ids = [attributes["id"] for _, attributes, _ in outline.elements if "id" in attributes]
    assert sorted(ids) == sorted(set(ids))


@pytest.mark.slow
def test_every_reference_leads_to_an_element_of_the_page(outline):
    ids = {attributes["id"] for _, attributes, _ in outline.elements if "id" in attributes}
    links = {attributes["href"] for tag, attributes, _ in outline.elements if tag == "a"}
    assert {link for link in links if not link.startswith("#") or link[1:] not in ids} == set()
    for _, attributes, _ in outline.elements:
        for name in ("aria-labelledby", "aria-describedby", "aria-controls"):
            assert set((attributes.get(name) or "").split()) <= ids, attributes


@pytest.mark.slow
def test_no_element_is_styled_or_scripted_in_its_own_attributes(outline):
    for tag, attributes, _ in outline.elements:
        own = {name for name in attributes if name.startswith("on") or name in {"style", "src", "srcset", "action"}}
        assert own == set(), (tag, attributes)


@pytest.mark.slow
def test_every_table_has_a_name_and_every_head_of_it_a_scope(outline):
    tables = [attributes for tag, attributes, _ in outline.elements if tag == "table"]
    captions = sum(tag == "caption" for tag, _, _ in outline.elements)
    named = sum("aria-label" in attributes or "aria-labelledby" in attributes for attributes in tables)
    assert len(tables) == captions + named > 0
    assert [attributes for tag, attributes, _ in outline.elements if tag == "th" and "scope" not in attributes] == []


@pytest.mark.slow
def test_headings_never_skip_a_level_on_the_way_down(outline):
    levels = [int(tag[1]) for tag, _, _ in outline.elements if re.fullmatch("h[1-6]", tag)]
    assert levels[0] == 1
    assert levels.count(1) == 1
    assert all(after <= before + 1 for before, after in pairwise(levels)), levels


@pytest.mark.slow
def test_every_drawing_says_in_words_what_it_shows(outline):
    for tag, attributes, within in outline.elements:
        if tag == "svg" and "svg" not in within and attributes.get("aria-hidden") != "true":
            assert attributes.get("aria-label") or attributes.get("aria-labelledby"), attributes


@pytest.mark.slow
@pytest.mark.parametrize("reader", SECTIONS_FOR)
def test_a_reader_gets_its_own_sections_in_its_order_each_with_a_finding(reader):
    text = html("holding", "en", reader).decode()
    folds = re.findall(r'<section id="([\w-]+)"[^>]*>\n<details[^>]*>\n<summary>.*?class="finding">(.*?)</span>', text)
    assert [name for name, _ in folds if name != "glossary"] == list(choose_sections(dossier("holding"), reader))
    assert all(finding for _, finding in folds)


@pytest.mark.slow
def test_a_member_gets_the_law_and_an_engineer_the_messages():
    member, engineer = (html("holding", "en", reader).decode() for reader in ("member", "engineer"))
    assert '<section id="legal"' in member
    assert '<section id="legal"' not in engineer
    assert "space-time-data" in engineer
    assert "space-time-data" not in member
    assert not re.search(r'<details class="fold[^>]* open>', member)
    assert set(SECTIONS_FOR["researcher"]) == set(SECTIONS)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "language"), ALL)
def test_the_longest_page_is_smaller_than_a_megabyte(name, language):
    assert len(html(name, language, "researcher")) < 1_000_000


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_same_run_makes_the_same_bytes_also_by_way_of_its_file(language):
    made = collect_run_data(result())
    again = msgspec.json.decode(encode_json_file(made), type=RunData)
    assert render_run_page(made, language) == render_run_page(again, language)
    assert encode_json_file(again) == encode_json_file(made)


@pytest.mark.slow
def test_the_policy_names_the_hashes_of_the_one_style_and_the_one_script():
    text = html("holding").decode()
    (policy,) = re.findall(r'http-equiv="Content-Security-Policy" content="([^"]*)"', text)
    for kind in ("style", "script"):
        (content,) = re.findall(rf"<{kind}>(.*?)</{kind}>", text, re.DOTALL)
        wanted = b64encode(hashlib.sha256(content.encode()).digest()).decode()
        assert f"{kind}-src &#39;sha256-{wanted}&#39;" in policy
    assert "default-src &#39;none&#39;" in policy
    assert "unsafe" not in policy


@pytest.mark.slow
def test_nothing_on_the_page_comes_from_or_leads_to_a_network():
    for name, language in ALL:
        text = html(name, language).decode()
        addresses = set(re.findall(r"(?:https?:)?//[a-z0-9][\w.-]*\.[a-z]{2,}", text))
        assert addresses <= {"http://www.w3.org"}, addresses


@pytest.mark.slow
def test_every_page_says_that_it_is_simulated_and_sends_nothing():
    for name, _ in ALL:
        english, chinese = html(name, "en").decode(), html(name, "zh").decode()
        assert wording("page.simulated") in english
        assert wording("page.privacy") in english
        assert wording("page.simulated", "zh") in chinese
        assert '<html lang="zh-Hans">' in chinese


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "word", "first"),
    [
        (
            "failing",
            "Failed",
            wording("verdict.first-at-office", time="|", offices="IP Australia").partition("|")[2],
        ),
        ("untested", "Not tested", wording("verdict.first-untested")),
    ],
)
def test_without_a_stored_answer_the_verdict_and_the_first_thing_that_went_wrong_stand_first(name, word, first):
    text = render_run_page(msgspec.structs.replace(dossier(name), answer=None), "en").decode()
    section = text.partition('<section id="verdict"')[2].partition("</section>")[0]
    assert re.findall(r'class="stamp \w+">([^<]*)', text) == [word]
    assert first in section


def test_what_went_wrong_first_names_moment_office_fault_and_reason():
    section = html("failing").decode().partition('<section id="verdict"')[2].partition("</section>")[0]
    assert re.search(wording("verdict.first-at-office", time="1:\\d\\d\\.\\d{3}", offices="IP Australia"), section)
    assert "refused because no-part-here" in section
    assert "The owner has paid" in section
    assert 'href="#check-1"' in section


@pytest.mark.slow
def test_a_refused_attempt_stands_in_its_place_in_the_life_of_the_right():
    section = html("holding").decode().partition('<section id="rights"')[2].partition("</section>")[0]
    rows = re.findall(r'<tr class="row-(\w+)">(.*?)</tr>', section, re.DOTALL)
    texts = [re.sub(r"<[^>]+>|\s+", " ", row) for _, row in rows]
    (refused,) = [number for number, (tone, _) in enumerate(rows) if tone == "stop"]
    assert "Attempt: " + wording("rights.did-assign", party="Aurora Foods", to="Carpathia Brands") in texts[refused]
    assert REGISTER_REASONS["not-owner"] in texts[refused]
    assert "to Borealis Trading" in texts[refused - 1]
    assert "Licensed exclusively" in texts[refused + 1]


@pytest.mark.slow
def test_every_entry_shows_its_place_on_the_ledger_and_its_category_as_data():
    section = html("holding").decode().partition('<section id="rights"')[2].partition("</section>")[0]
    assert re.findall(r'<data value="([^"]+)">', section) == [
        "ST.27 A", "ST.27 W", "ST.27 A", "ST.27 A", "ST.27 R", "ST.27 S",
    ]  # fmt: skip
    assert "block 107, entry 2" in section


@pytest.mark.slow
def test_a_long_story_is_thinned_with_a_note_and_the_name_of_the_data():
    long = dossier("holding")
    steps = tuple(
        msgspec.structs.replace(step, id=f"{step.id}-{turn}") for turn in range(60) for step in long.story.steps
    )
    text = render_run_page(
        msgspec.structs.replace(long, story=msgspec.structs.replace(long.story, steps=steps)), "en"
    ).decode()
    assert text.count('<tr class="request">') == 240
    assert wording("page.more-left-out", count=181, file="data/events.jsonl") in text


def test_the_window_of_messages_has_a_length_also_for_what_failed_at_the_very_end():
    moments = list(range(0, 300_000, 100))
    for start in (None, 0, 150_000, 299_999, 300_000):
        first, last = messages._choose_first_window(moments, [5_000] * len(moments), 0, 300_000, start)
        assert 0 <= first < last <= 300_000, start


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("language", "told"), [("en", "takes 0.003 s more"), ("zh", "核验另需 0.003 秒")])
def test_what_a_message_costs_beside_its_way_is_told_where_the_scenario_gives_it(language, told):
    shown = dossier("holding")
    costed = msgspec.structs.replace(
        shown,
        measured=msgspec.structs.replace(
            shown.measured, assumptions=msgspec.structs.replace(shown.measured.assumptions, handling_us=3_000)
        ),
    )

    assert told in render_run_page(costed, language, "engineer").decode()
    assert told not in html("holding", language, "engineer").decode()
