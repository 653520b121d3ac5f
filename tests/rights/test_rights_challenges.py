"""Every act has a scope, and a right can be challenged. All guarantees are checked in each story."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.coexisting_marks import find_coexisting_marks
from ipchain.foundation.trace import EntryExecuted
from ipchain.rights.dealings import dealing
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.prosecution import challenges
from ipchain.scenario.loader import parse
from tests.support.rights.rights_stories import act, decided, filed, holds, named, played, text_of

NON_USE = {
    "challenges.non-use.after": "5 years",
    "challenges.non-use.runs_from": "opposition-end",
    "challenges.non-use.counts_from": "request",
    "challenges.non-use.decider": "either",
}
LICENCE = "from: a, to: c, territory: [{}], part_of: [{}]"


def attack(ground, more="", by="b", office="DE"):
    return act("challenge", f"by: {by}, ground: {ground}{more}", office)


@pytest.mark.slow
def test_non_use_is_open_on_the_day_after_five_years_from_the_last_day_for_opposition():
    """The window ends with 13 April 2026."""
    holds(
        [
            filed(),
            "jump: 1916 days",
            attack("non-use") + " => challenge-too-early",
            "jump: 1 day",
            named("x", attack("non-use", ", part_of: [9]")) + " => pending",
            "jump: 100 days",
            decided("x"),
            act("license", LICENCE.format("DE", 9)) + " => goods-outside-right",
            act("license", LICENCE.format("DE", 25)),
        ],
        ["at_end: {right: m, status: registered, classes: [25], lost_from: 2031-04-14}"],
        {"DE": NON_USE},
    )


@pytest.mark.slow
def test_only_use_within_the_period_saves_a_class():
    holds(
        [
            filed(),
            act("use", "part_of: [9]"),
            act("use", "by: c") + " => not-owner",
            act("license", LICENCE.format("DE", 25)),
            "jump: 6 years",
            act("use", "day: 2040-01-01") + " => day-later",
            named("x", attack("non-use")),
            act("use", "by: c, day: 2030-05-01"),
            decided("x", more=", part_of: [25]") + " => use-on-record",
            decided("x"),
        ],
        ["at_end: {right: m, classes: [25], licensees: [c], lost_from: 2032-01-13}"],
        {"DE": NON_USE | {"challenges.non-use.counts_from": "request"}},
    )


@pytest.mark.slow
def test_a_revocation_may_count_from_the_end_of_the_years_of_non_use():
    facts = NON_USE | {"challenges.non-use.counts_from": "period-end", "challenges.non-use.runs_from": "registration"}
    story = [filed(), "jump: 7 years", named("x", attack("non-use")), decided("x")]
    holds(story, ["at_end: {right: m, status: cancelled, classes: [], lost_from: 2031-01-14}"], {"DE": facts})


@pytest.mark.slow
def test_without_facts_the_challenge_is_taken_and_its_day_is_unknown():
    story = [filed(), named("x", attack("non-use")), decided("x", office="QP")]
    result = played(story, ["id: day, at_end: {right: m, lost_from: 2026-01-13}"])
    assert next(one.finding for one in result.verdicts if one.id == "day") is Finding.NOT_TESTED
    assert [path.rpartition(".")[2] for *_, path in holds(story).missing_facts] == ["after", "counts_from"]


@pytest.mark.slow
@pytest.mark.parametrize("is_grant_stated", [False, True])
def test_the_mark_is_registered_when_the_last_of_two_oppositions_fails_after_the_window(is_grant_stated):
    early_grant = [act("grant", office="EM") + " => challenge-pending"] if is_grant_stated else []
    grant = [act("grant", office="EM")] if is_grant_stated else []
    holds(
        [
            filed("EM"),
            named("one", act("oppose", "by: b", "EM")),
            act("oppose", "by: b", "EM") + " => already-challenged",
            decided("one", "no", "EM"),
            named("two", attack("opposition", ", part_of: [9]", "c", "EM")) + " => pending",
            named("three", act("oppose", "by: d", "EM")) + " => pending",
            "jump: 1 year",
            act("oppose", "by: e", "EM") + " => window-closed",
            decided("two", office="EM"),
            *early_grant,
            decided("two", office="EM") + " => challenge-unknown",
            decided("three", "no", "EM"),
            *grant,
        ],
        ["at_end: {right: m, status: registered, classes: [25], lost_from: 2026-01-13}"],
    )


@pytest.mark.slow
def test_the_other_challenges_lapse_when_one_ends_the_right():
    shown = holds(
        [
            filed(),
            named("x", attack("invalidity")),
            named("y", attack("title", by="c")),
            act("decide", "upheld: yes") + " => challenge-not-named",
            act("oppose", "by: d"),
            decided("x") + " => court-decides",
            decided("x", office="QP"),
            decided("y", office="QP") + " => life-cycle",
        ],
        ["at_end: {right: m, status: cancelled, lost_from: 2026-01-13}"],
        {"DE": {"challenges.invalidity.decider": "court", "challenges.invalidity.counts_from": "start"}},
    )
    assert [row[6] for row in shown.challenges] == ["upheld", "lapsed", "lapsed"]


@pytest.mark.slow
def test_a_limit_that_ends_on_a_sunday_runs_to_monday():
    facts = {"DE": {"challenges.invalidity.within": "2 months 2 days"}}
    story = [filed(), "jump: 62 days", attack("invalidity"), "jump: 1 day"]
    holds([*story, attack("invalidity", by="c") + " => challenge-too-late"], facts=facts)


def test_a_patent_is_granted_in_that_word_and_knows_no_non_use():
    holds(
        [
            filed(kind="patent"),
            attack("invalidity") + " => not-registered",
            act("grant"),
            act("grant") + " => nothing-to-decide",
            attack("non-use") + " => ground-not-offered",
            filed(right="n", kind="patent"),
            act("refuse", right="n"),
        ],
        ["at_end: {right: m, status: in-force}", "at_end: {right: n, status: discontinued}"],
    )


TITLE = [filed(), named("x", attack("title")), decided("x", office="QP")]


def test_an_upheld_claim_to_the_title_changes_the_owner():
    holds(TITLE, ["at_end: {right: m, owner: b, owner_in_law: b, status: registered}"])


def test_a_claim_to_some_goods_divides_the_mark():
    story = [filed(), named("x", attack("title", ", part_of: [9]")), decided("x", office="QP")]
    holds(story, ["at_end: {right: m, owner: a, classes: [25]}"])


@pytest.mark.slow
def test_a_clash_costs_only_its_class_and_an_ended_part_can_be_designated_again():
    holds(
        [
            filed("US", "old", "b", "[9]"),
            filed("US", "own", "a", "[9, 30]"),
            filed(),
            act("extend", "to: [US]") + " => accepted",
            act("license", LICENCE.format("US", 9), "US") + " => goods-outside-right",
            act("extend", "to: [US]") + " => refused",
            act("refuse", office="US"),
            act("surrender", office="US", right="old"),
            act("extend", "to: [US]") + " => accepted",
            act("license", LICENCE.format("US", 9), "US"),
        ],
        ["at_end: {right: m, classes: [9, 25]}", "at_end: {right: own, classes: [30]}"],
    )


def test_a_class_that_was_refused_does_not_stand_beside_the_earlier_mark():
    result = played([filed("US", "old", "b", "[9]"), filed("US")])
    assert find_coexisting_marks(result.scenario, list(result.trace.only(EntryExecuted))) == ()


@pytest.mark.slow
def test_a_surrender_names_classes_and_the_basic_mark_takes_them_along():
    story = [filed(), act("extend", "to: [EM, US]"), act("surrender", "part_of: [25]", "EM")]
    holds(
        story,
        [
            "at_end: {right: m, classes: [9], at_offices: [EM]}",
            "at_end: {right: m, classes: [9, 25], at_offices: [DE, US]}",
        ],
    )
    holds([*story, act("surrender", "part_of: [9]")], ["at_end: {right: m, classes: [25], at_offices: [DE, US]}"])


@pytest.mark.slow
def test_designations_fall_later_if_the_challenge_began_within_five_years():
    story = [filed(), act("extend", "to: [EM]"), "jump: 4 years", named("x", attack("invalidity")), "jump: 3 years"]
    holds([*story, decided("x"), act("license", LICENCE.format("EM", 9), "EM") + " => life-cycle"])


@pytest.mark.slow
def test_a_court_orders_entries_in_the_register_that_it_binds():
    holds(
        [
            filed(),
            act("freeze", office="QP"),
            act("assign", "from: a, to: b") + " => frozen",
            act("assign", "from: a, to: b, ordered: yes") + " => not-a-court",
            act("assign", "from: a, to: b", "QP") + " => no-part-here",
            act("assign", "from: a, to: b, ordered: yes", "QP"),
            act("unfreeze") + " => order-of-court",
            act("unfreeze", office="QP"),
            act("surrender", "ordered: yes", "QP"),
        ],
        ["at_end: {right: m, owner: b, status: surrendered}"],
    )


@pytest.mark.parametrize(
    ("steps", "said"),
    [
        ([attack("revocation")], "did you mean 'non-use'"),
        ([act("revoke", "by: b, ground: title")], "did you mean 'challenge'"),
        ([act("mortgage", "from: a, to: b")], "did you mean 'pledge'"),
        ([act("release", "by: b")], "did you mean 'discharge'"),
        (["decide: {at_office: DE, upheld: yes}"], "does not say what is decided"),
        ([decided("f")], "not with 'challenge' or 'oppose'"),
        ([decided("x"), named("x", attack("title"))], "no earlier step"),
        (
            [filed(right="n"), named("x", attack("title")), act("decide", "upheld: no, challenge: x", right="n")],
            "is about the right 'm'",
        ),
        ([act("assign", "from: a, to: b, notice_of: f")], "not with 'assign' or"),
        ([act("assign", "from: a, to: b, consent: [nobody]")], "there is no party"),
    ],
)
def test_a_mistake_is_one_error_that_leads_on(steps, said):
    scenario, problems = parse(text_of([named("f", filed()), *steps]), "story")
    assert scenario is None
    assert [said in repr(one).replace("\\'", "'") for one in problems] == [True], problems


def broken(story):
    return {one.id for one in played(story).verdicts if one.finding is Finding.DOES_NOT_HOLD}


def test_a_title_that_goes_to_another_than_the_claimant_is_caught(monkeypatch):
    monkeypatch.setattr(challenges, "award_title", lambda _, *rest: dealing.award_title("e", *rest))
    assert "one-owner" in broken(TITLE)


def test_a_mark_that_is_registered_although_an_opposition_is_pending_is_caught(monkeypatch):
    def registers(_decided, _lost, case, right, part):
        return challenges.apply_event(part, case.law.kinds[right.kind], Event.DECIDE_FOR, case.today)

    monkeypatch.setattr(challenges, "_apply_decision", registers)
    story = [filed(), named("x", act("oppose", "by: b")), act("oppose", "by: c"), decided("x", "no")]
    assert "life-cycle" in broken(story)


def test_a_mark_that_survives_its_invalidation_is_caught(monkeypatch):
    monkeypatch.setattr(challenges, "_apply_decision", lambda *about: about[-1])
    assert "life-cycle" in broken([filed(), named("x", attack("invalidity")), decided("x")])


ABROAD = [filed(), act("extend", "to: [EM, US]"), "jump: 1 year"]


@pytest.mark.slow
def test_a_sale_at_one_office_makes_a_right_of_its_own():
    holds(
        [
            *ABROAD,
            act("renew", office="EM", right="m/2") + " => unknown-right",
            act("seize", "by: d", "US"),
            named("s", act("assign", "from: a, to: b, territory: [EM]", "EM")),
            act("assign", "from: a, to: c, territory: [EM]") + " => territory-outside-right",
            act("license", LICENCE.format("EM", 9), "EM") + " => no-part-here",
            act("license", "from: b, to: c, territory: [EM]", "EM", "m/2"),
        ],
        [
            "at_end: {right: m, owner: a, licensees: []}",
            "at_end: {right: m/2, owner: b, licensees: [c], status: registered}",
            "legal_effect: {of: s, in: [EM], coverage: 100 %}",
        ],
    )


@pytest.mark.slow
@pytest.mark.parametrize(("sold", "basic", "designation"), [("EM", "m", "m/2"), ("DE", "m/2", "m")])
def test_a_designation_depends_on_its_basic_mark_whoever_buys_either(sold, basic, designation):
    story = [*ABROAD, act("assign", f"from: a, to: b, territory: [{sold}]")]
    shows = f"at_end: {{right: {designation}, at_offices: [EM], "
    holds([*story, act("surrender", "part_of: [9]", right=basic)], [shows + "classes: [25]}"])
    holds([*story, act("surrender", right=basic)], [shows + "status: cancelled}"])
    holds([*story, "jump: 5 years", act("surrender", right=basic)], [shows + "status: registered}"])


@pytest.mark.slow
def test_a_sale_may_name_an_office_and_a_class():
    story = [*ABROAD, act("assign", "from: a, to: b, territory: [DE], part_of: [9]")]
    kept = (
        "m, classes: [25], at_offices: [DE]",
        "m, classes: [9, 25], at_offices: [EM]",
        "m/2, classes: [9], owner: b",
    )
    holds(story, [f"at_end: {{right: {one}}}" for one in kept])


@pytest.mark.slow
@pytest.mark.parametrize(("days", "result"), [(365, ""), (366, " => refusal-too-late")])
def test_an_office_that_registers_at_once_may_refuse_a_designation_within_its_year(days, result):
    holds([filed("EM"), act("extend", "to: [DE]", "EM"), f"jump: {days} days", act("refuse") + result])


@pytest.mark.slow
def test_a_surrender_waits_for_a_revocation_and_takes_what_that_leaves():
    facts = {"DE": NON_USE | {"challenges.non-use.stays_surrender": "yes"}}
    story = [
        filed(),
        "jump: 6 years",
        named("x", attack("non-use", ", part_of: [9]")),
        act("surrender") + " => pending",
    ]
    holds([*story, act("surrender") + " => challenge-pending"], ["at_end: {right: m, status: registered}"], facts)
    holds([*story, decided("x")], ["at_end: {right: m, status: surrendered, lost_from: 2032-01-13}"], facts)
    holds([*story, decided("x", "no")], ["at_end: {right: m, status: surrendered}"], facts)


@pytest.mark.slow
def test_invalidity_may_wait_for_the_time_of_opposition_and_outlive_the_right():
    facts = {"challenges.invalidity.after_opposition": "yes", "challenges.invalidity.counts_from": "start"}
    story = [
        filed(),
        "jump: 90 days",
        attack("invalidity") + " => challenge-too-early",
        "jump: 1 day",
        named("x", attack("invalidity")),
        act("surrender"),
    ]
    late = [attack("non-use") + " => life-cycle", attack("invalidity", by="c") + " => life-cycle", decided("x")]
    ended = ["at_end: {right: m, status: surrendered, lost_from: 2026-01-13}"]
    holds([*story, *late], ended, {"DE": facts | {"challenges.invalidity.after_end": "no"}})
    holds(
        [*story, attack("invalidity", by="c") + " => pending"],
        facts={"DE": facts | {"challenges.invalidity.after_end": "yes"}},
    )


# ---- decisions and the end of a right -----------------------------------------------------------

INVALID = attack("invalidity")
FROM_THE_START = {"DE": {"challenges.invalidity.counts_from": "start"}}
ROYALTY = "from: a, to: d, territory: [DE], royalty: {amount: 100 EUR, every: 1 year}"


@pytest.mark.slow
@pytest.mark.parametrize("pause", [[], ["jump: 1 day"]])
def test_a_right_that_was_found_invalid_after_its_end_is_not_challenged_again(pause):
    second = named("second", attack("invalidity", by="d"))
    shown = holds(
        [filed(), act("surrender"), *pause, named("one", INVALID), second, decided("one"), f"{INVALID} => life-cycle"]
    )

    assert [row[6] for row in shown.challenges] == ["upheld", "lapsed"]


@pytest.mark.slow
def test_a_decision_after_the_end_of_a_right_leaves_its_royalty_as_it_was():
    steps = [filed(), act("license", ROYALTY), "jump: 12 years", named("late", INVALID), decided("late")]
    holds(steps, ["owed: {by: d, to: a, exactly: 1000 EUR}"], FROM_THE_START)


@pytest.mark.slow
def test_a_royalty_that_stopped_with_its_goods_does_not_go_on_when_the_rest_ends():
    steps = [
        filed(),
        act("license", f"{ROYALTY}, part_of: [9]"),
        "jump: 2 years",
        act("surrender", "part_of: [9], consent: [d]"),
    ]
    holds([*steps, "jump: 3 years", act("surrender", "consent: [d]")], ["owed: {by: d, to: a, exactly: 200 EUR}"])


@pytest.mark.slow
@pytest.mark.parametrize("end", [[act("surrender")], [named("late", INVALID), decided("late")]])
def test_an_early_attack_on_one_class_does_not_take_the_others_from_a_designation(end):
    early = named("early", attack("invalidity", ", part_of: [9]", by="d"))
    steps = [filed(), act("extend", "to: [EM]"), early, "jump: 6 years", decided("early"), *end]
    holds(steps, ["at_end: {right: m, status: registered, at_offices: [EM]}"])


@pytest.mark.slow
def test_a_basic_mark_whose_end_is_dated_within_its_five_years_takes_its_designations_along():
    ended = "received_on: 2031-01-12, " + decided("x")
    steps = [filed(), act("extend", "to: [EM]"), "jump: 1828 days", named("x", INVALID), ended]
    holds(steps, ["at_end: {right: m, status: cancelled, at_offices: [EM]}"])


@pytest.mark.slow
def test_an_international_registration_that_was_given_up_does_not_return_with_a_new_extension_to_wipo():
    steps = [filed(), act("extend", "to: [EM, IB]"), act("surrender", office="IB")]
    again = act("extend", "to: [IB], route: direct") + " => route-closed"
    holds([*steps, again], ["at_end: {right: m, status: surrendered, at_offices: [EM]}"], offices="[DE, EM, IB, US]")


@pytest.mark.slow
@pytest.mark.parametrize(("months", "outcome"), [(125, "committed"), (127, "life-cycle")])
def test_an_opposition_gives_no_more_time_to_renew(months, outcome):
    holds([filed(), attack("opposition"), f"jump: {months} months", f"{act('renew')} => {outcome}"])


def test_a_designation_that_was_given_up_before_its_protection_cannot_be_found_invalid():
    steps = [filed(), act("extend", "to: [EM, IB]"), act("surrender", office="IB")]
    holds([*steps, attack("invalidity", office="EM") + " => not-registered"], offices="[DE, EM, IB, US]")


@pytest.mark.slow
def test_of_two_pledges_that_count_from_their_entry_the_one_that_was_received_first_prevails():
    late = named("first", "received_on: 2026-01-14, " + act("pledge", "from: a, to: c"))
    steps = [filed(), "jump: 2 days", act("pledge", "from: a, to: b"), late]
    shown = holds(steps, facts={"DE": {"rank.pledge_effect": "constitutive"}})

    assert shown.interests[0][1] == "first"


@pytest.mark.slow
def test_a_renewal_of_a_direct_part_at_wipo_does_not_pay_for_a_later_international_registration():
    direct = [filed(), act("extend", "to: [IB], route: direct"), act("renew", office="IB")]
    steps = [*direct, act("extend", "to: [EM]"), "jump: 10 years", act("renew"), "jump: 1 year"]
    holds(steps, ["at_end: {right: m, status: expired, at_offices: [EM]}"], offices="[DE, EM, IB, US]")


def test_a_designation_that_ran_out_on_the_day_of_its_basic_mark_cannot_be_transformed():
    steps = [filed("US"), "jump: 125 months", act("extend", "to: [DE]", "US"), "jump: 2 months"]
    national = filed(right="n").replace("words:", "transforms: m, words:")
    holds([*steps, f"{national} => nothing-to-transform"])


@pytest.mark.slow
@pytest.mark.parametrize(("lost_first", "outcome"), [(True, "nothing-to-transform"), (False, "committed")])
def test_only_a_class_that_was_designated_can_be_transformed(lost_first, outcome):
    steps = [act("extend", "to: [EM]"), "jump: 1 day", act("surrender", "part_of: [9]")][:: -1 if lost_first else 1]
    national = filed("EM", "n", classes="[9]").replace("words:", "transforms: m, words:")
    holds([filed(), *steps, f"{national} => {outcome}"])


@pytest.mark.slow
@pytest.mark.parametrize(("sold", "outcome"), [("m", "valid"), ("m/2", "owner-changed")])
def test_a_certificate_of_a_division_follows_the_right_that_it_was_issued_for(sold, outcome):
    divided = [filed(), act("assign", "from: a, to: b, part_of: [9]"), named("paper", act("certify", right="m/2"))]
    sale = act("assign", f"from: {'a' if sold == 'm' else 'b'}, to: c", right=sold)
    holds([*divided, sale, f"verify: {{certificate_of: paper, at_office: DE}} => {outcome}"])


@pytest.mark.slow
def test_a_refusal_that_was_received_before_the_registration_decides_no_later_challenge():
    early = "received_on: 2026-04-10, " + act("decide", "upheld: yes", "EM", "n")
    attacked = act("challenge", "by: b, ground: invalidity, part_of: [9]", "EM", "n")
    steps = [filed(), filed("EM", "n"), "jump: 95 days", attacked, early]
    holds(steps, ["at_end: {right: n, status: refused}"])
