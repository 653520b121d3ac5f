"""Licences and pledges whose right has ended, or was sold, for only some classes or territories."""

import pytest

from ipchain.report.answers.contract_reach import describe_contract_reach
from ipchain.simulator.facts.run_facts import RunFacts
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

YEAR = "jump: 1 year"
CLASS_SOLD = act("assign", "from: a, to: c, part_of: [25], consent: [b]", "EM")
SURRENDER_IN_UNION = act("surrender", "consent: [b]", "EM")
IN_UNION = "legal_effect: {of: grant, in: [EM]}"
NOT_IN_SWITZERLAND = "legal_effect: {of: grant, not_in: [CH]}"
MADRID = [filed("EM"), extension("madrid", "CH, GB"), "jump: 2028-06-01"]
WITH_WIPO = "EM, CH, GB, JP, IB"


def license_both(terms=ROYALTY, office="EM"):
    return named("grant", licence("ab", terms, "EM, CH", office))


def end_licence(terms="", office="EM"):
    return act("end-licence", f"licensee: b, {terms}".rstrip(", "), office)


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    "loss", [SURRENDER, sale("ac", "territory: [CH]"), act("surrender", "consent: [b], part_of: [25]", "CH")]
)
def test_a_lost_territory_bars_no_further_recordal(loss):
    terms = f"part_of: [25], {ROYALTY}"
    holds([*MARK, license_both(terms, "CH"), loss, licence("ab", terms, "EM, CH", "EM"), YEAR], IN_UNION, owed(1000))


@slow
@pytest.mark.parametrize("refiling", [[], [YEAR, extension()]])
def test_a_late_licence_is_recorded_for_the_territory_that_is_left(refiling):
    steps = [*MARK, act("surrender", office="CH"), *refiling, license_both("signed: 2028-02-01"), YEAR]
    holds(steps, IN_UNION, NOT_IN_SWITZERLAND)


@slow
def test_an_ended_territory_bars_a_later_contract():
    request = license_both("signed: 2028-07-01") + " => territory-outside-right"
    holds([*MARK, act("surrender", office="CH"), YEAR, request])


@slow
def test_an_office_whose_part_has_ended_still_ends_a_licence_for_abroad():
    steps = [*MARK, license_both(), SURRENDER_IN_UNION, YEAR, end_licence(), end_licence() + " => life-cycle", YEAR]
    holds(steps, owed(1000))


@slow
@pytest.mark.parametrize("division", [[CLASS_SOLD, YEAR, SURRENDER], [sale("ac", "territory: [CH]"), YEAR]])
def test_a_royalty_runs_while_any_division_is_licensed(division):
    holds([*MARK, license_both(), *division, SURRENDER_IN_UNION, YEAR], owed(2000))


@slow
def test_a_licence_ends_class_by_class_and_each_end_is_forwarded():
    steps = [*MARK, license_both(), CLASS_SOLD, YEAR, end_licence("part_of: [9]"), YEAR, end_licence("part_of: [25]")]
    checks = (owed(2000), NOT_IN_SWITZERLAND)
    holds([*steps, YEAR], *checks, ledgers=f"{ONE_LEDGER}\nrecordal: forwarded")


def test_a_release_for_a_class_reaches_only_its_division():
    discharge = act("discharge", "by: b, part_of: [25]", "EM")
    end = end_licence("part_of: [25]")
    steps = [
        *MARK,
        named("grant", act("pledge", "from: a, to: b", "EM")),
        licence("ab", territory="EM", office="EM"),
        discharge + " => partial-release",
        end + " => partial-release",
        CLASS_SOLD,
        discharge,
        discharge + " => no-such-interest",
        end,
        end + " => no-such-licence",
    ]
    holds(steps, IN_UNION, at_end("licensees: [b]"), at_end("licensees: []", "m/2"))


@slow
@pytest.mark.parametrize("territory", ["GB", "CH, GB"])
def test_wipo_ends_a_licence_after_designations_were_sold(territory):
    sold = act("assign", f"from: a, to: c, territory: [{territory}]", "IB")
    steps = [*MADRID, licence("ab", ROYALTY, "CH, GB", "IB"), sold, YEAR, end_licence(office="IB"), YEAR]
    holds(steps, owed(1000), at_end("licensees: []", "m/2"), offices=WITH_WIPO)


@slow
def test_requests_at_wipo_find_the_division_that_has_all_designations():
    steps = [
        *MADRID,
        act("assign", "from: a, to: b, territory: [CH, GB]", "IB"),
        act("extend", "to: [JP], route: madrid", "IB"),
        "jump: 2035-12-01",
        act("renew", office="IB"),
        "jump: 2 years",
        named("resale", act("assign", "from: b, to: c", "IB")),
    ]
    result = holds(
        steps, "legal_effect: {of: resale, in: [CH, GB, JP]}", at_end("owner: a, at_offices: [EM]"), offices=WITH_WIPO
    )
    assert list(describe_contract_reach(RunFacts(result))) == []


@slow
@pytest.mark.parametrize(
    ("step", "notes"),
    [
        (act("assign", "from: a, to: b", "IB"), ["basic-mark-sold"]),
        (license_both("signed: 2028-02-01, term: 2 years"), []),
    ],
)
def test_an_answer_notes_a_contract_that_reaches_further_than_written(step, notes):
    result = holds([*MADRID, step], offices=WITH_WIPO)
    assert [note.key for note in describe_contract_reach(RunFacts(result))] == notes
