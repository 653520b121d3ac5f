"""Holders have the names that the register shows, and a right has one name in every output."""

import html
import json
import re

import pytest

import ipchain
from ipchain.report.answers.compose import build_draft
from ipchain.report.data.run import collect_run_data
from ipchain.report.data.title_places import list_title_locations
from ipchain.report.page.render import render_run_page
from ipchain.report.timeline.build import build_timeline
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers.step_runs import ASSIGNMENT, EXTENSION, FILING, MARK, ask, run_steps
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

RENAMING = {"id": "renaming", "record": {"right": "nova", "at_office": "DE", "new_name": "Zenith"}}
NEW_NAME = "Zenith (formerly Ann)"


def query(office):
    return {"id": f"at-{office.lower()}", "query": {"right": "nova", "at_office": office}}


def map_rows(facts, language="en"):
    timeline = build_timeline(facts, build_draft(facts).step_outcomes)
    return {row.subject: row.text.in_language(language) for row in timeline.rows}


def run_rows(*steps, **settings):
    return map_rows(run_steps(*steps, **settings))


def test_a_query_and_a_certificate_give_the_name_that_was_on_record_then():
    before = query("DE") | {"id": "before"}
    certificate = {"id": "certificate", "certify": {"right": "nova", "at_office": "DE"}}
    rows = run_rows(FILING, before, RENAMING, query("DE"), query("GB"), certificate)
    assert "Zenith" not in rows["before"]
    assert all(NEW_NAME in rows[step] for step in ("at-de", "at-gb", "certificate"))


def test_each_register_answers_with_its_own_name():
    rows = run_rows(
        FILING, EXTENSION, RENAMING, query("DE"), query("JP"), query("US"), offices=["DE", "JP", "GB", "US"]
    )
    assert NEW_NAME in rows["at-de"]
    assert "Zenith" not in rows["at-jp"]
    assert "Ann (now Zenith at DPMA)" in rows["at-us"]


def test_later_steps_and_answers_use_the_new_name_of_a_former_owner():
    terms = {"right": "nova", "at_office": "DE", "from": "bob", "to": "ann"}
    dealings = [{"id": "licence", "license": terms | {"territory": ["DE"]}}, {"id": "pledge", "pledge": terms}]
    facts = run_steps(FILING, RENAMING, ASSIGNMENT, *dealings, query("DE"))

    rows = map_rows(facts)
    assert "Zenith" not in rows["filing"]
    assert all(NEW_NAME in rows[step] for step in ("sale", "licence", "pledge", "at-de"))
    assert "原名 Ann" in map_rows(facts, "zh")["sale"]
    reply = ask(facts, owner="nova")
    assert f"a pledge to {NEW_NAME}" in reply.answer.en
    assert any(f"{NEW_NAME} holds a licence" in ground.en for ground in reply.because)


def test_a_stale_answer_says_that_the_name_had_changed():
    steps = (FILING, RENAMING | {"at": "6 s"}, query("GB") | {"at": "9 s"})
    faults = [{"at": "5 s", "partition": {"isolate": "GB"}}]
    rows = run_rows(*steps, faults=faults, consensus={"model": "hub", "first_leader": "DE"})
    assert wording("law.asked-owner", owners="Ann") + ";" in rows["at-gb"]
    assert pattern("law.asked-other-owner", owners=NEW_NAME).search(rows["at-gb"])


def run_with_metrics(*steps, **settings):
    scenario = {"ipchain": 1, "title": "A change of name", "offices": ["DE", "JP", "GB"], "duration": "20 s"}
    parties = {"ann": {"name": "Ann"}, "bob": {"name": "Bob"}}
    scenario, problems = parse(json.dumps(scenario | {"parties": parties, "steps": steps} | settings), "names")
    assert scenario, problems
    return run(scenario)


def collect_data(*steps, **settings):
    return collect_run_data(run_with_metrics(*steps, **settings))


def test_the_page_gives_a_licensee_its_recorded_name():
    licence = {"license": {"right": "nova", "at_office": "DE", "from": "bob", "to": "ann", "territory": ["DE"]}}
    page = render_run_page(collect_data(FILING, RENAMING, ASSIGNMENT, licence), "en").decode()
    assert f"<dd>{NEW_NAME}</dd>" in re.sub(r"</?(span|bdi)[^>]*>", "", page)


def test_a_bar_ends_with_the_name_in_the_copy_of_its_office():
    data = collect_data(
        FILING,
        RENAMING | {"at": "6 s"},
        ask={"owner": "nova"},
        faults=[{"at": "5 s", "partition": {"isolate": "GB"}}],
        consensus={"model": "hub", "first_leader": "DE"},
    )
    labels = re.findall(r'<span class="says">(.*?)</span>', render_run_page(data, "en").decode())
    assert labels == ["Owner", NEW_NAME, NEW_NAME, "Ann"]


def test_the_last_location_of_a_title_has_the_recorded_name():
    ledgers = {"west": {"offices": ["DE", "GB"], "consensus": "hub"}, "east": {"offices": ["JP"], "consensus": "hub"}}
    links = [{"id": "bridge", "between": ["west", "east"]}]
    result = run_with_metrics(FILING, RENAMING, ledgers=ledgers, links=links)
    ((_, locations),) = list_title_locations(RunFacts(result))
    *_, description = locations[-1]
    assert NEW_NAME in description.localize().en


IMPORTED = """\
ipchain: 1
title: An imported mark is sold
offices: [GB, JP]
parties: [Ann, Bob]
consensus: hub
duration: 15 s
holdings: {JP: register.csv}
steps:
  - {id: sale, at: 5 s, assign: {right: JP-40101, at_office: JP, from: Ann, to: Bob}}
  - {id: renaming, record: {right: JP-40101, at_office: JP, new_name: Zenith}}
  - {query: {right: JP-40102, at_office: JP}}
ask: {owner: JP-40101}
expect:
  - at_end: {right: JP-40101, owner: Bob}
"""


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("other_words", "name"), [("STELLA", "NOVA"), ("Nova", 'NOVA ("JP-40101")')])
def test_an_imported_mark_has_one_name(tmp_path, other_words, name):
    (tmp_path / "register.csv").write_text(
        "number,mark,owner,status,filing date,registration date,expiry date,classes\n"
        "40101,NOVA,Ann,registered,2019-03-04,2019-09-04,2029-09-04,30\n"
        f"40102,{other_words},Ann,registered,2019-03-04,2019-09-04,2029-09-04,9\n"
    )
    (tmp_path / "sale.ipchain.yaml").write_text(IMPORTED)
    result = ipchain.run(tmp_path / "sale.ipchain.yaml")

    page = html.unescape(result.report().html)
    assert f"Ann assigns {name} to Bob" in page
    assert f"Zenith (formerly Bob) owns {name}," in page
    assert f"the assignment of {name} to Bob" in page
    assert wording("check-subject.right-at-end", fields="owner", right="JP-40101") in page  # as the file has it
    assert "<dd>Zenith (formerly Bob)</dd>" in re.sub(r"</?(span|bdi)[^>]*>", "", page)


def test_marks_with_the_same_words_are_told_apart_alike_in_rows_and_answers():
    rival = {"register": MARK | {"right": "rival", "at_office": "JP", "owner": "bob"}}
    facts = run_steps(FILING, rival, ASSIGNMENT)
    assert "NOVA (filed by Ann)" in map_rows(facts)["sale"]
    assert "NOVA (filed by Ann)" in ask(facts, owner="nova").answer.en


def test_the_filing_of_a_right_that_is_named_by_its_id_gives_that_id():
    patent = {"id": "filing", "register": MARK | {"right": "pump", "kind": "patent", "words": "A quiet pump"}}
    assert 'A quiet pump ("pump")' in run_rows(patent)["filing"]


def test_a_query_names_the_other_owners_of_a_right_that_was_sold_for_one_country():
    sale = {"assign": {"right": "nova", "at_office": "DE", "from": "Ann", "to": "Bob", "territory": ["DE"]}}
    rows = run_rows(
        FILING, EXTENSION, query("DE") | {"id": "before"}, sale, query("DE"), offices=["DE", "JP", "GB", "US"]
    )
    assert wording("law.asked-owner", owners="Bob") in rows["at-de"]
    assert "Ann" in rows["at-de"]
    assert rows["before"].count("Ann") == 1
