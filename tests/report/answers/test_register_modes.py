"""What answers, reports, metrics and certificates show under each value of `registers`."""

from functools import cache

import pytest

import ipchain
from ipchain.api.result import reading_of
from ipchain.interop.certificate_file import read_certificate
from ipchain.report.answers.figures import get_outcomes
from ipchain.report.answers.items import list_item_remarks
from ipchain.report.data.tracks import TrackBuilder
from ipchain.scenario.describing.explain import explain_scenario
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run as run_scenario
from tests.support.wording.sentences import pattern, wording

MARK = (
    "{at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Alder, nice_classes: [9, 25]}}",
    "{at: 2026-02-10, extend: {right: nova, at_office: GB, to: [EM, CN], route: direct}}",
)
SALE = "{id: sale, at: 2028-03-01, assign: {right: nova, at_office: GB, from: Alder, to: Birch}}"
BRIDGE = "{id: act, at: 2028-03-02, license: {right: nova, at_office: CN, from: Alder, to: Birch, territory: [CN]}}"
RIVAL = "{id: act, at: 2028-03-05, assign: {right: nova, at_office: EM, from: Alder, to: Cedar}}"
PLEDGE = "{id: act, at: 2028-03-05, pledge: {right: nova, at_office: EM, from: Alder, to: Cedar}}"
SURRENDER = "{id: act, at: 2028-03-05, surrender: {right: nova, at_office: EM, by: Alder}}"
RESALE = "{id: act, at: 2028-04-01, assign: {right: nova, at_office: EM, from: Birch, to: Cedar}}"
RECORD = "{at: 2028-03-02, record: {right: nova, at_office: EM}}"
FREEZE = "{at: 2028-02-01, freeze: {right: nova, at_office: GB}}"
DECISION = (
    "{at: 2028-01-03, challenge: {right: nova, at_office: GB, by: Birch, ground: title}}",
    "{at: 2028-02-01, decide: {right: nova, at_office: GB, upheld: yes}}",
)
PATENT = (
    "{at: 2026-01-13, register: {right: pump, kind: patent, at_office: US, owner: Alder}}",
    "{at: 2026-02-10, extend: {right: pump, at_office: US, to: [CA], route: direct}}",
    "{at: 2028-01-11, grant: {right: pump, at_office: US}}",
    "{at: 2028-01-11, grant: {right: pump, at_office: CA}}",
    "{id: sale, at: 2028-03-01, assign: {right: pump, at_office: US, from: Alder, to: Birch}}",
    "{id: act, at: 2028-09-01, assign: {right: pump, at_office: CA, from: Alder, to: Cedar, territory: [CA]}}",
)
SLOW_OFFICES = "{GB: {recordal_time: 20 days}, EM: {recordal_time: 5 days}, CN: {recordal_time: 60 days}}"
SEPARATE = "registers: separate"
EACH_OFFICE = "registers: separate\nrecordal: each-office"
BY_ONE_TITLE = pattern("registers.refused-by-one-title")


def write(*steps, more="", ask="{owner: nova}", offices="[GB, EM, CN]", filings=MARK):
    lines = "".join(f"  - {step}\n" for step in (*filings, *steps))
    header = f"ipchain: 1\ntitle: Registers\nconsensus: hub\noffices: {offices}\nparties: [Alder, Birch, Cedar]"
    return f"{header}\nbuilt_in: off\n{more}\nask: {ask}\nsteps:\n{lines}"


@cache
def run(*steps, **options):
    return ipchain.run(ipchain.load_text(write(*steps, **options), "registers"))


def read_facts(*steps, **options):
    return RunFacts(run_scenario(ipchain.load(write(*steps, **options)).value, measured=False))


def list_notes(result, language="en"):
    return " ".join(note.in_language(language) for note in result.answer.questions[0].table.notes)


def list_cells(result, column, position=0):
    return {row.office: getattr(row, column).en for row in result.answer.questions[position].table.rows}


# ---- refusals that only the design causes -----------------------------------------------------------


def test_a_refusal_is_by_design_only_where_the_office_alone_would_accept():
    at_first_office = "{id: again, at: 2028-03-09, assign: {right: nova, at_office: GB, from: Alder, to: Cedar}}"

    assert read_facts(SALE, BRIDGE, at_first_office).law.steps_refused_by_design == {"act"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("steps", "more", "refused"),
    [
        ((SALE, RIVAL), "", {"act"}),
        ((SALE, PLEDGE), "", {"act"}),
        ((SALE, SURRENDER), "", {"act"}),
        ((FREEZE, RIVAL), "", {"act"}),
        ((*DECISION, BRIDGE), "", {"act"}),
        ((SALE, RIVAL), "registers: cross-checked", {"act"}),
        ((SALE, RECORD, RIVAL), "", set()),
        ((SALE, RIVAL), "recordal: forwarded", set()),
    ],
)
def test_each_kind_of_refusal_is_judged_again_by_separate_registers(steps, more, refused):
    assert read_facts(*steps, more=more).law.steps_refused_by_design == refused


@pytest.mark.slow
def test_a_request_that_is_still_being_forwarded_bars_a_rival_only_by_design():
    rival = RIVAL.replace("2028-03-05", "2028-03-18")

    assert (
        "act" in read_facts(SALE, rival, more="recordal: forwarded", offices=SLOW_OFFICES).law.steps_refused_by_design
    )


@pytest.mark.slow
def test_a_bridging_licence_is_refused_with_the_note_and_good_under_separate_registers():
    ask = "{legal_effect: act, but_for: [registers=separate]}"
    shared = run(SALE, BRIDGE, ask=ask)
    separate = run(SALE, BRIDGE, more=SEPARATE, ask="{legal_effect: act}")
    (cause,) = shared.answer.questions[0].but_for

    for language in ("en", "zh"):
        assert pattern("registers.refused-by-one-title", language).search(list_notes(shared, language))
    assert not shared.warnings
    assert pattern("but-for.set-registers-separate").search(cause.said.en)
    assert cause.value == separate.answer.questions[0].value == {"CN": "in-effect"}
    assert not BY_ONE_TITLE.search(list_notes(separate))


@pytest.mark.slow
def test_a_second_buyer_in_canada_is_refused_with_the_note_and_prevails_under_separate_registers():
    options = {"ask": "{owner: pump}", "offices": "[US, CA]", "filings": PATENT}

    assert BY_ONE_TITLE.search(list_notes(run(**options)))
    assert list_cells(run(more=SEPARATE, **options), "value") == {"US": "Birch", "CA": "Cedar"}


@pytest.mark.slow
def test_a_cross_checked_refusal_does_not_claim_that_the_own_register_shows_another_owner():
    result = run(SALE, BRIDGE, more="registers: cross-checked", ask="{legal_effect: act}")

    assert pattern("law-refusals.not-owner-elsewhere").search(list_notes(result))
    assert pattern("registers.refused-by-cross-checked").search(list_notes(result))


@pytest.mark.slow
def test_a_refusal_by_design_is_remarked_on_without_a_question_and_not_before_its_day():
    answer = run(SALE, RIVAL, ask="{owner: {right: nova, as_of: 2028-03-02}}").answer

    assert not any(BY_ONE_TITLE.search(ground.en) for ground in answer.questions[0].because)
    assert any(BY_ONE_TITLE.search(remark.en) for remark in answer.remarks)


# ---- owners of record ---------------------------------------------------------------------------------

QUERY = "{id: query, at: 2028-04-02, query: {right: nova, at_office: EM}}"


def run_with_three_owners():
    return run(SALE, RIVAL, QUERY, more=SEPARATE, ask="[{owner: nova}, {outcome: query}, {holder_name: nova}]")


@pytest.mark.slow
def test_each_office_shows_its_own_owner_of_record():
    result = run_with_three_owners()
    owner, query, names = result.answer.questions

    assert list_cells(result, "record") == {"GB": "Birch", "EM": "Cedar", "CN": "Alder"}
    assert owner.value["nova"]["record_by_office"]["EM"] == query.value["owners"] == {"Cedar": "1/1"}
    assert names.value["nova"]["CN"] == {"Alder": "Alder"}
    assert result.right("nova").owners_by_office == {"GB": "Birch", "EM": "Cedar", "CN": "Alder"}
    assert reading_of(result)[0].setup.registers == "separate"


@pytest.mark.slow
def test_the_report_names_the_owner_at_each_office():
    result = run_with_three_owners()

    assert pattern("registers.owners-at", owners="Cedar", offices="EUIPO").search(result.report().html)


@pytest.mark.slow
def test_the_chart_follows_the_register_of_each_office():
    tracks = TrackBuilder(read_facts(SALE, RIVAL, more=SEPARATE)).trace_owner("nova").tracks
    owners = {office: [change.owners[0][0] for change in track][-1] for office, track in tracks.items()}

    assert owners == {"GB": "Birch", "EM": "Cedar", "CN": "Alder"}


@pytest.mark.slow
def test_a_sale_that_its_written_office_refused_counts_where_it_was_recorded():
    result = run(FREEZE, SALE, more=EACH_OFFICE, ask="[{owner: nova}, {legal_effect: sale}]")

    assert list_cells(result, "value") == {"GB": "Alder", "EM": "Birch", "CN": "Birch"}
    assert list_cells(result, "record", 1) == {"GB": "refused", "EM": "yes", "CN": "yes"}


@pytest.mark.slow
def test_the_resale_of_an_unrecorded_buyer_is_the_ground_for_the_owner():
    result = run(SALE, RESALE, more=SEPARATE)

    assert (list_cells(result, "value")["EM"], list_cells(result, "record")["EM"]) == ("Cedar", "Alder")
    assert pattern("case-note.ground-passed-unrecorded").search(list_cells(result, "ground")["EM"])


@pytest.mark.slow
def test_rivals_are_ranked_although_each_was_requested_by_several_steps():
    first_at_china = RIVAL.replace("id: act", "id: first").replace("03-05", "03-04").replace("EM", "CN")
    late_sale = SALE.replace("id: sale", "id: late").replace("03-01", "03-09").replace("GB", "EM")
    table = run(SALE, first_at_china, RIVAL, late_sale, more=SEPARATE).answer.questions[0].table

    assert [(rival.step, rival.rank) for rival in table.rivals if rival.office == "EM"] == [
        ("sale", "outranked"),
        ("first", "prevails"),
    ]


# ---- metrics ----------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_an_assignment_that_another_office_enters_first_is_one_transaction():
    facts = read_facts(SALE, more=EACH_OFFICE, offices=SLOW_OFFICES)
    (transaction,) = (found for found in get_outcomes(facts.result).transactions if found.verb == "assign")

    assert (transaction.act_ids, transaction.request_count) == (("sale",), 3)
    assert {target.office: target.days for target in transaction.targets} == {"GB": 0, "EM": 5, "CN": 60}


# ---- certificates -------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_certificate_is_outdated_only_by_the_issuers_own_register():
    certify = "{id: paper, at: 2028-02-02, certify: {right: nova, at_office: EM}}"
    verify = "{{id: {0}, at: {1}, verify: {{certificate_of: paper, at_office: CN}}}}"
    steps = (certify, SALE, verify.format("early", "2028-03-02"), RIVAL, verify.format("late", "2028-03-06"))
    lines = {line.step: line.tone for line in run(*steps, more=SEPARATE).answer.steps}

    assert (lines["early"], lines["late"]) == ("done", "doubt")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("office", "owner"), [("EM", "Cedar"), ("CN", "Alder")])
def test_a_certificate_names_the_issuers_owner_and_verifies(tmp_path, office, owner):
    scenario = ipchain.load_text(write(SALE, RIVAL, more=SEPARATE), "registers")
    (written,) = ipchain.certify(scenario, right="nova", office=office, out=tmp_path)

    assert ipchain.verify(written.path, written.keys_path).verdict == "demonstration"
    assert read_certificate(written.path.read_bytes()).extract.owners == ((owner, 1, 1),)


# ---- before the run -----------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("more", "codes"),
    [
        (EACH_OFFICE, []),
        ("recordal: each-office\nregisters: one-title", ["W641"]),
        (f"{SEPARATE}\nrecordal: forwarded", ["W641"]),
    ],
)
def test_a_resale_is_warned_of_only_if_its_office_may_lack_the_purchase(more, codes):
    resale = RESALE.replace("2028-04-01", "2028-03-10")
    _, problems = parse(write(SALE, resale, more=more, offices=SLOW_OFFICES), "registers")

    assert [problem.code for problem in problems] == codes


def test_explain_states_the_mode_and_takes_a_repeated_assignment_for_one():
    text = explain_scenario(ipchain.load(write(SALE.replace("}}", ", part_of: [9]}}"), more=EACH_OFFICE)).value)

    assert pattern("settings.registers-separate").search(text)
    assert "twice" not in text


# ---- grounds in the table of owners ---------------------------------------------------------------------------


@pytest.mark.slow
def test_a_sale_of_some_classes_takes_no_protection_and_explains_an_unknown_owner():
    result = run(SALE.replace("}}", ", part_of: [9]}}"), more=SEPARATE)
    (sale,) = (line for line in result.answer.steps if line.step == "sale")

    assert not pattern("law.line-classes-lost", count=1).search(sale.became.en)
    assert pattern("case-note.ground-classes-unrecorded").search(list_cells(result, "ground")["EM"])


@pytest.mark.slow
def test_a_decision_or_a_correction_is_the_ground_only_in_its_own_register():
    correction = "{at: 2028-03-02, correct: {right: nova, at_office: EM, owner: Birch}}"

    assert list_cells(run(*DECISION, correction, more=SEPARATE), "ground") == {
        "GB": wording("case-note.ground-decided"),
        "EM": wording("case-note.ground-corrected"),
        "CN": wording("case-note.ground-never-assigned"),
    }


@pytest.mark.slow
def test_under_one_title_a_decision_is_the_ground_where_it_counts():
    assert list_cells(run(*DECISION, RECORD), "ground") == {
        "GB": wording("case-note.ground-decided"),
        "EM": wording("case-note.ground-decided-abroad", office="UKIPO"),
        "CN": wording("case-note.ground-never-assigned"),
    }


@pytest.mark.slow
def test_a_decision_abroad_is_no_ground_for_the_applicant_who_never_lost_the_title_here():
    won_back = [step.replace("2028", "2029").replace("Birch", "Alder") for step in DECISION]

    assert list_cells(run(*DECISION, *won_back), "ground")["CN"] == wording("case-note.ground-never-assigned")


@pytest.mark.slow
def test_a_corrected_assignee_stays_as_entered_in_the_other_registers():
    correction = "{at: 2028-03-09, correct: {right: nova, at_office: GB, owner: Cedar}}"
    result = run(SALE, correction, more=EACH_OFFICE)
    grounds = [ground.en for ground in result.answer.questions[0].because]

    assert list_cells(result, "record") == {"GB": "Cedar", "EM": "Birch", "CN": "Birch"}
    assert not any("Cedar" in ground and "China" in ground for ground in grounds)


@pytest.mark.slow
def test_a_designation_counts_as_recorded_at_wipo_although_its_own_office_refused():
    filings = (MARK[0], MARK[1].replace("[EM, CN], route: direct", "[EM], route: madrid"))
    options = {"offices": "[GB, EM, IB]", "filings": filings, "ask": "{legal_effect: sale}"}
    result = run(SALE.replace("GB", "EM"), more=EACH_OFFICE, **options)

    assert list_cells(result, "record")["EM"] == wording("case-note.recorded-at", office="WIPO")


@pytest.mark.slow
def test_a_sale_at_wipo_is_not_recorded_for_the_basic_mark():
    filings = (MARK[0].replace("GB", "DE"), MARK[1].replace("GB", "DE").replace("[EM, CN], route: direct", "[EM, IB]"))
    result = run(SALE.replace("GB", "IB"), offices="[DE, EM, IB]", filings=filings, ask="{legal_effect: sale}")

    assert list_cells(result, "record") == {
        "DE": wording("case-note.recorded-only-at", office="WIPO"),
        "EM": wording("case-note.recorded-at", office="WIPO"),
    }


@pytest.mark.slow
def test_a_certificate_leaves_out_the_new_name_of_another_registers_owner(tmp_path):
    renaming = "{at: 2028-03-09, record: {right: nova, at_office: EM, new_name: Alder Ltd}}"
    scenario = ipchain.load_text(write(SALE, renaming, more=SEPARATE), "registers")
    (written,) = ipchain.certify(scenario, right="nova", office="GB", out=tmp_path)

    assert ipchain.verify(written.path, written.keys_path).verdict == "demonstration"


@pytest.mark.slow
def test_an_unrecorded_sale_by_a_stranger_is_not_the_ground_of_an_owner():
    record = "{at: 2028-05-01, record: {right: nova, at_office: CN}}"
    resale = "{at: 2028-04-01, assign: {right: nova, at_office: EM, from: Cedar, to: Alder, part_of: [9]}}"
    result = run(SALE, RIVAL, resale, record, more=SEPARATE)
    assert not pattern("case-note.ground-unrecorded").search(list_cells(result, "ground")["CN"])


@pytest.mark.slow
def test_a_division_does_not_repeat_the_remarks_of_its_parent():
    sale = "{at: 2029-03-01, assign: {right: nova, at_office: GB, from: Birch, to: Cedar, territory: [GB]}}"

    _, facts = reading_of(run(*DECISION, sale))
    remarks = list(list_item_remarks(facts))

    assert any(remark.key == "fact-missing" for remark in remarks)
    assert len(set(remarks)) == len(remarks)
