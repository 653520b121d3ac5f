"""An executed entry, as the registers keep it for the rules on dealings and for their legal effect."""

from collections.abc import Iterable
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.foundation.structs import replaceable
from ipchain.rights.actions import Action, Assign, Challenge, License, Pledge
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.records.recordal_days import RecordalDays
from ipchain.rights.view import Owners


class Transfer(Struct, frozen=True, array_like=True):
    """A change of owner in the registers of `offices`, if each register has its own title.

    `source` is the entry that first stated it: this one, or that of another office which a `record` follows.
    `owners` are those of `right` before it. If it split off a `division`, `moved_offices` left `right` altogether.
    """

    source: Digest
    right: RightId
    offices: tuple[OfficeId, ...]
    owners: Owners
    division: str = ""
    moved_offices: tuple[OfficeId, ...] = ()


@replaceable
class RecordedAct(Struct, frozen=True):
    """An executed entry in the register of the office `register`.

    `requested_on` is the legal date at the office that submitted it, `executed_on` the day as of which the ledger
    judged it. `refusal` is the reason code if it was refused, else empty. Since the edition 2027-01, `owners` are the
    owners of record before it, and `divided_right` is the right that it split off. `licensed_offices` are those whose
    parts a licence covers, if its territory names member states in place of a regional office. `days` is None if a
    request was entered on the day of its receipt. `pending_on` is the past day for which a later entry is read.

    Since the edition 2027-05, `contract` is the same for all requests about one contract in the right's family. A
    further request for an assignment is kept as a `Record`. `recorded_sales` are the entries of the assignments that a
    `Record` is limited to; without any it covers all earlier ones. A decision that awards the title is kept as the
    `Challenge` that it upheld. Since 2027-06, `awards_designation` is True if a designated office made that decision.

    `published_on` is set only while the act is read under a law that treats entries as notice (`shared_notice`).

    If each register has its own title, every request for an assignment stays an `Assign`, and `owners` are those of
    `register`. `transfers` are the changes of owner that the entry made. `coverage` pairs each office whose right the
    act covers with the reason code of an order that bars it there, or "". `first_reference` is that of the original,
    if the request is a copy. `ledger_order` is set only while the act is read as part of one register (`own_reading`):
    it has the places in the ledger of its contract and of its entry there.
    With `spans_divisions`, it reaches each division of a register in which its grantor has some of its classes.
    """

    reference: str
    register: OfficeId
    entry: Digest
    action: Action
    requested_on: date
    executed_on: date
    refusal: str
    owners: Owners = ()
    divided_right: str = ""
    licensed_offices: tuple[OfficeId, ...] = ()
    days: RecordalDays | None = None
    pending_on: date | None = None
    contract: str = ""
    recorded_sales: tuple[Digest, ...] = ()
    published_on: date | None = None
    transfers: tuple[Transfer, ...] = ()
    coverage: tuple[tuple[OfficeId, str], ...] = ()
    first_reference: str = ""
    ledger_order: tuple[int, int] | None = None
    spans_divisions: bool = False
    awards_designation: bool = False

    @property
    def contract_key(self) -> str:
        """What all requests about its contract share. An act without a known contract stands alone."""
        return self.contract or self.entry.hex()

    @property
    def all_days(self) -> RecordalDays:
        """The days of the request and of the entry, even if they are the same."""
        if self.days is not None:
            return self.days
        counts_from_request = self.executed_on <= self.requested_on
        received_on = min(self.requested_on, self.executed_on)
        return RecordalDays(received_on, self.executed_on, "request" if counts_from_request else "entry")

    @property
    def was_processed(self) -> bool:
        """Whether its office took days to process the request."""
        return self.days is not None and self.days.was_processed

    @property
    def contract_on(self) -> date:
        """The day of the contract, or else of the request. A refused dealing may state an invalid day."""
        if isinstance(self.action, Assign | License | Pledge) and is_ordinal(self.action.signed_on):
            return date.fromordinal(self.action.signed_on)
        return self.all_days.received_on

    @property
    def recorded_on(self) -> date | None:
        """The day from which the recordal counts. None for a pending act whose recordal does not count yet."""
        days = self.all_days
        if days.counts_from == "entry":
            return None if self.pending_on else days.ordered_on
        return None if self.pending_on and self.pending_on < days.received_on else days.received_on

    @property
    def is_award(self) -> bool:
        """Whether it is a decision that gave the title to a claimant."""
        return isinstance(self.action, Challenge)

    def splits_off_other_than(self, right: str) -> bool:
        """Return whether it split off a division that is neither this right nor one of its parents."""
        return bool(self.divided_right) and not f"{right}/".startswith(f"{self.divided_right}/")

    def covers(self, sale: Digest) -> bool:
        """Return whether this `Record` covers the earlier assignment with this entry."""
        return not self.recorded_sales or sale in self.recorded_sales

    def is_unrecordable_elsewhere(self, office: OfficeId) -> bool:
        """Return whether another office refused it only because that one records no such licence."""
        return self.refusal == "licence-not-recordable" and self.register != office

    def is_licence_for(self, office: OfficeId) -> bool:
        """Return whether the act is a licence that covers the right's part at this office."""
        return isinstance(self.action, License) and office in (self.licensed_offices or self.action.territory)


def count_from_requests(acts: Iterable[RecordedAct]) -> list[RecordedAct]:
    """Return the acts as they would be if every processed request counted from the day on which it was made."""
    return [replace(act, days=act.all_days.counted_from("request")) if act.was_processed else act for act in acts]
