"""The index of a right's recordals follows the right, whether that grows, goes back or is rewritten."""

from datetime import date
from types import SimpleNamespace

from ipchain.analysis.checkers.second_reading.record import RightState
from ipchain.rights.contract_terms import Recordal
from ipchain.rights.recordal_index import RecordalIndexCache


def test_the_index_has_the_recordals_of_the_right_that_it_was_last_given():
    day = date(2027, 6, 1)
    first, second, renamed = (
        Recordal("EM", reference, reference.encode(), contract, b"terms", 0, day, "r", "EM", reference)
        for reference, contract in (("1", "a"), ("2", "b"), ("1", "c"))
    )
    cache = RecordalIndexCache()
    for recordals in ((first,), (first, second), (first,), (second, first), (renamed, second)):
        index = cache.index(SimpleNamespace(id="r", recordals=recordals, licences=()))
        expected = [(recordal.contract, [recordal]) for recordal in recordals]
        assert list(index.by_contract.items()) == expected
        assert list(index.by_terms[b"terms"].by_contract.items()) == expected


def test_both_indexes_of_licences_follow_an_end_and_a_removal():
    first, second, ended = (
        SimpleNamespace(
            entry=entry, contract=entry.upper(), until=until, office="EM", act=SimpleNamespace(licensee="b")
        )
        for entry, until in (("a", 0), ("b", 0), ("a", 1))
    )
    cache = RecordalIndexCache()
    record = RightState("r")
    for licences in ((first,), (first, second), (ended, second), (second,), ()):
        by_entry = {licence.entry: [licence] for licence in licences}
        assert cache.index(SimpleNamespace(id="r", recordals=(), licences=licences)).licences_by_entry == by_entry
        record.licences[:] = licences
        assert record.index_licences().by_entry == by_entry
        assert record.index_licences().by_contract == {licence.contract: [licence] for licence in licences}
