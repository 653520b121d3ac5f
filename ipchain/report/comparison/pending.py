"""Shows the requests that were pending at the end of the runs beside the latencies that they distort."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from ipchain.experiment.comparisons.pending_requests import format_pending_key
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.comparison.variants import VariantNamer
from ipchain.report.comparison.wording import format_localized_amount
from ipchain.report.document.blocks import GridCell
from ipchain.report.page.words import Localizer


def add_pending_counts(
    fields: Mapping[str, GridCell], summary: ComparisonSummary, words: Localizer, metric: str, except_hit_by: str = ""
) -> dict[str, GridCell]:
    """Append each cell's mean number of pending requests to its field in the column of a metric, if it had any."""
    key = format_pending_key(metric, except_hit_by)
    annotated_fields = dict(fields)
    for cell in summary.cells:
        if mean_count := cell.pending_requests.get(key):
            field = fields[cell.name]
            text = words.say("compared.with-pending", value=field.text, count=_format_mean_count(mean_count, words))
            annotated_fields[cell.name] = replace(field, text=text)
    return annotated_fields


def describe_pending_requests(summary: ComparisonSummary, words: Localizer) -> str:
    """Warn that pending requests make a compared or asked latency too low. Empty if no run had any."""
    keys = set(_list_metric_keys(summary))
    max_counts = {
        cell.name: max((count for key, count in cell.pending_requests.items() if key in keys), default=0)
        for cell in summary.cells
    }
    affected_cells = [name for name, count in max_counts.items() if count]
    if not affected_cells:
        return ""
    where = VariantNamer(summary, words).describe_cells(affected_cells)
    return words.say("compared.pending", where=where, count=_format_mean_count(max(max_counts.values()), words))


def _list_metric_keys(summary: ComparisonSummary) -> Iterator[str]:
    for metric in summary.figures:
        yield format_pending_key(metric.metric, metric.except_hit_by)
    for question in summary.questions:
        # The counts cover all requests, so they say nothing about a latency with another filter.
        if question.kind == "metric" and question.slots.keys() <= {"name", "stat", "except_hit_by"}:
            yield format_pending_key(question.slots["name"], question.slots.get("except_hit_by", ""))


def _format_mean_count(mean_count: float, words: Localizer) -> str:
    return format_localized_amount(mean_count, "count", words, digits=2)
