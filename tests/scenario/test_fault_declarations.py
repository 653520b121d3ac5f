"""Every declared fault can be written, has its caption in both languages, and changes a run."""

import re
from functools import cache
from typing import get_args

import pytest

from ipchain.analysis.checkers.faults_strike import _MESSAGE_FAULT_KINDS
from ipchain.foundation.trace import FaultBegan, FaultEnded, FaultHit, FaultMissed, RunStarted
from ipchain.scenario.completing.captions import format_fault_caption
from ipchain.scenario.completing.display_names import DisplayNames
from ipchain.scenario.driver.link_faults import LinkFaults
from ipchain.scenario.driver.random_faults import FAULT_DRAWERS
from ipchain.scenario.loader import parse
from ipchain.scenario.sections.faults import CHAOS_KINDS, DEFAULT_CHAOS_KINDS, FAULT_DECLARATIONS, FaultKind
from ipchain.simulator.runner import run
from tests.support.scenario.fault_examples import write_example

SCENARIO = """
ipchain: 1
title: One fault
offices:
  QX: {{name: Examplia, near: SG}}
  EM: {{}}
  RU: {{}}
  AU: {{}}
consensus: tendermint
duration: 5 s
load:
  - {{register: {{kind: trade-mark}}, rate: 4 / s}}
faults: [{fault}]
"""

OF_ONE_LEDGER = [kind for kind in FAULT_DECLARATIONS if kind != "relay"]
"""tests/simulator/linked_ledgers plays the faults of relayers."""


def scenario_with(kind):
    value = kind and write_example(kind)
    scenario, problems = parse(SCENARIO.format(fault=kind and f"{{at: 1 s, for: 3 s, {kind}: {value}}}"), "one-fault")
    assert scenario is not None, problems
    return scenario


def events(result):
    bookkeeping = FaultBegan | FaultEnded | FaultHit | FaultMissed | RunStarted
    return [record for record in result.trace if not isinstance(record[1], bookkeeping)]


@cache
def healthy():
    return events(run(scenario_with(""), measured=False))


def test_the_lists_of_kinds_agree():
    assert set(get_args(FaultKind)) == set(FAULT_DECLARATIONS)
    assert set(DEFAULT_CHAOS_KINDS) <= set(CHAOS_KINDS) == set(FAULT_DRAWERS) <= set(FAULT_DECLARATIONS)


@pytest.mark.sampled(4)
@pytest.mark.parametrize("kind", OF_ONE_LEDGER)
def test_every_fault_has_a_caption_in_both_languages(kind):
    (fault,) = scenario_with(kind).faults
    assert fault.label == format_fault_caption(fault, DisplayNames({"QX": "Examplia"}))
    assert not re.search("[a-z]{3}", format_fault_caption(fault, DisplayNames(language="zh")))


@pytest.mark.slow
@pytest.mark.parametrize("kind", OF_ONE_LEDGER)
def test_every_fault_changes_the_run_and_counts_its_hits_if_it_can_miss(kind):
    scenario = scenario_with(kind)
    result = run(scenario, measured=False)
    assert events(result) != healthy()
    assert not result.trace.only(FaultMissed)
    assert any(type(event) is FaultHit for _, event in result.trace) == scenario.faults[0].can_miss


@pytest.mark.sampled(4)
@pytest.mark.parametrize("kind", OF_ONE_LEDGER)
def test_the_checker_knows_which_faults_count_their_messages(kind):
    (fault,) = scenario_with(kind).faults
    assert (kind in _MESSAGE_FAULT_KINDS) == (fault.acts_on_messages and fault.can_miss)


@pytest.mark.slow
def test_a_fault_that_nothing_injects_is_noticed(monkeypatch):
    monkeypatch.setattr(LinkFaults, "begin", lambda *_: None)
    monkeypatch.setattr(LinkFaults, "end", lambda *_: None)
    result = run(scenario_with("loss"))
    assert events(result) == healthy()
    assert result.trace.only(FaultMissed)
