"""The bytes that replicas sign: one canonical encoding for each kind of statement.

The kind is part of the bytes, so that no signature counts for another kind.
Source: PBFT paper, sections 4.2 to 4.4; what the paper authenticates message by message is signed here.
"""

from functools import lru_cache
from typing import Final

from ipchain.consensus.pbft.messages import CheckpointCertificate, PreparedCertificate, ReissuedPrePrepare, ViewChange
from ipchain.foundation.encoding import digest_of, encode
from ipchain.foundation.names import Digest, OfficeId

PURPOSE: Final = "pbft"

PRE_PREPARE: Final = "pre-prepare"
PREPARE: Final = "prepare"
COMMIT: Final = "commit"
CHECKPOINT: Final = "checkpoint"
VIEW_CHANGE: Final = "view-change"
NEW_VIEW: Final = "new-view"


# All voters sign and verify the same bytes, so replicas in one process share the encoding.
@lru_cache(maxsize=1024)
def vote_statement(kind: str, view: int, sequence: int, digest: bytes) -> bytes:
    """Encode the signed bytes of a PRE-PREPARE, PREPARE or COMMIT. They are the same for every voter."""
    return encode((kind, view, sequence, digest))


def checkpoint_statement(epoch: int, sequence: int, digest: bytes) -> bytes:
    """Encode the signed bytes of a CHECKPOINT. They include the epoch, which a lagging replica may not know."""
    return encode((CHECKPOINT, epoch, sequence, digest))


def view_change_content(stable: CheckpointCertificate, prepared: tuple[PreparedCertificate, ...]) -> Digest:
    """Hash the content of a VIEW-CHANGE: its stable checkpoint (C) and prepared certificates (P)."""
    return digest_of((stable, prepared))


def view_change_statement(view: int, office: OfficeId, content: Digest) -> bytes:
    """Encode the signed bytes of a VIEW-CHANGE. `content` is the result of `view_change_content`."""
    return encode((VIEW_CHANGE, view, office, content))


def new_view_statement(
    view: int, view_changes: tuple[ViewChange, ...], carried: tuple[ReissuedPrePrepare, ...]
) -> bytes:
    """Encode the signed bytes of a NEW-VIEW, with the digest of its VIEW-CHANGEs (V) and carried proposals (O)."""
    return encode((NEW_VIEW, view, digest_of((view_changes, carried))))
