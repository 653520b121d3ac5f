"""Measure four pages in English and Chinese: screens, sheets, size, broken words and the accessibility audit.

    python tests/campaign/pages.py [CHECKOUT ...]

A CHECKOUT is another copy of this repository, to compare with. A screen is 1280 x 900 pixels, a sheet is A4. Words and
audit are of the page with every fold open. The exit code is 1 if a page of this checkout misses a limit.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests" / folder) for folder in ("report", "house")]

from page_reader import (  # noqa: E402
    BROKEN_WORDS,
    PAPER,
    PHONE,
    Reading,
    everything_open,
    opened_browser,
    serious_findings,
    without_scripts,
)

LIAR = """\
ipchain: 1
title: Does our register survive one dishonest office?
duration: 3 min
offices: {EM: {}, RU: {}, AU: {}, JP: {}, QX: {name: Examplia, near: SG}}
parties:
  aurora: {name: Aurora Foods (invented), home: EM}
consensus: {model: raft, first_leader: QX, commit_notice: no}
steps:
  - {id: file, at: 10 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA}}
load:
  - {id: filings, register: {kind: trade-mark}, rate: 2 / s, share: equal}
faults:
  - {id: lie, at: 60 s, for: 60 s, byzantine: {office: QX, behaviour: equivocate}}
expect:
  - {id: filed, outcome: {step: file, is: final}}
"""
SCENARIOS = ("cable-cut", "licence-record-matrix", "liar.ipchain.yaml", "two-votes")
HEAD = ("page", "screens", "sheets", "kB", "broken: phone", "paper", "serious: scripts", "none")
ROW = "{:<28}{:>8}{:>8}{:>6}{:>15}{:>7}{:>18}{:>6}"


def pages(checkout, folder):
    """Play the scenarios with the code of this checkout."""
    (folder / "liar.ipchain.yaml").write_text(LIAR, encoding="utf-8")
    how = {"cwd": folder, "env": {**os.environ, "PYTHONPATH": str(checkout)}, "check": True, "capture_output": True}
    for scenario in SCENARIOS:
        subprocess.run([sys.executable, "-m", "ipchain", "run", scenario], **how)  # noqa: PLW1510 - in `how`
        run, name = (folder / "runs/latest").resolve(), scenario.partition(".")[0]
        subprocess.run([sys.executable, "-m", "ipchain", "report", run, "--lang", "zh"], **how)  # noqa: PLW1510
        yield f"{name} en", run / "report.html"
        yield f"{name} zh", run / "report.zh.html"


def measured(browser, path):
    """One row of the table."""
    with Reading(browser, path) as reading:
        page = reading.page
        screens = round(page.evaluate("document.documentElement.scrollHeight") / 900, 1)
        sheets = len(re.findall(rb"/Type /Page\b", page.pdf(format="A4")))
        everything_open(page)
        with_scripts = len(serious_findings(page))
        broken = []
        for media, size in (("screen", PHONE), ("print", PAPER)):
            page.emulate_media(media=media)
            page.set_viewport_size(size)
            broken.append(len(page.evaluate(BROKEN_WORDS)))
    bare = path.with_suffix(".bare.html")
    bare.write_bytes(without_scripts(path.read_bytes()))
    with Reading(browser, bare) as reading:
        everything_open(reading.page)
        return screens, sheets, path.stat().st_size // 1000, *broken, with_scripts, len(serious_findings(reading.page))


def main(others):
    missed = False
    with opened_browser(system_fonts=True) as browser:
        for checkout in (*(Path(other).resolve() for other in others), ROOT):
            print(f"\n{checkout}\n{ROW.format(*HEAD)}")
            with tempfile.TemporaryDirectory() as folder:
                for name, path in pages(checkout, Path(folder)):
                    screens, sheets, size, *faults = measured(browser, path)
                    print(ROW.format(name, screens, sheets, size, *faults), flush=True)
                    missed |= checkout == ROOT and (screens > 3 or sheets > 10 or size >= 1000 or any(faults))
    return int(missed)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
