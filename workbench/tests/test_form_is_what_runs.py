"""The page answers the question that it shows, from the values that it shows, with what `ipchain check` says."""

import pytest
import yaml

from ipchain.scenario.loader import parse
from tests.support.workbench.checks import text_of
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import link
from tests.support.workbench.users import FIND, PATIENCE_S

STORY = """\
ipchain: 1
offices: [EM, JP, US, GB]
parties: {alice: {name: Alice}}
steps:
  - {id: filing, at: 5 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: alice, words: NOVA}}
"""
WEIGHTED = """\
ipchain: 1
offices: {EM: {weight: 3}, JP: {weight: 2}, US: {}}
governance: {model: weighted}
steps:
  - {id: motion, at: 5 s, propose: {at_office: EM, decision: suspend-office, office: US}}
"""
EDIT_AND_SAVE = f"""([name, value, ...buttons]) => {{
  const find = (name) => ({FIND})([name, "body"]);
  const field = document.querySelector("textarea") ?? find(name);
  field.value = [...(field.options ?? [])].find((option) => option.text === value)?.value ?? value;
  for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, {{ bubbles: true }}));
  for (const button of ["Save", "Save scenario", ...buttons]) find(button).click();
}}"""
"""All in one task of the browser, so that no run can answer in between."""


def save_before_the_answer(user, name, value, then=()):
    with user.page.expect_download(timeout=PATIENCE_S * 1000) as download:
        user.run(EDIT_AND_SAVE, [name, value, *then])
    return download.value.path().read_text(encoding="utf-8")


def test_a_value_without_effect_is_an_error_that_a_button_removes(user):
    user.go(link(WEIGHTED.replace("model: weighted", "model: one-office-one-vote").replace("{weight: 2}", "{}")))
    assert "no effect" in user.see(".problem")

    user.press("Remove", ".problem")
    user.answer()
    assert "weight" not in text_of(user)


def test_a_swept_value_is_edited_in_the_form(user):
    user.go(link(f"{STORY}sweep: {{consensus.protocol: [raft, hub]}}\n"))
    user.press("All settings")
    user.choose("Consensus: protocol 2", "PBFT")
    user.answer()

    assert "PBFT" in user.read(".comparison")


def test_an_edit_drops_the_values_that_it_leaves_without_effect(user):
    user.go(link(WEIGHTED))
    user.answer()
    user.choose("Voting", "one office, one vote")
    user.answer()
    assert "EM: votes" in user.read("p.note")
    assert "weight" not in text_of(user)

    user.press("Undo")
    assert user.run("() => document.querySelector('textarea').value") == WEIGHTED


def test_a_file_that_is_saved_before_the_answer_lacks_what_the_page_skips(user):
    user.go(link(STORY))
    user.answer()
    user.press("YAML")
    text = f"{STORY}ask: [owner: nova, owner: kestrel]\nswitched_off: [gone]\n"
    text += "expect: [outcome: {step: lost, is: final}]\n"
    scenario, problems = parse(save_before_the_answer(user, "YAML", text, then=["Undo"]), "mine")

    assert problems == ()
    assert len(scenario.ask) == 1, "the text at the time of saving, not the one after Undo"


def test_a_file_that_is_saved_before_the_answer_lacks_what_the_edit_leaves_without_effect(user):
    user.go(link(WEIGHTED))
    user.answer()
    saved = save_before_the_answer(user, "Voting", "one office, one vote")
    user.answer()

    assert "weight" not in saved
    assert yaml.safe_load(saved) == yaml.safe_load(text_of(user))


@pytest.mark.parametrize(
    "mistake", ["faults: [{at: 9 s, crash: FR}]\n", broad("ask: {owner: kestrel}\n")], ids=["fault", "question"]
)
def test_a_warning_stays_in_view_beside_an_error(user, mistake):
    user.go(link(f"{STORY}language: fr\n{mistake}"))
    user.see(".problem")

    assert "fr" in user.read(".warning")
