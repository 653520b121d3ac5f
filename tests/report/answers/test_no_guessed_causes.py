"""A fault is given as a cause only if a rerun without it changes the answer."""

import pytest

import ipchain
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

STORY = """\
ipchain: 1
title: A filing waits
duration: 30 s
offices: [EM, GB, JP]
consensus: {model: raft, first_leader: EM}
parties: [Ann]
steps: [{id: filing, at: 3010 ms, register: {right: mark, kind: trade-mark, at_office: JP, owner: Ann}}]
faults:
  - {id: skew, at: 2 s, for: 15 s, clock_skew: {office: JP, by: 5 ms}}
  - {id: outage, at: 3 s, for: 12 s, crash: [EM, GB]}
"""


def ask(question):
    (answered,) = ipchain.run(ipchain.load_text(f"{STORY}ask: {question}\n")).answer.questions
    return answered


def test_a_metric_has_no_ground_in_the_faults_of_its_run():
    answered = ask("{metric: {name: commit_latency, stat: max}}")
    assert answered.value > 10_000_000
    assert answered.because == ()


def test_an_invariant_holds_because_of_what_was_checked():
    (ground,) = ask("{invariant: agreement}").because
    assert pattern("answer.one-ledger", offices=3, count=1).search(ground.en.lower())


def test_only_a_rerun_names_the_fault_that_delayed_a_step():
    answered = ask("{metric: {name: commit_latency, stat: max}, but_for: [skew, outage]}")
    assert [cause.finding for cause in answered.but_for] == ["same", "decides"]

    (ground,) = ask("{outcome: filing}").because
    assert "JPO" not in ground.en
    assert "clock" not in ground.en
