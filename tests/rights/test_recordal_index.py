"""The index of a right's recordals follows the right, whether that grows, goes back or is rewritten."""

from datetime import date
from types import SimpleNamespace

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.licences import GrantedLicence
from ipchain.analysis.checkers.second_reading.record import RightState
from ipchain.rights.actions import License
from ipchain.rights.records.contract_terms import Recordal
from ipchain.rights.records.licences import Licence
from ipchain.rights.records.recordal_index import RecordalIndexCache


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
    day = date(2027, 6, 1)
    first, second = (
        Licence(number, "EM", "a", "b", ("EM",), False, day, None, False, 0, entry=bytes([number])) for number in (1, 2)
    )
    ended = replace(first, until=day)
    act = License("r", "a", "b", ("EM",), False, 0, 0, 0, False)
    cache = RecordalIndexCache()
    record = RightState("r")
    for licences in ((first,), (first, second), (ended, second), (first, second), (second,), ()):
        running_places = [place for place, licence in enumerate(licences) if licence.until is None]
        index = cache.index(SimpleNamespace(id="r", recordals=(), licences=licences)).licences
        assert index.find_places("licensee", "b", day) == running_places
        for entry in (first.entry, second.entry):
            assert index.find_places("entry", entry) == [i for i, item in enumerate(licences) if item.entry == entry]

        record.licences[:] = [
            GrantedLicence("EM", act, 1, 1 if item.until else 2, entry=item.entry.hex(), contract=str(item.number))
            for item in licences
        ]
        assert record.index_licences().find_unexpired("b", 1) == running_places
        assert record.index_licences().by_entry == {licence.entry: [licence] for licence in record.licences}
        assert record.index_licences().by_contract == {licence.contract: [licence] for licence in record.licences}
