"""A dealing has three days: contract, request and entry. Answers use the one that the office's law names."""

from datetime import date

import pytest

import ipchain
from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.layout import lay_out_answer
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers.rival_dealings import find_falsehoods
from tests.support.answers.step_runs import ask
from tests.support.wording.sentences import any_pattern, pattern, wording

pytestmark = pytest.mark.slow

OUTAGE = """\
ipchain: 1
title: UKIPO receives a request while it is cut off
offices: [DE, GB, JP]
parties: [Ann, Bob]
steps:
  - {at: 2026-01-05, register: {right: luna, kind: trade-mark, words: LUNA, at_office: DE, owner: Ann}}
  - extend: {right: luna, at_office: DE, to: [GB], route: direct}
  - {id: sale, at: 2027-04-01 10:00, assign: {right: luna, at_office: DE, from: Ann, to: Bob}}
  - {at: 2027-04-01 12:00, record: {right: luna, at_office: GB}}
faults:
  - {id: outage, at: 2027-03-31, for: 3 days, partition: {isolate: GB}}
ask:
  legal_effect: {of: sale, at_office: GB}
  but_for: [dated_by=order, outage]
"""
IN_THE_UK = {"of": "sale", "at_office": "GB"}

DOUBLE_SALE = """\
ipchain: 1
title: The first buyer's request waits for three weeks
offices: [{office}, DE, JP]
consensus: raft
parties: [Ann, Bob, Cem]
faults:
  - {{at: 2029-06-04, until: 2029-06-26, partition: {{isolate: {office}}}}}
steps:
  - {{at: 2026-01-13 10:00, register: {{right: luna, kind: trade-mark, words: LUNA, at_office: {office}, owner: Ann}}}}
  - extend: {{right: luna, at_office: {office}, to: [DE], route: direct}}
  - {{id: first, at: 2029-06-05 10:00, assign: {{right: luna, at_office: {office}, from: Ann, to: Bob}}}}
  - id: second
    at: {day} 10:00
    assign: {{right: luna, at_office: {register}, from: Ann, to: Cem, signed: 2029-06-12}}
{more}
"""

AT_A_HUB = """\
ipchain: 1
title: Dealings that reach the ledger in September
calendar: 2026-01-13
consensus: hub
offices: [{offices}]
parties: [Ann, Bob, Cem]
steps:
  - register: {{right: luna, kind: trade-mark, words: LUNA, at_office: {office}, owner: Ann, nice_classes: [9, 25]}}
{steps}
{more}
"""
SEPTEMBER = "jump: 2029-09-04"
JUNE = "2029-06-05"


def run_text(text):
    return RunFacts(run(ipchain.load(text).value, measured=False))


def sell_twice(office="GB", *, register=None, day="2029-07-03", more=""):
    return run_text(DOUBLE_SALE.format(office=office, register=register or office, day=day, more=more))


def run_at_hub(offices, *steps, more=""):
    lines = "\n".join(f"  - {{{step}}}" for step in steps)
    return run_text(AT_A_HUB.format(offices=offices, office=offices[:2], steps=lines, more=more))


def deal(verb, office, details="", *, name="sale", parties="from: Ann, to: Bob"):
    return f"id: {name}, {verb}: {{right: luna, at_office: {office}, {parties}, {details or 'signed: 2029-04-03'}}}"


def sell_with_receipt(office, more=""):
    sale = f"received_on: 2029-08-28, {deal('assign', office)}"
    return run_at_hub(office, SEPTEMBER, sale, more=more)


def find_owners(facts, **slots):
    title = ask(facts, owner={"right": "luna", **slots}).value["luna"]
    in_law = {office: owners if owners == "unknown" else "".join(owners) for office, owners in title["in_law"].items()}
    return "".join(title["record"]), in_law


def join_grounds(answer):
    return " ".join(ground.en for ground in answer.because)


@pytest.fixture(scope="module")
def facts():
    return run_text(OUTAGE)


# ---- request or entry ------------------------------------------------------------------------------


@pytest.mark.parametrize("day", ["2027-04-01", "2027-04-02", "2027-04-03"])
def test_a_recordal_that_counts_from_its_request_does_so_before_and_after_its_entry(facts, day):
    answer = ask(facts, legal_effect=IN_THE_UK | {"as_of": day})
    sale = wording("answer.act-sale", right="LUNA", to="Bob")
    days = pattern("law.recordal-from-request", office="UKIPO", act=sale, received="1 April 2027", day="3 April 2027")

    assert answer.value == {"GB": "in-effect"}
    assert days.match(answer.because[1].en)
    assert "s. 25(3)" in answer.because[1].en


def test_the_oracle_confirms_both_days(facts):
    assert find_falsehoods(facts, legal_effect=IN_THE_UK) == []


@pytest.mark.parametrize("slots", [IN_THE_UK | {"as_of": "2027-03-31"}, {"of": "sale", "at_office": "DE"}])
def test_another_day_or_office_has_no_such_ground(facts, slots):
    assert "received" not in join_grounds(ask(facts, legal_effect=slots))


def test_a_what_if_that_moves_only_the_date_gives_both_dates(facts):
    answer = build_answer(facts)
    by_order, without_outage = answer.questions[0].but_for
    assert (by_order.finding, by_order.value) == ("same", {"GB": "in-effect"})
    assert by_order.said.en.endswith("from 3 April 2027 (in this run: 1 April 2027).")

    (layout,) = lay_out_answer(answer).questions
    assert (layout.but_for_results, layout.immaterial_changes) == ((by_order.said,), (without_outage.said,))


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(("office", "owner"), [("GB", "Bob"), ("SG", "Bob"), ("EM", "Cem"), ("CH", "Cem")])
def test_the_offices_law_decides_between_two_buyers_after_a_long_outage(office, owner):
    facts = sell_twice(office)

    assert find_owners(facts, at_office=office) == ("Bob", {office: owner})
    assert "dated_by" not in join_grounds(ask(facts, owner="luna"))


def test_a_request_protects_the_first_buyer_although_another_office_entered_the_second_sale_first():
    facts = sell_twice(register="DE", day="2029-06-12")

    assert find_owners(facts, at_office="GB") == ("Cem", {"GB": "Bob"})
    assert "order of entries" in join_grounds(ask(facts, owner="luna"))
    assert ask(facts, legal_effect={"of": "first", "as_of": "2029-06-08"}).value["GB"] == "in-effect"


@pytest.mark.parametrize(
    ("office", "since"), [("CN", "2029-09-04"), ("EM", "2029-09-04"), ("GB", "2029-08-28"), ("KR", "2029-08-28")]
)
def test_a_dealing_has_its_three_days_and_takes_effect_on_the_one_that_the_law_names(office, since):
    facts = sell_with_receipt(office)
    (effect,) = facts.law.effects["sale"]

    assert (effect.contract_on, effect.received_on, effect.ordered_on) == ("2029-04-03", "2029-08-28", "2029-09-04")
    assert effect.since == since
    assert find_falsehoods(facts, legal_effect={"of": "sale", "at_office": office}) == []


def test_an_entry_that_an_outage_delays_on_an_idle_ledger_has_the_day_of_its_block():
    (_, in_china) = run_text(OUTAGE.replace("GB", "CN")).law.effects["sale"]
    assert in_china.since == "2027-04-03"


def test_a_recordal_at_wipo_counts_from_its_request_even_where_the_designated_office_counts_from_the_entry():
    extension = "extend: {right: luna, at_office: DE, to: [IB, JP]}"
    facts = run_at_hub("DE, IB, JP", extension, SEPTEMBER, f"received_on: 2029-08-28, {deal('assign', 'IB')}")
    assert {effect.office: effect.since for effect in facts.law.effects["sale"]}["JP"] == "2029-08-28"


@pytest.mark.parametrize(("office", "first"), [("GB", "Bob"), ("EM", "Cem")])
def test_pledges_rank_by_the_day_that_the_law_names(office, first):
    early = f"received_on: 2029-08-28, {deal('pledge', office, name='early')}"
    late = deal("pledge", office, "signed: 2029-09-01", name="late", parties="from: Ann, to: Cem")
    interests = run_at_hub(office, SEPTEMBER, early, late).law.registered_items["luna"].interests
    assert [holder for *_, holder, rank in interests if rank == 1] == [first]


# ---- what decided ----------------------------------------------------------------------------------


def test_a_missing_fact_is_named_only_where_the_two_days_give_different_answers():
    facts = sell_with_receipt("IT")
    effect = ask(facts, legal_effect={"of": "sale", "at_office": "IT"})
    owner = ask(facts, owner="luna")

    assert "28 August 2029" in effect.answer.en
    assert "this is assumed" in effect.because[1].en
    assert effect.missing_facts == (("IT", "registers.trade-mark.rank.recordal_from"),)
    assert "recordal_from" in effect.assume_yaml
    assert ("assumed" in join_grounds(owner), owner.missing_facts) == (False, ())


def test_a_scenario_can_assume_the_fact():
    facts = sell_with_receipt("IT", "assume: {IT: {registers.trade-mark.rank.recordal_from: entry}}")
    answer = ask(facts, legal_effect={"of": "sale", "at_office": "IT"})

    assert "4 September 2029" in answer.answer.en
    assert wording("law-statements.rank-recordal_from", value=wording("law-values.stage-entry")) in join_grounds(answer)
    assert not answer.missing_facts


def test_a_rule_of_the_ledger_that_decides_is_named_in_place_of_the_statute():
    facts = sell_twice(more="dated_by: order")
    answer = ask(facts, owner={"right": "luna", "at_office": "GB"})

    assert find_owners(facts, at_office="GB") == ("Bob", {"GB": "Cem"})
    assert "'dated_by: order'" in answer.because[0].en
    assert "25(3)" not in join_grounds(answer)


@pytest.mark.parametrize(("more", "rule"), [("dated_by: order", "'dated_by: order'"), ("", "14 days")])
def test_a_rule_of_the_ledger_that_makes_a_renewal_late_is_named(more, rule):
    facts = run_text(f"""\
ipchain: 1
title: A renewal waits for three weeks
offices: [GB, DE, JP]
parties: [Ann]
faults: [{{at: 2036-07-09, for: 22 days, partition: {{isolate: GB}}}}]
steps:
  - {{at: 2026-01-13 10:00, register: {{right: luna, kind: trade-mark, at_office: GB, owner: Ann}}}}
  - {{id: renewal, at: 2036-07-10 10:00, renew: {{right: luna, at_office: GB}}}}
{more}
""")
    assert facts.requests.get_step_outcome("renewal") == "refused"
    assert rule in join_grounds(ask(facts, outcome="renewal"))
    assert rule in join_grounds(ask(facts, status="luna"))


# ---- a past day ------------------------------------------------------------------------------------


@pytest.mark.parametrize(("office", "owner"), [("DE", "Bob"), ("GB", "Bob"), ("JP", "Ann")])
def test_between_contract_and_entry_the_ledger_shows_the_seller_and_the_law_decides_the_owner(office, owner):
    facts = run_at_hub(office, SEPTEMBER, deal("assign", office))

    assert find_owners(facts, as_of=JUNE) == ("Ann", {office: owner})
    assert find_owners(facts, as_of="2029-04-02") == ("Ann", {office: "Ann"})
    assert "4 September 2029" in join_grounds(ask(facts, owner={"right": "luna", "as_of": JUNE}))
    assert facts.as_of(date(2029, 4, 3)).law.pending_dealings.keys() == {"sale"}


@pytest.mark.parametrize(
    ("verb", "office", "standing", "validity"),
    [
        ("assign", "DE", "in-effect", "without-recordal"),
        ("assign", "EM", "no-effect", "between-parties"),
        ("assign", "JP", "no-effect", "not-passed"),
        ("license", "DE", "in-effect", "without-recordal"),
        ("license", "GB", "no-effect", "between-parties"),
        ("pledge", "EM", "no-effect", "between-parties"),
    ],
)
def test_between_contract_and_entry_a_dealing_is_judged_as_unrecorded(verb, office, standing, validity):
    details = f"signed: 2029-04-03, territory: [{office}]" if verb == "license" else ""
    facts = run_at_hub(office, SEPTEMBER, deal(verb, office, details))
    answer = ask(facts, legal_effect={"of": "sale", "as_of": JUNE})

    assert (answer.value, answer.validity) == ({office: standing}, {office: validity})
    assert ask(facts, legal_effect={"of": "sale", "as_of": "2029-04-02"}).value is None


def test_a_buyer_who_sells_on_before_either_entry_passes_the_title():
    resale = deal("assign", "DE", "signed: 2029-07-01", name="resale", parties="from: Bob, to: Cem")
    facts = run_at_hub("DE", SEPTEMBER, deal("assign", "DE"), resale)

    assert find_owners(facts, as_of=JUNE) == ("Ann", {"DE": "Bob"})
    assert find_owners(facts, as_of="2029-07-01") == ("Ann", {"DE": "Cem"})


def test_a_resale_that_was_signed_before_the_purchase_takes_effect_with_the_purchase():
    resale = deal("assign", "DE", "signed: 2029-03-01", name="resale", parties="from: Bob, to: Cem")
    facts = run_at_hub("DE", SEPTEMBER, deal("assign", "DE"), resale)

    assert facts.law.effects["resale"][0].since == "2029-04-03"
    assert ask(facts, legal_effect={"of": "resale", "as_of": "2029-04-02"}).value == {"DE": "no-effect"}


def test_a_sublicence_has_no_effect_before_its_head_licence_is_signed():
    head = deal("license", "DE", "signed: 2029-07-01, territory: [DE], sublicence: true", name="head")
    sublicence = deal("license", "DE", "signed: 2029-04-03, territory: [DE]", name="sub", parties="from: Bob, to: Cem")
    facts = run_at_hub("DE", SEPTEMBER, head, sublicence)

    assert ask(facts, legal_effect={"of": "sub", "as_of": JUNE}).value == {"DE": "no-effect"}
    assert ask(facts, legal_effect={"of": "sub", "as_of": "2029-07-01"}).value == {"DE": "in-effect"}


def test_a_first_buyer_whom_the_ledger_later_refuses_owns_from_the_contract():
    rival = deal("assign", "DE", "signed: 2029-07-01", name="rival", parties="from: Ann, to: Cem")
    facts = run_at_hub("DE", "jump: 2029-08-01", rival, SEPTEMBER, deal("assign", "DE"))

    assert find_owners(facts, as_of=JUNE) == ("Ann", {"DE": "Bob"})
    assert find_owners(facts, as_of="2029-07-15") == ("Ann", {"DE": "Bob"})
    assert find_owners(facts, as_of="2029-08-15") == ("Cem", {"DE": "Bob"})


def test_pending_licences_rank_as_they_do_once_entered():
    def request(name, licensee, day):
        terms = f"territory: [GB], exclusive: yes, signed: {day}"
        return f"received_on: {day}, " + deal("license", "GB", terms, name=name, parties=f"from: Ann, to: {licensee}")

    facts = run_at_hub("GB", SEPTEMBER, request("first", "Bob", "2029-08-28"), request("second", "Cem", "2029-08-30"))
    (first,) = ask(facts, legal_effect={"of": "first", "as_of": "2029-08-31"}).table.rows
    (second,) = ask(facts, legal_effect={"of": "second", "as_of": "2029-08-31"}).table.rows
    (entered,) = ask(facts, legal_effect="second").table.rows
    assert second.value == entered.value != first.value


def test_a_pending_sale_for_one_office_leaves_the_others_to_the_seller():
    extension = "extend: {right: luna, at_office: DE, to: [GB], route: direct}"
    facts = run_at_hub("DE, GB", extension, SEPTEMBER, deal("assign", "GB", "signed: 2029-04-03, territory: [GB]"))
    assert find_owners(facts, as_of=JUNE) == ("Ann", {"DE": "Ann", "GB": "Bob"})


def test_after_a_pending_sale_of_one_class_neither_party_is_said_to_own_the_whole_mark():
    facts = run_at_hub("DE", SEPTEMBER, deal("assign", "DE", "signed: 2029-04-03, part_of: [9]"))

    assert find_owners(facts, as_of=JUNE) == ("Ann", {"DE": "unknown"})
    assert ask(facts, legal_effect={"of": "sale", "as_of": JUNE}).value == {"DE": "in-effect"}


def test_python_answers_about_a_past_day_alike():
    title = ipchain.run(run_at_hub("DE", SEPTEMBER, deal("assign", "DE")).scenario).ask("owner", "luna", as_of=JUNE)
    assert title.value["luna"]["in_law"] == {"DE": {"Bob": "1/1"}}


def test_a_renewal_that_a_jump_follows_at_once_is_not_dated_after_that_jump():
    renewal = "id: renewal, renew: {right: luna, at_office: GB}"
    facts = run_at_hub("GB", "jump: 2035-12-04", renewal, "jump: 2037-01-06")
    late_entry = any_pattern(("law.entered-later", "law-grounds.submitted-in-time", "law-grounds.dated-by-receipt"))
    assert not late_entry.search(join_grounds(ask(facts, status="luna")))


def test_linked_ledgers_carry_a_late_recordal_and_answer_about_a_past_day():
    facts = run_text(f"""\
ipchain: 1
title: A mark on two ledgers is sold
calendar: 2026-01-13
consensus: hub
offices: [EM, DE]
ledgers: {{west: {{offices: [EM]}}, east: {{offices: [DE]}}}}
links: [{{between: [west, east], relayers: 1}}]
parties: [Ann, Bob]
duration: 60 s
steps:
  - {{at: 1 s, register: {{right: luna, kind: trade-mark, words: LUNA, at_office: EM, owner: Ann}}}}
  - {{at: 5 s, extend: {{right: luna, at_office: EM, to: [DE], route: direct}}}}
  - {{at: 25 s, {SEPTEMBER}}}
  - {{at: 30 s, received_on: 2029-08-28, {deal("assign", "EM")}}}
""")
    first_days = {effect.office: effect.since for effect in facts.law.effects["sale"]}
    assert first_days == {"EM": "2029-09-04", "DE": "2029-04-03"}
    assert find_owners(facts, as_of=JUNE) == ("Ann", {"EM": "Bob", "DE": "Bob"})
    assert "28 August 2029" in join_grounds(ask(facts, legal_effect={"of": "sale", "at_office": "EM"}))


LATER_RECOGNITION = """\
ipchain: 1
title: A licence is presented to another ledger a week after its entry
calendar: 2026-01-13
offices: [EM, RU]
parties: [Ann, Bob]
ledgers:
  west: {offices: [EM], consensus: hub}
  east: {offices: [RU], consensus: hub}
links: [{between: [west, east]}]
steps:
  - register: {right: luna, kind: trade-mark, words: LUNA, at_office: EM, owner: Ann}
  - extend: {right: luna, at_office: EM, to: [RU]}
  - {id: licence, license: {right: luna, at_office: EM, from: Ann, to: Bob, territory: [RU]}}
  - jump: 2026-01-20
  - recognise: {entry_of: licence, at_office: RU}
"""


def test_an_answer_on_a_past_day_does_not_call_a_later_recognition_unsent():
    result = ipchain.run(ipchain.load(LATER_RECOGNITION), keep_messages=False)
    answer = result.ask("legal_effect", "licence", at_office="RU", as_of="2026-01-15")

    assert answer.value == {"RU": "no-effect"}
    assert not any(pattern("answer.link-never-due").search(ground.en) for ground in answer.because)
