"""Authority rotation as one core: inputs in, effects out (turns after MultiChain, Greenspan 2015).

Every input changes the desk through one of its parts; then the core draws the consequences in one place: decide, give a
lap up, sign, ask for help, watch the time.

Not here: the parts themselves; see the package for the order to read them in.
"""

from collections.abc import Callable, Sequence
from typing import Final

from ipchain.consensus.anti_entropy import STATUS, next_status
from ipchain.consensus.authority import refusals
from ipchain.consensus.authority import settings as timing
from ipchain.consensus.authority.catch_up import CatchUpSession
from ipchain.consensus.authority.deciding import Finalizer
from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.authority.messages import CatchUp, Decided, GiveUp, Header, Signed, Status
from ipchain.consensus.authority.recovery import recover
from ipchain.consensus.authority.replica import Replica
from ipchain.consensus.authority.rotation import lap_of
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.authority.signing import BlockSigner
from ipchain.consensus.backoff import TimeoutStep, next_step
from ipchain.consensus.block_timing import BATCH
from ipchain.consensus.core import NOTHING, Broadcast, CoreStatus, Effect, Message, Seat, SetTimer
from ipchain.consensus.safety_kernel import drop_effects_after_halt
from ipchain.names import Micros, OfficeId

TIMERS: Final = (BATCH, timing.TURN, timing.RESEND, STATUS, timing.CATCH_UP, timing.GO_ON)


class AuthorityCore:
    """One office of the rotation. `_asked_at` is when it last asked what it may have missed."""

    __slots__ = (
        "_asked_at",
        "_catch_up",
        "_deciding",
        "_handlers",
        "_laps",
        "_pen",
        "_replica",
        "_reported",
        "_signing",
        "_turn_timer_runs",
    )  # fmt: skip

    def __init__(self, seat: Seat, settings: AuthoritySettings) -> None:
        self._replica = replica = Replica(seat, settings)
        self._pen = SafetyRecord(seat.signer)
        self._deciding = Finalizer(replica)
        recover(replica, self._pen, self._deciding, seat.recovered)
        self._laps = LapChange(replica, self._pen)
        self._signing = BlockSigner(replica, self._pen, self._laps)
        self._catch_up = CatchUpSession(replica, self._pen, self._laps, self._deciding)
        self._turn_timer_runs = False
        self._asked_at: Micros | None = None
        self._reported: Header | None = None
        self._handlers: dict[type, Callable[..., None]] = {
            Signed: self._deciding.on_signed,
            GiveUp: self._on_give_up,
            Status: self._catch_up.on_status,
            CatchUp: self._on_catch_up,
            Decided: self._on_decided,
        }

    # ---- the four inputs ------------------------------------------------------------------------

    def start(self, now: Micros) -> Sequence[Effect]:
        """The office is up, for the first time or again; again, it repeats its last word and asks what it missed."""
        replica = self._replica
        out: list[Effect] = [next_status(replica.settings.status_interval_us, replica.seat.dice)]
        replica.progress_at = now
        again = bool(replica.seat.recovered) or replica.executed > 0
        replica.show_turn("restart" if again else "start", out)
        if again:
            self._laps.remember_own()
            self._laps.say_again(out)
            if self._laps.has_given_up:
                # The word may be lost again, and nothing else would get this office out of the lap.
                self._laps.watch(out)
            self._catch_up.ask(out)
        return self._settled(now, out)

    def request(self, now: Micros) -> Sequence[Effect]:
        """The mempool gained work, or the members changed."""
        return NOTHING if self._replica.halted else self._settled(now, [])

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """A message came."""
        if type(message) is Status and self._catch_up.took_status(sender, message):
            return NOTHING
        replica = self._replica
        if replica.halted:
            return NOTHING
        out: list[Effect] = []
        self._heed_members(now, out)
        handler = self._handlers.get(type(message))
        if handler is None:
            replica.refuse(sender, message, refusals.UNKNOWN_KIND, out)
        elif sender not in replica.committee.known or (
            type(message) is GiveUp and sender not in replica.committee.membership
        ):
            replica.refuse(sender, message, refusals.STRANGER, out)
        else:
            handler(now, sender, message, out)
        return self._settled(now, out)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """A timer ran out."""
        replica = self._replica
        if replica.halted:
            return NOTHING
        replica.heed_clock(now)
        out: list[Effect] = []
        if timer == BATCH:
            self._signing.pause.on_timer()
        elif timer == timing.TURN:
            self._turn_timer_runs = False
            self._look_at_progress(now, out)
        elif timer == timing.RESEND:
            self._laps.resend_timer_runs = False
            if self._laps.has_given_up:
                self._laps.say_again(out)
                self._laps.watch(out)
        elif timer == STATUS:
            out.append(Broadcast(self._catch_up.status(asks=False)))
            out.append(next_status(replica.settings.status_interval_us, replica.seat.dice))
        elif timer == timing.CATCH_UP:
            self._catch_up.on_timer(out)
        return self._settled(now, out)

    @property
    def status(self) -> CoreStatus:
        """What this office is doing now. A halted one follows nobody."""
        replica = self._replica
        if replica.halted:
            return CoreStatus("halted", replica.next_turn, None, replica.executed)
        if self._laps.has_given_up:
            return CoreStatus("waiting", replica.next_turn, None, replica.executed)
        leader = replica.in_turn
        return CoreStatus("leader" if leader == replica.me else "follower", replica.next_turn, leader, replica.executed)

    # ---- messages that need more than one part ---------------------------------------------------

    def _on_give_up(self, _now: Micros, sender: OfficeId, message: GiveUp, out: list[Effect]) -> None:
        self._laps.on_give_up(sender, message, self._catch_up.status(asks=False), out)

    def _on_catch_up(self, _now: Micros, sender: OfficeId, message: CatchUp, out: list[Effect]) -> None:
        self._catch_up.on_catch_up(sender, message, out)

    def _on_decided(self, _now: Micros, sender: OfficeId, message: Decided, out: list[Effect]) -> None:
        self._catch_up.on_decided(sender, message, out)

    # ---- what follows ---------------------------------------------------------------------------

    def _heed_members(self, now: Micros, out: list[Effect]) -> None:
        if self._deciding.heed_members(now, out):
            self._laps.begin_epoch()

    def _settled(self, now: Micros, out: list[Effect]) -> Sequence[Effect]:
        """Draw every consequence of what just changed."""
        self._heed_members(now, out)
        replica = self._replica
        replica.heed_clock(now)
        self._catch_up.carry_out(now, out)
        if replica.halted:
            drop_effects_after_halt(out, TIMERS)
            return out
        self._deciding.follow(now, replica.me, out)
        if self._deciding.carry_out(now, out):
            self._laps.review(now, out)
            while replica.is_member and self._signing.sign(now, out) and self._deciding.carry_out(now, out):
                pass  # an office that is alone needs nobody else to build on its blocks
        self._report_back(out)
        if replica.wants_help_of is not None:
            member, replica.wants_help_of = replica.wants_help_of, None
            self._catch_up.missing(member, out)
        self._watch_progress(out)
        return out or NOTHING

    def _report_back(self, out: list[Effect]) -> None:
        """The others pass this office over: tell them that it is here; once in a lap if they doubt it."""
        replica = self._replica
        last = replica.chain.blocks[-1].header if replica.chain.blocks else replica.last
        if last is None or replica.me not in last.away or last == self._reported or self._laps.has_given_up:
            return
        told = self._reported
        if told is None or replica.is_trusted(replica.me) or lap_of(told.turn) < lap_of(last.turn):
            self._reported = last
            out.append(Broadcast(self._catch_up.status(asks=False)))

    # ---- progress -------------------------------------------------------------------------------

    @property
    def _something_waits(self) -> bool:
        """True while an entry, or a block with entries, is not final here. Otherwise silence is no fault."""
        replica = self._replica
        return replica.chain.loaded > 0 or replica.seat.pending.oldest_since() is not None

    @property
    def _patience_us(self) -> Micros:
        """How long to wait for progress. Most likely an office that was silent before is away: it gets a quarter."""
        wait_us = timing.patience_us(self._replica.failures, self._replica.settings)
        return wait_us // 4 if self._laps.waits_for_a_silent_one else wait_us

    def _watch_progress(self, out: list[Effect]) -> None:
        """Let a timer run while something waits; it looks at moments only when it fires."""
        replica = self._replica
        if not self._turn_timer_runs and replica.is_member and self._something_waits and not self._laps.has_given_up:
            self._turn_timer_runs = True
            out.append(SetTimer(timing.TURN, self._patience_us // 2))

    def _look_at_progress(self, now: Micros, out: list[Effect]) -> None:
        """Look how long nothing went on, and act on it."""
        replica = self._replica
        if self._laps.has_given_up or not self._something_waits:
            return
        base = replica.progress_at
        oldest = replica.seat.pending.oldest_since()
        if replica.chain.loaded == 0 and oldest is not None:
            # There may be a pause between two blocks with entries.
            pause_ends = 0 if replica.loaded_at is None else replica.loaded_at + replica.settings.block_interval_us
            base = max(base, min(oldest, now), min(pause_ends, now))
        wait_us = self._patience_us
        asked = self._asked_at is not None and base <= self._asked_at <= now
        step, next_look_us = next_step(now - base, wait_us, asked=asked)
        if step is TimeoutStep.GIVE_UP:
            self._laps.give_up(out)
            return
        if step is TimeoutStep.ASK:
            self._asked_at = now
            self._catch_up.ask(out)
        self._turn_timer_runs = True
        out.append(SetTimer(timing.TURN, next_look_us))
