"""A scenario file as dicts, lists and strings, for the shrinker to edit.

A scalar is its source text, including quotes. Only the loader validates the data.
"""

import json
from collections.abc import Iterator
from typing import TypeAlias, cast

from ipchain.scenario.yaml.guard import LARGE_SCENARIO
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode, read_tree

YamlValue: TypeAlias = str | list["YamlValue"] | dict[str, "YamlValue"]
ScenarioData: TypeAlias = dict[str, YamlValue]

_WIDTH = 110


def file_of(text: str) -> ScenarioData:
    """Parse a scenario file. Raises ScenarioError."""
    return cast("ScenarioData", _plain(read_tree(text, "the scenario", LARGE_SCENARIO)))


def bare(value: YamlValue) -> str:
    """A scalar without its quotes; empty for a list or mapping."""
    if not isinstance(value, str):
        return ""
    return str(json.loads(value)) if value.startswith('"') else value


def items(file: ScenarioData, section: str) -> list[dict[str, YamlValue]]:
    """The entries of a section that is a list, such as `steps`."""
    found = file.get(section, [])
    return [item for item in found if isinstance(item, dict)] if isinstance(found, list) else []


def named(file: ScenarioData, section: str) -> list[str]:
    """The ids or keys of a section's entries."""
    found = file.get(section, [])
    return list(found) if isinstance(found, dict) else [bare(item.get("id", "")) for item in items(file, section)]


def text_of(file: ScenarioData) -> str:
    """The file as YAML, with each item on one line where it fits."""
    return "\n".join(_lines(file)) + "\n"


def _plain(node: Node) -> YamlValue:
    match node:
        case ScalarNode():
            return json.dumps(node.text, ensure_ascii=False) if node.quoted else node.text
        case ListNode():
            return [_plain(item) for item in node.items]
        case MapNode():
            return {entry.key.text: _plain(entry.value) for entry in node.entries}


def _lines(file: ScenarioData) -> Iterator[str]:
    for key, value in file.items():
        if isinstance(value, str):
            yield f"{key}: {value}"
        elif isinstance(value, dict) and (key == "offices" or len(_flow(value)) > _WIDTH):
            yield f"{key}:"
            yield from (f"  {name}: {_flow(one)}" for name, one in value.items())
        elif isinstance(value, list) and any(isinstance(item, dict) for item in value):
            yield f"{key}:"
            for item in value:
                yield from _item(item)
        else:
            yield f"{key}: {_flow(value)}"


def _item(item: YamlValue) -> Iterator[str]:
    if not isinstance(item, dict) or len(_flow(item)) <= _WIDTH:
        yield f"  - {_flow(item)}"
        return
    for number, (key, value) in enumerate(item.items()):
        yield f"  {'  ' if number else '- '}{key}: {_flow(value)}"


def _flow(value: YamlValue) -> str:
    if isinstance(value, dict):
        return f"{{{', '.join(f'{key}: {_flow(one)}' for key, one in value.items())}}}"
    if isinstance(value, list):
        return f"[{', '.join(map(_flow, value))}]"
    return json.dumps(value, ensure_ascii=False) if set(value) & set(",[]{}") and value[0] != '"' else value
