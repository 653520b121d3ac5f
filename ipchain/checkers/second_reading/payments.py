"""When a payment is refused, and what an office must show as owed. Days are ordinals.

Not judged: the royalties of a right that was divided or has lost classes, and fees of a part whose periods are unknown.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from ipchain.checkers.second_reading.duties import Due, Fee
from ipchain.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.checkers.second_reading.record import LIVE, WIPO, Book, EntryContext, RightState, Royalty
from ipchain.checkers.second_reading.shares import by_party
from ipchain.names import OfficeId
from ipchain.rights.actions import License, Pay
from ipchain.rights.legal_profile import Kind, Term
from ipchain.trace import DutyShown

Reasons = Iterator[tuple[str, bool | None]]


def reasons_against(act: Pay, case: EntryContext) -> Reasons:
    """The reasons besides those of the part's state, and of a renewal."""
    yield "amount-impossible", not 0 <= act.amount <= 10**12 or (act.amount == 0) != (act.currency == "")
    if act.duty == "royalty":
        yield from _against_royalty(act, case)
        return
    fee = case.book.fee(case.record, case.office, act.duty)
    kind, rule = case.record.kind, case.law.protection.get(case.record.kind)
    fitting = {
        "annual-fee": rule is not None and not rule.renewable.value,
        "declaration-of-use": kind is Kind.TRADE_MARK,
        "extension-fee": kind is Kind.DESIGN,
    }
    exists = fitting.get(act.duty, False) if fee.fact("due") is None else fee.fact("due") != ()
    yield "no-such-duty", act.duty != "renewal-fee" and not exists and case.law.is_known
    if act.duty == "extension-fee" and fee.is_known and fee.since == NEVER:  # its publication was not deferred
        yield "no-such-duty", None if case.dates is None else True
    yield "other-currency", bool(act.currency) and fee.law.value("fees.currency") not in {None, act.currency}
    yield "not-owner", act.duty == "declaration-of-use" and act.by not in {"", *case.record.parties}
    yield "nothing-owed", None
    dates = case.dates
    if dates is None or (act.duty == "renewal-fee" and case.record.treaty):
        yield "amount-short", None if act.amount else False
    elif due := dates.renewal(fee) if act.duty == "renewal-fee" else fee.payable(case.part.life, case.day):
        yield "amount-short", 0 < act.amount < fee.price(due, len(case.classes), case.day)[0]


def _against_royalty(act: Pay, case: EntryContext) -> Reasons:
    held = _royalties(replace(act, currency=""), case)
    owed = [_owed(one, case.record, case.day) for one in _royalties(act, case)]
    if case.record.is_divided:
        yield from ((reason, None) for reason in ("no-such-duty", "other-currency", "nothing-owed"))
        return
    yield "no-such-duty", not held
    yield "other-currency", bool(held) and not owed
    is_settled = all(one and one[0] <= 0 and (one[1] or not act.amount) for one in owed)
    yield "nothing-owed", None if None in owed else is_settled


def _royalties(act: Pay, case: EntryContext) -> list[Royalty]:
    return [
        one
        for one in case.record.royalties
        if (licence := case.record.licences[one.place]).office == case.office
        and act.currency in {"", one.terms.currency}
        if act.by in {"", licence.act.licensee} and act.to in {"", licence.act.licensor}
    ]


def note_licence(act: License, case: EntryContext) -> None:
    """Follow the royalty of the newest licence."""
    if (terms := act.royalty) is None:
        return
    offices = set(act.territory) - {WIPO} or {case.office}
    is_shared, goes_on = (all(case.fact(f"royalties.{key}", one) for one in offices) for key in ("shared", "after_end"))
    is_shared = act.licensor in case.record.parties and (is_shared if terms.shared is None else terms.shared)
    owners = case.record.owners if is_shared else ((act.licensor, 1, 1),)
    terms = terms if goes_on else replace(terms, beyond=(0, 0, 0))
    case.record.royalties.append(Royalty(case.event.reference, len(case.record.licences) - 1, terms, owners))


def note_payment(act: Pay, case: EntryContext) -> None:
    """Follow an accepted payment. From the first fee on, a right may end before its term."""
    if act.duty != "royalty":
        if case.office in case.record.parts:
            case.part.lives_until = case.day
        return
    found = [(one, _owed(one, case.record, case.day)) for one in _royalties(act, case)]
    known = [(one, owed) for one, owed in found if owed is not None]
    if len(known) < len(found) or not known:
        for one, _ in found:
            one.paid = None
        return
    paid, (owed, _) = min(known, key=lambda pair: (pair[1][0] <= 0, pair[1][1]))
    paid.paid = (paid.paid or 0) + (act.amount or owed)


def compared(shown: DutyShown, record: RightState, book: Book, day: int) -> Iterator[tuple[object, object]]:
    """What an office shows of a duty on the last day, and what the entries give."""
    if shown.duty == "royalty":
        one = next((one for one in record.royalties if one.reference == shown.reference), None)
        if one is not None and (found := _owed(one, record, day)) is not None:
            owed, said = max(found[0], 0), dict(shown.owed)
            yield (shown.state, sum(filter(None, said.values()))), ("stopped" if found[1] else "running", owed)
            for party, share in by_party(one.creditors).items():
                if party != record.licences[one.place].act.licensor:
                    yield said.get(party), owed * share.numerator // share.denominator
            yield sorted(said), sorted(by_party(one.creditors))
        return
    dates, part = record.dates(shown.office), record.parts.get(shown.office)
    if dates is None or part is None or part.state not in LIVE or shown.office in record.asked or not dates.lives(day):
        return
    fee = book.fee(record, shown.office, shown.duty)
    if shown.duty == "renewal-fee" or fee.is_known:
        due = dates.renewal(fee) if shown.duty == "renewal-fee" else fee.next(part.life)
        due = due if due and due.day >= dates.opened else None
        yield (shown.state, shown.owed[0][1]), _of_fee(fee, due, len(record.classes(shown.office)), day)


def _of_fee(fee: Fee, due: Due | None, classes: int, day: int) -> tuple[str, int | None]:
    if due is None or day < due.day:
        return "none" if due is None else "upcoming", 0
    if day >= due.over:
        return "unknown", None
    price, is_exact = fee.price(due, classes, day)
    return "due" if day < due.late[0] else "overdue", price if is_exact else None


def _owed(one: Royalty, record: RightState, day: int) -> tuple[int, bool] | None:
    """What is due less what is paid, and whether the royalty has stopped. None if that is not known."""
    licence, terms = record.licences[one.place], one.terms
    ends = [_end(record, office, day) for office in licence.act.territory]
    if one.paid is None or record.is_divided or None in ends:
        return None
    stops = min(add_term(max(filter(None, ends)), Term(*terms.beyond)), licence.until)
    begins, due, periods = licence.begins, 0, 0
    while begins < min(stops, day):
        periods += 1
        over = add_term(licence.begins, Term(*(periods * length for length in terms.every)))
        if min(over, stops) <= day:
            due += terms.amount * (min(over, stops) - begins) // (over - begins)
        begins = over
    return due - one.paid, stops <= day


def _end(record: RightState, office: OfficeId, day: int) -> int | None:
    """The first day without the right at an office, as it is known on this day; `NEVER` while it lives."""
    part, dates = record.parts.get(office), record.dates(office)
    if part is None or dates is None or office in record.asked or record.classes(office) != record.scope:
        return None
    if part.state not in LIVE:
        return dates.changed if part.ended_by and dates.changed < dates.expires and not part.route else None
    return NEVER if dates.lives(day) else dates.ran_out()
