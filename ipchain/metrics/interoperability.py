"""The interoperability of a run: layers, agreement of labels, loss of records, divergence, staleness, deadlines.

One value with everything, worked out from the trace, the profiles of the run's offices, and the shipped standards.
Every share is an exact fraction with its counts beside it; what a run cannot show is None, never 0 or 1.
Definitions, units, sources and limits: docs/interoperability.md.

Not here: legal effect of licences and transfers (`ipchain.rights.legal_effect`), what would be a good figure, and
identity resolution: parties have one name at all offices, so that no run has anything to resolve.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from msgspec import Struct

from ipchain.interop.layers import Layer, Passed, Score, pass_rates, score
from ipchain.interop.office_pairs import Pair, all_pairs, nameless, partner
from ipchain.interop.record_shapes import Shape, shapes
from ipchain.interop.record_shapes import shape_of as shape_of  # noqa: PLC0414 - released here
from ipchain.interop.round_trip import Trip, there_and_back, together
from ipchain.interop.status import Conflict, conflicts
from ipchain.metrics.crossings import Crossing, Deliveries, crossings, deliveries
from ipchain.metrics.deadlines import Claim, claims_of, keep_for_claims
from ipchain.metrics.legal_calendar import legal_calendar
from ipchain.metrics.replayed_registers import replay
from ipchain.metrics.replicas import Divergence, Staleness, divergence, staleness
from ipchain.names import Micros, OfficeId
from ipchain.rights.legal_profile import LegalProfile
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.data.standards import Standards
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of
from ipchain.trace import Event, Sent

Route = tuple[OfficeId, OfficeId]
"""An ordered pair: the office whose record it is, and the one it goes to and comes back from."""


def losses(
    on_record: Mapping[Shape, int], profiles: Mapping[OfficeId, LegalProfile], standards: Standards
) -> Mapping[Route, Trip]:
    """The data that records lose on a round trip between two offices. Routes without a record are left out.

    Records of one shape lose the same, and so do offices with one law, so each such trip is made once.
    """
    kinds = dict.fromkeys(shape.kind for shape in on_record)
    sides = {
        office: {kind: nameless(partner(profile, kind, standards.model, standards.table)).side for kind in kinds}
        for office, profile in profiles.items()
    }
    every = list(sides.values())
    alike = {office: every.index(own) for office, own in sides.items()}
    found: dict[Route, Trip] = {}
    for home in profiles:
        records = [(shape.record(), count) for shape, count in on_record.items() if shape.office == home]
        known: dict[int, Trip] = {}
        for via in (office for office in profiles if office != home and records):
            if alike[via] not in known:
                known[alike[via]] = together(
                    there_and_back(one, sides[home][one.kind], standards.model, sides[via][one.kind]).times(count)
                    for one, count in records
                )
            found[home, via] = known[alike[via]]
    return found


class Interoperability(Struct, frozen=True):
    """Everything measured of one run.

    `rates` are the layers from below, `by_office` those of what each office received; `stops` counts what was stopped,
    by layer and code. `pairs` are the run's offices as trade mark registers; `losses` what the run's own records lose
    on each route, with `records` how many there were.
    """

    crossings: tuple[Crossing, ...]
    rates: tuple[Passed, ...]
    by_office: Mapping[OfficeId, tuple[Passed, ...]]
    stops: Mapping[tuple[Layer, str], int]
    score: Score
    deliveries: Deliveries
    pairs: tuple[Pair, ...]
    conflicts: tuple[Conflict, ...]
    records: int
    losses: Mapping[Route, Trip]
    divergence: Divergence
    staleness: Staleness
    claims: tuple[Claim, ...]


def interoperability(
    scenario: Scenario,
    records: Sequence[tuple[Micros, Event]],
    standards: Standards,
    on_record: Mapping[Shape, int] | None = None,
) -> Interoperability:
    """Measure a run from its whole trace. Without the `shapes` of its records, its ledger is executed again."""
    delivered = deliveries(records)
    records = [record for record in records if type(record[1]) is not Sent]
    profiles = {office.code: office.legal for office in scenario.offices}
    calendar = legal_calendar(scenario.calendar, records)
    handed = crossings(scenario, records, standards)
    rates = pass_rates([crossing.handed for crossing in handed])
    # Before the replay, whose registers stay in memory.
    apart, ages = divergence(records, tuple(profiles)), staleness(records, tuple(profiles))
    run = replay(records, profiles, latest_start(scenario), scenario.courts, neighbours_of(scenario))
    if on_record is not None:
        keep_for_claims(run, scenario.steps)
    claims = claims_of(run, records, scenario.steps, calendar, profiles)
    if on_record is None:
        on_record = shapes(run.registers, tuple(profiles), calendar.on(records[-1][0] if records else 0))
    return Interoperability(
        crossings=handed,
        rates=rates,
        by_office={
            office: pass_rates([crossing.handed for crossing in handed if crossing.receiver == office])
            for office in profiles
        },
        stops=_stops(handed),
        score=score(rates),
        deliveries=delivered,
        pairs=all_pairs(tuple(profiles.values()), standards.model, standards.table),
        conflicts=conflicts(standards.table, profiles),
        records=sum(on_record.values()),
        losses=losses(on_record, profiles, standards),
        divergence=apart,
        staleness=ages,
        claims=claims,
    )


def _stops(handed: Sequence[Crossing]) -> Mapping[tuple[Layer, str], int]:
    counted = Counter((one.handed.stopped, one.why) for one in handed)
    return {
        (layer, why): counted[layer, why]
        for layer in Layer
        for why in sorted(why for stopped, why in counted if stopped is layer)
    }
