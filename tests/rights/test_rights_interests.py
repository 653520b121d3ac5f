"""Interests have a rank, and may need consent. All guarantees are checked in each story."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.report.answers.items import list_item_remarks
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.rights.rights_stories import act, decided, filed, holds, named, played

HALF = act("assign", "from: a, to: b, share: 1/2")
SALE = act("assign", "from: a, to: b")


def licence(more="", by="a", to="c"):
    return act("license", f"from: {by}, to: {to}, territory: [DE]{more}")


@pytest.mark.slow
def test_a_co_owner_needs_the_other_for_what_the_law_says():
    holds(
        [
            filed(),
            HALF,
            licence(),
            licence(", exclusive: yes") + " => consent-missing",
            licence(", exclusive: yes, consent: [e]") + " => consent-by-stranger",
            licence(", exclusive: yes, consent: [b]"),
            act("assign", "from: a, to: d, share: 1/4") + " => consent-missing",
            act("assign", "from: a, to: b, share: 1/4"),
            act("surrender", "by: a") + " => not-owner",
            act("surrender", "by: a, consent: [b]"),
        ],
        facts={
            "DE": {
                "consent.license.co_owners": "no",
                "consent.exclusive_license.co_owners": "yes",
                "consent.assign.co_owners": "yes",
            }
        },
    )


@pytest.mark.slow
def test_where_the_law_is_silent_on_consent_the_entry_stands_and_says_so():
    shown = holds([filed(), HALF, named("l", licence()), licence(", consent: [b]", to="d")])
    assert shown.missing_facts == (("DE", "l", "registers.trade-mark.consent.license.co_owners"),)


@pytest.mark.slow
def test_a_pledge_follows_the_right_and_stops_its_surrender_until_it_is_discharged():
    pledge = act("pledge", "from: a, to: d, part_of: [9]")
    story = [filed(), pledge, pledge + " => already-entered", SALE, act("surrender") + " => consent-missing"]
    facts = {"DE": {"consent.surrender.pledgees": "yes", "consent.assign.pledgees": "no"}}
    holds([*story, act("surrender", "part_of: [25]")], ["at_end: {right: m, owner: b, pledgees: [d]}"], facts)
    holds([*story, act("surrender", "consent: [d]")], ["at_end: {right: m, pledgees: []}"], facts)
    release = act("discharge", "by: d")
    holds([*story, release, release + " => no-such-interest", act("surrender")], facts=facts)


@pytest.mark.slow
def test_a_seizure_in_one_register_stops_the_sale_at_another_but_not_its_licence():
    holds(
        [
            filed(),
            act("extend", "to: [EM]"),
            act("seize", "by: d", "EM"),
            SALE + " => seized",
            act("assign", "from: a, to: b, ordered: yes", "QP") + " => seized",
            licence(),
            act("assign", "from: a, to: b, consent: [d]"),
        ]
    )


@pytest.mark.slow
def test_an_insolvent_co_owner_deals_only_through_its_administrator():
    insolvent = act("insolvency", "of: a, administrator: d")
    holds([filed(), HALF, insolvent, licence() + " => insolvent", licence(by="b"), licence(", consent: [d]")])


@pytest.mark.slow
def test_sub_licences_end_with_their_licence_and_make_room():
    end = act("end-licence", "licensee: c")
    holds(
        [
            filed(),
            licence(", exclusive: yes, sublicence: yes"),
            licence(by="c", to="d"),
            licence(to="e") + " => exclusive-conflict",
            "jump: 1 day",
            end,
            end + " => no-such-licence",
            licence(by="c", to="b") + " => not-owner",
            licence(", exclusive: yes", to="e"),
        ],
        ["at_end: {right: m, licensees: [e]}"],
        {"DE": {"licence.exclusivity_blocks": "yes", "rank.sublicence_survives": "no"}},
    )


@pytest.mark.slow
def test_like_marks_move_in_one_deal_or_not_at_all():
    marks = [filed(classes="[9]"), filed(right="n"), filed(right="o", classes="[30]")]
    holds(
        [
            *marks,
            SALE + " => must-move-together",
            act("assign", "from: a, to: b", right="o"),
            act("assign", "from: a, to: c, part_of: [25]", right="n"),
            act("assign", "from: a, to: b, deal: both"),
            act("assign", "from: a, to: b, deal: both", right="n"),
        ],
        facts={"DE": {"rank.move_together": "yes"}},
    )


@pytest.mark.slow
@pytest.mark.parametrize(("facts", "is_told"), [({}, True), ({"rank.move_together": "no"}, False)])
def test_the_answer_says_if_the_law_on_like_marks_is_unknown(facts, is_told):
    run = RunFacts(played([filed(), filed(right="n"), SALE], facts={"DE": facts}))
    assert [one.arguments["point"].key for one in list_item_remarks(run)] == ["point-together"] * is_told


def double_sale(late_by="30 days", knew=""):
    """B buys on 2 March. C buys on 1 April and records at once; B hands its contract in later."""
    second = named("second", act("assign", f"from: a, to: c{knew}"))
    first = named("first", act("assign", "from: a, to: b, signed: 2026-03-02"))
    return [filed(), "jump: 78 days", second, f"jump: {late_by}", first + " => not-owner"]


RACE = {"transfer.effect": "race_notice", "transfer.record_within": "3 months"}
NOTICE = {"transfer.effect": "third_party", "rank.knowledge_counts": "yes"}
KNEW = ", notice_of: first"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("facts", "story", "owner"),
    [
        ({"transfer.effect": "declaratory"}, double_sale(), "b"),
        ({"transfer.effect": "constitutive"}, double_sale(knew=KNEW), "c"),
        (NOTICE, double_sale(), "c"),
        (NOTICE, double_sale(knew=KNEW), "b"),
        (NOTICE | {"rank.knowledge_counts": "no"}, double_sale(knew=KNEW), "c"),
        ({"transfer.effect": "third_party"}, double_sale(), "c"),
        (RACE, double_sale("62 days"), "b"),
        (RACE, double_sale("63 days"), "c"),
        (RACE, double_sale("63 days", KNEW), "b"),
    ],
)
def test_the_class_of_effect_ranks_a_double_sale(facts, story, owner):
    winner, loser = ("first", "second") if owner == "b" else ("second", "first")
    effects = [f"legal_effect: {{of: {winner}, in: [DE]}}", f"legal_effect: {{of: {loser}, not_in: [DE]}}"]
    holds(story, [f"at_end: {{right: m, owner: c, owner_in_law: {owner}}}", *effects], {"DE": facts})


@pytest.mark.slow
def test_two_claims_both_lose_where_the_entry_makes_the_sale():
    third = act("assign", "from: a, to: d, signed: 2026-02-02") + " => not-owner"
    holds([*double_sale(), third], ["at_end: {right: m, owner_in_law: c}"], {"DE": {"transfer.effect": "constitutive"}})


@pytest.mark.slow
def test_knowledge_that_the_law_is_silent_on_leaves_the_owner_unknown():
    expect = ["id: who, at_end: {right: m, owner_in_law: c}", "id: what, legal_effect: {of: second, unknown_in: [DE]}"]
    result = played(double_sale(knew=KNEW), expect, {"DE": {"transfer.effect": "third_party"}})
    found = {one.id: one.finding for one in result.verdicts}
    assert (found["who"], found["what"]) == (Finding.NOT_TESTED, Finding.HOLDS)


@pytest.mark.slow
def test_a_first_buyer_who_records_late_loses_to_one_who_bought_in_between():
    first = act("assign", "from: a, to: b, signed: 2026-02-01")
    second = act("assign", "from: a, to: c, signed: 2026-07-01") + " => not-owner"
    holds([filed(), "jump: 200 days", first, second], ["at_end: {right: m, owner: b, owner_in_law: c}"], {"DE": RACE})


@pytest.mark.slow
def test_what_derives_from_an_outranked_sale_falls_unless_the_next_buyer_is_protected():
    resale, use = named("resale", act("assign", "from: c, to: d")), named("use", licence(by="d", to="e"))
    *start, wait, claim = double_sale(knew=KNEW)
    story = [*start, resale, use, wait, claim]
    void = [f"legal_effect: {{of: {step}, not_in: [DE]}}" for step in ("resale", "use")]
    holds(story, ["at_end: {right: m, owner: d, owner_in_law: b}", *void])
    holds(story, ["at_end: {right: m, owner_in_law: d}"], {"DE": NOTICE})


@pytest.mark.slow
def test_an_order_corrects_the_record_and_settles_the_claim():
    holds(
        [*double_sale(), order("from: c, to: b")],
        ["at_end: {right: m, owner: b, owner_in_law: b}", "legal_effect: {of: second, not_in: [DE]}"],
    )


def order(details):
    return act("assign", f"{details}, ordered: yes", "QP")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("later_steps", "where"),
    [
        ([order("from: c, to: d")], "not_in"),
        ([order("from: c, to: d, territory: [DE]")], "not_in"),
        ([named("x", act("challenge", "by: d, ground: title")), decided("x")], "not_in"),
        ([order("from: c, to: d, part_of: [9]")], "in"),
        ([order("from: c, to: b")], "in"),
        ([act("assign", "from: b, to: d") + " => not-owner", order("from: c, to: d")], "in"),
        ([order("from: c, to: b"), order("from: b, to: d")], "in"),
    ],
    ids=["order", "country", "decision", "other-class-left", "claimant", "claimants-buyer", "from-claimant"],
)
def test_a_claim_loses_its_effect_once_the_title_is_settled_for_another_party(later_steps, where):
    story = [filed(), act("extend", "to: [EM]"), *double_sale()[1:], *later_steps]
    holds(story, [f"legal_effect: {{of: first, {where}: [DE]}}"], law=NEWEST_EDITION)


@pytest.mark.slow
def test_a_sale_that_one_register_must_enter_has_not_happened_there():
    story = [filed(), act("extend", "to: [EM]"), SALE]
    facts = {"EM": {"transfer.effect": "constitutive"}}
    holds(
        story,
        [
            "at_end: {right: m, owner_in_law: a, at_offices: [EM]}",
            "at_end: {right: m, owner_in_law: b, at_offices: [DE]}",
        ],
        facts,
    )
    holds([*story, act("record", office="EM")], ["at_end: {right: m, owner_in_law: b}"], facts)


@pytest.mark.slow
@pytest.mark.parametrize(("effect", "where"), [("declaratory", "in"), ("third_party", "not_in")])
def test_an_unrecorded_licence_binds_the_buyer_where_its_entry_only_informs(effect, where):
    story = [filed(), "jump: 200 days", SALE, named("l", licence(", signed: 2026-06-01")) + " => not-owner"]
    holds(story, [f"legal_effect: {{of: l, {where}: [DE]}}"], {"DE": {"licence.effect": effect}})


@pytest.mark.slow
@pytest.mark.parametrize(("effect", "order"), [("declaratory", "[e, d]"), ("constitutive", "[d, e]")])
def test_pledges_rank_by_contract_or_by_entry(effect, order):
    story = [
        filed(),
        "jump: 200 days",
        act("pledge", "from: a, to: d"),
        act("pledge", "from: a, to: e, signed: 2026-03-02"),
    ]
    holds(story, [f"at_end: {{right: m, pledgees: {order}}}"], {"DE": {"rank.pledge_effect": effect}})


@pytest.mark.slow
def test_entered_sales_without_a_rival_pass_the_title_whatever_their_dates():
    back = act("assign", "from: b, to: a, share: 1/3, signed: 2026-01-14")
    on = act("assign", "from: a, to: c, share: 1/3, signed: 2026-01-15, consent: [b]")
    steps = [filed(), "jump: 10 days", act("assign", "from: a, to: b"), back, on]
    shown = holds(steps, facts={"DE": {"transfer.effect": "declaratory"}})

    assert sorted(dict(shown.owners_in_law)["DE"]) == [("b", 2, 3), ("c", 1, 3)]


@pytest.mark.slow
def test_a_decision_on_the_title_to_some_goods_settles_the_rival_claims_to_those():
    sales = [act("assign", "from: a, to: b"), act("assign", "from: a, to: c, signed: 2026-01-14") + " => not-owner"]
    claim = [named("x", act("challenge", "by: d, ground: title, part_of: [9]")), decided("x"), act("use", right="m/2")]
    shown = holds([filed(), "jump: 10 days", *sales, *claim], facts={"DE": {"transfer.effect": "declaratory"}})

    assert shown.owners_in_law == (("DE", (("c", 1, 1),)),)


@pytest.mark.slow
def test_a_sale_counts_at_its_own_office_although_that_never_recorded_an_earlier_one():
    abroad = [filed(), act("extend", "to: [EM]"), act("assign", "from: a, to: b", "EM")]
    claim = [named("x", act("challenge", "by: c, ground: title")), decided("x"), act("assign", "from: c, to: d")]
    shown = holds([*abroad, *claim], facts={"DE": {"transfer.effect": "constitutive"}})

    assert dict(shown.owners_in_law)["DE"] == (("d", 1, 1),)
