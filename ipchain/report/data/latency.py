"""Request latency, from the due time until the request's own office decided it.

The statistics are those of the metric `time_to_final`: effective requests, and open ones that have waited 10 s or more.
They are given overall and by verb, office and faults. The points also include refused and open requests.
"""

from collections.abc import Sequence
from typing import Final, Literal

from msgspec import Struct

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.metric import P99_NEEDS, Sample, SampleFilter, chosen
from ipchain.metrics.requests import TAKES_EFFECT, Request, Requests, time_to_final
from ipchain.names import Micros
from ipchain.report.data.series import Band, bands_of, spread_out, windows_during, windows_outside

CURVE: Final = 300
"""Points of one distribution curve: more cannot be told apart in a drawing."""

POINTS: Final = 2_000
"""Requests drawn one by one."""

SLOWEST: Final = 200
"""Of these, the slowest, which are never left out."""

Group = Literal["all", "verb", "office", "during-faults", "outside-faults"]
Fate = Literal["final", "refused", "open"]


class Spread(Struct, frozen=True, kw_only=True):
    """One group of requests. Times are in us; `p99_us` is None below 1,000 samples, and all are None without any.

    `open` counts requests that were undecided at the end, whose times are lower bounds. `curve_us` and `curve_ranks`
    sample the sorted values at equal steps of rank, from 1 to the maximum.
    """

    group: Group
    name: str
    samples: int
    open: int
    p50_us: Micros | None
    p95_us: Micros | None
    p99_us: Micros | None
    most_us: Micros | None
    curve_us: tuple[Micros, ...]
    curve_ranks: tuple[int, ...]


class Points(Struct, frozen=True, kw_only=True):
    """Requests one by one, by due time: when due, how long until decided (or the run's end), and their fate.

    `of` counts all requests; of more than 2,000 the 200 slowest are kept and the others at equal steps.
    """

    due_us: tuple[Micros, ...]
    took_us: tuple[Micros, ...]
    fates: tuple[Fate, ...]
    of: int


class Latency(Struct, frozen=True, kw_only=True):
    """All cuts, `all` first. `refused` and `open` count requests of the whole run; `warm_up_us` is left out of cuts."""

    ended_us: Micros
    warm_up_us: Micros
    refused: int
    open: int
    spreads: tuple[Spread, ...]
    points: Points
    bands: tuple[Band, ...]


def gather_latency(run: RunFacts) -> Latency:
    """The times of all requests."""
    requests = run.timings
    end, since = run.end_us, run.scenario.warm_up_us
    bands = bands_of(run)
    fated = sorted((_fate(request, end) for request in requests), key=lambda one: one[0])
    return Latency(
        ended_us=end,
        warm_up_us=since,
        refused=sum(fate == "refused" for _, _, fate in fated),
        open=sum(fate == "open" for _, _, fate in fated),
        spreads=_spreads(requests, bands, since, end),
        points=_points(fated),
        bands=bands,
    )


def _spreads(requests: Requests, bands: Sequence[Band], since: Micros, end: Micros) -> tuple[Spread, ...]:
    samples: list[Sample] = []
    unfinished: list[Sample] = []
    for request in requests:
        taken = time_to_final(request, end)
        if taken is not None:
            sample = Sample(request.due, taken[1], taken[0], request.verb, request.office)
            samples.append(sample)
            if request.decided is None:
                unfinished.append(sample)
    whole = ((since, end + 1),)
    cuts: list[tuple[Group, str, SampleFilter]] = [("all", "", SampleFilter(whole, end))]
    if bands:
        cuts.append(("outside-faults", "", SampleFilter(windows_outside(bands, since, end), end, whole=True)))
        cuts.append(("during-faults", "", SampleFilter(windows_during(bands, since, end), end)))
    verbs = sorted({sample.verb for sample in samples})
    cuts += [("verb", verb, SampleFilter(whole, end, verb=verb)) for verb in verbs]
    cuts += [("office", office, SampleFilter(whole, end, office=office)) for office in requests.offices]
    return tuple(_spread(group, name, chosen(samples, cut), len(chosen(unfinished, cut))) for group, name, cut in cuts)


def _spread(group: Group, name: str, latencies: Sequence[Micros], unfinished: int) -> Spread:
    values = sorted(latencies)
    places = spread_out(len(values), CURVE)

    def percentile(per_cent: int) -> Micros | None:
        """By nearest rank, like `metrics.metric.statistic`."""
        return values[-(-per_cent * len(values) // 100) - 1] if values else None

    return Spread(
        group=group,
        name=name,
        samples=len(values),
        open=unfinished,
        p50_us=percentile(50),
        p95_us=percentile(95),
        p99_us=percentile(99) if len(values) >= P99_NEEDS else None,
        most_us=percentile(100),
        curve_us=tuple(values[place] for place in places),
        curve_ranks=tuple(place + 1 for place in places),
    )


def _fate(request: Request, end: Micros) -> tuple[Micros, Micros, Fate]:
    """A request's due time, latency or waiting time, and outcome."""
    if request.decided is None:
        return request.due, max(0, end - request.due), "open"
    fate: Fate = "final" if request.outcome in TAKES_EFFECT else "refused"
    return request.due, request.decided - request.due, fate


def _points(fated: Sequence[tuple[Micros, Micros, Fate]]) -> Points:
    """`fated` is in the order of due times."""
    kept: Sequence[int] = range(len(fated))
    if len(fated) > POINTS:
        slowest = set(sorted(range(len(fated)), key=lambda place: fated[place][1], reverse=True)[:SLOWEST])
        others = [place for place in range(len(fated)) if place not in slowest]
        kept = sorted(slowest | {others[place] for place in spread_out(len(others), POINTS - SLOWEST)})
    return Points(
        due_us=tuple(fated[place][0] for place in kept),
        took_us=tuple(fated[place][1] for place in kept),
        fates=tuple(fated[place][2] for place in kept),
        of=len(fated),
    )
