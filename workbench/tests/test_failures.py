"""A managed laptop: web servers that lack or change a file, caches, a folder opened as files, and older browsers."""

from contextlib import contextmanager
from threading import Event

import pytest

from tests.support.workbench.sweeps import broad
from tests.support.workbench.users import SITE, Mouse, Quiet, served

CHANGED = "#cable-cut"
PORTAL = b"<!doctype html>\n<html><title>Sign in to reach ipchain</title></html>"


def server(file, send, asked=None):
    """A handler that calls `send` for this one file, and notes every address in `asked`."""

    class Handler(Quiet):
        def do_GET(self):  # noqa: N802 - the name that the server calls
            if asked is not None:
                asked.append(self.path)
            if not self.path.partition("?")[0].endswith(f"/{file}"):
                super().do_GET()
            else:
                send(self)

    return Handler


def sending(content):
    def send(request):
        request.send_response(200)
        request.send_header("Content-Type", "text/plain")
        request.end_headers()
        request.wfile.write(content())

    return send


def not_found(request):
    request.send_error(404)


@contextmanager
def visitor(browser, handler=Quiet, script=""):
    with served(handler=handler) as address, browser.new_context() as context:
        context.add_init_script(script)
        yield Mouse(context.new_page()), address


def change_a_story(user, address):
    user.page.goto(address + CHANGED)
    user.choose("assignee", "Carpathia Brands", "#steps-2")


@pytest.mark.parametrize(
    ("file", "send"),
    [
        broad("pyodide.asm.wasm", not_found),
        broad("pyodide.asm.wasm", sending(lambda: PORTAL)),
        broad("python_stdlib.zip", not_found),
        broad("libraries.bin", not_found),
        broad("ipchain.bin", sending(lambda: (SITE / "ipchain.bin").read_bytes()[:9999])),
        broad("worker.js", not_found),
        ("worker.js", sending(lambda: PORTAL)),
    ],
    ids=["wasm", "portal", "zip", "bin", "cut-short", "script", "portal-for-a-script"],
)
def test_a_file_that_the_server_does_not_send_is_named_and_the_answer_is_outdated(browser, file, send):
    with visitor(browser, server(file, send)) as (user, address):
        change_a_story(user, address)

        assert file in user.see(".status.wrong")
        assert user.see("main.stale .outdated-mark")


def test_the_page_recovers_needs_no_type_for_wasm_or_segmenter_and_asks_for_every_file_with_its_build(browser):
    """One test, because Python takes ten seconds to start."""
    mended, asked = Event(), []
    plain = sending((SITE / "pyodide.asm.wasm").read_bytes)
    handler = server(
        "pyodide.asm.wasm", lambda request: plain(request) if mended.is_set() else not_found(request), asked
    )
    with visitor(browser, handler, "delete Intl.Segmenter") as (user, address):
        change_a_story(user, address)
        assert "pyodide.asm.wasm" in user.see(".status.wrong")
        mended.set()
        user.press("Run again")
        assert "Borealis Trading" in user.see(".headline:has(.outdated-mark)")
        assert not user.read(".hint, .but-for")
        user.see("main.question:not(.stale)")

        assert "Carpathia Brands on the ledger" in user.answer()
        assert not user.read(".outdated-mark, .crash")
        assert [one for one in asked if not one.endswith("?" + user.run("() => SITE.build"))] == [f"/{SITE.name}/"]


def test_a_server_that_never_answers_is_given_up(browser):
    is_asked, is_over = Event(), Event()
    handler = server("worker.js", lambda _: (is_asked.set(), is_over.wait()))
    with visitor(browser, handler) as (user, address):
        try:
            user.page.clock.install()
            change_a_story(user, address)
            user.wait("() => document.querySelector('.status')?.innerText")
            user.page.clock.fast_forward(91_000)

            assert user.run("() => SITE.words.en.page['no-start']") in user.see(".status.wrong")
        finally:
            is_over.set()
    assert is_asked.is_set()


@pytest.mark.parametrize("send", [broad(not_found), sending(lambda: PORTAL)], ids=["missing", "portal"])
def test_missing_switches_of_a_story_are_named(browser, send):
    with visitor(browser, server("cable-cut.js", send), "delete globalThis.WebAssembly") as (user, address):
        user.page.goto(address + CHANGED)

        assert "cable-cut.js" in user.see("p.note:not(:empty, .crash)")
        assert not user.read(".crash")


@pytest.mark.parametrize(
    ("file", "send"),
    [
        broad("picture.html", not_found),
        ("picture.html", sending(lambda: PORTAL)),
        broad("frame.html", not_found),
        broad("cable-cut.en.html", sending(lambda: PORTAL)),
        broad("cable-cut.en.html", sending(lambda: (SITE / "pages" / "cable-cut.en.html").read_bytes()[:9999])),
    ],
    ids=["picture", "portal-for-the-picture", "frame", "portal-for-a-report", "report-cut-short"],
)
def test_a_picture_or_a_report_that_is_not_sent_is_named_in_its_place_until_another_try_works(browser, file, send):
    mended = Event()
    handler = server(file, lambda request: Quiet.do_GET(request) if mended.is_set() else send(request))
    with visitor(browser, handler, "delete globalThis.WebAssembly") as (user, address):
        user.page.goto(address + CHANGED)
        if file != "picture.html":
            user.press("Report")

        assert file in user.see(".missing")
        assert user.page.locator("iframe").count() == 0
        mended.set()
        user.press("Run again")
        user.page.frame_locator("iframe").get_by_role("slider").first.wait_for()


@pytest.mark.parametrize("send", [broad(not_found), sending(lambda: PORTAL)], ids=["missing", "portal"])
def test_a_missing_report_is_not_saved(browser, send):
    with visitor(browser, server("cable-cut.en.html", send), "delete globalThis.WebAssembly") as (user, address):
        user.page.goto(address + CHANGED)
        user.press("Save")
        user.press("Save report")

        assert "cable-cut.en.html" in user.see("p.note:not(:empty)")


def test_opened_as_a_file_the_page_stays_and_the_report_opens_beside_it(browser):
    with browser.new_context() as context:
        user = Mouse(page := context.new_page())
        page.goto(address := (SITE / "index.html").as_uri() + CHANGED)
        with context.expect_page() as opened:
            user.press("Save")
            user.press("Save report")

        opened.value.wait_for_url("**/pages/cable-cut.en.html*")
        assert page.url.startswith(address)
        assert str(SITE / "pages" / "cable-cut.en.html") in user.see("p.note:not(:empty)")


@pytest.mark.parametrize("file", ["app.js", broad("site.js")])
def test_without_its_script_the_page_says_so_and_lists_the_reports(browser, file):
    with visitor(browser, server(file, not_found)) as (user, address):
        user.page.goto(address)

        user.page.locator(".fallback [role=alert]").wait_for()
        assert user.page.locator("[href='pages/cable-cut.en.html']").is_visible()


@pytest.mark.parametrize(
    ("lacking", "button"),
    [
        ("delete globalThis.CompressionStream", "Copy link"),
        broad("delete HTMLDialogElement.prototype.showModal", "Copy link"),
    ],
    ids=["in-an-action", "in-drawing"],
)
def test_an_error_of_the_page_is_said_and_greys_the_answer_until_another_page_is_opened(browser, lacking, button):
    with visitor(browser, script=f"delete globalThis.WebAssembly; {lacking}") as (user, address):
        user.page.goto(address + CHANGED)
        user.press(button)

        assert "Error" in user.see(".crash")
        assert user.run("() => getComputedStyle(document.querySelector('main')).filter") != "none"
        user.go("")
        user.see(".front")
        assert not user.read(".crash")
