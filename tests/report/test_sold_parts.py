"""After a partial sale, every check, answer, picture and table names the owner of each office and class.

In `STORY`, Japan is sold and resold, class 25 is sold in the UK, and class 25 in Switzerland is sold and bought back.
"""

from datetime import date
from functools import cache
from xml.etree import ElementTree as ET

import pytest

import ipchain
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.api.export import export, table
from ipchain.foundation.trace import EntryExecuted
from ipchain.interop.certificate_file import read_certificate
from ipchain.report.answers.figures import get_outcomes
from ipchain.report.answers.on_owner import answer_owner
from ipchain.report.answers.on_status import answer_status
from ipchain.report.captions import caption_finished_step
from ipchain.report.data.tracks import TrackBuilder, find_change_at
from ipchain.rights.office_law.reasons import REASONS
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.sentence import iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.shared_title import LACK_OF_TITLE, OTHER_INTENDED_REASONS
from ipchain.simulator.runner import run as run_scenario
from ipchain.tools.workbench.answers import _list_right_options
from tests.support.report.stored_runs import read_stored_facts
from tests.support.wording.sentences import pattern, wording

MODES = ["one-title", "cross-checked", "separate"]
MARK = (
    "{at: 2027-02-01, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}}",
    "{at: 2027-03-02, extend: {right: nova, at_office: GB, to: [JP, CH], route: direct}}",
)


def step(day, verb, office, terms="", name=""):
    return f"{{{name and f'id: {name}, '}at: {day}, {verb}: {{right: nova, at_office: {office}, {terms}}}}}"


JAPAN = step("2029-02-06", "assign", "JP", "from: Ann, to: Bob, territory: [JP]")
UK_CLASS = step("2029-06-05", "assign", "GB", "from: Ann, to: Bob, territory: [GB], part_of: [25]")
STORY = (
    JAPAN,
    UK_CLASS,
    step("2030-02-05", "assign", "CH", "from: Ann, to: Bob, territory: [CH], part_of: [25]"),
    step("2030-06-04", "assign", "JP", "from: Bob, to: Cy, territory: [JP]"),
    step("2031-02-04", "assign", "CH", "from: Bob, to: Ann, territory: [CH], part_of: [25]"),
    step("2031-06-03", "license", "JP", "from: Cy, to: Dee, territory: [JP], royalty: {amount: 9 EUR, every: 1 year}"),
    step("2031-07-01", "pledge", "GB", "from: Bob, to: Oak, part_of: [25]"),
    *(step("2032-07-06", "query", office, name=f"read-{office.lower()}") for office in ("GB", "JP", "CH")),
)
TRUE = (
    "owner: Cy, owner_in_law: Cy, holder_name: Cy, at_offices: [JP]",
    "licensees: [Dee], status: registered, classes: [9, 25], pledgees: [], last_day: 2037-03-02, at_offices: [JP]",
    "owner: Ann, owner_in_law: Ann, classes: [9, 25], at_offices: [CH]",
    "owner: Ann, classes: [9], pledgees: [], at_offices: [GB]",
    "owner: Bob, owner_in_law: Bob, classes: [25], at_offices: [GB]",
    "pledgees: [Oak], licensees: [], at_offices: [GB]",
    "licensees: [Dee], status: registered",
)
FALSE = (
    *(f"{key}: {party}" for key in ("owner", "owner_in_law", "holder_name") for party in ("Ann", "Bob", "Cy")),
    *(
        f"{key}: {party}, at_offices: [{offices}]"
        for key in ("owner", "owner_in_law", "holder_name")
        for offices in ("GB", "JP", "JP, CH")
        for party in ("Ann", "Bob")
    ),
    "owner: Bob, at_offices: [CH]",
    "owner: Ann, classes: [9, 25], at_offices: [GB]",
    "owner: Ann, classes: [25], at_offices: [GB]",
    "licensees: []",
    "licensees: [], at_offices: [JP]",
    "pledgees: []",
    "pledgees: [], at_offices: [GB]",
    "status: expired, at_offices: [JP]",
    "last_day: 2037-03-03, at_offices: [JP]",
)
OTHER_CHECKS = (
    "priority_date: {right: nova, at_office: JP, day: 2027-03-02}",
    "owed: {right: nova, by: Dee, to: Cy, exactly: 9 EUR}",
)


def at_end(*terms):
    return tuple(f"at_end: {{right: nova, {term}}}" for term in terms)


def write(*steps, more="", expect=(), ask="{owner: nova}", offices="[GB, JP, CH]"):
    lines = [
        f"ipchain: 1\ntitle: Parts\nconsensus: hub\noffices: {offices}\nparties: [Ann, Bob, Cy, Dee, Oak]",
        f"built_in: off\n{more}\nask: {ask}\nsteps:",
        *(f"  - {line}" for line in (*MARK, *steps)),
        *(("expect:",) if expect else ()),
        *(f"  - {{id: check-{number}, {check}}}" for number, check in enumerate(expect)),
    ]
    return "\n".join(lines) + "\n"


def run(*steps, **options):
    return ipchain.run(ipchain.load_text(write(*steps, **options), "parts"))


def read_facts(*steps, **options):
    return RunFacts(run_scenario(ipchain.load(write(*steps, **options)).value, measured=False))


def judge(*steps, expect, **options):
    verdicts = {verdict.id: verdict.finding.name for verdict in run(*steps, expect=expect, **options).verdicts}
    return [verdicts[f"check-{number}"] for number in range(len(expect))]


@cache
def run_story(mode):
    ask = "[{owner: nova}, {outcome: read-gb}, {outcome: read-jp}, {outcome: read-ch}]"
    return run(*STORY, more=f"registers: {mode}", expect=(*at_end(*TRUE), *OTHER_CHECKS, *at_end(*FALSE)), ask=ask)


def list_shown(track, day):
    change = find_change_at(track, (date.fromisoformat(day), 10**15))
    return [(part.owners[0][0], *part.classes, *part.offices) for part in change.parts] or change.owners[0][0]


pytestmark = pytest.mark.slow

# ---- expectations -----------------------------------------------------------------------------------


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("mode", MODES)
def test_every_true_expectation_holds_and_every_false_one_fails(mode):
    findings = {verdict.id: verdict.finding.name for verdict in run_story(mode).verdicts}
    checks = (*TRUE, *OTHER_CHECKS, *FALSE)

    assert {check: findings[f"check-{number}"] for number, check in enumerate(checks)} == {
        check: "DOES_NOT_HOLD" if check in FALSE else "HOLDS" for check in checks
    }


@pytest.mark.parametrize("transport", ["simulated", "memory"])
def test_the_buyer_of_a_designation_is_its_owner_and_the_seller_is_not(transport):
    text = """
ipchain: 1
title: A mark is sold for Japan only
offices: [EM, GB, JP, US]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [GB, JP, US]}
  - jump: 2 years
  - assign: {right: nova, at_office: JP, from: Ann, to: Bob, territory: [JP]}
  - license: {right: nova, at_office: JP, from: Bob, to: Cy, territory: [JP]}
expect:
  - {id: buyer, at_end: {right: nova, owner: Bob, owner_in_law: Bob, licensees: [Cy], at_offices: [JP]}}
  - {id: seller, at_end: {right: nova, owner: Ann, at_offices: [JP]}}
"""
    options = {} if transport == "simulated" else {"transport": transport, "speed": "max"}
    result = ipchain.run(ipchain.load_text(text, "japan"), **options)

    assert [verdict.id for verdict in result.verdicts if verdict.finding.name == "DOES_NOT_HOLD"] == ["seller"]
    assert next(verdict.finding.name for verdict in result.verdicts if verdict.id == "buyer") == "HOLDS"


def test_a_failure_names_the_class_that_another_owns():
    number = len(TRUE) + len(OTHER_CHECKS) + FALSE.index("owner: Ann, at_offices: [GB]")
    (verdict,) = (verdict for verdict in run_story("one-title").verdicts if verdict.id == f"check-{number}")

    assert pattern("observed.at_end.in-classes", owners="Bob", count=1).search(verdict.observed)


def test_beside_a_check_of_a_division_the_name_means_what_was_not_sold():
    expect = (
        "at_end: {right: nova/2, owner: Bob}",
        *at_end("owner: Ann", "owner: Ann, at_offices: [GB]", "owner: Bob, at_offices: [JP]"),
        *at_end("owner: Ann, at_offices: [JP]"),
    )

    assert judge(JAPAN, UK_CLASS, expect=expect) == ["HOLDS"] * 4 + ["DOES_NOT_HOLD"]


def test_an_ended_division_counts_only_where_none_lives():
    steps = (
        JAPAN,
        UK_CLASS,
        step("2030-02-05", "surrender", "JP", "by: Bob"),
        step("2030-02-06", "surrender", "GB", "by: Bob, part_of: [25]"),
    )
    true = at_end(
        "status: surrendered, owner: Bob, at_offices: [JP]", "owner: Ann", "status: registered, at_offices: [GB]"
    )

    assert judge(*steps, expect=(*true, *at_end("status: registered"))) == ["HOLDS"] * 3 + ["DOES_NOT_HOLD"]


def test_an_office_without_a_part_reads_every_division():
    expect = at_end("owner: Ann, at_offices: [KR]", "owner: Bob, at_offices: [KR]", "status: registered")

    assert judge(JAPAN, expect=expect, offices="[GB, JP, CH, KR]") == ["DOES_NOT_HOLD"] * 2 + ["HOLDS"]


def test_a_right_is_settled_only_when_all_its_divisions_are():
    steps = (
        step("2027-03-09", "assign", "GB", "from: Ann, to: Bob, territory: [GB], part_of: [25]"),
        step("2027-03-16", "oppose", "GB", "by: Cy, part_of: [25]"),
        JAPAN,
    )
    checks = ("open_at: [GB]", "days: {JP: 63}", "days: {GB: 60}", "open_at: [JP]")
    result = run(*steps, expect=[f"settles: {{right: nova, {check}}}" for check in checks], ask="{settles: nova}")

    assert [verdict.finding.name for verdict in result.verdicts] == ["HOLDS"] * 2 + ["DOES_NOT_HOLD"] * 2
    assert result.answer.questions[0].value["GB"] == "open"


def test_the_checks_follow_the_divisions():
    steps = (
        JAPAN,
        step(
            "2030-06-04",
            "license",
            "JP",
            "from: Bob, to: Dee, territory: [JP], royalty: {amount: 9 EUR, every: 1 year}",
        ),
        step("2031-07-01", "query", "JP"),
    )
    expect = (*at_end("owner: Bob, at_offices: [JP]"), "owed: {right: nova, by: Dee, to: Bob, exactly: 9 EUR}")

    assert judge(*steps, expect=expect) == ["HOLDS"] * 2


# ---- answers and tables -------------------------------------------------------------------------------


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", MODES)
def test_a_query_and_the_api_name_the_owners_at_each_office(mode):
    result = run_story(mode)
    _, uk, japan, switzerland = (question.value for question in result.answer.questions)

    assert [(part["owners"], part["classes"]) for part in uk["parts"]] == [
        ({"Ann": "1/1"}, [9]),
        ({"Bob": "1/1"}, [25]),
    ]
    assert japan == {
        "owners": {"Cy": "1/1"},
        "states": dict.fromkeys(("GB", "JP", "CH"), "registered"),
        "licensees": ["Dee"],
    }
    assert switzerland["owners"] == {"Ann": "1/1"}
    assert result.right("nova").owners_by_office == {"GB": "Ann (class 9); Bob (class 25)", "JP": "Cy", "CH": "Ann"}


def test_a_query_at_an_office_that_missed_the_resale_of_a_division_is_stale():
    resale = "{at: 2030-06-04, assign: {right: nova/2, at_office: JP, from: Bob, to: Cy}}"
    cut = "faults: [{at: 2030-06-03, for: 5 days, partition: {isolate: GB}}]"
    result = run(JAPAN, resale, step("2030-06-05", "query", "GB", name="read"), more=cut)

    assert [line.tone for line in result.answer.steps if line.step == "read"] == ["doubt"]


def test_a_class_that_was_sold_at_one_office_is_not_called_lost():
    answer = run_story("one-title").answer

    assert not any(pattern("law.line-classes-lost", count=1).search(line.became.en) for line in answer.steps)
    assert not any(pattern("law.keeps-classes", count=1).search(remark.en) for remark in answer.remarks)


def test_the_status_of_what_was_not_sold_names_neither_a_sold_class_nor_a_loss():
    steps = (UK_CLASS, step("2030-02-05", "surrender", "GB", "by: Bob"))
    clauses = list(iter_clauses(answer_status(read_facts(*steps), Question("status", right="nova")).answer))

    assert [dict(clause.arguments)["classes"] for clause in clauses if clause.key.endswith("classes")] == [(9,), (25,)]


def test_a_licensee_of_a_divided_mark_is_named_only_where_it_has_a_licence():
    licence = step("2029-03-06", "license", "GB", "from: Ann, to: Dee, territory: [GB]")
    answer = run(JAPAN, licence, ask="{licensees: nova}").answer.questions[0].answer.en
    (licensed,) = (clause for clause in answer.split(";") if "Dee" in clause)

    assert "United Kingdom" in licensed
    assert "Switzerland" not in licensed


@pytest.mark.parametrize("mode", MODES)
def test_the_exports_name_the_owner_of_each_office_and_class(mode, tmp_path):
    result = run_story(mode)
    owners = {
        (row["office"], int(number)): row["owners"]
        for row in table(result, "rights")
        for number in row["classes"].split()
    }
    export(result, tmp_path, to="st96")
    owners_in_xml = {
        (office, int(number.text)): mark.findtext(".//{*}Applicant//{*}EntityName")
        for office in ("GB", "JP", "CH")
        for mark in ET.parse(tmp_path / f"{office}-trade-mark.xml").iterfind(".//{*}Trademark")
        for number in mark.iterfind(".//{*}ClassNumber")
    }

    expected = {"GB": ("Ann", "Bob"), "JP": ("Cy", "Cy"), "CH": ("Ann", "Ann")}
    assert {office: (owners[office, 9], owners[office, 25]) for office in expected} == expected
    assert owners_in_xml == owners


@pytest.mark.parametrize("more", ["", "registers: separate"])
def test_the_buyer_of_an_office_gets_a_certificate_for_its_goods(more):
    steps = (
        step("2029-03-06", "certify", "JP", "goods: lot, to: Cy", name="first"),
        "{id: current, at: 2029-03-07, verify: {certificate_of: first, at_office: GB}}",
        step("2029-03-08", "certify", "JP", "goods: lot, from: Cy, to: Dee", name="second"),
        "{id: old, at: 2029-03-09, verify: {certificate_of: first, at_office: GB}}",
    )
    outcomes = {"first": "issued", "current": "valid", "second": "issued", "old": "outdated"}
    result = run(JAPAN, *steps, more=more, expect=[f"outcome: {{step: {s}, is: {o}}}" for s, o in outcomes.items()])

    assert result.ok
    assert [line.tone for line in result.answer.steps if line.step in {"current", "old"}] == ["done", "doubt"]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mode", MODES)
def test_an_office_certifies_the_division_that_took_its_part(mode):
    steps = (
        *(step("2029-03-06", "certify", office, name=office.lower()) for office in ("GB", "JP")),
        step("2029-04-03", "assign", "JP", "from: Bob, to: Cy, territory: [JP]"),
        "{id: late, at: 2029-05-08, verify: {certificate_of: jp, at_office: JP}}",
    )
    result = run(JAPAN, *steps, more=f"registers: {mode}", expect=["outcome: {step: late, is: outdated}"])
    lines = {line.step: line.became.en for line in result.answer.steps}

    assert result.ok
    assert "Ann" in lines["gb"]
    assert "Bob" in lines["jp"]


@pytest.mark.parametrize(
    ("more", "office", "right"),
    [("", "JP", "nova/2"), ("registers: separate", "JP", "nova/2"), ("", "CH", "nova")],
)
def test_the_command_certifies_the_division_that_took_the_issuers_part(more, office, right, tmp_path):
    scenario = ipchain.load_text(write(JAPAN, more=more), "parts")
    (written,) = ipchain.certify(scenario, right="nova", office=office, out=tmp_path)

    assert read_certificate(written.path.read_bytes()).extract.right == right
    assert written.verification.reason == ""


def test_an_answer_names_the_owner_of_several_divisions_once():
    def list_clauses(*steps):
        return list(iter_clauses(answer_owner(read_facts(*steps), Question("owner", right="nova")).answer))

    back = step("2030-02-05", "assign", "GB", "from: Bob, to: Ann, territory: [GB], part_of: [25]")
    keys = [clause.key for clause in list_clauses(UK_CLASS, back)]
    assert keys.count("owner-alike") == 1
    assert {"at-offices", "for-classes", "for-scopes"}.isdisjoint(keys)

    clauses = list_clauses(*STORY[:5])
    assert [clause.key for clause in clauses].count("owner-alike") == 3
    assert [clause.arguments["classes"] for clause in clauses if clause.key == "classes-at"] == [(9,), (9, 25)]


def test_a_partial_sale_changes_the_owner_and_not_the_status():
    changes = ipchain.what_changed(run(JAPAN), run(JAPAN, UK_CLASS))

    assert "Who owns" in str(changes)
    assert "in force" not in str(changes)


def test_one_class_is_singular_in_a_caption():
    both = step("2030-02-05", "assign", "JP", "from: Ann, to: Bob, territory: [JP], part_of: [9, 25]")
    captions = [str(step.label) for step in ipchain.load(write(UK_CLASS, both)).value.steps]

    assert "for class 25," in captions[-2]
    assert "for classes 9 and 25," in captions[-1]


def test_a_sold_class_is_no_rival_of_the_classes_that_are_left():
    text = write(UK_CLASS, ask="{priority_date: nova}").replace("owner: Ann,", "owner: Ann, words: NOVA,")

    assert ipchain.run(ipchain.load_text(text, "parts")).answer.questions[0].value["rivals"] == {}


def test_the_workbench_offers_the_owner_at_the_office_of_filing():
    sale = step("2029-02-06", "assign", "GB", "from: Ann, to: Bob, territory: [GB]")

    assert [option.owner for option in _list_right_options(read_facts(sale), {})] == ["Bob"]


@pytest.mark.parametrize("mode", ["one-title", "separate"])
def test_each_division_of_a_joint_resale_has_that_sale_as_its_ground(mode):
    terms = "from: Bob, to: Cy, territory: [GB, JP], signed: 2030-02-01"
    resales = (step("2030-02-05", "assign", office, terms) for office in ("GB", "JP"))
    answer = run(JAPAN, UK_CLASS, *resales, more=f"registers: {mode}").answer
    grounds = {(row.office, row.value.en): row.ground and row.ground.en for row in answer.questions[0].table.rows}
    unassigned = {wording("case-note.ground-remainder"), wording("case-note.ground-never-assigned")}

    assert grounds["GB", "Ann"] in unassigned
    assert {grounds["GB", "Cy"], grounds["JP", "Cy"]}.isdisjoint({None, *unassigned})
    assert sum(bool(pattern("answer.offices-sold").search(remark.en)) for remark in answer.remarks) == 1


def test_the_caption_of_a_step_on_a_division_is_translated():
    facts = read_facts(JAPAN, step("2030-02-05", "license", "JP", "from: Bob, to: Dee, territory: [JP]", name="act"))

    assert facts.steps["act"].right == "nova/2"
    assert not caption_finished_step(facts, facts.steps["act"]).own


def test_the_table_of_owners_outlives_a_division():
    table = run(JAPAN, step("2030-02-05", "surrender", "JP", "by: Bob")).answer.questions[0].table

    assert {row.office: row.value.en for row in table.rows} == {"GB": "Ann", "CH": "Ann"}


def test_an_entry_is_in_the_history_of_every_division_that_it_wrote():
    sale = step("2030-02-05", "assign", "GB", "from: Bob, to: Cy, territory: [GB, JP]", name="both")
    result = run(JAPAN, UK_CLASS, sale)

    for division in ("nova/2", "nova/3"):
        assert [row["owners"] for row in result.right(division).history if row["step"] == "both"] == ["Cy"]


# ---- map and timeline ---------------------------------------------------------------------------------


@pytest.mark.parametrize("case", [*MODES, "parts-2027-05", "parts-2027-03"])
def test_the_timeline_follows_each_part_in_every_edition(case, tmp_path):
    """The stored runs have the same story, under the editions that they name."""
    resale = "{at: 2030-06-04, assign: {right: nova/2, at_office: JP, from: Bob, to: Cy}}"
    if case in MODES:
        facts = read_facts(JAPAN, UK_CLASS, resale, more=f"registers: {case}", offices="[GB, JP, CH, KR]")
    else:
        facts = read_stored_facts(case, tmp_path)
    builder = TrackBuilder(facts)
    owners = builder.trace_owner("nova")

    for tracks in (owners.tracks, builder.trace_status(["nova"]).tracks):
        assert [list_shown(tracks["JP"], day) for day in ("2028-01-01", "2030-01-01", "2031-01-01")] == [
            "Ann",
            "Bob",
            "Cy",
        ]
        assert list_shown(tracks["GB"], "2031-01-01") == [("Ann", 9), ("Bob", 25)]
        assert list_shown(tracks["CH"], "2031-01-01") == "Ann"
    assert list_shown(owners.tracks["KR"], "2029-03-01") == [("Ann", "CH", "GB"), ("Bob", "JP")]
    assert {office: track[-1].title for office, track in owners.tracks.items()} == owners.final_titles


def test_the_owner_of_a_division_that_expired_leaves_the_timeline():
    renewal = step("2036-11-04", "renew", "GB")
    tracks = TrackBuilder(read_facts(UK_CLASS, renewal, step("2039-02-01", "query", "GB"))).trace_owner("nova").tracks

    assert [list_shown(tracks["GB"], day) for day in ("2037-01-01", "2038-06-01")] == [[("Ann", 9), ("Bob", 25)], "Ann"]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("language", "plural"), [("en", {"count": 1}), ("zh", {})])
def test_the_page_labels_the_classes_of_different_owners(language, plural):
    resale = step("2030-06-04", "assign", "JP", "from: Bob, to: Cy, territory: [JP]")
    html = run(JAPAN, UK_CLASS, resale, offices="[GB, JP, CH, KR]").report(lang=language).html
    classes = wording("picture.classes", language, classes="25", **plural)

    assert wording("picture.owners-of-part", language, owners="Bob", part=classes) in html
    assert wording("picture.owners-of-parts", language, count=3) in html


# ---- metrics ------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("terms", "is_counted"),
    [
        ("territory: [GB, JP], part_of: [25]", True),
        ("territory: [GB, JP], part_of: [9]", False),
        ("territory: [GB, JP], part_of: [9, 25]", False),
        ("territory: [JP, CH], part_of: [25]", False),
    ],
)
def test_a_pending_purchase_gives_title_only_to_its_classes_and_offices(terms, is_counted):
    licence = step("2029-06-01", "license", "JP", f"from: Bob, to: Dee, {terms}")
    purchase = UK_CLASS.replace("[25]", "[25], signed: 2029-05-02")
    transactions = get_outcomes(read_facts(licence, purchase).result).transactions

    assert any(transaction.verb == "license" for transaction in transactions) == is_counted


def test_a_licence_conflicts_with_one_that_its_division_inherited_and_with_no_other():
    def grant(name, day, parties):
        return step(day, "license", "GB", f"{parties}, territory: [GB], exclusive: yes", name=name)

    steps = (
        grant("first", "2029-01-02", "from: Ann, to: Dee, part_of: [25]"),
        UK_CLASS,
        grant("rival", "2030-01-02", "from: Bob, to: Cy"),
        grant("other", "2030-02-05", "from: Ann, to: Oak"),
    )
    conflicts = find_licence_conflicts(read_facts(*steps).trace.only(EntryExecuted))

    assert (conflicts.true_conflicts, conflicts.false_rejections) == ((("rival", "first"),), ())


# ---- assumptions of the design --------------------------------------------------------------------------

CLASS_SALE = step("2029-06-05", "assign", "GB", "from: Ann, to: Bob, part_of: [25]")


def test_the_intended_refusals_are_reasons_of_the_registers():
    assert set(REASONS) >= LACK_OF_TITLE | OTHER_INTENDED_REASONS


@pytest.mark.parametrize("mode", MODES[:2])
def test_a_second_sale_of_a_class_is_refused_by_design(mode):
    rival = step("2029-07-03", "assign", "JP", "from: Ann, to: Cy, part_of: [25]", name="act")

    assert read_facts(CLASS_SALE, rival, more=f"registers: {mode}").law.steps_refused_by_design == {"act"}


@pytest.mark.parametrize("mode", MODES[:2])
def test_a_second_sale_under_an_older_edition_was_refused_by_design(mode, tmp_path):
    assert read_stored_facts(f"second-sale-{mode}", tmp_path).law.steps_refused_by_design == {"act"}


@pytest.mark.parametrize("reason", ["nothing-to-record", "goods-outside-right"])
def test_a_refusal_of_the_true_owner_is_no_assumption_of_the_design(reason, tmp_path):
    """The edition 2027-05 refused these acts on a division."""
    facts = read_stored_facts(reason, tmp_path)

    assert facts.requests.step_results["act"].reason == reason
    assert not facts.law.steps_refused_by_design
