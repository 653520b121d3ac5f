"""The picture alone in its sandboxed frame: what it is sent, and what it answers."""

import pytest

import ipchain
from ipchain.api.result import reading_of
from ipchain.report.page.alone import render_picture_frame, render_standalone_picture
from tests.support.report.page_reader import Reading, opened_browser

pytestmark = pytest.mark.slow

HOST = """<!doctype html><iframe sandbox="allow-scripts" src="picture.html" width="690" height="700"></iframe>
<script>const told = {}; onmessage = ({data}) => Object.assign(told, data);</script>"""

STORY = """\
ipchain: 1
title: A sale
offices: [EM, JP, AU]
duration: 40 s
parties: {ann: {name: "<b>Ann", home: EM}, ben: {name: Ben, home: JP}}
ask: {owner: nova}
steps:
  - {id: filing, at: 5 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, words: NOVA}}
"""
SALE = "  - {id: sale, at: 20 s, assign: {right: nova, at_office: EM, from: ann, to: ben}}\n"


@pytest.fixture(scope="module")
def pictures():
    return [
        render_standalone_picture(*reading_of(ipchain.run(ipchain.load_text(text))))["en"]
        for text in (STORY, STORY + SALE)
    ]


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    folder = tmp_path_factory.mktemp("frame")
    (folder / "picture.html").write_text(render_picture_frame(), encoding="utf-8")
    (folder / "host.html").write_text(HOST, encoding="utf-8")
    with opened_browser() as browser, Reading(browser, folder / "host.html") as reading:
        yield reading.page
        assert [one for one in reading.heard if "picture.html" not in one] == []


def sent(page, answer, **message):
    """What the frame answers under this name."""
    page.evaluate("([name, message]) => { delete told[name]; frames[0].postMessage(message, '*'); }", [answer, message])
    page.wait_for_function("(name) => name in told", arg=answer)
    return page.evaluate("(name) => told[name]", answer)


def test_it_tells_its_height_and_its_row_and_moves_to_a_step(page, pictures):
    frame = page.frame_locator("iframe")
    assert sent(page, "height", picture=pictures[1]) > page.evaluate("told.bars") > 50
    assert page.evaluate("told.row") == "sale"
    assert sent(page, "row", go="filing") == "filing"
    assert set(frame.locator(".office .word").all_text_contents()) == {"<b>Ann"}
    assert frame.locator(".land").first.bounding_box()["width"] > 600


def test_the_earlier_bar_is_drawn_on_the_axis_of_the_new_one_if_it_differs(page, pictures):
    frame = page.frame_locator("iframe")
    sent(page, "height", picture=pictures[1], before=pictures[0])
    earlier, now = frame.locator(".ghost .bar"), frame.locator(".asked .bar")
    assert (earlier.count(), now.count()) == (1, 2)
    start, width = (float(earlier.get_attribute(name).removesuffix("%")) for name in ("x", "width"))
    assert (start, start + width) == pytest.approx(
        (float(now.first.get_attribute("x").removesuffix("%")), 100), abs=0.5
    )
    sent(page, "height", picture=pictures[1], before=pictures[1])
    assert frame.locator(".ghost").count() == 0


def test_the_asked_bar_stands_alone(page, pictures):
    assert 20 <= sent(page, "height", picture=pictures[1], only="bar") <= 26
    assert page.frame_locator("iframe").locator(".bar:visible").count() == 2
