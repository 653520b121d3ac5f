"""An import as if it were one entry for each right that the scenario names, so that their stories begin with it."""

from datetime import date

from msgspec.structs import replace

from ipchain.checkers.entries import imported_by
from ipchain.ledger.transaction import transaction_of
from ipchain.rights.actions import Holding
from ipchain.rights.importing import part_of
from ipchain.rights.law import office_law
from ipchain.rights.legal_profile import Kind
from ipchain.rights.parts import as_of
from ipchain.scenario.model import Scenario
from ipchain.trace import EntryExecuted


class ImportedRights:
    """`holdings` has the named rights that were seen so far, by right and office."""

    def __init__(self, scenario: Scenario) -> None:
        self._named = {right for one in scenario.holdings for right in one.named}
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._by_entry: dict[str, list[Holding]] = {}
        self.holdings: dict[tuple[str, str], Holding] = {}

    def entries(self, event: EntryExecuted) -> list[EntryExecuted]:
        """One for each named right that this import brought."""
        if not self._named or event.outcome != "final":
            return []
        if event.entry not in self._by_entry:
            self._by_entry[event.entry] = [one for one in imported_by(event) if one.right in self._named]
        return [self._entry(event, holding) for holding in self._by_entry[event.entry]]

    def _entry(self, event: EntryExecuted, holding: Holding) -> EntryExecuted:
        self.holdings[holding.right, event.signer] = holding
        day = date.fromordinal(transaction_of(event.body).legal_date)
        law = office_law(self._profiles[event.signer]).kinds.get(Kind(holding.kind))
        state = as_of(part_of(holding, event.signer, law, day), day).state.value if law else holding.state
        owners = tuple((owner, 1, len(holding.owners)) for owner in holding.owners)
        return replace(event, right=holding.right, kind=holding.kind, status_after=state, owners=owners)
