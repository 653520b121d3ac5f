"""Renders a run's network view: the chart, the messages of the chosen step or election, and "What happened".

The rows of the list hold radio buttons, and `network_view.css` shows the panel of the checked one. No script is needed.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final, NamedTuple

from markupsafe import Markup

from ipchain.report.charts.network import ElectionMark, StepMark, draw_network_chart
from ipchain.report.charts.network_latency import classify_request
from ipchain.report.data.latency import LatencyData
from ipchain.report.data.network import NetworkChartData
from ipchain.report.data.run import RunData
from ipchain.report.page.event_list import EventRow, choose_listed_rows, list_event_rows
from ipchain.report.page.frame import render_template
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

STYLES: Final = ("page/assets/network_view.css",)

MAX_FOLDED_ROWS: Final = 60
"""The most rows in the fold below the list. The section on the steps has many more."""

_REQUEST_SIGNS: Final = {"request": "●", "over-limit": "✕", "refused": "○", "pending": "▲"}


class _LegendEntry(NamedTuple):
    kind: str
    sign: str
    meaning: str


def render_network_view(run: RunData, language: Language) -> Markup:
    """Render the view. What an older run folder lacks is left out; it still lists its steps and faults."""
    say = SectionLocalizer(language, "network-view", run.head)
    network = run.network
    rows = list_event_rows(run.story, network, run.first_sheet, run.answer, run.head.ended_at_us, say)
    choices: dict[int, int] = {}
    panels: list[Markup] = []
    elections: list[ElectionMark] = []

    listed = choose_listed_rows(rows, [index for index, choice in choices.items() if choice == 0])
    folded = [index for index in range(len(rows)) if index not in listed]
    shown_folded = sorted({*folded[:MAX_FOLDED_ROWS], *(index for index in folded if index in choices)})
    omitted_count = len(folded) - len(shown_folded) + (sum(network.timeline.omitted.values()) if network else 0)

    chart = Markup()
    legend: Sequence[_LegendEntry] = ()
    if network and network.chart and run.latency:
        steps = list(_mark_steps(run, rows, choices, listed))
        chart = draw_network_chart(network, run.latency, steps, elections, say)
        legend = list(_list_legend(network.chart, run.latency, say))

    return render_template(
        "network_view.html.j2",
        say,
        run.head.language,
        commit_rule=network.commit_rule if network else None,
        chart=chart,
        legend=legend,
        sampling=_describe_sampling(run.latency, say) if chart else "",
        panels=panels,
        listed=[(rows[index], choices.get(index)) for index in sorted(listed)],
        folded=[(rows[index], choices.get(index)) for index in shown_folded],
        omitted_count=omitted_count,
        has_dates=any(len(row.time) > len("0:00:00") for row in rows),
        has_elections=bool(elections),
    )


def _mark_steps(
    run: RunData, rows: Sequence[EventRow], choices: dict[int, int], listed: set[int]
) -> Iterator[StepMark]:
    steps = {step.id: step for step in run.story.steps}
    jumps = run.network.jumps if run.network else {}
    for index, row in enumerate(rows):
        if row.kind != "step" or steps[row.subject].due_us is None:
            continue
        new_date = date.fromisoformat(jumps[row.subject]) if row.subject in jumps else None
        decided_us = steps[row.subject].decided_us
        yield StepMark(int(row.sign), row.at_us, decided_us, choices.get(index), index in listed, new_date)


def _list_legend(chart: NetworkChartData, latency: LatencyData, say: SectionLocalizer) -> Iterator[_LegendEntry]:
    """Explain the marks that occur and have no label of their own."""
    states = {period.state for lane in chart.lanes for period in lane.periods}
    if chart.has_rotation:
        yield _LegendEntry("leader", "■", say("leader"))
    if any(lane.elections_us for lane in chart.lanes):
        yield _LegendEntry("election", "◇", say(f"election-{chart.round_word}"))
    if "disturbed" in states:
        yield _LegendEntry("disturbed", "▬", say("disturbed"))
    if any(lane.commits_us for lane in chart.lanes):
        yield _LegendEntry("block", "❙", say("block"))

    requests = zip(latency.points.fates, latency.points.took_us, strict=True)
    kinds = {classify_request(outcome, took_us, chart.limit) for outcome, took_us in requests}
    yield from (_LegendEntry(kind, sign, say(kind)) for kind, sign in _REQUEST_SIGNS.items() if kind in kinds)


def _describe_sampling(latency: LatencyData | None, say: SectionLocalizer) -> str:
    """Say that only a sample of the requests is drawn; empty if all are."""
    if latency is None or latency.points.of == len(latency.points.due_us):
        return ""
    return say("sampled", count=len(latency.points.due_us), total=latency.points.of)
