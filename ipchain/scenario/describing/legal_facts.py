"""Describe the legal facts that an office file or `assume` can state, for `ipchain explain licence.effect`.

The paths come from `data.office_law`. The wording comes from `completing.law_points`, as in answers and the workbench.
"""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Final

from ipchain.problems import InvalidValue
from ipchain.rights.office_law.legal_profile import Effect, Kind, resolve_fact_path
from ipchain.scenario.completing.assumption_names import find_kind_in_path, state_fact
from ipchain.scenario.completing.law_points import LawPoint, find_law_point, generalise_path, restrict_to_kind
from ipchain.scenario.data.office_law import ALL_FACT_PATHS, find_fact_parser
from ipchain.scenario.describing.lexicon import LexiconEntry

ALL_FACTS_TOPIC: Final = "legal fact"
"""The topic that lists all facts."""

_EXAMPLE_KIND: Final = Kind.TRADE_MARK
_ASSUME_PREFIX: Final = re.compile(r"^assume\.[^.]+\.")


def describe_facts(topic: str) -> tuple[str, LexiconEntry] | None:
    """Return the heading and entry for a fact, or for a list of facts if the topic is part of several paths.

    None if the topic is part of no path. It may begin with `assume.OFFICE.`, as in `--but-for`.
    """
    paths = _find_paths(_ASSUME_PREFIX.sub("", topic))
    if not paths:
        return None
    if len(paths) > 1:
        return topic, _describe_group(paths)
    return paths[0], describe_fact(paths[0])


def describe_fact(path: str) -> LexiconEntry:
    """Describe the fact at a valid path, with the meaning of each value. The path may have placeholders."""
    example_path = resolve_fact_path(path, _EXAMPLE_KIND)
    point = find_law_point(example_path)
    notes = tuple(_describe_usage(path, point))
    if point is None:
        return LexiconEntry("legal fact", _summarise(path), notes=notes)

    meanings = tuple((value, point.state_value(value).text()) for value in _list_values(point))
    form = "a value such as" if point.values.is_open else "one of"
    write = f"{form}: {', '.join(value for value, _ in meanings)}"
    return LexiconEntry("legal fact", _summarise(path), write, children=meanings, notes=notes)


@cache
def list_fact_patterns() -> tuple[str, ...]:
    """List the paths of all facts. One that every kind of right has appears once, with `KIND`."""
    return tuple(dict.fromkeys(map(_replace_kind_with_placeholder, ALL_FACT_PATHS)))


def _replace_kind_with_placeholder(path: str) -> str:
    kind_name = find_kind_in_path(path)
    pattern = ".".join("KIND" if key == kind_name else key for key in path.split("."))
    exists_for_all_kinds = all(resolve_fact_path(pattern, kind) in ALL_FACT_PATHS for kind in Kind)
    return pattern if exists_for_all_kinds else path


def _find_paths(topic: str) -> list[str]:
    """Find the paths that contain the topic's keys. Exceptions to a rule are left out, unless only they match."""
    if find_fact_parser(topic):
        return [topic]

    candidates = ALL_FACT_PATHS if find_kind_in_path(topic) else list_fact_patterns()
    paths = [path for path in candidates if topic == ALL_FACTS_TOPIC or f".{topic}." in f".{path}."]
    return [path for path in paths if not _is_exception(path)] or paths


def _is_exception(path: str) -> bool:
    """Return whether the fact overrides a more general one, for one kind of right or for older rights."""
    return generalise_path(path) != path or "_before." in path


def _describe_group(paths: Iterable[str]) -> LexiconEntry:
    sorted_paths = sorted(paths, key=_rank_path)
    questions = tuple((path, _summarise(path)) for path in sorted_paths)
    notes = (*_describe_placeholders(" ".join(sorted_paths)), "'ipchain explain PATH' gives the values of a fact.")
    return LexiconEntry("legal facts", "an office file or 'assume' can state these", children=questions, notes=notes)


def _rank_path(path: str) -> tuple[bool, int]:
    """Sort the points of law as the workbench does, and the other facts after them."""
    point = find_law_point(path)
    return point is None, point.rank if point else 0


def _summarise(path: str) -> str:
    """Word a fact as a question, or as a statement if it is no point of law."""
    point = find_law_point(path)
    if point is None:
        return state_fact(path, "VALUE").text()
    if point.kind == "KIND":
        point = point._replace(kind="")
    return f"{point.ask().text()}?"


def _list_values(point: LawPoint) -> list[str]:
    """List the values that the workbench offers, if this path accepts them, and the effect `national`."""
    values = list(point.values.offered)
    if point.values.wording == "effect":
        values.append(Effect.NATIONAL.value)
    parse = find_fact_parser(point.path) or ALL_FACT_PATHS[point.path]  # the first needs a date in place of DAY
    return [value for value in values if not isinstance(parse(value), InvalidValue)]


def _describe_usage(path: str, point: LawPoint | None) -> Iterator[str]:
    example_path = resolve_fact_path(path, _EXAMPLE_KIND)
    yield from _describe_placeholders(path)

    path_for_one_kind = restrict_to_kind(example_path, Kind.PATENT)
    if path_for_one_kind != example_path and path_for_one_kind in ALL_FACT_PATHS:
        yield f"For one kind of right only, write a path such as {path_for_one_kind}."

    value = point.values.offered[0] if point else "VALUE"
    yield f"To change it for one scenario: assume: {{GB: {{{example_path}: {value}}}}}"
    yield "'ipchain explain GB' lists that office's facts with their sources."


def _describe_placeholders(text: str) -> Iterator[str]:
    if "KIND" in text:
        yield f"KIND is one of: {', '.join(kind.value for kind in Kind)}."
    if "DAY" in text:
        yield "DAY is a date, such as 2015-05-13."
