"""Rebuilds the registers of a run from its trace, entry by entry, in ledger order.

Each entry is taken from the office that executed it first. Entries that were refused by the consortium's own decision
(a suspended office), whose key was not valid, or that are neither acts on rights nor packets are skipped: they change
no register. The rest are executed by the same rules as in the run, so that metrics can look up time limits and records
that no event carries.

Forks are ignored: where offices hold different ledgers, the replay follows the fastest office.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import get_args

from ipchain.analysis.metrics.legal_calendar import EntryDates
from ipchain.analysis.metrics.replayed_border import BorderEvent, ReplayedBorder
from ipchain.foundation.names import Height, Micros, OfficeId, RightId
from ipchain.foundation.trace import BlockCommitted, DecisionEnacted, EntryExecuted, Event, SharingBegan
from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.new_day import NEW_DAY
from ipchain.rights.actions import ALL_VERBS, Action, Register
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.entry_reader import ParsedEntry, parse_entry
from ipchain.rights.records.neighbours import NO_NEIGHBOURS, Neighbours
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.register import Registers
from ipchain.scenario.data.law_editions import load_adopted_profiles

_BORDER_EVENT_TYPES = frozenset(get_args(BorderEvent))

REPLAY_EVENT_TYPES: tuple[type[Event], ...] = (
    BlockCommitted,
    EntryExecuted,
    DecisionEnacted,
    SharingBegan,
    *get_args(BorderEvent),
)
"""The events that a replay reads."""

BARRING_REASONS = frozenset({"office-suspended", "not-endorsed", "number-used", "reference-used", *KEY_FAULTS})


@dataclass(slots=True)
class RegisterReplay:
    """The entries in the order of the ledger, and the registers as far as they were replayed."""

    entries: tuple[EntryExecuted, ...]
    registers: Registers
    _dates: EntryDates
    _laws: dict[Height, Mapping[OfficeId, LegalProfile]]
    """The adopted laws that are not applied yet, by their first block."""
    _border: ReplayedBorder
    _sharing: list[SharingBegan]
    """The starts of sharing over a link that are not applied yet, the earliest last."""
    diverged_rights: set[str] = field(default_factory=set)
    """The rights with an entry whose outcome in the replay differs from that in the run."""
    receipt: Receipt | None = None
    """The receipt of the last executed entry, if it has one."""
    _next: int = field(default=0)
    _signed: SignedTransaction = field(init=False)

    @property
    def parsed_entry(self) -> ParsedEntry:
        """The entry that was yielded last, parsed."""
        return parse_entry(self._signed)

    @property
    def legal_date(self) -> date:
        """The legal date of the entry that was yielded last, within the bounds of its block."""
        return date.fromordinal(max(1, min(self.parsed_entry.legal_date, self.registers.max_legal_date)))

    def keep_only(self, right_ids: Iterable[str], needs: Callable[[Action], bool] = lambda _: False) -> None:
        """Before the replay, drop the entries that cannot affect these rights, or the acts that `needs` accepts.

        A blank right, filed without words and number as generated load is, affects no other right. The exceptions are
        rights that were split off from it, and an entry that reuses the number of one of its entries.
        """
        wanted_rights = set(right_ids)
        influential_rights: set[str] = set()
        blank_rights: set[str] = set()
        day_advancing_entries: set[str] = set()
        latest_day = 0
        for entry in self.entries:
            parsed = parse_entry(SignedTransaction(entry.body, entry.signature))
            action = parsed.action
            if action is not None and needs(action):
                wanted_rights.add(entry.right)
            if type(action) is Register:
                earlier_rights = {action.priority_of, action.transforms} - {""}
                influential_rights.update(earlier_rights)
                if action.words or action.number or earlier_rights:
                    influential_rights.add(entry.right)
                else:
                    blank_rights.add(entry.right)
            if parsed.legal_date > latest_day:
                day_advancing_entries.add(entry.entry)
                if entry.outcome == "committed":
                    latest_day = max(latest_day, min(parsed.legal_date, self._dates.get_latest_day(entry.height)))

        if not wanted_rights:
            self.entries = ()
            return

        can_drop = self.registers.neighbours is NO_NEIGHBOURS and all(
            entry.reason != "number-used" for entry in self.entries
        )
        needed_rights = influential_rights | wanted_rights
        parent_rights = {name.partition("/")[0] for name in needed_rights}
        dropped_rights = blank_rights - needed_rights - parent_rights if can_drop else ()
        self.entries = tuple(
            entry for entry in self.entries if entry.right not in dropped_rights or entry.entry in day_advancing_entries
        )

    def __iter__(self) -> Iterator[EntryExecuted]:
        """Yield each entry, then execute it, so the caller sees the registers as they were before it."""
        while self._next < len(self.entries):
            entry = self.entries[self._next]
            while self._laws and (first_height := min(self._laws)) <= entry.height:
                self.registers.change_law(self._laws.pop(first_height))
            while self._sharing and self._sharing[-1].height < entry.height:
                sharing = self._sharing.pop()
                known_rights = (RightId(name) for name in sharing.rights if self.registers.right(RightId(name)))
                self.registers.begin_sharing(sharing.link, tuple(known_rights))
            self.registers.max_legal_date = self._dates.get_latest_day(entry.height)
            self._signed = SignedTransaction(entry.body, entry.signature)
            yield entry

            self.receipt = None
            if entry.reason in BARRING_REASONS:
                pass
            elif entry.verb in ALL_VERBS:
                self.receipt = self.registers.execute(entry.height, entry.index, self._signed)
                if self.receipt.outcome != entry.outcome:
                    self.diverged_rights.add(entry.right)
            elif entry.verb == NEW_DAY:
                self.registers.execute_date_entry(entry.height, entry.index, self._signed)
            elif entry.verb in BORDER_VERBS:
                self.receipt = self._border.execute(entry, self._signed)
            self._next += 1


def prepare_replay(
    records: Iterable[tuple[Micros, Event]],
    profiles: Mapping[OfficeId, LegalProfile],
    start: date | None,
    courts: Mapping[OfficeId, OfficeId] | None = None,
    neighbours: Neighbours = NO_NEIGHBOURS,
) -> RegisterReplay:
    """Collect the run's entries, ready to be executed again. `start` is `OfficeConfig.start`."""
    first_executions: dict[tuple[Height, int], EntryExecuted] = {}
    dates = EntryDates(start)
    laws: dict[Height, Mapping[OfficeId, LegalProfile]] = {}
    border_events: list[BorderEvent] = []
    sharing: dict[tuple[Height, str], SharingBegan] = {}
    for _, event in records:
        dates.observe(event)
        if type(event) is EntryExecuted:
            first_executions.setdefault((event.height, event.index), event)
        elif type(event) in _BORDER_EVENT_TYPES and isinstance(event, BorderEvent):
            border_events.append(event)
        elif type(event) is SharingBegan:
            sharing.setdefault((event.height, event.link), event)
        elif type(event) is DecisionEnacted and (adopted := load_adopted_profiles(event.concerns, profiles)):
            laws[event.height] = adopted

    registers = Registers(profiles, courts=courts, neighbours=neighbours)
    entries = tuple(first_executions[position] for position in sorted(first_executions))
    pending_sharing = [sharing[key] for key in sorted(sharing, reverse=True)]
    return RegisterReplay(entries, registers, dates, laws, ReplayedBorder(registers, border_events), pending_sharing)
