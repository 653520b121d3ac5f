"""Records the messages that Byzantine offices forged or withheld, so that a rerun can explain an attack.

The trace has only the event `Lied`, without the contents of the messages. To get those, run the scenario inside the
context manager of this module.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Final, NamedTuple

from ipchain.consensus.core import Message
from ipchain.foundation.names import Micros, OfficeId
from ipchain.office.adversary.message_parts import is_homogeneous_collection, list_parts


class ByzantineDeviation(NamedTuple):
    """One forged or withheld message, at the Byzantine office's own time.

    `sent_message` is the very object that the network carries, or None if the message was withheld. `honest_message` is
    what the honest office would have sent, or None if the attack added a message of its own.
    A quorum that a double counts is recorded as its message to its own office.
    """

    at_us: Micros
    office: OfficeId
    behaviour: str
    to: OfficeId
    sent_message: Message | None
    honest_message: Message | None


RECORDED_DEVIATIONS: Final[ContextVar[list[ByzantineDeviation] | None]] = ContextVar("recorded lies", default=None)


@contextmanager
def record_deviations() -> Iterator[list[ByzantineDeviation]]:
    """Collect the forged and withheld messages of this thread's simulations. Their traces are not affected."""
    lies: list[ByzantineDeviation] = []
    token = RECORDED_DEVIATIONS.set(lies)
    try:
        yield lies
    finally:
        RECORDED_DEVIATIONS.reset(token)


def diff_messages(
    original: object, altered: object, path: tuple[str, ...] = ()
) -> Iterator[tuple[str, object, object]]:
    """Yield each field in which two messages differ: its path, such as `prepared.round`, and both values.

    Items that only moved within their list are left out.
    """
    old_parts = list_parts(original)
    new_parts = list_parts(altered)
    if type(original) is not type(altered) or len(old_parts) != len(new_parts) or not old_parts:
        if original != altered:
            yield ".".join(path), original, altered
        return

    names = getattr(original, "__struct_fields__", range(len(old_parts)))
    comparisons = list(zip(names, old_parts, new_parts, strict=True))
    if is_homogeneous_collection(original):
        removed_indexes = [index for index, part in enumerate(old_parts) if part not in new_parts]
        added_parts = [part for part in new_parts if part not in old_parts]
        if removed_indexes and len(removed_indexes) == len(added_parts):
            replacements = zip(removed_indexes, added_parts, strict=True)
            comparisons = [(index, old_parts[index], new_part) for index, new_part in replacements]

    for name, old_part, new_part in comparisons:
        yield from diff_messages(old_part, new_part, (*path, str(name)))
