"""Checks that a ledger is refounded (restarted with new members) only as the emergency clause allows.

- Enough of the clause's signers have signed the block before the refounding, and the list of new members.
- No signer or member had a newer block.
- The ledger had stalled for the clause's period `after`: none of them has a block that was proposed in that period,
  and the running members were not a quorum during it.

Whether a quorum was running is inferred from stops and starts alone. That part is skipped from the first fault of
another kind or change of members on, and if a request has been pending for the whole period.
Source of the rules: docs/reference/voting.md.
"""

from typing import Final

from ipchain.analysis.checkers.governance.settings import find_valid_signers
from ipchain.analysis.checkers.verdict import CheckTally, observation_sentence
from ipchain.analysis.quorums import ValidatorTracker
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    DecisionEnacted,
    EntryExecuted,
    Event,
    FaultBegan,
    KeyChanged,
    OfficeStarted,
    OfficeStopped,
    Refounded,
    Requested,
)
from ipchain.identity.keys import Verifier
from ipchain.ledger.transaction import decode_transaction
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.scenario.completing.guarantees import REFOUNDED_BY_CLAUSE
from ipchain.scenario.driver.office_keys import format_simulated_network
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY


class LawfulRefoundingGuarantee:
    """Checks each refounding when its first member switches to it, and its signatures when an office executes it."""

    name: Final = REFOUNDED_BY_CLAUSE
    watches: Final = (
        BlockCommitted, DecisionEnacted, EntryExecuted, FaultBegan, KeyChanged, OfficeStarted, OfficeStopped, Refounded,
        Requested,
    )  # fmt: skip

    def __init__(self, scenario: Scenario, verifier: Verifier) -> None:
        self.tally = CheckTally()
        self._scenario = scenario
        self._verifier = verifier
        self._clause = scenario.governance.settings.emergency
        self._validators = ValidatorTracker(scenario).current
        self._last_blocks: dict[OfficeId, tuple[Micros, BlockCommitted]] = {}
        self._keys: dict[OfficeId, set[str | None]] = {}
        self._running: set[OfficeId] = set()
        self._quorum_at: Micros = 0
        """The last time at which a quorum is known to have been running."""
        self._knows_quorum = True
        self._pending_requests: dict[str, Micros] = {}
        self._refoundings: dict[str, Refounded] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Track blocks, running offices, keys and requests, and check a refounding."""
        if self._knows_quorum and self._is_quorum_running():
            self._quorum_at = now
        match event:
            case BlockCommitted(office):
                self._last_blocks[office] = (min(now, event.ledger_time), event)
            case OfficeStarted(office):
                self._running.add(office)
            case OfficeStopped(office):
                self._running.discard(office)
            case FaultBegan() | DecisionEnacted():
                self._knows_quorum &= event.kind in {"crash", "upgrade"}
            case KeyChanged(role="event", owner=owner, new=new) if new:
                self._keys.setdefault(owner, {None}).add(new)
            case Requested(request=request, verb=verb) if verb not in {*VERBS_WITHOUT_ENTRY, REFOUND}:
                self._pending_requests.setdefault(request, now)
            case EntryExecuted():
                self._on_entry(now, event)
            case Refounded(step=step) if step not in self._refoundings:
                self._refoundings[step] = event
                self._check_timing(now, event)
                self._knows_quorum = False
            case _:
                pass

    def close(self, end: Micros) -> None:
        """Set the reason for "not tested", which applies if there was no refounding."""
        self.tally.untested_reason = observation_sentence("refounded.none")

    def _is_quorum_running(self) -> bool:
        return self._validators.is_live(down=self._validators.powers.keys() - self._running)

    def _check_timing(self, now: Micros, event: Refounded) -> None:
        """Check that the old ledger had stalled long enough, and that the new one starts from its last known block."""
        self.tally.evaluation_count += 1
        period_start = now - (self._clause.after_us if self._clause else 0)
        offices = (*event.signers, *event.members)
        blocks = [self._last_blocks[office] for office in offices if office in self._last_blocks]

        has_stalled_request = min(self._pending_requests.values(), default=now) <= period_start
        quorum_at = 0 if has_stalled_request else self._quorum_at
        worked_at = max((quorum_at, *(proposed_at for proposed_at, _ in blocks)))
        if worked_at > period_start:
            self._report(now, event, "refounded.too-soon", event.step, worked_at=worked_at)

        if offices_ahead := [block.office for _, block in blocks if block.height > event.last_block]:
            self._report(now, event, "refounded.not-last", event.step, holder=offices_ahead[0], height=event.last_block)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.office == event.signer:
            self._pending_requests.pop(event.reference, None)
        if event.verb != REFOUND or event.outcome != "committed":
            return

        self.tally.evaluation_count += 1
        transaction = decode_transaction(event.body)
        act = decode(transaction.payload, Refounding)
        signers = find_valid_signers(transaction, self._verifier, format_simulated_network(self._scenario), self._keys)
        is_signed = self._clause is not None and len(signers.intersection(self._clause.signers)) >= self._clause.needed

        refounding = self._refoundings.get(event.reference)
        _, block = self._last_blocks[event.office]
        matches_act = refounding is not None and (act.head.hex(), act.members) == (block.previous, refounding.members)
        if not is_signed or not matches_act:
            self._report(now, event, "refounded.unsigned", event.reference)

    def _report(self, now: Micros, event: Refounded | EntryExecuted, key: str, step: str, **facts: object) -> None:
        self.tally.record_violation(now, key, (event.office,), ((now, event),), at=now, step=step, **facts)
