"""The terms by which two requests are the same contract, and the item in which a right keeps each recordal of one.

Not here: matching a request to a contract, and judging it (`contracts`).
"""

from collections.abc import Sequence
from datetime import date
from math import gcd
from string import hexdigits
from typing import Final

from msgspec import Struct

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.identity.confidential import TermLength
from ipchain.rights.actions import VERB_OF, Assign, License, Pay, Pledge

ContractAct = Assign | License | Pledge | Pay
"""The acts that take effect once, at however many offices they are requested."""

DERIVED_NAME_LENGTH: Final = 24


class Recordal(Struct, frozen=True, array_like=True):
    """The entry by which `office` recorded a contract or a payment.

    `contract` is its stated name, or one that the ledger derived. `terms` is the result of `digest_terms`. `signed_on`
    is the ordinal of the day that the request stated, or 0, and `concluded_on` the day from which the contract counts.
    Other offices record an assignment on `right`; for a contract that can span divisions, that is the right which its
    request named, unless it is a sale that states its scope. The last three fields are those of its `ContractIdentity`.
    """

    office: OfficeId
    reference: str
    entry: Digest
    contract: str
    terms: Digest
    signed_on: int
    concluded_on: date
    right: RightId
    first_office: OfficeId
    first_reference: str
    is_extract: bool = False

    @property
    def is_named(self) -> bool:
        """Whether a request stated the name of its contract. A derived name is a digest."""
        return len(self.contract) < DERIVED_NAME_LENGTH or not set(self.contract) <= set(hexdigits)


def digest_terms(act: ContractAct) -> Digest:
    """Digest what the parties agreed, without the date. Documents, consents and notice may differ between offices."""
    terms: tuple[object, ...]
    match act:
        case Assign():
            divisor = gcd(act.share_numerator, act.share_denominator) or 1
            share = (act.share_numerator // divisor, act.share_denominator // divisor)
            terms = (act.assignor, act.assignee, share, sorted(set(act.territory)), act.inherited)
        case License():
            term = _format_term((act.term_years, act.term_months, act.term_days))
            terms = (act.licensor, act.licensee, sorted(set(act.territory)), act.exclusive, term, act.sublicence)
            if royalty := act.royalty:
                periods = (_format_term(royalty.every), _format_term(royalty.beyond))
                terms += (royalty.amount, royalty.currency, periods, royalty.shared)
        case Pledge():
            terms = (act.by, act.to)
        case Pay():
            return digest_of((VERB_OF[Pay], act.duty, act.by, act.amount, act.currency, act.to))
    return digest_of((VERB_OF[type(act)], sorted(set(act.part_of)), terms))


def _format_term(term: TermLength) -> str:
    """Format a term so that two years equal 24 months. It is not validated yet, and may not fit into an integer."""
    years, months, days = term
    return f"{12 * years + months} {days}"


def list_recordals_of_entry(recordals: Sequence[Recordal], entry: Digest) -> list[Recordal]:
    """List all recordals of the contract that this entry recorded. An entry of an older edition has none."""
    contract = next((recordal.contract for recordal in recordals if recordal.entry == entry), None)
    return [recordal for recordal in recordals if recordal.contract == contract]
