"""Lists the published measurements that ipchain reproduces, ordered by number. Each has its own module."""

from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Final

from ipchain.experiment.validation.authenticators import AUTHENTICATORS
from ipchain.experiment.validation.message_counts import MESSAGE_COUNTS
from ipchain.experiment.validation.message_delays import MESSAGE_DELAYS
from ipchain.experiment.validation.micro_benchmark import MICRO_BENCHMARK
from ipchain.experiment.validation.narrow_uplink import NARROW_UPLINK
from ipchain.experiment.validation.partial_lines import PARTIAL_CONNECTIVITY
from ipchain.experiment.validation.raft_disk import RAFT_DISK
from ipchain.experiment.validation.raft_lan import RAFT_LAN
from ipchain.experiment.validation.raft_wan import RAFT_WAN
from ipchain.experiment.validation.random_lines import RANDOM_DELAYS
from ipchain.experiment.validation.resilience import RESILIENCE
from ipchain.experiment.validation.rows import Extent, Progress, PublishedMeasurement, ValidationResult, ValidationRow
from ipchain.experiment.validation.saturation import SATURATION
from ipchain.experiment.validation.small_lies import MESSAGE_MUTATIONS
from ipchain.experiment.validation.split_votes import SPLIT_VOTES
from ipchain.experiment.validation.twins import TWINS

MEASUREMENTS: Final[Mapping[str, PublishedMeasurement]] = MappingProxyType(
    {
        measurement.name: measurement
        for measurement in (
            RAFT_LAN,
            RAFT_WAN,
            SPLIT_VOTES,
            MESSAGE_COUNTS,
            MESSAGE_DELAYS,
            RANDOM_DELAYS,
            AUTHENTICATORS,
            SATURATION,
            NARROW_UPLINK,
            RAFT_DISK,
            TWINS,
            RESILIENCE,
            MESSAGE_MUTATIONS,
            PARTIAL_CONNECTIVITY,
            MICRO_BENCHMARK,
        )
    }
)


def rerun(
    measurement: PublishedMeasurement,
    extent: Extent,
    on_progress: Callable[[ValidationRow | Progress], None] = lambda _update: None,
) -> ValidationResult:
    """Reproduce a measurement with fixed seeds, which may take minutes. `on_progress` receives rows and progress."""
    rows: list[ValidationRow] = []
    for update in measurement.rerun(extent):
        if isinstance(update, ValidationRow):
            rows.append(update)
        on_progress(update)
    return ValidationResult(measurement, tuple(rows))
