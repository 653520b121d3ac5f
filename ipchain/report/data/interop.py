"""The data of the interoperability section of a run's page, converted from `ipchain.analysis.metrics.interoperability`.

A share is stored as numerator and denominator, so that a page can show both. A denominator of 0 means not measured.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.analysis.metrics.deadlines import ClaimKind, count_survival
from ipchain.analysis.metrics.idle_tail import get_measured_end
from ipchain.analysis.metrics.interoperability import Interoperability
from ipchain.foundation.names import Micros
from ipchain.interop.layers import NOT_DELIVERED, SCHEMA_FAULTS, Layer
from ipchain.interop.office_pairs import OfficePair
from ipchain.interop.round_trip import RoundTrip, sum_round_trips
from ipchain.interop.status import Kappa, find_label_conflicts
from ipchain.scenario.data.standards import Standards, load_standards
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.reasons import REGISTER_REASONS, VOTE_REASONS
from ipchain.simulator.named_metrics import measure_interoperability
from ipchain.simulator.runner import Result

MAX_TABLE_OFFICES: Final = 20
"""The most offices in a table of pairs; a larger one is unreadable. `ipchain list pairs` shows them all."""


class ExactFraction(Struct, frozen=True):
    """An exact fraction."""

    numerator: int
    denominator: int

    @property
    def value(self) -> Fraction:
        """The fraction as a number."""
        return Fraction(self.numerator, self.denominator)


class LayerCounts(Struct, frozen=True, kw_only=True):
    """One layer of interoperability, such as the semantic: how many items reached it, passed it or were not judged.

    With `is_domestic`, the items are domestic requests, because the layer judged no exchange between offices.
    """

    layer: str
    reached: int
    passed: int
    unjudged: int
    is_domestic: bool = False


class LayerFailure(Struct, frozen=True, kw_only=True):
    """How many items failed at a layer for one reason. `said` explains the `code`, if that has a sentence."""

    layer: str
    code: str
    said: LocalizedText | None
    count: int


class KappaData(Struct, frozen=True, kw_only=True):
    """Cohen's kappa over `items` status codes. If it is undefined, `value` is None and `why` gives the reason."""

    value: ExactFraction | None
    items: int
    why: str


class OfficePairData(Struct, frozen=True, kw_only=True):
    """How well one office's status codes and records convert to another's.

    Coverage (`mapped` out of `used` codes) and kappa are given by the sources (`read_`) and by the model (`model_`).
    `equal`, `lost` and `unsaid` count the fields of a specimen record after a round trip, as in `RoundTripLoss`.
    """

    sender: str
    receiver: str
    read_mapped: int
    read_used: int
    read_kappa: KappaData
    model_mapped: int
    model_used: int
    model_kappa: KappaData
    equal: int
    lost: int
    unsaid: int


class RoundTripLoss(Struct, frozen=True, kw_only=True):
    """The round-trip loss of the run's own records, from one office to another and back.

    Fields came back `equal`, were `lost`, or are `unsaid` because no source says whether they survive. `gone` names the
    lost fields.
    """

    sender: str
    receiver: str
    equal: int
    lost: int
    unsaid: int
    gone: tuple[LocalizedText, ...]


class ConflictingLabel(Struct, frozen=True, kw_only=True):
    """One of several status labels that contradict each other. `here` is true if its office takes part in this run."""

    meaning: str
    label: str
    where: str
    word: str
    source: str
    as_of: str
    confidence: str
    here: bool


class OfficeStaleness(Struct, frozen=True, kw_only=True):
    """The staleness of one office's copy: the 95th percentile, in microseconds."""

    office: str
    p95_us: int


class DeadlineCounts(Struct, frozen=True, kw_only=True):
    """The claims under one sort of legal deadline.

    `without` counts those that would be in time without the delay of consensus, and `met` those in time despite it.
    """

    sort: str
    claims: int
    without: int
    met: int


class InteropData(Struct, frozen=True, kw_only=True):
    """The interoperability of one run.

    Of `handed` exchanges between offices, `through` passed all layers. The scores `strict` and `weakest` are None if
    they are not known. Identity resolution is not measured, because a party has the same name at all offices.
    `pairs` and `routes` cover at most twenty offices. `other_routes` is the sum of the remaining routes.
    """

    offices: tuple[str, ...]
    handed: int
    through: int
    layers: tuple[LayerCounts, ...]
    stops: tuple[LayerFailure, ...]
    strict: ExactFraction | None
    weakest: ExactFraction | None
    link: Annotated[str, Meta(description="the weakest layer; empty where there is none")]
    messages: int
    messages_lost: int
    messages_refused: int
    pairs: tuple[OfficePairData, ...]
    records: int
    routes: tuple[RoundTripLoss, ...]
    labels: tuple[ConflictingLabel, ...]
    bound_us: int
    rights: int
    diverged: int
    behind: tuple[str, ...]
    stale_p95_us: int | None
    readers: tuple[OfficeStaleness, ...]
    deadlines: tuple[DeadlineCounts, ...]
    other_routes: RoundTripLoss | None = None

    @property
    def all_routes(self) -> tuple[RoundTripLoss, ...]:
        """The routes, with the sum of the others if there are any."""
        return (*self.routes, self.other_routes) if self.other_routes else self.routes

    @property
    def round_trip_counts(self) -> tuple[int, int]:
        """The fields of this run's records that came back equal, and all fields sent, over all routes."""
        equal_fields = sum(route.equal for route in self.all_routes)
        all_fields = sum(route.equal + route.lost + route.unsaid for route in self.all_routes)
        return equal_fields, all_fields

    @property
    def well_formed_counts(self) -> tuple[int, int]:
        """The items that could be parsed, and all delivered items. A late or badly signed item is still well-formed."""
        stops = {stop.code: stop.count for stop in self.stops if stop.layer == Layer.TECHNICAL.value}
        delivered = self.layers[0].reached - stops.get(NOT_DELIVERED, 0)
        malformed = sum(stops.get(code, 0) for code in SCHEMA_FAULTS)
        return delivered - malformed, delivered

    @property
    def deadline_counts(self) -> tuple[int, int]:
        """The claims that met their deadline, and all that would have without the delay of consensus."""
        in_time = sum(row.met for row in self.deadlines)
        in_time_without_delay = sum(row.without for row in self.deadlines)
        return in_time, in_time_without_delay


def gather_interop(result: Result) -> InteropData:
    """Collect the page's data from the same measurements that gave the run its interoperability metrics."""
    return build_interop_data(measure_interoperability(result), load_standards(), get_measured_end(result.measurements))


def build_interop_data(
    measurements: Interoperability, standards: Standards, idle_start: Micros | None = None
) -> InteropData:
    """Convert the measurements to page data. Staleness ends at `idle_start`, like its metric."""
    offices = measurements.offices
    layers = measurements.layers
    score = layers.score
    staleness = measurements.measure_staleness_until(idle_start)

    losses = measurements.losses
    listed_offices = offices[:MAX_TABLE_OFFICES]
    senders = list(dict.fromkeys(home for home, _ in losses))[:MAX_TABLE_OFFICES]
    routes = {(home, via): losses[home, via] for home in senders for via in listed_offices if via != home}
    other_trips = [trip for route, trip in losses.items() if route not in routes]
    pairs = [pair for pair in measurements.pairs if pair.sender in listed_offices and pair.receiver in listed_offices]
    return InteropData(
        offices=offices,
        handed=layers.exchange_count,
        through=layers.passed_count,
        layers=tuple(
            LayerCounts(
                layer=rate.layer.value,
                reached=rate.reached,
                passed=rate.passed,
                unjudged=rate.unjudged,
                is_domestic=rate.is_domestic,
            )
            for rate in layers.rates
        ),
        stops=tuple(
            LayerFailure(layer=layer.value, code=code, said=_localize_reason(code), count=count)
            for (layer, code), count in layers.stop_counts.items()
        ),
        strict=_convert_fraction(score.strict),
        weakest=_convert_fraction(score.lowest_rate),
        link=score.weakest_layer.value if score.weakest_layer is not None else "",
        messages=measurements.deliveries.sent,
        messages_lost=measurements.deliveries.lost,
        messages_refused=measurements.deliveries.refused,
        pairs=tuple(map(_convert_pair, pairs)),
        records=measurements.record_count,
        routes=tuple(_convert_route(route, trip, standards) for route, trip in routes.items()),
        other_routes=_convert_route(("", ""), sum_round_trips(other_trips), standards) if other_trips else None,
        labels=_list_label_conflicts(standards, offices),
        bound_us=measurements.divergence.bound_us,
        rights=measurements.divergence.right_count,
        diverged=len(measurements.divergence.lagging_offices_by_right),
        behind=tuple(
            sorted(
                {office for behind in measurements.divergence.lagging_offices_by_right.values() for office in behind}
            )
        ),
        stale_p95_us=None if staleness.p95_us is None else int(staleness.p95_us),
        readers=tuple(OfficeStaleness(office=office, p95_us=int(age)) for office, age in staleness.by_reader.items()),
        deadlines=_list_deadlines(measurements),
    )


def _list_deadlines(measurements: Interoperability) -> tuple[DeadlineCounts, ...]:
    rows: list[DeadlineCounts] = []
    for sort in ClaimKind:
        claims = [claim for claim in measurements.claims if claim.kind is sort]
        in_time = count_survival(claims)
        if claims:
            rows.append(
                DeadlineCounts(
                    sort=sort.value,
                    claims=len(claims),
                    without=in_time.in_time_without_delay_count,
                    met=in_time.in_time_count,
                )
            )
    return tuple(rows)


def _convert_pair(pair: OfficePair) -> OfficePairData:
    return OfficePairData(
        sender=pair.sender,
        receiver=pair.receiver,
        read_mapped=pair.sourced_agreement.coverage.mapped_count,
        read_used=pair.sourced_agreement.coverage.used_count,
        read_kappa=_convert_kappa(pair.sourced_agreement.kappa),
        model_mapped=pair.model_agreement.coverage.mapped_count,
        model_used=pair.model_agreement.coverage.used_count,
        model_kappa=_convert_kappa(pair.model_agreement.kappa),
        equal=pair.round_trip.equal_count,
        lost=pair.round_trip.lost_count,
        unsaid=pair.round_trip.unknown_count,
    )


def _convert_route(route: tuple[str, str], trip: RoundTrip, standards: Standards) -> RoundTripLoss:
    meanings = (standards.model[name].meaning for name in trip.lost_fields)
    return RoundTripLoss(
        sender=route[0],
        receiver=route[1],
        equal=trip.equal_count,
        lost=trip.lost_count,
        unsaid=trip.unknown_count,
        gone=tuple(_localize_field_meaning(meaning) for meaning in meanings),
    )


def _list_label_conflicts(standards: Standards, offices: Sequence[str]) -> tuple[ConflictingLabel, ...]:
    """List every contradiction in the table of status labels, whether or not its office takes part in the run."""
    return tuple(
        ConflictingLabel(
            meaning=conflict.meaning,
            label=row.label,
            where=row.used_by,
            word=row.common_status.value.value,
            source=row.common_status.source,
            as_of=row.common_status.as_of.isoformat(),
            confidence=row.common_status.confidence.value,
            here=row.used_by in offices,
        )
        for conflict in find_label_conflicts(standards.table)
        for row in conflict.rows
    )


def _convert_kappa(kappa: Kappa) -> KappaData:
    return KappaData(value=_convert_fraction(kappa.value), items=kappa.item_count, why=kappa.undefined_reason)


def _convert_fraction(share: Fraction | None) -> ExactFraction | None:
    return None if share is None else ExactFraction(share.numerator, share.denominator)


def _localize_field_meaning(meaning: Mapping[str, str]) -> LocalizedText:
    return in_every_language(lambda language: meaning.get(language, ""))


def _localize_reason(code: str) -> LocalizedText | None:
    sentence = REGISTER_REASONS.get(code) or VOTE_REASONS.get(code)
    return None if sentence is None else sentence.localize()
