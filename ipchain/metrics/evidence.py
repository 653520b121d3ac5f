"""Measures the time to evidence: from an office's first Byzantine act until another office holds proof against it.

Each office that deviated from the protocol gives one sample. Without a proof by the end of the run it is unfinished,
as it always is for behaviour that leaves no evidence, such as silence.
"""

from collections.abc import Mapping
from typing import Final

from ipchain.metrics.metric import Folds, Reading, RuleFactory, Sample, SampleFilter, StatisticRule
from ipchain.metrics.waits import Waits, read_waits
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event
from ipchain.trace.events import EvidenceHeld, Lied


class Detections:
    """Records when each office first deviated from the protocol, and when the first proof against it was held."""

    __slots__ = ("first_act_us", "first_proof_us")
    watches: Final[tuple[type[Event], ...]] = (EvidenceHeld, Lied)

    def __init__(self) -> None:
        self.first_act_us: dict[OfficeId, Micros] = {}
        self.first_proof_us: dict[OfficeId, Micros] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record a Byzantine act or a proof."""
        if type(event) is Lied:
            self.first_act_us.setdefault(event.office, now)
        elif type(event) is EvidenceHeld and event.against in self.first_act_us:
            self.first_proof_us.setdefault(event.against, now)


def build_evidence_time_rule(folds: Folds) -> StatisticRule:
    """Build the rule that computes a statistic over the Byzantine offices."""
    detections = folds.get_or_create(Detections)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        finished: list[Sample] = []
        unfinished: list[Sample] = []
        for office, since in detections.first_act_us.items():
            until = detections.first_proof_us.get(office, sample_filter.end)
            samples = finished if office in detections.first_proof_us else unfinished
            samples.append(Sample(since, until, sample_filter.clock.measure(since, until)))
        return read_waits(stat, Waits(finished, unfinished, []), SampleFilter(sample_filter.windows, sample_filter.end))

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"evidence_time": build_evidence_time_rule}
