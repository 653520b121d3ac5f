"""Judges what other ledgers send about shared rights, and protects the items that only they may write."""

from collections.abc import Sequence

from msgspec.structs import asdict, replace

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import RightId
from ipchain.rights.linked_ledgers.record_items import FILING, TITLE, RecordItem, is_valid_item, list_deposits_in
from ipchain.rights.office_law import clauses
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.ruling import AcceptedWithoutRight, Entered, Refused, Ruling
from ipchain.rights.replica.delta import Delta
from ipchain.rights.replica.draft import Draft
from ipchain.rights.replica.rule_queries import RuleQueries
from ipchain.rights.replica.store import RegisterStore
from ipchain.rights.view import EntryAt


class SharedRecords:
    """The rules for the records that a store shares with other ledgers."""

    __slots__ = ("_store",)

    def __init__(self, store: RegisterStore) -> None:
        self._store = store

    def begin_sharing(self, link: str, names: Sequence[RightId]) -> None:
        """Start publishing records over a link, and create them for these rights, which crossed it as dossiers."""
        store = self._store
        law = replace(store.law, neighbours=store.law.neighbours.with_publishing_link(link))
        root = digest_of((store.root, digest_of(("sharing", link, tuple(names)))))
        draft = Draft(store, Delta(root=root, law=law))
        for name in names:
            if draft.find_record(name) is None:
                draft.share_right(name)

        unshared_deposits = [deposit for deposit in store.deposits.values() if not draft.find_record(deposit.record)]
        for deposit in unshared_deposits:
            draft.share_deposit(deposit, deposit.reference)
        store.apply(draft.finish())

    def check_items(self, name: RightId, items: Sequence[RecordItem]) -> str:
        """Check items that another ledger sent for the right of this name. Return a reason code, or "" if valid."""
        record = self._store.shared_records.get(name)
        items_by_key = {item.key: item for item in items}
        if name not in self._store.rights:
            # A deposit without a right has a record of its own.
            if items and all(is_valid_item(item, name, None, self._store.law.all_laws) for item in items):
                return ""
            if record is not None or FILING not in items_by_key or TITLE not in items_by_key:
                return "unknown-right"
        elif record is None:
            return "right-exists"

        filing = items_by_key[FILING].content if FILING in items_by_key or record is None else record.value(FILING)
        if filing is None or not all(
            is_valid_item(item, name, filing.kind, self._store.law.all_laws) for item in items
        ):
            return "unreadable"

        if record is not None and filing != record.value(FILING):
            known_filing = record.value(FILING)
            # A dossier carried only a part of the filing, so two records of the same filing may differ.
            is_same_filing = self._store.law.neighbours.after_upgrade is not None and filing.entry == known_filing.entry
            with_known_priority = replace(filing, priority_of=known_filing.priority_of, basis=known_filing.basis)
            is_restored_priority = with_known_priority == known_filing and self._store.law.has(
                clauses.RESTORATION_OF_PRIORITY
            )
            if not is_same_filing and not is_restored_priority:
                return "right-exists"

        # A part is named by its office, which must be a member of the ledger that wrote the part.
        members = self._store.law.neighbours.members_by_ledger
        are_parts_authorised = all(
            item.key[2] in members.get(item.writing_ledger, ()) for item in items if item.item_type == "part"
        )
        return "" if are_parts_authorised else "unreadable"

    def merge_foreign_items(self, name: RightId, items: Sequence[RecordItem], position: EntryAt) -> None:
        """Merge valid items from other ledgers into a right's record. The entry at `position` delivered them."""
        draft = Draft(self._store, Delta(root=digest_of((self._store.root, digest_of((name, tuple(items)))))))
        draft.delta.deposits = tuple(
            deposit for deposit in list_deposits_in(name, items) if deposit.key not in self._store.confidential_entries
        )
        if name in self._store.rights or any(item.key == FILING for item in items):
            self._merge_right(draft, name, items, position)
        else:  # a deposit without a right
            draft.edit_record(name).store_items(items)
        self._store.apply(draft.finish())

    def _merge_right(self, draft: Draft, name: RightId, items: Sequence[RecordItem], position: EntryAt) -> None:
        previous_right = self._store.rights.get(name)
        record = draft.edit_record(name)
        new_dealings = [item for item in items if item.item_type == "dealing" and item.key not in record.items]
        right = record.merge(name, items, previous_right, self._store.law.regions)
        basic_right = self._store.rights.get(right.international.basic_right_id) if right.international else None
        if basic_right is not None:
            right = draft.follow_basic_mark(basic_right, right)
        if any(item.item_type != "dealing" for item in items):
            right = right.with_history_entry(position)
        draft.put_rights((right,), None)

        new_dealings.sort(key=lambda item: item.key)
        draft.delta.dealings = tuple(RecordedAct(**asdict(item.content)) for item in new_dealings)

    def refuse_foreign_changes(
        self, ruling: Ruling | AcceptedWithoutRight, queries: RuleQueries
    ) -> Ruling | AcceptedWithoutRight:
        """Turn a ruling into a refusal if it changes an item that only another ledger may write.

        Only the ledger that has the title may divide a right.
        """
        if isinstance(ruling, Refused):
            return ruling
        if ruling.deposit is not None:
            key = ruling.deposit.key
            if key in self._store.deposits and key not in self._store.confidential_entries:
                return Refused("title-elsewhere")
        if not isinstance(ruling, Entered) or not ruling.right.is_shared:
            return ruling
        for released_right in ruling.released_rights:
            release = self.refuse_foreign_changes(Entered(released_right), queries)
            if isinstance(release, Refused):
                return release
        previous_right = queries.right(ruling.right.id)
        if previous_right is None or previous_right.id not in self._store.shared_records:
            return ruling

        record = self._store.shared_records[previous_right.id]
        may_change = record.may_change(previous_right, ruling.right)
        if may_change and (ruling.divided_right is None or record.may_write(TITLE, previous_right)):
            return ruling
        return Refused("title-in-transit" if previous_right.title_place == "moving" else "title-elsewhere")
