"""Comparisons: the keys under `compare`, the cells they define, and the tree of each cell.

A cell takes one variant of every axis: `raft+equal` uses `raft` for the consensus and `equal` for the governance. All
cells run with the same seeds. A variant of the axis `trial` replaces several keys.

Not here: checking the names of variants (`references`), and running the cells (`ipchain.experiment`).
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import product
from math import prod
from typing import Final

from msgspec import Struct

from ipchain.names import Micros
from ipchain.problems import truncate
from ipchain.scenario.reading.binding import TRIAL, ByForm, Group, Key, ListOf, MappingOf, Scalar
from ipchain.scenario.reading.figures import format_duration, joined, share_text
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport, Value
from ipchain.scenario.sections.metric_words import ANY_METRIC, WITH_FRAMES
from ipchain.scenario.sections.steps import generated_id
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.writing import Line, format_inline_list, in_braces, quoted
from ipchain.sentences.amounts import format_count
from ipchain.structs import replaceable
from ipchain.suggestions import format_short_list

CellCoordinates = tuple[tuple[str, str], ...]
"""One variant for each axis, in the order of the axes."""


@replaceable
class Axis(Struct, frozen=True):
    """What varies: a key of the scenario, and the names of the variants that are compared.

    `sets` are the keys that variants of `trial` replace. `labels` are what answers call variants, by name.
    """

    key: str
    variants: tuple[str, ...]
    sets: tuple[str, ...] = ()
    labels: tuple[tuple[str, str], ...] = ()


@replaceable
class Cell(Struct, frozen=True):
    """One combination of variants."""

    choice: CellCoordinates

    @property
    def name(self) -> str:
        """The variants with `+` between them: `raft+equal`."""
        return "+".join(variant for _, variant in self.choice)


@replaceable
class Compared(Struct, frozen=True):
    """One figure of every run that is compared: a metric and a statistic of it."""

    metric: str
    stat: str

    @property
    def name(self) -> str:
        """As files write it: `time_to_final.p95`."""
        return f"{self.metric}.{self.stat}"


@replaceable
class Plot(Struct, frozen=True):
    """One figure against another. The variants of the axis `along` are joined; empty: the first with numbers."""

    x: Compared
    y: Compared
    along: str = ""
    log: bool = False


@replaceable
class ComparisonPlan(Struct, frozen=True):
    """A comparison as its file states it.

    `warm_up_us` None: found in every run by itself (MSER-5). `wall_time_us` is real time for the whole, None without
    limit. 0 < confidence < 1. `more_seeds` are played in single cells, by name. `needs` is the file beside it from
    which its trials were derived.
    """

    axes: tuple[Axis, ...]
    cells: tuple[Cell, ...]
    seeds: tuple[int, ...]
    baseline: Cell
    figures: tuple[Compared, ...]
    warm_up_us: Micros | None
    confidence: Fraction
    resamples: int
    wall_time_us: Micros | None
    plots: tuple[Plot, ...] = ()
    more_seeds: tuple[tuple[str, tuple[int, ...]], ...] = ()
    needs: str = ""

    def seeds_of(self, cell: str, common: Sequence[int]) -> tuple[int, ...]:
        """The seeds of one cell: those of every cell, then its further ones."""
        return tuple(dict.fromkeys((*common, *dict(self.more_seeds).get(cell, ()))))


def applies(where: Mapping[str, Sequence[str]], cell: CellCoordinates) -> bool:
    """True when the cell takes one of the named variants on every axis that is named."""
    return all(variant in where[axis] for axis, variant in cell if axis in where)


_OF_THE_WHOLE: Final = frozenset({"compare", "variants"})


def cell_tree(tree: MapNode, choice: CellCoordinates) -> MapNode:
    """The file's tree with the cell's variants in place of their keys. An unknown variant leaves its key unchanged.

    Nodes keep their positions, so an error in a variant points at the variant. Expectations for other cells are
    dropped; the others keep their ids.
    """
    chosen = {axis: node for axis, variant in choice if (node := _variant(tree, axis, variant)) is not None}
    if (trial := chosen.pop(TRIAL, None)) is not None and isinstance(trial.value, MapNode):
        chosen |= {entry.key.text: entry for entry in trial.value.entries}
    ledgers = chosen["ledgers"].value if "ledgers" in chosen else None
    is_shared = isinstance(ledgers, MapNode) and not ledgers.entries
    entries: list[Entry] = []
    for entry in tree.entries:
        key = entry.key.text
        if key in _OF_THE_WHOLE:
            continue
        entries.append(Entry(entry.key, chosen.pop(key).value) if key in chosen else entry)
    entries += [Entry(ScalarNode(entry.key.spot, axis), entry.value) for axis, entry in chosen.items()]
    # The variant `{}` of `ledgers` is the one shared ledger of a file without that key.
    kept = (entry for entry in entries if not (is_shared and entry.key.text == "ledgers"))
    return MapNode(tree.spot, tuple(_for_cell(entry, choice) for entry in kept))


def probes(tree: MapNode, baseline: CellCoordinates, seen: Iterable[CellCoordinates]) -> tuple[CellCoordinates, ...]:
    """One extra cell for each unused variant, so that its errors are reported too."""
    used = {pair for choice in seen for pair in choice}
    variants = tree.get("variants")
    found: list[CellCoordinates] = []
    for group in variants.entries if isinstance(variants, MapNode) else ():
        for entry in group.value.entries if isinstance(group.value, MapNode) else ():
            pair = (group.key.text, entry.key.text)
            if pair not in used:
                found.append((*(one for one in baseline if one[0] != pair[0]), pair))
    return tuple(found)


def _variant(tree: MapNode, axis: str, variant: str) -> Entry | None:
    variants = tree.get("variants")
    group = variants.get(axis) if isinstance(variants, MapNode) else None
    return group.entry(variant) if isinstance(group, MapNode) else None


def _for_cell(entry: Entry, choice: CellCoordinates) -> Entry:
    if entry.key.text != "expect" or not isinstance(entry.value, ListNode):
        return entry
    items = tuple(item for item in _with_ids(entry.value.items) if _applies(item, choice))
    return Entry(entry.key, ListNode(entry.value.spot, items))


def _applies(item: Node, choice: CellCoordinates) -> bool:
    where = item.get("where") if isinstance(item, MapNode) else None
    if not isinstance(where, MapNode):
        return True
    return applies({one.key.text: _words(one.value) for one in where.entries}, choice)


def _words(node: Node) -> tuple[str, ...]:
    items = node.items if isinstance(node, ListNode) else (node,)
    return tuple(item.text for item in items if isinstance(item, ScalarNode))


def _with_ids(items: Iterable[Node]) -> list[Node]:
    """Give each expectation without an id the one that follows from its position in the full list."""
    items = tuple(items)
    taken = {
        node.text for item in items if isinstance(item, MapNode) and isinstance(node := item.get("id"), ScalarNode)
    }
    named: list[Node] = []
    for number, item in enumerate(items, 1):
        if not isinstance(item, MapNode) or item.get("id") is not None:
            named.append(item)
            continue
        name = generated_id("check", number, taken)
        spot = item.entries[0].key.spot if item.entries else item.spot
        named.append(MapNode(item.spot, (*item.entries, Entry(ScalarNode(spot, "id"), ScalarNode(spot, name)))))
    return named


MOST_CELLS: Final = 64
MOST_TRIALS: Final = 1_000
MOST_RUNS: Final = 10_000
MOST_COMBINATIONS: Final = 10_000
MOST_SEEDS: Final = 1_000_000
"""These two hold even with `--allow-large`: combinations and seeds are listed in memory."""

DEFAULT_SEEDS: Final = tuple(range(1, 31))
DEFAULT_FIGURES: Final = ("time_to_final", "throughput", "availability", "messages_per_final")
CONFIDENCE: Final = Fraction(95, 100)
RESAMPLES: Final = 10_000
FEWEST_RESAMPLES: Final = 100
MOST_RESAMPLES: Final = 100_000

_Known = Mapping[str, Sequence[str]]
"""The variants that are given, by the key they are for."""


_CELLS: Final = MappingOf(Scalar("axis"), ByForm(single=Scalar("axis-cell"), items=ListOf(Scalar("axis-cell"))))

_PLOT: Final = Group(
    "plot",
    (
        Key("x", Scalar("metric-name"), "the figure from left to right", required=True),
        Key("y", Scalar("metric-name"), "the figure from bottom to top", required=True),
        Key("along", Scalar("axis"), "the axis whose variants a line joins", default="the first with numbers"),
        Key("log", Scalar("yes-no"), "y is logarithmic", default="no"),
    ),
)
_SEEDS: Final = ByForm(single=Scalar("seeds"), items=ListOf(Scalar("whole")))

COMPARE: Final = Group(
    "compare",
    (
        Key(
            "axes",
            MappingOf(Scalar("axis"), ListOf(Scalar("axis-cell"))),
            "what varies: names of 'variants'",
            required=True,
        ),
        Key(
            "labels",
            MappingOf(Scalar("axis"), MappingOf(Scalar("axis-cell"), Scalar("text"))),
            "what answers call the variants of each axis: words that can follow 'with'",
            default="the axis and the name",
        ),
        Key("include", ListOf(MappingOf(Scalar("axis"), Scalar("axis-cell"))), "further cells", default="none"),
        Key("exclude", ListOf(_CELLS), "cells left out", default="none"),
        Key("seeds", _SEEDS, "the seeds of every cell", default=f"{DEFAULT_SEEDS[0]}-{DEFAULT_SEEDS[-1]}"),
        Key("more_seeds", MappingOf(Scalar("text"), _SEEDS), "further seeds, by the name of a cell", default="none"),
        Key("needs", Scalar("path"), "the needs file that its trials answer; 'ipchain advise' writes it"),
        Key(
            "baseline",
            MappingOf(Scalar("axis"), Scalar("axis-cell")),
            "the cell the others are compared with",
            default="the first cell",
        ),
        Key(
            "metrics",
            ListOf(Scalar("metric-name")),
            "the figures that are compared",
            default=", ".join(DEFAULT_FIGURES),
        ),
        Key("plots", ListOf(_PLOT), "one figure against another; both are compared too", default="none"),
    ),
)

MEASURE: Final = Group(
    "measure",
    (
        Key(
            "warm_up",
            Scalar("duration"),
            "not counted in any figure",
            default="0 s; in a comparison found in each run",
        ),
        Key("confidence", Scalar("share"), "of the intervals of a comparison", default=share_text(CONFIDENCE)),
        Key("bootstrap", Scalar("whole"), "draws for the intervals of a comparison", default=str(RESAMPLES)),
        Key("windows", Scalar("duration"), "length of the windows of a time plot", unavailable=True),
    ),
)


def where_of(block: ParsedMapping) -> dict[str, tuple[str, ...]]:
    """The variants that a group selects, by axis."""
    return {axis: _names(value) for axis, value in block.fields.items()}


def parse_comparison(top: ParsedMapping, report: ProblemReport) -> ComparisonPlan | None:
    """The comparison of a file; None if it has none or an invalid one.

    Unknown axes and variants are skipped here and reported by `references`.
    """
    block = top.block("compare")
    if block is None:
        return None
    known = _variants_of(top)
    written = block.block("axes") or ParsedMapping(block.spot)
    axes = tuple(
        Axis(key, tuple(dict.fromkeys(name for name in _names(value) if name in known[key])))
        for key, value in written.fields.items()
        if key in known
    )
    if not axes or not all(axis.variants for axis in axes):
        return None
    axes = tuple(_with_keys(axis, axes, top, report) if axis.key == TRIAL else axis for axis in axes)
    _repeated(block, report)
    if (count := prod(len(axis.variants) for axis in axes)) > MOST_COMBINATIONS:
        said = f"{count:,} combinations of variants are more than {MOST_COMBINATIONS:,}"
        report.add("E604", block.position_of("axes"), said, "compare less")
        return None
    cells = tuple(dict.fromkeys((*_kept(block, axes, known, report), *_included(block, axes, known, report))))
    if not cells:
        said = "nothing is left to compare: every cell is excluded"
        report.add("E411", block.position_of("exclude"), said, "take one of the entries away")
        return None
    axes = tuple(_with_labels(axis, cells, block.block("labels"), report) for axis in axes)
    seeds = _seeds(block, "seeds", report) or DEFAULT_SEEDS
    measure = top.block("measure") or ParsedMapping(top.spot)
    budget = top.block("budget") or ParsedMapping(top.spot)
    plots = tuple(_plots(block, axes, report))
    plotted = (figure for plot in plots for figure in (plot.x, plot.y))
    return ComparisonPlan(
        axes=axes,
        cells=cells,
        seeds=seeds,
        baseline=_baseline(block, cells, known, report),
        figures=tuple(dict.fromkeys((*_figures(block, report), *plotted))),
        warm_up_us=measure.get("warm_up", int),
        confidence=_confidence(measure, report),
        resamples=_resamples(measure, report),
        wall_time_us=budget.get("wall_time", int),
        plots=plots,
        more_seeds=tuple(_more_seeds(block.block("more_seeds") or ParsedMapping(block.spot), cells, report)),
        needs=block.get("needs", str) or "",
    )


def check_where(top: ParsedMapping, plan: ComparisonPlan, report: ProblemReport) -> None:
    """Report expectations that apply to no cell (E410)."""
    known = _variants_of(top)
    for item in top.items("expect"):
        where = item.block("where") if isinstance(item, ParsedMapping) else None
        if where is None or not isinstance(item, ParsedMapping) or not _is_understood(where, known):
            continue
        meant = where_of(where)
        if not any(applies(meant, cell.choice) for cell in plan.cells) or not set(meant) <= _keys(plan.axes):
            said = "this expectation applies to no cell of the comparison"
            report.add("E410", item.key_positions["where"], said, "", f"The cells are {_cells(plan.cells)}.")


def check_without(top: ParsedMapping, report: ProblemReport) -> None:
    """Report keys that need `compare` in a file without it (E209, E410, W608)."""
    measure = top.block("measure")
    for key in ("confidence", "bootstrap"):
        if measure is not None and key in measure.key_positions:
            said = f"'{key}' is about intervals over the runs of a comparison, and this file has none"
            report.add("E209", measure.key_positions[key], said, "take it away, or write 'compare'")
    variants = top.block("variants")
    if variants is not None:
        said = "variants are given, and there is no 'compare' that uses them"
        report.add("W608", top.key_positions["variants"], said, "", "Write 'compare: {axes: ...}', or take them away.")
    for item in top.items("expect"):
        if not isinstance(item, ParsedMapping):
            continue
        if "where" in item.key_positions:
            said = "'where' names cells of a comparison, and this file has none"
            report.add("E410", item.key_positions["where"], said, "take it away, or write 'compare'")
        if item.get("runs", str) not in {None, "all"}:
            said = "'runs' counts the runs of a comparison, and this file has none"
            report.add("E209", item.key_positions["runs"], said, "take it away, or write 'compare'")


def check_amount(plan: ComparisonPlan, block: ParsedMapping, report: ProblemReport) -> None:
    """Report more cells or runs than are allowed without `--allow-large` (E604)."""
    cells, runs = len(plan.cells), sum(len(plan.seeds_of(cell.name, plan.seeds)) for cell in plan.cells[:MOST_TRIALS])
    if cells > most_cells(plan):
        said = f"{cells:,} cells are more than {most_cells(plan):,}"
        report.add("E604", block.position_of("axes"), said, "compare less, or run it with '--allow-large'")
    elif runs > MOST_RUNS:
        said = f"so many seeds for {format_count(cells, 'cell')} are more than {MOST_RUNS:,} runs"
        report.add("E604", block.position_of("seeds"), said, "compare less, or run it with '--allow-large'")


def most_cells(plan: ComparisonPlan) -> int:
    """How many cells are allowed without `--allow-large`. Trials alone do not multiply, so there may be more."""
    return MOST_TRIALS if _keys(plan.axes) == {TRIAL} else MOST_CELLS


# ---- cells --------------------------------------------------------------------------------------


def _variants_of(top: ParsedMapping) -> dict[str, tuple[str, ...]]:
    variants = top.block("variants")
    found = variants.fields.items() if variants else ()
    return {key: tuple(group.key_positions) for key, group in found if isinstance(group, ParsedMapping)}


def _with_keys(axis: Axis, axes: Sequence[Axis], top: ParsedMapping, report: ProblemReport) -> Axis:
    """The axis `trial` with the keys that it sets. Reports those that another axis sets too (E208)."""
    variants = top.block("variants")
    trials = variants.block(TRIAL) if variants else None
    written = [one for one in (trials.fields.values() if trials else ()) if isinstance(one, ParsedMapping)]
    spots = {key: spot for one in written for key, spot in one.key_positions.items()}
    for key in sorted(spots.keys() & _keys(axes)):
        report.add("E208", spots[key], f"'{key}' is an axis, and a trial sets it too", "take one of the two away")
    return Axis(axis.key, axis.variants, tuple(spots))


def _with_labels(axis: Axis, cells: Sequence[Cell], written: ParsedMapping | None, report: ProblemReport) -> Axis:
    """The axis with the labels of those variants that a cell takes. Reports a label that two of them have (E408)."""
    block, taken = written and written.block(axis.key), {dict(cell.choice)[axis.key] for cell in cells}
    labels: dict[str, str] = {}
    for name, value in block.fields.items() if block else ():
        if name in taken and isinstance(value, Leaf) and (label := " ".join(value.text.split())):
            if label in labels.values():
                report.add("E408", value.spot, f"'{truncate(label)}' stands twice in this axis", "name it once")
            labels[name] = label
    return Axis(axis.key, axis.variants, axis.sets, tuple(labels.items()))


def _is_understood(cells: ParsedMapping, known: _Known) -> bool:
    """True when every axis and variant that is named is there; others are reported by `references`."""
    named = where_of(cells)
    return cells.is_whole() and all(set(names) <= set(known.get(axis, ())) for axis, names in named.items())


def _names(value: Value) -> tuple[str, ...]:
    items = value.items if isinstance(value, ParsedList) else (value,)
    return tuple(item.text for item in items if isinstance(item, Leaf))


def _keys(axes: Iterable[Axis]) -> set[str]:
    return {axis.key for axis in axes}


def _cells(cells: Sequence[Cell]) -> str:
    return format_short_list([cell.name for cell in cells])


def _repeated(block: ParsedMapping, report: ProblemReport) -> None:
    axes = block.block("axes")
    for value in axes.fields.values() if axes else ():
        seen: set[str] = set()
        for item in value.items if isinstance(value, ParsedList) else ():
            if isinstance(item, Leaf) and item.text in seen:
                report.add("E408", item.spot, f"'{truncate(item.text)}' stands twice in this axis", "name it once")
            elif isinstance(item, Leaf):
                seen.add(item.text)


def _kept(block: ParsedMapping, axes: Sequence[Axis], known: _Known, report: ProblemReport) -> Iterator[Cell]:
    """All combinations that are not excluded. Reports an `exclude` entry that matches no cell."""
    every = [
        Cell(tuple(zip((axis.key for axis in axes), variants, strict=True)))
        for variants in product(*(axis.variants for axis in axes))
    ]
    excluded: set[Cell] = set()
    for item in block.items("exclude"):
        if not isinstance(item, ParsedMapping) or not _is_understood(item, known):
            continue
        meant = where_of(item)
        hit = {cell for cell in every if set(meant) <= _keys(axes) and applies(meant, cell.choice)}
        if not hit:
            report.add("E410", item.spot, "this excludes no cell", "", f"The cells are {_cells(every)}.")
        excluded |= hit
    return (cell for cell in every if cell not in excluded)


def _included(block: ParsedMapping, axes: Sequence[Axis], known: _Known, report: ProblemReport) -> Iterator[Cell]:
    for item in block.items("include"):
        if not isinstance(item, ParsedMapping) or not _is_understood(item, known):
            continue
        named = {axis: names[0] for axis, names in where_of(item).items() if names}
        if missing := [axis.key for axis in axes if axis.key not in named]:
            said = f"a further cell takes a variant of every axis; {joined(missing)} is missing"
            report.add("E410", item.spot, said, f"write '{missing[0]}: {known[missing[0]][0]}' too")
        else:
            yield Cell(tuple((axis.key, named[axis.key]) for axis in axes))


def _baseline(block: ParsedMapping, cells: Sequence[Cell], known: _Known, report: ProblemReport) -> Cell:
    """The written one, which must be one cell; else the first."""
    written = block.block("baseline")
    if written is None or not _is_understood(written, known):
        return cells[0]
    meant = where_of(written)
    found = [cell for cell in cells if set(meant) <= {axis for axis, _ in cell.choice} and applies(meant, cell.choice)]
    if len(found) != 1:
        said = "the baseline is no cell of this comparison" if not found else "the baseline is more than one cell"
        report.add("E410", block.key_positions["baseline"], said, "", f"The cells are {_cells(found or cells)}.")
    return found[0] if found else cells[0]


# ---- seeds and figures --------------------------------------------------------------------------


def _more_seeds(
    block: ParsedMapping, cells: Sequence[Cell], report: ProblemReport
) -> Iterator[tuple[str, tuple[int, ...]]]:
    names = {cell.name for cell in cells}
    for name in block.fields:
        if name in names:
            yield name, _seeds(block, name, report)
        else:
            said = f"'{truncate(name)}' is no cell of this comparison"
            report.add("E410", block.key_positions[name], said, "", f"The cells are {_cells(cells)}.")


def _seeds(block: ParsedMapping, key: str, report: ProblemReport) -> tuple[int, ...]:
    seeds: dict[int, None] = {}
    for item in block.items(key):
        value = item.value if isinstance(item, Leaf) else None
        these = value if isinstance(value, range) else (value,) if isinstance(value, int) else ()
        if len(these) > MOST_SEEDS:
            report.add(
                "E604", block.position_of(key), f"{len(these):,} seeds are more than {MOST_SEEDS:,}", "compare less"
            )
            break
        for seed in these:
            if seed in seeds and isinstance(item, Leaf):
                report.add("E408", item.spot, f"the seed {seed} stands twice", "name it once")
                break
            seeds[seed] = None
    return tuple(seeds)


def _figures(block: ParsedMapping, report: ProblemReport) -> tuple[Compared, ...]:
    if "metrics" not in block.fields:
        return tuple(Compared(name, ANY_METRIC[name].stat) for name in DEFAULT_FIGURES)
    named = [figure for item in block.items("metrics") if (figure := _figure(item, report))]
    # The answer tells of the bytes that travel, also where the file names only their payloads.
    return (*named, *(Compared(WITH_FRAMES[one.metric], one.stat) for one in named if one.metric in WITH_FRAMES))


def _figure(item: Value | None, report: ProblemReport) -> Compared | None:
    if not isinstance(item, Leaf) or not isinstance(item.value, str):
        return None
    metric, _, stat = item.value.partition(".")
    own = ANY_METRIC[metric].stat
    if ANY_METRIC[metric].unavailable:
        report.add("E693", item.spot, f"the metric '{metric}' is not available yet")
    elif stat and stat != own and ANY_METRIC[metric].is_one_figure:
        said = f"'{metric}' is one figure for each run and has no '{stat}'"
        report.add("E205", item.spot, said, f"write '{metric}' or '{metric}.{own}'")
    elif stat and ANY_METRIC[metric].is_whole_run and stat not in ANY_METRIC[metric].stats:
        known = " or ".join(f"'{metric}.{name}'" for name in ANY_METRIC[metric].stats)
        report.add("E205", item.spot, f"'{metric}' has no statistic '{stat}'", f"write {known}")
    return Compared(metric, stat or own)


def _plots(block: ParsedMapping, axes: Sequence[Axis], report: ProblemReport) -> Iterator[Plot]:
    for item in block.items("plots"):
        if not isinstance(item, ParsedMapping):
            continue
        x, y = (_figure(item.fields.get(key), report) for key in ("x", "y"))
        along = item.get("along", str) or ""
        if along and along not in _keys(axes):
            said = f"'{truncate(along)}' is no axis of this comparison"
            report.add(
                "E410",
                item.fields["along"].spot,
                said,
                f"write one of {format_short_list([axis.key for axis in axes])}",
            )
        if x and y:
            yield Plot(x, y, along, bool(item.get("log", bool)))


def _confidence(measure: ParsedMapping, report: ProblemReport) -> Fraction:
    stated = measure.get("confidence", Fraction)
    if stated is not None and not Fraction(1, 2) <= stated <= Fraction(999, 1000):
        note = "write a share from 50 % to 99.9 %, such as '95 %'"
        report.add("E302", measure.fields["confidence"].spot, "no useful interval has this confidence", note)
        return CONFIDENCE
    return CONFIDENCE if stated is None else stated


def _resamples(measure: ParsedMapping, report: ProblemReport) -> int:
    stated = measure.get("bootstrap", int)
    if stated is not None and not FEWEST_RESAMPLES <= stated <= MOST_RESAMPLES:
        said = f"{stated:,} draws are too {'few' if stated < FEWEST_RESAMPLES else 'many'} for an interval"
        note = f"write a number from {FEWEST_RESAMPLES} to {MOST_RESAMPLES}, such as '10000'"
        report.add("E302", measure.fields["bootstrap"].spot, said, note)
        return RESAMPLES
    return RESAMPLES if stated is None else stated


def describe_comparison(plan: ComparisonPlan) -> Iterator[str]:
    """One sentence for each of: cells, seeds, baseline, figures, warm-up."""
    axes = " by ".join(f"{axis.key} ({', '.join(axis.variants)})" for axis in plan.axes)
    cells, seeds = len(plan.cells), len(plan.seeds)
    yield f"Compares {format_count(cells, 'cell')}: {axes}."
    same = f"the same {format_count(seeds, 'seed')} ({_seeds_text(plan.seeds)})"
    yield f"Each is played with {same}: {format_count(cells * seeds, 'run')}."
    for name, more in plan.more_seeds:
        yield f"{name} is also played with {_seeds_text(more)}."
    if cells > 1:
        yield f"The others are compared with {plan.baseline.name}."
    figures = joined([figure.name for figure in plan.figures])
    yield f"Figures: {figures}, with {share_text(plan.confidence)} intervals over the runs."
    if plan.warm_up_us is None:
        yield "The start of every run is left out of the figures as far as the run itself shows (MSER-5)."
    elif plan.warm_up_us:
        yield f"The first {format_duration(plan.warm_up_us)} of every run are in no figure."
    if plan.wall_time_us is not None:
        yield f"After {format_duration(plan.wall_time_us)} of real time no run begins; what is left over is not tested."


def _seeds_text(seeds: Sequence[int]) -> str:
    if len(seeds) > 2 and list(seeds) == list(range(seeds[0], seeds[-1] + 1)):
        return f"{seeds[0]} to {seeds[-1]}"
    return joined([str(seed) for seed in seeds[:6]]) if len(seeds) <= 6 else f"{seeds[0]}, {seeds[1]}, ... {seeds[-1]}"


def compare_lines(plan: ComparisonPlan) -> Iterator[Line]:
    """The group `compare` as lines of a scenario file."""
    yield Line("compare:", "compare")
    yield Line("  axes:", "compare.axes")
    for axis in plan.axes:
        yield Line(f"    {axis.key}: {format_inline_list(axis.variants)}", f"compare.axes.{axis.key}")
    if labelled := [axis for axis in plan.axes if axis.labels]:
        yield Line("  labels:", "compare.labels")
    for axis in labelled:
        yield Line(f"    {axis.key}:", f"compare.labels.{axis.key}")
        for name, label in axis.labels:
            yield Line(f"      {name}: {quoted(label)}", f"compare.labels.{axis.key}.{name}")
    keys = [axis.key for axis in plan.axes]
    every = [
        Cell(tuple(zip(keys, variants, strict=True))) for variants in product(*(axis.variants for axis in plan.axes))
    ]
    for key, cells in (
        ("include", [cell for cell in plan.cells if cell not in every]),
        ("exclude", [cell for cell in every if cell not in plan.cells]),
    ):
        if cells:
            yield Line(f"  {key}:", f"compare.{key}")
        for cell in cells:
            yield Line(f"    - {_write_cell(cell)}")
    yield Line(f"  seeds: {_write_seeds(plan.seeds)}", "compare.seeds")
    if plan.more_seeds:
        more = {quoted(name, in_flow=True): _write_seeds(seeds) for name, seeds in plan.more_seeds}
        yield Line(f"  more_seeds: {in_braces(more)}", "compare.more_seeds")
    if plan.needs:
        yield Line(f"  needs: {quoted(plan.needs)}", "compare.needs")
    yield Line(f"  baseline: {_write_cell(plan.baseline)}", "compare.baseline")
    yield Line(f"  metrics: {format_inline_list([figure.name for figure in plan.figures])}", "compare.metrics")
    if plan.plots:
        yield Line("  plots:", "compare.plots")
    for plot in plan.plots:
        along = f", along: {plot.along}" if plot.along else ""
        yield Line(f"    - {{x: {plot.x.name}, y: {plot.y.name}{along}{', log: yes' * plot.log}}}")


def _write_cell(cell: Cell) -> str:
    return f"{{{', '.join(f'{axis}: {variant}' for axis, variant in cell.choice)}}}"


def _write_seeds(seeds: Sequence[int]) -> str:
    if len(seeds) > 1 and list(seeds) == list(range(seeds[0], seeds[-1] + 1)):
        return f"{seeds[0]}-{seeds[-1]}"
    return format_inline_list(seeds)
