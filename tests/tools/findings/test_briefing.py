"""The briefing in a browser and on paper."""

import re
from html import unescape

import pytest
from msgspec.structs import replace

from ipchain.sentences.catalogue import LANGUAGES
from ipchain.tools.findings.briefing import render_briefing, select_for_briefing
from ipchain.tools.findings.file import load_shipped_findings
from ipchain.tools.findings.shown import localize_findings
from ipchain.version import VERSION
from tests.support.report.page_reader import Reading, opened_browser, serious_findings
from tests.support.report.paper import printed, squeezed
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

SELECTION = select_for_briefing(load_shipped_findings())

CROWDED = """() => [...document.querySelectorAll('.fig')].flatMap((figure) => {
  const box = (one) => one.getBoundingClientRect(), all = (tags) => [...figure.querySelectorAll(tags)];
  const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + 3 < b.bottom && b.top + 3 < a.bottom;
  return all('text').filter((one) => {
    const own = one.matches('.inside, [text-anchor=middle]') ? one.previousSibling : figure;
    const others = all('text, rect, circle').filter((it) => it !== one && it !== own);
    return box(one).right > box(own).right + 1 || others.some((it) => meet(box(one), box(it)));
  }).map((one) => one.textContent);
})"""
"""The texts of figures that leave their bar or the figure, or that touch another text or shape."""


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as made:
        yield made


def opened(browser, folder, page, **how):
    (folder / "briefing.html").write_bytes(page)
    return Reading(browser, folder / "briefing.html", **how)


def with_first(**changes):
    whole = load_shipped_findings()
    return replace(whole, findings=(replace(whole.findings[0], **changes), *whole.findings[1:]))


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("language", LANGUAGES)
def test_it_prints_on_two_sheets_at_nine_points_and_fits_a_phone(browser, tmp_path, language):
    with opened(browser, tmp_path, render_briefing(language)) as reading:
        paper = printed(reading.page, tmp_path / "briefing.pdf")
        assert reading.page.evaluate(CROWDED) == []
        assert serious_findings(reading.page) == []
        notices = reading.page.locator("footer span:first-child").all_text_contents()
        assert reading.heard == []
        reading.page.set_viewport_size({"width": 320, "height": 640})
        assert reading.page.evaluate("document.documentElement.scrollWidth") == 320
    assert len(paper.sheets) == 2
    assert paper.smallest >= 9
    assert notices == [wording("finding.simulated", language)] * 2
    assert [squeezed(f"{number}/2") in sheet for number, sheet in enumerate(paper.sheets, 1)] == [True, True]
    if language == "en":  # without a Chinese font, a sheet has boxes and no text
        told = localize_findings(language, SELECTION)
        texts = [text for stream in told.streams for one in stream.findings for text in (one.claim, one.decide)]
        assert [text for text in (*texts, *told.not_shown) if not paper.sheets_with(text)] == []
        assert paper.sheets_with(notices[0]) == 2


def list_words(page):
    """Everything between spaces on the sheets, also in figures, tables and footers."""
    return unescape(re.sub(r"<[^>]*>", " ", page.decode().partition("<main>")[2])).split()


def test_the_two_sheets_have_at_most_900_words():
    assert len(list_words(render_briefing("en"))) <= 900
    assert len(list_words(render_briefing("en", with_first(gist="word " * 300)))) > 900


@pytest.mark.parametrize("language", LANGUAGES)
def test_it_begins_with_version_conclusions_and_warning_and_names_one_scenario_for_each_finding(language):
    page, content = render_briefing(language), localize_findings(language)
    text = " ".join(list_words(page))
    conclusions = [conclusion.text for conclusion in content.conclusions]
    opening = [
        VERSION,
        *conclusions,
        content.warning,
        content.first_finding.claim,
        content.streams[0].findings[0].claim,
    ]

    assert len(conclusions) == 3
    assert sorted(opening, key=text.index) == opening
    assert text.count(content.warning) == text.count(content.first_finding.claim) == 1
    assert page.count(b"<code") == page.count(b"<article") == len(SELECTION.findings)


@pytest.mark.parametrize("language", LANGUAGES)
def test_it_numbers_its_findings_from_one_and_its_conclusions_cite_these_numbers(language):
    page = render_briefing(language).decode()
    articles = re.findall(r'<article id="([\w-]+)"[^>]*>\s*<h3>(\d+)\.', page)
    numbers = dict(articles)
    citations = [re.findall(r"\d+", text) for text in re.findall(r'<li>.*<span class="aside">(.*)</span>', page)]

    assert [int(number) for _, number in articles] == list(range(1, len(articles) + 1))
    assert citations == [[numbers[name] for name in conclusion.rests_on] for conclusion in SELECTION.conclusions]


def test_it_says_where_the_findings_are_that_it_leaves_out():
    findings = load_shipped_findings().findings
    page = unescape(render_briefing("en").decode())

    assert {f'id="{finding.id}"' in page for finding in findings if not finding.in_briefing} == {False}
    assert wording("finding.selection", count=len(findings) + 1) in page


def test_a_text_that_is_too_long_for_its_sheet_or_its_figure_would_be_found(browser, tmp_path):
    long = "<b>long</b> " * 200
    figure = replace(load_shipped_findings().findings[0].figure, title=long)
    with opened(browser, tmp_path, render_briefing("en", with_first(gist=long, figure=figure))) as reading:
        assert reading.page.evaluate(CROWDED) == [long]
        assert reading.page.locator("article b").count() == len(SELECTION.findings)
    with opened(browser, tmp_path, render_briefing("en", with_first(gist=long))) as reading:
        assert len(printed(reading.page, tmp_path / "long.pdf").sheets) > 2
