"""The registers of all offices as one state machine over the ledger.

Every office's node holds a replica of every register and executes the same entries in the same order. A right
has one title and one part per register; an entry is signed by the office that hands it in, and writes only
that office's part, beside the title. Nothing that stands in a block can stop execution: each entry gets a
receipt, and what cannot be done is refused with a reason code.

The root is a running digest: for each entry that is executed for the first time, SHA-256 over (root before,
height, index, entry, outcome, reason, legal date, the rights it wrote). Repeated entries and empty blocks leave
it as it is, so equal histories have equal roots. What the calendar alone brings about is no entry: it follows
from the dates in the root and the legal date.

Other entries may share the ledger. Their numbers are used up here (`use_number`), so that an office uses each of
its numbers once, and what came of them is taken into the root (`mix_into_root`): it may decide who can write here.

Not here: whose signature an entry bears and whether it may enter the ledger at all; the office checks that.
"""

from collections.abc import Mapping, MutableMapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Final

from ipchain.encoding import digest_of
from ipchain.ledger.block import Batch
from ipchain.ledger.digest_set import DigestSet
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Digest, Height, OfficeId, RightId
from ipchain.rights.actions import Action, Answer, Register
from ipchain.rights.calendar import LAST_DAY, is_ordinal
from ipchain.rights.entry_reader import ParsedEntry, read
from ipchain.rights.filing import obstacle
from ipchain.rights.judge import judge
from ipchain.rights.law import OfficeLaw, laws_of
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.rights.packed_store import Dealings, PackedRights
from ipchain.rights.receipt import Outcome, Receipt
from ipchain.rights.recorded_dealings import RECORDED, Act, EffectView, effects_at, life_at
from ipchain.rights.right import Right, plain, view_of
from ipchain.rights.ruling import Case, Refused, Ruling
from ipchain.rights.settling import LifeView
from ipchain.rights.view import EntryAt, RightView

# What executing an entry gave before: execution is a pure function, so its result may be looked up.
#
# A root commits to the whole history, so equal roots mean equal states; the same entry at the same place on an
# equal state gives the same receipt, the same rights and the same next root. A simulation, in which many
# offices execute the same ledger in one process, shares one memory among them. An office whose state differs
# has another root and executes for itself. A run with and without memory leaves the same trace (tested).


ExecutionKey = tuple[Digest, Height, int, Digest, int]
"""(root before, height, index, entry, latest day): everything that an execution depends on."""


@dataclass(frozen=True, slots=True)
class CachedExecution:
    """One execution: what was read, the receipt, the rights as written; date and root of the state afterwards."""

    parsed: ParsedEntry
    receipt: Receipt
    written: Sequence[Right]
    today: date
    root: Digest


ExecutionMemory = dict[ExecutionKey, CachedExecution]
"""Shared by the offices of one run; empty at its start."""


# The numbers under which an office has handed in entries: each is used once, for ever.
#
# An office counts from 1, so nearly always "all up to here" says everything; what is beyond a gap is kept one by one.


class UsedNumbers:
    """One office's."""

    __slots__ = ("_beyond", "_up_to")

    def __init__(self) -> None:
        self._up_to = 0
        self._beyond: set[int] = set()

    def use(self, number: int) -> bool:
        """Use a number; False when it was used before. Any number may stand in an entry, also one below 1."""
        if 1 <= number <= self._up_to or number in self._beyond:
            return False
        self._beyond.add(number)
        while self._up_to + 1 in self._beyond:
            self._up_to += 1
            self._beyond.remove(self._up_to)
        return True


class Registers:
    """Every office's replica of every register: executes ledger entries, one receipt each, and never raises."""

    __slots__ = (
        "_acts",
        "_awaiting",
        "_confidential_entries",
        "_laws",
        "_memory",
        "_numbers",
        "_profiles",
        "_rights",
        "_root",
        "_suspended",
        "_taken",
        "_today",
        "executed",
        "latest_day",
    )  # fmt: skip

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        memory: ExecutionMemory | None = None,
        laws: Mapping[OfficeId, OfficeLaw] | None = None,
    ) -> None:
        """`laws` are those of the profiles, where they were worked out before."""
        self._memory = memory
        self._profiles = profiles
        self._acts: list[Act] | Dealings = Dealings() if memory is None else []
        self._confidential_entries: dict[tuple[OfficeId, str], EntryAt] = {}
        self._laws = laws or laws_of(profiles)
        self._root = digest_of(("ipchain", "rights"))
        self._today = date.min
        # With a memory, offices share rights and digests: packed, each would have its own.
        self._rights: MutableMapping[RightId, Right] = PackedRights() if memory is None else {}
        self.executed: Final[DigestSet | set[Digest]] = DigestSet() if memory is None else set()
        """Every entry that was executed; for others to ask."""
        self._numbers = {office: UsedNumbers() for office in self._laws}
        self.latest_day = LAST_DAY.toordinal()
        """No entry counts as dated later (`calendar.latest_day`). Set for each block by whoever knows its time."""
        self._taken: DigestSet | set[Digest] = DigestSet() if memory is None else set()
        self._awaiting: dict[OfficeId, dict[RightId, None]] = {office: {} for office in self._laws}
        self._suspended: tuple[OfficeId, ...] = ()

    @property
    def root(self) -> Digest:
        """Digest of the state; equal roots mean equal histories."""
        return self._root

    @property
    def today(self) -> date:
        """The largest legal date seen on the ledger; the calendar's first day while it is empty."""
        return self._today

    def apply(self, height: Height, batch: Batch) -> Sequence[Receipt]:
        """Execute the entries in order; one receipt each."""
        return [self.execute(height, index, entry) for index, entry in enumerate(batch.entries)]

    def view(self, right: RightId, on: date) -> RightView | None:
        """What this copy says of the right on that legal date, or None when it does not know the right.

        A date before `today` is read as `today`: the registers show what is and what the calendar will bring.
        """
        held = self._rights.get(right)
        return None if held is None else view_of(held, max(on, self._today), self._laws)

    def rights(self) -> tuple[RightId, ...]:
        """All rights in order of entry."""
        return tuple(self._rights)

    def effects(self, office: OfficeId, on: date) -> tuple[EffectView, ...]:
        """What every dealing on record, refused ones too, does at this office under its own law, by this copy.

        In the order of the ledger; a date before `today` is read as `today`.
        """
        return effects_at(office, tuple(self._acts), self._rights, self._profiles[office], max(on, self._today))

    @property
    def confidential_entries(self) -> Mapping[tuple[OfficeId, str], EntryAt]:
        """Where entries with confidential contents stand, refused ones too, by office and reference."""
        return self._confidential_entries

    def life(self, right: RightId, office: OfficeId, on: date) -> LifeView | None:
        """The states of a right in this office's register up to a legal date; None where it has no part there."""
        held = self._rights.get(right)
        return None if held is None else life_at(office, held, self._profiles[office], max(on, self._today))

    def awaiting(self, office: OfficeId) -> tuple[RightId, ...]:
        """The rights that this office was designated for and has not answered, in order of designation."""
        return tuple(self._awaiting.get(office, ()))

    def answer_by_law(self, office: OfficeId, right: RightId) -> Answer:
        """What the office's own law makes it answer to a designation; without one, a refusal that says so."""
        held = self._rights.get(right)
        asked = held.designation(office) if held is not None else None
        reason = "not-designated" if held is None or asked is None else obstacle(self._laws[office], held, asked)
        return Answer(right, accept=not reason, reason=reason)

    # ---- what the rules may ask (ruling.Ledger) -------------------------------------------------

    def right(self, name: RightId) -> Right | None:
        """The right of this name, or None."""
        return self._rights.get(name)

    def number_is_free(self, office: OfficeId, kind: Kind, number: str) -> bool:
        """True when the office has never given this number to a right of the kind."""
        return digest_of((office, kind.value, number)) not in self._taken

    def execute(self, height: Height, index: int, entry: SignedTransaction) -> Receipt:
        """One entry: looked up where this very execution was done before, judged and written otherwise."""
        if self._memory is None or entry.digest in self.executed:
            return self._judge_and_write(height, index, read(entry))[0]
        key = (self._root, height, index, entry.digest, self.latest_day)
        known = self._memory.get(key)
        if known is not None:
            return self._apply_cached(known, height, index)
        parsed = read(entry)
        receipt, written = self._judge_and_write(height, index, parsed)
        self._memory[key] = CachedExecution(parsed, receipt, written, self._today, self._root)
        return receipt

    # ---- other entries of the same ledger --------------------------------------------------------

    def use_number(self, entry: Digest, office: OfficeId, number: int) -> str:
        """Take in an entry that is about something else: `repeated`, the code for which it is refused, or nothing."""
        if entry in self.executed:
            return "repeated"
        self.executed.add(entry)
        return self._refusal_of_number(office, number)

    def reject_signature(self, height: Height, index: int, entry: SignedTransaction, reason: str) -> Receipt:
        """Refuse an entry that is not signed as it must be. It was nobody's, so its number stays free."""
        parsed = read(entry)
        status = self._status(parsed)
        if parsed.entry in self.executed:
            return self._receipt(parsed, "repeated", "", status)
        self.executed.add(parsed.entry)
        receipt = self._receipt(parsed, "refused", reason, status)
        self._update_root(EntryAt(height, index, parsed.entry, parsed.signer), receipt, ())
        return receipt

    def mix_into_root(self, root: Digest, suspended: tuple[OfficeId, ...]) -> None:
        """Something else came to the state of this root; `suspended` are the offices whose entries are refused now."""
        self._root = digest_of((self._root, root))
        self._suspended = suspended

    # ---- execution ------------------------------------------------------------------------------

    def _apply_cached(self, known: CachedExecution, height: Height, index: int) -> Receipt:
        """What was found out on an equal state holds on this one."""
        parsed = known.parsed
        self.executed.add(parsed.entry)
        if parsed.signer in self._laws:
            self._numbers[parsed.signer].use(parsed.number)
        self._write(known.written, parsed)
        self._today = known.today
        self._root = known.root
        self._index_act(parsed, known.receipt, height, index)
        return known.receipt

    def _judge_and_write(self, height: Height, index: int, parsed: ParsedEntry) -> tuple[Receipt, Sequence[Right]]:
        """The receipt, and the rights that were written."""
        if parsed.entry in self.executed:
            return self._receipt(parsed, "repeated", "", self._status(parsed)), ()
        self.executed.add(parsed.entry)
        at = EntryAt(height, index, parsed.entry, parsed.signer)
        refusal = self._refusal_of_envelope(parsed)
        before = self._status(parsed)
        ruling = Refused(refusal) if refusal or parsed.action is None else self._judged(parsed.action, at)
        written: Sequence[Right] = ()
        if isinstance(ruling, Refused):
            receipt = self._receipt(parsed, "refused", ruling.reason, before)
        else:
            written = (ruling.right,) if ruling.divided is None else (ruling.right, ruling.divided)
            self._write(written, parsed)
            receipt = self._receipt(parsed, ruling.outcome, "", before, written)
        self._update_root(at, receipt, written)
        self._index_act(parsed, receipt, height, index)
        return receipt, written

    def _refusal_of_envelope(self, parsed: ParsedEntry) -> str:
        """The reason code for which the entry is not judged at all, else empty; from here on its number is used."""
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
        self._today = max(self._today, self._dated(parsed))
        return "" if parsed.action is not None else "unreadable"

    def _dated(self, parsed: ParsedEntry) -> date:
        """The entry's date, but none that had not begun: one wrong year would end every term at every office."""
        return date.fromordinal(min(parsed.legal_date, self.latest_day))

    def _refusal_of_number(self, office: OfficeId, number: int) -> str:
        if office not in self._laws:
            return "unknown-office"
        return "" if self._numbers[office].use(number) else "number-used"

    def _judged(self, action: Action, at: EntryAt) -> Ruling:
        return judge(action, Case(at.office, self._laws[at.office], self._laws, self, self._today, at))

    def _write(self, written: Sequence[Right], parsed: ParsedEntry) -> None:
        """Put the rights into the state; this is its only writer."""
        for right in written:
            before = self._rights.get(right.id)
            self._rights[right.id] = right
            if right.awaiting or (before is not None and before.awaiting):
                self._index_designations(right)
        action = parsed.action
        if written and isinstance(action, Register) and action.number:
            self._taken.add(digest_of((parsed.signer, written[0].kind.value, action.number)))

    def _index_act(self, parsed: ParsedEntry, receipt: Receipt, height: Height, index: int) -> None:
        """Keep dealings for those who ask what they do in law, and letters. They rule nothing."""
        if parsed.is_confidential:
            at = EntryAt(height, index, parsed.entry, parsed.signer)
            self._confidential_entries.setdefault((parsed.signer, parsed.reference), at)
        if isinstance(parsed.action, RECORDED) and is_ordinal(parsed.legal_date):
            self._acts.append(
                Act(
                    parsed.reference, parsed.signer, parsed.entry, parsed.action, self._dated(parsed), self._today,
                    receipt.reason,
                )
            )  # fmt: skip

    def _index_designations(self, right: Right) -> None:
        """Keep the offices' lists of unanswered designations in step with the right."""
        asked = {designation.office for designation in right.awaiting}
        for office, names in self._awaiting.items():
            if office in asked:
                names.setdefault(right.id)
            else:
                names.pop(right.id, None)

    def _status(self, parsed: ParsedEntry) -> str:
        """The right's state in the signer's register now; empty where it has none."""
        right = self._rights.get(parsed.right)
        part = right.part(parsed.signer, self._today) if right is not None else None
        return part.state.value if part is not None else ""

    def _receipt(
        self, parsed: ParsedEntry, outcome: Outcome, reason: str, before: str, written: Sequence[Right] = ()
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
            status_after=self._status(parsed) if written else before,
            owners=right.title.owners() if right is not None else (),
            changed=(parsed.signer,) if written else (),
            divided=written[1].id if len(written) > 1 else "",
        )

    def _update_root(self, at: EntryAt, receipt: Receipt, written: Sequence[Right]) -> None:
        """Take the entry and all that it wrote into the root."""
        self._root = digest_of(
            (
                self._root,
                at.height,
                at.index,
                at.entry,
                receipt.outcome,
                receipt.reason,
                self._today.toordinal(),
                tuple(plain(right) for right in written),
            )
        )
