"""The key `follows` of a link, and the check `fits`.

Not here: computing a fit (`ipchain.governance.fit`), and saying it beforehand (`fit_forecast`).
"""

from collections.abc import Collection
from fractions import Fraction
from typing import Final, cast

from msgspec import Struct

from ipchain.governance.constitution import DecisionKind
from ipchain.governance.fit import TESTS, Test
from ipchain.problems import truncate
from ipchain.scenario.reading.binding import (
    ByForm,
    Context,
    Fields,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Scalar,
    dataclass_key,
)
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport, leaves
from ipchain.scenario.sections.governance import PROPOSABLE
from ipchain.scenario.yaml.writing import format_inline_list, in_braces, quoted
from ipchain.structs import replaceable
from ipchain.suggestions import did_you_mean, format_short_list

DEFAULT_TEST: Final[Test] = "own-quota"


@replaceable
class Follows(Struct, frozen=True):
    """This ledger follows these kinds of decision of the link's other end, if they pass the test."""

    ledger: str
    decisions: tuple[DecisionKind, ...]
    test: Test = DEFAULT_TEST


@replaceable
class Fits(Struct, frozen=True):
    """Bounds on the fit of two constitutions at the end of the run. No `decision` means all that are followed."""

    decisions_of: str
    at: str
    decision: DecisionKind | None = None
    at_least: Fraction | None = None
    at_most: Fraction | None = None
    exactly: Fraction | None = None

    def allows(self, share: Fraction) -> bool:
        """True if a fit lies within the bounds."""
        highest = 1 if self.at_most is None else self.at_most
        return (self.at_least or 0) <= share <= highest and self.exactly in {None, share}


def _read_follows(block: ParsedMapping, _context: Context) -> tuple[Follows, ...]:
    found = []
    for ledger, value in block.fields.items():
        test = value.get("test", str) if isinstance(value, ParsedMapping) else None
        kinds = value.fields.get("decisions") if isinstance(value, ParsedMapping) else value
        words = dict.fromkeys(cast("DecisionKind", leaf.text) for leaf in (leaves(kinds) if kinds else ()))
        found.append(Follows(ledger, tuple(words), cast("Test", test or DEFAULT_TEST)))
    return tuple(found)


def _write_follows(follows: tuple[Follows, ...]) -> str:
    return in_braces(
        {
            quoted(one.ledger, in_flow=True): in_braces(
                {"decisions": format_inline_list(one.decisions), "test": one.test}
            )
            for one in follows
        }
    )


_FOLLOWED: Final = Group(
    "what a ledger follows",
    (
        Key("decisions", ListOf(PROPOSABLE), "the kinds of decision", required=True),
        Key(
            "test",
            OneOf("test of a decision", cast("dict[str, str]", TESTS)),
            "when it follows one",
            default=DEFAULT_TEST,
        ),
    ),
)

FOLLOWS: Final = Key(
    "follows",
    MappingOf(Scalar("name"), ByForm(single=PROPOSABLE, items=ListOf(PROPOSABLE), group=_FOLLOWED)),
    "for either ledger, the kinds of decision of the other that it follows",
    default="none",
    read=_read_follows,
    write=_write_follows,
)


def _check_fits(fields: Fields, details: ParsedMapping, context: Context) -> None:
    report = context.report
    if not {"at_least", "at_most", "exactly"} & set(details.key_positions):
        report.add("E203", details.spot, "it does not say how well they fit", "write 'at_least: 100 %'")
    elif "at" in fields and fields["at"] == fields.get("decisions_of"):
        report.add("E409", details.fields["at"].spot, "a fit is between two different ledgers", "name another ledger")
    elif fields.get("at_least", 0) > fields.get("at_most", 1):
        report.add("E309", details.fields["at_most"].spot, "'at_most' is below 'at_least'", "swap the two")


FITS: Final = dataclass_key(
    "fits",
    Fits,
    "the share of one ledger's winning coalitions that another would follow, at the end",
    Key("decisions_of", Scalar("ledger"), "the ledger that decides", required=True),
    Key("at", Scalar("ledger"), "the ledger that follows", required=True),
    Key("decision", PROPOSABLE, "only for this kind of decision", default="every kind that it follows"),
    Key("at_least", Scalar("share"), "this or more"),
    Key("at_most", Scalar("share"), "this or less"),
    Key("exactly", Scalar("share"), "neither more nor less"),
    exclusive=(("exactly", "at_least"), ("exactly", "at_most")),
    check=_check_fits,
)


def check_following(top: ParsedMapping, ledgers: Collection[str], report: ProblemReport) -> None:
    """A follower is an end of its link, and `fits` names ledgers that exist (E412)."""
    for link in top.blocks("links"):
        ends = link.values("between", str)
        for name, spot in follows.key_positions.items() if (follows := link.block("follows")) else ():
            if name not in ends:
                note = did_you_mean(name, ends) or f"write one of {format_short_list(ends)}"
                report.add("E412", spot, f"'{truncate(name)}' is no end of this link", note)
    for fits in filter(None, (check.block("fits") for check in top.blocks("expect"))):
        for leaf in filter(None, (fits.leaf("decisions_of"), fits.leaf("at"))):
            if leaf.text not in ledgers:
                note = did_you_mean(leaf.text, ledgers) or f"write one of {format_short_list(ledgers)}"
                report.add("E412", leaf.spot, f"there is no ledger '{truncate(leaf.text)}'", note)
