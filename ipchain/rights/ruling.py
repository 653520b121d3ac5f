"""The input (`RuleContext`) and the result (`Ruling`) of the rules."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Literal, Protocol

from msgspec import Struct

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights.grounds import Grounds
from ipchain.rights.items import Deposited
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind
from ipchain.rights.neighbours import Neighbours
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.view import EntryAt


class Ledger(Protocol):
    """The queries that a rule may make on the registers."""

    @property
    def neighbours(self) -> Neighbours:
        """The other ledgers."""
        ...

    @property
    def deposits(self) -> Mapping[tuple[OfficeId, str], Deposited]:
        """The deposits of this ledger and those that it has heard of, by office and reference."""
        ...

    @property
    def today(self) -> date:
        """The ledger's day."""
        ...

    def right(self, name: RightId) -> Right | None:
        """The right of this name, or None."""
        ...

    def has_earlier_mark(self, right: Right, office: OfficeId) -> bool:
        """True if the office examines earlier marks and finds one that conflicts with this right."""
        ...

    def like_marks(self, right: Right, office: OfficeId) -> Iterable[Right]:
        """The other live marks in this register with the same words and a common class, if its law looks for them."""
        ...

    def filed_alike(self, right: Right) -> Sequence[Right]:
        """The rights of its owners with the same words, in any register."""
        ...

    def has_given_priority(self, name: RightId) -> bool:
        """True if a filing has taken its priority from this right."""
        ...

    def is_known_elsewhere(self, name: RightId) -> bool:
        """True if another ledger has shown a right of this name."""
        ...

    def number_is_free(self, office: OfficeId, kind: Kind, number: str) -> bool:
        """True when the office has never given this number to a right of the kind."""
        ...

    def filed_parts(self, office: OfficeId, kind: Kind, number: str) -> tuple[RegisterPart, ...]:
        """The parts of a right that is filed at this office today."""
        ...


class RuleContext(Struct, frozen=True):
    """The context of one entry: its office, the law, the registers, the legal date and its ledger position.

    `office` is the office whose register is concerned; `at.office` signed the entry. `courts` are its courts.
    `laws` has the offices of other ledgers too. `reference` is the name that the signer gave to the entry.
    `today` is the day on which the act counts. That of a receipt may lie before the day of an earlier entry.
    """

    office: OfficeId
    law: OfficeLaw
    laws: Mapping[OfficeId, OfficeLaw]
    ledger: Ledger
    today: date
    at: EntryAt
    courts: tuple[OfficeId, ...] = ()
    reference: str = ""


class Refused(Struct, frozen=True):
    """The entry changes nothing; `reason` is a code of `reasons`, and `parties` are those whose consent is missing.

    Without `grounds` of its own, a refusal rests on the clause of its reason alone.
    """

    reason: str
    grounds: Grounds | None = None
    parties: frozenset[PartyId] = frozenset()


class Entered(Struct, frozen=True):
    """The entry is accepted: the right afterwards, and the right that was split off, if any.

    `reason` is the code of a claim that failed, although the entry stands. `deposit` is the one that it made or
    changed. `grounds` are the period that it had to keep, or else why its claim failed.
    """

    right: Right
    outcome: Literal["final", "pending"] = "final"
    divided: Right | None = None
    reason: str = ""
    deposit: Deposited | None = None
    grounds: Grounds | None = None


class Imported(Struct, frozen=True):
    """An entry about no single right is accepted: the rights of an import, or a deposit without a right."""

    rights: tuple[Right, ...]
    deposit: Deposited | None = None


Ruling = Refused | Entered
