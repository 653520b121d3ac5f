"""One office's decision on the title changes no legal owner abroad."""

import pytest

import ipchain

pytestmark = pytest.mark.slow


def act(verb, office, details="", right="nova"):
    return f"{verb}: {{right: {right}, at_office: {office}, {details}}}"


def award(office, party, details=""):
    return act("challenge", office, f"by: {party}, ground: title, {details}"), act("decide", office, "upheld: yes")


def run_story(folder, *steps, route="direct", ask="", head=""):
    extension = "to: [GB, US], route: direct" if route == "direct" else "to: [IB, GB, US]"
    filing = act("register", "JP", "kind: trade-mark, owner: Ann, nice_classes: [9, 25]")
    steps = (filing, act("extend", "JP", extension), "jump: 2 years", *steps)
    path = folder / "story.ipchain.yaml"
    path.write_text(
        f"ipchain: 1\ntitle: Award\ncalendar: 2027-01-04\noffices: [IB, EM, GB, JP, US]\n"
        f"parties: [Ann, Bob, Cy]\n{head}\n"
        f"ask: {{owner: {{right: nova, {ask}}}}}\nsteps:\n" + "".join(f"  - {{{step}}}\n" for step in steps)
    )
    result = ipchain.run(path)
    assert result.ok
    return result


def list_owners(result, right="nova"):
    """The legal owners in the UK, Japan and the US."""
    in_law = result.answer.questions[0].value[right]["in_law"]
    return " ".join("".join(in_law[office]).lower() for office in ("GB", "JP", "US"))


BOB_WINS = award("GB", "Bob")
RESALE = act("assign", "GB", "from: Bob, to: Cy")


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize(
    ("steps", "owners"),
    [
        (BOB_WINS, "bob ann ann"),
        ((*BOB_WINS, act("record", "JP")), "bob bob ann"),
        ((*BOB_WINS, *award("JP", "Bob")), "bob bob ann"),
        ((*BOB_WINS, *award("JP", "Ann")), "bob ann ann"),
        ((*BOB_WINS, *award("GB", "Cy")), "cy ann ann"),
        ((*BOB_WINS, *award("US", "Cy")), "bob ann cy"),
        ((*BOB_WINS, RESALE), "cy ann ann"),
        ((*BOB_WINS, RESALE, act("record", "JP")), "cy cy ann"),
        ((*BOB_WINS, RESALE, *award("JP", "Bob")), "cy bob ann"),
        ((*BOB_WINS, act("assign", "US", "from: Ann, to: Cy")), "bob ann unknown"),
        ((act("assign", "GB", "from: Ann, to: Cy"), *BOB_WINS), "bob ann cy"),
    ],
)
def test_a_decision_counts_only_where_it_was_made_or_recorded(tmp_path, steps, owners):
    assert list_owners(run_story(tmp_path, *steps)) == owners


@pytest.mark.parametrize(("steps", "owners"), [((), "bob ann ann"), ((act("record", "JP"),), "bob bob ann")])
def test_a_decision_on_some_classes_leaves_their_owner_abroad(tmp_path, steps, owners):
    result = run_story(tmp_path, *award("GB", "Bob", "part_of: [9]"), "jump: 1 day", *steps)

    assert list_owners(result) == "ann ann ann"
    assert list_owners(result, "nova/2") == owners


def test_a_recordal_at_wipo_carries_an_award_to_no_other_designation_nor_the_basic_mark(tmp_path):
    result = run_story(tmp_path, *BOB_WINS, act("record", "IB"), route="madrid")

    assert list_owners(result) == "bob ann ann"


def test_a_later_recordal_does_not_count_on_a_past_day(tmp_path):
    result = run_story(tmp_path, *BOB_WINS, "jump: 1 year", act("record", "JP"), ask="as_of: 2029-06-01")

    assert list_owners(result) == "bob ann ann"


def test_abroad_the_losers_licence_stands_and_the_winners_has_no_effect(tmp_path):
    steps = (
        "id: losers, " + act("license", "GB", "from: Ann, to: Cy, territory: [GB, US]"),
        *BOB_WINS,
        "id: winners, " + act("license", "GB", "from: Bob, to: Cy, territory: [GB, US]"),
    )
    effects = (
        "{legal_effect: {of: losers, in: [US], not_in: [GB]}}, {legal_effect: {of: winners, in: [GB], not_in: [US]}}"
    )

    assert run_story(tmp_path, *steps, head=f"expect: [{effects}]").ok
