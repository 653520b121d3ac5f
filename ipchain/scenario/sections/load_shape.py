"""The keys that shape a load: its mix of acts, changes of its rate, its clients, its size, and a file to replay."""

import re
from datetime import date
from fractions import Fraction
from typing import Final, NamedTuple

from msgspec import Struct

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.rights.clauses import EDITION_2027
from ipchain.scenario.reading.binding import (
    Context,
    ExclusiveMinimum,
    Fields,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    with_defaults,
)
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping
from ipchain.scenario.sections.costs import MOST_REQUEST_BYTES
from ipchain.structs import replaceable

MOST_CLIENTS: Final = 10_000


@replaceable
class RateChange(Struct, frozen=True):
    """The rate from `at_us` on. With `ramp`, the rate before moves to it evenly."""

    at_us: Micros
    rate: Fraction
    ramp: bool = False


@replaceable
class Renewals(Struct, frozen=True):
    """A load files `count` rights, and renews each of them from `from_us` on."""

    count: int
    from_us: Micros


class DatedAct(NamedTuple):
    """An act to replay. `place` lies between the start of the first day (0) and the end of the last (1)."""

    place: Fraction
    verb: str
    office: OfficeId
    right: str
    party: str
    day: date


def load_of(reference: str) -> str:
    """The id of the load whose request this is, as in `filings/EM/7`; empty for another reference."""
    found = re.fullmatch(r"([^/]+)/[A-Z][A-Z0-9]+/\d+", reference)
    return found[1] if found else ""


TO_OTHERS: Final = {"extend": "an extension to an office of 'to'", "move": "a move of the title to an office of 'to'"}
ACT_WORDS: Final = OneOf(
    "act of a load",
    {"register": "a filing", "assign": "a sale", "license": "a licence", "renew": "a renewal", **TO_OTHERS},
)

_CHANGE: Final = Group(
    "change of rate",
    with_defaults(
        RateChange,
        Key("at", Scalar("duration"), "the moment of the run", required=True),
        Key("rate", Scalar("rate"), "the rate from then on", required=True),
        Key("ramp", Scalar("yes-no"), "the rate moves there evenly instead of jumping"),
    ),
    value=RateChange,
)

_RENEWALS: Final = Group(
    "renewals",
    (
        Key(
            "count",
            Scalar("whole"),
            "how many rights",
            required=True,
            above=ExclusiveMinimum(0, "it renews nothing", "write 1"),
        ),
        Key("from", Scalar("duration"), "when the renewals begin", required=True),
    ),
    value=Renewals,
)

SHAPE_KEYS: Final = (
    Key("mix", MappingOf(ACT_WORDS, Scalar("whole")), "the weight of each act", default="only filings"),
    Key("to", ListOf(Scalar("office"), unique=True), "where the mix extends and moves rights to", since=EDITION_2027),
    Key("changes", ListOf(_CHANGE), "later rates, in order", default="none"),
    Key(
        "clients",
        Scalar("whole"),
        "a closed loop: so many clients at each office wait for their last request",
        default="an open loop",
        above=ExclusiveMinimum(0, "a closed loop needs a client", "write 1 or more"),
    ),
    Key("renewals", _RENEWALS, "so many rights are filed, and later renewed, both evenly at 'rate'", default="none"),
    Key("replay", Scalar("path"), "a table of dated acts, played at the mean 'rate'", default="none"),
    Key("size", Scalar("size"), "the least size of a filing", default="that of the act", attribute="size_bytes"),
)
SHAPE_EXCLUSIVE: Final = (("model", "changes", "clients", "replay", "renewals"), ("mix", "replay", "renewals"))


def check_shape(fields: Fields, block: ParsedMapping, context: Context) -> None:
    """Report a mix without filings or without its offices, changes out of order, and too many clients or bytes."""
    report = context.report
    if "mix" in fields and not dict(fields["mix"]).get("register"):
        said = "the other acts concern the rights that this load files, and it files none"
        report.add("E302", block.position_of("mix"), said, "add 'register: 1'")
    goes = [verb for verb, _ in fields.get("mix", ()) if verb in TO_OTHERS]
    if goes and "to" not in block.key_positions:
        report.add("E203", block.position_of("mix"), f"'{goes[0]}' needs the key 'to'", "write 'to: [JP]'")
    elif "to" in block.key_positions and not goes and block.is_whole():
        report.add("E209", block.key_positions["to"], "no act of this load goes anywhere", "add 'extend: 1' to 'mix'")
    if fields.get("clients", 0) > MOST_CLIENTS:
        report.add(
            "E302", block.position_of("clients"), f"an office has at most {MOST_CLIENTS:,} clients", "write less"
        )
    if fields.get("size_bytes", 0) > MOST_REQUEST_BYTES:
        said = "such a filing does not fit into an entry"
        report.add("E302", block.position_of("size"), said, f"write at most '{MOST_REQUEST_BYTES} B'")
    if (renewals := fields.get("renewals")) and "rate" in fields:
        _check_renewals(renewals, fields, block, context)
    before_us = fields["from_us"]
    if not all(fields.get("changes", ())):
        del fields["changes"]  # one is wrong, and has been reported
    for change in fields.get("changes", ()):
        if not before_us < change.at_us <= fields["until_us"]:
            said = "each change comes after the one before, and inside the time of the load"
            report.add("E503", block.position_of("changes"), said, "write the moments in ascending order")
            return
        before_us = change.at_us


def _check_renewals(renewals: Renewals, fields: Fields, block: ParsedMapping, context: Context) -> None:
    offices = 1 if fields["shared"] else max(len(fields["at_offices"]), 1)
    takes_us = int(renewals.count * SECOND / (fields["rate"] * offices))
    if not fields["from_us"] + takes_us <= renewals.from_us <= fields["until_us"] - takes_us:
        said = f"at this rate, the filings and then the renewals take {format_duration(takes_us)} each, and do not fit"
        note = "begin the renewals after the filings, or raise 'rate' or 'duration'"
        context.report.add("E503", block.position_of("renewals"), said, note)
