"""Find the names and marks that a legacy encoding has damaged, such as `?ód?` for `Łódź`, or `MÃ¼ller`.

They are only reported: the lost characters cannot be restored, and a question mark may be meant.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.records import GarbledName, ParsedRight, Refusal

MAX_NOTED_NAMES: Final = 10

_NAME_FIELDS: Final = frozenset({"words", "owner", "licensee", "licences", "pledges"})
_LETTER: Final = "[A-Za-zÀ-ÖØ-öø-ÿŠšŽžŒœ]"
_LOST_LETTER: Final = re.compile(rf"\?[a-zß-öø-ÿšžœ]|(?<![\w?!])\?(?:\?|{_LETTER})")
"""A question mark before a small letter, or at the start of a word."""
_INSIDE_CAPITALS: Final = re.compile(r"[A-ZÀ-Þ]\?+[A-ZÀ-Þ]")
_IN_PARTY_NAME: Final = re.compile(r"(?i)\?(?!,? (?:inc|corp|llc|ltd|limited)\b)")
"""English company names such as `Guess?, Inc.` have no letter to lose."""


def find_garbled_names(
    rights: Sequence[ParsedRight], refusals: Sequence[Refusal], *, is_legacy_encoding: bool
) -> tuple[GarbledName, ...]:
    """Find the garbled names, in the order of their rows.

    A doubtful one, such as `Kova?`, counts only in a file with a legacy encoding, or beside a clear case.
    """
    suspects = list(_list_suspects(rights, refusals))
    has_lost_letters = is_legacy_encoding or any(_LOST_LETTER.search(name.text) for name in suspects)
    names = [name for name in suspects if _is_clearly_garbled(name.text) or (has_lost_letters and _is_doubtful(name))]
    return tuple(sorted(names, key=lambda name: (name.file, name.row)))


def describe_garbled_names(names: Sequence[GarbledName]) -> Iterator[str]:
    """Yield a note with the count and the remedy, and one for each of the first names."""
    if names:
        yield (
            f"names that an encoding seems to have garbled: {len(names):,}; "
            "retype them, or save the original file as 'CSV UTF-8' and import that"
        )
    yield from map(describe_garbled_name, names[:MAX_NOTED_NAMES])


def describe_garbled_name(name: GarbledName) -> str:
    """Describe where a garbled name is."""
    return f"{name.file}, row {name.row}: {name.field} '{truncate(name.text)}' seems garbled"


def is_decoded_wrongly(name: str) -> bool:
    """Return whether a name has control characters, or is itself UTF-8, like `MÃ¼ller`."""
    may_be_utf8 = re.search("[Â-ÅÎ-Ñâ-í]", name)  # the usual first bytes; `CAFÉ®` is UTF-8 by chance
    return bool(re.search("[\x80-\x9f]", name) or (may_be_utf8 and repair_encoding(name) != name))


def repair_encoding(name: str) -> str:
    """Decode a name as UTF-8 that was decoded as Windows-1252 or Latin-1. Return any other name unchanged."""
    for encoding in ("windows-1252", "latin-1"):
        with suppress(UnicodeError):
            return name.encode(encoding).decode()
    return name


def _list_suspects(rights: Sequence[ParsedRight], refusals: Sequence[Refusal]) -> Iterator[GarbledName]:
    for right in rights:
        names = [("words", right.words), *(("owner", owner) for owner in right.owners)]
        names += [("licensee", licence.licensee) for licence in right.licences]
        names += [("pledgee", pledge.pledgee) for pledge in right.pledges]
        for field, text in dict.fromkeys(names):
            if "?" in text or not text.isascii():
                yield GarbledName(right.file, right.row, field, text)
    for refusal in refusals:
        if refusal.field in _NAME_FIELDS and not refusal.value.startswith("#"):  # `#NAME?` has another cause
            yield GarbledName(refusal.file, refusal.row, refusal.field, refusal.value)


def _is_clearly_garbled(text: str) -> bool:
    if "\ufffd" in text or _LOST_LETTER.search(text):
        return True
    return not text.isascii() and any(map(is_decoded_wrongly, text.split(" ")))


def _is_doubtful(name: GarbledName) -> bool:
    pattern = _INSIDE_CAPITALS if name.field == "words" else _IN_PARTY_NAME
    return pattern.search(name.text) is not None
