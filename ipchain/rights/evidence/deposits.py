"""Rules for deposits, which exist since the edition 2027-01: dated fingerprints of documents, with or without a right.

A deposit proves that its contents existed and are unchanged, not that they are true. Any entry can carry one; the act
`Deposit` does nothing else. The ledger records who received the contents, and when they are published or erased. A
deposit may be presented to any office, so its record is sent over every link that shares deposits.

The contents themselves are never on the ledger (see `ipchain.office.disclosure`).
"""

from collections.abc import Iterator
from datetime import date
from heapq import heappop, heappush
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import PartyId, RightId
from ipchain.identity.confidential import DepositFingerprint, DepositKey
from ipchain.rights.actions import Action, Deposit, Erase, HandOut, Publish, Register, Use
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.maintenance import duties, maintenance
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, day_after, is_term
from ipchain.rights.office_law.legal_profile import Kind, Term, TermStart
from ipchain.rights.prosecution import challenges
from ipchain.rights.records.items import DEPOSIT_KINDS, EXTENSION_FEE, Deposited
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import AcceptedWithoutRight, Entered, Refused, RuleContext, Ruling

DEFERMENT: Final = "registers.design.deferment"


class DepositStore(dict[DepositKey, Deposited]):
    """The deposits of any ledger that one replica knows, and a queue of the contents that its office must delete."""

    def __init__(self) -> None:
        super().__init__()
        self._due: list[tuple[date, DepositKey]] = []
        self.day = date.min
        """The latest day that was passed to `take_due_deletions`. Read-only."""

    def put(self, deposit: Deposited) -> None:
        """Store a new or changed deposit."""
        previous = self.get(deposit.key)
        self[deposit.key] = deposit
        if deposit.erased_on is not None and (previous is None or previous.erased_on != deposit.erased_on):
            heappush(self._due, (deposit.erased_on, deposit.key))

    def note_refusal(self, key: DepositKey) -> None:
        """Note that an entry with a fingerprint was refused, so that nobody keeps its contents."""
        if key not in self:
            heappush(self._due, (date.min, key))

    def take_due_deletions(self, day: date) -> Iterator[DepositKey]:
        """Yield the keys of the contents that must be deleted by this day, and remove them from the queue."""
        self.day = max(self.day, day)
        while self._due and self._due[0][0] <= self.day:
            yield heappop(self._due)[1]


def judge_deposit(act: Deposit, case: RuleContext) -> Ruling | AcceptedWithoutRight:
    """Check the depositor, the kind of deposit and its right. A proof of use also records the use."""
    if not act.by:
        return Refused("name-missing")
    if act.kind not in DEPOSIT_KINDS:
        return Refused("unreadable")
    if not act.right and act.kind not in {"priority-document", "proof-of-use"}:
        return AcceptedWithoutRight(())

    right = case.ledger.right(act.right)
    if right is None:
        return Refused("unknown-right")
    part = right.find_part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    if act.kind == "priority-document" and case.office != right.origin:
        return Refused("not-office-of-origin")
    if right.kind is Kind.SECRET and not right.title.share_of(act.by):
        return Refused("not-owner")  # its publication would end the right

    right = right.with_history_entry(case.at)
    if act.kind != "proof-of-use":
        return Entered(right)
    if not part.allows(Event.USE):
        return Refused("life-cycle")
    return challenges.record_use(Use(right.id, act.by), case, right, part)


def attach_deposit(
    ruling: Entered | AcceptedWithoutRight, act: Action, fingerprint: DepositFingerprint, case: RuleContext
) -> Ruling | AcceptedWithoutRight:
    """Add the deposit that came with an accepted entry.

    If a design is filed with a release date for its picture, its publication is deferred. The register then tracks the
    fee that extends the design beyond the deferment, if the office's law has one.
    """
    office = case.at.office
    terms = fingerprint.terms
    today = case.today
    if (office, case.reference) in case.ledger.deposits:
        return Refused("reference-used")
    if not all(reader in case.laws for reader in fingerprint.readers):
        return Refused("unknown-office")
    if not all(is_term(*period) for period in (terms.release, terms.erase_after) if period):
        return Refused("term-impossible")

    right = ruling.right if isinstance(ruling, Entered) else None
    if terms.release and right is not None and isinstance(act, Register) and right.kind is Kind.DESIGN:
        max_deferment = case.law.value(DEFERMENT)
        if max_deferment and add_term(today, Term(*terms.release)) > add_term(today, max_deferment):
            grounds = case.law.build_grounds(clauses.DEPOSITS, Kind.DESIGN, "registers.KIND.deferment")
            return Refused("deferment-too-long", grounds)
        if case.law.value(f"registers.design.duties.{EXTENSION_FEE}.due"):
            right = duties.start_tracking_duty(right, EXTENSION_FEE, case)

    readers = tuple(dict.fromkeys((office, *fingerprint.readers)))
    new_deposit = Deposited(
        office=office,
        reference=case.reference,
        right=right.id if right else RightId(""),
        kind=act.kind if isinstance(act, Deposit | Register) and act.kind in DEPOSIT_KINDS else "document",
        by=act.by if isinstance(act, Deposit) else PartyId(""),
        commitment=fingerprint.commitment,
        day=today,
        readers=readers,
        holders=(office,) if terms.has_code else readers,
        has_code=terms.has_code,
        release_on=day_after(case.law.compute_deadline(today, Term(*terms.release))) if terms.release else None,
        erased_on=day_after(add_term(today, Term(*terms.erase_after))) if terms.erase_after else None,
    )
    if right is None:
        return replace(ruling, deposit=new_deposit)
    return replace(ruling, right=right.with_items(deposits=(*right.items.deposits, new_deposit)), deposit=new_deposit)


def hand_out(act: HandOut, case: RuleContext) -> Ruling | AcceptedWithoutRight:
    """Let an office that holds the contents pass them on. Only the depositing office can check an access code."""
    stored = _find_deposit(act, case)
    if isinstance(stored, Refused):
        return stored
    if not act.to:
        return Refused("nothing-asked")
    if not all(recipient in case.laws for recipient in act.to):
        return Refused("unknown-office")
    if not stored.is_open_to(case.office):
        return Refused("not-a-reader")
    if stored.has_code and stored.published_on is None:
        if case.office != stored.office:
            return Refused("not-depositor")
        named_readers = stored.readers[1:]  # the first is the depositing office
        if named_readers and not set(act.to) <= set(stored.readers):
            return Refused("not-a-reader")

    new_holders = () if stored.published_on else act.to
    holders = tuple(dict.fromkeys((*stored.holders, *new_holders)))
    return _enter_changed_deposit(replace(stored, holders=holders), case)


def publish(act: Publish, case: RuleContext) -> Ruling | AcceptedWithoutRight:
    """Let the depositing office publish a deposit: on request, or from its release date while the right is live."""
    stored = _find_deposit(act, case)
    if isinstance(stored, Refused):
        return stored
    if case.office != stored.office:
        return Refused("not-depositor")

    right = case.ledger.right(stored.right)
    part = right.find_part(case.office, case.today) if right else None
    if act.by and act.by != stored.by and not (right and right.title.share_of(act.by)):
        return Refused("not-owner")
    if not act.by and stored.published_on is None:
        if stored.release_on is None or case.today < stored.release_on:
            return Refused("not-due-for-release")
        if part is not None and not part.is_live:
            return Refused("life-cycle")

    # A text that came with another act, such as the terms of a licence, is not the secret itself.
    may_disclose_secret = stored.by or stored.kind == "secret"
    if right and part and stored.published_on is None and may_disclose_secret:
        right = maintenance.start_term(TermStart.PUBLICATION, case.today, case, right, part) or right
    return _enter_changed_deposit(replace(stored, published_on=stored.published_on or case.today), case, right)


def erase(act: Erase, case: RuleContext) -> Ruling | AcceptedWithoutRight:
    """Let the depositing office, or its court, order every office to delete the contents."""
    stored = _find_deposit(act, case)
    if isinstance(stored, Refused):
        return stored
    if stored.office not in {case.office, case.at.office}:
        return Refused("not-depositor")
    return _enter_changed_deposit(replace(stored, erased_on=case.today), case)


def _find_deposit(act: HandOut | Publish | Erase, case: RuleContext) -> Deposited | Refused:
    """Find the deposit that the act names. Refuse the act if that deposit is unknown or erased."""
    stored = case.ledger.deposits.get((act.office, act.reference))
    if stored is None or stored.right != act.right:
        return Refused("unknown-deposit")
    # The ledger's date counts here: even an entry that was received before the erasure finds no contents.
    return Refused("erased") if stored.is_erased(case.ledger.today) else stored


def _enter_changed_deposit(
    updated: Deposited, case: RuleContext, right: Right | None = None
) -> Entered | AcceptedWithoutRight:
    """Enter a changed deposit, and replace it among the items of its right, if it has one."""
    right = right or case.ledger.right(updated.right)
    if right is None:
        return AcceptedWithoutRight((), updated)
    deposits = tuple(updated if stored.key == updated.key else stored for stored in right.items.deposits)
    return Entered(right.with_items(deposits=deposits).with_history_entry(case.at), deposit=updated)
