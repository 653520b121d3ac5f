"""A result that rests on a rule which the model lacks is "not known", in the answer and in expectations."""

import pytest

import ipchain
from ipchain.api.export import table
from tests.support.wording.sentences import pattern, wording


def step(day, verb, office, right="r", **fields):
    return {"at": day, verb: {"right": right, "at_office": office, **fields}}


def filing(day, office, kind, right="r", **fields):
    return step(day, "register", office, right, kind=kind, owner="ann", **fields)


def play(offices, *steps, **keys):
    story = {"ipchain": 1, "title": "Rules", "consensus": "hub", "offices": offices, "parties": ["ann", "bob", "cem"]}
    return ipchain.run(story | {"steps": list(steps), **keys}, keep_messages=False)


def late_registration(day):
    return [
        filing("2026-02-02", "EM", "trade-mark"),
        step("2026-04-10", "oppose", "EM", by="bob"),
        step(day, "decide", "EM", upheld=False),
    ]


def slow_grant(office):
    return [filing("2027-03-10", office, "patent"), step("2033-06-14", "grant", office)]


def twin_patents(office, **claim):
    return [
        filing("2026-03-10", office, "patent"),
        filing("2027-03-01", "EP", "patent", "twin", **claim),
        step("2028-09-18", "grant", office),
        step("2030-09-18", "grant", "EP", "twin"),
        step("2030-10-15", "extend", "EP", "twin", to=[office]),
    ]


VARIETY = [filing("2026-03-10", "DE", "variety"), step("2028-03-10", "grant", "DE")]
REVOKED_TWIN = [
    *twin_patents("CH", priority_of="r"),
    step("2031-01-15", "oppose", "EP", "twin", by="bob"),
    step("2032-01-15", "decide", "EP", "twin", upheld=True),
]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("offices", "steps", "day", "reason"),
    [
        (["EM"], late_registration("2037-03-02"), "2037-04-01", "late-registration"),
        (["EM"], late_registration("2036-03-03"), "2036-04-01", "late-registration"),
        (["US"], slow_grant("US"), "2047-06-03", "longer-term"),
        (["DE"], VARIETY, "2055-06-01", "longer-term"),
        (["CH", "EP"], twin_patents("CH", priority_of="r"), "2033-02-01", "double-patent"),
    ],
)
def test_a_status_that_rests_on_a_missing_rule_is_not_known(offices, steps, day, reason):
    result = play(offices, *steps, {"jump": day}, expect=[{"id": "x", "at_end": {"right": "r", "status": "expired"}}])
    reply = result.ask("status", "r")

    assert reply.value[offices[0]]["is"] == "unknown"
    assert wording(f"scope.{reason}") in reply.answer.en
    assert [verdict.finding.name for verdict in result.verdicts if verdict.id == "x"] == ["NOT_TESTED"]
    assert not [remark for remark in result.answer.remarks if "its term ended" in remark.en]


@pytest.mark.slow
@pytest.mark.parametrize(("office", "is_doubtful"), [("GB", True), ("JP", False)])
def test_the_term_of_a_transformed_mark_is_doubtful_where_it_runs_from_filing(office, is_doubtful):
    result = play(
        ["DE", office],
        filing("2026-02-02", "DE", "trade-mark", "basic"),
        step("2026-07-14", "extend", "DE", "basic", to=[office], route="madrid"),
        step("2030-05-14", "surrender", "DE", "basic"),
        filing("2030-07-09", office, "trade-mark", transforms="basic"),
    )
    early, late = (result.ask("status", "r", as_of=day) for day in ("2036-07-13", "2036-07-15"))

    assert early.value[office]["is"] == "yes"
    assert (wording("ask.term-from-transformation") in early.answer.en) == is_doubtful
    assert late.value[office]["is"] == ("unknown" if is_doubtful else "yes")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offices", "steps", "day", "in_force"),
    [
        (["EM"], late_registration("2035-03-02"), "2037-04-01", "no"),
        (["US"], slow_grant("US"), "2053-06-03", "no"),
        (["DE"], slow_grant("DE"), "2047-06-03", "no"),
        (["DE"], VARIETY, "2059-06-02", "no"),
        (["CH", "EP"], twin_patents("CH", priority_of="r"), "2031-02-03", "yes"),
        (["CH", "EP"], twin_patents("CH"), "2033-02-01", "yes"),
        (["PL", "EP"], twin_patents("PL", priority_of="r"), "2033-02-01", "yes"),
        (["DE", "EP"], twin_patents("DE", priority_of="r"), "2033-02-01", "yes"),
        (["CH", "EP"], REVOKED_TWIN, "2033-02-01", "yes"),
    ],
)
def test_a_status_is_known_where_the_missing_rule_cannot_matter(offices, steps, day, in_force):
    assert play(offices, *steps, {"jump": day}).ask("status", "r").value[offices[0]]["is"] == in_force


@pytest.mark.slow
def test_the_last_day_of_a_slowly_granted_patent_is_only_the_earliest():
    assert wording("ask.ordinary-term") in play(["US"], *slow_grant("US")).ask("status", "r").answer.en
    assert wording("ask.ordinary-term") not in play(["DE"], *slow_grant("DE")).ask("status", "r").answer.en


def mark(day, office, classes, right="r"):
    return filing(day, office, "trade-mark", right, words="NOVA", nice_classes=classes)


def sale(day, office, seller="ann", buyer="bob", **fields):
    return step(day, "assign", office, **{"from": seller, "to": buyer}, **fields)


def list_findings(result):
    return [verdict.finding.name for verdict in result.verdicts if verdict.id == "x" or verdict.first_bad_at]


def twin_marks(office):
    return [mark("2026-01-13", office, [9]), mark("2026-06-15", office, [9], "twin"), sale("2029-10-01", office)]


DESIGNATED = [mark("2026-01-13", "EM", [9]), step("2026-03-10", "extend", "EM", to=["JP"])]
SOLD_AT_WIPO = [*DESIGNATED, sale("2028-03-10", "IB")]
SOLD_BY_WINNER = [
    *DESIGNATED,
    step("2028-03-13", "challenge", "JP", by="bob", ground="title"),
    step("2028-06-13", "decide", "JP", upheld=True),
    sale("2028-08-14", "IB", "bob", "cem", territory=["JP"]),
]
SOLD_IN_CIRCLE = [
    mark("2026-01-13", "DE", [9]),
    step("2026-01-14", "extend", "DE", to=["GB", "JP"], route="direct"),
    sale("2028-02-14", "GB"),
    sale("2028-03-14", "GB", "bob", "cem"),
    sale("2028-04-14", "JP", "cem", "ann"),
    sale("2028-05-15", "DE", "cem", "ann"),
    sale("2028-06-14", "GB"),
    step("2028-07-14", "record", "JP"),
    sale("2028-08-14", "DE", "bob", "cem"),
]


def at_home(home):
    return {"parties": {"ann": {"home": "EM"}, "bob": {"home": home}}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offices", "steps", "keys", "owner"),
    [
        (["BR"], twin_marks("BR"), {}, "bob"),
        (["CN"], twin_marks("CN"), {}, "ann"),
        (["JP", "EM", "IB"], SOLD_AT_WIPO, at_home("HK"), None),
        (["JP", "EM", "IB"], SOLD_AT_WIPO, at_home("CH"), "bob"),
        (["JP", "EM", "IB"], SOLD_BY_WINNER, {"registers": "separate"}, None),
        (["DE", "GB", "JP"], SOLD_IN_CIRCLE, {"registers": "cross-checked"}, None),
    ],
)
def test_an_owner_is_not_known_if_only_the_model_decides(offices, steps, keys, owner):
    office = offices[0]
    *earlier_steps, last_sale = steps
    check = {"id": "x", "at_end": {"right": "r", "at_offices": [office], "owner_in_law": owner or "ann"}}
    result = play(offices, *earlier_steps, last_sale | {"id": "sale"}, expect=[check], **keys)

    assert result.ask("owner", "r", at_office=office).value["r"]["in_law"][office] == (
        {owner: "1/1"} if owner else "unknown"
    )
    assert (result.ask("legal_effect", "sale", at_office=office).value[office] == "unknown") == (owner is None)
    assert list_findings(result) == ["HOLDS" if owner else "NOT_TESTED"]


@pytest.mark.slow
@pytest.mark.parametrize(("earlier_class", "finding"), [(9, "NOT_TESTED"), (42, "HOLDS")])
def test_a_priority_is_not_known_if_some_classes_were_filed_before(earlier_class, finding):
    result = play(
        ["EM", "IB", "JP"],
        mark("2026-01-13", "EM", [earlier_class], "old"),
        mark("2028-01-13", "EM", [9, 25]),
        step("2028-03-10", "extend", "EM", to=["JP"], claims_priority=True),
        expect=[{"id": "x", "priority_date": {"right": "r", "at_office": "JP", "day": "2028-01-13"}}],
    )

    assert (result.ask("priority_date", "r", at_office="JP").value == "unknown") == (finding == "NOT_TESTED")
    assert list_findings(result) == [finding]


@pytest.mark.slow
@pytest.mark.parametrize(("office", "is_named"), [("JP", True), ("GB", False)])
def test_an_assumed_registration_is_named_where_the_term_runs_from_it(office, is_named):
    result = play([office], mark("2026-01-13", office, [9]), {"jump": "2037-01-13"})

    assert (
        any(pattern("answer.registered-automatically").search(remark.en) for remark in result.answer.remarks)
        == is_named
    )


@pytest.mark.slow
def test_a_work_is_not_known_where_no_office_has_noted_it():
    check = {"id": "x", "legal_effect": {"of": "sale", "unknown_in": ["DE"]}}
    result = play(
        ["CN", "DE"], filing("2026-01-13", "CN", "work"), sale("2027-01-13", "CN") | {"id": "sale"}, expect=[check]
    )

    assert result.ask("status", "r", at_office="DE").value["DE"]["is"] == "unknown"
    assert result.ask("status", "r", at_office="CN").value["CN"]["is"] == "yes"
    assert list_findings(result) == ["HOLDS"]


@pytest.mark.slow
@pytest.mark.parametrize(("day", "is_named"), [("2047-06-03", True), ("2049-06-03", False)])
def test_the_expiry_of_a_us_patent_names_a_possible_adjustment(day, is_named):
    result = play(["US"], filing("2027-03-10", "US", "patent"), step("2029-06-14", "grant", "US"), {"jump": day})
    reply = result.ask("status", "r")

    assert reply.value["US"]["is"] == "no"
    assert (wording("ask.ordinary-term") in reply.answer.en) == is_named


@pytest.mark.slow
@pytest.mark.parametrize(
    ("opposed", "day", "in_force", "classes"),
    [
        ([25], "2028-06-01", "not-yet", [9, 25]),
        ([25], "2029-06-01", "yes", [9]),
        ([9, 25], "2029-06-01", "not-yet", [9, 25]),
    ],
)
def test_the_refusal_period_protects_the_classes_that_are_not_opposed(opposed, day, in_force, classes):
    result = play(
        ["EM", "US"],
        mark("2026-01-13", "EM", [9, 25]),
        step("2027-03-10", "extend", "EM", to=["US"]),
        step("2027-04-01", "oppose", "US", by="bob", part_of=opposed),
        {"jump": day},
        expect=[{"id": "x", "at_end": {"right": "r", "at_offices": ["US"], "status": "opposed"}}],
    )
    status = result.ask("status", "r").value["US"]

    assert (status["is"], status["classes"]) == (in_force, classes)
    assert list_findings(result) == ["HOLDS"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("twin_class", "is_twin_sold", "in_force"), [(9, False, "unknown"), (9, True, "yes"), (25, False, "yes")]
)
def test_a_mark_that_a_brazilian_sale_leaves_behind_is_not_known(twin_class, is_twin_sold, in_force):
    steps = [mark("2026-01-13", "BR", [9]), mark("2026-06-15", "BR", [twin_class], "twin"), sale("2029-10-01", "BR")]
    result = play(["BR"], *steps, *[sale("2029-10-01", "BR", right="twin")] * is_twin_sold)

    assert result.ask("status", "twin").value["BR"]["is"] == in_force
    assert result.ask("status", "r").value["BR"]["is"] == "yes"
    assert list_findings(result) == []


@pytest.mark.slow
@pytest.mark.parametrize(("office", "registered"), [("CN", "2027-09-21"), ("GB", "2028-09-15")])
def test_a_failed_opposition_does_not_postpone_the_date_of_a_chinese_registration(office, registered):
    opposition = [step("2027-09-01", "oppose", office, by="bob"), step("2028-09-15", "decide", office, upheld=False)]
    (row,) = table(play([office], mark("2027-07-20", office, [9]), *opposition), "rights")

    assert str(row["registered"]) == registered


@pytest.mark.slow
def test_a_claim_against_a_buyer_names_the_premise_on_good_faith():
    claim = [
        step("2027-03-15", "challenge", "DE", by="cem", ground="title"),
        step("2027-06-15", "decide", "DE", upheld=True),
    ]
    result = play(["DE"], mark("2026-01-13", "DE", [9]), sale("2027-01-13", "DE"), *claim)

    assert any(wording("left-out.good-faith") in limit.en for limit in result.answer.left_out)
