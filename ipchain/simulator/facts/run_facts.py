"""Derives the facts of a finished run from its trace: steps, requests, entries, faults, motions, keys and rights.

All reports and answers read `RunFacts`, so that no two of their parts contradict each other. Each fact is derived on
first use. Where all offices report the same event, the first report of an honest office counts, as it does for the
guarantees.

Checkers do not use this module, because they must be independent. Nor do metrics, which observe a run in progress.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property, partial
from operator import itemgetter
from typing import Any, Final, TypeVar

from msgspec import structs

from ipchain.analysis.checkers.consensus.lost_votes import LostVote, find_lost_votes
from ipchain.analysis.checkers.governance.each_ledger import select_ledger_events
from ipchain.analysis.checkers.governance.held_blocks import BlockTree
from ipchain.analysis.checkers.verdict import Verdict
from ipchain.analysis.metrics.coexisting_marks import Coexisting, find_coexisting_marks
from ipchain.analysis.metrics.concentration import sum_time_led_us
from ipchain.analysis.metrics.crossed import CrossedEntry, PropagationEffects
from ipchain.analysis.metrics.deals import DealStatus, DealTracker
from ipchain.analysis.metrics.flaws import FlawedEntries, merge_flaws
from ipchain.analysis.metrics.forks import HEAD_EVENTS, LedgerFork, find_branches, find_ledger_fork
from ipchain.analysis.metrics.further_requests import is_resubmitted_copy, map_further_entries
from ipchain.analysis.metrics.leadership import Leadership
from ipchain.analysis.metrics.legal_calendar import LegalCalendar, build_legal_calendar
from ipchain.analysis.metrics.metric import Fold, Window, build_fold_reader
from ipchain.analysis.metrics.motions import Motion as MeasuredMotion
from ipchain.analysis.metrics.motions import MotionTracker
from ipchain.analysis.metrics.packets import PacketJourney, PacketJourneys
from ipchain.analysis.metrics.priority import PriorityClaim, list_priority_claims
from ipchain.analysis.metrics.quorum import ConditionLog
from ipchain.analysis.metrics.replayed_registers import REPLAY_EVENT_TYPES
from ipchain.analysis.metrics.request_counts import RequestCounts, count_requests, sum_request_counts
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES, RequestTracker
from ipchain.analysis.metrics.scope import Absences, merge_absences
from ipchain.analysis.metrics.service import Downtime, Service
from ipchain.analysis.metrics.step_effects import (
    find_request_id,
    find_sending_requests,
    merge_step_effects,
    withdraw_if_hidden,
)
from ipchain.analysis.metrics.upgrade_waits import JumpDuringStop, UpgradeWaits, measure_jumped_wait
from ipchain.analysis.metrics.witness import LedgerHistory
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BallotTaken,
    BlockCommitted,
    CalendarJumped,
    CertificateChecked,
    CertificateIssued,
    ContentsTried,
    DecisionEnacted,
    DecisionScheduled,
    EffectShown,
    EntriesRepeated,
    EntryExecuted,
    EntrySkipped,
    Event,
    FaultBegan,
    FaultEnded,
    ItemsShown,
    KeyChanged,
    LifeShown,
    MotionDecided,
    MotionOpened,
    MotionRecounted,
    OfficeHalted,
    OfficeStarted,
    OfficeStopped,
    OnLedger,
    Refounded,
    RegisterShown,
    Requested,
    SkipRefused,
    StepDecided,
    StoreOpened,
    Trace,
)
from ipchain.foundation.trace.events import Lied
from ipchain.foundation.trace.journal import feed_readers
from ipchain.foundation.trace.skips import SkippedPositions
from ipchain.rights import scope
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.receipt import Receipt, name_outcome
from ipchain.rights.recordal_days import RecordalFrom
from ipchain.rights.recorded_act import RecordedAct
from ipchain.rights.right import Right
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.dependencies import list_referenced_steps
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Step
from ipchain.scenario.tolerance import ValidatorHistory
from ipchain.simulator.facts.imported import ImportedRights
from ipchain.simulator.facts.joined_law import MergedLegalState
from ipchain.simulator.facts.records import Ballot, Executed, FaultSpan, Motion, Request, StepHeights, StepResult
from ipchain.simulator.facts.run_law import LegalState, RightChange
from ipchain.simulator.facts.run_registers import RunRegisters, merge_registers, replay_run_registers
from ipchain.simulator.facts.shared_title import can_have_separate_registers, find_entries_accepted_separately
from ipchain.simulator.runner import Result

E = TypeVar("E", bound=Event)
F = TypeVar("F", bound=Fold)
Item = TypeVar("Item")

_KEPT_FROM_BYZANTINE: Final = frozenset(
    {Lied, Refounded, Requested, CertificateIssued, CertificateChecked, EffectShown, LifeShown}
)
"""Events that count even from a Byzantine office: they describe its own acts or its own law, not the ledger."""

_MERGED_ACROSS_LEDGERS: Final = frozenset({EntryExecuted, RegisterShown, ContentsTried})
"""Events that a run with several ledgers collects from the traces of all its ledgers."""


class RunFacts:
    """Everything that reports and answers derive from the trace of one run.

    With several ledgers, steps and rights cover all of them, and `ledgers` has the facts of each ledger by its name.
    `profiles` has this scenario's offices by code.
    """

    def __init__(
        self,
        result: Result,
        parent: "RunFacts | None" = None,
        end_date: date | None = None,
        uncut_run: "RunFacts | None" = None,
        recordal_from: Mapping[OfficeId, RecordalFrom] | None = None,
    ) -> None:
        self._parent = parent  # for one ledger of several: the facts of the whole run
        self._day = end_date
        self._uncut_run = uncut_run
        self._recordal_from = recordal_from or {}
        self.result = result
        self.scenario = scenario = result.scenario
        self.clock = scenario.clock
        self.trace = result.trace
        self.end_us = result.ended_at_us
        self.ledgers: dict[str, RunFacts] = {
            name: RunFacts(part, self, end_date, uncut_run.ledgers[name] if uncut_run else None, recordal_from)
            for name, part in result.parts.items()
        }
        self.profiles = {office.code: office for office in scenario.offices}
        self.all_profiles = {office.code: office for office in scenario.whole.offices}
        """The profiles of the offices of all ledgers, because a shared right has parts on other ledgers too."""
        self.byzantine_offices = find_byzantine_offices(scenario)
        self.honest_offices = tuple(code for code in self.profiles if code not in self.byzantine_offices)
        self._events: dict[type[Event], Any] = {}

    @cached_property
    def steps(self) -> dict[str, Step]:
        """The steps by ID. One that the ledger judged on a division names that division."""
        steps = {step.id: step for step in self.scenario.steps}
        if not any(step.may_divide_right for step in self.scenario.whole.steps):
            return steps
        for _, entry in self.entries.values():
            step = steps.get(entry.reference)
            if step is not None and step.verb == entry.verb and entry.right.startswith(f"{step.right}/"):
                steps[step.id] = step.with_right(entry.right)
        return steps

    def as_of(self, day: date | None) -> "RunFacts":
        """Return the facts as they stood on this legal day, or at the end of the run if `day` is None.

        The law on an earlier day includes the dealings that were concluded by then, but entered later. A day after the
        end of the run is allowed; no further entries are assumed.
        """
        if day is None or day == self.end_date:
            return self
        return RunFacts(_truncate_after(self.result, day), end_date=day, uncut_run=self.uncut_run)

    def with_recordal_from(self, office: OfficeId, day: RecordalFrom) -> "RunFacts":
        """Return the facts as they would be if this office's recordals counted from the request, or from the entry."""
        return RunFacts(self.result, None, self._day, self._uncut_run, {office: day})

    @property
    def uncut_run(self) -> "RunFacts":
        """The facts at the end of the run, from which `as_of` has derived these."""
        return self._uncut_run or self

    def list_events(self, kind: type[E]) -> Sequence[tuple[Micros, E]]:
        """Return the events of one kind in order, without what Byzantine offices report about the ledger."""
        if kind not in self._events:
            self._events[kind] = self._list_trusted_events(kind)
        records: Sequence[tuple[Micros, E]] = self._events[kind]
        return records

    def _list_trusted_events(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        """List events in order, as `list_events` does, but of several kinds and without caching."""
        records = self._list_all_events(*kinds)
        if not self.byzantine_offices or _KEPT_FROM_BYZANTINE.issuperset(kinds):
            return records
        return [record for record in records if getattr(record[1], "office", None) not in self.byzantine_offices]

    def _list_all_events(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        """List the events of these kinds in order, including those of Byzantine offices."""
        if not self.ledgers or not _MERGED_ACROSS_LEDGERS.issuperset(kinds):
            return self.trace.only(*kinds)
        records = (record for part in self.ledgers.values() for record in part.trace.only(*kinds))
        return sorted(records, key=itemgetter(0))

    def find_ledger(self, step: Step) -> "RunFacts":
        """Return the facts of the ledger on which this step runs."""
        return self.ledgers.get(step.ledger, self)

    def apply_fold(self, fold: F) -> F:
        """Feed the events of all offices to a metric's fold, and return the fold."""
        kinds, observe = build_fold_reader(fold)
        repeat_kinds = (EntriesRepeated,) if EntryExecuted in kinds else ()
        feed_readers(self.trace.only(*kinds, *repeat_kinds), [(kinds, observe)])
        return fold

    @cached_property
    def names(self) -> RunNames:
        """The display names of offices, parties, rights and steps."""
        return RunNames(self.scenario)

    @cached_property
    def expectation_verdicts(self) -> Sequence[tuple[Expectation, Verdict]]:
        """The scenario's own expectations, each with its verdict."""
        verdicts = {verdict.id: verdict for verdict in self.result.verdicts if not verdict.built_in}
        return [
            (expectation, verdicts[expectation.id])
            for expectation in self.scenario.expect
            if expectation.id in verdicts
        ]

    # ---- steps, requests and entries ---------------------------------------------------------------

    @cached_property
    def calendar(self) -> LegalCalendar:
        """The legal date at each moment of the run."""
        return build_legal_calendar(self.scenario.calendar, self.list_events(CalendarJumped))

    @cached_property
    def step_results(self) -> Mapping[str, StepResult]:
        """The result of every step, by step ID. A step that `recordal` added has none unless it was sent."""
        requests = {event.request: event for _, event in reversed(self.list_events(Requested)) if event.step}
        due_times = {step: request.due for step, request in requests.items()}
        receipt_times = {step: request.received for step, request in requests.items()}

        # A calendar jump and the steps around it have the same timestamp, so only the order of the trace can date them.
        marks = iter(self.calendar.anchors)
        calendar = LegalCalendar((next(marks),))
        results: dict[str, StepResult] = {}
        for at_us, event in self.trace.only(CalendarJumped, StepDecided):
            if type(event) is not StepDecided:
                calendar = LegalCalendar((next(marks),))
            elif event.step not in results:
                results[event.step] = StepResult(
                    due_us=due_times.get(event.step, at_us),
                    decided_us=at_us,
                    decided_on=calendar.date_at(at_us),
                    outcome=event.outcome,
                    reason=event.reason,
                    by_office=event.by_office,
                    received_us=receipt_times.get(event.step),
                )

        for step in self.steps.values():
            if step.repeats and step.id not in due_times:
                results.pop(step.id, None)
        return {
            step: results.get(step) or StepResult(due_times.get(step), received_us=receipt_times.get(step))
            for step in self.steps
        }

    def list_steps_on(self, right: str) -> Sequence[Step]:
        """List the steps that name this right, in the order of the scenario file."""
        return self._steps_by_right.get(right, ())

    @cached_property
    def _steps_by_right(self) -> Mapping[str, Sequence[Step]]:
        return _group_by(self.steps.values(), lambda step: step.right)

    def list_steps_referring_to(self, step: str) -> Sequence[Step]:
        """List the steps that refer to the certificate, text, entry or motion of this step."""
        return [referring_step for _, referring_step in self._references_by_step.get(step, ())]

    @cached_property
    def _references_by_step(self) -> Mapping[str, Sequence[tuple[str, Step]]]:
        """Pairs of a step's ID and a step that refers to it, grouped by that ID."""
        references = ((step_id, step) for step in self.steps.values() for step_id in list_referenced_steps(step))
        return _group_by(references, itemgetter(0))

    def get_written_step_id(self, reference: str) -> str:
        """Return the ID of the written step if `recordal` added this one, and any other reference unchanged."""
        step = self.steps.get(reference)
        return step.repeats if step is not None and step.repeats else reference

    @cached_property
    def further_entries(self) -> Mapping[str, str]:
        """The entries of the whole run that record a known contract, each with the reference of its first entry."""
        if whole_run := self._uncut_run or self._parent:
            return whole_run.further_entries
        ledgers = self.ledgers.values() or (self,)
        dealings = {act.entry.hex(): act for ledger in ledgers for act in ledger.ledger_legal_state.list_dealings()}
        return map_further_entries(dealings[entry] for entry in self.entries if entry in dealings)

    def get_contract_step_id(self, step_id: str) -> str:
        """Return the written step by which this step's contract took effect. For any other step, that is itself."""
        request = self.uncut_run.requests.get(step_id)
        first_id = self.further_entries.get(request.entry.entry, "") if request and request.entry else ""
        return self.get_written_step_id(first_id if first_id in self.steps else step_id)

    def is_further_request(self, step_id: str) -> bool:
        """Return whether the step only asks to record what another step did, whether written or added by `recordal`."""
        return self.get_contract_step_id(step_id) != step_id

    def list_contract_requests(self, step_id: str) -> Sequence[Step]:
        """List the requests that each stand for a step's contract. Under one title, that is only the step itself."""
        if step_id not in self.steps:
            return ()
        if self.scenario.has_one_title:
            return (self.steps[step_id],)
        return self._requests_by_contract.get(self.get_contract_step_id(step_id)) or (self.steps[step_id],)

    @cached_property
    def _requests_by_contract(self) -> Mapping[str, Sequence[Step]]:
        return _group_by(self.steps.values(), lambda step: self.get_contract_step_id(step.id))

    def find_request_at(self, step_id: str, office: str) -> Step | None:
        """Find the request for a step's contract at this office: the accepted one, or else the first."""
        requests = [request for request in self.list_contract_requests(step_id) if request.office == office]
        return min(requests, key=lambda request: self.get_step_or_entry_outcome(request.id) != "final", default=None)

    def get_contract_outcome(self, step_id: str) -> str:
        """Return "final" if any office has entered the step's contract, and else the outcome of the step itself."""
        outcomes = (self.get_step_or_entry_outcome(request.id) for request in self.list_contract_requests(step_id))
        return "final" if "final" in outcomes else self.get_step_or_entry_outcome(step_id)

    @cached_property
    def steps_refused_by_design(self) -> frozenset[str]:
        """The refused steps that their offices would have accepted under `registers: separate`."""
        if self._uncut_run is not None:
            return frozenset(filter(self.get_step_or_entry_outcome, self._uncut_run.steps_refused_by_design))
        if self.scenario.registers == "separate" or not can_have_separate_registers(self.scenario):
            return frozenset()
        if self.ledgers:
            return frozenset(step_id for ledger in self.ledgers.values() for step_id in ledger.steps_refused_by_design)

        refused_entries = {}
        for step in self.steps.values():
            request = self.requests.get(step.id)
            is_refused = self.get_step_or_entry_outcome(step.id) == "refused"
            if is_refused and request and request.entry and self._is_in_several_registers(step.right):
                refused_entries[step.id] = request.entry.entry
        if not refused_entries:
            return frozenset()

        rights = {self.steps[step_id].right for step_id in refused_entries}
        accepted_entries = find_entries_accepted_separately(self.scenario, self._longest_copy(), rights)
        return frozenset(step_id for step_id, entry in refused_entries.items() if entry in accepted_entries)

    def _is_in_several_registers(self, right_id: str) -> bool:
        family = self.right_families.get(right_id.partition("/")[0], ())
        return len({office for right in family for office in right.list_registers()}) > 1

    def get_step_outcome(self, step: str) -> str:
        """Return the outcome of a step; empty if it is undecided or unknown."""
        return self.step_results[step].outcome if step in self.step_results else ""

    def get_step_or_entry_outcome(self, step: str) -> str:
        """Return the outcome of a step, or else the outcome of its entry; empty if there is neither.

        An office that has stopped or is cut off leaves its step undecided, although others may have executed the entry.
        """
        request = self.requests.get(step)
        if outcome := self.get_step_outcome(step):
            return outcome
        return name_outcome(request.entry.outcome, request.entry.reason) if request and request.entry else ""

    @cached_property
    def entries(self) -> Mapping[str, Executed]:
        """The first execution of every entry, by its digest."""
        first_executions: dict[str, Executed] = {}
        for record in self.list_events(EntryExecuted):
            event = record[1]
            if event.outcome != "repeated":
                first_executions.setdefault(event.entry, record)
        return first_executions

    @cached_property
    def entries_by_right(self) -> Mapping[str, Sequence[EntryExecuted]]:
        """The first execution of every entry, in order and grouped by right."""
        return _group_by((entry for _, entry in self.entries.values()), lambda entry: entry.right)

    @cached_property
    def executions_by_entry(self) -> Mapping[str, Sequence[EntryExecuted]]:
        """The executions at all honest offices, by the digest of the entry."""
        return _group_by((event for _, event in self.list_events(EntryExecuted)), lambda event: event.entry)

    @cached_property
    def read_attempts(self) -> Mapping[str, Sequence[ContentsTried]]:
        """The offices' attempts to read confidential text at the end of the run, by the step that entered it."""
        return _group_by((event for _, event in self.list_events(ContentsTried)), lambda event: event.act)

    @cached_property
    def executions_at_signer(self) -> Mapping[tuple[OfficeId, str], Executed]:
        """The first execution of each entry at the office that signed it, by that office and the request.

        If a request was signed more than once, its last entry counts.
        """
        first_executions: dict[str, Executed] = {}
        for at_us, event in self._list_all_events(EntryExecuted):
            if type(event) is EntryExecuted and event.office == event.signer and event.outcome != "repeated":
                first_executions.setdefault(event.entry, (at_us, event))
        return {(event.signer, event.reference): (at_us, event) for at_us, event in first_executions.values()}

    @cached_property
    def requests(self) -> Mapping[str, Request]:
        """The requests for a ledger entry, in order and by ID. Ballots are not included.

        A request is decided when its own office executes the entry. If that office is Byzantine or never executes it,
        the first execution at an honest office counts.
        """
        first_executions = {(entry.signer, entry.reference): (at_us, entry) for at_us, entry in self.entries.values()}
        requests: dict[str, Request] = {}
        for _, event in self.list_events(Requested):
            if event.verb in VERBS_WITHOUT_ENTRY or event.verb == "vote":
                continue

            key = (event.office, event.request)
            decided_us, entry = first_executions.get(key, (None, None))
            if event.office not in self.byzantine_offices and key in self.executions_at_signer:
                decided_us = self.executions_at_signer[key][0]
            if decided_us is None and event.step and event.request in self.step_results:
                decided_us = self.step_results[event.request].decided_us

            request = Request(event.request, event.office, event.step, event.due, decided_us, entry)
            requests.setdefault(event.request, request)
        return requests

    def find_day_of_entry(self, step: str) -> date | None:
        """Find the day on which an office first executed the step's entry. None if it has no entry."""
        request = self.requests.get(step)
        if request is None or request.entry is None or request.entry.entry not in self.entries:
            return None
        first_day = self.calendar.date_at(self.entries[request.entry.entry][0])
        # A jump has the same timestamp as the step before it, which only `decided_on` tells apart.
        return min(first_day, self.step_results[step].decided_on or first_day)

    def count_entries_after(self, moment: Micros) -> int:
        """Count the entries that first took effect after this moment."""
        return sum(at_us > moment and event.outcome in EFFECTIVE_OUTCOMES for at_us, event in self.entries.values())

    def measure_wait(self, request: Request) -> Micros:
        """Return how long a request waited for its decision, or until the end of the run if it got none."""
        until_us = self.end_us if request.decided_us is None else request.decided_us
        wait_us = max(0, self.clock.measure(request.due_us, until_us))
        if jumps := self.jumps_during_stops:
            wait_us += measure_jumped_wait(jumps, request.due_us, until_us, None if request.is_step else request.office)
        return wait_us

    @cached_property
    def jumps_during_stops(self) -> list[JumpDuringStop]:
        """The jumps whose days count in the wait for a late upgrade."""
        return self.apply_fold(UpgradeWaits()).list_jumps(self.scenario)

    @cached_property
    def request_timings(self) -> RequestTracker:
        """The requests as the metrics time them: at their own office, and including ballots."""
        return self.apply_fold(RequestTracker(self.scenario))

    @cached_property
    def request_counts(self) -> RequestCounts:
        """What became of the requests, on all ledgers together."""
        if self.ledgers:
            return sum_request_counts(ledger.request_counts for ledger in self.ledgers.values())
        history = self.refounding_history
        dropped = (entry.entry for step in history.refoundings for entry in history.list_lost_entries(step))
        return count_requests(self.request_timings, {*self.rolled_back_entries, *dropped})

    @cached_property
    def packet_journeys(self) -> Sequence[PacketJourney]:
        """The packets between the ledgers, in the order in which they were sent."""
        return tuple(PacketJourneys(self.trace.compact)) if self.scenario.links else ()

    # ---- faults and offices ------------------------------------------------------------------------

    @cached_property
    def faults(self) -> Sequence[FaultSpan]:
        """The faults that began during the run, in the order of their start."""
        planned_faults = {fault.id: fault for fault in self.scenario.faults}
        spans: list[FaultSpan] = []
        open_spans: dict[str, FaultSpan] = {}
        for at_us, event in self.trace.only(FaultBegan, FaultEnded):
            if type(event) is FaultBegan and event.fault in planned_faults:
                span = FaultSpan(planned_faults[event.fault], event.targets, at_us, self.end_us)
                open_spans[event.fault] = span
                spans.append(span)
            elif type(event) is FaultEnded and event.fault in open_spans:
                span = open_spans.pop(event.fault)
                span.until_us = span.ended_us = at_us
        return spans

    @cached_property
    def validator_history(self) -> ValidatorHistory:
        """The validators of this single ledger at each time, with the faults that they tolerate."""
        return ValidatorHistory(self.scenario, self.trace)

    @cached_property
    def fork(self) -> LedgerFork | None:
        """The fork between honest offices; None if they all held the same ledger, or all rewrote it together."""
        if self.list_events(Refounded):
            return _find_fork_after_refounding(self.refounding_history, self.honest_offices, self.skips)

        split = find_ledger_fork(self.trace.only(*HEAD_EVENTS, EntrySkipped), self.honest_offices)
        is_joint_rewrite = split is not None and len(split.branches) <= 1 and bool(self.rolled_back_entries)
        return None if is_joint_rewrite else split

    @cached_property
    def refounding_history(self) -> BlockTree:
        """The refoundings of the ledger under the emergency clause, and the blocks that they dropped."""
        records = self._list_trusted_events(*BlockTree.watches) if self.list_events(Refounded) else ()
        return BlockTree(records)

    @cached_property
    def dropped_by_refounding(self) -> Mapping[str, str]:
        """The references of the final entries that a refounding dropped, each with the step of that refounding."""
        return {
            entry.reference: step
            for step in self.refounding_history.refoundings
            for entry in self.refounding_history.list_lost_entries(step)
        }

    @cached_property
    def skips(self) -> SkippedPositions:
        """The entries that each block of this single ledger contains, but did not execute."""
        return self.apply_fold(SkippedPositions())

    @cached_property
    def ledger_history(self) -> LedgerHistory:
        """The blocks of this single ledger that were rolled back, and what its witness observed."""
        return self.apply_fold(LedgerHistory(self.scenario.witness))

    @cached_property
    def rolled_back_entries(self) -> Mapping[str, Micros]:
        """The final entries that no office has at the end, each with the time at which it was rolled back.

        Only a disk fault can roll back a final entry.
        """
        if not any(fault.component == "disk" for fault in self.scenario.faults):
            return {}

        rollback_times = self.ledger_history.rolled_back_at
        blocks = self.ledger_history.blocks
        surviving_entries: set[str] = set()
        for block_hash, (_, block) in blocks.items():
            if block_hash not in rollback_times:
                surviving_entries.update(self.skips.list_executed_entries(block))

        lost_entries: dict[str, Micros] = {}
        for block_hash, at_us in rollback_times.items():
            _, block = blocks[block_hash]
            entries = self.skips.list_executed_entries(block)
            lost_entries |= {entry: at_us for entry in entries if entry not in surviving_entries}
        return lost_entries

    @cached_property
    def stranded_offices(self) -> frozenset[OfficeId]:
        """The offices that stayed on a ledger that a refounding abandoned. No decision is owed to them there."""
        # A ledger is identified by the step that refounded it; the original ledger by "".
        last_ledgers = {event.office: event.step for _, event in self.list_events(Refounded)}
        abandoned_ledgers = {event.continues for _, event in self.list_events(Refounded)}
        return frozenset(office for office in self.profiles if last_ledgers.get(office, "") in abandoned_ledgers)

    def is_future_height(self, height: Height) -> bool:
        """Return whether the ledger has not yet reached the block before this height."""
        return height > 1 and all(block.height + 1 < height for _, block in self.list_events(BlockCommitted))

    @cached_property
    def step_heights(self) -> Mapping[str, StepHeights]:
        """The ledger heights at the request and at the decision of each decided step."""
        office_heights: dict[str, Height] = defaultdict(int)
        max_honest_height = 0
        heights_at_request: dict[str, Height] = {}
        step_heights: dict[str, StepHeights] = {}
        for _, event in self.trace.only(BlockCommitted, OfficeStarted, Requested, StepDecided):
            if isinstance(event, BlockCommitted | OfficeStarted):
                office_heights[event.office] = event.height
                if event.office not in self.byzantine_offices:
                    max_honest_height = max(max_honest_height, event.height)
            elif type(event) is Requested and event.step:
                heights_at_request.setdefault(event.request, max_honest_height)
            elif type(event) is StepDecided and event.step in self.steps:
                office = self.steps[event.step].office
                height_at_request = heights_at_request.get(event.step, max_honest_height)
                step_heights.setdefault(event.step, StepHeights(office_heights[office], height_at_request))
        return step_heights

    @cached_property
    def downtimes(self) -> Mapping[OfficeId, Sequence[Window]]:
        """The downtime of each office, whether it crashed or halted itself."""
        down_since: dict[OfficeId, Micros] = {}
        downtimes: dict[OfficeId, list[Window]] = {office: [] for office in self.profiles}
        for now, event in self.trace.only(OfficeStopped, OfficeHalted, OfficeStarted):
            if isinstance(event, OfficeStopped | OfficeHalted):
                down_since.setdefault(event.office, now)
            elif isinstance(event, OfficeStarted) and event.office in down_since:
                downtimes[event.office].append((down_since.pop(event.office), now))

        for office, stopped_us in down_since.items():
            downtimes[office].append((stopped_us, self.end_us))
        return downtimes

    @cached_property
    def leadership(self) -> Leadership:
        """Which office was the leader at which time."""
        return self.apply_fold(Leadership())

    @cached_property
    def service(self) -> Service:
        """When the ledger and each office gave no service."""
        log = self.apply_fold(ConditionLog())
        return Service(self.scenario, log, self.leadership, self.request_timings, self.end_us)

    @property
    def ledger_downtime(self) -> Downtime:
        """The periods in which the ledger did not serve its clients, as the metric `downtime` finds them."""
        return self.service.find_downtime()

    @cached_property
    def time_as_leader_us(self) -> Mapping[str, Micros]:
        """How long each office was the leader."""
        return dict(sum_time_led_us(tuple(self.profiles), self.leadership, self.end_us))

    @property
    def was_skip_refused(self) -> bool:
        """Whether `skip_quiet` ran some time in full because an election could begin, on any ledger of the run."""
        whole = self._parent or self
        return any(ledger.list_events(SkipRefused) for ledger in whole.ledgers.values() or (whole,))

    @cached_property
    def lost_votes(self) -> tuple[LostVote, ...]:
        """The offices that may have forgotten their consensus votes."""
        return find_lost_votes(self.trace.only(KeyChanged, StoreOpened, OfficeStarted))

    @cached_property
    def key_retirements(self) -> Sequence[tuple[Micros, KeyChanged]]:
        """The event that retired each key. For a key that was revoked and later replaced, this is the revocation."""
        retirements: dict[str, tuple[Micros, KeyChanged]] = {}
        for at_us, event in self.list_events(KeyChanged):
            retirements.setdefault(event.old, (at_us, event))
        return tuple(retirements.values())

    @cached_property
    def contested_entries(self) -> frozenset[str]:
        """The entries that were signed with a key after the time of its reported theft."""
        return frozenset(entry for _, event in self.list_events(KeyChanged) for entry in event.contested)

    # ---- motions -----------------------------------------------------------------------------------

    @cached_property
    def ballots(self) -> Sequence[Ballot]:
        """Every ballot, accepted or refused, in ledger order."""
        has_votes = self.scenario.voting is not None or any(step.verb == "vote" for step in self.steps.values())
        records = self._list_trusted_events(BallotTaken, EntryExecuted) if has_votes else self.list_events(BallotTaken)

        ballots: dict[object, Ballot] = {}
        for at_us, event in records:
            if type(event) is BallotTaken:
                ballot = Ballot(event.motion, event.voter, event.choice, "", event.height, at_us)
                ballots.setdefault((event.motion, event.voter), ballot)
            elif type(event) is EntryExecuted and event.verb == "vote" and event.outcome == "refused":
                refused_ballot = Ballot(event.right, event.signer, "", event.reason, event.height, at_us)
                ballots.setdefault(event.entry, refused_ballot)
        return tuple(ballots.values())

    @cached_property
    def motions(self) -> Mapping[str, Motion]:
        """The opened motions, in ledger order and by ID."""
        motions: dict[str, Motion] = {}
        for at_us, event in self._list_trusted_events(MotionOpened, MotionDecided, MotionRecounted, DecisionEnacted):
            if type(event) is MotionOpened:
                motions.setdefault(event.motion, Motion(event))
            elif type(event) is MotionDecided:
                motion = motions.get(event.motion)
                if motion is not None and motion.decided is None:
                    motion.decided = event
                    motion.decided_us = at_us
            elif type(event) is MotionRecounted:
                if motion := motions.get(event.motion):
                    motion.leavers = tuple(dict.fromkeys((*motion.leavers, *event.leavers)))
            elif type(event) is DecisionEnacted:
                motion = motions.get(event.motion)
                if motion is not None and motion.enacted is None:
                    motion.enacted = event
                    motion.enacted_us = at_us

        for ballot in self.ballots:
            if ballot.motion in motions:
                motions[ballot.motion].ballots.append(ballot)
        return motions

    @cached_property
    def enacted_decisions(self) -> Mapping[str, tuple[Micros, DecisionEnacted]]:
        """The first report of each enacted motion, notice and followed decision, in ledger order and by ID."""
        decisions: dict[str, tuple[Micros, DecisionEnacted]] = {}
        for at_us, event in self._list_trusted_events(DecisionEnacted):
            if type(event) is DecisionEnacted:
                decisions.setdefault(event.motion, (at_us, event))
        return dict(sorted(decisions.items(), key=lambda item: item[1][1].height))

    @cached_property
    def notices(self) -> Mapping[str, DecisionScheduled]:
        """The accepted notices of withdrawal, in ledger order and by ID."""
        return {event.motion: event for _, event in self.list_events(DecisionScheduled) if event.is_notice}

    @cached_property
    def generated_motions(self) -> Sequence[MeasuredMotion]:
        """The motions that the scenario's `motions` key generated, as the metrics measure them."""
        fold = MotionTracker()
        records = self._list_trusted_events(*MotionTracker.watches) if self.scenario.voting else ()
        for at_us, event in records:
            is_step_request = type(event) is Requested and event.step
            if not is_step_request:
                fold.observe(at_us, event)
        return list(fold)

    # ---- rights ------------------------------------------------------------------------------------

    @cached_property
    def imported_rights(self) -> ImportedRights:
        """The pre-existing rights that the scenario imports and names."""
        return ImportedRights(self.scenario)

    @cached_property
    def executions_by_right(self) -> Mapping[str, Sequence[Executed]]:
        """The executions at every office, by right. Covers only rights that the scenario names, and their divisions."""
        executions: dict[str, list[Executed]] = defaultdict(list)
        for at_us, event in self._find_executions_on_named_rights():
            executions[event.right].append((at_us, event))
        return dict(executions)

    def _find_executions_on_named_rights(self) -> Iterator[Executed]:
        named_rights = {step.right for step in self.steps.values()} - {""}
        if not named_rights and not self.scenario.holdings:
            return

        for at_us, event in self.trace.only(EntryExecuted):
            assert type(event) is EntryExecuted, event
            if event.verb == "import":
                yield from ((at_us, entry) for entry in self.imported_rights.split_entry(event))
            elif event.right in named_rights or event.right.partition("/")[0] in named_rights:
                yield at_us, event

    @cached_property
    def registered_items(self) -> Mapping[str, ItemsShown]:
        """The items registered on each right, such as challenges and interests."""
        items_by_right = {}
        for right in self.legal_state.rights:
            items = self.legal_state.find_registered_items(right)
            if items is not None:
                items_by_right[right] = items
        return items_by_right

    @cached_property
    def legal_state(self) -> LegalState | MergedLegalState:
        """The legal state of the rights that the scenario names, across all its ledgers."""
        if not self.ledgers:
            return self.ledger_legal_state
        ledgers = [part.ledger_legal_state for part in self.ledgers.values()]
        execution_times = {digest: at_us for digest, (at_us, _) in self.entries.items()}
        return MergedLegalState(ledgers, execution_times)

    def get_step_receipts(self, right: str, step_id: str) -> Sequence[tuple[EntryExecuted, Receipt]]:
        """Return those of the right's entries and receipts in `legal_state` that this step made at its own office."""
        receipts = self._receipts_by_right_and_step.get(right, {}).get(step_id, ())
        return [
            (entry, receipt) for entry, receipt in receipts if not is_resubmitted_copy(entry, self.steps.get(step_id))
        ]

    @cached_property
    def _receipts_by_right_and_step(self) -> Mapping[str, Mapping[str, Sequence[tuple[EntryExecuted, Receipt]]]]:
        receipts_by_right = self.legal_state.receipts.items()
        return {right: _group_by(receipts, lambda pair: pair[0].reference) for right, receipts in receipts_by_right}

    def get_step_changes(self, right: str, step_id: str) -> Sequence[RightChange]:
        """Return those of the right's changes in `legal_state` whose entry has this step as its reference."""
        return self._changes_by_right_and_step.get(right, {}).get(step_id, ())

    @cached_property
    def _changes_by_right_and_step(self) -> Mapping[str, Mapping[str, Sequence[RightChange]]]:
        changes_by_right = self.legal_state.changes.items()
        return {right: _group_by(changes, lambda change: change.entry.reference) for right, changes in changes_by_right}

    @cached_property
    def right_families(self) -> Mapping[str, Sequence[Right]]:
        """Each original right together with its divisions, by the ID of the original."""
        return _group_by(self.legal_state.rights.values(), lambda right: right.id.partition("/")[0])

    def list_with_divisions(self, right_id: str) -> list[Right]:
        """List the right and the divisions that were split off it."""
        relatives = self.right_families.get(right_id.partition("/")[0], ())
        return [right for right in relatives if right.id == right_id or right.id.startswith(f"{right_id}/")]

    @cached_property
    def rights_by_mark_text(self) -> Mapping[str, Sequence[Right]]:
        """The rights, grouped by the text of their mark as `normalise_mark` normalises it."""
        return _group_by(self.legal_state.rights.values(), lambda right: normalise_mark(right.words))

    @cached_property
    def ledger_legal_state(self) -> LegalState:
        """The legal state of the named rights on this single ledger, replayed from its longest or refounded copy."""
        day = self._day or self.calendar.date_at(self.end_us)
        state = LegalState(self.scenario, self._longest_copy(), day, self._flaws_by_reference)
        if self._uncut_run is not None:
            state.revise_dealings(self._uncut_run.ledger_legal_state.list_dealings(), self._recordal_from)
        elif self._recordal_from:
            state.revise_dealings((), self._recordal_from)
        return state

    @cached_property
    def pending_dealings(self) -> Mapping[str, RecordedAct]:
        """The dealings that were concluded by `end_date` but entered only later, by step."""
        ledgers = self.ledgers.values() or (self,)
        acts = (act for ledger in ledgers for act in ledger.ledger_legal_state.pending_dealings)
        return {act.reference: act for act in acts if act.reference in self.steps}

    def replay_legal_state_at(self, moment: Micros) -> LegalState:
        """Return `ledger_legal_state` just before the next rollback after this moment, or else at the end."""
        rollback_us = min((at_us for at_us in self.rolled_back_entries.values() if at_us > moment), default=None)
        if rollback_us is None:
            return self.ledger_legal_state
        records = self._longest_copy(rollback_us)
        return LegalState(self.scenario, records, self.calendar.date_at(rollback_us), self._flaws_by_reference)

    def _longest_copy(self, until_us: Micros | None = None) -> list[tuple[Micros, Event]]:
        """Select the events from which the registers are replayed.

        After a refounding, these are the events of the newest ledger. Otherwise, blocks that were rolled back before
        `until_us` are left out, and after a fork only the side with the most entries counts.
        """
        if refoundings := self.refounding_history.refoundings:
            last_refounding = list(refoundings)[-1]
            all_records = self._list_trusted_events(*REPLAY_EVENT_TYPES, OfficeStarted, Refounded)
            return [
                record
                for record in select_ledger_events(all_records, last_refounding)
                if type(record[1]) in REPLAY_EVENT_TYPES
            ]

        records = self._list_trusted_events(*REPLAY_EVENT_TYPES)
        if self.rolled_back_entries:
            cutoff_us = self.end_us + 1 if until_us is None else until_us
            records = list(self.ledger_history.iter_surviving_records(records, cutoff_us))
        if self.fork is None:
            return records

        longest_side = max(self.fork.branches, key=lambda side: len(side.entries))
        return [record for record in records if getattr(record[1], "office", None) == longest_side.representative]

    @cached_property
    def registers(self) -> RunRegisters:
        """Every right in every register at the end of the run. Each office's register comes from its own ledger."""
        if not self.ledgers:
            return replay_run_registers(self.scenario, self._longest_copy(), self.calendar.date_at(self.end_us))
        return merge_registers([part.registers for part in self.ledgers.values()])

    @cached_property
    def end_date(self) -> date:
        """The legal date at the end of the run. Every legal statement in a report is made as of this date."""
        return self.legal_state.day

    @cached_property
    def legal_effects(self) -> Mapping[str, Sequence[EffectShown]]:
        """The legal effect of each step under the law of each office, in the order of the scenario's offices."""
        effects = (
            (self.sending_steps.get((ledger, effect.act)) or find_request_id(effect.act, self.steps), effect)
            for ledger, facts in (self.ledgers or {"": self}).items()
            for effect in map(self._name_rival_by_contract, facts.ledger_legal_state.iter_effects())
        )
        limit_to_scope = partial(withdraw_if_hidden, find_register_limit=self.find_register_limit)
        return merge_step_effects(self.scenario, effects, self.get_step_or_entry_outcome, limit_to_scope)

    def _name_rival_by_contract(self, effect: EffectShown) -> EffectShown:
        """Name a rival by the step of its contract. An office with its own title knows it by the request made there."""
        if self.scenario.has_one_title:
            return effect
        facts = ((name, self.get_contract_step_id(value) if name == "rival" else value) for name, value in effect.facts)
        return structs.replace(effect, facts=tuple(facts))

    @cached_property
    def absences(self) -> Sequence[scope.Absence]:
        """The times in which offices could not write. An office on several ledgers must have been absent from all."""
        if not self.ledgers:
            return self.apply_fold(Absences(self.scenario)).list_absences()
        return merge_absences([(part.scenario, part.absences) for part in self.ledgers.values()])

    def find_scope_limit(self, right_id: str, office: OfficeId) -> scope.ScopeLimit | None:
        """Find why a right is outside the scope of the law at this office. None if it is within it, or unknown."""
        right = self.legal_state.rights.get(right_id)
        profile = self.all_profiles[office].legal if office in self.all_profiles else None
        return scope.find_scope_limit(right, office, profile, self.end_date, self.absences) if right else None

    def find_register_limit(self, right_id: str, office: OfficeId) -> scope.ScopeLimit | None:
        """Find the absence of an office that hides what became of a right at this one, if there is any."""
        right = self.legal_state.rights.get(right_id)
        return scope.find_register_limit(right, office, self.end_date, self.absences) if right else None

    @cached_property
    def propagation_window(self) -> PropagationEffects:
        """The entries that one ledger made before another ledger's entries had propagated to it."""
        return PropagationEffects(self.scenario, self.trace.compact)

    @cached_property
    def crossed_steps(self) -> Mapping[str, CrossedEntry]:
        """The steps that would have had another outcome on a single ledger, in the order of their entries."""
        if not self.ledgers:
            return {}
        return {
            crossing.reference: crossing
            for crossing in self.propagation_window.crossed_entries
            if crossing.reference in self.steps
        }

    @cached_property
    def step_flaws(self) -> Mapping[str, str]:
        """The flaw of each step whose entry is forged, revoked or `crossed_steps`, or depends on such an entry."""
        if self.ledgers:
            return merge_flaws(self.scenario.steps, (part.step_flaws for part in self.ledgers.values()))
        if self.fork is not None and len(self.fork.branches) > 1:
            return dict.fromkeys(self.steps, "ledgers-differ")

        crossed_steps = self._parent.crossed_steps if self._parent else ()
        crossed = {step: "crossed" for step in crossed_steps if step in self.steps}
        has_forgery = any(step.by_thief for step in self.steps.values())
        may_have_flaws = has_forgery or self.contested_entries or self.motions or crossed
        if not may_have_flaws:
            return {}
        return self.apply_fold(FlawedEntries.for_scenario(self.scenario)).find_flaws_by_step(crossed)

    @property
    def _flaws_by_reference(self) -> Mapping[str, str]:
        """The flaws by the references of this ledger's entries.

        An entry that received a packet has a reference of its own, and the flaw of the step that sent the packet.
        """
        if self._parent is None:
            return self.step_flaws

        flaws_of_packets = {}
        for (ledger, reference), step in self._parent.sending_steps.items():
            if ledger == self.scenario.ledger:
                flaws_of_packets[reference] = self._parent.step_flaws.get(step, "")
        return {**self.step_flaws, **flaws_of_packets}

    @cached_property
    def sending_steps(self) -> Mapping[tuple[str, str], str]:
        """The step that sent each packet, by the receiving ledger and the reference of the entry that received it."""
        events = ((event.ledger, event.seen) for _, event in self.list_events(OnLedger))
        return find_sending_requests(events, self.steps)

    @cached_property
    def deals(self) -> tuple[DealStatus, ...]:
        """The deals, in the order of the scenario file."""
        ledgers = self.ledgers.values() or (self,)
        return tuple(deal for facts in ledgers for deal in facts.apply_fold(DealTracker()).list_statuses())

    @cached_property
    def priority_claims(self) -> tuple[PriorityClaim, ...]:
        """The priority claims."""
        if self.ledgers:
            return tuple(claim for part in self.ledgers.values() for claim in part.priority_claims)

        # Finding the claims decodes every entry. Only steps make claims, so skip that work if no step does.
        if not any(filing.priority_of for filing in self.names.filings.values()):
            return ()
        laws = {office.code: office.legal for office in self.scenario.offices}
        return list_priority_claims(
            self.trace.only(BlockCommitted, EntryExecuted), find_latest_start_date(self.scenario), laws
        )

    @cached_property
    def identical_marks(self) -> Coexisting:
        """Marks of different owners with the same words and a common class in one register, at the end of the run."""
        if self.ledgers:
            return tuple(pair for part in self.ledgers.values() for pair in part.identical_marks)
        return find_coexisting_marks(self.scenario, self.trace.compact)


def _find_fork_after_refounding(
    held_blocks: BlockTree, honest: Sequence[OfficeId], skips: SkippedPositions
) -> LedgerFork | None:
    """Find the fork in a run with refoundings, or None. Offices that stayed on an abandoned ledger are no fork."""
    fork = held_blocks.fork
    if fork is None:
        return None

    heads = {}
    for office in honest:
        head = held_blocks.heads.get(office, "")
        if head in held_blocks.blocks:
            heads[office] = head
    return LedgerFork(fork.at_us, fork.blocks[0].height, fork.offices, find_branches(heads, held_blocks.blocks, skips))


def _truncate_after(result: Result, day: date) -> Result:
    """Cut off the result where the legal date passes `day`, by a calendar jump or at midnight."""
    trace = Trace()
    calendar = LegalCalendar(((0, result.scenario.calendar),))
    last_day = max(day, result.scenario.calendar)
    for record in result.trace.compact:
        at_us, event = record
        if type(event) is CalendarJumped:
            calendar = LegalCalendar(((at_us, date.fromisoformat(event.to)),))
        if calendar.date_at(at_us) > last_day:
            break
        trace.compact.append(record)

    parts = {name: _truncate_after(part, day) for name, part in result.parts.items()}
    ended_at_us = trace.compact[-1][0] if trace.compact else 0
    return replace(result, trace=trace, parts=parts, ended_at_us=ended_at_us)


def _group_by(items: Iterable[Item], key: Callable[[Item], str]) -> dict[str, list[Item]]:
    groups: dict[str, list[Item]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups
