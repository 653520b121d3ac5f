"""Quote the scalars that other programs would misread. ipchain itself reads every scalar as text.

In YAML 1.1, which PyYAML implements, Norway's code `NO` is false, the mark `0123` is 83, and `12:30` is 750.
"""

import re
from collections.abc import Callable, Iterator
from typing import Any, Final, Literal

import yaml

ValueType = Literal["text", "boolean", "number-or-date", "any"]
KeyPath = tuple[str, ...]

_BOOLEAN: Final = re.compile(r"yes|no|true|false|on|off")
_NUMBER_OR_DATE: Final = re.compile(r"-?(0|[1-9]\d{0,19})(\.\d+)?|\d{4}-\d\d-\d\d([T ].+)?", re.ASCII)
_NOT_TEXT: Final = re.compile(
    r"""y | n | yes | no | true | false | on | off | null | ~ | =
    | [-+]? ( 0[box][\da-f_]+ | \.inf | \.nan | (\d[\d_]*(:[0-5]?\d)*(\.[\d_]*)? | \.[\d_]+) (e[-+]?\d+)? )
    | \d{4}-\d\d?-\d\d? ( (t|\ +)\d\d?:\d\d:\d\d (\.\d*)? (\ *(z|[-+][\d:]+))? )?""",
    re.VERBOSE | re.IGNORECASE | re.ASCII,
)
"""The plain scalars that are not strings in YAML 1.1, or in the core schema of YAML 1.2."""


def quote_ambiguous_scalars(text: str, find_type: Callable[[KeyPath], ValueType] = lambda _: "any") -> str:
    """Quote each key and value that a YAML library would not read as what it is. All else stays, on its line.

    `find_type` gives the type of the value at a path. Invalid YAML is returned unchanged, for its reader to report.
    """
    body = text.removeprefix("\ufeff")  # libyaml does not count a byte order mark
    try:
        root = yaml.compose(body, yaml.CBaseLoader if yaml.__with_libyaml__ else yaml.BaseLoader)
    except (yaml.YAMLError, ValueError):
        return text

    parts = [text.removesuffix(body)]
    offset = 0
    for scalar, path in _walk_scalars(root, ()):
        if scalar.style or not _NOT_TEXT.fullmatch(scalar.value):
            continue
        if path is not None and _is_read_correctly(scalar.value, find_type(path)):
            continue
        start = scalar.start_mark.index
        parts += [body[offset:start], f'"{scalar.value}"']
        offset = scalar.end_mark.index
    return "".join((*parts, body[offset:]))


def _is_read_correctly(value: str, value_type: ValueType) -> bool:
    if _BOOLEAN.fullmatch(value):
        return value_type in {"boolean", "any"}
    return value_type in {"number-or-date", "any"} and bool(_NUMBER_OR_DATE.fullmatch(value))


def _walk_scalars(node: Any, path: KeyPath) -> Iterator[tuple[Any, KeyPath | None]]:
    """Yield the scalars in order, each with its path. A key has none."""
    if isinstance(node, yaml.ScalarNode):
        yield node, path
    elif isinstance(node, yaml.SequenceNode):
        for index, item in enumerate(node.value):
            yield from _walk_scalars(item, (*path, str(index)))
    elif isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if isinstance(key, yaml.ScalarNode):
                yield key, None
                yield from _walk_scalars(value, (*path, key.value))
