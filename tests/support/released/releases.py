"""The releases that are pinned in this folder, and access to their scenarios."""

import lzma
import shutil
import tarfile
from pathlib import Path

from ipchain.scenario.loading.cells import load_all_cells
from tests.support.paths import ROOT

RELEASED = ROOT / "tests/released"
LAWS = {
    "e59e4f6": "2026-11",
    "1de8584b": "2026-12",
    "02b1c81b": "2027-01",
    "a5fcb29b": "2027-02",
    "48a63052": "2027-03",
    "7d862bf3": "2027-04",
    "11b76aa3": "2027-05",
    "3f454b2e": "2027-06",
    "733657130": "2027-07",
    "b37da4834": "2027-08",
}
"""The releases, oldest first, each with the edition that it gave to a file without `law`."""

NEWEST = list(LAWS)[-1]
SUPERSEDED = ("7d862bf3", "11b76aa3")
"""Releases whose samples have the same formats as those of a later one, so that their cases are broad."""

SUFFIX = ".ipchain.yaml"


def unpack(archive, folder):
    with tarfile.open(archive) as opened:
        opened.extraction_filter = lambda member, _: member  # keeps the modes, which offices check
        opened.extractall(folder)


def pack(archive, paths, left_out=()):
    """Archive these files and folders without owners and times, and without anything named in `left_out`."""

    def make_portable(member):
        if set(Path(member.name).parts) & set(left_out):
            return None
        member.uid = member.gid = member.mtime = 0
        member.uname = member.gname = ""
        return member

    with tarfile.open(archive, "w:xz", preset=6 | lzma.PRESET_EXTREME) as opened:
        for path in sorted(paths):
            opened.add(path, path.name, filter=make_portable)


def unpack_scenarios(release, folder):
    """Unpack what the release shipped, and add its scenarios for clauses that none of those exercises."""
    unpack(RELEASED / release / "scenarios.tar.xz", folder)
    if (clauses := RELEASED / release / "clauses").exists():
        shutil.copytree(clauses, folder / "clauses")


def find_scenarios(folder):
    """Map names such as `cases/periods/oppose-last-day` to the scenario files below this folder."""
    files = sorted(folder.rglob(f"*{SUFFIX}"))
    return {file.relative_to(folder).as_posix().removesuffix(SUFFIX): file for file in files}


def select_runs(scenario):
    """Choose what to run: the scenario, every cell of a comparison of links, or the first cell of another one."""
    if not scenario.compare:
        return (scenario,)
    cells = load_all_cells(scenario)
    return cells if any(cell.links for cell in cells) else cells[:1]
