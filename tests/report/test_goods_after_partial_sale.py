"""A batch of goods has one holder, whichever division of the right it is handed over on."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.evidence import certificates
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.simulator.certificates import export_certificates
from tests.support.interop import two_ledgers

pytestmark = pytest.mark.slow

STORY = """\
ipchain: 1
title: Goods under a divided mark
consensus: hub
offices: [GB, JP]
parties: [Ann, Bob, Cy, Dee, Oak]
{setting}
steps:
  - {{at: 2027-02-01, register: {{right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}}}}
  - {{at: 2027-03-02, extend: {{right: nova, at_office: GB, to: [JP], route: direct}}}}
  - {{id: first, at: 2029-01-09, certify: {{right: nova, at_office: JP, goods: lot, to: Cy}}}}
  - {{at: 2029-02-06, assign: {{right: nova, at_office: JP, from: Ann, to: Bob, {scope}}}}}
"""
JAPAN = "territory: [JP]"


def hand_over(parties, right="nova", office="JP"):
    return f"certify: {{right: {right}, at_office: {office}, goods: lot, {parties}}}"


def verify(step):
    return f"verify: {{certificate_of: {step}, at_office: GB}}"


def load(steps, scope=JAPAN, setting=""):
    """Load the story with further steps, each a pair of an act and its expected outcome."""
    lines = [f"  - {{id: s{day}, at: 2029-03-{day:02}, {act}}}" for day, (act, _) in enumerate(steps, 1)]
    lines.append("expect:")
    lines += (
        f"  - {{id: e{day}, outcome: {{step: s{day}, is: {outcome}}}}}" for day, (_, outcome) in enumerate(steps, 1)
    )
    return ipchain.load_text(STORY.format(scope=scope, setting=setting) + "\n".join(lines) + "\n", "goods")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", ["one-title", "separate"])
@pytest.mark.parametrize(("scope", "right"), [(JAPAN, "nova"), ("part_of: [25]", "nova/2")])
def test_only_the_newest_holder_hands_a_batch_on(scope, right, mode):
    steps = (
        (verify("first"), "valid"),
        (hand_over("from: Bob, to: Oak", right), "refused"),
        (hand_over("to: Cy", right), "refused"),
        (hand_over("from: Cy, to: Dee", right), "issued"),
        (verify("first"), "outdated"),
        (verify("s4"), "valid"),
        (hand_over("from: Cy, to: Oak", office="GB"), "refused"),
        (hand_over("from: Dee, to: Oak", office="GB"), "issued"),
        (verify("s4"), "outdated"),
        (verify("s8"), "valid"),
    )
    result = ipchain.run(load(steps, scope, f"registers: {mode}"))

    assert result.ok
    tones = {line.step: line.tone for line in result.answer.steps}
    assert [tones[step] for step in ("s1", "s5", "s6", "s9", "s10")] == ["done", "doubt", "done", "doubt", "done"]


def test_a_hand_over_on_a_division_outdates_the_certificate():
    result = ipchain.run(load([(hand_over("to: Dee"), "issued"), (verify("first"), "outdated")]))

    assert result.ok
    assert [line.tone for line in result.answer.steps if line.step == "s2"] == ["doubt"]


def test_a_verifier_waits_for_a_hand_over_on_another_division():
    steps = (
        f"  - {{id: second, at: 2029-03-01, {hand_over('from: Cy, to: Dee')}}}",
        f"  - {{id: check, {verify('first')}}}",
        "expect: [{id: old, outcome: {step: check, is: outdated}}]",
    )
    assert ipchain.run(ipchain.load_text(STORY.format(scope=JAPAN, setting="") + "\n".join(steps), "goods")).ok


def test_no_certificate_is_issued_for_a_former_holder():
    scenario = load([(hand_over("from: Cy, to: Dee"), "issued")]).value

    for right, office in (("nova/2", "JP"), ("nova", "JP"), ("nova", "")):
        (issued,) = export_certificates(scenario, right, office, "lot")
        assert (issued.name, parse_entry(issued.file.certificate.entry).action.to) == ("nova/2", "Dee")


@pytest.mark.parametrize(
    "steps",
    [
        [(hand_over("from: Cy, to: Dee"), "refused")],
        [(hand_over("to: Dee"), "issued"), (verify("first"), "valid")],
    ],
)
def test_reading_only_one_division_breaks_an_invariant(steps, monkeypatch):
    monkeypatch.setattr(certificates, "find_newest_hand_over", lambda name, right, _: right.find_goods_batch(name))

    result = ipchain.run(load(steps))

    assert "register-rules" in [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("offices", ["JP EM EM EM", "EM JP JP EM", "JP EM JP EM"])
def test_a_batch_has_one_holder_on_linked_ledgers(offices):
    first, second, third, fourth = offices.split()
    acts = {
        "first": hand_over("to: cy", office=first),
        "sale": "assign: {right: nova, at_office: EM, from: ann, to: ben, part_of: [25]}",
        "second": hand_over("from: cy, to: dee", "nova/2", second),
        "former-holder": hand_over("from: cy, to: ben", office=third),
        "old": "verify: {certificate_of: first, at_office: " + first + "}",
        "holder": hand_over("from: dee, to: ann", office=fourth),
        "again": hand_over("from: dee, to: ben", "nova/2", third),
    }
    story = two_ledgers.steps(
        "{at: 3 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9, 25]}}",
        "{extend: {right: nova, at_office: EM, to: [JP]}}",
        *(f"{{id: {name}, at: {10 * number} s, {act}}}" for number, (name, act) in enumerate(acts.items(), 2)),
    )
    result = two_ledgers.played(story, "parties: [ann, ben, cy, dee]", "duration: 90 s")
    outcomes = two_ledgers.outcomes(result)

    assert [outcomes[name][0] for name in ("first", "second", "old", "holder")] == [
        "issued", "issued", "outdated", "issued"
    ]  # fmt: skip
    assert outcomes["former-holder"] == outcomes["again"] == ("refused", "not-holder")
    assert result.ok
