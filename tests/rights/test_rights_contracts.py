"""A contract takes effect once. The stories run on bare registers; a refused step names its reason after an arrow."""

from datetime import date

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import EntryExecuted
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters
from ipchain.simulator.runner import run

OFFICES = ("EM", "GB", "JP", "US")
HEAD = """\
ipchain: 1
title: Contracts
offices: [EM, GB, JP, US]
parties: [ann, bob, cy, lea, bank]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, words: NOVA, nice_classes: [9, 25]}
  - extend: {right: nova, at_office: EM, to: [GB, JP, US], route: direct}
  - jump: 1 year
"""
QUARTER = "from: ann, to: bob, share: 25 %"
DATED = "signed: 2026-12-01"
LICENCE = "from: ann, to: lea, territory: [EM, GB], royalty: {amount: 1000 USD, every: 1 year}"
PAYMENT = "for: royalty, amount: 300 USD"
PLEDGE = "from: ann, to: bank"


def step(verb, office, *details):
    return f"{verb}: {{{', '.join(('right: nova', f'at_office: {office}', *details))}}}"


def load(steps, tail=""):
    lines = (f"  - {{id: s{number}, {text.partition(' => ')[0]}}}\n" for number, text in enumerate(steps, 1))
    scenario, problems = parse(HEAD + "".join(lines) + tail, "story")
    assert scenario is not None, problems
    return scenario


class Story(StandaloneRegisters):
    """Executes the steps, which get the ids s1, s2 and so on, and checks the reason of each."""

    def __init__(self, *steps, tail=""):
        scenario = load(steps, tail)
        super().__init__(scenario, OFFICES)
        for scenario_step in scenario.steps:
            self.execute_step(scenario_step)
        refusals = {receipt.reference: receipt.reason for _, receipt in self.executed_entries if receipt.reason}
        reasons = {f"s{number}": text.partition(" => ")[2] for number, text in enumerate(steps, 1) if " => " in text}
        assert refusals == reasons

    def find_owners(self, office="", right="nova"):
        view = self.registers.build_view(right, self.today)
        owners = dict(view.owners_in_law)[office] if office else view.owners
        return {party: numerator / denominator for party, numerator, denominator in owners}

    def list_debts(self):
        accounts = (self.registers.list_accounts("nova", office, self.today) for office in OFFICES)
        return [amount for group in accounts for account in group for _, amount in account.owed]

    def find_effect(self, reference, office):
        (view,) = (view for view in self.registers.list_effects(office, self.today) if view.reference == reference)
        return view.effect.has_effect, view.effect.since


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("first", "second", "share"),
    [
        ("contract: x", "contract: x", 0.25),
        (DATED, DATED, 0.25),
        (f"contract: x, {DATED}", DATED, 0.25),
        ("documents: [deed]", "documents: [deed]", 0.5),
        (DATED, "signed: 2026-12-02", 0.5),
        (f"contract: x, {DATED}", f"contract: y, {DATED}", 0.5),
    ],
)
def test_two_assignments_are_one_contract_by_their_name_or_their_date(first, second, share):
    story = Story(step("assign", "EM", QUARTER, first), step("assign", "GB", QUARTER, second))
    assert story.find_owners()["bob"] == share


def test_a_further_request_records_only_its_own_assignment_from_its_own_day():
    first = (QUARTER, "contract: x")
    second = ("from: ann, to: cy, share: 50 %, consent: [bob]", "contract: y")
    steps = (step("assign", "EM", *first), step("assign", "EM", *second), "jump: 1 month", step("assign", "JP", *first))
    story = Story(*steps)
    assert story.find_owners("JP") == {"ann": 0.75, "bob": 0.25}
    assert story.find_effect("s1", "JP") == story.find_effect("s4", "JP") == ("yes", date(2027, 2, 1))
    assert story.find_effect("s2", "JP") == ("no", None)

    story = Story(*steps, step("assign", "JP", *second), step("record", "JP") + " => nothing-to-record")
    assert story.find_owners("JP") == {"ann": 0.25, "bob": 0.25, "cy": 0.5}


def test_a_request_is_repeated_only_where_it_is_recorded_and_a_refused_one_can_be_filed_again():
    sale_terms = (QUARTER, "contract: x", DATED)
    story = Story(
        step("assign", "EM", *sale_terms),
        step("assign", "EM", *sale_terms) + " => already-recorded",
        step("freeze", "GB"),
        step("assign", "GB", *sale_terms) + " => frozen",
        step("unfreeze", "GB"),
        step("assign", "GB", *sale_terms),
        step("record", "JP"),
        step("assign", "JP", *sale_terms) + " => already-recorded",
        step("assign", "US", "from: ann, to: bob, contract: x") + " => contract-differs",
        step("assign", "US", QUARTER, "contract: x, signed: 2026-12-02") + " => contract-differs",
        step("pledge", "US", PLEDGE, "contract: x") + " => contract-differs",
    )
    assert story.find_owners() == {"ann": 0.75, "bob": 0.25}


@pytest.mark.parametrize(
    ("identity", "sale_back", "owner"),
    [
        ("contract: x", DATED, "ann"),
        (DATED, "signed: 2026-12-02", "ann"),
        (DATED, DATED, "bob"),
    ],
)
def test_only_a_sale_back_on_the_day_of_signing_separates_two_unnamed_sales(identity, sale_back, owner):
    story = Story(
        step("assign", "EM", "from: ann, to: bob", identity),
        step("assign", "EM", "from: bob, to: cy", sale_back),
        step("assign", "EM", "from: cy, to: ann", sale_back),
        step("assign", "GB", "from: ann, to: bob", identity),
    )
    assert story.find_owners() == {owner: 1}


@pytest.mark.sampled(7)
@pytest.mark.parametrize("identity", ["contract: x", DATED])
@pytest.mark.parametrize("scope", ["part_of: [25]", "territory: [GB, JP]", "part_of: [25], territory: [GB, JP]"])
def test_a_sale_divides_the_right_once(scope, identity):
    story = Story(*(step("assign", office, QUARTER, scope, identity) for office in ("GB", "JP")))
    assert story.registers.list_right_ids() == ("nova", "nova/2")
    assert story.find_owners("JP", "nova/2") == {"ann": 0.75, "bob": 0.25}


def test_an_office_outside_the_territory_records_nothing():
    sale_terms = (QUARTER, "territory: [GB]", "contract: x")
    Story(step("assign", "GB", *sale_terms), step("assign", "US", *sale_terms) + " => office-not-concerned")


def test_a_rival_claim_passes_its_share_once():
    claim = ("from: ann, to: cy, share: 25 %", DATED)
    story = Story(
        step("assign", "US", "from: ann, to: bob"),
        step("assign", "US", *claim) + " => not-owner",
        step("assign", "US", *claim) + " => not-owner",
    )
    assert story.find_owners("US") == {"bob": 0.75, "cy": 0.25}


@pytest.mark.parametrize(
    ("first", "office", "second", "debts"),
    [
        ("exclusive: no", "GB", "exclusive: no", [1000]),
        (DATED, "GB", "exclusive: no", [1000]),
        ("term: 2 years", "GB", "term: 24 months", [1000]),
        (DATED, "GB", "signed: 2026-12-02", [1000, 1000]),
        ("exclusive: no", "EM", "exclusive: no", [1000, 1000]),
    ],
)
def test_an_equal_licence_at_another_office_has_no_royalty_of_its_own(first, office, second, debts):
    story = Story(step("license", "EM", LICENCE, first), step("license", office, LICENCE, second), "jump: 13 months")
    assert story.list_debts() == debts


def test_a_late_recordal_keeps_the_term_and_binds_third_parties_from_its_own_day():
    steps = (step("license", "EM", LICENCE, "term: 2 years"), "jump: 1 year")
    steps += (step("license", "GB", LICENCE, "term: 2 years"),)
    assert Story(*steps).find_effect("s1", "GB") == ("yes", date(2028, 1, 1))
    assert Story(*steps, "jump: 13 months").find_effect("s3", "GB")[0] == "no"


def test_a_prolongation_is_a_new_contract_at_both_offices():
    both = [step("license", office, LICENCE, "term: 2 years") for office in ("EM", "GB")]
    story = Story(*both, both[1] + " => already-recorded", "jump: 23 months", *both, "jump: 1 year")
    assert story.list_debts() == [2000, 1000]


def test_a_royalty_is_paid_and_stopped_at_any_recording_office_and_a_payment_counts_once():
    story = Story(
        step("license", "EM", LICENCE),
        step("license", "GB", LICENCE),
        "jump: 1 year",
        step("pay", "GB", PAYMENT, "contract: first"),
        step("pay", "EM", PAYMENT, "contract: first") + " => already-recorded",
        step("pay", "EM", PAYMENT),
        step("end-licence", "GB", "licensee: lea"),
        "jump: 1 year",
    )
    assert story.list_debts() == [400]


@pytest.mark.parametrize(
    ("verb", "terms", "end"),
    [
        ("license", LICENCE, step("end-licence", "EM", "licensee: lea")),
        ("pledge", PLEDGE, step("discharge", "EM", "by: bank")),
    ],
)
def test_an_ended_contract_is_not_revived_but_can_be_concluded_anew(verb, terms, end):
    first = step(verb, "EM", terms, "contract: x")
    Story(first, end, step(verb, "GB", terms, "contract: x") + " => contract-ended", step(verb, "GB", terms))


def test_a_late_recordal_does_not_license_a_new_filing():
    Story(
        step("license", "EM", LICENCE, "contract: x"),
        step("surrender", "GB", "consent: [lea]"),
        step("extend", "EM", "to: [GB], route: direct"),
        step("license", "GB", LICENCE, "contract: x") + " => territory-outside-right",
        step("license", "GB", LICENCE),
    )


def test_an_office_records_a_former_owners_licence_until_it_has_recorded_the_sale():
    steps = (step("license", "EM", LICENCE), step("assign", "EM", "from: ann, to: bob"))
    assert Story(*steps, step("license", "GB", LICENCE)).find_owners() == {"bob": 1}
    Story(*steps, step("record", "GB"), step("license", "GB", LICENCE) + " => not-owner")


@pytest.mark.parametrize("recordal", ["forwarded", "each-office"])
def test_the_end_follows_the_licence_and_leaves_another_contract_alone(recordal):
    story = Story(
        step("license", "EM", LICENCE),
        step("license", "GB", "from: ann, to: lea, territory: [GB], part_of: [9]"),
        "jump: 1 year",
        step("end-licence", "EM", "licensee: lea"),
        tail=f"recordal: {recordal}\n",
    )
    assert [story.find_effect(reference, "GB")[0] for reference in ("s1", "s1-at-GB", "s2")] == ["no", "no", "yes"]


def test_an_end_that_the_file_writes_at_both_offices_is_not_forwarded():
    ends = (step("end-licence", office, "licensee: lea") for office in ("EM", "GB"))
    Story(step("license", "EM", LICENCE), *ends, tail="recordal: forwarded\n")


STORM = "faults: [{at: 10 s, for: 10 s, retry_storm: {office: EM, every: 2 s, elsewhere: yes}}]\n"
EXCLUSIVE = "from: ann, territory: [EM, GB], exclusive: yes"
CLASS_SALE = step("assign", "EM", "from: ann, to: bob, part_of: [25]")
WIDE_LICENCE = LICENCE.replace("[EM, GB]", "[EM, GB, US]")
RUNS = {
    "recorded-after-another-territory-was-refiled": (
        [
            step("license", "EM", WIDE_LICENCE),
            "jump: 1 year",
            step("surrender", "US", "consent: [lea]"),
            step("extend", "EM", "to: [US], route: direct"),
            step("license", "GB", WIDE_LICENCE),
            "jump: 1 year",
        ],
        "expect: [owed: {by: lea, to: ann, exactly: 2000 USD}, legal_effect: {of: s5, in: [GB], not_in: [US]}]",
    ),
    "recorded-after-another-division-was-discharged": (
        [
            step("pledge", "EM", PLEDGE, "contract: x"),
            step("assign", "EM", "from: ann, to: bob, part_of: [25], consent: [bank]"),
            step("discharge", "EM", "by: bank, part_of: [25]"),
            step("pledge", "GB", PLEDGE, "contract: x"),
        ],
        "expect: [outcome: {step: s4, is: committed}]",
    ),
    "named-discharge-in-a-division": (
        [
            CLASS_SALE,
            step("pledge", "EM", PLEDGE, "contract: x"),
            step("pledge", "EM", "from: bob, to: bank, part_of: [25], contract: y"),
            step("discharge", "EM", "by: bank, contract: y"),
            step("discharge", "EM", "by: bank, contract: y"),
        ],
        "expect: [legal_effect: {of: s3, not_in: [EM]}, legal_effect: {of: s2, in: [EM]}]",
    ),
    "royalty-of-a-division-paid-abroad": (
        [
            *(step("license", office, LICENCE, "part_of: [25]") for office in ("EM", "GB")),
            CLASS_SALE,
            "jump: 1 year",
            step("pay", "GB", PAYMENT),
        ],
        "expect: [owed: {by: lea, to: ann, exactly: 700 USD}]",
    ),
    "forwarded-sale-of-a-division": (
        [
            CLASS_SALE,
            "jump: 1 month",
            step("freeze", "JP"),
            step("assign", "EM", "from: bob, to: cy, part_of: [25]"),
        ],
        "recordal: forwarded\nexpect: [legal_effect: {of: s4, in: [JP]}]",
    ),
    "copy-overtakes-at-a-split-office": (
        [step("assign", "GB", QUARTER, "territory: [GB]"), "at: 12 s, " + step("assign", "EM", QUARTER)],
        (
            "faults:\n"
            "  - {at: 11 s, for: 20 s, partition: [[EM], [GB, JP, US]]}\n"
            "  - {at: 12 s, for: 10 s, retry_storm: {office: EM, every: 2 s, elsewhere: yes}}\n"
            "expect: [outcome: {step: s2, is: committed}]"
        ),
    ),
    "named-licence-at-a-stopped-office": (
        [
            "at: 12 s, " + step("license", "GB", LICENCE, "contract: x"),
            "at: 15 s, jump: 2 days",
            "at: 40 s, jump: 363 days",
        ],
        (
            "dated_by: receipt\nfaults: [{at: 11 s, for: 10 s, crash: GB}]\n"
            "expect: [owed: {by: lea, to: ann, exactly: 1000 USD}]"
        ),
    ),
    "retried-share": (
        [
            "at: 12 s, " + step("assign", "EM", QUARTER),
            "at: 30 s, " + step("assign", "EM", "from: ann, to: cy, share: 75 %, consent: [bob]"),
        ],
        STORM + "expect: [outcome: {step: s2, is: committed}]",
    ),
    "retried-sale-back": (
        [step("assign", "EM", "from: ann, to: bob"), step("assign", "GB", "from: bob, to: ann")],
        STORM + "expect: [at_end: {right: nova, owner: ann}]",
    ),
    "retried-surrender": (
        [step("license", "EM", LICENCE), step("surrender", "EM", "consent: [lea]"), "at: 30 s, jump: 1 year"],
        STORM + "expect: [owed: {by: lea, to: ann, exactly: 1000 USD}]",
    ),
    "royalty-twice": (
        [*(step("license", office, LICENCE, "signed: 2027-01-01") for office in ("EM", "GB")), "jump: 13 months"],
        "expect: [owed: {by: lea, to: ann, exactly: 1000 USD}]",
    ),
    "ended-at-one-office": (
        [
            step("license", "EM", EXCLUSIVE, "to: lea"),
            "jump: 1 year",
            step("end-licence", "EM", "licensee: lea"),
            "jump: 1 month",
            step("license", "EM", EXCLUSIVE, "to: bob"),
        ],
        "recordal: forwarded\nexpect: [legal_effect: {of: s5, in: [EM, GB]}]",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", RUNS)
def test_a_whole_run_gives_the_contract_one_effect(name):
    result = run(load(*RUNS[name]), measured=False)
    findings = {verdict.id: verdict.finding for verdict in result.verdicts}
    assert [verdict.observed for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    assert findings[result.scenario.expect[0].id] is Finding.HOLDS


@pytest.mark.slow
def test_a_resubmitted_licence_of_a_national_mark_does_not_reach_the_regional_one():
    licence = step("license", "DE", "from: ann, to: lea, territory: [DE]")
    storm = STORM.replace("EM", "DE").replace("at: 10 s", "at: 20 s")
    scenario, _ = parse(f"{HEAD.replace('US', 'DE')}  - {licence}\n{storm}", "story")
    result = run(scenario, measured=False)
    reasons = {event.signer: event.reason for _, event in result.trace.only(EntryExecuted) if event.verb == "license"}
    assert (reasons["DE"], reasons["EM"]) == ("", "office-not-concerned")
    assert [verdict.observed for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
