"""A lawyer who reads a report sees the caveats at once, finds each reason once, and meets no contradiction."""

import re
from functools import cache

import msgspec
import pytest
from msgspec.structs import replace

import ipchain
from ipchain.report.data.legal import ActData
from ipchain.report.data.run import collect_run_data
from ipchain.report.migration.documents import _add_recordals
from ipchain.report.page.glossary import build_glossary
from ipchain.report.page.render import render_run_page
from ipchain.report.page.sections import SECTIONS_FOR
from ipchain.simulator.runner import run
from tests.support.report.page_reader import TableRead, scenario_of, section_of, text_of, texts
from tests.support.report.shipped_runs import run_shipped
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

BOTH = ("en", "zh")
HEAD = "ipchain: 1\ntitle: LUNA\noffices: [DE, GB, JP]\nparties: [Ann, Bob]\n"
RECORDED_DURING_OUTAGE = """\
steps:
  - {at: 2026-01-05, register: {right: luna, kind: trade-mark, words: LUNA, at_office: DE, owner: Ann}}
  - extend: {right: luna, at_office: DE, to: [GB, JP], route: direct}
  - {at: 2027-04-01 10:00, assign: {right: luna, at_office: DE, from: Ann, to: Bob}}
  - {at: 2027-04-02 12:00, record: {right: luna, at_office: GB}}
faults:
  - {at: 2027-03-31, for: 3 days, partition: {isolate: GB}}
"""
FILING = "steps:\n  - register: {{right: luna, kind: {kind}, at_office: DE, owner: Ann}}\n"
GRANT = "  - grant: {right: luna, at_office: DE}\n"
NO_RIGHT = "duration: 5 s\n"


@cache
def run_with(story=RECORDED_DURING_OUTAGE):
    return collect_run_data(run(scenario_of(HEAD + story)))


def read_first_screen(page):
    """Return the HTML above the sections, without what is folded."""
    first_screen = page.partition("<header>")[2].partition('<div id="details"')[0]
    return re.sub(r"<details.*?</details>", "", first_screen, flags=re.DOTALL)


def render_first_screen(data, language="en", reader="member"):
    return read_first_screen(render_run_page(data, language, reader).decode())


def read_assignment(language="en", data=None):
    return TableRead(section_of(data or run_with(), "legal", language), "legal-act-1")


@pytest.mark.parametrize("language", BOTH)
@pytest.mark.parametrize("reader", SECTIONS_FOR)
def test_every_reader_is_warned_without_unfolding_that_no_lawyer_checked_the_law(language, reader):
    assert render_first_screen(run_with(), language, reader).count(wording("legal-notes.unchecked", language)) == 1


def test_the_report_of_several_ledgers_has_the_warning_too():
    assert wording("legal-notes.unchecked") in read_first_screen(run_shipped("stolen-signers").report().html)


def test_a_run_without_a_right_states_no_law_and_has_no_warning():
    assert wording("legal-notes.unchecked") not in render_first_screen(run_with(NO_RIGHT))


def test_the_label_and_the_date_of_a_source_are_explained():
    label = wording("legal.verified")
    assert re.search(rf"s\. 25\(3\), as of \d+ \w+ \d+, {label}\.$", read_assignment().rows[1][-1])
    assert wording("legal-notes.legend", verified=label) in text_of(section_of(run_with(), "legal"))


def test_a_licence_that_cannot_be_recorded_has_its_own_reason_once():
    story = FILING.format(kind="patent") + (
        "  - extend: {right: luna, at_office: DE, to: [JP], route: direct}\n"
        "  - license: {right: luna, at_office: DE, from: Ann, to: Bob, territory: [JP]}\n"
    )
    (row,) = TableRead(section_of(run_with(story), "legal"), "legal-act-1").rows
    assert wording("legal.unrecordable") in row[-1]
    assert "Art. 99" in row[-1]
    assert "declaratory" not in row[-1]
    assert row[-1].count("cannot be recorded") == 1


def test_every_recordal_is_listed_and_none_is_denied_by_its_own_row():
    table = read_assignment()
    assert table.before.endswith("Recorded at DPMA on 1 April 2027. Recorded at UKIPO on 2 April 2027.")
    assert table.rows[0][0] == "DPMA (DE)"
    assert "without recordal" not in table.rows[0][1]


def test_an_older_run_names_the_one_recordal_that_it_stored():
    data = run_with()
    stored_acts = (msgspec.json.decode(msgspec.json.encode(replace(act, recordals=()))) for act in data.legal.acts)
    acts = msgspec.json.decode(msgspec.json.encode(list(map(_add_recordals, stored_acts))), type=tuple[ActData, ...])
    table = read_assignment(data=replace(data, legal=replace(data.legal, acts=acts)))
    assert table.before.endswith("Contract of 1 April 2027. Recorded at DPMA on 1 April 2027.")


def test_only_a_long_delay_stands_beside_the_days_and_it_is_explained():
    delayed = wording("legal.days-and-time", days=1, time="1 day 14 h")
    assert [row[3] for row in read_assignment().rows] == ["0", delayed, "\N{EN DASH}"]
    assert wording("legal-notes.dating") in text_of(section_of(run_with(), "legal"))


@pytest.mark.parametrize("language", BOTH)
def test_a_rule_that_the_reason_states_is_followed_only_by_its_source(language):
    label = wording("legal-notes.source", language, source="|", day="", confidence="").partition("|")[0]
    for row in read_assignment(language).row_elements:
        (note,) = texts(row[-1], "span")
        assert note.startswith(label)


def test_both_counts_of_the_invariants_agree():
    counts = re.findall(r"(\d+) of (\d+) built-in invariants", text_of(section_of(run_with(), "must-hold")))
    assert len(counts) == 2
    assert counts[0] == counts[1]


def test_the_end_of_a_fault_does_not_read_as_its_start():
    scenes = re.sub(r"<[^>]+>", "", render_first_screen(run_with()))
    assert wording("picture.over", fault=wording("caption.cut-off", target="UKIPO", number=1)) in scenes


def test_protection_from_the_day_of_filing_is_explained_once():
    page = render_run_page(run_with(), "en").decode()
    note = wording("legal-notes.no-examination", offices="DPMA, JPO")
    assert (page.count(note), read_first_screen(page).count(note)) == (1, 1)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    "story",
    [FILING.format(kind="work"), FILING.format(kind="trade-mark") + GRANT, FILING.format(kind="patent")],
    ids=["needs no registration", "granted", "pending"],
)
def test_no_examination_is_missed_where_none_was_left_out(story):
    assert "leaves out examination" not in render_first_screen(run_with(story))


def test_the_glossary_omits_meanings_that_the_report_cannot_intend():
    terms = texts(section_of(run_with(), "glossary", "zh"), ".//dt")
    assert {"转让", "登记"} <= set(terms)
    assert {"人工智能", "决定", "生效"}.isdisjoint(terms)
    assert [row[0] for row in build_glossary("决定", "zh").rows] == ["决定"]


def test_an_english_term_inside_a_longer_one_is_not_listed():
    longer_only = build_glossary("The date of receipt counts.", "en")
    both = build_glossary("A date of receipt; receipts.", "en")
    assert [row[0] for row in longer_only.rows] == ["date of receipt"]
    assert [row[0] for row in both.rows] == ["date of receipt", "receipt"]


CHALLENGED = """\
ipchain: 1
title: LUNA
offices: [EM]
consensus: hub
parties: [Ann, Bob]
steps:
  - {at: 2026-01-05, register: {right: luna, kind: trade-mark, nice_classes: [9, 25], at_office: EM, owner: Ann}}
"""
NON_USE = "  - {at: 2033-01-05, challenge: {right: luna, at_office: EM, by: Bob, ground: non-use}}\n"
OPPOSITION = "  - {at: 2026-03-05, oppose: {right: luna, at_office: EM, by: Bob, grounds: earlier mark}}\n"
SURRENDER = "  - surrender: {right: luna, at_office: EM}\n"


def decision(upheld, part=""):
    return f"  - decide: {{right: luna, at_office: EM, upheld: {upheld}{part}}}\n"


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("steps", "outcomes"),
    [
        (NON_USE + SURRENDER + decision("yes"), ["upheld", "moot"]),
        (NON_USE + decision("yes"), ["upheld"]),
        (NON_USE + decision("yes", ", part_of: [9]"), ["partly-upheld"]),
        (OPPOSITION + decision("no"), ["dismissed"]),
        (OPPOSITION + SURRENDER, ["moot"]),
        (NON_USE + SURRENDER, ["pending", "pending"]),
        (NON_USE + SURRENDER + decision("no"), ["dismissed", "stay-ended"]),
        (NON_USE, ["pending"]),
    ],
    ids=lambda value: "+".join(value) if isinstance(value, list) else "",
)
def test_a_request_that_a_later_step_decided_shows_its_final_outcome(steps, outcomes):
    data = collect_run_data(run(scenario_of(CHALLENGED + steps)))
    page = render_run_page(data, "en").decode()
    is_undecided = "pending" in outcomes

    assert [step.final_outcome for step in data.story.steps if step.outcome == "pending"] == outcomes
    assert all(wording(f"story.{outcome}") in page for outcome in outcomes)
    assert (wording("story.pending") in page) == is_undecided
    assert ("incomplete or undecided" in page) == is_undecided


CORRECTED_REGISTRY = """\
ipchain: 1
title: Two companies of one name are split, and two names of one company are merged
duration: 20 s
offices: [DE, GB]
parties: [Ann, Bob]
ledgers: {west: {offices: [DE, GB]}, registry: {offices: [DE, GB], role: registry}}
links: [{between: [registry, west]}]
steps:
  - {id: first, enrol: {party: Ann, at_office: DE, name: Mueller Foods GmbH, country: DE}}
  - {id: namesake, enrol: {party: Bob, at_office: GB, name: Mueller Foods GmbH, country: DE}}
  - split: {enrolments: [namesake], at_office: GB}
  - split: {enrolments: [namesake], at_office: DE}
  - {id: short-name, enrol: {party: Ann, at_office: GB, name: MF GmbH, country: DE}}
  - merge: {enrolments: [first, short-name], at_office: GB}
  - merge: {enrolments: [first, short-name], at_office: DE}
"""


def test_a_correction_that_a_second_office_confirmed_is_decided():
    page = ipchain.run(ipchain.load(CORRECTED_REGISTRY)).report().html
    assert page.count(wording("story.seconded")) >= 2
    assert wording("story.pending") not in page


def test_a_chinese_term_inside_a_longer_one_is_not_listed():
    assert [row[0] for row in build_glossary("被许可人", "zh").rows] == ["被许可人"]
