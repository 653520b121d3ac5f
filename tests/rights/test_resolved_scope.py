"""A sale is judged on every division that has some of its offices and classes."""

from pathlib import Path

import pytest

import ipchain
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters
from tests.support.rights.divided_stories import (
    HEAD,
    LICENCE,
    MODES,
    OWN_REGISTERS,
    TWO_CLASSES,
    TWO_TERRITORIES,
    Story,
    name,
    sell,
    sell_and_buy_back,
    step,
)

INPUTS = sorted((Path(__file__).parent / "inputs").glob("*.ipchain.yaml"))

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("path", INPUTS, ids=lambda path: path.name.partition(".")[0])
def test_a_story_about_a_divided_mark_meets_its_expectations(path):
    assert ipchain.run(ipchain.load(path)).ok


@pytest.mark.parametrize("mode", MODES)
def test_one_frozen_division_stops_the_whole_sale(mode):
    story = Story(
        *TWO_CLASSES,
        step("freeze", "GB", right="nova/2"),
        step("assign", "GB", "from: ann, to: cy") + " => frozen",
        mode=mode,
    )
    assert story.map_owners("GB") == {9: "ann", 25: "ann"}


def test_a_share_that_is_too_small_in_one_division_stops_the_whole_sale():
    story = Story(
        step("assign", "GB", "from: ann, to: bob, part_of: [25], share: 75 %"),
        step("assign", "GB", "from: ann, to: cy, share: 50 %, consent: [bob]") + " => not-owner",
    )
    assert story.map_owners("GB") == {9: "ann", 25: "ann bob"}


def test_a_stated_pair_of_another_owner_stops_the_sale():
    Story(
        step("assign", "JP", "from: ann, to: bob, territory: [JP], part_of: [25]"),
        step("assign", "GB", "from: ann, to: cy, territory: [GB, JP], part_of: [9, 25]") + " => not-owner",
    )


@pytest.mark.parametrize("mode", MODES)
def test_a_court_orders_the_transfer_of_all_divisions(mode):
    story = Story(*TWO_CLASSES, step("assign", "QP", "from: ann, to: cy, ordered: yes"), mode=mode)
    assert story.map_owners("GB") == {9: "cy", 25: "cy"}


@pytest.mark.parametrize("mode", MODES)
def test_one_record_enters_a_sale_in_all_divisions(mode):
    story = Story(
        *TWO_CLASSES,
        step("assign", "GB", "from: ann, to: cy"),
        step("record", "JP"),
        step("record", "JP") + " => nothing-to-record",
        mode=mode,
    )
    assert story.map_owners("JP") == story.map_owners_in_law("JP") == {9: "cy", 25: "cy"}


@pytest.mark.parametrize("mode", MODES)
def test_an_unrecorded_sale_passes_all_divisions_where_the_contract_passes_the_title(mode):
    story = Story(*TWO_CLASSES, step("assign", "JP", "from: ann, to: cy"), mode=mode)
    assert story.map_owners_in_law("GB") == {9: "cy", 25: "cy"}


@pytest.mark.parametrize("mode", MODES)
def test_a_second_buyer_competes_in_all_divisions_as_in_an_undivided_mark(mode):
    sales = (
        "jump: 3 months",
        step("assign", "GB", "from: ann, to: cy, signed: 2029-02-01"),
        step("assign", "GB", "from: ann, to: dan, signed: 2029-03-01") + " => not-owner",
    )
    assert Story(*sales, mode=mode).map_owners_in_law("GB") == {9: "dan", 25: "dan"}
    assert Story(*TWO_CLASSES, *sales, mode=mode).map_owners_in_law("GB") == {9: "dan", 25: "dan"}


@pytest.mark.parametrize(
    ("sold", "rest", "owners"),
    [("part_of: [25]", "part_of: [9]", {9: "cy", 25: "bob"}), ("territory: [GB]", "territory: [JP, EM]", None)],
)
def test_a_sale_of_the_rest_is_no_claim_to_what_was_split_off(sold, rest, owners):
    story = Story(
        "jump: 3 months",
        step("assign", "GB", f"from: ann, to: bob, {sold}, signed: 2029-02-01"),
        step("assign", "EM", f"from: ann, to: cy, {rest}, signed: 2029-03-01"),
    )
    assert story.map_owners_in_law("GB") == (owners or {9: "bob", 25: "bob"})


@pytest.mark.parametrize("mode", MODES)
def test_a_late_recordal_of_two_sales_of_shares_keeps_both(mode):
    first = "from: ann, to: bob, part_of: [9], share: 50 %, signed: 2028-11-01"
    second = "from: ann, to: cy, share: 50 %, consent: [bob], signed: 2028-12-01"
    story = Story(*(step("assign", office, sale) for office in ("JP", "GB") for sale in (first, second)), mode=mode)
    assert story.map_owners_in_law("GB") == {9: "bob cy", 25: "ann cy"}


@pytest.mark.parametrize("mode", MODES)
def test_equal_sales_of_a_division_and_of_its_parent_are_two_contracts(mode):
    terms = "from: ann, to: cy, signed: 2029-01-04"
    story = Story(*TWO_CLASSES, step("assign", "GB", terms, "nova/2"), step("assign", "GB", terms), mode=mode)
    assert story.map_owners("GB") == {9: "cy", 25: "cy"}


def test_the_effect_of_a_sale_at_an_office_does_not_depend_on_a_division_abroad():
    resale = "from: bob, to: cy, territory: [GB, JP], contract: x"
    story = Story(
        step("assign", "JP", "from: ann, to: bob, territory: [JP]"),
        step("assign", "GB", "from: ann, to: bob, territory: [GB], part_of: [25]"),
        *sell(resale, ["GB", "JP"]),
    )
    effects = {view.reference: view.effect.has_effect for view in story.registers.list_effects("JP", story.today)}
    assert effects["s3"] == "yes"


def test_a_sale_of_classes_takes_effect_by_its_recordal_on_a_later_division():
    sale = "from: ann, to: bob, part_of: [25], contract: x"
    resale = step("assign", "GB", "from: bob, to: cy, territory: [GB, JP]")
    story = Story(step("assign", "GB", sale), resale, step("assign", "JP", sale))
    effects = {view.reference: view.effect.has_effect for view in story.registers.list_effects("JP", story.today)}
    assert (effects["s1"], effects["s2"]) == ("yes", "no")


def test_a_sale_of_classes_is_recorded_after_the_members_adopt_the_edition():
    sale = "from: ann, to: bob, part_of: [25], contract: x"
    text = HEAD.format(mode="one-title") + "".join(f"  - {request}\n" for request in sell(sale, ["GB", "JP"]))
    scenario, _ = parse(text, "story")
    story = StandaloneRegisters(scenario, [office.code for office in scenario.offices])
    story.registers.change_law(load_profiles_under("2027-05", ["GB", "JP", "EM"]))
    *earlier_steps, recordal = scenario.steps
    for earlier_step in earlier_steps:
        story.execute_step(earlier_step)
    story.registers.change_law(load_profiles_under(NEWEST_EDITION, ["GB", "JP", "EM"]))
    story.execute_step(recordal)

    assert story.executed_entries[-1][1].reason == ""
    assert name(dict(story.registers.build_view("nova/2", story.today).owners_in_law)["JP"]) == "bob"


UNANSWERED_DESIGNATION = """\
ipchain: 1
title: Classes of two divisions are sold while an office has yet to answer
offices: [GB, JP, CH]
parties: [ann, bob, cy]
steps:
  - register: {{right: nova, kind: trade-mark, at_office: GB, owner: ann, words: NOVA, nice_classes: [9, 12, 25, 35]}}
  - assign: {{right: nova, at_office: GB, from: ann, to: bob, part_of: [25, 35]}}
  - assign: {{right: nova, at_office: GB, from: bob, to: ann, part_of: [25, 35]}}
  - {{at: 20 s, extend: {{right: nova/2, at_office: GB, to: [CH], route: {route}}}}}
  - {{at: 25 s, assign: {{right: nova, at_office: GB, from: ann, to: cy, part_of: [9, 25]}}}}
faults:
  - {{at: 15 s, crash: CH, for: 20 s}}
expect:
  - at_end: {{right: nova/2/2, at_offices: [CH], owner: cy}}
  - at_end: {{right: nova/2, at_offices: [CH], classes: [35], owner: ann}}
"""


@pytest.mark.parametrize("route", ["direct", "madrid"])
def test_a_sale_of_classes_passes_the_unanswered_designations_of_every_division(route, tmp_path):
    path = tmp_path / "unanswered.ipchain.yaml"
    path.write_text(UNANSWERED_DESIGNATION.format(route=route))
    assert ipchain.run(ipchain.load(path)).ok


CLASS_SOLD_ELSEWHERE = """\
ipchain: 1
title: A class that was sold for Japan is sold for the rest, while an office has yet to answer
offices: [GB, JP, CH]
parties: [ann, bob, cy]
steps:
  - register: {{right: nova, kind: trade-mark, at_office: GB, owner: ann, words: NOVA, nice_classes: [9, 25, 35]}}
  - extend: {{right: nova, at_office: GB, to: [JP], route: {route}}}
  - {{at: 10 s, assign: {{right: nova, at_office: JP, from: ann, to: bob, territory: [JP], part_of: [25]}}}}
  - {{at: 20 s, extend: {{right: nova, at_office: GB, to: [CH], route: {route}}}}}
  - {{at: 25 s, assign: {{right: nova, at_office: GB, from: ann, to: cy, part_of: {classes}}}}}
faults:
  - {{at: 15 s, crash: CH, for: 20 s}}
expect:
  - at_end: {{right: nova/3, at_offices: [GB, CH], classes: {classes}, owner: cy}}
  - at_end: {{right: nova/2, at_offices: [JP], classes: [25], owner: bob}}
  - at_end: {{right: nova, at_offices: [GB, JP, CH], classes: {rest}, owner: ann}}
"""


@pytest.mark.parametrize(("route", "classes", "rest"), [("direct", [25], [9, 35]), ("madrid", [9, 25], [35])])
def test_an_unanswered_designation_passes_a_class_that_was_sold_elsewhere(route, classes, rest, tmp_path):
    path = tmp_path / "unanswered.ipchain.yaml"
    path.write_text(CLASS_SOLD_ELSEWHERE.format(route=route, classes=classes, rest=rest))
    assert ipchain.run(ipchain.load(path)).ok


LINKED_LEDGERS = """\
ipchain: 1
title: A divided mark crosses a link
offices: [GB, CH, JP, KR]
ledgers:
  west: {offices: [GB, CH], consensus: authority}
  east: {offices: [JP, KR], consensus: authority}
links:
  - {id: bridge, between: [west, east]}
parties: [ann, bob, cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: ann, words: NOVA, nice_classes: [9, 25]}
  - assign: {right: nova, at_office: GB, from: ann, to: bob, part_of: [25]}
  - assign: {right: nova, at_office: GB, from: bob, to: ann, part_of: [25]}
  - extend: {right: nova, at_office: GB, to: [JP], route: direct}
  - license: {right: nova, at_office: GB, from: ann, to: cy, territory: [GB]}
  - pledge: {right: nova, at_office: GB, from: ann, to: cy}
  - surrender: {right: nova, at_office: GB, by: ann}
  - assign: {right: nova, at_office: GB, from: ann, to: cy}
  - assign: {right: nova, at_office: GB, from: ann, to: cy, part_of: [25]}
"""


def test_a_right_that_has_crossed_a_link_needs_a_request_for_each_division(tmp_path):
    path = tmp_path / "linked.ipchain.yaml"
    path.write_text(LINKED_LEDGERS)
    result = ipchain.run(ipchain.load(path))
    assert [row["reason"] or "" for row in result.requests][-5:] == ["several-divisions"] * 4 + [""]
    assert result.ok


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("reason", ["frozen", "seized"])
@pytest.mark.parametrize("verb", ["license", "assign"])
def test_an_order_abroad_bars_a_dealing_unless_the_registers_are_separate(verb, reason, mode):
    bar = step("freeze", "JP") if reason == "frozen" else step("seize", "JP", "by: bank")
    dealing = step(verb, "GB", LICENCE if verb == "license" else "from: ann, to: cy")
    Story(*TWO_TERRITORIES, bar, dealing + ("" if mode == "separate" else f" => {reason}"), mode=mode)


@pytest.mark.parametrize("mode", ["one-title", "cross-checked"])
def test_a_sale_needs_the_consent_of_the_co_owner_of_a_division_abroad(mode):
    sale = "from: ann, to: cy, share: 25 %"
    Story(
        step("assign", "JP", "from: ann, to: bob, territory: [JP], share: 50 %"),
        step("assign", "GB", sale) + " => consent-missing",
        step("assign", "GB", f"{sale}, consent: [bob, dan]") + " => consent-by-stranger",
        step("assign", "GB", f"{sale}, consent: [bob]"),
        mode=mode,
    )


def test_a_refused_request_for_a_division_abroad_does_not_settle_the_title():
    Story(
        step("assign", "GB", "from: ann, to: bob, territory: [GB]"),
        step("pledge", "JP", "from: ann, to: bank", "nova/2") + " => no-part-here",
        step("correct", "JP", "owner: cy, in_place_of: ann") + " => entry-of-another-office",
        mode="cross-checked",
    )


def test_only_wipo_enters_the_sale_of_a_designation_that_is_a_whole_division():
    Story(
        step("extend", "GB", "to: [CH, IB], route: madrid"),
        step("assign", "GB", "from: ann, to: bob, territory: [GB, CH]"),
        step("assign", "GB", "from: bob, to: cy, territory: [GB]"),
        step("assign", "GB", "from: bob, to: cy, territory: [CH]") + " => only-at-wipo",
    )


def test_a_sale_back_of_another_class_does_not_separate_two_sales():
    sale = step("assign", "GB", "from: ann, to: bob, part_of: [9, 25], share: 25 %, signed: 2029-01-04")
    class_sale = step("assign", "GB", "from: ann, to: bob, part_of: [25], share: 25 %, signed: 2029-01-04")
    sale_back = step("assign", "GB", "from: bob, to: ann, part_of: [9], share: 25 %")
    Story(sale, class_sale, sale_back, class_sale + " => already-recorded")


def test_a_record_does_not_associate_a_mark_with_the_right_that_it_has_just_left():
    story = Story(
        step("extend", "GB", "to: [CN], route: direct"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        step("assign", "GB", "from: bob, to: ann, part_of: [25]"),
        step("assign", "GB", "from: ann, to: cy"),
        step("record", "CN"),
        mode="separate",
    )
    assert story.map_owners("CN") == {9: "cy", 25: "cy"}


def test_an_owner_of_record_is_no_stranger_although_it_has_sold_back_at_another_office():
    sale = "from: ann, to: bob, share: 50 %, territory: [GB, JP], contract: out"
    Story(
        step("assign", "GB", sale),
        step("assign", "GB", "from: bob, to: ann, share: 50 %, territory: [GB, JP]"),
        step("assign", "JP", sale),
        step("assign", "JP", "from: ann, to: cy, share: 50 %, territory: [GB, JP], consent: [bob]"),
        mode="cross-checked",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_the_second_reading_notices_a_split_although_the_rest_shows_the_buyer(mode):
    Story(
        step("surrender", "GB"),
        step("assign", "JP", "from: ann, to: bob"),
        "received_on: 2029-01-03, " + step("assign", "JP", "from: bob, to: ann, territory: [JP]"),
        step("license", "JP", "from: ann, to: lea, territory: [JP]"),
        mode=mode,
    )


def test_wipo_records_a_sale_on_a_cancelled_division_while_the_rest_of_the_registration_stands():
    Story(
        step("register", "GB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25]", "luna"),
        step("extend", "GB", "to: [CH], route: madrid", "luna"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]", "luna"),
        step("surrender", "IB", "part_of: [25]", "luna"),
        step("record", "IB", right="luna"),
    )


def test_a_refused_request_in_the_united_states_is_a_recordal_in_time():
    """35 USC 261: an assignment that is recorded within three months prevails over a later purchaser."""
    Story(
        "register: {right: pump, kind: patent, at_office: US, owner: ann}",
        "jump: 60 days",
        step("assign", "US", "from: ann, to: bob, signed: 2029-03-01", "pump"),
        step("assign", "US", "from: ann, to: cy, signed: 2029-02-01", "pump") + " => not-owner",
        head=HEAD.replace("CN: ", "US: "),
        mode="separate",
    )


@pytest.mark.parametrize(
    ("second_buyer", "days", "owner"),
    [("cy", 1, ""), ("cy", 200, "cy"), ("bob", 1, "bob")],
)
def test_the_owner_is_unknown_while_another_buyer_can_still_record_in_time(second_buyer, days, owner):
    story = Story(
        step("extend", "GB", "to: [US], route: direct"),
        "jump: 2 years",
        step("assign", "GB", "from: ann, to: bob, signed: 2031-01-02"),
        "jump: 5 days",
        step("assign", "US", f"from: ann, to: {second_buyer}, signed: 2031-01-08"),
        f"jump: {days} days",
        mode="separate",
        head=HEAD.replace("DE:", "US:"),
    )
    assert story.map_owners_in_law("US") == {9: owner, 25: owner}


def test_an_undated_request_is_for_an_entered_sale_before_a_refused_one():
    sale = "from: ann, to: bob, part_of: [25]"
    Story(
        step("extend", "GB", "to: [CH], route: direct"),
        "jump: 2 years",
        step("surrender", "JP", "part_of: [25]"),
        step("assign", "GB", f"{sale}, territory: [GB, JP]"),
        step("assign", "GB", sale) + " => goods-outside-right",
        step("assign", "JP", sale) + " => goods-outside-right",
        step("freeze", "CH"),
        step("assign", "EM", sale),
        mode="cross-checked",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
@pytest.mark.parametrize("classes", ["", ", part_of: [25]"], ids=["whole", "divided"])
def test_a_further_recordal_of_a_sale_back_does_not_undo_a_later_sale(classes, mode):
    sale = f"from: ann, to: bob, signed: 2029-01-04{classes}"
    story = Story(
        step("assign", "GB", sale),
        step("assign", "GB", f"from: bob, to: ann, signed: 2029-01-04{classes}"),
        step("assign", "JP", sale),
        step("assign", "JP", f"from: bob, to: ann{classes}"),
        step("assign", "GB", sale),
        mode=mode,
    )
    contracts = {act.reference: act.contract for act in story.registers.list_family_dealings("nova")}
    assert contracts["s5"] == contracts["s3"] != contracts["s1"]


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("sold_office", ["GB", "EM"])
@pytest.mark.parametrize("is_stated_abroad", [False, True])
def test_notice_of_a_pledge_counts_whichever_division_has_the_request(mode, sold_office, is_stated_abroad):
    older = "from: ann, to: bank, signed: 2028-12-01"
    newer = "from: ann, to: lea, signed: 2028-12-20"
    story = Story(
        *sell_and_buy_back(f"territory: [{sold_office}]", [sold_office]),
        step("pledge", "GB", older),
        step("pledge", "GB" if is_stated_abroad else "EM", f"{newer}, notice_of: s3"),
        *([step("pledge", "EM", newer)] if is_stated_abroad else ()),
        step("pledge", "EM", older),
        mode=mode,
    )
    interests = story.registers.build_view("nova/2" if sold_office == "EM" else "nova", story.today).interests
    assert [(interest.holder, rank) for interest, rank in interests] == [("bank", 1), ("lea", 2)]
