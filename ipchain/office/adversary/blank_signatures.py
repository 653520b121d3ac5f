"""Lets a Byzantine office sign an altered message, although only the protocol's code knows which bytes are signed.

The attacker puts a placeholder, called a *blank*, in place of its signature. The first time that any office verifies
the blank as the attacker's, it becomes the attacker's signature of that statement, and of no other. An attacker that
knew the statement could have signed it, so a blank gives it no more power than its key does.
"""

from collections.abc import Callable, Sequence
from dataclasses import replace

from msgspec import Struct

from ipchain.consensus.core import Core, CoreContext
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Height, OfficeId, Signature
from ipchain.identity.keys import Signer, Verifier, forged_one_by_one


class BlankSignatures:
    """The placeholder signatures ("blanks") of one run.

    It also serves as a factory of consensus cores whose signer and verifier report to it.
    """

    def __init__(self, make_core: Callable[[CoreContext], Core]) -> None:
        self._make_core = make_core
        self.signer_by_signature: dict[bytes, OfficeId] = {}
        """The office that made each signature and blank."""
        self._statements: dict[bytes, tuple[str, bytes] | None] = {}
        """The purpose and statement that each blank is bound to; None until it is first verified."""

    def __call__(self, context: CoreContext) -> Core:
        """Create the consensus core of one office."""
        signer = _RecordingSigner(context.signer, self)
        verifier = _BlankAcceptingVerifier(context.verifier, self)
        return self._make_core(replace(context, signer=signer, verifier=verifier))

    def issue_blank(self, office: OfficeId) -> bytes:
        """Issue a new blank to this office."""
        blank = digest_of(("blank", len(self._statements))) * 2
        self.signer_by_signature[blank] = office
        self._statements[blank] = None
        return blank

    def bind_blank(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """Return whether the signature is this office's blank for the statement. An unused blank is bound to it now."""
        if (
            type(signature) is not bytes
            or signature not in self._statements
            or self.signer_by_signature[signature] != office
        ):
            return False
        if self._statements[signature] is None:
            self._statements[signature] = (purpose, statement)
        return self._statements[signature] == (purpose, statement)


class _RecordingSigner(Struct, frozen=True):
    signer: Signer
    blanks: BlankSignatures

    @property
    def office(self) -> OfficeId:
        return self.signer.office

    def sign(self, purpose: str, statement: bytes) -> Signature:
        signature = self.signer.sign(purpose, statement)
        self.blanks.signer_by_signature[signature] = self.office
        return signature

    def about(self, height: Height) -> Signer:
        return _RecordingSigner(self.signer.about(height), self.blanks)


class _BlankAcceptingVerifier(Struct, frozen=True):
    verifier: Verifier
    blanks: BlankSignatures

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        if self.verifier.verify(office, purpose, statement, signature):
            return True
        return self.blanks.bind_blank(office, purpose, statement, signature)

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> Verifier:
        return _BlankAcceptingVerifier(self.verifier.about(height), self.blanks)
