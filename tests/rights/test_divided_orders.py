"""An insolvency, freeze, seizure or change of name reaches all divisions of the owner."""

import pytest

from ipchain.rights.records.family import walk_family
from ipchain.rights.records.holdings import list_holdings
from tests.support.rights.divided_stories import HEAD, MODES, OWN_REGISTERS, TWO_CLASSES, Story, sell, step

pytestmark = pytest.mark.slow

INSOLVENCY = step("insolvency", "GB", "of: ann, administrator: bank")
HALF_OF_A_CLASS = sell("from: ann, to: bob, part_of: [25], share: 50 %, contract: half")
NEW_NAME = "new_name: Ann Ltd"


@pytest.mark.parametrize("mode", MODES)
def test_an_insolvency_binds_all_divisions_of_the_debtor_until_it_is_discharged(mode):
    sale = step("assign", "GB", "from: ann, to: cy, part_of: [25]")
    steps = (
        INSOLVENCY,
        f"{INSOLVENCY} => already-entered",
        f"{sale} => insolvent",
        step("discharge", "GB", "by: bank"),
    )
    assert Story(*TWO_CLASSES, *steps, sale, mode=mode).map_owners("GB") == {9: "ann", 25: "cy"}


@pytest.mark.parametrize("mode", MODES)
def test_an_insolvency_passes_over_a_division_that_has_it_and_one_of_another_owner(mode):
    earlier = step("insolvency", "GB", "of: ann, administrator: bank", right="nova/2")
    Story(*TWO_CLASSES, earlier, INSOLVENCY, f"{step('surrender', 'GB', 'part_of: [9]')} => insolvent", mode=mode)
    Story(*TWO_CLASSES[:3], INSOLVENCY, step("assign", "GB", "from: bob, to: cy, part_of: [25]"), mode=mode)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    ("steps", "details", "renamed"),
    [
        (TWO_CLASSES, NEW_NAME, ["nova", "nova/2"]),
        (TWO_CLASSES, f"{NEW_NAME}, holder: ann", ["nova", "nova/2"]),
        (TWO_CLASSES[:3], NEW_NAME, ["nova"]),
        (HALF_OF_A_CLASS, f"{NEW_NAME}, holder: ann", ["nova", "nova/2"]),
        (HALF_OF_A_CLASS, NEW_NAME, ["nova"]),
    ],
)
def test_a_change_of_name_reaches_all_divisions_of_the_holder(steps, details, renamed, mode):
    change = step("record", "GB", details)
    story = Story(*steps, change, f"{change} => name-unchanged", mode=mode)
    assert [holding.right.id for holding in story.list_holdings("GB") if holding.right.name_changes] == renamed


FREEZE = step("freeze", "QP")


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    ("order", "repeated", "bar", "release"),
    [
        (FREEZE, "already-frozen", "frozen", step("unfreeze", "QP")),
        (step("seize", "GB", "by: bank"), "already-entered", "seized", step("discharge", "GB", "by: bank")),
    ],
    ids=["freeze", "seize"],
)
def test_a_freeze_or_seizure_binds_all_divisions_of_the_owner_and_no_others(order, repeated, bar, release, mode):
    sale = step("assign", "GB", "from: ann, to: cy, part_of: [25]")
    earlier = order.replace("right: nova", "right: nova/2")
    Story(*TWO_CLASSES, order, f"{order} => {repeated}", f"{sale} => {bar}", release, sale, mode=mode)
    Story(*TWO_CLASSES, earlier, order, f"{sale.replace('25', '9')} => {bar}", mode=mode)
    Story(*TWO_CLASSES[:3], order, step("assign", "GB", "from: bob, to: cy, part_of: [25]"), mode=mode)


@pytest.mark.parametrize("mode", MODES)
def test_a_new_name_at_wipo_reaches_the_only_division_with_designations(mode):
    story = Story(
        "register: {right: luna, kind: trade-mark, at_office: GB, owner: ann, words: LUNA, nice_classes: [9]}",
        step("extend", "GB", "to: [CH, IB], route: madrid", "luna"),
        step("assign", "IB", "from: ann, to: bob, share: 50 %, territory: [CH]", "luna"),
        step("record", "IB", "holder: ann, new_name: Anna", "luna"),
        mode=mode,
    )
    assert [len(right.name_changes) for right in walk_family("luna", story.registers.right)] == [1, 1]


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(("verb", "details"), [("freeze", ""), ("seize", "by: bank"), ("record", "new_name: Anna")])
def test_an_act_about_an_owner_reaches_its_only_live_division(mode, verb, details):
    Story(*TWO_CLASSES, step("surrender", "GB", "by: ann, part_of: [9]"), step(verb, "GB", details), mode=mode)


@pytest.mark.parametrize("mode", MODES)
def test_a_freeze_of_an_ended_right_passes_over_the_buyers_division(mode):
    sales = (
        step("register", "GB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25, 35]", "luna"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]", "luna"),
        step("assign", "GB", "from: ann, to: cy, part_of: [35]", "luna"),
        step("surrender", "GB", "by: ann", "luna"),
    )
    freeze = step("freeze", "GB", right="luna")
    Story(*sales, f"{freeze} => life-cycle", step("assign", "GB", "from: cy, to: ann", "luna/3"), freeze, mode=mode)


@pytest.mark.parametrize("mode", MODES)
def test_a_freeze_follows_the_sale_of_all_classes_that_were_left(mode):
    story = Story(
        step("register", "GB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25, 35, 42]", "luna"),
        step("extend", "GB", "to: [JP], route: direct", "luna"),
        step("surrender", "GB", "by: ann, part_of: [9, 42]", "luna"),
        step("assign", "GB", "from: ann, to: bob, part_of: [9, 25, 35]", "luna"),
        step("assign", "GB", "from: bob, to: ann, part_of: [35]", "luna"),
        step("freeze", "GB", right="luna"),
        mode=mode,
    )
    holdings = list_holdings(walk_family("luna", story.registers.right), story.today)
    assert any(holding.part.list_orders() for holding in holdings if holding.office == "GB")


@pytest.mark.parametrize("mode", MODES)
def test_a_new_name_reaches_all_waiting_designations_after_the_term_at_wipo(mode):
    story = Story(
        step("register", "GB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25]", "luna"),
        step("extend", "GB", "to: [JP], route: madrid", "luna"),
        step("refuse", "JP", "provisional: yes", "luna"),
        step("assign", "IB", "from: ann, to: bob, share: 50 %, part_of: [25]", "luna"),
        "jump: 12 years",
        step("record", "IB", "holder: ann, new_name: Anna", "luna"),
        step("grant", "JP", right="luna"),
        mode=mode,
    )
    assert [len(right.name_changes) for right in walk_family("luna", story.registers.right)] == [1, 1]


def test_an_insolvency_bars_nothing_abroad_once_its_register_shows_a_buyer():
    Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("insolvency", "GB", "of: ann, administrator: bank"),
        step("assign", "GB", "from: ann, to: bank"),
        step("assign", "IB", "from: ann, to: cy"),
        mode="cross-checked",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_an_insolvency_at_wipo_is_shown_while_its_register_has_the_debtor(mode):
    sale = step("assign", "GB", "from: ann, to: bob, part_of: [25]")
    insolvency = step("insolvency", "IB", "of: ann, administrator: bank", right="nova/2")
    story = Story(sale, insolvency, mode=mode, head=HEAD.replace("[JP, EM], route: direct", "[JP, IB]"))
    assert len(story.registers.build_view("nova/2", story.today).interests) == 1


def test_an_insolvency_abroad_outlasts_a_sale_that_only_the_office_of_origin_has_entered():
    insolvency = step("insolvency", "EM", "of: ann, administrator: bank")
    story = Story(insolvency, step("assign", "GB", "from: ann, to: bob"), mode="separate")
    (extract,) = story.registers.build_extracts(("EM",), story.today)
    shown = [interest.sort for interest in extract.interests]
    assert (shown, story.map_owners_in_law("EM")) == (["insolvency"], {9: "ann", 25: "ann"})


@pytest.mark.parametrize("scope", ["", ", part_of: [25]"])
def test_a_refused_request_still_covers_its_offices_after_a_narrower_one_is_entered(scope):
    sale = f"from: ann, to: bob{scope}"
    story = Story(
        step("assign", "GB", f"{sale}, consent: [dan]") + " => consent-by-stranger",
        step("assign", "GB", f"{sale}, territory: [GB]"),
        step("assign", "JP", f"{sale}, consent: [dan]"),  # the other registers had their say at GB
        mode="cross-checked",
    )
    assert story.map_owners("JP")[25] == "bob"


def test_the_administrator_of_a_pledgor_who_has_since_sold_is_no_stranger_to_the_pledge():
    pledge = "from: ann, to: lea, signed: 2029-01-02, consent: [bank]"
    Story(
        step("insolvency", "GB", "of: ann, administrator: bank"),
        step("pledge", "GB", pledge),
        step("assign", "GB", "from: ann, to: bob, territory: [GB, JP], consent: [bank, lea]"),
        step("pledge", "JP", pledge),
        step("pledge", "GB", "from: bob, to: cy, consent: [bank, lea]") + " => consent-by-stranger",
    )


@pytest.mark.parametrize("mode", OWN_REGISTERS)
@pytest.mark.parametrize(
    "request_at_court",
    [
        "publish: {contents_of: s3, at_office: QP} => not-depositor",
        "disclose: {contents_of: s3, at_office: QP, to: [EM]}",
        "deposit: {right: nova, at_office: QP, by: ann, kind: work, text: sketch} => no-part-here",
    ],
)
def test_what_a_court_does_with_a_deposit_in_its_own_name_is_no_order_for_its_register(request_at_court, mode):
    Story(
        step("assign", "GB", "from: ann, to: bob, share: 1/3"),
        "jump: 1 day",
        "deposit: {right: nova, at_office: GB, by: ann, kind: work, text: sketch, to: [QP]}",
        request_at_court,
        mode=mode,
        head=HEAD.replace("near: GB", "near: JP"),
    )


def test_a_refused_order_may_show_a_register_that_has_joined_a_division_unseen():
    sale = "from: ann, to: bob, part_of: [25], share: 50 %, signed: 2029-01-04"
    Story(
        step("assign", "EM", sale),
        step("surrender", "JP", "by: ann"),
        "jump: 2 days",
        step("assign", "GB", "from: ann, to: bob, share: 50 %"),
        "received_on: 2029-01-05, " + step("assign", "GB", sale),  # the invariants cannot tell if JP was live then
        step("assign", "QP", "from: cy, to: dan, part_of: [25], ordered: yes") + " => not-owner",
        head=HEAD.replace("steps:", "dated_by: receipt\nsteps:"),
        mode="separate",
    )
