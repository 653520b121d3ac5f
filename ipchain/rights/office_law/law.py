"""An office's legal profile reduced to the values that the rules use, by kind of right.

If the profile lacks the term or the opposition rule of a kind, filings of that kind are refused; there is no default.
"""

import re
from collections.abc import Collection, Mapping
from datetime import date
from functools import cache
from types import MappingProxyType
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.rights.life_cycles.design import DESIGN
from ipchain.rights.life_cycles.lifecycle import (
    PHASE,
    Event,
    LifeCycle,
    Phase,
    Role,
    State,
    TransitionRow,
    build_correction_rows,
    build_dealing_rows,
)
from ipchain.rights.life_cycles.patent import PATENT
from ipchain.rights.life_cycles.trademark import TRADE_MARK_CYCLES
from ipchain.rights.life_cycles.unregistered import UNREGISTERED_CYCLES
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import (
    ClosingDays,
    add_term,
    compute_last_day,
    day_after,
    day_before,
    end_of_month,
)
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import (
    DatedBy,
    Kind,
    LegalProfile,
    LicenceRules,
    OppositionMode,
    Protection,
    Term,
    TermStart,
    TransferRules,
    Transition,
    find_older_window,
    resolve_fact_path,
)
from ipchain.rights.office_law.unknown_law import build_unknown_law_cycle

LIFE_CYCLE_TABLES: Final[Mapping[Kind, Mapping[OppositionMode, LifeCycle]]] = MappingProxyType(
    {
        Kind.TRADE_MARK: TRADE_MARK_CYCLES,
        Kind.PATENT: PATENT,
        Kind.DESIGN: DESIGN,
        Kind.UTILITY_MODEL: PATENT,
        Kind.GEOGRAPHICAL_INDICATION: TRADE_MARK_CYCLES,
        Kind.PLANT_VARIETY: TRADE_MARK_CYCLES,
        Kind.WORK: UNREGISTERED_CYCLES,
        Kind.SECRET: UNREGISTERED_CYCLES,
    }
)
"""The life-cycle tables of each kind. Utility models, geographical indications and plant varieties borrow theirs."""


OPPOSITION_OPENS_PATH: Final = "madrid.opposition_opens"
OPPOSITION_WINDOW_PATH: Final = "madrid.opposition_window"
REGISTERED_FROM_PATH: Final = "registers.KIND.opposition.registered_from"


@replaceable
class KindLaw(Struct, frozen=True):
    """One office's law for one kind of right.

    `opposition_period` is None if there is no opposition, or no stated end to it. `most` is the longest protection,
    with all renewals. `at_least` is the minimum length, from registration, of a term that cannot be renewed. These two
    are named after their keys in the office file. `transitions` have the values for older rights. `closing_days` is
    None before the edition 2027-01, when periods and terms also left out their last day.
    Unless `is_known`, there is no term, and `opposition_mode` only means that oppositions are accepted. With
    `preserves_entered_changes`, a change made by an entry is never mistaken for a date-driven change that was due on
    the same day. With `keeps_international_start`, a grant does not restart the longest term of a designation.
    With `keeps_publication_day`, a part stores the day of a publication that does not change its state.
    With `leaves_undated_term_open`, no term or period runs from a day that an import does not state.
    `opposition_opens` and `route_window` are set only by `for_route`, from `madrid_opposition`: the values of
    `OPPOSITION_OPENS_PATH` and `OPPOSITION_WINDOW_PATH`. With `registers_from_opposition_end`, the term of a right that
    has overcome an opposition runs as if it had been registered when the opposition period ended.
    """

    kind: Kind
    opposition_mode: OppositionMode
    opposition_period: Term | None
    term: Term
    renewable: bool
    grace: Term | None
    most: Term | None
    term_from: TermStart = TermStart.FILING
    closing_days: ClosingDays | None = None
    ends: str = "anniversary"
    renewal_opens: Term | None = None
    is_known: bool = True
    at_least: Term | None = None
    transitions: tuple[Transition, ...] = ()
    preserves_entered_changes: bool = False
    opposition_opens: Term | str | None = None
    madrid_opposition: tuple[Term | str | None, Term | None] = (None, None)
    keeps_international_start: bool = False
    keeps_publication_day: bool = False
    leaves_undated_term_open: bool = False
    route_window: Term | None = None
    registers_from_opposition_end: bool = False
    has_grace_to_month_end: bool = False

    def for_route(self, route: str) -> KindLaw:
        """Return the law for a part that came by this route. A Madrid designation may have its own opposition rule."""
        opens, window = self.madrid_opposition
        if route != "madrid" or (opens is None and window is None):
            return self
        return replace(self, opposition_opens=opens, route_window=window)

    def find_opposition_length(self, published_on: date) -> Term | None:
        """Find the length of the opposition period that a publication on this day opens. None if none is stated."""
        older_window = find_older_window(self.transitions, published_on) if self.opposition_period else None
        return self.route_window or (older_window.value if older_window else self.opposition_period)

    def compute_first_day_to_oppose(self, published_on: date) -> date | None:
        """Return the first day of an opposition period that opens after the publication. None if it opens at once."""
        if self.opposition_opens is None:
            return None
        if isinstance(self.opposition_opens, Term):
            return day_after(add_term(published_on, self.opposition_opens))
        return day_after(end_of_month(published_on))

    def compute_nominal_opposition_end(self, first_day: date, length: Term) -> date:
        """Return the last day of an opposition period that opens on this day, before closing days move it."""
        match self.opposition_opens:
            case "next-month":  # the first day of the month is the event, and is not counted
                return add_term(first_day, length)
            case "month-end":
                return day_before(add_term(first_day, length))
            case _:
                return add_term(day_before(first_day), length)

    def apply_transitional_law(self, filed_on: date, registered_on: date) -> KindLaw:
        """Apply the transitional terms for a right that was filed and registered on these days."""
        older_terms = {}
        for transition in self.transitions:
            if not transition.covers(filed_on, registered_on):
                continue
            for path, fact in transition.facts.items():
                if path.startswith("protection."):
                    older_terms[path.removeprefix("protection.")] = fact.value
        return replace(self, transitions=(), **older_terms) if older_terms else self

    @property
    def counts_last_day(self) -> bool:
        """Whether periods and terms include their last day (the clause `LAST_DAY_COUNTS`)."""
        return self.closing_days is not None

    def to_stated_expiry(self, over_on: date) -> date:
        """Convert the first day after a term to the expiry date that the office states."""
        return day_before(over_on) if self.counts_last_day else over_on

    def from_stated_expiry(self, stated_expiry: date | None) -> date | None:
        """Convert an expiry date that the office states to the first day after the term. None stays None."""
        return day_after(stated_expiry) if stated_expiry and self.counts_last_day else stated_expiry

    def compute_day_after_period(self, start: date, length: Term) -> date:
        """Return the first day on which an act is too late, for a period that begins with an event on `start`."""
        if self.closing_days is None:
            return add_term(start, length)
        return day_after(compute_last_day(start, length, self.closing_days))

    def compute_nominal_grace_end(self, stated_expiry: date, grace: Term) -> date:
        """Return the last day of the grace period for renewal, before any extension for the office's closing days."""
        day = add_term(stated_expiry, grace)
        return end_of_month(day) if self.has_grace_to_month_end else day

    def compute_day_after_term(self, start: date, length: Term) -> date:
        """Return the first day after a term of protection. Closing days do not move it."""
        anniversary = add_term(start, length)
        if self.ends == "month-end":
            return day_after(end_of_month(anniversary))
        if self.ends == "year-end":
            return day_after(date(anniversary.year, 12, 31))
        # A month without the corresponding day is protected to its end (China: Trademark Regulations Art. 12).
        has_corresponding_day = length.days or anniversary.day == start.day
        excludes_anniversary = not self.counts_last_day or (self.ends == "day-before" and has_corresponding_day)
        return anniversary if excludes_anniversary else day_after(anniversary)

    @property
    def life_cycle(self) -> LifeCycle:
        """The life-cycle table."""
        return (
            LIFE_CYCLE_TABLES[self.kind][self.opposition_mode] if self.is_known else build_unknown_law_cycle(self.kind)
        )


@replaceable
class OfficeLaw(Struct, frozen=True):
    """One office's law. It keeps a register for `registered_kinds`; `kinds` has those whose law is stated."""

    office: OfficeId
    registered_kinds: frozenset[Kind]
    kinds: Mapping[Kind, KindLaw]
    profile: LegalProfile
    examines_earlier_marks: bool = False
    closing_days: ClosingDays = ClosingDays()
    dated_by: DatedBy = DatedBy("order")
    is_known: bool = True

    @property
    def licence(self) -> LicenceRules:
        """The office's rules on licences."""
        return self.profile.licence

    @property
    def transfer(self) -> TransferRules:
        """The office's rules on transfers."""
        return self.profile.transfer

    @property
    def values(self) -> Mapping[str, Any]:
        """The values of `LegalProfile.facts` and of the Madrid refusal period, by path. This is for users' programs."""
        paths = (*self.profile.facts, "madrid.refusal_months", "madrid.opposition_after_18")
        return {path: self.value(path) for path in self.filter_stated_paths(None, *paths)}

    def has(self, clause: clauses.Clause) -> bool:
        """Return whether the clause is part of this law."""
        return self.profile.has(clause)

    def knows(self, kind: Kind) -> bool:
        """Return whether the life cycle of this kind of right is known."""
        return self.profile.knows(kind)

    def value(self, path: str, kind: Kind | None = None) -> Any:
        """Return the value of `LegalProfile.fact`, or None if it is unknown."""
        fact = self.profile.fact(path, kind)
        return None if fact is None else fact.value

    def compute_deadline(self, start: date, length: Term) -> date:
        """Return the last day on which this office accepts an act, in a period triggered by an event on `start`."""
        return compute_last_day(start, length, self.closing_days)

    def build_grounds(
        self,
        clause: clauses.Clause,
        kind: Kind | None,
        *paths: str,
        first_day: date | None = None,
        last_day: date | None = None,
    ) -> Grounds:
        """Build grounds from a clause and the facts at these paths. Of unknown law, only stated facts are cited."""
        is_known = self.is_known if kind is None else self.knows(kind)
        facts = []
        for path in paths:
            fact = self.profile.fact(path, kind)
            stated_fact = None if fact is None or fact.is_placeholder else fact
            if is_known or stated_fact:
                facts.append((resolve_fact_path(path, kind), stated_fact))
        return Grounds(clause, self.office, kind, tuple(facts), first_day, last_day, last_day)

    def build_period(
        self, clause: clauses.Clause, kind: Kind | None, start: date, length: Term, *paths: str
    ) -> Grounds:
        """Build the grounds of a period that begins with an event on `start`. Cite the weekend if it extends it."""
        nominal_end = add_term(start, length)
        deadline = self.closing_days.find_working_day(nominal_end) if self.has(clauses.LAST_DAY_COUNTS) else nominal_end
        if deadline != nominal_end and nominal_end.weekday() in self.closing_days.weekend:
            paths = (*paths, "calendar.weekend")
        return replace(self.build_grounds(clause, kind, *paths, last_day=deadline), nominal_last_day=nominal_end)

    def apply_transitional_law(self, kind: Kind, filed_on: date, registered_on: date) -> OfficeLaw:
        """Return this law with the transitional facts for a part of these dates, so that its grounds cite them."""
        profile = self.profile.for_right(kind, filed_on, registered_on) if self.profile.transitions else self.profile
        return self if profile is self.profile else replace(self, profile=profile)

    def filter_stated_paths(self, kind: Kind | None, *paths: str) -> tuple[str, ...]:
        """Return those of these paths at which the office's file states a fact."""
        return tuple(path for path in paths if self.profile.fact(path, kind))

    def check_kind(self, kind: Kind) -> str:
        """Return the reason code for which this office cannot accept a right of the kind, or "" if it can."""
        if kind not in self.registered_kinds:
            return "kind-not-kept"
        return "" if kind in self.kinds else "law-not-stated"


def build_office_law(profile: LegalProfile) -> OfficeLaw:
    """Extract from a profile the values that the rules use."""
    kinds = {
        kind: _build_kind_law(profile, kind)
        for kind in profile.kinds
        if not profile.is_known or (kind in profile.opposition and kind in profile.protection)
    }
    return OfficeLaw(
        office=profile.office,
        registered_kinds=frozenset(profile.kinds),
        kinds=MappingProxyType(kinds),
        examines_earlier_marks=profile.earlier_marks is not None and profile.earlier_marks.value,
        profile=profile,
        closing_days=build_closing_days(profile),
        dated_by=profile.dated_by if profile.has(clauses.RECEIPT) else DatedBy("order"),
        is_known=profile.is_known,
    )


def build_closing_days(profile: LegalProfile) -> ClosingDays:
    """Collect the days on which the office is known to be closed."""
    weekend = profile.fact("calendar.weekend")
    return ClosingDays(weekend.value if weekend else frozenset(), profile.closed)


def build_office_laws(profiles: Mapping[OfficeId, LegalProfile]) -> dict[OfficeId, OfficeLaw]:
    """Build the law of every office from its profile."""
    return {office: build_office_law(profile) for office, profile in profiles.items()}


def clear_kinds_of_courts(
    laws: Mapping[OfficeId, OfficeLaw], courts: Collection[OfficeId]
) -> Mapping[OfficeId, OfficeLaw]:
    """Return the laws with no kinds of right for the courts, because a court keeps no register."""
    if not courts:
        return laws
    return {code: replace(law, registered_kinds=frozenset()) if code in courts else law for code, law in laws.items()}


def parse_law_version(version: str) -> str:
    """Return the law that an `upgrade` to this version adopts, as in `law 2026-12`; empty for any other version."""
    match = re.fullmatch(r"law ([0-9]{4}-[0-9]{2}(?: \{.*)?)", version)
    return match[1] if match else ""


def _build_kind_law(profile: LegalProfile, kind: Kind) -> KindLaw:
    closing = build_closing_days(profile) if profile.has(clauses.LAST_DAY_COUNTS) else None
    if not profile.knows(kind):
        return KindLaw(
            kind=kind,
            opposition_mode=OppositionMode.POST,
            opposition_period=None,
            term=Term(),
            renewable=True,
            grace=None,
            most=None,
            closing_days=closing,
            is_known=False,
        )

    opposition = profile.opposition[kind]
    protection: Protection = profile.protection[kind]
    keys = ("ends", "renewal_opens", "at_least")
    ends, renewal_opens, at_least = (profile.fact(f"registers.KIND.protection.{key}", kind) for key in keys)
    registered_from = profile.fact(REGISTERED_FROM_PATH, kind)
    falls_on = profile.fact("registers.KIND.duties.renewal-fee.falls_on", kind)
    is_due_at_month_end = falls_on is not None and falls_on.value == "month-end"
    return KindLaw(
        kind=kind,
        opposition_mode=opposition.mode.value,
        opposition_period=opposition.window.value if opposition.window else None,
        term=protection.term.value,
        renewable=protection.renewable.value,
        grace=protection.grace.value if protection.grace else None,
        most=protection.most.value if protection.most else None,
        term_from=protection.term_from.value if protection.term_from else TermStart.FILING,
        closing_days=closing,
        ends=ends.value if ends else "anniversary",
        renewal_opens=renewal_opens.value if renewal_opens else None,
        at_least=at_least.value if at_least else None,
        transitions=profile.list_transitions(kind),
        preserves_entered_changes=profile.has(clauses.STATED_DAYS),
        madrid_opposition=_read_madrid_opposition(profile),
        keeps_international_start=profile.has(clauses.GOVERNING_REGISTRATION),
        keeps_publication_day=profile.has(clauses.PUBLICATION_DAY),
        leaves_undated_term_open=profile.has(clauses.UNDATED_TERM),
        registers_from_opposition_end=registered_from is not None and registered_from.value == "opposition-end",
        has_grace_to_month_end=is_due_at_month_end and profile.has(clauses.GRACE_TO_MONTH_END),
    )


def _read_madrid_opposition(profile: LegalProfile) -> tuple[Term | str | None, Term | None]:
    if not profile.has(clauses.OPPOSITION_TO_DESIGNATION):
        return None, None
    opens = profile.fact(OPPOSITION_OPENS_PATH)
    window = profile.fact(OPPOSITION_WINDOW_PATH)
    return opens.value if opens else None, window.value if window else None


def get_import_table(cycle: LifeCycle) -> LifeCycle:
    """Return the table that replaces `cycle` for a right that is imported, or that stays `filed` until an entry."""
    return cycle if cycle.importable_states else _build_import_tables()[cycle.name]


def _build_import_table(cycle: LifeCycle, family: Mapping[OppositionMode, LifeCycle]) -> LifeCycle:
    """Extend a table with rows for `filed`, and with the other opposition modes' rows for the states that it lacks."""
    rows = {(row.state, row.event): row for row in cycle.rows}
    own_states = {row.state for row in cycle.rows}
    for sibling in family.values():
        rows |= {(row.state, row.event): row for row in sibling.rows if row.state not in own_states}

    surrenders = [row for row in rows.values() if row.event is Event.SURRENDER]
    withdrawal = next((row for row in surrenders if PHASE[row.state] is Phase.PENDING), surrenders[0])
    source = "an application that was imported"
    filed_rows = (
        TransitionRow(State.FILED, Event.DECIDE_FOR, cycle.initial_state, Role.OFFICE, "D", source),
        TransitionRow(
            State.FILED, Event.DECIDE_AGAINST, rows[State.NONE, Event.DECLINE].next_state, Role.OFFICE, "B", source
        ),
        TransitionRow(State.FILED, Event.SURRENDER, withdrawal.next_state, Role.OWNER, "B", source),
        *build_dealing_rows(State.FILED),
        *build_correction_rows(State.FILED),
    )
    if cycle.initial_state is State.PUBLISHED:
        rows[State.FILED, Event.GRANT] = TransitionRow(
            State.FILED, Event.GRANT, State.REGISTERED, Role.CALENDAR, "F", "Madrid Protocol Art. 4(1)(a)"
        )
    states = frozenset(state for state, _ in rows) - {State.NONE}
    return LifeCycle(
        f"{cycle.name}, imported", cycle.opening_events, (*rows.values(), *filed_rows), importable_states=states
    )


@cache
def _build_import_tables() -> Mapping[str, LifeCycle]:
    """Build all import tables, by the name of the table that each extends."""
    return {
        cycle.name: _build_import_table(cycle, family)
        for family in LIFE_CYCLE_TABLES.values()
        for cycle in family.values()
    }
