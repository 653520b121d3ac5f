"""Finds the effect that each act achieved at each office, whatever became of the right or the licence afterwards.

The offices report the effects at the end of the run, and of an act that has ended only that it has. So a ledger on
which something has ended is replayed, and its acts are judged as if nothing had ended after their entry.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Final

from ipchain.analysis.metrics.final_effects import FinalEffects
from ipchain.analysis.metrics.final_ledger import FinalLedger
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.foundation.trace import EffectShown, EntryExecuted
from ipchain.rights.actions import Assign, Extend, License
from ipchain.rights.legal_effects import scope
from ipchain.rights.legal_effects.effect_events import build_effect_event
from ipchain.rights.legal_effects.legal_effect import END_REASONS
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase
from ipchain.rights.records.right import Right

_REASONS_AFTER_AN_END: Final = frozenset(
    {*END_REASONS, "right-ended", "status-unknown", "survival-not-stated", scope.EUROPEAN_PATENT}
)
"""The reasons that can hide the effect that an act had before."""

PHASE_BY_STATUS: Final = {state.value: phase for state, phase in PHASE.items()}
"""The phase of each status as the trace names it."""


def list_achieved_effects(
    final_effects: FinalEffects, flaws: Mapping[str, str], absences: Sequence[scope.Absence]
) -> Sequence[EffectShown]:
    """List the effects of a ledger's acts. An act has a reason of `END_REASONS` only if it ended before its effect."""
    if not flaws and not absences:
        effects = final_effects.list_effects()
        if not _may_hide_an_effect(final_effects.ledger, effects):
            return effects
    return _replay_effects(final_effects.ledger, flaws, absences)


def _may_hide_an_effect(ledger: FinalLedger, effects: Sequence[EffectShown]) -> bool:
    if any(effect.reason in _REASONS_AFTER_AN_END for effect in effects):
        return True

    # A part that has ended is not reported if it was filed again, or if it ended on the day of an assignment.
    filings = [(effect.right, effect.office) for effect in effects if effect.verb == "extend" and effect.entered_on]
    if len(set(filings)) < len(filings):
        return True
    entries = ledger.select_events(EntryExecuted) if effects else ()
    statuses = {entry.status_after for _, entry in entries if type(entry) is EntryExecuted}
    return Phase.ENDED in map(PHASE_BY_STATUS.get, statuses)


def _replay_effects(
    ledger: FinalLedger, flaws: Mapping[str, str], absences: Sequence[scope.Absence]
) -> list[EffectShown]:
    replay = ledger.start_replay()
    registers = replay.registers
    ended_at_entry: dict[Digest, list[OfficeId]] = {}
    effects: dict[tuple[str, OfficeId], list[EffectShown]] = {}

    def note_effects(office: OfficeId, right: str | None) -> None:
        """Note the effects on one right or on all, except those that were noted before a new filing."""
        new_effects: dict[tuple[str, OfficeId], list[EffectShown]] = {}
        for view in registers.list_effects(office, ledger.today, flaws, ended_at_entry, absences):
            if right in {None, view.right}:
                new_effects.setdefault((view.reference, office), []).append(build_effect_event(view))
        effects.update(new_effects | effects)

    for entry in replay:
        action = replay.parsed_entry.action if entry.verb in {"assign", "license", "extend"} else None
        if not isinstance(action, Assign | License | Extend) or not (right := registers.right(action.right)):
            continue
        day = max(registers.today, replay.legal_date)
        goods = () if isinstance(action, Extend) else action.part_of
        # A dealing may name the right as it was filed, and be judged on its divisions.
        divisions = [division for name, *_ in entry.slices if (division := registers.right(RightId(name)))]
        ended_offices = _list_ended_offices(divisions or [right], day, goods)
        if not isinstance(action, Extend):
            ended_at_entry[Digest(bytes.fromhex(entry.entry))] = ended_offices
        elif entry.outcome in EFFECTIVE_OUTCOMES:
            # The new part will replace the ended one.
            for office in sorted(ledger.offices.intersection(action.to, ended_offices)):
                note_effects(office, right.id)

    for office in sorted(ledger.offices):
        note_effects(office, None)
    return [effect for own_effects in effects.values() for effect in own_effects]


def _list_ended_offices(rights: Sequence[Right], day: date, goods: tuple[int, ...]) -> list[OfficeId]:
    """List the offices at which these rights have parts, and none is live for any of the goods."""
    parts = [(right, part.office) for right in rights for part in right.list_parts_on(day)]
    live_offices = {office for right, office in parts if not right.find_end_at(office, day, goods)}
    return [office for _, office in parts if office not in live_offices]
