"""Predict and describe the votes of a scenario without running it.

    QM can block alone; it takes 4 offices to decide.
    "suspend-qx", by the given ballots: 80 of 100 votes, 75 needed: adopted.

The forecast feeds the steps to the code that counts votes at every office, as if each request were final at once. In a
run, delays and faults can make ballots late. Steps with the same time may be entered in any order, so they are fed
forwards and backwards, and only what comes out alike is predicted.

Under a rotating chair, an office can block if it can in some turn, the smallest coalitions are the smallest of any
turn, and shares of power are averaged over the turns.
"""

from collections.abc import Mapping
from fractions import Fraction
from heapq import heappop, heappush
from typing import assert_never

from msgspec import Struct

from ipchain.encoding import digest_of
from ipchain.governance.constitution import (
    KINDS,
    Constitution,
    DecisionKind,
    LeadOffice,
    Model,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
    electorate_of,
    electorates_over_turns,
)
from ipchain.governance.council import Council
from ipchain.governance.electorate import Chamber, Electorate, Weights
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.game import blocking_game, game_of
from ipchain.governance.motions import Ballot, Motion
from ipchain.governance.plugin_rule import PluginRule
from ipchain.governance.power import fewest_to_decide, lightest_winning, mean_shapley_shubik, power_over_turns
from ipchain.governance.tally import Count
from ipchain.governance.voting_record import Poll
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration, joined, share_text
from ipchain.scenario.sections.expectations import Power
from ipchain.scenario.sections.steps import Propose, Refound, Step, Vote
from ipchain.sentences.amounts import format_count


class PowerFacts(Struct, frozen=True):
    """Who can block alone, how few can block or decide together, and the largest share of power with its holders.

    Shares are Shapley-Shubik indices, above 0 and at most 1; counts lie between 1 and the number of members.
    `fewest_to_decide` holds when the others stay away. Offices block by a no or by absence, while the others say yes.
    The other figures assume that every member votes.
    """

    veto_players: tuple[OfficeId, ...]
    fewest_to_block: int
    fewest_to_decide: int
    largest_share: Fraction
    strongest: tuple[OfficeId, ...]
    least_share: Fraction = Fraction(0)
    fewest_if_all_vote: int = 0


def power_facts(constitution: Constitution, kind: DecisionKind) -> PowerFacts:
    """The facts for decisions of this kind. Raises GameTooLarge where an exact count would not end."""
    powers = power_over_turns(constitution, kind)
    shares = mean_shapley_shubik(powers)
    largest = max(share for _, share in shares)
    electorates = electorates_over_turns(constitution, kind)
    games = [blocking_game(one) for one in electorates]
    return PowerFacts(
        tuple(sorted({office for game in games for office in game.veto_players})),
        min(game.fewest_to_block for game in games),
        min(map(fewest_to_decide, electorates)),
        largest,
        tuple(office for office, share in shares if share == largest),
        min(share for _, share in shares),
        min(power.fewest_to_decide for power in powers),
    )


def share_behind(constitution: Constitution, kind: DecisionKind, filings: Mapping[OfficeId, int]) -> Fraction:
    """The least share of all filings that the offices of a winning coalition have. Raises GameTooLarge."""
    games = map(game_of, electorates_over_turns(constitution, kind))
    return Fraction(min(lightest_winning(game, filings) for game in games), sum(filings.values()) or 1)


def kinds_by_rule(constitution: Constitution) -> tuple[tuple[DecisionKind, ...], ...]:
    """The kinds of decision in groups that have the same rule, the largest group first."""
    groups: list[list[DecisionKind]] = []
    for kind in KINDS:
        rule = constitution.rule_for(kind)
        same = next((group for group in groups if constitution.rule_for(group[0]) == rule), None)
        if same is None:
            groups.append([kind])
        else:
            same.append(kind)
    return tuple(tuple(group) for group in sorted(groups, key=len, reverse=True))


class Refusal(Struct, frozen=True):
    """A motion or ballot that the ledger will refuse, with its reason code."""

    step: Step
    office: OfficeId
    reason: str


class Forecast(Struct, frozen=True):
    """The accepted motions in the order of proposal, all refusals, and the motions whose end depends on an order."""

    polls: tuple[Poll, ...]
    refusals: tuple[Refusal, ...]
    undetermined: tuple[str, ...] = ()


def forecast_votes(scenario: Scenario) -> Forecast:
    """The outcome of every motion by the ballots of the file."""
    first, second = _Forecaster(scenario, 1).go(), _Forecaster(scenario, -1).go()
    ends = [
        {poll.motion.name: (poll.status, poll.electorate, poll.choices) for poll in one.polls}
        for one in (first, second)
    ]
    differ = tuple(name for name in ends[0] | ends[1] if ends[0].get(name) != ends[1].get(name))
    return Forecast(
        tuple(poll for poll in first.polls if poll.motion.name not in differ),
        tuple(refusal for refusal in first.refusals if refusal in second.refusals),
        differ,
    )


class _Forecaster:
    """Takes the steps in the order of their moments, each as a block of its own; `order` -1 reverses equal moments."""

    def __init__(self, scenario: Scenario, order: int) -> None:
        self.council = Council(scenario.governance.constitution)
        self.refusals: list[Refusal] = []
        self._height: Height = 1
        self._end = scenario.duration_us
        self._places = {step.id: order * place for place, step in enumerate(scenario.steps)}
        self._followers: dict[str, list[Step]] = {}
        self._due: list[tuple[Micros, int, Step]] = []
        for step in scenario.steps:
            if step.at_us is None and step.after is not None:
                self._followers.setdefault(step.after, []).append(step)
            else:
                heappush(self._due, (step.at_us or 0, self._places[step.id], step))

    def go(self) -> Forecast:
        """Apply every step, then close the votes that expire before the run ends."""
        while self._due:
            due, _, step = heappop(self._due)
            done = self._taken(due, step)
            for follower in self._followers.get(step.id, ()):
                moment = done if follower.reaches == "final" else due
                heappush(self._due, (moment, self._places[follower.id], follower))
        self._until(self._end)
        return Forecast(self.council.polls, tuple(self.refusals))

    def _taken(self, due: Micros, step: Step) -> Micros:
        """Apply a step, and return the time at which it is decided."""
        act = step.act
        if isinstance(act, Propose):
            self._until(due)
            self._entered(due, step, ((act.at_office, Motion(step.id, act.content, act.open_for_us)),))
        elif isinstance(act, Refound):
            self.council.refound(act.members)
        elif isinstance(act, Vote):
            self._until(due)
            ballots = tuple((office, Ballot(act.proposal, choice)) for office, choice in act.ballots)
            taken = self._entered(due, step, ballots)
            poll = self.council.poll(act.proposal)
            if poll is not None and taken:
                return max(due, poll.closes_at if poll.decided_at is None else poll.decided_at)
        return due

    def _entered(self, due: Micros, step: Step, acts: tuple[tuple[OfficeId, Motion | Ballot], ...]) -> bool:
        """True when at least one of the acts was taken."""
        refused = 0
        for index, (office, act) in enumerate(acts):
            entry = digest_of((step.id, index))
            ruling, _ = self.council.enter(self._height, index, due, entry, office, act)
            if not ruling.taken:
                refused += 1
                self.refusals.append(Refusal(step, office, ruling.reason))
        self._end_block(due)
        return refused < len(acts)

    def _until(self, moment: Micros) -> None:
        """Close the votes that have expired by then, in order."""
        for over in sorted({poll.closes_at for poll in self.council.polls if not poll.closed}):
            if over <= moment:
                self._end_block(over)

    def _end_block(self, at: Micros) -> None:
        self.council.end_block(self._height, at)
        self._height += 1


def is_governed(scenario: Scenario) -> bool:
    """True when the file says something about how the offices decide, or lets them decide something."""
    default = Constitution(scenario.governance.constitution.members)
    votes = scenario.voting is not None or any(isinstance(step.act, Propose) for step in scenario.steps)
    asked = any(isinstance(one.check, Power) for one in scenario.expect)
    return votes or asked or scenario.governance.constitution != default


def describe_constitution(scenario: Scenario) -> tuple[str, ...]:
    """How the offices decide, and who can block and decide; one sentence or two for each rule."""
    constitution = scenario.governance.constitution
    first, *others = kinds_by_rule(constitution)
    told = [f"They decide {_model(constitution.model)}: {_rule(constitution, first[0])}."]
    told.append(f"{_capital(_power(constitution, first[0]))}.")
    told += [
        f"For {joined(kinds)}: {_rule(constitution, kinds[0])}; {_power(constitution, kinds[0])}." for kinds in others
    ]
    return tuple(told)


def describe_ballots(scenario: Scenario) -> tuple[str, ...]:
    """How each motion comes out by the ballots of the file, and what is refused; without delays and faults."""
    forecast = forecast_votes(scenario)
    told = [f'"{poll.motion.name}", by the given ballots: {_outcome(poll)}.' for poll in forecast.polls]
    told += [
        f'"{name}" depends on which of the steps with the same time is entered first.' for name in forecast.undetermined
    ]
    by_step: dict[tuple[str, str], list[str]] = {}
    for refusal in forecast.refusals:
        by_step.setdefault((refusal.step.id, refusal.reason), []).append(refusal.office)
    for (step, reason), offices in by_step.items():
        told.append(f'"{step}": what {joined(offices)} hand{"s" if len(offices) == 1 else ""} in is refused: {reason}.')
    return tuple(told)


def _model(model: Model) -> str:
    match model:
        case OneOfficeOneVote():
            return "by one office, one vote"
        case Weighted():
            return "by weighted votes"
        case TwoChamber():
            return "in two chambers that must agree"
        case LeadOffice(lead, alone):
            return f"as {lead} alone wants" if alone else f"together, never against {lead}"
        case PluginRule(plugin):
            return f"by {plugin.name}"
        case RotatingChair(order, turn_us):
            return f"in turns of {format_duration(turn_us)} each: {', '.join(order)}"
        case _:
            assert_never(model)


def _rule(constitution: Constitution, kind: DecisionKind) -> str:
    """`75 of 100 votes are needed (QM 30, ...); a no of QX refuses; votes can be cast for 2 min`."""
    electorate = electorate_of(constitution, kind)
    rule = electorate.rule
    needs = []
    for chamber in electorate.chambers:
        named = f"in '{chamber.name}' " if len(electorate.chambers) > 1 else ""
        needs.append(f"{named}{_needed(electorate, chamber)}{_weights(chamber.weights)}")
    told = "the chair's yes is needed" if isinstance(constitution.model, RotatingChair) else " and ".join(needs)
    veto = f"; a no of {joined(rule.veto)} refuses" if rule.veto else ""
    present, entitled = electorate.quorum, len(electorate.entitled)
    quorum = f"; {present} of {entitled} offices must take part" if present > 1 else ""
    return f"{told}{quorum}{veto}; votes can be cast for {format_duration(rule.period_us)}"


def _needed(electorate: Electorate, chamber: Chamber) -> str:
    rule = electorate.rule
    if rule.quota_of == "all" or len(chamber.weights) == 1:
        needed = electorate.needed(chamber, chamber.total)
        if chamber.total == 1:
            return f"the yes of {chamber.weights[0][0]} is needed"
        return f"{needed} of {chamber.total} votes are needed"
    quota, more = (rule.quota, rule.more_than) if chamber.quota is None else (chamber.quota, chamber.more_than)
    return f"{'more than ' if more else ''}{share_text(quota)} of the votes cast as yes or no are needed"


def _weights(weights: Weights) -> str:
    """The votes of each office, the most first, where they differ."""
    if len({votes for _, votes in weights}) == 1:
        return ""
    ranked = sorted(weights, key=_most_first)
    return f" ({', '.join(f'{office} {votes}' for office, votes in ranked)})"


def _most_first(one: tuple[str, int]) -> tuple[int, str]:
    return -one[1], one[0]


def _power(constitution: Constitution, kind: DecisionKind) -> str:
    """`nobody can block alone; it takes 3 offices to block and 5 to decide`."""
    try:
        facts = power_facts(constitution, kind)
    except GameTooLarge:
        return "who can block is not counted: there are too many offices with too many votes"
    if facts.veto_players:
        block = f"{joined(facts.veto_players)} can block alone"
    else:
        block = f"nobody can block alone, it takes {facts.fewest_to_block} offices"
    turns = ", in turn" if isinstance(constitution.model, RotatingChair) else ""
    count = format_count(facts.fewest_to_decide, "office")
    if facts.fewest_to_decide == facts.fewest_if_all_vote:
        return f"{block}{turns}; it takes {count} to decide"
    only = "only " if facts.fewest_to_decide < facts.fewest_if_all_vote else ""
    full = f"it takes {facts.fewest_if_all_vote} to decide if all vote"
    return f"if the others vote yes, {block}{turns}; {full}, and {only}{count} if the others stay away"


def _outcome(poll: Poll) -> str:
    """`4 of 7 votes, 5 needed: rejected`."""
    tally = poll.tally()
    several = len(tally.counts) > 1
    of_all = poll.electorate.rule.quota_of == "all"
    counts = [f"{f'{one.chamber} ' if several else ''}{_count(one, of_all=of_all)}" for one in tally.counts]
    veto = f"; {joined(tally.vetoed_by)} refuse{'s' if len(tally.vetoed_by) == 1 else ''}" if tally.vetoed_by else ""
    if len(poll.choices) < poll.electorate.quorum:
        counts = [f"{format_count(len(poll.choices), 'office')} present, {poll.electorate.quorum} needed"]
    return f"{'; '.join(counts)}{veto}: {'still open at the end' if poll.status == 'open' else poll.status}"


def _count(one: Count, *, of_all: bool) -> str:
    base = one.yes + one.no + (one.abstain + one.absent if of_all else 0)
    return f"{one.yes} of {format_count(base, 'vote')}{'' if of_all else ' cast'}, {one.needed} needed"


def _capital(text: str) -> str:
    return text[:1].upper() + text[1:]
