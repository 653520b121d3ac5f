"""The entries of `ipchain list` for the names that scenario files can use, each with its meaning."""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

from ipchain.cli.authoring.interop_lists import (
    list_office_pairs,
    list_status_conflicts,
    list_status_mappings,
)
from ipchain.cli.authoring.list_entry import ListEntry
from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.plugins.plugin import Kind as PluginKind
from ipchain.foundation.plugins.plugin import list_entry_points
from ipchain.scenario.data.offices import list_offices_with_file, list_real_offices
from ipchain.scenario.describing.lexicon import collect_reason_texts, list_distinct_labels
from ipchain.scenario.reading.binding import OneOf
from ipchain.scenario.sections.consensus import MODEL_KEYWORDS
from ipchain.scenario.sections.expectations import EXPECTATION
from ipchain.scenario.sections.faults import FAULT
from ipchain.scenario.sections.guarantee_words import BUILT_IN_GUARANTEES, GUARANTEE_DESCRIPTIONS
from ipchain.scenario.sections.metric_words import ALL_METRICS, Metric
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.sentences.catalogue import LANGUAGES

Row = tuple[str, str]
"""A word's id and its meaning."""


def list_words(list_name: str) -> list[ListEntry]:
    """Build the entries of the list with this name."""
    if list_name in _DETAILED_LISTS:
        return list(_DETAILED_LISTS[list_name]())
    return [ListEntry(word_id, meaning, {}) for word_id, meaning in _SIMPLE_LISTS[list_name]()]


def _list_offices() -> Iterable[Row]:
    return (
        (code, name if code in list_offices_with_file() else f"{name} (law unknown)")
        for code, name in list_real_offices().items()
    )


def _list_protocols() -> Iterable[Row]:
    for name, model in MODELS.items():
        size = "any number of offices" if model.smallest == 1 else f"{model.smallest} offices or more"
        yield name, f"{MODEL_KEYWORDS.keywords[name]}; {size}; {model.paper}"
    yield from _list_plugins("protocol")


def _list_plugins(kind: PluginKind) -> Iterable[Row]:
    return ((name, f"installed plugin: {entry_point.value}") for name, entry_point in list_entry_points(kind).items())


def _list_faults() -> Iterable[Row]:
    for word in FAULT.keywords:
        yield word.name, word.meaning


def _list_checks() -> Iterable[Row]:
    for word in EXPECTATION.keywords:
        yield word.name, word.meaning
    for name, meaning in GUARANTEE_DESCRIPTIONS.items():
        kind = "built-in invariant" if name in BUILT_IN_GUARANTEES else "invariant"
        yield name, f"{kind}: {meaning}"
    yield from _list_plugins("check")


def _list_metrics() -> Iterable[Row]:
    for name, metric in ALL_METRICS.items():
        description = f"{metric.meaning} ({metric.unit}, {metric.default_stat})"
        if display_names := _select_display_names(metric):
            description = f"{' / '.join(display_names)}: {description}"
        yield name, description
    yield from _list_plugins("metric")


def _select_display_names(metric: Metric) -> list[str]:
    """Select the metric's labels in the output, without those that its name, its meaning or a longer label contains."""
    names = list_distinct_labels(metric)
    return [
        name
        for name in names
        if name not in metric.meaning and not any(name in other for other in names if other != name)
    ]


def _list_reasons() -> Iterable[Row]:
    return ((code, " Or: ".join(meanings)) for code, meanings in collect_reason_texts().items())


def _list_languages() -> Iterable[Row]:
    language = TOP_LEVEL_KEYS.find_key("language")
    assert language is not None and isinstance(language.shape, OneOf), language  # noqa: PT018 - one statement
    for code, name in language.shape.keywords.items():
        yield code, name if code in LANGUAGES else f"{name} (reports are written in English)"


_SIMPLE_LISTS: Final[Mapping[str, Callable[[], Iterable[Row]]]] = {
    "offices": _list_offices,
    "protocols": _list_protocols,
    "faults": _list_faults,
    "checks": _list_checks,
    "metrics": _list_metrics,
    "reasons": _list_reasons,
    "languages": _list_languages,
}

_DETAILED_LISTS: Final[Mapping[str, Callable[[], Iterable[ListEntry]]]] = {
    "mappings": list_status_mappings,
    "pairs": list_office_pairs,
    "conflicts": list_status_conflicts,
}
"""Lists whose JSON form has further values."""
