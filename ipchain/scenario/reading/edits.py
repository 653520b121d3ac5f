"""Build the edits that correct a scenario's text, in the style in which it is written.

Each function returns no edit where the layout leaves doubt: no corrected line is better than a wrong one.
"""

import json
import re
from dataclasses import replace

from ipchain.problems import OPTION, Edit, Position
from ipchain.scenario.yaml.tree import MapNode, Node, ScalarNode


def format_scalar(text: str, node: ScalarNode) -> str:
    """Format a text to stand in place of a node. Quotes stay, and JSON stays JSON."""
    is_plain = re.fullmatch(r"[+-]?\w[\w ./%-]*", text) and not node.quoted and not _is_json(node.spot)
    return text if is_plain else json.dumps(text, ensure_ascii=False)


def is_editable(node: ScalarNode) -> bool:
    """True if the node's text stands literally at its place: on one line, and without escapes."""
    return (node.spot.marked[1:-1] if node.quoted else node.spot.marked) == node.text


def replace_scalar(node: ScalarNode, text: str) -> tuple[Edit, ...]:
    """Replace a key or a single value."""
    return (Edit(node.spot, format_scalar(text, node)),) if is_editable(node) else ()


def insert_before(first: Position, text: str) -> tuple[Edit, ...]:
    """Insert a key with its value, or a list item, before the one at this place."""
    if _is_json(first) or first.source.name == OPTION:
        return ()
    place = replace(first, length=0)
    if first.before.rstrip().endswith(("{", "[")):
        return (Edit(place, f"{text}, "),)
    if first.before.strip() in {"", "-"} and not _follows_open_bracket(first):
        return (Edit(place, f"{text}\n{first.before}"),)
    return ()


def insert_key(group: MapNode, key: str, value: str) -> tuple[Edit, ...]:
    """Add a key to a group: last in braces that close on their line, else first."""
    # Entries of a base or of an override are in another text.
    entries = [entry for entry in group.entries if entry.key.spot.source == group.spot.source]
    if not entries or _is_json(group.spot):
        return ()
    first, last = entries[0].key.spot, entries[-1].value
    if isinstance(last, ScalarNode) and last.text and last.spot == first:
        return ()  # a guessed group: the text has only its value
    if isinstance(last, ScalarNode) and last.text and is_editable(last) and group.spot.marked == "{":
        end = replace(last.spot, column=last.spot.column + last.spot.length, length=0)
        if replace(end, length=2).marked.lstrip().startswith("}"):
            return (Edit(end, f", {key}: {value}"),)
    if first.before.strip() == "-":
        return (Edit(replace(first, length=0), f"{key}: {value}\n{' ' * len(first.before)}"),)
    return insert_before(first, f"{key}: {value}")


def replace_item(item: Node, text: str) -> tuple[Edit, ...]:
    """Replace all lines of a list item that begins with a hyphen. An empty text deletes them."""
    start = item.spot
    return _replace_lines(start, start.before.index("-") + 1, text) if start.before.strip() == "-" else ()


def replace_block(group: MapNode, text: str) -> tuple[Edit, ...]:
    """Replace all lines of a group that begins on a line of its own."""
    start = group.spot
    return _replace_lines(start, len(start.before), text) if start.before.isspace() else ()


def replace_braces(group: MapNode, text: str) -> tuple[Edit, ...]:
    """Replace a group in braces that fills the rest of its line."""
    start = group.spot
    rest = start.source.lines[start.line - 1][start.column - 1 :].rstrip()
    is_whole = re.fullmatch(r"\{(?:[^{}#'\"]|\{[^{}#'\"]*\})*\}", rest)
    if not is_whole or _is_json(start) or start.source.name == OPTION:
        return ()
    return (Edit(replace(start, length=len(rest)), text),)


def _replace_lines(start: Position, least_indent: int, text: str) -> tuple[Edit, ...]:
    """Replace the line of this place, and those that follow with at least this indent."""
    lines = start.source.lines
    last = start.line
    for number in range(start.line + 1, len(lines) + 1):
        content = lines[number - 1].lstrip()
        if not content or content.startswith("#"):
            continue
        if len(lines[number - 1]) - len(content) < least_indent:
            break
        last = number
    length = len("\n".join(lines[start.line - 1 : last]))
    return (Edit(Position(start.source, start.line, 1, length), start.before + text if text else ""),)


def _follows_open_bracket(spot: Position) -> bool:
    above = (line.partition(" #")[0].rstrip() for line in reversed(spot.source.lines[: spot.line - 1]))
    return next(filter(None, above), "").endswith(("{", "["))


def _is_json(spot: Position) -> bool:
    return spot.source.lines[0].startswith("{")
