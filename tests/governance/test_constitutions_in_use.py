"""A quorum of presence, power in large bodies, and rules under which two groups can both win."""

from collections import Counter
from fractions import Fraction
from itertools import combinations, product
from math import comb, sqrt
from random import Random

import pytest

import ipchain
from ipchain.analysis.checkers.governance import ballot_count
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import MotionDecided
from ipchain.governance import tally
from ipchain.governance.constitution import Constitution, TwoChamber, build_electorate
from ipchain.governance.electorate import Chamber, Electorate, Rule, assign_one_vote_each
from ipchain.governance.fit import count_offices_needed
from ipchain.governance.game import build_blocking_game, build_voting_game, find_disjoint_winning_coalitions
from ipchain.governance.motions import ChangeRules, Motion, decode_governance_act, encode_governance_act
from ipchain.governance.power import compute_power, count_fewest_to_decide
from ipchain.scenario.describing.vote_forecast import forecast_votes, summarise_voting_power
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load, parse
from ipchain.simulator.runner import run
from tests.support.wording.sentences import pattern, with_grounds


def written(tmp_path, text):
    path = tmp_path / "votes.ipchain.yaml"
    path.write_text(f"ipchain: 1\ntitle: Votes\n{text}")
    return path


def drawn(seed):
    chance = Random(seed)
    members = tuple("ABCDE"[: chance.randint(1, 5)])
    chambers = tuple(
        Chamber(name, tuple((office, chance.randint(office == "A", 3)) for office in members))
        for name in ("first", "second")[: chance.randint(1, 2)]
    )
    quota, present = Fraction(chance.randint(1, 6), 6), Fraction(chance.randint(0, 4), 4)
    veto = tuple(chance.sample(members, chance.choice((0, 0, 1))))
    return Electorate(
        members, chambers, Rule(quota, chance.choice(("all", "cast")), veto=veto, participation_quorum=present)
    )


def all_ballots(offices):
    for choices in product(("yes", "no", "abstain", ""), repeat=len(offices)):
        yield {office: choice for office, choice in zip(offices, choices, strict=True) if choice}


@pytest.mark.sampled(4)
@pytest.mark.parametrize("seed", range(40))
def test_counts_and_figures_agree_with_trying_every_way_to_vote(seed):
    electorate = drawn(seed)
    offices, game = electorate.eligible_voters, build_voting_game(electorate)
    ends = [(cast, tally.decide_outcome(electorate, cast)) for cast in all_ballots(offices)]
    for cast, outcome in ends:
        assert ballot_count.count_result(electorate, cast) == outcome
        assert outcome != "adopted" or len(cast) >= electorate.rule.participation_quorum * len(offices)
    for cast, outcome in ends[:: 1 + len(ends) // 30]:
        later = {end for more, end in ends if cast.items() <= more.items()}
        assert tally.find_certain_outcome(electorate, cast) == (outcome if len(later) == 1 else None)
    assert count_fewest_to_decide(electorate) == min(len(cast) for cast, outcome in ends if outcome == "adopted")
    failed = (cast for cast, outcome in ends if outcome != "adopted")
    assert build_blocking_game(electorate).smallest_blocking_size == min(
        len(offices) - Counter(cast.values())["yes"] for cast in failed
    )
    power = compute_power(game)
    assert (game.veto_players, game.smallest_blocking_size) == (power.veto_players, power.smallest_blocking_size)
    for cast, outcome in ends:
        if len(cast) == len(offices) and "abstain" not in cast.values():
            assert game.is_winning(office for office in cast if cast[office] == "yes") == (outcome == "adopted")
    groups = (set(group) for size in range(len(offices)) for group in combinations(offices, size))
    found = find_disjoint_winning_coalitions(game)
    assert bool(found) == any(game.is_winning(group) and game.is_winning(set(offices) - group) for group in groups)
    assert not found or (all(map(game.is_winning, found)) and not set(found[0]) & set(found[1]))


@pytest.mark.slow
def test_motions_lapse_as_the_binomial_formula_says(tmp_path):
    text = """duration: 55 s
offices: 10
consensus: {model: hub, block_interval: 500 ms}
network: {profile: lan}
governance: {quota: 2/3, quota_of: cast, present: 1/2, voting_period: 5 s}
motions: {rate: 2 / s, model: evenly-spaced, from: 3 s, until: 43 s}
voters: {turnout: 60 %, support: 80 %, delay: 100 ms}
"""
    result = run(load(written(tmp_path, text)))
    ends = {event.motion: event.outcome for _, event in result.trace if type(event) is MotionDecided}
    expected = sum(comb(10, present) * 0.6**present * 0.4 ** (10 - present) for present in range(5))
    assert len(ends) == 80
    lapsed = Counter(ends.values())["lapsed"] / 80
    assert abs(lapsed - expected) < 2 * sqrt(expected * (1 - expected) / 80)


@pytest.mark.slow
def test_the_recount_finds_offices_that_forget_the_quorum(monkeypatch):
    monkeypatch.setattr(Electorate, "quorum", 0)
    findings = {verdict.id: verdict.finding for verdict in run(load("one-ballot")).verdicts}
    assert findings["the-count-is-right"] is Finding.DOES_NOT_HOLD


AMENDED = """duration: 2 min
offices: [EM, IT, PL, LT]
governance: {quota_of: cast, present: 3/4, voting_period: 20 s, decisions: {upgrade: {present: 0}}}
steps:
  - {id: change, propose: {at_office: EM, decision: change-rules, becomes: BECOMES}}
  - {vote: {proposal: change, ballots: {EM: yes, IT: yes, PL: yes, LT: yes}}}
  - {id: later, at: 40 s, propose: {at_office: EM, decision: suspend-office, office: LT}}
  - {vote: {proposal: later, ballots: {EM: yes}}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(("becomes", "outcome"), [("{quota: 3/4}", "lapsed"), ("{present: 0}", "adopted")])
def test_an_amendment_keeps_the_quorum_unless_it_names_another(tmp_path, becomes, outcome):
    path = written(tmp_path, AMENDED.replace("BECOMES", becomes))
    result = ipchain.run(path)
    assert result.ask("decision", "later").value == outcome
    assert result.ok
    again = tmp_path / "again.ipchain.yaml"
    again.write_text(dump_resolved_yaml(load(path)))
    assert load(again).governance == load(path).governance
    assert [step.act for step in load(again).steps] == [step.act for step in load(path).steps]
    motion = Motion("change", load(path).steps[0].act.content)
    assert decode_governance_act(*encode_governance_act(motion)) == motion


def test_a_change_without_a_quorum_has_its_released_bytes():
    assert encode(ChangeRules("", 2, 3, "all", more_than=False, veto=(), period_us=5)) == encode(
        (104, "", 2, 3, "all", False, (), 5)
    )


def test_a_follower_asks_for_its_own_quorum():
    rule = Rule(quota_of="cast", participation_quorum=Fraction(1, 2))
    assert count_offices_needed("own-quota", rule, 7, cast=3) > 7
    assert count_offices_needed("own-quota", rule, 7, cast=4) == 3


LINKED = """duration: 1 min
offices: [EM, IT, PL, LT, EE, MT, LV, FR]
ledgers:
  north: {offices: [EM, IT, PL, LT, EE], governance: {quota: 3/5, voting_period: 20 s, present: NORTH}}
  south: {offices: [MT, LV, FR], governance: SOUTH}
links: [{between: [north, south], follows: {south: [suspend-office]}}]
steps:
  - {id: m, at: 5 s, propose: {at_office: EM, decision: suspend-office, office: LT}}
  - {vote: {proposal: m, ballots: {EM: yes, IT: yes, PL: yes, MORE}}}
  - {id: shown, recognise: {decision_of: m, at_office: MT}}
expect:
  - fits: {decisions_of: north, at: south, decision: suspend-office, at_least: 100 %}
ask: {outcome: shown}
"""


def followed(tmp_path, north, south, more):
    return ipchain.run(written(tmp_path, LINKED.replace("NORTH", north).replace("SOUTH", south).replace("MORE", more)))


@pytest.mark.slow
def test_a_quorum_of_the_sender_does_not_make_the_rules_fit(tmp_path):
    result = followed(tmp_path, "100 %", "{quota: 4/5}", "LT: no, EE: no")
    assert (result.ask("decision", "m").value, result.ask("outcome", "shown").value) == ("adopted", "no")
    assert not result.ok


@pytest.mark.slow
def test_a_follower_that_misses_its_quorum_says_so(tmp_path):
    result = followed(tmp_path, "0", "{quota: 3/5, present: 4/5}", "LT: abstain")
    ground = pattern("answer.follows-no-quorum", voted=3, members=5, receiver="south", needed=4)
    assert ground.search(with_grounds(result.answer))


def test_a_quorum_lets_an_office_block_by_absence_and_changes_no_share_of_power(tmp_path):
    text = "offices: [EM, IT, PL]\ngovernance: {model: weighted, weights: {EM: 7, IT: 1, PL: 1}, present: 100 %}\n"
    facts = summarise_voting_power(load(written(tmp_path, f"duration: 5 s\n{text}")).governance.constitution, "upgrade")
    assert (facts.veto_players, facts.min_to_decide) == (("EM", "IT", "PL"), 3)
    assert (facts.largest_share, facts.min_to_decide_if_all_vote) == (1, 1)


@pytest.mark.parametrize(
    ("rule", "code", "named"),
    [("quota: 1/3, present: 100 %", "W650", "rule: majority"), ("quorum: 1/2", "E201", "'participation_quorum'")],
)
def test_a_doubtful_quorum_gets_its_remedy(rule, code, named):
    _, (problem,) = parse(f"ipchain: 1\ntitle: T\nduration: 5 s\noffices: 3\ngovernance: {{{rule}}}", "votes")
    assert (problem.code, named in problem.text()) == (code, True)


@pytest.mark.slow
def test_the_search_for_causes_tries_the_quorum(tmp_path):
    result = ipchain.run(written(tmp_path, AMENDED.replace("BECOMES", "{quota: 3/4}")))
    causes = result.ask("decision", "later", why=True).but_for
    assert [one.value for one in causes if one.change == "governance.participation_quorum=0"] == ["adopted"]


@pytest.mark.slow
def test_one_ballot_that_decides_is_counted_as_one(tmp_path):
    text = """duration: 1 min
offices: [EM, IT, PL, LT, EE, MT, LV]
governance: {quota: 2/3, quota_of: cast, voting_period: 30 s}
steps:
  - {id: m, propose: {at_office: MT, decision: suspend-office, office: EM}}
  - {vote: {proposal: m, ballots: {MT: yes}}}
expect:
  - power: {min_to_decide: 5}
"""
    result = ipchain.run(written(tmp_path, text))
    assert result.ask("decision", "m").value == "adopted"
    assert not result.ok
    assert result.governance.fewest_to_decide == 1


def test_steps_with_the_same_time_get_no_forecast_that_rests_on_their_order(tmp_path):
    text = """duration: 3 min
offices: [EM, IT, PL, LT]
governance: {quota: 50 %, voting_period: 30 s}
steps:
  - {id: m, at: 3 s, propose: {at_office: EM, decision: expel-office, office: LT}}
  - {id: n, at: 3 s, propose: {at_office: LT, decision: expel-office, office: EM}}
  - {id: o, at: 3 s, propose: {at_office: IT, decision: suspend-office, office: PL, voting_period: 2 s}}
  - {at: 8 s, vote: {proposal: m, ballots: {EM: yes, IT: yes}}}
  - {at: 8 s, vote: {proposal: n, ballots: {LT: yes, PL: yes}}}
"""
    forecast = forecast_votes(load(written(tmp_path, text)))
    assert (forecast.order_dependent_motions, forecast.refusals) == (("m", "n"), ())
    assert [(poll.motion.name, poll.status) for poll in forecast.polls] == [("o", "lapsed")]


NICE = (*[29] * 4, 27, 27, 14, 13, *[12] * 5, *[10] * 3, *[7] * 5, *[4] * 5, 3)
"""The Council of the EU under the Treaty of Nice: 255 of these 345 votes, and 14 of the 27 states."""


def winning_among(weights, votes, states):
    """Counts by the number of states of each weight, which is not how the product counts."""
    ways = Counter({(0, 0): 1})
    for weight, count in Counter(weights).items():
        before, ways = ways, Counter()
        for ((held, size), number), taken in product(before.items(), range(count + 1)):
            ways[held + taken * weight, size + taken] += number * comb(count, taken)
    return sum(number for (held, size), number in ways.items() if held >= votes and size >= states)


@pytest.mark.slow
def test_the_indices_of_the_nice_council():
    states = tuple(f"S{place:02}" for place in range(27))
    model = TwoChamber(
        Chamber("votes", tuple(zip(states, NICE, strict=True)), Fraction(255, 345)),
        Chamber("states", assign_one_vote_each(states), Fraction(14, 27)),
    )
    power = compute_power(build_voting_game(build_electorate(Constitution(states, model), "upgrade")))
    for place, (member, weight) in enumerate(zip(power.members, NICE, strict=True)):
        others = NICE[:place] + NICE[place + 1 :]
        assert member.swing_count == winning_among(others, 255 - weight, 13) - winning_among(others, 255, 14)
    shares = (power.members[0].banzhaf, power.members[4].banzhaf, power.members[-1].banzhaf, power.power_to_act)
    assert [round(100 * float(share), 2) for share in shares] == [7.78, 7.42, 0.94, 2.03]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("size", "votes", "is_counted"),
    [
        (24, lambda at: 1 + at % 9, True),
        (24, lambda at: 9_000_001 + at**4, True),
        (33, lambda at: 9_000_001 + at**4, False),
    ],
)
def test_a_large_body_with_two_chambers_has_figures_or_says_not_known(tmp_path, size, votes, is_counted):
    text = f"duration: 5 s\noffices: {size}\nconsensus: hub\n"
    codes = [office.code for office in load(written(tmp_path, text)).offices]
    weights = ", ".join(f"'{code}': {votes(at)}" for at, code in enumerate(codes))
    text += f"governance: {{model: two-chamber, veto: ['{codes[0]}'], weights: {{{weights}}}}}\n"
    governance = ipchain.run(written(tmp_path, text)).governance
    assert len(governance.power()) == (size if is_counted else 0)
    assert (governance.veto_players, governance.fewest_to_block) == ((codes[0],), 1)
    assert governance.fewest_to_decide == 2 * size // 3
