"""A short trace says all that the full one does, and offices that share whole blocks get the same registers."""

from dataclasses import replace

import pytest
from msgspec import structs

import ipchain
from ipchain.analysis.checkers.guarantees import GuaranteeChecker
from ipchain.analysis.checkers.judge import show_events
from ipchain.analysis.checkers.ledger.ledgers import DurabilityGuarantee
from ipchain.analysis.metrics.replicas import measure_divergence, measure_staleness
from ipchain.foundation.trace import EntriesRepeated, EntryExecuted, Sent
from ipchain.foundation.trace.copies import Copies, expand_copies
from ipchain.office.executed_block import BlockExecuted
from ipchain.report.run_folder import read_run
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld

pytestmark = pytest.mark.slow

TEXT = """
ipchain: 1
title: Nine offices
duration: 25 s
offices: 9
trace: short
consensus: {model: raft, members: [QM, QN, QO], block_interval: 700 ms}
governance: {members: all}
load:
  - {register: {kind: trade-mark}, rate: 20 / s, share: equal, from: 2 s, until: 8 s, to: [QM, QT, QU],
     mix: {register: 2, extend: 2, assign: 1, license: 1}}
faults:
  - {at: 4 s, for: 12 s, crash: [QU]}
"""
SHORT = ipchain.load_text(TEXT).value


@pytest.fixture(scope="module")
def short():
    return run(SHORT)


def test_a_short_trace_gives_the_events_verdicts_and_figures_of_the_full_one(short):
    full, offices = run(replace(SHORT, trace="full")), [one.code for one in SHORT.offices]
    assert 2 * len(short.trace.only(EntryExecuted)) < len(full.trace.only(EntryExecuted))
    assert list(expand_copies(short.trace)) == list(full.trace)
    assert (short.verdicts, short.measurements) == (full.verdicts, full.measurements)
    assert measure_staleness(short.trace, offices) == measure_staleness(full.trace, offices)
    assert measure_divergence(short.trace, offices, 1_000) == measure_divergence(full.trace, offices, 1_000)


def test_no_default_checker_or_metric_needs_each_copy(monkeypatch):
    """One such reader has the trace written out for every office, which slows down a large consortium."""
    expand = Copies.expand
    expanded_offices = set()

    def note_and_expand(copies, now):
        expanded_offices.add(copies.office)
        return expand(copies, now)

    monkeypatch.setattr(Copies, "expand", note_and_expand)
    result = run(SHORT)
    assert result.ok
    assert result.measurements
    assert expanded_offices == {"QU"}  # `divergence` follows the office that lags


def test_sharing_whole_blocks_leaves_the_trace_as_it_is(short):
    alone = SimulatedWorld(SHORT, share_execution=False)
    alone.run()
    assert alone.trace.digest() == short.digest


def test_a_stored_short_trace_is_read_back_whole_and_one_file_has_the_ledger(short, tmp_path):
    ipchain.run(ipchain.load_text(TEXT)).save(tmp_path)
    folder = next(tmp_path.glob("*/summary.json")).parent
    assert read_run(folder).timed_events == list(short.trace)
    assert sum(len(file.read_bytes().splitlines()) > 1 for file in folder.glob("ledger/*")) == 1


def test_a_missing_copy_is_found(short):
    records = list(short.trace.compact)
    records.remove(short.trace.only(EntriesRepeated)[0])
    checker = GuaranteeChecker(DurabilityGuarantee())
    show_events([checker], records)
    assert checker.tally.first_violation is not None


def test_an_office_that_executes_otherwise_reports_it_in_full(monkeypatch):
    def planted(office, height, entries, receipts):
        wrong = [structs.replace(one, owners=(("thief", 1, 1),)) for one in receipts]
        return BlockExecuted(office, height, entries, wrong if office == "QS" else receipts)

    monkeypatch.setattr("ipchain.office.office.BlockExecuted", planted)
    result = run(SHORT, measured=False)
    assert "QS" not in {event.office for _, event in result.trace.only(EntriesRepeated)}
    assert not result.ok


def test_entries_can_be_relayed_to_the_ordering_offices_alone():
    result = run(ipchain.load_text(TEXT.replace("700 ms", "700 ms, relay_to: members")).value, measured=False)
    relays = [event for _, event in result.trace.only(Sent) if event.kind == "Relay"]
    assert {office for event in relays for office in event.receivers} == {"QM", "QN", "QO"}
    assert result.ok
