"""Finds the keys and values in a scenario file that older editions of the simulated law do not support."""

from collections.abc import Iterator

from ipchain.foundation.vocabulary import to_name
from ipchain.problems import Position
from ipchain.scenario.reading.binding import KeyGroup, ListOf, MappingOf, OneOf, Shape, ShapeByYamlForm, TaggedGroup
from ipchain.scenario.reading.parsed import ParsedList, ParsedMapping, ParsedScalar, ParsedValue


def find_newer_keys(shape: Shape | None, value: ParsedValue | None) -> Iterator[tuple[str, Position, str]]:
    """Yield (name, position, edition) for each key or keyword in `value` that a later edition introduced.

    `shape` is the schema of `value`. A nested key is yielded only if it is newer than the keys that contain it.
    """
    match shape, value:
        case OneOf(edition_by_keyword=editions), ParsedScalar(text=text, position=position) if text in editions:
            yield text, position, editions[text]
        case ShapeByYamlForm(list_shape=list_shape, mapping_shape=group_shape), _:
            yield from find_newer_keys(list_shape if isinstance(value, ParsedList) else group_shape, value)
        case ListOf(item_shape=entry_shape), ParsedList(items=entries):
            for entry in entries:
                yield from find_newer_keys(entry_shape, entry)
        case MappingOf(value=entry_shape), ParsedMapping(fields=fields):
            for entry in fields.values():
                yield from find_newer_keys(entry_shape, entry)
        case (KeyGroup() | TaggedGroup()) as block_shape, ParsedMapping() as block:
            for name, position in block.key_positions.items():
                key = block_shape.find_key(name)
                if key is None:
                    continue
                if key.since_edition:
                    yield to_name(block_shape.name, name), position, key.since_edition
                for nested_text, nested_position, edition in find_newer_keys(key.shape, block.fields.get(name)):
                    if edition > key.since_edition:
                        yield nested_text, nested_position, edition
