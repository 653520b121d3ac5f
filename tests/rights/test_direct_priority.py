"""An extension that reaches an office as a direct filing has the priority that it claims."""

from collections import Counter

import pytest

import ipchain
from ipchain.problems import ScenarioError
from ipchain.rights.prosecution import routes
from ipchain.scenario.loader import parse
from ipchain.simulator import runner
from tests.support.answers.legal_properties import falsehoods_in

pytestmark = pytest.mark.slow


def run(offices, steps, checks):
    head = f"ipchain: 1\ntitle: Priority\noffices: {offices}\nparties: [Ann, Bob]\n"
    result = ipchain.run(ipchain.load_text(f"{head}steps: [{', '.join(steps)}]\nexpect: [{checks}]\n", "priority"))
    result.assert_holds()


def file(kind, office="GB", more="", day="2027-03-01"):
    return f"{{at: {day}, register: {{right: first, kind: {kind}, at_office: {office}, owner: Ann, {more}}}}}"


def extend(day, offices, more="claims_priority: yes"):
    return f"{{at: {day}, extend: {{right: first, to: [{offices}], {more}}}}}"


def ranks(office, day):
    return f"{{priority_date: {{right: first, at_office: {office}, day: {day}}}}}"


def test_one_extension_gives_priority_inside_and_outside_the_hague_system():
    checks = ", ".join(ranks(office, "2027-03-01") for office in ("JP", "AU", "IN"))

    run("[GB, JP, AU, IN]", (file("design"), extend("2027-05-03", "JP, AU, IN")), checks)


@pytest.mark.parametrize(
    ("kind", "day", "claims", "rank"),
    [
        ("trade-mark", "2027-09-01", "yes", "2027-03-01"),
        ("trade-mark", "2027-09-02", "yes", "2027-09-02"),
        ("trade-mark", "2027-09-01", "no", "2027-09-01"),
        ("patent", "2028-03-01", "yes", "2027-03-01"),
        ("patent", "2028-03-02", "yes", "2028-03-02"),
        ("utility-model", "2028-03-01", "yes", "2027-03-01"),
    ],
)
def test_a_direct_filing_has_priority_within_the_period_of_its_kind(kind, day, claims, rank):
    steps = (file(kind, "DE"), extend(day, "JP", f"route: direct, claims_priority: {claims}"))

    run("[DE, JP]", steps, ranks("JP", rank))


@pytest.mark.parametrize(("closed_office", "rank"), [("AU", "2027-03-01"), ("GB", "2027-09-02")])
def test_the_period_extends_over_a_holiday_of_the_later_office(closed_office, rank):
    open_office = "GB" if closed_office == "AU" else "AU"
    offices = f"{{{closed_office}: {{closed: [2027-09-01]}}, {open_office}: {{}}}}"

    run(offices, (file("design"), extend("2027-09-02", "AU")), ranks("AU", rank))


def test_an_international_design_is_a_first_filing_for_a_direct_one():
    run("[IB, AU]", (file("design", "IB"), extend("2027-05-03", "AU")), ranks("AU", "2027-03-01"))


@pytest.mark.parametrize(("claims", "status"), [("yes", "registered"), ("no", "refused")])
def test_a_mark_that_was_filed_in_between_does_not_defeat_the_direct_filing(claims, status):
    mark = "words: NOVA, nice_classes: [9]"
    rival = f"{{at: 2027-04-01, register: {{right: rival, kind: trade-mark, at_office: JP, owner: Bob, {mark}}}}}"
    extension = extend("2027-05-03", "JP", f"route: direct, claims_priority: {claims}")
    check = f"{{at_end: {{right: first, at_offices: [JP], status: {status}}}}}"

    run("[GB, JP]", (file("trade-mark", more=mark), rival, extension), check)


def test_the_model_of_answers_finds_a_claim_that_is_dropped(monkeypatch):
    def list_falsehoods():
        steps = ", ".join((file("design"), extend("2027-05-03", "AU")))
        question = "{priority_date: {right: first, at_office: AU}}"
        text = f"ipchain: 1\ntitle: Priority\noffices: [GB, AU]\nparties: [Ann]\nsteps: [{steps}]\nask: {question}\n"
        return list(falsehoods_in(runner.run(parse(text, "priority")[0]), Counter()))

    assert list_falsehoods() == []

    monkeypatch.setattr(routes, "_priority_of_designation", lambda *_: None)
    assert list_falsehoods()


@pytest.mark.parametrize("route", ["", "route: pct, "])
def test_a_national_phase_cannot_do_without_its_priority(route):
    with pytest.raises(ScenarioError) as refusal:
        run("[GB, US]", (file("patent"), extend("2027-10-01", "US", f"{route}claims_priority: no")), "")

    (problem,) = refusal.value.problems
    assert "'route: direct'" in problem.note
    steps = (file("patent"), extend("2027-10-01", "US", "route: direct, claims_priority: no"))
    run("[GB, US]", steps, ranks("US", "2027-10-01"))
