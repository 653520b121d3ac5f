"""Guess the layout of a step, fault or expectation whose keys stand on the wrong level.

    {action: assign, at: 5 s, right: P1}      ->  {at: 5 s, assign: {right: P1}}
    {crash: {office: US, for: 20 s}}          ->  {for: 20 s, crash: US}
    {owner: {P1: Bob}}                        ->  {at_end: {right: P1, owner: Bob}}
    {adopted: reform}                         ->  {decision: {proposal: reform, is: adopted}}

`guesses` reports the mistake, and corrects the names of the keys.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from itertools import permutations
from typing import Final, NamedTuple

from ipchain.problems import truncate
from ipchain.scenario.reading.binding import ByForm, Choice, Group, Key, Scalar
from ipchain.scenario.reading.corrections import same_word
from ipchain.scenario.reading.reader import NOTE_PREFIX, closed_list_of
from ipchain.scenario.yaml.tree import Entry, MapNode, Node, ScalarNode
from ipchain.suggestions import did_you_mean, find_synonym, nearest

_KEYS_FOR_THE_WORD: Final = frozenset({"action", "type", "kind", "op", "operation", "do", "event", "fault", "check"})
_KEYS_FOR_THE_VALUE: Final = frozenset({"is", "equals", "value", "party"})


class Layout(NamedTuple):
    """The rearranged entry, and the key at which the mistake is reported."""

    entry: MapNode
    cause: ScalarNode
    message: str


def guess_key(text: str, keys: Collection[str], written: Collection[str] = ()) -> str:
    """Guess which of the free keys is meant.

    Empty if none is, if the text is nearer to a key that is `written` already, or if ipchain does not model it.
    """
    every_key = [*keys, *written]
    meant = same_word(text, every_key) or find_synonym(text, keys)
    if not meant and did_you_mean(text, every_key).endswith("?"):
        meant = nearest(text, every_key)
    return meant if meant is not None and meant in keys else ""


def group_of(word: Key) -> Group | None:
    """The keys that can stand below a key, if it takes any."""
    shape = word.shape.group if isinstance(word.shape, ByForm) else word.shape
    return shape if isinstance(shape, Group) else None


def rearrange(node: MapNode, shape: Choice) -> Layout | None:
    """Guess the layout of an entry. None if its keys are on the right levels, or nothing can be guessed."""
    unknown = [entry for entry in node.entries if _is_unknown(entry, shape)]
    common = [key.key for key in shape.common]
    words = [entry for entry in node.entries if entry.key.text not in common and shape.field(entry.key.text)]
    if len(words) > 1:
        return None
    if words:
        return _move_between_levels(node, words[0], unknown, shape) or _move_to_other_word(node, words[0], shape)
    return (
        _nest_under_named_word(node, unknown, shape)
        or _nest_under_implied_word(node, unknown, shape)
        or _nest_key_as_value(node, unknown, shape)
    )


def _nest_key_as_value(node: MapNode, unknown: Sequence[Entry], shape: Choice) -> Layout | None:
    """Rearrange an entry whose key is a value of one of the words: `adopted: reform`."""
    if len(unknown) != 1:
        return None
    entry = unknown[0]
    keys = [key.key for key in (*shape.words, *shape.common)]
    if not isinstance(entry.value, ScalarNode) or not entry.value.text or find_synonym(entry.key.text, keys):
        return None
    pairs = _find_pairs(shape, entry.key.text)
    if not pairs or (len(pairs) > 1 and pairs[0].choices == pairs[1].choices):
        return None
    message = f"'{entry.key.text}' is a value of '{pairs[0].result}' under '{pairs[0].word}', not a key"
    return Layout(_replace_by_pair(node, entry, pairs[0], entry.value, entry.key), entry.key, message)


def _move_to_other_word(node: MapNode, word: Entry, shape: Choice) -> Layout | None:
    """Rearrange an entry whose details are those of another word: `at_end: {motion: reform, status: adopted}`."""
    group = group_of(shape.word(word.key.text))
    if group is None or not isinstance(word.value, MapNode) or len(word.value.entries) != 2:
        return None
    own_keys = [key.key for key in group.fields]
    for subject, result in permutations(word.value.entries):
        if not isinstance(result.value, ScalarNode) or guess_key(subject.key.text, own_keys):
            continue
        for pair in _find_pairs(shape, result.value.text):
            if subject.key.text == pair.subject or find_synonym(subject.key.text, [pair.subject]):
                message = f"'{subject.key.text}' belongs under '{pair.word}', not under '{word.key.text}'"
                return Layout(_replace_by_pair(node, word, pair, subject.value, result.value), subject.key, message)
    return None


class _Pair(NamedTuple):
    """A word with two required keys: one names its subject, and the other has a closed list."""

    word: str
    subject: str
    result: str
    choices: int


def _find_pairs(shape: Choice, value: str) -> list[_Pair]:
    """Find the words whose closed list has this value, those with the shortest and so most specific list first."""
    pairs = []
    for word in shape.words:
        group = group_of(word)
        required = [key for key in group.fields if key.required] if group else []
        if len(required) == 2 and isinstance(required[0].shape, Scalar) and value in closed_list_of(required[1]):
            pairs.append(_Pair(word.key, required[0].key, required[1].key, len(closed_list_of(required[1]))))
    return sorted(pairs, key=lambda pair: pair.choices)


def _replace_by_pair(node: MapNode, old: Entry, pair: _Pair, subject: Node, result: Node) -> MapNode:
    details = Entry(replace(old.key, text=pair.subject), subject), Entry(replace(old.key, text=pair.result), result)
    new = Entry(replace(old.key, text=pair.word), MapNode(old.key.spot, details))
    return MapNode(node.spot, tuple(new if entry is old else entry for entry in node.entries))


def _move_between_levels(node: MapNode, word: Entry, unknown: Sequence[Entry], shape: Choice) -> Layout | None:
    """Move details that stand beside the word below it, and common keys that stand below it beside it."""
    key = shape.word(word.key.text)
    group = group_of(key)
    is_empty = isinstance(word.value, ScalarNode) and not word.value.text
    if group is None or not (isinstance(word.value, MapNode) or is_empty):
        return None
    details = word.value.entries if isinstance(word.value, MapNode) else ()
    strays = [entry for entry in details if _is_unknown(entry, group)]
    if not unknown and not strays:
        return None

    free_inside = [field.key for field in group.fields if all(entry.key.text != field.key for entry in details)]
    free_outside = [field.key for field in shape.common if node.entry(field.key) is None]
    inward = [entry for entry in unknown if _belongs(entry, free_inside, rather_than=free_outside)]
    inward = [entry for entry in inward if not same_word(entry.key.text, free_outside)]
    outward = [entry for entry in strays if is_time(entry) and _belongs(entry, free_outside, rather_than=())]
    outward = [entry for entry in outward if entry.key.text == "at" or not find_synonym(entry.key.text, free_inside)]
    if not inward and not outward:
        # `crash: {node: US}`: with the key corrected, the group would still lack another.
        is_incomplete = len(details) == 1 and sum(field.required for field in group.fields) > 1
        if unknown or not is_incomplete or not _takes_single_value(key):
            return None
        outer = [entry for entry in node.entries if entry is not word]
        return Layout(_build(node, shape, outer, word.key, details), word.key, f"'{key.key}' needs no keys for that")

    cause = (inward or outward)[0].key
    message = f"'{truncate(cause.text)}' belongs {'under' if inward else 'beside'} '{key.key}'"
    outer = [entry for entry in node.entries if entry is not word and entry not in inward]
    inner = [entry for entry in details if entry not in outward]
    return Layout(_build(node, shape, [*outer, *outward], word.key, [*inner, *inward]), cause, message)


def _nest_under_named_word(node: MapNode, unknown: Sequence[Entry], shape: Choice) -> Layout | None:
    """Rearrange a flat entry that names its word as a value: `action: register`."""
    words = [word.key for word in shape.words]
    for naming in unknown:
        if naming.key.text not in _KEYS_FOR_THE_WORD or not isinstance(naming.value, ScalarNode):
            continue
        word = same_word(naming.value.text, words) or find_synonym(naming.value.text, words)
        if word:
            outer, inner = _split([entry for entry in node.entries if entry is not naming], shape, word)
            message = f"'{word}' is written as a key, not as the value of '{naming.key.text}'"
            return Layout(_build(node, shape, outer, replace(naming.value, text=word), inner), naming.key, message)
    return None


def _nest_under_implied_word(node: MapNode, unknown: Sequence[Entry], shape: Choice) -> Layout | None:
    """Rearrange an entry without a word, if one of its keys exists under exactly one word: `owner`, of `at_end`."""
    words = [word.key for word in shape.words]
    if any(find_synonym(entry.key.text, words) for entry in unknown):
        return None
    for detail in unknown:
        parents = [word.key for word in shape.words if (group := group_of(word)) and group.field(detail.key.text)]
        if len(parents) != 1 or guess_key(detail.key.text, [key.key for key in shape.common]):
            continue
        flat = [part for entry in node.entries for part in (_unfold(entry) if entry is detail else (entry,))]
        outer, inner = _split(flat, shape, parents[0])
        message = f"'{detail.key.text}' belongs under '{parents[0]}'"
        return Layout(_build(node, shape, outer, replace(detail.key, text=parents[0]), inner), detail.key, message)
    return None


def _unfold(detail: Entry) -> Sequence[Entry]:
    """Flatten `owner: {P1: Bob}` and `owner: {right: P1, is: Bob}` to `right: P1, owner: Bob`."""
    if not isinstance(detail.value, MapNode):
        return (detail,)
    entries = detail.value.entries
    if len(entries) == 1:
        right = entries[0].key
        return Entry(replace(right, text="right"), right), Entry(detail.key, entries[0].value)
    value = next((entry for entry in entries if entry.key.text in {*_KEYS_FOR_THE_VALUE, detail.key.text}), None)
    if value is None:
        return (detail,)
    return [Entry(detail.key, entry.value) if entry is value else entry for entry in entries]


def _split(entries: Sequence[Entry], shape: Choice, word: str) -> tuple[list[Entry], list[Entry]]:
    """Divide the keys of a flat entry into the common ones and the details of the word."""
    group = group_of(shape.word(word))
    written = {entry.key.text for entry in entries}
    common = [key.key for key in shape.common]
    details = [key.key for key in group.fields] if group else []
    # A flat `id` names the right, unless another key does.
    has_right = any(key != "id" and (key == "right" or find_synonym(key, ["right"])) for key in written - {"name"})
    if "right" in details and "id" in common and not has_right:
        common.remove("id")
    outer = [
        entry
        for entry in entries
        if entry.key.text.startswith(NOTE_PREFIX) or _belongs(entry, common, rather_than=details)
    ]
    return outer, [entry for entry in entries if entry not in outer]


def _belongs(entry: Entry, keys: Collection[str], *, rather_than: Collection[str]) -> bool:
    """True if the entry's key is one of the keys, or means one of them and none of the others."""
    text = entry.key.text
    if same_word(text, keys) or (find_synonym(text, keys) == "at" and is_time(entry)):
        return True
    return bool(find_synonym(text, keys)) and not (same_word(text, rather_than) or find_synonym(text, rather_than))


def _build(node: MapNode, shape: Choice, outer: Sequence[Entry], word: ScalarNode, inner: Sequence[Entry]) -> MapNode:
    """Build the entry from its two levels. A word that takes a single value gets its only detail as that value."""
    entries: dict[str, Entry] = {}
    for entry in outer:
        free = [key.key for key in shape.common if key.key not in entries and node.entry(key.key) is None]
        name = (_is_unknown(entry, shape) and guess_key(entry.key.text, free)) or entry.key.text
        entries[name] = Entry(replace(entry.key, text=name), entry.value)

    value: Node = MapNode(word.spot, tuple(inner))
    if len(inner) == 1 and _takes_single_value(shape.word(word.text)):
        value = inner[0].value
    return MapNode(node.spot, (*entries.values(), Entry(word, value)))


def _takes_single_value(word: Key) -> bool:
    return group_of(word) is None or (isinstance(word.shape, ByForm) and word.shape.single is not None)


def _is_unknown(entry: Entry, shape: Group | Choice) -> bool:
    return shape.field(entry.key.text) is None and not entry.key.text.startswith(NOTE_PREFIX)


def is_time(entry: Entry) -> bool:
    """True for a value such as `20 s`. Other common keys, such as `id` and `at`, also pass for details."""
    return isinstance(entry.value, ScalarNode) and entry.value.text[:1].isdigit() and entry.key.text != "id"
