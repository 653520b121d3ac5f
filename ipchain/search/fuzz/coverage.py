"""What a fuzzing campaign reached: listed situations, which it must, and pairs of protocol state and event.

Situations are detected from the trace alone. Most are a single event; others are a value that survives into a later
round, or two events close together.
"""

from collections.abc import Callable, Iterable, Mapping
from itertools import chain
from typing import Any, Final

from ipchain.consensus.authority import refusals as of_authority
from ipchain.consensus.hotstuff import refusals as of_hotstuff
from ipchain.consensus.hub import refusals as of_hub
from ipchain.consensus.pbft import refusals as of_pbft
from ipchain.consensus.raft import reasons as of_raft
from ipchain.consensus.tendermint import refusals as of_tendermint
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.rights.acts import ACTS
from ipchain.trace import (
    BlockCommitted,
    CheckpointStable,
    Contradicted,
    CopyAsked,
    CopyConfirmed,
    DecisionEnacted,
    EntryExecuted,
    Event,
    ItemsCopied,
    LeaderChosen,
    MembersBelieved,
    NodeProposed,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    PacketHeld,
    PacketSettled,
    PacketTaken,
    ProofCarried,
    ProofRefused,
    QuorumReached,
    Rejected,
    RoundEntered,
    SteppedDown,
    StoreOpened,
    VoteCast,
    VotersChanged,
)

Record = tuple[Micros, Event]
Found = Callable[[Iterable[Record]], bool]
Probe = tuple[tuple[type[Event], ...], Found]
"""The kinds of event that show a situation, and the test of their records."""

FAR_BEHIND: Final = 5
"""A lag, in blocks, at which an office catches up from a peer's ledger."""

LONG: Final = 3
"""The rounds of a long history."""

MEMBERSHIP: Final = frozenset(("admit-office", "expel-office"))


def _among(*kinds: type[Event]) -> Callable[[Found], Probe]:
    return lambda found: (kinds, found)


def _an(family: type[Event], /, **fields: object) -> Probe:
    """One event of this kind with these fields."""

    def found(records: Iterable[Record]) -> bool:
        events = [event for _, event in records]
        for name, value in fields.items():
            events = [event for event in events if getattr(event, name) == value]
        return bool(events)

    return (family,), found


def _entered(verb: str) -> Probe:
    """An entry with this verb is not refused."""

    def found(records: Iterable[Record]) -> bool:
        return any(type(one) is EntryExecuted and one.verb == verb and one.outcome != "refused" for _, one in records)

    return (EntryExecuted,), found


def _survives(bound: str, again: str) -> Probe:
    """A value gets a vote in the phase `bound`, and another in the phase `again` of a later round."""

    def found(records: Iterable[Record]) -> bool:
        seen: dict[tuple[int, str], int] = {}
        for _, event in records:
            if type(event) is not VoteCast or event.choice == "nil":
                continue
            value = (event.sequence, event.choice)
            if event.phase == again and seen.get(value, event.round) < event.round:
                return True
            if event.phase == bound:
                seen.setdefault(value, event.round)
        return False

    return (VoteCast,), found


def _divided(phase: str) -> Probe:
    """In one round, two offices vote for different things in this phase."""

    def found(records: Iterable[Record]) -> bool:
        said: dict[tuple[int, int], str] = {}
        return any(
            said.setdefault((event.round, event.sequence), event.choice) != event.choice
            for _, event in records
            if type(event) is VoteCast and event.phase == phase
        )

    return (VoteCast,), found


@_among(VoteCast)
def _held_back_by_a_lock(records: Iterable[Record]) -> bool:
    """An office that is locked on a value votes nil while another office votes for a different value."""
    bound: dict[tuple[OfficeId, int], str] = {}
    refused: dict[tuple[int, int], set[str]] = {}
    wanted: dict[tuple[int, int], set[str]] = {}
    for _, event in records:
        if type(event) is not VoteCast:
            continue
        question, mine = (event.sequence, event.round), (event.office, event.sequence)
        if event.phase == "precommit" and event.choice != "nil":
            bound[mine] = event.choice
        elif event.phase == "prevote" and event.choice != "nil":
            wanted.setdefault(question, set()).add(event.choice)
        elif event.phase == "prevote" and mine in bound:
            refused.setdefault(question, set()).add(bound[mine])
    return any(wanted.get(question, set()) - locks for question, locks in refused.items())


@_among(RoundEntered, VoteCast)
def _left_before_it_began(records: Iterable[Record]) -> bool:
    """An office asks for a view and, before it has entered any, for a later one."""
    asked: set[OfficeId] = set()
    for _, event in records:
        if type(event) is RoundEntered:
            asked.discard(event.office)
        elif type(event) is VoteCast and event.phase == "view-change":
            if event.office in asked:
                return True
            asked.add(event.office)
    return False


@_among(NodeProposed)
def _branches(records: Iterable[Record]) -> bool:
    """Two nodes have the same parent, so at most one can become final."""
    child: dict[str, str] = {}
    return any(
        child.setdefault(event.parent, event.node) != event.node for _, event in records if type(event) is NodeProposed
    )


@_among(BlockCommitted)
def _caught_up(records: Iterable[Record]) -> bool:
    highest = 0
    for _, event in records:
        if type(event) is BlockCommitted:
            if event.height + FAR_BEHIND <= highest:
                return True
            highest = max(highest, event.height)
    return False


@_among(OfficeStarted)
def _restarted_with_blocks(records: Iterable[Record]) -> bool:
    return any(type(event) is OfficeStarted and event.again and event.height > 0 for _, event in records)


@_among(OfficeStopped)
def _lost_unsynced(records: Iterable[Record]) -> bool:
    return any(type(event) is OfficeStopped and event.unsynced > 0 for _, event in records)


@_among(DecisionEnacted, OfficeStopped)
def _stopped_as_members_changed(records: Iterable[Record]) -> bool:
    changed_at: Micros | None = None
    for now, event in records:
        if type(event) is DecisionEnacted and event.kind in MEMBERSHIP and not event.obstacle:
            changed_at = now
        elif type(event) is OfficeStopped and changed_at is not None and now <= changed_at + SECOND:
            return True
    return False


@_among(BlockCommitted)
def _empty_block(records: Iterable[Record]) -> bool:
    return any(type(event) is BlockCommitted and not event.entries for _, event in records)


@_among(StoreOpened, LeaderChosen, BlockCommitted)
def _lost_what_the_leader_knows(records: Iterable[Record]) -> bool:
    """An office opens a store that lacks records, and commits a block before anybody else begins to lead."""
    lost: set[OfficeId] = set()
    for _, event in records:
        if type(event) is StoreOpened and (not event.may_vote or not event.records):
            lost.add(event.office)
        elif type(event) is LeaderChosen:
            lost.clear()
        elif type(event) is BlockCommitted and event.office in lost:
            return True
    return False


def _locked_again(phase: str) -> Probe:
    """An office votes for the same value in this phase of two rounds."""

    def found(records: Iterable[Record]) -> bool:
        first: dict[tuple[OfficeId, int, str], int] = {}
        return any(
            first.setdefault((event.office, event.sequence, event.choice), event.round) < event.round
            for _, event in records
            if type(event) is VoteCast and event.phase == phase and event.choice != "nil"
        )

    return (VoteCast,), found


@_among(NodeProposed)
def _certified_again(records: Iterable[Record]) -> bool:
    """Proposals of three views extend the same certified node."""
    views: dict[str, set[int]] = {}
    for _, event in records:
        if type(event) is NodeProposed:
            views.setdefault(event.parent, set()).add(event.round)
    return any(len(one) >= LONG for one in views.values())


@_among(LeaderChosen, BlockCommitted)
def _leaders_fail(records: Iterable[Record]) -> bool:
    failed = -1
    for _, event in records:
        failed = failed + 1 if type(event) is LeaderChosen else -1
        if failed >= LONG:
            return True
    return False


@_among(VotersChanged)
def _change_overwritten(records: Iterable[Record]) -> bool:
    """An office goes back from two groups of voters to the old one."""
    outgoing: dict[OfficeId, tuple[OfficeId, ...]] = {}
    for _, event in records:
        if type(event) is VotersChanged:
            if not event.outgoing and event.voters == outgoing.get(event.office):
                return True
            outgoing[event.office] = event.outgoing
    return False


@_among(VotersChanged, OfficeStopped)
def _stopped_within_a_change(records: Iterable[Record]) -> bool:
    is_joint: dict[OfficeId, bool] = {}
    for _, event in records:
        if type(event) is VotersChanged:
            is_joint[event.office] = bool(event.outgoing)
        elif type(event) is OfficeStopped and is_joint.get(event.office):
            return True
    return False


_ANY: Final[Mapping[str, Probe]] = {
    "an office starts again with blocks on its disk": _restarted_with_blocks,
    "a crash loses records that were not durable": _lost_unsynced,
    "an office fetches many blocks that it missed": _caught_up,
    "an office loses its disk and catches up under the same leader": _lost_what_the_leader_knows,
}
_ROUNDS: Final[Mapping[str, Probe]] = {"three leaders in a row decide nothing": _leaders_fail}
"""All that the trace of a user's protocol shows."""

_CHANGING: Final[Mapping[str, Probe]] = {
    "an office stops within a second after members changed": _stopped_as_members_changed,
}

_CARRIED: Final = ("repeated", "old-members", "non-members", "former-keys", "too-few-keys", "changed-item")
_PROOFS_REFUSED: Final = ("taken-before", "other-link", "too-few-signatures", "signature-wrong", "link-asleep")

_OF_2027_02: Final[Mapping[str, Probe]] = {
    **{f"the act '{verb}' takes effect": _entered(verb) for verb in ("advertise", "restore")},
    "a right that was not renewed is restored": _an(EntryExecuted, verb="restore", status_before="expired", reason=""),
    "a patent that has lapsed is restored": _an(EntryExecuted, verb="restore", status_before="ceased", reason=""),
    "a priority is restored": _an(EntryExecuted, verb="restore", status_before="examination", reason=""),
    **{
        f"an act is refused as {reason}": _an(EntryExecuted, reason=reason)
        for reason in ("restoration-too-late", "restoration-not-offered", "not-advertised", "not-entitled")
    },
}
SINCE_DRAW_4: Final = frozenset(_OF_2027_02)
"""The situations that no earlier draw can reach."""

PROBES: Final[Mapping[str, Mapping[str, Probe]]] = {
    "raft": {
        **_ANY,
        **_CHANGING,
        "votes of one term are split": _divided("election"),
        "a vote is refused because the log is behind": _an(Rejected, reason="log-behind"),
        "a follower refuses entries that do not fit its log": _an(Rejected, reason="log-mismatch"),
        "a leader steps down because it hears no quorum": _an(SteppedDown, why="no-quorum"),
        "a leader steps down before a newer term": _an(SteppedDown, why="newer-term-seen"),
        "an old leader hears its successor": _an(SteppedDown, why="leader-heard"),
        "a change of members is overwritten": _change_overwritten,
        "an office stops between the two steps of a change of members": _stopped_within_a_change,
        "a leader steps down because it is no member": _an(SteppedDown, why=of_raft.NO_MEMBER),
    },
    "pbft": {
        **_ANY,
        **_CHANGING,
        "a view changes": _an(RoundEntered, why="new view"),
        "a view is left before it has begun": _left_before_it_began,
        "a new view is refused": _an(Rejected, kind="NewView"),
        "an office is seen to contradict itself": _an(Contradicted),
        "a value that was prepared is proposed again in a later view": _survives("commit", "prepare"),
        "a gap is filled with an empty request": _empty_block,
        "a checkpoint becomes stable": _an(CheckpointStable),
        **_ROUNDS,
        "an office prepares the same value in two views": _locked_again("commit"),
    },
    "hotstuff": {
        **_ANY,
        **_CHANGING,
        "a view is given up": _an(VoteCast, phase="timeout"),
        "a timeout certificate leads into a view": _an(RoundEntered, why="given up"),
        "a view is given up by offices that know different certificates": _divided("timeout"),
        "the tree of proposals branches": _branches,
        "proposals of three views extend the same node": _certified_again,
        "an office is seen to contradict itself": _an(Contradicted),
    },
    "tendermint": {
        **_ANY,
        **_CHANGING,
        "an office votes for no value": _an(VoteCast, phase="precommit", choice="nil"),
        "a round decides nothing": _an(RoundEntered, why="no decision"),
        "an office refuses another value because of its lock": _held_back_by_a_lock,
        "an office is seen to contradict itself": _an(Contradicted),
        "a locked value is voted for in a later round": _survives("precommit", "prevote"),
        "an office locks the same value in two rounds": _locked_again("precommit"),
    },
    "authority": {
        **_ANY,
        **_CHANGING,
        "a lap is given up": _an(RoundEntered, why="given up"),
    },
    "hub": _ANY,
    "law": {
        **{f"the act '{verb}' takes effect": _entered(verb) for verb in ACTS if verb not in {"hand-out", "import"}},
        **_OF_2027_02,
    },
    "ledgers": {
        **{f"the act '{verb}' takes effect": _entered(verb) for verb in ACTS},
        **{f"a relayer hands in a proof: {how}": _an(ProofCarried, how=how) for how in _CARRIED},
        **{f"a proof is refused as {reason}": _an(ProofRefused, reason=reason) for reason in _PROOFS_REFUSED},
        "a packet comes too late": _an(PacketTaken, reason="too-late"),
        "news comes before its predecessor": _an(ProofRefused, reason="out-of-order"),
        "a packet brings nothing new": _an(ItemsCopied, newer=()),
        "an extension waits for its review": _an(PacketHeld),
        "a title arrives": _an(PacketTaken, kind="title", reason=""),
        "a licence is recognised": _an(PacketTaken, kind="licence", reason=""),
        "a title is released": _an(PacketSettled, reason="released"),
        "a release is refused": _an(EntryExecuted, reason="not-expired"),
        "a dealing is refused while the title is on its way": _an(EntryExecuted, reason="title-in-transit"),
        "a motion reopens a link": _an(MembersBelieved, signers=()),
    },
}
"""By target of the fuzzer, in the order of reports."""


def situations_reached(model: str, records: Iterable[Record]) -> tuple[str, ...]:
    """The listed situations that occurred."""
    probes = PROBES.get(model, _ROUNDS)
    chosen: dict[tuple[type[Event], ...], list[Record]] = {kinds: [] for kinds, _ in probes.values()}
    lists = {kind: [chosen[kinds] for kinds in chosen if kind in kinds] for kind in chain.from_iterable(chosen)}
    for record in records:
        for one in lists.get(type(record[1]), ()):
            one.append(record)
    return tuple(name for name, (kinds, found) in probes.items() if found(chosen[kinds]))


# ---- pairs of state and event -------------------------------------------------------------------

Pair = tuple[str, str]
"""An office's role, lag and last step in the protocol, or the state of a right; and the event that met it there."""

_STEPS: Final[Mapping[type[Event], Callable[[Any], str]]] = {
    VoteCast: lambda event: f"votes {event.phase}{' nil' * (event.choice == 'nil')}",
    RoundEntered: lambda event: f"enters a round ({event.why})",
    LeaderChosen: lambda _event: "leads",
    SteppedDown: lambda event: f"steps down ({event.why})",
    BlockCommitted: lambda event: "commits" if event.entries else "commits an empty block",
    OfficeStarted: lambda event: "restarts" if event.again else "starts",
    OfficeResumed: lambda _event: "resumes",
    VotersChanged: lambda event: "counts two groups" if event.outgoing else "counts new voters",
}
"""The events that change the state of an office."""

_OTHERS: Final[Mapping[type[Event], Callable[[Any], str]]] = {
    Rejected: lambda event: f"refuses {event.kind} ({event.reason})",
    QuorumReached: lambda _event: "counts a quorum",
    CheckpointStable: lambda _event: "has a stable checkpoint",
    Contradicted: lambda event: f"sees two of {event.phase}",
    OfficeStopped: lambda event: "crashes and loses records" if event.unsynced > 0 else "crashes",
    CopyAsked: lambda _event: "is asked",
    CopyConfirmed: lambda _event: "answers",
    DecisionEnacted: lambda event: f"enacts {event.kind}",
}

_NAMED: Final = {**_STEPS, **_OTHERS}

REFUSALS: Final[Mapping[str, frozenset[str]]] = {
    "raft": of_raft.ORDINARY | of_raft.SUSPICIOUS,
    "pbft": of_pbft.ALL,
    "hotstuff": of_hotstuff.ALL,
    "tendermint": of_tendermint.ALL,
    "authority": of_authority.ALL,
    "hub": of_hub.ALL,
}
"""Every reason for which each model refuses a message."""


def pairs_reached(records: Iterable[Record]) -> frozenset[Pair]:
    """The pairs that occurred in a run."""
    found: set[tuple[bool, bool, str, str]] = set()
    acts: set[Pair] = set()
    last: dict[OfficeId, str] = {}
    heights: dict[OfficeId, int] = {}
    leaders: set[OfficeId] = set()
    highest = 0
    event: Any
    for _, event in records:
        kind = type(event)
        if kind is EntryExecuted and event.office == event.signer:
            acts.add((f"{event.kind} {event.status_before}".strip(), f"{event.verb} ({event.reason or event.outcome})"))
        if kind not in _NAMED:
            continue
        office, name = event.office, _NAMED[kind](event)
        found.add((office in leaders, heights.get(office, 0) + 1 < highest, last.get(office, "nothing"), name))
        if kind in _STEPS:
            last[office] = name
        if kind is BlockCommitted:
            heights[office] = event.height
            highest = max(highest, event.height)
        elif kind is LeaderChosen:
            leaders.add(office)
        elif kind is SteppedDown or kind is OfficeStarted:
            leaders.discard(office)
    return frozenset(acts).union(
        (f"{'leader' if leads else 'follower'}{', behind' * lags}, last: {step}", name)
        for leads, lags, step, name in found
    )


def never_refused(model: str, pairs: Iterable[Pair]) -> tuple[str, ...]:
    """The model's reasons for refusing a message that occur in none of the pairs, sorted."""
    given = {event.rpartition("(")[2].removesuffix(")") for _, event in pairs if event.startswith("refuses ")}
    return tuple(sorted(REFUSALS[model] - given))
