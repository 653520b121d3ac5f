"""One office under PBFT, whoever agrees on the blocks (Castro & Liskov, OSDI 1999).

As long as it is a member it is a replica (`member`), else it follows (`follower`). When the last block of an epoch is
executed, the replica of that epoch is given up and another one takes its place: with an empty log, in the first view of
the new epoch, from the state that every member has then. What an office signed binds it through all epochs.

Whence: the paper has the same replicas for ever; checklist P-80.

Not here: when an epoch ends (`epochs`), tentative execution, proactive recovery.
"""

from collections.abc import Sequence
from dataclasses import replace

from ipchain.consensus.core import CancelTimer, CoreStatus, Effect, Message, Receive, Record, Seat, with_fast_path
from ipchain.consensus.pbft.certificates import state_digest_at
from ipchain.consensus.pbft.committee import NO_CHECKPOINT, Committee
from ipchain.consensus.pbft.epochs import interval_for
from ipchain.consensus.pbft.follower import PbftFollower
from ipchain.consensus.pbft.member import PbftMember
from ipchain.consensus.pbft.messages import CheckpointCertificate
from ipchain.consensus.pbft.read_only import ReadOnlyRequests
from ipchain.consensus.pbft.records import StableKept, promise_of
from ipchain.consensus.pbft.settings import PbftSettings, catch_up_wait_us
from ipchain.consensus.pbft.statements import PURPOSE
from ipchain.consensus.safety_kernel import SafetyKernel
from ipchain.names import Micros, OfficeId


class PbftCore:
    """The office's part in the present epoch. The seat's records and ledger decide whether it starts anew or goes on.

    `part` is a member or a follower; `receive` leads straight to it until an end of the epoch is in sight,
    so it is another one from then on.
    `_base` is a stable checkpoint at or below the ledger's end, so that a later epoch need not digest the whole ledger
    again.
    """

    __slots__ = ("_base", "_deal", "_reading", "_safety", "_seat", "_settings", "part", "receive")

    def __init__(self, seat: Seat, settings: PbftSettings) -> None:
        offices = len(seat.roster.at(0).everyone)
        self._seat = seat
        self._settings = replace(settings, checkpoint_interval=interval_for(settings, offices))
        self._safety: SafetyKernel[int] = SafetyKernel(seat.signer, PURPOSE, 0, promise_of)
        self._reading = ReadOnlyRequests(seat, catch_up_wait_us(settings))
        recovered = tuple(seat.recovered)
        for record in recovered:
            self._safety.replay(record)
        began = seat.roster.since(seat.history.height)
        kept = (record.certificate for record in recovered if isinstance(record, StableKept))
        self._base = max(
            (one for one in kept if one.sequence <= began), key=lambda one: one.sequence, default=NO_CHECKPOINT
        )
        self.part: PbftMember | PbftFollower = self._take_part(recovered)
        self._deal: Receive = self.part.receive
        self._look_ahead()

    # ---- inputs ----------------------------------------------------------------------------------

    def start(self, now: Micros) -> Sequence[Effect]:
        """The office is up, for the first time or again."""
        return self.part.start(now)

    def request(self, now: Micros) -> Sequence[Effect]:
        """The mempool gained work, or the ledger other members."""
        if self.receive is not self._deal and self.part.is_over:
            return [*self._change(now), *self.part.request(now)]
        effects = self.part.request(now)
        if self.part.ends:
            self._look_ahead()
        return effects

    def _look_ahead(self) -> None:
        """After a change of members is executed, `request` is called: from then on see whether it is time for them."""
        self.receive: Receive = self._receive_if_in_time if self.part.ends else self._deal

    def _receive_if_in_time(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        if self.part.is_over:
            return [*self._change(now), *self._deal(now, sender, message)]
        return self._deal(now, sender, message)

    def fast_path(self, fallback: Receive) -> Receive:
        """That of the present epoch; in later ones `receive` has a sieve behind it."""
        return with_fast_path(self.part, fallback)

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """As `ipchain.consensus.core.Confirms` says; by asking the members."""
        if self.part.is_over:
            return [*self._change(now), *self.part.confirm(now, reference)]
        return self.part.confirm(now, reference)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out. One of an epoch that is over has nothing more to say."""
        return self._change(now) if self.part.is_over else self.part.timeout(now, timer)

    @property
    def status(self) -> CoreStatus:
        """What this office is doing now."""
        return self.part.status

    # ---- from epoch to epoch ---------------------------------------------------------------------

    def _take_part(self, records: Sequence[Record]) -> PbftMember | PbftFollower:
        seat, settings = self._seat, self._settings
        height = seat.history.height
        members = seat.roster.at(height)
        if seat.me not in members:
            return PbftFollower(seat, self._reading, catch_up_wait_us(settings))
        began = seat.roster.since(height)
        if began > 0:
            self._base = CheckpointCertificate(began, state_digest_at(seat.history, self._base, began), (), ())
        committee = Committee(members, settings.first_leader, seat.roster.epoch_at(height), self._base)
        return PbftMember(seat, settings, committee, self._safety, self._reading, records)

    def _change(self, now: Micros) -> list[Effect]:
        """Others agree on the next block: give up the old part, and take the new one."""
        before = self.part
        early = before.give_up()
        self._base = before.base or self._base
        self._seat.pending.take_back()
        self.part = self._take_part(())
        self._deal = with_fast_path(self.part, self.part.receive)
        self._look_ahead()
        effects: list[Effect] = [CancelTimer(timer) for timer in before.timers]
        effects += self.part.take_over(now, is_behind=before.is_behind)
        if isinstance(self.part, PbftMember):  # a follower takes one decision at a time
            for sender, message in early:
                effects += self._deal(now, sender, message)
        return effects
