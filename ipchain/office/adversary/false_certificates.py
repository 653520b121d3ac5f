"""Attacks with false quorum certificates that a Byzantine office assembles from genuine signatures.

A certificate that it merely forwards usually arrives when the others have a valid one, so they do not examine it.
These forgeries are therefore sent first, and the genuine message follows.

Not here: certificates with altered fields (`forgery`, `variation`), and protocols supplied as plugins (`by_type`).
"""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from msgspec.structs import asdict

from ipchain.consensus.core import Message
from ipchain.consensus.message_table import MessageTable
from ipchain.foundation.names import Micros
from ipchain.office.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.office.adversary.message_parts import walk, with_part

Outbox = Sequence[OutgoingMessage]

_QUORUM_FIELDS: Final = frozenset(("signers", "signatures"))
_MAX_OLD_CERTIFICATES: Final = 4


def find_certificate_types(table: MessageTable, vote_type: type[Message]) -> Iterator[Any]:
    """Yield the message types that certify a quorum of such votes; none if `vote_type` is no vote."""
    certificate_fields = {*vote_type.__struct_fields__, *_QUORUM_FIELDS} - {"signature"}
    for message_type in table.kinds:
        if table.kinds[vote_type].role == "vote" and set(message_type.__struct_fields__) == certificate_fields:
            yield message_type


def certify_own_vote(context: AttackContext, _now: Micros, outbox: Outbox) -> Outbox:
    """Before a vote, broadcast a certificate made of that vote: alone, repeated, or in the name of every member."""
    vote: Any = outbox[0].message
    if not context.has_role(vote, "vote"):
        return outbox
    certificate_type = next(find_certificate_types(context.message_table, type(vote)), None)
    if certificate_type is None:
        return outbox

    members = context.honest_office.roster.at(context.honest_office.height).offices
    signers = context.rng.choose(((context.me,), (context.me,) * len(members), members))
    vote_fields = {name: value for name, value in asdict(vote).items() if name != "signature"}
    certificate = certificate_type(**vote_fields, signers=signers, signatures=(vote.signature,) * len(signers))
    return [*(OutgoingMessage(receiver, certificate, is_forged=True) for receiver in context.other_offices), *outbox]


def substitute_old_certificates(context: AttackContext, _now: Micros, outbox: Outbox) -> Outbox:
    """Before a message, send copies in each of which one certificate, at any depth, is replaced by an earlier one."""
    message = outbox[0].message
    if type(message) not in context.message_table.kinds:
        return outbox
    certificates = [(path, part) for path, part in walk(message) if path and getattr(part, "signers", None)]
    old_certificates = context.remembered_messages.setdefault("old-proof", [])

    forgeries = [
        with_part(message, path, old_certificate)
        for path, certificate in certificates
        for old_certificate in old_certificates
        if type(old_certificate) is type(certificate) and old_certificate != certificate
    ]
    for _, certificate in certificates:
        if certificate not in old_certificates:
            old_certificates.append(certificate)
    del old_certificates[:-_MAX_OLD_CERTIFICATES]

    # Most messages have one certificate. Those with more come only after a failure, so they are never skipped.
    if not forgeries or (len(certificates) == 1 and context.rng.happens(3, 4)):
        return outbox
    if context.is_own(message):
        forgeries = [context.sign(forgery) for forgery in forgeries]
    forged_copies = [outgoing._replace(message=forgery, is_forged=True) for forgery in forgeries for outgoing in outbox]
    return [*forged_copies, *outbox]
