"""`ipchain list`: the closed vocabularies of scenario files, each word with its meaning."""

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

_SPOKEN: Final = ("en",)
"""Languages in which messages and reports exist today."""

_LATER: Final = "not available yet"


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
        print(msgspec.json.encode(names).decode() if output.json else "\n".join(f"ipchain list {one}" for one in names))
        return Exit.HELD
    detailed = _DETAILED.get(what)
    lines = tuple(detailed()) if detailed is not None else ()
    rows = tuple((line.name, line.sentence) for line in lines) if detailed is not None else tuple(_LISTS[what]())
    if output.json and detailed is not None:
        print_json(
            msgspec.json.encode([{"name": line.name, "meaning": line.sentence, **line.values} for line in lines])
        )
        return Exit.HELD
    if output.json:
        print_json(msgspec.json.encode([{"name": name, "meaning": meaning} for name, meaning in rows]))
        return Exit.HELD
    if what == "pairs":
        print(*remarkable_pairs(), sep="\n", end="\n\n")
    width = max((len(name) for name, _ in rows), default=0)
    for name, meaning in rows:
        print(escape_controls(f"{name:<{width}}  {meaning}"))
    return Exit.HELD


def _offices() -> Iterable[Row]:
    return ((code, name if code in known_codes() else f"{name} (law unknown)") for code, name in real_codes().items())


def _models() -> Iterable[Row]:
    for name, model in MODELS.items():
        fewest = "any number of offices" if model.smallest == 1 else f"{model.smallest} offices or more"
        yield name, f"{MODEL_WORDS.words[name]}; {fewest}; {model.paper}"
    yield from _installed("protocol")


def _installed(kind: PluginKind) -> Iterable[Row]:
    return ((name, f"installed plugin: {point.value}") for name, point in installed(kind).items())


def _faults() -> Iterable[Row]:
    for word in FAULT.words:
        yield word.key, _meaning(word.meaning, unavailable=word.unavailable)


def _checks() -> Iterable[Row]:
    for word in CHECK.words:
        yield word.key, _meaning(word.meaning, unavailable=word.unavailable)
    for name, meaning in ANY_GUARANTEE.items():
        kind = "built-in guarantee" if name in BUILT_IN else "guarantee"
        yield name, f"{kind}: {meaning}"
    yield from _installed("check")


def _metrics() -> Iterable[Row]:
    for name, metric in ANY_METRIC.items():
        yield name, _meaning(f"{metric.meaning} ({metric.unit}, {metric.stat})", unavailable=metric.unavailable)
    yield from _installed("metric")


def _reasons() -> Iterable[Row]:
    return ((code, " Or: ".join(said)) for code, said in reasons().items())


def _examples() -> Iterable[Row]:
    for name in indexed(name for name, _ in shipped_scenarios(with_large=True)):
        scenario, _ = examine(name.rpartition("/")[2], allow_large=True)
        yield name, scenario.title if scenario is not None else "does not load; see 'ipchain check'"


def _needs() -> Iterable[Row]:
    return ((name, load_needs(name).title) for name, _ in shipped_needs())


def _cases() -> Iterable[Line]:
    """A case asks about the law of its first office, and its description ends with the source."""
    for name, _ in shipped_cases():
        scenario, _ = examine(name)
        if scenario is None:
            yield Line(name, "does not load; see 'ipchain check'", {})
            continue
        answer, _, source = " ".join(scenario.description.split()).partition("Source: ")
        office = scenario.offices[0].code
        values = {"question": scenario.title, "office": office, "answer": answer.strip(), "source": source}
        yield Line(name, f"{office}  {scenario.title}  [{source}]", values)


def _languages() -> Iterable[Row]:
    language = TOP.field("language")
    assert language is not None and isinstance(language.shape, OneOf), language  # noqa: PT018 - one statement
    for code, name in language.shape.words.items():
        yield code, _meaning(name, unavailable=code not in _SPOKEN)


def _meaning(text: str, *, unavailable: bool) -> str:
    return f"{text} ({_LATER})" if unavailable else text


_LISTS: Final[Mapping[What, Callable[[], Iterable[Row]]]] = {
    "offices": _offices,
    "models": _models,
    "faults": _faults,
    "checks": _checks,
    "metrics": _metrics,
    "reasons": _reasons,
    "examples": _examples,
    "needs": _needs,
    "languages": _languages,
}

_DETAILED: Final[Mapping[What, Callable[[], Iterable[Line]]]] = {
    "mappings": mappings,
    "pairs": pairs,
    "conflicts": conflicting,
    "cases": _cases,
}
"""Lists whose JSON form has further values."""
