"""The four metrics of outcomes have the values that follow from a scenario's steps and from the law.

The scenarios and their derivations are in `outcome_calibrations`.
"""

from collections import Counter
from fractions import Fraction

import pytest

import ipchain
from ipchain.analysis.metrics import (
    achieved_effects,
    law_at_end,
    outcomes,
    refusals,
    step_effects,
    targets,
    transactions,
)
from ipchain.analysis.metrics.final_ledger import FinalLedger
from ipchain.foundation.trace import Requested
from ipchain.report.answers.replies import reply_to
from ipchain.rights.legal_effects import rival_licences, scope_of_effects
from ipchain.scenario.sections.metric_words import OUTCOME_METRICS
from ipchain.scenario.sections.questions import Question
from ipchain.simulator import runner
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.metrics.outcome_calibrations import CASES, FILES, HUB, LEDGERS, NO, UNKNOWN, Expected, write
from tests.support.mutants.mutant import edited
from tests.support.report.stored_runs import read_stored_facts

pytestmark = pytest.mark.slow


def run(text):
    return ipchain.run(ipchain.load_text(text, files=FILES))


def compute_mean(values):
    return Fraction(sum(values), len(values))


def compute_expected_values(expected_transactions):
    """Compute each metric's default statistic: overall, by verb, and except for requests by office."""
    samples = {name: {} for name in OUTCOME_METRICS}

    def add(name, keys, value):
        for key in keys:
            samples[name].setdefault(key, []).append(value)

    for verb, request_count, own_targets in expected_transactions:
        add("holder_requests", ("all", verb), request_count)
        for office, result in own_targets:
            keys = ("all", verb, office)
            add("effective_share", keys, result not in {NO, UNKNOWN})
            add("unknown_effect_share", keys, result == UNKNOWN)
            if result not in {NO, UNKNOWN}:
                add("days_to_effect", keys, result)
                add("days_to_effect_or_notice", keys, result)  # no case assumes notice

    for key, are_unknown in samples["unknown_effect_share"].items():
        if all(are_unknown):
            del samples["effective_share"][key]

    statistics = {"days_to_effect": max, "days_to_effect_or_notice": max, "holder_requests": sum}
    return {
        name: {key: statistics.get(name, compute_mean)(values) for key, values in samples[name].items()}
        for name in OUTCOME_METRICS
    }


def read_values(result):
    """Read the same from a run. A metric that is not measured has no values."""
    return {
        measurement.name: {} if measurement.value is None else {"all": measurement.value, **measurement.detail}
        for measurement in result.measurements
        if measurement.name in OUTCOME_METRICS
    }


def read_statistics(result, name):
    return next(dict(measurement.stats) for measurement in result.measurements if measurement.name == name)


def is_calibrated(name):
    case = CASES[name]
    return read_values(run(case.text)) == compute_expected_values(case.transactions)


def test_the_other_statistics_of_days_and_requests():
    result = run(CASES["effective in all five"].text)

    # Four filings and EM have 0 days, the recordals 2, 4, 10 and 30. There are four and five requests.
    assert read_statistics(result, "days_to_effect") == {"max": 30, "median": 0, "mean": Fraction(46, 9)}
    assert read_statistics(result, "holder_requests") == {"total": 9, "mean": Fraction(9, 2), "max": 5}


def test_a_recordal_counts_as_a_request_of_the_sale_that_it_records():
    """The totals cannot show this."""
    result = run(CASES["a recordal after a resale serves the resale, and cures both"].text)

    assert read_statistics(result, "holder_requests") == {"total": 4, "mean": Fraction(4, 3), "max": 2}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("name", "true_limit", "false_limit"),
    [
        ("effective in one of five", "effective_share, of: assign, exactly: 20 %", "effective_share, exactly: 20 %"),
        (
            "effective in one of five",
            "effective_share, of: assign, at_office: JP, exactly: 0 %",
            "effective_share, of: extend, at_office: JP, exactly: 0 %",
        ),
        (
            "an office without law",
            "unknown_effect_share, of: assign, at_office: QA, exactly: 100 %",
            "unknown_effect_share, of: assign, at_office: JP, exactly: 100 %",
        ),
        (
            "effective in all five",
            "days_to_effect, of: assign, at_office: KR, exactly: 10",
            "days_to_effect, of: assign, exactly: 10",
        ),
        ("effective in all five", "holder_requests, of: assign, exactly: 5", "holder_requests, exactly: 5"),
    ],
)
def test_a_limit_selects_by_verb_and_by_target(name, true_limit, false_limit):
    limits = f"expect: [{{id: a, limit: {{metric: {true_limit}}}}}, {{id: b, limit: {{metric: {false_limit}}}}}]"

    findings = {verdict.id: verdict.finding.name for verdict in run(CASES[name].text + limits).verdicts}

    assert (findings["a"], findings["b"]) == ("HOLDS", "DOES_NOT_HOLD")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("name", "standing", "owner"),
    [
        ("a rival splits off a territory first", "not_in", "cat"),
        ("a rival with notice splits off a territory first", "in", "ben"),
    ],
)
def test_the_effect_and_the_owner_of_a_part_that_was_split_off_agree(name, standing, owner):
    expectation = f"expect: [{{legal_effect: {{of: sale, {standing}: [EM]}}}}]\n"
    result = runner.run(ipchain.load_text(CASES[name].text + expectation).value)

    reply = reply_to(RunFacts(result), Question("owner", right="nova/2", at_office="EM"))
    assert result.ok
    assert reply.value["nova/2"]["in_law"] == {"EM": {owner: "1/1"}}


# ---- generated load ------------------------------------------------------------------------------

LOAD = """
load:
  - register: {kind: trade-mark}
    rate: 8 / s
    model: evenly-spaced
    at_offices: [EM]
    until: 10 s
    mix: {register: 2, extend: 2, assign: 2, license: 1}
    to: [JP]
"""


def count_generated_transactions(result):
    """Count the extensions, and the sales of rights that were extended before."""
    parts = result.parts.values() or (result,)
    counts = Counter()
    extended_rights = set()
    for _, request in (record for part in parts for record in part.trace.only(Requested)):
        if request.verb == "extend":
            extended_rights.add(request.right)
        counts[request.verb] += request.right in extended_rights
    return counts["extend"], counts["assign"]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("top", [HUB + "duration: 20 s", LEDGERS], ids=["one ledger", "two ledgers"])
def test_generated_sales_are_effective_only_at_home_and_generated_licences_are_domestic(top):
    result = run(write(offices="EM, US, JP, KR", top=top + LOAD).removesuffix("steps:\n"))

    extension_count, sale_count = count_generated_transactions(result)
    assert min(extension_count, sale_count) > 0
    assert read_values(result) == compute_expected_values(
        [Expected("extend", 1, [("JP", 0)])] * extension_count
        + [Expected("assign", 1, [("EM", 0), ("JP", NO)])] * sale_count
    )


def test_generated_extensions_on_a_dead_network_are_ineffective():
    top = "consensus: {model: hub, first_leader: US}\nduration: 20 s\nfaults: [{at: 0 s, crash: US}]"
    result = run(write(offices="EM, US, JP", top=top + LOAD).removesuffix("steps:\n"))

    extension_count, _ = count_generated_transactions(result)
    values = read_values(result)
    assert values["holder_requests"]["extend"] == extension_count > 0
    assert (values["effective_share"]["all"], values["unknown_effect_share"]["all"]) == (0, 0)


# ---- planted bugs --------------------------------------------------------------------------------

Judge = targets.RequestJudge

BUGS = {
    "a dealing needs no recordal": (
        "effective in one of five",
        edited(
            targets._read_effect,
            'if is_unknown else "ineffective", began_on',
            'if is_unknown else "effective", began_on, began_on',
        ),
    ),
    "unknown law is ineffective": (
        "an office without law",
        edited(targets._read_effect, '{"unknown", "contested"}', '{"contested"}'),
    ),
    "a pending filing is ineffective": (
        "a European patent application",
        edited(law_at_end.is_effective, '"not-registered-yet"', '""'),
    ),
    "days count from the request": (
        "days count from the contract",
        edited(targets._count_days, "(signed_on or began_on)", "attempt.request.requested_on"),
    ),
    "days end at the entry": (
        "a recordal that counts from the request",
        edited(targets._read_effect, "else effect.since", "else effect.ordered_on or effect.since"),
    ),
    "a later request delays what the contract alone does": (
        "requests for the same licence are one transaction",
        edited(targets._count_days, "if attempt.counts_from_contract:", "if False:"),
    ),
    "the end of the run decides": (
        "a later expiry",
        edited(achieved_effects._may_hide_an_effect, "in _REASONS_AFTER_AN_END", "in ()"),
    ),
    "a new filing replaces the first": (
        "a new filing after a surrender",
        edited(achieved_effects._replay_effects, "new_effects | effects", "effects | new_effects"),
    ),
    "an ended licence has no rival": (
        "a licence that was outranked until both expired",
        edited(rival_licences._list_running, "or includes_ended", ""),
    ),
    "an overtaken request is rightly refused": (
        "a sale that a freeze has overtaken keeps its targets",
        edited(refusals.RefusalJudge.is_rightly_refused, "not self._is_out_of_order(request)", "True"),
    ),
    "a lost priority is effective": (
        "a lost priority is ineffective",
        edited(Judge._judge_priority_filing, "right.basis.failure_reason", "False"),
    ),
    "uncommitted requests lose their targets": (
        "an uncommitted sale keeps its targets",
        edited(Judge._list_intended_offices, "self._list_offices_of_right(request)", "()"),
    ),
    "other ledgers have no targets": (
        "a sale that has not reached the other ledger",
        edited(Judge._list_offices_on_other_ledgers, "not in own_ledger", "in own_ledger"),
    ),
    "a stranger's sale is measured": (
        "a stranger's sale is not measured",
        edited(outcomes._lacks_title, "not in LACK_OF_TITLE:", "not in ():"),
    ),
    "a domestic sale is measured": (
        "a domestic sale is not measured",
        edited(outcomes._is_cross_office, "len(offices) > 1", "True"),
    ),
    "forwarded requests count": (
        "forwarded requests are not the holder's",
        edited(outcomes.Outcomes._count_requests, '== "forwarded"', '== ""'),
    ),
    "recordals are no requests": (
        "effective in all five",
        edited(transactions._can_record, "return covers_office", "return False"),
    ),
    "a recognition has no effect": (
        "a licence that another ledger has recognised",
        edited(step_effects._apply_recognitions, "in recognitions:", "in ():"),
    ),
    "lost entries count": (
        "entries that every office has lost are ineffective",
        edited(FinalLedger.__init__, "not self._chain.issuperset(self._blocks.parents)", "False"),
    ),
    "a fork goes unnoticed": (
        "nothing is effective on a forked ledger",
        edited(law_at_end._find_flaws, "if ledger.is_forked:", "if False:"),
    ),
    "an absence hides nothing": (
        "the register of an expelled office",
        edited(scope_of_effects.limit_effect_by_absences, "if limit is None:", "if True:"),
    ),
}


CASES_IN_CI = {name for name, _ in BUGS.values()} | {
    "the register of an expelled office",
    "a refounded ledger keeps the earlier entries",
    "a later surrender on another ledger",
    "nothing is effective on a forked ledger",
    "the sale of an imported right",
    "a territory is split off a right whose sale is never entered",
    "a Hague declaration",
}
"""A planted bug shows something only if its case passes without it."""


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in CASES_IN_CI else pytest.mark.broad) for name in CASES]
)
def test_the_metrics_have_the_values_that_follow_from_the_law(name):
    case = CASES[name]
    assert read_values(run(case.text)) == compute_expected_values(case.transactions)


@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_fails_its_calibration(monkeypatch, bug):
    name, plant = BUGS[bug]
    plant(monkeypatch)

    assert not is_calibrated(name)


def test_a_stored_licence_without_the_identity_of_its_contract_takes_the_effect_of_its_repetition(
    monkeypatch, tmp_path
):
    def read_transactions():
        return read_stored_facts("forwarded-2027-04", tmp_path).result.interoperability.outcomes.transactions

    transactions = read_transactions()
    edited(step_effects.merge_step_effects, "(effects_by_step, scenario.steps)", "(effects_by_step, ())")(monkeypatch)

    assert read_transactions() != transactions


def test_a_new_filing_does_not_hide_the_part_that_was_live_at_the_contract():
    result = run("""
ipchain: 1
title: A mark is filed again in Germany after its sale
offices: [GB, DE]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann}}
  - {at: 2026-02-13, extend: {right: nova, at_office: GB, to: [DE], route: direct}}
  - {at: 2028-03-01, surrender: {right: nova, at_office: DE, by: Ann}}
  - {at: 2028-04-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob, signed: 2028-02-01}}
  - {at: 2028-09-03, extend: {right: nova, at_office: GB, to: [DE], route: direct}}
""")

    assert read_values(result)["effective_share"].get("assign") == Fraction(1, 2)


def read_refusals_and_targets(text, verb):
    """Run a scenario. Return the reasons of its refusals, and the result of a verb at each target."""
    result = runner.run(ipchain.load_text(text).value)
    reasons = {step.reason for step in RunFacts(result).requests.step_results.values() if step.reason}
    own_targets = result.interoperability.outcomes.list_targets(verb, None)
    return reasons, sorted((target.office, target.result) for target in own_targets)


def test_a_strangers_sale_has_no_targets_although_another_office_refuses_it_as_frozen():
    text = """
ipchain: 1
title: A stranger sells a mark that is frozen in Japan
offices: [EM, JP]
parties: [Ann, Bob, Cy]
registers: separate
recordal: each-office
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {extend: {right: nova, at_office: EM, to: [JP], route: direct}}
  - {at: 2027-03-01, freeze: {right: nova, at_office: JP}}
  - {at: 2027-04-01, assign: {right: nova, at_office: EM, from: Cy, to: Bob}}
"""

    assert read_refusals_and_targets(text, "assign") == ({"not-owner", "frozen"}, [])


def test_a_licence_of_a_division_keeps_its_targets_if_a_sale_of_its_territory_has_overtaken_it():
    text = """
ipchain: 1
title: Bob licenses his class for two countries, and sells one of them before the recordal
offices: [EM, JP]
parties: [Ann, Bob, Cy]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, nice_classes: [9, 25]}}
  - {extend: {right: nova, at_office: EM, to: [JP], route: direct}}
  - {at: 2027-02-01, assign: {right: nova, at_office: EM, from: Ann, to: Bob, part_of: [25]}}
  - {at: 2027-04-01, assign: {right: nova/2, at_office: JP, from: Bob, to: Ann, territory: [JP]}}
  - at: 2027-05-01
    license: {right: nova/2, at_office: EM, from: Bob, to: Cy, territory: [EM, JP], signed: 2027-03-01}
"""

    assert read_refusals_and_targets(text, "license") == ({"territory-outside-right"}, [("EM", NO), ("JP", NO)])


def test_a_licence_that_has_found_its_division_stays_effective_after_its_end():
    text = """
ipchain: 1
title: Bob licenses the class that he has bought, under the name of the whole mark
offices: [GB, DE]
parties: [Ann, Bob, Cy]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}}
  - {extend: {right: nova, at_office: GB, to: [DE], route: direct}}
  - {at: 2027-02-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob, part_of: [25]}}
  - {at: 2027-03-01, license: {right: nova, at_office: GB, from: Bob, to: Cy, territory: [GB, DE], part_of: [25]}}
  - {at: 2027-04-01, end-licence: {right: nova/2, at_office: GB, licensee: Cy}}
"""

    assert read_refusals_and_targets(text, "license") == (set(), [("DE", "effective"), ("GB", "effective")])


def test_a_former_owner_whose_purchase_wipo_has_recorded_is_a_stranger_at_a_designated_office():
    text = """
ipchain: 1
title: Bob licenses a mark that he has sold on
offices: [GB, JP, CN, IB]
parties: [Ann, Bob, Cy]
registers: separate
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann}}
  - {extend: {right: nova, at_office: GB, to: [JP, CN], route: madrid}}
  - {at: 2027-09-01, assign: {right: nova, at_office: IB, from: Ann, to: Bob}}
  - {at: 2027-10-01, assign: {right: nova, at_office: IB, from: Bob, to: Cy}}
  - {at: 2027-11-01, license: {right: nova, at_office: CN, from: Bob, to: Ann, territory: [JP, CN]}}
"""

    assert read_refusals_and_targets(text, "license") == ({"not-owner"}, [])
