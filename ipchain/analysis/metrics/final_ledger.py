"""Reads from a trace how one ledger ended: its final chain, who has it, and which entries are lost or flawed.

The final chain is the longest that an honest office has, and that no refounding has abandoned.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Final, cast

from ipchain.analysis.metrics.committed_blocks import CommittedBlocks, has_fork
from ipchain.analysis.metrics.flaws import FlawedEntries, collect_flaws
from ipchain.analysis.metrics.legal_calendar import build_legal_calendar
from ipchain.analysis.metrics.replayed_registers import RegisterReplay
from ipchain.analysis.metrics.scope import Absences, replay_ledger, start_replay
from ipchain.analysis.metrics.transactions import REQUEST_EVENTS
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    CalendarJumped,
    DecisionEnacted,
    EffectShown,
    EntryExecuted,
    Event,
    KeyChanged,
    LedgerShown,
    PacketSent,
    PacketTaken,
    Requested,
)
from ipchain.foundation.trace.copies import expand_copies
from ipchain.rights.legal_effects.scope import Absence
from ipchain.rights.register import Registers
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.model import Scenario

Records = Sequence[tuple[Micros, Event]]

_FREQUENT_EVENTS: Final = frozenset({BlockCommitted, EntryExecuted, Requested})
_READ_EVENTS: Final = frozenset(
    {*REQUEST_EVENTS, *CommittedBlocks.watches, *Absences.watches, *FlawedEntries.watches, PacketSent, PacketTaken}
)


class FinalLedger:
    """One ledger at the end of the run."""

    def __init__(self, scenario: Scenario, records: Records) -> None:
        self.scenario = scenario
        self.offices = frozenset(office.code for office in scenario.offices)
        self._records = records
        self.reports: list[EffectShown] = []
        """What the offices reported on legal effects."""
        self._events: list[tuple[Micros, Event]] = []
        self._rare_events: list[tuple[Micros, Event]] = []
        for record in records:
            kind = type(record[1])
            if kind in _READ_EVENTS:
                self._events.append(record)
                if kind not in _FREQUENT_EVENTS:
                    self._rare_events.append(record)
            elif kind is EffectShown:
                self.reports.append(cast("EffectShown", record[1]))
        self._blocks = CommittedBlocks(self.select_events(*CommittedBlocks.watches))

        chains = self._blocks.list_final_chains(find_byzantine_offices(scenario))
        chain = max(chains, key=len, default=[])
        self._head = chain[-1] if chain else ""
        self._chain = {"", *chain}
        self.is_forked = has_fork(chains)
        """Whether honest offices end on different branches. A ledger that a refounding abandoned is no branch."""
        self._has_other_branches = not self._chain.issuperset(self._blocks.parents)

    def select_events(self, *kinds: type[Event]) -> Records:
        """Select the events of some of the kinds in `_READ_EVENTS`."""
        wanted_kinds = frozenset(kinds)
        records = self._rare_events if _FREQUENT_EVENTS.isdisjoint(kinds) else self._events
        return [record for record in records if type(record[1]) in wanted_kinds]

    @cached_property
    def today(self) -> date:
        """The legal date at the end of the run."""
        end_us = self._records[-1][0] if self._records else 0
        return build_legal_calendar(self.scenario.calendar, self.select_events(CalendarJumped)).date_at(end_us)

    @cached_property
    def absences(self) -> Sequence[Absence]:
        """The times in which offices could not write to this ledger."""
        absences = Absences(self.scenario)
        for now, event in self.select_events(*Absences.watches):
            absences.observe(now, event)
        return absences.list_absences()

    def list_current_offices(self) -> list[OfficeId]:
        """List the running offices that have the whole final chain."""
        running = (event.office for _, event in self._rare_events if type(event) is LedgerShown and event.up)
        return [office for office in running if self._blocks.heads.get(office, "") == self._head]

    def list_refused_entries(self) -> list[EntryExecuted]:
        """List each office's report of each entry that it refused."""
        return [event for _, event in self._events if type(event) is EntryExecuted and event.reason]

    def list_request_events(self) -> Records:
        """List the events that tell what became of the requests, without the entries that are lost.

        On a forked ledger none is known to be lost.
        """
        if self.is_forked or not self._has_other_branches:
            return self._events
        entries = {
            (event.height, entry)
            for _, event in self._events
            if type(event) is BlockCommitted and event.block in self._chain
            for entry in event.entries
        }
        return [
            (now, event)
            for now, event in self._events
            if type(event) is not EntryExecuted or (event.height, event.entry) in entries
        ]

    def find_flaws(self, crossed_steps: Iterable[str] = ()) -> Mapping[str, str]:
        """Find the flaw of each step of this ledger that has one. Only the links show the `crossed_steps`."""
        steps = self.scenario.steps
        crossed = dict.fromkeys({step.id for step in steps}.intersection(crossed_steps), "crossed")
        if not (crossed or any(step.by_thief for step in steps) or self.select_events(KeyChanged, DecisionEnacted)):
            return {}
        return collect_flaws(self.scenario, self.select_events(*FlawedEntries.watches), crossed)

    def replay(self, *, with_load: bool) -> Registers:
        """Execute the final chain again. Unless `with_load`, only the rights that the scenario names are complete."""
        return replay_ledger(self.scenario, self._select_records_to_replay(), with_load=with_load)

    def start_replay(self) -> RegisterReplay:
        """Prepare to execute the whole final chain again, entry by entry."""
        return start_replay(self.scenario, self._select_records_to_replay(), with_load=True)

    def _select_records_to_replay(self) -> Iterable[tuple[Micros, Event]]:
        return self._iter_records_of_chain() if self._has_other_branches else self._records

    def _iter_records_of_chain(self) -> Iterator[tuple[Micros, Event]]:
        """Yield the records, without what the offices reported on the blocks of other branches."""
        heads: dict[OfficeId | None, str] = {}
        for now, event in expand_copies(self._records):
            if type(event) is BlockCommitted:
                heads[event.office] = event.block
            if heads.get(getattr(event, "office", None), "") in self._chain:
                yield now, event
