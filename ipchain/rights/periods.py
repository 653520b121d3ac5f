"""The periods of the law and the end of a part, each with its grounds.

A rule asks its period, and hands it on with its ruling. Reports and measures ask the same functions.

Not here: the periods of a treaty's route (`routes`), of a challenge (`challenges`) and of a fee (`duties`).
"""

from collections.abc import Mapping
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.rights import clauses
from ipchain.rights.calendar import add_term, day_before, end_of_month
from ipchain.rights.grounds import Grounds
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind, OppositionMode, Term
from ipchain.rights.lifecycle import State
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.settling import protected_on

PRIORITY: Final[Mapping[tuple[Kind, Kind], Term]] = {
    (Kind.PATENT, Kind.PATENT): Term(months=12),
    (Kind.UTILITY_MODEL, Kind.UTILITY_MODEL): Term(months=12),
    (Kind.TRADE_MARK, Kind.TRADE_MARK): Term(months=6),
    (Kind.DESIGN, Kind.DESIGN): Term(months=6),
    (Kind.PLANT_VARIETY, Kind.PLANT_VARIETY): Term(months=12),
    (Kind.PATENT, Kind.UTILITY_MODEL): Term(months=12),
    (Kind.UTILITY_MODEL, Kind.PATENT): Term(months=12),
    (Kind.UTILITY_MODEL, Kind.DESIGN): Term(months=6),
}
"""By the kinds of the first filing and the later one. Paris Convention Art. 4C(1) and 4E; UPOV 1991 Art. 11(1)."""

TERM: Final = "registers.KIND.protection.term"
GRACE: Final = "registers.KIND.protection.grace"
OPENS: Final = "registers.KIND.protection.renewal_opens"
RESTORATION: Final = "registers.KIND.restoration"
_SHAPE_OF_TERM: Final = tuple(f"registers.KIND.protection.{key}" for key in ("term_from", "ends", "at_least"))


def to_claim_priority(first: Kind, filed_on: date, kind: Kind, law: OfficeLaw) -> Grounds | None:
    """The period for a filing of this `kind` that claims a `first` one; None if the pair has no priority."""
    length = PRIORITY.get((first, kind))
    return None if length is None else law.period(clauses.PRIORITY, kind, filed_on, length)


def to_restore_priority(missed: Grounds, key: str, law: OfficeLaw) -> Grounds:
    """The window after a `missed` priority period: for the filing (`priority`) or the `priority_request`."""
    path = f"{RESTORATION}.{key}"
    length = law.value(path, missed.kind)
    if not isinstance(length, Term) or missed.unmoved is None:
        return law.grounds(clauses.RESTORATION_OF_PRIORITY, missed.kind, path)
    return law.period(clauses.RESTORATION_OF_PRIORITY, missed.kind, missed.unmoved, length, path)


def to_restore(kind: Kind, days: Mapping[str, date], law: OfficeLaw) -> Grounds:
    """The window to restore a lapsed part. `days` are those of the missed payment, by the words of `runs_from`."""
    within, runs_from, falls_on = (f"{RESTORATION}.{key}" for key in ("within", "runs_from", "falls_on"))
    length, start = law.value(within, kind), days.get(law.value(runs_from, kind))
    if not isinstance(length, Term) or start is None:
        return law.grounds(clauses.RESTORATION, kind, within, *[runs_from] * isinstance(length, Term))
    if law.value(falls_on, kind):
        return law.period(clauses.RESTORATION, kind, end_of_month(add_term(start, length)), Term(), within, runs_from)
    return law.period(clauses.RESTORATION, kind, start, length, within, runs_from)


def to_oppose(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """The window for opposition. One without a length ends with the grant; that of a designation may end sooner."""
    own, path = law.kinds[kind], "registers.KIND.opposition"
    if own.window is None or part.opposable_until is None:
        granted = protected_on(part) if own.mode is OppositionMode.PRE else None
        return law.grounds(clauses.OPPOSITION, kind, f"{path}.mode", last_day=granted)
    published = (stay.since for stay in part.stays if stay.state is State.PUBLISHED)
    opened = next(published, None) if own.mode is OppositionMode.PRE else protected_on(part)
    if opened and law.has(clauses.LAST_DAY_COUNTS) and own.period_over(opened, own.window) == part.opposable_until:
        return law.period(clauses.OPPOSITION, kind, opened, own.window, f"{path}.window")
    return law.grounds(clauses.OPPOSITION, kind, f"{path}.window", last_day=day_before(part.opposable_until))


def to_renew(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Until the end of the grace period, or else of the term."""
    own, expires_on = law.kinds[kind], part.expires_on
    if not own.renewable or expires_on is None:
        return law.grounds(clauses.RENEWAL, kind, "registers.KIND.protection.renewable")
    law = law.for_part(kind, part.filing_date, part.registered_on)
    paid_until, last = day_before(expires_on), day_before(part.grace_until or expires_on)
    if own.grace and law.has(clauses.LAST_DAY_COUNTS) and law.last_day(paid_until, own.grace) == last:
        return law.period(clauses.RENEWAL, kind, paid_until, own.grace, TERM, GRACE)
    return law.grounds(clauses.RENEWAL, kind, TERM, GRACE, last_day=last)


def to_renew_from(kind: Kind, first_day: date | None, law: OfficeLaw) -> Grounds:
    """The opening of the window for renewal."""
    return law.grounds(clauses.RENEWAL, kind, OPENS, first_day=first_day)


def of_term(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """The term that is paid for."""
    last, law = (
        part.expires_on and day_before(part.expires_on),
        law.for_part(kind, part.filing_date, part.registered_on),
    )
    if part.shares_term:
        return law.grounds(clauses.INTERNATIONAL_TERM, kind, last_day=last)
    return law.grounds(clauses.TERM, kind, TERM, *law.stated(kind, *_SHAPE_OF_TERM), last_day=last)


def of_longest_term(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """The term with all its renewals."""
    law = law.for_part(kind, part.filing_date, part.registered_on)
    paths = law.stated(kind, "registers.KIND.protection.most") or (TERM, *law.stated(kind, *_SHAPE_OF_TERM))
    return law.grounds(clauses.TERM, kind, *paths, last_day=part.ends_on and day_before(part.ends_on))


def of_end(right: Right, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Why a part has ended, and its last day in law."""
    kind, (cause, day) = right.kind, right.end(part)
    last = day and day_before(day)
    if cause is clauses.LAPSE and part.lapse is not None:
        duty = f"registers.KIND.duties.{part.lapse.duty}"
        return law.grounds(cause, kind, f"{duty}.due", f"{duty}.grace", f"{duty}.counts_from", last_day=last)
    if cause is clauses.TERM:
        is_longest = part.expires_on == part.ends_on
        return replace((of_longest_term if is_longest else of_term)(kind, part, law), last_day=last)
    upheld = (one.ground for one in right.items.challenges if one.office == part.office and one.is_upheld)
    paths = (f"registers.KIND.challenges.{ground}.counts_from" for ground in upheld if cause is clauses.REVOCATION)
    return law.grounds(cause, kind, *paths, last_day=last)
