"""The registers of a run made again from its trace: entry by entry, in the order of the ledger.

Each entry is taken from the office that executed it first. Entries that were refused by the consortium's own decision
(a suspended office), whose key did not count, or that are neither acts on rights nor packets are left out: they change
no register. What is left is executed by the same rules as in the run, so that measures can ask for limits and records
that no event carries.

Not here: anything about forks; where offices hold different ledgers, this is that of the fastest office.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import get_args

from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.metrics.legal_calendar import EntryDates
from ipchain.metrics.replayed_border import Crossed, ReplayedBorder
from ipchain.names import Height, Micros, OfficeId, RightId
from ipchain.office.new_day import NEW_DAY
from ipchain.rights.actions import ALL_VERBS, Action, Register
from ipchain.rights.entry_reader import ParsedEntry, read
from ipchain.rights.legal_profile import LegalProfile
from ipchain.rights.neighbours import ALONE, Neighbours
from ipchain.rights.receipt import Receipt
from ipchain.rights.register import Registers
from ipchain.scenario.data.law_editions import adopted_profiles
from ipchain.trace import BlockCommitted, DecisionEnacted, EntryExecuted, Event, SharingBegan

_CROSSED = frozenset(get_args(Crossed))

WATCHED: tuple[type[Event], ...] = (BlockCommitted, EntryExecuted, DecisionEnacted, SharingBegan, *get_args(Crossed))
"""The events that a replay reads."""

BARRED = frozenset({"office-suspended", "not-endorsed", "number-used", "reference-used", *KEY_FAULTS})


@dataclass(slots=True)
class Replay:
    """The entries in the order of the ledger, and the registers as far as they were replayed."""

    entries: tuple[EntryExecuted, ...]
    registers: Registers
    _dates: EntryDates
    _laws: dict[Height, Mapping[OfficeId, LegalProfile]]
    """The adopted laws that are not applied yet, by their first block."""
    _border: ReplayedBorder
    _sharing: list[SharingBegan]
    """Those that are not applied yet, the earliest last."""
    judged_otherwise: set[str] = field(default_factory=set)
    """The rights with an entry whose outcome here is not that of the run."""
    receipt: Receipt | None = None
    """That of the entry that was executed last, if it has one."""
    _next: int = field(default=0)
    _signed: SignedTransaction = field(init=False)

    @property
    def reading(self) -> ParsedEntry:
        """The entry that was yielded last, parsed."""
        return read(self._signed)

    def keep_only(self, named: Iterable[str], needs: Callable[[Action], bool] = lambda _: False) -> None:
        """Before the replay, leave out what cannot matter to the named rights, nor to the acts that `needs` accepts.

        A right that was filed without words and number, as those of a load are, decides nothing about another,
        except about those that were split off from it, and about an entry that uses one of its entries' numbers again.
        """
        wanted, kept, blank, new_days, latest = set(named), set[str](), set[str](), set[str](), 0
        for entry in self.entries:
            parsed = read(SignedTransaction(entry.body, entry.signature))
            if parsed.action is not None and needs(parsed.action):
                wanted.add(entry.right)
            if type(filing := parsed.action) is Register:
                kept.update(earlier := {filing.priority_of, filing.transforms} - {""})
                (kept if filing.words or filing.number or earlier else blank).add(entry.right)
            if parsed.legal_date > latest:
                new_days.add(entry.entry)
                if entry.outcome == "final":
                    latest = max(latest, min(parsed.legal_date, self._dates.latest(entry.height)))
        can_leave_out = self.registers.neighbours is ALONE and all(one.reason != "number-used" for one in self.entries)
        needed = {one for name in kept | wanted for one in (name, name.partition("/")[0])}
        left_out = blank - needed if can_leave_out else ()
        self.entries = tuple(
            one for one in self.entries if wanted and (one.right not in left_out or one.entry in new_days)
        )

    def __iter__(self) -> Iterator[EntryExecuted]:
        """Yield each entry, then execute it, so the caller sees the registers as they were before it."""
        while self._next < len(self.entries):
            entry = self.entries[self._next]
            while self._laws and (since := min(self._laws)) <= entry.height:
                self.registers.change_law(self._laws.pop(since))
            while self._sharing and self._sharing[-1].height < entry.height:
                began = self._sharing.pop()
                known = (RightId(name) for name in began.rights if self.registers.right(RightId(name)))
                self.registers.begin_sharing(began.link, tuple(known))
            self.registers.latest_day = self._dates.latest(entry.height)
            self._signed = SignedTransaction(entry.body, entry.signature)
            yield entry
            self.receipt = None
            if entry.reason in BARRED:
                pass
            elif entry.verb in ALL_VERBS:
                self.receipt = self.registers.execute(entry.height, entry.index, self._signed)
                if self.receipt.outcome != entry.outcome:
                    self.judged_otherwise.add(entry.right)
            elif entry.verb == NEW_DAY:
                self.registers.note_day(entry.height, entry.index, self._signed)
            elif entry.verb in BORDER_VERBS:
                self.receipt = self._border.execute(entry, self._signed)
            self._next += 1


def replay(
    records: Iterable[tuple[Micros, Event]],
    profiles: Mapping[OfficeId, LegalProfile],
    start: date | None,
    courts: Mapping[OfficeId, OfficeId] | None = None,
    neighbours: Neighbours = ALONE,
) -> Replay:
    """The run's entries, ready to be executed again. `start` is `OfficeConfig.start`."""
    first: dict[tuple[Height, int], EntryExecuted] = {}
    dates = EntryDates(start)
    laws: dict[Height, Mapping[OfficeId, LegalProfile]] = {}
    crossed: list[Crossed] = []
    sharing: dict[tuple[Height, str], SharingBegan] = {}
    for _, event in records:
        dates.observe(event)
        if type(event) is EntryExecuted:
            first.setdefault((event.height, event.index), event)
        elif type(event) in _CROSSED and isinstance(event, Crossed):
            crossed.append(event)
        elif type(event) is SharingBegan:
            sharing.setdefault((event.height, event.link), event)
        elif type(event) is DecisionEnacted and (adopted := adopted_profiles(event.concerns, profiles)):
            laws[event.height] = adopted
    registers = Registers(profiles, courts=courts, neighbours=neighbours)
    entries = tuple(first[place] for place in sorted(first))
    began = [sharing[place] for place in sorted(sharing, reverse=True)]
    return Replay(entries, registers, dates, laws, ReplayedBorder(registers, crossed), began)
