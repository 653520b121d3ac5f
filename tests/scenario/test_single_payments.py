"""Unless fees are played, a step `pay` settles one fee, and all others count as paid."""

from datetime import date

import pytest

import ipchain
from ipchain.errors import UsageError
from ipchain.foundation.encoding import encode
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.problems import render
from ipchain.rights import actions
from ipchain.rights.office_law.clauses import EDITION_2027_07
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.register import Registers
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.loader import parse
from ipchain.sentences.translation import translate_message

IN_FORCE = "{at_end: {right: pump, status: in-force}}"
CEASED = "{at_end: {right: pump, status: ceased}}"
REGISTER = "number,kind,status,filed,registered,owner,title\n100,patent,in force,2020-01-10,2022-01-10,Ann,Pump\n"


def step(day, verb, office, terms="", more="", right="pump"):
    return f"{{{more}at: {day}, {verb}: {{right: {right}, at_office: {office}, {terms}}}}}"


def granted(office, terms=""):
    filing = step("2020-01-10", "register", office, f"kind: patent, owner: Ann, {terms}")
    return filing, step("2022-01-10", "grant", office)


def pay(day, office, terms="", outcome="committed", right="pump"):
    return step(day, "pay", office, f"for: annual-fee, {terms}", f"expect: {outcome}, " if outcome else "", right)


def write(offices, *steps, expect="", more=""):
    head = f"ipchain: 1\ntitle: Fees\noffices: [{offices}]\nparties: [Ann]\n{more}steps:\n"
    return head + "".join(f"  - {line}\n" for line in steps) + (f"expect: [{expect}]\n" if expect else "")


def assert_holds(offices, *steps, expect=""):
    ipchain.run(ipchain.load_text(write(offices, *steps, expect=expect), "fees")).assert_holds()


def find_error(offices, *steps, expect=""):
    scenario, (error,) = parse(write(offices, *steps, expect=expect), "fees")
    assert scenario is None
    assert translate_message(error.message, "zh")
    return error.spot.line, " ".join(render([error]).split())


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("office", "day"),
    [("GB", "2026-01-05"), ("DE", "2026-01-05"), ("CN", "2026-01-05"), ("JP", "2028-01-05"), ("US", "2029-06-01")],
)
def test_one_payment_leaves_earlier_and_later_fees_paid(office, day):
    assert_holds(office, *granted(office), pay(day, office), step("2036-01-15", "query", office), expect=IN_FORCE)


@pytest.mark.slow
def test_payments_in_single_states_leave_a_european_patent_in_force_in_all():
    validation = step("2022-02-01", "extend", "EP", "to: [DE, FR, GB]")
    payments = (pay("2026-01-05", "DE"), pay("2028-01-05", "FR"), pay("2030-01-07", "DE"))
    check = "{at_end: {right: pump, at_offices: [DE, FR, GB], status: in-force}}"

    assert_holds(
        "EP, DE, FR, GB", *granted("EP"), validation, *payments, step("2035-06-01", "query", "EP"), expect=check
    )


@pytest.mark.slow
def test_one_declaration_of_use_leaves_the_others_filed():
    steps = (
        step("2020-01-10", "register", "US", "kind: trade-mark, owner: Ann, nice_classes: [9]"),
        step("2030-01-15", "pay", "US", "for: declaration-of-use", "expect: committed, "),
    )

    assert_holds("US", *steps, expect="{at_end: {right: pump, status: registered}}")


@pytest.mark.slow
def test_a_late_payment_settles_the_overdue_fee_and_leaves_the_next_payable():
    assert_holds("DE", *granted("DE"), pay("2026-06-01", "DE"), pay("2027-01-15", "DE"), expect=IN_FORCE)


@pytest.mark.slow
def test_an_amount_without_the_surcharge_settles_the_next_fee():
    payments = (pay("2022-06-01", "DE", "amount: 70 EUR"), pay("2022-06-02", "DE", outcome="refused"))

    assert_holds("DE", *granted("DE"), *payments)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("filing_terms", "payment_terms"), [("fees: played", ""), ("", "fees: played")])
def test_a_played_fee_can_be_missed_and_the_patent_restored(filing_terms, payment_terms):
    steps = (*granted("GB", filing_terms), pay("2024-01-05", "GB", payment_terms))
    restoration = step("2025-10-01", "restore", "GB", more="expect: committed, ")

    assert_holds("GB", *steps, step("2025-10-01", "query", "GB"), expect=CEASED)
    assert_holds("GB", *steps, restoration, expect=IN_FORCE)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("terms", "status"), [("", "in-force"), ("fees: played", "ceased")])
def test_an_imported_patent_owes_later_fees_only_if_they_are_played(tmp_path, terms, status):
    (tmp_path / "patents.csv").write_text(REGISTER)
    steps = (pay("2026-01-05", "GB", terms, right="GB-100"), step("2030-01-15", "query", "GB", right="GB-100"))
    check = f"{{at_end: {{right: GB-100, status: {status}}}}}"
    holdings = "calendar: 2025-12-01\nholdings: {GB: patents.csv}\n"
    (tmp_path / "fees.ipchain.yaml").write_text(write("GB", *steps, expect=check, more=holdings))

    ipchain.run(str(tmp_path / "fees.ipchain.yaml")).assert_holds()


@pytest.mark.sampled(7)
@pytest.mark.parametrize("outcome", ["", "refused"])
@pytest.mark.parametrize(
    ("office", "day", "last_day"),
    [("GB", "2024-08-01", "2024-07-31"), ("US", "2026-06-01", "2026-01-12"), ("US", "2035-06-01", "2034-01-10")],
)
def test_a_payment_outside_the_time_for_any_fee_is_an_error(office, day, last_day, outcome):
    line, text = find_error(office, *granted(office), pay(day, office, outcome=outcome))

    assert line == 8
    assert last_day in text
    assert "'fees: played'" in text
    assert parse(write(office, *granted(office, "fees: played"), pay(day, office)), "fees")[1] == ()


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("steps", "expect"),
    [
        ((pay("2022-06-01", "GB", outcome=""),), ""),  # before the first fee
        ((pay("2026-01-05", "GB"), pay("2026-09-01", "GB", outcome="")), ""),  # the fee before it is paid
        ((step("2023-01-10", "surrender", "GB"), pay("2026-09-01", "GB", outcome="")), ""),
        (
            (step("2026-09-01", "pay", "GB", "for: annual-fee", "id: fee, "),),
            "{outcome: {step: fee, is: refused, because: too-early}}",
        ),
        ((pay("2024-01-05", "GB"), step("2026-09-01", "restore", "GB", more="expect: refused, ")), ""),
    ],
)
def test_a_refusal_that_has_one_reading_is_left_to_the_office(steps, expect):
    scenario, problems = parse(write("GB", *granted("GB"), *steps, expect=expect), "fees")

    assert scenario is not None, problems


def test_a_restoration_after_a_single_payment_is_an_error():
    line, text = find_error("GB", *granted("GB"), pay("2024-01-05", "GB"), step("2025-10-01", "restore", "GB"))

    assert line == 9
    assert "'fees: played'" in text


@pytest.mark.parametrize(("terms", "codes"), [("", ["E209"]), ("fees: played", [])])
def test_a_payment_can_be_left_out_by_but_for_only_if_its_fee_would_be_missed(terms, codes):
    fee = step("2024-01-05", "pay", "GB", "for: annual-fee", "id: fee, ")
    text = write("GB", *granted("GB", terms), fee, more="ask: {status: pump, but_for: [fee]}\n")

    assert [problem.code for problem in parse(text, "fees")[1]] == codes


def test_a_payment_between_two_fees_names_the_first_day_for_the_next():
    _, text = find_error("GB", *granted("GB"), pay("2025-09-05", "GB"))

    assert "2025-10-31" in text


@pytest.mark.parametrize(
    "payments",
    [
        (pay("2026-09-01", "GB", "fees: played", outcome="refused"),),
        (pay("2026-09-01", "GB", outcome="refused"), pay("2027-01-05", "GB", "fees: played", outcome="")),
    ],
)
def test_a_payment_cannot_play_the_fee_that_was_missed_before_it(payments):
    line, text = find_error("GB", *granted("GB"), *payments)

    assert line == 8
    assert "2026-07-31" in text


@pytest.mark.sampled(5)
@pytest.mark.parametrize("end", [step("2024-01-15", "query", "DE"), "jump: 1 year"])
@pytest.mark.parametrize("terms", ["amount: 10 EUR", "amount: 10 EUR, fees: played"])
def test_a_refused_payment_does_not_leave_its_fee_paid(terms, end):
    short = pay("2023-01-05", "DE", terms, outcome="refused")
    line, text = find_error("DE", *granted("DE"), short, end)

    assert line == 8
    assert "'fees: played'" in text


@pytest.mark.parametrize(
    "later_steps",
    [
        (step("2023-03-01", "query", "DE"),),
        (pay("2023-02-01", "DE"), "jump: 5 years"),
        (step("2023-03-01", "surrender", "DE"), "jump: 5 years"),
    ],
)
def test_a_refused_payment_loads_if_its_fee_is_not_missed(later_steps):
    short = pay("2023-01-05", "DE", "amount: 10 EUR", outcome="refused")

    assert parse(write("DE", *granted("DE"), short, *later_steps), "fees")[1] == ()


@pytest.mark.parametrize(("filing_terms", "first_terms"), [("fees: played", ""), ("", "fees: played")])
def test_a_played_fee_cannot_count_as_paid_again(filing_terms, first_terms):
    payments = (pay("2024-01-05", "GB", first_terms), pay("2025-01-06", "GB", "fees: paid"))
    line, _ = find_error("GB", *granted("GB", filing_terms), *payments)

    assert line == 9


@pytest.mark.parametrize("days_since_receipt", [1, -5, 900])
def test_an_older_edition_refuses_a_single_payment_like_an_entry_that_it_cannot_decode(days_since_receipt):
    """The state root covers the reason, and a peer on 0.8.0 has no other."""
    today = date(2027, 1, 11).toordinal()
    verb, payment = actions.encode_action(actions.Pay("pump", "annual-fee", others_paid=True))
    payload = encode(actions.Received(verb, payment, today - days_since_receipt))
    entry = SignedTransaction(encode(Transaction("DE", 1, today, "fee", verb, payload)), bytes(64))
    profiles = load_profiles_under(EDITION_2027_07, ["DE"])

    assert Registers(profiles, {}, build_office_laws(profiles), {}).execute(1, 0, entry).reason == "unreadable"


@pytest.mark.slow
def test_nothing_is_owed_after_a_single_payment():
    text = write("DE", *granted("DE"), pay("2023-01-05", "DE"), step("2024-02-15", "query", "DE"))

    assert ipchain.run(ipchain.load_text(text, "fees")).ask("owed", "Ann").value["owes"] == []


def write_outage(fault, since="2024-07-20", until="2024-09-02"):
    return f"{{at: {since}, until: {until}, {fault}}}"


@pytest.mark.sampled(4)
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("dated_by", "faults", "is_refused"),
    [
        ("receipt", [write_outage("crash: FR"), write_outage("crash: GB", since="2024-07-22")], True),
        ("receipt", [write_outage("crash: DE")], True),
        ("receipt", [write_outage("crash: DE", until="2024-07-29"), write_outage("pause: DE", "2024-07-28")], True),
        ("receipt", [write_outage("partition: [[DE], [FR, GB]]")], True),
        ("receipt", [write_outage("crash: DE", until="2024-08-02")], False),
        ("order", [write_outage("crash: DE", until="2024-08-02")], True),
        ("receipt", [write_outage("crash: GB")], False),
        ("receipt", [write_outage("partition: [[DE, FR], [GB]]")], False),
        ("receipt", ["{at: 2024-07-20, crash: DE}"], True),
    ],
)
def test_a_payment_that_faults_make_late_needs_played_fees(dated_by, faults, is_refused):
    steps = (*granted("DE"), pay("2024-07-25", "DE", outcome=""), step("2024-12-02", "query", "DE"))
    text = write("DE, FR, GB", *steps, more=f"dated_by: {dated_by}\nfaults: [{', '.join(faults)}]\n")
    if not is_refused:
        ipchain.run(ipchain.load_text(text, "fees")).assert_holds()
        return

    with pytest.raises(UsageError, match=r"the payment in line 10 past 2024-07-31.*fees: played"):
        ipchain.run(ipchain.load_text(text, "fees"))
