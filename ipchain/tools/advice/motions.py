"""Compute how motions end under a voting rule, if the members vote as the needs file assumes.

The ballots are counted by the ledger's own tally, but no ledger is simulated. A search can therefore try many rules,
even for 128 members.
"""

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterator
from fractions import Fraction
from functools import cached_property
from itertools import cycle, islice
from math import comb, fsum
from typing import Final

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.governance.electorate import Electorate
from ipchain.governance.tally import Ballots, Choice, decide_outcome, find_certain_outcome
from ipchain.scenario.driver.distributions import TABLE_UNIT, compute_exponential_quantile
from ipchain.scenario.driver.voters import VoterContext, drawn_vote
from ipchain.scenario.sections.voters import LOAD_MOTION_PREFIX
from ipchain.tools.advice.needs.model import Needs
from ipchain.tools.advice.needs.trials import MOTION_COUNT

_ORDERS: Final = 1000
"""About how many random orders of the members are used where it matters which offices vote yes."""
_NEGLIGIBLE_PROBABILITY: Final = 1e-7

TimedBallots = list[tuple[Micros, OfficeId, Choice]]
"""The ballots on one motion, in the order of their delays."""


class MotionStatistics:
    """The voting statistics for one needs file.

    `adopted`, `lapsed`, `losing` and `time_to_decide` are looked up by the name of the need that they measure.
    """

    def __init__(self, needs: Needs) -> None:
        self._needs = needs

    def adopted(self, electorate: Electorate) -> Fraction:
        """Compute the share adopted among the motions that a majority of members supports. Exact for equal votes."""
        share = fsum(
            probability
            for probability, ballots in self._list_weighted_ballots(electorate)
            if _decide(electorate, ballots) == "adopted"
        )
        return Fraction(round(share * 10_000), 10_000)

    def find_failing_ballots(self, electorate: Electorate) -> Ballots:
        """Find the most probable ballots with which a motion fails although a majority of members supports it."""
        failures = (
            (probability, ballots)
            for probability, ballots in self._list_weighted_ballots(electorate)
            if _decide(electorate, ballots) != "adopted"
        )
        _, likeliest_ballots = max(failures, key=lambda failure: failure[0])
        return _keep_entitled(electorate, likeliest_ballots)

    def lapsed(self, electorate: Electorate) -> Fraction:
        """Compute the share of the random motions that end without a result."""
        outcomes = [_decide(electorate, _to_ballots(timed_ballots)) for timed_ballots in self._random_motions]
        return Fraction(outcomes.count("lapsed"), MOTION_COUNT)

    def losing(self, electorate: Electorate) -> Fraction:
        """Compute the largest share of ballots that any one office casts on the losing side."""
        ballots_cast = Counter[OfficeId]()
        ballots_lost = Counter[OfficeId]()
        for timed_ballots in self._random_motions:
            ballots = _keep_entitled(electorate, _to_ballots(timed_ballots))
            losing_choice = "no" if decide_outcome(electorate, ballots) == "adopted" else "yes"
            ballots_cast.update(ballots.keys())
            ballots_lost.update(office for office, choice in ballots.items() if choice == losing_choice)

        shares = (Fraction(ballots_lost[office], count) for office, count in ballots_cast.items())
        return max(shares, default=Fraction(0))

    def time_to_decide(self, electorate: Electorate) -> Fraction:
        """Compute the median time until no further ballot can change the result."""
        entitled = set(electorate.eligible_voters)

        def is_decided(timed_ballots: TimedBallots) -> bool:
            return bool(find_certain_outcome(electorate, _to_ballots(timed_ballots)))

        times_us = []
        for all_ballots in self._random_motions:
            ballots = [(delay_us, office, choice) for delay_us, office, choice in all_ballots if office in entitled]
            prefixes = [ballots[: index + 1] for index in range(len(ballots))]
            deciding_index = bisect_left(prefixes, 1, key=is_decided)
            if deciding_index < len(ballots):
                decided_after_us, _, _ = ballots[deciding_index]
            else:
                decided_after_us = self._needs.voters.voting_period_us
            times_us.append(decided_after_us)
        return Fraction(sorted(times_us)[(MOTION_COUNT - 1) // 2])

    @cached_property
    def _random_motions(self) -> list[TimedBallots]:
        """The ballots on the same motions as in a simulated scenario with these voters and this seed."""
        return [sorted(self._draw_ballots(number)) for number in range(1, MOTION_COUNT + 1)]

    def _draw_ballots(self, motion_number: int) -> Iterator[tuple[Micros, OfficeId, Choice]]:
        """Draw the ballots on one motion that arrive within the voting period."""
        voters = self._needs.voters
        for office in self._needs.members:
            context = VoterContext(
                office=office,
                number=motion_number,
                proposer=office,
                voting_period_us=voters.voting_period_us,
                turnout=voters.turnout,
                delay_us=voters.delay_us,
                support=voters.support,
                abstain=Fraction(0),
                bloc="",
                line="",
                cohesion=Fraction(0),
                random=RandomStream(self._needs.seed, f"voter:{LOAD_MOTION_PREFIX}{motion_number}:{office}"),
            )
            vote = drawn_vote(context)
            if vote and vote.delay_us < voters.voting_period_us:
                yield vote.delay_us, office, "yes" if vote.choice == "yes" else "no"

    def _list_weighted_ballots(self, electorate: Electorate) -> list[tuple[float, Ballots]]:
        """List the possible ballots on a motion that a majority supports, each with its probability."""
        equal_weights = {(office, 1) for office in electorate.members}
        has_equal_votes = all(set(chamber.weights) == equal_weights for chamber in electorate.chambers)
        if has_equal_votes and not electorate.rule.veto:
            return self._ballots_by_count
        return self._ballots_by_office

    @cached_property
    def _ballots_by_count(self) -> list[tuple[float, Ballots]]:
        """Ballots for each number of yes and no votes on a motion that a majority supports, with their probability."""
        members = self._needs.members
        voters = self._needs.voters
        member_count = len(members)
        majority = member_count // 2 + 1

        # The probability that k of n members vote within the voting period, as `turnout[n][k]`.
        timely_draws = bisect_left(
            range(TABLE_UNIT),
            voters.voting_period_us,
            key=lambda draw: voters.delay_us * compute_exponential_quantile(draw) // TABLE_UNIT,
        )
        turnout = _tabulate_binomials(member_count, voters.turnout * Fraction(timely_draws, TABLE_UNIT))

        # The distribution of the number of supporters, given a majority. If that is impossible, assume a bare majority.
        support = _tabulate_binomials(member_count, voters.support)[member_count][majority:]
        total = fsum(support)
        conditional_support = [probability / total for probability in support] if total else [1.0]

        weighted_ballots: list[tuple[float, Ballots]] = []
        for yes in range(member_count + 1):
            for no in range(member_count + 1 - yes):
                probability = fsum(
                    share * turnout[supporters][yes] * turnout[member_count - supporters][no]
                    for supporters, share in enumerate(conditional_support, majority)
                    if yes <= supporters <= member_count - no
                )
                if probability > _NEGLIGIBLE_PROBABILITY:
                    choices: list[Choice] = ["yes" if index < yes else "no" for index in range(yes + no)]
                    weighted_ballots.append((probability, dict(zip(members, choices, strict=False))))
        return weighted_ballots

    @cached_property
    def _ballots_by_office(self) -> list[tuple[float, Ballots]]:
        """The ballots of `_ballots_by_count`, assigned to the members in random orders and their rotations."""
        members = self._needs.members
        stream = RandomStream(self._needs.seed, "orders")
        shuffles = (stream.sample(members, len(members)) for _ in range(_ORDERS // len(members) + 1))
        orders = cycle(order[shift:] + order[:shift] for order in shuffles for shift in range(len(members)))

        probabilities: dict[frozenset[tuple[OfficeId, Choice]], float] = defaultdict(float)
        for probability, ballots in self._ballots_by_count:
            order_count = int(probability * _ORDERS) + 1
            for order in islice(orders, order_count):
                probabilities[frozenset(zip(order, ballots.values(), strict=False))] += probability / order_count
        return [(probability, dict(sorted(ballots))) for ballots, probability in probabilities.items()]


def _tabulate_binomials(max_trials: int, probability: Fraction) -> list[list[float]]:
    """Tabulate the probability of k successes in n trials, as `table[n][k]`.

    The powers are computed as exact fractions, so that every computer gets the same values.
    """
    sizes = range(max_trials + 1)
    successes = [float(probability**power) for power in sizes]
    failures = [float((1 - probability) ** power) for power in sizes]
    return [[comb(n, k) * successes[k] * failures[n - k] for k in range(n + 1)] for n in sizes]


def _to_ballots(timed_ballots: TimedBallots) -> Ballots:
    return {office: choice for _, office, choice in timed_ballots}


def _keep_entitled(electorate: Electorate, ballots: Ballots) -> Ballots:
    return {office: ballots[office] for office in electorate.eligible_voters if office in ballots}


def _decide(electorate: Electorate, ballots: Ballots) -> str:
    """Tally the ballots. Those of offices without a vote can distort only a quorum, so only then are they removed."""
    return decide_outcome(
        electorate, _keep_entitled(electorate, ballots) if electorate.rule.participation_quorum else ballots
    )
