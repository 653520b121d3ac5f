"""A correction of an owner finds its sale in every register and division."""

import pytest

from tests.support.rights.divided_stories import HEAD, OWN_REGISTERS, Story, name, step

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("party", "reason"), [("dan", "entry-of-another-office"), ("sub", "owner-not-entered")])
def test_a_follower_leaves_a_correction_to_another_office_only_if_that_has_entered_the_party(party, reason):
    Story(
        step("assign", "GB", "from: ann, to: bob"),
        step("assign", "GB", "from: bob, to: cy"),
        step("assign", "GB", "from: cy, to: ann"),
        step("correct", "GB", "owner: lea, in_place_of: cy"),
        step("correct", "GB", "owner: dan, in_place_of: bob"),
        step("correct", "GB", "owner: bank, in_place_of: ann"),
        step("correct", "JP", f"owner: lea, in_place_of: {party}") + f" => {reason}",
        mode="cross-checked",
    )


@pytest.mark.parametrize("true_buyer", ["ann", "cy"])
def test_a_follower_corrects_its_own_entry_of_an_equal_sale(true_buyer):
    Story(
        step("assign", "JP", "from: ann, to: bob, share: 25 %, contract: one"),
        step("assign", "GB", "from: ann, to: bob, share: 25 %, contract: two"),
        step("correct", "GB", f"owner: {true_buyer}, in_place_of: bob"),
        step("correct", "GB", "owner: dan, in_place_of: ann"),
        step("correct", "JP", "owner: lea, in_place_of: ann") + " => owner-not-entered",
        step("correct", "JP", "owner: lea, in_place_of: bob") + " => owner-not-entered",
        mode="cross-checked",
    )


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("corrected_at", ["GB", "JP"])
@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_correction_reaches_a_register_that_only_a_later_entry_of_the_sale_covers(mode, corrected_at):
    correction = step("correct", corrected_at, "owner: cy, in_place_of: bob")
    recordal = step("assign", "JP", "from: ann, to: bob")
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("assign", "GB", "from: ann, to: bob"),
        step("extend", "GB", "to: [CH], route: madrid"),
        *((correction, recordal) if corrected_at == "GB" else (recordal, correction)),
        step("record", "IB"),
        mode=mode,
    )
    assert story.map_owners("CH") == {9: "cy", 25: "cy"}


def test_a_sale_whose_assignee_was_corrected_is_no_sale_back():
    sale = "from: bob, to: ann, part_of: [25], signed: 2029-01-04"
    Story(
        step("assign", "GB", "from: ann, to: bob, part_of: [25], signed: 2029-01-03"),
        step("assign", "GB", sale),
        step("assign", "GB", "from: ann, to: bob, part_of: [9, 25], signed: 2029-01-04"),
        step("correct", "GB", "owner: cy, in_place_of: bob"),
        step("freeze", "EM"),
        step("assign", "JP", sale) + " => not-owner",
        mode="cross-checked",
    )


def test_the_second_reading_corrects_one_of_two_sales_that_one_record_has_entered():
    sale = step("assign", "GB", "from: ann, to: bob, share: 25 %")
    correction = step("correct", "JP", "owner: cy, in_place_of: bob")
    earlier_correction = step("correct", "GB", "owner: dan, in_place_of: bob")
    Story(sale, sale, step("record", "JP"), correction, mode="cross-checked")
    Story(sale, sale, step("record", "JP"), earlier_correction, correction, mode="cross-checked")


@pytest.mark.parametrize(
    "division",
    [
        (step("assign", "JP", "from: ann, to: bob, share: 25 %, territory: [JP]"),),
        (
            step("assign", "JP", "from: ann, to: bob, share: 25 %, part_of: [25]"),
            step("surrender", "JP", "part_of: [9]"),
        ),
    ],
    ids=["territory", "class"],
)
def test_a_new_filing_and_an_older_division_are_corrected_apart(division):
    story = Story(
        *division,
        step("extend", "GB", "to: [JP], route: direct"),
        step("correct", "JP", "owner: dan"),
        step("correct", "JP", "owner: cy, in_place_of: ann", "nova/2"),
        mode="separate",
    )
    assert story.registers.right("nova/2").get_title_at("JP").list_owners() == (("cy", 1, 1),)


def test_a_pledgee_that_was_named_as_buyer_by_mistake_has_not_consented():
    Story(
        "register: {right: rose, kind: variety, at_office: CH, owner: ann, words: ROSE}",
        step("pledge", "CH", "from: ann, to: bank", "rose"),
        step("assign", "CH", "from: ann, to: bank", "rose"),
        step("correct", "CH", "owner: bob, in_place_of: bank", "rose"),
    )


_SALE_AND_BACK_AND_AGAIN = (
    "from: ann, to: bob, contract: one",
    "from: bob, to: ann, contract: two",
    "from: ann, to: bob, contract: three",
)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("corrected", ["owner: cy", "owner: cy, in_place_of: bob"])
@pytest.mark.parametrize("is_one_recordal", [False, True])
def test_a_follower_corrects_the_same_contract_and_not_its_last_equal_sale(corrected, is_one_recordal):
    offices = ("EM",) if is_one_recordal else ("EM", "GB")
    story = Story(
        *(step("assign", office, sale) for sale in _SALE_AND_BACK_AND_AGAIN for office in offices),
        *([step("record", "GB")] if is_one_recordal else ()),
        step("assign", "JP", _SALE_AND_BACK_AND_AGAIN[0]),
        step("correct", "JP", corrected),
        step("correct", "GB", "owner: dan, in_place_of: bob") + " => owner-not-entered",
        step("correct", "GB", "owner: dan, in_place_of: cy"),
        mode="cross-checked",
    )
    assert story.map_owners("GB") == {9: "dan", 25: "dan"}


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_correction_of_a_recorded_chain_passes_over_its_struck_out_sale(mode):
    story = Story(
        step("assign", "EM", "from: ann, to: bob"),
        step("assign", "EM", "from: bob, to: cy"),
        step("record", "GB"),
        step("correct", "GB", "owner: dan, in_place_of: bob"),
        step("correct", "GB", "owner: sub"),
        step("correct", "GB", "owner: lea"),
        step("record", "JP"),
        mode=mode,
    )
    assert story.map_owners("JP") == {9: "lea", 25: "lea"}


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_wipos_sale_of_a_division_that_a_designated_office_made_settles_no_title_of_the_rest(mode):
    Story(
        step("challenge", "EM", "by: bank, ground: title, part_of: [25]"),
        step("decide", "EM", "upheld: yes"),
        step("challenge", "GB", "by: bank, ground: title"),
        step("decide", "GB", "upheld: yes"),
        step("assign", "IB", "from: ann, to: bob, share: 25 %"),
        step("correct", "IB", "owner: cy, in_place_of: bob") + " => owner-not-entered",
        step("correct", "IB", "owner: cy, in_place_of: bob", "nova/3"),
        mode=mode,
        head=HEAD.replace("route: direct", "route: madrid"),
    )


_SALE_OF_CLASS = "from: ann, to: bob, part_of: [25], contract: deal"
_SOLD_AND_EXTENDED = (step("assign", "GB", _SALE_OF_CLASS), step("extend", "GB", "to: [CH], route: madrid", "nova/2"))


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", OWN_REGISTERS)
@pytest.mark.parametrize("recordal", [step("record", "IB"), step("assign", "IB", _SALE_OF_CLASS)])
def test_wipo_records_a_sale_whose_division_has_been_extended_since(mode, recordal):
    story = Story(*_SOLD_AND_EXTENDED, recordal, mode=mode, head=HEAD.replace("route: direct", "route: madrid"))
    assert (story.map_owners("CH"), story.map_owners("JP")) == ({25: "bob"}, {9: "ann", 25: "bob"})


def test_wipo_corrects_no_division_that_it_has_not_split_off():
    Story(
        *_SOLD_AND_EXTENDED,
        step("assign", "IB", _SALE_OF_CLASS, "nova/2"),
        step("correct", "IB", "owner: dan", "nova/2") + " => no-part-here",
        mode="separate",
        head=HEAD.replace("route: direct", "route: madrid"),
    )


def test_one_record_enters_a_resale_for_the_parts_that_have_just_joined_its_division():
    story = Story(
        *(
            step("assign", "GB", f"from: {sale}")
            for sale in ("ann, to: bob, part_of: [9, 25]", "bob, to: cy, part_of: [9]")
        ),
        step("extend", "GB", "to: [CH], route: madrid", "nova/2"),
        step("record", "IB", right="nova/2"),
        mode="separate",
        head=HEAD.replace("route: direct", "route: madrid").replace("[9, 25]", "[9, 25, 42]"),
    )
    assert story.map_owners("JP") == {9: "cy", 25: "bob", 42: "ann"}


@pytest.mark.parametrize(("party", "outcome", "owner"), [("bob", " => owner-not-entered", "cy"), ("cy", "", "lea")])
def test_a_follower_corrects_its_own_sale_and_not_one_that_it_never_entered(party, outcome, owner):
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("assign", "GB", "from: ann, to: bob, contract: one"),
        step("assign", "IB", "from: ann, to: bob, contract: two"),
        step("correct", "GB", "owner: cy"),
        step("correct", "IB", f"owner: lea, in_place_of: {party}") + outcome,
        mode="cross-checked",
    )
    assert name(story.registers.right("nova").get_title_at("IB").list_owners()) == owner


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_part_that_was_sold_whole_waits_for_the_correction_of_its_earlier_division(mode):
    correction = "owner: dan, in_place_of: bob"
    Story(
        step("assign", "EM", "from: ann, to: bob"),
        step("assign", "EM", "from: bob, to: cy, part_of: [25]"),
        step("assign", "EM", "from: bob, to: lea, territory: [EM]"),
        step("correct", "EM", correction, "nova/3") + " => division-not-corrected",
        step("correct", "EM", correction, "nova/2"),
        step("correct", "EM", correction, "nova/3"),
        mode=mode,
    )


@pytest.mark.parametrize(("recordal", "applicant"), [((), "ann"), ((step("record", "GB"),), "bob")])
def test_a_decision_on_an_ended_part_does_not_settle_the_title_of_a_new_filing(recordal, applicant):
    correction = f"owner: dan, in_place_of: {applicant}"
    story = Story(
        step("challenge", "JP", "by: bob, ground: title"),
        step("decide", "JP", "upheld: yes"),
        *recordal,
        step("surrender", "JP", "by: bob"),
        step("extend", "GB", "to: [JP], route: direct"),
        step("assign", "JP", f"from: {applicant}, to: cy, part_of: [25]"),
        step("correct", "JP", correction) + " => division-not-corrected",
        step("correct", "JP", correction, "nova/2"),
        step("correct", "JP", correction),
        mode="separate",
    )
    assert story.map_owners("JP") == story.map_owners_in_law("JP") == {9: "dan", 25: "dan"}
