"""On paper, nothing covers the verdict, nothing is hidden in a fold or a box, and no sheet is left nearly empty."""

import pytest

from tests.support.paths import ROOT
from tests.support.report.page_reader import PAPER, Reading, Tab, opened_browser
from tests.support.report.paper import printed
from tests.support.report.shipped_runs import run_shipped

pytestmark = pytest.mark.slow

ASSETS = ROOT / "ipchain" / "report" / "page" / "assets"

BAND_ABOVE_THE_VERDICT = """() => {
  const band = getComputedStyle(document.body, "::before");
  const top = (selector) => document.querySelector(selector).getBoundingClientRect().top;
  const bandTop = top("body") + (parseFloat(band.top) || 0);
  return parseFloat(band.height) > 0 && bandTop + parseFloat(band.height) <= top(".verdict-bar");
}"""

CLIPPED_BOXES = """() => [...document.querySelectorAll("pre, .scroll")]
  .filter((box) => box.checkVisibility())
  .filter((box) => box.scrollHeight > box.clientHeight + 1 || (box.matches("pre") && box.scrollWidth > box.clientWidth))
  .map((box) => box.textContent.slice(0, 40))"""

# A closed section is no empty heading, because its finding stands below it.
EMPTY_HEADINGS = """() => [...document.querySelectorAll("details:not(.fold) > summary")]
  .filter((summary) => summary.checkVisibility() && !summary.nextElementSibling.checkVisibility())
  .map((summary) => summary.textContent)"""


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as browser:
        yield browser


@pytest.fixture(scope="module")
def tab(browser):
    return Tab(browser)


@pytest.fixture(scope="module")
def fork(tmp_path_factory):
    path = tmp_path_factory.mktemp("paper") / "report.html"
    path.write_text(run_shipped("lying-office").report().html, encoding="utf-8")
    return path


@pytest.fixture(scope="module")
def sale(tmp_path_factory):
    path = tmp_path_factory.mktemp("paper") / "report.html"
    path.write_text(run_shipped("cable-cut").report().html, encoding="utf-8")
    return path


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("has_scripts", [True, False], ids=["scripts", "no-scripts"])
def test_folded_reasons_are_printed(browser, sale, tmp_path, has_scripts):
    with Reading(browser, sale, java_script_enabled=has_scripts) as reading:
        reasons = reading.page.locator(".reasons details:not([open]) p").all_text_contents()
        paper = printed(reading.page, tmp_path / "report.pdf")

    assert reasons
    assert [reason for reason in reasons if not paper.sheets_with(reason[:40])] == []


def test_a_section_that_the_reader_opens_is_printed_without_empty_headings(tab, sale):
    page = tab.open(sale, viewport=PAPER).page
    page.locator("#interop-heading").click()
    assert page.evaluate(EMPTY_HEADINGS)
    page.emulate_media(media="print")

    assert page.evaluate(EMPTY_HEADINGS) == []


def test_opening_all_sections_opens_their_inner_folds(tab, sale):
    page = tab.open(sale).page
    page.get_by_role("button", name="Open all sections").click()

    assert page.locator("#interop details.inner").count() > 3
    assert page.locator("details.inner:not([open]), .reasons details:not([open])").count() == 0


def test_the_table_of_metrics_is_printed_whole_on_three_sheets(tab, sale, tmp_path):
    page = tab.open(sale).page
    page.evaluate("""() => {
      const table = document.querySelector("[aria-labelledby=metrics-caption]");
      document.body.replaceChildren(table);
    }""")
    names = page.locator("th code").all_text_contents()
    paper = printed(page, tmp_path / "metrics.pdf")

    assert len(names) > 50
    assert [name for name in names if not paper.sheets_with(name)] == []
    assert len(paper.sheets) <= 3
    assert paper.smallest >= 9


def test_the_band_of_a_fork_ends_above_the_verdict(tab, fork):
    page = tab.open(fork, viewport=PAPER).page
    page.emulate_media(media="print")

    assert page.evaluate(BAND_ABOVE_THE_VERDICT)


def test_events_that_overflow_the_first_sheet_do_not_get_a_sheet_of_their_own(tab, fork, tmp_path):
    page = tab.open(fork).page
    page.evaluate("""() => {
      const style = (selector) => document.querySelector(selector).style;
      document.querySelector(".network-view").append("LAST-EVENT");
      document.querySelector(".grounds").prepend("FIRST-GROUND");
      style(".network-events").breakBefore = "page";
      style(".grounds").height = "5cm";
    }""")
    paper = printed(page, tmp_path / "report.pdf")

    assert ["FIRST-GROUND" in sheet for sheet in paper.sheets if "LAST-EVENT" in sheet] == [True]


def test_long_lines_and_long_tables_are_not_left_in_a_scrolling_box(tab, tmp_path):
    path = tmp_path / "boxes.html"
    styles = "".join(
        (ASSETS / f"{name}.css").read_text(encoding="utf-8") for name in ("page", "overview", "comparison")
    )
    table = f"<table>{'<tr><td>row</td></tr>' * 80}</table>"
    path.write_text(
        f"<!doctype html><style>{styles}</style><div class='portfolio'><pre>{'column ' * 80}</pre></div>"
        f"<div class='plots'><details class='numbers' open><div class='scroll'>{table}</div></details></div>",
        encoding="utf-8",
    )
    page = tab.open(path, viewport=PAPER).page
    on_screen = page.evaluate(CLIPPED_BOXES)
    page.emulate_media(media="print")

    assert len(on_screen) == 2
    assert page.evaluate(CLIPPED_BOXES) == []


def test_a_closed_section_is_printed_only_if_its_heading_has_a_finding(tab, fork):
    page = tab.open(fork, viewport=PAPER).page
    page.emulate_media(media="print")

    assert not page.locator("#glossary-heading").is_visible()
    assert page.locator("#latency-heading").is_visible()
    page.evaluate("document.querySelector('#glossary details').open = true")
    assert page.locator("#glossary-heading").is_visible()


def test_a_heading_stays_with_the_first_of_its_rows(tab, tmp_path):
    path = tmp_path / "rows.html"
    rows = "<dl class='rows'>" + "<div><dt><code>ROW</code></dt><dd>text</dd></div>" * 7 + "</dl>"
    sheets = "".join(
        f"<div class='body' style='break-before: page'><div style='height: {height}px'></div><h3>HEAD</h3>{rows}</div>"
        for height in range(940, 1010, 2)
    )
    path.write_text(f"<!doctype html><style>{(ASSETS / 'page.css').read_text('utf-8')}</style>{sheets}", "utf-8")
    page = tab.open(path).page
    paper = printed(page, tmp_path / "rows.pdf")

    assert paper.sheets_with("HEAD") == paper.sheets_with("HEADROW") == 35
