"""Entries that come late or are backdated, and that the rules and the invariants must read alike."""

import pytest

from ipchain.rights.records.family import walk_family
from ipchain.scenario.standalone_registers import StandaloneRegisters
from tests.support.rights.divided_stories import Story, step

pytestmark = pytest.mark.slow

HEAD = """\
ipchain: 1
title: Late entries
offices: {{GB: {{}}, EM: {{}}, IB: {{}}, KR: {{}}, QP: {{name: Place, near: KR}}}}
parties: [ann, bob, cy]
calendar: 1998-02-16
registers: {mode}
steps:
"""
MARK = step("register", "GB", "kind: trade-mark, owner: ann, words: NOVA, nice_classes: [9, 25]")


def get_state(story, office):
    return story.registers.right("nova").find_part(office, story.today).state.value


def test_a_second_designation_may_have_fallen_when_the_office_answers(monkeypatch):
    execute_step = StandaloneRegisters.execute_step

    def delay_answer(self, scenario_step):
        with monkeypatch.context() as patch:
            if scenario_step.id == "s6":
                patch.setattr(self, "_answering_offices", ())
            execute_step(self, scenario_step)

    monkeypatch.setattr(StandaloneRegisters, "execute_step", delay_answer)
    story = Story(
        MARK,
        step("extend", "GB", "to: [EM, IB], route: direct"),
        "jump: 2 years",
        step("surrender", "EM", "by: ann"),
        "jump: 1 month",
        step("extend", "GB", "to: [EM]"),
        step("surrender", "GB", "by: ann"),
        step("extend", "GB", "to: [KR]") + " => life-cycle",  # the offices answer after an extension
        head=HEAD,
        mode="cross-checked",
    )
    assert get_state(story, "EM") == "cancelled"


def test_a_late_grant_does_not_restart_the_term_of_a_designation():
    story = Story(
        step("register", "IB", "kind: design, owner: ann, words: NOVA, fees: played"),
        step("extend", "IB", "to: [KR]"),
        "jump: 5 years",
        step("renew", "IB"),
        "jump: 5 years",
        step("renew", "IB"),
        step("grant", "KR"),
        "jump: 5 years",
        "jump: 1 month",
        head=HEAD,
    )
    assert get_state(story, "KR") == "expired"


def test_an_undated_sale_is_no_younger_than_the_request_at_this_office():
    first = "from: ann, to: bob, signed: 2000-01-20"
    second = "from: bob, to: cy, signed: 2000-02-15"
    story = Story(
        step("register", "QP", "kind: trade-mark, owner: ann, words: NOVA, nice_classes: [9]"),
        step("extend", "QP", "to: [GB], route: direct"),
        "jump: 2 years",
        step("assign", "GB", first),
        step("assign", "GB", second),
        step("assign", "QP", second) + " => not-owner",
        step("assign", "GB", "from: cy, to: bob"),
        step("assign", "QP", "from: cy, to: bob") + ", received_on: 2000-02-11 => not-owner",
        head=HEAD,
        mode="cross-checked",
    )
    assert story.map_owners_in_law("QP") == {9: "cy"}  # Cy had nothing to sell on that day


def test_a_royalty_has_one_account_after_its_register_joins_two_divisions():
    royalty = "royalty: {amount: 1000 EUR, every: 1 year}"
    story = Story(
        step("register", "GB", "kind: trade-mark, owner: ann, words: NOVA, nice_classes: [9, 25]"),
        step("extend", "GB", "to: [EM, KR], route: direct"),
        "jump: 2 years",
        step("assign", "KR", "from: ann, to: bob, part_of: [9]"),
        step("assign", "KR", "from: ann, to: bob, part_of: [25], territory: [EM, KR]"),
        step("license", "EM", f"from: ann, to: cy, territory: [KR], part_of: [9, 25], {royalty}"),
        step("record", "EM"),
        "jump: 800 days",
        step("pay", "EM", "for: royalty, amount: 1000 EUR"),
        head=HEAD,
        mode="separate",
    )
    rights = walk_family("nova", story.registers.right)
    accounts = {account for right in rights for account in story.registers.list_accounts(right.id, "EM", story.today)}
    assert [account.owed for account in accounts if account.duty == "royalty"] == [(("ann", 1000),)]


def test_an_expired_part_is_left_with_only_a_class_that_was_declared_invalid_afterwards():
    story = Story(
        "jump: 8 years",
        step("renew", "JP"),
        step("challenge", "GB", "by: cy, ground: invalidity, part_of: [9], absolute: yes"),
        "jump: 1 year",
        step("decide", "GB", "upheld: yes"),
        step("assign", "JP", "from: ann, to: bob, part_of: [25]"),
    )
    right = story.registers.right("nova")
    assert right.nice_classes == (9,)
    assert right.find_ending(right.find_part("GB", story.today))[1] == right.filed_on


@pytest.mark.parametrize("mode", ["one-title", "separate"])
def test_pledges_keep_their_rank_when_the_pledgor_is_corrected(mode):
    story = Story(
        step("register", "CN", "kind: trade-mark, owner: ann, words: NOVA, nice_classes: [9, 25]"),
        "jump: 2 years",
        step("pledge", "CN", "from: ann, to: bob"),
        "received_on: 2000-02-15, " + step("pledge", "CN", "from: ann, to: cy, consent: [bob]"),
        step("correct", "CN", "owner: bob"),
        head=HEAD.replace("GB:", "CN:").replace("steps:", "dated_by: receipt\nsteps:"),
        mode=mode,
    )
    interests = story.registers.build_view("nova", story.today).interests
    assert [(interest.holder, rank) for interest, rank in interests] == [("bob", 1), ("cy", 2)]


def test_wipo_follows_no_award_once_its_designations_have_ended():
    story = Story(
        MARK,
        step("extend", "GB", "to: [EM]"),
        "jump: 2 years",
        step("assign", "GB", "from: ann, to: bob"),
        step("challenge", "GB", "by: cy, ground: title"),
        step("decide", "GB", "upheld: yes"),
        step("surrender", "EM", "by: ann"),
        step("record", "IB"),
        head=HEAD,
        mode="separate",
    )
    assert story.registers.right("nova").get_title_at("IB").list_owners() == (("bob", 1, 1),)


def test_a_national_term_of_more_than_fifteen_years_keeps_its_own_start():
    """Geneva Act Art. 17(3)(b). Japan gave 20 years from its own registration to designs filed before April 2020."""
    steps = (
        step("register", "IB", "kind: design, owner: ann, words: NOVA, fees: played"),
        step("extend", "IB", "to: [JP]"),
        "jump: 6 months",
        step("grant", "JP"),
        "jump: 54 months",
        *(step("renew", "IB"), "jump: 5 years") * 3,
        step("renew", "IB"),
    )
    head = HEAD.replace("KR", "JP").replace("1998", "2016")
    assert get_state(Story(*steps, "jump: 5 months", head=head), "JP") == "registered"
    assert get_state(Story(*steps, "jump: 7 months", head=head), "JP") == "expired"


def test_a_register_that_does_not_check_a_territory_may_record_a_licence_of_its_former_part():
    story = Story(
        MARK,
        step("extend", "GB", "to: [EM], route: madrid"),
        "jump: 2 years",
        step("surrender", "EM", "by: ann"),
        step("extend", "GB", "to: [EM], route: madrid"),
        step("license", "GB", "from: ann, to: bob, territory: [EM], signed: 2000-01-20"),
        head=HEAD,
        mode="separate",
    )
    assert story.list_licensed_classes("bob", "EM") == []
