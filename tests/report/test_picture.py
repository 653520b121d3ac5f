"""The picture shows what the trace says, for any number of offices and steps."""

import re
import tempfile
from datetime import date
from functools import cache
from itertools import combinations, pairwise
from math import dist

import pytest
from msgspec.structs import replace

from ipchain.api.result import reading_of
from ipchain.report.charts import office_map
from ipchain.report.charts.time_line import TimelineAxis
from ipchain.report.data.ledgers import collect_ledgers_data
from ipchain.report.data.picture import OfficeLocation
from ipchain.report.data.run import FILE, RunData, collect_run_data
from ipchain.report.migration.page_data import backfill_run_data
from ipchain.report.page import frame, picture
from ipchain.report.page.alone import render_standalone_picture
from ipchain.report.page.render import render_run_page
from ipchain.report.page.scenes import PictureSource, SceneDescriber
from ipchain.report.result_folder import ResultFolder
from ipchain.report.run_files import write_run_folder
from ipchain.scenario.data.offices import INVENTED_CODES, list_offices_with_file
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run
from tests.support.report.byzantine_story import LIE
from tests.support.report.page_reader import dossier, scenario_of
from tests.support.report.results import MAKING
from tests.support.report.shipped_runs import collect_shipped_data, run_shipped
from tests.support.wording.sentences import wording

HEAD = "ipchain: 1\ntitle: A picture\nparties:\n  aurora: {name: Aurora, home: EM}\n"


@cache
def played(text, *overrides):
    if "\n" in text:
        return collect_run_data(run(scenario_of(text)))
    return collect_run_data(run(load(text, overrides=overrides))) if overrides else collect_shipped_data(text)


def view(data, language="en"):
    return picture.build_drawing(
        SceneDescriber(PictureSource(data.picture, data.head, data.story, data.answer), language)
    )


def styles(row):
    return [one.appearance.style for one in row.segments]


def rows_of(shown):
    return {row.name: row for row in shown.bars.rows}


def words_at(shown, place):
    return {office.code: word for office, (_, _, word) in zip(shown.offices, shown.frames[place].offices, strict=True)}


def with_style(shown, place, name):
    looks = zip(shown.offices, shown.frames[place].offices, strict=True)
    return [office.code for office, (style, _, _) in looks if style == name]


def test_it_opens_where_the_registers_differ_and_a_request_waits():
    data = dossier("holding")
    shown = view(data)
    assert words_at(shown, shown.opening) == {
        "EM": "Borealis Trading",
        "RU": "Borealis Trading",
        "AU": f"{wording('picture.cut-off')}, Aurora Foods",
    }
    assert data.picture.scenes[shown.opening].waiting == {"AU": 1}
    assert sorted(shown.frames[shown.opening].link_classes) == ["cut", "cut", "up"]
    assert set(data.picture.scenes[shown.opening].behind) == {"AU"}
    assert set(words_at(shown, -1).values()) == {"Borealis Trading"}
    assert set(shown.frames[-1].link_classes) == {"up"}


@pytest.mark.slow
def test_the_leader_of_every_scene_is_the_one_that_the_leaders_chart_has():
    crash = "faults: [{at: 5 s, for: 8 s, crash: leader}]\n"
    data = played(f"{HEAD}offices: [EM, RU, AU]\nconsensus: raft\nduration: 20 s\n{crash}")
    for scene in data.picture.scenes:
        at = scene.when[1] - (scene.kind == "end")
        assert [one.office for one in data.leaders.periods if one.since_us <= at < one.until_us] == scene.leader.split()
    kinds = [scene.kind for scene in data.picture.scenes]
    assert not data.picture.scenes[kinds.index("fault")].leader
    assert kinds.index("fault") < kinds.index("leader")


@pytest.mark.slow
def test_a_run_whose_calendar_jumps_is_drawn_on_the_calendar():
    data = played("licence-record-matrix")
    shown, scenes = view(data), data.picture.scenes
    days = {data.story.steps[scene.index].id: scene.when[0] for scene in scenes if scene.kind == "step"}
    assert (days["designations"], days["record-licence"]) == (date(2026, 3, 2), date(2026, 10, 2))
    assert {"2 Mar", "2 Oct"} <= {label for _, label, _ in shown.bars.ticks}
    signed = next(place for place, scene in enumerate(scenes) if scene.when[0] == date(2026, 8, 3))
    assert with_style(shown, signed, "on") == ["US", "CA", "IN"]
    assert with_style(shown, shown.opening, "on") == ["EM", "GB", "US", "CA", "IN"]
    assert len(with_style(shown, shown.opening, "off")) == 6


@pytest.mark.slow
def test_a_refusal_by_an_unverified_rule_is_marked_in_the_scene_the_story_and_the_life_of_the_right():
    steps = """\
  - register: {right: chair, kind: design, at_office: AU, owner: aurora}
  - oppose: {right: chair, at_office: AU, by: rival, grounds: Not new}
"""
    text = f"{HEAD}  rival: {{name: Rival, home: EM}}\noffices: [EM, AU]\nduration: 20 s\nsteps:\n{steps}"
    shown = render_run_page(played(text), "en").decode()
    for section in ("picture", "story", "rights"):
        body = shown.partition(f'<section id="{section}"')[2].partition("</section>")[0]
        assert re.search(r'refused[^<]*(</span>)? <span class="doubt">', body), section


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "lines", "broken"),
    [
        ("partition: {isolate: AU}", ["cut", "cut", "up"], ["AU"]),
        ("broker: down", ["cut"] * 3, ["EM", "RU", "AU"]),
        ("slow: {link: [EM, RU], delay: x 5}", ["up", "up", "weak"], []),
        ("crash: RU", ["up"] * 3, ["RU"]),
    ],
)
def test_a_fault_shows_on_the_lines_and_offices_that_it_hits_and_no_longer(fault, lines, broken):
    data = played(f"{HEAD}offices: [EM, RU, AU]\nduration: 20 s\nfaults:\n  - {{at: 5 s, for: 5 s, {fault}}}\n")
    shown, kinds = view(data), [scene.kind for scene in data.picture.scenes]
    during = kinds.index("fault")
    assert (sorted(shown.frames[during].link_classes), with_style(shown, during, "stop")) == (lines, broken)
    assert (set(shown.frames[-1].link_classes), with_style(shown, -1, "stop")) == ({"up"}, [])


@pytest.mark.slow
def test_a_folder_without_a_picture_gets_the_same_one_from_its_events(tmp_path):
    result = run(scenario_of(LIE))
    folder = write_run_folder(result, tmp_path, MAKING, keep_trace=True).folder
    data = ResultFolder(folder).json(FILE, RunData)
    assert backfill_run_data(replace(data, picture=None), folder).picture == data.picture is not None
    (folder / "data/events.jsonl").unlink()
    assert backfill_run_data(replace(data, picture=None), folder).picture is None
    assert b'id="picture"' not in render_run_page(replace(data, picture=None), "en")


@pytest.mark.slow
def test_compiled_templates_are_kept_and_a_damaged_one_is_compiled_again(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    data, pages = played(LIE), []
    for _ in range(2):
        frame._get_environment.cache_clear()
        pages.append(render_run_page(data, "en"))
        kept = list(tmp_path.rglob("*.cache"))
        assert len(kept) >= 3
        for file in kept:
            file.write_bytes(file.read_bytes()[:30])
    frame._get_environment.cache_clear()
    assert pages[0] == pages[1]


@pytest.mark.slow
@pytest.mark.parametrize(("faults", "has_map"), [("", False), ("faults: [{at: 2 s, for: 1 s, crash: EM}]\n", True)])
def test_one_office_has_a_map_only_with_a_fault(faults, has_map):
    shown = view(played(f"{HEAD}offices: [EM]\nduration: 5 s\n{faults}"))
    assert (shown.layout is not None, len(shown.bars.rows), shown.links) == (has_map, 1, ())


@pytest.mark.slow
def test_all_offices_that_there_can_be_stand_apart_and_inside_the_map():
    invented = "".join(f"  {code}: {{name: Invented {code}, near: EM}}\n" for code in sorted(INVENTED_CODES))
    offices = "".join(f"  {code}: {{}}\n" for code in list_offices_with_file()) + invented
    places = [
        OfficeLocation(one.code, one.latitude_udeg, one.longitude_udeg)
        for one in scenario_of(f"{HEAD}offices:\n{offices}").offices
    ]
    nowhere = [OfficeLocation(place.office, 0, 0) for place in places]
    for some in (places, nowhere, nowhere[:2]):
        layout = office_map.lay_out_map(tuple(some))
        points = layout.points.values()
        assert min(dist(*pair) for pair in combinations(points, 2)) > 26
        assert all(16 < x < office_map.WIDTH - 16 and 16 < y < layout.height - 16 for x, y in points)
    assert len(places) >= 37


def test_beyond_forty_offices_each_stays_at_its_place_and_equal_bars_are_shared():
    data = dossier("holding")
    places = tuple(
        OfficeLocation(f"O{number}", 400_000 * number, 1_500_000 * number - 60_000_000) for number in range(112)
    )
    (subject,) = data.picture.subjects
    tracks = subject.tracks | {place.office: subject.tracks["EM"] for place in places}
    many = replace(data.picture, locations=data.picture.locations + places, subjects=(replace(subject, tracks=tracks),))
    shown = view(replace(data, picture=many))
    assert (shown.size, len(shown.offices), len(shown.bars.rows)) == ("many", 115, 3)
    assert shown.bars.rows[0].name == "IP Australia"
    assert (
        len(picture.render_picture(PictureSource(many, data.head, data.story, data.answer), "en", with_land=False))
        < 30_000
    )


@pytest.mark.parametrize("last", [date(2026, 3, 2), date(2026, 3, 20), date(2027, 2, 1), date(9999, 12, 31)])
def test_the_calendar_names_its_days_in_order_and_moments_of_one_day_stand_apart(last):
    first = date(2026, 3, 2)
    axis = TimelineAxis([(first, 0), (first, 5), (last, 5), (last, 9)], is_calendar=True)
    assert [day for _, day in sorted(axis.iter_day_ticks())] == sorted({first, last})
    assert all(other - one > 1 for one, other in pairwise(axis.positions))
    assert (axis.positions[0], axis.positions[-1], len(axis.waits)) == (0, 100, int(last != first))


def test_two_close_days_are_drawn_wider_than_half_a_year():
    days = [date(2026, 1, 15), date(2026, 7, 13), date(2026, 7, 16), date(2027, 1, 16)]
    axis = TimelineAxis([(day, 0) for day in days], is_calendar=True)
    assert axis.positions[2] - axis.positions[1] > axis.positions[1] - axis.positions[0]
    assert axis.waits == [tuple(axis.positions[:2]), tuple(axis.positions[2:])]


# ---- the question chooses the subject


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("overrides", "day", "reaches"), [((), "16 Jul 2026", False), (("dated_by=receipt",), "15 Jan 2026", True)]
)
def test_a_question_of_rank_shows_the_filings_of_one_priority_and_its_last_day(overrides, day, reaches):
    shown = view(played("priority-race", *overrides))
    rows = rows_of(shown)
    assert {name: row.answer for name, row in rows.items()} == dict.fromkeys(
        ("IP Australia", "CNIPA", "EUIPO"), "15 Jan 2026"
    ) | {"JPO": day}
    assert [name for name, row in rows.items() if row.answers_question] == ["JPO"]
    assert (styles(rows["EUIPO"]), "reach" in styles(rows["JPO"])) == (["reach", "wait", "on"], reaches)
    cut = [one for one in rows["JPO"].segments if one.appearance.style == "stop"]
    assert cut[0].x < shown.bars.deadline[0] < cut[-1].x + cut[-1].width


@pytest.mark.slow
def test_offices_that_agree_share_one_bar_and_a_stolen_key_has_its_own():
    data = played("stolen-key")
    key, offices = view(data).bars.rows
    assert not data.picture.is_calendar
    assert (styles(key), styles(offices), offices.answer) == (
        ["stop", "off", "off"],
        ["past", "doubt"],
        "Nightly Trade",
    )
    assert key.segments[0].x < offices.segments[1].x < key.segments[1].x


def test_an_owner_in_law_who_is_not_on_the_record_stands_at_that_office_only():
    says = {name: row.answer for name, row in rows_of(view(dossier("holding"))).items()}
    assert [name for name, text in says.items() if "Aurora Foods" in text] == ["Rospatent"]
    assert all(text.startswith("Borealis Trading") for text in says.values())


@pytest.mark.slow
def test_a_question_about_a_later_day_draws_term_grace_and_end():
    filing = "steps: [register: {right: it, kind: trade-mark, at_office: DE, owner: aurora, words: SAFARI}]\n"
    ask = "ask: {status: {right: it, as_of: 2037-01-01}}\n"
    shown = view(played(f"{HEAD}offices: [DE, EM]\ncalendar: 2026-01-13\n{filing}{ask}"))
    (row,) = shown.bars.rows
    assert shown.frames[shown.opening].x == 100
    assert [(one.appearance.style, one.since[0]) for one in row.segments] == [
        ("on", date(2026, 1, 13)),
        ("doubt", date(2036, 1, 14)),
        ("off", date(2036, 7, 15)),
    ]
    assert row.answer == wording("picture.is-no")


@pytest.mark.slow
def test_a_copy_that_loses_a_final_sale_shows_the_earlier_owner_again():
    data = played("joint-rewrite")
    tracks = data.picture.subjects[0].tracks.values()
    assert len(view(data).bars.rows) == 1
    assert {tuple(one.owners == track[0].owners for one in track[:3]) for track in tracks} == {(True, False, True)}


@pytest.mark.slow
def test_a_vote_shows_the_motion_each_ballot_and_who_is_no_member_yet():
    data = played("who-may-join")
    motion, *offices = view(data).bars.rows
    assert (styles(motion), motion.answers_question) == (["wait", "stop"], True)
    ballots = {office: track[-1].code for office, track in data.picture.subjects[0].tracks.items()}
    assert sorted(ballots.values()) == ["no", "yes", "yes", "yes"]
    assert sum(row.segments[0].appearance.label == wording("picture.outside") for row in offices) == 2


@pytest.mark.slow
def test_the_offices_of_one_ledger_share_a_bar_and_a_title_that_moves_has_its_own():
    result = run_shipped("stolen-signers")
    summary, facts = reading_of(result)
    data = collect_ledgers_data(facts, summary, "en")
    shown = picture.build_drawing(
        SceneDescriber(PictureSource(data.picture, data.names, data.story, summary.answer), "en")
    )
    assert styles(shown.bars.rows[0]) == ["on", "wait", "on"]
    assert [row.name for row in shown.bars.rows[-2:]] == [
        wording("picture.on-ledger", name=one) for one in ("west", "east")
    ]
    assert {"between", "weak"} <= {line for still in shown.frames for line in still.link_classes}


@pytest.mark.slow
def test_the_picture_alone_is_that_of_the_report_without_its_land():
    result = run_shipped("stolen-key")
    for language, alone in render_standalone_picture(*reading_of(result)).items():
        assert alone.partition("</section>")[0].strip() in result.report(language).html
        assert len(alone) < 12_000
        assert "<defs>" not in alone
    assert render_standalone_picture(*reading_of(result), question=1) != render_standalone_picture(*reading_of(result))


# ---- the story as rows


@pytest.mark.slow
def test_the_first_sheet_shows_the_rows_that_concern_the_question_and_folds_the_others():
    sheet = played("priority-race").first_sheet
    shown = [row.id for row in sheet.rows]
    assert shown.index("dated_by") < shown.index("japan-cut-off") < shown.index("mark-at-jp")
    assert "first-patent" in {row.id for row in sheet.collapsed_rows}
    assert [row.id for row in sheet.rows if row.outcome] == ["mark-at-jp"]


@pytest.mark.slow
def test_data_of_an_earlier_release_without_rows_still_gets_its_picture():
    data = dossier("holding")
    text = render_run_page(replace(data, first_sheet=None, picture=replace(data.picture, overlay=None)), "en").decode()
    assert text.count('class="bar-row') == 4
    assert data.answer.expected.en in text


@pytest.mark.slow
def test_a_validated_patent_is_only_granted_at_the_epo():
    data = played("ep-fee-in-one-state", "ask={status: pump}")
    (subject,) = (subject for subject in data.picture.subjects if subject.kind == "status")

    assert (subject.tracks["EP"][-1].code, subject.tracks["EP"][-1].owners) == ("granted", ())
    assert ">granted<" in render_run_page(data, "en").decode()
