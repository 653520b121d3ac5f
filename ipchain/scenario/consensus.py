"""The keys under `consensus`: the protocol, its members and its settings.

Each default lives in the settings class of its protocol. A new setting needs a field there and a row in `CONSENSUS`.

Not here: the protocols (`ipchain.consensus`).
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.hotstuff.settings import LEAST_WINDOW, HotStuffSettings, Variant
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.identity.purposes import KeyRole
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.scenario.binding import OFFICES, Group, Key, OneOf, Pair, Scalar
from ipchain.scenario.offices import OfficeProfile
from ipchain.scenario.reader import Block, Leaf, ProblemReport, Value
from ipchain.scenario.yaml.problems import Position
from ipchain.scenario.yaml.suggestions import listed


@dataclass(frozen=True, slots=True)
class Consensus:
    """The protocol and its settings. `members` order the ledger; the others only read, until they are admitted."""

    model: str
    settings: Settings
    members: tuple[OfficeId, ...]

    def power_of(self, office: "OfficeProfile") -> int:
        """The office's voting power on blocks: its weight under weighted Tendermint, else 1."""
        settings = self.settings
        by_weight = isinstance(settings, TendermintSettings) and settings.voting_power == "weights"
        return office.weight if by_weight else 1


_RAFT_consensus: Final = ("raft",)
_PBFT_consensus: Final = ("pbft",)
_HOTSTUFF_consensus: Final = ("hotstuff",)
_TENDERMINT_consensus: Final = ("tendermint",)
_AUTHORITY_consensus: Final = ("authority",)
_HUB_consensus: Final = ("hub",)

MODEL_WORDS: Final = OneOf(
    "consensus model",
    {
        "raft": "a leader and a majority; offices may stop but never lie",
        "pbft": "a leader and two rounds of votes; fewer than a third of the offices may stop or lie",
        "hotstuff": "votes in a chain; fewer than a third of the offices may stop or lie",
        "tendermint": "offices take turns to propose, and vote twice; less than a third of the votes may stop or lie",
        "authority": "a block is final when more than half have signed in turn; offices may stop but never lie",
        "hub": "one office orders everything, and while it is down nothing is decided; it must never lie",
    },
)

CONSENSUS: Final = Group(
    "consensus",
    (
        Key("model", MODEL_WORDS, "the protocol", default="raft"),
        Key("block_interval", Scalar("duration"), "the least time between two blocks", default="1 s"),
        Key("block_size", Scalar("whole"), "the most entries in a block", default="500"),
        Key("first_leader", Scalar("office"), "who leads first", default="by the model's own rule"),
        Key("members", OFFICES, "who orders the ledger; the others only read", default="all"),
        Key("heartbeat", Scalar("duration"), "how often a leader is heard", models=_RAFT_consensus, default="250 ms"),
        Key(
            "election_timeout",
            Pair(Scalar("duration")),
            "how long a silent leader is waited for",
            models=_RAFT_consensus,
            default="[1 s, 2 s]",
        ),
        Key(
            "pre_vote",
            Scalar("yes-no"),
            "ask before standing, so that a returning office unseats nobody",
            models=_RAFT_consensus,
            default="yes",
        ),
        Key(
            "check_quorum",
            Scalar("yes-no"),
            "a leader that hears no majority steps down",
            models=_RAFT_consensus,
            default="yes",
        ),
        Key(
            "commit_notice",
            Scalar("yes-no"),
            "the leader tells followers of a commit at once, not with the next entry or heartbeat",
            models=_RAFT_consensus,
            default="yes",
        ),
        Key(
            "leader_returns",
            Scalar("yes-no"),
            "the first leader gets the lead back when it can take it again",
            models=_RAFT_consensus,
            default="no",
        ),
        Key(
            "append_size",
            Scalar("size"),
            "how much a leader puts into one message, but at least one entry",
            models=_RAFT_consensus,
            default="196608 B",
        ),
        Key(
            "in_flight",
            Scalar("whole"),
            "entries sent to an office before it answers",
            models=_RAFT_consensus,
            default="256",
        ),
        Key(
            "kept_entries",
            Scalar("whole"),
            "entries kept in memory; older ones are read from the ledger",
            models=_RAFT_consensus,
            default="1000",
        ),
        Key(
            "view_change_timeout",
            Scalar("duration"),
            "how long a silent primary is waited for; doubles with every failure",
            models=_PBFT_consensus,
            default="4 s",
        ),
        Key(
            "view_change_timeout_cap",
            Scalar("duration"),
            "the longest such wait",
            models=_PBFT_consensus,
            default="1 min",
        ),
        Key(
            "checkpoint_interval", Scalar("whole"), "entries between checkpoints", models=_PBFT_consensus, default="128"
        ),
        Key(
            "request_age_limit",
            Scalar("duration"),
            "how long an entry may wait while others are served, before the primary is replaced",
            models=_PBFT_consensus,
            default="1 min",
        ),
        Key(
            "rotate_after",
            Scalar("whole"),
            "the primary changes after so many blocks",
            models=_PBFT_consensus,
            default="only when it fails",
        ),
        Key(
            "status_interval",
            Scalar("duration"),
            "how often status is exchanged",
            models=(*_PBFT_consensus, *_HOTSTUFF_consensus, *_TENDERMINT_consensus, *_AUTHORITY_consensus),
            default="5 s",
        ),
        Key(
            "pacemaker_timeout",
            Scalar("duration"),
            "how long a leader without progress is waited for; grows by half with every failure",
            models=_HOTSTUFF_consensus,
            default="2 s",
        ),
        Key(
            "pacemaker_timeout_cap",
            Scalar("duration"),
            "the longest such wait",
            models=_HOTSTUFF_consensus,
            default="30 s",
        ),
        Key(
            "variant",
            OneOf(
                "variant of HotStuff",
                {
                    "three-chain": "the paper: a block is final when three views in a row are certified",
                    "two-chain": "Jolteon: two views in a row are enough, votes after a failure are stricter",
                },
            ),
            "how long the chain is that makes a block final",
            models=_HOTSTUFF_consensus,
            default="three-chain",
        ),
        Key(
            "leader_window",
            Scalar("whole"),
            "how many views one office leads, at least 4",
            models=_HOTSTUFF_consensus,
            default="12",
        ),
        Key(
            "propose_timeout",
            Scalar("duration"),
            "how long the first proposer of a block is waited for",
            models=_TENDERMINT_consensus,
            default="3 s",
        ),
        Key(
            "vote_timeout",
            Scalar("duration"),
            "how long late votes are waited for, once two thirds have voted",
            models=_TENDERMINT_consensus,
            default="1 s",
        ),
        Key(
            "timeout_step",
            Scalar("duration"),
            "by how much both grow with every round that fails",
            models=_TENDERMINT_consensus,
            default="500 ms",
        ),
        Key(
            "voting_power",
            OneOf("voting power", {"equal": "one office, one vote", "weights": "the 'weight' of each office"}),
            "what a vote on a block counts",
            models=_TENDERMINT_consensus,
            default="equal",
        ),
        Key(
            "spacing",
            Scalar("share"),
            "the share of offices that sign before one signs again; over a half, fewer may be away",
            models=_AUTHORITY_consensus,
            default="30 %",
        ),
        Key(
            "turn_timeout",
            Scalar("duration"),
            "how long a silent office is waited for; grows by half with every failure",
            models=_AUTHORITY_consensus,
            default="2 s",
        ),
        Key(
            "turn_timeout_cap", Scalar("duration"), "the longest such wait", models=_AUTHORITY_consensus, default="15 s"
        ),
        Key(
            "reminder",
            Scalar("duration"),
            "how long the hub waits for an answer before it asks again",
            models=_HUB_consensus,
            default="1 s",
        ),
    ),
)

_RAFT: Final = RaftSettings()
_PBFT: Final = PbftSettings()
_HUB: Final = HubSettings()
_AUTHORITY: Final = AuthoritySettings()
_HOTSTUFF: Final = HotStuffSettings()
_TENDERMINT: Final = TendermintSettings()


def members_of(top: Block, offices: tuple[OfficeId, ...]) -> tuple[OfficeId, ...]:
    """The initial members in file order: all `offices`, unless `members` lists some."""
    block = top.block("consensus")
    stated = block.values("members", str) if block else ()
    return tuple(office for office in offices if office in stated) or offices


def parse_consensus(
    value: Value | None, spot: Position, members: tuple[OfficeId, ...], report: ProblemReport
) -> Consensus:
    """The model and its settings. Raft replaces an invalid model, so that checking can go on.

    `value` is the value of `consensus`, and `spot` the position of that key.
    """
    block = value if isinstance(value, Block) else Block(spot)
    chosen = value if isinstance(value, Leaf) else block.leaf("model")
    model = chosen.text if chosen else "raft"
    if model not in MODELS:
        return Consensus("raft", _RAFT, members)
    smallest = MODELS[model].smallest
    if members and len(members) < smallest:
        count = "1 takes part" if len(members) == 1 else f"{len(members)} take part"
        more = smallest - len(members)
        note = f"add {more} office{'s' if more > 1 else ''}, or write 'raft'"
        where = chosen.spot if chosen else spot
        report.add("E601", where, f"{model} needs at least {smallest} offices, and {count}", note)
    for key, head in block.heads.items():
        field = CONSENSUS.field(key)
        if field and field.models and model not in field.models:
            said = f"'{key}' is a setting of {' and '.join(field.models)}, not of {model}"
            report.add("E201", head, said, "take it away")
    if "members" in block.heads and MODELS[model].next_epoch is None:
        said = f"under {model} all offices are members, as long as the network runs"
        report.add("E608", block.heads["members"], said, "take 'members' away, or write 'model: raft'")
    leads = block.leaf("first_leader")
    if leads is not None and members and "members" in block.heads and leads.text not in members:
        report.add("E401", leads.spot, f"{leads.text} is no member, and cannot lead", f"members: {listed(members)}")
    return Consensus(model, _SETTINGS[model](block, report), members)


def check_keys(top: Block, model: str, report: ProblemReport) -> None:
    """Report changes of consensus keys under a model without epochs: such keys change only between epochs."""
    if MODELS[model].next_epoch is not None:
        return
    steps = [item.block("rotate-key") for item in top.items("steps") if isinstance(item, Block)]
    faults = [item.block("key") for item in top.items("faults") if isinstance(item, Block)]
    for changing in (*steps, *faults):
        if changing is not None and changing.get("role", str) == KeyRole.CONSENSUS.value:
            said = f"under {model} consensus keys stay as long as the network runs"
            report.add("E608", changing.heads["role"], said, "take 'role' away, or write 'consensus: raft'")


def check_queries(top: Block, model: str, report: ProblemReport) -> None:
    """Report `latest: yes` under a model without linearizable reads."""
    for item in top.items("steps"):
        query = item.block("query") if isinstance(item, Block) else None
        if query is not None and query.get("latest", bool) and not MODELS[model].confirms:
            said = f"under {model} an office cannot find out yet whether its copy is the latest"
            report.add("E690", query.heads["latest"], said, "take 'latest' away, or write 'consensus: raft'")


def _raft(block: Block, report: ProblemReport) -> RaftSettings:
    heartbeat = _timer(block, "heartbeat", report) or _RAFT.heartbeat_us
    timeout = block.values("election_timeout", int)
    low, high = (timeout[0], timeout[1]) if len(timeout) == 2 else _RAFT.election_timeout_us
    pre_vote, check = block.get("pre_vote", bool), block.get("check_quorum", bool)
    returns, kept = block.get("leader_returns", bool) or False, block.get("kept_entries", int)
    if returns and "first_leader" not in block.heads:
        said = "nobody is named to whom the lead could return"
        report.add("E603", block.spot_of("leader_returns"), said, "add 'first_leader', or take the key away")
    if not 0 < heartbeat < low:
        key = "election_timeout" if "election_timeout" in block.heads else "heartbeat"
        said = "the heartbeat is not shorter than the election timeout, so every leader would be unseated"
        report.add("E603", block.spot_of(key), said, "write 'heartbeat: 250 ms' and 'election_timeout: [1 s, 2 s]'")
        heartbeat, (low, high) = _RAFT.heartbeat_us, _RAFT.election_timeout_us
    return RaftSettings(
        heartbeat_us=heartbeat,
        election_timeout_us=(low, high),
        pre_vote=_RAFT.pre_vote if pre_vote is None else pre_vote,
        check_quorum=_RAFT.check_quorum if check is None else check,
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _RAFT.block_size,
        first_leader=_first_leader(block),
        leader_returns=returns,
        commit_notice=block.get("commit_notice", bool) is not False,
        max_append_bytes=_above_zero(block, "append_size", report) or _RAFT.max_append_bytes,
        max_in_flight_entries=_above_zero(block, "in_flight", report) or _RAFT.max_in_flight_entries,
        kept_entries=_RAFT.kept_entries if kept is None else kept,
    )


def _pbft(block: Block, report: ProblemReport) -> PbftSettings:
    timeout = _timer(block, "view_change_timeout", report) or _PBFT.view_change_timeout_us
    cap = _cap(block, "view_change_timeout_cap", timeout, _PBFT.view_change_timeout_cap_us, report)
    return PbftSettings(
        view_change_timeout_us=timeout,
        view_change_timeout_cap_us=cap,
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _PBFT.block_size,
        checkpoint_interval=_above_zero(block, "checkpoint_interval", report) or _PBFT.checkpoint_interval,
        status_interval_us=_timer(block, "status_interval", report) or _PBFT.status_interval_us,
        first_leader=_first_leader(block),
        request_age_limit_us=_timer(block, "request_age_limit", report) or _PBFT.request_age_limit_us,
        rotate_after=_above_zero(block, "rotate_after", report),
    )


def _hotstuff(block: Block, report: ProblemReport) -> HotStuffSettings:
    timeout = _timer(block, "pacemaker_timeout", report) or _HOTSTUFF.pacemaker_timeout_us
    window = block.get("leader_window", int)
    if window is not None and window < LEAST_WINDOW:
        said = "no leader would have time for a whole chain, and one silent office could stop the ledger"
        report.add("E302", block.spot_of("leader_window"), said, f"write {LEAST_WINDOW} or more")
        window = None
    variant: Variant = "two-chain" if block.get("variant", str) == "two-chain" else "three-chain"
    return HotStuffSettings(
        variant=variant,
        pacemaker_timeout_us=timeout,
        pacemaker_timeout_cap_us=_cap(
            block, "pacemaker_timeout_cap", timeout, _HOTSTUFF.pacemaker_timeout_cap_us, report
        ),
        leader_window=window or _HOTSTUFF.leader_window,
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _HOTSTUFF.block_size,
        status_interval_us=_timer(block, "status_interval", report) or _HOTSTUFF.status_interval_us,
        first_leader=_first_leader(block),
    )


def _authority(block: Block, report: ProblemReport) -> AuthoritySettings:
    timeout = _timer(block, "turn_timeout", report) or _AUTHORITY.turn_timeout_us
    spacing = block.get("spacing", Fraction)
    return AuthoritySettings(
        spacing=_AUTHORITY.spacing if spacing is None else spacing,
        turn_timeout_us=timeout,
        turn_timeout_cap_us=_cap(block, "turn_timeout_cap", timeout, _AUTHORITY.turn_timeout_cap_us, report),
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _AUTHORITY.block_size,
        status_interval_us=_timer(block, "status_interval", report) or _AUTHORITY.status_interval_us,
        first_leader=_first_leader(block),
    )


def _hub(block: Block, report: ProblemReport) -> HubSettings:
    return HubSettings(
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _HUB.block_size,
        reminder_us=_timer(block, "reminder", report) or _HUB.reminder_us,
        first_leader=_first_leader(block),
    )


def _tendermint(block: Block, report: ProblemReport) -> TendermintSettings:
    return TendermintSettings(
        propose_timeout_us=_timer(block, "propose_timeout", report) or _TENDERMINT.propose_timeout_us,
        vote_timeout_us=_timer(block, "vote_timeout", report) or _TENDERMINT.vote_timeout_us,
        timeout_step_us=_timer(block, "timeout_step", report) or _TENDERMINT.timeout_step_us,
        block_interval_us=_interval(block),
        block_size=_above_zero(block, "block_size", report) or _TENDERMINT.block_size,
        status_interval_us=_timer(block, "status_interval", report) or _TENDERMINT.status_interval_us,
        first_leader=_first_leader(block),
        voting_power="weights" if block.get("voting_power", str) == "weights" else "equal",
    )


_SETTINGS: Final[Mapping[str, Callable[[Block, ProblemReport], Settings]]] = {
    "raft": _raft,
    "pbft": _pbft,
    "hotstuff": _hotstuff,
    "authority": _authority,
    "hub": _hub,
    "tendermint": _tendermint,
}


def _interval(block: Block) -> Micros:
    stated = block.get("block_interval", int)
    return _RAFT.block_interval_us if stated is None else stated


def _first_leader(block: Block) -> OfficeId | None:
    stated = block.get("first_leader", str)
    return OfficeId(stated) if stated is not None else None


def _timer(block: Block, key: str, report: ProblemReport) -> Micros | None:
    """What an office does again and again; finer than a millisecond it would drown a run in its own clockwork."""
    value = block.get(key, int)
    if value is not None and value < MILLISECOND:
        report.add("E302", block.fields[key].spot, f"'{key}' is at least 1 ms", "write '250 ms'")
        return None
    return value


def _cap(block: Block, key: str, timeout_us: Micros, usual_us: Micros, report: ProblemReport) -> Micros:
    """The longest wait of one that grows; without a word, the usual one, or the first wait where that is longer."""
    cap_us = _timer(block, key, report) or max(usual_us, timeout_us)
    if cap_us < timeout_us:
        report.add("E603", block.spot_of(key), "the longest wait is shorter than the first one", "write a longer time")
    return max(cap_us, timeout_us)


def _above_zero(block: Block, key: str, report: ProblemReport) -> int | None:
    value = block.get(key, int)
    if value == 0:
        report.add("E302", block.fields[key].spot, f"'{key}' is above 0", "write a larger value, or take the key away")
        return None
    return value
