"""Declares each metric once: what it means, its unit and statistics, and what callers need to know about it.

Not here: how it is counted (the `RULES` of a module in `ipchain.metrics`), and its sentences (the language files).
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.plugins.plugin import Plugin, catalogue
from ipchain.sentences.amounts import Unit
from ipchain.sentences.sentence import Section

DEFINITIONS: Final = Section("metrics")


class Metric(Struct, frozen=True):
    """A figure that a run yields."""

    name: str
    meaning: str
    """For the reference and the schema of scenario files."""
    unit: Unit
    stats: tuple[str, ...]
    """The statistics that tables show. The first is taken unless another is named."""
    counts: str = ""
    """What it counts, where that says more than `unit`."""
    needs: Literal["", "requests", "motions", "holdings", "costs", "clients", "witness"] = ""
    """What a scenario must have for it to get a sample."""
    by_verb: bool = False
    """`of` can narrow it."""
    by_office: bool = False
    """`at_office` can narrow it."""
    by_kind: bool = False
    """Its detail has each kind of message."""
    is_one_figure: bool = False
    """A run has one figure of it, and no statistic but the first."""
    more_is_better: bool = False
    """Decides which of several ledgers is the worst."""
    unavailable: bool = False
    source: str = "docs/results.md"
    is_whole_run: bool = False
    """It has no time window, and no statistic but those of `stats`."""
    without_sample: str = "no-sample"
    """The sentence `limit.<key>` that says why a run has no value."""
    is_plugin: bool = False

    @property
    def stat(self) -> str:
        """Its own statistic."""
        return self.stats[0]

    @property
    def stored_unit(self) -> str:
        """The unit as measurements and tables name it."""
        return self.counts or {"time": "us", "per second": "1/s"}.get(self.unit, self.unit)

    @property
    def definition(self) -> str:
        """Exactly what is counted, in English. That of a plugin is its docstring."""
        own_words = f"{self.meaning}."
        return own_words if self.is_plugin else str(DEFINITIONS.get(self.name, own_words))


def _of_plugin(plugin: Plugin) -> Metric:
    described, stats = plugin.description, ("mean", "median", "p90", "p95", "p99", "min", "max", "total")
    meaning = described.meaning or plugin.name
    return Metric(plugin.name, meaning, described.unit, stats, source=plugin.reference, is_plugin=True)


def _table(*metrics: Metric) -> Mapping[str, Metric]:
    return catalogue("metric", {metric.name: metric for metric in metrics}, _of_plugin)


_OF_REQUESTS: Final = ("p95", "median", "p90", "p99", "mean", "min", "max")
_OF_BLOCKS: Final = ("median", "p90", "p95", "p99", "mean", "min", "max")
_OF_OFFICES: Final = ("max", "mean", "min", "total")
_OF_PAIRS: Final = ("min", "mean", "max")
_COSTS: Final = "docs/costs.md"
_LINKS: Final = "docs/several-ledgers.md"
_REGISTRY: Final = "docs/common-identity.md"

_INTEROPERABILITY: Final = (
    Metric(
        "round_trip_loss", "share of the fields of records that may be lost on the way to another office and back",
        "share", ("mean",), by_office=True, without_sample="no-record",
    ),
    Metric(
        "certain_round_trip_loss", "the part of 'round_trip_loss' that is certain", "share", ("mean",), by_office=True,
        without_sample="no-record",
    ),
    *(
        Metric(
            f"{layer}_pass_rate", f"share of the exchanges reaching the {layer} layer that pass it", "share", ("mean",),
            by_office=True, more_is_better=True, without_sample="layer-not-reached",
        )
        for layer in ("technical", "semantic", "organisational", "legal")
    ),
    Metric(
        "strict_score", "the product of the four pass rates", "share", ("mean",), by_office=True, more_is_better=True,
        without_sample="no-score",
    ),
    Metric(
        "weakest_link", "the lowest of the four pass rates", "share", ("mean",), by_office=True, more_is_better=True,
        without_sample="no-score",
    ),
    Metric(
        "divergence", "share of rights whose status differs between two offices for over 10 s", "share", ("mean",),
        without_sample="no-copies",
    ),
    Metric(
        "staleness", "age of an office's newest entry from another office", "time", ("p95",), by_office=True,
        without_sample="no-foreign-entry",
    ),
    Metric(
        "deadlines_met", "share of the claims due within a legal deadline that also count as in time", "share",
        ("mean",), more_is_better=True, without_sample="no-claim",
    ),
    Metric(
        "mapping_coverage", "share of an office's status codes with a common word at both offices of a pair", "share",
        _OF_PAIRS, more_is_better=True, without_sample="no-pair",
    ),
    Metric(
        "sourced_mapping_coverage", "'mapping_coverage' by published sources alone", "share", _OF_PAIRS,
        more_is_better=True, without_sample="no-pair",
    ),
    Metric(
        "status_agreement", "Cohen's kappa of the status words of a pair of offices, from -1 to 1", "kappa", _OF_PAIRS,
        more_is_better=True, without_sample="no-kappa",
    ),
    Metric(
        "sourced_status_agreement", "'status_agreement' by published sources alone", "kappa", _OF_PAIRS,
        more_is_better=True, without_sample="no-kappa",
    ),
    Metric(
        "status_contradictions", "meanings whose status labels map to different common words", "count", ("total",),
        counts="contradictions", without_sample="no-labels",
    ),
)  # fmt: skip

_IN_A_RUN: Final = (
    Metric("office_storage", "what an office adds to its store", "bytes", _OF_OFFICES, by_office=True, source=_COSTS),
    Metric("office_traffic", "what an office sends and receives", "bytes", _OF_OFFICES, by_office=True, source=_COSTS),
    Metric(
        "office_processor_time", "how long an office's processor works; needs 'costs'", "time", _OF_OFFICES,
        needs="costs", by_office=True, source=_COSTS,
    ),
)  # fmt: skip

PER_YEAR: Final[Mapping[str, str]] = MappingProxyType(
    {one.name: f"{one.name.removeprefix('office_')}_per_year" for one in _IN_A_RUN}
)
"""The metrics of what an office pays, each with that of its yearly amount. Each office is one sample."""

PAID: Final = (*PER_YEAR, *PER_YEAR.values())

WITH_FRAMES: Final[Mapping[str, str]] = MappingProxyType(
    {"bytes_per_final": "wire_bytes_per_final", "bytes_per_decision": "wire_bytes_per_decision"}
)
"""The metrics of payloads, each with that of the bytes that travel."""

METRICS: Final = _table(
    Metric(
        "time_to_final", "from the moment a request was due until its office holds it as final", "time", _OF_REQUESTS,
        needs="requests", by_verb=True, by_office=True,
    ),
    Metric(
        "time_to_everywhere", "from the moment a request was due until every office holds it", "time", _OF_REQUESTS,
        needs="requests", by_verb=True, by_office=True,
    ),
    Metric(
        "time_to_reply",
        "from the moment a request of the load was due until its client has the reply; needs 'clients'", "time",
        _OF_REQUESTS, needs="clients", by_verb=True, by_office=True,
    ),
    Metric(
        "throughput", "entries that become final per second", "per second", ("mean", "min", "max"), counts="entries/s",
        by_office=True, more_is_better=True,
    ),
    Metric(
        "availability", "share of requests decided within 10 s", "share", ("mean",), needs="requests", by_verb=True,
        by_office=True, is_one_figure=True, more_is_better=True,
    ),
    Metric("office_lag", "entries behind the most advanced office", "entries", ("max", "mean"), by_office=True),
    Metric(
        "final_entries", "entries that an office makes final", "entries", ("total",), by_office=True,
        is_one_figure=True, more_is_better=True,
    ),
    Metric(
        "messages_per_final", "messages sent for each final entry", "count", ("mean",), counts="messages",
        is_one_figure=True,
    ),
    Metric("bytes_per_final", "bytes sent for each final entry", "bytes", ("mean",), is_one_figure=True),
    Metric("proposal_to_first_commit", "from a proposal until the first office commits it", "time", _OF_BLOCKS),
    Metric("proposal_to_last_commit", "from a proposal until the last office commits it", "time", _OF_BLOCKS),
    Metric(
        "messages_per_decision", "messages sent for each block with entries", "count", ("mean",), counts="messages",
        by_kind=True, is_one_figure=True,
    ),
    Metric(
        "bytes_per_decision", "bytes sent for each block with entries", "bytes", ("mean",), by_kind=True,
        is_one_figure=True,
    ),
    Metric(
        "busy_share", "share of the time in which an office's processor works; needs 'costs'", "share",
        ("max", "mean", "min"), needs="costs", by_office=True,
    ),
    Metric(
        "leader_changes", "how often the leader or primary changes", "count", ("total",), counts="changes",
        is_one_figure=True,
    ),
    Metric("time_without_leader", "how long no office leads", "time", ("total", "max")),
    Metric("recovery_time", "from the end of a fault until work goes on", "time", ("max", "mean")),
    Metric(
        "decision_time", "from a proposal to its decision", "time", ("median", "p95", "p90", "mean", "min", "max"),
        needs="motions",
    ),
    Metric(
        "participation", "share of the entitled votes that were cast", "share", ("mean", "min", "max"), needs="motions",
        more_is_better=True,
    ),
    Metric(
        "deadlock_rate", "share of proposals that lapsed without a result", "share", ("mean",), needs="motions",
        is_one_figure=True,
    ),
    Metric(
        "losing_share", "share of an office's yes and no ballots that lost", "share", ("max", "mean", "min"),
        needs="motions", by_office=True,
    ),
    Metric(
        "refused_share", "share of requests that were refused", "share", ("mean",), needs="requests", by_verb=True,
        by_office=True, is_one_figure=True,
    ),
    Metric(
        "catch_up_time", "from the start of an office's import until it holds all of it", "time", ("max", "mean"),
        needs="holdings", by_office=True,
    ),
    Metric(
        "refused_records", "share of the records of the holdings that were not entered", "share", ("mean",),
        needs="holdings", by_office=True,
    ),
    Metric("evidence_time", "from a lie until it is on record", "time", ("median",), unavailable=True),
    Metric(
        "wire_bytes_per_final", "bytes sent for each final entry, with frames", "bytes", ("mean",), is_one_figure=True,
    ),
    Metric(
        "wire_bytes_per_decision", "bytes sent for each block with entries, with frames", "bytes", ("mean",),
        by_kind=True, is_one_figure=True,
    ),
    *_IN_A_RUN,
    *(
        replace(one, name=PER_YEAR[one.name], meaning=f"'{one.name}' in a year at the same pace")
        for one in _IN_A_RUN
    ),
    Metric(
        "lapsed_by_delay", "rights that ended although their renewal or fee was handed in in time", "count", ("total",),
        counts="rights", needs="requests", by_office=True, is_one_figure=True,
    ),
    Metric(
        "charged_after_end", "instalments of royalties that were charged or paid for the time after the right", "count",
        ("total",), counts="instalments", needs="requests", by_office=True, is_one_figure=True,
    ),
    Metric(
        "time_to_witnessed", "from final until the witness's fingerprint covers an entry; needs 'witness'", "time",
        ("max", "median", "p95", "mean", "min"), needs="witness", source="docs/dishonest-offices.md",
    ),
    Metric(
        "motions_adopted", "share of adopted motions among those that ended", "share", ("mean",), needs="motions",
        is_one_figure=True, more_is_better=True, source="docs/governance.md", without_sample="no-motion",
    ),
    *(
        replace(metric, is_whole_run=True, is_one_figure=len(metric.stats) == 1, source="docs/interoperability.md")
        for metric in _INTEROPERABILITY
    ),
)  # fmt: skip
"""The metrics of one ledger, in the order of tables. A new one goes last."""

REGISTRY_METRICS: Final = _table(
    Metric(
        "revocation_time", "from a revocation on the registry until the key counts nowhere", "time",
        ("max", "median", "mean", "min"), source=_REGISTRY,
    ),
    Metric(
        "holder_precision", "share of the joined pairs of spellings that are one holder", "share", ("mean",),
        source=_REGISTRY,
    ),
    Metric(
        "holder_recall", "share of the pairs of spellings of one holder that are joined", "share", ("mean",),
        source=_REGISTRY,
    ),
)  # fmt: skip
"""The metrics of a registry of identities."""

LINK_METRICS: Final = _table(
    Metric(
        "recognised", "share of the answered packets that took effect", "share", ("mean",), by_office=True,
        source=_LINKS,
    ),
    Metric(
        "crossing_time", "from sending a packet until its answer is back", "time",
        ("median", "p95", "mean", "min", "max"), by_office=True, source=_LINKS,
    ),
    Metric(
        "transit_time", "how long a title is on its way between ledgers", "time",
        ("max", "median", "p95", "mean", "min"), by_office=True, source=_LINKS,
    ),
    Metric(
        "legal_gap", "licences on record for an office that refused them", "count", ("total",), counts="licences",
        by_office=True, source=_LINKS,
    ),
    Metric(
        "followed", "share of the answered decisions that were followed", "share", ("mean",), by_office=True,
        source="docs/following.md",
    ),
    *REGISTRY_METRICS.values(),
    Metric(
        "crossed", "entries that one ledger would have judged otherwise", "count", ("total",), counts="entries",
        by_office=True, source=_LINKS,
    ),
    Metric(
        "news_time", "from a change of a shared right until its last copy", "time",
        ("max", "median", "p95", "mean", "min"), source=_LINKS,
    ),
)  # fmt: skip
"""The metrics that need several ledgers. `at_office` narrows them to the receiving office."""

ANY_METRIC: Final = _table(*METRICS.values(), *LINK_METRICS.values())

OPEN_TO_PLUGINS: Final = frozenset({"motions_adopted", *(metric.name for metric in _INTEROPERABILITY)})
"""Built-in metrics that are newer than plugins. A plugin may have had such a name before, so it hides the metric."""

STATS: Final[Mapping[str, str]] = MappingProxyType(
    {
        "mean": "the average",
        "median": "half are below",
        "p50": "half are below",
        "p90": "nine of ten are below",
        "p95": "95 of 100 are below",
        "p99": "99 of 100 are below",
        "min": "the smallest",
        "max": "the largest",
        "total": "all together",
    }
)
