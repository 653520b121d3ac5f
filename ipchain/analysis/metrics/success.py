"""The metric `success_share`: how often motions end as an office prefers, whether or not its vote decides them.

Unlike `losing_share`, it also counts an office that is absent, has no vote, or whose ballot is refused. So it can
compare constitutions. A motion that lapses counts as not adopted.

Source: Rae 1969, "Decision-rules and individual values in constitutional choice". With independent preferences and
a support of 1/2, the expected value is Rae's index.
"""

from collections import Counter
from collections.abc import Mapping
from functools import partial
from typing import Final

from ipchain.analysis.metrics.metric import Folds, Reading, RuleFactory, SampleFilter, StatisticRule
from ipchain.analysis.metrics.motions import Motion, MotionTracker, OfficeShare, read_office_shares
from ipchain.foundation.names import OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Vote
from ipchain.scenario.sections.voters import LOAD_MOTION_PREFIX
from ipchain.scenario.voter_draws import VoterDraws

_SIDES: Final = frozenset({"yes", "no"})


class Preferences:
    """Finds the result that each office prefers on a motion of a finished run."""

    def __init__(self, scenario: Scenario | None) -> None:
        self._draws: VoterDraws | None = None
        self._choices_by_step: dict[str, dict[OfficeId, str]] = {}
        self._cache: dict[str, dict[OfficeId, str]] = {}
        if not isinstance(scenario, Scenario):  # callers may pass less than a scenario
            return

        if scenario.voting:
            self._draws = VoterDraws(scenario.voting, scenario.seed)
        for step in scenario.steps:
            if isinstance(step.act, Vote):
                self._choices_by_step[step.id] = dict(step.act.ballots)

    def find(self, motion: Motion) -> dict[OfficeId, str]:
        """Find each office's drawn preference, or else the yes or no that it submitted. Others have none.

        Of several ballots of one office, the accepted one counts, or else the first.
        """
        preferences: dict[OfficeId, str] = {}
        for request in motion.ballot_requests:
            choice = request.choice or self._choices_by_step.get(request.request, {}).get(request.office, "")
            if choice in _SIDES:
                preferences.setdefault(request.office, choice)
        preferences.update((office, choice) for office, choice in motion.choice_by_office.items() if choice in _SIDES)
        return preferences | self._draw(motion.name)

    def _draw(self, motion_name: str) -> dict[OfficeId, str]:
        if self._draws is None or not motion_name.startswith(LOAD_MOTION_PREFIX):
            return {}
        if motion_name not in self._cache:
            self._cache[motion_name] = self._draws.draw_preferences(motion_name)
        return self._cache[motion_name]


def measure_success_share(
    motions: MotionTracker, preferences: Preferences, stat: str, sample_filter: SampleFilter
) -> Reading:
    """Measure, for each office, the share of the closed motions that ended as it preferred."""
    selected = [motion for motion in motions if sample_filter.covers(motion.due_at)]
    offices: set[OfficeId] = set()
    totals: Counter[OfficeId] = Counter()
    successes: Counter[OfficeId] = Counter()
    for motion in selected:
        preference_by_office = preferences.find(motion)
        offices.update(motion.votes_by_office, preference_by_office)
        if motion.outcome:
            result = "yes" if motion.outcome == "adopted" else "no"
            totals.update(preference_by_office.keys())
            successes.update(office for office, preference in preference_by_office.items() if preference == result)

    shares = {office: OfficeShare(successes[office], totals[office]) for office in offices}
    return read_office_shares(stat, shares, sum(not motion.outcome for motion in selected), sample_filter.office)


def _bind_success_share(folds: Folds) -> StatisticRule:
    return partial(measure_success_share, folds.get_or_create(MotionTracker), Preferences(folds.scenario))


RULES: Final[Mapping[str, RuleFactory]] = {"success_share": _bind_success_share}
