"""Finds the designations that an office has to answer, and the answer that its law requires."""

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Answer
from ipchain.rights.office_law import clauses
from ipchain.rights.prosecution.filing import find_conflicting_classes, obstacle
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Refused
from ipchain.rights.replica.rule_queries import RuleQueries
from ipchain.rights.replica.store import RegisterStore


class DesignationQueries:
    """Reads the pending designations in a store."""

    __slots__ = ("_store",)

    def __init__(self, store: RegisterStore) -> None:
        self._store = store

    def list_unanswered_designations(self, office: OfficeId) -> tuple[RightId, ...]:
        """List the rights whose designation this office has not answered, in order of designation."""
        names = (name for name in self._store.awaiting if self.owes_answer(office, name))
        return tuple(sorted(names, key=lambda name: self._store.awaiting[name][office]))

    def owes_answer(self, office: OfficeId, right: RightId) -> bool:
        """Return whether this office, on this ledger, owes an answer to a designation of the right."""
        return office in self._store.awaiting.get(right, ()) and office in self._store.law.laws

    def build_required_answer(self, office: OfficeId, right: RightId) -> Answer:
        """Build the answer to a designation that the office's law requires."""
        stored_right = self._store.rights.get(right)
        if stored_right is None:
            return Answer(right, accept=False, reason="not-designated")
        return self.build_answer(office, stored_right)

    def build_answer(self, office: OfficeId, right: Right) -> Answer:
        """Build the answer that the office's law requires, for a right that need not be stored yet."""
        designation = right.find_designation(office)
        refusal = (
            Refused("not-designated")
            if designation is None
            else obstacle(self._store.law.laws[office], right, designation)
        )
        if right.is_tacitly_protected(office, self._store.today):
            return Answer(right.id, accept=True, reason="")

        queries = RuleQueries(self._store, self._store.today)
        reason = refusal.reason if refusal else ""
        needs_examination = designation is not None and not reason and not designation.inherits
        if needs_examination and queries.has_earlier_mark(right, office):
            refuses_partially = self._store.law.laws[office].has(clauses.PARTIAL_REFUSAL)
            if not refuses_partially or find_conflicting_classes(right, office, queries) == right.nice_classes:
                reason = "earlier-mark"
        return Answer(right.id, accept=not reason, reason=reason)
