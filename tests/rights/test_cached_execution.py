"""The caches change no store, and neither does judging: only `RegisterStore.apply` writes."""

from copy import deepcopy

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.office.office import Office
from ipchain.rights.linked_ledgers.shared_record import SharedRecord
from ipchain.rights.replica.cached_execution import CachingExecutor
from ipchain.rights.replica.executor import Executor
from ipchain.rights.replica.store import RegisterStore

pytestmark = pytest.mark.slow

LOAD = """\
ipchain: 1
title: Filings, extensions and dealings
offices: [{offices}]
consensus: {{protocol: raft, first_leader: EM}}
duration: 6 s
load:
  - register: {{kind: trade-mark}}
    rate: 20 / s
    from: 2 s
    until: 3 s
    to: [EM, JP, US]
    mix: {{register: 2, extend: 1, assign: 1, license: 1}}
"""
FOUR_OFFICES = LOAD.format(offices="EM, GB, JP, US")
EIGHT_OFFICES = LOAD.format(offices="CN, DE, EM, GB, JP, KR, PL, US")
LEGAL_SCENARIOS = ("basic-mark-falls", "confidential-licence", "office-joins", "part-of-a-mark", "two-registers")


def take_snapshot(store):
    """Copy the replicated state into values that are equal whether or not the store packs or shares them."""
    return {
        "root": store.root,
        "today": store.today,
        "suspended": store.suspended,
        "entry_count": len(store.executed_entries),
        "entry_numbers": {office: list(numbers._bounds) for office, numbers in store.entry_numbers.items()},
        "rights": list(store.rights.items()),
        "right_number_count": len(store.right_numbers),
        "acts": list(store.acts),
        "act_indexes": deepcopy(list(store.act_indexes.items())),
        "awaiting": deepcopy(list(store.awaiting.items())),
        "dependants": dict(store.dependants),
        "title_changed_at": dict(store.title_changed_at),
        "marks": dict(store.search_index.marks._first),
        "confidential_entries": dict(store.confidential_entries),
        "deposits": dict(store.deposits),
        "records": {name: (dict(record.items), list_keys(record)) for name, record in store.shared_records.items()},
        "known_elsewhere": set(store.rights_known_elsewhere),
    }


def list_keys(record):
    return [key for _, keys in sorted(record._keys.items()) for key in keys]


def record_stores(scenario):
    """Run the scenario. Return for each office a snapshot of its store at each state root."""
    snapshots = {}
    original_init = Office.__init__
    original_apply = RegisterStore.apply

    def init(office, config):
        original_init(office, config)
        snapshots[office.registers._store] = {}

    def apply(store, delta):
        original_apply(store, delta)
        if store in snapshots:
            snapshots[store][store.root] = take_snapshot(store)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Office, "__init__", init)
        patch.setattr(RegisterStore, "apply", apply)
        ipchain.run(scenario)
    return list(snapshots.values())


def find_differences(scenario):
    """Name the parts of a store that ever differ between cached and independent execution."""
    cached_offices = record_stores(scenario)
    independent_offices = record_stores(scenario.set("independent_execution", True))
    assert any(snapshot["rights"] for snapshot in cached_offices[0].values())

    differences = set()
    for cached, independent in zip(cached_offices, independent_offices, strict=True):
        assert list(cached)[-1:] == list(independent)[-1:]
        for root, snapshot in cached.items():
            differences.update(part for part, value in snapshot.items() if value != independent[root][part])
    return differences


def check_judging(monkeypatch, name):
    """Run a scenario. Return for each entry whether judging left the store as it was."""
    results = []
    original_judge = Executor.judge

    def judge(executor, *arguments):
        before = take_snapshot(executor._store)
        execution = original_judge(executor, *arguments)
        results.append(take_snapshot(executor._store) == before)
        return execution

    monkeypatch.setattr(Executor, "judge", judge)
    ipchain.run(ipchain.load(name).set("independent_execution", True))
    return results


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("text", [FOUR_OFFICES, EIGHT_OFFICES], ids=["entries", "blocks"])
def test_cached_and_independent_execution_of_a_load_leave_equal_stores(text):
    assert not find_differences(ipchain.load_text(text))


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("name", LEGAL_SCENARIOS)
def test_cached_and_independent_execution_of_a_legal_scenario_leave_equal_stores(name):
    assert not find_differences(ipchain.load(name))


def test_a_cached_block_that_omits_an_index_is_caught(monkeypatch):
    merge = CachingExecutor._merge
    monkeypatch.setattr(CachingExecutor, "_merge", lambda *arguments: replace(merge(*arguments), title_changed_at={}))
    scenario = ipchain.load_text(EIGHT_OFFICES.replace("20 / s", "8 / s"))

    assert find_differences(scenario) == {"title_changed_at"}


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("name", LEGAL_SCENARIOS)
def test_judging_leaves_the_store_unchanged(monkeypatch, name):
    assert set(check_judging(monkeypatch, name)) == {True}


def test_a_draft_that_writes_to_a_stored_record_is_caught(monkeypatch):
    monkeypatch.setattr(SharedRecord, "copy", lambda record: record)

    assert not all(check_judging(monkeypatch, "two-registers"))
