"""The invariant `contract-once` holds for further recordals, and finds planted double effects."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import EntryExecuted
from ipchain.rights.dealings import contracts, dealing
from ipchain.rights.maintenance import payments
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.campaign import play_alone
from ipchain.tools.search.fuzz.law import execute_story
from tests.support.mutants.contract_mutants import (
    DOUBLE_PAYMENT,
    DOUBLE_ROYALTY,
    DOUBLE_SHARE,
    NO_IDENTITY,
    REVIVAL,
    SECOND_DIVISION,
)

NAME = "contract-once"
OPENING = """\
ipchain: 1
title: A contract takes effect once
offices: [EM, GB, JP, US]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9, 25, 42]}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - jump: 1 year
"""
SALE = "assign: {right: nova, at_office: EM, from: Ann, to: Bob, share: 25 %, contract: sale}"
DATED_SALE = SALE.replace("contract: sale", "signed: 2026-12-01")
CLASS_SALE = SALE.replace("share: 25 %", "part_of: [9]")
LICENCE = (
    "license: {right: nova, at_office: EM, from: Ann, to: Bob, territory: [EM, GB], "
    "royalty: {amount: 100 USD, every: 1 month}, contract: licence}"
)
UNNAMED_LICENCE = LICENCE.replace(", contract: licence", "")
END = "end-licence: {right: nova, at_office: EM, licensee: Bob}"
PAYMENT = "pay: {right: nova, at_office: EM, for: royalty, by: Bob, amount: 50 USD, contract: payment}"
PLEDGE = "pledge: {right: nova, at_office: EM, from: Ann, to: Bob, contract: loan}"
DISCHARGE = "discharge: {right: nova, at_office: EM, by: Bob}"
STORM = "duration: 20 s\nfaults: [{at: 10 s, for: 3 s, retry_storm: {office: EM, every: 2 s, elsewhere: yes}}]\n"
LOAD = "load: [{kind: trade-mark, rate: 2 / s, at_offices: [EM], until: 8 s, mix: {register: 1, assign: 1}}]\n"
LEDGERS = """\
ledgers:
  east: {offices: [EM, JP]}
  west: {offices: [GB, US]}
links:
  - {id: bridge, between: [east, west]}
"""


def at_gb(step):
    return step.replace("at_office: EM", "at_office: GB")


def build_scenario(steps, settings=""):
    scenario, problems = parse(OPENING + "".join(f"  - {step}\n" for step in steps) + settings, "contracts")
    assert scenario is not None, problems
    return scenario


def map_violations(steps):
    return {breach.check: breach.kind[0] for breach in play_alone(build_scenario(steps)).breaches}


def run_story(steps, settings):
    result = run(build_scenario(steps, settings), measured=False)
    (verdict,) = (verdict for verdict in result.verdicts if verdict.id == NAME)
    return result.finding, verdict


@pytest.mark.parametrize(
    ("mutant", "steps", "effect"),
    [
        (DOUBLE_SHARE, [SALE, at_gb(SALE)], "share"),
        (DOUBLE_SHARE, [DATED_SALE, at_gb(DATED_SALE)], "share"),
        (SECOND_DIVISION, [CLASS_SALE, at_gb(CLASS_SALE)], "share"),
        (DOUBLE_ROYALTY, [UNNAMED_LICENCE, at_gb(UNNAMED_LICENCE), "jump: 2 months"], "royalty"),
        (DOUBLE_PAYMENT, [LICENCE, at_gb(LICENCE), PAYMENT, at_gb(PAYMENT)], "payment"),
        (REVIVAL, [LICENCE, END, at_gb(LICENCE)], "revived"),
        (REVIVAL, [PLEDGE, DISCHARGE, at_gb(PLEDGE)], "revived"),
    ],
)
def test_a_planted_double_effect_breaks_the_invariant(mutant, steps, effect, monkeypatch):
    assert not map_violations(steps)
    mutant.plant(monkeypatch)
    assert map_violations(steps)[NAME] == f"{NAME}.{effect}"


@pytest.mark.parametrize(
    ("module", "function", "wrong_result", "steps"),
    [
        (contracts, "has_other_terms", False, [SALE, at_gb(SALE).replace("25 %", "50 %")]),
        (contracts, "has_other_terms", True, [SALE, at_gb(SALE)]),
        (contracts, "has_ended", True, [LICENCE, at_gb(LICENCE)]),
        (payments, "map_paying_offices", {}, [LICENCE, at_gb(LICENCE), at_gb(PAYMENT)]),
        (dealing, "find_recordals_to_end", None, [LICENCE, UNNAMED_LICENCE, END.replace("}", ", contract: licence}")]),
    ],
)
def test_the_oracle_finds_a_wrong_ruling_on_a_contract(module, function, wrong_result, steps, monkeypatch):
    assert not map_violations(steps)
    monkeypatch.setattr(module, function, lambda *_: wrong_result)
    assert "register-rules" in map_violations(steps)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("mutant", "steps", "settings"),
    [
        (NO_IDENTITY, [SALE.replace(", contract: sale", "")], STORM),
        (
            DOUBLE_ROYALTY,
            [SALE, UNNAMED_LICENCE, *(f"{{at: 40 s, {at_gb(step)}}}" for step in (SALE, UNNAMED_LICENCE))],
            LEDGERS,
        ),
    ],
    ids=["no-identity", "two-ledgers"],
)
def test_the_invariant_is_built_into_whole_runs(mutant, steps, settings, monkeypatch):
    finding, verdict = run_story(steps, settings)
    assert (finding, verdict.finding) == (Finding.HOLDS, Finding.HOLDS)
    mutant.plant(monkeypatch)
    assert run_story(steps, settings)[1].finding is Finding.DOES_NOT_HOLD


@pytest.mark.slow
def test_the_assignments_of_a_load_are_checked():
    finding, verdict = run_story([], LOAD + STORM)
    assert (finding, verdict.finding) == (Finding.HOLDS, Finding.HOLDS)


def test_a_request_that_was_received_before_the_end_of_its_licence_adds_no_royalty():
    late_request = f"{{received_on: 2027-02-10, {at_gb(UNNAMED_LICENCE)}}}"
    events = list(execute_story(build_scenario([UNNAMED_LICENCE, "jump: 45 days", END, late_request])))
    assert [event.reason for event in events if isinstance(event, EntryExecuted)][-1] == "contract-ended"
    assert not map_violations([UNNAMED_LICENCE, "jump: 45 days", END, late_request])


def test_the_sale_of_another_division_does_not_bar_the_licence_of_a_former_owner():
    partial_sale = SALE.replace("share: 25 %, contract: sale", "part_of: [25], territory: [EM]")
    steps = [LICENCE, partial_sale, SALE.replace("25 %", "100 %"), at_gb(LICENCE)]
    assert not any(event.reason for event in execute_story(build_scenario(steps)) if isinstance(event, EntryExecuted))
    assert not map_violations(steps)


def test_an_expectation_of_that_name_does_not_replace_the_invariant():
    _, verdict = run_story([SALE], f"expect: [{{id: {NAME}, always: one-owner}}]\n")
    assert verdict.built_in
