"""What an accepted entry changes in the contents of a right.

Most effects are checked later, by the entries that they must stop or allow and by what offices show at the end. Those
that the entry's own event shows are checked at once: whether the part ended, and whether the right was divided.
"""

from collections.abc import Collection
from copy import deepcopy
from itertools import chain, repeat

from msgspec.structs import replace

from ipchain.checkers.second_reading import licences, payments, periods, priority, refusals
from ipchain.checkers.second_reading.legal_days import NEVER, add_term
from ipchain.checkers.second_reading.record import (
    LIVE,
    PENDING,
    WIPO,
    Asked,
    Attack,
    Claim,
    Deal,
    EntryContext,
    Interest,
    Part,
    RightState,
    awaited_at,
)
from ipchain.checkers.second_reading.shares import Owners, after_sale, same_owners
from ipchain.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights.legal_profile import Kind


def filed(act: acts.Register, case: EntryContext) -> RightState:
    """The right that a filing asks for."""
    book, day, office, scope = case.book, case.day, case.event.signer, frozenset(act.nice_classes)
    record = RightState(act.right, ((act.owner, 1, 1),), kind=Kind(act.kind), origin=office, filed=day, scope=scope)
    record.words, record.shown = act.words, case.record.shown
    record.parts[office] = Part("", day, awaits=awaited_at(office, act.awaits))
    basis = act.transforms or act.priority_of
    earlier = (book.known(basis) or book.dated(basis)) if book.profiles[office].is_known else None
    if earlier is not None and not act.transforms:
        record.claim = priority.claim_of(act, earlier, case)
    elif earlier is not None:
        asked, part = earlier.asked.get(office), earlier.parts.get(office)
        record.words = act.words or earlier.words
        record.scope = scope or frozenset(book.fallen(earlier, office) or ()) - {0}
        came = asked or (part.asked if part else Asked(day))
        ranks = (earlier.rank_by(came, number) for number in record.scope or (None,))
        record.claim = Claim(max(ranks), record.scope, is_transformation=True)
    return record


def imported(holding: acts.Holding, more: acts.Particulars, case: EntryContext) -> None:
    """Follow an existing right. A further office of its territory adds only its part."""
    book, event, office, since = case.book, case.event, case.event.signer, holding.filed_on or case.day
    record, scope = book.record(holding.right), frozenset(holding.nice_classes)
    if record.contents_gap:
        record.contents_gap, record.kind, record.words = "", Kind(holding.kind), holding.words
        record.origin, record.filed, record.scope = office, since, scope
        record.asked = dict.fromkeys(holding.territory, Asked(since))
        record.claim = Claim(more.ranks_from, scope) if more.ranks_from else None
        for number, pledge in enumerate(more.pledges, 1):
            reference, debtor = f"{event.reference}/{holding.right}/{number}", holding.owners[0]
            record.interests.append(Interest(office, reference, "pledge", pledge.pledgee, debtor, pledge.goods))
        for held, goods in zip(holding.licences, chain(more.licence_goods, repeat(())), strict=False):
            territory = held.territory or (office, *holding.territory)
            act = acts.License(
                holding.right, holding.owners[0], held.licensee, territory, held.exclusive, 0, 0, 0, False, goods
            )
            record.licences.append(licences.Granted(office, act, held.begins_on or since, held.until or NEVER))
        book.add(record)
    record.asked.pop(office, None)
    record.parts[office] = Part(holding.state, since, lives_until=holding.expires_on)
    record.entries.append((event.entry, office))


def follow(act: acts.Action, case: EntryContext) -> str:
    """Apply an accepted entry. Returns the key of a violation if its event shows another effect."""
    record, wrong = case.record, ""
    match act:
        case acts.Register():
            if act.number:
                case.book.numbers.add((case.office, act.kind, act.number))
            priority.take(case)
            is_scope_known = record.scope or not act.transforms
            wrong = _examined(case, refusals.clashes(case) if is_scope_known else None)
        case acts.Assign():
            note_deal(act, case)
            wrong = _sold(act, case)
        case acts.Surrender() if refusals.staying(act, case):
            wrong = _lose(case, None, case.day)
        case acts.Surrender() | acts.Refuse():
            wrong = _lose(case, frozenset(act.part_of) or case.classes, case.day)
        case acts.Decide():
            wrong = _decided(act, case)
        case acts.Correct() if act.field == "words":
            record.words = act.value
            case.book.add(record)
        case _:
            _note(act, case)
    return wrong


def _note(act: acts.Action, case: EntryContext) -> None:
    """Apply an entry that changes no part's life and no owner."""
    record, office, reference = case.record, case.office, case.event.reference
    goods = tuple(sorted(set(getattr(act, "part_of", ()))))
    match act:
        case acts.Record():
            record.unrecorded.pop(office, None)
            record.is_owner_at_wipo |= office == WIPO
        case acts.Pay():
            payments.note_payment(act, case)
        case acts.Pledge():
            note_deal(act, case)
            record.interests.append(Interest(office, reference, "pledge", act.to, act.by, goods))
        case acts.Seize():
            record.interests.append(Interest(office, reference, "seizure", act.by, "", ()))
        case acts.Insolvency():
            record.interests.append(Interest(office, reference, "insolvency", act.administrator, act.of, ()))
        case acts.Discharge():
            record.interests = [one for one in record.interests if (one.office, one.holder) != (office, act.by)]
        case acts.Freeze():
            case.part.frozen_by = case.event.signer if case.by_court else act.by or office
        case acts.Unfreeze():
            case.part.frozen_by = ""
        case acts.HandOver():
            record.batches[act.goods] = (act.to, case.event.entry)
            record.hand_overs.add(case.event.entry)
        case _:
            pass


# ---- examination --------------------------------------------------------------------------------


def answered(act: acts.Answer, case: EntryContext, asked: Asked, clashing: frozenset[int] | None) -> str:
    """Follow the answer that has opened a part. `clashing` are the classes of earlier marks before it."""
    if not act.accept:
        return "register-rules.goes-on" if case.event.status_after in LIVE else ""
    return "" if asked.inherits else _examined(case, clashing)


def _examined(case: EntryContext, clashing: frozenset[int] | None) -> str:
    """A new part is without the classes of earlier marks."""
    if clashing is None:
        case.record.leave("like-mark", periods=False)
        return ""
    if clashing and clashing == case.record.scope:
        case.record.parts[case.office] = Part("", case.day)
        return "register-rules.goes-on" if case.event.status_after in LIVE else ""
    case.part.lost = dict.fromkeys(clashing, (case.day, case.day))
    return "register-rules.ended" if case.event.status_after in {"refused", "rejected", "discontinued"} else ""


# ---- losses -------------------------------------------------------------------------------------


def _lose(case: EntryContext, goods: frozenset[int] | None, began: int) -> str:
    """The part loses these classes, and ends if that leaves none. None: the decision is in its favour."""
    after = case.event.status_after
    if goods == case.classes:
        return "register-rules.goes-on" if after in LIVE else ""
    case.part.lost |= dict.fromkeys(goods or (), (began, case.day))
    # Its term may have run out while the decision was pending.
    return "" if after in LIVE or after in {"expired", "ceased"} else "register-rules.ended"


def _decided(act: acts.Decide, case: EntryContext) -> str:
    if case.decided is None:
        return _lose(case, (frozenset(act.part_of) or case.classes) if act.upheld else None, case.day)
    attacks = case.decided.attacks
    first, record = attacks[0], case.record
    uses = refusals.used(first, case)
    goods = frozenset(act.part_of) or refusals.attacked(attacks, case)
    lost = frozenset(one for one in goods if act.upheld and not any(licences.overlap(use, (one,)) for use in uses))
    for one in attacks:
        own = refusals.attacked((one,), case)
        one.lost = tuple(sorted(own & lost))
        if not act.upheld or (record.scope and not one.lost):
            one.result = "lapsed" if record.scope and not own else "dismissed"
        else:
            one.result, one.counts_from = "upheld" if own <= lost else "partly-upheld", _counts_from(one, case)
    if first.ground == "title" and act.upheld and (lost or not case.classes):
        settled = [deal for deal in record.deals if not deal.is_sale]
        return _retitled(case, frozenset() if lost == case.classes else lost, ((first.by, 1, 1),), settled)
    case.part.is_revoked |= act.upheld and lost == case.classes
    if case.state not in LIVE:
        return ""
    if case.part.is_revoked or first.surrendered is None or any(one.surrendered is not None for one in case.pending):
        return _lose(case, lost if act.upheld and first.ground != "title" else None, first.day)
    case.part.lost |= dict.fromkeys(lost, (first.day, case.day))
    return _lose(case, first.surrendered & case.classes, case.day)


def _counts_from(attack: Attack, case: EntryContext) -> int | None:
    word = case.fact(f"challenges.{attack.ground}.counts_from")
    if attack.ground == "opposition" and case.state in PENDING:
        return case.part.filed
    if word != "period-end":
        return {"start": case.part.filed, "request": attack.day, "decision": case.day}.get(word, 0)
    after = case.fact("challenges.non-use.after")
    if after is None or case.dates is None:
        return None
    uses = (
        day
        for office, _, goods, day in case.record.uses
        if office == case.office and licences.overlap(goods, attack.lost)
    )
    return add_term(max((refusals.use_due_from(case), *(day for day in uses if day < attack.day))), after) + 1


# ---- new owners ---------------------------------------------------------------------------------


def note_deal(act: acts.Assign | acts.Pledge, case: EntryContext) -> None:
    """Keep a sale or a pledge for its rank."""
    if isinstance(act, acts.Assign):
        parties = (act.assignor, act.assignee)
        is_whole = act.share_numerator == act.share_denominator and not act.part_of and not act.territory
    else:
        parties, is_whole = (act.by, act.to), False
    event, days = case.event, (act.signed_on or case.day, case.day)
    is_entered, is_sale = event.outcome != "refused", isinstance(act, acts.Assign)
    case.record.deals.append(
        Deal(event.reference, case.office, *parties, *days, act.knew_of, is_entered, is_sale, is_whole)
    )


def _sold(act: acts.Assign, case: EntryContext) -> str:
    record, owners = case.record, after_sale(case.record.owners, act) or ()
    if not refusals.is_sold_by_offices(act, case):
        return _retitled(case, frozenset(act.part_of), owners, record.deals)
    is_whole = all(record.classes(office).issubset(act.part_of or record.scope) for office in act.territory)
    child = _split_off(case, record.scope if is_whole else frozenset(act.part_of), owners, {*act.territory, WIPO})
    child.asked, child.batches = {}, {}
    child.unrecorded = {office: True for office in act.territory if office != case.office}
    for office in set(act.territory):
        if record.classes(office) <= child.scope:
            child.parts[office] = record.parts.pop(office)
            record.unrecorded.pop(office, None)
        else:
            record.parts[office].lost |= dict.fromkeys(child.scope, (NEVER, NEVER))
    for one, offices in ((child, act.territory), (record, record.parts)):
        one.interests = [held for held in one.interests if held.office in offices]
        one.attacks = [attack for attack in one.attacks if attack.office in offices]
    for one, other in ((child, record), (record, child)):
        if one.basis is not None and one.basis not in one.parts:
            one.sold_basis = one.sold_basis or other.parts.get(one.basis)
            if one.sold_basis is None and one.basis in other.asked and other.asked[one.basis].inherits:
                one.leave("basis")  # its office has not yet divided the basic mark
        periods.rest_on_own_parts(one)
    return "" if same_owners(case.event.owners, record.owners) else "register-rules.not-divided"


def _retitled(case: EntryContext, goods: frozenset[int], owners: Owners, deals: list[Deal]) -> str:
    """The right, or these goods of it, has new owners and keeps these deals. Every other register must record that."""
    record, others = case.record, case.live - {case.office}
    record.unrecorded |= dict.fromkeys(others, True)
    if not goods or goods >= refusals.goods_at(case, case.live):
        if not same_owners(owners, record.owners):
            record.retitled = len(record.entries)
        record.owners, record.is_owner_at_wipo, record.deals = owners, case.office == WIPO, deals
        return "" if same_owners(case.event.owners, owners) else "register-rules.divided"
    child = _split_off(case, goods, owners, (case.office,))
    child.origin, child.unrecorded, child.deals = case.office, {}, list(deals)
    child.asked = dict.fromkeys(others, Asked(case.day, inherits=True)) | record.asked
    record.scope, record.retitled = record.scope - goods, len(record.entries)
    return "" if same_owners(case.event.owners, record.owners) else "register-rules.not-divided"


def _split_off(case: EntryContext, goods: frozenset[int], owners: Owners, offices: Collection[OfficeId]) -> RightState:
    """A right of its own, with all that stands on these parts."""
    record, name = case.record, case.book.free_name(case.record.name)
    record.is_divided = True
    child = replace(deepcopy(record), name=name, parent=record.name, scope=goods, owners=owners, retitled=0, shown={})
    child.sold_basis = record.sold_basis
    child.parts = {office: part for office, part in child.parts.items() if office in offices}
    periods.rest_on_own_parts(child)
    case.book.add(child)
    return child
