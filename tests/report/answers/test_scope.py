"""Outside the scope of the law, answers, expectations, reports and the gateway say "not known", with the reason."""

from html import unescape

import pytest

import ipchain
from ipchain.node.control_readings import build_right_reply
from ipchain.problems import ScenarioError
from ipchain.report.data.tracks import TrackBuilder
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.tools.gateway.answers import Right
from tests.support.wording.sentences import any_pattern, as_sentence, pattern, wording

pytestmark = pytest.mark.slow


def step(verb, at, name="", **fields):
    fields = {key.removesuffix("_"): value for key, value in fields.items()}
    return {**({"id": name} if name else {}), verb: {"right": "r", "at_office": at, **fields}}


def filing(at, kind="patent"):
    return step("register", at, kind=kind, owner="ann", words="Nova")


def sale(at, name="sale", **fields):
    return step("assign", at, name, **{"from_": "ann", "to": "bob", **fields})


def licence(at, territory, licensor="ann"):
    return step("license", at, "licence", from_=licensor, to="cem", territory=territory)


def motion(decision, office):
    proposal = {"id": decision, "propose": {"at_office": "EM", "decision": decision, "office": office}}
    return [proposal, {"vote": {"proposal": decision, "ballots": dict.fromkeys(("EM", "GB", "JP"), "yes")}}]


def jump(day):
    return {"jump": day}


def run(offices, *steps, **keys):
    parties = {name: {"name": name.title(), "home": "DE"} for name in ("ann", "bob", "cem")}
    scenario = {"ipchain": 1, "title": "Scope", "calendar": "2026-01-13", "consensus": "hub", "offices": offices}
    return ipchain.run(scenario | {"parties": parties, "steps": list(steps), **keys}, keep_messages=False)


def status(result, office, **slots):
    return result.ask("status", "r", at_office=office, **slots).value[office]["is"]


def owner(result, office, **slots):
    return result.ask("owner", "r", at_office=office, **slots).value["r"]["in_law"][office]


def effect(result, name, office):
    return result.ask("legal_effect", name, at_office=office).value[office]


def findings(result):
    return [verdict.finding.name for _, verdict in RunFacts(result._played).expectation_verdicts]


GRANTED = (filing("EP"), jump("2029-06-05"), step("grant", "EP"))
GERMAN_MARK = (filing("DE", "trade-mark"), jump("2036-01-10"))
MEMBERS = ["EM", "GB", "JP", "DE"]
RENEWAL = step("renew", "DE", "renewal")


# ---- European patents


def test_a_granted_european_patent_is_unknown_in_each_state():
    result = run(["EP", "DE", "US"], *GRANTED)

    assert [status(result, office) for office in ("DE", "FR", "US", "EP")] == ["unknown", "unknown", "no", "yes"]
    assert owner(result, "DE") == "unknown"
    answer = result.ask("status", "r", at_office="DE").answer
    assert answer.en == as_sentence(wording("ask.unknown-since", why=wording("scope.european-patent")))
    assert wording("scope.european-patent", "zh") in answer.zh
    assert wording("scope.national-upkeep") in result.ask("status", "r").answer.en


def test_a_pending_national_application_does_not_deny_the_european_patent():
    result = run(["DE", "EP"], filing("DE"), step("extend", "DE", to=["EP"]), jump("2029-06-05"), step("grant", "EP"))

    assert [status(result, "DE", as_of="2027-01-01"), status(result, "DE")] == ["not-yet", "unknown"]


def test_the_epc_settles_pendency_priority_and_revocation():
    opposition = step("oppose", "EP", "attack", by="bob")
    result = run(
        ["EP", "DE"], *GRANTED, opposition, {"decide": {"challenge": "attack", "at_office": "EP", "upheld": True}}
    )

    assert result.ask("status", "r", at_office="DE", as_of="2027-01-01").value["EP"]["is"] == "not-yet"
    assert result.ask("priority_date", "r", at_office="DE", as_of="2027-01-01").value["day"] == "2026-01-13"
    assert result.ask("status", "r", at_office="DE").value["EP"]["is"] == "no"


@pytest.mark.parametrize(
    "dealing",
    [sale("EP", "deal"), licence("EP", ["EP"]) | {"id": "deal"}, step("pledge", "EP", "deal", from_="ann", to="bob")],
    ids=["sale", "licence", "pledge"],
)
def test_a_dealing_at_the_epo_has_an_unknown_effect_in_the_states(dealing):
    expect = [{"legal_effect": {"of": "deal", key: ["GB"]}} for key in ("unknown_in", "in", "not_in")]
    result = run(["EP", "GB", "US"], filing("EP"), dealing, expect=expect)

    assert result.ask("legal_effect", "deal").value == {"EP": "unknown", "GB": "unknown"}
    assert "European patent" in result.ask("legal_effect", "deal", at_office="GB").answer.en
    assert findings(result) == ["HOLDS", "DOES_NOT_HOLD", "DOES_NOT_HOLD"]


def test_a_licence_for_one_state_is_advised_to_validate_a_european_patent():
    with pytest.raises(ScenarioError, match=r"validate the granted patent first.* write EP\b"):
        run(["EP", "DE"], filing("EP"), licence("EP", ["DE"]))


def test_an_unrecorded_sale_of_a_european_application_is_unknown():
    result = run(["US", "EP"], filing("US"), jump("2028-06-06"), step("extend", "US", to=["EP"]), sale("US"))

    assert result.ask("legal_effect", "sale").value == {"US": "in-effect", "EP": "unknown"}
    assert owner(result, "EP") == "unknown"


def test_the_epo_knows_its_applicant_but_not_who_bought_the_patent():
    assert owner(run(["EP"], filing("EP"), sale("EP")), "EP") == {"bob": "1/1"}
    assert owner(run(["EP"], *GRANTED, sale("EP")), "EP") == "unknown"


@pytest.mark.parametrize("route", ["pct", "direct"])
def test_an_extension_is_no_validation(route):
    validation = step("extend", "EP", "validation", to=["DE"], route=route)
    expect = [{"at_end": {"right": "r", "status": "examination", "at_offices": ["DE"]}}] if route == "direct" else []
    result = run(["EP", "DE"], *GRANTED, validation, ask={"outcome": "validation"}, expect=expect)

    assert (status(result, "DE"), effect(result, "validation", "DE")) == ("unknown", "unknown")
    texts = (*result.answer.sentences, *result.answer.remarks)
    assert any(pattern("scope.request-validation").search(text.en) for text in texts)
    assert "HOLDS" not in findings(result)


# ---- the PCT


def test_a_state_is_unknown_while_its_national_phase_can_be_entered():
    expect = [{"legal_effect": {"of": "sale", "unknown_in": ["US"]}}]
    result = run(["JP", "US", "EM"], filing("JP"), sale("JP"), expect=expect)

    assert [status(result, "US"), owner(result, "US")] == ["unknown", "unknown"]
    assert effect(result, "sale", "US") == "unknown"
    assert "international phase" in result.ask("status", "r", at_office="US").answer.en
    assert findings(result) == ["HOLDS"]
    assert status(result, "US", as_of="2028-07-13") == "unknown"
    assert status(result, "US", as_of="2028-07-14") == "no"
    assert status(result, "EM") == "no"
    assert result.ask("legal_effect", "sale").value == {"JP": "in-effect"}


def test_a_sale_before_the_national_phase_has_an_unknown_effect_there():
    result = run(["JP", "US"], filing("JP"), sale("JP"), jump("2028-01-11"), step("extend", "JP", to=["US"]))

    assert result.ask("legal_effect", "sale").value == {"JP": "in-effect", "US": "unknown"}
    assert owner(result, "US") == {"bob": "1/1"}


# ---- Hague declarations

DESIGNATED = (filing("IB", "design"), step("extend", "IB", to=["CN", "DE"], route="hague"), jump("2029-06-05"))


@pytest.mark.parametrize("territory", [{}, {"territory": ["CN"]}], ids=["whole", "china"])
def test_wipos_recordal_alone_is_unknown_where_a_state_requires_documents(territory):
    result = run(["IB", "CN", "DE"], *DESIGNATED, sale("IB", **territory))

    assert effect(result, "sale", "CN") == "unknown"
    reply = result.ask("owner", "r", at_office="CN")
    assert [title["in_law"] for title in reply.value.values()] == [{"CN": "unknown"}]
    assert "Hague" in reply.answer.en
    assert owner(result, "DE") == {"ann" if territory else "bob": "1/1"}
    assert status(result, "CN") == "yes"
    assert result.verdict == "holds"


# ---- absent offices


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("decision", ["expel-office", "suspend-office"])
def test_the_register_of_an_absent_office_is_unknown_from_the_next_day(decision):
    expect = [
        {"at_end": {"right": "r", "status": "expired"}},
        {"legal_effect": {"of": "licence", "not_in": ["DE"]}},
        {"at_end": {"right": "r", "owner": "ann"}},
    ]
    steps = (*GERMAN_MARK, licence("DE", ["DE"]), *motion(decision, "DE"), jump("2036-01-12"), RENEWAL)
    result = run(MEMBERS, *steps, jump("2037-02-01"), expect=expect, ask={"status": "r"})

    assert [status(result, "DE"), owner(result, "DE"), effect(result, "licence", "DE")] == ["unknown"] * 3
    assert [status(result, "DE", as_of=day) for day in ("2036-01-10", "2036-01-11")] == ["yes", "unknown"]
    absence = any_pattern(("scope.left", "scope.suspended"), day="10 January 2036")
    assert absence.search(result.answer.questions[0].answer.en)
    assert not any("§ 47" in text.en or "no longer in force" in text.en for text in result.answer.remarks)
    assert not any("§ 47" in text.en for text in result.answer.questions[0].because)
    assert findings(result) == ["NOT_TESTED", "DOES_NOT_HOLD", "HOLDS"]

    tracks = TrackBuilder(RunFacts(result._played)).trace_status(["r"]).tracks
    assert tracks["DE"][-1].code == "unknown-effect"
    moment = result.at("1 min").office("EM").state
    reply = Right.from_reply(build_right_reply(1, moment._state, 1, "r", moment.legal_date))
    assert [entry.state for entry in reply.registers] == ["unknown"]
    assert [limit.reason for limit in reply.outside_scope] == ["register-not-shown"]
    assert reply.owners_in_law[0].owners is None


@pytest.mark.parametrize(("returned_on", "expected"), [("2036-01-12", "yes"), ("2037-01-12", "unknown")])
def test_after_its_return_an_office_is_known_unless_the_right_lapsed_meanwhile(returned_on, expected):
    absence = (*motion("suspend-office", "DE"), jump("2036-01-11"), RENEWAL | {"id": "missed"}, jump(returned_on))
    result = run(MEMBERS, *GERMAN_MARK, *absence, *motion("readmit-office", "DE"), RENEWAL, jump("2038-01-01"))

    assert status(result, "DE") == expected


def test_an_entry_that_was_refused_during_the_absence_stays_missing():
    absence = (*motion("expel-office", "DE"), jump("2030-02-01"), sale("DE"), *motion("admit-office", "DE"))
    result = run(MEMBERS, filing("DE", "trade-mark"), jump("2030-01-10"), *absence)

    assert [owner(result, "DE"), effect(result, "sale", "DE")] == ["unknown", "unknown"]


def test_designations_are_unknown_once_the_office_that_renews_them_has_left():
    extension = step("extend", "DE", to=["GB"])
    result = run(MEMBERS, filing("DE", "trade-mark"), extension, *motion("expel-office", "DE"), jump("2037-02-01"))

    assert status(result, "GB") == "unknown"


def test_the_register_of_an_observer_is_never_shown():
    result = run(MEMBERS, filing("EM", "trade-mark"), consensus={"model": "raft", "members": MEMBERS[:3]})

    assert status(result, "JP") == "no"
    assert wording("scope.never-joined", office="DPMA") in result.ask("status", "r", at_office="DE").answer.en


# ---- requests that cannot be written


@pytest.mark.parametrize(
    ("offices", "steps", "message"),
    [
        (["IB"], [filing("IB") | {"id": "sale"}], wording("scope.request-international-application")),
        (["JP", "IB"], [filing("JP"), sale("IB")], "Rule 92bis"),
        (["EP", "DE"], [*GRANTED, sale("DE")], wording("scope.european-patent")),
        (["IB", "CN", "DE"], [*DESIGNATED, sale("IB", "first"), step("record", "CN", "sale")], "Art. 16(2)"),
        (["IB", "CN", "DE"], [*DESIGNATED, sale("DE")], "at_office: IB"),
        (["DE"], [filing("DE", "trade-mark"), licence("DE", ["DE"]), sale("DE", from_="cem")], "transfer a licence"),
    ],
)
def test_a_refusal_says_that_the_request_cannot_be_written(offices, steps, message):
    assert message in run(offices, *steps).ask("outcome", "sale").answer.en


def test_a_succession_may_be_a_merger():
    reply = run(["JP"], filing("JP"), step("grant", "JP"), sale("JP", inherited=True)).ask("legal_effect", "sale")

    for text in (reply.question, reply.answer, *reply.because):
        assert not any(word in text.en + text.zh for word in ("death", "inherit", "死亡"))


# ---- the HTML report


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("offices", "steps", "question", "reason"),
    [
        (["EP", "GB"], [filing("EP"), sale("EP")], {"legal_effect": "sale"}, wording("scope.european-patent")),
        (["EP", "DE"], GRANTED, {"status": {"right": "r", "at_office": "FR"}}, wording("scope.european-patent")),
        (["JP", "US"], [filing("JP")], {"priority_date": {"right": "r", "at_office": "US"}}, "international phase"),
        (["JP", "US"], [filing("JP"), sale("JP")], {"legal_effect": {"of": "sale", "at_office": "US"}}, "PCT"),
        (MEMBERS, [*GERMAN_MARK, *motion("expel-office", "DE"), jump("2037-01-01")], {"owner": "r"}, "DPMA left"),
        (MEMBERS, [*GERMAN_MARK, *motion("expel-office", "DE"), jump("2037-01-01")], {"holder_name": "r"}, "DPMA left"),
    ],
)
def test_the_report_gives_the_reason(offices, steps, question, reason):
    assert reason in unescape(run(offices, *steps, ask=question).report().html)


# ---- a day between contract and entry


HAGUE_SALE = (
    filing("IB", "design"),
    step("extend", "IB", to=["KR", "CH"], route="hague"),
    jump("2029-06-12"),
    {"received_on": "2029-06-05", **sale("IB", signed="2029-04-03")},
)


def test_a_hague_declaration_matters_only_once_wipos_recordal_counts():
    result = run(["IB", "KR", "CH"], *HAGUE_SALE)

    assert owner(result, "KR", as_of="2029-05-01") == {"ann": "1/1"}
    assert owner(result, "KR", as_of="2029-06-07") == "unknown"


@pytest.mark.parametrize("office", ["KR", "CH"])
def test_the_sale_of_a_designation_awaits_wipo_and_not_the_designated_office(office):
    answer = run(["IB", "KR", "CH"], *HAGUE_SALE).ask("legal_effect", "sale", at_office=office, as_of="2029-05-01")

    assert answer.value == {office: "no-effect"}
    assert "WIPO" in answer.because[0].en


def test_a_signed_sale_in_the_international_phase_has_an_unknown_effect_before_its_entry():
    result = run(["US", "JP"], filing("US"), jump("2027-03-02"), sale("US", signed="2026-09-01"))

    assert result.ask("legal_effect", "sale", at_office="JP", as_of="2026-10-01").value == {"JP": "unknown"}
