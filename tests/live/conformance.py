"""One scenario simulated and live: what must be the same in both, and what is not."""

from ipchain.experiment.runner import run
from ipchain.ledger.transaction import transaction_of
from ipchain.rights.confidential_action import confidential_action_in
from ipchain.trace import NEVER, EntryExecuted, Lost, Sent

VOTED_IN = {
    "raft": ("AppendEntries", "AppendAccepted"),
    "pbft": ("PrePrepare", "Prepare", "CommitVote"),
    "hotstuff": ("Proposal", "Vote"),
    "tendermint": ("Proposal", "Prevote", "Precommit"),
    "authority": ("Signed",),
    "hub": ("Ordered", "Held"),
}
"""The messages of a decision, by consensus model."""

MOST_APART = 0.02
"""In real time a filing may just miss a block, and one message more be under way when the run ends."""


def committed(trace):
    """What is on the ledgers, by author and content: the set of all transactions that took effect somewhere.

    Not their numbers: an office answers its colleagues between its own filings, and in real time that is never the
    same moment.
    """
    executed = (event for _, event in trace if type(event) is EntryExecuted)
    contents = {(event.signer, event.body): transaction_of(event.body) for event in executed}.values()
    return {(one.office, one.reference, one.legal_date, one.kind, _asked(one.payload)) for one in contents}


def _asked(payload):
    """What an entry asks for. A confidential text is sealed with other keys in every run; for whom it is stays."""
    enclosing = confidential_action_in(payload)
    return payload if enclosing is None else (enclosing.action, enclosing.contents.readers)


def messages(result):
    """How many messages of a decision were published for each block, and how many reached an office.

    What is said to all is published once, and reaches each of them.
    """
    kinds = VOTED_IN[result.scenario.consensus.model]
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
    ledger, other = committed(simulated.trace), committed(live.trace)
    told += [f"only simulated: {signer} {reference}" for signer, reference, *_ in sorted(ledger - other)]
    told += [f"only live: {signer} {reference}" for signer, reference, *_ in sorted(other - ledger)]
    for words, one, another in zip(("published", "arrived"), messages(simulated), messages(live), strict=True):
        if abs(another - one) > MOST_APART * one:
            told.append(f"messages of a decision that were {words}: simulated {one:.2f}, live {another:.2f} a block")
    return told
