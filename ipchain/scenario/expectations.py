"""The entries under `expect`: checks and their modifiers.

A bound has the unit of its metric: microseconds, entries, exact shares, entries per second or bytes.

Not here: checks on the law (`law_expectations`), and judging a run (`ipchain.checkers`).
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction
from math import ceil
from types import MappingProxyType
from typing import Final, Literal, cast

from ipchain.governance.constitution import DecisionKind
from ipchain.governance.reasons import REASONS as VOTING_REASONS
from ipchain.governance.tally import Outcome as Result
from ipchain.names import Micros, OfficeId, PartyId, RightId
from ipchain.rights.lifecycle import State
from ipchain.rights.reasons import REASONS
from ipchain.scenario.binding import OFFICES, ByForm, Choice, Group, Items, Key, Keyed, OneOf, Pair, Scalar
from ipchain.scenario.comparison import where_of
from ipchain.scenario.governance import DECISIONS, OFFICES_OR_NONE, each_once
from ipchain.scenario.law_expectations import LAW_CHECKS, LAW_WORDS, LawCheck, law_check
from ipchain.scenario.metric_words import METRICS, STATS, Unit
from ipchain.scenario.reader import Block, Leaf, ProblemReport
from ipchain.scenario.scalars import Moment
from ipchain.scenario.steps import OUTCOME_WORDS, OUTCOMES, RESULTS, STEP, Step, id_of, some_offices
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.problems import shortened
from ipchain.scenario.yaml.values import InvalidValue

AGREE_AFTER_FAULTS: Final = "registers-agree-after-faults"


@dataclass(frozen=True, slots=True)
class Always:
    """A named guarantee holds at every moment at every honest office. `never` and `violates` name one too."""

    guarantee: str


@dataclass(frozen=True, slots=True)
class Outcome:
    """A step ends as: `final`, `refused` (with a reason code), `pending`, `accepted`, `valid`, ..."""

    step: str
    outcome: str
    because: str = ""


@dataclass(frozen=True, slots=True)
class Eventually:
    """A condition that must become true: `same_ledger`, a `leader`, a final `entry` (step id), or `evidence`.

    Evidence is a proof of `offence` `against` an office, held by at least `least` offices. Any offence counts as
    equivocation.
    """

    what: Literal["same_ledger", "leader", "entry", "evidence"]
    offices: tuple[OfficeId, ...]
    entry: str = ""
    offence: str = ""
    against: OfficeId | None = None
    least: int = 0


@dataclass(frozen=True, slots=True)
class AtEnd:
    """At the end, at these offices: what the copy of the ledger says of a right, or the state of an office."""

    at_offices: tuple[OfficeId, ...]
    right: RightId | None = None
    owner: PartyId | None = None
    licensees: tuple[PartyId, ...] | None = None
    status: str | None = None
    office: OfficeId | None = None
    state: str | None = None


@dataclass(frozen=True, slots=True)
class Limit:
    """A statistic of a metric lies within bounds (metric's own unit: us, entries, share as exact fraction).

    `of` limits it to one verb, `at_office` to one office. Bounds are inclusive where `low_included` or
    `high_included`. `of_before`: the bound is this share of the same figure before the window of `during`.
    """

    metric: str
    stat: str
    of: str | None = None
    at_office: OfficeId | None = None
    low: Fraction | None = None
    high: Fraction | None = None
    low_included: bool = True
    high_included: bool = True
    of_before: bool = False


@dataclass(frozen=True, slots=True)
class Decision:
    """The motion of the step `proposal` ends as adopted, rejected or lapsed."""

    proposal: str
    outcome: Result


@dataclass(frozen=True, slots=True)
class Power:
    """Bounds on voting power under the constitution in force at the end of the run.

    `veto_players` lists exactly the offices that can block alone. `max_share` bounds each Shapley-Shubik index.
    Blocking needs at least `min_to_block` offices, and deciding `min_to_decide`. A field that is None is not checked;
    `decision` None means every kind of decision.
    """

    veto_players: tuple[OfficeId, ...] | None = None
    max_share: Fraction | None = None
    min_to_block: int | None = None
    min_to_decide: int | None = None
    decision: DecisionKind | None = None


CheckKind = Literal[
    "always", "never", "outcome", "eventually", "at_end", "limit", "decision", "power", "violates",
    "legal_effect", "deal", "settles", "confidential",
]  # fmt: skip


@dataclass(frozen=True, slots=True)
class Runs:
    """In how many of the runs of a comparison a check must hold: at least `least`, or at least this `share`."""

    least: int | None = None
    share: Fraction = Fraction(1)

    @property
    def is_all(self) -> bool:
        """True when it must hold in every run."""
        return self.least is None and self.share == 1

    def needed(self, runs: int) -> int:
        """The number of runs in which the check must hold. It can exceed `runs`."""
        return ceil(self.share * runs) if self.least is None else self.least


ALL_RUNS: Final = Runs()


def is_needed(severity: str, *, strict: bool = False) -> bool:
    """True if a check of this severity decides the verdict: `must` always does, `should` only under `strict`."""
    return strict or severity == "must"


@dataclass(frozen=True, slots=True)
class Expectation:
    """One check with its modifiers.

    `within_us` counts from the step, or from `after`. `after` and `during` name a fault or step; `after_edge`
    says whether its start or its end is meant. `required` is the generated sentence, or the writer's own.
    """

    id: str
    kind: CheckKind
    check: Always | Outcome | Eventually | AtEnd | Limit | Decision | Power | LawCheck
    severity: Literal["must", "should"]
    workstream: str
    why: str
    say: str
    line: int
    within_us: Micros | None = None
    during: str | None = None
    after: str | None = None
    after_edge: Literal["starts", "ends"] = "ends"
    outside_faults: bool = False
    required: str = ""
    where: tuple[tuple[str, tuple[str, ...]], ...] = ()
    """The cells of a comparison it applies to, as axes with their variants; empty: all of them."""
    runs: Runs = ALL_RUNS


GUARANTEES: Final[Mapping[str, str]] = MappingProxyType(
    {
        "one-owner": "a right has exactly one owner of record",
        "same-ledger": "honest offices hold the same ledger, one perhaps longer than another",
        "nothing-lost": "what was final stays on the ledger",
        "signed-by-its-office": "every entry is signed by the office in whose name it stands",
        "no-final-without-quorum": "nothing is final that too few offices have confirmed",
        "votes-once": "no honest office votes twice in one ballot of the protocol",
        "one-leader": "no term or view has two leaders",
        "protocol-rules": "proposals and votes keep the rules of the protocol's paper",
        "life-cycle": "a right moves only as the life cycle of its kind allows",
        "certificates-verify": "every certificate that was issued can be checked",
        "decisions-follow-from-ballots": "every decision follows from its ballots",
        "only-liars-accused": "no honest office is accused of a lie",
        "one-order": "what clients are told fits one order of events",
        "faults-strike": "every fault that can miss hits something",
        "keys-end-in-time": "no entry takes effect under a key that has ended",
        "registers-agree-after-faults": "within 60 s after the last fault the registers agree",
    }
)
"""Named guarantees and what each says; they follow "at every moment, at every office,"."""

BUILT_IN: Final = tuple(GUARANTEES)
"""The guarantees that are checked unless the file says `built_in: off`."""

NEVER: Final[Mapping[str, tuple[str, str]]] = MappingProxyType(
    {
        "two-owners": ("one-owner", "a right has two owners of record at one office"),
        "fork": ("same-ledger", "two honest offices hold different entries in one place"),
        "lost-entry": ("nothing-lost", "an entry that was final is gone"),
        "old-answer": ("one-order", "an office gives an old answer to somebody who asked for the latest"),
        "forged-entry": ("signed-by-its-office", "an entry stands in the name of an office that did not sign it"),
        "final-without-quorum": ("no-final-without-quorum", "an entry is final that too few offices confirmed"),
        "false-accusation": ("only-liars-accused", "an honest office is accused of a lie"),
        "double-vote": ("votes-once", "an honest office votes twice in one ballot"),
        "two-leaders": ("one-leader", "a term or view has two leaders"),
    }
)
"""Named events: the guarantee each one would break, and what it means."""

BOUNDS: Final = ("below", "at_most", "above", "at_least", "exactly", "between")

STATUSES: Final[Mapping[str, str]] = MappingProxyType(
    {state.value: f"the life-cycle state '{state.value}'" for state in State if state.value}
)

OFFICE_STATES: Final[Mapping[str, str]] = MappingProxyType({"up": "it is running", "stopped": "it is not running"})

_GUARANTEE: Final = OneOf("guarantee", GUARANTEES)

CHECK: Final = Choice(
    "expectation",
    "check",
    "An expectation has exactly one check, for example always, outcome, eventually, limit.",
    common=(
        Key("id", Scalar("name"), "the name of this expectation in reports", default="its number"),
        Key("within", Scalar("duration"), "how long it may take, from the step or from 'after'"),
        Key("during", Scalar("fault"), "only while this fault lasts or this step is under way"),
        Key("after", Scalar("moment-name"), "only from the start or end of a fault or step on"),
        Key("outside_faults", Scalar("yes-no"), "only while no fault lasts", default="no"),
        Key(
            "where",
            Keyed(Scalar("name"), ByForm(single=Scalar("axis-cell"), items=Items(Scalar("axis-cell")))),
            "only in these cells of a comparison",
        ),
        Key("runs", Scalar("how-often"), "in how many runs of a comparison", default="all"),
        Key(
            "severity",
            OneOf("severity", {"must": "the verdict depends on it", "should": "it is reported and does not fail"}),
            "how much depends on it",
            default="must",
        ),
        Key(
            "workstream",
            OneOf(
                "workstream",
                {
                    "regulation": "what the law asks for",
                    "governance": "who decides, and who can block",
                    "technical-standards": "that the machines do what they should",
                    "use-cases": "that people get what they came for",
                },
            ),
            "the question it belongs to",
        ),
        Key("why", Scalar("text"), "why this must hold", default="none"),
        Key("say", Scalar("text"), "the sentence in reports", default="a generated sentence"),
    ),
    words=(
        Key("always", _GUARANTEE, "a guarantee holds at every moment, at every honest office"),
        Key("never", OneOf("event", {word: said for word, (_, said) in NEVER.items()}), "an event does not happen"),
        Key(
            "outcome",
            Group(
                "outcome",
                (
                    Key("step", Scalar("step"), "the step", required=True),
                    Key("is", OUTCOME_WORDS, "how it ends", required=True),
                    Key(
                        "because",
                        OneOf("reason", {**VOTING_REASONS, **REASONS}),
                        "the reason for a refusal",
                        default="any",
                    ),
                ),
            ),
            "a step ends in a certain way",
        ),
        Key(
            "eventually",
            Group(
                "eventually",
                (
                    Key("same_ledger", OFFICES, "these offices hold the same ledger"),
                    Key("leader", Scalar("office-or-any"), "an office leads, this one or any"),
                    Key("entry", Scalar("step"), "the entry of this step is final at the offices"),
                    Key("at_offices", OFFICES, "the offices that must hold the entry", default="all"),
                    Key(
                        "evidence",
                        OneOf(
                            "kind of evidence",
                            {"equivocation": "two different statements", "double-vote": "two votes in one ballot"},
                        ),
                        "a lie is on record",
                    ),
                    Key("against", Scalar("office"), "the office that lied, beside 'evidence'"),
                    Key("held_by", Scalar("wanted-offices"), "how many others hold the evidence", default="all"),
                    Key("member", Scalar("office"), "this office is a member", later=True),
                ),
                exclusive=(("same_ledger", "leader", "entry", "evidence", "member"),),
            ),
            "it becomes true sooner or later",
        ),
        Key(
            "at_end",
            Group(
                "at_end",
                (
                    Key("right", Scalar("right"), "the right that is looked at"),
                    Key("owner", Scalar("party"), "its owner of record"),
                    Key("licensees", Items(Scalar("party"), least=0), "all its licensees"),
                    Key("status", OneOf("status of a right", STATUSES), "its state in the register"),
                    Key("office", Scalar("office"), "the office that is looked at"),
                    Key("state", OneOf("state of an office", OFFICE_STATES), "its state"),
                    Key("at_offices", OFFICES, "where one looks", default="all"),
                ),
                exclusive=(("right", "office"),),
            ),
            "it is true when the run is over",
        ),
        Key(
            "limit",
            Group(
                "limit",
                (
                    Key(
                        "metric",
                        OneOf(
                            "metric",
                            {name: metric.meaning for name, metric in METRICS.items()},
                            frozenset(name for name, metric in METRICS.items() if metric.later),
                        ),
                        "the figure",
                        required=True,
                    ),
                    Key("stat", OneOf("statistic", STATS), "the statistic of it", default="the metric's own"),
                    Key(
                        "of",
                        OneOf("verb", {word.key: word.meaning for word in STEP.words if word.key in OUTCOMES}),
                        "only requests with this verb",
                        default="all",
                    ),
                    Key("at_office", Scalar("office"), "only at this office", default="all"),
                    Key("below", Scalar("bound"), "less than this"),
                    Key("at_most", Scalar("bound"), "this or less"),
                    Key("above", Scalar("bound"), "more than this"),
                    Key("at_least", Scalar("bound"), "this or more"),
                    Key("exactly", Scalar("bound"), "neither more nor less"),
                    Key("between", Pair(Scalar("bound")), "from one to the other, both included"),
                ),
                exclusive=(BOUNDS,),
            ),
            "a figure stays within bounds",
        ),
        Key(
            "decision",
            Group(
                "decision",
                (
                    Key("proposal", Scalar("step"), "the step that proposed it", required=True),
                    Key("is", RESULTS, "its result", required=True),
                ),
            ),
            "a proposal is adopted, rejected or lapses",
        ),
        Key(
            "power",
            Group(
                "power",
                (
                    Key("decision", DECISIONS, "only for this kind of decision", default="every kind"),
                    Key("veto_players", OFFICES_OR_NONE, "exactly these can block alone"),
                    Key("max_share", Scalar("share"), "no office has more of the power (Shapley-Shubik)"),
                    Key("min_to_block", Scalar("whole"), "fewer offices cannot block"),
                    Key("min_to_decide", Scalar("whole"), "fewer offices cannot decide"),
                ),
            ),
            "who can decide, and who can block, at the end",
        ),
        *LAW_CHECKS,
        Key("violates", _GUARANTEE, "this breaks as theory says: an expected failure"),
    ),
)


_Check = Always | Outcome | Eventually | AtEnd | Limit | Decision | Power
_TIMED: Final = frozenset({"outcome", "eventually"})
_FRAMES: Final = ("during", "after", "outside_faults")
_NOT_BESIDE: Final[Mapping[str, tuple[str, ...]]] = {
    "eventually": ("during", "outside_faults"),
    **dict.fromkeys(("at_end", "decision", "power", "legal_effect", "deal", "settles", "confidential"), _FRAMES),
}
"""The time frames that a check cannot have, because it judges one result, the end state or the whole run."""
_OF_BEFORE: Final = re.compile(r"(\d{1,6}(?:\.\d{1,3})?\s*%)\s+of\s+before", re.ASCII)
_DECIMAL: Final = re.compile(r"\d{1,15}(?:\.\d{1,6})?", re.ASCII)


def parse_expectations(
    top: Block, offices: tuple[OfficeId, ...], steps: tuple[Step, ...], report: ProblemReport
) -> tuple[Expectation, ...]:
    """The expectations in the order of the file."""
    blocks = [item for item in top.items("expect") if isinstance(item, Block)]
    taken = {written for block in blocks if (written := block.get("id", str)) is not None}
    verbs = {step.id: step.verb for step in steps}
    found = []
    for number, block in enumerate(blocks, 1):
        name = id_of(block, "check", number, taken)
        _modifiers(block, report)
        check = (
            law_check(block.word, block.block(block.word) or Block(block.spot), steps, report)
            if block.word in LAW_WORDS
            else _check(block, offices, verbs, report)
        )
        if check is None:
            continue
        after = block.get("after", Moment)
        severity: Literal["must", "should"] = "should" if block.get("severity", str) == "should" else "must"
        found.append(
            Expectation(
                id=name,
                kind=cast("CheckKind", block.word),
                check=check,
                severity=severity,
                workstream=block.get("workstream", str) or "",
                why=block.get("why", str) or "",
                say=block.get("say", str) or "",
                line=block.spot.line,
                within_us=block.get("within", int),
                during=block.get("during", str),
                after=after.name if after else None,
                after_edge="starts" if after and after.edge == "starts" else "ends",
                outside_faults=block.get("outside_faults", bool) or False,
                where=tuple(where_of(where).items()) if (where := block.block("where")) else (),
                runs=_runs(block, report),
            )
        )
    return tuple(found)


def _runs(block: Block, report: ProblemReport) -> Runs:
    """`all`, `at least 1` or `at least 95 %`."""
    amount = (block.get("runs", str) or "all").removeprefix("at least").strip()
    if amount == "all":
        return ALL_RUNS
    runs = Runs(share=Fraction(amount.removesuffix("%").strip()) / 100) if "%" in amount else Runs(int(amount))
    if runs.share > 1 or runs.needed(1) < 1:
        said = f"no check can hold in {amount} of the runs" if runs.share > 1 else "this asks for no run at all"
        report.add("E306" if runs.share > 1 else "E302", block.fields["runs"].spot, said, "write 'at least 1' or 'all'")
        return ALL_RUNS
    return runs


def bound_of(text: str, unit: Unit) -> Fraction | InvalidValue:
    """A figure in the unit of its metric."""
    match unit:
        case "time":
            return _exact(values.duration(text))
        case "share":
            return values.share(text)
        case "per second":
            return Fraction(0) if text == "0" else values.rate(text)
        case "bytes":
            return _exact(values.size(text))
        case "entries" | "count":
            if _DECIMAL.fullmatch(text):
                return Fraction(text)
            return InvalidValue(
                "E301", f"'{shortened(text)}' is not a number of {unit}", "write digits only, such as 42"
            )


def _exact(read: int | InvalidValue) -> Fraction | InvalidValue:
    return read if isinstance(read, InvalidValue) else Fraction(read)


def _modifiers(block: Block, report: ProblemReport) -> None:
    timed = block.word in _TIMED or (block.word == "always" and block.get("always", str) == AGREE_AFTER_FAULTS)
    if "within" in block.heads and not timed:
        said = f"'within' has no meaning beside '{block.word}'"
        report.add("E209", block.heads["within"], said, "use 'during' or 'after', or write 'eventually'")
    for key in _NOT_BESIDE.get(block.word, ()):
        if key in block.heads:
            report.add("E209", block.heads[key], f"'{key}' has no meaning beside '{block.word}'", "take it away")
    details = block.block("eventually")
    if details and "entry" not in details.heads and "within" in block.heads and "after" not in block.heads:
        said = "'within' needs a moment to count from"
        report.add("E203", block.heads["within"], said, "write 'after: ... ends' beside it")


def _check(
    block: Block, offices: tuple[OfficeId, ...], verbs: Mapping[str, str], report: ProblemReport
) -> _Check | None:
    details = block.block(block.word) or Block(block.spot)
    match block.word:
        case "always" | "violates":
            guarantee = block.get(block.word, str)
            return Always(guarantee) if guarantee is not None else None
        case "never":
            event = block.get("never", str)
            return Always(NEVER[event][0]) if event is not None else None
        case "outcome":
            return _outcome(details, verbs, report)
        case "eventually":
            return _eventually(details, offices, report)
        case "at_end":
            return _at_end(details, offices, report)
        case "limit":
            return _limit(details, report)
        case "decision":
            proposal, result = details.get("proposal", str), details.get("is", str)
            if proposal is None or result is None:
                return None
            return Decision(proposal, cast("Result", result))
        case "power":
            return _power(details, offices, report)
        case _:
            return None  # a check that is not available yet, already reported


def _outcome(details: Block, verbs: Mapping[str, str], report: ProblemReport) -> Outcome | None:
    step, ending, because = details.get("step", str), details.get("is", str), details.get("because", str)
    if step is None or ending is None:
        return None
    possible = OUTCOMES.get(verbs.get(step, ""))
    if possible is not None and ending not in possible:
        said = f"a step with '{verbs[step]}' never ends as '{ending}'"
        report.add("E205", details.fields["is"].spot, said, f"write one of {', '.join(possible)}")
    if because is not None and ending not in {"refused", "invalid"}:
        said = f"'because' says why something is refused; here it is '{ending}'"
        report.add("E209", details.heads["because"], said, "take it away, or write 'is: refused'")
    return Outcome(step, ending, because or "")


def _eventually(details: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Eventually | None:
    if "same_ledger" in details.heads:
        return Eventually("same_ledger", some_offices(details, "same_ledger", offices))
    if "leader" in details.heads:
        leader = details.get("leader", str)
        if leader is None:
            return None
        return Eventually("leader", offices if leader == "any" else (OfficeId(leader),))
    if "entry" in details.heads:
        entry = details.get("entry", str)
        return Eventually("entry", some_offices(details, "at_offices", offices), entry) if entry is not None else None
    if "evidence" in details.heads:
        return _evidence(details, offices, report)
    if "member" not in details.heads:
        report.add("E203", details.spot, "it does not say what comes true", "write 'same_ledger: all'")
    return None


def _evidence(details: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Eventually | None:
    """A proof against one office, held by so many of the others."""
    offence, against = details.get("evidence", str), details.get("against", str)
    if "against" not in details.heads:
        report.add("E203", details.heads["evidence"], "it does not say against whom", "write 'against: QX'")
    if offence is None or against is None:
        return None
    others = tuple(office for office in offices if office != against)
    held_by = details.get("held_by", str) or "all"
    least = len(others) if held_by == "all" else int(held_by.split()[2])
    if others and not 1 <= least <= len(others):
        said = f"{least} offices cannot hold it: there are {len(others)} others"
        report.add("E302", details.fields["held_by"].spot, said, f"write 'at least {len(others)} offices' or fewer")
    return Eventually("evidence", others, offence=offence, against=OfficeId(against), least=least)


def _at_end(details: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> AtEnd | None:
    right, office = details.get("right", str), details.get("office", str)
    owner, status, state = details.get("owner", str), details.get("status", str), details.get("state", str)
    heads = set(details.heads)
    if not {"right", "office"} & heads:
        report.add("E203", details.spot, "it does not say what is looked at", "write 'right: ...' or 'office: ...'")
        return None
    if "right" in heads and not {"owner", "licensees", "status"} & heads:
        report.add("E203", details.heads["right"], "it does not say what is true of the right", "write 'owner: ...'")
        return None
    if "office" in heads and "state" not in heads:
        report.add("E203", details.heads["office"], "it does not say what is true of the office", "write 'state: up'")
        return None
    for key in ("owner", "licensees", "status") if "office" in heads else ("state",):
        if key in heads:
            said = f"'{key}' is not said of {'an office' if 'office' in heads else 'a right'}"
            report.add("E209", details.heads[key], said, "make it an expectation of its own")
    licensees = tuple(PartyId(name) for name in details.values("licensees", str))
    return AtEnd(
        at_offices=some_offices(details, "at_offices", offices),
        right=RightId(right) if right is not None else None,
        owner=PartyId(owner) if owner is not None else None,
        licensees=licensees if "licensees" in heads else None,
        status=status,
        office=OfficeId(office) if office is not None else None,
        state=state,
    )


def _power(details: Block, offices: tuple[OfficeId, ...], report: ProblemReport) -> Power | None:
    if not {"veto_players", "max_share", "min_to_block", "min_to_decide"} & set(details.heads):
        said = "it does not say what is true of the power"
        report.add("E203", details.spot, said, "write 'veto_players: none' or 'min_to_block: 3'")
        return None
    for key in ("min_to_block", "min_to_decide"):
        count = details.get(key, int)
        if count is not None and not 1 <= count <= len(offices):
            said = f"{count} offices are none" if count == 0 else f"{count} offices are more than take part"
            report.add("E302", details.fields[key].spot, said, f"write a number from 1 to {len(offices)}")
    if not details.is_whole():
        return None
    kind = details.get("decision", str)
    return Power(
        veto_players=each_once(details, "veto_players", offices, report) if "veto_players" in details.heads else None,
        max_share=details.get("max_share", Fraction),
        min_to_block=details.get("min_to_block", int),
        min_to_decide=details.get("min_to_decide", int),
        decision=cast("DecisionKind", kind) if kind is not None else None,
    )


def _limit(details: Block, report: ProblemReport) -> Limit | None:
    name = details.get("metric", str)
    written = [key for key in BOUNDS if key in details.heads]
    if not written:
        report.add("E203", details.spot, "the limit has no bound", "write 'below: ...' or 'at_least: ...'")
    if name is None or len(written) != 1:
        return None
    metric = METRICS[name]
    for key, narrows in (("of", metric.by_verb), ("at_office", metric.by_office)):
        if key in details.heads and not narrows:
            said = f"'{name}' is one figure for the whole run; '{key}' cannot narrow it"
            report.add("E209", details.heads[key], said, "take it away")
    office = details.get("at_office", str)
    limit = Limit(
        metric=name,
        stat=details.get("stat", str) or metric.stat,
        of=details.get("of", str),
        at_office=OfficeId(office) if office is not None else None,
    )
    bounded = _bounded(limit, details, written[0], metric.unit, report)
    # The reader has already reported a metric that is not available yet.
    return None if metric.later else bounded


def _bounded(limit: Limit, details: Block, key: str, unit: Unit, report: ProblemReport) -> Limit | None:
    leaves = [item for item in details.items(key) if isinstance(item, Leaf)]
    if len(leaves) != (2 if key == "between" else 1):
        return None
    share_of_before = _OF_BEFORE.fullmatch(leaves[0].text) if key != "between" else None
    read = [bound_of(leaf.text, unit) for leaf in leaves]
    if share_of_before:
        part = Fraction(share_of_before[1].removesuffix("%").strip()) / 100
        read, limit = [part], replace(limit, of_before=True)
    bounds: list[Fraction] = []
    for leaf, bound in zip(leaves, read, strict=True):
        if isinstance(bound, InvalidValue):
            report.add_invalid(bound, leaf.spot)
        else:
            bounds.append(bound)
    if len(bounds) != len(leaves):
        return None
    match key:
        case "below":
            return replace(limit, high=bounds[0], high_included=False)
        case "at_most":
            return replace(limit, high=bounds[0])
        case "above":
            return replace(limit, low=bounds[0], low_included=False)
        case "at_least":
            return replace(limit, low=bounds[0])
        case "exactly":
            return replace(limit, low=bounds[0], high=bounds[0])
        case _:
            if bounds[0] > bounds[1]:
                note = f"write '[{leaves[1].text}, {leaves[0].text}]'"
                report.add("E309", details.fields[key].spot, "'between' runs backwards", note)
                return None
            return replace(limit, low=bounds[0], high=bounds[1])
