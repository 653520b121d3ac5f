"""The guards of a quarantined office, which follows and serves decisions but promises nothing.

Peers hold messages that its store has lost, so under its old key it must not vote, acknowledge, propose or sign
entries. Four independent guards ensure this:

- its core is a learner, which cannot vote (`Model.learner`);
- its port sends only requests for decisions, answers to them, and the relay of entries that are already signed;
- its writer writes nothing; only repairs change the store (`peer_recovery`);
- its control server refuses requests (`Node.find_refusal`).

It therefore fetches the newer blocks again after every start.

Not here: what leads to quarantine (`ipchain.office.recovery`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message, Record
from ipchain.foundation.names import OfficeId
from ipchain.node.host import Port
from ipchain.node.record_writer import OnWritten
from ipchain.node.wire.node_messages import NODE_MESSAGES
from ipchain.office.messages import RELAY_MESSAGES

NON_BINDING_MESSAGES: Final[tuple[type[Message], ...]] = (
    *(message_type for model in MODELS.values() for message_type in model.learner_messages),
    *NODE_MESSAGES,
)
"""The messages that a quarantined office may send."""


class LearnerWriter:
    """Discards records: no message of a learner depends on them."""

    def write(self, records: Sequence[Record], written: OnWritten) -> None:
        """Report success at once."""
        written(None)


class LearnerPort:
    """Receives everything and sends only `NON_BINDING_MESSAGES` and `RELAY_MESSAGES`."""

    def __init__(self, port: Port) -> None:
        self._port = port

    def send(self, to: OfficeId, message: Message) -> None:
        """Send to one peer, unless the message would be a promise."""
        if isinstance(message, NON_BINDING_MESSAGES) or type(message) in RELAY_MESSAGES:
            self._port.send(to, message)

    def broadcast(self, message: Message) -> None:
        """Pass on only entries that were signed and acknowledged before the quarantine, so that they are not lost."""
        if type(message) in RELAY_MESSAGES:
            self._port.broadcast(message)

    def take_message(self) -> tuple[OfficeId, Message] | None:
        """Return the next queued message; None if there is none."""
        return self._port.take_message()
