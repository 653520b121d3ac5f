"""The rule for an author's check or plugin that has a built-in name: results call it `own-NAME`.

The built-in one keeps its name and still runs, so no other code meets two things under one name, and a release can add
a name without making a file invalid. A synonym needs no prefix, because results never use it.
"""

from collections.abc import Collection
from typing import Final

from ipchain.problems import Position
from ipchain.scenario.reading.parsed import ProblemReport

OWN_PREFIX: Final = "own-"


def add_own_prefix(name: str, taken_names: Collection[str]) -> str:
    """Return what results call the author's check or plugin of this built-in name."""
    own_name = OWN_PREFIX + name
    while own_name in taken_names:
        own_name = OWN_PREFIX + own_name
    return own_name


def map_written_names(written_names: Collection[str], loaded_names: Collection[str]) -> dict[str, str]:
    """Map the author's names to those of the loaded scenario, where some have the prefix."""
    own_names = {name: add_own_prefix(name, written_names) for name in written_names if name not in loaded_names}
    return {name: own_names[name] if own_names.get(name) in loaded_names else name for name in written_names}


def report_own_name(name: str, own_name: str, position: Position, report: ProblemReport) -> None:
    """Warn the author, whose scripts would find the built-in one under the written name."""
    report.add("W687", position, f"'{name}' is a built-in name, so results call yours '{own_name}'", "rename it")
