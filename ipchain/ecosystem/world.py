"""Several ledgers, one world each, on one clock and one calendar.

Each ledger keeps its own trace. The ecosystem has one more, for what no single ledger sees: all steps and faults, what
the relayers hand in, and each ledger's events at its border (`OnLedger`). It ends with the digest of every ledger's
trace, so its own digest covers the whole run.

Not here: how time passes (`simulated`, and `ipchain.live` for real time).
"""

from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Mapping
from datetime import date
from functools import partial
from typing import Final, Generic, Protocol, TypeVar, get_args

import msgspec

from ipchain.ecosystem.block_order import BlockOrder
from ipchain.ecosystem.crossing_steps import CrossingSteps
from ipchain.ecosystem.ends import End
from ipchain.ecosystem.heartbeats import beat
from ipchain.ecosystem.link_motions import LinkMotions
from ipchain.ecosystem.lock_owner import LockOwner
from ipchain.ecosystem.records_shown import rows_of
from ipchain.ecosystem.relayer import relayer_of
from ipchain.ecosystem.second_story import FalseSigners
from ipchain.ecosystem.setup import LedgerSetup, setups_of
from ipchain.ecosystem.shared_keys import SharedKeys
from ipchain.encoding import digest_of
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.metrics.news import Spread
from ipchain.names import Height, Micros, OfficeId, RightId
from ipchain.rights.items import record_alone
from ipchain.rights.view import RightView
from ipchain.scenario.completing.guarantees import changes_keys
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import hearing_deposits, ledgers_of, models_of
from ipchain.scenario.sections.faults import Fault, RelayFault
from ipchain.scenario.sections.identities import HOLDER_VERBS
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.scenario.sections.steps import Disclose, OnDeposit, Recognise, Register, Step
from ipchain.scenario_driver.driver import ScenarioDriver
from ipchain.scenario_driver.host import Action, DriverHost
from ipchain.scenario_driver.office_setup import Signatures
from ipchain.scenario_driver.progress import ReportProgress
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.trace import (
    BlockCommitted,
    CalendarJumped,
    ContentsTried,
    DepositShown,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    ItemsCopied,
    ItemsListed,
    LedgerEnded,
    LedgerShown,
    Listeners,
    OnLedger,
    RecordShown,
    Requested,
    RunEnded,
    RunStarted,
    StepDecided,
    TitleShown,
    Trace,
)
from ipchain.trace.events import SeenOnLedger

_NOBODY: Final = OfficeId("")

LedgerWatchers = Callable[[Scenario, Verifier], tuple[Listeners, ...]]
"""Creates the listeners of one ledger's trace."""


class Copy(Protocol):
    """One office's copy of its ledger."""

    @property
    def height(self) -> Height:
        """The number of its blocks."""

    def view(self, right: RightId, on: date, /) -> RightView | None:
        """What it says of a right."""


class LedgerWorld(DriverHost, Protocol):
    """The world of one ledger among several."""

    @property
    def driver(self) -> ScenarioDriver:
        """Plays its steps and faults."""

    @property
    def trace(self) -> Trace:
        """Its events in time order. Those of other processes arrive seconds later: to act on them, use `listen`."""

    def listen(self, listeners: Listeners) -> None:
        """Add listeners that get events as soon as they are known."""

    def begin(self) -> None:
        """Schedule its steps and faults."""

    def copies(self) -> Mapping[OfficeId, Copy]:
        """After the run: the copies of the offices that were up at its end."""


class Carrier(Protocol):
    """A relayer, in this process or in its own."""

    def begin(self) -> None:
        """Start it."""

    def set_fault(self, name: str, fault: RelayFault | None) -> None:
        """Begin the fault with this id, or end it."""


World_co = TypeVar("World_co", bound=LedgerWorld, covariant=True)


class Ecosystem(ABC, Generic[World_co]):
    """One run of a scenario with several ledgers. Call `run` once, then read `trace` and `worlds`."""

    def __init__(self, scenario: Scenario, signatures: Signatures, make: Callable[[LedgerSetup], World_co]) -> None:
        self.scenario = scenario
        self.trace = Trace()
        self.parts: Final = {part.ledger: part for part in ledgers_of(scenario)}
        self._calendar = RunCalendar(scenario.calendar)
        self._setups = setups_of(scenario, signatures)
        self.worlds: Final[Mapping[str, World_co]] = {name: make(setup) for name, setup in self._setups.items()}
        drivers = {name: world.driver for name, world in self.worlds.items()}
        self._crossing = CrossingSteps(scenario, drivers, self.record, self._reached, self._lock_owner)
        self._ends = {
            (link.id, name): End(self.worlds[name], self._setups[name].link(link.id), self.worlds[name].trace.relayed)
            for link in scenario.links
            for name in link.between
        }
        self._relay_faults: dict[str, list[dict[str, RelayFault]]] = {
            link.id: [{} for _ in range(link.relayers)] for link in scenario.links
        }
        """By link and relayer: the faults in force."""
        self._liars = FalseSigners(scenario, self._ring)
        motions = LinkMotions(self._ends, drivers)
        if scenario.registry:
            self.worlds[scenario.registry].listen(SharedKeys(scenario, self.worlds, drivers).listeners)
        self._relayers = {
            link.id: tuple(self._relayer(link, number) for number in range(1, link.relayers + 1))
            for link in scenario.links
        }
        self._step_ids = {step.id for step in scenario.steps}
        self._rights = {step.act.right for step in scenario.steps if isinstance(step.act, Register)}
        self._rights.update(right for one in scenario.holdings for right in one.named)
        self._waiting: dict[tuple[str, str], list[Action]] = {}
        """What waits here for a milestone of a step."""
        self._milestones: set[tuple[str, str]] = set()
        self._orders: defaultdict[tuple[str, OfficeId], BlockOrder] = defaultdict(BlockOrder)
        self._spread = Spread(scenario)
        self._news: set[tuple[str, type[Event], str, int]] = set()
        self._awaited_known = _awaited_known(scenario)
        self._unheard: dict[str, str] = {}
        """The decided steps that are not known everywhere yet, each with its right."""
        self._heights: dict[str, Height] = {}
        self._seen: set[tuple[str, bytes]] = set()
        for name, world in self.worlds.items():
            world.driver.tell_milestones(self._reached)
            world.trace.listen(dict.fromkeys(get_args(SeenOnLedger), (partial(self._seen_on, name),)))
            world.trace.listen(dict.fromkeys((Requested, StepDecided, FaultBegan, FaultEnded), (self._copy,)))
            world.trace.listen({BlockCommitted: (partial(self._committed, name),)})
            world.listen({CalendarJumped: (partial(self._jumped, name),)})
            world.listen(self._crossing.listeners)
            world.listen(dict.fromkeys((ItemsListed, ItemsCopied), (partial(self._news_on, name),)))
            world.listen(self._liars.listeners(name))
            world.listen(motions.listeners(name))
            world.driver.complete_motions(motions.complete)
            for other in hearing_deposits(scenario.links, name):
                world.driver.show_deposits_to(self.worlds[other])
            if any(isinstance(one.check, ReadBy) and not one.ledger for one in scenario.expect):
                world.trace.listen(dict.fromkeys((ContentsTried, DepositShown, LedgerShown), (self.record,)))

    def _relayer(self, link: LedgerLink, number: int) -> Carrier:
        first, second = (self._ends[link.id, name] for name in link.between)
        return relayer_of(self.scenario, number, (first, second), self._calendar.legal_date, self.record, self._liars)

    def _lock_owner(self, step: str, ledger: str, link: str) -> LockOwner | None:
        sender = self._ends[link, ledger]
        if not sender.link.hash_lock:
            return None
        secret, ends = digest_of((self.scenario.seed, "secret", step)), (sender, self._ends[link, sender.link.peer])
        return LockOwner(step, secret, ends, self._relay_faults[link], self._calendar.legal_date, self.record)

    def _ring(self, ledger: str, office: OfficeId) -> KeyRing:
        if changes_keys(self.parts[ledger]):
            return self.worlds[ledger].ring(office, KeyRole.EVENT)
        return KeyRing(self._setups[ledger].keys[0][office])

    # ---- one run ---------------------------------------------------------------------------------

    @abstractmethod
    def run(self, progress: ReportProgress | None = None) -> None:
        """Play the whole scenario, from `_begin` to `_end`. An interrupt ends the run early, and the traces say so."""

    @abstractmethod
    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action. Actions for the same moment run in the order of scheduling."""

    def record(self, now: Micros, event: Event) -> None:
        """Add an event to the ecosystem's own trace."""
        self.trace.record(now, event)

    def listen(self, listeners: Listeners) -> None:
        """Add listeners that get the ecosystem's own events as soon as they are known."""
        self.trace.listen(listeners)

    def _begin(self) -> None:
        scenario = self.scenario
        offices = tuple(sorted(office.code for office in scenario.offices))
        self.trace.record(0, RunStarted(scenario.name, scenario.seed, models_of(scenario), offices))
        for fault in scenario.faults:
            if isinstance(fault.what, RelayFault):
                self._plan(fault.from_us, fault.after, fault.reaches, partial(self._begin_fault, fault, fault.what))
        for world in self.worlds.values():
            world.begin()
        for step in self._crossing.steps:
            self._plan(step.at_us, step.after, step.reaches, partial(self._cross, step))
        for relayers in self._relayers.values():
            for relayer in relayers:
                relayer.begin()
        for link in scenario.links:
            if link.heard_within_us:
                self.at(0, partial(beat, self._ends[link.id, link.between[0]], self._calendar.legal_date, 0))

    def _end(self, now: Micros, why: str) -> None:
        """Call it when every world has ended."""
        for name, world in self.worlds.items():
            self._show_titles(now, name, world)
            self.trace.record(now, LedgerEnded(name, world.trace.digest()))
            for kind, count in world.trace.counts.items():
                self.trace.counts[kind] = self.trace.counts.get(kind, 0) + count
        self.trace.record(now, RunEnded(why))

    def _show_titles(self, now: Micros, ledger: str, world: LedgerWorld) -> None:
        """What the running office with the longest ledger says of titles and records, unless it is writing a block."""
        reported = self._heights.get(ledger, 0)
        running = [
            (office.height, code, office) for code, office in world.copies().items() if office.height <= reported
        ]
        if not running:
            return
        height, code, office = max(running, key=lambda one: one[0])
        for right in sorted(self._rights):
            if (view := office.view(right, self._calendar.legal_date(now))) is not None:
                self.trace.record(now, TitleShown(ledger, code, height, right, view.title))
        for right in dict.fromkeys(RightId(right) for right, _ in self._spread.crossed_links):
            if (view := office.view(right, self._calendar.legal_date(now))) is not None:
                filing = f"{view.origin} {view.kind.value}"
                self.trace.record(now, RecordShown(ledger, code, height, right, filing, view.title, rows_of(view)))

    # ---- steps and faults that wait --------------------------------------------------------------

    def _cross(self, step: Step, now: Micros) -> None:
        if not self.worlds[step.ledger].driver.holds_back(step, partial(self._cross, step)):
            self._crossing.run(step, now)

    def _plan(self, at_us: Micros | None, after: str | None, milestone: str, action: Action) -> None:
        if after is None:
            self.at(at_us or 0, action)
        else:
            self._waiting.setdefault((after, milestone), []).append(action)

    def _reached(self, now: Micros, step: str, milestone: str) -> None:
        """Start what waits for this milestone, on whichever ledger."""
        if (step, milestone) in self._milestones:
            return
        self._milestones.add((step, milestone))
        for action in self._waiting.get((step, milestone), ()):
            self.at(now, action)
        for world in self.worlds.values():
            world.driver.reached_elsewhere(now, step, milestone)
        if milestone == "final" and step in self._awaited_known:
            self._unheard[step] = self._awaited_known[step]
            self.at(now, self._check_known)

    def _check_known(self, now: Micros) -> None:
        """It runs after the events of a block, so what that block published is on its way by then."""
        for step, right in tuple(self._unheard.items()):
            if not self._spread.is_on_its_way(right):
                del self._unheard[step]
                self._reached(now, step, "known")

    def _news_on(self, ledger: str, now: Micros, event: Event) -> None:
        assert isinstance(event, ItemsListed | ItemsCopied)
        if (key := (ledger, type(event), event.link, event.number)) not in self._news:
            self._news.add(key)
            self._spread.observe(now, OnLedger(ledger, event))
            if self._unheard:
                self.at(now, self._check_known)

    def _begin_fault(self, fault: Fault, what: RelayFault, now: Micros) -> None:
        struck = list(zip(self._relayers[what.link], self._relay_faults[what.link], strict=True))[: what.relayers]

        def end(then: Micros) -> None:
            self.record(then, FaultEnded(fault.id))
            for relayer, in_force in struck:
                relayer.set_fault(fault.id, None)
                del in_force[fault.id]

        self.record(now, FaultBegan(fault.id, fault.kind, ()))
        for relayer, in_force in struck:
            relayer.set_fault(fault.id, what)
            in_force[fault.id] = what
        self.at(now + fault.for_us, end)

    # ---- what the ledgers record -----------------------------------------------------------------

    def _copy(self, now: Micros, event: Event) -> None:
        """Copy faults, and the steps of the file."""
        step = event.request if type(event) is Requested else event.step if type(event) is StepDecided else None
        if step is None or step in self._step_ids:
            self.record(now, event)

    def _jumped(self, ledger: str, now: Micros, event: Event) -> None:
        """The calendar is shared, so every trace has its jumps. The ledger of the step or load passes them on."""
        assert type(event) is CalendarJumped
        part = self.parts[ledger]
        if any(step.id == event.step for step in part.steps) or any(load.id == event.step for load in part.load):
            self.record(now, event)
            for name, world in self.worlds.items():
                if name != ledger:
                    world.record(now, event)

    def _committed(self, ledger: str, _now: Micros, event: Event) -> None:
        assert type(event) is BlockCommitted
        self._heights[ledger] = max(event.height, self._heights.get(ledger, 0))

    def _seen_on(self, ledger: str, now: Micros, event: Event) -> None:
        """Every office records the same; keep the first, and any that differs. The background load is left out."""
        if type(event) is EntryExecuted and event.verb not in HOLDER_VERBS and not self._is_named(event.right):
            return
        assert isinstance(event, SeenOnLedger)
        for seen in self._orders[ledger, event.office].push(event):
            assert isinstance(seen, SeenOnLedger)
            key = (ledger, msgspec.msgpack.encode(msgspec.structs.replace(seen, office=_NOBODY)))
            if key not in self._seen:
                self._seen.add(key)
                self.record(now, OnLedger(ledger, seen))

    def _is_named(self, right: str) -> bool:
        """True for a right of the file, or one that was split off it."""
        return RightId(right.partition("/")[0]) in self._rights


def _awaited_known(scenario: Scenario) -> dict[str, str]:
    """The steps that a step or a fault waits to be known, each with the name of its record."""
    steps = {step.id: step for step in scenario.steps}
    awaited = {one.after for one in scenario.steps if one.reaches == "known"}
    awaited |= {one.after for one in scenario.faults if one.reaches == "known"}

    def record_of(step: Step) -> str:
        if isinstance(step.act, Recognise):
            return steps[step.act.source].right
        if isinstance(step.act, Disclose | OnDeposit):
            return record_of(steps[step.act.contents_of])
        return step.right or (record_alone(step.office, step.id) if step.is_deposit else "")

    return {name: record_of(step) for name, step in steps.items() if name in awaited}
