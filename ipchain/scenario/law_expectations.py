"""Checks on the law: legal effect, deals, settled statuses and readers of confidential texts.

See docs/legal-effect.md. Not here: judging them (`ipchain.checkers`).
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from fractions import Fraction
from typing import Final, Literal, assert_never, cast, get_args

from ipchain.names import OfficeId, RightId
from ipchain.scenario.binding import Group, Items, Key, Keyed, OneOf, Scalar
from ipchain.scenario.figures import share_text
from ipchain.scenario.reader import Block, Leaf, ProblemReport
from ipchain.scenario.steps import Assign, Extend, License, Step, deals_of
from ipchain.scenario.yaml.problems import shortened
from ipchain.scenario.yaml.suggestions import did_you_mean, listed
from ipchain.scenario.yaml.writing import flow, in_braces, quoted


@dataclass(frozen=True, slots=True)
class LegalEffect:
    """The effect of a step (assign, license or extend) against third parties, office by office.

    It has effect at `has` and none at `has_not`; at `unknown` the office's file does not say. Other offices are not
    checked. `coverage` is the share of the addressed offices where it has effect. `gap_days` are calendar days from the
    contract to the effect.
    """

    step: str
    has: tuple[OfficeId, ...] = ()
    has_not: tuple[OfficeId, ...] = ()
    unknown: tuple[OfficeId, ...] = ()
    coverage: Fraction | None = None
    gap_days: tuple[tuple[OfficeId, int], ...] = ()


DealEnding = Literal["completed", "failed", "half-done"]
DEAL_ENDINGS: Final[tuple[DealEnding, ...]] = get_args(DealEnding)


@dataclass(frozen=True, slots=True)
class DealEnds:
    """A deal of several steps ends as: all of them final, none of them, or some."""

    deal: str
    ending: DealEnding


@dataclass(frozen=True, slots=True)
class Settles:
    """The status of a right is settled at each office so many days after it came to that office.

    `open_at` are offices where it is open still at the end of the run.
    """

    right: RightId
    days: tuple[tuple[OfficeId, int], ...] = ()
    open_at: tuple[OfficeId, ...] = ()


@dataclass(frozen=True, slots=True)
class ReadBy:
    """These offices, and no others, can read the confidential text that came with the entry of a step."""

    step: str
    readers: tuple[OfficeId, ...]


LawCheck = LegalEffect | DealEnds | Settles | ReadBy
LawCheckKind = Literal["legal_effect", "deal", "settles", "confidential"]
"""The words of these checks in a file."""


def law_check(word: str, details: Block, steps: tuple[Step, ...], report: ProblemReport) -> LawCheck | None:
    """The check under this word, or None where something it needs is missing or wrong."""
    return _READERS[word](details, steps, report)


def _legal_effect(details: Block, steps: tuple[Step, ...], report: ProblemReport) -> LegalEffect | None:
    name = details.get("of", str)
    step = next((one for one in steps if one.id == name), None)
    if step is not None and not isinstance(step.act, Assign | License | Extend):
        said = f"'{step.id}' is a step with '{step.verb}', whose effect in law is not looked at"
        report.add("E209", details.fields["of"].spot, said, "name a step with assign, license or extend")
        return None
    lists = {key: _offices(details, key) for key in ("in", "not_in", "unknown_in")}
    seen: dict[OfficeId, str] = {}
    for key, offices in lists.items():
        for office in offices:
            if office in seen:
                said = f"{office} stands under '{seen[office]}' and under '{key}'"
                report.add("E209", details.heads[key], said, "one act has one answer at one office")
            seen[office] = key
    if not set(details.heads) - {"of"}:
        report.add("E203", details.spot, "it does not say what effect it has", "write 'in: [...]' or 'not_in: [...]'")
        return None
    coverage = details.get("coverage", Fraction)
    if name is None or not details.is_whole():
        return None
    return LegalEffect(name, lists["in"], lists["not_in"], lists["unknown_in"], coverage, _days(details, "gap_days"))


def _deal(details: Block, steps: tuple[Step, ...], report: ProblemReport) -> DealEnds | None:
    name, ending = details.get("name", str), details.get("is", str)
    if name is None or ending is None:
        return None
    known = deals_of(steps)
    if name not in known:
        said = f"no step is part of a deal '{shortened(name)}'"
        note = did_you_mean(name, known) or "write 'deal: ...' in the steps that belong to it"
        report.add(
            "E404", details.fields["name"].spot, said, note, *([f"Known here: {listed(known)}."] if known else [])
        )
        return None
    return DealEnds(name, cast("DealEnding", ending))


def _settles(details: Block, _steps: tuple[Step, ...], report: ProblemReport) -> Settles | None:
    right = details.get("right", str)
    if not {"days", "open_at"} & set(details.heads):
        report.add(
            "E203", details.spot, "it does not say when it is settled", "write 'days: {EM: 90}' or 'open_at: [DE]'"
        )
        return None
    if right is None or not details.is_whole():
        return None
    days, still_open = _days(details, "days"), _offices(details, "open_at")
    for office in still_open:
        if office in dict(days):
            said = f"{office} is settled after {dict(days)[office]} days and open still"
            report.add("E209", details.heads["open_at"], said, "take one of the two away")
    return Settles(RightId(right), days, still_open)


def _confidential(details: Block, steps: tuple[Step, ...], report: ProblemReport) -> ReadBy | None:
    name, readers = details.get("of", str), _offices(details, "read_by")
    step = next((one for one in steps if one.id == name), None)
    if step is not None and step.confidential is None:
        said = f"'{step.id}' enters no confidential text"
        report.add("E209", details.fields["of"].spot, said, "write 'confidential: {to: [...], text: ...}' there")
        return None
    return ReadBy(name, readers) if name is not None and readers else None


_READERS: Final[Mapping[str, Callable[[Block, tuple[Step, ...], ProblemReport], LawCheck | None]]] = {
    "legal_effect": _legal_effect,
    "deal": _deal,
    "settles": _settles,
    "confidential": _confidential,
}
LAW_WORDS: Final = frozenset(_READERS)


def _offices(details: Block, key: str) -> tuple[OfficeId, ...]:
    return tuple(OfficeId(code) for code in dict.fromkeys(details.values(key, str)))


def _days(details: Block, key: str) -> tuple[tuple[OfficeId, int], ...]:
    stated = details.block(key)
    if stated is None:
        return ()
    return tuple(
        (OfficeId(office), leaf.value)
        for office, leaf in stated.fields.items()
        if isinstance(leaf, Leaf) and isinstance(leaf.value, int)
    )


_OFFICES: Final = Items(Scalar("office"))

LAW_CHECKS: Final = (
    Key(
        "legal_effect",
        Group(
            "legal_effect",
            (
                Key("of", Scalar("step"), "the step whose act is looked at: assign, license or extend", required=True),
                Key("in", _OFFICES, "offices where it has effect against third parties"),
                Key("not_in", _OFFICES, "offices where it has no such effect"),
                Key("unknown_in", _OFFICES, "offices whose file does not say"),
                Key("coverage", Scalar("share"), "the share of the offices addressed where it has effect"),
                Key("gap_days", Keyed(Scalar("office"), Scalar("whole")), "days from the contract to the effect"),
            ),
        ),
        "what a recorded act does in law, office by office",
    ),
    Key(
        "deal",
        Group(
            "deal",
            (
                Key("name", Scalar("name"), "the name that its steps carry under 'deal'", required=True),
                Key(
                    "is",
                    OneOf(
                        "way for a deal to end",
                        {
                            "completed": "every step of it is final",
                            "failed": "no step of it is final",
                            "half-done": "some steps are final and some were refused",
                        },
                    ),
                    "how it ends",
                    required=True,
                ),
            ),
        ),
        "a deal of several steps ends in a certain way",
    ),
    Key(
        "settles",
        Group(
            "settles",
            (
                Key("right", Scalar("right"), "the right that is looked at", required=True),
                Key("days", Keyed(Scalar("office"), Scalar("whole")), "days from the filing there until it is settled"),
                Key("open_at", _OFFICES, "offices where it is open still at the end"),
            ),
        ),
        "a right's status is settled: nobody may oppose any more",
    ),
    Key(
        "confidential",
        Group(
            "confidential",
            (
                Key("of", Scalar("step"), "the step with the confidential text", required=True),
                Key("read_by", _OFFICES, "exactly these offices can read it", required=True),
            ),
        ),
        "a confidential text can be read by some offices and by no others",
    ),
)
"""The rows that `expectations.CHECK` includes."""


def law_check_text(check: LawCheck) -> str:
    """The check as a group on one line."""
    match check:
        case LegalEffect():
            lists = (("in", check.has), ("not_in", check.has_not), ("unknown_in", check.unknown))
            facts = {"of": quoted(check.step)} | {key: flow(offices) for key, offices in lists if offices}
            if check.coverage is not None:
                facts["coverage"] = share_text(check.coverage)
            if check.gap_days:
                facts["gap_days"] = in_braces({str(office): str(days) for office, days in check.gap_days})
            return in_braces(facts)
        case DealEnds():
            return in_braces({"name": quoted(check.deal), "is": check.ending})
        case Settles():
            facts = {"right": check.right}
            if check.days:
                facts["days"] = in_braces({str(office): str(days) for office, days in check.days})
            if check.open_at:
                facts["open_at"] = flow(check.open_at)
            return in_braces(facts)
        case ReadBy():
            return in_braces({"of": quoted(check.step), "read_by": flow(check.readers)})
        case _:
            assert_never(check)
