"""The checks of a comparison on its page: columns beside the cells, every check in a fold, and the runs that broke."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Final

from ipchain.answers.model import RegisterState
from ipchain.metrics.binomial import per_cent
from ipchain.report.comparison.answer import registers_of
from ipchain.report.comparison.data import BrokenRun, ComparisonShown
from ipchain.report.comparison.page_figures import Column, cell_names
from ipchain.report.comparison.summary import CellTold, CheckInCell, CheckTold
from ipchain.report.data.localized import authors_text
from ipchain.report.document.blocks import (
    Block,
    Code,
    Content,
    Details,
    Finding,
    GridCell,
    Link,
    Paragraph,
    Table,
    add_notes,
    badge,
)
from ipchain.report.page.words import Localizer
from ipchain.report.summary import BREAKABLE

_REGISTERS: Final[Mapping[RegisterState, str]] = {
    "split": "comparison.register-split",
    "broken": "comparison.register-broken",
    "stalled": "comparison.register-stalled",
}
_MOST_COLUMNS: Final = 3
_MOST_NAMED: Final = 8
_MOST_BROKEN: Final = 3
"""Of each cell, as many as keep their own page by default."""


def columns(shown: ComparisonShown, words: Localizer) -> Iterator[Column]:
    """The register, if it failed anywhere; the first expectations that failed; and one column for all other checks."""
    summary, registers = shown.summary, registers_of(shown.summary)
    cells = {cell.name: cell for cell in summary.cells}

    def page(cell: str, check: str = "") -> str:
        kept = (run for run in shown.broken if run.folder and run.cell == cell and (not check or check in run.checks))
        return next(map(_page_of, kept), "")

    def register(cell: CellTold) -> GridCell:
        if not cell.runs:
            return GridCell(words.say("comparison.word-untested"))
        if registers[cell.name] != "whole":
            return GridCell(words.say(_REGISTERS[registers[cell.name]]), ok=False, link=page(cell.name))
        if cell.overload:
            return GridCell(words.say("comparison.register-overloaded"), ok=False)
        return GridCell(words.say("comparison.register-whole"), ok=True)

    states = {name: register(cell) for name, cell in cells.items()}
    if any(state.ok is False for state in states.values()):
        yield words.say("comparison.head-register"), states
    failed = [one for one in summary.checks if one.kind not in BREAKABLE and not one.built_in and _has_failed(one)]
    apart = sorted(failed, key=lambda check: not check.needed)[:_MOST_COLUMNS]
    for check in apart:
        results = dict.fromkeys(cells, GridCell(words.say("comparison.not-here")))
        results |= {part.cell: _one(part, page(part.cell, check.id), words) for part in check.cells}
        yield check.id if check.needed else f"{check.id} · {words.say('comparison.wish')}", results
    others: dict[str, list[CheckInCell]] = {cell: [] for cell in cells}
    for check in summary.checks:
        for part in () if check in apart else check.cells:
            others[part.cell].append(part)
    heading = words.say("comparison.head-others" if apart else "comparison.head-checks")
    yield heading, {cell: _many(parts, page(cell), words) for cell, parts in others.items()}


def _has_failed(check: CheckTold) -> bool:
    return any(part.verdict == "does-not-hold" for part in check.cells)


def _page_of(run: BrokenRun) -> str:
    # Cell names have only letters, digits, hyphens and plus signs, so they need no escaping in a path.
    return f"{run.folder}/report.html"


def _one(part: CheckInCell, page: str, words: Localizer) -> GridCell:
    if part.verdict == "does-not-hold":
        said = words.say("comparison.failed-in", count=part.broke, total=part.held + part.broke)
        return GridCell(said, ok=False, link=page)
    if part.verdict == "holds":
        return GridCell(words.say("comparison.word-holds"), ok=True)
    return GridCell(words.say("comparison.word-untested"))


def _many(parts: Sequence[CheckInCell], page: str, words: Localizer) -> GridCell:
    verdicts = Counter(part.verdict for part in parts if _had_work(part))
    total = verdicts.total()
    if verdicts["does-not-hold"]:
        said = words.say("comparison.some-fail", count=verdicts["does-not-hold"], total=total)
        return GridCell(said, ok=False, link=page)
    if not verdicts["holds"]:
        return GridCell(words.say("comparison.word-untested"))
    if verdicts["not-tested"]:
        return GridCell(words.say("comparison.some-untested", count=verdicts["not-tested"], total=total))
    return GridCell(words.say("comparison.all-hold", count=total), ok=True)


def fold(shown: ComparisonShown, words: Localizer) -> Iterator[Block]:
    """One row for each check. Built-in guarantees that never broke stand in a fold of their own."""
    names = cell_names(shown.summary, words)
    checks = [check for check in shown.summary.checks if any(map(_had_work, check.cells))]
    failed = sum(map(_has_failed, checks))
    held = sum(all(part.verdict == "holds" for part in check.cells if _had_work(part)) for check in checks)
    yield Finding(words.say("comparison.checks-finding", held=held, total=len(checks), failed=failed))

    def table(name: str, caption: str, own: Sequence[CheckTold]) -> Table:
        rows = [(_required(shown, check, words), tuple(_observed(shown, check, names, words))) for check in own]
        head = (words.say("comparison.head-check"), words.say("comparison.head-observed"))
        return Table(head, rows, name, caption, ("named", "observed"))

    quiet = [check for check in checks if check.built_in and not _has_failed(check)]
    if asked := [check for check in checks if check not in quiet]:
        yield table("expectations", words.say("comparison.title-checks"), asked)
    if quiet:
        title = words.say("comparison.guarantees", count=len(quiet))
        yield Details(title, (table("guarantees", title, quiet),), "inner")
    parts = (part for check in checks if check.kind != "violates" for part in check.cells if not part.broke)
    if bounds := [(part.at_most, part.held) for part in parts if part.at_most is not None]:
        most, runs = max(bounds)
        yield Paragraph(words.say("comparison.checks-lead", runs=runs, share=_share(most, words)), "note")


def _had_work(part: CheckInCell) -> bool:
    """False for a guarantee that found nothing to check."""
    return bool(part.held + part.broke + part.untested + part.left_over)


def _share(at_most: float, words: Localizer) -> str:
    return words.units(per_cent(Fraction(at_most)))


def _required(shown: ComparisonShown, check: CheckTold, words: Localizer) -> Content:
    amount = check.runs.removeprefix("at least ")
    remarks = [] if check.needed else [words.say("comparison.wish")]
    if check.runs != "all":
        key = "comparison.in-runs-share" if amount.endswith("%") else "comparison.in-runs-count"
        remarks.append(words.say(key, runs=words.units(amount)))
    if check.line:
        remarks.append(words.say("comparison.line", line=check.line))
    required = (shown.promised if check.built_in else shown.required)[check.id]
    return add_notes(
        required,
        authors_text(check.why) if check.why else None,
        (Code(check.id), *(f" · {remark}" for remark in remarks)),
    )


def _observed(
    shown: ComparisonShown, check: CheckTold, names: Mapping[str, str], words: Localizer
) -> Iterator[Content]:
    """Cells with the same counts are told together, with what was seen in the first of them."""
    alike: dict[tuple[str, str], list[str]] = {}
    for part in check.cells:
        alike.setdefault((part.verdict, _counts(check, part, words)), []).append(part.cell)
    for (verdict, counts), cells in alike.items():
        where = badge(verdict, some([names[cell] for cell in cells], len(names), words))
        seen = shown.examples.get(check.id, {}).get(cells[0])
        example = (
            (words.say("comparison.of-seed", cell=names[cells[0]], seed=seen.seed), " ", seen.observed) if seen else ""
        )
        yield Paragraph(add_notes((where, " ", counts), example))


def _counts(check: CheckTold, part: CheckInCell, words: Localizer) -> str:
    tested = part.held + part.broke
    if not tested:
        said = words.say("comparison.never-tested" if _had_work(part) else "comparison.idle")
    elif check.kind == "violates":
        said = words.say("comparison.broke-as-expected", count=part.held, total=tested)
    elif not part.broke:
        said = ""
    elif part.held and part.at_most is not None:
        share = _share(part.at_most, words)
        said = words.say("comparison.broke-at-most", count=part.broke, total=tested, share=share)
    else:
        said = words.say("comparison.broke", count=part.broke, total=tested)
    return words.sentences(
        said,
        words.say("comparison.seeds", seeds=seeds_named(part.broke_seeds, words)) if part.broke and part.held else "",
        words.say("comparison.untested-more", count=part.untested) if part.untested and tested else "",
        words.say("comparison.never-played", count=part.left_over) if part.left_over else "",
    )


def broken(shown: ComparisonShown, words: Localizer) -> Iterator[Block]:
    """The first failed runs of each cell, with their pages and commands."""
    if not shown.broken:
        return
    names, counted, rows = cell_names(shown.summary, words), Counter[str](), []
    for run in shown.broken:
        counted[run.cell] += 1
        if counted[run.cell] <= _MOST_BROKEN:
            seed = Link(str(run.seed), _page_of(run)) if run.folder else str(run.seed)
            moment = "" if run.first_bad_us is None else words.moment(run.first_bad_us)
            rows.append((names[run.cell], seed, words.list(run.checks), moment, Code(run.command)))
    head = ("comparison.head-cell", "comparison.head-seed", "comparison.head-broke", "comparison.head-when")
    yield Finding(words.say("comparison.seeds-finding", count=len(shown.broken), total=shown.summary.runs))
    title, styles = words.say("comparison.title-seeds"), ("cell", "", "named")
    yield Table([*map(words.say, (*head, "comparison.head-again"))], rows, "runs", title, styles)
    if more := len(shown.broken) - len(rows):
        yield Paragraph(words.say("page.more-left-out", count=more, file="data/runs.csv"), "note")


def some(names: Sequence[str], cells: int, words: Localizer) -> str:
    """Cells by name, the first few of many; or that these are all."""
    return words.say("comparison.every-cell") if len(names) == cells > 1 else _first(names, words)


def seeds_named(seeds: Sequence[int], words: Localizer) -> str:
    """`1 to 30`, or the first few of many."""
    if len(seeds) > 2 and list(seeds) == list(range(seeds[0], seeds[0] + len(seeds))):
        return words.say("comparison.between", low=str(seeds[0]), high=str(seeds[-1]))
    return _first([str(seed) for seed in seeds], words)


def _first(names: Sequence[str], words: Localizer) -> str:
    shown, more = words.list(names[:_MOST_NAMED]), len(names) - _MOST_NAMED
    return words.say("comparison.and-more", some=shown, count=more) if more > 0 else shown
