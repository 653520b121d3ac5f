"""Generate docs/reference/modes.md from the table of features against modes."""

from collections.abc import Iterator, Mapping
from typing import Final, get_args

from docs._tools.markdown_text import format_code_list, format_page, format_table
from ipchain.scenario.modes.table import FLAG_FEATURES, SCENARIO_FEATURES, Cell, Feature, Mode, Refused

_MODES: Final = get_args(Mode)

_INTRODUCTION: Final = """
This page says which keys of a scenario, and which flags of `ipchain run`, work in which mode.
For example, a live run ignores `skip_quiet`, and prints a warning with the key's line and a remedy.

A run is a single run, or part of a [comparison](../guides/comparisons.md).
It can also be [live](../guides/live-runs.md), and have [several ledgers](../concepts/linked-ledgers.md), \
[dates](scenario-files.md#dated-runs), or a [lone server](../concepts/costs.md).
A feature works if all columns of the run support it.

- **refused**: nothing is run, and the command exits with 2.
- **ignored**: the run goes on without the feature, after a warning. W621 does not fail `--strict`.
- An empty cell: supported.

`ipchain check` reports every column except that of live runs, which `--transport` selects.
"""


def format_modes_page() -> str:
    """Format the whole page."""
    supported_keys = [key for key, feature in SCENARIO_FEATURES.items() if not feature.cells]
    blocks = [
        _INTRODUCTION,
        "## Keys",
        _format_features(SCENARIO_FEATURES),
        f"Apart from these rows, every mode supports {format_code_list(supported_keys)}.",
        "## Flags",
        _format_features(FLAG_FEATURES),
    ]
    return format_page("Modes", blocks)


def _format_features(features: Mapping[str, Feature]) -> str:
    return format_table(("Feature", *(mode.capitalize() for mode in _MODES)), _list_rows(features))


def _list_rows(features: Mapping[str, Feature]) -> Iterator[tuple[str, ...]]:
    for key, feature in features.items():
        if feature.cells:
            yield feature.label or f"`{key}`", *(_format_cell(feature.cells.get(mode)) for mode in _MODES)


def _format_cell(cell: Cell | None) -> str:
    if cell is None:
        return ""
    treatment = "refused" if isinstance(cell, Refused) else "ignored"
    return f"{treatment}, [{cell.code}](errors.md#{cell.code.lower()})" if cell.code else treatment
