"""Find the moments at which the steps of a scenario with dates can run, and at which its periods can end.

A period begins when an entry reaches the ledger. An outage or an earlier vote can postpone that, so one period has
several possible deadlines, and each needs a window. So does the end of an office's `recordal_time`. Moments are
microseconds since the first midnight. They leave out the time that the steps themselves take, which is at most
`slack_us`.

Not here: the windows around these moments (`ipchain.scenario.windows`).
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import Final, NamedTuple

from ipchain.foundation.names import Micros
from ipchain.governance.constitution import DecisionKind
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import KIND_OF, AmendRule, ChangeRules, ExpelOffice, SuspendOffice, Upgrade
from ipchain.governance.periods import LedgerCalendar
from ipchain.governance.settings import parse_settings_change
from ipchain.rights.office_law.clauses import NAMED_CHANGES
from ipchain.rights.office_law.law import parse_law_version
from ipchain.scenario.checking.step_dates import find_earliest_step_times
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import find_link_to_office, list_remote_offices
from ipchain.scenario.recordal_times import add_recordal_time, is_requested_before_first_entry
from ipchain.scenario.sections.link_motions import parse_link_change, parse_link_draft
from ipchain.scenario.sections.steps import Extend, Move, NewStore, Propose, Step, UpgradeOffice, Vote, Withdraw

MAX_DEADLINES: Final = 1_000
"""A step has at most this many possible moments. Their number can double with each vote in a chain."""


class Outage(NamedTuple):
    """A time during which an entry may have to wait. An outage of relayers delays only what crosses a link."""

    from_us: Micros
    until_us: Micros
    is_of_relayers: bool = False


def add_postponements(moments: Iterable[Micros], outages: Iterable[Outage], slack_us: Micros) -> set[Micros]:
    """Return the moments at which an entry that is due at one of these moments can reach the ledger."""
    possible_moments = set(moments)
    for outage in sorted(outages):  # an entry may wait for one outage after another
        if any(outage.from_us - slack_us <= moment < outage.until_us for moment in possible_moments):
            possible_moments.add(outage.until_us)
    return possible_moments


def list_deadlines(starts: Iterable[Micros], lengths_us: Sequence[Micros]) -> set[Micros]:
    """Return the moments at which a period can end, given when it can begin and how long it can be."""
    return {start_us + length_us for start_us in starts for length_us in lengths_us}


class StepMoments:
    """The possible moments of each step. `outages` are those of the faults."""

    def __init__(self, scenario: Scenario, outages: Sequence[Outage], slack_us: Micros) -> None:
        self._scenario = scenario
        self._fault_outages = [outage for outage in outages if not outage.is_of_relayers]
        self._relayer_outages = [outage for outage in outages if outage.is_of_relayers]
        self._slack_us = slack_us
        self._calendar = LedgerCalendar.starting_on(scenario.calendar)
        # The windows of a stored run are laid out again when it is opened, so its own edition counts.
        laws = (scenario.law, *filter(None, (parse_law_version(step.proposed_version) for step in scenario.steps)))
        self.can_have_named_changes = any(map(NAMED_CHANGES.is_in_version, laws))
        """True if a period can end at midnight, whatever the clock showed when it began."""
        self._can_have_older_law = not all(map(NAMED_CHANGES.is_in_version, laws))
        self._steps = {step.id: step for step in scenario.steps}
        self._earliest_us = find_earliest_step_times(scenario.steps)
        self._proposals = {step.id: step.act for step in scenario.steps if isinstance(step.act, Propose)}
        self._votes = {step.id: step.act for step in scenario.steps if isinstance(step.act, Vote)}
        self._repairs = [step for step in scenario.steps if isinstance(step.act, UpgradeOffice | NewStore)]
        self._moments: dict[str, set[Micros]] = {}
        self.ends_of_processing: set[Micros] = set()
        """The moments at which an office with a `recordal_time` can submit a request that it has processed."""
        self.is_too_large = False
        """True if a step has more than `MAX_DEADLINES` moments. The results are then incomplete."""

        # The sort is stable, so a step comes after the one that it waits for.
        for step_id in sorted(self._earliest_us, key=self._earliest_us.__getitem__):
            step = self._steps[step_id]
            due_moments = self._find_due_moments(step)
            if step.wait:
                due_moments = self._add_processing(step, due_moments)
                self.ends_of_processing |= due_moments
            moments = add_postponements(due_moments, self._iter_outages(), slack_us)
            if len(moments) > MAX_DEADLINES:
                self.is_too_large = True
                break
            self._moments[step_id] = moments

    def get_moments(self, step_id: str) -> set[Micros]:
        """Return the moments at which the step can reach the ledger. Empty if it is never due."""
        if step_id in self._moments:
            return self._moments[step_id]
        return {self._earliest_us[step_id]} if step_id in self._earliest_us else set()

    def list_voting_deadlines(self) -> set[Micros]:
        """Return the moments at which any vote can close, and at which a decision or a notice can fall due."""
        return self._list_due_moments().union(*map(self._list_deadlines_of, self._proposals))

    def list_lock_deadlines(self) -> set[Micros]:
        """Return the moments at which the hash lock of any move can lapse, at the receiver or at the sender."""
        return set().union(*map(self._list_lock_deadlines_of, self._steps.values()))

    def list_resumptions(self) -> set[Micros]:
        """Return the dates on which steps of earlier dates can go on, because a vote or a repair ends their wait."""
        if not self._proposals:
            return set()
        step_ids = (*self._votes, *(step.id for step in self._repairs))
        return {self._earliest_us[step_id] for step_id in step_ids if step_id in self._earliest_us}

    def _find_due_moments(self, step: Step) -> set[Micros]:
        previous = self._steps.get(step.after or "")
        if step.at_us is not None or previous is None:
            return {self._earliest_us[step.id]}

        moments = self.get_moments(previous.id)
        if step.reaches in {"submitted", "accepted", "sent"}:
            return moments
        first_us = min(moments)
        late_ends = self._list_late_ends(previous) | self._list_lock_deadlines_of(previous)
        if step.reaches == "known" or self._crosses_link(previous):
            outages = (*self._iter_outages(), *self._relayer_outages)
            late_ends = add_postponements(moments | late_ends | self._list_link_repairs(), outages, self._slack_us)
        return moments | {end_us for end_us in late_ends if end_us > first_us}

    def _add_processing(self, step: Step, due_moments: set[Micros]) -> set[Micros]:
        """Return the moments at which the step's office can have processed it."""
        if is_requested_before_first_entry(step, self._scenario):
            processed_us = add_recordal_time(self._earliest_us[step.repeats], step, self._scenario)
            return {max(moment, processed_us) for moment in due_moments}

        moments = {add_recordal_time(moment, step, self._scenario) for moment in due_moments}
        if step.at_us is None:  # the step before may end after midnight, and a month from then can be days later
            late_receipts = (moment + self._slack_us for moment in due_moments)
            moments |= {add_recordal_time(moment, step, self._scenario) - self._slack_us for moment in late_receipts}
        return moments

    def _list_late_ends(self, step: Step) -> set[Micros]:
        """Return the moments at which a step that waits for other offices can end."""
        if isinstance(step.act, Vote) and step.act.proposal in self._proposals:
            vote_ids = (vote_id for vote_id, vote in self._votes.items() if vote.proposal == step.act.proposal)
            deadlines = self._list_deadlines_of(step.act.proposal)
            last_deadline_us = max(deadlines, default=0)
            deciding_moments = {moment for vote_id in vote_ids for moment in self.get_moments(vote_id)}
            deciding_moments |= self._list_departures()
            return deadlines.union(moment for moment in deciding_moments if moment < last_deadline_us)

        if isinstance(step.act, Extend):  # a suspended office answers when it is readmitted, or its silence counts
            has_suspension = any(isinstance(act.content, SuspendOffice) for act in self._proposals.values())
            if has_suspension or self._scenario.faults:
                return set(self._earliest_us.values())
        return set()

    def _list_deadlines_of(self, motion: str) -> set[Micros]:
        proposal = self._proposals[motion]
        if proposal.voting_period_us:
            return self._list_period_ends(motion, {proposal.voting_period_us})
        kind = KIND_OF[type(proposal.content)]
        periods_us = self._list_rule_values(kind, "period_us", motion)
        periods_us |= self._list_rule_values(kind, "min_period_us", motion) - {0}
        return self._list_period_ends(motion, periods_us)

    def _list_due_moments(self) -> set[Micros]:
        """Return the moments at which a date of entry into force begins, or a notice period can end."""
        days = filter(None, (proposal.in_force_from for proposal in self._proposals.values()))
        moments = set(map(self._calendar.find_start_of, days)) - {0}
        for step in self._steps.values():
            if isinstance(step.act, Withdraw):
                moments |= self._list_period_ends(step.id, self._list_rule_values(None, "notice_us"))
        return moments

    def _list_departures(self) -> set[Micros]:
        """Return the moments at which a member can leave, which can decide an open motion."""
        if not self.can_have_named_changes:
            return set()
        moments = self._list_due_moments()
        for vote_id, vote in self._votes.items():
            proposal = self._proposals.get(vote.proposal)
            if proposal is not None and isinstance(proposal.content, ExpelOffice):
                moments |= self.get_moments(vote_id) | self._list_deadlines_of(vote.proposal)
        return moments

    def _list_period_ends(self, step_id: str, periods_us: set[Micros]) -> set[Micros]:
        """Return the moments at which one of these periods can end if it begins with the step."""
        starts = self.get_moments(step_id)
        ends = list_deadlines(starts, tuple(periods_us)) if self._can_have_older_law else set()
        if not self.can_have_named_changes:
            return ends

        for start_us, period_us in product(starts, periods_us):
            end_us = self._calendar.find_period_end(start_us, period_us)
            ends.add(end_us)
            late_end_us = self._calendar.find_period_end(start_us + self._slack_us, period_us)
            if late_end_us > end_us + self._slack_us:  # the step may reach the ledger after midnight
                ends.add(late_end_us)
        return ends

    def _list_rule_values(self, kind: DecisionKind | None, attribute: str, motion: str = "") -> set[Micros]:
        """List the values that a period can have in the rule for this kind, or else in the general rule.

        The amendment that `motion` proposes is left out.
        """
        governances = [ledger.governance for ledger in self._scenario.ledgers] or [self._scenario.governance]
        constitutions = (governance.constitution for governance in governances)
        rules: list[Rule | ChangeRules | AmendRule] = [
            constitution.rule_for(kind) if kind else constitution.default for constitution in constitutions
        ]
        for step_id, proposal in self._proposals.items():
            content = proposal.content
            if step_id != motion and isinstance(content, ChangeRules | AmendRule) and content.decision in {"", kind}:
                rules.append(content)
        values = (
            rule.named_values.get(attribute) if isinstance(rule, AmendRule) else getattr(rule, attribute, None)
            for rule in rules
        )
        return {value for value in values if value is not None}

    def _list_lock_deadlines_of(self, step: Step) -> set[Micros]:
        if not isinstance(step.act, Move):
            return set()
        link = find_link_to_office(self._scenario, step.ledger, step.act.to_office)
        if link is None or link.proof != "hash-lock":
            return set()
        return list_deadlines(self.get_moments(step.id), (link.expires_us, 2 * link.expires_us))

    def _crosses_link(self, step: Step) -> bool:
        return bool(self._scenario.links and list_remote_offices(step, self._scenario))

    def _list_link_repairs(self) -> set[Micros]:
        """Return the moments at which a vote can reopen a link, change its signers, or release a packet."""
        motions = {
            motion
            for motion, act in self._proposals.items()
            if any(parse_link_draft(act.content)) or parse_link_change(act.content)
        }
        vote_ids = (vote_id for vote_id, vote in self._votes.items() if vote.proposal in motions)
        return set().union(*(self._list_late_ends(self._steps[vote_id]) for vote_id in vote_ids))

    def _iter_outages(self) -> Iterator[Outage]:
        """Yield the outages of the faults, and those that only a step ends: of an outdated office, or a lost store."""
        yield from self._fault_outages
        for step in self._repairs:
            causes = self._list_schema_motions() if isinstance(step.act, UpgradeOffice) else self._list_fault_starts()
            if causes:
                yield from (Outage(min(causes), until_us) for until_us in self.get_moments(step.id))

    def _list_schema_motions(self) -> list[Micros]:
        """List the earliest times of the motions so far that can leave an office outdated."""
        return [
            self._earliest_us[step_id]
            for step_id, act in self._proposals.items()
            if step_id in self._moments
            and isinstance(act.content, Upgrade)
            and parse_settings_change(act.content.version)
        ]

    def _list_fault_starts(self) -> list[Micros]:
        return [fault.from_us or 0 for fault in self._scenario.faults]
