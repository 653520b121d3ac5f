"""The input (`RuleContext`) and the result (`Ruling`) of the rules that judge an entry in a register."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Final, Literal, Protocol

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.actions import NO_IDENTITY, Action, ContractIdentity
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.shared_recordal import accepts_shared_entries
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.dealing_keys import DealingKey
from ipchain.rights.records.family import RightLookup
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.licence_index import IndexedField
from ipchain.rights.records.licences import Licence, Regions
from ipchain.rights.records.neighbours import Neighbours
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recordal_index import RecordalIndex
from ipchain.rights.records.recorded_act import RecordedAct, Transfer
from ipchain.rights.records.right import Right
from ipchain.rights.view import EntryAt

_NO_RIGHT: Final = RightId("")


class RegisterQueries(Protocol):
    """The queries that a rule may make on the registers."""

    @property
    def neighbours(self) -> Neighbours:
        """The other ledgers that this one is linked to."""
        ...

    @property
    def deposits(self) -> Mapping[tuple[OfficeId, str], Deposited]:
        """The deposits of this ledger and those that others have reported, by office and reference."""
        ...

    @property
    def regions(self) -> Regions:
        """The member states of each regional office, on this ledger or another."""
        ...

    @property
    def today(self) -> date:
        """The ledger's current legal date."""
        ...

    def right(self, name: RightId) -> Right | None:
        """Return the right with this id, or None."""
        ...

    def index_recordals(self, right: Right) -> RecordalIndex:
        """Index the recordals of this right, which need not be the stored one."""
        ...

    def list_request_dealings(self, name: RightId, request: tuple[OfficeId, str]) -> Sequence[RecordedAct]:
        """List those of `list_lineage_dealings` that have this register and reference."""
        ...

    def select_family_dealings(self, name: RightId, keys: Sequence[DealingKey]) -> Sequence[RecordedAct]:
        """List those of `list_family_dealings` that have any of the keys."""
        ...

    def list_lineage_dealings(self, name: RightId) -> Sequence[RecordedAct]:
        """List the dealings in a right, after those in its parent up to the one that split it off."""
        ...

    def build_account_rights(self, name: RightId) -> Mapping[RightId, Right]:
        """Build the right's family with its refused licences, for royalties. Empty if the stored rights will do."""
        ...

    def list_family_dealings(self, name: RightId) -> Sequence[RecordedAct]:
        """List the dealings and awards in the right as it was filed and in all its divisions, in ledger order."""
        ...

    def copy_with(self, rights: Mapping[RightId, Right], acts: Sequence[RecordedAct]) -> RegisterQueries:
        """Return registers with one title that hold only these rights of one family, and these dealings."""
        ...

    def has_earlier_mark(self, right: Right, office: OfficeId) -> bool:
        """Return whether the office examines earlier marks and finds one that conflicts with this right."""
        ...

    def list_identical_marks(self, right: Right, office: OfficeId) -> Iterable[Right]:
        """Find the other live marks in this register with the same words and a common class.

        There are none unless the office's law looks for them.
        """
        ...

    def list_same_owner_filings(self, right: Right) -> Sequence[Right]:
        """Find the rights of the same owners with the same words, in any register."""
        ...

    def has_given_priority(self, name: RightId) -> bool:
        """Return whether a later filing has taken its priority from this right."""
        ...

    def is_known_elsewhere(self, name: RightId) -> bool:
        """Return whether another ledger has reported a right with this id."""
        ...

    def is_number_free(self, office: OfficeId, kind: Kind, number: str) -> bool:
        """Return whether the office has never given this number to a right of this kind."""
        ...

    def get_filed_parts(self, office: OfficeId, kind: Kind, number: str) -> tuple[RegisterPart, ...]:
        """Build the parts that a right gets if it is filed at this office today."""
        ...


class SliceContext(Struct, frozen=True):
    """What the rules need to know of a whole request while they judge it on one of several divisions (`slices`).

    `stand_in` takes the place of a live part in this register, if the division has none. `territory` has the offices of
    a sale or licence in all divisions; it is empty if every slice is for this office. `parties` have an interest in any
    division, and so are no strangers. `local_rights` are the divisions that were in this register before the entry.
    """

    stand_in: RegisterPart | None
    territory: tuple[OfficeId, ...]
    parties: frozenset[PartyId]
    local_rights: frozenset[RightId]
    is_first: bool = True


class RuleContext(Struct, frozen=True):
    """The context of one entry: its office, the law, the registers, the legal date and its position in the ledger.

    `office` is the office whose register is concerned, and `courts` are its courts. `at.office` signed the entry, and
    `reference` is the signer's name for it. `laws` also covers the offices of other ledgers.
    `today` is the effective date of the act. If that is its date of receipt, it may precede that of an earlier entry.

    If each register has its own title, `kept_offices` are those whose title the entry changes. Then the entry has to
    pass the checks of other offices' registers only if it `looks_abroad`. `ledger` shows only this office's titles, and
    `find_stored` those of all.

    `named_right` is the right that the request names, whichever division it is judged on.
    """

    office: OfficeId
    law: OfficeLaw
    laws: Mapping[OfficeId, OfficeLaw]
    ledger: RegisterQueries
    today: date
    at: EntryAt
    courts: tuple[OfficeId, ...] = ()
    reference: str = ""
    identity: ContractIdentity = NO_IDENTITY
    kept_offices: frozenset[OfficeId] | None = None
    looks_abroad: bool = True
    slice: SliceContext | None = None
    named_right: RightId = _NO_RIGHT
    find_stored: RightLookup | None = None

    @property
    def has_one_title(self) -> bool:
        """Whether the entry is judged against one title for all offices, and not against its register's own."""
        return self.kept_offices is None

    @property
    def is_slice(self) -> bool:
        """Whether the entry is judged on just one of the divisions that its request covers."""
        return self.slice is not None

    def keeps(self, office: OfficeId) -> bool:
        """Return whether the title that this entry changes is that office's too."""
        return self.kept_offices is None or office in self.kept_offices

    def checks(self, office: OfficeId) -> bool:
        """Return whether that office's register and law can stand in the way of this entry."""
        return self.looks_abroad or self.keeps(office)

    def list_running_licences(self, right: Right, field: IndexedField, value: object) -> list[Licence]:
        """List those of today's `Right.list_running_licences` that have this value, without reading the others."""
        index = self.ledger.index_recordals(right).licences
        licences = index.list_with_heads(index.find_places(field, value, self.today))
        running_licences = replace(right, licences=tuple(licences)).list_running_licences(self.today)
        return [licence for licence in running_licences if getattr(licence, field) == value]

    def has_recorded(self, licence: Licence, right: Right) -> bool:
        """Return whether a licence is on record for this office: in its own register, or in one that counts for it."""
        if self.keeps(licence.office) or accepts_shared_entries(self.law.profile):
            return True
        return licence.office == INTERNATIONAL_BUREAU and not right.is_national_at(self.office)

    def has_recorded_head(self, licence: Licence, right: Right) -> bool:
        """Return whether a licence can support a sub-licence here. A designated office's does not count at WIPO."""
        is_foreign_at_wipo = self.office == INTERNATIONAL_BUREAU != licence.office and not self.has_one_title
        if is_foreign_at_wipo and self.law.has(clauses.HEAD_LICENCE_AT_WIPO):
            return accepts_shared_entries(self.law.profile)
        return self.has_recorded(licence, right)


class JudgedRequest(Struct, frozen=True):
    """The action that a request about a contract amounts to in its register. The fields are as in `RecordedAct`."""

    action: Action
    contract: str
    recorded_sales: tuple[Digest, ...] = ()
    transfers: tuple[Transfer, ...] = ()
    divided_right: str = ""
    further_slices: tuple[JudgedRequest, ...] = ()
    """What it amounts to in other divisions (`slices`)."""


class Refused(Struct, frozen=True):
    """The ruling that an entry changes nothing.

    `reason` is a code from the module `reasons`. If `grounds` is None, the refusal rests on the clause of that reason
    alone. `non_consenting_parties` are those whose consent is missing.
    """

    reason: str
    grounds: Grounds | None = None
    non_consenting_parties: frozenset[PartyId] = frozenset()
    judged_as: JudgedRequest | None = None
    slices: tuple[Action, ...] = ()
    """The slice on which it was refused, if it was judged by slices (`slices`)."""


class Entered(Struct, frozen=True):
    """The ruling that an entry is accepted, with the updated `right`.

    `divided_right` is the right that the entry split off, and `deposit` the deposit that it made or changed.
    `reason` is the code of a claim that failed although the entry stands.
    `grounds` give the time limit that the entry had to meet, or else why its claim failed.
    `released_rights` are the other rights of its family that the entry wrote.
    """

    right: Right
    outcome: Literal["committed", "pending"] = "committed"
    divided_right: Right | None = None
    reason: str = ""
    deposit: Deposited | None = None
    grounds: Grounds | None = None
    judged_as: JudgedRequest | None = None
    released_rights: tuple[Right, ...] = ()
    slices: tuple[Action, ...] = ()
    """The slices that it entered, in order, if it was judged by slices (`slices`)."""


class AcceptedWithoutRight(Struct, frozen=True):
    """The ruling that accepts an entry about no single right: an import of rights, or a deposit without a right."""

    rights: tuple[Right, ...]
    deposit: Deposited | None = None


Ruling = Refused | Entered
