"""What survives an office's outage: the date of a request does, and a deposit on a lost store does not."""

import pytest

import ipchain
from ipchain.simulator.facts.run_facts import RunFacts

pytestmark = pytest.mark.slow

OUTAGE = """
ipchain: 1
title: A request during an outage
offices: [GB, JP, EM]
parties: [Alder, Birch]
steps:
  - {at: 2026-01-15, register: {right: first, kind: trade-mark, at_office: GB, owner: Alder, words: NOVA}}
  - {at: 2026-01-16, register: {right: local, kind: trade-mark, at_office: JP, owner: Alder, words: ORBIT}}
  - {id: request, at: 2026-07-14, REQUEST}
faults:
  - {id: outage, at: 2026-07-14, for: 3 days, crash: JP}
"""
CLAIM = "register: {right: second, kind: trade-mark, at_office: JP, owner: Alder, words: NOVA, priority_of: first}"


def run_text(text, *overrides):
    result = ipchain.run(ipchain.load_text(text, overrides=overrides))
    result.assert_holds()
    return result


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("claim", "overrides", "priority_date"),
    [
        (CLAIM, [], "2026-01-15"),
        (CLAIM + ", confidential: {to: [JP], text: Drawings}", [], "2026-01-15"),
        (CLAIM, ["dated_by=order"], "2026-07-17"),
        (CLAIM, ["dated_by={model: receipt, at_most: 2 days}"], "2026-07-17"),
        (CLAIM, ["faults.outage.for=20 days"], "2026-08-03"),
    ],
    ids=["plain", "confidential", "by order", "past a stated limit", "past the default limit"],
)
def test_a_filing_at_a_stopped_office_keeps_its_date_within_the_limit(claim, overrides, priority_date):
    result = run_text(OUTAGE.replace("REQUEST", claim), *overrides)

    assert priority_date in str(result.ask("priority_date", "second").value)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("office", "right", "since"), [("GB", "first", "2026-07-14"), ("JP", "local", "2026-07-17")])
def test_the_law_of_a_stopped_operator_chooses_the_day_of_a_recordal(office, right, since):
    sale = f"assign: {{right: {right}, at_office: {office}, from: Alder, to: Birch}}"
    text = OUTAGE.replace("REQUEST", sale).replace("crash: JP", f"crash: {office}")
    result = run_text(text, "consensus.protocol=hub", f"consensus.first_leader={office}")

    assert [effect.since for effect in RunFacts(result._played).law.effects["request"]] == [since]


def test_a_new_store_has_no_deposit_until_another_holder_discloses_it():
    result = run_text("""
ipchain: 1
title: A deposit on a lost store
offices: [DE, EM, GB, JP]
parties: [Alder]
steps:
  - id: filing
    register: {right: lamp, kind: design, at_office: DE, owner: Alder}
    confidential: {to: [DE, GB], text: Drawings, erasable: yes}
  - {at: 10 s, new-store: {at_office: DE}}
  - {id: lost, at: 20 s, disclose: {contents_of: filing, at_office: DE, to: [EM]}}
  - {id: proof, prove: {contents_of: filing, at_office: DE}}
  - disclose: {contents_of: filing, at_office: GB, to: [DE]}
  - {id: restored, disclose: {contents_of: filing, at_office: DE, to: [EM]}}
  - {at: 40 s, new-store: {at_office: DE}}
""")

    steps = RunFacts(result._played).requests.step_results
    assert (steps["lost"].reason, steps["proof"].outcome, steps["restored"].outcome) == ("not-held", "valid", "valid")
    assert result.ask("confidential", "filing").value == ["EM", "GB"]
