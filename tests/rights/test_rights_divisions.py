"""Acts find their division, releases reach every division, and each freezing order is lifted by itself."""

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.replica import judging
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.rights.rights_stories import act, decided, filed, named, played

OFFICES = "{DE: {}, GB: {}, JP: {}, QP: {name: Court, role: court, near: DE}}"
REGISTERED = [filed(classes="[9, 25, 30]"), act("extend", "to: [GB, JP], route: direct"), "jump: 1 year"]
NEXT_DAY = "jump: 1 day"
ROYALTY = "royalty: {amount: 100 EUR, every: 1 year}"


def sell(seller, buyer, scope="", office="DE", right="m"):
    return act("assign", f"from: {seller}, to: {buyer}, {scope}".rstrip(", "), office, right)


CLASS_SOLD = [sell("a", "b", "part_of: [25, 30]"), NEXT_DAY]


def run_story(steps, expect=(), broken=()):
    result = played([*REGISTERED, *steps], expect, offices=OFFICES, law=NEWEST_EDITION)
    failures = {verdict.id: verdict.observed for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD}
    assert failures.keys() == set(broken), failures
    required = {"register-rules", *(expectation.id for expectation in result.scenario.expect)} - set(broken)
    assert required <= {verdict.id for verdict in result.verdicts if verdict.finding is Finding.HOLDS}
    return RunFacts(result)


def list_rights(run, step_ids):
    return [run.requests.by_id[step_id].entry.right for step_id in step_ids.split()]


@pytest.mark.slow
def test_classes_are_sold_on_through_divisions_of_divisions():
    run = run_story(
        [
            *CLASS_SOLD,
            named("resale", sell("b", "c", "part_of: [25]")),
            NEXT_DAY,
            named("third", sell("c", "d", "part_of: [25]")),
            named("rival", sell("c", "e", "part_of: [25]")) + " => not-owner",
            named("stale", sell("a", "e", "part_of: [30]")) + " => goods-outside-right",
            sell("b", "d", right="m/2"),
            act("challenge", "by: e, ground: invalidity, part_of: [25, 30]") + " => several-divisions",
            sell("d", "e", "part_of: [9, 25]") + " => not-owner",
            sell("d", "e", "part_of: [25, 30]"),
        ],
        [
            "at_end: {right: m/2, owner: e}",
            "at_end: {right: m/2/2, owner: e}",
            "at_end: {right: m, classes: [9], owner: a}",
            "legal_effect: {of: third, in: [DE]}",
        ],
    )
    assert list_rights(run, "resale third rival stale") == ["m/2", "m/2/2", "m/2/2", "m"]
    assert run.steps["third"].right == "m/2/2"


@pytest.mark.slow
def test_other_acts_find_the_division_of_their_classes():
    run = run_story(
        [
            *CLASS_SOLD,
            named("licence", act("license", f"from: b, to: c, territory: [DE], part_of: [25], {ROYALTY}")),
            named("loan", act("pledge", "from: b, to: d, part_of: [25]")),
            "jump: 13 months",
            named("paid", act("pay", "for: royalty, by: c")),
            act("challenge", "by: e, ground: invalidity, part_of: [9, 30]") + " => several-divisions",
            named("attack", act("challenge", "by: e, ground: invalidity, part_of: [30]")),
            named("decision", decided("attack", "no")),
            named("repaid", act("discharge", "by: d")),
            named("surrender", act("surrender", "by: b, part_of: [30]")),
        ],
        ["legal_effect: {of: licence, in: [DE]}", "legal_effect: {of: loan, not_in: [DE]}"],
    )
    assert set(list_rights(run, "licence loan paid attack decision repaid surrender")) == {"m/2"}


@pytest.mark.slow
def test_acts_find_the_division_of_their_office():
    run = run_story(
        [
            sell("a", "b", "territory: [GB]"),
            named("recordal", act("record", office="GB")),
            sell("a", "e", office="GB") + " => no-part-here",
            named("order", act("freeze", office="GB")),
            sell("b", "c", office="GB") + " => frozen",
            named("lifted", act("unfreeze", office="GB")),
            named("resale", sell("b", "c", "territory: [GB]", "GB")),
            "jump: 106 months",
            named("renewal", act("renew", office="GB")),
        ],
        ["legal_effect: {of: resale, in: [GB]}"],
    )
    assert set(list_rights(run, "recordal order lifted resale renewal")) == {"m/2"}


@pytest.mark.slow
def test_each_sale_of_a_class_is_recorded_abroad():
    recordal = act("record", office="JP")
    resale = named("resale", sell("b", "c", "part_of: [25, 30]"))
    steps = [*CLASS_SOLD, recordal, resale, recordal, recordal + " => nothing-to-record"]
    run_story(steps, ["legal_effect: {of: resale, in: [DE, JP]}"])


@pytest.mark.slow
@pytest.mark.parametrize("scope", ["part_of: [25]", "territory: [GB]", "territory: [DE]"])
def test_a_discharge_and_the_end_of_a_licence_reach_every_division(scope):
    run = run_story(
        [
            named("licence", act("license", "from: a, to: c, territory: [DE, GB]")),
            named("loan", act("pledge", "from: a, to: d")),
            sell("a", "b", f"{scope}, consent: [d]"),
            NEXT_DAY,
            act("discharge", "by: d"),
            act("discharge", "by: d") + " => no-such-interest",
            act("end-licence", "licensee: c"),
            act("end-licence", "licensee: c") + " => no-such-licence",
        ],
        ["legal_effect: {of: loan, not_in: [DE]}", "legal_effect: {of: licence, not_in: [DE, GB]}"],
    )
    assert [run.law.state.list_licensees(right) for right in ("m", "m/2")] == [(), ()]


@pytest.mark.slow
def test_each_freezing_order_is_lifted_by_itself():
    run_story(
        [
            act("freeze", "by: c"),
            act("freeze", "by: d"),
            act("freeze", "by: d") + " => already-frozen",
            act("unfreeze") + " => order-not-named",
            act("unfreeze", "by: d"),
            act("unfreeze", "by: d") + " => no-such-order",
            act("freeze", office="QP"),
            act("unfreeze", office="QP"),
            sell("a", "b") + " => frozen",
            act("unfreeze"),
            sell("a", "b"),
        ]
    )


@pytest.mark.slow
def test_an_inherited_order_is_lifted_in_the_division_but_its_own_order_stays():
    resale = sell("b", "e", "part_of: [25]")
    run_story(
        [
            act("freeze", "by: c"),
            sell("a", "b", "part_of: [25], ordered: yes", "QP"),
            NEXT_DAY,
            act("freeze", "by: d"),
            act("freeze", "by: d", right="m/2"),
            act("unfreeze", "by: c"),
            act("unfreeze", "by: d"),
            resale + " => frozen",
            act("unfreeze", "by: d"),
            resale,
        ]
    )


@pytest.mark.slow
def test_the_oracle_finds_an_act_that_misses_its_division(monkeypatch):
    monkeypatch.setattr(judging, "judge_if_resolved", lambda *_: None)
    monkeypatch.setattr(judging, "find_concerned_right", lambda action, *_: action.right)
    run_story([*CLASS_SOLD, sell("b", "c", "part_of: [25]") + " => not-owner"], broken=["register-rules"])


@pytest.mark.slow
def test_the_oracle_finds_a_discharge_that_misses_a_division(monkeypatch):
    monkeypatch.setattr(judging, "apply_to_family", lambda ruling, *_: ruling)
    steps = [act("pledge", "from: a, to: d"), *CLASS_SOLD, act("discharge", "by: d")]
    run_story(steps, ["at_end: {right: m/2, owner: b}"], broken=["register-rules"])


@pytest.mark.slow
@pytest.mark.parametrize("identity", ["contract: deal", "signed: 2026-12-01"])
def test_a_share_in_a_class_passes_once_although_its_seller_owns_the_division(identity):
    terms = f"part_of: [25], share: 1/4, {identity}"
    steps = [sell("a", "b", terms), NEXT_DAY, sell("a", "b", terms, "GB"), sell("a", "b", terms, "JP")]
    run = RunFacts(played([*REGISTERED, *steps], offices=OFFICES, law=NEWEST_EDITION))
    assert {name: str(right.title.share_of("b")) for name, right in run.law.state.rights.items()} == {
        "m": "0",
        "m/2": "1/4",
    }
