"""Evidence: two signed statements of one office that answer one question in two ways.

Whoever gets it can check it alone: both signatures are the office's own, so nobody else can have made it, and an honest
office never signs two answers (`safety_kernel`). Which statements ask the same question is told by the protocol's table
(`message_table.Speech.questions`); the check is the same for all.

Not here: lies that leave no two signatures (silence, false proofs, votes against a lock), and who looks for evidence
(`ipchain.office.equivocation_detector`).
"""

from functools import lru_cache
from typing import Annotated, Any, Final, NamedTuple

from msgspec import Meta, Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import Offence, Question
from ipchain.encoding import decode
from ipchain.errors import EncodingError
from ipchain.identity.keys import Verifier
from ipchain.names import OfficeId, Signature

LONGEST: Final = 4_096
"""Bytes of a statement; no honest one comes near it."""

StatementField = Annotated[bytes, Meta(max_length=LONGEST)]
SignatureField = Annotated[Signature, Meta(min_length=64, max_length=64)]

QUESTIONS: Final = {model.message_table.purpose: model.message_table.questions for model in MODELS.values()}


class Heard(Struct, frozen=True, array_like=True, gc=False, tag=260):
    """What an office said, with its signature, for the purpose of its protocol."""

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
    """The question that a statement answers: its kind, and the fields that ask. `offence`: what two answers are."""

    kind: str
    fields: tuple[Any, ...]
    offence: Offence


# Where many offices live in one process, they take the same notes.
@lru_cache(maxsize=4096)
def asked(purpose: str, statement: bytes) -> Asked | None:
    """What the statement answers; None where it binds nobody to one answer, or is none."""
    try:
        parts = decode(statement, tuple)
    except EncodingError:
        return None
    kind = parts[0] if parts else None
    question: Question | None = QUESTIONS.get(purpose, {}).get(kind) if isinstance(kind, str) else None
    if question is None or len(parts) <= max(question.fields):
        return None
    return Asked(str(kind), tuple(parts[place] for place in question.fields), question.offence)


def proven(evidence: Evidence, verifier: Verifier) -> Asked | None:
    """The question that the office answered twice; None where the evidence proves nothing. Never raises."""
    first, second = asked(evidence.purpose, evidence.first), asked(evidence.purpose, evidence.second)
    if first is None or first != second or evidence.first == evidence.second:
        return None
    signed = (
        (evidence.first, evidence.first_signature),
        (evidence.second, evidence.second_signature),
    )
    if all(verifier.verify(evidence.against, evidence.purpose, said, signature) for said, signature in signed):
        return first
    return None
