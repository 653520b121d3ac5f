"""Whether a right is in force at an office, with the reason if that is not known. Every output takes it from here.

Not here: the state and days that a register shows (`status`), and what is outside the scope (`scope`).
"""

from collections.abc import Callable, Collection, Iterable
from datetime import date
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.legal_effects.dealing_law import MissingFacts
from ipchain.rights.legal_effects.doubtful_terms import find_doubt_on_term
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.missing_law import find_missing_for_status, find_missing_for_unknown_office
from ipchain.rights.legal_effects.scope import EUROPEAN_PATENT, Absence, find_scope_limit
from ipchain.rights.life_cycles.lifecycle import Phase, State
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.office_law.treaty_states import EPC_STATES, EPO, VALIDATION
from ipchain.rights.prosecution.routes import list_unopposed_classes
from ipchain.rights.records.family import is_within
from ipchain.rights.records.parts import RegisterPart, advance_part
from ipchain.rights.records.right import Right
from ipchain.rights.records.status import find_status, outlives_term

FACT_MISSING: Final = "status-unknown"
TERM_OVER: Final = "term-over-challenged"
UNDATED: Final = "imported-undated"


class Standing(Struct, frozen=True):
    """`day` is the last day in force or to renew, or the first after the end. Only `unknown` has a `reason`.

    `state` is what outputs show: the part's own, `unknown`, or `granted` at the EPO once the patent is validated.
    `unopposed_classes` are those for which a designation is in force although its state is still `opposed`.
    """

    in_force: Literal["yes", "no", "not-yet", "if-renewed", "unknown"]
    day: date | None = None
    reason: str = ""
    missing_facts: MissingFacts = ()
    state: str = "unknown"
    unopposed_classes: tuple[int, ...] = ()


def find_standing(
    right: Right,
    part: RegisterPart,
    profile: LegalProfile,
    on: date,
    absences: Collection[Absence] = (),
    twins: Iterable[Right] = (),
) -> Standing:
    """Find whether a part, as `right.find_part` returns it for this day, is in force under its office's law."""
    limit = find_scope_limit(right, part.office, profile, on, absences)
    if limit and not (limit.reason == EUROPEAN_PATENT and _is_pending_at_epo(right, part, on)):
        return Standing("unknown", reason=limit.reason)
    is_law_unknown = part.is_live and not profile.knows(right.kind)
    if missing_facts := (
        find_missing_for_unknown_office(right, profile)
        if is_law_unknown
        else find_missing_for_status(right, profile, on)
    ):
        return Standing("unknown", reason=FACT_MISSING, missing_facts=missing_facts)
    if doubt := find_doubt_on_term(right, part, profile, on, twins):
        return Standing("unknown", reason=doubt)

    # At the EPO it is in force if the ledger shows that for some state. Otherwise another state may have it.
    validated_parts = _list_validated_parts(right, twins) if part.office == EPO and part.is_live else []
    live_states = {validated.office for validated in validated_parts if advance_part(validated, on).is_live}
    if validated_parts and live_states <= {absence.office for absence in absences}:
        return Standing("unknown", reason=EUROPEAN_PATENT)

    state = name_state(part.state, has_passed_to_states=bool(validated_parts))
    status = find_status(right, part)
    if not part.is_live:
        return Standing("no", status.ended_on, state=state)
    if part.phase is Phase.PENDING:
        if classes := list_unopposed_classes(right, part, profile, on):
            return Standing("yes", status.last_day, state=state, unopposed_classes=classes)
        return Standing("not-yet", state=state)
    if part.missing_dates.term and (part.missing_dates.imported_on < on or part.state is State.IN_GRACE):
        return Standing("unknown", reason=UNDATED)  # the term may have ended on any day since
    if part.state is State.IN_GRACE and status.last_day_of_grace and status.last_day:
        return Standing("if-renewed", status.last_day_of_grace, state=state)
    if status.last_day and outlives_term(part, on):
        return Standing("unknown", status.last_day, TERM_OVER)
    return Standing("yes", status.last_day, state=state)


def name_state(state: State, *, has_passed_to_states: bool) -> str:
    """Name a part's state. A validated patent is in force only in its states, and at the EPO merely `granted`."""
    return "granted" if has_passed_to_states and state is State.IN_FORCE else state.value


def has_territory(right: Right, office: OfficeId, family: Iterable[Right]) -> bool:
    """Return whether the part at this office is a right of its own. `family` must include the right's divisions.

    WIPO's never is, and the EPO's is history once a state has validated the patent (EPC Art. 2(2), 64).
    """
    return office != INTERNATIONAL_BUREAU and (office != EPO or not _list_validated_parts(right, family))


def _list_validated_parts(right: Right, family: Iterable[Right]) -> list[RegisterPart]:
    members = (member for member in family if is_within(member.id, right.id.partition("/")[0]))
    return [part for member in members for part in member.parts if part.route == VALIDATION]


def find_known_rank_date(
    right: Right, part: RegisterPart, find_right: Callable[[RightId], Right | None]
) -> date | None:
    """Find the day from which a part ranks. Return None if that is the stand-in for an undated filing."""
    day = right.find_rank_date(part)
    first_filing = find_right(right.basis.right) if right.basis else None
    filings = (*right.parts, *(first_filing.parts if first_filing else ()))
    return None if any(filing.missing_dates.filing and filing.filed_on == day for filing in filings) else day


def _is_pending_at_epo(right: Right, part: RegisterPart, on: date) -> bool:
    european_part = right.find_part(EPO, on) if part.office in EPC_STATES else None
    return european_part is not None and european_part.phase is Phase.PENDING
