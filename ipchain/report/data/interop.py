"""The interoperability figures of a run, from `ipchain.metrics.interoperability`.

A share is stored as numerator and denominator, so that a page can show both. A denominator of 0 means not measured.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.answers.figures import interoperability_of
from ipchain.experiment.runner import Result
from ipchain.interop.layers import NOT_DELIVERED, SCHEMA_FAULTS, Layer
from ipchain.interop.office_pairs import Pair
from ipchain.interop.round_trip import Trip, together
from ipchain.interop.status import Kappa, conflicts
from ipchain.metrics.deadlines import Sort, survival
from ipchain.metrics.interoperability import Interoperability
from ipchain.scenario.data.standards import Standards, load_standards
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.reasons import OF_REGISTERS, OF_VOTES

MOST_OFFICES: Final = 20
"""Offices in a table of pairs; a larger one cannot be read. The command `ipchain list pairs` has them all."""


class Exact(Struct, frozen=True):
    """An exact fraction."""

    numerator: int
    denominator: int

    @property
    def value(self) -> Fraction:
        """As a number."""
        return Fraction(self.numerator, self.denominator)


class LayerShown(Struct, frozen=True, kw_only=True):
    """One layer: how many items `reached` it, `passed` it, or could not be judged."""

    layer: str
    reached: int
    passed: int
    unjudged: int


class StopShown(Struct, frozen=True, kw_only=True):
    """Why things were stopped at a layer, and how many. `said` is the reason's sentence, where a list has one."""

    layer: str
    code: str
    said: LocalizedText | None
    count: int


class KappaShown(Struct, frozen=True, kw_only=True):
    """Cohen's kappa over so many codes; `value` None: not defined, for the reason `why`."""

    value: Exact | None
    items: int
    why: str


class PairShown(Struct, frozen=True, kw_only=True):
    """From one office to another: coverage and kappa by rows that were read and in the model, and a specimen's loss."""

    sender: str
    receiver: str
    read_mapped: int
    read_used: int
    read_kappa: KappaShown
    model_mapped: int
    model_used: int
    model_kappa: KappaShown
    equal: int
    lost: int
    unsaid: int


class RouteShown(Struct, frozen=True, kw_only=True):
    """What the run's own records lose from one office through another and back; `gone` names the lost fields."""

    sender: str
    receiver: str
    equal: int
    lost: int
    unsaid: int
    gone: tuple[LocalizedText, ...]


class LabelShown(Struct, frozen=True, kw_only=True):
    """One row of a contradiction between status labels. `here`: the office takes part in this run."""

    meaning: str
    label: str
    where: str
    word: str
    source: str
    as_of: str
    confidence: str
    here: bool


class ReaderShown(Struct, frozen=True, kw_only=True):
    """The staleness of one office's copy: the 95th percentile, in microseconds."""

    office: str
    p95_us: int


class DeadlineShown(Struct, frozen=True, kw_only=True):
    """Claims of one sort: all, those in time when due, those of them in time when final."""

    sort: str
    claims: int
    without: int
    met: int


class InteropShown(Struct, frozen=True, kw_only=True):
    """The interoperability of one run.

    `handed` were handed over, `through` got through all layers. `strict` and `weakest` are None where a layer saw
    nothing. Identity resolution has no field: parties have one name at all offices, so no run can show any.
    `pairs` and `routes` are those among twenty offices at most. `other_routes` is the sum of the remaining routes.
    """

    offices: tuple[str, ...]
    handed: int
    through: int
    layers: tuple[LayerShown, ...]
    stops: tuple[StopShown, ...]
    strict: Exact | None
    weakest: Exact | None
    link: Annotated[str, Meta(description="the weakest layer; empty where there is none")]
    messages: int
    messages_lost: int
    messages_refused: int
    pairs: tuple[PairShown, ...]
    records: int
    routes: tuple[RouteShown, ...]
    labels: tuple[LabelShown, ...]
    bound_us: int
    rights: int
    diverged: int
    behind: tuple[str, ...]
    stale_p95_us: int | None
    readers: tuple[ReaderShown, ...]
    deadlines: tuple[DeadlineShown, ...]
    other_routes: RouteShown | None = None

    @property
    def all_routes(self) -> tuple[RouteShown, ...]:
        """The routes, with the sum of the others if there are any."""
        return (*self.routes, self.other_routes) if self.other_routes else self.routes

    @property
    def round_trip(self) -> tuple[int, int]:
        """Fields of this run's records that came back equal, of all that went out, over all routes."""
        out = sum(route.equal + route.lost + route.unsaid for route in self.all_routes)
        return sum(route.equal for route in self.all_routes), out

    @property
    def well_formed(self) -> tuple[int, int]:
        """What could be read, of what was delivered. To be late, or badly signed, is no fault of the schema."""
        stops = {one.code: one.count for one in self.stops if one.layer == Layer.TECHNICAL.value}
        delivered = self.layers[0].reached - stops.get(NOT_DELIVERED, 0)
        return delivered - sum(stops.get(code, 0) for code in SCHEMA_FAULTS), delivered

    @property
    def deadline(self) -> tuple[int, int]:
        """Claims in time when final, of those in time when due."""
        return sum(one.met for one in self.deadlines), sum(one.without for one in self.deadlines)


def gather_interop(result: Result) -> InteropShown:
    """Keep what the page shows of the measures that also gave the run its metrics."""
    return shown(interoperability_of(result), load_standards())


def shown(found: Interoperability, standards: Standards) -> InteropShown:
    """Convert the measurements to page data."""
    offices = found.offices
    layers = found.layers
    score = layers.score
    stale = found.staleness
    first, senders = offices[:MOST_OFFICES], list(dict.fromkeys(home for home, _ in found.losses))[:MOST_OFFICES]
    routes = {(home, via): found.losses[home, via] for home in senders for via in first if via != home}
    others = [trip for route, trip in found.losses.items() if route not in routes]
    return InteropShown(
        offices=offices,
        handed=layers.exchanges,
        through=layers.through,
        layers=tuple(
            LayerShown(layer=one.layer.value, reached=one.reached, passed=one.passed, unjudged=one.unjudged)
            for one in layers.rates
        ),
        stops=tuple(
            StopShown(layer=layer.value, code=code, said=_reason(code), count=count)
            for (layer, code), count in layers.stops.items()
        ),
        strict=_exact(score.strict),
        weakest=_exact(score.weakest),
        link=score.link.value if score.link is not None else "",
        messages=found.deliveries.sent,
        messages_lost=found.deliveries.lost,
        messages_refused=found.deliveries.refused,
        pairs=tuple(_pair(pair) for pair in found.pairs if pair.sender in first and pair.receiver in first),
        records=found.record_count,
        routes=tuple(_route(route, trip, standards) for route, trip in routes.items()),
        other_routes=_route(("", ""), together(others), standards) if others else None,
        labels=_labels(standards, offices),
        bound_us=found.divergence.bound_us,
        rights=found.divergence.rights,
        diverged=len(found.divergence.diverged),
        behind=tuple(sorted({office for behind in found.divergence.diverged.values() for office in behind})),
        stale_p95_us=None if stale.p95_us is None else int(stale.p95_us),
        readers=tuple(ReaderShown(office=office, p95_us=int(age)) for office, age in stale.by_reader.items()),
        deadlines=_deadlines(found),
    )


def _deadlines(found: Interoperability) -> tuple[DeadlineShown, ...]:
    rows: list[DeadlineShown] = []
    for sort in Sort:
        claims = [claim for claim in found.claims if claim.sort is sort]
        kept = survival(claims)
        if claims:
            rows.append(DeadlineShown(sort=sort.value, claims=len(claims), without=kept.without, met=kept.met))
    return tuple(rows)


def _pair(pair: Pair) -> PairShown:
    return PairShown(
        sender=pair.sender,
        receiver=pair.receiver,
        read_mapped=pair.sources.coverage.mapped,
        read_used=pair.sources.coverage.used,
        read_kappa=_kappa(pair.sources.kappa),
        model_mapped=pair.model.coverage.mapped,
        model_used=pair.model.coverage.used,
        model_kappa=_kappa(pair.model.kappa),
        equal=pair.trip.equal,
        lost=pair.trip.lost,
        unsaid=pair.trip.unsaid,
    )


def _route(route: tuple[str, str], trip: Trip, standards: Standards) -> RouteShown:
    meanings = (standards.model[name].meaning for name in trip.gone)
    return RouteShown(
        sender=route[0],
        receiver=route[1],
        equal=trip.equal,
        lost=trip.lost,
        unsaid=trip.unsaid,
        gone=tuple(_field_meaning(meaning) for meaning in meanings),
    )


def _labels(standards: Standards, offices: Sequence[str]) -> tuple[LabelShown, ...]:
    """Every contradiction of the table, whether or not its office takes part."""
    return tuple(
        LabelShown(
            meaning=conflict.meaning,
            label=row.label,
            where=row.where,
            word=row.word.value.value,
            source=row.word.source,
            as_of=row.word.as_of.isoformat(),
            confidence=row.word.confidence.value,
            here=row.where in offices,
        )
        for conflict in conflicts(standards.table)
        for row in conflict.rows
    )


def _kappa(kappa: Kappa) -> KappaShown:
    return KappaShown(value=_exact(kappa.value), items=kappa.items, why=kappa.why)


def _exact(share: Fraction | None) -> Exact | None:
    return None if share is None else Exact(share.numerator, share.denominator)


def _field_meaning(meaning: Mapping[str, str]) -> LocalizedText:
    return in_every_language(lambda language: meaning.get(language, ""))


def _reason(code: str) -> LocalizedText | None:
    sentence = OF_REGISTERS.get(code) or OF_VOTES.get(code)
    return None if sentence is None else sentence.stored()
