"""Rights whose state does not fit their dates. The file's word counts, and a note says how many they are."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.records import NO_STATE, ParsedRight
from ipchain.register_files.statuses import GRANTED, PENDING
from ipchain.register_files.tables import quote_for_scenario
from ipchain.rights.law import KindLaw, OfficeLaw
from ipchain.rights.legal_profile import Kind

_CORRECT: Final = "correct the status of those that have ended"
_LONGEST_PENDING: Final = 20
_LONGEST_EXTENSION: Final = 6
"""Years after which a note is given. They are no law, and change no state."""


def contradictions(taken: Sequence[ParsedRight], law: OfficeLaw, today: date) -> Iterator[str]:
    """One note for each sort, with the count and the first number."""
    laws = {kind.value: law.kinds[kind] for kind in map(Kind, {one.kind for one in taken})}
    found: dict[tuple[str, str], list[ParsedRight]] = {}
    for right in taken:
        if contradiction := _contradiction(right, laws[right.kind], today):
            found.setdefault(contradiction, []).append(right)
    for (said, remedy), rights in found.items():
        yield f"{said}: {len(rights):,}, first {truncate(rights[0].number)}; {remedy}"


def _contradiction(right: ParsedRight, law: KindLaw, today: date) -> tuple[str, str] | None:
    """What is wrong, and the remedy."""
    if right.state in PENDING and right.status and right.registered not in {None, right.filed}:
        remedy = f"say 'statuses: {{{quote_for_scenario(right.status)}: {NO_STATE}}}' if the date counts"
        return f"'{truncate(right.status)}' despite a date of grant", remedy
    if right.state in PENDING and (today - (right.filed or right.published or today)).days > _LONGEST_PENDING * 365.25:
        return f"still an application after {_LONGEST_PENDING} years", _CORRECT
    if right.state not in GRANTED or not right.expires:
        return None
    if right.expires < today and not law.is_known:
        return f"still {right.state} after its expiry date, since the term of a {right.kind} here is unknown", _CORRECT
    start, longest = right.registered or right.filed, law.most if law.renewable else law.term
    years = longest.years if law.is_known and longest else 0
    if years and start and right.expires.year - start.year > years + _LONGEST_EXTENSION:
        return f"an expiry date long after the longest term of {years} years", "check that column"
    return None
