"""Treaty routes: who is a member, which office can be the origin, and what WIPO enters without being designated."""

import pytest

import ipchain
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.prosecution.routes import DEFAULT_ROUTE_BY_KIND, find_membership
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import list_offices_with_file
from tests.support.wording.sentences import pattern

KINDS = {"madrid": "trade-mark, words: NOVA, nice_classes: [9, 25]", "hague": "design", "pct": "patent"}
SALE = "assign: {right: nova, at_office: IB, from: alder, to: birch}"
LICENCE = "license: {right: nova, at_office: IB, from: alder, to: birch, territory: [GB]}"
END_OF_LICENCE = "end-licence: {right: nova, at_office: IB, licensee: birch}"


@pytest.fixture
def run_story(tmp_path):
    """File a right, extend it, and run the later steps, one a month. No invariant may fail."""

    def run(origin, target, route, *later_steps, home=None, names_route=True, year=2028, extra=""):
        named_route = f", route: {route}" if names_route else ""
        steps = [
            f"at: 2026-01-13, register: {{right: nova, kind: {KINDS[route]}, at_office: {origin}, owner: alder}}",
            f"at: 2026-02-10, extend: {{right: nova, at_office: {origin}, to: [{target}]{named_route}}}",
            *(f"at: {year}-{month:02}-10, {step}" for month, step in enumerate(later_steps, 1)),
        ]
        offices = {
            code: {"name": "Meridia", "near": "SG"} if code == "QM" else {} for code in (origin, target, "IB", "SG")
        }
        lines = [
            "ipchain: 1",
            "title: A right is extended",
            f"offices: {offices}",
            f"parties: {{alder: {{home: {home or origin}}}, birch: {{home: DE}}}}",
            "steps:",
            *(f"  - {{id: act-{index}, {step}}}" for index, step in enumerate(steps)),
            f"ask: {{status: {{right: nova, as_of: {year}-12-01}}}}",
            extra,
        ]
        file = tmp_path / "story.ipchain.yaml"
        file.write_text("\n".join(lines), encoding="utf-8")
        result = ipchain.run(file)
        assert result.ok, result
        return result

    return run


def list_reasons(result):
    """List the reason code of the extension and of each later step; "" for an accepted one."""
    return [request["reason"] for request in result.requests if request["step"]][1:]


def get_value(result, question="status"):
    return result.ask(question, right="nova").value


def assume_life_cycle(kind, more_facts=""):
    facts = ("opposition.mode: none", "protection.term: 10 years", "protection.renewable: yes")
    return f"assume: {{EG: {{{', '.join(f'registers.{kind.value}.{fact}' for fact in facts)}{more_facts}}}}}"


def test_the_shipped_files_state_their_memberships():
    profiles = load_profiles_under(NEWEST_EDITION, [*list_offices_with_file(), "QM"])
    missing = [
        (office, route)
        for office, profile in profiles.items()
        for kind, route in DEFAULT_ROUTE_BY_KIND.items()
        if kind in profile.kinds and find_membership(profile, route) is None
    ]
    assert missing == [("MT", "hague")]  # no source was found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("origin", "target", "route", "reason"),
    [
        ("CH", "IN", "hague", "route-not-offered"),
        ("CH", "ZA", "madrid", "route-not-offered"),
        ("MT", "GB", "madrid", "route-not-offered"),
        ("AU", "GB", "hague", ""),  # a Hague application has no office of origin
        ("FR", "US", "pct", ""),  # France has closed only its national phase
    ],
)
def test_a_named_route_needs_members(run_story, origin, target, route, reason):
    assert list_reasons(run_story(origin, target, route, home="CH")) == [reason]


@pytest.mark.slow
@pytest.mark.parametrize(("origin", "target", "route"), [("MT", "GB", "madrid"), ("CH", "AU", "hague")])
def test_without_a_named_route_a_non_member_means_a_direct_filing(run_story, origin, target, route):
    assert list_reasons(run_story(origin, target, route, SALE, names_route=False)) == ["", "no-part-here"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(("kind", "route"), DEFAULT_ROUTE_BY_KIND.items())
@pytest.mark.parametrize(("origin", "target"), [("CH", "EG"), ("EG", "CH")])
def test_a_designation_is_not_known_until_the_membership_is_stated(run_story, origin, target, kind, route):
    without_fact = run_story(origin, target, route, extra=assume_life_cycle(kind))
    assert get_value(without_fact)[target]["is"] == "unknown"
    assert get_value(without_fact)[origin]["is"] != "unknown"
    with_fact = run_story(origin, target, route, extra=assume_life_cycle(kind, f", {route}.member: yes"))
    assert get_value(with_fact)[target]["is"] != "unknown"


@pytest.mark.slow
@pytest.mark.parametrize(("target", "answer"), [("MT", "unknown"), ("QM", "yes")])
def test_a_designation_is_doubted_at_an_unlisted_state_and_not_at_an_invented_office(run_story, target, answer):
    assert get_value(run_story("CH", target, "hague"))[target]["is"] == answer


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("home", "origin", "route", "has_note"),
    [
        ("US", "GB", "madrid", True),
        ("GB", "EM", "madrid", True),
        ("FR", "DE", "madrid", True),
        ("MT", "EM", "madrid", False),
        ("EM", "DE", "madrid", False),
        ("US", "QM", "madrid", False),
        ("US", "GB", "hague", False),
    ],
)
def test_an_office_of_origin_abroad_is_noted(run_story, home, origin, route, has_note):
    remarks = run_story(origin, "JP", route, home=home).answer.remarks
    assert any(pattern("answer.origin-unconnected").search(remark.en) for remark in remarks) == has_note


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("route", "steps", "reasons"),
    [
        ("hague", [SALE, "record: {right: nova, at_office: IB}"], ["", "nothing-to-record"]),
        ("hague", [LICENCE], ["licence-not-recordable"]),
        ("hague", ["extend: {right: nova, at_office: IB, to: [SG]}"], ["no-part-here"]),
        ("madrid", [LICENCE, END_OF_LICENCE, LICENCE], ["", "", ""]),
        ("madrid", [SALE, "assign: {right: nova, at_office: IB, from: birch, to: alder}", SALE], ["", "", ""]),
        ("madrid", ["surrender: {right: nova, at_office: CH}", SALE], ["", "life-cycle"]),
    ],
)
def test_wipo_keeps_its_register_without_being_designated(run_story, route, steps, reasons):
    assert list_reasons(run_story("CH", "GB", route, *steps)) == ["", *reasons]


@pytest.mark.slow
@pytest.mark.parametrize("route", ["madrid", "hague"])
def test_wipo_records_no_sale_of_an_expired_registration(run_story, route):
    assert list_reasons(run_story("CH", "GB", route, SALE, year=2037)) == ["", "life-cycle"]


@pytest.mark.slow
@pytest.mark.parametrize("limit", ["territory: [GB]", "part_of: [25]"])
def test_the_buyer_of_a_part_designates_further_offices_and_the_seller_keeps_the_rest(run_story, limit):
    steps = (SALE.replace("}", f", {limit}}}"), "extend: {right: nova/2, at_office: IB, to: [SG]}")
    titles = get_value(run_story("CH", "GB", "madrid", *steps), "owner")
    assert list(titles["nova"]["in_law"]["CH"]) == ["alder"]
    assert list(titles["nova/2"]["in_law"]["SG"]) == ["birch"]


@pytest.mark.slow
def test_classes_that_were_sold_at_wipo_fall_with_their_basic_mark(run_story):
    steps = (
        SALE.replace("}", ", part_of: [25]}"),
        "record: {right: nova/2, at_office: IB}",
        "surrender: {right: nova/2, at_office: CH}",
        "assign: {right: nova/2, at_office: IB, from: birch, to: alder}",
    )
    assert list_reasons(run_story("CH", "GB", "madrid", *steps)) == ["", "", "nothing-to-record", "", "life-cycle"]
