"""The network chart agrees with the trace and the summary."""

from xml.etree import ElementTree as ET

import pytest
from msgspec.structs import replace

from ipchain.analysis.metrics.service import Service
from ipchain.consensus.catalogue import MODELS
from ipchain.report.charts import network_latency
from ipchain.report.charts.network import _draw_time_axis
from ipchain.report.charts.network_layout import RIGHT_EDGE, WIDTH, spread_positions
from ipchain.report.charts.scale import LinearScale
from ipchain.report.data import network
from ipchain.report.data.run import collect_run_data
from ipchain.report.page.network_view import render_network_view
from ipchain.tools.search.fuzz.campaign import schedule_of
from tests.support.report.network_cases import FILING, LOAD, SALE, TEXTS, run_case, run_scenario, write_scenario
from tests.support.report.network_oracle import Chart, find_all, find_disagreements
from tests.support.report.page_reader import scenario_of

SECOND = 1_000_000


def check(result, summary, data):
    return find_disagreements(render_network_view(data, "en"), result, summary)


def read_chart(name):
    result, _, data = run_case(name)
    return Chart(render_network_view(data, "en"), result.ended_at_us)


def list_texts(parent):
    return [text.text for text in parent.iter("text")]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(16)
@pytest.mark.parametrize(
    "name", [*(name for name in TEXTS if name != "dated"), "tour", "members-change", "lying-office"]
)
def test_the_chart_agrees_with_the_trace_and_the_summary(name):
    assert check(*run_case(name)) == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_the_chart_of_a_short_run_agrees_with_the_trace_and_the_summary(seed):
    crash = "{at: 3 s, for: 2 s, crash: leader}"
    text = write_scenario("raft", "[EM, GB, JP]", "7 s", steps=(FILING, SALE % "3 s"), faults=(crash,))
    assert check(*run_scenario(scenario_of(text), seed=seed, keep_messages=False)) == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("seed", range(8, 8 + 2 * len(MODELS)))
def test_the_chart_of_a_random_run_agrees_with_the_trace_and_the_summary(seed):
    model = list(MODELS)[seed % len(MODELS)]
    schedule = schedule_of(model, seed, liars=seed // len(MODELS) % 2 == 1)
    assert check(*run_scenario(schedule, keep_messages=False)) == []


@pytest.mark.slow
def test_the_label_of_downtime_includes_the_days_that_the_calendar_skips():
    faults = ("{at: 3 s, for: 1 s, crash: [EM, GB]}", "{at: 6 s, for: 3 s, crash: [EM, GB]}")
    text = write_scenario(duration="12 s", steps=(FILING, "{at: 3.5 s, jump: 30 days}"), faults=faults)
    result, summary, data = run_scenario(scenario_of(text), keep_messages=False)
    chart = Chart(render_network_view(data, "en"), result.ended_at_us)
    assert [label.text for label in find_all(chart.svg, "wait-label")] == ["downtime 30 days", "downtime 3 s"]
    assert check(result, summary, data) == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("protocol", "offices", "followers"),
    [
        ("raft", "[EM, GB, JP]", "GB"),
        ("raft", "[EM, GB, JP, US, KR]", "[GB, US]"),
        ("hub", "[EM, GB, JP]", "[GB, JP]"),
        ("pbft", "[EM, GB, JP, US]", "GB"),
    ],
)
def test_a_tolerated_crash_that_is_counted_as_downtime_is_found(protocol, offices, followers, monkeypatch):
    build_account = Service._build_account
    periods = [(6 * SECOND, 10 * SECOND)]
    monkeypatch.setattr(Service, "_build_account", lambda *args: build_account(*args)._replace(periods=periods))
    consensus = f"{{protocol: {protocol}, first_leader: EM}}"
    crash = f"{{at: 6 s, for: 4 s, crash: {followers}}}"
    text = write_scenario(consensus, offices, "18 s", faults=(crash,), more=LOAD % "4 / s")

    (disagreement,) = check(*run_scenario(scenario_of(text), keep_messages=False))

    assert disagreement.startswith("entries were committed during downtime")


def change_lanes(change):
    def plant(data):
        chart = replace(data.network.chart, lanes=tuple(map(change, data.network.chart.lanes)))
        return replace(data, network=replace(data.network, chart=chart))

    return plant


def change_periods(state, change):
    def change_lane(lane):
        periods = (change(period) if period.state == state else period for period in lane.periods)
        return replace(lane, periods=tuple(filter(None, periods)))

    return change_lanes(change_lane)


def change_downtime(change):
    def plant(data):
        chart = replace(data.network.chart, downtime=change(data.network.chart.downtime))
        return replace(data, network=replace(data.network, chart=chart))

    return plant


def change_points(change):
    return lambda data: replace(data, latency=replace(data.latency, points=change(data.latency.points)))


def delay(times, by_us=SECOND // 2):
    return tuple(at_us + by_us for at_us in times)


PLANTED = {
    "no bar for down": change_periods("down", lambda _: None),
    "no bar for cut-off": change_periods("cut-off", lambda period: replace(period, state="paused")),
    "not leader": change_periods("leader", lambda period: replace(period, until_us=period.until_us + SECOND)),
    "not byzantine": change_periods("byzantine", lambda period: replace(period, since_us=0)),
    "no commit at tick": change_lanes(lambda lane: replace(lane, commits_us=delay(lane.commits_us))),
    "no tick for a commit": change_lanes(lambda lane: replace(lane, commits_us=lane.commits_us[1:])),
    "no election at": change_lanes(lambda lane: replace(lane, elections_us=delay(lane.elections_us))),
    "are marked": change_lanes(lambda lane: replace(lane, elections_us=())),
    "longer than the summary's total": change_downtime(lambda periods: periods[1:]),
    "committed during downtime": change_downtime(lambda periods: tuple(delay(span, 3 * SECOND) for span in periods)),
    "no dot for": change_points(lambda points: replace(points, latencies_us=delay(points.latencies_us))),
    "no request is pending": change_points(lambda points: replace(points, outcomes=("open", *points.outcomes[1:]))),
    "no band for a fault": lambda data: replace(data, latency=replace(data.latency, bands=data.latency.bands[1:])),
}


@pytest.mark.slow
@pytest.mark.parametrize("complaint", PLANTED)
def test_the_oracle_finds_a_planted_bug(complaint):
    result, summary, data = run_case("under-load")
    assert any(complaint in line for line in check(result, summary, PLANTED[complaint](data)))


@pytest.mark.slow
def test_the_oracle_finds_requests_wrongly_crossed_out(monkeypatch):
    monkeypatch.setattr(network_latency, "classify_request", lambda *_: "over-limit")
    assert "a cross is below the limit" in check(*run_case("under-load"))


@pytest.mark.slow
def test_faults_states_and_the_limit_are_named():
    assert set(list_texts(read_chart("under-load").svg)) >= {
        "! Byzantine fault", "✕ Crash", "✕ Partition, 2 | 2", "Byzantine leader", "down", "cut off, side A",
        "cut off, side B", "leader, view 2", "limit for p95: 5 s", "waiting",
    }  # fmt: skip
    assert "hub" in list_texts(read_chart("hub").svg)
    assert "downtime ≥ 16 s" in list_texts(read_chart("stalled").svg)


@pytest.mark.slow
def test_the_latency_axis_reaches_a_round_value_that_is_near():
    ticks = find_all(read_chart("tour").svg, "latency-tick")
    assert [tick.text.split() for tick in ticks] == [["100", "ms"], ["1", "s"], ["10", "s"]]


@pytest.mark.slow
def test_a_slow_request_of_the_warm_up_is_not_over_the_limit():
    more = "measure: {warm_up: 15 s}\nexpect: [{limit: {metric: commit_latency, stat: max, below: 2 s}}]"
    text = write_scenario(steps=(FILING.replace("2 s", "7 s"), SALE % "18 s"), more=more)
    result, summary, data = run_scenario(scenario_of(text), keep_messages=False)
    chart = Chart(render_network_view(data, "en"), result.ended_at_us)
    assert max(data.latency.points.latencies_us) > 2 * SECOND
    assert chart.list_marks("over-limit") == []
    assert chart.list_marks("latency-limit")[0][0] == pytest.approx(chart.x(15 * SECOND), abs=0.2)
    assert check(result, summary, data) == []


@pytest.mark.slow
def test_of_many_offices_the_leaders_and_the_filing_office_have_lanes():
    result, _, data = run_case("many-down")
    *own_lanes, others = read_chart("many-down").lanes.items()
    assert len(own_lanes) == 7
    assert {("JP",), *((reign.office,) for reign in data.leaders.periods)} <= dict(own_lanes).keys()
    assert list_texts(others[1]) == [f"{len(result.scenario.offices) - 7} others", "down (some)"]


@pytest.mark.slow
def test_too_many_periods_are_merged_and_say_so(monkeypatch):
    result, summary, _ = run_case("rotation")  # before the patch, because other tests share the cached case
    monkeypatch.setattr(network, "MAX_PERIODS", 5)
    chart = Chart(render_network_view(collect_run_data(result, summary), "en"), result.ended_at_us)
    for lane in chart.lanes.values():
        assert len(find_all(lane, "leader")) <= 5
        assert "leader at times" in list_texts(lane)


@pytest.mark.parametrize("minutes", [1, 10, 60])
def test_the_last_label_of_the_time_axis_ends_at_the_edge_in_any_font(minutes):
    scale = LinearScale(0, minutes * 60 * SECOND, 84, RIGHT_EDGE)
    axis = ET.fromstring(f"<g>{''.join(_draw_time_axis(scale, 0, None))}</g>")
    *_, before_last, last = axis.iter("text")

    assert (float(last.get("x")), last.get("text-anchor")) == (WIDTH, "end")
    assert before_last.get("text-anchor") == "middle"


def test_pins_move_apart_around_their_place_and_stay_on_the_axis():
    assert spread_positions([50, 50, 200], 20, 0, 300) == [40, 60, 200]
    assert spread_positions([0, 1, 2, 299, 300], 20, 0, 300) == [0, 20, 40, 280, 300]
