"""The parts of `summary.json` for a run with several ledgers: each ledger, and the metrics of the links between them.

A link carries "packets": acts such as a licence, which one ledger sends and the other may recognise. A packet must
pass four layers of interoperability: technical, semantic, organisational and legal.
"""

from typing import Annotated

from msgspec import Meta, Struct

from ipchain.analysis.metrics.packets import JOURNEY_STAGES, LinkDirection, list_directions
from ipchain.analysis.metrics.request_counts import RequestCounts
from ipchain.interop.layers import compute_interoperability_score
from ipchain.report.metric_summary import Measured
from ipchain.simulator.facts.run_facts import RunFacts


class LedgerRun(Struct, frozen=True, kw_only=True):
    """One of several ledgers. Its own summary, page and events lie in `ledgers/NAME/`."""

    name: str
    offices: tuple[str, ...]
    protocol: str
    governance: str
    verdict: Annotated[str, Meta(description="over the checks that this ledger judges alone")]
    trace_sha256: str
    metrics: Annotated[tuple[Measured, ...], Meta(description="as in its own summary")] = ()
    requests: RequestCounts | None = None


class LayerPassed(Struct, frozen=True, kw_only=True):
    """How many packets reached a layer of interoperability, and how many passed it."""

    layer: str
    reached: int
    passed: int


class LinkMeasured(Struct, frozen=True, kw_only=True):
    """One direction of a link. A figure without a sample is null."""

    link: str
    sender: str
    receiver: str
    sent: int
    answered: Annotated[int, Meta(description="packets that the receiver judged")]
    recognised: Annotated[int, Meta(description="packets that took effect")]
    layers: tuple[LayerPassed, ...]
    weakest_layer: Annotated[str | None, Meta(description="null if a layer saw nothing, or none stopped a packet")]
    crossing_us: Annotated[dict[str, int], Meta(description="mean time of each part; they sum to the crossing time")]
    fewest_to_lie: Annotated[
        int, Meta(description="colluding members of the sender whose false packet the receiver would accept")
    ]
    fewest_to_stop: Annotated[int, Meta(description="offices of one ledger whose silence stops the link")]
    legal_gap: Annotated[int, Meta(description="licences on record at the sender that the receiver refused")]
    proof: Annotated[str, Meta(description="members, notaries or hash-lock")] = "members"


def measure_links(run: RunFacts) -> tuple[LinkMeasured, ...]:
    """Measure both directions of every link between ledgers. Empty if the scenario has no links."""
    if not run.scenario.links:
        return ()
    return tuple(
        _measure_direction(run, direction) for direction in list_directions(run.scenario, run.requests.packet_journeys)
    )


def _measure_direction(run: RunFacts, direction: LinkDirection) -> LinkMeasured:
    layer_counts = direction.count_layers(run.scenario, run.result.ended_at_us)
    layer_score = compute_interoperability_score(layer_counts)
    weakest_layer = None
    if layer_score.weakest_layer is not None and layer_score.lowest_rate != 1:
        weakest_layer = layer_score.weakest_layer.value
    stage_durations = zip(JOURNEY_STAGES, direction.mean_stage_durations_us, strict=False)

    return LinkMeasured(
        link=direction.link.id,
        sender=direction.sender.name,
        receiver=direction.receiver.name,
        sent=len(direction.journeys),
        answered=sum(journey.received_at is not None for journey in direction.journeys),
        recognised=sum(journey.has_effect for journey in direction.journeys),
        layers=tuple(
            LayerPassed(layer=counts.layer.value, reached=counts.reached, passed=counts.passed)
            for counts in layer_counts
        ),
        weakest_layer=weakest_layer,
        crossing_us={stage: round(mean_us) for stage, mean_us in stage_durations},
        fewest_to_lie=direction.min_offices_to_forge,
        fewest_to_stop=direction.min_offices_to_halt,
        proof=direction.link.proof,
        legal_gap=sum(journey.is_legal_gap for journey in direction.journeys),
    )
