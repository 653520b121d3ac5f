"""What an office must show of a right at the end of a run, and say of a certificate.

Each function yields a subject, what the office shows, and what the entries give.
"""

from collections.abc import Iterator
from datetime import date
from itertools import pairwise

from ipchain.checkers.second_reading.legal_days import NEVER, after_period
from ipchain.checkers.second_reading.licences import overlap
from ipchain.checkers.second_reading.office_facts import closing_of, get_fact_value
from ipchain.checkers.second_reading.record import (
    LIVE,
    WIPO,
    Book,
    Deal,
    RightState,
    is_open_to,
    standing,
)
from ipchain.checkers.second_reading.shares import Owners, same_owners
from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Effect, Kind, LegalProfile
from ipchain.trace import ItemsShown, RegisterShown

Compared = Iterator[tuple[str, object, object]]


def compared(register: RegisterShown, items: ItemsShown, record: RightState, book: Book) -> Compared:
    """Compare one office's view of a right with its entries."""
    live = frozenset(office for office, state in register.statuses if state in LIVE and office in record.parts)
    for office, classes in items.classes:
        if office in live:
            yield "classes", classes, tuple(sorted(record.classes(office)))
    yield "uses", [use[1:3] for use in items.uses], [use[1:3] for use in record.uses]
    yield from _licensees(register, record, live, book.ledger_day)
    yield from _challenges(items, record, dict(register.statuses))
    interests = sorted(one.reference for one in standing(record, live))
    yield "interests", sorted(one[1] for one in items.interests), interests
    for office in sorted(live):
        yield from _ranks([one for one in items.interests if one[0] == office], record, book.profiles[office])
    for office, owners in items.owners_in_law:
        due = _owners_in_law(record, book.profiles[office]) if office in live else None
        if due is not None and not same_owners(owners, due):
            yield "owners-in-law", [one[0] for one in owners], [one[0] for one in due]


def lives(register: RegisterShown, record: RightState, book: Book, day: int) -> Compared:
    """A right whose periods are known lives exactly as long as they say."""
    for office, state in register.statuses:
        if record.dates(office) and office not in record.asked and (due := book.lives(record, office, day)) is not None:
            yield (
                "life",
                (office, state),
                (office, state if due == (state in LIVE) else "in-force" if due else "expired"),
            )


def last_day(record: RightState, office: OfficeId, day: int) -> str | None:
    """The last day of a national part that is protected, or that dates have ended; empty if the law does not say."""
    dates, part = record.dates(office), record.parts.get(office)
    if (
        dates is None
        or part is None
        or part.state not in LIVE
        or part.is_revoked
        or dates.follows
        or office in record.asked
    ):
        return None
    if dates.lives(day):
        return iso(dates.expires - 1) if dates.stage_on(day) == "protected" and dates.expires < NEVER - 1 else None
    if dates.lapses <= dates.expires and dates.lapse_counts is None:
        return ""
    end = dates.ran_out()
    if end is not None and record.scope and not record.classes(office) and dates.protected < end:
        days = [_lost_from(record, office, number) for number in record.scope]
        end = None if None in days else min(end, max(filter(None, days)))
    return None if end is None else iso(end - 1)


def _lost_from(record: RightState, office: OfficeId, number: int) -> int | None:
    """The day from which a part is without a class; None if unknown. A division may leave it none but lost ones."""
    part = record.parts[office]
    for one in record.attacks:
        if one.office == office and one.ground != "title" and number in one.lost and one.day >= part.filed:
            return None if one.counts_from is None else one.counts_from or one.decided
    return part.lost[number][1] if number in part.lost else None


def _licensees(register: RegisterShown, record: RightState, live: frozenset[OfficeId], day: int) -> Compared:
    """The run may have ended after the day of its last entry, so a licence with a term may be over."""
    if record.asked:
        return  # silence may have protected it since
    held = [
        one
        for one in record.licences
        if any(
            overlap(one.act.part_of, tuple(record.classes(office))) for office in live.intersection(one.act.territory)
        )
    ]
    possible = {one.act.licensee for one in held if one.until > day}
    certain = {one.act.licensee for one in held if one.until == NEVER and one.begins <= day}
    yield "licensees", sorted(register.licensees), sorted(certain | possible.intersection(register.licensees))


def _challenges(items: ItemsShown, record: RightState, states: dict[OfficeId, str]) -> Compared:
    shown = {row[:2]: row[6:] for row in items.challenges}
    for one in record.attacks:
        if one.reference and one.office in record.parts and one.office not in record.asked:
            is_open = is_open_to(one.ground, states.get(one.office, ""), record.parts[one.office])
            result = "lapsed" if one.result == "pending" and not is_open else one.result
            due = (result, one.lost, iso(one.counts_from or 0))[: 2 if one.counts_from is None else 3]
            said = shown.get((one.office, one.reference), ())[: len(due)]
            yield "challenges", (one.reference, *said), (one.reference, *due)


def iso(day: int) -> str:
    """A day as events write it; empty for 0."""
    return date.fromordinal(min(day, NEVER - 1)).isoformat() if day else ""


# ---- rival deals --------------------------------------------------------------------------------


def _ranks(rows: list[tuple[OfficeId, str, str, str, int]], record: RightState, law: LegalProfile) -> Compared:
    """Of two pledges with a rank, the one that prevails comes first."""
    deals = {deal.reference: (place, deal) for place, deal in enumerate(record.deals)}
    ranked = [deals[row[1]] for row in rows if row[4] and row[1] in deals]
    effect = get_fact_value(law.fact("registers.KIND.rank.pledge_effect", record.kind))
    for pair in pairwise(ranked) if len(rows) == 2 else ():
        first, second = (deal for _, deal in sorted(pair, key=lambda one: (one[1].day, one[0])))
        if winner := _prevails(first, second, effect, record.kind, law):
            yield "first-pledge", pair[0][1].reference, winner.reference


def _owners_in_law(record: RightState, law: LegalProfile) -> Owners | None:
    """The owners under one office's law, for the histories that this reading knows; None for the others.

    These are sales that nobody rivals, and a sale of the whole right that one other buyer rivals.
    """
    if not law.is_known:
        return ()
    effect = law.transfer.effect_by_kind.get(record.kind, law.transfer.effect).value
    sales = [deal for deal in record.deals if deal.is_sale]
    is_madrid = (record.asked.get(law.office) or record.parts[law.office]).route == "madrid"
    is_unrecorded = False if is_madrid and record.is_owner_at_wipo else record.unrecorded.get(law.office, False)
    if all(deal.is_entered for deal in sales) and (effect is not Effect.CONSTITUTIVE or not sales):
        return record.owners
    first, seller = sales[0], sales[0].grantor
    if not first.is_entered or not all(one.is_whole and one.grantor == seller for one in sales):
        return None
    if is_unrecorded is None or record.parts[law.office].filed >= first.day > record.filed:
        return None
    if first.office == WIPO and not (is_madrid and record.is_owner_at_wipo):
        return None
    if len(sales) == 1:
        return ((seller, 1, 1),) if is_unrecorded and first.office != law.office else record.owners
    rival = sales[1]
    if len(sales) > 2 or rival.is_entered or {first.office, rival.office} != {law.office} or rival.signed >= first.day:
        return None
    winner = _prevails(first, rival, effect, record.kind, law)
    return None if winner is None else ((winner.grantee, 1, 1),)


def _prevails(first: Deal, second: Deal, effect: Effect | None, kind: Kind, law: LegalProfile) -> Deal | None:
    """Which of two deals prevails, where `first` was entered before the other was handed in. None: not known here."""
    if effect is Effect.CONSTITUTIVE or (effect not in {None, Effect.NONE} and first.day < second.signed):
        return first
    if first.signed == second.signed or effect is None:
        return None
    older, newer = sorted((first, second), key=lambda deal: deal.signed)
    knew = newer.knew_of == older.reference
    if effect is Effect.DECLARATORY:
        return older
    if older is first and first.day == second.signed:
        return None
    if effect is Effect.THIRD_PARTY:
        # EUTMR Art. 27(1); where knowledge does not count, the first entry wins.
        counts = get_fact_value(law.fact("registers.KIND.rank.knowledge_counts", kind))
        return None if counts is None else first if not counts else older if knew else newer
    within = get_fact_value(law.fact("transfer.record_within", kind))
    if effect is not Effect.RACE_NOTICE or within is None:
        return None
    # 35 USC 261
    return older if knew or older.day < after_period(older.signed, within, closing_of(law)) else newer


# ---- certificates -------------------------------------------------------------------------------


def why_outdated(record: RightState, entry: str, issuer: OfficeId, book: Book, last_day: int) -> set[str] | None:
    """What an office may say of a genuine certificate until `last_day`: a reason, or nothing. None: anything."""
    place = next((place for place, one in enumerate(record.entries, 1) if one[0] == entry), None)
    if place is None or issuer not in record.parts:
        return None
    lives = {book.lives(record, issuer, day) for day in (book.ledger_day, last_day)}
    is_own = record.entries[place - 1][1] == issuer and place < len(record.entries)
    if lives == {False} and (is_own or place < record.parts[issuer].ended_by):
        return {"right-ended"}
    if entry in record.hand_overs:
        reason = "" if any(entry == newest for _, newest in record.batches.values()) else "goods-handed-on"
    else:
        reason = "owner-changed" if record.retitled > place else ""
    return {reason} if lives == {True} else {reason, "right-ended"}
