"""Derives the faults of a run and their consequences: downtime, changes of leader, lost votes and retired keys."""

from collections.abc import Mapping, Sequence
from functools import cached_property

from ipchain.analysis.checkers.consensus.lost_votes import LostVote, find_lost_votes
from ipchain.analysis.metrics.concentration import sum_time_led_us
from ipchain.analysis.metrics.leadership import Leadership
from ipchain.analysis.metrics.metric import Window
from ipchain.analysis.metrics.quorum import ConditionLog
from ipchain.analysis.metrics.scope import Absences, merge_absences
from ipchain.analysis.metrics.service import Downtime, Service
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    FaultBegan,
    FaultEnded,
    KeyChanged,
    OfficeHalted,
    OfficeStarted,
    OfficeStopped,
    StoreOpened,
)
from ipchain.rights.legal_effects import scope
from ipchain.simulator.facts.records import FaultSpan
from ipchain.simulator.facts.request_facts import RequestFacts
from ipchain.simulator.facts.trusted_events import TrustedEvents


class FaultFacts:
    """`RunFacts.faults`: faults and the availability of offices. `ledgers` is empty unless the run has several."""

    def __init__(self, events: TrustedEvents, requests: RequestFacts, ledgers: Sequence[FaultFacts]) -> None:
        self._events = events
        self.scenario = events.scenario
        self._requests = requests
        self._ledgers = ledgers

    @cached_property
    def spans(self) -> Sequence[FaultSpan]:
        """The faults that began during the run, in the order of their start."""
        planned_faults = {fault.id: fault for fault in self.scenario.faults}
        spans: list[FaultSpan] = []
        open_spans: dict[str, FaultSpan] = {}
        for at_us, event in self._events.trace.only(FaultBegan, FaultEnded):
            if type(event) is FaultBegan and event.fault in planned_faults:
                span = FaultSpan(planned_faults[event.fault], event.targets, at_us, self._events.end_us)
                open_spans[event.fault] = span
                spans.append(span)
            elif type(event) is FaultEnded and event.fault in open_spans:
                span = open_spans.pop(event.fault)
                span.until_us = span.ended_us = at_us
        return spans

    @cached_property
    def downtimes(self) -> Mapping[OfficeId, Sequence[Window]]:
        """The downtime of each office, whether it crashed or halted itself."""
        down_since: dict[OfficeId, Micros] = {}
        downtimes: dict[OfficeId, list[Window]] = {office: [] for office in self._events.offices}
        for now, event in self._events.trace.only(OfficeStopped, OfficeHalted, OfficeStarted):
            if isinstance(event, OfficeStopped | OfficeHalted):
                down_since.setdefault(event.office, now)
            elif isinstance(event, OfficeStarted) and event.office in down_since:
                downtimes[event.office].append((down_since.pop(event.office), now))

        for office, stopped_us in down_since.items():
            downtimes[office].append((stopped_us, self._events.end_us))
        return downtimes

    @cached_property
    def absences(self) -> Sequence[scope.Absence]:
        """The times in which offices could not write. An office on several ledgers must have been absent from all."""
        return self.list_absences_at(None)

    def list_absences_at(self, moment: Micros | None) -> Sequence[scope.Absence]:
        """List the `absences` as they stood at this moment, or else at the end."""
        if not self._ledgers:
            return self._events.apply_fold(Absences(self.scenario), moment).list_absences()
        return merge_absences([(ledger.scenario, ledger.list_absences_at(moment)) for ledger in self._ledgers])

    @cached_property
    def leadership(self) -> Leadership:
        """Which office was the leader at which time."""
        return self._events.apply_fold(Leadership())

    @cached_property
    def time_as_leader_us(self) -> Mapping[str, Micros]:
        """How long each office was the leader."""
        return dict(sum_time_led_us(self._events.offices, self.leadership, self._events.end_us))

    @cached_property
    def service(self) -> Service:
        """When the ledger and each office gave no service."""
        log = self._events.apply_fold(ConditionLog())
        return Service(self.scenario, log, self.leadership, self._requests.timings, self._events.end_us)

    @property
    def ledger_downtime(self) -> Downtime:
        """The periods in which the ledger did not serve its clients, as the metric `downtime` finds them."""
        return self.service.find_downtime()

    @cached_property
    def lost_votes(self) -> tuple[LostVote, ...]:
        """The offices that may have forgotten their consensus votes."""
        return find_lost_votes(self._events.trace.only(KeyChanged, StoreOpened, OfficeStarted))

    @cached_property
    def key_retirements(self) -> Sequence[tuple[Micros, KeyChanged]]:
        """The event that retired each key. For a key that was revoked and later replaced, this is the revocation."""
        retirements: dict[str, tuple[Micros, KeyChanged]] = {}
        for at_us, event in self._events.select(KeyChanged):
            retirements.setdefault(event.old, (at_us, event))
        return tuple(retirements.values())

    @cached_property
    def contested_entries(self) -> frozenset[str]:
        """The entries that were signed with a key after the time of its reported theft."""
        return frozenset(entry for _, event in self._events.select(KeyChanged) for entry in event.contested)
