"""Draws the space-time diagram of a run: a lane per office, time to the right, messages as arrows, events as marks.

This module draws the first time window, which starts shortly before the first failure or fault, as static SVG.
`space_time.js` draws other windows from `space_time_data`. Arrows share a few SVG paths to keep the file small.

Source of the form: Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System", figure 1.
"""

from collections.abc import Iterator, Sequence
from math import hypot
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.names import Micros
from ipchain.report.charts import phrases
from ipchain.report.charts.marks import SHAPES, class_of
from ipchain.report.charts.message_families import FAMILIES, GOES_ON, MARK_BY_ID, MARKS, STOPS, family_of
from ipchain.report.charts.plot import (
    AXIS,
    LEFT,
    LINE,
    RIGHT,
    WIDTH,
    Panel,
    Sample,
    band_names,
    legend,
    line_sample,
    shading,
    shape_sample,
    time_axis,
)
from ipchain.report.charts.scale import Linear, exactly, milliseconds
from ipchain.report.charts.svg import EMPTY, XY, drawing, element, group, line, number, shapes, text
from ipchain.report.data.messages import ARRIVED, LOST_AT_ONCE, LOST_AT_RECEIVER, LOST_UNDER_WAY, STATIC, Messages
from ipchain.report.document.blocks import Figure, Table
from ipchain.report.page.words import Localizer

HEAD = 5.0
"""Length of an arrow's head; its width is two thirds of it."""


class Arrow(Struct, frozen=True):
    """A message in the diagram. A lost one ends in a cross, and one that `leaves` the window has no head."""

    x1: float
    y1: float
    x2: float
    y2: float
    is_lost: bool = False
    leaves: bool = False


def lines(arrows: Sequence[Arrow]) -> str:
    """Build one SVG path with the shafts of all arrows."""
    return "".join(f"M{number(arrow.x1)} {number(arrow.y1)}L{number(arrow.x2)} {number(arrow.y2)}" for arrow in arrows)


def heads(arrows: Sequence[Arrow]) -> str:
    """Build one SVG path with a triangle at the end of each arrow that arrives."""
    return "".join(_build_arrowhead(arrow) for arrow in arrows if not arrow.is_lost and not arrow.leaves)


def losses(arrows: Sequence[Arrow]) -> str:
    """Build one SVG path with a cross at the end of each arrow that is lost."""
    ends = [(arrow.x2, arrow.y2) for arrow in arrows if arrow.is_lost and not arrow.leaves]
    return shapes(ends, SHAPES["cross"])


def _build_arrowhead(arrow: Arrow) -> str:
    length = hypot(arrow.x2 - arrow.x1, arrow.y2 - arrow.y1)
    if not length:
        return ""

    unit_x, unit_y = (arrow.x2 - arrow.x1) / length, (arrow.y2 - arrow.y1) / length
    base_x, base_y = arrow.x2 - HEAD * unit_x, arrow.y2 - HEAD * unit_y
    side_x, side_y = -unit_y * HEAD / 3, unit_x * HEAD / 3
    corners = ((arrow.x2, arrow.y2), (base_x + side_x, base_y + side_y), (base_x - side_x, base_y - side_y))
    return "M" + "L".join(f"{number(x)} {number(y)}" for x, y in corners) + "Z"


ID: Final = "space-time-arrows"
FATES: Final = ("charts.arrived", "charts.lost_at_once", "charts.lost_under_way", "charts.lost_at_receiver")
"""The sentence key for each fate of a message, indexed by its code. All but the second take a time."""

LANES_HIGH: Final = (150, 460)
"""The minimum and maximum height of all lanes together."""

LANE_GAP: Final = 70
"""The distance between two lanes, unless their total height would leave that range."""


def space_time(run: Messages, words: Localizer) -> Figure:
    """Draw the first window of the diagram, with its caption and a table of the same events."""
    title = words.say("charts.space_time_title")
    finding = _describe_losses(run, words)
    note = words.sentences(
        words.say("charts.space_time_arrows") if run.recorded else "",
        _describe_window_start(run, words),
        _describe_coverage(run, words),
        phrases.faults(words, run.bands),
    )
    svg = drawing(ID, title, finding, *_draw_window(run, words))
    return Figure(ID, title, finding, svg, _build_table(run, words), note)


class Frame(Struct, frozen=True):
    """The plot area, and the y coordinate of each office's lane. The page's script uses the same layout."""

    panel: Panel
    lanes: tuple[float, ...]


def frame(run: Messages, top: float) -> Frame:
    """Space the offices' lanes evenly below `top`."""
    min_height, max_height = LANES_HIGH
    lane_count = len(run.offices)
    height = min(max_height, max(min_height, LANE_GAP * lane_count))
    panel = Panel(LEFT, WIDTH - RIGHT, top, top + height)
    gap = height / lane_count
    return Frame(panel, tuple(top + gap * (index + 0.5) for index in range(lane_count)))


def head_height(run: Messages) -> float:
    """Return the height to reserve above the lanes for the names of faults. It is the same in every window."""
    return 2.0 * LINE if run.bands or run.start_us is not None else 6.0


# ---- sentences and table ------------------------------------------------------------------------


def _describe_losses(run: Messages, words: Localizer) -> str:
    """Say how many messages were sent in the first window, and how many of them were lost."""
    start_us, end_us = run.first
    if not run.recorded:
        return words.say("charts.space_time_not_recorded")

    fates = [fate for *_, fate in sent_inside(run)]
    since, until = milliseconds(start_us), milliseconds(end_us)
    lost_count = sum(fate != ARRIVED for fate in fates)
    if not lost_count:
        return words.say("charts.space_time_none_lost", since=since, until=until, sent=len(fates))

    finding = words.say("charts.space_time_finding", since=since, until=until, sent=len(fates), lost=lost_count)
    lost_at_receiver = fates.count(LOST_AT_RECEIVER)
    stopped_note = words.say("charts.space_time_stopped", count=lost_at_receiver) if lost_at_receiver else ""
    return words.sentences(finding, stopped_note)


def _describe_window_start(run: Messages, words: Localizer) -> str:
    if run.start_us is None:
        return words.say("charts.space_time_from_start")
    start_time = milliseconds(run.start_us)
    if run.start_check:
        return words.say("charts.space_time_from_failure", check=phrases.short(run.start_check), at=start_time)
    return words.say("charts.space_time_from_fault", fault=phrases.short(run.start_fault), at=start_time)


def _describe_coverage(run: Messages, words: Localizer) -> str:
    """Say how many of the run's events the page contains."""
    included_count = len(run.messages.at_us) + len(run.marks.at_us)
    total_count = run.messages_of + run.marks_of
    if included_count == total_count:
        return words.say("charts.space_time_all_kept", events=included_count)
    return words.say("charts.space_time_kept", events=included_count, of=total_count)


def _build_table(run: Messages, words: Localizer) -> Table:
    """Tabulate the messages and marks of the first window in time order."""
    heading_keys = ("charts.at", "charts.office", "charts.what", "charts.to", "charts.fate")
    rows = sorted((*_list_message_rows(run, words), *_list_mark_rows(run, words)), key=lambda row: row[0])
    return Table(tuple(words.say(key) for key in heading_keys), tuple(cells for _, cells in rows))


def _list_message_rows(run: Messages, words: Localizer) -> Iterator[tuple[Micros, tuple[str, ...]]]:
    for sent_us, sender, receiver, kind, delay_us, fate in sent_inside(run):
        if fate == LOST_AT_ONCE:
            outcome = words.say(FATES[fate])
        else:
            outcome = words.say(FATES[fate], at=exactly(sent_us + delay_us))
        yield sent_us, (exactly(sent_us), run.offices[sender], run.kinds[kind], run.offices[receiver], outcome)


def _list_mark_rows(run: Messages, words: Localizer) -> Iterator[tuple[Micros, tuple[str, ...]]]:
    for at_us, office, mark_id, details in marks_inside(run):
        yield at_us, (exactly(at_us), run.offices[office], tells(mark_id, details, words), "", "")


def tells(mark_id: str, details: Sequence[str], words: Localizer) -> str:
    """Describe an event at an office. `details` fill the placeholders of the mark's sentence, in order."""
    mark = MARK_BY_ID[mark_id]
    facts = dict(zip(mark.facts, details, strict=True))
    if "verb" in facts:
        facts["verb"] = words.word("verb", facts["verb"])
    return words.say(mark.tells, **facts)


def sent_inside(run: Messages) -> list[tuple[Micros, int, int, int, Micros, int]]:
    """List the messages sent in the first window, up to its limit, as (time, sender, receiver, kind, delay, fate)."""
    start_us, end_us = run.first
    table = run.messages
    rows = zip(table.at_us, table.senders, table.receivers, table.kinds, table.took_us, table.fates, strict=True)
    return [row for row in rows if start_us <= row[0] < end_us][:STATIC]


def marks_inside(run: Messages) -> list[tuple[Micros, int, str, tuple[str, ...]]]:
    """List the marks of the first window as (time, office, mark id, details)."""
    start_us, end_us = run.first
    marks = run.marks
    rows = zip(marks.at_us, marks.offices, marks.marks, marks.says, strict=True)
    return [row for row in rows if start_us <= row[0] < end_us]


# ---- drawing ------------------------------------------------------------------------------------


def _draw_window(run: Messages, words: Localizer) -> tuple[tuple[int, float], Markup]:
    """Draw the first window, and return its size and its SVG content."""
    top = head_height(run)
    layout = frame(run, top)
    panel = layout.panel
    scale = panel.over_time(*run.first)

    parts = [
        band_names(run.bands, scale, 0).svg,
        shading(run.bands, scale, top, panel.bottom),
        time_axis(panel, scale, words.say("charts.time_of_run")),
        _draw_failure_line(run, scale, panel, words),
        *(_draw_lane(run, office_index, y, scale) for office_index, y in enumerate(layout.lanes)),
        *_draw_arrows(run, scale, layout),
        *_draw_marks(run, scale, layout),
    ]
    legend_top = panel.bottom + AXIS + 4
    legend_svg, legend_height = legend(_list_legend_entries(run, words), legend_top)
    return (WIDTH, legend_top + legend_height), group([*parts, legend_svg])


def _draw_failure_line(run: Messages, scale: Linear, panel: Panel, words: Localizer) -> Markup:
    """Draw a vertical line at the first failed check. A fault needs none: the edge of its band shows its start."""
    if run.start_us is None or not run.start_check:
        return EMPTY
    x = scale.at(run.start_us)
    label = words.say("charts.first_failure")
    return group((line(x, LINE, x, panel.bottom, "failure"), text(x + 4, 1.5 * LINE, label, "failed")))


def _draw_lane(run: Messages, office_index: int, y: float, scale: Linear) -> Markup:
    parts = [line(scale.start, y, scale.stop, y, "base"), text(0, y, run.offices[office_index], "name")]
    for since_us, until_us, class_ in idle(run, office_index):
        if since_us < scale.high and until_us > scale.low:
            parts.append(line(scale.at(since_us), y, scale.at(until_us), y, class_))
    return group(parts)


def idle(run: Messages, office_index: int) -> Iterator[tuple[Micros, Micros, str]]:
    """Yield (start, end, CSS class) for each period in which the page's marks show the office stopped or paused."""
    down_since_us: Micros | None = None
    for at_us, mark_office, mark_id in zip(run.marks.at_us, run.marks.offices, run.marks.marks, strict=True):
        if mark_office != office_index:
            continue
        if mark_id in STOPS and down_since_us is None:
            down_since_us = at_us
        elif mark_id in GOES_ON and down_since_us is not None:
            yield down_since_us, at_us, "down"
            down_since_us = None
    if down_since_us is not None:
        yield down_since_us, run.ended_us, "down"


def _draw_arrows(run: Messages, scale: Linear, layout: Frame) -> Iterator[Markup]:
    """Yield up to three paths for each family of messages: shafts, heads, and crosses for lost messages."""
    arrows_by_family: dict[int, list[Arrow]] = {}
    for sent_us, sender, receiver, kind, delay_us, fate in sent_inside(run):
        arrow = _place_arrow(sent_us, delay_us, fate, layout.lanes[sender], layout.lanes[receiver], scale)
        arrows_by_family.setdefault(family_of(run.kinds[kind]), []).append(arrow)

    for family_index in sorted(arrows_by_family):
        arrows = arrows_by_family[family_index]
        series = FAMILIES[family_index].series
        yield element("path", d=lines(arrows), class_=f"thin s{series}")
        yield element("path", d=heads(arrows), class_=f"fill s{series}")
        if any(arrow.is_lost for arrow in arrows):
            yield element("path", d=losses(arrows), class_=f"stroked s{series}")


def _place_arrow(
    sent_us: Micros, delay_us: Micros, fate: int, sender_y: float, receiver_y: float, scale: Linear
) -> Arrow:
    """Place an arrow between two lanes. It stops short if the message was lost in transit or leaves the window."""
    sent_x = scale.at(sent_us)
    if fate == LOST_AT_ONCE:
        stub_y = sender_y + (receiver_y - sender_y) / 4
        return Arrow(sent_x, sender_y, min(sent_x + 4, scale.stop), stub_y, is_lost=True)

    # It is not known how far the message had travelled when the link was cut, so it is drawn half-way.
    end_y = (sender_y + receiver_y) / 2 if fate == LOST_UNDER_WAY else receiver_y
    end_us = sent_us + delay_us
    if end_us <= scale.high:
        return Arrow(sent_x, sender_y, scale.at(end_us), end_y, is_lost=fate != ARRIVED)

    visible_share = (scale.high - sent_us) / delay_us
    return Arrow(sent_x, sender_y, scale.stop, sender_y + (end_y - sender_y) * visible_share, leaves=True)


def _draw_marks(run: Messages, scale: Linear, layout: Frame) -> Iterator[Markup]:
    points_by_mark: dict[str, list[XY]] = {}
    for at_us, office, mark_id, _ in marks_inside(run):
        points_by_mark.setdefault(mark_id, []).append((scale.at(at_us), layout.lanes[office]))

    for mark in MARKS:
        if mark.id in points_by_mark:
            path = shapes(points_by_mark[mark.id], SHAPES[mark.shape])
            yield element("path", d=path, class_=class_of(mark.shape, f"s{mark.series}"))


def _list_legend_entries(run: Messages, words: Localizer) -> list[tuple[Sample, str]]:
    """List the message families and the marks that occur in the first window."""
    family_indices = {family_of(run.kinds[kind]) for _, _, _, kind, *_ in sent_inside(run)}
    mark_ids = {mark_id for _, _, mark_id, _ in marks_inside(run)}

    entries: list[tuple[Sample, str]] = []
    for index, family in enumerate(FAMILIES):
        if index in family_indices:
            entries.append((line_sample(f"line s{family.series}"), words.say(family.key)))
    entries += [
        (shape_sample(mark.shape, f"s{mark.series}"), words.say(mark.name)) for mark in MARKS if mark.id in mark_ids
    ]
    return entries
