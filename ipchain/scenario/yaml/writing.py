"""Format texts, lists and groups as YAML."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final, TypeAlias

from msgspec import Struct

from ipchain.structs import replaceable

Data: TypeAlias = str | list["Data"] | dict[str, "Data"]
"""All single values are text, as in a scenario file."""

_PLAIN: Final = re.compile(r"[A-Za-z0-9](?:[\w .()/%+-]*[\w.()/%+-])?", re.ASCII)


@replaceable
class Line(Struct, frozen=True):
    """One line, and the path of its key for looking up where it came from, or a remark of its own."""

    text: str
    path: str = ""
    remark: str = ""


def quoted(text: str, *, in_flow: bool = False) -> str:
    """Text as YAML: plain where that is safe, else in double quotes."""
    plain = _PLAIN.fullmatch(text) and not (in_flow and set(text) & set("()"))
    return text if plain else json.dumps(text, ensure_ascii=False)


def format_inline_list(items: Sequence[str | int]) -> str:
    """A list on one line."""
    return f"[{', '.join(str(item) if isinstance(item, int) else quoted(item, in_flow=True) for item in items)}]"


def in_braces(values: Mapping[str, str]) -> str:
    """A group of keys on one line."""
    return f"{{{', '.join(f'{key}: {value}' for key, value in values.items())}}}"


def one_line(data: Data) -> str:
    """YAML in brackets and braces. Text stays text, whatever signs it has."""
    if isinstance(data, dict):
        return f"{{{', '.join(f'{one_line(key)}: {one_line(one)}' for key, one in data.items())}}}"
    if isinstance(data, list):
        return f"[{', '.join(map(one_line, data))}]"
    # YAML takes these for line breaks.
    return re.sub("[\x85\u2028\u2029]", lambda found: json.dumps(found[0])[1:-1], quoted(data, in_flow=True))


def yaml_text(keys: Mapping[str, Data], depth: int = 2) -> str:
    """A file with a line for each entry down to `depth`, so that an error shows only its own."""
    return "".join(f"{line}\n" for key, value in keys.items() for line in _lines(one_line(key), value, depth))


def _lines(key: str, value: Data, depth: int) -> Iterator[str]:
    if depth > 1 and isinstance(value, dict) and value:
        yield f"{key}:"
        yield from (f"  {line}" for name, one in value.items() for line in _lines(one_line(name), one, depth - 1))
    elif depth > 1 and isinstance(value, list) and any(isinstance(one, dict) for one in value):
        yield f"{key}:"
        yield from (f"  - {one_line(one)}" for one in value)
    else:
        yield f"{key}: {one_line(value)}"


def yes_no(*, value: bool) -> str:
    """The word for a switch."""
    return "yes" if value else "no"


def entry_lines(texts: Mapping[str, str], line: int, **remarks: str) -> Iterator[Line]:
    """One entry of a top-level list, a key per line. `line` is its line in the original file, or 0."""
    for key, text in texts.items():
        remark = remarks.get(key, "")
        if key == "id":
            yield Line(f"  - id: {text}", remark=": ".join(filter(None, (f"line {line}" if line else "", remark))))
        else:
            yield Line(f"    {key}: {text}", remark=remark)


def degrees_text(udeg: int) -> str:
    """Millionths of a degree, as a scenario writes degrees."""
    return f"{udeg / 1_000_000:.6f}".rstrip("0").rstrip(".")
