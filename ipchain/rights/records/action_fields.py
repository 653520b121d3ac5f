"""Build an action from the fields that a user or a program supplies.

Unlike in the encoded action, a share is a single fraction, `contract` is a field, and any field may be omitted.
"""

from collections.abc import Mapping
from fractions import Fraction
from functools import cache
from types import NoneType
from typing import Any, Final, get_args, get_origin, get_type_hints

from ipchain.rights.actions import CONTRACT_VERBS, VERBS, Action, ContractIdentity, Identified, attach_identity

_SHARE_FIELDS: Final = ("share_numerator", "share_denominator")


def list_action_fields(verb: str) -> dict[str, Any]:
    """Return the type of each field of this verb's action, by field name."""
    fields: dict[str, Any] = {}
    for name, field_type in _get_field_types(verb).items():
        if name in _SHARE_FIELDS:
            fields["share"] = Fraction
        else:
            fields[name] = field_type
    if verb in CONTRACT_VERBS:
        fields["contract"] = str
    return fields


def build_action(verb: str, fields: Mapping[str, Any]) -> Action | Identified:
    """Build the action with these fields. An omitted share is 1, and any other omitted field is empty."""
    numerator, denominator = fields.get("share", 1).as_integer_ratio()
    values = {**fields, "share_numerator": numerator, "share_denominator": denominator}
    arguments = {
        name: values.get(name, _get_empty_value(field_type)) for name, field_type in _get_field_types(verb).items()
    }
    return attach_identity(VERBS[verb](**arguments), ContractIdentity(fields.get("contract", "")))


@cache
def _get_field_types(verb: str) -> Mapping[str, Any]:
    return get_type_hints(VERBS[verb])


@cache
def _get_empty_value(field_type: Any) -> Any:
    if NoneType in get_args(field_type):
        return None
    if get_origin(field_type) is tuple:
        return ()
    if field_type in {int, bool}:
        return field_type()
    return ""
