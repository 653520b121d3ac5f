"""Audits a user's protocol, as far as its messages and records declare a `DurableState`."""

from ipchain.consensus.audit.auditor import Auditor, GroundTruth, require
from ipchain.consensus.core import Commit, CoreContext, CoreStatus, Message, Record
from ipchain.consensus.plugin_core import DurableState, PluginRecord, declared_state, record_decoders
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.foundation.names import OfficeId


class PluginAuditor(Auditor):
    """Checks that the state behind a message is stored before it is sent, and that a stored term is never forgotten."""

    __slots__ = ("_decoders", "_log_index", "_name", "_terms", "_votes")

    def __init__(self, context: CoreContext, circumstances: GroundTruth, settings: PluginSettings) -> None:
        super().__init__(context, circumstances)
        self.has_rules = False
        self._name = settings.plugin.name
        self._decoders = record_decoders(settings.plugin)
        self._terms: dict[int, int] = {}
        """The highest stored term, by height."""
        self._votes: set[tuple[int, int, str, str]] = set()
        """The stored votes, as (height, term, phase, vote)."""
        self._log_index = 0

    def _read_declared_state(self, value: object) -> DurableState | None:
        state = declared_state(self._name, value)
        self.has_rules |= state is not None
        return state

    def apply_record(self, record: Record) -> None:
        """Apply the durable state that a record declares."""
        if not isinstance(record, PluginRecord):
            return
        body = self._decoders[record.kind].decode(record.body)
        if state := self._read_declared_state(body):
            self._terms[state.height] = max(state.term, self._terms.get(state.height, 0))
            self._votes.add((state.height, state.term, state.phase, state.vote))
            if state.log_index is not None:
                self._log_index = state.log_index

    def check_message(self, to: OfficeId | None, message: Message) -> None:
        """Check that a message relies on nothing that a crash would lose."""
        if state := self._read_declared_state(getattr(message, "body", None)):
            vote = (state.height, state.term, state.phase, state.vote)
            require(not state.vote or vote in self._votes, "plugin.vote-is-durable")
            require(state.term <= self._terms.get(state.height, 0), "plugin.term-is-durable")
            require((state.log_index or 0) <= self._log_index, "plugin.log-is-durable")

    def check_obligations(self, status: CoreStatus) -> None:
        """Check that the term is not below the stored one. A protocol with separate terms per height is exempt."""
        require(status.round >= self._terms.get(0, status.round), "plugin.term-never-falls")

    def begin_input(self) -> None:
        """Do nothing: no rule depends on the input."""

    def check_record(self, record: Record) -> None:
        """Do nothing: any record may be stored."""

    def check_commit(self, commit: Commit) -> None:
        """Do nothing: the checkers of the guarantees judge decisions."""
