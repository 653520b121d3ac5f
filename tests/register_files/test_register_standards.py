"""XML registers are read as their standards define them. All names and numbers are invented."""

import gzip
from datetime import date

import pytest

from ipchain.register_files import xml_records
from ipchain.register_files.records import EarlierFiling, Licence, Pledge, UnreadableRegister
from tests.support.scenario.register_files import read, zipped


def el(path, *contents):
    """The contents in the elements of a path. A step may have attributes."""
    text = "".join(contents)
    for step in reversed(path.split("/")):
        text = f"<{step}>{text}</{step.split()[0]}>"
    return text


def party(tag, name, more=""):
    return el(tag, el("Contact/Name/EntityName", name), more)


def book(tag, name, more=""):
    path = "ApplicantAddressBook/FormattedNameAddress/Name/FreeFormatName/FreeFormatNameDetails/FreeFormatNameLine"
    return el(tag, el(path, name), more)


OWNER = el("ApplicantBag", party("Applicant", "Brindle Ltd"))


def st96(*more, office="MT", status="Registration published", owners=OWNER):
    head = el("RegistrationOfficeCode", office), el("ApplicationNumber/ApplicationNumberText", "501")
    days = el("ApplicationDate", "2019-03-14-05:00"), el("RegistrationDate", "2020-01-21")
    return el("TrademarkBag/Trademark", *head, *days, el("MarkCurrentStatusCode", status), owners, *more)


def mark(*more, number="501", office="EM", status="Registered", tag="TradeMark"):
    head = el("RegistrationOfficeCode", office), el("ApplicationNumber", number), el("ApplicationDate", "2019-10-15")
    return el(tag, *head, el("MarkCurrentStatusCode", status), *more)


def st66(*marks, beside=""):
    return el("Transaction/TransactionData", el("TradeMarkDetails", *marks), beside)


IN_BOOK = el("ApplicantDetails", book("Applicant", "Brindle Ltd"))


def only(text, office=""):
    (one,) = read(text, office).imported
    return one


def doubts(reading):
    return [note.split(": ", 1)[1].rpartition(" (")[0] for note in reading.notes if note.startswith("not understood")]


# ---- owners ---------------------------------------------------------------------------------------


def test_the_name_of_a_contact_wins_over_a_legal_form():
    owners = el("ApplicantBag", party("Applicant", "Brindle, Inc.", el("LegalEntityName", "CORPORATION")))
    assert only(st96(owners=owners, office="US", status="700")).owners == ("Brindle, Inc.",)
    alone = el("ApplicantBag/Applicant/LegalEntityName", "Brindle AG")
    assert only(st96(owners=alone, office="CH")).owners == ("Brindle AG",)
    assert read(st96(owners=alone, office="US", status="700")).refused[0].why == "the record has no owner"


@pytest.mark.parametrize(
    ("office", "numbers", "owners"),
    [("US", (31, 30, 10), ("A",)), ("US", (10, 30, 30), ("B", "C")), ("US", (1, 2, 10), ("A", "B", "C")),
     ("MT", (31, 30, 10), ("A", "B", "C"))],
)  # fmt: skip
def test_only_the_american_office_lists_former_owners(office, numbers, owners):
    parties = (party(f'Applicant c:sequenceNumber="{at}"', name) for at, name in zip(numbers, "ABC", strict=True))
    assert only(st96(owners=el("ApplicantBag", *parties), office=office)).owners == owners


def test_owners_may_stand_beside_the_mark():
    parties = (book("Applicant", name, el("ApplicantExt/PartyTypeCode", sort)) for name, sort in ("B3", "A1"))
    beside = el("ApplicantDetails", *parties)
    assert only(st66(mark(office="US", status="702"), beside=beside)).owners == ("B",)
    two = read(st66(mark(), mark(number="502"), beside=beside))
    assert (two.imported, doubts(two)) == ((), ["a party beside the rights, without a key"])


def test_an_owner_is_known_by_its_key_until_a_file_gives_its_name():
    keyed = st66(*(mark(el("ApplicantDetails/ApplicantKey/Identifier", key), number=f"5{key}") for key in "78"))
    assert [one.owners for one in read(keyed).imported] == [("7",), ("8",)]
    names = el("Transaction/ApplicantDetails", book("Applicant", "Brindle Ltd", el("ApplicantIdentifier", "7")))
    reading = read({"applicants.xml": names, "marks.xml": keyed})
    assert [one.owners for one in reading.imported] == [("Brindle Ltd",), ("8",)]
    assert any("by the office's key" in note and "marks.xml, record 2" in note for note in reading.notes)


def test_a_named_element_gives_all_its_text():
    text = st66(mark(el("ApplicantDetails/ApplicantKey/Identifier", "7")))
    assert read(text, columns=(("owner", "ApplicantKey"),)).imported[0].owners == ("7",)


# ---- states and dates -----------------------------------------------------------------------------


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("status", "before", "after"),
    [
        *((word, "filed", "filed") for word in ("Application under examination", "Filing date accorded")),
        *((word, "filed", "filed") for word in ("Classification checked", "Application accepted", "Application Filed")),
        ("Opposition pending", "opposed", "challenged"),
        ("Appeal pending", "filed", "challenged"),
        ("Action before court of justice pending", "filed", "challenged"),
        ("Interruption of proceeding", "filed", "registered"),
        ("Conversion requested", "withdrawn", "cancelled"),
        ("Akte vernichtet", "discontinued", "ceased"),
    ],
)
def test_a_status_counts_with_the_registration(status, before, after):
    assert only(st66(mark(IN_BOOK, status=status))).state == before
    text = st66(mark(IN_BOOK, el("RegistrationDate", "2020-01-21"), status=status))
    assert only(text).state == after
    assert read(text, statuses=((status, "surrendered"),)).imported[0].state == "surrendered"


def test_a_deleted_mark_that_was_not_renewed_has_expired():
    days = el("RegistrationDate", "2020-01-21"), el("ExpiryDate", "2024-01-31"), el("TerminationDate", "2024-02-01")
    one = only(st66(mark(IN_BOOK, *days, office="DE", status="Marke geloescht")))
    assert (one.state, one.expires) == ("expired", date(2024, 1, 31))


def test_singapore_registers_as_of_the_priority():
    early = IN_BOOK, el("RegistrationDate", "2019-04-16")
    assert only(st66(mark(*early, office="SG"))).registered == date(2019, 4, 16)
    assert read(st66(mark(*early))).refused[0].why == "this is before the filing"


def test_a_later_record_deletes_or_replaces_an_earlier_one():
    first = st66(*(mark(IN_BOOK, number=number) for number in "123"))
    changes = mark(IN_BOOK, number="2", status="Application withdrawn", tag='TradeMark operationCode="Update"')
    deleted = el('TradeMark operationCode="Delete"', el("RegistrationOfficeCode", "EM"), el("ApplicationNumber", "3"))
    reading = read({"a.xml": first, "b.xml": st66(changes, deleted)})
    assert [(one.number, one.state) for one in reading.imported] == [("1", "registered"), ("2", "withdrawn")]
    assert (reading.refused, {item.reason for item in reading.skipped}) == ((), {"deleted or superseded"})


def case_file(changed, status, *classes):
    header = el("case-file-header", el("filing-date", "20160324"), el("status-code", status))
    listed = (el("classification", el("international-code", one[:-1]), el("status-code", one[-1])) for one in classes)
    owner = el("case-file-owners/case-file-owner/party-name", "Brindle")
    head = el("serial-number", "4711"), el("transaction-date", changed)
    return el("daily/case-file", *head, header, el("classifications", *listed), owner)


@pytest.mark.parametrize("order", [1, -1])
def test_of_daily_files_the_newest_counts_with_its_active_classes(order):
    days = [case_file("20240101", "630", "0096"), case_file("20250101", "700", "0096", "0352", "A6")][::order]
    one = only(dict(zip(("a.xml", "b.xml"), days, strict=True)), "US")
    assert (one.state, one.classes) == ("registered", (9,))


# ---- words and designs ----------------------------------------------------------------------------


def test_the_significant_words_count_where_there_are_no_others():
    path = "MarkRepresentation/MarkReproduction/WordMarkSpecification/MarkSignificantVerbalElementText"
    assert only(st96(el(path, "DRUVANE"))).words == "DRUVANE"


def test_inline_elements_belong_to_their_text():
    title = el("p:InventionTitle", "Capturing CO<c:Sub>2</c:Sub> from<c:Br/>air")
    head = el("c:ApplicationNumber", "1001"), el("Status", "Granted"), el("Applicant/Name", "Ann <i>K</i>")
    one = only(
        f'<p:Patent xmlns:p="http://www.wipo.int/standards/XMLSchema/ST96/Patent">{title}{"".join(head)}</p:Patent>'
    )
    assert (one.kind, one.words, one.owners) == ("patent", "Capturing CO2 from air", ("Ann K",))


def test_each_design_of_an_application_is_a_right():
    status, number = el("DesignCurrentStatusCode", "Registered"), el("ApplicationNumber", "0099")
    designs = (el("Design", el("DesignIdentifier", f"0099-000{at}"), number, status, IN_BOOK) for at in (1, 2))
    assert [one.number for one in read(el("DesignDetails", *designs)).imported] == ["0099-0001", "0099-0002"]
    inner = el("DesignBag", el("Design", el("DesignIdentifier", "1"), status), el("Design", status, IN_BOOK))
    application = el("DesignApplication", number, inner, el("ApplicantBag", party("Applicant", "Tarn")))
    taken = read(application).imported
    assert [(one.number, one.kind, *one.owners) for one in taken] == [
        ("0099-1", "design", "Tarn"),
        ("0099-2", "design", "Brindle Ltd"),
    ]


# ---- licences, pledges and claims -----------------------------------------------------------------


def record(day, *more, licensee="Cirrus", event="Licence"):
    held = el("LicenceBag/Licence", *more, el("LicenseeBag", party("Licensee", licensee)))
    return el("MarkRecord/RecordLicence", el("RecordEffectiveDate", day), el("RecordLicenceCategory", event), held)


EXCLUSIVE = el("LicenceCategory", "Exclusive")
CANCELLED = el("LicenceStatusCategory", "Cancelled")
SEVENTH = el("LicenceIdentifier", "7")
CIRRUS = Licence("Cirrus", True, date(2021, 1, 1), None)


@pytest.mark.parametrize(
    ("records", "licences"),
    [
        ([record("2021-01-01", EXCLUSIVE, CANCELLED)], ()),
        ([record("2021-01-01", EXCLUSIVE), record("2020-01-01", EXCLUSIVE, CANCELLED)], (CIRRUS,)),
        ([record("2022-01-01", event="Cancellation"), record("2021-01-01", EXCLUSIVE)], ()),
        ([record("2021-01-01", SEVENTH), record("2022-01-01", SEVENTH, CANCELLED)], ()),
        ([record("2021-01-01", el("LicenceCategory", "Availability or Offer"))], ()),
    ],
)  # fmt: skip
def test_only_licences_in_force_are_taken(records, licences):
    assert only(st96(el("MarkRecordBag", *records))).licences == licences


def test_a_record_that_may_change_a_licence_refuses_its_right():
    (refused,) = read(st96(el("MarkRecordBag", record("2021-01-01", event="Other")))).refused
    assert refused.why == "this record may change or end a licence"


def test_priorities_basic_marks_and_pledges_come_along():
    def claim(day, status):
        named = el("PriorityCountryCode", "FR"), el("ApplicationNumber/ApplicationNumberText", "77")
        return el("Priority", *named, el("PriorityApplicationFilingDate", day), el("PriorityStatusCategory", status))

    claims = el("PriorityBag", claim("2018-12-01", "Accepted"), claim("2018-11-01", "Refused"))
    basic = el("RegistrationOfficeCode", "DE"), el("BasicApplicationBag/BasicApplication/BasicApplicationNumber", "88")
    pledge = el("MarkRecordBag", record("2021-01-01", el("LicenceCategory", "Security interest"), licensee="Bank"))
    reading = read(st96(claims, el("BasicRegistrationApplicationBag/BasicRegistrationApplication", *basic), pledge))
    (one,) = reading.imported
    assert one.priorities == (EarlierFiling("FR", "77", date(2018, 12, 1)),)
    assert one.basic_marks == (EarlierFiling("DE", "88", None),)
    assert (one.pledges, one.licences) == ((Pledge("Bank", date(2021, 1, 1)),), ())
    assert read(st96(el("PriorityBag", claim("2018", "Claimed")))).refused[0].field == "priority_date"


def assignment(day, conveyance, giver, taker):
    parties = el("AssignorBag", party("Assignor", giver)), el("AssigneeBag", party("Assignee", taker))
    return el("Assignment", el("AssignmentConveyanceCategory", conveyance), el("AssignmentRecordedDate", day), *parties)


def test_a_security_at_the_american_office_stands_until_it_is_released():
    entries = (
        assignment("2023-01-01", "RELEASE BY SECURED PARTY", "BANK", "Brindle Ltd"),
        *(assignment("2021-01-01", "SECURITY INTEREST", "Brindle Ltd", holder) for holder in ("Bank", "Fund")),
        assignment("2020-01-01", "ASSIGNS THE ENTIRE INTEREST", "Oldmere", "BRINDLE LTD."),
    )
    reading = read(st96(el("AssignmentBag", *entries), office="US", status="700"))
    assert (reading.imported[0].pledges, doubts(reading)) == ((Pledge("Fund", date(2021, 1, 1)),), [])


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("more", "said"),
    [
        (el("x:Extension/x:InterestedParty/Name", "Bank"), "InterestedParty"),
        (el("Owner", "Somebody"), "Owner"),
        (el("RestraintsDisposal/Text", "seized"), "RestraintsDisposal"),
        (el("MarkRecordBag/MarkRecord/RecordRightInRem/Name", "Bank"), "RecordRightInRem"),
        (el("MarkRecordBag/MarkRecord/BasicRecord/BasicRecordCategory", "Total cancellation"), "'Total cancellation'"),
        (el("MarkRecordBag/MarkRecord/RecordTransfer/HolderChangeBag/HolderBag", party("Holder", "New")), "assignment"),
        (el("AssignmentBag", assignment("2021-01-01", "LICENSE", "Brindle Ltd", "Cirrus")), "'LICENSE'"),
    ],
)
def test_what_bears_on_owner_status_or_licence_and_is_not_understood_is_reported(more, said):
    reading = read(st96(more, el("CancellationPendingIndicator", "false"), el("MarkDescription", "a licence plate")))
    assert reading.imported[0].owners == ("Brindle Ltd",)
    assert [said in doubt for doubt in doubts(reading)] == [True]


@pytest.mark.parametrize(
    ("limit", "said"),
    [
        (el("TerritoryLimitationText", "Gozo"), "territory in words"),
        (el("GoodsServicesLimitationIndicator", "true"), "goods"),
        (el("LicenceStatusCategory", "To verify"), "To verify"),
    ],
)
def test_a_licence_whose_limit_cannot_be_read_refuses_its_record(limit, said):
    reading = read(st96(el("MarkRecordBag", record("2021-01-01", limit))))
    assert [said in refusal.value for refusal in reading.refused] == [True]
    assert [row["owner"] for row in reading.build_refused_rows()] == ["Brindle Ltd"]


def test_so_is_what_stands_beside_the_rights():
    assert doubts(read(st66(mark(IN_BOOK), beside=el("LicenceDetails/Licence/Name", "Cirrus")))) == ["LicenceDetails"]


# ---- patents --------------------------------------------------------------------------------------


def event(day, state, stage, code, data=""):
    codes = el("StateCode", state), el("CurrentStageCode", stage), el("DetailedEventCode", code)
    return el("StatusEventData", el("StatusEventCode", *codes), el("EventDate", day), data)


def test_the_events_of_a_patent_give_its_state_owner_and_licences():
    def licensing(name):
        return el("LicensingInformationEventData/LicenceBag/Licence/LicenseeBag", party("Licensee", name))

    def owner(name):
        before = el("PreviousPartyBag/OwnerBag", party("Owner", "Earlier"))
        return el("PartyChangeEventData", before, el("NewPartyBag/OwnerBag", party("Owner", name)))

    events = [
        event("2015-01-05", "A", "1", "A12", el("ApplicationFilingEventData/ApplicantBag", party("Applicant", "Ann"))),
        event("2018-02-06", "A", "4", "F11"),
        event("2019-01-01", "A", "4", "R14", owner("Brindle")),
        event("2020-01-01", "A", "4", "R11", owner("Only asked")),
        event("2021-01-01", "A", "4", "S14", licensing("Cirrus")),
        event("2021-02-01", "A", "4", "S20", licensing("Bank")),
        event("2022-02-01", "A", "4", "S22", licensing("Bank")),
        event("2024-01-01", "A", "4", "U11", el("PaymentEventData/RenewalDueDate", "2025-01-05")),
    ]
    head = el("ApplicationIdentification", el("ApplicationNumber/ApplicationNumberText", "9"))
    one = only(el("PatentLegalStatus", head, el("StatusEventDataBag", *reversed(events))))
    assert (one.state, one.registered, one.owners) == ("in-force", date(2018, 2, 6), ("Brindle",))
    assert (one.licences, one.pledges, one.fee_due, one.expires) == ((CIRRUS,), (), date(2025, 1, 5), None)
    ended = only(el("PatentLegalStatus", head, el("StatusEventDataBag", *events, event("2025-07-06", "N", "6", "H13"))))
    assert (ended.state, ended.expires) == ("ceased", date(2025, 7, 6))


def document(tag, number, day, kind=""):
    return el(f"{tag}/document-id", el("country", "EP"), el("doc-number", number), el("kind", kind), el("date", day))


def test_the_european_register_counts_with_the_newest_version_of_each_list():
    def applicants(day, name):
        return el(f'applicants change-date="{day}"/applicant/addressbook/name', name)

    data = (
        document("publication-reference", "2900001", "20191127", "B1"),
        document("publication-reference", "2900001", "20111228", "A1"),
        document("application-reference", "10900001", "20100624"),
        el("parties", applicants("20111228", "Oldmere"), applicants("20191018", "Newholt")),
        el('invention-title lang="de"', "NETZ") + el('invention-title lang="en"', "NET"),
        el('licensee-data/licensee type-license="exclusive"', el("addressbook/name", "Cirrus"), el("date", "20210101")),
        el("opposition-data/opponent", el("addressbook/name", "Rival"), el("date-opposition-filed/date", "20200801")),
    )
    statuses = (el("ep-patent-status", word) for word in ("The patent has been granted", "Examination is in progress"))
    one = only(el("register-document", el("ep-patent-statuses", *statuses), el("bibliographic-data", *data)), "EP")
    assert (one.number, one.registration_number, one.words, one.owners) == ("10900001", "2900001", "NET", ("Newholt",))
    assert (one.published, one.registered) == (date(2011, 12, 28), date(2019, 11, 27))
    assert (one.state, one.licences) == ("post-grant-challenge", (CIRRUS,))


# ---- other documents ------------------------------------------------------------------------------


def test_without_a_standard_elements_count_as_columns():
    fields = el("Number", "7"), el("Mark", "VELQUOR"), el("Status", "Registered"), el("Classes", "9, 35")
    fields += (el("Design", "none"),)
    one = only(el("Trademarks/Trademark", *fields, el("Owners", el("Owner", "Ann"), el("Owner/Name", "Ben"))))
    assert (one.number, one.words, one.classes, one.owners) == ("7", "VELQUOR", (9, 35), ("Ann", "Ben"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "pack",
    [
        lambda: gzip.compress(b"<r>" + b"<a/>" * 90_000 + b"</r>", 1),
        lambda: b"<r><Trademark>" + b'<a b="" c=""/>' * 20_000,
        lambda: zipped({f"{at}.xml": "<r>" + "<a/>" * 900 + "</r>" for at in range(100)}),
    ],
)
def test_files_without_records_are_refused_after_a_fixed_amount_of_work(pack, monkeypatch):
    monkeypatch.setattr(xml_records, "_FREE_WORK", 30_000)
    with pytest.raises(UnreadableRegister, match="hardly a right"):
        read(pack())


def test_an_unknown_element_with_a_number_in_it_is_a_record():
    def hit(place, number):
        own = el("SerialNumber", place), el("ApplicationNumber", number), el("ApplicationStatus", "Registered")
        return el("Hit", *own, el("Applicant", "Ann"))

    assert [one.number for one in read(el("response/items", hit("1", "401"), hit("2", "402"))).imported] == [
        "401",
        "402",
    ]


def test_a_party_that_is_given_by_key_and_by_name_is_one_owner():
    keyed = el("ApplicantKey/URI", "http://office.example/applicant/7")
    named = book("Applicant", "Brindle Ltd", el("ApplicantIdentifier", "7"))
    assert only(st66(mark(el("ApplicantDetails", keyed, named)))).owners == ("Brindle Ltd",)


def test_a_weekly_file_of_grants_is_many_documents_without_a_status():
    def grant(number):
        data = document("publication-reference", "D9", "20241127", "S1"), el("assignees/assignee/orgname", "Brindle")
        filed = document('application-reference appl-type="design"', number, "20230101")
        whole = el('us-patent-grant status="PRODUCTION"/us-bibliographic-data-grant', *data, filed)
        return f'<?xml version="1.0"?>\n{whole}\n'

    assert read(grant("291")).imported[0].state == "registered"
    taken = read(grant("291") + grant("292"), status="registered").imported
    assert [(one.number, one.kind, one.registered) for one in taken] == [
        (number, "design", date(2024, 11, 27)) for number in ("291", "292")
    ]


def test_of_the_publications_of_an_application_the_newest_counts_with_the_original_names():
    def published(day, kind):
        spellings = (el(f'applicant data-format="{form}"/applicant-name/name', form) for form in ("epodoc", "original"))
        data = document("publication-reference", "2900001", day, kind), el("parties/applicants", *spellings)
        return el("exchange-document/bibliographic-data", *data, document("application-reference", "109", "20100624"))

    (one,) = read(el("all", published("20191127", "B1"), published("20111228", "A1")), status="in-force").imported
    assert (one.owners, one.registered) == (("original",), date(2019, 11, 27))
