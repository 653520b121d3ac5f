"""Tracks each packet between ledgers and computes the metrics of their links, from the trace of all ledgers.

A packet makes a round trip: a relayer carries it to the receiving ledger, which executes it, and carries the reply
back, which *settles* it. `crossing_time` is the duration of that trip.

Two metrics concern the delay with which a change to a shared right reaches the other ledgers (`metrics.crossed`):

- `news_time` is that delay, until the last ledger has its copy. "News" is such a change on its way.
- `crossed` counts the entries that were made during the delay, and that a single ledger would have judged differently.
  The entry and the change cross like two letters in the post.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from itertools import pairwise
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.interop.layers import ExchangeOutcome, Layer, LayerCounts, ReasonFamily, count_passes_by_layer, get_layer
from ipchain.interop.packets import AUTOMATIC_PACKET_KINDS
from ipchain.metrics.crossed import PROPAGATION_EVENTS, PropagationEffects
from ipchain.metrics.identities import measure_registry
from ipchain.metrics.metric import (
    Measurement,
    MetricFold,
    Sample,
    SampleFilter,
    ValueAndCount,
    build_measurement,
    compute_sample_statistic,
    select_sample_values,
)
from ipchain.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.ledgers import Ledger, LedgerLink
from ipchain.scenario.sections.metric_words import LINK_METRICS
from ipchain.trace import (
    Event,
    OnLedger,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofCarried,
    RunEnded,
)


class PacketJourney(Struct):
    """The round trip of one packet. Each time is that of the first office to execute the entry; None if none did.

    The receiver executes the packet at `received_at`, and the sender its reply at `settled_at`. `relayed_at` and
    `reply_relayed_at` are when relayers submitted the proofs that were accepted. `reason` is why the receiver refused
    the packet, or empty. `signers` are the offices that signed the proof of the packet.
    """

    sender: str
    sent: PacketSent
    sent_at: Micros
    relayed_at: Micros | None = None
    received_at: Micros | None = None
    reply_relayed_at: Micros | None = None
    settled_at: Micros | None = None
    reason: str = ""
    signers: tuple[OfficeId, ...] = ()
    settled_as: str = ""
    """The reason that the sender recorded. It differs from `reason` after a lapse, a release or a forged answer."""

    @property
    def arrived_at(self) -> Micros | None:
        """When a moved title was on a ledger again, the receiver's or the sender's; None while it is in transit."""
        entered_at = self.received_at if self.has_effect else None
        returned_at = self.settled_at if self.settled_as else None
        return min((moment for moment in (entered_at, returned_at) if moment is not None), default=None)

    @property
    def step_id(self) -> str:
        """The id of the step that sent it."""
        return self.sent.reference.partition("/")[0]

    @property
    def has_effect(self) -> bool:
        """True if the receiver recorded it."""
        return self.received_at is not None and not self.reason

    @property
    def is_legal_gap(self) -> bool:
        """True for a licence on record at the sender that the office of its territory refused and does not have."""
        return self.sent.kind == "licence" and self.reason not in {"", "already-recognised"}

    @property
    def stage_durations_us(self) -> tuple[Micros, ...] | None:
        """The durations of the stages in `JOURNEY_STAGES`, which sum to its crossing time; None until it is settled."""
        moments = [self.sent_at, self.relayed_at, self.received_at, self.reply_relayed_at, self.settled_at]
        known_moments = [moment for moment in moments if moment is not None]
        if len(known_moments) < len(moments):
            return None
        return tuple(later - earlier for earlier, later in pairwise(known_moments))


JOURNEY_STAGES: Final = ("carrying", "ordering there", "way back", "ordering here")


class PacketJourneys:
    """Collects the journeys of all packets, in the order of sending."""

    __slots__ = ("_carried_at", "by_packet", "end")

    watches: Final[tuple[type[Event], ...]] = (OnLedger, ProofCarried, RunEnded)

    def __init__(self, records: Iterable[tuple[Micros, Event]] = ()) -> None:
        self.by_packet: dict[str, PacketJourney] = {}
        self.end: Micros = 0
        self._carried_at: dict[tuple[str, str], Micros] = {}
        for now, event in records:
            self.observe(now, event)

    def __iter__(self) -> Iterator[PacketJourney]:
        return iter(self.by_packet.values())

    def observe(self, now: Micros, event: Event) -> None:
        """Record the stage that a packet has reached, or the end of the run."""
        if type(event) is RunEnded:
            self.end = now
        elif type(event) is ProofCarried:
            self._carried_at[event.ledger, event.reference] = now
        elif type(event) is OnLedger:
            packet_event = event.seen
            if type(packet_event) is PacketSent and packet_event.kind not in {"heartbeat", *AUTOMATIC_PACKET_KINDS}:
                self.by_packet.setdefault(packet_event.packet, PacketJourney(event.ledger, packet_event, now))
            elif isinstance(packet_event, PacketHeld | PacketTaken | PacketSettled):
                journey = self.by_packet.get(packet_event.packet)
                if journey is None:
                    return

                carried_at = self._carried_at.get((event.ledger, packet_event.reference))
                if type(packet_event) is not PacketSettled and not journey.signers:
                    journey.relayed_at = carried_at
                    journey.signers = packet_event.signers
                if type(packet_event) is PacketTaken and journey.received_at is None:
                    journey.received_at = now
                    journey.reason = packet_event.reason
                elif type(packet_event) is PacketSettled and journey.settled_at is None:
                    journey.reply_relayed_at = carried_at
                    journey.settled_at = now
                    journey.settled_as = packet_event.reason


def _sample_recognised(journey: PacketJourney, _end: Micros) -> int | None:
    return None if journey.received_at is None else int(journey.has_effect)


def _sample_crossing_time(journey: PacketJourney, _end: Micros) -> int | None:
    return None if journey.settled_at is None else journey.settled_at - journey.sent_at


def _sample_transit_time(journey: PacketJourney, end: Micros) -> int | None:
    return (journey.arrived_at or end) - journey.sent_at if journey.sent.kind == "title" else None


def _sample_legal_gap(journey: PacketJourney, _end: Micros) -> int | None:
    return None if journey.received_at is None or journey.sent.kind != "licence" else int(journey.is_legal_gap)


def _sample_followed(journey: PacketJourney, end: Micros) -> int | None:
    return _sample_recognised(journey, end) if journey.sent.kind == "decision" else None


RULES: Final[Mapping[str, Callable[[PacketJourney, Micros], int | None]]] = {
    "recognised": _sample_recognised,
    "crossing_time": _sample_crossing_time,
    "followed": _sample_followed,
    "transit_time": _sample_transit_time,
    "legal_gap": _sample_legal_gap,
}
"""The sample that one packet adds to each metric; None if it adds none."""


def compute_packet_metric(
    metric: str, journeys: Iterable[PacketJourney], stat: str, sample_filter: SampleFilter
) -> ValueAndCount:
    """Compute a statistic of a metric over these packets. A packet belongs to the window in which it was sent."""
    samples = []
    for journey in journeys:
        value = RULES[metric](journey, sample_filter.end)
        if value is not None:
            until = journey.settled_at or sample_filter.end
            samples.append(Sample(journey.sent_at, until, value, office=journey.sent.to_office))
    return compute_sample_statistic(stat, select_sample_values(samples, sample_filter))


def _list_crossed_samples(effects: PropagationEffects, _end: Micros) -> list[Sample]:
    """List a sample of 0 for each entry that was compared with a single ledger, and of 1 for each crossed entry."""
    compared = [Sample(moment, moment, 0, office=office) for moment, office in effects.compared_entries]
    crossed = [Sample(entry.at, entry.at, 1, office=entry.office) for entry in effects.crossed_entries]
    return compared + crossed


def _list_news_time_samples(effects: PropagationEffects, end: Micros) -> list[Sample]:
    """List, for each change to a shared right, the time until the last ledger had its copy."""
    return [
        Sample(change.at, copied_at, copied_at - change.at)
        for change, copied_at in effects.propagation.iter_last_copies(end)
    ]


PROPAGATION_RULES: Final[Mapping[str, Callable[[PropagationEffects, Micros], list[Sample]]]] = {
    "crossed": _list_crossed_samples,
    "news_time": _list_news_time_samples,
}
"""For each metric on the propagation of changes between ledgers, the function that lists its samples."""


def _compute_propagation_metric(
    metric: str, effects: PropagationEffects, stat: str, sample_filter: SampleFilter
) -> ValueAndCount:
    return compute_sample_statistic(
        stat, select_sample_values(PROPAGATION_RULES[metric](effects, sample_filter.end), sample_filter)
    )


class _EventCollector:
    """Collects the events that `PropagationEffects` needs."""

    watches: Final[tuple[type[Event], ...]] = PROPAGATION_EVENTS

    def __init__(self) -> None:
        self.records: list[tuple[Micros, Event]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Keep the event."""
        self.records.append((now, event))


def build_link_metric_fold(metric: str, scenario: Scenario) -> MetricFold:
    """Build the metric with its own fold, for the checker of a limit."""
    if metric in PROPAGATION_RULES:
        collector = _EventCollector()

        def rule(stat: str, sample_filter: SampleFilter) -> ValueAndCount:
            return _compute_propagation_metric(
                metric, PropagationEffects(scenario, collector.records), stat, sample_filter
            )

        return MetricFold(rule, collector)
    journeys = PacketJourneys()
    return MetricFold(
        lambda stat, sample_filter: compute_packet_metric(metric, journeys, stat, sample_filter), journeys
    )


def measure_links(scenario: Scenario, records: Sequence[tuple[Micros, Event]]) -> tuple[Measurement, ...]:
    """Measure all links together. `detail` has each metric's main statistic for each direction."""
    journeys = PacketJourneys(records)
    sample_filter = SampleFilter(((scenario.warm_up_us, journeys.end + 1),), journeys.end)

    packet_measurements = []
    for name in RULES:
        metric = LINK_METRICS[name]
        detail = {}
        for direction in list_directions(scenario, journeys):
            value, _ = compute_packet_metric(name, direction.journeys, metric.default_stat, sample_filter)
            if value is not None:
                detail[f"{direction.sender.name} to {direction.receiver.name}"] = value
        packet_measurements.append(
            build_measurement(
                metric, partial(compute_packet_metric, name, journeys, sample_filter=sample_filter), detail
            )
        )

    effects = PropagationEffects(scenario, records)
    propagation_measurements = (
        build_measurement(
            LINK_METRICS[name], partial(_compute_propagation_metric, name, effects, sample_filter=sample_filter), {}
        )
        for name in PROPAGATION_RULES
    )
    return (*packet_measurements, *measure_registry(scenario, records), *propagation_measurements)


class LinkDirection(Struct, frozen=True):
    """One ordered pair of linked ledgers, with the packets that were sent this way after the warm-up."""

    link: LedgerLink
    sender: Ledger
    receiver: Ledger
    journeys: Sequence[PacketJourney] = ()

    @property
    def layer_counts(self) -> tuple[LayerCounts, ...]:
        """How many packets passed each layer. One that never arrived stopped at the technical layer."""
        return count_passes_by_layer([ExchangeOutcome(_find_stopping_layer(journey)) for journey in self.journeys])

    @property
    def mean_stage_durations_us(self) -> tuple[Fraction, ...]:
        """The mean duration of each stage in `JOURNEY_STAGES` over the settled packets; empty if there is none."""
        durations = (journey.stage_durations_us for journey in self.journeys)
        settled = [stages_us for stages_us in durations if stages_us]
        return tuple(Fraction(sum(stage_us), len(settled)) for stage_us in zip(*settled, strict=True))

    @property
    def min_offices_to_forge(self) -> int:
        """The fewest of the sender's initial members that can collude to make the receiver record a forgery."""
        return self.link.needed(self.sender.consensus.model, len(self.link.list_signers(self.sender)))

    @property
    def min_offices_to_halt(self) -> int:
        """The fewest offices of one ledger whose failure stops the link, which needs blocks and signatures of both."""
        counts = []
        for ledger in (self.sender, self.receiver):
            model = ledger.consensus.model
            member_count = len(ledger.consensus.members)
            signer_count = len(self.link.list_signers(ledger))
            to_stop_blocks = member_count + 1 - ledger.quorum if MODELS[model].tolerated(member_count) else 1
            to_stop_signatures = signer_count + 1 - self.link.needed(model, signer_count)
            counts += [to_stop_blocks, to_stop_signatures]
        return min(counts)


def list_directions(scenario: Scenario, journeys: Iterable[PacketJourney] = ()) -> tuple[LinkDirection, ...]:
    """List both directions of every link, in the order of the scenario file."""
    ledgers = {ledger.name: ledger for ledger in scenario.ledgers}
    sent: dict[tuple[str, str], list[PacketJourney]] = {}
    for journey in journeys:
        if journey.sent_at >= scenario.warm_up_us:
            sent.setdefault((journey.sent.link, journey.sender), []).append(journey)
    return tuple(
        LinkDirection(link, ledgers[name], ledgers[link.get_peer(name)], sent.get((link.id, name), ()))
        for link in scenario.links
        for name in link.between
    )


def _find_stopping_layer(journey: PacketJourney) -> Layer | None:
    """Find the interoperability layer at which the packet failed; None if the receiver recorded it."""
    if journey.received_at is None:
        return Layer.TECHNICAL
    return get_layer(journey.reason, ReasonFamily.RIGHTS) if journey.reason else None
