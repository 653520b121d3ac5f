"""A designated office that stays silent, and the facts that the periods of a run lack."""

import pytest

import ipchain
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

HEAD = """\
ipchain: 1
title: Silence
calendar: 2026-01-13
offices: [DE, US, MX]
parties: {ann: {name: Ann, home: DE}, bob: {name: Bob, home: US}}
steps:
"""
MARK = "kind: trade-mark, words: NOVA, nice_classes: [9]"


def played(tmp_path, text):
    (tmp_path / "s.ipchain.yaml").write_text(HEAD + text)
    return ipchain.run(tmp_path / "s.ipchain.yaml")


@pytest.mark.parametrize(
    ("months", "stop", "outcome"), [(18, "for: 40 s,", "refused"), (19, "for: 40 s,", "accepted"), (19, "", "accepted")]
)
def test_the_time_to_refuse_ends_although_the_ledger_is_idle(tmp_path, months, stop, outcome):
    story = f"""\
  - {{register: {{right: rival, {MARK}, at_office: US, owner: bob}}}}
  - {{register: {{right: nova, {MARK}, at_office: DE, owner: ann}}}}
  - {{id: abroad, at: 20 s, extend: {{right: nova, at_office: DE, to: [US]}}}}
  - {{at: 30 s, jump: {months} months}}
faults: [{{at: 10 s, {stop} crash: US}}]
expect: [{{outcome: {{step: abroad, is: {outcome}}}}}]
"""
    assert played(tmp_path, story).verdict == "holds"


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("office", "fact", "steps", "point"),
    [
        (
            "DE",
            "registers.trade-mark.protection.renewal_opens",
            "[{jump: 9 years 9 months}, {renew: {right: nova, at_office: DE}}]",
            wording("answer.point-renewal_opens"),
        ),
        (
            "DE",
            "registers.trade-mark.protection.ends",
            "[{jump: 10 years}, {freeze: {right: nova, at_office: DE}}]",
            wording("answer.point-ends"),
        ),
    ],
)
def test_a_missing_fact_that_may_have_decided_a_step_is_named(tmp_path, office, fact, steps, point):
    filing = f"{{register: {{right: nova, {MARK}, at_office: DE, owner: ann}}}}"
    story = f'  [{filing}, {steps[1:]}\nlaw: \'{{"{office}": {{"{fact}": FACT}}}}\''
    value = "6 months" if "opens" in fact else "anniversary"
    for stated, is_named in (("[]", True), (f'["{value}", "Test", "2026-01-01", "verified", ""]', False)):
        remarks = played(tmp_path, story.replace("FACT", stated)).answer.remarks
        assert any(point in remark.en for remark in remarks) is is_named
