"""The leadership chart: a lane per office, a lane for time without a leader, and the terms or views above."""

from collections.abc import Mapping
from typing import Final

from markupsafe import Markup

from ipchain.consensus.model import RoundWord
from ipchain.names import Micros
from ipchain.report.charts import phrases
from ipchain.report.charts.formatting import format_time_in_ms
from ipchain.report.charts.plot import (
    AXIS_HEIGHT,
    LEFT_MARGIN,
    LINE_HEIGHT,
    RIGHT_MARGIN,
    TITLE_HEIGHT,
    WIDTH,
    Panel,
    draw_fault_labels,
    draw_fault_shading,
    draw_time_axis,
)
from ipchain.report.charts.scale import LinearScale
from ipchain.report.charts.share_bar import BarSegment, draw_share_bar
from ipchain.report.charts.svg import (
    build_step_path,
    build_svg,
    element,
    estimate_text_width,
    group,
    line,
    rect,
    text,
    truncate_to_fit,
)
from ipchain.report.data.leaders import LeadershipData
from ipchain.report.document.blocks import ChartBlock, Table
from ipchain.report.page.words import Localizer

_LANE_HEIGHT = 28

_ROUND_KEYS: Final[Mapping[RoundWord, tuple[str, str, str]]] = {
    "term": ("charts.leaders_terms", "charts.term", "charts.highest_term"),
    "view": ("charts.leaders_views", "charts.view", "charts.highest_view"),
    "round": ("charts.leaders_rounds", "charts.round", "charts.highest_round"),
    "turn": ("charts.leaders_turns", "charts.turn", "charts.highest_turn"),
}
"""For each protocol's word for a round: the sentence keys of the note, the table column and the legend."""


def draw_leaders_over_time(leaders: LeadershipData, words: Localizer) -> ChartBlock:
    """Chart which office was the leader when."""
    title = words.say("charts.leaders_title")
    finding = _summarise(leaders, words)
    drawn_count = len(leaders.reigns)
    note = words.sentences(
        words.say(_ROUND_KEYS[leaders.round_word][0]),
        words.say("charts.note_first_rows", shown=drawn_count, of=leaders.reigns_of)
        if drawn_count < leaders.reigns_of
        else "",
        phrases.describe_fault_periods(words, leaders.bands),
    )
    svg = build_svg("leaders-lanes", title, finding, *_draw_lanes(leaders, words))
    return ChartBlock("leaders-lanes", title, finding, svg, _build_table(leaders, words), note)


def draw_leadership_shares(leaders: LeadershipData, words: Localizer) -> ChartBlock:
    """Chart each office's share of the time as leader, and the share without a leader."""
    portions = [
        BarSegment(office, led_us, words.length(led_us))
        for office, led_us in zip(leaders.offices, leaders.led_us, strict=True)
    ]
    portions.append(BarSegment(words.say("charts.nobody"), leaders.vacant_us, words.length(leaders.vacant_us)))
    return draw_share_bar("leaders-shares", words.say("charts.leaders_shares_title"), portions, words)


def _summarise(leaders: LeadershipData, words: Localizer) -> str:
    times_in_lead = [(led_us, office) for led_us, office in zip(leaders.led_us, leaders.offices, strict=True) if led_us]
    if not times_in_lead:
        return words.say("charts.leaders_none")

    # On a tie, take the first office of the scenario.
    longest_us, code = max(times_in_lead, key=lambda pair: pair[0])
    office = words.get_office_name(code)
    share = words.format_percentage(longest_us / max(1, leaders.ended_us))
    if len(times_in_lead) == 1:
        summary = words.say("charts.leaders_one", office=office, share=share)
    else:
        summary = words.say("charts.leaders_several", count=len(times_in_lead), office=office, share=share)

    if leaders.longest_vacant is None:
        return words.sentences(summary, words.say("charts.leaders_always"))
    since_us, until_us = leaders.longest_vacant
    vacancy = words.say(
        "charts.leaders_vacant",
        total=words.length(leaders.vacant_us),
        longest=words.length(until_us - since_us),
        at=words.time(since_us),
    )
    return words.sentences(summary, vacancy)


def _build_table(leaders: LeadershipData, words: Localizer) -> Table:
    round_word = words.say(_ROUND_KEYS[leaders.round_word][1])
    nobody = words.say("charts.nobody")
    rows: list[tuple[Micros, Micros, str, str]] = [
        (reign.since_us, reign.until_us, reign.office, words.number(reign.round)) for reign in leaders.reigns
    ]
    rows += [(since_us, until_us, nobody, "") for since_us, until_us in leaders.vacancies]
    return Table(
        (
            words.say("charts.from"),
            words.say("charts.until"),
            words.say("charts.leader"),
            round_word,
            words.say("charts.length"),
        ),
        tuple(
            (
                format_time_in_ms(since_us),
                format_time_in_ms(until_us),
                leader,
                round_,
                words.length(until_us - since_us),
            )
            for since_us, until_us, leader, round_ in sorted(rows)
        ),
    )


def _draw_lanes(leaders: LeadershipData, words: Localizer) -> tuple[tuple[int, float], Markup]:
    nobody = words.say("charts.nobody")
    left = 12 + max(LEFT_MARGIN - 12, estimate_text_width(nobody))
    x_scale = Panel(left, WIDTH - RIGHT_MARGIN, 0, 0).build_time_scale(0, leaders.ended_us)
    fault_labels = draw_fault_labels(leaders.bands, x_scale, 0)
    rounds_panel = Panel(
        left, WIDTH - RIGHT_MARGIN, fault_labels.height + TITLE_HEIGHT, fault_labels.height + TITLE_HEIGHT + 50
    )
    top = rounds_panel.bottom + 10
    lanes = (*leaders.offices, nobody)
    panel = Panel(left, WIDTH - RIGHT_MARGIN, top, top + _LANE_HEIGHT * len(lanes))

    parts: list[Markup] = [
        fault_labels.svg,
        draw_fault_shading(leaders.bands, x_scale, fault_labels.height, panel.bottom),
        draw_time_axis(
            Panel(panel.left, panel.right, rounds_panel.top, panel.bottom), x_scale, words.say("charts.time_of_run")
        ),
        _draw_rounds(leaders, x_scale, rounds_panel, words),
    ]
    for row, name in enumerate(lanes):
        y = top + _LANE_HEIGHT * (row + 0.5)
        parts.append(line(left, y, panel.right, y, "base"))
        parts.append(text(0, y, name, "name" if row < len(lanes) - 1 else "quiet"))

    row_of = {office: row for row, office in enumerate(leaders.offices)}
    for reign in leaders.reigns:
        start_x = x_scale.to_coordinate(reign.since_us)
        end_x = x_scale.to_coordinate(reign.until_us)
        y = top + _LANE_HEIGHT * (row_of[reign.office] + 0.5)
        parts.append(rect(start_x, y - 10, end_x - start_x, 20, "fill s0"))
        label = words.number(reign.round)
        if truncate_to_fit(label, end_x - start_x - 6) == label:
            parts.append(text((start_x + end_x) / 2, y, label, "inside", "middle"))

    y = top + _LANE_HEIGHT * (len(lanes) - 0.5)
    parts.extend(
        rect(
            x_scale.to_coordinate(since_us),
            y - 10,
            x_scale.to_coordinate(until_us) - x_scale.to_coordinate(since_us),
            20,
            "fill s7",
        )
        for since_us, until_us in leaders.vacancies
    )
    return (WIDTH, panel.bottom + AXIS_HEIGHT), group(parts)


def _draw_rounds(leaders: LeadershipData, x_scale: LinearScale, panel: Panel, words: Localizer) -> Markup:
    """Draw the highest term or view that any office had entered, as a step line."""
    title = words.say(_ROUND_KEYS[leaders.round_word][2])
    parts = [text(0, panel.top - LINE_HEIGHT, title, "quiet")]
    if leaders.rounds.values:
        highest_round = max(1, *leaders.rounds.values)
        y_scale = LinearScale(0, highest_round, panel.bottom, panel.top + 6)
        points = [(x_scale.to_coordinate(0), y_scale.to_coordinate(0))]
        points += [
            (x_scale.to_coordinate(at_us), y_scale.to_coordinate(value))
            for at_us, value in zip(leaders.rounds.at_us, leaders.rounds.values, strict=True)
        ]
        points.append((x_scale.stop, points[-1][1]))
        parts.append(element("path", d=build_step_path(points), class_="line s0"))
        parts.extend(
            text(panel.left - 6, y_scale.to_coordinate(value), words.number(value), "tick", "end")
            for value in (0, highest_round)
        )
    return group(parts)
