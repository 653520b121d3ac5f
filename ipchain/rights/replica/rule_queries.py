"""The registers as the rules see them while they judge one entry (`ruling.RegisterQueries`)."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import OfficeId, RightId
from ipchain.identity.confidential import DepositKey
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.dealing_keys import DealingKey
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.licences import Regions
from ipchain.rights.records.neighbours import Neighbours
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recordal_index import RecordalIndex
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import RuleContext
from ipchain.rights.replica.dealing_queries import DealingQueries
from ipchain.rights.replica.store import RegisterStore
from ipchain.rights.view import EntryAt


class RuleQueries:
    """Reads the store as it was before an entry, on the legal date `today` that the entry has reached.

    `backdated_to` is the day from which the act counts, if that is before `today`.
    """

    __slots__ = ("_store", "backdated_to", "today")

    def __init__(self, store: RegisterStore, today: date, backdated_to: date | None = None) -> None:
        self._store = store
        self.today = today
        self.backdated_to = backdated_to

    @property
    def neighbours(self) -> Neighbours:
        """The other ledgers that this one is linked to."""
        return self._store.law.neighbours

    @property
    def deposits(self) -> Mapping[DepositKey, Deposited]:
        """The deposits of this ledger and those that others have reported."""
        return self._store.deposits

    @property
    def regions(self) -> Regions:
        """The member states of each regional office, on this ledger or another."""
        return self._store.law.regions

    def build_rule_context(self, office: OfficeId, position: EntryAt, reference: str = "") -> RuleContext:
        """Build the context in which the rules judge an entry for this office's register."""
        law = self._store.law
        courts: tuple[OfficeId, ...] = ()
        if law.courts:
            courts = tuple(court for court, bound_office in law.courts.items() if bound_office == office)
        day = self.backdated_to or self.today
        return RuleContext(office, law.laws[office], law.all_laws, self, day, position, courts, reference)

    def right(self, name: RightId) -> Right | None:
        """Return the right of this name, or None. A backdated act sees it without the later date-driven changes."""
        right = self._store.rights.get(name)
        if right is None or self.backdated_to is None:
            return right
        return right.before(self.backdated_to)

    def has_earlier_mark(self, right: Right, office: OfficeId) -> bool:
        """Return whether the office examines earlier marks and finds one that conflicts with this right."""
        return (
            self._store.law.laws[office].examines_earlier_marks
            and self._store.search_index.marks.find_earlier_mark(right, office, self.today) is not None
        )

    def list_identical_marks(self, right: Right, office: OfficeId) -> Iterable[Right]:
        """List the office's other live marks with the same words and a common class, if its law considers them."""
        return tuple(self._store.search_index.marks.find_identical_marks(right, office, self.today))

    def has_given_priority(self, name: RightId) -> bool:
        """Return whether a filing has taken its priority from this right."""
        return any(right.priority_of == name for right in self._store.rights.values())

    def is_known_elsewhere(self, name: RightId) -> bool:
        """Return whether a packet from another ledger has named this right."""
        return name in self._store.rights_known_elsewhere

    def is_number_free(self, office: OfficeId, kind: Kind, number: str) -> bool:
        """Return whether the office has never given this number to a right of the kind."""
        return digest_of((office, kind.value, number)) not in self._store.right_numbers

    def list_same_owner_filings(self, right: Right) -> Sequence[Right]:
        """List the rights, in any register, that have the same words and an owner in common with this one."""
        return self._store.search_index.list_same_owner_filings(right)

    def get_filed_parts(self, office: OfficeId, kind: Kind, number: str) -> tuple[RegisterPart, ...]:
        """Return the parts of a right filed at this office today. A day's filings without a number share one tuple."""
        return self._store.get_filed_parts(office, kind, number, self.backdated_to or self.today)

    def index_recordals(self, right: Right) -> RecordalIndex:
        """Index the recordals of this right, which need not be the stored one."""
        return self._store.recordal_indexes.index(right)

    def select_family_dealings(self, name: RightId, keys: Sequence[DealingKey]) -> list[RecordedAct]:
        """List those of `list_family_dealings` that have any of the keys."""
        return DealingQueries(self._store).select_family_dealings(name, keys)

    def list_lineage_dealings(self, name: RightId) -> list[RecordedAct]:
        """List the dealings in a right, after those in its parent up to the one that split it off."""
        return DealingQueries(self._store).list_lineage_dealings(name)

    def list_request_dealings(self, name: RightId, request: tuple[OfficeId, str]) -> list[RecordedAct]:
        """List those of `list_lineage_dealings` that have this register and reference."""
        return DealingQueries(self._store).list_request_dealings(name, request)

    def build_account_rights(self, name: RightId) -> dict[RightId, Right]:
        """Build the right's family with its refused licences, for royalties. Empty if the stored rights will do."""
        return self._store.build_account_rights(name)

    def list_family_dealings(self, name: RightId) -> list[RecordedAct]:
        """List the dealings and awards in the right as it was filed and in all its divisions, in ledger order."""
        return DealingQueries(self._store).list_family_dealings(name)

    def copy_with(self, rights: Mapping[RightId, Right], acts: Sequence[RecordedAct]) -> RuleQueries:
        """Return registers with one title that hold only these rights of one family, and these dealings. Read-only."""
        return RuleQueries(self._store.copy_with(rights, acts), self.today, self.backdated_to)
