"""A table of a comparison gives a metric in one unit, and names settings in words or as the file does."""

import re

import pytest

import ipchain
from ipchain.foundation.names import HOUR, MILLISECOND, MINUTE
from ipchain.report.comparison.data import gather_comparison
from ipchain.report.comparison.markdown import format_comparison_markdown
from ipchain.scenario.sections.comparison import Compared
from tests.support.report.comparison_story import HOLDING, comparison, print_comparison, summarize_planted
from tests.support.wording.sentences import wording

HEAD = "ipchain: 1\noffices: 3\nduration: 2 s\nconsensus: hub\n"


def list_options(text, language="en"):
    answer = ipchain.compare(ipchain.load_text(f"{HEAD}compare: {{seeds: 1}}\n{text}"), jobs=1).answer
    return [row.option.in_language(language) for row in answer.table.rows]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values_us", "unit"),
    [
        ((49 * HOUR, 102 * MINUTE, 8 * HOUR, 9 * HOUR), "h"),
        ((42 * MILLISECOND, 99 * MILLISECOND, 395 * MILLISECOND, 489 * MILLISECOND), "s"),
    ],
)
def test_every_table_gives_a_metric_in_one_unit(values_us, unit):
    planted = comparison(HOLDING)
    by_cell = dict(zip(planted.cells, values_us, strict=True))
    summary = summarize_planted([Compared("downtime", "total")], lambda _, cell, seed: by_cell[cell] + 500 * seed, 4)
    page_data = gather_comparison(planted, summary, "")

    markdown = format_comparison_markdown(page_data).partition(wording("comparison.title-checks"))[0]
    table_lines = [line for line in markdown.splitlines() if line.startswith("| qq")]
    table_lines += [line for line in print_comparison(page_data) if re.match(r"  (consensus = | +\d)", line)]
    units = re.findall(r"\d\s(ms|s|min|h|days)\b", "\n".join(table_lines))
    assert len(units) > 20
    assert set(units) == {unit}


@pytest.mark.slow
def test_the_rate_of_the_only_load_is_labelled_as_the_file_spells_it():
    assert list_options("load: {rate: 1/s}\nsweep: {load.rate: [1/s, 5/s]}") == ["load.rate = 1/s", "load.rate = 5/s"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("language", "names"), [("en", ["a majority", "unanimity"]), ("zh", ["过半数", "全体一致"])])
def test_a_swept_voting_rule_is_called_by_its_name(language, names):
    sweep = "load: {rate: 2/s}\nsweep: {governance.rule: [majority, unanimity, 60 %]}"
    assert list_options(sweep, language) == [*names, "governance.rule = 60 %"]
