"""The entries under `faults`: their values, and the table `FAULT` that reads, writes and documents them.

A fault without an end lasts until the run is over.

Not here: injecting faults (`ipchain.scenario_driver`).
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final, Literal, assert_never, cast

from ipchain.adversary.catalogue import DECEITS, is_possible_under
from ipchain.consensus.catalogue import MODELS
from ipchain.identity.purposes import KeyRole
from ipchain.names import Micros, OfficeId
from ipchain.scenario.binding import ByForm, Choice, Group, Items, Key, OneOf, Pair, Scalar
from ipchain.scenario.figures import decimal_text, share_text, span_text
from ipchain.scenario.network import two_offices
from ipchain.scenario.offices import INVENTED_CODES
from ipchain.scenario.reader import Block, Leaf, ProblemReport, Row, Value
from ipchain.scenario.scalars import Random, Slowing
from ipchain.scenario.steps import KEY_ROLE, id_of
from ipchain.scenario.yaml.suggestions import listed
from ipchain.scenario.yaml.writing import Line, flow, in_braces, quoted


@dataclass(frozen=True, slots=True)
class TargetRole:
    """Offices meant by role, resolved when the fault begins: `leader`, `minority`, `all`, or `random` with a count."""

    role: Literal["leader", "minority", "all", "random"]
    count: int = 1


Target = tuple[OfficeId, ...] | TargetRole


@dataclass(frozen=True, slots=True)
class Partition:
    """Messages between groups are lost, including those in flight. Exactly one field defines the groups.

    `groups` lists them. `isolate` separates the target from all others. `unheard` drops only the target's outgoing
    messages, to `deaf` or to all. `bridge` splits the others into halves that only the target connects. `is_ring`
    leaves each office its two neighbours. With `every_us` the partition flaps at that interval.
    """

    groups: tuple[tuple[OfficeId, ...], ...] = ()
    isolate: Target | None = None
    unheard: Target | None = None
    deaf: tuple[OfficeId, ...] = ()
    bridge: Target | None = None
    is_ring: bool = False
    every_us: Micros = 0


Boundary = Literal["before-persist", "after-persist", "half-sent", "before-apply", "after-apply"]
"""A crash point; `FAULT` documents each."""


@dataclass(frozen=True, slots=True)
class Crash:
    """The process stops, memory and unsynced records are lost, the disk is kept; it restarts at the end.

    With `at`, it stops the next time that it comes to this point, not at once.
    """

    target: Target
    at: Boundary | None = None


@dataclass(frozen=True, slots=True)
class Busy:
    """The target needs `each_us` to process each message; later messages queue."""

    target: Target
    each_us: Micros


@dataclass(frozen=True, slots=True)
class Pause:
    """The process is suspended and resumes with its memory; inputs queue meanwhile."""

    target: Target


@dataclass(frozen=True, slots=True)
class Slow:
    """Messages from and to the target, or over one link, take delay x `times` + `plus_us`.

    With `is_uneven`, `plus_us` is the mean of a long-tailed distribution that reaches a hundred times as much.
    """

    target: Target | None
    link: tuple[OfficeId, OfficeId] | None
    plus_us: Micros = 0
    times: Fraction = Fraction(1)
    is_uneven: bool = False


@dataclass(frozen=True, slots=True)
class MessageFault:
    """A share of the messages of one office, one link or the network is lost, duplicated, reordered or garbled.

    `spread_us` is the longest extra delay of a reordered or duplicated message. With `burst_us`, losses come in bursts
    of that length.
    """

    share: Fraction
    target: Target | None = None
    link: tuple[OfficeId, OfficeId] | None = None
    spread_us: Micros = 500_000
    burst_us: Micros = 0


@dataclass(frozen=True, slots=True)
class Clog:
    """Messages from and to the target, or over one link, are held back and delivered together at the end.

    With `in_turns` (swizzle-clog), the offices are clogged one by one and released in another order.
    """

    target: Target | None = None
    link: tuple[OfficeId, OfficeId] | None = None
    in_turns: bool = False


@dataclass(frozen=True, slots=True)
class Insist:
    """Clients of the target resubmit their requests every `every_us`; with `elsewhere`, to all other offices too.

    An entry can then appear twice on the ledger, but takes effect once.
    """

    target: Target
    every_us: Micros
    elsewhere: bool = False


@dataclass(frozen=True, slots=True)
class Broker:
    """The broker fails. `down` loses all messages, including those in flight; `slow` delays each by a second."""

    state: Literal["down", "slow"]


@dataclass(frozen=True, slots=True)
class FullDisk:
    """Nothing more can be written: an office stops at its next record, and starts again when there is room."""

    target: Target


DiskTrouble = Literal[
    "slow", "failing", "lying", "lose-last-writes", "rolled-back", "corrupt", "zeroed", "stale", "misdirected",
    "unwitnessed", "unreadable", "lost",
]  # fmt: skip
"""Disk faults other than a full disk; `FAULT` documents each."""


@dataclass(frozen=True, slots=True)
class DiskFault:
    """The target's disk loses, damages or delays data."""

    target: Target
    how: DiskTrouble


@dataclass(frozen=True, slots=True)
class Skew:
    """The target's clock is `by_us` ahead and runs `drift_ppm` too fast; both can be negative.

    `is_frozen` stops the clock, and `coarse_us` sets its resolution. Legal dates follow the calendar, not this clock.
    """

    target: Target
    by_us: Micros = 0
    drift_ppm: int = 0
    is_frozen: bool = False
    coarse_us: Micros = 0


KeyEvent = Literal["stolen", "lost", "revoked"]


@dataclass(frozen=True, slots=True)
class KeyFault:
    """A key of an office is stolen, lost or revoked. When the fault ends, the recovery key installs a new one."""

    office: OfficeId
    event: KeyEvent
    role: KeyRole = KeyRole.EVENT


@dataclass(frozen=True, slots=True)
class Byzantine:
    """An invented office lies in these ways, all of them at once (`ipchain.adversary.catalogue`)."""

    office: OfficeId
    behaviours: tuple[str, ...]


FaultKind = Literal[
    "partition",
    "crash",
    "pause",
    "slow",
    "lose",
    "duplicate",
    "reorder",
    "garble",
    "broker",
    "disk",
    "skew",
    "clog",
    "busy",
    "insist",
    "byzantine",
    "key",
]
_OfOffices = Crash | Pause | Busy | FullDisk | DiskFault | Skew | Byzantine | KeyFault
_OfLines = Partition | Slow | MessageFault | Clog | Broker
Mishap = _OfOffices | _OfLines | Insist


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault that lasts `for_us`. It begins at `from_us`, or when the step `after` is decided."""

    id: str
    kind: FaultKind
    what: Mishap
    from_us: Micros | None
    after: str | None
    for_us: Micros
    say: str
    line: int

    @property
    def can_miss(self) -> bool:
        """True for a fault that may affect nothing. Such a fault reports its number of hits when it ends."""
        what = self.what
        if self.kind == "garble":
            return True
        return isinstance(what, DiskFault | Clog | Busy | Insist | Byzantine) or (
            isinstance(what, Crash) and what.at is not None
        )

    @property
    def may_mean_nobody(self) -> bool:
        """True if the target is `minority`, which is empty when the protocol tolerates no failure."""
        what = self.what
        meant: tuple[Target | None, ...]
        if isinstance(what, Partition):
            meant = (what.isolate, what.unheard, what.bridge)
        elif isinstance(what, Byzantine | Broker | KeyFault):
            return False
        else:
            meant = (what.target,)
        return any(isinstance(one, TargetRole) and one.role == "minority" for one in meant)


@dataclass(frozen=True, slots=True)
class Chaos:
    """Random faults: `count` faults of these kinds in a time range, drawn from the seed before the run."""

    id: str
    count: int
    kinds: tuple[FaultKind, ...]
    from_us: Micros
    until_us: Micros
    line: int


ANY_KIND: Final[tuple[FaultKind, ...]] = (
    "partition", "crash", "pause", "slow", "lose", "duplicate", "reorder", "clog", "skew",
)  # fmt: skip
"""The default kinds for `chaos`: live runs support them, and they do no lasting damage."""


def parse_faults(
    top: Block, offices: tuple[OfficeId, ...], duration_us: Micros, report: ProblemReport
) -> tuple[Fault, ...]:
    """The valid faults in file order."""
    blocks = [item for item in top.items("faults") if isinstance(item, Block) and item.word != "chaos"]
    taken = {written for block in blocks if (written := block.get("id", str)) is not None}
    faults = []
    for number, block in enumerate(blocks, 1):
        name = id_of(block, "fault", number, taken)
        what = _what(block, offices, report)
        if what is None:
            continue
        after = block.get("after", str)
        from_us = None if after is not None else block.get("at", int)
        if after is None and "at" not in block.heads and "after" not in block.heads:
            said = f"the fault '{name}' does not say when it begins"
            report.add("E203", block.spot, said, "write 'at: 2 min'")
        unread = {"at", "after", "for", "until"} & set(block.heads) - set(block.fields)
        if unread or (after is None and from_us is None):
            continue
        faults.append(
            Fault(
                id=name,
                kind=cast("FaultKind", block.word),
                what=what,
                from_us=from_us,
                after=after,
                for_us=_length(block, from_us, duration_us, report),
                say=block.get("say", str) or "",
                line=block.spot.line,
            )
        )
    return tuple(faults)


def chaos_of(top: Block, report: ProblemReport) -> tuple[Chaos, ...]:
    """The valid `chaos` entries in file order."""
    blocks = [item for item in top.items("faults") if isinstance(item, Block) and item.word == "chaos"]
    taken = {written for block in blocks if (written := block.get("id", str)) is not None}
    found = []
    for number, block in enumerate(blocks, 1):
        for key in ("at", "after", "for", "until"):
            if key in block.heads:
                said = f"'{key}' has no meaning beside 'chaos'"
                report.add("E209", block.heads[key], said, "write 'between: [1 min, 8 min]' in it")
        inner = block.block("chaos")
        between = inner.fields.get("between") if inner is not None else None
        count = inner.get("count", int) if inner is not None else None
        if inner is None or count is None or not isinstance(between, Row):
            continue
        moments = [item.value for item in between.items if isinstance(item, Leaf) and isinstance(item.value, int)]
        if len(moments) != 2:
            continue
        kinds = cast("tuple[FaultKind, ...]", inner.values("kinds", str)) or ANY_KIND
        name = id_of(block, "chaos", number, taken)
        found.append(Chaos(name, count, kinds, moments[0], moments[1], block.spot.line))
    return tuple(found)


def _length(block: Block, from_us: Micros | None, duration_us: Micros, report: ProblemReport) -> Micros:
    """How long a fault lasts: `for`, or up to `until`, or to the end of the run."""
    begin = from_us or 0
    until, lasts = block.get("until", int), block.get("for", int)
    if lasts == 0:
        report.add("E302", block.fields["for"].spot, "a fault lasts longer than nothing", "write '2 s' or '2 min'")
    if until is not None and from_us is None:
        report.add("E209", block.heads["until"], "'until' needs 'at'", "write 'for: ...' beside 'after'")
    elif until is not None and until <= begin:
        report.add("E503", block.fields["until"].spot, "the fault ends before it begins", "write a later moment")
    if lasts is not None:
        return lasts
    return max(0, (duration_us if until is None else until) - begin)


def _what(block: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Mishap | None:
    value = block.fields.get(block.word)
    if value is None:
        return None
    match block.word:
        case "partition":
            return _partition(value, offices, report)
        case "crash":
            if isinstance(value, Block):
                target, when = _whose(value, offices, report), value.get("when", str)
                return Crash(target, cast("Boundary", when)) if target is not None and when is not None else None
            target = _target(value, offices, report)
            return Crash(target) if target is not None else None
        case "busy":
            target, each_us = (
                _whose(value, offices, report),
                value.get("each", int) if isinstance(value, Block) else None,
            )
            return Busy(target, each_us) if target is not None and each_us is not None else None
        case "insist":
            return _insist(value, offices, report) if isinstance(value, Block) else None
        case "clog":
            return _clog(value, offices, report) if isinstance(value, Block) else None
        case "pause":
            target = _target(value, offices, report)
            return Pause(target) if target is not None else None
        case "slow":
            return _slow(value, offices, report) if isinstance(value, Block) else None
        case "lose" | "duplicate" | "reorder" | "garble":
            return _disturb(value, offices, report) if isinstance(value, Block) else None
        case "broker":
            return Broker("down" if value.text == "down" else "slow") if isinstance(value, Leaf) else None
        case "disk":
            target, how = _whose(value, offices, report), value.get("what", str) if isinstance(value, Block) else None
            if target is None or how is None:
                return None
            return FullDisk(target) if how == "full" else DiskFault(target, cast("DiskTrouble", how))
        case "skew":
            return _skew(value, offices, report) if isinstance(value, Block) else None
        case "byzantine":
            return _dishonesty(value, report) if isinstance(value, Block) else None
        case "key":
            asked = (value.get(key, str) if isinstance(value, Block) else None for key in ("office", "event", "role"))
            office, event, role = asked
            if not office or not event:
                return None
            return KeyFault(OfficeId(office), cast("KeyEvent", event), KeyRole(role or KeyRole.EVENT.value))
        case _:
            return None


def _skew(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Skew | None:
    target, by_us, drift_ppm = _whose(value, offices, report), value.get("by", int) or 0, value.get("drift", int) or 0
    is_frozen, coarse_us = value.get("frozen", bool) or False, value.get("coarse", int) or 0
    if not {"by", "drift", "frozen", "coarse"} & set(value.heads):
        said = "'skew' does not say how wrong the clock is"
        report.add("E203", value.spot, said, "write 'by: +3 s' or 'drift: 100 ppm'")
    if target is None or not (by_us or drift_ppm or is_frozen or coarse_us):
        if value.fields.keys() & {"by", "drift", "frozen", "coarse"}:
            first = next(key for key in ("by", "drift", "frozen", "coarse") if key in value.fields)
            said = "a clock that stays right is no fault"
            report.add("E302", value.fields[first].spot, said, "write 'by: +3 s' or 'drift: 100 ppm'")
        return None
    return Skew(target, by_us, drift_ppm, is_frozen, coarse_us)


def _insist(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Insist | None:
    target, every_us = _whose(value, offices, report), value.get("every", int)
    if every_us == 0:
        report.add("E302", value.fields["every"].spot, "nobody asks without end", "write '500 ms'")
    return Insist(target, every_us, value.get("elsewhere", bool) or False) if target is not None and every_us else None


def _clog(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Clog | None:
    target, link = _office_or_link(value, offices, report)
    in_turns = value.get("in_turns", bool) or False
    if in_turns and link is not None:
        said = "one link alone cannot take turns"
        report.add("E209", value.heads["in_turns"], said, "write 'office: random 3' instead of the link")
    return Clog(target, link, in_turns)


def _dishonesty(value: Block, report: ProblemReport) -> Byzantine | None:
    """Who lies, and how. Nobody is shown lying who exists."""
    office = value.fields.get("office")
    if not isinstance(office, Leaf):
        return None
    if office.text not in INVENTED_CODES:
        said = f"{office.text} is a real office, and no real office is shown lying"
        report.add("E605", office.spot, said, "let an invented one lie: QM to QY are free")
        return None
    behaviours = tuple(dict.fromkeys(leaf.text for leaf in value.items("behaviour") if isinstance(leaf, Leaf)))
    return Byzantine(OfficeId(office.text), behaviours) if behaviours else None


def check_behaviours(top: Block, model: str, report: ProblemReport) -> None:
    """Report Byzantine behaviours for which the protocol has no message."""
    for fault in top.items("faults"):
        value = fault.block("byzantine") if isinstance(fault, Block) else None
        for leaf in value.items("behaviour") if value else ():
            if isinstance(leaf, Leaf) and not is_possible_under(leaf.text, model):
                able = listed([name for name in MODELS if is_possible_under(leaf.text, name)])
                said = f"under {model} nobody can lie like this: '{leaf.text}'"
                report.add("E606", leaf.spot, said, f"choose another behaviour, or one of {able}")


def _whose(value: Value, offices: tuple[OfficeId, ...], report: ProblemReport) -> Target | None:
    office = value.fields.get("office") if isinstance(value, Block) else None
    return None if office is None else _target(office, offices, report)


def _partition(value: Value, offices: tuple[OfficeId, ...], report: ProblemReport) -> Partition | None:
    if isinstance(value, Block):
        return _partition_in_words(value, offices, report)
    if not isinstance(value, Row):
        return None
    groups: list[tuple[OfficeId, ...]] = []
    seen: set[str] = set()
    for row in value.items:
        members = [item for item in row.items if isinstance(item, Leaf)] if isinstance(row, Row) else []
        for member in members:
            if member.text in seen:
                report.add("E409", member.spot, f"{member.text} stands in two groups", "take one of the two away")
            seen.add(member.text)
        groups.append(tuple(OfficeId(member.text) for member in members))
    left_out = [code for code in offices if code not in seen]
    if left_out and seen <= set(offices):
        said = f"{left_out[0]} stands in no group"
        report.add("E409", value.spot, said, f"add it to a group, or write another: [{left_out[0]}]")
    return Partition(groups=tuple(groups))


def _partition_in_words(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Partition | None:
    every_us = value.get("every", int) or 0
    if value.get("every", int) == 0:
        said = "a partition that comes and goes takes longer than nothing"
        report.add("E302", value.fields["every"].spot, said, "write '3 s', or take the key away")
    if "to" in value.heads and "from" not in value.heads:
        report.add("E209", value.heads["to"], "'to' has no meaning without 'from'", "write 'from: EM' beside it")
        return None
    if "groups" in value.fields:
        whole = _partition(value.fields["groups"], offices, report)
        return None if whole is None else replace(whole, every_us=every_us)
    if value.get("ring", bool):
        if 0 < len(offices) < 4:
            said = f"in a ring of {len(offices)} everybody still reaches everybody"
            report.add("W618", value.fields["ring"].spot, said, "", "This cuts no line. A ring needs 4 offices.")
        return Partition(is_ring=True, every_us=every_us)
    for key in ("isolate", "from", "bridge"):
        if key in value.fields:
            target = _target(value.fields[key], offices, report)
            deaf = tuple(OfficeId(code) for code in value.values("to", str))
            if target is None:
                return None
            _cuts_something(value, key, target, deaf, offices, report)
            match key:
                case "isolate":
                    return Partition(isolate=target, every_us=every_us)
                case "from":
                    return Partition(unheard=target, deaf=deaf, every_us=every_us)
                case _:
                    return Partition(bridge=target, every_us=every_us)
    if not {"isolate", "from", "bridge", "groups"} & set(value.heads):
        said = "'partition' does not say who is cut off from whom"
        report.add("E203", value.spot, said, "write 'isolate: EM', or a list of groups")
    return None


def _cuts_something(
    value: Block,
    key: str,
    target: Target,
    deaf: tuple[OfficeId, ...],
    offices: tuple[OfficeId, ...],
    report: ProblemReport,
) -> None:
    """A partition needs somebody on the other side. Whom a role means is known for `all` alone."""
    meant = offices if target == TargetRole("all") else target if isinstance(target, tuple) else ()
    rest = set(offices) - set(meant)
    if key == "from" and deaf and len(meant) == 1 and set(deaf) <= set(meant):
        said = f"{meant[0]} always hears itself, so this cuts nobody off"
        report.add("E302", value.fields["to"].spot, said, "name another office")
    elif meant and offices and ((key == "bridge" and len(rest) < 2) or (key == "from" and not deaf and not rest)):
        said = f"beside the offices of '{key}' too few are left to be cut off"
        report.add("E302", value.fields[key].spot, said, "name fewer offices")


def _slow(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Slow | None:
    delay = value.get("delay", Slowing)
    target, link = _office_or_link(value, offices, report)
    if target is None and link is None and not {"office", "link"} & set(value.heads):
        report.add("E203", value.spot, "'slow' needs an office or a link", "write 'office: EM' or 'link: [EM, AU]'")
    if delay is None or (target is None and link is None):
        return None
    if delay == Slowing():
        said = "a fault that delays no message is none"
        report.add("E302", value.fields["delay"].spot, said, "write '+200 ms' or 'x 5'")
    is_uneven = value.get("uneven", bool) or False
    if is_uneven and not delay.plus_us:
        report.add("E209", value.heads["uneven"], "'uneven' is about an added delay", "write 'delay: +200 ms'")
    return Slow(target=target, link=link, plus_us=delay.plus_us, times=delay.times, is_uneven=is_uneven)


def _disturb(value: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> MessageFault | None:
    share, spread = value.get("share", Fraction), value.get("spread", int)
    target, link = _office_or_link(value, offices, report)
    if share is None:
        return None
    if share == 0:
        said = "a fault that touches no message is none"
        report.add("E302", value.fields["share"].spot, said, "write more than '0 %'")
    whole = MessageFault(share=share, target=target, link=link, burst_us=value.get("burst", int) or 0)
    return whole if spread is None else replace(whole, spread_us=spread)


def _office_or_link(
    value: Block, offices: tuple[OfficeId, ...], report: ProblemReport
) -> tuple[Target | None, tuple[OfficeId, OfficeId] | None]:
    office, link = value.fields.get("office"), value.fields.get("link")
    target = _target(office, offices, report) if office is not None else None
    return target, two_offices(link, "link", report) if isinstance(link, Row) else None


def _target(value: Value, offices: tuple[OfficeId, ...], report: ProblemReport) -> Target | None:
    """The offices meant: by code, in a list, or by role."""
    if isinstance(value, Row):
        codes = [OfficeId(item.text) for item in value.items if isinstance(item, Leaf)]
        return tuple(dict.fromkeys(codes)) or None
    if not isinstance(value, Leaf):
        return None
    if isinstance(value.value, Random):
        if offices and value.value.count > len(offices):
            said = f"{value.value.count} offices cannot be drawn: {len(offices)} take part"
            report.add("E302", value.spot, said, f"write at most 'random {len(offices)}'")
        return TargetRole("random", value.value.count)
    if value.text == "leader":
        return TargetRole("leader")
    if value.text == "minority":
        return TargetRole("minority")
    if value.text == "all":
        return TargetRole("all")
    return (OfficeId(value.text),)


TARGET: Final = ByForm(single=Scalar("selection"), items=Items(Scalar("office")))
"""An office, a list of offices, `leader`, `minority`, `all`, or `random 2`."""

_OFFICE: Final = Key("office", TARGET, "the office, or leader, minority, random 1")
_LINK: Final = Key("link", Items(Scalar("office"), least=2), "the two offices at its ends")
_SHARE: Final = Key("share", Scalar("share"), "the part of the messages that suffers", required=True)
_ONE: Final = Key("office", Scalar("office"), "the office", required=True)
_WHOSE: Final = Key("office", TARGET, "the office, or leader, minority, random 1", required=True)
_DRAWN: Final = {
    "clog": "messages that stop on their way",
    "busy": "slow offices",
    "skew": "wrong clocks",
    "disk": "ill disks",
    "partition": "groups without contact",
    "crash": "stopped offices",
    "pause": "frozen offices",
    "slow": "long delays",
    "lose": "lost messages",
    "duplicate": "repeated messages",
    "reorder": "overtaken messages",
}


_BEHAVIOUR: Final = OneOf("dishonest behaviour", {name: deceit.meaning for name, deceit in DECEITS.items()})


def _disturbance(name: str, *more: Key) -> Group:
    return Group(name, (_SHARE, _OFFICE, _LINK, *more), exclusive=(("office", "link"),))


FAULT: Final = Choice(
    "fault",
    "fault",
    "A fault has exactly one word that says what goes wrong, for example partition, crash, slow.",
    common=(
        Key("id", Scalar("name"), "the name other places use for this fault", default="its number"),
        Key("at", Scalar("duration"), "when it begins, counted from the start"),
        Key("after", Scalar("step"), "it begins when this step is decided"),
        Key("for", Scalar("duration"), "how long it lasts"),
        Key("until", Scalar("duration"), "when it ends, counted from the start"),
        Key("say", Scalar("text"), "the caption in the report", default="a generated sentence"),
    ),
    words=(
        Key(
            "partition",
            ByForm(
                items=Items(Items(Scalar("office")), least=2),
                group=Group(
                    "partition",
                    (
                        Key("isolate", TARGET, "who is cut off from all others"),
                        Key("groups", Items(Items(Scalar("office")), least=2), "the same as a list of groups"),
                        Key("from", TARGET, "whose words do not arrive; the office hears everybody"),
                        Key("to", Items(Scalar("office")), "where they do not arrive", default="anywhere"),
                        Key("bridge", TARGET, "the others fall into two halves, and only this office reaches both"),
                        Key("ring", Scalar("yes-no"), "each office reaches only its two neighbours", default="no"),
                        Key("every", Scalar("duration"), "cut and joined in turns, each for so long"),
                    ),
                    exclusive=(("isolate", "groups", "from", "bridge", "ring"),),
                ),
            ),
            "messages between the groups are lost, also those already under way",
        ),
        Key(
            "crash",
            ByForm(
                single=Scalar("selection"),
                items=Items(Scalar("office")),
                group=Group(
                    "crash",
                    (
                        _WHOSE,
                        Key(
                            "when",
                            OneOf(
                                "point",
                                {
                                    "before-persist": "before it writes a record",
                                    "after-persist": "when a record is written, and before it says so",
                                    "half-sent": "when half of the others have been told",
                                    "before-apply": "before it enters a block that was decided",
                                    "after-apply": "when the block is on its disk, and before it tells anybody",
                                },
                            ),
                            "the next time that it comes to this point, not at once",
                            required=True,
                        ),
                    ),
                ),
            ),
            "the process stops, memory is lost, the disk is kept; it restarts at the end",
        ),
        Key(
            "busy",
            Group("busy", (_WHOSE, Key("each", Scalar("duration"), "how long each message keeps it", required=True))),
            "an office is slow: every message keeps it busy, and the next one waits",
        ),
        Key("pause", TARGET, "frozen, then it goes on with its memory"),
        Key(
            "slow",
            Group(
                "slow",
                (
                    _OFFICE,
                    _LINK,
                    Key("delay", Scalar("slowing"), "+200 ms, or x 5", required=True),
                    Key(
                        "uneven", Scalar("yes-no"), "that is the average: most less, a few very much more", default="no"
                    ),
                ),
                exclusive=(("office", "link"),),
            ),
            "messages take longer",
        ),
        Key(
            "lose",
            _disturbance("lose", Key("burst", Scalar("duration"), "losses come in bursts of this length")),
            "a share of the messages is lost",
        ),
        Key("garble", _disturbance("garble"), "a share of the messages arrives changed, and is refused"),
        Key(
            "clog",
            Group(
                "clog",
                (
                    _OFFICE,
                    _LINK,
                    Key(
                        "in_turns",
                        Scalar("yes-no"),
                        "one office after another, and back in another order",
                        default="no",
                    ),
                ),
                exclusive=(("office", "link"),),
            ),
            "messages stop on their way, and arrive all at once at the end",
        ),
        Key(
            "duplicate",
            _disturbance("duplicate", Key("spread", Scalar("duration"), "how much later", default="500 ms")),
            "a share of the messages arrives twice",
        ),
        Key(
            "reorder",
            _disturbance("reorder", Key("spread", Scalar("duration"), "how much later", default="500 ms")),
            "a share of the messages is overtaken by later ones",
        ),
        Key(
            "insist",
            Group(
                "insist",
                (
                    _WHOSE,
                    Key("every", Scalar("duration"), "how often", required=True),
                    Key("elsewhere", Scalar("yes-no"), "at all other offices too", default="no"),
                ),
            ),
            "whoever has handed something in there hands it in again and again",
        ),
        Key(
            "skew",
            Group(
                "skew",
                (
                    _WHOSE,
                    Key("by", Scalar("shift"), "how far ahead its clock is; behind with a minus"),
                    Key("drift", Scalar("drift"), "how much too fast its clock runs; too slow with a minus"),
                    Key("frozen", Scalar("yes-no"), "its clock stands still", default="no"),
                    Key("coarse", Scalar("duration"), "its clock shows whole steps of this length only"),
                ),
            ),
            "the clock of an office is wrong; legal dates are not",
        ),
        Key(
            "disk",
            Group(
                "disk",
                (
                    _WHOSE,
                    Key(
                        "what",
                        OneOf(
                            "disk fault",
                            {
                                "full": "nothing more can be written: it stops, and restarts when there is room",
                                "slow": "writing takes a hundred times as long",
                                "failing": "writing fails half-way: it stops, and restarts at the end",
                                "lying": "it says that it has written, and has not; at the end the power fails",
                                "lose-last-writes": "at the end the power fails, and what was written since is gone",
                                "rolled-back": "at the end it restarts from a copy made at the beginning",
                                "corrupt": "bits of a record are flipped; at the end it restarts, and finds out",
                                "zeroed": "a sector is blank; at the end it restarts, and finds out",
                                "stale": "a sector holds what was there before; at the end it restarts",
                                "misdirected": "a sector lies where another belongs; at the end it restarts",
                                "unwitnessed": "the file on how far it has spoken is gone; at the end it restarts",
                                "unreadable": "it restarts at once, cannot read its disk, and is down until the end",
                                "lost": "everything is gone for good, and the office with it",
                            },
                        ),
                        "what is wrong with it",
                        required=True,
                    ),
                ),
            ),
            "the disk of an office fails",
        ),
        Key(
            "byzantine",
            Group(
                "byzantine",
                (
                    _ONE,
                    Key(
                        "behaviour",
                        ByForm(single=_BEHAVIOUR, items=Items(_BEHAVIOUR)),
                        "how it lies; several ways at once in a list",
                        required=True,
                    ),
                ),
            ),
            "an invented office is dishonest, until the end of the fault",
        ),
        Key(
            "key",
            Group(
                "key",
                (
                    _ONE,
                    Key(
                        "event",
                        OneOf(
                            "key event",
                            {
                                "stolen": "a thief can sign too",
                                "lost": "nobody can sign",
                                "revoked": "its signatures count no more",
                            },
                        ),
                        "what happens to it",
                        required=True,
                    ),
                    KEY_ROLE,
                ),
            ),
            "a key is in the wrong hands, or in none; replaced at the end, if the others can decide",
        ),
        Key(
            "broker",
            OneOf("broker fault", {"down": "no message passes", "slow": "every message waits a second"}),
            "what carries every message fails",
        ),
        Key(
            "chaos",
            Group(
                "chaos",
                (
                    Key("count", Scalar("whole"), "how many faults are drawn", required=True),
                    Key("kinds", Items(OneOf("kind of fault", _DRAWN)), "of which kinds", default="all but disk"),
                    Key("between", Pair(Scalar("duration")), "from when to when", required=True),
                ),
            ),
            "faults drawn from the seed",
        ),
    ),
    exclusive=(("at", "after"), ("for", "until")),
)


def fault_lines(fault: Fault) -> Iterator[Line]:
    """One fault as lines of a scenario file."""
    yield Line(f"  - id: {quoted(fault.id)}", remark=f"line {fault.line}" if fault.line else "")
    if fault.from_us is not None:
        yield Line(f"    at: {span_text(fault.from_us)}")
    if fault.after is not None:
        yield Line(f"    after: {quoted(fault.after)}")
    yield Line(f"    for: {span_text(fault.for_us)}")
    if fault.say:
        yield Line(f"    say: {quoted(fault.say)}")
    yield Line(f"    {fault.kind}: {_fault(fault)}")


def _fault(fault: Fault) -> str:
    what = fault.what
    match what:
        case Partition():
            return _partition_written_faults(what)
        case Crash():
            return (
                f"{{office: {_target_written_faults(what.target)}, when: {what.at}}}"
                if what.at
                else _target_written_faults(what.target)
            )
        case Pause():
            return _target_written_faults(what.target)
        case Busy():
            return f"{{office: {_target_written_faults(what.target)}, each: {span_text(what.each_us)}}}"
        case Insist():
            elsewhere = ", elsewhere: yes" if what.elsewhere else ""
            return f"{{office: {_target_written_faults(what.target)}, every: {span_text(what.every_us)}{elsewhere}}}"
        case Clog():
            turns = "in_turns: yes" if what.in_turns else ""
            return "{" + (_place(what.target, what.link) + turns).removesuffix(", ") + "}"
        case Slow():
            more = f"x {decimal_text(what.times)}" if what.times != 1 else f"+{span_text(what.plus_us)}"
            return f"{{{_place(what.target, what.link)}delay: {more}{', uneven: yes' if what.is_uneven else ''}}}"
        case MessageFault():
            spread = "" if fault.kind in {"lose", "garble"} else f", spread: {span_text(what.spread_us)}"
            burst = f", burst: {span_text(what.burst_us)}" if what.burst_us else ""
            return f"{{{_place(what.target, what.link)}share: {share_text(what.share)}{spread}{burst}}}"
        case Broker():
            return what.state
        case FullDisk():
            return f"{{office: {_target_written_faults(what.target)}, what: full}}"
        case DiskFault():
            return f"{{office: {_target_written_faults(what.target)}, what: {what.how}}}"
        case Skew():
            by = f", by: {'+' if what.by_us > 0 else '-'}{span_text(abs(what.by_us))}" if what.by_us else ""
            drift = f", drift: {what.drift_ppm} ppm" if what.drift_ppm else ""
            frozen = ", frozen: yes" if what.is_frozen else ""
            coarse = f", coarse: {span_text(what.coarse_us)}" if what.coarse_us else ""
            return f"{{office: {_target_written_faults(what.target)}{by}{drift}{frozen}{coarse}}}"
        case Byzantine():
            return f"{{office: {what.office}, behaviour: {flow(what.behaviours)}}}"
        case KeyFault():
            role = "" if what.role is KeyRole.EVENT else f", role: {what.role.value}"
            return f"{{office: {what.office}, event: {what.event}{role}}}"
        case _:
            assert_never(what)


def _partition_written_faults(what: Partition) -> str:
    groups = f"[{', '.join(flow(group) for group in what.groups)}]"
    if what.groups and not what.every_us:
        return groups
    facts = {"groups": groups} if what.groups else {}
    for key, target in (("isolate", what.isolate), ("from", what.unheard), ("bridge", what.bridge)):
        if target is not None:
            facts[key] = _target_written_faults(target)
    if what.deaf:
        facts["to"] = flow(what.deaf)
    if what.is_ring:
        facts["ring"] = "yes"
    if what.every_us:
        facts["every"] = span_text(what.every_us)
    return in_braces(facts)


def _place(target: Target | None, link: tuple[OfficeId, OfficeId] | None) -> str:
    if link is not None:
        return f"link: {flow(link)}, "
    return f"office: {_target_written_faults(target)}, " if target is not None else ""


def _target_written_faults(target: Target) -> str:
    if isinstance(target, TargetRole):
        return f"random {target.count}" if target.role == "random" else target.role
    return target[0] if len(target) == 1 else flow(target)
