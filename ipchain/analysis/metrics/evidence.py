"""Measures the time to evidence: from an office's first Byzantine act until an honest office holds proof against it.

Each office that deviated from the protocol gives one sample. Without a proof by the end of the run it is unfinished,
as it always is for behaviour that leaves no evidence, such as silence.
"""

from collections.abc import Mapping
from typing import Final

from ipchain.analysis.metrics.metric import Folds, Reading, RuleFactory, Sample, SampleFilter, StatisticRule
from ipchain.analysis.metrics.waits import Waits, read_waits
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Event
from ipchain.foundation.trace.events import EvidenceHeld, Lied
from ipchain.scenario.completing.guarantees import find_byzantine_offices


class Detections:
    """Records when each office first deviated from the protocol, and when each office first held proof against it."""

    __slots__ = ("first_act_us", "proofs_by_accused")
    watches: Final[tuple[type[Event], ...]] = (EvidenceHeld, Lied)

    def __init__(self) -> None:
        self.first_act_us: dict[OfficeId, Micros] = {}
        self.proofs_by_accused: dict[OfficeId, dict[OfficeId, Micros]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record a Byzantine act or a proof."""
        if type(event) is Lied:
            self.first_act_us.setdefault(event.office, now)
        elif type(event) is EvidenceHeld and event.against in self.first_act_us:
            self.proofs_by_accused.setdefault(event.against, {}).setdefault(event.office, now)


def build_evidence_time_rule(folds: Folds) -> StatisticRule:
    """Build the rule that computes a statistic over the Byzantine offices."""
    detections = folds.get_or_create(Detections)
    byzantine = frozenset() if folds.scenario is None else find_byzantine_offices(folds.scenario)

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        finished: list[Sample] = []
        unfinished: list[Sample] = []
        for office, since in detections.first_act_us.items():
            proofs = detections.proofs_by_accused.get(office, {})
            proof_times_us = [at_us for holder, at_us in proofs.items() if holder not in byzantine]
            until = min(proof_times_us, default=sample_filter.end)
            samples = finished if proof_times_us else unfinished
            samples.append(Sample(since, until, sample_filter.clock.measure(since, until)))
        return read_waits(stat, Waits(finished, unfinished, []), SampleFilter(sample_filter.windows, sample_filter.end))

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {"evidence_time": build_evidence_time_rule}
