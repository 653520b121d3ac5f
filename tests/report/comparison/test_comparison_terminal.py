"""The terminal shows a comparison as facts, tables and footnotes, by one standard of evidence."""

import re
from functools import cache

import pytest
from msgspec.structs import replace

from ipchain.cli.app import main
from ipchain.report.comparison import kept_runs
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.data import gather_comparison
from ipchain.report.comparison.option_grid import MarkPositions, OptionGrid
from ipchain.report.comparison.summary import AxisSummary
from ipchain.report.comparison.terminal.range_plot import choose_scale, draw_range
from ipchain.report.comparison.terminal.series import CellValue
from ipchain.report.document.terminal import count_columns
from ipchain.report.document.terminal_text import extract_plain_text
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.comparison import Compared
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.comparisons.comparison import rebuild_comparison
from ipchain.simulator.comparisons.finished_runs import Replied
from tests.support.report.comparison_story import COMPARED, HOLDING, comparison, print_comparison, shown
from tests.support.wording.sentences import pattern, wording

DOWNTIME = Compared("downtime", "total")
ONE_AXIS = ("qqraft+near", "qqpbft+near")


def plant_downtime(find_value, seeds):
    """Return the page data of runs under Raft and PBFT that are asked for their downtime, and have this one."""
    real = comparison(HOLDING, (1,))
    question = LocalizedText("How long?")
    runs = []
    for run in (run for run in real.runs if run.seed == 1):
        for seed in range(1, seeds + 1):
            value = find_value("pbft" in run.cell, seed)
            reply = Replied(kind="metric", slots={"name": "downtime"}, question=question, value=value, answer=question)
            runs.append(replace(run, seed=seed, figures={DOWNTIME.name: str(value)}, replies=(reply,)))
    planted = rebuild_comparison(
        real.scenario, runs, cells=ONE_AXIS, seeds=range(1, seeds + 1), signatures="ideal", strict=False,
        ended="completed",
    )  # fmt: skip
    return gather_comparison(planted, summarize_comparison(planted, metrics=[DOWNTIME]), "")


def double_under_pbft(is_pbft, seed):
    return (1 + is_pbft) * (1_000_000 + 10_000 * seed)


def find_row(lines, label):
    return next(line.split() for line in lines if line.strip().startswith(label))


@pytest.mark.slow
@pytest.mark.parametrize(("seeds", "is_significant"), [(5, False), (6, True)])
def test_runs_that_do_not_overlap_differ_only_if_the_adjusted_test_says_so(seeds, is_significant):
    page_data = plant_downtime(double_under_pbft, seeds)
    (difference,) = page_data.summary.metrics[0].differences
    row = find_row(print_comparison(page_data, width=80), "qqpbft")
    sentence = page_data.summary.answer.sentences[1].en

    assert (difference.adjusted_p <= 0.05) is is_significant
    assert ("+100" in row, "n/t" in row) == (is_significant, not is_significant)
    assert bool(pattern("compared.factor").search(sentence)) is is_significant
    assert bool(pattern("compared.not-tested").search(sentence)) is not is_significant
    assert (page_data.summary.answer.caveat is None) is is_significant


@pytest.mark.slow
def test_a_row_has_the_estimate_the_range_and_the_timeout_with_its_caveat():
    lines = print_comparison(plant_downtime(double_under_pbft, 5), width=80)
    row = find_row(lines, "qqraft")

    assert row[1:5] == ["1.03", "s", "1.01-1.05", "s"]
    assert row[-3:] == ["1-2", "s", "[1]"]
    assert f"  [1] {wording('comparison-view.timeouts-differ')}" in lines
    assert find_row(lines, "0:06-0:09") == ["0:06-0:09", "qqsayfault"]


def test_a_plot_puts_the_estimate_and_the_range_on_a_scale_from_zero():
    value = CellValue(estimate=3, minimum=2, maximum=5.5, runs=4, is_lower_bound=False)
    assert choose_scale([value]) == (0, 6)
    assert choose_scale([value._replace(minimum=-1.2)]) == (-1.5, 6)
    assert extract_plain_text(draw_range(value, (0, 10), 13)) == "│  ─●───    │"


@pytest.mark.slow
@pytest.mark.parametrize(("language", "verbose"), [("en", 0), ("en", 1), ("zh", 0)])
def test_no_line_is_wider_than_the_terminal(language, verbose):
    lines = print_comparison(shown(COMPARED, (1,)), verbose=verbose, width=80, language=language)
    assert max(map(count_columns, lines)) <= 80


@pytest.mark.slow
def test_a_failure_appears_once_with_its_options_and_values():
    lines = print_comparison(shown(COMPARED, (1,)))
    (index,) = [index for index, line in enumerate(lines) if "qqraftonly" in line]
    labels = [line.split()[0] for line in lines[index : index + 4]]

    assert labels == ["FAILED", "options", "expected", "observed"]
    assert re.search(r"story\.ipchain\.yaml:\d+$", lines[index])
    assert ("qqraft" in lines[index + 1], "qqpbft" in lines[index + 1]) == (True, False)


@cache
def arrange(*cells):
    """Arrange cells whose names have one letter for each axis."""
    real = shown(HOLDING, (1,)).summary
    keys = "xyz"[: len(cells[0])]
    axes = tuple(AxisSummary(key, tuple(dict.fromkeys(cell[i] for cell in cells))) for i, key in enumerate(keys))
    results = tuple(
        replace(real.cells[0], name=cell, variant_by_axis=dict(zip(keys, cell, strict=True))) for cell in cells
    )
    return OptionGrid(replace(real, axes=axes, cells=results), Localizer("en"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cells", "rows"),
    [
        ("ap bp", [["ap"], ["bp"]]),
        ("ap aq ar bp bq", [["ap", "bp"], ["aq", "bq"], ["ar", None]]),
        ("ap bq br", [["ap"], ["bq"], ["br"]]),
        ("apu apv aqu aqv bpu bpv", [["apu", "bpu"], ["apv", "bpv"], ["aqu", None], ["aqv", None]]),
    ],
    ids=["one axis varies", "a gap", "half are gaps", "three axes"],
)
def test_the_shortest_axis_gives_the_columns_unless_the_grid_is_sparse(cells, rows):
    assert arrange(*cells.split()).rows == rows


@pytest.mark.slow
def test_a_mark_goes_on_a_heading_only_if_it_concerns_the_whole_row_or_column():
    grid = arrange("ap", "aq", "ar", "bp", "bq")
    assert grid.place_mark({"aq", "bq", "ar"}) == MarkPositions(rows=[1, 2])
    assert grid.place_mark({"bp", "bq"}) == MarkPositions(columns=[1])
    assert grid.place_mark({"ap", "bq"}) == MarkPositions(cells={"ap", "bq"})


@pytest.mark.slow
def test_an_interrupt_while_a_failed_run_is_stored_ends_as_interrupted(tmp_path, monkeypatch, capsys):
    def interrupt(_progress):
        raise KeyboardInterrupt

    real_run = kept_runs.run
    monkeypatch.setattr(kept_runs, "run", lambda *args, **options: real_run(*args, **options, progress=interrupt))
    monkeypatch.chdir(tmp_path)
    (tmp_path / "story.ipchain.yaml").write_text(COMPARED)
    exit_code = main(["run", "story.ipchain.yaml", "--seeds", "1", "--where", "consensus=qqraft", "--jobs", "1"])
    output = capsys.readouterr()

    assert exit_code == 130
    assert wording("comparison-view.interrupted") in output.out
    assert "Traceback" not in output.err
