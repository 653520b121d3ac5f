"""The rules for filing a right, extending it to further offices, and their answers.

Each office writes only its own register. An extension records the request at the office of origin, and each designated
office accepts or refuses with an entry of its own. When one office divides a right, the others divide their parts the
same way.
"""

from msgspec.structs import replace

from ipchain.ledger.interned import interned
from ipchain.names import OfficeId, RightId
from ipchain.rights import clauses, priority, routes
from ipchain.rights.actions import Answer, Extend, Register
from ipchain.rights.duties import begun
from ipchain.rights.earlier_marks import EXAMINED
from ipchain.rights.grounds import Grounds
from ipchain.rights.items import FEES
from ipchain.rights.law import TABLES, OfficeLaw
from ipchain.rights.legal_profile import Kind, OppositionMode
from ipchain.rights.lifecycle import Event, Phase
from ipchain.rights.parts import RegisterPart, awaiting, declined_part, without_classes
from ipchain.rights.reasons import LINK_REASONS, REASONS
from ipchain.rights.right import Basis, Designation, Right, shared
from ipchain.rights.ruling import Entered, Ledger, Refused, RuleContext, Ruling
from ipchain.rights.title import sole_title

_KINDS = {kind.value: kind for kind in Kind}
_NICE_CLASSES = frozenset(range(1, 46))


def register(act: Register, case: RuleContext) -> Ruling:
    """File a right at the signing office, which becomes its office of origin."""
    kind = _KINDS.get(act.kind)
    if kind is None:
        return Refused("kind-not-kept")
    if reason := case.law.refusal_of(kind) or _filing_refusal(act, kind, case):
        return Refused(reason)
    # Where the law is unknown, a claim is recorded and not judged.
    judged: tuple[Basis | None, Grounds | None] | Refused = None, None
    if (act.priority_of or act.transforms) and case.law.is_known:
        has_routes = case.law.has(clauses.ROUTES)
        judged = (
            routes.basis_of(act, kind, case) if has_routes else priority.refusal_of_filing(act, kind, case) or judged
        )
    if isinstance(judged, Refused):
        return judged
    basis, period = judged
    lost = basis.lost if basis else ""
    if basis is not None and (transformed := case.ledger.right(act.transforms)) is not None:
        act = replace(act, words=act.words or transformed.words, nice_classes=basis.classes)
    right = Right(
        id=interned(act.right),
        kind=kind,
        origin=case.office,
        filed_on=case.today,
        words=act.words,
        scope=tuple(sorted(act.nice_classes)),
        ipc=act.ipc,
        documents=act.documents,
        priority_of=RightId("") if lost else act.priority_of,
        title=sole_title(act.owner),
        parts=case.ledger.filed_parts(case.office, kind, act.number),
        history=(case.at,),
        basis=basis,
    )
    if act.awaits:
        verbs = [verb for office, verb in act.awaits if office == case.office]
        right = right.with_part(awaiting(right.parts[0], case.law.kinds[kind], verbs))
    if case.ledger.has_earlier_mark(right, case.office):
        part = without_clashes(right.parts[0], case, right)
        if part is None:
            return Refused("earlier-mark", case.law.grounds(clauses.EARLIER_MARKS, kind, EXAMINED))
        right = right.with_part(part)
    for office, name in act.duties:
        if office in case.laws and name in FEES:
            right = begun(right, name, case, office)
    return Entered(right, reason=lost, grounds=period)


def extend(act: Extend, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """The office of origin records which offices are asked to take the right.

    An international registration of a mark that has outlived its basis is still open to further offices,
    as far as the treaty reaches them for this holder.
    """
    is_independent = (
        right.international is not None and right.international.route == "madrid" and not right.fall(case.today)
    )
    if not part.allows(Event.EXTEND) and not (is_independent and act.route in {"", "madrid"}):
        return Refused("life-cycle")
    if (act.route or act.claims_priority) and not case.law.has(clauses.ROUTES):
        return Refused("unreadable")
    neighbours = case.ledger.neighbours
    passes_on = bool(act.to) and neighbours.laws.keys() >= {right.origin, *act.to}  # from one ledger to a third
    if case.office not in {right.origin, right.international and right.international.keeper} and not passes_on:
        return Refused("not-office-of-origin")
    if not act.to:
        return Refused("nothing-asked")
    # Since 2027-01 an office whose part has ended can be designated again.
    held = right.live_parts(case.today) if case.law.has(clauses.ROUTES) else right.parts
    known = {right.origin, *(one.office for one in held), *(asked.office for asked in right.awaiting)}
    if right.abroad is not None:
        known.update(right.abroad.asked, right.abroad.offices)
    for office in act.to:
        if office not in case.laws or not neighbours.reaches(office):
            return Refused("unknown-office")
        if office in known:
            return Refused("already-extended")
        known.add(office)
    extended = routes.designate(right, replace(act, route=routes.route_from(case.law, act.route)), case)
    if isinstance(extended, Refused):
        return extended
    is_direct = any(not one.route for one in extended.awaiting if one.office in act.to)
    if is_direct and not part.allows(Event.EXTEND) and case.law.has(clauses.ENTITLEMENT):
        return Refused("life-cycle")
    concerned = (*act.to, *((extended.international.keeper,) if extended.international else ()))
    return Entered(extended if neighbours.laws.keys().isdisjoint(concerned) else shared(extended))


def answer(act: Answer, case: RuleContext, right: Right) -> Ruling:
    """A designated office takes the right into its register, or refuses it."""
    asked = right.designation(case.office)
    if asked is None:
        return Refused("not-designated")
    if not act.accept and (act.reason not in REASONS or act.reason in LINK_REASONS):
        return Refused("reason-unknown")
    if right.is_tacitly_protected(case.office, case.today):
        part = right.part(case.office, case.today)
        if act.accept and part:
            return Entered(right.with_part(part))
        return Refused("refusal-too-late", routes.to_refuse(asked, case.law, right.kind))
    refusal = obstacle(case.law, right, asked)
    if act.accept and refusal:
        return refusal
    answered = replace(right, awaiting=tuple(other for other in right.awaiting if other is not asked))
    part = _answered_part(act, case, right, asked)
    if refusal is None and not part.is_live and not asked.inherits and act.reason in {"", "earlier-mark"}:
        refusal = Refused("earlier-mark", case.law.grounds(clauses.EARLIER_MARKS, right.kind, EXAMINED))
    grounds = refusal.grounds if refusal else routes.to_enter(right, asked, case.law) if part.is_live else None
    return Entered(_without_old_items(answered, asked, case).with_part(part), grounds=grounds)


def obstacle(law: OfficeLaw, right: Right, asked: Designation) -> Refused | None:
    """Return why the office's law cannot accept the right, if it cannot."""
    if reason := law.refusal_of(right.kind):
        return Refused(reason)
    if asked.inherits and not law.value("transfer.partial_goods", right.kind):
        return Refused("partial-not-allowed", law.grounds(clauses.ASSIGNMENT, right.kind, "transfer.partial_goods"))
    period = routes.to_enter(right, asked, law)
    return Refused("route-closed", period) if period and period.is_over(asked.asked_on) else None


def _answered_part(act: Answer, case: RuleContext, right: Right, asked: Designation) -> RegisterPart:
    # An earlier mark may have reached the register after the office signed its acceptance.
    part = None
    if act.accept and not asked.inherits:
        opened = routes.designated_part(right, asked, case.law, case.today)
        opened = awaiting(opened, case.law.kinds[right.kind], asked.awaits)
        if opened.route and right.international and opened.phase is Phase.PROTECTED:
            opened = routes.within_time_to_refuse(opened, right.kind, case.law)
        part = without_clashes(opened, case, right)
    if part is not None:
        return part
    parent = case.ledger.right(right.divided_from) if act.accept and asked.inherits else None
    held = parent.part(case.office, case.today) if parent else None
    if held is None:
        law = case.law.kinds.get(right.kind)
        return declined_part(case.office, law.cycle if law else TABLES[right.kind][OppositionMode.NONE], case.today)
    return replace(held, number="")


def clashing_classes(right: Right, office: OfficeId, ledger: Ledger) -> tuple[int, ...]:
    """The classes of a mark in which this office finds an earlier one."""
    return tuple(one for one in right.scope if ledger.has_earlier_mark(replace(right, scope=(one,)), office))


def without_clashes(part: RegisterPart, case: RuleContext, right: Right) -> RegisterPart | None:
    """A new part without the classes of earlier marks; None if none is left. Before 2027-01 one clash costs all."""
    if not case.ledger.has_earlier_mark(right, case.office):
        return part
    clashing = clashing_classes(right, case.office, case.ledger)
    goes_on = case.law.has(clauses.PARTIAL_REFUSAL) and clashing != right.scope
    return without_classes(part, clashing, case.today) if goes_on else None


def _without_old_items(right: Right, asked: Designation, case: RuleContext) -> Right:
    """What stood on an office's ended part does not pass to its next one, also not through a division of the right."""
    is_fresh = case.law.has(clauses.FRESH_PART) and not asked.inherits
    if not is_fresh and all(part.office != case.office for part in right.parts):
        return right
    items, office = right.items, case.office
    challenges = (
        replace(one, result="lapsed") if (one.office, one.result) == (office, "pending") else one
        for one in items.challenges
    )
    interests = (
        replace(one, ended_on=one.ended_on or case.today) if one.office == office else one for one in items.interests
    )
    return right.with_items(challenges=tuple(challenges), interests=tuple(interests))


def _filing_refusal(act: Register, kind: Kind, case: RuleContext) -> str:
    if not act.right or not act.owner:
        return "name-missing"
    if case.ledger.right(act.right) is not None:
        return "right-exists"
    if len(_NICE_CLASSES.intersection(act.nice_classes)) < len(act.nice_classes):  # unknown, or named twice
        return "class-unknown"
    return "number-taken" if act.number and not case.ledger.number_is_free(case.office, kind, act.number) else ""
