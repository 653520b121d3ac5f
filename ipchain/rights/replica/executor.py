"""Executes entries: checks the envelope, has the entry judged, extends the state root, and applies the delta.

The state root is a running SHA-256 over (previous root, height, index, entry, outcome, reason, legal date, rights
written). Repeated entries and empty blocks leave it unchanged. Changes caused by dates alone, such as expiry, are
computed when read.
"""

from collections.abc import Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, Height, OfficeId, RightId
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.maintenance.duties import update_lapse_dates
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.records.entry_reader import ParsedEntry, parse_entry
from ipchain.rights.records.growing_lists import ListEncodingCache
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.right import Right, to_plain_values
from ipchain.rights.records.ruling import AcceptedWithoutRight, Entered, Ruling
from ipchain.rights.replica.delta import Delta, Execution
from ipchain.rights.replica.draft import Draft
from ipchain.rights.replica.indexing import index_entry, note_refused_deposit
from ipchain.rights.replica.judging import Judgement, cap_date, judge_entry
from ipchain.rights.replica.receipts import build_receipt, enter_ruling, find_status
from ipchain.rights.replica.rule_queries import RuleQueries
from ipchain.rights.replica.shared_records import SharedRecords
from ipchain.rights.replica.store import RegisterStore
from ipchain.rights.view import EntryAt


class Executor:
    """Computes the delta of each entry, and hands it to the store. `max_legal_date` caps the dates of entries."""

    __slots__ = ("_list_encoder", "_shared_records", "_store")

    def __init__(self, store: RegisterStore) -> None:
        self._store = store
        self._shared_records = SharedRecords(store)
        self._list_encoder = ListEncodingCache()

    def execute_block(self, height: Height, batch: Batch, first: int, max_legal_date: int) -> Sequence[Receipt]:
        """Execute the batch's entries from the index `first` on, in order, and return a receipt for each."""
        return [
            self.execute(height, index, entry, max_legal_date).receipt
            for index, entry in enumerate(batch.entries[first:], first)
        ]

    def execute(self, height: Height, index: int, entry: SignedTransaction, max_legal_date: int) -> Execution:
        """Judge an entry and apply its delta."""
        execution = self.judge(height, index, entry, max_legal_date)
        self._store.apply(execution.delta)
        return execution

    def judge(self, height: Height, index: int, entry: SignedTransaction, max_legal_date: int) -> Execution:
        """Compute an entry's receipt and delta, without changing the store."""
        if entry.digest in self._store.executed_entries:
            return Execution(self.build_repeat_receipt(entry), Delta())

        parsed = parse_entry(entry)
        position = EntryAt(height, index, parsed.entry, parsed.signer)
        delta = Delta(entries=(parsed.entry,))
        refusal = self._open_envelope(delta, parsed, max_legal_date)
        judgement = self._reach_judgement(parsed, position, delta.today or self._store.today, refusal)

        draft = Draft(self._store, delta, judgement.queries.backdated_to)
        receipt, written_rights = enter_ruling(draft, judgement.parsed, judgement.office, judgement.ruling)
        self._extend_root(draft, position, receipt, written_rights)
        index_entry(draft, judgement, position, receipt, written_rights, max_legal_date)
        if draft.effective_on.toordinal() != parsed.legal_date:
            receipt = replace(receipt, effective_on=draft.effective_on)
        return Execution(receipt, draft.finish())

    def dry_run(self, parsed: ParsedEntry, position: EntryAt, today: date) -> Ruling | AcceptedWithoutRight:
        """Set the legal date and judge an entry, without writing any right. Its signer and number are not checked."""
        self._store.apply(Delta(today=today))
        refusal = "" if is_ordinal(parsed.legal_date) else "date-impossible"
        return judge_entry(self._store, parsed, position, today, refusal).ruling

    def build_repeat_receipt(self, entry: SignedTransaction) -> Receipt:
        """Build the receipt for an entry that was executed before."""
        parsed = parse_entry(entry)
        draft = Draft(self._store)
        return build_receipt(draft, parsed, "repeated", "", find_status(draft, parsed))

    # ---- entries for governance, keys and links -------------------------------------------------

    def use_number(self, entry: Digest, office: OfficeId, number: int) -> str:
        """Use up the number of a governance or key entry. Return "repeated", a reason code, or "" on success."""
        if entry in self._store.executed_entries:
            return "repeated"
        delta = Delta(entries=(entry,))
        refusal = self._consume_number(delta, office, number)
        self._store.apply(delta)
        return refusal

    def mix_into_root(self, root: Digest, suspended: tuple[OfficeId, ...] | None = None) -> None:
        """Mix the digest of other state into the root. `suspended` are the offices whose entries are refused now."""
        self._store.apply(Delta(root=digest_of((self._store.root, root)), suspended=suspended))

    def reject_signature(self, height: Height, index: int, entry: SignedTransaction, reason: str) -> Receipt:
        """Refuse an entry for its key or reference. Its number stays free: the office may not have sent it."""
        if entry.digest in self._store.executed_entries:
            return self.build_repeat_receipt(entry)

        parsed = parse_entry(entry)
        draft = Draft(self._store, Delta(entries=(parsed.entry,)))
        receipt = build_receipt(draft, parsed, "refused", reason, find_status(draft, parsed))
        note_refused_deposit(draft.delta, parsed, receipt)
        self._extend_root(draft, EntryAt(height, index, parsed.entry, parsed.signer), receipt, ())
        self._store.apply(draft.finish())
        return receipt

    def execute_date_entry(self, height: Height, index: int, entry: SignedTransaction, max_legal_date: int) -> Receipt:
        """Execute an entry that only advances the legal date and has no number. An older edition cannot read it."""
        store = self._store
        parsed = parse_entry(entry)
        is_readable = store.law.has(clauses.LEDGER_DAY) and is_ordinal(parsed.legal_date)
        if not is_readable or entry.digest in store.executed_entries or store.check_office(parsed.signer):
            return self.execute(height, index, entry, max_legal_date).receipt

        store.apply(Delta(today=max(store.today, cap_date(parsed, max_legal_date)), entries=(entry.digest,)))
        position = EntryAt(height, index, entry.digest, parsed.signer)
        return self.close_entry(position, entry, parsed.right, parsed.signer, None)

    def open_entry(self, entry: SignedTransaction, max_legal_date: int) -> str:
        """Begin a cross-ledger entry, which `close_entry` ends. Return "repeated", a reason code, or "" on success."""
        if entry.digest in self._store.executed_entries:
            return "repeated"
        delta = Delta(entries=(entry.digest,))
        refusal = self._open_envelope(delta, parse_entry(entry), max_legal_date)
        self._store.apply(delta)
        return refusal

    def close_entry(
        self,
        position: EntryAt,
        entry: SignedTransaction,
        right: RightId,
        office: OfficeId,
        ruling: Ruling | None,
        reference: str = "",
    ) -> Receipt:
        """Apply the ruling on an opened entry to this office's register, and return its receipt.

        Without a ruling, the entry is final and writes no right. `reference` is the name of the request on the ledger
        that sent it.
        """
        parsed = replace(parse_entry(entry), right=right)
        draft = Draft(self._store)
        if isinstance(ruling, Entered) and ruling.right.items.duties and office in draft.law.laws:
            case = RuleQueries(self._store, draft.today).build_rule_context(office, position)
            ruling = replace(ruling, right=update_lapse_dates(ruling.right, case))

        written_rights: Sequence[Right] = ()
        if ruling is None:
            receipt = build_receipt(draft, parsed, "committed", "", find_status(draft, parsed))
        else:
            receipt, written_rights = enter_ruling(draft, parsed, office, ruling, reference)
        self._extend_root(draft, position, receipt, written_rights)
        self._store.apply(draft.finish())
        return receipt

    # ---- the steps of an execution --------------------------------------------------------------

    def _open_envelope(self, delta: Delta, parsed: ParsedEntry, max_legal_date: int) -> str:
        """Check office, number and date, use up the number, advance `today`. Return a reason code, or "" if valid."""
        if not parsed.signer:
            return "unreadable"
        if refusal := self._consume_number(delta, parsed.signer, parsed.number):
            return refusal
        if parsed.signer in self._store.suspended:
            return "office-suspended"
        if not is_ordinal(parsed.legal_date):
            return "date-impossible"
        # Legal time is monotone: an office whose calendar is behind acts on the latest date of the ledger.
        delta.today = max(self._store.today, cap_date(parsed, max_legal_date))
        return ""

    def _consume_number(self, delta: Delta, office: OfficeId, number: int) -> str:
        """Mark an office's entry number as used. Return a reason code, or "" if the number was free."""
        if office not in self._store.law.laws:
            return "unknown-office"
        if number in self._store.entry_numbers.get(office, ()):
            return "number-used"
        delta.entry_number = (office, number)
        return ""

    def _reach_judgement(self, parsed: ParsedEntry, position: EntryAt, today: date, refusal: str) -> Judgement:
        """Judge an entry as the action that it amounts to, and refuse what only another ledger may write."""
        judgement = judge_entry(self._store, parsed, position, today, refusal)
        ruling = judgement.ruling
        judged_as = None if isinstance(ruling, AcceptedWithoutRight) else ruling.judged_as
        if judged_as is not None:
            parsed = replace(judgement.parsed, action=judged_as.action, right=judged_as.action.right)
            judgement = replace(judgement, parsed=parsed, judged_as=judged_as)
        if self._store.shared_records:
            return replace(judgement, ruling=self._shared_records.refuse_foreign_changes(ruling, judgement.queries))
        return judgement

    def _extend_root(self, draft: Draft, position: EntryAt, receipt: Receipt, written_rights: Sequence[Right]) -> None:
        """Hash the entry and the rights that it wrote into the root."""
        draft.delta.root = digest_of(
            (
                self._store.root,
                position.height,
                position.index,
                position.entry,
                "final" if receipt.outcome == "committed" else receipt.outcome,  # as stored roots cover it
                receipt.reason,
                draft.today.toordinal(),
                [to_plain_values(right, self._list_encoder) for right in written_rights],
            )
        )
