"""Build the text edits that correct a scenario file, in the YAML style in which it is written.

Each function returns no edits if the layout leaves doubt: showing no correction is better than showing a wrong one.
"""

import json
import re
from dataclasses import replace

from ipchain.problems import OVERRIDE_SOURCE, Edit, Position
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode


def format_scalar(text: str, node: ScalarNode) -> str:
    """Format a text to replace a node, in quotes if the node had them, the file is JSON, or YAML may need them."""
    is_plain = re.fullmatch(r"[+-]?\w[\w ./%-]*", text) and not node.quoted and not _is_json(node.spot)
    return text if is_plain else json.dumps(text, ensure_ascii=False)


def is_editable(node: ScalarNode) -> bool:
    """Return whether the source has the node's text literally: on one line, and without escapes."""
    source_text = node.spot.marked[1:-1] if node.quoted else node.spot.marked
    return source_text == node.text


def replace_scalar(node: ScalarNode, text: str) -> tuple[Edit, ...]:
    """Replace a key or a scalar value."""
    return (Edit(node.spot, format_scalar(text, node)),) if is_editable(node) else ()


def insert_before(position: Position, text: str) -> tuple[Edit, ...]:
    """Insert a key with its value, or a list item, before the one at this position."""
    if _is_json(position) or position.source.name == OVERRIDE_SOURCE:
        return ()
    insertion_point = replace(position, length=0)
    if position.before.rstrip().endswith(("{", "[")):
        return (Edit(insertion_point, f"{text}, "),)
    if position.before.strip() in {"", "-"} and not _follows_open_bracket(position):
        return (Edit(insertion_point, f"{text}\n{position.before}"),)
    return ()


def insert_key(group: MapNode, key: str, value: str) -> tuple[Edit, ...]:
    """Add a key to a mapping: at the end if a closing brace follows the last value, or else at the start."""
    # Entries that come from a base file or from `--set` have another source.
    entries = [entry for entry in group.entries if entry.key.spot.source == group.spot.source]
    if not entries or _is_json(group.spot):
        return ()
    first_key = entries[0].key.spot
    last_value = entries[-1].value

    if isinstance(last_value, ScalarNode) and last_value.text:
        if last_value.spot == first_key:
            return ()  # `guesses` built this mapping; the source has only its value
        if is_editable(last_value) and group.spot.marked == "{":
            end = replace(last_value.spot, column=last_value.spot.column + last_value.spot.length, length=0)
            next_characters = replace(end, length=2).marked
            if next_characters.lstrip().startswith("}"):
                return (Edit(end, f", {key}: {value}"),)

    if first_key.before.strip() == "-":
        indent = " " * len(first_key.before)
        return (Edit(replace(first_key, length=0), f"{key}: {value}\n{indent}"),)
    return insert_before(first_key, f"{key}: {value}")


def replace_item(item: Node, text: str) -> tuple[Edit, ...]:
    """Replace all lines of a list item that begins with a hyphen. An empty text deletes them."""
    start = item.spot
    if start.before.strip() != "-":
        return ()
    return _replace_lines(start, start.before.index("-") + 1, text)


def replace_block(group: MapNode, text: str) -> tuple[Edit, ...]:
    """Replace all lines of a mapping that begins on a line of its own."""
    start = group.spot
    return _replace_lines(start, len(start.before), text) if start.before.isspace() else ()


def replace_braces(group: MapNode, text: str) -> tuple[Edit, ...]:
    """Replace a mapping in braces that fills the rest of its line."""
    start = group.spot
    rest_of_line = start.source.lines[start.line - 1][start.column - 1 :].rstrip()
    is_complete_mapping = re.fullmatch(r"\{(?:[^{}#'\"]|\{[^{}#'\"]*\})*\}", rest_of_line)
    if not is_complete_mapping or _is_json(start) or start.source.name == OVERRIDE_SOURCE:
        return ()
    return (Edit(replace(start, length=len(rest_of_line)), text),)


def wrap_entry(entry: Entry, key: str) -> tuple[Edit, ...]:
    """Put an entry that stands on one line into a new mapping under `key`."""
    start = entry.key.spot
    end = _find_end(entry.value)
    if end is None or end.line != start.line or _is_json(start):
        return ()
    if isinstance(entry.value, ScalarNode) and "," in entry.value.text:
        return ()  # in braces, the comma would end the value
    return Edit(replace(start, length=0), f"{key}: {{"), Edit(end, "}")


def keep_first_item(node: ListNode) -> tuple[Edit, ...]:
    """Replace a list of scalars by its first item."""
    items = [item for item in node.items if isinstance(item, ScalarNode) and is_editable(item)]
    if len(items) != len(node.items):
        return ()
    if end := _find_end(node):
        return (Edit(replace(node.spot, length=end.column - node.spot.column), items[0].spot.marked),)
    if any(item.spot.before.strip() != "-" for item in items):
        return ()

    first_item, *other_items = (item.spot for item in items)
    hyphen = replace(first_item, column=first_item.before.index("-") + 1, length=1)
    lines = (replace(item, column=1, length=len(item.before) + item.length) for item in other_items)
    return Edit(hyphen, " "), *(Edit(line, "") for line in lines)


def _find_end(node: Node) -> Position | None:
    """Find the point after a scalar, or after a list of scalars in brackets on one line. None for anything else."""
    if isinstance(node, ScalarNode):
        end = replace(node.spot, column=node.spot.column + node.spot.length, length=0)
        return end if is_editable(node) else None
    if not isinstance(node, ListNode) or node.spot.source.name == OVERRIDE_SOURCE:
        return None
    start = node.spot
    brackets = re.match(r"\[[^\[\]#]*\]", start.source.lines[start.line - 1][start.column - 1 :])
    return replace(start, column=start.column + brackets.end(), length=0) if brackets else None


def _replace_lines(start: Position, min_indent: int, text: str) -> tuple[Edit, ...]:
    """Replace the line of `start`, and the following lines that are indented by at least `min_indent`."""
    lines = start.source.lines
    last_line = start.line
    for line_number in range(start.line + 1, len(lines) + 1):
        line = lines[line_number - 1]
        content = line.lstrip()
        if not content or content.startswith("#"):
            continue
        if len(line) - len(content) < min_indent:
            break
        last_line = line_number

    length = len("\n".join(lines[start.line - 1 : last_line]))
    replacement = start.before + text if text else ""
    return (Edit(Position(start.source, start.line, 1, length), replacement),)


def _follows_open_bracket(position: Position) -> bool:
    """Return whether the nearest line above that is not blank ends with `{` or `[`, apart from a comment."""
    for line in reversed(position.source.lines[: position.line - 1]):
        if content := line.partition(" #")[0].rstrip():
            return content.endswith(("{", "["))
    return False


def _is_json(position: Position) -> bool:
    return position.source.lines[0].startswith("{")
