"""The network view: its list, its choice of a message diagram, and older folders."""

import re
from html import unescape

import msgspec
import pytest
from msgspec.structs import replace

from ipchain.report.data.phases import MAX_DIAGRAMS
from ipchain.report.data.run import RunData
from ipchain.report.page.network_view import render_network_view
from ipchain.report.page.render import render_run_page
from tests.support.report.network_cases import TEXTS, run_case, run_scenario, write_scenario
from tests.support.report.page_reader import (
    read_page,
    scenario_of,
    text_of,
)
from tests.support.wording.sentences import capitalize, wording

pytestmark = pytest.mark.slow


def render(name, language="en"):
    return str(render_network_view(run_case(name)[2], language))


def list_rows(view):
    """Return the text of each row: those shown at first, and those in the fold."""
    listed, _, folded = view.partition("<details>")
    return [
        [" ".join(unescape(re.sub("<[^>]*>", "", row)).split()) for row in re.findall("<li .*?</li>", part, re.DOTALL)]
        for part in (listed, folded)
    ]


def test_the_demo_lists_its_steps_among_the_events_of_the_network():
    listed, folded = list_rows(render("tour"))
    assert ([row.split()[0] for row in listed], folded) == ([*"123✕4◇5↻67", "0:22"], [])
    committed = wording("network-view.committed", latency="4.4 s")
    effect = capitalize(wording("law.line-with-notice", places="the United Kingdom"))
    assert listed[4] == f"4 0:07 Aurora assigns both to Borealis at EUIPO {committed}. {effect}"
    assert listed[5] == "◇ 0:11 " + capitalize(wording("timeline.view-change", office="EUIPO", round=1))


def test_a_byzantine_behaviour_has_a_line_of_its_own():
    assert f'Byzantine</span> <small class="done">{wording("behaviours.equivocate")}' in render("under-load")
    assert (
        wording("network-view.byzantine", "zh")
        in re.search(r'data-row="attack".*?<small', render("under-load", "zh"))[0]
    )


def test_the_slowest_step_has_the_same_latency_in_the_measures_the_chart_the_list_and_its_panel():
    body = read_page(run_case("lying-office")[2])
    (maximum,) = re.findall(r"(\d+\sms)\s*commit latency \(max\)", text_of(body))
    view = render("lying-office")
    assert all(
        wording.format(maximum) in view for wording in ("{}, step 2", "committed after {}", "Committed after {}")
    )


def test_after_a_fork_the_panel_names_the_office_that_committed_another_block():
    diagram = run_case("lying-office")[2].phases.diagrams[0]
    assert [(lane.reached, lane.has_other_block) for lane in diagram.lanes].count((0, True)) == 1
    assert ">other block</text>" in render("lying-office")


def test_the_demo_does_not_call_a_step_a_request():
    page = render_run_page(run_case("tour")[2], "en").decode()
    assert "Every step succeeded." in page
    assert "6 of 6 requests" not in page
    assert len(page.encode()) <= 350_000


@pytest.mark.sampled_in_ci(15)
@pytest.mark.parametrize("name", [*TEXTS, "tour"])
def test_each_diagram_has_one_button_and_the_first_is_checked_and_listed(name):
    view = render(name)
    count = len(run_case(name)[2].phases.diagrams)
    assert sorted(map(int, re.findall(r'<input [^>]*id="choice-(\d+)"', view))) == list(range(count))
    assert list(map(int, re.findall(r'"network-panel choice-(\d+)"', view))) == list(range(count))
    assert view.count(" checked>") == view.partition("<details>")[0].count('id="choice-0" checked>') == 1
    assert len(view.encode()) < 150_000


def test_the_stylesheet_can_show_each_diagram():
    page = render_run_page(run_case("pbft")[2], "en").decode()
    assert all(f"(#choice-{choice}:checked) .choice-{choice}" in page for choice in range(MAX_DIAGRAMS))


def test_a_dated_run_has_its_list_and_messages_but_no_chart():
    view = render("dated")
    assert "network-chart" not in view
    assert "Messages of step 2" in view
    assert any(row.startswith("2 2026-07-13") for row in list_rows(view)[0])


def test_a_run_without_messages_says_so_and_offers_no_choice():
    view = render_network_view(run_scenario(scenario_of(TEXTS["pbft"]), keep_messages=False)[2], "en")
    assert (view.count("<figure"), view.count("<input"), view.count("<label")) == (1, 0, 0)


def test_a_step_that_never_came_due_has_a_row_without_a_time():
    steps = (
        "{id: filing, at: 2 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}",
        "{after: filing, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}",
    )
    text = write_scenario(duration="5 s", steps=steps, faults=("{at: 1 s, crash: [EM, GB]}",))
    listed, _ = list_rows(render_network_view(run_scenario(scenario_of(text))[2], "en"))
    assert listed[-2] == '2 Ann assigns "nova" to Bob (submitted to JPO) never submitted'


@pytest.mark.parametrize("missing", [("network", "phases"), ("network", "phases", "first_sheet", "answer")])
def test_an_older_folder_still_lists_its_steps_and_faults(missing):
    stored = msgspec.json.decode(msgspec.json.encode(run_case("pbft")[2]))
    older = msgspec.json.encode({field: value for field, value in stored.items() if field not in missing})
    view = render_network_view(msgspec.json.decode(older, type=RunData), "en")
    assert "<svg" not in view
    assert [row.split()[:2] for row in list_rows(view)[0]] == [["1", "0:02"], ["✕", "0:06"], ["2", "0:07"]]


def test_the_view_survives_its_file():
    data = run_case("under-load")[2]
    assert render_network_view(msgspec.json.decode(msgspec.json.encode(data), type=RunData), "zh") == render(
        "under-load", "zh"
    )


def test_markup_in_a_name_stays_text():
    name = "<b>&"
    text = write_scenario(
        "{model: pbft, first_leader: QM}", f'{{QM: {{name: "{name}", near: EM}}, GB: {{}}, JP: {{}}, US: {{}}}}'
    )
    data = run_scenario(scenario_of(text))[2]
    view = render_network_view(replace(data, phases=None), "en")
    assert "<b>" not in view
    assert ">&lt;b&gt;&amp;</text>" in view
    assert any(f"{name}, the leader, crashes" in row for row in list_rows(view)[0])
