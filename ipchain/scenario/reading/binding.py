"""Bind each word of the scenario format to its type, default, documentation, reading and writing.

    dataclass_key("busy", Busy, "an office is slow", _OFFICE, Key("each", Scalar("duration"), "time per message"))

This row validates `busy: {office: EM, each: 5 ms}`, builds `Busy(target, each_us)` and writes it back. The JSON Schema,
the reference and `ipchain explain` come from the same row. Defaults are those of the value class. A rule that involves
several keys is a `check` function beside the row.

Not here: the rows (`top_level` and the topics it imports), and checking a tree against them (`reader`).
"""

import dataclasses
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from enum import Enum
from operator import attrgetter
from typing import Any, Final, NamedTuple, Protocol

from msgspec import Struct

from ipchain.governance.constitution import Constitution
from ipchain.names import OfficeId
from ipchain.problems import has_errors
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport, Value, leaves
from ipchain.scenario.reading.scalars import SCALARS, ScalarName
from ipchain.scenario.yaml.writing import format_inline_list, in_braces
from ipchain.structs import replaceable

MOST_LISTED: Final = 12
"""Words of a closed list that a sentence names; a longer list is a page of its own, under its noun."""


ALIASES: Final[Mapping[str, str]] = {"nodes": "offices", "transfer": "assign"}
"""Second names of keys and verbs. They are accepted wherever the first name is, also in paths and by the schema."""


class Scalar(Struct, frozen=True):
    """A single value."""

    kind: ScalarName


class OneOf(Struct, frozen=True):
    """One word of a closed list; `words` has the meaning of each. `unavailable`: words of parts not available yet."""

    noun: str
    words: Mapping[str, str]
    unavailable: frozenset[str] = frozenset()
    code: str = "E205"
    value: Callable[[str], object] = str
    """Turns the word into its value, such as a member of an enum."""
    takes_plugins: bool = False
    remedies: Mapping[str, str] = {}
    """By a word that is none of these: how to write what it means."""
    since: Mapping[str, str] = {}
    """By a word that older editions of the law lack: the edition that brought it."""


class ListOf(Struct, frozen=True):
    """A list, of at least `least` entries. `unique` drops repeated ones."""

    of: "Shape"
    least: int = 1
    unique: bool = False


class Pair(Struct, frozen=True):
    """Two values, the lower first, both included."""

    of: Scalar


class MappingOf(Struct, frozen=True):
    """A group whose keys are names the writer chooses."""

    key: "Scalar | OneOf"
    value: "Shape"


@replaceable
class ByForm(Struct, frozen=True):
    """Different shapes, told apart by how they are written: a single value, a list, or a group of keys."""

    single: "Scalar | OneOf | None" = None
    items: "ListOf | Pair | None" = None
    group: "Group | MappingOf | Choice | None" = None


TRIAL: Final = "trial"
"""The axis whose variants each replace several keys."""


class Variants(Struct, frozen=True):
    """Names for replacements of any top-level key: key, name, and then what may stand under that key."""


class KnownStep(Protocol):
    """The facts about a step that an expectation can depend on."""

    @property
    def verb(self) -> str:
        """Its action."""

    @property
    def right(self) -> str:
        """The right that it names."""

    @property
    def readers(self) -> tuple[OfficeId, ...]:
        """The readers of its confidential text."""

    @property
    def deal(self) -> str:
        """The deal it belongs to."""


@replaceable
class Context(Struct, frozen=True):
    """The report, and the parts of the scenario that are already read. `offices` is empty if one is invalid."""

    report: ProblemReport
    offices: tuple[OfficeId, ...] = ()
    constitution: Constitution | None = None
    steps: Mapping[str, KnownStep] = {}


Fields = dict[str, Any]
"""Arguments for a value class, by attribute."""

Check = Callable[[Fields, ParsedMapping, Context], None]
"""Reports keys that do not fit together, and fills in fields that depend on others."""


class ExclusiveMinimum(NamedTuple):
    """An exclusive lower bound, with the message and suggestion for a value that violates it (E302)."""

    bound: int
    message: str
    note: str


@replaceable
class Key(Struct, frozen=True):
    """One key of the format."""

    key: str
    shape: "Shape"
    meaning: str
    required: bool = False
    default: str = ""
    """The default in words. `with_defaults` takes it from the value class where it is a plain value."""
    unavailable: bool = False
    """Part of the format, but not available yet."""
    models: tuple[str, ...] = ()
    """The consensus or governance models that have this key; empty for all."""
    attribute: str | tuple[str, ...] = ""
    """The attribute of the value class; by default the key, with `_us` for a duration. A tuple unpacks the value."""
    always: bool = False
    """Written even at its default. Leave it off for a new key: stored digests cover the written text."""
    above: ExclusiveMinimum | None = None
    read: Callable[[Any, Context], object] | None = None
    """Replaces the shape's conversion of the parsed value. Returns None for an invalid one."""
    write: Callable[[Any], str] | None = None
    since: str = ""
    """The edition of the law that brought it. It is an error in a file whose law is older."""

    @property
    def attributes(self) -> tuple[str, ...]:
        """The attributes that this key sets; none if its topic handles it separately."""
        if self.unavailable:
            return ()
        if isinstance(self.attribute, tuple):
            return self.attribute
        is_duration = isinstance(self.shape, Scalar) and self.shape.kind == "duration"
        return (self.attribute or (f"{self.key}_us" if is_duration else self.key),)


@replaceable
class Group(Struct, frozen=True):
    """Keys from a closed list. The keys in each tuple of `exclusive` exclude each other.

    `value` is the class that `build` makes of them.
    """

    name: str
    fields: tuple[Key, ...]
    exclusive: tuple[tuple[str, ...], ...] = ()
    value: Callable[..., object] = dict
    check: Check | None = None

    def field(self, key: str) -> Key | None:
        """The field of this key, or None."""
        return next((one for one in self.fields if one.key == key), None)


@replaceable
class Choice(Struct, frozen=True):
    """Common keys, and exactly one word that says what it is: a step's verb, a fault, a check.

    `noun` is what the word is called (action, fault, check); `hint` is a sentence with examples.
    """

    name: str
    noun: str
    hint: str
    common: tuple[Key, ...]
    words: tuple[Key, ...]
    exclusive: tuple[tuple[str, ...], ...] = ()
    instead_of_text: str = ""
    """The remedy for a sentence in its place, where authors are likely to write one."""

    def field(self, key: str) -> Key | None:
        """The field of this key or word, or None."""
        return next((one for one in (*self.common, *self.words) if one.key == key), None)

    def word(self, name: str) -> Key:
        """The row of a word that is known to exist."""
        return next(one for one in self.words if one.key == name)


Shape = Scalar | OneOf | ListOf | Pair | MappingOf | ByForm | Variants | Group | Choice

OFFICES: Final = ByForm(single=Scalar("office-or-all"), items=ListOf(Scalar("office")))


def dataclass_key(
    name: str,
    value: type,
    meaning: str,
    *keys: Key,
    exclusive: tuple[tuple[str, ...], ...] = (),
    check: Check | None = None,
    since: str = "",
) -> Key:
    """The key of a step, fault or check, with subkeys for the attributes of the dataclass `value`."""
    return Key(name, Group(name, with_defaults(value, *keys), exclusive, value, check), meaning, since=since)


def with_defaults(value: type, *keys: Key) -> tuple[Key, ...]:
    """The keys, documented with the defaults of the dataclass `value`. Empty and zero defaults mean "not set"."""
    defaults = _defaults(value)

    def documented(key: Key) -> Key:
        default = defaults.get(key.attributes[0]) if len(key.attributes) == 1 else None
        if key.default or key.required or not (default or default is False):
            return key
        return replace(key, default=write_value(key, default))

    return tuple(map(documented, keys))


def _defaults(value: type) -> Fields:
    return {one.name: one.default for one in dataclasses.fields(value) if one.default is not dataclasses.MISSING}


# ---- reading ------------------------------------------------------------------------------------


def build(group: Group, block: ParsedMapping, context: Context, **given: object) -> Any:
    """The value of a group; None after an error, which is in the report. Written keys replace `given` fields."""
    fields = given | read_fields(group.fields, block, context)
    needed = [key for key in group.fields if key.required]
    if group.check is not None:
        before = len(context.report.problems)
        group.check(fields, block, context)
        if has_errors(context.report.problems[before:]):
            return None
        # The check vouches for the value only if it has seen every key.
        needed += [key for key in group.fields if key.key in block.key_positions]
    return group.value(**fields) if all(name in fields for key in needed for name in key.attributes) else None


def read_chosen_key(choice: Choice, block: ParsedMapping, context: Context) -> Any:
    """The value of the one word of a step, fault or check; None if it is invalid or not available yet."""
    return read_value(choice.word(block.word), block, context) if block.word else None


def read_fields(keys: Iterable[Key], block: ParsedMapping, context: Context) -> Fields:
    """The values of the keys that are written and valid, by attribute."""
    fields: Fields = {}
    for key in keys:
        if key.key in block.fields and key.attributes and (value := read_value(key, block, context)) is not None:
            fields.update(zip(key.attributes, value if len(key.attributes) > 1 else (value,), strict=True))
    return fields


def read_value(key: Key, block: ParsedMapping, context: Context) -> Any:
    """The value of one key of a block; None if it is absent or invalid."""
    parsed = block.fields.get(key.key)
    if parsed is None or key.unavailable:
        return None
    value: Any = key.read(parsed, context) if key.read else _converted(key.shape, parsed, context)
    if key.above is not None and value <= key.above.bound:
        context.report.add("E302", parsed.spot, key.above.message, key.above.note)
        return None
    return value


def _converted(shape: Shape, parsed: Value, context: Context) -> object:
    match shape, parsed:
        case OneOf() as words, Leaf(text=text):
            return words.value(text)
        case Scalar(), Leaf(value=value):
            return value
        case ByForm(items=ListOf() as items), Leaf() | ParsedList():
            return _converted(
                items, parsed if isinstance(parsed, ParsedList) else ParsedList(parsed.spot, (parsed,)), context
            )
        case ListOf(of=of) | Pair(of=of), ParsedList() as row:
            values = [_converted(of, item, context) for item in row.items]
            if row.unread and not values:
                return None
            return tuple(dict.fromkeys(values) if isinstance(shape, ListOf) and shape.unique else values)
        case MappingOf(value=of), ParsedMapping(fields=fields):
            return tuple((name, _converted(of, item, context)) for name, item in fields.items())
        case Group() as group, ParsedMapping() as block:
            return build(group, block, context)
    raise AssertionError("this key needs its own 'read'", shape)


def read_offices(parsed: Value, context: Context) -> tuple[OfficeId, ...]:
    """The `read` of a key with the shape `OFFICES`: all offices, or the named ones without repeats."""
    named = tuple(dict.fromkeys(OfficeId(str(leaf.value)) for leaf in leaves(parsed)))
    return context.offices if not named or "all" in named else named


# ---- writing ------------------------------------------------------------------------------------


def write_fields(keys: Iterable[Key], value: object) -> dict[str, str]:
    """The attributes of a dataclass as YAML texts, by key. Leaves out unset values, and defaults unless `always`."""
    defaults = _defaults(type(value))
    texts = {}
    for key in keys:
        names = key.attributes
        if not names or getattr(value, names[0]) in (None, ""):
            continue
        if key.always or key.required or any(getattr(value, name) != defaults.get(name) for name in names):
            texts[key.key] = write_value(key, attrgetter(*names)(value))
    return texts


def write_value(key: Key, value: object) -> str:
    """The value of one key as one line of YAML."""
    return key.write(value) if key.write else _text(key.shape, value)


def _text(shape: Shape, value: Any) -> str:
    match shape:
        case Scalar():
            return SCALARS[shape.kind].write(value)
        case OneOf():
            return str(value.value if isinstance(value, Enum) else value)
        case ListOf(of=Scalar()) | ByForm():
            return format_inline_list(value)
        case ListOf() | Pair():
            return f"[{', '.join(_text(shape.of, item) for item in value)}]"
        case MappingOf():
            return in_braces({name: _text(shape.value, item) for name, item in value})
        case Group():
            return in_braces(write_fields(shape.fields, value))
    raise AssertionError("this key needs its own 'write'", shape)
