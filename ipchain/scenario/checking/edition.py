"""Finds the keys of a scenario that the older editions of the law do not have."""

from collections.abc import Iterator

from ipchain.problems import Position
from ipchain.scenario.reading.binding import ByForm, Choice, Group, ListOf, MappingOf, OneOf, Shape
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, Value


def new_keys(shape: Shape | None, value: Value | None) -> Iterator[tuple[str, Position, str]]:
    """The keys and words that are written and came with a later edition, each with its place and that edition."""
    match shape, value:
        case OneOf(since=words), Leaf(text=text, spot=spot) if text in words:
            yield text, spot, words[text]
        case ByForm(items=items, group=group), _:
            yield from new_keys(items if isinstance(value, ParsedList) else group, value)
        case ListOf(of=of), ParsedList(items=entries):
            for entry in entries:
                yield from new_keys(of, entry)
        case MappingOf(value=of), ParsedMapping(fields=fields):
            for entry in fields.values():
                yield from new_keys(of, entry)
        case (Group() | Choice()) as keys, ParsedMapping() as block:
            for name, spot in block.key_positions.items():
                if (key := keys.field(name)) is not None and key.since:
                    yield name, spot, key.since
                if key is not None:
                    yield from (one for one in new_keys(key.shape, block.fields.get(name)) if one[2] > key.since)
