"""Why a link stood still: it slept or was stopped, signers were gone or down, no relayer worked, or a clock was wrong.

It reads the traces alone, so it also explains runs under earlier editions of the law.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.link_changes import change_in
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.sentences.clauses import answer_clause, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.trace import (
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

LONG_US: Final[Micros] = 10 * SECOND
"""An item that waits so long is worth a remark."""

_STOPPED: Final = "closed-two-stories"
_SEATS: Final = frozenset({"expel-office", "admit-office"})

Item = tuple[str, str | int]
"""A packet or its answer by the packet's digest, or a handover by its epoch."""


def remarks_on_standstills(run: RunFacts) -> Iterator[Sentence]:
    """For each direction of each link: when it was closed, its longest wait, and packets that a clock made late."""
    for link in run.scenario.links:
        ways = [_Direction(run, link, receiver) for receiver in link.between]
        for way, back in (ways, ways[::-1]):
            yield from way.told(back.closings)
    for name, part in run.parts.items():
        for at, entry in part.entries.values():
            if entry.reason == "not-expired":
                titles = (one for one in run.journeys if (one.sender, one.sent.kind) == (name, "title"))
                *_, sent = (one.sent for one in titles if one.sent.right == entry.right and one.sent_at <= at)
                facts = {
                    "ledger": name,
                    "right": run.names.right(sent.right),
                    "expiry": round_duration(sent.expires_at),
                }
                yield answer_clause("still-not-released", at=round_duration(at), **facts)


class _Closing(Struct):
    """An end of a link sleeps or is stopped, from `since` until a motion opens it again. `key` is its sentence."""

    key: str
    since: Micros
    clock: Sentence | None = None
    until: Micros | None = None

    def is_on(self, moment: Micros) -> bool:
        return self.since < moment and (self.until is None or moment < self.until)


def _leaving(seen: BorderEvent) -> Item | None:
    """The item that this event puts on the list."""
    if isinstance(seen, PacketSent | PacketTaken):
        return "packet" if type(seen) is PacketSent else "answer", seen.packet
    return ("handover", seen.epoch) if type(seen) is MembersListed else None


def _arriving(seen: BorderEvent | None) -> Item | None:
    """The item whose proof this event enters. Locks, releases, reviews and reopenings have no signers."""
    if isinstance(seen, PacketHeld | PacketTaken | PacketSettled) and seen.signers:
        return "answer" if type(seen) is PacketSettled else "packet", seen.packet
    return ("handover", seen.epoch) if type(seen) is MembersBelieved and seen.signers else None


class _Direction:
    """What the sender of one link has listed, and what its receiver has entered."""

    def __init__(self, run: RunFacts, link: LedgerLink, receiver: str) -> None:
        self._run, self._link, self._receiver, self._sender = run, link, receiver, link.peer_of(receiver)
        self._listed: dict[Item, tuple[Micros, BorderEvent]] = {}
        self._own: list[tuple[Micros, BorderEvent]] = []
        for at, event in run.events(OnLedger):
            seen = event.seen
            if not isinstance(seen, BorderEvent) or seen.link != link.id:
                continue
            if event.ledger == receiver:
                self._own.append((at, seen))
            elif item := _leaving(seen):
                self._listed.setdefault(item, (at, seen))

    # ---- what happened ---------------------------------------------------------------------------

    def told(self, of_sender: Sequence[_Closing]) -> Iterator[Sentence]:
        """The remarks. `of_sender` are the closings of the other end."""
        facts = {"ledger": self._receiver, "link": self._link.id, "within": self._link.heard_within_us}
        for one in self.closings:
            closed = answer_clause(one.key, at=round_duration(one.since), **facts)
            if one.key != _STOPPED:
                is_alone = any(other.is_on(one.since) for other in of_sender)
                alone = answer_clause("still-other-end", sender=self._sender, **facts) if is_alone else None
                closed = _because(closed, one.clock or self._cause(one.since) or alone)
            if one.until is None:
                yield answer_clause("closed-still", clause=closed)
            else:
                yield answer_clause("closed-reopened", clause=closed, at=round_duration(one.until))
        yield from filter(None, (self._longest_wait(), self._late_by_a_clock()))

    @cached_property
    def closings(self) -> Sequence[_Closing]:
        """Each time that the receiver slept or stopped the link."""
        found: list[_Closing] = []
        closed: _Closing | None = None
        within, heard_time, heard_at = self._link.heard_within_us, 0, 0
        for at, time, seen in self._moments():
            if seen and (item := _arriving(seen)):
                listed_at, listed = self._listed.get(item, (at, seen))
                heard_time, heard_at = max(heard_time, min(listed.ledger_time, time)), max(heard_at, listed_at)
                closed = None
            elif type(seen) is ProofRefused and seen.reason == "two-stories":
                closed = closed or _Closing(_STOPPED, at)
            elif closed is None and 0 < within < time - heard_time:
                clock = self._clock(at, ahead=time - heard_time - (at - heard_at)) if at - heard_at <= within else None
                key = "closed-asleep-again" if found and found[-1].key != _STOPPED else "closed-link-asleep"
                closed = _Closing(key, min(at, heard_at + within), clock)
            if type(seen) is MembersBelieved and not seen.signers:
                found += [replace(closed, until=at)] if closed else []
                closed, heard_time, heard_at = None, time, at
        return (*found, closed) if closed else found

    def _moments(self) -> list[tuple[Micros, Micros, BorderEvent | None]]:
        """The receiver's events and blocks, then the end of the run: each with its moment and ledger time."""
        moments: list[tuple[Micros, Micros, BorderEvent | None]] = [(at, one.ledger_time, one) for at, one in self._own]
        if self._link.heard_within_us:
            blocks = {
                one.height: (at, one.ledger_time)
                for at, one in self._run.parts[self._receiver].events(BlockCommitted)[::-1]
            }
            moments += ((at, time, None) for at, time in blocks.values())
            at, time = blocks[max(blocks)] if blocks else (0, 0)
            moments.append((self._run.end_us, time + self._run.end_us - at, None))
        return sorted(moments, key=lambda one: (one[1], one[2] is None))

    def _longest_wait(self) -> Sentence | None:
        """Of the items that waited long for a known cause: the first that never arrived, else the slowest."""
        arrived = {_arriving(seen): at for at, seen in reversed(self._own)}
        waits = [
            (item not in arrived, arrived.get(item, self._run.end_us) - at, at, seen.height)
            for item, (at, seen) in self._listed.items()
            if self._is_carried(seen)
        ]
        if not waits:
            return None
        for is_open, waited, since, height in (max(waits), max(waits, key=lambda one: one[1])):
            if waited >= LONG_US and (cause := self._cause(since + (waited - 1 if is_open else waited // 2), height)):
                facts = {"link": self._link.id, "sender": self._sender, "since": round_duration(since)}
                return _because(
                    answer_clause("still-waits" if is_open else "still-waited", waited=round_duration(waited), **facts),
                    cause,
                )
        return None

    def _is_carried(self, seen: BorderEvent) -> bool:
        """False for a heartbeat, which nobody misses, and for a title under a hash lock, which has no proof."""
        kind = getattr(seen, "kind", "")
        return kind != "heartbeat" and (kind, self._link.proof) != ("title", "hash-lock")

    def _late_by_a_clock(self) -> Sentence | None:
        """Packets that the receiver called too late, although they took less than they may."""
        clocks = []
        for at, seen in self._own:
            if type(seen) is PacketTaken and seen.reason == "too-late" and seen.kind != "heartbeat":
                sent_at, sent = self._listed.get(("packet", seen.packet), (0, seen))
                ahead = seen.ledger_time - sent.ledger_time - (at - sent_at)
                if at - sent_at < self._link.expires_us and (clock := self._clock(at, ahead)):
                    clocks.append(clock)
        late = answer_clause("still-too-late", count=len(clocks), link=self._link.id, expires=self._link.expires_us)
        return _because(late, clocks[0]) if clocks else None

    # ---- why -------------------------------------------------------------------------------------

    def _clock(self, at: Micros, ahead: Micros) -> Sentence | None:
        """Ledger times also differ when a block is decided late, so it takes a fault of a clock."""
        is_skewed = any(
            span.fault.kind == "skew" and span.fault.ledger in self._link.between and span.from_us <= at
            for span in self._run.faults
        )
        facts = {"ledger": self._receiver, "sender": self._sender}
        return answer_clause("still-clock", ahead=round_duration(ahead), **facts) if is_skewed and ahead > 0 else None

    def _cause(self, at: Micros, height: Height = 0) -> Sentence | None:
        """Why an item of the sender's block at this height cannot cross at this moment; None if nothing shows it."""
        run, link = self._run, self._link
        ledgers = {one.name: one for one in run.scenario.ledgers}
        epoch, signers = 0, link.signers_of(ledgers[self._sender])
        for then, seen in self._own:
            if type(seen) is MembersBelieved and then <= at:
                epoch, signers = seen.epoch, seen.members
        listed_at, handover = self._listed.get(("handover", epoch + 1), (at + 1, None))
        height = min(height or handover.height, handover.height) if handover and listed_at <= at else height
        needed = self._asked(at) or link.needed(ledgers[self._sender].consensus.model, max(1, len(signers)))
        expelled, keyless = self._gone(at)
        able = self._at_work(self._sender, at, height) & set(signers) - (keyless if listed_at > at else set())
        facts = {"needed": needed, "sender": self._sender}
        if (left := len(able | set(signers) - expelled - keyless)) < needed:
            return answer_clause("still-signers-gone", count=left, **facts)
        if len(able) < needed:
            return answer_clause(
                "still-signers-down", offices=run.names.offices(one for one in signers if one not in able), **facts
            )
        if any(
            isinstance(what := span.fault.what, RelayFault)
            and (what.link, what.relayers or link.relayers) == (link.id, link.relayers)
            and what.how != "repeating"
            and span.is_on(at)
            for span in run.faults
        ):
            return answer_clause("still-relayers")
        receiver = ledgers[self._receiver]
        is_halted = len(self._at_work(receiver.name, at, 0) & set(receiver.consensus.members)) < receiver.quorum
        return answer_clause("still-no-blocks", ledger=receiver.name) if is_halted else None

    def _decisions(self, ledger: str, until: Micros) -> Iterator[DecisionEnacted]:
        for at, event in self._run.events(OnLedger):
            if (
                type(event.seen) is DecisionEnacted
                and event.ledger == ledger
                and at <= until
                and not event.seen.obstacle
            ):
                yield event.seen

    def _asked(self, at: Micros) -> int:
        """The number of signatures that the receiver's last motion has set; 0 without one."""
        changes = filter(None, (change_in(one.concerns) for one in self._decisions(self._receiver, at)))
        return [0, *(one.signatures for one in changes if one.link == self._link.id and one.signatures)][-1]

    def _gone(self, at: Micros) -> tuple[set[OfficeId], set[OfficeId]]:
        """The sender's offices that are expelled, and those whose event key is revoked without a new one."""
        seats = {one.concerns: one.kind for one in self._decisions(self._sender, at) if one.kind in _SEATS}
        changed = self._run.parts[self._sender].events(KeyChanged)
        keys = {one.owner: one.new for then, one in changed if then <= at and one.role == "event"}
        expelled = {OfficeId(office) for office, kind in seats.items() if kind == "expel-office"}
        return expelled, {office for office, key in keys.items() if not key}

    def _at_work(self, ledger: str, at: Micros, height: Height) -> set[OfficeId]:
        """The offices of a ledger that run at this moment, and have the block at this height."""
        part = self._run.parts[ledger]
        blocks = part.trace.only(BlockCommitted)
        have = {
            one.office for then, one in blocks if type(one) is BlockCommitted and then <= at and one.height >= height
        }
        down = {office for office, spans in part.down.items() if any(since <= at < until for since, until in spans)}
        paused = {
            office for span in part.faults if span.fault.kind == "pause" and span.is_on(at) for office in span.targets
        }
        return (have if height else set(part.profiles)) - down - paused


def _because(clause: Sentence, cause: Sentence | None) -> Sentence:
    return clause if cause is None else answer_clause("still-because", clause=clause, cause=cause)
