"""Rules for the royalty of a licence: who receives it, when it stops, and how much has fallen due.

A royalty falls due at the end of each period. If it stops within a period, that period is owed pro rata by days. It
stops when the licence ends. It also stops when the right has ended at every office of the licence's territory, unless
both the licence and the law of all these offices let it continue (US law does not: Kimble v. Marvel, 2015).

A right that is not renewed has ended with its term, so no royalties are owed for its grace period. A decision against
the right stops them on the day of the decision, even if that is retroactive.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from fractions import Fraction
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.actions import RoyaltyTerms
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY, add_term, combine_terms, is_term
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import LegalProfile, Term, resolve_fact_path
from ipchain.rights.records.contract_terms import list_recordals_of_entry
from ipchain.rights.records.family import RightLookup, list_family
from ipchain.rights.records.items import LARGEST_AMOUNT, ROYALTY, Duty, MissingFact, Royalty
from ipchain.rights.records.licences import Licence, clip_sublicences, goods_overlap
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, Refused, Ruling
from ipchain.rights.view import Owners

ROYALTY_SHARING_FACT: Final = "registers.KIND.royalties.shared"
ROYALTY_AFTER_END_FACT: Final = "registers.KIND.royalties.after_end"


class RoyaltyBalance(Struct, frozen=True):
    """The account of a royalty on one day.

    `charged` is all that has fallen due, and `earned` the part of it for the time in which the right was live.
    `stopped_on` is the first day without the royalty, and `right_ended_on` the first without the right.
    Both are None until then.
    """

    licence: Licence
    charged: int
    earned: int
    paid: int
    next_due: date | None
    stopped_on: date | None
    right_ended_on: date | None

    @property
    def owed(self) -> int:
        """The amount that is due and unpaid."""
        return max(self.charged - self.paid, 0)


def add_royalty(
    terms: RoyaltyTerms,
    right: Right,
    reference: str,
    owners: Owners,
    laws: Mapping[OfficeId, OfficeLaw],
    further_offices: Collection[OfficeId] = (),
) -> Ruling:
    """Add the royalty of the right's newest licence, as far as the law of its territory allows it.

    `further_offices` are those of the licence in other divisions.
    """
    if not 0 < terms.amount <= LARGEST_AMOUNT or not terms.currency:
        return Refused("amount-impossible")
    if not (any(terms.every) and is_term(*terms.every) and is_term(*terms.beyond)):
        return Refused("term-impossible")

    licence = right.licences[-1]
    missing_facts: list[MissingFact] = []

    def applies_everywhere(path: str) -> bool:
        """Return whether the whole territory has this rule. Note the unknown values that could change the answer."""
        territory = dict.fromkeys((*licence.territory, *further_offices))
        national_offices = [office for office in territory if office != INTERNATIONAL_BUREAU]
        offices = national_offices or [licence.office]
        values = {office: laws[office].value(path, right.kind) for office in offices if office in laws}
        if False not in values.values():
            for office, value in values.items():
                if value is None:
                    missing_facts.append(MissingFact(office, reference, resolve_fact_path(path, right.kind)))
        return all(values.values())

    is_shared = False
    if len(owners) > 1 and not licence.parent_number:
        is_shared = applies_everywhere(ROYALTY_SHARING_FACT) if terms.shared is None else terms.shared
    creditors = owners if is_shared else ((licence.licensor, 1, 1),)
    term_after_end = terms.beyond if any(terms.beyond) and applies_everywhere(ROYALTY_AFTER_END_FACT) else (0, 0, 0)

    royalty = Royalty(licence.entry, terms.amount, terms.currency, terms.every, term_after_end, creditors)
    duty = Duty(licence.office, reference, ROYALTY, licence.begins_on, royalty)
    items = right.items
    return Entered(right.with_items(duties=(*items.duties, duty), missing_facts=(*items.missing_facts, *missing_facts)))


def compute_royalty_balance(
    duty: Duty, right: Right, on: date, law: LegalProfile, find_right: RightLookup | None = None
) -> RoyaltyBalance | None:
    """Compute the account of a royalty on a day.

    One division keeps the account, but the royalty runs while the licence does in any that `find_right` finds.
    Return None if the duty is no royalty, or if an assignment has split off the licence's goods or offices.
    """
    royalty = duty.royalty
    family = list_family(right, find_right) if find_right and law.has(clauses.DIVISIONS) else [right]
    # An office records a licence only in the divisions that have a part there.
    spans_divisions = len(family) > 1 and law.has(clauses.RESOLVED_SCOPE)
    licence = _find_licence(duty, right)
    if licence is None and spans_divisions:
        licence = _find_licence_for_abroad(duty, right, family)
    if royalty is None or licence is None:
        return None
    if spans_divisions and _is_kept_by_earlier_division(duty, right, family):
        return None
    recordals = list_recordals_of_entry(right.recordals, royalty.licence)
    whole_entries = [recordal.entry for recordal in recordals if not recordal.is_extract]
    if len(whole_entries) > 1 and whole_entries[0] != royalty.licence:
        return None  # two ledgers each entered the royalty before they heard of the other
    entries = whole_entries if len(whole_entries) > 1 else [royalty.licence]
    contract_ends = _map_licence_ends(entries, right) | (_map_last_ends(entries, family) if spans_divisions else {})
    licence = replace(licence, until=min(filter(None, contract_ends.values()), default=None))
    extracts: set[Digest] = set()
    if law.has(clauses.ROYALTY_BY_CONTRACT):  # which office has all of the licence depends only on the order of asking
        extracts = {recordal.entry for recordal in recordals if recordal.is_extract}

    stop_days = []
    right_ends = []
    for member in family:
        recorded_licences = (_find_recorded_licence(entry, member) for entry in entries if spans_divisions)
        member_licence = _find_licence(duty, member) or next(filter(None, recorded_licences), None)
        if member_licence and spans_divisions:
            member_licence = _drop_sold_offices(member_licence, member, on)
        if member_licence:
            ends_if_empty = spans_divisions and not _awaits_division(member_licence, family)
            ended_on = _find_last_end_date(member_licence, member, on, law, ends_if_empty=ends_if_empty)
            right_ends.append(ended_on)
            stops_with_right_on = add_term(ended_on, Term(*royalty.period_after_end)) if ended_on else LAST_DAY
            licence_ends = contract_ends | _map_licence_ends(entries, member)
            licence_ends |= {other.entry: other.until for other in member.licences if other.entry in extracts}
            stop_days.append(min((stops_with_right_on, *filter(None, licence_ends.values()))))
    stops_on = max(stop_days, default=licence.until or LAST_DAY)
    right_ended_on = None if None in right_ends else max(filter(None, right_ends), default=None)
    has_stopped = stops_on <= on

    paid = _sum_payments(duty, right)
    full_periods = _count_full_periods(on, duty.since, royalty)
    charged = _compute_accrued(stops_on, duty.since, royalty) if has_stopped else full_periods * royalty.amount
    earned = min(charged, _compute_accrued(right_ended_on, duty.since, royalty)) if right_ended_on else charged
    if has_stopped:
        return RoyaltyBalance(licence, charged, earned, paid, None, stops_on, right_ended_on)
    next_due = min(_add_periods(full_periods + 1, duty.since, royalty), stops_on)
    return RoyaltyBalance(licence, charged, earned, paid, next_due, None, right_ended_on)


def map_paying_offices(duty: Duty, right: Right) -> dict[OfficeId, str]:
    """Map each office that has recorded the licence of a royalty, and so takes payments, to its reference for it."""
    recordals = list_recordals_of_entry(right.recordals, duty.royalty.licence) if duty.royalty else ()
    return {recordal.office: recordal.reference for recordal in recordals} | {duty.office: duty.reference}


def _sum_payments(duty: Duty, right: Right) -> int:
    """Sum the payments of a royalty at all offices. One that two ledgers entered at the same time counts once."""
    if not right.items.payments:
        return 0
    references = map_paying_offices(duty, right)
    names = {(recordal.office, recordal.reference): recordal.contract for recordal in right.recordals}
    amounts: dict[str | int, int] = {}
    for index, payment in enumerate(right.items.payments):
        if payment.duty == ROYALTY and payment.licence_reference == references.get(payment.office):
            amounts.setdefault(names.get((payment.office, payment.reference), index), payment.amount or 0)
    return sum(amounts.values())


def split_royalty(amount: int, royalty: Royalty, licensor: str) -> Mapping[str, int]:
    """Divide an amount among the creditors by their shares, rounding down. The licensor gets the remainder."""
    amounts = {
        party: int(amount * Fraction(numerator, denominator)) for party, numerator, denominator in royalty.creditors
    }
    remainder = amount - sum(amounts.values())
    return amounts | {licensor: amounts.get(licensor, 0) + remainder}


def drop_parent_royalties(divided: Right, parent: Right) -> Right:
    """Remove from a split-off right the royalties that stay with its parent, so that none is owed twice."""
    duties = tuple(duty for duty in divided.items.duties if _find_licence(duty, parent) is None)
    return divided if duties == divided.items.duties else divided.with_items(duties=duties)


def drop_moved_royalties(parent: Right, divided: Right) -> Right:
    """Remove from a right the royalties that have gone to its division, so that no later one inherits them again."""
    duties = tuple(duty for duty in parent.items.duties if not keeps_royalty(duty, divided))
    return parent if duties == parent.items.duties else parent.with_items(duties=duties)


def keeps_royalty(duty: Duty, right: Right) -> bool:
    """Return whether the right has this royalty, and still has some of the licensed goods and offices."""
    return duty in right.items.duties and _find_licence(duty, right) is not None


def _is_kept_by_earlier_division(duty: Duty, right: Right, family: Iterable[Right]) -> bool:
    """Return whether another division keeps the account. A register brings its royalties to each that it joins."""
    keepers = [member.id for member in family if keeps_royalty(duty, member)]
    return right.id in keepers[1:]


def _find_licence(duty: Duty, right: Right) -> Licence | None:
    """Find the licence for which a duty is owed, if the right still has some of its goods and offices."""
    return _find_recorded_licence(duty.royalty.licence, right) if duty.royalty else None


def _find_licence_for_abroad(duty: Duty, right: Right, family: Iterable[Right]) -> Licence | None:
    """Find a licence that this division has recorded for parts that others have, if none of them has its royalty."""
    rights = [member for member in family if duty in member.items.duties]
    if duty.royalty is None or rights[0].id != right.id or any(_find_licence(duty, member) for member in rights):
        return None
    licences = clip_sublicences(right.licences)
    return next((licence for licence in licences if licence.entry == duty.royalty.licence), None)


def _find_recorded_licence(entry: Digest, right: Right) -> Licence | None:
    for licence in clip_sublicences(right.licences):
        if licence.entry == entry:
            is_covered = goods_overlap(licence.goods, right.nice_classes) and _list_licensed_offices(licence, right)
            return licence if is_covered else None
    return None


def _list_licensed_offices(licence: Licence, right: Right) -> Collection[OfficeId]:
    """List the offices of the licence's territory at which the right has a part."""
    offices_with_part = {*right.remote_offices, *(part.office for part in (*right.parts, *right.tacit))}
    offices = (office for office in licence.territory if office in offices_with_part)
    return [office for office in offices if not right.is_licensed_in_other_division(licence.entry, office)]


def _drop_sold_offices(licence: Licence, right: Right, on: date) -> Licence | None:
    """Leave out the offices at which the licensed classes have gone to another division. None if no office is left."""
    offices = _list_licensed_offices(licence, right)
    kept_offices = tuple(office for office in offices if not right.has_assigned_goods(licence.goods, office, on))
    return replace(licence, territory=kept_offices) if kept_offices else None


def _awaits_division(licence: Licence, family: Iterable[Right]) -> bool:
    """Return whether a licensed office has yet to divide its part, which until then stands for the division too."""
    designations = (designation for right in family for designation in right.pending_designations)
    return any(designation.inherits and designation.office in licence.territory for designation in designations)


def _map_licence_ends(entries: Collection[Digest], right: Right) -> dict[Digest, date | None]:
    """Map each of these recordals that the right has to the first day without its licence."""
    return {licence.entry: licence.until for licence in clip_sublicences(right.licences) if licence.entry in entries}


def _map_last_ends(entries: Collection[Digest], family: Iterable[Right]) -> dict[Digest, date | None]:
    """Map each of these recordals to the first day on which no division has its licence."""
    last_ends: dict[Digest, date] = {}
    for right in family:
        for entry, until in _map_licence_ends(entries, right).items():
            if _find_recorded_licence(entry, right):
                last_ends[entry] = max(last_ends.get(entry, date.min), until or date.max)
    return {entry: None if day == date.max else day for entry, day in last_ends.items()}


def _find_last_end_date(
    licence: Licence, right: Right, on: date, law: LegalProfile, *, ends_if_empty: bool
) -> date | None:
    """Find when the right ended at the last office of the licence's territory. None if it is live at one.

    A sale can leave a part live with only classes that it had lost. With `ends_if_empty`, it ended with those.
    """
    end_dates: list[date | None] = []
    for office in _list_licensed_offices(licence, right):
        ended_on = _find_end_date(office, licence, right.narrow_to_office(office, on, law), on)
        part = right.find_part(office, on) if ends_if_empty and right.nice_classes and not ended_on else None
        if part is not None and not right.list_remaining_classes(part):
            ended_on = right.without_retroactivity().find_loss_of_goods(part, licence.goods or right.nice_classes, on)
        end_dates.append(ended_on)
    return None if None in end_dates else max(filter(None, end_dates))


def _find_end_date(office: OfficeId, licence: Licence, right: Right, on: date) -> date | None:
    """Find when the right ended at this office for the licensed goods, treating no decision as retroactive."""
    if former_part := right.find_former_part(office, licence.entry, licence.begins_on, on):
        return former_part.find_end(licence.goods, is_retroactive=False).day
    end = right.without_retroactivity().find_end_at(office, on, licence.goods)
    return None if end is None else end.day


def _add_periods(count: int, start: date, royalty: Royalty) -> date:
    """Return the first day after `count` royalty periods."""
    return add_term(start, combine_terms(Term(), Term(*royalty.period), count))


def _count_full_periods(day: date, start: date, royalty: Royalty) -> int:
    """Count the royalty periods that are over on this day."""
    possible_counts = range(1, (day - start).days + 1)
    return bisect_right(possible_counts, day, key=lambda count: _add_periods(count, start, royalty))


def _compute_accrued(day: date, start: date, royalty: Royalty) -> int:
    """Compute the royalty for all days before this one, rounded down."""
    full_periods = _count_full_periods(day, start, royalty)
    period_start = _add_periods(full_periods, start, royalty)
    period_end = _add_periods(full_periods + 1, start, royalty)

    amount = full_periods * royalty.amount
    if day > period_start:
        amount += royalty.amount * (day - period_start).days // (period_end - period_start).days
    return amount
