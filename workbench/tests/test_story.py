"""The story on one screen: switches and their hints, the question's slots, the picture, the phone's head."""

import re

import pytest

import ipchain
from ipchain.scenario.files import find_scenario
from tests.support.workbench.checks import IS_AS_HINTED, accessibility_findings, downloaded, text_of, wrong_hints
from tests.support.workbench.stories import ONE_PARTY
from tests.support.workbench.sweeps import broad
from tests.support.workbench.tasks import add_step, link, open_link
from tests.support.workbench.users import PHONE, resize

BOTTOM = "(css) => document.querySelector(css).getBoundingClientRect().bottom"
ROWS = "() => [...document.querySelectorAll('.event')].map((row) => row.id)"


@pytest.fixture
def reader(without_python):
    """A user at a laptop, who has `priority-race` open and no Python."""
    resize(without_python.page, {"width": 1366, "height": 768})
    without_python.go("priority-race")
    without_python.see(".hint")
    return without_python


@pytest.mark.parametrize("name", ["priority-outage", broad("priority-race"), broad("two-registers")])
def test_every_switch_gives_the_answer_of_its_hint_without_python(without_python, name):
    count, wrong = wrong_hints(without_python, name)

    assert count > 5
    assert wrong == []


def test_a_planted_wrong_answer_of_a_switch_is_found(reader):
    reader.run("""() => {
      const { thrown } = STORIES["priority-race"];
      thrown["japan-cut-off"] = thrown["first-patent"];
    }""")

    assert not reader.run(IS_AS_HINTED, "switch-japan-cut-off")


def test_priority_race_has_its_answer_its_bars_and_its_rows_in_the_window_of_a_laptop(reader):
    slider = reader.page.frame_locator("#picture").get_by_role("slider").bounding_box()

    assert slider["y"] + slider["height"] < 768
    assert reader.run(BOTTOM, ".work .end") <= 768


def test_a_fault_that_spans_a_jump_shows_its_days_and_takes_a_length_in_days(user):
    user.go("priority-race")
    assert "13 to 16 July 2026" in user.see("#faults-0 .period")
    assert user.page.locator("#faults-0 .lasting input").input_value() == "3 days"
    user.type("for", "1 day", "#faults-0")

    assert "15 January 2026" in user.answer()
    assert "13 to 14 July 2026" in user.read("#faults-0 .period")


def test_a_row_shows_a_caption_that_names_another_actor_but_none_that_repeats_it(without_python):
    user = without_python
    user.go(link(find_scenario("holders-key").raw.decode()))

    assert "thief" in user.see("#steps-1")
    assert not user.read("#steps-0 .caption")


@pytest.mark.parametrize("act", ["Assignment", broad("Correction")])
def test_an_act_that_needs_another_party_adds_one(user, act):
    open_link(user, ONE_PARTY)
    add_step(user, act)

    assert "Party 1" in user.answer()
    assert user.see(".parties")


def test_a_switch_stays_under_the_pointer_and_its_second_click_restores_the_shipped_story(reader):
    user = reader
    box = user.page.locator("#faults-0 .switch").bounding_box()
    for shown in (".what-changed", "main:not(:has(.what-changed))"):
        user.page.mouse.click(box["x"] + 9, box["y"] + 9)
        assert user.see(shown)


def test_no_hint_outlasts_an_edit(reader):
    user = reader
    user.type("for", "2 s", "#faults-0")

    assert user.see(".outdated-mark")
    assert "if off" not in user.read("main")
    assert not user.read(".but-for")


def test_steps_that_do_not_matter_are_folded_and_a_number_moves_the_playhead(reader):
    user = reader
    shown, fold = user.run(ROWS), user.read(".fold")
    user.press(fold)
    assert len(user.run(ROWS)) == 14 == len(shown) + int(fold.split()[0])

    user.see(".here")
    user.press("Show step 1 in the timeline")
    assert user.see("#steps-0.here")
    user.press("Show step 6 in the timeline", ".because")
    assert user.see("#steps-5.here")


def test_the_slots_of_the_question_and_its_kind_can_be_changed(user):
    open_link(user, ONE_PARTY)
    user.choose("Question: office", "DPMA")
    assert "Ann" in user.answer()
    assert not user.read(".before"), "the earlier answer was to another question"

    user.press("More for the question")
    user.press("whether a right is in force, and until when")
    assert "2036" in user.answer()
    user.type("Question: date", "1 May 2050")
    assert "until" not in user.answer()
    assert "as_of: 2050-05-01" in text_of(user)


def test_a_setting_can_be_added_changed_and_switched_off(user):
    open_link(user, f"{ONE_PARTY}consensus: {{protocol: raft}}\n")
    user.press("All settings")
    user.choose("Effective date", "the date of entry")
    user.press("+ Setting")
    user.press("Consensus: initial leader")
    user.press("All settings")
    user.answer()
    user.press("Switch: Effective date")

    user.answer()
    assert "first_leader: DE" in (text := text_of(user))
    assert "switched_off: [dated_by]" in text


def test_short_forms_and_names_have_their_slots_and_keep_their_spelling(user):
    short_forms = "consensus: [raft, hub]\nworkload: {rate: [1/min, 2/min]}\nfaults:\n  at: 5 s\n  packet_loss: 10%\n"
    user.go(link(f"{ONE_PARTY}{short_forms}expect: agreement\ncompare: {{seeds: 1-1}}\n"))
    assert "each compared option" in user.see(".consortium")
    user.press("All settings")
    user.type("at a rate of", "1/min, 3/min")
    user.type("probability", "20%")
    user.press("+ Fault")
    user.press("Clock skew")

    text = text_of(user)
    assert "workload: {rate: [1/min, 3/min]}\nfaults:\n  - at: 5 s\n    packet_loss: 20%\n" in text
    assert re.search(r"id: clock-skew-1\n.*clock_skew: \{.*offset: ", text, re.DOTALL)


def test_on_a_phone_the_answer_stays_in_sight_of_the_switches(reader):
    user = reader
    resize(user.page, PHONE)
    assert not user.read(".head")
    user.press("Switch: fault 1")

    head = user.see(".head:has(.before)")
    assert head.index("16 July") < head.index("15 January")
    assert user.run(BOTTOM, ".head") < user.run(BOTTOM, "#faults-0 .switch") - 18
    assert accessibility_findings(user.page) == []


@pytest.mark.parametrize("name", ["cable-cut", broad("priority-race")], ids=["issued-by-a-step", "on-the-asked-right"])
def test_a_story_saves_a_certificate_that_verifies_with_its_keys(user, name):
    user.go(name)
    user.press("Save")
    user.press("Save certificate")
    certificate, keys = (downloaded(user, file)[1].encode() for file in user.see(".files button").splitlines())

    assert ipchain.verify(certificate, keys).verdict == "demonstration"
