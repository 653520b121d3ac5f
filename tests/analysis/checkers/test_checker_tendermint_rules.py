"""What a vote under Tendermint must rest on: each rule, broken and nearly broken."""

import pytest

from ipchain.analysis.checkers.consensus.tendermint_rules import TendermintRules
from ipchain.analysis.checkers.consensus.voters import VoterHistory
from ipchain.foundation.trace import DecisionEnacted, VoteCast
from tests.support.checkers.made_events import tally_of

FOUR = ("AU", "CN", "EM", "RU")


def votes(phase, round_, choice, *offices, height=1):
    return [VoteCast(office, phase, round_, height, choice) for office in offices]


def judged(*histories, seats=None):
    events = [event for history in histories for event in history]
    return tally_of(TendermintRules(seats or VoterHistory(FOUR)), *events)


PROPOSED = votes("proposal", 0, "v", "AU")
POLKA = [*PROPOSED, *votes("prevote", 0, "v", "AU", "CN", "EM"), *votes("prevote", 0, "nil", "RU")]
LOCKED = [*POLKA, *votes("precommit", 0, "v", "AU"), *votes("precommit", 0, "nil", "RU")]
OTHER = [*LOCKED, *votes("proposal", 1, "w", "CN")]

CASES = {
    "M-I4: back to an earlier round": (
        [*POLKA, *votes("prevote", 1, "nil", "EM")],
        votes("precommit", 0, "v", "AU"),
        votes("precommit", 0, "v", "EM"),
    ),
    "M-I5: what nobody proposed": (PROPOSED, votes("prevote", 0, "v", "RU"), votes("prevote", 0, "w", "RU")),
    "M-I6: a value without its quorum": (POLKA, votes("precommit", 0, "v", "EM"), votes("precommit", 0, "w", "EM")),
    "M-I6: nil before a quorum has voted": (
        [*PROPOSED, *votes("prevote", 0, "nil", "RU"), *votes("prevote", 0, "v", "CN")],
        [*votes("prevote", 0, "v", "EM"), *votes("precommit", 0, "nil", "RU")],
        votes("precommit", 0, "nil", "RU"),
    ),
    "M-I7: a precommit without a prevote": (
        [*PROPOSED, *votes("prevote", 0, "v", "AU", "CN", "EM")],
        votes("precommit", 0, "v", "EM"),
        votes("precommit", 0, "v", "RU"),
    ),
    "M-I8: against a lock": (OTHER, votes("prevote", 1, "w", "RU"), votes("prevote", 1, "w", "AU")),
    "M-I8: a lock yields to a quorum only": (
        [*OTHER, *votes("prevote", 1, "w", "CN", "EM"), *votes("proposal", 2, "w", "EM")],
        [*votes("prevote", 1, "w", "RU"), *votes("prevote", 2, "w", "AU")],
        votes("prevote", 2, "w", "AU"),
    ),
}
"""What happened, how it may go on, and how it may not."""


@pytest.mark.parametrize("rule", CASES)
def test_a_vote_without_what_it_rests_on_is_seen_and_its_neighbour_passes(rule):
    before, near_miss, broken = CASES[rule]

    assert judged(before, near_miss).first_violation is None
    assert judged(before, broken).first_violation.evidence[-1][1] == broken[-1]


def test_the_next_height_begins_without_locks():
    assert (
        judged(
            LOCKED, votes("proposal", 0, "w", "CN", height=2), votes("prevote", 0, "w", "AU", height=2)
        ).first_violation
        is None
    )


def test_what_counts_is_the_power_of_those_who_sit():
    weighty = VoterHistory(FOUR, None, {"AU": 4})
    two = [*PROPOSED, *votes("prevote", 0, "v", "AU", "CN")]
    assert judged(two, votes("precommit", 0, "v", "AU"), seats=weighty).first_violation is None
    assert judged(two, votes("precommit", 0, "v", "AU")).first_violation is not None

    # The offices expelled two of four in block 1: from block 3 on the others are enough.
    expelled = [DecisionEnacted("AU", 2, one, "expel-office", one) for one in ("EM", "RU")]
    for height, enough in ((2, False), (3, True)):
        seats = VoterHistory(FOUR, lambda decided: decided + 2)
        said = [vote for phase in ("prevote", "precommit") for vote in votes(phase, 0, "v", "AU", "CN", height=height)]
        story = judged(expelled, votes("proposal", 0, "v", "AU", height=height), said, seats=seats)
        assert (story.first_violation is None) == enough
