"""The fields of a nested record, by paths such as `parties/party[@role=holder]/name`.

A record is a tree as JSON has it. A path is matched by its end, unless it begins with `./` or `../`.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from ipchain.register_files.columns import LISTS, normalise_words
from ipchain.register_files.parties import names_in, takes_first_name
from ipchain.register_files.records import AND, MOST_VALUES, Fields, InvalidField, Row, Sheet, UnreadableRegister
from ipchain.register_files.safe_xml import DEEPEST, too_deep
from ipchain.register_files.xml_paths import word_of
from ipchain.suggestions import format_short_list

Steps = tuple[str, ...]
Chain = tuple[tuple[Any, int, list[Any]], ...]
"""The elements from a record down to a value, each with its position from 1 and its list."""

MOST_PLACES: Final = 20_000
SPELLING: Final = re.compile("lang|format|(?<!de)script|source")
"""In a key that tells the spellings of one name apart."""
_MOST_REPEATS: Final = 200
_LAST: Final = "last"
_OWN_TEXT: Final = ("", "$", "#text")
_STEP: Final = re.compile(r"([^/.\[\]]+)(?:\[\*?\]|\[([^\]=]*)=?([^\]]*)\])?")
_SELECTOR: Final = re.compile(
    r"(?:type|format|lang|language|script|role|kind|category|source|current|inid)(?:code)?$|^@name$|^key$"
)
_DETAILS: Final = {
    "owner": ("role", "owner_rank", "country", "current", "until", "first_name"),
    "licensee": ("exclusive", "licence_start", "licence_end", "licence_territory", "licence_status"),
    "classes": ("class_system",),
}
"""The fields that a record has many times, and those that describe each of them."""


def alternatives(column: str) -> list[str]:
    """Of `name | identifier?`, the first that has a value counts. After `?`, the files may lack all."""
    return column.removesuffix("?").split(" | ")


def conditions_in(path: str) -> list[str]:
    """What stands in its brackets, such as `@role=holder` or `2`."""
    return re.findall(r"\[(?!\*\])([^][]+)\]", path)


@lru_cache(maxsize=4096)
def _steps(path: str) -> tuple[tuple[str, str, str], ...]:
    """Each name, with the key and the value of its condition."""
    return tuple(
        (_word(name), _word(key), normalise_words(value)) for name, key, value in _STEP.findall(path.lstrip("$"))
    )


@lru_cache(maxsize=4096)
def _word(name: str) -> str:
    return name if name == "*" else "@" * name.startswith("@") + word_of(name)


def fits(path: str, steps: Steps) -> bool:
    """True if the path names this place."""
    wanted = [word for word, _, _ in _steps(path)]
    if path.count("../") != steps.count(".."):
        return False
    found = [_word(part) for name in steps for part in name.split(".") if part]
    found = found if path.startswith(("./", "../")) else found[-len(wanted) :]
    return len(wanted) == len(found) > 0 and all(one in {"*", word} for one, word in zip(wanted, found, strict=True))


def children(item: dict[str, Any] | list[Any]) -> Iterator[tuple[str, list[Any], bool]]:
    """Each name with its values, and whether they are a list.

    Objects that are keyed by number have the name `*`. A list in a list is a row, whose cells count from 1.
    """
    if isinstance(item, list):
        is_row = len(item) <= _MOST_REPEATS and not all(isinstance(one, dict) for one in item)
        item = {str(at): one for at, one in enumerate(item, 1)} if is_row else {"item": item}
    keyed = []
    for name, value in item.items():
        if isinstance(value, list):
            yield name, value, True
        elif isinstance(value, dict) and re.search(r"\d{5}|^\d+$", name):
            keyed.append({"@key": name, **value})
        else:
            yield name, [value], False
    if keyed:
        yield "*", keyed, True


def _text(value: object) -> str:
    if not isinstance(value, str):
        return "" if value is None else str(value).lower()
    return value.strip() if value.isprintable() else re.sub(rf"[\ud800-\udfff{AND}]", "\ufffd", value.strip())


class Condition(NamedTuple):
    """`[key=value]` for the element at a depth. Without a value, the key is a position."""

    depth: int
    key: str
    value: str

    def holds(self, chain: Chain) -> bool:
        """True if the element on the way to this value meets it."""
        item, position, items = chain[self.depth]
        is_chosen = self.key == str(position) or (self.key == _LAST and position == len(items))
        return (is_chosen and not self.value) or self.is_met_by(item)

    def is_met_by(self, item: object) -> bool:
        """True if the item has this key with this value."""
        pairs = item.items() if isinstance(item, dict) else ()
        return any(_word(name) == self.key and normalise_words(_text(one)) == self.value for name, one in pairs)


def _conditions(path: str, steps: Steps) -> tuple[Condition, ...]:
    """Those of a path that fits this place, the innermost first."""
    depths = [depth for depth, name in enumerate(steps) for part in name.split(".") if part]
    pairs = zip(reversed(depths), reversed(_steps(path)), strict=False)
    return tuple(Condition(depth, key, value) for depth, (_, key, value) in pairs if key)


class Place:
    """All elements at one path, with their first different values."""

    def __init__(self, steps: Steps) -> None:
        self.steps, self.path = steps, "/".join(steps)
        self.children: dict[str, Place] = {}
        self.values: dict[str, None] = {}
        self.is_list = False
        self.repeats = False
        """One record has different values here."""
        self.count = 0
        """How many values stand here in all."""
        self.records = self.last_record = 0
        self.first_text = ""
        """How many records have a value here, the last of them, and its first value."""
        self.wanted: list[tuple[str, int, str, tuple[Condition, ...]]] = []
        """The field, the rank of the alternative, its path, and the conditions in that."""

    def below(self) -> list["Place"]:
        """This place and all in it."""
        return [self, *(one for child in self.children.values() for one in child.below())]


class Hit(NamedTuple):
    """A value that a path has found. `rank` is that of its alternative."""

    rank: int
    text: str
    steps: Steps
    chain: Chain
    conditions: tuple[Condition, ...]


class PathReader:
    """Reads records by `columns`, and keeps what else they hold. A bare name does not count inside `parts`."""

    def __init__(
        self, columns: Sequence[tuple[str, str]] = (), parts: Collection[Steps] = (), separator: str = ""
    ) -> None:
        self.root, self._parts, self._separator = Place(()), parts, separator
        self.paths = [(field, *one) for field, column in columns for one in enumerate(alternatives(column))]
        self._found: set[str] = set()
        self._file, self._places = "", 0
        self._hits: dict[str, list[Hit]] = {}

    def read(self, file: str, number: int, record: object) -> Row:
        """Raises UnreadableRegister past the limits."""
        self._file, self._hits = file, {}
        self.root.records += 1
        self._walk(self.root, record, ())
        hits, row = self._hits, Row(file, number, {})
        for field, found in hits.items():
            if len(found) > _MOST_REPEATS:
                row.fault = InvalidField(field, found[0].text, "the list is too long", "shorten it")
                del found[1:]
            found[:] = [one for one in found if not (one.rank and any(_replaces(other, one) for other in found))]
        for field in (field for field in _DETAILS if field in hits):
            found, details = hits.pop(field), {name: hits.pop(name) for name in _DETAILS[field] if name in hits}
            row.more += tuple(self._part(field, one, details, is_alone=len(found) == 1) for one in found)
            if field == "owner" and _lacks_a_name(found):
                remedy = "write it, or name both places: 'columns: {owner: NAME | OTHER}'"
                row.fault = InvalidField(field, found[0].text, "another party of this list has no name there", remedy)
        for field, found in hits.items():
            texts = list(dict.fromkeys(one.text for one in found))
            row.fields[field] = AND.join(texts) if field in {*LISTS, "publication"} else texts[0]
            if texts[1:] and field not in {*LISTS, "publication", "published", "words"}:
                remedy = f"name one place in 'columns'{_choices(found)}, or other 'records'"
                row.fault = InvalidField(field, " / ".join(texts), "the record gives this field twice", remedy)
        return row

    def describe(self, sheet: Sheet) -> None:
        """Give the sheet its places: their values, their fields, and those that each path has met."""
        sheet.found |= self._found
        for place in self.root.below()[1:]:
            if place.values:
                sheet.values[place.path], sheet.counts[place.path] = list(place.values), place.count
                if place.records < self.root.records and ".." not in place.steps:
                    sheet.gaps.add(place.path)
                if place.repeats:
                    sheet.repeating.add(place.path)
                if place.repeats and place.steps[1:] and _selects(place.steps[-1]):
                    sheet.selectors.append(place.path)
            for field, _, path, _ in sorted(place.wanted, key=lambda one: one[0] != "number"):
                if place.values or not place.children:
                    sheet.columns.setdefault(place.path, field)
                    sheet.met.setdefault(path, []).extend([place.path] if place.values else [])

    def _part(self, field: str, hit: Hit, details: dict[str, list[Hit]], *, is_alone: bool) -> Fields:
        separator = self._separator if field == "owner" else ""
        part = {field: hit.text if field == "classes" else names_in(hit.text, separator, is_list=is_alone)}
        for name, found in details.items():
            if texts := [one.text for one in found if _meet(hit, one)]:
                part[name] = texts[0] if name == "country" else AND.join(dict.fromkeys(texts))
        names = (path.rpartition("/")[2] for one, _, path in self.paths if one == field)
        if "first_name" in part and not takes_first_name(hit.steps[-1], names):
            del part["first_name"]
        return part

    def _walk(self, place: Place, item: object, chain: Chain) -> None:
        if len(chain) > DEEPEST:
            raise too_deep(self._file)
        if isinstance(item, list | dict):
            for name, values, is_list in children(item):
                if name in _OWN_TEXT and values and isinstance(values[0], str):
                    self._walk(place, values[0], chain)
                    continue
                child = place.children.get(name) or self._new_place(place, name)
                child.is_list |= is_list
                for position, value in enumerate(values, 1):
                    self._walk(child, value, (*chain, (value, position, values)))
        elif text := _text(item):
            if place.last_record != self.root.records:
                place.records, place.last_record, place.first_text = place.records + 1, self.root.records, text
            elif text != place.first_text:
                place.repeats = True
            place.count += 1
            if len(place.values) < MOST_VALUES:
                place.values[text[:200]] = None
            for field, rank, path, conditions in place.wanted:
                if not conditions or all(one.holds(chain) for one in conditions):
                    self._found.add(path)
                    self._hits.setdefault(field, []).append(Hit(rank, text, place.steps, chain, conditions))

    def _new_place(self, parent: Place, name: str) -> Place:
        self._places += 1
        if self._places > MOST_PLACES:
            raise UnreadableRegister(f"{self._file} has too many kinds of element", "export the register again")
        step = name if name == ".." else re.sub(r"[/|\[\]]", " ", _text(name[:200])).strip(".$") or "_"
        place = parent.children[name] = Place((*parent.steps, step))
        # The path of an element that holds others meets them all, so it is right only if there is one.
        place.wanted = [one for one in parent.wanted if not name.startswith("@") and not one[2].startswith(".")]
        place.wanted += [
            (field, rank, path, _conditions(path, place.steps))
            for field, rank, path in self.paths
            if fits(path, place.steps) and ("/" in path or parent.steps not in self._parts)
        ]
        return place


def _selects(name: str) -> bool:
    return _SELECTOR.search(_word(name)) is not None


def _choices(found: Sequence[Hit]) -> str:
    """The paths that would each give one of these values, as part of a remedy."""

    def by_key(item: object, _position: int, items: list[Any]) -> str:
        pairs = item.items() if items[1:2] and isinstance(item, dict) else ()
        return next((f"[{key[:50]}={_text(value)[:50]}]" for key, value in pairs if _selects(key)), "")

    def by_position(_item: object, position: int, items: list[Any]) -> str:
        return f"[{_LAST if position == len(items) else position}]" if items[1:2] else ""

    for choose in (by_key, by_position):
        paths = {"/".join(name + choose(*one) for name, one in zip(hit.steps, hit.chain, strict=True)) for hit in found}
        if len(paths) > 1:
            return f", such as {format_short_list(sorted(paths), 4)}"
    return ""


def _meet(one: Hit, other: Hit, depth: int = DEEPEST) -> bool:
    """False for values in different items of one list above `depth`."""
    for at, (step, other_step) in enumerate(zip(one.steps[:depth], other.steps, strict=False)):
        if step != other_step or one.chain[at][0] is not other.chain[at][0]:
            return step != other_step
    return True


def _replaces(better: Hit, other: Hit) -> bool:
    """An alternative counts for each item of a list, unless it chooses among them, as `name[@lang=en] | name` does."""
    differences = set(better.conditions) ^ set(other.conditions) if better.steps == other.steps else ()
    return better.rank < other.rank and _meet(better, other, min((one.depth for one in differences), default=DEEPEST))


def _lacks_a_name(found: Sequence[Hit]) -> bool:
    """True if a list has more parties than names. A party counts if it has the role that the path asks for."""
    for hit in found:
        roles = [one for one in hit.conditions if one.value and not SPELLING.search(one.key)]
        for depth, (item, _, items) in enumerate(hit.chain):
            here = [one for one in hit.conditions if one.depth == depth]
            if len(items) <= len(found) or not isinstance(item, dict) or here != roles:
                continue
            if sum(all(role.is_met_by(party) for role in roles) for party in items) > len(found):
                return True
    return False
