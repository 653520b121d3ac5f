"""Rights whose state does not fit their dates. The file's word counts, and a note says how many they are."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from ipchain.problems import shortened
from ipchain.register_files.records import NO_STATE, Taken
from ipchain.register_files.tables import as_value
from ipchain.rights.law import KindLaw, OfficeLaw
from ipchain.rights.legal_profile import Kind

PENDING: Final = frozenset(("filed", "examination", "published"))
GRANTED: Final = frozenset(("registered", "in-force"))
_LONGEST_PENDING: Final = 20
_LONGEST_EXTENSION: Final = 6
"""In years: a patent lasts twenty, and a supplementary certificate adds up to five and a half."""


def contradictions(taken: Sequence[Taken], law: OfficeLaw, today: date) -> Iterator[str]:
    """One note for each sort, with the count and the first number."""
    laws = {kind.value: law.kinds[kind] for kind in map(Kind, {one.kind for one in taken})}
    found: dict[str, list[Taken]] = {}
    for right in taken:
        if said := _contradiction(right, laws[right.kind], today):
            found.setdefault(said, []).append(right)
    for said, rights in found.items():
        yield f"{len(rights):,} {said} (first {shortened(rights[0].number)})"


def _contradiction(right: Taken, law: KindLaw, today: date) -> str:
    if right.state in PENDING and right.status and right.registered not in {None, right.filed}:
        remedy = f"say 'statuses: {{{as_value(right.status)}: {NO_STATE}}}' if the date counts"
        return f"are '{shortened(right.status)}' despite a date of grant; {remedy}"
    if right.state in PENDING and right.filed and today.year - right.filed.year > _LONGEST_PENDING:
        return f"stay applications after more than {_LONGEST_PENDING} years, because nothing shows their grant or end"
    if right.state not in GRANTED or not right.expires:
        return ""
    if right.expires < today and not law.is_known:
        why = f"because the term of a {right.kind} at this office is unknown"
        return f"stay {right.state} after their expiry date, {why}; correct the status of those that have ended"
    start, longest = right.registered or right.filed, law.most if law.renewable else law.term
    if law.is_known and longest and start and right.expires.year - start.year > longest.years + _LONGEST_EXTENSION:
        return f"expire long after the longest term of {longest.years} years; check the column of the expiry date"
    return ""
