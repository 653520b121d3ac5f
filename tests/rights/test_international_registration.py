"""What reaches the designations of an international registration, and what stays at one office."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.office_stories import at_end
from tests.support.rights.rights_stories import act, filed, named

pytestmark = pytest.mark.slow

slow = pytest.mark.slow


def holds(steps, *expect, offices="[GB, IB, EM, CH, JP]", more="consensus: hub"):
    """Run a story in which the expectations and the legal invariants hold."""
    invariants = ["always: due-dates", "always: register-rules"]
    lines = [
        f"ipchain: 1\ntitle: A story\ncalendar: 2026-01-13\noffices: {offices}\n{more}",
        "parties: {a: {home: GB}, b: {home: GB}, c: {home: GB}}\nsteps:",
        *(f"  - {{{step}}}" for step in steps),
        "expect:",
        *(f"  - {{{check}}}" for check in (*invariants, *expect)),
    ]
    scenario, problems = parse("\n".join(lines), "story")
    assert scenario is not None, [problem.message for problem in problems]
    result = run(scenario, measured=False)

    assert [str(verdict.observed) for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    # The invariants cannot follow a whole story across a link, so there they need only not fail.
    expectations = scenario.expect[len(invariants) :] if "links" in more else scenario.expect
    expected_ids = {expectation.id for expectation in expectations}
    verdicts = [verdict for verdict in result.verdicts if verdict.id in expected_ids]
    assert [(verdict.id, str(verdict.observed)) for verdict in verdicts if verdict.finding is not Finding.HOLDS] == []
    return result


def designate(offices="IB, EM, CH, JP"):
    return act("extend", f"to: [{offices}]", "GB")


def test_a_division_keeps_its_designation_if_the_rest_of_the_basic_mark_falls_before_the_office_divides():
    """Madrid Protocol Art. 6(3): a designation falls only for the goods that the basic mark loses."""
    steps = [
        filed("GB"),
        named("claim", act("challenge", "by: b, ground: title, part_of: [9]", "GB")),
        designate("CH"),
        act("decide", "upheld: yes, challenge: claim", "GB"),
        act("decide", "upheld: yes", "GB"),
    ]
    holds(
        steps,
        at_end("at_offices: [CH], status: cancelled"),
        at_end("at_offices: [CH], status: registered, classes: [9]", "m/2"),
        offices="{GB: {}, IB: {}, CH: {review: 5 s}}",
    )


REGISTERED = [filed("GB"), designate(), "jump: 2028-06-01"]
LINKED = """\
ledgers:
  west: {offices: [GB, IB], consensus: hub}
  east: {offices: [EM, CH, JP], consensus: hub}
links: [{between: [west, east]}]"""
ON_ALL_LEDGERS = pytest.mark.parametrize(
    "more",
    ["consensus: hub", "consensus: hub\nregisters: separate", "consensus: hub\nregisters: cross-checked", LINKED],
    ids=["one-title", "separate", "cross-checked", "linked"],
)


def cancel(classes, office="IB"):
    return act("surrender", f"part_of: {classes}", office)


def sell(classes, office="GB"):
    return act("assign", f"from: a, to: b, part_of: {classes}", office)


def shows(offices, details, right="m"):
    return at_end(f"at_offices: [{offices}], {details}", right)


@pytest.mark.sampled_in_ci(3)
@ON_ALL_LEDGERS
@pytest.mark.parametrize("designated", ["IB, EM, CH", "EM, CH"])
def test_a_class_that_is_cancelled_at_wipo_leaves_present_and_later_designations(more, designated):
    """Madrid Regulations Rule 25(1)(a)(v)."""
    holds(
        [filed("GB"), designate(designated), "jump: 2028-06-01", cancel([25]), designate("JP")],
        shows("EM, CH, JP", "classes: [9]"),
        shows("GB", "classes: [9, 25]"),
        more=more,
    )


def test_a_class_that_is_cancelled_at_wipo_leaves_the_division_that_has_it():
    steps = [filed("GB", classes="[9, 25, 42]"), designate("CH"), "jump: 2028-06-01", sell([25, 42])]
    holds([*steps, cancel([25])], shows("CH", "classes: [42]", "m/2"), shows("CH", "classes: [9]"))


def test_a_cancellation_of_all_classes_needs_no_part_at_wipo():
    steps = [filed("GB"), designate("EM, CH"), "jump: 2028-06-01", act("surrender", office="IB")]
    holds(steps, shows("EM, CH", "status: surrendered"), shows("GB", "status: registered"))


@pytest.mark.sampled_in_ci(3)
@ON_ALL_LEDGERS
@pytest.mark.parametrize("office", ["IB", "GB"])
def test_a_designation_ends_with_its_last_class(more, office):
    holds(
        [*REGISTERED, cancel([9], "CH"), "jump: 2029-06-01", cancel([25], office)],
        shows("CH", "status: cancelled, last_day: 2029-05-31"),
        shows("EM, JP", "status: registered, classes: [9]"),
        more=more,
    )


@pytest.mark.parametrize("route", ["madrid", "direct"])
@pytest.mark.parametrize(("sold", "emptied", "live"), [([25], "m", "m/2"), ([9], "m/2", "m")])
def test_a_sale_ends_a_part_that_it_leaves_without_a_class(route, sold, emptied, live):
    steps = [filed("GB"), act("extend", f"to: [CH], route: {route}", "GB"), "jump: 2028-06-01", cancel([9], "CH")]
    holds(
        [*steps, "jump: 2029-06-01", sell(sold), "jump: 2030-06-01", act("correct", "grounds: a remark", "GB")],
        shows("CH", "status: cancelled, last_day: 2028-05-31", emptied),
        shows("CH", "status: registered, classes: [25]", live),
        offices="[GB, CH]",
    )


@pytest.mark.parametrize("registers", ["one-title", "separate", "cross-checked"])
def test_wipo_does_not_carry_the_award_of_one_designation_to_the_others(registers):
    """Paris Convention Art. 6(3)."""
    holds(
        [*REGISTERED, *award("EM"), act("record", office="IB")],
        shows("EM", "owner_in_law: c"),
        shows("GB, CH, JP", "owner_in_law: a"),
        more=f"consensus: hub\nregisters: {registers}",
    )


def award(office):
    return [act("challenge", "by: c, ground: title", office), act("decide", "upheld: yes", office)]


def sell_award(territory, office="IB"):
    return named("sale", act("assign", f"from: c, to: b, territory: [{territory}]", office))


def test_the_award_of_a_designation_stays_there_when_its_winner_sells_it():
    holds(
        [*REGISTERED, *award("EM"), act("record", office="IB"), sell_award("EM")],
        shows("GB, CH, JP", "owner_in_law: a"),
        shows("EM", "owner_in_law: b", "m/2"),
    )


def test_the_winner_of_one_designation_cannot_sell_another():
    holds(
        [*REGISTERED, *award("EM"), act("record", office="IB"), sell_award("CH")],
        shows("CH", "owner_in_law: a", "m/2"),
        "legal_effect: {of: sale, not_in: [CH]}",
    )


def test_wipo_carries_the_award_of_a_basic_mark_that_its_winner_has_sold():
    holds(
        [*REGISTERED, *award("GB"), sell_award("GB", "GB"), act("record", office="IB")],
        shows("EM, CH", "owner_in_law: c"),
    )


@pytest.mark.parametrize("registers", ["one-title", "separate"])
def test_an_award_does_not_undo_its_winners_later_sale_of_a_part(registers):
    holds(
        [
            filed("GB"),
            "jump: 2028-06-01",
            *award("GB"),
            named("sale", act("assign", "from: c, to: b, part_of: [9]", "GB")),
        ],
        "legal_effect: {of: sale, in: [GB]}",
        more=f"consensus: hub\nregisters: {registers}",
    )


def opposed(office="EM", by="c", classes=(25,)):
    return act("oppose", f"by: {by}, part_of: {list(classes)}", office)


OPPOSED = [filed("GB"), designate(), "jump: 2026-03-02", opposed(), opposed("CH")]
LATER = ["jump: 2028-06-01", act("use", "by: a", "EM")]


@pytest.mark.sampled_in_ci(3)
@ON_ALL_LEDGERS
@pytest.mark.parametrize(
    "losses", [[cancel([25], "EM"), cancel([25], "CH")], [cancel([25])], [cancel([25], "GB")]], ids=["own", "IB", "GB"]
)
def test_an_opposition_ends_with_its_last_class(more, losses):
    """Inferred from EUTMDR Art. 6(2). The EUIPO hears oppositions before the registration, and Switzerland after it."""
    holds([*OPPOSED, *losses, *LATER], shows("EM, CH", "status: registered, classes: [9]"), more=more)


@pytest.mark.parametrize(("sold", "contested", "free"), [([25], "m/2", "m"), ([9], "m", "m/2")])
def test_an_opposition_follows_its_class_into_one_division(sold, contested, free):
    holds(
        [*OPPOSED, sell(sold), *LATER],
        shows("EM", "status: opposed", contested),
        shows("CH", "status: challenged", contested),
        shows("EM, CH", "status: registered, classes: [9]", free),
    )


def test_an_opposition_to_a_remaining_class_goes_on():
    steps = [*OPPOSED, opposed(by="b", classes=(9, 25)), cancel([25], "EM"), *LATER]
    holds(steps, shows("EM", "status: opposed, classes: [9]"))


@pytest.mark.parametrize(
    ("target", "planted_bug", "steps"),
    [
        ("derive_class_losses", lambda right, _: right, [*REGISTERED, cancel([9], "CH"), cancel([25])]),
        ("close_oppositions", lambda right, *_: right, [*OPPOSED, cancel([25], "EM")]),
    ],
)
def test_the_invariants_notice_what_outlives_its_last_class(monkeypatch, target, planted_bug, steps):
    monkeypatch.setattr(f"ipchain.rights.replica.draft.{target}", planted_bug)
    with pytest.raises(AssertionError, match=r"register of (CH|EM)"):
        holds([*steps, act("correct", "grounds: a remark", "CH")])


def test_a_renunciation_leaves_the_designation_that_was_sold():
    """The buyer has an international registration of its own (Madrid Regulations Rule 27(2))."""
    sale = act("assign", "from: a, to: b, territory: [JP]", "IB")
    holds(
        [*REGISTERED, sale, act("surrender", "by: a", "IB")],
        shows("EM, CH", "status: surrendered"),
        shows("JP", "status: registered", "m/2"),
    )
