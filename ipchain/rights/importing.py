"""The rules for entering rights that existed before the ledger.

An import is no filing: the office states each right's state and dates, and nothing is examined again. An entry takes
all its rights or none. A right with a wider territory waits for the other offices, and each adds its own part with an
import of its own.

An existing right can be in a state in which no filed right rests here, such as an application that is not examined yet.
It therefore follows its office's table with further rows (`table_for_imports`).

Not here: reading an office's files (`ipchain.scenario.holdings`).
"""

from collections.abc import Sequence
from datetime import date
from fractions import Fraction
from itertools import chain, repeat
from typing import Final

from msgspec.structs import replace

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import HeldLicence, Holding, Import, Particulars
from ipchain.rights.calendar import LAST_DAY
from ipchain.rights.items import Interest
from ipchain.rights.law import KindLaw, table_for_imports
from ipchain.rights.legal_profile import Kind
from ipchain.rights.licences import Licence, collisions
from ipchain.rights.lifecycle import State
from ipchain.rights.parts import RegisterPart, existing_part
from ipchain.rights.right import Basis, Designation, Right
from ipchain.rights.routes import resting_on
from ipchain.rights.ruling import Imported, Refused, RuleContext
from ipchain.rights.title import Title, Token, sole_title

_KINDS: Final = {kind.value: kind for kind in Kind}
_STATES: Final = {state.value: state for state in State}
_NICE_CLASSES: Final = frozenset(range(1, 46))
_LAST_ORDINAL: Final = LAST_DAY.toordinal()


def import_rights(act: Import, case: RuleContext) -> Refused | Imported:
    """Enter existing rights in the signing office's register."""
    if not act.holdings:
        return Refused("nothing-asked")
    if len({holding.right for holding in act.holdings}) < len(act.holdings):
        return Refused("right-exists")
    numbers = [(holding.kind, holding.number) for holding in act.holdings if holding.number]
    if len(set(numbers)) < len(numbers):
        return Refused("number-taken")
    rights, particulars = [], {one.right: one for one in act.particulars}
    for holding in act.holdings:
        known, more = case.ledger.right(holding.right), particulars.get(holding.right)
        if reason := _refusal(holding, known, case) or (more and _refusal_of_particulars(more, holding)):
            return Refused(reason)
        part = part_of(holding, case.office, case.law.kinds[_KINDS[holding.kind]], case.today)
        if known is not None:
            rights.append(_with_part(known, part, case))
        else:
            right = _new_right(holding, part, more.licence_goods if more else (), case)
            rights.append(_with_particulars(right, more, case) if more else right)
    return Imported(tuple(rights))


def part_of(holding: Holding, office: OfficeId, law: KindLaw, today: date) -> RegisterPart:
    """The part that a valid holding has in an office's register, before the calendar moves it."""
    days = (holding.filed_on, holding.published_on, holding.registered_on, holding.expires_on)
    filed_on, published_on, registered_on, expires_on = (date.fromordinal(day) if day else None for day in days)
    return existing_part(
        RegisterPart(office, table_for_imports(law.cycle), _STATES[holding.state], holding.number, filed_on or today),
        law,
        today,
        published_on=published_on,
        registered_on=registered_on,
        expires_on=expires_on,
    )


def _refusal(holding: Holding, known: Right | None, case: RuleContext) -> str:
    kind = _KINDS.get(holding.kind)
    if kind is None:
        return "kind-not-kept"
    if reason := case.law.refusal_of(kind):
        return reason
    if known is not None and (known.kind is not kind or known.designation(case.office) is None):
        return "right-exists"
    if _STATES.get(holding.state) not in table_for_imports(case.law.kinds[kind].cycle).imported:
        return "life-cycle"
    if holding.number and not case.ledger.number_is_free(case.office, kind, holding.number):
        return "number-taken"
    if not holding.right or not holding.owners or not all(holding.owners):
        return "name-missing"
    if len(_NICE_CLASSES.intersection(holding.nice_classes)) < len(holding.nice_classes):
        return "class-unknown"
    days = [holding.filed_on, holding.published_on, holding.registered_on, holding.expires_on]
    for licence in holding.licences:
        days += (licence.begins_on, licence.until)
    if min(days) < 0 or max(days) > _LAST_ORDINAL:
        return "date-impossible"
    return _refusal_of_reach(holding, case) if holding.territory or holding.licences else ""


def _refusal_of_reach(holding: Holding, case: RuleContext) -> str:
    reach = {case.office, *holding.territory}
    if len(reach) <= len(holding.territory):
        return "already-extended"
    if not reach <= case.laws.keys():
        return "unknown-office"
    if not all(licence.licensee for licence in holding.licences):
        return "name-missing"
    return "" if all(reach.issuperset(one.territory) for one in holding.licences) else "territory-outside-right"


def _refusal_of_particulars(more: Particulars, holding: Holding) -> str:
    if not all(0 <= day <= _LAST_ORDINAL for day in (more.ranks_from, *(one.entered_on for one in more.pledges))):
        return "date-impossible"
    if not all(one.pledgee for one in more.pledges):
        return "name-missing"
    if more.basic_mark and (holding.kind != Kind.TRADE_MARK.value or more.basic_mark == holding.right):
        return "route-not-offered"
    limited = (*more.licence_goods, *(one.goods for one in more.pledges))
    return "" if all(map(_NICE_CLASSES.issuperset, limited)) else "class-unknown"


def _with_particulars(right: Right, more: Particulars, case: RuleContext) -> Right:
    if more.ranks_from:
        basis = Basis("priority", more.priority_of, date.fromordinal(more.ranks_from), right.scope)
        right = replace(right, priority_of=more.priority_of, basis=basis)
    pledges = (
        Interest(
            case.office,
            f"{case.reference}/{right.id}/{number}",
            "pledge",
            one.pledgee,
            right.title.tokens[0].owner,
            one.goods,
            date.fromordinal(one.entered_on) if one.entered_on else case.today,
        )
        for number, one in enumerate(more.pledges, 1)
    )
    right = right.with_items(interests=tuple(pledges))
    return resting_on(right, more.basic_mark, OfficeId(more.basic_at), case) if more.basic_mark else right


def _new_right(holding: Holding, part: RegisterPart, goods: Sequence[tuple[int, ...]], case: RuleContext) -> Right:
    licences: list[Licence] = []
    for held, classes in zip(holding.licences, chain(goods, repeat(())), strict=False):
        licence = replace(_licence(held, len(licences) + 1, holding, part, case), goods=classes)
        licences.append(replace(licence, conflicts=collisions(licence, licences)))
    return Right(
        id=holding.right,
        kind=_KINDS[holding.kind],
        origin=case.office,
        filed_on=part.filed_on,
        words=holding.words,
        scope=tuple(sorted(holding.nice_classes)),
        ipc=(),
        documents=(),
        priority_of=RightId(""),
        title=_equal_shares(holding.owners),
        parts=(part,),
        history=(case.at,),
        awaiting=tuple(Designation(office, part.filed_on) for office in holding.territory),
        licences=tuple(licences),
    )


def _with_part(right: Right, part: RegisterPart, case: RuleContext) -> Right:
    """A further office takes the right into its register. Title and licences stay as the first one entered them."""
    awaiting = tuple(asked for asked in right.awaiting if asked.office != case.office)
    return replace(right, awaiting=awaiting).with_part(part).entered(case.at)


def _equal_shares(owners: tuple[PartyId, ...]) -> Title:
    """Registers name co-owners without their shares."""
    if len(owners) == 1:
        return sole_title(owners[0])
    share = Fraction(1, len(owners))
    return Title(tuple(Token(number, 1, owner, share) for number, owner in enumerate(owners, 1)), len(owners))


def _licence(held: HeldLicence, number: int, holding: Holding, part: RegisterPart, case: RuleContext) -> Licence:
    return Licence(
        number=number,
        office=case.office,
        licensor=holding.owners[0],
        licensee=held.licensee,
        territory=tuple(sorted(set(held.territory or (case.office, *holding.territory)))),
        exclusive=held.exclusive,
        begins=date.fromordinal(held.begins_on) if held.begins_on else part.filed_on,
        until=date.fromordinal(held.until) if held.until else None,
        may_sublicense=False,
        parent=0,
        entry=case.at.entry,
    )
