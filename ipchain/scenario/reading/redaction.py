"""Remove the confidential texts from a scenario file or an override, so that a run can store it.

    confidential: {to: [JP], text: Launch in May}    ->    confidential: {to: [JP], withheld: 1}

A simulation depends only on a text's padded length. Every other setting stays as written and on its line, so the
redacted scenario gives the same results, also under `extends`, `but_for` and `switched_off`. Comments and notes (`x-`)
are removed too, because they may quote the text.
"""

import re
from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.identity.confidential import count_buckets
from ipchain.scenario.reading.corrections import find_equivalent_keyword
from ipchain.scenario.reading.editions import GENERATED_MARK, is_generated
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.reading.repair import parse_with_repairs
from ipchain.scenario.sections.assume import ASSUME
from ipchain.scenario.yaml.parser import locate_scalars
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode, parse_tree
from ipchain.scenario.yaml.writing import quote_if_needed

_WITHHELD: Final = "withheld"
_KEYS_WITH_TEXT: Final = frozenset({"confidential", "deposit"})
"""The keys that have a confidential text under `text`. The loader accepts no other spelling of them."""

_MAY_BE_CONFIDENTIAL: Final = re.compile(rb"""confidential|deposit["']?\s*[:#]""")
"""Also matches in a comment, such as a step that is commented out."""
_COMMENT: Final = re.compile(r" *#.*")

_Replacement = tuple[ScalarNode, str]


def redact_file(content: bytes) -> bytes:
    """Return the file without confidential texts. One that can have none, such as a table, is returned unchanged."""
    # Without its zero bytes, UTF-16 can be searched too.
    return redact_yaml(content) if _MAY_BE_CONFIDENTIAL.search(content.replace(b"\0", b"")) else content


def redact_yaml(content: bytes) -> bytes:
    """Return a YAML mapping without confidential texts, comments and notes. Any other file is returned unchanged."""
    tree = parse_with_repairs(content, "stored", allow_large=True).tree
    if not isinstance(tree, MapNode):
        return content
    text = _replace_scalars(tree, [*_find_texts(tree), *_find_notes(tree)])
    if is_generated(tree.spot.source):  # without its mark, it would be checked like a user's file
        return f"{text.rstrip()}\n{GENERATED_MARK}".encode()
    return f"{text}\n".encode()


def redact_override(override: str) -> str:
    """Return an override or `but_for` change, `path=value`, without confidential texts. Any other text is unchanged."""
    path, _, value_text = override.partition("=")
    *parent_keys, key = path.strip().split(".")
    # A change may omit the verb `deposit`. The only other key `text` is in the labels of an office's law.
    sets_text = bool(parent_keys) and _is_text_key(key) and ASSUME.name not in parent_keys
    if not sets_text and not any(name in override for name in _KEYS_WITH_TEXT):
        return override

    value, _ = parse_tree(value_text, "override")
    if value is None:
        return override
    if sets_text and isinstance(value, ScalarNode):
        return f"{'.'.join(parent_keys)}.{_WITHHELD}={_format_length(value)}"
    if replacements := list(_find_texts(value, key)):
        return f"{path}={_replace_scalars(value, replacements)}"
    return override


def is_redacted(override: str) -> bool:
    """Return whether this override may stand for one with a confidential text."""
    return _WITHHELD in override


def redact_argument(argument: str) -> str:
    """Return an argument of a command without confidential texts, which only the value of `--set` can have."""
    override = argument.removeprefix("--set=")
    return argument.removesuffix(override) + redact_override(override)


def _is_text_key(key: str) -> bool:
    return bool(find_equivalent_keyword(key, ("text",)))


def _format_length(text: ScalarNode) -> str:
    return str(count_buckets(text.text.strip()))


def _find_texts(node: Node, node_key: str = "") -> Iterator[_Replacement]:
    """Yield the replacements for each confidential text below the node, which is the value of `node_key`."""
    if isinstance(node, ListNode):
        for item in node.items:
            yield from _find_texts(item, node_key)
    elif isinstance(node, ScalarNode) and find_equivalent_keyword(node_key, ("but_for",)):
        change = redact_override(node.text)
        if change != node.text:
            yield node, quote_if_needed(change, in_flow=True)

    for entry in node.entries if isinstance(node, MapNode) else ():
        if node_key in _KEYS_WITH_TEXT and _is_text_key(entry.key.text) and isinstance(entry.value, ScalarNode):
            yield entry.key, _WITHHELD
            yield entry.value, _format_length(entry.value)
        else:
            yield from _find_texts(entry.value, entry.key.text)


def _find_notes(node: Node, *, is_note: bool = False) -> Iterator[_Replacement]:
    """Yield a replacement for each value in a note."""
    match node:
        case ScalarNode():
            if is_note and node.text:
                yield node, _WITHHELD
        case ListNode():
            for item in node.items:
                yield from _find_notes(item, is_note=is_note)
        case MapNode():
            for entry in node.entries:
                yield from _find_notes(entry.value, is_note=is_note or entry.key.text.startswith(NOTE_PREFIX))


def _replace_scalars(tree: Node, replacements: Iterable[_Replacement]) -> str:
    """Return the text that the tree was parsed from, with these replacements and without comments."""
    text = "\n".join(tree.spot.source.lines)
    new_texts = {(node.spot.line, node.spot.column): new_text for node, new_text in replacements}

    pieces = []
    previous_end = 0
    for span in locate_scalars(text):
        gap = _COMMENT.sub("", text[previous_end : span.start])
        scalar = text[span.start : span.end]
        if new_text := new_texts.get((span.line, span.column)):
            separator = " " if gap.endswith(":") else ""  # JSON needs no space before a quoted value
            scalar = separator + new_text + _keep_line_breaks(scalar)
        pieces += [gap, scalar]
        previous_end = span.end
    return "".join(pieces) + _COMMENT.sub("", text[previous_end:])


def _keep_line_breaks(scalar: str) -> str:
    """Return the white space after which the text that follows the scalar begins on the same line and column."""
    *full_lines, last_line = scalar.split("\n")
    return "\n" * len(full_lines) + " " * len(last_line) if full_lines else ""
