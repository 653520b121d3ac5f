"""Quote the scalars that other programs would misread. ipchain itself reads every scalar as text.

In YAML 1.1, which PyYAML implements, Norway's code `NO` is false, the mark `0123` is 83, and `12:30` is 750.
"""

import re
from collections.abc import Callable
from typing import Final, Literal

from ipchain.scenario.yaml.parser import KeyPath, locate_plain_scalars

ValueType = Literal["text", "boolean", "number-or-date", "any"]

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

    parts = [text.removesuffix(body)]
    offset = 0
    for span, path in locate_plain_scalars(body):
        scalar = body[span]
        if not _NOT_TEXT.fullmatch(scalar):
            continue
        if path is not None and _is_read_correctly(scalar, find_type(path)):
            continue
        parts += [body[offset : span.start], f'"{scalar}"']
        offset = span.stop
    return "".join((*parts, body[offset:]))


def _is_read_correctly(value: str, value_type: ValueType) -> bool:
    if _BOOLEAN.fullmatch(value):
        return value_type in {"boolean", "any"}
    return value_type in {"number-or-date", "any"} and bool(_NUMBER_OR_DATE.fullmatch(value))
