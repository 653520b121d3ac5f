"""A contract takes effect once also beside linked ledgers, forwarded requests and notice."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.committed_blocks import CommittedBlocks
from ipchain.analysis.metrics.title_changes import find_changes
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

QUARTER = "from: ann, to: bob, share: 25 %"
REST = "from: ann, to: cy, share: 75 %, consent: [bob]"
LICENCE = "from: ann, to: lea, territory: [EM, NO], royalty: {amount: 1000 USD, every: 1 year}"
STORM = "faults: [{at: 27 s, for: 2 s, retry_storm: {office: EM, every: 2 s, elsewhere: yes}}]"
LEDGERS = "ledgers: {west: {offices: [EM], consensus: hub}, north: {offices: [NO], consensus: hub}}"


def step(verb, office, *details, expect="committed"):
    return f"{verb}: {{{', '.join(('right: nova', f'at_office: {office}', *details))}}}, expect: {expect}"


def run_story(*steps, settings=(), expect=()):
    """Run the steps, with the ids s1, s2 and so on, from 20 s on and 5 s apart. Every expectation must hold."""
    lines = [
        "ipchain: 1\ntitle: Contracts\noffices: [EM, NO]\nparties: [ann, bob, cy, lea]\nduration: 1 min",
        *settings,
        f"expect: [{', '.join(expect)}]" if expect else "",
        "steps:",
        "- register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9, 25]}",
        "- extend: {right: nova, at_office: EM, to: [NO], route: direct}",
        "- {at: 15 s, jump: 1 year}",
        *(f"- {{id: s{number}, at: {15 + 5 * number} s, {text}}}" for number, text in enumerate(steps, 1)),
    ]
    scenario, problems = parse("\n".join(lines), "story")
    assert scenario is not None, [problem.message for problem in problems]

    result = run(scenario, measured=False)
    findings = {verdict.id: verdict.finding for verdict in result.verdicts}
    assert [verdict.observed for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    assert {findings[expectation.id] for expectation in scenario.expect} == {Finding.HOLDS}
    return result


def test_a_storm_repeats_no_sale():
    sale = step("assign", "EM", QUARTER)
    run_story(sale, sale, step("assign", "EM", REST.replace("75", "50")), settings=[STORM])


def test_the_end_of_a_licence_is_forwarded():
    run_story(
        step("license", "EM", LICENCE),
        step("end-licence", "EM", "licensee: lea"),
        settings=["recordal: forwarded"],
        expect=["legal_effect: {of: s1, not_in: [NO]}"],
    )


def test_a_moved_title_brings_its_contracts_over_a_link_that_does_not_share_titles():
    run_story(
        step("assign", "EM", QUARTER, "contract: x"),
        "move: {right: nova, at_office: EM, to_office: NO}",
        step("assign", "NO", QUARTER, "contract: x"),
        step("assign", "NO", REST),
        settings=[LEDGERS, "links: [{id: bridge, between: [west, north], shares: [parts]}]"],
    )


def test_a_link_that_shares_licences_shares_their_identity():
    run_story(
        step("license", "EM", LICENCE, "contract: x"),
        step("license", "NO", LICENCE.replace("1000", "2000"), "contract: x", expect="refused"),
        settings=[LEDGERS, "links: [{id: bridge, between: [west, north], shares: [parts, licences]}]"],
    )


def test_a_forwarded_recordal_is_repeated_where_the_sale_is_recorded():
    run_story(
        step("assign", "EM", QUARTER, "contract: x"),
        settings=[
            "recordal: forwarded",
            STORM.replace("27 s", "20001 ms"),
        ],
        expect=["outcome: {step: s1-at-NO, is: repeated}"],
    )


def test_the_holder_ends_a_licence_at_each_office_although_the_first_has_refused_it():
    run_story(
        step("freeze", "EM"),
        step("license", "EM", LICENCE, expect="refused"),
        step("license", "NO", "from: ann, to: lea, territory: [NO]"),
        step("end-licence", "EM", "licensee: lea", expect="refused"),
        settings=["recordal: each-office"],
        expect=["legal_effect: {of: s2-at-NO, not_in: [NO]}", "legal_effect: {of: s3, in: [NO]}"],
    )


def test_each_of_two_equal_licences_can_be_recorded_abroad():
    run_story(
        *(step("license", office, LICENCE) for office in ("EM", "EM", "NO", "NO")),
        step("license", "NO", LICENCE, expect="repeated"),
        "jump: 13 months",
        expect=["owed: {by: lea, to: ann, exactly: 2000 USD}"],
    )


def test_the_first_step_of_a_pledge_has_the_effect_of_each_recordal():
    pledges = (step("pledge", office, "from: ann, to: bob") for office in ("EM", "NO"))
    run_story(*pledges, expect=["legal_effect: {of: s1, in: [EM, NO]}"])


@pytest.mark.parametrize("known_step", ["s1", "s4"])
def test_notice_of_a_pledge_may_name_any_of_its_recordals(known_step):
    run_story(
        step("pledge", "EM", "from: ann, to: bob, signed: 2026-12-01"),
        step("pledge", "NO", f"from: ann, to: cy, notice_of: {known_step}"),
        "jump: 1 month",
        step("pledge", "NO", "from: ann, to: bob, signed: 2026-12-01"),
        expect=["at_end: {right: nova, at_offices: [NO], pledgees: [bob, cy]}"],
    )


@pytest.mark.parametrize("scope", ["share: 25 %", "part_of: [25]"])
def test_a_further_recordal_is_no_change_of_owner(scope):
    sales = (step("assign", office, "from: ann, to: bob, contract: x", scope) for office in ("EM", "NO"))
    records = run_story(*sales).trace.records

    assert sum(map(len, find_changes(records, CommittedBlocks(records)).values())) == 1


def test_an_end_is_forwarded_when_it_is_filed_again_after_a_refusal():
    run_story(
        step("license", "EM", LICENCE),
        step("end-licence", "EM", "licensee: lea", "part_of: [25]", expect="refused"),
        step("assign", "EM", "from: ann, to: bob, part_of: [25]"),
        step("end-licence", "EM", "licensee: lea", "part_of: [25]"),
        settings=["recordal: forwarded"],
        expect=["outcome: {step: s4-at-NO, is: committed}"],
    )


def test_an_office_records_an_earlier_licence_after_its_part_was_sold():
    run_story(
        step("license", "EM", LICENCE),
        step("assign", "EM", "from: ann, to: bob, territory: [NO]"),
        step("license", "NO", LICENCE),
        "jump: 13 months",
        expect=["owed: {by: lea, to: ann, exactly: 1000 USD}"],
    )
