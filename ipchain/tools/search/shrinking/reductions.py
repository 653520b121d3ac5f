"""Edits that make a scenario smaller: remove parts, use defaults, round times, shorten the run, turn load into steps.

Removing a part also removes everything that refers to it. Requests to a removed office move to another one.

A load draws its filings from the seed. As steps they keep their times when other parts are removed, and can be removed
one by one.

Each edit returns a new file. `search` decides in which order they are tried.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from functools import partial
from typing import Final, cast

from ipchain.foundation.names import MILLISECOND, SECOND, Micros
from ipchain.foundation.trace import Requested
from ipchain.problems import InvalidValue
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.yaml.values import parse_duration
from ipchain.tools.search.shrinking.plain_data import ScenarioData, YamlValue, list_entries, list_entry_names, unquote

SECTIONS_WITH_IDS: Final = ("faults", "steps", "load", "expect")
"""The sections whose entries have ids."""

_LIST_SECTIONS: Final = (*SECTIONS_WITH_IDS, "links")

_REASSIGNED_KEYS: Final = frozenset({"at_office", "home"})
"""The keys in which a removed office is replaced by another."""
_PAIR_KEYS: Final = frozenset({"between", "link"})
"""The keys whose value is a pair, which is useless without one of its two members."""


def without_entries(file: ScenarioData, section: str, names: Collection[str]) -> ScenarioData:
    """Remove these entries of a section, and everything that refers to one of them."""
    reduced = dict(file)
    removed = set(names)
    content = file[section]
    if not isinstance(content, dict):
        entries = list_entries(file, section)
        removed |= {_get_filed_right(entry) for entry in entries if unquote(entry.get("id", "")) in names} - {""}
        reduced[section] = [entry for entry in entries if unquote(entry.get("id", "")) not in names]
        return _purge_references(reduced, removed)

    remaining = {name: entry for name, entry in content.items() if name not in removed}
    reduced[section] = remaining
    if section == "holdings":  # its keys are offices, which stay
        return reduced

    if section == "offices":
        for ledger_offices in list(_get_offices_by_ledger(file).values()) or [list(content)]:
            if substitute := next((office for office in ledger_offices if office in remaining), None):
                removed_offices = removed.intersection(ledger_offices)
                reduced = {
                    key: _substitute_offices(value, removed_offices, substitute) for key, value in reduced.items()
                }
    elif section == "ledgers":
        remaining_ledgers = [offices for name, offices in _get_offices_by_ledger(file).items() if name not in removed]
        if remaining_ledgers:
            unused_offices = set(list_entry_names(file, "offices")).difference(*remaining_ledgers)
            reduced = without_entries(reduced, "offices", unused_offices)
    return _purge_references(reduced, removed)


def _get_offices_by_ledger(file: ScenarioData) -> dict[str, list[str]]:
    """Map each ledger to its offices. Empty if the file has no section `ledgers`."""
    ledgers = cast("dict[str, dict[str, list[str]]]", file.get("ledgers", {}))
    return {name: ledger.get("offices", []) for name, ledger in ledgers.items()}


def _get_filed_right(entry: dict[str, YamlValue]) -> str:
    """Return the right that a step registers, or an empty string."""
    filing = entry.get("register")
    return unquote(filing.get("right", "")) if isinstance(filing, dict) else ""


def _substitute_offices(value: YamlValue, removed: Collection[str], substitute: str) -> YamlValue:
    """Replace the removed offices by the substitute, wherever one takes a request or is a party's home."""
    if isinstance(value, list):
        return [_substitute_offices(child, removed, substitute) for child in value]
    if not isinstance(value, dict):
        return value

    updated: dict[str, YamlValue] = {}
    for key, child in value.items():
        is_removed_office = key in _REASSIGNED_KEYS and unquote(child) in removed
        updated[key] = substitute if is_removed_office else _substitute_offices(child, removed, substitute)
    return updated


def _purge_references(file: ScenarioData, removed: set[str]) -> ScenarioData:
    """Remove all references to these names, transitively."""
    reduced: ScenarioData = {}
    newly_removed: set[str] = set()
    for key, value in file.items():
        if key in _LIST_SECTIONS and isinstance(value, list):
            remaining_entries: list[YamlValue] = []
            for entry in list_entries(file, key):
                reduced_entry = _without_names(entry, removed)
                if reduced_entry is None:
                    newly_removed |= {unquote(entry.get("id", "")), _get_filed_right(entry)} - {""}
                else:
                    remaining_entries.append(reduced_entry)
            reduced[key] = remaining_entries
        elif isinstance(value, dict):
            children = {name: _without_names(child, removed) for name, child in value.items() if name not in removed}
            reduced[key] = {name: child for name, child in children.items() if child is not None}
        else:
            reduced[key] = value
    return _purge_references(reduced, newly_removed) if newly_removed else reduced


def _without_names(value: YamlValue, removed: Collection[str]) -> YamlValue | None:
    """Remove these names from a value. Return None if what remains makes no sense."""
    if isinstance(value, str):
        return None if unquote(value) in removed else value
    if not value:
        return [] if isinstance(value, list) else {}

    if isinstance(value, list):
        reduced_children = (_without_names(child, removed) for child in value)
        remaining_children = [child for child in reduced_children if child is not None]
        is_list_of_groups = any(isinstance(child, list) for child in value)
        min_length = 2 if is_list_of_groups else 1
        return remaining_children if len(remaining_children) >= min_length else None

    reduced: dict[str, YamlValue] = {}
    for key, child in value.items():
        if key in removed:
            continue
        reduced_child = _without_names(child, removed)
        if reduced_child is None or (key in _PAIR_KEYS and len(reduced_child) < len(child)):
            return None
        reduced[key] = reduced_child
    return reduced or None


Path = tuple[str | int, ...]
"""The keys and list indices that lead from the top of a file to a value."""

ROUND_TO: Final[tuple[Micros, ...]] = (SECOND, 100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND)

_REQUIRED_KEYS: Final = frozenset(
    {"ipchain", "title", "offices", "duration", "seed", "consensus", "ledgers", *_LIST_SECTIONS}
)
_IDENTITY_KEYS: Final = frozenset({"name", "near", "home"})
_MODEL_KEYS: Final = frozenset({"protocol", "model"})
_DESCRIPTIVE_KEYS: Final = frozenset({"label", "why", "severity", "workstream"})


def list_optional_paths(file: ScenarioData) -> list[Path]:
    """List the paths of values that may have a default: settings, and fields of offices, faults and steps."""
    paths: list[Path] = [(key,) for key in file if key not in _REQUIRED_KEYS]
    for section, content in file.items():
        if section in SECTIONS_WITH_IDS or not isinstance(content, dict):
            continue
        if section not in {"offices", "ledgers"}:
            paths += [(section, name) for name in content if name not in _MODEL_KEYS]
        for name, child in content.items():
            if isinstance(child, dict):
                paths += [(section, name, field) for field in child if field not in _IDENTITY_KEYS]

    for name, ledger in cast("dict[str, dict[str, YamlValue]]", file.get("ledgers", {})).items():
        for key, child in ledger.items():
            if isinstance(child, dict):
                paths += [("ledgers", name, key, field) for field in child if field not in _MODEL_KEYS]

    for section in _LIST_SECTIONS:
        for index, entry in enumerate(list_entries(file, section)):
            if section == "expect":
                paths += [(section, index, key) for key in entry if key in _DESCRIPTIVE_KEYS]
                continue
            paths += [(section, index, key) for key in entry if key != "id"]
            for key, child in entry.items():
                if isinstance(child, dict):
                    paths += [(section, index, key, field) for field in child]
    return paths


def list_abbreviations(file: ScenarioData) -> Iterator[Callable[[ScenarioData], ScenarioData]]:
    """Yield edits that may leave the meaning unchanged.

    A key is removed from all entries of a list at once, which bounds the work.
    """
    yield lambda current_file: {**current_file, "offices": list(current_file["offices"])}
    yield partial(_abbreviate_consensus, path=("consensus",))
    yield from (
        partial(_abbreviate_consensus, path=("ledgers", name, "consensus")) for name in _get_offices_by_ledger(file)
    )

    id_paths: list[Path] = [
        (section, index, "id")
        for section in ("faults", "steps", "load")
        for index in range(len(list_entries(file, section)))
    ]
    paths_by_keys: dict[Path, list[Path]] = {}
    for path in (*list_optional_paths(file), *id_paths, ("seed",)):
        keys = tuple(key for key in path if isinstance(key, str))
        paths_by_keys.setdefault(keys, []).append(path)
    yield from (partial(without_keys, paths=paths) for paths in paths_by_keys.values())


def _abbreviate_consensus(file: ScenarioData, path: Path) -> ScenarioData:
    """Replace the consensus settings at this path by the name of their model."""
    consensus = cast("dict[str, YamlValue]", _get_at_path(file, path[:-1])).get("consensus")
    return _set_at_path(file, path, consensus["protocol"]) if isinstance(consensus, dict) else file


def list_timing_neutral_paths(file: ScenarioData) -> list[Path]:
    """List the optional paths whose removal cannot shorten a deadline, slow a link or prolong a fault."""
    timing_sections = {"consensus", "network", "faults", "load", "ledgers", "links"}
    return [
        path for path in list_optional_paths(file) if path[0] not in timing_sections and path[-1] not in {"at", "after"}
    ]


def list_fractional_times(file: ScenarioData) -> list[Path]:
    """List the paths of times in steps, loads and faults that are not whole seconds."""
    return [
        path
        for section in ("steps", "load", "faults")
        for path, value in _list_scalars(file.get(section, []), (section,))
        if parse_duration_us(value) % SECOND
    ]


def round_times(file: ScenarioData, paths: Iterable[Path], to_us: Micros) -> ScenarioData:
    """Round these times down, but not to zero."""

    def round_down(value: YamlValue) -> YamlValue:
        duration_us = parse_duration_us(value)
        return value if duration_us < to_us else format_duration(duration_us - duration_us % to_us)

    for path in paths:
        file = _set_at_path(file, path, round_down(_get_at_path(file, path)))
    return file


def list_stall_times(file: ScenarioData) -> list[Path]:
    """List the paths of each stalled disk's duration and of its delay for one write."""
    paths: list[Path] = []
    for index, fault in enumerate(list_entries(file, "faults")):
        disk = fault.get("disk")
        if isinstance(disk, dict) and "delay" in disk:
            paths += [("faults", index, "for")] if "for" in fault else []
            paths.append(("faults", index, "disk", "delay"))
    return paths


def list_shorter_times(file: ScenarioData, path: Path) -> Iterator[ScenarioData]:
    """Yield the file with this time cut to an eighth, a half and three quarters, in whole tenths of a second."""
    tenth_us = SECOND // 10
    tenths = parse_duration_us(_get_at_path(file, path)) // tenth_us
    for shorter_tenths in filter(None, (tenths // 8, tenths // 2, 3 * tenths // 4)):
        yield _set_at_path(file, path, format_duration(shorter_tenths * tenth_us))


def without_keys(file: ScenarioData, paths: Iterable[Path]) -> ScenarioData:
    """Remove the values at these paths."""
    for path in sorted(paths, key=len, reverse=True):
        file = _set_at_path(file, path, None)
    return file


def end_run_at(file: ScenarioData, at_us: Micros) -> ScenarioData:
    """End the run at this time: drop the entries that begin later, and truncate those that last longer."""
    reduced: ScenarioData = {**file, "duration": format_duration(at_us)}
    for section in ("steps", "faults", "load"):
        remaining_entries: list[YamlValue] = []
        for entry in list_entries(file, section):
            start_us = parse_duration_us(entry.get("from" if section == "load" else "at", "0 s"))
            if start_us >= at_us:
                continue
            truncated_entry = dict(entry)
            if parse_duration_us(entry.get("for", "")) + start_us > at_us:
                truncated_entry["for"] = format_duration(at_us - start_us)
            if parse_duration_us(entry.get("until", "")) > at_us:
                truncated_entry["until"] = format_duration(at_us)
            remaining_entries.append(truncated_entry)
        if section in file:
            reduced[section] = remaining_entries
    return reduced


def begin_run_at(file: ScenarioData, at_us: Micros) -> ScenarioData:
    """Begin the run at this time: drop the entries that are over by then, and make the others earlier."""
    reduced: ScenarioData = {**file, "duration": format_duration(parse_duration_us(file["duration"]) - at_us)}
    for section in ("steps", "faults", "load"):
        start_key = "from" if section == "load" else "at"
        shifted_entries: list[YamlValue] = []
        finished_ids: list[str] = []
        for entry in list_entries(reduced, section):
            if "after" in entry:
                shifted_entries.append(entry)
                continue

            start_us = parse_duration_us(entry.get(start_key, ""))
            end_us = parse_duration_us(entry.get("until", "")) or start_us + parse_duration_us(entry.get("for", ""))
            if end_us <= at_us:
                finished_ids.append(unquote(entry.get("id", "")))
            new_times_us = {start_key: start_us - at_us, "until": end_us - at_us, "for": end_us - max(start_us, at_us)}
            new_times = {key: format_duration(max(0, us)) for key, us in new_times_us.items() if key in entry}
            shifted_entries.append({**entry, **new_times})
        if section in file:
            reduced = without_entries({**reduced, section: shifted_entries}, section, finished_ids)
    return reduced


def list_behaviours(file: ScenarioData) -> list[tuple[int, YamlValue]]:
    """List the behaviours of Byzantine offices, each with the index of its fault."""
    indexed_behaviours: list[tuple[int, YamlValue]] = []
    for index, fault in enumerate(list_entries(file, "faults")):
        details = fault.get("byzantine")
        names = details.get("behaviour") if isinstance(details, dict) else None
        if isinstance(names, list):
            indexed_behaviours += [(index, name) for name in names]
    return indexed_behaviours


def without_behaviours(file: ScenarioData, removed: Collection[tuple[int, YamlValue]]) -> ScenarioData:
    """Remove these Byzantine behaviours, each given with the index of its fault."""
    all_behaviours = list_behaviours(file)
    for fault_index in {index for index, _ in removed}:
        remaining = [name for index, name in all_behaviours if index == fault_index and (index, name) not in removed]
        file = _set_at_path(file, ("faults", fault_index, "byzantine", "behaviour"), remaining)
    return file


def convert_load_to_steps(file: ScenarioData, requests: Iterable[Requested]) -> ScenarioData:
    """Replace the load by one step for each of its requests."""
    kind_by_load = {unquote(load.get("id", "")): _get_load_kind(load) for load in list_entries(file, "load")}
    parties = cast(
        "dict[str, YamlValue]", file.get("parties") or {"ann": {"name": "Ann", "home": _get_first_office(file)}}
    )

    steps: list[YamlValue] = []
    for request in requests:
        load_id = request.request.partition("/")[0]
        if request.step or load_id not in kind_by_load:
            continue
        filing: YamlValue = {
            "right": request.right,
            "kind": kind_by_load[load_id],
            "at_office": str(request.office),
            "owner": next(iter(parties)),
        }
        steps.append({"id": request.right, "at": format_duration(request.due), "register": filing})

    reduced: ScenarioData = {key: value for key, value in file.items() if key != "load"}
    return {**reduced, "parties": parties, "steps": [*list_entries(file, "steps"), *steps]}


def shorten_ids(file: ScenarioData) -> ScenarioData:
    """Give the entries short ids, such as `step-1`, `fault-1` and `right-1`. Expectations keep theirs."""
    new_names: dict[str, str] = {}
    for section, prefix in (("steps", "step"), ("faults", "fault"), ("load", "load")):
        for number, entry in enumerate(list_entries(file, section), 1):
            right = _get_filed_right(entry) if section == "steps" else ""
            if right:
                new_names.setdefault(right, f"right-{number}")
            new_names.setdefault(unquote(entry.get("id", "")), f"{prefix}-{number}")
    return {key: _rename(value, new_names) if key in SECTIONS_WITH_IDS else value for key, value in file.items()}


def _rename(value: YamlValue, new_names: dict[str, str]) -> YamlValue:
    if isinstance(value, str):
        return new_names.get(unquote(value), value)
    if isinstance(value, list):
        return [_rename(child, new_names) for child in value]
    return {key: child if key in {"kind", "what"} else _rename(child, new_names) for key, child in value.items()}


def _get_load_kind(load: dict[str, YamlValue]) -> YamlValue:
    filing = load.get("register")
    return filing.get("kind", "design") if isinstance(filing, dict) else "design"


def _get_first_office(file: ScenarioData) -> str:
    offices = file["offices"]
    return next(iter(offices)) if isinstance(offices, dict) else unquote(offices[0])


def parse_duration_us(value: YamlValue) -> Micros:
    """Parse the value as a duration. Return 0 if it is not one."""
    if not isinstance(value, str) or value.startswith('"'):
        return 0
    duration_us = parse_duration(value)
    return 0 if isinstance(duration_us, InvalidValue) else duration_us


def _list_scalars(value: YamlValue, path: Path) -> Iterator[tuple[Path, str]]:
    if isinstance(value, str):
        yield path, value
        return
    children = value.items() if isinstance(value, dict) else enumerate(value)
    for key, child in children:
        yield from _list_scalars(child, (*path, key))


def _get_at_path(value: YamlValue, path: Path) -> YamlValue:
    for key in path:
        value = value[key]  # type: ignore[index]  # a path fits the file that it was made from
    return value


def _set_at_path(file: ScenarioData, path: Path, new_value: YamlValue | None) -> ScenarioData:
    """Replace the value at this path, or remove it with None. A missing path is ignored."""
    return cast("ScenarioData", _replace_at_path(file, path, new_value))


def _replace_at_path(value: YamlValue, path: Path, new_value: YamlValue | None) -> YamlValue:
    key = path[0]
    subpath = path[1:]
    if isinstance(value, list) and isinstance(key, int):
        children = list(value)
        if subpath and 0 <= key < len(children):
            children[key] = _replace_at_path(children[key], subpath, new_value)
        return children
    if not isinstance(value, dict) or key not in value:
        return value
    if subpath:
        return {
            name: _replace_at_path(child, subpath, new_value) if name == key else child for name, child in value.items()
        }
    if new_value is None:
        return {name: child for name, child in value.items() if name != key}
    return {**value, key: new_value}
