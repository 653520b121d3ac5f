"""The page of several ledgers in a browser: no complaint, no words on top of each other, on phone and paper."""

from itertools import combinations

import pytest

from tests.support.report.page_reader import PHONE, Reading, everything_open, opened_browser, serious_findings
from tests.support.report.paper import printed
from tests.support.report.shipped_runs import run_shipped

WORDS = """() => [...document.querySelectorAll(".lanes tspan")].map(one => {
    const box = one.getBoundingClientRect();
    return [one.textContent, box.left, box.right - 4, box.top + 3, box.bottom - 3];
})"""


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as made:
        yield made


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("name", "language"), [("stolen-signers", "en"), ("two-registers", "zh"), ("five-in-a-row", "en")]
)
def test_the_page_of_several_ledgers_can_be_read(browser, tmp_path, name, language):
    path = tmp_path / "page.html"
    run_shipped(name).report(language).save(path)
    with Reading(browser, path) as reading:
        everything_open(reading.page)
        words = reading.page.evaluate(WORDS)
        assert reading.page.locator("#picture .bar").count() > 1
        assert printed(reading.page, tmp_path / "page.pdf").smallest >= 9
        assert reading.heard == []
        assert serious_findings(reading.page) == []

        reading.page.set_viewport_size(PHONE)
        assert reading.page.evaluate("document.documentElement.scrollWidth <= window.innerWidth")

    assert len(words) > 30
    pairs = combinations(words, 2)
    assert [(a[0], b[0]) for a, b in pairs if a[1] < b[2] and b[1] < a[2] and a[3] < b[4] and b[3] < a[4]] == []
