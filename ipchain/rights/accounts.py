"""What is owed on a right in one register on one day, and what falls due next: one account for each followed duty."""

from collections.abc import Iterator
from datetime import date
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, RightId
from ipchain.rights.duties import CURRENCY, Schedule, next_due
from ipchain.rights.items import RENEWAL_FEE, Duty, Royalty
from ipchain.rights.law import OfficeLaw
from ipchain.rights.lifecycle import State
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.royalties import Balance, balance, split

AccountState = Literal["upcoming", "due", "overdue", "missed", "none", "unknown", "running", "stopped"]
"""A fee is `upcoming`, `due`, `overdue` with a surcharge, or `missed` so that the part has ended; `none` is to come, or
its days are `unknown`. A royalty is `running` or `stopped`."""


class Account(Struct, frozen=True):
    """One duty. `owed` has what each creditor can claim today; that of a fee is the office. None: an unknown amount.

    The days and `amount` are those of the next instalment, or of the missed one. `ended_on` is the first day without
    the right after a default, or without the royalty. `after_end` was charged or paid for the time after the right.
    """

    office: OfficeId
    right: RightId
    duty: str
    reference: str
    state: AccountState
    debtors: tuple[str, ...]
    owed: tuple[tuple[str, int | None], ...]
    currency: str
    paid: int | None
    amount: int | None = None
    surcharge: int | None = None
    due_on: date | None = None
    plain_until: date | None = None
    last_day: date | None = None
    ended_on: date | None = None
    right_ended_on: date | None = None
    after_end: int = 0
    overpaid: int = 0


def accounts_of(right: Right, law: OfficeLaw, on: date) -> Iterator[Account]:
    """The accounts in the register of this law's office, in order of entry."""
    part = right.part(law.office, on)
    for duty in right.items.duties:
        if duty.office != law.office:
            continue
        if duty.royalty is not None and (now := balance(duty, right, on, law.profile)):
            yield _of_royalty(duty, duty.royalty, right, now)
        elif duty.royalty is None and part is not None and right.kind in law.kinds:
            schedule = Schedule(duty.name, right, replace(part, lapse=None), law)
            if schedule.exists:
                yield _of_fee(duty, schedule, part, on)


def _of_fee(duty: Duty, schedule: Schedule, part: RegisterPart, on: date) -> Account:
    """Nothing is owed once the part has ended: a fee is no debt."""
    right, one = schedule.right, next_due(duty, schedule)
    amounts = [paid.amount for paid in right.items.payments if (paid.office, paid.duty) == (duty.office, duty.name)]
    is_known = schedule.is_known or not part.is_live
    account = Account(
        duty.office,
        right.id,
        duty.name,
        duty.reference,
        "none" if is_known else "unknown",
        tuple(party for party, _, _ in right.title.owners()),
        ((duty.office, 0 if is_known else None),),
        schedule.law.value(CURRENCY) or "",
        None if None in amounts else sum(filter(None, amounts)),
    )
    if duty.name == RENEWAL_FEE:
        is_missed = not part.has_lapsed and part.state in {State.EXPIRED, State.CEASED}
        is_missed = is_missed and one is not None and part.stays[-1].since > one.last_day
    else:
        is_missed = part.has_lapsed and part.lapse is not None and part.lapse.duty == duty.name
    if one is None or not (part.is_live or is_missed):
        return account
    if part.is_live and on > one.last_day:  # proceedings have kept the part beyond its term
        return replace(account, state="unknown", owed=((duty.office, None),))
    days = {"due_on": one.due_on, "plain_until": one.plain_until, "last_day": one.last_day}
    account = replace(account, amount=one.amount, surcharge=one.surcharge, **days)
    if is_missed:
        return replace(
            account, state="missed", ended_on=right.for_office(part.office, on, schedule.law.profile).ended_on(part)
        )
    if on < one.due_on:
        return replace(account, state="upcoming")
    return replace(account, state="due" if on <= one.plain_until else "overdue", owed=((duty.office, one.price(on)),))


def _of_royalty(duty: Duty, royalty: Royalty, right: Right, now: Balance) -> Account:
    """Each creditor has got its share of every payment."""
    is_after_end = now.right_ended_on is not None and now.right_ended_on <= (now.stopped_on or date.max)
    return Account(
        duty.office,
        right.id,
        duty.name,
        duty.reference,
        "running" if now.stopped_on is None else "stopped",
        (now.licence.licensee,),
        tuple(split(now.owed, royalty, now.licence.licensor).items()),
        royalty.currency,
        now.paid,
        royalty.amount,
        due_on=now.next_due,
        ended_on=now.stopped_on,
        right_ended_on=now.right_ended_on if is_after_end else None,
        after_end=max(now.charged, now.paid) - now.earned if is_after_end else 0,
        overpaid=max(now.paid - now.charged, 0),
    )
