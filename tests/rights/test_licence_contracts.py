"""A licence has the term of its contract, ends with the right, and conflicts only with real rivals.

The second reading judges every story on one ledger too.
"""

import pytest

from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.foundation.trace import EffectShown
from tests.support.rights.licence_stories import (
    MARK,
    ONE_LEDGER,
    ROYALTY,
    SURRENDER,
    extension,
    holds,
    licence,
    owed,
    sale,
)
from tests.support.rights.office_stories import at_end
from tests.support.rights.rights_stories import act, filed, named

slow = pytest.mark.slow

HEAD = "exclusive: yes, sublicence: yes"
TWO_LEDGERS = """
ledgers: {union: {offices: [EM], consensus: hub}, swiss: {offices: [CH], consensus: hub}}
links: [{id: bridge, between: [union, swiss]}]"""


def effective(step):
    return f"legal_effect: {{of: {step}, in: [CH]}}"


def get_swiss_trace(result):
    return result.parts.get("swiss", result).trace


def list_effects(result):
    return [event for _, event in get_swiss_trace(result).only(EffectShown)]


def find_effect(result, step, office="CH"):
    return next(event for event in list_effects(result) if (event.act, event.office) == (step, office))


PATENT = [filed("CH", kind="patent"), act("extend", "to: [JP], route: direct", "CH"), act("grant", office="JP")]


# ---- the term -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("day", "licensees", "debt"),
    [
        ("2030-02-01", "", 2000),
        pytest.param("2030-01-31", "b", 1000, marks=slow),
    ],
)
def test_term_and_royalty_run_from_the_contract(day, licensees, debt):
    steps = [*MARK, licence("ab", f"signed: 2028-02-01, term: 2 years, {ROYALTY}"), f"jump: {day}"]
    holds(steps, at_end(f"licensees: [{licensees}]"), owed(debt))


@slow
def test_a_licence_that_expired_before_its_recordal_owes_its_royalty_and_has_no_rival():
    expired = named("late", licence("ab", f"exclusive: yes, signed: 2027-02-01, term: 1 year, {ROYALTY}"))
    result = holds([*MARK, licence("ac", "signed: 2027-03-01"), expired], at_end("licensees: [c]"), owed(1000))
    assert find_effect(result, "late").reason == "licence-ended"
    assert find_licence_conflicts(get_swiss_trace(result).records).true_conflicts == ()


@slow
def test_an_unrecordable_licence_has_the_term_of_its_contract():
    request = named("simple", licence("ab", "signed: 2026-02-01, term: 2 years", "JP", "JP"))
    steps = [*PATENT, "jump: 2027-06-01", request + " => licence-not-recordable", "jump: 2028-02-01"]
    assert find_effect(holds(steps, offices="CH, JP"), "simple", "JP").reason == "licence-ended"


@slow
def test_a_late_recordal_does_not_push_a_sublicence_beyond_its_head():
    terms = "signed: 2028-02-01, term: 2 years"
    steps = [*MARK, licence("ab", f"{HEAD}, {terms}"), "jump: 1 month", licence("bc", terms)]
    holds(steps, at_end("licensees: [b, c]"))


@slow
@pytest.mark.parametrize(("day", "has_ended"), [("2030-01-31", False), ("2030-02-01", True)])
def test_a_recognised_licence_ends_with_the_original(day, has_ended):
    original = named("original", licence("ab", "signed: 2028-02-01, term: 2 years", office="EM"))
    recognition = "recognise: {entry_of: original, at_office: CH}"
    result = holds([*MARK, original, "jump: 2029-06-01", recognition, f"jump: {day}"], ledgers=TWO_LEDGERS)
    effects = [event for event in list_effects(result) if event.verb == "license"]
    assert {effect.reason == "licence-ended" for effect in effects if effect.recorded_at == "CH"} == {has_ended}


# ---- the end of the right -----------------------------------------------------------------------


@pytest.mark.parametrize(
    ("route", "ledgers"),
    [
        ("direct", ONE_LEDGER),
        pytest.param("madrid", ONE_LEDGER, marks=slow),
        pytest.param("direct", TWO_LEDGERS, marks=slow),
    ],
)
def test_a_new_filing_revives_no_licence(route, ledgers):
    steps = [
        *MARK,
        named("old", licence("ab", f"{HEAD}, {ROYALTY}")),
        "jump: 2029-06-01",
        SURRENDER,
        "jump: 2034-06-01",
        f"at: 30 s, {extension(route)}",  # once the surrender has crossed the link
        "jump: 2035-06-01",
        licence("bc") + " => not-owner",
        act("use", "by: b", "CH") + " => not-owner",
        act("end-licence", "licensee: b", "CH") + " => no-such-licence",
        named("new", licence("ac", "exclusive: yes")),
    ]
    licensees = at_end("licensees: [c]") + (", ledger: swiss" if ledgers == TWO_LEDGERS else "")
    result = holds(steps, owed(1000), licensees, effective("new"), ledgers=ledgers)
    assert find_effect(result, "old").reason == "ended-with-right"
    assert find_licence_conflicts(get_swiss_trace(result).records).true_conflicts == ()


@slow
def test_each_licence_ends_with_its_own_filing_even_within_one_day():
    cycle = [licence("ab", ROYALTY), SURRENDER, extension()]
    steps = [*MARK, *cycle, *cycle, licence("ac"), "jump: 2 years"]
    holds(steps, at_end("licensees: [c]"), owed(0))


@slow
def test_a_licence_continues_in_its_other_territories():
    steps = [
        *MARK,
        licence("ab", f"{HEAD}, {ROYALTY}", "EM, CH", "EM"),
        SURRENDER,
        extension(),
        "jump: 2030-06-01",
        licence("bc") + " => beyond-parent-licence",
        licence("bc", territory="EM", office="EM"),
    ]
    holds(steps, at_end("licensees: [b, c]"), owed(2000))


@slow
def test_a_former_licensee_need_not_consent_to_a_surrender():
    steps = [
        filed("EM"),
        extension(to="JP"),
        "jump: 2028-06-01",
        licence("ab", territory="JP", office="JP"),
        act("surrender", office="JP") + " => consent-missing",
        act("surrender", "consent: [b]", "JP"),
        extension(to="JP"),
        "jump: 1 year",
        act("surrender", office="JP"),
    ]
    holds(steps, offices="EM, JP")


@slow
def test_a_contract_for_the_ended_right_is_not_recorded_for_the_new_filing():
    steps = [
        *MARK,
        act("surrender", office="CH"),
        "jump: 2029-06-01",
        extension(),
        licence("ab", "signed: 2028-02-01") + " => territory-outside-right",
        licence("ac", "signed: 2029-02-01"),
    ]
    holds(steps, at_end("licensees: [c]"))


@slow
def test_a_new_filing_revives_no_unrecordable_licence():
    request = named("simple", licence("ab", territory="JP", office="JP")) + " => licence-not-recordable"
    steps = [*PATENT, request, act("surrender", office="JP"), *PATENT[1:]]
    assert find_effect(holds(steps, offices="CH, JP"), "simple", "JP").reason == "ended-with-right"


@slow
def test_a_licence_that_left_with_a_sold_part_does_not_cover_a_new_filing():
    steps = [
        *MARK,
        named("old", licence("ab", ROYALTY)),
        sale("ac", "territory: [CH]"),
        extension(),
        "jump: 2029-06-01",
    ]
    holds(steps, at_end("licensees: []"), at_end("licensees: [b]", "m/2"), owed(1000), effective("old"))


@slow
def test_a_new_filing_for_a_division_revives_no_licence():
    division = act("assign", "from: a, to: c, part_of: [25]", "EM")
    steps = [*MARK, named("old", licence("ab")), SURRENDER, division, extension(right="m/2"), "jump: 1 year"]
    assert find_effect(holds(steps, at_end("licensees: []", "m/2")), "old").reason == "ended-with-right"


@slow
def test_restoration_revives_a_licence_and_its_royalty():
    steps = [filed("GB"), licence("ab", ROYALTY, "GB", "GB"), "jump: 2036-10-15", act("restore", office="GB")]
    holds([*steps, "jump: 2038-02-01"], at_end("licensees: [b]"), owed(12000), offices="GB")


# ---- rivals -------------------------------------------------------------------------------------


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    "steps",
    [
        pytest.param([sale("ac"), licence("cb", HEAD)], id="a buyer prolongs it"),
        pytest.param([sale("ab"), licence("bc", HEAD)], id="the licensee buys"),
        pytest.param([sale("ab"), licence("bc", HEAD), licence("cd")], id="the licensee buys, with a sub-licence"),
        pytest.param([licence("bc", HEAD), licence("cd"), licence("ab", HEAD)], id="prolonged after sub-licences"),
        pytest.param([licence("ab", HEAD), licence("bc", HEAD), licence("cd")], id="prolonged before sub-licences"),
    ],
)
def test_a_licensee_is_not_its_own_rival(steps):
    first = named("first", licence("ab", f"{HEAD}, term: 2 years"))
    result = holds([*MARK, first, *steps[:-1], named("last", steps[-1])], effective("first"), effective("last"))
    assert find_licence_conflicts(get_swiss_trace(result).records).true_conflicts == ()


@slow
@pytest.mark.parametrize(
    "steps",
    [
        pytest.param([sale("ac"), licence("cd")], id="a buyer licenses a third party"),
        pytest.param([sale("ac"), licence("ca")], id="a buyer licenses the seller"),
        pytest.param([licence("bc", HEAD), licence("ab", HEAD), licence("bd")], id="two sub-licensees"),
        pytest.param([licence("bc", HEAD), sale("ab"), licence("bd")], id="the licensee buys after a sub-licence"),
    ],
)
def test_real_rivals_conflict(steps):
    first = licence("ab", f"{HEAD}, term: 2 years")
    result = holds([*MARK, first, *steps[:-1], steps[-1] + " => exclusive-conflict"])
    assert len(find_licence_conflicts(get_swiss_trace(result).records).true_conflicts) == 1


@slow
def test_a_sublicence_does_not_conflict_with_its_head_on_another_ledger():
    head = named("head", licence("ab", HEAD, "EM, CH", "EM"))
    steps = [*MARK, head, "recognise: {entry_of: head, at_office: CH}", named("sub", licence("bc"))]
    result = holds(
        [*steps, licence("ab", f"{HEAD}, term: 9 years", office="EM")], effective("sub"), ledgers=TWO_LEDGERS
    )
    assert {event.conflicts for event in list_effects(result)} == {()}


@slow
def test_a_sublicence_does_not_conflict_with_a_second_recordal_of_its_head():
    steps = [*MARK, licence("ab", HEAD, "EM, CH", "EM"), licence("ab", HEAD, "EM, CH"), named("sub", licence("bc"))]
    holds(steps, effective("sub"))


def test_a_sublicence_takes_the_longest_head():
    heads = [licence("ab", f"{HEAD}, term: 2 years"), "jump: 23 months", licence("ab", f"{HEAD}, term: 5 years")]
    holds([*MARK, *heads, named("sub", licence("bc")), "jump: 1 year"], effective("sub"))


@slow
def test_sublicences_of_one_licensee_rank_by_their_own_days_under_different_heads():
    def in_union(parties, terms):
        return licence(parties, terms, "EM", "EM")

    steps = [
        *MARK,
        in_union("ab", f"{HEAD}, term: 2 years"),
        "jump: 1 month",
        in_union("ab", f"{HEAD}, term: 5 years, part_of: [9]"),
        named("first", in_union("bc", "exclusive: yes, part_of: [9]")),
        "jump: 1 month",
        named("second", in_union("bd", "exclusive: yes")),
    ]
    result = holds(steps, "legal_effect: {of: first, in: [EM]}")
    assert find_effect(result, "second", "EM").reason == "licence-outranked-in-part"
