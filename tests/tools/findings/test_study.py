"""The study "Ledger or database?": its formulas, its inputs, and a day of its outages."""

from dataclasses import replace
from fractions import Fraction
from itertools import pairwise
from math import ceil, comb, log

import pytest

from ipchain.foundation.names import SECOND
from ipchain.report.document.terminal import count_columns
from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.simulator.runner import run
from ipchain.tools.findings.file import load_shipped_findings, parse_number
from tests.support.cli import commands

pytestmark = pytest.mark.slow

(STUDY,) = (finding for finding in load_shipped_findings().findings if finding.id == "central-database")
MINUTE = 60 * SECOND
SITE = {"QM", "QN", "QP"}
ALL = {*SITE, "QR", "QS", "QT", "QX"}
QUORUMS = {
    "database": ({"QM"}, 1),
    "standby": (SITE, 2),
    "raft": (ALL, 4),
    "pbft": (ALL, 5),
    "regional": ({*SITE, "QR"}, 3),
}
"""The nodes that order each design's entries, and how many of them must be up. The west is the worse region."""


def load_cells(*overrides):
    cells = load_all_cells(load("hours-down", overrides=overrides))
    return {(dict(cell.cell)["faults"], dict(cell.cell)["trial"]): cell for cell in cells}


def measure(scenario, name, statistic):
    measurements = run(scenario, keep_messages=False).measurements
    return next(measurement.stats[statistic] for measurement in measurements if measurement.name == name)


def compute_share_down(fault):
    return Fraction(fault.for_us, fault.for_us + fault.recurs.mean_gap_us)


def compute_share_without_quorum(node_count, quorum, share_down):
    counts_down = (count for count in range(node_count + 1) if node_count - count < quorum)
    return sum(comb(node_count, k) * share_down**k * (1 - share_down) ** (node_count - k) for k in counts_down)


def measure_time_without_quorum(scenario, nodes, quorum):
    end_us = scenario.duration_us
    spans = [(fault.from_us, min(end_us, fault.from_us + fault.for_us), fault.target) for fault in scenario.faults]
    total_us = 0
    for start, end in pairwise(sorted({edge for since, until, _ in spans for edge in (since, until)})):
        stopped = {office for since, until, offices in spans if since <= start < until for office in offices}
        if len(nodes - stopped) < quorum:
            total_us += end - start
    return total_us


def test_the_values_by_formula_follow_from_the_scenario():
    scenario = load_cells()["common-cause", "raft"]
    west, east, site = scenario.faults
    assert (east.for_us, east.recurs, set(site.target)) == (west.for_us, west.recurs, SITE)

    share_down, share_of_site = compute_share_down(west), compute_share_down(site)
    sizes = {"uptime": 1 - share_down, "outage": west.for_us, "site_outage": site.for_us}
    plan = load("hours-down").compare
    sizes["confidence"] = plan.confidence
    for design, (nodes, quorum) in QUORUMS.items():
        share = compute_share_without_quorum(len(nodes), quorum, share_down)
        share_without_site = compute_share_without_quorum(len(nodes - SITE), quorum, share_down)
        combined_share = (1 - share_of_site) * share + share_of_site * share_without_site
        sizes[f"exact_{design}"] = share * scenario.duration_us
        sizes[f"exact_site_{design}"] = combined_share * scenario.duration_us
    values = {name: parse_number(STUDY.by_formula[name]).format_in_same_unit(Fraction(sizes[name])) for name in sizes}

    # The upper end of Poisson's interval for no event, times the length of an outage.
    max_events = -log((1 - sizes["confidence"]) / 2)
    bound_us = max_events / len(plan.seeds) * west.for_us
    assert values | {"down_pbft_bound": f"0\N{EN DASH}{ceil(bound_us / MINUTE)} min"} == STUDY.by_formula


def test_all_designs_meet_the_same_outages():
    schedules = {"independent": set(), "common-cause": set()}
    for (faults, _), cell in load_cells().items():
        drawn = (fault for seed in range(1, 6) for fault in expand_random_faults(replace(cell, seed=seed)).faults)
        schedules[faults].add(frozenset((fault.from_us, fault.for_us, fault.target) for fault in drawn))

    ((independent,), (with_common_cause,)) = schedules.values()
    assert len(independent) > 300
    assert independent < with_common_cause


@pytest.mark.parametrize("design", ["database", "standby", "pbft"])
def test_a_design_is_down_while_it_lacks_its_quorum_and_for_its_failovers(design):
    gaps = (f"variants.faults.independent.{region}.recurs.mean_gap=12 h" for region in ("west", "east"))
    scenario = replace(load_cells("duration=1 day", *gaps)["independent", design], seed=1)
    drawn = expand_random_faults(scenario)
    expected_us = measure_time_without_quorum(drawn, *QUORUMS[design])
    max_failovers_us = 4 * MINUTE * len(drawn.faults) if design == "standby" else 0

    downtime_us = measure(scenario, "downtime", "total")
    assert 0 < expected_us <= downtime_us <= expected_us + max_failovers_us


def test_with_the_same_short_deadline_a_standby_commits_as_much_as_pbft():
    cells = load_all_cells(load("ledger-or-database"))
    shares = {
        dict(cell.cell)["consensus"]: measure(cell, "availability", "mean")
        for cell in cells
        if dict(cell.cell)["faults"] == "operator-down"
    }
    assert shares == {"hub": 0, "standby": Fraction(4, 5), "raft": Fraction(4, 5), "pbft": Fraction(4, 5)}


def test_a_changed_copy_runs_without_a_flag(tmp_path):
    assert commands.ipchain("scenarios", "copy", "hours-down", cwd=tmp_path).code == 0
    copy = tmp_path / "hours-down.ipchain.yaml"
    copy.write_text(copy.read_text().replace("796 h", "3996 h").replace("1-20", "1"))

    one_year = ("--where", "trial=database", "--where", "faults=independent")
    assert commands.ipchain("run", copy.name, *one_year, "--jobs", "1", cwd=tmp_path).code == 0


@pytest.mark.parametrize("language", ["en", "zh"])
def test_its_table_fits_a_terminal(tmp_path, language):
    lines = commands.ipchain("findings", "12", "--lang", language, cwd=tmp_path, COLUMNS="200").out.splitlines()
    first_row = next(index for index, line in enumerate(lines) if "  Raft  " in line)
    table = lines[first_row : lines.index("", first_row)]

    assert len(table) == 1 + len(STUDY.figure.rows)
    assert max(map(count_columns, table)) <= 80
