"""Counts, figures and differences of a comparison in words, with the units that people use. Nothing is ranked."""

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final

from ipchain.answers.model import RegisterState
from ipchain.metrics.binomial import per_cent
from ipchain.names import HOUR, MINUTE, SECOND
from ipchain.report.charts.scale import rounded
from ipchain.report.comparison.summary import (
    CheckInCell,
    CheckTold,
    ComparisonSummary,
    DifferenceTold,
    FigureInCell,
    FigureTold,
    Spread,
)
from ipchain.report.markdown import VERDICTS
from ipchain.report.page.words import Localizer
from ipchain.report.summary import VerdictWord
from ipchain.sentences.catalogue import ENGLISH
from ipchain.sentences.sentence import Section

say: Final = Section("terminal")

FEWEST_SEEDS: Final = 20
"""Below, intervals are known to be too narrow; see docs/comparisons.md."""

UNIT: Final = re.compile(r"[^\d.,]*$")

_MOST_SEEDS: Final = 8
_LONG_TIMES: Final = ((24 * HOUR, "days"), (HOUR, "h"), (MINUTE, "min"))
_NO_BREAK: Final = "\N{NO-BREAK SPACE}"


def verdict_word(verdict: VerdictWord, register: RegisterState) -> str:
    """The verdict; in place of HOLDS, what became of a register that did not stay whole."""
    return register.upper() if verdict == "holds" and register != "whole" else VERDICTS[verdict]


def cells_told(summary: ComparisonSummary) -> str:
    """How many cells hold. Where a guarantee broke in one of them, they only meet the expectations."""
    count, total = sum(cell.verdict == "holds" for cell in summary.cells), len(summary.cells)
    broken = ", ".join(cell.name for cell in summary.cells if summary.broken_in(cell))
    stalled = ", ".join(cell.name for cell in summary.cells if cell.stalled)
    buts = [say("broke-in", cells=broken)] if broken else []
    buts += [say("stalled-in", cells=stalled)] if stalled else []
    overloaded = ", ".join(cell.name for cell in summary.cells if cell.overload)
    buts += [say("overloaded-in", cells=overloaded)] if overloaded else []
    if not buts:
        return f"{count} of {total} cells hold"
    return "; ".join([say("cells-meet", count=count, total=total), *buts])


def runs_told(count: int, total: int, words: Localizer) -> str:
    """`in all 6 runs`, `in 2 of 6 runs`."""
    if count < total:
        return words.say("compared.some-runs", count=count, total=total)
    if total > 2:
        return words.say("compared.all-runs", total=total)
    return words.say("compared.only-run" if total == 1 else "compared.both-runs")


def amount_of(
    value: float, unit: str, words: Localizer, digits: int = 3, *, like: float = 0, has_zeros: bool = False
) -> str:
    """As `rounded`, with long times in minutes, hours or days: `13.9 days`, `6.5 KB`, `12,300`."""
    each, name = next((one for one in _LONG_TIMES if max(abs(value), abs(like)) >= 2 * one[0]), (0, ""))
    if unit != "us" or not each:
        return rounded(words, value, unit, digits, like=like, has_zeros=has_zeros)
    number = rounded(words, value / each, "", digits, has_zeros=has_zeros)
    return words.units(f"{number} {name}").replace(" ", _NO_BREAK)


def amount_range(low: float, high: float, unit: str, words: Localizer) -> str:
    """`6.5 to 7.2 KB`; one amount if both read the same. Ends that lie far apart have a unit each."""
    like = max(-low, high)
    is_near = not low or like < 100 * abs(low)
    first, last = (amount_of(end, unit, words, like=like if is_near else 0) for end in (low, high))
    if first == last:
        return last
    return words.say("compared.span", low=UNIT.sub("", first) if is_near else first, high=last)


def amount(value: float, unit: str, like: float = 0) -> str:
    """For a table: `1.145 s`, `97.5 %`, `34.76 messages`."""
    said = (
        amount_of(value, unit, Localizer(ENGLISH), 4, like=like).replace(_NO_BREAK, " ").replace("\N{MINUS SIGN}", "-")
    )
    if unit in {"us", "bytes", "share", "count"}:
        return {"us": "0 s", "bytes": "0 B"}.get(unit, said) if said == "0" else said
    return "1 entry" if (said, unit) == ("1", "entries") else f"{said} {unit}"


def change(value: float, unit: str, like: float = 0) -> str:
    """A difference with its sign: `+0.149 s`; shares in percentage points."""
    if unit == "share":
        return f"{100 * value:+.2f} points"
    return f"{'+' if value >= 0 else '-'}{amount(abs(value), unit, like)}"


def interval(found: Spread, unit: str, *, signed: bool = False) -> str:
    """`1.097 to 1.189 s`, or why there is none."""
    if found.low is None or found.high is None:
        return found.no_interval
    shown, like = change if signed else amount, max(-found.low, found.high)
    return between(shown(found.low, unit, like), shown(found.high, unit, like))


def between(low: str, high: str) -> str:
    """Two figures with their unit once, where it is the same; one, if they are equal."""
    unit = high[high.find(" ") :] if " " in high else ""
    return high if low == high else f"{low.removesuffix(unit)} to {high}"


def seeds_text(seeds: Sequence[int]) -> str:
    """`seeds 3, 9, 17`, the first few of many; a range where they follow each other."""
    if not seeds:
        return ""
    if len(seeds) == 1:
        return f"seed {seeds[0]}"
    if list(seeds) == list(range(seeds[0], seeds[-1] + 1)):
        return f"seeds {seeds[0]} to {seeds[-1]}"
    shown = ", ".join(map(str, seeds[:_MOST_SEEDS]))
    more = f" and {len(seeds) - _MOST_SEEDS} more" if len(seeds) > _MOST_SEEDS else ""
    return f"seeds {shown}{more}"


def count_of(check: CheckTold, part: CheckInCell) -> str:
    """What the runs of a cell showed: `0 of 3 broke; with 95 % confidence at most 63.2 % of all runs would`."""
    if not part.held + part.broke:
        return "never tested"
    if check.kind == "violates":
        broke, total = part.held, part.held + part.broke
        return say("broke-as-expected", count=broke, total=total)
    seeds = f" ({seeds_text(part.broke_seeds)})" if part.broke else ""
    rest = f"; not tested in {part.untested} more" if part.untested else ""
    left = f"; {part.left_over} never played" if part.left_over else ""
    # If every run failed, there is no bound to give.
    sure = "; " + say("bound", share=per_cent(Fraction(part.at_most))) if part.held and part.at_most else ""
    return f"{part.broke} of {part.held + part.broke} broke{seeds}{sure}{rest}{left}"


def figure_row(figure: FigureTold, cell: FigureInCell) -> tuple[str, ...]:
    """Cell, runs, mean, interval; median, least and greatest."""
    unit = figure.unit
    if cell.mean.value is None or cell.median is None or cell.least is None or cell.greatest is None:
        return (cell.cell, str(cell.runs), "no sample", "", "", "")
    return (
        cell.cell,
        str(cell.runs),
        amount(cell.mean.value, unit),
        interval(cell.mean, unit),
        amount(cell.median, unit),
        between(amount(cell.least, unit), amount(cell.greatest, unit)),
    )


def difference_row(figure: FigureTold, told: DifferenceTold) -> tuple[str, ...]:
    """Cell, pairs, difference, interval, adjusted p."""
    if told.mean.value is None:
        return (told.cell, "0", "no pair", "", "")
    return (
        told.cell,
        str(told.pairs),
        change(told.mean.value, figure.unit),
        interval(told.mean, figure.unit, signed=True),
        "" if told.adjusted_p is None else "< 0.001" if told.adjusted_p < 0.001 else f"{told.adjusted_p:.3f}",
    )


def assumptions(summary: ComparisonSummary) -> Iterator[str]:
    """What a reader must know before relying on the figures: one sentence each."""
    yield f"Intervals: {summary.interval}; {100 * summary.confidence:g} % confidence; the unit is the run."
    if len(summary.made_from.seeds) < FEWEST_SEEDS:
        few = len(summary.made_from.seeds)
        yield say("few-seeds", count=few)
    yield say("same-seeds")
    yield say("p-values")
    yield from warm_up_told(summary)
    yield from dict.fromkeys(cell.caution for cell in summary.cells)
    yield say("not-modelled")
    yield say("not-ranked")


def warm_up_told(summary: ComparisonSummary) -> Iterator[str]:
    """Describe the excluded warm-up, and the runs that reached no steady state."""
    warm_up = summary.warm_up
    if warm_up.stated_us is not None:
        yield f"The figures exclude the first {warm_up.stated_us / SECOND:g} s of every run, as the scenario requests."
        return
    looked_for = warm_up.settled + warm_up.unsettled
    if not looked_for:
        yield say("warm-up-none")
        return
    least, greatest = warm_up.least_us // SECOND, warm_up.greatest_us // SECOND
    lengths = f"{least} s" if least == greatest else f"{least} s to {greatest} s"
    if warm_up.settled:
        yield say("warm-up-found", lengths=lengths)
    if warm_up.unsettled:
        yield say("warm-up-unsettled", count=warm_up.unsettled, total=looked_for)
