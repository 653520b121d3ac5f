"""The named clauses of the ledger's law, each with the edition of the law that introduced it.

A rule asks whether its clause applies (`LegalProfile.has`), and never compares editions itself. A ruling cites its
clause in its `Grounds`. The wording of each clause is in the section `clauses` of the language files.

What a clause computes is in `periods` and in the rule of each act. The facts of each edition are in `law_editions`.
"""

from collections.abc import Mapping
from typing import Final

from msgspec import Struct

FIRST_EDITION: Final = "2026-11"
"""The edition of all stored data that names none."""
EDITION_2026: Final = "2026-12"
EDITION_2027: Final = "2027-01"
EDITION_2027_02: Final = "2027-02"
EDITION_2027_03: Final = "2027-03"
EDITION_2027_04: Final = "2027-04"
EDITION_2027_05: Final = "2027-05"
EDITION_2027_06: Final = "2027-06"
EDITION_2027_07: Final = "2027-07"
EDITION_2027_08: Final = "2027-08"
EDITION_2027_09: Final = "2027-09"
EDITIONS: Final = (
    FIRST_EDITION,
    EDITION_2026,
    EDITION_2027,
    EDITION_2027_02,
    EDITION_2027_03,
    EDITION_2027_04,
    EDITION_2027_05,
    EDITION_2027_06,
    EDITION_2027_07,
    EDITION_2027_08,
    EDITION_2027_09,
)
NEWEST_EDITION: Final = EDITIONS[-1]
OLDER_EDITIONS: Final = EDITIONS[:-1]


class Clause(Struct, frozen=True):
    """One rule of law, and the first edition that has it.

    `articles` cites the treaty for each kind of right; the key `""` stands for all other kinds. A clause without
    articles is a rule of the ledger itself, or takes its citations from the office's legal facts.
    """

    name: str
    first_edition: str = FIRST_EDITION
    articles: Mapping[str, str] = {}

    def get_article(self, kind: str) -> str:
        """Return the treaty article for this kind of right, or "" if there is none."""
        return self.articles.get(kind, self.articles.get("", ""))

    def is_in_version(self, law: str) -> bool:
        """Return whether this version of the law has the clause. A version's text begins with its edition."""
        return self.first_edition <= law


# ---- the ledger ---------------------------------------------------------------------------------

ENTRY: Final = Clause("entry")
KEYS: Final = Clause("keys")
MEMBERS_REVOKE: Final = Clause("members-revoke", EDITION_2027_05)
NAMED_CHANGES: Final = Clause("named-changes", EDITION_2027_05)
SEVERABILITY: Final = Clause("severability", EDITION_2027_06)
NEW_OFFICES: Final = Clause("new-offices", EDITION_2027_07)
REQUEST: Final = Clause("request")
OWN_REGISTER: Final = Clause("own-register")
LIFE_CYCLE: Final = Clause("life-cycle")
ENDED_BY_ENTRY: Final = Clause("ended-by-entry")
UNIQUE_REFERENCES: Final = Clause("unique-references", EDITION_2026)
OFFICE_ORDER: Final = Clause("office-order", EDITION_2027_05)
OUTDATED_ENDORSEMENTS: Final = Clause("outdated-endorsements", EDITION_2027_05)
RECEIPT: Final = Clause("receipt", EDITION_2027)
LEDGER_DAY: Final = Clause("ledger-day", EDITION_2027_02)
SETTINGS: Final = Clause("settings", EDITION_2027)
LINKS: Final = Clause("links")
SHARED_RECORDS: Final = Clause("shared-records", EDITION_2027)
FOLLOWING: Final = Clause("following")
REGISTRY: Final = Clause("registry")
IMPORTS: Final = Clause("imports")
PARTICULARS: Final = Clause("particulars", EDITION_2027)
IMPORT_AS_STATED: Final = Clause("import-as-stated", EDITION_2027_06)
UNDATED_TERM: Final = Clause("undated-term", EDITION_2027_08)
CERTIFICATES: Final = Clause("certificates", EDITION_2027)
HAND_OVER: Final = Clause("hand-over")
DEPOSITS: Final = Clause("deposits", EDITION_2027)

# ---- filing -------------------------------------------------------------------------------------

FILING: Final = Clause("filing")
EARLIER_MARKS: Final = Clause("earlier-marks", EDITION_2026)
PARTIAL_REFUSAL: Final = Clause("partial-refusal", EDITION_2027)
EXAMINATION: Final = Clause("examination", EDITION_2027)
STATED_DAYS: Final = Clause("stated-days", EDITION_2027_02)
AWAITED_REFUSAL: Final = Clause("awaited-refusal", EDITION_2027_07)
AWAITED_STEP: Final = Clause("awaited-step")
PROVISIONAL_REFUSAL: Final = Clause("provisional-refusal", EDITION_2027_07)
PUBLICATION_DAY: Final = Clause("publication-day", EDITION_2027_07)
PRIORITY: Final = Clause(
    "priority", articles={"": "Paris Convention Art. 4", "variety": "UPOV Convention of 1991 Art. 11"}
)
FIRST_APPLICATION: Final = Clause(
    "first-application",
    EDITION_2027_02,
    {"": "Paris Convention Art. 4C(2), (4)", "variety": "UPOV Convention of 1991 Art. 11(1)"},
)
JOINT_PRIORITY: Final = Clause(
    "joint-priority",
    EDITION_2027_03,
    {"": "Paris Convention Art. 4A(1)", "variety": "UPOV Convention of 1991 Art. 11(1)"},
)
PRIORITY_OF_UNRECORDED_ASSIGNEE: Final = Clause("priority-of-unrecorded-assignee", EDITION_2027_03)
PRIORITY_OF_DIRECT_FILING: Final = Clause("priority-of-direct-filing", EDITION_2027_08)

# ---- extension ----------------------------------------------------------------------------------

EXTENSION: Final = Clause("extension")
FRESH_PART: Final = Clause("fresh-part", EDITION_2027_02)
ROUTES: Final = Clause("routes", EDITION_2027)
TREATY_MEMBERSHIP: Final = Clause("treaty-membership", EDITION_2027_05)
NATIONAL_PHASE: Final = Clause("national-phase", EDITION_2027, {"": "PCT Art. 22"})
VALIDATION: Final = Clause("validation", EDITION_2027_07, {"": "EPC Art. 64, 65"})
CENTRAL_REVOCATION: Final = Clause("central-revocation", EDITION_2027_07, {"": "EPC Art. 68, 99(2), 105b(3)"})
REVOCATION_REQUEST: Final = Clause("revocation-request", EDITION_2027_08, {"": "EPC Art. 105a, Rule 92(2)(c)"})
TIME_TO_REFUSE: Final = Clause(
    "time-to-refuse", EDITION_2027, {"trade-mark": "Madrid Protocol Art. 5(2)", "design": "Hague Geneva Act Art. 12"}
)
INTERNATIONAL_TERM: Final = Clause(
    "international-term", EDITION_2027, {"trade-mark": "Madrid Protocol Art. 7", "design": "Hague Geneva Act Art. 17"}
)
INTERNATIONAL_TERM_START: Final = Clause("international-term-start", EDITION_2027_04)
TACIT_GRANT: Final = Clause(
    "tacit-grant",
    EDITION_2027_08,
    {"trade-mark": "Madrid Protocol Art. 4(1)(a), 5(5)", "design": "Hague Geneva Act Art. 14(2)"},
)
GOVERNING_REGISTRATION: Final = Clause(
    "governing-registration",
    EDITION_2027_06,
    {"trade-mark": "Madrid Regulations Rule 25(1)(a)(v)", "design": "Hague Geneva Act Art. 17(3)"},
)
JOINT_RENEWAL: Final = Clause("joint-renewal", EDITION_2027_02, {"design": "Hague Geneva Act Art. 17"})
DEPENDENCY: Final = Clause("dependency", EDITION_2027, {"trade-mark": "Madrid Protocol Art. 6(3)"})
DEPENDENCY_AFTER_ASSIGNMENT: Final = Clause("dependency-after-assignment", EDITION_2027_03)
TRANSFORMATION: Final = Clause("transformation", EDITION_2027, {"": "Madrid Protocol Art. 9quinquies"})
TRANSFORMATION_AFTER_ASSIGNMENT: Final = Clause("transformation-after-assignment", EDITION_2027_03)
TRANSFORMATION_FROM_FIRST_END: Final = Clause("transformation-from-first-end", EDITION_2027_06)
NO_BASIC_DESIGN: Final = Clause("no-basic-design", EDITION_2027_02, {"design": "Hague Geneva Act Art. 3"})
ENTITLEMENT: Final = Clause(
    "entitlement",
    EDITION_2027_02,
    {"trade-mark": "Madrid Protocol Art. 2(1), 9", "design": "Hague Geneva Act Art. 3, 16(1)"},
)

# ---- terms and duties ---------------------------------------------------------------------------

LAST_DAY_COUNTS: Final = Clause("last-day-counts", EDITION_2027)
TERM: Final = Clause("term")
TERM_FROM_DEATH: Final = Clause("term-from-death", EDITION_2027)
RENEWAL: Final = Clause("renewal")
GRACE_TO_MONTH_END: Final = Clause("grace-to-month-end", EDITION_2027_08)
DUTIES: Final = Clause("duties", EDITION_2027)
FEES_OF_DESIGNATION: Final = Clause("fees-of-designation", EDITION_2027_07)
SINGLE_PAYMENT: Final = Clause("single-payment", EDITION_2027_08)
FIRST_FEE: Final = Clause("first-fee", EDITION_2027_08)
LAPSE: Final = Clause("lapse", EDITION_2027)
LAPSE_DAY: Final = Clause("lapse-day", EDITION_2027_02)
RESTORATION: Final = Clause("restoration", EDITION_2027_02)
RESTORATION_OF_PRIORITY: Final = Clause("restoration-of-priority", EDITION_2027_02)
RESTORATION_UNDER_UNKNOWN_LAW: Final = Clause("restoration-under-unknown-law", EDITION_2027_03)
TRANSITIONAL_LAW: Final = Clause("transitional-law", EDITION_2027_02)
SURRENDER: Final = Clause("surrender")
LAST_CLASS: Final = Clause("last-class", EDITION_2027_06)
UNANSWERED_DESIGNATION: Final = Clause("unanswered-designation", EDITION_2027_08)
CORRECTION: Final = Clause("correction")
CORRECTION_OF_OWNER: Final = Clause("correction-of-owner", EDITION_2027_03)
TITLE_SETTLED_BY_DECISION: Final = Clause("title-settled-by-decision", EDITION_2027_04)
SEPARATE_CORRECTION_OF_DIVISIONS: Final = Clause("separate-correction-of-divisions", EDITION_2027_04)
CORRECTION_BY_CONTRACT: Final = Clause("correction-by-contract", EDITION_2027_06)
CORRECTION_OF_NEW_FILING: Final = Clause("correction-of-new-filing", EDITION_2027_06)
CHANGE_OF_NAME: Final = Clause("change-of-name", EDITION_2027_03)
CENTRAL_CHANGE_OF_NAME: Final = Clause(
    "central-change-of-name",
    EDITION_2027_03,
    {"trade-mark": "Madrid Regulations Rule 25(1)(a)(iv), 27(1)(a)", "design": "Hague Regulations Rule 21(1)(a)(ii)"},
)

# ---- challenges ---------------------------------------------------------------------------------

OPPOSITION: Final = Clause("opposition")
OPPOSITION_TO_DESIGNATION: Final = Clause("opposition-to-designation", EDITION_2027_03)
DECISION: Final = Clause("decision")
DECISION_DAY: Final = Clause("decision-day", EDITION_2027_04)
BACKDATED_ACT: Final = Clause("backdated-act", EDITION_2027_08)
CHALLENGES: Final = Clause("challenges", EDITION_2027)
WITHDRAWN_CHALLENGE: Final = Clause("withdrawn-challenge", EDITION_2027_07)
REVOCATION: Final = Clause("revocation")
OWN_END: Final = Clause("own-end", EDITION_2027_02)
CONFIRMED_END: Final = Clause("confirmed-end", EDITION_2027_06)
LAPSED_TITLE_CLAIM: Final = Clause("lapsed-title-claim", EDITION_2027_06)
USE: Final = Clause("use", EDITION_2027)
FORGED_SALE: Final = Clause("forged-sale", EDITION_2027_02)
UNDONE_ENCUMBRANCES: Final = Clause("undone-encumbrances", EDITION_2027_03)
TERRITORIAL_DECISION: Final = Clause(
    "territorial-decision", EDITION_2027_05, {"trade-mark": "Paris Convention Art. 6(3)"}
)

# ---- dealings -----------------------------------------------------------------------------------

TITLE: Final = Clause("title")
OWN_TITLES: Final = Clause("own-titles", EDITION_2027_05)
CONTRACT_ONCE: Final = Clause("contract-once", EDITION_2027_05)
SIGNING_DAY: Final = Clause("signing-day", EDITION_2027_06)
LATER_CONTRACT: Final = Clause("later-contract", EDITION_2027_08)
ENTERED_SALE_FIRST: Final = Clause("entered-sale-first", EDITION_2027_06)
SALE_BACK: Final = Clause("sale-back", EDITION_2027_06)
BARRED_REQUEST: Final = Clause("barred-request", EDITION_2027_07)
ASSIGNMENT: Final = Clause("assignment")
DIVISIONS: Final = Clause("divisions", EDITION_2027_05)
RESOLVED_SCOPE: Final = Clause("resolved-scope", EDITION_2027_06)
INTERNATIONAL_REGISTER: Final = Clause(
    "international-register",
    EDITION_2027_03,
    {"trade-mark": "Madrid Protocol Art. 9", "design": "Hague Geneva Act Art. 16(1)"},
)
REQUESTS_AT_WIPO: Final = Clause("requests-at-wipo", EDITION_2027_05)
RECORDAL_PERIOD: Final = Clause("recordal-period", EDITION_2027_03)
RECORDAL_DAY: Final = Clause("recordal-day", EDITION_2027_04)
UNITARY_RIGHT: Final = Clause("unitary-right", EDITION_2027_03)
LICENCE: Final = Clause("licence")
LICENCE_TERM: Final = Clause("licence-term", EDITION_2027_05)
ROYALTY_BY_CONTRACT: Final = Clause("royalty-by-contract", EDITION_2027_06)
LICENCE_ENDS_WITH_RIGHT: Final = Clause("licence-ends-with-right", EDITION_2027_05)
RELATED_LICENCES: Final = Clause("related-licences", EDITION_2027_05)
HEAD_LICENCE_AT_WIPO: Final = Clause("head-licence-at-wipo", EDITION_2027_06)
STATES_IN_REGIONAL_REGISTER: Final = Clause("states-in-regional-register", EDITION_2027_06)
NATIONAL_PART_FIRST: Final = Clause("national-part-first", EDITION_2027_08)
END_OF_LICENCE: Final = Clause("end-of-licence", EDITION_2027)
SUBLICENCE_SURVIVAL: Final = Clause("sublicence-survival", EDITION_2027_03)
FREEZE: Final = Clause("freeze")
SEPARATE_FREEZES: Final = Clause("separate-freezes", EDITION_2027_05)
ORDERS: Final = Clause("orders", EDITION_2027)
FOREIGN_ORDER: Final = Clause("foreign-order", EDITION_2027_06)
INTERESTS: Final = Clause("interests", EDITION_2027)
NAMED_PLEDGES: Final = Clause("named-pledges", EDITION_2027_06)
INSOLVENCY_IN_OWN_REGISTER: Final = Clause("insolvency-in-own-register", EDITION_2027_06)
CONSENT: Final = Clause("consent", EDITION_2027)
SUCCESSION_WITHOUT_CONSENT: Final = Clause("succession-without-consent", EDITION_2027_03)

# ---- competing dealings --------------------------------------------------------------------------

RANK: Final = Clause("rank", EDITION_2027)
SAME_BUYER: Final = Clause("same-buyer", EDITION_2027_06)
LICENCE_RANK: Final = Clause("licence-rank", EDITION_2027_03)
LATE_ENCUMBRANCES: Final = Clause("late-encumbrances", EDITION_2027_04)
SCOPE_OF_REFUSED_DEALING: Final = Clause("scope-of-refused-dealing", EDITION_2027_04)
REMAINDER_OF_ASSIGNMENT: Final = Clause("remainder-of-assignment", EDITION_2027_04)
CLAIM_TO_DIVISION: Final = Clause("claim-to-division", EDITION_2027_04)
SETTLED_CLAIM: Final = Clause("settled-claim", EDITION_2027_06)

# ---- legal effect --------------------------------------------------------------------------------

EFFECT_OF_WIPO_RECORDAL: Final = Clause("effect-of-wipo-recordal", EDITION_2027_03)
EFFECT_OF_SUCCESSION: Final = Clause("effect-of-succession", EDITION_2027_03)
EFFECT_OF_EXCLUSIVE_LICENCE: Final = Clause("effect-of-exclusive-licence", EDITION_2027_03)
EFFECT_OF_REFUSED_ASSIGNMENT: Final = Clause("effect-of-refused-assignment", EDITION_2027_03)
EFFECT_OF_MODEL_REFUSAL: Final = Clause("effect-of-model-refusal", EDITION_2027_03)
EFFECT_WITHOUT_CONSENT: Final = Clause("effect-without-consent", EDITION_2027_03)
EFFECT_OF_EXTENSION: Final = Clause("effect-of-extension", EDITION_2027_08)
DAY_OF_EFFECT: Final = Clause("day-of-effect", EDITION_2027_08)
RECORDAL_ON_DIVISION: Final = Clause("recordal-on-division", EDITION_2027_03)

# ---- missing law ---------------------------------------------------------------------------------

NO_BORROWED_FACTS: Final = Clause("no-borrowed-facts", EDITION_2027_03)
MISSING_MAINTENANCE_FACTS: Final = Clause("missing-maintenance-facts", EDITION_2027_03)
MISSING_ROYALTY_FACTS: Final = Clause("missing-royalty-facts", EDITION_2027_03)


def list_later_clauses(edition: str) -> list[Clause]:
    """List the clauses that came after this edition."""
    return [value for value in globals().values() if isinstance(value, Clause) and not value.is_in_version(edition)]
