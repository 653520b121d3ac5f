"""The result of executing one entry.

The outcome is `committed` (accepted), `refused` (with a code from `reasons`), `pending` (accepted, but awaiting a
decision) or `repeated` (executed before, and ignored now).
A committed filing has a reason code if its claim of priority failed.
An entry that came before its predecessor is `skipped`, and can still be executed later (`ledger.entry_order`).
"""

from datetime import date
from typing import Literal

from msgspec import Struct

from ipchain.foundation.names import Digest, OfficeId, PartyId
from ipchain.foundation.trace.events import JudgedSlice, WrittenHolding
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.reasons import ALREADY_RECORDED

Outcome = Literal["committed", "refused", "pending", "repeated", "skipped"]


def name_outcome[OutcomeT: str](outcome: OutcomeT, reason: str) -> OutcomeT | Literal["repeated"]:
    """Return the outcome that users are told. A request for what is already recorded has not failed."""
    return "repeated" if reason == ALREADY_RECORDED else outcome


class Receipt(Struct, frozen=True):
    """What one entry did.

    `status_before` and `status_after` are life-cycle states in the register that the entry wrote, or else the signer's.
    `owners` are the owners of record afterwards, as (party, numerator, denominator). `changed_registers` names the
    register that the entry wrote, if any. `divided_right` is the right that a partial assignment split off. `grounds`
    are those of a refusal or a failed claim, or else the time limit that the entry met. `lacking_consent` are the
    parties whose required consent was missing. `effective_on` is the day as of which the act was judged, if that is not
    the date of its entry. `rights` are all divisions that the entry wrote, `right` first; it is empty if the entry
    wrote no other. `slices` and `holdings` are as in `EntryExecuted`.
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
    changed_registers: tuple[OfficeId, ...]
    divided_right: str = ""
    grounds: Grounds | None = None
    lacking_consent: frozenset[PartyId] = frozenset()
    effective_on: date | None = None
    rights: tuple[str, ...] = ()
    slices: tuple[JudgedSlice, ...] = ()
    holdings: tuple[WrittenHolding, ...] = ()
