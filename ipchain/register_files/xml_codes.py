"""The meaning of the codes in XML registers (WIPO standards), and where offices depart from the standards.

Words are spelled as `columns.normalise_words` returns them. The sources are those of `xml_paths`. The state assigned to
each status is our own interpretation.
"""

import re
from typing import Final

from msgspec import Struct

ENDED: Final = "ended"
"""For a status that does not say how the right has ended."""

_STATUSES: Final = {
    # ST.66 and ST.96
    ("filed", "filed"): "application filed, filing date accorded, classification checked, application accepted",
    ("opposed", "challenged"): "opposition pending, application opposed",
    ("filed", "challenged"): "appeal pending, action before court of justice pending",
    ("filed", "registered"): "interruption of proceeding, anhaengig in kraft",
    ("withdrawn", "cancelled"): "conversion requested",
    # The EUIPO
    ("filed", ""): "application under examination, application under division, registration pending",
    ("registered", ""): "registered and fully published, registered and subject to deferment",
    ("expired", ""): "design lapsed, expiry, removed from register",
    ("surrendered", ""): "design surrendered",
    ("cancelled", ""): "design declared invalid",
    ("challenged", ""): "invalidity procedure pending, marke eingetragen widerspruchsverfahren laeuft",
    # The DPMA
    ("registered", "registered"): "marke eingetragen widerspruchsfrist laeuft, design registered",
    ("refused", ""): "eintragung nicht moeglich",
    (ENDED, ""): "ended, marke geloescht, akte vernichtet, paper file destroyed, nicht anhaengig erloschen",
    # The EPO
    ("examination", ""): "grant of patent is intended, examination is in progress, request for examination was made, "
    "the application has been published, the international publication has been made",
    ("in-force", ""): "the patent has been granted, no opposition filed within time limit, opposition rejected, "
    "opposition procedure closed, patent maintained as amended, the patent has been limited",
    ("discontinued", ""): "the application has been withdrawn, the application is deemed to be withdrawn, "
    "the application has been refused, proceedings closed following consolidation with another application, "
    "application ended",
    ("ceased", ""): "patent revoked, patent revoked by proprietor, registration ended",
}  # fmt: skip
STATES: Final = {
    word: (before, after or before) for (before, after), words in _STATUSES.items() for word in words.split(", ")
}
"""For each status: the state that it means before registration, and after it. `statuses` covers all other words."""

NO_STATUS: Final = ("PRODUCTION", "PARALLEL-RUN")
"""Values that the USPTO's publications have in the attribute where the EPO's register has the status."""

OPPOSITION_UNDECIDED: Final = "the patent has been granted"
"""The EPO keeps this status while an opposition is pending."""

EXPIRY_GROUNDS: Final = re.compile("expiry|non renewal|nichtverlangerung")
"""Matches a ground of cancellation that means that the term expired."""

STAGES: Final = {
    "1": "filed", "2": "examination", "3": "pre-grant-challenge", "4": "in-force", "5": "post-grant-challenge",
}  # fmt: skip
"""The stages of an active right in ST.27."""
STAGES_AFTER_GRANT: Final = frozenset({"4", "5"})

KIND_SYNONYMS: Final = {
    **dict.fromkeys(
        ("patent for invention", "patent of addition", "utility", "plant", "plant patent", "reissue"), "patent"
    ),
    "design patent": "design",
    "utility certificate": "utility model",
    "einheitspatent": "patent",
}

UNKNOWN_START: Final = "Start not known"
"""Our export says so of a licence or pledge, because the schema demands a day for its record all the same."""

EXCLUSIVE, SIMPLE, PLEDGE, OFFER = "yes", "no", "pledge", "offer"
CATEGORIES: Final = {
    **dict.fromkeys(("exclusive", "sole", "s14", "s15", "s16"), EXCLUSIVE),
    **dict.fromkeys(("nonexclusive", "non exclusive", "not exclusive", "compulsory", "s17", "s18", "s19"), SIMPLE),
    **dict.fromkeys(("security interest", "right in rem", "s20", "s21", "s22"), PLEDGE),
    **dict.fromkeys(("lor", "availability or offer", "s26", "s27"), OFFER),
    **dict.fromkeys(("sublicence", "concession", "subconcession", "royalty agreement", "unknown"), ""),
}
"""Maps licence categories, and the ST.27 events that imply one. Empty means that exclusivity is not stated."""

GRANTS: Final = frozenset({"", "licence", "license", "sublicence", "sub licence", "initial record", "amendment"})
ENDS: Final = re.compile("cancel|terminat|expired|withdr|reject|refus|s(?:13|16|19|22|25|30|33|36|39)$")
"""`GRANTS` are the kinds of licence record that leave it in force. `ENDS` matches kinds, statuses and ST.27 events
that end it.
"""

IN_FORCE: Final = frozenset({"valid", "registered", "published", "record published", "active", "in force"})

NOT_RECORDED: Final = frozenset({"R11", "R19"})
"""The events of ST.27 in which a change of owner is only requested, or is rejected."""

FAILED_CLAIMS: Final = frozenset({"refused", "abandoned", "withdrawn", "f"})

SECURITY: Final = re.compile("security|mortgage|lien|pledge")
RELEASE: Final = re.compile("release|terminat")
"""Match the conveyance text of a USPTO assignment that grants or releases a security interest."""

IGNORABLE_RECORDALS: Final = re.compile(
    "(?:design )?regist(?:ration|ered)|protection granted|eintragung|(?:complementary )?renewal.*|verlaengerung|"
    "second part fee paid|subsequent designation|widerspruch|senioritaet|umklassifizierung|berichtigung|correction|"
    "relative errors.*|representative.*|.* of (?:rep|designers)|change (?:of )?names?.*|proprietor change of name.*|"
    "proprietor total transfers|transfer of ownership|transfer refusal|umschreibung|assigns the entire interest.*|"
    "assignment of assignors? interest|merger.*|nunc pro tunc.*|entity conversion"
)
"""Matches recordals whose effect already appears in the record itself, or that change nothing that we import."""

ENDING_RECORDALS: Final = re.compile("total (?:refusal|cancellation|invalidation)|renunciation|non renewal")
"""Matches recordals that end a right. They add nothing to a status that says so too."""


class OfficeConventions(Struct, frozen=True):
    """How an office's use of a standard differs from the norm.

    `has_party_types`: former owners are listed too. Each party has a type number, from 10 up; the highest owns the
    right.
    `has_legal_form_as_name`: `LegalEntityName` holds a legal form such as CORPORATION, not a name.
    `national_classes` are listed among the Nice classes.
    `backdates_registration`: the registration date is the priority date.
    """

    has_party_types: bool = False
    has_legal_form_as_name: bool = False
    national_classes: frozenset[str] = frozenset()
    backdates_registration: bool = False


OFFICE_CONVENTIONS: Final = {
    "US": OfficeConventions(
        has_party_types=True, has_legal_form_as_name=True, national_classes=frozenset({"A", "B", "200"})
    ),
    **dict.fromkeys(("MY", "SG"), OfficeConventions(backdates_registration=True)),
}
ACTIVE_CLASS: Final = "6"
CORRESPONDENT: Final = "70"
"""USPTO codes: the status of an active class, and the party type of a correspondent."""
