"""Counts conflicts between licences: the true ones, those that a register detected, and wrong refusals.

Licences of different licensees truly conflict when one is exclusive and they overlap in goods, territory and time.
That is computed here from the requests alone, independently of the registers' rulings. A conflict is detected when the
later licence was refused for it, or recorded with a note of the earlier one. A refusal for a conflict is wrong when no
recorded licence truly conflicts with the request.

This module does not decide which of two conflicting licences prevails. No licensee is a rival of the licences that it
holds, or that derive from its own grant. A term runs from the contract, and conflicts count from the request.
"""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.analysis.metrics.legal_calendar import EntryDates
from ipchain.foundation.names import Height, Micros, OfficeId, RightId
from ipchain.foundation.trace import EffectShown, EntryExecuted, Event
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import IMPORT, EndLicence, Extend, Holding, Import, License
from ipchain.rights.legal_effects.recorded_dealings import format_imported_licence_reference
from ipchain.rights.office_law.calendar import add_term, is_ordinal
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.office_law.legal_profile import LegalProfile, Term
from ipchain.rights.records.entry_reader import ParsedEntry, parse_entry
from ipchain.rights.records.licences import NO_REGIONS, Regions, goods_overlap, territories_overlap

_CONFLICT_REASON: Final = "exclusive-conflict"
_LICENCE_VERBS: Final = frozenset({"license", IMPORT})


class Asked(Struct, frozen=True):
    """A requested licence with its scope and outcome. `until` is None if it lasts as long as the right.

    `grantors` are the parties from whom it derives, the owner first.
    """

    reference: str
    register: OfficeId
    action: License
    begins: date
    until: date | None
    refused_for: str
    grantors: tuple[str, ...] = ()

    @property
    def is_on_record(self) -> bool:
        """True if the office recorded it."""
        return not self.refused_for


class _Ending(Struct, frozen=True):
    """An accepted entry after which earlier licences are no rivals: their end, or a new filing in their territory."""

    register: OfficeId
    action: EndLicence | Extend


_RelevantAction = License | Import | EndLicence | Extend


class LicenceConflicts(Struct, frozen=True):
    """The pairs of licences (later, earlier) that truly conflict, and those of them that a register detected.

    `refused_requests` were refused for a conflict, and `false_rejections` are those of them that had none.
    """

    true_conflicts: tuple[tuple[str, str], ...]
    detected_conflicts: tuple[tuple[str, str], ...]
    refused_requests: tuple[str, ...]
    false_rejections: tuple[str, ...]


def find_licence_conflicts(
    records: Sequence[tuple[Micros, Event]],
    start: date | None = None,
    regions: Regions = NO_REGIONS,
    further_entries: Mapping[str, str] | None = None,
    profiles: Mapping[OfficeId, LegalProfile] | None = None,
) -> LicenceConflicts:
    """Find the licence conflicts of a finished run. `start` is `OfficeConfig.start`.

    `further_entries` (`map_further_entries`) count as the licences that they record. Without `profiles`, a licence
    counts from the ledger's date instead of its receipt.
    """
    first_requests: dict[str, Asked] = {}
    dates = EntryDates(start, build_office_laws(profiles or {}))
    requests: dict[tuple[Height, int], Asked | _Ending] = {}  # by position on the ledger
    flagged: dict[str, frozenset[str]] = {}  # by licence: the earlier ones that a register named as conflicting
    holdings: dict[str, tuple[OfficeId, Holding]] = {}  # imported rights that have licences
    parsed_entries: dict[bytes, tuple[ParsedEntry, _RelevantAction | None]] = {}
    classes_by_part: dict[tuple[str, OfficeId], tuple[int, ...]] = {}  # empty before the edition 2027-06

    # Entries after the last one that can contain a licence are not decoded.
    licence_times = (now for now, event in records if type(event) is EntryExecuted and event.verb in _LICENCE_VERBS)
    last_licence_at = max(licence_times, default=-1)

    for now, event in records:
        dates.observe(event)
        if type(event) is EffectShown and event.verb == "license":
            flagged[event.act] = flagged.get(event.act, frozenset()) | frozenset(event.conflicts)
        if now > last_licence_at or type(event) is not EntryExecuted or event.outcome == "repeated":
            continue

        if event.body not in parsed_entries:
            parsed_entries[event.body] = _parse_entry(event)
        parsed, action = parsed_entries[event.body]
        classes_by_part |= {(right, office): classes for right, office, classes, _ in event.holdings}
        if classes_by_part and isinstance(action, License | EndLicence | Extend):
            action = _restate_for_filed_right(action, event, classes_by_part)
        day = dates.date_entry(event, parsed)
        if day is None:
            continue

        if isinstance(action, License):
            request = _build_request(event, action, day)
            if first := first_requests.get((further_entries or {}).get(event.entry, "")):
                request = replace(request, reference=first.reference, until=first.until)
            elif request.is_on_record:
                first_requests.setdefault(request.reference, request)
            requests.setdefault((event.height, event.index), request)
        elif isinstance(action, EndLicence | Extend) and not event.reason:
            requests.setdefault((event.height, event.index), _Ending(event.register, action))
        elif isinstance(action, Import) and event.outcome == "committed":
            holdings |= {holding.right: (event.signer, holding) for holding in action.holdings if holding.licences}

    imported: list[Asked] = []
    for right in dict.fromkeys(request.action.right for request in requests.values()):
        if right in holdings:
            imported += _list_imported_licences(*holdings[right])
    requested = [requests[position] for position in sorted(requests)]
    return _classify_conflicts([*imported, *requested], flagged, len(imported), regions)


def _parse_entry(event: EntryExecuted) -> tuple[ParsedEntry, _RelevantAction | None]:
    """Return the parsed entry, and its action if that can contain or end a licence."""
    reading = parse_entry(SignedTransaction(event.body, event.signature)).with_right(RightId(event.right))
    if event.verb == "take" and event.changed and event.status_before not in {"", event.status_after}:
        # A designation from another ledger has replaced the part in this register.
        return reading, Extend(RightId(event.right), (event.register,))
    action = reading.action if isinstance(reading.action, _RelevantAction) else None
    return reading, action


def _restate_for_filed_right(
    action: License | EndLicence | Extend,
    event: EntryExecuted,
    classes_by_part: Mapping[tuple[str, OfficeId], tuple[int, ...]],
) -> License | EndLicence | Extend:
    """Name the right as it was filed, and the classes of the divisions that a licence covers.

    A licence can then be compared with those that its divisions inherited, and is counted once.
    """
    action = replace(action, right=RightId(event.right.partition("/")[0]))
    if not isinstance(action, License) or action.part_of:
        return action
    parts = ((right, office) for right, *_ in event.slices for office in action.territory)
    classes = {nice_class for part in parts for nice_class in classes_by_part.get(part, ())}
    return replace(action, part_of=tuple(sorted(classes)))


def _list_imported_licences(office: OfficeId, holding: Holding) -> Iterator[Asked]:
    """Yield the licences that were imported with an existing right."""
    for number, licence in enumerate(holding.licences, 1):
        territory = licence.territory or (office, *holding.territory)
        action = License(
            holding.right, holding.owners[0], licence.licensee, territory, bool(licence.exclusive), 0, 0, 0, False
        )
        begins = date.fromordinal(licence.begins_on or 1)
        until = date.fromordinal(licence.until) if licence.until else None
        reference = format_imported_licence_reference(holding.right, number)
        yield Asked(reference, office, action, begins, until, "", (action.licensor,))


def _build_request(event: EntryExecuted, action: License, day: date) -> Asked:
    term = Term(action.term_years, action.term_months, action.term_days)
    until = None if term == Term() else add_term(_find_contract_day(action, day), term)
    is_by_owner = any(party == action.licensor for party, _, _ in event.owners)
    grantors = (action.licensor,) if is_by_owner else ()
    return Asked(event.reference, event.register, action, day, until, event.reason, grantors)


def _find_contract_day(action: License, requested_on: date) -> date:
    return date.fromordinal(action.signed_on) if is_ordinal(action.signed_on) else requested_on


def _trace_grantors(sublicence: Asked, earlier_licences: Sequence[Asked]) -> Asked:
    """Fill in the grantors of a sub-licence from its licensor's newest recorded licence."""
    licensor = sublicence.action.licensor
    for head in reversed(earlier_licences):
        if head.action.licensee == licensor and head.action.sublicence:
            return replace(sublicence, grantors=(*head.grantors, licensor))
    return replace(sublicence, grantors=(licensor,))


def _apply_ending(ending: _Ending, licence: Asked) -> Asked:
    """Remove the ended territory from a licence. An office can be designated only if the right is not live there."""
    territory = licence.action.territory
    if isinstance(ending.action, Extend):
        territory = tuple(code for code in territory if code not in ending.action.to)
    elif (ending.register, ending.action.licensee) == (licence.register, licence.action.licensee):
        goods = licence.action.part_of
        if not goods or not ending.action.part_of or not set(goods).isdisjoint(ending.action.part_of):
            territory = ()
    return replace(licence, action=replace(licence.action, territory=territory))


class _RecordedLicences:
    """The recorded licences of one right, in order. Those with a territory are indexed by their place in `licences`."""

    def __init__(self) -> None:
        self.licences: list[Asked] = []
        self._ends_by_exclusivity: dict[bool, list[tuple[date, int]]] = {False: [], True: []}
        self._places_by_holder: defaultdict[tuple[OfficeId, str], set[int]] = defaultdict(set)

    def add(self, licence: Asked) -> None:
        place = len(self.licences)
        self.licences.append(licence)
        insort(self._ends_by_exclusivity[licence.action.exclusive], (licence.until or date.max, place))
        self._places_by_holder[licence.register, licence.action.licensee].add(place)

    def end(self, ending: _Ending) -> None:
        if isinstance(ending.action, Extend):
            places = set().union(*self._places_by_holder.values())
        else:
            places = self._places_by_holder[ending.register, ending.action.licensee].copy()
        for place in places:
            licence = self.licences[place] = _apply_ending(ending, self.licences[place])
            if not licence.action.territory:
                ends = self._ends_by_exclusivity[licence.action.exclusive]
                del ends[bisect_left(ends, (licence.until or date.max, place))]
                self._places_by_holder[licence.register, licence.action.licensee].remove(place)

    def list_rivals(self, request: Asked) -> list[Asked]:
        """List the licences that have not expired at the request. If it is not exclusive, only the exclusive ones."""
        places: list[int] = []
        for is_exclusive, ends in self._ends_by_exclusivity.items():
            if is_exclusive or request.action.exclusive:
                places += (place for _, place in ends[bisect_left(ends, (request.begins, 0)) :])
        return [self.licences[place] for place in sorted(places)]


def _classify_conflicts(
    requests: list[Asked | _Ending], flagged: dict[str, frozenset[str]], imported_count: int, regions: Regions
) -> LicenceConflicts:
    """Compare each licence with the earlier ones. The first `imported_count` were imported, and are not judged."""
    true_conflicts: dict[tuple[str, str], None] = {}
    detected: list[tuple[str, str]] = []
    false_rejections: list[str] = []
    recorded_by_right: defaultdict[str, _RecordedLicences] = defaultdict(_RecordedLicences)
    for index, request in enumerate(requests):
        recorded = recorded_by_right[request.action.right]
        if isinstance(request, _Ending):
            recorded.end(request)
            continue
        later = request if request.grantors else _trace_grantors(request, recorded.licences)
        is_judged = index >= imported_count and later.refused_for in {"", _CONFLICT_REASON}
        rivals = recorded.list_rivals(later) if is_judged else []
        conflicting = [earlier for earlier in rivals if _are_in_conflict(later, earlier, regions)]
        if later.is_on_record:
            recorded.add(later)
        if not is_judged:
            continue

        for earlier in conflicting:
            pair = (later.reference, earlier.reference)
            if pair[::-1] in true_conflicts:  # a further recordal of the earlier licence
                pair = (earlier.reference, later.reference)
            true_conflicts[pair] = None
            if later.refused_for or earlier.reference in flagged.get(later.reference, ()):
                detected.append(pair)
        if later.refused_for and not conflicting:
            false_rejections.append(later.reference)

    licences = (request for request in requests if isinstance(request, Asked))
    refused = dict.fromkeys(licence.reference for licence in licences if licence.refused_for == _CONFLICT_REASON)
    return LicenceConflicts(
        tuple(true_conflicts), tuple(dict.fromkeys(detected)), tuple(refused), tuple(dict.fromkeys(false_rejections))
    )


def _are_related(later: Asked, earlier: Asked) -> bool:
    """Return whether one licensee holds the other licence too, or has granted it as a licensee or as a later buyer."""
    first, second = sorted((earlier, later), key=lambda licence: _find_contract_day(licence.action, licence.begins))
    is_held_or_granted = first.action.licensee in {second.action.licensee, *second.grantors}
    return is_held_or_granted or second.action.licensee in first.grantors[1:]


def _are_in_conflict(later: Asked, earlier: Asked, regions: Regions) -> bool:
    """Return whether two licences conflict, of which at least one is exclusive."""
    later_terms = later.action
    earlier_terms = earlier.action
    return (
        goods_overlap(later_terms.part_of, earlier_terms.part_of)
        and territories_overlap(later_terms.territory, earlier_terms.territory, regions)
        and max(later.begins, earlier.begins) < min(later.until or date.max, earlier.until or date.max)
        and not _are_related(later, earlier)
    )
