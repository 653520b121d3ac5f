"""What `ipchain run` prints for a folder."""

import re

import pytest

from tests.support.cli.commands import BROKEN, HEALTHY, UNTESTED, ipchain, write


@pytest.mark.slow
def test_a_folder_has_a_row_for_each_run_and_comparison_then_the_failures(tmp_path):
    comparison = "compare: {axes: {consensus.protocol: [raft, pbft]}, seeds: 1-2}\n"
    options = HEALTHY.replace("[EM, RU, AU]", "[EM, RU, AU, JP]") + comparison
    write(tmp_path, broken=BROKEN, healthy=HEALTHY, options=options, untested=UNTESTED)
    result = ipchain("run", ".", "--jobs", "1", cwd=tmp_path)
    table, untested, broken, tally = (part.splitlines() for part in result.out.split("\n\n"))

    assert [(re.split("  +", row)[0], row.split()[-1]) for row in table[1:]] == [
        ("FAILED", "runs/broken-5"),
        ("HOLDS", "runs/healthy-5"),
        ("NOT TESTED", "runs/untested-5"),
        ("HOLDS", "runs/options"),
    ]
    assert untested[1].startswith("  NOT TESTED no-certificates")
    assert re.fullmatch(r"  FAILED +too-fast .* broken.ipchain.yaml:\d+", broken[1])
    assert (result.code, re.findall(r"\d+", tally[0])) == (1, ["1", "4", "1", "2", "1"])
    assert ipchain(*broken[-1].split()[2:], cwd=tmp_path).code == 1

    quiet = ipchain("run", ".", "--jobs", "1", "-q", cwd=tmp_path).out
    assert quiet.splitlines() == [table[1], table[3], "", *untested, "", *broken, "", *tally]
