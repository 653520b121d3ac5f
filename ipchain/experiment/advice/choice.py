"""Choose a design for the register and a voting rule, and find the changes of needs that would alter each choice.

The first candidate that meets all needs wins. A later one wins only if it costs the smallest office less than half as
much for filings. None wins against a single central database that meets the needs.
"""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cached_property, partial
from itertools import islice
from typing import Final

from msgspec.structs import asdict, replace

from ipchain.experiment.advice import replays
from ipchain.experiment.advice.advice import FORMAT, Advice, Change, Close, Question, Result, Row, Value
from ipchain.experiment.advice.decisions import VotingRuleEvaluator
from ipchain.experiment.advice.judge import CandidateJudge, NeedOutcome, Remedies, build_busy_trial, evaluate_all
from ipchain.governance.power import count_fewest_to_decide
from ipchain.scenario.needs.model import CandidateDesign, Needs, NeedValue, Trial
from ipchain.scenario.needs.rules import build_governance_keys
from ipchain.scenario.needs.table import (
    MIN_ADOPTED_SHARE,
    NEEDS,
    BudgetNeed,
    Need,
    PowerNeed,
    SimulatedNeed,
    VotingNeed,
    WitnessNeed,
)
from ipchain.scenario.needs.timers import build_timer_keys

CLOSE_CALL_FACTOR: Final = Fraction(5, 4)
"""A metric within this factor of its bound is a close call."""

_TRIALS_WITH_MORE_SEEDS: Final = 2
_NEXT_SEED_COUNT: Final = {1: 3, 3: 10}
"""The winner's slowest trials get ten seeds in two steps, since the first step often shows that it needs tuning."""

Choose = Callable[[Needs], str]
"""Returns the name of the choice under these needs; empty if nothing fits."""
Fits = Callable[[Needs, str], bool]
"""Returns whether the candidate with this name meets these needs."""


class Adviser:
    """Builds the advice from a judge's verdicts. `build_advice` raises `RunsMissing` as long as runs are missing."""

    def __init__(self, judge: CandidateJudge) -> None:
        self._judge = judge
        self._needs = judge.stated_needs.with_need(
            "adopted", judge.stated_needs.requirements.get("adopted", MIN_ADOPTED_SHARE)
        )
        self._rules = VotingRuleEvaluator(judge.stated_needs)
        self._replays: dict[str, str] = {}

    def build_advice(self, runs: int) -> Advice:
        """Build the complete advice. `runs` is the number of runs on which it rests."""
        needs = self._needs
        chosen = self._chosen
        choice = chosen.name if chosen else ""

        register_needs = [name for name in NEEDS if not isinstance(NEEDS[name], PowerNeed | VotingNeed)]
        changes = evaluate_all(partial(self.find_register_changes, chosen), register_needs)
        conflict = _find_conflict(needs, register_needs, self._choose_name) if chosen is None else ()
        rows = tuple(map(self._build_candidate_row, needs.candidates))
        close_calls = (*_find_close_calls(rows, choice), *self._find_close_prices(rows))
        register = Question(choice=choice, rows=rows, conflict=conflict, changes=sum(changes, ()), close=close_calls)

        decisions = self.voting_rule_advice()
        if chosen and decisions.choice:
            remedies = self._judge.find_remedies(needs, chosen)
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
            needs={name: _to_json_value(value) for name, value in needs.requirements.items()},
            register=register,
            decisions=decisions,
            seed=needs.seed,
            runs=runs,
            replays=self._replays,
            voters={key: float(value) for key, value in asdict(needs.voters).items()},
            central=needs.central_office or "",
            validators=needs.list_validators() if needs.validator_count else (),
            bandwidth_bps=needs.bandwidth_bps,
        )

    # ---- the register ----------------------------------------------------------------------------

    @cached_property
    def _chosen(self) -> CandidateDesign | None:
        """The winner, once every candidate has run every trial, and the winner's slowest trials have run all seeds."""
        needs = self._needs
        judge = self._judge
        while True:
            evaluate_all(self._judge_candidate, needs.candidates)
            chosen = self._choose_candidate(needs)
            if chosen is None:
                return None

            seed_counts = {}
            for trial in self._find_slowest_trials(chosen):
                current_count = judge.seed_counts.get(trial, 1)
                if current_count in _NEXT_SEED_COUNT:
                    seed_counts[trial] = _NEXT_SEED_COUNT[current_count]
            if not seed_counts:
                return chosen
            judge.seed_counts.update(seed_counts)

    def _find_slowest_trials(self, candidate: CandidateDesign) -> set[Trial]:
        """Find the trials whose time to finality comes closest to its bound."""
        needs = self._needs
        remedies = self._judge.find_remedies(needs, candidate)
        outcomes: list[NeedOutcome] = []
        for name in needs.requirements:
            need = NEEDS[name]
            if isinstance(need, SimulatedNeed):
                need_outcomes = self._judge.iter_trial_outcomes(needs, candidate, remedies, need)
                outcomes += (outcome for outcome in need_outcomes if outcome.trial)

        outcomes.sort(key=lambda outcome: -Fraction(outcome.value or 0, outcome.bound or 10**9))
        slowest = outcomes[:_TRIALS_WITH_MORE_SEEDS]
        return {replace(outcome.trial, patience_us=0) for outcome in slowest if outcome.trial}

    def _choose_candidate(self, needs: Needs, known_to_fit: CandidateDesign | None = None) -> CandidateDesign | None:
        """Choose the candidate for these needs; None if none fits."""
        best = None
        for candidate in needs.candidates:
            if best is not None and not self._can_displace(candidate, best):
                continue
            if candidate == known_to_fit or self._judge.meets_needs(needs, candidate):
                best = candidate
        return best

    def _can_displace(self, candidate: CandidateDesign, best: CandidateDesign) -> bool:
        return not best.is_central and 2 * self._compute_price(candidate) < self._compute_price(best)

    def _choose_name(self, needs: Needs, known_to_fit: CandidateDesign | None = None) -> str:
        chosen = self._choose_candidate(needs, known_to_fit)
        return chosen.name if chosen else ""

    def _compute_price(self, candidate: CandidateDesign) -> int:
        """Compute the bytes that a year's filings cost the smallest office that does not lead, under default timers."""
        needs = self._needs
        payer = needs.smallest_member
        is_payer_leading = bool(build_busy_trial(needs, candidate, frozenset()).leader)
        if is_payer_leading:
            validators = needs.list_validators(needs.find_scope(candidate.full_scope, payer))
            payer = next((office for office in reversed(validators) if office != payer), payer)

        costs = self._judge.forecast_yearly_costs(needs, candidate, frozenset())[payer]
        return costs["storage"].filings + costs["traffic"].filings

    def _find_close_prices(self, rows: Sequence[Row]) -> Iterator[Close]:
        """Find the fitting candidates whose filings cost about half as much as under the first that fits."""
        fitting = [candidate for candidate, row in zip(self._needs.candidates, rows, strict=True) if row.fits]
        if not fitting or fitting[0].is_central:
            return
        first, *rivals = fitting
        for rival in rivals:
            result = Result(need="price", value=self._compute_price(rival), bound=self._compute_price(first) // 2)
            if _is_near_bound(result):
                yield Close(rival.name, result)

    def _judge_candidate(self, candidate: CandidateDesign) -> tuple[Remedies, dict[str, NeedOutcome]]:
        """Find a candidate's remedies, and its outcome with them for each stated need and both budgets."""
        needs = self._needs
        self._compute_price(candidate)  # only to request its runs
        remedies = self._judge.find_remedies(needs, candidate)
        reported_needs = [
            need
            for need in NEEDS.values()
            if isinstance(need, BudgetNeed) or (isinstance(need, SimulatedNeed) and need.name in needs.requirements)
        ]
        outcomes = evaluate_all(partial(self._judge.judge_need, needs, candidate, remedies), reported_needs)
        return remedies, {need.name: outcome for need, outcome in zip(reported_needs, outcomes, strict=True)}

    def _build_candidate_row(self, candidate: CandidateDesign) -> Row:
        """Build a candidate's row, and store a replay for each need that it misses."""
        needs = self._needs
        remedies, outcomes = self._judge_candidate(candidate)
        results = []
        for name, outcome in outcomes.items():
            path = replays.format_replay_path(candidate.name, name) if outcome.reason else ""
            if path and outcome.trial:
                self._replays[path] = replays.build_trial_replay(needs, candidate, name, outcome)
            elif path:
                self._replays[path] = replays.build_budget_replay(self._judge, candidate, remedies, name)
            results.append(
                Result(need=name, reason=outcome.reason, value=outcome.value, bound=outcome.bound, replay=path)
            )

        default_timers = build_timer_keys(candidate.model, frozenset())
        tuned_timers = build_timer_keys(candidate.model, remedies, len(needs.filings_per_year))
        yearly_costs = self._judge.forecast_yearly_costs(needs, candidate, remedies)
        return Row(
            name=candidate.name,
            fits=not any(result.reason for result in results),
            results=tuple(results),
            remedies=tuple(sorted(remedies)),
            settings={
                key: _format_setting(value) for key, value in tuned_timers.items() if value != default_timers[key]
            },
            year={str(office): costs for office, costs in yearly_costs.items()},
        )

    def find_register_changes(self, chosen: CandidateDesign | None, name: str) -> tuple[Change, ...]:
        """Find the values of the need `name` at which the choice changes; only the nearest if it is not stated."""
        needs = self._needs
        choice = chosen.name if chosen else ""
        candidates = {candidate.name: candidate for candidate in needs.candidates}

        def fits(varied_needs: Needs, candidate_name: str) -> bool:
            return self._judge.meets_needs(varied_needs, candidates[candidate_name])

        easier, harder = _list_alternative_values(needs, NEEDS[name])
        searches = (
            _find_changes(needs, name, easier, partial(self._choose_name, known_to_fit=chosen), choice),
            _find_changes(needs, name, harder, self._choose_name, choice, fits),
        )
        max_changes = None if name in needs.requirements else 1
        easier_changes, harder_changes = evaluate_all(lambda search: tuple(islice(search, max_changes)), searches)
        return easier_changes + harder_changes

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
        for need in reported_needs:
            easier, harder = _list_alternative_values(needs, need)
            changes += islice(_find_changes(needs, need.name, easier, rules.choose, choice), 1)
            changes += islice(_find_changes(needs, need.name, harder, rules.choose, choice, rules.meets_needs), 1)

        conflict = () if choice else _find_conflict(needs, [need.name for need in reported_needs], rules.choose)
        close_calls = _find_close_calls(rows, choice)
        return Question(choice=choice, rows=rows, conflict=conflict, changes=tuple(changes), close=close_calls)

    def _build_rule_row(self, name: str, reported_needs: Sequence[PowerNeed | VotingNeed]) -> Row:
        electorate = self._rules.get_electorate(name)
        keys = build_governance_keys(self._needs, name)
        results = tuple(self._build_rule_result(name, need) for need in reported_needs)
        return Row(
            name=name,
            fits=not any(result.reason for result in results),
            results=results,
            settings=keys.pop("weights", {}),
            rule={key: _format_setting(value) for key, value in keys.items()},
            fewest_to_decide=count_fewest_to_decide(electorate) if electorate.rule.quota_of == "cast" else 0,
        )

    def _build_rule_result(self, name: str, need: PowerNeed | VotingNeed) -> Result:
        """Build a voting rule's result for one need, and store a replay if the rule misses it."""
        needs = self._needs
        rules = self._rules
        required = needs.requirements.get(need.name)
        value = rules.get_metric(name, need.name)
        to_number = float if need.unit == "share" else int
        bound = to_number(required) if isinstance(required, int | Fraction) else None
        if value is None:
            return Result(need=need.name, reason="not-known" if bound else "", bound=bound)
        if not rules.violates_need(needs, name, need.name):
            return Result(need=need.name, value=to_number(value), bound=bound)

        path = replays.format_replay_path(name, need.name)
        if need.name == "adopted":
            ballots = rules.motion_statistics.find_failing_ballots(rules.get_electorate(name))
            self._replays[path] = replays.build_failing_motion_replay(needs, name, ballots, value)
        else:
            self._replays[path] = replays.build_constitution_replay(needs, name, need)
        return Result(need=need.name, reason="misses", value=to_number(value), bound=bound, replay=path)


def _list_alternative_values(needs: Needs, need: Need) -> tuple[list[NeedValue], list[NeedValue]]:
    """List the easier and the harder values of a need, each with the nearest first.

    Counts vary in steps of one, and amounts up to a factor of four. Any other need can only be dropped.
    """
    current = needs.requirements.get(need.name, 0)
    if isinstance(current, tuple) or need.unit in {"offices", "switch"} or isinstance(need, WitnessNeed):
        return ([0], []) if current else ([], [])

    lower: list[NeedValue]
    higher: list[NeedValue]
    if need.unit == "count":
        lower = [*range(int(current) - 1, -1, -1)]
        higher = [*range(int(current) + 1, len(needs.members) + 1)]
    else:
        factors = (Fraction(twentieths, 20) for twentieths in (*range(5, 20), *range(22, 81, 2)))
        scaled_values = (type(current)(current * factor) for factor in factors)
        valid_values = [value for value in scaled_values if value and (need.unit != "share" or value <= 1)]
        lower = [value for value in reversed(valid_values) if value < current]
        higher = [value for value in valid_values if value > current]

    def keep_consistent(values: list[NeedValue]) -> list[NeedValue]:
        return [value for value in values if not value or _is_consistent(needs.with_need(need.name, value))]

    if need.stricter_direction == "greater":
        return keep_consistent(lower), keep_consistent(higher)
    return keep_consistent(higher), keep_consistent(lower)


def _is_consistent(needs: Needs) -> bool:
    return not any(NEEDS[name].find_contradiction(needs) for name in needs.requirements)


def _find_changes(
    needs: Needs, name: str, values: Sequence[NeedValue], choose: Choose, choice: str, fits: Fits | None = None
) -> Iterator[Change]:
    """Yield each value of the need `name` at which the choice changes.

    Bisection works because a candidate that meets a need also meets an easier one. Pass `fits` if the values get
    harder: it saves trying the other candidates at values beyond the change.
    """

    def changes_choice(value: NeedValue) -> bool:
        varied_needs = needs.with_need(name, value)
        if fits is not None and not fits(varied_needs, choice):
            return True
        return choose(varied_needs) != choice

    # Once nothing fits, harder values change nothing.
    while choice or fits is None:
        first_change = bisect_left(values, 1, key=changes_choice)
        if first_change == len(values):
            return
        choice = choose(needs.with_need(name, values[first_change]))
        yield Change(name, _to_json_value(values[first_change]), choice)
        values = values[first_change + 1 :]


def _find_conflict(needs: Needs, names: Sequence[str], choose: Choose) -> tuple[str, ...]:
    """Find a minimal set of needs that no candidate meets: drop each need without which still nothing fits."""
    for name in reversed(names):
        if name not in needs.requirements:
            continue
        fewer_needs = needs.with_need(name, 0)
        if not choose(fewer_needs):
            needs = fewer_needs
    return tuple(name for name in names if name in needs.requirements)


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


def _to_json_value(value: NeedValue) -> Value:
    return float(value) if isinstance(value, Fraction) else value
