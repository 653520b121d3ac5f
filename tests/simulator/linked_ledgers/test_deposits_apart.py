"""Deposits on several ledgers: any office checks one, and an erasure reaches every reader."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import ContentsTried, ItemsCopied, StepDecided
from ipchain.interop.publishing import Publisher
from ipchain.office import disclosure
from ipchain.rights.evidence.deposits import DepositStore
from ipchain.scenario.loader import parse
from tests.support.wording.sentences import pattern

HEAD = """\
ipchain: 1
title: Deposits apart
calendar: 2026-03-02
offices: [DE, CH, JP, US]
parties: {ada: {name: Ada, home: DE}}
consensus: {model: hub, block_interval: 50 ms}
duration: 60 s
"""
ROW = """\
ledgers: {west: {offices: [DE, CH]}, east: {offices: [JP]}, north: {offices: [US]}}
links: [{between: [west, east]}, {between: [east, north]}]
"""
CIRCLE = ROW.replace("north]}]", "north]}, {between: [west, north]}]")
SHARED_OFFICE = CIRCLE.replace("[JP]", "[JP, CH]")
STAMP = "id: stamp, deposit: {at_office: DE, by: ada, text: CANARY, to: [JP]}"
ERASED = "id: erased, erase: {contents_of: stamp, at_office: DE}"
DESIGN = "register: {right: cup, kind: design, at_office: DE, owner: ada}"
STEPS = [
    (STAMP, "committed"),
    ("prove: {contents_of: stamp, at_office: US}", "valid"),
    ("prove: {contents_of: stamp, at_office: JP, altered: yes}", "another-text"),
    ("disclose: {contents_of: stamp, at_office: DE, to: [CH, US]}", "valid"),
    (ERASED, "committed"),
    ("disclose: {contents_of: stamp, at_office: DE, to: [US]}", "erased"),
    ("prove: {contents_of: stamp, at_office: US}", "valid"),
    ("register: {right: lamp, kind: patent, at_office: DE, owner: ada}", "committed"),
    ("id: first, deposit: {right: lamp, at_office: DE, by: ada, kind: priority-document, code: A1, text: x}",
     "committed"),
    ("disclose: {contents_of: first, at_office: DE, to: [JP], code: A2}", "wrong-code"),
    ("disclose: {contents_of: first, at_office: DE, to: [US], code: A1, altered: yes}", "another-text"),
    ("disclose: {contents_of: first, at_office: DE, to: [JP], code: A1}", "valid"),
    ("register: {right: lamp-jp, kind: patent, at_office: JP, owner: ada, priority_of: lamp}", "committed"),
    ("id: short, deposit: {at_office: JP, by: ada, text: x, to: [DE, US], erase_after: 1 month}", "committed"),
    (f"id: open, {DESIGN}, confidential: {{to: [JP], text: x, release: 1 month}}", "committed"),
    ("jump: 2 months", "jumped"),
]  # fmt: skip
READERS = {"stamp": [], "first": ["DE", "JP"], "short": [], "open": ["DE", "CH", "JP", "US"]}


def text_of(steps, layout, readers=None):
    expect = ", ".join(f"{{confidential: {{of: {step}, read_by: {who}}}}}" for step, who in (readers or {}).items())
    return f"{HEAD}{layout}expect: [{expect}]\nsteps:\n" + "".join(f"  - {{{step}}}\n" for step in steps)


def played(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, [one.text() for one in problems]
    return ipchain.run(scenario)


def broken(result):
    return {one.id: str(one.observed) for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD}


def said(result):
    answer = result.answer
    return [one.en for one in (*answer.sentences, *answer.remarks, *(line.became for line in answer.steps))]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("layout", ["", ROW, CIRCLE, SHARED_OFFICE], ids=["one", "row", "circle", "shared-office"])
def test_each_step_and_each_reader_is_as_on_one_ledger(layout):
    steps = [step for step, _ in STEPS]
    if layout == SHARED_OFFICE:
        steps = [step.replace("id: short,", "id: short, ledger: east,") for step in steps]
    result = played(text_of(steps, layout, READERS))

    assert [one.reason or one.outcome for _, one in result.trace.only(StepDecided)] == [end for _, end in STEPS]
    assert broken(result) == {}
    assert [one.finding for one in result.verdicts if not one.built_in] == [Finding.HOLDS] * len(READERS)
    assert not any("crossed" in one or "CANARY" in one for one in said(result))


@pytest.mark.slow
def test_a_reader_behind_a_silent_link_keeps_the_text_and_the_answer_says_so():
    silent = "faults: [{at: 10 s, for: 50 s, relay: {link: link-1, what: silent}}]\n"
    result = played(text_of([STAMP, f"at: 15 s, {ERASED}"], ROW + silent, {"stamp": []}))

    assert list(broken(result)) == ["check-1"]
    assert pattern("law.deposit-erased-but", offices="JPO").search(result.answer.law.en.lower().replace("jpo", "JPO"))


@pytest.mark.slow
def test_a_step_can_wait_until_an_erasure_is_known_everywhere():
    waits = "id: waits, after: erased, reaches: known, prove: {contents_of: stamp, at_office: DE}"
    result = played(text_of([STAMP, ERASED, waits], ROW))
    copied = [at for at, _ in result.parts["north"].trace.only(ItemsCopied)]

    assert max(copied) <= next(at for at, one in result.trace.only(StepDecided) if one.step == "waits")


@pytest.mark.slow
def test_a_link_that_shares_no_deposits_carries_none():
    layout = ROW.replace("[east, north]", "[east, north], shares: [title, parts, dealings]")
    result = played(text_of([STAMP], layout))

    assert [name for name, part in result.parts.items() if part.trace.only(ContentsTried)] == ["west", "east"]
    assert broken(result) == {}


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("step", "code", "remedy"),
    [
        ("prove: {contents_of: stamp, at_office: US}", "E412", "'shares'"),
        ("deposit: {at_office: DE, by: ada, text: x, to: [US]}", "E412", "'shares'"),
        (f"{DESIGN}, confidential: {{to: [JP], text: x}}", "E413", "erasable"),
        ("erase: {contents_of: stamp, at_office: JP}", "E413", "an office of 'west'"),
        ("disclose: {contents_of: stamp, at_office: JP, to: [CH]}", "E413", "an office of 'west'"),
    ],
)  # fmt: skip
def test_a_step_that_no_link_can_carry_is_an_error_with_place_and_remedy(step, code, remedy):
    text = text_of([STAMP, step], ROW.replace("[east, north]", "[east, north], shares: [title]"))
    scenario, (problem,) = parse(text, "story")

    assert (scenario, problem.code, problem.spot.line) == (None, code, text.count("\n"))
    assert remedy in " ".join((problem.note, *problem.advice))


@pytest.mark.slow
def test_a_reader_on_another_ledger_that_ignores_an_erasure_is_found(monkeypatch):
    monkeypatch.setattr(DepositStore, "take_due_deletions", lambda *_: ())
    result = played(text_of([STAMP, f"at: 10 s, {ERASED}"], ROW))

    assert list(broken(result.parts["east"])) == ["register-rules"]


@pytest.mark.slow
def test_an_office_on_another_ledger_that_keeps_what_it_was_only_shown_is_found(monkeypatch):
    check = disclosure.check_disclosure
    monkeypatch.setattr(disclosure, "_find_withholding_reason", lambda *_: None)
    monkeypatch.setattr("ipchain.office.queries.check_disclosure", lambda *asked, **_: check(*asked, keep=True))
    result = played(text_of([STAMP, "prove: {contents_of: stamp, at_office: US}"], ROW))

    assert list(broken(result.parts["north"])) == ["register-rules"]


@pytest.mark.slow
def test_an_erasure_that_is_not_published_is_found(monkeypatch):
    lacking = Publisher.list_missing_items
    monkeypatch.setattr(
        Publisher, "list_missing_items", lambda *asked: [one for one in lacking(*asked) if one.version == 1]
    )

    assert "same-record" in broken(played(text_of([STAMP, f"at: 10 s, {ERASED}"], ROW)))
