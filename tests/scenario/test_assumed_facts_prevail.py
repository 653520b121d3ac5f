"""An assumed fact takes effect at every office, or is refused with the key that works."""

import re
from datetime import date

import pytest

import ipchain
from ipchain.problems import render
from ipchain.rights.office_law.clauses import EDITION_2027_07, NEWEST_EDITION
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Confidence, Kind, Term
from ipchain.scenario.data.assumed_law import AssumedFact, build_assumed_profile
from ipchain.scenario.data.law_editions import resolve_facts
from ipchain.scenario.data.office_law import ALL_FACT_PATHS
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.data.special_facts import find_general_paths
from ipchain.scenario.files import CodeAccess, ScenarioText
from ipchain.scenario.loader import load_text, parse
from ipchain.sentences.translation import translate_message

HEAD = "ipchain: 1\ntitle: Assumed law\nparties: {Ann: {home: AU}, Bob: {}, Cy: {}}\n"
MARK = "registers.trade-mark"
FILING = "{at: 2027-03-01, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}}"


def write(offices, assume, *steps, more=""):
    return (
        f"{HEAD}offices: [{offices}]\nassume: {assume}\n" + (f"steps: [{', '.join(steps)}]\n" if steps else "") + more
    )


def load_law(office, assume):
    scenario, problems = parse(write(office, assume), "assumed")
    assert scenario is not None, problems
    return scenario.offices[0].legal


def assert_holds(offices, assume, *steps, expect=""):
    text = write(offices, assume, *steps, more=f"expect: [{expect}]\n" if expect else "")
    ipchain.run(ipchain.load_text(text, "assumed")).assert_holds()


@pytest.mark.slow
def test_an_assumed_opposition_period_applies_to_designations():
    extension = "{at: 2027-04-01, extend: {right: nova, to: [EM, CN]}}"
    oppositions = [
        f"{{at: 2028-03-01, id: at-{office.lower()}, oppose: {{right: nova, at_office: {office}, by: Bob}}}}"
        for office in ("EM", "CN")
    ]
    assumption = f"{{all: {{{MARK}.opposition.window: 12 months}}}}"
    checks = "{outcome: {step: at-em, is: pending}}, {outcome: {step: at-cn, is: pending}}"

    assert_holds("EM, GB, CN", assumption, FILING, extension, *oppositions, expect=checks)


@pytest.mark.slow
def test_an_assumed_member_of_a_treaty_is_open_to_its_own_firms():
    filing = "{at: 2027-03-01, register: {right: lamp, kind: design, at_office: GB, owner: Ann}}"
    extension = "{at: 2027-04-01, expect: accepted, extend: {right: lamp, to: [JP], route: hague}}"

    assert_holds("GB, JP, AU", "{AU: {hague.member: yes}}", filing, extension)


def test_an_assumed_list_of_non_members_overrides_an_offices_own_file():
    scenario, _ = parse(write("JP, IB", "{IB: {madrid.non_members: JP}}"), "assumed")

    assert scenario.offices[0].legal.fact("madrid.member") is None


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("office", "general", "special"),
    [
        ("CN", f"{MARK}.opposition.mode: none", "madrid.opposition_window"),
        ("JP", "licence.effect_by_kind.patent: declaratory", "registers.patent.rank.exclusive_licence_effect"),
        ("JP", "licence.recordable_by_kind.patent: yes", "licence.unrecordable.patent"),
        ("JP", "registers.design.application.license: allowed", "registers.design.application.exclusive_license"),
        ("CN", f"{MARK}.challenges.invalidity.within: 2 years", f"{MARK}.challenges.invalidity.absolute_within"),
        ("CA", "registers.patent.restoration.priority: 6 months", "registers.patent.restoration.priority_request"),
        ("CA", "registers.design.protection.term: 5 years", "registers.design.protection.at_least"),
    ],
)
def test_an_assumed_fact_replaces_a_special_one(office, general, special):
    assert special in resolve_facts(NEWEST_EDITION, office)
    assert load_law(office, f"{{all: {{{general}}}}}").fact(special) is None


def test_an_assumed_consent_holds_for_exclusive_licences_too():
    law = load_law("CN", "{CN: {registers.patent.consent.license.co_owners: no}}")

    assert law.fact("registers.patent.consent.exclusive_license.co_owners").value is False


@pytest.mark.parametrize(("office", "years", "most"), [("AU", 25, 25), ("CA", 20, 20), ("DE", 10, 25)])
def test_the_longest_term_does_not_cut_an_assumed_term_short(office, years, most):
    law = build_office_law(load_law(office, f"{{all: {{registers.design.protection.term: {years} years}}}}"))

    assert law.kinds[Kind.DESIGN].most == Term(years=most)


@pytest.mark.parametrize("order", [1, -1])
def test_a_special_fact_that_is_assumed_beside_the_general_one_stays(order):
    facts = ("madrid.opposition_window: 5 months", f"{MARK}.opposition.window: 12 months")[::order]

    assert load_law("CN", f"{{all: {{{', '.join(facts)}}}}}").fact("madrid.opposition_window").value == Term(months=5)


@pytest.mark.slow
@pytest.mark.parametrize("office", list_offices_with_file())
def test_no_transitional_fact_hides_an_assumed_one(office):
    for path, (value, *_) in resolve_facts(NEWEST_EDITION, office).items():
        general_path = re.sub(r"(filed|registered)_before\.[^.]+\.", "", path)
        if general_path != path:
            kind = Kind(path.split(".")[1])
            profile = build_assumed_profile(NEWEST_EDITION, office, (AssumedFact(office, general_path, value),))

            assert profile.for_right(kind, date.min, date.min).fact(general_path).confidence is Confidence.ASSUMED


def test_a_fact_whose_name_narrows_another_is_declared_as_its_exception():
    """`absolute_within` narrows `within` in the same group. List a new pair in `special_facts`, or as unrelated."""
    unrelated = {"surcharge_per_class", "surcharge_limit", "surcharge_monthly", "term_from"}
    undeclared = set()
    for path in ALL_FACT_PATHS:
        keys = path.split(".")
        for index, key in enumerate(keys):
            words = key.split("_")
            for shorter in ("_".join(words[1:]), "_".join(words[:-1]), "_".join(words[:-2])):
                general = ".".join((*keys[:index], shorter, *keys[index + 1 :]))
                if general in ALL_FACT_PATHS and key not in unrelated and general not in find_general_paths(path):
                    undeclared.add(path)

    assert undeclared == set()


def test_a_stored_ledger_keeps_the_special_facts_of_its_edition():
    assumed = (AssumedFact("CN", f"{MARK}.opposition.window", "12 months"),)

    assert build_assumed_profile(EDITION_2027_07, "CN", assumed).fact("madrid.opposition_window").value == Term(
        months=3
    )


@pytest.mark.sampled(13)
@pytest.mark.parametrize(
    ("office", "fact", "remedy"),
    [
        ("GB", f"{MARK}.duties.renewal-fee.grace: 2 years", f"'{MARK}.protection.grace'"),
        ("GB", f"{MARK}.duties.renewal-fee.opens: 2 years", f"'{MARK}.protection.renewal_opens'"),
        ("GB", f"{MARK}.duties.renewal-fee.due: 2 years", f"'{MARK}.protection.term'"),
        ("GB", f"{MARK}.duties.renewal-fee.while: live", "remove it"),
        ("GB", f"{MARK}.protection.at_least: 20 years", f"'{MARK}.protection.term'"),
        ("GB", "registers.patent.protection.grace: 2 years", "'registers.patent.duties.annual-fee.grace'"),
        ("GB", "registers.patent.protection.renewal_opens: 1 year", "'registers.patent.duties.annual-fee.opens'"),
        ("GB", "registers.patent.protection.most: 25 years", "'registers.patent.protection.term'"),
        ("GB", "representation.required_if: non_eea", "remove it"),
        ("GB", "transfer.record_within: 6 months", "'transfer.effect: race_notice'"),
        ("GB", "transfer.record_within_by_kind.patent: 6 months", "'transfer.effect: race_notice'"),
        ("JP", f"{MARK}.consent.exclusive_license.co_owners: no", f"'{MARK}.consent.license.co_owners: no'"),
    ],
)
@pytest.mark.parametrize("scope", ["all", None])
def test_an_assumed_fact_without_effect_is_refused(scope, office, fact, remedy):
    text = write(f"{office}, EM", f"{{{scope or office}: {{{fact}}}}}")
    scenario, (error,) = parse(text, "assumed")

    assert (scenario, error.code, error.spot.line) == (None, "E209", 5)
    assert remedy in " ".join(render([error]).split())
    assert translate_message(error.message, "zh")
    assert load_text(ScenarioText("stored", "stored", text.encode(), code=CodeAccess(is_stored=True))).is_law_assumed


@pytest.mark.slow
def test_the_key_that_the_refusal_names_lengthens_the_grace_period():
    payment = "{at: 2037-12-01, expect: committed, pay: {right: nova, for: renewal-fee}}"

    assert_holds("GB", f"{{GB: {{{MARK}.protection.grace: 2 years}}}}", FILING, payment)


def test_a_fact_for_all_offices_loads_if_one_of_them_uses_it():
    scenario, problems = parse(write("JP, EM", "{all: {registers.design.protection.grace: 1 year}}"), "assumed")

    assert scenario is not None, problems


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("offices", "assume", "more"),
    [
        ("GB, US", "{all: {transfer.record_within: 6 months}}", ""),
        ("GB", "{GB: {transfer.record_within: 6 months, licence.effect: race_notice}}", ""),
        (
            "GB",
            "{GB: {transfer.record_within: 6 months}}",
            "ask: {owner: nova, but_for: [assume.GB.transfer.effect=race_notice]}",
        ),
        (
            "GB",
            "{GB: {transfer.record_within: 6 months, transfer.effect: race_notice}}",
            "ask: {owner: nova, but_for: [assume.GB.transfer.effect=declaratory]}",
        ),
        (
            "GB",
            "{GB: {transfer.record_within: 6 months}}",
            "compare: {axes: {assume.GB.transfer.effect: [declaratory, race_notice]}}",
        ),
        (
            "JP",
            f"{{JP: {{{MARK}.consent.exclusive_license.co_owners: no}}}}",
            f"compare: {{axes: {{assume.JP.{MARK}.consent.license.co_owners: [yes, no]}}}}",
        ),
    ],
)
def test_a_fact_loads_if_an_office_an_option_or_a_rerun_uses_it(offices, assume, more):
    scenario, problems = parse(write(offices, assume, FILING.replace("GB", offices[:2]), more=more), "assumed")

    assert scenario is not None, problems
