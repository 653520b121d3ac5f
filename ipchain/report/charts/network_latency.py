"""The latency panel of the network chart: a mark for each request, the scenario's latency limit, and the downtime.

A request's mark lies at its due time, which is the time for which the scenario scheduled it.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from markupsafe import Markup

from ipchain.analysis.metrics.metric import merge_windows
from ipchain.foundation.names import MILLISECOND, Micros
from ipchain.report.charts.formatting import floor_log10, format_duration_tick, format_latency
from ipchain.report.charts.network_layout import MIN_FAULT_WIDTH, LabelPlacer, find_span, measure_label
from ipchain.report.charts.scale import LinearScale, LogScale
from ipchain.report.charts.svg import EMPTY, XY, build_dot_path, build_shape_path, element, line, rect, text
from ipchain.report.data.latency import LatencyPoints, RequestOutcome
from ipchain.report.data.network import LatencyLimit, NetworkChartData
from ipchain.report.page.words import Localizer
from ipchain.sentences.amounts import format_readable_time

PANEL_HEIGHT: Final = 112
_MAX_LARGE_DOTS: Final = 60
_MAX_LABELLED_DOWNTIMES: Final = 12
_MIN_TICK_DISTANCE: Final = 18

_ROUND_LATENCIES_US: Final = (
    *(10**exponent for exponent in range(3, 8)),
    *(minutes * 60_000_000 for minutes in (1, 10, 60, 600, 6_000, 60_000, 600_000)),
)
"""The possible ticks: 1 ms to 10 s, 1 min, 10 min, 1 h and more, about a factor of ten apart."""

_SHAPES: Final = {
    "over-limit": "m-2.2-2.2l4.4 4.4m0-4.4l-4.4 4.4",
    "refused": "m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0",
    "pending": "m0-3l3 5h-6z",
}


def classify_request(due_us: Micros, latency_us: Micros, outcome: RequestOutcome, limit: LatencyLimit | None) -> str:
    """Return the kind of a request's mark, which is its CSS class and its sentence in the legend."""
    if outcome != "committed":
        return "pending" if outcome == "open" else "refused"
    if limit is None or not limit.covers_all or due_us < limit.since_us:
        return "request"
    return "over-limit" if latency_us > limit.high_us else "request"


def draw_latency_panel(
    points: LatencyPoints,
    chart: NetworkChartData,
    step_numbers: Mapping[tuple[Micros, Micros], int],
    x_scale: LinearScale,
    top: float,
    words: Localizer,
) -> Markup:
    """Draw the panel below `top`. `step_numbers` identifies the steps among the requests, by due time and latency."""
    bottom = top + PANEL_HEIGHT
    y_scale = _build_scale(
        [*points.latencies_us, *([chart.limit.high_us] if chart.limit else ())], top + 14, bottom - 6
    )
    labels = LabelPlacer(x_scale.start, x_scale.stop)
    parts = [*_draw_axis(y_scale, x_scale, words), *_draw_requests(points, chart.limit, x_scale, y_scale)]

    if chart.limit:
        y = y_scale.to_coordinate(chart.limit.high_us)
        key = "network-view.limit" if chart.limit.covers_all else "network-view.partial-limit"
        amount = words.localize_units(format_readable_time(chart.limit.high_us))
        label = words.say(key, stat=chart.limit.stat, amount=amount)
        parts.append(line(x_scale.to_coordinate(chart.limit.since_us), y, x_scale.stop, y, "latency-limit"))
        parts.append(labels.place(label, [(x_scale.stop, y - 9)], "alarm-label halo"))
    parts += _draw_downtime(chart, x_scale, bottom, labels, words)
    if len(points.due_us) <= _MAX_LARGE_DOTS:
        parts.append(_label_slowest(points, step_numbers, x_scale, y_scale, labels, words))
    return element("g", *parts, class_="latencies")


def _build_scale(latencies_us: Sequence[Micros], top: float, bottom: float) -> LogScale:
    """Cover the latencies with a logarithmic scale between round values. Less than a millisecond lies on its edge."""
    shortest_us = min((latency_us for latency_us in latencies_us if latency_us), default=MILLISECOND)
    power_of_ten = max(MILLISECOND, 10 ** floor_log10(shortest_us))
    low = max(tick for tick in _ROUND_LATENCIES_US if tick <= power_of_ten)

    longest_us = max(*latencies_us, low + 1)
    next_tick = next((tick for tick in _ROUND_LATENCIES_US if tick >= longest_us), longest_us)
    has_two_ticks = sum(low <= tick <= longest_us for tick in _ROUND_LATENCIES_US) > 1
    # Ending at a distant tick would leave much of the panel empty. End earlier if two ticks remain to read the scale.
    high = 2 * longest_us if has_two_ticks and next_tick > 4 * longest_us else next_tick
    return LogScale(low, high, bottom, top)


def _draw_axis(y_scale: LogScale, x_scale: LinearScale, words: Localizer) -> Iterator[Markup]:
    tick_ys: list[float] = []
    for tick_us in _ROUND_LATENCIES_US:
        y = y_scale.to_coordinate(tick_us)
        if not y_scale.low <= tick_us <= y_scale.high or (tick_ys and tick_ys[-1] - y < _MIN_TICK_DISTANCE):
            continue
        tick_ys.append(y)
        yield line(x_scale.start, y, x_scale.stop, y, "gridline")
        yield text(x_scale.start - 5, y, format_duration_tick(tick_us), "latency-tick", "end")

    # Set vertically, the title stays clear of the tick labels however many there are.
    middle = round((y_scale.start + y_scale.stop) / 2) - 4
    title = text(0, 0, words.say("network-view.latency"), "heading", "middle")
    yield element("g", element("g", title, class_="axis-title"), transform=f"translate(8 {middle})")


def _draw_requests(
    points: LatencyPoints, limit: LatencyLimit | None, x_scale: LinearScale, y_scale: LogScale
) -> Iterator[Markup]:
    """Draw one path for each kind of mark, and at most one mark of a kind on each pixel."""
    positions: dict[str, dict[XY, None]] = defaultdict(dict)
    for due_us, latency_us, outcome in zip(points.due_us, points.latencies_us, points.outcomes, strict=True):
        position = round(x_scale.to_coordinate(due_us)), round(y_scale.to_coordinate(latency_us))
        positions[classify_request(due_us, latency_us, outcome, limit)][position] = None

    size = " large" if len(points.due_us) <= _MAX_LARGE_DOTS else ""
    for kind, marks in positions.items():
        path = build_shape_path(list(marks), _SHAPES[kind]) if kind in _SHAPES else build_dot_path(list(marks))
        yield element("path", d=path, class_=f"requests {kind}{size}")


def _draw_downtime(
    chart: NetworkChartData, scale: LinearScale, bottom: float, labels: LabelPlacer, words: Localizer
) -> Iterator[Markup]:
    """Draw the periods of downtime on the time axis, and label the longest ones with their length.

    A scenario can move the legal date forward in an instant. A length includes any time that was skipped that way.
    """
    periods = chart.downtime
    for left, right in merge_windows(find_span(scale, since, until, MIN_FAULT_WIDTH) for since, until in periods):
        yield rect(left, bottom - 4, right - left, 4, "downtime")

    lengths_us = {}
    for since, until in periods:
        skipped_us = sum(length_us for at, length_us in chart.downtime_jumps if since <= at < until)
        lengths_us[since, until] = until - since + skipped_us

    longest_first = sorted(periods, key=lengths_us.__getitem__, reverse=True)
    for index, (since, until) in enumerate(longest_first[:_MAX_LABELLED_DOWNTIMES]):
        left, right = find_span(scale, since, until, MIN_FAULT_WIDTH)
        length = format_latency(lengths_us[since, until], words)
        if until == scale.high:
            length = f"≥ {length}"  # the end of the run cut it off
        label = words.say("network-view.downtime", length=length)
        is_longest = index == 0
        if not is_longest and measure_label(label) > right - left:
            label = length
        yield labels.place_centred(label, (left + right) / 2, bottom - 13, "wait-label halo")


def _label_slowest(
    points: LatencyPoints,
    step_numbers: Mapping[tuple[Micros, Micros], int],
    x_scale: LinearScale,
    y_scale: LogScale,
    labels: LabelPlacer,
    words: Localizer,
) -> Markup:
    """Label the slowest committed request, on a side where the label hides no other request."""
    requests = list(zip(points.latencies_us, points.due_us, points.outcomes, strict=True))
    committed = [(latency_us, due_us) for latency_us, due_us, outcome in requests if outcome == "committed"]
    if not committed:
        return EMPTY
    for latency_us, due_us, _ in requests:
        x = x_scale.to_coordinate(due_us)
        labels.reserve(x - 4, x + 4, y_scale.to_coordinate(latency_us), 8)

    latency_us, due_us = max(committed)
    label = format_latency(latency_us, words)
    if number := step_numbers.get((due_us, latency_us)):
        label = words.say("network-view.slowest-step", latency=label, number=number)
    x, y = x_scale.to_coordinate(due_us), y_scale.to_coordinate(latency_us)
    return labels.place(label, [(x + 8, y), (x - 8 - measure_label(label), y), (x - 8, y - 13)], "request-label halo")
