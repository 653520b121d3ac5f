"""Names that a legacy encoding has garbled are listed by row, and a question mark that is meant is not."""

import pytest

from tests.support.scenario.register_files import read, table


def list_garbled(text, encoding=""):
    return [(name.row, name.field, name.text) for name in read(text, "DE", encoding=encoding).garbled]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("name", ["?ód?", "Wa??sa", "Gda?sk", "?KODA", "??? ??????", "MÃ¼ller", "M\ufffdller"])
@pytest.mark.parametrize(("column", "field"), [("mark", "words"), ("owner", "owner")])
def test_a_garbled_name_is_listed_with_its_row(name, column, field):
    assert list_garbled(table({}, {column: name})) == [(3, field, name)]


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_sound_names_raise_no_alarm(encoding):
    marks = ("GOT MILK?", "Why? Because!", "WHAT???", "?", "¿Qué?", "Et alors ?", "Why?Not", "SÃO JOÃO", "CAFÉ®")
    rows = ({"mark": mark, "owner": "Guess?, Inc."} for mark in marks)
    assert list_garbled(table(*rows, {"owner": "Müller AG"}).encode(encoding), encoding) == []


def test_a_doubtful_name_counts_only_with_other_evidence():
    doubtful = {"owner": "Kova? AG"}

    assert list_garbled(table(doubtful)) == []
    assert list_garbled(table(doubtful, {"owner": "Müller AG"}).encode("cp1252"), "cp1252") == [
        (2, "owner", "Kova? AG")
    ]
    assert len(list_garbled(table(doubtful, {"mark": "Gda?sk"}))) == 2


def test_a_garbled_licensee_is_listed():
    text = "Number,Status,Owner,Licensee\n7,Filed,Aurora AG,?ód? SA\n"
    assert list_garbled(text) == [(2, "licensee", "?ód? SA")]
