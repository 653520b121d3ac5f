"""The terminal shows the ballots of each motion, and the rule that decided it."""

import json

import pytest

from tests.support.cli.commands import ipchain as run_command
from tests.support.wording.sentences import capitalize, mentions, wording

pytestmark = pytest.mark.slow

WEIGHTED = "{model: weighted, weights: {CN: 1680, US: 598, JP: 300, KR: 243, EP: 199}}"
MOTION = "  - {id: motion, propose: {at_office: US, decision: upgrade, version: schema 2}}\n"
ASK = "ask: [{decision: motion}, {power: motion}]\n"
BAR = "\N{BLACK SQUARE}"


def vote(ballots, motion="motion"):
    return f"  - vote: {{proposal: {motion}, ballots: {{{ballots}}}}}\n"


@pytest.fixture
def run(tmp_path):
    def run_story(governance, steps, *flags, offices="[CN, US, JP, KR, EP]", rest=ASK):
        steps = f"steps:\n{steps}" if steps else ""
        text = f"ipchain: 1\ntitle: A vote\nconsensus: hub\noffices: {offices}\ngovernance: {governance}\n{steps}{rest}"
        (tmp_path / "vote.ipchain.yaml").write_text(text, encoding="utf-8")
        result = run_command("run", "vote.ipchain.yaml", *flags, cwd=tmp_path, COLUMNS="80")
        assert result.code == 0, result.all
        return result.out

    return run_story


def list_rows(output):
    return [line.split() for line in output.splitlines()]


def read_questions(folder):
    return json.loads((folder / "runs/vote-1/summary.json").read_text(encoding="utf-8"))["answer"]["questions"]


def test_weighted_votes_have_shares_and_bars_and_the_answers_have_their_numbers(run):
    output = run(WEIGHTED, MOTION + vote("US: yes, JP: yes, KR: yes, EP: yes, CN: no"))

    assert ["CNIPA", "no", "1,680", "56", "%", BAR * 28] in list_rows(output)
    assert ["EPO", "yes", "199", "7", "%", BAR * 3] in list_rows(output)
    assert mentions(output, wording("votes.answer-rejected"), "1,340", "2,014", "2/3", "3,020")
    assert mentions(output, wording("votes.alone", offices="CNIPA", count=1), "1,680", "1,007")


def test_the_ground_of_blocking_power_is_the_rule_and_not_the_ballots(run, tmp_path):
    output = run(WEIGHTED, MOTION, rest="ask: {power: motion}\n")

    (question,) = read_questions(tmp_path)
    (ground,) = question["because"]
    assert mentions(ground["en"], "CNIPA", "1,680", "56 %", "2/3", "1,007", "3,020")
    assert wording("votes.result-lapsed") in output  # no question gives the outcome


def test_unanimity_is_all_votes_cast_and_a_missed_quorum_comes_first(run, tmp_path):
    governance = "{quota: 100 %, quota_of: cast, participation_quorum: 100 %}"
    output = run(governance, MOTION + vote("US: yes, JP: yes, KR: yes, EP: abstain"))

    all_votes_cast = wording("majority.unanimity-of-cast")
    assert mentions(output, wording("votes.answer-lapsed"), wording("votes.took-part", count=4), all_votes_cast)
    assert BAR not in output
    assert [wording("votes.ballot-absent"), "1", "CNIPA"] in list_rows(output)
    page = (tmp_path / "runs/vote-1/report.html").read_text(encoding="utf-8")
    assert wording("governance.quota-all-present", quota=all_votes_cast) in page
    assert "1/1" not in page


def test_a_veto_is_the_deciding_ground_and_a_late_ballot_is_refused(run):
    late = "  - {at: 30 s, vote: {proposal: motion, ballots: {CN: yes}}}\n"
    governance = "{quota: 1/2, veto: [JP], voting_period: 10 s}"
    output = run(governance, MOTION + vote("US: yes, JP: no, KR: yes, EP: yes") + late)

    assert [wording("votes.ballot-refused"), "1", "CNIPA"] in list_rows(output)
    veto = wording("votes.vetoed-by", offices="JPO")
    assert mentions(output, wording("votes.answer-rejected"), veto, wording("votes.in-favour", count=3))


def test_the_chamber_that_rejected_a_motion_comes_first(run):
    output = run(
        WEIGHTED.replace("weighted", "two-chamber"), MOTION + vote("US: yes, JP: yes, KR: yes, EP: yes, CN: no")
    )

    weighted, by_office = wording("votes.chamber-weights"), wording("votes.chamber-offices")
    assert mentions(output, wording("votes.answer-rejected"), weighted, "1,340", "2,014", by_office, "4", "4")


def test_a_motion_is_shown_under_the_rule_that_applied_to_it(run):
    amendment = "  - {id: rule, propose: {at_office: US, decision: change-rules, becomes: {quota: 4/5}}}\n"
    ballots = "US: yes, JP: yes, KR: yes, EP: no, CN: no"
    output = run("{quota: 1/2}", amendment + vote(ballots, "rule") + MOTION + vote(ballots))

    assert mentions(output, wording("votes.result-adopted"), "1/2", wording("votes.changed"), "50 %", "80 %")
    assert mentions(output, wording("votes.answer-rejected"), "4/5", wording("votes.any-offices", count=2))


def test_the_lightest_of_many_offices_are_summed_by_ballot(run):
    codes = ["CN", "US", "JP", "KR", "EP", "DE", "FR", "GB", "IT", "ES", "CH", "AU", "CA"]
    weights = ", ".join(f"{code}: {13 - index}" for index, code in enumerate(codes))
    governance = f"{{model: weighted, weights: {{{weights}}}, voting_period: 5 s}}"
    output = run(governance, MOTION + vote("CH: no, AU: no"), offices=f"[{', '.join(codes)}]")

    assert mentions(output, wording("votes.other-offices", count=2), "no", "5")
    assert sum(BAR in line for line in output.splitlines()) == 12


def test_of_many_motions_only_the_one_asked_about_has_a_table(run):
    others = "".join(
        f"  - propose: {{at_office: US, decision: suspend-office, office: {code}}}\n" for code in ("CN", "JP", "KR")
    )
    output = run("{voting_period: 5 s}", MOTION + others)

    assert wording("votes.motions", count=4) in output
    assert output.count(wording("votes.head-ballot")) == 1


def test_a_refused_motion_stays_visible(run):
    output = run("{quota: 1/2}", "  - propose: {at_office: US, decision: admit-office, office: JP}\n", rest="")

    assert mentions(output, "USPTO", "JPO", "refused")


def test_generated_motions_are_counted_and_a_metric_is_a_labelled_value(run, tmp_path):
    load = "duration: 20 s\nmotions: {rate: 1 / s, arrivals: evenly-spaced, until: 4 s}\nvoters: {turnout: 2/3}\n"
    output = run("{voting_period: 5 s}", "", rest=f"{load}ask: {{metric: deadlock_rate}}\n")

    (question,) = read_questions(tmp_path)
    assert capitalize(wording("votes.generated-motions", count=4)) in output
    assert [wording("value-answers.metric"), f"{100 * question['value']:g}", "%"] in list_rows(output)
    assert wording("ask.label-because") not in output


def test_an_office_that_withdraws_during_a_vote_is_no_longer_counted(run):
    withdrawal = "  - {at: 30 s, withdraw: {office: EP}}\n"
    output = run("{quota: 3/4}", MOTION + vote("US: yes, JP: yes, KR: yes, EP: no") + withdrawal)

    assert mentions(output, wording("votes.withdrawals"), "EPO", wording("votes.withdrawn"))
    assert mentions(output, wording("votes.answer-adopted"), wording("votes.share-of-all", quota="3/4", count=4), "EPO")
