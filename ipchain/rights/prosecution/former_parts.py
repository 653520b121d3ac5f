"""Keeps the licences of an ended part from reviving when its office is designated again.

A right has one part for each office, so a new filing replaces the ended one. The designation therefore notes when
that part ended. The licences themselves stay unchanged: another ledger may keep them, or no register at all.
"""

from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import day_after
from ipchain.rights.records.right import ClassEnd, FormerPart, Right
from ipchain.rights.records.ruling import RuleContext

_POSSIBLY_BINDING_REFUSALS = frozenset({"licence-not-recordable", "exclusive-conflict", "not-owner"})


def note_former_part(right: Right, office: OfficeId, case: RuleContext) -> Right:
    """Return the right with a note of its earlier part at an office that is designated today, if it had one."""
    if not case.law.has(clauses.LICENCE_ENDS_WITH_RIGHT):
        return right

    entries = {licence.entry for licence in right.licences if office in licence.territory}
    is_on_ledger = case.ledger.right(right.id) is not None  # it may be arriving with its title
    dealings = case.ledger.list_lineage_dealings(right.id) if is_on_ledger else ()
    for act in dealings:
        if act.is_licence_for(office) and act.refusal in _POSSIBLY_BINDING_REFUSALS:
            entries.add(act.entry)
    former_part = FormerPart(office, case.today, tuple(sorted(entries)))

    part = right.find_part(office, case.today)
    if part is not None and PHASE[part.status_history[0].state] is not Phase.ENDED:
        classes = right.nice_classes or (0,)
        former_part = replace(
            former_part,
            signed_before=min(day_after(part.status_history[-1].since), case.today),
            ends=tuple(_find_class_end(right, office, nice_class, case.today) for nice_class in classes),
            has_expired=part.state is State.EXPIRED,
        )
    elif not entries or (part is not None and any(former.office == office for former in right.former_parts)):
        return right  # a designation that the office declined had no licences of its own
    return replace(right, former_parts=(*right.former_parts, former_part))


def _find_class_end(right: Right, office: OfficeId, nice_class: int, today: date) -> ClassEnd:
    goods = (nice_class,) if nice_class else ()
    local_right = right.narrow_to_register(office, today)
    end = local_right.find_end_at(office, today, goods)
    royalty_end = local_right.without_retroactivity().find_end_at(office, today, goods)
    return ClassEnd(nice_class, end.day if end else today, royalty_end.day if royalty_end else today)
