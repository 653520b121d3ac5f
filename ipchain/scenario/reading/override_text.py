"""Respell the text of an override, such as `consensus.model=pbft`, with the names that people read."""

from collections.abc import Iterator
from functools import lru_cache

from ipchain.problems import OVERRIDE_SOURCE
from ipchain.scenario.reading.binding import Key, KeyGroup, Shape
from ipchain.scenario.reading.translation import translate_path, translate_setting, translate_tree
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, parse_tree
from ipchain.vocabulary import to_name


@lru_cache(maxsize=64)  # the command of every failed run of a sweep has the same long override
def respell_override(override: str) -> str:
    """Translate the path and the value. Metrics and invariants stay, because they may be a plugin's."""
    path, equals_sign, value = override.partition("=")
    _, shape = translate_path(path.strip().split("."))
    return translate_setting(path, to_name) + equals_sign + _respell_value(value, shape)


def _respell_value(text: str, shape: Shape | None) -> str:
    """Translate the words of a one-line YAML value in place. An invalid value is returned unchanged."""
    if shape is None or not text.strip() or "\n" in text:
        return text
    value, problems = parse_tree(text, OVERRIDE_SOURCE)
    if value is None or problems:
        return text

    def look_up_keyword(scope: str, word: str) -> str:
        return word if scope in {"metric", "invariant"} else to_name(scope, word)

    tree = MapNode(value.spot, (Entry(ScalarNode(value.spot, "value"), value),))
    translated_tree = translate_tree(tree, KeyGroup("override", (Key("value", shape, ""),)), look_up_keyword)
    words = list(zip(_iter_scalars(tree), _iter_scalars(translated_tree), strict=True))
    for word, translation in reversed(words):
        if word.text != translation.text:
            start = word.spot.column - 1
            text = text[:start] + text[start:].replace(word.text, translation.text, 1)
    return text


def _iter_scalars(node: Node) -> Iterator[ScalarNode]:
    match node:
        case ScalarNode():
            yield node
        case ListNode():
            for item in node.items:
                yield from _iter_scalars(item)
        case MapNode():
            for entry in node.entries:
                yield entry.key
                yield from _iter_scalars(entry.value)
