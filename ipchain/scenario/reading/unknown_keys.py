"""Advise on an unknown key that has no safe correction: show the keys that it may mean, here or on a nearby level.

Not here: keys that can be corrected (`guesses`), and what the language lacks (`remedies`).
"""

from collections.abc import Collection, Sequence
from typing import Final

from ipchain.foundation.suggestions import find_nearest_word, list_meanings, list_related_keywords
from ipchain.foundation.vocabulary import to_id
from ipchain.problems import InvalidValue, truncate
from ipchain.scenario.reading.binding import Key, KeyGroup, Scalar, TaggedGroup, has_subkey
from ipchain.scenario.reading.key_examples import describe_key
from ipchain.scenario.reading.remedies import find_list_remedy
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.yaml.tree import Entry, ScalarNode

Group = KeyGroup | TaggedGroup

_MIN_LENGTH_FOR_OTHER_GROUPS: Final = 3
"""Words such as `by` and `to` mean something else in each group."""

_MAX_DESCRIBED_KEYS: Final = 2
"""More candidates than this are no help: nearly every step has a `right`."""


def list_keys(group: Group) -> Sequence[Key]:
    """List all keys of a group, its type keys first."""
    return (*group.keywords, *group.common_keys) if isinstance(group, TaggedGroup) else group.fields


def advise_on_unknown_key(entry: Entry, group: Group, written_keys: Collection[str], parent: Group | None) -> list[str]:
    """Describe the keys that the entry may mean. `written_keys` stand beside it, and `parent` contains its group."""
    word = entry.key.text
    keys_by_name = {key.name: key for key in list_keys(group)}
    if meanings := list_meanings(word, keys_by_name):
        return [sentence for name in meanings for sentence in _describe_choice(entry, keys_by_name[name])]

    if name := find_nearest_word(word, keys_by_name, group.name):
        if remedy := find_list_remedy(group.name, name, entry.value):
            return [remedy]
        guess = [] if name in written_keys else describe_key(keys_by_name[name])
        return [*guess, *_describe_holders(word, list_keys(group))]

    if advice := _describe_holders(word, [key for key in keys_by_name.values() if key.name in written_keys]):
        return advice
    if _lacks_required_key(group, written_keys) or len(word) < _MIN_LENGTH_FOR_OTHER_GROUPS:
        parent = None
    if parent is not None and parent.find_key(to_id(parent.name, word)):
        return _describe_outer_key(word, parent)

    # A key that exists as it is written comes before a guess at a key of the parent.
    free_keys = [key for key in keys_by_name.values() if key.name not in written_keys]
    if advice := _describe_holders(word, free_keys):
        return advice
    if parent is None:
        return _describe_related_keys(entry, free_keys)

    in_siblings = _describe_holders(word, list_keys(parent))
    outer_guess = _describe_outer_key(word, parent)
    if not outer_guess:
        return _describe_related_keys(entry, free_keys) or in_siblings
    if isinstance(parent, TaggedGroup):  # a sibling would be another kind of step, fault or check
        return [*outer_guess, *in_siblings]
    return in_siblings or outer_guess


def _lacks_required_key(group: Group, written_keys: Collection[str]) -> bool:
    """Return whether a required key is missing. An unknown key more likely means that one than a key elsewhere."""
    return any(key.is_required and key.name not in written_keys for key in list_keys(group))


def _describe_choice(entry: Entry, key: Key) -> list[str]:
    """Describe one meaning of an ambiguous key, with the entry's value if it fits."""
    text = entry.value.text if isinstance(entry.value, ScalarNode) else ""
    if isinstance(key.shape, Scalar) and not isinstance(SCALARS[key.shape.kind].read(text), InvalidValue):
        return [f"'{key.name}: {truncate(text)}': {key.meaning}."]
    return describe_key(key)


def _describe_outer_key(word: str, parent: Group) -> list[str]:
    """Describe the key one level up that the word stands for. Empty if there is none."""
    key_id = find_nearest_word(word, [key.name for key in list_keys(parent)], parent.name)
    key = parent.find_key(key_id or "")
    if key is None:
        return []

    if isinstance(parent, TaggedGroup) and key in parent.keywords:
        return [f"Write a separate {parent.name} with '{key.name}'.", *describe_key(key)]
    return [f"'{key.name}' belongs one level up.", *describe_key(key)]


def _describe_holders(word: str, keys: Sequence[Key]) -> list[str]:
    """Describe those of the group's keys that have the word as a subkey. Empty if there are too many."""
    holders = [key for key in keys if has_subkey(key, word)]
    if len(holders) > _MAX_DESCRIBED_KEYS:
        return []
    sentences = []
    for key in holders:
        sentences.append(f"'{word}' is a key of '{key.name}'.")
        sentences += describe_key(key)
    return sentences


def _describe_related_keys(entry: Entry, keys: Sequence[Key]) -> list[str]:
    """Describe the keys that share a part with the entry's key, or else with its value: `safety: violated`."""
    keys_by_name = {key.name: key for key in keys}
    related_names = list_related_keywords(entry.key.text, keys_by_name)
    if not related_names and isinstance(entry.value, ScalarNode):
        related_names = list_related_keywords(entry.value.text, keys_by_name)
    if not related_names:
        return []

    sentences = [f"Related: {', '.join(related_names)}."]
    for name in related_names[:_MAX_DESCRIBED_KEYS]:
        sentences += describe_key(keys_by_name[name])
    return sentences
