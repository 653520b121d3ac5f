"""The entries under `expect`: checks and their modifiers.

A bound has the unit of its metric: microseconds, entries, exact shares, entries per second or bytes.

Not here: checks on the law (`law_expectations`), and judging a run (`ipchain.checkers`).
"""

import dataclasses
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from fractions import Fraction
from math import ceil
from types import MappingProxyType
from typing import Final, Literal, assert_never, cast

from msgspec import Struct

from ipchain.governance.constitution import DecisionKind
from ipchain.governance.tally import Outcome as Result
from ipchain.names import Micros, OfficeId, PartyId, RightId
from ipchain.plugins.plugin import catalogue
from ipchain.problems import InvalidValue, truncate
from ipchain.rights.certificates import OUTDATED
from ipchain.rights.clauses import EDITION_2027, EDITION_2027_02
from ipchain.rights.lifecycle import State
from ipchain.scenario.reading.binding import (
    OFFICES,
    ByForm,
    Choice,
    Context,
    Fields,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Pair,
    Scalar,
    dataclass_key,
    read_chosen_key,
    read_fields,
    read_offices,
    write_fields,
    write_value,
)
from ipchain.scenario.reading.figures import decimal_text, format_duration, rate_text, share_text, size_text
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport
from ipchain.scenario.sections.comparison import where_of
from ipchain.scenario.sections.following import FITS, Fits
from ipchain.scenario.sections.governance import DECISIONS, OFFICES_OR_NONE, distinct_offices
from ipchain.scenario.sections.law_expectations import LAW_CHECKS, LawCheck
from ipchain.scenario.sections.metric_words import ANY_METRIC, PAID, PER_YEAR, STATS
from ipchain.scenario.sections.steps import ON_LEDGER, OUTCOME_WORDS, OUTCOMES, RESULTS, STEP, with_ids
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.writing import Line, entry_lines, format_inline_list, in_braces, quoted
from ipchain.sentences.amounts import Unit
from ipchain.sentences.reasons import OF_REGISTERS, OF_REQUESTS, OF_VOTES, UNREAD
from ipchain.sentences.sentence import Section
from ipchain.structs import replaceable

AGREE_AFTER_FAULTS: Final = "registers-agree-after-faults"


@replaceable
class Always(Struct, frozen=True):
    """A named guarantee holds at every moment at every honest office. `never` and `violates` name one too."""

    guarantee: str


@replaceable
class Outcome(Struct, frozen=True):
    """A step ends as: `final`, `refused` (with a reason code), `pending`, `accepted`, `valid`, ..."""

    step: str
    outcome: str
    because: str = ""


@replaceable
class Eventually(Struct, frozen=True):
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


@replaceable
class AtEnd(Struct, frozen=True):
    """At the end, at these offices: what the copy of the ledger says of a right, or the state of an office."""

    at_offices: tuple[OfficeId, ...]
    right: RightId | None = None
    owner: PartyId | None = None
    licensees: tuple[PartyId, ...] | None = None
    status: str | None = None
    office: OfficeId | None = None
    state: str | None = None
    owner_in_law: PartyId | None = None
    classes: tuple[int, ...] | None = None
    pledgees: tuple[PartyId, ...] | None = None
    lost_from: date | None = None
    last_day: date | Literal["unknown"] | None = None

    @property
    def asks_for_items(self) -> bool:
        """True if it looks beyond owners, licensees and states."""
        return (self.owner_in_law, self.classes, self.pledgees, self.lost_from) != (None, None, None, None)


@replaceable
class Limit(Struct, frozen=True):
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


@replaceable
class Decision(Struct, frozen=True):
    """The motion of the step `proposal` ends as adopted, rejected or lapsed."""

    proposal: str
    outcome: Result


@replaceable
class Power(Struct, frozen=True):
    """Bounds on voting power under the constitution in force at the end of the run.

    `veto_players` lists exactly the offices that can block alone. `max_share` bounds each Shapley-Shubik index.
    Blocking needs at least `min_to_block` offices, and deciding `min_to_decide`. A field that is None is not checked;
    `decision` None means every kind of decision. Every winning coalition has `min_behind` of the `filings`. The
    consensus model tolerates `min_liars`.
    """

    veto_players: tuple[OfficeId, ...] | None = None
    max_share: Fraction | None = None
    min_to_block: int | None = None
    min_to_decide: int | None = None
    decision: DecisionKind | None = None
    min_share: Fraction | None = None
    min_behind: Fraction | None = None
    filings: tuple[tuple[OfficeId, int], ...] = ()
    min_liars: int | None = None


CheckKind = Literal[
    "always", "never", "outcome", "eventually", "at_end", "limit", "decision", "power", "violates",
    "legal_effect", "deal", "settles", "ranks_from", "confidential", "fits",
]  # fmt: skip


@replaceable
class Runs(Struct, frozen=True):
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


@replaceable
class Expectation(Struct, frozen=True):
    """One check with its modifiers.

    `within_us` counts from the step, or from `after`. `after` and `during` name a fault or step; `after_edge`
    says whether its start or its end is meant. `required` is the generated sentence, or the writer's own.
    """

    id: str
    kind: CheckKind
    check: Always | Outcome | Eventually | AtEnd | Limit | Decision | Power | Fits | LawCheck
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
    answers: Literal["", "yes", "no", "neither"] = ""
    """Not empty for the check that the answer speaks of. The word is that of `if_holds`, and has no effect."""
    ledger: str = ""
    """Empty with one ledger, and for a check over all ledgers."""
    central: str = ""
    """Beside `answers`: the office at which the story is played again with a central database."""


GUARANTEES: Final = (
    "one-owner",
    "same-ledger",
    "nothing-lost",
    "signed-by-its-office",
    "no-final-without-quorum",
    "votes-once",
    "one-leader",
    "protocol-rules",
    "life-cycle",
    "certificates-verify",
    "decisions-follow-from-ballots",
    "only-liars-accused",
    "one-order",
    "faults-strike",
    "keys-end-in-time",
    "registers-agree-after-faults",
    "steady-leader",
    "honest-proofs-hold",
    "messages-keep-rules",
    "due-dates",
    "register-rules",
    "schema-understood",
    "endorsed-as-required",
    "refounded-by-clause",
    "witness-agrees",
    "true-dates",
)
"""The named guarantees of one ledger."""

_ON_REQUEST: Final = frozenset(("steady-leader", "honest-proofs-hold", "messages-keep-rules", "due-dates"))

BUILT_IN: Final = tuple(name for name in GUARANTEES if name not in _ON_REQUEST)
"""The guarantees that are checked unless the file says `built_in: off`."""

LINK_GUARANTEES: Final = (
    "one-title",
    "nothing-lost-between",
    "taken-once",
    "expiry-kept",
    "members-vouch",
    "follows-by-its-test",
    "revoked-everywhere",
    "one-identifier",
    "same-record",
)
"""The guarantees over several ledgers. They are built in where a scenario has `ledgers`, and what they are about."""

ANY_GUARANTEE: Final[Mapping[str, str]] = catalogue(
    "check",
    {name: Section("guarantees")[name] for name in (*GUARANTEES, *LINK_GUARANTEES)},
    lambda plugin: plugin.description.meaning or plugin.name,
)
"""What each guarantee says."""

NEVER: Final[Mapping[str, str]] = MappingProxyType(
    {
        "two-owners": "one-owner",
        "fork": "same-ledger",
        "lost-entry": "nothing-lost",
        "old-answer": "one-order",
        "forged-entry": "signed-by-its-office",
        "final-without-quorum": "no-final-without-quorum",
        "false-accusation": "only-liars-accused",
        "double-vote": "votes-once",
        "two-leaders": "one-leader",
    }
)
"""Named events, and the guarantee that each would break."""

BREACHES: Final = Section("breaches")
"""What each of these events means."""

_EVENTS: Final[Mapping[str, str]] = {guarantee: event for event, guarantee in NEVER.items()}


BOUNDS: Final = ("below", "at_most", "above", "at_least", "exactly", "between")

STATUSES: Final[Mapping[str, str]] = MappingProxyType(
    {state.value: f"the life-cycle state '{state.value}'" for state in State if state.value}
)

OFFICE_STATES: Final[Mapping[str, str]] = MappingProxyType({"up": "it is running", "stopped": "it is not running"})


_TIMED: Final = frozenset({"outcome", "eventually"})
_FRAMES: Final = ("during", "after", "outside_faults")
_NOT_BESIDE: Final[Mapping[str, tuple[str, ...]]] = {
    "eventually": ("during", "outside_faults"),
    **dict.fromkeys(
        ("at_end", "decision", "power", "fits", "legal_effect", "deal", "settles", "ranks_from", "confidential"),
        _FRAMES,
    ),
}
"""The time frames that a check cannot have, because it judges one result, the end state or the whole run."""
_PER_TIME: Final = re.compile(r"([^/]+?)(?:/| per | a ) *([A-Za-z]+)")
_OF_BEFORE: Final = re.compile(r"(\d{1,6}(?:\.\d{1,3})?\s*%)\s+of\s+before", re.ASCII)
_DECIMAL: Final = re.compile(r"\d{1,15}(?:\.\d{1,6})?", re.ASCII)


def _read_runs(leaf: Leaf, context: Context) -> Runs:
    """`all`, `at least 1` or `at least 95 %`."""
    amount = leaf.text.strip().removeprefix("at least").strip()
    if amount == "all":
        return ALL_RUNS
    runs = Runs(share=Fraction(amount.removesuffix("%").strip()) / 100) if "%" in amount else Runs(int(amount))
    if runs.share > 1 or runs.needed(1) < 1:
        said = f"no check can hold in {amount} of the runs" if runs.share > 1 else "this asks for no run at all"
        context.report.add("E306" if runs.share > 1 else "E302", leaf.spot, said, "write 'at least 1' or 'all'")
        return ALL_RUNS
    return runs


def _write_runs(runs: Runs) -> str:
    return f"at least {share_text(runs.share) if runs.least is None else runs.least}"


def bound_of(text: str, unit: Unit) -> Fraction | InvalidValue:
    """A figure in the unit of its metric. Zero needs no unit."""
    if text == "0":
        return Fraction(0)
    match unit:
        case "time":
            return _exact(values.duration(text))
        case "share":
            return values.share(text)
        case "per second":
            return values.rate(text)
        case "bytes":
            return _exact(values.size(text))
        case "kappa":
            if _DECIMAL.fullmatch(text.removeprefix("-")) and abs(Fraction(text)) <= 1:
                return Fraction(text)
            return InvalidValue(
                "E301", f"'{truncate(text)}' is not a value of kappa", "write a number from -1 to 1, such as 0.6"
            )
        case "entries" | "count":
            if _DECIMAL.fullmatch(text):
                return Fraction(text)
            return InvalidValue(
                "E301", f"'{truncate(text)}' is not a number of {unit}", "write digits only, such as 42"
            )


def bound_for(text: str, metric: str) -> Fraction | InvalidValue:
    """`bound_of` in the unit of this metric. What an office pays may be a yearly amount: `2 GB / year`."""
    unit = ANY_METRIC[metric].unit
    found = _PER_TIME.fullmatch(text) if metric in PAID else None
    if found is None:
        return bound_of(text, unit)
    if found[2].lower() not in {"year", "years", "yr"}:
        said = f"'{truncate(text)}' is not an amount for a year"
        return InvalidValue("E311", said, f"write it like '{'2 GB' if unit == 'bytes' else '10 h'} / year'")
    read = bound_of(found[1].strip(), unit)
    if isinstance(read, InvalidValue) and read.meant:
        return dataclasses.replace(read, note=f"write '{read.meant} / year'", meant=f"{read.meant} / year")
    return read


def _exact(read: int | InvalidValue) -> Fraction | InvalidValue:
    return read if isinstance(read, InvalidValue) else Fraction(read)


def _modifiers(block: ParsedMapping, report: ProblemReport) -> None:
    timed = block.word in _TIMED or (block.word == "always" and block.get("always", str) == AGREE_AFTER_FAULTS)
    if "within" in block.key_positions and not timed:
        said = f"'within' has no meaning beside '{block.word}'"
        report.add("E209", block.key_positions["within"], said, "use 'during' or 'after', or write 'eventually'")
    for key in _NOT_BESIDE.get(block.word, ()):
        if key in block.key_positions:
            report.add(
                "E209", block.key_positions[key], f"'{key}' has no meaning beside '{block.word}'", "take it away"
            )
    named = block.leaf(block.word) or (block.block("limit") or block).leaf("metric")
    for key in _FRAMES if named and named.plugin and named.plugin.description.is_whole_run else ():
        if key in block.key_positions:
            said = f"this plugin sees the run as a whole, so '{key}' has no meaning"
            report.add("E209", block.key_positions[key], said, "take it away, or write the plugin as a class")
    _refuse_windows_of_whole_run(block, report)
    details = block.block("eventually")
    if (
        details
        and "entry" not in details.key_positions
        and "within" in block.key_positions
        and "after" not in block.key_positions
    ):
        said = "'within' needs a moment to count from"
        report.add("E203", block.key_positions["within"], said, "write 'after: ... ends' beside it")


def _refuse_windows_of_whole_run(block: ParsedMapping, report: ProblemReport) -> None:
    limit = block.block("limit")
    name = limit.get("metric", str) if limit else None
    if name is None or not ANY_METRIC[name].is_whole_run:
        return
    for key in _FRAMES:
        # A resolved file may state the default.
        if key in block.key_positions and block.get(key, bool) is not False:
            message = f"'{name}' is measured over the whole run; '{key}' cannot narrow it"
            report.add("E209", block.key_positions[key], message, "take it away")


def _check_outcome(fields: Fields, details: ParsedMapping, context: Context) -> None:
    report, step, ending = context.report, context.steps.get(fields.get("step", "")), fields.get("outcome")
    if ending is None:
        return
    if step is not None and ending not in (possible := OUTCOMES[step.verb]):
        said = f"a step with '{step.verb}' never ends as '{ending}'"
        report.add("E205", details.fields["is"].spot, said, f"write one of {', '.join(possible)}")
    if (
        "because" in fields
        and ending not in {"refused", "invalid", "outdated"}
        and not (step and step.verb == "register")
    ):
        said = f"'because' says why something is refused; here it is '{ending}'"
        report.add("E209", details.key_positions["because"], said, "take it away, or write 'is: refused'")


def _read_eventually(details: ParsedMapping, context: Context) -> Eventually | None:
    offices, report = context.offices, context.report
    named = details.fields.get("same_ledger") or details.fields.get("at_offices")
    chosen = offices if named is None else read_offices(named, context)
    if "same_ledger" in details.key_positions:
        return Eventually("same_ledger", chosen)
    if "leader" in details.key_positions:
        leader = details.get("leader", str)
        if leader is None:
            return None
        return Eventually("leader", offices if leader == "any" else (OfficeId(leader),))
    if "entry" in details.key_positions:
        entry = details.get("entry", str)
        return Eventually("entry", chosen, entry) if entry is not None else None
    if "evidence" in details.key_positions:
        return _evidence(details, offices, report)
    if "member" not in details.key_positions:
        report.add("E203", details.spot, "it does not say what comes true", "write 'same_ledger: all'")
    return None


def _evidence(details: ParsedMapping, offices: tuple[OfficeId, ...], report: ProblemReport) -> Eventually | None:
    """A proof against one office, held by so many of the others."""
    offence, against = details.get("evidence", str), details.get("against", str)
    if "against" not in details.key_positions:
        report.add("E203", details.key_positions["evidence"], "it does not say against whom", "write 'against: QX'")
    if offence is None or against is None:
        return None
    others = tuple(office for office in offices if office != against)
    held_by = details.get("held_by", str) or "all"
    least = len(others) if held_by == "all" else int(held_by.split()[2])
    if others and not 1 <= least <= len(others):
        said = f"{least} offices cannot hold it: there are {len(others)} others"
        report.add("E302", details.fields["held_by"].spot, said, f"write 'at least {len(others)} offices' or fewer")
    return Eventually("evidence", others, offence=offence, against=OfficeId(against), least=least)


def _write_eventually(check: Eventually) -> str:
    match check.what:
        case "evidence":
            held_by = f"at least {check.least} offices"
            return f"{{evidence: {check.offence}, against: {check.against}, held_by: {held_by}}}"
        case "same_ledger":
            return f"{{same_ledger: {format_inline_list(check.offices)}}}"
        case "leader":
            return f"{{leader: {check.offices[0] if len(check.offices) == 1 else 'any'}}}"
        case "entry":
            return f"{{entry: {quoted(check.entry)}, at_offices: {format_inline_list(check.offices)}}}"
        case _:
            assert_never(check.what)


def _check_at_end(fields: Fields, details: ParsedMapping, context: Context) -> None:
    fields.setdefault("at_offices", context.offices)
    report = context.report
    heads = set(details.key_positions)
    of_a_right = ("owner", "licensees", "status", "owner_in_law", "classes", "pledgees", "lost_from", "last_day")
    if not {"right", "office"} & heads:
        report.add("E203", details.spot, "it does not say what is looked at", "write 'right: ...' or 'office: ...'")
        return
    if "right" in heads and heads.isdisjoint(of_a_right):
        report.add(
            "E203", details.key_positions["right"], "it does not say what is true of the right", "write 'owner: ...'"
        )
        return
    if "office" in heads and "state" not in heads:
        report.add(
            "E203", details.key_positions["office"], "it does not say what is true of the office", "write 'state: up'"
        )
        return
    for key in of_a_right if "office" in heads else ("state",):
        if key in heads:
            said = f"'{key}' is not said of {'an office' if 'office' in heads else 'a right'}"
            report.add("E209", details.key_positions[key], said, "make it an expectation of its own")


def _check_power(_fields: Fields, details: ParsedMapping, context: Context) -> None:
    offices, report = context.offices, context.report
    if not set(details.key_positions) - {"decision", "filings"}:
        said = "it does not say what is true of the power"
        report.add("E203", details.spot, said, "write 'veto_players: none' or 'min_to_block: 3'")
        return
    filings = details.block("filings") or ParsedMapping(details.spot)
    if "min_behind" in details.key_positions and not any(filings.get(code, int) for code in filings.fields):
        said = "'min_behind' is a share of the filings, and no office has any"
        report.add("E203", details.key_positions["min_behind"], said, "add 'filings: {EM: 160000, MT: 800}'")
    for key in ("min_to_block", "min_to_decide"):
        count = details.get(key, int)
        if count is not None and not 1 <= count <= len(offices):
            said = f"{count} offices are none" if count == 0 else f"{count} offices are more than take part"
            report.add("E302", details.fields[key].spot, said, f"write a number from 1 to {len(offices)}")


def _read_limit(details: ParsedMapping, context: Context) -> Limit | None:
    report = context.report
    name = details.get("metric", str)
    written = [key for key in BOUNDS if key in details.key_positions]
    if not written:
        report.add("E203", details.spot, "the limit has no bound", "write 'below: ...' or 'at_least: ...'")
    if name is None or len(written) != 1:
        return None
    metric = ANY_METRIC[name]
    for key, narrows in (("of", metric.by_verb), ("at_office", metric.by_office)):
        if key in details.key_positions and not narrows:
            said = f"'{name}' is one figure for the whole run; '{key}' cannot narrow it"
            report.add("E209", details.key_positions[key], said, "take it away")
    office = details.get("at_office", str)
    limit = Limit(
        metric=name,
        stat=details.get("stat", str) or metric.stat,
        of=details.get("of", str),
        at_office=OfficeId(office) if office is not None else None,
    )
    if metric.is_whole_run and limit.stat not in metric.stats:
        message = f"'{name}' has no statistic '{limit.stat}'"
        report.add("E205", details.fields["stat"].spot, message, f"write {' or '.join(metric.stats)}")
    bounded = _bounded(limit, details, written[0], report)
    # The reader has already reported a metric that is not available yet.
    return None if metric.unavailable else bounded


def _bounded(limit: Limit, details: ParsedMapping, key: str, report: ProblemReport) -> Limit | None:
    leaves = [item for item in details.items(key) if isinstance(item, Leaf)]
    if len(leaves) != (2 if key == "between" else 1):
        return None
    share_of_before = _OF_BEFORE.fullmatch(leaves[0].text) if key != "between" else None
    read = [bound_for(leaf.text, limit.metric) for leaf in leaves]
    if share_of_before and ANY_METRIC[limit.metric].is_whole_run:
        message = f"'{limit.metric}' is measured over the whole run, so it has no value before a window"
        report.add("E209", leaves[0].spot, message, "write a fixed bound")
        return None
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
    yearly = [_PER_TIME.fullmatch(leaf.text) is not None for leaf in leaves if leaf.text != "0"]
    if limit.metric in PER_YEAR and any(yearly):
        if not all(yearly):
            said = "one bound is for a year, and the other for the run"
            report.add("E309", details.fields[key].spot, said, "write '/ year' after both, or after neither")
            return None
        limit = replace(limit, metric=PER_YEAR[limit.metric])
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


def _write_limit(limit: Limit) -> str:
    texts = {
        "metric": limit.metric,
        "stat": limit.stat,
        "of": limit.of,
        "at_office": limit.at_office,
        **_bound_texts(limit),
    }
    return in_braces({key: text for key, text in texts.items() if text})


def _bound_texts(check: Limit) -> Mapping[str, str]:
    unit = ANY_METRIC[check.metric].unit
    texts = []
    for bound in (check.low, check.high):
        if bound is None:
            texts.append("")
        elif check.of_before:
            texts.append(f"{decimal_text(bound * 100)} % of before")
        else:
            texts.append(_bound_text(bound, unit))
    low, high = texts
    if check.low is not None and check.high is not None:
        return {"exactly": low} if check.low == check.high else {"between": f"[{low}, {high}]"}
    if check.low is not None:
        return {"at_least" if check.low_included else "above": low}
    return {"at_most" if check.high_included else "below": high}


def _bound_text(bound: Fraction, unit: Unit) -> str:
    """The inverse of `bound_of`."""
    match unit:
        case "time":
            return format_duration(int(bound))
        case "share":
            return share_text(bound)
        case "per second":
            return rate_text(bound) if bound else "0"
        case "bytes":
            return size_text(bound)
        case "entries" | "count" | "kappa":
            return decimal_text(bound)


# ---- the table ----------------------------------------------------------------------------------

GUARANTEE_WORDS: Final = OneOf("guarantee", ANY_GUARANTEE, takes_plugins=True)
METRIC_WORDS: Final = OneOf(
    "metric",
    {name: metric.meaning for name, metric in ANY_METRIC.items()},
    frozenset((name for name, metric in ANY_METRIC.items() if metric.unavailable)),
    takes_plugins=True,
)
CHECK: Final = Choice(
    "expectation",
    "check",
    "An expectation has exactly one check, for example always, outcome, eventually, limit.",
    common=(
        Key("id", Scalar("name"), "the name of this expectation in reports", default="its number"),
        Key("within", Scalar("duration"), "how long it may take, from the step or from 'after'"),
        Key("during", Scalar("fault"), "only while this fault lasts or this step is under way"),
        Key(
            "after",
            Scalar("moment-name"),
            "only from the start or end of a fault or step on",
            attribute=("after", "after_edge"),
            write=" ".join,
        ),
        Key("outside_faults", Scalar("yes-no"), "only while no fault lasts", default="no"),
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
        ON_LEDGER,
        Key("why", Scalar("text"), "why this must hold", default="none"),
        Key("say", Scalar("text"), "the sentence in reports", default="a generated sentence"),
        Key(
            "where",
            MappingOf(Scalar("axis"), ByForm(single=Scalar("axis-cell"), items=ListOf(Scalar("axis-cell")))),
            "only in these cells of a comparison",
            read=lambda block, _: tuple(where_of(block).items()),
        ),
        Key(
            "runs",
            Scalar("how-often"),
            "in how many runs of a comparison",
            default="all",
            read=_read_runs,
            write=_write_runs,
        ),
    ),
    words=(
        Key(
            "always",
            GUARANTEE_WORDS,
            "a guarantee holds at every moment, at every honest office",
            read=lambda leaf, _: Always(leaf.text),
            write=lambda check: check.guarantee,
        ),
        Key(
            "never",
            OneOf("event", BREACHES),
            "an event does not happen",
            read=lambda leaf, _: Always(NEVER[leaf.text]),
            write=lambda check: _EVENTS[check.guarantee],
        ),
        dataclass_key(
            "outcome",
            Outcome,
            "a step ends in a certain way",
            Key("step", Scalar("step"), "the step", required=True),
            Key("is", OUTCOME_WORDS, "how it ends", required=True, attribute="outcome"),
            Key(
                "because",
                OneOf(
                    "reason",
                    {
                        **UNREAD,
                        **OF_VOTES,
                        **OF_REGISTERS,
                        **{code: OF_REQUESTS[code] for code in (*OUTDATED, "differs-from-own-ledger")},
                    },
                ),
                "the reason for a refusal, a lost priority or an outdated certificate",
                default="any",
            ),
            check=_check_outcome,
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
                    Key("member", Scalar("office"), "this office is a member", unavailable=True),
                ),
                exclusive=(("same_ledger", "leader", "entry", "evidence", "member"),),
            ),
            "it becomes true sooner or later",
            read=_read_eventually,
            write=_write_eventually,
        ),
        dataclass_key(
            "at_end",
            AtEnd,
            "it is true when the run is over",
            Key("right", Scalar("right"), "the right that is looked at"),
            Key("owner", Scalar("party"), "its owner of record"),
            Key("licensees", ListOf(Scalar("party"), least=0), "all its licensees"),
            Key("status", OneOf("status of a right", STATUSES), "its state in the register"),
            Key("office", Scalar("office"), "the office that is looked at"),
            Key("state", OneOf("state of an office", OFFICE_STATES), "its state"),
            Key("at_offices", OFFICES, "where one looks", default="all", read=read_offices),
            Key("owner_in_law", Scalar("party"), "its owner under the register's law", since=EDITION_2027),
            Key("classes", ListOf(Scalar("nice-class"), least=0), "the classes that live there", since=EDITION_2027),
            Key("pledgees", ListOf(Scalar("party"), least=0), "all its pledgees, in order of rank", since=EDITION_2027),
            Key("lost_from", Scalar("date"), "from when its last upheld challenge counts", since=EDITION_2027),
            Key(
                "last_day",
                Scalar("day-or-unknown"),
                "the last day on which it had effect in law, or by its present term will have",
                since=EDITION_2027_02,
            ),
            exclusive=(("right", "office"),),
            check=_check_at_end,
        ),
        Key(
            "limit",
            Group(
                "limit",
                (
                    Key("metric", METRIC_WORDS, "the figure", required=True),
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
            read=_read_limit,
            write=_write_limit,
        ),
        dataclass_key(
            "decision",
            Decision,
            "a proposal is adopted, rejected or lapses",
            Key("proposal", Scalar("step"), "the step that proposed it", required=True),
            Key("is", RESULTS, "its result", required=True, attribute="outcome"),
        ),
        dataclass_key(
            "power",
            Power,
            "who can decide, and who can block, at the end",
            Key("decision", DECISIONS, "only for this kind of decision", default="every kind"),
            distinct_offices("veto_players", OFFICES_OR_NONE, "exactly these can block alone"),
            Key("max_share", Scalar("share"), "no office has more of the power (Shapley-Shubik)"),
            Key("min_to_block", Scalar("whole"), "fewer offices cannot block"),
            Key("min_to_decide", Scalar("whole"), "fewer offices cannot decide, even if all others stay away"),
            Key("min_share", Scalar("share"), "no office has less of the power (Shapley-Shubik)"),
            Key("min_behind", Scalar("share"), "offices with less of the 'filings' cannot decide"),
            Key(
                "filings", MappingOf(Scalar("office"), Scalar("whole")), "for 'min_behind': the filings of each office"
            ),
            Key("min_liars", Scalar("whole"), "the consensus model is safe with so many dishonest offices"),
            check=_check_power,
        ),
        FITS,
        *LAW_CHECKS,
        Key(
            "violates",
            GUARANTEE_WORDS,
            "this breaks as theory says: an expected failure",
            read=lambda leaf, _: Always(leaf.text),
            write=lambda check: check.guarantee,
        ),
    ),
)


def parse_expectations(top: ParsedMapping, context: Context) -> tuple[Expectation, ...]:
    """The valid expectations in file order."""
    found = []
    for name, block in with_ids(top.blocks("expect"), "check"):
        _modifiers(block, context.report)
        fields: Fields = {"id": name, "severity": "must", "workstream": "", "why": "", "say": ""}
        fields |= read_fields(CHECK.common, block, context)
        if check := read_chosen_key(CHECK, block, context):
            found.append(Expectation(kind=cast("CheckKind", block.word), check=check, line=block.spot.line, **fields))
    return tuple(found)


def expectation_lines(one: Expectation) -> Iterator[Line]:
    """One expectation as lines of a scenario file, with its sentence as a remark."""
    texts = write_fields(CHECK.common, one)
    check = write_value(CHECK.word(one.kind), one.check)
    return entry_lines({"id": texts["id"], one.kind: check, **texts}, one.line, id=one.required)
