"""Selects the dealings that bear on a right: its own, its family's, and those that an office's law counts."""

from collections.abc import Iterable, Sequence

from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.rights.actions import OWNER_FIELD, Assign, Extend, Pledge, Record
from ipchain.rights.legal_effects.contract_requests import merge_requests
from ipchain.rights.legal_effects.corrected_dealings import CorrectedDealings, apply_corrections
from ipchain.rights.legal_effects.overtaken_sales import (
    drop_resolved_sales,
    list_claims_to_division,
    list_claims_to_sold_parts,
)
from ipchain.rights.legal_effects.recorded_dealings import adopt_shared_recordals
from ipchain.rights.legal_effects.shared_notice import add_publication_days, counts_entries_as_notice
from ipchain.rights.legal_effects.shared_recordal import accepts_shared_entries
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.dealing_keys import DealingKey
from ipchain.rights.records.family import list_family
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.replica.store import RegisterStore


class DealingQueries:
    """Reads the dealings in a store."""

    __slots__ = ("_store",)

    def __init__(self, store: RegisterStore) -> None:
        self._store = store

    def list_dealings(self, right: RightId) -> list[RecordedAct]:
        """List the dealings in a right since the edition 2027-01, including refused ones."""
        return [act for act in self.list_dealings_and_awards(right) if not act.is_award]

    def list_dealings_and_awards(self, right: RightId) -> list[RecordedAct]:
        """List the dealings in a right together with the upheld claims to its title."""
        return [self._store.acts[index] for index in self._store.act_indexes.get(right, ())]

    def list_family_dealings(self, name: RightId) -> list[RecordedAct]:
        """List the dealings and awards in the right as it was filed and in all its divisions, in ledger order."""
        return [self._store.acts[index] for index in self._store.list_family_indexes(name)]

    def select_family_dealings(self, name: RightId, keys: Sequence[DealingKey]) -> list[RecordedAct]:
        """List those of `list_family_dealings` that have any of the keys."""
        right = self._store.rights.get(name)
        family = list_family(right, self._store.rights.get) if right and keys else ()
        return self._store.select_acts((member.id for member in family), keys)

    def list_lineage_dealings(self, name: RightId) -> list[RecordedAct]:
        """List the dealings in a right, after those in its parent up to the one that split it off."""
        return self._list_inherited_dealings(name) + self.list_dealings(name)

    def list_request_dealings(self, name: RightId, request: tuple[OfficeId, str]) -> list[RecordedAct]:
        """List those of `list_lineage_dealings` that have this register and reference."""
        inherited = [act for act in self._list_inherited_dealings(name) if (act.register, act.reference) == request]
        return inherited + [act for act in self._store.select_acts([name], [("request", request)]) if not act.is_award]

    def _list_inherited_dealings(self, name: RightId) -> list[RecordedAct]:
        parent = self._store.rights[name].divided_from
        inherited = self.list_lineage_dealings(parent) if parent in self._store.rights and parent < name else []
        split = next((index for index, act in enumerate(inherited, 1) if act.divided_right == name), 0)
        return inherited[:split]

    def list_related_pledges(self, right: Right, ranked_acts: Sequence[RecordedAct]) -> list[RecordedAct]:
        """List the requests about a right's pledges that are in other divisions, or that a correction has set aside.

        Their days and notices rank the pledges too. `ranked_acts` are those of `list_dealings_to_rank`.
        """
        if not right.items.interests or not self._store.law.has(clauses.RESOLVED_SCOPE):
            return []
        pledges = (act for act in self.list_lineage_dealings(right.id) if isinstance(act.action, Pledge))
        contracts = {act.contract_key for act in pledges}
        ranked_entries = {act.entry for act in ranked_acts}
        acts = (act for act in self.list_family_dealings(right.id) if act.contract_key in contracts)
        return [act for act in acts if act.action.right != right.id or act.entry not in ranked_entries]

    def correct_dealings(self, name: RightId) -> CorrectedDealings:
        """Return the right's dealings as they stand after the corrections of its owners."""
        right = self._store.rights[name]
        if all(correction.field != OWNER_FIELD for correction in right.corrections):
            return CorrectedDealings(self.list_dealings(name), {}, [])
        return apply_corrections(right, self.list_lineage_dealings(name))

    def list_dealings_to_rank(self, right: Right, corrected: CorrectedDealings) -> list[RecordedAct]:
        """List the dealings that bear on a right's title, without those that a correction has set aside."""
        acts = self._list_chain_of_dealings(right)
        if not corrected.corrections:
            return acts
        standing_acts = {(act.entry, act.register): act for act in corrected.acts}
        return [
            standing_acts.get((act.entry, act.register), act)
            for act in acts
            if (act.entry, act.register) in standing_acts or isinstance(act.action, Record) or act.is_award
        ]

    def apply_shared_recordals(
        self, acts: Sequence[RecordedAct], right: Right, profile: LegalProfile
    ) -> Sequence[RecordedAct]:
        """Return a right's dealings as this office's law sees them."""
        is_divided = bool(right.divided_from) or f"{right.id}/2" in self._store.rights
        family_acts = self.list_family_dealings(right.id) if is_divided and profile.has(clauses.RESOLVED_SCOPE) else []
        linked_entries = self.find_linked_entries((act.action.right for act in (*family_acts, *acts)), profile)
        acts = add_publication_days(acts, profile, linked_entries, family_acts)
        acts = merge_requests(acts, profile.office, family_acts)
        return adopt_shared_recordals(acts, right, profile, linked_entries)

    def find_linked_entries(self, names: Iterable[RightId], profile: LegalProfile) -> set[Digest]:
        """Find the dealings in these rights that were entered on a ledger of which this office is no member."""
        if not accepts_shared_entries(profile) and not counts_entries_as_notice(profile):
            return set()
        members = self._store.law.neighbours.members_by_ledger
        return {
            item.content.entry
            for name in self._store.shared_records.keys() & set(names)
            for item in self._store.shared_records[name].items.values()
            if item.item_type == "dealing" and profile.office not in members.get(item.writing_ledger, ())
        }

    def _list_chain_of_dealings(self, right: Right) -> list[RecordedAct]:
        """List a right's dealings. Those of a division begin with its parent's, as far as they bear on its title."""
        own_acts = self.list_dealings_and_awards(right.id)
        parent = self._store.rights.get(right.divided_from) if right.id.startswith(f"{right.divided_from}/") else None
        parent_acts = self._list_chain_of_dealings(parent) if parent else []
        division_index = next((i for i, act in enumerate(parent_acts) if act.divided_right == right.id), None)
        if division_index is None:
            return own_acts

        *earlier_acts, sale = parent_acts[: division_index + 1]
        acts = [
            act
            for act in earlier_acts
            if act.is_award or (isinstance(act.action, Assign | Extend | Record) and not act.refusal)
        ]
        acts.append(sale)
        # Other offices record an assignment or award of some goods on the right from which these were split off.
        if sale.is_award or (isinstance(sale.action, Assign) and not sale.action.territory):
            acts += (act for act in parent_acts[division_index:] if isinstance(act.action, Record))
        acts += own_acts
        later_acts = parent_acts[division_index + 1 :]
        if self._store.law.has(clauses.RESOLVED_SCOPE):
            later_acts = drop_resolved_sales(later_acts, sale, (sale, *own_acts))
            acts += list_claims_to_sold_parts(right, sale, later_acts)
        if self._store.law.has(clauses.CLAIM_TO_DIVISION):
            acts += list_claims_to_division(right, sale, later_acts)
        return acts
