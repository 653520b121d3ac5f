"""What an outsider needs to check certificates: a consortium's members, weights and public keys over time.

The verifier gets it from somebody he trusts, never from a certificate. Its file is JSON. Time is counted in blocks.

A block is checked with the members and keys of its time. The issuer must be a member today and sign with today's key,
because a thief or a former member can backdate anything. A voucher also counts under a key that its office has retired
as planned. One that no longer counts does no harm while enough others do. See docs/certificate-format.md.

Not here: the rules of the check (`certificate.check`), and the words for its result (`ipchain.report.verification`).
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta, Struct

from ipchain.consensus.catalogue import MODELS, certified_by
from ipchain.consensus.quorum import weak_certificate
from ipchain.encoding import encode
from ipchain.identity.key_history import KeyHistory, Tenure
from ipchain.identity.keys import forged_one_by_one, signed_with
from ipchain.identity.purposes import KeyRole, role_of
from ipchain.identity.roster import Member, Membership, Roster
from ipchain.interop import certificate, certificate_file
from ipchain.interop.certificate_file import CertificateFile
from ipchain.interop.extract_check import contradiction
from ipchain.ledger import transaction
from ipchain.ledger.chain import Chain
from ipchain.names import Height, OfficeId
from ipchain.text_files import text_in

SUFFIX: Final = ".keys.json"
SIMULATED: Final = "simulated/"
"""How the network of a run is named. Every signature covers the name, and no real network has a slash in it."""

OTHER_NETWORK: Final = "other-network"
EXTRACT_NOT_SIGNED: Final = "extract-signature-wrong"
SIGNER_CHANGED: Final = "signer-changed"

_Block = Annotated[int, Meta(ge=0, lt=1 << 62)]
_Code = Annotated[OfficeId, Meta(pattern=r"^[A-Z]{2}\Z")]


class Seats(Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """The members who decide from this block on, with their voting weights. Only the model `hub` has a hub."""

    from_block: _Block
    weights: Annotated[dict[_Code, Annotated[int, Meta(ge=1, lt=1 << 62)]], Meta(min_length=1)]
    hub: _Code | None = None


class Key(Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A public key in hexadecimal, with the fields of its `Tenure`.

    `retired`: an event key that was replaced as planned, like all that its office has replaced since.
    """

    office: _Code
    role: KeyRole
    key: Annotated[str, Meta(pattern=r"^[0-9a-f]{64}\Z")]
    from_block: _Block
    until_block: _Block | None = None
    revoked: bool = False
    contested_after: _Block | None = None
    retired: bool = False


class ConsortiumKeys(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True, omit_defaults=True):
    """`height` is the last block of which it knows; None for a consortium file, which knows of none.

    `members` order the ledger. `other_members` only issue certificates, as `former_other_members` did.
    """

    version: Literal[1] = msgspec.field(name="ipchain-keys")
    warning: str = ""
    network: str
    model: Literal["raft", "pbft", "hotstuff", "tendermint", "authority", "hub"]
    height: _Block | None = None
    members: tuple[Seats, ...]
    other_members: tuple[_Code, ...] = ()
    former_other_members: tuple[_Code, ...] = ()
    refounded_after: tuple[_Block, ...] = ()
    keys: tuple[Key, ...]

    def __post_init__(self) -> None:
        firsts = [one.from_block for one in self.members]
        if firsts[:1] != [1] or firsts != sorted(set(firsts)):
            raise ValueError("'members' must begin with block 1 and rise")

    @property
    def is_of_a_run(self) -> bool:
        """True if the secret keys follow from a seed, so that anybody can sign with them."""
        return self.network.startswith(SIMULATED)

    def seats_at(self, height: Height) -> Seats:
        """The members who decide this block (>= 1)."""
        return next(one for one in reversed(self.members) if one.from_block <= height)

    def history(self) -> KeyHistory:
        """The keys by office and role."""
        tenures = defaultdict[tuple[OfficeId, KeyRole], list[Tenure]](list)
        for one in self.keys:
            tenures[one.office, one.role].append(
                Tenure(bytes.fromhex(one.key), one.from_block, one.until_block, False, one.revoked, one.contested_after)
            )
        return KeyHistory(self.network, {place: tuple(held) for place, held in tenures.items()})


def seats_of(roster: Roster) -> Iterator[Seats]:
    """Each membership of the roster."""
    height: Height | None = 0
    while height is not None:
        yield Seats(height + 1, {one.office: one.weight for one in roster.at(height).members})
        height = roster.until(height)


def keys_in(history: KeyHistory) -> Iterator[Key]:
    """The keys of the history that sign certificates and votes."""
    for office in sorted({office for office, _ in history.tenures}):
        for role in (KeyRole.CONSENSUS, KeyRole.EVENT):
            held = history.tenures[office, role]
            for place, one in enumerate(held):
                yield Key(
                    office, role, one.key.hex(), one.from_height, one.until_height, one.revoked, one.contested_after,
                    retired=role is KeyRole.EVENT and _is_retired(*held[place:]),
                )  # fmt: skip


def _is_retired(key: Tenure, *later: Tenure) -> bool:
    """A later theft counts too: the thief may have found the old keys beside the new one."""
    return bool(later) and not key.revoked and all(one.succeeds and not one.revoked for one in later)


def keys_text(keys: ConsortiumKeys) -> bytes:
    """The bytes of the keys file."""
    return msgspec.json.format(msgspec.json.encode(keys), indent=2) + b"\n"


def read_keys(raw: bytes) -> ConsortiumKeys:
    """The keys in a keys file. Raises msgspec.DecodeError."""
    return msgspec.json.decode(text_in(raw), type=ConsortiumKeys)


def fault_of(file: CertificateFile, keys: ConsortiumKeys) -> str:
    """The reason code for which these keys do not confirm the certificate; empty if they do."""
    if file.network != keys.network:
        return OTHER_NETWORK
    if reason := _fault_by_any_key(file, keys) or contradiction(file, of_a_run=keys.is_of_a_run):
        return reason
    shown, today = file.certificate, keys.members[-1].weights
    now = _Signatures(keys.history(), lambda one: one.until_height is None)
    if not (
        shown.issuer in {*today, *keys.other_members}
        and now.verify(shown.issuer, certificate.PURPOSE, shown.header.digest, shown.signature)
        and now.verify(shown.issuer, certificate_file.PURPOSE, file.statement, file.signature)
    ):
        return SIGNER_CHANGED
    counted = vouched_by(file, keys)
    needed = weak_certificate(sum(today.values())) if MODELS[keys.model].trust == "may lie" else 1
    if sum(today[office] for office in counted) >= needed:
        return ""
    return certificate.NOT_PROVEN if len(counted) == len(shown.vouchers) else SIGNER_CHANGED


def vouched_by(file: CertificateFile, keys: ConsortiumKeys) -> tuple[OfficeId, ...]:
    """The offices whose vouchers count: today's validators, with today's key or one retired after the block."""
    header = file.certificate.header
    counting = tuple(
        one for one in keys.keys if one.until_block is None or (one.retired and one.until_block > header.height)
    )
    signatures = _Signatures(msgspec.structs.replace(keys, keys=counting).history(), lambda _: True)
    statement = encode((header.digest, file.certificate.index))
    return tuple(
        office
        for office, signature in file.certificate.vouchers
        if office in keys.members[-1].weights
        and signatures.verify(office, certificate.VOUCHER_PURPOSE, statement, signature)
    )


def _fault_by_any_key(file: CertificateFile, keys: ConsortiumKeys) -> str:
    """What is wrong even if issuer and vouchers may be former members, with any key that they ever had."""
    shown, model = file.certificate, MODELS[keys.model]
    height, ever = shown.header.height, _Signatures(keys.history(), lambda _: True)
    reason = certificate.check(
        shown,
        _membership(keys.seats_at(height).weights),
        ever,
        Chain(),
        needs_quorum=model.proves,
        issuers=_membership({office: 1 for seats in keys.members for office in seats.weights}),
        other_issuers=keys.other_members + keys.former_other_members,
        trusts_members=model.trust != "may lie",
        base=max((base for base in keys.refounded_after if base < height), default=0),
    )
    if reason not in {"", certificate.NOT_PROVEN}:
        return reason
    # `check` leaves three things to an office's own ledger: the key that an entry names, the model, and who is the hub.
    entry = shown.entry
    if not ever.about(height).verify(entry.content.office, transaction.PURPOSE, entry.body, entry.signature):
        return certificate.ENTRY_NOT_SIGNED
    if type(shown.proof) is not (model.certificate.struct if model.certificate else type(None)):
        return certificate.NOT_DECIDED
    if keys.model == "hub" and certified_by(shown.proof) != (keys.seats_at(height).hub,):
        return certificate.NOT_DECIDED
    if not ever.verify(shown.issuer, certificate_file.PURPOSE, file.statement, file.signature):
        return EXTRACT_NOT_SIGNED
    return ""


def _membership(weights: dict[OfficeId, int]) -> Membership:
    return Membership(tuple(Member(office, weight=weight) for office, weight in weights.items()))


class _Signatures(Struct, frozen=True):
    """A `keys.Verifier` that accepts the keys of a history that `count`."""

    history: KeyHistory
    counts: Callable[[Tenure], bool]

    def verify(self, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        return any(
            signed_with(one.key, self.history.network, office, purpose, statement, signature)
            for one in self.history.tenures.get((office, role_of(purpose)), ())
            if self.counts(one)
        )

    def forged(
        self, purpose: str, statement: bytes, offices: Sequence[OfficeId], signatures: Sequence[bytes]
    ) -> tuple[int, ...]:
        return forged_one_by_one(self, purpose, statement, offices, signatures)

    def about(self, height: Height) -> "_Signatures":
        """The keys of that block, and later ones unless revoked: see `key_history.HistoricalVerifier`."""
        return _Signatures(
            self.history, lambda one: one.holds_at(height) or (one.from_height > height and not one.revoked)
        )
