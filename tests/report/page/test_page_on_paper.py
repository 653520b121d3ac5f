"""On paper, nothing is hidden in a fold or a box, and a heading stays with its rows."""

import pytest

from tests.support.paths import ROOT
from tests.support.report.page_reader import PAPER, Reading, Tab, opened_browser
from tests.support.report.paper import printed
from tests.support.report.shipped_runs import run_shipped

pytestmark = pytest.mark.slow

ASSETS = ROOT / "ipchain" / "report" / "page" / "assets"


CLIPPED_BOXES = """() => [...document.querySelectorAll("pre, .scroll")]
  .filter((box) => box.checkVisibility())
  .filter((box) => box.scrollHeight > box.clientHeight + 1 || (box.matches("pre") && box.scrollWidth > box.clientWidth))
  .map((box) => box.textContent.slice(0, 40))"""

# A closed section is no empty heading, because its finding stands below it.


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as browser:
        yield browser


@pytest.fixture(scope="module")
def tab(browser):
    return Tab(browser)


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
