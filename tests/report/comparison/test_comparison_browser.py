"""The page of a comparison in a browser: with scripts and without, sorted, saved, audited, and on paper."""

import lzma
import xml.etree.ElementTree as ET
from pathlib import Path

import msgspec
import pytest

from ipchain.report.comparison.data import ComparisonPageData
from ipchain.report.comparison.page import build_comparison_sheet, render_comparison_page
from ipchain.report.document.blocks import AmountBar, ComparisonGrid, GridCell, GridRow
from ipchain.report.page.frame import PageHeader
from ipchain.report.page.sheet import SheetPage, export_sheet_figures, render_sheet_page
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.tools.advice.needs.reading import load_needs
from ipchain.tools.advice.report.sheet import render_advice_page
from ipchain.tools.advice.search import advise
from tests.support.report.comparison_story import html, shown
from tests.support.report.page_reader import Reading, everything_open, opened_browser, serious_findings
from tests.support.report.page_reader import html as page_of_run
from tests.support.report.paper import printed, squeezed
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


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("scripts", [True, False], ids=["with scripts", "without"])
def test_the_page_opens_without_a_word_on_the_console_and_without_a_request(browser, files, language, scripts):
    with Reading(browser, files[language], java_script_enabled=scripts) as reading:
        assert reading.page.locator("main section").count() == 9
        assert reading.page.locator("figure svg").count() == 3
        assert reading.heard == []


def test_the_bars_of_a_column_have_one_scale_with_and_without_a_colour(browser, tmp_path):
    rows = [GridRow(str(series), [GridCell("1", bar=AmountBar(1))], series=series) for series in (0, None)]
    sheet = SheetPage(
        header=PageHeader("Tab", "Question?", ["Answer."]), tables=[ComparisonGrid("bars", "Bars", ["Amount"], rows)]
    )
    (tmp_path / "bars.html").write_bytes(render_sheet_page(sheet, "en", "en"))
    with Reading(browser, tmp_path / "bars.html") as reading:
        coloured, plain = (bar.bounding_box()["width"] for bar in reading.page.locator(".measure svg").all())
    assert coloured == plain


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


def test_without_scripts_cells_stand_in_the_order_of_the_file(browser, files):
    with Reading(browser, files["en"], java_script_enabled=False) as reading:
        cells = reading.page.locator("#cells tbody th").all_text_contents()
        assert cells == ["qqraft · near baseline", "qqraft · far baseline", "qqpbft · near", "qqpbft · far"]
        assert reading.page.locator("button:visible").count() == 0


def test_a_picture_is_saved_without_scripts_and_stands_alone(browser, files):
    with Reading(browser, files["en"], java_script_enabled=False) as reading, reading.page.expect_download() as saved:
        reading.page.locator(".save a").first.click()
        saved.value.save_as(path := files["en"].with_name(saved.value.suggested_filename))
    assert (path.name, path.read_bytes()) == next(export_sheet_figures(build_comparison_sheet(shown(), "en"), "en"))
    picture = ET.parse(path).getroot()
    assert wording("page.simulated") in picture.itertext()
    assert "var(" not in path.read_text()
    assert all(one.get("stroke", "").startswith("#") for one in picture.iterfind(".//*[@class='line s0']"))


def test_fifty_long_names_by_twelve_columns_print_at_nine_points_under_their_headings(browser, files, tmp_path):
    with Reading(browser, files["wide"]) as reading:
        paper = printed(reading.page, tmp_path / "wide.pdf")
    assert paper.smallest >= 9
    assert paper.sheets_with(wording("page.simulated")) == len(paper.sheets) > 3
    assert all("Heading0" in sheet or "Heading6" in sheet for sheet in paper.sheets if "candidate" in sheet)


def test_a_page_that_the_browser_shrinks_would_be_found(browser, files, tmp_path):
    with Reading(browser, files["en"]) as reading:
        assert printed(reading.page, tmp_path / "a.pdf").smallest >= 9
        reading.page.evaluate("document.querySelector('#cells').style.width = '900px'")
        assert printed(reading.page, tmp_path / "b.pdf").smallest < 9


def test_every_sheet_of_a_single_run_says_that_it_is_simulated_and_has_letters_of_nine_points(browser, tmp_path):
    (tmp_path / "run.html").write_bytes(page_of_run("failing"))
    with Reading(browser, tmp_path / "run.html") as reading:
        paper = printed(reading.page, tmp_path / "run.pdf")
        reading.page.evaluate("document.querySelectorAll('.network-view svg text').forEach((label) => label.remove())")
        without_chart_labels = printed(reading.page, tmp_path / "run.pdf")
    assert paper.sheets_with(wording("page.simulated")) == len(paper.sheets) > 1
    assert without_chart_labels.smallest >= 9
    assert paper.smallest >= 7  # the network and its messages are scaled to the width of the sheet


def test_raft_and_pbft_has_its_bars_on_the_first_screen_and_prints_on_three_sheets(browser, tmp_path):
    """The file is `data/comparison.json` after all 30 seeds: few seeds give no intervals, and so a shorter page."""
    stored = lzma.decompress(Path(__file__).with_name("raft-and-pbft.json.xz").read_bytes())
    (tmp_path / "report.html").write_bytes(
        render_comparison_page(msgspec.json.decode(stored, type=ComparisonPageData), "en")
    )
    with Reading(browser, tmp_path / "report.html") as reading:
        box = reading.page.locator("#cells").bounding_box()
        assert box["y"] + box["height"] < 720
        for size in ("A4", "Letter"):
            paper = printed(reading.page, tmp_path / "report.pdf", size)
            assert paper.sheets_with(wording("page.simulated")) == len(paper.sheets) <= 3
            assert paper.smallest >= 9


def test_advice_prints_on_one_sheet_and_its_exclusions(browser, tmp_path):
    (tmp_path / "advice.html").write_bytes(
        render_advice_page(advise(load_needs("three-offices"), where=WorkerPool(jobs=1)).advice)
    )
    with Reading(browser, tmp_path / "advice.html") as reading:
        last = reading.page.locator("#costs p").last.text_content()
        paper = printed(reading.page, tmp_path / "advice.pdf", "Letter")
        assert serious_findings(reading.page) == []
    assert squeezed(last) in paper.sheets[0]
    assert paper.sheets_with(wording("page.simulated")) == len(paper.sheets) <= 2
    assert paper.smallest >= 9


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("language", "scheme"), [("en", "light"), ("zh", "dark")])
def test_an_automatic_audit_finds_nothing_serious(browser, files, language, scheme):
    with Reading(browser, files[language], color_scheme=scheme) as reading:
        everything_open(reading.page)
        assert serious_findings(reading.page) == []


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("language", ["en", "zh", "wide"])
def test_the_page_is_never_wider_than_its_window(browser, files, language):
    with Reading(browser, files[language]) as reading:
        everything_open(reading.page)
        for width in (320, 768, 1280):
            reading.page.set_viewport_size({"width": width, "height": 800})
            assert reading.page.evaluate("document.documentElement.scrollWidth") <= width
