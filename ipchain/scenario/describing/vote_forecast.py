"""Predict and describe the votes of a scenario without running it.

    QM can block alone; it takes 4 offices to decide.
    "suspend-qx", by the given ballots: 80 of 100 votes, 75 needed: adopted.

The forecast passes the steps to the code that counts votes at every office, as if each request were final at once. In a
run, delays and faults can make ballots late. Steps with the same time may be entered in any order, so they are applied
both forwards and backwards, and only outcomes on which both orders agree are predicted.

Under a rotating chair, an office can block if it can in some turn, the smallest coalitions are the smallest of any
turn, and shares of power are averaged over the turns.
"""

import sys
from collections.abc import Mapping
from datetime import date
from fractions import Fraction
from heapq import heappop, heappush
from typing import assert_never

from msgspec import Struct

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Height, Micros, OfficeId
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
    build_electorate,
    list_electorates_by_turn,
)
from ipchain.governance.council import Amended, Council, CouncilEvent, Enacted, Scheduled
from ipchain.governance.electorate import Chamber, Electorate, Weights
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.game import build_blocking_game, build_voting_game
from ipchain.governance.motions import KIND_OF, Ballot, GovernanceAct, Notice, Upgrade
from ipchain.governance.periods import LedgerCalendar
from ipchain.governance.plugin_rule import PluginRule
from ipchain.governance.power import (
    compute_mean_shapley_shubik,
    compute_power_over_turns,
    count_fewest_to_decide,
    find_lightest_winning_size,
)
from ipchain.governance.settings import parse_settings_change
from ipchain.governance.tally import ChamberCount
from ipchain.governance.voting_record import Poll
from ipchain.rights.office_law.law import parse_law_version
from ipchain.scenario.checking.step_dates import estimate_step_dates, find_earliest_step_times, find_voting_days
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration, format_exact_share, format_voting_period, join_with_and
from ipchain.scenario.sections.expectations import Power
from ipchain.scenario.sections.steps import Jump, Propose, Refound, Step, Vote, Withdraw
from ipchain.sentences.amounts import format_count


class VotingPowerSummary(Struct, frozen=True):
    """Who can block alone, how few offices can block or decide together, and who has the largest share of power.

    Shares are Shapley-Shubik indices, above 0 and at most 1; counts lie between 1 and the number of members.
    `min_to_decide` assumes that the other offices are absent. Offices block by a no or by absence, while the others
    vote yes. The remaining fields assume that every member votes.
    """

    veto_players: tuple[OfficeId, ...]
    min_to_block: int
    min_to_decide: int
    largest_share: Fraction
    strongest_offices: tuple[OfficeId, ...]
    smallest_share: Fraction = Fraction(0)
    min_to_decide_if_all_vote: int = 0


def summarise_voting_power(constitution: Constitution, kind: DecisionKind) -> VotingPowerSummary:
    """Compute the voting power for decisions of this kind. Raises GameTooLarge if an exact count is infeasible."""
    powers = compute_power_over_turns(constitution, kind)
    shares = compute_mean_shapley_shubik(powers)
    largest_share = max(share for _, share in shares)
    electorates = list_electorates_by_turn(constitution, kind)
    games = [build_blocking_game(electorate) for electorate in electorates]
    return VotingPowerSummary(
        veto_players=tuple(sorted({office for game in games for office in game.veto_players})),
        min_to_block=min(game.smallest_blocking_size for game in games),
        min_to_decide=min(map(count_fewest_to_decide, electorates)),
        largest_share=largest_share,
        strongest_offices=tuple(office for office, share in shares if share == largest_share),
        smallest_share=min(share for _, share in shares),
        min_to_decide_if_all_vote=min(power.smallest_winning_size for power in powers),
    )


def compute_min_filing_share(
    constitution: Constitution, kind: DecisionKind, filings: Mapping[OfficeId, int]
) -> Fraction:
    """Compute the smallest share of all filings that any winning coalition represents. Raises GameTooLarge."""
    games = map(build_voting_game, list_electorates_by_turn(constitution, kind))
    return Fraction(min(find_lightest_winning_size(game, filings) for game in games), sum(filings.values()) or 1)


def group_kinds_by_rule(constitution: Constitution) -> tuple[tuple[DecisionKind, ...], ...]:
    """Group the kinds of decision that have the same voting rule, the largest group first."""
    groups: list[list[DecisionKind]] = []
    for kind in KINDS:
        rule = constitution.rule_for(kind)
        matching_group = next((group for group in groups if constitution.rule_for(group[0]) == rule), None)
        if matching_group is None:
            groups.append([kind])
        else:
            matching_group.append(kind)
    return tuple(tuple(group) for group in sorted(groups, key=len, reverse=True))


class PredictedRefusal(Struct, frozen=True):
    """A motion or ballot that the ledger will refuse, with its reason code."""

    step: Step
    office: OfficeId
    reason: str


class EndorserShortage(Struct, frozen=True):
    """Once the step `cause` has taken effect, `act` needs more signatures than there are members that may sign."""

    cause: str
    act: str
    needed: int
    available: int


class LawChange(Struct, frozen=True):
    """A `motion` puts a `law` into force at this ledger time, after the `earlier_steps` were due."""

    motion: str
    law: str
    at_us: Micros
    earlier_steps: frozenset[str]


class VoteForecast(Struct, frozen=True):
    """The accepted motions in order of proposal, all refusals, and the motions whose outcome depends on step order."""

    polls: tuple[Poll, ...]
    refusals: tuple[PredictedRefusal, ...]
    order_dependent_motions: tuple[str, ...] = ()
    amendments: tuple[Amended, ...] = ()
    """The changes of the constitution, if steps with the same time are entered in file order."""
    notices: tuple[Scheduled, ...] = ()
    shortages: tuple[EndorserShortage, ...] = ()
    law_changes: tuple[LawChange, ...] = ()
    constitutions: tuple[Constitution, ...] = ()
    """Each constitution that is in force at some time, beginning with the initial one."""


def forecast_votes(scenario: Scenario) -> VoteForecast:
    """Predict the outcome of every motion from the ballots in the file."""
    end_us = scenario.clock.to_ledger_time(scenario.duration_us) + find_voting_days(scenario).measure_until(date.max)
    calendar = LedgerCalendar.of(scenario.clock, find_voting_days(scenario))
    forward = _Forecaster(scenario, calendar, direction=1, end_us=end_us).run()
    backward = _Forecaster(scenario, calendar, direction=-1, end_us=end_us).run()
    forward_outcomes = _index_outcomes(forward)
    backward_outcomes = _index_outcomes(backward)
    undetermined = tuple(
        name
        for name in forward_outcomes | backward_outcomes
        if forward_outcomes.get(name) != backward_outcomes.get(name)
    )
    return VoteForecast(
        tuple(poll for poll in forward.polls if poll.motion.name not in undetermined),
        tuple(refusal for refusal in forward.refusals if refusal in backward.refusals),
        undetermined,
        forward.amendments,
        forward.notices,
        forward.shortages,
        tuple(change for change in forward.law_changes if change.motion not in undetermined),
        forward.constitutions,
    )


class StepSchedule(Struct, frozen=True):
    """The ledger time at which each step is due, and the voting period of the rule in force for each motion.

    `deadlines_us` has the last moment at which each motion or notice needs a block.
    """

    due_us: dict[str, Micros] = {}
    rule_periods_us: dict[str, Micros] = {}
    deadlines_us: dict[str, Micros] = {}


def forecast_schedule(scenario: Scenario) -> StepSchedule:
    """Predict when each step is due, if only votes take time and the run lasts until all have closed.

    The steps have dates, as jumps or as times since the first midnight.
    """
    voting_days = find_voting_days(scenario)
    calendar = LedgerCalendar(voting_days) if voting_days.jumps else LedgerCalendar.starting_on(scenario.calendar)
    forecaster = _Forecaster(scenario, calendar, direction=1, end_us=sys.maxsize)
    forecaster.run()
    return forecaster.schedule


def _index_outcomes(forecast: VoteForecast) -> dict[str, object]:
    return {poll.motion.name: (poll.status, poll.electorate, poll.choices) for poll in forecast.polls}


def _find_start_times(scenario: Scenario) -> dict[str, Micros]:
    """Return the ledger time of each step that waits for no vote. That of a jump that uses voting time is its end."""
    first_steps = [step for step in scenario.steps if step.at_us is not None or step.after is None]
    start_times_us = {step.id: scenario.clock.to_ledger_time(step.at_us or 0) for step in first_steps}
    voting_days = find_voting_days(scenario)
    if not voting_days.jumps:
        return start_times_us

    earliest_us = find_earliest_step_times(scenario.whole.steps)
    dates = estimate_step_dates(scenario.whole.steps, scenario.calendar)
    steps_by_id = {step.id: step for step in scenario.whole.steps}
    for step in scenario.steps:
        if step.id not in dates or _waits_for_unknown_step(step, steps_by_id):
            continue
        if step.uses_voting_time and isinstance(step.act, Jump):
            target = step.act.find_target(dates[step.id])
            start_times_us[step.id] = earliest_us[step.id] + voting_days.measure_until(target)
        elif step.id in start_times_us:
            start_times_us[step.id] += voting_days.measure_until(dates[step.id])
    return start_times_us


def _waits_for_unknown_step(step: Step, steps_by_id: Mapping[str, Step]) -> bool:
    """Return whether a step waits, even indirectly, for one of a ledger that is not built yet. There is no cycle."""
    while step.at_us is None and step.after is not None:
        if step.after not in steps_by_id:
            return True
        step = steps_by_id[step.after]
    return False


class _Forecaster:
    """Applies the steps in time order, each in a block of its own.

    Steps with the same time are applied in file order if `direction` is 1, and in reverse if it is -1. All times
    are ledger time.
    """

    def __init__(self, scenario: Scenario, calendar: LedgerCalendar, direction: int, end_us: Micros) -> None:
        self.council = Council(scenario.governance.constitution, calendar=calendar)
        self.council.set_law(has_named_changes=True, has_severability=True)
        self._amendments: list[Amended] = []
        self._constitutions = [self.council.constitution]
        self._notices: list[Scheduled] = []
        self._law_changes: list[LawChange] = []
        self._settings = scenario.governance.settings
        self._shortages: dict[str, EndorserShortage] = {}
        """The first shortage of each act."""
        self.refusals: list[PredictedRefusal] = []
        self.schedule = StepSchedule()
        self._height: Height = 1
        self._end_us = end_us
        self._open_votes: dict[str, list[Step]] = {}
        """By motion, the `vote` steps that wait for its result."""
        self._tie_breakers = {step.id: direction * index for index, step in enumerate(scenario.steps)}
        self._followers: dict[str, list[Step]] = {}
        self._queue: list[tuple[Micros, int, Step]] = []
        start_times_us = _find_start_times(scenario)
        for step in scenario.steps:
            if step.id in start_times_us:
                self._enqueue(start_times_us[step.id], step)
            elif step.after is not None:
                self._followers.setdefault(step.after, []).append(step)

    def run(self) -> VoteForecast:
        """Apply every step, then close the polls that expire before the run ends."""
        while self._queue or self._open_votes:
            deadlines_us = [poll.closes_at for poll in self._list_awaited_polls()]
            deadline_us = min((*deadlines_us, *self._list_due_times()), default=None)
            if deadline_us is None or (self._queue and self._queue[0][0] < deadline_us):
                now_us, _, step = heappop(self._queue)
                self._apply_step(now_us, step)
            elif deadline_us <= self._end_us:
                now_us = deadline_us
                self._close_expired_polls(now_us)
            else:
                break
            for poll in self._list_awaited_polls():
                if poll.status != "open":
                    for vote_step in self._open_votes.pop(poll.motion.name):
                        self._start_followers(now_us, vote_step, is_final=True)

        self._close_expired_polls(self._end_us)
        return VoteForecast(
            self.council.polls,
            tuple(self.refusals),
            amendments=tuple(self._amendments),
            notices=tuple(self._notices),
            shortages=tuple(self._shortages.values()),
            law_changes=tuple(self._law_changes),
            constitutions=tuple(self._constitutions),
        )

    def _list_awaited_polls(self) -> list[Poll]:
        return list(filter(None, map(self.council.get_poll, self._open_votes)))

    def _list_due_times(self) -> list[Micros]:
        return [decision.due_at for decision in self.council.scheduled_decisions]

    def _enqueue(self, due_us: Micros, step: Step) -> None:
        heappush(self._queue, (due_us, self._tie_breakers[step.id], step))

    def _start_followers(self, now_us: Micros, step: Step, *, is_final: bool) -> None:
        """Start the steps that wait for this step to be final, or else those that wait for another stage."""
        for follower in self._followers.get(step.id, ()):
            if (follower.reaches == "committed") == is_final:
                self._enqueue(now_us, follower)

    def _apply_step(self, due_us: Micros, step: Step) -> None:
        """Apply a step. A vote with an accepted ballot is final only once its motion is decided."""
        self.schedule.due_us[step.id] = due_us
        self._start_followers(due_us, step, is_final=False)
        act = step.act
        if isinstance(act, Propose):
            self._close_expired_polls(due_us)
            self._note_periods(due_us, step.id, act)
            self._enter_block(due_us, step, ((act.at_office, act.build_motion(step.id)),))
        elif isinstance(act, Withdraw):
            self._close_expired_polls(due_us)
            self._enter_block(due_us, step, ((act.at_office, Notice(step.id)),))
        elif isinstance(act, Refound):
            self._close_expired_polls(due_us)
            self.council.refound(act.members, due_us)
            self._note_shortages(step.id)
            self._end_block(due_us)
        elif isinstance(act, Vote):
            self._close_expired_polls(due_us)
            ballots = tuple((office, Ballot(act.proposal, choice)) for office, choice in act.ballots)
            if self._enter_block(due_us, step, ballots):
                self._open_votes.setdefault(act.proposal, []).append(step)
                return
        self._start_followers(due_us, step, is_final=True)

    def _note_periods(self, due_us: Micros, motion: str, act: Propose) -> None:
        record = self.council.voting_record
        rule = record.constitution.rule_for(KIND_OF[type(act.content)])
        rule_period_us = max(rule.period_us, rule.min_period_us)
        self.schedule.rule_periods_us[motion] = rule_period_us
        self.schedule.deadlines_us[motion] = record.find_period_end(due_us, act.voting_period_us or rule_period_us)

    def _enter_block(self, due_us: Micros, step: Step, acts: tuple[tuple[OfficeId, GovernanceAct], ...]) -> bool:
        """Enter the acts as one block, and return whether any of them was accepted."""
        refused_count = 0
        for index, (office, act) in enumerate(acts):
            entry_id = digest_of((step.id, index))
            ruling, events = self.council.execute_entry(self._height, index, due_us, entry_id, office, act)
            self._note_events(due_us, events)
            if not ruling.is_accepted:
                refused_count += 1
                self.refusals.append(PredictedRefusal(step, office, ruling.reason))
        self._end_block(due_us)
        return refused_count < len(acts)

    def _close_expired_polls(self, now_us: Micros) -> None:
        """Close the polls that have expired by this time and enact the decisions that are due, the earliest first."""
        while True:
            deadlines_us = self._list_due_times()
            if (closes_at := self.council.find_next_closing()) is not None:
                deadlines_us.append(closes_at)
            if not deadlines_us or min(deadlines_us) > now_us:
                return
            self._end_block(min(deadlines_us))

    def _end_block(self, time_us: Micros) -> None:
        events = self.council.end_block(self._height, time_us)
        self._note_events(time_us, events)
        if self.council.constitution != self._constitutions[-1]:
            self._constitutions.append(self.council.constitution)
        for event in events:
            if isinstance(event, Enacted):
                self._note_shortages(event.motion)
        self._height += 1

    def _note_shortages(self, cause: str) -> None:
        available = len(set(self.council.constitution.members).difference(self.council.suspended_offices))
        for act, needed in self._settings.endorse:
            if needed > available:
                self._shortages.setdefault(act, EndorserShortage(cause, act, needed, available))

    def _note_events(self, now_us: Micros, events: tuple[CouncilEvent, ...]) -> None:
        for event in events:
            match event:
                case Amended():
                    self._amendments.append(event)
                case Scheduled(motion=motion, due_at=due_at):
                    self.schedule.deadlines_us[motion] = max(due_at, self.schedule.deadlines_us.get(motion, 0))
                    if event.is_notice:
                        self._notices.append(event)
                case Enacted(content=Upgrade(version)) if law := parse_law_version(version):
                    self._law_changes.append(LawChange(event.motion, law, now_us, frozenset(self.schedule.due_us)))
                case Enacted(content=Upgrade(version)) if change := parse_settings_change(version):
                    self._settings = self._settings.changed(change)
                case _:
                    pass


def is_governed(scenario: Scenario) -> bool:
    """Return whether the scenario has votes, expectations on voting power, or voting rules other than the default."""
    default_constitution = Constitution(scenario.governance.constitution.members)
    has_votes = scenario.voting is not None or any(isinstance(step.act, Propose | Withdraw) for step in scenario.steps)
    checks_power = any(isinstance(expectation.check, Power) for expectation in scenario.expect)
    return has_votes or checks_power or scenario.governance.constitution != default_constitution


def describe_constitution(scenario: Scenario) -> tuple[str, ...]:
    """Describe how the offices vote, and who can block and decide, in one or two sentences for each rule."""
    constitution = scenario.governance.constitution
    main_group, *other_groups = group_kinds_by_rule(constitution)
    sentences = [
        f"They decide {_describe_model(constitution.model)}: {_describe_rule(constitution, main_group[0])}.",
        f"{_capitalise(_describe_power(constitution, main_group[0]))}.",
    ]
    for kinds in other_groups:
        rule = _describe_rule(constitution, kinds[0])
        power = _describe_power(constitution, kinds[0])
        sentences.append(f"For {join_with_and(kinds)}: {rule}; {power}.")
    if notice_us := constitution.default.notice_us:
        sentences.append(f"The notice period for a withdrawal is {format_voting_period(notice_us)}.")
    return tuple(sentences)


def describe_ballots(scenario: Scenario) -> tuple[str, ...]:
    """Describe the predicted outcome of each motion and all refusals, assuming no delays and no faults."""
    forecast = forecast_votes(scenario)
    sentences = [f'"{poll.motion.name}", by the given ballots: {_describe_outcome(poll)}.' for poll in forecast.polls]
    sentences += [
        f'"{name}" depends on which of the steps with the same time is entered first.'
        for name in forecast.order_dependent_motions
    ]

    refused_offices: dict[tuple[str, str], list[str]] = {}
    for refusal in forecast.refusals:
        refused_offices.setdefault((refusal.step.id, refusal.reason), []).append(refusal.office)
    for (step_id, reason), offices in refused_offices.items():
        verb = "hands" if len(offices) == 1 else "hand"
        sentences.append(f'"{step_id}": what {join_with_and(offices)} {verb} in is refused: {reason}.')
    return tuple(sentences)


def _describe_model(model: Model) -> str:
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


def _describe_rule(constitution: Constitution, kind: DecisionKind) -> str:
    """Describe a rule: `75 of 100 votes are needed (QM 30, ...); a no of QX refuses; votes can be cast for 2 min`."""
    electorate = build_electorate(constitution, kind)
    rule = electorate.rule
    chamber_quotas = []
    for chamber in electorate.chambers:
        prefix = f"in '{chamber.name}' " if len(electorate.chambers) > 1 else ""
        chamber_quotas.append(f"{prefix}{_describe_quota(electorate, chamber)}{_describe_weights(chamber.weights)}")

    has_chair = isinstance(constitution.model, RotatingChair)
    requirement = "the chair's yes is needed" if has_chair else " and ".join(chamber_quotas)
    veto = f"; a no of {join_with_and(rule.veto)} refuses" if rule.veto else ""
    entitled_count = len(electorate.eligible_voters)
    quorum = f"; {electorate.quorum} of {entitled_count} offices must take part" if electorate.quorum > 1 else ""
    period = format_voting_period(max(rule.period_us, rule.min_period_us))
    minimum = f" (minimum: {format_voting_period(rule.min_period_us)})" if rule.min_period_us else ""
    return f"{requirement}{quorum}{veto}; votes can be cast for {period}{minimum}"


def _describe_quota(electorate: Electorate, chamber: Chamber) -> str:
    rule = electorate.rule
    if rule.quota_of == "all" or len(chamber.weights) == 1:
        needed_votes = electorate.count_needed_votes(chamber, chamber.total)
        if chamber.total == 1:
            return f"the yes of {chamber.weights[0][0]} is needed"
        return f"{needed_votes} of {chamber.total} votes are needed"

    quota, must_exceed = electorate.get_quota(chamber)
    return f"{'more than ' if must_exceed else ''}{format_exact_share(quota)} of the votes cast as yes or no are needed"


def _describe_weights(weights: Weights) -> str:
    """List the votes of each office in brackets, the largest first. Empty if all offices have the same number."""
    if len({votes for _, votes in weights}) == 1:
        return ""
    ranked_weights = sorted(weights, key=_rank_by_votes)
    return f" ({', '.join(f'{office} {votes}' for office, votes in ranked_weights)})"


def _rank_by_votes(weight: tuple[str, int]) -> tuple[int, str]:
    office, votes = weight
    return -votes, office


def _describe_power(constitution: Constitution, kind: DecisionKind) -> str:
    """Describe who can block and decide: `QM can block alone; it takes 4 offices to decide`."""
    try:
        facts = summarise_voting_power(constitution, kind)
    except GameTooLarge as error:
        return f"who can block is not counted: beyond {error.max_members} offices, the weights must be rounded"

    if facts.veto_players:
        blockers = f"{join_with_and(facts.veto_players)} can block alone"
    else:
        blockers = f"nobody can block alone, it takes {facts.min_to_block} offices"
    turns = ", in turn" if isinstance(constitution.model, RotatingChair) else ""
    deciders = format_count(facts.min_to_decide, "office")
    if facts.min_to_decide == facts.min_to_decide_if_all_vote:
        return f"{blockers}{turns}; it takes {deciders} to decide"

    only = "only " if facts.min_to_decide < facts.min_to_decide_if_all_vote else ""
    full_turnout = f"it takes {facts.min_to_decide_if_all_vote} to decide if all vote"
    return f"if the others vote yes, {blockers}{turns}; {full_turnout}, and {only}{deciders} if the others stay away"


def _describe_outcome(poll: Poll) -> str:
    """Describe the result of a poll: `4 of 7 votes, 5 needed: rejected`."""
    tally = poll.tally()
    is_of_all_votes = poll.electorate.rule.quota_of == "all"
    counts = []
    for count in tally.chamber_counts:
        prefix = f"{count.chamber} " if len(tally.chamber_counts) > 1 else ""
        counts.append(f"{prefix}{_describe_count(count, is_of_all_votes=is_of_all_votes)}")
    if len(poll.choices) < poll.electorate.quorum:
        counts = [f"{format_count(len(poll.choices), 'office')} present, {poll.electorate.quorum} needed"]

    verb = "refuses" if len(tally.vetoed_by) == 1 else "refuse"
    veto = f"; {join_with_and(tally.vetoed_by)} {verb}" if tally.vetoed_by else ""
    status = "still open at the end" if poll.status == "open" else poll.status
    return f"{'; '.join(counts)}{veto}: {status}"


def _describe_count(count: ChamberCount, *, is_of_all_votes: bool) -> str:
    total = count.yes + count.no
    if is_of_all_votes:
        total += count.abstain + count.absent
    suffix = "" if is_of_all_votes else " cast"
    return f"{count.yes} of {format_count(total, 'vote')}{suffix}, {count.required_yes} needed"


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]
