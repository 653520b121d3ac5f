"""The invariants of `drawn_entries` hold for random sequences of entries. Planted faults break them."""

import pytest

from ipchain.rights.dealings import dealing
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records import parts
from ipchain.rights.register import Registers
from ipchain.rights.replica import packed_store as shelf
from ipchain.rights.replica.rule_queries import RuleQueries
from tests.support.rights.drawn_entries import KINDS, OFFICES, play

SEEDS = range(12)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("seed", SEEDS)
def test_whatever_is_asked_the_statements_on_rights_hold_and_replay_gives_the_same_root(seed):
    harness = play(seed)
    again = harness.replayed()
    assert again.root == harness.registers.root
    assert again.list_right_ids() == harness.registers.list_right_ids()
    for name in again.list_right_ids():
        assert again.build_view(name, harness.today) == harness.registers.build_view(name, harness.today)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("seed", SEEDS)
def test_rights_and_dealings_that_were_held_as_bytes_are_the_same(seed, monkeypatch):
    """Offices that share a memory hold them as they are."""
    monkeypatch.setattr(shelf, "MIN_UNPACKED_RIGHTS", 1)
    harness = play(seed)
    packed, plain = harness.registers, Registers(harness.profiles, {})
    for height, batch in enumerate(harness.batches, start=1):
        plain.apply(height, batch)

    stored_rights = packed._store.rights._rights.values()
    assert sum(isinstance(right, bytes) for right in stored_rights) > len(packed.list_right_ids()) - 3
    assert packed.root == plain.root
    assert [packed.right(name) for name in packed.list_right_ids()] == [
        plain.right(name) for name in plain.list_right_ids()
    ]
    assert packed.list_all_dealings() == plain.list_all_dealings()
    for office in OFFICES:
        assert packed.list_effects(office, harness.today) == plain.list_effects(office, harness.today)


def caught_within(seeds=range(40)):
    for seed in seeds:
        try:
            play(seed)
        except Exception as error:  # noqa: BLE001 - whatever the planted fault breaks, it must be seen
            return error
    return None


class TestPlantedFaultsAreSeen:
    @pytest.mark.slow
    def test_sub_licences_without_bounds(self, monkeypatch):
        monkeypatch.setattr(dealing, "lies_within", lambda *_: True)
        assert isinstance(caught_within(range(60, 80)), AssertionError)

    @pytest.mark.slow
    def test_numbers_given_twice(self, monkeypatch):
        monkeypatch.setattr(RuleQueries, "is_number_free", lambda *_: True)
        assert isinstance(caught_within(), AssertionError)

    def test_a_division_that_leaves_the_goods_with_both(self, monkeypatch):
        whole = dealing._divide_right

        def keeps(case, right, part, goods, title):
            ruling = whole(case, right, part, goods, title)
            return dealing.Entered(right, divided_right=ruling.divided_right)

        monkeypatch.setattr(dealing, "_divide_right", keeps)
        assert isinstance(caught_within(), AssertionError)

    def test_a_sale_that_reuses_a_spent_version(self, monkeypatch):
        real = dealing.transfer_share

        def stuck(title, assignor, assignee, share):
            after = real(title, assignor, assignee, share)
            if after is None:
                return None
            tokens = tuple(dealing.replace(token, version=1) for token in after.tokens)
            return dealing.replace(after, tokens=tokens)

        monkeypatch.setattr(dealing, "transfer_share", stuck)
        assert isinstance(caught_within(), AssertionError)

    def test_acts_without_a_row(self, monkeypatch):
        monkeypatch.setattr(parts.RegisterPart, "allows", lambda *_: True)
        assert caught_within() is not None


def test_the_tables_used_here_are_those_of_the_kinds():
    assert {Kind(word) for word in KINDS} <= set(LIFE_CYCLE_TABLES)
