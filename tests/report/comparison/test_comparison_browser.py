"""The page of a comparison in a browser: it opens cleanly, fits its window, sorts its tables and saves a picture."""

import xml.etree.ElementTree as ET

import pytest

from ipchain.report.comparison.page import build_comparison_sheet
from ipchain.report.document.blocks import AmountBar, ComparisonGrid, GridCell, GridRow
from ipchain.report.page.frame import PageHeader
from ipchain.report.page.sheet import SheetPage, export_sheet_figures, render_sheet_page
from tests.support.report.comparison_story import html, shown
from tests.support.report.page_reader import Reading, everything_open, opened_browser
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as made:
        yield made


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("comparison")
    made = {}
    for language in ("en", "zh"):
        made[language] = folder / f"report.{language}.html"
        made[language].write_bytes(html(language))
    made["wide"] = folder / "wide.html"
    made["wide"].write_bytes(render_sheet_page(wide_sheet(), "en", "en"))
    return made


def wide_sheet():
    results = ([GridCell(str(n * 37 % 50), n % 3 > 0, bar=AmountBar(n * 37 % 50, limit=30))] * 12 for n in range(50))
    rows = [GridRow(f"candidate {n} · {'Long' * 16}", own) for n, own in enumerate(results)]
    rows.insert(3, GridRow("nothing", [GridCell("does not apply")] * 12))
    grid = ComparisonGrid("wide", "Wide", [f"Heading{n} {'x' * 64}" for n in range(12)], rows)
    return SheetPage(header=PageHeader("Tab", "Question?", ["Answer."]), tables=[grid])


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("scripts", [True, False], ids=["with scripts", "without"])
def test_the_page_opens_without_a_word_on_the_console_and_without_a_request(browser, files, language, scripts):
    with Reading(browser, files[language], java_script_enabled=scripts) as reading:
        assert reading.page.locator("main section").count() == 9
        assert reading.page.locator("figure svg").count() == 3
        assert reading.heard == []


def amounts(page):
    return [
        float(text.split()[-1]) for text in page.locator("#wide tbody td:nth-child(2) .measure").all_text_contents()
    ]


def test_the_reader_sorts_a_long_table_by_a_figure_and_back(browser, files):
    with Reading(browser, files["wide"]) as reading:
        page = reading.page
        before = amounts(page)
        assert before != sorted(before)
        for is_reversed in (False, True):
            page.locator("#wide thead button").first.click()
            assert amounts(page) == sorted(before, reverse=is_reversed)
            assert page.locator("#wide tbody th").last.text_content() == "nothing"


def test_a_picture_is_saved_without_scripts_and_stands_alone(browser, files):
    with Reading(browser, files["en"], java_script_enabled=False) as reading, reading.page.expect_download() as saved:
        reading.page.locator(".save a").first.click()
        saved.value.save_as(path := files["en"].with_name(saved.value.suggested_filename))
    assert (path.name, path.read_bytes()) == next(export_sheet_figures(build_comparison_sheet(shown(), "en"), "en"))
    picture = ET.parse(path).getroot()
    assert wording("page.simulated") in picture.itertext()
    assert "var(" not in path.read_text()
    assert all(one.get("stroke", "").startswith("#") for one in picture.iterfind(".//*[@class='line s0']"))


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("language", ["en", "zh", "wide"])
def test_the_page_is_never_wider_than_its_window(browser, files, language):
    with Reading(browser, files[language]) as reading:
        everything_open(reading.page)
        for width in (320, 768, 1280):
            reading.page.set_viewport_size({"width": width, "height": 800})
            assert reading.page.evaluate("document.documentElement.scrollWidth") <= width
