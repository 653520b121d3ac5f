"""Dealings that a law bars, in an application or in a kind of right, and a co-owner's exclusive licence."""

import pytest

import ipchain
from ipchain.foundation.trace import EffectShown, ItemsShown
from tests.support.wording.sentences import with_grounds

pytestmark = pytest.mark.slow

LATER = {"jump": "2026-01-20"}
STILL_LATER = {"jump": "2026-11-10"}


def step(verb, office, name="", **fields):
    return {**({"id": name} if name else {}), verb: {"right": "r", "at_office": office, **fields}}


def file_right(office, kind):
    classes = {"nice_classes": [9]} if kind == "trade-mark" else {}
    return step("register", office, kind=kind, owner="a", words="NOVA", **classes)


def deal(verb, office, name="deal", to="b", **fields):
    if verb.endswith("license"):
        fields = {"territory": [office], "exclusive": verb == "exclusive_license", **fields}
        verb = "license"
    return step(verb, office, name, to=to, **{"from": "a"}, **fields)


def run(offices, *steps, **keys):
    scenario = {
        "ipchain": 1,
        "title": "Bars",
        "calendar": "2026-01-13",
        "consensus": "hub",
        "offices": offices,
        "parties": {name: {"name": name.upper(), "home": "DE"} for name in "abc"},
        "steps": list(steps),
        "ask": [{"legal_effect": "deal"}, {"owner": "r"}],
        **keys,
    }
    result = ipchain.run(scenario, keep_messages=False)
    assert result.verdict == "holds", result
    return result


def deal_before_grant(office, kind, verb, **keys):
    steps = (file_right(office, kind), LATER, deal(verb, office), STILL_LATER, step("grant", office))
    return run([office], *steps, **keys)


def find_effect(result, office, name="deal"):
    return next(event for _, event in result.trace.only(EffectShown) if (event.act, event.office) == (name, office))


@pytest.mark.parametrize(
    ("office", "kind", "verb", "standing", "article"),
    [
        ("RU", "trade-mark", "license", "no-effect", "1489(1)"),
        ("RU", "patent", "exclusive_license", "no-effect", "1367"),
        ("RU", "patent", "pledge", "unknown", "358.18"),
        ("JP", "patent", "pledge", "no-effect", "33(2)"),
        ("JP", "trade-mark", "pledge", "no-effect", "13(2)"),
        ("JP", "design", "exclusive_license", "unknown", "5-2"),
        ("JP", "design", "license", "in-effect", "5-2"),
        ("JP", "patent", "license", "in-effect", "34-5"),
        ("JP", "patent", "exclusive_license", "in-effect", "34-4"),
        ("JP", "patent", "assign", "in-effect", "34(4)"),
        ("KR", "design", "pledge", "no-effect", "54(2)"),
        ("KR", "patent", "license", "unknown", "118(1)"),
        ("CN", "utility-model", "pledge", "no-effect", "444(1)"),
        ("DE", "patent", "license", "in-effect", "15"),
    ],
)
def test_a_dealing_before_the_grant_is_judged_by_the_rule_for_applications(office, kind, verb, standing, article):
    result = deal_before_grant(office, kind, verb)

    answer = result.answer.questions[0]
    assert answer.value == {office: standing}
    assert article in answer.because[0].in_language("en")


@pytest.mark.parametrize(("office", "verb"), [("RU", "license"), ("KR", "pledge")])
def test_a_barred_dealing_binds_once_it_is_repeated_after_the_grant(office, verb):
    steps = (deal(verb, office, "early"), STILL_LATER, step("grant", office), deal(verb, office))
    result = run([office], file_right(office, "patent"), *steps)

    assert find_effect(result, office, "early").reason == "barred-in-application"
    assert find_effect(result, office).has_effect == "yes"


def test_a_barred_pledge_takes_no_rank_from_a_later_one():
    steps = (deal("pledge", "JP", "early", to="c"), STILL_LATER, step("grant", "JP"), deal("pledge", "JP"))
    result = run(["JP"], file_right("JP", "patent"), *steps)

    *_, (_, items) = result.trace.only(ItemsShown)
    ranks = {reference: rank for _, reference, _, _, rank in items.interests}
    assert ranks["deal"] == 1
    assert not ranks["early"]


def test_a_barred_exclusive_licence_does_not_prevail_over_a_later_licence():
    steps = (deal("exclusive_license", "RU", "early", to="c"), STILL_LATER, step("grant", "RU"), deal("license", "RU"))
    assumption = {"RU": {"licence.exclusivity_blocks": "no"}}
    result = run(["RU"], file_right("RU", "patent"), *steps, assume=assumption)

    assert find_effect(result, "RU").has_effect == "yes"


def test_a_licence_at_wipo_counts_for_a_designation_from_the_grant_of_protection():
    steps = (
        file_right("IB", "trade-mark"),
        step("extend", "IB", to=["RU"], route="madrid"),
        LATER,
        deal("license", "IB", territory=["RU"]),
        STILL_LATER,
        step("grant", "RU"),
    )
    result = run(["IB", "RU"], *steps, assume={"RU": {"madrid.ib_licence_effect": "yes"}})

    assert result.ask("legal_effect", "deal", as_of="2026-06-01").value == {"RU": "no-effect"}
    effect = find_effect(result, "RU")
    assert (effect.has_effect, effect.since) == ("yes", "2026-11-10")


def test_a_barred_assignment_leaves_the_title_with_the_applicant():
    assumption = {"DE": {"registers.patent.application.assign": "barred"}}
    result = deal_before_grant("DE", "patent", "assign", assume=assumption)

    effect, owner = result.answer.questions
    assert effect.value == {"DE": "no-effect"}
    assert list(owner.value["r"]["in_law"]["DE"]) == ["a"]


@pytest.mark.parametrize(
    ("office", "kind", "verb"),
    [("IN", "gi", "assign"), ("IN", "gi", "license"), ("IN", "gi", "pledge"), ("DE", "work", "assign")],
)
def test_a_dealing_that_is_forbidden_for_the_kind_of_right_does_not_bind(office, kind, verb):
    result = run([office], file_right(office, kind), STILL_LATER, deal(verb, office))

    effect, owner = result.answer.questions
    assert effect.value == {office: "no-effect"}
    assert list(owner.value["r"]["in_law"][office]) == ["a"]


@pytest.mark.parametrize(
    ("office", "reason", "validity"),
    [
        ("US", "exclusivity-without-consent", "between-parties"),
        ("FR", "exclusivity-without-consent", ""),
        ("CN", "exclusivity-without-consent", ""),
        ("GB", "consent-not-given", "not-passed"),
    ],
)
def test_a_co_owners_exclusive_licence_is_void_only_where_every_licence_needs_consent(office, reason, validity):
    sale = deal("assign", office, "sale", to="c", share="50 %")
    steps = (STILL_LATER, step("grant", office), sale, deal("exclusive_license", office))
    result = run([office], file_right(office, "patent"), *steps)

    effect = find_effect(result, office)
    assert (effect.has_effect, effect.reason, effect.validity) == ("no", reason, validity)
    assert ("Ethicon" in with_grounds(result.answer)) == (office == "US")


@pytest.mark.parametrize("dated_by", ["receipt", "order"])
@pytest.mark.parametrize(("office", "verb"), [("CN", "pledge"), ("JP", "pledge"), ("RU", "license")])
def test_a_request_before_the_grant_is_not_barred_if_the_later_entry_counts(office, verb, dated_by):
    request = {"received_on": "2026-11-05", **deal(verb, office)}
    steps = (file_right(office, "patent"), STILL_LATER, step("grant", office), {"jump": "2026-11-16"}, request)
    result = run([office], *steps, dated_by=dated_by)

    assert result.ask("legal_effect", "deal").value == {office: "in-effect"}
    if verb == "pledge":
        assert list_interest_ranks(result) == [1]


def test_a_request_before_the_grant_is_barred_if_the_request_counts():
    request = {"received_on": "2026-11-05", **deal("pledge", "KR")}
    result = run(["KR"], file_right("KR", "patent"), STILL_LATER, step("grant", "KR"), {"jump": "2026-11-16"}, request)

    assert find_effect(result, "KR").reason == "barred-in-application"
    assert not any(list_interest_ranks(result))


def list_interest_ranks(result):
    *_, (_, items) = result.trace.only(ItemsShown)
    return [rank for *_, rank in items.interests]
