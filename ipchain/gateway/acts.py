"""The JSON form of each act, made from the table of acts. The same types check a request and give its schema.

Not here: whether the law allows the act (`ipchain.rights`).
"""

import json
import re
from collections.abc import Callable, Mapping
from datetime import date
from fractions import Fraction
from functools import cache
from types import GenericAlias
from typing import Annotated, Any, Final, Literal, cast, get_args, get_origin

import msgspec
from msgspec import UNSET, Meta, Struct

from ipchain.gateway.refusals import Refusal
from ipchain.names import OfficeId
from ipchain.problems import truncate
from ipchain.rights.action_fields import action_with, fields_of
from ipchain.rights.actions import VERBS, Action, RoyaltyTerms
from ipchain.rights.acts import ACTS
from ipchain.rights.items import FEES, GROUNDS, LARGEST_AMOUNT, ROYALTY
from ipchain.rights.legal_profile import Kind
from ipchain.rights.parts import ADVERTISE, GRANT
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, real_codes
from ipchain.scenario.yaml.money import CURRENCIES
from ipchain.sentences.reasons import OF_REGISTERS

Registers = tuple[OfficeId, ...]
"""The offices of a network."""


def matching(pattern: str, description: str) -> Any:
    """The type of a text that matches as a whole. Python's `$` would let a final line break pass."""
    schema = {"pattern": f"^(?:{pattern})$"}
    return Annotated[str, Meta(pattern=rf"^(?:{pattern})\Z", description=description, extra_json_schema=schema)]


def one_of(*words: str) -> Any:
    """The type of one of these words."""
    return Annotated[cast("Any", Literal)[words], Meta(description=f"one of {', '.join(words)}")]


Day = Annotated[date, Meta(description="a day, such as 2026-03-02", extra_json_schema={"not": {"pattern": "^0000"}})]
_NOT_BLANK: Final = "[^\t-\r\x1c- \x85\xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]"
_Name = Annotated[str, Meta(pattern=_NOT_BLANK, description="a text that is not blank")]
_Amount = Annotated[int, Meta(ge=1, le=LARGEST_AMOUNT, description="a whole amount")]

_PAIRED: Final = {"correct": {"field": ["value"]}, "pay": {"amount": ["currency"], "currency": ["amount"]}}
"""By verb, the fields that a field needs beside it."""

_IF_NOT: Final = {"answer": ("accept", "reason")}
"""By verb, a field and the one that is needed if it is false."""


def read_act(verb: str, raw: bytes, registers: Registers) -> Action:
    """The action of a request's body. Raises Refusal."""
    try:
        sent = json.loads(raw, object_pairs_hook=_without_repeats, parse_float=_number)
        msgspec.json.encode(sent)  # it refuses half of a surrogate pair
    except (ValueError, OverflowError, RecursionError) as error:
        raise Refusal(400, "not-json", f"the body cannot be read: {error}", "send one JSON object in UTF-8") from None
    form = form_of(verb, registers)
    try:
        body = msgspec.to_builtins(msgspec.convert(sent, form), builtin_types=(date,))
    except msgspec.ValidationError as error:
        raise _invalid(verb, form, str(error)) from None
    needed = [other for name, others in _PAIRED.get(verb, {}).items() if name in body for other in others]
    if verb in _IF_NOT and not body[_IF_NOT[verb][0]]:
        needed.append(_IF_NOT[verb][1])
    for name in needed:
        if name not in body:
            raise _invalid(verb, form, f"A needed field is missing - at `$.{name}`")
    for name, value in body.items():
        if isinstance(value, tuple) and len(set(value)) < len(value):
            raise _invalid(verb, form, f"An item is repeated - at `$.{name}`")
    return action_with(verb, {name: _CONVERTED.get(name, _plain)(value) for name, value in body.items()})


@cache
def form_of(verb: str, registers: Registers) -> type[Struct]:
    """The body of a request for this act."""
    required, fields = {"right", *ACTS[verb].required}, list[Any]()
    for name, kind in fields_of(verb).items():
        typed = _special_types(registers).get(name) or _type_of(kind, registers, is_required=name in required)
        fields.append((name, typed) if name in required else (name, typed, UNSET))
    title = f"{VERBS[verb].__name__}Act"
    return msgspec.defstruct(title, fields, kw_only=True, forbid_unknown_fields=True, module=__name__)


def rules_of(verb: str) -> dict[str, Any]:
    """What `read_act` asks of several fields together, as JSON Schema."""
    rules: dict[str, Any] = {"dependentRequired": _PAIRED[verb]} if verb in _PAIRED else {}
    if verb in _IF_NOT:
        flag, needed = _IF_NOT[verb]
        rules["anyOf"] = [{"properties": {flag: {"const": True}}}, {"required": [needed]}]
    return rules


def _type_of(kind: Any, registers: Registers, *, is_required: bool = True) -> Any:
    if get_origin(kind) is tuple:
        item = get_args(kind)[0]
        nice_class = Annotated[int, Meta(ge=1, le=45, description="a Nice class from 1 to 45")]
        return _list_of(nice_class if item is int else _type_of(item, registers), at_least=int(is_required))
    return {
        bool: Annotated[bool, Meta(description="true or false")],
        int: Annotated[int, Meta(ge=0, le=10_000, description="a whole number up to 10000")],
        OfficeId: one_of(*sorted(registers)),
    }.get(kind, _Name if is_required else Annotated[str, Meta(description="a text")])


def _list_of(item: Any, what: str = "", at_least: int = 0) -> Any:
    description = f"a list without repeats; each item is {what or _wanted(item)}"
    meta = Meta(min_length=at_least, description=description, extra_json_schema={"uniqueItems": True})
    return Annotated[GenericAlias(tuple, (item, ...)), meta]


@cache
def _special_types(registers: Registers) -> Mapping[str, Any]:
    """The fields that allow less than their type in the action does."""

    def pairs(first: Any, second: Any, example: str) -> Any:
        return _list_of(GenericAlias(tuple, (first, second)), f"a pair such as {example}")

    office, currency = one_of(*sorted(registers)), one_of(*CURRENCIES)
    period = matching("[1-9][0-9]{0,3} (day|month|year)s?", "a period such as '3 months'")
    terms = [("amount", _Amount), ("currency", currency), ("every", period)]
    royalty = msgspec.defstruct("Royalty", terms, forbid_unknown_fields=True, module=__name__)
    return {
        "kind": one_of(*(kind.value for kind in Kind)),
        "share": matching("1|[1-9][0-9]{0,8}/[1-9][0-9]{0,8}", "a part of the whole right, such as '1/2'"),
        "field": one_of("words"),
        "value": _Name,
        "entry": matching("[0-9a-f]{64}", "the 64 hexadecimal digits of an entry"),
        "signed_on": Day,
        "day": Day,
        "reason": one_of(*OF_REGISTERS),
        "ground": one_of(*GROUNDS),
        "duty": one_of(*FEES, ROYALTY),
        "duties": pairs(office, one_of(*FEES), '["DE", "annual-fee"]'),
        "awaits": pairs(office, one_of(ADVERTISE, GRANT), '["EM", "advertise"]'),
        "homes": pairs(_Name, one_of(*sorted({*real_codes(), *ALL_INVENTED_CODES})), '["birch", "VE"]'),
        "royalty": Annotated[royalty, Meta(description='{"amount": 1000, "currency": "USD", "every": "3 months"}')],
        "amount": _Amount,
        "currency": currency,
    }


def _plain(value: Any) -> Any:
    """A value as the command line enters it: a text without outer blanks, and a day as its ordinal."""
    if isinstance(value, tuple):
        return tuple(map(_plain, value))
    return value.strip() if isinstance(value, str) else value.toordinal() if isinstance(value, date) else value


def _royalty(terms: Mapping[str, Any]) -> RoyaltyTerms:
    count, unit = terms["every"].removesuffix("s").split()
    years, months, days = (int(count) * (unit == one) for one in ("year", "month", "day"))
    return RoyaltyTerms(terms["amount"], terms["currency"], (years, months, days))


_CONVERTED: Final[Mapping[str, Callable[[Any], Any]]] = {"share": Fraction, "royalty": _royalty}


def _without_repeats(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    if len(found := dict(pairs)) < len(pairs):
        raise ValueError("a field is given twice")
    return found


def _number(text: str) -> float:
    """JSON Schema takes `9.0` for a whole number."""
    return int(number) if (number := float(text)).is_integer() else number


def _wanted(kind: Any) -> str:
    return str(get_args(kind)[-1].description)


def _invalid(verb: str, form: type[Struct], why: str) -> Refusal:
    fields = {one.name: one.type for one in msgspec.structs.fields(form)}
    named = re.search(r"(?:at `\$\.|required field `)(\w+)[^`]*`$", why)
    name = named[1] if named else ""
    remedy = f"'{name}' is {_wanted(fields[name])}" if name in fields else f"its fields are {', '.join(fields)}"
    return Refusal(400, "invalid", f"this is no request to {verb}: {truncate(why, 200)}", remedy)
