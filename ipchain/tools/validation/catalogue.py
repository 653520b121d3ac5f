"""Lists the published measurements that ipchain reproduces, ordered by number. Each has its own module."""

from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Final

from ipchain.tools.validation.authenticators import AUTHENTICATORS
from ipchain.tools.validation.message_counts import MESSAGE_COUNTS
from ipchain.tools.validation.message_delays import MESSAGE_DELAYS
from ipchain.tools.validation.micro_benchmark import MICRO_BENCHMARK
from ipchain.tools.validation.narrow_uplink import NARROW_UPLINK
from ipchain.tools.validation.partial_lines import PARTIAL_CONNECTIVITY
from ipchain.tools.validation.raft_disk import RAFT_DISK
from ipchain.tools.validation.raft_lan import RAFT_LAN
from ipchain.tools.validation.raft_wan import RAFT_WAN
from ipchain.tools.validation.random_lines import RANDOM_DELAYS
from ipchain.tools.validation.resilience import RESILIENCE
from ipchain.tools.validation.rows import Extent, Progress, PublishedMeasurement, ValidationResult, ValidationRow
from ipchain.tools.validation.saturation import SATURATION
from ipchain.tools.validation.small_lies import MESSAGE_MUTATIONS
from ipchain.tools.validation.split_votes import SPLIT_VOTES
from ipchain.tools.validation.twins import TWINS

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
