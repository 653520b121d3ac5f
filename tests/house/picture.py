"""Renew what the README shows of the scenario cable-cut, the output and a chart: `make docs` runs this."""

import os
import re
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
README = ROOT / "README.md"
CHART = ROOT / "docs" / "cable-cut.svg"
IPCHAIN = Path(sys.executable).with_name("ipchain")
OUTPUT = re.compile(r"(```console\n\$ ipchain run cable-cut\n)(.*?)(```)", re.DOTALL)
LAG = re.compile(r'<svg(?=[^>]*aria-labelledby="lag-entries-drawing-title").*?</svg>', re.DOTALL)


def in_document():
    """The output that the README shows."""
    return OUTPUT.search(README.read_text(encoding="utf-8"))[2]


def in_reality(folder):
    """What the command prints now, when it is not printing to a terminal. Its files are in `folder`."""
    ours = {name: value for name, value in os.environ.items() if not name.startswith(("CI", "GITHUB", "IPCHAIN"))}
    run = subprocess.run(
        [IPCHAIN, "run", "cable-cut"], cwd=folder, env=ours, capture_output=True, text=True, check=True, timeout=120
    )
    # How often a slow computer says how far it is differs from run to run.
    lines = re.sub(r"^  running .*\n", "", run.stdout, flags=re.MULTILINE).splitlines()
    # A terminal wraps long lines, and a block of code does not.
    return "".join(textwrap.fill(line, 110, subsequent_indent=" " * 8 * line.startswith(" ")) + "\n" for line in lines)


def chart_of(folder):
    """The chart of how far each office was behind, from the page of that run, as a file of its own."""
    page = (Path(folder) / "runs/latest/report.html").read_text(encoding="utf-8")
    style = (ROOT / "ipchain/report/charts/style.css").read_text(encoding="utf-8")
    style += ".drawing { background: var(--paper); }"
    return LAG.search(page)[0].replace("><title", f"><style>{style}</style><title", 1) + "\n"


def same_everywhere(text):
    """Without what depends on the machine and the day: how long it took on the wall."""
    return re.sub(r"in [\d.]+ m?s\b", "in a moment", text).strip()


def renew():
    """Write today's output and chart, if they differ from those in the README."""
    with tempfile.TemporaryDirectory() as folder:
        real, chart = in_reality(folder), chart_of(folder)
    if same_everywhere(real) != same_everywhere(in_document()):
        text = README.read_text(encoding="utf-8")
        README.write_text(OUTPUT.sub(lambda found: found[1] + real + found[3], text), encoding="utf-8")
        print("README.md: output renewed")
    if not CHART.is_file() or CHART.read_text(encoding="utf-8") != chart:
        CHART.write_text(chart, encoding="utf-8")
        print("docs/cable-cut.svg: renewed")


if __name__ == "__main__":
    renew()
