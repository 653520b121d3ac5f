"""Format texts, lists and groups as YAML."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from ipchain.structs import replaceable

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


def flow(items: Sequence[str | int]) -> str:
    """A list on one line."""
    return f"[{', '.join(str(item) if isinstance(item, int) else quoted(item, in_flow=True) for item in items)}]"


def in_braces(values: Mapping[str, str]) -> str:
    """A group of keys on one line."""
    return f"{{{', '.join(f'{key}: {value}' for key, value in values.items())}}}"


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
