"""The effect of a licence or pledge says whether it binds a later assignee. The oracle checks each claim too."""

import random
import re
from unittest.mock import patch

import pytest

from ipchain.report.answers import later_assignees
from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.layout import lay_out_answer
from tests.support.answers.rival_dealings import MONTH, PARTIES, assign, find_falsehoods, license_to_cleo, run_dealings
from tests.support.answers.step_runs import MARK, ask, run_steps
from tests.support.wording.sentences import as_sentence, pattern, wording

BOB_KNEW = pattern("law.assignee-knew", party="Bob")
UNAWARE = pattern("law.assignee-unaware")
UK_RULE = "(Trade Marks Act 1994 s. 25(3))"


def list_main_grounds_on_assignees(facts, office, step="licence"):
    slots = {"of": step, "at_office": office} if office else step
    assert find_falsehoods(facts, legal_effect=slots) == []
    answered = ask(facts, legal_effect=slots)
    grounds = (answered.because[position].en for position in answered.main_grounds)
    return [ground for ground in grounds if "Bob" in ground or "Dan" in ground]


def test_each_country_says_whether_the_licence_binds_the_assignee():
    facts = run_dealings(license_to_cleo("JP"), MONTH, assign(office="JP"))
    assert list_main_grounds_on_assignees(facts, "") == [
        (
            "In the United Kingdom, the licence does not bind the later assignee Bob, because the scenario does not "
            f"state that Bob knew of it {UK_RULE}."
        ),
        "In Germany and Japan, the licence binds the later assignee Bob.",
    ]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("steps", "office", "fragments"),
    [
        ([assign(notice_of="licence")], "GB", [re.compile(f"{BOB_KNEW.pattern} {re.escape(UK_RULE)}")]),
        (
            [assign(inherited=True)],
            "GB",
            [
                pattern(
                    "law.assignee-heir",
                    dealing=wording("law-effects.the-license"),
                    nevertheless=wording("law-grounds.nevertheless"),
                    party="Bob",
                )
            ],
        ),
        ([assign(office="JP", notice_of="licence")], "JP", [pattern("law.assignee-free")]),
        (
            [assign(notice_of="licence"), assign("bob", "dan")],
            "GB",
            [BOB_KNEW, pattern("law.assignee-unaware", party="Dan")],
        ),
        ([assign(), assign("bob", "dan")], "GB", [UNAWARE, pattern("law.assignee-after-free")]),
        ([assign(), assign("bob", "dan", inherited=True)], "GB", [UNAWARE, pattern("law.assignee-after-free")]),
        (
            [assign(), assign("bob", "dan", notice_of="licence")],
            "GB",
            [UNAWARE, pattern("law.assignee-unknown", party="Dan", places="the United Kingdom")],
        ),
        ([assign()], "JP", []),  # the title has not passed there
        ([assign(part_of=[25])], "GB", []),
        ([license_to_cleo("GB", "again", territory=["GB"]), assign()], "GB", []),
    ],
)
def test_an_unrecorded_licence_binds_by_the_law_of_the_office(steps, office, fragments):
    is_exclusive = office == "JP"
    facts = run_dealings(license_to_cleo(exclusive=is_exclusive, part_of=[9]), MONTH, *steps)
    grounds = list_main_grounds_on_assignees(facts, office)
    assert len(grounds) == len(fragments), grounds
    assert all(fragment.search(ground) for fragment, ground in zip(fragments, grounds, strict=True)), grounds


@pytest.mark.slow
@pytest.mark.parametrize(
    ("assumption", "expected"),
    [
        ({"registers.trade-mark.rank.knowledge_counts": False}, ["whether or not Bob knew of it (assumed)."]),
        ({"licence.effect": "none"}, []),  # the first ground already says that it binds no third party
    ],
)
def test_knowledge_counts_only_where_the_law_says_so(assumption, expected):
    facts = run_dealings(license_to_cleo(), MONTH, assign(notice_of="licence"), assume={"GB": assumption})
    assert [ground.rpartition("Bob, ")[2] for ground in list_main_grounds_on_assignees(facts, "GB")] == expected


def test_an_assignee_with_notice_is_bound_as_an_exception_only_where_the_licence_lacks_recordal():
    facts = run_dealings(license_to_cleo(), MONTH, assign(notice_of="licence"))
    assert list_main_grounds_on_assignees(facts, "GB") == [
        (
            "In the United Kingdom, the licence lacks recordal, but nevertheless binds the later assignee Bob, "
            f"because Bob knew of it {UK_RULE}."
        )
    ]

    facts = run_dealings(license_to_cleo("GB"), MONTH, assign(inherited=True))
    assert list_main_grounds_on_assignees(facts, "GB") == [
        "In the United Kingdom, the licence binds the successor Bob."
    ]


def test_a_recorded_pledge_binds_the_assignee_and_an_earlier_assignee_is_not_named():
    pledge = {"id": "pledge", "pledge": {"right": "nova", "at_office": "GB", "from": "bob", "to": "cleo"}}
    facts = run_dealings(assign(), MONTH, pledge, MONTH, assign("bob", "dan", consent=["cleo"]))
    assert list_main_grounds_on_assignees(facts, "GB", "pledge") == [
        "In the United Kingdom, the pledge binds the later assignee Dan."
    ]


@pytest.mark.sampled(9)
@pytest.mark.parametrize(
    "finding",
    [finding for finding in later_assignees.BINDING_BY_FINDING if finding != "unaware"],
    ids="assignee-{}".format,
)
def test_the_oracle_finds_any_other_claim_on_an_assignee_without_knowledge(finding):
    facts = run_dealings(license_to_cleo(), MONTH, assign())
    with patch.object(later_assignees, "_choose_finding", lambda *_: finding):
        assert find_falsehoods(facts, legal_effect={"of": "licence", "at_office": "GB"})


def draw_dealings(seed):
    """Draw a licence or a pledge in three countries, and assignments after it. Other drawn stories seldom have both."""
    rng = random.Random(seed)
    offices = ["DE", *rng.sample(["GB", "JP", "EM", "US", "KR", "CN", "CH", "IT", "RU", "BR"], 2)]
    dealing = license_to_cleo(rng.choice(offices), territory=offices, exclusive=rng.random() < 0.5)
    if rng.random() < 0.2:
        dealing = {"id": "licence", "pledge": {"right": "nova", "at_office": offices[1], "from": "ann", "to": "cleo"}}
    steps = [{"register": MARK}, {"extend": {"right": "nova", "at_office": "DE", "to": offices[1:]}}]
    steps += [{"jump": "2 years"}, dealing]
    for assignor, assignee in [("ann", "bob"), ("bob", "dan")][: rng.randint(1, 2)]:
        details = rng.choice([{}, {}, {"notice_of": "licence"}, {"inherited": True}, {"signed": "2028-03-02"}])
        steps += [MONTH, assign(assignor, assignee, rng.choice(offices), consent=["cleo"], **details)]
        steps += [{"record": {"right": "nova", "at_office": office}} for office in offices if rng.random() < 0.6]
    return run_steps(*steps, rng.choice([MONTH, {"jump": "1 year"}]), offices=offices, parties=PARTIES)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("seed", range(1, 21))
def test_the_oracle_contradicts_no_claim_on_drawn_assignments(seed):
    assert find_falsehoods(draw_dealings(seed), legal_effect="licence") == []


@pytest.mark.slow
def test_a_what_if_on_knowledge_says_that_the_assignee_would_be_bound():
    question = {"legal_effect": "licence", "but_for": ["to-bob.notice_of=licence"]}
    answer = build_answer(run_dealings(license_to_cleo(), MONTH, assign(), ask=question))
    (result,) = lay_out_answer(answer).questions[0].but_for_results
    bound = wording("but-for.would-be-bound", dealing="the licence", party="Bob", places="the United Kingdom")
    assert as_sentence(pattern("but-for.other-assignees", clauses=bound)).fullmatch(result.en)


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ([], "Cleo holds an exclusive licence of NOVA"),
        (
            [license_to_cleo("GB", "other", to="dan", territory=["GB"])],
            "Cleo and Dan hold licences of NOVA, which are exclusive for Cleo",
        ),
    ],
)
def test_an_answer_on_the_owner_says_which_licence_is_exclusive(others, expected):
    facts = run_dealings(license_to_cleo(territory=["DE"], exclusive=True), *others)
    assert find_falsehoods(facts, owner="nova") == []
    assert ask(facts, owner="nova").because[-1].en == f"Licences do not affect ownership: {expected}."


@pytest.mark.slow
def test_a_ground_for_two_countries_says_whose_source_each_is():
    facts = run_dealings(license_to_cleo(territory=["DE", "GB"]), assume={"GB": {"licence.effect": "declaratory"}})
    ground = ask(facts, legal_effect="licence").because[0]
    assert ground.en.endswith("(for Germany: MarkenG § 30(5); for the United Kingdom: assumed).")


def test_a_request_to_record_a_licence_is_told_that_record_is_for_changes_of_ownership():
    facts = run_dealings(license_to_cleo(), {"id": "record", "record": {"right": "nova", "at_office": "GB"}})
    assert '"record" does not record licences' in ask(facts, outcome="record").answer.en
