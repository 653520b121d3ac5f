"""Duties that fall due: what the casebook does not show. `cases/duties` has the law of each office."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import DutyShown, RegisterShown
from ipchain.problems import InvalidValue
from ipchain.report.register_tables import build_duties_table
from ipchain.rights.actions import RoyaltyTerms
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.scenario.completing.requirements import describe_requirement
from ipchain.scenario.completing.run_names import build_display_names
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.loader import load, parse
from ipchain.scenario.yaml.money import Money, parse_money
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.rights.duty_refusals import REASONS
from tests.support.rights.rights_harness import RightsHarness, licence

HEAD = """\
ipchain: 1
title: Is it due?
calendar: 2026-01-15
parties: {lumen: {name: Lumen, home: DE}, umbra: {name: Umbra, home: DE}, vesta: {name: Vesta, home: DE}}
"""
PATENT = "register: {right: drill, kind: patent, at_office: DE, owner: lumen}"
GRANT = "grant: {right: drill, at_office: DE}"
PLAYED_PATENT = PATENT.replace("kind:", "fees: played, kind:")
FEE = "pay: {right: drill, at_office: DE, for: annual-fee}"
MARK = "register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}"
LICENCE = (
    "license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE], "
    "royalty: {amount: 900 EUR, every: 3 months}}"
)
ROYALTY = "pay: {right: nova, at_office: DE, by: umbra, for: royalty}"


def text_of(*steps, top="offices: [DE]"):
    return f"{HEAD}{top}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps)


def played(*steps, **top):
    scenario, problems = parse(text_of(*steps, **top), "x.yaml")
    assert [one.text() for one in problems if one.severity == "error"] == []
    return checked(scenario)


def checked(scenario):
    result = run(scenario, measured=False)
    assert [str(one.observed) for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD] == []
    return RunFacts(result)


def shown(facts, duty):
    parts = facts.ledgers.values() or (facts,)
    return [one for part in parts for _, one in part.events.select(DutyShown) if one.duty == duty]


def state(facts, office="DE"):
    return next(dict(one.statuses)[office] for _, one in facts.events.select(RegisterShown))


@pytest.mark.parametrize(
    ("text", "amount", "currency"),
    [
        ("1,000 USD", 1_000, "USD"), ("EUR 850", 850, "EUR"), ("850,00 €", 850, "EUR"), ("1.000 EUR", 1_000, "EUR"),
        ("1 000 CHF", 1_000, "CHF"), ("1\u202f000\u00a0€", 1_000, "EUR"), ("CHF 1'250.-", 1_250, "CHF"),
        ("US$1,000.00", 1_000, "USD"), ("1.234.567,00 eur", 1_234_567, "EUR"), ("£70", 70, "GBP"),
        ("1,00,000 INR", 100_000, "INR"), ("900元", 900, "CNY"), ("0 USD", 0, "USD"),
        ("$1,000 USD", 1_000, "USD"), ("USD $1,000", 1_000, "USD"), ("U.S. $1,000", 1_000, "USD"),
        ("1,000 US dollars", 1_000, "USD"), ("$900 HKD", 900, "HKD"), ("850 pounds", 850, "GBP"),
        ("850 Swiss francs", 850, "CHF"), ("Rs. 3,000", 3_000, "INR"), ("人民币1000元", 1_000, "CNY"),
        ("RMB¥1000", 1_000, "CNY"), ("¥10,000 JPY", 10_000, "JPY"), ("Can$ 5", 5, "CAD"), ("5 ARS", 5, "ARS"),
    ],
)  # fmt: skip
def test_an_amount_is_understood_as_people_write_it(text, amount, currency):
    assert parse_money(text) == Money(amount, currency) == parse_money(str(Money(amount, currency)))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("$1000", "ambiguous"), ("¥500", "ambiguous"), ("850.50 EUR", "not a whole"), ("-5 EUR", "below zero"),
        ("EUR -5", "below zero"), ("1000", "no currency"), ("¥", "not an amount"), ("1/2 EUR", "not an amount"),
        ("1,0000 EUR", "not an amount"), ("1,000,00 EUR", "not an amount"), ("5 EUT", "not a currency"),
        ("9" * 20 + " EUR", "too large"), ("EUR 5 USD", "not an amount"), ("", "not an amount"),
        ("1k USD", "not an amount"), ("$1.5 million", "not an amount"), ("10万円", "not an amount"),
        ("5 %", "not an amount"), ("€850 USD", "not an amount"), ("$850 dollars", "ambiguous"),
        ("EUR 2m", "not an amount"), ("USD 2 mio", "not an amount"),
    ],
)  # fmt: skip
def test_any_other_amount_is_named_with_a_remedy(text, said):
    found = parse_money(text)
    assert isinstance(found, InvalidValue)
    assert said in found.message
    assert found.note


@pytest.mark.parametrize(("written", "amount"), [("1,000 EUR", 1_000), ("850,00 €", 850), ("EUR 1,250,000", 1_250_000)])
def test_a_comma_in_an_amount_does_not_end_it_between_braces(written, amount):
    scenario, _ = parse(text_of(MARK, LICENCE.replace("900 EUR", written)), "x.yaml")
    assert scenario.steps[1].act.royalty.amount == Money(amount, "EUR")


@pytest.mark.parametrize(
    "steps",
    [(PATENT, FEE.replace("}", ", amount: 70 USD}")), (MARK, LICENCE, ROYALTY.replace("}", ", amount: 70 USD}"))],
)
def test_a_payment_in_another_currency_is_an_error_at_its_amount(steps):
    text = text_of(*steps)
    (problem,) = (one for one in parse(text, "x.yaml")[1] if one.severity == "error")
    assert text.splitlines()[problem.line - 1][problem.column - 1 :].startswith("70 USD")
    assert "EUR" in problem.note


@pytest.mark.parametrize(("reason", "payment"), REASONS)
def test_the_register_itself_refuses_a_payment_that_does_not_fit(reason, payment):
    harness = RightsHarness(*load_profiles_under(NEWEST_EDITION, ["DE"]).values())
    harness.file("DE", "drill", kind="patent", classes=())
    harness.today += timedelta(days=700)
    terms = RoyaltyTerms(900, "EUR", (1, 0, 0))
    harness.must("DE", replace(licence("aurora", "umbra", ("DE",), exclusive=True, right="drill"), royalty=terms))
    assert harness.do("DE", payment).reason == reason


def test_fees_count_as_paid_unless_they_are_played():
    facts = played(PATENT, GRANT, "jump: 15 years")
    assert (state(facts), shown(facts, "annual-fee")) == ("in-force", [])


def test_an_imported_right_owes_nothing_before_its_first_played_payment_and_lapses_after_it(tmp_path):
    (tmp_path / "de.csv").write_text("Number,Kind,Owner,Status,Filed\n7,patent,Lumen,granted,2016-03-10\n")

    def after(*steps):
        (tmp_path / "x.yaml").write_text(text_of(*steps, top="offices: [DE]\nholdings: {DE: de.csv}"))
        return checked(load(tmp_path / "x.yaml"))

    assert state(after("jump: 5 years", "query: {right: DE-7, at_office: DE}")) == "in-force"
    (account,) = shown(after(FEE.replace("drill", "DE-7, fees: played"), "jump: 5 years"), "annual-fee")
    assert (account.paid, account.state, account.ended_on) == (540, "missed", "2027-10-01")


def test_a_fee_that_was_received_in_time_keeps_a_right_that_the_ledger_saw_lapse():
    late = f"{{received_on: 2028-07-31, {FEE}}}"
    facts = played(
        PLAYED_PATENT, GRANT, "jump: 2 years 6 months 20 days", "correct: {right: drill, at_office: DE}", late
    )
    assert (state(facts), shown(facts, "annual-fee")[0].paid) == ("in-force", 120)


def test_a_design_that_is_not_deferred_owes_no_extension_fee():
    facts = played(PATENT.replace("patent", "design"), "jump: 3 years", FEE.replace("annual", "extension"))
    assert (state(facts), facts.requests.step_results["step-3"].reason) == ("registered", "no-such-duty")


def test_an_office_whose_file_is_silent_takes_a_fee_and_the_run_says_so():
    facts = played(*(step.replace("DE", "MX") for step in (PLAYED_PATENT, FEE)), "jump: 9 years", top="offices: [MX]")
    assert (state(facts, "MX"), shown(facts, "annual-fee")[0].state) == ("examination", "unknown")
    assert [path for _, _, path in facts.law.registered_items["drill"].missing_facts] == [
        "registers.patent.duties.annual-fee.due"
    ]


@pytest.mark.parametrize(
    ("renewal", "owed", "overpaid"), [(("renew: {right: nova, at_office: DE}",), 2_700, 0), ((), 0, 891)]
)
def test_the_royalty_of_a_grace_period_stands_only_if_the_right_is_renewed(renewal, owed, overpaid):
    """The term ends with 15 January 2036, one day into a quarter of 91 days."""
    facts = played(MARK, "jump: 9 years", LICENCE, "jump: 15 months", ROYALTY, *renewal, "jump: 9 months")
    (account,) = shown(facts, "royalty")
    assert (account.owed, account.overpaid, account.after_end) == ((("lumen", owed),), overpaid, overpaid)


def test_a_royalty_is_owed_once_after_a_partial_sale_and_still_to_its_licensor():
    sale = "assign: {right: nova, at_office: DE, from: lumen, to: vesta, part_of: [25]}"
    (account,) = shown(played(MARK, LICENCE, sale, "jump: 1 year"), "royalty")
    assert (account.right, account.owed) == ("nova", (("lumen", 3_600),))


def test_a_royalty_goes_on_after_the_right_only_where_the_law_is_known_to_allow_it():
    def charged(office, top):
        granted = LICENCE.replace("nova", "drill, exclusive: yes").replace("3 months", "1 year, after_end: 2 years")
        steps = (PATENT, GRANT, "jump: 19 years 1 day", granted, "jump: 9 years")
        (account,) = shown(played(*(step.replace("DE", office) for step in steps), top=top), "royalty")
        return account.owed[0][1], account.after_end

    assert charged("QM", "offices: {QM: {name: Meridia, near: EM}}") == (2_700, 1_800)
    assert charged("DE", "offices: [DE]") == (900, 0)


@pytest.mark.slow
def test_a_duty_crosses_to_the_ledger_of_a_designated_office():
    top = "offices: [DE, CH]\nledgers: {a: {offices: [DE]}, b: {offices: [CH]}}\nlinks: [{id: ab, between: [a, b]}]"
    fee = FEE.replace("DE", "CH, fees: played")
    steps = (PATENT, "extend: {right: drill, at_office: DE, to: [CH]}", "jump: 3 years", fee, "jump: 2 years")
    facts = played(*steps, top=top)
    assert [(one.office, one.state) for one in shown(facts, "annual-fee")] == [("CH", "missed")]
    assert facts.law.state.rights["drill"].find_part("DE", facts.end_date).is_live


def test_the_table_of_duties_says_what_is_due_when():
    registers = played(PATENT.replace("}", ", fees: played}"), "jump: 2 years 3 months").law.registers
    table = build_duties_table(registers.extracts, registers.party_names)
    (row,) = (dict(zip((one.name for one in table.columns), row, strict=True)) for row in table.rows)
    days = [str(date(2028, month, 31)) for month in (1, 3, 7)]
    assert [row[name] for name in ("state", "owed", "due", "plain_until", "last_day")] == ["overdue", 120, *days]


@pytest.mark.parametrize(("by", "to", "exactly"), [("umbra", "lumen", "899 EUR"), ("lumen", "DE", "70 EUR")])
def test_a_wrong_amount_does_not_hold(by, to, exactly):
    text = (
        text_of(MARK, LICENCE, "jump: 3 months")
        + f"expect:\n  - {{id: it, owed: {{by: {by}, to: {to}, exactly: {exactly}}}}}"
    )
    verdicts = run(parse(text, "x.yaml")[0], measured=False).verdicts
    assert [one.id for one in verdicts if one.finding is Finding.DOES_NOT_HOLD] == ["it"]


def test_a_creditor_whose_id_is_in_capitals_is_a_party():
    text = (text_of(MARK, LICENCE) + "expect: [owed: {by: umbra, to: lumen, exactly: 0 EUR}]").replace("lumen", "LMN")
    scenario, _ = parse(text, "x.yaml")
    assert "Lumen" in describe_requirement(scenario.expect[0], build_display_names(scenario))
    assert "E209" in [one.code for one in parse(text.replace(" 0 EUR", " 0 USD"), "x.yaml")[1]]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("dated_by", "begins", "lapses"), [("order", 20, True), ("receipt", 20, False), ("order", 25, False)]
)
def test_only_a_renewal_that_came_in_time_and_counted_late_is_a_lapse_by_delay(dated_by, begins, lapses):
    changes = [f"dated_by={dated_by}", f"load.marks.renewals={{count: 60, from: {begins} s}}", "load.marks.rate=20 / s"]
    result = ipchain.run(ipchain.load("renewal-storm", overrides=changes))
    lapsed = next(one for one in result.measurements if one.name == "lapsed_by_delay")
    assert (lapsed.value > 0, lapsed.samples) == (lapses, 60)
