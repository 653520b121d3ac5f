"""Checks that each block is judged by its own settings.

`SchemaUnderstood`: no office executes a block whose schema it cannot read, and one that stops says so, truly.
`EndorsedAsRequired`: an act is refused for its endorsements exactly if too few members have signed it.

Both derive the settings of a block from the decisions in the trace, and share with the offices only the form of a
motion and of the signed statement. Source of the rules: docs/governance.md.
"""

from collections.abc import Collection, Mapping
from typing import Final

from ipchain.checkers.entries import POSITION_SHIFT
from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.encoding import decode
from ipchain.errors import EncodingError
from ipchain.governance.settings import SettingsChange, settings_in
from ipchain.identity.keys import Verifier, signed_with
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import Transaction, endorsements_of, transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.endorsements import NOT_ENDORSED, PURPOSE, REFOUND, Refounding, statement
from ipchain.office.state import act_named
from ipchain.rights import clauses
from ipchain.rights.law import law_in
from ipchain.scenario.completing.guarantees import ON_ENDORSEMENTS, ON_SCHEMAS, endorsed_acts, first_schemas
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.office_keys import simulated_network
from ipchain.trace import (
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


class SettingsByBlock:
    """The settings of each block, as far as the decisions so far have fixed them. Feed it with its `watches`."""

    watches: Final[tuple[type[Event], ...]] = (MotionOpened, DecisionEnacted)

    def __init__(self, scenario: Scenario) -> None:
        first = scenario.governance.settings
        self.changes = [SettingsChange(first.schema, first.endorse)]
        """Each with the block from which it does apply, in that order."""
        self._has_settings = clauses.SETTINGS.is_in(scenario.law)
        self._proposed_here: set[str] = set()
        self._enacted: set[str] = set()
        self._offices = {one.code for one in scenario.offices}
        self._members = set(scenario.governance.constitution.members)
        self._suspended: set[OfficeId] = set()

    def observe(self, event: Event) -> None:
        """Note a motion or a decision."""
        if type(event) is MotionOpened:
            self._proposed_here.add(event.motion)
        if type(event) is not DecisionEnacted or event.obstacle or event.motion in self._enacted:
            return
        self._enacted.add(event.motion)
        self._seat(event.kind, {OfficeId(event.concerns)} & self._offices)
        if event.kind == "upgrade" and (law := law_in(event.concerns)):
            self._has_settings = clauses.SETTINGS.is_in(law)
        elif event.kind == "upgrade" and self._has_settings and (change := settings_in(event.concerns)):
            named = change.from_block if event.motion in self._proposed_here else 0
            self.changes.append(SettingsChange(change.schema, change.endorse, max(named, event.height)))
            self.changes.sort(key=lambda one: one.from_block)

    def refound(self, members: Collection[OfficeId]) -> None:
        """Note the members after a refounding."""
        self._seat("admit-office", set(members))
        self._members = set(members)

    def _seat(self, kind: str, offices: set[OfficeId]) -> None:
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
    def may_sign(self) -> set[OfficeId]:
        """The offices whose endorsements count after the decisions so far."""
        return self._members - self._suspended

    def schema(self, height: Height) -> int:
        """The schema of this block."""
        return next(one.schema for one in reversed(self.changes) if one.schema and one.from_block <= height)

    def signatures(self, act: str, height: Height) -> tuple[int, Height]:
        """How many offices must sign the act in this block, and since which block; 0 for the first rule."""
        rules = ((dict(one.endorse).get(act), one.from_block) for one in reversed(self.changes))
        return next(((count, since) for count, since in rules if count and since <= height), (1, 0))


class SchemaUnderstood:
    """Judges the offices that a scenario lets upgrade; the others read every schema."""

    name: Final = ON_SCHEMAS
    watches: Final[tuple[type[Event], ...]] = (
        *SettingsByBlock.watches,
        BlockCommitted,
        OfficeUpgraded,
        SchemaUnread,
        LedgerShown,
    )

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self._settings = SettingsByBlock(scenario)
        self._reads = first_schemas(scenario)
        self._said: set[tuple[OfficeId, Height]] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Compare what an office executes, and where it stops, with what it reads."""
        self._settings.observe(event)
        match event:
            case OfficeUpgraded(office, version):
                self._reads[office] = max(version, self._reads.get(office, version))
            case BlockCommitted(office, height) if office in self._reads:
                self._expect(now, event, height, "schema.guessed", is_right=self._can_read(office, height))
            case SchemaUnread(office, height, version):
                self._said.add((office, height))
                is_true = version == self._settings.schema(height) and not self._can_read(office, height)
                self._expect(now, event, height, "schema.stopped", is_right=is_true)
            case LedgerShown(office, True, height) if not self._can_read(office, height + 1):
                self._expect(now, event, height + 1, "schema.silent", is_right=(office, height + 1) in self._said)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _can_read(self, office: OfficeId, height: Height) -> bool:
        return office not in self._reads or self._settings.schema(height) <= self._reads[office]

    def _expect(
        self,
        now: Micros,
        event: BlockCommitted | SchemaUnread | LedgerShown,
        height: Height,
        key: str,
        *,
        is_right: bool,
    ) -> None:
        self.tally.checks += 1
        if not is_right:
            facts = {"office": event.office, "height": height, "version": self._settings.schema(height), "at": now}
            self.tally.break_(now, key, (event.office,), ((now, event),), **facts)


def signers_of(
    content: Transaction, verifier: Verifier, network: str, keys: Mapping[OfficeId, Collection[str | None]]
) -> set[OfficeId]:
    """The offices that signed an entry or endorsed it. `keys` are those that count, where it is not just the first."""
    said = statement(content.office, content.reference, content.kind, content.payload)
    return {content.office} | {
        office
        for office, signature in endorsements_of(content)
        for key in keys.get(office, (None,))
        if (
            verifier.verify(office, PURPOSE, said, signature)
            if key is None
            else signed_with(bytes.fromhex(key), network, office, PURPOSE, said, signature)
        )
    }


class EndorsedAsRequired:
    """Counts the signatures on each entry again, when the first office executes it."""

    name: Final = ON_ENDORSEMENTS
    watches: Final[tuple[type[Event], ...]] = (*SettingsByBlock.watches, EntryExecuted, KeyChanged)

    def __init__(self, scenario: Scenario, verifier: Verifier) -> None:
        self.tally = CheckCount()
        self._verifier = verifier
        self._network = simulated_network(scenario)
        self._settings = SettingsByBlock(scenario)
        self._acts = endorsed_acts(scenario)
        self._keys: dict[OfficeId, tuple[str, ...]] = {}
        self._key_changes: set[tuple[object, ...]] = set()
        self._spent: set[bytes] = set()
        self._position = -1

    def observe(self, now: Micros, event: Event) -> None:
        """Judge an entry, or note who may sign from the next block on, and with which key."""
        if type(event) is EntryExecuted:
            self._executed(now, event)
        elif type(event) is KeyChanged:
            change = (event.owner, event.height, event.old, event.new)
            if event.role == "event" and change not in self._key_changes:
                self._key_changes.add(change)
                kept = tuple(key for key in self._keys.get(event.owner, ()) if key != event.old)
                self._keys[event.owner] = (event.new,) if event.new else kept
        else:
            self._settings.observe(event)

    def close(self, end: Micros) -> None:
        """Say what was missing, in case nothing was checked."""
        self.tally.untested = observation_sentence("endorsed.no-act")

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        position = event.height << POSITION_SHIFT | event.index
        if position <= self._position or event.outcome == "repeated":
            return
        self._position = position
        try:
            content = transaction_of(event.body)
        except EncodingError:
            return
        if event.verb == REFOUND and event.outcome == "final":
            self._settings.refound(decode(content.payload, Refounding).members)
        act = act_named(content.kind, content.payload)
        is_judged = act in self._acts and event.reason not in {*KEY_FAULTS, "reference-used"}
        if is_judged or event.reason == NOT_ENDORSED:
            self._count(now, event, content, act)

    def _count(self, now: Micros, event: EntryExecuted, content: Transaction, act: str) -> None:
        self.tally.checks += 1
        able, said = self._settings.may_sign, statement(event.signer, event.reference, event.verb, content.payload)
        signers = (
            {event.signer} if said in self._spent else signers_of(content, self._verifier, self._network, self._keys)
        )
        if endorsements_of(content) and event.reason != "number-used":
            self._spent.add(said)
        signed, (needed, _) = len(signers & able), self._settings.signatures(act, event.height)
        if event.signer in able and (signed < needed) != (event.reason == NOT_ENDORSED):
            self.tally.break_(
                now,
                "endorsed.too-few" if signed < needed else "endorsed.turned-away",
                (event.office,),
                ((now, event),),
                at=now,
                office=event.office,
                reference=event.reference,
                height=event.height,
                signed=signed,
                needed=needed,
            )
