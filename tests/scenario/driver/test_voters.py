"""A load of motions, and voters with turnout, delay, preferences and blocs."""

import pytest

import ipchain
from ipchain.analysis.metrics.motions import build_voting_records
from ipchain.extend import Vote
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.foundation.trace import BallotTaken
from ipchain.scenario.loader import load, parse
from ipchain.sentences.catalogue import load_section
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.campaigns.lapsed_motions import played

HEAD = "ipchain: 1\ntitle: T\nduration: 40 s\noffices: [EM, KE, DE]\ngovernance: {voting_period: 10 s}\n"
MOTIONS = "motions: {rate: 1 / s, model: evenly-spaced}\n"
BLOCS = "{support: 100 %, blocs: {south: {offices: [QR, QS], support: 50 %}}, offices: {QM: {abstain: 100 %}}}"


def ballots(result):
    return {(one.motion, one.voter): one.choice for one in RunFacts(result).motions.ballots}


@pytest.mark.slow
def test_who_votes_at_one_turnout_votes_alike_at_a_higher_one_and_under_other_rules():
    few = ballots(played("quota: 2/3", "{turnout: 30 %, support: 50 %}", 10))
    many = ballots(played("quota: 100 %", "{turnout: 80 %, support: 50 %}", 10))
    assert few.items() < many.items()


@pytest.mark.slow
def test_a_bloc_votes_as_one_and_loses_with_each_no():
    limits = [f"{{metric: losing_share, at_office: {one}, at_most: 0 %}}" for one in ("QN", "QR")]
    result = played("quota: 1/2", BLOCS, 20, more=f"expect: [{{limit: {limits[0]}}}, {{limit: {limits[1]}}}]")
    cast, facts = ballots(result), RunFacts(result)
    south = [(cast[name, "QR"], cast[name, "QS"]) for name in facts.motions.by_id]
    assert set(south) == {("yes", "yes"), ("no", "no")}
    records = build_voting_records(facts.motions.generated)
    assert (records["QR"].lost, records["QR"].sided) == (south.count(("no", "no")), 20)
    assert (records["QM"].voted, records["QM"].sided) == (20, 0)
    assert [one.finding.name for _, one in facts.expectation_verdicts if not one.built_in] == ["HOLDS", "DOES_NOT_HOLD"]


@pytest.mark.slow
def test_a_delay_beyond_the_vote_is_an_absence():
    facts = RunFacts(played("quota: 2/3", "{delay: 10 days}", 5))
    assert ([one.outcome for one in facts.motions.generated], facts.motions.ballots) == (["lapsed"] * 5, ())


def late_no(motion):
    return None if motion.office == "KE" else Vote("no", 2_000_000)


@pytest.mark.slow
def test_a_voter_of_ones_own_is_asked_at_every_office(tmp_path):
    (file := tmp_path / "t.ipchain.yaml").write_text(HEAD + MOTIONS)
    cast = [one for _, one in run(ipchain.load(file, voters=late_no).value).trace if type(one) is BallotTaken]
    assert {(one.voter, one.choice) for one in cast} == {("EM", "no"), ("DE", "no")}
    assert len({(one.voter, one.motion) for one in cast}) == 30
    with pytest.raises(PluginError, match="maybe"):
        ipchain.run(file, voters={"odd": lambda _motion: "maybe"})


@pytest.mark.slow
def test_the_resolved_file_has_the_same_voters_and_the_page_has_their_table(tmp_path):
    voters = "voters: {turnout: 2/3, blocs: {b: {offices: [KE, DE], support: 1/3}}, offices: {KE: {turnout: 100 %}}}"
    (file := tmp_path / "t.ipchain.yaml").write_text(HEAD + MOTIONS + voters)
    ipchain.run(file).save(tmp_path / "run")
    assert load(str(next(tmp_path.rglob("scenario.resolved.yaml")))).voting == load(str(file)).voting
    assert load_section("en", "governance")["caption-voters"] in next(tmp_path.rglob("report.html")).read_text()


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("voters: {turnout: 50 %}", "E203"),
        (MOTIONS + "voters: {turnout: 150 %}", "E306"),
        (MOTIONS + "voters: {offices: {US: {turnout: 5 %}}}", "E401"),
        (MOTIONS + "voters: {blocs: {a: {offices: [EM]}, b: {offices: [EM, DE]}}}", "E408"),
        ("motions: {rate: 1 / s, from: 30 s}", "E302"),
        ("motions: {rate: 9000 / s}", "E604"),
        (MOTIONS + "ledgers: {a: {offices: [EM]}, b: {offices: [KE, DE]}}", "E209"),
    ],
)
def test_a_mistake_is_named(text, code):
    scenario, problems = parse(HEAD + text, "t.ipchain.yaml")
    assert (scenario, [one.code for one in problems if one.code[0] == "E"]) == (None, [code])
