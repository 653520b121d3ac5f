"""The entry of each node in `summary.json`: its key, its messages, and how its copy of the ledger compares with others.

A node is one office on one ledger. The "head" of a copy is its newest block; "honest" means not Byzantine.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct

from ipchain.analysis.metrics.forks import LedgerFork
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import BlockCommitted, FaultBegan, KeyChanged, LedgerShown, OfficeStarted, Sent, Trace
from ipchain.foundation.trace.packed_messages import PackedMessages
from ipchain.identity.keys import fingerprint
from ipchain.identity.purposes import KeyRole
from ipchain.office.messages import BlockRecord
from ipchain.report.live.offices import LedgerStatus
from ipchain.report.timeline.ledger_state import ChainHead
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts

_KEY_EVENTS: Final = (KeyChanged, FaultBegan, BlockCommitted, OfficeStarted)

Chain = Sequence[BlockRecord]


class NodeResult(Struct, frozen=True, kw_only=True):
    """One office on one ledger at the end of the run."""

    ledger: Annotated[str, Meta(description="empty for one ledger")]
    office: str
    name: LocalizedText
    key_status: Literal["ed25519", "ideal", "lost", "revoked"]
    key_fingerprint: Annotated[str, Meta(description="of the Ed25519 key that signs its entries; else empty")]
    messages_sent: Annotated[int, Meta(description="once per receiver; without those of skipped time")]
    height: int
    head: Annotated[str, Meta(description="hash of its newest block; empty if it has none")]
    blocks_behind: Annotated[int, Meta(description="compared with the longest honest copy")]
    differs: Annotated[bool, Meta(description="an honest copy has another block at one of its heights")]
    is_byzantine: bool
    branch: Annotated[int, Meta(description="of an honest copy after a fork, from 1; else 0")] = 0
    unstored_blocks: Annotated[int, Meta(description="of its height, those only in memory")] = 0


def summarise_nodes(run: RunFacts) -> tuple[NodeResult, ...]:
    """Summarise the nodes of all ledgers, in the order of the timeline's columns."""
    return tuple(node for ledger in run.ledgers.values() or (run,) for node in _summarise_ledger_nodes(ledger))


def _summarise_ledger_nodes(ledger: RunFacts) -> Iterator[NodeResult]:
    chains = {office: ledger.result.ledgers.get(office, ()) for office in ledger.profiles}
    honest_chains_by_head = {_get_head(chains[office]): chains[office] for office in ledger.honest_offices}
    heads = _find_final_heads(chains, ledger.trace)
    longest_height = max((heads[office].height for office in ledger.honest_offices), default=0)
    message_counts = _count_messages_by_sender(ledger.trace)
    statuses = _replay_key_changes(ledger).offices
    branch_numbers = _number_branches(ledger.history.fork)

    for office, chain in chains.items():
        key = statuses[office].keys[KeyRole.EVENT]
        yield NodeResult(
            ledger=ledger.scenario.ledger,
            office=office,
            name=ledger.names.office(office).localize(),
            key_status="ed25519" if isinstance(key, bytes) else key,
            key_fingerprint=fingerprint(key) if isinstance(key, bytes) else "",
            messages_sent=message_counts.get(office, 0),
            height=heads[office].height,
            head=heads[office].block_hash,
            blocks_behind=max(0, longest_height - heads[office].height),
            differs=any(_are_in_conflict(chain, other) for other in honest_chains_by_head.values()),
            is_byzantine=office in ledger.byzantine_offices,
            branch=branch_numbers.get(office, 0),
            unstored_blocks=heads[office].height - len(chain),
        )


def _find_final_heads(chains: Mapping[OfficeId, Chain], trace: Trace) -> dict[OfficeId, ChainHead]:
    """Find each office's newest block, whether or not it is stored.

    `chains` has only the blocks on disk. An office in quarantine follows the ledger only in memory, so the trace may
    show a higher block for it.
    """
    heads = {office: ChainHead(len(chain), _get_head(chain)) for office, chain in chains.items()}
    for _, event in trace.only(LedgerShown):
        if type(event) is LedgerShown and event.height > heads[event.office].height:
            heads[event.office] = ChainHead(event.height, event.head)
    return heads


def _number_branches(fork: LedgerFork | None) -> dict[OfficeId, int]:
    """Give each office the number of its branch, as the report's map does. Empty unless the fork lasts to the end."""
    if fork is None or len(fork.branches) < 2:
        return {}
    return {office: number for number, branch in enumerate(fork.branches, 1) for office in branch.offices}


def _get_head(chain: Chain) -> str:
    return chain[-1].header.digest.hex() if chain else ""


def _are_in_conflict(first: Chain, second: Chain) -> bool:
    """Return whether neither chain begins with the other. A header commits to all blocks before it."""
    shared_height = min(len(first), len(second))
    return shared_height > 0 and first[shared_height - 1].header != second[shared_height - 1].header


def _count_messages_by_sender(trace: Trace) -> Mapping[OfficeId, int]:
    counts: Counter[OfficeId] = Counter()
    for _, event in trace.only(Sent, PackedMessages):
        if type(event) is Sent:
            counts[event.sender] += len(event.receivers)
        elif type(event) is PackedMessages:  # many messages, stored as one event
            counts.update(dict(event.copies_by_sender))
    return counts


def _replay_key_changes(ledger: RunFacts) -> LedgerStatus:
    """Replay the events that affect keys, to learn which key each office has at the end."""
    status = LedgerStatus(ledger.scenario, ledger.result.signatures)
    for _, event in ledger.trace.only(*_KEY_EVENTS):
        status.observe(event)
    return status
