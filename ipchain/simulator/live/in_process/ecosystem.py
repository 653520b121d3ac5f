"""Several ledgers and their relayers on one event loop, in real time."""

from collections.abc import Callable
from fractions import Fraction
from functools import partial

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event
from ipchain.foundation.trace.lateness import Lateness
from ipchain.scenario.driver.host import Action
from ipchain.scenario.driver.office_setup import Signatures
from ipchain.scenario.driver.progress import ReportProgress
from ipchain.scenario.model import Scenario
from ipchain.simulator.linked_ledgers.setup import LedgerSetup
from ipchain.simulator.linked_ledgers.world import Ecosystem, LedgerWatchers
from ipchain.simulator.live.in_process.event_loop import RunTimeLoop
from ipchain.simulator.live.in_process.run import InProcessRun
from ipchain.simulator.live.in_process.world import InProcessWorld


class InProcessEcosystem(Ecosystem[InProcessWorld]):
    """A live run of several linked ledgers in one process. The arguments are those of `InProcessWorld`."""

    def __init__(
        self,
        scenario: Scenario,
        *,
        watchers: LedgerWatchers = lambda *_: (),
        signatures: Signatures = "ideal",
        keep_messages: bool = True,
        speed: Fraction = Fraction(1),
        new_loop: Callable[[], RunTimeLoop] = RunTimeLoop,
    ) -> None:
        self._run = InProcessRun(scenario, speed, new_loop)

        def build_world(setup: LedgerSetup) -> InProcessWorld:
            return InProcessWorld(
                setup.scenario,
                watchers=partial(watchers, self.ledger_scenarios[setup.scenario.ledger]),
                keep_messages=keep_messages,
                shared=self._run,
                calendar=self._calendar,
                keys=setup.keys,
                links=setup.links,
            )

        super().__init__(scenario, signatures, build_world)
        self.listen(self._run.settling.build_listeners(""))

    @property
    def lateness(self) -> Lateness:
        """How late the run was."""
        return self._run.lateness_meter.lateness

    def run(self, progress: ReportProgress | None = None) -> None:
        """Run the whole scenario. An interrupt ends the run early, and the traces say so."""
        self._end(*self._run.execute(self.worlds.values(), self._begin, progress))

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action. Actions for the same moment run in the order of scheduling."""
        self._run.plan(moment, action)

    def record(self, now: Micros, event: Event) -> None:
        """Add an event to the ecosystem's own trace, dated no earlier than the previous event."""
        self.trace.record(max(now, self.trace.compact[-1][0]), event)
