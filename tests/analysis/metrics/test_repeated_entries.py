"""The metric `repeated_entries` agrees with the blocks, and shows a leader that proposes committed entries again."""

import pytest

import ipchain
from ipchain.foundation.trace import BlockCommitted, EntrySkipped
from ipchain.office.mempool import Mempool
from tests.support.mutants.mutant import edited

pytestmark = pytest.mark.slow

LOAD = "ipchain: 1\noffices: [EM, GB, JP, US]\nduration: 60 s\nload: {rate: 1/s, until: 40 s}\n"
LEADER_CRASH = LOAD + "faults: [{at: 10 s, for: 10 s, crash: leader}]\n"
forget_to_drop_committed = edited(Mempool.remove_committed, "self._unproposed.pop(digest, None)", "pass")


def count_copies_in_blocks(result):
    """Count from the entries that the blocks list, and not from the outcomes that the offices report."""
    events = [event for _, event in result.trace.records]
    entries_by_height = {event.height: event.entries for event in events if type(event) is BlockCommitted}
    skipped = {(event.height, event.index) for event in events if type(event) is EntrySkipped}
    executed = [
        entry
        for height, entries in entries_by_height.items()
        for index, entry in enumerate(entries)
        if (height, index) not in skipped
    ]
    return len(executed) - len(set(executed))


def read_metric(result):
    return next(metric.stats["total"] for metric in result.measurements if metric.name == "repeated_entries")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff", "tendermint", "authority", "hub"])
def test_the_metric_agrees_with_the_blocks_when_messages_are_lost(protocol):
    text = f"{LOAD}consensus: {protocol}\nfaults: [{{at: 5 s, for: 20 s, loss: 25 %}}]\n"
    result = ipchain.run(ipchain.load_text(text))

    assert read_metric(result) == count_copies_in_blocks(result)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("trace", ["full", "short"])
def test_the_metric_counts_what_a_new_leader_proposes_again(monkeypatch, trace):
    forget_to_drop_committed(monkeypatch)
    result = ipchain.run(ipchain.load_text(f"{LEADER_CRASH}trace: {trace}\n"))

    assert read_metric(result) == count_copies_in_blocks(result) > 0
