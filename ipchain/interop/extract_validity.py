"""Check that a certificate's register extract is possible in itself, whatever its entry says.

The rules hold under every edition of the law; docs/reference/certificate-format.md states them for other verifiers.
`extract_check` compares the extract with its entry.
"""

import re
from collections.abc import Hashable, Sequence
from functools import cache
from typing import Final, get_args

from ipchain.foundation.names import OfficeId
from ipchain.interop.certificate_file import CertificateExtract, ExtractAcrossDivisions, ExtractWithNames
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES, get_import_table
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.office_law.unknown_law import build_unknown_law_cycle
from ipchain.rights.records.items import InterestSort
from ipchain.rights.view import Owners

DIVISION_SUFFIX: Final = "(/[2-9]|/[1-9][0-9]+)"
"""The pattern of the suffix that a division appends to the identifier of a right."""

_KINDS: Final = {kind.value: kind for kind in Kind}
ENDED_STATES: Final = frozenset(state.value for state, phase in PHASE.items() if phase is Phase.ENDED)


def is_possible_extract(extract: CertificateExtract, *, of_a_run: bool) -> bool:
    """Return whether a register could contain this extract. `of_a_run` is True for a simulation's certificate."""
    return (
        bool(extract.right)
        and _has_valid_owners(extract.owners)
        and _has_valid_statuses(extract)
        and _has_valid_encumbrances(extract, of_a_run=of_a_run)
        and (not isinstance(extract, ExtractWithNames) or _has_valid_name_changes(extract))
        and (not isinstance(extract, ExtractAcrossDivisions) or _are_relatives(extract.right, extract.other_division))
    )


def list_live_offices(extract: CertificateExtract) -> list[OfficeId]:
    """List the offices at which the right is pending or in force."""
    return [office for office, state in extract.statuses if state not in ENDED_STATES]


@cache
def collect_states(kind: Kind) -> frozenset[str]:
    """Collect the states that a right of this kind can have in any register, even one whose law is unknown."""
    tables = (*map(get_import_table, LIFE_CYCLE_TABLES[kind].values()), build_unknown_law_cycle(kind))
    states = {state for table in tables for state in table.list_states()} - {State.NONE}
    if kind is Kind.DESIGN:
        states.add(State.CANCELLED)  # a Hague designation takes it from its international registration
    return frozenset(state.value for state in states)


def _has_valid_owners(owners: Owners) -> bool:
    """Return whether distinct parties hold positive shares that add up to the whole right."""
    parties = [party for party, _, _ in owners]
    if not parties or not all(parties) or not _are_distinct(parties):
        return False
    if not all(0 < numerator <= denominator for _, numerator, denominator in owners):
        return False
    numerator, denominator = _add_shares(owners)
    return numerator == denominator


def _add_shares(owners: Owners) -> tuple[int, int]:
    """Add the shares exactly. Adding by halves keeps a crafted list of large denominators from taking minutes."""
    if len(owners) == 1:
        return owners[0][1:]
    middle = len(owners) // 2
    left_numerator, left_denominator = _add_shares(owners[:middle])
    right_numerator, right_denominator = _add_shares(owners[middle:])
    return left_numerator * right_denominator + right_numerator * left_denominator, left_denominator * right_denominator


def _has_valid_statuses(extract: CertificateExtract) -> bool:
    """Return whether each office has one state, which exists for this kind of right."""
    kind = _KINDS.get(extract.kind)
    if kind is None:
        return False
    offices = [office for office, _ in extract.statuses]
    return all(offices) and _are_distinct(offices) and collect_states(kind) >= {state for _, state in extract.statuses}


def _has_valid_encumbrances(extract: CertificateExtract, *, of_a_run: bool) -> bool:
    if not all(map(_are_distinct, (extract.licensees, extract.interests, extract.frozen_at))):
        return False
    if not all(extract.licensees) or not set(extract.frozen_at) <= dict(extract.statuses).keys():
        return False
    if not all(sort in get_args(InterestSort) and holder for sort, holder in extract.interests):
        return False

    # In a simulation, a licence may remain in force at an office of a linked ledger, which has no status here.
    needs_live_right = extract.interests or (extract.licensees and not of_a_run)
    return not needs_live_right or bool(list_live_offices(extract))


def _has_valid_name_changes(extract: ExtractWithNames) -> bool:
    """Return whether each new name is that of an owner at an office that has the right, and the only one there."""
    offices = {office for office, _ in extract.statuses}
    owners = {party for party, _, _ in extract.owners}
    changes = extract.changed_names
    if not changes:
        return isinstance(extract, ExtractAcrossDivisions)
    if not _are_distinct([(office, party) for office, party, _ in changes]):
        return False
    return all(office in offices and party in owners and name for office, party, name in changes)


def _are_relatives(right: str, other_right: str) -> bool:
    """Return whether these are two rights of one family: their names differ only in the suffixes of divisions."""
    return right != other_right and _strip_suffixes(right) == _strip_suffixes(other_right)


def _strip_suffixes(right: str) -> list[str]:
    segments = right.split("/")
    while len(segments) > 1 and re.fullmatch(DIVISION_SUFFIX, f"/{segments[-1]}"):
        segments.pop()
    return segments


def _are_distinct(values: Sequence[Hashable]) -> bool:
    return len(set(values)) == len(values)
