"""The demo shows what its captions say, and the variations that it offers hold."""

import re

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

CITATION = re.compile(r" \((.+)\)\.$")


@pytest.fixture(scope="module")
def result():
    return ipchain.run("tour")


@pytest.mark.sampled_in_ci(14)
@pytest.mark.parametrize("seed", range(1, 6))
@pytest.mark.parametrize("model", ["pbft", "raft"])
def test_the_demo_holds_with_one_leader_change_under_any_seed(model, seed):
    result = run(load("tour", seed=seed, overrides=(f"consensus.protocol={model}",)))
    changes = next(measurement for measurement in result.measurements if measurement.name == "leader_changes")

    assert result.finding is Finding.HOLDS
    assert changes.stats["total"] == 1


def test_both_marks_are_registered_before_the_assignment(result):
    status = result.ask("status", "nova", as_of="2026-06-30")

    assert result.right("nova").statuses == {"EM": "registered", "GB": "registered"}
    assert {office: value["is"] for office, value in status.value.items()} == {"EM": "yes", "GB": "yes"}


def test_the_answer_of_the_demo_cites_two_statutes(result):
    (question,) = result.answer.questions
    citations = {citation for ground in question.because for citation in CITATION.findall(ground.en)}

    assert citations == {"Trade Marks Act 1994 s. 25(3)", "EUTMR Art. 27(1)"}
