"""A certificate is valid when it is handed out, even if a key changed while its vouchers were collected."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import CertificateIssued, KeyChanged, StepDecided

pytestmark = pytest.mark.slow

SCENARIO = """
ipchain: 1
title: Is a certificate valid when it is handed out?
offices: [EM, JP, KR, US]
parties: {{ann: {{name: Ann (invented), home: EM}}}}
duration: 30 s
consensus: {model}
steps:
  - {{id: file, at: 2 s, register: {{right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}}}
  - {{id: key, at: 10 s, rotate-key: {{at_office: EM}}}}
  - {{id: issue, at: 10 s 100 ms, certify: {{right: mark, at_office: EM}}}}
  - {{id: check, verify: {{certificate_of: issue, at_office: EM}}}}
faults:
  - {{at: 9 s 900 ms, for: 400 ms, pause: [JP, KR, US]}}
expect:
  - outcome: {{step: check, is: valid}}
"""


@pytest.mark.parametrize("model", ["{model: pbft, first_leader: EM}", "hotstuff", "tendermint"])
def test_a_validator_issues_its_certificate_again_under_its_new_key(model, tmp_path):
    file = tmp_path / "certificate.ipchain.yaml"
    file.write_text(SCENARIO.format(model=model))
    result = ipchain.run(file)
    outcomes = [(event.step, event.outcome) for _, event in result.trace if type(event) is StepDecided]

    assert outcomes == [("file", "committed"), ("key", "committed"), ("issue", "issued"), ("check", "valid")]
    assert [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []


def test_a_certificate_verifies_if_the_new_key_takes_effect_during_a_long_wait_for_vouchers(tmp_path):
    file = tmp_path / "certificate.ipchain.yaml"
    text = SCENARIO.format(model="pbft").replace("[EM, JP, KR, US]", "[EM, JP, US, AU]")
    text = text.replace("at: 10 s 100 ms", "at: 20261 ms").replace("at: 10 s", "at: 20 s").replace("30 s", "40 s")
    # The pause ends just after a request for vouchers, so the key changes before the next one.
    file.write_text(
        text.replace("9 s 900 ms, for: 400 ms, pause: [JP, KR, US]", "20260 ms, for: 5100 ms, pause: [JP, US, AU]")
    )
    result = ipchain.run(file)
    (written,) = ipchain.certify(result, out=tmp_path)
    issuer_events = [
        type(event)
        for _, event in result.trace
        if type(event) in (KeyChanged, CertificateIssued) and event.office == "EM"
    ]

    assert issuer_events == [KeyChanged, CertificateIssued]
    assert [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    assert written.verification.verdict == "demonstration"
