"""The royalty of a licence: who gets it, when it stops, and how much has fallen due.

A royalty falls due at the end of each period. When it stops within a period, that period is owed by its days. It stops
with the licence, and with the right in the last office of its territory, unless the licence and the law of all these
offices let it go on (in the US they do not: Kimble v. Marvel, 2015).

A right that is not renewed has ended with its term, so the royalties of its grace period fall away. A decision against
the right stops them on its own day, although it may count from an earlier one.
"""

from bisect import bisect_right
from collections.abc import Collection, Mapping
from datetime import date
from fractions import Fraction
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId
from ipchain.rights.actions import RoyaltyTerms
from ipchain.rights.calendar import LAST_DAY, add_term, is_term, sum_of_terms
from ipchain.rights.items import LARGEST_AMOUNT, ROYALTY, Duty, MissingFact, Royalty
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import LegalProfile, Term, path_for
from ipchain.rights.licences import Licence, goods_overlap, with_ends
from ipchain.rights.right import Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling

SHARED: Final = "registers.KIND.royalties.shared"
AFTER_END: Final = "registers.KIND.royalties.after_end"


class Balance(Struct, frozen=True):
    """A royalty on one day. `earned` is what was due for the time in which the right lived.

    `stopped_on` is the first day without it, and `right_ended_on` the first without the right; None until then.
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
        """What is due and not paid."""
        return max(self.charged - self.paid, 0)


def with_royalty(terms: RoyaltyTerms, case: RuleContext, right: Right) -> Ruling:
    """Enter the royalty of the right's newest licence, as far as the law of its territory allows it."""
    if not 0 < terms.amount <= LARGEST_AMOUNT or not terms.currency:
        return Refused("amount-impossible")
    if not (any(terms.every) and is_term(*terms.every) and is_term(*terms.beyond)):
        return Refused("term-impossible")
    licence, missing = right.licences[-1], list[MissingFact]()

    def is_law(path: str) -> bool:
        offices = [office for office in licence.territory if office != INTERNATIONAL_BUREAU] or [case.office]
        values = {office: case.laws[office].value(path, right.kind) for office in offices if office in case.laws}
        if False not in values.values():
            unknown = (office for office, value in values.items() if value is None)
            missing.extend(MissingFact(office, case.reference, path_for(path, right.kind)) for office in unknown)
        return all(values.values())

    owners = right.title.owners()
    is_shared = len(owners) > 1 and not licence.parent and (is_law(SHARED) if terms.shared is None else terms.shared)
    beyond = terms.beyond if any(terms.beyond) and is_law(AFTER_END) else (0, 0, 0)
    creditors = owners if is_shared else ((licence.licensor, 1, 1),)
    royalty = Royalty(licence.entry, terms.amount, terms.currency, terms.every, beyond, creditors)
    duty = Duty(case.office, case.reference, ROYALTY, licence.begins, royalty)
    items = right.items
    return Entered(right.with_items(duties=(*items.duties, duty), missing_facts=(*items.missing_facts, *missing)))


def balance(duty: Duty, right: Right, on: date, law: LegalProfile) -> Balance | None:
    """The royalty on a day; None for another duty, and if a sale has taken the licence's goods or offices away."""
    terms, licence = duty.royalty, _licence(duty, right)
    if terms is None or licence is None:
        return None
    ends = [_end_at(office, licence, right.for_office(office, on, law), on) for office in _offices(licence, right)]
    ended = None if None in ends else max(filter(None, ends))
    stops = min(licence.until or LAST_DAY, add_term(ended, Term(*terms.beyond)) if ended else LAST_DAY)
    payments = (one for one in right.items.payments if (one.office, one.duty) == (duty.office, ROYALTY))
    paid = sum(one.amount or 0 for one in payments if one.of == duty.reference)
    periods = _periods_until(on, duty.since, terms)
    charged = _until(stops, duty.since, terms) if stops <= on else periods * terms.amount
    earned = min(charged, _until(ended, duty.since, terms)) if ended else charged
    if stops <= on:
        return Balance(licence, charged, earned, paid, None, stops, ended)
    return Balance(licence, charged, earned, paid, min(_period(periods + 1, duty.since, terms), stops), None, ended)


def split(amount: int, royalty: Royalty, licensor: str) -> Mapping[str, int]:
    """Each creditor's whole share of an amount. The licensor gets what rounding leaves."""
    shares = {party: int(amount * Fraction(share, whole)) for party, share, whole in royalty.creditors}
    return shares | {licensor: shares.get(licensor, 0) + amount - sum(shares.values())}


def owed_once(divided: Right, parent: Right) -> Right:
    """A right that is split off, without the royalties that stay with its parent."""
    duties = tuple(one for one in divided.items.duties if _licence(one, parent) is None)
    return divided if duties == divided.items.duties else divided.with_items(duties=duties)


def _licence(duty: Duty, right: Right) -> Licence | None:
    entry = duty.royalty and duty.royalty.licence
    found = next((one for one in with_ends(right.licences) if one.entry == entry), None)
    return found if found and goods_overlap(found.goods, right.scope) and _offices(found, right) else None


def _offices(licence: Licence, right: Right) -> Collection[OfficeId]:
    held = {*right.offices_abroad, *(part.office for part in (*right.parts, *right.tacit))}
    return [office for office in licence.territory if office in held]


def _end_at(office: OfficeId, licence: Licence, right: Right, on: date) -> date | None:
    """As `Right.end_at`, but each decision counts from its own day."""
    challenges = tuple(replace(one, counts_from=None) for one in right.items.challenges)
    end = right.with_items(challenges=challenges).end_at(office, on, licence.goods)
    return None if end is None else end.day


def _period(number: int, start: date, terms: Royalty) -> date:
    """The first day after so many periods."""
    return add_term(start, sum_of_terms(Term(), Term(*terms.every), number))


def _periods_until(day: date, start: date, terms: Royalty) -> int:
    """How many periods are over on this day."""
    return bisect_right(range(1, (day - start).days + 1), day, key=lambda number: _period(number, start, terms))


def _until(day: date, start: date, terms: Royalty) -> int:
    """The royalty for all days before this one, rounded down."""
    whole = _periods_until(day, start, terms)
    began, ends = _period(whole, start, terms), _period(whole + 1, start, terms)
    return whole * terms.amount + (terms.amount * (day - began).days // (ends - began).days if day > began else 0)
