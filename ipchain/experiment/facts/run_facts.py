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
from functools import cached_property
from operator import itemgetter
from typing import Any, Final, TypeVar

from ipchain.checkers.consensus.lost_votes import LostVote, find_lost_votes
from ipchain.checkers.governance.each_ledger import select_ledger_events
from ipchain.checkers.governance.held_blocks import HeldBlocks
from ipchain.checkers.verdict import Verdict
from ipchain.experiment.facts.imported import ImportedRights
from ipchain.experiment.facts.joined_law import JoinedLaw
from ipchain.experiment.facts.records import Ballot, Executed, FaultSpan, Heights, Motion, Request, StepResult
from ipchain.experiment.facts.run_law import RunLaw
from ipchain.experiment.facts.run_registers import RunRegisters, merge_registers, replay_run_registers
from ipchain.experiment.facts.split import Split, find_split, find_split_after_refounding
from ipchain.experiment.runner import Result
from ipchain.metrics.coexisting_marks import Coexisting, find_coexisting_marks
from ipchain.metrics.concentration import sum_time_led_us
from ipchain.metrics.crossed import CrossedEntry, NewsWindow
from ipchain.metrics.deals import Deals, DealStatus
from ipchain.metrics.flaws import Flaws
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.legal_calendar import LegalCalendar, build_legal_calendar
from ipchain.metrics.metric import Fold, Window, build_fold_reader
from ipchain.metrics.motions import Motion as MeasuredMotion
from ipchain.metrics.motions import Motions
from ipchain.metrics.packets import Journey, Journeys
from ipchain.metrics.priority import PriorityClaim, list_priority_claims
from ipchain.metrics.replayed_registers import REPLAY_EVENT_TYPES
from ipchain.metrics.requests import TAKES_EFFECT, Requests
from ipchain.metrics.witness import LedgerHistory
from ipchain.names import Height, Micros, OfficeId
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.right import Right
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.dependencies import list_referenced_steps
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Recognise, Step
from ipchain.trace import (
    BallotTaken,
    BlockCommitted,
    CalendarJumped,
    CertificateChecked,
    CertificateIssued,
    ContentsTried,
    DecisionEnacted,
    EffectShown,
    EntriesRepeated,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    ItemsShown,
    KeyChanged,
    LifeShown,
    MotionDecided,
    MotionOpened,
    OfficeHalted,
    OfficeStarted,
    OfficeStopped,
    OnLedger,
    PacketTaken,
    Refounded,
    RegisterShown,
    Requested,
    StepDecided,
    StoreOpened,
    Trace,
)
from ipchain.trace.events import Lied
from ipchain.trace.journal import feed_readers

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
    """The facts of one run.

    With several ledgers, steps and rights cover all of them, and `parts` has the facts of each ledger by its name.
    `profiles` has this scenario's offices by code, `liars` the Byzantine offices and `honest` the others.
    """

    def __init__(self, result: Result, parent: "RunFacts | None" = None, day: date | None = None) -> None:
        self._parent = parent  # for one ledger of several: the facts of the whole run
        self._day = day
        self.result = result
        self.scenario = scenario = result.scenario
        self.trace = result.trace
        self.end_us = result.ended_at_us
        self.parts = {name: RunFacts(part, self, day) for name, part in result.parts.items()}
        self.steps = {step.id: step for step in scenario.steps}
        self.profiles = {office.code: office for office in scenario.offices}
        self.files = {office.code: office for office in scenario.whole.offices}
        """The profiles of the offices of all ledgers, because a shared right has parts on other ledgers too."""
        self.liars = find_byzantine_offices(scenario)
        self.honest = tuple(code for code in self.profiles if code not in self.liars)
        self._events: dict[type[Event], Any] = {}

    def as_of(self, day: date | None) -> "RunFacts":
        """Return the facts as they stood on this legal day, or at the end of the run if `day` is None.

        A day after the end of the run is allowed; no further entries are assumed.
        """
        if day is None or day == self.day:
            return self
        return RunFacts(_truncate_after(self.result, day), day=day)

    def events(self, kind: type[E]) -> Sequence[tuple[Micros, E]]:
        """Return the events of one kind in order, without what Byzantine offices report about the ledger."""
        if kind not in self._events:
            self._events[kind] = self._list_trusted_events(kind)
        records: Sequence[tuple[Micros, E]] = self._events[kind]
        return records

    def _list_trusted_events(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        """List events in order, as `events` does, but of several kinds and without caching."""
        records = self._list_all_events(*kinds)
        if not self.liars or _KEPT_FROM_BYZANTINE.issuperset(kinds):
            return records
        return [record for record in records if getattr(record[1], "office", None) not in self.liars]

    def _list_all_events(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        """List the events of these kinds in order, including those of Byzantine offices."""
        if not self.parts or not _MERGED_ACROSS_LEDGERS.issuperset(kinds):
            return self.trace.only(*kinds)
        records = (record for part in self.parts.values() for record in part.trace.only(*kinds))
        return sorted(records, key=itemgetter(0))

    def find_ledger(self, step: Step) -> "RunFacts":
        """Return the facts of the ledger on which this step runs."""
        return self.parts.get(step.ledger, self)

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
    def judged(self) -> Sequence[tuple[Expectation, Verdict]]:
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
        return build_legal_calendar(self.scenario.calendar, self.events(CalendarJumped))

    @cached_property
    def results(self) -> Mapping[str, StepResult]:
        """The result of every step, by step ID."""
        due_times = {event.request: event.due for _, event in reversed(self.events(Requested)) if event.step}

        # A calendar jump and the steps around it have the same timestamp, so only the order of the trace can date them.
        marks = iter(self.calendar.marks)
        calendar = LegalCalendar((next(marks),))
        results: dict[str, StepResult] = {}
        for at_us, event in self.trace.only(CalendarJumped, StepDecided):
            if type(event) is not StepDecided:
                calendar = LegalCalendar((next(marks),))
            elif event.step not in results:
                results[event.step] = StepResult(
                    due_us=due_times.get(event.step, at_us),
                    decided_us=at_us,
                    decided_on=calendar.on(at_us),
                    outcome=event.outcome,
                    reason=event.reason,
                    by_office=event.by_office,
                )

        return {step: results.get(step) or StepResult(due_times.get(step)) for step in self.steps}

    def list_steps_on(self, right: str) -> Sequence[Step]:
        """List the steps that name this right, in the order of the scenario file."""
        return self._steps_by_right.get(right, ())

    @cached_property
    def _steps_by_right(self) -> Mapping[str, Sequence[Step]]:
        return _group_by(self.steps.values(), lambda step: step.right)

    def list_steps_naming(self, step: str) -> Sequence[Step]:
        """List the steps that refer to the certificate, text, entry or motion of this step."""
        return [referring_step for _, referring_step in self._references_by_step.get(step, ())]

    @cached_property
    def _references_by_step(self) -> Mapping[str, Sequence[tuple[str, Step]]]:
        """Pairs of a step's ID and a step that refers to it, grouped by that ID."""
        references = ((step_id, step) for step in self.steps.values() for step_id in list_referenced_steps(step))
        return _group_by(references, itemgetter(0))

    def outcome(self, step: str) -> str:
        """Return the outcome of a step; empty if it is undecided or unknown."""
        return self.results[step].outcome if step in self.results else ""

    def ruling(self, step: str) -> str:
        """Return the outcome of a step, or else the outcome of its entry; empty if there is neither.

        An office that has stopped or is cut off leaves its step undecided, although others may have executed the entry.
        """
        request = self.requests.get(step)
        if outcome := self.outcome(step):
            return outcome
        return request.entry.outcome if request and request.entry else ""

    @cached_property
    def entries(self) -> Mapping[str, Executed]:
        """The first execution of every entry, by its digest."""
        first_executions: dict[str, Executed] = {}
        for record in self.events(EntryExecuted):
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
        return _group_by((event for _, event in self.events(EntryExecuted)), lambda event: event.entry)

    @cached_property
    def tried(self) -> Mapping[str, Sequence[ContentsTried]]:
        """The offices' attempts to read confidential text at the end of the run, by the step that entered it."""
        return _group_by((event for _, event in self.events(ContentsTried)), lambda event: event.act)

    @cached_property
    def at_home(self) -> Mapping[tuple[OfficeId, str], Executed]:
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
        for _, event in self.events(Requested):
            if event.verb in VERBS_WITHOUT_ENTRY or event.verb == "vote":
                continue

            key = (event.office, event.request)
            decided_us, entry = first_executions.get(key, (None, None))
            if event.office not in self.liars and key in self.at_home:
                decided_us = self.at_home[key][0]
            if decided_us is None and event.step and event.request in self.results:
                decided_us = self.results[event.request].decided_us

            request = Request(event.request, event.office, event.step, event.due, decided_us, entry)
            requests.setdefault(event.request, request)
        return requests

    def count_entries_after(self, moment: Micros) -> int:
        """Count the entries that first took effect after this moment."""
        return sum(at_us > moment and event.outcome in TAKES_EFFECT for at_us, event in self.entries.values())

    def measure_wait(self, request: Request) -> Micros:
        """Return how long a request waited for its decision, or until the end of the run if it got none."""
        until_us = self.end_us if request.decided_us is None else request.decided_us
        return max(0, until_us - request.due_us)

    @cached_property
    def timings(self) -> Requests:
        """The requests as the metrics time them: at their own office, and including ballots."""
        return self.apply_fold(Requests())

    @cached_property
    def journeys(self) -> Sequence[Journey]:
        """The packets between the ledgers, in the order in which they were sent."""
        return tuple(Journeys(self.trace.compact)) if self.scenario.links else ()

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
    def split(self) -> Split | None:
        """The fork between honest offices; None if they all held the same ledger, or all rewrote it together."""
        if self.events(Refounded):
            return find_split_after_refounding(self.held, self.honest)

        split = find_split(self.trace, self.honest)
        is_joint_rewrite = split is not None and len(split.sides) <= 1 and bool(self.taken_back)
        return None if is_joint_rewrite else split

    @cached_property
    def held(self) -> HeldBlocks:
        """The refoundings of the ledger under the emergency clause, and the blocks that they dropped."""
        records = self._list_trusted_events(*HeldBlocks.watches) if self.events(Refounded) else ()
        return HeldBlocks(records)

    @cached_property
    def lost(self) -> Mapping[str, str]:
        """The references of the final entries that a refounding dropped, each with the step of that refounding."""
        return {entry.reference: step for step in self.held.refoundings for entry in self.held.lost(step)}

    @cached_property
    def history(self) -> LedgerHistory:
        """The blocks of this single ledger that were rolled back, and what its witness observed."""
        return self.apply_fold(LedgerHistory(self.scenario.witness))

    @cached_property
    def taken_back(self) -> Mapping[str, Micros]:
        """The final entries that no office has at the end, each with the time at which it was rolled back.

        Only a disk fault can roll back a final entry.
        """
        if not any(fault.kind == "disk" for fault in self.scenario.faults):
            return {}

        rollback_times = self.history.taken_back
        blocks = self.history.blocks
        surviving_entries: set[str] = set()
        for block_hash, (_, block) in blocks.items():
            if block_hash not in rollback_times:
                surviving_entries.update(block.entries)

        lost_entries: dict[str, Micros] = {}
        for block_hash, at_us in rollback_times.items():
            _, block = blocks[block_hash]
            lost_entries |= {entry: at_us for entry in block.entries if entry not in surviving_entries}
        return lost_entries

    @cached_property
    def left_out(self) -> frozenset[OfficeId]:
        """The offices that stayed on a ledger that a refounding abandoned. No decision is owed to them there."""
        # A ledger is identified by the step that refounded it; the original ledger by "".
        last_ledgers = {event.office: event.step for _, event in self.events(Refounded)}
        abandoned_ledgers = {event.continues for _, event in self.events(Refounded)}
        return frozenset(office for office in self.profiles if last_ledgers.get(office, "") in abandoned_ledgers)

    def is_future_height(self, height: Height) -> bool:
        """Return whether the ledger has not yet reached the block before this height."""
        return height > 1 and all(block.height + 1 < height for _, block in self.events(BlockCommitted))

    @cached_property
    def heights(self) -> Mapping[str, Heights]:
        """The ledger heights at the request and at the decision of each decided step."""
        office_heights: dict[str, Height] = defaultdict(int)
        max_honest_height = 0
        heights_at_request: dict[str, Height] = {}
        step_heights: dict[str, Heights] = {}
        for _, event in self.trace.only(BlockCommitted, OfficeStarted, Requested, StepDecided):
            if isinstance(event, BlockCommitted | OfficeStarted):
                office_heights[event.office] = event.height
                if event.office not in self.liars:
                    max_honest_height = max(max_honest_height, event.height)
            elif type(event) is Requested and event.step:
                heights_at_request.setdefault(event.request, max_honest_height)
            elif type(event) is StepDecided and event.step in self.steps:
                office = self.steps[event.step].office
                height_at_request = heights_at_request.get(event.step, max_honest_height)
                step_heights.setdefault(event.step, Heights(office_heights[office], height_at_request))
        return step_heights

    @cached_property
    def down(self) -> Mapping[OfficeId, Sequence[Window]]:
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
    def led_us(self) -> Mapping[str, Micros]:
        """How long each office was the leader."""
        return dict(sum_time_led_us(tuple(self.profiles), self.leadership, self.end_us))

    @cached_property
    def lost_votes(self) -> tuple[LostVote, ...]:
        """The offices that may have forgotten their consensus votes."""
        return find_lost_votes(self.trace.only(KeyChanged, StoreOpened, OfficeStarted))

    @cached_property
    def keys(self) -> Sequence[tuple[Micros, KeyChanged]]:
        """The event that retired each key. For a key that was revoked and later replaced, this is the revocation."""
        retirements: dict[str, tuple[Micros, KeyChanged]] = {}
        for at_us, event in self.events(KeyChanged):
            retirements.setdefault(event.old, (at_us, event))
        return tuple(retirements.values())

    @cached_property
    def contested(self) -> frozenset[str]:
        """The entries that were signed with a key after the time of its reported theft."""
        return frozenset(entry for _, event in self.events(KeyChanged) for entry in event.contested)

    # ---- motions -----------------------------------------------------------------------------------

    @cached_property
    def ballots(self) -> Sequence[Ballot]:
        """Every ballot, accepted or refused, in ledger order."""
        has_votes = self.scenario.voting is not None or any(step.verb == "vote" for step in self.steps.values())
        records = self._list_trusted_events(BallotTaken, EntryExecuted) if has_votes else self.events(BallotTaken)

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
        for at_us, event in self._list_trusted_events(MotionOpened, MotionDecided, DecisionEnacted):
            if type(event) is MotionOpened:
                motions.setdefault(event.motion, Motion(event))
            elif type(event) is MotionDecided:
                motion = motions.get(event.motion)
                if motion is not None and motion.decided is None:
                    motion.decided = event
                    motion.decided_us = at_us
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
    def motions_of_load(self) -> Sequence[MeasuredMotion]:
        """The motions that the scenario's `motions` key generated, as the metrics measure them."""
        fold = Motions()
        records = self._list_trusted_events(*Motions.watches) if self.scenario.voting else ()
        for at_us, event in records:
            is_step_request = type(event) is Requested and event.step
            if not is_step_request:
                fold.observe(at_us, event)
        return list(fold)

    # ---- rights ------------------------------------------------------------------------------------

    @cached_property
    def imported(self) -> ImportedRights:
        """The pre-existing rights that the scenario imports and names."""
        return ImportedRights(self.scenario)

    @cached_property
    def executions(self) -> Mapping[str, Sequence[Executed]]:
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
                yield from ((at_us, entry) for entry in self.imported.entries(event))
            elif event.right in named_rights or event.right.rpartition("/")[0] in named_rights:
                yield at_us, event

    @cached_property
    def items(self) -> Mapping[str, ItemsShown]:
        """The items registered on each right, such as challenges and interests."""
        items_by_right = {}
        for right in self.law.rights:
            items = self.law.items(right)
            if items is not None:
                items_by_right[right] = items
        return items_by_right

    @cached_property
    def law(self) -> RunLaw | JoinedLaw:
        """The legal state of the rights that the scenario names, across all its ledgers."""
        if not self.parts:
            return self.copy
        ledgers = [part.copy for part in self.parts.values()]
        execution_times = {digest: at_us for digest, (at_us, _) in self.entries.items()}
        return JoinedLaw(ledgers, execution_times)

    @cached_property
    def families(self) -> Mapping[str, Sequence[Right]]:
        """Each original right together with its divisions, by the ID of the original."""
        return _group_by(self.law.rights.values(), lambda right: right.id.partition("/")[0])

    @cached_property
    def namesakes(self) -> Mapping[str, Sequence[Right]]:
        """The rights, grouped by their words as `normalise_mark` normalises them."""
        return _group_by(self.law.rights.values(), lambda right: normalise_mark(right.words))

    @cached_property
    def copy(self) -> RunLaw:
        """The legal state of the named rights on this single ledger, replayed from its longest or refounded copy."""
        return RunLaw(
            self.scenario, self._longest_copy(), self._day or self.calendar.on(self.end_us), self._flaws_by_reference
        )

    def replay_copy_at(self, moment: Micros) -> RunLaw:
        """Return `copy` as it stood just before the first rollback after this moment, or at the end if none follows."""
        rollback_us = min((at_us for at_us in self.taken_back.values() if at_us > moment), default=None)
        if rollback_us is None:
            return self.copy
        records = self._longest_copy(rollback_us)
        return RunLaw(self.scenario, records, self.calendar.on(rollback_us), self._flaws_by_reference)

    def _longest_copy(self, until_us: Micros | None = None) -> list[tuple[Micros, Event]]:
        """Select the events from which the registers are replayed.

        After a refounding, these are the events of the newest ledger. Otherwise, blocks that were rolled back before
        `until_us` are left out, and after a fork only the side with the most entries counts.
        """
        if refoundings := self.held.refoundings:
            last_refounding = list(refoundings)[-1]
            all_records = self._list_trusted_events(*REPLAY_EVENT_TYPES, OfficeStarted, Refounded)
            return [
                record
                for record in select_ledger_events(all_records, last_refounding)
                if type(record[1]) in REPLAY_EVENT_TYPES
            ]

        records = self._list_trusted_events(*REPLAY_EVENT_TYPES)
        if self.taken_back:
            cutoff_us = self.end_us + 1 if until_us is None else until_us
            records = list(self.history.standing(records, cutoff_us))
        if self.split is None:
            return records

        longest_side = max(self.split.sides, key=lambda side: len(side.entries))
        return [record for record in records if getattr(record[1], "office", None) == longest_side.holder]

    @cached_property
    def registers(self) -> RunRegisters:
        """Every right in every register at the end of the run. Each office's register comes from its own ledger."""
        if not self.parts:
            return replay_run_registers(self.scenario, self._longest_copy(), self.calendar.on(self.end_us))
        return merge_registers([part.registers for part in self.parts.values()])

    @cached_property
    def day(self) -> date:
        """The legal date at the end of the run. Every legal statement in a report is made as of this date."""
        return self.law.day

    @cached_property
    def effects(self) -> Mapping[str, Sequence[EffectShown]]:
        """The legal effect of each step under the law of each office, in the order of the scenario's offices.

        With several ledgers, each office's effect comes from its own ledger. An entry that arrived from another ledger
        is listed under the step that sent it.
        """
        ledgers = self.parts or {"": self}
        effects: dict[str, dict[OfficeId, EffectShown]] = defaultdict(dict)
        for ledger, facts in ledgers.items():
            for effect in facts.copy.effects():
                step = self.sent_by.get((ledger, effect.act), effect.act)
                effects[step][effect.office] = effect

        ordered_effects = {}
        for step in self.steps:
            if step in effects:
                ordered_effects[step] = [effects[step][office] for office in self.profiles if office in effects[step]]
        return ordered_effects

    @cached_property
    def window(self) -> NewsWindow:
        """The entries that one ledger made before the news of another ledger's entries had reached it."""
        return NewsWindow(self.scenario, self.trace.compact)

    @cached_property
    def crossed(self) -> Mapping[str, CrossedEntry]:
        """The steps that would have had another outcome on a single ledger, in the order of their entries."""
        if not self.parts:
            return {}
        return {crossing.reference: crossing for crossing in self.window.crossed if crossing.reference in self.steps}

    @cached_property
    def flaws(self) -> Mapping[str, str]:
        """The flaw of each step whose entry is forged, revoked or `crossed`, or depends on such an entry."""
        if self.parts:
            return self._merge_flaws_of_ledgers()
        if self.split is not None and len(self.split.sides) > 1:
            return dict.fromkeys(self.steps, "ledgers-differ")

        crossed_steps = self._parent.crossed if self._parent else ()
        crossed = {step: "crossed" for step in crossed_steps if step in self.steps}
        has_forgery = any(step.by_thief for step in self.steps.values())
        may_have_flaws = has_forgery or self.contested or self.motions or crossed
        if not may_have_flaws:
            return {}
        return self.apply_fold(Flaws(self.scenario.steps, self.scenario.law)).by_step(crossed)

    def _merge_flaws_of_ledgers(self) -> dict[str, str]:
        """Collect the flaws of all ledgers. A recognition inherits the flaw of the step that it recognises."""
        flaws = {step: flaw for part in self.parts.values() for step, flaw in part.flaws.items()}
        sources = {step.id: step.act.source for step in self.steps.values() if isinstance(step.act, Recognise)}
        inherited_flaws = {step: flaws[source] for step, source in sources.items() if source in flaws}
        return flaws | inherited_flaws

    @property
    def _flaws_by_reference(self) -> Mapping[str, str]:
        """The flaws by the references of this ledger's entries.

        An entry that received a packet has a reference of its own, and the flaw of the step that sent the packet.
        """
        if self._parent is None:
            return self.flaws

        flaws_of_packets = {}
        for (ledger, reference), step in self._parent.sent_by.items():
            if ledger == self.scenario.ledger:
                flaws_of_packets[reference] = self._parent.flaws.get(step, "")
        return {**self.flaws, **flaws_of_packets}

    @cached_property
    def sent_by(self) -> Mapping[tuple[str, str], str]:
        """The step that sent each packet, by the receiving ledger and the reference of the entry that received it."""
        steps_by_packet = {journey.sent.packet: journey.step for journey in self.journeys}
        senders: dict[tuple[str, str], str] = {}
        for _, on_ledger in self.events(OnLedger):
            event = on_ledger.seen
            if type(event) is PacketTaken and event.packet in steps_by_packet:
                senders[on_ledger.ledger, event.reference] = steps_by_packet[event.packet]
        return senders

    @cached_property
    def deals(self) -> tuple[DealStatus, ...]:
        """The deals, in the order of the scenario file."""
        ledgers = self.parts.values() or (self,)
        return tuple(deal for facts in ledgers for deal in facts.apply_fold(Deals()).all())

    @cached_property
    def claims(self) -> tuple[PriorityClaim, ...]:
        """The priority claims."""
        if self.parts:
            return tuple(claim for part in self.parts.values() for claim in part.claims)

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
        if self.parts:
            return tuple(pair for part in self.parts.values() for pair in part.identical_marks)
        return find_coexisting_marks(self.scenario, self.trace.compact)


def _truncate_after(result: Result, day: date) -> Result:
    """Cut off the result at the first calendar jump to a date after `day`."""
    trace = Trace()
    for record in result.trace.compact:
        event = record[1]
        if type(event) is CalendarJumped and date.fromisoformat(event.to) > day:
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
