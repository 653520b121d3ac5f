"""Rival dealings rank in a divided right as they do in an undivided one."""

import pytest

from tests.support.rights.divided_stories import MODES, OWN_REGISTERS, TWO_CLASSES, Story, sell_and_buy_back, step

pytestmark = pytest.mark.slow

OLDER = "from: ann, to: cy, signed: 2029-12-01"
NEWER = "from: ann, to: dan, signed: 2029-12-20"
EXCLUSIVE = "territory: [GB, JP, EM], exclusive: yes"
EU_APART = (*sell_and_buy_back("territory: [EM]", ["EM"]), "jump: 1 year")
"""Leaves Ann with the EU mark in `nova/2`. The next step is `s4`."""


def has_effect(story, reference, office):
    views = story.registers.list_effects(office, story.today, {})
    return {view.reference: view.effect.has_effect for view in views}[reference] == "yes"


def test_notice_of_a_sale_counts_although_it_names_a_request_in_another_division():
    story = Story(
        *EU_APART,
        step("assign", "JP", OLDER),
        step("assign", "GB", OLDER),
        step("assign", "EM", f"{NEWER}, notice_of: s5") + " => not-owner",
    )
    assert story.map_owners_in_law("EM") == {9: "cy", 25: "cy"}


def test_notice_of_a_licence_counts_although_a_request_in_another_division_states_it():
    story = Story(
        *EU_APART,
        step("license", "GB", f"{NEWER}, {EXCLUSIVE}"),
        step("license", "EM", f"{NEWER}, {EXCLUSIVE}, notice_of: s6"),
        step("license", "GB", f"{OLDER}, {EXCLUSIVE}"),
    )
    assert (has_effect(story, "s4", "GB"), has_effect(story, "s6", "GB")) == (False, True)


def test_notice_of_a_licence_outlasts_its_further_recordal_for_another_territory():
    story = Story(
        *TWO_CLASSES,
        "jump: 1 year",
        step("license", "JP", f"{OLDER}, {EXCLUSIVE}"),
        step("license", "GB", f"{NEWER}, {EXCLUSIVE}, notice_of: s8"),
        step("license", "EM", f"{OLDER}, {EXCLUSIVE}"),
    )
    assert not has_effect(story, "s9", "GB")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("office", ["GB", "EM"])
def test_a_licence_of_several_divisions_competes_with_their_later_sale(mode, office):
    reason = "no-part-here" if office == "EM" and mode in OWN_REGISTERS else "not-owner"
    story = Story(
        *EU_APART,
        step("assign", office, f"{NEWER}, notice_of: s5"),
        step("license", office, f"{OLDER}, {EXCLUSIVE}") + f" => {reason}",
        mode=mode,
    )
    assert has_effect(story, "s5", office)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(("steps", "owner"), [(EU_APART, "cy"), ((EU_APART[0], "jump: 1 year"), "bob")])
def test_a_sale_that_is_recorded_abroad_passes_a_country_only_if_it_was_bought_back(mode, steps, owner):
    story = Story(*steps, step("assign", "GB", OLDER), mode=mode)
    assert story.map_owners_in_law("EM") == {9: owner, 25: owner}


def test_a_sale_that_is_requested_only_abroad_competes_in_every_division():
    sales = (step("assign", "JP", OLDER), step("assign", "EM", f"{NEWER}, notice_of: s8"))
    story = Story(*TWO_CLASSES, "jump: 1 year", *sales, mode="separate")
    assert story.map_owners_in_law("EM") == {9: "cy", 25: "cy"}


@pytest.mark.parametrize("mode", ["one-title", "cross-checked"])
def test_a_former_owner_with_a_licence_for_another_country_is_refused_for_its_territory(mode):
    Story(
        *EU_APART,
        step("assign", "GB", NEWER),
        step("license", "GB", "from: dan, to: ann, territory: [JP], sublicence: yes"),
        step("license", "GB", "from: ann, to: cy, territory: [GB, EM]") + " => territory-outside-right",
        mode=mode,
    )


@pytest.mark.parametrize("mode", ["one-title", "separate"])
@pytest.mark.parametrize(("verb", "details"), [("assign", ""), ("license", ", territory: [EM]"), ("pledge", "")])
def test_a_dealing_competes_with_a_later_sale_of_its_country_alone(mode, verb, details):
    story = Story(
        "jump: 1 year",
        step("assign", "EM", f"{NEWER}, territory: [EM], notice_of: s3"),
        step(verb, "EM", OLDER + details) + " => no-part-here",
        mode=mode,
    )
    assert has_effect(story, "s3", "EM")
    assert story.map_owners_in_law("EM")[9] == ("cy" if verb == "assign" else "dan")
