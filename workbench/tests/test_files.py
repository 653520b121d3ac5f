"""Files that are dropped on the page, and files that are saved from it."""

import re

import pytest

import ipchain
from ipchain.scenario.files import find_scenario
from tests.support.paths import ROOT
from tests.support.workbench.checks import downloaded, text_of
from tests.support.workbench.tasks import link
from tests.support.workbench.users import IS_SETTLED

COLUMNS = "Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Nice classes\n"
REGISTER = f"""{COLUMNS}\
5001,KESTREL,Registered,2019-03-04,2019-09-02,2029-03-04,"Kestrel Tools, Inc.",7;8
5003,熊猫,Registered,2021-07-01,2022-01-10,2031-07-01,熊猫食品有限公司,29
"""
SECOND = f"{COLUMNS}6001,SECOND,Registered,2019-03-04,2019-09-02,2029-03-04,Old Mill Ltd,7;8\n"
CERTIFICATES = ROOT / "tests" / "interop" / "certificates"
GALLERY = (ROOT / "workbench" / "tests" / "questions.txt").read_text(encoding="utf-8").split()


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


def start_with_register(user, folder, question="owner"):
    start(user, question)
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


def read_trace_hash(user):
    return user.run("() => document.querySelector('.because code').textContent")


def test_a_mark_of_a_dropped_register_is_asked_about_sold_licensed_and_saved(user, tmp_path):
    start_with_register(user, tmp_path)
    user.choose("Question: right", "KESTREL")
    assert re.match(r"Kestrel Tools, Inc\.(?!\.)", user.answer())
    assert ipchain.run(save_all(user, tmp_path / "asked")).trace_hash == read_trace_hash(user)

    user.press("+ Step")
    user.press("Assignment")
    user.choose("assignee", "Baobab", "#steps-3")
    assert user.answer().startswith("Baobab")
    assert "Kestrel Tools, Inc." in user.read("#steps-3 .sentence")
    user.press("+ Step")
    user.press("Licence")
    user.choose("licensee", "熊猫食品有限公司", "#steps-4")
    user.answer()

    result = ipchain.run(save_all(user, tmp_path / "sold"))
    assert result.trace_hash == read_trace_hash(user)
    assert "Baobab" in result.answer.questions[0].answer.en
    assert "熊猫食品有限公司" in result.ask("licensees", "GB-5001").answer.en


def test_the_portfolio_of_an_owner_in_a_dropped_register_names_its_mark(user, tmp_path):
    start_with_register(user, tmp_path, "portfolio")
    user.choose("Question: party", "Kestrel Tools, Inc.")

    assert "KESTREL" in user.answer()


def test_the_portfolio_starter_names_its_mark_and_the_country(user):
    answer = start(user, "portfolio", "Kenya")

    assert "NOVA" in answer
    assert "own in Kenya?" in user.read("h1")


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


@pytest.mark.parametrize("name", ["second.csv", "register.csv"])
@pytest.mark.parametrize(("choice", "records"), [("Close", "2 of 2"), ("Replace", "1 of 1")])
def test_a_later_register_replaces_an_earlier_one_only_if_the_user_says_so(user, tmp_path, name, choice, records):
    start_with_register(user, tmp_path)
    user.give("Choose a file", write(tmp_path / "later", name, SECOND))
    if name != "register.csv":
        user.press("UKIPO")
    assert "register.csv" in user.see("dialog h2")
    user.press(choice)

    user.wait("(records) => document.querySelector('.setting .outcome').innerText.includes(records)", records)


def test_a_second_download_of_the_keys_and_a_certificate_in_a_mail_are_recognised(user, tmp_path):
    keys = write(tmp_path, "run.keys (1).json", (CERTIFICATES / "run.keys.json").read_text(encoding="utf-8"))
    certificate = (CERTIFICATES / "sale.certificate.txt").read_text(encoding="utf-8")
    mail = write(tmp_path, "mail.txt", "Dear colleague, here it is.\n" * 20 + certificate)

    user.give("Open a file", keys)
    assert keys.name in user.see("[data-role=keys]")
    user.give("Open a file", mail)
    assert ipchain.verify(mail, keys).text().splitlines()[0] in user.see("[data-verdict]")


def test_a_renamed_party_has_its_new_name_in_a_certificate(user, tmp_path):
    user.go("cable-cut")
    user.press("All settings")
    user.type("Party 2", "Kestrel GmbH")
    user.answer()
    user.press("Save")
    user.press("Save certificate")
    names = user.see("dialog .files button").splitlines()
    *certificates, keys = sorted(
        (write(tmp_path, *downloaded(user, name)) for name in names), key=lambda path: path.suffix == ".json"
    )

    texts = [ipchain.verify(certificate, keys).text() for certificate in certificates]
    assert all('Recorded owner: "Kestrel-GmbH"' in text for text in texts)


def test_a_party_whose_id_is_a_key_of_the_format_can_be_renamed(user):
    user.go(link(find_scenario("cable-cut").raw.decode().replace("borealis", "owner")))
    user.press("All settings")
    user.type("Party 2", "Kestrel GmbH")

    assert "Kestrel GmbH" in user.answer()
    assert "to: Kestrel-GmbH" in text_of(user)


def test_what_the_page_skips_is_left_out_of_the_saved_file(user, tmp_path):
    text = find_scenario("cable-cut").raw.decode().partition("\nexpect:")[0]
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


@pytest.mark.parametrize("name", GALLERY)
def test_a_saved_scenario_of_the_gallery_runs_and_gives_the_answer_of_the_page(user, tmp_path, name):
    user.go(name)
    user.wait(IS_SETTLED)
    shown = user.read("#answer")

    if name == "three-offices":
        # Advice takes a minute. The page's answer was computed from this very text.
        assert save_all(user, tmp_path, "Save requirements").read_bytes() == find_scenario(name).raw
        return
    scenario = ipchain.load(save_all(user, tmp_path))
    if scenario.compares:
        seed_count = int(re.search(r"Seeds run: (\d+)", shown)[1])
        table = ipchain.compare(scenario.with_seeds(scenario.seeds[:seed_count]), jobs=1).answer.table
        assert all(field.text.en in shown for row in table.rows for field in row.fields)
    else:
        assert ipchain.run(scenario).trace_hash == read_trace_hash(user)
