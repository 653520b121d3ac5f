"""Evidence of equivocation: two conflicting statements signed by one office.

Any office can verify it: only the accused can have made the signatures, and an honest office never signs conflicting
statements (`safety_kernel`). `MessageTable.questions` says which statements of a protocol conflict.

Not here: misbehaviour that leaves no two signatures (silence, false proofs, votes against a lock), and the search for
evidence (`ipchain.office.equivocation_detector`).
"""

from contextlib import suppress
from functools import lru_cache
from typing import Annotated, Any, Final, NamedTuple

from msgspec import Meta, Raw, Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import Offence, Question
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import OfficeId, Signature
from ipchain.identity.keys import Verifier

LONGEST: Final = 4_096
"""Maximum size of a statement in bytes, far above any honest one."""

StatementField = Annotated[bytes, Meta(max_length=LONGEST)]
SignatureField = Annotated[Signature, Meta(min_length=64, max_length=64)]

QUESTIONS: Final = {model.message_table.purpose: model.message_table.questions for model in MODELS.values()}


class Heard(Struct, frozen=True, array_like=True, gc=False, tag=260):
    """A signed statement of an office."""

    office: OfficeId
    statement: StatementField
    signature: SignatureField


class Evidence(Struct, frozen=True, array_like=True, gc=False, tag=261):
    """Two statements of the office `against`, each with its signature. Also a message."""

    against: OfficeId
    purpose: str
    first: StatementField
    first_signature: SignatureField
    second: StatementField
    second_signature: SignatureField


class Asked(NamedTuple):
    """The subject of a statement: its kind and identifying fields. `offence` names a conflict on that subject."""

    kind: str
    fields: tuple[Any, ...]
    offence: Offence


# Offices in one process decode the same statements.
@lru_cache(maxsize=4096)
def asked(purpose: str, statement: bytes) -> Asked | None:
    """Return the subject of a statement; None if it is malformed or cannot conflict with another.

    A peer chooses these bytes freely, so only the fields of the subject are decoded, and only as scalars.
    """
    try:
        parts = decode(statement, tuple[Raw, ...])
        kind = decode(bytes(parts[0]), str) if parts else ""
        question: Question | None = QUESTIONS.get(purpose, {}).get(kind)
        if question is None or len(parts) <= max(question.fields):
            return None
        return Asked(kind, tuple(_decode_scalar(bytes(parts[index])) for index in question.fields), question.offence)
    except EncodingError:
        return None


def _decode_scalar(raw: bytes) -> int | str | bytes:
    """Raise EncodingError for any other type."""
    with suppress(EncodingError):
        return decode(raw, int)
    with suppress(EncodingError):
        return decode(raw, bytes)
    return decode(raw, str)


def proven(evidence: Evidence, verifier: Verifier) -> Asked | None:
    """Return the subject on which the office equivocated; None if the evidence is invalid. Never raises."""
    first, second = asked(evidence.purpose, evidence.first), asked(evidence.purpose, evidence.second)
    if first is None or first != second or evidence.first == evidence.second:
        return None
    signed = (
        (evidence.first, evidence.first_signature),
        (evidence.second, evidence.second_signature),
    )
    if all(
        verifier.verify(evidence.against, evidence.purpose, statement, signature) for statement, signature in signed
    ):
        return first
    return None
