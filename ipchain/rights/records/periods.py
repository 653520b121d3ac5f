"""Legal time limits, terms and the end of a part, each as `Grounds`: its dates with the clause and facts behind them.

A rule looks up its period here and passes it on with its ruling. Reports and metrics call the same functions.

Not here: the periods of a treaty's route (`routes`), of a challenge (`challenges`) and of a fee (`duties`).
"""

from collections.abc import Mapping
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, day_after, day_before, end_of_month
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import OPPOSITION_OPENS_PATH, OPPOSITION_WINDOW_PATH, REGISTERED_FROM_PATH, OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode, Term
from ipchain.rights.office_law.treaty_states import VALIDATION
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import find_first_protected_day, find_last_protected_day

PRIORITY_PERIODS: Final[Mapping[tuple[Kind, Kind], Term]] = {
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

TERM_PATH: Final = "registers.KIND.protection.term"
GRACE_PATH: Final = "registers.KIND.protection.grace"
RENEWAL_OPENS_PATH: Final = "registers.KIND.protection.renewal_opens"
RESTORATION_PATH: Final = "registers.KIND.restoration"
_TERM_DETAIL_PATHS: Final = tuple(f"registers.KIND.protection.{key}" for key in ("term_from", "ends", "at_least"))


def find_priority_period(first_kind: Kind, filed_on: date, kind: Kind, law: OfficeLaw) -> Grounds | None:
    """Find the period in which a filing of `kind` can claim a first filing's priority. None if it cannot at all."""
    length = PRIORITY_PERIODS.get((first_kind, kind))
    return None if length is None else law.build_period(clauses.PRIORITY, kind, filed_on, length)


def find_priority_restoration_period(missed_period: Grounds, key: str, law: OfficeLaw) -> Grounds:
    """Find the period to restore a missed priority. `key` is "priority" for the filing, or "priority_request"."""
    path = f"{RESTORATION_PATH}.{key}"
    length = law.value(path, missed_period.kind)
    if not isinstance(length, Term) or missed_period.nominal_last_day is None:
        return law.build_grounds(clauses.RESTORATION_OF_PRIORITY, missed_period.kind, path)
    return law.build_period(
        clauses.RESTORATION_OF_PRIORITY, missed_period.kind, missed_period.nominal_last_day, length, path
    )


def find_restoration_period(kind: Kind, days: Mapping[str, date], law: OfficeLaw) -> Grounds:
    """Find the period to restore a lapsed part. `days` are the missed payment's dates, by the values of `runs_from`."""
    length_path = f"{RESTORATION_PATH}.within"
    start_path = f"{RESTORATION_PATH}.runs_from"
    length = law.value(length_path, kind)
    start = days.get(law.value(start_path, kind))
    if not isinstance(length, Term):
        return law.build_grounds(clauses.RESTORATION, kind, length_path)
    if start is None:
        return law.build_grounds(clauses.RESTORATION, kind, length_path, start_path)
    if law.value(f"{RESTORATION_PATH}.falls_on", kind):
        month_end = end_of_month(add_term(start, length))
        return law.build_period(clauses.RESTORATION, kind, month_end, Term(), length_path, start_path)
    return law.build_period(clauses.RESTORATION, kind, start, length, length_path, start_path)


def find_opposition_period(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Find the opposition period. Without a stated length it ends with the grant; a designation's may end sooner."""
    if part.route == VALIDATION:
        return law.build_grounds(clauses.CENTRAL_REVOCATION, kind)  # the state has no period of its own
    kind_law = law.kinds[kind].for_route(part.route)
    path = "registers.KIND.opposition"
    is_pre_grant = kind_law.opposition_mode is OppositionMode.PRE
    length = kind_law.find_opposition_length(part.opposition_opened_on)
    law = replace(law, profile=law.profile.for_publication(kind, part.opposition_opened_on))
    if length is None or part.opposable_until is None:
        granted_on = find_first_protected_day(part) if is_pre_grant else None
        return law.build_grounds(clauses.OPPOSITION, kind, f"{path}.mode", last_day=granted_on)

    window_path = OPPOSITION_WINDOW_PATH if kind_law.route_window else f"{path}.window"
    last_day = day_before(part.opposable_until)
    if part.opposable_from is not None:
        nominal_end = kind_law.compute_nominal_opposition_end(part.opposable_from, length)
        period = law.build_period(clauses.OPPOSITION, kind, nominal_end, Term(), OPPOSITION_OPENS_PATH, window_path)
        if period.last_day != last_day:  # it ends with the time to refuse the designation
            period = replace(period, last_day=last_day, nominal_last_day=last_day)
        return replace(period, first_day=part.opposable_from)

    if is_pre_grant:
        opened_on = next((stay.since for stay in part.status_history if stay.state is State.PUBLISHED), None)
    else:
        opened_on = find_first_protected_day(part)
    if opened_on and law.has(clauses.LAST_DAY_COUNTS):
        has_full_length = kind_law.compute_day_after_period(opened_on, length) == part.opposable_until
        if has_full_length:
            return law.build_period(clauses.OPPOSITION, kind, opened_on, length, window_path)
    return law.build_grounds(clauses.OPPOSITION, kind, window_path, last_day=last_day)


def find_renewal_period(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Find the period for renewal. It lasts until the end of the grace period, or else of the term."""
    kind_law = law.kinds[kind]
    if not kind_law.renewable or part.expires_on is None:
        return law.build_grounds(clauses.RENEWAL, kind, "registers.KIND.protection.renewable")

    law = law.apply_transitional_law(kind, part.filing_date, part.registered_on)
    paid_until = day_before(part.expires_on)
    last_day = day_before(part.grace_until or part.expires_on)
    if kind_law.grace and law.has(clauses.LAST_DAY_COUNTS):
        nominal_end = kind_law.compute_nominal_grace_end(paid_until, kind_law.grace)
        period = law.build_period(clauses.RENEWAL, kind, nominal_end, Term(), TERM_PATH, GRACE_PATH)
        if period.last_day == last_day:
            return period
    return law.build_grounds(clauses.RENEWAL, kind, TERM_PATH, GRACE_PATH, last_day=last_day)


def cite_renewal_opening(kind: Kind, first_day: date | None, law: OfficeLaw) -> Grounds:
    """Build the grounds for the first day on which renewal can be requested."""
    return law.build_grounds(clauses.RENEWAL, kind, RENEWAL_OPENS_PATH, first_day=first_day)


def cite_paid_term(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Build the grounds for the term that has been paid for."""
    last_day = part.expires_on and day_before(part.expires_on)
    law = law.apply_transitional_law(kind, part.filing_date, part.registered_on)
    if part.has_international_term:
        return law.build_grounds(clauses.INTERNATIONAL_TERM, kind, last_day=last_day)
    paths = (*_TERM_DETAIL_PATHS, REGISTERED_FROM_PATH) if part.was_opposed_as_application else _TERM_DETAIL_PATHS
    return law.build_grounds(clauses.TERM, kind, TERM_PATH, *law.filter_stated_paths(kind, *paths), last_day=last_day)


def cite_longest_term(kind: Kind, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Build the grounds for the longest possible protection, with all renewals."""
    law = law.apply_transitional_law(kind, part.filing_date, part.registered_on)
    paths = law.filter_stated_paths(kind, "registers.KIND.protection.most") or (
        TERM_PATH,
        *law.filter_stated_paths(kind, *_TERM_DETAIL_PATHS),
    )
    return law.build_grounds(clauses.TERM, kind, *paths, last_day=part.ends_on and day_before(part.ends_on))


def cite_end_of_part(right: Right, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Build the grounds for the end of a part, with its last day of protection if it ever had any."""
    _, ended_on = right.find_ending(part)
    last_protected_day = find_last_protected_day(part, ended_on) if ended_on else None
    return replace(_cite_cause_of_end(right, part, law), last_day=last_protected_day)


def _cite_cause_of_end(right: Right, part: RegisterPart, law: OfficeLaw) -> Grounds:
    """Build the grounds for the end of a part."""
    kind = right.kind
    cause, ended_on = right.find_ending(part)
    last_day = ended_on and day_before(ended_on)
    if cause is clauses.LAPSE and part.lapse is not None:
        path = f"registers.KIND.duties.{part.lapse.duty}"
        delay = law.value(f"{path}.after_grant", kind)
        was_deferred = delay and part.lapse.effective_from == day_after(add_term(part.registered_on, delay))
        keys = ("due", "grace", "after_grant" if was_deferred else "counts_from")
        return law.build_grounds(cause, kind, *(f"{path}.{key}" for key in keys), last_day=last_day)
    if cause is clauses.TERM:
        is_longest = part.expires_on == part.ends_on
        return cite_longest_term(kind, part, law) if is_longest else cite_paid_term(kind, part, law)
    if part.is_void:
        return law.build_grounds(clauses.CENTRAL_REVOCATION, kind, last_day=last_day)
    if cause is clauses.REVOCATION:
        paths = (
            f"registers.KIND.challenges.{challenge.ground}.counts_from"
            for challenge in right.items.challenges
            if challenge.office == part.office and challenge.is_upheld
        )
        return law.build_grounds(cause, kind, *paths, last_day=last_day)
    return law.build_grounds(cause, kind, last_day=last_day)
