"""A file that an earlier release's `shrink` or `fuzz` saved runs under today's law, and new ones name no edition."""

import pytest

from ipchain.cli.app import main

FINDING = """\
# Written by ipchain shrink. Smallest known scenario that breaks 'quick'.
# From s-1.ipchain.yaml, seed 1, ipchain 0.8.0. Offices 3 -> 2, steps 0 -> 1, faults 28 -> 1, filings 12 -> 0.
ipchain: 1
title: "Breaks quick"
law: 2027-01
duration: 3 s
offices:
  QM: {name: Office QM, near: AU}
  QO: {name: Office QO, near: CA}
consensus: raft
steps:
  - {id: right-1, at: 1 s 541 ms 518 us, register: {right: right-1, kind: trade-mark, at_office: QM, owner: ann}}
faults:
  - {at: 1 s 193 ms 727 us, for: 806 ms 273 us, latency: {office: QM, delay: +379 ms}}
expect:
  - {id: quick, always: liveness, within: 1 ms}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "folder"), [("shrink --time-budget 1s", "regressions"), ("fuzz --seeds 1-4", "found")]
)
def test_an_older_finding_gets_a_warning_and_its_successors_name_no_edition(
    command, folder, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "old.ipchain.yaml").write_text(FINDING)

    main([*command.split(), "old.ipchain.yaml", "--jobs", "1"])

    assert "W686" in capsys.readouterr().err
    texts = [file.read_text() for file in (tmp_path / folder).iterdir()]
    assert texts
    assert not any("\nlaw:" in text for text in texts)
