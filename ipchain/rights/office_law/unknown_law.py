"""The stand-in law of an office that has no office file: its register records every act, and no time limit runs.

Its profile has no term, opposition rule or other fact. A right stays `filed` until the office enters a decision, and
only an entry can end it.

Not here: the rules that skip a time limit or a treaty at such an office. They test `LegalProfile.knows`, because
a scenario may assume the law for some kinds of right.
"""

from collections.abc import Mapping
from datetime import date
from functools import cache

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.life_cycles.design import DESIGN
from ipchain.rights.life_cycles.lifecycle import Event, LifeCycle, Role, State
from ipchain.rights.life_cycles.patent import PATENT
from ipchain.rights.life_cycles.trademark import TRADE_MARK_CYCLES
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import (
    Confidence,
    Effect,
    Fact,
    Kind,
    LegalProfile,
    LicenceRules,
    OppositionMode,
    TransferRules,
)


def build_unknown_profile(office: OfficeId, edition: str = NEWEST_EDITION) -> LegalProfile:
    """Build the profile of an office without a file. Its values only prevent refusals; no report states them."""
    yes = _build_placeholder(value=True)
    no = _build_placeholder(value=False)
    no_effect = _build_placeholder(Effect.NONE)
    licence = LicenceRules(yes, no_effect, no)
    transfer = TransferRules(no_effect, partial_goods=yes)
    return LegalProfile(office, tuple(Kind), {}, {}, licence, transfer, is_known=False).under(edition)


def _build_placeholder[Value](value: Value) -> Fact[Value]:
    return Fact(value, "", date.min, Confidence.UNVERIFIED)


def _build_cycle_without_calendar(name: str, tables: Mapping[OppositionMode, LifeCycle]) -> LifeCycle:
    """Merge the tables for opposition before and after registration, without the transitions that time alone causes.

    The state `filed` gets the transitions of the state in which a new application normally starts.
    """
    pre_registration = tables[OppositionMode.PRE]
    all_rows = (*pre_registration.rows, *tables[OppositionMode.POST].rows)
    rows = [row for row in dict.fromkeys(all_rows) if row.actor is not Role.CALENDAR and row.state is not State.FILED]

    filed_rows = []
    for row in rows:
        if row.state is pre_registration.initial_state:
            next_state = State.FILED if row.next_state is row.state else row.next_state
            filed_rows.append(replace(row, state=State.FILED, next_state=next_state))

    states = frozenset(state for row in all_rows for state in (row.state, row.next_state)) - {State.NONE}
    return LifeCycle(f"{name}, law unknown", (Event.FILE,), (*rows, *filed_rows), importable_states=states)


@cache
def build_unknown_law_cycle(kind: Kind) -> LifeCycle:
    """Build the life-cycle table for filed and imported rights of this kind at an office without a file."""
    if kind in {Kind.TRADE_MARK, Kind.GEOGRAPHICAL_INDICATION, Kind.PLANT_VARIETY}:
        tables = TRADE_MARK_CYCLES
    elif kind is Kind.DESIGN:
        tables = DESIGN
    else:
        tables = PATENT
    return _build_cycle_without_calendar(kind.value, tables)
