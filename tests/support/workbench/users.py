"""Users of the workbench: each finds a control by its name, as a person does, and counts what using it costs."""

import os
import time
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from tests.support.paths import ROOT
from tests.support.report.fonts import fixed_fonts
from tests.support.requirements import require

SITE = ROOT / "dist" / "workbench"
BUILT_QUESTIONS = "() => SITE.questions.map((question) => question.name)"
"""CI builds only those in `questions.txt`. A case that needs another question is `broad`."""
DESK, PHONE = {"width": 1366, "height": 860}, {"width": 390, "height": 844}
PATIENCE_S = 240

FIND = """([name, within]) => {
  const scope = document.querySelector("dialog") ?? document.querySelector(within);
  const nameOf = (one) => {
    const label = one.labels?.[0] ?? one;
    return one.getAttribute("aria-label") ?? (label.querySelector("b, .all span") ?? label).textContent.trim();
  };
  const controls = [...(scope?.querySelectorAll("a, button, select, input, textarea") ?? [])];
  const matches = controls.filter((control) => nameOf(control) === name);
  return matches.find((control) => !control.closest("details:not([open])")) ?? matches[0];
}"""
"""The control of this name in the open dialog, else in that part of the page. One in a closed fold comes last."""

FOLD = "(control) => control.closest('details:not([open]) > :not(summary)')?.parentNode.querySelector('summary')"
"""What opens the fold that hides the control."""

TEXTS = "(css) => [...document.querySelectorAll(css)].map((one) => one.innerText)"

GO = """(fragment) => new Promise((resolve) => {
  const before = location.href;
  location.hash = fragment;
  if (location.href === before) resolve();
  else addEventListener("hashchange", () => resolve(), { once: true });
})"""
"""Ends when the page has heard of the new address, so that it does not move the focus later."""

TWO_FRAMES = "() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))"

POLL = """async (argument) => {
  const end = Date.now() + 1000;
  for (;;) {
    const value = (FUNCTION)(argument);
    if ((Array.isArray(value) ? value.length : value) || Date.now() > end) return value;
    await new Promise((resolve) => setTimeout(resolve, 25));
  }
}"""
"""Tries a function for a second. Each call from outside the page takes processor time from the page's Python."""

FORGET_THE_SEARCH = """() => {
  const field = document.querySelector(".front [type=search]");
  field.value = "";
  field.dispatchEvent(new Event("input"));
}"""

IS_SETTLED = """() => Boolean(document.querySelector("main.question:not(.stale), .status.wrong"))"""

DISCARD = """() => {
  const { page } = SITE.words[document.documentElement.lang.split("-")[0]];
  const press = (css, ...names) =>
    [...document.querySelectorAll(css)].find((one) => names.includes(one.textContent))?.click();
  press("dialog footer button", page.close);
  press(".bar button", page.save);
  press("dialog b", page.discard, page.forget);
  press("dialog footer button", page.close);
  for (const key of Object.keys(localStorage)) if (key.includes(":story:")) localStorage.removeItem(key);
}"""


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextmanager
def served(folder=SITE.parent, handler=Quiet):
    """The address of the workbench, below a path as on most static hosts."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(handler, directory=folder)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/{SITE.name}/"
        server.shutdown()


@contextmanager
def chromium():
    """`CHROMIUM` names the program; else it is looked for on the PATH."""
    from playwright.sync_api import sync_playwright

    path = os.environ.get("CHROMIUM") or require("chromium")
    with sync_playwright() as playwright, fixed_fonts() as environment:
        yield playwright.chromium.launch(executable_path=path, args=["--disable-gpu"], env=environment)


def resize(page, screen):
    """The page hears of a new size only with its next frame, and may then fold what a user was about to reach."""
    page.set_viewport_size(screen)
    page.evaluate(TWO_FRAMES)


class User:
    """What does not depend on the browser. `cost` counts clicks, or keys for who has no mouse."""

    cost = 0

    def run(self, function, argument=None):
        raise NotImplementedError

    def _poll(self, function, argument):
        return self.run(function, argument)

    def wait(self, function, argument=None):
        """What the function returns as soon as that is true."""
        until = time.monotonic() + PATIENCE_S
        while not (value := self._poll(function, argument)):
            assert time.monotonic() < until, (
                f"waited in vain for {argument or function}: {self.read('p.note, #answer')}"
            )
            time.sleep(0.05)
        return value

    def read(self, selector):
        return "\n".join(self.run(TEXTS, selector))

    def see(self, selector):
        """The text of what the selector finds, as soon as it finds something. One look, because it may go again."""
        return "\n".join(self.wait(TEXTS, selector))

    def answer(self):
        """Wait for the answer to the last change, which must have one."""
        self.wait(IS_SETTLED)
        assert not self.read(".problem, .status.wrong")
        return self.read("#answer .now")

    def hints(self):
        """Wait until every switch is tried."""
        self.wait("() => document.querySelector('main.question:not(.stale)') && !document.querySelector('.trying')")

    def go(self, fragment):
        self.run(GO, fragment)

    def start_again(self):
        """Leave no changed story behind, and show the front page. Python stays."""
        self.run(DISCARD)
        self.go("")
        self.see(".front")
        self.run(FORGET_THE_SEARCH)
        self.cost = 0


class Mouse(User):
    def __init__(self, page):
        self.page = page
        # Playwright intercepts file choosers only some time after the first listener, and a key can be quicker.
        page.on("filechooser", lambda _chooser: None)

    def run(self, function, argument=None):
        return self.page.evaluate(function, argument)

    def _poll(self, function, argument):
        return self.run(POLL.replace("FUNCTION", function), argument)

    def find(self, name, within):
        self.wait(f"(asked) => Boolean(({FIND})(asked))", [name, within])
        return self.page.evaluate_handle(FIND, [name, within]).as_element()

    def press(self, name, within="body"):
        self.find(name, within).click()
        self.cost += 1

    def choose(self, name, option, within="body"):
        control = self.find(name, within)
        if control.get_attribute("role") == "combobox":
            control.click()
            self.page.keyboard.type(option)
            self.page.locator(f'[role=option][data-label="{option}"]').click()
        else:
            control.select_option(label=option)
        self.cost += 2

    def type(self, name, text, within="body"):
        field = self.find(name, within)
        field.fill(text)
        field.evaluate("(field) => field.blur()")
        self.cost += 1

    def give(self, name, *paths):
        """Drop the files on the page."""
        files = [[path.name, list(path.read_bytes())] for path in paths]
        self.run(
            """(files) => {
              const dataTransfer = new DataTransfer();
              for (const [name, bytes] of files) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
              document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
            }""",
            files,
        )
        self.cost += 1

    def picture(self, path):
        self.page.screenshot(path=path)


class Keyboard(Mouse):
    def _key(self, key):
        self.page.keyboard.press(key)
        self.cost += 1

    def _reach(self, name, within):
        control = self.find(name, within)
        if fold := control.evaluate_handle(FOLD).as_element():
            self._tab_to(fold, name)
            self._key("Enter")
        return self._tab_to(control, name)

    def _tab_to(self, control, name):
        way = """(control) => {
          const position = control.compareDocumentPosition(document.activeElement);
          return position && (position & Node.DOCUMENT_POSITION_FOLLOWING ? "Shift+Tab" : "Tab");
        }"""
        for _ in range(300):
            if not (key := control.evaluate(way)):
                return control
            self._key(key)
        raise AssertionError(f"no key reaches '{name}'")

    def press(self, name, within="body"):
        self._key("Space" if self._reach(name, within).get_attribute("type") == "checkbox" else "Enter")

    def choose(self, name, option, within="body"):
        control = self._reach(name, within)
        if control.get_attribute("role") == "combobox":
            self.type(name, option, within)
            return
        distance = "(list, label) => [...list.options].findIndex((one) => one.text === label) - list.selectedIndex"
        while steps := control.evaluate(distance, option):
            self._key("ArrowDown" if steps > 0 else "ArrowUp")
            assert control.evaluate(distance, option) != steps, f"no key reaches '{option}'"

    def type(self, name, text, within="body"):
        self._reach(name, within)
        self._key("Control+a")
        self.page.keyboard.type(text)
        self._key("Enter")

    def give(self, name, *paths):
        self._reach(name, "body")
        with self.page.expect_file_chooser() as chooser:
            self._key("Space")
        chooser.value.set_files(paths)


class FirefoxMouse(User):
    """Through Selenium, because Playwright drives only a Firefox of its own making."""

    def __init__(self, driver):
        self._driver = driver

    def run(self, function, argument=None):
        return self._driver.execute_script(f"return ({function})(arguments[0])", argument)

    def find(self, name, within):
        control = self.wait(FIND, [name, within])
        self.run("(control) => control.scrollIntoView({ block: 'center' })", control)
        return control

    def press(self, name, within="body"):
        self.find(name, within).click()
        self.cost += 1

    def choose(self, name, option, within="body"):
        from selenium.webdriver.support.select import Select

        control = self.find(name, within)
        if control.get_attribute("role") == "combobox":
            self.type(name, option, within)
            return
        Select(control).select_by_visible_text(option)
        self.cost += 2

    def type(self, name, text, within="body"):
        from selenium.webdriver import Keys

        field = self.find(name, within)
        field.send_keys(Keys.CONTROL, "a")  # `Keys.NULL` does not release Control, but the end of a call does
        field.send_keys(text)
        field.send_keys(Keys.ENTER)  # the page is not redrawn between the keys of one call
        self.cost += 1

    def give(self, name, *paths):
        self.find(name, "body").send_keys("\n".join(map(str, paths)))
        self.cost += 1

    def picture(self, path):
        self._driver.save_screenshot(path)


@contextmanager
def firefox(address):
    """A user of the Firefox on the PATH. Selenium is told both programs, so that it downloads nothing."""
    from selenium import webdriver

    options = webdriver.FirefoxOptions()
    options.add_argument("--headless")
    options.binary_location = require("firefox")
    geckodriver = require("geckodriver")
    with webdriver.Firefox(options, webdriver.FirefoxService(geckodriver)) as driver:
        driver.set_window_size(DESK["width"], DESK["height"] + 90)
        driver.get(address)
        yield FirefoxMouse(driver)
