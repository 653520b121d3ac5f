"""The states that a regional right reaches, and those with a Hague declaration. These are facts, and no rules."""

from datetime import date
from typing import Final

from ipchain.foundation.names import OfficeId

EPO: Final = OfficeId("EP")

VALIDATION: Final = "validation"
"""The route by which a granted European patent enters the register of a state."""
TIME_TO_VALIDATE: Final = "validation.within"

EPC_STATES: Final = frozenset((
    "AL", "AT", "BE", "BG", "CH", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GB", "GR", "HR", "HU", "IE", "IS",
    "IT", "LI", "LT", "LU", "LV", "MC", "MK", "MT", "NL", "NO", "PL", "PT", "RO", "RS", "SE", "SI", "SK", "SM", "TR",
))  # fmt: skip
"""The contracting states of the EPC. Source: EPO, Euro-PCT Guide, as of 2015 (verified)."""

EUROPEAN_PATENT_STATES: Final = EPC_STATES | {"BA", "GE", "KH", "LA", "MA", "MD", "ME", "TN"}
"""The states that a European patent may reach, also by extension, validation or a later accession.

Sources: cabinet-pinot.fr and wilsongunn.com on the EPC states, both undated (secondary).
"""

DOUBLE_PROTECTION_SINCE: Final = {
    **dict.fromkeys(("AT", "DK", "FI", "HU", "IS", "NO", "PL", "SE"), date.min),
    **dict.fromkeys(("DE", "FR"), date(2023, 6, 1)),
    "IT": date(2023, 8, 23),
}
"""The states that keep a national patent beside its European twin (EPC Art. 139(3)), and since when.

Germany and France do unless the twin is opted out of the Unified Patent Court, which no step states. Sources, all
secondary: wmw-patent.de, germainmaureau.com and twobirds.com on the reforms, as of 2023; for the others hasegawa-ip.com
on the EPO's National Law, table X, undated.
"""

BENELUX_STATES: Final = frozenset({"BE", "LU", "NL"})
"""The states whose marks the Benelux office registers. Source: bpmlegal.com on the Madrid members (secondary)."""

TERRITORIES: Final = frozenset((
    "AI", "AW", "BM", "BQ", "BV", "CK", "CW", "EH", "FK", "FO", "GG", "GI", "GL", "GS", "HK", "IM", "JE", "KY", "MO",
    "MP", "MS", "NU", "SH", "SX", "TC", "TW", "VA", "VG",
))  # fmt: skip
UNLISTED_HOMES: Final = {"madrid": TERRITORIES | {"BD", "ET", "SA"}, "hague": TERRITORIES | {"KZ", "SV"}}
"""By route, the codes of ST.3 that `non_members` in `IB.yaml` does not decide: territories, and possible new members.

Source: the notes and lists of members behind those facts, as of 2024-12-31 and 2025-04-07 (inferred).
"""

HAGUE_DECLARING_STATES: Final = frozenset({"BR", "CN", "KR", "MX", "RU", "US"})
"""The states with an office file that require documents before WIPO's recordal of a new holder counts there.

That is a declaration under Art. 16(2) of the Geneva Act. Source for Mexico: mondaq.com on its accession, as of 2020
(secondary). China's requirement is in Art. 144 of the Implementing Regulations of the Patent Law, as of 2023
(verified). The others are unverified; listing a state in error only withholds an answer.
"""
