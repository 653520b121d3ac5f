"""`member`, `not_member`, `members` and `suspended`: checks the membership in the honest offices' copies of the ledger.

A copy's membership follows from the decisions and refoundings that its office has enacted. Unless the check names
offices, the members according to the longest honest copy are asked, so an expelled office need not be running.

Under `at_end` the condition must be true when the run ends. Under `eventually` it must become true and stay so until
the deadline, or without one until the run ends. It is not tested if it was true from the start, or before the fault or
step of `after` began. An office that is down at the end leaves the check not tested, unless another one fails it.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final, NamedTuple

from ipchain.analysis.checkers.guarantees import build_window
from ipchain.analysis.checkers.timeline import Timeline
from ipchain.analysis.checkers.verdict import (
    CheckResult,
    Finding,
    Verdict,
    build_untested_result,
    build_verdict,
    observation_sentence,
)
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, DecisionEnacted, Event, LedgerShown, OfficeStarted, Refounded
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.membership import Membership
from ipchain.sentences.sentence import Sentence


class _State(NamedTuple):
    """The membership in one copy from `since_us` on, as the block at `height` left it."""

    since_us: Micros
    height: Height
    members: frozenset[OfficeId]
    suspended: frozenset[OfficeId]


class _Restart(NamedTuple):
    """An office starts with the blocks up to `height`. It had reported those up to `reported_height`."""

    height: Height
    reported_height: Height


class MembershipHistory:
    """Follows the membership in the copy of each honest office."""

    __slots__ = ("_changes", "_decisions", "_initial_state", "_offices", "_reported_heights", "honest_offices")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, DecisionEnacted, OfficeStarted, Refounded)

    def __init__(self, scenario: Scenario) -> None:
        self._offices = frozenset(office.code for office in scenario.offices)
        self.honest_offices = self._offices - find_byzantine_offices(scenario)
        self._initial_state = _State(0, 0, frozenset(scenario.governance.constitution.members), frozenset())
        self._changes: defaultdict[OfficeId, list[tuple[Micros, DecisionEnacted | Refounded | _Restart]]]
        self._changes = defaultdict(list)
        self._decisions: dict[str, DecisionEnacted] = {}
        self._reported_heights: dict[OfficeId, Height] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record a block, a decision, a refounding or a start."""
        if type(event) is BlockCommitted:
            self._reported_heights[event.office] = event.height
        elif type(event) is OfficeStarted:
            restart = _Restart(event.height, self._reported_heights.get(event.office, 0))
            self._changes[event.office].append((now, restart))
            self._reported_heights[event.office] = event.height
        elif type(event) is Refounded:
            self._changes[event.office].append((now, event))
        elif type(event) is DecisionEnacted and event.office in self.honest_offices and not event.obstacle:
            self._changes[event.office].append((now, event))
            self._decisions.setdefault(event.motion, event)

    def list_states(self, office: OfficeId) -> list[_State]:
        """List the successive states of this office's copy."""
        states = [self._initial_state]
        for now, change in self._changes[office]:
            if isinstance(change, DecisionEnacted):
                state = self._enact(states[-1], change)
            elif isinstance(change, Refounded):
                members = frozenset(change.members)
                suspended = _find_state_at_height(states, change.last_block).suspended & members
                state = _State(now, change.last_block, members, suspended)  # the office restarts at this height
            else:
                state = self._find_state_after_restart(states, change)
            states.append(state._replace(since_us=now))
        return states

    def _find_state_after_restart(self, states: list[_State], restart: _Restart) -> _State:
        """Account for blocks that the disk has lost, and for those that the office wrote but never reported."""
        state = _find_state_at_height(states, restart.height)
        for decision in self._decisions.values():
            if restart.reported_height < decision.height - 1 <= restart.height:
                state = self._enact(state, decision)
        return state

    def _enact(self, state: _State, decision: DecisionEnacted) -> _State:
        # An office that takes no part is admitted on record only.
        subject = self._offices & {OfficeId(decision.concerns)}
        _, _, members, suspended = state
        if decision.kind == "admit-office":
            members |= subject
        elif decision.kind == "expel-office":
            members -= subject
        elif decision.kind == "suspend-office":
            suspended |= subject
        elif decision.kind == "readmit-office":
            suspended -= subject
        return state._replace(height=decision.height - 1, members=members, suspended=suspended & members)


class MembershipChecker:
    """Compares the membership in the offices' copies with the expectation."""

    __slots__ = ("_check", "_clock", "_expectation", "_history", "_ledgers", "_timeline", "id")
    watches: Final[tuple[type[Event], ...]] = (*Timeline.watches, *MembershipHistory.watches, LedgerShown)

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Membership)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._clock = scenario.clock
        self._history = MembershipHistory(scenario)
        self._timeline = Timeline()
        self._ledgers: dict[OfficeId, LedgerShown] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Record the course of the run, and each copy at its end."""
        if type(event) is LedgerShown:
            self._ledgers[event.office] = event
        elif type(event) in MembershipHistory.watches:
            self._history.observe(now, event)
        else:
            self._timeline.observe(now, event)

    def evaluate(self, end: Micros) -> Verdict:
        """Compare the membership in each copy with the expected one."""
        return build_verdict(self._expectation, self._evaluate(end))

    def _evaluate(self, end: Micros) -> CheckResult:
        window = build_window(self._expectation)
        if not self._timeline.is_run_completed or not self._ledgers:
            reason = self._timeline.end_reason or "interrupted"
            return build_untested_result(observation_sentence("run.cut-short", why=reason, end=end))
        if missing_window := self._timeline.explain_missing_window(window):
            return build_untested_result(missing_window)
        offices = self._list_asked_offices()
        if not offices:
            return build_untested_result(observation_sentence("membership.no-honest-office"))

        start = self._timeline.find_anchor_time(window) or 0
        within = self._expectation.within_us
        deadline = end if within is None else start + within
        stopped = tuple(office for office in offices if office not in self._ledgers or not self._ledgers[office].up)
        true_since = {office: self._find_true_since(office, deadline) for office in offices if office not in stopped}

        if failing_offices := tuple(office for office, since_us in true_since.items() if since_us is None):
            if end < deadline:
                return build_untested_result(observation_sentence("too-early", end=end))
            observed = self._describe_copies(failing_offices, deadline)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, len(true_since), deadline, failing_offices)
        if stopped:
            return build_untested_result(observation_sentence("observed:at_end.stopped", offices=stopped))

        if self._expectation.kind == "at_end":
            observed = observation_sentence("observed:at_end.right", checks=len(offices))
            return CheckResult(Finding.HOLDS, observed, len(offices))
        return self._judge_change(max(filter(None, true_since.values()), default=0), start, len(offices))

    def _judge_change(self, true_since_us: Micros, start: Micros, office_count: int) -> CheckResult:
        """Judge an `eventually` that is true in time. It holds only if its window saw the membership change."""
        if not true_since_us:
            return build_untested_result(observation_sentence("membership.unchanged"))
        after = build_window(self._expectation).after
        if after is not None and true_since_us < (self._timeline.get_start_time(after) or 0):
            return build_untested_result(observation_sentence("before-window", at=true_since_us, since=start))

        within = self._expectation.within_us
        allowed = "" if within is None else observation_sentence("allowed", within=within)
        took = self._clock.measure(start, max(start, true_since_us))
        observed = observation_sentence("membership.reached", checks=office_count, took=took, allowed=allowed)
        return CheckResult(Finding.HOLDS, observed, office_count)

    def _list_asked_offices(self) -> list[OfficeId]:
        """List the offices whose copies count, sorted by code."""
        if self._check.at_offices is not None:
            return sorted(self._history.honest_offices.intersection(self._check.at_offices))

        copies = [ledger for office, ledger in sorted(self._ledgers.items()) if office in self._history.honest_offices]
        if not copies:
            return []
        # The ledger that a refounding left behind may be the longer one, so a running office goes first.
        longest = max(copies, key=lambda ledger: (ledger.up, ledger.height))
        return sorted(self._history.honest_offices & self._history.list_states(longest.office)[-1].members)

    def _find_true_since(self, office: OfficeId, moment: Micros) -> Micros | None:
        """Find since when the condition has been true in this office's copy. None if it is false at that moment."""
        since_us = None
        for state in self._history.list_states(office):
            if state.since_us > moment:
                break
            if any(self._list_differences(state)):
                since_us = None
            elif since_us is None:
                since_us = state.since_us
        return since_us

    def _list_differences(self, state: _State) -> Iterator[Sentence]:
        """Yield the facts of a copy that contradict the expectation."""
        check = self._check
        lacks_member = check.member is not None and check.member not in state.members
        has_other_members = check.members is not None and state.members != set(check.members)
        if lacks_member or has_other_members or check.not_member in state.members:
            yield observation_sentence("membership.members", offices=tuple(sorted(state.members)))

        if check.suspended is None or state.suspended == set(check.suspended):
            return
        if state.suspended:
            yield observation_sentence("membership.suspended", offices=tuple(sorted(state.suspended)))
        else:
            yield observation_sentence("membership.none-suspended")

    def _describe_copies(self, offices: tuple[OfficeId, ...], moment: Micros) -> Sentence:
        """Say what these offices' copies show at this moment, once for all that agree."""
        offices_by_facts: dict[tuple[Sentence, ...], list[OfficeId]] = {}
        for office in offices:
            state = next(state for state in reversed(self._history.list_states(office)) if state.since_us <= moment)
            offices_by_facts.setdefault(tuple(self._list_differences(state)), []).append(office)
        sentences = tuple(
            observation_sentence("membership.shown", offices=tuple(group), facts=facts, at=moment)
            for facts, group in offices_by_facts.items()
        )
        return observation_sentence("observed:at_end.offices", offices=sentences)


def _find_state_at_height(states: list[_State], height: Height) -> _State:
    """Find the latest state that needs no block above this height."""
    return next(state for state in reversed(states) if state.height <= height)
