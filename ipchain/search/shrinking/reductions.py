"""Ways to make a scenario smaller: remove parts, use defaults, round times, shorten the run, turn load into steps.

Removing a part also removes everything that refers to it. Requests to a removed office move to another one.

A load draws its filings from the seed. As steps they keep their times when other parts are removed, and can be removed
one by one.

Not here: the order of attempts (`search`).
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import partial
from typing import Final, cast

from ipchain.names import MILLISECOND, SECOND, Micros
from ipchain.problems import InvalidValue
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.yaml.values import duration
from ipchain.search.shrinking.plain_data import ScenarioData, YamlValue, bare, items, named
from ipchain.trace import Requested

STORY: Final = ("faults", "steps", "load", "expect")
"""The sections whose entries have ids."""

_LISTS: Final = (*STORY, "links")

_DONE_BY_OTHERS: Final = frozenset({"at_office", "home"})
_PAIRS: Final = frozenset({"between", "link"})


def without(file: ScenarioData, section: str, names: Collection[str]) -> ScenarioData:
    """The file without these entries of a section, and without everything that names one of them."""
    left = dict(file)
    gone = set(names)
    found = file[section]
    if section == "holdings" and isinstance(found, dict):  # its keys are offices, which stay
        return {**file, section: {name: one for name, one in found.items() if name not in gone}}
    if isinstance(found, dict):
        kept = {name: one for name, one in found.items() if name not in gone}
        left[section] = kept
        seats = [offices for name, offices in _seats(file).items() if section == "offices" or name not in gone]
        if section == "offices":
            for offices in seats or [list(found)]:
                if substitute := next((one for one in offices if one in kept), None):
                    left = {key: _moved(value, gone.intersection(offices), substitute) for key, value in left.items()}
        elif section == "ledgers":
            idle = set(named(file, "offices")).difference(*seats)
            left = without(left, "offices", idle) if seats else left
    else:
        gone |= {_right_of(item) for item in items(file, section) if bare(item.get("id", "")) in gone} - {""}
        left[section] = [item for item in items(file, section) if bare(item.get("id", "")) not in names]
    return _purged(left, gone)


def _seats(file: ScenarioData) -> dict[str, list[str]]:
    """The offices of each of several ledgers."""
    ledgers = cast("dict[str, dict[str, list[str]]]", file.get("ledgers", {}))
    return {name: ledger.get("offices", []) for name, ledger in ledgers.items()}


def _right_of(item: dict[str, YamlValue]) -> str:
    """The right that a step registers."""
    filing = item.get("register")
    return bare(filing.get("right", "")) if isinstance(filing, dict) else ""


def _moved(value: YamlValue, gone: Collection[str], substitute: str) -> YamlValue:
    if isinstance(value, list):
        return [_moved(one, gone, substitute) for one in value]
    if isinstance(value, dict):
        return {
            key: substitute if key in _DONE_BY_OTHERS and bare(one) in gone else _moved(one, gone, substitute)
            for key, one in value.items()
        }
    return value


def _purged(file: ScenarioData, gone: set[str]) -> ScenarioData:
    """Remove all references to these names, transitively."""
    left: ScenarioData = {}
    lost: set[str] = set()
    for key, value in file.items():
        if key in _LISTS and isinstance(value, list):
            kept = []
            for item in items(file, key):
                rest = _without_names(item, gone)
                if rest is None:
                    lost |= {bare(item.get("id", "")), _right_of(item)} - {""}
                else:
                    kept.append(rest)
            left[key] = list(kept)
        elif isinstance(value, dict):
            settings = {name: _without_names(one, gone) for name, one in value.items() if name not in gone}
            left[key] = {name: one for name, one in settings.items() if one is not None}
        else:
            left[key] = value
    return _purged(left, lost) if lost else left


def _without_names(value: YamlValue, gone: Collection[str]) -> YamlValue | None:
    """The value without these names; None when nothing sensible is left of it."""
    if isinstance(value, str):
        return None if bare(value) in gone else value
    if isinstance(value, list):
        kept = [rest for one in value if (rest := _without_names(one, gone)) is not None]
        are_groups = any(isinstance(one, list) for one in value)
        return None if value and len(kept) < (2 if are_groups else 1) else kept
    left: dict[str, YamlValue] = {}
    for key, one in value.items():
        if key in gone:
            continue
        rest = _without_names(one, gone)
        if rest is None or (key in _PAIRS and len(rest) < len(one)):
            return None
        left[key] = rest
    return left if left or not value else None


Path = tuple[str | int, ...]

ROUND_TO: Final[tuple[Micros, ...]] = (SECOND, 100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND)

_ALWAYS_SAID: Final = frozenset({"ipchain", "title", "offices", "duration", "seed", "consensus", "ledgers", *_LISTS})
_WHO: Final = frozenset({"name", "near", "home"})
_ONLY_WORDS: Final = frozenset({"say", "why", "severity", "workstream"})


def optional(file: ScenarioData) -> list[Path]:
    """Paths of values that may have a default: settings, and fields of offices, faults and steps."""
    found: list[Path] = [(key,) for key in file if key not in _ALWAYS_SAID]
    for key, value in file.items():
        if key in STORY:
            continue
        if isinstance(value, dict):
            found += [(key, name) for name in value if key not in {"offices", "ledgers"} and name != "model"]
            found += [
                (key, name, fact)
                for name, one in value.items()
                if isinstance(one, dict)
                for fact in one
                if fact not in _WHO
            ]
    for name, ledger in cast("dict[str, dict[str, YamlValue]]", file.get("ledgers", {})).items():
        for key, group in ledger.items():
            if isinstance(group, dict):
                found += [("ledgers", name, key, fact) for fact in group if fact != "model"]
    for section in _LISTS:
        for number, item in enumerate(items(file, section)):
            words = [key for key in item if (section != "expect" and key != "id") or key in _ONLY_WORDS]
            found += [(section, number, key) for key in words]
            if section != "expect":
                inner = [(key, value) for key, value in item.items() if isinstance(value, dict)]
                found += [(section, number, key, fact) for key, value in inner for fact in value]
    return found


def abbreviations(file: ScenarioData) -> Iterator[Callable[[ScenarioData], ScenarioData]]:
    """Edits that may leave the meaning unchanged. A key leaves all items of a list at once, which bounds the work."""
    yield lambda now: {**now, "offices": list(now["offices"])}
    yield partial(_only_the_model, path=("consensus",))
    yield from (partial(_only_the_model, path=("ledgers", name, "consensus")) for name in _seats(file))
    ids: list[Path] = [(section, number, "id") for section in STORY[:3] for number in range(len(items(file, section)))]
    groups: dict[Path, list[Path]] = {}
    for path in (*optional(file), *ids, ("seed",)):
        groups.setdefault(tuple(key for key in path if isinstance(key, str)), []).append(path)
    yield from (partial(without_keys, paths=paths) for paths in groups.values())


def _only_the_model(file: ScenarioData, path: Path) -> ScenarioData:
    group = cast("dict[str, YamlValue]", _at(file, path[:-1])).get("consensus")
    return _changed(file, path, group["model"]) if isinstance(group, dict) else file


def harmless(file: ScenarioData) -> list[Path]:
    """The optional paths whose removal cannot shorten a deadline, slow a link or prolong a fault."""
    slower = {"consensus", "network", "faults", "load", "ledgers", "links"}
    return [path for path in optional(file) if path[0] not in slower and path[-1] not in {"at", "after"}]


def times(file: ScenarioData) -> list[Path]:
    """Paths of times in steps, loads and faults that are not whole seconds."""
    return [
        path
        for section in ("steps", "load", "faults")
        for path, value in _leaves(file.get(section, []), (section,))
        if length(value) % SECOND
    ]


def rounded(file: ScenarioData, paths: Iterable[Path], to_us: Micros) -> ScenarioData:
    """Round these times down, but not to zero."""

    def shorter(value: YamlValue) -> YamlValue:
        lasts = length(value)
        return value if lasts < to_us else format_duration(lasts - lasts % to_us)

    for path in paths:
        file = _changed(file, path, shorter(_at(file, path)))
    return file


def without_keys(file: ScenarioData, paths: Iterable[Path]) -> ScenarioData:
    """The file without the values at these paths."""
    for path in sorted(paths, key=len, reverse=True):
        file = _changed(file, path, None)
    return file


def ended(file: ScenarioData, at_us: Micros) -> ScenarioData:
    """End the run at this time: drop later items and truncate longer ones."""
    left: ScenarioData = {**file, "duration": format_duration(at_us)}
    for section in ("steps", "faults", "load"):
        kept: list[YamlValue] = []
        for item in items(file, section):
            begins = length(item.get("from" if section == "load" else "at", "0 s"))
            if begins >= at_us:
                continue
            cut = dict(item)
            if length(item.get("for", "")) + begins > at_us:
                cut["for"] = format_duration(at_us - begins)
            if length(item.get("until", "")) > at_us:
                cut["until"] = format_duration(at_us)
            kept.append(cut)
        if section in file:
            left[section] = kept
    return left


def begun(file: ScenarioData, at_us: Micros) -> ScenarioData:
    """Begin the run at this time: drop the items that are over by then, and move the others forward."""
    left: ScenarioData = {**file, "duration": format_duration(length(file["duration"]) - at_us)}
    for section in ("steps", "faults", "load"):
        start = "from" if section == "load" else "at"
        moved: list[YamlValue] = []
        over: list[str] = []
        for item in items(left, section):
            begins = length(item.get(start, ""))
            ends = length(item.get("until", "")) or begins + length(item.get("for", ""))
            if ends <= at_us and "after" not in item:
                over.append(bare(item.get("id", "")))
            later = {start: begins - at_us, "until": ends - at_us, "for": ends - max(begins, at_us)}
            times_us = {key: format_duration(max(0, us)) for key, us in later.items() if key in item}
            moved.append(item if "after" in item else {**item, **times_us})
        if section in file:
            left = without({**left, section: moved}, section, over)
    return left


def behaviours(file: ScenarioData) -> list[tuple[int, YamlValue]]:
    """The behaviours of liars, each with the number of its fault."""
    lies = enumerate(item.get("byzantine") for item in items(file, "faults"))
    listed = ((number, lie.get("behaviour")) for number, lie in lies if isinstance(lie, dict))
    return [(number, one) for number, ways in listed if isinstance(ways, list) for one in ways]


def without_behaviours(file: ScenarioData, gone: Collection[tuple[int, YamlValue]]) -> ScenarioData:
    """The file without these behaviours."""
    known = behaviours(file)
    for number in {number for number, _ in gone}:
        kept = [one for at, one in known if at == number and (at, one) not in gone]
        file = _changed(file, ("faults", number, "byzantine", "behaviour"), kept)
    return file


def filed(file: ScenarioData, requests: Iterable[Requested]) -> ScenarioData:
    """Replace the load by one step for each of its requests."""
    kinds = {bare(load.get("id", "")): _kind(load) for load in items(file, "load")}
    parties = cast("dict[str, YamlValue]", file.get("parties") or {"ann": {"name": "Ann", "home": _first_office(file)}})
    steps: list[YamlValue] = [
        {
            "id": request.right,
            "at": format_duration(request.due),
            "register": {
                "right": request.right,
                "kind": kinds[request.request.partition("/")[0]],
                "at_office": str(request.office),
                "owner": next(iter(parties)),
            },
        }
        for request in requests
        if not request.step and request.request.partition("/")[0] in kinds
    ]
    left: ScenarioData = {key: value for key, value in file.items() if key != "load"}
    return {**left, "parties": parties, "steps": [*items(file, "steps"), *steps]}


def short_names(file: ScenarioData) -> ScenarioData:
    """Short ids: `step-1`, `fault-1`, and rights by letters. Checks keep theirs."""
    new: dict[str, str] = {}
    for section, word in (("steps", "step"), ("faults", "fault"), ("load", "load")):
        for number, item in enumerate(items(file, section), 1):
            filing = item.get("register")
            right = bare(filing.get("right", "")) if section == "steps" and isinstance(filing, dict) else ""
            if right:
                new.setdefault(right, f"right-{number}")
            new.setdefault(bare(item.get("id", "")), f"{word}-{number}")
    return {key: _renamed(value, new) if key in STORY else value for key, value in file.items()}


def _renamed(value: YamlValue, new: dict[str, str]) -> YamlValue:
    if isinstance(value, str):
        return new.get(bare(value), value)
    if isinstance(value, list):
        return [_renamed(one, new) for one in value]
    return {key: one if key in {"kind", "what"} else _renamed(one, new) for key, one in value.items()}


def _kind(load: dict[str, YamlValue]) -> YamlValue:
    filing = load.get("register")
    return filing.get("kind", "design") if isinstance(filing, dict) else "design"


def _first_office(file: ScenarioData) -> str:
    offices = file["offices"]
    return next(iter(offices)) if isinstance(offices, dict) else bare(offices[0])


def length(value: YamlValue) -> Micros:
    """The value as a duration; 0 if it is none."""
    found = duration(value) if isinstance(value, str) and value[:1] != '"' else 0
    return 0 if isinstance(found, InvalidValue) else found


def _leaves(value: YamlValue, path: Path) -> Iterator[tuple[Path, str]]:
    if isinstance(value, str):
        yield path, value
        return
    for key, one in value.items() if isinstance(value, dict) else enumerate(value):
        yield from _leaves(one, (*path, key))


def _at(value: YamlValue, path: Path) -> YamlValue:
    for key in path:
        value = value[key]  # type: ignore[index]  # a path fits the file that it was made from
    return value


def _changed(file: ScenarioData, path: Path, new: YamlValue | None) -> ScenarioData:
    """Replace the value at this path, or remove it with None. A missing path is ignored."""
    return cast("ScenarioData", _replaced(file, path, new))


def _replaced(value: YamlValue, path: Path, new: YamlValue | None) -> YamlValue:
    key, rest = path[0], path[1:]
    if isinstance(value, list) and isinstance(key, int):
        return [_replaced(one, rest, new) if number == key and rest else one for number, one in enumerate(value)]
    if not isinstance(value, dict) or key not in value:
        return value
    if rest:
        return {name: _replaced(one, rest, new) if name == key else one for name, one in value.items()}
    if new is None:
        return {name: one for name, one in value.items() if name != key}
    return {**value, key: new}
