"""The common model of a record, and which of its fields each office's form can hold.

The field names are ours. Where a source was found, a field refers to WIPO's standards: an INID code (ST.60, ST.9), or
an element of ST.66 or ST.96. `nodes/standards/common-model.yaml` has these references with their confidence. WIPO
calls a perfect conversion between its XML standards unrealistic (ST.96, Annex VI), so the loss is measured.

Each field has a rule that reads one fact of the office's law and says whether the form holds the field: yes, no or
unknown. Unknown fields are counted separately, never as held. Fields of another kind of right are not counted.

Not here: values (`record`), and their conversion (`round_trip`).
"""

from collections.abc import Callable, Mapping
from enum import Enum
from types import MappingProxyType
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.rights.office_law.legal_profile import Fact, Kind, LegalProfile, OppositionMode
from ipchain.rights.records.periods import PRIORITY_PERIODS

STATUS: Final = "status"
"""The only field whose values are translated, from each office's codes into common status words and back."""

LICENCE: Final = "licence_"
"""The prefix of the fields that a record has once per licence."""


@replaceable
class CommonField(Struct, frozen=True):
    """One field of the common model. `meaning` is keyed by language. A reference is None where none is known.

    `held_by` has what a source says about whether an office's register holds this field, for offices whose legal
    profile does not settle it.
    """

    name: str
    meaning: Mapping[str, str]
    inid: Fact[str] | None = None
    st66: Fact[str] | None = None
    st96: Fact[str] | None = None
    held_by: Mapping[OfficeId, Fact[bool]] = {}


CommonModel = Mapping[str, CommonField]
"""The fields by name, in their order."""


class FieldSupport(Enum):
    """Whether an office's form can hold a field."""

    YES = "yes"
    NO = "no"
    UNKNOWN = "unknown"


class FormField(Struct, frozen=True):
    """Whether a form holds one field, and the legal fact behind that answer.

    `fact` is None if the answer follows from the kind of right alone, or is unknown.
    """

    support: FieldSupport
    fact: Fact[object] | None = None


class OfficeForm(Struct, frozen=True):
    """One office's form for one kind of right. `fields` is empty if the office does not register that kind.

    `refuses_exclusive` is True if the register does not record exclusive licences, False if it does not record
    non-exclusive ones, and None if it makes no such distinction.
    """

    office: OfficeId
    kind: Kind
    fields: Mapping[str, FormField]
    refuses_exclusive: bool | None = None

    @property
    def is_kind_registered(self) -> bool:
        """True if the office registers this kind of right."""
        return bool(self.fields)


FieldRule = Callable[[LegalProfile, Kind], FormField | None]
"""Maps an office's law and a kind of right to the place of a field, or to None if such rights lack the field."""


def build_office_form(profile: LegalProfile, kind: Kind, model: CommonModel) -> OfficeForm:
    """Build the office's form for rights of this kind."""
    if profile.is_known and (kind not in profile.protection or kind not in profile.opposition):
        return OfficeForm(profile.office, kind, {})

    places: dict[str, FormField] = {}
    for name, rule in RULES.items():
        can_apply_rule = profile.is_known or name not in _LAW_DEPENDENT_FIELDS
        place = rule(profile, kind) if can_apply_rule else FormField(FieldSupport.UNKNOWN)
        if place is None:
            continue
        sourced_fact = model[name].held_by.get(profile.office) if name in model else None
        if place.support is FieldSupport.UNKNOWN and sourced_fact is not None:
            place = _place_from_fact(sourced_fact)
        places[name] = place

    unrecordable = [fact.value.exclusive for fact in profile.licence.unrecordable if fact.value.kind is kind]
    refuses_exclusive = unrecordable[0] if len(unrecordable) == 1 else None
    return OfficeForm(profile.office, kind, places, refuses_exclusive)


def _place_from_fact(fact: Fact[bool] | None) -> FormField:
    if fact is None:
        return FormField(FieldSupport.UNKNOWN)
    return FormField(FieldSupport.YES if fact.value else FieldSupport.NO, fact)


def _always_held(_profile: LegalProfile, _kind: Kind) -> FormField:
    return FormField(FieldSupport.YES)


def _always_unknown(_profile: LegalProfile, _kind: Kind) -> FormField:
    return FormField(FieldSupport.UNKNOWN)


def _held_for_kinds(*kinds: Kind) -> FieldRule:
    return lambda _profile, kind: FormField(FieldSupport.YES) if kind in kinds else None


def _check_opposition(profile: LegalProfile, kind: Kind) -> FormField:
    opposition = profile.opposition[kind]
    if opposition.mode.value is OppositionMode.NONE:
        return FormField(FieldSupport.NO, opposition.mode)
    return (
        FormField(FieldSupport.YES, opposition.window)
        if opposition.window is not None
        else FormField(FieldSupport.UNKNOWN)
    )


def _check_term(profile: LegalProfile, kind: Kind) -> FormField:
    return FormField(FieldSupport.YES, profile.protection[kind].term)


def _check_grace_period(profile: LegalProfile, kind: Kind) -> FormField:
    protection = profile.protection[kind]
    if not protection.renewable.value:
        return FormField(FieldSupport.NO, protection.renewable)
    return (
        FormField(FieldSupport.YES, protection.grace)
        if protection.grace is not None
        else FormField(FieldSupport.UNKNOWN)
    )


def _check_division(profile: LegalProfile, kind: Kind) -> FormField:
    return _place_from_fact(profile.fact("transfer.partial_goods", kind))


def _check_licence(profile: LegalProfile, kind: Kind) -> FormField:
    return _place_from_fact(profile.fact("licence.recordable", kind))


def _if_licences_recordable(rule: FieldRule) -> FieldRule:
    """Apply the rule only if the register records licences. Otherwise it has no place for any of their details."""

    def find_place(profile: LegalProfile, kind: Kind) -> FormField | None:
        licence_place = _check_licence(profile, kind)
        return rule(profile, kind) if licence_place.support is FieldSupport.YES else licence_place

    return find_place


def _check_exclusivity(profile: LegalProfile, kind: Kind) -> FormField:
    """Treat the field as held if the law distinguishes exclusive licences, since the register must then mark them."""
    for unrecordable in profile.licence.unrecordable:
        if unrecordable.value.kind is kind:
            return FormField(FieldSupport.YES, unrecordable)
    exclusivity_blocks = profile.fact("licence.exclusivity_blocks", kind)
    return (
        FormField(FieldSupport.YES, exclusivity_blocks)
        if exclusivity_blocks and exclusivity_blocks.value
        else FormField(FieldSupport.UNKNOWN)
    )


def _check_licence_territory(profile: LegalProfile, kind: Kind) -> FormField:
    return _place_from_fact(profile.fact("licence.partial_territory", kind))


def _check_sublicence(profile: LegalProfile, kind: Kind) -> FormField:
    return _place_from_fact(profile.fact("licence.sublicence", kind))


RULES: Final[Mapping[str, FieldRule]] = MappingProxyType(
    {
        "right": _always_held,
        "kind": _always_held,
        "origin": _always_held,
        "number": _always_held,
        "filed_on": _always_held,
        "words": _always_held,
        "nice_classes": _held_for_kinds(Kind.TRADE_MARK),
        "ipc": _held_for_kinds(Kind.PATENT, Kind.UTILITY_MODEL),
        "owner": _always_held,
        "owner_shares": _always_unknown,
        "priority": _held_for_kinds(*(kind for _, kind in PRIORITY_PERIODS)),
        "status": _always_held,
        "opposition_until": _check_opposition,
        "expires_on": _check_term,
        "grace_until": _check_grace_period,
        "divided_from": _check_division,
        "restriction": _always_unknown,
        "licence_licensor": _check_licence,
        "licence_licensee": _check_licence,
        "licence_begins": _check_licence,
        "licence_until": _check_licence,
        "licence_exclusive": _if_licences_recordable(_check_exclusivity),
        "licence_territory": _if_licences_recordable(_check_licence_territory),
        "licence_sublicence": _if_licences_recordable(_check_sublicence),
    }
)
"""The rule for each field that a right has on this ledger. A field without a rule appears in no record."""

_LAW_DEPENDENT_FIELDS: Final = frozenset(
    ("opposition_until", "expires_on", "grace_until", "divided_from", *(name for name in RULES if "licence" in name))
)
"""The fields whose rule reads the office's legal profile."""
