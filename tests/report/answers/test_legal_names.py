"""Refusals name the party, the right and the day; law belongs to a country; a ground gives the deciding fact once."""

import pytest

from ipchain.report.answers.compose import build_draft
from ipchain.report.answers.deciding_facts import explain_tolerated_conflict
from ipchain.report.answers.legal_names import is_regional_office, name_law, name_place
from ipchain.report.answers.owners_in_law import add_missing_recordals
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.statements import state_answer
from ipchain.report.answers.states import describe_right_state, list_parts_ended_with_basis
from ipchain.rights.legal_effects.legal_effect import EFFECT_REASONS
from ipchain.rights.office_law.reasons import REASONS
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.loading.questions import build_question
from ipchain.sentences.catalogue import load_section
from ipchain.sentences.clauses import describe_reason_code
from ipchain.sentences.reasons import REQUEST_REASONS
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.drawn_stories import played

MARK = {"kind": "trade-mark", "owner": "ann", "words": "NOVA", "nice_classes": [9]}


def act(verb, at_office="DE", **details):
    return {verb: {"right": "nova", "at_office": at_office, **{key.rstrip("_"): details[key] for key in details}}}


def run_story(*steps, filing=MARK, **settings):
    """Run Ann's German filing and then these steps, of which the last has the id `last`."""
    *earlier_steps, last_step = act("register", **filing), *steps
    story = {
        "title": "Names",
        "calendar": "2026-01-13",
        "consensus": "hub",
        "offices": ["DE"],
        "parties": {party: {"name": party.title(), "home": "DE"} for party in ("ann", "bob", "cem")},
        "steps": [*earlier_steps, {"id": "last", **last_step}],
    }
    return RunFacts(played(story | settings))


def ask(run, **question):
    return reply_to(run, build_question(question, run.scenario))


TO_BOB = act("assign", from_="ann", to="bob")
TO_CEM = act("assign", from_="ann", to="cem")


@pytest.mark.parametrize(
    ("steps", "reason"),
    [
        ([TO_BOB, TO_CEM], "Ann no longer owned NOVA"),
        ([act("assign", from_="bob", to="cem")], "Bob was not the recorded owner of NOVA"),
        ([act("assign", from_="bob", to="cem"), TO_BOB, act("assign", from_="cem", to="ann")], "Cem was not the"),
        ([act("assign", from_="ann", to="bob", share="1/2"), TO_CEM], "Ann owned only 1/2 of NOVA"),
        (
            [act("license", from_="bob", to="cem", territory=["DE"])],
            "Bob was neither the recorded owner nor a licensee",
        ),
        ([act("freeze"), TO_BOB], "NOVA was subject to a freezing order"),
        ([act("assign", from_="ann", to="bob", part_of=[9, 25])], "NOVA did not cover class 25"),
        ([{"jump": "2037-01-15"}, TO_BOB], "NOVA had already expired"),
        ([act("surrender"), TO_BOB], "NOVA was no longer pending or in force (surrendered)"),
        ([{"jump": "2037-01-15"}, act("renew")], "the last day for renewing NOVA was 14 July 2036"),
        ([{"jump": "2027-01-15"}, act("oppose", by="bob")], "the last day for opposing NOVA was 13 April 2026"),
    ],
)
def test_a_refusal_names_the_party_the_right_and_the_day(steps, reason):
    run = run_story(*steps)
    sentence = describe_refusal_reason(run, run.steps["last"], run.requests.step_results["last"].reason)

    assert sentence.startswith(reason)
    assert "NOVA" in sentence.text("zh")


def test_a_contract_that_was_signed_first_is_not_said_to_come_from_a_former_owner():
    run = run_story({"jump": "2026-03-02"}, TO_BOB, act("assign", from_="ann", to="cem", signed="2026-02-02"))

    assert describe_refusal_reason(run, run.steps["last"], "not-owner") == "Ann was not the recorded owner of NOVA"


def test_a_reason_whose_facts_are_not_known_has_its_general_text():
    run = run_story(TO_BOB)

    for code in ("window-closed", "key-revoked"):
        assert describe_refusal_reason(run, run.steps["last"], code) == describe_reason_code(code)


def test_the_sentences_with_names_belong_to_codes_and_cover_all_effects_and_offices():
    assert [key for key in load_section("en", "law-refusals") if not key.startswith((*REASONS, *REQUEST_REASONS))] == []
    assert {key for key in load_section("en", "law-effects") if not key.startswith("the-")} == set(EFFECT_REASONS)
    for language in ("en", "zh"):
        for section in ("word-place", "word-legal-system"):
            assert set(load_section(language, section)) == set(list_offices_with_file())


def test_every_sort_of_office_has_a_place_and_a_law():
    run = run_story(offices={"DE": {}, "KE": {}, "NL": {}, "AP": {}, "QM": {"name": "Meridia", "near": "DE"}})

    assert [(name_place(run, office), name_law(run, office)) for office in run.profiles] == [
        ("Germany", "German law"),
        ("Kenya", "the law of Kenya"),
        ("the Netherlands", "the law of the Netherlands"),
        ("the member states of ARIPO", "the law that ARIPO applies"),
        ("Meridia", "the law of Meridia"),
    ]
    assert name_law(run, "KE").text("zh") == "肯尼亚法律"


def test_a_co_owners_licence_names_the_missing_consent_and_states_the_rule_once():
    half = act("assign", from_="ann", to="bob", share="1/2")
    licence = act("license", from_="ann", to="cem", territory=["DE"])
    run = run_story(half, licence, filing={"kind": "patent", "owner": "ann"})
    refusal, rule = ask(run, legal_effect="last").grounds

    assert refusal.endswith("the required consent of Bob was missing")
    assert rule == "under German law, the co-owners must consent to a licence (inferred from BGB § 747 Satz 2)"


def test_a_missed_national_phase_is_the_ground_with_its_period_and_last_day():
    steps = ({"jump": "2028-12-01"}, act("extend", to=["GB"]))
    run = run_story(*steps, filing={"kind": "patent", "owner": "ann"}, offices=["DE", "GB"])
    refusal, rule = ask(run, status={"right": "nova", "at_office": "GB"}).grounds

    assert refusal.endswith("to enter the national phase had expired")
    assert rule.startswith("under UK law, the national phase must be entered within 31 months")
    assert "14 August 2028" in rule


def test_a_lost_priority_has_one_ground():
    later = {"register": {**MARK, "right": "later", "at_office": "JP", "priority_of": "nova"}}
    run = run_story({"jump": "2026-08-04"}, later, offices=["DE", "JP"])

    (ground,) = ask(run, priority_date="later").grounds
    assert ground == (
        "the last day of the priority period is 13 July 2026, and the application was filed on 4 August 2026 "
        "(Paris Convention Art. 4)"
    )


def test_a_right_that_does_not_exist_yet_says_so():
    run = run_story({"jump": "2026-08-04"}, {"register": {**MARK, "right": "later", "at_office": "DE", "words": "X"}})

    (ground,) = ask(run, status={"right": "later", "as_of": "2026-02-01"}).grounds
    assert ground == "no application for X had been submitted by 1 February 2026"


@pytest.mark.sampled(2)
@pytest.mark.parametrize(("question", "has_note"), [({"owner": "nova"}, False), ({"status": "nova"}, True)])
def test_the_note_on_the_owner_in_law_does_not_repeat_the_answer(question, has_note):
    run = run_story(act("extend", to=["JP"]), TO_BOB, offices=["DE", "JP"], ask=question)

    assert any("under Japanese law it belongs to Ann" in note for note in build_draft(run).remarks) == has_note


def test_a_class_that_was_assigned_before_is_named_with_its_assignee():
    steps = [act("assign", from_="ann", to=party, part_of=[25]) for party in ("bob", "cem")]
    run = run_story(*steps, filing=MARK | {"nice_classes": [9, 25]})

    assert ask(run, outcome="last").answer.endswith("class 25 of NOVA had already been assigned to Bob, through DPMA")


def test_a_refused_rival_assignment_comes_before_grounds_that_do_not_decide_the_owner():
    run = run_story(act("extend", to=["JP", "AU"]), TO_BOB, TO_CEM, offices=["DE", "JP", "AU"])

    assert ask(run, owner="nova").grounds[1].endswith("to Cem was refused at DPMA: Ann no longer owned NOVA")


def test_a_receipt_that_is_too_old_gives_the_limit():
    late = {"received_on": "2026-02-01", **TO_BOB}
    run = run_story({"jump": "2026-03-02"}, late, dated_by={"model": "receipt", "at_most": "5 days"})

    assert "only up to 5 days back" in ask(run, outcome="last").answer


def test_an_earlier_contract_that_prevails_by_its_time_limit_gives_the_dates():
    first_contract = act("assign", "US", from_="ann", to="cem", signed="2026-03-02")
    steps = ({"jump": "2026-04-01"}, act("assign", "US", from_="ann", to="bob"), {"jump": "2026-06-02"}, first_contract)
    run = run_story(*steps, filing={"kind": "patent", "owner": "ann", "at_office": "US"}, offices=["US"])

    assert (
        "submitted on 2 June 2026, within 3 months of its contract of 2 March 2026" in ask(run, owner="nova").grounds[0]
    )


@pytest.mark.parametrize(("territory", "place"), [(["FR"], "the EU (licensed for France only)"), (["EM"], "the EU")])
def test_a_licence_for_some_member_states_is_not_said_to_cover_the_region(territory, place):
    licence = act("license", "EM", from_="ann", to="bob", territory=territory)
    run = run_story(licence, filing=MARK | {"at_office": "EM"}, offices=["EM"])
    reply = ask(run, legal_effect="last")

    assert state_answer(reply).endswith(f"in {place}")
    assert reply.grounds[0].startswith(f"in {place}, ")
    assert f"in {place} since" in state_answer(ask(run, legal_effect={"of": "last", "at_office": "EM"}))


def test_a_licence_that_is_recorded_despite_a_conflict_cites_the_rule():
    steps = [act("license", "EM", from_="ann", to=party, territory=["EM"], exclusive=True) for party in ("bob", "cem")]
    run = run_story(*steps, filing=MARK | {"at_office": "EM"}, offices=["EM"])

    (ground,) = explain_tolerated_conflict(run, run.steps["last"])
    assert ground.startswith("under EU law, a recorded exclusive licence does not bar")


def test_a_missing_recordal_is_named_with_the_offices():
    run = run_story(act("extend", to=["JP"]), TO_BOB, offices=["DE", "JP"])
    right, clause = run.law.state.rights["nova"], name_place(run, "JP")

    assert add_missing_recordals(run, clause, right, ["JP"]).endswith(
        "JPO has not recorded the assignment of NOVA to Bob"
    )
    assert add_missing_recordals(run, clause, right, ["DE"]) is clause
    assert ask(run, legal_effect={"of": "last", "at_office": "JP"}).grounds[1] == (
        "DPMA put it on the ledger, but that does not count as recordal at JPO"
    )


@pytest.mark.sampled(2)
@pytest.mark.parametrize(("office", "cause"), [("DE", "basic mark"), ("IB", "international registration")])
def test_a_fallen_designation_names_what_ended(office, cause):
    run = run_story(act("extend", to=["IB", "JP"]), act("surrender", office), offices=["DE", "IB", "JP"])

    assert describe_right_state(run, "nova", list_parts_ended_with_basis(run, "nova")).endswith(f"its {cause} ended")


def test_regional_offices_are_told_from_national_ones():
    run = run_story(offices=["DE", "EM", "EP", "AP", "KE"])

    assert {office for office in run.profiles if is_regional_office(run, office)} == {"EM", "EP", "AP"}
