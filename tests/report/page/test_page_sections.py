"""A report shows only the sections that have something to say, and names things as its reader knows them."""

import re
from functools import cache

import pytest
from msgspec.structs import replace

from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.simulator.runner import run
from tests.support.report.page_reader import dossier, finding_of, scenario_of, section_of, text_of
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

IDLE = """\
ipchain: 1
title: Three offices
duration: 20 s
consensus: pbft
offices: [EM, GB, AU, JP]
"""
MOTION = (
    "steps: [{id: motion, at: 2 s, propose: {at_office: EM, decision: upgrade, version: v2, voting_period: 10 s}}]\n"
)
POWER_CHECK = "expect: [{id: no-veto, power: {min_to_block: 2}}]\n"
VOTING = {"governance", "power"}


@cache
def run_with(extra_yaml=""):
    return collect_run_data(run(scenario_of(IDLE + extra_yaml)))


def list_sections(data, reader="member"):
    page = render_run_page(data, "en", reader).decode()
    return re.findall(r'<section id="([\w-]+)"[^>]*>\n<details class="fold', page)


def test_the_demo_has_no_section_on_failures_voting_or_targets():
    assert list_sections(dossier("holding")) == [
        "story", "legal", "rights", "must-hold", "interop", "latency", "costs", "setting", "reproduce", "glossary",
    ]  # fmt: skip


def test_a_researcher_still_gets_voting_targets_and_interoperability():
    assert set(list_sections(dossier("holding"), "researcher")) >= {*VOTING, "scorecard", "interop"}


@pytest.mark.parametrize("extra_yaml", [MOTION, POWER_CHECK], ids=["motion", "check"])
def test_a_motion_or_a_check_of_voting_power_brings_the_voting_sections(extra_yaml):
    assert VOTING.isdisjoint(list_sections(run_with()))
    assert set(list_sections(run_with(extra_yaml))) >= VOTING


def test_a_run_without_requests_has_no_section_on_them():
    assert {"story", "rights", "lag", "latency", "throughput"}.isdisjoint(list_sections(run_with(), "researcher"))


@pytest.mark.parametrize(("name", "title"), [("failing", "verdict.ask-first"), ("untested", "verdict.ask-untested")])
def test_a_failed_or_untested_check_comes_first_and_open_under_its_own_heading(name, title):
    section = section_of(dossier(name), "verdict")
    assert list_sections(dossier(name))[0] == "verdict"
    assert text_of(section.find(".//h2")) == wording(title)
    assert "open" in section.find("details").attrib


def test_an_untested_invariant_is_not_reported_as_violated():
    data = dossier("holding")
    first, *others = (check for check in data.must_hold.guarantees if not check.idle)
    checks = (replace(first, verdict="not-tested"), *others)
    finding = finding_of(section_of(replace(data, must_hold=replace(data.must_hold, checks=checks)), "must-hold"))
    holding = wording("verdict.invariants-hold", count=len(others))
    assert finding.endswith(f"{holding} {wording('verdict.guarantees-untested', count=1)}")


def test_the_setup_names_the_protocol_and_what_it_tolerates():
    section = section_of(run_with(), "setting")
    assert "PBFT" in finding_of(section)
    assert wording("verdict.halts-lying", count=2, members=4) in text_of(section)
    assert run_with().head.cautions[0].en in text_of(section)


@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("has_first_sheet", [True, False])
def test_no_id_is_visible_until_a_section_is_opened(language, has_first_sheet):
    """Folders of earlier releases have no first sheet."""
    data = dossier("holding") if has_first_sheet else replace(dossier("holding"), first_sheet=None)
    page = render_run_page(data, language).decode().partition("<body")[2].partition("<footer>")[0]
    without_bodies = re.sub(r'<div class="body">.*?</section>', "", page, flags=re.DOTALL)
    visible_text = re.sub(r"<[^>]*>", " ", without_bodies)

    ids = [item.id for item in (*data.story.steps, *data.story.faults, *data.rights.histories, *data.must_hold.checks)]
    assert "licence-au" in ids
    ids.remove(data.head.scenario)  # a fault has the scenario's name, which the verdict bar shows
    assert [name for name in ids if "-" in name and name in visible_text] == []


def test_the_default_page_adds_the_sections_that_explain_the_measures():
    data = dossier("holding")
    assert set(list_sections(data, None)) - set(list_sections(data)) == {"throughput", "measured"}
    assert len(text_of(section_of(data, "interop"))) > len(text_of(section_of(data, "interop", reader="member")))
    assert data.answer.expected.en in text_of(section_of(data, "must-hold"))


def test_assumed_costs_are_not_among_the_cautions_on_the_protocol():
    assert run_with("costs: {verify: 1 ms}\n").head.cautions == run_with().head.cautions
