"""Files that are dropped on the page, and files that are saved from it."""

import re

import pytest

import ipchain
from ipchain.scenario.files import find_scenario
from tests.support.paths import ROOT
from tests.support.workbench.checks import downloaded, read_trace_hash, rewrite, text_of
from tests.support.workbench.stories import SHORT_CABLE_CUT
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link

COLUMNS = "Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Nice classes\n"
REGISTER = f"""{COLUMNS}\
5001,KESTREL,Registered,2019-03-04,2019-09-02,2029-03-04,"Kestrel Tools, Inc.",7;8
5003,熊猫,Registered,2021-07-01,2022-01-10,2031-07-01,熊猫食品有限公司,29
"""
SECOND = f"{COLUMNS}6001,SECOND,Registered,2019-03-04,2019-09-02,2029-03-04,Old Mill Ltd,7;8\n"
CERTIFICATES = ROOT / "tests" / "interop" / "certificates"
NEEDS = "three-offices"
SALE = """\
ipchain: 1
offices: [EM, GB]
parties: {alice: {name: Alice Ltd}, bob: {}}
steps:
  - {at: 5 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: alice, words: NOVA}}
  - {id: sale, at: 9 s, assign: {right: nova, at_office: EM, from: alice, to: bob}}
"""


def write(folder, name, text):
    folder.mkdir(exist_ok=True)
    (folder / name).write_text(text, encoding="utf-8")
    return folder / name


def start(user, question="owner", country="United Kingdom"):
    user.go(f"/start/{question}")
    user.see(".form")
    user.page.keyboard.type(f"NOVA\n{country}\n")
    user.see(".question")
    return user.answer()


def start_with_register(user, folder):
    start(user)
    user.give("Choose a file", write(folder, "register.csv", REGISTER))
    user.press("UKIPO")
    user.answer()


def save_all(user, folder, button="Save scenario"):
    """Save the scenario and each file that the page then offers. Return the scenario's path."""
    user.press("Save")
    path = write(folder, *downloaded(user, button))
    for name in user.read("dialog .files button").splitlines():
        write(folder, *downloaded(user, name))
    user.run("() => document.querySelector('dialog footer button')?.click()")
    return path


def test_a_mark_of_a_dropped_register_is_asked_about_sold_and_saved(user, tmp_path):
    start_with_register(user, tmp_path)
    user.choose("Question: right", "KESTREL")
    assert re.match(r"Kestrel Tools, Inc\.(?!\.)", user.answer())

    user.press("+ Step")
    user.press("Assignment")
    user.choose("assignee", "Baobab", "#steps-3")
    assert user.answer().startswith("Baobab")
    assert "Kestrel Tools, Inc." in user.read("#steps-3 .sentence")

    result = ipchain.run(save_all(user, tmp_path / "sold"))
    assert result.trace_hash == read_trace_hash(user)
    assert "Baobab" in result.answer.questions[0].answer.en


def test_two_registers_are_dealt_with_one_after_the_other(user, tmp_path):
    start(user)
    files = {"photo.png": "", "register.csv": REGISTER, "second.csv": SECOND}
    user.give("Choose a file", *(write(tmp_path, *file) for file in files.items()))
    assert "register.csv" in user.see("dialog h2")
    user.press("UKIPO")
    user.wait("() => document.querySelector('dialog h2')?.innerText.includes('second.csv')")
    user.press("UKIPO")
    user.press("Keep both")

    assert "photo.png" in user.see("p.note")
    user.answer()
    assert "3 of 3" in user.read(".setting .outcome")


@pytest.mark.parametrize(
    ("name", "choice", "records"),
    [
        ("second.csv", "Replace", "1 of 1"),
        broad("register.csv", "Close", "2 of 2"),
        broad("second.csv", "Close", "2 of 2"),
        broad("register.csv", "Replace", "1 of 1"),
    ],
)
def test_a_later_register_replaces_an_earlier_one_only_if_the_user_says_so(user, tmp_path, name, choice, records):
    start_with_register(user, tmp_path)
    user.give("Choose a file", write(tmp_path / "later", name, SECOND))
    if name != "register.csv":
        user.press("UKIPO")
    assert "register.csv" in user.see("dialog h2")
    user.press(choice)

    user.wait("(records) => document.querySelector('.setting .outcome').innerText.includes(records)", records)


@pytest.mark.parametrize(
    "name", ["登记簿【1】.csv", broad(f"{'export-of-the-register-' * 4}2031.csv")], ids=["brackets", "long"]
)
def test_the_page_takes_the_file_that_it_asks_for(user, tmp_path, name):
    user.go(link(f"ipchain: 1\noffices: [GB, EM]\nholdings: {{GB: {name}}}\n"))
    assert name in user.see(".status.wrong")
    user.give("Choose a file", write(tmp_path, name, REGISTER))
    user.wait("() => document.querySelector('dialog, main:not(.stale)')")

    assert not user.read("dialog")
    assert "2 of 2" in user.read(".setting .outcome")


def test_a_second_download_of_the_keys_and_a_certificate_in_a_mail_are_recognised(user, tmp_path):
    keys = write(tmp_path, "run.keys (1).json", (CERTIFICATES / "run.keys.json").read_text(encoding="utf-8"))
    certificate = (CERTIFICATES / "sale.certificate.txt").read_text(encoding="utf-8")
    mail = write(tmp_path, "mail.txt", "Dear colleague, here it is.\n" * 20 + certificate)

    user.give("Open a file", keys)
    assert keys.name in user.see("[data-role=keys]")
    user.give("Open a file", mail)
    assert ipchain.verify(mail, keys).text().splitlines()[0] in user.see("[data-verdict]")


def rename_party(user, text, party, *names):
    """Return the text after these renames."""
    user.go(link(text))
    user.press("All settings")
    for name in names:
        user.type(party, name)
    return text_of(user)


def test_a_party_whose_id_is_a_key_of_the_format_can_be_renamed(without_python):
    text = rename_party(without_python, SALE.replace("alice", "owner"), "Party 1", "Kestrel")

    assert text == SALE.replace("Alice Ltd", "Kestrel").replace("alice", "Kestrel")


@pytest.mark.parametrize("name", ["sale", broad("1号店"), broad("EM")])
def test_a_second_rename_changes_only_the_party(without_python, name):
    text = rename_party(without_python, SALE, "Party 1", name, "Kestrel")

    assert text == SALE.replace("Alice Ltd", "Kestrel").replace("alice", "Kestrel")


@pytest.mark.parametrize(
    ("name", "party_id"), [("Ørsted A/S", "Orsted-A-S"), broad("Weiß 7天", "Weiss"), broad("B站", "party-1")]
)
def test_the_id_of_a_renamed_party_has_no_broken_word(without_python, name, party_id):
    assert f"to: {party_id}}}" in rename_party(without_python, SALE, "Party 2", name)


@pytest.mark.parametrize("spelling", ["Alice Ltd", broad("Alice")])
def test_a_rename_follows_a_step_that_names_the_party_in_another_way(without_python, spelling):
    text = rename_party(without_python, SALE.replace("owner: alice", f"owner: {spelling}"), "Party 1", "Kestrel")

    assert "owner: Kestrel," in text


def test_what_the_page_skips_is_left_out_of_the_saved_file(user, tmp_path):
    text = SHORT_CABLE_CUT.partition("\nexpect:")[0]
    text += """
expect: [{at_end: {right: gone, owner: borealis}}, always: agreement]
switched_off: [gone]
ask: [{owner: aurora-mark, but_for: [gone, cable-cut]}, outcome: gone, status: aurora-mark]
"""
    user.go(link(text))
    user.answer()
    warnings = user.read(".warning").splitlines()
    scenario = ipchain.load(save_all(user, tmp_path))

    assert len(warnings) == 4
    assert [question.but_for for question in scenario.value.ask] == [("cable-cut",), ()]
    assert ipchain.run(scenario).trace_hash == read_trace_hash(user)


@pytest.mark.parametrize(
    "name", ["office-joins", *map(broad, ("a-third-stays-away", "cable-cut", "priority-outage", "two-registers"))]
)
def test_a_saved_scenario_of_the_gallery_runs_and_gives_the_answer_of_the_page(user, tmp_path, name):
    user.go(name)
    user.answer()
    if user.read(".comparison"):
        # An edited comparison runs one seed instead of all.
        rewrite(user, lambda text: f"{text}# mine\n")
        user.answer()
    shown = user.read("#answer")

    scenario = ipchain.load(save_all(user, tmp_path))
    if scenario.compares:
        table = ipchain.compare(scenario.with_seeds(scenario.seeds[:1]), jobs=1).answer.table
        assert table.rows
        assert all(field.text.en in shown for row in table.rows for field in row.fields)
    else:
        assert ipchain.run(scenario).trace_hash == read_trace_hash(user)


def test_the_saved_needs_are_those_on_which_the_page_advises(user, tmp_path):
    user.go(NEEDS)
    user.answer()

    assert save_all(user, tmp_path, "Save requirements").read_bytes() == find_scenario(NEEDS).raw
