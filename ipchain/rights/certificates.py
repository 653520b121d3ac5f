"""What a certificate inherits from its right: certificates for goods, and whether a certificate is still true.

A certificate for goods is an entry that names a batch and its holder. It is handed on by a further one.

Not here: whether a certificate is genuine (`ipchain.interop.certificate`).
"""

from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.names import Digest, OfficeId
from ipchain.rights import clauses
from ipchain.rights.actions import Action, HandOver
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Goods, Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling

OUTDATED: Final = ("right-ended", "owner-changed", "goods-handed-on")
"""The reasons for which a genuine certificate is no longer true."""


def hand_over(act: HandOver, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """An owner certifies a batch under a live right, or its holder hands it on. An empty `by` stands for either."""
    if not case.law.has(clauses.CERTIFICATES):
        return Refused("unreadable")
    if not part.is_live:
        return Refused("life-cycle")
    if not act.goods or not act.to:
        return Refused("name-missing")
    held = right.batch(act.goods)
    if held is None and act.by and not right.title.share_of(act.by):
        return Refused("not-owner")
    if held is not None and act.by and act.by != held.holder:
        return Refused("not-holder")
    if held is not None and act.to == held.holder:
        return Refused("same-party")
    return Entered(replace(right, goods=(*right.goods, Goods(act.goods, act.to, case.at))))


def why_outdated(
    right: Right, issuer: OfficeId, entry: Digest, act: Action | None, *, entered_on: date, retitled: int, on: date
) -> str:
    """Return why a certificate of this entry is no longer true; empty if it is, or if the right lacks the entry.

    `retitled` is the length of the right's history when its owners or goods last changed. A certificate of the entry
    that ended the right stays true, and goods stay genuine when the right is sold.
    """
    place = next((number for number, at in enumerate(right.history, 1) if at.entry == entry), None)
    if place is None:
        return ""
    own = right.part(issuer, on)
    # An issuer whose own part was over certifies an entry of another register, and so speaks of the whole right.
    corrections = {one.at for one in right.corrections}
    acted_since = any(at.office == issuer and at not in corrections for at in right.history[place:])
    was_over = own is not None and not own.is_live and own.stays[-1].since <= entered_on and not acted_since
    parts = right.parts_on(on) if own is None or (was_over and right.history[place - 1].office != issuer) else (own,)
    if parts and not any(part.is_live for part in parts):
        ended_on = max(part.stays[-1].since for part in parts)
        if place < len(right.history) or ended_on > entered_on:
            return "right-ended"
    if isinstance(act, HandOver):
        held = right.batch(act.goods)
        return "" if held is not None and held.at.entry == entry else "goods-handed-on"
    return "owner-changed" if retitled > place else ""
