"""Checks that a ledger is refounded only as the emergency clause allows.

- Enough signers of the clause have signed the block before the refounding, and the new members.
- No signer or member had a newer block.
- None of them has a block that was proposed in the time `after`, and the running members were no quorum in it.

The last point is known from stops and starts alone. It is not judged from the first fault of another kind, or change of
members, on; nor if a request has waited all that time. Source of the rules: docs/governance.md.
"""

from typing import Final

from ipchain.checkers.consensus.safety import QUORUM
from ipchain.checkers.consensus.voters import voters_of
from ipchain.checkers.governance.settings import signers_of
from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.consensus.catalogue import MODELS
from ipchain.encoding import decode
from ipchain.identity.keys import Verifier
from ipchain.ledger.transaction import transaction_of
from ipchain.names import Micros, OfficeId
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.scenario.completing.guarantees import ON_REFOUNDINGS
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.scenario_driver.office_keys import simulated_network
from ipchain.trace import (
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


class RefoundedByClause:
    """Judges each refounding when its first member moves, and its signatures when an office executes them."""

    name: Final = ON_REFOUNDINGS
    watches: Final = (
        BlockCommitted, DecisionEnacted, EntryExecuted, FaultBegan, KeyChanged, OfficeStarted, OfficeStopped, Refounded,
        Requested,
    )  # fmt: skip

    def __init__(self, scenario: Scenario, verifier: Verifier) -> None:
        self.tally = CheckCount()
        self._scenario = scenario
        self._verifier = verifier
        self._clause = scenario.governance.settings.emergency
        self._voters = voters_of(scenario)
        self._blocks: dict[OfficeId, tuple[Micros, BlockCommitted]] = {}
        self._keys: dict[OfficeId, set[str | None]] = {}
        self._running: set[OfficeId] = set()
        self._quorum_at: Micros = 0
        """The last moment at which a quorum is known to have run."""
        self._knows_quorum = True
        self._waiting: dict[str, Micros] = {}
        self._began: dict[str, Refounded] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Handle one event."""
        if self._knows_quorum and self._is_quorum():
            self._quorum_at = now
        match event:
            case BlockCommitted(office):
                self._blocks[office] = (min(now, event.ledger_time), event)
            case OfficeStarted(office):
                self._running.add(office)
            case OfficeStopped(office):
                self._running.discard(office)
            case FaultBegan() | DecisionEnacted():
                self._knows_quorum &= event.kind in {"crash", "upgrade"}
            case KeyChanged(role="event", owner=owner, new=new) if new:
                self._keys.setdefault(owner, {None}).add(new)
            case Requested(request=request, verb=verb) if verb not in {*ENTERS_NOTHING, REFOUND}:
                self._waiting.setdefault(request, now)
            case EntryExecuted():
                self._executed(now, event)
            case Refounded(step=step) if step not in self._began:
                self._began[step] = event
                self._judge_time(now, event)
                self._knows_quorum = False
            case _:
                pass

    def close(self, end: Micros) -> None:
        """Say what was missing, in case nothing was checked."""
        self.tally.untested = observation_sentence("refounded.none")

    def _is_quorum(self) -> bool:
        consensus, power = self._scenario.consensus, self._voters.power_of
        if consensus.model == "hub":
            return (consensus.settings.first_leader or min(consensus.members)) in self._running
        quorum = QUORUM.get(consensus.model) or MODELS[consensus.model].quorum
        return power(self._running.intersection(consensus.members)) >= quorum(power(consensus.members))

    def _judge_time(self, now: Micros, event: Refounded) -> None:
        self.tally.checks += 1
        since = now - (self._clause.after_us if self._clause else 0)
        blocks = [self._blocks[one] for one in (*event.signers, *event.members) if one in self._blocks]
        has_waited = min(self._waiting.values(), default=now) <= since
        worked_at = max((*(at for at, _ in blocks), 0 if has_waited else self._quorum_at))
        if worked_at > since:
            self._violation(now, event, "refounded.too-soon", event.step, worked_at=worked_at)
        if newer := [block.office for _, block in blocks if block.height > event.last_block]:
            self._violation(now, event, "refounded.not-last", event.step, holder=newer[0], height=event.last_block)

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        if event.office == event.signer:
            self._waiting.pop(event.reference, None)
        if event.verb != REFOUND or event.outcome != "final":
            return
        self.tally.checks += 1
        content, began = transaction_of(event.body), self._began.get(event.reference)
        act = decode(content.payload, Refounding)
        signers = signers_of(content, self._verifier, simulated_network(self._scenario), self._keys)
        is_signed = self._clause is not None and len(signers.intersection(self._clause.signers)) >= self._clause.needed
        follows = self._blocks[event.office][1].previous
        if not is_signed or began is None or (act.head.hex(), act.members) != (follows, began.members):
            self._violation(now, event, "refounded.unsigned", event.reference)

    def _violation(self, now: Micros, event: Refounded | EntryExecuted, key: str, step: str, **facts: object) -> None:
        self.tally.break_(now, key, (event.office,), ((now, event),), at=now, step=step, **facts)
