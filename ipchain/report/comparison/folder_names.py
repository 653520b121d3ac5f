"""Chooses the folder of a comparison: `<name>`, then `-2`, `-3`, ... for other inputs.

A resumed comparison replaces the one that was interrupted or ran out of budget. One with more cells or seeds replaces a
subset of itself. A subset never replaces a complete comparison.
"""

import os
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import msgspec

from ipchain.report.comparison.summary import ComparedFrom
from ipchain.report.folder_names import LONGEST, slug


@dataclass(frozen=True, slots=True)
class Kept:
    """The identity of a stored comparison. `runs` is the digest of its traces."""

    made_from: ComparedFrom
    runs: str
    complete: bool


@dataclass(frozen=True, slots=True)
class Place:
    """A folder for a comparison; `beside` is the last one of its name that differs."""

    folder: Path
    again: bool
    beside: str = ""


def place_for(runs: Path, name: str, comparison: Kept) -> Place:
    """The first folder that is free, or holds the same comparison or a subset of it."""
    beside = ""
    for folder in _names(runs, name):
        if not os.path.lexists(folder):
            return Place(folder, again=False, beside=beside)
        kept = read_kept(folder)
        if kept is not None and _is_again(kept, comparison):
            return Place(folder, again=True, beside=beside)
        beside = folder.name
    raise AssertionError("names never end")


def read_kept(folder: Path) -> Kept | None:
    """The identity of the comparison in a folder; None if it holds none in this format."""
    if folder.is_symlink():
        return None
    try:
        summary = msgspec.json.decode((folder / "summary.json").read_bytes(), type=_SummaryKept)
    except (OSError, msgspec.MsgspecError, UnicodeDecodeError, RecursionError):
        return None
    return Kept(summary.made_from, summary.runs_sha256, summary.left_over == 0)


class _SummaryKept(msgspec.Struct):
    schema: Literal["ipchain.comparison/1"]
    made_from: ComparedFrom
    runs_sha256: str
    left_over: int


def _is_again(kept: Kept, comparison: Kept) -> bool:
    ours, theirs = comparison.made_from, kept.made_from
    less = msgspec.structs.replace(ours, cells=theirs.cells, seeds=theirs.seeds)
    if less != theirs or not set(theirs.cells) <= set(ours.cells) or not set(theirs.seeds) <= set(ours.seeds):
        return False
    if not kept.complete:
        return True
    more = set(theirs.cells) < set(ours.cells) or set(theirs.seeds) < set(ours.seeds)
    return comparison.complete and (more or kept.runs == comparison.runs)


def _names(runs: Path, name: str) -> Iterator[Path]:
    number = 1
    while True:
        tail = "" if number == 1 else f"-{number}"
        yield runs / f"{slug(name, LONGEST - len(tail))}{tail}"
        number += 1
