"""The one reading of a finished run: its steps, requests, entries, faults, motions, keys and rights.

Every writer asks this class, so that no two parts of a report contradict each other. A fact is derived when it is first
asked for. Of what all offices report alike, the first report of an honest office counts, as for the guarantees.

Not here: checkers, which must be independent, and metrics, which read a run as it is played.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from operator import itemgetter
from typing import Any, Final, TypeVar

from msgspec import Struct, field

from ipchain.checkers.consensus.lost_votes import LostVote, lost_votes
from ipchain.checkers.governance.each_ledger import events_of_ledger
from ipchain.checkers.governance.held_blocks import HeldBlocks
from ipchain.checkers.verdict import Verdict
from ipchain.experiment.facts.imported import ImportedRights
from ipchain.experiment.facts.joined_law import JoinedLaw
from ipchain.experiment.facts.run_law import RunLaw
from ipchain.experiment.facts.run_registers import RunRegisters, of_several_ledgers, run_registers
from ipchain.experiment.facts.split import Split, split_after_refounding, split_of
from ipchain.experiment.runner import Result
from ipchain.governance.settings import settings_in
from ipchain.metrics.coexisting_marks import Coexisting, coexisting_marks
from ipchain.metrics.concentration import time_led_us
from ipchain.metrics.crossed import Crossing, NewsWindow
from ipchain.metrics.deals import Deals, DealSeen
from ipchain.metrics.flaws import Flaws
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.legal_calendar import LegalCalendar, legal_calendar
from ipchain.metrics.metric import Fold, Window, reader_of
from ipchain.metrics.motions import Motion as MeasuredMotion
from ipchain.metrics.motions import Motions
from ipchain.metrics.packets import Journey, Journeys
from ipchain.metrics.priority import PriorityClaim, priority_claims
from ipchain.metrics.replayed_registers import WATCHED
from ipchain.metrics.requests import TAKES_EFFECT, Requests
from ipchain.metrics.witness import History
from ipchain.names import Height, Micros, OfficeId
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.right import Right
from ipchain.scenario.changes import steps_named_by
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.completing.guarantees import byzantine_offices
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.faults import Fault, Partition
from ipchain.scenario.sections.steps import ENTERS_NOTHING, Recognise, Step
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
from ipchain.trace.journal import show_in_turn

E = TypeVar("E", bound=Event)
F = TypeVar("F", bound=Fold)
Item = TypeVar("Item")
Executed = tuple[Micros, EntryExecuted]

_OWN_TO_AN_OFFICE: Final = frozenset(
    {Lied, Refounded, Requested, CertificateIssued, CertificateChecked, EffectShown, LifeShown}
)
"""What a dishonest office did was still done, and its law is still its law."""

_OF_EACH_LEDGER: Final = frozenset({EntryExecuted, RegisterShown, ContentsTried})
"""What a run with several ledgers reads from the traces of all of them."""


class StepResult(Struct, frozen=True):
    """What became of a step. `due_us` is None if it never came due; `outcome` is empty while it is undecided."""

    due_us: Micros | None
    decided_us: Micros | None = None
    decided_on: date | None = None
    outcome: str = ""
    reason: str = ""
    by_office: tuple[tuple[OfficeId, str], ...] = ()


class Request(Struct, frozen=True):
    """A step or a request of the load. `decided_us` is None while it waits; `entry` is None if it left none."""

    id: str
    office: OfficeId
    is_step: bool
    due_us: Micros
    decided_us: Micros | None
    entry: EntryExecuted | None


class Heights(Struct, frozen=True):
    """The height of the copy that answered a step, and the greatest of any honest office when the step was asked."""

    own: Height
    when_asked: Height


class FaultSpan(Struct):
    """A fault that began. `until_us` is its end, or the run's."""

    fault: Fault
    targets: tuple[OfficeId, ...]
    from_us: Micros
    until_us: Micros
    ended_us: Micros | None = None

    @property
    def offices(self) -> tuple[OfficeId, ...]:
        """The offices that suffer from it: its targets, but of a partition's groups all except the largest."""
        what = self.fault.what
        if not isinstance(what, Partition) or not what.groups:
            return self.targets
        largest = max(what.groups, key=len)
        return tuple(office for group in what.groups if group is not largest for office in group)

    def is_on(self, moment: Micros) -> bool:
        """True while it is in force."""
        return self.from_us <= moment and (self.ended_us is None or moment < self.ended_us)


class Ballot(Struct, frozen=True):
    """A ballot on the ledger. A refused one has a `reason` and no `choice`."""

    motion: str
    voter: OfficeId
    choice: str
    reason: str
    height: Height
    at_us: Micros


class Motion(Struct):
    """A motion that was opened, and what became of it."""

    opened: MotionOpened
    ballots: list[Ballot] = field(default_factory=list)
    decided: MotionDecided | None = None
    decided_us: Micros | None = None
    enacted: DecisionEnacted | None = None
    enacted_us: Micros | None = None

    @property
    def choices(self) -> dict[OfficeId, str]:
        """The ballots that were taken, by voter."""
        return {ballot.voter: ballot.choice for ballot in self.ballots if ballot.choice}

    @property
    def named_block(self) -> Height:
        """The first block that it names for a setting; 0 if there is none."""
        change = settings_in(self.opened.concerns)
        return change.from_block if change else 0

    @property
    def in_force_from(self) -> Height | None:
        """None unless it was adopted."""
        if self.decided is None or self.decided.outcome != "adopted":
            return None
        return max(self.decided.in_force_from, self.named_block)


class RunFacts:
    """The facts of one run. Steps and rights cover all its ledgers; `parts` has each ledger's own facts."""

    def __init__(self, result: Result, whole: "RunFacts | None" = None, day: date | None = None) -> None:
        self._whole = whole
        self._day = day
        self.result = result
        self.scenario = scenario = result.scenario
        self.trace = result.trace
        self.end_us = result.ended_at_us
        self.parts = {name: RunFacts(part, self, day) for name, part in result.parts.items()}
        self.steps = {step.id: step for step in scenario.steps}
        self.profiles = {office.code: office for office in scenario.offices}
        self.files = {office.code: office for office in scenario.whole.offices}
        """The offices of all ledgers: a shared right has parts on the others too."""
        self.liars = byzantine_offices(scenario)
        self.honest = tuple(code for code in self.profiles if code not in self.liars)
        self._events: dict[type[Event], Any] = {}

    def as_of(self, day: date | None) -> "RunFacts":
        """The run as it stood on this legal day. After its last day, nothing more is entered."""
        return self if day is None or day == self.day else RunFacts(_until(self.result, day), day=day)

    def events(self, kind: type[E]) -> Sequence[tuple[Micros, E]]:
        """The events of one kind, in order, without those that a dishonest office reports of the ledger."""
        if kind not in self._events:
            self._events[kind] = self._in_order(kind)
        found: Sequence[tuple[Micros, E]] = self._events[kind]
        return found

    def _in_order(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        records = self._recorded(*kinds)
        if not self.liars or _OWN_TO_AN_OFFICE.issuperset(kinds):
            return records
        return [record for record in records if getattr(record[1], "office", None) not in self.liars]

    def _recorded(self, *kinds: type[Event]) -> list[tuple[Micros, Event]]:
        if not self.parts or not _OF_EACH_LEDGER.issuperset(kinds):
            return self.trace.only(*kinds)
        return sorted((record for part in self.parts.values() for record in part.trace.only(*kinds)), key=itemgetter(0))

    def ledger_of(self, step: Step) -> "RunFacts":
        """The facts of the one ledger on which a step is played."""
        return self.parts.get(step.ledger, self)

    def folded(self, fold: F) -> F:
        """A metric's fold, after it has read the events of all offices."""
        kinds, read = reader_of(fold)
        repeated = (EntriesRepeated,) if EntryExecuted in kinds else ()
        show_in_turn(self.trace.only(*kinds, *repeated), [(kinds, read)])
        return fold

    @cached_property
    def names(self) -> RunNames:
        """What offices, parties, rights and steps are called."""
        return RunNames(self.scenario)

    @cached_property
    def judged(self) -> Sequence[tuple[Expectation, Verdict]]:
        """The expectations of the file, each with its verdict."""
        verdicts = {verdict.id: verdict for verdict in self.result.verdicts if not verdict.built_in}
        return [(one, verdicts[one.id]) for one in self.scenario.expect if one.id in verdicts]

    # ---- steps, requests and entries ---------------------------------------------------------------

    @cached_property
    def calendar(self) -> LegalCalendar:
        """The legal date at each moment."""
        return legal_calendar(self.scenario.calendar, self.events(CalendarJumped))

    @cached_property
    def results(self) -> Mapping[str, StepResult]:
        """The result of every step. A jump and the steps around it share one moment, so the trace's order counts."""
        due = {event.request: event.due for _, event in reversed(self.events(Requested)) if event.step}
        marks = iter(self.calendar.marks)
        calendar = LegalCalendar((next(marks),))
        found: dict[str, StepResult] = {}
        for at, event in self.trace.only(CalendarJumped, StepDecided):
            if type(event) is not StepDecided:
                calendar = LegalCalendar((next(marks),))
            elif event.step not in found:
                told = (event.outcome, event.reason, event.by_office)
                found[event.step] = StepResult(due.get(event.step, at), at, calendar.on(at), *told)
        return {step: found.get(step) or StepResult(due.get(step)) for step in self.steps}

    def steps_on(self, right: str) -> Sequence[Step]:
        """The steps that name a right, in the order of the file."""
        return self._steps_by_right.get(right, ())

    @cached_property
    def _steps_by_right(self) -> Mapping[str, Sequence[Step]]:
        return _grouped(self.steps.values(), lambda step: step.right)

    def steps_naming(self, step: str) -> Sequence[Step]:
        """The steps that are about the certificate, text, entry or motion of this one."""
        return [one for _, one in self._steps_by_named.get(step, ())]

    @cached_property
    def _steps_by_named(self) -> Mapping[str, Sequence[tuple[str, Step]]]:
        return _grouped(((name, step) for step in self.steps.values() for name in steps_named_by(step)), itemgetter(0))

    def outcome(self, step: str) -> str:
        """How a step ended; empty if it did not."""
        return self.results[step].outcome if step in self.results else ""

    def ruling(self, step: str) -> str:
        """As `outcome`; for a step whose office has stopped or is cut off, what the others have made of its entry."""
        request = self.requests.get(step)
        return self.outcome(step) or (request.entry.outcome if request and request.entry else "")

    @cached_property
    def entries(self) -> Mapping[str, Executed]:
        """Every entry by its digest, where it was first executed."""
        found: dict[str, Executed] = {}
        for record in self.events(EntryExecuted):
            if record[1].outcome != "repeated":
                found.setdefault(record[1].entry, record)
        return found

    @cached_property
    def entries_by_right(self) -> Mapping[str, Sequence[EntryExecuted]]:
        """The same for each right, in order."""
        return _grouped((entry for _, entry in self.entries.values()), lambda entry: entry.right)

    @cached_property
    def executions_by_entry(self) -> Mapping[str, Sequence[EntryExecuted]]:
        """What the honest offices made of each entry."""
        return _grouped((event for _, event in self.events(EntryExecuted)), lambda event: event.entry)

    @cached_property
    def tried(self) -> Mapping[str, Sequence[ContentsTried]]:
        """By step: the offices' attempts to read its confidential text at the end."""
        return _grouped((event for _, event in self.events(ContentsTried)), lambda event: event.act)

    @cached_property
    def at_home(self) -> Mapping[tuple[OfficeId, str], Executed]:
        """By office and request: its entry, when that office first executed it. Of one signed again, the last entry."""
        first: dict[str, Executed] = {}
        for at, event in self._recorded(EntryExecuted):
            if type(event) is EntryExecuted and event.office == event.signer and event.outcome != "repeated":
                first.setdefault(event.entry, (at, event))
        return {(event.signer, event.reference): (at, event) for at, event in first.values()}

    @cached_property
    def requests(self) -> Mapping[str, Request]:
        """The requests for an entry, in order. One is decided when its own office has it, else when any has."""
        anywhere = {(event.signer, event.reference): (at, event) for at, event in self.entries.values()}
        found: dict[str, Request] = {}
        for _, asked in self.events(Requested):
            if asked.verb in ENTERS_NOTHING or asked.verb == "vote":
                continue
            key = (asked.office, asked.request)
            at, entry = anywhere.get(key, (None, None))
            decided = at if asked.office in self.liars or key not in self.at_home else self.at_home[key][0]
            if decided is None and asked.step and asked.request in self.results:
                decided = self.results[asked.request].decided_us
            found.setdefault(asked.request, Request(asked.request, asked.office, asked.step, asked.due, decided, entry))
        return found

    def entered_after(self, moment: Micros) -> int:
        """How many entries first took effect after this moment."""
        return sum(at > moment and event.outcome in TAKES_EFFECT for at, event in self.entries.values())

    def waited(self, request: Request) -> Micros:
        """From the request to its decision, or to the end of the run."""
        return max(0, (self.end_us if request.decided_us is None else request.decided_us) - request.due_us)

    @cached_property
    def timings(self) -> Requests:
        """The requests as the metrics time them: at their own office, ballots included."""
        return self.folded(Requests())

    @cached_property
    def journeys(self) -> Sequence[Journey]:
        """The packets between the ledgers, in the order of sending."""
        return tuple(Journeys(self.trace.compact)) if self.scenario.links else ()

    # ---- faults and offices ------------------------------------------------------------------------

    @cached_property
    def faults(self) -> Sequence[FaultSpan]:
        """The faults that began, in order."""
        planned = {fault.id: fault for fault in self.scenario.faults}
        spans: list[FaultSpan] = []
        in_force: dict[str, FaultSpan] = {}
        for at, event in self.trace.only(FaultBegan, FaultEnded):
            if type(event) is FaultBegan and event.fault in planned:
                in_force[event.fault] = FaultSpan(planned[event.fault], event.targets, at, self.end_us)
                spans.append(in_force[event.fault])
            elif type(event) is FaultEnded and (span := in_force.pop(event.fault, None)):
                span.until_us = span.ended_us = at
        return spans

    @cached_property
    def split(self) -> Split | None:
        """None if all honest offices held one ledger, also if they rewrote it together."""
        if self.events(Refounded):
            return split_after_refounding(self.held, self.honest)
        found = split_of(self.trace, self.honest)
        return None if found and not found.sides[1:] and self.taken_back else found

    @cached_property
    def held(self) -> HeldBlocks:
        """The refoundings, and what they lost."""
        return HeldBlocks(self._in_order(*HeldBlocks.watches) if self.events(Refounded) else ())

    @cached_property
    def lost(self) -> Mapping[str, str]:
        """The references of the final entries that were lost, each with the step of the refounding."""
        return {entry.reference: step for step in self.held.refoundings for entry in self.held.lost(step)}

    @cached_property
    def history(self) -> History:
        """The blocks of this one ledger that were taken back, and the looks of its witness."""
        return self.folded(History(self.scenario.witness))

    @cached_property
    def taken_back(self) -> Mapping[str, Micros]:
        """The final entries that no office has at the end, and since when. Only a disk fault takes one back."""
        if not any(fault.kind == "disk" for fault in self.scenario.faults):
            return {}
        gone, blocks = self.history.taken_back, self.history.blocks
        kept = {entry for name, (_, block) in blocks.items() if name not in gone for entry in block.entries}
        return {entry: at for name, at in gone.items() for entry in blocks[name][1].entries if entry not in kept}

    @cached_property
    def left_out(self) -> frozenset[OfficeId]:
        """The offices that followed no refounding to its end: on their ledger nobody owes them a decision."""
        followed = {event.office: event.step for _, event in self.events(Refounded)}
        given_up = {event.continues for _, event in self.events(Refounded)}
        return frozenset(office for office in self.profiles if followed.get(office, "") in given_up)

    def lies_ahead(self, height: Height) -> bool:
        """True if the ledger has not reached the block before this one."""
        return height > 1 and all(block.height + 1 < height for _, block in self.events(BlockCommitted))

    @cached_property
    def heights(self) -> Mapping[str, Heights]:
        """For each step that was decided."""
        held, final, asked = defaultdict[str, Height](int), 0, dict[str, Height]()
        found: dict[str, Heights] = {}
        for _, event in self.trace.only(BlockCommitted, OfficeStarted, Requested, StepDecided):
            if isinstance(event, BlockCommitted | OfficeStarted):
                held[event.office] = event.height
                final = final if event.office in self.liars else max(final, event.height)
            elif type(event) is Requested and event.step:
                asked.setdefault(event.request, final)
            elif type(event) is StepDecided and event.step in self.steps:
                office = self.steps[event.step].office
                found.setdefault(event.step, Heights(held[office], asked.get(event.step, final)))
        return found

    @cached_property
    def down(self) -> Mapping[OfficeId, Sequence[Window]]:
        """When each office was stopped: by a crash, or by itself."""
        since: dict[OfficeId, Micros] = {}
        spans: dict[OfficeId, list[Window]] = {office: [] for office in self.profiles}
        for now, event in self.trace.only(OfficeStopped, OfficeHalted, OfficeStarted):
            if isinstance(event, OfficeStopped | OfficeHalted):
                since.setdefault(event.office, now)
            elif isinstance(event, OfficeStarted) and event.office in since:
                spans[event.office].append((since.pop(event.office), now))
        for office, stopped in since.items():
            spans[office].append((stopped, self.end_us))
        return spans

    @cached_property
    def leadership(self) -> Leadership:
        """Who led when."""
        return self.folded(Leadership())

    @cached_property
    def led_us(self) -> Mapping[str, Micros]:
        """How long each office led."""
        return dict(time_led_us(tuple(self.profiles), self.leadership, self.end_us))

    @cached_property
    def lost_votes(self) -> tuple[LostVote, ...]:
        """The offices that may have forgotten their votes."""
        return lost_votes(self.trace.only(KeyChanged, StoreOpened, OfficeStarted))

    @cached_property
    def keys(self) -> Sequence[tuple[Micros, KeyChanged]]:
        """The end of each key. One that was revoked may be replaced later: then it had ended already."""
        ends: dict[str, tuple[Micros, KeyChanged]] = {}
        for record in self.events(KeyChanged):
            ends.setdefault(record[1].old, record)
        return tuple(ends.values())

    @cached_property
    def contested(self) -> frozenset[str]:
        """The entries that a key signed since it is said to be stolen."""
        return frozenset(entry for _, event in self.events(KeyChanged) for entry in event.contested)

    # ---- motions -----------------------------------------------------------------------------------

    @cached_property
    def ballots(self) -> Sequence[Ballot]:
        """Every ballot, taken or refused, in the order of the ledger."""
        found: dict[object, Ballot] = {}
        has_votes = self.scenario.voting is not None or any(step.verb == "vote" for step in self.steps.values())
        for at, event in self._in_order(BallotTaken, EntryExecuted) if has_votes else self.events(BallotTaken):
            if type(event) is BallotTaken:
                ballot = Ballot(event.motion, event.voter, event.choice, "", event.height, at)
                found.setdefault((event.motion, event.voter), ballot)
            elif type(event) is EntryExecuted and event.verb == "vote" and event.outcome == "refused":
                found.setdefault(event.entry, Ballot(event.right, event.signer, "", event.reason, event.height, at))
        return tuple(found.values())

    @cached_property
    def motions(self) -> Mapping[str, Motion]:
        """The motions that were opened, in the order of the ledger."""
        found: dict[str, Motion] = {}
        for at, event in self._in_order(MotionOpened, MotionDecided, DecisionEnacted):
            if type(event) is MotionOpened:
                found.setdefault(event.motion, Motion(event))
            elif type(event) is MotionDecided and (motion := found.get(event.motion)) and not motion.decided:
                motion.decided, motion.decided_us = event, at
            elif type(event) is DecisionEnacted and (motion := found.get(event.motion)) and not motion.enacted:
                motion.enacted, motion.enacted_us = event, at
        for ballot in self.ballots:
            if ballot.motion in found:
                found[ballot.motion].ballots.append(ballot)
        return found

    @cached_property
    def motions_of_load(self) -> Sequence[MeasuredMotion]:
        """What became of the motions of the key `motions`, as the metrics see them."""
        fold = Motions()
        for at, event in self._in_order(*Motions.watches) if self.scenario.voting else ():
            if type(event) is not Requested or not event.step:
                fold.observe(at, event)
        return list(fold)

    # ---- rights ------------------------------------------------------------------------------------

    @cached_property
    def imported(self) -> ImportedRights:
        """The existing rights that the scenario names."""
        return ImportedRights(self.scenario)

    @cached_property
    def executions(self) -> Mapping[str, Sequence[Executed]]:
        """By right: what every office executed. Only the rights that the scenario names, and their divisions."""
        found: dict[str, list[Executed]] = defaultdict(list)
        for at, event in self._about_named_rights():
            found[event.right].append((at, event))
        return dict(found)

    def _about_named_rights(self) -> Iterator[Executed]:
        named = {step.right for step in self.steps.values()} - {""}
        for at, event in self.trace.only(EntryExecuted) if named or self.scenario.holdings else ():
            assert type(event) is EntryExecuted, event
            if event.verb == "import":
                yield from ((at, one) for one in self.imported.entries(event))
            elif event.right in named or event.right.rpartition("/")[0] in named:
                yield at, event

    @cached_property
    def items(self) -> Mapping[str, ItemsShown]:
        """What each right has besides its record."""
        return {right: shown for right in self.law.rights if (shown := self.law.items(right)) is not None}

    @cached_property
    def law(self) -> RunLaw | JoinedLaw:
        """The rights that the scenario names, on all its ledgers."""
        if not self.parts:
            return self.copy
        return JoinedLaw(
            [part.copy for part in self.parts.values()], {name: at for name, (at, _) in self.entries.items()}
        )

    @cached_property
    def families(self) -> Mapping[str, Sequence[Right]]:
        """Each undivided right with its divisions."""
        return _grouped(self.law.rights.values(), lambda right: right.id.partition("/")[0])

    @cached_property
    def namesakes(self) -> Mapping[str, Sequence[Right]]:
        """The rights by their `normalise_mark` words."""
        return _grouped(self.law.rights.values(), lambda right: normalise_mark(right.words))

    @cached_property
    def copy(self) -> RunLaw:
        """The rights that the scenario names, from the longest copy of this one ledger, or the refounded one."""
        return RunLaw(self.scenario, self._longest_copy(), self._day or self.calendar.on(self.end_us), self._flaws)

    def copy_at(self, moment: Micros) -> RunLaw:
        """The same as it stood before the next rewrite after this moment, if there is one."""
        until = min((at for at in self.taken_back.values() if at > moment), default=None)
        if until is None:
            return self.copy
        return RunLaw(self.scenario, self._longest_copy(until), self.calendar.on(until), self._flaws)

    def _longest_copy(self, until: Micros | None = None) -> list[tuple[Micros, Event]]:
        if refoundings := self.held.refoundings:
            newest = events_of_ledger(self._in_order(*WATCHED, OfficeStarted, Refounded), [*refoundings][-1])
            return [record for record in newest if type(record[1]) in WATCHED]
        records = self._in_order(*WATCHED)
        if self.taken_back:
            records = list(self.history.standing(records, self.end_us + 1 if until is None else until))
        if self.split is None:
            return records
        longest = max(self.split.sides, key=lambda side: len(side.entries)).holder
        return [record for record in records if getattr(record[1], "office", None) == longest]

    @cached_property
    def registers(self) -> RunRegisters:
        """Every right in every register at the end; each office's are those of its own ledger."""
        if not self.parts:
            return run_registers(self.scenario, self._longest_copy(), self.calendar.on(self.end_us))
        return of_several_ledgers([part.registers for part in self.parts.values()])

    @cached_property
    def day(self) -> date:
        """The legal date at the end, of which every legal sentence speaks."""
        return self.law.day

    @cached_property
    def effects(self) -> Mapping[str, Sequence[EffectShown]]:
        """The effect of each step under the law of each office, in the order of the scenario's offices.

        With several ledgers, each office speaks from its own, and what crossed stands under the step that sent it.
        """
        shown: dict[str, dict[OfficeId, EffectShown]] = defaultdict(dict)
        for ledger, run in (self.parts or {"": self}).items():
            for row in run.copy.effects():
                shown[self.sent_by.get((ledger, row.act), row.act)][row.office] = row
        return {
            step: [shown[step][office] for office in self.profiles if office in shown[step]]
            for step in self.steps
            if step in shown
        }

    @cached_property
    def window(self) -> NewsWindow:
        """What several ledgers entered before they had heard of each other."""
        return NewsWindow(self.scenario, self.trace.compact)

    @cached_property
    def crossed(self) -> Mapping[str, Crossing]:
        """The steps that one ledger would have judged otherwise, in the order of their entries."""
        return {one.reference: one for one in self.window.crossed if one.reference in self.steps} if self.parts else {}

    @cached_property
    def flaws(self) -> Mapping[str, str]:
        """The steps whose entries are forged, revoked or crossed, or rest on such a one."""
        if self.parts:
            found = {step: flaw for part in self.parts.values() for step, flaw in part.flaws.items()}
            sources = {step.id: step.act.source for step in self.steps.values() if isinstance(step.act, Recognise)}
            return found | {step: found[source] for step, source in sources.items() if source in found}
        if self.split is not None and len(self.split.sides) > 1:
            return dict.fromkeys(self.steps, "ledgers-differ")
        crossed = {step: "crossed" for step in (self._whole.crossed if self._whole else ()) if step in self.steps}
        may_have = any(step.by_thief for step in self.steps.values()) or self.contested or self.motions or crossed
        return self.folded(Flaws(self.scenario.steps, self.scenario.law)).by_step(crossed) if may_have else {}

    @property
    def _flaws(self) -> Mapping[str, str]:
        """By the references of this ledger's entries, which for a packet is not that of its step."""
        whole, here = self._whole, self.scenario.ledger
        if whole is None:
            return self.flaws
        taken = {entry: whole.flaws.get(step, "") for (ledger, entry), step in whole.sent_by.items() if ledger == here}
        return {**self.flaws, **taken}

    @cached_property
    def sent_by(self) -> Mapping[tuple[str, str], str]:
        """By ledger and reference of an entry that took a packet: the step that sent it."""
        steps = {one.sent.packet: one.step for one in self.journeys}
        return {
            (one.ledger, one.seen.reference): steps[one.seen.packet]
            for _, one in self.events(OnLedger)
            if type(one.seen) is PacketTaken and one.seen.packet in steps
        }

    @cached_property
    def deals(self) -> tuple[DealSeen, ...]:
        """The deals, in the order of the file."""
        return tuple(deal for run in self.parts.values() or (self,) for deal in run.folded(Deals()).all())

    @cached_property
    def claims(self) -> tuple[PriorityClaim, ...]:
        """The claims of priority. Only steps make them, and finding them decodes every entry."""
        if self.parts:
            return tuple(claim for part in self.parts.values() for claim in part.claims)
        if not any(filing.priority_of for filing in self.names.filings.values()):
            return ()
        laws = {office.code: office.legal for office in self.scenario.offices}
        return priority_claims(self.trace.only(BlockCommitted, EntryExecuted), latest_start(self.scenario), laws)

    @cached_property
    def identical_marks(self) -> Coexisting:
        """Marks of different owners with the same words and a common class in one register, at the end."""
        if self.parts:
            return tuple(pair for part in self.parts.values() for pair in part.identical_marks)
        return coexisting_marks(self.scenario, self.trace.compact)


def _until(result: Result, day: date) -> Result:
    """The result without what came after the calendar had jumped beyond this day."""
    trace = Trace()
    for record in result.trace.compact:
        if type(event := record[1]) is CalendarJumped and date.fromisoformat(event.to) > day:
            break
        trace.compact.append(record)
    parts = {name: _until(part, day) for name, part in result.parts.items()}
    return replace(result, trace=trace, parts=parts, ended_at_us=trace.compact[-1][0] if trace.compact else 0)


def _grouped(items: Iterable[Item], key: Callable[[Item], str]) -> dict[str, list[Item]]:
    groups: dict[str, list[Item]] = {}
    for item in items:
        groups.setdefault(key(item), []).append(item)
    return groups
