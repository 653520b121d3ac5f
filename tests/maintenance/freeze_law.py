"""Freeze the office files as the newest edition of the law: write its rows in nodes/law-editions.csv anew.

Add the edition to `EDITIONS` first. Run this again after every change of the files, until the edition is released:

    python -m tests.maintenance.freeze_law
"""

import csv
import sys
from collections.abc import Iterator

from ipchain.scenario.data import law_editions
from ipchain.scenario.data.law_editions import EDITIONS, INVENTED_OFFICES_KEY
from ipchain.scenario.data.offices import list_offices_with_file
from tests.support.paths import ROOT
from tests.support.released.releases import LAWS

FILE = ROOT / "nodes/law-editions.csv"
*_, BEFORE, NEWEST = EDITIONS


def newest_rows() -> Iterator[tuple[str, ...]]:
    """The facts in which the files differ from the edition before, with `=` for each text that stays."""
    for name in (*list_offices_with_file(), INVENTED_OFFICES_KEY):
        frozen, installed = (
            law_editions._read_frozen_facts(name, BEFORE),
            law_editions._read_installed_facts(name),
        )
        for path in sorted({*frozen, *installed}):
            old, new = (facts.get(path, ("",) * 5) for facts in (frozen, installed))
            if old != new:
                yield (
                    NEWEST,
                    name,
                    path,
                    *("=" if text and text == was else text for was, text in zip(old, new, strict=True)),
                )


if __name__ == "__main__":
    if NEWEST in LAWS.values():
        sys.exit(f"the edition {NEWEST} is released and closed; add a new one to EDITIONS first")
    lines = FILE.read_text(encoding="utf-8").splitlines(keepends=True)
    # Only the header and the older rows stay, so this also mends a merge conflict.
    FILE.write_text("".join(one for one in lines if one.startswith(("edition,", *EDITIONS[:-1]))), encoding="utf-8")
    rows = list(newest_rows())
    with FILE.open("a", encoding="utf-8") as file:
        csv.writer(file, lineterminator="\n").writerows(rows)
