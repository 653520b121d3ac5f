"""Annual fees and pledges at the largest offices get an answer, and the renewal of a patent gets a warning."""

import pytest

import ipchain
from ipchain.problems import render
from ipchain.scenario.checking.warning_codes import fails_strict, is_shown_with_run
from ipchain.scenario.loader import parse
from ipchain.sentences.translation import translate_message

FEE_KINDS = ["patent", "design", "utility-model"]
STATUSES = {
    "patent": ("in-force", "ceased"),
    "utility-model": ("in-force", "ceased"),
    "design": ("registered", "expired"),
}


def step(day, verb, office, terms="", more=""):
    return f"{{{more}at: {day}, {verb}: {{right: pump, at_office: {office}, {terms}}}}}"


def granted(office, kind="patent", terms="", day="2029-06-05"):
    return step("2026-02-02", "register", office, f"kind: {kind}, owner: Alder, {terms}"), step(day, "grant", office)


def pay(day, office, more=""):
    return step(day, "pay", office, "for: annual-fee", more)


def write(offices, *steps, more=""):
    head = f"ipchain: 1\ntitle: Fees\noffices: [{offices}]\nparties: [Alder, Birch, Cedar]\n{more}\nsteps:\n"
    return head + "".join(f"  - {line}\n" for line in steps)


def run(offices, *steps, more=""):
    return ipchain.run(ipchain.load_text(write(offices, *steps, more=more), "fees"))


def read_grounds(result):
    return " ".join(ground.en for ground in result.answer.questions[0].because)


def list_warnings(offices, *steps, more=""):
    scenario, problems = parse(write(offices, *steps, more=more), "fees")
    assert scenario is not None, problems
    return problems


# ---- facts --------------------------------------------------------------------------------------------


@pytest.mark.sampled(11)
@pytest.mark.sampled_in_ci(9)
@pytest.mark.parametrize("kind", FEE_KINDS)
@pytest.mark.parametrize("office", ["CN", "JP", "KR"])
def test_a_right_whose_fees_are_paid_in_time_is_in_force(office, kind):
    payments = [pay(f"{year}-01-15", office) for year in (2030, 2031, 2032, 2033)]
    checks = f"ask: {{status: pump}}\nexpect: [{{at_end: {{right: pump, status: {STATUSES[kind][0]}}}}}]"
    steps = (*granted(office, kind, "fees: played"), *payments, step("2033-12-01", "query", office))
    result = run(office, *steps, more=checks)

    result.assert_holds()
    assert result.answer.questions[0].missing_facts == ()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("kind", FEE_KINDS)
@pytest.mark.parametrize("office", ["CN", "JP", "KR"])
def test_a_right_whose_fees_are_not_paid_ends(office, kind):
    check = f"expect: [{{at_end: {{right: pump, status: {STATUSES[kind][1]}}}}}]"

    run(office, *granted(office, kind, "fees: played"), step("2033-12-01", "query", office), more=check).assert_holds()


@pytest.mark.sampled(7)
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("office", "kind", "source"),
    [
        ("GB", "patent", "Patents Act 1977"),
        *(("JP", kind, "Civil Code") for kind in FEE_KINDS),
        *(("KR", kind, "Civil Act") for kind in FEE_KINDS),
    ],
)
def test_a_second_pledge_is_effective_without_consent(office, kind, source):
    first = step("2030-02-01", "pledge", office, "from: Alder, to: Birch")
    second = step("2031-02-03", "pledge", office, "from: Alder, to: Cedar", "id: second, ")
    checks = f"ask: {{legal_effect: second}}\nexpect: [{{legal_effect: {{of: second, in: [{office}]}}}}]"
    result = run(office, *granted(office, kind), first, second, more=checks)

    result.assert_holds()
    assert source in read_grounds(result)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("kind", "terms", "source"),
    [("patent", "", "Cybernetic"), ("design", "", "Cybernetic"), ("trade-mark", "nice_classes: [9]", "Trimarchi")],
)
def test_the_effect_of_a_us_pledge_is_left_to_state_law(kind, terms, source):
    loan = step("2030-02-01", "pledge", "US", "from: Alder, to: Birch", "id: loan, ")
    checks = "ask: {legal_effect: loan}\nexpect: [{legal_effect: {of: loan, unknown_in: [US]}}]"
    result = run("US", *granted("US", kind, terms), loan, more=checks)

    result.assert_holds()
    assert source in read_grounds(result)


# ---- warnings -----------------------------------------------------------------------------------------

RENEW_GB = step("2030-01-15", "renew", "GB")


@pytest.mark.parametrize(
    ("offices", "steps", "code", "advice"),
    [
        ("GB", (*granted("GB"), RENEW_GB), "W677", "pay: {right: pump, at_office: GB, for: annual-fee}"),
        ("GB", (*granted("GB"), step("2030-01-15", "pay", "GB", "for: renewal-fee")), "W677", "for: annual-fee"),
        ("JP", (*granted("JP", "design"), step("2030-01-15", "renew", "JP")), "W677", "for: annual-fee"),
        ("DE", (*granted("DE", "utility-model"), step("2030-01-15", "renew", "DE")), "W677", "for: annual-fee"),
    ],
)
def test_a_mistake_in_writing_fees_gets_one_warning_that_does_not_fail_strict(offices, steps, code, advice):
    (warning,) = warnings = list_warnings(offices, *steps)

    assert warning.code == code
    assert advice in " ".join(render(warnings).split())
    assert translate_message(warning.message, "zh")
    assert is_shown_with_run(warning)
    assert not fails_strict(warnings, "check")
    assert not fails_strict(warnings, "run")


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("offices", "steps"),
    [
        ("EM", (*granted("EM", "design"), step("2030-12-03", "renew", "EM"))),
        ("US", (*granted("US", "design"), step("2030-12-03", "renew", "US"))),  # it has no annual fees
        (
            "JP, KR",
            (
                granted("JP", "design")[0],
                step("2026-03-02", "extend", "JP", "to: [KR]"),
                step("2031-01-07", "renew", "JP"),
            ),
        ),
        ("GB", (*granted("GB"), step("2030-01-15", "renew", "GB", more="expect: refused, "))),
        ("KE", (*granted("KE"), step("2030-01-15", "renew", "KE"), pay("2040-01-16", "KE"))),
    ],
)
def test_other_renewals_and_payments_get_no_such_warning(offices, steps):
    assert "W677" not in {warning.code for warning in list_warnings(offices, *steps)}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("office", "kind", "last_day", "day_after"),
    [
        ("JP", "patent", "2032-12-06", "2032-12-07"),
        ("JP", "design", "2030-12-05", "2030-12-06"),
        ("CN", "patent", "2030-08-02", "2030-08-03"),
    ],
)
def test_a_played_fee_can_be_paid_until_its_last_day(office, kind, last_day, day_after):
    for day, outcome in ((last_day, "committed"), (day_after, "refused")):
        run(office, *granted(office, kind, "fees: played"), pay(day, office, f"expect: {outcome}, ")).assert_holds()


@pytest.mark.sampled(2)
@pytest.mark.parametrize("terms", ["new_address: 4 Mill Lane", "representative: Birch"])
def test_an_address_or_representative_leads_to_a_remark(terms):
    _, (error,) = parse(write("GB", *granted("GB"), step("2030-01-15", "record", "GB", terms)), "fees")
    remark = step("2030-01-15", "correct", "GB", "grounds: 4 Mill Lane", "expect: committed, ")

    assert "a step 'correct' enters a remark" in render([error])
    run("GB", *granted("GB"), remark).assert_holds()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("office", ["CN", "JP", "KR"])
def test_a_hague_designation_owes_no_annual_fee(office):
    steps = (
        step("2026-02-02", "register", "EM", "kind: design, owner: Alder, fees: played"),
        step("2026-03-02", "extend", "EM", f"to: [{office}], route: hague"),
        pay("2030-11-04", office, "id: fee, "),
        step("2030-12-02", "query", office),
    )
    status = f"{{at_end: {{right: pump, at_offices: [{office}], status: registered}}}}"
    checks = f"expect: [{status}, {{outcome: {{step: fee, is: refused, because: nothing-owed}}}}]"

    run(f"EM, {office}", *steps, more=checks).assert_holds()
