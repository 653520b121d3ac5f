"""Merges the legal state of several ledgers into one view of each right.

Each office's part of a right comes from that office's own ledger, and the title from the ledger that holds it.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from itertools import chain

from msgspec.structs import replace

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import EntryExecuted, ItemsShown, LifeShown
from ipchain.rights.legal_effects.notice import Notice
from ipchain.rights.maintenance.accounts import DutyAccount
from ipchain.rights.records.receipt import Receipt
from ipchain.rights.records.right import Right
from ipchain.rights.view import OwnerCorrectionView
from ipchain.simulator.facts.run_law import LegalState, RightChange

_PER_REGISTER_FIELDS = (
    "classes",
    "owners_in_law",
    "challenges",
    "interests",
    "uses",
    "rival_deals",
    "missing_for_owners",
)
"""The fields of `ItemsShown` whose rows each begin with the office that they belong to."""

_TITLE_ORDER = ("here", "moving", "elsewhere")


class MergedLegalState:
    """The counterpart of `LegalState` for several ledgers. `execution_times` has each entry's time, by digest."""

    def __init__(self, ledgers: Sequence[LegalState], execution_times: Mapping[str, Micros]) -> None:
        self._ledgers = ledgers
        self._execution_times = execution_times
        self.is_known = all(ledger.is_known for ledger in ledgers)
        self.deposits = {key: deposit for ledger in ledgers for key, deposit in ledger.deposits.items()}
        self.day: date = max(ledger.day for ledger in ledgers)

        self.receipts: dict[str, list[tuple[EntryExecuted, Receipt]]] = {}
        for ledger in ledgers:
            for name, receipts in ledger.receipts.items():
                self.receipts.setdefault(name, []).extend(receipts)
        for receipts in self.receipts.values():
            receipts.sort(key=lambda pair: execution_times.get(pair[0].entry, 0))

        right_ids = dict.fromkeys(right_id for ledger in ledgers for right_id in ledger.rights)
        self.rights = {right_id: self._merge_right(right_id) for right_id in right_ids}
        self.changes: dict[str, list[RightChange]] = {}
        for right_id in right_ids:
            changes = chain.from_iterable(ledger.changes.get(right_id, ()) for ledger in ledgers)
            self.changes[right_id] = sorted(changes, key=lambda change: execution_times.get(change.entry.entry, 0))

    def _find_ledgers_with(self, right: str) -> list[LegalState]:
        """Find the ledgers that have this right, beginning with the one that holds its title."""
        ledgers = (ledger for ledger in self._ledgers if right in ledger.rights)
        return sorted(ledgers, key=lambda ledger: _TITLE_ORDER.index(ledger.rights[right].title_place))

    def _merge_right(self, right_id: str) -> Right:
        """Take the right from the ledger with its title, and add the parts of the other ledgers' own offices."""
        title_ledger, *other_ledgers = self._find_ledgers_with(right_id)
        right = title_ledger.rights[right_id]
        for ledger in other_ledgers:
            for part in ledger.rights[right_id].parts:
                if part.office not in ledger.offices:
                    continue
                is_on_title_ledger = part.office in title_ledger.offices and right.find_part(part.office, self.day)
                if not is_on_title_ledger:
                    right = right.with_part(part)
        return right

    def list_family_changes(self, right: str) -> list[RightChange]:
        """List the changes of a right and of all that was split off it, on any ledger, in order of time."""
        changes = chain.from_iterable(ledger.list_family_changes(right) for ledger in self._ledgers)
        return sorted(changes, key=lambda change: self._execution_times.get(change.entry.entry, 0))

    def list_dependants(self, right: str) -> Sequence[str]:
        """List the other rights whose designations rest on a basic mark that this right holds, on any ledger."""
        return list(dict.fromkeys(dependant for ledger in self._ledgers for dependant in ledger.list_dependants(right)))

    def list_life_cycles(self, right: str) -> list[LifeShown]:
        """List the life cycle of a right in each register that has it. The ledger with the title takes precedence."""
        ledgers = reversed(self._find_ledgers_with(right))
        lives_by_office = {life.office: life for ledger in ledgers for life in ledger.list_life_cycles(right)}
        return [lives_by_office[office] for office in sorted(lives_by_office)]

    def find_curing_assignment(self, right: str, office: OfficeId) -> str:
        """Find the assignment that may have saved the priority that the right lost at this office. Empty if none."""
        references = (ledger.find_curing_assignment(right, office) for ledger in self._find_ledgers_with(right))
        return next(filter(None, references), "")

    def find_registered_items(self, right: str) -> ItemsShown | None:
        """Return the items registered on a right, such as challenges and interests; None under a law before 2027-01."""
        items_by_ledger = []
        for ledger in self._find_ledgers_with(right):
            items = ledger.find_registered_items(right)
            if items is not None:
                items_by_ledger.append((ledger.offices, items))
        if not items_by_ledger:
            return None

        merged_fields = {}
        for field in _PER_REGISTER_FIELDS:
            rows = (row for offices, items in items_by_ledger for row in getattr(items, field) if row[0] in offices)
            merged_fields[field] = tuple(dict.fromkeys(rows))
        missing_facts = tuple(dict.fromkeys(fact for _, items in items_by_ledger for fact in items.missing_facts))

        _, first_items = items_by_ledger[0]
        return replace(first_items, missing_facts=missing_facts, **merged_fields)

    def list_notices(self, right: str, references: Collection[str]) -> list[Notice]:
        """List the notice between these dealings in a right and their rivals, in each register that has it."""
        return [notice for ledger in self._ledgers for notice in ledger.list_notices(right, references)]

    def list_owner_corrections(self, right: str) -> Sequence[OwnerCorrectionView]:
        """List the corrections of a right's owners, as the ledger with its title has them."""
        ledgers = self._find_ledgers_with(right)
        return ledgers[0].list_owner_corrections(right) if ledgers else ()

    def find_account_right(self, right: str, office: str = "") -> Right:
        """Find the right as the accounts of this office read it."""
        ledgers = (ledger for ledger in self._find_ledgers_with(right) if office in ledger.offices)
        return next((ledger.find_account_right(right) for ledger in ledgers), self.rights[right])

    def list_accounts(self, right: str) -> list[DutyAccount]:
        """List what is due on a right in each register. The ledger with the title takes precedence."""
        accounts = {
            (account.office, account.duty, account.reference): account
            for ledger in reversed(self._find_ledgers_with(right))
            for account in ledger.list_accounts(right)
        }
        return list(accounts.values())

    def list_licensees(self, right: str) -> tuple[str, ...]:
        """List the parties with a licence in force on any ledger."""
        parties = (party for ledger in self._find_ledgers_with(right) for party in ledger.list_licensees(right))
        return tuple(dict.fromkeys(parties))
