"""The items that registers keep on a right besides its title, parts and licences, such as interests and deposits.

Each item belongs to the register that entered it (`office`), and is identified by the reference of its entry. `goods`
are Nice classes; empty means all goods of the right.

Not here: the rules that write them (`challenges`, `interests`, `payments`), and their rank (`ranking`).
"""

from datetime import date
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.identity.confidential import TermLength

CHALLENGE_GROUNDS: Final = ("opposition", "non-use", "invalidity", "title")
"""The grounds on which a right can be challenged."""

ANNUAL_FEE: Final = "annual-fee"
RENEWAL_FEE: Final = "renewal-fee"
DECLARATION: Final = "declaration-of-use"
EXTENSION_FEE: Final = "extension-fee"
FEES: Final = (ANNUAL_FEE, RENEWAL_FEE, DECLARATION, EXTENSION_FEE)
"""The duties that an office's law can impose."""
ROYALTY: Final = "royalty"

LARGEST_AMOUNT: Final = 10**12
"""Small enough that any sum of such amounts over the whole calendar fits into 64 bits."""


DEPOSIT_KINDS: Final = ("document", "work", "secret", "priority-document", "proof-of-use")
"""What a depositor can declare a deposit to be."""

ChallengeResult = Literal["pending", "upheld", "partly-upheld", "dismissed", "lapsed", "withdrawn"]
InterestSort = Literal["pledge", "seizure", "insolvency"]


class Challenge(Struct, frozen=True, array_like=True):
    """An opposition, a request for revocation or invalidity, or a claim to the title, brought `by` a party.

    It has `lapsed` if the part that it attacks ended first. `decision` is the deciding entry, and `lost` the classes
    that it took. `counts_from` is the day from which the loss takes effect: None unless the challenge was upheld and
    the law states that day. `surrendered` are the goods of a surrender that was declared while the challenge was
    pending, and that may have to wait for the decision.
    """

    office: OfficeId
    reference: str
    ground: str
    by: PartyId
    goods: tuple[int, ...]
    asked_on: date
    result: ChallengeResult = "pending"
    decided_on: date | None = None
    lost: tuple[int, ...] = ()
    counts_from: date | None = None
    decision: Digest | None = None
    surrendered: tuple[int, ...] | None = None

    @property
    def is_upheld(self) -> bool:
        """Whether it succeeded for all or some of its goods."""
        return self.result in {"upheld", "partly-upheld"}


class Interest(Struct, frozen=True, array_like=True):
    """A pledge, a seizure or an insolvency. `holder` is the creditor or the administrator.

    `debtor` is the owner who gave the pledge or is insolvent; it is empty for a seizure, which binds every owner.
    `signed_on` is the contract date, if one was stated. `notice_of` names an earlier deal of which the holder had
    notice. `entered_on` is None if an import did not state it (since the edition 2027-08).
    """

    office: OfficeId
    reference: str
    sort: InterestSort
    holder: PartyId
    debtor: PartyId
    goods: tuple[int, ...]
    entered_on: date | None
    signed_on: date | None = None
    notice_of: str = ""
    ended_on: date | None = None


class RecordedUse(Struct, frozen=True, array_like=True):
    """A record that a mark was used for these goods on this day."""

    office: OfficeId
    reference: str
    goods: tuple[int, ...]
    day: date


class Royalty(Struct, frozen=True, array_like=True):
    """The royalty for a licence: `amount` falls due once per `period`. `licence` is the entry that recorded it.

    It continues for `period_after_end` after the right has ended. `creditors` are (party, numerator, denominator).
    """

    licence: Digest
    amount: int
    currency: str
    period: TermLength
    period_after_end: TermLength
    creditors: tuple[tuple[str, int, int], ...]


class Duty(Struct, frozen=True, array_like=True):
    """A duty that the register of `office` tracks, for the instalments that fall due from the day `since` on."""

    office: OfficeId
    reference: str
    name: str
    since: date
    royalty: Royalty | None = None


class Payment(Struct, frozen=True, array_like=True):
    """A payment of a duty. `amount` is None if what was due was paid, and the office's file does not state how much.

    A fee is paid for the instalment of `due_on`, a royalty for the licence with `licence_reference`.
    """

    office: OfficeId
    reference: str
    duty: str
    payer: PartyId
    day: date
    amount: int | None
    currency: str
    due_on: date | None = None
    licence_reference: str = ""


class Deposited(Struct, frozen=True, array_like=True):
    """A deposit, which proves that its contents existed on `day`. `right` is empty if it belongs to no right.

    `holders` are the offices that received the contents before their publication. `release_on` is the first day on
    which the contents may be published without a request. `erased_on` may lie in the future.
    """

    office: OfficeId
    reference: str
    right: RightId
    kind: str
    by: PartyId
    commitment: bytes
    day: date
    readers: tuple[OfficeId, ...]
    holders: tuple[OfficeId, ...]
    has_code: bool = False
    release_on: date | None = None
    published_on: date | None = None
    erased_on: date | None = None

    @property
    def key(self) -> tuple[OfficeId, str]:
        """The key that identifies the deposit on the ledger."""
        return self.office, self.reference

    @property
    def record(self) -> RightId:
        """The name of the record in which it is shared with other ledgers: its right's, or else one of its own."""
        return self.right or format_deposit_record_name(*self.key)

    def is_erased(self, on: date) -> bool:
        """Return whether the contents count as erased on this day."""
        return self.erased_on is not None and self.erased_on <= on

    def requires_code_at(self, office: OfficeId) -> bool:
        """Return whether this office releases the contents only against the access code."""
        return self.has_code and office == self.office and self.published_on is None

    def is_open_to(self, office: OfficeId) -> bool:
        """Return whether this office may keep a copy until the erasure."""
        return office in self.holders or self.published_on is not None


def format_deposit_record_name(office: OfficeId, reference: str) -> RightId:
    """Format the name of the record of a deposit that belongs to no right."""
    return RightId(f"deposit {office} {reference}")


class MissingFact(Struct, frozen=True, array_like=True):
    """A note that an entry was accepted although the file of `office` lacks a fact that might have barred it."""

    office: OfficeId
    reference: str
    path: str


class RightItems(Struct, frozen=True, array_like=True):
    """All items of one right, each kind in order of entry."""

    challenges: tuple[Challenge, ...] = ()
    interests: tuple[Interest, ...] = ()
    uses: tuple[RecordedUse, ...] = ()
    missing_facts: tuple[MissingFact, ...] = ()
    duties: tuple[Duty, ...] = ()
    payments: tuple[Payment, ...] = ()
    deposits: tuple[Deposited, ...] = ()
