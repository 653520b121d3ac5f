"""The guarantees over several ledgers. They read the trace of the ecosystem, and no state of any border.

Source of the rules for expiry and answers: Cosmos IBC, ICS-004 (a timeout is proven on the receiver).
"""

from collections.abc import Callable, Mapping
from typing import Final

from ipchain.checkers.cross_ledger.following import FollowsByItsTest
from ipchain.checkers.cross_ledger.identities import OneIdentifier, RevokedEverywhere
from ipchain.checkers.cross_ledger.one_title import OneTitle
from ipchain.checkers.cross_ledger.same_record import SameRecord
from ipchain.checkers.verdict import CheckCount, Guarantee, TimedEvent, observation_sentence
from ipchain.governance.link_changes import change_in
from ipchain.interop.packets import NEVER_EXPIRES, OF_THE_BORDER
from ipchain.names import MINUTE, Micros, OfficeId
from ipchain.rights import clauses
from ipchain.rights.law import law_in
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.ledgers import block_time_us
from ipchain.trace import (
    BorderEvent,
    DecisionEnacted,
    Event,
    FaultBegan,
    FaultEnded,
    MembersBelieved,
    MembersListed,
    OnLedger,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofCarried,
    ProofRefused,
)

TOO_LATE: Final = "too-late"
RELEASED: Final = "released"


class _OverLedgers:
    """What four of them have in common: a count, and a breach that names its ledger."""

    watches: tuple[type[Event], ...] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self._links = {link.id: link for link in scenario.links}
        self._sharing = {ledger.name for ledger in scenario.ledgers if clauses.SHARED_RECORDS.is_in(scenario.law)}
        """The ledgers that are under the edition 2027-01."""

    def _follow_law(self, event: OnLedger) -> None:
        seen = event.seen
        if type(seen) is DecisionEnacted and not seen.obstacle and clauses.SHARED_RECORDS.is_in(law_in(seen.concerns)):
            self._sharing.add(event.ledger)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _is_locked(self, seen: PacketSent | PacketTaken | PacketSettled) -> bool:
        """True for a title that moves by a hash lock: without proofs, and home by the clock."""
        return seen.kind == "title" and self._links[seen.link].proof == "hash-lock"

    def _break(self, now: Micros, key: str, event: OnLedger, *earlier: TimedEvent, **facts: object) -> None:
        evidence = (*earlier, (now, event))
        self.tally.break_(now, key, (event.seen.office,), evidence, ledger=event.ledger, at=now, **facts)


class NothingLostBetween(_OverLedgers):
    """Checks that a packet arrives as it was sent, is settled with its true answer, and is not stuck for a quiet span.

    A link is quiet while neither ledger has a fault and one relayer works. The span is a minute and ten blocks.
    A link that has stopped, or may be asleep, is not quiet; and a hash lock may hold until it lapses.
    """

    name: Final = "nothing-lost-between"
    watches = (OnLedger, FaultBegan, FaultEnded)

    def __init__(self, scenario: Scenario) -> None:
        super().__init__(scenario)
        self._faults = {fault.id: fault for fault in scenario.faults}
        block_us = {one.name: block_time_us(one, scenario.offices, scenario.network) for one in scenario.ledgers}
        self._allowed_us = {
            link.id: MINUTE + 10 * max(block_us[name] for name in link.between) for link in scenario.links
        }
        self._quiet_since: dict[str, Micros | None] = dict.fromkeys(self._links, 0)
        self._in_force: set[str] = set()
        self._sent: dict[str, PacketSent] = {}
        self._answers: dict[str, PacketTaken] = {}
        self._stopped: set[tuple[str, str]] = set()
        self._heard_at = {(link.id, name): 0 for link in scenario.links for name in link.between}
        """By link and ledger: it has heard of the other's ledger time up to this, at least."""
        self._open: dict[str, tuple[Micros, OnLedger]] = {}
        self._in_review: dict[str, OnLedger] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """A packet got one stage further, or a fault began or ended."""
        if isinstance(event, FaultBegan | FaultEnded):
            self._check_open(now)
            (self._in_force.add if type(event) is FaultBegan else self._in_force.discard)(event.fault)
            for link, since in self._quiet_since.items():
                self._quiet_since[link] = (now if since is None else since) if self._is_quiet(link) else None
            return
        assert type(event) is OnLedger
        seen = event.seen
        if type(seen) is PacketSent:
            self._sent[seen.packet] = seen
            if seen.kind != "heartbeat":
                self._open[seen.packet] = (now, event)
        elif type(seen) is PacketHeld:  # the time of a clerk is not the link's
            if (waiting := self._open.pop(seen.packet, None)) is not None:
                self._check_wait(now, *waiting)
                self._in_review[seen.packet] = waiting[1]
        elif type(seen) is PacketTaken:
            self.tally.checks += 1
            if seen.packet in self._in_review:
                self._open[seen.packet] = (now, self._in_review.pop(seen.packet))
            self._answers.setdefault(seen.packet, seen)
            sent = self._sent.get(seen.packet)
            self._hear(seen.link, event.ledger, sent)
            fields = ("link", "number", "kind", "right", "to_office", "expires_at")
            if sent is None or any(getattr(sent, name) != getattr(seen, name) for name in fields):
                self._break(now, "nothing-lost-between.not-sent", event, right=seen.right or seen.kind)
        elif type(seen) is PacketSettled:
            self.tally.checks += 1
            if (waiting := self._open.pop(seen.packet, None)) is not None:
                self._check_wait(now, *waiting)
            answer = self._answers.get(seen.packet)
            if seen.reason == RELEASED or (seen.reason and self._is_locked(seen)):
                return  # given up without an answer
            self._hear(seen.link, event.ledger, answer)
            if answer is None or answer.reason != seen.reason:
                self._break(now, "nothing-lost-between.other-answer", event, right=seen.right or seen.kind)
        elif type(seen) is ProofRefused and seen.reason == "two-stories":
            self._check_open(now)
            self._stopped.add((seen.link, event.ledger))
            self._quiet_since[seen.link] = None
        elif type(seen) is MembersBelieved and not seen.signers:
            self._stopped.discard((seen.link, event.ledger))
            self._heard_at[seen.link, event.ledger] = seen.ledger_time
            self._quiet_since[seen.link] = now if self._is_quiet(seen.link) else None

    def _hear(self, link: str, ledger: str, of: PacketSent | PacketTaken | None) -> None:
        if of is not None and not self._is_locked(of):
            self._heard_at[link, ledger] = max(self._heard_at[link, ledger], of.ledger_time)

    def close(self, end: Micros) -> None:
        """Packets without an answer at the end break it only if they have waited long enough."""
        self._check_open(end)
        if self._open:
            self.tally.held = self.tally.untested = observation_sentence(
                "nothing-lost-between.on-the-way", count=len(self._open)
            )

    def _is_quiet(self, link: str) -> bool:
        faults = [self._faults[name] for name in self._in_force]
        ends, relayers = self._links[link].between, self._links[link].relayers
        return self._stopped.isdisjoint((link, name) for name in ends) and not any(
            fault.what.link == link and fault.what.how != "repeating" and fault.what.relayers in {None, relayers}
            if isinstance(fault.what, RelayFault)
            else fault.ledger in ends
            for fault in faults
        )

    def _check_open(self, now: Micros) -> None:
        for sent_at, event in self._open.values():
            self._check_wait(now, sent_at, event)

    def _check_wait(self, now: Micros, sent_at: Micros, event: OnLedger) -> None:
        sent = event.seen
        assert type(sent) is PacketSent
        since, allowed_us = self._quiet_since[sent.link], self._allowed_us[sent.link]
        link = self._links[sent.link]
        due = max(since or 0, sent_at + 2 * link.expires_us * self._is_locked(sent)) + allowed_us
        heard_at = min(self._heard_at[link.id, name] for name in link.between)
        if since is not None and due < now and not 0 < link.heard_within_us < due - heard_at:
            self.tally.checks += 1
            facts = {"right": sent.right, "ledger": event.ledger, "sent": sent_at, "allowed": allowed_us}
            self.tally.break_(due, "nothing-lost-between.no-answer", (sent.from_office,), ((sent_at, event),), **facts)


class TakenOnce(_OverLedgers):
    """A packet is taken once and settled once, whatever the ledger and the link."""

    name: Final = "taken-once"

    def __init__(self, scenario: Scenario) -> None:
        super().__init__(scenario)
        self._first: dict[tuple[type[Event], str], TimedEvent] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """One event at a border."""
        assert type(event) is OnLedger
        seen = event.seen
        if isinstance(seen, PacketTaken | PacketSettled):
            self.tally.checks += 1
            first = self._first.setdefault((type(seen), seen.packet), (now, event))
            if first[1] is not event:
                key = "taken-once.taken" if type(seen) is PacketTaken else "taken-once.settled"
                self._break(now, key, event, first, right=seen.right or seen.kind, first=first[0])


class ExpiryKept(_OverLedgers):
    """A packet is too late exactly from its expiry on, by the receiver's ledger time, and only on its answer.

    A hash lock lapses at the sender after twice that time, not before, and its secret opens it no longer. No packet is
    released before its expiry.
    """

    name: Final = "expiry-kept"

    def __init__(self, scenario: Scenario) -> None:
        super().__init__(scenario)
        self._expires_at: dict[str, Micros] = {}
        self._late: set[str] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """One event at a border."""
        assert type(event) is OnLedger
        seen = event.seen
        self._follow_law(event)
        if type(seen) is PacketSent:
            lasts_us = (
                NEVER_EXPIRES if seen.kind in {"key", "holder", *OF_THE_BORDER} else self._links[seen.link].expires_us
            )
            self._expires_at[seen.packet] = seen.ledger_time + lasts_us
        elif type(seen) is PacketHeld and (expires_at := self._expires_at.pop(seen.packet, None)) is not None:
            self.tally.checks += 1
            if seen.ledger_time >= expires_at:
                self._break(now, "expiry-kept.late", event, right=seen.right, time=seen.ledger_time, expiry=expires_at)
        elif type(seen) is PacketTaken and (expires_at := self._expires_at.get(seen.packet)) is not None:
            self.tally.checks += 1
            if seen.reason == TOO_LATE:
                self._late.add(seen.packet)
            if (seen.reason == TOO_LATE) != (seen.ledger_time >= expires_at):
                key = "expiry-kept.early" if seen.reason == TOO_LATE else "expiry-kept.late"
                self._break(now, key, event, right=seen.right or seen.kind, time=seen.ledger_time, expiry=expires_at)
        elif type(seen) is PacketSettled and self._is_locked(seen):
            self.tally.checks += 1
            lapses_at = self._expires_at[seen.packet] + self._links[seen.link].expires_us
            if bool(seen.reason) != (seen.ledger_time >= lapses_at):
                key = "expiry-kept.early" if seen.reason else "expiry-kept.late"
                self._break(now, key, event, right=seen.right or seen.kind, time=seen.ledger_time, expiry=lapses_at)
        elif type(seen) is PacketSettled and seen.reason == RELEASED and event.ledger in self._sharing:
            self.tally.checks += 1
            if seen.ledger_time < (expires_at := self._expires_at[seen.packet]):
                self._break(now, "expiry-kept.released", event, right=seen.right, expiry=expires_at)
        elif type(seen) is PacketSettled and seen.reason == TOO_LATE:
            self.tally.checks += 1
            if seen.packet not in self._late:
                self._break(now, "expiry-kept.unanswered", event, right=seen.right or seen.kind)


class MembersVouch(_OverLedgers):
    """A proof that counts has enough signers, all of the newest members that the receiver knows, and is not forged.

    The members of each epoch come from the sender's events, and their number from the scenario or the receiver's
    motion. Under `heard_within`, members who have handed over are believed no longer than that. An expulsion ends an
    epoch, so the sender's newest has no expelled office.
    """

    name: Final = "members-vouch"
    watches = (OnLedger, ProofCarried)

    def __init__(self, scenario: Scenario) -> None:
        super().__init__(scenario)
        self._ledgers = {ledger.name: ledger for ledger in scenario.ledgers}
        self._members: dict[tuple[str, str, int], tuple[OfficeId, ...]] = {
            (link.id, name, 0): link.signers_of(self._ledgers[name]) for link in scenario.links for name in link.between
        }
        """By link, sender and epoch."""
        self._known: dict[tuple[str, str], int] = {}
        """By link and sender: the newest epoch that the receiver has entered."""
        self._named_at: dict[tuple[str, str, int], Micros] = {}
        """By link, sender and epoch: the ledger time of the handover to it."""
        self._reopened_at: dict[tuple[str, str], Micros] = {}
        self._forged: dict[tuple[str, str], TimedEvent] = {}
        self._asked: dict[tuple[str, str], int] = {}
        """By link and receiver: the number of signatures that its motion has set."""
        self._in_review: set[str] = set()
        self._expelled: set[tuple[str, str]] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """A proof was handed in or counted, or the members changed."""
        if type(event) is ProofCarried:
            # Too few signatures are enough after a motion; `_check` counts them.
            if event.how not in {"true", "repeated", "second-story", "one-too-few"}:
                self._forged[event.ledger, event.reference] = (now, event)
            return
        assert type(event) is OnLedger
        seen = event.seen
        self._follow_law(event)
        if type(seen) is DecisionEnacted and not seen.obstacle and event.ledger in self._sharing:
            self._decided(event.ledger, seen)
        elif type(seen) is MembersListed:
            self._members[seen.link, event.ledger, seen.epoch] = seen.members
            self._named_at[seen.link, event.ledger, seen.epoch] = seen.ledger_time
        elif type(seen) is MembersBelieved:
            sender = self._links[seen.link].peer_of(event.ledger)
            if not seen.signers:  # named by the receiver's own motion
                self._members[seen.link, sender, seen.epoch] = seen.members
                self._reopened_at[seen.link, sender] = seen.ledger_time
            elif self._check(now, event, seen.link, seen.epoch - 1, seen.signers) and set(seen.members) != set(
                self._members.get((seen.link, sender, seen.epoch), ())
            ):
                self._break(now, "members-vouch.other-members", event, sender=sender)
            self._known[seen.link, sender] = seen.epoch
        elif type(seen) is PacketTaken and seen.packet in self._in_review:
            self._in_review.remove(seen.packet)
        elif isinstance(seen, PacketHeld | PacketTaken | PacketSettled):
            self._in_review.update([seen.packet] * isinstance(seen, PacketHeld))
            needs_none = not isinstance(seen, PacketHeld) and (self._is_locked(seen) or seen.reason == RELEASED)
            is_vouched = needs_none or self._check(now, event, seen.link, seen.epoch, seen.signers)
            if is_vouched and (forged := self._forged.get((event.ledger, seen.reference))):
                self._break(now, "members-vouch.forged", event, forged)

    def _decided(self, ledger: str, decision: DecisionEnacted) -> None:
        if decision.kind == "expel-office":
            self._expelled.add((ledger, decision.concerns))
        elif decision.kind == "admit-office":
            self._expelled.discard((ledger, decision.concerns))
        elif (change := change_in(decision.concerns)) and change.signatures:
            self._asked[change.link, ledger] = change.signatures

    def _check(self, now: Micros, event: OnLedger, link: str, epoch: int, signers: tuple[OfficeId, ...]) -> bool:
        self.tally.checks += 1
        sender = self._links[link].peer_of(event.ledger)
        members = self._members.get((link, sender, epoch), ())
        needed = self._links[link].needed(self._ledgers[sender].consensus.model, max(1, len(members)))
        needed = self._asked.get((link, event.ledger), needed)
        count, within_us = len(set(signers) & set(members)), self._links[link].heard_within_us
        ended_at = self._named_at.get((link, sender, epoch + 1))
        assert isinstance(event.seen, BorderEvent)
        if epoch < self._known.get((link, sender), 0):
            self._break(now, "members-vouch.old", event, sender=sender, signers=signers)
        elif (
            within_us
            and ended_at is not None
            and event.seen.ledger_time > max(ended_at, self._reopened_at.get((link, sender), 0)) + within_us
        ):
            self._break(now, "members-vouch.unheard", event, sender=sender, signers=signers, ended=ended_at)
        elif ended_at is None and (expelled := tuple(one for one in members if (sender, one) in self._expelled)):
            self._break(now, "members-vouch.expelled", event, sender=sender, signers=expelled)
        elif count < needed:
            self._break(now, "members-vouch.few", event, sender=sender, count=count, needed=needed)
        return self.tally.breach is None


OVER_LEDGERS: Final[Mapping[str, Callable[[Scenario], Guarantee]]] = {
    SameRecord.name: lambda scenario: SameRecord(scenario, NothingLostBetween(scenario))
} | {
    guarantee.name: guarantee
    for guarantee in (
        OneTitle,
        NothingLostBetween,
        TakenOnce,
        ExpiryKept,
        MembersVouch,
        FollowsByItsTest,
        RevokedEverywhere,
        OneIdentifier,
    )
}
"""The guarantees by name, in the order of reports."""
