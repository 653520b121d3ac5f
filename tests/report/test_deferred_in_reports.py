"""A report says which offices still hold or park entries at the end of the run."""

import pytest

import ipchain
from ipchain.foundation.trace import DeferredShown
from ipchain.office.office import Office
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

SCENARIO = """\
ipchain: 1
title: The first of two filings is lost, and so is the report of the gap
offices: [EM, GB, JP]
parties: [Ann]
consensus: {protocol: hub, first_leader: EM}
network: {profile: ideal, delay: 50 ms}
duration: 4 s
steps:
  - {id: first, at: 2 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
  - {id: second, at: 2.5 s, register: {right: vega, kind: trade-mark, at_office: JP, owner: Ann}}
faults:
  - {at: 1.9 s, for: 300 ms, partition: {isolate: JP}}
  - {at: 2.58 s, for: 1 s, partition: {isolate: JP}}
"""


def run(*overrides):
    return ipchain.run(ipchain.load_text(SCENARIO, overrides=overrides))


def list_counts(result):
    return [(event.office, event.held, event.parked) for _, event in result.trace.only(DeferredShown)]


def test_the_successor_of_a_lost_entry_is_parked_at_each_peer():
    result = run()
    assert list_counts(result) == [("EM", 0, 1), ("GB", 0, 1)]
    assert result.report().html.count(wording("measured.deferred", held=0, parked=1)) == 2


def test_an_entry_of_a_new_sequence_is_held_at_its_office(monkeypatch):
    submit = Office.submit

    def submit_in_new_sequence(office, *arguments):
        office.end_sequence()
        return submit(office, *arguments)

    monkeypatch.setattr(Office, "submit", submit_in_new_sequence)
    assert list_counts(run()) == [("JP", 1, 0)]


def test_nothing_is_traced_once_the_gap_is_filled():
    assert list_counts(run("duration=10 s")) == []
