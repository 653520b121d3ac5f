"""The gallery, the editor, and what other people's links and files get."""

import json
import re
import zipfile
from pathlib import Path

import pytest

import ipchain
from ipchain.node.keys import build_consortium, make_keys
from ipchain.node.keys.consortium import format_consortium
from ipchain.scenario.files import find_scenario, list_shipped_needs, list_shipped_scenarios
from ipchain.scenario.reading.editions import remove_editions
from tests.support.paths import ROOT
from tests.support.workbench.checks import (
    accessibility_findings,
    add_from_the_menu,
    differences_from_native,
    downloaded,
    read_trace_hash,
    text_of,
    verdict_as_native,
)
from tests.support.workbench.stories import SHORT_CABLE_CUT
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import CABLE_CUT, link, open_link
from tests.support.workbench.users import BUILT_QUESTIONS, SITE, Mouse

SHIPPED = find_scenario("cable-cut").raw.decode()
SMALL = "ipchain: 1\ntitle: Small\noffices: [EM, FR, DE]\nduration: 20 s\n"
ENDLESS = SMALL.replace("20 s", "20 h") + "load: [{register: {kind: trade-mark}, rate: 1 / s}]\n"
MAX_ZIP_BYTES = 21_000_000
"""Room for about ten further questions. `UNUSED` in build.py already leaves out what the page never loads."""
BYTES_PER_QUESTION = 100_400
"""The mean that each question outside CI's sample adds to the zip."""
QUICK_COMPRESSION_BYTES = 1_900_000
"""What the build of a sample adds to the zip by compressing less."""


def saved(user, button):
    user.press("Save")
    return downloaded(user, button)


def report(page):
    return page.frame_locator(".page iframe").locator("body")


# ---- gallery ------------------------------------------------------------------------------------


def test_the_gallery_has_every_shipped_question_or_the_sample_of_ci(user):
    names = [name.rpartition("/")[2] for name, _ in (*list_shipped_scenarios(), *list_shipped_needs())]
    sample = Path(__file__).with_name("questions.txt").read_text(encoding="utf-8").split()

    assert sorted(user.run(BUILT_QUESTIONS)) in (sorted(names), sorted(sample))


@pytest.mark.parametrize("is_served", [broad(True), False], ids=["served", "opened-as-a-file"])
def test_every_question_can_be_read_without_webassembly(browser, address, is_served):
    with browser.new_context() as context:
        context.add_init_script("delete globalThis.WebAssembly")
        user = Mouse(page := context.new_page())
        page.goto(address if is_served else (SITE / "index.html").as_uri())
        user.see(".front")
        names = user.run(BUILT_QUESTIONS)
        cards = user.run("() => [...document.querySelectorAll('.all a')].map((one) => one.hash)")
        assert sorted(cards) == sorted(f"#{name}" for name in names if name != "priority-race"), "it is not listed"
        assert all((SITE / "pages" / f"{name}.{code}.html").is_file() for name in names for code in ("en", "zh"))

        user.press(CABLE_CUT)
        user.press("Report")
        report(page).get_by_text("The ledger shows Borealis Trading").first.wait_for()
        user.press("Scenario")
        user.choose("assignee", "Carpathia Brands", "#steps-2")
        assert "WebAssembly" in user.see(".status.wrong")


@pytest.mark.parametrize(
    "opener", ["Save", *map(broad, ("#offices", "+ Step", "More for step 3", "More for the question"))]
)
def test_the_gallery_and_the_dialogs_are_accessible_in_the_dark_too(without_python, opener):
    user = without_python
    user.page.emulate_media(color_scheme="dark")
    findings = accessibility_findings(user.page)
    user.press(CABLE_CUT)
    user.press(user.see(opener) if opener.startswith("#") else opener)

    assert findings + accessibility_findings(user.page) == []


def test_axe_sees_a_planted_field_without_a_name(page):
    field = page.evaluate_handle("document.querySelector('main').appendChild(document.createElement('input'))")
    findings = accessibility_findings(page)
    field.evaluate("(field) => field.remove()")

    assert [one.split()[0] for one in findings] == ["label"]


def test_the_policy_keeps_the_page_from_another_origin(page, watched, address):
    other = address.replace("127.0.0.1", "localhost")  # the same server

    assert page.evaluate("(url) => fetch(url, { mode: 'no-cors' }).then(() => 'sent', () => 'kept')", other) == "kept"
    assert any("Content Security Policy" in one for one in watched[1])
    watched[1].clear()


def test_the_folder_has_the_licences_of_what_it_holds():
    wheels = re.findall(r"^([\w-]+)==", (ROOT / "workbench/runtime/wheels.txt").read_text(), re.MULTILINE)
    licences = " ".join(file.name.lower().replace("_", "-") for file in (SITE / "licences").iterdir())

    assert [name for name in (*wheels, "preact", "yaml", "libsodium", "python.txt") if name not in licences] == []


def test_the_zip_is_small_enough_with_the_whole_gallery():
    """CI builds only a sample of the gallery, so the size of the rest is estimated."""
    shipped_count = len([*list_shipped_scenarios(), *list_shipped_needs()])
    built_count = len(list((SITE / "stories").iterdir()))
    size = SITE.with_suffix(".zip").stat().st_size
    if built_count < shipped_count:
        size += (shipped_count - built_count) * BYTES_PER_QUESTION - QUICK_COMPRESSION_BYTES

    assert size <= MAX_ZIP_BYTES


# ---- editor -------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", ["office-joins", broad("two-registers"), broad("stolen-key")])
def test_a_shipped_scenario_has_its_native_hash_and_answer(user, name):
    assert differences_from_native(user, name) == []


def test_a_changed_and_saved_story_keeps_its_comments_and_has_the_same_hash_on_the_command_line(user, tmp_path):
    user.press(CABLE_CUT)
    user.choose("Consensus", "authority rotation")
    user.choose("assignee", "Daintree Stores", "#steps-2")
    user.answer()
    name, text = saved(user, "Save scenario")
    (tmp_path / name).write_text(text, encoding="utf-8")

    assert re.findall("#.*", text) == re.findall("#.*", SHIPPED)
    assert "assigns the mark to Borealis" in SHIPPED
    assert "assigns the mark to Borealis" not in text, "the author's caption would mislead"
    assert read_trace_hash(user) == ipchain.run(tmp_path / name).trace_hash
    assert "The ledger shows Daintree Stores" in saved(user, "Save report")[1]
    user.press("Report")
    report(user.page).get_by_text("The ledger shows Daintree Stores").first.wait_for()


def test_an_error_stands_at_its_slot_and_undo_takes_it_back(page, user):
    user.press(CABLE_CUT)
    user.type("When: step 4", "5m")

    assert "5 min" in user.see("#steps-3 .problem")
    assert page.locator("[aria-invalid]").get_attribute("aria-label") == "When: step 4"
    assert accessibility_findings(page) == []
    user.press("Undo")
    assert "Borealis" in user.answer()
    user.press("Redo")
    user.see("#steps-3 .problem")
    user.press("Undo")
    assert text_of(user) == SHIPPED


def test_a_shipped_answer_has_its_causes_and_removing_one_of_them_leaves_a_valid_file(without_python):
    user = without_python
    user.go("priority-race")
    assert len(user.see(".but-for b").splitlines()) == 2
    user.press("More for fault 1")
    user.press("✕ Remove")

    assert re.search(r"but_for: \[dated_by=receipt", text_of(user))


@pytest.mark.parametrize(
    ("rows", "word", "runs"),
    [
        broad("steps", "seize", True),
        ("steps", "move", False),
        broad("steps", "vote", False),
        broad("faults", "clock_skew", True),
    ],
)
def test_an_act_or_a_fault_from_the_menu_runs_or_says_what_it_lacks(user, rows, word, runs):
    user.press(CABLE_CUT)

    assert bool(add_from_the_menu(user, rows, word)) is not runs


def test_the_language_changes_without_a_run_and_says_who_translated(without_python):
    user = without_python
    user.press(CABLE_CUT)
    user.press("中文")
    answer, bar, findings = user.read("#answer"), user.read(".bar"), accessibility_findings(user.page)
    term = user.run("() => document.querySelector('#slot-steps-4-license-term').value")
    user.type("期限", "3 年", "#steps-4")
    user.press("English")

    assert "归谁所有" in answer
    assert term == "5 年"
    assert "term: 3 years" in text_of(user)
    assert "人工智能" in bar
    assert findings == []


def test_a_workbook_can_be_dropped(user, tmp_path):
    rows = [("Application number", "Mark", "Status", "Filing date", "Owner"), ("7", "KEEL", "Filed", "2025-12-01", "A")]
    cells = ("".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) for row in rows)
    kinds = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    relation = f'<Relationships><Relationship Id="a" Target="{{}}" Type="{kinds}/{{}}"/></Relationships>'
    sheet = f"<worksheet><sheetData><row>{'</row><row>'.join(cells)}</row></sheetData></worksheet>"
    with zipfile.ZipFile(path := tmp_path / "商标 2026.xlsx", "w") as book:
        book.writestr("[Content_Types].xml", "<Types/>")
        book.writestr("_rels/.rels", relation.format("xl/workbook.xml", "officeDocument"))
        book.writestr("xl/workbook.xml", '<workbook><sheets><sheet name="Marks" r:id="a"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", relation.format("worksheets/a.xml", "worksheet"))
        book.writestr("xl/worksheets/a.xml", sheet)
    user.go(link(SMALL))
    user.answer()
    user.press("All settings")
    user.give("Choose a file", path)
    user.press("DPMA")

    user.answer()
    assert "1 of 1" in user.read(".setting .outcome")


def test_a_consortium_file_can_be_the_keys_of_a_certificate(user, tmp_path):
    scenario = ipchain.load("cable-cut").value
    cards = {one.code: make_keys(tmp_path / one.code, "pacific", one.code, None).keys for one in scenario.offices}
    (keys := tmp_path / "consortium.yaml").write_text(format_consortium(build_consortium("pacific", scenario, cards)))

    assert verdict_as_native(user, ROOT / "tests/interop/certificates/sale.certificate.txt", keys) != "unreadable"


# ---- bad input ----------------------------------------------------------------------------------


def test_somebody_elses_text_stays_text_on_the_page_and_in_the_report(page, user):
    markup = "<img src=x onerror=document.title=1><script>document.title=1</script>"
    text = SHORT_CABLE_CUT.replace("Borealis Trading (invented)", f'"{markup}"').replace(CABLE_CUT, f'"{markup}"')
    user.go(link(text, "%3Cb%3Etheirs"))

    assert markup in user.answer()
    assert markup in user.read(".question h1")
    assert page.locator("main img, main script").count() == 0
    page.frame_locator("#picture").get_by_text("<img src=x").first.wait_for(state="attached")
    assert page.frame_locator("#picture").locator("img").count() == 0
    user.press("Report")
    report(page).get_by_role("heading", name="<img src=x").first.wait_for()
    assert report(page).locator("img").count() == 0


@pytest.mark.parametrize(
    ("more", "said"),
    [
        ("consensus: {model: 'mine.py:Mine'}\n", "mine.py"),
        ("holdings: {EM: pyodide.csv}\n", "not attached"),
        ("tags: &a [x, x]\nauthors: [*a, *a]\n", "anchor"),
        (f"tags: {'[' * 5000}{']' * 5000}\n", "deep"),
        ("steps: [7, {assign: [1]}, {constructor: 1}, {vote: {ballots: {__proto__: 1}}}]\nparties: 3\n", "step"),
    ],
    ids=["plugin", "path", "aliases", "nesting", "shapes"],
)
def test_a_link_with_a_wrong_text_gets_a_message_and_keeps_its_text(user, more, said):
    user.go(link(SMALL + more))

    assert said in user.see(".problem")
    assert text_of(user) == SMALL + more


@pytest.mark.parametrize(
    ("fragment", "said"),
    [
        (link("#" * 50_000_000), "500 kB"),
        (link(SHIPPED)[:-40], "incomplete"),
        ("a/1/%%%", "incomplete"),
        ("a", "no scenario with this name"),
    ],
    ids=["large", "cut", "damaged", "unknown"],
)
def test_a_link_that_cannot_be_opened_says_why(user, fragment, said):
    user.go(fragment)

    assert said in user.see("p.note:not(:empty)")


@pytest.mark.parametrize(
    ("name", "content", "said"),
    [
        ("large.yaml", b"#" * 500_001, "500 kB"),
        ("large.csv", b"," * 20_000_001, "20 MB"),
        ("latin.yaml", "title: Café".encode("latin-1"), "UTF-8"),
        ("mine.py", b"print(1)", "not opened"),
    ],
    ids=["scenario", "register", "encoding", "code"],
)
def test_a_file_that_cannot_be_used_says_why_and_leaves_the_story(page, user, name, content, said, tmp_path):
    (tmp_path / name).write_bytes(content)
    user.press(CABLE_CUT)
    user.press("All settings")
    page.locator("[type=file]").set_input_files(tmp_path / name)

    assert said in user.see("p.note:not(:empty)")
    assert text_of(user) == SHIPPED


def test_a_link_of_a_release_opens_and_has_its_native_answer(user):
    stored = json.loads((ROOT / "tests" / "released" / "02b1c81b" / "link.json").read_bytes())
    user.go(stored["link"].partition("#")[2])
    user.see(".question")
    user.answer()

    native = ipchain.run(ipchain.load_text(remove_editions(stored["text"]), stored["name"]))
    assert read_trace_hash(user) == native.trace_hash


def test_a_long_run_stops_by_itself(browser, address):
    with browser.new_context() as context:
        user = Mouse(page := context.new_page())
        page.clock.install()
        page.goto(f"{address}#{link(ENDLESS)}")
        user.find("Stop", "body")
        page.clock.fast_forward(46_000)
        assert "30 seconds" in user.see(".status.wrong")


def test_a_register_in_a_code_page_is_read_once_the_user_picks_the_right_name(page, user, tmp_path):
    (tmp_path / "own.csv").write_text("Number,Mark,Status,Owner\n7,NOVA,Filed,Pawełek\n", encoding="windows-1250")
    open_link(user, SMALL)
    user.press("All settings")
    page.locator("[type=file]").first.set_input_files(tmp_path / "own.csv")
    user.press("EUIPO")
    assert "(gb18030)" in user.see(".problem")
    assert "own.csv is not Unicode text" in user.read(".problem")
    user.press("Pawełek (windows-1250)")

    assert "1 of 1" in user.see(".setting .outcome")
    assert "encoding: windows-1250" in text_of(user)
