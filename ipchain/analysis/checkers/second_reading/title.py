"""The guarantee `one-owner`: every right has exactly one title, at every moment and at every office.

The first office to execute a ledger position defines its owners of record. From position to position:

- The shares are positive and sum to one.
- Only acts that may transfer title change it, and the correction of an owner.
- An assignment moves exactly the named share, from a party that holds it. Its further recordals move nothing.
- A decision that upholds a claim to the title gives all of it to the claimant.
- No assignment is refused as `not-owner` to a party that holds the share.
- A packet from another ledger sets the owners that it names, or changes nothing. It never restores an older version.
- An imported right begins with the owners that its import names.
- Every other office shows the same owners.

Under `registers: separate` and `cross-checked`, all this holds for the title of each register (`own_titles`). There, a
`record` moves the title too, and the cross-check may refuse the owner of record.

Whether the law allowed the transfer is decided in `ipchain.rights`.
"""

from collections.abc import Mapping
from typing import Final

from ipchain.analysis.checkers.second_reading.effects import has_nothing_to_award
from ipchain.analysis.checkers.second_reading.holders import is_name_change
from ipchain.analysis.checkers.second_reading.owner_changes import list_changes
from ipchain.analysis.checkers.second_reading.record import UNSEEN, EntryContext
from ipchain.analysis.checkers.second_reading.shares import (
    Owners,
    are_same_owners,
    are_shares_complete,
    find_owners_after_sale,
)
from ipchain.analysis.checkers.second_reading.tracker import RightsTracker, TrackedGuarantee
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, EntryExecuted
from ipchain.office.state import NON_RIGHT_VERBS
from ipchain.rights.actions import IMPORT, Assign, Correct, Decide, Record, Register
from ipchain.rights.office_law.legal_profile import LegalProfile

_CROSS_LEDGER_VERBS: Final = frozenset(("take", "settle", "open"))


class OneOwner(TrackedGuarantee):
    """Checks that shares sum to one, that only acts of transfer move the title, and that all offices agree on it."""

    name: Final = "one-owner"
    compares_offices = True

    def __init__(
        self, profiles: Mapping[OfficeId, LegalProfile] | None = None, courts: Mapping[OfficeId, OfficeId] | None = None
    ) -> None:
        decisions = (DecisionEnacted,) if profiles else ()
        tracker = RightsTracker(profiles)
        if not tracker.book.has_one_title:  # an order is judged by the title in the court's own country
            tracker = RightsTracker(profiles, courts=courts)
        super().__init__(tracker, *decisions)
        self._owners_before: Owners = ()

    def check_before_entry(self, now: Micros, case: EntryContext) -> None:
        """Compare the owners after an entry with the owners before it."""
        self.tally.evaluation_count += 1
        event = case.event
        # A motion has no owner, and may share its name with a right.
        is_ownerless = event.verb == IMPORT or (event.verb in NON_RIGHT_VERBS and not event.owners)
        if is_ownerless:
            return

        before = self._owners_before = case.record.owners
        if not case.is_title_known and are_shares_complete(event.owners):
            self._report_unknown_title(case)
        elif violation := _find_violation(case, before, event.owners):
            self._report_violation(now, event, violation)

    def check_after_entry(self, now: Micros, case: EntryContext) -> None:
        """Check that a `record` has given a register with its own title the owners that other offices had entered."""
        if not _is_own_recordal(case):
            return
        if case.recorded_owners and not are_same_owners(case.event.owners, case.recorded_owners):
            self._report_violation(now, case.event, "one-owner.not-as-asked")
        elif not case.recorded_owners and case.record.contents_untracked_reason:
            self._report_unknown_title(case)

    def _report_unknown_title(self, case: EntryContext) -> None:
        gap = case.record.contents_untracked_reason
        self.report_untested(case.record.name, "basis" if gap in {"", UNSEEN} else gap)

    def _report_violation(self, now: Micros, event: EntryExecuted, key: str) -> None:
        facts = {"right": event.right, "office": event.office, "verb": event.verb, "outcome": event.outcome}
        self.tally.record_violation(
            now, key, (event.office,), ((now, event),), owners=event.owners, before=self._owners_before, at=now, **facts
        )

    def compare_executions(self, now: Micros, event: EntryExecuted, first: tuple[Micros, EntryExecuted]) -> None:
        """Check that this office shows the same owners as the first office to execute the entry."""
        self.tally.evaluation_count += 1
        first_event = first[1]
        if first_event.owners != event.owners or first_event.right != event.right:
            self.tally.record_violation(
                now,
                "one-owner.differ" if first_event.right == event.right else "one-owner.other-right",
                (first_event.office, event.office),
                (first, (now, event)),
                right=event.right,
                first=first_event.office,
                first_right=first_event.right,
                first_owners=first_event.owners,
                office=event.office,
                owners=event.owners,
                at=now,
            )


def _is_own_recordal(case: EntryContext) -> bool:
    is_recordal = isinstance(case.act, Record) and not is_name_change(case.act)
    return is_recordal and case.is_accepted and not case.book.has_one_title


def _find_violation(case: EntryContext, before: Owners, after: Owners) -> str:
    """Return the sentence key of the violation, or an empty string if the entry may leave these owners."""
    event = case.event
    act = case.act
    is_unchanged = are_same_owners(after, before)

    if not case.is_accepted:
        may_assign = isinstance(act, Assign) and act.assignor != act.assignee and find_owners_after_sale(after, act)
        may_be_barred = case.reading.barring_owners or any(change.is_uncertain for change in list_changes(case))
        # Another division may have some of the offices and classes that it states.
        states_pairs = isinstance(act, Assign) and bool(act.territory and act.part_of)
        may_lack_pair = states_pairs and not case.slice and case.record.is_divided
        if event.reason == "not-owner" and may_assign and not (may_be_barred or may_lack_pair):
            return "one-owner.owner-refused"
        return "" if is_unchanged else "one-owner.moved-without-effect"

    subject = case.decision_subject
    has_left_register = not case.book.has_one_title and event.status_before and not event.status_after
    if has_left_register or _is_own_recordal(case):
        # The part is now in a division, or `check_after_entry` compares the owners.
        is_transfer = isinstance(act, Record | Decide) or (
            isinstance(act, Assign) and find_owners_after_sale(before, act)
        )
        if not is_transfer:
            return "one-owner.not-the-owner"
        return "" if are_shares_complete(after) else "one-owner.shares"
    if event.verb in _CROSS_LEDGER_VERBS:
        is_as_requested = is_unchanged or (
            are_shares_complete(after) and any(are_same_owners(after, title) for title in case.published_owners)
        )
    elif isinstance(act, Decide) and act.upheld and subject and subject.first.ground == "title":
        claimant = subject.first.challenger
        may_keep_owners = subject.may_be_partial or has_nothing_to_award(case)
        is_as_requested = are_same_owners(after, ((claimant, 1, 1),)) or (is_unchanged and may_keep_owners)
    elif isinstance(act, Correct) and act.field == "owner":
        return "" if are_shares_complete(after) else "one-owner.shares"  # `register-rules` traces who gets them
    elif event.verb not in {"register", "assign"} or isinstance(act, Record):
        return "" if is_unchanged else "one-owner.moved-by-other-act"
    elif not are_shares_complete(after):
        return "one-owner.shares"
    elif isinstance(act, Register):
        if before:
            return "one-owner.second-title"
        is_as_requested = all(party == act.owner for party, _, _ in after)
    elif isinstance(act, Assign) and min(act.share_numerator, act.share_denominator) > 0:
        expected_owners = find_owners_after_sale(before, act)
        if expected_owners is None:
            return "one-owner.not-the-owner"
        # Some goods or offices may be split off as a separate right, which leaves this title unchanged.
        is_as_requested = are_same_owners(after, expected_owners) or (
            is_unchanged and bool(act.part_of or act.territory)
        )
    else:
        is_as_requested = False
    return "" if is_as_requested else "one-owner.not-as-asked"
