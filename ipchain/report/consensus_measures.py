"""The main measures of one ledger's consensus, as values. The terminal, the tiles and the summary's lines word them."""

from collections.abc import Iterable, Mapping
from fractions import Fraction
from operator import itemgetter

from msgspec import Struct

from ipchain.analysis.metrics.metric import Measurement, has_too_few_samples
from ipchain.analysis.metrics.ordinary_latency import LONG_WAIT_US
from ipchain.foundation.names import Micros
from ipchain.report.metric_summary import Measured

MetricsByName = Mapping[str, Measurement | Measured]


class Duration(Struct, frozen=True):
    """A measured time. It is a lower bound if a wait was still open when the run ended."""

    time_us: Micros
    is_lower_bound: bool = False


class Downtime(Struct, frozen=True, kw_only=True):
    """The downtime of a ledger. `worst_office` is set if one was down much longer, or while the ledger was not."""

    total: Duration
    longest: Duration
    period_count: int
    is_unfinished: bool
    worst_office: str
    worst_office_us: Micros

    @property
    def is_unknown(self) -> bool:
        """Whether no downtime was seen only because no request was served, or none was made, during a fault."""
        return self.total.is_lower_bound and not self.total.time_us


class LoadRates(Struct, frozen=True):
    """The committed and the offered requests of a load, per second."""

    committed: float
    offered: float


class ConsensusMeasures(Struct, frozen=True, kw_only=True):
    """What was not measured is None or empty. `latency` is by statistic, without a p95 that is only the maximum."""

    latency: Mapping[str, Duration]
    downtime: Downtime | None
    leader_changes: int | None
    load: LoadRates | None


def index_metrics(metrics: Iterable[Measurement | Measured]) -> MetricsByName:
    """Index the built-in metrics that have a value. A plugin, whose source is like `a.py:f`, may have replaced one."""
    return {metric.name: metric for metric in metrics if metric.stats and ":" not in metric.source}


def measure_consensus(metrics: MetricsByName, offices: Iterable[str]) -> ConsensusMeasures:
    """Select the measures from the metrics of a ledger."""
    latency = {}
    if metric := metrics.get("time_to_final"):
        stats = (stat for stat in ("median", "p95", "max") if not has_too_few_samples(stat, metric.samples))
        latency = {stat: read_duration(metric, stat) for stat in stats}

    load = None
    if "committed_load" in metrics and "offered_load" in metrics:
        load = LoadRates(float(metrics["committed_load"].stats["mean"]), float(metrics["offered_load"].stats["mean"]))

    return ConsensusMeasures(
        latency=latency,
        downtime=_measure_downtime(metrics["downtime"], offices) if "downtime" in metrics else None,
        leader_changes=int(metrics["leader_changes"].stats["total"]) if "leader_changes" in metrics else None,
        load=load,
    )


def read_duration(metric: Measurement | Measured, stat: str) -> Duration:
    """Read one statistic of a metric of time."""
    return Duration(int(metric.stats.get(stat, 0)), stat in metric.lower_bounds)


def _measure_downtime(metric: Measurement | Measured, offices: Iterable[str]) -> Downtime:
    total = read_duration(metric, "total")
    office, office_us = find_worst_office(metric.detail, offices)
    is_office_notable = office_us - total.time_us >= LONG_WAIT_US if total.time_us else office_us > 0
    return Downtime(
        total=total,
        longest=read_duration(metric, "max"),
        period_count=metric.samples,
        is_unfinished=bool(metric.unfinished),
        worst_office=office if is_office_notable else "",
        worst_office_us=office_us,
    )


def find_worst_office(detail: Mapping[str, Fraction | float], offices: Iterable[str]) -> tuple[str, Micros]:
    """Find the office with the most downtime in the metric's details, and that time."""
    totals_us = {office: int(detail.get(office, 0)) for office in sorted(offices)}
    return max(totals_us.items(), key=itemgetter(1))
