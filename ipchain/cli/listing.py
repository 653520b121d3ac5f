"""`ipchain list`: print the names that scenario files can use, each with its meaning, and the shipped examples."""

from collections.abc import Callable, Iterable, Mapping
from typing import Annotated, Final, Literal, get_args

import msgspec
from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.interop_lists import Line, conflicting, mappings, pairs, remarkable_pairs
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output
from ipchain.consensus.catalogue import MODELS
from ipchain.plugins.plugin import Kind as PluginKind
from ipchain.plugins.plugin import installed
from ipchain.scenario.data.offices import known_codes, real_codes
from ipchain.scenario.describing.lexicon import reasons
from ipchain.scenario.files import indexed, shipped_cases, shipped_needs, shipped_scenarios
from ipchain.scenario.loader import examine
from ipchain.scenario.needs.reading import load_needs
from ipchain.scenario.reading.binding import OneOf
from ipchain.scenario.sections.consensus import MODEL_WORDS
from ipchain.scenario.sections.expectations import ANY_GUARANTEE, BUILT_IN, CHECK
from ipchain.scenario.sections.faults import FAULT
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.scenario.sections.top_level import TOP
from ipchain.sentences.visible_text import escape_controls

What = Literal[
    "offices", "models", "faults", "checks", "metrics", "reasons", "examples", "languages", "mappings", "pairs",
    "conflicts", "cases", "needs",
]  # fmt: skip
Row = tuple[str, str]
"""A word and its meaning."""

_AVAILABLE_LANGUAGES: Final = ("en",)
"""Languages in which messages and reports exist today."""

_UNAVAILABLE_NOTE: Final = "not available yet"


def show(
    what: Annotated[What | None, Parameter(help="What to list; without it, the available lists.")] = None,
    /,
    *,
    output: Output = PLAIN,
) -> Exit:
    """List offices, models, faults, checks, metrics, reasons, examples, cases, languages, or how offices fit together.

    `cases` are worked questions of law, each with its office and source; play one with `ipchain run NAME`.
    `needs` are examples for `ipchain advise NAME`.
    `mappings` are status codes with their common words, `conflicts` those that contradict one another, `pairs` what
    any two offices understand of each other and lose on the way.
    """
    if what is None:
        names = get_args(What)
        if output.json:
            print(msgspec.json.encode(names).decode())
        else:
            print("\n".join(f"ipchain list {name}" for name in names))
        return Exit.HELD

    if what in _DETAILED_LISTS:
        entries = list(_DETAILED_LISTS[what]())
    else:
        entries = [Line(name, meaning, {}) for name, meaning in _SIMPLE_LISTS[what]()]
    if output.json:
        objects = [{"name": entry.name, "meaning": entry.sentence, **entry.values} for entry in entries]
        print_json(msgspec.json.encode(objects))
        return Exit.HELD

    if what == "pairs":
        print(*remarkable_pairs(), sep="\n", end="\n\n")
    width = max((len(entry.name) for entry in entries), default=0)
    for entry in entries:
        print(escape_controls(f"{entry.name:<{width}}  {entry.sentence}"))
    return Exit.HELD


def _list_offices() -> Iterable[Row]:
    return ((code, name if code in known_codes() else f"{name} (law unknown)") for code, name in real_codes().items())


def _list_models() -> Iterable[Row]:
    for name, model in MODELS.items():
        size = "any number of offices" if model.smallest == 1 else f"{model.smallest} offices or more"
        yield name, f"{MODEL_WORDS.words[name]}; {size}; {model.paper}"
    yield from _list_plugins("protocol")


def _list_plugins(kind: PluginKind) -> Iterable[Row]:
    return ((name, f"installed plugin: {entry_point.value}") for name, entry_point in installed(kind).items())


def _list_faults() -> Iterable[Row]:
    for word in FAULT.words:
        yield word.key, _mark_if_unavailable(word.meaning, unavailable=word.unavailable)


def _list_checks() -> Iterable[Row]:
    for word in CHECK.words:
        yield word.key, _mark_if_unavailable(word.meaning, unavailable=word.unavailable)
    for name, meaning in ANY_GUARANTEE.items():
        kind = "built-in guarantee" if name in BUILT_IN else "guarantee"
        yield name, f"{kind}: {meaning}"
    yield from _list_plugins("check")


def _list_metrics() -> Iterable[Row]:
    for name, metric in ANY_METRIC.items():
        yield (
            name,
            _mark_if_unavailable(f"{metric.meaning} ({metric.unit}, {metric.stat})", unavailable=metric.unavailable),
        )
    yield from _list_plugins("metric")


def _list_reasons() -> Iterable[Row]:
    return ((code, " Or: ".join(meanings)) for code, meanings in reasons().items())


def _list_examples() -> Iterable[Row]:
    for name in indexed(name for name, _ in shipped_scenarios(with_large=True)):
        scenario, _ = examine(name.rpartition("/")[2], allow_large=True)
        yield name, scenario.title if scenario is not None else "does not load; see 'ipchain check'"


def _list_needs() -> Iterable[Row]:
    return ((name, load_needs(name).title) for name, _ in shipped_needs())


def _list_cases() -> Iterable[Line]:
    """Yield the worked cases. Each asks about the law of its first office, and its description ends with the source."""
    for name, _ in shipped_cases():
        scenario, _ = examine(name)
        if scenario is None:
            yield Line(name, "does not load; see 'ipchain check'", {})
            continue
        answer, _, source = " ".join(scenario.description.split()).partition("Source: ")
        office = scenario.offices[0].code
        values = {"question": scenario.title, "office": office, "answer": answer.strip(), "source": source}
        yield Line(name, f"{office}  {scenario.title}  [{source}]", values)


def _list_languages() -> Iterable[Row]:
    language = TOP.field("language")
    assert language is not None and isinstance(language.shape, OneOf), language  # noqa: PT018 - one statement
    for code, name in language.shape.words.items():
        yield code, _mark_if_unavailable(name, unavailable=code not in _AVAILABLE_LANGUAGES)


def _mark_if_unavailable(text: str, *, unavailable: bool) -> str:
    return f"{text} ({_UNAVAILABLE_NOTE})" if unavailable else text


_SIMPLE_LISTS: Final[Mapping[What, Callable[[], Iterable[Row]]]] = {
    "offices": _list_offices,
    "models": _list_models,
    "faults": _list_faults,
    "checks": _list_checks,
    "metrics": _list_metrics,
    "reasons": _list_reasons,
    "examples": _list_examples,
    "needs": _list_needs,
    "languages": _list_languages,
}

_DETAILED_LISTS: Final[Mapping[What, Callable[[], Iterable[Line]]]] = {
    "mappings": mappings,
    "pairs": pairs,
    "conflicts": conflicting,
    "cases": _list_cases,
}
"""Lists whose JSON form has further values."""
