"""Builds the trace event for a legal effect. The offices' reports, the answers and the metrics share it."""

from ipchain.foundation.trace import EffectShown
from ipchain.rights.legal_effects.recorded_dealings import EffectView


def build_effect_event(dealing: EffectView) -> EffectShown:
    """Build the event for the legal effect of one dealing at one office."""
    effect = dealing.effect
    days = dealing.days if dealing.days and dealing.days.received_on != dealing.days.ordered_on else None
    return EffectShown(
        office=dealing.office,
        right=dealing.right,
        act=dealing.reference,
        verb=dealing.verb,
        recorded_at=dealing.recorded_at,
        route=dealing.route.value,
        effect=effect.effect.value if effect.effect is not None else "",
        has_effect=effect.has_effect,
        contract_on=dealing.contract_on.isoformat(),
        entered_on=dealing.entered_on.isoformat() if dealing.entered_on else "",
        since=effect.since.isoformat() if effect.since else "",
        reason=effect.reason,
        facts=effect.placeholder_values,
        grounds=tuple(
            (ground.path, ground.value, ground.source, ground.as_of.isoformat(), ground.confidence.value, ground.note)
            for ground in effect.grounds
        ),
        conflicts=dealing.conflicts,
        validity=effect.validity,
        missing_facts=effect.missing_facts,
        states=dealing.states,
        received_on=days.received_on.isoformat() if days else "",
        ordered_on=days.ordered_on.isoformat() if days else "",
    )
