"""The keys `motions` and `voters`: a load of motions, and how the offices vote on them.

Not here: drawing them (`ipchain.scenario_driver.voters`), and motions with written ballots (`steps.members`).
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.governance.constitution import DecisionKind
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.scenario.reading.binding import (
    OFFICES,
    Context,
    Fields,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    build,
    read_fields,
    read_offices,
    write_fields,
)
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping, leaves
from ipchain.scenario.sections.steps.loads import LOAD_WORDS
from ipchain.scenario.yaml.writing import Line, format_inline_list, in_braces, quoted

DECISION: Final[DecisionKind] = "upgrade"
"""What each motion of the load asks for. Its version is no law and no setting, so adopting it changes nothing."""
PREFIX: Final = "motions/"
"""How the name of each begins. No step can have such a name."""
DRAWN: Final = "drawn"
_CLOSING_US: Final[Micros] = 15 * SECOND
"""Left after the last vote, for the entry that closes it."""


@dataclass(frozen=True, slots=True)
class MotionLoad:
    """`rate` motions a second, each proposed by the next of `at_offices`."""

    rate: Fraction
    at_offices: tuple[OfficeId, ...]
    from_us: Micros
    until_us: Micros
    model: str = "poisson"

    @property
    def count(self) -> Fraction:
        """How many there are on average."""
        return self.rate * (self.until_us - self.from_us) / SECOND


@dataclass(frozen=True, slots=True)
class Voter:
    """How one office votes. Shares are chances for each motion, and `delay_us` is a mean."""

    turnout: Fraction = Fraction(1)
    delay_us: Micros = 0
    support: Fraction = Fraction(1)
    abstain: Fraction = Fraction(0)
    model: str = DRAWN


@dataclass(frozen=True, slots=True)
class Bloc:
    """Offices with one line on each motion: yes by the chance `support`. Each follows it by the chance `cohesion`."""

    offices: tuple[OfficeId, ...]
    support: Fraction
    cohesion: Fraction = Fraction(1)


class Voting(Struct, frozen=True):
    """A load of motions, with the voter of every office and the blocs by name."""

    motions: MotionLoad
    voters: dict[OfficeId, Voter]
    blocs: dict[str, Bloc]

    @property
    def requests(self) -> int:
        """How many motions and ballots there are at most, on average."""
        return int(self.motions.count) * (1 + len(self.voters))


VOTER_WORDS: Final = OneOf("voter", {DRAWN: "turnout, delay and choice are drawn for each motion"}, takes_plugins=True)

MOTIONS: Final = Group(
    "motions",
    (
        Key("rate", Scalar("rate"), "how often a motion is proposed, over all offices", required=True),
        Key("at_offices", OFFICES, "who proposes, in turn", default="the members", read=read_offices),
        Key("model", OneOf("motion model", LOAD_WORDS.words), "when the motions arrive", default="poisson"),
        Key("from", Scalar("duration"), "when they begin", default="0 s"),
        Key("until", Scalar("duration"), "when they end", default="in time for the last vote to end"),
    ),
    value=MotionLoad,
)

TURNOUT: Final = Key("turnout", Scalar("share"), "the chance that an office votes on a motion", default="100 %")
DELAY: Final = Key("delay", Scalar("duration"), "how long it takes for that, on average; exponential", default="0 s")
SUPPORT: Final = Key("support", Scalar("share"), "the chance that it is in favour", default="100 %")
_VOTER: Final = (
    TURNOUT,
    DELAY,
    SUPPORT,
    Key("abstain", Scalar("share"), "the chance that its ballot is an abstention", default="0 %"),
    Key("model", VOTER_WORDS, "what makes its ballot", default=DRAWN),
)
_INHERITED: Final = tuple(replace(key, default="as above") for key in _VOTER)
_COHESION: Final = Key("cohesion", Scalar("share"), "the chance that a member follows the bloc's line", default="100 %")
_MEMBERS: Final = Key("offices", ListOf(Scalar("office"), unique=True), "its members", required=True)

VOTERS: Final = Group(
    "voters",
    (
        *_VOTER,
        Key(
            "blocs",
            MappingOf(Scalar("name"), Group("bloc", (_MEMBERS, _COHESION, *_INHERITED))),
            "offices that take one line on each motion, and their settings",
            default="none",
        ),
        Key(
            "offices",
            MappingOf(Scalar("office"), Group("voter", _INHERITED)),
            "other settings for single offices",
            default="none",
        ),
    ),
)


def parse_voting(top: ParsedMapping, duration_us: Micros, context: Context) -> Voting | None:
    """None without the key `motions`, or after an error."""
    block, report, constitution = top.block("motions"), context.report, context.constitution
    if "voters" in top.key_positions and "motions" not in top.key_positions:
        said = "'voters' vote on a load of motions, and there is none"
        report.add("E203", top.key_positions["voters"], said, "write 'motions: {rate: 6 / min}'")
    if block is None or constitution is None:
        return None
    if "ledgers" in top.key_positions:
        said = "'motions' works with one ledger only"
        report.add("E209", top.key_positions["motions"], said, "write steps with 'propose' and 'vote'")
        return None
    open_us = constitution.rule_for(DECISION).period_us
    given = {"at_offices": constitution.members, "from_us": 0, "until_us": duration_us - open_us - _CLOSING_US}
    motions: MotionLoad | None = build(MOTIONS, block, context, **given)
    if motions is None:
        return None
    if min(motions.until_us, duration_us) <= motions.from_us:
        said = f"no time is left for motions: each vote is open for {format_duration(open_us)}"
        said = "the motions end before they begin" if "until" in block.key_positions else said
        report.add(
            "E302",
            block.spot,
            said,
            f"write a later 'until', or a 'duration' above {format_duration(motions.from_us + open_us + _CLOSING_US)}",
        )
    return Voting(motions, *_voters(top.block("voters") or ParsedMapping(top.spot), context))


def _voters(block: ParsedMapping, context: Context) -> tuple[dict[OfficeId, Voter], dict[str, Bloc]]:
    """The settings of an office are its own, else those of its bloc, else those of all."""
    usual = Voter(**read_fields(_VOTER, block, context))
    voters, blocs, bloc_of = dict.fromkeys(context.offices, usual), {}, dict[str, str]()
    for name, written in _groups(block, "blocs"):
        voter = replace(usual, **read_fields(_VOTER, written, context))
        fields: Fields = {"offices": (), **read_fields((_MEMBERS, _COHESION), written, context)}
        blocs[name] = Bloc(support=voter.support, **fields)
        for leaf in leaves(written.fields["offices"]) if "offices" in written.fields else ():
            if (first := bloc_of.setdefault(leaf.text, name)) != name:
                context.report.add("E408", leaf.spot, f"{leaf.text} is in the bloc '{first}' already", "take one away")
            voters[OfficeId(leaf.text)] = voter
    for code, written in _groups(block, "offices"):
        voters[OfficeId(code)] = replace(voters.get(OfficeId(code), usual), **read_fields(_VOTER, written, context))
    return voters, blocs


def _groups(block: ParsedMapping, key: str) -> list[tuple[str, ParsedMapping]]:
    groups = block.block(key) or ParsedMapping(block.spot)
    return [(name, one) for name, one in groups.fields.items() if isinstance(one, ParsedMapping)]


def voting_lines(voting: Voting | None) -> Iterator[Line]:
    """Both keys as lines of a scenario file, with the settings of each office."""
    if voting is None:
        return
    yield Line(f"motions: {in_braces(write_fields(MOTIONS.fields, voting.motions))}", "motions")
    yield Line("voters:", "voters")
    if voting.blocs:
        yield Line("  blocs:")
    for name, bloc in voting.blocs.items():
        texts = {"offices": format_inline_list(bloc.offices), **write_fields((_COHESION, SUPPORT), bloc)}
        yield Line(f"    {quoted(name)}: {in_braces(texts)}")
    yield Line("  offices:")
    for office, voter in voting.voters.items():
        yield Line(f"    {office}: {in_braces(write_fields((replace(key, always=True) for key in _VOTER), voter))}")
