"""The dealings on record, the offices that each concerns, and its legal effect there.

An office lists all executed dealings and extensions, including refused ones, and states their effect under its own law
only. A licence concerns its territory, an assignment every office where the right was live when it was entered, a
pledge its register, and an extension the designated offices. The International Bureau has no territory.

Not here: the rules of legal effect (`legal_effect`), and when a status is settled (`settling`).
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from itertools import count
from operator import itemgetter
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.foundation.structs import replaceable
from ipchain.rights.actions import Action, Answer, Assign, Correct, Extend, License, Pledge, Record
from ipchain.rights.dealings.barred_dealings import find_rule_for_application, judge_bar
from ipchain.rights.dealings.refused_licences import RefusedRequests, apply_refused_ends
from ipchain.rights.legal_effects.contract_requests import find_duplicates, group_repeated_contracts
from ipchain.rights.legal_effects.dealing_law import (
    SUBLICENCE_SURVIVES,
    DealingVerb,
    MissingFacts,
    find_rule,
    merge_missing_facts,
)
from ipchain.rights.legal_effects.legal_effect import (
    INTERNATIONAL_BUREAU,
    UNDER_UNKNOWN_LAW,
    CitedFact,
    Dealing,
    EndOfEffect,
    LegalEffect,
    RecordalRoute,
    build_ended_effect,
    build_flawed_effect,
    build_ground,
    cite_rule,
    find_legal_effect,
)
from ipchain.rights.legal_effects.missing_law import (
    find_missing_for_status,
    find_missing_for_unknown_office,
    find_missing_membership,
)
from ipchain.rights.legal_effects.shared_recordal import (
    accepts_shared_entries,
    counts_as_recordal,
    find_first_recordal,
    find_obstacle_to_recordal,
    is_register_open,
)
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, is_term
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile, Term, resolve_fact_path
from ipchain.rights.office_law.treaty_states import TIME_TO_VALIDATE
from ipchain.rights.records.family import find_encumbered_classes
from ipchain.rights.records.licences import Licence, find_ancestor_licences, sort_head_licences
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recordal_days import RecordalDays, find_missing_day_rule
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import (
    LifeCycleView,
    find_first_protected_day,
    find_opposition_phase,
    find_settlement_date,
)

RECORDED_ACTIONS: Final = (Assign, Record, License, Extend, Answer, Pledge, Correct)
"""The actions kept on record: dealings, recordals of sales, extensions and their answers, and corrected owners."""


@replaceable
class EffectView(Struct, frozen=True):
    """The legal effect of one act at one office, as of one legal date.

    `recorded_at` is the office whose entry counts here, or that was asked for one. `contract_on` is the contract date,
    or for an extension the day of the request. `entered_on` is the day from which the recordal counts, None if it was
    refused. `days` are those of a dealing's request and entry at `recorded_at`.
    `conflicts` are the references of the earlier licences with which a licence conflicts. `states` are the member
    states of a regional office that a licence covers.
    """

    office: OfficeId
    right: RightId
    reference: str
    verb: str
    recorded_at: OfficeId
    route: RecordalRoute
    contract_on: date
    entered_on: date | None
    effect: LegalEffect
    conflicts: tuple[str, ...] = ()
    states: tuple[OfficeId, ...] = ()
    days: RecordalDays | None = None


EndedAtEntry = Mapping[Digest, Collection[OfficeId]]
"""By the entry of a dealing, the offices at which its right or its goods had already ended."""


class EffectContext(Struct, frozen=True):
    """What the effect of an act on the day `on` depends on, besides the acts and the law.

    `flaws` and `limits` are by the act's reference, and `ranks` by right and reference. With
    `uses_rules_before_2027`, only the class of effect counts, no dealing ends, and WIPO counts as a territory.
    """

    rights: Mapping[RightId, Right]
    on: date
    flaws: Mapping[str, str]
    ranks: Mapping[tuple[RightId, str], LegalEffect]
    uses_rules_before_2027: bool
    inherited_entries: Mapping[RightId, Collection[Digest]]
    """For a shared right that was split off another, the entries that it inherits, those of other ledgers included."""
    limits: Mapping[str, Sequence[LegalEffect]] = {}
    linked_entries: Collection[Digest] = ()
    """The entries of dealings that were made on a ledger of which this office is no member."""
    ended_at_entry: EndedAtEntry | None = None
    """If given, later ends are ignored: each act has the effect that it had while it lasted."""
    refused_requests: Mapping[str, RefusedRequests] = {}
    """By right as it was filed."""
    _licences: dict[RightId, dict[Digest, Licence]] = {}

    def find_licence(self, right: Right, entry: Digest) -> Licence | None:
        """Find the licence that this entry recorded on the right, if any."""
        if not right.licences:
            return None
        if right.id not in self._licences:
            self._licences[right.id] = {licence.entry: licence for licence in reversed(right.licences)}
        return self._licences[right.id].get(entry)

    def read_licence(self, act: RecordedAct, request: License, right: Right, profile: LegalProfile) -> Licence:
        """Return the licence that an act has recorded on the right, or else the one that it asked to record."""
        if licence := self.find_licence(right, act.entry):
            return licence
        refused_requests = self.refused_requests.get(right.id.partition("/")[0])
        return apply_refused_ends(build_requested_licence(act, request, right, profile), right, refused_requests)


_IndexedAct = tuple[int, RecordedAct]
"""An act with its index in ledger order."""

_HeadLicences = defaultdict[tuple[RightId, PartyId], list[tuple[Dealing, LegalEffect]]]
"""By right and licensee: the licences that allow sub-licences, each with the effect that it has while it lasts."""


class ActsByOffice:
    """An index of the acts that can concern each office. Most acts are extensions to other offices, and their answers.

    `indexes_for_all_offices` has the indexes of the acts that can concern any office.
    """

    def __init__(self, acts: Sequence[RecordedAct]) -> None:
        self._acts = list(acts)  # a shared sequence is slow to index
        self.indexed_count: Final = len(acts)
        self.repeated_contracts: Final = group_repeated_contracts(self._acts)
        self.indexes_for_all_offices: Final[list[int]] = []
        self._indexes_by_office: defaultdict[OfficeId, list[int]] = defaultdict(list)
        judged_requests = {(act.reference, type(act.action)) for act in self._acts if act.contract}
        for index, act in enumerate(self._acts):
            # A copy that was refused before its contract was read yields to another copy of the same request.
            if act.refusal and not act.contract and (act.reference, type(act.action)) in judged_requests:
                continue
            if type(act.action) is Answer:
                self._indexes_by_office[act.register].append(index)
            elif type(act.action) is Extend:
                for office in dict.fromkeys(act.action.to):
                    self._indexes_by_office[office].append(index)
            else:
                self.indexes_for_all_offices.append(index)

    def list_for(self, office: OfficeId) -> list[_IndexedAct]:
        """List the acts that can concern this office, in ledger order."""
        indexes = sorted(self.indexes_for_all_offices + self._indexes_by_office[office])
        return [(index, self._acts[index]) for index in indexes]


def list_effects_at(
    office: OfficeId,
    acts: Sequence[RecordedAct] | ActsByOffice,
    get_law: Callable[[int], LegalProfile],
    context: EffectContext,
) -> tuple[EffectView, ...]:
    """List the effect of each act at this office. `get_law(i)` returns the office's law when act `i` was executed."""
    if office == INTERNATIONAL_BUREAU and not context.uses_rules_before_2027:
        return ()
    acts_by_office = acts if isinstance(acts, ActsByOffice) else ActsByOffice(acts)
    office_acts = acts_by_office.list_for(office)
    references = {act.entry: act.reference for _, act in office_acts}
    if duplicates := find_duplicates(acts_by_office.repeated_contracts, office):
        office_acts = [(index, act) for index, act in office_acts if act.entry not in duplicates]
    recordals = _group_recordals(office_acts, office)
    refusal_reasons = _collect_refusal_reasons(office_acts)
    divisions_by_act = _map_acts_to_sold_parts(office_acts, office, context.rights)
    split_days = _find_split_days(office_acts, office)
    split_indexes = {act.divided_right: index for index, act in office_acts if act.divided_right}
    splits: defaultdict[str, list[str]] = defaultdict(list)
    for division in split_indexes:
        splits[division.rpartition("/")[0]].append(division)
    rights_by_act = {
        index: right
        for index, act in office_acts
        if (right := divisions_by_act.get(index) or context.rights.get(act.action.right))
    }
    extension_indexes = _find_opening_acts(office_acts, rights_by_act, office)

    views = []
    head_licences: _HeadLicences = defaultdict(list)
    for index, recorded_act in office_acts:
        right = rights_by_act.get(index)
        if right is None:
            continue
        precedes_extension = index < extension_indexes.get(right.id, 0)
        was_live = _was_live_at_entry(recorded_act, office, context)
        if not _concerns(recorded_act, right, office, precedes_extension=precedes_extension, was_live=was_live):
            continue
        profile = get_law(index)
        act: RecordedAct | None = recorded_act
        if right.id != recorded_act.action.right and index in split_days:
            act = _read_for_split_part(recorded_act, split_days[index], profile)
        if act is None:
            continue
        if isinstance(act.action, Extend):
            view = _build_extension_view(act, right, office, refusal_reasons.get(right.id, ""), profile, context)
            is_replaced = precedes_extension and not act.refusal and profile.has(clauses.EFFECT_OF_EXTENSION)
            if is_replaced and not context.flaws.get(act.reference):
                later_acts = [later_act for later_index, later_act in office_acts if later_index > index]
                view = _judge_replaced_part(view, act, later_acts, right, profile)
            views.append(view)
        elif isinstance(act.action, Assign | License | Pledge):
            right_recordals = _list_inherited_recordals(right, recordals, split_indexes)
            if act.divided_right not in {"", right.id} and profile.has(clauses.RECORDAL_ON_DIVISION):
                # An assignment of some goods can also be recorded on the right that it split off.
                on_division = _list_recordals_on_division(act.divided_right, splits, recordals, get_law)
                both = (*right_recordals, *on_division)
                right_recordals = sorted(both, key=itemgetter(0))
            recordal = _find_decisive_entry(act, right_recordals, index, right, profile)
            route = _find_route(recordal, office)
            is_shared = is_shared_recordal(act, right, profile, context.linked_entries)
            if is_shared:
                recordal = find_first_recordal(act, (recordal,), right, profile)
                route = RecordalRoute.SHARED if recordal.entry == act.entry else route
            dealing = _build_dealing(act, act.action, recordal, right, profile, context)
            if is_shared and (obstacle := find_obstacle_to_recordal(act.action, act.owners, right, profile)):
                dealing = replace(dealing, refusal=obstacle)
            elif act.is_unrecordable_elsewhere(office) and profile.has(clauses.ROYALTY_BY_CONTRACT):
                dealing = replace(dealing, refusal=find_obstacle_to_recordal(act.action, act.owners, right, profile))
            if isinstance(act.action, License) and not context.uses_rules_before_2027:
                dealing = _limit_by_head_licence(dealing, act, act.action, head_licences)
                if act.action.sublicence:
                    lasting_effect = find_legal_effect(replace(dealing, end=None), profile, route, context.on)
                    head_licences[act.action.right, act.action.licensee].append((dealing, lasting_effect))
            view = EffectView(
                office=office,
                right=right.id,
                reference=act.reference,
                verb=dealing.verb,
                recorded_at=recordal.register,
                route=route,
                contract_on=dealing.contract_on,
                entered_on=dealing.entered_on,
                effect=_judge_dealing(dealing, profile, route, context, was_live=was_live),
                conflicts=_list_conflicts(context.find_licence(right, act.entry), right, references),
                states=_list_licensed_states(act.action, profile),
                days=recordal.all_days,
            )
            views.append(view)
    return tuple(views)


def _was_live_at_entry(act: RecordedAct, office: OfficeId, context: EffectContext) -> bool | None:
    """Return whether the right had not ended here before a dealing. None if the context does not say."""
    if context.ended_at_entry is None or act.entry not in context.ended_at_entry:
        return None
    return office not in context.ended_at_entry[act.entry]


def _judge_dealing(
    dealing: Dealing, profile: LegalProfile, route: RecordalRoute, context: EffectContext, *, was_live: bool | None
) -> LegalEffect:
    """Judge a dealing. If later ends are ignored, it counts as ended only if it ended before it could take effect."""
    end = dealing.end
    if end is None or context.ended_at_entry is None or was_live is False:
        return find_legal_effect(dealing, profile, route, context.on)

    lasting_effect = find_legal_effect(replace(dealing, end=None), profile, route, context.on)
    # The end of a right may be retroactive, so only the day of a licence's own end is compared.
    is_end_of_licence = end.reason in {"licence-ended", "ended-with-parent"}
    if is_end_of_licence and lasting_effect.since and lasting_effect.since > end.day:
        return build_ended_effect(end, profile, dealing.kind)
    return lasting_effect


def merge_effects(
    from_entry: EffectView, from_request: EffectView, right: Right | None, profile: LegalProfile
) -> EffectView:
    """Merge the effects of an act under both days from which processed requests may count at this office.

    An effect that exists under both is dated from the entry.
    """
    missing_facts = find_missing_day_rule(profile, right.kind) if right else ()
    effect = from_entry.effect
    if not missing_facts or effect.has_effect == from_request.effect.has_effect:
        return from_entry
    missing_facts = merge_missing_facts(missing_facts, effect.missing_facts, from_request.effect.missing_facts)
    unknown = LegalEffect(effect.effect, "unknown", None, "recordal-day-unknown", missing_facts=missing_facts)
    return replace(from_entry, effect=unknown)


def _map_acts_to_sold_parts(
    acts: Sequence[_IndexedAct], office: OfficeId, rights: Mapping[RightId, Right]
) -> Mapping[int, Right]:
    """Map acts, by index, to the division that took the part at this office, if the right was extended here again.

    The sale and the acts before it concern the part that was sold, not the new one.
    """
    extended_rights: set[RightId] = set()
    successors: dict[RightId, Right] = {}
    divisions_by_act = {}
    for index, act in reversed(acts):
        action = act.action
        if isinstance(action, Extend) and not act.refusal:
            extended_rights.add(action.right)
        elif act.divided_right and isinstance(action, Assign) and action.right in extended_rights:
            division = RightId(act.divided_right)
            if office in action.territory and not action.part_of and division in rights:
                successors[action.right] = successors.get(division) or rights[division]
        if action.right in successors:
            divisions_by_act[index] = successors[action.right]
    return divisions_by_act


def _find_opening_acts(
    acts: Sequence[_IndexedAct], rights_by_act: Mapping[int, Right], office: OfficeId
) -> Mapping[RightId, int]:
    """Map each right to the index of the extension that opened its part at this office: the last one answered.

    A right that moved here from another ledger has only the office's answer on record. So has a division, but its part
    is older.
    """
    indexes: dict[RightId, int] = {}
    earlier_indexes: dict[RightId, int] = {}
    for index, act in acts:
        right = rights_by_act.get(index)
        if right is None or act.refusal:
            continue
        if isinstance(act.action, Extend):
            if any(designation.office == office for designation in right.pending_designations):
                earlier_indexes[right.id] = indexes.get(right.id, 0)
            indexes[right.id] = index
        elif isinstance(act.action, Answer) and not right.divided_from:
            indexes.setdefault(right.id, index)
    # While the last extension awaits its answer, the part is still that of the one before.
    return indexes | earlier_indexes


def _find_split_days(acts: Sequence[_IndexedAct], office: OfficeId) -> Mapping[int, date]:
    """Find, by index, the assignments without a territory that follow a right's last assignment for this office.

    Each comes with the day on which that assignment split off the part here.
    """
    split_days: dict[RightId, date] = {}
    indexes_by_right: dict[RightId, list[int]] = {}
    for index, act in acts:
        action = act.action
        if not isinstance(action, Assign):
            continue
        if act.divided_right and office in action.territory:
            split_days[action.right] = act.executed_on
            indexes_by_right[action.right] = []
        elif action.right in split_days and not action.territory:
            indexes_by_right[action.right].append(index)
    return {index: split_days[right] for right, indexes in indexes_by_right.items() for index in indexes}


def _read_for_split_part(act: RecordedAct, split_on: date, profile: LegalProfile) -> RecordedAct | None:
    """Read an assignment of the remainder for the part that was split off. None if it was concluded without it.

    Its entry is no recordal for that part, to which it is only a claim (`overtaken_sales`).
    """
    assert isinstance(act.action, Assign), act
    if profile.has(clauses.CLAIM_TO_DIVISION):
        return replace(act, refusal=act.refusal or "not-owner") if act.contract_on < split_on else None
    return act if 0 < act.action.signed_on < split_on.toordinal() else None


def build_life_view(office: OfficeId, right: Right, profile: LegalProfile, on: date) -> LifeCycleView | None:
    """Build the status history of a right in this office's register, as of a legal date.

    Return None if the right has no part there, or if the office's law on opposition is not stated.
    """
    part = right.find_part(office, on)
    if part is None or right.kind not in profile.opposition:
        return None
    opposition = profile.for_publication(right.kind, part.opposition_opened_on).opposition[right.kind]
    citation = build_ground("window" if opposition.window else "mode", opposition.window or opposition.mode)
    basis = right.basis if office == right.origin else None
    return LifeCycleView(
        office=office,
        right=right.id,
        kind=right.kind,
        opposition_mode=opposition.mode.value,
        opposition_period=citation.value if opposition.window else "",
        source=citation.source,
        confidence=citation.confidence,
        filed_on=part.filed_on,
        opposable_until=part.opposable_until,
        stays=tuple((stay.state, stay.since) for stay in part.status_history),
        protected_on=find_first_protected_day(part),
        settled_on=find_settlement_date(part, opposition.mode.value, on),
        opposition_phase=find_opposition_phase(part),
        priority_date=right.find_rank_date(part) if profile.has(clauses.ROUTES) else None,
        route=basis.route if basis else part.route,
        basis=basis.right if basis else "",
        claim_failure_reason=basis.failure_reason if basis else "",
    )


def concerns_office(office: OfficeId, right: Right, acts: Sequence[RecordedAct]) -> bool:
    """Return whether any of these acts on the right can have an effect at this office."""
    return any(_concerns(act, right, office, precedes_extension=False, was_live=True) for act in acts)


def _concerns(
    act: RecordedAct, right: Right, office: OfficeId, *, precedes_extension: bool, was_live: bool | None = None
) -> bool:
    """Return whether the act can have an effect at this office.

    An assignment does not concern a part that was applied for after it, even on the same day: there was none to assign.
    Nor does it concern one that ended on its day, unless the part `was_live` at the entry.
    """
    action = act.action
    if isinstance(action, Extend):
        return office in action.to
    if isinstance(action, License):
        return act.is_licence_for(office)
    if isinstance(action, Pledge):
        return office == act.register
    if not isinstance(action, Assign) or office == INTERNATIONAL_BUREAU:
        return False
    if action.territory:
        return office in action.territory
    if precedes_extension and not right.find_validated_part(office):  # a validated part dates from the grant
        return False
    part = right.find_part(office, act.executed_on)
    if part is None:
        return False
    has_ended_that_day = not part.is_live and part.status_history[-1].since == act.executed_on
    return part.was_live_on(act.executed_on) or (bool(was_live) and has_ended_that_day)


def _find_route(act: RecordedAct, office: OfficeId) -> RecordalRoute:
    if act.register == office:
        return RecordalRoute.OWN
    return RecordalRoute.INTERNATIONAL if act.register == INTERNATIONAL_BUREAU else RecordalRoute.ELSEWHERE


# ---- assignments, licences and pledges ----------------------------------------------------------


def is_shared_recordal(
    act: RecordedAct, right: Right, profile: LegalProfile, linked_entries: Collection[Digest]
) -> bool:
    """Return whether an act counts as this office's recordal only because it is on the shared ledger."""
    if act.refusal or act.register == profile.office or act.entry in linked_entries:
        return False
    if not counts_as_recordal(act.action, act.register, right, profile):
        return False
    return is_register_open(act.action, act.executed_on, right, profile)


def adopt_shared_recordals(
    acts: Sequence[RecordedAct], right: Right, profile: LegalProfile, linked_entries: Collection[Digest]
) -> Sequence[RecordedAct]:
    """Move into this office's register the acts that count as its own recordals, so that they rank as such."""
    if not accepts_shared_entries(profile):
        return acts
    adopted_acts = []
    for index, act in enumerate(acts):
        is_adopted = is_shared_recordal(act, right, profile, linked_entries) and not find_obstacle_to_recordal(
            act.action, act.owners, right, profile
        )
        recordals = (later for later in acts[index:] if isinstance(later.action, Record) and later.covers(act.entry))
        days = find_first_recordal(act, recordals, right, profile).days if is_adopted else None
        adopted_acts.append(replace(act, register=profile.office, days=days) if is_adopted else act)
    return adopted_acts


def _group_recordals(acts: Sequence[_IndexedAct], office: OfficeId) -> Mapping[RightId, Sequence[_IndexedAct]]:
    """Group by right the entries with which this office, or the International Bureau, recorded sales made elsewhere."""
    recordals: dict[RightId, list[_IndexedAct]] = {}
    for index, act in acts:
        if isinstance(act.action, Record) and not act.refusal and act.register in {office, INTERNATIONAL_BUREAU}:
            recordals.setdefault(act.action.right, []).append((index, act))
    return recordals


def _list_recordals_on_division(
    division: str,
    splits: Mapping[str, Sequence[str]],
    recordals: Mapping[RightId, Sequence[_IndexedAct]],
    get_law: Callable[[int], LegalProfile],
) -> list[_IndexedAct]:
    """List the recordals on a division. Under `resolved-scope` they follow a part that has been split off it since."""
    division_recordals = list(recordals.get(RightId(division), ()))
    for name in splits.get(division, ()):
        later_recordals = _list_recordals_on_division(name, splits, recordals, get_law)
        division_recordals += (item for item in later_recordals if get_law(item[0]).has(clauses.RESOLVED_SCOPE))
    return division_recordals


def _list_inherited_recordals(
    right: Right,
    recordals: Mapping[RightId, Sequence[_IndexedAct]],
    split_indexes: Mapping[str, int],
) -> Sequence[_IndexedAct]:
    """List a right's recordals in ledger order. Those of a division begin with its parents', up to the split."""
    lineage_recordals = list(recordals.get(right.id, ()))
    name: str = right.id
    while name in split_indexes:
        split_index = split_indexes[name]
        name = name.rpartition("/")[0]
        parent_recordals = recordals.get(RightId(name), ())
        lineage_recordals[:0] = (recordal for recordal in parent_recordals if recordal[0] < split_index)
    return lineage_recordals


def _find_decisive_entry(
    act: RecordedAct, recordals: Sequence[_IndexedAct], act_index: int, right: Right, profile: LegalProfile
) -> RecordedAct:
    """Find the entry by which a dealing counts at this office.

    For a sale that is the office's own recordal, else the international one, else the original entry. From the
    edition 2027-03 on it is the first of these for a designation, and never WIPO's recordal for a national right.
    """
    office = profile.office
    if act.register == office or act.refusal or not isinstance(act.action, Assign):
        return act
    later_recordals = [recordal for index, recordal in recordals if index > act_index and recordal.covers(act.entry)]
    if profile.has(clauses.EFFECT_OF_WIPO_RECORDAL):
        registers = {office} if right.is_national_at(office) else {office, INTERNATIONAL_BUREAU}
        return next((entry for entry in (act, *later_recordals) if entry.register in registers), act)
    for recordal in later_recordals:
        if recordal.register == office:
            return recordal
    if act.register == INTERNATIONAL_BUREAU or not later_recordals:
        return act
    return later_recordals[0]


def _find_day_of_claim(act: RecordedAct, today: date) -> date | None:
    """Find the day from which a request would have counted, had it been entered. None if that is still to come."""
    day = replace(act, pending_on=None).recorded_on
    return day if day and day <= today else None


def _build_dealing(
    act: RecordedAct,
    action: Assign | License | Pledge,
    recordal: RecordedAct,
    right: Right,
    profile: LegalProfile,
    context: EffectContext,
) -> Dealing:
    """Collect what the office's law needs to judge a dealing. `recordal` is the entry that counts here."""
    office = profile.office
    dealing = Dealing(
        verb=_get_verb(action),
        kind=right.kind,
        contract_on=act.contract_on,
        entered_on=None if act.refusal else recordal.recorded_on,
        refusal=act.refusal,
        claimed_on=_find_day_of_claim(act, context.on),
        flaw=context.flaws.get(act.reference, ""),
        rank=context.ranks.get((right.id, act.reference)),
        is_madrid_designation=right.is_madrid_at(office),
        is_national_right=right.is_national_at(office),
        is_exclusive=isinstance(action, License) and action.exclusive,
        is_succession=isinstance(action, Assign) and action.inherited and profile.has(clauses.EFFECT_OF_SUCCESSION),
    )
    if act.refusal and is_shared_recordal(replace(act, refusal=""), right, profile, context.linked_entries):
        claimed_on = _find_day_of_claim(find_first_recordal(act, (), right, profile), context.on)
        dealing = replace(dealing, claimed_on=claimed_on, is_shared_claim=True)
    if context.uses_rules_before_2027:
        return dealing

    end = _find_end(act, action, right, profile, context)
    limits = list(context.limits.get(act.reference, ()))
    ignores_later_ends = context.ended_at_entry is not None and _was_live_at_entry(act, office, context) is not False
    if isinstance(action, License) and not ignores_later_ends:
        licence = context.read_licence(act, action, right, profile)
        if survival := _judge_survival(licence, end, right, profile, context.on):
            limits.append(survival)
            end = None
    is_end_of_right = end is not None and end.reason == "ended-with-right"
    if ignores_later_ends:
        part = right.find_part(office, act.executed_on)
        missing_facts = find_missing_for_status(right, profile, act.executed_on) if part and part.is_live else ()
        if missing_facts:
            limits.append(_build_unknown_status(missing_facts))
    elif (end is None or is_end_of_right) and (missing_facts := find_missing_for_status(right, profile, context.on)):
        limits.append(_build_unknown_status(missing_facts))
        end = None

    if bar := judge_bar(act, right, profile, context.on):
        limits.append(bar)
    counted_entry = replace(recordal, action=action)
    application_rule = find_rule_for_application(counted_entry, right, profile, context.on)
    if application_rule and application_rule.value == "allowed":
        dealing = replace(dealing, application_rule=application_rule)

    has_right = bool(right.find_part(office, context.on) or right.find_designation(office))
    return replace(dealing, end=end, has_right=has_right, limits=tuple(limits))


def _build_unknown_status(missing_facts: MissingFacts) -> LegalEffect:
    return LegalEffect(None, "unknown", None, "status-unknown", missing_facts=missing_facts)


def _judge_survival(
    licence: Licence, end: EndOfEffect | None, right: Right, profile: LegalProfile, on: date
) -> LegalEffect | None:
    """Judge a sub-licence whose head licence was ended early. Return None unless it survives here, or may survive."""
    if not licence.parent_number:
        return None
    office = profile.office
    rule = find_rule(profile, right.kind, SUBLICENCE_SURVIVES)
    if end is None:
        numbers = find_ancestor_licences(licence, {recorded.number: recorded for recorded in right.licences})
        survives = any(office in head.sublicences_survive_at for head in right.licences if head.number in numbers)
        return LegalEffect(None, "yes", None, "survives-head-licence", grounds=cite_rule(rule)) if survives else None

    missing_facts = find_missing_for_survival(licence, end, right, office, on)
    if not missing_facts:
        return None
    ended_on = (("on", end.day.isoformat()),)
    return LegalEffect(None, "unknown", None, "survival-not-stated", ended_on, missing_facts=missing_facts)


def find_missing_for_survival(
    licence: Licence, end: EndOfEffect | None, right: Right, office: OfficeId, on: date
) -> MissingFacts:
    """Find the missing fact that alone decides whether a sub-licence with this end on the record still runs."""
    if end is None or end.reason != "ended-with-parent":
        return ()
    path = resolve_fact_path(SUBLICENCE_SURVIVES, right.kind)
    is_noted = any(note.office == office and note.path == path for note in right.items.missing_facts)
    has_own_end = right.find_licence_end(replace(licence, parent_number=0), office, on) is not None
    return ((office, path),) if is_noted and not has_own_end else ()


def _limit_by_head_licence(dealing: Dealing, act: RecordedAct, action: License, heads: _HeadLicences) -> Dealing:
    """Limit a sub-licence to the effect of its licensor's best licence, which may be recorded in several registers."""
    if _is_granted_by_owner(act, action):
        return dealing
    effects: list[LegalEffect] = []
    for head, effect in heads.get((action.right, action.licensor), ()):
        is_entered_or_binding = head.entered_on is not None or effect.has_effect == "yes"
        had_ended = head.end is not None and head.end.day < act.executed_on
        if is_entered_or_binding and not had_ended:
            effects.append(effect if action.exclusive else _ignore_lack_of_exclusivity(head, effect))
    if not effects and act.pending_on and not act.refusal:
        # The head licence is concluded only after the day in question.
        no_title = LegalEffect(None, "no", None, "head-licence-ineffective", validity="not-passed")
        return replace(dealing, limits=(*dealing.limits, no_title))
    if not effects:
        return dealing

    best = min(effects, key=_rank_head_effect)
    reason = {"yes": "", "unknown": "head-licence-unknown", "no": "head-licence-ineffective"}[best.has_effect]
    return replace(dealing, limits=(*dealing.limits, replace(best, reason=reason, placeholder_values=())))


def _rank_head_effect(effect: LegalEffect) -> tuple[int, date]:
    return ("yes", "unknown", "no").index(effect.has_effect), effect.since or date.min


def _ignore_lack_of_exclusivity(licence: Dealing, effect: LegalEffect) -> LegalEffect:
    if effect.reason != "binds-as-non-exclusive":
        return effect
    return replace(effect, has_effect="yes", since=licence.contract_on)


def _list_licensed_states(action: Action, profile: LegalProfile) -> tuple[OfficeId, ...]:
    """List the member states of a regional office that a licence covers. Any other act or office has none."""
    if not isinstance(action, License):
        return ()
    covers_all_states = profile.office in action.territory
    return tuple(sorted(state for state in profile.member_states if covers_all_states or state in action.territory))


def _get_verb(action: Assign | License | Pledge) -> DealingVerb:
    if isinstance(action, License):
        return "license"
    return "assign" if isinstance(action, Assign) else "pledge"


def _find_end(
    act: RecordedAct, action: Assign | License | Pledge, right: Right, profile: LegalProfile, context: EffectContext
) -> EndOfEffect | None:
    """Find when a dealing ended at this office. Return None while it lasts in the right or in any division of it."""
    office = profile.office
    ends: list[EndOfEffect | None] = []
    for member in walk_divisions(right, context.rights):
        licence = context.find_licence(member, act.entry)
        goods = licence.goods if licence else action.part_of
        has_dealing = (
            member is right
            or any(position.entry == act.entry for position in member.history)
            or act.entry in context.inherited_entries.get(member.id, ())
        )
        if not has_dealing or member.has_assigned_goods(goods, office, context.on):
            continue

        if member is not right:
            if member.is_licensed_in_other_division(act.entry, office):
                continue
            designation = member.find_designation(office)
            if not designation and not member.find_part(office, context.on):
                continue
            # Until the office has divided its part, that part stands for the division too.
            awaits_division = designation is not None and designation.inherits
            parent_end = right.find_end_at(office, context.on) if awaits_division else None
            if parent_end:
                ends.append(parent_end)
                continue

        local_right = member.narrow_to_register(office, context.on)
        if isinstance(action, License):
            licence = context.read_licence(act, action, member, profile)
            ends.append(local_right.find_licence_end(licence, office, context.on))
        else:
            ends.append(_find_discharge(member, act) or local_right.find_end_at(office, context.on, goods))

    if None in ends:
        return None
    return max(filter(None, ends), key=lambda end: end.day, default=None)


def _find_discharge(right: Right, act: RecordedAct) -> EndOfEffect | None:
    """Return the end of the interest that this act entered, or None unless it was discharged."""
    for interest in right.items.interests:
        if (interest.office, interest.reference) == (act.register, act.reference):
            return EndOfEffect("discharged", interest.ended_on) if interest.ended_on else None
    return None


def walk_divisions(right: Right, rights: Mapping[RightId, Right]) -> Iterator[Right]:
    """Yield the right, then every right that was split off it, directly or indirectly."""
    yield right
    for number in count(2):
        division = rights.get(RightId(f"{right.id}/{number}"))
        if division is None:
            return
        if division.divided_from == right.id:
            yield from walk_divisions(division, rights)


def build_requested_licence(act: RecordedAct, request: License, right: Right, profile: LegalProfile) -> Licence:
    """Build the licence that a refused or pending entry asked to record. It may still be valid in law."""
    length = (request.term_years, request.term_months, request.term_days)
    has_term = any(length) and is_term(*length)
    runs_from_contract = request.signed_on and profile.has(clauses.LICENCE_TERM)
    begins_on = act.contract_on if runs_from_contract else act.executed_on
    until = add_term(begins_on, Term(*length)) if has_term else None
    licence = Licence(
        number=0,
        office=act.register,
        licensor=request.licensor,
        licensee=request.licensee,
        territory=act.licensed_offices or request.territory,
        exclusive=request.exclusive,
        begins_on=begins_on,
        until=until,
        may_sublicense=False,
        parent_number=0,
        goods=request.part_of,
        entry=act.entry,
        contract_territory=request.territory if act.licensed_offices else (),
        entered_on=act.executed_on,
    )
    head = None if _is_granted_by_owner(act, request) else _find_head_licence(licence, right, profile)
    return replace(licence, parent_number=head.number) if head else licence


def _find_head_licence(request: Licence, right: Right, profile: LegalProfile) -> Licence | None:
    """Find the licence under which the licensor may sub-license at the profile's office, if it has any."""
    day = request.on_record_from
    heads = [
        licence
        for licence in right.licences
        if licence.licensee == request.licensor and licence.may_sublicense and licence.is_running_on(day)
    ]
    if profile.has(clauses.RESOLVED_SCOPE):  # a head licence need not cover the classes that were split off
        unsold_classes = find_encumbered_classes(request.goods, (profile.office,), right, day)
        request = replace(request, goods=tuple(sorted(unsold_classes)) or request.goods)
    if profile.has(clauses.RELATED_LICENCES):
        local_heads = [head for head in right.clip_licences(heads, day) if profile.office in head.territory]
        heads = sort_head_licences(local_heads or heads, request)
    return heads[0] if heads else None


def _is_granted_by_owner(act: RecordedAct, request: License) -> bool:
    """Return whether the licensor was an owner. It counts as one if the act names no owners."""
    return not act.owners or any(party == request.licensor for party, _, _ in act.owners)


def _list_conflicts(licence: Licence | None, right: Right, references: Mapping[Digest, str]) -> tuple[str, ...]:
    """List the references of the licences with which this one conflicted when it was entered."""
    if licence is None or not licence.conflicting_numbers:
        return ()
    by_number = {recorded.number: recorded for recorded in right.licences}
    return tuple(
        references.get(by_number[number].entry) or format_imported_licence_reference(right.id, number)
        for number in licence.conflicting_numbers
        if number in by_number
    )


def format_imported_licence_reference(right: RightId, number: int) -> str:
    """Format the reference of a licence that came with its right, and so has no request of its own."""
    return f"{right}/licence-{number}"


# ---- extensions ---------------------------------------------------------------------------------


def _build_extension_view(
    act: RecordedAct, right: Right, office: OfficeId, refusal_reason: str, profile: LegalProfile, context: EffectContext
) -> EffectView:
    """Build the view of an extension. `refusal_reason` is why the designated office refused it, if it did."""
    part = right.find_part(office, context.on)
    effect = _find_extension_effect(act, right, part, refusal_reason, profile)
    if flaw := context.flaws.get(act.reference):
        effect = build_flawed_effect(flaw)
    elif context.ended_at_entry is not None:
        if effect.reason == "right-ended" and part:
            effect = _find_effect_before_end(right, part, profile)
        elif not act.refusal and (missing_facts := find_missing_membership(right, profile, context.on)):
            effect = _build_unknown_status(missing_facts) if profile.has(clauses.EFFECT_OF_EXTENSION) else effect
    elif not act.refusal and (missing_facts := find_missing_for_status(right, profile, context.on)):
        effect = (
            effect if effect.reason in {"not-registered-yet", "law-unknown"} else _build_unknown_status(missing_facts)
        )
    elif effect.reason == "right-ended" and not context.uses_rules_before_2027:
        end = right.narrow_to_register(office, context.on).find_end_at(office, context.on)
        if end:
            effect = build_ended_effect(end, profile, right.kind)
    return EffectView(
        office=office,
        right=right.id,
        reference=act.reference,
        verb="extend",
        recorded_at=act.register,
        route=_find_route(act, office),
        contract_on=act.requested_on,
        entered_on=None if part is None or act.refusal else part.status_history[0].since,
        effect=effect,
    )


def _judge_replaced_part(
    view: EffectView, act: RecordedAct, later_acts: Sequence[RecordedAct], right: Right, profile: LegalProfile
) -> EffectView:
    """Judge an extension whose part a new filing has replaced: the office had declined it, or it had ended."""
    own_acts = [later for later in later_acts if not later.refusal and later.action.right == act.action.right]
    answer = next((later for later in own_acts if isinstance(later.action, Answer)), act)
    refiling = next((later for later in own_acts if isinstance(later.action, Extend)), act)
    effect = LegalEffect(None, "no", None, "office-refused", (("refusal", _get_refusal_reason(answer)),))
    for former in right.former_parts:
        if former.office == view.office and former.ends and former.refiled_on == refiling.executed_on:
            effect = build_ended_effect(former.find_end(()), profile, right.kind)
    return replace(view, effect=effect, entered_on=answer.executed_on)


def _find_extension_effect(
    act: RecordedAct, right: Right, part: RegisterPart | None, refusal_reason: str, profile: LegalProfile
) -> LegalEffect:
    """Derive the effect of an extension from the office's answer, and then from the right's state in its register."""
    published_on = part.opposition_opened_on if part else date.max
    grounds = _list_opposition_grounds(profile.for_publication(right.kind, published_on), right.kind)
    if right.find_validated_part(profile.office) and (time_to_validate := profile.fact(TIME_TO_VALIDATE)):
        grounds = (build_ground(TIME_TO_VALIDATE, time_to_validate),)
    if act.refusal:
        return LegalEffect(None, "no", None, "office-refused", (("refusal", act.refusal),))
    if not profile.knows(right.kind) and (part is None or part.is_live):
        return replace(UNDER_UNKNOWN_LAW, missing_facts=find_missing_for_unknown_office(right, profile))
    if part is None:
        time_limit = profile.madrid.refusal_months
        time_limit_grounds = () if time_limit is None else (build_ground("madrid.refusal_months", time_limit),)
        return LegalEffect(None, "unknown", None, "not-answered", grounds=time_limit_grounds)
    if part.phase is Phase.PROTECTED:
        return LegalEffect(None, "yes", find_first_protected_day(part), "protected", grounds=grounds)
    if part.phase is Phase.PENDING:
        return LegalEffect(None, "no", None, "not-registered-yet", grounds=grounds)
    if PHASE[part.status_history[0].state] is Phase.ENDED:
        return LegalEffect(None, "no", None, "office-refused", (("refusal", refusal_reason),))
    return LegalEffect(None, "no", None, "right-ended", grounds=grounds)


def _find_effect_before_end(right: Right, part: RegisterPart, profile: LegalProfile) -> LegalEffect:
    """Derive the effect that an extension had until its part ended."""
    if not profile.knows(right.kind):
        return replace(UNDER_UNKNOWN_LAW, missing_facts=find_missing_for_unknown_office(right, profile))
    if part.has_ended_as_application:
        return LegalEffect(None, "no", None, "not-registered-yet")
    return LegalEffect(None, "yes", find_first_protected_day(part), "protected")


def _list_opposition_grounds(profile: LegalProfile, kind: Kind) -> tuple[CitedFact, ...]:
    opposition = profile.opposition.get(kind)
    if opposition is None:
        return ()
    path = f"registers.{kind.value}.opposition"
    mode = build_ground(f"{path}.mode", opposition.mode)
    if opposition.window is None:
        return (mode,)
    return mode, build_ground(f"{path}.window", opposition.window)


def _collect_refusal_reasons(acts: Sequence[_IndexedAct]) -> Mapping[RightId, str]:
    """Map each right to the reason that applies if the office's first answer ended in a refusal.

    Only an earlier mark turns an acceptance into a refusal.
    """
    reasons: dict[RightId, str] = {}
    for _, act in reversed(acts):
        answer = act.action
        if not isinstance(answer, Answer):
            continue
        if not answer.accept or not act.refusal:
            reasons[answer.right] = _get_refusal_reason(act)
    return reasons


def _get_refusal_reason(answer: RecordedAct) -> str:
    return answer.action.reason if isinstance(answer.action, Answer) and not answer.action.accept else "earlier-mark"
