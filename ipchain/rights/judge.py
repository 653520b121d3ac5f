"""Judges an action: runs the checks that all actions share, then the rule for its verb."""

from ipchain.identity.confidential import Fingerprint
from ipchain.rights import clauses
from ipchain.rights.actions import VERB_OF, Action, Deposit, Erase, HandOut, Import, Publish
from ipchain.rights.acts import ACTS, ActKind
from ipchain.rights.deposits import with_deposit
from ipchain.rights.duties import with_lapses
from ipchain.rights.grounds import Grounds
from ipchain.rights.law import OfficeLaw
from ipchain.rights.lifecycle import Event
from ipchain.rights.right import Right
from ipchain.rights.royalties import owed_once
from ipchain.rights.ruling import Entered, Imported, Refused, RuleContext, Ruling


def judge(act: Action, case: RuleContext, fingerprint: Fingerprint | None = None) -> Ruling | Imported:
    """Return the refusal, or the right after the action and the deposit that came with it. Changes nothing."""
    if fingerprint is None:
        return Refused("unreadable") if type(act) is Deposit else _judge(act, case)
    if not case.law.has(clauses.DEPOSITS) or isinstance(act, HandOut | Publish | Erase | Import):
        return Refused("unreadable")
    ruling = _judge(act, case)
    return ruling if isinstance(ruling, Refused) else with_deposit(ruling, act, fingerprint, case)


def _judge(act: Action, case: RuleContext) -> Ruling | Imported:
    kind = ACTS[VERB_OF[type(act)]]
    if not kind.is_readable(act, case.law):
        return Refused("unreadable")
    if kind.needs == "nothing":
        return kind.rule(act, case)
    if getattr(act, "ordered", False) and case.at.office not in case.courts:
        return Refused("not-a-court")
    right = case.ledger.right(act.right)
    if right is None:
        is_elsewhere = kind.moves_title and case.ledger.is_known_elsewhere(act.right)
        return Refused("title-elsewhere" if is_elsewhere else "unknown-right")
    if kind.needs == "right":
        return _add_to_history(kind.rule(act, case, right), case)
    if right.abroad is not None and (reason := _refusal_without_title(kind, right)):
        return Refused(reason)
    part = right.part(case.office, case.today)
    if part is None:
        return Refused("title-elsewhere" if kind.moves_title and right.title_place == "elsewhere" else "no-part-here")
    # A designation ends in the state of an application at WIPO, for which its own table may have no row.
    is_always_open = kind.event is Event.CORRECT and not part.is_live and case.law.has(clauses.STATED_DAYS)
    if kind.event is not None and not part.allows(kind.event) and not is_always_open:
        return Refused("life-cycle")
    if kind.permitted_by and (forbidden := _prohibition(act, kind, case, right)):
        return Refused(f"not-{kind.permitted_by}", forbidden)
    return _add_to_history(kind.rule(act, case, right, part), case)


def _prohibition(act: Action, kind: ActKind, case: RuleContext, right: Right) -> Grounds | None:
    """The law of a register that the dealing reaches, if it forbids it for this kind of right. Heirs can take any."""
    named = getattr(act, "territory", (case.office,))
    laws = (case.laws[part.office] for part in right.live_parts(case.today) if not named or part.office in named)
    path = f"registers.KIND.{kind.permitted_by}"
    forbidding = (law.grounds(kind.clause, right.kind, path) for law in laws if law.value(path, right.kind) is False)
    return None if getattr(act, "inherited", False) else next(forbidding, None)


def _refusal_without_title(kind: ActKind, right: Right) -> str:
    """A ledger that has sent the title enters no dealing until it has the answer.

    Only the ledger with the title enters a sale. Of a shared record, the register finds that by comparison.
    """
    if right.title_place == "moving" and kind.is_dealing:
        return "title-in-transit"
    return "title-elsewhere" if right.title_place == "elsewhere" and kind.moves_title and not right.is_shared else ""


def _add_to_history(ruling: Ruling | Imported, case: RuleContext) -> Ruling | Imported:
    """Append an accepted entry to the history of its right, and follow what it means for the right's duties."""
    if not isinstance(ruling, Entered):
        return ruling
    right, divided = ruling.right, ruling.divided
    if right.items.duties:
        right, divided = with_lapses(right, case), divided and owed_once(divided, right)
    return Entered(right.entered(case.at), ruling.outcome, divided, grounds=ruling.grounds)


def is_order(act: Action, law: OfficeLaw) -> bool:
    """True if a court signs this action for the register that it binds. A dealing must say that it is ordered."""
    kind = ACTS[VERB_OF[type(act)]]
    return kind.is_order or (law.has(clauses.ORDERS) and kind.needs != "nothing" and getattr(act, "ordered", True))
