"""The recorded dealings, the offices that each concerns, and its legal effect there.

An office lists all executed dealings and extensions, including refused ones, and states their effect under its own law
only. A licence concerns its territory, an assignment every office where the right was live, a pledge its register, an
extension the designated offices. The International Bureau has no territory.

Not here: the rules of effect (`legal_effect`), and when a status is settled (`settling`).
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from itertools import count
from typing import Final

from msgspec import Struct

from ipchain.names import Digest, OfficeId, RightId
from ipchain.rights import clauses
from ipchain.rights.actions import Action, Answer, Assign, Extend, License, Pledge, Record
from ipchain.rights.calendar import add_term, is_ordinal, is_term
from ipchain.rights.legal_effect import (
    INTERNATIONAL_BUREAU,
    UNDER_UNKNOWN_LAW,
    Dealing,
    DealingVerb,
    End,
    Ground,
    LegalEffect,
    Route,
    effect_of,
    ended,
    flawed,
    ground,
)
from ipchain.rights.legal_profile import Kind, LegalProfile, Term
from ipchain.rights.licences import Licence, goods_overlap
from ipchain.rights.lifecycle import PHASE, Phase
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.settling import LifeView, opposed_while, protected_on, settled_on
from ipchain.rights.view import Owners
from ipchain.structs import replaceable

RECORDED: Final = (Assign, Record, License, Extend, Answer, Pledge)
"""The actions that are kept: dealings, sales that further offices took over, and the answers to an extension."""


@replaceable
class Act(Struct, frozen=True):
    """One executed entry. `asked_on` is the legal date at the office that handed it in, `executed_on` the ledger's.

    `refusal` is the reason code of an entry that was refused, else empty. Since the edition 2027-01, `owners` are the
    owners of record before it, and `divided` is the right that it split off.
    """

    reference: str
    register: OfficeId
    entry: Digest
    action: Action
    asked_on: date
    executed_on: date
    refusal: str
    owners: Owners = ()
    divided: str = ""


@replaceable
class EffectView(Struct, frozen=True):
    """What one office says of one act on one legal date.

    `recorded_at` is the office whose entry counts here, or that was asked for one; `contract_on` the day of the
    contract (of the request, for an extension); `entered_on` the day of the entry, None when it was refused.
    `conflicts` are the references of earlier licences that a licence collides with.
    """

    office: OfficeId
    right: RightId
    reference: str
    verb: str
    recorded_at: OfficeId
    route: Route
    contract_on: date
    entered_on: date | None
    effect: LegalEffect
    conflicts: tuple[str, ...] = ()


class Known(Struct, frozen=True):
    """What is known on the day `on` besides the entries: the rights, and by reference the flaws and the ranks.

    `by_class_alone` asks as the editions before 2027-01 did: nothing ends, and WIPO counts as a territory.
    """

    rights: Mapping[RightId, Right]
    on: date
    flaws: Mapping[str, str]
    ranks: Mapping[tuple[RightId, str], LegalEffect]
    by_class_alone: bool
    inherited: Mapping[RightId, Collection[Digest]]
    """For a shared right that was split off another, the entries that it inherits, those of other ledgers included."""
    _licences: dict[RightId, dict[Digest, Licence]] = {}

    def licence(self, right: Right, entry: Digest) -> Licence | None:
        """The licence that this entry has put on the right."""
        if right.licences and right.id not in self._licences:
            self._licences[right.id] = {one.entry: one for one in reversed(right.licences)}
        return self._licences[right.id].get(entry) if right.licences else None


class ActsByOffice:
    """The places of the acts that can concern each office: most are extensions to others, and their answers."""

    def __init__(self, acts: Sequence[Act]) -> None:
        self._acts = acts
        self.count: Final = len(acts)
        self.at_all: Final[list[int]] = []
        self._at_one: defaultdict[OfficeId, list[int]] = defaultdict(list)
        for place, act in enumerate(acts):
            if type(act.action) is Answer:
                self._at_one[act.register].append(place)
            elif type(act.action) is Extend:
                for office in dict.fromkeys(act.action.to):
                    self._at_one[office].append(place)
            else:
                self.at_all.append(place)

    def at(self, office: OfficeId) -> list[tuple[int, Act]]:
        """The office's acts with their places, in order."""
        return [(place, self._acts[place]) for place in sorted(self.at_all + self._at_one[office])]


def effects_at(
    office: OfficeId, acts: Sequence[Act] | ActsByOffice, law_of: Callable[[int], LegalProfile], known: Known
) -> tuple[EffectView, ...]:
    """Return the effect of each act at this office. `law_of(i)` is the office's law when act `i` was executed."""
    if office == INTERNATIONAL_BUREAU and not known.by_class_alone:
        return ()
    here = (acts if isinstance(acts, ActsByOffice) else ActsByOffice(acts)).at(office)
    by_entry = {act.entry: act.reference for _, act in here}
    taken_over, declined = _taken_over(here, office), _declined(here)
    views = []
    for place, act in here:
        right = known.rights.get(act.action.right)
        if right is None or not _concerns(act, right, office):
            continue
        profile = law_of(place)
        if isinstance(act.action, Extend):
            views.append(_of_extension(act, right, office, declined.get(right.id, ""), profile, known))
        elif isinstance(act.action, Assign | License | Pledge):
            entry = _counting_here(act, taken_over.get(right.id, ()), place, office)
            views.append(_of_dealing(act, act.action, entry, right, office, profile, known, by_entry))
    return tuple(views)


def life_at(office: OfficeId, right: Right, profile: LegalProfile, on: date) -> LifeView | None:
    """The right's life in this office's register as of a legal date; None where it has no part, or no stated law."""
    part = right.part(office, on)
    law = profile.opposition.get(right.kind)
    if part is None or law is None:
        return None
    leaf = ground("window" if law.window else "mode", law.window or law.mode)
    basis = right.basis if office == right.origin else None
    return LifeView(
        office=office,
        right=right.id,
        kind=right.kind,
        mode=law.mode.value,
        window=leaf.value if law.window else "",
        source=leaf.source,
        confidence=leaf.confidence,
        filed_on=part.filed_on,
        opposable_until=part.opposable_until,
        stays=tuple((stay.state, stay.since) for stay in part.stays),
        protected_on=protected_on(part),
        settled_on=settled_on(part, law.mode.value, on),
        opposed_while=opposed_while(part),
        ranks_from=right.ranks_from(part) if profile.has(clauses.ROUTES) else None,
        route=basis.route if basis else part.route,
        basis=basis.right if basis else "",
        lost=basis.lost if basis else "",
    )


def _concerns(act: Act, right: Right, office: OfficeId) -> bool:
    action = act.action
    if isinstance(action, Extend):
        return office in action.to
    if isinstance(action, License):
        return office in action.territory
    if isinstance(action, Pledge):
        return office == act.register
    if not isinstance(action, Assign) or office == INTERNATIONAL_BUREAU:
        return False
    if action.territory:
        return office in action.territory
    # Only parts that were live on the day of the deal count.
    part = right.part(office, act.executed_on)
    return part is not None and _lived(part, act.executed_on)


def _lived(part: RegisterPart, on: date) -> bool:
    states = [stay.state for stay in part.stays if stay.since <= on]
    return bool(states) and PHASE[states[-1]] is not Phase.ENDED


def _taken_over(acts: Sequence[tuple[int, Act]], office: OfficeId) -> Mapping[RightId, Sequence[tuple[int, Act]]]:
    """Where this register, and the international one, took over sales of other offices: by right, with the place."""
    found: dict[RightId, list[tuple[int, Act]]] = {}
    for place, act in acts:
        if isinstance(act.action, Record) and not act.refusal and act.register in {office, INTERNATIONAL_BUREAU}:
            found.setdefault(act.action.right, []).append((place, act))
    return found


def _counting_here(act: Act, taken_over: Sequence[tuple[int, Act]], place: int, office: OfficeId) -> Act:
    """The entry that counts at this office for a dealing: its own before an international one, else the first one."""
    if act.register == office or act.refusal or not isinstance(act.action, Assign):
        return act
    later = [one for at, one in taken_over if at > place]
    own = next((one for one in later if one.register == office), None)
    if own is not None or act.register == INTERNATIONAL_BUREAU:
        return own or act
    return next(iter(later), act)


def _of_dealing(
    act: Act,
    action: Assign | License | Pledge,
    entry: Act,
    right: Right,
    office: OfficeId,
    profile: LegalProfile,
    known: Known,
    by_entry: Mapping[Digest, str],
) -> EffectView:
    route = _route(entry, office)
    # A refused dealing may carry an invalid date.
    contract_on = date.fromordinal(action.signed_on) if is_ordinal(action.signed_on) else act.asked_on
    entered_on = None if act.refusal else entry.executed_on
    verb: DealingVerb = (
        "license" if isinstance(action, License) else "assign" if isinstance(action, Assign) else "pledge"
    )
    flaw, rank = known.flaws.get(act.reference, ""), known.ranks.get((right.id, act.reference))
    end = None if known.by_class_alone else _end(act, action, right, office, profile, known)
    has_right = known.by_class_alone or bool(right.part(office, known.on) or right.designation(office))
    by_madrid = right.is_madrid_at(office)
    dealing = Dealing(verb, right.kind, contract_on, entered_on, act.refusal, flaw, end, rank, has_right, by_madrid)
    return EffectView(
        office=office,
        right=right.id,
        reference=act.reference,
        verb=verb,
        recorded_at=entry.register,
        route=route,
        contract_on=contract_on,
        entered_on=entered_on,
        effect=effect_of(dealing, profile, route, known.on),
        conflicts=_conflicts(known.licence(right, act.entry), right, by_entry),
    )


def _end(
    act: Act, action: Assign | License | Pledge, right: Right, office: OfficeId, profile: LegalProfile, known: Known
) -> End | None:
    """When a dealing ended at this office. It lives as long as it does in the right, or in goods split off from it."""
    ends: list[End | None] = []
    for one in _with_divisions(right, known.rights):
        licence = known.licence(one, act.entry)
        goods = licence.goods if licence else action.part_of
        has_it = one is right or any(at.entry == act.entry for at in one.history)
        has_it = has_it or act.entry in known.inherited.get(one.id, ())
        if not has_it or not goods_overlap(goods, one.scope):
            continue
        if one is not right:
            asked = one.designation(office)
            if not asked and not one.part(office, known.on):
                continue
            # Until the office has divided its part, that part stands for the division too.
            if asked and asked.inherits and (end := right.end_at(office, known.on)):
                ends.append(end)
                continue
        here = one.for_office(office, known.on, profile)
        if isinstance(action, License):
            ends.append(here.end_of(licence or _as_asked(act, action), office, known.on))
        else:
            interest = next((held for held in one.items.interests if held.reference == act.reference), None)
            discharged = End("discharged", interest.ended_on) if interest and interest.ended_on else None
            ends.append(discharged or here.end_at(office, known.on, goods))
    return None if None in ends else max(filter(None, ends), key=lambda end: end.day, default=None)


def _with_divisions(right: Right, rights: Mapping[RightId, Right]) -> Iterator[Right]:
    yield right
    for number in count(2):
        division = rights.get(RightId(f"{right.id}/{number}"))
        if division is None:
            return
        if division.divided_from == right.id:
            yield from _with_divisions(division, rights)


def _as_asked(act: Act, asked: License) -> Licence:
    """The licence that a refused entry asked for. In law it may hold all the same."""
    length = (asked.term_years, asked.term_months, asked.term_days)
    until = add_term(act.executed_on, Term(*length)) if any(length) and is_term(*length) else None
    return Licence(
        number=0,
        office=act.register,
        licensor=asked.licensor,
        licensee=asked.licensee,
        territory=asked.territory,
        exclusive=asked.exclusive,
        begins=act.executed_on,
        until=until,
        may_sublicense=False,
        parent=0,
        goods=asked.part_of,
    )


def _route(act: Act, office: OfficeId) -> Route:
    if act.register == office:
        return Route.OWN
    return Route.INTERNATIONAL if act.register == INTERNATIONAL_BUREAU else Route.ELSEWHERE


def _conflicts(mine: Licence | None, right: Right, by_entry: Mapping[Digest, str]) -> tuple[str, ...]:
    """The references of the licences that this one was found to collide with when it was entered."""
    if mine is None or not mine.conflicts:
        return ()
    numbered = {licence.number: licence for licence in right.licences}
    return tuple(
        by_entry.get(numbered[number].entry) or held_licence_name(right.id, number)
        for number in mine.conflicts
        if number in numbered
    )


def held_licence_name(right: RightId, number: int) -> str:
    """The reference of a licence that came with its right, and so has no request of its own."""
    return f"{right}/licence-{number}"


def _of_extension(
    act: Act, right: Right, office: OfficeId, declined: str, profile: LegalProfile, known: Known
) -> EffectView:
    part = right.part(office, known.on)
    effect = _effect_of_extension(act, right, part, declined, profile)
    if flaw := known.flaws.get(act.reference):
        effect = flawed(flaw)
    elif effect.reason == "right-ended" and not known.by_class_alone:
        end = right.for_office(office, known.on, profile).end_at(office, known.on)
        effect = ended(end, profile, right.kind) if end else effect
    return EffectView(
        office=office,
        right=right.id,
        reference=act.reference,
        verb="extend",
        recorded_at=act.register,
        route=_route(act, office),
        contract_on=act.asked_on,
        entered_on=None if part is None or act.refusal else part.stays[0].since,
        effect=effect,
    )


def _effect_of_extension(
    act: Act, right: Right, part: RegisterPart | None, declined: str, profile: LegalProfile
) -> LegalEffect:
    """The office's own answer decides, and then the state of the right in its register."""
    grounds = _opposition_grounds(profile, right.kind)
    if act.refusal:
        return LegalEffect(None, "no", None, "office-refused", (("refusal", act.refusal),))
    if not profile.is_known and (part is None or part.is_live):
        return UNDER_UNKNOWN_LAW
    if part is None:
        limit = profile.madrid.refusal_months
        known = () if limit is None else (ground("madrid.refusal_months", limit),)
        return LegalEffect(None, "unknown", None, "not-answered", grounds=known)
    if part.phase is Phase.PROTECTED:
        return LegalEffect(None, "yes", protected_on(part), "protected", grounds=grounds)
    if part.phase is Phase.PENDING:
        return LegalEffect(None, "no", None, "not-registered-yet", grounds=grounds)
    if PHASE[part.stays[0].state] is Phase.ENDED:
        return LegalEffect(None, "no", None, "office-refused", (("refusal", declined),))
    return LegalEffect(None, "no", None, "right-ended", grounds=grounds)


def _opposition_grounds(profile: LegalProfile, kind: Kind) -> tuple[Ground, ...]:
    law = profile.opposition.get(kind)
    if law is None:
        return ()
    leaf = f"registers.{kind.value}.opposition"
    mode = ground(f"{leaf}.mode", law.mode)
    return (mode,) if law.window is None else (mode, ground(f"{leaf}.window", law.window))


def _declined(acts: Sequence[tuple[int, Act]]) -> Mapping[RightId, str]:
    """Why the office declined each extension, if it did. Only an earlier mark turns an acceptance into a refusal."""
    return {
        act.action.right: "earlier-mark" if act.action.accept else act.action.reason
        for _, act in reversed(acts)
        if isinstance(act.action, Answer) and not (act.action.accept and act.refusal)
    }
