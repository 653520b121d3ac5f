"""What the texts of a register's owners leave open: where one name ends, and whether it is a name."""

import re
from collections.abc import Collection, Iterator, Sequence
from typing import Final

from ipchain.problems import shortened
from ipchain.register_files.columns import folded
from ipchain.register_files.parties import (
    BARE_SEMICOLON,
    NO_SEPARATOR,
    has_address,
    is_one_word,
    listing_in,
    may_be_one_person,
    owners_in,
    without_address,
)
from ipchain.register_files.records import AND, Hints, Point, Row
from ipchain.register_files.tables import as_value

_NO_NAME: Final = re.compile(
    r" (?:et al\.?|and others|y otr[oa]s?|e outr[oa]s?|他\d*名?|等)$"
    r"|^(?:unknown|unassigned|individual|not (?:available|given)|\?{4,})$",
    re.IGNORECASE,
)
_FIRST_CJK: Final = "\u2e80"


def owners_of(row: Row) -> str:
    """The owners of a row, with `AND` between them."""
    return AND.join(
        part["owner"]
        for part in (row.fields, *row.more)
        if "owner" in part and part.get("role", "owner") in {"owner", "applicant"}
    )


def owner_points(cells: Collection[str], hints: Hints) -> Iterator[Point]:
    """A point stops the import only if its cells are clear and frequent."""
    every = [[name for one in cell.split(AND) for name in owners_in(one)] for cell in cells]
    lists = [one for one in every if one[1:]]
    names = dict.fromkeys(name for one in every for name in one)
    with_address = [name for name in names if has_address(name)]
    has_addresses = len(with_address) * 2 > len(names)
    if has_addresses and hints.owner_address is None:
        said = f"the name '{shortened(with_address[0], 100)}' seems to have an address"
        remedy = "say 'owner_address: yes' to leave it out, or else 'owner_address: no'"
        yield Point(said, remedy, stops=len(set(map(without_address, with_address))) < len(with_address))
    if hints.owner_address or has_addresses:
        names = dict.fromkeys(map(without_address, names))
    if not hints.owner_separator:
        exceptions = max(1, len(cells) // 200) if len(cells) > 20 else 0
        yield from _several_as_one(names, rare=max(len(lists), exceptions))
    elif left := listing_in(names).sure:
        said = f"'{shortened(left[0], 100)}' is one owner" + f", as are {len(left) - 1:,} like it" * bool(left[1:])
        yield Point(said, "write ';' between several, or name another 'owner_separator'", stops=False)
    yield from _one_as_several(lists, {one[0] for one in every if len(one) == 1}, hints.owner_separator)
    if mixed := [one for one in lists if len({max(name, default="") >= _FIRST_CJK for name in one}) > 1]:
        said = f"co-owners in two scripts, such as '{shortened('; '.join(mixed[0]), 100)}', may be one"
        yield Point(f"{said} ({len(mixed):,} of {len(lists):,} lists)", "write each owner once", stops=False)
    if dated := [cell for cell in cells if len(set(re.findall(r" \(\d{4}-\d\d-\d\d\)", cell))) > 1]:
        said = (
            f"owners with different dates count as co-owners, such as '{shortened(dated[0].replace(AND, '; '), 150)}'"
        )
        yield Point(f"{said} ({len(dated):,} lists)", "take former owners out", stops=False)
    if vague := next(filter(_NO_NAME.search, names), ""):
        yield Point(f"'{shortened(vague)}' counts as a name", "write the owners in its place", stops=False)


def _several_as_one(names: Collection[str], rare: int) -> Iterator[Point]:
    separator, sure, possible = listing_in(names)
    if found := [*sure, *possible]:
        said = f"'{shortened(found[0], 100)}' is one owner so far, but may be several"
        said += f", and so may {len(found) - 1:,} more" if found[1:] else ""
        remedy = f"say 'owner_separator: {as_value(separator)}' if that stands between several (legal forms stay whole)"
        otherwise = NO_SEPARATOR if separator in {";", "|"} else '";"'
        yield Point(said, f"{remedy}, or else 'owner_separator: {otherwise}'", stops=len(sure) > rare)


def _one_as_several(lists: Sequence[list[str]], alone: set[str], separator: str) -> Iterator[Point]:
    may_stop = not separator
    are_long = separator != NO_SEPARATOR and sum(map(is_one_word, alone)) * 5 < len(alone)
    persons = [one for one in lists if are_long and may_be_one_person(one) and alone.isdisjoint(one[:2])]
    spellings = [one for one in lists if len({frozenset(folded(name).split()) for name in one}) < len(set(one))]
    for found, doubt, remedy in (
        (persons, "a surname and given names", f"say 'owner_separator: {NO_SEPARATOR}', '{BARE_SEMICOLON}' or a text"),
        (spellings, "spellings of one name", "name a place that has each owner once"),
    ):
        if found:
            said = f"the co-owners {' and '.join(repr(shortened(name)) for name in found[0][:6])} may be {doubt}"
            said += f", as in {len(found) - 1:,} more lists" if found[1:] else ""
            otherwise = ", or say 'owner_separator: \";\"' if they are not" * may_stop
            yield Point(said, remedy + otherwise, stops=may_stop and len(found) > max(2, len(lists) // 4))
