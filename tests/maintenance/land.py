"""Reduce Natural Earth's land to the grid of the page's map: `python -m tests.maintenance.land land-50m.json`.

The input is TopoJSON from the package world-atlas 2.0.2.
"""

import json
import sys
from itertools import accumulate, groupby, pairwise
from pathlib import Path

from tests.support.paths import ROOT

LAND = ROOT / "ipchain/report/charts/land.txt"
HEAD = """\
# Land at whole degrees, without borders. Each line: a latitude, then the first and last longitude of each stretch.
# Made with Natural Earth (public domain), 1:50m, version 4.1.0, by tests/maintenance/land.py.
"""


def edges(topology):
    """Every edge of every coast, in degrees."""
    (scale_x, scale_y), (left, bottom) = topology["transform"]["scale"], topology["transform"]["translate"]
    for arc in topology["arcs"]:
        xs, ys = accumulate(x for x, _ in arc), accumulate(y for _, y in arc)
        yield from pairwise((x * scale_x + left, y * scale_y + bottom) for x, y in zip(xs, ys, strict=True))


def stretches(coasts, latitude):
    """A point is land if an odd number of coasts lie between it and the open sea at 169 degrees west."""
    crossings = []
    for (x1, y1), (x2, y2) in coasts:
        if (y1 > latitude) != (y2 > latitude):
            x = x1 + ((x2 - x1 + 180) % 360 - 180) * (latitude - y1) / (y2 - y1)
            crossings.append((x + 169) % 360)
    for is_land, run in groupby(range(-168, 191), key=lambda x: sum(one < x + 169 for one in crossings) % 2):
        if is_land:
            longitudes = list(run)
            yield from (longitudes[0], longitudes[-1])


if __name__ == "__main__":
    every = list(edges(json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))))
    rows = (" ".join(map(str, (latitude, *stretches(every, latitude)))) for latitude in range(83, -57, -1))
    LAND.write_text(HEAD + "\n".join(rows) + "\n", encoding="ascii")
