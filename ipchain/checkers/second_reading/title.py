"""Checks that every right has one title, at every moment and at every office.

The first office to execute a ledger position defines its owners of record. From position to position:

- The shares are positive and sum to one.
- Only acts that may transfer title change it.
- An assignment moves exactly the named share, from a party that holds it.
- A decision that upholds a claim to the title gives all of it to the claimant.
- No assignment is refused as `not-owner` to a party that holds the share.
- A packet of another ledger brings the owners that it names, or leaves them; published owners never get older.
- An existing right begins with the owners that its import names.
- Every other office shows the same owners.

`ipchain.rights` decides whether the law allowed the transfer.
"""

from typing import Final

from ipchain.checkers.second_reading.record import EntryContext
from ipchain.checkers.second_reading.shares import Owners, after_sale, is_whole, same_owners
from ipchain.checkers.second_reading.tracker import Reader, Tracker
from ipchain.names import Micros
from ipchain.office.state import NON_RIGHT_VERBS
from ipchain.rights.actions import IMPORT, Assign, Decide, Register
from ipchain.trace import EntryExecuted

_BRINGS: Final = frozenset(("take", "settle", "open"))


class OneOwner(Reader):
    """Shares sum to one, title moves only by acts that move it, and all offices agree on it."""

    name: Final = "one-owner"
    compares_offices = True

    def __init__(self) -> None:
        super().__init__(Tracker())

    def before(self, now: Micros, case: EntryContext) -> None:
        """Compare the owners that an entry shows with those before it."""
        self.tally.checks += 1
        event, before = case.event, case.record.owners
        # A motion has no owner, and may share its name with a right.
        is_ownerless = event.verb == IMPORT or (event.verb in NON_RIGHT_VERBS and not event.owners)
        if not is_ownerless and (broken := _why_broken(case, before, event.owners)):
            facts = {"right": event.right, "office": event.office, "verb": event.verb, "outcome": event.outcome}
            self.tally.break_(
                now, broken, (event.office,), ((now, event),), owners=event.owners, before=before, at=now, **facts
            )

    def compare(self, now: Micros, event: EntryExecuted, first: tuple[Micros, EntryExecuted]) -> None:
        """Every office shows the same owners."""
        self.tally.checks += 1
        earlier = first[1]
        if earlier.owners != event.owners or earlier.right != event.right:
            self.tally.break_(
                now,
                "one-owner.differ",
                (earlier.office, event.office),
                (first, (now, event)),
                right=event.right,
                first=earlier.office,
                first_owners=earlier.owners,
                office=event.office,
                owners=event.owners,
                at=now,
            )


def _why_broken(case: EntryContext, before: Owners, owners: Owners) -> str:
    """The key of the violation; empty if the title is valid."""
    event, act, stays = case.event, case.act, same_owners(owners, before)
    if not case.is_taken:
        may_sell = isinstance(act, Assign) and act.assignor != act.assignee and after_sale(owners, act)
        if event.reason == "not-owner" and may_sell:
            return "one-owner.owner-refused"
        return "" if stays else "one-owner.moved-without-effect"
    if event.verb in _BRINGS:
        is_as_asked = stays or (is_whole(owners) and any(same_owners(owners, one) for one in case.titles))
    elif isinstance(act, Decide) and act.upheld and case.decided and case.decided.first.ground == "title":
        is_as_asked = same_owners(owners, ((case.decided.first.by, 1, 1),)) or (stays and case.decided.may_be_partial)
    elif event.verb not in {"register", "assign"}:
        return "" if stays else "one-owner.moved-by-other-act"
    elif not is_whole(owners):
        return "one-owner.shares"
    elif isinstance(act, Register):
        if before:
            return "one-owner.second-title"
        is_as_asked = all(party == act.owner for party, _, _ in owners)
    elif isinstance(act, Assign) and min(act.share_numerator, act.share_denominator) > 0:
        if (after := after_sale(before, act)) is None:
            return "one-owner.not-the-owner"
        # Some goods or offices may be split off as a separate right.
        is_as_asked = same_owners(owners, after) or (stays and bool(act.part_of or act.territory))
    else:
        is_as_asked = False
    return "" if is_as_asked else "one-owner.not-as-asked"
