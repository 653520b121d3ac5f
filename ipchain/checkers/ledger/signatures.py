"""Checks that every entry is signed by the office that submitted it, and that every honest certificate verifies.

Not here: signing authority inside an office, and ended keys (`ended_keys`).
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from hashlib import sha256
from typing import Final

from ipchain.checkers.entries import asked_for
from ipchain.checkers.second_reading.arrivals import packet_in
from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.errors import EncodingError
from ipchain.identity.keys import Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.interop.certificate import (
    ENTRY_NOT_SIGNED,
    ISSUER_NOT_SIGNED,
    ISSUER_UNKNOWN,
    NOT_DECIDED,
    NOT_PROVEN,
    OTHER_LEDGER,
    VOUCHER_WRONG,
)
from ipchain.ledger.transaction import SignedTransaction, is_signed_by_its_office
from ipchain.names import Micros, OfficeId
from ipchain.rights.actions import Import, Register
from ipchain.trace import (
    BlockCommitted,
    CertificateChecked,
    CertificateIssued,
    DecisionEnacted,
    EntryExecuted,
    Event,
    KeyChanged,
    Refounded,
)


class SignedByItsOffice:
    """The entry is the digest of its body, its office signed it, and it wrote only that office's register.

    A court writes the register that `courts` binds to it: to freeze and unfreeze, or with `orders_any` (the edition
    2027-01) for any act on a right. A packet or its answer writes the register that it names.
    Each pair of body and signature is verified once; executions of the same pair elsewhere are compared with it.
    """

    __slots__ = ("_courts", "_orders_any", "_verified", "_verifier", "tally")
    name: Final = "signed-by-its-office"
    counts_copies: Final = True
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted,)

    def __init__(
        self, verifier: Verifier, courts: Mapping[OfficeId, OfficeId] | None = None, *, orders_any: bool = False
    ) -> None:
        self.tally = CheckCount()
        self._courts = courts or {}
        self._orders_any = orders_any
        self._verifier = verifier
        self._verified: dict[str, EntryExecuted] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """One entry executed at one office."""
        assert isinstance(event, EntryExecuted)
        self.tally.checks += 1
        known = self._verified.get(event.entry)
        same = (
            known is not None
            and known.signer == event.signer
            and known.signature == event.signature
            and known.body == event.body
            and known.reference == event.reference
            and known.verb == event.verb
        )
        broken = "" if same else self._why_not_signed(event)
        if not broken and event.changed not in ((), (event.signer,)) and not self._may_write_another(event):
            broken = "signed.foreign-register"
        if broken:
            self.tally.break_(
                now,
                broken,
                (event.office,),
                ((now, event),),
                office=event.office,
                entry=event.entry[:12],
                signer=event.signer,
                changed=event.changed,
                at=now,
            )
        elif not same:
            self._verified[event.entry] = event

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _may_write_another(self, event: EntryExecuted) -> bool:
        if event.verb in {"freeze", "unfreeze"} or self._is_order(event):
            return event.changed == (self._courts.get(event.signer),)
        if event.verb in {"take", "open"}:
            packet = packet_in(event.body)
            is_own = packet is not None and event.verb == "open" and event.changed == (packet.from_office,)
            return is_own or (packet is not None and event.changed == (packet.to_office,))
        return event.verb in {"settle", "release"} and len(event.changed) == 1

    def _is_order(self, event: EntryExecuted) -> bool:
        """True for an act on a right that a court signed. A dealing must say that it is ordered."""
        action = asked_for(event.body) if self._orders_any and event.signer in self._courts else None
        return action is not None and not isinstance(action, Register | Import) and getattr(action, "ordered", True)

    def _why_not_signed(self, event: EntryExecuted) -> str:
        if sha256(event.body).hexdigest() != event.entry:
            return "signed.other-body"
        entry = SignedTransaction(event.body, event.signature)
        try:
            transaction = entry.content
        except EncodingError:
            return "signed.unreadable"
        if transaction.office != event.signer:
            return "signed.other-office"
        if (transaction.kind, transaction.reference) != (event.verb, event.reference):
            return "signed.other-request"
        if not is_signed_by_its_office(entry, self._verifier):
            return "signed.forged"
        return ""


class CertificatesVerify:
    """An issued certificate verifies at every office that checks it; any other does not.

    `certificate_of` maps each verifying step to the issuing step. If the issuer has changed its key since, either
    result is allowed. So it is if the vouchers are found wanting after members or their keys have changed, or a
    signature is refused by an office whose ledger lacks a change of keys, or a proof by one that lacks a change of
    members, or if a refounding lies between the issue and the check. An issuer that is no member may be
    unknown, and one that has yet to learn of its own new key signs with the old one.
    `of_liars` are the steps in which a dishonest office issues; checkers do not see its events.
    """

    __slots__ = (
        "_certificate_of",
        "_issued",
        "_issued_on",
        "_keys",
        "_ledgers",
        "_loose",
        "_members",
        "_on_ledger",
        "_outside",
        "_vouchers_changed",
        "tally",
    )
    name: Final = "certificates-verify"
    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted,
        CertificateIssued,
        CertificateChecked,
        KeyChanged,
        DecisionEnacted,
        Refounded,
    )

    def __init__(
        self, certificate_of: Mapping[str, str], of_liars: Collection[str] = (), observers: Collection[str] = ()
    ) -> None:
        self.tally = CheckCount()
        self._certificate_of = certificate_of
        self._issued: dict[str, tuple[Micros, CertificateIssued]] = {}
        self._ledgers: dict[OfficeId, str] = {}
        """The refounding that each office has followed last; `_issued_on` has that of each issuer at the time."""
        self._issued_on: dict[str, str | None] = {}
        self._loose = set(of_liars)
        self._outside = set(observers)
        self._vouchers_changed = False
        self._keys: dict[tuple[OfficeId, int], set[OfficeId]] = {}
        """For each change of an event key, by owner and height: the offices that know of it."""
        self._on_ledger: defaultdict[OfficeId, list[tuple[str, ...]]] = defaultdict(list)
        """The entries of each block, by office and height; none where the office has shown no block."""
        self._members: dict[int, set[OfficeId]] = {}
        """The same for each change of members, by height."""

    def observe(self, now: Micros, event: Event) -> None:
        """A certificate was issued or checked; blocks are remembered to know what can be certified."""
        if type(event) is BlockCommitted:
            if event.entries:
                ledger = self._on_ledger[event.office]
                while len(ledger) <= event.height:
                    ledger.append(())
                ledger[event.height] = event.entries
        elif type(event) is CertificateIssued:
            self._issues(now, event)
        elif type(event) is CertificateChecked:
            self._checks(now, event)
        elif type(event) is Refounded:
            self._ledgers[event.office] = event.step
        elif type(event) is KeyChanged and event.role == KeyRole.EVENT.value:
            self._keys.setdefault((event.owner, event.height), set()).add(event.office)
            self._loose.update(step for step, (_, one) in self._issued.items() if one.office == event.owner)
            self._vouchers_changed = True
        elif type(event) is DecisionEnacted and event.kind in {"admit-office", "expel-office"}:
            self._members.setdefault(event.height, set()).add(event.office)
            if not event.obstacle:
                (self._outside.add if event.kind == "expel-office" else self._outside.discard)(event.concerns)
            self._vouchers_changed = True

    def close(self, end: Micros) -> None:
        """Report the guarantee as not tested if no certificate was checked."""
        self.tally.untested = observation_sentence(
            "certificates.none-checked" if self._issued else "certificates.none-issued"
        )

    def _issues(self, now: Micros, event: CertificateIssued) -> None:
        self._issued[event.step], self._issued_on[event.step] = (now, event), self._ledgers.get(event.office)
        if any(owner == event.office and owner not in known for (owner, _), known in self._keys.items()):
            self._loose.add(event.step)
        ledger = self._on_ledger[event.office]
        entries = ledger[event.height] if 0 <= event.height < len(ledger) else ()
        if entries and event.entry not in entries:
            self.tally.break_(
                now,
                "certificates.not-on-ledger",
                (event.office,),
                ((now, event),),
                office=event.office,
                step=event.step,
                height=event.height,
            )

    def _checks(self, now: Micros, event: CertificateChecked) -> None:
        step, ledger = self._certificate_of.get(event.step, ""), self._ledgers.get(event.office)
        if step in self._loose or self._issued_on.get(step, ledger) != ledger:
            return
        if self._vouchers_changed and event.reason in {NOT_PROVEN, VOUCHER_WRONG}:
            return
        is_behind = any(event.office not in known for known in self._keys.values())
        if is_behind and event.reason in {ISSUER_NOT_SIGNED, ENTRY_NOT_SIGNED}:
            return
        lacks_members = any(event.office not in known for known in self._members.values())
        if lacks_members and event.reason in {NOT_DECIDED, ISSUER_UNKNOWN}:
            return
        issued = self._issued.get(step)
        if issued and issued[1].office in self._outside and event.reason == ISSUER_UNKNOWN:
            return
        self.tally.checks += 1
        if event.valid == (issued is not None):
            return
        refused = "certificates.other-ledger" if event.reason == OTHER_LEDGER else "certificates.invalid"
        self.tally.break_(
            now,
            "certificates.from-nowhere" if event.valid else refused,
            (event.office,),
            ((now, event),) if issued is None else (issued, (now, event)),
            office=event.office,
            step=event.step,
            reason=event.reason,
            at=now,
        )
