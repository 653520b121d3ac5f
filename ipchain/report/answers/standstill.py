"""Explains why a link between two ledgers stalled.

The sending ledger's offices sign a proof for each item, and relayers carry it to the receiving ledger. That stalls if
an end of the link is dormant (it received nothing for too long) or stopped (it saw conflicting proofs), if signers were
removed or down, if no relayer worked, or if a clock was skewed. Only the traces are read, so this also explains runs
under earlier editions of the law.

An item is a packet, the answer to a packet, or a handover. A handover tells the receiver the sender's next set of
signers; each such set has a number, its epoch.

Times come from two clocks. `at_us` is the simulator's true time. `ledger_time` is the timestamp of a block, which an
office's skewed clock can make wrong. A link times out by ledger time.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Final, Literal, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import SECOND, Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    BorderEvent,
    DecisionEnacted,
    KeyChanged,
    MembersBelieved,
    MembersListed,
    OnLedger,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofRefused,
)
from ipchain.governance.link_changes import parse_link_change
from ipchain.report.answers.tags import Tag
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.ledgers import Ledger, LedgerLink
from ipchain.sentences.clauses import answer_clause, round_duration, round_ledger_time, round_moment
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

NOTABLE_WAIT_US: Final[Micros] = 10 * SECOND
"""A shorter wait on a link gets no remark."""

_MEMBERSHIP_DECISIONS: Final = frozenset({"expel-office", "admit-office"})

_ClosedState = Literal["stopped", "dormant", "dormant-again"]
_CLOSURE_KEYS: Final[dict[_ClosedState, str]] = {
    "stopped": "closed-two-stories",
    "dormant": "closed-link-asleep",
    "dormant-again": "closed-asleep-again",
}

_LinkItem = tuple[str, str | int]
"""What crosses a link: a packet or its answer, with the packet's digest, or a handover of signers, with its epoch."""


class _TimelinePoint(NamedTuple):
    """A moment on the receiving ledger. Without an `event`, it only marks the passing of time."""

    at_us: Micros
    ledger_time: Micros
    event: BorderEvent | None


def describe_link_stalls(run: RunFacts) -> Iterator[Sentence]:
    """Describe each direction of each link: its closures, its longest wait, and packets that clock skew made late."""
    for link in run.scenario.links:
        forward, backward = (_LinkDirection(run, link, receiver) for receiver in link.between)
        yield from forward.describe(backward.closures)
        yield from backward.describe(forward.closures)
    yield from _describe_refused_releases(run)


def _describe_refused_releases(run: RunFacts) -> Iterator[Sentence]:
    """Describe each refusal to release a title whose packet had not expired, and could still arrive."""
    for ledger, ledger_facts in run.ledgers.items():
        for at_us, entry in ledger_facts.requests.entries.values():
            if entry.reason != "not-expired":
                continue
            journeys = (journey for journey in run.requests.packet_journeys if journey.sender == ledger)
            packets = (journey.sent for journey in journeys if journey.sent_at <= at_us)
            # Only a title packet that this ledger has sent can be released, so there is at least one.
            *_, packet = (sent for sent in packets if sent.kind == "title" and sent.right == entry.right)
            yield answer_clause(
                "still-not-released",
                at=round_moment(at_us, run.clock),
                ledger=ledger,
                right=run.names.right(packet.right),
                expiry=round_ledger_time(packet.expires_at, run.clock),
            )


class _LinkClosure(Struct):
    """A period in which one end of a link was dormant or stopped.

    `until_us` is when a motion reopened the link, or None if it stayed closed.
    `skew_clause` describes the clock skew, if that was the cause.
    """

    state: _ClosedState
    since_us: Micros
    skew_clause: Sentence | None = None
    until_us: Micros | None = None

    def covers(self, at_us: Micros) -> bool:
        return self.since_us < at_us and (self.until_us is None or at_us < self.until_us)


class _DeliveryWait(NamedTuple):
    """How long an item waited to cross. The order of the fields ranks the items that never arrived highest.

    `height` is that of the sender's block with the item. `until_us` is the item's arrival, or else the end of the run.
    """

    is_undelivered: bool
    duration_us: Micros
    since_us: Micros
    height: Height
    until_us: Micros


def _find_outgoing_item(event: BorderEvent) -> _LinkItem | None:
    """Find the item that this event adds to its ledger's outgoing list."""
    if isinstance(event, PacketSent):
        return "packet", event.packet
    if isinstance(event, PacketTaken):
        return "answer", event.packet
    if type(event) is MembersListed:
        return "handover", event.epoch
    return None


def _find_incoming_item(event: BorderEvent | None) -> _LinkItem | None:
    """Find the item whose proof this event records. Return None if the event needed no proof, and so has no signers.

    That is the case for a hash lock, the release of a packet, the end of a clerk's review, and a reopening by motion.
    """
    if isinstance(event, PacketHeld | PacketTaken) and event.signers:
        return "packet", event.packet
    if isinstance(event, PacketSettled) and event.signers:
        return "answer", event.packet
    if type(event) is MembersBelieved and event.signers:
        return "handover", event.epoch
    return None


class _LinkDirection:
    """One direction of a link: the items that the sender listed as outgoing, and the receiver's events."""

    def __init__(self, run: RunFacts, link: LedgerLink, receiver: str) -> None:
        self._run = run
        self._clock = run.clock
        self._link = link
        self._receiver = receiver
        self._sender = link.get_peer(receiver)
        self._sent_items: dict[_LinkItem, tuple[Micros, BorderEvent]] = {}
        self._receiver_events: list[tuple[Micros, BorderEvent]] = []

        for at_us, on_ledger in run.events.select(OnLedger):
            event = on_ledger.seen
            if not isinstance(event, BorderEvent) or event.link != link.id:
                continue
            if on_ledger.ledger == receiver:
                self._receiver_events.append((at_us, event))
            elif item := _find_outgoing_item(event):
                self._sent_items.setdefault(item, (at_us, event))

    # ---- symptoms --------------------------------------------------------------------------------

    def describe(self, sender_closures: Sequence[_LinkClosure]) -> Iterator[Sentence]:
        """Describe the receiver's closures, the longest wait, and the packets that clock skew made late."""
        for closure in self.closures:
            yield self._describe_closure(closure, sender_closures)
        yield from filter(None, (self._describe_longest_wait(), self._describe_packets_late_by_skew()))

    def _describe_closure(self, closure: _LinkClosure, sender_closures: Sequence[_LinkClosure]) -> Sentence:
        placeholders = {"ledger": self._receiver, "link": self._link.id, "within": self._link.heard_within_us}
        closed_at = round_moment(closure.since_us, self._clock)
        clause = answer_clause(_CLOSURE_KEYS[closure.state], at=closed_at, **placeholders)

        if closure.state != "stopped":
            cause = closure.skew_clause or self._find_cause(closure.since_us)
            if not cause and any(sender_closure.covers(closure.since_us) for sender_closure in sender_closures):
                cause = answer_clause("still-other-end", sender=self._sender, **placeholders)
            clause = _add_cause(clause, cause)

        if closure.until_us is None:
            return answer_clause("closed-still", clause=clause)
        return answer_clause(
            "closed-reopened", clause=clause, at=round_moment(closure.until_us, self._clock), tags=Tag.TECHNICAL
        )

    @cached_property
    def closures(self) -> Sequence[_LinkClosure]:
        """The periods in which the receiver's end of the link was dormant or stopped.

        No event marks the start of dormancy, so it is inferred from the send times of the items that arrived.
        """
        closures: list[_LinkClosure] = []
        current: _LinkClosure | None = None
        timeout_us = self._link.heard_within_us
        # When the newest item that arrived was sent, on both clocks.
        last_heard_ledger_time = last_heard_at = 0

        for at_us, ledger_time, event in self._build_timeline():
            item = _find_incoming_item(event)
            if event and item:
                sent_at, sent_event = self._sent_items.get(item, (at_us, event))
                last_heard_ledger_time = max(last_heard_ledger_time, min(sent_event.ledger_time, ledger_time))
                last_heard_at = max(last_heard_at, sent_at)
                # A closed end accepts no proof. So this end was open, and any inferred dormancy was mistaken.
                current = None
            elif type(event) is ProofRefused and event.reason == "two-stories":
                current = current or _LinkClosure("stopped", at_us)
            elif current is None and 0 < timeout_us < ledger_time - last_heard_ledger_time:
                apparent_silence_us = ledger_time - last_heard_ledger_time
                real_silence_us = self._clock.measure(last_heard_at, at_us)
                skew = None
                if real_silence_us <= timeout_us:  # by the true time, the link should still be open
                    skew = self._describe_skew(at_us, apparent_silence_us - real_silence_us)
                was_dormant_before = closures and closures[-1].state != "stopped"
                state: _ClosedState = "dormant-again" if was_dormant_before else "dormant"
                timed_out_at = self._clock.from_ledger_time(self._clock.to_ledger_time(last_heard_at) + timeout_us)
                current = _LinkClosure(state, min(at_us, timed_out_at), skew)

            if type(event) is MembersBelieved and not event.signers:  # a motion reopened the link
                if current:
                    closures.append(replace(current, until_us=at_us))
                current = None
                last_heard_ledger_time, last_heard_at = ledger_time, at_us

        if current:
            closures.append(current)
        return closures

    def _build_timeline(self) -> list[_TimelinePoint]:
        """List the receiver's events, sorted by ledger time.

        If the link has a timeout, each block and the end of the run are listed too, with None as their event.
        """
        timeline = [_TimelinePoint(at_us, event.ledger_time, event) for at_us, event in self._receiver_events]
        if self._link.heard_within_us:
            commits = self._run.ledgers[self._receiver].events.select(BlockCommitted)
            # Reversed, so that the first commit of each height wins.
            times_by_height = {commit.height: (at_us, commit.ledger_time) for at_us, commit in commits[::-1]}
            last_at, last_block_time = times_by_height[max(times_by_height)] if times_by_height else (0, 0)
            block_times = (*times_by_height.values(), (self._run.end_us, last_block_time + self._run.end_us - last_at))
            for at_us, block_time in block_times:
                timeline.append(_TimelinePoint(at_us, self._clock.to_ledger_time(block_time), None))
        # The sort is stable, so the events of a block stay before the point that marks the block itself.
        return sorted(timeline, key=lambda point: point.ledger_time)

    def _describe_longest_wait(self) -> Sentence | None:
        """Describe one long wait whose cause is known. Return None if there is none.

        Prefer the longest wait of an item that never arrived. Otherwise take the longest wait of any item.
        """
        arrival_times = {_find_incoming_item(event): at_us for at_us, event in reversed(self._receiver_events)}
        waits = []
        for item, (sent_at, event) in self._sent_items.items():
            if self._is_awaited(event):
                until_us = arrival_times.get(item, self._run.end_us)
                duration_us = self._clock.measure(sent_at, until_us)
                waits.append(_DeliveryWait(item not in arrival_times, duration_us, sent_at, event.height, until_us))
        if not waits:
            return None

        longest_wait = max(waits, key=lambda wait: wait.duration_us)
        for wait in (max(waits), longest_wait):
            if wait.duration_us < NOTABLE_WAIT_US:
                continue
            # Look for the cause at the end of the run if the item never arrived, else halfway through its wait.
            halfway_us = self._clock.to_ledger_time(wait.since_us) + wait.duration_us // 2
            # A run with dates skips the time between its simulated windows. No fault begins or ends in skipped time,
            # so if the halfway point was skipped, the next simulated moment has the same faults.
            blocked_at = wait.until_us - 1 if wait.is_undelivered else self._clock.from_ledger_time(halfway_us)
            if cause := self._find_cause(blocked_at, wait.height):
                clause = answer_clause(
                    "still-waits" if wait.is_undelivered else "still-waited",
                    waited=round_duration(wait.duration_us),
                    link=self._link.id,
                    sender=self._sender,
                    since=round_moment(wait.since_us, self._clock),
                    tags=Tag.NONE if wait.is_undelivered else Tag.TECHNICAL,
                )
                return _add_cause(clause, cause)
        return None

    def _is_awaited(self, event: BorderEvent) -> bool:
        """Return False for a heartbeat, which nobody waits for, and a title under a hash lock, which has no proof."""
        kind = getattr(event, "kind", "")
        is_hash_locked_title = kind == "title" and self._link.proof == "hash-lock"
        return kind != "heartbeat" and not is_hash_locked_title

    def _describe_packets_late_by_skew(self) -> Sentence | None:
        """Count the packets that the receiver rejected as too late, although they arrived before their expiry."""
        skews = []
        for at_us, event in self._receiver_events:
            if type(event) is not PacketTaken or event.reason != "too-late" or event.kind == "heartbeat":
                continue
            sent_at, sent_event = self._sent_items.get(("packet", event.packet), (0, event))
            latency_us = self._clock.measure(sent_at, at_us)
            if latency_us >= self._link.expires_us:
                continue
            apparent_latency_us = event.ledger_time - sent_event.ledger_time
            if skew := self._describe_skew(at_us, apparent_latency_us - latency_us):
                skews.append(skew)
        if not skews:
            return None

        clause = answer_clause("still-too-late", count=len(skews), link=self._link.id, expires=self._link.expires_us)
        return _add_cause(clause, skews[0])

    # ---- causes ----------------------------------------------------------------------------------

    def _describe_skew(self, at_us: Micros, ahead_us: Micros) -> Sentence | None:
        """Say how far the receiver's clock was ahead, if a skew fault had begun on either ledger.

        Without such a fault the difference proves nothing: ledger times also differ when a block is decided late.
        """
        is_skewed = any(
            span.fault.component == "clock" and span.fault.ledger in self._link.between and span.from_us <= at_us
            for span in self._run.faults.spans
        )
        if not is_skewed or ahead_us <= 0:
            return None
        return answer_clause("still-clock", ahead=round_duration(ahead_us), ledger=self._receiver, sender=self._sender)

    def _find_cause(self, at_us: Micros, height: Height = 0) -> Sentence | None:
        """Say why an item of the sender's block at `height` cannot cross at this time. Return None if unknown."""
        if missing_signers := self._describe_missing_signers(at_us, height):
            return missing_signers
        if self._are_relayers_down(at_us):
            return answer_clause("still-relayers")

        tolerance = self._run.ledgers[self._receiver].history.validator_history.find_tolerance_at(at_us)
        down = tolerance.powers.keys() - self._find_working_offices(self._receiver, at_us, 0)
        if not tolerance.assess(down).is_live:
            return answer_clause("still-no-blocks", ledger=self._receiver)
        return None

    def _describe_missing_signers(self, at_us: Micros, height: Height) -> Sentence | None:
        """Say that too few of the signers whom the receiver trusts are left, or are up. Return None if enough are."""
        sender = self._find_ledger(self._sender)
        epoch = 0
        signers = self._link.list_signers(sender)
        for event_at, event in self._receiver_events:
            if type(event) is MembersBelieved and event_at <= at_us:
                epoch, signers = event.epoch, event.members

        # If the sender has announced its next signers, that handover has to cross too. Take the earlier block.
        handover = self._find_sent_handover(epoch + 1, at_us)
        is_handover_pending = handover is not None
        if handover is not None:
            height = min(height or handover.height, handover.height)

        threshold = self._find_voted_threshold(at_us) or self._link.needed(
            sender.consensus.protocol, max(1, len(signers))
        )
        expelled, without_key = self._find_removed_signers(at_us)
        able_signers = self._find_working_offices(self._sender, at_us, height) & set(signers)
        if not is_handover_pending:
            able_signers -= without_key
        remaining_signers = able_signers | (set(signers) - expelled - without_key)

        if len(remaining_signers) < threshold:
            return answer_clause(
                "still-signers-gone", count=len(remaining_signers), needed=threshold, sender=self._sender
            )
        if len(able_signers) < threshold:
            offices = self._run.names.offices(signer for signer in signers if signer not in able_signers)
            return answer_clause("still-signers-down", offices=offices, needed=threshold, sender=self._sender)
        return None

    def _find_sent_handover(self, epoch: int, at_us: Micros) -> BorderEvent | None:
        """Find the sender's handover to the signers of this epoch. Return None if it was not sent by this time."""
        if ("handover", epoch) not in self._sent_items:
            return None
        sent_at, handover = self._sent_items["handover", epoch]
        return handover if sent_at <= at_us else None

    def _are_relayers_down(self, at_us: Micros) -> bool:
        """Return whether one fault keeps all relayers of the link from delivering at this time."""
        for span in self._run.faults.spans:
            fault = span.fault.what
            if not isinstance(fault, RelayFault) or fault.link != self._link.id:
                continue
            # Both `relayers` are counts. A fault without a count hits all relayers.
            hits_all_relayers = not fault.relayers or fault.relayers == self._link.relayers
            if hits_all_relayers and fault.how != "repeating" and span.is_active_at(at_us):
                return True
        return False

    def _find_ledger(self, name: str) -> Ledger:
        return next(ledger for ledger in self._run.scenario.ledgers if ledger.name == name)

    def _find_enacted_decisions(self, ledger: str, until: Micros) -> Iterator[DecisionEnacted]:
        for at_us, on_ledger in self._run.events.select(OnLedger):
            if on_ledger.ledger != ledger or at_us > until:
                continue
            if type(on_ledger.seen) is DecisionEnacted and not on_ledger.seen.obstacle:
                yield on_ledger.seen

    def _find_voted_threshold(self, at_us: Micros) -> int:
        """Find the number of signatures that the receiver last set by a motion. Return 0 if it never did."""
        threshold = 0
        for decision in self._find_enacted_decisions(self._receiver, at_us):
            change = parse_link_change(decision.concerns)
            if change and change.link == self._link.id and change.signatures:
                threshold = change.signatures
        return threshold

    def _find_removed_signers(self, at_us: Micros) -> tuple[set[OfficeId], set[OfficeId]]:
        """Find the sender's expelled offices, and those whose event key was revoked and not replaced."""
        decisions = self._find_enacted_decisions(self._sender, at_us)
        last_decisions = {
            decision.concerns: decision.kind for decision in decisions if decision.kind in _MEMBERSHIP_DECISIONS
        }
        expelled = {OfficeId(office) for office, kind in last_decisions.items() if kind == "expel-office"}

        key_changes = self._run.ledgers[self._sender].events.select(KeyChanged)
        event_keys = {
            change.owner: change.new
            for changed_at, change in key_changes
            if changed_at <= at_us and change.role == "event"
        }
        without_key = {office for office, key in event_keys.items() if not key}
        return expelled, without_key

    def _find_working_offices(self, ledger: str, at_us: Micros, height: Height) -> set[OfficeId]:
        """Find the ledger's offices that are running at this time and, unless `height` is 0, have that block."""
        ledger_facts = self._run.ledgers[ledger]
        if height:
            offices = {
                commit.office
                for committed_at, commit in ledger_facts.trace.only(BlockCommitted)
                if type(commit) is BlockCommitted and committed_at <= at_us and commit.height >= height
            }
        else:
            offices = set(ledger_facts.profiles)

        for office, outages in ledger_facts.faults.downtimes.items():
            if any(since <= at_us < until for since, until in outages):
                offices.discard(office)
        for span in ledger_facts.faults.spans:
            if span.fault.effect == "pauses" and span.is_active_at(at_us):
                offices.difference_update(span.targets)
        return offices


def _add_cause(clause: Sentence, cause: Sentence | None) -> Sentence:
    return clause if cause is None else answer_clause("still-because", clause=clause, cause=cause)
