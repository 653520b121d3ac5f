"""Finds imported rights whose status does not fit their dates. The status in the file prevails; a note reports them."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from ipchain.problems import truncate
from ipchain.rights.law import KindLaw, OfficeLaw
from ipchain.rights.legal_profile import Kind
from ipchain.rights.register_files.records import NO_STATE, ParsedRight
from ipchain.rights.register_files.statuses import GRANTED_STATES, PENDING_STATES
from ipchain.rights.register_files.tables import quote_for_scenario

_CORRECT_STATUS: Final = "correct the status of those that have ended"
_MAX_PENDING_YEARS: Final = 20
_MAX_EXTENSION_YEARS: Final = 6
"""The thresholds for a note. They come from no law, and change no right's state."""


def describe_contradictions(rights: Sequence[ParsedRight], law: OfficeLaw, today: date) -> Iterator[str]:
    """Yield one note for each sort of contradiction, with the count of rights and the number of the first."""
    kind_names = {right.kind for right in rights}
    law_by_kind = {name: law.kinds[Kind(name)] for name in kind_names}

    rights_by_contradiction: dict[tuple[str, str], list[ParsedRight]] = {}
    for right in rights:
        if contradiction := _find_contradiction(right, law_by_kind[right.kind], today):
            rights_by_contradiction.setdefault(contradiction, []).append(right)

    for (description, remedy), affected_rights in rights_by_contradiction.items():
        yield f"{description}: {len(affected_rights):,}, first {truncate(affected_rights[0].number)}; {remedy}"


def _find_contradiction(right: ParsedRight, law: KindLaw, today: date) -> tuple[str, str] | None:
    """Return a description of the right's contradiction and a remedy; None if there is none."""
    if right.state in PENDING_STATES:
        if right.status and right.registered not in {None, right.filed}:
            remedy = f"set 'statuses: {{{quote_for_scenario(right.status)}: {NO_STATE}}}' if the date counts"
            return f"'{truncate(right.status)}' despite a date of grant", remedy
        pending_since = right.filed or right.published or today
        if (today - pending_since).days > _MAX_PENDING_YEARS * 365.25:
            return f"still an application after {_MAX_PENDING_YEARS} years", _CORRECT_STATUS

    if right.state not in GRANTED_STATES or not right.expires:
        return None
    if right.expires < today and not law.is_known:
        description = f"still {right.state} after its expiry date, since the term of a {right.kind} here is unknown"
        return description, _CORRECT_STATUS

    term_start = right.registered or right.filed
    longest_term = law.most if law.renewable else law.term
    max_years = longest_term.years if law.is_known and longest_term else 0
    if max_years and term_start and right.expires.year - term_start.year > max_years + _MAX_EXTENSION_YEARS:
        return f"an expiry date long after the longest term of {max_years} years", "check that column"
    return None
