"""Finds the keys and values in a scenario file that older editions of the simulated law do not support."""

from collections.abc import Iterator

from ipchain.problems import Position
from ipchain.scenario.reading.binding import ByForm, Choice, Group, ListOf, MappingOf, OneOf, Shape
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, Value


def find_newer_keys(shape: Shape | None, value: Value | None) -> Iterator[tuple[str, Position, str]]:
    """Yield (text, position, edition) for each key or keyword in `value` that a later edition introduced.

    `shape` is the schema of `value`. A nested key is yielded only if it is newer than the keys that contain it.
    """
    match shape, value:
        case OneOf(since=editions), Leaf(text=text, spot=position) if text in editions:
            yield text, position, editions[text]
        case ByForm(items=list_shape, group=group_shape), _:
            yield from find_newer_keys(list_shape if isinstance(value, ParsedList) else group_shape, value)
        case ListOf(of=entry_shape), ParsedList(items=entries):
            for entry in entries:
                yield from find_newer_keys(entry_shape, entry)
        case MappingOf(value=entry_shape), ParsedMapping(fields=fields):
            for entry in fields.values():
                yield from find_newer_keys(entry_shape, entry)
        case (Group() | Choice()) as block_shape, ParsedMapping() as block:
            for name, position in block.key_positions.items():
                key = block_shape.field(name)
                if key is None:
                    continue
                if key.since:
                    yield name, position, key.since
                for nested_text, nested_position, edition in find_newer_keys(key.shape, block.fields.get(name)):
                    if edition > key.since:
                        yield nested_text, nested_position, edition
