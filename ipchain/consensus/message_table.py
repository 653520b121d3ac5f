"""What each message of a protocol says, as a table: who reads it needs to know no protocol.

A *word* tells of one kind of message what it is for, which of its fields name the question it answers (round and
height) and which the answer (choice), what its sender signs, and which batch it carries. With that, anybody can
compare what an office said with what it said before (`evidence`), and a dishonest office can say something else than
its honest core wanted to, with its own signature under it (`ipchain.adversary`).

Each protocol fills in one `Speech`, in the file `message_table.py` of its package; `catalogue` leads to it.

Not here: what an honest replica says when (`core.py` of each protocol).
"""

from collections.abc import Callable, Mapping
from typing import Any, Final, Literal, NamedTuple, TypeVar

from msgspec.structs import replace

from ipchain.consensus.core import CoreStatus, Message
from ipchain.identity.keys import Signer
from ipchain.ledger.block import Batch
from ipchain.names import Digest, Micros, OfficeId, Signature

Role = Literal["proposal", "vote", "change", "certificate", "checkpoint", "repair", "reply"]
"""What a message is for. `change`: it gives up a leader, or stands for election; `reply`: it answers a reader."""

Offence = Literal["equivocation", "double-vote"]
"""What two answers to one question are called. Every one is an equivocation; two votes are a double vote besides."""

Path = tuple[str, ...]
"""Fields inside fields: the last one holds the value."""


class MembersRef(NamedTuple):
    """Among whom something is said: their epoch, and their name where statements bear it."""

    epoch: int
    name: Digest


class MessageKind(NamedTuple):
    """One kind of message. An empty path: it has no such field.

    `signs` gives the bytes under the signature, None where nothing is signed. `batch` reads the batch it carries;
    `with_batch` is the same message with another one, not signed anew; a proof beside it names the other one, too, or
    nobody would ever look at its signatures. `bare`: the same message as if its sender had
    nothing to show; None where it shows no proofs of its own.
    """

    role: Role
    round: Path = ()
    height: Path = ()
    choice: Path = ()
    signature: Path = ()
    signs: Callable[[Any, MembersRef], bytes] | None = None
    batch: Callable[[Any], Batch | None] = lambda _message: None
    with_batch: Callable[[Any, Batch], Message] = lambda message, _batch: message
    bare: Callable[[Any], Message] | None = None


class Question(NamedTuple):
    """A kind of statement that leaves its office one answer, for ever. `fields`: the places that ask, in its bytes."""

    fields: tuple[int, ...]
    offence: Offence


class MessageTable(NamedTuple):
    """What can be said in one protocol.

    `purpose` is that of its signatures, `questions` are by the kind of statement. `among` names the members of an
    epoch as statements do, from the settings and the members. `campaign` is what an office says that wants another
    leader although there is one, not signed yet; None where leaders do not change. `patience_us` is how long a silent
    leader is waited for.
    """

    purpose: str
    words: Mapping[type[Message], MessageKind]
    questions: Mapping[str, Question]
    among: Callable[[Any, Any], Digest]
    campaign: Callable[[CoreStatus, OfficeId, MembersRef], Message] | None
    patience_us: Callable[[Any], Micros]


Said = TypeVar("Said", bound=Message)

NOT_NAMED: Final = Digest(bytes(32))
"""The name of the members where statements bear none."""


def field_of(message: Any, path: Path) -> Any:
    """The value at the end of the path."""
    for name in path:
        message = getattr(message, name)
    return message


def with_field(message: Said, path: Path, value: object) -> Said:
    """The same message with this value at the end of the path."""
    name, *rest = path
    if rest:
        value = with_field(getattr(message, name), tuple(rest), value)
    return replace(message, **{name: value})


def signed(message: Message, word: MessageKind, among: MembersRef, hand: Signer, purpose: str) -> Message:
    """The message with this office's signature under what it says now; itself where nothing is signed."""
    if word.signs is None:
        return message
    signature: Signature = hand.sign(purpose, word.signs(message, among))
    return with_field(message, word.signature, signature)
