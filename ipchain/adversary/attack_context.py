"""What a liar knows while it makes up its letters: its own hand, the words of its protocol, who lies with it.

A *letter* is one message to one office. An honest office that broadcasts sends everybody the same one; a liar looks at
each of them. Every way to lie is a function from letters to letters, so that several can be put one after the other.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ipchain.consensus.catalogue import Settings, model_of
from ipchain.consensus.core import Message
from ipchain.consensus.message_table import MembersRef, MessageKind, MessageTable, Role, field_of, signed, with_field
from ipchain.encoding import digest, encode
from ipchain.identity.keys import Signer
from ipchain.ledger.block import Batch
from ipchain.names import Micros, OfficeId
from ipchain.office.equivocation_detector import current_members
from ipchain.office.office import Office
from ipchain.random_streams import RandomStream


class OutgoingMessage(NamedTuple):
    """One message to one office, which leaves after so long. `is_false`: no honest office would have written it."""

    to: OfficeId
    message: Message
    after_us: Micros = 0
    is_false: bool = False


NO_WORD = MessageKind("repair")
"""What is known of messages that no table tells of."""


@dataclass(slots=True)
class AttackContext:
    """What one liar knows. `others` are all other offices; `liars` those that lie in this run, itself included.

    `memory` is for what a way to lie has to remember, by its own name.
    """

    honest: Office
    hand: Signer
    settings: Settings
    dice: RandomStream
    others: tuple[OfficeId, ...]
    liars: frozenset[OfficeId]
    memory: dict[str, list[Message]] = field(default_factory=dict)
    _false_side: frozenset[OfficeId] = frozenset()
    _contrary: tuple[Message | None, Message | None] = (None, None)

    def __post_init__(self) -> None:
        # All liars part the honest offices alike, so that each of those hears one story.
        self._false_side = frozenset([office for office in self.others if office not in self.liars][1::2])

    @property
    def me(self) -> OfficeId:
        """Who lies."""
        return self.hand.office

    @property
    def message_table(self) -> MessageTable:
        """The words of its protocol."""
        return model_of(self.settings).message_table

    @property
    def among(self) -> MembersRef:
        """Who agrees on the next block."""
        return current_members(self.settings, self.honest)

    def word(self, message: Message) -> MessageKind:
        """What is known of this kind of message."""
        return self.message_table.words.get(type(message), NO_WORD)

    def is_for(self, message: Message, *roles: Role) -> bool:
        """True when the message has one of these uses."""
        word = self.message_table.words.get(type(message))
        return word is not None and word.role in roles and (word.role != "proposal" or word.batch(message) is not None)

    def is_own(self, message: Message) -> bool:
        """False for words of others that it hands on, as far as signatures tell."""
        word = self.word(message)
        if word.signs is None:
            return True
        own = self.hand.sign(self.message_table.purpose, word.signs(message, self.among))
        return bool(field_of(message, word.signature) == own)

    def hears_the_other_story(self, office: OfficeId) -> bool:
        """The honest offices in two halves: this one is in the half that is told something else."""
        return office in self._false_side

    def signed(self, message: Message) -> Message:
        """The same message with its own signature under what it says now."""
        return signed(message, self.word(message), self.among, self.hand, self.message_table.purpose)

    def contrary(self, message: Message) -> Message | None:
        """Another answer to the same question, properly signed; None where the message leaves it no choice."""
        if self._contrary[0] is not message:
            self._contrary = (message, self._other_answer(message) if self.is_own(message) else None)
        return self._contrary[1]

    def _other_answer(self, message: Message) -> Message | None:
        word = self.word(message)
        batch = word.batch(message)
        if batch is not None:
            return self.signed(word.with_batch(message, other_batch(batch)))
        if not word.choice:
            return None
        choice = field_of(message, word.choice)
        return self.signed(with_field(message, word.choice, not choice if isinstance(choice, bool) else digest(choice)))


def other_batch(batch: Batch) -> Batch:
    """Just as good a batch of the same office, without the last entry; of one entry alone, a moment younger."""
    if len(batch.entries) > 1:
        return Batch(batch.proposer, batch.proposed_at, batch.entries[:-1])
    return Batch(batch.proposer, batch.proposed_at + 1, batch.entries)


def garbled(message: Message) -> bytes:
    """64 bytes that are nobody's signature, different for every message."""
    return digest(encode(message)) * 2


Says = Callable[[AttackContext, Micros, Sequence[OutgoingMessage]], Sequence[OutgoingMessage]]
"""What becomes of the letters with one message, before they leave."""

Hears = Callable[[AttackContext, OfficeId, Message], Message | None]
"""What the honest office inside is given to hear instead; None for nothing."""

Adds = Callable[[AttackContext, Micros], Sequence[OutgoingMessage]]
"""What it writes without being asked, once a second."""

Answers = Callable[[AttackContext, OfficeId, Message], Sequence[OutgoingMessage]]
"""What it writes because it heard a message."""
