"""Judges an action: runs the checks that all actions share, then the rule for its verb."""

from typing import assert_never

from ipchain.names import RightId
from ipchain.rights import dealing, filing, importing, maintenance
from ipchain.rights.actions import (
    Action,
    Answer,
    Assign,
    Correct,
    Decide,
    Extend,
    Freeze,
    Import,
    License,
    Oppose,
    Record,
    Register,
    Renew,
    Surrender,
    Unfreeze,
)
from ipchain.rights.lifecycle import Event
from ipchain.rights.parts import Part
from ipchain.rights.right import Right
from ipchain.rights.ruling import Case, Entered, Imported, Refused, Ruling

EVENT_OF: dict[type[Action], Event] = {
    Extend: Event.EXTEND,
    Assign: Event.ASSIGN,
    Record: Event.ASSIGN,
    License: Event.LICENSE,
    Renew: Event.RENEW,
    Surrender: Event.SURRENDER,
    Correct: Event.CORRECT,
    Freeze: Event.FREEZE,
    Unfreeze: Event.UNFREEZE,
}
"""The life-cycle event that each action needs. Oppose and decide check this themselves, for more specific reasons."""


def judge(act: Action, case: Case) -> Ruling | Imported:
    """Return the refusal, or the right after the action. Changes nothing."""
    if isinstance(act, Register):
        return filing.register(act, case)
    if isinstance(act, Import):
        return importing.import_rights(act, case)
    right = case.ledger.right(RightId(act.right))
    if right is None:
        is_elsewhere = isinstance(act, Assign) and case.ledger.is_known_elsewhere(act.right)
        return Refused("title-elsewhere" if is_elsewhere else "unknown-right")
    if isinstance(act, Answer):
        return _add_to_history(filing.answer(act, case, right), case)
    if right.abroad is not None and (reason := _refusal_without_title(act, right)):
        return Refused(reason)
    part = right.part(case.office, case.today)
    if part is None:
        return Refused("no-part-here")
    event = EVENT_OF.get(type(act))
    if event is not None and not part.allows(event):
        return Refused("life-cycle")
    return _add_to_history(_by_rule(act, case, right, part), case)


def _refusal_without_title(act: Action, right: Right) -> str:
    """Only the ledger with the title enters a sale. While the title is on its way, nobody deals in the right."""
    if right.title_place == "moving" and isinstance(act, Assign | License | Surrender | Extend):
        return "title-in-transit"
    return "title-elsewhere" if right.title_place == "elsewhere" and isinstance(act, Assign) else ""


def _by_rule(
    act: Extend | Assign | Record | License | Renew | Surrender | Oppose | Decide | Correct | Freeze | Unfreeze,
    case: Case,
    right: Right,
    part: Part,
) -> Ruling:
    match act:
        case Extend():
            return filing.extend(act, case, right)
        case Assign():
            return dealing.assign(act, case, right, part)
        case Record():
            return dealing.record(case, right, part)
        case License():
            return dealing.license_use(act, case, right, part)
        case Renew():
            return maintenance.renew(case, right, part)
        case Surrender():
            return maintenance.surrender(act, case, right, part)
        case Oppose():
            return maintenance.oppose(act, case, right, part)
        case Decide():
            return maintenance.decide(act, case, right, part)
        case Correct():
            return maintenance.correct(act, case, right)
        case Freeze():
            return maintenance.freeze(act, case, right, part)
        case Unfreeze():
            return maintenance.unfreeze(case, right, part)
        case _:
            assert_never(act)


def _add_to_history(ruling: Ruling, case: Case) -> Ruling:
    """Append an accepted entry to the history of its right."""
    if isinstance(ruling, Refused):
        return ruling
    return Entered(ruling.right.entered(case.at), ruling.outcome, ruling.divided)
