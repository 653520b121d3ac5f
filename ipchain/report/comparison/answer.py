"""The answer of a comparison: where the register broke, the file's questions, what differs, and what is not known.

It is computed from the summary alone, so stored comparisons have one too. Without questions, the headline takes the
first two of: broken guarantees, overload, failed checks, missing runs, the main difference, and steps that end
differently.

Not here: which figures differ (`contrasts`), and the answer of a single run (`ipchain.answers`).
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final

from ipchain.answers.model import RegisterState
from ipchain.report.comparison.contrasts import Contrast, Shift, contrasts_of
from ipchain.report.comparison.questions import answer_to
from ipchain.report.comparison.summary import CheckTold, ComparisonAnswer, ComparisonSummary, FigureTold
from ipchain.report.comparison.variants import Variants
from ipchain.report.comparison.wording import FEWEST_SEEDS, amount_range, runs_told
from ipchain.report.page.words import Localizer
from ipchain.report.summary import BREAKABLE
from ipchain.scenario.sections.expectations import AGREE_AFTER_FAULTS, ANY_GUARANTEE, BREACHES, GUARANTEES, NEVER
from ipchain.sentences.amounts import rate_figure
from ipchain.sentences.catalogue import LANGUAGES
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import format_fact, translate
from ipchain.sentences.translation import translated

_SAME_LEDGER: Final = "same-ledger"
_STALL: Final = "stall"
"""No guarantee, but told like one: the register no longer decided at the end of the run."""

_BREAKS: Final = {
    _SAME_LEDGER: "compared.split",
    "nothing-lost": "compared.lost",
    "one-owner": "compared.two-owners",
    "one-title": "compared.two-titles",
    AGREE_AFTER_FAULTS: "compared.stalled",
    _STALL: "compared.stood-still",
}
_STALLS: Final = (_STALL, AGREE_AFTER_FAULTS)
_WORST_FIRST: Final = (
    *dict.fromkeys(name for name in (*_BREAKS, *ANY_GUARANTEE) if name not in {*_STALLS, "faults-strike"}),
    "",
    *_STALLS,
)
"""`faults-strike` is about the scenario, not the register. The empty name is for an unnamed guarantee."""

_LARGE: Final = 0.1
_CLOSE: Final = (0.8, 1.25)
"""Between these ratios a difference is given in per cent."""


def answer_of(summary: ComparisonSummary) -> ComparisonAnswer:
    """The answer in every language."""
    breaks, contrasts = tuple(_breaks(summary)), contrasts_of(summary)
    writers = {language: _Writer(summary, breaks, contrasts, Localizer(language)) for language in LANGUAGES}
    return ComparisonAnswer(
        sentences=_localized({language: writer.headlines() for language, writer in writers.items()}),
        register=_state(breaks),
        differences=_localized({language: writer.differences() for language, writer in writers.items()}),
        unknown=_localized({language: tuple(writer.unknown()) for language, writer in writers.items()}),
    )


def registers_of(summary: ComparisonSummary) -> Mapping[str, RegisterState]:
    """The worst that became of the register in any run, by cell."""
    breaks = tuple(_breaks(summary))
    return {cell.name: _state([one for one in breaks if one.broke.get(cell.name)]) for cell in summary.cells}


def figure_name(figure: FigureTold, words: Localizer) -> str:
    """`messages per entry`, `time until final (p95)`."""
    name = words.word("figure", figure.metric)
    return name if figure.stat in {"mean", "total"} else words.say("compared.stat", figure=name, stat=figure.stat)


def _localized(texts: Mapping[str, Sequence[str]]) -> tuple[LocalizedText, ...]:
    rows = (dict(zip(texts, row, strict=True)) for row in zip(*texts.values(), strict=True))
    return tuple(in_every_language(row.__getitem__) for row in rows)


@dataclass(frozen=True, slots=True)
class _Break:
    """A guarantee that broke: by cell, the runs in which it broke and the runs that tested it."""

    guarantee: str
    broke: Mapping[str, int]
    tested: Mapping[str, int]


def _breaks(summary: ComparisonSummary) -> Iterator[_Break]:
    for guarantee in _WORST_FIRST:
        found = _counted(summary, guarantee)
        if any(found.broke.values()):
            yield found


def _counted(summary: ComparisonSummary, guarantee: str) -> _Break:
    """Several checks may watch one guarantee in a cell; the one that saw most breaks counts."""
    counts: dict[str, tuple[int, int]] = {}
    if guarantee == _STALL:
        counts = {cell.name: (cell.stalled, cell.runs) for cell in summary.cells}
    for check in summary.checks:
        for part in check.cells if _guarantee_of(check) == guarantee else ():
            seen = (part.held if check.kind == "violates" else part.broke, part.held + part.broke)
            counts[part.cell] = max(seen, counts.get(part.cell, seen))
    return _Break(guarantee, {cell: n for cell, (n, _) in counts.items()}, {cell: n for cell, (_, n) in counts.items()})


def _guarantee_of(check: CheckTold) -> str | None:
    """None for a check of another kind. A summary without `about` names the guarantee only in `required`."""
    if check.kind not in {*BREAKABLE, "violates"}:
        return None
    if check.built_in or check.about:
        return check.about or check.id
    meanings = (
        *((name, ANY_GUARANTEE[name]) for name in GUARANTEES),
        *((NEVER[event], BREACHES[event]) for event in NEVER),
    )
    return next((name for name, meaning in meanings if meaning in check.required), "")


def _state(breaks: Sequence[_Break]) -> RegisterState:
    if not breaks:
        return "whole"
    worst = breaks[0].guarantee
    return "split" if worst == _SAME_LEDGER else "stalled" if worst in _STALLS else "broken"


class _Writer:
    """Writes the sentences in one language."""

    def __init__(
        self, summary: ComparisonSummary, breaks: Sequence[_Break], contrasts: Sequence[Contrast], words: Localizer
    ) -> None:
        self._summary, self._breaks, self._contrasts, self._words = summary, breaks, contrasts, words
        self._say, self._variants = words.say, Variants(summary, words)
        self._where, self._runs = self._variants.where, partial(runs_told, words=words)
        self._cells = {cell.name: cell for cell in summary.cells}
        self._broken = {cell for one in breaks for cell, count in one.broke.items() if count}

    def headlines(self) -> tuple[str, ...]:
        """The sentences that open the report."""
        if not self._summary.runs:
            return (self._say("compared.no-runs"),)
        broken, overloaded = tuple(self._broken_guarantees()), tuple(self._overloaded())
        # Offices that only fail to catch up in time are better explained by an overload.
        is_only_late = all(one.guarantee == AGREE_AFTER_FAULTS for one in self._breaks)
        worst = (*overloaded, *broken) if is_only_late else (*broken, *overloaded)
        trouble = (*self._failed_checks(), *self._gaps())
        if questions := self._summary.questions:
            asked = ((self._words.said(one.question), answer_to(one, self._summary, self._words)) for one in questions)
            return (*worst[:2], *(said for pair in asked for said in pair), *trouble[:2])
        # The figures of a broken register make no headline.
        main = () if self._broken else tuple(self._main_difference())
        if found := (*worst, *trouble, *main, *self._outcomes()):
            return found[:2]
        if len(self._cells) == 1:
            return (self._say("compared.one-cell", cell=self._variants.of_cell(self._summary.baseline)),)
        key = "compared.no-difference" if self._summary.figures else "compared.no-figures"
        return (self._say(key, seeds=len(self._summary.made_from.seeds)),)

    def differences(self) -> tuple[str, ...]:
        """One sentence for each pair of variants, and one for each step that ends differently."""
        return (*(self._contrast(one, one.shifts, one.same) for one in self._contrasts), *self._outcomes())

    def unknown(self) -> Iterator[str]:
        """What these runs leave open."""
        summary = self._summary
        open_in: dict[str, list[str]] = {}
        for contrast in self._contrasts:
            if contrast.open:
                open_in.setdefault(self._figures(contrast.open), []).append(self._pair(contrast))
        for figures, pairs in open_in.items():
            yield self._say(
                "compared.open", pairs=format_fact(tuple(pairs), "s", self._words.language), figures=figures
            )
        if self._broken and self._contrasts:
            yield self._say("compared.broken-figures", where=self._where(self._broken))
        watched = _counted(summary, _SAME_LEDGER).tested
        if unwatched := [name for name, cell in self._cells.items() if cell.runs and not watched.get(name)]:
            yield self._say("compared.unwatched", where=self._where(unwatched))
        whole = [
            (part.at_most, part.held)
            for check in summary.checks
            for part in check.cells
            if _guarantee_of(check) == _SAME_LEDGER and check.kind != "violates"
            if part.at_most is not None and part.cell not in self._broken
        ]
        if whole:
            most, runs = max(whole)
            yield self._say("compared.rare", runs=runs, share=self._words.share(most))
        if (seeds := len(summary.made_from.seeds)) < FEWEST_SEEDS:
            yield self._say("compared.few-seeds", seeds=seeds, enough=FEWEST_SEEDS)

    # ---- what went wrong ------------------------------------------------------------------------

    def _broken_guarantees(self) -> Iterator[str]:
        """The worst break of each cell: a split ledger breaks many other guarantees with it."""
        told: set[str] = set()
        asked = {one.slots["guarantee"] for one in self._summary.questions if one.kind == "always"}
        for one in self._breaks:
            cells = [cell for cell, count in one.broke.items() if count and cell not in told]
            if not cells:
                continue
            runs = self._runs(sum(one.broke[cell] for cell in cells), sum(one.tested[cell] for cell in cells))
            if one.guarantee == "one-title" and all(self._cells[name].lock_holes == one.broke[name] for name in cells):
                what = self._say("compared.lock-hole", runs=runs)
            elif one.guarantee in _BREAKS:
                what = self._say(_BREAKS[one.guarantee], runs=runs)
            elif one.guarantee:
                meaning = ANY_GUARANTEE[one.guarantee]
                what = self._say("compared.broke", guarantee=translate(meaning, self._words.language), runs=runs)
            else:
                what = self._say("compared.broke-unnamed", runs=runs)
            spared = {cell: count for cell, count in one.tested.items() if cell not in self._broken}
            yield self._here_not_there(what, cells, {} if one.guarantee in asked else spared)
            told.update(cells)

    def _overloaded(self) -> Iterator[str]:
        found = {name: cell.overload for name, cell in self._cells.items() if cell.overload}
        if not found:
            return

        def span(values: Iterable[float], write: Callable[[float], str] = rate_figure) -> str:
            return self._span([write(value) for value in sorted(values)])

        what = self._say(
            "compared.overloaded",
            runs=self._runs(sum(one.runs for one in found.values()), sum(self._cells[name].runs for name in found)),
            offered=span(one.offered for one in found.values()),
            finished=span(one.finished for one in found.values()),
            queued=span((one.queued for one in found.values()), "{:,.0f}".format),
        )
        spared = {name: cell.runs for name, cell in self._cells.items() if name not in {*found, *self._broken}}
        yield self._here_not_there(what, found, spared, "compared.overloaded-here")

    def _failed_checks(self) -> Iterator[str]:
        for check in self._summary.checks:
            is_told = check.kind in BREAKABLE and _guarantee_of(check) in _WORST_FIRST
            failed = [part for part in check.cells if part.verdict == "does-not-hold" and part.broke]
            if check.needed and failed and not is_told:
                runs = self._runs(sum(part.broke for part in failed), sum(part.held + part.broke for part in failed))
                what = self._say("compared.failed", check=check.id, runs=runs)
                spared = {part.cell: part.held for part in check.cells if not part.broke}
                yield self._here_not_there(what, [part.cell for part in failed], spared)

    def _here_not_there(
        self, what: str, cells: Collection[str], spared: Mapping[str, int], key: str = "compared.here-not-there"
    ) -> str:
        others = [cell for cell, runs in spared.items() if runs]
        if not others:
            return self._say("compared.here", where=self._where(cells), what=what)
        there = self._variants.beside(others, cells)
        return self._say(key, where=self._where(cells), what=what, there=there, runs=sum(spared.values()))

    def _gaps(self) -> Iterator[str]:
        summary = self._summary
        if summary.left_over:
            yield self._say("comparison.unfinished", count=summary.runs, total=summary.runs + summary.left_over)
        untested = [
            check.id
            for check in summary.checks
            if check.needed and any(part.verdict == "not-tested" and part.untested for part in check.cells)
        ]
        if untested:
            yield self._say("compared.untested", checks=self._variants.some(untested))

    # ---- what differs ---------------------------------------------------------------------------

    def _outcomes(self) -> Iterator[str]:
        """Steps and motions that end one way in every run of some cells, and another way in others."""
        ends: dict[str, dict[str, set[str]]] = {}
        for check in self._summary.checks:
            for part in check.cells if check.outcome else ():
                if part.held and not part.broke and not part.untested:
                    ends.setdefault(check.about, {}).setdefault(check.outcome, set()).add(part.cell)
        for caption, by_outcome in ends.items():
            step = translated(caption, self._words.language)
            if len(by_outcome) > 1 and not set.intersection(*by_outcome.values()):
                among = set.union(*by_outcome.values())
                told = tuple(
                    self._say("compared.ends", outcome=outcome, where=self._where(cells, among))
                    for outcome, cells in by_outcome.items()
                )
                said = format_fact(told, "s", self._words.language)
                if len(among) == len(self._cells):
                    yield self._say("compared.step", step=step, ends=said)
                else:
                    yield self._say("compared.step-under", step=step, where=self._where(among), ends=said)

    def _main_difference(self) -> Iterator[str]:
        """The file names first what it asks about: the first axis and figure with a large difference, else any."""
        axes, figures = [*(axis.key for axis in self._summary.axes), ""], self._summary.figures
        found = [(contrast, shift) for contrast in self._contrasts for shift in contrast.shifts]
        if large := [one for one in found if one[1].size >= _LARGE]:
            contrast, main = min(
                large, key=lambda one: (axes.index(one[0].axis), figures.index(one[1].figure), -one[1].size)
            )
        elif found:
            contrast, main = max(found, key=lambda one: one[1].size)
        else:
            return
        others = sorted((shift for shift in contrast.shifts if shift is not main), key=lambda shift: -shift.size)
        yield self._contrast(contrast, [main, *others[:1]], ())

    def _contrast(self, contrast: Contrast, shifts: Sequence[Shift], same: Sequence[FigureTold]) -> str:
        clauses = [self._shift(contrast, shift) for shift in shifts]
        if same:
            clauses.append(self._say("compared.same", figures=self._figures(same)))
        said = format_fact(tuple(clauses), "s", self._words.language) or self._say("compared.nothing-shown")
        pair = self._pair(contrast)
        doubtful = [shift.seeds for shift in shifts if not shift.is_significant]
        doubt = self._say("compared.doubt", seeds=min(doubtful)) if doubtful else ""
        return self._words.sentences(self._say("compared.contrast", pair=pair, differences=said), doubt)

    def _shift(self, contrast: Contrast, shift: Shift) -> str:
        figure, ratios = figure_name(shift.figure, self._words), shift.ratios
        if not ratios:
            after, before = (
                amount_range(min(values), max(values), shift.figure.unit, self._words)
                for values in (shift.after, shift.before)
            )
            said = self._say("compared.instead", figure=figure, after=after, before=before)
        elif all(_CLOSE[0] < ratio < _CLOSE[1] for ratio in ratios):
            shares = [self._words.units(f"{_short(100 * by)} %") for by in sorted(abs(ratio - 1) for ratio in ratios)]
            said = self._say(
                "compared.higher" if ratios[0] > 1 else "compared.lower", figure=figure, share=self._span(shares)
            )
        else:
            said = self._say("compared.times", figure=figure, ratio=self._span([_ratio(ratio) for ratio in ratios]))
        if len(shift.cells) == len(contrast.cells):
            return said
        return self._say("compared.only-under", what=said, where=self._where(shift.cells, contrast.cells))

    def _span(self, ascending: Sequence[str]) -> str:
        low, high = ascending[0], ascending[-1]
        return low if low == high else self._say("compared.span", low=low, high=high)

    # ---- names ----------------------------------------------------------------------------------

    def _figures(self, figures: Sequence[FigureTold]) -> str:
        return format_fact(tuple(figure_name(one, self._words) for one in figures), "and", self._words.language)

    def _pair(self, contrast: Contrast) -> str:
        if contrast.axis:
            after, before = (self._variants.of_axis(contrast.axis, [one]) for one in (contrast.after, contrast.before))
        else:
            after = self._variants.of_cell(contrast.after, unlike=contrast.before)
            before = self._variants.of_cell(contrast.before, unlike=contrast.after)
        return self._say("compared.instead-of", after=after, before=before)


def _short(value: float) -> str:
    """Whole from 1 on, else one significant digit."""
    return f"{value:.0f}" if value >= 1 else f"{float(f'{value:.1g}'):f}".rstrip("0").rstrip(".")


def _ratio(value: float) -> str:
    """Two significant digits, and every whole one."""
    return f"{value:,.0f}" if value >= 10 else f"{float(f'{value:.2g}'):f}".rstrip("0").rstrip(".")
