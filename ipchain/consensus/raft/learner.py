"""A member of Raft that has forgotten what it said: it follows what others commit, and takes no part.

It answers a leader's heartbeat only by asking for what is final behind its own ledger. Such a question counts for
nothing at the leader: the member may have forgotten an entry, a vote, or that it follows a newer leader. Not in the
paper, which takes stable storage for granted (section 5).

Not here: why a member listens only (`ipchain.node.quarantine`).
"""

from collections.abc import Sequence

from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Effect, Message, Seat, Send
from ipchain.consensus.raft import validation as form
from ipchain.consensus.raft.messages import AppendEntries, Heartbeat, LedgerWanted
from ipchain.names import Micros, OfficeId


class RaftLearner:
    """Applies what a leader says is committed, and asks for what it lacks of it.

    The index of an entry is the height of its block (`raft.messages`).
    """

    def __init__(self, seat: Seat) -> None:
        self._seat = seat
        self._term = 0
        self._leader: OfficeId | None = None

    def start(self, _now: Micros) -> Sequence[Effect]:
        """Wait for a leader."""
        return NOTHING

    def request(self, _now: Micros) -> Sequence[Effect]:
        """It proposes nothing."""
        return NOTHING

    def receive(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Entries and heartbeats of the newest leader; all else is for members that vote."""
        match message:
            case Heartbeat() if form.heartbeat(message) is None and self._hears(sender, message.term):
                return (Send(sender, LedgerWanted(message.term, self._seat.history.height)),)
            case AppendEntries() if form.append_entries(message) is None and self._hears(sender, message.term):
                return self._follow(sender, message)
            case _:
                return NOTHING

    def timeout(self, _now: Micros, _timer: str) -> Sequence[Effect]:
        """It has no timers."""
        return NOTHING

    @property
    def status(self) -> CoreStatus:
        """Whom it follows."""
        return CoreStatus("quarantined", self._term, self._leader, self._seat.history.height)

    def _hears(self, leader: OfficeId, term: int) -> bool:
        if term < self._term:
            return False
        self._term, self._leader = term, leader
        return True

    def _follow(self, leader: OfficeId, message: AppendEntries) -> Sequence[Effect]:
        """Commit what is final of these entries, unless something before them is missing; then ask for the next."""
        height, previous = self._seat.history.height, message.previous_index
        final = message.entries[height - previous : max(0, message.commit - previous)] if previous <= height else ()
        if not final:
            return NOTHING
        commits = [Commit(at, entry.batch, None) for at, entry in enumerate(final, height + 1)]
        return (*commits, Send(leader, LedgerWanted(message.term, height + len(final))))
