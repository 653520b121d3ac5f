"""The sale of a right at some of its offices: their parts become a right of their own.

A designation that is sold has an international registration of its own, which is renewed separately, and still
depends on the basic mark (Madrid Protocol Art. 9 and 6(3)).

Not here: the checks that every sale must pass (`dealing`).
"""

from collections.abc import Collection

from msgspec.structs import replace

from ipchain.names import OfficeId, RightId
from ipchain.rights.calendar import LAST_DAY
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.parts import RegisterPart, without_classes
from ipchain.rights.right import Right
from ipchain.rights.ruling import Entered, RuleContext
from ipchain.rights.title import Title


def split(
    right: Right, offices: Collection[OfficeId], goods: tuple[int, ...], name: RightId, title: Title, case: RuleContext
) -> Entered:
    """Split off the live parts at these offices, or only these goods of them, under a new name and title."""
    sold = [part for part in right.live_parts(case.today) if part.office in offices]
    rest = right
    for part in sold:
        # Classes that are sold have not fallen, so no designation loses them with its basis.
        rest = rest.with_part(without_classes(part, goods, LAST_DAY))
    gone = {part.office for part in sold if not goods or set(right.classes_in(part)) <= set(goods)}
    rest = _with_parts(rest, tuple(part for part in rest.parts if part.office not in gone), gone)
    rest = replace(rest, unrecorded_at=tuple(office for office in right.unrecorded_at if office not in gone))
    international = [part for part in right.parts if part.office == INTERNATIONAL_BUREAU]
    others = {part.office for part in right.parts}.difference(offices)
    divided = replace(
        _with_parts(right, (*international, *sold), others),
        id=name,
        scope=goods or right.scope,
        title=title,
        unrecorded_at=tuple(sorted(set(offices) - {case.office})),
        awaiting=(),
        tacit=(),
        goods=(),
        history=(*right.history, case.at),
        divided_from=right.id,
    )
    return Entered(_resting_on(divided, rest), divided=_resting_on(rest, divided))


def _with_parts(right: Right, parts: tuple[RegisterPart, ...], without: Collection[OfficeId]) -> Right:
    """The right with these parts, and without the challenges and interests of the other offices."""
    return replace(right, parts=parts).with_items(
        challenges=tuple(one for one in right.items.challenges if one.office not in without),
        interests=tuple(one for one in right.items.interests if one.office not in without),
    )


def _resting_on(holder: Right, right: Right) -> Right:
    """The right, which follows `holder` if the basic mark has gone there. A division by goods may have none."""
    international = right.international
    if international is None or international.basis_in:
        return right
    there = (*(part.office for part in holder.parts), *(one.office for one in holder.awaiting if one.inherits))
    is_here = any(part.office == international.basis for part in right.parts)
    return following(holder, right) if international.basis in there and not is_here else right


def following(holder: Right, right: Right) -> Right:
    """The right with the fate of the one that holds its basic mark, as that will be unless another entry comes."""
    assert right.international is not None, right.id
    if any(part.office == right.international.basis for part in holder.parts):
        # An imported basic mark does not know the registrations that rest on it.
        holder = replace(holder, international=replace(right.international, fall=None, lost=()))
    fate = {"basis_in": holder.id, "fall": holder.fall(LAST_DAY), "lost": holder.lost_with_basis()}
    return replace(right, international=replace(right.international, **fate))
