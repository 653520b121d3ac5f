"""The Raft learner: an office that has lost its safety records applies committed entries and never votes.

It answers a heartbeat by requesting the committed entries after its ledger. The leader counts that request for no
quorum, because the learner may have forgotten an entry, a vote or a newer leader. The paper assumes stable storage and
has no such role (section 5).

Not here: when an office becomes a learner (`ipchain.office.recovery`).
"""

from collections.abc import Sequence

from ipchain.consensus.core import NOTHING, Commit, CoreContext, CoreStatus, Effect, Message, Send
from ipchain.consensus.raft import validation
from ipchain.consensus.raft.messages import AppendEntries, EntriesRequest, Heartbeat
from ipchain.foundation.names import Micros, OfficeId


class RaftLearner:
    """Applies the entries that a leader reports as committed, and requests the missing ones.

    The index of an entry is the height of its block (`raft.messages`).
    """

    def __init__(self, context: CoreContext) -> None:
        self._context = context
        self._term = 0
        self._leader: OfficeId | None = None

    def start(self, _now: Micros) -> Sequence[Effect]:
        """Wait for a leader."""
        return NOTHING

    def request(self, _now: Micros) -> Sequence[Effect]:
        """Do nothing: a learner never proposes."""
        return NOTHING

    def receive(self, _now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle entries and heartbeats of the newest leader, and ignore all other messages."""
        match message:
            case Heartbeat() if validation.check_heartbeat(message) is None and self._accept_leader(
                sender, message.term
            ):
                return (Send(sender, EntriesRequest(message.term, self._context.history.height)),)
            case AppendEntries() if validation.check_append_entries(message) is None and self._accept_leader(
                sender, message.term
            ):
                return self._follow(sender, message)
            case _:
                return NOTHING

    def timeout(self, _now: Micros, _timer: str) -> Sequence[Effect]:
        """Do nothing: this learner has no timers."""
        return NOTHING

    @property
    def status(self) -> CoreStatus:
        """The term, the leader and the ledger's height."""
        return CoreStatus("quarantined", self._term, self._leader, self._context.history.height)

    def _accept_leader(self, leader: OfficeId, term: int) -> bool:
        if term < self._term:
            return False
        self._term, self._leader = term, leader
        return True

    def _follow(self, leader: OfficeId, message: AppendEntries) -> Sequence[Effect]:
        """Apply the committed entries if they leave no gap, then request the next ones."""
        height, previous = self._context.history.height, message.previous_index
        committed = message.entries[height - previous : max(0, message.commit - previous)] if previous <= height else ()
        if not committed:
            return NOTHING
        commits = [Commit(index, entry.batch, None) for index, entry in enumerate(committed, height + 1)]
        return (*commits, Send(leader, EntriesRequest(message.term, height + len(committed))))
