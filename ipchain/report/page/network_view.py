"""Renders a run's network view: the chart, the messages of the chosen step or election, and "What happened".

The rows of the list hold radio buttons, and `network_view.css` shows the panel of the checked one. No script is needed.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Final, NamedTuple

from markupsafe import Markup

from ipchain.foundation.names import Micros
from ipchain.report.charts.network import CALENDAR_FROM_US, ElectionMark, StepMark, draw_network_chart
from ipchain.report.charts.network_latency import classify_request
from ipchain.report.data.latency import LatencyData
from ipchain.report.data.network import NetworkChartData
from ipchain.report.data.network_source import NetworkSource
from ipchain.report.data.run import RunData
from ipchain.report.page import phases
from ipchain.report.page.event_list import EventRow, choose_listed_rows, list_event_rows
from ipchain.report.page.frame import render_template
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

STYLES: Final = (*phases.STYLES, "page/assets/network_view.css")

MAX_FOLDED_ROWS: Final = 60
"""The limit on rows in the collapsed block below the list. Rows with a diagram are kept beyond it."""

_STATE_SIGNS: Final = {"disturbed": "▬", "not-a-member": "▭", "suspended": "▭"}
"""The states of an office that need a legend entry. Fault labels above the lanes explain the other states."""

_REQUEST_SIGNS: Final = {"request": "●", "over-limit": "✕", "refused": "○", "pending": "▲"}


class _LegendEntry(NamedTuple):
    kind: str
    sign: str
    meaning: str


def render_network_view(run: RunData, language: Language) -> Markup:
    """Render the view of a run's page. What an older run folder lacks is left out; it still lists its steps."""
    source = NetworkSource(
        names=run.head,
        end_us=run.head.ended_at_us,
        story=run.story,
        question_step=run.answer.step if run.answer else "",
        first_sheet=run.first_sheet,
        network=run.network,
        latency=run.latency,
        phases=run.phases,
    )
    return render_network_source(source, language)


def render_network_source(source: NetworkSource, language: Language) -> Markup:
    """Render the view as HTML without style. A page can hold only one, because the radio buttons have fixed ids."""
    say = SectionLocalizer(language, "network-view", source.names)
    network = source.network
    rows = list_event_rows(source, say)
    listed = choose_listed_rows(rows)
    unlisted_rows = [row for index, row in enumerate(rows) if index not in listed]
    folded_rows = [
        row for index, row in enumerate(unlisted_rows) if index < MAX_FOLDED_ROWS or row.diagram_index is not None
    ]
    omitted_count = len(unlisted_rows) - len(folded_rows) + (sum(network.timeline.omitted.values()) if network else 0)

    elections = [
        ElectionMark(diagram.at_us, diagram.office, diagram_index)
        for diagram_index, diagram in enumerate(source.diagrams)
        if diagram.subject == "election"
    ]
    chart = Markup()
    legend: Sequence[_LegendEntry] = ()
    if network and network.chart and source.latency:
        chart = draw_network_chart(network, source.latency, list(_mark_steps(source, rows, listed)), elections, say)
        legend = list(_list_legend(network.chart, source.latency, elections, say))

    numbers = {row.subject: int(row.sign) for row in rows if row.kind == "step"}
    is_unrecorded = source.phases is not None and not source.phases.recorded
    times = _format_times(source, rows, say)
    return render_template(
        "network_view.html.j2",
        say,
        source.names.language,
        caption=network.caption if network else None,
        chart=chart,
        legend=legend,
        sampling=_describe_sampling(source.latency, say) if chart else "",
        panels=[phases.render_phase_panel(diagram, numbers.get(diagram.step), say) for diagram in source.diagrams],
        unrecorded=phases.render_unrecorded_panel(say) if is_unrecorded else "",
        listed=[rows[index] for index in sorted(listed)],
        folded=folded_rows,
        omitted_count=omitted_count,
        times=times,
        time_length=max(map(len, times.values()), default=0),
        has_elections=bool(elections),
    )


def _format_times(source: NetworkSource, rows: Sequence[EventRow], say: SectionLocalizer) -> dict[Micros, str]:
    """Format the time of each row as the chart's axis does."""
    if source.network and source.end_us >= CALENDAR_FROM_US and not say.clock.is_dated:
        return {row.at_us: source.network.calendar.date_at(row.at_us).isoformat() for row in rows}
    return {row.at_us: say.time(row.at_us) for row in rows}


def _mark_steps(source: NetworkSource, rows: Sequence[EventRow], listed: Collection[int]) -> Iterator[StepMark]:
    """Yield a chart mark for each step that is written in the scenario file and that the run reached."""
    steps = {step.id: step for step in source.story.steps if step.due_us is not None and not step.repeats}
    jumps = source.network.jumps if source.network else {}
    for index, row in enumerate(rows):
        if row.kind == "step" and row.subject in steps:
            step = steps[row.subject]
            yield StepMark(
                int(row.sign),
                step.due_us or 0,
                step.decided_us,
                row.diagram_index,
                index in listed,
                jumps.get(row.subject),
            )


def _list_legend(
    chart: NetworkChartData, latency: LatencyData, elections: Sequence[ElectionMark], say: SectionLocalizer
) -> Iterator[_LegendEntry]:
    """Explain the marks that occur and have no label of their own."""
    states = {period.state for lane in chart.lanes for period in lane.periods}
    if chart.has_rotation:
        yield _LegendEntry("leader", "■", say("leader"))
    if elections or any(lane.elections_us for lane in chart.lanes):
        yield _LegendEntry("election", "◇", say(f"election-{chart.round_word}"))
    yield from (_LegendEntry(state, sign, say(state)) for state, sign in _STATE_SIGNS.items() if state in states)
    if any(lane.commits_us for lane in chart.lanes):
        yield _LegendEntry("block", "❙", say("block"))

    requests = zip(latency.points.due_us, latency.points.latencies_us, latency.points.outcomes, strict=True)
    kinds = {classify_request(due_us, took_us, outcome, chart.limit) for due_us, took_us, outcome in requests}
    yield from (_LegendEntry(kind, sign, say(kind)) for kind, sign in _REQUEST_SIGNS.items() if kind in kinds)


def _describe_sampling(latency: LatencyData | None, say: SectionLocalizer) -> str:
    """Say that only a sample of the requests is drawn; empty if all are."""
    if latency is None or latency.points.total == len(latency.points.due_us):
        return ""
    return say("sampled", count=len(latency.points.due_us), total=latency.points.total)
