"""What the grantor's title, a consent, another licence or a missing fact leaves of a dealing's legal effect."""

import json
from datetime import date

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.foundation.trace import EffectShown, EntryExecuted
from ipchain.rights.dealings import dealing, interests
from ipchain.rights.legal_effects import chain_of_title
from ipchain.rights.legal_effects.legal_effect import NO_LIMIT
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.records.licences import Licence, clip_sublicences
from tests.support.wording.sentences import as_sentence, pattern, wording

pytestmark = pytest.mark.slow


def step(verb, name="", at="DE", **fields):
    fields = {key.removesuffix("_"): value for key, value in fields.items()}
    return {**({"id": name} if name else {}), verb.replace("_", "-"): {"right": "r", "at_office": at, **fields}}


def file_right(at, kind="patent"):
    classes = {"nice_classes": [9, 25]} if kind == "trade-mark" else {}
    return step("register", at=at, kind=kind, owner="a", words="NOVA", **classes)


def sell(name, at, seller, buyer, **fields):
    return step("assign", name, at, from_=seller, to=buyer, **fields)


def license_(name, at, licensor, licensee, territory=None, **fields):
    return step("license", name, at, from_=licensor, to=licensee, territory=territory or [at], **fields)


def without(office, *paths):
    """The newest law without these facts, so that a test does not depend on a gap in a shipped file."""
    return NEWEST_EDITION + " " + json.dumps({office: {path: [] for path in paths}})


def run(offices, *steps, law=NEWEST_EDITION, ask=({"owner": "r"},)):
    scenario = {
        "ipchain": 1,
        "title": "Limits",
        "law": law,
        "calendar": "2026-01-13",
        "consensus": "hub",
        "offices": offices,
        "parties": {name: {"name": name.upper(), "home": "DE"} for name in "abcd"},
        "steps": list(steps),
        "ask": list(ask),
    }
    return ipchain.run(scenario, keep_messages=False)


def find_effect(result, name, office):
    assert result.verdict == "holds", result
    return next(event for _, event in result.trace.only(EffectShown) if (event.act, event.office) == (name, office))


def judge(result, name, office):
    effect = find_effect(result, name, office)
    return effect.has_effect, effect.reason


def find_owner(result, office, right="r"):
    owners = result.answer.questions[0].value[right]["in_law"][office]
    return owners if isinstance(owners, str) else "".join(owners)


SOLD_ABROAD = (
    file_right("US"),
    step("extend", at="US", to=["JP"]),
    {"jump": "2026-03-03"},
    sell("sale", "US", "a", "b"),
)
GRANTS = {
    "licence": license_("grant", "JP", "b", "c", exclusive=True),
    "pledge": step("pledge", "grant", "JP", from_="b", to="c"),
    "resale": sell("grant", "JP", "b", "c"),
}


@pytest.mark.parametrize("grant", GRANTS.values(), ids=GRANTS)
def test_a_buyer_grants_nothing_until_its_title_passes(grant):
    steps = (*SOLD_ABROAD, step("grant", at="JP"), grant)  # in Japan, an application cannot be pledged
    result = run(["US", "JP"], *steps)
    assert judge(result, "grant", "JP") == ("no", "grantor-without-title")
    assert find_owner(result, "JP") == "a"

    cured = run(["US", "JP"], *steps, {"jump": "2026-06-02"}, step("record", at="JP"))
    assert find_effect(cured, "grant", "JP").since == "2026-06-02"


def test_a_sale_before_the_extension_needs_no_recordal_there():
    steps = (file_right("US"), sell("", "US", "a", "b"), step("extend", at="US", to=["JP"]), {"jump": "2026-03-03"})
    result = run(["US", "JP"], *steps, license_("grant", "JP", "b", "c", exclusive=True), sell("", "US", "b", "d"))
    assert judge(result, "grant", "JP") == ("yes", "made-by-entry")
    assert find_owner(result, "JP") == "b"


def test_a_division_stays_with_its_seller_until_a_constitutive_register_records_it():
    steps = (file_right("DE", "trade-mark"), step("extend", to=["RU"], route="direct"), {"jump": "2027-03-02"})
    result = run(["DE", "RU"], *steps, sell("sale", "DE", "a", "b", part_of=[9]))
    assert find_effect(result, "sale", "RU").validity == "not-passed"
    assert (find_owner(result, "DE", "r/2"), find_owner(result, "RU", "r/2")) == ("b", "a")


def test_wipo_records_the_holder_of_a_hague_designation():
    steps = (file_right("IB", "design"), step("extend", at="IB", to=["JP"]), {"jump": "2027-03-02"})
    result = run(["IB", "JP"], *steps, sell("sale", "IB", "a", "b"))
    assert (judge(result, "sale", "JP"), find_owner(result, "JP")) == (("yes", "made-by-entry"), "b")


def test_a_sublicence_is_no_better_than_its_head_licence():
    steps = (file_right("DE", "trade-mark"), step("extend", to=["GB"], route="direct"))
    head = license_("head", "DE", "a", "b", ["GB"], sublicence=True)
    result = run(["DE", "GB"], *steps, head, license_("sub", "GB", "b", "c"))
    assert judge(result, "sub", "GB") == ("no", "head-licence-ineffective")


def run_ended_head_licence(law=NEWEST_EDITION):
    offices = ["DE", "RU", "US"]
    licences = (
        license_("head", "DE", "a", "b", offices, exclusive=True, sublicence=True),
        license_("sub", "DE", "b", "c", offices, exclusive=True),
    )
    ending = ({"jump": "2027-03-02"}, step("end_licence", licensee="b"))
    later = (license_("german", "DE", "a", "d", exclusive=True), license_("russian", "RU", "a", "d", exclusive=True))
    return run(offices, file_right("DE"), step("extend", to=["RU", "US"]), *licences, *ending, *later, law=law)


def test_a_sublicence_survives_by_the_law_of_each_office():
    path = "registers.patent.rank.sublicence_survives"
    result = run_ended_head_licence(without("US", path))
    assert judge(result, "sub", "DE") == ("yes", "survives-head-licence")
    assert judge(result, "sub", "RU") == ("no", "ended-with-parent")
    assert find_effect(result, "sub", "US").missing_facts == (("US", path),)
    assert judge(result, "german", "DE") == ("no", "licence-outranked")
    assert find_effect(result, "russian", "RU").conflicts == ()


def test_the_second_reading_finds_a_sublicence_that_is_ended_against_the_law(monkeypatch):
    monkeypatch.setattr(dealing, "SUBLICENCE_SURVIVES", "registers.KIND.rank.move_together")
    assert run_ended_head_licence().verdict == "does-not-hold"


def test_the_second_reading_finds_a_title_that_passes_without_recordal(monkeypatch):
    monkeypatch.setattr(chain_of_title, "_judge_recordal", lambda *_: NO_LIMIT)
    assert run(["US", "JP"], *SOLD_ABROAD).verdict == "does-not-hold"


def test_the_second_reading_finds_an_heir_who_is_asked_for_consent(monkeypatch):
    def ask_co_owners(_act, _disposal, _case, right, _office):
        yield "co_owners", {token.owner for token in right.title.tokens}

    steps = (file_right("JP"), sell("", "JP", "a", "b", share="50 %"))
    monkeypatch.setattr(interests, "_list_consent_groups", ask_co_owners)
    assert run(["JP"], *steps, sell("", "JP", "a", "c", share="50 %", inherited=True)).verdict == "does-not-hold"


@pytest.mark.parametrize(
    ("office", "notice", "winner"),
    [
        ("GB", {}, "second"),
        ("GB", {"notice_of": "first"}, "first"),
        ("DE", {}, "first"),
        ("CH", {"notice_of": "first"}, "first"),
    ],
)
def test_of_two_exclusive_licences_one_prevails(office, notice, winner):
    second = license_("second", office, "a", "c", exclusive=True, **notice)
    first = license_("first", office, "a", "b", exclusive=True, signed="2026-06-02")
    result = run(
        [office], file_right(office, "trade-mark"), {"jump": "2027-03-02"}, second, {"jump": "2027-06-01"}, first
    )
    assert [name for name in ("first", "second") if judge(result, name, office)[0] == "yes"] == [winner]


def test_an_outranked_licence_keeps_its_other_classes_and_recovers_when_its_rival_ends():
    licences = (license_("first", "DE", "a", "b", exclusive=True, part_of=[9]), license_("second", "DE", "a", "c"))
    steps = (file_right("DE", "trade-mark"), *licences)
    assert judge(run(["DE"], *steps), "second", "DE") == ("yes", "licence-outranked-in-part")
    assert judge(run(["DE"], *steps, step("end_licence", licensee="b")), "second", "DE") == ("yes", "by-contract")


@pytest.mark.parametrize("office", ["DE", "JP"])
def test_an_exclusive_licence_is_effective_subject_to_an_earlier_non_exclusive_one(office):
    licences = (license_("first", office, "a", "b"), license_("second", office, "a", "c", exclusive=True))
    result = run([office], file_right(office), *licences)
    assert judge(result, "first", office) == ("yes", "licence-prevails")
    assert judge(result, "second", office) == ("yes", "licence-subject-to-rival")


def test_an_unknown_rank_leaves_open_only_the_licence_that_would_be_excluded():
    second = license_("second", "GB", "a", "c", exclusive=True, notice_of="first")
    first = license_("first", "GB", "a", "b", signed="2026-02-03")
    law = without("GB", "registers.patent.rank.knowledge_counts")
    result = run(["GB"], file_right("GB"), {"jump": "2026-06-02"}, second, first, law=law)
    assert [judge(result, name, "GB")[0] for name in ("first", "second")] == ["unknown", "yes"]


def test_a_licence_is_lost_to_two_rivals_that_together_cover_its_classes():
    first = license_("", "DE", "a", "b", exclusive=True, part_of=[9])
    second = license_("", "DE", "a", "c", exclusive=True, part_of=[25])
    result = run(["DE"], file_right("DE", "trade-mark"), first, second, license_("third", "DE", "a", "d"))
    assert judge(result, "third", "DE") == ("no", "licence-outranked")


def test_a_sublicence_ranks_with_its_head_licence():
    head = license_("head", "GB", "a", "b", exclusive=True, sublicence=True)
    rival = license_("rival", "GB", "a", "c", exclusive=True)
    result = run(["GB"], file_right("GB"), head, rival, license_("sub", "GB", "b", "d"))
    assert [judge(result, name, "GB")[0] for name in ("head", "rival", "sub")] == ["yes", "no", "yes"]


def test_a_sublicence_that_may_have_survived_leaves_a_new_exclusive_licence_open():
    path = "registers.patent.rank.sublicence_survives"
    head = license_("", "FR", "a", "b", exclusive=True, sublicence=True)
    sublicence = license_("", "FR", "b", "c", exclusive=True)
    ending = ({"jump": "2027-03-02"}, step("end_licence", at="FR", licensee="b"))
    steps = (file_right("FR"), head, sublicence, *ending, license_("new", "FR", "a", "d", exclusive=True))
    effect = find_effect(run(["FR"], *steps, law=without("FR", path)), "new", "FR")
    assert (effect.has_effect, effect.missing_facts) == ("unknown", (("FR", path),))


def test_a_rule_of_another_kind_is_not_known_and_decides_the_owner_only_without_recordal():
    path = "transfer.effect_by_kind.patent"
    result = run(["US", "JP"], *SOLD_ABROAD, law=without("JP", path))
    assert (find_effect(result, "sale", "JP").has_effect, find_owner(result, "JP")) == ("unknown", "unknown")
    assert result.answer.questions[0].missing_facts == (("JP", path),)
    assert find_owner(run(["US", "JP"], *SOLD_ABROAD, step("record", at="JP"), law=without("JP", path)), "JP") == "b"


def test_a_licence_of_a_european_application_is_left_to_each_state():
    result = run(["EP"], file_right("EP"), license_("licence", "EP", "a", "b"))
    assert judge(result, "licence", "EP") == ("unknown", "national-law-decides")


def test_a_missing_rule_on_a_consent_decides_only_if_the_consent_was_not_given():
    path = "registers.patent.consent.assign.pledgees"
    steps = (file_right("DE"), step("pledge", from_="a", to="d"))
    result = run(["DE"], *steps, sell("sale", "DE", "a", "b"), law=without("DE", path))
    assert (find_effect(result, "sale", "DE").missing_facts, find_owner(result, "DE")) == ((("DE", path),), "unknown")
    assert (
        find_owner(run(["DE"], *steps, sell("sale", "DE", "a", "b", consent=["d"]), law=without("DE", path)), "DE")
        == "b"
    )


def test_each_office_asks_its_own_law_whether_a_co_owner_must_consent():
    steps = (file_right("US"), sell("", "US", "a", "b", share="50 %"), step("extend", at="US", to=["JP"]))
    result = run(
        ["US", "JP"],
        *steps,
        {"jump": "2026-03-03"},
        sell("sale", "US", "a", "c", share="50 %"),
        step("record", at="JP"),
    )
    assert judge(result, "sale", "JP") == ("no", "consent-not-given")
    assert (find_owner(result, "US"), find_owner(result, "JP")) == ("bc", "ab")


def test_a_missing_rule_on_succession_leaves_open_only_what_it_decides():
    law = without("JP", "registers.patent.rank.succession_effect")
    steps = (*SOLD_ABROAD[:-1], sell("heir", "US", "a", "b", inherited=True, signed="2026-02-03"))
    unrecorded = run(["US", "JP"], *steps, law=law)
    assert (judge(unrecorded, "heir", "JP")[0], find_owner(unrecorded, "JP")) == ("unknown", "unknown")
    recorded = run(["US", "JP"], *steps, step("record", at="JP"), law=law)
    assert (judge(recorded, "heir", "JP"), find_owner(recorded, "JP")) == (("yes", "succession-recorded"), "b")


@pytest.mark.parametrize(("upheld", "status"), [(True, "no"), (False, "yes")])
def test_a_decision_settles_the_status_although_the_time_limit_is_missing(upheld, status):
    path = "registers.trade-mark.challenges.invalidity.within"
    challenge = (step("challenge", at="EM", by="b", ground="invalidity"), step("decide", at="EM", upheld=upheld))
    steps = (file_right("EM", "trade-mark"), {"jump": "2028-03-07"}, *challenge)
    (asked,) = run(["EM"], *steps, law=without("EM", path), ask=[{"status": "r"}]).answer.questions
    assert (asked.value["EM"]["is"], asked.missing_facts) == (status, ())


def test_a_designation_that_fell_with_its_basic_mark_is_not_in_force():
    (asked,) = ipchain.run("designation-sold-then-basic-invalid", keep_messages=False).answer.questions
    assert {office: status["is"] for office, status in asked.value.items()} == {"DE": "no", "GB": "no", "JP": "no"}


def test_a_decision_on_the_title_settles_the_owner_and_voids_the_losers_pledge():
    law = without("DE", "registers.trade-mark.challenges.title.within")
    dealings = (sell("sale", "DE", "a", "b"), step("pledge", "pledge", from_="b", to="d"))
    decision = (step("challenge", by="a", ground="title"), step("decide", upheld=True))
    steps = (file_right("DE", "trade-mark"), {"jump": "2027-03-02"}, *dealings, *decision)
    result = run(["DE"], *steps, law=law)
    assert (judge(result, "pledge", "DE"), find_owner(result, "DE")) == (("no", "grantor-undone"), "a")
    assert pattern("ask.ineffective-burden").search(result.answer.questions[0].answer.en)


def designate(origin, *offices):
    extension = step("extend", at=origin, to=list(offices), route="madrid")
    return file_right(origin, "trade-mark"), {"jump": "2026-09-08"}, extension, {"jump": "2028-09-05"}


def find_refusal(result, name):
    return next(event.reason for _, event in result.trace.only(EntryExecuted) if event.reference == name)


def test_wipo_records_no_holder_of_the_basic_mark():
    result = run(["RU", "IB", "JP"], *designate("RU", "IB", "JP"), sell("sale", "IB", "a", "b", territory=["RU"]))
    assert (judge(result, "sale", "RU")[0], find_owner(result, "RU", "r/2")) == ("no", "a")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("offices", "right"), [(("IB", "JP"), "r/2"), (("IB", "JP"), "r"), (("JP",), "r/2")])
def test_some_goods_of_a_designation_pass_when_wipo_records_them(offices, right):
    steps = (*designate("DE", *offices), sell("sale", "DE", "a", "b", part_of=[9]), {"jump": "2028-10-03"})
    unrecorded = run(["DE", "IB", "JP"], *steps)
    assert (judge(unrecorded, "sale", "JP")[0], find_owner(unrecorded, "JP", "r/2")) == ("no", "a")
    recorded = run(["DE", "IB", "JP"], *steps, step("record", at="IB", right=right))
    assert (judge(recorded, "sale", "JP")[0], find_owner(recorded, "JP", "r/2")) == ("yes", "b")


REFUSED_SALES = {
    "recordal-too-late": (
        ["EP"],
        file_right("EP"),
        step("grant", at="EP"),
        {"jump": "2034-03-07"},
        sell("sale", "EP", "a", "b"),
    ),
    "only-at-wipo": (["DE", "IB", "JP"], *designate("JP", "IB", "DE"), sell("sale", "DE", "a", "b")),
    "not-owner": (["DE"], file_right("DE"), sell("sale", "DE", "c", "b"), step("correct", owner="c")),
}


@pytest.mark.parametrize("reason", REFUSED_SALES)
def test_the_owner_is_not_known_where_the_effect_of_a_refused_sale_is_not(reason):
    offices, *steps = REFUSED_SALES[reason]
    result = run(offices, *steps)
    assert find_refusal(result, "sale") == reason
    assert (judge(result, "sale", offices[0])[0], find_owner(result, offices[0])) == ("unknown", "unknown")


def test_a_refused_sale_by_the_successor_of_a_true_owner_leaves_the_owner_not_known():
    decision = (step("challenge", at="EP", by="b", ground="title"), step("decide", at="EP", upheld=True))
    grant = (step("grant", at="EP"), {"jump": "2034-03-07"})
    result = run(["EP"], file_right("EP"), *decision, sell("", "EP", "b", "c"), *grant, sell("sale", "EP", "c", "d"))
    assert find_refusal(result, "sale") == "recordal-too-late"
    assert (judge(result, "sale", "EP")[0], find_owner(result, "EP")) == ("unknown", "unknown")


def test_a_refused_sale_leaves_no_doubt_once_it_is_recorded_or_if_a_stranger_made_it():
    offices, *steps = REFUSED_SALES["only-at-wipo"]
    assert find_owner(run(offices, *steps, sell("again", "IB", "a", "b")), "DE") == "b"
    assert find_owner(run(["DE"], file_right("DE"), sell("sale", "DE", "c", "b")), "DE") == "a"


def test_an_assignment_that_a_correction_struck_out_cannot_be_recorded():
    result = run(["US", "JP"], *SOLD_ABROAD, step("correct", at="US", owner="a"), step("record", "recordal", "JP"))
    assert (result.verdict, find_refusal(result, "recordal")) == ("holds", "nothing-to-record")


@pytest.mark.parametrize(
    ("territory", "reason"),
    [(["FR"], "against-others-from-entry"), (["DE"], "licence-outranked"), (["EM"], "licence-outranked-in-part")],
)
def test_licences_of_an_eu_mark_rank_only_in_their_common_states(territory, reason):
    first = license_("first", "EM", "a", "b", ["DE"], exclusive=True)
    steps = (file_right("EM", "trade-mark"), {"jump": "2027-03-02"}, first, {"jump": "2027-06-01"})
    result = run(["EM"], *steps, license_("second", "EM", "a", "c", territory, exclusive=True))
    assert judge(result, "second", "EM")[1] == reason


@pytest.mark.parametrize(("classes", "reason"), [([9, 25], "licence-outranked"), ([9], "licence-outranked-in-part")])
def test_a_licence_is_lost_only_if_its_rivals_cover_every_class_in_every_state(classes, reason):
    first = license_("", "EM", "a", "b", ["DE"], exclusive=True)
    second = license_("", "EM", "a", "c", ["FR"], exclusive=True, part_of=classes)
    steps = (file_right("EM", "trade-mark"), {"jump": "2027-03-02"}, first, second, {"jump": "2027-06-01"})
    result = run(["EM"], *steps, license_("third", "EM", "a", "d", ["DE", "FR"]))
    assert judge(result, "third", "EM")[1] == reason


def test_a_surviving_sublicence_loses_the_states_of_a_regional_right_at_which_it_ended():
    head = Licence(1, "EM", "a", "b", ("EM", "JP"), False, date(2026, 1, 1), date(2027, 1, 1), True, 0)
    sublicence = replace(head, number=2, parent_number=1, until=None, contract_territory=("FR", "JP"))
    for office, territory in (("JP", ("JP",)), ("EM", ("FR",))):
        _, survivor = clip_sublicences((replace(head, sublicences_survive_at=(office,)), sublicence))
        assert survivor.named_territory == territory


def test_a_sublicence_that_outlasts_its_head_licence_has_no_known_effect():
    head = license_("head", "RU", "a", "b", sublicence=True, term="2 years")
    sublicence = license_("sub", "RU", "b", "c", term="4 years")
    result = run(["RU"], file_right("RU", "trade-mark"), {"jump": "2029-06-05"}, head, sublicence)
    assert judge(result, "sub", "RU") == ("unknown", "refused-yet-by-contract")


def test_a_licence_that_outlasts_the_right_is_unknown_only_where_its_recordal_would_count():
    licence = license_("long", "RU", "a", "b", ["RU", "GB"], term="40 years")
    steps = (file_right("RU"), step("extend", at="RU", to=["GB"]), {"jump": "2029-06-05"}, step("grant", at="RU"))
    result = run(["RU", "GB"], *steps, licence)
    assert dict(find_effect(result, "long", "RU").facts) == {"refusal": "term-beyond-right"}
    assert judge(result, "long", "RU") == ("unknown", "refused-yet-by-contract")
    assert judge(result, "long", "GB") == ("no", "not-against-others-without-entry")


def test_the_answer_on_an_outranked_licence_claims_no_more_than_its_ground():
    licences = (license_("first", "KR", "a", "c", exclusive=True), license_("second", "KR", "a", "b"))
    steps = (file_right("KR", "trade-mark"), {"jump": "2029-06-05"}, *licences)
    result = run(["KR"], *steps, ask=[{"legal_effect": "second"}])
    assert judge(result, "second", "KR") == ("no", "licence-outranked")
    assert find_effect(result, "second", "KR").validity == ""
    (question,) = result.answer.questions
    licence = wording("answer.act-licence", right="NOVA", to="B")
    assert question.answer.en == as_sentence(
        wording("ask.full-where-outranked", offices="in the Republic of Korea", subject=licence)
    )


def test_a_sublicence_that_may_have_ended_is_not_called_valid_between_the_parties():
    steps = (
        file_right("EM", "trade-mark"),
        step("extend", at="EM", to=["US"]),
        license_("head", "EM", "a", "b", ["EM", "US"], sublicence=True),
        license_("sub", "US", "b", "c", ["EM", "US"]),
    )
    law = without("EM", "registers.trade-mark.rank.sublicence_survives")
    before = find_effect(run(["EM", "US"], *steps, law=law), "sub", "EM")
    after = find_effect(run(["EM", "US"], *steps, step("end_licence", at="EM", licensee="b"), law=law), "sub", "EM")

    assert (before.has_effect, before.validity) == ("no", "between-parties")
    assert (after.has_effect, after.validity) == ("no", "")
