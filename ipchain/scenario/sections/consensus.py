"""The keys under `consensus`: the protocol, its members and its settings.

Each default lives in the settings class of its protocol. A new setting needs a field there and a row in `_PROTOCOLS`.

Not here: the protocols (`ipchain.consensus`).
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, Final

from msgspec import Struct

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.hotstuff.settings import LEAST_WINDOW, HotStuffSettings
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.identity.purposes import KeyRole
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.plugins.plugin import Plugin
from ipchain.problems import OPTION, Position
from ipchain.scenario.data.offices import OfficeProfile
from ipchain.scenario.reading.binding import (
    OFFICES,
    Check,
    Context,
    ExclusiveMinimum,
    Fields,
    Group,
    Key,
    OneOf,
    Pair,
    Scalar,
    build,
    read_fields,
    with_defaults,
    write_fields,
)
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport, Value
from ipchain.scenario.yaml.writing import Line, format_inline_list
from ipchain.sentences.amounts import format_count
from ipchain.structs import replaceable
from ipchain.suggestions import format_short_list

RELAY_WINDOW_US: Final[Micros] = 50 * MILLISECOND


@replaceable
class Consensus(Struct, frozen=True):
    """The protocol and its settings. `members` order the ledger; the constitution says who files and votes.

    The `relay` fields are settings of the offices, under every protocol (`ipchain.office.relay`).
    The `model` of a plugin that is a variant of a built-in protocol is that protocol.
    """

    model: str
    settings: Settings
    members: tuple[OfficeId, ...]
    alone_among: tuple[OfficeProfile, ...] = ()
    """For a lone server, all offices of the file."""
    relay_window_us: Micros = RELAY_WINDOW_US
    plugin: Plugin | None = None
    relay_to: str = "all"
    relay_again_us: Micros | None = None

    @property
    def name(self) -> str:
        """What the scenario and reports call the protocol."""
        return self.plugin.name if self.plugin else self.model

    def power_of(self, office: "OfficeProfile") -> int:
        """The office's voting power on blocks: its weight under weighted Tendermint, else 1."""
        settings = self.settings
        by_weight = isinstance(settings, TendermintSettings) and settings.voting_power == "weights"
        return office.weight if by_weight else 1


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
    takes_plugins=True,
)


def _timer(key: str, meaning: str) -> Key:
    """A repeating timer. Below a millisecond, its events would swamp the run."""
    above = ExclusiveMinimum(MILLISECOND - 1, f"'{key}' is at least 1 ms", "write '250 ms'")
    return Key(key, Scalar("duration"), meaning, always=True, above=above)


def _positive(key: str) -> ExclusiveMinimum:
    return ExclusiveMinimum(0, f"'{key}' is above 0", "write a larger value, or take the key away")


def _capped(defaults: Settings, key: str) -> Check:
    """The check for a timeout that backs off up to a cap. The default cap rises to a longer first timeout."""
    first, cap = f"{key}_us", f"{key}_cap_us"

    def check(fields: Fields, block: ParsedMapping, context: Context) -> None:
        first_us = fields.get(first, getattr(defaults, first))
        if fields.setdefault(cap, max(first_us, getattr(defaults, cap))) < first_us:
            said = "the longest wait is shorter than the first one"
            context.report.add("E603", block.position_of(f"{key}_cap"), said, "write a longer time")

    return check


def _check_raft(fields: Fields, block: ParsedMapping, context: Context) -> None:
    report, defaults = context.report, RaftSettings()
    if fields.get("leader_returns") and "first_leader" not in block.key_positions:
        said = "nobody is named to whom the lead could return"
        report.add("E603", block.position_of("leader_returns"), said, "add 'first_leader', or take the key away")
    shortest_us, _ = fields.get("election_timeout_us", defaults.election_timeout_us)
    if fields.get("heartbeat_us", defaults.heartbeat_us) >= shortest_us:
        key = "election_timeout" if "election_timeout" in block.key_positions else "heartbeat"
        said = "the heartbeat is not shorter than the election timeout, so every leader would be unseated"
        report.add("E603", block.position_of(key), said, "write 'heartbeat: 250 ms' and 'election_timeout: [1 s, 2 s]'")


def _check_hotstuff(fields: Fields, block: ParsedMapping, context: Context) -> None:
    _capped(HotStuffSettings(), "pacemaker_timeout")(fields, block, context)
    if fields.get("leader_window", LEAST_WINDOW) < LEAST_WINDOW:
        said = "no leader would have time for a whole chain, and one silent office could stop the ledger"
        context.report.add("E302", block.position_of("leader_window"), said, f"write {LEAST_WINDOW} or more")


_BLOCKS: Final = (
    Key("block_interval", Scalar("duration"), "the least time between two blocks", always=True),
    Key("block_size", Scalar("whole"), "the most entries in a block", always=True, above=_positive("block_size")),
)
_FIRST_LEADER: Final = Key("first_leader", Scalar("office"), "who leads first", default="by the model's own rule")
_STATUS_INTERVAL: Final = _timer("status_interval", "how often status is exchanged")


def _protocol(settings: type[Settings], *keys: Key, check: Check | None = None) -> Group:
    return Group("consensus", with_defaults(settings, *_BLOCKS, _FIRST_LEADER, *keys), value=settings, check=check)


_PROTOCOLS: Final[Mapping[str, Group]] = {
    "raft": _protocol(
        RaftSettings,
        _timer("heartbeat", "the time between a leader's heartbeats"),
        Key(
            "election_timeout",
            Pair(Scalar("duration")),
            "how long a silent leader is waited for",
            attribute="election_timeout_us",
            always=True,
        ),
        Key(
            "pre_vote",
            Scalar("yes-no"),
            "poll before an election, so that a returning office does not unseat the leader",
            always=True,
        ),
        Key("check_quorum", Scalar("yes-no"), "a leader that hears no majority steps down", always=True),
        Key(
            "commit_notice",
            Scalar("yes-no"),
            "the leader tells followers of a commit at once, not with the next entry or heartbeat",
        ),
        Key("leader_returns", Scalar("yes-no"), "the first leader gets the lead back when it can take it again"),
        Key(
            "append_size",
            Scalar("size"),
            "how much a leader puts into one message, but at least one entry",
            attribute="max_append_bytes",
            above=_positive("append_size"),
        ),
        Key(
            "in_flight",
            Scalar("whole"),
            "entries sent to an office before it answers",
            attribute="max_in_flight_entries",
            above=_positive("in_flight"),
        ),
        Key("kept_entries", Scalar("whole"), "entries kept in memory; older ones are read from the ledger"),
        check=_check_raft,
    ),
    "pbft": _protocol(
        PbftSettings,
        _timer("view_change_timeout", "how long a silent primary is waited for; doubles with every failure"),
        _timer("view_change_timeout_cap", "the longest such wait"),
        Key(
            "checkpoint_interval",
            Scalar("whole"),
            "entries between checkpoints",
            always=True,
            above=_positive("checkpoint_interval"),
        ),
        _STATUS_INTERVAL,
        _timer(
            "request_age_limit", "how long an entry may wait while others are served, before the primary is replaced"
        ),
        Key(
            "rotate_after",
            Scalar("whole"),
            "the primary changes after so many blocks",
            default="only when it fails",
            above=_positive("rotate_after"),
        ),
        check=_capped(PbftSettings(), "view_change_timeout"),
    ),
    "hotstuff": _protocol(
        HotStuffSettings,
        _timer(
            "pacemaker_timeout", "how long a leader without progress is waited for; grows by half with every failure"
        ),
        _timer("pacemaker_timeout_cap", "the longest such wait"),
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
            always=True,
        ),
        Key("leader_window", Scalar("whole"), "how many views one office leads, at least 4", always=True),
        _STATUS_INTERVAL,
        check=_check_hotstuff,
    ),
    "tendermint": _protocol(
        TendermintSettings,
        _timer("propose_timeout", "how long the first proposer of a block is waited for"),
        _timer("vote_timeout", "how long late votes are waited for, once two thirds have voted"),
        _timer("timeout_step", "by how much both grow with every round that fails"),
        _STATUS_INTERVAL,
        Key(
            "voting_power",
            OneOf("voting power", {"equal": "one office, one vote", "weights": "the 'weight' of each office"}),
            "what a vote on a block counts",
            always=True,
        ),
    ),
    "authority": _protocol(
        AuthoritySettings,
        Key(
            "spacing",
            Scalar("share"),
            "the share of offices that sign before one signs again; over a half, fewer may be away",
            always=True,
        ),
        _timer("turn_timeout", "how long a silent office is waited for; grows by half with every failure"),
        _timer("turn_timeout_cap", "the longest such wait"),
        _STATUS_INTERVAL,
        check=_capped(AuthoritySettings(), "turn_timeout"),
    ),
    "hub": _protocol(HubSettings, _timer("reminder", "how long the hub waits for an answer before it asks again")),
}
"""The settings of each protocol, in the order in which they are written."""

_OF_PLUGIN: Final = _protocol(PluginSettings)


def _all_settings() -> Iterator[Key]:
    for name, key in {key.key: key for group in _PROTOCOLS.values() for key in group.fields}.items():
        models = tuple(model for model, group in _PROTOCOLS.items() if group.field(name))
        yield key if len(models) == len(_PROTOCOLS) else replace(key, models=models)


_RELAY: Final = with_defaults(
    Consensus,
    Key(
        "relay_window",
        Scalar("duration"),
        "how long entries may wait to travel together; with 0 s, queued ones are repeated too",
    ),
    Key(
        "relay_to",
        OneOf("receivers", {"all": "every office", "members": "only the offices that order the ledger"}),
        "who is sent a new entry before it is in a block; a live run sends it to all",
    ),
    Key(
        "relay_again",
        Scalar("duration"),
        "how long an office waits for its entry's block before it sends the entry again",
        default="2 s, or twice the leader's timeout if that is less",
        above=ExclusiveMinimum(MILLISECOND - 1, "'relay_again' is at least 1 ms", "write '2 s'"),
    ),
)

CONSENSUS: Final = Group(
    "consensus",
    (
        Key("model", MODEL_WORDS, "the protocol", default="raft"),
        Key(
            "members",
            OFFICES,
            "who orders the ledger; the others only read, unless 'governance.members' has them",
            default="all",
        ),
        *_RELAY,
        *_all_settings(),
        Key(
            "alone",
            Scalar("yes-no"),
            "a baseline without replication: only the hub runs, and takes the load of all offices",
            default="no",
            models=("hub",),
        ),
    ),
)


def members_of(top: ParsedMapping, offices: tuple[OfficeId, ...]) -> tuple[OfficeId, ...]:
    """The initial members in file order: all `offices`, unless `members` lists some."""
    block = top.block("consensus")
    stated = block.values("members", str) if block else ()
    return tuple(office for office in offices if office in stated) or offices


def parse_consensus(
    value: Value | None,
    spot: Position,
    members: tuple[OfficeId, ...],
    report: ProblemReport,
    everyone: tuple[OfficeId, ...] = (),
) -> Consensus:
    """The model and its settings. Raft replaces an invalid model, so that checking can go on.

    `value` is the value of `consensus`, and `spot` the position of that key. `everyone` has all offices if
    `governance.members` names them all. They then follow a hub, by default the first of the `members`.
    """
    block = value if isinstance(value, ParsedMapping) else ParsedMapping(spot)
    chosen = value if isinstance(value, Leaf) else block.leaf("model")
    plugin = chosen.plugin if chosen else None
    model = (plugin and plugin.description.variant_of) or (chosen.text if chosen else "raft")
    if model not in MODELS and plugin is None:
        return Consensus("raft", RaftSettings(), members)
    smallest = MODELS[model].smallest
    if members and len(members) < smallest:
        count = "1 takes part" if len(members) == 1 else f"{len(members)} take part"
        more = smallest - len(members)
        note = f"add {format_count(more, 'office')}, or write 'raft'"
        where = chosen.spot if chosen else spot
        report.add("E601", where, f"{model} needs at least {smallest} offices, and {count}", note)
    for key, head in block.key_positions.items():
        field = CONSENSUS.field(key)
        # `--set` drops the settings of the file's model; which ones a plugin keeps is known only here.
        is_replaced = chosen is not None and chosen.spot.source.name == OPTION != head.source.name
        if field and field.models and model not in field.models and not is_replaced:
            said = f"'{key}' is a setting of {' and '.join(field.models)}, not of {model}"
            report.add("E201", head, said, "take it away")
    follow_hub = model == "hub" and len(everyone) > len(members)
    if "members" in block.key_positions and MODELS[model].next_epoch is None and not (model == "hub" and everyone):
        said = f"under {model} all offices are members, as long as the network runs"
        note = "take 'members' away, or write " + (
            "'governance: {members: all}'" if model == "hub" else "'model: raft'"
        )
        report.add("E608", block.key_positions["members"], said, note)
    leads = block.leaf("first_leader")
    if leads and members and "members" in block.key_positions and leads.text not in members and not follow_hub:
        said = f"{leads.text} is no member of the consensus, and cannot lead"
        report.add("E401", leads.spot, said, f"members: {format_short_list(members)}")
    protocol, given = (_PROTOCOLS[model], {}) if model in _PROTOCOLS else (_OF_PLUGIN, {"plugin": plugin})
    settings: Any = build(protocol, block, Context(report), **given) or protocol.value(**given)
    if follow_hub:
        settings, members = replace(settings, first_leader=settings.first_leader or min(members)), everyone
    return Consensus(model, settings, members, **read_fields(_RELAY, block, Context(report)), plugin=plugin)


def check_keys(top: ParsedMapping, model: str, report: ProblemReport) -> None:
    """Report changes of consensus keys under a model without epochs: such keys change only between epochs."""
    if MODELS[model].next_epoch is not None:
        return
    steps = [item.block("rotate-key") for item in top.items("steps") if isinstance(item, ParsedMapping)]
    faults = [item.block("key") for item in top.items("faults") if isinstance(item, ParsedMapping)]
    for changing in (*steps, *faults):
        if changing is not None and changing.get("role", str) == KeyRole.CONSENSUS.value:
            said = f"under {model} consensus keys stay as long as the network runs"
            report.add("E608", changing.key_positions["role"], said, "take 'role' away, or write 'consensus: raft'")


def check_queries(top: ParsedMapping, model: str, report: ProblemReport) -> None:
    """Report `latest: yes` under a model without linearizable reads."""
    for item in top.items("steps"):
        query = item.block("query") if isinstance(item, ParsedMapping) else None
        if query is not None and query.get("latest", bool) and not MODELS[model].confirms:
            said = f"under {model} an office cannot find out yet whether its copy is the latest"
            report.add("E690", query.key_positions["latest"], said, "take 'latest' away, or write 'consensus: raft'")


def consensus_lines(consensus: Consensus, offices: int) -> Iterator[Line]:
    """The model with all its settings, and the members if they are fewer than the `offices`."""
    texts = {"model": consensus.name} | write_fields(_BLOCKS, consensus.settings)
    if len(consensus.members) < offices:
        texts["members"] = format_inline_list(consensus.members)
    texts |= write_fields(_PROTOCOLS.get(consensus.model, _OF_PLUGIN).fields, consensus.settings)
    if consensus.alone_among:
        texts["alone"] = "yes"
    texts |= write_fields(_RELAY, consensus)
    yield Line("consensus:")
    for key, text in texts.items():
        yield Line(f"  {key}: {text}", f"consensus.{key}")
