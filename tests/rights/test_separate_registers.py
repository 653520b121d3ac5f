"""A slice of the campaign that compares separate registers with each office alone, and bugs that it must find."""

import pytest

from ipchain.rights.separate_registers import own_register, unrecorded_contracts
from tests.campaigns.separate_registers import FAMILIES, find_differences

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.broad) for seed in (2, 3))])
@pytest.mark.parametrize("family", FAMILIES)
def test_no_other_office_changes_the_answer_for_a_country(family, seed):
    assert list(find_differences(family, seed)) == []


def test_a_pending_request_at_a_designated_office_is_no_second_sale():
    assert list(find_differences("madrid", 51)) == []


def test_a_buyer_whose_request_is_pending_is_a_later_assignee_under_every_design():
    assert list(find_differences("classes", 51)) == []


def test_one_worldwide_title_is_found():
    assert any(find_differences("honest", 1, registers="one-title"))


def test_an_entry_that_changes_every_register_is_found(monkeypatch):
    monkeypatch.setattr(own_register._Entry, "_follows", lambda *_: True)

    assert any(relation == "alone" for relation, *_ in find_differences("honest", 1))


def test_a_refusal_abroad_that_voids_the_contract_is_found(monkeypatch):
    monkeypatch.setattr(unrecorded_contracts, "REFUSALS_OF_ONE_REGISTER", frozenset())

    assert any(relation == "alone" for relation, *_ in find_differences("one-office", 21))
