"""No edit is lost to a link, a file, Undo or a second tab, and the address passes on the scenario that is shown."""

import base64
import json
import random
import re
import time
import zlib
from collections import Counter
from contextlib import ExitStack

import pytest

import ipchain
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.files import find_scenario
from tests.support.paths import ROOT
from tests.support.workbench.checks import read_trace_hash, text_of
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link
from tests.support.workbench.users import DISCARD, Mouse

SHIPPED = find_scenario("goods-at-customs").raw.decode()
SMALL = "ipchain: 1\ntitle: Small\noffices: [EM, FR, DE]\nduration: 20 s\n"
MINE, THEIRS = "# mine\n", "# theirs\n"

WITHOUT_PYTHON = "delete window.WebAssembly;"
FULL_STORAGE = "Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };"
BLOCKED_STORAGE = "Object.defineProperty(window, 'localStorage', { get() { throw new DOMException(''); } });"
ONE_TEXT_PER_NAME = """{
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = function (key, text) { setItem.call(this, key.replace(/~\\d+$/, ""), text); };
}"""
"""A planted bug: each version of a scenario replaces the one that had its name."""
UNDO_OF_ALL_EDITS = """addEventListener("keydown", ({ key, repeat }) => {
  for (let i = 0; key === "z" && !repeat && i < 9; i++)
    dispatchEvent(new KeyboardEvent("keydown", { key, ctrlKey: true, repeat: true }));
});"""
"""A planted bug: one Undo takes back every edit."""

COMPLETE_ADDRESS = "() => !location.hash.endsWith('/') && location.href"
PRESS = """(key) => {
  const controls = [...document.querySelectorAll(".bar button, dialog b")];
  controls.find((control) => control.textContent === SITE.words.en.page[key])?.click();
}"""


class Tab(Mouse):
    """A tab whose user works on the YAML."""

    def __init__(self, context, address):
        super().__init__(context.new_page())
        self.page.goto(address)
        self.see("main")

    def open(self, fragment):
        self.go("")
        self.see(".front")
        self.go(fragment)
        self.see(".question")

    def reload(self):
        self.page.reload()
        self.see(".question")

    def text(self):
        self.see(".question")
        self.run(PRESS, "tab-yaml")
        return self.run("() => document.querySelector('textarea').value")

    def append(self, line):
        text = self.text() + line
        self.page.locator("textarea").fill(text)
        return text

    def undo(self):
        self.run("() => dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true }))")

    def discard(self):
        for key in ("save", "discard", "forget"):
            self.run(PRESS, key)

    def copy_address(self):
        return self.wait(COMPLETE_ADDRESS)

    def list_versions(self, name):
        """The texts that the front page leads to: the user's own scenarios, and the shipped one of this name."""
        self.go("")
        self.see(".front")
        css = f".yours a, .all a[href='#{name}']"
        texts = []
        for fragment in self.run("(css) => [...document.querySelectorAll(css)].map((a) => a.hash)", css):
            self.open(fragment)
            texts.append(self.text())
        return sorted(texts)

    def says(self, key, story_id=""):
        sentence = self.run("(key) => SITE.words.en.page[key]", key)
        return self.read("p.note") == sentence.format(id=story_id)


@pytest.fixture
def new_browser(browser, address):
    """Start a browser with empty storage. The result opens a tab in it."""
    errors = []
    with ExitStack() as stack:

        def start(script=WITHOUT_PYTHON):
            context = stack.enter_context(browser.new_context())
            context.add_init_script(script)
            context.on("weberror", lambda event: errors.append(event.error))
            return lambda fragment="": Tab(context, f"{address}#{fragment.split('#')[-1]}")

        yield start
    assert errors == []


@pytest.fixture
def new_tab(new_browser):
    return new_browser()


def unpack(address):
    return zlib.decompress(base64.urlsafe_b64decode(address.rpartition("/")[2] + "=="), wbits=-15).decode()


# ---- links and files ----------------------------------------------------------------------------


@pytest.mark.parametrize("is_link", [True, False], ids=["link", "stored"])
def test_an_older_edition_is_removed_when_a_scenario_opens(user, is_link):
    older = f"{SMALL}law: 2027-01\n"
    if is_link:
        user.go(link(older))
    else:
        user.run("(text) => localStorage.setItem(`ipchain:${location.pathname}:story:kept`, text)", older)
        user.go("kept")

    sentence = user.run("() => SITE.words.en.page['older-edition']").format(edition=NEWEST_EDITION)
    user.wait("(sentence) => document.querySelector('p.note').textContent === sentence", sentence)
    assert text_of(user) == SMALL


def test_a_link_withholds_a_confidential_text_that_the_browser_keeps(new_tab, new_browser):
    first, second = (f"{SMALL}steps: [{{deposit: {{at_office: EM, by: ann, text: {text}}}}}]\n" for text in "AB")
    withheld = first.replace("text: A", "withheld: 1")
    tabs = [new_tab(link(text)) for text in (first, second)]
    assert [tab.text() for tab in tabs] == [first, second], "the link of an earlier release keeps its text"

    assert [unpack(tab.copy_address()) for tab in tabs] == [withheld, withheld]
    for tab in tabs:
        tab.reload()
    assert [tab.text() for tab in tabs] == [first, second]
    assert new_browser()(tabs[0].copy_address()).text() == withheld


def test_a_second_version_has_the_files_and_the_trace_hash_of_its_name(user):
    text = find_scenario("office-joins").raw.decode()
    user.run("(text) => localStorage.setItem(`ipchain:${location.pathname}:story:office-joins`, text)", text + MINE)
    user.go(link(text + THEIRS, "office-joins"))
    user.see(".question")
    user.answer()

    assert "office-joins~2" in user.read("p.note")
    assert read_trace_hash(user) == ipchain.run("office-joins").trace_hash


def test_the_links_and_stored_scenarios_of_releases_open(new_tab):
    tab = new_tab()
    tab.run("(text) => localStorage.setItem('ipchain:/workbench/:story:a design', text)", SMALL)
    texts = {SMALL}
    for path in sorted((ROOT / "tests" / "released").glob("*/link.json")):
        released = json.loads(path.read_bytes())
        tab.open(released["link"].partition("#")[2])
        assert tab.text() == released["text"]
        texts.add(released["text"])

    assert len(texts) > 1
    assert tab.list_versions("a design") == sorted(texts)
    assert new_tab("a%20design").text() == SMALL


# ---- the address --------------------------------------------------------------------------------


def test_the_address_does_not_pass_off_a_shipped_register_as_the_users_own(user, tmp_path):
    """`test_files.py` shows that a page which gets such a text asks for the file."""
    shipped = ROOT / "scenarios" / "use-cases" / "office-joins.csv"
    own = tmp_path / shipped.name
    own.write_bytes(shipped.read_bytes().replace(b"BOREALIS", b"KESTREL"))
    user.go("office-joins")
    user.answer()
    shipped_hash = read_trace_hash(user)
    user.give("Choose a file", own)
    user.see(".what-changed")
    user.answer()

    assert read_trace_hash(user) != shipped_hash
    assert f"files: own-{own.name}" in unpack(user.wait(COMPLETE_ADDRESS))
    user.run(DISCARD)
    assert read_trace_hash(user) == shipped_hash


def test_in_the_moment_of_an_edit_the_address_is_no_link_to_the_earlier_text(new_tab, new_browser):
    tab = new_tab("goods-at-customs")
    tab.text()
    tab.copy_address()
    address = tab.run("""() => {
      const field = document.querySelector("textarea");
      field.value += "# mine\\n";
      field.dispatchEvent(new Event("input"));
      return location.href;
    }""")
    tab.reload()

    assert tab.text() == SHIPPED + MINE
    assert new_browser()(address).says("bad-link")


def test_a_slow_reload_right_after_an_edit_shows_the_edit(new_tab, address):
    def answer_slowly(request):
        time.sleep(2)  # meanwhile the old page completes its address
        request.continue_()

    tab = new_tab("goods-at-customs")
    tab.append(MINE)
    tab.open(link(SMALL, "goods-at-customs"))
    tab.page.route(address, answer_slowly)
    edited = tab.append(THEIRS)
    tab.page.reload()
    tab.see("main")

    assert not tab.says("bad-link")
    assert tab.text() == edited


def test_a_reload_keeps_the_text_of_a_slot_that_has_the_focus(new_tab):
    tab = new_tab("goods-at-customs")
    tab.press("All settings")
    tab.find("Party 1", "body").click()
    tab.page.keyboard.type("Kestrel")
    tab.reload()

    assert "Kestrel" in tab.text()
    assert len(tab.list_versions("goods-at-customs")) == 1


def test_a_cut_link_does_not_open_the_story_that_the_tab_showed_before(new_tab, address):
    tab = new_tab("goods-at-customs")
    tab.append(MINE)
    tab.page.goto("about:blank")
    tab.page.goto(f"{address}#goods-at-customs/1/")
    tab.see("main")
    assert tab.says("bad-link")

    tab.page.reload()
    tab.see("main")
    assert tab.says("bad-link")


def test_back_and_forward_lead_to_the_latest_text_and_make_no_copy(new_tab):
    tab = new_tab(link(SMALL))
    tab.copy_address()
    mine = tab.append(MINE)
    tab.reload()
    tab.page.go_back()
    tab.wait("() => document.querySelector('.question.on-story')")
    assert unpack(tab.copy_address()) == mine

    tab.page.go_forward()
    assert tab.text() == mine
    assert tab.list_versions("theirs") == [mine]


def test_back_does_not_restore_a_removed_scenario(new_tab):
    tab = new_tab(link(SMALL))
    tab.copy_address()
    tab.discard()
    tab.see(".front")
    tab.page.go_back()
    tab.see("p.note:not(:empty)")

    assert tab.says("unknown-question")
    assert tab.list_versions("theirs") == []


# ---- two tabs -----------------------------------------------------------------------------------


def test_two_tabs_keep_both_edits_and_say_so_while_the_user_types_on(new_tab):
    first, second = new_tab("goods-at-customs"), new_tab("goods-at-customs")
    second.copy_address()
    first.append(MINE)
    second.text()
    second.page.locator("textarea").press("Control+End")
    second.page.keyboard.type(THEIRS)

    assert second.says("other-tab", "goods-at-customs~2")
    second.page.go_back()
    assert second.text() == SHIPPED + THEIRS
    assert new_tab().list_versions("goods-at-customs") == [SHIPPED + MINE, SHIPPED + THEIRS]


@pytest.mark.parametrize(
    ("name", "start"), [broad("goods-at-customs", SHIPPED), ("own", SMALL)], ids=["shipped", "own"]
)
def test_a_reload_shows_what_another_tab_has_added_and_makes_no_copy(new_tab, name, start):
    first = new_tab(link(start, name))
    mine = first.append(MINE)
    first.copy_address()
    second = new_tab(name)
    newest = second.append(THEIRS)
    second.page.close()
    first.wait("(text) => !Object.values(localStorage).includes(text)", mine)
    first.reload()

    assert first.text() == newest
    assert first.says("newest-text")
    assert first.list_versions(name) == [newest]


@pytest.mark.parametrize("script", [broad(FULL_STORAGE), BLOCKED_STORAGE], ids=["full", "blocked"])
def test_without_storage_the_page_warns_and_keeps_the_texts_while_it_is_open(new_browser, script):
    tab = new_browser(WITHOUT_PYTHON + script)("goods-at-customs")
    assert not tab.read("p.note")
    tab.append(MINE)
    assert tab.says("not-stored")
    tab.open(link(SMALL, "goods-at-customs"))
    assert tab.list_versions("goods-at-customs") == sorted([SHIPPED + MINE, SMALL])

    prompts = []
    tab.page.on("dialog", lambda dialog: (prompts.append(dialog.type), dialog.accept()))
    shown = unpack(tab.copy_address())
    tab.reload()
    assert prompts == ["beforeunload"]
    assert tab.text() == shown


# ---- Undo ---------------------------------------------------------------------------------------


def test_undo_does_not_take_back_a_link_or_the_edits_of_another_tab(new_tab):
    first = new_tab(link(SHIPPED + MINE, "goods-at-customs"))
    first.undo()
    assert first.text() == SHIPPED + MINE

    first.append(MINE)
    newest = new_tab("goods-at-customs").append(THEIRS)
    first.wait("(text) => Object.values(localStorage).includes(text)", newest)
    first.open("goods-at-customs")
    first.undo()
    assert first.text() == newest


# ---- random use ---------------------------------------------------------------------------------

ACTIONS = {
    "edit": 9,
    "undo": 3,
    "discard": 1,
    "link": 2,
    "address": 1,
    "name": 1,
    "scenario_file": 2,
    "register": 2,
    "tab": 2,
    "close": 2,
    "reload": 3,
    "back": 1,
}
STORED_TEXTS = "() => Object.values(localStorage)"
PAUSE = "() => { const now = performance.now.bind(performance); performance.now = () => now() + 60_000; }"
"""Advances the page's clock, because keystrokes without a pause between them are undone together."""
REGISTER = "Application number,Mark,Owner\n5001,KESTREL,Kestrel Tools\n"


class RandomUser:
    """Uses up to three tabs. Each of `ACTIONS` is a method, and `expected` has the texts that must still open."""

    def __init__(self, new_tab, seed, folder):
        self.new_tab = new_tab
        self.folder = folder
        self.rng = random.Random(seed)
        self.story_name, self.start = self.rng.choice([("goods-at-customs", SHIPPED), ("own", SMALL)])
        self.tabs = [new_tab(link(self.start, self.story_name))]
        self.expected = set()
        self.edits = set()
        self.step = 0

    def find_lost_texts(self):
        """Do each action as often as `ACTIONS` says, in random order. Stop at the first loss."""
        actions = list(Counter(ACTIONS).elements())
        self.rng.shuffle(actions)
        for action in actions:
            self.step += 1
            tab = self.rng.choice(self.tabs)
            getattr(self, action)(tab, tab.text())
            self.expected.discard(SHIPPED)

            # Check at once, because a later step could store a lost text again.
            stored = sorted((tab if tab in self.tabs else self.tabs[-1]).run(STORED_TEXTS))
            if lost := self.expected - set(stored):
                return lost
            for other in self.tabs:  # they see a write after a delay
                other.wait("(texts) => String(Object.values(localStorage).sort()) === String(texts)", stored)
        return self.expected - set(self.new_tab().list_versions(self.story_name))

    def _record_edit(self, before, after):
        self.edits.add((before, after))
        self.expected = self.expected - {before} | {after}

    def _expect_shown(self, tab, text):
        assert tab.text() == text
        self.expected.add(text)

    def edit(self, tab, before):
        """Make two edits, so that an Undo has more than one to take back."""
        for letter in "ab":
            after = tab.append(f"# {self.step}{letter}\n")
            tab.run(PAUSE)
            self._record_edit(before, after)
            before = after

    def undo(self, tab, before):
        """Only the text of the one edit that is taken back may go."""
        tab.undo()
        after = tab.text()
        if (after, before) in self.edits:
            self.expected = self.expected - {before} | {after}

    def discard(self, tab, before):
        tab.discard()
        self.expected.discard(before)
        tab.open(link(self.start, self.story_name))

    def link(self, tab, _before):
        text = self.start + self.rng.choice(["", THEIRS, f"# link {self.step}\n"])
        tab.open(link(text, self.story_name))
        self._expect_shown(tab, text)

    def address(self, tab, _before):
        sender = self.rng.choice(self.tabs)
        text = sender.text()
        tab.open(sender.copy_address().partition("#")[2])
        self._expect_shown(tab, text)

    def name(self, tab, _before):
        if self.start == SHIPPED:
            tab.open(self.story_name)

    def scenario_file(self, tab, _before):
        text = f"{self.start}# file {self.step}\n"
        file = self.folder / f"{self.story_name}.ipchain.yaml"
        file.write_text(text, encoding="utf-8")
        tab.give("Open a file", file)
        tab.see(".question.on-story")
        self._expect_shown(tab, text)

    def register(self, tab, before):
        file = self.folder / f"register-{self.step}.csv"
        file.write_text(REGISTER, encoding="utf-8")
        tab.give("Choose a file", file)
        # Each register goes to another office, so that none replaces an earlier one.
        tab.page.locator("dialog .choices button").nth(before.count(".csv")).click()
        after = tab.text()
        assert file.name in after
        assert set(re.findall("(?m)^# .*", before)) <= set(after.splitlines())
        self._record_edit(before, after)

    def tab(self, _tab, before):
        self.tabs.append(self.new_tab(link(before, self.story_name)))
        if len(self.tabs) > 3:
            self.close(self.tabs[0], "")

    def close(self, tab, _before):
        tab.page.goto("about:blank")  # Playwright's `close` does not wait for `pagehide`
        tab.page.close()
        self.tabs.remove(tab)
        self.tabs = self.tabs or [self.new_tab(link(self.start, self.story_name))]

    def reload(self, tab, _before):
        """Undo follows, because it must not take back what the page has only read."""
        tab.reload()
        self.undo(tab, tab.text())

    def back(self, tab, _before):
        tab.page.go_back()


@pytest.mark.parametrize("seed", [0, broad(1)])
def test_random_edits_undos_files_links_and_tabs_lose_no_text(new_tab, seed, tmp_path):
    assert RandomUser(new_tab, seed, tmp_path).find_lost_texts() == set()


@pytest.mark.parametrize("bug", [ONE_TEXT_PER_NAME, UNDO_OF_ALL_EDITS], ids=["one-text-per-name", "undo-of-all-edits"])
def test_random_use_finds_the_loss_of_a_planted_bug(new_browser, bug, tmp_path):
    assert RandomUser(new_browser(WITHOUT_PYTHON + bug), 0, tmp_path).find_lost_texts()
