"""Deposits in a simulation: each refusal, who ends up with the contents, and a planted fault for each check."""

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.deposits import JUDGED_REASONS
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import ContentsTried, RegisterShown, StepDecided
from ipchain.office import disclosure
from ipchain.rights.evidence import deposits
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.ruling import AcceptedWithoutRight, Refused
from ipchain.rights.replica import executor
from ipchain.scenario.describing.writer import dump_resolved_yaml, select_source_to_store
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.deposit_steps import STEPS

HEAD = """\
ipchain: 1
title: Deposits
calendar: 2026-03-02
offices: {DE: {}, CH: {}, JP: {}, IN: {}, QP: {name: Court, near: DE, role: court}}
parties: {ada: {name: Ada, home: DE}, umbra: {name: Umbra, home: DE}}
consensus: hub
duration: 40 s
steps:
"""
STAMP = "deposit: {at_office: DE, by: ada, text: x}"
STORY = HEAD + "".join(f"  - {{{step}}}\n" for step, _ in STEPS)


def played(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, problems
    return run(scenario, measured=False, keep_messages=False)


def events(result, kind):
    return [event for _, event in result.trace if type(event) is kind]


def having(result, step):
    return {one.office for one in events(result, ContentsTried) if (one.act, one.came_of_it) == (step, "read")}


def broken(result):
    return {one.id: one.observed.key for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD}


@pytest.mark.slow
def test_each_step_ends_as_the_rules_say_and_only_holders_have_contents():
    result = played(STORY)

    assert [one.reason or one.outcome for one in events(result, StepDecided)] == [end for _, end in STEPS]
    assert {end for _, end in STEPS} >= JUDGED_REASONS
    assert broken(result) == {}
    held = {step: having(result, step) for step in ("locked", "plain", "terms", "long")}
    assert held == {"locked": {"DE", "CH"}, "plain": {"DE", "CH"}, "terms": set(), "long": set()}


@pytest.mark.slow
def test_no_file_of_a_run_has_the_text_and_the_stored_scenario_gives_the_same_trace():
    alone = HEAD + "  - deposit: {at_office: DE, by: ada, text: CANARY}\n"
    for text in (STORY, alone):
        result = played(text)
        stored = select_source_to_store(result.scenario).decode()

        assert "CANARY" not in stored + repr(list(result.trace))
        assert played(stored).trace.digest() == result.trace.digest()


def test_a_client_that_repeats_its_deposit_does_not_bring_an_erased_text_back():
    steps = "  - {id: one, deposit: {at_office: DE, by: ada, text: x}}\n  - erase: {contents_of: one, at_office: DE}\n"
    result = played(HEAD + steps + "faults: [{at: 10 s, insist: {office: DE, every: 2 s}, for: 10 s}]\n")

    assert (having(result, "one"), broken(result)) == (set(), {})


@pytest.mark.slow
@pytest.mark.parametrize(("published", "state"), [("terms", "in-force"), ("filed", "ceased"), ("later", "ceased")])
def test_a_secret_ends_only_when_its_own_text_is_published(published, state):
    about, text = "right: glaze, at_office: DE", "confidential: {to: [DE], text: x}"
    steps = f"""\
  - {{id: filed, register: {{{about}, kind: secret, owner: ada}}, {text}}}
  - {{id: terms, license: {{{about}, from: ada, to: umbra, territory: [DE]}}, {text}}}
  - {{id: later, deposit: {{{about}, by: ada, text: x}}}}
  - {{id: stranger, deposit: {{{about}, by: umbra, text: y}}}}
  - publish: {{contents_of: {published}, at_office: DE, by: ada}}
  - jump: 2 days
  - correct: {{{about}, grounds: a remark}}
"""
    result = played(HEAD + steps)

    assert [one.reason for one in events(result, StepDecided)][:5] == ["", "", "", "not-owner", ""]
    assert ({one.statuses for one in events(result, RegisterShown)}, broken(result)) == ({(("DE", state),)}, {})


def test_an_office_that_is_cut_off_keeps_its_copy_but_cannot_hand_it_out():
    steps = """\
  - {id: one, deposit: {at_office: DE, by: ada, text: x, to: [JP]}}
  - {at: 10 s, erase: {contents_of: one, at_office: DE}}
  - {id: again, disclose: {contents_of: one, at_office: JP, to: [CH]}}
faults: [{at: 5 s, partition: {isolate: JP}}]
"""
    result = played(HEAD + steps)

    assert having(result, "one") == {"JP"}
    assert "again" not in {one.step for one in events(result, StepDecided)}


@pytest.mark.sampled(4)
@pytest.mark.parametrize("reason", sorted(JUDGED_REASONS))
def test_an_entry_that_is_taken_despite_this_reason_is_found(monkeypatch, reason):
    judge = executor.judge_entry

    def lenient(*arguments):
        judgement = judge(*arguments)
        if isinstance(judgement.ruling, Refused) and judgement.ruling.reason == reason:
            return replace(judgement, ruling=AcceptedWithoutRight(()))
        return judgement

    monkeypatch.setattr(executor, "judge_entry", lenient)
    assert broken(played(STORY))["register-rules"] == "register-rules.deposit-taken"


CHANGED = deposits._enter_changed_deposit


@pytest.mark.slow
@pytest.mark.parametrize(
    ("owner", "name", "mistake", "found"),
    [
        (
            deposits.DepositStore,
            "take_due_deletions",
            lambda self, _: [key for day, key in self._due if day == day.min],
            "not-erased",
        ),
        (deposits.DepositStore, "note_refusal", lambda *_: None, "leaked"),
        (disclosure, "compare_digest", lambda *_: True, "checked"),
        (Deposited, "is_erased", lambda self, _: self.has_code, "refused"),
        (deposits, "_enter_changed_deposit", lambda new, *rest: CHANGED(replace(new, day=new.day.min), *rest), "shown"),
    ],
)
def test_a_planted_mistake_is_found(monkeypatch, owner, name, mistake, found):
    monkeypatch.setattr(owner, name, mistake)
    story = (
        STORY
        if found != "refused"
        else HEAD + f"  - {{{STEPS[2][0]}}}\n  - erase: {{contents_of: locked, at_office: DE}}\n"
    )

    assert broken(played(story))["register-rules"] == f"register-rules.deposit-{found}"


@pytest.mark.parametrize(
    ("steps", "code", "remedy"),
    [
        (["erase: {contents_of: recipe, at_office: DE}"], "E404", "a step 'deposit' before"),
        (["id: a, jump: 1 day", "erase: {contents_of: a, at_office: DE}"], "E404", "confidential"),
        (["erase: {contents_of: a, at_office: DE}", f"id: a, {STAMP}"], "E403", "after"),
        (["disclose: {contents_of: a, at_office: DE, to: [CH]}", f"id: a, {STAMP}"], "E403", "after"),
        (["deposit: {right: a, at_office: DE, by: ada, text: x}"], "E403", "kind: work"),
        (["deposit: {at_office: DE, by: ada}"], "E203", "text"),
        (["deposit: {at_office: DE, by: ada, kind: proof-of-use, text: x}"], "E203", "right"),
        (["deposit: {right: a, at_office: DE, by: ada, kind: book, text: x}"], "E205", "mean 'work'"),
        (["register: {right: a, kind: know-how, at_office: DE, owner: ada}"], "E205", "mean 'secret'"),
        (["register: {right: a, kind: PDO, at_office: DE, owner: ada}"], "E205", "mean 'gi'"),
    ],
)  # fmt: skip
def test_a_mistake_is_an_error_with_place_and_remedy(steps, code, remedy):
    scenario, (problem, *_) = parse(HEAD + "".join(f"  - {{{step}}}\n" for step in steps), "story")

    assert (scenario, problem.code) == (None, code)
    assert problem.spot.line > HEAD.count("\n")
    assert remedy in " ".join((problem.message, problem.note, *problem.advice))


@pytest.mark.parametrize(
    ("word", "kind"),
    [("Copyright", "work"), ("trade secret", "secret"), ("plant breeders' rights", "variety"), ("著作权", "work")],
)
def test_a_kind_of_right_is_understood_by_its_name_in_law(word, kind):
    scenario, _ = parse(HEAD + f"  - register: {{right: a, kind: {word}, at_office: DE, owner: ada}}\n", "story")
    assert scenario.steps[0].act.kind.value == kind


@pytest.mark.parametrize(
    "first_step", ["register: {kind: secret, owner: ada", "deposit: {kind: secret, by: ada, text: x"]
)
def test_a_deposit_on_a_linked_ledger_does_not_note_a_secret_again(first_step):
    text = (
        "ipchain: 1\ntitle: Deposits\nduration: 40 s\noffices: [DE, CH]\nparties: [ada]\n"
        "ledgers: {east: {offices: [CH], consensus: hub}, west: {offices: [DE], consensus: hub}}\n"
        "links: [{id: bridge, between: [west, east]}]\nsteps:\n"
        f"  - {first_step}, right: recipe, at_office: DE}}\n"
        "  - extend: {right: recipe, at_office: DE, to: [CH]}\n"
        "  - deposit: {right: recipe, at_office: CH, by: ada, kind: secret, text: y}\n"
    )
    scenario, problems = parse(text, "story")
    assert scenario is not None, problems

    assert [step.verb for step in scenario.steps] == ["register", "extend", "deposit"]
    assert parse(dump_resolved_yaml(scenario), "story")[0] is not None
