"""The guarantee `decisions-follow-from-ballots`: compares every office with the recount of `ballot_recount`."""

from bisect import bisect_right
from operator import itemgetter
from typing import Final, get_args

from msgspec.structs import astuple

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, POSITION_SHIFT
from ipchain.analysis.checkers.governance.ballot_recount import BallotRecount, ExpectedEvent
from ipchain.analysis.checkers.governance.council_time import CouncilTime
from ipchain.analysis.checkers.verdict import CheckTally, Handlers, observation_sentence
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
from ipchain.governance.constitution import Constitution
from ipchain.governance.motions import (
    VERBS,
)
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.office.endorsements import REFOUND

GovernanceEvent = MotionOpened | BallotTaken | MotionRecounted | MotionDecided | DecisionScheduled | DecisionEnacted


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
        self, constitution: Constitution, clock: RunClock = CONTINUOUS, voting_days: VotingDays = NO_VOTING_DAYS
    ) -> None:
        self.tally = CheckTally()
        self._time = CouncilTime(clock, voting_days)
        self._recount = BallotRecount(constitution, self._time.calendar)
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
        elif event.verb == "take" and event.outcome == "committed" and not event.right:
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

        if (block, reported) in expected_events[index : self._count_expected_events(block)]:
            self._report_missing(now, office, index)  # this event is right, but the office has omitted one before it
            return

        key, facts = _describe_difference(event, block, expected)
        self.tally.record_violation(now, key, (office,), ((now, event),), at=now, office=office, **facts)

    def _check_none_missing(self, now: Micros, office: OfficeId, height: Height) -> None:
        """Check that the office reported all expected events up to this block."""
        index = self._reported_counts.get(office, 0)
        expected_events = self._recount.expected_events
        if index < len(expected_events) and index < self._count_expected_events(height):
            self._report_missing(now, office, index)

    def _report_missing(self, now: Micros, office: OfficeId, index: int) -> None:
        block, (event_name, _, motion, *_) = self._recount.expected_events[index]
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
