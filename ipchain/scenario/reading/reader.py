"""Check a YAML tree against the shapes of the format, and return typed values with their positions.

The reader reports an invalid value, leaves it out and goes on, so one pass finds all problems. Later passes skip
missing values silently.

Not here: checking that names exist (`references`).
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final, assert_never

from ipchain.problems import InvalidValue, Position, truncate
from ipchain.scenario.reading.binding import (
    MOST_LISTED,
    TRIAL,
    ByForm,
    Choice,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Pair,
    Scalar,
    Shape,
    Variants,
)
from ipchain.scenario.reading.edits import insert_key
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, PluginNode, ProblemReport, Value
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.values import damaged
from ipchain.scenario.yaml.writing import format_inline_list
from ipchain.suggestions import did_you_mean, format_short_list

NOTE_PREFIX: Final = "x-"
"""The prefix of keys that hold the author's own notes. They are allowed anywhere."""

NOT_VARIED: Final = frozenset(
    {"ipchain", "title", "ask", "language", "extends", "plugins", "seed", "variants", "compare", "measure", "budget"}
)
"""Keys without variants: they say what the whole file is, or hold for a comparison as a whole."""


def trial_of(top: Group) -> Group:
    """The shape of one variant of `trial`: any of the keys that can vary."""
    return Group(TRIAL, tuple(replace(key, required=False) for key in top.fields if key.key not in NOT_VARIED))


class Reader:
    """One pass over one tree."""

    def __init__(self, report: ProblemReport, top: Group) -> None:
        self._report = report
        self._top = top

    def value(self, node: Node, shape: Shape, what: str, spot: Position) -> Value | None:
        """Read a node as a shape. `what` and `spot` are the name and position of its key."""
        match shape:
            case Scalar() | OneOf():
                return self._single(node, shape, what)
            case ListOf():
                return self._items(node, shape, what, spot)
            case Pair():
                return self._pair(node, shape, what, spot)
            case MappingOf():
                return self._keyed(node, shape, what, spot)
            case ByForm():
                return self._by_form(node, shape, what, spot)
            case Group():
                return self._group(node, shape, what, spot)
            case Choice():
                return self._choice(node, shape, what, spot)
            case Variants():
                return self._variants(node, what, spot)
            case _:
                assert_never(shape)

    # ---- single values ---------------------------------------------------------------------------

    def _single(self, node: Node, shape: Scalar | OneOf, what: str) -> Leaf | None:
        if isinstance(node, PluginNode):
            return Leaf(node.spot, node.text, "word", node.text, node.plugin)
        if not isinstance(node, ScalarNode):
            self._wrong_form(node, what, shape)
            return None
        if not node.text and not node.quoted:
            self._report.add("E206", node.spot, f"'{what}' has no value", f"write {_wanted(shape)}")
            return None
        prose = isinstance(shape, Scalar) and SCALARS[shape.kind].prose
        if not prose and (invalid := damaged(node.text)):
            shift = 1 if node.quoted else 0
            at = InvalidValue(invalid.code, invalid.message, invalid.note, (), invalid.start + shift, 1)
            self._report.add_invalid(at, node.spot)
            return None
        if isinstance(shape, OneOf):
            return self._word(node, shape)
        read = SCALARS[shape.kind].read(node.text)
        if isinstance(read, InvalidValue):
            self._report.add_invalid(read, node.spot)
            return None
        return Leaf(node.spot, node.text, shape.kind, read)

    def _word(self, node: ScalarNode, shape: OneOf) -> Leaf | None:
        if node.text not in shape.words:
            note = shape.remedies.get(node.text.lower()) or did_you_mean(node.text, shape.words)
            known = f"Known here: {format_short_list(shape.words)}."
            if len(shape.words) > MOST_LISTED:
                known += f" All of them: ipchain explain '{shape.noun}'."
            article = "an" if shape.noun[0] in "aeiou" else "a"
            said = f"'{truncate(node.text)}' is not {article} {shape.noun}"
            self._report.add(shape.code, node.spot, said, note, known)
            return None
        if node.text in shape.unavailable:
            self._report.add(
                _CODES_OF_LATER.get(shape.noun, "E690"),
                node.spot,
                f"the {shape.noun} '{node.text}' is not available yet",
            )
        return Leaf(node.spot, node.text, "word", node.text)

    # ---- lists -----------------------------------------------------------------------------------

    def _items(self, node: Node, shape: ListOf, what: str, spot: Position) -> ParsedList | None:
        if not isinstance(node, ListNode):
            if isinstance(node, ScalarNode) and node.text.lower() in {"none", "nobody", "no"} and not shape.least:
                self._wrong_form(node, what, shape, "an empty list: []")
            elif isinstance(node, ScalarNode) and node.text and isinstance(shape.of, Scalar) and shape.least <= 1:
                self._wrong_form(node, what, shape, f"a list: [{truncate(node.text)}]")
            else:
                self._wrong_form(node, what, shape)
            return None
        if len(node.items) < shape.least:
            count = f"at least {shape.least} entries" if shape.least > 1 else "at least one entry"
            self._report.add("E206", spot, f"'{what}' needs {count}", "fill the list, or take the key away")
            return None
        read = [self.value(item, shape.of, _entry_of(what, shape.of), item.spot) for item in node.items]
        return ParsedList(node.spot, tuple(one for one in read if one is not None), read.count(None))

    def _pair(self, node: Node, shape: Pair, what: str, spot: Position) -> ParsedList | None:
        if not isinstance(node, ListNode) or len(node.items) != 2:
            self._report.add(
                "E206", node.spot, f"'{what}' must be a list of two values", "write the lower first: [1 s, 2 s]"
            )
            return None
        both = [self.value(item, shape.of, what, item.spot) for item in node.items]
        low, high = both
        if not isinstance(low, Leaf) or not isinstance(high, Leaf):
            return None
        if isinstance(low.value, int) and isinstance(high.value, int) and low.value > high.value:
            self._report.add("E309", node.spot, f"'{what}' runs backwards", f"write '[{high.text}, {low.text}]'")
            return None
        return ParsedList(node.spot, (low, high))

    # ---- groups ----------------------------------------------------------------------------------

    def _keyed(self, node: Node, shape: MappingOf, what: str, spot: Position) -> ParsedMapping | None:
        if not isinstance(node, MapNode):
            self._wrong_form(node, what, shape, f"names with values: {{name: {_wanted(shape.value)}}}")
            return None
        key_positions: dict[str, Position] = {}
        fields: dict[str, Value] = {}
        for entry in node.entries:
            name = entry.key.text
            if name.startswith(NOTE_PREFIX):
                continue
            key_positions[name] = entry.key.spot
            key = self._single(entry.key, shape.key, what)
            value = entry.value
            if _is_nothing(value) and isinstance(shape.value, Group):
                value = MapNode(value.spot, ())  # "EM:" on a line of its own says no more than "EM: {}"
            read = self.value(value, shape.value, name, entry.key.spot)
            if key is not None and read is not None:
                fields[name] = read
        return ParsedMapping(spot, key_positions, fields)

    def _by_form(self, node: Node, shape: ByForm, what: str, spot: Position) -> Value | None:
        if keyed := _only_with_key(node, shape):
            self._report.add("E206", node.spot, f"'{what}' needs a key for a single value", f"write '{what}: {keyed}'")
            return None
        match node:
            case ScalarNode():
                fitting: Shape | None = shape.group if node.text and isinstance(shape.group, Choice) else None
                fitting = shape.single or fitting
            case ListNode():
                fitting = shape.items
                detailed = next((item for item in node.items if isinstance(item, MapNode) and item.entries), None)
                if detailed is not None and isinstance(shape.group, MappingOf) and _is_of_words(shape.items):
                    self._group_for_list(node, detailed, what)
                    return None
            case MapNode():
                fitting = shape.group
                if plain := _plain_in(node, shape):
                    self._report.add(
                        "E206", spot, f"'{what}' needs no keys for that", f"write '{what}: {truncate(plain)}'"
                    )
                    return None
            case _:
                assert_never(node)
        if fitting is not None:
            return self.value(node, fitting, what, spot)
        if isinstance(node, ScalarNode) and not node.text and not node.quoted:
            self._report.add("E206", spot, f"'{what}' has no value", f"write {_wanted(shape)}")
        else:
            self._wrong_form(node, what, shape)
        return None

    def _group(self, node: Node, shape: Group, what: str, spot: Position) -> ParsedMapping | None:
        if not isinstance(node, MapNode):
            self._wrong_form(node, what, shape)
            return None
        before = len(self._report.problems)
        key_positions, fields = self._fields(node, shape, what)
        written = {**_varied(fields), **key_positions} if shape is self._top else key_positions
        missing = [key for key in shape.fields if key.required and key.key not in written]
        if missing and not self._mention_at_unknown_key(missing, node, before):
            subject = f"'{what}'" if shape is not self._top else f"a {shape.name}"
            for key in missing:
                message = f"{subject} needs the key '{key.key}': {key.meaning}"
                edits = insert_key(node, key.key, "...")
                self._report.add("E203", spot, message, f"write '{key.key}: ...'", *_list_values(key), edits=edits)
        self._exclusive(shape.exclusive, key_positions)
        return ParsedMapping(spot, key_positions, fields)

    def _choice(self, node: Node, shape: Choice, what: str, spot: Position) -> ParsedMapping | None:
        if isinstance(node, ScalarNode) and node.text and shape.instead_of_text:
            known = f"Known here: {format_short_list((one.key for one in shape.words), 40)}."
            self._report.add("E206", node.spot, f"a {shape.name} is not free text", shape.instead_of_text, known)
            return None
        if not isinstance(node, MapNode):
            self._wrong_form(node, what, shape)
            return None
        before = len(self._report.problems)
        key_positions, fields = self._fields(node, shape, what)
        unknown = any(problem.code == "E202" for problem in self._report.problems[before:])
        chosen = [word.key for word in shape.words if word.key in key_positions]
        article = "an" if shape.name[0] in "aeiou" else "a"
        if not chosen and not unknown:
            place = node.entries[0].key.spot if node.entries else node.spot
            self._report.add("E203", place, f"this {shape.name} has no {shape.noun}", "", shape.hint)
        first, *more = sorted(chosen, key=lambda key: (key_positions[key].line, key_positions[key].column)) or ("",)
        for second in more:
            said = f"{article} {shape.name} with two {shape.noun}s: '{first}' and '{second}'"
            note = f"make it {article} {shape.name} of its own"
            self._report.add("E204", key_positions[second], said, note, shape.hint)
        self._exclusive(shape.exclusive, key_positions)
        if len(chosen) != 1:
            # Keep the other keys, so that references to its id still resolve.
            return ParsedMapping(node.entries[0].key.spot if node.entries else node.spot, key_positions, fields)
        return ParsedMapping(key_positions[chosen[0]], key_positions, fields, chosen[0])

    def _fields(self, node: MapNode, shape: Group | Choice, what: str) -> tuple[dict[str, Position], dict[str, Value]]:
        key_positions: dict[str, Position] = {}
        fields: dict[str, Value] = {}
        for before, entry in zip((None, *node.entries), node.entries, strict=False):
            key = entry.key.text
            if key.startswith(NOTE_PREFIX):
                continue
            known = shape.field(key)
            if known is None:
                if whole := find_cut_text(before, entry, shape):
                    said = f"a comma ends the text, so '{truncate(key)}' is read as a key"
                    self._report.add("E201", entry.key.spot, said, f'put the text in quotes: "{truncate(whole)}"')
                else:
                    self._unknown_key(entry.key, shape, what)
                continue
            key_positions[key] = entry.key.spot
            if known.unavailable:
                said = f"'{key}' is understood, and not available yet"
                self._report.add(_code_of_later(shape), entry.key.spot, said, known.meaning)
            read = self.value(entry.value, known.shape, key, entry.key.spot)
            if read is not None:
                fields[key] = read
        return key_positions, fields

    def _unknown_key(self, key: ScalarNode, shape: Group | Choice, what: str) -> None:
        if invalid := damaged(key.text):
            self._report.add_invalid(invalid, key.spot)
            return
        if isinstance(shape, Choice):
            words = [one.key for one in (*shape.words, *shape.common)]
            article = "an" if shape.name[0] in "aeiou" else "a"
            said = f"unknown word '{truncate(key.text)}' in {article} {shape.name}"
            guess = did_you_mean(key.text, words)
            hints = [shape.hint] if guess.endswith("?") else []
            self._report.add("E202", key.spot, said, guess, *hints, _list_kinds(shape))
            return
        words = [one.key for one in shape.fields]
        where = f"at the top of a {shape.name}" if shape is self._top else f"in '{what}'"
        said = f"unknown key '{truncate(key.text)}' {where}"
        self._report.add(
            "E201", key.spot, said, did_you_mean(key.text, words), f"Known here: {format_short_list(words, 24)}."
        )

    def _mention_at_unknown_key(self, missing: Sequence[Key], group: MapNode, first_problem: int) -> bool:
        """Name the missing keys in the error of an unknown key, which may be one of them. False without such a key."""
        places = {entry.key.spot for entry in group.entries}
        problems = self._report.problems
        for index in range(first_problem, len(problems)):
            if problems[index].code == "E201" and problems[index].spot in places:
                needs = (f"The key '{key.key}' is missing: {key.meaning}." for key in missing)
                choices = (line for key in missing for line in _list_values(key))
                problems[index] = replace(problems[index], advice=(*needs, *choices, *problems[index].advice))
                return True
        return False

    def _exclusive(self, groups: tuple[tuple[str, ...], ...], key_positions: Mapping[str, Position]) -> None:
        for group in groups:
            written = sorted(
                (key_positions[key].line, key_positions[key].column, key) for key in group if key in key_positions
            )
            for _, _, second in written[1:]:
                said = f"'{written[0][2]}' and '{second}' exclude each other"
                self._report.add("E208", key_positions[second], said, "take one of the two away")

    def _variants(self, node: Node, what: str, spot: Position) -> ParsedMapping | None:
        if not isinstance(node, MapNode):
            self._wrong_form(node, what, Variants(), "a key of the scenario, then names with replacements")
            return None
        key_positions: dict[str, Position] = {}
        fields: dict[str, Value] = {}
        for entry in node.entries:
            key = entry.key.text
            known = Key(TRIAL, trial_of(self._top), "") if key == TRIAL else self._top.field(key)
            if key.startswith(NOTE_PREFIX):
                continue
            if known is not None and key in NOT_VARIED:
                said = f"'{key}' belongs to the whole comparison and cannot vary"
                self._report.add("E209", entry.key.spot, said, "take it away")
                continue
            if known is None:
                self._unknown_key(entry.key, self._top, what)
                continue
            key_positions[key] = entry.key.spot
            read = self._keyed(entry.value, MappingOf(Scalar("name"), known.shape), key, entry.key.spot)
            if read is not None:
                fields[key] = read
        return ParsedMapping(spot, key_positions, fields)

    def _group_for_list(self, node: ListNode, detailed: MapNode, what: str) -> None:
        """Report a list entry with details, and suggest the group form, or the bare names if that is all there is."""
        names = [
            item.get("code") or item.get("id") or item.get("name") for item in node.items if isinstance(item, MapNode)
        ]
        if texts := [name.text for name in names if isinstance(name, ScalarNode)]:
            note = f"write '{what}: {truncate(format_inline_list(texts))}'"
            self._report.add("E206", detailed.spot, f"'{what}' is a list of names, without keys", note)
            return
        parts = [
            f"{truncate(entry.key.text)}: {{...}}"
            for item in node.items
            if isinstance(item, MapNode)
            for entry in item.entries
        ]
        parts += [f"{truncate(item.text)}: {{}}" for item in node.items if isinstance(item, ScalarNode)]
        said = f"details of '{what}' stand in a group, not in a list"
        self._report.add("E206", detailed.spot, said, f"write '{what}: {{{', '.join(parts[:3])}}}'")

    def _wrong_form(self, node: Node, what: str, shape: Shape, wanted: str = "") -> None:
        advice = [_list_kinds(shape)] if isinstance(shape, Choice) else []
        message = describe_wrong_form(node, what, shape)
        self._report.add("E206", node.spot, message, f"write {wanted or _wanted(shape)}", *advice)


def describe_wrong_form(node: Node, what: str, shape: Shape) -> str:
    """Say which form a value must have, and which it has."""
    form = {ScalarNode: "a single value", ListNode: "a list", MapNode: "a group of keys"}[type(node)]
    return f"'{what}' must be {_name_form(shape)}, but is {'empty' if _is_nothing(node) else form}"


def _name_form(shape: Shape) -> str:
    if isinstance(shape, ByForm):
        return " or ".join(_name_form(form) for form in (shape.single, shape.items, shape.group) if form is not None)
    if isinstance(shape, Scalar | OneOf):
        return "a single value"
    return "a list" if isinstance(shape, ListOf | Pair) else "a group of keys"


def _list_kinds(shape: Choice) -> str:
    return f"Known here: {', '.join(word.key for word in shape.words if not word.unavailable)}."


def _list_values(key: Key) -> tuple[str, ...]:
    """The advice for a missing key whose value comes from a closed list; else nothing."""
    words = closed_list_of(key)
    return (f"'{key.key}' is one of {format_short_list(words)}.",) if words else ()


def closed_list_of(key: Key) -> list[str]:
    """The words that a key takes as its single value; empty if it has no closed list."""
    shape = key.shape.single if isinstance(key.shape, ByForm) else key.shape
    return [word for word in shape.words if word not in shape.unavailable] if isinstance(shape, OneOf) else []


def read(tree: Node, top: Group, report: ProblemReport) -> ParsedMapping | None:
    """The typed values of a whole file; None if it is no group of keys at all."""
    if not isinstance(tree, MapNode):
        report.add("E206", tree.spot, f"a {top.name} is a group of keys", "begin with 'ipchain: 1'")
        return None
    value = Reader(report, top).value(
        tree, top, f"a {top.name}", Position(tree.spot.source, tree.spot.line, tree.spot.column)
    )
    return value if isinstance(value, ParsedMapping) else None


_CODES_OF_LATER: Final = {"metric": "E693"}
"""Which code says that a word is not available yet, where it is not E690."""

_LATER_FAMILY: Final = {"step": "E691", "expectation": "E693"}


def _varied(fields: Mapping[str, Value]) -> dict[str, Position]:
    """The keys that a comparison leaves to its variants. A cell that lacks one is reported when it is read."""
    variants = fields.get("variants")
    if "compare" not in fields or not isinstance(variants, ParsedMapping):
        return {}
    trials = (variants.block(TRIAL) or ParsedMapping(variants.spot)).fields.values()
    groups = (variants, *(one for one in trials if isinstance(one, ParsedMapping)))
    return {key: spot for group in groups for key, spot in group.key_positions.items()}


def _code_of_later(shape: Group | Choice) -> str:
    """Which code says that a part is not available yet."""
    if isinstance(shape, Choice):
        return _LATER_FAMILY[shape.name]
    return "E693" if shape.name == "eventually" else "E695"


def _is_of_words(shape: ListOf | Pair | None) -> bool:
    return isinstance(shape, ListOf) and isinstance(shape.of, Scalar)


def _entry_of(what: str, shape: Shape) -> str:
    return shape.name if isinstance(shape, Choice | Group) else what


def _is_nothing(node: Node) -> bool:
    """True for a key with nothing behind its colon."""
    return isinstance(node, ScalarNode) and not node.text and not node.quoted


def _plain_in(node: MapNode, shape: ByForm) -> str:
    """The value of an incomplete group that could be written as this value alone; else empty."""
    only = node.entries[0] if len(node.entries) == 1 else None
    if (
        only is None
        or shape.single is None
        or not isinstance(shape.group, Group)
        or not isinstance(only.value, ScalarNode)
    ):
        return ""
    asked = {field.key for field in shape.group.fields if field.required}
    return only.value.text if only.key.text in asked and len(asked) > 1 else ""


def find_cut_text(before: Entry | None, entry: Entry, shape: Group | Choice) -> str:
    """Find the free text that a comma cut in two, as in `{name: Acme, Inc.}`; else empty."""
    if before is None or not isinstance(before.value, ScalarNode) or getattr(entry.value, "text", None) != "":
        return ""
    known, spot = shape.field(before.key.text), entry.key.spot
    is_prose = known is not None and isinstance(known.shape, Scalar) and SCALARS[known.shape.kind].prose
    has_colon = spot.source.lines[spot.line - 1][spot.column - 1 + spot.length :].startswith(":")
    is_plain = not before.value.quoted and not damaged(entry.key.text)
    is_cut = is_prose and is_plain and not has_colon and before.value.spot.line == spot.line
    return f"{before.value.text}, {entry.key.text}" if is_cut else ""


def _only_with_key(node: Node, shape: ByForm) -> str:
    """`{isolate: DE}` for `DE`, `[DE]` and `[[DE]]`, where a list needs several entries; else empty."""
    if shape.single or not isinstance(shape.items, ListOf) or shape.items.least < 2:
        return ""
    while isinstance(node, ListNode) and len(node.items) == 1:
        node = node.items[0]
    if isinstance(node, ScalarNode) and node.text and isinstance(shape.group, Group):
        return f"{{{shape.group.fields[0].key}: {truncate(node.text)}}}"
    return ""


def _wanted(shape: Shape) -> str:
    """What may stand here, in a few words."""
    match shape:
        case Scalar():
            return SCALARS[shape.kind].description
        case OneOf():
            return f"one of {format_short_list(shape.words, 6)}"
        case ListOf(of=ListOf() as inner):
            return f"a list of lists: [[{_wanted(inner.of)}]]"
        case ListOf():
            return f"a list: [{_wanted(shape.of)}]"
        case Pair():
            return "two values: [1 s, 2 s]"
        case ByForm():
            forms = [one for one in (shape.single, shape.items, shape.group) if one is not None]
            return " or ".join(_wanted(one) for one in forms)
        case MappingOf() | Variants():
            return "names with values"
        case Group():
            if required := [f"{key.key}: ..." for key in shape.fields if key.required]:
                return f"{{{', '.join(required)}}}"
            return f"keys with values, out of {format_short_list((key.key for key in shape.fields), 6)}"
        case Choice():
            return f"keys such as '{shape.words[0].key}: ...'"
        case _:
            assert_never(shape)
