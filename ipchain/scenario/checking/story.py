"""An index of a scenario's steps and expectations, for the conditions in `left_out`."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping

from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.scenario.checking.step_dates import estimate_step_dates
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import AtEnd, Outcome
from ipchain.scenario.sections.steps import Jump, Register, Step


class StepIndex:
    """An index of a scenario's steps in file order: all of them before a run, and the decided ones after it.

    `reasons` maps each decided step to its reason code, which is empty if it was accepted. Before a run it is None.
    `days_late` says how many days after its deadline a step came, if it had one.
    """

    def __init__(self, scenario: Scenario, reasons: Mapping[str, str] | None, days_late: Mapping[str, int]) -> None:
        self.scenario = scenario
        self._reasons = reasons
        self._days_late = days_late
        self.checks = [expectation.check for expectation in scenario.expect]

        self.steps = [step for step in scenario.steps if reasons is None or step.id in reasons]
        self.index_by_step = {step.id: index for index, step in enumerate(self.steps)}
        self.steps_by_right: dict[str, list[Step]] = {}
        for step in self.steps:
            self.steps_by_right.setdefault(step.right, []).append(step)
        self.filings = {step.id: step.act for step in self.steps if isinstance(step.act, Register)}

        imported_rights = (right for holdings in scenario.holdings for right in holdings.rights if holdings.named)
        self.kind_by_right: dict[str, Kind] = {imported.right: Kind(imported.kind) for imported in imported_rights}
        self.kind_by_right |= {filing.right: filing.kind for filing in self.filings.values()}

        start = scenario.calendar
        self.date_by_step = estimate_step_dates(scenario.steps, start, scenario.clock)
        self.day_by_step = {step.id: (self.date_by_step.get(step.id, start) - start).days for step in self.steps}
        """About how many days of the legal calendar have passed before each step."""

        jump_end_days = []
        for step in self.steps:
            if isinstance(step.act, Jump) and step.id in self.date_by_step:
                jump_end = add_term(self.date_by_step[step.id], step.act.by)
                jump_end_days.append((jump_end - start).days)
        if scenario.clock.is_dated:
            jump_end_days.append((scenario.clock.to_datetime(scenario.duration_us).date() - start).days)
        self._last_day = max((0, *self.day_by_step.values(), *jump_end_days))

    def find_checked_rights(self) -> set[str]:
        """Find the rights that expectations name, and those with the same words or linked to them by a claim."""
        right_by_step = {step.id: step.right for step in self.scenario.steps}
        rights: set[str] = set()
        for check in self.checks:
            right = getattr(check, "right", None) or right_by_step.get(getattr(check, "step", ""), "")
            if right:
                rights.add(right.partition("/")[0])

        filings = self.filings.values()
        words = {normalise_mark(filing.words) for filing in filings if filing.right in rights and filing.words}
        for filing in filings:
            family = {str(member) for member in (filing.right, filing.priority_of, filing.transforms) if member}
            if family & rights or normalise_mark(filing.words) in words:
                rights |= family
        return rights

    def list_status_checks(self, right: str) -> list[AtEnd]:
        """List the expectations on a right's final status or last day."""
        checks = (check for check in self.checks if isinstance(check, AtEnd) and check.right == right)
        return [check for check in checks if check.status or check.last_day]

    def select_steps(self, *verbs: str, kinds: Collection[Kind] = ()) -> list[Step]:
        """List the steps with these verbs, and if `kinds` are given, only those on rights of these kinds."""
        steps = (step for step in self.steps if step.verb in verbs)
        return [step for step in steps if not kinds or self.kind_by_right.get(step.right) in kinds]

    def find_refused(
        self, steps: Iterable[Step], reasons: Collection[str], max_days_late: int | None = None
    ) -> Iterator[Step]:
        """Yield the steps that were refused for one of these reasons, or before a run, those expected to be.

        With `max_days_late`, yield only those that missed a deadline by at most that many days.
        """
        reason_by_step: Mapping[str, str | None] | None = self._reasons
        if reason_by_step is None:
            reason_by_step = {check.step: check.because for check in self.checks if isinstance(check, Outcome)}

        for step in steps:
            reason = reason_by_step.get(step.id)
            if reason not in reasons:
                continue
            if max_days_late is None:
                yield step
                continue
            # `life-cycle` is also the reason when the right's state, and no deadline, forbids the act.
            is_refused_for_state = (
                reason == "life-cycle" and self._reasons is not None and step.id not in self._days_late
            )
            if self._days_late.get(step.id, 0) <= max_days_late and not is_refused_for_state:
                yield step

    def find_later(self, earlier_steps: Iterable[Step], matches: Callable[[Step], bool]) -> Iterator[Step]:
        """Yield the matching steps that follow one of `earlier_steps` on the same right."""
        earlier_ids = {step.id for step in earlier_steps}
        seen_rights: set[str] = set()
        for step in self.steps:
            if step.right in seen_rights and matches(step):
                yield step
            if step.id in earlier_ids:
                seen_rights.add(step.right)

    def count_days_after(self, step: Step) -> int:
        """Estimate how many days pass from this step to the end of the scenario."""
        return self._last_day - self.day_by_step[step.id]

    def may_have_reason(self, step: Step, reasons: Collection[str]) -> bool:
        """Return whether the step got one of these reason codes. Before a run, any is possible."""
        return self._reasons is None or self._reasons[step.id] in reasons
