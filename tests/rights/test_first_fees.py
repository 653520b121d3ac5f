"""A fee that falls due before the office can take it is deferred. Every run is also judged by the second reading."""

import pytest

import ipchain
from ipchain.rights.maintenance import duties
from tests.support.mutants.mutant import edited

pytestmark = pytest.mark.slow


def step(day, verb, office, **fields):
    return {"at": day, verb: {"right": "pump", "at_office": office, **fields}}


def pay(day, office, outcome="committed", **fields):
    return {**step(day, "pay", office, **{"for": "annual-fee"}, **fields), "expect": outcome}


def filed(office, fees="played"):
    return step("2027-03-10", "register", office, kind="patent", owner="Alder", fees=fees)


def granted(office, day, fees="played"):
    return filed(office, fees), step(day, "grant", office)


def entered(office, day="2029-09-10", fees="played"):
    return filed("US", fees), step(day, "extend", "US", to=[office], route="pct")


def validated(state, day, fees="played"):
    european_fees = pay("2029-03-20", "EP"), pay("2030-03-20", "EP")
    return filed("EP", fees), *european_fees, step(day, "grant", "EP"), step(day, "extend", "EP", to=[state])


def run(office, steps, until):
    offices = sorted({office, steps[0]["register"]["at_office"]})
    scenario = {"ipchain": 1, "title": "First fees", "consensus": "hub", "offices": offices, "parties": ["Alder"]}
    scenario |= {"steps": [*steps, step(until, "query", office)], "expect": [{"always": "due-dates"}]}
    return ipchain.run(scenario, keep_messages=False)


def ask_status(office, steps, until):
    result = run(office, steps, until)
    result.assert_holds()
    return result.ask("status", "pump", at_office=office)


@pytest.mark.parametrize(
    ("office", "steps", "until", "status", "ended_on"),
    [
        # Patents Rules 2007 r. 37: three months after the grant, with all earlier years
        ("GB", granted("GB", "2031-06-18"), "2032-04-05", "no", "2031-09-19"),
        ("GB", granted("GB", "2030-12-18"), "2031-10-05", "no", "2031-03-19"),
        ("GB", granted("GB", "2030-12-05"), "2031-10-05", "no", "2031-03-11"),
        ("GB", (*granted("GB", "2032-01-20"), pay("2032-02-02", "GB", "refused", amount="90 GBP"),
                pay("2032-04-30", "GB", amount="210 GBP")), "2033-10-05", "no", "2033-03-11"),
        ("GB", (*granted("GB", "2031-06-18", "paid"), pay("2031-09-10", "GB")), "2035-01-10", "yes", None),
        ("GB", (*granted("GB", "2031-06-18"), step("2032-06-01", "restore", "GB")), "2033-01-10", "yes", None),
        ("GB", (*validated("GB", "2031-03-05"), pay("2031-06-16", "GB", amount="90 GBP")), "2032-01-15", "yes", None),
        ("SG", granted("SG", "2031-06-18"), "2032-04-05", "no", "2031-09-19"),
        # EPC Art. 141(2), and the year that begins after a grant on the anniversary
        ("IT", (*validated("IT", "2031-03-05"), pay("2031-05-05", "IT", amount="60 EUR")), "2032-01-15", "yes", None),
        ("IT", (*validated("IT", "2031-03-05"), pay("2031-05-06", "IT", "refused", amount="60 EUR")),
         "2032-01-15", "no", "2031-03-11"),
        ("DE", (*validated("DE", "2031-03-10"), pay("2031-03-31", "DE", amount="100 EUR")), "2032-01-15", "yes", None),
        # EPC Rule 159(1)(g): the 31 months end on 10 October 2029
        ("EP", entered("EP"), "2030-04-10", "not-yet", None),
        ("EP", entered("EP"), "2030-04-11", "no", None),
        ("EP", (*entered("EP", "2028-11-10"), pay("2030-01-10", "EP")), "2030-06-03", "not-yet", None),
        ("EP", (*entered("EP", fees="paid"), pay("2029-09-11", "EP")), "2032-06-03", "not-yet", None),
        # A late payment settles the overdue fee, also where the next could be paid in advance
        ("JP", (*granted("JP", "2030-09-18", "paid"), pay("2033-11-15", "JP", fees="played")),
         "2035-06-01", "no", "2034-09-19"),
        ("IN", (*granted("IN", "2031-06-18", "paid"), pay("2031-08-19", "IN", fees="played")),
         "2032-12-01", "no", "2032-03-11"),
        # Fees in advance
        ("IT", (*validated("IT", "2030-09-18"), pay("2031-03-18", "IT")), "2032-01-15", "yes", None),
        ("IN", (*granted("IN", "2028-09-18"), pay("2029-02-20", "IN")), "2030-01-15", "yes", None),
        ("CA", (*granted("CA", "2028-09-18"), pay("2029-02-20", "CA")), "2030-01-15", "yes", None),
        # The fee that obtains the grant
        ("JP", (*granted("JP", "2030-09-18"), pay("2030-09-18", "JP")), "2034-06-01", "no", "2033-09-19"),
        ("KR", (*granted("KR", "2030-09-18", "paid"), pay("2030-09-18", "KR", fees="played")),
         "2034-06-01", "no", "2033-09-19"),
        ("CN", (filed("CN"), pay("2030-09-02", "CN"), step("2030-10-15", "grant", "CN")),
         "2031-10-01", "no", "2031-03-11"),
        # Whatever the missing fact says, these are in time
        ("IN", (*granted("IN", "2031-06-18"), pay("2031-08-18", "IN")), "2032-06-01", "yes", None),
        ("IN", granted("IN", "2031-06-18", "paid"), "2035-06-01", "yes", None),
        ("DE", (*entered("DE"), pay("2029-09-11", "DE", amount="70 EUR")), "2030-08-01", "not-yet", None),
    ],
)  # fmt: skip
def test_the_first_fee_is_owed_once_the_office_can_take_it(office, steps, until, status, ended_on):
    value = ask_status(office, steps, until).value[office]
    assert value["is"] == status
    assert ended_on in {None, value.get("day")}


@pytest.mark.parametrize(
    ("office", "steps", "until", "fact"),
    [
        ("IN", granted("IN", "2031-06-18"), "2034-06-01", "after_grant"),
        ("IN", (*granted("IN", "2031-06-18"), pay("2032-03-01", "IN")), "2032-06-01", "after_grant"),
        ("IN", (*granted("IN", "2031-06-18"), pay("2032-03-01", "IN")), "2034-06-01", "after_grant"),
        ("DE", entered("DE"), "2030-06-03", "on_entry"),
    ],
)
def test_arrears_without_a_stated_due_date_leave_the_status_unknown(office, steps, until, fact):
    answer = ask_status(office, steps, until)
    assert answer.value[office]["is"] == "unknown"
    assert list(answer.missing_facts) == [(office, f"registers.patent.duties.annual-fee.{fact}")]


@pytest.mark.parametrize(
    ("function", "correct", "wrong", "office", "steps"),
    [
        ("_defer_to_grant", "first.anniversary < deferred.anniversary", "False", "GB", granted("GB", "2031-06-18")),
        ("_defer_to_entry", "period and can_wait", "False", "EP", entered("EP")),
        ("is_fee_of_grant", "on <=", "on <", "JP", (*granted("JP", "2030-09-18"), pay("2030-09-18", "JP"))),
    ],
)
def test_a_planted_bug_breaks_an_invariant(function, correct, wrong, office, steps, monkeypatch):
    edited(getattr(duties.DutySchedule, function), correct, wrong)(monkeypatch)
    until = {"GB": "2032-01-10", "EP": "2030-03-20", "JP": "2034-06-01"}[office]
    assert run(office, steps, until).verdict != "holds"
