"""Recounts all motions and ballots from the ledger entries, and compares every office with the result.

`BallotRecount` reads the governance entries in ledger order and derives the events that every office must report:
motions opened, ballots accepted, recounts, results, decisions waiting and in force. It shares `governance.constitution`
and `governance.amendment` with the ledger (`named_changes` checks the latter). It computes eligibility, deadlines,
counts, results and heights independently, because a checker that used the code under test would find nothing.

Source of the rules: docs/reference/voting.md.
Not checked: ballot signatures (see `signatures`), and whether a refused motion should have been accepted.
"""

from bisect import bisect_right, insort
from datetime import date
from operator import itemgetter
from typing import Final, get_args

from msgspec import Struct
from msgspec.structs import astuple

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, POSITION_SHIFT
from ipchain.analysis.checkers.governance.ballot_count import count_result, find_certain_result, restrict_electorate
from ipchain.analysis.checkers.governance.council_time import ENVELOPE_REASONS, CouncilTime, find_period_end
from ipchain.analysis.checkers.verdict import CheckTally, Handlers, observation_sentence
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.foundation.trace import (
    BallotTaken,
    BlockCommitted,
    DecisionEnacted,
    DecisionScheduled,
    EntryExecuted,
    Event,
    MotionDecided,
    MotionOpened,
    MotionRecounted,
    OfficeStarted,
)
from ipchain.foundation.voting_days import NO_VOTING_DAYS, VotingDays
from ipchain.governance.amendment import amend_constitution, refound_constitution
from ipchain.governance.constitution import Constitution, build_electorate
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import (
    KIND_OF,
    VERBS,
    AdmitOffice,
    Ballot,
    CloseVote,
    Content,
    DatedMotion,
    ExpelOffice,
    GovernanceAct,
    Motion,
    Notice,
    ReadmitOffice,
    SuspendOffice,
    Upgrade,
    decode_governance_act,
)
from ipchain.governance.periods import NO_DATES, LedgerCalendar
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.interop.packets import Decision
from ipchain.interop.proofs import extract_notice
from ipchain.ledger.transaction import decode_transaction
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.rights.clauses import NAMED_CHANGES
from ipchain.rights.law import parse_law_version
from ipchain.sentences.sentence import Sentence

ExpectedEvent = tuple[object, ...]
"""An event as the name of its type followed by its fields, without the office that reports it."""

NEXT_BLOCK: Final = 1
"""A decision of block h governs from block h + 1 on. Source: docs/reference/voting.md, what a decision does."""

GovernanceEvent = MotionOpened | BallotTaken | MotionRecounted | MotionDecided | DecisionScheduled | DecisionEnacted


class OpenMotion(Struct):
    """A motion that was opened for voting, with its ballots so far. `result` is empty until it is decided."""

    content: Content
    electorate: Electorate
    closes_at_us: Micros
    ballots: dict[OfficeId, str] = {}
    result: str = ""
    in_force_at_us: Micros = 0
    has_empty_chamber: bool = False


class BallotRecount:
    """Derives the consortium's decisions from the entries of a ledger, in their order."""

    __slots__ = (
        "_adopted", "_calendar", "_constitution", "_has_named_changes", "_motions", "_next_law",
        "_refounding_height", "_scheduled", "_undecided", "expected_events", "suspensions",
    )  # fmt: skip

    def __init__(self, constitution: Constitution, law: str = "", calendar: LedgerCalendar = NO_DATES) -> None:
        self._constitution = constitution
        self._calendar = calendar
        self._has_named_changes = NAMED_CHANGES.is_in_version(law)
        self._next_law = law
        self._refounding_height: Height | None = None
        self._scheduled: list[tuple[Micros, str, Content]] = []
        """The decisions and notices that wait, by the time at which they are due."""
        self._motions: dict[str, OpenMotion] = {}
        self._undecided: dict[str, None] = {}
        self._adopted: list[tuple[str, Content]] = []
        self.suspensions: dict[OfficeId, list[tuple[Height, Height | None]]] = {
            office: [(0, None)] for office in constitution.observers
        }
        """The ranges of heights in which an office may not write; None is an open end. Observers are included."""
        self.expected_events: list[tuple[Height, ExpectedEvent]] = []
        """The events that the blocks so far imply, each with the height of its block."""

    def find_suspension_start(self, office: OfficeId, height: Height) -> Height | None:
        """Return the height at which the office's suspension began, or None if it may write at this height."""
        for since, until in self.suspensions.get(office, ()):
            if since <= height and (until is None or height < until):
                return since
        return None

    def apply_entry(self, event: EntryExecuted, at: Micros) -> Sentence | None:
        """Apply the next entry at this ledger time. Return the error if it was wrongly accepted or refused."""
        if event.outcome == "repeated" or event.reason in ENVELOPE_REASONS:
            return None
        if event.verb == "take":  # `follows-by-its-test` judges whether this ledger should have followed
            notice = extract_notice(decode_transaction(event.body).payload)
            if isinstance(notice, Decision):
                self._adopted.append((notice.motion, notice.content))
            return None
        if event.verb == REFOUND and event.outcome == "final":  # `refounded-by-clause` judges whether it was allowed
            refounding = decode(decode_transaction(event.body).payload, Refounding)
            self._refound(refounding.members, event.height + NEXT_BLOCK)
            self._refounding_height = event.height

        act = _try_decode_act(event.body)
        was_accepted = event.outcome in EFFECTIVE_OUTCOMES
        if isinstance(act, Motion):
            if not was_accepted:
                return None
            error = self._check_proposer(act.name, event.signer) or self._check_period(act, at)
            if error is None:
                self._open_motion(act, event, at)
            return error

        if isinstance(act, Notice):
            if not was_accepted:
                return None
            due_at = self._find_period_end(at, self._constitution.default.notice_us)
            self._schedule(act.name, ExpelOffice(event.signer), event.height, due_at, is_notice=True)
            return self._check_proposer(act.name, event.signer)

        if isinstance(act, Ballot):
            error = self._check_ballot(act, event.signer, at)
            if error is not None:
                return error if was_accepted else None
            self._record_ballot(act, event, at)
            return None if was_accepted else observation_sentence("ballot.refused", reason=event.reason)

        if isinstance(act, CloseVote) and was_accepted and not self._has_named_changes:
            self._close_if_expired(act.motion, event.height, at)
        return None

    def end_block(self, height: Height, at: Micros) -> None:
        """End the block: settle each deadline that it has passed in the order of time, and then its own decisions."""
        if height == self._refounding_height and self._scheduled and self._scheduled[0][0] <= at:
            return  # the first block of the refounded ledger does that
        own_decisions = self._adopted
        self._adopted = []
        while self._has_named_changes and (deadlines := self._list_deadlines_until(at)):
            self._settle(height, at, min(deadlines))
        self._adopted = own_decisions
        self._settle(height, at, at)
        self._has_named_changes = NAMED_CHANGES.is_in_version(self._next_law)

    def _list_deadlines_until(self, at: Micros) -> list[Micros]:
        deadlines = [self._motions[name].closes_at_us for name in self._undecided]
        deadlines += [due_at for due_at, _, _ in self._scheduled[:1]]
        return [deadline for deadline in deadlines if deadline <= at]

    def _settle(self, height: Height, at: Micros, until: Micros) -> None:
        """Close the votes and enact the decisions that are due by `until`. Recount the motions that lose a voter."""
        for name in list(self._undecided):
            self._close_if_expired(name, height, until)
        if self._scheduled:
            due_count = bisect_right(self._scheduled, until, key=itemgetter(0))
            self._adopted[:0] = [(name, content) for _, name, content in self._scheduled[:due_count]]
            del self._scheduled[:due_count]

        has_recounted = self._remove_leavers(height, at)
        self._void_notices(height)
        while self._adopted or (has_recounted and self._decide_oldest_certain(height, at, until)):
            if self._adopted:
                self._enact(*self._adopted.pop(0), height)
                has_recounted |= self._remove_leavers(height, at)
                self._void_notices(height)

    # ---- entries ---------------------------------------------------------------------------------

    def _check_proposer(self, name: str, proposer: OfficeId) -> Sentence | None:
        """Return why this office must be refused a motion or notice of this name, or None."""
        if proposer not in self._constitution.members:
            return observation_sentence("ballot.no-member")
        return observation_sentence("ballot.name-used") if name in self._motions else None

    def _check_period(self, motion: Motion, at: Micros) -> Sentence | None:
        """Return why the motion must be refused for a voting period of its own, or None."""
        earliest_close = self._find_period_end(at, self._constitution.rule_for(motion.kind).min_period_us)
        if motion.open_for_us and self._find_period_end(at, motion.open_for_us) < earliest_close:
            return observation_sentence("ballot.period-too-short")
        return None

    def _find_period_end(self, at: Micros, period_us: Micros) -> Micros:
        return find_period_end(self._calendar, at, period_us) if self._has_named_changes else at + period_us

    def _open_motion(self, motion: Motion, event: EntryExecuted, at: Micros) -> None:
        electorate = build_electorate(self._constitution, motion.kind, at)
        periods = (motion.open_for_us or electorate.rule.period_us, electorate.rule.min_period_us)
        closes_at = max(self._find_period_end(at, period_us) for period_us in periods)
        open_motion = self._motions[motion.name] = OpenMotion(motion.content, electorate, closes_at)
        if isinstance(motion, DatedMotion):
            open_motion.in_force_at_us = self._calendar.find_start_of(date.fromordinal(motion.in_force_on))
        self._undecided[motion.name] = None

        weights = [dict(chamber.weights) for chamber in electorate.chambers]
        votes = []
        for office in electorate.eligible_voters:
            total_weight = sum(chamber_weights.get(office, 0) for chamber_weights in weights)
            votes.append((office, total_weight))

        kind, concerns = _get_kind_and_subject(motion.content)
        self._expect_event(
            event.height,
            "MotionOpened",
            event.height,
            motion.name,
            kind,
            event.signer,
            concerns,
            at,
            closes_at,
            tuple(votes),
        )

    def _check_ballot(self, ballot: Ballot, voter: OfficeId, at: Micros) -> Sentence | None:
        """Return why the ballot must be refused, or None if it counts."""
        motion = self._motions.get(ballot.motion)
        if motion is None:
            return observation_sentence("ballot.no-motion")
        if voter not in self._constitution.members:
            return observation_sentence("ballot.no-member")
        if voter not in motion.electorate.eligible_voters:
            return observation_sentence("ballot.no-vote")
        if ballot.choice not in {"yes", "no", "abstain"}:
            return observation_sentence("ballot.no-choice")
        if at >= motion.closes_at_us or motion.has_empty_chamber:
            return observation_sentence("ballot.late", closes_at=motion.closes_at_us, cast_at=at)
        return observation_sentence("ballot.second") if voter in motion.ballots else None

    def _record_ballot(self, ballot: Ballot, event: EntryExecuted, at: Micros) -> None:
        motion = self._motions[ballot.motion]
        motion.ballots[event.signer] = ballot.choice
        self._expect_event(event.height, "BallotTaken", event.height, ballot.motion, event.signer, ballot.choice)
        if motion.result:
            return
        if certain_result := find_certain_result(motion.electorate, motion.ballots):
            self._decide(ballot.motion, certain_result, event.height, at, "ballots")

    # ---- results ---------------------------------------------------------------------------------

    def _close_if_expired(self, name: str, height: Height, at: Micros) -> None:
        motion = self._motions.get(name)
        if motion is not None and not motion.result and at >= motion.closes_at_us:
            self._decide(name, count_result(motion.electorate, motion.ballots), height, at, "time")

    def _remove_leavers(self, height: Height, at: Micros) -> bool:
        """Remove former members from the undecided motions, oldest first. Return whether there were any."""
        if not self._has_named_changes or not self._undecided:
            return False

        members = set(self._constitution.members)
        has_leavers = False
        for name in list(self._undecided):
            motion = self._motions[name]
            leavers = tuple(office for office in motion.electorate.members if office not in members)
            if not leavers:
                continue
            has_leavers = True
            self._expect_event(height, "MotionRecounted", height, name, leavers)
            motion.ballots = {office: choice for office, choice in motion.ballots.items() if office in members}
            if electorate := restrict_electorate(motion.electorate, members):
                motion.electorate = electorate
            else:
                motion.has_empty_chamber = True
                self._decide(name, "lapsed", height, at, "ballots")
        return has_leavers

    def _void_notices(self, height: Height) -> None:
        """End the waiting notices of offices that are no longer members."""
        for waiting in list(self._scheduled):
            _, name, content = waiting
            kind, office = _get_kind_and_subject(content)
            if name not in self._motions and office not in self._constitution.members:
                self._scheduled.remove(waiting)
                self._expect_event(height, "DecisionEnacted", height + NEXT_BLOCK, name, kind, office, "not-a-member")

    def _decide_oldest_certain(self, height: Height, at: Micros, until: Micros) -> bool:
        """Decide the oldest motion that no further ballot can change. Return whether there was one."""
        for name in self._undecided:
            motion = self._motions[name]
            if certain_result := find_certain_result(motion.electorate, motion.ballots):
                self._decide(name, certain_result, height, at, "ballots", until)
                return True
        return False

    def _decide(self, name: str, outcome: str, height: Height, at: Micros, ended_by: str, until: Micros = 0) -> None:
        """Decide a motion. `until` is the deadline that the block is settling, if that is earlier than `at`."""
        motion = self._motions[name]
        motion.result = outcome
        del self._undecided[name]
        decided_at = min(at, motion.closes_at_us)
        must_wait = outcome == "adopted" and (until or at) < motion.in_force_at_us
        self._expect_event(
            height,
            "MotionDecided",
            height,
            name,
            outcome,
            decided_at,
            decided_at < motion.closes_at_us,
            ended_by,
            0 if must_wait else height + NEXT_BLOCK,
        )
        if must_wait:
            self._schedule(name, motion.content, height, motion.in_force_at_us, is_notice=False)
        elif outcome == "adopted":
            self._adopted.append((name, motion.content))

    def _schedule(self, name: str, content: Content, height: Height, due_at: Micros, *, is_notice: bool) -> None:
        insort(self._scheduled, (due_at, name, content), key=itemgetter(0))
        kind, concerns = _get_kind_and_subject(content)
        self._expect_event(height, "DecisionScheduled", height, name, kind, concerns, due_at, is_notice)

    def _enact(self, name: str, content: Content, height: Height) -> None:
        since = height + NEXT_BLOCK
        old_constitution = self._constitution
        obstacle = ""
        try:
            self._constitution = amend_constitution(self._constitution, content)
        except GovernanceError:
            obstacle = "amendment-impossible"

        match content:
            case SuspendOffice(office):
                self._suspend(office, since)
            case ExpelOffice(office) if office not in self._constitution.members:
                self._suspend(office, since)
            case AdmitOffice(office) if office in old_constitution.observers:
                self._readmit(office, since)
            case ReadmitOffice(office) if office in self._constitution.members:
                self._readmit(office, since)
            case Upgrade(version):
                self._next_law = parse_law_version(version) or self._next_law
            case _:
                pass
        kind, concerns = _get_kind_and_subject(content)
        self._expect_event(height, "DecisionEnacted", since, name, kind, concerns, obstacle)

    def _refound(self, members: tuple[OfficeId, ...], since: Height) -> None:
        for office in set(self._constitution.observers).intersection(members):
            self._readmit(office, since)
        self._constitution = refound_constitution(self._constitution, members)
        for office in self._constitution.observers:
            self._suspend(office, since)

    def _suspend(self, office: OfficeId, since: Height) -> None:
        suspensions = self.suspensions.setdefault(office, [])
        if not suspensions or suspensions[-1][1] is not None:
            suspensions.append((since, None))

    def _readmit(self, office: OfficeId, since: Height) -> None:
        suspensions = self.suspensions.get(office)
        if suspensions and suspensions[-1][1] is None:
            suspensions[-1] = (suspensions[-1][0], since)

    def _expect_event(self, block: Height, *fact: object) -> None:
        self.expected_events.append((block, fact))


def _try_decode_act(body: bytes) -> GovernanceAct | None:
    try:
        transaction = decode_transaction(body)
        return decode_governance_act(transaction.kind, transaction.payload)
    except EncodingError:
        return None


def _get_kind_and_subject(content: Content) -> tuple[str, object]:
    """Return the kind of decision and its subject, which is the first field of every motion."""
    return KIND_OF[type(content)], getattr(content, content.__struct_fields__[0])


class BallotRecountGuarantee:
    """Compares each office, block by block, with the recount from the initial constitution.

    - An office has one ballot. Late ballots and those of offices without a vote do not count.
    - The result appears in the same block everywhere: with the deciding ballot, or at the end of the vote.
    - An adopted motion is in force everywhere from its stated height.
    - Entries of suspended offices and of observers have no effect on rights. Any office may submit a key change,
      because it counts for its signer.
    """

    __slots__ = (
        "_first_unreported_block", "_height", "_is_block_open", "_last_position", "_office_heights", "_recount",
        "_reported_counts", "_time", "handlers", "tally", "watches",
    )  # fmt: skip
    name: Final = "decisions-follow-from-ballots"

    def __init__(
        self,
        constitution: Constitution,
        clock: RunClock = CONTINUOUS,
        voting_days: VotingDays = NO_VOTING_DAYS,
        law: str = "",
    ) -> None:
        self.tally = CheckTally()
        self._time = CouncilTime(clock, voting_days)
        self._recount = BallotRecount(constitution, law, self._time.calendar)
        self._height: Height = 0
        """The greatest height that any office has reported."""
        self._is_block_open = False
        """True while entries of that block may still come from the first office that reports it."""
        self._last_position = -1
        self._office_heights: dict[OfficeId, Height] = {}
        self._reported_counts: dict[OfficeId, int] = {}
        """How many of the expected events each office has reported, or skipped while it was down."""
        self._first_unreported_block: Height | None = None
        """A block that no office has reported, so its consequences are unknown."""
        self.handlers: Handlers = {
            BlockCommitted: self._on_block,
            EntryExecuted: self._on_entry,
            OfficeStarted: self._on_start,
            **dict.fromkeys(get_args(GovernanceEvent), self._check_reported_event),
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a block, an executed entry or a governance event."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """Check that each office also reported the events of its last block."""
        self._end_block_by(self._height)
        for office, height in sorted(self._office_heights.items()):
            self._check_none_missing(end, office, height)
        if self._first_unreported_block is not None:
            self.tally.evaluation_count = 0
            self.tally.untested_reason = observation_sentence("decisions.unseen", height=self._first_unreported_block)
        else:
            self.tally.untested_reason = observation_sentence("decisions.none")

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        office, height = event.office, event.height
        if height > self._height:
            self._end_block_by(height - 1)
            self._note_height(height - 1)
            self._height = height
            self._time.note_block(event)
            self._is_block_open = True
        self._check_none_missing(now, office, height - 1)
        self._office_heights[office] = height

    def _on_start(self, _now: Micros, event: OfficeStarted) -> None:
        self._end_block_by(event.height)
        self._note_height(event.height)
        self._office_heights[event.office] = event.height
        self._reported_counts[event.office] = self._count_expected_events(event.height)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.verb in VERBS or event.verb == REFOUND:
            self._on_governance_entry(now, event)
        elif event.verb == "take" and event.outcome == "final" and not event.right:
            self._on_governance_entry(now, event)
            self._check_may_write(now, event)
        elif self._recount.suspensions and event.verb not in KEY_VERBS and event.outcome in EFFECTIVE_OUTCOMES:
            self._check_may_write(now, event)

    def _on_governance_entry(self, now: Micros, event: EntryExecuted) -> None:
        """Recount a governance entry when the first office executes it."""
        position = event.height << POSITION_SHIFT | event.index
        if position <= self._last_position:
            return
        self._last_position = position
        self.tally.evaluation_count += 1
        self._time.note_entry(event)
        error = self._recount.apply_entry(event, self._time.now)
        if error is not None:
            self.tally.record_violation(
                now,
                "decisions.entry",
                (event.office,),
                ((now, event),),
                at=now,
                office=event.office,
                signer=event.signer,
                motion=event.right,
                fault=error,
            )

    def _check_may_write(self, now: Micros, event: EntryExecuted) -> None:
        self.tally.evaluation_count += 1
        since = self._recount.find_suspension_start(event.signer, event.height)
        if since is not None:
            self.tally.record_violation(
                now,
                "decisions.suspended-wrote" if since else "decisions.reader-wrote",
                (event.signer,),
                ((now, event),),
                at=now,
                office=event.office,
                signer=event.signer,
                height=event.height,
                since=since,
            )

    def _check_reported_event(self, now: Micros, event: GovernanceEvent) -> None:
        """Check that this event is the next one that the recount expects from the office."""
        office = event.office
        block = self._office_heights.get(office, 0)
        self._end_block_by(block)
        self.tally.evaluation_count += 1

        index = self._reported_counts.get(office, 0)
        self._reported_counts[office] = index + 1
        expected_events = self._recount.expected_events
        expected = expected_events[index] if index < len(expected_events) else None
        reported: ExpectedEvent = (type(event).__name__, *astuple(event)[1:])
        if expected == (block, reported):
            return

        key, facts = _describe_difference(event, block, expected)
        self.tally.record_violation(now, key, (office,), ((now, event),), at=now, office=office, **facts)

    def _check_none_missing(self, now: Micros, office: OfficeId, height: Height) -> None:
        """Check that the office reported all expected events up to this block."""
        index = self._reported_counts.get(office, 0)
        expected_events = self._recount.expected_events
        if index < len(expected_events) and index < self._count_expected_events(height):
            block, (event_name, _, motion, *_) = expected_events[index]
            self.tally.record_violation(
                now,
                "decisions.not-shown",
                (office,),
                (),
                at=now,
                office=office,
                height=block,
                what=observation_sentence(f"decisions:{event_name}"),
                motion=motion,
            )

    def _count_expected_events(self, height: Height) -> int:
        """Count the events that follow from the blocks up to this height."""
        expected_events = self._recount.expected_events
        if not expected_events or expected_events[-1][0] <= height:
            return len(expected_events)
        return bisect_right(expected_events, height, key=itemgetter(0))

    def _end_block_by(self, height: Height) -> None:
        """End the newest block in the recount, unless it is above this height."""
        if self._is_block_open and self._height <= height:
            self._is_block_open = False
            self._recount.end_block(self._height, self._time.now)

    def _note_height(self, height: Height) -> None:
        """Note a gap if an office has a block above the greatest height reported so far."""
        if height > self._height and self._first_unreported_block is None:
            self._first_unreported_block = self._height + 1


def _describe_difference(
    event: GovernanceEvent,
    block: Height,
    expected: tuple[Height, ExpectedEvent] | None,
) -> tuple[str, dict[str, object]]:
    """Return the sentence key and its values for an event that differs from the recount."""
    event_name = type(event).__name__
    if expected is not None:
        _, (expected_name, expected_height, expected_motion, *other_fields) = expected
        if expected_name == event_name and expected_motion == event.motion:
            if isinstance(event, MotionDecided) and other_fields[0] != event.outcome:
                facts = {"motion": event.motion, "said": event.outcome, "counted": other_fields[0]}
                return "decisions.other-result", facts
            if isinstance(event, DecisionEnacted) and expected_height != event.height:
                facts = {"motion": event.motion, "height": event.height, "stated": expected_height}
                return "decisions.other-height", facts

    description = observation_sentence(f"decisions:{event_name}")
    return "decisions.unfounded", {"motion": event.motion, "height": block, "what": description}
