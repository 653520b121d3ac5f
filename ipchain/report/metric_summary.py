"""The entry of one metric in `summary.json`."""

from typing import Annotated

from msgspec import Meta, Struct


class Measured(Struct, frozen=True, kw_only=True):
    """One metric of the run. `stats` are figures in `unit`, the metric's own first; none when there was no sample."""

    name: str
    unit: Annotated[str, Meta(description="us are microseconds, share is a share of 1")]
    definition: str
    source: str
    samples: int
    stats: dict[str, int | float]
    detail: Annotated[dict[str, int | float], Meta(description="the first statistic by office, and around faults")]
