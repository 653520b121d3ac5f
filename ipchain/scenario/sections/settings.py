"""The keys of the settings that change at a named block: schema version, endorsements and the emergency clause.

Not here: what they mean (`ipchain.governance.settings`).
"""

from collections.abc import Iterator
from typing import Final

from msgspec.structs import replace

from ipchain.governance.settings import Emergency, Endorse, LedgerSettings, SettingsChange, settings_in
from ipchain.office.endorsements import ACTS
from ipchain.rights.clauses import EDITION_2027
from ipchain.scenario.reading.binding import (
    Context,
    ExclusiveMinimum,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    read_fields,
    read_value,
)
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport, leaves
from ipchain.scenario.yaml.writing import Line, format_inline_list, in_braces
from ipchain.suggestions import format_short_list

LARGEST: Final = 999_999_999
"""Of a schema version and of a block that a motion names."""


def _read_endorse(block: ParsedMapping, context: Context) -> Endorse:
    if not block.key_positions:
        context.report.add("E206", block.spot, "'endorse' names no act", "write 'endorse: {assign: 2}'")
    counts, most = {}, len(context.offices)
    for act, leaf in block.fields.items():
        if not isinstance(leaf, Leaf) or not isinstance(leaf.value, int):
            continue
        if leaf.value < 1:
            context.report.add("E302", leaf.spot, "the office that enters an act always signs it", "write 1 or more")
        elif most and leaf.value > most:
            said = f"'{act}' would need {leaf.value} offices, and only {most} can sign"
            context.report.add("E614", leaf.spot, said, f"write {most} or less")
        else:
            counts[act] = leaf.value
    return tuple(sorted(counts.items()))


ENDORSE: Final = Key(
    "endorse",
    MappingOf(OneOf("act to endorse", {act: f"every '{act}'" for act in ACTS}), Scalar("whole")),
    "how many offices must sign each of these acts, the one that enters it included",
    default="one",
    read=_read_endorse,
    since=EDITION_2027,
)

_CLAUSE: Final = Group(
    "emergency",
    (
        Key("signers", ListOf(Scalar("office"), unique=True), "the members that may sign a 'refound'", required=True),
        Key(
            "after",
            Scalar("duration"),
            "how long they must have been without a quorum",
            required=True,
            above=ExclusiveMinimum(0, "a quorum may be missing for a moment at any time", "write '5 min'"),
        ),
        Key(
            "needed",
            Scalar("whole"),
            "how many of them must sign",
            default="all",
            above=ExclusiveMinimum(0, "somebody must sign a refounding", "write 1 or more"),
        ),
    ),
)


def _read_emergency(block: ParsedMapping, context: Context) -> Emergency | None:
    fields = read_fields(_CLAUSE.fields, block, context)
    if not {"signers", "after_us"} <= fields.keys():
        return None
    for leaf in leaves(block.fields["signers"]):
        if context.offices and leaf.text not in context.offices:
            said = f"{leaf.text} is no member, and cannot sign in an emergency"
            context.report.add("E614", leaf.spot, said, f"name members: {format_short_list(context.offices)}")
    signers = fields["signers"]
    if fields.setdefault("needed", len(signers)) > len(signers):
        said = f"{fields['needed']} must sign, and the clause names only {len(signers)}"
        context.report.add("E614", block.fields["needed"].spot, said, f"name more signers, or write {len(signers)}")
    return Emergency(**fields)


EMERGENCY: Final = Key(
    "emergency",
    _CLAUSE,
    "who may name new members when no quorum is left (simulation only)",
    default="nobody",
    read=_read_emergency,
    since=EDITION_2027,
)

FROM_BLOCK: Final = Key(
    "from_block",
    Scalar("whole"),
    "with a schema or 'endorse': the first block under the new setting",
    default="the block after the decision",
    above=ExclusiveMinimum(0, "blocks count from 1", "write a later block, or take the key away"),
    since=EDITION_2027,
)


def parse_settings(governance: ParsedMapping, context: Context) -> LedgerSettings:
    """The settings of the first block. The offices of `context` are the members."""
    return LedgerSettings(**read_fields((ENDORSE, EMERGENCY), governance, context))


def proposed_settings(motion: ParsedMapping, context: Context) -> SettingsChange | None:
    """The change of an `upgrade` with `endorse` or `from_block`; None after an error."""
    from_block, version = read_value(FROM_BLOCK, motion, context) or 0, motion.leaf("version")
    if from_block > LARGEST:
        context.report.add("E302", motion.fields["from_block"].spot, "no run has so many blocks", "write a smaller one")
    if "endorse" in motion.key_positions:
        endorse = read_value(ENDORSE, motion, context)
        return SettingsChange(0, endorse, from_block) if endorse else None
    change = settings_in(version.text) if version else None
    if version and change is None:
        said = "only a schema and 'endorse' begin at a named block"
        context.report.add(
            "E209", motion.key_positions["from_block"], said, "write 'version: schema 2', or take it away"
        )
    return change and replace(change, from_block=from_block)


def read_schema(leaf: Leaf, context: Context) -> int | None:
    """The number in `schema 2`."""
    change = settings_in(leaf.text)
    if change is None or change != SettingsChange(change.schema):
        context.report.add(
            "E302", leaf.spot, "a version here is the word 'schema' and a whole number", "write 'schema 2'"
        )
        return None
    return change.schema


def settings_lines(settings: LedgerSettings) -> Iterator[Line]:
    """The lines under `governance`."""
    if settings.endorse:
        counts = {act: str(count) for act, count in settings.endorse}
        yield Line(f"  endorse: {in_braces(counts)}", "governance.endorse")
    if clause := settings.emergency:
        keys = {
            "signers": format_inline_list(clause.signers),
            "after": format_duration(clause.after_us),
            "needed": str(clause.needed),
        }
        yield Line(f"  emergency: {in_braces(keys)}", "governance.emergency")


def check_emergency(top: ParsedMapping, report: ProblemReport, *, is_lone: bool, has_non_validators: bool) -> None:
    """Report each `refound` that can never succeed (E614)."""
    steps = top.blocks("steps")
    governance = top.block("governance")
    for step in steps:
        details = step.block("refound")
        if details is None:
            continue
        spot, office = step.key_positions["refound"], details.leaf("at_office")
        if "ledgers" in top.key_positions:
            said = "a ledger that is linked to others cannot be refounded"
            report.add("E614", spot, said, "play the emergency in a scenario without 'ledgers'")
        elif is_lone:
            report.add("E614", spot, "a lone server has no members that could go on", "choose a consensus model")
        elif has_non_validators:
            said = "a ledger with members that do not order cannot be refounded"
            report.add("E614", spot, said, "take 'members' away under 'governance'")
        elif governance is None or "emergency" not in governance.key_positions:
            note = "write 'governance: {emergency: {signers: [...], after: 5 min}}'"
            report.add("E614", spot, "no emergency clause was agreed beforehand", note)
        elif any(other.word == "new-store" for other in steps):
            said = "'refound' and 'new-store' cannot be played in one run"
            report.add("E614", spot, said, "take 'new-store' away: a refounding gives each member a new store")
        members = details.values("members", str)
        if office is not None and members and office.text not in members:
            said = f"{office.text} refounds the ledger, and is none of the new members"
            report.add("E614", office.spot, said, f"add {office.text} to 'members', or write 'at_office: {members[0]}'")
