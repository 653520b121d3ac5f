"""The result of executing one entry.

Outcomes: `final`, accepted; `refused`, with a code of `reasons`; `pending`, accepted and awaiting a decision;
`repeated`, executed before and ignored now. A final filing has a code if its claim of priority failed.
"""

from datetime import date
from typing import Literal

from msgspec import Struct

from ipchain.names import Digest, OfficeId, PartyId
from ipchain.rights.grounds import Grounds

Outcome = Literal["final", "refused", "pending", "repeated"]


class Receipt(Struct, frozen=True):
    """What one entry did.

    `status_before` and `status_after` are life-cycle states at the register that it wrote, else at the signer's.
    `owners` are the owners of record afterwards as (party, numerator, denominator). `changed` names the
    registers this entry wrote: one, or none. `divided` is the right that a partial assignment split off.
    `grounds` are those of a refusal or a failed claim, or else the period that the entry kept. `lacking_consent` are
    the parties who had to consent, and did not. `counted_on` is the day on which an act was judged, if that is not the
    date of its entry.
    """

    entry: Digest
    signer: OfficeId
    reference: str
    verb: str
    right: str
    kind: str
    outcome: Outcome
    reason: str
    status_before: str
    status_after: str
    owners: tuple[tuple[str, int, int], ...]
    changed: tuple[OfficeId, ...]
    divided: str = ""
    grounds: Grounds | None = None
    lacking_consent: frozenset[PartyId] = frozenset()
    counted_on: date | None = None
