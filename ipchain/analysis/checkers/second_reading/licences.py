"""Tracks the licences and sub-licences of one right from the ledger's entries alone. Days are date ordinals."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import License
from ipchain.rights.linked_ledgers.crossing import LicenceTerms
from ipchain.rights.office_law.legal_profile import LegalProfile, Term
from ipchain.rights.records.licences import Licence


class GrantedLicence(NamedTuple):
    """A recorded licence. It is in force from `start_day`, and no longer on `end_day`."""

    office: OfficeId
    act: License
    start_day: int
    end_day: int
    parent_index: int | None = None
    """For a sub-licence, the index of its parent among the right's licences."""
    covered_offices: frozenset[OfficeId] = frozenset()
    entry_day: int = 0
    """The day of its recordal, if that may be later than `start_day`."""
    entry: str = ""
    lost_offices: tuple[tuple[OfficeId, int | None], ...] = ()
    """The offices at which the right ended and was filed again, each with the day of that end if it is known."""
    contract: str = ""
    """The key of its contract, which all its recordals share."""
    is_extract: bool = False
    request: tuple[str, str] = ("", "")
    """The office and reference of the original request, of which this one may be a copy."""
    terms: bytes = b""
    """The digest of the contract's whole terms."""

    @property
    def offices(self) -> Collection[OfficeId]:
        """The offices whose parts it covers. Its act may name member states in place of a regional office."""
        offices = self.covered_offices or frozenset(self.act.territory)
        return offices.difference(dict(self.lost_offices)) if self.lost_offices else offices

    @property
    def first_recorded_day(self) -> int:
        """The first day of its term on which the register shows it."""
        return max(self.start_day, self.entry_day)


class LicenceScope(NamedTuple):
    """The offices whose parts a requested licence covers, and the member states of each regional office."""

    offices: frozenset[OfficeId]
    member_states: Mapping[OfficeId, Collection[OfficeId]]
    kept_offices: frozenset[OfficeId] = frozenset()
    """If each register has its own title: the covered offices for which this one judges a sub-licence."""
    is_on_record: Callable[[GrantedLicence], bool] = lambda _licence: True
    classes: frozenset[int] = frozenset()
    """The classes that the right still has there. A head licence that names them all is as good as one without any."""


def list_licences_in_force(licences: Sequence[GrantedLicence], day: int) -> list[GrantedLicence]:
    """List the licences in force on this day."""
    return [licence for licence in licences if licence.start_day <= day < licence.end_day and licence.offices]


def build_licence(
    licences: Sequence[GrantedLicence],
    act: License,
    law: LegalProfile,
    day: int,
    scope: LicenceScope,
    *,
    by_owner: bool,
) -> GrantedLicence | None:
    """Build the licence as it would be recorded. Return None for a sub-licence that no licence in force covers."""
    term = Term(act.term_years, act.term_months, act.term_days)
    has_term = min(act.term_years, act.term_months, act.term_days) >= 0 and term != Term()
    # The duration is a provision of the contract (EUTMR Art. 25(2)(a)), which a late recordal does not change.
    start_day = act.signed_on if 0 < act.signed_on < day else day
    requested_until = add_term(start_day, term) if has_term else NEVER
    licence = GrantedLicence(law.office, act, start_day, requested_until, None, scope.offices, day)
    if by_owner:
        return licence

    options = []
    for index, parent in enumerate(licences):
        if not scope.is_on_record(parent):
            continue
        until = parent.end_day if requested_until == NEVER else requested_until
        if parent.start_day <= day < parent.end_day and until <= parent.end_day and _covers(parent, act, scope):
            goods = act.part_of or parent.act.part_of
            sublicence = licence._replace(act=replace(act, part_of=goods), end_day=until, parent_index=index)
            has_classes = goods == act.part_of or (bool(scope.classes) and scope.classes.issubset(goods))
            merits = (parent.start_day <= start_day, has_classes, parent.end_day, parent.office == law.office)
            options.append((merits, sublicence))
    return max(options, key=lambda option: option[0])[1] if options else None


def are_on_one_side(licences: Sequence[GrantedLicence], new: GrantedLicence, recorded: GrantedLicence) -> bool:
    """Return whether one of two licensees would have to invoke exclusivity against its own licence or grant."""
    for holder, other in ((recorded, new), (new, recorded)):
        party = holder.act.licensee
        source = other
        while source.act.licensee != party and source.parent_index is not None:
            source = licences[source.parent_index]
        was_licensee_first = (holder.start_day, holder is new) < (source.start_day, other is new)
        if source.act.licensee == party or (source.act.licensor == party and was_licensee_first):
            return True
    return False


def lose_office(licence: GrantedLicence, office: OfficeId, ended_on: int | None) -> GrantedLicence:
    """Take an office out of a licence for good: what is filed there anew is another right than the licensed one."""
    if office not in licence.offices:
        return licence
    return licence._replace(lost_offices=(*licence.lost_offices, (office, ended_on)))


def end_licences(
    licences: list[GrantedLicence],
    indices: Collection[int],
    day: int,
    surviving_offices: Collection[OfficeId],
    is_named: Callable[[GrantedLicence], bool],
) -> None:
    """End the named licences. Their sub-licences continue only at those of `surviving_offices` that they covered.

    `indices` must include those of the named licences and of all sub-licences.
    """
    offices_by_index: dict[int | None, frozenset[OfficeId]] = {}
    for index in sorted(indices):
        licence = licences[index]
        if is_named(licence) and licence.offices and licence.start_day <= day < licence.end_day:
            offices_by_index[index] = frozenset(surviving_offices).intersection(licence.offices)
            licences[index] = licence._replace(end_day=day)
        elif licence.parent_index in offices_by_index:
            offices_by_index[index] = offices_by_index[licence.parent_index]
            licences[index] = cut_sublicence(licence, day, offices_by_index[index])


def cut_sublicence(licence: GrantedLicence, day: int, surviving_offices: Collection[OfficeId]) -> GrantedLicence:
    """Return what is left of a sub-licence whose head licence ends on this day."""
    if licence.end_day <= day:
        return licence
    offices = frozenset(licence.offices).intersection(surviving_offices)
    if not offices:
        return licence._replace(end_day=day)

    # A member state stays in the territory as long as a regional office that the contract does not name is left.
    keeps_states = not offices.issubset(licence.act.territory)
    territory = tuple(
        code for code in licence.act.territory if code in offices or (keeps_states and code not in licence.offices)
    )
    act = replace(licence.act, territory=territory or licence.act.territory)
    return licence._replace(act=act, covered_offices=offices)


def note_published_licence(
    licences: list[GrantedLicence],
    foreign_licence: Licence,
    parent: object,
    member_states: Mapping[OfficeId, Collection[OfficeId]],
    surviving_offices: Collection[OfficeId],
) -> None:
    """Note a licence that another ledger published: add it if it is new, else shorten it and its sub-licences."""
    act = _build_act(foreign_licence, foreign_licence.named_territory)
    scope = LicenceScope(frozenset(foreign_licence.territory), member_states)
    until = (foreign_licence.until or date.max).toordinal()

    updated_indices: set[int] = set()
    for index, licence in enumerate(licences):
        if replace(licence.act, territory=act.territory) == act and set(licence.act.territory) <= set(act.territory):
            updated_indices.add(index)
            licences[index] = licence._replace(end_day=min(licence.end_day, until))
        elif licence.parent_index in updated_indices:
            updated_indices.add(index)
            licences[index] = cut_sublicence(licence, until, surviving_offices)
    if updated_indices:
        return

    begins = foreign_licence.begins_on.toordinal()
    entry_day = foreign_licence.on_record_from.toordinal()
    licence = GrantedLicence(foreign_licence.office, act, begins, until, None, scope.offices, entry_day, act.right)
    licences.append(_attach_to_parent(licences, licence, scope) if parent else licence)


def note_recognised_licence(
    licences: list[GrantedLicence],
    terms: LicenceTerms,
    law: LegalProfile,
    day: int,
    named_codes: Collection[OfficeId],
    member_states: Mapping[OfficeId, Collection[OfficeId]],
) -> None:
    """Add a licence from another ledger that an office of this ledger has recognised for its territory.

    A regional office recognises it only for those of its states that are among the licence's `named_codes`.
    """
    office = law.office
    states = tuple(code for code in named_codes if code in member_states.get(office, ()))
    act = _build_act(terms, states if states and office not in named_codes else (office,))
    scope = LicenceScope(frozenset((office,)), member_states)
    start_day = min(terms.begins_on, day)
    licence = GrantedLicence(office, act, start_day, terms.until or NEVER, None, scope.offices, day, act.right)
    if terms.is_sublicence:
        licence = _attach_to_parent(licences, licence, scope)
    licences.append(licence)


def _build_act(terms: Licence | LicenceTerms, territory: tuple[OfficeId, ...]) -> License:
    """Express a licence from another ledger as a `License` action without a term.

    The entry's hash takes the place of the right's name, so that two licences with the same terms stay distinct.
    """
    name = RightId(terms.entry.hex())
    parties = (terms.licensor, terms.licensee)
    return License(name, *parties, territory, bool(terms.exclusive), 0, 0, 0, terms.may_sublicense, terms.goods)


def _attach_to_parent(
    licences: Sequence[GrantedLicence], sublicence: GrantedLicence, scope: LicenceScope
) -> GrantedLicence:
    """Attach another ledger's sub-licence to the longest licence that covers it and has not ended."""
    indices = [
        index
        for index, head in enumerate(licences)
        if sublicence.entry_day < head.end_day and _covers(head, sublicence.act, scope)
    ]

    def list_merits(index: int) -> tuple[int, ...]:
        head = licences[index]
        is_long_enough = sublicence.end_day <= head.end_day
        return is_long_enough, head.start_day <= sublicence.start_day, head.end_day, head.office == sublicence.office

    return sublicence._replace(parent_index=max(indices, key=list_merits, default=None))


def classes_overlap(goods: Sequence[int], other_goods: Sequence[int]) -> bool:
    """Return whether two lists of Nice classes have a class in common. An empty list means all classes."""
    return not goods or not other_goods or not set(goods).isdisjoint(other_goods)


def is_within(
    code: OfficeId, territory: Collection[OfficeId], member_states: Mapping[OfficeId, Collection[OfficeId]]
) -> bool:
    """Return whether a territory names this state or office, or a regional office to which the state belongs."""
    return any(code == named_code or code in member_states.get(named_code, ()) for named_code in territory)


def _covers(head_licence: GrantedLicence, act: License, scope: LicenceScope) -> bool:
    """Return whether the licensee of the head licence may grant this sub-licence, disregarding its term."""
    parent = head_licence.act
    if parent.licensee != act.licensor or not parent.sublicence:
        return False
    if act.exclusive and not parent.exclusive:
        return False
    if not (scope.kept_offices or scope.offices).issubset(head_licence.offices):
        return False
    codes = [code for code in act.territory if is_within(code, scope.kept_offices or (code,), scope.member_states)]
    if not all(is_within(code, parent.territory, scope.member_states) for code in codes):
        return False
    return not parent.part_of or set(act.part_of) <= set(parent.part_of)
