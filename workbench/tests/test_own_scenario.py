"""An edited scenario is the user's own: nothing that it has inherited speaks for it."""

import re

import pytest
import yaml

import ipchain
from ipchain.scenario.files import find_scenario
from ipchain.sentences.catalogue import load_section
from tests.support.workbench.checks import downloaded, rewrite
from tests.support.workbench.stories import SHORT_CABLE_CUT
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link
from tests.support.workbench.users import Mouse

SHIPPED = find_scenario("cable-cut").raw.decode()
OTHER_BUYER = SHORT_CABLE_CUT.replace("to: borealis", "to: daintree")
SET_ASIDE = load_section("en", "workbench-story")["inherited-set-aside"]
FURTHER_RENAMED = ("cable-cut", "exit-with-erasure", "healthy", "licence-conflict", "stolen-key", "two-registers")
NEW_NAMES = ["Heron SA", "Kestrel GmbH", "Osprey BV", "Plover Oy", "Tern AB", "Wagtail KK", "Zosterops Ltd"]
NO_SHORT_FORM = {"Everyday Filer"}
"""Its first word is an ordinary one in that scenario."""


@pytest.fixture(scope="module")
def editor(browser, address):
    """A user whose browser runs nothing, which makes an edit cheap."""
    with browser.new_context() as context:
        context.add_init_script("delete globalThis.WebAssembly")
        user = Mouse(context.new_page())
        user.page.goto(address)
        yield user


def save(user, button="Save scenario"):
    user.press("Save")
    return downloaded(user, button)[1]


def save_scenario(user):
    return ipchain.load_text(save(user), "mine")


def open_afresh(user, fragment):
    user.start_again()
    user.go(fragment)
    user.see(".question")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("expect:\n", "expect:\n  - {id: mine, at_end: {right: aurora-mark, owner: borealis}}\n"),
        broad("licensees: [daintree]", "licensees: [carpathia]"),
    ],
    ids=["written", "changed"],
)
def test_an_expectation_of_the_user_decides(editor, old, new):
    open_afresh(editor, link(OTHER_BUYER.replace(old, new)))
    scenario = save_scenario(editor)

    assert len(scenario.value.expect) == 2
    assert not ipchain.run(scenario).ok


def test_a_comment_sets_nothing_aside(editor):
    open_afresh(editor, link(SHIPPED + "# a comment\n"))

    assert save(editor) == SHIPPED + "# a comment\n"


def test_a_switch_sets_the_inherited_expectations_aside(editor):
    open_afresh(editor, link(SHIPPED + "switched_off: [cable-cut]\n"))

    assert [expectation.id for expectation in save_scenario(editor).value.expect] == ["one-owner"]


def test_an_edited_case_still_answers_what_its_expectations_are_about(editor):
    text = editor.run("() => SITE.cases.find(({ text }) => text.includes('exactly: 4000 USD')).text")
    open_afresh(editor, link(text.replace("amount: 1000 USD", "amount: 700 USD")))
    result = ipchain.run(save_scenario(editor))

    assert result.ok
    assert "owed" in [statement.kind for statement in result.answer.statements]


def test_a_problem_has_its_line_in_the_text_that_the_user_sees(user):
    text = f"{OTHER_BUYER}colour: red\n"
    user.go(link(text))
    user.press("YAML")

    assert str(text.count("\n")) in user.see(".problem")


def test_another_question_takes_the_title_away(editor):
    title = ipchain.load_text(SHIPPED).title
    open_afresh(editor, "cable-cut")
    rewrite(editor, lambda text: text.replace("  owner: aurora-mark\n", "  status: aurora-mark\n"))
    assert title not in editor.read("h1") + save(editor)


def test_the_title_and_description_of_a_starter_keep_no_old_mark_party_or_question(editor):
    editor.start_again()
    editor.go("/start/owner")
    editor.see(".form")
    editor.page.keyboard.type("NOVA\nJapan\n")
    editor.type("wording", "LUNA", "#steps-0")
    editor.press("All settings")
    editor.type("Party 1", "Heron SA")
    assert "LUNA" in editor.read("h1")
    assert re.findall("NOVA|Acacia", save(editor)) == []

    editor.press("More for the question")
    editor.press("whether a right is in force, and until when")
    assert "Who owns" not in editor.read("h1")


@pytest.mark.parametrize("name", ["priority-outage", broad("office-joins"), *map(broad, FURTHER_RENAMED)])
def test_renaming_every_party_leaves_no_old_name_in_the_report(editor, name):
    parties = yaml.safe_load(find_scenario(name).raw)["parties"].values()
    old_names = [party["name"].removesuffix(" (invented)") for party in parties]
    files = dict(ipchain.load(name).value.beside)
    open_afresh(editor, name)
    editor.press("All settings")
    for number, (old, new) in enumerate(zip(old_names, NEW_NAMES, strict=False), 1):
        editor.type(f"Party {number}", new)
        # An imported register names its owners itself.
        files = {
            file: re.sub(old.encode(), new.encode(), content, flags=re.IGNORECASE) for file, content in files.items()
        }
    result = ipchain.run(ipchain.load_text(save(editor), "mine", files))

    # Capitals are left out: a mark such as AURORA keeps its words.
    short_names = [old if old in NO_SHORT_FORM else old.split()[0] for old in old_names]
    pattern = "|".join(spelling for short in short_names for spelling in (short, short.lower()))
    assert len(old_names) <= len(NEW_NAMES)
    assert re.findall(rf".{{0,40}}\b(?:{pattern})\b.{{0,20}}", result.report("en").html) == []
    assert result.ok


def find_case(user, words):
    return user.run("(words) => SITE.cases.find(({ text }) => text.includes(words)).text", words)


def test_an_expectation_about_another_party_decides_although_the_former_one_is_gone(editor):
    text = SHIPPED.replace("owner: borealis", "owner: carpathia").replace("borealis", "heron")
    open_afresh(editor, link(text))

    assert [expectation.id for expectation in save_scenario(editor).value.expect] == [
        "one-owner",
        "the-end-of-the-story",
    ]


def test_an_expectation_that_the_user_writes_into_a_step_without_an_id_decides(editor):
    text = editor.run(r"() => SITE.cases.find(({ text }) => /^  - \{at: .*expect: committed\}/m.test(text)).text")
    open_afresh(editor, link(text.replace("  - {at: ", "  - {expect: committed, at: ", 1)))
    steps = yaml.safe_load(save(editor))["steps"]

    assert [step for step in steps if "expect" in step] == steps[:1]


def test_a_scenario_that_only_resembles_a_case_keeps_its_expectations(editor):
    case = find_case(editor, "gap_days: {EM: 10, CN: 184}")
    mine = re.sub(r"(?s)title:.*?offices:", "title: Mine\ndescription: |\n  For a client.\noffices:", case, count=1)
    mine = mine.replace("nova", "luna")
    open_afresh(editor, link(mine))

    assert save(editor) == mine


def test_a_case_with_another_title_and_mark_is_still_known_by_its_description(editor):
    case = find_case(editor, "owner_in_law: Damson}\n  - legal_effect: {of: resale, in: [DE]}")
    text = re.sub("title:.*", "title: Mine", case, count=1).replace("nova", "luna").replace("Damson", "Heron")
    open_afresh(editor, link(text))

    assert SET_ASIDE in editor.read(".description")


def test_the_page_counts_no_expectation_of_an_edited_case(user):
    user.go(link(find_case(user, "exactly: 4000 USD").replace("amount: 1000 USD", "amount: 700 USD")))
    user.answer()

    assert SET_ASIDE in user.read(".description")
    assert not user.read(".expectations")


def test_the_note_follows_the_language(editor):
    open_afresh(editor, link(OTHER_BUYER))
    editor.press("中文")
    description = editor.see(".description")
    editor.press("English")

    assert load_section("zh", "workbench-story")["inherited-set-aside"] in description


def test_a_compared_rule_that_was_changed_loses_its_label(editor):
    text = find_scenario("a-third-stays-away").raw.decode()
    open_afresh(editor, link(text.replace("{quota: 100 %", "{quota: 80 %")))
    saved = save(editor)

    assert "unanimity of all offices" not in saved
    assert "one office deciding alone" in saved
    assert ipchain.load_text(saved)


def test_a_title_keeps_no_amount_that_was_changed(editor):
    text = find_case(editor, "exactly: 4000 USD")
    open_afresh(editor, link(text.replace("amount: 1000 USD", "amount: 700 USD")))

    assert "1,000 USD" in ipchain.load_text(text).title
    assert "1,000 USD" not in editor.read("h1") + save(editor)
