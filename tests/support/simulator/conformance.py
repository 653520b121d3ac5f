"""One scenario simulated and live: what must be the same in both, and what is not."""

from collections import Counter, defaultdict

from ipchain.foundation.trace import (
    NEVER,
    EntryExecuted,
    ItemsCopied,
    Lost,
    OnLedger,
    PacketSettled,
    PacketTaken,
    Sent,
    StepDecided,
)
from ipchain.ledger.transaction import decode_transaction
from ipchain.office.new_day import NEW_DAY
from ipchain.rights.records.confidential_action import decode_confidential_action
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

THREE_LEDGERS = ROOT / "tests/simulator/live/three-ledgers.ipchain.yaml"
STOLEN_KEYS = ROOT / "tests/simulator/live/stolen-keys.ipchain.yaml"

VOTED_IN = {
    "raft": ("AppendEntries", "AppendAccepted"),
    "pbft": ("PrePrepare", "Prepare", "Commit"),
    "hotstuff": ("Proposal", "Vote"),
    "tendermint": ("Proposal", "Prevote", "Precommit"),
    "authority": ("SignedBlock",),
    "hub": ("OrderedBatch", "Ack"),
}
"""The messages of a decision, by consensus model."""

AT_THE_BORDER = {"send", "take", "settle", "lock", "open", "release"}

MOST_APART = 0.02
"""In real time a filing may just miss a block, and one message more be under way when the run ends."""


def committed(trace):
    """What is on the ledgers, by author and content: the set of all transactions that took effect somewhere.

    Not their numbers: an office answers its colleagues between its own filings, and in real time that is never the
    same moment. Not the `new-day` note of a block with an older entry either: whether an entry is still waiting when
    the day changes depends on timing. Any other note counts.
    """
    blocks = defaultdict(set)
    for _, event in trace:
        if type(event) is EntryExecuted:
            blocks[event.height].add(event.body)
    contents = []
    for bodies in blocks.values():
        entries = list(map(decode_transaction, bodies))
        first_day = min(entry.legal_date for entry in entries)
        contents += [entry for entry in entries if entry.kind != NEW_DAY or entry.legal_date == first_day]
    return {(one.office, one.reference, one.legal_date, one.kind, _asked(one.kind, one.payload)) for one in contents}


def _asked(kind, payload):
    """What an entry asks for. A confidential text is sealed with other keys in every run; for whom it is stays.

    A revocation names the block after which the key was stolen, and that depends on the moment.
    """
    if kind == "revoke-key":
        return b""
    enclosing = decode_confidential_action(payload)
    return payload if enclosing is None else (enclosing.action, enclosing.contents.readers)


def facts_of_ledgers(result):
    """Of several ledgers: what came of each step and each packet, and what each ledger has entered of its own.

    Not the entries at the border: which relayer carries a packet, and how often, depends on the moment. So does the
    number of packets that the items of a record take: the items count.
    """
    facts, copied = Counter(), set()
    for _, event in result.trace:
        if type(event) is StepDecided:
            facts[event.step, event.outcome, event.reason] += 1
        elif type(event) is OnLedger and isinstance(seen := event.seen, PacketTaken | PacketSettled):
            facts[event.ledger, type(seen).__name__, seen.kind, seen.right, seen.to_office, seen.reason] += 1
        elif type(event) is OnLedger and type(event.seen) is ItemsCopied:
            copied.update((event.ledger, event.seen.right, key) for key, _ in event.seen.newer)
    facts = Counter({fact: often for fact, often in facts.items() if {"heartbeat", "items"}.isdisjoint(fact)})
    facts.update((ledger, "copied", right, key[0]) for ledger, right, key in copied)
    for name, part in result.parts.items():
        facts.update((name, *one) for one in committed(part.trace) if one[3] not in AT_THE_BORDER)
    return facts


def messages(result):
    """How many messages of a decision were published for each block, and how many reached an office.

    What is said to all is published once, and reaches each of them.
    """
    kinds = VOTED_IN[result.scenario.consensus.protocol]
    heights = max(len(blocks) for blocks in result.ledgers.values())
    published = reached = 0
    for _, event in result.trace.records:
        if type(event) is Sent and event.kind in kinds:
            published += 1
            reached += sum(arrival != NEVER for arrival in event.arrivals)
        elif type(event) is Lost and event.kind in kinds:
            reached -= 1
    return published / heights, reached / heights


def findings(result):
    return {verdict.id: verdict.finding.value for verdict in result.verdicts}


def both(scenario, speed="max", transport="memory"):
    """The two runs: simulated, and live."""
    return run(scenario), run(scenario, transport=transport, speed=speed)


def differences(simulated, live):
    """What the live run found, entered or said otherwise than the simulated one, as lines; none when they agree."""
    there, here = findings(simulated), findings(live)
    told = [f"{name}: simulated {there[name]}, live {here[name]}" for name in there if there[name] != here[name]]
    if simulated.parts:
        facts, others = facts_of_ledgers(simulated), facts_of_ledgers(live)
        told += [f"only simulated: {fact}" for fact in facts - others]
        return told + [f"only live: {fact}" for fact in others - facts]
    ledger, other = committed(simulated.trace), committed(live.trace)
    told += [f"only simulated: {signer} {reference}" for signer, reference, *_ in sorted(ledger - other)]
    told += [f"only live: {signer} {reference}" for signer, reference, *_ in sorted(other - ledger)]
    for words, one, another in zip(("published", "arrived"), messages(simulated), messages(live), strict=True):
        if abs(another - one) > MOST_APART * one:
            told.append(f"messages of a decision that were {words}: simulated {one:.2f}, live {another:.2f} a block")
    return told
