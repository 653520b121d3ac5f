"""Finds when a ledger could do its part for a link: while it had a core (`analysis.metrics.core`) that could sign."""

from collections.abc import Callable, Sequence
from functools import cached_property
from typing import NamedTuple

from ipchain.analysis.checkers.ledger.excuses import ExcuseLog
from ipchain.analysis.checkers.ledger.liveness import estimate_failover
from ipchain.analysis.checkers.ledger.progress import ProgressLog
from ipchain.analysis.checkers.verdict import TimedEvent
from ipchain.analysis.metrics.core import Offices
from ipchain.analysis.metrics.metric import Window, merge_windows
from ipchain.analysis.metrics.quorum import ConditionLog, Conditions, Phase, list_core_periods, list_phases
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import BlockCommitted, EntryExecuted
from ipchain.office.endorsements import REFOUND
from ipchain.scenario.model import Scenario


class CorePeriod(NamedTuple):
    """A period in which a core lasts. `outside_count` offices are not in it, and in `excuses` it may be slow."""

    since: Micros
    until: Micros
    outside_count: int
    excuses: Sequence[Window]


class _History(NamedTuple):
    phases: list[Phase]
    excuses: ExcuseLog
    backlogs: list[Window]


class LedgerCores:
    """The cores of one ledger in a finished run. Its `records` are read only if a link has waited long."""

    def __init__(self, scenario: Scenario, records: Sequence[TimedEvent]) -> None:
        self._scenario = scenario
        self._records = records

    @cached_property
    def failover_us(self) -> Micros:
        """How long the ledger may take to replace a leader."""
        return estimate_failover(self._scenario)

    @cached_property
    def _history(self) -> _History:
        conditions = ConditionLog()
        excuses = ExcuseLog(self._scenario)
        progress = ProgressLog(self._scenario)
        for now, event in self._records:
            if type(event) in ConditionLog.watches:
                conditions.observe(now, event)
            if type(event) in ExcuseLog.watches:
                excuses.observe(now, event)
            if type(event) is BlockCommitted:
                progress.observe_block(now, event)
            elif type(event) is EntryExecuted:
                progress.observe_entry(now, event)

        end, _ = self._records[-1]
        phases = list_phases(self._scenario, conditions, end, owes_return=True)
        backlogs = [(at - progress.ordinary_us, at) for at in progress.full_block_times]
        return _History(phases, excuses, backlogs)

    def list_periods(self, can_sign: Callable[[Offices], bool]) -> list[CorePeriod]:
        """List the periods of the cores that can sign. Full blocks excuse a core too, since proofs queue for them."""
        phases, excuse_log, backlogs = self._history
        signing_phases = [phase._replace(conditions=_drop_unfit_core(phase.conditions, can_sign)) for phase in phases]
        periods = []
        for since, until, conditions in list_core_periods(signing_phases):
            outside_count = len(self._scenario.offices) - len(conditions.healthy)
            excuses = excuse_log.find_excuses(conditions.core, phases).from_failing
            periods.append(CorePeriod(since, until, outside_count, merge_windows((*excuses, *backlogs))))
        return periods


def _drop_unfit_core(conditions: Conditions, can_sign: Callable[[Offices], bool]) -> Conditions:
    """Remove a core that lacks signers, or endorsers: a proof may wait behind a request that needs them."""
    signers = (conditions.core - conditions.key_faulted) & conditions.writers
    if can_sign(signers) and conditions.unendorsable_verbs <= {REFOUND}:
        return conditions
    return conditions._replace(core=frozenset())
