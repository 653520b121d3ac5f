"""The groups that are said to block a motion, against a count of every coalition."""

import random
from fractions import Fraction
from itertools import combinations

import pytest

from ipchain.governance.electorate import Chamber, Electorate, Rule, votes
from ipchain.governance.tally import decide_outcome
from ipchain.report.answers.vote_counts import find_smallest_blocking_groups

OFFICES = ("CN", "DE", "EP", "JP", "US")


def draw_electorate(rng):
    chambers = tuple(
        Chamber(name, votes({office: rng.choice((1, 1, 2, 5, 9)) for office in rng.sample(OFFICES, rng.randint(1, 5))}))
        for name in ("first", "second")[: rng.randint(1, 2)]
    )
    rule = Rule(
        quota=rng.choice((Fraction(1, 3), Fraction(1, 2), Fraction(2, 3))),
        more_than=rng.random() < 0.5,
        quota_of=rng.choice(("all", "cast")),
        veto=rng.choice(((), (), (), ("JP",))),
        participation_quorum=rng.choice((Fraction(0), Fraction(4, 5), Fraction(1))),
    )
    return Electorate(OFFICES, chambers, rule)


def blocks(electorate, opponents):
    supporters = {office: "yes" for office in electorate.eligible_voters if office not in opponents}
    tactics = (supporters, {**supporters, **dict.fromkeys(opponents, "no")})
    return any(decide_outcome(electorate, ballots) != "adopted" for ballots in tactics)


@pytest.mark.parametrize("seed", range(4))
def test_the_groups_block_and_no_smaller_one_does(seed):
    rng = random.Random(seed)
    for _ in range(25):
        electorate = draw_electorate(rng)
        voters = electorate.eligible_voters
        groups = find_smallest_blocking_groups(electorate)

        for group in groups:
            assert all(blocks(electorate, opponents) for opponents in combinations(group.offices, group.size))
            assert not any(blocks(electorate, opponents) for opponents in combinations(voters, group.size - 1))
        named_alone = {office for group in groups if group.size == 1 for office in group.offices}
        assert named_alone == {office for office in voters if blocks(electorate, (office,))}
