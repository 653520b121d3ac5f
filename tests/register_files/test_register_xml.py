"""XML registers and archives: what counts in them, and that those of strangers do no harm."""

# ruff: noqa: E501 - documents

import gzip
import random
import zipfile
from datetime import date

import pytest

from ipchain.register_files import archives
from ipchain.register_files.records import Licence, UnreadableRegister
from tests.support.scenario.register_files import read, table, zipped

ST96 = """<?xml version="1.0" encoding="UTF-8"?>
<t:TrademarkApplication xmlns:c="urn:common" xmlns:t="urn:marks"><t:TrademarkBag><t:Trademark>
<t:PriorityBag><t:Priority><c:ApplicationNumber><c:ApplicationNumberText>999</c:ApplicationNumberText></c:ApplicationNumber>
  <c:ApplicationDate>2015-12-01</c:ApplicationDate></t:Priority></t:PriorityBag>
<c:ApplicationNumber><c:ApplicationNumberText>4711/2016</c:ApplicationNumberText></c:ApplicationNumber>
<c:RegistrationNumber>88</c:RegistrationNumber><c:ApplicationDate>2016-03-24+01:00</c:ApplicationDate>
<t:MarkCurrentStatusCode>Registration published</t:MarkCurrentStatusCode>
<t:MarkRepresentation><t:MarkReproduction><t:WordMarkSpecification>
  <t:MarkSignificantVerbalElementText>AURORA</t:MarkSignificantVerbalElementText>
  <t:MarkVerbalElementText>AURORA &amp; CO</t:MarkVerbalElementText></t:WordMarkSpecification></t:MarkReproduction></t:MarkRepresentation>
<t:GoodsServicesBag><t:GoodsServices><t:GoodsServicesClassificationBag>
  <t:GoodsServicesClassification><t:ClassificationKindCode>Nice</t:ClassificationKindCode><t:ClassNumber>9</t:ClassNumber></t:GoodsServicesClassification>
  <t:GoodsServicesClassification><t:ClassificationKindCode>Domestic</t:ClassificationKindCode><t:ClassNumber>21</t:ClassNumber></t:GoodsServicesClassification>
  </t:GoodsServicesClassificationBag><t:ClassDescriptionBag><t:ClassDescription><t:ClassNumber>9</t:ClassNumber></t:ClassDescription></t:ClassDescriptionBag>
</t:GoodsServices></t:GoodsServicesBag>
<t:ApplicantBag><t:Applicant><c:LegalEntityName>AG</c:LegalEntityName><c:Contact><c:Name><c:EntityName>Aurora; AG</c:EntityName></c:Name></c:Contact></t:Applicant>
  <t:Applicant><c:Contact><c:Name><c:PersonName><c:PersonFullName>Ann Kelvor</c:PersonFullName></c:PersonName></c:Name></c:Contact></t:Applicant></t:ApplicantBag>
<c:RepresentativeBag><c:Representative><c:LegalEntityName>Counsel</c:LegalEntityName></c:Representative></c:RepresentativeBag>
<t:MarkRecordBag><t:MarkRecord><t:RecordLicence><t:RecordEffectiveDate>2020-01-01</t:RecordEffectiveDate><t:LicenceBag><t:Licence>
  <t:LicenceCategory>Exclusive</t:LicenceCategory><t:LicenseeBag><t:Licensee><c:Contact><c:Name><c:EntityName>Cirrus</c:EntityName></c:Name></c:Contact></t:Licensee></t:LicenseeBag>
</t:Licence></t:LicenceBag></t:RecordLicence></t:MarkRecord></t:MarkRecordBag>
</t:Trademark></t:TrademarkBag></t:TrademarkApplication>"""

CASE_FILE = """<!DOCTYPE trademark-applications-daily [<!ELEMENT case-file ANY>]>
<trademark-applications-daily><action-keys><case-file><serial-number>4711</serial-number><registration-number>0000000</registration-number>
<case-file-header><filing-date>20160324</filing-date><status-code>602</status-code><mark-identification>AURORA</mark-identification>
<attorney-name>Counsel</attorney-name></case-file-header>
<classifications><classification><international-code>009</international-code><us-code>021</us-code><status-code>6</status-code></classification></classifications>
<case-file-owners><case-file-owner><party-type>10</party-type><party-name>First</party-name></case-file-owner>
<case-file-owner><party-type>20</party-type><party-name>Aurora</party-name></case-file-owner></case-file-owners>
</case-file></action-keys></trademark-applications-daily>"""


@pytest.mark.parametrize("encoding", ["UTF-8", "UTF-16", "GB18030"])
def test_an_element_counts_by_its_place_in_the_record(encoding):
    (one,) = read(ST96.replace("UTF-8", encoding).encode(encoding)).imported
    assert (one.number, one.words, one.filed, one.classes) == ("4711/2016", "AURORA & CO", date(2016, 3, 24), (9,))
    assert one.owners == ("Aurora; AG", "Ann Kelvor")
    assert one.licences == (Licence("Cirrus", True, date(2020, 1, 1), None),)


def test_an_american_case_file_is_read_in_spite_of_its_document_type():
    (one,) = read(CASE_FILE).imported
    assert (one.number, one.words, one.state, one.owners, one.classes) == (
        "4711",
        "AURORA",
        "withdrawn",
        ("Aurora",),
        (9,),
    )


def test_archives_may_hold_one_file_for_each_mark():
    marks = {f"{number}.xml": ST96.replace("4711", number) for number in "12"} | {"1.png": "", "__MACOSX/._1.xml": ""}
    reading = read({"week.zip": zipped(marks), "3.xml.gz": gzip.compress(ST96.encode())})
    assert [one.file for one in reading.imported] == ["week.zip/1.xml", "week.zip/2.xml", "3.xml.gz"]


HARMFUL = {
    "entities that multiply": ('<!DOCTYPE a [<!ENTITY b "xx"><!ENTITY c "&b;&b;">]><a>&c;</a>', "entity of its own"),
    "an entity of another file": ('<!DOCTYPE a [<!ENTITY b SYSTEM "other.txt">]><a>&b;</a>', "entity of its own"),
    "an entity of another document type": ('<!DOCTYPE a SYSTEM "other.dtd"><a>&b;</a>', "entity of its own"),
    "entities in UTF-16": ('<!DOCTYPE a [<!ENTITY b "x">]><a/>'.encode("utf-16"), "entity of its own"),
    "deep elements": ("<a>" * 10_000, "more than 64 deep"),
    "endless names": ("<a>" + "".join(f"<b{at}/>" for at in range(30_000)), "20,000 kinds of element"),
    "an endless tag": ('<a b="' + "x" * (7 << 20), "more than 4 MiB"),
    "an endless record": ("<a><Trademark>" + "<Applicant/>" * 3_000, "more than 2,000"),
    "a file that is cut off": (ST96[:-30], "is damaged"),
    "an unknown encoding": (b'<?xml version="1.0" encoding="punycode"?><a>\xe9</a>', "not Unicode text"),
    "a page of a browser": ("<html><table/></html>", "no element for a right"),
    "archives in archives": (gzip.compress(gzip.compress(gzip.compress(gzip.compress(b"a")))), "inside archives"),
    "a method without a limit": (zipped({"a.csv": "a"}, zipfile.ZIP_BZIP2), "unusual method"),
    "half an archive": (zipped({"a.csv": table({})})[:-30], "is damaged"),
    "too many tables": (zipped({f"{at}.csv": "" for at in range(201)}), "more than 200 tables"),
    "too many rows": ("Number,Owner\n" + "1,A\n" * 1_000_001, "1,000,000 rows"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HARMFUL)
def test_a_harmful_or_damaged_file_is_refused_with_its_cause(name):
    content, cause = HARMFUL[name]
    with pytest.raises(UnreadableRegister, match=cause):
        read(content)


@pytest.mark.slow
@pytest.mark.parametrize("pack", [gzip.compress, lambda raw: zipped({"a.csv": raw[::2], "b.csv": raw[::2]})])
def test_unpacking_stops_at_the_limit(pack, monkeypatch):
    monkeypatch.setattr(archives, "MAX_REGISTER_BYTES", 3 << 20)
    with pytest.raises(UnreadableRegister, match="more than 3 MiB"):
        read(pack(b"0" * (4 << 20)))


def test_the_names_in_an_archive_lead_nowhere(tmp_path, monkeypatch):
    (tmp_path / "inner").mkdir()
    monkeypatch.chdir(tmp_path / "inner")
    assert len(read(zipped({"../marks.csv": table({})})).imported) == 1
    assert [path.name for path in tmp_path.rglob("*")] == ["inner"]


@pytest.mark.slow
def test_damaged_documents_and_archives_never_give_an_error_of_ours():
    chance = random.Random(1)
    refused = 0
    for _ in range(240):
        raw = bytearray(chance.choice([ST96.encode(), CASE_FILE.encode(), zipped({"a.csv": table({})})]))
        for _ in range(chance.randint(1, 3)):
            raw[chance.randrange(len(raw))] = chance.choice(b"\0\xff<>/a1 ")
        try:
            read(bytes(raw))
        except UnreadableRegister:
            refused += 1
    assert 40 < refused < 240
