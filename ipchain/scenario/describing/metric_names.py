"""Lead from the name that the output gives a metric, such as "commit latency", to its key, and back."""

from collections.abc import Iterator, Mapping

from ipchain.scenario.sections.metric_words import ALL_METRICS, Metric
from ipchain.sentences.catalogue import LANGUAGES


def index_metric_names() -> Mapping[str, list[Metric]]:
    """Map each display name, in any language and in lower case, to the metrics that have it."""
    metrics_by_name: dict[str, list[Metric]] = {}
    for metric in ALL_METRICS.values():
        names = (name for language in LANGUAGES for name in metric.list_display_names(language))
        for name in dict.fromkeys(map(_normalise, names)):
            metrics_by_name.setdefault(name, []).append(metric)
    return metrics_by_name


def find_metrics_by_name(name: str) -> list[Metric]:
    """Find the metrics that the output calls by this name."""
    return index_metric_names().get(_normalise(name), [])


def describe_metric_names(key: str) -> Iterator[str]:
    """Yield a sentence on what the output calls this metric, unless that is just its key."""
    metric = ALL_METRICS.get(key)
    names = metric.list_display_names() if metric else ()
    if names and names != (key,):
        quoted_names = " or ".join(f'"{name}"' for name in names)
        yield f"The output calls it {quoted_names}."


def _normalise(name: str) -> str:
    return " ".join(name.casefold().split())
