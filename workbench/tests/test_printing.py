"""The browser's Print command gives the whole report on the Report tab."""

import pytest

from tests.support.report.paper import printed, squeezed
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import open_link
from tests.support.workbench.users import DESK, SITE, TWO_FRAMES, Mouse

WORDS = "(key) => SITE.words.en.page[key]"
ONE_MARK = """\
ipchain: 1
title: "One mark </style><b id=planted>"
offices: [DE, FR, IT]
parties: {ann: {name: Ann, home: DE}}
duration: 1 min
steps:
  - {at: 5 s, register: {right: nova, kind: trade-mark, at_office: DE, owner: ann, words: NOVA}}
"""


def open_report(user):
    user.press(user.run(WORDS, "tab-page"))
    report = user.page.frame_locator(".page iframe")
    report.locator("footer .tools").wait_for()
    return report


@pytest.mark.parametrize("name", ["goods-at-customs", broad("a-third-stays-away")])
def test_the_report_tab_prints_the_same_sheets_as_the_file(user, browser, tmp_path, name):
    user.go(name)
    last_words = open_report(user).locator("footer .note").inner_text()
    paper = printed(user.page, tmp_path / "tab.pdf")
    with browser.new_context(viewport=DESK) as context:
        page = context.new_page()
        page.goto((SITE / "pages" / f"{name}.en.html").as_uri())

        assert paper == printed(page, tmp_path / "file.pdf")
    assert squeezed(last_words[-30:]) in paper.sheets[-1]


def test_an_own_report_prints_with_the_sections_that_the_reader_opened(user, tmp_path):
    open_link(user, ONE_MARK)
    report = open_report(user)
    definition = report.locator(".glossary dd").first.text_content()[:20]
    closed = printed(user.page, tmp_path / "closed.pdf")
    user.run("() => addEventListener('message', () => (globalThis.hasMessage = true), { once: true })")
    report.locator("#glossary summary").click()
    user.wait("() => globalThis.hasMessage")

    assert squeezed("</style><b id=planted>") in closed.sheets[0]
    assert closed.sheets_with(definition) < printed(user.page, tmp_path / "open.pdf").sheets_with(definition)


def test_the_copy_for_the_printer_runs_nothing_and_is_gone_afterwards(browser, address):
    planted = """<p id="text">Text</p><script>top.hasRun = true</script><iframe srcdoc="x"></iframe>
      <img src="data:," onerror="top.hasRun = true"><meta http-equiv="refresh" content="0; url=#moved">"""
    with browser.new_context() as context:
        context.add_init_script("delete globalThis.WebAssembly")
        real = (SITE / "pages" / "goods-at-customs.en.html").read_text(encoding="utf-8")
        context.route("**/pages/*", lambda route: route.fulfill(body=real.replace("<main>", f"<main>{planted}")))
        user = Mouse(context.new_page())
        user.page.goto(f"{address}#goods-at-customs")
        user.press(user.run(WORDS, "tab-page"))
        user.wait("() => dispatchEvent(new Event('beforeprint')) && Boolean(document.querySelector('#text'))")
        user.wait("() => document.querySelector('img').complete")
        user.run(TWO_FRAMES)

        assert user.page.locator("body:has(#text) :is(script, iframe, meta)").count() == 0
        assert not user.run("() => globalThis.hasRun")
        assert user.page.locator(".page iframe").get_attribute("sandbox") == "allow-scripts"
        user.run("() => dispatchEvent(new Event('afterprint'))")
        assert user.page.locator("body").count() == 1
        assert user.run("() => document.adoptedStyleSheets.length") == 0


def test_the_print_button_opens_the_browsers_dialog(user):
    user.go("goods-at-customs")
    open_report(user)
    user.run("() => addEventListener('beforeprint', () => (globalThis.isPrinting = true), { once: true })")
    user.press(user.run(WORDS, "print"))

    user.wait("() => globalThis.isPrinting")
