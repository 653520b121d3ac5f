"""The page as people open it: in a browser, with scripts and without, by keyboard, in print, in two languages."""

import re

import pytest

from tests.support.report.page_reader import (
    BROKEN_WORDS,
    PAPER,
    PHONE,
    Reading,
    Tab,
    everything_open,
    html,
    opened_browser,
    serious_findings,
    without_scripts,
)
from tests.support.report.paper import printed, squeezed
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


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("case", [("failing", "zh"), ("holding", "en")], ids="-".join)
def test_without_scripts_every_word_and_every_drawing_is_there(browser, tab, files, case):
    reading = tab.open(files[case])
    # The script of the messages draws its own part again, with controls; its first drawing stands without.
    static = "#details > section:not(#space-time)"
    words = reading.page.locator(static).all_text_contents()
    scenes = reading.page.locator(".scenes p, .bar title, .events li").all_text_contents()
    drawings = reading.page.locator(f":is({static}) svg").count()
    with Reading(browser, files[case], java_script_enabled=False) as bare:
        page = bare.page
        assert page.locator(static).all_text_contents() == words
        assert page.locator(".scenes p, .bar title, .events li").all_text_contents() == scenes
        assert page.locator(".now").is_visible()
        assert page.locator(f":is({static}) svg").count() == drawings
        assert page.locator("#space-time svg").count() > 0
        assert page.locator("button:visible").count() == 0
        # Without scripts, the reader opens a section by hand.
        assert page.locator("#reproduce .citation").is_hidden()
        page.locator("#reproduce > details > summary").click()
        assert page.locator("#reproduce .citation").is_visible()
        assert bare.heard == []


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


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("media", "size"), [("screen", PHONE), ("print", PAPER)])
def test_no_table_breaks_inside_a_word_on_a_phone_or_on_paper(tab, files, media, size):
    page = tab.open(files["failing", "en"], viewport=size).page
    page.emulate_media(media=media)
    everything_open(page)
    assert page.evaluate(BROKEN_WORDS) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= size["width"]
    page.evaluate("document.querySelector('#story table').style.cssText = 'word-break: break-all; width: 3em'")
    assert page.evaluate(BROKEN_WORDS) != []


def test_on_a_phone_no_column_of_chinese_is_a_tower_of_single_signs(tab, files):
    """Chinese may break after every sign, so a column takes as little room as one of them, unless it is told not to."""
    towers = """() => [...document.querySelectorAll('.scroll :is(td, th)')]
        .map((one) => [one.innerText.trim(), one.getBoundingClientRect().width])
        .filter(([, width]) => width > 0)
        .filter(([text, width]) => (text.length > 6 && width < 60) || (text.search(/.{60}/) >= 0 && width < 150))"""
    page = tab.open(files["holding", "zh"], viewport={"width": 400, "height": 900}).page
    everything_open(page)
    assert page.evaluate(towers) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 400


def test_the_audit_finds_what_is_planted(tab, tmp_path):
    planted = tmp_path / "planted.html"
    top_of_page = without_scripts(html("holding")).partition(b"</header>")[0]
    planted.write_bytes(top_of_page.replace(b"--muted: #55606f;", b"--muted: #d8dde4;"))
    planted.write_text(
        re.sub(r'<meta http-equiv="Content[^>]*>', "", planted.read_text(encoding="utf-8")), encoding="utf-8"
    )
    page = tab.open(planted).page
    assert "color-contrast" in {one[0] for one in serious_findings(page)}


UNTRANSLATED = """() => {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const at = node.parentElement;
    if (at.closest('code, script, style, .own, cite, [lang="en"]')) continue;
    const text = node.textContent.trim();
    if (/[A-Za-z]{2,}[,;:]?\\s+[A-Za-z]{2,}[,;:]?\\s+[A-Za-z]{2,}/.test(text)) found.push(text);
  }
  for (const at of document.querySelectorAll('[aria-label]')) {
    const said = at.getAttribute('aria-label');
    if (!/[\\u4e00-\\u9fff]/.test(said)) found.push(said);
  }
  return found;
}"""

STILL_ENGLISH = (
    """() => [...document.querySelectorAll('body [lang="en"]:not(.own):not(cite)')].map((at) => at.textContent)"""
)

IDENTIFIERS = {"holding": set(), "failing": {"commit_latency.p95", "availability"}, "untested": {"certificates-verify"}}
"""The metrics and invariants that each page's checks name. They are spelt as in a scenario, in every language."""


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("name", IDENTIFIERS)
def test_the_chinese_page_has_no_untranslated_sentence(tab, files, name):
    page = tab.open(files[name, "zh"]).page
    assert page.evaluate(UNTRANSLATED) == []
    assert set(page.evaluate(STILL_ENGLISH)) == IDENTIFIERS[name]

    page.locator("p.note").first.evaluate("note => note.prepend('This was forgotten')")
    assert page.evaluate(UNTRANSLATED) == ["This was forgotten"]


def test_the_first_key_leads_to_the_folds_and_every_control_shows_that_it_has_the_focus(tab, files):
    page = tab.open(files["holding", "en"]).page
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.className") == "skip"
    page.keyboard.press("Enter")
    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.closest('main') !== null")
    outline = page.evaluate("getComputedStyle(document.activeElement).outlineStyle")
    assert outline == "solid"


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


def test_the_keys_move_the_slider_which_says_the_sentence(tab, files):
    reading = tab.open(files["holding", "en"])
    page, slider = reading.page, reading.page.locator("#picture").get_by_role("slider")
    slider.focus()
    for key, time in (("Home", "0:30"), ("ArrowLeft", "0:30"), ("End", "10:00"), ("Home", "0:30")):
        page.keyboard.press(key)
        assert shown(page)[0] == time
    for _ in range(4):
        page.keyboard.press("ArrowRight")
    assert shown(page) == CUT_OFF
    assert slider.get_attribute("aria-valuetext") == page.text_content(".now")


def test_verdict_answer_measures_and_network_fit_the_window_of_a_laptop(tab, files):
    page = tab.open(files["holding", "en"], viewport={"width": 1366, "height": 768}).page
    parts = (".verdict-bar", ".headline", ".measures", ".network-chart")
    boxes = [page.locator(part).bounding_box() for part in parts]
    edges = [edge for box in boxes for edge in (box["y"], box["y"] + box["height"])]
    assert edges == sorted(edges)
    assert edges[-1] <= 768


def test_the_picture_plays_from_the_start_and_stops_when_asked(browser, files):
    # A tab of its own, since a clock cannot be uninstalled.
    with Reading(browser, files["holding", "en"]) as reading:
        page = reading.page
        page.clock.install(time=0)
        page.clock.pause_at(3_600)  # an installed clock runs on with real time
        page.get_by_role("button", name="Play", exact=True).click()
        page.clock.run_for(4_500)
        assert shown(page)[0] == "2:00"
        page.get_by_role("button", name="Pause").click()
        page.clock.run_for(10_000)
        assert shown(page)[0] == "2:00"
        page.get_by_role("button", name="Play", exact=True).click()
        page.clock.run_for(60_000)
        assert (shown(page)[0], page.inner_text(".play")) == ("10:00", "Play")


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


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("scripts", [True, False], ids=["scripts", "no-scripts"])
def test_on_paper_the_folds_are_open_and_the_answer_stands_on_the_first_sheet(browser, files, scripts):
    with Reading(browser, files["holding", "en"], java_script_enabled=scripts, color_scheme="dark") as reading:
        page = reading.page
        page.set_viewport_size({"width": 720, "height": 1000})
        page.emulate_media(media="print")
        if scripts:
            page.evaluate("dispatchEvent(new Event('beforeprint'))")
        assert page.locator("#reproduce .citation").bounding_box()["height"] > 10
        assert page.locator("#legal td").last.bounding_box()["height"] > 10
        assert page.locator(".network-chart").bounding_box()["y"] < 1000
        assert page.locator(".play").is_hidden()
        assert page.evaluate("getComputedStyle(document.body).backgroundColor") == "rgb(255, 255, 255)"


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ["holding", "failing"])
def test_the_first_sheet_of_a4_has_verdict_measures_network_and_events(tab, files, tmp_path, name):
    page = tab.open(files[name, "en"]).page
    parts = (".stamp", ".headline", ".topic li >> nth=-1", ".network-events > .events .event > span >> nth=-1")
    contents = [page.inner_text(part) for part in parts]
    first_sheet, second_sheet, *_ = printed(page, tmp_path / "page.pdf").sheets
    assert [text for text in contents if squeezed(text) not in first_sheet] == []
    assert squeezed(wording("overview.picture")) in second_sheet[:200]


def test_motion_is_only_for_those_who_want_it(tab, files):
    page = tab.open(files["holding", "en"]).page
    playhead = page.locator(".playhead").first
    for wish, duration in (("reduce", "0s"), ("no-preference", "0.25s")):
        page.emulate_media(reduced_motion=wish)
        assert playhead.evaluate("element => getComputedStyle(element).transitionDuration") == duration
