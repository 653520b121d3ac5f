"""Checks that each block is executed under the settings in force at its height: its schema and endorsement rules.

`SchemaSupportGuarantee`: no office executes a block whose schema it cannot read, and one that stops reports the true
reason. `EndorsementGuarantee`: an act is refused for lack of endorsements exactly if too few members have signed it.

Both derive the settings of a block from the decisions in the trace, and share with the offices only the format of a
motion and of the signed statement. Source of the rules: docs/reference/voting.md.
"""

from collections.abc import Collection, Mapping
from typing import Final

from ipchain.analysis.checkers.entries import POSITION_SHIFT
from ipchain.analysis.checkers.verdict import CheckTally, observation_sentence
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    DecisionEnacted,
    EntryExecuted,
    Event,
    KeyChanged,
    LedgerShown,
    MotionOpened,
    OfficeUpgraded,
    SchemaUnread,
)
from ipchain.governance.settings import SettingsChange, parse_settings_change
from ipchain.identity.keys import Verifier, is_signed_with_key
from ipchain.ledger.key_registry import ENDORSEMENT_OUTDATED, KEY_FAULTS
from ipchain.ledger.transaction import SequenceId, SignedTransaction, Transaction, decode_transaction, get_endorsements
from ipchain.office.endorsements import (
    ENDORSEMENT_PURPOSE,
    NOT_ENDORSED,
    REFOUND,
    Refounding,
    encode_endorsed_statement,
)
from ipchain.office.state import find_endorsable_act
from ipchain.scenario.completing.guarantees import (
    ENDORSED_AS_REQUIRED,
    SCHEMA_UNDERSTOOD,
    find_acts_needing_endorsement,
    find_initial_schemas,
)
from ipchain.scenario.driver.office_keys import format_simulated_network
from ipchain.scenario.model import Scenario


class SettingsByBlock:
    """The settings of each block, as far as the decisions so far determine them. Feed it the events in `watches`."""

    watches: Final[tuple[type[Event], ...]] = (MotionOpened, DecisionEnacted)

    def __init__(self, scenario: Scenario) -> None:
        initial_settings = scenario.governance.settings
        self.changes = [SettingsChange(initial_settings.schema, initial_settings.endorse)]
        """The changes, each with the block from which it really applies, in that order."""
        self._proposed_here: set[str] = set()
        self._enacted: set[str] = set()
        self._offices = {office.code for office in scenario.offices}
        self._members = set(scenario.governance.constitution.members)
        self._suspended: set[OfficeId] = set()

    def observe(self, event: Event) -> None:
        """Note a motion or a decision."""
        if type(event) is MotionOpened:
            self._proposed_here.add(event.motion)
        if type(event) is not DecisionEnacted or event.obstacle or event.motion in self._enacted:
            return
        self._enacted.add(event.motion)
        self._apply_membership(event.kind, {OfficeId(event.concerns)} & self._offices)
        if event.kind != "upgrade":
            return

        if change := parse_settings_change(event.concerns):
            requested_block = change.from_block if event.motion in self._proposed_here else 0
            self.changes.append(
                SettingsChange(change.schema, change.endorsement_policy, max(requested_block, event.height))
            )
            self.changes.sort(key=lambda change: change.from_block)

    def apply_refounding(self, members: Collection[OfficeId]) -> None:
        """Note the members after a refounding."""
        self._apply_membership("admit-office", set(members))
        self._members = set(members)

    def _apply_membership(self, kind: str, offices: set[OfficeId]) -> None:
        if kind == "admit-office":
            self._suspended -= offices - self._members
            self._members |= offices
        elif kind == "expel-office":
            self._members -= offices
        elif kind == "suspend-office":
            self._suspended |= offices
        elif kind == "readmit-office":
            self._suspended -= offices

    @property
    def eligible_endorsers(self) -> set[OfficeId]:
        """The offices whose endorsements count after the decisions so far."""
        return self._members - self._suspended

    def get_schema_version(self, height: Height) -> int:
        """Return the schema version of the block at this height."""
        return next(change.schema for change in reversed(self.changes) if change.schema and change.from_block <= height)

    def get_required_signatures(self, act: str, height: Height) -> tuple[int, Height]:
        """Return how many offices must sign the act at this height, and from which block (0: from the start)."""
        for change in reversed(self.changes):
            count = dict(change.endorsement_policy).get(act)
            if count and change.from_block <= height:
                return count, change.from_block
        return 1, 0


class SchemaSupportGuarantee:
    """Checks the offices that the scenario upgrades. The others can read every schema."""

    name: Final = SCHEMA_UNDERSTOOD
    watches: Final[tuple[type[Event], ...]] = (
        *SettingsByBlock.watches,
        BlockCommitted,
        OfficeUpgraded,
        SchemaUnread,
        LedgerShown,
    )

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckTally()
        self._settings = SettingsByBlock(scenario)
        self._max_schemas = find_initial_schemas(scenario)
        self._reported_stops: set[tuple[OfficeId, Height]] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Compare the blocks that an office executes, and the one at which it stops, with the schemas it can read."""
        self._settings.observe(event)
        match event:
            case OfficeUpgraded(office, version):
                self._max_schemas[office] = max(version, self._max_schemas.get(office, version))
            case BlockCommitted(office, height) if office in self._max_schemas:
                self._require(now, event, height, "schema.guessed", is_right=self._can_read(office, height))
            case SchemaUnread(office, height, version):
                self._reported_stops.add((office, height))
                is_justified = version == self._settings.get_schema_version(height) and not self._can_read(
                    office, height
                )
                self._require(now, event, height, "schema.stopped", is_right=is_justified)
            case LedgerShown(office, True, height) if not self._can_read(office, height + 1):
                self._require(
                    now, event, height + 1, "schema.silent", is_right=(office, height + 1) in self._reported_stops
                )
            case _:
                pass

    def close(self, end: Micros) -> None:
        """Do nothing: there is no final check."""

    def _can_read(self, office: OfficeId, height: Height) -> bool:
        return office not in self._max_schemas or self._settings.get_schema_version(height) <= self._max_schemas[office]

    def _require(
        self,
        now: Micros,
        event: BlockCommitted | SchemaUnread | LedgerShown,
        height: Height,
        key: str,
        *,
        is_right: bool,
    ) -> None:
        self.tally.evaluation_count += 1
        if not is_right:
            facts = {
                "office": event.office,
                "height": height,
                "version": self._settings.get_schema_version(height),
                "at": now,
            }
            self.tally.record_violation(now, key, (event.office,), ((now, event),), **facts)


def find_valid_signers(
    transaction: Transaction, verifier: Verifier, network: str, keys: Mapping[OfficeId, Collection[str | None]]
) -> set[OfficeId]:
    """Return the office that submitted the transaction, and those whose endorsements verify.

    `keys` has the valid keys of offices that have changed theirs. None stands for an office's initial key.
    """
    message = encode_endorsed_statement(
        transaction.office, transaction.reference, transaction.kind, transaction.payload
    )
    signers = {transaction.office}
    for office, signature in get_endorsements(transaction):
        for key in keys.get(office, (None,)):
            if key is None:
                is_valid = verifier.verify(office, ENDORSEMENT_PURPOSE, message, signature)
            else:
                is_valid = is_signed_with_key(
                    bytes.fromhex(key), network, office, ENDORSEMENT_PURPOSE, message, signature
                )
            if is_valid:
                signers.add(office)
    return signers


class EndorsementGuarantee:
    """Recounts the signatures on each entry when the first office executes it."""

    name: Final = ENDORSED_AS_REQUIRED
    watches: Final[tuple[type[Event], ...]] = (*SettingsByBlock.watches, EntryExecuted, KeyChanged)

    def __init__(self, scenario: Scenario, verifier: Verifier) -> None:
        self.tally = CheckTally()
        self._verifier = verifier
        self._network = format_simulated_network(scenario)
        self._settings = SettingsByBlock(scenario)
        self._acts = find_acts_needing_endorsement(scenario)
        self._keys: dict[OfficeId, tuple[str, ...]] = {}
        self._key_changes: set[tuple[object, ...]] = set()
        self._used_statements: set[bytes] = set()
        self._void_sequences: set[SequenceId | None] = set()
        self._last_position = -1

    def observe(self, now: Micros, event: Event) -> None:
        """Check an entry, or note who may sign from the next block on, and with which key."""
        if type(event) is EntryExecuted:
            self._on_entry(now, event)
        elif type(event) is KeyChanged:
            change = (event.owner, event.height, event.old, event.new)
            if event.role == "event" and change not in self._key_changes:
                self._key_changes.add(change)
                remaining_keys = tuple(key for key in self._keys.get(event.owner, ()) if key != event.old)
                self._keys[event.owner] = (event.new,) if event.new else remaining_keys
        else:
            self._settings.observe(event)

    def close(self, end: Micros) -> None:
        """Set the reason for "not tested", which applies if no act needed endorsements."""
        self.tally.untested_reason = observation_sentence("endorsed.no-act")

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        position = event.height << POSITION_SHIFT | event.index
        if position <= self._last_position or event.outcome == "repeated":
            return
        self._last_position = position
        try:
            transaction = decode_transaction(event.body)
        except EncodingError:
            return
        if event.verb == REFOUND and event.outcome == "committed":
            self._settings.apply_refounding(decode(transaction.payload, Refounding).members)
        act = find_endorsable_act(transaction.kind, transaction.payload)
        needs_endorsements = act in self._acts and event.reason not in {*KEY_FAULTS, "reference-used"}
        if event.reason == ENDORSEMENT_OUTDATED:
            # Only the first such entry of a sequence must have too few valid signatures.
            sequence = SignedTransaction(event.body, b"").sequence
            needs_endorsements = sequence not in self._void_sequences
            self._void_sequences.add(sequence)
        if needs_endorsements or event.reason == NOT_ENDORSED:
            self._check_signatures(now, event, transaction, act)

    def _check_signatures(self, now: Micros, event: EntryExecuted, transaction: Transaction, act: str) -> None:
        self.tally.evaluation_count += 1
        message = encode_endorsed_statement(event.signer, event.reference, event.verb, transaction.payload)
        if message in self._used_statements:  # endorsements count only once
            signers = {event.signer}
        else:
            signers = find_valid_signers(transaction, self._verifier, self._network, self._keys)
        if get_endorsements(transaction) and event.reason not in {"number-used", ENDORSEMENT_OUTDATED}:
            self._used_statements.add(message)

        eligible_offices = self._settings.eligible_endorsers
        signed = len(signers & eligible_offices)
        needed, _ = self._settings.get_required_signatures(act, event.height)
        has_too_few = signed < needed
        was_refused = event.reason in {NOT_ENDORSED, ENDORSEMENT_OUTDATED}
        if event.signer in eligible_offices and has_too_few != was_refused:
            self.tally.record_violation(
                now,
                "endorsed.too-few" if has_too_few else "endorsed.turned-away",
                (event.office,),
                ((now, event),),
                at=now,
                office=event.office,
                reference=event.reference,
                height=event.height,
                signed=signed,
                needed=needed,
            )
