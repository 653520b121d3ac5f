"""The ecosystem: a run of several linked ledgers, each in its own world, that share one clock and one calendar.

Each ledger keeps its own trace. The ecosystem keeps another, for what no single ledger sees: all steps and faults, the
proofs that relayers submit, and each ledger's cross-ledger events (`OnLedger`). That trace ends with the digest of
every ledger's trace, so its own digest covers the whole run.

Each ledger is a scenario of its own, because checkers, metrics and reports assume one ledger. So one ledger's
expectation cannot name another's fault.

Not here: how time passes (`simulated`, and `ipchain.simulator.live` for real time).
"""

from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Mapping
from datetime import date
from functools import partial
from typing import Final, Protocol, get_args

import msgspec

from ipchain.analysis.metrics.news import ChangePropagation
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Height, Micros, OfficeId, RightId
from ipchain.foundation.trace import (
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
from ipchain.foundation.trace.events import SeenOnLedger
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.rights.records.items import format_deposit_record_name
from ipchain.rights.view import RightView
from ipchain.scenario.completing.guarantees import changes_keys
from ipchain.scenario.driver.driver import ScenarioDriver
from ipchain.scenario.driver.host import Action, DriverHost
from ipchain.scenario.driver.office_setup import Signatures
from ipchain.scenario.driver.progress import ReportProgress
from ipchain.scenario.driver.relayer_network import BegunFault, RelayerNetwork
from ipchain.scenario.driver.run_calendar import RunCalendar
from ipchain.scenario.driver.topology import build_topology
from ipchain.scenario.model import Scenario
from ipchain.scenario.partitions import hits_relayers
from ipchain.scenario.parts import format_consensus_models, list_ledgers_sharing_deposits, split_by_ledger
from ipchain.scenario.sections.faults import Fault, RelayFault
from ipchain.scenario.sections.identities import HOLDER_VERBS
from ipchain.scenario.sections.law_expectations import ReadBy
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.scenario.sections.steps import Disclose, OnDeposit, Recognise, Register, Step
from ipchain.simulator.linked_ledgers.block_order import BlockEventOrderer
from ipchain.simulator.linked_ledgers.crossing_steps import CrossLedgerSteps
from ipchain.simulator.linked_ledgers.ends import LinkEnd
from ipchain.simulator.linked_ledgers.heartbeats import send_heartbeat
from ipchain.simulator.linked_ledgers.link_motions import LinkMotions
from ipchain.simulator.linked_ledgers.lock_owner import HashLockOwner
from ipchain.simulator.linked_ledgers.records_shown import list_record_rows
from ipchain.simulator.linked_ledgers.relayer import Relayer
from ipchain.simulator.linked_ledgers.second_story import AdversaryKeys
from ipchain.simulator.linked_ledgers.setup import LedgerSetup, build_ledger_setups
from ipchain.simulator.linked_ledgers.shared_keys import SharedKeys

_NOBODY: Final = OfficeId("")

LedgerWatchers = Callable[[Scenario, Verifier], tuple[Listeners, ...]]
"""Creates the listeners of one ledger's trace."""


class LedgerCopy(Protocol):
    """One office's copy of its ledger."""

    @property
    def height(self) -> Height:
        """The number of its blocks."""

    def view(self, right: RightId, on: date, /) -> RightView | None:
        """Return the state of a right on this date; None if this copy does not have the right."""


class LedgerWorld(DriverHost, Protocol):
    """The world of one ledger among several."""

    @property
    def driver(self) -> ScenarioDriver:
        """The driver that runs its steps and faults."""

    @property
    def trace(self) -> Trace:
        """Its events in time order. Those of other processes arrive seconds later: to act on them, use `listen`."""

    def listen(self, listeners: Listeners) -> None:
        """Add listeners that get events as soon as they are known."""

    def begin(self) -> None:
        """Schedule its steps and faults."""

    def get_ledger_copies(self) -> Mapping[OfficeId, LedgerCopy]:
        """Return the ledger copies of the offices that were up at the end. Call it after the run."""


class RelayerHandle(Protocol):
    """A relayer, in this process or in its own."""

    def begin(self) -> None:
        """Start the relayer."""

    def set_fault(self, name: str, fault: RelayFault | None) -> None:
        """Activate the fault with this id, or end it if `fault` is None."""


class Ecosystem[WorldT: LedgerWorld](ABC):
    """One run of a scenario with several ledgers. Call `run` once, then read `trace` and `worlds`."""

    def __init__(
        self, scenario: Scenario, signatures: Signatures, build_world: Callable[[LedgerSetup], WorldT]
    ) -> None:
        self.scenario = scenario
        self.trace = Trace()
        self.ledger_scenarios: Final = {part.ledger: part for part in split_by_ledger(scenario)}
        self._calendar = RunCalendar(scenario.calendar)
        self._setups = build_ledger_setups(scenario, signatures)
        self.worlds: Final[Mapping[str, WorldT]] = {name: build_world(setup) for name, setup in self._setups.items()}

        drivers = {name: world.driver for name, world in self.worlds.items()}
        self._crossing_steps = CrossLedgerSteps(
            scenario, drivers, self.record, self._on_milestone, self._create_lock_owner
        )
        self._ends = {
            (link.id, name): LinkEnd(
                self.worlds[name], self._setups[name].find_link(link.id), self.worlds[name].trace.relayed
            )
            for link in scenario.links
            for name in link.between
        }
        self._relay_faults: dict[str, list[dict[str, RelayFault]]] = {
            link.id: [{} for _ in range(link.relayers)] for link in scenario.links
        }
        """The active faults, by link and relayer."""
        self._network_faults: dict[str, BegunFault] = {}
        """The active faults of the ledgers that also hit relayers, by id."""
        topology = build_topology(scenario)
        self._networks = {
            link.id: [
                RelayerNetwork(scenario, topology, link, number, self._network_faults, self._is_up)
                for number in range(1, link.relayers + 1)
            ]
            for link in scenario.links
        }
        self._false_signers = AdversaryKeys(scenario, self._get_key_ring)
        motions = LinkMotions(self._ends, drivers)
        if scenario.registry:
            self.worlds[scenario.registry].listen(SharedKeys(scenario, self.worlds, drivers).listeners)
        self._relayers = {
            link.id: tuple(self._relayer(link, number) for number in range(1, link.relayers + 1))
            for link in scenario.links
        }

        self._step_ids = {step.id for step in scenario.steps}
        self._rights = {step.act.right for step in scenario.steps if isinstance(step.act, Register)}
        self._rights.update(right for holdings in scenario.holdings for right in holdings.named)
        self._waiting_actions: dict[tuple[str, str], list[Action]] = {}
        """The actions that wait for a milestone, by step and milestone."""
        self._milestones: set[tuple[str, str]] = set()
        self._block_orders: defaultdict[tuple[str, OfficeId], BlockEventOrderer] = defaultdict(BlockEventOrderer)
        self._propagation = ChangePropagation(scenario)
        self._seen_updates: set[tuple[str, type[Event], str, int]] = set()
        self._awaited_records = _find_awaited_records(scenario)
        self._propagating_steps: dict[str, str] = {}
        """The record of each step that is final, but has not yet propagated to all ledgers."""
        self._heights: dict[str, Height] = {}
        self._seen_events: set[tuple[str, bytes]] = set()

        for name, world in self.worlds.items():
            self._connect(name, world, motions)

    def _connect(self, ledger: str, world: LedgerWorld, motions: LinkMotions) -> None:
        """Subscribe to the events of one ledger, and connect its driver to the other ledgers."""
        world.driver.subscribe_to_milestones(self._on_milestone)
        step_and_fault_events = (Requested, StepDecided, FaultBegan, FaultEnded)
        world.trace.listen(dict.fromkeys(get_args(SeenOnLedger), (partial(self._copy_ledger_event, ledger),)))
        world.trace.listen(dict.fromkeys(step_and_fault_events, (self._copy_step_or_fault,)))
        world.trace.listen({BlockCommitted: (partial(self._on_block_committed, ledger),)})

        world.listen({CalendarJumped: (partial(self._on_calendar_jumped, ledger),)})
        world.listen(dict.fromkeys((FaultBegan, FaultEnded), (partial(self._track_network_fault, world),)))
        world.listen(self._crossing_steps.listeners)
        world.listen(dict.fromkeys((ItemsListed, ItemsCopied), (partial(self._on_record_update, ledger),)))
        world.listen(self._false_signers.build_listeners(ledger))
        world.listen(motions.build_listeners(ledger))
        world.driver.set_motion_completer(motions.complete_motion)

        for other_world in self.worlds.values():
            if other_world is not world:
                world.driver.await_imports_of(other_world.driver)
        for reached_ledger in list_ledgers_sharing_deposits(self.scenario.links, ledger):
            world.driver.show_deposits_to(self.worlds[reached_ledger])
        expectations = self.scenario.expect
        if any(isinstance(expectation.check, ReadBy) and not expectation.ledger for expectation in expectations):
            world.trace.listen(dict.fromkeys((ContentsTried, DepositShown, LedgerShown), (self.record,)))

    def _relayer(self, link: LedgerLink, number: int) -> RelayerHandle:
        """Create a relayer in this process. A subclass can start it in a process of its own instead."""
        first, second = (self._ends[link.id, name] for name in link.between)
        network = self._networks[link.id][number - 1]
        legal_date = self._calendar.legal_date
        return Relayer(
            number, (first, second), network, self.scenario.seed, legal_date, self.record, self._false_signers
        )

    def _is_up(self, ledger: str, office: OfficeId) -> bool:
        return self.worlds[ledger].is_up(office)

    def _track_network_fault(self, world: LedgerWorld, now: Micros, event: Event) -> None:
        assert isinstance(event, FaultBegan | FaultEnded)
        if isinstance(event, FaultEnded):
            self._network_faults.pop(event.fault, None)
        elif any(fault.id == event.fault and hits_relayers(fault, self.scenario) for fault in world.scenario.faults):
            self._network_faults[event.fault] = BegunFault(now, event.targets)

    def _create_lock_owner(self, step: str, ledger: str, link: str) -> HashLockOwner | None:
        """Create the owner of the title that a step moves; None if the link uses no hash locks."""
        sender = self._ends[link, ledger]
        if not sender.link.hash_lock:
            return None
        receiver = self._ends[link, sender.link.peer_ledger]
        secret = digest_of((self.scenario.seed, "secret", step))
        relayers = list(zip(self._networks[link], self._relay_faults[link], strict=True))
        return HashLockOwner(step, secret, (sender, receiver), relayers, self._calendar.legal_date, self.record)

    def _get_key_ring(self, ledger: str, office: OfficeId) -> KeyRing:
        if changes_keys(self.ledger_scenarios[ledger]):
            return self.worlds[ledger].get_key_ring(office, KeyRole.EVENT)
        return KeyRing(self._setups[ledger].keys[0][office])

    # ---- one run ---------------------------------------------------------------------------------

    @abstractmethod
    def run(self, progress: ReportProgress | None = None) -> None:
        """Run the whole scenario, from `_begin` to `_end`. An interrupt ends it early, which the traces record."""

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
        """Record the start of the run, and schedule its faults, steps, relayers and heartbeats."""
        scenario = self.scenario
        offices = tuple(sorted(office.code for office in scenario.offices))
        self.trace.record(0, RunStarted(scenario.name, scenario.seed, format_consensus_models(scenario), offices))

        for fault in scenario.faults:
            if isinstance(fault.what, RelayFault):
                begin_fault = partial(self._begin_fault, fault, fault.what)
                self._schedule_or_defer(fault.from_us, fault.after, fault.reaches, begin_fault)
        for world in self.worlds.values():
            world.begin()
        for step in self._crossing_steps.steps:
            self._schedule_or_defer(step.at_us, step.after, step.reaches, partial(self._run_crossing_step, step))

        for relayers in self._relayers.values():
            for relayer in relayers:
                relayer.begin()
        for link in scenario.links:
            if link.heard_within_us:
                self.at(0, partial(send_heartbeat, self._ends[link.id, link.between[0]], self._calendar.legal_date, 0))

    def _end(self, now: Micros, reason: str) -> None:
        """Record each ledger's final titles and digest, and the end of the run. Call it when every world has ended."""
        for name, world in self.worlds.items():
            self._record_final_titles(now, name, world)
            self.trace.record(now, LedgerEnded(name, world.trace.digest()))
            for kind, count in world.trace.counts.items():
                self.trace.counts[kind] = self.trace.counts.get(kind, 0) + count
        self.trace.record(now, RunEnded(reason))

    def _record_final_titles(self, now: Micros, ledger: str, world: LedgerWorld) -> None:
        """Record the titles and shared records as the running office with the longest ledger has them.

        An office that is still writing a block is left out.
        """
        committed_height = self._heights.get(ledger, 0)
        copies = {office: copy for office, copy in world.get_ledger_copies().items() if copy.height <= committed_height}
        if not copies:
            return
        office = max(copies, key=lambda code: copies[code].height)
        longest_copy = copies[office]
        height = longest_copy.height

        for right in sorted(self._rights):
            view = longest_copy.view(right, self._calendar.legal_date(now))
            if view is not None:
                self.trace.record(now, TitleShown(ledger, office, height, right, view.title))

        for right in dict.fromkeys(RightId(right) for right, _ in self._propagation.published_links):
            view = longest_copy.view(right, self._calendar.legal_date(now))
            if view is not None:
                filing = f"{view.origin} {view.kind.value}"
                self.trace.record(
                    now, RecordShown(ledger, office, height, right, filing, view.title, list_record_rows(view))
                )

    # ---- steps and faults that wait --------------------------------------------------------------

    def _run_crossing_step(self, step: Step, now: Micros) -> None:
        if not self.worlds[step.ledger].driver.defer_until_imported(step, partial(self._run_crossing_step, step)):
            self._crossing_steps.run(step, now)

    def _schedule_or_defer(self, at_us: Micros | None, after: str | None, milestone: str, action: Action) -> None:
        """Schedule an action at `at_us`, or defer it until the step `after` reaches the milestone."""
        if after is None:
            self.at(at_us or 0, action)
        else:
            self._waiting_actions.setdefault((after, milestone), []).append(action)

    def _on_milestone(self, now: Micros, step: str, milestone: str) -> None:
        """Start everything that waits for this milestone of a step, on any ledger."""
        if (step, milestone) in self._milestones:
            return
        self._milestones.add((step, milestone))

        for action in self._waiting_actions.get((step, milestone), ()):
            self.at(now, action)
        for world in self.worlds.values():
            world.driver.observe_foreign_milestone(now, step, milestone)

        if milestone == "committed" and step in self._awaited_records:
            self._propagating_steps[step] = self._awaited_records[step]
            self.at(now, self._check_propagation)

    def _check_propagation(self, now: Micros) -> None:
        """Report the milestone `known` for each step whose record has no update in transit.

        This runs after the events of a block, so the updates that the block published already count as in transit.
        """
        for step, right in tuple(self._propagating_steps.items()):
            if not self._propagation.is_in_transit(right):
                del self._propagating_steps[step]
                self._on_milestone(now, step, "known")

    def _on_record_update(self, ledger: str, now: Micros, event: Event) -> None:
        assert isinstance(event, ItemsListed | ItemsCopied)
        key = (ledger, type(event), event.link, event.number)
        if key in self._seen_updates:
            return
        self._seen_updates.add(key)
        self._propagation.observe(now, OnLedger(ledger, event))
        if self._propagating_steps:
            self.at(now, self._check_propagation)

    def _begin_fault(self, fault: Fault, relay_fault: RelayFault, now: Micros) -> None:
        link = relay_fault.link
        relayers = list(zip(self._relayers[link], self._relay_faults[link], strict=True))
        faulty_relayers = relayers[: relay_fault.relayers]

        def end_fault(ended_at: Micros) -> None:
            self.record(ended_at, FaultEnded(fault.id))
            for relayer, active_faults in faulty_relayers:
                relayer.set_fault(fault.id, None)
                del active_faults[fault.id]

        self.record(now, FaultBegan(fault.id, fault.kind, ()))
        for relayer, active_faults in faulty_relayers:
            relayer.set_fault(fault.id, relay_fault)
            active_faults[fault.id] = relay_fault
        if not fault.is_permanent(self.scenario.duration_us, now):
            self.at(now + fault.for_us, end_fault)

    # ---- what the ledgers record -----------------------------------------------------------------

    def _copy_step_or_fault(self, now: Micros, event: Event) -> None:
        """Copy an event to the ecosystem's trace, unless it concerns a request that is not a step of the scenario."""
        if type(event) is Requested and event.request not in self._step_ids:
            return
        if type(event) is StepDecided and event.step not in self._step_ids:
            return
        self.record(now, event)

    def _on_calendar_jumped(self, ledger: str, now: Micros, event: Event) -> None:
        """Copy a jump of the shared calendar to all other traces, if a step or load of this ledger caused it.

        Every ledger records the new days of a dated run itself. The ecosystem's trace takes those of the first.
        """
        assert type(event) is CalendarJumped
        part = self.ledger_scenarios[ledger]
        if not event.step and ledger == self.scenario.ledgers[0].name:
            self.record(now, event)
        elif any(step.id == event.step for step in part.steps) or any(load.id == event.step for load in part.load):
            self.record(now, event)
            for name, world in self.worlds.items():
                if name != ledger:
                    world.record(now, event)

    def _on_block_committed(self, ledger: str, _now: Micros, event: Event) -> None:
        assert type(event) is BlockCommitted
        self._heights[ledger] = max(event.height, self._heights.get(ledger, 0))

    def _copy_ledger_event(self, ledger: str, now: Micros, event: Event) -> None:
        """Copy a ledger's event to the ecosystem's trace, leaving out the background load.

        Every office reports the same events, so only the first report is kept, and any that differs from it.
        """
        if type(event) is EntryExecuted and event.verb not in HOLDER_VERBS and not self._is_scenario_right(event.right):
            return
        assert isinstance(event, SeenOnLedger)
        for ordered_event in self._block_orders[ledger, event.office].push(event):
            assert isinstance(ordered_event, SeenOnLedger)
            key = (ledger, msgspec.msgpack.encode(msgspec.structs.replace(ordered_event, office=_NOBODY)))
            if key not in self._seen_events:
                self._seen_events.add(key)
                self.record(now, OnLedger(ledger, ordered_event))

    def _is_scenario_right(self, right: str) -> bool:
        """Return whether the scenario names this right, or the right from which it was divided."""
        return RightId(right.partition("/")[0]) in self._rights


def _find_awaited_records(scenario: Scenario) -> dict[str, str]:
    """Map each step whose milestone `known` is awaited by a step or a fault to the name of its record."""
    steps = {step.id: step for step in scenario.steps}
    awaited = {step.after for step in scenario.steps if step.reaches == "known"}
    awaited |= {fault.after for fault in scenario.faults if fault.reaches == "known"}

    def find_record(step: Step) -> str:
        if isinstance(step.act, Recognise):
            return steps[step.act.source].right
        if isinstance(step.act, Disclose | OnDeposit):
            return find_record(steps[step.act.contents_of])
        if step.right:
            return step.right
        return format_deposit_record_name(step.office, step.id) if step.is_deposit else ""

    return {name: find_record(step) for name, step in steps.items() if name in awaited}
