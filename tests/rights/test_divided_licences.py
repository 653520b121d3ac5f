"""A licence or pledge is one contract, however many divisions it covers."""

import pytest

from ipchain.rights.legal_effects.recorded_dealings import build_requested_licence
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.records.family import walk_family
from ipchain.scenario.data.law_editions import load_profiles_under
from tests.support.rights.divided_stories import (
    HEAD,
    LICENCE,
    MODES,
    OWN_REGISTERS,
    ROYALTY,
    TWO_CLASSES,
    TWO_TERRITORIES,
    Story,
    sell,
    sell_and_buy_back,
    step,
)

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("division", [TWO_CLASSES, TWO_TERRITORIES], ids=["classes", "territories"])
def test_any_office_that_recorded_a_licence_takes_its_one_royalty_and_ends_it(division, mode):
    steps = (*division, step("license", "GB", LICENCE), step("license", "JP", LICENCE), "jump: 13 months")
    assert Story(*steps, mode=mode).sum_debts() == 1000

    steps += (step("pay", "JP", "for: royalty, amount: 400 EUR", "nova/2"),)
    assert Story(*steps, mode=mode).sum_debts() == 600

    story = Story(*steps, step("end-licence", "JP", "licensee: lea"), "jump: 3 years", mode=mode)
    assert 600 < story.sum_debts() < 700


@pytest.mark.parametrize("mode", MODES)
def test_a_royalty_runs_while_any_division_is_licensed(mode):
    licence = (step("license", "GB", LICENCE), step("license", "JP", LICENCE))
    story = Story(*TWO_TERRITORIES, *licence, step("surrender", "GB", "consent: [lea]"), "jump: 25 months", mode=mode)
    assert story.sum_debts() == 2000


def test_a_royalty_stops_when_the_buyer_surrenders_the_licensed_class():
    story = Story(
        step("license", "JP", f"from: ann, to: lea, territory: [JP], part_of: [25], {ROYALTY}"),
        step("assign", "JP", "from: ann, to: bob, territory: [JP], part_of: [25]"),
        "jump: 1 year",
        step("surrender", "JP", "by: bob, consent: [lea]"),
        "jump: 3 years",
    )
    assert story.sum_debts() == 1000


def test_an_office_ends_the_licence_that_it_recorded_for_a_division_abroad():
    sale = step("assign", "JP", "from: ann, to: bob, territory: [JP]")
    licence = step("license", "GB", "from: bob, to: lea, territory: [JP]")
    assert Story(sale, step("freeze", "GB"), licence).list_licensed_classes("lea", "JP") == [9, 25]
    assert Story(sale, licence, step("end-licence", "GB", "licensee: lea")).list_licensed_classes("lea", "JP") == []


@pytest.mark.parametrize("mode", MODES)
def test_a_sub_licence_reaches_all_divisions_of_its_head_licence(mode):
    head = step("license", "GB", "from: ann, to: lea, territory: [GB], sublicence: yes")
    sublicence = step("license", "GB", f"from: lea, to: sub, territory: [GB], {ROYALTY}")
    story = Story(*TWO_CLASSES, head, sublicence, "jump: 13 months", mode=mode)
    assert story.list_licensed_classes("sub", "GB") == [9, 25]
    assert story.sum_debts() == 1000


@pytest.mark.parametrize("mode", MODES)
def test_a_licence_for_a_member_state_reaches_all_divisions_of_the_regional_mark(mode):
    story = Story(*TWO_CLASSES, step("license", "EM", "from: ann, to: lea, territory: [FR]"), mode=mode)
    assert story.list_licensed_classes("lea", "EM") == [9, 25]


def test_a_territory_that_was_lost_since_the_contract_is_no_bar_to_a_licence_of_two_divisions():
    story = Story(*TWO_CLASSES, step("surrender", "JP"), step("license", "GB", LICENCE))
    assert story.list_licensed_classes("lea", "GB") == [9, 25]


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_licence_does_not_follow_a_class_that_was_sold_before_it(mode):
    sale = "from: ann, to: bob, part_of: [25], contract: x"
    story = Story(step("assign", "JP", sale), step("license", "JP", LICENCE), step("assign", "GB", sale), mode=mode)
    assert story.list_licensed_classes("lea", "GB") == [9]


@pytest.mark.parametrize("mode", MODES)
def test_a_pledge_encumbers_all_divisions_until_it_is_discharged(mode):
    def count_pledges(*steps):
        story = Story(*TWO_CLASSES, step("pledge", "GB", "from: ann, to: bank"), *steps, mode=mode)
        return [len(holding.right.list_active_interests(story.today)) for holding in story.list_holdings("GB")]

    assert count_pledges() == [1, 1]
    assert count_pledges(step("discharge", "GB", "by: bank")) == [0, 0]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(("territory", "offices"), [("GB", ("GB", "JP")), ("JP", ("JP", "GB")), ("JP", ("GB", "EM"))])
def test_an_office_outside_the_territory_records_a_licence_as_for_an_undivided_mark(territory, offices, mode):
    terms = f"from: ann, to: lea, territory: [{territory}], {ROYALTY}"
    requests = [step("license", office, terms) for office in offices]
    assert Story(*TWO_TERRITORIES, *requests, "jump: 13 months", mode=mode).sum_debts() == 1000


@pytest.mark.parametrize("mode", MODES)
def test_a_recordal_outside_the_territory_reaches_all_divisions(mode):
    requests = (step("license", office, "from: ann, to: lea, territory: [GB]") for office in ("GB", "JP"))
    holdings = Story(*TWO_CLASSES, *requests, mode=mode).list_holdings("JP")
    assert [[licence.office for licence in holding.right.licences] for holding in holdings] == [["GB", "JP"]] * 2


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("territory", ["[FR]", "[GB, FR]"])
def test_a_member_state_means_the_regional_mark_of_another_division(territory, mode):
    licence = step("license", "GB", f"from: ann, to: lea, territory: {territory}, {ROYALTY}")
    story = Story(*sell_and_buy_back("territory: [GB]", ["GB"]), licence, "jump: 13 months", mode=mode)
    family = walk_family("nova", story.registers.right)
    assert {code for right in family for licence in right.licences for code in licence.territory} - {"GB"} == {"EM"}
    assert story.sum_debts() == 1000


def test_a_cross_checked_office_outside_the_territory_refuses_a_licence_of_what_was_sold():
    sale = step("assign", "JP", "from: ann, to: bob, territory: [JP]")
    licence = step("license", "GB", "from: ann, to: lea, territory: [JP]")
    Story(sale, licence + " => territory-outside-right", mode="cross-checked")


DIVIDED_AT = pytest.mark.parametrize("offices", [("GB", "JP"), ("GB",)], ids=["both", "first"])
RELEASED_CLASS = pytest.mark.parametrize(("released", "kept"), [(9, 25), (25, 9)])


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mode", MODES)
@DIVIDED_AT
@RELEASED_CLASS
def test_a_further_recordal_leaves_out_the_class_whose_licence_has_ended(released, kept, offices, mode):
    story = Story(
        *sell_and_buy_back("part_of: [25]", offices),
        step("license", "GB", LICENCE),
        step("end-licence", "GB", f"licensee: lea, part_of: [{released}]"),
        step("license", "JP", LICENCE),
        mode=mode,
    )
    classes = {
        number
        for holding in story.list_holdings("JP")
        for licence in holding.right.licences
        if licence.office == "JP"
        for number in licence.goods or holding.classes
    }
    assert classes == {kept}


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mode", MODES)
@DIVIDED_AT
@RELEASED_CLASS
def test_a_further_recordal_leaves_out_the_class_whose_pledge_was_discharged(released, kept, offices, mode):
    story = Story(
        *sell_and_buy_back("part_of: [25]", offices),
        step("pledge", "GB", "from: ann, to: bank"),
        step("discharge", "GB", f"by: bank, part_of: [{released}]"),
        step("pledge", "JP", "from: ann, to: bank"),
        mode=mode,
    )
    classes = {
        number
        for holding in story.list_holdings("JP")
        for pledge in holding.right.list_active_interests(story.today)
        if pledge.office == "JP"
        for number in pledge.goods or holding.classes
    }
    assert classes == {kept}


def test_an_office_refuses_a_licence_that_has_ended_in_its_only_division():
    licence = "from: ann, to: lea, territory: [GB, JP, EM]"
    Story(
        *sell_and_buy_back("territory: [GB, JP]", ["GB", "JP"]),
        step("license", "GB", licence),
        step("end-licence", "GB", "licensee: lea", "nova/2"),
        step("license", "JP", licence) + " => contract-ended",
        step("license", "EM", licence),
    )


def license_to_lea(term, goods=""):
    return step("license", "GB", f"from: ann, to: lea, territory: [GB], sublicence: yes, term: {term}{goods}")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("sold", ["territory: [JP]", "part_of: [25]"])
def test_a_sublicence_takes_the_longer_head_licence_although_that_follows_a_division(sold, mode):
    Story(
        license_to_lea("1 year"),
        step("assign", "JP" if "JP" in sold else "GB", f"from: ann, to: bob, {sold}"),
        license_to_lea("5 years"),
        step("license", "GB", "from: lea, to: sub, territory: [GB]"),
        "jump: 2 years",
        step("use", "GB", "by: sub, part_of: [9]"),
        mode=mode,
    )


@pytest.mark.parametrize("mode", MODES)
def test_a_head_licence_for_all_the_classes_that_are_left_covers_a_sublicence(mode):
    Story(
        license_to_lea("1 year"),
        license_to_lea("5 years", ", part_of: [9]"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        step("license", "GB", "from: lea, to: sub, territory: [GB]"),
        "jump: 2 years",
        step("use", "GB", "by: sub, part_of: [9]"),
        mode=mode,
    )


@pytest.mark.parametrize("offices", [("GB", "JP"), ("JP", "GB")])
def test_a_licence_that_an_office_outside_its_territory_records_has_one_royalty(offices):
    requests = (step("license", office, f"from: ann, to: lea, territory: [GB], {ROYALTY}") for office in offices)
    assert Story(*TWO_TERRITORIES, *requests, "jump: 13 months", mode="separate").sum_debts() == 1000


def test_a_state_means_the_national_part_although_the_licensed_class_was_sold_there():
    Story(
        step("extend", "GB", "to: [DE], route: direct"),
        step("assign", "DE", "from: ann, to: bob, territory: [DE], part_of: [25]"),
        step("license", "DE", "from: ann, to: lea, territory: [DE], part_of: [25]") + " => goods-outside-right",
    )


def test_a_cross_checked_office_refuses_a_licence_of_a_territory_that_was_sold():
    sale = step("assign", "JP", "from: ann, to: bob, territory: [JP]")
    Story(sale, step("license", "GB", LICENCE) + " => territory-outside-right", mode="cross-checked")


@pytest.mark.parametrize(
    ("signed", "result"), [("2030-02-10", ""), ("2030-03-01", " => territory-outside-right")], ids=["before", "after"]
)
@pytest.mark.parametrize("classes", ["", ", part_of: [25]"], ids=["all", "one"])
def test_a_designation_without_classes_bars_only_a_licence_that_was_signed_after_the_loss(classes, signed, result):
    Story(
        "register: {right: luna, kind: trade-mark, at_office: GB, owner: ann, words: LUNA, nice_classes: [9, 25, 42]}",
        step("extend", "GB", "to: [CH, DE], route: madrid", "luna"),
        "jump: 400 days",
        step("surrender", "DE", "by: ann, part_of: [9]", "luna"),
        "jump: 10 days",
        step("surrender", "DE", "by: ann, part_of: [25]", "luna"),
        step("surrender", "GB", "by: ann, part_of: [42]", "luna"),
        "jump: 30 days",
        step("license", "CH", f"from: ann, to: lea, territory: [CH, DE], signed: {signed}{classes}", "luna") + result,
    )


@pytest.mark.parametrize(("signed", "result"), [("2029-01-04", ""), ("2029-01-15", " => territory-outside-right")])
@pytest.mark.parametrize("mode", MODES[:2])
def test_a_division_that_ended_abroad_bars_only_a_licence_that_was_signed_after_that(mode, signed, result):
    licence = step("license", "GB", f"from: ann, to: lea, territory: [GB, JP], signed: {signed}")
    surrender = step("surrender", "JP", "by: ann")
    Story(*TWO_TERRITORIES, "jump: 10 days", surrender, "jump: 3 days", licence + result, mode=mode)


def test_an_unrecorded_sublicence_takes_the_longer_head_licence_that_names_all_remaining_classes():
    head = "from: ann, to: lea, territory: [GB], sublicence: yes"
    story = Story(
        step("license", "GB", f"{head}, part_of: [9], term: 5 years"),
        step("license", "GB", f"{head}, term: 1 year"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        step("freeze", "GB"),
        step("license", "GB", "from: lea, to: sub, territory: [GB]") + " => frozen",
    )
    act = story.registers.list_dealings("nova")[-1]
    profile = load_profiles_under(NEWEST_EDITION, ["GB"])["GB"]
    assert build_requested_licence(act, act.action, story.registers.right("nova"), profile).parent_number == 1


def test_a_part_that_a_sale_leaves_without_classes_keeps_no_royalty_running():
    story = Story(
        step("surrender", "JP", "by: ann, part_of: [9]"),
        step("license", "JP", f"from: ann, to: lea, territory: [JP], {ROYALTY}"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        "jump: 73 days",
        step("surrender", "JP", "by: bob, consent: [lea]", "nova/2"),
        "jump: 3 years",
    )
    assert story.sum_debts() == 200


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("mode", OWN_REGISTERS)
@pytest.mark.parametrize("is_divided", [False, True], ids=["whole", "divided"])
@pytest.mark.parametrize(("office", "reason"), [("IB", "sublicence-not-recordable"), ("CH", "not-owner")])
def test_a_division_does_not_change_why_wipo_refuses_a_sub_licence(mode, is_divided, office, reason):
    Story(
        step("extend", "GB", "to: [CH], route: madrid"),
        "jump: 2 years",
        step("license", office, "from: ann, to: lea, territory: [CH], sublicence: yes"),
        *(sell("from: ann, to: bob, part_of: [25], territory: [CH]", ["IB"]) if is_divided else ()),
        step("license", "IB", "from: lea, to: sub, territory: [CH]") + f" => {reason}",
        step("license", "IB", "from: lea, to: cy, territory: [CH], part_of: [9, 25]") + f" => {reason}",
        mode=mode,
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_sub_licence_survives_only_where_its_head_licence_was(mode):
    Story(
        "register: {right: pump, kind: patent, at_office: GB, owner: ann}",
        step("extend", "GB", "to: [DE], route: direct", "pump"),
        step("license", "GB", "from: ann, to: lea, territory: [GB], exclusive: yes, sublicence: yes", "pump"),
        step("license", "GB", "from: lea, to: sub, territory: [GB, DE]", "pump"),
        step("end-licence", "GB", "licensee: lea", "pump"),
        mode=mode,
    )


@pytest.mark.parametrize("classes", ["", "part_of: [9], "], ids=["all", "some"])
@pytest.mark.parametrize("office", ["GB", "EM"])
def test_equal_terms_are_a_new_licence_once_the_first_has_ended_with_the_right(classes, office):
    terms = f"from: ann, to: lea, territory: [JP], {classes}{ROYALTY}"
    Story(
        step("license", "GB", terms),
        step("license", "JP", terms),
        step("surrender", "JP", f"{classes}consent: [lea]"),
        "jump: 30 days",
        step("license", office, terms),
        mode="separate",
    )


def test_wipo_records_a_licence_abroad_on_a_division_that_it_has_yet_to_split_off():
    Story(
        step("extend", "GB", "to: [CH, DE], route: madrid"),
        step("assign", "GB", "from: ann, to: bob, share: 50 %, part_of: [25], territory: [GB, CH]"),
        step("license", "IB", "from: ann, to: lea, territory: [GB], consent: [bob]", "nova/2"),
        mode="separate",
    )


def test_the_royalty_of_an_unrecordable_sub_licence_stops_with_its_head_licence():
    Story(
        "register: {right: pump, kind: patent, at_office: DE, owner: ann}",
        step(
            "license",
            "DE",
            "from: ann, to: lea, territory: [DE], exclusive: yes, sublicence: yes, term: 1 year",
            "pump",
        ),
        step("license", "DE", f"from: lea, to: sub, territory: [DE], {ROYALTY}", "pump") + " => licence-not-recordable",
        "jump: 3 years",
    )


def test_a_backdated_licence_finds_a_part_that_has_since_sold_its_last_class():
    Story(
        step("register", "IB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25]", "luna"),
        step("extend", "IB", "to: [CH], route: direct", "luna"),
        "jump: 10 days",
        step("surrender", "IB", "by: ann, part_of: [9]", "luna"),
        step("assign", "CH", "from: ann, to: bob, part_of: [25]", "luna"),
        step("surrender", "IB", "by: ann", "luna") + " => life-cycle",
        "received_on: 2029-01-08, " + step("license", "IB", "from: ann, to: lea, territory: [CH]", "luna"),
    )


def test_wipo_records_no_pledge_of_a_divided_mark_without_a_part():
    Story(
        step("extend", "GB", "to: [CH], route: madrid"),
        step("assign", "IB", "from: ann, to: bob, territory: [CH], part_of: [25]"),
        step("pledge", "IB", "from: ann, to: bank") + " => no-part-here",
    )


def test_a_pledge_that_wipo_entered_first_is_recorded_on_a_division_that_was_sold_since():
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        "jump: 2 years",
        *TWO_TERRITORIES,
        step("pledge", "IB", "from: ann, to: bank"),
        step("assign", "EM", "from: ann, to: cy, part_of: [25]"),
        step("pledge", "JP", "from: ann, to: bank"),
    )
    interests = {
        holding.right.id: holding.right.list_active_interests(story.today) for holding in story.list_holdings("JP")
    }
    pledged = [name for name, pledges in interests.items() if any(pledge.office == "JP" for pledge in pledges)]
    assert pledged == ["nova/2", "nova/2/2"]


def list_pledge_ranks(story, office):
    interests = story.registers.build_view("nova", story.today).interests
    return [(interest.holder, rank) for interest, rank in interests if interest.office == office]


@pytest.mark.parametrize(
    ("notice", "ranks"), [("", [("dan", 1), ("bank", 2)]), (", notice_of: s1", [("bank", 1), ("dan", 2)])]
)
@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_undated_pledge_ranks_from_its_first_request_although_another_office_refused_that(mode, notice, ranks):
    story = Story(
        step("pledge", "CH", "from: ann, to: bank, contract: loan") + " => no-part-here",
        "jump: 45 days",
        step("pledge", "EM", "from: ann, to: bank, contract: loan"),
        step("pledge", "EM", f"from: ann, to: dan, signed: 2029-02-01{notice}"),
        mode=mode,
    )
    assert list_pledge_ranks(story, "EM") == ranks


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("scope", ["territory: [EM]", "part_of: [25]"])
def test_a_sale_leaves_pledges_the_ranks_that_a_notice_abroad_has_given_them(mode, scope):
    story = Story(
        step("pledge", "EM", "from: ann, to: lea"),
        step("pledge", "EM", "from: ann, to: bank, signed: 2029-01-03"),
        step("pledge", "GB", "from: ann, to: lea, notice_of: s2"),
        step("assign", "EM", f"from: ann, to: bob, {scope}, consent: [lea, bank]"),
        mode=mode,
    )
    interests = story.registers.build_view("nova/2", story.today).interests
    assert [(interest.holder, rank) for interest, rank in interests if interest.office == "EM"] == [
        ("bank", 1),
        ("lea", 2),
    ]


@pytest.mark.parametrize(
    "division", [(), (step("assign", "IB", "from: ann, to: bob, part_of: [25]", "vega"),)], ids=["whole", "divided"]
)
@pytest.mark.parametrize(("surrendered_at", "reason"), [("JP", "life-cycle"), ("IB", "contract-ended")])
def test_a_licence_for_wipo_lasts_as_long_as_the_international_registration(surrendered_at, reason, division):
    terms = "from: ann, to: lea, territory: [IB], contract: one"
    Story(
        step("register", "IB", "kind: trade-mark, owner: ann, words: VEGA, nice_classes: [9, 25]", "vega"),
        step("extend", "IB", "to: [JP]", "vega"),
        "jump: 2 years",
        *division,
        step("license", "IB", terms, "vega"),
        step("surrender", surrendered_at, "part_of: [9, 25], consent: [lea]", "vega"),
        step("license", "JP", terms, "vega") + f" => {reason}",
    )


@pytest.mark.parametrize("office", ["GB", "EM"])
@pytest.mark.parametrize("mode", MODES)
def test_a_licence_ends_with_the_licensors_class_although_a_sold_class_lives_on(mode, office):
    result = "" if mode == "separate" else " => territory-outside-right"
    terms = f"from: ann, to: lea, territory: [JP], {ROYALTY}"
    Story(
        *sell("from: ann, to: bob, part_of: [25], contract: sale"),
        step("license", "GB", terms),
        step("license", "JP", terms),
        step("surrender", "JP", "consent: [lea]"),
        "jump: 30 days",
        step("license", office, terms) + result,
        mode=mode,
    )


@pytest.mark.parametrize("buyer", ["lea", "bob"])
def test_a_sub_licence_for_a_state_covers_only_the_regional_part_that_its_licensor_has(buyer):
    story = Story(
        step("extend", "GB", "to: [DE], route: direct"),
        "jump: 2 years",
        *sell(f"from: ann, to: {buyer}, part_of: [25], contract: sale", ("GB", "JP", "EM", "DE")),
        step("license", "EM", "from: ann, to: lea, territory: [GB, EM], sublicence: yes"),
        step("license", "EM", "from: lea, to: sub, territory: [GB, DE]"),
    )
    assert 9 in story.list_licensed_classes("sub", "GB")
    assert 9 not in story.list_licensed_classes("sub", "DE")


@pytest.mark.parametrize("office", ["JP", "EM"])
def test_a_further_recordal_for_a_state_keeps_the_regional_part_although_another_has_the_national(office):
    terms = "from: ann, to: lea, territory: [DE], contract: one"
    story = Story(
        step("extend", "GB", "to: [DE], route: direct"),
        "jump: 2 years",
        step("assign", "DE", "from: ann, to: bob, territory: [DE]"),
        step("license", "GB", terms),
        step("license", office, terms),
    )
    assert story.list_licensed_classes("lea", "DE") == []


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_royalty_is_owed_once_after_another_register_joins_a_division(mode):
    licence = step("license", "GB", f"from: ann, to: lea, territory: [JP], {ROYALTY}")
    first, second = sell("from: ann, to: bob, part_of: [25], contract: out", ["JP", "GB"])
    rest = step("assign", "JP", "from: ann, to: cy, territory: [JP]")
    assert Story(licence, first, rest, second, "jump: 1 year", mode=mode).sum_debts() == 1000


GRANTS = [("pledge", "from: ann, to: bank"), ("license", f"from: ann, to: lea, territory: [GB], {ROYALTY}")]


@pytest.mark.parametrize("mode", OWN_REGISTERS)
@pytest.mark.parametrize(("verb", "terms"), GRANTS)
def test_an_undated_grant_takes_the_name_of_the_one_that_its_office_refused(mode, verb, terms):
    named = step(verb, "GB", f"{terms}, contract: deal")
    refusal = (step("freeze", "GB", "by: cy"), f"{named} => frozen", step("unfreeze", "GB", "by: cy"))
    Story(*refusal, step(verb, "GB", terms), f"{named} => already-recorded", mode=mode)


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_undated_pledge_is_not_one_that_was_refused_before_the_pledgor_bought(mode):
    named = step("pledge", "GB", "from: bob, to: bank, contract: deal")
    purchase = step("assign", "GB", "from: ann, to: bob")
    Story(f"{named} => not-owner", purchase, step("pledge", "GB", "from: bob, to: bank"), named, mode=mode)


@pytest.mark.parametrize(("verb", "terms"), GRANTS)
def test_an_undated_grant_takes_no_name_from_a_request_that_was_not_examined(verb, terms):
    named = step(verb, "GB", f"{terms}, contract: deal")
    refusal = f"received_on: 2028-01-01, {named} => receipt-too-old"
    Story(refusal, step(verb, "GB", terms), named, mode="separate", tail="dated_by: receipt\n")


UNEXAMINED = ["received_on: 2028-01-01, {} => receipt-too-old", "{} => not-a-court"]


@pytest.mark.parametrize("refusal", UNEXAMINED)
def test_a_request_that_was_not_examined_makes_no_contract_of_two_undated_sales(refusal):
    sale = "from: ann, to: bob"
    Story(
        refusal.format(step("assign", "GB", sale + (", ordered: yes" if "court" in refusal else ""))),
        step("assign", "JP", f"{sale}, territory: [JP]"),
        step("assign", "GB", "from: ann, to: cy, share: 25 %"),
        step("assign", "EM", sale) + " => not-owner",
        mode="cross-checked",
        tail="dated_by: receipt\n",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_undated_pledge_does_not_rank_from_a_request_that_was_received_too_long_ago(mode):
    pledge = "from: ann, to: bank, consent: [bob], contract: deal"
    Story(
        step("pledge", "EM", "from: ann, to: bob, signed: 2028-11-01"),
        f"received_on: 2028-12-01, {step('pledge', 'JP', pledge)} => receipt-too-old",
        step("pledge", "EM", pledge),
        mode=mode,
        tail="dated_by: receipt\n",
    )


@pytest.mark.parametrize(
    ("heads", "territory", "refusal"),
    [
        (["territory: [BE, DE], sublicence: yes"], "[DE, JP]", ""),
        (["territory: [BE], sublicence: yes", "territory: [DE]"], "[BE, DE]", " => beyond-parent-licence"),
    ],
)
def test_a_regional_register_judges_a_sublicence_for_all_its_states_and_no_others(heads, territory, refusal):
    Story(
        step("extend", "GB", "to: [DE], route: direct"),
        *(step("license", "EM", f"from: ann, to: lea, {head}") for head in heads),
        step("license", "EM", f"from: lea, to: sub, territory: {territory}") + refusal,
        mode="separate",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_sublicence_for_a_surrendered_class_is_not_refused_for_want_of_title(mode):
    Story(
        *sell_and_buy_back("part_of: [25], territory: [GB]", ["GB"]),
        step("license", "GB", "from: ann, to: lea, territory: [GB], sublicence: yes"),
        step("surrender", "GB", "by: ann, part_of: [25], consent: [lea]"),
        step("license", "GB", "from: lea, to: sub, territory: [GB], part_of: [9, 25]") + " => goods-outside-right",
        mode=mode,
    )


def test_a_licensee_deposits_no_proof_of_use_of_a_secret():
    Story(
        step("register", "DE", "kind: secret, owner: ann", "recipe"),
        step("license", "DE", "from: ann, to: lea, territory: [DE]", "recipe"),
        step("deposit", "DE", "by: lea, kind: proof-of-use, withheld: 1", "recipe") + " => not-owner",
    )


@pytest.mark.parametrize("sale", ["part_of: [25], territory: [GB, JP]", "territory: [GB, JP]"])
def test_a_licence_of_a_division_that_wipo_has_yet_to_split_off_reaches_no_other_designation(sale):
    licence = step("license", "IB", f"from: ann, to: lea, territory: [EM, JP], part_of: [25], {ROYALTY}", "nova/2")
    story = Story(
        step("assign", "GB", f"from: ann, to: bob, {sale}"),
        f"{licence[:-1]}, contract: deal}}",
        f"{licence[:-1]}, contract: deal}} => already-recorded",
        mode="separate",
        head=HEAD.replace("route: direct", "route: madrid"),
    )
    assert (story.list_licensed_classes("lea", "JP"), story.list_licensed_classes("lea", "EM")) == ([25], [])


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_exclusive_licence_of_a_sold_class_does_not_bar_a_licence_of_the_rest(mode):
    story = Story(
        step("extend", "GB", "to: [CH], route: direct"),
        step("license", "CH", "from: ann, to: lea, territory: [CH], part_of: [25], exclusive: true"),
        step("license", "CH", "from: ann, to: cy, territory: [CH]") + " => exclusive-conflict",
        step("assign", "CH", "from: ann, to: bob, part_of: [25]"),
        step("license", "CH", "from: ann, to: dan, territory: [CH]"),
        mode=mode,
    )
    assert (story.list_licensed_classes("lea", "CH"), story.list_licensed_classes("dan", "CH")) == ([25], [9])


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_undated_pledge_ranks_from_the_receipt_of_its_first_request_at_another_office(mode):
    pledge = "from: ann, to: bank, contract: loan"
    story = Story(
        step("extend", "GB", "to: [CH], route: direct"),
        "jump: 400 days",
        f"received_on: 2030-01-28, {step('pledge', 'GB', pledge)}",
        step("pledge", "CH", pledge),
        "jump: 45 days",
        step("pledge", "CH", "from: ann, to: dan, signed: 2030-02-01"),
        mode=mode,
        tail="dated_by: order\n",
    )
    assert list_pledge_ranks(story, "CH") == [("dan", 1), ("bank", 2)]
