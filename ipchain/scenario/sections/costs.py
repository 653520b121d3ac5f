"""The keys under `costs` and `clients`: an office's processor, the size of signatures, and the line to its clients.

Costs are whole picoseconds, so that a byte can cost less than a nanosecond. Of two values for one thing, the more
specific counts: an office's before the general one, a kind of message's before both, the scenario's before its file's.

Not here: spending them (`ipchain.simulation.processor`, `ipchain.scenario_driver.client_lines`).
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final, cast

from msgspec import Struct

from ipchain.consensus.plugin_core import wire_types
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.names import Micros, OfficeId
from ipchain.plugins.plugin import Plugin
from ipchain.problems import has_errors, truncate
from ipchain.scenario.reading.binding import Context, Group, Key, MappingOf, Scalar, build, with_defaults, write_fields
from ipchain.scenario.reading.figures import cost_text
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.reading.reader import Reader
from ipchain.scenario.sections.network import Fetch
from ipchain.scenario.yaml.tree import tree_and_problems
from ipchain.scenario.yaml.writing import Line, in_braces, yes_no
from ipchain.structs import replaceable
from ipchain.suggestions import did_you_mean, format_short_list

Picos = int
Prices = Mapping[str, Picos]
"""The costs that are stated, by their key."""

REQUEST: Final = "Request"
REPLY: Final = "Reply"
_COMMON_KINDS: Final = (REQUEST, REPLY, "Relay")
_CATCH_UP: Final = ("Status", "CatchUp", "Decided")

MESSAGE_KINDS: Final[Mapping[str, tuple[str, ...]]] = {
    "raft": (
        "PreVote", "PreVoteReply", "RequestVote", "RequestVoteReply", "AppendEntries", "AppendAccepted",
        "AppendRefused", "Heartbeat", "HeartbeatReply", "StandNow", "ClaimLead", "ReadIndex", "ReadIndexReply",
        "LedgerWanted",
    ),
    "pbft": (
        "PrePrepare", "Prepare", "CommitVote", "Checkpoint", "ViewChange", "NewView", *_CATCH_UP, "BatchWanted",
        "BatchGiven", "NewViewInBrief", "ViewChangesWanted", "ViewChangeGiven", "ReadRequest", "ReadReply",
        "CheckpointCertificate",
    ),
    "hotstuff": ("Proposal", "Vote", "Timeout", *_CATCH_UP, "QuorumCertificate", "TimeoutCertificate"),
    "tendermint": ("Proposal", "Prevote", "Precommit", "Polka", *_CATCH_UP, "BodyWanted", "BodyGiven"),
    "authority": ("Signed", "GiveUp", *_CATCH_UP),
    "hub": ("Ordered", "Held", "Standing", "Missed"),
}  # fmt: skip
"""The messages of each protocol, as traces name them. A test compares them with the kinds on the wire."""

MOST_REQUEST_BYTES: Final = 30_000
"""An entry with such a request still fits the mempool's limit."""


@replaceable
class Costs(Struct, frozen=True):
    """What the work of an office costs. With `multicast`, a broadcast costs its sender as much as one copy."""

    general: Prices = {}
    messages: Mapping[str, Prices] = {}
    offices: Mapping[str, Prices] = {}
    multicast: bool = False

    def of(self, office: OfficeId, kind: str = "") -> Prices:
        """Every cost at this office, for this kind of message."""
        free = dict.fromkeys((key.key for key in _OF_WORK), 0)
        return {**free, **self.general, **self.offices.get(office, {}), **self.messages.get(kind, {})}


@replaceable
class SignatureSizes(Struct, frozen=True):
    """The bytes of an ideal signature: on entries, votes and proofs; and on the frame around each message."""

    signature: int = SIGNATURE_BYTES
    frame_signature: int = SIGNATURE_BYTES


@replaceable
class ClientLine(Struct, frozen=True):
    """The line between an office and the clients of its load. A request is never smaller than its act."""

    delay_us: Micros = 0
    bandwidth_bps: int | None = None
    request_bytes: int = 0
    reply_bytes: int = 0


def _cost(key: str, meaning: str) -> Key:
    return Key(key, Scalar("cost"), meaning)


_OF_MESSAGE: Final = (
    _cost("send", "to send one copy of a message"),
    _cost("receive", "to receive a message"),
    _cost("send_byte", "more for each byte that is sent"),
    _cost("receive_byte", "more for each byte that is received"),
)
_OF_WORK: Final = (
    *_OF_MESSAGE,
    _cost("sign", "to make a signature"),
    _cost("verify", "to check a signature"),
    _cost("execute", "to execute an entry"),
)
_IN_FILE: Final = Group(
    "costs",
    (
        *_OF_WORK,
        Key("multicast", Scalar("yes-no"), "a broadcast costs as much as one copy", default="no"),
        Key(
            "messages",
            MappingOf(Scalar("identifier"), Group("costs of a message", _OF_MESSAGE)),
            "other costs for kinds of message, such as Prepare, Request or Reply",
            default="none",
        ),
    ),
)

_SIZES: Final = (
    Key("signature", Scalar("size"), "the size of a signature, such as 2420 B for ML-DSA-44", default="64 B"),
    Key("frame_signature", Scalar("size"), "the size of the signature on each message", default="as 'signature'"),
)
_SIGNATURE_BYTES: Final = range(48, 50_001)
"""An ideal signature needs 32 bytes for its statement, and 16 for its signer."""

COSTS: Final = Group(
    "costs",
    (
        Key("file", Scalar("path"), "a file with times of work, as 'ipchain calibrate --costs' writes it"),
        *_IN_FILE.fields,
        Key(
            "offices",
            MappingOf(Scalar("office"), Group("costs of an office", _OF_WORK)),
            "other costs for single offices",
            default="none",
        ),
        *_SIZES,
    ),
)

CLIENTS: Final = Group(
    "clients",
    with_defaults(
        ClientLine,
        Key("delay", Scalar("duration"), "between a client and its office, one way", default="0 s"),
        Key(
            "bandwidth",
            Scalar("speed"),
            "what all clients of an office share, in each direction",
            default="no limit",
            attribute="bandwidth_bps",
        ),
        Key(
            "request",
            Scalar("size"),
            "the least size of a request; a filing takes it onto the ledger",
            default="that of the act",
            attribute="request_bytes",
        ),
        Key("reply", Scalar("size"), "the size of a reply", default="0 B", attribute="reply_bytes"),
    ),
    value=ClientLine,
)


def parse_clients(top: ParsedMapping, context: Context) -> ClientLine | None:
    """None where the scenario has no such key: its clients then stand at their office."""
    block = top.block("clients")
    if block is None:
        return None
    line = cast("ClientLine", build(CLIENTS, block, context))
    if line.request_bytes > MOST_REQUEST_BYTES:
        said, note = "such a request does not fit into an entry", f"write at most '{MOST_REQUEST_BYTES} B'"
        context.report.add("E302", block.position_of("request"), said, note)
    return line


def parse_signature_sizes(top: ParsedMapping, report: ProblemReport) -> SignatureSizes | None:
    """None where `costs` states no size."""
    block = top.block("costs") or ParsedMapping(top.spot)
    stated = {key.key: size for key in _SIZES if (size := block.get(key.key, int)) is not None}
    for key, size in stated.items():
        if size not in _SIGNATURE_BYTES:
            note = f"write a size from '{_SIGNATURE_BYTES[0]} B' to '{_SIGNATURE_BYTES[-1]} B'"
            report.add("E302", block.fields[key].spot, f"a signature of {size:,} bytes cannot be played", note)
    signature = stated.get("signature", SIGNATURE_BYTES)
    return SignatureSizes(signature, stated.get("frame_signature", signature)) if stated else None


def parse_costs(
    top: ParsedMapping, fetch: Fetch, model: str, plugins: tuple[Plugin, ...], report: ProblemReport
) -> Costs | None:
    """None where the scenario has no such key, or only sizes under it. `fetch` reads the file that it names."""
    block = top.block("costs")
    if block is None or (block.fields and block.fields.keys() <= {key.key for key in _SIZES}):
        return None
    costs = Costs()
    for one in (*_of_file(block, fetch, report), block):
        _check_kinds(one, model, plugins, report)
        multicast = one.get("multicast", bool)
        costs = replace(
            costs,
            general={**costs.general, **_prices(one)},
            messages=_merged(costs.messages, one.block("messages")),
            offices=_merged(costs.offices, one.block("offices")),
            multicast=costs.multicast if multicast is None else multicast,
        )
    return costs


def _of_file(block: ParsedMapping, fetch: Fetch, report: ProblemReport) -> Iterator[ParsedMapping]:
    leaf = block.leaf("file")
    raw = None if leaf is None else fetch(leaf)
    if leaf is None or raw is None:
        return
    tree, problems = tree_and_problems(raw, leaf.text)
    report.problems.extend(problems)
    if tree is not None and not has_errors(problems):
        read = Reader(report, COSTS).value(tree, _IN_FILE, leaf.text, tree.spot)
        if isinstance(read, ParsedMapping):
            yield read


def _prices(block: ParsedMapping | None) -> Prices:
    stated = ((key.key, block.get(key.key, int)) for key in _OF_WORK) if block else ()
    return {key: cost for key, cost in stated if cost is not None}


def _merged(before: Mapping[str, Prices], block: ParsedMapping | None) -> Mapping[str, Prices]:
    stated = {name: _prices(block.block(name)) for name in block.fields} if block else {}
    return {name: {**before.get(name, {}), **stated.get(name, {})} for name in sorted({*before, *stated})}


def _check_kinds(block: ParsedMapping, model: str, plugins: tuple[Plugin, ...], report: ProblemReport) -> None:
    """Report a kind that no protocol has. Those of other protocols are valid, so that one table serves a comparison."""
    messages, protocols = block.block("messages"), [one for one in plugins if one.kind == "protocol"]
    if messages is None or not all(one.is_allowed for one in protocols):
        return  # a stored run was checked when it ran
    kinds = {**MESSAGE_KINDS, **{one.name: tuple(kind.__name__ for kind in wire_types(one)) for one in protocols}}
    known, own = set(_COMMON_KINDS).union(*kinds.values()), (*_COMMON_KINDS, *kinds.get(model, ()))
    for name in messages.fields:
        if name not in known:
            note = did_you_mean(name, own) or did_you_mean(name, sorted(known))
            said = f"'{truncate(name)}' is not a kind of message"
            report.add(
                "E205", messages.position_of(name), said, note, f"Known under {model}: {format_short_list(own, 110)}."
            )


def prices_text(prices: Prices) -> dict[str, str]:
    """The stated costs as a scenario writes them, by key."""
    return {key.key: cost_text(prices[key.key]) for key in _OF_WORK if key.key in prices}


def costs_text(costs: Costs) -> str:
    """All stated costs on one line."""
    tables = {**costs.messages, **costs.offices}
    special = {name: in_braces(prices_text(prices)) for name, prices in tables.items()}
    return in_braces({**prices_text(costs.general), **({"multicast": "yes"} if costs.multicast else {}), **special})


def clients_text(clients: ClientLine) -> str:
    """The clients' line as a scenario writes it."""
    return in_braces(write_fields(CLIENTS.fields, clients))


def cost_lines(costs: Costs | None, clients: ClientLine | None, sizes: SignatureSizes | None = None) -> Iterator[Line]:
    """Both sections. The values of a file are written out, so that the text needs no file."""
    if costs is not None or sizes is not None:
        yield Line("costs:", "costs")
    for size in _SIZES if sizes else ():
        yield Line(f"  {size.key}: {getattr(sizes, size.key)} B")
    if costs is not None:
        for key, text in {**prices_text(costs.general), "multicast": yes_no(value=costs.multicast)}.items():
            yield Line(f"  {key}: {text}")
        for key, table in (("messages", costs.messages), ("offices", costs.offices)):
            if table:
                yield Line(f"  {key}:")
            for name, prices in table.items():
                yield Line(f"    {name}: {in_braces(prices_text(prices))}")
    if clients is not None:
        yield Line(f"clients: {clients_text(clients)}", "clients")
