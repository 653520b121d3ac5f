"""Build the advice: both choices, the results of all candidates, and the changes of needs that would alter a choice.

Not here: how the register (`register`) and the voting rule (`decisions`) are chosen.
"""

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cache, cached_property, partial
from itertools import islice, product
from typing import Final, get_args

from msgspec import UNSET
from msgspec.structs import asdict, replace

from ipchain.governance.power import count_fewest_to_decide
from ipchain.tools.advice import replays
from ipchain.tools.advice.changes import find_changes, find_conflict, to_json_value
from ipchain.tools.advice.decisions import VotingRuleEvaluator
from ipchain.tools.advice.judge import CandidateJudge
from ipchain.tools.advice.model import FORMAT, Advice, Change, Close, Joined, Question, Result, Row
from ipchain.tools.advice.needs.model import CandidateDesign, Remedies, Remedy
from ipchain.tools.advice.needs.rules import build_governance_keys
from ipchain.tools.advice.needs.table import MIN_ADOPTED_SHARE, NEEDS, BudgetNeed, PowerNeed, SimulatedNeed, VotingNeed
from ipchain.tools.advice.needs.timers import build_timeout_keys, build_timer_keys
from ipchain.tools.advice.register import RegisterChooser, choose_register, compute_price
from ipchain.tools.advice.trial_runs import NeedOutcome, TrialRuns, evaluate_all
from ipchain.tools.advice.tuning import TimerSearch, TunedNeed

CLOSE_CALL_FACTOR: Final = Fraction(5, 4)
"""A metric within this factor of its bound is a close call."""

_REGISTER_NEEDS: Final = tuple(name for name, need in NEEDS.items() if not isinstance(need, PowerNeed | VotingNeed))


class Adviser:
    """Builds the advice from the runs of trials. `build_advice` raises `RunsMissing` as long as runs are missing."""

    def __init__(self, runs: TrialRuns) -> None:
        stated_needs = runs.stated_needs
        self._needs = stated_needs.with_need("adopted", stated_needs.requirements.get("adopted", MIN_ADOPTED_SHARE))
        self._judge = CandidateJudge(self._needs, runs)
        self._rules = VotingRuleEvaluator(stated_needs)
        self._replays: dict[str, str] = {}
        self._cached_register_changes = cache(self._find_register_changes)

    def build_advice(self, runs: int) -> Advice:
        """Build the complete advice. `runs` is the number of runs on which it rests."""
        needs = self._needs
        chosen = self._chosen
        register = self._register_advice
        decisions = self.voting_rule_advice()
        if chosen and register.chosen_row and decisions.choice:
            remedies = frozenset(register.chosen_row.remedies)
            self._replays[replays.CHOICE_FILE] = replays.build_chosen_scenario(
                needs, chosen, remedies, decisions.choice
            )

        return Advice(
            schema=FORMAT,
            name=needs.name,
            title=needs.title,
            language=needs.language,
            filings={str(office): count for office, count in needs.filings_per_year.items()},
            largest=needs.find_largest_member(),
            smallest=needs.smallest_member,
            entry_bytes=needs.entry_bytes,
            needs={name: to_json_value(value) for name, value in needs.requirements.items()},
            register=register,
            decisions=decisions,
            seed=needs.seed,
            runs=runs,
            replays=dict(sorted(self._replays.items())),
            voters={key: float(value) for key, value in asdict(needs.voters).items()},
            central=needs.central_office or "",
            validators=needs.list_validators() if needs.validator_count else (),
            bandwidth_bps=needs.bandwidth_bps,
        )

    # ---- the register ----------------------------------------------------------------------------

    @cached_property
    def _chosen(self) -> CandidateDesign | None:
        """The winner; None if nothing fits."""
        # The sheet shows all candidates anyway, and requesting their runs together keeps the workers busy.
        evaluate_all(self._judge_candidate, self._needs.candidates)
        return choose_register(self._judge)

    @cached_property
    def _register_advice(self) -> Question:
        needs = self._needs
        choice = self._chosen.name if self._chosen else ""
        rows = self._candidate_rows
        changes = self.find_register_changes(choice, _REGISTER_NEEDS)
        conflict = () if choice else find_conflict(needs, _REGISTER_NEEDS, RegisterChooser(self._judge, "").estimate)
        close_calls = (*_find_close_calls(rows, choice), *self._find_close_prices(rows))
        question = Question(choice=choice, rows=rows, conflict=conflict, changes=changes, close=close_calls)
        if not conflict or not needs.offices("joining"):
            return question
        return replace(question, conflict_joined=needs.offices("joining") if "joining" in conflict else ())

    @cached_property
    def _candidate_rows(self) -> tuple[Row, ...]:
        return tuple(evaluate_all(self._build_candidate_row, self._needs.candidates))

    def _find_close_prices(self, rows: Sequence[Row]) -> Iterator[Close]:
        """Find the fitting candidates whose filings cost about half as much as under the first that fits."""
        fitting = [candidate for candidate, row in zip(self._needs.candidates, rows, strict=True) if row.fits]
        if not fitting or fitting[0].is_central:
            return
        first, *rivals = fitting
        for rival in rivals:
            bound = compute_price(self._judge, first) // 2
            result = Result(need="price", value=compute_price(self._judge, rival), bound=bound)
            if _is_near_bound(result):
                yield Close(rival.name, result)

    def _judge_candidate(self, candidate: CandidateDesign) -> tuple[TimerSearch, Remedies, dict[str, NeedOutcome]]:
        """Find a candidate's remedies, and its outcome with them for each stated need and both budgets."""
        compute_price(self._judge, candidate)  # only to request its runs
        search = TimerSearch(self._judge, candidate)
        remedies = search.find_best_remedies()
        needs = self._list_reported_needs()
        outcomes = evaluate_all(partial(self._judge.judge_need, candidate, remedies), needs)
        return search, remedies, {need.name: outcome for need, outcome in zip(needs, outcomes, strict=True)}

    def _list_reported_needs(self) -> list[TunedNeed]:
        return [
            need
            for name, need in NEEDS.items()
            if isinstance(need, BudgetNeed) or (isinstance(need, SimulatedNeed) and name in self._needs.requirements)
        ]

    def _build_candidate_row(self, candidate: CandidateDesign) -> Row:
        """Build a candidate's row, and store a replay for each need that it misses."""
        needs = self._needs
        search, remedies, outcomes = self._judge_candidate(candidate)
        met_needs = [name for name, outcome in outcomes.items() if not outcome.reason]
        results = []
        for need in self._list_reported_needs():
            outcome = outcomes[need.name]
            result = Result(need=need.name, reason=outcome.reason, value=outcome.value, bound=outcome.bound)
            if outcome.reason:
                path = replays.format_replay_path(candidate.name, need.name)
                link_limit = search.find_link_limit(need, met_needs)
                result = replace(result, replay=path, link_limit=link_limit, joined=self._find_joined(need, outcome))
                self._replays[path] = (
                    replays.build_trial_replay(needs, candidate, need.name, outcome)
                    if outcome.trial
                    else replays.build_budget_replay(self._judge, candidate, remedies, need.name)
                )
            results.append(result)

        default_timers = build_timer_keys(candidate.model, frozenset())
        tuned_timers = build_timer_keys(candidate.model, remedies, len(needs.filings_per_year))
        timeouts = build_timeout_keys(candidate.model, remedies)
        unused_remedies = frozenset().union(*search.tried_remedies) - remedies
        yearly_costs = self._judge.forecast_yearly_costs(candidate, remedies)
        return Row(
            name=candidate.name,
            fits=not any(result.reason for result in results),
            results=tuple(results),
            remedies=tuple(sorted(remedies)),
            settings={
                key: _format_setting(value) for key, value in tuned_timers.items() if value != default_timers.get(key)
            },
            year={str(office): costs for office, costs in yearly_costs.items()},
            timeouts={key: _format_setting(value) for key, value in timeouts.items()},
            also_tried=tuple(remedy for remedy in get_args(Remedy) if remedy in unused_remedies),
        )

    def _find_joined(self, need: TunedNeed, outcome: NeedOutcome) -> Joined:
        """Find the offices that have joined when a candidate misses a need. Budgets are judged with all of them."""
        joining = self._needs.offices("joining")
        if not joining or need.name == "joining":
            return UNSET
        return () if outcome.trial and not outcome.trial.has_joiners else joining

    def find_register_changes(self, choice: str, names: Iterable[str]) -> tuple[Change, ...]:
        """Find the values of these needs at which the choice changes; for an unstated need, only the nearest."""
        searches = product(names, (False, True))
        changes = evaluate_all(lambda search: self._cached_register_changes(choice, *search), searches)
        return sum(changes, ())

    def _find_register_changes(self, choice: str, name: str, is_harder: bool) -> tuple[Change, ...]:  # noqa: FBT001
        changes = find_changes(self._needs, name, RegisterChooser(self._judge, choice), choice, is_harder=is_harder)
        return tuple(islice(changes, None if name in self._needs.requirements else 1))

    # ---- the constitution ------------------------------------------------------------------------

    def voting_rule_advice(self) -> Question:
        """Choose the voting rule. This needs no simulated run."""
        needs = self._needs
        rules = self._rules
        reported_needs = [
            need
            for need in NEEDS.values()
            if isinstance(need, PowerNeed) or (isinstance(need, VotingNeed) and need.name in needs.requirements)
        ]
        choice = rules.choose(needs)
        rows = tuple(self._build_rule_row(name, reported_needs) for name in rules.list_displayed_rules(choice))

        changes: list[Change] = []
        for need, is_harder in product(reported_needs, (False, True)):
            changes += islice(find_changes(needs, need.name, rules, choice, is_harder=is_harder), 1)

        if needs.offices("joining"):
            founders_only = needs.with_need("joining", 0)
            founders_choice = VotingRuleEvaluator(founders_only).choose(founders_only)
            if founders_choice != choice:
                changes.append(Change("joining", 0, founders_choice))

        conflict = () if choice else find_conflict(needs, [need.name for need in reported_needs], rules.choose)
        return Question(
            choice=choice,
            rows=rows,
            conflict=conflict,
            changes=tuple(changes),
            close=_find_close_calls(rows, choice),
            conflict_joined=self._find_conflict_start(conflict),
        )

    def _find_conflict_start(self, conflict: Sequence[str]) -> Joined:
        """Find the first admissions across which no rule meets the conflicting needs."""
        joining = self._needs.offices("joining")
        if not conflict or not joining:
            return UNSET
        needs = replace(self._needs, requirements={name: self._needs.requirements[name] for name in conflict})
        earlier = (joining[:count] for count in range(len(joining)))
        return next(
            (joined for joined in earlier if not self._rules.choose(needs.with_need("joining", joined))), joining
        )

    def _build_rule_row(self, name: str, reported_needs: Sequence[PowerNeed | VotingNeed]) -> Row:
        memberships = self._rules.memberships
        electorates = [self._rules.get_electorate(name, admissions) for admissions in range(len(memberships))]
        keys = build_governance_keys(memberships[-1], name)
        results = tuple(self._build_rule_result(name, need) for need in reported_needs)
        return Row(
            name=name,
            fits=not any(result.reason for result in results),
            results=results,
            settings=keys.pop("weights", {}),
            rule={key: _format_setting(value) for key, value in keys.items()},
            fewest_to_decide=min(map(count_fewest_to_decide, electorates))
            if electorates[0].rule.quota_of == "cast"
            else 0,
        )

    def _build_rule_result(self, name: str, need: PowerNeed | VotingNeed) -> Result:
        """Build a voting rule's result for one need, and store a replay if the rule misses it."""
        needs = self._needs
        rules = self._rules
        required = needs.requirements.get(need.name)
        admissions = rules.find_critical_membership(needs, name, need.name)
        membership = replace(needs, members=rules.memberships[admissions].members)
        value = rules.get_metric(name, need.name, admissions)
        to_number = float if need.unit == "share" else int
        bound = to_number(required) if isinstance(required, int | Fraction) else None
        result = Result(need=need.name, bound=bound, joined=membership.joined if needs.offices("joining") else UNSET)
        if value is None:
            return replace(result, reason="not-known" if bound else "")
        if not rules.violates_need(needs, name, need.name):
            return replace(result, value=to_number(value))

        path = replays.format_replay_path(name, need.name)
        if need.name == "adopted":
            ballots = rules.motion_statistics[admissions].find_failing_ballots(rules.get_electorate(name, admissions))
            self._replays[path] = replays.build_failing_motion_replay(membership, name, ballots, value)
        else:
            self._replays[path] = replays.build_constitution_replay(membership, name, need)
        return replace(result, reason="misses", value=to_number(value), replay=path)


def _find_close_calls(rows: Sequence[Row], choice: str) -> tuple[Close, ...]:
    """Find the chosen row's results that are near a bound, and those of earlier rows that fail only narrowly."""
    narrow_misses: list[Close] = []
    for row in rows:
        deciding_results = [result for result in row.results if result.reason or row.name == choice]
        close_calls = [Close(row.name, result) for result in deciding_results if _is_near_bound(result)]
        if row.name == choice:
            return (*close_calls, *narrow_misses)
        if len(close_calls) == len(deciding_results):
            narrow_misses += close_calls
    return tuple(narrow_misses)


def _is_near_bound(result: Result) -> bool:
    """Return whether a time, amount or share is near its bound. A number of offices is exact, and never near."""
    if result.reason not in {"", "misses"}:
        return False
    need = NEEDS.get(result.need)
    if isinstance(need, PowerNeed) and need.unit == "count":
        return False
    if not result.value or not result.bound:
        return False
    return 1 / CLOSE_CALL_FACTOR <= result.value / result.bound <= CLOSE_CALL_FACTOR


def _format_setting(value: str | Iterable[str]) -> str:
    return value if isinstance(value, str) else f"[{', '.join(value)}]"
