"""Read a needs file, or report all its problems. It passes the guard, the corrections and the reader of scenarios."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import Final

from ipchain.errors import UsageError
from ipchain.governance.constitution import Constitution, electorate_of
from ipchain.governance.game import game_of, rival_groups
from ipchain.names import OfficeId
from ipchain.problems import Position, Problem, ScenarioError, has_errors, in_order, truncate
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.data.offices import (
    MOST_OFFICES,
    OfficeProfile,
    is_office_code,
    parse_offices,
    unknown_office,
)
from ipchain.scenario.describing.json_schema import Schema, file_schema
from ipchain.scenario.files import NEEDS_SUFFIX, ScenarioSource, find, is_needs, no_neighbour
from ipchain.scenario.needs.model import BANDWIDTH_BPS, MOST_VALIDATORS, Habits, Needs, Wanted
from ipchain.scenario.needs.table import NEEDS
from ipchain.scenario.reading.binding import (
    ByForm,
    Context,
    ExclusiveMinimum,
    Group,
    Key,
    MappingOf,
    OneOf,
    Scalar,
    build,
    read_value,
)
from ipchain.scenario.reading.corrections import corrected
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport, leaves
from ipchain.scenario.reading.reader import read
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.sections.governance import GOVERNANCE, GOVERNANCE_WORDS, OPEN_FOR, parse_governance
from ipchain.scenario.sections.top_level import OFFICE, TOP
from ipchain.scenario.sections.voters import DELAY, SUPPORT, TURNOUT
from ipchain.scenario.yaml.tree import MapNode, Node, ScalarNode
from ipchain.suggestions import format_short_list

SCHEMA_ID: Final = "ipchain.needs/1"
MOST_FILINGS: Final = 100_000_000
"""In a year, at all offices together."""
MOST_ENTRY_BYTES: Final = 100_000
ENTRY_BYTES: Final = 2_000

_COUNT: Final = Key("count", Scalar("whole"), "its filings in a year", required=True)
_OFFICES: Final = MappingOf(
    Scalar("office"),
    ByForm(
        single=Scalar("whole"),
        group=Group(
            "office", (_COUNT, *(key for key in OFFICE.fields if key.key in {"name", "near", "latitude", "longitude"}))
        ),
    ),
)

_VOTERS: Final = Group(
    "voters",
    (
        replace(TURNOUT, default="80 %"),
        replace(SUPPORT, default="80 %"),
        replace(DELAY, default="2 days"),
        replace(OPEN_FOR, default="14 days"),
    ),
    value=Habits,
)

_MODELS: Final = OneOf("governance model", dict(islice(GOVERNANCE_WORDS.words.items(), 3)))
_RULE: Final = Group(
    "rule",
    tuple(
        replace(key, shape=_MODELS) if key.key == "model" else key
        for key in GOVERNANCE.fields
        if key.key in {"model", "quota", "more_than", "quota_of", "present", "veto", "weights"}
    ),
)
_VALIDATORS: Final = Key(
    "validators",
    Scalar("whole"),
    "so many of the largest members order the ledger; the others file and vote",
    default="all",
    above=ExclusiveMinimum(0, "somebody must order the ledger", "write 13, or take it away"),
)
_BANDWIDTH: Final = Key(
    "bandwidth",
    Scalar("speed"),
    "how much each office can send",
    default=f"{BANDWIDTH_BPS // 10**6} Mbit/s",
    above=ExclusiveMinimum(63_999, "advice tries no slower line than 64 kbit/s", "write '10 Mbit/s'"),
)

NEEDS_FILE: Final = Group(
    "needs file",
    (
        *(replace(key, required=False) for key in TOP.fields if key.key in {"ipchain", "title", "language", "seed"}),
        Key("filings", _OFFICES, "the members, each with its filings in a year", required=True),
        Key("joining", _OFFICES, "offices that join later, each with its filings in a year", default="none"),
        Key("entry", Scalar("size"), "the size of a filing", default=f"{ENTRY_BYTES // 1000} KB"),
        _BANDWIDTH,
        _VALIDATORS,
        Key("central", Scalar("office"), "who would keep one central database", default="the largest"),
        Key("rule", _RULE, "the consortium's own voting rule, which is tried first", default="none"),
        Key("voters", _VOTERS, "how the members vote"),
        Key(
            "needs",
            Group("needs", tuple(need.key for need in NEEDS.values() if need.name != "joining")),
            "what the register must do",
            default="none",
        ),
    ),
)


def needs_schema() -> Schema:
    """The JSON Schema of needs files."""
    return file_schema(
        NEEDS_FILE, SCHEMA_ID, "What a consortium of intellectual-property offices asks of its register."
    )


def load_needs(name_or_path: str | Path | ScenarioSource) -> Needs:
    """The needs file of that path, or the shipped one of that name. Raises ScenarioError and UsageError."""
    needs, problems = examine_needs(name_or_path)
    if needs is None:
        raise ScenarioError(problems)
    return needs


def parse_needs(text: str | bytes, name: str) -> tuple[Needs | None, tuple[Problem, ...]]:
    """Like `examine_needs`, for a text that lies in no folder. Messages call it `<name>.needs.yaml`."""
    raw = text if isinstance(text, bytes) else text.encode("utf-8", "surrogatepass")
    return examine_needs(ScenarioSource(name, name + NEEDS_SUFFIX, raw, no_neighbour))


def examine_needs(name_or_path: str | Path | ScenarioSource) -> tuple[Needs | None, tuple[Problem, ...]]:
    """Like `load_needs`, with the problems as values, advice included. The needs are None if one is an error."""
    found = name_or_path if isinstance(name_or_path, ScenarioSource) else find(name_or_path)
    tree, problems, repairs, _ = repaired_tree(found.raw, found.path, allow_large=False)
    if isinstance(tree, MapNode) and tree.get("offices") is not None and not is_needs(found):
        raise UsageError(f"'{found.path}' is a scenario, for 'ipchain run'; 'ipchain list needs' shows needs files")
    report = ProblemReport([*repairs, *problems])
    top = None if tree is None else read(corrected(_without_empty(tree), report, NEEDS_FILE), NEEDS_FILE, report)
    needs = None if top is None else _needs(top, found, report)
    return None if has_errors(report.problems) else needs, in_order(report.problems)


def _without_empty(tree: Node) -> Node:
    """`needs:` or `joining:` stays behind when its last line is deleted, and then asks for nothing."""
    if not isinstance(tree, MapNode):
        return tree
    empty = {one.key.text for one in tree.entries if isinstance(one.value, ScalarNode) and not one.value.text}
    left_behind = empty & {"needs", "joining", "voters", "rule"}
    return MapNode(tree.spot, tuple(one for one in tree.entries if one.key.text not in left_behind))


def _needs(top: ParsedMapping, found: ScenarioSource, report: ProblemReport) -> Needs:
    members, joining, written = (top.block(key) or ParsedMapping(top.spot) for key in ("filings", "joining", "needs"))
    offices = _offices(members, joining, report)
    profiles = _profiles(members, joining, offices, report)
    kinds = {one.code: one.legal.kinds for one in profiles}
    if "filings" in top.fields and not members.key_positions:
        report.add("E206", members.spot, "'filings' needs at least one office", "write 'filings: {EM: 160000}'")
    _check_members(top, members, report)
    values: dict[str, Wanted] = {name: read_value(need.key, written, Context(report)) for name, need in NEEDS.items()}
    values["joining"] = tuple(map(OfficeId, joining.fields))
    seed = top.get("seed", int)
    needs = Needs(
        name=found.name,
        path=found.path,
        source=found.raw,
        title=top.get("title", str) or "",
        language=top.get("language", str) or "en",
        seed=1 if seed is None else seed,
        members=tuple(map(OfficeId, members.fields)),
        filings={code: details.get("count", int) or 0 for code, details in offices.items()},
        details={
            code: {key: leaf.text for key, leaf in details.fields.items() if key != "count" and isinstance(leaf, Leaf)}
            for code, details in offices.items()
        },
        kinds={
            code: (Kind.TRADE_MARK if Kind.TRADE_MARK in own or not own else own[0]).value
            for code, own in kinds.items()
        },
        entry_bytes=ENTRY_BYTES if (entry := top.get("entry", int)) is None else entry,
        voters=build(_VOTERS, top.block("voters") or ParsedMapping(top.spot), Context(report)),
        wanted={name: value for name, value in values.items() if value},
        validators=read_value(_VALIDATORS, top, Context(report)) or 0,
        central=OfficeId(central) if (central := top.get("central", str)) else None,
        bandwidth_bps=read_value(_BANDWIDTH, top, Context(report)) or BANDWIDTH_BPS,
        rule=_own_rule(top, [one for one in profiles if one.code in members.fields], report),
    )
    _check_size(needs, top, report)
    # Beside a value that could not be read, a contradiction may be none.
    for name in () if has_errors(report.problems) else needs.wanted:
        if contradiction := NEEDS[name].contradiction(needs):
            report.add("E611", written.fields[name].spot, *contradiction)
    return needs


def _check_members(top: ParsedMapping, members: ParsedMapping, report: ProblemReport) -> None:
    """Report the offices that the file names and that are no members (E401)."""
    parts = (top.fields[key] for key in ("needs", "central", "rule") if key in top.fields)
    named = [(leaf.text, leaf.spot) for part in parts for leaf in leaves(part) if leaf.kind == "office"]
    if (rule := top.block("rule")) and (weights := rule.block("weights")):
        named += weights.key_positions.items()
    for code, spot in (one for one in named if one[0] not in members.key_positions):
        if is_office_code(code):
            report.add("E401", spot, f"{code} is no member", f"members: {format_short_list(members.key_positions)}")
        else:
            unknown_office(code, spot, report)


def _own_rule(top: ParsedMapping, members: Sequence[OfficeProfile], report: ProblemReport) -> Constitution | None:
    """It is read as a scenario's `governance`."""
    if (rule := top.block("rule")) is None:
        return None
    as_scenario = ParsedMapping(top.spot, {"governance": rule.spot}, {"governance": rule})
    constitution = parse_governance(as_scenario, members, report).constitution
    if rivals := rival_groups(game_of(electorate_of(constitution, "upgrade"))):
        said = (
            f"two groups can both reach this quota: {format_short_list(rivals[0])}; and {format_short_list(rivals[1])}"
        )
        report.add("E611", rule.position_of("quota"), said, "write 'quota: 1/2, more_than: yes', or a higher quota")
    return constitution


def _offices(members: ParsedMapping, joining: ParsedMapping, report: ProblemReport) -> Mapping[OfficeId, ParsedMapping]:
    """Each office with its keys."""
    for code in members.key_positions.keys() & joining.key_positions.keys():
        said = f"{truncate(code)} is a member already"
        report.add("E408", joining.key_positions[code], said, "take it away here, or under 'filings'")
    return {
        OfficeId(code): value if isinstance(value, ParsedMapping) else ParsedMapping(value.spot, {}, {"count": value})
        for code, value in {**members.fields, **joining.fields}.items()
    }


def _profiles(
    members: ParsedMapping, joining: ParsedMapping, offices: Mapping[OfficeId, ParsedMapping], report: ProblemReport
) -> tuple[OfficeProfile, ...]:
    """The offices as a scenario would read them, with its messages."""
    positions = {**members.key_positions, **joining.key_positions}
    both = ParsedMapping(members.spot, positions, {str(code): one for code, one in offices.items()})
    own = ProblemReport()
    profiles = parse_offices(ParsedMapping(members.spot, {}, {"offices": both}), own) if offices else ()
    example = "write it like 'QM: {count: 800, name: Meridia, near: EM}'"
    report.problems.extend(replace(one, note=example) if one.code == "E203" else one for one in own.problems)
    return profiles


def _check_size(needs: Needs, top: ParsedMapping, report: ProblemReport) -> None:
    """Report more validators than members (E611), and what would make the trials too long (E604)."""
    if needs.validators > (members := len(needs.members)):
        said = f"validators are members, and 'filings' has {members}"
        report.add("E611", top.position_of("validators"), said, f"write at most {members}")
    elif (ordering := needs.validators or len(needs.filings)) > MOST_VALIDATORS:
        said = f"advice tries at most {MOST_VALIDATORS} offices that order the ledger, and here are {ordering}"
        spot = top.position_of("validators" if needs.validators else "filings")
        report.add("E604", spot, said, "write 'validators: 13'; the other members still file and vote")
    limits: tuple[tuple[Position, int, int, str], ...] = (
        (top.position_of("filings"), len(needs.filings), MOST_OFFICES, "offices"),
        (top.position_of("filings"), sum(needs.filings.values()), MOST_FILINGS, "filings a year"),
        (top.position_of("entry"), needs.entry_bytes, MOST_ENTRY_BYTES, "bytes in a filing"),
    )
    for spot, count, most, noun in limits:
        if count > most:
            said = f"{count:,} {noun} are more than advice can try"
            report.add("E604", spot, said, f"write at most {most:,}, or write a comparison of your own")
