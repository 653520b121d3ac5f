"""Applies an adopted motion to the constitution. The result is a valid constitution or a typed error.

An admitted observer becomes a member, and an expelled member an observer, in consensus too (`ipchain.office.epochs`).
An office that takes no part at all is admitted on record only. Suspended and readmitted offices stay members with their
votes; the ledger decides whether they may write.

Adoption is decided in `voting_record`, and the height from which the new constitution applies in `council`.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import reduce
from typing import assert_never, cast

from ipchain.governance.constitution import (
    KINDS,
    MODEL_NAMES,
    Constitution,
    DecisionKind,
    LeadOffice,
    Model,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
)
from ipchain.governance.electorate import Rule, Weights, votes
from ipchain.governance.errors import GovernanceError, NotAmendable, UnknownKeyword
from ipchain.governance.motions import (
    AdmitOffice,
    ChangeRules,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    RevokeEntry,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.plugin_rule import PluginRule
from ipchain.names import OfficeId


def amend_constitution(constitution: Constitution, content: Content) -> Constitution:
    """Return the constitution with the motion's change applied, or unchanged if the motion does not concern it.

    Raises a GovernanceError for an invalid result, such as an unreachable quota or votes for a non-member.
    """
    match content:
        case ChangeWeight():
            return _change_weight(constitution, content)
        case ChangeRules():
            return _change_rule(constitution, content)
        case AdmitOffice(office):
            return _admit_office(constitution, office)
        case ExpelOffice(office):
            return _expel_office(constitution, office)
        case SuspendOffice() | ReadmitOffice() | Upgrade() | RevokeEntry():
            return constitution
        case _:
            assert_never(content)


def refound_constitution(constitution: Constitution, members: tuple[OfficeId, ...]) -> Constitution:
    """Return the constitution with exactly these members, and all other offices as observers.

    If the new members cannot meet the existing rules, for example without the lead office, the defaults replace them.
    """
    all_offices = (*constitution.members, *constitution.observers)
    observers = tuple(office for office in all_offices if office not in members)
    try:
        enlarged = reduce(_admit_office, members, constitution)
        return reduce(_expel_office, observers, enlarged)
    except GovernanceError:
        return Constitution(members, observers=observers)


def _admit_office(constitution: Constitution, office: OfficeId) -> Constitution:
    """Make an observer a member. If all members have equal votes, or a turn as chair, the new one gets the same."""
    if office not in constitution.observers:
        return constitution
    old_members = constitution.members

    def add_equal_weight(weights: Weights) -> Weights:
        weight_by_office = dict(weights)
        distinct_weights = set(weight_by_office.values())
        if set(weight_by_office) != set(old_members) or len(distinct_weights) != 1:
            return weights
        return votes({**weight_by_office, office: distinct_weights.pop()})

    model = _map_weights(constitution.model, add_equal_weight)
    if isinstance(model, RotatingChair) and set(model.order) == set(old_members):
        model = replace(model, order=(*model.order, office))
    observers = tuple(observer for observer in constitution.observers if observer != office)
    return replace(constitution, members=(*old_members, office), observers=observers, model=model)


def _expel_office(constitution: Constitution, office: OfficeId) -> Constitution:
    """Make a member an observer, and remove its votes, its turn as chair and its veto.

    Raises a GovernanceError for the lead office and for the last validator.
    """
    if office not in constitution.members:
        return constitution

    def remove_weight(weights: Weights) -> Weights:
        return tuple((voter, weight) for voter, weight in weights if voter != office)

    def remove_office(offices: tuple[OfficeId, ...]) -> tuple[OfficeId, ...]:
        return tuple(code for code in offices if code != office)

    model = _map_weights(constitution.model, remove_weight)
    if isinstance(model, RotatingChair):
        model = replace(model, order=remove_office(model.order))
    return replace(
        constitution,
        members=remove_office(constitution.members),
        model=model,
        default=replace(constitution.default, veto=remove_office(constitution.default.veto)),
        rules=tuple((kind, replace(rule, veto=remove_office(rule.veto))) for kind, rule in constitution.rules),
        observers=(*constitution.observers, office),
    )


def _map_weights(model: Model, change: Callable[[Weights], Weights]) -> Model:
    """Apply the function to every list of weights in the model."""
    match model:
        case Weighted(weights):
            return Weighted(change(weights))
        case TwoChamber(first, second):
            return TwoChamber(
                replace(first, weights=change(first.weights)), replace(second, weights=change(second.weights))
            )
        case OneOfficeOneVote() | LeadOffice() | RotatingChair() | PluginRule():
            return model
        case _:
            assert_never(model)


def _change_weight(constitution: Constitution, change: ChangeWeight) -> Constitution:
    def set_weight(weights: Weights) -> Weights:
        return votes({**dict(weights), change.office: change.weight})

    model = constitution.model
    match model:
        case Weighted(weights) if change.chamber == "weights":
            return replace(constitution, model=Weighted(set_weight(weights)))
        case TwoChamber(first, second) if change.chamber in {first.name, second.name}:
            if change.chamber == first.name:
                first = replace(first, weights=set_weight(first.weights))
            else:
                second = replace(second, weights=set_weight(second.weights))
            return replace(constitution, model=TwoChamber(first, second))
        case PluginRule() if change.chamber == "weights" and change.office in constitution.members:
            return replace(constitution, model=replace(model, weights=set_weight(model.weights)))
        case Weighted() | TwoChamber() | OneOfficeOneVote() | LeadOffice() | RotatingChair() | PluginRule():
            raise NotAmendable(f"weight in chamber '{change.chamber}'", MODEL_NAMES[type(model)])
        case _:
            assert_never(model)


def _change_rule(constitution: Constitution, change: ChangeRules) -> Constitution:
    rule = change.build_rule()
    if not change.decision:
        return replace(constitution, default=rule)
    if change.decision not in KINDS:
        raise UnknownKeyword("kind of decision", change.decision, tuple(KINDS))
    rules = {**dict(constitution.rules), cast("DecisionKind", change.decision): rule}
    return replace(constitution, rules=tuple(sorted(rules.items(), key=_get_kind)))


def _get_kind(rule: tuple[DecisionKind, Rule]) -> str:
    return rule[0]
