"""The table of days with which a comparison of legal designs opens."""

import re
from datetime import date, datetime

import msgspec
import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.metrics.targets import Target
from ipchain.report.comparison import days
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.data import ComparisonPageData, gather_comparison
from ipchain.report.comparison.days import build_day_tables, build_opening_tables
from ipchain.report.comparison.markdown import format_comparison_markdown
from ipchain.report.comparison.page import build_comparison_sheet
from ipchain.report.page.words import Localizer
from ipchain.simulator.comparisons.comparison import rebuild_comparison
from tests.support.report.comparison_story import comparison, print_comparison, shown

STORY = """\
ipchain: 1
consensus: hub
offices:
  EM: {recordal_time: 14 days}
  JP: {recordal_time: 30 days}
  US: {recordal_time: 3 days}
  KE: {}
parties: [Alder, Birch]
steps:
  - {at: 2027-01-11, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder, words: NOVA}}
  - {extend: {right: nova, at_office: EM, to: [JP, KE], route: direct}}
  - {register: {right: valve, kind: patent, at_office: US, owner: Alder}}
  - {at: 2027-03-11, id: mark, assign: {right: nova, at_office: EM, from: Alder, to: Birch, signed: 2027-03-01}}
  - {at: 2027-03-11, id: patent, assign: {right: valve, at_office: US, from: Alder, to: Birch, signed: 2027-03-01}}
"""
DESIGNS = STORY + "compare: {axes: {recordal: [one-office, each-office, forwarded]}, seeds: 1}\n"
ENGLISH = Localizer("en")
NO, UNKNOWN = ENGLISH.say("days.ineffective"), ENGLISH.say("days.unknown")


def read_fields(table):
    return {label: dict(zip(table.headings[1:], fields, strict=True)) for label, *fields in table.rows}


def plant(change_runs):
    """Gather the page's data from changed records of the runs."""
    real = comparison(DESIGNS)
    planted = rebuild_comparison(
        real.scenario,
        change_runs(real.runs),
        cells=list(real.cells),
        seeds=(1, 2),
        signatures="ideal",
        strict=False,
        ended="completed",
    )
    return gather_comparison(planted, summarize_comparison(planted), "")


def test_the_days_are_the_delay_of_the_request_plus_the_processing_times():
    mark, patent = build_day_tables(shown(DESIGNS), ENGLISH)

    assert read_fields(mark) == {
        "one-office": {"EM": str(10 + 14), "JP": NO, "KE": UNKNOWN},
        "each-office": {"EM": str(10 + 14), "JP": str(10 + 30), "KE": UNKNOWN},
        "forwarded": {"EM": str(10 + 14), "JP": str(10 + 14 + 30), "KE": UNKNOWN},
    }
    assert [dealing.is_measured for dealing in shown(DESIGNS).dealings] == [True, False]
    assert patent.headings[1:] == ["US"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("design", ["one-office", "each-office", "forwarded"])
def test_the_days_agree_with_the_answers_of_a_single_run(design):
    questions = "ask: [{legal_effect: {of: mark, as_of: 2027-12-01}}, {legal_effect: {of: patent, as_of: 2027-12-01}}]"
    answer = ipchain.run(ipchain.load_text(f"{STORY}recordal: {design}\n{questions}")).answer
    expected = {}
    for row in (row for question in answer.questions for row in question.table.rows):
        expected[row.office] = row.value.en
        if row.value.en == "yes":
            day = re.search(r"\d+ \w+ 2027", " ".join(detail.en for detail in row.details))
            since = datetime.strptime(f"{day[0]} +0000", "%d %b %Y %z").date()
            expected[row.office] = str((since - date(2027, 3, 1)).days)
    mark, patent = (read_fields(table)[design] for table in build_day_tables(shown(DESIGNS), ENGLISH))

    assert mark | patent == expected


@pytest.mark.parametrize("language", ["en", "zh"])
def test_every_output_of_a_stored_comparison_opens_with_the_table(language):
    page_data = msgspec.json.decode(msgspec.json.encode(shown(DESIGNS)), type=ComparisonPageData)
    title = build_day_tables(page_data, Localizer(language))[0].caption
    lines = print_comparison(page_data, language=language)
    markdown = format_comparison_markdown(page_data, language)

    assert ["forwarded", "24", "54"] in [line.split()[:3] for line in lines[lines.index(title) :][:5]]
    assert build_comparison_sheet(page_data, language).tables[0].title == title
    assert markdown.index("| 24 | 54 |") < markdown.index("\n## ")


def test_seeds_that_differ_give_a_range_and_an_unfinished_run_gives_nothing():
    def add_seed(runs):
        mark = runs[0].dealings[0]
        targets = (Target("EM", "effective", 31, notice_days=4), Target("JP", "effective", 7))
        other = (replace(mark, targets=targets),)
        unfinished = replace(runs[1], seed=2, ended="budget", dealings=other)
        return [*runs, replace(runs[0], seed=2, dealings=other), unfinished]

    fields = read_fields(build_day_tables(plant(add_seed), ENGLISH)[0])

    assert (fields["one-office"]["EM"], fields["one-office"]["JP"]) == ("24\N{EN DASH}31 (4\N{EN DASH}24)", f"7 / {NO}")
    assert fields["each-office"]["EM"] == "24"


def test_of_many_dealings_those_that_differ_open_and_the_details_have_all():
    def add_dealings(runs):
        return [replace(run, dealings=(*[run.dealings[1]] * 200, run.dealings[0])) for run in runs]

    page_data = plant(add_dealings)
    opening = build_opening_tables(page_data, ENGLISH)

    assert (len(opening), opening[0].headings[1:]) == (6, ["EM", "JP", "KE"])
    assert format_comparison_markdown(page_data).count("| US |") == 5 + 200


@pytest.mark.slow
def test_of_many_options_the_first_screen_compares_the_designs_with_all_else_equal(monkeypatch):
    monkeypatch.setattr(days, "_MAX_OPENING_ROWS", 2)
    comparing = """\
compare:
  axes: {recordal: [one-office, each-office], steps.3.assign.signed: [2027-03-01, 2027-03-06]}
  exclude: [{recordal: one-office, steps.3.assign.signed: 2027-03-01}]
  seeds: 1
"""
    (table,) = build_opening_tables(shown(STORY + comparing), ENGLISH)

    assert [fields["EM"] for fields in read_fields(table).values()] == [str(5 + 14)] * 2
    assert "2027-03-06" in table.caption


@pytest.mark.slow
def test_the_legend_explains_only_the_marks_that_occur_and_says_that_pledges_are_left_out():
    legend = days.describe_opening_tables(shown(DESIGNS.replace("one-office, ", "")), ENGLISH)

    assert ENGLISH.say("days.means-ineffective") not in legend
    assert "Pledges" in legend
