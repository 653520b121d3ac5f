"""Unicode is read in every form. Any other text is refused, with names in each usual encoding, until one is named."""

import gzip
import json
import re

import pytest

from ipchain.register_files.records import UnreadableRegister
from tests.support.scenario.plain_tables import read_plain
from tests.support.scenario.register_files import read, table

OWNERS = {
    "windows-1250": "Paweł Dąbrowski",
    "windows-1251": "Аврора",
    "windows-1252": "Müller AG",
    "windows-1253": "Αθηνά",
    "windows-1254": "Doğan Çelik",
    "windows-1257": "Žydrūnas Šarkė",
    "gb18030": "极光公司",
    "cp932": "株式会社オーロラ",
}
XML = "<marks><mark><number>7</number><status>Filed</status><owner>{}</owner></mark></marks>"
FORMS = {
    "table": lambda owner: table({"owner": owner}),
    "JSON": lambda owner: json.dumps([{"number": "7", "status": "Filed", "owner": owner}], ensure_ascii=False),
    "XML": XML.format,
    "XML that says UTF-8": lambda owner: '<?xml version="1.0" encoding="UTF-8"?>' + XML.format(owner),
}


def read_owners(raw, **hints):
    return [owner for right in read(raw, kind="trade-mark", **hints).imported for owner in right.owners]


def list_choices(raw, reader=read, **hints):
    with pytest.raises(UnreadableRegister, match="save it as UTF-8") as refused:
        reader(raw, **hints)
    return dict(re.fullmatch("'encoding: (.+)' gives '(.*)'", line).groups() for line in refused.value.further_lines)


@pytest.mark.sampled(7)
@pytest.mark.parametrize("encoding", OWNERS)
@pytest.mark.parametrize("form", FORMS)
def test_a_code_page_is_refused_until_it_is_named(form, encoding):
    raw = FORMS[form](OWNERS[encoding]).encode(encoding)

    assert list_choices(raw)[encoding] == OWNERS[encoding]
    assert read_owners(raw, encoding=encoding) == [OWNERS[encoding]]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"])
@pytest.mark.parametrize("form", FORMS)
def test_unicode_needs_no_encoding_and_ignores_one(form, encoding):
    raw = FORMS[form]("Paweł").encode(encoding)
    assert read_owners(raw) == read_owners(raw, encoding="windows-1252") == ["Paweł"]


@pytest.mark.parametrize("encoding", OWNERS)
def test_xml_is_in_the_encoding_that_it_declares(encoding):
    text = f'<?xml version="1.0" encoding="{encoding}"?>' + XML.format(OWNERS[encoding])
    assert read_owners(text.encode(encoding)) == [OWNERS[encoding]]


def test_the_names_tell_the_encodings_apart_although_the_first_ones_do_not():
    owners = [*(f"Müller {index}" for index in range(50)), "Doğan"]
    choices = list_choices(table(*({"owner": owner} for owner in owners)).encode("windows-1254"))

    assert choices["windows-1254"] == "Müller 0, Doğan"
    assert choices["windows-1252"] == "Müller 0, Doðan"


def test_a_name_is_shown_rather_than_a_heading():
    assert list_choices("注册号,申请人,商标状态\n7,极光公司,已注册\n".encode("gb18030"))["gb18030"] == "极光公司"


def test_an_archive_a_plain_table_and_a_wrong_encoding_get_the_same_choice():
    raw = "number,status,owner\n7,filed,Łódź\n".encode("windows-1250")

    assert list_choices(raw)["windows-1250"] == "Łódź"
    assert list_choices(gzip.compress(raw)) == list_choices(raw, read_plain) == list_choices(raw)
    assert list_choices(raw, encoding="gb18030") == list_choices(raw)


def test_damaged_unicode_gets_no_choice():
    assert list_choices(table({}).encode("utf-16")[:-1]) == {}
