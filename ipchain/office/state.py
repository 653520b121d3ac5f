"""The replicated state: registers, council (governance), keys and border, all driven by the same entries.

`State.apply` dispatches each entry by its verb. The four parts share one sequence of entry numbers per office, and one
root: the registers mix the results of the others into theirs. The registers refuse offices that the council suspended.

A block skips the dispatch if all its entries are about rights, no vote is open, no key has changed and no act needs
endorsements.

Not here: the meaning of entries (`rights`, `governance`, `interop.border`).
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, Final, cast

from msgspec import structs

from ipchain.encoding import decode, digest_of, encode
from ipchain.errors import EncodingError
from ipchain.governance.constitution import Constitution
from ipchain.governance.council import Council, CouncilMemory, Enacted, Happening
from ipchain.governance.motions import VERBS, Act, Upgrade, decode_act, encode_act, motion_of
from ipchain.governance.settings import FIRST_SETTINGS, LedgerSettings, SettingsChange, settings_in
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.identity.key_changes import KeyAct, change_of_act, decode_key_act, encode_key_act
from ipchain.identity.key_history import KeyHistory
from ipchain.identity.keys import Verifier
from ipchain.interop.border import Border
from ipchain.interop.link import Link
from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.interop.packets import BorderAct, Send, decode_border_act, encode_border_act
from ipchain.ledger.block import Batch
from ipchain.ledger.key_registry import KeyChangeApplied as KeyChangeApplied  # noqa: PLC0414 - released here
from ipchain.ledger.key_registry import KeyRegistry, brings_its_key
from ipchain.ledger.transaction import SignedTransaction, Transaction, endorsements_of, transaction_of
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.office.confidential_request import (
    ConfidentialRequest,
    DepositRequest,
    EndorsedConfidentialRequest,
    EndorsedDepositRequest,
)
from ipchain.office.endorsements import ACTS, NOT_ENDORSED, REFOUND, SENT, Endorsed, Endorsers, Refounding
from ipchain.office.history import DecidedBlocks
from ipchain.office.messages import Inquiry
from ipchain.office.new_day import NEW_DAY, NewDay
from ipchain.office.used_references import OWN_RANGE, UsedReferences, is_last_try
from ipchain.rights import clauses
from ipchain.rights.actions import (
    RECEIVED_PREFIX,
    VERB_OF,
    Action,
    Received,
    decode_action,
    decode_envelope,
    encode_action,
)
from ipchain.rights.calendar import LAST_DAY, latest_day
from ipchain.rights.confidential_action import CONFIDENTIAL_PREFIX, ConfidentialAction, confidential_action_in
from ipchain.rights.law import OfficeLaw, law_in, laws_of
from ipchain.rights.legal_profile import LegalProfile
from ipchain.rights.neighbours import ALONE, Neighbours
from ipchain.rights.receipt import Outcome, Receipt
from ipchain.rights.register import ExecutionCache, Registers
from ipchain.trace import BorderEvent

MOTION: Final = "motion"
"""`Receipt.kind` of an entry of governance, beside the kinds of rights."""

ReadBarrier = Inquiry
"""The class keeps the name of its released written form."""

INQUIRE: Final = "inquire"
"""The verb of a `ReadBarrier` in recordings and control messages."""

Request = Action | ConfidentialAction | Received | Act | KeyAct | BorderAct | ReadBarrier | Endorsed | NewDay
"""Anything that a client can submit to an office."""

CONFIDE: Final = "confide"
"""The verb of a request whose text is not encrypted yet. It is used on the control socket and never stored."""

_WITH_TEXT: Final[Any] = ConfidentialRequest | DepositRequest | EndorsedConfidentialRequest | EndorsedDepositRequest

ENDORSED: Final = "endorsed"
"""The verb of an `Endorsed` request on the control socket."""

KEY: Final = "key"
"""`Receipt.kind` of an entry that changes a key."""

NON_RIGHT_VERBS: Final = frozenset({*VERBS, *KEY_VERBS, REFOUND, NEW_DAY})
"""The verbs of governance, key changes and notes of the day."""

_DISPATCHED_VERBS: Final = frozenset({*NON_RIGHT_VERBS, *BORDER_VERBS})


StateEvent = Happening | KeyChangeApplied | BorderEvent | Refounding
"""An outcome of a block outside the registers."""


@dataclass(frozen=True, slots=True)
class SharedExecutions:
    """Cached executions and laws that the offices of one simulation share."""

    rights: ExecutionCache = field(default_factory=dict)
    council: CouncilMemory = field(default_factory=dict)
    laws: dict[OfficeId, OfficeLaw] = field(default_factory=dict)
    order: dict[Digest, int] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class AdoptedLaw:
    """The values of `OfficeConfig` that a change of law replaces."""

    profiles: Mapping[OfficeId, LegalProfile]
    start: date | None
    unique_references: bool = False


LawReader = Callable[[str], AdoptedLaw | None]
"""Reads the text of a law; None if it is invalid. Raises ComputerError if this version is too old to apply it."""


class State:
    """One office's replica of registers, council, keys and border."""

    __slots__ = (
        "_changes",
        "_endorsers",
        "_read_law",
        "_references",
        "_start",
        "adopted_law",
        "border",
        "council",
        "keys",
        "registers",
        "settings",
    )

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        constitution: Constitution,
        shared: SharedExecutions | None = None,
        keys: KeyRegistry | None = None,
        start: date | None = None,
        read_law: LawReader | None = None,
        links: Sequence[Link] = (),
        courts: Mapping[OfficeId, OfficeId] | None = None,
        *,
        unique_references: bool = False,
        settings: LedgerSettings = FIRST_SETTINGS,
        verifier: Verifier | None = None,
    ) -> None:
        """For `start` and the arguments after it, see `OfficeConfig`."""
        self._references = UsedReferences(refuses=unique_references)
        self._start = start
        self._read_law = read_law
        self.adopted_law: tuple[str, Height] | None = None
        """The law that the members adopted last, and its first block. Read-only."""
        self.keys: Final = keys or KeyRegistry(KeyHistory("", {}))
        self.settings = settings
        """The settings of the next block. Read-only."""
        self._changes: list[SettingsChange] = []
        """The adopted changes that wait for their first block."""
        self._endorsers = Endorsers(self.keys, verifier)
        self.registers: Final = _registers(profiles, shared, courts, links[0].neighbours if links else ALONE)
        self.council: Final = Council(constitution, None if shared is None else shared.council)
        self.border: Final = Border(links, self.registers, self.keys, self.council)
        if self.council.suspended:
            # Observers may not write, starting with the first block.
            self.registers.mix_into_root(self.council.root, self.council.suspended)

    @property
    def root(self) -> Digest:
        """The digest of the whole state; equal roots mean equal histories."""
        return self.registers.root

    def apply(
        self, height: Height, batch: Batch, decisions: DecidedBlocks
    ) -> tuple[Sequence[Receipt], tuple[StateEvent, ...]]:
        """Execute the block that follows `decisions`. Returns one receipt per entry, and the other outcomes."""
        keys = self.keys
        keys.height = height
        at = decisions.chain.next_time(batch)
        if self._start is not None:
            self.registers.latest_day = latest_day(self._start, at)
        is_plain = self.council.is_idle and keys.event_keys_unchanged and not (self.settings.endorse or self._changes)
        if is_plain and self._is_about_rights(height, batch, 0):
            plain = self.registers.apply(height, batch)
            return plain, tuple(self.border.publish(height, at)) if self.registers.records else ()
        receipts: list[Receipt] = []
        state_events: list[StateEvent] = []
        for index, entry in enumerate(batch.entries):
            content = content_of(entry)
            fault = "" if content is None else keys.fault(content, height)
            if content is not None and not fault and (used := self._references.fault(content)):
                receipts.append(self.registers.reject_signature(height, index, entry, used))
            elif content is not None and content.kind in KEY_VERBS:
                receipt, key_events = self._change_key(height, index, entry, content, fault)
                receipts.append(receipt)
                state_events += key_events
                for applied in key_events:
                    state_events += self.border.announce_key(height, index, at, entry, applied.change)
            elif fault:
                receipts.append(self.registers.reject_signature(height, index, entry, fault))
            elif content is not None and self._lacks_endorsements(content, height):
                receipts.append(self.registers.reject_signature(height, index, entry, NOT_ENDORSED))
            elif content is not None and (refounding := self._refounding(content, height, decisions.chain.head)):
                receipts.append(self._refound(entry, refounding))
                state_events.append(refounding)
            elif content is not None and content.kind in BORDER_VERBS and self.border.has_links:
                receipt, border_events = self.border.execute(height, index, at, entry)
                receipts.append(receipt)
                state_events += border_events
            elif content is not None and content.kind == NEW_DAY:
                receipts.append(self.registers.note_day(height, index, entry))
            elif content is None or content.kind not in VERBS:
                receipts.append(self.registers.execute(height, index, entry))
            else:
                receipt, council_events = self._execute(height, index, at, entry.digest, content)
                receipts.append(receipt)
                state_events += council_events
            if content is not None:
                self._note(content, receipts[-1])
            if is_plain and not index and receipts[0].verb == NEW_DAY and self._is_about_rights(height, batch, 1):
                receipts += self.registers.apply(height, batch, 1)
                break
        before = self.council.root
        state_events += (
            self._enact(one) if isinstance(one, Enacted) else one for one in self.council.end_block(height, at)
        )
        self._change_settings(height + 1)
        if self.council.root != before:
            self.registers.mix_into_root(self.council.root, self.council.suspended)
        if self.border.has_links:
            state_events += self._follow_at_border(height, at, state_events)
            state_events += self.border.publish(height, at)
        return receipts, tuple(state_events)

    def _is_about_rights(self, height: Height, batch: Batch, first: int) -> bool:
        return self.registers.has_result(height, batch, first) or not needs_dispatch(batch, first)

    def awaits_endorsements(self, office: OfficeId, reference: str, request: Endorsed) -> bool:
        """True if the next block would refuse the request, and further members could change that."""
        needed = self.settings.signatures_for(act_named(request.verb, request.payload))
        able = self._may_endorse()
        return self._endorsers.count(able, office, reference, request, self.keys.height + 1) < needed <= len(able)

    def _may_endorse(self) -> set[OfficeId]:
        return set(self.council.constitution.members).difference(self.council.suspended)

    def _lacks_endorsements(self, content: Transaction, height: Height) -> bool:
        """The registers refuse an office that may not write, whoever endorses it."""
        if not self.settings.endorse or content.office in self.council.suspended:
            return False
        needed = self.settings.signatures_for(act_named(content.kind, content.payload))
        return needed > 1 and self._signed(self._may_endorse(), content, height) < needed

    def _signed(self, among: Collection[OfficeId], content: Transaction, height: Height) -> int:
        return self._endorsers.count(among, content.office, content.reference, _as_request(content), height)

    def _note(self, content: Transaction, receipt: Receipt) -> None:
        """Use up the reference and the endorsements of an entry, unless its office will sign the request again."""
        self._references.note(content, receipt)
        if endorsements_of(content) and is_last_try(receipt):
            self._endorsers.spend(content.office, content.reference, _as_request(content))

    def _refounding(self, content: Transaction, height: Height, head: Digest) -> Refounding | None:
        """The entry's refounding, if enough signers of the clause have signed it for this place in the ledger."""
        clause, before = self.settings.emergency, self.council.constitution
        if clause is None or content.kind != REFOUND:
            return None
        try:
            act = decode(content.payload, Refounding)
        except EncodingError:
            return None
        signed = self._signed(set(clause.signers).intersection(before.members), content, height)
        are_offices = bool(act.members) and {*before.members, *before.observers}.issuperset(act.members)
        return act if act.head == head and are_offices and signed >= clause.needed else None

    def _refound(self, entry: SignedTransaction, act: Refounding) -> Receipt:
        content = entry.content
        self.registers.use_number(entry.digest, content.office, content.number)
        self.council.refound(act.members)
        self.registers.mix_into_root(self.council.root, self.council.suspended)
        return _non_right_receipt(entry.digest, content, MOTION, "", "final", "")

    def _change_settings(self, next_block: Height) -> None:
        for change in self._changes:
            if change.from_block <= next_block:
                self.settings = self.settings.changed(change)
        self._changes = [change for change in self._changes if change.from_block > next_block]

    def _follow_at_border(self, height: Height, at: Micros, happened: Sequence[StateEvent]) -> list[BorderEvent]:
        """Pass the block's decisions on links, and its changes of members and keys, to the border."""
        events: list[BorderEvent] = []
        for one in happened:
            if isinstance(one, Enacted):
                self.border.following.enacted(one)
            if isinstance(one, Enacted) and isinstance(one.content, Upgrade) and not one.obstacle:
                events += self.border.adopt(height, at, one.content.version)
        if any(isinstance(one, Enacted | KeyChangeApplied) for one in happened):
            events += self.border.list_members(height, at, self.council.constitution)
        return events

    def _enact(self, decision: Enacted) -> Enacted:
        """Apply a decision that changes the settings, or the law from the next block on."""
        version = decision.content.version if isinstance(decision.content, Upgrade) else ""
        if (change := settings_in(version)) and self.registers.has(clauses.SETTINGS):
            # A block that another ledger has named is none of this one.
            self._changes.append(SettingsChange(change.schema, change.endorse) if decision.is_followed else change)
        text = law_in(version)
        if not text or self._read_law is None:
            return decision
        law = self._read_law(text)
        if law is None:
            return replace(decision, obstacle="amendment-impossible")
        self.adopted_law, self._start = (text, decision.from_height), law.start
        self._references.refuses = law.unique_references
        self.registers.change_law(law.profiles)
        self.registers.latest_day = LAST_DAY.toordinal()
        # A version that records this decision without applying it gets another root at once, not at some later entry.
        self.registers.mix_into_root(digest_of(("law", text)), self.council.suspended)
        return decision

    def _change_key(
        self, height: Height, index: int, entry: SignedTransaction, content: Transaction, fault: str
    ) -> tuple[Receipt, tuple[KeyChangeApplied, ...]]:
        """Execute a key change. It uses up a number only if it is accepted or validly signed by its office."""
        act = key_act_of(content)
        if act is None:
            return self.registers.reject_signature(height, index, entry, fault or "unreadable"), ()
        signed = change_of_act(act)
        history, reason = self.keys.judge(signed, height)
        if self.border.identities.is_kept_elsewhere(signed.change):
            reason = "key-at-registry"
        if fault and (reason or not brings_its_key(content, signed)):
            return self.registers.reject_signature(height, index, entry, fault), ()
        refusal = self.registers.use_number(entry.digest, content.office, content.number)
        if refusal == "repeated":
            return _key_receipt(entry.digest, content, act, "repeated", ""), ()
        refusal = refusal or reason
        self.registers.mix_into_root(digest_of(("key", height, index, entry.digest, refusal)), self.council.suspended)
        if refusal:
            return _key_receipt(entry.digest, content, act, "refused", refusal), ()
        begins = self.keys.take(history, signed, height)
        return _key_receipt(entry.digest, content, act, "final", ""), (KeyChangeApplied(signed.change, begins),)

    def _execute(
        self, height: Height, index: int, at: Micros, entry: Digest, content: Transaction
    ) -> tuple[Receipt, tuple[Happening, ...]]:
        """Execute a governance entry."""
        council = self.council
        act = act_of(content)
        refusal = self.registers.use_number(entry, content.office, content.number)
        if refusal == "repeated":
            return _receipt(entry, content, act, "repeated", ""), ()
        if refusal:
            self.registers.mix_into_root(digest_of((council.root, height, index, entry, refusal)), council.suspended)
            return _receipt(entry, content, act, "refused", refusal), ()
        ruling, state_events = council.enter(height, index, at, entry, content.office, act)
        self.registers.mix_into_root(council.root, council.suspended)
        return _receipt(entry, content, act, "final" if ruling.taken else "refused", ruling.reason), state_events


def needs_dispatch(batch: Batch, first: int = 0) -> bool:
    """False if all entries from `first` on are about rights, name no key and count from 1. It decodes no payload."""
    try:
        for entry in batch.entries[first:]:
            content = entry.content
            if type(content) is not Transaction or content.kind in _DISPATCHED_VERBS or content.number >= OWN_RANGE:
                return True
    except EncodingError:
        return True  # the slow path refuses unreadable entries
    return False


def content_of(entry: SignedTransaction) -> Transaction | None:
    """Decode the entry; None if it is unreadable."""
    try:
        return entry.content
    except EncodingError:
        return None


def act_named(verb: str, payload: bytes) -> str:
    """The word of `ACTS` for an entry; empty if there is none."""
    if verb != "send":
        return verb if verb in ACTS else ""
    try:
        return SENT.get(decode(payload, Send).kind, "")
    except EncodingError:
        return ""


def _as_request(content: Transaction) -> Endorsed:
    return Endorsed(content.kind, content.payload, endorsements_of(content))


def act_of(content: Transaction) -> Act | None:
    """Decode a governance act; None if it is unreadable."""
    try:
        return decode_act(content.kind, content.payload)
    except EncodingError:
        return None


def key_act_of(content: Transaction) -> KeyAct | None:
    """Decode a key change; None if it is unreadable."""
    try:
        return decode_key_act(content.kind, content.payload)
    except EncodingError:
        return None


def encode_request(request: Request | ConfidentialRequest) -> tuple[str, bytes]:
    """Return the verb and the canonical payload of a request."""
    if type(request) in VERB_OF:  # the common case
        return encode_action(cast("Action", request))
    if isinstance(request, ReadBarrier):
        return INQUIRE, encode(request)
    if isinstance(request, NewDay):
        return NEW_DAY, encode(request)
    if isinstance(request, Endorsed):
        return ENDORSED, encode(request)
    if isinstance(request, KeyAct):
        return encode_key_act(request)
    if isinstance(request, BorderAct):
        return encode_border_act(request)
    if isinstance(request, ConfidentialRequest):
        return CONFIDE, encode(request)
    if isinstance(request, ConfidentialAction | Received):
        return request.verb, encode(request)
    return encode_act(cast("Act", request))


def as_endorsed(request: Request | ConfidentialRequest) -> Endorsed:
    """What the endorsers see of a request, which is not its confidential text, and the signatures that it has."""
    if isinstance(request, EndorsedConfidentialRequest | EndorsedDepositRequest):
        return Endorsed(request.verb, request.action, request.endorsements)
    if isinstance(request, ConfidentialRequest):
        return Endorsed(request.verb, request.action, ())
    return request if isinstance(request, Endorsed) else Endorsed(*encode_request(request), ())


def is_entry_of(request: Request | ConfidentialRequest, body: bytes) -> bool:
    """True if the entry with this body has the same act. Dates, endorsements and confidential texts do not count."""
    asked, content = as_endorsed(request), transaction_of(body)
    enclosing = confidential_action_in(content.payload)
    return asked.verb == content.kind and asked.payload in {content.payload, enclosing and enclosing.action}


def with_endorsements(request: Request | ConfidentialRequest, signed: Endorsed) -> Request | ConfidentialRequest:
    """The request with the signatures that were gathered for `as_endorsed(request)`."""
    if not signed.endorsements:
        return request
    if not isinstance(request, ConfidentialRequest):
        return signed
    kind = EndorsedDepositRequest if isinstance(request, DepositRequest) else EndorsedConfidentialRequest
    return structs.replace(kind(*structs.astuple(request)), endorsements=signed.endorsements)


def decode_request(verb: str, payload: bytes) -> Request | ConfidentialRequest:
    """The inverse of `encode_request`. Raises EncodingError."""
    if verb == INQUIRE:
        return decode(payload, ReadBarrier)
    if verb == NEW_DAY:
        return decode(payload, NewDay)
    if verb in KEY_VERBS:
        return decode_key_act(verb, payload)
    if verb in BORDER_VERBS:
        return decode_border_act(verb, payload)
    if verb == ENDORSED:
        endorsed = decode(payload, Endorsed)
        if not act_named(endorsed.verb, endorsed.payload):
            raise EncodingError(f"an entry to {endorsed.verb} takes no endorsements")
        decode_request(endorsed.verb, endorsed.payload)
        return endorsed
    if verb == CONFIDE:
        asked: ConfidentialRequest = decode(payload, _WITH_TEXT)
        decode_action(asked.verb, asked.action)
        return asked
    if verb in VERBS:
        return decode_act(verb, payload)
    action = decode_action(verb, payload)
    return decode_envelope(payload) if payload.startswith((CONFIDENTIAL_PREFIX, RECEIVED_PREFIX)) else action


def _receipt(entry: Digest, content: Transaction, act: Act | None, outcome: Outcome, reason: str) -> Receipt:
    return _non_right_receipt(entry, content, MOTION, motion_of(act) if act is not None else "", outcome, reason)


def _registers(
    profiles: Mapping[OfficeId, LegalProfile],
    shared: SharedExecutions | None,
    courts: Mapping[OfficeId, OfficeId] | None,
    neighbours: Neighbours,
) -> Registers:
    if shared is None:
        return Registers(profiles, courts=courts, neighbours=neighbours)
    if not shared.laws:
        shared.laws.update(laws_of(profiles))
    return Registers(profiles, shared.rights, shared.laws, courts, neighbours, shared.order)


def _key_receipt(entry: Digest, content: Transaction, act: KeyAct, outcome: Outcome, reason: str) -> Receipt:
    return _non_right_receipt(entry, content, KEY, f"{act.office}/{act.role}", outcome, reason)


def _non_right_receipt(
    entry: Digest, content: Transaction, kind: str, about: str, outcome: Outcome, reason: str
) -> Receipt:
    return Receipt(
        entry=entry,
        signer=content.office,
        reference=content.reference,
        verb=content.kind,
        right=about,
        kind=kind,
        outcome=outcome,
        reason=reason,
        status_before="",
        status_after="",
        owners=(),
        changed=(),
    )
