"""Texts without a key have their Chinese: those of shipped files, and the meanings and messages of the workbench."""

import re
from pathlib import Path

import pytest
import yaml

import ipchain
from ipchain.scenario.describing.error_pages import load_error_pages
from ipchain.scenario.files import find_scenario, list_shipped_needs, list_shipped_scenarios
from ipchain.sentences.catalogue import load_section, read_language_text
from ipchain.sentences.translation import VALUE_PLACEHOLDER, load_translations, translate_message, translate_text
from ipchain.tools.workbench.calls import Workbench
from ipchain.tools.workbench.description import describe_format
from tests.support.wording.untranslated import LATIN_SENTENCE, english_sentences, texts, values

PACKAGE = Path(ipchain.__file__).parent
CHINESE = load_translations("zh")
HAN = re.compile("[\u4e00-\u9fff]")
SHIPPED = {
    name: yaml.load(file.read_bytes(), yaml.CBaseLoader)
    for name, file in (*list_shipped_scenarios(with_large=True), *list_shipped_needs())
}
CABLE_CUT = find_scenario("cable-cut").raw.decode()


def test_every_text_of_a_shipped_file_has_its_chinese():
    shown = texts(SHIPPED, "title", "description", "label", "why", "grounds")
    assert "JPO is cut off" in shown
    assert [text for text in shown if text not in CHINESE] == []


@pytest.mark.slow
def test_every_meaning_in_the_workbench_and_every_error_code_has_its_chinese():
    assert [one["en"] for one in values(describe_format(), "meaning") if "zh" not in one] == []
    assert [code for code, page in load_error_pages().items() if code[0] == "E" and page.title not in CHINESE] == []


def test_the_lines_are_pairs_whose_chinese_takes_only_values_of_its_english():
    lines = read_language_text(PACKAGE / "sentences/translations", "zh", ".txt").splitlines()
    assert len([line for line in lines if line and line[0] != "#"]) == 2 * len(CHINESE)
    for english, chinese in CHINESE.items():
        assert not HAN.search(english), english
        named_values = dict.fromkeys(re.findall(r"\{(\w+)\}", english), "")  # of a finding
        assert HAN.search(chinese.format(*[""] * english.count(VALUE_PLACEHOLDER), **named_values)), english


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ["second-ledger", "three-offices"])
def test_the_chinese_sheet_of_advice_and_of_a_comparison_has_no_english_sentence(name):
    page = Workbench().page("zh", name, find_scenario(name).raw.decode(), {}, seeds=1)
    assert english_sentences(page) == []
    assert load_section("zh", "page")["translation"] in page


@pytest.mark.slow
def test_a_copy_keeps_the_chinese_of_what_it_leaves_unchanged_and_never_translates_the_words_of_a_mark():
    workbench = Workbench()
    words = "Midnight passes"
    text = CABLE_CUT.replace(SHIPPED["rights/cable-cut"]["title"], "Our own question")
    text = text.replace("words: AURORA", f"words: {words}")

    assert workbench.play("mine", text, {}).answer.title.zh == ""
    page = workbench.page("zh", "mine", text, {})
    assert set(english_sentences(page, [words])) == {"Our own question"}
    assert 'lang="en">Our own question<' in page
    assert CHINESE["Aurora assigns the mark to Borealis through EUIPO"] in page
    assert words in page
    assert CHINESE[words] not in page
    assert not HAN.search(workbench.page("en", "mine", text, {}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("right", "wrong", "named"),
    [
        ("to: borealis", "to: borealsi", "borealsi"),
        ("territory: [AU]", "territory: [JP]", "JP"),
        ("nice_classes: [29, 30]", "nice_classes: [46]", "46"),
        ("term: 5 years", "term: long", "long"),
        ("at: 5 min", "at: 50 min", "10"),
        ("      to: daintree\n", "", CHINESE["the licensee"]),
        ("protocol: raft", "protocol: pbft", "4"),
        ("certificate_of: certificate", "certificate_of: nothing", "nothing"),
    ],
)
def test_a_message_at_a_slot_is_chinese_and_names_the_cause(right, wrong, named):
    problem = Workbench().check("mine", CABLE_CUT.replace(right, wrong), {}).problems[0]
    said = problem.message.zh + problem.suggestion.zh

    assert named in said
    assert HAN.search(problem.message.zh)
    assert not LATIN_SENTENCE.search(said)
    assert bool(problem.suggestion.zh) == bool(problem.suggestion.en)


def test_a_message_without_chinese_gives_way_to_that_of_its_code_and_is_quoted_beside_the_text():
    problem = Workbench().check("mine", CABLE_CUT.replace("seed: 42", "seed: &a 42"), {}).problems[0]

    assert problem.message.zh == CHINESE[load_error_pages()["E105"].title] + "。"
    assert problem.in_text.zh.startswith(problem.message.zh)
    assert problem.message.en[1:-1] in problem.in_text.zh


def test_a_value_in_quotes_stays_and_an_untranslated_phrase_spoils_the_message():
    assert "'the owner'" in translate_message("there is no party 'the owner'", "zh")
    assert "'{0}'" in translate_message("there is no party '{0}'", "zh")
    assert translate_message("something quite new is no member", "zh") is None
    assert translate_message("anything", "en") == translate_text("anything", "zh") == "anything"
