"""What one replica knows, in one place, and the few deeds all its parts share: bind, refuse, halt.

The parts (`normal_case`, `execution`, `view_changer`, `catch_up`) change these facts while they handle one input;
`core` then draws the consequences: execute, propose, ask for help, leave the view.
Whence: PBFT paper, section 4.2: state, message log, current view.
"""

from ipchain.consensus.core import Broadcast, Effect, Message, Observe, Seat, Send
from ipchain.consensus.pbft.certificates import RememberingVerifier
from ipchain.consensus.pbft.committee import Committee
from ipchain.consensus.pbft.epochs import settled_up_to
from ipchain.consensus.pbft.message_sizes import as_it_travels
from ipchain.consensus.pbft.messages import CheckpointCertificate, NewView, PreparedCertificate, ViewChange
from ipchain.consensus.pbft.request_bodies import RequestBodies
from ipchain.consensus.pbft.settings import PbftSettings, resend_wait_us
from ipchain.consensus.pbft.slots import Slots
from ipchain.consensus.safety_kernel import SafetyKernel
from ipchain.errors import invariant
from ipchain.identity.keys import Verifier
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.trace import Contradicted, OfficeHalted, Rejected, VoteCast


class Replica:
    """The facts of one replica.

    `view` never falls; `active` is False between VIEW-CHANGE and NEW-VIEW; `leads` says that this office is the
    primary of an active view. `prepared` is P of section 4.4: for each sequence of the window the prepared
    certificate of the highest view, kept through every view change. `stable` is the newest stable checkpoint;
    its sequence is the low watermark h, `low`, and `high` is H = h + 2K (`rest_on` moves the three).
    `executed` is how far this office has committed. `newest` are the newest members it knows of.
    `last` is the last sequence of the epoch, None while no change of members is settled; `settled` is how far this
    office knows who votes, and never votes above. `held_back` says that the window would reach further.
    `everyone` are all offices of the network, members or not.
    `entered_at` is when the present view began here, or the office was started in it.
    `changes_since_progress` counts view changes since a request was executed in an active view.
    `shown` is when each office was last told what this view, or the way to it, stands on, and how often again.
    `wants_help`, `view_changed` and `leave_why` are notes to `core`, written while an input is handled.
    """

    __slots__ = (
        "active",
        "bodies",
        "certificates",
        "changes_since_progress",
        "committee",
        "entered_at",
        "everyone",
        "executed",
        "given_up",
        "halted",
        "held_back",
        "high",
        "highest_accepted",
        "last",
        "leads",
        "leave_why",
        "low",
        "me",
        "my_seat",
        "new_view",
        "newest",
        "next_sequence",
        "prepared",
        "primary",
        "progress_at",
        "safety",
        "seat",
        "settings",
        "settled",
        "shown",
        "slots",
        "stable",
        "verifier",
        "view",
        "view_change",
        "view_changed",
        "wants_help",
    )

    def __init__(self, seat: Seat, settings: PbftSettings, committee: Committee, safety: SafetyKernel[int]) -> None:
        self.seat = seat
        self.me = seat.me
        self.executed: Height = seat.history.height
        self.committee = committee
        self.settings = settings
        invariant(self.me in self.committee.seat_of, "pbft.i-am-a-member", me=self.me, members=self.committee.offices)
        self.everyone = seat.roster.at(self.executed).everyone
        self.my_seat = self.committee.seat_of[self.me]
        self.safety = safety
        """The only hand that signs, and that writes what a signature rests on; the same in every epoch."""
        self.verifier: Verifier = seat.verifier
        self.certificates: Verifier = RememberingVerifier(seat.verifier)
        """For certificates, which repeat signatures; single votes are checked once, by `verifier`."""
        self.move_to(committee.first_view, active=True)
        self.new_view: NewView | None = None
        self.view_change: ViewChange | None = None
        self.given_up: list[ViewChange] = []
        """Its own, since it last was in a view, as its disk held them at the start."""
        self.rest_on(committee.beginning)
        self.prepared: dict[int, PreparedCertificate] = {}
        self.slots = Slots(self.committee)
        self.bodies = RequestBodies(self.committee, seat.history)
        self.next_sequence = self.low + 1
        self.highest_accepted = 0
        self.progress_at: Micros = 0
        self.entered_at: Micros = 0
        self.changes_since_progress = 0
        self.wants_help = False
        self.view_changed = False
        self.leave_why = ""
        self.halted = False

    def rest_on(self, certificate: CheckpointCertificate) -> None:
        """This is the newest stable checkpoint; the window moves with it."""
        self.stable: CheckpointCertificate = certificate
        self.low: int = certificate.sequence
        self.look_ahead()
        self.safety.close(certificate.sequence)

    def look_ahead(self) -> None:
        """How far this office may vote now: to the high watermark, but not beyond those blocks whose members it knows.

        The office may have executed more since, or learnt that its epoch ends.
        """
        height, high = self.seat.history.height, self.low + self.settings.window
        self.newest = self.seat.roster.newest
        self.last: Height | None = self.seat.roster.until(self.committee.beginning.sequence)
        self.settled = settled_up_to(self.settings.checkpoint_interval, height)
        if self.last is not None:
            self.settled = min(self.settled, self.last)
        self.high: int = min(high, self.settled)
        self.held_back = self.high < high and self.high != self.last

    def move_to(self, view: int, *, active: bool) -> None:
        """Be in this view from now on; the log is opened or closed by whoever moves the replica."""
        self.view = view
        self.active = active
        self.primary: OfficeId = self.committee.primary_of(view)
        self.leads: bool = active and self.primary == self.me
        self.shown: dict[OfficeId, tuple[Micros, int]] = {}

    def is_past(self, view: int) -> bool:
        """True when nothing that starts this view is of use here any more."""
        return view < self.view or (view == self.view and self.active)

    def show_all(self, now: Micros, message: ViewChange | NewView, out: list[Effect]) -> None:
        """Tell everybody what this view, or the way to it, stands on."""
        self.shown = {
            office: (now, self.shown[office][1] + 1 if office in self.shown else 0) for office in self.committee.offices
        }
        out.append(Broadcast(as_it_travels(message)))

    def show(self, now: Micros, to: OfficeId, message: ViewChange | NewView, out: list[Effect]) -> None:
        """The same for one office, but ever more rarely.

        A laggard asks again and again until it is helped, and these messages are much larger than the question:
        answered each time, a narrow line would fill with copies, and every further view would fail.
        """
        before = self.shown.get(to)
        if before is None:
            repeats = 0
        else:
            at, times = before
            if now - at < resend_wait_us(times, self.changes_since_progress, self.settings):
                return
            repeats = times + 1
        self.shown[to] = (now, repeats)
        out.append(Send(to, as_it_travels(message)))

    def bind(self, phase: str, view: int, sequence: int, choice: str, out: list[Effect]) -> None:
        """This office binds itself. Stands after the record, which must be there, and before the message.

        `choice` is a digest in hexadecimal.
        """
        self.safety.require_durable(view, phase, sequence)
        out.append(Observe(VoteCast(self.me, phase, view, sequence, choice)))

    def refuse(self, sender: OfficeId, message: Message, reason: str, out: list[Effect]) -> None:
        """A peer's mistake is data."""
        out.append(Observe(Rejected(self.me, sender, type(message).__name__, reason)))

    def accuse(
        self, against: OfficeId, phase: str, view: int, sequence: int, first: Digest, second: Digest, out: list[Effect]
    ) -> None:
        """The member signed two different statements; both signatures were checked."""
        out.append(Observe(Contradicted(self.me, against, phase, view, sequence, first.hex(), second.hex())))

    def halt(self, why: str, out: list[Effect]) -> None:
        """Stop for good rather than go on wrongly: this office's ledger is not the consortium's."""
        self.halted = True
        self.move_to(self.view, active=False)
        self.slots.close()
        out.append(Observe(OfficeHalted(self.me, why)))
