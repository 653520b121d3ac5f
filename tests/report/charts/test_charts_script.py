"""The script of the space-time diagram in a browser: it draws what the page drew, and names its marks."""

import pytest

from ipchain.report.data.messages import gather_messages
from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.report.charted import result
from tests.support.report.page_reader import Reading, Tab, opened_browser

pytestmark = pytest.mark.slow

SVG = "#space-time-arrows svg"


@pytest.fixture(scope="module")
def file(tmp_path_factory):
    path = tmp_path_factory.mktemp("diagram") / "crash.html"
    path.write_bytes(render_run_page(collect_run_data(result("crash")), "en", "engineer"))
    return path


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as made:
        yield made


@pytest.fixture(scope="module")
def tab(browser):
    return Tab(browser)


def shafts(opened):
    """How many arrows are drawn, by family."""
    found = {}
    for path in opened.locator(f"{SVG} path").all():
        class_ = path.get_attribute("class")
        if class_.startswith("thin "):
            found[class_] = path.get_attribute("d").count("M")
    return found


def lanes(opened):
    return opened.locator(f"{SVG} text.name").all_text_contents()


def shown(opened):
    return opened.locator(".space-time-controls > .note").text_content()


def test_the_script_draws_the_window_that_the_page_drew(browser, tab, file):
    with Reading(browser, file, java_script_enabled=False) as bare:
        drawn, names = shafts(bare.page), lanes(bare.page)
        marks = bare.page.locator(f"{SVG} path.filled").count()
        assert bare.page.locator(".space-time-controls").count() == 0
    lively = tab.open(file)
    assert shafts(lively.page) == drawn
    assert lanes(lively.page) == names
    # The legend of the script has every mark of the page's data, so there are as many or more.
    assert lively.page.locator(f"{SVG} path.filled").count() >= marks
    first, last = gather_messages(RunFacts(result("crash"))).initial_window
    sent = sum(drawn.values())
    assert f"messages sent: {sent}," in shown(lively.page)
    assert first < last
    assert lively.heard == []


def test_pointing_at_a_mark_says_what_it_is(tab, file):
    reading = tab.open(file)
    opened = reading.page
    opened.locator(SVG).scroll_into_view_if_needed()
    box = opened.locator(SVG).bounding_box()
    height, width = box["height"], box["width"]
    told = set()
    for part in range(5, 95, 3):
        opened.mouse.move(box["x"] + width * part / 100, box["y"] + height * 0.3)
        told.add(opened.locator(".space-time-detail").text_content())
    assert any(": sent at 0:" in one or " at 0:" in one for one in told)
    assert reading.heard == []
