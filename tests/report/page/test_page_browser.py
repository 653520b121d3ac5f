"""The page in a browser: it opens cleanly, fits its window, passes an audit, and its controls work."""

import re

import pytest

from tests.support.report.page_reader import (
    Tab,
    everything_open,
    html,
    opened_browser,
    serious_findings,
    without_scripts,
)
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

PAGES = [(name, language) for name in ("holding", "failing", "untested") for language in ("en", "zh")]


@pytest.fixture(scope="module")
def browser():
    with opened_browser() as made:
        yield made


@pytest.fixture(scope="module")
def tab(browser):
    return Tab(browser)


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("pages")
    made = {}
    for name, language in PAGES:
        made[name, language] = folder / f"{name}.{language}.html"
        made[name, language].write_bytes(html(name, language, "researcher"))
    return made


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("case", PAGES, ids="-".join)
def test_a_page_fits_its_window_and_opens_without_a_word_on_the_console_and_without_a_request(tab, files, case):
    reading = tab.open(files[case])
    everything_open(reading.page)
    reading.page.mouse.wheel(0, 20_000)
    for width in (320, 400, 768, 1280):
        reading.page.set_viewport_size({"width": width, "height": 800})
        assert reading.page.evaluate("document.documentElement.scrollWidth") <= width
    reading.page.wait_for_timeout(100)
    assert reading.heard == []


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("case", "scheme", "has_scripts"),
    [(("holding", "en"), "light", False), (("failing", "en"), "light", True), (("holding", "zh"), "dark", True)],
)
def test_an_automatic_audit_finds_nothing_serious(tab, files, tmp_path, case, scheme, has_scripts):
    """WCAG 2.2 AA, as far as a program can tell; contrast in both schemes."""
    if has_scripts:
        page = tab.open(files[case], color_scheme=scheme).page
        everything_open(page)
    else:
        (tmp_path / "bare.html").write_bytes(without_scripts(html(*case)))
        page = tab.open(tmp_path / "bare.html", color_scheme=scheme).page
        assert page.locator("button:visible").count() == 0
    assert serious_findings(page) == []


def shown(page):
    """The time of the scene, what each office shows, and how many lines are cut."""
    return (
        page.inner_text(".now strong"),
        page.locator(".office .word").all_text_contents(),
        page.locator(".link.cut").count(),
    )


CUT_OFF = ("2:40", ["Borealis Trading", "Borealis Trading", "cut off, Aurora Foods"], 2)


def test_a_click_on_a_cited_step_or_on_a_bar_shows_the_state_then_and_marks_the_row(tab, files):
    page = tab.open(files["holding", "en"]).page
    assert (shown(page), page.inner_text(".here .sign")) == (CUT_OFF, "4")
    track = page.locator(".asked .track")
    track.click(position={"x": track.bounding_box()["width"] - 5, "y": 10})
    assert (shown(page), page.locator(".here").count()) == (("10:00", ["Borealis Trading"] * 3, 0), 0)
    cited_step = page.locator(".rests button").first
    cited_step.click()
    assert page.inner_text(".here .sign") == cited_step.inner_text()


def test_the_checks_can_be_narrowed_to_what_needs_attention(tab, files):
    reading = tab.open(files["failing", "en"])
    page, rows = reading.page, reading.page.locator("#must-hold table").first.locator("tbody tr:visible")
    everything_open(page)
    before = rows.count()
    page.get_by_role("button", name=wording("must-hold.show-attention")).click()
    assert {row.get_attribute("data-tone") for row in rows.all()} == {"does-not-hold"}
    page.get_by_role("button", name=wording("must-hold.show-all")).click()
    assert rows.count() == before


def test_sections_open_by_button_and_by_link_and_the_command_can_be_copied(tab, files):
    page = tab.open(files["holding", "en"]).page
    page.get_by_role("button", name="Close all sections").click()
    assert page.locator("details.fold[open]").count() == 0
    page.locator("#scorecard summary").click()
    page.locator("#scorecard a[href='#power']").first.click()
    page.wait_for_selector("#power > details[open]")
    page.get_by_role("button", name="Open all sections").click()
    assert page.locator("details.fold:not([open])").count() == 0

    page.get_by_role("button", name="Copy").click()
    copied = page.evaluate("getSelection().toString()")
    assert re.fullmatch(r"ipchain run cable-cut(\.ipchain\.yaml)? --seed 42", copied)


def test_motion_is_only_for_those_who_want_it(tab, files):
    page = tab.open(files["holding", "en"]).page
    playhead = page.locator(".playhead").first
    for wish, duration in (("reduce", "0s"), ("no-preference", "0.25s")):
        page.emulate_media(reduced_motion=wish)
        assert playhead.evaluate("element => getComputedStyle(element).transitionDuration") == duration
