"""Presents a bulk import as one entry for each right that the scenario names, so that its history starts there."""

from datetime import date

from msgspec.structs import replace

from ipchain.analysis.checkers.entries import list_imported_holdings
from ipchain.foundation.trace import EntryExecuted
from ipchain.ledger.transaction import decode_transaction
from ipchain.rights.actions import Holding
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.importing import build_imported_part
from ipchain.rights.records.parts import advance_part
from ipchain.scenario.model import Scenario


class ImportedRights:
    """Splits import entries by right. `holdings` has the named rights seen so far, by right and office."""

    def __init__(self, scenario: Scenario) -> None:
        self._named_rights = {right for holdings in scenario.holdings for right in holdings.named}
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._holdings_by_entry: dict[str, list[Holding]] = {}
        self.holdings: dict[tuple[str, str], Holding] = {}

    def split_entry(self, event: EntryExecuted) -> list[EntryExecuted]:
        """Return one entry for each named right in this import; empty unless the import became final."""
        if not self._named_rights or event.outcome != "committed":
            return []
        if event.entry not in self._holdings_by_entry:
            self._holdings_by_entry[event.entry] = [
                holding for holding in list_imported_holdings(event) if holding.right in self._named_rights
            ]
        return [self._build_entry(event, holding) for holding in self._holdings_by_entry[event.entry]]

    def _build_entry(self, event: EntryExecuted, holding: Holding) -> EntryExecuted:
        """Copy the import's event for one right, with that right's state and owners on the day of the import."""
        self.holdings[holding.right, event.signer] = holding
        day = date.fromordinal(decode_transaction(event.body).legal_date)
        law = build_office_law(self._profiles[event.signer]).kinds.get(Kind(holding.kind))
        state = (
            advance_part(build_imported_part(holding, event.signer, law, day), day).state.value
            if law
            else holding.state
        )
        owners = tuple((owner, 1, len(holding.owners)) for owner in holding.owners)
        return replace(event, right=holding.right, kind=holding.kind, status_after=state, owners=owners)
