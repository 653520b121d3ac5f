"""The registers of all offices, as one state machine over the ledger.

Every office holds a replica of every register and executes the same entries in the same order. A right has one title
(its owners) and one part per register. An entry changes only the title and the part of the office that signed it.
The exceptions are the order of a court, and a packet of another ledger, which names its office.
Execution never fails: each entry gets a receipt, with a reason code if it is refused.

The root is a running SHA-256 over (previous root, height, index, entry, outcome, reason, legal date, rights written).
Repeated entries and empty blocks leave it unchanged. Changes caused by dates alone, such as expiry, are computed when
read.

Governance and key entries share the entry numbers (`use_number`) and the root (`mix_into_root`).

Not here: signatures and admission, which the office checks.
"""

from bisect import bisect_right
from collections import ChainMap, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from msgspec.structs import astuple, replace

from ipchain.encoding import digest_of
from ipchain.ledger.block import Batch
from ipchain.ledger.digest_set import DigestSet
from ipchain.ledger.executed_entries import ExecutedEntries
from ipchain.ledger.interned import interned
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Digest, Height, OfficeId, PartyId, RightId
from ipchain.rights import clauses, periods
from ipchain.rights.accounts import Account, accounts_of
from ipchain.rights.actions import Action, Answer, Assign, Import, Register
from ipchain.rights.cached_execution import CachedBlock, CachedExecution, Indexed, SharedActs
from ipchain.rights.calendar import LAST_DAY, is_ordinal
from ipchain.rights.certificates import why_outdated
from ipchain.rights.dealing import MOVE_TOGETHER
from ipchain.rights.deposits import Deposits
from ipchain.rights.duties import with_lapses
from ipchain.rights.earlier_marks import MarkIndex, normalise_mark
from ipchain.rights.entry_reader import ParsedEntry, counts_from, read
from ipchain.rights.extracts import Extract, extracts_of
from ipchain.rights.filing import clashing_classes, obstacle
from ipchain.rights.grounds import Grounds
from ipchain.rights.growing_lists import GrowingLists
from ipchain.rights.items import Deposited
from ipchain.rights.judge import is_order, judge
from ipchain.rights.law import TABLES, OfficeLaw, laws_of, table_for_imports, without_kinds
from ipchain.rights.legal_effect import graver
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.rights.neighbours import ALONE, Neighbours
from ipchain.rights.packed_store import Dealings, PackedRights
from ipchain.rights.parts import RegisterPart, new_office_record
from ipchain.rights.ranking import overturned, ranked_effect, standing, with_ranks
from ipchain.rights.reasons import CLAUSE_OF
from ipchain.rights.receipt import Outcome, Receipt
from ipchain.rights.record_items import FILING, TITLE, RecordItem, deposits_in, is_valid
from ipchain.rights.recorded_dealings import RECORDED, Act, ActsByOffice, EffectView, Known, effects_at, life_at
from ipchain.rights.right import Right, plain, shared, view_of
from ipchain.rights.ruling import Entered, Imported, Refused, RuleContext, Ruling
from ipchain.rights.settling import LifeView
from ipchain.rights.shared_record import Kept, SharedRecord
from ipchain.rights.split_by_offices import following
from ipchain.rights.view import EntryAt, RightView

_SIGNED_AGAIN: Final = frozenset({"number-used", *KEY_FAULTS})

MANY_OFFICES: Final = 8
"""So many offices share the results of whole blocks. For fewer, that costs more time than it saves."""

ExecutionKey = tuple[Digest, Height, int, Digest, int]
"""(root before, height, index, entry, latest day): everything that an execution depends on. A whole block
has a negative index, and the root of its entries."""

ExecutionCache = dict[ExecutionKey, CachedExecution | CachedBlock]
"""A cache of executions that the offices of one simulation share.

Execution is pure and the root covers the whole history, so equal keys give equal results.
"""


class UsedNumbers:
    """The entry numbers that one office has used, as ranges: a deployed office begins a new one at every start."""

    __slots__ = ("_bounds",)

    def __init__(self) -> None:
        self._bounds: list[int] = []
        """Ascending: the first number of a range, the first after it, and so on."""

    def copy(self) -> "UsedNumbers":
        """The same numbers, to be changed apart from these."""
        other = UsedNumbers()
        other._bounds += self._bounds
        return other

    def use(self, number: int) -> bool:
        """Mark a number as used; False if it already was. Any integer is allowed."""
        bounds = self._bounds
        if bounds and bounds[-1] == number:  # the common case
            bounds[-1] += 1
            return True
        place = bisect_right(bounds, number)
        if place % 2:
            return False
        if place < len(bounds) and bounds[place] == number + 1:
            del bounds[place]
        else:
            bounds.insert(place, number + 1)
        if place and bounds[place - 1] == number:
            del bounds[place - 1]
        else:
            bounds.insert(place, number)
        return True


class Registers:
    """One replica of all registers. It executes entries, returns a receipt for each, and never raises."""

    __slots__ = (
        "_acts",
        "_alike",
        "_awaiting",
        "_by_office",
        "_confidential_entries",
        "_courts",
        "_dealings_of",
        "_dependants",
        "_earlier",
        "_filed",
        "_kept",
        "_laws",
        "_laws_anywhere",
        "_lists",
        "_marks",
        "_memory",
        "_numbers",
        "_profiles",
        "_retitled",
        "_right_numbers",
        "_rights",
        "_root",
        "_shares_blocks",
        "_suspended",
        "_today",
        "deposits",
        "executed",
        "latest_day",
        "neighbours",
        "records",
        "shown_by_others",
    )  # fmt: skip

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        memory: ExecutionCache | None = None,
        laws: Mapping[OfficeId, OfficeLaw] | None = None,
        courts: Mapping[OfficeId, OfficeId] | None = None,
        neighbours: Neighbours = ALONE,
        order: dict[Digest, int] | None = None,
    ) -> None:
        """`laws` is `laws_of(profiles)`, if the caller has it cached. `courts`: whose register each court binds.

        Many offices that share `memory` and `order` (`ExecutedEntries`) take the results of whole blocks.
        """
        self._courts = courts or {}
        self.neighbours = neighbours
        self.records: Final[dict[RightId, SharedRecord]] = {}
        """The records of the rights that other ledgers have too. Read-only."""
        self._kept: list[Kept] = []
        self.shown_by_others: Final[set[RightId]] = set()
        """The rights in the packets of other ledgers, refused ones included. The border adds them."""
        self._memory = memory
        self._shares_blocks = order is not None and len(profiles) >= MANY_OFFICES
        self._profiles = [(0, profiles)]
        """Each law that was in force, newest first, with the number of dealings executed before it."""
        self._acts: SharedActs | Dealings = Dealings() if memory is None else SharedActs([], 0)
        self._by_office: ActsByOffice | None = None
        self._dealings_of: dict[RightId, list[int]] = {}
        """The places in `_acts` of each right's entries since the edition 2027-01."""
        self._dependants: dict[RightId, dict[RightId, None]] = {}
        """For each right, those that were split off by offices and depend on its basic mark."""
        self._confidential_entries: dict[tuple[OfficeId, str], EntryAt] = {}
        self.deposits: Final = Deposits()
        self._laws = without_kinds(laws or laws_of(profiles), self._courts)
        self._laws_anywhere = {**neighbours.laws, **self._laws}
        self._root = digest_of(("ipchain", "rights"))
        self._lists = GrowingLists()
        self._today = date.min
        self._earlier: date | None = None
        """While an act is executed that counts from before `today`: that day."""
        self._retitled: dict[RightId, int] = {}
        """How long the history of a right was when its owners or goods last changed."""
        # Offices that share the cache also share rights and digests; packing would copy them.
        self._rights: PackedRights | dict[RightId, Right] = PackedRights() if memory is None else {}
        own: DigestSet | set[Digest] = DigestSet() if memory is None else set()
        self.executed: Final = ExecutedEntries(order) if order is not None and self._shares_blocks else own
        """The digests of all executed entries. Read-only."""
        self._numbers: defaultdict[OfficeId, UsedNumbers] = defaultdict(UsedNumbers)
        self.latest_day = LAST_DAY.toordinal()
        """The upper bound of entry dates (`calendar.latest_day`). The caller sets it for each block."""
        self._right_numbers: DigestSet | set[Digest] = DigestSet() if memory is None else set()
        self._awaiting: dict[RightId, dict[OfficeId, int]] = {}
        """For each right, the offices that owe an answer, with the number of entries executed when they were asked."""
        self._suspended: tuple[OfficeId, ...] = ()
        self._marks = self._index_marks()
        self._alike: dict[tuple[str, PartyId], dict[RightId, None]] | None = None
        """The rights by words and owner. The first claim of priority builds it."""
        self._filed: dict[tuple[OfficeId, Kind], tuple[RegisterPart, ...]] = {}
        """The parts of the newest filing of each office and kind, under the law in force."""

    @property
    def root(self) -> Digest:
        """Digest of the state; equal roots mean equal histories."""
        return self._root

    @property
    def today(self) -> date:
        """The largest legal date seen on the ledger; the calendar's first day while it is empty."""
        return self._today

    @property
    def since_2027(self) -> bool:
        """True under the edition 2027-01 or a later one. For users' programs; rules ask `has`."""
        return any(law.since_2027 for law in self._laws.values())

    def has(self, clause: clauses.Clause) -> bool:
        """True if the clause is part of the ledger's law."""
        return any(law.has(clause) for law in self._laws.values())

    def apply(self, height: Height, batch: Batch, first: int = 0) -> Sequence[Receipt]:
        """Execute the entries from the index `first` on, in order; one receipt each."""
        key = self._key_of_block(height, batch, first)
        if key and self._memory and type(known := self._memory.get(key)) is CachedBlock:
            self._apply_block(known)
            return known.receipts
        keys: list[ExecutionKey] = []
        receipts: list[Receipt] = []
        for index, entry in enumerate(batch.entries[first:], first):
            if key:
                keys.append((self._root, height, index, entry.digest, self.latest_day))
            receipts.append(self.execute(height, index, entry))
        if key and self._memory and (block := self._cached_block(receipts, [*map(self._memory.get, keys)])):
            self._memory[key] = block
        return receipts

    def has_result(self, height: Height, batch: Batch, first: int) -> bool:
        """True if another office has given this batch to `apply`, and left a result for the whole."""
        return self._shares_blocks and self._key_of_block(height, batch, first) in (self._memory or ())

    def view(self, right: RightId, on: date) -> RightView | None:
        """Return a right as of a legal date, but no earlier than `today`; None if it is unknown."""
        held = self._rights.get(right)
        if held is None:
            return None
        day = max(on, self._today)
        view, profiles = view_of(held, day, self._laws_anywhere), self._profiles[0][1]
        if not self.has(clauses.RANK):
            return view
        return with_ranks(view, held, self.acts_on(right), {**self.neighbours.profiles, **profiles}, day)

    def acts_on(self, right: RightId) -> list[Act]:
        """The dealings in a right since the edition 2027-01, refused ones included."""
        return [self._acts[place] for place in self._dealings_of.get(right, ())]

    def rights(self) -> tuple[RightId, ...]:
        """All rights in order of entry."""
        return tuple(self._rights)

    def extracts(self, offices: Collection[OfficeId], on: date) -> Iterator[Extract]:
        """The registers of these offices on a date from `today` on. Later entries do not change the result."""
        laws = {office: law for office, law in self._laws_anywhere.items() if office in offices}
        return extracts_of(self._rights.copy(), laws, on)

    def page(self, first: int, count: int, text: str = "") -> tuple[list[RightId], int | None]:
        """As `PackedRights.page`, for an office that shares no executions."""
        assert isinstance(self._rights, PackedRights)
        return self._rights.page(first, count, text)

    def extracts_named(self, names: Iterable[RightId], office: OfficeId, on: date) -> Iterator[Extract]:
        """What this office's register says of these rights, on a date from `today` on."""
        laws = {office: self._laws_anywhere[office]} if office in self._laws_anywhere else {}
        return extracts_of(self._rights, laws, on, filter(None, map(self._rights.get, names)))

    def effects(self, office: OfficeId, on: date, flaws: Mapping[str, str] | None = None) -> tuple[EffectView, ...]:
        """Return the legal effect at this office of every dealing, including refused ones, in ledger order.

        A date before `today` counts as `today`. `flaws` are by reference. Without them this is the office's report for
        the trace, which before the edition 2027-01 goes by the class of effect alone.
        """

        def law_of(place: int) -> LegalProfile:
            return next(profiles[office] for first, profiles in self._profiles if first <= place)

        day, profile = max(on, self._today), self._profiles[0][1][office]
        if self._by_office is None or self._by_office.count != len(self._acts):
            self._by_office = ActsByOffice(self._acts)
        dealt = {act.action.right for place in self._by_office.at_all if (act := self._acts[place]).owners}
        names = [name for name in self._dealings_of if name in dealt and name in self._rights] if dealt else []
        ranked = {
            (name, deal.reference): ranked_effect(deal)
            for name in names
            for deal in standing(self._rights[name], self.acts_on(name), profile, day).deals
        }
        found = dict(flaws or {})
        for name in names if profile.has(clauses.FORGED_SALE) else ():
            lost = overturned(self._rights[name], self.acts_on(name), office, self._rights)
            found |= {reference: graver(found.get(reference, ""), flaw) for reference, flaw in lost}
        rights = ChainMap(self._sold_at(office, names), self._rights)
        inherited = {
            name: record.value(FILING).inherits for name, record in self.records.items() if name in self._rights
        }
        lacks_rank = flaws is None and not profile.has(clauses.RANK)
        known = Known(rights, day, found, ranked, lacks_rank, inherited)
        return effects_at(office, self._by_office, law_of, known)

    def _sold_at(self, office: OfficeId, names: Sequence[RightId]) -> dict[RightId, Right]:
        """For each right whose part at this office was sold, the right that has that part now."""
        now: dict[RightId, Right] = {}
        for name in reversed(names):
            for act in self.acts_on(name):
                is_sold = isinstance(act.action, Assign) and act.divided and office in act.action.territory
                if is_sold and self._rights[name].part(office, self._today) is None:
                    now[name] = now.get(RightId(act.divided)) or self._rights[RightId(act.divided)]
        return now

    @property
    def confidential_entries(self) -> Mapping[tuple[OfficeId, str], EntryAt]:
        """The positions of entries with confidential contents, including refused ones, by office and reference."""
        return self._confidential_entries

    def life(self, right: RightId, office: OfficeId, on: date) -> LifeView | None:
        """The states of a right in this office's register up to a legal date; None where it has no part there."""
        held = self._rights.get(right)
        part = held.part(office, on) if held else None
        if held is None or part is None:
            return None
        # A part keeps the life cycle of the law under which it was opened.
        for _, profiles in self._profiles:
            opposition = profiles[office].opposition.get(held.kind)
            cycle = TABLES[held.kind][opposition.mode.value] if opposition else None
            if cycle and (part.cycle is cycle or part.cycle is table_for_imports(cycle)):
                return life_at(office, held, profiles[office], max(on, self._today))
        return None

    def accounts(self, right: RightId, office: OfficeId, on: date) -> tuple[Account, ...]:
        """What is owed on a right and its divisions in this office's register, on a date from `today` on."""
        held = self._rights.get(right)
        if held is None:
            return ()
        divisions = [name for name in self.relatives(right) if name.rpartition("/")[0] == right]
        own = accounts_of(held, self._laws_anywhere[office], max(on, self._today))
        return (*own, *(one for name in divisions for one in self.accounts(name, office, on)))

    def awaiting(self, office: OfficeId) -> tuple[RightId, ...]:
        """The rights that this office was designated for and has not answered, in order of designation."""
        names = (name for name in self._awaiting if self.is_awaiting(office, name))
        return tuple(sorted(names, key=lambda name: self._awaiting[name][office]))

    def is_awaiting(self, office: OfficeId, right: RightId) -> bool:
        """True if the right is one of these."""
        return office in self._awaiting.get(right, ()) and office in self._laws

    def answer_by_law(self, office: OfficeId, right: RightId) -> Answer:
        """Return the answer to a designation that the office's law requires."""
        held = self._rights.get(right)
        return Answer(right, accept=False, reason="not-designated") if held is None else self.answer_to(office, held)

    def answer_to(self, office: OfficeId, right: Right) -> Answer:
        """The same for a right that is not written yet."""
        asked = right.designation(office)
        refusal = Refused("not-designated") if asked is None else obstacle(self._laws[office], right, asked)
        reason = refusal.reason if refusal else ""
        if right.is_tacitly_protected(office, self._today):
            return Answer(right.id, accept=True, reason="")
        if asked and not (reason or asked.inherits) and self.has_earlier_mark(right, office):
            goes_on = (
                self._laws[office].has(clauses.PARTIAL_REFUSAL) and clashing_classes(right, office, self) != right.scope
            )
            reason = "" if goes_on else "earlier-mark"
        return Answer(right.id, accept=not reason, reason=reason)

    def why_outdated(self, entry: SignedTransaction, issuer: OfficeId, on: date, name: str = "") -> str:
        """Return why this office's certificate of an entry is no longer true on a legal date; empty if it is.

        It concerns the right of this name, or else the one that the entry names.
        """
        parsed = read(entry)
        right = self._rights.get(RightId(name) or parsed.right)
        if right is None or issuer not in self._laws or not self._laws[issuer].has(clauses.CERTIFICATES):
            return ""
        entered_on = self._capped_date(parsed) if is_ordinal(parsed.legal_date) else self._today
        retitled, day = self._retitled.get(right.id, 0), max(on, self._today)
        return why_outdated(
            right, issuer, parsed.entry, parsed.action, entered_on=entered_on, retitled=retitled, on=day
        )

    # ---- what the rules may ask (ruling.Ledger) -------------------------------------------------

    def right(self, name: RightId) -> Right | None:
        """The right of this name, or None."""
        right = self._rights.get(name)
        return right if right is None or self._earlier is None else right.before(self._earlier)

    def has_earlier_mark(self, right: Right, office: OfficeId) -> bool:
        """True if the office examines earlier marks and finds one that conflicts with this right."""
        return self._laws[office].examines_earlier_marks and self._marks.earlier(right, office, self._today) is not None

    def like_marks(self, right: Right, office: OfficeId) -> Iterable[Right]:
        """The other live marks in this register with the same words and a common class, if its law looks for them."""
        return tuple(self._marks.alike(right, office, self._today))

    def filed_alike(self, right: Right) -> Sequence[Right]:
        """The rights of its owners with the same words, in any register."""
        if self._alike is None:
            self._alike = {}
            for one in self._rights.values():
                _index_alike(self._alike, one)
        keys = _words_and_owners(right)
        found = (self._rights[name] for key in keys for name in self._alike.get(key, ()))
        return [one for one in found if any(key in keys for key in _words_and_owners(one))]

    def has_given_priority(self, name: RightId) -> bool:
        """True if a filing has taken its priority from this right."""
        return any(one.priority_of == name for one in self._rights.values())

    def is_known_elsewhere(self, name: RightId) -> bool:
        """True if another ledger has shown a right of this name."""
        return name in self.shown_by_others

    def number_is_free(self, office: OfficeId, kind: Kind, number: str) -> bool:
        """True when the office has never given this number to a right of the kind."""
        return digest_of((office, kind.value, number)) not in self._right_numbers

    def filed_parts(self, office: OfficeId, kind: Kind, number: str) -> tuple[RegisterPart, ...]:
        """The parts of a right that is filed at this office today. A day's filings without a number share them."""
        parts, today = self._filed.get((office, kind)), self._earlier or self._today
        if parts is None or parts[0].number != number or parts[0].filed_on != today:
            part = new_office_record(office, self._laws[office].kinds[kind], number, today, today)
            parts = self._filed[office, kind] = (part,)
        return parts

    def execute(self, height: Height, index: int, entry: SignedTransaction) -> Receipt:
        """Execute one entry, using the shared cache if possible."""
        if entry.digest in self.executed:
            return self.repeated(entry)
        if self._memory is None:
            return self._judge_and_write(height, index, read(entry)).receipt
        key = (self._root, height, index, entry.digest, self.latest_day)
        known = self._memory.get(key)
        if isinstance(known, CachedExecution):
            self._apply_cached(known)
        else:
            known = self._memory[key] = self._judge_and_write(height, index, read(entry))
        return known.receipt

    # ---- other entries of the same ledger --------------------------------------------------------

    def use_number(self, entry: Digest, office: OfficeId, number: int) -> str:
        """Use up the number of a governance or key entry. Returns `repeated`, a reason code, or empty on success."""
        if entry in self.executed:
            return "repeated"
        self.executed.add(entry)
        return self._refusal_of_number(office, number)

    def reject_signature(self, height: Height, index: int, entry: SignedTransaction, reason: str) -> Receipt:
        """Refuse an entry for its key or reference. Its number stays free: the office may not have sent it."""
        parsed = read(entry)
        status = self._status(parsed)
        if parsed.entry in self.executed:
            return self._receipt(parsed, "repeated", "", status)
        self.executed.add(parsed.entry)
        receipt = self._receipt(parsed, "refused", reason, status)
        self._note_refused_deposit(parsed, receipt)
        self._update_root(EntryAt(height, index, parsed.entry, parsed.signer), receipt, ())
        return receipt

    def open_entry(self, entry: SignedTransaction) -> str:
        """Use up the number of an entry of the border. Returns `repeated`, a reason code, or empty on success."""
        if entry.digest in self.executed:
            return "repeated"
        self.executed.add(entry.digest)
        return self._refusal_of_envelope(read(entry))

    def note_day(self, height: Height, index: int, entry: SignedTransaction) -> Receipt:
        """Execute an entry that brings nothing but its date, and has no number. An older law cannot read it."""
        parsed = read(entry)
        is_note = self.has(clauses.LEDGER_DAY) and is_ordinal(parsed.legal_date)
        if not is_note or entry.digest in self.executed or self.refusal_of_office(parsed.signer):
            return self.execute(height, index, entry)
        self.executed.add(entry.digest)
        self._today = max(self._today, self._capped_date(parsed))
        return self.close_entry(
            EntryAt(height, index, entry.digest, parsed.signer), entry, parsed.right, parsed.signer, None
        )

    def refusal_of_office(self, office: OfficeId) -> str:
        """Why nothing can be entered in this office's register; empty if it can."""
        if office not in self._laws:
            return "unknown-office"
        return "office-suspended" if office in self._suspended else ""

    def case(self, office: OfficeId, at: EntryAt, reference: str = "") -> RuleContext:
        """The context in which the rules judge an entry for the register of this office."""
        courts = tuple(court for court, bound in self._courts.items() if bound == office) if self._courts else ()
        day = self._earlier or self._today
        return RuleContext(office, self._laws[office], self._laws_anywhere, self, day, at, courts, reference)

    def close_entry(
        self,
        at: EntryAt,
        entry: SignedTransaction,
        right: RightId,
        office: OfficeId,
        ruling: Ruling | None,
        reference: str = "",
    ) -> Receipt:
        """Write what came of an opened entry to this office's register. None: it is final and writes no right.

        `reference` is the name of the request on the ledger that sent it.
        """
        parsed = replace(read(entry), right=right)
        if isinstance(ruling, Entered) and ruling.right.items.duties and office in self._laws:
            ruling = replace(ruling, right=with_lapses(ruling.right, self.case(office, at)))
        if ruling is not None:
            return self._conclude(parsed, at, office, ruling, reference)[0]
        receipt = self._receipt(parsed, "final", "", self._status(parsed))
        self._update_root(at, receipt, ())
        return receipt

    def repeated(self, entry: SignedTransaction) -> Receipt:
        """The receipt of an entry that was executed before."""
        parsed = read(entry)
        return self._receipt(parsed, "repeated", "", self._status(parsed))

    def index_request(
        self, reference: str, office: OfficeId, entry: Digest, action: Action, refusal: str, before: Right | None
    ) -> None:
        """List what a request of another ledger amounts to among the dealings of this office."""
        owners = before.title.owners() if before is not None and before.is_shared else ()
        act = Act(reference, office, entry, action, self._today, self._today, refusal, owners)
        self._list_dealing(act)
        self._keep_dealing(act)

    def change_law(self, profiles: Mapping[OfficeId, LegalProfile]) -> None:
        """Judge all further entries under these profiles. Existing parts keep their life cycle and dates."""
        before = self._profiles[0][1]
        profiles = {
            office: replace(profile, closed=before[office].closed, dated_by=before[office].dated_by)
            for office, profile in profiles.items()
        }
        self._profiles.insert(0, (len(self._acts), profiles))
        # An office that stops accepting a kind of right still maintains the existing ones.
        self._laws = {
            office: replace(law, kinds={**self._laws[office].kinds, **law.kinds})
            for office, law in without_kinds(laws_of(profiles), self._courts).items()
        }
        self._laws_anywhere = {**self.neighbours.laws, **self._laws}
        self._marks = self._index_marks()
        self._filed.clear()

    def mix_into_root(self, root: Digest, suspended: tuple[OfficeId, ...] | None = None) -> None:
        """Mix the digest of other state into the root. `suspended` are the offices whose entries are refused now."""
        self._root = digest_of((self._root, root))
        if suspended is not None:
            self._suspended = suspended

    # ---- records that other ledgers have too -----------------------------------------------------

    def begin_sharing(self, link: str, names: Sequence[RightId]) -> None:
        """Let a link publish from now on, and make records of these rights, which crossed it as dossiers."""
        self.neighbours = self.neighbours.sharing(link)
        self._laws_anywhere = {**self.neighbours.laws, **self._laws}
        for name in names:
            if name not in self.records:
                self._write((shared(self._rights[name]),))
        for deposit in [one for one in self.deposits.values() if one.record not in self.records]:
            self._share_deposit(deposit, deposit.reference)
        self.mix_into_root(digest_of(("sharing", link, tuple(names))))

    def take_kept(self) -> list[Kept]:
        """The items that this ledger has written since the last call."""
        kept, self._kept = self._kept, []
        return kept

    def relatives(self, name: RightId) -> list[RightId]:
        """The rights here that travel with this one: its basis, its parent and its divisions."""
        right = self._rights.get(name)
        if right is None:
            return []
        found = [right.divided_from, *((right.basis.right,) if right.basis else ())]
        found += (right.international.basis_in,) if right.international else ()
        divisions: list[RightId] = []
        while (division := RightId(f"{name}/{len(divisions) + 2}")) in self._rights:
            divisions.append(division)
        return [*(one for one in found if one in self._rights), *divisions]

    def refusal_of_items(self, name: RightId, items: Sequence[RecordItem]) -> str:
        """Why these items of another ledger cannot belong to the right of this name; empty if they can."""
        record, brought = self.records.get(name), {item.key: item for item in items}
        if record is None and name in self._rights:
            return "right-exists"
        if name not in self._rights and items and all(is_valid(one, name, None, self._laws_anywhere) for one in items):
            return ""
        if name not in self._rights and (record is not None or not (FILING in brought and TITLE in brought)):
            return "unknown-right"
        filing = brought[FILING].content if FILING in brought or record is None else record.value(FILING)
        if filing is None or not all(is_valid(item, name, filing.kind, self._laws_anywhere) for item in items):
            return "unreadable"
        if record is not None and filing != record.value(FILING):
            # A dossier told only a part of the filing.
            known = record.value(FILING)
            is_same = self.neighbours.later is not None and filing.entry == known.entry
            is_restored = replace(filing, priority_of=known.priority_of, basis=known.basis) == known
            if not is_same and not (is_restored and self.has(clauses.RESTORATION_OF_PRIORITY)):
                return "right-exists"
        seats = self.neighbours.seats
        has_seats = all(item.key[2] in seats.get(item.keeper, ()) for item in items if item.sort == "part")
        return "" if has_seats else "unreadable"

    def copy_in(self, name: RightId, items: Sequence[RecordItem], at: EntryAt) -> None:
        """Keep valid items that other ledgers wrote. The entry `at` brought them."""
        before = self._rights.get(name)
        record = self.records.setdefault(name, SharedRecord(self.neighbours.here))
        self.mix_into_root(digest_of((name, tuple(items))))
        for deposit in deposits_in(name, items):
            if deposit.key not in self._confidential_entries:
                self.deposits.put(deposit)
        if before is None and all(item.key != FILING for item in items):
            record.copy(items)
            return
        dealings = [item for item in items if item.sort == "dealing" and item.key not in record.items]
        right = record.merge(name, items, before)
        holder = self._rights.get(right.international.basis_in) if right.international else None
        if holder is not None:
            right = following(holder, right)
        is_changed = any(item.sort != "dealing" for item in items)
        self._write((right.entered(at) if is_changed else right,), None)
        for item in sorted(dealings, key=lambda one: one.key):
            self._list_dealing(Act(*astuple(item.content)))

    def _keep(self, before: Right | None, right: Right, reference: str) -> None:
        """Give versions to what an entry here has changed. A newly shared right takes its relatives along."""
        record = self.records.get(right.id)
        if record is not None and before is not None:
            if items := record.note(before, right):
                self._kept.append(Kept(right.id, reference, right.history[-1], tuple(items)))
            return
        parent = self.records.get(right.divided_from) if before is None else None
        record = self.records[right.id] = SharedRecord(self.neighbours.here)
        items = record.begin(right, None if parent is None else (parent, self._rights[right.divided_from]))
        if before is not None and before.abroad is not None and not before.abroad.is_whole:
            items = record.rank_first_hand(right)
        items += map(record.note_dealing, self.acts_on(right.id))
        self._kept.append(Kept(right.id, reference, right.history[-1], tuple(items)))
        for name in self.relatives(right.id):
            if not self._rights[name].is_shared:
                self._write((shared(self._rights[name]),), reference)

    def _keep_dealing(self, act: Act) -> None:
        name = act.action.right
        if name in self.records and act.owners:
            item = self.records[name].note_dealing(act)
            self._kept.append(Kept(name, act.reference, self._rights[name].history[-1], (item,)))

    def _share_deposit(self, deposit: Deposited, reference: str) -> None:
        """Keep the record of a deposit that this ledger has made or changed, if a link shares deposits."""
        name = deposit.record
        if self.neighbours.deposit_links and not deposit.right:
            item = self.records.setdefault(name, SharedRecord(self.neighbours.here)).note_alone(deposit)
            self._kept.append(Kept(name, reference, self._confidential_entries[deposit.key], (item,)))
        elif self.neighbours.deposit_links and name not in self.records:
            self._write((shared(self._rights[name]),), reference)

    def _within_own_items(self, ruling: Ruling | Imported) -> Ruling | Imported:
        """Refuse a ruling that changes an item which another ledger keeps. To divide a right takes its title."""
        key = None if isinstance(ruling, Refused) or ruling.deposit is None else ruling.deposit.key
        if key in self.deposits and key not in self._confidential_entries:
            return Refused("title-elsewhere")
        before = self.right(ruling.right.id) if isinstance(ruling, Entered) and ruling.right.is_shared else None
        if before is None or before.id not in self.records or not isinstance(ruling, Entered):
            return ruling
        record = self.records[before.id]
        if record.may_change(before, ruling.right) and (ruling.divided is None or record.keeps(TITLE, before)):
            return ruling
        return Refused("title-in-transit" if before.title_place == "moving" else "title-elsewhere")

    # ---- for those who ask what would have been decided ------------------------------------------

    def begin_day(self, today: date) -> None:
        """Judge from now on as a ledger on this day does."""
        self._today = today

    def rehearse(self, parsed: ParsedEntry, at: EntryAt, today: date) -> Ruling | Imported:
        """The ruling on an entry with a valid envelope, on a ledger with this date. It writes no right."""
        self.begin_day(today)
        ruling = self._judge(parsed, at, "" if is_ordinal(parsed.legal_date) else "date-impossible")[1]
        self._earlier = None
        return ruling

    def put(self, right: Right) -> None:
        """Write a right without an entry."""
        self._write((right,), None)

    # ---- execution ------------------------------------------------------------------------------

    def _key_of_block(self, height: Height, batch: Batch, first: int) -> ExecutionKey | None:
        """None where offices do not share the result of this block."""
        if not self._shares_blocks or len(batch.entries) <= first:
            return None
        return (self._root, height, -1 - first, batch.entries_root, self.latest_day)

    def _cached_block(self, receipts: Sequence[Receipt], results: Sequence[object]) -> CachedBlock | None:
        """What the block that was just executed has changed. None if that is more than `_apply_block` writes."""
        plain = [one for one in results if isinstance(one, CachedExecution) and one.is_plain]
        rights = {right.id: right for one in plain for right in one.written}
        if len(plain) < len(results) or self.records or not self._dependants.keys().isdisjoint(rights):
            return None
        assert isinstance(self.executed, ExecutedEntries)
        assert isinstance(self._acts, SharedActs)
        acts = [one.indexed.act for one in plain if one.indexed and one.indexed.act]
        return CachedBlock(
            receipts=receipts,
            entries=[one.entry for one in receipts],
            shared=self.executed.shared,
            numbers={one.signer: self._numbers[one.signer] for one in receipts if one.signer in self._numbers},
            rights=rights,
            acts=self._acts.copy(),
            dealings_of={act.action.right: self._dealings_of[act.action.right] for act in acts if act.owners},
            retitled={name: self._retitled[name] for name in rights if name in self._retitled},
            awaiting={name: self._awaiting[name] for name in rights if name in self._awaiting},
            today=self._today,
            root=self._root,
        )

    def _apply_block(self, known: CachedBlock) -> None:
        """Take the result of a block. The offices then share the values of the indexes, so none changes in place."""
        assert isinstance(self.executed, ExecutedEntries)
        self.executed.add_block(known.entries, known.shared)
        self._numbers.update(known.numbers)
        self._rights.update(known.rights)
        self._acts = known.acts.copy()
        self._dealings_of.update(known.dealings_of)
        self._retitled.update(known.retitled)
        for name in known.rights.keys() & self._awaiting.keys():
            del self._awaiting[name]
        self._awaiting.update(known.awaiting)
        self._today, self._root = known.today, known.root

    def _apply_cached(self, known: CachedExecution) -> None:
        """Apply a cached execution."""
        parsed = known.parsed
        self.executed.add(parsed.entry)
        self._refusal_of_number(parsed.signer, parsed.number)
        self._write(known.written, parsed.reference)
        self._note_refused_deposit(parsed, known.receipt)
        if known.indexed is not None:
            self._index(parsed, known.indexed)
        self._today = known.today
        self._root = known.root

    def _judge_and_write(self, height: Height, index: int, parsed: ParsedEntry) -> CachedExecution:
        """Execute an entry that was not executed before."""
        self.executed.add(parsed.entry)
        at = EntryAt(height, index, parsed.entry, parsed.signer)
        refusal = self._refusal_of_envelope(parsed)
        action, (office, ruling) = parsed.action, self._judge(parsed, at, refusal)
        if self.records:
            ruling = self._within_own_items(ruling)
        before = self._rights.get(parsed.right) if type(action) in RECORDED else None
        receipt, written = self._conclude(parsed, at, office, ruling)
        self._note_refused_deposit(parsed, receipt)
        indexed = None if receipt.reason == "unreadable" else self._to_index(parsed, at, receipt, written)
        if not isinstance(ruling, Refused) and ruling.deposit is not None:
            indexed = replace(indexed or Indexed((), None, None), deposit=ruling.deposit)
        if indexed and indexed.act and before and office in self._laws and self._laws[office].has(clauses.RANK):
            act = replace(indexed.act, register=office, owners=before.title.owners(), divided=receipt.divided)
            indexed = replace(indexed, act=act)
        counted_on = self._earlier or self._today
        if counted_on.toordinal() != parsed.legal_date:
            receipt = replace(receipt, counted_on=counted_on)
        self._earlier = None
        if indexed is not None:
            self._index(parsed, indexed)
        return CachedExecution(parsed, receipt, written, indexed, self._today, self._root)

    def _judge(self, parsed: ParsedEntry, at: EntryAt, refusal: str) -> tuple[OfficeId, Ruling | Imported]:
        """The register that an entry concerns, and the ruling. It leaves `_earlier` set."""
        office, action = parsed.signer, parsed.action
        if office in self._courts and action is not None and is_order(action, self._laws[office]):
            office = self._courts[office]
            refusal = refusal or ("" if office in self._laws else "unknown-office")
        if not refusal and (parsed.received_on is not None or parsed.legal_date < self._today.toordinal()):
            day = counts_from(parsed, self._laws[parsed.signer], self._today)
            if isinstance(day, str):
                refusal = day
            elif day < self._today:
                self._earlier = day
        ruling = (
            Refused(refusal or "unreadable")
            if refusal or action is None
            else judge(action, self.case(office, at, parsed.reference), parsed.fingerprint)
        )
        return office, ruling

    def _conclude(
        self, parsed: ParsedEntry, at: EntryAt, office: OfficeId, ruling: Ruling | Imported, reference: str = ""
    ) -> tuple[Receipt, Sequence[Right]]:
        """Write an accepted entry to this office's register, and hash the outcome into the root."""
        written: Sequence[Right] = ()
        if isinstance(ruling, Refused):
            receipt = self._receipt(parsed, "refused", ruling.reason, self._status(parsed))
            grounds = ruling.grounds or self._grounds(ruling.reason, parsed.right, office)
            receipt = replace(receipt, grounds=grounds, lacking_consent=ruling.parties)
        elif isinstance(ruling, Imported):
            written = ruling.rights
            self._write(written)
            receipt = self._receipt(parsed, "final", "", "", written[:1], office)
        else:
            before = self._status(parsed, office)
            written = (ruling.right,) if ruling.divided is None else (ruling.right, ruling.divided)
            self._write(written, reference or parsed.reference)
            receipt = self._receipt(parsed, ruling.outcome, ruling.reason, before, written, office)
            if ruling.grounds or ruling.reason:
                receipt = replace(receipt, grounds=ruling.grounds or self._grounds(ruling.reason, parsed.right, office))
        self._update_root(at, receipt, written)
        return receipt, written

    def _grounds(self, reason: str, name: RightId, office: OfficeId) -> Grounds:
        """The clause of a reason. A part that allows no act because it has ended gives the grounds of its end."""
        right = self.right(name)
        part = right.part(office, self._earlier or self._today) if right and reason == "life-cycle" else None
        if right is not None and part is not None and not part.is_live and office in self._laws_anywhere:
            return periods.of_end(right, part, self._laws_anywhere[office])
        return Grounds(CLAUSE_OF.get(reason, clauses.ENTRY), office, right.kind if right else None)

    def _refusal_of_envelope(self, parsed: ParsedEntry) -> str:
        """Check office, number and date, and return a reason code or empty. Uses the number and advances `today`."""
        if not parsed.signer:
            return "unreadable"
        refusal = self._refusal_of_number(parsed.signer, parsed.number)
        if refusal:
            return refusal
        if parsed.signer in self._suspended:
            return "office-suspended"
        if not is_ordinal(parsed.legal_date):
            return "date-impossible"
        # Legal time is monotone: an office whose calendar is behind acts on the latest date of the ledger.
        self._today = max(self._today, self._capped_date(parsed))
        return ""

    def _capped_date(self, parsed: ParsedEntry) -> date:
        """Return the entry's date, capped at `latest_day`: one wrong year would end every term at every office."""
        return date.fromordinal(min(parsed.legal_date, self.latest_day))

    def _refusal_of_number(self, office: OfficeId, number: int) -> str:
        if office not in self._laws:
            return "unknown-office"
        if self._shares_blocks:
            self._numbers[office] = self._numbers[office].copy()
        return "" if self._numbers[office].use(number) else "number-used"

    def _write(self, written: Sequence[Right], reference: str | None = "") -> None:
        """Store the rights and update the indexes. No other method writes rights.

        `reference` names the request that changed them; it is None for what other ledgers changed.
        """
        for right in written:
            before = self._rights.get(right.id)
            self._rights[right.id] = right
            self._marks.add(right)
            if self._alike is not None:
                _index_alike(self._alike, right)
            if before is not None and (before.title != right.title or before.scope != right.scope):
                self._retitled[right.id] = len(right.history)
            if right.awaiting or (before is not None and before.awaiting):
                self._index_designations(right)
            if right.abroad is not None and right.abroad.is_whole and reference is not None:
                self._keep(before, right, reference)
            if right.international is not None or right.id in self._dependants:
                self._pass_on_fate(right)

    def _pass_on_fate(self, right: Right) -> None:
        """Keep the copies of a basic mark's fate up to date."""
        if right.international is not None and right.international.basis_in:
            self._dependants.setdefault(right.international.basis_in, {})[right.id] = None
        self._write([following(right, self._rights[name]) for name in self._dependants.get(right.id, ())])

    def _index_marks(self) -> MarkIndex:
        offices = {code for code, law in self._laws.items() if law.examines_earlier_marks or law.value(MOVE_TOGETHER)}
        index = MarkIndex(offices, self._rights.get)
        for right in self._rights.values():
            index.add(right)
        return index

    def _to_index(self, parsed: ParsedEntry, at: EntryAt, receipt: Receipt, written: Sequence[Right]) -> Indexed | None:
        """What an executed entry adds to the indexes; None for nothing."""
        signer, action, act = parsed.signer, parsed.action, None
        numbers: tuple[Digest, ...] = ()
        if written and type(action) is Register and action.number:
            numbers = (digest_of((signer, written[0].kind.value, action.number)),)
        elif written and type(action) is Import:
            numbers = tuple(digest_of((signer, holding.kind, holding.number)) for holding in action.holdings)
        elif type(action) is not Register and isinstance(action, RECORDED) and is_ordinal(parsed.legal_date):
            asked_on = self._capped_date(parsed)
            act = Act(
                parsed.reference, signer, parsed.entry, action, asked_on, self._earlier or self._today, receipt.reason
            )
        is_void = parsed.fingerprint is not None and receipt.reason == "number-used"
        confidential_at = at if parsed.is_confidential and not is_void else None
        return Indexed(numbers, act, confidential_at) if numbers or act or confidential_at else None

    def _index(self, parsed: ParsedEntry, indexed: Indexed) -> None:
        for number in indexed.numbers:
            self._right_numbers.add(number)
        if indexed.act is not None:
            self._list_dealing(indexed.act)
            self._keep_dealing(indexed.act)
        if indexed.confidential_at is not None:
            self._confidential_entries.setdefault((parsed.signer, parsed.reference), indexed.confidential_at)
        if indexed.deposit is not None:
            self.deposits.put(indexed.deposit)
            self._share_deposit(indexed.deposit, parsed.reference)

    def _note_refused_deposit(self, parsed: ParsedEntry, receipt: Receipt) -> None:
        """An entry that is refused for its number or its key is signed again, and still needs its contents."""
        if parsed.fingerprint is not None and receipt.outcome == "refused" and receipt.reason not in _SIGNED_AGAIN:
            self.deposits.refuse((parsed.signer, parsed.reference))

    def _list_dealing(self, act: Act) -> None:
        if act.owners:
            places = self._dealings_of.setdefault(act.action.right, [])
            if self._shares_blocks:
                places = self._dealings_of[act.action.right] = places.copy()
            places.append(len(self._acts))
        self._acts.append(act)

    def _index_designations(self, right: Right) -> None:
        """Keep the unanswered designations in step with the right."""
        known, now = self._awaiting.pop(right.id, {}), len(self.executed)
        if right.awaiting:
            self._awaiting[right.id] = {one.office: known.get(one.office, now) for one in right.awaiting}

    def _status(self, parsed: ParsedEntry, office: OfficeId | None = None) -> str:
        """The right's state now in this register, or in the signer's; empty where it has none."""
        right = self.right(parsed.right)
        part = right.part(office or parsed.signer, self._earlier or self._today) if right is not None else None
        return part.state.value if part is not None else ""

    def _receipt(
        self,
        parsed: ParsedEntry,
        outcome: Outcome,
        reason: str,
        before: str,
        written: Sequence[Right] = (),
        office: OfficeId | None = None,
    ) -> Receipt:
        right = self._rights.get(parsed.right)
        return Receipt(
            entry=parsed.entry,
            signer=parsed.signer,
            reference=parsed.reference,
            verb=parsed.verb,
            right=parsed.right,
            kind=right.kind.value if right is not None else "",
            outcome=outcome,
            reason=reason,
            status_before=before,
            status_after=self._status(parsed, office) if written else before,
            owners=right.title.owners() if right is not None else (),
            changed=() if office is None else interned((office,)),
            divided=written[1].id if len(written) > 1 else "",
        )

    def _update_root(self, at: EntryAt, receipt: Receipt, written: Sequence[Right]) -> None:
        """Hash the entry and the rights that it wrote into the root."""
        self._root = digest_of(
            (
                self._root,
                at.height,
                at.index,
                at.entry,
                receipt.outcome,
                receipt.reason,
                self._today.toordinal(),
                [plain(right, self._lists) for right in written],
            )
        )


def _words_and_owners(right: Right) -> list[tuple[str, PartyId]]:
    words = normalise_mark(right.words)
    return [(words, token.owner) for token in right.title.tokens if words]


def _index_alike(index: dict[tuple[str, PartyId], dict[RightId, None]], right: Right) -> None:
    for key in _words_and_owners(right):
        index.setdefault(key, {})[right.id] = None
