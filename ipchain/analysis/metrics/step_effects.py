"""Derives the legal effect of each step from the effects of the entries. Answers and metrics both take it from here.

A step can have several entries: its own, those that received it on other ledgers, and those of the steps that
recognise or repeat it.

Not here: the effect of one entry at one office (`ipchain.rights.legal_effects.legal_effect`).
"""

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.analysis.metrics.legal_effect import include_repetitions
from ipchain.analysis.metrics.packets import is_requested_packet
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown, Event, PacketSent, PacketTaken
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.right import Right
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Recognise, Step

_GetOutcome = Callable[[str], str | None]
_EffectsByStep = defaultdict[str, dict[OfficeId, EffectShown]]


def find_request_id(reference: str, step_ids: Container[str]) -> str:
    """Find the step or generated request behind an entry on one of several ledgers.

    A request that reaches beyond its ledger has entries with longer references, such as `extension/to/JP`.
    """
    step_id = reference.partition("/")[0]
    return step_id if step_id in step_ids else reference.partition("/to/")[0]


def find_sending_requests(events: Iterable[tuple[str, Event]], step_ids: Container[str]) -> dict[tuple[str, str], str]:
    """Find the request that sent each packet, by the receiving ledger and the reference of the receiving entry.

    Each event comes with the name of its ledger.
    """
    senders: dict[str, str] = {}
    received_packets: dict[tuple[str, str], str] = {}
    for ledger, event in events:
        if type(event) is PacketSent and is_requested_packet(event):
            senders.setdefault(event.packet, find_request_id(event.reference, step_ids))
        elif type(event) is PacketTaken:
            received_packets[ledger, event.reference] = event.packet
    return {entry: senders[packet] for entry, packet in received_packets.items() if packet in senders}


def merge_step_effects(
    scenario: Scenario, effects: Iterable[tuple[str, EffectShown]], get_outcome: _GetOutcome
) -> dict[str, list[EffectShown]]:
    """Give each step one effect at each office that it concerns, in the order of the scenario's offices.

    `effects` are those of the entries, each with the ID of its step. `get_outcome` gives a recognition's outcome.
    """
    effects_by_step: _EffectsByStep = defaultdict(dict)
    for step_id, effect in effects:
        effects_by_step[step_id][effect.office] = effect
    _apply_recognitions(effects_by_step, scenario.steps, get_outcome)
    effects_with_repetitions = include_repetitions(effects_by_step, scenario.steps)

    merged_effects = {}
    for step in scenario.steps:
        if by_office := effects_with_repetitions.get(step.id):
            offices = (office.code for office in scenario.offices if office.code in by_office)
            merged_effects[step.id] = [by_office[office] for office in offices]
    return merged_effects


def list_offices_answering_later(right: Right, assigned_on: date, today: date) -> list[OfficeId]:
    """List the offices that were designated by the day of an assignment, and accepted on a later day.

    The effect of the assignment is not known there.
    """
    return [
        part.office
        for part in right.list_live_parts(today)
        if part.office != INTERNATIONAL_BUREAU and part.filed_on <= assigned_on < part.status_history[0].since
    ]


def _apply_recognitions(effects: _EffectsByStep, steps: Sequence[Step], get_outcome: _GetOutcome) -> None:
    """Give each licence the effect of its recognition, which the receiving ledger records as a separate entry.

    A recognition that was entered takes precedence over one that was refused, for example as a duplicate.
    """
    recognitions = [step for step in steps if isinstance(step.act, Recognise) and step.id in effects]
    recognitions.sort(key=lambda step: get_outcome(step.id) == "committed")

    for recognition in recognitions:
        assert isinstance(recognition.act, Recognise), recognition
        licence_id = recognition.act.entry_of
        for office, effect in effects[recognition.id].items():
            original = effects[licence_id].get(office, effect)
            effects[licence_id][office] = replace(
                effect,
                act=licence_id,
                recorded_at=original.recorded_at,
                entered_on=original.entered_on,
                conflicts=tuple(dict.fromkeys((*original.conflicts, *effect.conflicts))),
            )
