"""What the registers accept and refuse since 2027-03, under the law of real offices.

The second reading judges every story too, and finds a planted fault in each rule.
"""

import json

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.foundation.trace import EffectShown
from ipchain.rights import dealing, interests, priority, regional_territory
from ipchain.rights.law import KindLaw
from ipchain.rights.legal_profile import collect_regions
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.rights.edition_stories import at_end, claiming, text_of
from tests.support.rights.edition_stories import holds as holds_under
from tests.support.rights.rights_stories import act, filed
from tests.support.wording.sentences import pattern, wording

LAW = "2027-03"


def holds(offices, steps, *expect, law=LAW, **other):
    return holds_under(offices, steps, *expect, law=law, **other)


def answer_of(offices, steps, *questions, law=LAW):
    more = f"\nask: [{', '.join(f'{{{question}}}' for question in questions)}]" if questions else ""
    return ipchain.run(ipchain.load_text(text_of(offices, steps, law=law, more=more)), keep_messages=False).answer


def grounds_of(question):
    return " ".join(ground.en for ground in question.because)


def law_with(office, path, value=None):
    fact = [] if value is None else [value, "Invented", "2026-01-01", "unverified", ""]
    return f"{LAW} {json.dumps({office: {path: fact}})}"


def sale(office, more="", parties="from: a, to: b"):
    return act("assign", f"{parties}, {more}" if more else parties, office)


def licence(territory, more="", parties="from: a, to: b", office="EM"):
    return act("license", f"{parties}, territory: [{territory}]{more and ', '}{more}", office)


def international(to="IB, US", kind="trade-mark", origin="DE"):
    return [filed(origin, kind=kind), act("extend", f"to: [{to}]", origin), "jump: 2028-01-11"]


# ---- the competent register ---------------------------------------------------------------------


@pytest.mark.parametrize("kind", ["trade-mark", "design"])
def test_a_designated_office_records_no_new_holder_and_wipo_does(kind):
    steps = [
        *international(kind=kind),
        sale("US") + " => only-at-wipo",
        sale("US", "territory: [US]") + " => only-at-wipo",
        sale("DE", "territory: [US]") + " => only-at-wipo",
        sale("DE"),
        act("record", office="US") + " => only-at-wipo",
        act("record", office="IB"),
    ]
    holds("IB, DE, US", steps, at_end("owner: b"))


def test_wipo_records_designations_that_were_sold_with_the_basic_mark():
    steps = [*international("IB, US, JP"), sale("DE", "territory: [DE, US]"), act("record", office="IB", right="m/2")]
    holds("IB, DE, US, JP", steps, at_end("owner: a"))


def test_wipo_records_a_sale_that_preceded_its_own_designation():
    steps = [
        *international("US"),
        sale("US") + " => only-at-wipo",
        sale("DE"),
        act("extend", "to: [IB]", "DE"),
        act("record", office="IB"),
    ]
    holds("IB, DE, US", steps)


@pytest.mark.slow
def test_a_court_moves_the_title_and_wipo_then_records_it():
    offices = "IB, DE, US"
    text = text_of(offices, [*international(), sale("QP", "ordered: yes"), act("record", office="IB")], law=LAW)
    text = text.replace(f"[{offices}]", "{IB: {}, DE: {}, US: {}, QP: {name: Court, role: court, near: US}}")
    result = ipchain.run(ipchain.load_text(f"{text}expect: [{{{at_end('owner: b')}}}]\n"), keep_messages=False)

    assert result.verdict == "holds"
    assert not any("refused" in step.became.en for step in result.answer.steps)


def test_a_direct_filing_abroad_is_assigned_at_its_own_office():
    holds("IB, DE, US", [*international("IB"), act("extend", "to: [US], route: direct", "DE"), sale("US")])


def test_without_wipo_the_designated_office_records_and_the_answer_says_so():
    def notes(office):
        return " ".join(note.en for note in answer_of("DE, US", [*international("US"), sale(office)]).remarks)

    rule = "only WIPO records a change in the ownership of an international registration (Madrid Protocol Art. 9)"
    assert rule in notes("US")
    assert "only WIPO" not in notes("DE")


@pytest.mark.slow
def test_wipo_on_a_linked_ledger_is_the_competent_register():
    ledgers = "\nledgers: {home: {offices: [DE, US]}, wipo: {offices: [IB]}}\nlinks: [{between: [home, wipo]}]"
    steps = [*international(), licence("US", office="US"), "id: sale, " + sale("US")]
    text = text_of("IB, DE, US", steps, ["outcome: {step: sale, is: refused}"], law=LAW, more=ledgers)
    result = ipchain.run(ipchain.load_text(text), keep_messages=False)

    assert result.verdict == "holds"
    assert "Madrid Protocol Art. 9" in result.answer.steps[-1].became.en


GRANTED = [filed("EP", kind="patent"), "jump: 2028-03-07", act("grant", office="EP")]


def test_the_epo_records_licences_pledges_and_seizures_until_the_grant():
    dealings = [licence("EP", office="EP"), act("pledge", "from: a, to: k", "EP"), act("seize", "by: v", "EP")]
    holds("EP", [GRANTED[0], *dealings])
    holds("EP", [*GRANTED, *(f"{step} => recordal-too-late" for step in dealings)])


def test_the_epo_records_assignments_until_opposition_has_ended():
    resale = sale("EP", parties="from: b, to: a") + " => recordal-too-late"
    holds("EP", [*GRANTED, "jump: 2028-12-07", sale("EP"), "jump: 2028-12-08", resale])
    opposed = [act("oppose", "by: k", "EP"), "jump: 2030-01-08", sale("EP"), act("decide", "upheld: no", "EP")]
    holds("EP", [*GRANTED, *opposed, resale])


# ---- part of a regional territory ---------------------------------------------------------------

EU_MARK = [filed("EM"), "jump: 2027-03-09"]
EXCLUSIVE = "exclusive: yes"


def test_licences_collide_only_where_their_states_overlap():
    steps = [
        *EU_MARK,
        "id: german, " + licence("DE", EXCLUSIVE),
        "id: spanish, " + licence("ES, PT", EXCLUSIVE, "from: a, to: k"),
        "id: union, " + licence("EM", parties="from: a, to: v"),
    ]
    result = holds("EM, DE", steps, "legal_effect: {of: spanish, in: [ES, EM]}", "legal_effect: {of: union, in: [DE]}")
    effects = {effect.act: (effect.office, effect.conflicts) for _, effect in result.trace.only(EffectShown)}
    regions = collect_regions(office.legal for office in result.scenario.offices)
    conflicts = find_licence_conflicts(result.trace.records, None, regions)

    assert effects == {"german": ("EM", ()), "spanish": ("EM", ()), "union": ("EM", ("german", "spanish"))}
    assert conflicts.true_conflicts == conflicts.detected_conflicts == (("union", "german"), ("union", "spanish"))


def test_a_sub_licence_stays_within_the_states_of_its_head_licence():
    steps = [
        *EU_MARK,
        licence("DE, FR", "sublicence: yes"),
        licence("FR", parties="from: b, to: k"),
        licence("IT", parties="from: b, to: k") + " => beyond-parent-licence",
        licence("EM", parties="from: b, to: k") + " => beyond-parent-licence",
    ]
    holds("EM", steps, at_end("licensees: [b, k]"))


def test_a_licence_for_a_state_and_its_royalty_end_with_the_eu_mark():
    royalty = "royalty: {amount: 100 EUR, every: 1 month, after_end: 1 year}"
    steps = [*EU_MARK, "id: spanish, " + licence("ES", royalty), "jump: 2027-06-09"]
    steps += [act("surrender", "consent: [b]", "EM"), "jump: 2028-01-11"]
    holds("EM", steps, "owed: {by: b, to: a, exactly: 300 EUR}", "legal_effect: {of: spanish, not_in: [ES]}")
    (owed,) = answer_of("EM", steps, "owed: {by: b}").questions
    assert owed.missing_facts == (("EM", "registers.trade-mark.royalties.after_end"),)


@pytest.mark.parametrize("kind", ["trade-mark", "design"])
def test_a_designation_of_the_eu_is_licensed_for_a_state_and_assigned_only_whole(kind):
    steps = [
        *international("IB, EM", kind, "CH"),
        "id: french, " + licence("FR"),
        sale("IB", "territory: [FR]") + " => whole-region-only",
        sale("IB", "territory: [EM]"),
    ]
    holds("IB, CH, EM", steps, "legal_effect: {of: french, in: [FR]}")


def test_a_state_with_a_national_right_means_that_right_and_at_the_euipo_both():
    steps = [
        *international("EM"),
        "id: national, " + licence("DE", office="DE"),
        "id: both, " + licence("DE", parties="from: a, to: k"),
        licence("EM", "sublicence: yes", "from: a, to: v"),
        "id: regional, " + licence("DE", parties="from: v, to: k"),
    ]
    offices = {}
    for _, effect in holds("DE, EM", steps).trace.only(EffectShown):
        offices.setdefault(effect.act, set()).add(effect.office)

    assert [offices[step] for step in ("national", "both", "regional")] == [{"DE"}, {"DE", "EM"}, {"EM"}]


def test_the_answer_for_a_state_cites_the_law_of_the_regional_office():
    steps = [*EU_MARK, "id: german, " + licence("DE")]
    (question,) = answer_of("EM, DE", steps, "legal_effect: {of: german, at_office: DE}").questions

    assert question.value == {"EM": "in-effect"}
    assert "Art. 27(1)" in grounds_of(question)
    assert "for Germany only" in grounds_of(question)


def test_the_eu_right_answers_for_a_member_state_without_a_national_right():
    steps = [*EU_MARK, "id: sale, " + sale("EM"), "id: french, " + licence("FR", parties="from: b, to: k")]
    status, absent_office, non_member, owner, rank, sale_effect, licence_effect = answer_of(
        "EM, DE, CH",
        steps,
        *(f"status: {{right: m, at_office: {state}}}" for state in ("DE", "ES", "CH")),
        *(f"{kind}: {{right: m, at_office: DE}}" for kind in ("owner", "priority_date")),
        *(f"legal_effect: {{of: {step}, at_office: ES}}" for step in ("sale", "french")),
    ).questions

    assert status.answer.en == "As a right at EUIPO, ALPHA is in force until 13 January 2036."
    assert "covers all its member states, including Germany" in grounds_of(status)
    assert absent_office.value == status.value
    assert non_member.value["CH"]["is"] == "no"
    assert owner.value["m"]["in_law"] == {"EM": {"b": "1/1"}}
    assert rank.value["day"] == "2026-01-13"
    assert (sale_effect.value, licence_effect.value) == ({"EM": "in-effect"}, None)


def test_the_status_in_a_member_state_names_the_eu_right_once_the_national_one_has_ended():
    steps = [filed("DE"), act("extend", "to: [EM], route: direct"), "jump: 2028-01-11", act("surrender")]
    questions = ("status: {right: m, at_office: DE, as_of: 2027-06-01}", "status: {right: m, at_office: DE}")
    replies = answer_of("DE, EM", steps, *questions).questions
    before, after = ({office: status["is"] for office, status in reply.value.items()} for reply in replies)

    assert (before, after) == ({"DE": "yes"}, {"DE": "no", "EM": "yes"})


def test_the_regional_office_may_forbid_a_licence_for_a_state():
    law = law_with("EM", "licence.partial_territory", "no")
    holds("EM", [*EU_MARK, licence("DE") + " => whole-region-only"], law=law)


@pytest.mark.slow
def test_a_licence_for_a_state_keeps_its_limit_on_a_linked_ledger():
    ledgers = "\nledgers: {home: {offices: [CH]}, union: {offices: [EM]}}\nlinks: [{between: [home, union]}]"
    steps = [
        *international("EM", origin="CH"),
        "id: french, " + licence("FR", "sublicence: yes", office="CH"),
        "recognise: {entry_of: french, at_office: EM}",
        "id: italian, " + licence("IT", parties="from: b, to: k"),
    ]
    expect = ["outcome: {step: french, is: final}", "outcome: {step: italian, is: refused}"]
    text = text_of("CH, EM", steps, expect, law=LAW, more=ledgers)

    assert ipchain.run(ipchain.load_text(text), keep_messages=False).verdict == "holds"


@pytest.mark.parametrize(
    ("law", "state", "code"), [("2027-02", "DE", "E407"), (LAW, "CH", "E407"), (LAW, "NO", "E401")]
)
def test_the_loader_reports_a_state_that_the_right_does_not_reach(law, state, code):
    _, problems = parse(text_of("EM, DE, CH", [*EU_MARK, licence(state)], law=law), "story")
    assert code in [problem.code for problem in problems]


# ---- a designation's own opposition period ------------------------------------------------------

OPPOSED_EARLY = [filed("GB"), act("extend", "to: [CN]", "GB"), act("oppose", "by: b", "CN")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("office", "too_early", "first_day", "last_day", "too_late"),
    [
        ("EM", "2026-02-13", "2026-02-14", "2026-05-13", "2026-05-14"),
        ("DE", "2026-01-31", "2026-02-01", "2026-04-30", "2026-05-01"),
        ("CH", "2026-01-31", "2026-02-01", "2026-05-01", "2026-05-02"),
        ("CN", "2026-01-31", "2026-02-01", "2026-05-01", "2026-05-02"),
    ],
)
def test_a_designation_is_opposed_within_its_own_period(office, too_early, first_day, last_day, too_late):
    steps = [
        filed("GB"),
        act("extend", f"to: [{office}]", "GB"),
        f"jump: {too_early}",
        act("oppose", "by: b", office) + " => window-not-open",
        f"jump: {first_day}",
        act("oppose", "by: b", office),
        f"jump: {last_day}",
        act("oppose", "by: k", office),
        f"jump: {too_late}",
        act("oppose", "by: v", office) + " => window-closed",
    ]
    holds(f"GB, {office}", steps, law=law_with(office, "madrid.early_opposition", "refused"))


@pytest.mark.parametrize(("office", "is_noted"), [("EM", False), ("DE", True)])
def test_a_premature_opposition_is_held_or_taken_with_a_note(office, is_noted):
    steps = [filed("GB"), act("extend", f"to: [{office}]", "GB"), act("oppose", "by: b", office)]
    answer = answer_of(f"GB, {office}", steps)

    assert "refused" not in answer.steps[-1].became.en
    assert any("before the period opens" in remark.en for remark in answer.remarks) is is_noted


def test_a_direct_filing_keeps_the_ordinary_period():
    steps = [filed("GB"), act("extend", "to: [EM], route: direct", "GB"), act("oppose", "by: b", "EM")]
    holds("GB, EM", [*steps, "jump: 2026-04-14", act("oppose", "by: k", "EM") + " => window-closed"])


def test_a_premature_opposition_is_told_the_first_and_the_last_day():
    line = answer_of("GB, CN", OPPOSED_EARLY).steps[-1].became.en
    assert all(text in line for text in ("Arts. 12, 45", "earliest date: 1 February 2026", "deadline: 1 May 2026")), (
        line
    )


# ---- the priority of co-owners ------------------------------------------------------------------

CO_OWNED = [filed("US", kind="patent"), sale("US", "share: 50 %"), "jump: 2026-09-08"]
BUY_OUT = sale("US", "share: 50 %", "from: b, to: a")


def claim(office, more=""):
    return claiming("m", office, kind="patent").removesuffix("}") + f"{more}}}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("steps", "day"),
    [
        ([claim("GB") + " => priority-of-co-owners", BUY_OUT], "2026-09-08"),
        ([BUY_OUT, claim("GB")], "2026-01-13"),
        ([claim("GB", ", consent: [b]")], "2026-01-13"),
        ([claim("EP")], "2026-01-13"),
    ],
    ids=["assigned afterwards", "assigned before", "with consent", "presumed"],
)
def test_co_owners_hold_the_priority_together(steps, day):
    holds("US, GB, EP", [*CO_OWNED, *steps], f"priority_date: {{right: n, day: {day}}}")


def buy_out(signed, details="share: 50 %", parties="from: b, to: a"):
    return ["jump: 2027-03-09", "id: rest, " + sale("US", f"{details}, signed: {signed}", parties)]


CLAIM_OF_BUYER = [filed("US", owner="b", kind="patent"), "jump: 2026-09-08", claim("GB")]


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("steps", "is_unknown"),
    [
        ([*CO_OWNED, claim("GB"), *buy_out("2026-09-08")], True),
        ([*CLAIM_OF_BUYER, *buy_out("2026-05-05", "share: 100 %")], True),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-09-09")], False),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-05-05", "share: 25 %")], False),
        ([*CO_OWNED, claim("GB"), *buy_out("2026-05-05", parties="from: b, to: k")], False),
        ([*CO_OWNED, "jump: 2027-02-02", claim("GB"), *buy_out("2026-05-05")], False),
    ],
    ids=["co-owner", "buyer", "signed afterwards", "part of the share", "to a third party", "late claim"],
)
def test_an_assignment_that_was_signed_before_the_filing_leaves_the_rank_unknown(steps, is_unknown):
    check = "id: rank, priority_date: {right: n, day: 2026-01-13}"
    text = text_of("US, GB", steps, [check], law=LAW, more="\nask: [{priority_date: n}]")
    result = ipchain.run(ipchain.load_text(text), keep_messages=False)
    (question,) = result.answer.questions
    (verdict,) = (verdict for verdict in run(parse(text, "story")[0], measured=False).verdicts if verdict.id == "rank")

    assert (question.value == "unknown") is is_unknown
    assert bool(pattern("law-grounds.signed-before-claim").search(grounds_of(question))) is is_unknown
    assert verdict.finding is (Finding.NOT_TESTED if is_unknown else Finding.DOES_NOT_HOLD)


def test_a_restoration_does_not_cure_the_claim_of_one_co_owner():
    late_claim = ["jump: 2027-02-02", claim("GB") + " => priority-of-co-owners"]
    holds("US, GB", [*CO_OWNED, *late_claim, act("restore", office="GB", right="n") + " => nothing-to-restore"])


@pytest.mark.slow
def test_without_the_rule_on_co_owners_the_rank_is_not_known():
    law = law_with("GB", "registers.patent.priority.co_owners")
    (question,) = answer_of("US, GB", [*CO_OWNED, claim("GB")], "priority_date: n", law=law).questions
    text = text_of(
        "US, GB", [*CO_OWNED, claim("GB")], ["id: rank, priority_date: {right: n, day: 2026-01-13}"], law=law
    )
    (verdict,) = (verdict for verdict in run(parse(text, "story")[0], measured=False).verdicts if verdict.id == "rank")

    assert question.value == "unknown"
    assert wording("answer.point-priority-of-co-owners") in grounds_of(question)
    assert verdict.finding is Finding.NOT_TESTED
    assert "registers.patent.priority.co_owners" in verdict.observed


# ---- an extension that never arrived ------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "last_day"),
    [
        ("status: {right: m, at_office: GB}", "14 August 2028"),
        ("priority_date: {right: m, at_office: US}", "13 July 2028"),
        ("owner: {right: m, at_office: GB}", "14 August 2028"),
    ],
)
def test_a_missed_national_phase_is_the_ground_with_the_last_day_of_that_office(question, last_day):
    steps = [filed("DE", kind="patent"), "jump: 2028-12-01", act("extend", "to: [GB, US]", "DE")]
    (reply,) = answer_of("DE, GB, US", steps, question).questions
    assert "PCT Art. 22" in grounds_of(reply)
    assert f"deadline: {last_day}" in grounds_of(reply)


def test_any_refused_extension_is_the_ground():
    steps = [filed("DE"), act("surrender", office="DE"), act("extend", "to: [GB]", "DE")]
    (reply,) = answer_of("DE, GB", steps, "status: {right: m, at_office: GB}").questions
    assert "refused" in reply.because[0].en


# ---- earlier editions, and planted faults -------------------------------------------------------


@pytest.mark.slow
def test_the_edition_before_keeps_its_rulings():
    holds("IB, DE, US", [*international(), sale("US"), act("record", office="DE")], law="2027-02")
    holds("EP", [*GRANTED, act("pledge", "from: a, to: k", "EP")], law="2027-02")
    holds("US, GB", [*CO_OWNED, claim("GB")], law="2027-02")
    holds("GB, CN", OPPOSED_EARLY, law="2027-02")


def allow(*_):
    return None


def ignore_states(sublicence, parent, _regions, lies_within=dealing.lies_within):
    return lies_within(replace(sublicence, contract_territory=()), replace(parent, contract_territory=()))


PLANTED = {
    "a designated office records": (
        dealing, "check_change_of_holder", allow, "only-at-wipo", "IB, DE, US", [*international(), sale("US")],
    ),
    "a pledge after the grant": (
        interests, "check_register_open", allow, "recordal-too-late",
        "EP", [*GRANTED, act("pledge", "from: a, to: k", "EP")],
    ),
    "an EU mark reaches no state": (
        regional_territory, "_find_regional_offices", lambda *_: set(), "territory-outside-right",
        "EM", [*EU_MARK, licence("DE")],
    ),
    "a sub-licence for another state": (
        dealing, "lies_within", ignore_states, "beyond-parent-licence",
        "EM", [*EU_MARK, licence("DE", "sublicence: yes"), licence("FR", parties="from: b, to: k")],
    ),
    "a premature opposition": (
        KindLaw, "for_route", lambda law, _: law, "window-not-open",
        "GB, CN", OPPOSED_EARLY,
    ),
    "one co-owner has the priority": (
        priority, "_lacks_co_owners", allow, "priority-of-co-owners", "US, GB", [*CO_OWNED, claim("GB")],
    ),
}  # fmt: skip


def alarms(offices, steps):
    scenario, problems = parse(text_of(offices, steps, ["id: due-dates, always: due-dates"], law=LAW), "story")
    assert scenario is not None, problems
    verdicts = run(scenario, measured=False).verdicts
    return " ".join(verdict.observed for verdict in verdicts if verdict.finding is Finding.DOES_NOT_HOLD)


@pytest.mark.slow
@pytest.mark.parametrize("fault", PLANTED)
def test_the_second_reading_finds_a_planted_fault(fault, monkeypatch):
    owner, name, replacement, reason, offices, steps = PLANTED[fault]
    assert alarms(offices, steps) == ""
    monkeypatch.setattr(owner, name, replacement)
    assert reason in alarms(offices, steps)
