"""Repair the resolved scenario of a run that a release up to 0.6.0 stored with a user's text unescaped."""

import re
from typing import Final

import msgspec

from ipchain.scenario.yaml.guard import FORBIDDEN_CHARACTERS
from ipchain.scenario.yaml.values import MAX_TEXT_LENGTH
from ipchain.scenario.yaml.writing import escape_forbidden

_UNESCAPED: Final = re.compile(rf"(?ms)^ +- id: .*?(?=\n {{4,}}[\w-]+:\s)|[{FORBIDDEN_CHARACTERS}]")
"""The comment of an entry, up to its next key, and a forbidden character in any other comment or in quotes."""
_LONG_CAPTION: Final = re.compile(rf"^ +say: (.{{{MAX_TEXT_LENGTH},}})\n", re.MULTILINE)


def repair_stored_text(raw: bytes) -> bytes:
    """Escape what the reader refuses, and drop overlong captions, which are generated again."""
    text = _UNESCAPED.sub(lambda match: escape_forbidden(match[0]), raw.decode())
    return _LONG_CAPTION.sub(_drop_if_overlong, text).encode()


def _drop_if_overlong(line: re.Match[str]) -> str:
    caption = msgspec.json.decode(line[1]) if line[1].startswith('"') else line[1]
    return "" if len(caption) > MAX_TEXT_LENGTH else line[0]
