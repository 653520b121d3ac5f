"""Reads the legal position at the end of a run from the traces of its ledgers, for the metrics of outcomes.

The effects are the offices' own reports, unless there is something that an office cannot see: a fork, a flaw, or its
own absence. An act that has ended has the effect that it had achieved (`achieved_effects`).
A ledger is replayed only for a question that no report answers.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from ipchain.analysis.metrics.achieved_effects import list_achieved_effects
from ipchain.analysis.metrics.crossed import PropagationEffects
from ipchain.analysis.metrics.final_effects import FinalEffects
from ipchain.analysis.metrics.final_ledger import FinalLedger, Records
from ipchain.analysis.metrics.flaws import map_flaws_to_entries, merge_flaws
from ipchain.analysis.metrics.further_requests import map_further_entries
from ipchain.analysis.metrics.scope import merge_absences
from ipchain.analysis.metrics.step_effects import find_request_id, find_sending_requests, merge_step_effects
from ipchain.analysis.metrics.transactions import Request, collect_requests
from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.trace import (
    EffectShown,
    PacketSent,
    PacketTaken,
    StepDecided,
)
from ipchain.rights.actions import Extend
from ipchain.rights.legal_effects import scope
from ipchain.rights.office_law import clauses
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.register import Registers
from ipchain.scenario.checking.contract_matches import can_have_matches
from ipchain.scenario.model import Scenario


class LawAtEnd:
    """The requests of a finished run, their legal effects, and the rights that they concern, over all its ledgers."""

    def __init__(self, ledgers: Sequence[FinalEffects], link_records: Records) -> None:
        self._final_effects = ledgers
        self._ledgers = [ledger for ledger, _ in ledgers]
        self._link_records = link_records
        self._registers: dict[FinalLedger, Registers] = {}
        self.scenario = self._ledgers[0].scenario.whole
        self.profiles = {office.code: office.legal for office in self.scenario.offices}
        self.today = self._ledgers[0].today
        self.requests = collect_requests(self.scenario.steps, self.ledger_events)
        if can_have_matches(self.scenario):
            self._link_further_requests()

    def _link_further_requests(self) -> None:
        """Set `first_request` where the ledger has matched a step to the contract of another."""
        dealings = [act for ledger in self._ledgers for act in self._replay(ledger).list_all_dealings()]
        if len(self._ledgers) > 1:
            dealings = [act for act in dealings if act.reference in self.requests]
            dealings.sort(key=lambda act: self.requests[act.reference].position)
        first_references = map_further_entries(dealings)

        written_ids = {step.id: step.repeats or step.id for step in self.scenario.steps}
        for request in self.requests.values():
            reference = first_references.get(request.entry.entry, "") if request.entry else ""
            if written_ids.get(reference, request.id) != request.id:
                request.first_request = written_ids[reference]

    @cached_property
    def effects(self) -> Mapping[str, Sequence[EffectShown]]:
        """The effects of each request, by its ID: for a step, those that the question `legal_effect` gave last."""
        # Without steps, a right reaches a second office only by an extension.
        if not any(request.step or request.verb == "extend" for request in self.requests.values()):
            return {}

        step_effects: list[tuple[str, EffectShown]] = []
        load_effects: defaultdict[str, list[EffectShown]] = defaultdict(list)
        for request, effect in self._iter_entry_effects():
            if request.step:
                step_effects.append((request.id, effect))
            else:
                load_effects[request.id].append(effect)
        merged_effects = merge_step_effects(self.scenario, step_effects, self._recognition_outcomes.get)
        return {**load_effects, **merged_effects}

    @cached_property
    def flaws(self) -> Mapping[str, str]:
        """The flaw of each step whose entry cannot be taken at face value."""
        crossed_steps = []
        if self.scenario.ledgers:
            crossed_entries = PropagationEffects(self.scenario, self._link_records).crossed_entries
            crossed_steps = [entry.reference for entry in crossed_entries]
        return merge_flaws(self.scenario.steps, (_find_flaws(ledger, crossed_steps) for ledger in self._ledgers))

    @cached_property
    def ledger_events(self) -> Sequence[tuple[Scenario, Records]]:
        """For each ledger, the events that tell what became of its requests."""
        return [(ledger.scenario, ledger.list_request_events()) for ledger in self._ledgers]

    def find_registers(self, right_id: str, office: OfficeId) -> Registers | None:
        """Find registers that have the right, if possible on a ledger of this office. None if no ledger has it."""
        ledgers = sorted(self._ledgers, key=lambda ledger: office not in ledger.offices)
        return next((registers for registers in map(self._replay, ledgers) if registers.right(RightId(right_id))), None)

    def find_right(self, right_id: str, office: OfficeId) -> Right | None:
        """Find a right that the scenario names, if possible as a ledger of this office has it."""
        registers = self.find_registers(right_id, office)
        return None if registers is None else registers.right(RightId(right_id))

    def find_part(self, right_id: str, office: OfficeId) -> RegisterPart | None:
        """Find the part of a named right in this office's register."""
        right = self.find_right(right_id, office)
        return None if right is None else right.find_part(office, self.today)

    def list_replaced_parts(self, right_id: str, office: OfficeId) -> Sequence[RegisterPart]:
        """List the parts of a named right that had ended at this office when it was filed there again."""
        right = self.find_right(right_id, office)
        if right is None:
            return ()
        notes_former_parts = clauses.LICENCE_ENDS_WITH_RIGHT.is_in_version(self.scenario.law)
        if notes_former_parts and all(part.office != office for part in right.former_parts):
            return ()  # this saves the replay
        return self._replaced_parts.get((right_id, office), ())

    @cached_property
    def _replaced_parts(self) -> Mapping[tuple[str, OfficeId], Sequence[RegisterPart]]:
        """By right and office. The final state lacks their status history, so this takes a replay."""
        parts: defaultdict[tuple[str, OfficeId], list[RegisterPart]] = defaultdict(list)
        for ledger in self._ledgers:
            replay = ledger.start_replay()
            for entry in replay:
                action = replay.parsed_entry.action if entry.verb == "extend" else None
                if not isinstance(action, Extend) or not (right := replay.registers.right(action.right)):
                    continue
                for part in right.list_parts_on(max(replay.registers.today, replay.legal_date)):
                    if part.office in action.to and not part.is_live:
                        parts[right.id, part.office].append(part)
        return parts

    def find_scope_limit(self, right_id: str, office: OfficeId) -> scope.ScopeLimit | None:
        """Find why a right is outside the scope of the law at this office. None if it is within it, or unknown."""
        right = self.find_right(right_id, office)
        if right is None:
            return None
        return scope.find_scope_limit(right, office, self.profiles.get(office), self.today, self._absences)

    def _replay(self, ledger: FinalLedger) -> Registers:
        """Replay a ledger once. An absence can hide the rights of the load too, so it needs them."""
        if ledger not in self._registers:
            self._registers[ledger] = ledger.replay(with_load=bool(ledger.absences))
        return self._registers[ledger]

    def _iter_entry_effects(self) -> Iterator[tuple[Request, EffectShown]]:
        step_ids = {step.id for step in self.scenario.steps}
        packet_events = (
            (ledger.scenario.ledger, event)
            for ledger in self._ledgers
            for _, event in ledger.select_events(PacketSent, PacketTaken)
        )
        senders = find_sending_requests(packet_events, step_ids)

        for ledger, final_effects in zip(self._ledgers, self._final_effects, strict=True):
            flaws = map_flaws_to_entries(self.flaws, senders, ledger.scenario.ledger)
            for effect in list_achieved_effects(final_effects, flaws, self._absences):
                request_id = effect.act
                if request_id not in self.requests:
                    request_id = senders.get((ledger.scenario.ledger, effect.act)) or find_request_id(
                        effect.act, step_ids
                    )
                if request := self.requests.get(request_id):
                    yield request, effect

    @cached_property
    def _absences(self) -> Sequence[scope.Absence]:
        return merge_absences([(ledger.scenario, ledger.absences) for ledger in self._ledgers])

    @cached_property
    def _recognition_outcomes(self) -> Mapping[str, str]:
        """The outcomes of the steps that the trace between the ledgers decides."""
        return {event.step: event.outcome for _, event in self._link_records if type(event) is StepDecided}


def is_effective(effect: EffectShown) -> bool:
    """Return whether a dealing binds third parties, or a filing is pending or registered."""
    return effect.has_effect == "yes" or effect.reason == "not-registered-yet"


def _find_flaws(ledger: FinalLedger, crossed_steps: Sequence[str]) -> Mapping[str, str]:
    if ledger.is_forked:
        return {step.id: "ledgers-differ" for step in ledger.scenario.steps}
    return ledger.find_flaws(crossed_steps)
