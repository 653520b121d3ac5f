"""Licences on record: their scope, sub-licences, and conflicts between them.

A licence covers goods of its right (all of them, or some Nice classes), a territory of offices, and a half-open span of
days. Two licences conflict if one of them is exclusive and they share goods, territory and days, unless one is a
sub-licence under the other. Licences between the same two parties never conflict, because the parties may record one
licence in several registers. Since the edition 2027-05, no licensee is its own rival (`drop_related_licences`).
The register's law decides whether a conflicting licence is refused, or accepted and flagged.
A sub-licence lies within its parent's scope, and outlives it only where the law lets it survive.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from types import MappingProxyType

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId
from ipchain.rights.office_law.calendar import ends_by, spans_overlap, to_last_day

NO_ENTRY = Digest(b"")
"""The `entry` of a licence that is not on a ledger."""

Regions = Mapping[OfficeId, Collection[OfficeId]]
"""The member states of each regional office."""

NO_REGIONS: Regions = MappingProxyType({})


class Licence(Struct, frozen=True, array_like=True):
    """A licence recorded in the register of `office`. `number` counts the licences of the right from 1.

    `until` is the first day without it, or None if it lasts as long as the right. `parent_number` is that of the
    licence under which it was granted, or 0 if an owner granted it. `conflicting_numbers` are those of the earlier
    licences with which it conflicts. `goods` are Nice classes, empty for all goods of the right. `entry` is the entry
    that recorded it. `territory` has the offices whose parts it covers. If its contract names member states in place
    of a regional office, `contract_territory` has the codes as named there; otherwise it is empty.
    If it was ended early, its sub-licences continue at the offices `sublicences_survive_at`.
    Since the edition 2027-05, `begins_on` is the day of the contract, and `entered_on` that of the entry. An older or
    imported licence has no `entered_on`. If its import states no start, it begins on `date.min` (since 2027-08).
    `exclusive` is None if its import does not say. The register then treats it as not recorded as exclusive.
    """

    number: int
    office: OfficeId
    licensor: PartyId
    licensee: PartyId
    territory: tuple[OfficeId, ...]
    exclusive: bool | None
    begins_on: date
    until: date | None
    may_sublicense: bool
    parent_number: int
    conflicting_numbers: tuple[int, ...] = ()
    goods: tuple[int, ...] = ()
    entry: Digest = NO_ENTRY
    contract_territory: tuple[OfficeId, ...] = ()
    sublicences_survive_at: tuple[OfficeId, ...] = ()
    entered_on: date | None = None

    @property
    def known_start(self) -> date | None:
        """`begins_on`, unless its import did not state that."""
        return None if self.begins_on == date.min else self.begins_on

    @property
    def on_record_from(self) -> date:
        """The first day on which the register shows it."""
        return self.entered_on or self.begins_on

    @property
    def has_run_on_record(self) -> bool:
        """Whether some of its term was left when it was entered. If not, it conflicts with no other licence."""
        return self.until is None or self.on_record_from < self.until

    @property
    def last_day(self) -> date | None:
        """The last day of its term, or None if it lasts as long as the right."""
        return to_last_day(self.until)

    @property
    def named_territory(self) -> tuple[OfficeId, ...]:
        """Where the licensee may use the right: states, and regional offices for all their states."""
        return self.contract_territory or self.territory

    def is_running_on(self, on: date) -> bool:
        """Return whether the day lies within the licence's term."""
        return self.begins_on <= on and (self.until is None or on < self.until)


def renumber_licences(licences: Sequence[Licence], new_numbers: Mapping[int, int]) -> list[Licence]:
    """Give licences new numbers, also where they refer to others. A reference to a number without a new one goes."""
    renumbered = []
    for licence in licences:
        conflicts = (new_numbers[number] for number in licence.conflicting_numbers if number in new_numbers)
        renumbered.append(
            replace(
                licence,
                number=new_numbers[licence.number],
                parent_number=new_numbers.get(licence.parent_number, 0),
                conflicting_numbers=tuple(dict.fromkeys(conflicts)),
            )
        )
    return renumbered


def clip_sublicences(licences: Sequence[Licence]) -> tuple[Licence, ...]:
    """Return the licences with each sub-licence cut back to what the early end of a head licence has left of it."""
    by_number = {licence.number: licence for licence in licences}
    return tuple(_clip_sublicence(licence, by_number) if licence.parent_number else licence for licence in licences)


def _clip_sublicence(licence: Licence, by_number: Mapping[int, Licence]) -> Licence:
    """Limit a sub-licence to the offices at which it survives. If there are none, end it with its head licence."""
    # Every entry clips all licences, so the common case must be cheap.
    head = by_number.get(licence.parent_number)
    if head is not None and not head.parent_number and ends_by(licence.until, head.until):
        return licence

    ends = {office: find_end_with_head_licence(licence, office, by_number) for office in licence.territory}
    remaining_offices = tuple(office for office, end in ends.items() if ends_by(licence.until, end))
    if len(remaining_offices) == len(ends):
        return licence
    if remaining_offices:
        return narrow_territory(licence, remaining_offices)
    return replace(licence, until=max(filter(None, ends.values())))


def narrow_territory(licence: Licence, remaining_offices: tuple[OfficeId, ...]) -> Licence:
    """Return the licence as far as it covers these offices of its territory."""
    if remaining_offices == licence.territory:
        return licence
    contract_territory = _narrow_contract_territory(licence, remaining_offices)
    return replace(licence, territory=remaining_offices, contract_territory=contract_territory)


def _narrow_contract_territory(licence: Licence, remaining_offices: Collection[OfficeId]) -> tuple[OfficeId, ...]:
    """Find the `contract_territory` of a licence that is left only at these offices."""
    has_regional_part = not set(remaining_offices) <= set(licence.named_territory)
    if not has_regional_part:
        return ()
    ended_offices = set(licence.territory).difference(remaining_offices)
    remaining_codes = tuple(code for code in licence.contract_territory if code not in ended_offices)
    return remaining_codes or licence.contract_territory


def find_end_with_head_licence(licence: Licence, office: OfficeId, by_number: Mapping[int, Licence]) -> date | None:
    """Find the first day on which a head licence has ended that this licence does not survive at the office."""
    heads = (by_number[number] for number in find_ancestor_licences(licence, by_number) if number in by_number)
    return min((head.until for head in heads if head.until and office not in head.sublicences_survive_at), default=None)


def find_conflicting_licences(
    licence: Licence, others: Sequence[Licence], regions: Regions = NO_REGIONS
) -> tuple[int, ...]:
    """Find the numbers of the other licences with which this one conflicts, in order."""
    by_number = {other.number: other for other in others}
    ancestor_numbers = find_ancestor_licences(licence, by_number)
    conflicts = []
    for other in others:
        if not (licence.exclusive or other.exclusive) or other.number in ancestor_numbers:
            continue
        if licence.licensor == other.licensor and licence.licensee == other.licensee:
            continue
        if not territories_overlap(licence.named_territory, other.named_territory, regions):
            continue
        if not goods_overlap(licence.goods, other.goods):
            continue
        if spans_overlap(licence.on_record_from, licence.until, other.on_record_from, other.until):
            conflicts.append(other.number)
    return tuple(conflicts)


def drop_related_licences(
    licence: Licence, numbers: Iterable[int], by_number: Mapping[int, Licence]
) -> tuple[int, ...]:
    """Drop from the numbers of a licence's conflicts those in which a licensee would be its own rival."""
    return tuple(number for number in numbers if not _are_related(licence, by_number[number], by_number))


def _are_related(licence: Licence, earlier: Licence, by_number: Mapping[int, Licence]) -> bool:
    """Return whether the licensee of one licence holds or has granted the other, or a head licence of the other."""
    chain = _list_chain(licence, by_number)
    earlier_chain = _list_chain(earlier, by_number)
    if any(link.licensee == earlier.licensee for link in chain):
        return True
    if any(link.licensee == licence.licensee for link in earlier_chain):
        return True

    # A licensee who has bought the right may license it. A seller who takes a licence back is a rival of its own
    # earlier licensees, so the order of the contracts matters.
    grant = chain[0]
    earlier_grant = earlier_chain[0]
    if grant.licensor == earlier.licensee and earlier.begins_on <= grant.begins_on:
        return True
    return earlier_grant.licensor == licence.licensee and licence.begins_on < earlier_grant.begins_on


def _list_chain(licence: Licence, by_number: Mapping[int, Licence]) -> list[Licence]:
    """List the licences from the owner's grant down to this one."""
    numbers = sorted(find_ancestor_licences(licence, by_number))
    return [*(by_number[number] for number in numbers if number in by_number), licence]


def sort_head_licences(heads: Iterable[Licence], request: Licence) -> list[Licence]:
    """Sort the possible heads of a sub-licence, the best first.

    The best existed when the sub-licence was signed, covers its goods, lasts longest, and is in the same register.
    """

    def rank(head: Licence) -> tuple[bool, bool, date, bool]:
        has_goods = not head.goods or (bool(request.goods) and set(request.goods) <= set(head.goods))
        return head.begins_on <= request.begins_on, has_goods, head.until or date.max, head.office == request.office

    return sorted(heads, key=rank, reverse=True)


def find_ancestor_licences(licence: Licence, by_number: Mapping[int, Licence]) -> frozenset[int]:
    """Find the numbers of the licences under which this one was granted, directly or indirectly."""
    ancestor_numbers: set[int] = set()
    number = licence.parent_number
    while number:
        ancestor_numbers.add(number)
        number = by_number[number].parent_number if number in by_number else 0
    return frozenset(ancestor_numbers)


def goods_overlap(goods: Sequence[int], other_goods: Sequence[int]) -> bool:
    """Return whether two scopes share a Nice class. An empty scope means all goods."""
    return not goods or not other_goods or not set(goods).isdisjoint(other_goods)


def territories_overlap(territory: Collection[OfficeId], other: Collection[OfficeId], regions: Regions) -> bool:
    """Return whether two territories have a state or an office in common."""
    return not _add_member_states(territory, regions).isdisjoint(_add_member_states(other, regions))


def _add_member_states(territory: Collection[OfficeId], regions: Regions) -> set[OfficeId]:
    return set(territory).union(*(regions.get(code, ()) for code in territory))


def lies_within(licence: Licence, parent: Licence, regions: Regions = NO_REGIONS) -> bool:
    """Return whether a sub-licence stays within its parent's territory, goods, term and exclusivity."""
    if not set(licence.territory) <= set(parent.territory):
        return False
    if not set(licence.named_territory) <= _add_member_states(parent.named_territory, regions):
        return False
    if parent.goods and not (licence.goods and set(licence.goods) <= set(parent.goods)):
        return False
    is_within_term = parent.begins_on <= licence.on_record_from and ends_by(licence.until, parent.until)
    return is_within_term and (parent.exclusive or not licence.exclusive)
