"""What users see of a contract that is recorded more than once: outcomes, `check`, answers, metrics and reports."""

import json
import runpy

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.final_effects import FinalEffects
from ipchain.analysis.metrics.final_ledger import FinalLedger
from ipchain.analysis.metrics.law_at_end import LawAtEnd
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.analysis.metrics.transactions import group_requests
from ipchain.cli.authoring.check import check
from ipchain.cli.exit_codes import Exit
from ipchain.interop.certificate_file import format_certificate
from ipchain.interop.consortium_keys import format_keys_file
from ipchain.report.answers.licensees import list_current_licences
from ipchain.report.answers.owners_in_law import list_assignments
from ipchain.report.answers.steps import describe_step
from ipchain.report.timeline.build import build_timeline
from ipchain.report.verification import verify_certificate
from ipchain.scenario.checking.contract_matches import list_contract_matches
from ipchain.scenario.loader import parse
from ipchain.simulator.certificates import export_certificates
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

EXAMPLE_VERIFIER = ROOT / "examples/verify_certificate.py"
SALE = "from: Ann, to: Bob, contract: sale"
LICENCE = "from: Ann, to: Lea, territory: [EM, GB], exclusive: yes, signed: 2026-12-01"
PLEDGE = "from: Ann, to: Cy"


def step(step_id, verb, office, terms, more=""):
    return f"{{id: {step_id}, {verb}: {{right: nova, at_office: {office}, {terms}}}, {more}}}"


def write(*steps, more="", offices="[EM, GB]", is_dated=False, is_extended=True):
    start = "at: 2026-01-05" if is_dated else ""
    lines = [step("filing", "register", "EM", "kind: trade-mark, owner: Ann, nice_classes: [9, 25]", start)]
    if is_extended:
        lines.append(step("extension", "extend", "EM", "to: [GB], route: direct"))
    if not is_dated:
        lines.append("jump: 1 year")
    listed_steps = "".join(f"  - {line}\n" for line in (*lines, *steps))
    header = f"ipchain: 1\ntitle: Contracts\nconsensus: hub\noffices: {offices}\nparties: [Ann, Bob, Cy, Lea]\n"
    return f"{header}{more}\nsteps:\n{listed_steps}"


def run_text(text):
    return RunFacts(run(ipchain.load(text).value, measured=False))


STORY = write(
    step("licence", "license", "EM", LICENCE),
    step("rival", "license", "EM", LICENCE.replace("Lea", "Cy")),
    step("licence-gb", "license", "GB", LICENCE),
    step("pledge", "pledge", "EM", PLEDGE),
    step("pledge-gb", "pledge", "GB", PLEDGE),
    step("sale", "assign", "EM", SALE, "confidential: {to: [EM], text: Price}"),
    step("sale-gb", "assign", "GB", SALE),
    step("again", "assign", "GB", SALE, "expect: repeated"),
    step("other", "assign", "GB", f"{SALE}, share: 25 %", "expect: refused"),
    more="""governance: {endorse: {assign: 2}}
expect:
  - outcome: {step: again, is: refused, because: already-recorded}
  - {id: wrong-reason, outcome: {step: again, is: refused, because: frozen}}
  - {id: not-repeated, outcome: {step: other, is: repeated}}""",
)


@pytest.fixture(scope="module")
def story():
    return run_text(STORY)


def test_check_lists_its_matches_without_failing_strict(tmp_path, capsys):
    path = tmp_path / "story.ipchain.yaml"
    path.write_text(STORY)

    assert check(str(path), strict=True, form="json") is Exit.SUCCESS

    matches = json.loads(capsys.readouterr().out)["contracts"]
    assert [(match["step"], match["first_step"], match["outcome"], match["reason"]) for match in matches] == [
        ("licence-gb", "licence", "committed", ""),
        ("pledge-gb", "pledge", "committed", ""),
        ("sale-gb", "sale", "committed", ""),
        ("again", "sale", "repeated", "already-recorded"),
        ("other", "sale", "refused", "contract-differs"),
    ]


@pytest.mark.parametrize(("day", "expected"), [("2027-06-01", ["second"]), ("2028-06-01", [])])
def test_check_matches_a_licence_only_while_it_runs(day, expected):
    terms = "from: Ann, to: Lea, territory: [EM, GB], term: 1 year"
    steps = (
        step("first", "license", "EM", terms, "at: 2027-01-05"),
        step("second", "license", "GB", terms, f"at: {day}"),
    )

    matches = list_contract_matches(ipchain.load(write(*steps, is_dated=True)).value)

    assert [match.step for match in matches] == expected


def test_check_matches_a_sale_whose_territory_is_written_only_once():
    text = write(
        step("first", "assign", "EM", "from: Ann, to: Bob, territory: [EM, GB]"),
        step("second", "assign", "GB", "from: Ann, to: Bob"),
        more="registers: separate",
    )

    assert [match.step for match in list_contract_matches(ipchain.load(text).value)] == ["second"]


def test_check_matches_a_sale_whose_assignee_was_corrected():
    text = write(
        step("first", "assign", "EM", "from: Ann, to: Bob"),
        step("correction", "correct", "EM", "owner: Cy"),
        step("second", "assign", "GB", "from: Ann, to: Cy"),
        more="registers: separate",
    )

    assert [match.step for match in list_contract_matches(ipchain.load(text).value)] == ["second"]


def test_further_recordals_and_forwarded_ends_draw_no_warning():
    text = write(
        step("licence", "license", "EM", LICENCE, "at: 2027-01-05"),
        step("end", "end-licence", "EM", "licensee: Lea", "at: 2027-05-01"),
        step("sale-gb", "assign", "GB", SALE, "at: 2027-06-01"),
        step("sale", "assign", "EM", SALE, "at: 2027-06-02"),
        more="recordal: each-office",
        offices="{EM: {}, GB: {recordal_time: 1 month}}",
        is_dated=True,
    )

    _, problems = parse(text, "story")

    assert [problem.message for problem in problems] == []


@pytest.mark.slow
def test_a_repetition_meets_repeated_and_the_refusal_that_releases_gave(story):
    unmet_ids = [verdict.id for _, verdict in story.expectation_verdicts if verdict.finding is not Finding.HOLDS]

    assert story.requests.get_step_outcome("again") == "repeated"
    assert unmet_ids == ["wrong-reason", "not-repeated"]
    assert story.requests.counts.refused == 1


def test_the_run_agrees_with_check(story):
    matches = list_contract_matches(story.scenario)

    assert [story.requests.get_step_outcome(match.step) for match in matches] == [match.outcome for match in matches]
    assert list(filter(story.law.is_further_request, story.steps)) == ["licence-gb", "pledge-gb", "sale-gb", "again"]


def test_answers_and_exports_have_each_contract_once(story):
    assert [sale.id for sale in list_assignments(story, story.law.state.rights["nova"])] == ["sale", "other"]
    assert [licence.licensee for licence in list_current_licences(story, "nova", "")] == ["Lea", "Cy"]
    assert [effect.office for effect in story.law.effects["pledge"]] == ["EM", "GB"]
    assert [len(extract.licences) for extract in story.law.registers.extracts] == [2, 2]


def test_metrics_count_a_further_request_as_a_recordal(story):
    records = story.trace.records
    law = LawAtEnd([FinalEffects(FinalLedger(story.scenario, records))], ())

    groups = {group.acts[0].id: [request.id for request in group.recordals] for group in group_requests(law.requests)}
    conflicts = find_licence_conflicts(records, further_entries=story.law.further_entries)

    assert groups == {
        "extension": [],
        "licence": ["licence-gb"],
        "rival": [],
        "sale": ["sale-gb", "again"],
        "other": [],
    }
    assert conflicts.true_conflicts == (("rival", "licence"),)


@pytest.mark.slow
def test_the_timeline_has_the_entries_of_a_retry_storm():
    storm = "faults: [{at: 10 s, for: 6 s, retry_storm: {office: EM, every: 2 s, elsewhere: yes}}]"
    facts = run_text(write(step("sale", "assign", "EM", "from: Ann, to: Bob, share: 25 %", "at: 12 s"), more=storm))

    timeline = build_timeline(facts, {step.id: describe_step(facts, step) for step in facts.steps.values()})

    rows = [(row.kind, row.outcome) for row in timeline.rows if row.kind == "recordal" or row.subject == "sale"]
    assert rows == [("recordal", "refused"), ("step", "committed"), ("recordal", "committed")]
    assert [entry.signer for entry, _ in facts.law.get_step_receipts("nova", "sale")] == ["EM"]


CERTIFIED_STORIES = {
    "named sale": write(step("sale", "assign", "EM", SALE)),
    "recordal after a resale": write(
        step("sale", "assign", "EM", SALE),
        step("resale", "assign", "EM", "from: Bob, to: Cy"),
        step("last", "assign", "GB", SALE),
    ),
    "recordal of one class": write(
        step("sale", "assign", "EM", f"{SALE}, part_of: [9]"), step("last", "assign", "GB", f"{SALE}, part_of: [9]")
    ),
    "pledge of a former owner": write(
        step("pledge", "pledge", "EM", PLEDGE), step("sale", "assign", "EM", SALE), step("last", "pledge", "GB", PLEDGE)
    ),
    "discharge of one pledge": write(
        step("first", "pledge", "EM", f"{PLEDGE}, part_of: [9], contract: first"),
        step("second", "pledge", "EM", f"{PLEDGE}, part_of: [25], contract: second"),
        step("last", "discharge", "EM", "by: Cy, contract: first"),
        is_extended=False,
    ),
}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", CERTIFIED_STORIES)
def test_a_certificate_is_genuine_after_a_request_about_a_contract(name):
    facts = run_text(CERTIFIED_STORIES[name])
    assert facts.requests.counts.refused == 0

    (exported,) = export_certificates(facts.scenario, "nova")

    files = format_certificate(exported.file), format_keys_file(exported.keys)
    assert verify_certificate(*files).reason == ""
    runpy.run_path(str(EXAMPLE_VERIFIER))["verify"](*files)  # raises unless it is genuine
