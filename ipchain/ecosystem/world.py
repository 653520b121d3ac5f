"""The simulated world of several ledgers: one `SimulatedWorld` each, on one clock and one calendar.

Each ledger keeps its own trace. The ecosystem has one more, for what no single ledger sees: all steps and faults, what
the relayers hand in, and each ledger's events at its border (`OnLedger`). It ends with the digest of every ledger's
trace, so its own digest covers the whole run.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Final, get_args

import msgspec

from ipchain.ecosystem.crossing_steps import CrossingSteps
from ipchain.ecosystem.ends import End, links_of
from ipchain.ecosystem.relayer import Relayer
from ipchain.ecosystem.shared_keys import SharedKeys
from ipchain.identity.keys import Verifier
from ipchain.names import Micros, OfficeId, RightId
from ipchain.random_streams import RandomStream
from ipchain.scenario.faults import Fault, RelayFault
from ipchain.scenario.identities import HOLDER_VERBS
from ipchain.scenario.ledgers import LedgerLink
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.network import delays_between
from ipchain.scenario.parts import ledgers_of, models_of
from ipchain.scenario.steps import Register
from ipchain.scenario_driver.gc_pause import gc_disabled
from ipchain.scenario_driver.host import Action
from ipchain.scenario_driver.office_setup import Signatures, signers_and_verifier
from ipchain.scenario_driver.progress import ReportProgress, watch_progress
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.scheduler import Stop
from ipchain.simulation.world import Noise, SimulatedWorld, scheduler_for
from ipchain.trace import (
    CalendarJumped,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    LedgerEnded,
    Listeners,
    OnLedger,
    Requested,
    RunEnded,
    RunStarted,
    StepDecided,
    TitleShown,
    Trace,
)
from ipchain.trace.events import SeenOnLedger

_NOBODY: Final = OfficeId("")


class Ecosystem:
    """One run of a scenario with several ledgers. Call `run` once, then read `trace` and `worlds`.

    `watchers` gives the listeners of one ledger's trace, and `noise` what garbles its messages.
    """

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: Callable[[Scenario, Verifier], tuple[Listeners, ...]] = lambda *_: (),
        signatures: Signatures = "ideal",
        keep_messages: bool = True,
        noise: Callable[[Scenario], Noise | None] = lambda _: None,
    ) -> None:
        self.scenario = scenario
        self.scheduler = scheduler_for(scenario)
        self.trace = Trace()
        self.parts: Final = {part.ledger: part for part in ledgers_of(scenario)}
        self._calendar = RunCalendar(scenario.calendar)
        keys = {name: signers_and_verifier(part, signatures) for name, part in self.parts.items()}
        verifiers = {name: verifier for name, (_, verifier) in keys.items()}
        links = {name: links_of(name, self.parts, verifiers) for name in self.parts}
        self.worlds: Final[Mapping[str, SimulatedWorld]] = {
            name: SimulatedWorld(
                # With equal seeds two ledgers would draw equal delays. The budget is that of the whole run.
                replace(part, seed=RandomStream(scenario.seed, f"ledger:{name}").below(1 << 30), budget=Budget()),
                watchers=partial(watchers, part),
                keep_messages=keep_messages,
                noise=noise(part),
                scheduler=self.scheduler,
                calendar=self._calendar,
                keys=keys[name],
                links=links[name],
            )
            for name, part in self.parts.items()
        }
        drivers = {name: world.driver for name, world in self.worlds.items()}
        self._crossing = CrossingSteps(scenario, drivers, self.trace.record, self._reached)
        if scenario.registry:
            self.worlds[scenario.registry].trace.listen(SharedKeys(scenario, self.worlds, drivers).listeners)
        self._relayers: dict[str, tuple[Relayer, ...]] = {}
        for link in scenario.links:
            first, second = (
                End(self.worlds[name], next(one for one in links[name] if one.id == link.id)) for name in link.between
            )
            self._relayers[link.id] = tuple(self._relayer(link, one, (first, second)) for one in range(link.relayers))
        self._step_ids = {step.id for step in scenario.steps}
        self._rights = {step.act.right for step in scenario.steps if isinstance(step.act, Register)}
        self._waiting: dict[tuple[str, str], list[Action]] = {}
        """What waits here for a milestone of a step."""
        self._milestones: set[tuple[str, str]] = set()
        self._seen: set[tuple[str, bytes]] = set()
        self._ended: tuple[Micros, str] | None = None
        for name, world in self.worlds.items():
            world.driver.tell_milestones(self._reached)
            world.trace.listen(dict.fromkeys(get_args(SeenOnLedger), (partial(self._seen_on, name),)))
            world.trace.listen(dict.fromkeys((Requested, StepDecided, FaultBegan, FaultEnded), (self._copy,)))
            world.trace.listen({CalendarJumped: (partial(self._jumped, name),)})
            world.trace.listen(self._crossing.listeners)

    def _relayer(self, link: LedgerLink, place: int, ends: tuple[End, End]) -> Relayer:
        """Relayers stand in the cities of the offices, at the two ledgers in turn."""
        own = ends[place % 2].world.scenario.offices
        home, network = own[place // 2 % len(own)], self.scenario.network
        delays_us = {
            office.code: 0 if office is home else delays_between((home, office), network)[home.code, office.code]
            for end in ends
            for office in end.world.scenario.offices
        }
        stream = RandomStream(self.scenario.seed, f"relayer:{link.id}:{place + 1}")
        return Relayer(place + 1, ends, delays_us, stream, self._calendar.legal_date, self.trace.record)

    # ---- one run ---------------------------------------------------------------------------------

    def run(self, progress: ReportProgress | None = None) -> None:
        """Play the whole scenario. A KeyboardInterrupt ends the run early, and the traces say so."""
        with suppress(KeyboardInterrupt):
            self._begin(progress)
            with gc_disabled():
                self.scheduler.run(OfficeHost.carry_out)
        self._end()

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action. Actions for the same moment run in the order of scheduling."""
        self.scheduler.at(moment, action)

    def _begin(self, progress: ReportProgress | None) -> None:
        scenario = self.scenario
        offices = tuple(sorted(office.code for office in scenario.offices))
        self.trace.record(0, RunStarted(scenario.name, scenario.seed, models_of(scenario), offices))
        self.at(scenario.duration_us, lambda _now: self._stop("completed"))
        if progress is not None or scenario.budget.events is not None:
            watch_progress(self, progress, events=lambda: self.scheduler.serial, stop=self._stop)
        for fault in scenario.faults:
            if isinstance(fault.what, RelayFault):
                self._plan(fault.from_us, fault.after, "final", partial(self._begin_fault, fault, fault.what))
        for world in self.worlds.values():
            world.begin()
        for step in self._crossing.steps:
            self._plan(step.at_us, step.after, step.reaches, partial(self._crossing.run, step))
        for relayers in self._relayers.values():
            for relayer in relayers:
                relayer.begin()

    def _stop(self, why: str) -> None:
        self._ended = (self.scheduler.now, why)
        raise Stop

    def _end(self) -> None:
        now, why = self._ended or (self.scheduler.now, "interrupted")
        for name, world in self.worlds.items():
            world.end((now, why))
            self._show_titles(now, name, world)
            self.trace.record(now, LedgerEnded(name, world.trace.digest()))
            for kind, count in world.trace.counts.items():
                self.trace.counts[kind] = self.trace.counts.get(kind, 0) + count
        self.trace.record(now, RunEnded(why))

    def _show_titles(self, now: Micros, ledger: str, world: SimulatedWorld) -> None:
        """What the running office with the longest ledger says of each title."""
        running = [(host.office.height, code, host.office) for code, host in world.hosts.items() if host.office]
        if not running:
            return
        height, code, office = max(running, key=lambda one: one[0])
        for right in sorted(self._rights):
            if (view := office.view(right, self._calendar.legal_date(now))) is not None:
                self.trace.record(now, TitleShown(ledger, code, height, right, view.title))

    # ---- steps and faults that wait --------------------------------------------------------------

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

    def _begin_fault(self, fault: Fault, what: RelayFault, now: Micros) -> None:
        struck = self._relayers[what.link][: what.relayers]

        def end(then: Micros) -> None:
            self.trace.record(then, FaultEnded(fault.id))
            for relayer in struck:
                del relayer.faults[fault.id]

        self.trace.record(now, FaultBegan(fault.id, fault.kind, ()))
        for relayer in struck:
            relayer.faults[fault.id] = what
        self.at(now + fault.for_us, end)

    # ---- what the ledgers record -----------------------------------------------------------------

    def _copy(self, now: Micros, event: Event) -> None:
        """Copy faults, and the steps of the file."""
        step = event.request if type(event) is Requested else event.step if type(event) is StepDecided else None
        if step is None or step in self._step_ids:
            self.trace.record(now, event)

    def _jumped(self, ledger: str, now: Micros, event: Event) -> None:
        """The calendar is shared, so every trace has its jumps. They are steps of the first ledger that sees them."""
        assert type(event) is CalendarJumped
        if any(step.id == event.step for step in self.parts[ledger].steps):
            for trace in (self.trace, *(world.trace for name, world in self.worlds.items() if name != ledger)):
                trace.record(now, event)

    def _seen_on(self, ledger: str, now: Micros, event: Event) -> None:
        """Every office records the same; keep the first, and any that differs. The background load is left out."""
        if (
            type(event) is EntryExecuted
            and event.verb not in HOLDER_VERBS
            and (event.verb in _AT_THE_BORDER or not self._is_named(event.right))
        ):
            return
        assert isinstance(event, SeenOnLedger)
        key = (ledger, msgspec.msgpack.encode(msgspec.structs.replace(event, office=_NOBODY)))
        if key not in self._seen:
            self._seen.add(key)
            self.trace.record(now, OnLedger(ledger, event))

    def _is_named(self, right: str) -> bool:
        """True for a right of the file, or one that was split off it."""
        return RightId(right.partition("/")[0]) in self._rights


_AT_THE_BORDER: Final = frozenset({"send", "take", "settle"})
"""These entries have events of their own."""
