"""The XML paths at which the WIPO standards and the offices store each field of a right.

A *scope* is an element whose contents are collected together: a right, a party, a licence. Its table in `_SCOPES` maps
each field to space-separated paths, relative to that element. If several paths match, the earlier one wins. Case and
hyphens are ignored, and elements that end in `Bag` or `Details` are omitted from paths, so one table serves ST.96 and
its predecessors.

In a path, `.` is the element itself, `**/` any depth, and `@` an attribute. Three keys are not fields: `>scope` lists
the elements that open a nested scope, `+` the known parents of fields, and `-` the elements to skip.

Sources: the schemas of WIPO ST.96 V6.0, of the EPO's register (rplus.xsd) and of the DPMA's; files of the EUIPO, the
USPTO, the EPO and the DPMA in ST.36, ST.66 and ST.86. `xml_codes` says what the values mean.
"""

import re
from collections.abc import Mapping
from functools import cache
from typing import Final

from ipchain.register_files.columns import normalise_words

_APPLICATION_NUMBER: Final = "{0}/ApplicationNumberText {0} {0}/ST13ApplicationNumber"


def _list_number_paths(element: str) -> str:
    return _APPLICATION_NUMBER.format(element)


_SCOPES: Final[Mapping[str, Mapping[str, str]]] = {
    # ST.66, ST.86, and the marks and designs of ST.96. An application has the fields of its designs.
    "right": {
        "number": f"{_list_number_paths('ApplicationNumber')} DesignApplicationNumber ST13ApplicationNumber",
        "design": "DesignIdentifier",
        "reference": "ApplicantFileReference",
        "registration_number": "RegistrationNumber InternationalRegistrationNumber",
        "office": "RegistrationOfficeCode",
        "operation": "@operationCode @operationCategory",
        "words": "**/WordMarkSpecification/MarkVerbalElementText MarkVerbalElementText "
        "**/WordMarkSpecification/MarkSignificantVerbalElementText MarkSignificantVerbalElementText "
        "DesignTitleText DesignTitle VerbalElementText "
        "IndicationProduct",
        "status": "MarkCurrentStatusCode DesignCurrentStatusCategory DesignCurrentStatusCode "
        "DE_ST86Extension/DesignStatus DesignApplicationCurrentStatusCategory DesignApplicationCurrentStatusCode",
        "status_date": "DesignCurrentStatusDate",
        "state_since": "MarkCurrentStatusDate",
        "filed": "ApplicationDate ApplicationDateTime DesignApplicationDate",
        "published": "ApplicationPublicationDate PublicationDate Publication/PublicationDate",
        "registered": "RegistrationDate",
        "expires": "ExpiryDate",
        "ended": "TerminationDate DE_ST86Extension/CancellationDate "
        "NationalTrademarkInformation/RegistrationCancelledDate NationalTrademarkInformation/ApplicationAbandonedDate",
        "fee_due": "DE_ST86Extension/PaymentDeadline",
        "territory": "DesignatedCountry/DesignatedCountryCode DesignatedCountryCode",
        ">right": "Design",
        ">applicant": "Applicant ApplicantKey PartyIdentifier",
        ">owner": "Holder HolderKey",
        ">classes": "GoodsServices ClassDescription GoodsServicesClassification",
        ">priority": "Priority",
        ">basic": "BasicRegistrationApplication",
        ">recordal": "MarkRecord DesignRecord DE_ST86Extension/DesignRecord RecordLicence Licence Assignment "
        "AssignmentBagExt/Assignment",
        "-": "Representative RepresentativeKey NationalRepresentative NationalCorrespondent RecordAttorney Staff "
        "CorrespondenceAddress Designer Seniority ExhibitionPriority Opposition MarkEvent DesignEvent AssociatedMark "
        "DesignApplicationEvent PreviousRegistration DesignApplicationCurrentStatusDate "
        "RenewalCurrentStatusCode NonUseCancelledIndicator NationalAssignmentTotalQuantity **/DefermentStatus "
        "**/MarkCurrentStatusExternalDescriptionText **/MarkCurrentStatusInternalDescriptionText **/MaintenanceFiling "
        "**/DecisionStatusText Publication/NationalPublication **/MarkImage",
    },
    "case file": {
        "number": "serial-number",
        "registration_number": "registration-number",
        "changed": "transaction-date",
        "words": "case-file-header/mark-identification",
        "status": "case-file-header/status-code",
        "filed": "case-file-header/filing-date",
        "published": "case-file-header/published-for-opposition-date",
        "registered": "case-file-header/registration-date",
        "ended": "case-file-header/cancellation-date case-file-header/abandonment-date",
        "fee_due": "international-registration/international-renewal-date",
        ">owner": "case-file-owners/case-file-owner",
        ">classes": "classifications/classification",
        ">priority": "foreign-applications/foreign-application international-registration/priority-claimed-date",
        "-": "case-file-header/status-date case-file-event-statements madrid-international-filing-requests "
        "international-registration/first-refusal-in international-registration/international-status-code "
        "international-registration/international-status-date",
    },
    "ST.96 patent": {
        "number": _list_number_paths("ApplicationIdentification/ApplicationNumber"),
        "reference": "ApplicationIdentification/ApplicantFileReference",
        "office": "ApplicationIdentification/IPOfficeCode",
        "kind": "IPRightKindCategory ApplicationIdentification/InventionSubjectMatterCategory",
        "registration_number": "PatentGrantIdentification/PatentNumber",
        "words": "InventionTitle",
        "filed": "ApplicationIdentification/FilingDate",
        "published": "PatentPublicationIdentification/PublicationDate",
        "registered": "PatentGrantIdentification/GrantDate GrantPublicationDate",
        "ended": "PatentRevocationDate ApplicationWithdrawnDate ApplicationDeemedWithdrawnDate",
        ">applicant": "Applicant",
        ">owner": "Owner Assignee",
        ">priority": "PriorityClaim",
        ">recordal": "StatusEventData Licence",
        "-": "Inventor RegisteredPractitioner Examiner CorrespondenceAddress ReferenceCitation RelatedDocument "
        "PatentClassification CPCClassification IPCClassification IPCRClassification ECLAClassification",
    },
    # The EPO, the DPMA and the USPTO. The EPO's register repeats an element for each change: see `version`.
    "ST.36 patent": {
        "number": "application-reference/document-id/doc-number",
        "office": "application-reference/document-id/country",
        "kind": "office-specific-bib-data/type-of-ip-right application-reference/@appl-type",
        "words": "invention-title",
        "status": "ep-patent-statuses/ep-patent-status office-specific-bib-data/status @status",
        "filed": "application-reference/document-id/date",
        "published": "office-specific-bib-data/date-of-first-publication",
        "registered": "office-specific-bib-data/date-of-publication-of-grant "
        "office-specific-bib-data/publication-of-date-of-registration",
        "expires": "office-specific-bib-data/end-of-term-of-protection",
        "ended": "date-of-revocation/date date-application-refused/date date-application-withdrawn-by-applicant/date "
        "date-application-deemed-withdrawn/date",
        "fee_due": "office-specific-bib-data/due-date",
        "not_granted": "dates-of-public-availability/examined-printed-without-grant/document-id/date",
        "extension": "us-term-of-grant/us-term-extension",
        "opposed": "opposition-data/opponent/date-opposition-filed/date",
        ">publication": "publication-reference publication-references/publication-reference",
        ">version": "parties/applicants us-parties/us-applicants assignees licensee-data priority-claims",
        "-": "parties/inventors parties/agents parties/correspondence-address references-cited related-documents "
        "search-reports-information events events-data procedural-data opposition-data/opponent/opponent-status "
        "abstract description claims drawings us-parties/inventors us-parties/agents us-references-cited "
        "us-related-documents us-field-of-classification-search classifications-ipcr classifications-cpc "
        "patent-classifications",
    },
    "version": {
        "changed": "@change-date",
        ">applicant": "applicant us-applicant",
        ">owner": "assignee",
        ">licensee": "licensee",
        ">priority": "priority-claim",
    },
    "publication": {"code": "document-id/kind", "document": "document-id/doc-number", "day": "document-id/date"},
    "party": {
        "name": "**/EntityName **/PersonFullName **/OrganizationStandardName **/OrganizationName party-name **/orgname "
        "ApplicantName OwnerName **/FullName **/FreeFormatNameLine **/Name .",
        "first_name": "**/FirstName",
        "middle_name": "**/MiddleName",
        "last_name": "**/LastName **/FirstLastName",
        "second_last_name": "**/SecondLastName",
        "legal_name": "LegalEntityName",
        "key": "PartyIdentifier ApplicantIdentifier HolderIdentifier LicenseeIdentifier Identifier URI",
        "country": "**/CountryCode **/AddressCountryCode **/FormattedAddressCountryCode **/address/country country",
        "party_type": "party-type ApplicantExt/PartyTypeCode",
        "sequence": "@sequenceNumber",
        "designation": "@designation",
        "spelling": "@data-format",
        "category": "@type-license",
        "licence_start": "date",
        "licence_territory": "effective-in/country",
        "-": "nationality residence Entitlement AssignmentConveyanceCategory AssignmentIdentifier attorney-or-agent "
        "AssignmentExecutionDate Representative CorrespondenceAddress",
    },
    "classes": {
        "classes": "ClassNumber international-code .",
        "class_system": "ClassificationKindCode",
        "class_status": "status-code ClassNumberStatusCode NationalStatus/NationalStatusCode",
        ">classes": "GoodsServicesClassification ClassDescription",
        "-": "status-date ClassNumberStatusCategory ClassDescriptionExt NationalStatus/NationalStatusCategory "
        "**/NationalStatusDate **/NationalStatusExternalDescriptionText **/NationalStatusInternalDescriptionText",
    },
    "priority": {
        "priority_office": "PriorityCountryCode IPOfficeCode **/country",
        "priority_number": f"PriorityNumber {_list_number_paths('ApplicationNumber')} **/doc-number",
        "priority_date": "PriorityDate PriorityApplicationFilingDate FilingDate **/date .",
        "claim_status": "PriorityStatusCategory PriorityStatusCode foreign-priority-claim-in",
        "is_partial": "PriorityPartialIndicator",
        "-": "PriorityStatusDate PriorityHolderName PriorityDocument",
    },
    "basic": {
        "basic_office": "RegistrationOfficeCode BasicApplication/BasicApplicationNumber/IPOfficeCode",
        "basic_number": f"{_list_number_paths('BasicApplication/BasicApplicationNumber')} **/BasicRegistrationNumber",
        "basic_date": "**/BasicApplicationDate **/BasicRegistrationDate",
    },
    # A register entry about a right: an ST.66 record, a USPTO assignment, an ST.27 event, or a licence within one.
    "recordal": {
        "of": "**/DesignIdentifier **/TrademarkIdentifier",
        "identifier": "LicenceIdentifier LicenceNumber",
        "what": "**/BasicRecordKind **/BasicRecordCategory **/DesignBasicRecordCategory **/LegalStatus "
        "AssignmentConveyanceCategory **/RecordShortNotationCategory",
        "ground": "**/LegalGround",
        "day": "EffectiveDate EventDate **/RecordEffectiveDate AssignmentRecordedDate **/RecordFilingDate "
        "PublicationDate",
        "licence_event": "**/RecordLicenceCategory **/RecordLicenceKind **/LicenceRecordCategory",
        "category": "LicenceCategory LicenceKind exclusive LicenceExclusive",
        "licence_status": "LicenceStatusCategory LicenceStatusCode LicenceStatus **/RecordCurrentStatusCode",
        "licence_start": "PeriodLimitationStartDate StartDate LicenceStartDate",
        "licence_date": "LicenceDate",
        "licence_end": "PeriodLimitationEndDate EndDate LicenceEndDate",
        "licence_territory": "**/TerritoryLimitationCountryCode **/RecordDesignatedCountryCode **/CountryCode "
        "TerritoryLimitationText",
        "licence_classes": "GoodsServicesLimitation/ClassDescription/ClassNumber",
        "limitation": "GoodsServicesLimitation/GoodsServicesLimitationCategory GoodsServicesLimitationIndicator "
        "LimitationIndicator",
        "period": "PeriodLimitationText",
        "is_sublicence": "SublicenceIndicator RelatedLicenceIdentifier",
        "stage": "StatusEventCode/CurrentStageCode",
        "previous_stage": "StatusEventCode/PreviousStageCode",
        "state_code": "StatusEventCode/StateCode",
        "event": "StatusEventCode/DetailedEventCode",
        "words": "**/InventionTitle",
        "ended": "**/NotInForceDate",
        "expires": "IPRightCessationEventData/ExpiryDate",
        "fee_due": "**/RenewalDueDate",
        "is_last_term": "**/RenewalBlockedIndicator",
        "share": "**/TransferCategory **/RecordTransferCategory",
        "+": "RecordLicence RecordTransfer LicensingInformationEventData StatusEventCode",
        ">recordal": "**/Licence",
        ">licensee": "**/Licensee **/LicenseeKey **/LicenseeApplicant",
        ">owner": "**/Owner **/Assignee **/Holder **/NewHolder",
        ">applicant": "**/Applicant",
        ">assignor": "**/Assignor",
        ">priority": "**/PriorityApplicationIdentification",
        "-": "**/PreviousHolder **/PreviousPartyBag **/PreviousHolderBag **/PreviousLicenceBag **/Representative "
        "**/Claimant **/ClaimantKey **/Inventor **/RegisteredPractitioner **/CorrespondenceAddress Registrant "
        "NationalRepresentative NationalCorrespondent **/RecordChangeNameAddress **/LicenceDocument LicenceEvent "
        "LicenceReference StatusEventIdentifier AssignmentIdentifier AssignmentReceivedDate "
        "AssignmentMailedDate AssignmentExecutedDate AssignmentGroupCategory AssignmentDocument AssignmentDocumentBag",
    },
}  # fmt: skip

ELEMENTS_SINCE_0_4: Final = frozenset({"licenseeapplicant", "licencestartdate", "licenceenddate", "licenceexclusive"})
"""The normalised names that version 0.3 did not know. They are not verified against the schema of ST.66."""

PARTY_SCOPES: Final = dict.fromkeys(("applicant", "owner", "licensee", "assignor"), "party")
"""The scopes for parties, which all use the table `party`."""

RECORD_ELEMENTS: Final = {
    "trademark": ("right", "trade-mark"),
    "design": ("right", "design"),
    "designapplication": ("right", "design"),
    "casefile": ("case file", "trade-mark"),
    "patentlegalstatus": ("ST.96 patent", "patent"),
    "bibliographicdata": ("ST.96 patent", "patent"),
    **dict.fromkeys(
        ("registerdocument", "exchangedocument", "dpmapatentdocument", "uspatentgrant", "uspatentapplication"),
        ("ST.36 patent", "patent"),
    ),
}
"""The elements that hold a right, each with its scope and the kind of right that it implies."""

TRANSACTION_LEVEL_SCOPES: Final = {
    "applicant": "applicant", "applicantkey": "applicant", "holder": "owner", "markrecord": "recordal",
    "designrecord": "recordal",
}  # fmt: skip
"""The elements that a transaction may have next to its rights rather than inside them, each with its scope."""

_CONTAINER: Final = re.compile(r".+(?:bag|details)|(?:us)?bibliographicdata(?:grant|application)?")
_LEGALLY_RELEVANT: Final = re.compile(
    "owner|holder|proprietor|inhaber|(?<!office)assign|transfer|interestedpart|former|status|cancel|terminat|laps|withdr|abandon|"
    "surrender|revo[ck]|invalid|refus|licen|lizenz|pledge|securityinterest|mortgage|inrem|restraint|disposal|seiz|"
    "insolv|restrict|encumbr|unitarypatent"
)


def normalise_xml_name(name: str) -> str:
    """Normalise the name of an element or attribute: no namespace prefix, no punctuation, lower case."""
    return normalise_words(name.rpartition(":")[2]).replace(" ", "")


def is_container(word: str) -> bool:
    """Return whether the element is a mere wrapper, which paths omit."""
    return _CONTAINER.fullmatch(word) is not None


def is_legally_relevant(word: str) -> bool:
    """Return whether an element of this name may say who owns a right, whether it is in force, or who may use it."""
    return _LEGALLY_RELEVANT.search(word) is not None


def find_path_target(scope: str, path: tuple[str, ...]) -> tuple[str, int]:
    """Return the field, `>scope`, `+` or `-` at this path, with its rank. The name is empty for an unknown path."""
    table = _compile_scope(PARTY_SCOPES.get(scope, scope))
    wildcard_paths = (("**", *path[start:]) for start in range(len(path)))
    return next((table[key] for key in (path, *wildcard_paths) if key in table), ("", 0))


@cache
def _compile_scope(scope: str) -> dict[tuple[str, ...], tuple[str, int]]:
    """Invert a scope's table: map each normalised path to its target and rank."""

    def normalise_step(name: str) -> str:
        if name == "**":
            return name
        prefix = "@" if name.startswith("@") else ""
        return prefix + normalise_xml_name(name)

    return {
        tuple(filter(None, map(normalise_step, path.split("/")))): (target, rank)
        for target, paths in _SCOPES[scope].items()
        for rank, path in enumerate(paths.split())
    }
