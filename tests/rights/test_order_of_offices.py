"""A licence has the same facts, whichever office was asked first and whether or not that one records it.

DPMA records no non-exclusive licence of a patent, which binds all the same (PatG §§ 15(3), 30(4)).
"""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

OFFICES = ("DE", "GB", "CH")
MODES = (
    "recordal: each-office",
    "recordal: each-office\nregisters: separate",
    "recordal: each-office\nregisters: one-title",
)
STORY = """
ipchain: 1
title: A licence with a royalty
offices: [DE, GB, CH]
parties: [Alder, Birch, Vesta]
consensus: hub
{mode}
steps:
  - {{at: 2027-02-01, register: {{right: valve, kind: patent, at_office: DE, owner: Alder, words: Valve}}}}
  - {{at: 2027-03-02, extend: {{right: valve, at_office: DE, to: [GB, CH], route: direct}}}}
  - {{at: 2028-03-07, grant: {{right: valve, at_office: DE}}}}
  - {{at: 2028-03-07, grant: {{right: valve, at_office: GB}}}}
  - {{at: 2028-03-07, grant: {{right: valve, at_office: CH}}}}
{steps}
  - {{at: 2032-03-04, query: {{right: valve, at_office: GB}}}}
expect:
  - owed: {{by: Vesta, to: Alder, exactly: {debt} EUR}}
"""


def licence(office, day="2029-02-06", territory="DE, GB, CH", licensor="Alder"):
    terms = f"from: {licensor}, to: Vesta, territory: [{territory}], royalty: {{amount: 1000 EUR, every: 1 year}}"
    return f"  - {{at: {day}, license: {{right: valve, at_office: {office}, {terms}}}}}"


def payment(office):
    terms = "for: royalty, by: Vesta, amount: 300 EUR"
    return f"  - {{at: 2030-06-04, pay: {{right: valve, at_office: {office}, {terms}}}}}"


def end(office):
    return f"  - {{at: 2031-02-06, end-licence: {{right: valve, at_office: {office}, licensee: Vesta}}}}"


def check(mode, steps, debt, further_expectation=""):
    text = STORY.format(mode=mode, steps="\n".join(steps), debt=debt)
    scenario, problems = parse(text + further_expectation, "story")
    assert scenario is not None, [problem.message for problem in problems]
    verdicts = run(scenario, measured=False).verdicts
    assert [str(verdict.observed) for verdict in verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    expected_ids = {expectation.id for expectation in scenario.expect}
    assert {verdict.finding for verdict in verdicts if verdict.id in expected_ids} == {Finding.HOLDS}


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize("later_office", OFFICES)
@pytest.mark.parametrize("first_office", OFFICES)
def test_any_office_may_be_asked_first_and_takes_payments_and_the_end(first_office, later_office, mode):
    steps = [licence(first_office), payment(later_office), end(later_office)]
    check(mode, steps, 1700, "  - at_end: {right: valve, licensees: []}")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", ["", "recordal: forwarded"])
@pytest.mark.parametrize("office", ["DE", "GB"])
def test_the_royalty_arises_at_the_one_office_that_the_holder_asks(office, mode):
    check(mode, [licence(office), payment(office), end(office)], 1700)


@pytest.mark.parametrize("mode", ["", "registers: separate"])
@pytest.mark.parametrize(
    ("steps", "debt"),
    [
        ([licence("DE"), licence("GB", "2029-04-03"), payment("GB")], 2700),
        ([licence("GB"), licence("DE", "2029-04-03"), payment("DE")], 2700),
        ([licence("DE", territory="DE"), licence("DE", "2029-04-03", "DE"), payment("DE"), end("DE")], 1700),
        ([licence("DE", territory="DE"), end("DE"), licence("DE", "2031-03-04", "DE")], 3000),
        ([licence("DE", licensor="Birch"), licence("GB")], 3000),
    ],
)
def test_requests_that_the_file_writes_owe_one_royalty(mode, steps, debt):
    check(mode, steps, debt)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", ["", "registers: separate"])
@pytest.mark.parametrize("office", ["DE", "GB"])
def test_a_later_division_leaves_one_royalty(office, mode):
    sale = "  - {at: 2029-09-04, assign: {right: valve, at_office: DE, from: Alder, to: Birch, territory: [DE]}}"
    check(mode, [licence(office), sale, payment(office)], 2700)


@pytest.mark.parametrize("office", ["DE", "GB"])
def test_linked_ledgers_show_one_royalty(office):
    mode = "ledgers: {west: {offices: [GB, CH]}, east: {offices: [DE]}}\nlinks: [{between: [west, east]}]"
    check(mode, [licence(office), payment(office)], 2700)


def named(step, contract="deed"):
    return step.replace("right: valve", f"right: valve, contract: {contract}")


@pytest.mark.parametrize(
    ("mode", "steps", "debt"),
    [
        ("", [named(licence("DE")), licence("GB", "2029-04-03"), named(end("DE"))], 2000),
        ("registers: separate", [named(licence("DE")), licence("GB", "2029-04-03")], 3000),
        ("", [named(licence("DE")), named(licence("GB", "2029-04-03"), "other")], 5000),
        ("", [named(licence("DE")), named(licence("DE"), "other"), licence("GB", "2029-04-03")], 6000),
    ],
)
def test_an_unnamed_request_records_the_named_licence_that_was_refused(mode, steps, debt):
    check(mode, steps, debt)


@pytest.mark.parametrize(
    ("mode", "steps", "debt", "licensees"),
    [
        ("", [licence("DE"), payment("CH")], 2700, "Vesta"),
        ("", [licence("GB"), end("DE")], 2000, ""),
        ("registers: separate", [licence("DE"), payment("CH"), end("DE")], 1700, ""),
    ],
)
def test_an_office_forwards_a_licence_that_it_cannot_record_and_its_end(mode, steps, debt, licensees):
    expectation = f"  - at_end: {{right: valve, at_offices: [GB, CH], licensees: [{licensees}]}}"
    check(f"recordal: forwarded\n{mode}", steps, debt, expectation)


@pytest.mark.parametrize("mode", ["", "registers: separate"])
def test_a_licence_that_no_office_recorded_loses_its_effect_when_it_ends(mode):
    grant = licence("DE", territory="DE").replace("{at:", "{id: grant, at:")
    check(mode, [grant, end("DE")], 2000, "  - legal_effect: {of: grant, not_in: [DE]}")


@pytest.mark.parametrize(("later_steps", "effect"), [([], "not_in"), ([licence("GB", "2029-04-03")], "in")])
def test_another_office_that_records_no_such_licence_leaves_its_effect_here_alone(later_steps, effect):
    """Patents Act 1977 s. 33."""
    grant = licence("DE").replace("{at:", "{id: grant, at:")
    check("", [grant, *later_steps], 3000, f"  - legal_effect: {{of: grant, {effect}: [GB]}}")


@pytest.mark.parametrize(
    ("territory", "term", "is_ended", "debt"),
    [("GB", ", term: 1 year", False, 1000), ("CH", "", True, 2000), ("DE", ", term: 3 years", True, 3000)],
)
def test_a_refused_sublicence_owes_as_long_as_a_recorded_one_would(territory, term, is_ended, debt):
    """In Germany it survives an early end of the head licence (BGH I ZR 70/10, M2Trade), but not its term."""
    terms = "right: valve, at_office: DE, from: Alder, to: Birch, exclusive: true, sublicence: true"
    other_territory = "CH" if territory == "GB" else "GB"
    steps = [
        f"  - {{at: 2029-02-05, license: {{{terms}, territory: [{other_territory}]}}}}",
        f"  - {{at: 2029-02-06, license: {{{terms}, territory: [{territory}]{term}}}}}",
        licence("DE", territory=territory, licensor="Birch"),
        *([end("DE").replace("Vesta", "Birch")] if is_ended else []),
        "  - {at: 2032-03-03, query: {right: valve, at_office: DE}}",
    ]
    check("", steps, 0, f"  - owed: {{by: Vesta, to: Birch, exactly: {debt} EUR}}")


def test_a_refused_licence_loses_its_effect_when_it_ends_at_the_office_that_recorded_it():
    grant = licence("DE").replace("{at:", "{id: grant, at:")
    check("", [grant, licence("GB"), end("GB")], 2000, "  - legal_effect: {of: grant, not_in: [DE]}")


@pytest.mark.parametrize("mode", ["", "registers: separate"])
def test_a_refused_licence_ends_with_its_term_where_it_bound_only_its_parties(mode):
    grant = licence("DE").replace("{at:", "{id: grant, at:").replace("royalty:", "term: 1 year, royalty:")
    text = STORY.format(mode=mode, steps=grant, debt=0).partition("expect:")[0]

    effects = ipchain.run(ipchain.load_text(text)).ask("legal_effect", "grant").value

    assert effects["GB"] == "ended"
