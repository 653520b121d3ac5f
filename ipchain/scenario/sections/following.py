"""The key `follows` of a link between ledgers, and the expectation `fits`.

A ledger can follow the governance decisions of a linked ledger. The fit of their constitutions is the share of the
deciding ledger's winning coalitions that the other would follow. `ipchain.governance.fit` computes it, and
`describing.fit_forecast` reports it before a run.
"""

from collections.abc import Collection
from fractions import Fraction
from typing import Final, cast

from msgspec import Struct

from ipchain.foundation.structs import replaceable
from ipchain.foundation.suggestions import did_you_mean, format_short_list
from ipchain.governance.constitution import DecisionKind
from ipchain.governance.fit import FOLLOWING_TESTS, FollowingTest
from ipchain.problems import truncate
from ipchain.scenario.reading.binding import (
    Fields,
    Key,
    KeyGroup,
    ListOf,
    MappingOf,
    OneOf,
    ReadContext,
    Scalar,
    ShapeByYamlForm,
    make_dataclass_key,
)
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport, iter_scalars
from ipchain.scenario.sections.governance import PROPOSABLE_DECISIONS
from ipchain.scenario.yaml.writing import format_inline_list, format_inline_mapping, quote_if_needed

DEFAULT_TEST: Final[FollowingTest] = "own-quota"


@replaceable
class Follows(Struct, frozen=True):
    """The kinds of decision that `ledger` takes over from the other end of a link, if they pass the `test`."""

    ledger: str
    decisions: tuple[DecisionKind, ...]
    test: FollowingTest = DEFAULT_TEST


@replaceable
class Fits(Struct, frozen=True):
    """An expectation on the fit of two constitutions at the end of the run.

    `decisions_of` is the deciding ledger and `at` the following one. A `decision` of None means every followed kind.
    """

    decisions_of: str
    at: str
    decision: DecisionKind | None = None
    at_least: Fraction | None = None
    at_most: Fraction | None = None
    exactly: Fraction | None = None

    def allows(self, share: Fraction) -> bool:
        """Return whether a fit lies within the bounds."""
        lowest = self.at_least or 0
        highest = 1 if self.at_most is None else self.at_most
        return lowest <= share <= highest and self.exactly in {None, share}


def _read_follows(block: ParsedMapping, _context: ReadContext) -> tuple[Follows, ...]:
    """Read each ledger's entry: one kind of decision, a list of kinds, or a mapping with `decisions` and `test`."""
    entries = []
    for ledger, value in block.fields.items():
        if isinstance(value, ParsedMapping):
            test = value.get("test", str) or DEFAULT_TEST
            decisions = value.fields.get("decisions")
        else:
            test = DEFAULT_TEST
            decisions = value

        kind_leaves = iter_scalars(decisions) if decisions else ()
        kinds = dict.fromkeys(cast("DecisionKind", leaf.text) for leaf in kind_leaves)
        entries.append(Follows(ledger, tuple(kinds), cast("FollowingTest", test)))
    return tuple(entries)


def _write_follows(follows: tuple[Follows, ...]) -> str:
    texts = {}
    for entry in follows:
        details = {"decisions": format_inline_list(entry.decisions), "test": entry.test}
        texts[quote_if_needed(entry.ledger, in_flow=True)] = format_inline_mapping(details)
    return format_inline_mapping(texts)


_FOLLOWED_DECISIONS: Final = KeyGroup(
    "what a ledger follows",
    (
        Key("decisions", ListOf(PROPOSABLE_DECISIONS), "the kinds of decision", is_required=True),
        Key(
            "test",
            OneOf("test of a decision", cast("dict[str, str]", FOLLOWING_TESTS)),
            "when it follows one",
            default=DEFAULT_TEST,
        ),
    ),
)

FOLLOWS: Final = Key(
    "follows",
    MappingOf(
        Scalar("name"),
        ShapeByYamlForm(
            scalar_shape=PROPOSABLE_DECISIONS,
            list_shape=ListOf(PROPOSABLE_DECISIONS),
            mapping_shape=_FOLLOWED_DECISIONS,
        ),
    ),
    "for either ledger, the kinds of decision of the other that it follows",
    default="none",
    read=_read_follows,
    write=_write_follows,
)


def _check_fits(fields: Fields, details: ParsedMapping, context: ReadContext) -> None:
    report = context.report
    if not {"at_least", "at_most", "exactly"} & set(details.key_positions):
        report.add("E203", details.position, "it does not say how well they fit", "write 'at_least: 100 %'")
    elif "at" in fields and fields["at"] == fields.get("decisions_of"):
        report.add(
            "E409", details.fields["at"].position, "a fit is between two different ledgers", "name another ledger"
        )
    elif fields.get("at_least", 0) > fields.get("at_most", 1):
        report.add("E309", details.fields["at_most"].position, "'at_most' is below 'at_least'", "swap the two")


FITS: Final = make_dataclass_key(
    "fits",
    Fits,
    "the share of one ledger's winning coalitions that another would follow, at the end",
    Key("decisions_of", Scalar("ledger"), "the ledger that decides", is_required=True),
    Key("at", Scalar("ledger"), "the ledger that follows", is_required=True),
    Key("decision", PROPOSABLE_DECISIONS, "only for this kind of decision", default="every kind that it follows"),
    Key("at_least", Scalar("share"), "this or more"),
    Key("at_most", Scalar("share"), "this or less"),
    Key("exactly", Scalar("share"), "neither more nor less"),
    exclusive=(("exactly", "at_least"), ("exactly", "at_most")),
    check=_check_fits,
)


def check_following(top: ParsedMapping, ledgers: Collection[str], report: ProblemReport) -> None:
    """Report a following ledger that is not an end of its link, and an unknown ledger in `fits` (E412)."""
    for link in top.blocks("links"):
        follows = link.get_mapping("follows")
        if follows is None:
            continue
        ends = link.get_values("between", str)
        for name, position in follows.key_positions.items():
            if name not in ends:
                report.add("E412", position, f"'{truncate(name)}' is no end of this link", _suggest_ledger(name, ends))

    for expectation in top.blocks("expect"):
        fits = expectation.get_mapping("fits")
        if fits is None:
            continue
        for leaf in (fits.get_scalar("decisions_of"), fits.get_scalar("at")):
            if leaf is not None and leaf.text not in ledgers:
                message = f"there is no ledger '{truncate(leaf.text)}'"
                report.add("E412", leaf.position, message, _suggest_ledger(leaf.text, ledgers))


def _suggest_ledger(name: str, candidates: Collection[str]) -> str:
    return did_you_mean(name, candidates) or f"write one of {format_short_list(candidates)}"
