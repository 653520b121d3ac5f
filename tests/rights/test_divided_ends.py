"""Surrenders, renewals, decisions and other ends of a right, in its divisions and classes."""

import pytest

from ipchain.cli.app import main
from tests.support.rights.divided_stories import (
    HEAD,
    MODES,
    OWN_REGISTERS,
    ROYALTY,
    TWO_CLASSES,
    Story,
    sell,
    sell_and_buy_back,
    step,
)
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("details", ["", "by: ann", "part_of: [9, 25]"])
def test_a_surrender_ends_all_divisions_of_its_owner_in_one_register(details, mode):
    story = Story(*TWO_CLASSES, step("surrender", "GB", details), mode=mode)
    assert story.map_owners("GB") == {}
    assert story.map_owners("JP") == {9: "ann", 25: "ann"}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("details", ["", "by: ann"])
def test_a_surrender_leaves_the_buyers_class(details, mode):
    story = Story(*sell("from: ann, to: bob, part_of: [25], contract: x"), step("surrender", "GB", details), mode=mode)
    assert story.map_owners("GB") == {25: "bob"}


def test_a_class_is_not_lost_at_an_office_that_cannot_divide_its_part():
    story = Story(
        step("extend", "GB", "to: [CN], route: direct"),
        "jump: 2 years",
        step("assign", "GB", "from: ann, to: bob, part_of: [25]") + " => partial-not-allowed",
        step("assign", "GB", "from: ann, to: bob, part_of: [25], territory: [GB, JP, EM]"),
    )
    assert story.map_owners("CN") == {9: "ann", 25: "ann"}
    assert story.map_owners("GB") == {9: "ann", 25: "bob"}


def test_the_surrender_of_a_division_that_is_not_yet_split_off_ends_only_its_classes():
    sale = step("assign", "GB", "from: ann, to: bob, part_of: [25]")
    assert Story(sale, step("surrender", "JP", right="nova/2"), mode="separate").map_owners("JP") == {9: "ann"}


@pytest.mark.parametrize(
    ("office", "reason"),
    [("US", "life-cycle"), ("GB", "use-on-record")],
    ids=["cancelled for a missing declaration of use", "expired"],
)
def test_a_revocation_outlasts_the_expiry_of_a_mark_but_not_its_cancellation(office, reason):
    Story(
        step("register", office, "kind: trade-mark, owner: ann, words: VEGA, nice_classes: [9], fees: played", "vega"),
        "jump: 68 months",
        step("use", office, right="vega"),
        "jump: 1 day",
        step("challenge", office, "by: bob, ground: non-use", "vega"),
        "jump: 10 years",
        step("decide", "QP", "upheld: yes, challenge: s5", "vega") + f" => {reason}",
        head=HEAD.replace("DE: {{}}", "US: {{}}").replace("near: GB", f"near: {office}"),
    )


@pytest.mark.parametrize(
    "sale", [(), (step("assign", "DE", "from: ann, to: bob, territory: [DE]", "luna"),)], ids=["whole", "sold"]
)
def test_a_designation_ends_when_its_last_class_falls_with_the_basic_mark(sale):
    story = Story(
        "register: {right: luna, kind: trade-mark, at_office: GB, owner: ann, words: LUNA, nice_classes: [9, 25]}",
        step("extend", "GB", "to: [CH, DE], route: madrid", "luna"),
        "jump: 2 years",
        step("surrender", "DE", "by: ann, part_of: [9]", "luna"),
        step("license", "DE", f"from: ann, to: lea, territory: [DE], {ROYALTY}", "luna"),
        *sale,
        "jump: 73 days",
        step("surrender", "GB", "by: ann, part_of: [25]", "luna"),
        "jump: 1 month",
        "register: {right: luna-de, kind: trade-mark, at_office: DE, words: LUNA, nice_classes: [25], transforms: "
        + ("luna/2, owner: bob}" if sale else "luna, owner: ann}"),
        "jump: 3 years",
        head=HEAD.replace(" IB: {{}},", ""),
    )
    right = story.registers.right("luna/2" if sale else "luna")
    assert right.find_part("DE", story.today).state.value == "cancelled"
    assert story.registers.right("luna").find_part("CH", story.today).is_live
    (account,) = story.registers.list_accounts(right.id, "DE", story.today)
    assert sum(amount for _, amount in account.owed) == 200


def test_a_fee_that_was_received_earlier_does_not_revive_a_patent_that_was_declared_invalid():
    story = Story(
        "register: {right: pump, kind: patent, at_office: CH, owner: ann, fees: played}",
        step("grant", "CH", right="pump"),
        "jump: 3 years",
        "jump: 7 months",
        step("challenge", "CH", "by: bob, ground: invalidity", "pump"),
        step("decide", "CH", "upheld: yes", "pump"),
        "received_on: 2032-07-28, " + step("pay", "CH", "for: annual-fee", "pump") + " => life-cycle",
        head=HEAD.replace(", QP: {{name: Court, role: court, near: GB}}", ""),
        tail="dated_by: receipt\n",
    )
    assert not story.registers.right("pump").list_live_parts(story.today)


def test_a_surrender_of_two_divisions_at_wipo_needs_no_part_there():
    Story(
        step("extend", "GB", "to: [CH], route: madrid"),
        *sell_and_buy_back("part_of: [25]", ["GB"]),
        step("surrender", "IB", "by: ann, part_of: [9, 25]"),
    )


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("further_step", "is_named"), [("", True), (step("renew", "GB", right="nova/2"), False)])
def test_the_answer_names_the_division_that_a_renewal_leaves_out(further_step, is_named, tmp_path, capsys, monkeypatch):
    steps = (*sell_and_buy_back("part_of: [25]", ["GB"]), "jump: 94 months", step("renew", "GB"), further_step)
    path = tmp_path / "renewal.ipchain.yaml"
    path.write_text(HEAD.format(mode="one-title") + "".join(f"  - {text}\n" for text in steps if text))
    monkeypatch.chdir(tmp_path)
    assert main(["run", str(path)]) == 0
    clause = wording("law.line-division-omitted", classes=25, count=1, division="nova/2")
    assert (clause in " ".join(capsys.readouterr().out.split())) == is_named


def test_the_second_reading_lets_a_part_expire_that_a_record_has_moved_to_a_division():
    sale = step("assign", "GB", "from: ann, to: bob, territory: [GB, JP]")
    Story(sale, step("record", "JP"), "jump: 12 years", mode="separate")


@pytest.mark.parametrize("mode", OWN_REGISTERS)
def test_a_priority_claim_is_judged_by_the_first_register_that_is_left(mode):
    design = "register: {{right: {}, kind: design, at_office: {}, owner: {}, words: LUNA{}}}"
    Story(
        design.format("luna", "CH", "ann", ""),
        step("extend", "CH", "to: [CN, JP], route: direct", "luna"),
        step("assign", "CH", "from: ann, to: bob, territory: [CH]", "luna"),
        step("assign", "JP", "from: ann, to: cy", "luna"),
        design.format("sol", "DE", "ann", ", priority_of: luna") + " => priority-other-applicant",
        mode=mode,
    )


def test_a_class_is_not_lost_before_the_challenge_although_the_decision_is_backdated():
    Story(
        step("register", "IB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25]", "luna"),
        step("extend", "IB", "to: [CH], route: direct", "luna"),
        "jump: 30 days",
        step("challenge", "IB", "by: bob, ground: invalidity, part_of: [25]", "luna"),
        "received_on: 2029-01-28, " + step("decide", "IB", "upheld: yes", "luna"),
        step("assign", "CH", "from: ann, to: cy, part_of: [25]", "luna"),
        mode="cross-checked",
    )


def test_one_decision_may_end_two_oppositions_after_the_term():
    Story(
        step("register", "GB", "kind: trade-mark, owner: ann, words: LUNA, nice_classes: [9, 25, 35]", "luna"),
        step("oppose", "GB", "by: bob, part_of: [9, 25]", "luna"),
        step("oppose", "GB", "by: cy, part_of: [9]", "luna"),
        "jump: 12 years",
        step("decide", "GB", "upheld: yes, challenge: s2", "luna"),
    )


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("offices", [("IB", "GB"), ("GB", "IB")])
def test_an_international_registration_without_a_class_is_neither_extended_nor_renewed(mode, offices):
    Story(
        step("extend", "GB", "to: [IB, CH], route: madrid"),
        "jump: 2 years",
        step("surrender", offices[0], "part_of: [9]"),
        step("surrender", offices[1], "part_of: [25]"),
        step("extend", "GB", "to: [CN], route: madrid") + " => route-closed",
        step("extend", "GB", "to: [CN], route: direct"),
        "jump: 2800 days",
        step("renew", "IB") + " => life-cycle",
        mode=mode,
    )


@pytest.mark.parametrize("offices", ["[CH, IB]", "[IB, CH]"])
def test_a_new_international_registration_keeps_a_class_that_an_earlier_filing_at_wipo_lost(offices):
    story = Story(
        step("extend", "GB", "to: [IB], route: direct"),
        step("surrender", "IB", "part_of: [9]"),
        step("assign", "GB", "from: ann, to: bob, part_of: [25]"),
        step("extend", "GB", f"to: {offices}, route: madrid"),
        step("use", "CH"),
    )
    assert story.map_owners("CH") == {9: "ann"}


@pytest.mark.parametrize(
    "ending",
    [step("decide", "GB", "upheld: yes"), step("surrender", "IB"), step("surrender", "IB", "part_of: [9, 25]")],
    ids=["central attack", "renunciation", "cancellation"],
)
def test_a_backdated_end_of_the_international_registration_precedes_an_expiry_that_an_entry_has_shown(ending):
    Story(
        step("extend", "GB", "to: [IB, CH], route: madrid"),
        step("challenge", "GB", "by: bob, ground: invalidity"),
        "jump: 2900 days",
        step("renew", "GB"),
        "jump: 938 days",
        step("use", "CH") + " => life-cycle",
        f"received_on: 2039-07-01, {ending}",
        step("use", "CH") + " => life-cycle",
        tail="dated_by: receipt\n",
    )


@pytest.mark.parametrize("mode", MODES)
def test_a_cancellation_at_wipo_does_not_pass_over_a_class_in_another_division(mode):
    story = Story(
        step("assign", "IB", "from: ann, to: bob, share: 50 %, part_of: [25], territory: [JP]"),
        step("surrender", "JP", "by: ann, part_of: [9]"),
        step("surrender", "IB", "by: ann, part_of: [9, 25]") + " => several-divisions",
        step("surrender", "IB", "by: ann, part_of: [25], consent: [bob]"),
        mode=mode,
        head=HEAD.replace("[JP, EM], route: direct", "[JP], route: madrid"),
    )
    assert story.map_owners("JP") == {}


def test_a_sale_on_a_division_without_territory_is_refused_if_it_reaches_another():
    Story(
        "register: {right: luna, kind: trade-mark, at_office: GB, owner: ann, words: LUNA, nice_classes: [9]}",
        step("extend", "GB", "to: [CH, IB], route: direct", "luna"),
        "jump: 400 days",
        step("assign", "GB", "from: ann, to: bob, share: 50 %, territory: [CH]", "luna"),
        step("surrender", "GB", "by: ann", "luna"),
        step("assign", "IB", "from: ann, to: cy", "luna") + " => several-divisions",
    )


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("offices", [("IB", "GB"), ("GB", "IB")])
def test_a_first_designation_for_which_no_class_is_left_is_refused(mode, offices):
    Story(
        step("extend", "GB", "to: [IB], route: direct"),
        "jump: 2 years",
        step("surrender", offices[0], "part_of: [9]"),
        step("surrender", offices[1], "part_of: [25]"),
        step("extend", "GB", "to: [CN], route: madrid") + " => route-closed",
        step("extend", "GB", "to: [CN], route: direct"),
        mode=mode,
    )
