"""A comparison must report a broken guarantee, even one that the model did not promise."""

from html import unescape
from pathlib import Path

import pytest
from comparison_story import comparison, html, shown
from wording import wording

from ipchain.report.comparison.markdown import comparison_sheet
from ipchain.report.comparison.terminal import comparison_lines, conclusion

LIED_TO = """\
ipchain: 1
title: Who bears a lie
duration: 30 s
offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QR: {name: Rivana,   near: KR}
variants:
  consensus:
    trusting: {model: raft, first_leader: QM}
    wary: {model: pbft, first_leader: QM}
compare: {axes: {consensus: [trusting, wary]}, seeds: 1-2, metrics: [throughput]}
measure: {bootstrap: 200}
load:
  - {id: filings, register: {kind: patent}, rate: 2 / s, until: 25 s}
faults:
  - {id: lies, at: 10 s, for: 10 s, byzantine: {office: QM, behaviour: equivocate}}
expect:
  - {id: quick, limit: {metric: time_to_final, stat: p95, below: 30 s}}
"""
EXPECTED = f"{LIED_TO}  - {{id: parts, violates: same-ledger, where: {{consensus: trusting}}}}\n"


@pytest.mark.parametrize("text", [LIED_TO, EXPECTED])
def test_a_cell_in_which_a_guarantee_broke_is_never_plainly_good(text):
    summary = shown(text).summary
    trusting, wary = summary.cells
    assert (trusting.verdict, wary.verdict) == ("holds", "holds")
    assert "same-ledger" in summary.broken_in(trusting) or "parts" in summary.broken_in(trusting)
    assert summary.broken_in(wary) == ()

    lines = list(comparison_lines(summary, made=4, took_us=1, verbose=0))
    tones = {line[1][0].split()[0]: line[0][1] for line in lines if len(line) > 1 and "of 2 runs hold" in line[1][0]}
    assert tones == {"trusting": "doubt", "wary": "good"}
    last = next(conclusion(summary, Path("runs/x"), "ipchain run x", 0))
    assert last[0][1] == "doubt"
    assert "2 of 2 cells hold; " + wording("terminal.broke-in", cells="trusting") in last[1][0]


def test_the_sheet_and_the_page_say_so_too():
    sheet = comparison_sheet(shown(LIED_TO).summary, "ipchain run x")
    assert "**HOLDS**: 2 of 2 cells hold; " + wording("terminal.broke-in", cells="trusting") + "." in sheet
    assert "| trusting | HOLDS; a guarantee broke: same-ledger" in sheet
    page = unescape(html(text=LIED_TO).decode())
    assert page.count(wording("verdict.holds-but")) == 2  # over all, and in the one cell
    assert "In trusting a guarantee broke" in page


def test_where_a_cell_does_not_hold_its_verdict_says_enough():
    summary = shown(LIED_TO.replace("below: 30 s", "below: 1 ms")).summary
    assert comparison(LIED_TO.replace("below: 30 s", "below: 1 ms")).runs
    assert [summary.broken_in(cell) for cell in summary.cells] == [(), ()]
