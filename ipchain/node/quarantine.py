"""An office that has forgotten what it said: it listens, applies what others decided, serves it, and promises nothing.

What it forgot, others have heard, so under its old key it must not vote, acknowledge, propose or sign entries again.
Four things see to that, each enough by itself for what it covers:

- its core is one that cannot vote: it only follows decisions (`consensus.catalogue`, `Model.learner`);
- its port lets through nothing but questions for decisions and answers with them;
- its keeper writes nothing: only damaged records that colleagues give back change the folder (`mending`);
- its window takes nothing in (`inside`).

It fetches what it missed again after every start.

Not here: how a store comes into quarantine (`durability.recovery`), how an office is readmitted.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message, Record
from ipchain.names import OfficeId
from ipchain.node.host import Port
from ipchain.node.record_writer import Kept
from ipchain.node.wire.node_messages import ASIDES

HARMLESS: Final[tuple[type[Message], ...]] = (
    *(said for model in MODELS.values() for said in model.learner_messages),
    *ASIDES,
)
"""What it may say: where it stands, what others decided, and what processes say to each other beside that."""


class LearnerWriter:
    """Keeps nothing, and says so at once: nothing that leaves rests on it."""

    def keep(self, records: Sequence[Record], kept: Kept) -> None:
        """Done."""
        kept(None)


class LearnerPort:
    """Hears everything and says only what is harmless."""

    def __init__(self, port: Port) -> None:
        self._port = port

    def send(self, to: OfficeId, message: Message) -> None:
        """To one other member, if it promises nothing."""
        if isinstance(message, HARMLESS):
            self._port.send(to, message)

    def broadcast(self, message: Message) -> None:
        """Nothing that all should hear is harmless."""

    def next(self) -> tuple[OfficeId, Message] | None:
        """The oldest message that waits."""
        return self._port.next()
