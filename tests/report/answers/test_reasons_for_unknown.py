"""Every "not known" in an answer comes with its reason."""

import re

import pytest

from tests.support.answers.national_cases import MARK, run_in
from tests.support.answers.rival_dealings import assign
from tests.support.answers.step_runs import ask, run_steps
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

REASON = re.compile(
    r"not known|does not (know|cover|track|see)|no data on|is still running|not decided|did not check|traces single"
)
"""How a ground says what the simulator cannot tell. A refusal or a rule alone explains no "not known"."""


def test_an_assignment_that_the_wrong_office_refused_leaves_the_owner_unknown_for_a_reason():
    filing = {"register": {"right": "nova", "kind": "patent", "at_office": "US", "owner": "ann"}}
    answered = ask(run_steps(filing, assign(office="JP"), offices=["JP", "US"]), owner="nova")
    assert answered.value["nova"]["in_law"] == {"US": "unknown"}
    first, second = (answered.because[position].en for position in answered.main_grounds[:2])
    assert pattern("law-grounds.refused-may-pass-title", places="the United States").search(first)
    assert REASON.search(second)


def test_an_office_without_a_file_is_the_reason_even_without_an_assignment():
    answered = ask(run_in("KE", MARK), owner="nova")
    assert answered.value["nova"]["in_law"]["KE"] == "unknown"
    assert "no data on" in answered.because[0].en


def test_a_claim_to_some_classes_is_the_reason():
    facts = run_in("DE", MARK, assign(office="DE"), assign("ann", "dan", "DE", part_of=[9], signed="2026-12-01"))
    assert pattern("law-grounds.owners-differ-by-class").search(ask(facts, owner="nova").because[0].en)
